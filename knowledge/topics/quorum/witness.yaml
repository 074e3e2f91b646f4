# Guidance on the kinds of a quorum witness: a disk, Azure storage, a file share; witnesses of shares are beside it.
- id: disk-witness-where-all-nodes-see-it
  en: >-
    A disk witness is usually recommended if all nodes can access the disk, as on shared storage that is not replicated.
  ja: 全ノードから同じディスクにアクセスできる構成 (レプリケーションを行わない共有ストレージなど) では、通常、ディスク監視を推奨する。
  sources:
    - {id: what-is-quorum-witness, section: "File share witness: Witness configuration"}
    - {id: manage-cluster-quorum, section: Witness configuration}
    - {id: quorum-guide-2008, section: Requirements and recommendations for quorum configurations}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: disk-witness-needs-a-disk-of-its-own
  en: >-
    A disk witness needs a small dedicated LUN that all nodes share: a basic disk of more than 512 MB, formatted with
    NTFS or ReFS, without a drive letter and used for nothing else, so not a CSV. Exclude it from backups and antivirus scans.
  ja: ディスク監視には、全ノードで共有する専用の小さな LUN を用意する。512 MB を超えるベーシック ディスクを NTFS または ReFS でフォーマットし、ドライブ文字は割り当てず、CSV などほかの用途には使用しない。バックアップとウイルス スキャンの対象からは除く。
  sources:
    - {id: deploy-quorum-witness, section: Prerequisites}
    - {id: manage-cluster-quorum, section: Witness configuration}
  strength: required
  certainty: stated
  values: {above_mb: 512}
  checked: 2026-12-25

- id: disk-only-is-a-single-point-of-failure
  en: >-
    Do not choose the quorum mode in which only the disk witness has a vote: the disk would be a single point of
    failure.
  ja: ディスク監視だけが票を持つクォーラム モードは選択しない。そのディスクが単一障害点になるためである。
  sources:
    - {id: what-is-quorum-witness, section: Quorum witness types}
    - {id: manage-cluster-quorum, section: Quorum configuration options}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: witness-parameters-before-2012r2
  en: >-
    On Windows Server 2012, `Set-ClusterQuorum` sets a disk witness with `-NodeAndDiskMajority` and a file share witness
    with `-NodeAndFileShareMajority`.
  ja: Windows Server 2012 の `Set-ClusterQuorum` では、ディスク監視を `-NodeAndDiskMajority` で、ファイル共有監視を `-NodeAndFileShareMajority` で設定する。
  sources:
    - {id: set-clusterquorum-2012, section: Syntax}
  applies: {host: "<=2012"}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: disk-witness-not-with-s2d
  en: >-
    A disk witness is not supported with Storage Spaces Direct.
  ja: S2D ではディスク監視はサポート対象外である。
  sources:
    - {id: understanding-quorum-2024, section: Quorum witness types}
    - {id: manage-cluster-quorum, section: Witness configuration}
  applies: {host: ">=2016"}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: disk-witness-not-with-s2d-in-two-places
  en: >-
    The pages that rule out a disk witness with Storage Spaces Direct make no exception for a cluster in two locations.
  ja: S2D でのディスク監視をサポート対象外とする文書は、2 か所にまたがるクラスターについても例外を設けていない。
  sources:
    - {id: understanding-quorum-2024, section: Quorum witness types}
    - {id: manage-cluster-quorum, section: Witness configuration}
  applies: {host: ">=2016"}
  strength: forbidden
  certainty: stated
  conflicts_with: [campus-page-names-a-disk-witness]
  checked: 2026-12-25

- id: campus-page-names-a-disk-witness
  en: >-
    Microsoft's page on campus clusters (Storage Spaces Direct, Windows Server 2025) lists a disk witness among the
    witnesses for the third room, without saying how the disk would be shared.
  ja: Windows Server 2025 のキャンパス クラスター (S2D) の文書は、3 番目の部屋に置くクォーラム監視の候補にディスク監視も挙げているが、そのディスクを共有する方法は説明していない。
  sources:
    - {id: campus-cluster, section: Prerequisites}
  applies: {host: "2025"}
  strength: optional
  certainty: implied
  conflicts_with: [disk-witness-not-with-s2d-in-two-places]
  checked: 2026-12-25

- id: two-places-without-a-witness
  en: >-
    A cluster in two locations that has no witness cannot be sure of a majority when one location is lost. For automatic
    failover, give both locations the same votes and add a witness that is separate from both.
  ja: 2 か所にまたがるクラスターにクォーラム監視がないと、一方の場所を失ったときに過半数の票を確保できるとは限らない。自動でフェールオーバーするには、両方の場所の票数をそろえ、どちらとも別の場所にクォーラム監視を置く。
  sources:
    - {id: manage-cluster-quorum, section: Quorum considerations for disaster recovery configurations}
  strength: discouraged
  certainty: implied
  checked: 2026-12-27

- id: disk-witness-lies-at-one-place
  en: >-
    The disk of a disk witness is at one of the two locations and is lost with it. It may be on replicated storage only
    if the vendor supports writing at both locations. For multi-site clusters a file share witness is recommended.
  ja: ディスク監視のディスクは 2 か所のどちらか一方にあるため、その場所が被災すると使用できなくなる。レプリケートされたストレージに置けるのは、両方の場所からの書き込みをベンダーがサポートする場合だけである。マルチサイト クラスターにはファイル共有監視が推奨されている。
  sources:
    - {id: what-is-quorum-witness, section: "File share witness: Witness configuration"}
    - {id: manage-cluster-quorum, section: Witness configuration}
  strength: discouraged
  certainty: implied
  checked: 2026-12-25

