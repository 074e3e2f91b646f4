# A change of an answer as the action that it takes, by question or by question and value.
# {who} is the site, link or workload. A change without an entry is told as "set X to Y".
and: {en: "{first}, and {second}", ja: "{first}。あわせて、{second}"}
or: {en: "{first}; or {second}", ja: "{first}。または、{second}"}
or-later: {en: "{value} or later", ja: "{value} 以降"}
host_edition.datacenter: {en: "license the hosts of {who} with the Datacenter edition", ja: "{who}のホストを Datacenter エディションにする"}
host_release: {en: "run {value} on the hosts of {who}", ja: "{who}のホストの OS を{value}にする"}
guest_system: {en: "run {value} in the guests of {who}", ja: "{who}のゲスト OS を{value}にする"}
product_release: {en: "upgrade the product in {who} to {value}", ja: "{who}の製品のバージョンを{value}にする"}
host_trust.same-domain: {en: "join the hosts of {who} to one domain", ja: "{who}のホストを同じドメインに参加させる"}
host_partners.yes: {en: "use hosts at {who} that can form one cluster", ja: "{who}のホストを、同じクラスターを構成できるものにする"}
shared_storage.s2d.yes: {en: "pool the local drives of the hosts of {who} with Storage Spaces Direct", ja: "{who}のホストの内蔵ドライブで記憶域スペース ダイレクトを構成する"}
shared_storage.iscsi.yes: {en: "provide shared iSCSI storage at {who}", ja: "{who}に iSCSI の共有ストレージを用意する"}
shared_storage.fc-san.yes: {en: "provide a Fibre Channel SAN at {who}", ja: "{who}に FC-SAN を用意する"}
shared_storage.shared-sas.yes: {en: "provide shared SAS storage at {who}", ja: "{who}に共有 SAS ストレージを用意する"}
shared_storage.smb3.yes: {en: "provide an SMB 3 file server for the hosts of {who}", ja: "{who}のホスト用に SMB 3 ファイル サーバーを用意する"}
persistent_reservation.fc-san.yes: &reservations {en: "use storage at {who} that supports SCSI-3 persistent reservations", ja: "{who}のストレージを SCSI-3 永続予約に対応したものにする"}
persistent_reservation.iscsi.yes: *reservations
persistent_reservation.shared-sas.yes: *reservations
s2d.attachment.pass-through: {en: "attach the drives at {who} through a host bus adapter in pass-through mode", ja: "{who}のドライブをパススルー モードの HBA で接続する"}
s2d.alike.yes: {en: "give all hosts of {who} the same drives", ja: "{who}の全ホストでドライブの構成をそろえる"}
witness.azure.yes: {en: "let the hosts of {who} reach Azure Storage over HTTPS", ja: "{who}のホストから Azure Storage に HTTPS で接続できるようにする"}
witness.share.outside: {en: "provide a witness share for {who} on a server outside the cluster", ja: "{who}のクラスターの外部にあるサーバーに、ファイル共有監視用の共有を用意する"}
witness.share.third-place: {en: "provide a witness share for {who} at a third location", ja: "{who}のファイル共有監視用の共有を、第 3 の拠点に用意する"}
local_controller.add: {en: "add a domain controller at {who}", ja: "{who}にドメイン コントローラーを 1 台追加する"}
witness.two_places.yes: {en: "spread the hosts of {who} over two locations", ja: "{who}のホストを 2 か所に分けて設置する"}
resiliency_period.10-seconds: {en: "shorten the resiliency period at {who}, for which the cluster waits before a restart, from 240 to 10 seconds", ja: "{who}のクラスターが再起動の前に待つ時間 (回復性の期間) を、240 秒から 10 秒に短縮する"}
vmm.yes: {en: "manage {who} with Virtual Machine Manager", ja: "{who}を Virtual Machine Manager で管理する"}
machine_backup.in-guests: {en: "back up the VMs of {who} inside the guests", ja: "{who}の仮想マシンをゲスト OS 内でバックアップする"}
shared_data_backup.in-guests: {en: "back up the shared data of {who} inside the guests", ja: "{who}の共有データをゲスト OS 内でバックアップする"}
offsite.azure.yes: {en: "replicate from {who} to Azure with Azure Site Recovery", ja: "Azure Site Recovery で{who}から Azure にレプリケートする"}
offsite.new_store.third-place: {en: "keep the off-site backup of {who} at a third location or in the cloud, and arrange the bandwidth for its restore separately", ja: "{who}の遠隔地バックアップを第 3 の拠点またはクラウドに保管し、復元に必要な帯域を別途確保する"}
offsite.backup.yes: {en: "keep backups outside {who} and restore from them", ja: "{who}の外部にバックアップを保管し、そこから復元する"}
backup.server.no: {en: "move the backup software from {who} to a server outside these hosts", ja: "{who}のバックアップ ソフトウェアを、これらのホストの外部のサーバーに移す"}
connected.yes: {en: "provide a WAN link between the sites ({who})", ja: "サイト間 ({who}) に回線を用意する"}
round_trip.up-to-5: {en: "provide a WAN link with a round trip of 5 ms at most ({who})", ja: "サイト間 ({who}) に往復遅延が 5 ms 以下の回線を用意する"}
directory.outside.yes: {en: "keep a domain controller for {who} outside these hosts", ja: "{who}のドメイン コントローラーを、これらのホストの外部にも置く"}
directory.change_notification.yes: {en: "enable change notification on the site links of {who}", ja: "{who}のサイト リンクで変更通知を有効にする"}
monitoring.firewall.yes: {en: "open the firewall of {who} for VM monitoring", ja: "{who}のファイアウォールで仮想マシンの監視を許可する"}
monitoring.recovery_options.yes: {en: "change the recovery actions of the service in {who} so that the last one takes no action", ja: "{who}のサービスの回復操作を見直し、最後の操作を「何もしない」にする"}
second_copy.other_host.yes: {en: "make room for a replica of {who} on another host", ja: "別のホストに{who}のレプリカを置けるようにする"}
second_copy.azure_disks.within: {en: "bring the disks of {who} within the limits of Azure Site Recovery (number, size, no BitLocker)", ja: "{who}のディスクを Azure Site Recovery の制限 (台数、サイズ、BitLocker の無効化) に合わせる"}
second_copy.data.virtual-disks: {en: "move the data of {who} into virtual hard disks", ja: "{who}のデータを仮想ハード ディスクに移す"}
guest_storage.iscsi.yes: {en: "connect the guests of {who} to an iSCSI target", ja: "{who}のゲストを iSCSI ターゲットに接続する"}
guest_storage.virtual-fibre-channel.yes: {en: "connect the guests of {who} to the SAN by virtual Fibre Channel", ja: "{who}のゲストを仮想ファイバー チャネルで SAN に接続する"}
guest_storage.smb3.yes: {en: "keep the shared data of {who} on an SMB 3 share", ja: "{who}の共有データを SMB 3 共有に置く"}
guest_storage.shared-vhdx.yes: {en: "give the guests of {who} a shared VHDX", ja: "{who}のゲストに共有 VHDX を割り当てる"}
guest_storage.vhd-set.yes: {en: "give the guests of {who} a VHD Set", ja: "{who}のゲストに VHD セットを割り当てる"}
guest_storage.s2d.yes: {en: "run Storage Spaces Direct inside the guests of {who}", ja: "{who}のゲスト内で記憶域スペース ダイレクトを構成する"}
# These name one value, so they do not serve where several would do.
itself: {en: the system, ja: 対象システム}
exact.offsite.backup_hours: {en: "keep the off-site backup of {who} at most {value} h old", ja: "{who}の遠隔地バックアップを{value}時間以内のものに保つ"}
exact.backup.hours: {en: "back up {who} every {value} h", ja: "{who}のバックアップの間隔を{value}時間にする"}
exact.backup.log_minutes: {en: "back up the log of {who} every {value} min", ja: "{who}のログ バックアップの間隔を{value}分にする"}
exact.backup.host_hours: {en: "have a replacement host ready at {who} within {value} h", ja: "{who}の代替ホストの準備を{value}時間以内にする"}
exact.backup.kept_days: {en: "extend the backup retention at {who} to {value} days", ja: "{who}のバックアップの保持期間を{value}日にする"}
exact.backup.restore_mb_s: {en: "provide a restore throughput of {value} MB/s at {who}", ja: "{who}での復元速度を{value} MB/s にする"}
exact.backup.isolated.yes: {en: "keep one copy of the backups of {who} offline or immutable", ja: "{who}のバックアップのコピーの 1 つを、オフラインまたは変更不可にする"}
exact.host_count: {en: "bring the number of hosts at {who} to {value}", ja: "{who}のホストを{value}台にする"}
exact.host_memory: {en: "give each host at {who} {value} GB of memory for VMs", ja: "{who}の各ホストの仮想マシン用メモリを{value} GB にする"}
exact.host_installed_memory: {en: "install {value} GB of memory in each host at {who}", ja: "{who}の各ホストの搭載メモリを{value} GB にする"}
exact.adapters: {en: "give each host at {who} {value} network ports", ja: "{who}の各ホストの NIC を{value}ポートにする"}
exact.host_cores: {en: "give each host at {who} {value} cores", ja: "{who}の各ホストを{value}コアにする"}
exact.volume_gb: {en: "provide {value} of disk space at {who}", ja: "{who}に{value}のディスク容量を用意する"}
exact.s2d.drives: {en: "give each host at {who} {value} capacity drives", ja: "{who}の各ホストの容量ドライブを{value}台にする"}
exact.s2d.drive_gb: {en: "use capacity drives of {value} GB at {who}", ja: "{who}の容量ドライブを{value} GB のものにする"}
exact.replica_mbps: {en: "provide {value} Mbps for replication ({who})", ja: "サイト間 ({who}) の複製用に{value} Mbps を確保する"}
exact.places.round_trip.up-to-1: {en: "connect the two locations of {who} with a round trip of 1 ms at most", ja: "{who}の 2 か所の間に、往復遅延が 1 ms 以下の回線を用意する"}
exact.places.round_trip.up-to-5: {en: "connect the two locations of {who} with a round trip of 5 ms at most", ja: "{who}の 2 か所の間に、往復遅延が 5 ms 以下の回線を用意する"}
exact.places.replication.array: {en: "mirror the storage systems of {who} synchronously", ja: "{who}のストレージを筐体間ミラー (同期) にする"}
exact.places.arbiter.third-place: {en: "run the arbiter of the storage of {who} at a third location or in the cloud", ja: "{who}のストレージのアービターを、第 3 の拠点またはクラウドに置く"}
exact.virtual_san.arbiter.outside: {en: "run the arbiter of the virtual SAN of {who} outside its hosts", ja: "{who}の仮想 SAN のアービターを、ホストの外部に置く"}
exact.places.replication.storage-replica: {en: "run Storage Replica synchronously between the locations of {who}", ja: "{who}の 2 か所の間を、記憶域レプリカによる同期複製にする"}
exact.wishes.witness.disk: {en: "use a disk witness at {who}", ja: "{who}のクォーラム監視をディスク監視にする"}
exact.wishes.witness.file-share: {en: "use a file share witness at {who}", ja: "{who}のクォーラム監視をファイル共有監視にする"}
exact.wishes.witness.none: {en: "drop the preference for a kind of witness at {who}", ja: "{who}のクォーラム監視の種類の指定をなしにする"}
exact.wishes.platform.none: {en: "drop the preference for a host configuration at {who}", ja: "{who}のホスト構成の指定をなしにする"}
exact.wishes.host_layer.none: {en: "drop the preference for how the hosts protect {who}", ja: "{who}のホスト レベルの保護方式の指定をなしにする"}
exact.wishes.second_copy.hyper-v-replica: {en: "replicate {who} with Hyper-V Replica", ja: "{who}の複製方式を Hyper-V レプリカにする"}
exact.wishes.second_copy.storage-replica: {en: "replicate {who} with Storage Replica", ja: "{who}の複製方式を記憶域レプリカにする"}
exact.wishes.second_copy.application: {en: "protect {who} with {value}", ja: "{who}の複製には{value}を使用する"}
exact.wishes.second_copy.log-shipping: {en: "replicate {who} by log shipping", ja: "{who}の複製方式をログ配布にする"}
exact.wishes.replica_interval.30-seconds: {en: "replicate {who} every 30 seconds", ja: "{who}の複製間隔を 30 秒にする"}
exact.sql_edition.enterprise: {en: "license SQL Server Enterprise for {who}", ja: "{who}の SQL Server を Enterprise エディションにする"}
exact.sql_edition.standard: {en: "license SQL Server Standard for {who}", ja: "{who}の SQL Server を Standard エディションにする"}
exact.instances: {en: "bring the number of VMs of {who} to {value}", ja: "{who}の仮想マシンを{value}台にする"}
exact.second_copy.instances: {en: "run {value} of the VMs of {who} at the other site", ja: "{who}の複製先サイトの仮想マシンを{value}台にする"}
exact.second_copy.site.none: {en: "keep no replica of {who} at another site", ja: "{who}のレプリカをほかのサイトに置かないことにする"}
exact.second_copy.site: {en: "keep the replica of {who} at {value}", ja: "{who}の複製先を{value}にする"}
exact.survive.host.yes: {en: "protect {who} against a host failure", ja: "{who}をホスト障害対策の対象にする"}
exact.survive.site.yes: {en: "protect {who} against the loss of its site", ja: "{who}を災害対策の対象にする"}
exact.survive.maintenance.yes: {en: "keep {who} running during host maintenance", ja: "{who}をホストの保守中も稼働できるようにする"}
exact.guest_witness.file-share: {en: "give {who} a witness share at its site, outside the hosts", ja: "{who}のクォーラム監視用の共有を、同じサイトのホスト以外の場所に用意する"}
exact.guest_witness.third-place: {en: "give {who} a witness share at a third location", ja: "{who}のクォーラム監視用の共有を、第 3 の拠点に用意する"}
exact.guest_witness.nothing: {en: "run {who} without a witness", ja: "{who}をクォーラム監視なしの構成にする"}
exact.deployment.ag: {en: "run {who} as an availability group", ja: "{who}を可用性グループの構成にする"}
exact.deployment.dag: {en: "run {who} as a database availability group (DAG)", ja: "{who}をデータベース可用性グループ (DAG) の構成にする"}
exact.deployment.dhcp-failover: {en: "run {who} as a DHCP failover pair", ja: "{who}を DHCP フェールオーバーの構成にする"}
exact.deployment.farm: {en: "run {who} on several servers behind a load balancer", ja: "{who}を、ロード バランサー配下の複数台構成にする"}
exact.deployment.pool: {en: "run {who} on several servers that share the work", ja: "{who}を、処理を分担する複数台構成にする"}
exact.deployment.clustered: {en: "run {who} as a guest cluster", ja: "{who}をゲスト クラスターの構成にする"}
exact.deployment.multi-master: {en: "run {who} on several servers that replicate to each other", ja: "{who}を、相互に複製する複数台構成にする"}
exact.networks.iscsi-host.redundancy.mpio: {en: "connect the hosts of {who} to the storage by two paths with MPIO", ja: "{who}のホストとストレージを MPIO の 2 経路で接続する"}
exact.networks.iscsi-guest.redundancy.mpio: {en: "connect the guests at {who} to the storage by two paths with MPIO", ja: "{who}のゲスト OS とストレージを MPIO の 2 経路で接続する"}
exact.wishes.guest_layer.nothing: {en: "run {who} without protection inside the guests", ja: "{who}をゲスト OS 側で冗長化しない構成にする"}
exact.tolerated.outage: {en: "relax the RTO of {who} to {value} for a failure at the site", ja: "{who}のサイト内障害時の RTO を{value}に緩和する"}
exact.tolerated.loss: {en: "relax the RPO of {who} to {value} for a host failure", ja: "{who}のホスト障害時の RPO を{value}に緩和する"}
exact.disaster.outage: {en: "relax the RTO of {who} to {value} for a disaster", ja: "{who}の被災時の RTO を{value}に緩和する"}
exact.disaster.loss: {en: "relax the RPO of {who} to {value} for a disaster", ja: "{who}の被災時の RPO を{value}に緩和する"}
exact.survive.site.no: {en: "leave {who} out of disaster recovery", ja: "{who}を災害対策の対象外にする"}
exact.survive.host.no: {en: "accept that a host failure stops {who}", ja: "ホスト障害時の{who}の停止を許容する"}
exact.survive.maintenance.no: {en: "shut down {who} for host maintenance", ja: "ホストの保守中は{who}を停止する"}
exact.survive.isolation.no: {en: "accept that a WAN failure stops {who}", ja: "回線障害時の{who}の停止を許容する"}
exact.survive.service.no: {en: "accept that a failed service of {who} is restarted by hand", ja: "{who}のサービス障害は手動で復旧することにする"}
exact.survive.guest-system.no: {en: "accept that a failed guest OS of {who} is restarted by hand", ja: "{who}のゲスト OS の障害は手動で復旧することにする"}
exact.second_copy.third_place.no: {en: "keep no replica of {who} at a third site", ja: "{who}のレプリカを第 3 のサイトに置かないことにする"}
exact.second_copy.interval: {en: "replicate {who} every {value}", ja: "{who}の複製間隔を{value}にする"}
exact.deployment.standalone: {en: "run {who} as a standalone server", ja: "{who}を単体のサーバーの構成にする"}
exact.deployment.fci: {en: "run {who} as a failover cluster instance", ja: "{who}をフェールオーバー クラスター インスタンスの構成にする"}
exact.deployment.log-shipping: {en: "protect {who} by log shipping", ja: "{who}をログ配布の構成にする"}
exact.monitoring.trust.same-domain: {en: "join {who} to the domain of the hosts", ja: "{who}をホストと同じドメインに参加させる"}
exact.monitoring.trust.trusted: {en: "set up a trust between the domains of {who} and of the hosts", ja: "{who}のドメインとホストのドメインの間に信頼関係を構成する"}
exact.wishes.platform.standalone: {en: "run the hosts at {who} without a cluster", ja: "{who}のホストをスタンドアロン構成にする"}
exact.wishes.platform.host-cluster: {en: "build a cluster from the hosts at {who}", ja: "{who}のホストでクラスターを構成する"}
exact.wishes.host_storage: {en: "keep the VMs of {who} on “{value}”", ja: "{who}の仮想マシンを「{value}」に配置する"}
exact.wishes.guest_storage: {en: "keep the shared data of {who} on “{value}”", ja: "{who}の共有データを「{value}」に配置する"}
exact.wishes.witness.cloud: {en: "use a cloud witness at {who}", ja: "{who}のクォーラム監視をクラウド監視にする"}
exact.wishes.second_copy: {en: "protect {who} by “{value}”", ja: "{who}の複製方式を「{value}」にする"}
exact.wishes.second_copy.nothing: {en: "do without a replica of {who}", ja: "{who}のレプリカを置かないことにする"}
exact.wishes.second_copy.none: {en: "give up the specified replication method of {who}", ja: "{who}の複製方式の指定を取り下げる"}
exact.wishes.replica_authentication.certificate: {en: "encrypt the replication of {who} with certificates", ja: "{who}のレプリケーションを証明書で暗号化する"}
exact.machine_backup.from-host: {en: "back up the VMs of {who} from the hosts", ja: "{who}の仮想マシンをホスト側からバックアップする"}
exact.host_processors.same: {en: "use the same processors in all hosts at {who}", ja: "{who}の全ホストでプロセッサをそろえる"}
exact.offsite.azure_mbps: {en: "provide {value} Mbps from {who} to Azure", ja: "{who}から Azure への回線に{value} Mbps を確保する"}
exact.offsite.restore_mb_s: {en: "provide {value} MB/s for restoring the off-site backup of {who}", ja: "{who}の遠隔地バックアップからの復元速度を{value} MB/s にする"}
exact.wishes.guest_storage.none: {en: "give up the specified kind of shared storage for {who}", ja: "{who}の共有ストレージの種類の指定を取り下げる"}
exact.wishes.host_storage.none: {en: "give up the specified kind of storage at {who}", ja: "{who}のストレージの種類の指定を取り下げる"}
