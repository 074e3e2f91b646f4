# Terms that questions and reports use, explained for the customer's side of the table.
host-cluster:
  name: {en: host cluster, ja: ホスト クラスター}
  en: A failover cluster of the Hyper-V hosts. When a host fails, its VMs restart on another one.
  ja: Hyper-V ホスト同士で構成するフェールオーバー クラスター。ホストの障害時には、仮想マシンが別のホストで再起動する。
guest-cluster:
  name: {en: guest cluster, ja: ゲスト クラスター}
  en: A failover cluster of VMs. It monitors the application and moves it to another VM if it fails.
  ja: 仮想マシン内の OS 同士で構成するフェールオーバー クラスター。アプリケーションを監視し、障害時には別の仮想マシンに切り替える。
guest-nlb:
  name: {en: guest NLB, ja: ゲスト NLB}
  en: Network Load Balancing between VMs that all serve the same stateless service.
  ja: 同じステートレスなサービスを提供する仮想マシン間で負荷を分散する、Windows Server のネットワーク負荷分散。
hyper-v-replica:
  name: {en: Hyper-V Replica, ja: Hyper-V レプリカ}
  en: Replicates the disks of a VM to another host at intervals. Failover is manual.
  ja: 仮想マシンのディスクを、一定の間隔で別のホストにレプリケートする機能。フェールオーバーは手動で行う。
quorum:
  name: {en: quorum, ja: クォーラム}
  en: The majority of votes that a failover cluster needs to keep running. It prevents both halves of a divided cluster from running at the same time.
  ja: フェールオーバー クラスターの稼働継続に必要な、過半数の票。通信の切断によってクラスターが 2 つに分かれたとき、両方が同時に稼働することを防ぐ。
quorum-witness:
  name: {en: quorum witness, ja: クォーラム監視 (ウィットネス)}
  en: A disk, file share or Azure storage account that has a vote in addition to the nodes, so that a majority remains if half of them fail.
  ja: ノードとは別に票を持つ、ディスク、ファイル共有、または Azure 上の領域。ノードの半数が停止しても、過半数を確保できる。
replica-broker:
  name: {en: Hyper-V Replica Broker, ja: Hyper-V レプリカ ブローカー}
  en: A role of a host cluster that is needed for replication. It directs replication traffic to the host on which each VM runs.
  ja: ホスト クラスターでレプリケーションを行うために必要な役割。仮想マシンがどのホストで稼働しているかを管理する。
live-migration:
  name: {en: live migration, ja: ライブ マイグレーション}
  en: Moves a running VM to another host without an interruption that users notice, for example for maintenance.
  ja: 稼働中の仮想マシンを、利用者が気付くほどの停止を伴わずに別のホストへ移動する機能。計画的な移動に使用する。
quick-migration:
  name: {en: quick migration, ja: クイック マイグレーション}
  en: Saves the state of a VM and resumes it on another host, with a short interruption.
  ja: 仮想マシンの状態を保存して別のホストに移し、そこで再開する機能。短い停止を伴う。
stateful:
  name: {en: stateful, ja: ステートフル}
  en: The server keeps data or sessions of its own, which are lost with it unless they are protected.
  ja: サーバー自身がデータやセッションを保持すること。保護していないと、サーバーの障害時に失われる。
cluster-aware:
  name: {en: cluster-aware, ja: クラスター対応}
  en: The application has its own role or resource for failover clusters.
  ja: アプリケーションに、フェールオーバー クラスター用の役割またはリソースが用意されていること。
rpo:
  name: {en: recovery point objective (RPO), ja: 目標復旧時点 (RPO)}
  en: How much of the latest data may be missing after a recovery.
  ja: 復旧時に、どれだけ前の時点のデータに戻ることを許容するか。非機能要求グレードでは「目標復旧地点」と呼ぶ。
rto:
  name: {en: recovery time objective (RTO), ja: 目標復旧時間 (RTO)}
  en: How long the service may be down.
  ja: サービスの停止から再開までに許容する時間。
fci:
  name: {en: failover cluster instance (FCI), ja: フェールオーバー クラスター インスタンス (FCI)}
  en: A SQL Server instance on a failover cluster with shared storage. It runs on one node at a time.
  ja: 共有ストレージを持つフェールオーバー クラスターに導入した SQL Server のインスタンス。同時に稼働するノードは 1 つだけである。
ag:
  name: {en: availability group (AG), ja: 可用性グループ (AG)}
  en: A group of SQL Server databases that is replicated to other servers and fails over together.
  ja: 別の SQL Server に複製され、まとめて切り替わるデータベースの組。
