# The order list: its items, the arithmetic behind them, the workbook and the screen.
title: {en: "Order list", ja: "調達品一覧"}
nothing: {en: "Nothing to order", ja: "調達するものはない"}
hardware: {en: "Equipment", ja: "機器"}
in-doubt: {en: "{quantity} (to be confirmed)", ja: "{quantity} (要確認)"}
open.figures: {en: "The quantities to be confirmed rest on figures of the list that are in doubt: {figures}.", ja: "「要確認」の数量は、一覧から確定できなかった値 ({figures}) に基づく。"}
open.undecided: {en: "The order includes VMs whose migration the list leaves open ({count}): {names}.", ja: "数量には、移行するかどうかが一覧で確定していない仮想マシン {count} 台 ({names}) の分を含む。"}
open.dependency: {en: "The order includes protection for {providers}, because we assume that they are all needed by {whom}. Please confirm which of them are, before ordering.", ja: "{whom}が{providers}のすべてに依存すると仮定し、その保護に必要な分を調達品に含めた。実際の依存先を、発注前にご確認いただきたい。"}
open.dependency.one: {en: "The order includes protection for {providers}, because we assume that it is needed by {whom}. Please confirm this before ordering.", ja: "{whom}が{providers}に依存すると仮定し、その保護に必要な分を調達品に含めた。この依存関係を、発注前にご確認いただきたい。"}
open.licences: {en: "The order includes {parts} for the servers that already run, assuming that none can be reused.", ja: "稼働中のサーバーの {parts}は、流用できる保有分がないものと仮定し、調達品に含めている。"}
at-least: {en: "at least {quantity}", ja: "{quantity}以上"}
to-be-sized: {en: "to be sized", ja: "未算定"}
counted: {en: "{quantity} × {item}", ja: "{item} × {quantity}"}
measured: {en: "{item}: {quantity}", ja: "{item}: {quantity}"}
total: {en: "Total at the prices entered: {total}.", ja: "入力された単価による合計: {total}。"}
total-so-far: {en: "The items that have a price come to {total}; the others are not priced yet.", ja: "単価のある品目の小計は{total}である。その他の品目は、単価が未定である。"}
total-incomplete: {en: "The priced items come to {total}. For a total, and for the ranking, these still need a price: {items}.", ja: "単価のある品目の小計は{total}である。合計の算出と構成案の順位付けには、次の品目の単価が必要である: {items}。"}
unconfirmed: {en: "{mark} Could not be confirmed in Microsoft's own terms. Have the reseller confirm it before ordering.", ja: "{mark} Microsoft の製品条項では確認できていない。発注前に販売店に確認すること。"}
column.site: {en: "Site", ja: "サイト"}
column.item: {en: "Item", ja: "品目"}
column.to-configure: {en: "To configure", ja: "設定するもの"}
column.specification: {en: "Specification", ja: "仕様"}
column.where: {en: "Where", ja: "設置先"}
column.quantity: {en: "Quantity", ja: "数量"}
column.unit: {en: "Unit", ja: "単位"}
column.price: {en: "Unit price", ja: "単価"}
column.amount: {en: "Amount", ja: "金額"}
column.remark: {en: "Remarks", ja: "備考"}
column.code: {en: "Item code", ja: "品目コード"}
column.topic: {en: "Topic", ja: "区分"}
column.basis: {en: "Basis", ja: "算定根拠"}
column.source: {en: "Sources", ja: "出典"}
column.total: {en: "Total", ja: "合計"}
column.decision: {en: "Decision", ja: "状況"}
unit.pieces: {en: "each", ja: "台"}
unit.sets: {en: "each", ja: "式"}
unit.cores: {en: "core", ja: "コア"}
unit.ports: {en: "port", ja: "ポート"}
unit.tb: {en: "TB", ja: "TB"}
unit.mbps: {en: "Mbps", ja: "Mbps"}
item.server: {en: "Server", ja: "サーバー"}
item.gpu: {en: "GPU, model not sized", ja: "GPU (機種は未選定)"}
item.drive: {en: "Capacity drive", ja: "容量ドライブ"}
item.cache-drive: {en: "Cache drive, SSD or NVMe", ja: "キャッシュ ドライブ (SSD または NVMe)"}
item.host-capacity: {en: "Usable capacity in the hosts together", ja: "ホスト内蔵ストレージの実効容量 (合計)"}
item.storage-system: {en: "Storage system", ja: "ストレージ装置"}
item.file-server: {en: "File server for the SMB 3 shares", ja: "SMB 3 共有用のファイル サーバー"}
item.array-capacity: {en: "Usable array capacity", ja: "ストレージ装置の実効容量"}
item.replication-licence: {en: "Replication licence for a storage system", ja: "筐体間ミラーのライセンス"}
item.replication-software: {en: "Replication software, for each protected VM", ja: "複製ソフトウェア (保護する仮想マシンの台数)"}
item.host-port: {en: "Network adapter port", ja: "NIC のポート"}
item.hba-port: {en: "HBA port", ja: "HBA のポート"}
item.switch: {en: "Switch", ja: "スイッチ"}
item.switch-port: {en: "Switch port in use", ja: "スイッチの使用ポート"}
item.load-balancer: {en: "Load balancer, appliance or virtual", ja: "ロード バランサー (専用装置または仮想アプライアンス)"}
item.usb-server: {en: "USB device server", ja: "USB デバイス サーバー"}
item.small-server: {en: "Small server", ja: "小型サーバー"}
item.witness-nas: {en: "Small NAS for the witness", ja: "クォーラム監視用の小型 NAS"}
item.witness: {en: "Witness", ja: "クォーラム監視"}
item.arbiter: {en: "Arbiter of the storage", ja: "ストレージのアービター"}
item.storage-software: {en: "Virtual SAN software, for each host", ja: "仮想 SAN ソフトウェア (ホストの台数)"}
item.line: {en: "WAN bandwidth for replication", ja: "複製用の回線帯域"}
item.upgrade: {en: "Upgrade", ja: "増強"}
item.upgrade.volume_gb: {en: "Storage expansion", ja: "ストレージの増設"}
item.upgrade.backup.kept_days: &larger-repository {en: "Backup repository upgrade", ja: "バックアップ保存先の増強"}
item.upgrade.backup.restore_mb_s: *larger-repository
item.upgrade.backup.isolated: {en: "Isolated backup copy", ja: "バックアップの隔離保管"}
thing.backup.isolated: {en: "offline or immutable backup storage", ja: "オフラインまたは変更不可のバックアップ用ストレージ"}
thing.backup.kept_days: {en: "the backup repository, enlarged to keep {value} days", ja: "{value} 日分を保持するためのバックアップ保存先の拡張"}
thing.backup.restore_mb_s: {en: "backup storage that restores at {value} MB/s", ja: "{value} MB/s で復元できるバックアップ用ストレージ"}
thing.offsite.restore_mb_s: {en: "off-site backup storage that restores at {value} MB/s", ja: "{value} MB/s で復元できる遠隔地バックアップ用ストレージ"}
thing.offsite.backup: {en: "off-site backup storage", ja: "遠隔地バックアップ用ストレージ"}
thing.offsite.azure: {en: "a subscription for Azure Site Recovery", ja: "Azure Site Recovery のサブスクリプション"}
thing.offsite.controller: {en: "a VM in Azure for a domain controller", ja: "ドメイン コントローラー用の Azure 仮想マシン"}
thing.host_processors: {en: "hosts with matching processors", ja: "プロセッサをそろえたホスト"}
thing.host_partners: {en: "a second host of each processor vendor", ja: "プロセッサのメーカーごとの 2 台目のホスト"}
thing.shared_storage.fc-san: {en: "shared Fibre Channel storage", ja: "FC-SAN の共有ストレージ"}
thing.shared_storage.iscsi: {en: "shared iSCSI storage", ja: "iSCSI の共有ストレージ"}
thing.shared_storage.shared-sas: {en: "shared SAS storage", ja: "共有 SAS ストレージ"}
thing.shared_storage.smb3: {en: "an SMB 3 file server for the VMs", ja: "仮想マシン用の SMB 3 ファイル サーバー"}
thing.smb3.server.nas: {en: "a storage system with SMB 3 and redundant controllers", ja: "コントローラーを冗長化した SMB 3 対応のストレージ装置"}
thing.smb3.server.sofs: {en: "a cluster for a Scale-Out File Server", ja: "スケールアウト ファイル サーバー用のクラスター"}
thing.smb3.server: {en: "a file server for the SMB 3 share", ja: "SMB 3 共有用のファイル サーバー"}
thing.shared_storage.s2d: {en: "drives for Storage Spaces Direct", ja: "記憶域スペース ダイレクト用のドライブ"}
thing.shared_storage.virtual-san: {en: "virtual SAN software", ja: "仮想 SAN ソフトウェア"}
thing.virtual_san.copies: {en: "drives for the copies of the virtual SAN", ja: "仮想 SAN のコピー用のドライブ"}
thing.persistent_reservation.fc-san: {en: "Fibre Channel storage with SCSI-3 persistent reservations", ja: "SCSI-3 永続予約に対応した FC-SAN ストレージ"}
thing.persistent_reservation.iscsi: {en: "iSCSI storage with SCSI-3 persistent reservations", ja: "SCSI-3 永続予約に対応した iSCSI ストレージ"}
thing.persistent_reservation.shared-sas: {en: "SAS storage with SCSI-3 persistent reservations", ja: "SCSI-3 永続予約に対応した共有 SAS ストレージ"}
thing.places.replication: {en: "the storage systems' option for mirroring", ja: "ストレージ装置の筐体間ミラー機能"}
thing.vmm: {en: "System Center Virtual Machine Manager", ja: "System Center Virtual Machine Manager"}
thing.s2d.attachment.pass-through: {en: "a pass-through drive adapter for each host", ja: "各ホストのパススルー接続のドライブ用アダプター"}
thing.s2d.attachment: {en: "a drive adapter for each host", ja: "各ホストのドライブ用アダプター"}
thing.s2d.alike: {en: "drives that make all hosts alike", ja: "全ホストの構成をそろえるためのドライブ"}
thing.live_migration.rdma: {en: "RDMA network adapters for live migration", ja: "ライブ マイグレーション用の RDMA 対応 NIC"}
thing.connected: {en: "a WAN link between {sites}", ja: "{sites}の間の回線"}
thing.round_trip.up-to-1: {en: "a link between {sites} with a round trip of 1 ms at most", ja: "{sites}を結ぶ、往復遅延 1 ms 以下の回線"}
thing.round_trip.up-to-5: {en: "a link between {sites} with a round trip of 5 ms at most", ja: "{sites}を結ぶ、往復遅延 5 ms 以下の回線"}
thing.places.round_trip.up-to-1: {en: "a link between the two locations with a round trip of 1 ms at most", ja: "2 つの設置場所を結ぶ、往復遅延 1 ms 以下の回線"}
thing.places.round_trip.up-to-5: {en: "a link between the two locations with a round trip of 5 ms at most", ja: "2 つの設置場所を結ぶ、往復遅延 5 ms 以下の回線"}
thing.round_trip: {en: "a link between {sites}", ja: "{sites}の間の回線"}
thing.places.round_trip: {en: "a link between the two locations", ja: "2 か所の間の回線"}
item.campus-link: {en: "Redundant link between the two locations, for the hosts' Ethernet and the mirroring, as fast as their ports", ja: "2 つの設置場所を結ぶ冗長回線 (ホストのイーサネット通信とミラー用、各ポートと同じ速度)"}
item.backup-capacity: {en: "Off-site backup capacity", ja: "遠隔地バックアップの容量"}
item.backup-store: {en: "Backup repository, usable capacity", ja: "バックアップ保存先の実効容量"}
name.backup-store: {en: "Backup repository", ja: "バックアップ保存先"}
brief.backup-store: {en: "{n} of backup repository", ja: "バックアップ保存先{n}"}
buy.unsized.backup-store: {en: "a backup repository", ja: "バックアップ保存先"}
part.backup-store: {en: "backup repository", ja: "バックアップ保存先"}
spec.always.backup-store: {en: "estimated usable capacity", ja: "実効容量 (概算)"}
detail.usable-tb: {en: "{value} TB usable", ja: "実効容量 {value} TB"}
detail.usable-tb.at-least: {en: "at least {value} TB usable", ja: "実効容量 {value} TB 以上"}
detail.protected-tb: {en: "for {value} TB of data", ja: "対象データ {value} TB"}
detail.backup-hours: {en: "a backup every {value} h", ja: "{value}時間ごとに取得"}
detail.backup-hours.proposed: {en: "a backup every {value} h (proposed)", ja: "{value}時間ごとに取得 (提案)"}
detail.log-minutes: {en: "database logs every {value} min", ja: "ログは{value}分ごとに取得"}
detail.log-minutes.proposed: {en: "database logs every {value} min (proposed)", ja: "ログは{value}分ごとに取得 (提案)"}
detail.one-full-backup: {en: "room for one full backup", ja: "フル バックアップ 1 世代分の容量"}
detail.with-history: {en: "room for all retained backups", ja: "保持する全世代分の容量"}
detail.kept-days: {en: "kept {value} d", ja: "{value}日保持"}
detail.kept-days.proposed: {en: "kept {value} d (proposed)", ja: "{value}日保持 (提案)"}
detail.kept-longer.proposed: {en: "full backups of some systems kept {value} d (proposed)", ja: "一部のシステムはフル バックアップを{value}日保持 (提案)"}
detail.thinned-after: {en: "thinned out after {value} d", ja: "{value}日を過ぎた世代は間引く"}
detail.restore-rate: {en: "restores at {value} MB/s", ja: "復元速度 {value} MB/s"}
detail.restore-rate.proposed: {en: "restores at {value} MB/s (proposed)", ja: "復元速度 {value} MB/s (提案)"}
detail.isolated: {en: "one copy offline or immutable", ja: "コピーの 1 つはオフラインまたは変更不可"}
detail.isolated.proposed: {en: "immutable (proposed)", ja: "変更不可 (提案)"}
detail.store-ports: {en: "ports of {value} Gbps", ja: "{value} Gbps のポート"}
item.azure-instance: {en: "VM protected by Azure Site Recovery", ja: "Azure Site Recovery で保護する仮想マシン"}
item.azure-capacity: {en: "Azure storage for replicas", ja: "レプリカ用の Azure ストレージ"}
item.azure-controller: {en: "Domain controller in Azure", ja: "Azure のドメイン コントローラー"}
item.new-machine: {en: "New VM", ja: "追加する仮想マシン"}
item.windows-licence: {en: "Windows Server {edition}, core licence", ja: "Windows Server {edition} コア ライセンス"}
item.sql-licence: {en: "SQL Server {edition}, core licence", ja: "SQL Server {edition} コア ライセンス"}
type.flash: {en: "SSD or NVMe", ja: "SSD または NVMe"}
type.hdd: {en: "HDD", ja: "HDD"}
type.s2d: {en: "Storage Spaces Direct", ja: "記憶域スペース ダイレクト"}
type.local: {en: "after RAID", ja: "RAID 構成後"}
type.fc-san: {en: "Fibre Channel", ja: "ファイバー チャネル"}
type.fc: {en: "Fibre Channel", ja: "ファイバー チャネル"}
type.iscsi: {en: "iSCSI", ja: "iSCSI"}
type.shared-sas: {en: "shared SAS", ja: "共有 SAS"}
type.virtual-san: {en: "virtual SAN", ja: "仮想 SAN"}
type.sas: {en: "SAS", ja: "SAS"}
type.smb3: {en: "SMB 3", ja: "SMB 3"}
type.block: {en: "block storage (Fibre Channel or SAS) for the file server", ja: "ファイル サーバー用のブロック ストレージ (FC または SAS 接続)"}
type.1g: {en: "1 Gbps", ja: "1 Gbps"}
type.10g: {en: "10 Gbps", ja: "10 Gbps"}
type.25g: {en: "25 Gbps", ja: "25 Gbps"}
type.10g-rdma: {en: "10 Gbps with RDMA", ja: "10 Gbps (RDMA 対応)"}
type.25g-rdma: {en: "25 Gbps with RDMA", ja: "25 Gbps (RDMA 対応)"}
type.disk: {en: "small shared disk", ja: "小容量の共有ディスク"}
type.cloud: {en: "Azure storage account", ja: "Azure ストレージ アカウント"}
type.file-share: {en: "file share outside these hosts", ja: "ホスト以外の機器上のファイル共有"}
type.usb-share: {en: "file share on a NAS or router", ja: "NAS またはルーター上のファイル共有"}
type.third-place: {en: "file share at a third location", ja: "第 3 の拠点のファイル共有"}
type.alternate-share: {en: "alternate share for the site failover of a DAG", ja: "DAG の切り替えに使用する代替のファイル共有"}
type.witness: {en: "witness server", ja: "ファイル共有監視のサーバー"}
type.azure: {en: "in Azure", ja: "Azure 上"}
type.whole: {en: "one for each VM", ja: "仮想マシンごとに専有"}
type.shared: {en: "shared by VMs", ja: "複数の仮想マシンで共有"}
detail.processors: {en: "{value} cores", ja: "{value}コア"}
detail.installed: {en: "{value} GB of memory", ja: "メモリ {value} GB"}
detail.for-machines: {en: "{value} GB of memory for VMs plus the host's own", ja: "仮想マシン用メモリ {value} GB (ホスト用は別途)"}
detail.bays: {en: "at least {value} data drive bays", ja: "データ用ドライブ ベイ {value} 個以上"}
detail.cache-tb: {en: "{value} TB in total per host", ja: "ホストあたり合計 {value} TB"}
detail.drive-tb: {en: "{value} TB", ja: "{value} TB"}
detail.per-host: {en: "{value} per host", ja: "ホストあたり{value}台"}
detail.source-hosts: {en: "source hosts: {value}", ja: "複製元のホスト{value}台"}
detail.flash: {en: "SSD or NVMe", ja: "SSD または NVMe"}
detail.hard-disks: {en: "HDD with a flash cache", ja: "フラッシュ キャッシュ付きの HDD"}
detail.per-array: {en: "{value} TB in each", ja: "装置あたり {value} TB"}
detail.iops: {en: "for {value} IOPS at the site", ja: "サイト全体で {value} IOPS"}
detail.replicating: {en: "with replication", ja: "レプリケーション機能付き"}
detail.active-active: {en: "writable at both locations", ja: "アクティブ/アクティブ構成に対応"}
detail.in-host: {en: "in host {value}", ja: "{value} 号機に搭載"}
detail.in-hosts: {en: "in hosts {value}", ja: "{value} 号機に搭載"}
detail.per-copy: {en: "{value} TB in each host that holds a copy", ja: "コピーを保持するホストごとに {value} TB"}
detail.for-mirror: {en: "for the mirror links of the virtual SAN, on top of the servers' other ports", ja: "仮想 SAN のミラー用 (サーバーのほかのポートとは別)"}
detail.outside-hosts: {en: "outside the hosts that hold a copy", ja: "コピーを保持するホストの外部に設置"}
detail.at-third-place: {en: "at a third location", ja: "第 3 の拠点に設置"}
detail.reservations: {en: "with SCSI-3 persistent reservations", ja: "SCSI-3 の永続的予約に対応"}
detail.array-ports: {en: "{value} host ports", ja: "ホスト接続用 {value} ポート"}
detail.to: {en: "to {value}", ja: "{value}向け"}
detail.for-hosts: {en: "for the hosts", ja: "ホスト用"}
detail.for-guests: {en: "for guests", ja: "ゲスト用"}
detail.for-storage: {en: "for the storage system", ja: "ストレージ装置への接続用"}
detail.for-small-server: {en: "for the small server", ja: "小型サーバー用"}
detail.for-controller: {en: "for a domain controller", ja: "ドメイン コントローラー用"}
detail.for-shares: {en: "for witness shares", ja: "クォーラム監視の共有用"}
detail.for-controller-and-shares: {en: "for a domain controller and witness shares", ja: "ドメイン コントローラーとクォーラム監視の共有を兼用"}
detail.for-controller-and-shares-in-vms: {en: "for a domain controller and witness shares in two VMs", ja: "ドメイン コントローラーとクォーラム監視の共有を仮想マシン 2 台で稼働"}
detail.smb-signing: {en: "SMB 2 or later with SMB signing", ja: "SMB 2 以降と SMB 署名に対応"}
detail.single-array: {en: "redundant power supplies, support contract", ja: "電源冗長構成、保守契約付き"}
detail.for-file-server: {en: "for the file server", ja: "ファイル サーバー用"}
detail.with-backup: {en: "kept off site with the backup", ja: "バックアップとともに遠隔地に保管"}
detail.azure-needs: {en: "needs a Recovery Services vault, a target network and access for users (VPN or ExpressRoute)", ja: "Recovery Services コンテナー、復旧先の仮想ネットワーク、利用者の接続経路 (VPN または ExpressRoute) が別途必要"}
detail.with-vpn: {en: "a Windows Server VM that always runs, with a VPN gateway and a site-to-site VPN", ja: "常時稼働の Windows Server 仮想マシン、VPN ゲートウェイとサイト間 VPN を含む"}
detail.building: {en: "building {value}", ja: "建物 {value}"}
detail.in-building: {en: "in {value}", ja: "{value}に設置"}
detail.workload: {en: "for {value}", ja: "{value}用"}
detail.vcpus: {en: "{value} vCPUs", ja: "{value} vCPU"}
detail.memory: {en: "{value} GB of memory", ja: "メモリ {value} GB"}
detail.disk: {en: "{value} GB of disk", ja: "ディスク {value} GB"}
detail.assurance: {en: "with Software Assurance", ja: "ソフトウェア アシュアランス付き"}
brief.server: {en: "{n} servers", ja: "サーバー{n}台"}
brief.server.one: {en: "{n} server", ja: "サーバー{n}台"}
brief.gpu: {en: "{n} GPUs", ja: "GPU {n} 基"}
brief.gpu.one: {en: "{n} GPU", ja: "GPU {n} 基"}
brief.drive: {en: "{n} drives", ja: "ドライブ{n}台"}
brief.drive.one: {en: "{n} drive", ja: "ドライブ{n}台"}
brief.host-capacity: {en: "{n} of internal storage", ja: "内蔵ストレージ{n}"}
brief.storage-system: {en: "{n} storage systems", ja: "ストレージ装置{n}台"}
brief.storage-system.one: {en: "{n} storage system", ja: "ストレージ装置{n}台"}
brief.file-server: {en: "{n} file servers", ja: "ファイル サーバー{n}台"}
brief.file-server.one: {en: "{n} file server", ja: "ファイル サーバー{n}台"}
brief.array-capacity: {en: "{n} of usable storage", ja: "実効容量{n}"}
brief.azure-instance.one: {en: "Azure Site Recovery for {n} VM", ja: "Azure Site Recovery {n} 台分"}
brief.replication-licence: {en: "replication licences", ja: "筐体間ミラーのライセンス"}
brief.arbiter: {en: "an arbiter for the storage", ja: "ストレージのアービター"}
brief.storage-software: {en: "virtual SAN software for {n} hosts", ja: "仮想 SAN ソフトウェア (ホスト{n}台分)"}
brief.replication-software: {en: "replication software for {n} VMs", ja: "複製ソフトウェア (仮想マシン{n}台分)"}
brief.replication-software.one: {en: "replication software for {n} VM", ja: "複製ソフトウェア (仮想マシン{n}台分)"}
brief.upgrade: {en: "upgrades of existing equipment", ja: "既設機器の増強"}
upgrade.site: {en: "{what} ({site})", ja: "{what} ({site})"}
upgrade.link: {en: "{what}", ja: "{what}"}
upgrade.workload: {en: "{what}", ja: "{what}"}
upgrade.hosts: {en: "{count} hosts", ja: "ホスト{count}台"}
upgrade.hosts.1: {en: "1 host", ja: "ホスト 1 台"}
upgrade.host_installed_memory: {en: "memory for {hosts} at {site} (to {value} GB)", ja: "{site}の{hosts}分の増設メモリ (増設後 {value} GB)"}
upgrade.host_memory: {en: "memory for {hosts} at {site} (to {value} GB for VMs)", ja: "{site}の{hosts}分の増設メモリ (増設後の仮想マシン用 {value} GB)"}
upgrade.host_cores: {en: "processors for {hosts} at {site} (to {value} cores)", ja: "{site}の{hosts}分のプロセッサ (増強後 {value} コア)"}
upgrade.host_sockets: {en: "processors for {hosts} at {site} (to {value} per host)", ja: "{site}の{hosts}分のプロセッサ (増強後 {value} 個)"}
upgrade.host_release: {en: "{value} for {hosts} at {site}", ja: "{site}の{hosts}分の{value}"}
upgrade.host_edition: {en: "Windows Server {value} licences for {site}", ja: "{site}の Windows Server {value} のライセンス"}
upgrade.sql_edition: {en: "SQL Server {value} licences for {site}", ja: "{site}の SQL Server {value} のライセンス"}
upgrade.host_count: {en: "servers for {site} (to {value} hosts)", ja: "{site}のサーバー (増設後 {value} 台)"}
upgrade.adapters: {en: "network ports for {hosts} at {site} (to {value} per host)", ja: "{site}の{hosts}分の NIC (増設後 {value} ポート)"}
upgrade.adapters.added: {en: "{added} network ports for {each} at {site}", ja: "{site}の{each}分の NIC (1 台あたり {added} ポート)"}
upgrade.adapters.added.1: {en: "1 network port for {each} at {site}", ja: "{site}の{each}分の NIC (1 台あたり 1 ポート)"}
upgrade.adapters_speed: {en: "network adapters for {hosts} at {site} ({value})", ja: "{site}の{hosts}分の NIC ({value})"}
upgrade.s2d.network: {en: "S2D network adapters for {hosts} at {site} ({value})", ja: "{site}の{hosts}分の S2D 用 NIC ({value})"}
upgrade.s2d.drives: {en: "drives for {hosts} at {site} (to {value} per host)", ja: "{site}の{hosts}分のドライブ (増設後は 1 台あたり {value} 台)"}
upgrade.s2d.drive_gb: {en: "drives of {value} GB for {hosts} at {site}", ja: "{site}の{hosts}分の {value} GB ドライブ"}
upgrade.s2d.media: {en: "drives for {site} ({value})", ja: "{site}のドライブ ({value})"}
upgrade.switches: {en: "switches for {site} (to {value})", ja: "{site}のスイッチ (増設後 {value} 台)"}
upgrade.switches.added: {en: "{added} switches for {site}", ja: "{site}のスイッチ {added} 台"}
upgrade.switches.added.1: {en: "1 switch for {site}", ja: "{site}のスイッチ 1 台"}
upgrade.volume_gb: {en: "disk space at {site} (to {value} usable)", ja: "{site}の増設ディスク (増設後の実効容量{value})"}
upgrade.clusters.plan: {en: "equipment for the changed clusters at {site}", ja: "{site}のクラスター構成の変更に伴う機器"}
upgrade.places.replicated_tb: {en: "mirrored storage at {site} (to {value} TiB)", ja: "{site}のミラー用ストレージ (増設後 {value} TiB)"}
upgrade.offsite.azure_mbps: {en: "a faster WAN link from {site} to Azure ({value} Mbps)", ja: "{site}から Azure への回線の増速 ({value} Mbps)"}
brief.campus-link: {en: "a link between the two locations", ja: "建物間の回線"}
brief.switch: {en: "{n} switches", ja: "スイッチ{n}台"}
brief.switch.one: {en: "{n} switch", ja: "スイッチ{n}台"}
brief.load-balancer: {en: "{n} load balancers", ja: "ロード バランサー{n}台"}
brief.load-balancer.one: {en: "{n} load balancer", ja: "ロード バランサー{n}台"}
brief.small-server: {en: "{n} small servers", ja: "小型サーバー{n}台"}
brief.small-server.one: {en: "{n} small server", ja: "小型サーバー{n}台"}
brief.witness: {en: "{n} quorum witnesses", ja: "クォーラム監視 {n} 式"}
brief.witness.one: {en: "a quorum witness", ja: "クォーラム監視 1 式"}
brief.witness-nas: {en: "{n} small NAS devices", ja: "小型 NAS {n}台"}
brief.witness-nas.one: {en: "{n} small NAS", ja: "小型 NAS {n}台"}
brief.usb-server: {en: "{n} USB device servers", ja: "USB デバイス サーバー{n}台"}
brief.usb-server.one: {en: "{n} USB device server", ja: "USB デバイス サーバー{n}台"}
brief.line: {en: "WAN bandwidth of {n}", ja: "回線帯域{n}"}
brief.backup-capacity: {en: "{n} of off-site backup", ja: "遠隔地バックアップ{n}"}
brief.azure-instance: {en: "Azure Site Recovery for {n} VMs", ja: "Azure Site Recovery {n} 台分"}
brief.azure-controller: {en: "{n} domain controllers in Azure with their VPNs", ja: "Azure のドメイン コントローラー{n}台 (VPN を含む)"}
brief.azure-controller.one: {en: "{n} domain controller in Azure with its VPN", ja: "Azure のドメイン コントローラー{n}台 (VPN を含む)"}
brief.new-machine: {en: "{n} new VMs", ja: "追加の仮想マシン{n}台"}
brief.new-machine.one: {en: "{n} new VM", ja: "追加の仮想マシン{n}台"}
brief.windows-licence: {en: "{n} core licences of Windows Server {edition}", ja: "Windows Server {edition} {n} コア分"}
brief.sql-licence: {en: "{n} core licences of SQL Server {edition}", ja: "SQL Server {edition} {n} コア分"}
buy.unsized.host-capacity: {en: "internal storage for the hosts", ja: "ホストの内蔵ストレージ"}
buy.unsized.backup-capacity: {en: "an off-site backup", ja: "遠隔地バックアップ"}
buy.arrays: {en: "{n} storage systems with {tb} TB in all", ja: "ストレージ装置{n}台 (計 {tb} TB)"}
buy.arrays.one: {en: "a storage system of {tb} TB", ja: "ストレージ装置 1 台 ({tb} TB)"}
buy.arrays.unsized: {en: "{n} storage systems", ja: "ストレージ装置{n}台"}
buy.arrays.unsized.one: {en: "a storage system", ja: "ストレージ装置 1 台"}
buy.line: {en: "{n} WAN links for replication", ja: "複製用の回線{n}式"}
buy.line.one: {en: "a WAN link for replication", ja: "複製用の回線"}
buy.line.faster: {en: "a faster WAN link from {site} to {to} ({mbps} Mbps)", ja: "{site}から{to}への回線の増速 ({mbps} Mbps)"}
buy.isolated: {en: "{what} (offline or immutable)", ja: "{what} (オフラインまたは変更不可)"}
buy.isolated.proposed: {en: "{what} (immutable)", ja: "{what} (変更不可)"}
buy.cores: {en: "{n}", ja: "{n}コア分"}
buy.windows-licence: {en: "{n} of Windows Server {edition}", ja: "Windows Server {edition} {n}"}
buy.sql-licence: {en: "{n} of SQL Server {edition}", ja: "SQL Server {edition} {n}"}
buy.with-assurance: {en: "{licences} with Software Assurance", ja: "{licences} (ソフトウェア アシュアランス付き)"}
buy.licences: {en: "core licences: {licences}", ja: "{licences}"}
buy.last: {en: "{one}, and {other}", ja: "{one}、{other}"}
name.drive: {en: "Drive", ja: "ドライブ"}
name.cache-drive: {en: "Cache drive", ja: "キャッシュ ドライブ"}
name.gpu: {en: "GPU", ja: "GPU"}
name.host-capacity: {en: "Internal storage of the hosts", ja: "ホストの内蔵ストレージ"}
name.replication-licence: {en: "Replication licence", ja: "筐体間ミラーのライセンス"}
name.storage-software: {en: "Virtual SAN software", ja: "仮想 SAN ソフトウェア"}
name.replication-software: {en: "Replication software", ja: "複製ソフトウェア"}
name.load-balancer: {en: "Load balancer", ja: "ロード バランサー"}
name.witness: {en: "File share for the witness", ja: "クォーラム監視用の共有"}
name.witness.disk: {en: "Disk for the witness", ja: "クォーラム監視用のディスク"}
name.witness.cloud: {en: "Cloud witness", ja: "クラウド監視"}
name.line: {en: "WAN link for replication", ja: "複製用の回線"}
name.campus-link: {en: "Link between the two locations", ja: "建物間の回線"}
name.backup-capacity: {en: "Off-site backup", ja: "遠隔地バックアップ"}
name.azure-instance: {en: "Azure Site Recovery, per VM", ja: "Azure Site Recovery"}
name.azure-capacity: {en: "Azure storage", ja: "Azure ストレージ"}
product.windows-licence: {en: "Windows Server {edition}", ja: "Windows Server {edition}"}
product.sql-licence: {en: "SQL Server {edition}", ja: "SQL Server {edition}"}
spec.licence: {en: "core licence", ja: "コア ライセンス"}
spec.licence.assurance: {en: "core licence with Software Assurance", ja: "コア ライセンス (ソフトウェア アシュアランス付き)"}
spec.processors: {en: "{sockets} × {each} cores", ja: "{each} コア × {sockets} CPU"}
spec.processors.one: {en: "{sockets} × {each} cores", ja: "{each} コア ({sockets} CPU)"}
spec.line: {en: "{speed}, to {site}", ja: "{speed}、{site}向け"}
spec.line.unsized: {en: "bandwidth to be sized", ja: "帯域幅は未算定"}
spec.local: {en: "usable capacity after RAID", ja: "RAID 構成後の実効容量"}
spec.s2d: {en: "usable capacity of the S2D pool", ja: "S2D のプールの実効容量"}
spec.virtual-san: {en: "usable after RAID, for all copies of the virtual SAN", ja: "仮想 SAN の全コピー分の実効容量 (RAID 構成後)"}
spec.plus-mirror: {en: "plus the mirror ports of the virtual SAN", ja: "仮想 SAN のミラー用ポートは別途"}
spec.load-balancer: {en: "to direct the clients of {names} to a server that is running", ja: "{names}への接続の振り分け用"}
spec.each-cluster: {en: "one for each cluster", ja: "クラスターごとに 1 つ"}
spec.always.gpu: {en: "model not chosen", ja: "機種は未選定"}
spec.always.cache-drive: {en: "SSD or NVMe", ja: "SSD または NVMe"}
spec.always.storage-system: {en: "redundant controllers", ja: "コントローラー冗長構成"}
spec.always.replication-licence: {en: "one for each storage system", ja: "ストレージ装置ごとに 1 式"}
spec.always.arbiter: {en: "a small server, VM or cloud service by the vendor's terms, which both sides reach; not the witness of the cluster", ja: "ベンダーが指定する小規模なサーバー、仮想マシン、またはクラウド サービス (両側から接続でき、クラスターのクォーラム監視とは別のもの)"}
spec.always.storage-software: {en: "counted in hosts; the vendor's licence unit is to be confirmed", ja: "数量はホストの台数 (ライセンスの単位はベンダーに要確認)"}
spec.always.replication-software: {en: "counted in protected VMs; the vendor's licence unit, management server and restore points are to be confirmed", ja: "数量は保護する仮想マシンの台数 (ライセンスの単位、管理サーバー、復元ポイントの容量はベンダーに要確認)"}
spec.always.load-balancer: {en: "appliance or virtual", ja: "専用装置または仮想アプライアンス"}
spec.pass-through: {en: "drives attached directly or by a pass-through HBA", ja: "ドライブは直結またはパススルー HBA で接続"}
spec.power-loss: {en: "SSDs with power-loss protection", ja: "SSD は電源喪失保護付き"}
spec.replica-logs: {en: "flash for the log volumes of Storage Replica", ja: "記憶域レプリカのログ用にフラッシュ領域を含む"}
spec.round-trip: {en: "a round trip of {ms} ms at most", ja: "往復遅延 {ms} ms 以下"}
spec.flash-logs: {en: "needs flash for the logs at both ends", ja: "両拠点でログ用のフラッシュ領域が必要"}
spec.measure-peak: {en: "measure the peak writes before ordering", ja: "発注前にピーク時の書き込み量を実測"}
spec.array-ports: {en: "{n} host ports ({of})", ja: "ホスト接続用 {n} ポート ({of})"}
spec.one-port: {en: "one {of} port", ja: "{of} 1 ポート"}
spec.always.usb-server: {en: "connects USB devices to VMs over the network", ja: "USB デバイスをネットワーク経由で仮想マシンに接続"}
spec.always.campus-link: {en: "redundant, for the hosts' Ethernet and the mirroring, as fast as their ports", ja: "冗長構成、ホストのイーサネット通信とミラー用、各ポートと同じ速度"}
spec.always.azure-capacity: {en: "room for the replicas", ja: "レプリカ用の容量"}
place.file-share: {en: "on a server outside the cluster", ja: "クラスター外のサーバーに設置"}
place.file-share.for-guests: {en: "outside the hosts", ja: "ホスト以外の機器に設置"}
place.usb-share: {en: "on a NAS or router", ja: "NAS またはルーターに設置"}
place.third-place: {en: "at a third location", ja: "第 3 の拠点に設置"}
place.disk: {en: "small LUN on the shared storage", ja: "共有ストレージ上の小容量の LUN"}
place.disk.for-guests: {en: "small disk on the storage that the guests share", ja: "ゲスト間で共有する小容量のディスク"}
covers.hosts: {en: "for all cores of {n} hosts", ja: "ホスト{n}台の全コア分"}
covers.hosts.one: {en: "for all cores of {n} host", ja: "ホスト{n}台の全コア分"}
covers.sets: {en: "{hosts}, once for every {guests} VMs on a host", ja: "{hosts} (ホスト上の仮想マシン{guests}台ごとに 1 セット)"}
covers.sql.machines: {en: "for the vCPUs of {vms}, at least {least} each", ja: "仮想マシン{vms}の vCPU 分 (1 台あたり最小{least}コア)"}
covers.sql.machines.one: {en: "for the vCPUs of {vms} (at least {least} cores)", ja: "仮想マシン{vms}の vCPU 分 (最小{least}コア)"}
covers.sql.every-host: {en: "for the vCPUs of each VM and replica, on every host that may run it", ja: "各仮想マシン (待機系を含む) の vCPU 分を、稼働しうるホストごとに計上"}
covers.sql.hosts: {en: "for all cores of the hosts that may run SQL Server", ja: "SQL Server が稼働しうるホストの全コア分"}
covers.sql.added: {en: "only for the VMs that the design adds or upgrades", ja: "本設計で追加・更新する仮想マシンの分のみ"}
covers.sql.uncovered: {en: "{counted}; ask the reseller whether the replicas on other clusters ({needed} cores) need more", ja: "{counted}。別のクラスターの待機系 ({needed} コア相当) に追加が必要かどうかは、販売店に要確認"}
covers.sql.standby: {en: "{counted}; Software Assurance covers the standby", ja: "{counted}。待機系はソフトウェア アシュアランスの特典により計上しない"}
covers.added: {en: "in addition to the existing licences", ja: "保有するライセンスへの追加分"}
share.port: {en: "{n} network ports", ja: "NIC {n} ポート"}
share.host-port: {en: "{n} × {of} ports", ja: "{of} {n} ポート"}
share.hba-port: {en: "{n} {of} ports", ja: "{of} {n} ポート"}
share.switch-port.of-speed: {en: "{n} ports at {of}", ja: "{of} × {n} ポート"}
share.switch-port.of-speed.one: {en: "1 port at {of}", ja: "{of} × 1 ポート"}
share.open-speed: {en: "a speed to be confirmed", ja: "速度未定"}
share.switch-port.one: {en: "at least 1 port", ja: "1 ポート以上"}
share.switch-port: {en: "at least {n} ports", ja: "{n} ポート以上"}
share.array-capacity: {en: "{n} TB usable", ja: "実効 {n} TB"}
share.array-capacity.at-least: {en: "at least {n} TB usable", ja: "実効 {n} TB 以上"}
share.array-capacity.unsized: {en: "capacity to be sized", ja: "容量は未算定"}
share.type.10g-rdma: {en: "10 Gbps RDMA", ja: "10 Gbps (RDMA 対応)"}
share.type.25g-rdma: {en: "25 Gbps RDMA", ja: "25 Gbps (RDMA 対応)"}
at-site: {en: "{quantity} at {site}", ja: "{site}に{quantity}"}
at-each: {en: "{quantity} each at {site}", ja: "{site}に各{quantity}"}
part.servers: {en: "servers", ja: "サーバー"}
part.storage: {en: "storage", ja: "ストレージ"}
part.switches: {en: "Ethernet switches", ja: "イーサネット スイッチ"}
part.windows_licences: {en: "Windows Server licences", ja: "Windows Server のライセンス"}
part.sql_licences: {en: "SQL Server licences", ja: "SQL Server のライセンス"}
part.array: {en: "storage system", ja: "ストレージ装置"}
part.storage-switch: {en: "Fibre Channel switches", ja: "FC スイッチ"}
part.replication-licence: {en: "replication licence", ja: "レプリケーション ライセンス"}
part.arbiter: {en: "arbiter of the storage", ja: "ストレージのアービター"}
part.storage-software: {en: "virtual SAN software", ja: "仮想 SAN ソフトウェア"}
part.replication-software: {en: "replication software", ja: "複製ソフトウェア"}
part.load-balancer: {en: "load balancer", ja: "ロード バランサー"}
part.gpu: {en: "GPUs", ja: "GPU"}
part.file-server: {en: "file server", ja: "ファイル サーバー"}
part.usb-server: {en: "USB device server", ja: "USB デバイス サーバー"}
part.small-server: {en: "server outside the cluster", ja: "クラスター外のサーバー"}
part.witness-nas: {en: "NAS or router for the witness", ja: "クォーラム監視用の NAS またはルーター"}
part.witness: {en: "witness", ja: "クォーラム監視"}
part.line.site: {en: "WAN link to {site}", ja: "{site}への回線"}
part.line.azure: {en: "WAN link to Azure", ja: "Azure への回線"}
part.line.third-place: {en: "WAN link to the witness at the third location", ja: "第 3 の拠点のクォーラム監視への回線"}
part.line.buildings: {en: "link between the buildings", ja: "建物間の回線"}
part.backup: {en: "off-site backup", ja: "遠隔地バックアップ"}
part.azure: {en: "Azure subscription", ja: "Azure のサブスクリプション"}
part.azure-controller: {en: "domain controller in Azure", ja: "Azure のドメイン コントローラー"}
note.owned: {en: "The design uses the existing {parts}.", ja: "{parts}は、既設のものを使用する。"}
note.not-known: {en: "The list does not include the {parts}; check what exists before ordering.", ja: "{parts}は調達品に含まない。発注前に有無を確認する。"}
note.file-server: {en: "The size of the file servers is a starting value, not worked out from the load.", ja: "ファイル サーバーの仕様は目安であり、負荷から算定した値ではない。"}
note.small-server.controller: {en: "The small server adds one domain controller outside the cluster. Microsoft recommends two outside it; we propose one to save cost.", ja: "小型サーバーで、クラスター外のドメイン コントローラーを 1 台追加する。Microsoft はクラスター外に 2 台を推奨しているが、費用との兼ね合いで 1 台とする。"}
note.azure-controller: {en: "The domain controller in Azure always runs, and serves the domain after a disaster; a replica in Site Recovery is for test failovers. The VPN needs a suitable router or firewall at the site, which is not listed.", ja: "Azure のドメイン コントローラーは常時稼働させ、被災後の認証に使用する。Site Recovery のレプリカはテスト フェールオーバー用である。サイト側には VPN に対応するルーターまたはファイアウォールが必要であるが、調達品一覧には含まない。"}
note.small-server.shares: {en: "A small server holds the witness shares; an existing Windows server outside the cluster would also do.", ja: "クォーラム監視用の共有は、小型サーバーに置く。クラスター外に既設の Windows サーバーがあれば、それで代用できる。"}
note.small-server.controller-and-shares: {en: "The same server holds the witness shares.", ja: "クォーラム監視用の共有も、同じサーバーに置く。"}
note.small-server.controller-and-shares-in-vms: {en: "The same server holds the witness shares in a second VM, so that Exchange does not administer the domain controller.", ja: "Exchange にドメイン コントローラーの管理者権限を与えないよう、クォーラム監視用の共有は、同じサーバー上の別の仮想マシンに置く。"}
note.usb-server: {en: "The USB devices of {names} are connected through a USB device server. With more than one such server, each needs its own set of devices.", ja: "{names}の USB デバイスは、USB デバイス サーバー経由で接続する。デバイス サーバーが複数ある場合は、USB デバイスもそれぞれに必要である。"}
backup: {en: "Backup", ja: "バックアップ"}
witnesses: {en: "Witness shares and disks", ja: "クォーラム監視用の共有とディスク"}
witnesses.about: {en: "The witnesses {table} are configured, not bought.", ja: "表 {table} のクォーラム監視は、調達品ではなく、構築時に設定する。"}
note.backup.size: {en: "The repository protects {data} TB with any planned growth. Before compression, it needs {full} TB for a full backup with its merging, and {changes} TB for daily changes and logs.", ja: "保護対象は {data} TB (増加の計画を含む) である。圧縮前の必要量は、フル バックアップとその統合用に {full} TB、日々の変更分とログに {changes} TB となる。"}
note.backup.size.with-old: {en: "The repository protects {data} TB with any planned growth. Before compression, it needs {full} TB for a full backup with its merging, {changes} TB for daily changes and logs, and {old} TB for older full backups.", ja: "保護対象は {data} TB (増加の計画を含む) である。圧縮前の必要量は、フル バックアップとその統合用に {full} TB、日々の変更分とログに {changes} TB、長期保持のフル バックアップに {old} TB となる。"}
note.backup.estimate: {en: "The backup repository's capacity is an estimate, with room to merge a full backup, a compression of {ratio}:1 and {free} % free space; double it for data that does not compress.", ja: "バックアップ保存先の容量は、フル バックアップの合成用の領域を含め、圧縮率 {ratio}:1、空き容量 {free}% とした概算である。圧縮できないデータでは、2 倍の容量が必要である。"}
note.backup.change: {en: "Backups are sized for a daily change of {percent} % ({database} % for databases), within the assumed range of {least} to {most} %; measure it before ordering.", ja: "1 日の変更量は、仮定した {least}～{most} % の範囲のうち {percent} % (データベースは {database} %) でバックアップを見積もる。発注前に実測して確認する。"}
note.backup.longer: {en: "For {names}, monthly full backups are kept for {days} days.", ja: "{names}は、月次のフル バックアップを{days}日間保持する。"}
note.backup.longer.yearly: {en: "For {names}, monthly full backups are kept for a year, and yearly ones for {days} days.", ja: "{names}は、月次のフル バックアップを 1 年間、年次のものを{days}日間保持する。"}
note.backup.left-out: {en: "The repository has no room for {names}, for which no restore is required.", ja: "{names}は復元の対象外のため、容量に含まない。"}
note.backup.added-vms: {en: "The repository is sized to hold the data of {names} once, without the VMs that we add.", ja: "保存先の容量には、{names}のデータを 1 組だけ見込んでおり、追加する仮想マシンの分は含まない。"}
note.backup.apart: {en: "Keep the repository and the backup server outside the hosts and their storage, with accounts of their own.", ja: "保存先とバックアップ サーバーは、ホストとそのストレージの外部に置き、専用のアカウントで管理する。"}
note.backup.rate: {en: "The proposed throughput is what the RTOs need plus {margin} %, and at least {least} MB/s. Confirm it by a timed restore.", ja: "提案する復元速度は、RTO の達成に必要な値に {margin}% を加えたもので、{least} MB/s を下限とする。復元の所要時間を実測して確認する。"}
note.backup.lost-with-site: {en: "The repository is lost with the site, and no copy of it is kept elsewhere.", ja: "保存先はサイトの被災時に失われ、遠隔地のコピーもない。"}
note.backup.copy: {en: "The backups are copied to new storage at {site}, outside its hosts.", ja: "バックアップは、{site}に新設する専用の保存先へコピーする。"}
note.backup.copy.third-place: {en: "The backups are copied to new storage at a third location or in the cloud.", ja: "バックアップは、第 3 の拠点またはクラウドに新設する保存先へコピーする。"}
note.backup.copy.no-second-site: {en: "A second site was specified for them, but none can be reached.", ja: "保存先には別のサイトが指定されているが、接続できるサイトがない。"}
note.backup.copy-schedule: {en: "A copy is sent every {hours} h; with its transfer, it is at most {age} h old.", ja: "コピーは {hours} 時間ごとに行う。転送時間を含めると、最大で {age} 時間前のデータになる。"}
note.backup.copy-line: {en: "Copying a site's backups takes about {mbps} Mbps; the order does not include this bandwidth.", ja: "バックアップのコピーには、サイトあたり約 {mbps} Mbps を使用する。この帯域は調達品に含まない。"}
note.backup.capped: {en: "For {names}, the retention of the tier is capped at {days} days, the default tombstone lifetime; an older backup of the directory cannot be used.", ja: "{names}は、復元できる期間を、廃棄 (Tombstone) の有効期間の既定値である{days}日に短縮する。これより古いディレクトリのバックアップは使用できない。"}
note.backup.logs: {en: "For {names}, the log is backed up to the repository every {minutes} min.", ja: "{names}は、{minutes}分ごとにログを保存先へバックアップする。"}
note.backup.logs.proposed: {en: "For {names}, a log backup to the repository every {minutes} min is proposed.", ja: "{names}は、{minutes}分ごとにログを保存先へバックアップする (提案)。"}
note.backup.log-backups-shorten-the-loss: {en: "Have the vendor confirm how the log is backed up.", ja: "ログのバックアップ方法は、ベンダーに確認する。"}
note.backup.sql-log-backups-need-a-recovery-model: {en: "Set the SQL Server databases to the full recovery model.", ja: "SQL Server のデータベースは、完全復旧モデルに設定する。"}
note.backup.oracle-log-backups-need-archivelog: {en: "Run Oracle Database in ARCHIVELOG mode.", ja: "Oracle Database は、ARCHIVELOG モードに設定する。"}
note.backup.exchange-logs-are-backed-up-less-often: {en: "Exchange needs incremental backups by a product that supports it. Have its vendor confirm that circular logging has to be off.", ja: "Exchange には、対応製品による増分バックアップが必要である。循環ログの無効化の要否は、製品のベンダーに確認する。"}
note.backup.log-shipping: {en: "For {names}, only the job of log shipping may back up the log; copy its files to the repository.", ja: "{names}のログ バックアップはログ配布のジョブだけで取得し、そのファイルを保存先にコピーする。"}
note.backup.replay: {en: "The restore time includes applying the logs of one interval between backups, at an assumed {rate} MB/s.", ja: "復元時間には、バックアップ 1 間隔分のログの適用 ({rate} MB/s と仮定) を含む。"}
note.backup.new-host: {en: "A replacement host is not on the order list. Agree with a supplier that one is ready within {hours} h, weekends included.", ja: "代替のホストは、調達品に含まない。休日を含めて{hours}時間以内に用意できるよう、調達先と事前に取り決める。"}
note.shared-disks: {en: "For {names}, the shared disks count once. They are taken to be all but {system} GB of a node's disks.", ja: "{names}の共有ディスクは、1 回だけ計上する。ノードのディスクのうち、{system} GB を除いた分を共有ディスクとみなす。"}
note.direct-disks: {en: "For {names}, the storage of the guests needs {size} GB for the shared disks. The hosts' volumes do not hold them.", ja: "{names}の共有ディスク ({size} GB) は、ホストのボリュームではなく、ゲスト用のストレージに確保する。"}
note.attached: {en: "The hosts keep their VMs on the existing storage system, each on volumes of its own.", ja: "仮想マシンは、既設のストレージ装置上にホストごとのボリュームを作成して格納する。"}
note.round-robin: {en: "For {names}, DNS round robin can replace the load balancers, but it does not notice a failed broker.", ja: "{names}では、ロード バランサーの代わりに DNS ラウンド ロビンも使用できるが、ブローカーの障害は検知できない。"}
note.gpu.whole: {en: "For {names}, each VM needs a GPU, also after a restart on another host. The model and memory of the GPUs are not sized; check that the servers can hold them.", ja: "{names}には仮想マシンごとに GPU が必要であり、別のホストで再起動する場合は、そのホストにも空きが必要である。GPU の機種とメモリは算定していない。サーバーに搭載できることを確認する。"}
note.gpu.shared: {en: "For {names}, every host needs the same GPU. Its model, memory and partitions are not sized, so one for each host is the minimum.", ja: "{names}のため、全ホストに同じ GPU が必要である。機種、メモリ、パーティション数は算定していないため、ホストあたり 1 枚は最小値である。"}
note.extended: {en: "This site keeps the extended replica of {names} (extended replication), and its hosts have to be able to run it.", ja: "このサイトには、{names}の拡張レプリケーションのレプリカを置く。ホストには、そのレプリカを起動できる容量が必要である。"}
note.extended-not-exempt: {en: "These hosts keep extended replicas. They are licensed in full; ask the reseller whether Software Assurance exempts them.", ja: "拡張レプリケーションの複製先であるため、ライセンスを通常どおり計上する。ソフトウェア アシュアランスで不要になるかは、販売店に確認する。"}
note.reused: {en: "Reused vSphere hosts ({hosts}) are not ordered.", ja: "再利用する vSphere ホスト{hosts}台は調達しない。"}
note.reused.free: {en: "The remaining vSphere hosts ({hosts}) are not used: they become free, and get no licences.", ja: "残りの vSphere ホスト{hosts}台は使用しないため、移行後は余剰となる。ライセンスも計上しない。"}
note.reused.not-small: {en: "We order a small server rather than use one of them, because they may have to run vSphere until the move is complete, and every core above {cores} would need a further licence.", ja: "これらを転用せずに小型サーバーを調達するのは、移行が完了するまで vSphere で使用する可能性があり、{cores} コアを超える分のライセンスも追加で必要になるためである。"}
note.reused.not-elsewhere: {en: "We do not plan them for another site, because they may have to run vSphere until the move is complete. If that site can wait, moving them there would save new hosts.", ja: "これらは移行が完了するまで vSphere で使用する可能性があるため、ほかのサイトへの転用は計画していない。そのサイトの構築を移行後にできる場合は、移設すれば新規のホストを減らせる。"}
note.reused.as-signed: {en: "The list stays as it was approved, for another host size than they have.", ja: "この一覧は承認時のままであり、再利用するホストの実際の仕様とは異なる仕様で算定している。"}
note.typical: {en: "For {names}, the sizes equal the typical starting values. Confirm them before ordering.", ja: "{names}のサイズは、目安の初期値と同じである。発注前に確認すること。"}
note.whole-vms: {en: "A VM cannot span standalone hosts, so each host needs {size} TB.", ja: "仮想マシンは複数のスタンドアロン ホストにまたがって配置できないため、各ホストに {size} TB が必要である。"}
note.moves: {en: "Another {size} TB stay free, so that the other hosts can take the disks of a host in maintenance.", ja: "さらに、保守するホストの仮想ディスクをほかのホストで受け入れるため、{size} TB の空きを確保する。"}
note.bulk: {en: "Most of the space holds files or other bulk data, so it is ordered as hard disks with a flash cache. Have the supplier confirm that the busy VMs get enough flash.", ja: "容量の大半はファイルなどの大容量データであるため、フラッシュ キャッシュ付きの HDD を調達する。負荷の高い仮想マシンに十分なフラッシュがあることは、販売元に確認する。"}
note.bulk-apart: {en: "The space for files and other bulk data is ordered as hard disks with a flash cache. Put the databases and the other VMs on volumes of the remaining space, which is flash.", ja: "ファイルなどの大容量データの領域には、フラッシュ キャッシュ付きの HDD を調達する。データベースとその他の仮想マシンは、残りのフラッシュの領域に作成したボリュームに配置する。"}
note.cache: {en: "The cache is planned at {percent} % of the capacity of the hard disks. Each TB of it takes {size} GB of a host's memory, which VMs cannot use.", ja: "キャッシュは HDD の容量の {percent} % と見込む。キャッシュ 1 TB あたり {size} GB のホストのメモリを、仮想マシン用とは別に確保する。"}
note.reserve: {en: "{percent} % of the capacity is left in reserve for the VMs whose growth is not specified.", ja: "増加率の指定がない仮想マシンに備え、容量の {percent} % を予備とする。"}
note.space: {en: "Virtual disks take {disks} TB with any planned growth, and {needed} TB with checkpoints, logs and free space.", ja: "仮想ディスク (増加の計画があれば加算) は {disks} TB、チェックポイント、ログ、空き領域を加えると {needed} TB である。"}
note.unsized: {en: "The capacity cannot be quoted until the disk size of {names} is known.", ja: "{names}はディスク容量が未記入のため、必要な容量を確定できない。"}
note.no-memory: {en: "No hosts, storage or licences are listed, because the list of VMs states no memory or no processors.", ja: "仮想マシンの一覧にメモリまたはプロセッサ数の記載がないため、ホスト、ストレージ、ライセンスは算出していない。"}
note.overcommitted: {en: "The disks are counted by the space in use. At their full size they would take {excess} TB more.", ja: "仮想ディスクは使用量で算定している。すべてが上限まで拡張すると、さらに {excess} TB が必要になる。"}
note.iops: {en: "The supplier is to confirm that the storage delivers {iops} IOPS: the sum measured for {count} of {all} VMs ({kinds}), without growth. The drives are not sized by it.", ja: "ストレージが {iops} IOPS を処理できることを、販売元に確認する。この値は仮想マシン {all} 台中 {count} 台の実測値 ({kinds}) の合計で、増加分を含まない。ドライブの構成は IOPS からは算定していない。"}
note.pool: {en: "The drives of {cluster} hold {raw} TB raw and {usable} TB usable.", ja: "{cluster}のドライブは、物理容量 {raw} TB、実効容量 {usable} TB である。"}
note.switches: {en: "Switches are assumed to have up to {ports} ports, of which a storage system takes {array}.", ja: "スイッチは最大{ports}ポート、ストレージ装置の接続は 1 台あたり{array}ポートと想定する。"}
note.switches-alone: {en: "Switches are assumed to have up to {ports} ports.", ja: "スイッチは最大{ports}ポートと想定する。"}
note.array-ports: {en: "The storage system needs {array} ports: {ports} for every {hosts} hosts. Have the vendor confirm that one system carries the load.", ja: "ストレージ装置には {array} ポート (ホスト{hosts}台ごとに {ports} ポート) を見込む。1 台で負荷を処理できるかどうかは、ベンダーに確認する。"}
note.size-limit: {en: "A cluster of {hosts} hosts is at its supported limit, so further hosts need another cluster.", ja: "ホスト{hosts}台のクラスターはサポートの上限に達しているため、ホストを追加するには別のクラスターが必要である。"}
note.size-limit.planned: {en: "A cluster of {hosts} hosts is at the size limit that we plan with, so further hosts should form another cluster.", ja: "ホスト{hosts}台のクラスターは設計上の上限に達しているため、追加するホストは別のクラスターにする。"}
note.own-line: {en: "Replication to {site} needs a new WAN link; it does not use the existing {parts}.", ja: "{site}への複製には回線を新設する。既設の{parts}は、複製には使用しない。"}
note.line-short: {en: "Copying data to {site} needs {needed} in all; the WAN link has only {stated} Mbps.", ja: "{site}へのデータ転送には合計{needed}が必要であるが、回線は {stated} Mbps である。"}
note.peak.free: {en: "Any host may come to run all Windows Server guests and replicas ({guests}), so its peak is {peak}.", ja: "Windows Server のゲストとレプリカ ({guests}台) はどのホストでも稼働しうるため、ホストあたりの最大数は{peak}台である。"}
note.peak.memory: {en: "The {guests} Windows Server guests and replicas move freely; a host's memory limits its peak to {peak}.", ja: "Windows Server のゲストとレプリカ ({guests}台) は自由に移動する。メモリ容量から、ホストあたりの最大数は{peak}台である。"}
note.peak.memory.unequal: {en: "Each host is licensed for the most Windows Server VMs that it can run: {least} on the host with the fewest, and {peak} on the host with the most.", ja: "ライセンスは、各ホストで稼働しうる Windows Server の仮想マシンの台数で数える。最も少ないホストで{least}台、最も多いホストで{peak}台である。"}
note.peak.fixed: {en: "Of {guests} Windows Server guests and replicas, those that do not move are assumed to be spread evenly, so a host's peak is {peak}.", ja: "Windows Server のゲストとレプリカ ({guests}台) のうち、移動しないものは均等に配置すると想定し、ホストあたりの最大数を{peak}台とする。"}
note.peak.placed: {en: "Each host is licensed for the Windows Server VMs placed on it: {least} on the host with the fewest, and {peak} on the host with the most. Count again if you place them differently.", ja: "ライセンスは、各ホストに配置する Windows Server の仮想マシンの台数で数える。最も少ないホストで{least}台、最も多いホストで{peak}台である。配置を変える場合は、数え直す必要がある。"}
note.host-roles: {en: "A host with roles besides Hyper-V counts as one more VM.", ja: "Hyper-V 以外の役割を持つホストは、ホスト自身も 1 台として数える。"}
note.peak.none: {en: "The hosts run no Windows Server guest, so only they themselves are licensed.", ja: "Windows Server のゲストはないため、ホスト自身のライセンスだけを数える。"}
note.minimum: {en: "Each host is counted with {cores} cores, because of minimums and pack sizes.", ja: "最小数と販売単位により、各ホストを{cores}コアとして数える。"}
note.minimum.smaller: {en: "Each smaller host is counted with {cores} cores, because of minimums and pack sizes.", ja: "最小数と販売単位により、最小仕様のホストは 1 台を{cores}コアとして数える。"}
note.cores-unknown: {en: "The hosts' cores are not specified, so the minimum of {cores} is counted.", ja: "ホストのコア数が未記入のため、最小の{cores}コアで数える。"}
note.editions: {en: "Standard needs hosts × cores × one set per {guests} guests: {sets} = {standard}; Datacenter needs {cores} = {datacenter}.", ja: "Standard はホスト数 × コア数 × セット数 (ゲスト{guests}台ごと) で {sets} = {standard}コア、Datacenter は {cores} = {datacenter}コアである。"}
note.compare-owned: {en: "Check that the existing licences cover this.", ja: "保有するライセンスで足りることを確認する。"}
note.moved-licences: {en: "The licence count assumes that {cores} Windows Server Standard core licences move from the existing hosts to the added ones. Have the reseller confirm that they may be reassigned, especially if they came with the servers. If they may not be reassigned, that many more have to be bought.", ja: "ライセンス数は、既設ホストの Windows Server Standard のうち {cores} コア分を、増設するホストに割り当て直すことを前提とする。割り当てを変更できるかどうかは、販売店に確認する (サーバーに付属していたライセンスは特に注意する)。変更できない場合は、この分も調達する必要がある。"}
note.signed-edition: {en: "Standard would cost less, but the approved order has Datacenter.", ja: "Standard のほうが安価であるが、承認済みの構成は Datacenter である。"}
note.list-prices: {en: "At list prices that is USD {standard} for Standard and USD {datacenter} for Datacenter.", ja: "米国の定価では、Standard が{standard}米ドル、Datacenter が{datacenter}米ドルである。"}
note.own-prices: {en: "At the prices entered that is {standard} for Standard and {datacenter} for Datacenter.", ja: "入力された単価では、Standard が{standard}、Datacenter が{datacenter}である。"}
note.feature.s2d: {en: "Storage Spaces Direct needs Datacenter.", ja: "記憶域スペース ダイレクトには Datacenter が必要である。"}
note.feature.guest-s2d: {en: "Storage Spaces Direct in guests needs Datacenter.", ja: "ゲスト内の記憶域スペース ダイレクトには Datacenter が必要である。"}
note.feature.storage-replica: {en: "Storage Replica without limits needs Datacenter.", ja: "記憶域レプリカを制限なく使用するには Datacenter が必要である。"}
note.feature.gpu: {en: "GPUs in a cluster need Datacenter.", ja: "クラスターで GPU を使用するには Datacenter が必要である。"}
note.stated: {en: "The edition is {edition}, which the hosts run.", ja: "エディションは、ホストに合わせて{edition}とする。"}
note.chosen: {en: "The edition is {edition}.", ja: "エディションは{edition}とする。"}
note.downgrade: {en: "The release of the hosts was not sold by core, so licences of Windows Server {release} with downgrade rights are counted.", ja: "ホストのバージョンはコア単位で販売されていないため、Windows Server {release}のライセンスをダウングレード権で使用するものとして数える。"}
note.release-unknown: {en: "The release of the hosts is not known, so licences of Windows Server {release} with downgrade rights are counted.", ja: "ホストのバージョンが未定のため、Windows Server {release}のライセンスをダウングレード権で使用するものとして数える。"}
note.newer-guests: {en: "Guests run Windows Server {release}, so the licences must be of that version although the hosts are older.", ja: "Windows Server {release}のゲストがあるため、ホストが旧バージョンでも、ライセンスはゲストのバージョンに合わせる。"}
note.activation: {en: "Automatic activation does not cover guests that are newer than their host.", ja: "ホストより新しいゲストには、仮想マシンの自動ライセンス認証を使用できない。"}
note.exempt: {en: "These hosts only receive replicas, so with Software Assurance no licence is ordered for them.", ja: "レプリカを受信するだけのホストであり、ソフトウェア アシュアランスがあるため、ライセンスは調達しない。"}
note.could-be-exempt: {en: "These hosts only receive replicas: with Software Assurance at the source they would need no licence.", ja: "レプリカを受信するだけのホストであるため、複製元にソフトウェア アシュアランスがあればライセンスは不要になる。"}
note.not-exempt: {en: "These hosts do more than receive Hyper-V replicas, so Software Assurance does not exempt them.", ja: "Hyper-V レプリカの受信専用ではないため、ソフトウェア アシュアランスがあってもライセンスは必要である。"}
note.by-machine: {en: "With Software Assurance the guests could be licensed by VM instead: {cores} cores for those that run, not counting replicas (at least {least} each), plus the hosts' own licences.", ja: "ソフトウェア アシュアランスがあれば仮想マシン単位も選択でき、その場合は稼働する仮想マシンの分として{cores}コア (レプリカを除く。1 台あたり最小{least}コア) とホスト自身のライセンスが必要である。"}
note.sql.edition.stated: {en: "The edition for {names} is {edition}.", ja: "{names}は、{edition}とする。"}
note.sql.edition.suffices: {en: "For {names}, {edition} supports this design; check that the applications need no other edition.", ja: "{names}の構成は、{edition}で実現できる。アプリケーションに必要な機能は別途確認する。"}
note.sql.edition.basic: {en: "For {names}, {edition} allows only basic availability groups, each with one database and no readable secondary.", ja: "{names}には、{edition}の基本的な可用性グループ (グループごとにデータベース 1 つ、セカンダリは読み取り不可) を使用する。"}
note.sql.edition.members: {en: "The edition for {names} is {edition}, because Standard allows too few replicas or nodes.", ja: "{names}は、レプリカまたはノードの数が Standard の上限を超えるため、{edition}とする。"}
note.sql.edition.dependant: {en: "The edition for {names} is {edition}, because Configuration Manager supports no basic availability group.", ja: "{names}は、Configuration Manager が基本的な可用性グループに対応していないため、{edition}とする。"}
note.sql.edition.readable: {en: "The edition for {names} is {edition}, because a secondary is read.", ja: "{names}は、セカンダリを読み取りに使用するため、{edition}とする。"}
note.sql.edition.release: {en: "The edition for {names} is {edition}, because Standard of this release has no availability groups.", ja: "{names}は、このバージョンの Standard に可用性グループがないため、{edition}とする。"}
note.sql.edition.cores: {en: "The edition for {names} is {edition}, because Standard cannot use all virtual processors.", ja: "{names}は、仮想プロセッサ数が Standard の上限を超えるため、{edition}とする。"}
note.sql.edition.memory: {en: "The edition for {names} is {edition}, because Standard cannot use all the memory.", ja: "{names}は、メモリが Standard で使用できる量を超えるため、{edition}とする。"}
note.sql.edition.too-small: {en: "For {names}, {edition} is counted as specified, but the design exceeds its limits and needs Enterprise.", ja: "{names}は指定どおり{edition}で数えるが、この構成はその制限を超えており、Enterprise が必要である。"}
note.sql.edition.for-tests: {en: "The edition for {names} is {edition}, which is for development and test only; no core licences are counted.", ja: "{names}は、開発・検証専用の{edition}とし、コア ライセンスを数えない。"}
note.sql.edition.not-sold: {en: "For {names}, no core licences of {edition} are counted; check that its terms allow this use.", ja: "{names}の{edition}は、コア ライセンスを数えない。この用途が使用条件の範囲内であることを確認する。"}
note.sql.machines: {en: "With Software Assurance, {edition} needs VMs × virtual cores (at least {least} each): {sum}.", ja: "ソフトウェア アシュアランスがある場合、{edition}は台数 × 仮想コア数 (最小{least}) で{sum}コアである。"}
note.sql.passive: {en: "Passive replicas are not counted, because Software Assurance covers them.", ja: "待機系は、ソフトウェア アシュアランスの対象となるため数えない。"}
note.sql.copies-uncovered: {en: "The replicas on other clusters would take {needed} core licences, more than these hosts have, so Software Assurance may not cover them all. Ask the reseller before ordering. Licensing by VM avoids this, and so do hosts for the replicas with no more cores than these.", ja: "別のクラスターにある待機系は {needed} コア分のライセンスに相当し、これらのホストのライセンス数を超えるため、ソフトウェア アシュアランスの対象に収まらないおそれがある。発注前に販売店に確認する。仮想マシン単位でライセンスするか、待機系をコア数が同等以下の専用ホストに置けば、この問題は生じない。"}
note.sql.hosts: {en: "Licensing all cores of the hosts instead takes {cores}.", ja: "ホストの全コアをライセンスする場合は、{cores}コアである。"}
note.sql.without.hosts: {en: "Without Software Assurance, all cores of every host that may run SQL Server count: {cores}.", ja: "ソフトウェア アシュアランスがない場合は、SQL Server が稼働しうるホストの全コアを数え、{cores}コアである。"}
note.sql.without.machines: {en: "Without Software Assurance, every VM and replica counts on every host that may run it: {cores}.", ja: "ソフトウェア アシュアランスがない場合は、待機系を含む各仮想マシンを稼働しうるホストごとに数え、{cores}コアである。"}
note.sql.owned: {en: "Only the VMs that the design adds or upgrades get new licences; check that the existing ones cover the rest.", ja: "設計で追加・更新する仮想マシンの分だけを調達する。それ以外は、保有するライセンスで足りることを確認する。"}
note.sql.ordered-with: {en: "The list has {cores} with Software Assurance; the licences alone cost USD {cost} at list prices.", ja: "ソフトウェア アシュアランス付きで{cores}コアを計上する。ライセンス本体は、米国の定価で{cost}米ドルである。"}
note.sql.ordered-without: {en: "The list has {cores} without Software Assurance, USD {cost} at list prices.", ja: "ソフトウェア アシュアランスなしで{cores}コアを計上する。米国の定価で{cost}米ドルである。"}
book.alternatives: {en: "Alternatives", ja: "比較用の品目"}
book.instruction: {en: "Enter unit prices in the yellow cells, all in one currency and for one period of use. Licences are priced per core, not per pack. One price per item code is enough.", ja: "黄色のセルに単価を入力してください。通貨と利用期間はそろえてください。ライセンスは、パックではなく 1 コアあたりの単価です。同じ品目コードの単価は、1 か所に入力すれば足ります。"}
book.alternatives-instruction: {en: "These items are not ordered. Their prices let the advisor compare other variants and editions.", ja: "これらの品目は調達しません。単価を入力すると、ほかの構成案やエディションと費用を比較できます。"}
book.subtotal: {en: "Subtotal", ja: "小計"}
book.total: {en: "Total", ja: "合計"}
book.missing: {en: "Prices still missing", ja: "単価が未入力の品目数"}
book.optional: {en: "Price optional", ja: "単価は任意"}
book.not-in-total: {en: "Not in the total", ja: "合計に含まない"}
screen.keep-undecided: {en: "Migrate these VMs", ja: "これらの仮想マシンを移行対象に確定"}
book.in-doubt: {en: "To be confirmed", ja: "要確認"}
book.minimum: {en: "Minimum: figures are missing", ja: "最小値 (未記入の値あり)"}
book.invalid: {en: "Enter a number of 0 or more.", ja: "0 以上の数値を入力してください。"}
read.no-list: {en: "This is not an order list: no sheet has the columns \"Item code\" and \"Unit price\".", ja: "調達品一覧ではありません。「品目コード」と「単価」の列があるシートが見つかりません。"}
read.price: {en: "{place}: expected a price of 0 or more, found \"{found}\".", ja: "{place}: 単価には 0 以上の数値を入力してください。現在の値は「{found}」です。"}
read.code: {en: "{place}: this price has no valid item code in its row and was left out.", ja: "{place}: 同じ行に有効な品目コードがないため、この単価は取り込みませんでした。"}
read.conflict: {en: "{place}: {code} has another price in {other}. Enter one price for it.", ja: "{place}: {code}の単価が{other}と異なります。単価をそろえてください。"}
read.empty: {en: "No unit price is filled in.", ja: "単価が入力されていません。"}
read.taken: {en: "Unit prices stored in the design: {count}", ja: "{count}件の単価を設計に保存しました。"}
screen.basis: {en: "How it is counted", ja: "算定根拠"}
screen.prices: {en: "Your prices", ja: "単価の取り込み"}
screen.download: {en: "Order list (Excel)", ja: "調達品一覧 (Excel)"}
screen.upload: {en: "Order list with unit prices filled in", ja: "単価を入力した調達品一覧"}
screen.forget: {en: "Remove all prices", ja: "単価をすべて削除"}
screen.edition: {en: "Windows Server edition at {site}", ja: "{site}の Windows Server のエディション"}
screen.cheapest: {en: "Proposed", ja: "提案に任せる"}
read.not-a-list:
  en: "{file} is an order list, not a list of VMs. To store its prices in a design, use the command prices."
  ja: "{file} は調達品一覧で、仮想マシンの一覧ではありません。単価を設計に保存するには、prices コマンドを使用してください。"
