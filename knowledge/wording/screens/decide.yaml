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
