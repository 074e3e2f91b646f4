# What the licences of a workload depend on.
- id: readable_secondaries
  states: requirement
  kind: count
  unknown: false
  least: 1
  most: 8
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  ask_when: {product: [sql-server]}
  label: {en: "Readable secondaries", ja: "読み取りに使用するセカンダリの数"}
  title: {en: "How many secondaries serve queries or reports?", ja: "検索や帳票の出力に使用するセカンダリは何台ですか"}
  help:
    en: "Each needs SQL Server licences of its own, and in an availability group the Enterprise edition. If empty, none."
    ja: "1 台ごとに SQL Server のライセンスが必要になり、可用性グループでは Enterprise エディションも必要です。空欄の場合は 0 台です。"