screen.not-a-list:
  en: "{file} is an order list, not a list of VMs. To use its prices, open the design and upload it under “Your prices” on the tab “Order list”."
  ja: "{file} は調達品一覧で、仮想マシンの一覧ではありません。単価を取り込むには、設計を開き、「調達品目」タブの「単価の取り込み」でアップロードしてください。"
read.too-many: {en: "With these prices the design would be too large to open.", ja: "これらの単価を追加すると、設計が大きくなりすぎて開けなくなります。"}
share.switch.open-speed: {en: "with {ports}", ja: "{ports}が必要"}
detail.free-ports: {en: free ports to be confirmed, ja: 空きポートは要確認}
not-included: {en: "Cables, racks, power, a UPS, boot drives, certificates, and other software and support contracts are not included.", ja: "ケーブル、ラック、電源設備、UPS、起動用ドライブ、証明書、記載のないソフトウェアと保守契約は含まない。"}
state.agreed: {en: "Agreed", ja: "決定"}
state.planned: {en: "Planned", ja: "計画済み"}
state.proposed: {en: "Proposed", ja: "提案"}
state.proposed.signed: {en: "Approved", ja: "承認済み"}
state.open: {en: "Open", ja: "未決"}
state.open.signed: {en: "Open, not covered by this approval", ja: "未決 (承認範囲外)"}
state.replaced: {en: "{state}; dropped or replaced if the open recommendations are agreed", ja: "{state}。未決の対策を実施する場合は、取りやめるか未決の品目に置き換える"}
empty: {en: "There is nothing to order.", ja: "調達するものはない。"}
empty.so-far: {en: "There is nothing to order so far.", ja: "現時点で調達するものはない。"}
open-not-in-total: {en: "The total does not include the open items.", ja: "合計には、未決の品目を含まない。"}
open-not-listed: {en: "The list does not include the open recommendations, which would change it.", ja: "この一覧には未決の対策を含まない。対策を実施する場合は、調達品が変わる。"}
open-not-approved: {en: "The open recommendations are not covered by this approval, and the list does not include them.", ja: "未決の対策は承認範囲外であり、この一覧には含まない。"}
for-hosts: {en: "{n} hosts", ja: "{n} 台分"}
for-hosts.one: {en: "{n} host", ja: "{n} 台分"}
staying: {en: "The existing {parts} stay in use.", ja: "{parts}は、既設のものを引き続き使用する。"}
staying.switches: {en: "switches", ja: "スイッチ"}
staying.witness: {en: "quorum witness", ja: "クォーラム監視"}
staying.licences: {en: "licences", ja: "ライセンス"}
small-server.replaceable: {en: "An existing Windows server outside the cluster could replace a small server for the witness.", ja: "クォーラム監視用の小型サーバーは、クラスター外に既設の Windows サーバーがあれば、それで代用できる。"}
exempt: {en: "No Windows Server licence is ordered for the hosts at {whom}: they only receive replicas, which Software Assurance covers.", ja: "{whom}のホストはレプリカを受信するだけであり、ソフトウェア アシュアランスの特典を適用できるため、Windows Server のライセンスは調達しない。"}
exempt.terms: {en: "The replicas may run only around a disaster and for brief tests.", ja: "レプリカの起動は、災害時と短時間のテストに限られる。"}
exempt.confirm: {en: "To run any other VM, these hosts need licences. We rely on the terms of 2015 for this; have the reseller confirm it before ordering.", ja: "ほかの仮想マシンを稼働させる場合は、ライセンスが必要になる。この扱いは 2015 年の条項に基づくため、発注前に販売店に確認する。"}
details: {en: "Notes on the order list", ja: "調達品の補足"}
table.host_installed_memory: {en: "Memory upgrade", ja: "増設メモリ"}
table.host_installed_memory.spec: {en: "from {was} to {now} GB per host", ja: "ホストあたり {was} GB から {now} GB へ"}
table.host_memory: {en: "Memory upgrade", ja: "増設メモリ"}
table.host_memory.spec: {en: "from {was} to {now} GB for VMs per host", ja: "仮想マシン用メモリを、ホストあたり {was} GB から {now} GB へ"}
table.host_cores: {en: "Processor upgrade", ja: "プロセッサの増強"}
table.host_cores.spec: {en: "from {was} to {now} cores per host", ja: "ホストあたり {was} コアから {now} コアへ"}
table.adapters: {en: "Network ports", ja: "増設 NIC"}
table.adapters.spec: {en: "from {was} to {now} per host", ja: "ホストあたり {was} ポートから {now} ポートへ"}
table.second-switch: {en: "a second one, with the speed and the ports of the existing switch", ja: "2 台目として追加、既設のスイッチと同等の速度とポート数"}
table.line: {en: "WAN link upgrade", ja: "回線の増速"}
table.line.spec: {en: "from {was} to {now} Mbps, to {site}", ja: "{was} Mbps から {now} Mbps へ、{site}向け"}
table.switch.fc: {en: "Fibre Channel switch", ja: "FC スイッチ"}
table.switch.speed: {en: "{ports} at {speed}", ja: "{speed} × {ports}"}
table.switch.speeds: {en: "at least {ports}", ja: "少なくとも{ports}"}
table.storage-system.reservations: {en: "SCSI-3 persistent reservations", ja: "SCSI-3 の永続的予約に対応"}
table.storage-system.single-array: {en: "redundant controllers and power supplies, support contract", ja: "コントローラーと電源は冗長構成、保守契約付き"}
table.small-server.for-shares: {en: "for the witness", ja: "クォーラム監視用"}
table.small-server.for-controller-and-shares: {en: "for a domain controller and the witness", ja: "ドメイン コントローラーとクォーラム監視を兼用"}
table.purpose: {en: "{purpose}: {size}", ja: "{purpose}、{size}"}
table.drives: {en: "{drives} mirrored SSDs of {drive_gb} GB", ja: "{drive_gb} GB の SSD {drives} 台 (ミラー構成)"}
table.nas: {en: "Small NAS", ja: "小型 NAS"}
table.nas.spec: {en: "for the witness", ja: "クォーラム監視用"}
table.backup-capacity: {en: "Off-site backup storage", ja: "遠隔地バックアップの保存先"}
table.backup-capacity.at-third-place: {en: "at a third location or in the cloud", ja: "第 3 の拠点またはクラウド"}
table.share.host-port: {en: "{n} × {of} ports", ja: "{of} × {n} ポート"}
table.spec.one-port: {en: "one {of} port", ja: "{of} × 1 ポート"}
table.spec.array-ports.fc-san: {en: "{n} host ports", ja: "ホスト接続用 {n} ポート"}

