# Guidance that depends on the product: Exchange, SQL Server, domain controllers, print servers, application replication.
- id: exchange-replica-not-supported
  en: >-
    Microsoft does not support snapshots of Exchange VMs and does not mention Hyper-V Replica in its
    requirements; as a replica also returns the server to an earlier state, we treat it as not supported.
  ja: >-
    Microsoft は Exchange の仮想マシンのスナップショットをサポートしておらず、仮想化の要件に Hyper-V レプリカの記載はないが、レプリカもサーバーを過去の状態に戻すため、本書ではサポート対象外として扱う。
  sources:
    - {id: exchange-virtualization, section: Requirements for hardware virtualization}
    - {id: source-page, section: レプリカ(2012から) サポート}
  applies: {product: {exchange: any}}
  strength: forbidden
  certainty: implied
  seed: [S24]
  checked: 2026-12-25

- id: exchange-listed-for-replica
  en: >-
    Azure Site Recovery lists Exchange without a DAG among its tested workloads, and recommends DAGs for the disaster
    recovery of an enterprise. The page does not mention Hyper-V Replica on its own.
  ja: >-
    Azure Site Recovery は、テスト済みのワークロードに DAG を構成しない Exchange を挙げ、企業のディザスター リカバリーには DAG を推奨している。Hyper-V レプリカ単体についての記載はない。
  sources:
    - {id: site-recovery-workloads, section: Workload summary; Protect Exchange}
    - {id: learn-define-replica, section: Hyper-V Replica high-level architecture}
  applies: {product: {exchange: any}}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: exchange-dag
  en: >-
    In a database availability group (DAG), the high availability built into Exchange, several Mailbox servers hold
    copies of the databases and recover them automatically after a failure.
  ja: >-
    Exchange 標準の高可用性機能であるデータベース可用性グループ (DAG) では、複数のメールボックス サーバーがデータベースのコピーを保持し、障害時に自動的に回復する。
  sources:
    - {id: exchange-dags, section: Introduction}
    - {id: site-recovery-workloads, section: Protect Exchange}
    - {id: exchange-virtualization, section: Requirements for hardware virtualization}
  applies: {product: {exchange: ">=2010"}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: exchange-dag-not-before-2010
  en: >-
    Database availability groups are available from Exchange 2010 on, not on earlier releases.
  ja: >-
    データベース可用性グループ (DAG) は、Exchange 2010 以降で使用できる。それより前のバージョンでは使用できない。
  sources:
    - {id: exchange-2010-high-availability, section: introduction}
  applies: {product: {exchange: "<2010"}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: exchange-no-shared-disk-cluster
  en: >-
    From Exchange 2010 on, Mailbox servers are not clustered on shared disks. The DAG is the only form of clustering
    that Microsoft describes for Exchange. Each member keeps its databases on its own storage, so no shared storage is
    needed.
  ja: >-
    Exchange 2010 以降のメールボックス サーバーでは、共有ディスクを使用するクラスターを構成しない。Microsoft が Exchange のクラスター構成として説明しているのは、DAG
    だけである。各メンバーが自身のストレージにデータベースを保持するため、共有ストレージは不要である。
  sources:
    - {id: exchange-plan-ha, section: Storage requirements}
    - {id: exchange-virtualization, section: Exchange storage requirements}
  applies: {product: {exchange: ">=2010"}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: dc-replica-under-verification
  en: >-
    The wiki page of 2012 describes support for Active Directory domain controllers with Hyper-V Replica as still under
    verification.
  ja: >-
    2012 年の Wiki ページは、Active Directory のドメイン コントローラーでの Hyper-V レプリカのサポートを検証中としている。
  sources:
    - {id: source-page, section: レプリカ(2012から) サポート}
  applies: {product: {ad-domain-controller: any}}
  strength: discouraged
  certainty: unconfirmed
  conflicts_with: [dc-replica-supported, dc-replica-old-guest]
  seed: [S26]
  checked: 2026-12-25

- id: dc-replica-supported
  en: >-
    If hosts and domain controllers run Windows Server 2012 or later, Hyper-V Replica is supported for domain
    controllers in planned, unplanned and test failover, protected by VM-GenerationID. In an unplanned failover,
    directory changes not yet replicated to another domain controller are lost.
  ja: >-
    ホストとドメイン コントローラーがともに Windows Server 2012 以降であれば、ドメイン コントローラーでの Hyper-V レプリカは、計画、計画外、テストのすべてのフェールオーバーでサポートされる
    (VM-GenerationID による保護)。計画外フェールオーバーでは、ほかのドメイン コントローラーにレプリケートされていないディレクトリの変更が失われる。
  sources:
    - {id: replica-for-domain-controllers, section: Supported and unsupported scenarios}
    - {id: virtualized-domain-controllers, section: introduction}
  applies: {host: ">=2012", guest: ">=2012", product: {ad-domain-controller: any}}
  strength: optional
  certainty: stated
  conflicts_with: [dc-replica-under-verification]
  checked: 2026-12-25

- id: dc-replica-old-guest
  en: >-
    For domain controllers older than Windows Server 2012, unplanned failover with Hyper-V Replica is not supported
    wherever a USN rollback can occur. It cannot occur with the only domain controller of a forest, for example. Test
    failover is not supported. Planned failover is supported but not recommended.
  ja: >-
    Windows Server 2008 R2 以前のドメイン コントローラーでは、USN ロールバックが起こりうる構成での Hyper-V レプリカの計画外フェールオーバーは、サポート対象外である。フォレストに 1 台だけのドメイン
    コントローラーなどでは、USN ロールバックは起こらない。テスト フェールオーバーはサポート対象外である。計画フェールオーバーはサポートされるが、推奨されない。
  sources:
    - {id: replica-for-domain-controllers, section: "Supported and unsupported scenarios; Windows Server 2008 R2 and earlier versions"}
  applies: {guest: "<2012", product: {ad-domain-controller: any}}
  strength: forbidden
  certainty: stated
  conflicts_with: [dc-replica-under-verification]
  checked: 2026-12-25

- id: dc-several-controllers
  en: >-
    Run at least 2 virtual domain controllers per domain on different hosts, and if possible physical ones as well, so
    that the directory stays available when a host fails.
  ja: >-
    ドメインごとに 2 台以上の仮想ドメイン コントローラーを異なるホストに配置し、可能であれば物理サーバーのドメイン コントローラーも用意する。これにより、ホスト 1 台に障害が発生しても、ディレクトリ サービスを継続できる。
  sources:
    - {id: virtualized-domain-controllers, section: Avoid single points of failure}
  applies: {product: {ad-domain-controller: any}}
  strength: recommended
  certainty: stated
  values: {controllers: 2}
  checked: 2026-12-25

- id: dc-not-a-cluster-node
  en: >-
    A domain controller is not supported as a node of a failover cluster on Windows Server 2012, and the same is assumed
    for later releases. Active Directory does not fail over; use several domain controllers to make it highly available.
  ja: >-
    Windows Server 2012 では、ドメイン コントローラーをフェールオーバー クラスターのノードにする構成はサポート対象外であり、以降のバージョンでも同じとみなす。Active Directory はフェールオーバーしないため、高可用性は複数のドメイン コントローラーで確保する。
  sources:
    - {id: cluster-nodes-as-domain-controllers, section: More information}
    - {id: domain-controller-node-jp, section: 記事全体}
    - {id: create-failover-cluster, section: Verify the prerequisites}
  applies: {guest: ">=2012", product: {ad-domain-controller: any}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: dc-not-clustered-before-2012
  en: >-
    From Windows Server 2003 to 2008 R2 a domain controller can be a node of a failover cluster, but Microsoft does not
    recommend it. Use several domain controllers to make the directory highly available.
  ja: >-
    Windows Server 2003 から 2008 R2 では、ドメイン コントローラーをフェールオーバー クラスターのノードにできるが、Microsoft は推奨していない。ディレクトリ サービスの高可用性は、複数のドメイン コントローラーで確保する。
  sources:
    - {id: cluster-nodes-as-domain-controllers, section: More information}
  applies: {guest: "<2012", product: {ad-domain-controller: any}}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: print-spooler-not-clustered-from-2012
  en: >-
    From Windows Server 2012 on, the print spooler can no longer be a clustered resource, so a print server cannot be
    made highly available with a guest cluster.
  ja: >-
    Windows Server 2012 以降では、印刷スプーラーをクラスターのリソースにできない。そのため、ゲスト クラスターではプリント サーバーを高可用化できない。
  sources:
    - {id: migrate-cluster-roles-2012r2, section: Cluster roles that cannot be migrated}
    - {id: create-failover-cluster, section: Create clustered roles}
  applies: {guest: ">=2012", product: {print-server: any}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: print-server-as-clustered-machine
  en: >-
    From Windows Server 2012 on, make a print server highly available by running it in a VM on a host
    cluster, which moves it to another host or restarts it there.
  ja: >-
    Windows Server 2012 以降のプリント サーバーは、ホスト クラスター上の仮想マシンとして高可用化することを推奨する。仮想マシンは、必要に応じて別のホストに移動するか、別のホストで再起動する。
  sources:
    - {id: migrate-cluster-roles-2012r2, section: Cluster roles that cannot be migrated}
    - {id: create-failover-cluster, section: Create clustered roles}
    - {id: learn-select-ha-options, section: Host clustering}
  applies: {guest: ">=2012", product: {print-server: any}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: print-spooler-clustered-before-2012
  en: >-
    Up to Windows Server 2008 R2 the print spooler can be a clustered resource, so a print server can be a role of a
    guest cluster.
  ja: >-
    Windows Server 2008 R2 以前では、印刷スプーラーをクラスターのリソースにできるため、プリント サーバーをゲスト クラスターの役割にできる。
  sources:
    - {id: migrate-cluster-roles-2012r2, section: Cluster roles that cannot be migrated}
  applies: {guest: "<2012", product: {print-server: any}}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: own-replication-belongs-to-product
  en: >-
    Application-level replication is an option only if the product has it, as SQL Server, Exchange and Active Directory
    do.
  ja: >-
    アプリケーションによるレプリケーションを選択できるのは、SQL Server、Exchange、Active Directory のように、製品がその機能を持つ場合だけである。
  sources:
    - {id: site-recovery-workloads, section: "Why use Site Recovery for application replication?"}
  strength: optional
  certainty: judgement
  reasoning:
    en: >-
      Only the product knows its transactions and can apply them at a second location; the platform cannot add this.
      Products without available information are therefore assumed not to have it.
    ja: >-
      トランザクションを別の場所で再現できるのは製品自身だけであり、プラットフォーム側では補えない。そのため、情報のない製品は、この機能を持たないものとして扱う。
  checked: 2026-11-22

- id: own-copy-is-rehearsed
  en: >-
    Set up the product at the second location, and rehearse how users are redirected there.
  ja: >-
    複製先に製品を構築し、利用者の接続先を切り替える手順を訓練する。
  sources:
    - {id: sql-business-continuity, section: Disaster Recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      A product's own replication copies its data. Whether users can reach that copy in time shows only in a rehearsal.
    ja: >-
      製品独自の複製が対象とするのはデータである。利用者が目標の時間内に複製先へ接続できるかどうかは、訓練でしか確認できない。
  checked: 2026-12-25

- id: own-replication-needs-second-server
  en: >-
    Application-level replication needs at least 2 servers. Put the replica on another host to
    survive a host failure, and at another site reachable over the network to survive the loss of a
    site.
  ja: >-
    アプリケーションによるレプリケーションには、2 台以上のサーバーが必要である。複製は、ホストの障害に備える場合は別のホストに、サイト全体の停止に備える場合は、ネットワークで接続された別のサイトに置く。
  sources:
    - {id: virtualized-domain-controllers, section: Avoid single points of failure}
  strength: required
  certainty: judgement
  reasoning:
    en: >-
      The Microsoft page says this of domain controllers. It applies equally to availability groups,
      DAGs and other products: a replica is lost together with its host or site.
    ja: >-
      Microsoft の文書は、ドメイン コントローラーについて述べている。複製を置いたホストやサイトが停止すると、その複製も使用できなくなる。このことは、可用性グループや DAG などのほかの製品にも当てはまる。
  values: {machines: 2}
  checked: 2026-11-22

- id: replica-leaves-support-to-the-product
  en: >-
    Hyper-V Replica copies disks, regardless of the product in the VM. If no statement on a product
    was found, check its documentation or ask the vendor whether it may be started from such a
    replica.
  ja: Hyper-V レプリカは、仮想マシンで稼働する製品に関係なく、ディスクをレプリケートする。公開情報が見つからない製品については、レプリカからの起動がサポートされるかどうかを、製品のドキュメントまたはベンダーに確認する。
  sources:
    - {id: learn-define-replica, section: Hyper-V Replica high-level architecture}
  strength: required
  certainty: judgement
  reasoning:
    en: >-
      Microsoft says that Replica works with any workload. This means what it can copy, not what the vendor of a product
      supports; SQL Server and Exchange are examples.
    ja: Microsoft は、Hyper-V レプリカはどのワークロードでも使用できるとしている。これはレプリケートできるという意味であり、製品のベンダーがサポートするという意味ではない。SQL Server や Exchange がその例である。
  checked: 2026-11-23
