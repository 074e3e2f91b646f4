# The vendor's statement on a method. A key that is the id of a record is its short form for a cell of the methods table.
level.supported: {en: Supported., ja: サポート対象。}
level.conditional: {en: Supported with conditions., ja: 条件付きでサポート対象。}
level.not-supported: {en: Not supported., ja: サポート対象外。}
level.treated-as-not-supported: {en: Treated as not supported., ja: サポート対象外とみなす。}
level.not-documented: {en: Not documented., ja: 公式の記載なし。}
or: {en: "{one} or {other}", ja: "{one}または{other}"}
shared-disks: {en: "Shared storage: {kinds}.", ja: "共有ストレージは{kinds}。"}
disks.iscsi: {en: iSCSI in the guest, ja: ゲスト内 iSCSI}
disks.virtual-fibre-channel: {en: virtual Fibre Channel, ja: 仮想ファイバー チャネル}
disks.smb3: {en: an SMB share, ja: SMB 共有}
disks.shared-vhdx: {en: shared VHDX, ja: 共有 VHDX}
disks.vhd-set: {en: VHD Set, ja: VHD セット}
disks.s2d: {en: guest S2D, ja: ゲスト内 S2D}
depends-on-the-release: {en: "It depends on a release that is not known yet.", ja: 可否は、未確定のバージョンによって決まる。}
vendor-confirms:
  en: Microsoft supports the feature; the application's vendor has to confirm it.
  ja: 機能自体は Microsoft のサポート対象だが、アプリケーションのベンダーへの確認が必要。
no-statement:
  en: It works with any VM, but no statement on this product was found.
  ja: 仮想マシンの種類を問わず動作するが、この製品についての記載は見つかっていない。
single-servers: {en: "It suits single servers, not the members of a group that replicates itself.", ja: "単体のサーバー向け。製品の機能で複製するグループのメンバーには使用しない。"}
replica-host-runs-the-machine-version: {en: "The VMs must keep a configuration version that the older hosts support, or their replicas do not start.", ja: 仮想マシンの構成バージョンを、古い側のホストが対応するものに保つ必要がある。そうしないとレプリカは起動しない。}
configmgr-passive-server-prerequisites: {en: "The content library must be on a share that survives the failure, and neither site server may be a distribution point.", ja: コンテンツ ライブラリは障害の影響を受けない共有に置き、どちらのサイト サーバーも配布ポイントにしない。}
vhd-set-replica-through-wmi: {en: "A VHD Set is replicated only through WMI, as a collection, and between host clusters.", ja: VHD セットは、ホスト クラスター間でコレクションとしてレプリケートする。操作は WMI からに限られる。}
unreplicated-volumes: {en: "Its disks must not be on replicated volumes.", ja: "ディスクをレプリケートされるボリュームに置かないこと。"}
stateless: {en: "The servers must be stateless.", ja: "ステートレスなサーバーに限る。"}

