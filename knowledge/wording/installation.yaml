# The step, test and expected result of each part, copy and job (documents/handover/installation).
sheet.devices: {en: "Other devices", ja: "ホスト以外の機器"}
sheet.jobs: {en: "Backup and replication", ja: "バックアップと複製"}
for-site: {en: "{what} (for {site})", ja: "{what} ({site}用)"}
off-site-part: {en: "{what}, outside the site", ja: "{what} (サイト外)"}
see-sheet: {en: "as entered in the parameter sheet", ja: "パラメーターシートの記入値"}
check: {en: "Check the existing settings against these values, and correct those that fall short.", ja: "既設の設定を次の値と照合し、満たしていないものを修正します。"}
enabled: {en: "enabled", ja: "有効"}
from-host: {en: "from the hosts", ja: "ホスト側で取得"}
in-guests: {en: "inside the guests", ja: "ゲスト OS 内で取得"}
immutable: {en: "one copy immutable or offline for the whole retention", ja: "保持期間中、コピーの 1 つを変更不可またはオフラインで保管"}
all-backups: {en: "all retained backups", ja: "保持する全世代"}
latest-backup: {en: "the latest full backup", ja: "最新のフル バックアップ"}
certificates: {en: "Certificates for replication", ja: "レプリケーション用証明書"}
setting.workloads: {en: "Applies to", ja: "対象"}
setting.name: {en: "Name", ja: "名前"}
setting.address: {en: "Management address and VLAN", ja: "管理用 IP アドレスと VLAN"}
setting.path-address: {en: "Storage address and VLAN", ja: "ストレージ用 IP アドレスと VLAN"}
setting.cable: {en: "Port at the other end ({end})", ja: "接続先のポート ({end})"}
setting.virtual-address: {en: "Virtual IP address of each service", ja: "サービスごとの仮想 IP アドレス"}
setting.interval: {en: "Interval", ja: "間隔"}
setting.retention: {en: "Retention in days", ja: "保持日数"}
setting.method: {en: "Method", ja: "方式"}
setting.protection: {en: "Protection against deletion", ja: "削除への対策"}
setting.left-out: {en: "Not counted in the size of the repository", ja: "保存先の容量に含まないシステム"}
setting.target: {en: "Target", ja: "複製先"}
setting.mode: {en: "Mode", ja: "同期方式"}
setting.age: {en: "Maximum age of the latest copy", ja: "最新のコピーの経過時間の上限"}
setting.bandwidth: {en: "Minimum bandwidth", ja: "必要な帯域幅"}
setting.restore-rate: {en: "Minimum restore speed", ja: "必要な復元速度"}
setting.vm-version: {en: "Configuration version", ja: "構成バージョン"}
setting.lead: {en: "Agreed delivery time of replacement hosts", ja: "代替ホストの調達時間の取り決め"}
setting.kept: {en: "Backups to keep", ja: "保管する世代"}
setting.notification: {en: "Change notification", ja: "変更通知"}
setting.dns-name: {en: "DNS name that clients use", ja: "クライアントが使用する DNS 名"}
setting.standby-address: {en: "Address after a failover", ja: "フェールオーバー後の IP アドレス"}
setting.ttl: {en: "TTL of the DNS record", ja: "DNS レコードの TTL"}
setting.issuer: {en: "Issuing certification authority", ja: "発行元の証明機関"}
setting.expiry: {en: "Expiry date, and who renews", ja: "有効期限と更新の担当者"}
setting.private-address: {en: "Virtual network, subnet and fixed address", ja: "仮想ネットワーク、サブネット、固定アドレス"}
setting.directory-site: {en: "Active Directory site", ja: "Active Directory サイト"}
setting.vpn-ends: {en: "Public addresses of both ends of the VPN", ja: "VPN の両端のパブリック IP アドレス"}

