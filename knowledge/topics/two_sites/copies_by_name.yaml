# Guidance on second copies that neither Hyper-V Replica nor the protection of a product itself keeps.
- id: fci-can-hold-an-availability-replica
  en: >-
    From SQL Server 2012 on, a failover cluster instance (FCI) can host one replica of an availability group, with the
    other on a standalone instance elsewhere, on another node of the same failover cluster. The group can then be failed
    over only by hand.
  ja: SQL Server 2012 以降では、可用性グループの一方のレプリカをフェールオーバー クラスター インスタンス (FCI) に、もう一方を別の場所のスタンドアロン インスタンスに置ける。スタンドアロン インスタンスも、同じフェールオーバー クラスターのノードで稼働させる。この構成では、可用性グループのフェールオーバーは手動に限られる。
  sources:
    - {id: fci-with-availability-groups, section: SQL Server Failover Cluster Instances (FCIs) and Availability Groups}
    - {id: fci-with-availability-groups, section: Considerations for hosting an Availability Replica on an FCI}
  applies: {product: {sql-server: ">=2012"}, deployment: [fci]}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: log-shipping-sends-backups
  en: >-
    Log shipping sends the log backups of a SQL Server database to another server, which restores
    them. Failover is manual, and changes after the last backup received are lost. A loss of at
    least 1 second is assumed.
  ja: ログ配布は、SQL Server のデータベースのログ バックアップを別のサーバーに転送し、復元する方式である。切り替えは手動で行う。最後に転送されたバックアップより後の更新は失われるため、データ損失は 1 秒以上とみなす。
  sources:
    - {id: about-log-shipping, section: Log Shipping Overview}
  strength: optional
  certainty: stated
  values: {shortest_loss_s: 1}
  checked: 2026-12-25

- id: dfs-replication-copies-late
  en: >-
    DFS Replication copies user files to a file server at another location after they are closed. This can take hours,
    and the newest files are the least likely to be there. Do not plan with a data loss of less than 60 minutes.
  ja: DFS レプリケーションは、ユーザーがファイルを閉じた後に、別の場所のファイル サーバーへ複製する。複製に数時間かかることもあり、新しいファイルほど複製が済んでいない可能性が高い。データ損失を 60 分未満とする設計には使用しない。
  sources:
    - {id: storage-replica-overview, section: Why use Storage Replica}
  strength: optional
  certainty: implied
  values: {shortest_loss_s: 3600}
  checked: 2026-12-25

- id: storage-replica-between-clusters
  en: >-
    From Windows Server 2016 on, Storage Replica can replicate the volumes of the VMs from one cluster or
    server to another. Failover is manual.
  ja: Windows Server 2016 以降では、仮想マシンを置くボリュームを、記憶域レプリカで別のクラスターまたは別のサーバーにレプリケートできる。切り替えは手動で行う。
  sources:
    - {id: storage-replica-overview, section: Supported configurations}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: clusters-grant-each-other-access
  en: >-
    Before Storage Replica can replicate between two clusters, each must grant the other access (`Grant-SRAccess`).
  ja: 2 つのクラスターの間で記憶域レプリカを使用するには、事前に相互のアクセスを許可する必要がある (`Grant-SRAccess`)。
  sources:
    - {id: cluster-to-cluster-replication, section: Step 3}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: s2d-cache-slows-storage-replica
  en: >-
    Storage Replica between clusters with Storage Spaces Direct and cache drives adds more latency than expected,
    because log and data share the cache. With hard disks the cache cannot be avoided. Microsoft supports this but does
    not recommend it.
  ja: キャッシュ ドライブを使用する S2D のクラスター間では、ログとデータが同じキャッシュを使用するため、記憶域レプリカによる遅延が想定以上に増える。HDD を使用する場合、キャッシュは省略できない。この構成はサポートされるが、推奨されない。
  sources:
    - {id: storage-replica-known-issues, section: High I/O latency when using Storage Spaces Direct with Storage Replica}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: storage-replica-joins-like-with-like
  en: >-
    Storage Replica between sites works from cluster to cluster or from standalone server to standalone server.
    Microsoft does not describe a mix, so use clusters at both sites or standalone hosts at both.
  ja: サイト間の記憶域レプリカは、クラスター同士またはスタンドアロン サーバー同士で構成する。混在する構成は Microsoft の文書に記載がないため、両サイトのホストの構成をそろえる。
  sources:
    - {id: storage-replica-overview, section: Supported configurations}
  strength: discouraged
  certainty: implied
  checked: 2026-12-25

