# Findings and tasks on guest clusters, load balancing, monitoring and devices of guests.
finding.combined-clustering:
  name: {en: Two layers of clusters complicate operation, ja: クラスターの二層化による運用の複雑化}
  en: A guest cluster runs on a host cluster, so both may react to one failure, and maintenance of a host may move a guest node at the wrong moment.
  ja: ホスト クラスターの上でゲスト クラスターが動作するため、1 つの障害に両方が反応したり、ホストの保守でゲストのノードが意図せず移動したりするおそれがある。
  remedy:
    en: Keep the nodes on different hosts, update the two clusters at different times, and rehearse a host failure.
    ja: ノードを別々のホストに置き、両クラスターの更新時期をずらし、ホスト障害の訓練を行う。
finding.one-node-serves:
  name: {en: One active node, ja: 稼働ノードは 1 台}
  en: One node of the guest cluster provides the service; the others are on standby.
  ja: ゲスト クラスターでサービスを提供するのは 1 ノードだけであり、ほかのノードは待機する。
finding.several-nodes-may-serve:
  name: {en: "Active-passive is usual, but not the only form", ja: Active-Passive 以外の形態}
  en: A role of a guest cluster usually runs on one node. Some roles run on all nodes at the same time, and several instances can be distributed over the nodes.
  ja: ゲスト クラスターの役割は、通常、1 つのノードで稼働する。全ノードで同時に稼働する役割もあり、複数のインスタンスをノードに分散することもできる。
finding.group-on-host-cluster:
  name: {en: The group is a second layer of clusters, ja: 可用性グループや DAG によるクラスターの二層化}
  en: An availability group or DAG is itself a failover cluster. The wiki page of 2012 advises against two layers of clusters for their complexity; Microsoft supports the combination.
  ja: 可用性グループや DAG は、それ自体がフェールオーバー クラスターである。2012 年の Wiki ページは、構成が複雑になるため二層化を推奨していないが、Microsoft は併用をサポートしている。
finding.layers-combine:
  name: {en: Protection at guest and host level, ja: ゲスト レベルとホスト レベルの保護の併用}
  en: Besides the protection inside the guests, the host cluster restarts failed VMs and moves them for maintenance.
  ja: ゲスト レベルの保護とホスト クラスターを併用する。ホスト クラスターは、停止した仮想マシンを再起動し、保守時には別のホストへ移動する。
finding.service-monitoring-of-old-guest:
  name: {en: Service monitoring may not work with this guest, ja: このゲスト OS ではサービス監視が動作しないおそれ}
  en: Service monitoring by the host cluster probably needs Windows Server 2012 or later in the guest (to be confirmed).
  ja: ゲスト内サービスの監視には、Windows Server 2012 以降のゲスト OS が必要とされる (要確認)。
  remedy:
    en: Test it before relying on it.
    ja: 採用する前に動作を検証する。
finding.guest-iscsi-hidden-from-host:
  name: {en: In-guest iSCSI is not part of host backup, ja: ホスト側バックアップの対象外となるゲスト内 iSCSI}
  en: The hosts cannot access LUNs that guests connect to over iSCSI. This data is not included in host-level backup and Hyper-V Replica. Use a dedicated virtual network adapter and MPIO in the guest.
  ja: ゲスト OS が iSCSI で接続する LUN には、ホストからアクセスできない。そのデータは、ホスト側のバックアップと Hyper-V レプリカの対象外となる。iSCSI には専用の仮想ネットワーク アダプターを使用し、ゲスト OS 内で MPIO を構成する。
finding.s2d-takes-few-machines:
  name: {en: Fewer VMs than allowed, ja: 上限より少ない台数での構成}
  en: Storage Spaces Direct in guests supports only two or three VMs.
  ja: ゲスト OS 間の S2D は、2 台または 3 台の仮想マシンでしか構成できない。
  remedy:
    en: Limit the guest cluster to three VMs.
    ja: ゲスト クラスターは 3 台以下で構成する。
finding.shared-vhdx-limits:
  name: {en: Limits of a shared VHDX, ja: 共有 VHDX の制約}
  en: A shared VHDX has limits on resizing, host-level backup and replication. Check the limits of your release before you decide on it.
  ja: 共有 VHDX では、サイズ変更、ホスト側のバックアップ、レプリケーションに制約がある。採用する前に、使用するバージョンの制約を確認する。
finding.guest-smb3-continuously-available:
  name: {en: Availability of the file server, ja: ファイル サーバーの可用性}
  en: The guest cluster depends on the availability of the SMB 3 share with its data. Use a continuously available share.
  ja: ゲスト クラスターの可用性は、データを置く SMB 3 共有の可用性に左右される。継続的可用性を備えた共有を使用する。
