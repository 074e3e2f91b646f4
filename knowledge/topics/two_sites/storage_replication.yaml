# Guidance on how the storage of a cluster reaches both of its places: Storage Replica, storage systems.
- id: storage-replica-from-2016
  en: >-
    Storage Replica, which can replicate volumes between the two locations of a cluster, is available from Windows
    Server 2016 on.
  ja: 記憶域レプリカは Windows Server 2016 以降の機能であり、クラスターの 2 か所の間でボリュームをレプリケートできる。
  sources:
    - {id: stretch-cluster-shared-storage, section: Prerequisites}
    - {id: storage-replica-overview, section: "Why use Storage Replica?"}
  strength: required
  certainty: stated
  values: {from_release: "2016"}
  checked: 2026-12-25

- id: storage-replica-2016-datacenter
  en: >-
    On Windows Server 2016, Storage Replica needs the Datacenter edition.
  ja: Windows Server 2016 で記憶域レプリカを使用するには、Datacenter エディションが必要である。
  sources:
    - {id: stretch-cluster-shared-storage, section: Prerequisites}
    - {id: storage-replica-overview, section: Storage Replica prerequisites}
  applies: {host: "2016", edition: standard}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: storage-replica-standard-from-2019
  en: >-
    From Windows Server 2019 on, the Standard edition can replicate one volume of up to 2 TB with Storage Replica. The
    Datacenter edition has no such limit.
  ja: Windows Server 2019 以降の Standard エディションでは、記憶域レプリカでレプリケートできるのは 2 TB 以下のボリューム 1 つだけである。Datacenter エディションには、この制限がない。
  sources:
    - {id: storage-replica-overview, section: Storage Replica prerequisites}
    - {id: stretch-cluster-shared-storage, section: Prerequisites}
  applies: {host: ">=2019", edition: standard}
  strength: required
  certainty: stated
  values: {volume_tb: 2}
  checked: 2026-12-25

- id: storage-replica-needs-5-ms
  en: >-
    Synchronous replication with Storage Replica needs an average round trip of about 5 ms or less and enough bandwidth
    for all writes. Asynchronous replication has no latency limit.
  ja: 記憶域レプリカの同期レプリケーションには、平均の往復遅延が約 5 ミリ秒以下で、すべての書き込みを転送できる帯域幅のあるネットワークが必要である。非同期レプリケーションには、遅延の上限がない。
  sources:
    - {id: stretch-cluster-shared-storage, section: Prerequisites}
    - {id: storage-replica-overview, section: Storage Replica prerequisites}
  applies: {host: ">=2016"}
  strength: required
  certainty: stated
  values: {round_trip_ms: 5}
  checked: 2026-12-25

