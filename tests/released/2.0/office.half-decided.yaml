schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
findings:
- id: ups
  issue: Both hosts are fed by the same UPS.
  recommendation: Install a second UPS.
  priority: act-now
tiers:
- name: Critical
  assumed:
    survive: {site: no}
    tolerated: {loss: 0, outage: 15 min}
    disaster: {loss: 15 min, outage: 1 h}
- name: Standard
  assumed:
    survive: {site: no}
    tolerated: {loss: 15 min, outage: 4 h}
    disaster: {loss: 1 h, outage: 4 h}
- name: Low priority
  assumed:
    survive: {site: no}
    tolerated: {loss: 1 d, outage: 1 d}
    disaster: {loss: 1 d, outage: 3 d}
sites:
- name: Site 1
  host_release: 2022
  standing: yes
  host_count: 2
  host_installed_memory: 64
  shared_storage: {fc-san: no, iscsi: yes, shared-sas: no, smb3: no, s2d: no}
  wishes: {witness: nothing}
  machine_backup: from-host
  switches: 1
  networks:
    iscsi-host: {redundancy: single-nic}
  host_cores: 16
  volume_gb: 3725
  planned:
    host_installed_memory: 128
    wishes: {witness: disk}
workloads:
- name: Domain controller
  role_name: Domain controller
  site: Site 1
  product: ad-domain-controller
  memory: 4
  tier: Standard
  processors: 2
  disk_gb: 80
- name: File server
  role_name: File server
  site: Site 1
  product: file-server
  memory: 16
  tier: Standard
  processors: 2
  disk_gb: 500
- name: SQL Server
  role_name: SQL Server
  site: Site 1
  product: sql-server
  sql_edition: standard
  memory: 64
  tier: Standard
  processors: 4
  disk_gb: 300
- name: Web server
  role_name: Web server
  site: Site 1
  product: web-server
  memory: 8
  tier: Standard
  processors: 2
  disk_gb: 100
log:
- number: 5
  id: single-domain-controller-eee8be5e
  about:
    matter: single-domain-controller
    workloads: [Domain controller]
  words:
    en:
      heading: Number of domain controllers (Domain controller)
    ja:
      heading: ドメイン コントローラーの台数 (Domain controller)
- number: 6
  id: unstated-networks-fb570539
  about:
    matter: unstated-networks
    sites: [Site 1]
  words:
    en:
      heading: Network adapters at Site 1
    ja:
      heading: NIC の冗長化 (サイト 1)
- number: 7
  id: author-ac61ff39
  about:
    matter: author-ac61ff39
  words:
    en:
      heading: 'Author''s finding: Both hosts are fed by the same UPS'
    ja:
      heading: '設計者による指摘: Both hosts are fed by the same UPS'
- number: 1
  id: refused-3cb08877
  about:
    matter: witness
    sites: [Site 1]
  outcome: agreed
  choice: cure
  recommended: cure
  advice: followed
  finding: yes
  priority: act-now
  offered:
    cure: 02c2f28d
    cure-2: 7603a0f1
  answer: accepted
  remark: Before the audit.
  topic: refused
  replaced_choice: accept
  sites:
  - Site 1
  changes:
  - site: Site 1
    question: wishes.witness
    value: disk
    replaced: nothing
  words:
    en:
      heading: Quorum witness at Site 1
      question: 'Quorum witness: Site 1'
      purchase: nothing to buy
      issue:
      - Site 1 has no quorum witness.
      - text: A cluster of two nodes requires one.
        source: two-nodes-need-a-witness
      recommendation:
      - Configure a disk witness.
      explanation:
      - text: With two nodes, a quorum witness is required.
        source: two-nodes-need-a-witness
      - Without one, the host that remains after a failure may lack a majority of votes, and the whole cluster then stops.
      - When a host fails, Domain controller, File server, SQL Server and Web server would stay down.
      - The remaining hosts can be without a majority, and then the host cluster stops.
      - No other VM or replica can take over.
      options:
      - id: cure
        title: Configure a disk witness.
        consequence:
        - It uses a small LUN on the shared storage, and needs no further device.
      - id: cure-2
        title: Increase the number of hosts from 2 to 3.
        consequence:
        - So many hosts are needed because a VM of 64 GB must find that much free memory on one of them.
        - 'New risk: Not all VMs of a failed host fit.'
        - 'To buy: 1 server and 32 core licences of Windows Server Standard.'
      - id: accept
        title: Accept the risk.
        listed: no
    ja:
      heading: クォーラム監視 (サイト 1)
      question: 'クォーラム監視: サイト 1'
      purchase: 調達なし
      issue:
      - サイト 1 にはクォーラム監視がない。
      - text: 2 ノード構成では必須である。
        source: two-nodes-need-a-witness
      recommendation:
      - ディスク監視を設定する。
      explanation:
      - text: 2 ノード構成では、クォーラム監視が必須である。
        source: two-nodes-need-a-witness
      - クォーラム監視がないと、ホスト障害時に残るホストが過半数の票を得られず、クラスター全体が停止する場合がある。
      - ホスト障害時に、Domain controller、File server、SQL Server、Web server は停止したままになる。
      - 残るホストが過半数の票を持たない場合があり、ホスト クラスターが停止する。
      - 処理を引き継げる仮想マシンもレプリカもない。
      options:
      - id: cure
        title: ディスク監視を設定する。
        consequence:
        - 共有ストレージ上の小容量の LUN を使用するため、機器の追加は不要である。
      - id: cure-2
        title: ホストを 2 台から 3 台に増やす。
        consequence:
        - 64 GB の仮想マシンには 1 台のホスト上に同量の空きメモリが必要なため、この台数となる。
        - '新たなリスク: ホスト障害時に起動できない仮想マシン。'
        - サーバー 1 台と Windows Server Standard 32 コア分の調達が必要である。
      - id: accept
        title: リスクを受容する。
        listed: no