task.set-up-service-monitoring:
  name: {en: Set up service monitoring, ja: サービス監視の設定}
  en: Add the services with `Add-ClusterVMMonitoredItem` and test what happens when one stops.
  ja: 監視するサービスを `Add-ClusterVMMonitoredItem` で登録し、サービスを停止させて動作を確認する。
task.place-machines-by-hand:
  name: {en: Keep the VMs on different hosts, ja: 仮想マシンの分散配置}
  en: Put the VMs that stand in for each other on different hosts and keep them there. Without a host cluster this is not done automatically.
  ja: 互いに代替する仮想マシンを別々のホストに配置し、その配置を維持する。ホスト クラスターがないため、自動では分散されない。
task.set-anti-affinity:
  name: {en: Set anti-affinity, ja: アンチアフィニティの設定}
  en: Set the same `AntiAffinityClassNames` on the VMs that stand in for each other, so that the host cluster runs them on different hosts if possible.
  ja: 互いに代替する仮想マシンに同じ `AntiAffinityClassNames` を設定し、可能な限り別々のホストで稼働させる。
task.create-affinity-rule:
  name: {en: Create an affinity rule, ja: アフィニティ ルールの作成}
  en: Create a rule of the type DifferentNode with `New-ClusterAffinityRule`, add the VMs with `Add-ClusterGroupToAffinityRule` and enable the rule with `Set-ClusterAffinityRule`.
  ja: "`New-ClusterAffinityRule` で DifferentNode のルールを作成し、`Add-ClusterGroupToAffinityRule` で仮想マシンを追加してから、`Set-ClusterAffinityRule` でルールを有効にする。"
finding.service-unwatched-an-old-host:
  name: {en: Hosts too old for service monitoring, ja: サービス監視に未対応のホスト}
  en: A service failure has to be survived, but hosts before Windows Server 2012 cannot monitor services inside VMs.
  ja: サービスの障害に備える必要があるが、Windows Server 2012 より前のホストでは、仮想マシン内のサービスを監視できない。
  remedy:
    en: Use newer hosts, or protect the service inside the guests.
    ja: ホストを新しいバージョンにするか、ゲスト レベルで保護する。
finding.service-unwatched-no-trust:
  name: {en: No trust for service monitoring, ja: 信頼関係がないため監視できないサービス}
  en: A service failure has to be survived, but guest and host are in different domains without a trust, so the host cluster cannot monitor the service.
  ja: サービスの障害に備える必要があるが、ゲスト OS とホストのドメインに信頼関係がないため、ホスト クラスターからサービスを監視できない。
  remedy:
    en: Join the guest to a trusted domain, or protect the service inside the guests.
    ja: ゲスト OS を信頼関係のあるドメインに参加させるか、ゲスト レベルで保護する。
finding.service-unwatched-a-closed-firewall:
  name: {en: Firewall blocks service monitoring, ja: ファイアウォールのため監視できないサービス}
  en: A service failure has to be survived, but the firewall of the guest cannot be opened for monitoring, so the host cluster cannot monitor the service.
  ja: サービスの障害に備える必要があるが、ゲスト OS のファイアウォールで監視用の通信を許可できないため、ホスト クラスターからサービスを監視できない。
  remedy:
    en: Allow this traffic, or protect the service inside the guests.
    ja: この通信を許可するか、ゲスト レベルで保護する。
finding.service-unwatched-fixed-recovery-options:
  name: {en: Recovery options prevent service monitoring, ja: 回復オプションのため監視できないサービス}
  en: A service failure has to be survived, but the recovery options of the service cannot be changed for monitoring, so the host cluster would not be notified.
  ja: サービスの障害に備える必要があるが、サービスの回復オプションを監視用に変更できないため、障害がホスト クラスターに通知されない。
  remedy:
    en: Allow the change, or protect the service inside the guests.
    ja: 変更を許可するか、ゲスト レベルで保護する。
finding.monitoring-is-no-failover:
  name: {en: "Service monitoring restarts, but does not fail over", ja: フェールオーバーを伴わないサービス監視}
  en: Monitoring restarts the service or its VM, with an outage. This is enough for simple services. For a failover, use a guest cluster or the product's own high availability.
  ja: 監視では、サービスまたは仮想マシンを再起動するため、その間は利用できない。単純なサービスに適している。フェールオーバーが必要な場合は、ゲスト クラスターまたは製品独自の高可用性機能を使用する。
task.check-heartbeat-monitoring:
  name: {en: Check heartbeat monitoring, ja: ハートビート監視の確認}
  en: Check that heartbeat monitoring is enabled for this VM (the property `CheckHeartbeat` is 1) and that the heartbeat integration service is running in the guest. Test a restart of the guest.
  ja: この仮想マシンのハートビート監視が有効であり (プロパティ `CheckHeartbeat` が 1)、ゲスト OS でハートビート統合サービスが稼働していることを確認する。ゲスト OS を再起動したときの動作も確認する。
