# Guidance on SQL Server by its deployment: what is supported, what Hyper-V Replica asks of it.
- id: sql-replica-needs-configuration
  en: >-
    According to the wiki page of 2012, Hyper-V Replica is supported for SQL Server if the necessary setting is made.
  ja: >-
    2012 年の Wiki ページによれば、SQL Server では、必要な設定を行えば Hyper-V レプリカがサポートされる。
  sources:
    - {id: source-page, section: レプリカ(2012から) サポート}
  applies: {product: {sql-server: any}}
  strength: optional
  certainty: stated
  conflicts_with: [sql-replica-standalone-only]
  seed: [S25]
  checked: 2026-12-25

- id: sql-replica-standalone-only
  en: >-
    Hyper-V Replica is not supported for a SQL Server with availability groups, database mirroring, a failover cluster
    instance, log shipping or SQL Server replication. It is supported only for standalone instances.
  ja: >-
    SQL Server が、可用性グループ、データベース ミラーリング、フェールオーバー クラスター インスタンス、ログ配布、SQL Server のレプリケーションのいずれかを使用する場合、Hyper-V
    レプリカはサポート対象外である。サポートされるのは、スタンドアロン インスタンスだけである。
  sources:
    - {id: sql-virtualization-policy, section: Restrictions and Limitations - Exceptions}
  applies: {product: {sql-server: any}, deployment: [fci, ag, ag-asynchronous, ag-read-scale, mirroring, log-shipping, replication]}
  strength: forbidden
  certainty: stated
  conflicts_with: [sql-replica-needs-configuration]
  checked: 2026-12-25

- id: sql-write-order-flag
  en: >-
    Hyper-V Replica is supported for SQL Server only if `EnableWriteOrderPreservationAcrossDisks` is set for the VM, so that all its disks are replicated to the same point in time.
  ja: >-
    SQL Server で Hyper-V レプリカがサポートされるのは、仮想マシンに `EnableWriteOrderPreservationAcrossDisks`
    を設定した場合だけである。この設定により、書き込み順序が保持され、すべてのディスクが同じ時点の状態でレプリケートされる。
  sources:
    - {id: sql-virtualization-policy, section: Restrictions and Limitations}
    - {id: replicate-virtual-machine, section: Replicate a virtual machine}
  applies: {product: {sql-server: any}}
  strength: required
  certainty: stated
  conflicts_with: [sql-write-order-always-on]
  checked: 2026-12-25

- id: sql-write-order-always-on
  en: >-
    From Windows Server 2012 R2 on, `EnableWriteOrderPreservationAcrossDisks` is deprecated and always on, so no setting
    is needed for SQL Server.
  ja: >-
    Windows Server 2012 R2 以降では、`EnableWriteOrderPreservationAcrossDisks` は非推奨のプロパティであり、常に有効である。SQL Server 用に設定する必要はない。
  sources:
    - {id: msvm-replicationsettingdata, section: EnableWriteOrderPreservationAcrossDisks}
  applies: {host: ">=2012R2", product: {sql-server: any}}
  strength: optional
  certainty: stated
  conflicts_with: [sql-write-order-flag]
  checked: 2026-12-25

