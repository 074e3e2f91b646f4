# The customer decisions on the overview.
decide.button: {en: Decisions, ja: 判断事項}
decide.button.counted: {en: "Decisions: {count} open", ja: "判断事項: 未決 {count} 件"}
decide.working: {en: "Assessing the choices…", ja: "選択肢を評価しています…"}
decide.recommended: {en: recommended, ja: 推奨}
decide.recommended.now: {en: now recommended, ja: 現在の推奨}
decide.source: {en: source, ja: 根拠}
decide.made: {en: Decided, ja: 決定済み}
decide.keep: {en: Keep, ja: この案で決定}
decide.choose: {en: "Choose…", ja: "選択…"}
decide.search: {en: Search, ja: 具体案を探す}
decide.ways-out: {en: Show solutions, ja: 対応案を表示}
decide.keep-all: {en: Keep all as proposed, ja: すべて提案どおりに決定}
decide.close: {en: Close, ja: 閉じる}
plan.searching: {en: Working out the recommended changes, ja: 推奨する対策を検討しています}
plan.first-of: {en: "We recommend {count} changes. The first: {first}", ja: "推奨する対策は {count} 件です。1 件目: {first}"}
plan.apply: {en: "Apply all…", ja: "すべて適用…"}
plan.offer.one: {en: Apply the recommended change., ja: 推奨する対策を適用します。}
plan.offer.many: {en: "Apply all {count} recommended changes.", ja: "推奨する {count} 件の対策をすべて適用します。"}
plan.brings-along.one: {en: "This fix needs another change, which is applied with it:", ja: この対策の前提となる次の対策も、あわせて適用します。}
plan.brings-along.many: {en: "This fix needs {count} other changes, which are applied with it:", ja: "この対策の前提となる次の {count} 件の対策も、あわせて適用します。"}
plan.relaxes.one: {en: "This relaxes a target:", ja: 次の目標を緩和します。}
plan.relaxes.many: {en: "This relaxes these targets:", ja: 次の目標を緩和します。}