line.step: {en: "Have the link delivered as in the order list, and set up routing and firewalls at both ends.", ja: "調達品一覧の仕様で回線を開通し、両端のルーティングとファイアウォールを設定します。"}
line.test: {en: "Measure throughput and round-trip time in both directions, outside business hours.", ja: "業務時間外に、双方向のスループットと往復遅延を測定"}
line.expected: {en: "The link delivers what was ordered.", ja: "発注した仕様どおりの性能"}
name.small-server.controller: {en: "Domain controller outside the cluster", ja: "クラスター外のドメイン コントローラー"}
name.small-server.shares: {en: "Server for the witness", ja: "クォーラム監視用サーバー"}
name.small-server: {en: "Server for a domain controller and the witness", ja: "ドメイン コントローラー兼クォーラム監視用サーバー"}
name.witness-nas: {en: "NAS for the witness", ja: "クォーラム監視用 NAS"}
small-server.step.controller: {en: "Install Windows Server on the small server, apart from the rack and power of the hosts. Make it a domain controller with DNS and the global catalog. Enter it as a DNS server of the hosts.", ja: "小型サーバーを、ホストとは別のラックと電源に設置し、Windows Server をインストールします。DNS とグローバル カタログを兼ねるドメイン コントローラーに昇格します。ホストの DNS サーバーには、このドメイン コントローラーも指定します。"}
small-server.step.shares: {en: "Install Windows Server on the small server, apart from the rack and power of the hosts. Join it to the domain, if there is one. It holds one witness share for each cluster.", ja: "小型サーバーを、ホストとは別のラックと電源に設置し、Windows Server をインストールします。ドメインがある場合は参加させます。クォーラム監視用の共有は、クラスターごとにこのサーバーに作成します。"}
small-server.step.controller-and-shares: {en: "Install Windows Server on the small server, apart from the rack and power of the hosts. Make it a domain controller with DNS and the global catalog. Enter it as a DNS server of the hosts. It also holds one witness share for each cluster.", ja: "小型サーバーを、ホストとは別のラックと電源に設置し、Windows Server をインストールします。DNS とグローバル カタログを兼ねるドメイン コントローラーに昇格します。ホストの DNS サーバーには、このドメイン コントローラーも指定します。クォーラム監視用の共有も、クラスターごとにこのサーバーに作成します。"}
small-server.step.controller-and-shares-in-vms: {en: "Install Windows Server on the small server, apart from the rack and power of the hosts. Add only the Hyper-V role, and two VMs that start automatically. Make one a domain controller with DNS and the global catalog. Enter it as a DNS server of the hosts. Join the other to the domain; it holds the witness shares.", ja: "小型サーバーを、ホストとは別のラックと電源に設置し、Windows Server をインストールします。Hyper-V の役割だけを追加し、自動的に起動する仮想マシンを 2 台作成します。1 台は、DNS とグローバル カタログを兼ねるドメイン コントローラーに昇格します。ホストの DNS サーバーには、このドメイン コントローラーも指定します。もう 1 台はドメインに参加させ、クォーラム監視用の共有を置きます。"}
small-server.test: {en: "From each host, query its DNS service and reach its witness shares, whichever it provides.", ja: "このサーバーが提供する DNS またはクォーラム監視用の共有に、各ホストから接続"}
small-server.expected: {en: "It answers every host, and its mirrored drives are healthy.", ja: "全ホストに応答し、ドライブのミラーも正常"}
witness-nas.step: {en: "Set up the NAS apart from the power of the hosts. Turn on SMB signing, and create a local account and one share for each cluster.", ja: "NAS を、ホストとは別の電源に接続して設置します。SMB 署名を有効にし、ローカル アカウントと、クラスターごとの共有を作成します。"}
witness-nas.test: {en: "From each node, open the witness share with its local account.", ja: "各ノードから、ローカル アカウントでクォーラム監視用の共有に接続"}
witness-nas.expected: {en: "The share is writable, and the witness is online.", ja: "共有に書き込み可能で、クォーラム監視はオンライン"}
gpu.step: {en: "Fit the GPUs, and install the same driver from their vendor on each of these hosts.", ja: "GPU を取り付け、搭載する全ホストにベンダーの同じドライバーをインストールします。"}
gpu.test: {en: "Run a job that uses the GPU in each of these VMs.", ja: "対象の各仮想マシンで、GPU を使用する処理を実行"}
gpu.expected: {en: "The job runs on the GPU.", ja: "GPU での処理に成功"}
storage-switch.step: {en: "Install the switches as two separate fabrics. Connect every host and controller to both, and zone each host port with the storage ports.", ja: "スイッチを、独立した 2 つのファブリックとして設置します。各ホストと各コントローラーを両方に接続し、ホストのポートごとにゾーニングを設定します。"}
storage-switch.test: {en: "List the logins and zones of each fabric.", ja: "各ファブリックのログイン状況とゾーンを確認"}
storage-switch.expected: {en: "Every host and controller is on both fabrics.", ja: "全ホストと全コントローラーが両方のファブリックに接続済み"}
array.step: {en: "Install the storage system by the vendor's guide, with the cables and addresses of the parameter sheet. Spread the paths of each server over both controllers. Create the volumes of the sheet, and turn on alerts.", ja: "ベンダーの手順書に従ってストレージ装置を設置し、パラメーターシートのとおりに配線と IP アドレスを設定します。各サーバーのパスは、両方のコントローラーに分散します。シートのボリュームを作成し、障害通知を有効にします。"}
array.test: {en: "List the paths on each connected server, and send a test alert.", ja: "接続する各サーバーでパスを確認し、テスト通知を送信"}
array.expected: {en: "Every server reaches both controllers, and the alert arrives.", ja: "全サーバーが両方のコントローラーに接続済みで、通知も受信"}
replication-licence.step: {en: "Activate the licence on the storage system.", ja: "ストレージ装置でライセンスを有効にします。"}
replication-licence.test: {en: "List the licences of the storage system.", ja: "ストレージ装置のライセンスを確認"}
replication-licence.expected: {en: "Replication is licensed, and not as a trial.", ja: "評価版ではない正規のライセンスが有効"}
file-server.step: {en: "Install Windows Server, cable it as in the parameter sheet and join the domain. Cluster two nodes as a Scale-Out File Server with a disk witness. Create the shares, with full control for the hosts and their cluster.", ja: "Windows Server をインストールし、パラメーターシートのとおりに配線して、ドメインに参加させます。2 ノードの場合は、ディスク監視を使用するスケールアウト ファイル サーバーを構成します。共有を作成し、ホストとそのクラスターにフル コントロールを付与します。"}
file-server.test: {en: "Start a test VM from each share on each host.", ja: "各ホストで、各共有上の試験用の仮想マシンを起動"}
file-server.expected: {en: "It starts, and SMB uses every path.", ja: "起動に成功し、SMB がすべてのパスを使用"}
arbiter.step: {en: "Install the arbiter by the vendor's guide, and register both sides of the storage with it.", ja: "ベンダーの手順書に従ってアービターを設置し、両側のストレージを登録します。"}
arbiter.test: {en: "Read the state of the arbiter on both sides of the storage.", ja: "両側のストレージでアービターの状態を確認"}
arbiter.expected: {en: "Both sides reach it.", ja: "両側から接続可能"}
storage-software.step: {en: "By the vendor's guide, not by these scripts: install the virtual SAN with its mirror links, and create its iSCSI disks before the hosts connect to them.", ja: "ホストから接続する前に、ベンダーの手順書に従って仮想 SAN とミラー用の回線を構成し、iSCSI ディスクを作成します (本書のスクリプトの対象外)。"}
storage-software.test: {en: "Read the state of each mirrored disk.", ja: "ミラー構成の各ディスクの状態を確認"}
storage-software.expected: {en: "All copies are in sync.", ja: "すべてのコピーが同期済み"}
backup-store.step: {en: "Install the repository with the cables and address of the parameter sheet, and add it to the backup software. Give it administrator accounts of its own, outside the domain.", ja: "バックアップ保存先を設置し、パラメーターシートのとおりに配線と IP アドレスを設定して、バックアップ ソフトウェアに登録します。管理者アカウントは、ドメインとは別の専用のものにします。"}
backup-store.test: {en: "Read the usable capacity and the speed of each port.", ja: "実効容量と各ポートの速度を確認"}
backup-store.expected: {en: "Both are as in the order list.", ja: "どちらも調達品一覧のとおり"}
backup.step: {en: "Set up the storage for the off-site backup as in the parameter sheet. Give it administrator accounts of its own, outside the domain.", ja: "パラメーターシートに従って、遠隔地バックアップの保存先を用意します。管理者アカウントは、ドメインとは別の専用のものにします。"}
backup.test: {en: "Restore one VM to an isolated network, using only this copy and the keys kept off site.", ja: "このコピーと遠隔地に保管したキーだけを使用し、仮想マシン 1 台を隔離したネットワークに復元"}
backup.expected: {en: "The VM starts. The time taken is recorded.", ja: "仮想マシンが起動。所要時間を記録"}
load-balancer.step: {en: "Install the load balancer as in the parameter sheet; a virtual one needs no cables. Pair two of them, on separate hardware. Give each service a virtual address, its servers and a health probe.", ja: "パラメーターシートに従ってロード バランサーを設置します (仮想アプライアンスは配線不要)。2 台の場合は、別々のハードウェア上で冗長構成にします。サービスごとに、仮想 IP アドレス、振り分け先、ヘルス チェックを設定します。"}
load-balancer.test: {en: "Read the health probes, and open each running service by its virtual address.", ja: "ヘルス チェックの状態を確認し、稼働中の各サービスに仮想 IP アドレスで接続"}
load-balancer.expected: {en: "Every running server is healthy and answers.", ja: "稼働中の全サーバーが正常に応答"}
usb-server.step: {en: "Connect the USB device server as in the parameter sheet, and install its client software in the VMs.", ja: "パラメーターシートに従って USB デバイス サーバーを接続し、仮想マシンにクライアント ソフトウェアをインストールします。"}
usb-server.test: {en: "Attach a spare USB device through this server to a test VM.", ja: "このサーバー経由で、予備の USB デバイスを試験用の仮想マシンに接続"}
usb-server.expected: {en: "The VM can use the device.", ja: "仮想マシンからデバイスを使用可能"}
spare.step: {en: "Configure it for the recovered VMs, and keep it ready outside the site.", ja: "復旧後の仮想マシン用に設定し、サイト外で使用できる状態にしておきます。"}
spare.test: {en: "Use it in a test recovery on an isolated network.", ja: "隔離したネットワークでの復旧試験で使用"}
spare.expected: {en: "The recovered service works through it.", ja: "復旧したサービスを利用可能"}
replication-software.step: {en: "Install and license the software, with its management server where it survives the source.", ja: "ソフトウェアをインストールし、ライセンスを登録します。管理サーバーは、複製元の障害の影響を受けない場所に置きます。"}
replication-software.test: {en: "Run the product's test failover on an isolated network.", ja: "隔離したネットワークで、製品のテスト フェールオーバーを実行"}
replication-software.expected: {en: "The replicas start.", ja: "複製先の仮想マシンが起動"}
azure.step: {en: "Prepare the subscription, with enough vCPU quota in the target region for all protected VMs.", ja: "サブスクリプションを用意し、保護する全仮想マシン分の vCPU クォータを復旧先のリージョンで確保します。"}
azure.test: {en: "Run a test failover to an isolated network in Azure.", ja: "Azure 上の隔離したネットワークへのテスト フェールオーバーを実行"}
azure.expected: {en: "The VMs start. The time taken is recorded.", ja: "仮想マシンが起動。所要時間を記録"}
azure-controller.step: {en: "Connect the site to the Azure virtual network by a site-to-site VPN. Create the VM there with a fixed private address, in an Active Directory site of its own. Make it a domain controller of the existing domain, with DNS and the global catalog. Enter it as the DNS server of the virtual network, and as a further one of the hosts.", ja: "サイトと Azure の仮想ネットワークを、サイト間 VPN で接続する。プライベート IP アドレスを固定した仮想マシンを作成し、専用の Active Directory サイトに配置する。既存のドメインのドメイン コントローラーに昇格させ、DNS とグローバル カタログを有効にする。仮想ネットワークの DNS サーバーに指定し、ホストの DNS サーバーにも追加する。"}
azure-controller.test: {en: "Run `repadmin /replsummary` and `dcdiag` on it. From a VM in the virtual network, resolve the domain's name and sign in.", ja: "このサーバーで `repadmin /replsummary` と `dcdiag` を実行する。仮想ネットワーク内の仮想マシンから、ドメイン名の解決とサインインを行う。"}
azure-controller.expected: {en: "It replicates with the site without errors, and answers the sign-in itself.", ja: "サイトとの複製にエラーがなく、このサーバー自身がサインインを認証する。"}