task.open-monitoring-firewall:
  name: {en: Open the firewall of the guest for monitoring, ja: 監視用ファイアウォール規則の有効化}
  en: Allow "Virtual Machine Monitoring" in the firewall of the guest, or run `Enable-PSRemoting` there and set up the monitoring with PowerShell.
  ja: ゲスト OS のファイアウォールで「Virtual Machine Monitoring」を許可する。または、ゲスト OS で `Enable-PSRemoting` を実行し、PowerShell で監視を設定する。
task.set-service-recovery-options:
  name: {en: Set the recovery options of the service, ja: サービスの回復オプションの設定}
  en: Set at least one recovery action of each monitored service to "Take No Action", and none to "Restart the Computer". `Add-ClusterVMMonitoredItem -OverrideServiceRecoveryActions` overwrites unsuitable settings.
  ja: 監視する各サービスの回復の操作は、1 つ以上を [何もしない] とし、[コンピューターを再起動する] は選択しない。適切でない設定は、`Add-ClusterVMMonitoredItem -OverrideServiceRecoveryActions` で上書きできる。
finding.usb-device-not-passed-through:
  name: {en: USB devices of the host cannot be used, ja: ホストの USB デバイスを使用できない仮想マシン}
  en: The application needs a USB device, but Hyper-V cannot pass USB devices of the host through to VMs. A licence dongle plugged into a host cannot be used by the VM.
  ja: アプリケーションに USB デバイスが必要であるが、Hyper-V ではホストの USB デバイスをパススルーできない。ライセンス用ドングルをホストに接続しても、仮想マシンからは使用できない。
  remedy:
    en: Connect it through a USB device server on the network.
    ja: USB デバイス サーバーを使い、ネットワーク経由で接続する。
task.connect-usb-over-network:
  name: {en: Connect the USB device over the network, ja: USB デバイスのネットワーク接続}
  en: Connect the device to a USB device server and install its client software in the guest. Ask the vendor whether the licence allows this, or is available without a dongle. Keep a spare device server.
  ja: USB デバイスを USB デバイス サーバーに接続し、ゲスト OS に専用のクライアント ソフトウェアをインストールする。ライセンス上この接続方法が認められるか、ドングルの不要なライセンスがあるかを、ベンダーに確認する。USB デバイス サーバーの予備機も用意する。
finding.no-host-to-spare:
  name: {en: No redundancy while a host is down, ja: ホスト停止中の冗長性の低下}
  en: Every host runs a server of this system. While a host is down, one server stays off or shares a host with another, so redundancy is lost.
  ja: すべてのホストにこのシステムのサーバーを置くため、ホストの停止中は、サーバーの 1 台が停止したままになるか、ほかのサーバーと同じホストで稼働し、冗長性が失われる。
  remedy:
    en: Add one host to avoid that.
    ja: 冗長性を保つには、ホストを 1 台追加する。
finding.node-stays-off:
  name: {en: A node stays off while a host is down, ja: ホスト停止中のノードの停止}
  en: The nodes must not share a host, and there is no spare host. While a host is down because of a failure or an update, expect its node to stay off. Another failure during this time may stop the service.
  ja: ノードを同じホストで稼働させることは認められておらず、予備のホストもない。障害や更新でホストが停止している間は、そのノードも停止したままになると考えられる。その間に別の障害が発生すると、サービスが停止するおそれがある。
  remedy:
    en: Add a host, or let the nodes share one temporarily.
    ja: ホストを追加するか、ノードの一時的な同居を許可する。
task.enforce-anti-affinity:
  name: {en: Enforce anti-affinity, ja: アンチアフィニティの強制}
  en: Set `(Get-Cluster).ClusterEnforcedAntiAffinity` to 1. It applies to all VMs with `AntiAffinityClassNames` in the host cluster, so check these first. Nodes already on the same host must be taken offline and brought online again.
  ja: '`(Get-Cluster).ClusterEnforcedAntiAffinity` を 1 に設定する。ホスト クラスター内のすべての仮想マシンに適用されるため、`AntiAffinityClassNames` の設定を事前に確認する。すでに同じホストで稼働しているノードは、いったんオフラインにしてからオンラインに戻す。'
task.give-guest-cluster-a-witness:
  name: {en: Configure a witness for the guest cluster, ja: ゲスト クラスターのクォーラム監視の構成}
  en: Run `Set-ClusterQuorum` inside the guests to configure a witness, for example on a dedicated shared disk of more than 512 MB that is not a CSV. The witness of the host cluster does not count here. From Windows Server 2012 R2 on always configure one; before that, for an even number of nodes.
  ja: ゲスト OS 内で `Set-ClusterQuorum` を実行し、512 MB を超える専用の共有ディスク (CSV は不可) などをクォーラム監視に設定する。ホスト クラスターのクォーラム監視は、ゲスト クラスターには使用されない。Windows Server 2012 R2 以降では常に構成し、それより前ではノード数が偶数の場合に構成する。
