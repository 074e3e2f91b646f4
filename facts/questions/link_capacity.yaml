# What the line between two sites carries.
- id: replica_mbps
  states: line
  kind: count
  unit: Mbps
  least: 1
  most: 999999
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  ask_when: {connected: ["yes"]}
  label: {en: "Bandwidth for replication (Mbps)", ja: "レプリケーション用の帯域幅 (Mbps)"}
  title: {en: "How much bandwidth between the sites can replication use, in Mbps?", ja: "サイト間の回線のうち、レプリケーションに使用できる帯域幅は何 Mbps ですか"}
  help:
    en: "Leave out what other traffic needs. The value shows whether Hyper-V Replica keeps up with the changes, and how long the initial replication takes."
    ja: "ほかの通信に必要な分を除いた値を入力します。Hyper-V レプリカの転送が変更量に追いつくかどうかと、初期レプリケーションの所要時間の計算に使用します。"