dag:
  name: {en: database availability group (DAG), ja: データベース可用性グループ (DAG)}
  en: Exchange servers that keep copies of each other's mailbox databases.
  ja: メールボックス データベースのコピーを互いに保持する Exchange サーバーの組。
shared-vhdx:
  name: {en: shared VHDX, ja: 共有 VHDX}
  en: A virtual hard disk that several VMs use at the same time, as the shared disk of a guest cluster.
  ja: 複数の仮想マシンが同時に使用する仮想ハード ディスク。ゲスト クラスターの共有ディスクとなる。
vhd-set:
  name: {en: VHD Set, ja: VHD セット}
  en: The successor of the shared VHDX, from Windows Server 2016 on.
  ja: 共有 VHDX の後継となる形式。Windows Server 2016 以降で使用できる。
virtual-fibre-channel:
  name: {en: virtual Fibre Channel, ja: 仮想ファイバー チャネル}
  en: Connects a VM directly to the Fibre Channel SAN, which must support NPIV.
  ja: 仮想マシンを FC-SAN に直接接続する機能。SAN が NPIV に対応している必要がある。
s2d:
  name: {en: Storage Spaces Direct (S2D), ja: 記憶域スペース ダイレクト (S2D)}
  en: Combines the local disks of several servers into shared storage.
  ja: 複数のサーバーの内蔵ディスクをまとめ、共有ストレージとする機能。
persistent-reservation:
  name: {en: SCSI-3 persistent reservation, ja: SCSI-3 の永続的な予約 (Persistent Reservation)}
  en: A function of shared storage that controls which cluster node may write to a disk.
  ja: ディスクに書き込めるクラスター ノードを制御する、共有ストレージの機能。
csv:
  name: {en: Cluster Shared Volume (CSV), ja: クラスター共有ボリューム (CSV)}
  en: A volume that all nodes of a host cluster use at the same time to store VMs.
  ja: ホスト クラスターの全ノードが同時に使用し、仮想マシンを格納するボリューム。
lun:
  name: {en: LUN, ja: LUN}
  en: A unit of storage that a storage system presents to servers as one disk.
  ja: ストレージ装置がサーバーに 1 つのディスクとして見せる領域の単位。
cluster-network-role:
  name: {en: role of a cluster network, ja: クラスター ネットワークの役割}
  en: What a cluster network is used for - no cluster communication (0), cluster communication only (1), or cluster and client communication (3).
  ja: クラスター ネットワークの用途を表す値。0 はクラスター通信に使用しない、1 はクラスター通信のみ、3 はクラスターとクライアントの両方の通信。
metric:
  name: {en: metric, ja: メトリック}
  en: The priority of a cluster network; CSV traffic uses the network with the lowest metric.
  ja: クラスター ネットワークの優先順位を表す数値。CSV の通信では、値が最小のネットワークが優先される。
nic-teaming:
  name: {en: NIC teaming (LBFO), ja: NIC チーミング (LBFO)}
  en: Windows Server combines several network adapters into one, so that the connection survives the failure of one.
  ja: Windows Server が複数のネットワーク アダプターを 1 つに束ね、1 枚が故障しても通信を継続する機能。
set:
  name: {en: Switch Embedded Teaming (SET), ja: スイッチ埋め込みチーミング (SET)}
  en: Teaming inside the Hyper-V virtual switch, from Windows Server 2016 on.
  ja: Hyper-V の仮想スイッチに組み込まれたチーミング。Windows Server 2016 以降で使用できる。
mpio:
  name: {en: Multipath I/O (MPIO), ja: マルチパス I/O (MPIO)}
  en: Connects to the same storage over several paths, so that the connection survives the failure of one.
  ja: 同じストレージに複数の経路で接続し、1 つの経路が故障しても使用を継続する機能。
virtual-switch:
  name: {en: virtual switch, ja: 仮想スイッチ}
  en: Connects VMs with each other and with the physical network.
  ja: 仮想マシン同士、および仮想マシンと物理ネットワークをつなぐ、Hyper-V の機能。
vhdx:
  name: {en: VHDX, ja: VHDX}
  en: The virtual hard disk format of Windows Server 2012 and later; VHD is the older one.
  ja: Windows Server 2012 以降の仮想ハード ディスクの形式。それより前の形式は VHD。
vmm:
  name: {en: Virtual Machine Manager (VMM), ja: Virtual Machine Manager (VMM)}
  en: The System Center product that manages many Hyper-V hosts and can balance the load between them.
  ja: 多数の Hyper-V ホストを管理し、仮想マシンの配置を調整できる System Center の製品。
heartbeat:
  name: {en: heartbeat monitoring, ja: ハートビート監視}
  en: The host checks at short intervals whether the guest OS responds.
  ja: ゲスト OS が応答しているかどうかを、ホストが短い間隔で確認する機能。
