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
  host_edition: standard
  wishes: {witness: nothing}
  machine_backup: from-host
  switches: 1
  networks:
    iscsi-host: {redundancy: single-nic}
  host_cores: 16
  volume_gb: 3725
  planned:
    host_installed_memory: 128
    local_controller: server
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
  planned:
    deployment: multi-master
    instances: 2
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
- number: 5
  id: single-domain-controller-eee8be5e
  about:
    matter: single-domain-controller
    workloads: [Domain controller]
  outcome: agreed
  choice: two-controllers
  recommended: two-controllers
  advice: followed
  priority: plan
  answer: accepted
  topic: single-domain-controller
  replaced_choice: one-controller
  workloads:
  - Domain controller
  changes:
  - workload: Domain controller
    question: deployment
    value: multi-master
  - workload: Domain controller
    question: instances
    value: 2
  words:
    en:
      heading: Number of domain controllers (Domain controller)
      question: 'Number of domain controllers: Domain controller'
      purchase: +1 VM etc.
      issue:
      - With only one domain controller (Domain controller), nobody can sign in while it is down.
      recommendation:
      - Run two domain controllers.
      reason:
      - text: Microsoft recommends at least two for each domain, on different hosts.
        source: dc-several-controllers
      explanation:
      - text: Sign-ins fail while the only domain controller is down.
        source: dc-several-controllers
      options:
      - id: two-controllers
        title: Run two domain controllers.
        consequence:
        - text: Microsoft recommends at least two for each domain, on different hosts.
          source: dc-several-controllers
        - Sign-in continues when one of them fails.
        - 'To buy: 1 new VM and 32 core licences of Windows Server Standard.'
      - id: one-controller
        title: Run one domain controller.
        consequence:
        - Its failure stops sign-in.
    ja:
      heading: ドメイン コントローラーの台数 (Domain controller)
      question: 'ドメイン コントローラーの台数: Domain controller'
      purchase: 仮想マシン +1 台など
      issue:
      - ドメイン コントローラー (Domain controller) が 1 台の場合、その停止中は認証できない。
      recommendation:
      - ドメイン コントローラーを 2 台とする。
      reason:
      - text: Microsoft は、ドメインごとに 2 台以上を別々のホストに置くことを推奨している。
        source: dc-several-controllers
      explanation:
      - text: ドメイン コントローラーが 1 台のため、停止中はサインインできない。
        source: dc-several-controllers
      options:
      - id: two-controllers
        title: ドメイン コントローラーを 2 台とする。
        consequence:
        - text: Microsoft は、ドメインごとに 2 台以上を別々のホストに置くことを推奨している。
          source: dc-several-controllers
        - 1 台が故障しても、認証を継続できる。
        - 追加の仮想マシン 1 台と Windows Server Standard 32 コア分の調達が必要である。
      - id: one-controller
        title: 1 台とする。
        consequence:
        - この 1 台が故障すると、認証が停止する。
- number: 6
  id: unstated-networks-fb570539
  about:
    matter: unstated-networks
    sites: [Site 1]
  outcome: confirmed
  choice: confirm
  recommended: confirm
  advice: followed
  priority: plan
  answer: accepted
  topic: unstated-networks
  replaced_choice: assume
  sites:
  - Site 1
  words:
    en:
      heading: Network adapters at Site 1
      question: 'The existing networks: Site 1'
      issue:
      - The question was whether the network adapters of the hosts at Site 1, other than those for iSCSI, are redundant.
      recommendation:
      - Confirm that they are.
      options:
      - id: confirm
        title: It is confirmed that the host adapters are redundant.
        listed: no
      - id: deny
        title: Not all of them are redundant.
        listed: no
      - id: assume
        title: Keep it as a condition of the result.
        listed: no
    ja:
      heading: NIC の冗長化 (サイト 1)
      question: '既設ネットワークの冗長化: サイト 1'
      issue:
      - サイト 1 のホストで、iSCSI 用以外の NIC が冗長化されているかどうかが、確認事項であった。
      recommendation:
      - 冗長化されていることを確認する。
      options:
      - id: confirm
        title: ホストの NIC が冗長化されていることは、確認済みである。
        listed: no
      - id: deny
        title: 冗長化されていないものがある。
        listed: no
      - id: assume
        title: 判定の前提条件として残す。
        listed: no