# The platform
replica-from-2012: {en: "It needs hosts with Windows Server 2012 or later.", ja: Windows Server 2012 以降のホストが必要。}
storage-replica-from-2016: {en: "It needs hosts with Windows Server 2016 or later.", ja: Windows Server 2016 以降のホストが必要。}
site-recovery-needs-azure: {en: "It needs hosts with Windows Server 2012 R2 or later.", ja: Windows Server 2012 R2 以降のホストが必要。}
storage-replica-2016-datacenter: {en: "On 2016 it needs the Datacenter edition.", ja: 2016 では Datacenter エディションが必要。}
storage-replica-standard-from-2019: {en: "Standard edition: one volume of up to 2 TB.", ja: Standard エディションでは 2 TB 以下の 1 ボリュームに限る。}
array-replication-is-the-vendors: {en: "The maker of the array sets the terms.", ja: 構成の条件は、ストレージ装置のベンダーの定めによる。}
vendor-replication-is-the-vendors: {en: "The vendor of the replication product sets the terms.", ja: 構成の条件は、複製製品のベンダーの定めによる。}
guest-cluster-2003-not-supported: {en: "The guests need Windows Server 2008 or later.", ja: Windows Server 2008 以降のゲストが必要。}
guest-cluster-is-windows-failover-clustering: {en: "Windows failover clustering needs Windows Server guests.", ja: Windows のフェールオーバー クラスタリングには、Windows Server のゲストが必要。}
guest-nlb-is-windows: {en: "NLB is a feature of Windows Server.", ja: NLB は Windows Server の機能である。}
nlb-deprecated-2025: {en: "NLB is deprecated in 2025.", ja: NLB は 2025 で非推奨となった。}
site-recovery-lists-the-product: {en: "Microsoft has tested it.", ja: Microsoft が検証済み。}
replica-copies-each-machine-for-itself: {en: "The servers of a group would start from different points in time.", ja: 連携するサーバーが、それぞれ異なる時点の状態で起動する。}
balancer-stands-before-the-farm: {en: "It belongs in front of the product's own farm or pool.", ja: 製品のファームやプールの前段に置くものである。}
own-replication-belongs-to-product: {en: "Its vendor has to confirm that the application has it.", ja: アプリケーションが対応しているか、ベンダーへの確認が必要。}
sql-on-other-cluster-software: {en: "The vendor of the cluster software is the first contact for support.", ja: サポートの一次窓口は、クラスター ソフトウェアのベンダー。}
cluster-software-is-the-vendors: {en: "The vendor of the cluster software has to confirm it.", ja: クラスター ソフトウェアのベンダーへの確認が必要。}
vendor-decides-on-support: {en: "Its vendor has to confirm it for VMs.", ja: 仮想マシンでのサポートについて、ベンダーへの確認が必要。}

# SQL Server
sql-write-order-flag: {en: "The instance must be standalone, and its write order kept across disks.", ja: "単体構成に限り、ディスク間の書き込み順序の保持が必要。"}
sql-replica-standalone-only: {en: "Not with availability groups, FCI, mirroring, log shipping or replication.", ja: "可用性グループ、FCI、ミラーリング、ログ配布、レプリケーションとは併用できない。"}
sql-failover-cluster-instance: {en: "SQL Server runs as a failover cluster instance.", ja: "フェールオーバー クラスター インスタンス (FCI) として構成する。"}
sql-availability-group: {en: "The databases run in an availability group.", ja: "可用性グループとして構成する。"}
sql-availability-group-not-before-2012: {en: "Availability groups need SQL Server 2012 or later.", ja: 可用性グループには SQL Server 2012 以降が必要。}
sql-standard-has-basic-groups: {en: "Standard edition allows two replicas and one database per group.", ja: "Standard では、レプリカ 2 つ、グループごとにデータベース 1 つに限る。"}
sql-basic-groups-not-before-2016: {en: "Before SQL Server 2016 it needs the Enterprise edition.", ja: SQL Server 2016 より前は Enterprise エディションが必要。}
sql-own-copies: {en: "Use an availability group (from SQL Server 2012), log shipping or mirroring.", ja: "可用性グループ (SQL Server 2012 以降)、ログ配布、またはミラーリングで複製する。"}
sql-fci-not-before-2008: {en: "In guests it needs SQL Server 2008 or later.", ja: ゲスト内では SQL Server 2008 以降が必要。}
sql-storage-keeps-the-write-order: {en: "The order of writes has to be kept across data and logs.", ja: データとログの間で、書き込み順序の保持が必要。}
sql-moves-live: {en: "Live migration is supported too.", ja: "ライブ マイグレーションも使用できる。"}
sql-snapshots-need-vss: {en: "A backup of the whole VM has to use VSS.", ja: 仮想マシン全体のバックアップには VSS の使用が必要。}
fci-can-hold-an-availability-replica: {en: "The FCI and a remote instance form an availability group, with manual failover.", ja: "FCI と遠隔地のインスタンスで可用性グループを構成する。フェールオーバーは手動。"}
sql-asynchronous-group: {en: "The availability group uses asynchronous commit, with manual failover.", ja: "非同期コミットの可用性グループとして構成する。フェールオーバーは手動。"}
sql-read-scale-group: {en: "A read-scale availability group has no automatic failover.", ja: "読み取りスケール可用性グループとして構成する。自動では切り替わらない。"}
sql-mirroring-deprecated: {en: "Mirroring is deprecated since SQL Server 2012.", ja: ミラーリングは SQL Server 2012 以降で非推奨。}