task.give-guest-cluster-a-share-or-cloud-witness:
  name: {en: Configure a share or cloud witness for the guest cluster, ja: ゲスト クラスターのファイル共有監視またはクラウド監視の構成}
  en: Run `Set-ClusterQuorum` inside the guests to configure a file share witness or, from Windows Server 2016 on, a cloud witness; a disk witness is not possible. Put the share on a server that does not run on the hosts of the nodes.
  ja: ゲスト OS 内で `Set-ClusterQuorum` を実行し、ファイル共有監視、またはクラウド監視 (Windows Server 2016 以降) を設定する。ディスク監視は使用できない。共有は、ノードが稼働するホスト以外のサーバーに置く。
task.loosen-guest-heartbeat:
  name: {en: Raise the heartbeat thresholds of the guest cluster, ja: ゲスト クラスターのハートビートのしきい値の変更}
  en: Raise `SameSubnetThreshold` and `CrossSubnetThreshold` of the guest cluster from 5 to up to 20, so that a live migration does not cause a failover. Failed nodes are then detected later.
  ja: ライブ マイグレーションによってフェールオーバーが起こらないよう、ゲスト クラスターの `SameSubnetThreshold` と `CrossSubnetThreshold` を、5 から最大 20 まで引き上げる。その分、ノードの停止の検出は遅くなる。
finding.heartbeat-against-live-migration:
  name: {en: Live migration may cause a failover, ja: ライブ マイグレーションによる不要なフェールオーバー}
  en: In guests before Windows Server 2016 a node is considered down after 5 seconds. The RTO is too short to raise this to 20 seconds.
  ja: Windows Server 2016 より前のゲスト OS では、ハートビートが 5 秒間途絶えるとノードの停止とみなされる。RTO が短く、このしきい値を 20 秒に引き上げることはできない。
  remedy:
    en: Move the clustered roles to another node before live-migrating a node.
    ja: ノードをライブ マイグレーションする前に、クラスターの役割を別のノードへ移動する。
finding.nodes-may-be-live-migrated:
  name: {en: Live migration of nodes with SQL Server, ja: SQL Server のノードのライブ マイグレーション}
  en: Microsoft supports live migration of VMs with SQL Server. The host cluster can move the nodes of the instance while they are running.
  ja: SQL Server の仮想マシンのライブ マイグレーションは、Microsoft のサポート対象である。ホスト クラスターで、インスタンスのノードを稼働させたまま移動できる。
task.validate-guest-cluster:
  name: {en: Validate the guest cluster, ja: ゲスト クラスターの検証}
  en: Run `Test-Cluster` inside the guests before creating the cluster and after each major change. As with physical servers, Microsoft's support depends on it.
  ja: クラスターの作成前と大きな変更の後に、ゲスト OS 内で `Test-Cluster` を実行する。物理サーバーと同じく、検証への合格が Microsoft のサポートの条件である。
task.update-guest-nodes-in-turn:
  name: {en: Update the guest nodes one by one, ja: ゲスト ノードの 1 台ずつの更新}
  en: Set up Cluster-Aware Updating in the guest cluster too, with `Add-CauClusterRole -EnableFirewallRules`, or update the nodes by hand one after another. Make sure that no other tool updates the nodes automatically.
  ja: ゲスト クラスターにも `Add-CauClusterRole -EnableFirewallRules` でクラスター対応更新 (CAU) を構成するか、ノードを手動で 1 台ずつ更新する。ほかの更新ツールがノードを自動で更新しないように設定する。
task.drain-guest-node:
  name: {en: Pause a guest node while it is updated, ja: 更新中のゲスト ノードの一時停止}
  en: Before updating or restarting a guest node by hand, run `Suspend-ClusterNode -Drain -Wait` inside it, so that no role runs on it or fails over to it. Moving a role can interrupt its clients briefly. Run `Resume-ClusterNode` before going on to the next node.
  ja: ゲスト ノードを手動で更新または再起動する前に、そのゲスト OS 内で `Suspend-ClusterNode -Drain -Wait` を実行し、役割を退避させてフェールオーバー先からも外す。役割の移動時には、クライアントの接続が一時的に切れることがある。`Resume-ClusterNode` で再開してから、次のノードの作業を開始する。
task.keep-updates-apart:
  name: {en: Separate update windows for hosts and guest nodes, ja: ホストとゲスト ノードの更新時間帯の分離}
  en: Schedule the updates of the hosts and of the guest cluster so that they do not overlap.
  ja: ホストの更新とゲスト クラスターの更新を、重ならない時間帯に設定する。