- number: 7
  id: author-ac61ff39
  about:
    matter: author-ac61ff39
  outcome: agreed
  choice: agree
  recommended: agree
  advice: followed
  finding: yes
  priority: act-now
  answer: accepted
  words:
    en:
      heading: 'Author''s finding: Both hosts are fed by the same UPS'
      question: 'Author''s finding: Both hosts are fed by the same UPS.'
      issue:
      - 'Author''s finding:'
      - Both hosts are fed by the same UPS.
      recommendation:
      - Install a second UPS.
      options:
      - id: agree
        title: Install a second UPS.
        listed: no
      - id: accept
        title: Make no change.
        listed: no
    ja:
      heading: '設計者による指摘: Both hosts are fed by the same UPS'
      question: '設計者による指摘: Both hosts are fed by the same UPS.'
      issue:
      - '設計者による指摘:'
      - Both hosts are fed by the same UPS.
      recommendation:
      - Install a second UPS.
      options:
      - id: agree
        title: Install a second UPS.
        listed: no
      - id: accept
        title: 対策は実施しない。
        listed: no
- number: 8
  id: all-controllers-inside-695c6a6f
  about:
    matter: all-controllers-inside
    sites: [Site 1]
  outcome: agreed
  choice: small-server
  recommended: small-server
  advice: followed
  priority: improve
  answer: accepted
  topic: all-controllers-inside
  replaced_choice: inside
  sites:
  - Site 1
  changes:
  - site: Site 1
    question: local_controller
    value: server
  words:
    en:
      heading: A domain controller outside the cluster
      question: 'A domain controller outside the cluster: Site 1'
      purchase: +1 small server etc.
      issue:
      - text: If all domain controllers run on the cluster, nobody can sign in while it is down.
        source: controller-outside-the-platform
      recommendation:
      - Add a domain controller on a small server outside the cluster.
      reason:
      - text: People can then sign in while the cluster is down.
        source: controller-outside-the-platform
      options:
      - id: small-server
        title: Add one on a new small server.
        consequence:
        - It needs its own Windows Server licence.
        - Microsoft recommends two outside the cluster; we propose one to save cost.
        - 'To buy: 1 small server and 16 core licences of Windows Server Standard.'
      - id: owned
        title: Use a domain controller that already runs at the site, outside the cluster.
        consequence:
        - No server would be ordered for it.
      - id: inside
        title: Run no domain controller outside the cluster.
        consequence:
        - A cluster failure would stop every domain controller.
    ja:
      heading: クラスター外のドメイン コントローラー
      question: 'クラスター外のドメイン コントローラー: サイト 1'
      purchase: 小型サーバー +1 台など
      issue:
      - text: ドメイン コントローラーがすべてクラスター上にあると、クラスターの停止中は認証できない。
        source: controller-outside-the-platform
      recommendation:
      - クラスター外の小型サーバーに、ドメイン コントローラーを 1 台追加する。
      reason:
      - text: クラスターの停止中も認証できる。
        source: controller-outside-the-platform
      options:
      - id: small-server
        title: 小型サーバーを購入して 1 台置く。
        consequence:
        - 専用の Windows Server ライセンスが必要である。
        - Microsoft はクラスター外に 2 台置くことを推奨しているが、本書では費用を抑えるため 1 台とする。
        - 小型サーバー 1 台と Windows Server Standard 16 コア分の調達が必要である。
      - id: owned
        title: サイト内のクラスター外にある既設のドメイン コントローラーを使用する。
        consequence:
        - サーバーの購入は不要である。
      - id: inside
        title: クラスター外には置かない。
        consequence:
        - クラスターの障害で、すべてのドメイン コントローラーが停止する。
