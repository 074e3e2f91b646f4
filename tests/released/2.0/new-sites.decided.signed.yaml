schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
sites:
- name: Main
  host_release: 2025
  machine_backup: from-host
  existing: {backup: no}
- name: DR
  host_release: 2025
links:
- between: [Main, DR]
  replica_mbps: 200
workloads:
- name: Ledger
  site: Main
  product: sql-server
  sql_edition: standard
  deployment: standalone
  memory: 32
  survive: {site: yes}
  disaster: {loss: 15 min, outage: 4 h}
  second_copy: {site: DR}
  wishes: {guest_layer: nothing, second_copy: none}
  processors: 4
  disk_gb: 400
- name: Directory
  site: Main
  product: ad-domain-controller
  memory: 4
  processors: 2
  disk_gb: 80
log:
- number: 1
  id: refused-eff28a30
  about:
    matter: second_copy
    workloads: [Ledger]
  outcome: agreed
  choice: cure
  recommended: cure
  advice: followed
  finding: yes
  offered:
    cure: 20841de3
  answer: accepted
  topic: refused
  replaced_choice: accept
  workloads:
  - Ledger
  changes:
  - workload: Ledger
    question: wishes.second_copy
    value: none
    replaced: hyper-v-replica
  words:
    en:
      heading: Hyper-V Replica for Ledger
      question: 'Hyper-V Replica: Ledger'
      mark: 'Already in this design and its order list:'
      purchase: not priced
      issue:
      - Ledger cannot use Hyper-V Replica.
      - text: Hyper-V Replica is not supported for a SQL Server with availability groups, database mirroring, a failover cluster instance, log shipping or SQL Server replication.
        source: sql-replica-standalone-only
      recommendation:
      - Protect Ledger with an availability replica on a standalone instance, with manual failover, at DR.
      explanation:
      - In this design, the guest-level protection is “guest cluster”, and the storage of the guest cluster is “VHD Set”.
      - text: Shared disks on standalone hosts are not supported, so both sites need a host cluster.
        source: vhd-set-replica-through-wmi
      options:
      - id: cure
        title: Protect Ledger with an availability replica on a standalone instance, with manual failover, at DR.
        consequence:
        - After the loss of Main, Ledger can be back within 1 h by manual failover, and at most 5 min of data is lost.
      - id: accept
        title: Accept the risk.
        listed: no
    ja:
      heading: Hyper-V レプリカ (Ledger)
      question: 'Hyper-V レプリカ: Ledger'
      mark: '構成図と調達品に反映済み:'
      purchase: 費用は未算定
      issue:
      - Ledger では Hyper-V レプリカを使用できない。
      - text: SQL Server が、可用性グループ、データベース ミラーリング、フェールオーバー クラスター インスタンス、ログ配布、SQL Server のレプリケーションのいずれかを使用する場合、Hyper-V レプリカはサポート対象外である。
        source: sql-replica-standalone-only
      recommendation:
      - Ledger の災害対策にスタンドアロン インスタンス上の可用性レプリカ (手動フェールオーバー) を使用し、復旧先は DR とする。
      explanation:
      - 本設計では、ゲスト レベルの保護が「ゲスト クラスター」であり、ゲスト クラスターのストレージが「VHD セット」である。
      - text: スタンドアロン ホスト上の共有ディスクはサポートされないため、両サイトにホスト クラスターが必要である。
        source: vhd-set-replica-through-wmi
      options:
      - id: cure
        title: Ledger の災害対策にスタンドアロン インスタンス上の可用性レプリカ (手動フェールオーバー) を使用し、復旧先は DR とする。
        consequence:
        - Main の被災時、Ledger は 1 時間以内に手動フェールオーバーで復旧でき、データ損失は最大 5 分である。
      - id: accept
        title: リスクを受容する。
        listed: no
