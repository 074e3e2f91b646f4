schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
sites:
- name: Main
  host_release: 2025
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
  memory: 32
  survive: {site: yes}
  disaster: {loss: 15 min, outage: 4 h}
  second_copy: {site: DR}
  wishes: {guest_layer: guest-cluster, second_copy: none}
  processors: 4
  disk_gb: 400
- name: Directory
  site: Main
  product: ad-domain-controller
  memory: 4
  processors: 2
  disk_gb: 80
log:
- number: 2
  id: combined-clustering-d3d4642d
  about:
    matter: combined-clustering
    workloads: [Ledger]
  words:
    en:
      heading: Guest cluster for Ledger
    ja:
      heading: ゲスト クラスター (Ledger)
- number: 3
  id: no-repository-1f46c0f5
  about:
    matter: no-repository
    sites: [Main]
  words:
    en:
      heading: Backup at Main
    ja:
      heading: バックアップの調達 (Main)
- number: 4
  id: recovery-site-of-one-host-40306a51
  about:
    matter: recovery-site-of-one-host
    sites: [DR]
  words:
    en:
      heading: Number of hosts at DR
    ja:
      heading: ホストの台数 (DR)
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