finding.generic-role-sees-little:
  name: {en: A generic role does not detect a hung service, ja: 汎用の役割で検出できない無応答}
  en: A service failure has to be survived, but a generic service or application role only detects that the process has ended.
  ja: サービスの障害に備える必要があるが、汎用サービスや汎用アプリケーションの役割で検出できるのは、プロセスの終了だけである。
  remedy:
    en: Use a generic script that checks the application itself.
    ja: アプリケーションの応答を確認する汎用スクリプトを使用する。
task.set-up-generic-role:
  name: {en: Test the application as a generic role, ja: 汎用の役割での動作確認}
  en: Check that the application has a configurable data location, uses TCP/IP, and that its clients reconnect. Install it on a cluster disk, or under the same path on every node. Set it up with `Add-ClusterGenericServiceRole`, `Add-ClusterGenericApplicationRole` or `Add-ClusterGenericScriptRole` and test a failover. Ask the vendor whether this is supported.
  ja: データの保存場所の指定、TCP/IP での通信、クライアントの再接続が可能なことを確認する。クラスター ディスクか、全ノードの同じパスにインストールする。`Add-ClusterGenericServiceRole`、`Add-ClusterGenericApplicationRole`、`Add-ClusterGenericScriptRole` のいずれかで役割を作成し、フェールオーバーをテストする。サポートの可否は、ベンダーに確認する。
finding.no-machines-in-a-guest-cluster:
  name: {en: VMs cannot be roles of a guest cluster, ja: ゲスト クラスターの役割にできない仮想マシン}
  en: A print server is made highly available as a whole VM, which a guest cluster cannot do. It needs a host cluster.
  ja: プリント サーバーは仮想マシンごと高可用化するが、ゲスト クラスターでは仮想マシンを役割にできない。ホスト クラスターが必要である。
task.set-up-virtual-fibre-channel:
  name: {en: Set up redundant virtual Fibre Channel, ja: 仮想ファイバー チャネルの冗長構成}
  en: Define a virtual SAN for each of two paths on each host, add a virtual Fibre Channel adapter for each to every node (up to 4 in all), and install MPIO in the guests. Keep the system disks on virtual hard disks.
  ja: 各ホストで 2 つの経路それぞれに仮想 SAN を定義し、各ノードに、それぞれの仮想 SAN に接続する仮想ファイバー チャネル アダプターを追加する (合計 4 つまで)。ゲスト OS で MPIO を構成する。システム ディスクには仮想ハード ディスクを使用する。
task.zone-both-wwn-sets:
  name: {en: Zone both sets of WWNs, ja: 両方の WWN のゾーニングへの登録}
  en: Include the WWNs of set A and set B of each virtual adapter in the zoning and LUN masking, for all hosts. Then test a live migration in both directions.
  ja: 各仮想アダプターのセット A とセット B の WWN を、すべてのホストについてゾーニングと LUN マスキングに登録する。その後、ライブ マイグレーションを両方向でテストする。
task.keep-fibre-channel-path-check:
  name: {en: Keep the check of Fibre Channel paths, ja: 移動先の FC 経路数の確認}
  en: Use the same number of paths on all hosts, and do not enable `AllowReducedFcRedundancy` on the VMs.
  ja: すべてのホストで経路の数をそろえる。仮想マシンの `AllowReducedFcRedundancy` は、無効のままにする。
finding.no-live-migration-with-alua:
  name: {en: No live migration with ALUA, ja: ALUA 構成でのライブ マイグレーションの制約}
  en: The nodes connect to an ALUA array with MPIO in the guest. Live migration is not supported in this case.
  ja: ノードは、ゲスト OS の MPIO で ALUA 対応のストレージ装置に接続する。この構成では、ライブ マイグレーションがサポートされない。
  remedy:
    en: Do not move running nodes with the host cluster.
    ja: 稼働中のノードを別のホストに移動しない。
task.do-without-alua:
  name: {en: Avoid ALUA or live migration, ja: ALUA またはライブ マイグレーションの見直し}
  en: Ask the vendor of the array whether all paths can be presented as equal. If not, move the clustered role away and shut down the node before draining its host, and exclude the nodes from automatic load balancing.
  ja: すべての経路を同等に扱う設定ができるかどうかを、ストレージ装置のベンダーに確認する。できない場合は、ホストのドレインの前にクラスターの役割を移動してノードをシャットダウンし、ノードを自動の負荷分散から除外する。
task.share-a-vhdx:
  name: {en: Attach a shared VHDX as a data disk, ja: データ ディスク用の共有 VHDX の接続}
  en: Attach a dedicated .vhdx, not a differencing disk, to the SCSI controller of each node with `Add-VMHardDiskDrive -ShareVirtualDisk` (`-SupportPersistentReservations` on current releases). In guests with Windows Server 2012, first upgrade the integration services to those of 2012 R2.
  ja: 専用の .vhdx (差分ディスクは不可) を用意し、`Add-VMHardDiskDrive -ShareVirtualDisk` (現行のバージョンでは `-SupportPersistentReservations`) で、各ノードの SCSI コントローラーに接続する。Windows Server 2012 のゲスト OS では、先に統合サービスを 2012 R2 のものに更新する。