- number: 9
  id: unstated-windows-standard-40ae656c
  about:
    matter: unstated-windows-standard
    sites: [Site 1]
  outcome: confirmed
  choice: confirm
  recommended: confirm
  advice: followed
  priority: improve
  answer: accepted
  topic: unstated-windows-standard
  replaced_choice: assume
  sites:
  - Site 1
  changes:
  - site: Site 1
    question: host_edition
    value: standard
  words:
    en:
      heading: Edition of Windows Server at Site 1
      question: 'Edition of Windows Server: Site 1'
      issue:
      - The question was whether the hosts at Site 1 are licensed for Windows Server Standard today.
      recommendation:
      - Confirm that the hosts are licensed for Standard today.
      options:
      - id: confirm
        title: It is confirmed that the hosts are licensed for Standard today.
        listed: no
      - id: deny
        title: They are licensed for Datacenter.
        listed: no
      - id: assume
        title: Leave it unchecked.
        listed: no
    ja:
      heading: Windows Server のエディション (サイト 1)
      question: 'Windows Server のエディション: サイト 1'
      issue:
      - サイト 1 のホストの現在のライセンスが Windows Server Standard であるかどうかが、確認事項であった。
      recommendation:
      - ホストの現在のライセンスが Standard であることを確認する。
      options:
      - id: confirm
        title: ホストの現在のライセンスが Standard であることは、確認済みである。
        listed: no
      - id: deny
        title: Datacenter のライセンスを保有している。
        listed: no
      - id: assume
        title: 未確認のままとする。
        listed: no
