# Votes, witnesses and limits of the clusters that guests form.
- id: guest-quorum-needs-a-majority
  en: >-
    A cluster of guests fails over automatically only while more than half of its votes remain. Otherwise it goes
    offline until the nodes return or an operator forces quorum.
  ja: ゲストのクラスターが自動で切り替わるのは、過半数の票が残っている場合だけである。過半数を失うと、ノードが復帰するか担当者がクォーラムを強制するまで停止する。
  sources:
    - {id: sql-quorum-votes, section: Cluster Health Detection by Quorum}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: witness-fails-apart-from-the-members
  en: >-
    Put the witness of an availability group or a DAG where it fails with none of the members, and rehearse the
    switchover between sites.
  ja: 可用性グループや DAG のクォーラム監視は、どのメンバーとも同時に停止しない場所に置く。サイト間の切り替えは訓練しておく。
  sources:
    - {id: sql-quorum-votes, section: Quorum Modes}
  strength: recommended
  certainty: judgement
  reasoning:
    en: If a member and the witness share a host, one failure takes two votes.
    ja: メンバーとクォーラム監視が同じホストにあると、1 つの障害で 2 票が失われるためである。
  checked: 2026-12-25
- id: guest-witness-kinds-by-release
  en: >-
    Guests can use a cloud witness from Windows Server 2016 on, and a share on a device outside the domain from 2019
    on.
  ja: ゲストでクラウド監視を使用できるのは Windows Server 2016 以降、ドメイン外の機器の共有を使用できるのは 2019 以降である。
  sources:
    - {id: deploy-quorum-witness, section: Create a file share}
    - {id: whats-new-failover-clustering, section: Cloud Witness}
  strength: required
  certainty: implied
  values: {cloud: "2016", device: "2019"}
  checked: 2026-12-25
- id: witness-machine-is-small
  en: >-
    Plan 2 virtual processors, 4 GB of memory and 60 GB of disk for a VM that only holds a witness share.
  ja: ファイル共有監視だけを置く仮想マシンには、仮想プロセッサ 2 個、メモリ 4 GB、ディスク 60 GB を見込む。
  sources:
    - {id: manage-dags, section: DAG witness server and witness directory}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The share holds almost no data; this is room for Windows Server and its updates.
    ja: 共有にはデータがほとんどないため、Windows Server と更新プログラムに必要な分とした。
  values: {processors: 2, memory_gb: 4, disk_gb: 60}
  checked: 2026-12-25
- id: added-node-needs-a-system-disk
  en: >-
    The nodes of a guest cluster share the data disks, which count once. Plan a system disk of 128 GB for each node.
  ja: ゲスト クラスターのノードはデータ用のディスクを共有するため、その容量は 1 回だけ計上する。各ノードには、128 GB のシステム ディスクを見込む。
  sources:
    - {id: vhd-sharing-overview, section: Key benefits}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The data exists once, on the shared disks; this is room for Windows Server, the product and their updates.
    ja: データは共有ディスクに 1 つだけ置くため、Windows Server、製品、更新プログラムに必要な分とした。
  values: {disk_gb: 128}
  checked: 2026-12-25
- id: dag-has-a-witness-server
  en: >-
    A DAG has up to 16 members and a witness server: a Windows server in the same forest that is no
    member. The witness votes when the number of members is even. For automatic failover between two
    sites it is at a third.
  ja: DAG は、最大 16 台のメンバーとミラーリング監視サーバー (同じフォレストにある、メンバー以外の Windows サーバー) で構成する。ミラーリング監視サーバーはメンバーが偶数台のときに票を持つ。2 サイト間で自動的に切り替えるには、第 3 の拠点に置く。
  sources:
    - {id: manage-dags, section: DAG witness server and witness directory}
  applies: {product: {exchange: ">=2010"}, deployment: [dag]}
  strength: required
  certainty: implied
  values: {members: 16}
  checked: 2026-12-25
- id: dag-coordinates-activation
  en: >-
    Datacenter Activation Coordination (DAC) mode is off by default. Turn it on for a DAG with two or more members.
  ja: データセンターのアクティブ化調整 (DAC) モードは既定で無効である。メンバーが 2 台以上の DAG では有効にする。
  sources:
    - {id: exchange-dac-mode, section: Introduction}
  applies: {product: {exchange: ">=2010"}, deployment: [dag]}
  strength: recommended
  certainty: stated
  checked: 2026-12-25
- id: dag-switchover-needs-a-witness
  en: >-
    A datacenter switchover with Restore-DatabaseAvailabilityGroup needs DAC mode. If one member or an even number
    is left, the DAG then uses its alternate witness server.
  ja: Restore-DatabaseAvailabilityGroup によるデータセンターの切り替えには、DAC モードが必要である。残るメンバーが 1 台または偶数台の場合、切り替え後の DAG は代替ミラーリング監視サーバーを使用する。
  sources:
    - {id: exchange-restore-dag, section: Description}
  applies: {product: {exchange: ">=2010"}, deployment: [dag]}
  strength: required
  certainty: stated
  checked: 2026-12-25