- id: arrays-copy-between-sites
  en: >-
    Storage arrays at both sites can replicate the volumes of the VMs with their own functions. The vendor
    specifies the requirements and how to bring the volumes online at the other site. The VMs are then started by
    hand.
  ja: 両サイトのストレージ装置の機能で、仮想マシンを置くボリュームをレプリケートできる。要件と、もう一方のサイトでボリュームをオンラインにする手順は、ベンダーに確認する。仮想マシンは手動で起動する。
  sources:
    - {id: failover-cluster-topologies, section: SAN stretch cluster}
  strength: optional
  certainty: judgement
  reasoning:
    en: Microsoft describes replication between arrays for a single cluster in two locations and refers to the vendor for details. The same replication is commonly used between two clusters, where failover is manual.
    ja: Microsoft の文書は、2 か所にまたがる 1 つのクラスターについて筐体間ミラーを説明し、詳細はベンダーに確認するよう求めている。同じ機能は 2 つのクラスターの間でも一般に使用されており、その場合の切り替えは手動である。
  checked: 2026-12-19

- id: replicated-storage-loses-nothing-nearby
  en: >-
    Only synchronous storage replication loses no data; for it, Storage Replica needs a round trip of 5 ms at most. Over
    longer distances replication is asynchronous and the last writes can be lost; a loss of at least 1 second is
    assumed.
  ja: ストレージのレプリケーションでデータ損失がないのは、同期方式だけである。記憶域レプリカの同期方式では、往復遅延を 5 ミリ秒以下とする。これより遠い場合は非同期方式となり、直前の書き込みが失われることがあるため、データ損失は 1 秒以上とみなす。
  sources:
    - {id: storage-replica-overview, section: Storage Replica Prerequisites}
    - {id: storage-replica-overview, section: Asynchronous Replication}
  strength: required
  certainty: stated
  values: {shortest_loss_s: 1}
  checked: 2026-12-25

- id: other-copies-never-switch-themselves
  en: >-
    Log shipping and Storage Replica between clusters or servers do not fail over automatically, nor do file copies or
    replication between arrays. The outage is therefore never zero; at least 1 second is assumed.
  ja: ログ配布と、クラスター間またはサーバー間の記憶域レプリカは、自動ではフェールオーバーしない。ファイルの複製と筐体間ミラーも同様である。停止時間はゼロにならないため、1 秒以上とみなす。
  sources:
    - {id: about-log-shipping, section: Log Shipping Overview}
    - {id: storage-replica-overview, section: Supported configurations}
  strength: required
  certainty: implied
  values: {shortest_outage_s: 1}
  checked: 2026-12-25

- id: other-copies-are-started-by-hand
  en: >-
    Log shipping, DFS Replication, Storage Replica between clusters and replication between arrays
    are all switched over by hand. Allow 15 minutes or more for detection, decision and failover.
  ja: ログ配布、DFS レプリケーション、クラスター間の記憶域レプリカ、筐体間ミラーは、いずれも手動で切り替える。障害の検知、判断、切り替え操作に 15 分以上を見込む。
  sources:
    - {id: about-log-shipping, section: Log Shipping Overview}
    - {id: storage-replica-overview, section: Supported configurations}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: Microsoft says that failover is manual but gives no duration. 15 minutes is our rule of thumb, the same as for Hyper-V Replica.
    ja: Microsoft の文書は、切り替えが手動であるとしているが、所要時間は記載していない。15 分は、Hyper-V レプリカの場合と同じ経験値である。
  values: {usual_outage_s: 900}
  checked: 2026-12-19

- id: other-copies-are-watched-and-rehearsed
  en: >-
    Monitor how far a replica at another site is behind, let users work on one side only, and
    rehearse the manual failover.
  ja: 別サイトの複製は、遅れを監視し、利用者には一方だけを使用させ、切り替えの手順を訓練しておく。
  sources:
    - {id: about-log-shipping, section: Log Shipping Overview}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Failover to such a replica is manual, and nothing else shows that it is usable.
    ja: これらの複製は手動で切り替えるものであり、使用できる状態かどうかは、監視と訓練でしか確認できないためである。
  checked: 2026-12-25