signed:
- name: 1.0
  date: 2027-01-10
  signer: Lead architect
  advisor_version: 2.0.0
  decided: |
    format: 1
    refused-3cb08877 'site:Site 1': made cure
    missed-da27f268 'site:Site 1' 'workload:SQL Server' 'workload:Domain controller' 'workload:File server' 'workload:Web server': made cure
    single-switch-1c15aea4 'site:Site 1' 'workload:Domain controller' 'workload:File server' 'workload:SQL Server' 'workload:Web server': made one-path
    site-loss-27fcd719 'site:Site 1' 'workload:Domain controller' 'workload:File server' 'workload:SQL Server': made keep-local
    single-domain-controller-eee8be5e 'workload:Domain controller': made two-controllers
    unstated-networks-fb570539 'site:Site 1': made confirm
    author-ac61ff39: made agree
    all-controllers-inside-695c6a6f 'site:Site 1': made small-server
    unstated-windows-standard-40ae656c 'site:Site 1': made confirm
  concluded: |
    status: met-if
    existing-vms: assumed
    condition planned 'Site 1': assumed-dab3c534
    hosts 'Site 1': HV
    vms 'Domain controller' member 'Site 1-1': 1 2
    vms 'File server' member 'Site 1-1': 1
    vms 'SQL Server' member 'Site 1-1': 1
    vms 'Web server' member 'Site 1-1': 1
  assessed: |
    overall: met
    host-loss/rto//Domain controller, Site 1-1: met required=14400 achieved=10..60
    host-loss/rpo//Domain controller, Site 1-1: met required=900 achieved=0..0
    host-loss/rto//File server, Site 1-1: met required=14400 achieved=120..360
    host-loss/rpo//File server, Site 1-1: met required=900 achieved=0..0
    host-loss/rto//SQL Server, Site 1-1: met required=14400 achieved=120..360
    host-loss/rpo//SQL Server, Site 1-1: met required=900 achieved=0..0
    host-loss/rto//Web server, Site 1-1: met required=14400 achieved=120..360
    host-loss/rpo//Web server, Site 1-1: met required=900 achieved=0..0
    normal-operation/memory//Site 1-1: met required=96 achieved=224..224
    host-loss/memory//Site 1-1: met required=96 achieved=112..112
    normal-operation/processors//Site 1-1: met required=12 achieved=124..124
    host-loss/processors//Site 1-1: met required=12 achieved=62..62
    normal-operation/disk//Site 1-1: met required=1060 achieved=3725..3725
  ordered: |
    format: 1
    small-server// Site 1: 1
    witness/disk/ Site 1: 1
    upgrade//host-installed-memory Site 1: 2
    new-machine// Site 1: 1
    windows-licence/standard/ Site 1: 48
  proposed: |
    format: 1
  advised: |
    platform/site:Site 1: host-cluster recommended
    host_storage/site:Site 1: iscsi suitable
    witness/site:Site 1: disk recommended
    machine_storage/site:Site 1: csv recommended
    csv_file_system/site:Site 1: ntfs recommended
    placement/site:Site 1: dynamic recommended
    disk_format/site:Site 1: vhdx recommended
    network_pattern/site:Site 1: separate recommended
    network.guest-service/site:Site 1: own-network recommended
    network_redundancy.guest-service/site:Site 1: set recommended
    virtual_switch.guest-service/site:Site 1: own-switch recommended
    network_role.guest-service/site:Site 1: absent recommended
    network.management/site:Site 1: own-network recommended
    network_redundancy.management/site:Site 1: lbfo-team recommended
    virtual_switch.management/site:Site 1: no-switch recommended
    network_role.management/site:Site 1: 3 recommended
    network.csv/site:Site 1: own-network recommended
    network_redundancy.csv/site:Site 1: separate-segments recommended
    virtual_switch.csv/site:Site 1: no-switch recommended
    network_role.csv/site:Site 1: 1 recommended
    network.live-migration/site:Site 1: own-network recommended
    network_redundancy.live-migration/site:Site 1: separate-segments recommended
    virtual_switch.live-migration/site:Site 1: no-switch recommended
    network_role.live-migration/site:Site 1: 1 recommended
    network.iscsi-host/site:Site 1: own-network recommended
    network_redundancy.iscsi-host/site:Site 1: single-nic discouraged
    virtual_switch.iscsi-host/site:Site 1: no-switch recommended
    network_role.iscsi-host/site:Site 1: 0 recommended
    network.iscsi-guest/site:Site 1: nothing suitable
    csv_metric/site:Site 1: automatic recommended
    replica_broker/site:Site 1: nothing suitable
    pair/workload:Domain controller: application+restart-and-live-migration recommended
    second_copy/workload:Domain controller: application recommended
    monitoring/workload:Domain controller: heartbeat suitable
    pair/workload:File server: nothing+restart-and-live-migration recommended
    second_copy/workload:File server: nothing suitable
    monitoring/workload:File server: heartbeat suitable
    pair/workload:SQL Server: nothing+restart-and-live-migration recommended
    second_copy/workload:SQL Server: nothing suitable
    monitoring/workload:SQL Server: heartbeat suitable
    pair/workload:Web server: nothing+restart-and-live-migration recommended
    second_copy/workload:Web server: nothing suitable
    monitoring/workload:Web server: heartbeat suitable
    wish-discouraged/site:Site 1: warning
  design: |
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
      host_edition: standard
      wishes: {witness: nothing}
      machine_backup: from-host
      switches: 1
      networks:
        iscsi-host: {redundancy: single-nic}
      host_cores: 16
      volume_gb: 3725
      planned:
        host_installed_memory: 128
        local_controller: server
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
      planned:
        deployment: multi-master
        instances: 2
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
    - number: 5
      id: single-domain-controller-eee8be5e
      about:
        matter: single-domain-controller
        workloads: [Domain controller]
      outcome: agreed
      choice: two-controllers
      recommended: two-controllers
      advice: followed
      priority: plan
      answer: accepted
      topic: single-domain-controller
      replaced_choice: one-controller
      workloads:
      - Domain controller
      changes:
      - workload: Domain controller
        question: deployment
        value: multi-master
      - workload: Domain controller
        question: instances
        value: 2
      words:
        en:
          heading: Number of domain controllers (Domain controller)
          question: 'Number of domain controllers: Domain controller'
          purchase: +1 VM etc.
          issue:
          - With only one domain controller (Domain controller), nobody can sign in while it is down.
          recommendation:
          - Run two domain controllers.
          reason:
          - text: Microsoft recommends at least two for each domain, on different hosts.
            source: dc-several-controllers
          explanation:
          - text: Sign-ins fail while the only domain controller is down.
            source: dc-several-controllers
          options:
          - id: two-controllers
            title: Run two domain controllers.
            consequence:
            - text: Microsoft recommends at least two for each domain, on different hosts.
              source: dc-several-controllers
            - Sign-in continues when one of them fails.
            - 'To buy: 1 new VM and 32 core licences of Windows Server Standard.'
          - id: one-controller
            title: Run one domain controller.
            consequence:
            - Its failure stops sign-in.
        ja:
          heading: ドメイン コントローラーの台数 (Domain controller)
          question: 'ドメイン コントローラーの台数: Domain controller'
          purchase: 仮想マシン +1 台など
          issue:
          - ドメイン コントローラー (Domain controller) が 1 台の場合、その停止中は認証できない。
          recommendation:
          - ドメイン コントローラーを 2 台とする。
          reason:
          - text: Microsoft は、ドメインごとに 2 台以上を別々のホストに置くことを推奨している。
            source: dc-several-controllers
          explanation:
          - text: ドメイン コントローラーが 1 台のため、停止中はサインインできない。
            source: dc-several-controllers
          options:
          - id: two-controllers
            title: ドメイン コントローラーを 2 台とする。
            consequence:
            - text: Microsoft は、ドメインごとに 2 台以上を別々のホストに置くことを推奨している。
              source: dc-several-controllers
            - 1 台が故障しても、認証を継続できる。
            - 追加の仮想マシン 1 台と Windows Server Standard 32 コア分の調達が必要である。
          - id: one-controller
            title: 1 台とする。
            consequence:
            - この 1 台が故障すると、認証が停止する。
    - number: 6
      id: unstated-networks-fb570539
      about:
        matter: unstated-networks
        sites: [Site 1]
      outcome: confirmed
      choice: confirm
      recommended: confirm
      advice: followed
      priority: plan
      answer: accepted
      topic: unstated-networks
      replaced_choice: assume
      sites:
      - Site 1
      words:
        en:
          heading: Network adapters at Site 1
          question: 'The existing networks: Site 1'
          issue:
          - The question was whether the network adapters of the hosts at Site 1, other than those for iSCSI, are redundant.
          recommendation:
          - Confirm that they are.
          options:
          - id: confirm
            title: It is confirmed that the host adapters are redundant.
            listed: no
          - id: deny
            title: Not all of them are redundant.
            listed: no
          - id: assume
            title: Keep it as a condition of the result.
            listed: no
        ja:
          heading: NIC の冗長化 (サイト 1)
          question: '既設ネットワークの冗長化: サイト 1'
          issue:
          - サイト 1 のホストで、iSCSI 用以外の NIC が冗長化されているかどうかが、確認事項であった。
          recommendation:
          - 冗長化されていることを確認する。
          options:
          - id: confirm
            title: ホストの NIC が冗長化されていることは、確認済みである。
            listed: no
          - id: deny
            title: 冗長化されていないものがある。
            listed: no
          - id: assume
            title: 判定の前提条件として残す。
            listed: no
    - number: 7
      id: author-ac61ff39
      about:
        matter: author-ac61ff39
      outcome: agreed
      choice: agree
      recommended: agree
      advice: followed
      finding: yes
      priority: act-now
      answer: accepted
      words:
        en:
          heading: 'Author''s finding: Both hosts are fed by the same UPS'
          question: 'Author''s finding: Both hosts are fed by the same UPS.'
          issue:
          - 'Author''s finding:'
          - Both hosts are fed by the same UPS.
          recommendation:
          - Install a second UPS.
          options:
          - id: agree
            title: Install a second UPS.
            listed: no
          - id: accept
            title: Make no change.
            listed: no
        ja:
          heading: '設計者による指摘: Both hosts are fed by the same UPS'
          question: '設計者による指摘: Both hosts are fed by the same UPS.'
          issue:
          - '設計者による指摘:'
          - Both hosts are fed by the same UPS.
          recommendation:
          - Install a second UPS.
          options:
          - id: agree
            title: Install a second UPS.
            listed: no
          - id: accept
            title: 対策は実施しない。
            listed: no
    - number: 8
      id: all-controllers-inside-695c6a6f
      about:
        matter: all-controllers-inside
        sites: [Site 1]
      outcome: agreed
      choice: small-server
      recommended: small-server
      advice: followed
      priority: improve
      answer: accepted
      topic: all-controllers-inside
      replaced_choice: inside
      sites:
      - Site 1
      changes:
      - site: Site 1
        question: local_controller
        value: server
      words:
        en:
          heading: A domain controller outside the cluster
          question: 'A domain controller outside the cluster: Site 1'
          purchase: +1 small server etc.
          issue:
          - text: If all domain controllers run on the cluster, nobody can sign in while it is down.
            source: controller-outside-the-platform
          recommendation:
          - Add a domain controller on a small server outside the cluster.
          reason:
          - text: People can then sign in while the cluster is down.
            source: controller-outside-the-platform
          options:
          - id: small-server
            title: Add one on a new small server.
            consequence:
            - It needs its own Windows Server licence.
            - Microsoft recommends two outside the cluster; we propose one to save cost.
            - 'To buy: 1 small server and 16 core licences of Windows Server Standard.'
          - id: owned
            title: Use a domain controller that already runs at the site, outside the cluster.
            consequence:
            - No server would be ordered for it.
          - id: inside
            title: Run no domain controller outside the cluster.
            consequence:
            - A cluster failure would stop every domain controller.
        ja:
          heading: クラスター外のドメイン コントローラー
          question: 'クラスター外のドメイン コントローラー: サイト 1'
          purchase: 小型サーバー +1 台など
          issue:
          - text: ドメイン コントローラーがすべてクラスター上にあると、クラスターの停止中は認証できない。
            source: controller-outside-the-platform
          recommendation:
          - クラスター外の小型サーバーに、ドメイン コントローラーを 1 台追加する。
          reason:
          - text: クラスターの停止中も認証できる。
            source: controller-outside-the-platform
          options:
          - id: small-server
            title: 小型サーバーを購入して 1 台置く。
            consequence:
            - 専用の Windows Server ライセンスが必要である。
            - Microsoft はクラスター外に 2 台置くことを推奨しているが、本書では費用を抑えるため 1 台とする。
            - 小型サーバー 1 台と Windows Server Standard 16 コア分の調達が必要である。
          - id: owned
            title: サイト内のクラスター外にある既設のドメイン コントローラーを使用する。
            consequence:
            - サーバーの購入は不要である。
          - id: inside
            title: クラスター外には置かない。
            consequence:
            - クラスターの障害で、すべてのドメイン コントローラーが停止する。
    - number: 9
      id: unstated-windows-standard-40ae656c
      about:
        matter: unstated-windows-standard
        sites: [Site 1]
      outcome: confirmed
      choice: confirm
      recommended: confirm
      advice: followed
      priority: improve
      answer: accepted
      topic: unstated-windows-standard
      replaced_choice: assume
      sites:
      - Site 1
      changes:
      - site: Site 1
        question: host_edition
        value: standard
      words:
        en:
          heading: Edition of Windows Server at Site 1
          question: 'Edition of Windows Server: Site 1'
          issue:
          - The question was whether the hosts at Site 1 are licensed for Windows Server Standard today.
          recommendation:
          - Confirm that the hosts are licensed for Standard today.
          options:
          - id: confirm
            title: It is confirmed that the hosts are licensed for Standard today.
            listed: no
          - id: deny
            title: They are licensed for Datacenter.
            listed: no
          - id: assume
            title: Leave it unchecked.
            listed: no
        ja:
          heading: Windows Server のエディション (サイト 1)
          question: 'Windows Server のエディション: サイト 1'
          issue:
          - サイト 1 のホストの現在のライセンスが Windows Server Standard であるかどうかが、確認事項であった。
          recommendation:
          - ホストの現在のライセンスが Standard であることを確認する。
          options:
          - id: confirm
            title: ホストの現在のライセンスが Standard であることは、確認済みである。
            listed: no
          - id: deny
            title: Datacenter のライセンスを保有している。
            listed: no
          - id: assume
            title: 未確認のままとする。
            listed: no