- number: 2
  id: combined-clustering-d3d4642d
  about:
    matter: combined-clustering
    workloads: [Ledger]
  outcome: agreed
  choice: hosts-only
  recommended: hosts-only
  advice: followed
  answer: accepted
  topic: combined-clustering
  replaced_choice: two-layers
  workloads:
  - Ledger
  changes:
  - workload: Ledger
    question: deployment
    value: standalone
  - workload: Ledger
    question: wishes.guest_layer
    value: nothing
    replaced: guest-cluster
  side_changes:
  - workload: Ledger
    question: deployment
    replaced: fci
    kind: proposed
  - workload: Ledger
    question: guest_storage.vhd-set
    replaced: yes
    kind: proposed
  words:
    en:
      heading: Guest cluster for Ledger
      question: 'Guest cluster: Ledger'
      purchase: −2 VMs, cost −2 %
      issue:
      - A guest cluster was requested for Ledger.
      - text: Two layers of clusters are harder to operate, and no recovery target needs them.
        source: combined-clustering-discouraged
        ending: ', and no recovery target needs them.'
      - text: Microsoft recommends the combination; we put simpler operation first.
        source: combined-clustering-recommended
        ending: ; we put simpler operation first.
      recommendation:
      - Run Ledger on the host cluster alone.
      reason:
      - text: No requirement needs the guest cluster, and one cluster is simpler to operate.
        source: combined-clustering-discouraged
      explanation:
      - text: When a guest cluster runs on a host cluster, both may react to one failure, and maintenance of a host may move a guest node at the wrong moment.
        source: combined-clustering-discouraged
      options:
      - id: hosts-only
        title: Use the host cluster alone.
        consequence:
        - A restart would take up to 6 min.
        - Replication to DR would change to Hyper-V Replica.
        - 'New risk: A database in a replicated VM can lose its latest changes.'
        - 'To buy: servers of another size (16 cores, 64 GB).'
        - This saves 2 new VMs.
        - The order costs about 2 % less.
      - id: two-layers
        title: Keep the guest cluster.
        consequence:
        - Failover takes up to 1 min.
        - It needs at least two VMs, shared disks and a witness.
    ja:
      heading: ゲスト クラスター (Ledger)
      question: 'ゲスト クラスターの要否: Ledger'
      purchase: 仮想マシン −2 台、費用 −2 %
      issue:
      - Ledger をゲスト クラスターにしたいとの要望がある。
      - text: クラスターが二層になると運用が複雑になり、二層を必要とする復旧目標もない。
        source: combined-clustering-discouraged
        ending: 、二層を必要とする復旧目標もない。
      - text: Microsoft は併用を推奨しているが、本書では運用の簡素さを優先する。
        source: combined-clustering-recommended
        ending: 、本書では運用の簡素さを優先する。
      recommendation:
      - Ledger は、ホスト クラスターだけで保護する。
      reason:
      - text: ゲスト クラスターを必要とする要件がなく、運用も簡素になる。
        source: combined-clustering-discouraged
      explanation:
      - text: ホスト クラスターの上でゲスト クラスターが動作すると、1 つの障害に両方が反応したり、ホストの保守でゲストのノードが意図せず移動したりするおそれがある。
        source: combined-clustering-discouraged
      options:
      - id: hosts-only
        title: ホスト クラスターだけとする。
        consequence:
        - 再起動には、最大 6 分かかる。
        - DR への複製は、Hyper-V レプリカに変わる。
        - '新たなリスク: 複製した仮想マシン内のデータベースで、直近の更新が失われる。'
        - サーバーの仕様変更 (16 コア、64 GB) の調達が必要である。
        - 追加の仮想マシン 2 台は不要になる。
        - 調達費用は約 2 % 減る。
      - id: two-layers
        title: ゲスト クラスターを維持する。
        consequence:
        - フェールオーバーの所要時間は、最大 1 分である。
        - 2 台以上の仮想マシン、共有ディスク、クォーラム監視が必要である。
