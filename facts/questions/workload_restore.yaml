# What is required when data is deleted, corrupted or encrypted.
- id: survive.corruption
  states: requirement
  kind: word
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}, not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Survives data corruption", ja: "データの削除・破損・暗号化への備え"}
  title: {en: "Must deleted, corrupted or encrypted data be restorable?", ja: "削除、破損、暗号化されたデータを復元できる必要がありますか"}
  former_names: ["Destroyed data can be restored"]
  help:
    en: "A mistake, a software fault or ransomware corrupts data. Clusters and replicas repeat the damage, so only a backup helps. Without an answer, a restore RTO or RPO means yes."
    ja: "誤操作、ソフトウェアの不具合、ランサムウェアによりデータが失われる事態です。クラスターやレプリカにも破損が及ぶため、バックアップが必要です。記入がなくても、復元の目標値を入力した場合は「はい」として扱います。"
- id: restore.loss
  states: requirement
  kind: duration
  default: any
  ask_when: &restorable {survive.corruption: ["yes", not-stated]}
  label: {en: "Restore RPO", ja: "データ破損時の目標復旧時点 (RPO)"}
  title: {en: "How much data may be lost after data corruption?", ja: "破損したデータの復元時に、どれだけのデータ損失を許容できますか"}
  former_names: ["Tolerated data loss in a restore (RPO)", "How much data may be lost when destroyed data is restored?"]
  help:
    en: "The recovery point objective (RPO): the time from the last clean backup to the damage. For example 4 h, 1 d, or any (no limit)."
    ja: "目標復旧時点 (RPO) です。最後の正常なバックアップから破損までの許容時間を入力します。入力例: 4 h、1 d、any (制限なし)。"
- id: restore.outage
  states: requirement
  kind: duration
  default: any
  ask_when: *restorable
  label: {en: "Restore RTO", ja: "データ破損時の目標復旧時間 (RTO)"}
  title: {en: "How long may a restore after data corruption take?", ja: "破損したデータの復元に、どれだけの時間を許容できますか"}
  former_names: ["Tolerated time for a restore (RTO)", "How long may the restore of destroyed data take?"]
  help:
    en: "The recovery time objective (RTO), without finding the damage and cleaning up after an attack. For example 8 h, 3 d, or any (no limit)."
    ja: "目標復旧時間 (RTO) です。破損の発見や、攻撃を受けた後の調査と駆除にかかる時間は含みません。入力例: 8 h、3 d、any (制限なし)。"
- id: restore.back_to
  states: requirement
  kind: duration
  unit: d
  default: any
  ask_when: *restorable
  label: {en: "Required retention", ja: "必要な保持期間"}
  title: {en: "How long must backups be kept?", ja: "バックアップをどれだけの期間保持する必要がありますか"}
  former_names: ["How far back a restore reaches", "さかのぼって復元できる期間", "How far back must a restore be able to reach?", "どれだけ前の時点までさかのぼって復元できる必要がありますか"]
  help:
    en: "Damage can go unnoticed for weeks. For example 14 d, 6 months, 1 year, or any (nothing is required). A month counts as 30 days, and a year or 12 months as 365."
    ja: "破損の発見には、数週間かかることがあります。入力例: 14 日、6 か月、1 年、any (指定なし)。1 か月は 30 日、1 年 (12 か月) は 365 日として扱います。"
- id: backup.log_minutes
  states: backup
  kind: count
  unit: min
  least: 5
  most: 1440
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Log backup interval (minutes)", ja: "ログ バックアップの間隔 (分)"}
  title: {en: "How many minutes pass between two backups of the database's log at most?", ja: "データベースのログ バックアップの間隔は、最大で何分ですか"}
  help:
    en: "A restore then loses only this interval, and takes longer because the logs are applied. For SQL Server with a new backup repository, it is proposed where the RPO needs it. With log shipping, give the longer interval of its backup and copy jobs; for new jobs it is proposed."
    ja: "復元時のデータ損失はこの間隔までに収まり、ログの適用の分だけ復元時間が延びます。SQL Server でバックアップ保存先が新規の場合は、RPO に応じて提案します。ログ配布では、バックアップ ジョブとコピー ジョブのうち、長い方の間隔を入力します。新規のログ配布で未指定の場合は提案します。"
- id: backup.method
  states: workload
  kind: word
  rare: true
  unknown: false
  words: {in-guests: {en: Inside the guests, ja: ゲスト OS 内}, not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Backup of this system", ja: "このシステムのバックアップ"}
  title: {en: "Is this system backed up inside the guests?", ja: "このシステムは、ゲスト OS 内でバックアップしますか"}
  help:
    en: "This is an exception at a site that backs up its VMs from the hosts. If empty, it is proposed where a required restore needs it."
    ja: "ホスト側からバックアップするサイトで、このシステムだけを例外にします。空欄の場合、復元の要件を満たすために必要であれば提案します。"
- id: backup.server
  states: workload
  kind: word
  rare: true
  unknown: false
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}, not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Backup server of its site", ja: "サイトのバックアップ サーバー"}
  title: {en: "Does it run the backup software that protects its own site?", ja: "このシステムで、同じサイトを保護するバックアップ ソフトウェアを実行しますか"}
  help:
    en: "A backup server that is lost with the other VMs has to be rebuilt before anything can be restored."
    ja: "バックアップ サーバーがほかの仮想マシンとともに失われると、再構築するまで復元を開始できません。"