task.size-shared-vhdx-for-good:
  name: {en: Create the shared VHDX in its final size, ja: 共有 VHDX のサイズと保存先の確定}
  en: Create the shared VHDX with its final size on its final volume. On Windows Server 2012 R2 it can be neither resized nor migrated.
  ja: 共有 VHDX は、将来必要になる容量を見込んだサイズで、最終的な保存先に作成する。Windows Server 2012 R2 では、後からサイズ変更も移行もできない。
finding.shared-vhdx-over-the-network:
  name: {en: Shared VHDX I/O over the network, ja: 共有 VHDX の I/O によるネットワーク負荷}
  en: On block storage, I/O to the shared VHDX from nodes on other hosts goes over the network between the hosts. Plan its bandwidth for this load.
  ja: ブロック ストレージでは、別のホストにあるノードから共有 VHDX への I/O が、ホスト間のネットワークを経由する。この負荷を見込んで、ネットワークの帯域幅を決める。
task.convert-shared-vhdx:
  name: {en: Convert the shared VHDX to a VHD Set, ja: 共有 VHDX の VHD セットへの変換}
  en: Shut down the guest cluster in a maintenance window, detach the disk, convert it to .vhds with `Convert-VHD` and attach it again. Until then the limits of the shared VHDX apply.
  ja: メンテナンス時間帯にゲスト クラスターを停止し、ディスクを取り外して `Convert-VHD` で .vhds に変換してから、接続し直す。変換するまでは、共有 VHDX の制約が適用される。
task.create-vhd-set:
  name: {en: Create the VHD Set, ja: VHD セットの作成}
  en: Create a disk with the extension .vhds with `New-VHD`, and attach it to the SCSI controller of each node with `Add-VMHardDiskDrive -SupportPersistentReservations`.
  ja: '`New-VHD` で拡張子が .vhds のディスクを作成し、`Add-VMHardDiskDrive -SupportPersistentReservations` で各ノードの SCSI コントローラーに接続する。'
finding.pass-through-is-not-shared:
  name: {en: A pass-through disk cannot be shared, ja: 共有できないパススルー ディスク}
  en: No shared storage is available for the guest cluster. A pass-through disk cannot replace it, because only one VM can use it.
  ja: ゲスト クラスターに使用できる共有ストレージがない。パススルー ディスクは 1 台の仮想マシンでしか使用できないため、代わりにはならない。
task.give-s2d-guests-data-disks:
  name: {en: Add data disks to each node, ja: S2D 用データ ディスクの追加}
  en: Add at least 2 data disks to each node, without cache devices, and set `System.Storage.PhysicalDisk.AutoReplace.Enabled` to False with `Set-StorageHealthSetting`.
  ja: 各ノードに 2 つ以上のデータ ディスクを追加する (キャッシュ デバイスは使用しない)。`Set-StorageHealthSetting` で、`System.Storage.PhysicalDisk.AutoReplace.Enabled` を False に設定する。
task.raise-hwtimeout:
  name: {en: Raise the I/O timeout, ja: I/O タイムアウトの延長}
  en: Set `HwTimeout` of the spaceport service to 30 seconds (30000, decimal) in the registry of each node.
  ja: 各ノードのレジストリで、spaceport サービスの `HwTimeout` を 30 秒 (10 進数で 30000) に設定する。
finding.s2d-guests-survive-one:
  name: {en: Three nodes survive the failure of one, ja: 3 ノード構成で耐えられるノード障害は 1 台}
  en: The volumes survive the failure of one node plus disks in another. With two nodes down they are offline.
  ja: ボリュームは、1 台のノードの停止と、別のノードのディスク障害に同時に耐える。2 台のノードが停止すると、オフラインになる。
task.license-s2d-guests:
  name: {en: Use the Datacenter edition in the guests, ja: ゲスト OS での Datacenter エディションの使用}
  en: Install the Datacenter edition on the nodes.
  ja: ノードのゲスト OS には Datacenter エディションを使用する。
finding.no-shared-gpu-before-2025:
  name: {en: GPUs cannot be shared before Windows Server 2025, ja: GPU を共有できないバージョン}
  en: VMs can share a GPU only from Windows Server 2025 on.
  ja: 複数の仮想マシンで GPU を共有できるのは、Windows Server 2025 以降である。
  remedy:
    en: Run Windows Server 2025 on the hosts.
    ja: ホストを Windows Server 2025 にする。