- number: 3
  id: no-repository-1f46c0f5
  about:
    matter: no-repository
    sites: [Main]
  outcome: agreed
  choice: order-repository
  recommended: order-repository
  advice: followed
  answer: accepted
  topic: no-repository
  replaced_choice: unordered
  sites:
  - Main
  changes:
  - site: Main
    question: existing.backup
    value: no
  - site: Main
    question: machine_backup
    value: from-host
  side_changes:
  - site: Main
    question: offsite.new_store
    value: second-site
    kind: proposed
  words:
    en:
      heading: Backup at Main
      question: 'Backup: Main'
      purchase: +2 TB backup repository, cost +2 %
      issue:
      - Without a backup at Main, deleted or encrypted data is lost for good, even with a cluster or a replica.
      recommendation:
      - Order a backup repository, and back up the VMs from the hosts.
      reason:
      - text: A cluster or a replica cannot bring back deleted or encrypted data.
        source: high-availability-is-no-backup
      options:
      - id: order-repository
        title: Order a backup repository, and back up the VMs from the hosts.
        consequence:
        - Earlier versions of the data can then be restored.
        - 'To buy: 2 TB of backup repository and 1 TB of off-site backup.'
        - The order costs about 2 % more.
      - id: use-existing
        title: Use an existing backup system.
        consequence:
        - It needs room for the backups of the new VMs.
      - id: unordered
        title: Order no backup.
        consequence:
        - Unless a backup is provided separately, corrupted or deleted data is lost for good.
    ja:
      heading: バックアップの調達 (Main)
      question: 'バックアップの調達: Main'
      purchase: バックアップ保存先 +2 TB、費用 +2 %
      issue:
      - Main にバックアップがないと、削除や暗号化の被害を受けたデータは、クラスターやレプリカがあっても復元できない。
      recommendation:
      - バックアップの保存先を調達し、ホスト側から仮想マシンをバックアップする。
      reason:
      - text: 削除や暗号化の被害を受けたデータは、クラスターやレプリカでは復元できない。
        source: high-availability-is-no-backup
      options:
      - id: order-repository
        title: バックアップの保存先を調達し、ホスト側から仮想マシンをバックアップする。
        consequence:
        - 過去の時点のデータを復元できるようになる。
        - バックアップ保存先 2 TB と遠隔地バックアップ 1 TB の調達が必要である。
        - 調達費用は約 2 % 増える。
      - id: use-existing
        title: 既設のバックアップ システムを使用する。
        consequence:
        - 新しい仮想マシンのバックアップを保存できる空き容量が必要である。
      - id: unordered
        title: バックアップは調達しない。
        consequence:
        - 別途バックアップを用意しない限り、破損や削除の被害を受けたデータは復元できない。
