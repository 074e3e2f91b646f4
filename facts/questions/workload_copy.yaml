# Questions about the second copy of a workload, where Hyper-V Replica may keep it.
- id: second_copy.data
  states: workload
  kind: word
  change: settings
  words:
    virtual-disks: {en: Virtual hard disks only, ja: 仮想ハード ディスクのみ}
    pass-through: {en: Pass-through disks too, ja: パススルー ディスクを含む構成}
    virtual-fibre-channel: {en: Virtual Fibre Channel too, ja: 仮想ファイバー チャネルを含む構成}
    iscsi: {en: In-guest iSCSI too, ja: ゲスト内 iSCSI を含む構成}
  default: virtual-disks
  ask_when:
    - {survive.site: ["yes"], deployment: [standalone]}
    - {survive.site: ["yes"], product: [print-server]}
    - {survive.corruption: ["yes"]}
    - {survive.maintenance: ["yes"], deployment: [standalone]}
  counts_unasked: true
  label: {en: "Disks of the VM", ja: "仮想マシンのディスク"}
  title: {en: "On which disks does the VM store its data?", ja: "仮想マシンのデータはどのディスクに置きますか"}
  help:
    en: "A pass-through disk is a disk of the host that one VM uses directly; virtual Fibre Channel and in-guest iSCSI connect the guest itself to a storage system. Hyper-V Replica copies only virtual hard disks. Leave out the shared storage of a guest cluster."
    ja: "パススルー ディスクは、1 台の仮想マシンが直接使用するホストのディスクです。仮想ファイバー チャネルとゲスト内 iSCSI では、仮想マシンがストレージ装置に直接接続します。Hyper-V レプリカでレプリケートできるのは、仮想ハード ディスクだけです。ゲスト クラスターの共有ストレージは、この質問の対象外です。"
- id: second_copy.back_to
  states: requirement
  kind: word
  change: requirement
  words:
    latest: {en: The latest state only, ja: 最新の状態のみ}
    up-to-15: {en: Up to 15 hours, ja: 15 時間前まで}
    up-to-24: {en: Up to 24 hours, ja: 24 時間前まで}
    longer: {en: More than 24 hours, ja: 24 時間より前}
  default: latest
  ask_when: &copied {survive.site: ["yes"]}
  label: {en: "Recovery points", ja: "復元できる時点"}
  title: {en: "How far back must you be able to recover at the other site?", ja: "複製先では、どれだけ前の時点まで復元できる必要がありますか"}
  help:
    en: "A recovery point is an earlier state in which the replica can be started, for example from before data was damaged. Each one needs storage and processing power at the replica site. For older states, use backups."
    ja: "回復ポイントは、レプリカを起動できる過去の時点です。データが破損する前の状態に戻すときなどに使用します。数を増やすほど、複製先の容量と処理能力を消費します。さらに古い時点への復元には、バックアップを使用します。"
- id: second_copy.third_place
  states: requirement
  kind: word
  change: requirement
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  ask_when: *copied
  label: {en: "Replica at a third site", ja: "3 つ目の拠点への複製"}
  title: {en: "Is a further replica at a third site required?", ja: "さらに 3 つ目の拠点へレプリケートする必要がありますか"}
  former_names: ["Copy at a third site", "Is a further copy at a third site required?"]
  help:
    en: "With extended replication, the replica server replicates to a further host. This covers a disaster that affects both sites."
    ja: "拡張レプリケーションでは、レプリカ サーバーから、さらに別のホストへレプリケートします。両方のサイトに及ぶ災害に備える機能です。"
- id: second_copy.azure_disks
  states: workload
  kind: word
  rare: true
  change: settings
  words:
    not-stated: {en: Not specified, ja: 未指定}
    within: {en: Within the limits, ja: 制限の範囲内}
    too-many: {en: More than 16 data disks, ja: データ ディスクが 17 台以上}
    too-large: {en: A disk that is too large, ja: 上限を超えるサイズのディスクがある}
    encrypted: {en: Encrypted with BitLocker, ja: BitLocker で暗号化している}
  default: not-stated
  ask_when: {survive.site: ["yes"]}
  label: {en: "Disks for Azure Site Recovery", ja: "Azure Site Recovery のディスク要件"}
  title: {en: "Are the disks of each VM within the limits of Azure Site Recovery?", ja: "各仮想マシンのディスクは、Azure Site Recovery の制限の範囲内ですか"}
  help:
    en: "Only for replication to Azure: a system disk of up to 2 TB and up to 16 data disks of 32 TB each, none shared or encrypted."
    ja: "Azure にレプリケートする場合にだけ使用します。OS ディスクは 2 TB まで、データ ディスクは 1 台 32 TB で 16 台までです。共有ディスクと暗号化されたディスクは対象外です。"