- id: own-copies-before-copied-storage
  en: >-
    If a SQL Server deployment replicates its own databases, do not replicate its storage as well: each method needs its
    own monitoring and failover.
  ja: SQL Server 自身がデータベースを複製する構成では、ストレージのレプリケーションを併用しない。併用すると、監視と切り替えがそれぞれに必要になるためである。
  sources:
    - {id: about-log-shipping, section: Log Shipping Overview}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: The database copies are consistent in themselves and can be checked individually. Replicating the volumes as well adds no protection.
    ja: データベースの複製は、単独で整合性が保たれ、個別に確認できる。さらにボリュームを複製しても、保護の効果は高まらない。
  checked: 2026-12-19

- id: copied-storage-has-one-state-and-one-place
  en: >-
    Storage Replica copies the latest state of a volume to one other location. It keeps no recovery points besides
    snapshots taken at the source, and does not replicate to a third site. The same is assumed of storage arrays,
    although some vendors offer more.
  ja: 記憶域レプリカは、ボリュームの最新の状態をもう 1 か所に複製する。複製元で作成したスナップショット以外に回復ポイントはなく、3 つ目の拠点へのレプリケーションもできない。ストレージ装置も同様とみなすが、より多くの機能を持つ製品もある。
  sources:
    - {id: storage-replica-faq, section: "Can I configure one-to-many replication or transitive replication?; What are my backup and restore options?"}
    - {id: storage-replica-overview, section: Supported configurations}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: exchange-is-not-copied-by-volume
  en: >-
    Exchange has a Third Party Replication API for products that replace its own replication; we treat copying its
    volumes without that API as not supported.
  ja: Exchange には、標準のレプリケーションを置き換える製品向けのサード パーティ レプリケーション API があり、本書では、この API を使わないボリュームの複製をサポート対象外として扱う。
  sources:
    - {id: exchange-dags, section: Database availability group lifecycle}
  applies: {product: {exchange: any}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: copied-volumes-bypass-the-product
  en: >-
    Replicated volumes start this product at the other site in the state after a crash, without its own recovery
    procedure, so prefer the product's own functions.
  ja: >-
    ボリュームの複製では、製品独自の復旧手順を経ずに異常停止直後の状態から起動することになるため、製品自身の機能を優先する。
  sources:
    - {id: storage-replica-overview, section: Introduction}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: Like Hyper-V Replica, storage replication copies disks without the product knowing, so the same reservations apply.
    ja: ストレージのレプリケーションも Hyper-V レプリカと同様に、製品が関知しないままディスクを複製するため、同じ懸念が当てはまる。
  checked: 2026-12-25

- id: old-controller-is-not-copied-by-volume
  en: >-
    A domain controller older than Windows Server 2012 cannot detect that it starts from an older copy of its disks, so
    starting it from replicated volumes is treated as not supported.
  ja: >-
    Windows Server 2012 より前のドメイン コントローラーは、ディスクの古い複製から起動したことを検出できないため、複製したボリュームからの起動はサポート対象外として扱う。
  sources:
    - {id: replica-for-domain-controllers, section: Supported and unsupported scenarios}
  applies: {guest: "<2012", product: {ad-domain-controller: any}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: other-copies-are-encrypted-separately
  en: >-
    Storage Replica has its own switch for encryption (`New-SRPartnership -EnableEncryption`). Do
    not assume that it, log shipping or replication by the storage system is encrypted: turn
    encryption on for each, or encrypt the WAN link.
  ja: 記憶域レプリカの暗号化は、専用のパラメーター (`New-SRPartnership -EnableEncryption`) で指定する。記憶域レプリカ、ログ配布、筐体間ミラーは、暗号化されているとは限らない。それぞれで有効にするか、回線を暗号化する。
  sources:
    - {id: new-srpartnership, section: Syntax}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The certificates of Hyper-V Replica protect none of these, and their defaults differ by release and vendor.
    ja: Hyper-V レプリカの証明書ではこれらの通信は保護されず、既定の設定もバージョンやベンダーによって異なるためである。
  checked: 2026-12-26

- id: storage-replica-has-one-target
  en: >-
    Storage Replica copies a volume to one target only, and does not copy that target onward. Volumes that it mirrors
    between two locations need another method to or from a further site.
  ja: 記憶域レプリカの複製先はボリュームごとに 1 つだけで、複製先からさらに複製することもできない。2 か所の間のミラーに使用している場合、別のサイトとの複製にはほかの方式が必要である。
  sources:
    - {id: storage-replica-faq, section: "Can I configure one-to-many replication or transitive (A to B to C) replication?"}
  strength: forbidden
  certainty: stated
  checked: 2026-12-28
