# Guidance on SharePoint, Skype for Business, Dynamics and the databases of other vendors.
- id: sharepoint-farm
  en: >-
    To keep a SharePoint farm available, use several servers in each tier and put them on different Hyper-V hosts. If
    one server or host fails, the others continue.
  ja: SharePoint ファームの可用性は、各層に複数のサーバーを配置し、異なる Hyper-V ホストに分けて確保する。1 台のサーバーまたはホストに障害が発生しても、残りのサーバーでサービスを継続できる。
  sources:
    - {id: sharepoint-high-availability, section: Create a farm architecture that supports high availability}
  applies: {product: {sharepoint: any}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: sharepoint-databases
  en: >-
    SharePoint depends on its databases, which SQL Server can make highly available: with a failover cluster instance,
    an availability group or database mirroring.
  ja: SharePoint の稼働に必要なデータベースは、SQL Server のフェールオーバー クラスター インスタンス、可用性グループ、データベース ミラーリングのいずれかで高可用化する。
  sources:
    - {id: sharepoint-high-availability, section: Fault tolerant database servers and databases}
  applies: {product: {sharepoint: any}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: skype-not-moved-while-running
  en: >-
    Skype for Business Server 2019 does not support moving a running VM, by live migration or by other
    forms of VM portability.
  ja: Skype for Business Server 2019 の仮想マシンは、稼働中に移動できない。ライブ マイグレーションなど、稼働中の仮想マシンを別のホストに移動する機能は、サポート対象外である。
  sources:
    - {id: skype-virtualization, section: introduction}
  applies: {product: {skype-for-business: any}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: skype-no-dynamic-memory
  en: Do not use dynamic memory for Skype for Business Server 2019.
  ja: Skype for Business Server 2019 の仮想マシンでは、動的メモリを使用しない。
  sources:
    - {id: skype-virtualization, section: introduction}
  applies: {product: {skype-for-business: any}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: skype-takes-whole-processors
  en: >-
    For Skype for Business Server 2019, keep to 1 virtual processor per physical core, turn off hyper-threading on
    the hosts, use fixed-size or pass-through disks, and allow 6 to 10 % for the hypervisor.
  ja: >-
    Skype for Business Server 2019 では、仮想プロセッサと物理プロセッサの比率を 1 対 1 とし、ホストのハイパースレッディングを無効にし、容量固定のディスクまたはパススルー ディスクを使用し、ハイパーバイザー用に 6～10 % を見込む。
  sources:
    - {id: skype-virtualization, section: introduction}
  applies: {product: {skype-for-business: any}}
  strength: required
  certainty: stated
  values: {per_core: 1}
  checked: 2026-12-28

- id: skype-front-end-pool
  en: >-
    Skype for Business Server is made highly available with a Front End pool, in which up to three servers hold the data
    of each user. At least 3 Front End Servers are recommended for a pool.
  ja: Skype for Business Server の可用性は、フロント エンド プールで確保する。各ユーザーのデータは、最大 3 台のサーバーに保持される。プールには、3 台以上のフロント エンド サーバーを推奨する。
  sources:
    - {id: skype-front-end-pools, section: "introduction; Front End pool with two Front End servers"}
  applies: {product: {skype-for-business: any}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: skype-no-pool-of-two
  en: >-
    Skype for Business Server 2019 does not support an Enterprise Edition Front End pool of two servers; use at least 3.
    For earlier releases Microsoft advises against a pool of two.
  ja: Skype for Business Server 2019 では、2 台で構成する Enterprise Edition フロント エンド プールはサポート対象外であり、3 台以上が必要である。それより前のバージョンでも、2 台のプールは推奨されない。
  sources:
    - {id: skype-front-end-pools, section: introduction}
  applies: {product: {skype-for-business: any}, deployment: [pool]}
  strength: discouraged
  certainty: stated
  values: {machines: 3}
  checked: 2026-12-25

- id: skype-back-end-databases
  en: >-
    For the SQL Server with the data of a Front End pool, Microsoft recommends a failover cluster instance or an
    availability group (active and passive), set up in SQL Server first. Skype for Business 2019 no longer supports
    mirroring. Paired pools must use the same method.
  ja: フロント エンド プールのデータを保存する SQL Server には、フェールオーバー クラスター インスタンスまたは可用性グループ (アクティブ/パッシブ) を推奨する。事前に SQL Server 側で構成しておく。Skype for Business 2019 では、ミラーリングはサポートされない。ペアリングするプールでは、同じ方式を使用する。
  sources:
    - {id: skype-back-end-availability, section: "introduction; Database mirroring; AlwaysOn Availability Groups and AlwaysOn Failover Cluster Instances"}
  applies: {product: {skype-for-business: any}, deployment: [pool]}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: skype-pool-pairing
  en: >-
    To prepare for the loss of a site, pair two pools at different sites; a virtual pool only with a virtual one on the
    same Windows release. The engineering targets of pool pairing are 5 minutes of data loss and 15 to 20 minutes for
    the failover itself, without the time for the decision and for new sign-ins.
  ja: サイト全体の停止に備えて、異なるサイトのプール同士をペアリングする。仮想マシンのプールは、同じバージョンの Windows を使用する仮想マシンのプールとペアリングする。ペアリングの設計上の目標値は、データ損失が 5 分、フェールオーバーが 15～20 分である。フェールオーバーの時間は、管理者が操作を開始してからの時間であり、判断にかかる時間と利用者の再サインインの時間は含まない。
  sources:
    - {id: skype-disaster-recovery, section: "introduction; Recovery time for pool failover and pool failback"}
  applies: {product: {skype-for-business: any}}
  strength: recommended
  certainty: stated
  values: {loss_s: 300, shortest_outage_s: 900}
  checked: 2026-12-25

- id: skype-pool-stays-in-one-place
  en: >-
    One Front End pool must not span two data centres, not even nearby ones. Microsoft withdrew that with Lync Server 2013,
    whose distributed pools can fail when half of their servers are lost. Skype for Business Server has the same kind of
    pool; pair two pools instead.
  ja: 1 つのフロント エンド プールを、近距離であっても 2 つのデータセンターにまたがって配置してはならない。分散型のプールはサーバーの半数を失うと動作しなくなるおそれがあるため、Microsoft は Lync Server 2013 でこの構成のサポートを終了した。Skype for Business Server のプールも同じ方式であるため、プールのペアリングを使用する。
  sources:
    - {id: lync-metropolitan-resiliency, section: whole text}
    - {id: skype-front-end-pools, section: introduction}
  applies: {product: {skype-for-business: any}, deployment: [pool]}
  strength: forbidden
  certainty: implied
  checked: 2026-12-29

- id: skype-machines-are-not-replicated
  en: >-
    Skype for Business Server does not support the portability of its VMs. Starting a replicated VM
    elsewhere is therefore treated as not supported; use pool pairing instead.
  ja: Skype for Business Server は、仮想マシンの可搬性をサポートしない。このため、複製した仮想マシンを別の場所で起動する方式はサポート対象外として扱う。災害対策には、プールのペアリングを使用する。
  sources:
    - {id: skype-virtualization, section: introduction}
    - {id: skype-disaster-recovery, section: introduction}
  applies: {product: {skype-for-business: any}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-28

- id: dynamics-several-servers
  en: >-
    Dynamics AX 2012 distributes its users over several Application Object Servers (AOS) in a load balancing cluster. A
    client that cannot connect to one server tries the next.
  ja: Dynamics AX 2012 では、複数の Application Object Server (AOS) で負荷分散クラスターを構成し、利用者の接続を振り分ける。クライアントは、1 台に接続できなければ、次のサーバーに接続する。
  sources:
    - {id: dynamics-ax-load-balancing, section: Clustering overview}
  applies: {product: {dynamics: any}}
  strength: optional
  certainty: stated
  checked: 2026-11-23

- id: dynamics-databases
  en: >-
    Dynamics stores its data in SQL Server, which has to be made highly available itself. Plan SQL Server as a separate
    workload.
  ja: Dynamics のデータは SQL Server に保存されるため、SQL Server の機能で高可用化する。SQL Server は、独立したワークロードとして設計する。
  sources:
    - {id: site-recovery-workloads, section: Protect Dynamics AX}
  applies: {product: {dynamics: any}}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: oracle-certifies-hyper-v
  en: >-
    Oracle lists the combinations of virtualization, operating system and database release that it has certified, for
    Linux as for Windows. For Oracle Database on Windows, it certifies Hyper-V.
  ja: Oracle は、Linux と Windows のどちらについても、認定済みの仮想化技術、OS、データベースのバージョンの組み合わせを公開している。Windows 上の Oracle Database については、Hyper-V を認定している。
  sources:
    - {id: oracle-virtualization-matrix, section: Introduction}
    - {id: oracle-database-installation, section: Windows x64 Software Requirements}
  applies: {product: {oracle-database: any}}
  strength: required
  certainty: stated
  checked: 2026-11-23

- id: oracle-decides-on-its-support
  en: >-
    Whether an Oracle database is supported on a host cluster, in a guest cluster or with Hyper-V Replica is up to
    Oracle. That it works technically does not mean that it is supported.
  ja: Oracle Database をホスト クラスター、ゲスト クラスター、Hyper-V レプリカで使用する場合は、サポートの可否を Oracle に確認する。技術的に動作しても、サポート対象とは限らない。
  sources:
    - {id: learn-define-replica, section: Hyper-V Replica high-level architecture}
    - {id: oracle-database-installation, section: Windows x64 Software Requirements}
  applies: {product: {oracle-database: any}}
  strength: required
  certainty: judgement
  reasoning:
    en: >-
      According to Microsoft, Replica works with any workload, including third-party applications. But only the vendor
      can support a database, and Oracle lists certified combinations, not individual Hyper-V features.
    ja: Microsoft によれば、Hyper-V レプリカは、サードパーティ製品を含め、どのワークロードでも使用できる。しかし、データベースのサポートの可否を決めるのはベンダーである。Oracle が公開しているのは認定済みの組み合わせであり、Hyper-V の機能ごとの可否ではない。
  checked: 2026-11-23

- id: oracle-licenses-whole-hosts
  en: >-
    Oracle accepts only listed kinds of partitioning as a limit on the processors to be licensed. Hyper-V is reported
    not to be among them, so Oracle may ask for licences for all cores of every host on which the database can run.
  ja: Oracle がライセンス対象のプロセッサの限定を認めるのは、所定のパーティショニング方式だけである。Hyper-V はこれに該当しないとされており、データベースが稼働しうる全ホストの全コア分のライセンスを求められるおそれがある。
  sources:
    - {id: oracle-partitioning-policy, section: "What is Partitioning?"}
    - {id: oracle-soft-partitioning, section: The Core Rule}
  applies: {product: {oracle-database: any}}
  strength: required
  certainty: unconfirmed
  checked: 2026-12-26

- id: oracle-licenses-copies
  en: >-
    Where data or program files of Oracle are copied, synchronized or mirrored to other storage, the programs installed
    there are reported to need licences too. The exception for one spare node holds only for a cluster on one shared
    storage system.
  ja: Oracle のデータやプログラムを別のストレージに複製する場合は、複製先にインストールされたプログラムにもライセンスが必要とされている。予備ノード 1 台分の例外は、1 つのストレージを共有するクラスターに限られる。
  sources:
    - {id: oracle-data-recovery-licensing, section: whole text}
  applies: {product: {oracle-database: any}}
  strength: required
  certainty: unconfirmed
  checked: 2026-12-26

- id: oracle-data-guard
  en: >-
    Oracle keeps a standby database on another server with Data Guard, which needs the Enterprise Edition on both. It
    fails over automatically only with fast-start failover and an observer, best on a third machine.
  ja: Oracle Database は、Data Guard で別のサーバーにスタンバイ データベースを保持する。双方に Enterprise Edition が必要である。自動で切り替えるには、ファスト スタート フェールオーバーと、別のマシンで動かすオブザーバーを使用する。
  sources:
    - {id: oracle-data-guard-installation, section: Oracle Data Guard Installation}
  applies: {product: {oracle-database: any}}
  strength: required
  certainty: stated
  checked: 2026-12-26

- id: oracle-data-guard-can-lose-nothing
  en: >-
    In the modes maximum availability and maximum protection, Data Guard commits only after the standby has the redo, so
    a failover loses nothing. With maximum availability the primary continues alone if the standby is out of reach.
  ja: Data Guard の最大可用性モードと最大保護モードでは、スタンバイが REDO を受け取ってからコミットするため、フェールオーバーでデータを失わない。最大可用性モードでは、スタンバイに接続できない間、プライマリが単独で処理を続ける。
  sources:
    - {id: oracle-protection-modes, section: Maximum Availability}
  applies: {product: {oracle-database: any}, deployment: [vendor]}
  strength: required
  certainty: stated
  checked: 2026-12-26

- id: oracle-rac-is-certified-apart
  en: >-
    Oracle Database on shared disks needs Real Application Clusters (RAC) or, in a Windows guest cluster, Oracle Fail
    Safe, which ends with 19c; this advisor plans neither. Whether Oracle certifies them on these guests and Hyper-V
    hosts has to be confirmed.
  ja: Oracle Database で共有ディスクを使うには、Real Application Clusters (RAC) か、Windows のゲスト クラスター上の Oracle Fail Safe (19c まで) が必要であり、いずれも本ツールの設計の対象外である。このゲスト OS と Hyper-V ホストが認定の対象かどうかは、確認が必要である。
  sources:
    - {id: oracle-fail-safe-desupport, section: Oracle Fail Safe Desupport in Oracle 21c}
    - {id: oracle-virtualization-matrix, section: Introduction}
  applies: {product: {oracle-database: any}}
  strength: optional
  certainty: unconfirmed
  checked: 2026-12-28