finding.shared-gpu-in-a-cluster:
  name: {en: No failover without a matching free GPU, ja: 同型 GPU の空きがないとフェールオーバー不可}
  en: Use the same GPU model in every host, with the same number of partitions.
  ja: 全ホストの GPU の機種とパーティション数をそろえる。障害時に引き継ぐ仮想マシンの分のパーティションも空けておく。
  remedy:
    en: Leave partitions free for the VMs of a failed host. Ask the vendors whether live migration is supported; if not, the VM is restarted.
    ja: ライブ マイグレーションに対応しているかどうかは、メーカーに確認する。対応していない場合、仮想マシンは移動時に再起動する。
task.pool-graphics-processors:
  name: {en: Create GPU pools, ja: GPU プールの作成}
  en: Use the same GPU model in every host. Create a GPU pool with the same name on each, and set `OfflineAction` of the VM to 3 (forced shutdown). Leave one GPU free for each VM that may have to restart there.
  ja: 全ホストの GPU を同じモデルにそろえる。各ホストに同じ名前の GPU プールを作成し、仮想マシンの `OfflineAction` を 3 (強制シャットダウン) に設定する。障害時に引き継ぐ仮想マシンの分の GPU も空けておく。
finding.farm-over-two-places:
  name: {en: NLB may work in one location only, ja: NLB が一方の場所でしか動作しないおそれ}
  en: The Hyper-V hosts are in two locations. The VMs of the farm can run in both only if one subnet spans both locations; otherwise NLB works in one location only.
  ja: Hyper-V ホストが 2 か所に分かれている。ファームの仮想マシンを両方の場所で稼働させるには、1 つのサブネットを 2 か所に延伸する必要がある。延伸しない場合、NLB は一方の場所でしか機能しない。
  remedy:
    en: Stretch the subnet, as this design assumes, or use an external load balancer.
    ja: 本設計の前提どおりサブネットを延伸するか、外部のロード バランサーを使用する。
finding.farm-too-large-for-nlb:
  name: {en: More VMs than NLB supports, ja: NLB の上限を超える台数}
  en: More than 32 VMs are allowed, but one NLB cluster supports up to 32.
  ja: 回答では 32 台を超える仮想マシンを許容しているが、1 つの NLB クラスターは 32 台までである。
  remedy:
    en: If you need more, plan several NLB clusters or another load balancer.
    ja: それ以上必要な場合は、複数の NLB クラスターに分けるか、別のロード バランサーを検討する。
finding.nlb-does-not-see-the-service:
  name: {en: NLB does not detect a failed service, ja: NLB で検出できないサービスの障害}
  en: A service failure has to be survived. But NLB sends requests to a VM as long as it responds, even if its service has failed. Users see errors until the service is back or the VM is removed from NLB.
  ja: サービスの障害に備える必要がある。NLB は、サービスが停止しても、仮想マシンが応答している限り要求を振り分ける。サービスが復旧するか、その仮想マシンを NLB から切り離すまで、利用者にエラーが返される。
  remedy:
    en: Monitor the service and remove failed members automatically, or use a load balancer with health probes.
    ja: サービスを監視して障害のあるメンバーを自動で切り離すか、正常性プローブのあるロード バランサーを使用する。
task.allow-mac-address-spoofing:
  name: {en: Allow MAC address spoofing, ja: MAC アドレスのスプーフィングの有効化}
  en: Enable MAC address spoofing in the settings of the virtual network adapter that NLB uses, and put the farm in a separate VLAN. If a member has two adapters, enable IP forwarding on that of NLB (`netsh interface ipv4 set interface` with `forwarding=enabled`).
  ja: NLB で使用する仮想ネットワーク アダプターの設定で、MAC アドレスのスプーフィングを有効にする。ファームには専用の VLAN を割り当てる。アダプターが 2 つあるメンバーでは、NLB 側のアダプターで IP 転送を有効にする (`netsh interface ipv4 set interface` の `forwarding=enabled`)。
task.enter-farm-in-switches:
  name: {en: Add static entries on routers and switches, ja: ルーターとスイッチへの静的エントリの登録}
  en: Get the multicast MAC address with `nlb.exe ip2mac`. Add a static ARP entry on the router and static entries on the switches, for every port connected to a Hyper-V host.
  ja: '`nlb.exe ip2mac` で、マルチキャスト MAC アドレスを確認する。ルーターに静的 ARP エントリを登録し、スイッチでは、Hyper-V ホストを接続するすべてのポートに静的エントリを登録する。'
task.check-igmp-snooping:
  name: {en: Check IGMP snooping, ja: IGMP スヌーピングの確認}
  en: Check that all switches between the Hyper-V hosts support IGMP snooping and have it enabled.
  ja: Hyper-V ホスト間のすべてのスイッチが IGMP スヌーピングに対応し、有効になっていることを確認する。