standby.step: {en: "Install the same release of the product on the standby, load it with the data, and start the replication.", ja: "待機系に同じバージョンの製品をインストールし、初期データを投入して、複製を開始します。"}
standby.step.fci:
  en: "Create an availability group with manual failover, from the failover cluster instance to the standalone instance. Add the listener of the parameter sheet, and point the applications at it."
  ja: "フェールオーバー クラスター インスタンスをプライマリ、スタンドアロン インスタンスをセカンダリとして、手動フェールオーバーの可用性グループを作成します。パラメーターシートのリスナーを追加し、アプリケーションの接続先にします。"
standby.test: {en: "Make a test change, and time its arrival at the standby.", ja: "試験用の変更を加え、待機系に届くまでの時間を測定"}
standby.expected: {en: "It arrives within the RPO.", ja: "RPO 以内に到達"}
machines.step: {en: "By the vendor's guide, not by these scripts: set up {what}.", ja: "ベンダーの手順書に従い、{what}を構成します (本書のスクリプトの対象外)。"}
machines.step.scripted: {en: "After the initial replication, confirm these values with `Get-VMReplication`, and set up an alert on the replication health.", ja: "初期レプリケーションの完了後に `Get-VMReplication` で次の値を確認し、レプリケーションの正常性の監視を設定します。"}
machines.test: {en: "Read the replication statistics of a working day.", ja: "業務日 1 日分の複製の統計を確認"}
machines.expected: {en: "Each cycle ended within its interval.", ja: "毎回の複製が間隔内に完了"}
volumes.step: {en: "Set up {what} for every volume that holds these VMs.", ja: "対象の仮想マシンを格納するすべてのボリュームに、{what}を構成します。"}
volumes.test: {en: "Read the state of each replicated volume under load.", ja: "負荷のある状態で、複製する各ボリュームの状態を確認"}
volumes.expected: {en: "The lag is within the RPO.", ja: "遅延が RPO 以内"}
cluster.step: {en: "Keep these VMs on volumes that are replicated between the two locations.", ja: "対象の仮想マシンを、2 つの設置場所の間で複製されるボリュームに配置します。"}
cluster.test: {en: "Read the state of the volumes of these VMs.", ja: "対象の仮想マシンのボリュームの状態を確認"}
cluster.expected: {en: "Both locations hold a healthy copy.", ja: "両方の設置場所のコピーが正常"}
off-site.step: {en: "Once the hosts are registered, enable replication with a policy that has this interval.", ja: "ホストの登録後に、次の間隔のポリシーでレプリケーションを有効にします。"}
off-site.test: {en: "Read the age of the latest recovery point under load.", ja: "負荷のある状態で、最新の回復ポイントの時刻を確認"}
off-site.expected: {en: "It is within the RPO.", ja: "経過時間が RPO 以内"}
extended: {en: "Extended replication", ja: "拡張レプリケーション"}
extended.step: {en: "Let the hosts at the target receive replicas (a cluster needs a Replica Broker), then extend the replication from the replica site to them.", ja: "複製先のホストでレプリカの受信を有効にし (クラスターではレプリカ ブローカーが必要)、レプリカ サイトからの拡張レプリケーションを構成します。"}
extended.test: {en: "Run a test failover at the third site, on an isolated network.", ja: "第 3 のサイトの隔離したネットワークで、テスト フェールオーバーを実行"}
extended.expected: {en: "The VMs start.", ja: "仮想マシンが起動"}
controller: {en: "Domain controller for failover", ja: "復旧先のドメイン コントローラー"}
controller.step: {en: "Unless it is one already, make the VM at the target a domain controller with DNS and the global catalog. Give it to hosts and clients as a further DNS server.", ja: "複製先の仮想マシンが未昇格の場合は、DNS とグローバル カタログを兼ねるドメイン コントローラーに昇格します。ホストとクライアントの DNS サーバーにも追加します。"}
controller.test: {en: "Run dcdiag and repadmin /showrepl on it.", ja: "dcdiag と repadmin /showrepl を実行"}
controller.expected: {en: "Neither reports an error.", ja: "どちらもエラーなし"}
content: {en: "Content of the standby server", ja: "待機系サーバーのコンテンツ"}
content.step: {en: "The standby receives no files by itself. Install the same roles and application, and copy the content, configuration and TLS certificates. Deploy every later release to it too. If the application writes local files, schedule their copy within the RPO.", ja: "待機系には、ファイルが自動では複製されません。同じ役割とアプリケーションをインストールし、コンテンツ、構成、TLS 証明書をコピーします。以降のリリースは、待機系にも毎回適用します。アプリケーションがローカルにファイルを書き込む場合は、RPO 以内の間隔でコピーします。"}
content.test: {en: "Deploy a test page in the usual way, and request it from the standby.", ja: "通常の手順で試験用のページを配置し、待機系で表示"}
content.expected: {en: "The standby serves the same content.", ja: "本番と同じ内容を表示"}
dns: {en: "DNS switch for failover", ja: "フェールオーバー時の DNS 切り替え"}
dns.step: {en: "Let clients use a DNS name of the service, with a TTL well below the RTO. Prepare the change of that record to the recovery server or its load balancer. It must be possible without the main site, also in public DNS.", ja: "クライアントにはサービス用の DNS 名で接続させ、TTL を RTO より十分に短くします。このレコードを復旧先のサーバーまたはロード バランサーに向ける手順を用意します。外部公開用の DNS も含め、メイン サイトの停止中でも変更できるようにします。"}
dns.test: {en: "Read the TTL. From the recovery site, change a test record with the same TTL in that zone.", ja: "TTL を確認し、同じゾーンにある同じ TTL の試験用レコードを復旧先から変更"}
dns.expected: {en: "Clients get the new address within the TTL.", ja: "TTL 以内に、クライアントが新しい IP アドレスを取得"}
site-link: {en: "Active Directory site link", ja: "Active Directory のサイト リンク"}
site-link.step: {en: "Create an Active Directory site with its subnets for each location, and move its domain controllers there. On each site link, set the interval (`Set-ADReplicationSiteLink -ReplicationFrequencyInMinutes`), and leave the schedule open all day.", ja: "拠点ごとに Active Directory のサイトとサブネットを作成し、ドメイン コントローラーを配置します。各サイト リンクに間隔を設定し (`Set-ADReplicationSiteLink -ReplicationFrequencyInMinutes`)、スケジュールは終日有効にします。"}
site-link.test: {en: "Change the description of a test account, and time its arrival at the other sites.", ja: "試験用アカウントの説明を変更し、ほかのサイトに届くまでの時間を測定"}
site-link.expected: {en: "It arrives within the interval and the RPO.", ja: "設定した間隔と RPO の範囲内で到達"}
shipping: {en: "Schedule of log shipping", ja: "ログ配布のスケジュール"}
shipping.step: {en: "Run both the backup job and the copy job at this interval, all day. No other job may back up these logs.", ja: "バックアップ ジョブとコピー ジョブの両方を、次の間隔で終日実行します。ほかのジョブでは、このログをバックアップしないでください。"}
shipping.test: {en: "Read a working day's history of the backup, copy and restore jobs.", ja: "バックアップ、コピー、復元の各ジョブの履歴を、業務日 1 日分確認"}
shipping.expected: {en: "No run failed or was skipped.", ja: "失敗や未実行なし"}
log-backup: {en: "Schedule of log backups", ja: "ログ バックアップのスケジュール"}
log-backup.step: {en: "Back up the logs of each database to the backup repository at this interval, all day.", ja: "各データベースのログを、次の間隔で終日、バックアップ保存先に取得します。"}
log-backup.test: {en: "Read a working day's history of the log backups.", ja: "ログ バックアップの履歴を、業務日 1 日分確認"}
log-backup.expected: {en: "No gap is longer than the interval.", ja: "設定した間隔を超える空白なし"}
vm-backup: {en: "Backup jobs", ja: "バックアップ ジョブ"}
vm-backup.step: {en: "Create the backup jobs of the VMs with these settings and an alert on failure. Take the first full backup before users start work.", ja: "次の設定で仮想マシンのバックアップ ジョブを作成し、失敗時の通知を設定します。初回のフル バックアップは、利用開始前に取得します。"}
vm-backup.test: {en: "Compare the jobs and their history with the list of VMs.", ja: "ジョブの設定と履歴を、仮想マシンの一覧と照合"}
vm-backup.expected: {en: "No VM is forgotten, and each run ends within the interval.", ja: "対象の漏れがなく、毎回の取得が間隔内に完了"}
vm-version: {en: "Version of new VMs", ja: "新しい仮想マシンの構成バージョン"}
vm-version.step: {en: "Create these VMs with `New-VM -Version`, also for converted disks, so that their replicas start on the older hosts. The version cannot be lowered later.", ja: "古いホストでレプリカを起動できるように、対象の仮想マシンは `New-VM -Version` で作成します。変換したディスクを使う場合も同様です。構成バージョンは後から下げられません。"}
vm-version.test: {en: "Read the configuration version of each VM.", ja: "各仮想マシンの構成バージョンを確認"}
vm-version.expected: {en: "It is as designed.", ja: "設計どおり"}
kept-longer: {en: "Longer retention", ja: "バックアップの長期保持"}
kept-longer.step: {en: "Keep full backups of these systems for longer than the others.", ja: "対象のシステムのフル バックアップは、次の日数まで保持します。"}
kept-longer.test: {en: "Read the retention of their backup jobs.", ja: "対象のバックアップ ジョブの保持期間を確認"}
kept-longer.expected: {en: "It is as designed.", ja: "設計どおり"}
shared-backup: {en: "Backup of shared data", ja: "共有データのバックアップ"}
shared-backup.step: {en: "Back up the shared data inside the guests, by a job that follows the active node.", ja: "共有データは、アクティブなノードに追従するジョブで、ゲスト OS 内からバックアップします。"}
shared-backup.test: {en: "Restore some of the shared data to another location.", ja: "共有データの一部を別の場所へ復元"}
shared-backup.expected: {en: "The data can be used.", ja: "データを利用可能"}
guest-backup: {en: "Backup inside the guests", ja: "ゲスト OS 内のバックアップ"}
guest-backup.step: {en: "Install the backup agent in each guest, and back up the operating system and the application with it.", ja: "各ゲストにバックアップ エージェントを導入し、OS とアプリケーションをバックアップします。"}
guest-backup.test: {en: "Restore the system into an isolated network.", ja: "システムを隔離したネットワークへ復元"}
guest-backup.expected: {en: "The application starts with its data.", ja: "アプリケーションが起動し、データを利用可能"}
backup-copy: {en: "Copy job of the off-site backup", ja: "遠隔地バックアップのコピー ジョブ"}
backup-copy.step: {en: "Create an encrypted copy job that starts when a backup ends, with an alert on failure. Keep the catalogue and keys off site too.", ja: "バックアップの完了後に開始するコピー ジョブを作成し、暗号化と失敗時の通知を設定します。カタログとキーも遠隔地に保管します。"}
backup-copy.test: {en: "Just before a copy ends, read the age of the latest complete one.", ja: "コピーの完了直前に、完了済みの最新のコピーの取得時刻を確認"}
backup-copy.expected: {en: "The copy keeps up with these values.", ja: "次の設定値どおりにコピーを継続"}
load-balancer.step.single: {en: "Install the load balancer as in the parameter sheet; a virtual one needs no cables. Give each service a virtual address, its servers and a health probe.", ja: "パラメーターシートに従ってロード バランサーを設置します (仮想アプライアンスは配線不要)。サービスごとに、仮想 IP アドレス、振り分け先、ヘルス チェックを設定します。"}
setting.in-guests: {en: "Backed up inside the guests instead", ja: "例外としてゲスト OS 内で取得"}
setting.namespace: {en: "Path of the namespace", ja: "名前空間のパス"}
dfs-backup: {en: "Backup of DFS Replication members", ja: "DFS レプリケーションのメンバーのバックアップ"}
dfs-backup.step: {en: "Back up these file servers inside the guests. Never restore them from a host-level backup or a checkpoint.", ja: "対象のファイル サーバーは、ゲスト OS 内でバックアップします。ホスト側のバックアップやチェックポイントからは復元しないでください。"}
dfs-backup.test: {en: "Restore a test file from the backup made inside the guest.", ja: "ゲスト OS 内で取得したバックアップから、試験用のファイルを復元"}
dfs-backup.expected: {en: "The file can be used and reaches the other members.", ja: "ファイルを利用でき、他のメンバーにも到達"}
namespace: {en: "DFS namespace", ja: "DFS 名前空間"}
namespace.step: {en: "Create or extend a domain-based namespace, with a namespace server on each side. Give each replicated folder a folder target on both sides, and disable the one on the standby. Let users connect only by the path of the namespace.", ja: "ドメインベースの名前空間を作成または拡張し、複製元と複製先の両方に名前空間サーバーを置きます。複製する各フォルダーに両側のフォルダー ターゲットを追加し、待機系のものは無効にします。利用者には、名前空間のパスだけで接続させます。"}
namespace.test: {en: "List the namespace servers, and switch the folder targets of a test folder.", ja: "名前空間サーバーを確認し、試験用フォルダーのフォルダー ターゲットを切り替え"}
namespace.expected: {en: "Each side has a namespace server, and the same path leads to the standby.", ja: "両側に名前空間サーバーがあり、同じパスで待機系に接続可能"}
