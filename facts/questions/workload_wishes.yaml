# What the architect would like for a workload. A preference is followed if it is possible; any drawback is named.
- id: wishes.guest_layer
  states: preference
  kind: word
  change: settings
  unknown: false
  words:
    none: {en: "No preference", ja: 希望なし}
    guest-cluster: {en: "Guest cluster", ja: ゲスト クラスター}
    guest-nlb: {en: "Guest NLB", ja: ゲスト NLB}
    load-balancer: {en: "Load balancer outside the guests", ja: ゲスト外のロード バランサー}
    application: {en: "High availability of the application", ja: アプリケーション独自の機能}
    nothing: {en: "No protection inside the guests", ja: ゲスト レベルの保護なし}
  formerly: {application: ["The application's own"], array-replication: [ストレージ装置間のレプリケーション], nothing: [Nothing inside the guests]}
  default: none
  label: {en: "Preferred protection inside the guests", ja: "希望するゲスト レベルの保護"}
  title: {en: "Preference: protection inside the guests", ja: "希望: ゲスト レベルの保護"}
  help:
    en: "A guest cluster is a failover cluster of VMs; guest NLB (Network Load Balancing) distributes requests between them. A preference is followed where possible, with any drawback noted."
    ja: "ゲスト クラスターは、仮想マシン内の OS 同士で構成するフェールオーバー クラスターです。ゲスト NLB (ネットワーク負荷分散) は、仮想マシン間で負荷を分散します。希望した構成は、実現できる限り採用し、懸念点があれば示します。"
- id: wishes.host_layer
  states: preference
  kind: word
  change: settings
  unknown: false
  words:
    none: {en: "No preference", ja: 希望なし}
    restart-and-live-migration: {en: "Restart and live migration", ja: 再起動とライブ マイグレーション}
    restart-only: {en: "Restart and quick migration", ja: 再起動とクイック マイグレーション}
    restart-alone: {en: "Restart, moved only while shut down", ja: 再起動 (移動はシャットダウン後)}
    nothing: {en: "No clustered role", ja: クラスター化なし}
  default: none
  label: {en: "Preferred protection by the host cluster", ja: "希望するホスト レベルの保護"}
  title: {en: "Preference: protection by the host cluster", ja: "希望: ホスト クラスターによる保護"}
  help:
    en: "Live migration moves a running VM to another host without an interruption that users notice, like vMotion in vSphere. Quick migration saves and resumes it, with a short interruption. A preference is followed where possible, with any drawback noted."
    ja: "ライブ マイグレーションは、vSphere の vMotion と同じように、稼働中の仮想マシンをほぼ無停止で別のホストへ移動します。クイック マイグレーションは、状態を保存してから移動するため、短い停止を伴います。希望した構成は、実現できる限り採用し、懸念点があれば示します。"
- id: wishes.second_copy
  states: preference
  kind: word
  change: settings
  unknown: false
  words:
    none: {en: "No preference", ja: 希望なし}
    # the entries of copy_kinds.yaml stand here
    nothing: {en: "No replication", ja: 複製なし}
  formerly: {application: ["The application's own"], array-replication: [ストレージ装置間のレプリケーション], nothing: [No second copy]}
  default: none
  label: {en: "Preferred replication", ja: "希望する複製方法"}
  title: {en: "Preference: replication to another host or site", ja: "希望: 別ホストや別サイトへの複製方法"}
  help:
    en: "Hyper-V Replica replicates VMs to another host at intervals, like vSphere Replication; some applications replicate their data themselves. A stretched cluster has hosts and storage in two locations. Windows Server has no counterpart to SRM. Products of other vendors, such as Veeam, Zerto or NAKIVO, are judged only if you choose them here. A preference is followed where possible, with any drawback noted."
    ja: "Hyper-V レプリカは、vSphere Replication と同じように、仮想マシンを一定の間隔で別のホストにレプリケートします。独自の複製機能を持つアプリケーションもあります。ストレッチ クラスターでは、ホストとストレージを 2 か所に分けて配置します。SRM にあたる機能は、Windows Server にはありません。Veeam、Zerto、NAKIVO などの他社製品は、ここで選択した場合にだけ判定します。希望した構成は、実現できる限り採用し、懸念点があれば示します。"