task.take-failed-member-out:
  name: {en: Monitor the application and remove failed members, ja: アプリケーションの監視と障害時の切り離し}
  en: Monitor the application itself, and automatically remove a member with a failed application with `Stop-NlbClusterNode`.
  ja: アプリケーション自体を監視し、障害が発生したメンバーを `Stop-NlbClusterNode` で自動的に切り離す仕組みを用意する。
task.keep-farm-alike:
  name: {en: Keep all members of the farm identical, ja: ファームの全メンバーの構成の統一}
  en: Decide how programs, settings and content are distributed to all members, and set the client affinity of the port rules (`Set-NlbClusterPortRule`) as the sessions require. Avoid `None` for rules that include UDP.
  ja: プログラム、設定、コンテンツを全メンバーに配布する方法を決める。ポート規則のクライアント アフィニティ (`Set-NlbClusterPortRule`) は、セッションの要件に合わせて設定する。UDP を含む規則では、[なし] を避ける。
task.move-farm-one-by-one:
  name: {en: Live-migrate the members of the farm one by one, ja: ファームのメンバーの 1 台ずつの移動}
  en: Do not live-migrate several members at the same time, and check the farm with `Get-NlbClusterNode` afterwards (to be confirmed).
  ja: 複数のメンバーを同時にライブ マイグレーションしない。移動後は `Get-NlbClusterNode` で状態を確認する (要確認)。
task.set-up-load-balancer:
  name: {en: Set up a load balancer, ja: ロード バランサーの構成}
  en: Use a load balancer that monitors the service on each VM and is not a single point of failure itself, such as a pair of appliances. Microsoft's SLB needs Software Defined Networking with a Network Controller, VMs for the multiplexers, and routers with BGP and equal-cost multipath.
  ja: 各仮想マシンのサービスを監視でき、それ自体が単一障害点とならないロード バランサー (2 台構成のアプライアンスなど) を使用する。Microsoft の SLB には、ネットワーク コントローラーを含むソフトウェア定義ネットワーク (SDN)、マルチプレクサー用の仮想マシン、BGP と等コスト マルチパスに対応したルーターが必要である。
task.plan-growth-of-s2d-guests:
  name: {en: Plan how Storage Spaces Direct in the guests grows, ja: ゲスト OS 間の S2D の容量拡張の計画}
  en: "Give the data disks their final size: resizing them on the host is not supported. To add capacity later, add disks of the same size and kind to every node."
  ja: データ ディスクは、最終的なサイズで作成する。ホスト側でのサイズ変更は、サポート対象外である。後から容量を増やす場合は、同じサイズと種類のディスクを全ノードに追加する。
finding.vhd-set-in-older-guests:
  name: {en: Guest OS too old for a VHD Set, ja: VHD セットに対応しない古いゲスト OS}
  en: Microsoft's article on backing up guest clusters calls a VHD Set unsupported with Windows Server 2012 R2 and earlier.
  ja: ゲスト クラスターのバックアップに関する Microsoft の記事は、Windows Server 2012 R2 以前での VHD セットの使用をサポート対象外としている。
  remedy:
    en: Use guests with 2016 or later, choose other shared storage, or have Microsoft confirm support.
    ja: ゲスト OS を 2016 以降にするか、別の共有ストレージを選択するか、サポートの可否を Microsoft に確認する。
finding.gpu-needs-datacenter:
  name: {en: GPU in a cluster of Standard hosts, ja: Standard エディションのクラスターでの GPU 使用}
  en: A clustered VM with a GPU needs hosts with the Datacenter edition, but these have the Standard edition.
  ja: GPU を使用する仮想マシンをクラスター化するには Datacenter エディションのホストが必要であるが、このホストは Standard エディションである。
  remedy:
    en: Change to Datacenter.
    ja: Datacenter に変更する。
finding.guest-not-listed-for-shared-gpu:
  name: {en: Guest OS too old for a shared GPU, ja: GPU の共有に対応しない古いゲスト OS}
  en: GPU partitioning is supported for guests from Windows Server 2019 on.
  ja: GPU パーティション分割がサポートされるのは、Windows Server 2019 以降のゲスト OS である。
  remedy:
    en: Upgrade the guest OS, or assign a whole GPU.
    ja: ゲスト OS をアップグレードするか、GPU を 1 枚ずつ割り当てる。
finding.guest-s2d-needs-datacenter:
  name: {en: S2D in guests on Standard hosts, ja: Standard エディションのホストでのゲスト内 S2D}
  en: Storage Spaces Direct needs the Datacenter edition in the guests, but the hosts are licensed for Standard.
  ja: 記憶域スペース ダイレクトには Datacenter エディションのゲスト OS が必要であるが、ホストのライセンスは Standard である。
  remedy:
    en: License the hosts for Datacenter, or choose other shared storage.
    ja: ホストのライセンスを Datacenter にするか、別の共有ストレージを選択する。
