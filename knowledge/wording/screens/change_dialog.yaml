# The dialog that every offer opens. What is filled in ({...}) is escaped before.
offer.title: {en: Review the change, ja: 変更内容の確認}
offer.review: {en: Review change…, ja: 変更内容を確認…}
offer.unchanged-yet: {en: Nothing has been changed yet., ja: 設計はまだ変更されていません。}
offer.working: {en: Working out the result, ja: 変更後の結果を求めています}
offer.loses: {en: This change removes protection., ja: この変更では、失われる保護があります。}
offer.can-keep: {en: You can apply the change and keep the protection., ja: 保護を維持したまま変更を適用することもできます。}
offer.table: {en: Before and after, ja: 変更前後の比較}
offer.column.now: {en: Now, ja: 現在}
offer.column.after: {en: After, ja: 変更後}
offer.column.kept: {en: "After, protection kept", ja: 変更後 (保護を維持)}
offer.column.dropped: {en: "After, protection dropped", ja: 変更後 (保護を外す)}
offer.same: {en: no change, ja: 変更なし}
offer.worse: {en: worse, ja: 悪化}
offer.all-lines: {en: "Show {count} more lines", ja: "残りの {count} 行を表示"}
offer.fixes-proposal: {en: "Applying it also stores proposals as your choice. They then no longer follow other answers.", ja: 適用すると提案の一部が固定され、ほかの回答に連動しなくなります。}
offer.can-undo: {en: Undo takes the change back., ja: 適用後も「元に戻す」で取り消せます。}
offer.cancel: {en: Cancel, ja: キャンセル}
offer.apply: {en: Apply, ja: 適用}
offer.apply-keeping: {en: Apply and keep the protection, ja: 保護を維持して適用}
offer.apply-dropping: {en: Apply and drop the protection, ja: 保護を外して適用}
offer.keep: {en: Cancel and keep the protection, ja: 変更せずに保護を維持}
offer.applied: {en: "**Change applied.**", ja: "**変更を適用しました。**"}
offer.variant: {en: "Use {name}.", ja: "「{name}」を採用します。"}
offer.method: {en: "Use {method} for {name}.", ja: "{name}の方式を「{method}」にします。"}
offer.sizing: {en: "Size hosts and volumes by: {basis}.", ja: "ホストとボリュームの算定基準を「{basis}」にします。"}
offer.override: {en: "Use “{option}” for {name} as an approved exception.", ja: "{name}に「{option}」を例外として採用します。"}
offer.leave-out: {en: "Leave {names} out of the design.", ja: "{names}を設計の対象から外します。"}