# Exchange
exchange-dag: {en: "The servers form a database availability group (DAG).", ja: "データベース可用性グループ (DAG) として構成する。"}
exchange-dag-not-before-2010: {en: "A DAG needs Exchange 2010 or later.", ja: DAG には Exchange 2010 以降が必要。}
exchange-no-shared-disk-cluster: {en: "The DAG is the only cluster that Microsoft describes for Exchange.", ja: Microsoft が Exchange について示すクラスター構成は、DAG だけである。}
exchange-replica-not-supported: {en: "Microsoft excludes snapshots of Exchange, and a replica also returns to an earlier state.", ja: Exchange はスナップショットをサポートせず、レプリカも同じく以前の状態に戻すためである。}
exchange-is-not-copied-by-volume: {en: "Other replication than the DAG has to use the Third Party Replication API of Exchange.", ja: DAG 以外の複製には、Exchange のサード パーティ レプリケーション API の使用が必要。}
exchange-listed-for-replica: {en: "Microsoft has tested it.", ja: Microsoft が検証済み。}
exchange-no-saved-state: {en: "VMs move by live migration or with a cold boot, never from a saved state.", ja: "移動はライブ マイグレーションまたはコールド ブートに限り、保存した状態からは再開できない。"}
exchange-backup-is-exchange-aware: {en: "The backup product must be Exchange-aware and use VSS.", ja: "VSS を使用する Exchange 対応製品に限る。"}
exchange-balancer-directs-clients: {en: "For client access only; it does not protect the mailboxes.", ja: クライアント アクセスの振り分け用であり、メールボックスは保護しない。}
exchange-no-nlb-in-a-dag: {en: "Not on members of a DAG.", ja: DAG のメンバーでは使用できない。}