- id: storage-replica-needs-a-domain
  en: Storage Replica uses Kerberos authentication, so its servers must belong to an Active Directory forest.
  ja: 記憶域レプリカは Kerberos 認証を使用するため、サーバーが Active Directory フォレストに参加している必要がある。
  sources:
    - {id: storage-replica-overview, section: Storage Replica Features; Storage Replica prerequisites}
    - {id: stretch-cluster-shared-storage, section: Prerequisites}
  applies: {host: ">=2016"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: storage-replica-between-shared-disks
  en: >-
    In a stretched cluster, Storage Replica replicates between two sets of shared disks with persistent reservations,
    one for each location and of equal size. Connect each set only to the hosts of its location. Put the log volumes on
    flash.
  ja: ストレッチ クラスターの記憶域レプリカには、永続的な予約に対応した、同じ容量の共有ディスクを 2 組用意する。1 組ずつを、それぞれの場所のホストだけに接続する。ログ用のボリュームは SSD などのフラッシュ ストレージに置く。
  sources:
    - {id: stretch-cluster-shared-storage, section: Prerequisites}
  applies: {host: ">=2016"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: validation-reports-asymmetric-storage
  en: >-
    If each location can access only its own disks, cluster validation reports errors in the storage tests. This is
    expected with Storage Replica.
  ja: ディスクをそれぞれの場所のホストだけに接続すると、クラスターの検証の記憶域テストでエラーが報告される。記憶域レプリカを使用する構成では、正常な結果である。
  sources:
    - {id: stretch-cluster-shared-storage, section: Configure a Hyper-V Failover Cluster or File Server cluster}
  applies: {host: ">=2016"}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: asynchronous-replication-loses-writes
  en: >-
    Asynchronous replication acknowledges a write before it has reached the other location, so the last writes are lost
    if a location fails. A loss of at least 1 second is assumed. Asynchronous replication is less suitable for failover
    clusters, which are meant to lose no data.
  ja: 非同期レプリケーションは、もう一方の場所への転送を待たずに書き込みを完了とするため、場所全体が停止すると直前の書き込みが失われる。データ損失は 1 秒以上とみなす。非同期レプリケーションは、データを失わないことを前提とするフェールオーバー クラスターには、あまり適さない。
  sources:
    - {id: storage-replica-overview, section: Asynchronous replication}
    - {id: failover-cluster-topologies, section: S2D stretch cluster}
    - {id: stretched-clusters-azure-stack-hci, section: Introduction}
  strength: discouraged
  certainty: implied
  values: {shortest_loss_s: 1}
  checked: 2026-12-25

- id: array-replication-is-the-vendors
  en: >-
    With replication by the storage arrays, the vendor specifies the supported latency, configuration and failover
    method for a stretched cluster. Check too that the vendor supports failover clusters on your release of Windows
    Server.
  ja: ストレージ装置でレプリケートする場合、ストレッチ クラスターでサポートされる遅延、構成、切り替え方法はベンダーに確認する。使用する Windows Server のフェールオーバー クラスターに対応していることも確認する。
  sources:
    - {id: failover-cluster-topologies, section: SAN stretch cluster}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: array-replication-needs-arrays
  en: >-
    Storage arrays replicate only the volumes that lie on them. Storage Spaces Direct and a virtual SAN keep the VMs on
    the hosts' own drives, which no array can copy to the other location.
  ja: 筐体間ミラーで複製できるのは、ストレージ装置上のボリュームだけである。S2D や仮想 SAN は仮想マシンをホストの内蔵ディスクに置くため、筐体間ミラーではもう一方の場所に複製できない。
  sources:
    - {id: failover-cluster-topologies, section: SAN stretch cluster}
    - {id: s2d-hardware, section: Drives}
  strength: required
  certainty: implied
  checked: 2026-12-29

- id: virtual-san-is-one-set-of-disks
  en: >-
    Storage Replica cannot stretch a cluster on one virtual SAN. It needs a set of shared disks for each location that
    only the hosts there can reach. A separate virtual SAN in each location is not judged.
  ja: 1 つの仮想 SAN では、記憶域レプリカによるストレッチ クラスターを構成できない。場所ごとに、その場所のホストだけに接続する共有ディスクが必要なためである。場所ごとに別の仮想 SAN を置く構成は、判定の対象外である。
  sources:
    - {id: stretch-cluster-shared-storage, section: Prerequisites}
  strength: required
  certainty: implied
  checked: 2026-12-29

- id: file-server-in-a-stretched-cluster
  en: >-
    A Scale-Out File Server in a stretched cluster with Storage Replica is possible but not recommended, because hosts
    cannot tell which of its nodes is nearer. Within a campus this is usually not a problem.
  ja: 記憶域レプリカを使用するストレッチ クラスターでは、スケールアウト ファイル サーバーも構成できるが、推奨されない。接続するホストが、近い方のノードを判別できないためである。同じ敷地内の距離であれば、通常は問題にならない。
  sources:
    - {id: storage-replica-faq, section: "Can I configure Scale-out File Server (SOFS) in a stretch cluster?"}
  applies: {host: ">=2016"}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: moving-the-volume-turns-the-replication
  en: >-
    In a cluster stretched with Storage Replica, only the source location writes to a volume. Moving the volume to a
    node at the other location reverses the replication. If only the VMs are moved, they write over the
    link between the locations.
  ja: 記憶域レプリカで 2 か所にまたがるクラスターでは、レプリケーション元の場所だけがボリュームに書き込む。ボリュームを別の場所のノードに移動すると、レプリケーションの方向が反転する。ボリュームを移動せずに仮想マシンだけを移動すると、書き込みは 2 か所の間の回線を経由する。
  sources:
    - {id: stretch-cluster-shared-storage, section: Manage stretched cluster replication}
  applies: {host: ">=2016"}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: storage-replica-needs-ports-and-matching-disks
  en: >-
    Storage Replica needs ICMP and ports 445, 5445 and 5985 open in both directions, GPT disks of matching capacity and
    sector size, and dedicated log volumes of at least 10 GB.
  ja: >-
    記憶域レプリカには、ICMP とポート 445、5445、5985 の双方向の通信、容量とセクター サイズをそろえた GPT ディスク、10 GB 以上の専用のログ用ボリュームが必要である。
  sources:
    - {id: stretch-cluster-shared-storage, section: Prerequisites}
  applies: {host: ">=2016"}
  strength: required
  certainty: stated
  values: {log_gb: 10}
  checked: 2026-12-25

- id: asynchronous-disks-of-2016-move-by-a-cmdlet
  en: >-
    On Windows Server 2016, disks that Storage Replica replicates asynchronously in a stretched cluster are moved to the
    other site with `Set-SRPartnership`; moving their role fails.
  ja: Windows Server 2016 のストレッチ クラスターでは、記憶域レプリカで非同期にレプリケートするディスクは、`Set-SRPartnership` でもう一方のサイトに移動する。役割の移動は失敗する。
  sources:
    - {id: storage-replica-known-issues, section: Moving a physical disk resource between sites on an asynchronous stretch cluster fails}
  applies: {host: "2016"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: stretched-cluster-needs-disks-and-addresses
  en: >-
    With Storage Replica between two subnets, the cluster name needs an IP address in each, joined by an OR dependency.
    A stretched cluster with two nodes must add all its disks before going on.
  ja: 2 つのサブネットの間で記憶域レプリカを使用する場合、クラスター名には各サブネットの IP アドレスが必要であり、依存関係は OR とする。2 ノードのストレッチ クラスターでは、先にすべてのディスクを追加する必要がある。
  sources:
    - {id: stretch-cluster-shared-storage, section: Configure a Hyper-V Failover Cluster or File Server cluster}
  applies: {host: ">=2016"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: storage-replica-has-known-limits
  en: >-
    Storage Replica supports neither the system drive nor disks with physical sectors larger than 4 KB. A VSS snapshot
    of a log volume can hang the server.
  ja: 記憶域レプリカは、システム ドライブと、物理セクターが 4 KB を超えるディスクをサポートしない。ログ用ボリュームの VSS スナップショットを作成すると、サーバーが応答しなくなることがある。
  sources:
    - {id: storage-replica-known-issues, section: Failed to provision partition; A node hangs when creating snapshots; physical sector size larger than 4 KB}
  applies: {host: ">=2016"}
  strength: required
  certainty: implied
  values: {sector_kb: 4}
  checked: 2026-12-25

- id: storage-replica-of-2025-has-two-options
  en: >-
    In Windows Server 2025, Storage Replica can compress its traffic and use a faster, enhanced log. Both have to be
    asked for, and the kind of log cannot be changed once the partnership exists. These pages give no figure for either gain.
  ja: Windows Server 2025 の記憶域レプリカでは、通信の圧縮と、より高速な拡張ログを使用できる。どちらも明示的な指定が必要であり、ログの種類はパートナーシップの作成後には変更できない。これらの文書に、効果を示す数値はない。
  sources:
    - {id: whats-new-2025, section: Storage Replica compression; Storage Replica Enhanced Log}
    - {id: storage-replica-enhanced-log, section: Enhanced vs. Traditional Log; Enhanced Log Deployment Steps}
  applies: {host: ">=2025"}
  strength: optional
  certainty: stated
  checked: 2026-12-26