- number: 4
  id: recovery-site-of-one-host-40306a51
  about:
    matter: recovery-site-of-one-host
    sites: [DR]
  outcome: agreed
  choice: one-host
  recommended: one-host
  advice: followed
  answer: accepted
  topic: recovery-site-of-one-host
  sites:
  - DR
  held:
  - site: DR
    question: host_count
    value: 1
  - site: DR
    question: shared_storage.fc-san
    value: no
  - site: DR
    question: shared_storage.iscsi
    value: no
  - site: DR
    question: shared_storage.s2d
    value: no
  - site: DR
    question: shared_storage.shared-sas
    value: no
  - site: DR
    question: shared_storage.smb3
    value: no
  words:
    en:
      heading: Number of hosts at DR
      question: 'Hosts at the recovery site: DR'
      issue:
      - With one host at DR, a host failure after a disaster stops the recovered VMs.
      recommendation:
      - Accept this risk, as one host costs least.
      reason:
      - text: That costs least, and replicas do not need a cluster.
        source: recovery-site-is-sized-for-its-role
      options:
      - id: one-host
        title: Use one host.
        consequence:
        - text: Replicas need no cluster.
          source: recovery-site-is-sized-for-its-role
        - After a disaster, a failure or an update of this host stops everything that was recovered there.
      - id: two-hosts
        title: Use a cluster of two hosts, with Storage Spaces Direct.
        consequence:
        - The VMs could restart after a host failure there.
        - 'To buy: 1 server, 8 drives, 1 switch, 1 small NAS, 32 core licences of Windows Server Datacenter and a different switch model (10 Gbps).'
        - This saves 1 TB of internal storage and 16 core licences of Windows Server Standard.
        - The order costs about 43 % more.
    ja:
      heading: ホストの台数 (DR)
      question: '復旧先のホストの台数: DR'
      issue:
      - DR のホストが 1 台のため、被災後にこのホストが故障すると、復旧した仮想マシンが停止する。
      recommendation:
      - 費用を抑えるため 1 台とし、リスクを受容する。
      reason:
      - text: 複製先にクラスターは必須でなく、費用を抑えられる。
        source: recovery-site-is-sized-for-its-role
      options:
      - id: one-host
        title: 1 台とする。
        consequence:
        - text: 複製先にクラスターは必須ではない。
          source: recovery-site-is-sized-for-its-role
        - 被災後は、このホストの障害や更新で、復旧したシステムがすべて停止する。
      - id: two-hosts
        title: 記憶域スペース ダイレクトを使用する、ホスト 2 台のクラスターとする。
        consequence:
        - 被災後に 1 台が故障しても、仮想マシンを再起動できる。
        - サーバー 1 台、ドライブ 8 台、スイッチ 1 台、小型 NAS 1 台、Windows Server Datacenter 32 コア分、スイッチの仕様変更 (10 Gbps) の調達が必要である。
        - 内蔵ストレージ 1 TB と Windows Server Standard 16 コア分は不要になる。
        - 調達費用は約 43 % 増える。