# Roles of Windows Server
dc-several-controllers: {en: "Run two or more domain controllers on different hosts.", ja: "2 台以上のドメイン コントローラーを別々のホストに置く。"}
dc-replica-supported: {en: "Hosts and guests need Windows Server 2012 or later (VM-Generation ID). An unplanned failover loses changes not yet replicated.", ja: "ホストとゲストが Windows Server 2012 以降であること (VM-GenerationID で保護)。計画外のフェールオーバーでは、未複製の変更を失う。"}
dc-replica-old-guest: {en: "Guests before 2012 lack the VM-Generation ID, so an unplanned failover risks a USN rollback.", ja: 2012 より前のゲストは VM-GenerationID に対応せず、計画外のフェールオーバーで USN ロールバックのおそれがある。}
old-controller-is-not-copied-by-volume: &old_controller {en: "A domain controller before 2012 cannot detect that it starts from an older replica.", ja: 2012 より前のドメイン コントローラーは、古いレプリカから起動したことを検出できない。}
old-controller-does-not-go-to-azure: *old_controller
controllers-are-backed-up-inside: {en: "Back up the system state inside the guest.", ja: ゲスト OS 内でシステム状態をバックアップする。}
clients-find-a-controller-themselves: {en: "Clients find a domain controller by themselves.", ja: クライアントは、ドメイン コントローラーを自身で検索する。}
dc-not-clustered-before-2012: {en: "Possible before 2012, but Microsoft advises against it.", ja: 2012 より前は構成できるが、Microsoft は推奨していない。}
dc-not-a-cluster-node: {en: "Since Windows Server 2012, a domain controller is not supported as a cluster node.", ja: "Windows Server 2012 以降、ドメイン コントローラーはクラスターのノードとしてサポートされない。"}
print-spooler-clustered-before-2012: {en: "As a clustered print spooler, up to 2008 R2.", ja: 2008 R2 までは、印刷スプーラーをクラスター化できる。}
print-spooler-not-clustered-from-2012: {en: "Since Windows Server 2012, the print spooler cannot be clustered.", ja: "Windows Server 2012 以降、印刷スプーラーはクラスター化できない。"}
print-server-as-clustered-machine: {en: "This is Microsoft's way for print servers.", ja: プリント サーバーについて Microsoft が示す方式である。}
dns-server-on-every-controller: {en: "Run several DNS servers, preferably on the domain controllers.", ja: "DNS サーバーを複数にする。ドメイン コントローラー上での稼働が推奨される。"}
dhcp-failover-from-2012: {en: "DHCP failover pairs two servers, for IPv4 only.", ja: "2 台の間の DHCP フェールオーバーとして構成する (IPv4 のみ)。"}
dhcp-failover-not-before-2012: {en: "DHCP failover needs guests with 2012 or later.", ja: DHCP フェールオーバーには 2012 以降のゲストが必要。}
dhcp-scopes-can-be-split: {en: "A scope is split between two servers.", ja: "スコープを 2 台に分割して構成する。"}
dhcp-is-a-clustered-role: {en: "DHCP runs as a clustered role.", ja: "DHCP をクラスターの役割として構成する。"}
dfs-replication-keeps-copies: {en: "DFS Replication needs a domain and NTFS.", ja: "DFS レプリケーションには、ドメインと NTFS が必要。"}
dfs-member-is-not-replicated: {en: "The server must not be a writable member of DFS Replication.", ja: "DFS レプリケーションの書き込み可能なメンバーには使用できない。"}
users-files-on-general-use-cluster: {en: "Use the role “File Server for general use”.", ja: "汎用ファイル サーバーとして構成する。"}
clustered-file-server-can-be-replicated: {en: "DFS Replication can replicate from a clustered file server.", ja: "クラスター化したファイル サーバーから DFS レプリケーションで複製する。"}
sofs-not-before-2012: {en: "A Scale-Out File Server needs guests with 2012 or later.", ja: スケールアウト ファイル サーバーには 2012 以降のゲストが必要。}
home-folders-not-on-sofs: {en: "A Scale-Out File Server is not advised for users' files.", ja: スケールアウト ファイル サーバーは、ユーザーのファイルには推奨されない。}
sofs-for-application-data: {en: "Use the role “Scale-Out File Server”.", ja: "スケールアウト ファイル サーバーとして構成する。"}
application-data-not-on-general-use-cluster: {en: "A Scale-Out File Server suits better.", ja: "スケールアウト ファイル サーバーが推奨される。"}
web-servers-stand-ready-elsewhere: {en: "Stateless servers can be on standby at another site.", ja: ステートレスなサーバーは、別のサイトに待機させておける。}
rd-broker-clustered-before-2012: {en: "As a clustered broker without shared disks, up to 2008 R2.", ja: 2008 R2 までは、共有ディスクなしでブローカーをクラスター化できる。}
rd-broker-active-active-from-2012: {en: "Several active brokers share one SQL Server database.", ja: "複数のブローカーを同時に稼働させ、SQL Server のデータベースを共有する。"}
rd-broker-not-clustered-from-2012: {en: "From 2012 on, the broker cannot be a clustered role.", ja: 2012 以降、ブローカーはクラスターの役割にできない。}
rd-broker-one-active-before-2012: {en: "Several active brokers need guests with 2012 or later.", ja: 複数のブローカーの同時稼働には、2012 以降のゲストが必要。}
rd-session-hosts-in-a-collection: {en: "Several session hosts form one collection.", ja: "複数のセッション ホストを 1 つのコレクションに入れる。"}
message-queuing-is-a-clustered-role: {en: "It runs as a clustered role.", ja: "クラスターの役割として構成する。"}