- number: 2
  id: missed-da27f268
  about:
    matter: normal-operation/support
    sites: [Site 1]
    workloads: [SQL Server, Domain controller, File server, Web server]
  outcome: agreed
  choice: cure
  recommended: cure
  advice: followed
  finding: yes
  priority: act-now
  offered:
    cure: dcd36329
  answer: accepted
  topic: missed
  replaced_choice: accept
  sites:
  - Site 1
  workloads:
  - SQL Server
  - Domain controller
  - File server
  - Web server
  changes:
  - site: Site 1
    question: host_installed_memory
    value: 128
    replaced: 64
  words:
    en:
      heading: Memory of the hosts for SQL Server
      question: 'Memory of the hosts: SQL Server'
      purchase: Memory for 2 hosts
      issue:
      - A VM of SQL Server has 64 GB, and does not start on a host with 52 GB.
      - When a host fails, Site 1 has 52 GB of memory and needs 92 GB.
      recommendation:
      - Increase the memory of each of the 2 hosts at Site 1 from 64 to 128 GB.
      explanation:
      - When a host fails, the VMs need 92 GB and the remaining hosts offer 52 GB.
      - They lack the capacity to start every VM.
      options:
      - id: cure
        title: Increase the memory of each of the 2 hosts at Site 1 from 64 to 128 GB.
        consequence:
        - After a host failure, Domain controller, File server, SQL Server and Web server can be back within 6 min by an automatic restart.
      - id: accept
        title: Accept the risk.
        listed: no
    ja:
      heading: ホストのメモリ容量 (SQL Server)
      question: 'ホストのメモリ容量: SQL Server'
      purchase: ホスト 2 台分のメモリ
      issue:
      - SQL Server の仮想マシン (64 GB) は、使用可能なメモリが 52 GB のホストでは起動できない。
      - ホスト障害時に、サイト 1 のメモリが不足する (必要 92 GB、使用可能 52 GB)。
      recommendation:
      - サイト 1 のホスト 2 台のメモリを 64 GB から 128 GB に増設する。
      explanation:
      - ホスト障害時には 92 GB が必要であるが、残るホストで使用できるのは 52 GB である。
      - このため、一部の仮想マシンを再起動できない。
      options:
      - id: cure
        title: サイト 1 のホスト 2 台のメモリを 64 GB から 128 GB に増設する。
        consequence:
        - ホスト障害時、Domain controller、File server、SQL Server、Web server は 6 分以内に自動再起動で復旧できる。
      - id: accept
        title: リスクを受容する。
        listed: no