- id: only-the-disk-witness-holds-the-database
  en: >-
    Only a disk witness holds a copy of the cluster database. With a file share witness or a cloud witness the cluster
    may fail to start after all nodes have been down, so start the node that ran last first.
  ja: クラスター データベースのコピーを保持するのはディスク監視だけである。ファイル共有監視やクラウド監視では、全ノードの停止後にクラスターを起動できないことがあるため、最後まで稼働していたノードを先に起動する。
  sources:
    - {id: what-is-quorum-witness, section: Quorum witness types}
    - {id: understanding-quorum-2024, section: Quorum witness types}
    - {id: manage-cluster-quorum, section: Witness configuration}
  strength: optional
  certainty: implied
  checked: 2026-12-25

- id: cloud-witness-from-2016
  en: >-
    A cloud witness, which keeps a small file in Azure Storage, is available from Windows Server 2016 on.
  ja: クラウド監視は、Azure Storage に小さなファイルを置く方式であり、Windows Server 2016 以降で使用できる。
  sources:
    - {id: whats-new-failover-clustering, section: Cloud Witness}
    - {id: manage-cluster-quorum, section: Configure the cluster quorum settings}
  strength: required
  certainty: stated
  values: {from_release: "2016"}
  checked: 2026-12-25

- id: cloud-witness-with-internet-access
  en: >-
    If the nodes have access to the internet, use a cloud witness.
  ja: ノードがインターネットに接続できる場合は、クラウド監視を使用する。
  sources:
    - {id: understanding-quorum-2024, section: Cluster quorum recommendations}
    - {id: what-is-quorum-witness, section: Cloud witness; File share witness}
    - {id: manage-cluster-quorum, section: Witness configuration}
  applies: {host: ">=2016"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: cloud-witness-needs-https
  en: >-
    For a cloud witness every node must reach Azure Storage over HTTPS (port 443), through a WinHTTP proxy if necessary.
    An Azure subscription and a Standard general-purpose v2 storage account are needed too.
  ja: クラウド監視では、全ノードが HTTPS (ポート 443) で Azure Storage に接続できる必要がある。WinHTTP プロキシ経由でもよい。Azure サブスクリプションと、Standard の汎用 v2 ストレージ アカウントも必要である。
  sources:
    - {id: deploy-quorum-witness, section: Prerequisites}
    - {id: deploy-quorum-witness, section: Proxy considerations with a cloud witness}
  strength: required
  certainty: stated
  values: {https_port: 443}
  checked: 2026-12-25

- id: cloud-witness-by-key-before-2025
  en: >-
    Up to Windows Server 2022, a cloud witness needs an access key for its storage account. If access keys are disabled
    for the account, the cluster loses its witness.
  ja: Windows Server 2022 以前のクラウド監視には、ストレージ アカウントのアクセス キーが必要である。アカウントでアクセス キーの使用を無効にすると、クラウド監視は機能しなくなる。
  sources:
    - {id: cloud-witness-by-identity, section: Introduction}
    - {id: deploy-quorum-witness, section: Configure a cloud witness}
  applies: {host: "2016..2022"}
  strength: required
  certainty: stated
  checked: 2026-12-22

- id: cloud-witness-by-identity-from-2025
  en: From Windows Server 2025 on, a cloud witness can use a managed identity of Azure instead of an access key.
  ja: Windows Server 2025 以降のクラウド監視では、アクセス キーの代わりに Azure のマネージド ID を使用できる。
  sources:
    - {id: cloud-witness-by-identity, section: Introduction}
  applies: {host: ">=2025"}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: cloud-witness-scenarios
  en: >-
    Microsoft supports a cloud witness only in these scenarios: stretched clusters, clusters without shared storage,
    storage clusters, guest clusters, and small branch-office clusters. A larger cluster on a SAN at one site is not
    among them.
  ja: Microsoft がクラウド監視をサポートするシナリオは、ストレッチ クラスター、共有ストレージのないクラスター、ストレージ クラスター、ゲスト クラスター、小規模拠点のクラスターに限られる。1 サイトで SAN を使用する大規模なクラスターは含まれない。
  sources:
    - {id: deploy-quorum-witness, section: Prerequisites}
  applies: {host: ">=2016"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: witness-at-a-third-place
  en: >-
    Place the witness of a cluster in two locations at a third location, on a server there or in Azure, and connect both
    locations to it over independent paths. If it is at one of the two, only that one can continue when the link between
    them fails.
  ja: 2 か所にまたがるクラスターのクォーラム監視は、3 番目の場所のサーバーまたは Azure に置き、両方の場所から独立した経路で接続する。どちらか一方の場所に置くと、2 か所の間の通信が切れたときに稼働を継続できるのは、その場所だけになる。
  sources:
    - {id: what-is-quorum-witness, section: Cloud witness; File share witness}
    - {id: manage-cluster-quorum, section: Quorum considerations for disaster recovery configurations}
    - {id: campus-cluster, section: Prerequisites}
  strength: recommended
  certainty: implied
  checked: 2026-12-25