# Server applications
sharepoint-farm: {en: "The farm has several servers in each tier.", ja: "各層に複数のサーバーを置くファームとして構成する。"}
sharepoint-standby-farm: {en: "SQL Server replicates the content databases to a standby farm.", ja: "スタンバイ ファームを置き、コンテンツ データベースを SQL Server の機能で複製する。"}
sharepoint-machines-are-not-replicated: {en: "Microsoft excludes replication of a running farm. Use a standby farm or Azure Site Recovery.", ja: 稼働中のファームの仮想マシンはレプリケートできない。スタンバイ ファームか Azure Site Recovery を使用する。}
sharepoint-volumes-are-not-replicated: {en: "Microsoft excludes SAN replication of a running farm. Use a standby farm or Azure Site Recovery.", ja: 稼働中のファームのディスクは SAN でレプリケートできない。スタンバイ ファームか Azure Site Recovery を使用する。}
sharepoint-is-not-backed-up-while-running: {en: "Not from the hosts while the farm runs: back up inside the guests, or shut the farm down first.", ja: ファームの稼働中はホスト側から取得できない。ゲスト OS 内で取得するか、先にファームを停止する。}
sharepoint-goes-to-azure: {en: "It is the only replication of VMs that SharePoint supports.", ja: SharePoint がサポートする唯一の仮想マシン レプリケーションである。}
sharepoint-stretches-within-a-millisecond: {en: "The latency within the farm has to stay below 1 ms.", ja: ファーム内の遅延は 1 ms 未満であること。}
skype-not-moved-while-running: {en: "Without live or quick migration.", ja: ライブ マイグレーションとクイック マイグレーションは使用できない。}
skype-front-end-pool: {en: "A Front End pool has three or more servers.", ja: "3 台以上のフロント エンド プールとして構成する。"}
skype-pool-is-balanced: {en: "A pool takes DNS load balancing or a hardware load balancer, only to direct the clients.", ja: プールでは、クライアントの振り分けに DNS 負荷分散またはハードウェア ロード バランサーを使用する。}
skype-pool-stays-in-one-place: {en: "One pool must not span two locations; Microsoft describes pool pairing instead.", ja: 1 つのプールを 2 か所にまたがって配置することはできない。Microsoft が示す方式は、プールのペアリングである。}
skype-pool-pairing: {en: "One pool at each site is paired with the other.", ja: "各サイトのプールをペアにする。"}
skype-machines-are-not-replicated: {en: "Its VMs are not portable; Microsoft describes pool pairing instead.", ja: 仮想マシンの可搬性はサポートされない。Microsoft が示す方式は、プールのペアリングである。}
scom-no-saved-state: {en: "Never resumed from a saved state, so without quick migration.", ja: 保存した状態からは再開できないため、クイック マイグレーションは使用できない。}
scom-several-management-servers: {en: "Two or more management servers form a resource pool.", ja: "2 台以上の管理サーバーをリソース プールに入れる。"}
scom-second-site: {en: "As standby management servers, with the databases in an availability group.", ja: 待機用の管理サーバーを置き、データベースを可用性グループで複製する。}
vmm-clustered: {en: "As a highly available VMM, on a cluster of its own without shared disks.", ja: 共有ディスクを使わない専用のクラスターに、高可用性 VMM として構成する。}
configmgr-passive-server-by-hand: {en: "As a site server in passive mode, promoted by hand.", ja: パッシブ モードのサイト サーバーを置く。昇格は手動。}
dynamics-several-servers: {en: "As several application servers, described for Dynamics AX 2012.", ja: アプリケーション サーバーを複数にする (Dynamics AX 2012 の文書による)。}
oracle-certifies-hyper-v: {en: "Oracle must have certified the guest OS and the release for Hyper-V.", ja: "Oracle が Hyper-V 向けに認定した、ゲスト OS とバージョンの組み合わせに限る。"}
oracle-data-guard: {en: "Data Guard needs the Enterprise Edition on both servers.", ja: "Data Guard には、両方のサーバーに Enterprise Edition が必要。"}
oracle-rac-is-certified-apart: {en: "It takes RAC, or Fail Safe up to 19c; certification on these hosts is unconfirmed.", ja: RAC または Fail Safe (19c まで) が必要。このホストでの認定状況は未確認。}
not-in-this-edition: {en: This edition of SQL Server does not have it., ja: このエディションの SQL Server では使用できない。}