- id: sql-failover-cluster-instance
  en: >-
    A failover cluster instance (FCI) is one SQL Server instance that is installed across the nodes of a failover
    cluster and fails over between them. It needs shared storage, and does not protect against the loss of that storage.
  ja: >-
    フェールオーバー クラスター インスタンス (FCI) は、フェールオーバー クラスターの各ノードにまたがってインストールし、ノード間でフェールオーバーする 1 つの SQL Server インスタンスである。共有ストレージが必要であり、共有ストレージ自体の障害には対応できない。
  sources:
    - {id: sql-failover-cluster-instances, section: introduction; Elements of a Failover Cluster Instance}
    - {id: sql-virtualization-policy, section: Restrictions and Limitations}
    - {id: site-recovery-sql, section: Combining BCDR technologies with Site Recovery}
    - {id: learn-select-ha-options, section: Guest clustering}
  applies: {product: {sql-server: ">=2008"}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: sql-availability-group
  en: >-
    An Always On availability group (AG) keeps a copy of the databases on each replica, and a secondary can take over as
    the primary. On Windows it needs a failover cluster.
  ja: >-
    Always On 可用性グループ (AG) では、各レプリカがデータベースのコピーを保持し、セカンダリをプライマリに切り替えられる。Windows では、フェールオーバー クラスターが必要である。
  sources:
    - {id: sql-availability-group-overview, section: "Introduction; Availability replicas; Types of failover"}
    - {id: sql-business-continuity, section: Always On Availability Groups}
  applies: {product: {sql-server: ">=2012"}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: sql-availability-replica-in-azure
  en: >-
    For disaster recovery in Azure, an availability group can have a secondary replica on an Azure VM.
  ja: >-
    Azure を災害対策に使用する場合、可用性グループのセカンダリ レプリカを Azure VM に配置できる。
  sources:
    - {id: sql-free-passive-replicas, section: Availability Groups (HADR)}
  applies: {product: {sql-server: ">=2012"}}
  strength: optional
  certainty: stated
  checked: 2027-01-02

- id: sql-own-copies
  en: >-
    SQL Server can keep a replica of its databases itself, through database mirroring, log shipping,
    or a secondary replica of an availability group.
  ja: >-
    SQL Server は、データベース ミラーリング、ログ配布、可用性グループのセカンダリ レプリカのいずれかにより、データベースの 2 つ目のコピーを保持できる。
  sources:
    - {id: sql-business-continuity, section: Disaster Recovery}
  applies: {product: {sql-server: any}}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: sql-standalone-has-no-switch
  en: >-
    A standalone SQL Server instance cannot fail over, neither by itself nor in a guest cluster. Log shipping, SQL
    Server replication and asynchronous mirroring add copies that must be put into service by hand. Synchronous
    mirroring with a witness is not considered here.
  ja: >-
    スタンドアロンの SQL Server インスタンスは、単独ではフェールオーバーできず、ゲスト クラスターの役割にもならない。ログ配布、SQL Server
    のレプリケーション、非同期ミラーリングでは複製を追加できるが、切り替えは手動である。ミラーリング監視サーバーを使用する同期ミラーリングは、判定の対象としていない。
  sources:
    - {id: sql-business-continuity, section: High Availability}
  applies: {product: {sql-server: any}}
  strength: optional
  certainty: implied
  checked: 2026-12-25

- id: sql-fci-not-before-2008
  en: >-
    The support policy for virtualized SQL Server covers failover clustering in guests for releases in their support
    lifecycle, and names none before SQL Server 2008.
  ja: >-
    仮想化環境の SQL Server のサポート ポリシーは、サポート期間内のバージョンについてゲスト OS 間のフェールオーバー クラスタリングを認めており、SQL Server 2008 より前のバージョンは挙げていない。
  sources:
    - {id: sql-virtualization-policy, section: Restrictions and Limitations}
  applies: {product: {sql-server: "<2008"}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: sql-availability-group-not-before-2012
  en: >-
    Always On availability groups are available from SQL Server 2012 on, not on earlier releases.
  ja: >-
    Always On 可用性グループは、SQL Server 2012 以降で使用できる。それより前のバージョンでは使用できない。
  sources:
    - {id: sql-business-continuity, section: Always On Availability Groups}
  applies: {product: {sql-server: "<2012"}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: sql-mirroring-deprecated
  en: >-
    Database mirroring has been deprecated since SQL Server 2012 and will be removed in a future release. It is still
    available, but use availability groups instead.
  ja: データベース ミラーリングは、SQL Server 2012 から非推奨の機能であり、将来のバージョンで削除される。現在も使用できるが、代わりに可用性グループを使用する。
  sources:
    - {id: sql-database-mirroring, section: introduction}
    - {id: sql-deprecated-2022, section: introduction}
  applies: {product: {sql-server: ">=2012"}, deployment: [mirroring]}
  strength: deprecated
  certainty: stated
  checked: 2026-11-23

- id: sql-synchronous-group
  en: >-
    With synchronous commit and automatic failover on both replicas, an availability group fails over automatically
    without losing committed data, as long as the replicas are synchronized. If the secondary stops responding, the
    primary continues without it.
  ja: 同期コミットを使用し、両方のレプリカに自動フェールオーバーを設定した可用性グループは、同期済みの状態であれば、コミット済みのデータを失わずに自動でフェールオーバーする。セカンダリが応答しなくなると、プライマリは単独で処理を続ける。
  sources:
    - {id: availability-modes, section: Synchronous-Commit Availability Mode}
  applies: {product: {sql-server: ">=2012"}, deployment: [ag]}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: sql-group-is-updated-without-automatic-failover
  en: >-
    Switch off automatic failover while SQL Server or Windows is updated on the replicas of an availability group, so
    that it does not fail over by accident. Update the secondary replicas first, fail over by hand to one that is
    synchronized, and update the former primary last.
  ja: 可用性グループのレプリカで SQL Server や Windows を更新する間は、意図しないフェールオーバーを防ぐため、自動フェールオーバーを無効にする。セカンダリ レプリカを先に更新し、同期済みのセカンダリに手動でフェールオーバーしてから、元のプライマリを最後に更新する。
  sources:
    - {id: upgrade-availability-replicas, section: "Rolling Upgrade Basics for Always On AGs; Rolling Upgrade Process"}
  applies: {guest: ">=2008", product: {sql-server: ">=2012"}, deployment: [ag]}
  strength: recommended
  certainty: implied
  checked: 2027-01-10

- id: sql-standard-has-basic-groups
  en: >-
    The Standard edition of SQL Server 2016 or later supports only basic availability groups: two replicas, one database
    per group, and a secondary that cannot be read or backed up. Full availability groups need the Enterprise edition.
  ja: SQL Server 2016 以降の Standard エディションで使用できるのは、基本的な可用性グループである。レプリカは 2 つ、データベースはグループごとに 1 つに限られ、セカンダリの読み取りやバックアップはできない。これらの制限のない可用性グループには、Enterprise エディションが必要である。
  sources:
    - {id: sql-basic-groups, section: "introduction; Limitations"}
    - {id: sql-editions-2019, section: RDBMS high availability}
    - {id: sql-editions-2022, section: RDBMS high availability}
    - {id: sql-editions-2025, section: High availability}
  applies: {product: {sql-server: ">=2016"}, deployment: [ag, ag-asynchronous, ag-read-scale]}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: sql-basic-groups-not-before-2016
  en: >-
    Basic availability groups are available in the Standard edition from SQL Server 2016 on. On earlier releases,
    availability groups need the Enterprise edition.
  ja: 基本的な可用性グループは、SQL Server 2016 以降の Standard エディションで使用できる。それより前のバージョンで可用性グループを使用するには、Enterprise エディションが必要である。
  sources:
    - {id: sql-basic-groups, section: introduction}
  applies: {product: {sql-server: "2012..2014"}, deployment: [ag, ag-asynchronous]}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: sql-standard-has-two-nodes
  en: >-
    The Standard edition of SQL Server 2019 or later supports a failover cluster instance with two nodes. More nodes
    need the Enterprise edition.
  ja: SQL Server 2019 以降の Standard エディションでは、フェールオーバー クラスター インスタンスを 2 ノードまで構成できる。3 ノード以上には、Enterprise エディションが必要である。
  sources:
    - {id: sql-editions-2019, section: RDBMS high availability}
    - {id: sql-editions-2022, section: RDBMS high availability}
    - {id: sql-editions-2025, section: High availability}
  applies: {product: {sql-server: ">=2019"}, deployment: [fci]}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: sql-asynchronous-group
  en: >-
    With only asynchronous commit, an availability group is for disaster recovery: the only failover is a forced manual
    one, and transactions not yet sent are lost.
  ja: 非同期コミットだけの可用性グループは、災害対策用である。フェールオーバーは手動による強制フェールオーバーだけであり、未送信のトランザクションは失われる。
  sources:
    - {id: availability-modes, section: Asynchronous-Commit Availability Mode}
  applies: {product: {sql-server: ">=2012"}, deployment: [ag-asynchronous]}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: sql-read-scale-group
  en: >-
    A read-scale availability group distributes read requests over several copies and does not provide high
    availability. It runs without a cluster.
  ja: 読み取りスケールの可用性グループは、読み取りの負荷を複数のコピーに分散するための機能であり、高可用性は提供しない。クラスターは使用しない。
  sources:
    - {id: sql-read-scale, section: introduction}
  applies: {product: {sql-server: ">=2017"}, deployment: [ag-read-scale]}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: sql-read-scale-not-before-2017
  en: >-
    Availability groups without a cluster are available from SQL Server 2017 on, not on earlier releases.
  ja: クラスターを使用しない可用性グループは、SQL Server 2017 以降で使用できる。それより前のバージョンでは使用できない。
  sources:
    - {id: sql-read-scale-overview, section: Read-scale availability groups without cluster}
    - {id: sql-read-scale, section: introduction}
  applies: {product: {sql-server: "<2017"}, deployment: [ag-read-scale]}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: sql-copies-lag
  en: >-
    Log shipping, SQL Server replication and availability groups without synchronous commit always lag behind. If the
    server fails, the last transactions are lost, so a data loss of at least 1 second is assumed.
  ja: ログ配布、SQL Server のレプリケーション、同期コミットを使用しない可用性グループでは、複製への反映に常に遅れがある。サーバーに障害が発生すると直前のトランザクションが失われるため、データ損失は 1 秒以上とみなす。
  sources:
    - {id: availability-modes, section: Asynchronous-Commit Availability Mode}
    - {id: site-recovery-sql, section: Combining BCDR technologies with Site Recovery}
  applies: {product: {sql-server: any}, deployment: [log-shipping, replication, ag-asynchronous, ag-read-scale]}
  strength: optional
  certainty: implied
  values: {shortest_loss_s: 1}
  checked: 2026-12-25

- id: sql-listener-in-every-subnet
  en: >-
    If an availability group spans several subnets, its listener needs a static IP address in each, and clients should
    connect with `MultiSubnetFailover=True`. With older clients, half of the connections can time out unless
    `RegisterAllProvidersIP` is 0; then they have to wait for the DNS update after a failover.
  ja: 複数のサブネットにまたがる可用性グループでは、リスナーにサブネットごとの静的 IP アドレスが必要であり、クライアントは `MultiSubnetFailover=True` を指定して接続する。古いクライアントでは、接続の半数がタイムアウトするおそれがある。`RegisterAllProvidersIP` を 0 にすれば回避できるが、再接続は DNS の更新後になる。
  sources:
    - {id: sql-listener, section: "Prerequisites; MultiSubnetFailover Keyword; RegisterAllProvidersIP Setting"}
  applies: {product: {sql-server: ">=2012"}, deployment: [ag, ag-asynchronous, fci]}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: sql-no-votes-at-the-second-site
  en: >-
    In the cluster of an availability group, give the nodes at the disaster recovery site no vote, so that a fault there
    or on the link cannot stop the primary site. After a failover to that site, reassign the votes.
  ja: 可用性グループのクラスターでは、DR サイトのノードに票を与えない。DR サイトや回線の障害で、メイン サイトが停止するのを防ぐためである。DR サイトに切り替えた後は、票を割り当て直す。
  sources:
    - {id: sql-quorum-votes, section: Recommended Adjustments to Quorum Voting}
  applies: {product: {sql-server: ">=2012"}, deployment: [ag, ag-asynchronous, fci]}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: sql-witness-stays-with-the-first-site
  en: >-
    If the nodes at the second site have no votes, put the witness where the first site can reach it without the second.
  ja: >-
    DR サイトのノードに票がない場合、クォーラム監視は、DR サイトが停止してもメイン サイトから接続できる場所に置く。
  sources:
    - {id: sql-quorum-votes, section: Recommended Adjustments to Quorum Voting}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      A witness at the second site would again let a fault there cost the first site a vote.
    ja: >-
      クォーラム監視を DR サイトに置くと、DR サイトの障害でメイン サイトの票が減るためである。
  checked: 2026-12-25