- id: second_copy.interval
  states: copy
  kind: duration
  least: 1
  change: settings
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  ask_when: copy-of-another-vendor
  label: {en: "Interval of the replication product", ja: "複製製品の複製間隔"}
  title: {en: "How often does the other vendor's product replicate the VMs?", ja: "他社製品は、どの間隔で仮想マシンを複製しますか"}
  help:
    en: "For a scheduled product such as Veeam or NAKIVO, the interval of the job, for example 15 min or 1 h. For a continuous one such as Zerto, the lag that its vendor confirms, for example 10 s. One to two intervals can be lost. Without an answer, the data loss is unknown."
    ja: "Veeam や NAKIVO のように定期的に実行する製品では、ジョブの間隔を入力します (例: 15 min、1 h)。Zerto のように常時複製する製品では、ベンダーに確認した遅延を入力します (例: 10 s)。間隔の 1～2 回分のデータが失われる可能性があります。未指定の場合、データ損失は判定できません。"
- id: second_copy.shared_disks
  states: copy
  kind: word
  rare: true
  change: purchase
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  ask_when: copy-of-another-vendor
  label: {en: "The product copies shared disks", ja: "複製製品の共有ディスク対応"}
  title: {en: "Does the vendor confirm that its product replicates a VHD Set or shared VHDX?", ja: "他社製品が VHD セットや共有 VHDX を複製できることを、ベンダーに確認済みですか"}
  help:
    en: "It matters only for a guest cluster with its data on such a disk. Veeam, for example, does not replicate these VMs."
    ja: "これらのディスクにデータを置くゲスト クラスターの場合にだけ使用します。たとえば Veeam は、このような仮想マシンを複製できません。"
- id: wishes.guest_storage
  states: preference
  kind: word
  change: settings
  unknown: false
  words:
    none: {en: "No preference", ja: 希望なし}
    iscsi: {en: "In-guest iSCSI", ja: ゲスト内 iSCSI}
    virtual-fibre-channel: {en: "Virtual Fibre Channel", ja: 仮想ファイバー チャネル}
    smb3: {en: "SMB 3 share", ja: SMB 3 共有}
    shared-vhdx: {en: "Shared VHDX", ja: 共有 VHDX}
    vhd-set: {en: "VHD Set", ja: VHD セット}
    s2d: {en: "S2D in guests", ja: ゲスト内 S2D}
  default: none
  label: {en: "Preferred storage of the guest cluster", ja: "希望するゲスト クラスターのストレージ"}
  title: {en: "Preference: storage of the guest cluster", ja: "希望: ゲスト クラスターのストレージ"}
  help:
    en: "The storage for the data that the nodes of a guest cluster share. A preference is followed where possible, with any drawback noted."
    ja: "ゲスト クラスターのノード間で共有するデータの保存先です。希望した構成は、実現できる限り採用し、懸念点があれば示します。"
- id: wishes.replica_interval
  states: preference
  kind: word
  change: settings
  unknown: false
  words:
    none: {en: "No preference", ja: 希望なし}
    30-seconds: {en: "30 seconds", ja: 30 秒}
    5-minutes: {en: "5 minutes", ja: 5 分}
    15-minutes: {en: "15 minutes", ja: 15 分}
  default: none
  label: {en: "Preferred replication frequency", ja: "希望するレプリケーションの頻度"}
  title: {en: "Preference: replication frequency", ja: "希望: レプリケーションの頻度"}
  help:
    en: "The interval at which Hyper-V Replica sends the changes of a VM. A preference is followed where possible, with any drawback noted."
    ja: "Hyper-V レプリカが仮想マシンの更新内容を転送する間隔です。希望した構成は、実現できる限り採用し、懸念点があれば示します。"
- id: wishes.replica_authentication
  states: preference
  kind: word
  change: settings
  unknown: false
  words:
    none: {en: "No preference", ja: 希望なし}
    kerberos: {en: "Kerberos", ja: Kerberos}
    certificate: {en: "Certificates", ja: 証明書}
  default: none
  label: {en: "Preferred replication authentication", ja: "希望するレプリケーションの認証"}
  title: {en: "Preference: authentication of Hyper-V Replica", ja: "希望: Hyper-V レプリカの認証"}
  help:
    en: "The hosts authenticate each other with Kerberos, which needs the same domain or domains that trust each other, or with certificates. A preference is followed where possible, with any drawback noted."
    ja: "ホスト同士の認証方式です。Kerberos 認証は、同じドメインまたは信頼関係のあるドメインの間で使用できます。それ以外の場合は証明書を使用します。希望した構成は、実現できる限り採用し、懸念点があれば示します。"