signed:
- name: 1.0
  date: 2027-01-10
  signer: Lead architect
  advisor_version: 2.0.0
  decided: |
    format: 1
    refused-eff28a30 workload:Ledger: made cure
    combined-clustering-d3d4642d workload:Ledger: made hosts-only
    no-repository-1f46c0f5 site:Main: made order-repository
    recovery-site-of-one-host-40306a51 site:DR: made one-host
  concluded: |
    status: met
    hosts DR: HV2
    hosts Main: HV1
    vms Directory member Main-1: 1
    vms Directory standby DR-1: 2
    vms Ledger member Main-1: 1
    vms Ledger replica DR-1: 1
  assessed: |
    overall: met
    host-loss/survival//Directory, Main-1: met achieved=10..60
    site-loss/survival//Directory, Main-1: met achieved=10..60
    host-loss/survival//Ledger, Main-1: met achieved=120..360
    site-loss/rto//Ledger, Main-1: met required=14400 achieved=900..3600
    site-loss/rpo//Ledger, Main-1: met required=900 achieved=300..600
    normal-operation/memory//DR-1: met required=4 achieved=52..52
    site-loss/memory//DR-1: met required=36 achieved=52..52
    normal-operation/processors//DR-1: met required=2 achieved=62..62
    site-loss/processors//DR-1: met required=6 achieved=62..62
    normal-operation/memory//Main-1: met required=36 achieved=104..104
    host-loss/memory//Main-1: met required=36 achieved=52..52
    normal-operation/processors//Main-1: met required=6 achieved=124..124
    host-loss/processors//Main-1: met required=6 achieved=62..62
    normal-operation/disk//Main-1: met required=480 achieved=1341..1341
    normal-operation/bandwidth//Main-1, DR - Main: met required=18 achieved=200..200
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x16c/64gb DR: 1
    host-capacity/local/ DR: 1
    host-port/1g/ DR: 2
    switch/1g/ DR: 1
    switch-port/1g/ DR: 4
    backup-capacity// DR: 1
    new-machine// DR: 1
    windows-licence/standard/ DR: 16
    server//1x16c/64gb Main: 2
    drive/flash/960gb Main: 8
    host-port/10g/ Main: 8
    switch/10g/ Main: 2
    switch-port/10g/ Main: 4
    switch-port/1g/ Main: 3
    witness-nas// Main: 1
    witness/usb-share/ Main: 1
    backup-store// Main: 2
    windows-licence/datacenter/ Main: 32
    sql-licence/standard/sa Main: 4
  proposed: |
    format: 1
    design:: replication_encryption
    site:DR: adapters_speed host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    site:Main: existing.witness_device host_cores host_count host_memory offsite.new_store s2d.drive_gb s2d.drives shared_storage.s2d witness.share
    workload:Directory: deployment instances second_copy.site survive.site
  advised: |
    platform/site:DR: standalone suitable
    disk_format/site:DR: vhdx recommended
    network_pattern/site:DR: converged recommended
    network.iscsi-host/site:DR: nothing suitable
    network.iscsi-guest/site:DR: nothing suitable
    replica_broker/site:DR: nothing suitable
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: s2d suitable
    pool_resiliency/site:Main: nested-two-way-mirror recommended
    witness/site:Main: usb-share recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: refs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: storage-apart recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: broker suitable
    pair/workload:Directory: application+restart-and-live-migration recommended
    second_copy/workload:Directory: application recommended
    monitoring/workload:Directory: heartbeat suitable
    pair/workload:Ledger: nothing+restart-and-live-migration recommended
    second_copy/workload:Ledger: hyper-v-replica recommended
    replica_interval/workload:Ledger: 5-minutes suitable
    replica_authentication/workload:Ledger: certificate suitable
    monitoring/workload:Ledger: heartbeat suitable
    recovery-site-of-one-host/workload:Directory: warning
    recovery-site-of-one-host/workload:Ledger: warning
    replica-like-asynchronous-mirroring/workload:Ledger: warning
    two-nodes-shut-down/site:Main: warning
  design: |
    schema: 2
    advisor_version: 2.0.0
    as_of: 2027-01-10
    replication_encryption: yes
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {s2d: yes}
      witness: {share: device}
      s2d: {drives: 4, drive_gb: 960}
      machine_backup: from-host
      host_cores: 16
      offsite: {new_store: second-site}
      existing: {witness_device: no, backup: no}
    - name: DR
      host_release: 2025
      host_count: 1
      host_memory: 52
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      adapters_speed: below-10
      host_cores: 16
    links:
    - between: [Main, DR]
      replica_mbps: 200
    workloads:
    - name: Ledger
      site: Main
      product: sql-server
      sql_edition: standard
      deployment: standalone
      memory: 32
      survive: {site: yes}
      disaster: {loss: 15 min, outage: 4 h}
      second_copy: {site: DR}
      wishes: {guest_layer: nothing, second_copy: none}
      processors: 4
      disk_gb: 400
    - name: Directory
      site: Main
      product: ad-domain-controller
      deployment: multi-master
      instances: 1
      memory: 4
      survive: {site: yes}
      second_copy: {site: DR}
      processors: 2
      disk_gb: 80
    log:
    - number: 1
      id: refused-eff28a30
      about:
        matter: second_copy
        workloads: [Ledger]
      outcome: agreed
      choice: cure
      recommended: cure
      advice: followed
      finding: yes
      offered:
        cure: 20841de3
      answer: accepted
      topic: refused
      replaced_choice: accept
      workloads:
      - Ledger
      changes:
      - workload: Ledger
        question: wishes.second_copy
        value: none
        replaced: hyper-v-replica
      words:
        en:
          heading: Hyper-V Replica for Ledger
          question: 'Hyper-V Replica: Ledger'
          mark: 'Already in this design and its order list:'
          purchase: not priced
          issue:
          - Ledger cannot use Hyper-V Replica.
          - text: Hyper-V Replica is not supported for a SQL Server with availability groups, database mirroring, a failover cluster instance, log shipping or SQL Server replication.
            source: sql-replica-standalone-only
          recommendation:
          - Protect Ledger with an availability replica on a standalone instance, with manual failover, at DR.
          explanation:
          - In this design, the guest-level protection is “guest cluster”, and the storage of the guest cluster is “VHD Set”.
          - text: Shared disks on standalone hosts are not supported, so both sites need a host cluster.
            source: vhd-set-replica-through-wmi
          options:
          - id: cure
            title: Protect Ledger with an availability replica on a standalone instance, with manual failover, at DR.
            consequence:
            - After the loss of Main, Ledger can be back within 1 h by manual failover, and at most 5 min of data is lost.
          - id: accept
            title: Accept the risk.
            listed: no
        ja:
          heading: Hyper-V レプリカ (Ledger)
          question: 'Hyper-V レプリカ: Ledger'
          mark: '構成図と調達品に反映済み:'
          purchase: 費用は未算定
          issue:
          - Ledger では Hyper-V レプリカを使用できない。
          - text: SQL Server が、可用性グループ、データベース ミラーリング、フェールオーバー クラスター インスタンス、ログ配布、SQL Server のレプリケーションのいずれかを使用する場合、Hyper-V レプリカはサポート対象外である。
            source: sql-replica-standalone-only
          recommendation:
          - Ledger の災害対策にスタンドアロン インスタンス上の可用性レプリカ (手動フェールオーバー) を使用し、復旧先は DR とする。
          explanation:
          - 本設計では、ゲスト レベルの保護が「ゲスト クラスター」であり、ゲスト クラスターのストレージが「VHD セット」である。
          - text: スタンドアロン ホスト上の共有ディスクはサポートされないため、両サイトにホスト クラスターが必要である。
            source: vhd-set-replica-through-wmi
          options:
          - id: cure
            title: Ledger の災害対策にスタンドアロン インスタンス上の可用性レプリカ (手動フェールオーバー) を使用し、復旧先は DR とする。
            consequence:
            - Main の被災時、Ledger は 1 時間以内に手動フェールオーバーで復旧でき、データ損失は最大 5 分である。
          - id: accept
            title: リスクを受容する。
            listed: no
    - number: 2
      id: combined-clustering-d3d4642d
      about:
        matter: combined-clustering
        workloads: [Ledger]
      outcome: agreed
      choice: hosts-only
      recommended: hosts-only
      advice: followed
      answer: accepted
      topic: combined-clustering
      replaced_choice: two-layers
      workloads:
      - Ledger
      changes:
      - workload: Ledger
        question: deployment
        value: standalone
      - workload: Ledger
        question: wishes.guest_layer
        value: nothing
        replaced: guest-cluster
      side_changes:
      - workload: Ledger
        question: deployment
        replaced: fci
        kind: proposed
      - workload: Ledger
        question: guest_storage.vhd-set
        replaced: yes
        kind: proposed
      words:
        en:
          heading: Guest cluster for Ledger
          question: 'Guest cluster: Ledger'
          purchase: −2 VMs, cost −2 %
          issue:
          - A guest cluster was requested for Ledger.
          - text: Two layers of clusters are harder to operate, and no recovery target needs them.
            source: combined-clustering-discouraged
            ending: ', and no recovery target needs them.'
          - text: Microsoft recommends the combination; we put simpler operation first.
            source: combined-clustering-recommended
            ending: ; we put simpler operation first.
          recommendation:
          - Run Ledger on the host cluster alone.
          reason:
          - text: No requirement needs the guest cluster, and one cluster is simpler to operate.
            source: combined-clustering-discouraged
          explanation:
          - text: When a guest cluster runs on a host cluster, both may react to one failure, and maintenance of a host may move a guest node at the wrong moment.
            source: combined-clustering-discouraged
          options:
          - id: hosts-only
            title: Use the host cluster alone.
            consequence:
            - A restart would take up to 6 min.
            - Replication to DR would change to Hyper-V Replica.
            - 'New risk: A database in a replicated VM can lose its latest changes.'
            - 'To buy: servers of another size (16 cores, 64 GB).'
            - This saves 2 new VMs.
            - The order costs about 2 % less.
          - id: two-layers
            title: Keep the guest cluster.
            consequence:
            - Failover takes up to 1 min.
            - It needs at least two VMs, shared disks and a witness.
        ja:
          heading: ゲスト クラスター (Ledger)
          question: 'ゲスト クラスターの要否: Ledger'
          purchase: 仮想マシン −2 台、費用 −2 %
          issue:
          - Ledger をゲスト クラスターにしたいとの要望がある。
          - text: クラスターが二層になると運用が複雑になり、二層を必要とする復旧目標もない。
            source: combined-clustering-discouraged
            ending: 、二層を必要とする復旧目標もない。
          - text: Microsoft は併用を推奨しているが、本書では運用の簡素さを優先する。
            source: combined-clustering-recommended
            ending: 、本書では運用の簡素さを優先する。
          recommendation:
          - Ledger は、ホスト クラスターだけで保護する。
          reason:
          - text: ゲスト クラスターを必要とする要件がなく、運用も簡素になる。
            source: combined-clustering-discouraged
          explanation:
          - text: ホスト クラスターの上でゲスト クラスターが動作すると、1 つの障害に両方が反応したり、ホストの保守でゲストのノードが意図せず移動したりするおそれがある。
            source: combined-clustering-discouraged
          options:
          - id: hosts-only
            title: ホスト クラスターだけとする。
            consequence:
            - 再起動には、最大 6 分かかる。
            - DR への複製は、Hyper-V レプリカに変わる。
            - '新たなリスク: 複製した仮想マシン内のデータベースで、直近の更新が失われる。'
            - サーバーの仕様変更 (16 コア、64 GB) の調達が必要である。
            - 追加の仮想マシン 2 台は不要になる。
            - 調達費用は約 2 % 減る。
          - id: two-layers
            title: ゲスト クラスターを維持する。
            consequence:
            - フェールオーバーの所要時間は、最大 1 分である。
            - 2 台以上の仮想マシン、共有ディスク、クォーラム監視が必要である。
    - number: 3
      id: no-repository-1f46c0f5
      about:
        matter: no-repository
        sites: [Main]
      outcome: agreed
      choice: order-repository
      recommended: order-repository
      advice: followed
      answer: accepted
      topic: no-repository
      replaced_choice: unordered
      sites:
      - Main
      changes:
      - site: Main
        question: existing.backup
        value: no
      - site: Main
        question: machine_backup
        value: from-host
      side_changes:
      - site: Main
        question: offsite.new_store
        value: second-site
        kind: proposed
      words:
        en:
          heading: Backup at Main
          question: 'Backup: Main'
          purchase: +2 TB backup repository, cost +2 %
          issue:
          - Without a backup at Main, deleted or encrypted data is lost for good, even with a cluster or a replica.
          recommendation:
          - Order a backup repository, and back up the VMs from the hosts.
          reason:
          - text: A cluster or a replica cannot bring back deleted or encrypted data.
            source: high-availability-is-no-backup
          options:
          - id: order-repository
            title: Order a backup repository, and back up the VMs from the hosts.
            consequence:
            - Earlier versions of the data can then be restored.
            - 'To buy: 2 TB of backup repository and 1 TB of off-site backup.'
            - The order costs about 2 % more.
          - id: use-existing
            title: Use an existing backup system.
            consequence:
            - It needs room for the backups of the new VMs.
          - id: unordered
            title: Order no backup.
            consequence:
            - Unless a backup is provided separately, corrupted or deleted data is lost for good.
        ja:
          heading: バックアップの調達 (Main)
          question: 'バックアップの調達: Main'
          purchase: バックアップ保存先 +2 TB、費用 +2 %
          issue:
          - Main にバックアップがないと、削除や暗号化の被害を受けたデータは、クラスターやレプリカがあっても復元できない。
          recommendation:
          - バックアップの保存先を調達し、ホスト側から仮想マシンをバックアップする。
          reason:
          - text: 削除や暗号化の被害を受けたデータは、クラスターやレプリカでは復元できない。
            source: high-availability-is-no-backup
          options:
          - id: order-repository
            title: バックアップの保存先を調達し、ホスト側から仮想マシンをバックアップする。
            consequence:
            - 過去の時点のデータを復元できるようになる。
            - バックアップ保存先 2 TB と遠隔地バックアップ 1 TB の調達が必要である。
            - 調達費用は約 2 % 増える。
          - id: use-existing
            title: 既設のバックアップ システムを使用する。
            consequence:
            - 新しい仮想マシンのバックアップを保存できる空き容量が必要である。
          - id: unordered
            title: バックアップは調達しない。
            consequence:
            - 別途バックアップを用意しない限り、破損や削除の被害を受けたデータは復元できない。
    - number: 4
      id: recovery-site-of-one-host-40306a51
      about:
        matter: recovery-site-of-one-host
        sites: [DR]
      outcome: agreed
      choice: one-host
      recommended: one-host
      advice: followed
      answer: accepted
      topic: recovery-site-of-one-host
      sites:
      - DR
      held:
      - site: DR
        question: host_count
        value: 1
      - site: DR
        question: shared_storage.fc-san
        value: no
      - site: DR
        question: shared_storage.iscsi
        value: no
      - site: DR
        question: shared_storage.s2d
        value: no
      - site: DR
        question: shared_storage.shared-sas
        value: no
      - site: DR
        question: shared_storage.smb3
        value: no
      words:
        en:
          heading: Number of hosts at DR
          question: 'Hosts at the recovery site: DR'
          issue:
          - With one host at DR, a host failure after a disaster stops the recovered VMs.
          recommendation:
          - Accept this risk, as one host costs least.
          reason:
          - text: That costs least, and replicas do not need a cluster.
            source: recovery-site-is-sized-for-its-role
          options:
          - id: one-host
            title: Use one host.
            consequence:
            - text: Replicas need no cluster.
              source: recovery-site-is-sized-for-its-role
            - After a disaster, a failure or an update of this host stops everything that was recovered there.
          - id: two-hosts
            title: Use a cluster of two hosts, with Storage Spaces Direct.
            consequence:
            - The VMs could restart after a host failure there.
            - 'To buy: 1 server, 8 drives, 1 switch, 1 small NAS, 32 core licences of Windows Server Datacenter and a different switch model (10 Gbps).'
            - This saves 1 TB of internal storage and 16 core licences of Windows Server Standard.
            - The order costs about 43 % more.
        ja:
          heading: ホストの台数 (DR)
          question: '復旧先のホストの台数: DR'
          issue:
          - DR のホストが 1 台のため、被災後にこのホストが故障すると、復旧した仮想マシンが停止する。
          recommendation:
          - 費用を抑えるため 1 台とし、リスクを受容する。
          reason:
          - text: 複製先にクラスターは必須でなく、費用を抑えられる。
            source: recovery-site-is-sized-for-its-role
          options:
          - id: one-host
            title: 1 台とする。
            consequence:
            - text: 複製先にクラスターは必須ではない。
              source: recovery-site-is-sized-for-its-role
            - 被災後は、このホストの障害や更新で、復旧したシステムがすべて停止する。
          - id: two-hosts
            title: 記憶域スペース ダイレクトを使用する、ホスト 2 台のクラスターとする。
            consequence:
            - 被災後に 1 台が故障しても、仮想マシンを再起動できる。
            - サーバー 1 台、ドライブ 8 台、スイッチ 1 台、小型 NAS 1 台、Windows Server Datacenter 32 コア分、スイッチの仕様変更 (10 Gbps) の調達が必要である。
            - 内蔵ストレージ 1 TB と Windows Server Standard 16 コア分は不要になる。
            - 調達費用は約 43 % 増える。
