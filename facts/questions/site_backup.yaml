# The backup from which destroyed data is restored. No figure has a default; those of a new store are proposed.
- id: backup.hours
  states: backup
  kind: count
  unit: h
  least: 1
  most: 8760
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Backup interval (hours)", ja: "バックアップの間隔 (時間)"}
  title: {en: "How many hours pass between two backups at most?", ja: "バックアップの間隔は、最大で何時間ですか"}
  help:
    en: "That much data can be lost. Count weekends without a backup too. If empty, it is proposed for a new repository; otherwise the age of the off-site backup is used."
    ja: "この時間分のデータが失われる可能性があります。バックアップを取得しない休日も含めてください。未指定の場合、新規の保存先では提案し、既存の保存先では遠隔地バックアップの最大経過時間を使用します。"
- id: backup.kept_days
  states: backup
  kind: count
  unit: d
  least: 1
  most: 36500
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Backup retention (days)", ja: "バックアップの保持期間 (日)"}
  title: {en: "For how many days are backups kept?", ja: "常に何日前までのバックアップが残っていますか"}
  former_names: ["How many days back do the backups always reach?"]
  help:
    en: "The age of the oldest backup just after expired ones are deleted. Damage that is noticed later is in every backup."
    ja: "期限切れの世代を削除した直後に残る、最も古いバックアップの経過日数です。破損の発見がこれより遅れると、正常な世代が残りません。"
- id: backup.restore_mb_s
  states: backup
  kind: count
  unit: MB/s
  least: 1
  most: 999999
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "On-site restore throughput (MB/s)", ja: "サイト内での復元速度 (MB/s)"}
  title: {en: "How many megabytes a second can be restored to the hosts of this site?", ja: "このサイトのホストへ、1 秒あたり何 MB を復元できますか"}
  help:
    en: "All systems share it; take it from a test. If empty, it is proposed for a new repository; otherwise the throughput and the waiting time of the off-site backup are used."
    ja: "全システムの合計です。できれば実測値を使用してください。未指定の場合、新規の保存先では提案し、既存の保存先では遠隔地バックアップのスループットと復元開始までの時間を使用します。"
- id: backup.isolated
  states: backup
  kind: word
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}, not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Offline or immutable backup", ja: "オフラインまたは変更不可のバックアップ"}
  title: {en: "Is one copy of the backups offline or immutable?", ja: "バックアップのコピーの 1 つを、オフラインまたは変更不可 (イミュータブル) の状態で保管しますか"}
  help:
    en: "Ransomware also destroys the backups that it can reach. Interval, retention and throughput have to hold for this copy too."
    ja: "ランサムウェアは、アクセスできるバックアップも破壊します。間隔、保持期間、復元速度には、このコピーでも満たせる値を入力します。"
- id: backup.host_hours
  states: backup
  kind: count
  unit: h
  least: 1
  most: 8760
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Time until a replacement host is ready (hours)", ja: "代替ホストの準備にかかる時間 (時間)"}
  title: {en: "How many hours after the loss of a standalone host is its replacement ready?", ja: "スタンドアロン ホストが故障してから、代替のホストを使用できるまでに何時間かかりますか"}
  help:
    en: "Count weekends, and the installation of Hyper-V. If specified, VMs without a replica are restored to that host, from a backup that is kept outside the hosts."
    ja: "休日と Hyper-V の導入にかかる時間を含めてください。記入すると、レプリカのない仮想マシンは、ホストの外部に保管したバックアップから代替のホストに復元するものとして判定します。"
