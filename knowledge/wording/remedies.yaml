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
vmm.yes: {en: "manage {who} with Virtual Machine Manager", ja: "{who}を Virtual Machine Manager で管理する"}
offsite.azure.yes: {en: "replicate from {who} to Azure with Azure Site Recovery", ja: "Azure Site Recovery で{who}から Azure にレプリケートする"}
offsite.backup.yes: {en: "keep backups outside {who} and restore from them", ja: "{who}の外部にバックアップを保管し、そこから復元する"}
connected.yes: {en: "provide a line between the sites ({who})", ja: "サイト間 ({who}) に回線を用意する"}
round_trip.up-to-5: {en: "provide a line with a round trip of 5 ms at most ({who})", ja: "サイト間 ({who}) に往復遅延が 5 ms 以下の回線を用意する"}
directory.outside.yes: {en: "keep a domain controller for {who} outside these hosts", ja: "{who}のドメイン コントローラーを、これらのホストの外部にも置く"}
monitoring.firewall.yes: {en: "open the firewall of {who} for virtual machine monitoring", ja: "{who}のファイアウォールで仮想マシンの監視を許可する"}
monitoring.recovery_options.yes: {en: "change the recovery actions of the service in {who} so that the last one takes no action", ja: "{who}のサービスの回復操作を見直し、最後の操作を「何もしない」にする"}
second_copy.other_host.yes: {en: "make room for a replica of {who} on another host", ja: "別のホストに{who}のレプリカを置けるようにする"}
second_copy.data.virtual-disks: {en: "move the data of {who} into virtual hard disks", ja: "{who}のデータを仮想ハード ディスクに移す"}
guest_storage.iscsi.yes: {en: "connect the guests of {who} to an iSCSI target", ja: "{who}のゲストを iSCSI ターゲットに接続する"}
guest_storage.virtual-fibre-channel.yes: {en: "connect the guests of {who} to the SAN by virtual Fibre Channel", ja: "{who}のゲストを仮想ファイバー チャネルで SAN に接続する"}
guest_storage.smb3.yes: {en: "keep the shared data of {who} on an SMB 3 share", ja: "{who}の共有データを SMB 3 共有に置く"}
guest_storage.shared-vhdx.yes: {en: "give the guests of {who} a shared VHDX", ja: "{who}のゲストに共有 VHDX を割り当てる"}
guest_storage.vhd-set.yes: {en: "give the guests of {who} a VHD Set", ja: "{who}のゲストに VHD セットを割り当てる"}
guest_storage.s2d.yes: {en: "run Storage Spaces Direct inside the guests of {who}", ja: "{who}のゲスト内で記憶域スペース ダイレクトを構成する"}