- id: exchange-needs-a-controller-at-its-site
  en: >-
    Each Active Directory site with an Exchange server needs a writable domain controller that is a global catalog.
  ja: Exchange サーバーを置く Active Directory サイトには、グローバル カタログを兼ねる書き込み可能なドメイン コントローラーが必要である。
  sources:
    - {id: exchange-system-requirements, section: Active Directory site}
  applies: {product: {exchange: any}}
  strength: required
  certainty: implied
  checked: 2026-12-25
- id: sql-standard-has-two-members
  en: >-
    An availability group has up to 9 replicas. SQL Server Standard allows 2 replicas or 2 nodes of a failover cluster
    instance; Web and Express allow neither.
  ja: 可用性グループのレプリカは最大 9 台である。SQL Server Standard では、レプリカもフェールオーバー クラスター インスタンスのノードも 2 台までで、Web と Express ではどちらも使用できない。
  sources:
    - {id: sql-editions-2019, section: RDBMS high availability}
  applies: {product: {sql-server: any}}
  strength: required
  certainty: implied
  values: {members: 2, replicas: 9}
  checked: 2026-12-25
- id: linux-group-needs-a-third-replica
  en: >-
    An availability group on Linux has no Windows failover cluster, and so no witness. To stay available when a server
    fails, it needs 3 replicas. The third may hold the configuration only, but a failover can then lose data.
  ja: Linux 上の可用性グループには Windows のフェールオーバー クラスターがないため、クォーラム監視を使用できない。サーバーの障害時にも稼働を続けるには、レプリカが 3 台必要である。3 台目は構成のみのレプリカでもよいが、その場合はフェールオーバー時にデータを失うことがある。
  sources:
    - {id: sql-linux-availability-groups, section: Two synchronous replicas and a configuration only replica}
    - {id: sql-cluster-anti-affinity, section: "Quorum, fence agents, and STONITH"}
  applies: {product: {sql-server: any}}
  strength: required
  certainty: stated
  values: {machines: 3}
  checked: 2026-12-30
- id: linux-pair-is-not-supported
  en: >-
    From SQL Server 2017 CU1 on, an availability group of only two synchronous replicas is not supported on Linux. A
    configuration-only replica can be the third: it runs on any edition, and does not count against the limit of Standard.
  ja: SQL Server 2017 CU1 以降の Linux では、同期レプリカ 2 台だけの可用性グループはサポート対象外である。3 台目には構成のみのレプリカを使用できる。これはどのエディションでも動作し、Standard のレプリカ数の上限には数えない。
  sources:
    - {id: sql-linux-availability-groups, section: Two synchronous replicas; Requirements}
  applies: {product: {sql-server: any}}
  strength: required
  certainty: stated
  checked: 2026-12-31
- id: linux-has-no-mirroring
  en: >-
    Database mirroring is not available in SQL Server on Linux.
  ja: Linux 上の SQL Server では、データベース ミラーリングを使用できない。
  sources:
    - {id: sql-linux-editions-2022, section: Unsupported features and services}
  applies: {product: {sql-server: any}, deployment: [mirroring]}
  strength: forbidden
  certainty: stated
  checked: 2026-12-31
- id: linux-group-needs-fencing
  en: >-
    On Linux, Pacemaker fails an availability group over. Its cluster is supported only with fencing (STONITH), whose
    agent depends on the hypervisor or the hardware.
  ja: Linux では、可用性グループのフェールオーバーを Pacemaker が行う。そのクラスターがサポートされるのはフェンシング (STONITH) を構成した場合だけであり、使用するエージェントはハイパーバイザーやハードウェアによって異なる。
  sources:
    - {id: sql-cluster-anti-affinity, section: "Quorum, fence agents, and STONITH"}
  applies: {product: {sql-server: any}}
  strength: required
  certainty: stated
  checked: 2026-12-30
- id: linux-group-is-failed-over-by-hand
  en: >-
    If Pacemaker does not fail an availability group over, an operator can. We therefore plan with the time of a manual
    failover in the worst case.
  ja: Pacemaker が可用性グループをフェールオーバーしない場合は、担当者が手動で実行できる。そのため、最悪の場合の停止時間は、手動フェールオーバーの所要時間で見積もる。
  sources:
    - {id: sql-linux-group-failover, section: Manual move when cluster tools are not responsive}
  applies: {product: {sql-server: any}}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft describes a failover that bypasses Pacemaker, and gives no duration. We do not count on a restart of the VM, since Pacemaker may still wait for fencing.
    ja: Microsoft は Pacemaker を介さないフェールオーバーの手順を説明しているが、所要時間は示していない。Pacemaker がフェンシングの完了を待ち続ける可能性があるため、仮想マシンの再起動による復旧は見込まない。
  checked: 2026-12-31
