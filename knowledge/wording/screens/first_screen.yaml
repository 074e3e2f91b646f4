# The first screen: failures, variants and cures. What is filled in ({...}) is escaped before.
failures.acts: {en: "Action needed: {acts}", ja: "必要な対応: {acts}"}
failures.nobody: {en: No action needed., ja: 対応は不要です。}
failures.outage: {en: "Outage: {time}", ja: "停止時間: {time}"}
failures.loss: {en: "Data loss: {loss}", ja: "データ損失: {loss}"}
failures.assumed: {en: "Assuming that: {what}", ja: "前提: {what}"}

settle.nothing: {en: Nothing is left to decide., ja: 未決事項はありません。}
settle.more: {en: "{count} more", ja: "ほか {count} 件"}

variants.first: {en: ranked first, ja: 順位は 1 位}
variants.saves: {en: Saves, ja: 削減できるもの}
variants.gains: {en: Gains, ja: 利点}
variants.gives-up: {en: Gives up, ja: 不利な点}
variants.takes: {en: Requires, ja: 前提条件}
variants.table: {en: Compare them in a table, ja: 表で比較}
variants.reopen: {en: Leave the choice to the advisor again, ja: 採用を取り消して提案に戻す}
variants.take-hosts: {en: "Use {count} hosts", ja: "ホスト {count} 台にする"}
variants.take: {en: Use this variant, ja: この案を採用}

requirements.choose: {en: Show the reasons for a requirement and what to change, ja: 判定の根拠と対応案を表示する要件}
working: {en: "Working out the result…", ja: "結果を計算しています…"}
requirements.confirm: {en: "I have checked: it is right", ja: 確認済みとして確定}
requirements.unsupported: {en: "Guest OS not supported on these hosts: {names}. **Upgrade or retire them, or keep them on another platform.**", ja: "このホストではサポートされないゲスト OS: {names}。**更改または廃止するか、別の基盤に残してください。**"}
requirements.leave-out: {en: Leave them out of the design, ja: 設計の対象から外す}