# What the design adds but we cannot count. Each kind has a name, and a specification under "for".
quoted: {en: "To be quoted", ja: "要見積"}
quoted.list: {en: "To be quoted: {items}", ja: "要見積: {items}"}
quoted.not-in-total: {en: "The items to be quoted are not in the total.", ja: "要見積の品目は、合計に含まない。"}
quoted.application: {en: application, ja: アプリケーション}
quoted.backup-software: {en: "backup software", ja: "バックアップ ソフトウェア"}
quoted.backup-software.for: {en: "for {count} VMs on Hyper-V", ja: "Hyper-V 上の仮想マシン {count} 台分"}
quoted.backup-software.for.one: {en: "for one VM on Hyper-V", ja: "Hyper-V 上の仮想マシン 1 台分"}
quoted.backup-server: {en: "backup server", ja: "バックアップ サーバー"}
quoted.backup-server.for: {en: "outside the hosts, unless the repository runs the backup software", ja: "ホストの外に設置。バックアップ保存先の装置でソフトウェアを実行できる場合は不要"}
quoted.guest-storage: {en: "shared storage for a guest cluster", ja: "ゲスト クラスターの共有ストレージ"}
quoted.guest-storage.for: {en: "for {whom}, unless existing storage can hold its disks", ja: "{whom}用。既設のストレージを使用できる場合は不要"}
quoted.windows-cals: {en: "{windows} client access licences (CALs)", ja: "{windows}のクライアント アクセス ライセンス (CAL)"}
quoted.windows-cals.for: &cals {en: "for each user or device that has none for this release", ja: "このバージョンの CAL を持たないユーザーまたはデバイスの数"}
quoted.rds-cals: {en: "Remote Desktop Services CALs for {windows}", ja: "{windows}のリモート デスクトップ サービス CAL"}
quoted.rds-cals.for: *cals
quoted.application-licences: {en: "{product} licences", ja: "{product}のライセンス"}
quoted.application-licences.for: {en: "for the {count} VMs added to {whom}, if the vendor requires them", ja: "{whom}に追加する仮想マシン {count} 台分。要否はベンダーに確認"}
quoted.application-licences.for.one: {en: "for the VM added to {whom}, if the vendor requires them", ja: "{whom}に追加する仮想マシン 1 台分。要否はベンダーに確認"}
quoted.application-licences.for-new: {en: "for {count} VMs and their users (CALs), if the vendor requires them; applies to {whom}", ja: "仮想マシン {count} 台分と利用者分 (CAL)。対象は{whom}。要否はベンダーに確認"}
quoted.application-licences.for-new.one: {en: "for one VM and its users (CALs), if the vendor requires them; applies to {whom}", ja: "仮想マシン 1 台分と利用者分 (CAL)。対象は{whom}。要否はベンダーに確認"}
quoted.paid-updates: {en: "paid security updates (ESU) for {windows}", ja: "{windows}の有償のセキュリティ更新プログラム (ESU)"}
quoted.paid-updates.for: {en: "until the upgrade, unless they have been bought", ja: "アップグレードまでの期間分。購入済みの場合は不要"}
quoted.vmm: {en: "Virtual Machine Manager (VMM) licences", ja: "Virtual Machine Manager (VMM) のライセンス"}
quoted.vmm.for: {en: "to convert {count} VMs from vSphere, unless they are owned", ja: "vSphere からの仮想マシン {count} 台の変換用。保有している場合は不要"}
quoted.vmm.for.one: {en: "to convert one VM from vSphere, unless they are owned", ja: "vSphere からの仮想マシン 1 台の変換用。保有している場合は不要"}
quoted.converter: {en: "a conversion tool", ja: "変換ツール"}
quoted.converter.for: {en: "to move {count} VMs from vSphere, unless it is free or owned", ja: "vSphere からの仮想マシン {count} 台の移行用。無償または保有済みの場合は不要"}
quoted.converter.for.one: {en: "to move one VM from vSphere, unless it is free or owned", ja: "vSphere からの仮想マシン 1 台の移行用。無償または保有済みの場合は不要"}
quoted.replication-product: {en: "a replication product for the move", ja: "移行用のレプリケーション製品"}
quoted.replication-product.for: {en: "to copy {count} VMs from vSphere while they run", ja: "vSphere の仮想マシン {count} 台を、稼働中にコピーするためのもの"}
quoted.replication-product.for.one: {en: "to copy one VM from vSphere while it runs", ja: "vSphere の仮想マシン 1 台を、稼働中にコピーするためのもの"}