- number: 3
  id: single-switch-1c15aea4
  about:
    matter: single-switch
    sites: [Site 1]
    workloads: [Domain controller, File server, SQL Server, Web server]
  outcome: declined
  choice: one-path
  recommended: two-paths
  advice: not-followed
  finding: yes
  priority: plan
  answer: declined
  remark: No budget this year.
  topic: single-switch
  sites:
  - Site 1
  workloads:
  - Domain controller
  - File server
  - SQL Server
  - Web server
  words:
    en:
      heading: Network paths
      question: 'Network paths: Site 1'
      issue:
      - The hosts at Site 1 are connected to one switch.
      - text: Each host at Site 1 has one path to the storage.
        source: networks-without-single-point-of-failure
      - One failed switch can stop Domain controller, File server, SQL Server and Web server.
      recommendation:
      - Add a second switch at Site 1, and connect each host to both.
      - Give each host at Site 1 a second iSCSI path, with MPIO.
      reason:
      - text: No switch or adapter should be a single point of failure.
        source: networks-without-single-point-of-failure
      options:
      - id: two-paths
        title: Use two paths over two switches (MPIO).
        consequence:
        - text: The VMs stay connected when one switch fails.
          source: networks-without-single-point-of-failure
      - id: one-path
        title: Keep a single path.
        consequence:
        - One failed switch can stop Domain controller, File server, SQL Server and Web server.
    ja:
      heading: ネットワーク経路の冗長化
      question: 'ネットワーク経路の冗長化: サイト 1'
      issue:
      - サイト 1 のホストを接続するスイッチが 1 台しかない。
      - text: サイト 1 の各ホストからストレージへの経路が 1 つしかない。
        source: networks-without-single-point-of-failure
      - スイッチ 1 台の障害で、Domain controller、File server、SQL Server、Web server が停止するおそれがある。
      recommendation:
      - サイト 1 にスイッチを 1 台追加し、各ホストを両方に接続する。
      - サイト 1 の各ホストに iSCSI の経路を追加し、MPIO で二重化する。
      reason:
      - text: スイッチや NIC が単一障害点になることを避けられる。
        source: networks-without-single-point-of-failure
      options:
      - id: two-paths
        title: 2 台のスイッチで経路を二重化する (MPIO)。
        consequence:
        - text: スイッチ 1 台が故障しても、通信を継続できる。
          source: networks-without-single-point-of-failure
      - id: one-path
        title: 経路は 1 つのままとする。
        consequence:
        - スイッチ 1 台の障害で、Domain controller、File server、SQL Server、Web server が停止するおそれが残る。
- number: 4
  id: site-loss-27fcd719
  about:
    matter: site-loss
    sites: [Site 1]
    workloads: [Domain controller, File server, SQL Server]
  outcome: declined
  choice: keep-local
  recommended: copy-backup
  advice: not-followed
  priority: plan
  answer: declined
  topic: site-loss
  sites:
  - Site 1
  workloads:
  - Domain controller
  - File server
  - SQL Server
  held:
  - site: Site 1
    question: offsite.new_store
  words:
    en:
      heading: Off-site backup
      question: 'Off-site backup: Site 1'
      issue:
      - text: A backup kept at Site 1 is lost together with the site.
        source: restore-needs-an-off-site-backup
      recommendation:
      - Keep a copy of the backups at a third location or in the cloud.
      reason:
      - text: A backup at the site is lost together with it.
        source: restore-needs-an-off-site-backup
      options:
      - id: copy-backup
        title: Keep a copy off site.
        consequence:
        - All systems can then be restored after the loss of the site.
        - 'To buy: 2 TB of off-site backup.'
      - id: use-existing
        title: Use an existing off-site backup.
        consequence:
        - It would have to hold a full backup of every VM.
      - id: keep-local
        title: Keep no copy off site.
        consequence:
        - Domain controller, File server and SQL Server would be lost for good with the site.
    ja:
      heading: 遠隔地バックアップ
      question: '遠隔地バックアップ: サイト 1'
      issue:
      - text: サイト 1 のバックアップは、被災時にサイトとともに失われる。
        source: restore-needs-an-off-site-backup
      recommendation:
      - バックアップのコピーを第 3 の拠点またはクラウドに保管する。
      reason:
      - text: サイト内のバックアップは被災時に失われる。
        source: restore-needs-an-off-site-backup
      options:
      - id: copy-backup
        title: 遠隔地にコピーを保管する。
        consequence:
        - 被災後も、すべてのシステムを復元できる。
        - 遠隔地バックアップ 2 TB の調達が必要である。
      - id: use-existing
        title: 既設の遠隔地バックアップを使用する。
        consequence:
        - フル バックアップ分の容量が必要である。
      - id: keep-local
        title: 遠隔地には保管しない。
        consequence:
        - 被災すると、Domain controller、File server、SQL Server は完全に失われ、復元できない。
