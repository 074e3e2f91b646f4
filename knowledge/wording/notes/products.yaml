# Findings and tasks on products and roles inside virtual machines.
finding.exchange-listed-for-replica:
  name: {en: Site Recovery lists Exchange without a DAG, ja: Site Recovery の対象となる単体の Exchange}
  en: Azure Site Recovery lists a standalone Exchange server among its tested applications. This is no statement on Hyper-V Replica on its own. For the disaster recovery of an enterprise, Microsoft recommends a DAG.
  ja: Azure Site Recovery は、テスト済みのアプリケーションに単体の Exchange サーバーを挙げている。ただし、Hyper-V レプリカ単体のサポートを示すものではない。企業のディザスター リカバリーには、DAG が推奨されている。
finding.pool-too-small:
  name: {en: Too few servers in the Front End pool, ja: フロント エンド プールのサーバー数の不足}
  en: Skype for Business Server 2019 supports an Enterprise Edition Front End pool only with {machines} or more servers.
  ja: Skype for Business Server 2019 の Enterprise Edition フロント エンド プールは、サーバーが{machines}台以上の場合にのみサポートされる。
  remedy:
    en: Add servers, or use the Standard Edition.
    ja: サーバーを追加するか、Standard Edition を使用する。
finding.exchange-without-dag:
  name: {en: The only Exchange server is a single point of failure, ja: 単一障害点となる Exchange サーバー}
  en: Mail is unavailable while the only Exchange server is down or being updated.
  ja: Exchange サーバーが 1 台のため、障害時や更新中はメールを利用できない。
  remedy:
    en: If that is not acceptable, add a second server in a database availability group (DAG).
    ja: 許容できない場合は、2 台目を追加してデータベース可用性グループ (DAG) を構成する。
finding.sql-replica-needs-configuration:
  name: {en: Settings for SQL Server with Hyper-V Replica, ja: SQL Server で Hyper-V レプリカを使用するための設定}
  en: SQL Server is supported with Hyper-V Replica only if the write order is preserved across its disks. Set `EnableWriteOrderPreservationAcrossDisks` for the VM.
  ja: SQL Server で Hyper-V レプリカがサポートされるのは、ディスク間の書き込み順序を保持する場合だけである。仮想マシンに `EnableWriteOrderPreservationAcrossDisks` を設定する。
finding.write-order-always-kept:
  name: {en: Write order is preserved automatically, ja: 書き込み順序の自動保持}
  en: The write order across virtual disks is always preserved; no setting is needed.
  ja: 仮想ディスク間の書き込み順序は常に保持される。設定は不要である。
finding.fci-copied-by-availability-group:
  name: {en: The replica of an FCI needs its own node, ja: FCI の複製用ノードの追加}
  en: The shared disks of the FCI are not available at the other site. Add a VM there to the same guest cluster, with its own disks and a standalone instance that holds the second replica of an availability group. Failover is manual.
  ja: FCI の共有ディスクは、別のサイトでは使用できない。複製先に仮想マシンを 1 台追加して、同じゲスト クラスターに参加させる。その専用ディスクとスタンドアロン インスタンスで、可用性グループのセカンダリ レプリカを稼働させる。切り替えは手動で行う。
finding.single-domain-controller:
  name: {en: Only one domain controller, ja: 1 台だけのドメイン コントローラー}
  en: Sign-ins fail while the only domain controller is down.
  ja: ドメイン コントローラーが 1 台のため、停止中はサインインできない。
  remedy:
    en: Run at least two per domain on different hosts.
    ja: ドメインごとに 2 台以上を、別々のホストで稼働させる。
task.keep-write-order:
  name: {en: Preserve the write order, ja: 書き込み順序の保持}
  en: Set `EnableWriteOrderPreservationAcrossDisks` with `Set-VMReplication` for this VM, so that data and log files stay consistent.
  ja: '`Set-VMReplication` でこの仮想マシンの `EnableWriteOrderPreservationAcrossDisks` を有効にし、データとログの整合性を保つ。'
finding.live-migration-supported:
  name: {en: Live migration is supported for this product, ja: ライブ マイグレーションに対応した製品}
  en: Microsoft supports live migration of VMs that run this product.
  ja: この製品を実行する仮想マシンのライブ マイグレーションは、Microsoft のサポート対象である。
finding.no-quick-migration:
  name: {en: Quick migration is not supported for this product, ja: クイック マイグレーションに対応しない製品}
  en: Quick migration saves the state of the VM and resumes it on another host, which is not supported for this product. For a planned move, shut down the guest and start it on the other host.
  ja: クイック マイグレーションは、仮想マシンの状態を保存し、別のホストで再開する。この製品ではサポート対象外であるため、計画的に移動するときは、ゲスト OS をシャットダウンし、移動先で起動する。
finding.state-would-be-saved:
  name: {en: The product could resume from a stale saved state, ja: 保存された古い状態から再開するおそれ}
  en: When a host shuts down, the state of its VMs is saved. This product must not be started from a saved state, because its data would be older than that of the other servers.
  ja: ホストのシャットダウン時に、仮想マシンの状態を保存する設定である。この製品は、保存された状態から再開してはならない。データがほかのサーバーより古くなるためである。
  remedy:
    en: Set the automatic stop action to shut down.
    ja: 自動停止アクションをシャットダウンに設定する。
finding.checkpoints-not-for-product:
  name: {en: Checkpoints are not supported for this product, ja: チェックポイントに対応しない製品}
  en: The VMs are backed up only with checkpoints, which are not supported for this product.
  ja: バックアップにチェックポイントだけを使用するが、この製品ではチェックポイントがサポート対象外である。
  remedy:
    en: Back up inside the guest or with a backup product that supports it.
    ja: ゲスト OS 内でバックアップするか、この製品に対応したバックアップ製品を使用する。
finding.own-protection-unused:
  name: {en: No second server to fail over to, ja: フェールオーバー先のサーバーがない構成}
  en: The product is deployed on one server, although it supports several. If the guest OS or the service fails, it is down until the VM has recovered.
  ja: 複数のサーバーで構成できる製品であるが、1 台だけで構成している。ゲスト OS またはサービスに障害が発生すると、仮想マシンが復旧するまで停止する。
  remedy:
    en: If that takes too long, add a second server.
    ja: この停止を許容できない場合は、2 台目のサーバーを追加する。
finding.listed-by-site-recovery:
  name: {en: Listed for Azure Site Recovery, ja: Azure Site Recovery の検証済み製品}
  en: Azure Site Recovery lists this product as tested with replicated Hyper-V VMs. This does not mean that it is supported with Hyper-V Replica alone.
  ja: Azure Site Recovery の文書では、レプリケートした Hyper-V 仮想マシンで検証済みの製品とされている。ただし、Hyper-V レプリカ単独での使用がサポートされるという意味ではない。
finding.product-not-on-this-system:
  name: {en: Product not supported on this guest OS, ja: ゲスト OS に対応しない製品バージョン}
  en: This release of the product is not supported on the planned guest OS. The other results are valid only once this has been resolved.
  ja: この製品バージョンは、計画しているゲスト OS ではサポート対象外である。組み合わせを見直すまで、ほかの判定は有効ではない。
  remedy:
    en: Change the release of the product or of the guest OS.
    ja: 製品またはゲスト OS のバージョンを変更する。
finding.product-out-of-support:
  name: {en: The product is out of support, ja: サポートが終了した製品}
  en: "{dates} There are no more security updates and no help from Microsoft in case of failure, however well the VMs are protected."
  ja: "{dates}セキュリティ更新プログラムは提供されず、障害時に Microsoft のサポートも受けられない。仮想マシンを高可用化しても、この点は変わらない。"
  remedy:
    en: Move to a supported release.
    ja: サポート期間内のバージョンへ移行する。
finding.product-on-paid-updates:
  name: {en: Product depends on paid security updates, ja: 有償の更新プログラムが必要な製品}
  en: "{dates} Security updates are available only for servers with purchased ESU."
  ja: "{dates}セキュリティ更新プログラムは、ESU を購入したサーバーだけに提供される。"
  remedy:
    en: Move to a supported release. Until then, buy ESU if the licences qualify for them.
    ja: サポート期間内のバージョンへ移行する。移行までの間は、ライセンスが購入条件を満たしていれば ESU を購入する。
finding.product-near-end-of-support:
  name: {en: Support for the product ends within a year, ja: サポート終了が近い製品}
  en: "{dates} That is less than a year away."
  ja: "{dates}サポート終了まで 1 年を切っている。"
  remedy:
    en: Move to a later release that the application supports before security updates end.
    ja: セキュリティ更新プログラムの提供が終了する前に、アプリケーションが対応する新しいバージョンへ移行する。
finding.mirroring-deprecated:
  name: {en: Database mirroring is deprecated, ja: データベース ミラーリングは非推奨の機能}
  en: Database mirroring is deprecated and will be removed in a future release.
  ja: データベース ミラーリングは非推奨の機能であり、将来のバージョンで削除される。
  remedy:
    en: Move to an availability group, at the latest with the next upgrade of SQL Server.
    ja: 遅くとも SQL Server の次回のアップグレードまでに、可用性グループへ移行する。
finding.sql-snapshots-need-vss:
  name: {en: Checkpoints may leave databases inconsistent, ja: チェックポイントによるデータベース不整合のおそれ}
  en: The VMs are backed up only with checkpoints. SQL Server supports only checkpoints that use VSS; others may leave the databases inconsistent.
  ja: バックアップにチェックポイントだけを使用する。SQL Server でサポートされるのは、VSS を使用するチェックポイントだけである。VSS を使用しない場合は、データベースの整合性が失われるおそれがある。
  remedy:
    en: Use SQL Server's own backup or a backup product that uses VSS.
    ja: SQL Server 自身のバックアップか、VSS に対応したバックアップ製品を使用する。
finding.cluster-software-of-another-vendor:
  name: {en: Failover depends on another vendor's cluster software, ja: 他社製クラスター ソフトウェアへの依存}
  en: The cluster software is assumed to mirror the data and to fail over automatically within the site. Its quorum is not checked, and its licences are not on the order list.
  ja: クラスター ソフトウェアがデータをミラーリングし、サイト内では自動で切り替えることを前提とする。そのクォーラムは判定の対象外であり、ライセンスは調達品に含まない。
  remedy:
    en: Have its vendor confirm support, failover time and data loss before ordering.
    ja: サポートの可否、切り替え時間、データ損失を、発注前にベンダーに確認する。
finding.vendor-decides-on-support:
  name: {en: The vendor may not support this configuration, ja: ベンダーのサポートを受けられないおそれ}
  en: Only the vendor of this database can say whether it supports this platform. The results here say what is technically possible.
  ja: このデータベースのサポートの可否は、Microsoft の文書では確認できない。本書の判定は、技術的な可否だけを示す。
  remedy:
    en: Ask the vendor before ordering.
    ja: 発注前に、ベンダーに確認する。
finding.vmm-on-its-own-cluster:
  name: {en: VMM fails with the cluster that it manages, ja: 管理対象クラスターの障害による VMM の停止}
  en: VMM runs on the cluster that it manages. If the cluster fails, VMM may not be available for managing it. The cluster restarts the VM without VMM.
  ja: VMM が、自身の管理するクラスター上で稼働する。クラスターに障害が発生すると、VMM を管理に使用できなくなるおそれがある。VMM の仮想マシンは、VMM がなくてもクラスターが再起動する。
  remedy:
    en: Keep Failover Cluster Manager ready on a computer outside the cluster.
    ja: クラスター外のコンピューターに、フェールオーバー クラスター マネージャーを用意しておく。
finding.passive-server-by-hand:
  name: {en: Manual promotion of the passive site server, ja: パッシブ モードのサイト サーバーの手動昇格}
  en: A site server in passive mode does not fail over automatically. An administrator has to promote it, even after a failure.
  ja: パッシブ モードのサイト サーバーは、自動では切り替わらない。障害時も、管理者が昇格を実行する。
task.shut-down-with-the-host:
  name: {en: Shut the guest down with its host, ja: ホスト停止時のゲスト OS のシャットダウン}
  en: Set the automatic stop action of these VMs to shut down (`Set-VM -AutomaticStopAction ShutDown`).
  ja: これらの仮想マシンの自動停止アクションを、シャットダウンに設定する (`Set-VM -AutomaticStopAction ShutDown`)。
task.disable-checkpoints:
  name: {en: Disable checkpoints, ja: チェックポイントの無効化}
  en: Do not use checkpoints for these VMs. On hosts with Windows Server 2016 or later, `Set-VM -CheckpointType Disabled` disables them.
  ja: これらの仮想マシンでは、チェックポイントを使用しない。Windows Server 2016 以降のホストでは、`Set-VM -CheckpointType Disabled` で無効にする。
task.give-static-memory:
  name: {en: Use static memory, ja: 静的メモリの割り当て}
  en: Turn off dynamic memory for these VMs (`Set-VMMemory -DynamicMemoryEnabled $false`).
  ja: これらの仮想マシンでは、動的メモリを無効にする (`Set-VMMemory -DynamicMemoryEnabled $false`)。
task.plan-the-database:
  name: {en: Enter the database as a system, ja: システムとしてのデータベースの入力}
  en: The product stores its data in SQL Server. Enter that SQL Server as a separate system; the product is only as available as its database.
  ja: この製品のデータは、SQL Server に保存される。製品の可用性はデータベースの可用性に左右されるため、その SQL Server を独立したシステムとして入力する。
task.confirm-replica-support:
  name: {en: Confirm support for Hyper-V Replica, ja: Hyper-V レプリカのサポート確認}
  en: Ask product support to confirm in writing whether the product is supported with Hyper-V Replica, and what has to be done after a failover.
  ja: この製品での Hyper-V レプリカの使用がサポートされるか、フェールオーバー後にどのような作業が必要かを、製品のサポート窓口に書面で確認する。
task.set-up-group-over-two-sites:
  name: {en: Prepare the availability group for two sites, ja: 2 サイトにまたがる可用性グループの準備}
  en: Give the listener a static IP address in each subnet, and connect the applications with `MultiSubnetFailover=True`. For those that do not support it, set `RegisterAllProvidersIP` to 0 and `HostRecordTTL` to 300. Unless the design gives the second site votes for automatic failover, remove the votes of its nodes (`NodeWeight`), and put the witness where the first site can reach it without the second.
  ja: リスナーに、サブネットごとの静的 IP アドレスを割り当て、アプリケーションは `MultiSubnetFailover=True` で接続する。対応しないアプリケーションがある場合は、`RegisterAllProvidersIP` を 0、`HostRecordTTL` を 300 に設定する。自動フェールオーバーのために DR サイトに票を持たせる設計でなければ、DR サイトのノードから票を外し (`NodeWeight`)、クォーラム監視は、DR サイトが停止してもメイン サイトから接続できる場所に置く。
task.move-to-a-supported-product:
  name: {en: Move to a supported release of the product, ja: サポート対象の製品バージョンへの移行}
  en: Choose a release that is still supported, and a guest OS for it. Ask the vendors of the applications that use it. Migrate the data to new VMs set up alongside the old ones. Until then, buy paid updates if available, and isolate the server from the internet.
  ja: サポート期間内のバージョンと、それに対応するゲスト OS を選択する。この製品を利用するアプリケーションの対応状況を、ベンダーに確認する。新しい仮想マシンを並行して構築し、データを移行する。移行までの間は、有償の更新プログラムがあれば購入し、サーバーをインターネットから隔離する。
task.match-product-and-system:
  name: {en: Match product release and guest OS, ja: 製品とゲスト OS の組み合わせの見直し}
  en: Choose a release of the product that is supported on the guest OS, or a guest OS that supports the product.
  ja: ゲスト OS でサポートされる製品バージョンを選ぶか、その製品バージョンをサポートするゲスト OS を選ぶ。
task.update-availability-replicas:
  name: {en: Suspend automatic failover while availability replicas are updated, ja: 可用性レプリカの更新中の自動フェールオーバーの停止}
  en: Before updating SQL Server or Windows, set the synchronous-commit replicas to manual failover. Update the secondary replicas, remote ones first. Fail over by hand to an updated replica whose state is SYNCHRONIZED, and update the former primary. Then restore automatic failover; until then, a failure of the primary needs an operator.
  ja: SQL Server や Windows を更新する前に、同期コミットのレプリカを手動フェールオーバーに変更する。セカンダリ レプリカを、遠隔地のものから順に更新する。状態が SYNCHRONIZED の更新済みレプリカに手動でフェールオーバーし、元のプライマリを更新する。最後に自動フェールオーバーに戻す。戻すまでの間は、プライマリの障害時に担当者の操作が必要である。
task.set-automatic-failover:
  name: {en: Set the availability group to automatic failover, ja: 可用性グループの自動フェールオーバーの設定}
  en: Set both replicas to synchronous commit with automatic failover, and monitor that the secondary stays synchronized.
  ja: 両方のレプリカを同期コミットと自動フェールオーバーに設定し、セカンダリが同期済みであることを監視する。
task.check-sql-edition:
  name: {en: Check the edition of SQL Server, ja: SQL Server のエディションの確認}
  en: "Check that the purchased edition allows this deployment. Standard has only basic availability groups, from SQL Server 2016 on: two replicas and one database each, with no reads, backups or integrity checks on the secondary. To become a full group later, such a group has to be dropped and created again."
  ja: 購入するエディションでこの構成を使用できることを確認する。Standard で使用できるのは、SQL Server 2016 以降の基本的な可用性グループ (2 レプリカ、1 データベース) だけであり、セカンダリでは読み取り、バックアップ、整合性チェックを実行できない。後から通常の可用性グループにするには、削除して作り直す必要がある。
task.check-certified-combinations:
  name: {en: Check the certified combinations, ja: 認定された組み合わせの確認}
  en: Check the releases of the database, guest OS and Hyper-V in the vendor's list of certified combinations.
  ja: データベース、ゲスト OS、Hyper-V のバージョンの組み合わせを、ベンダーの認定一覧で確認する。
task.keep-vmm-keys-in-directory:
  name: {en: Store the VMM keys in Active Directory, ja: VMM の暗号化キーの Active Directory への保存}
  en: Create the container for distributed key management in Active Directory before installing VMM.
  ja: VMM のセットアップの前に、分散キー管理用のコンテナーを Active Directory に作成する。
task.prepare-passive-site-server:
  name: {en: Prepare the passive site server, ja: パッシブ サイト サーバーの準備}
  en: Move the content library to a share, and the service connection point and any distribution point to another server. Rehearse the promotion.
  ja: コンテンツ ライブラリを共有フォルダーに、サービス接続ポイントと配布ポイントを別のサーバーに移す。昇格の手順を訓練しておく。
finding.exchange-on-a-file-share:
  name: {en: Exchange on an SMB share may be unsupported, ja: SMB 共有上の Exchange がサポート対象外となるおそれ}
  en: The VMs of this site are on an SMB 3 share. Exchange data is supported there only inside fixed-size virtual hard disks, and only if the share itself is on block storage.
  ja: このサイトの仮想マシンは、SMB 3 共有に置かれる。Exchange のデータは、容量固定の仮想ハード ディスクに格納し、共有自体がブロック ストレージ上にある場合に限りサポートされる。
  remedy:
    en: Keep the Exchange data on fixed-size disks, and check the storage behind the share.
    ja: Exchange のデータを容量固定のディスクに置き、共有の背後のストレージを確認する。
task.fixed-disks-for-exchange:
  name: {en: Fixed-size virtual hard disks for Exchange, ja: Exchange 用の容量固定の仮想ハード ディスク}
  en: Create the disks for databases, logs and queues as fixed-size virtual hard disks. Ask the administrator of the file server what type of storage the share is on.
  ja: データベース、ログ、キュー用のディスクは、容量固定の仮想ハード ディスクとして作成する。共有が置かれているストレージの種類を、ファイル サーバーの管理者に確認する。
task.confirm-storage-replica-prerequisites:
  name: {en: Check ports and disks for Storage Replica, ja: 記憶域レプリカのポートとディスクの確認}
  en: Allow ICMP and ports 445, 5445 (SMB Direct) and 5985 in both directions between all hosts. Use GPT disks with the same capacity and sector size on both sides, and log volumes of at least 10 GB that hold nothing else.
  ja: 全ホスト間で、ICMP とポート 445、5445 (SMB ダイレクト)、5985 の通信を双方向に許可する。ディスクは GPT とし、容量とセクター サイズを両側でそろえる。ログ用ボリュームは 10 GB 以上の専用のものとする。
task.set-static-mac-addresses:
  name: {en: Give Linux VMs static MAC addresses, ja: Linux 仮想マシンへの静的 MAC アドレスの設定}
  en: Set a static MAC address on every virtual network adapter, and use no legacy adapter. Otherwise Linux may start without its network configuration after a failover.
  ja: すべての仮想 NIC に静的 MAC アドレスを設定し、レガシ ネットワーク アダプターは使用しない。動的アドレスのままでは、フェールオーバー後に Linux のネットワーク設定が失われることがある。
task.set-linux-boot-template:
  name: {en: Set the Secure Boot template for Linux, ja: Linux 用のセキュア ブート テンプレートの設定}
  en: On generation 2 VMs, select the Secure Boot template "Microsoft UEFI Certificate Authority". Linux does not boot with the template for Windows.
  ja: 第 2 世代の仮想マシンでは、セキュア ブートのテンプレートに「Microsoft UEFI 証明機関」を選択する。Windows 用のテンプレートでは Linux を起動できない。
task.confirm-npiv:
  name: {en: Enable NPIV on adapters and SAN switches, ja: HBA と SAN スイッチでの NPIV の有効化}
  en: Confirm that the host bus adapters, their drivers and the SAN switches support NPIV, and enable it on the ports of every host. The adapters need a maximum transfer size of at least 0.5 MB.
  ja: HBA、そのドライバー、SAN スイッチが NPIV に対応していることを確認し、全ホストのポートで有効にする。HBA の最大転送サイズは、0.5 MB 以上が必要である。
task.rehearse-vhd-set-load:
  name: {en: Test the VHD Set under load, ja: VHD セットの負荷テスト}
  en: Before production, measure the disk latency of the VHD Set under the load of the application.
  ja: 本番稼働の前に、アプリケーションの負荷をかけて VHD セットのディスク遅延を測定する。
task.prepare-availability-group:
  name: {en: Prepare instances and databases for the availability group, ja: 可用性グループ用のインスタンスとデータベースの準備}
  en: Join the servers, none a domain controller, to one failover cluster. Use the same SQL Server version, collation, file paths and any TDE certificate on all replicas. Enable Always On and create the endpoints. Set the full recovery model and take a full backup. For Kerberos, use one service account and register the SPN of the listener.
  ja: 各サーバー (ドメイン コントローラーは不可) を、同じフェールオーバー クラスターに参加させる。SQL Server のバージョン、照合順序、ファイル パス、TDE の証明書 (使用時) を全レプリカでそろえる。Always On を有効にし、エンドポイントを作成する。完全復旧モデルに設定し、完全バックアップを取得する。Kerberos を使う場合は、サービス アカウントを統一し、リスナーの SPN を登録する。
task.copy-sql-logins-and-jobs:
  name: {en: Keep logins and jobs the same on every SQL Server, ja: SQL Server のログインとジョブの同期}
  en: Create the logins, linked servers and SQL Server Agent jobs on every secondary, and repeat each later change there. Otherwise applications may be unable to sign in after a failover.
  ja: ログイン、リンク サーバー、SQL Server エージェントのジョブをすべてのセカンダリに作成し、以後の変更も反映する。反映しないと、フェールオーバー後にアプリケーションが接続できないことがある。
task.prepare-log-shipping:
  name: {en: Prepare the databases for log shipping, ja: ログ配布用のデータベースの準備}
  en: "Set the full or bulk-logged recovery model, and share the folder of the log backups with the secondary. Switching to simple recovery stops log shipping. Decide on a monitor server now: to add one later, log shipping has to be set up again."
  ja: 復旧モデルを完全または一括ログに設定し、ログのバックアップ先のフォルダーをセカンダリと共有する。単純復旧モデルに切り替えると、ログ配布は停止する。監視サーバーを後から追加するにはログ配布の再構成が必要なため、要否を先に決める。
task.ship-logs-from-every-replica:
  name: {en: Ship the logs from whichever replica is primary, ja: プライマリ レプリカの切り替えに追従するログ配布の構成}
  en: Set up the backup job of log shipping on every replica, with one shared folder outside them, and let backups run on the primary replica only. Do not join the server at the other site to the group or its cluster. After a failover within the group, check that logs still arrive.
  ja: ログ配布のバックアップ ジョブをすべてのレプリカに構成し、出力先をレプリカ以外の同じ共有フォルダーにそろえる。バックアップはプライマリ レプリカだけで実行する。複製先のサーバーは、可用性グループにもそのクラスターにも参加させない。グループ内でフェールオーバーした後も、ログが届くことを確認する。
finding.dag-partner-at-other-site:
  name: {en: The only DAG partner is at the other site, ja: DAG のフェールオーバー先が別サイトにしかない構成}
  en: With one member at this site, the failure or maintenance of that server moves all mailboxes across the WAN link, and a failure can lose the logs that had not arrived there.
  ja: このサイトのメンバーが 1 台のため、そのサーバーの障害や保守のたびに、すべてのメールボックスが回線越しに別サイトへ切り替わる。障害時には、未転送のログが失われるおそれもある。
  remedy:
    en: Run two members at this site.
    ja: このサイトに 2 台のメンバーを置く。
task.prepare-fci-nodes:
  name: {en: Prepare the nodes of the failover cluster instance, ja: フェールオーバー クラスター インスタンスのノードの準備}
  en: Use the same drive letters on all nodes, and let the cluster's account create computer objects. If tempdb is on a local disk, create its folder on every node; otherwise SQL Server does not start after a failover.
  ja: ドライブ文字を全ノードでそろえ、クラスターのアカウントにコンピューター オブジェクトの作成を許可する。tempdb をローカル ディスクに置く場合は、全ノードに同じフォルダーを作成する。フォルダーがないと、フェールオーバー後に SQL Server が起動しない。
task.grant-sql-setup-right:
  name: {en: Authorize SQL Server setup on the file server, ja: ファイル サーバーでの SQL Server セットアップの権限付与}
  en: On the file server, give the setup account the right "Manage auditing and security log". Use domain accounts for SQL Server and its Agent, and give them and the setup account full control of the share and its folders. Check that no database uses FILESTREAM, which is not supported on a share.
  ja: ファイル サーバーで、セットアップ用のアカウントに「監査とセキュリティ ログの管理」の権利を与える。SQL Server と SQL Server エージェントにはドメイン アカウントを使用し、これらとセットアップ用のアカウントに、共有とフォルダーのフル コントロールを与える。共有ではサポートされない FILESTREAM を、データベースが使用していないことを確認する。
task.confirm-dag-prerequisites:
  name: {en: Check the members of the DAG, ja: DAG のメンバーの前提条件の確認}
  en: Put all members in one domain, with the same operating system and number of networks, and make none a domain controller. Between sites, keep the round trip within 500 ms and set the TTL of the clients' DNS records to 5 minutes.
  ja: 全メンバーを同じドメインに参加させ、OS とネットワークの数をそろえる。ドメイン コントローラーとは兼用しない。サイトをまたぐ場合は、往復遅延を 500 ミリ秒以下とし、クライアント向け DNS レコードの TTL を 5 分にする。
task.confirm-dfs-prerequisites:
  name: {en: Check the servers for DFS Replication, ja: DFS レプリケーションの前提条件の確認}
  en: Keep the servers in one forest and the folders on NTFS volumes that are not CSVs inside the guest. Keep out files encrypted with EFS, and Outlook or Access files in use. Open port 135 and the RPC ports between the servers, and check that the antivirus software is compatible. Back up inside the guests, and never revert a member to a checkpoint.
  ja: サーバーは同じフォレストに置き、フォルダーはゲスト内の CSV ではない NTFS ボリュームに置く。EFS で暗号化されたファイルと、使用中の Outlook や Access のファイルは置かない。サーバー間でポート 135 と RPC のポートを許可し、ウイルス対策ソフトウェアの対応を確認する。バックアップはゲスト内で取得し、メンバーをチェックポイントに戻さない。
task.relay-to-both-dhcp-servers:
  name: {en: Let clients reach both DHCP servers, ja: 両方の DHCP サーバーへのリレーの設定}
  en: Enter both servers in every DHCP relay, and give them the same credentials for DNS updates. Otherwise the remaining server gets no requests, or cannot update the names. Give both static IP addresses, and keep their clocks within one minute of each other.
  ja: すべての DHCP リレーに両方のサーバーを登録し、DNS 更新用の資格情報をそろえる。設定しないと、障害時に残ったサーバーへ要求が届かないか、名前を更新できない。両方に静的 IP アドレスを設定し、時刻の差を 1 分以内に保つ。
task.plan-storage-replica-volumes:
  name: {en: Plan the volumes for Storage Replica, ja: 記憶域レプリカのボリュームの計画}
  en: Create both volumes with `New-Partition`, because `New-Volume` may round their sizes differently. Leave memory free for the initial replication. To extend a volume later, set `Set-SRGroup -AllowVolumeResize $true` first; it cannot shrink.
  ja: "`New-Volume` はサイズを丸めることがあるため、両側のボリュームは `New-Partition` で作成する。初期同期に備えて、空きメモリを確保する。拡張するときは、先に `Set-SRGroup -AllowVolumeResize $true` を設定する。縮小はできない。"
task.set-linux-block-size:
  name: {en: Use small blocks for the disks of Linux VMs, ja: Linux 用ディスクのブロック サイズの設定}
  en: Create dynamically expanding disks with `New-VHD -BlockSizeBytes 1MB`. With the default, some file systems take much more space than they hold.
  ja: 容量可変のディスクは、`New-VHD -BlockSizeBytes 1MB` で作成する。既定値のままでは、ファイル システムによって、使用量を大きく超える実容量を消費する。
finding.no-start-without-controller:
  name: {en: No start after a power failure, ja: 全停止後に起動できないクラスター}
  en: All domain controllers are VMs on this cluster, and a cluster of this release cannot start without one. After a power failure neither can start.
  ja: すべてのドメイン コントローラーが、このクラスター上の仮想マシンである。このバージョンのクラスターは、ドメイン コントローラーに接続できないと起動しない。そのため、電源断による全停止の後、どちらも起動できなくなる。
  remedy:
    en: Run a domain controller outside the cluster.
    ja: クラスターの外でドメイン コントローラーを稼働させる。
finding.all-controllers-inside:
  name: {en: A cluster failure stops every domain controller, ja: クラスターの障害による全ドメイン コントローラーの停止}
  en: If the cluster or its storage fails, all domain controllers stop, and the cluster may have to be recovered by hand.
  ja: クラスターやそのストレージに障害が発生すると、すべてのドメイン コントローラーが停止し、クラスターを手動で復旧しなければならないおそれがある。
  remedy:
    en: Run domain controllers outside the cluster too.
    ja: クラスターの外でもドメイン コントローラーを稼働させる。
finding.controller-on-file-share:
  name: {en: Domain controllers may lose their disks, ja: ディスクにアクセスできなくなるドメイン コントローラー}
  en: All domain controllers are on a file share that the hosts access with Kerberos. On Windows Server 2012 R2 they may lose access to their disks when the Kerberos ticket expires, and stop.
  ja: すべてのドメイン コントローラーが、ホストが Kerberos 認証で接続するファイル共有に置かれている。Windows Server 2012 R2 では、Kerberos チケットの期限が切れるとディスクにアクセスできなくなり、停止することがある。
  remedy:
    en: Keep one domain controller on other storage.
    ja: ドメイン コントローラーの 1 台は、別のストレージに置く。
finding.controller-in-a-circle:
  name: {en: Circular dependency of domain controllers and SMB share, ja: ドメイン コントローラーと SMB 共有の循環依存}
  en: All domain controllers are on an SMB share, and the hosts need one of them to access it. This may prevent a start after a power failure.
  ja: すべてのドメイン コントローラーが SMB 共有上にあるが、ホストがその共有に接続するには、ドメイン コントローラーが必要である。電源断による全停止の後に、起動できなくなるおそれがある。
  remedy:
    en: Keep one domain controller on other storage.
    ja: ドメイン コントローラーの 1 台は、別のストレージに置く。
finding.controller-chooses-its-clock:
  name: {en: Time source chosen by the guest, ja: ゲスト OS による時刻源の選択}
  en: From Windows Server 2016 on a domain-joined guest automatically uses the most accurate time source.
  ja: Windows Server 2016 以降では、ドメインに参加したゲスト OS が、最も正確な時刻源を自動で選択する。
finding.no-checkpoints-of-controllers:
  name: {en: Checkpoints may roll back domain controllers, ja: チェックポイントによるドメイン コントローラーの巻き戻り}
  en: If a host or guest is older than Windows Server 2012, applying a checkpoint or restoring a copy of the virtual disk may roll back the directory without notice.
  ja: ホストまたはゲストが Windows Server 2012 より前の場合、チェックポイントの適用や仮想ディスクのコピーからの復元により、ディレクトリが気付かないうちに巻き戻るおそれがある。
  remedy:
    en: Restore such domain controllers only from a system state backup.
    ja: その場合の復元には、システム状態のバックアップだけを使用する。
task.keep-a-controller-outside:
  name: {en: Keep a domain controller outside the cluster, ja: クラスター外のドメイン コントローラーの設置}
  en: Run domain controllers that depend neither on this cluster nor on its storage, on physical servers or on hosts outside it; Microsoft recommends at least two. Keep them online and reachable from the hosts, including through DNS. After a complete shutdown, start them before the cluster.
  ja: このクラスターにもそのストレージにも依存しないドメイン コントローラーを、物理サーバーまたはクラスター外のホストで稼働させる。Microsoft は 2 台以上を推奨している。常時稼働させ、DNS を含めてホストから接続できるようにする。全停止の後は、クラスターより先に起動する。
task.take-controller-time-from-domain:
  name: {en: Synchronize domain controllers with the domain hierarchy, ja: ドメイン コントローラーの時刻の同期元}
  en: Clear "Time synchronization" under Integration Services in the settings of these VMs, and give the PDC emulator of the forest root an accurate time source.
  ja: これらの仮想マシンの設定の [統合サービス] で、[時刻の同期] をオフにする。フォレスト ルートの PDC エミュレーターには、正確な時刻源を設定する。
task.enable-change-notification:
  name: {en: Enable change notification between sites, ja: サイト間の変更通知の有効化}
  en: On each site link between these domain controllers and their partners, set the lowest bit of the options attribute (`Set-ADReplicationSiteLink`). Check that a test change reaches the other site within the RPO, also over manually created connections.
  ja: レプリケーション パートナーとの間の各サイト リンクで、options 属性の最下位ビットをオンにする (`Set-ADReplicationSiteLink`)。手動で作成した接続も含め、テスト用の変更が RPO 以内に相手のサイトに届くことを確認する。
task.set-up-virtual-controller:
  name: {en: Set up the virtual domain controllers, ja: 仮想ドメイン コントローラーの構成}
  en: Put database, logs and SYSVOL on a second disk on the virtual SCSI controller. Back up the system state inside the guest, and do not use checkpoints.
  ja: データベース、ログ、SYSVOL は、仮想 SCSI コントローラーに接続した 2 つ目のディスクに置く。システム状態はゲスト OS 内でバックアップし、チェックポイントは使用しない。
task.manage-without-vmm:
  name: {en: Management tools without VMM, ja: VMM を使用できないときの管理手段}
  en: Keep Failover Cluster Manager and PowerShell available outside this cluster. If VMM or its database runs on this cluster, set a high priority for these VMs.
  ja: フェールオーバー クラスター マネージャーと PowerShell を、このクラスターの外でも使用できるようにする。VMM またはそのデータベースをこのクラスター上で稼働させる場合は、その仮想マシンの優先度を「高」に設定する。
finding.one-machine-of-several:
  name: {en: Only one VM for several servers, ja: 複数サーバーの構成に対する仮想マシンの不足}
  en: This deployment needs several servers, but the design allows only one VM, so it cannot fail over.
  ja: 複数のサーバーが必要な構成であるが、仮想マシンを 1 台しか使用できず、処理を引き継ぐサーバーがない。
  remedy:
    en: Run at least two, on different hosts.
    ja: 2 台以上を、異なるホストで稼働させる。
finding.another-deployment:
  name: {en: A more available deployment exists, ja: 可用性を高められる別の構成}
  en: "{guidance} Consider this if the planned deployment recovers too slowly."
  ja: "{guidance}計画中の構成では復旧が間に合わない場合に、この構成を検討する。"
task.set-up-own-copy:
  name: {en: Set up the product's own replication, ja: アプリケーション独自の複製の設定}
  en: Set up the product on the servers that hold the replica, and rehearse how to redirect users to them when the others fail.
  ja: 複製先にこの製品を構築する。複製元が停止したときに、利用者の接続先を切り替える手順を訓練しておく。
finding.replica-stated-for-product:
  name: {en: Published information on Hyper-V Replica, ja: Hyper-V レプリカに関する公開情報}
  en: "{guidance} Check that this covers the planned use of Hyper-V Replica."
  ja: "{guidance}計画している Hyper-V レプリカの使い方が、この範囲に含まれることを確認する。"
task.ask-vendor-about-support:
  name: {en: Ask the vendor about support, ja: ベンダーのサポート条件の確認}
  en: Ask the vendor to confirm support for Hyper-V VMs, live migration, and the clusters and replication in this design.
  ja: Hyper-V の仮想マシン、ライブ マイグレーション、この設計のクラスターとレプリケーションについて、サポートの可否をベンダーに確認する。
task.check-controller-after-failover:
  name: {en: Check a domain controller after failover, ja: フェールオーバー後のドメイン コントローラーの確認}
  en: After a failover with Hyper-V Replica, let the domain controller replicate with a partner. Then check Active Directory replication and the operations master roles. Never start the old VM at the same time.
  ja: Hyper-V レプリカでフェールオーバーした後は、ほかのドメイン コントローラーとの Active Directory レプリケーションの完了を待つ。その後、レプリケーションの状態と操作マスターの役割を確認する。元の仮想マシンを同時に起動してはならない。
finding.lone-controller-replicated:
  name: {en: Directory changes can be lost for good, ja: ディレクトリの変更を復元できないおそれ}
  en: Changes that have reached neither the replica nor a surviving domain controller are lost for good.
  ja: レプリカにも、稼働を続けるドメイン コントローラーにも届いていない変更は失われる。
  remedy:
    en: Run a domain controller at another site, which keeps them and is available at once.
    ja: 変更を保持し、すぐに使用できるよう、別のサイトにドメイン コントローラーを追加する。
finding.zones-with-one-master:
  name: {en: DNS zones that only one server can update, ja: 1 台のサーバーでしか更新できない DNS ゾーン}
  en: Only zones stored in Active Directory can be updated on every server. For zones stored in files, changes depend on the primary server.
  ja: どのサーバーでも更新できるのは、Active Directory に格納したゾーンだけである。ファイルに格納したゾーンは、プライマリ サーバーでしか更新できない。
task.set-up-dhcp-failover:
  name: {en: Set up DHCP failover, ja: DHCP フェールオーバーの設定}
  en: Set up DHCP failover between the two servers; Microsoft's current page asks for Windows Server 2016 or later on both. After each change of a scope, replicate it by hand from the server that was changed. If the releases differ, make changes on the newer one. IPv6 needs a separate solution.
  ja: 2 台のサーバー間で DHCP フェールオーバーを構成する。Microsoft の現行のページは、両方に Windows Server 2016 以降を求めている。スコープの設定を変更するたびに、変更したサーバーから手動で複製する。バージョンが異なる場合は、新しい方で変更する。IPv6 は、別途対策する。
finding.split-scopes-run-short:
  name: {en: Split scopes may run out of addresses, ja: 分割したスコープのアドレス不足}
  en: While one server is down, new clients get only addresses from the range of the other.
  ja: 一方のサーバーの停止中は、もう一方が持つ範囲のアドレスしか割り当てられない。
  remedy:
    en: Divide the scope so that both ranges last for the longest expected outage.
    ja: 想定する最長の停止時間でも不足しないように、スコープを分割する。
finding.another-load-balancer:
  name: {en: Load balancer of the farm, ja: ファームのロード バランサー}
  en: The farm can use any load balancer, including NLB in the guests. State in the design which one is used. A load balancer outside the guests counts as the application's own high availability.
  ja: ファームには、ゲスト NLB を含め、どのロード バランサーでも使用できる。使用するロード バランサーを設計に明記する。ゲスト外のロード バランサーは、アプリケーション独自の高可用性機能として扱う。
task.keep-web-servers-alike:
  name: {en: Keep the web servers identical, ja: Web サーバーの構成とコンテンツの統一}
  en: Decide how to keep configuration and content identical on all servers. If they are on a file share, it must be as available as the farm.
  ja: 構成とコンテンツを全サーバーで同じにする方法を決める。ファイル共有に置く場合は、ファイル共有にもファームと同等の可用性が必要である。
task.protect-broker-database:
  name: {en: Protect the database of the brokers, ja: 接続ブローカーのデータベースの保護}
  en: Make the SQL Server database of the RD Connection Brokers highly available, and enter it as a separate system.
  ja: RD 接続ブローカーの SQL Server データベースを高可用化する。独立したシステムとして入力する。
finding.sessions-end-with-their-host:
  name: {en: Sessions end when their server fails, ja: サーバーの障害によるセッションの切断}
  en: When a session host fails, its sessions end and users have to sign in again. Keep their profiles and files on a highly available file server.
  ja: セッション ホストに障害が発生するとセッションは失われ、利用者はサインインし直す必要がある。プロファイルとファイルは、高可用化したファイル サーバーに置く。
task.plan-resources-of-queues:
  name: {en: Plan the resources for Message Queuing, ja: MSMQ のリソースの計画}
  en: Plan a DTC resource, a network name and a shared disk for each clustered Message Queuing resource.
  ja: クラスター化する MSMQ リソースごとに、DTC リソース、ネットワーク名、共有ディスクを用意する。
finding.no-locks-across-servers:
  name: {en: Simultaneous edits can overwrite each other, ja: 同時編集による上書きのおそれ}
  en: DFS Replication does not lock files across servers and replicates open files only after they are closed. If a server fails, changes not yet replicated are lost.
  ja: DFS レプリケーションでは、サーバー間でファイルがロックされず、開いているファイルは閉じた後に複製される。サーバーに障害が発生すると、複製されていない変更は失われる。
  remedy:
    en: Let all users of a folder work on the same server.
    ja: 同じフォルダーの利用者には、同じサーバーを使用させる。
task.confirm-support-of-replicated-profiles:
  name: {en: Confirm support for replicated user data, ja: 複製する利用者データのサポート確認}
  en: If roaming profiles or home folders are replicated, confirm that Microsoft supports this with DFS Replication (to be confirmed).
  ja: 移動ユーザー プロファイルやホーム フォルダーを複製する場合は、DFS レプリケーションとの組み合わせがサポートされることを確認する (要確認)。
task.check-sql-edition-for-nodes:
  name: {en: Check the SQL Server edition for the number of nodes, ja: ノード数に対する SQL Server のエディションの確認}
  en: Check that the purchased edition allows this number of nodes. Standard allows two nodes of a failover cluster instance.
  ja: 購入するエディションでこのノード数を構成できることを確認する。Standard のフェールオーバー クラスター インスタンスは、2 ノードまでである。
task.confirm-linux-distribution:
  name: {en: Check the Linux distribution, ja: Linux ディストリビューションの確認}
  en: "Look up the distribution and its release in Microsoft's list of supported Linux guests: the features you rely on, the known issues, and whether Linux Integration Services (LIS) have to be installed."
  ja: Microsoft のサポート対象の Linux の一覧で、使用するディストリビューションとバージョンについて、必要な機能への対応、既知の問題、Linux Integration Services (LIS) のインストールの要否を確認する。
task.give-linux-one-clock:
  name: {en: Give Linux VMs one time source, ja: Linux 仮想マシンの時刻源の一本化}
  en: Turn off either the NTP daemon in the guest or time synchronization with the host. With both on, the time may be inconsistent.
  ja: ゲスト OS の NTP デーモンか、ホストとの時刻の同期のどちらかを無効にする。併用すると、時刻が安定しないことがある。
task.watch-availability-group:
  name: {en: Operate the availability group from SQL Server, ja: SQL Server からの可用性グループの運用}
  en: "Fail over and change the group only with Transact-SQL or SQL Server Management Studio, never in Failover Cluster Manager. Keep backing up the databases and their logs: a secondary is no backup."
  ja: フェールオーバーと設定の変更は、Transact-SQL または SQL Server Management Studio で行い、フェールオーバー クラスター マネージャーは使用しない。セカンダリはバックアップの代わりにならないため、データベースとログのバックアップを継続する。
task.confirm-fci-prerequisites:
  name: {en: "Check DNS, disks and MSDTC for the failover cluster instance", ja: フェールオーバー クラスター インスタンスの DNS、ディスク、MSDTC の確認}
  en: Check that the nodes may register the name of the instance in DNS dynamically, and that the target disk is neither compressed nor encrypted; otherwise setup fails. For distributed transactions or Integration Services, plan a clustered MSDTC.
  ja: ノードがインスタンスの名前を DNS に動的に登録できることと、インストール先のディスクが圧縮も暗号化もされていないことを確認する。満たさない場合、セットアップは失敗する。分散トランザクションや Integration Services を使用する場合は、MSDTC のクラスター化を計画する。
task.prepare-dag:
  name: {en: Prepare the servers and networks of the DAG, ja: DAG のサーバーとネットワークの準備}
  en: Install the same Exchange version on all members, keep IPv4 on, and use the cluster of the DAG for nothing else. Give a separate replication network its own subnet, with no route to the MAPI network, and its adapters no default gateway, DNS servers or DNS registration.
  ja: 全メンバーに同じバージョンの Exchange をインストールし、IPv4 は有効のままとする。DAG のクラスターは、ほかの用途に使用しない。レプリケーション ネットワークを分ける場合は、MAPI ネットワークにルーティングしない別のサブネットとし、アダプターには既定のゲートウェイ、DNS サーバー、DNS への登録を設定しない。
task.plan-exchange-disks:
  name: {en: Plan the disks of Exchange, ja: Exchange のディスクの計画}
  en: Put databases, logs and queues on block storage, on other physical disks than the guest OS. If a virtual hard disk is to expand dynamically, it has to be a VHDX and must not be on an SMB share.
  ja: データベース、ログ、キューは、ゲスト OS とは別の物理ディスクのブロック ストレージに置く。容量可変の仮想ハード ディスクを使用する場合は、VHDX とし、SMB 共有には置かない。
task.plan-access-to-controllers:
  name: {en: Restrict access to the hosts of domain controllers, ja: ドメイン コントローラーのホストへのアクセスの制限}
  en: Treat the administrators of these hosts as domain administrators, and let only them access the virtual hard disks of the domain controllers. At a site that is hard to secure, use a read-only domain controller.
  ja: これらのホストの管理者は、ドメイン管理者と同等に扱い、ドメイン コントローラーの仮想ハード ディスクへのアクセスもその管理者に限定する。物理的な保護が難しい拠点では、読み取り専用ドメイン コントローラーを使用する。
task.keep-controllers-consistent:
  name: {en: Keep the directory database consistent, ja: ディレクトリ データベースの整合性の維持}
  en: Use fixed-size disks, on storage whose write cache is protected or off. Do not copy or export these VMs, and never leave one paused, saved or off for longer than the tombstone lifetime of the forest.
  ja: ディスクは容量固定とし、書き込みキャッシュが保護されているか無効であるストレージに置く。これらの仮想マシンのコピーやエクスポートは行わない。また、フォレストの廃棄 (Tombstone) の有効期間を超えて、一時停止、保存、停止したままにしない。
task.confirm-group-applications:
  name: {en: Check the applications of the availability group, ja: 可用性グループを使用するアプリケーションの確認}
  en: "Create a listener and let the applications connect to it. Ask whether they use distributed transactions: these need SQL Server 2016 or later, or 2016 SP2 between databases of one instance. Enable them when you create the group."
  ja: リスナーを作成し、アプリケーションの接続先とする。分散トランザクションの使用の有無を確認する。使用する場合は SQL Server 2016 以降 (同じインスタンスのデータベース間では 2016 SP2 以降) が必要であり、グループの作成時に有効にする。
task.confirm-sql-service-pack:
  name: {en: Check the service pack of SQL Server, ja: SQL Server の Service Pack の確認}
  en: Look up in Microsoft's table which service pack this release of SQL Server needs on the guest OS, and install at least that one.
  ja: この SQL Server のバージョンをゲスト OS で使用するために必要な Service Pack を Microsoft の一覧で確認し、それ以降のものを適用する。
task.plan-vmm-library:
  name: {en: Plan a highly available VMM library, ja: VMM ライブラリの高可用化の計画}
  en: Plan a separate clustered file server for general use for the VMM library. It can be neither on the VMM cluster nor a Scale-Out File Server.
  ja: VMM のライブラリ用に、汎用のクラスター化ファイル サーバーを別に用意する。VMM のクラスターとスケールアウト ファイル サーバーは、ライブラリ サーバーにできない。
task.keep-pool-in-one-place:
  name: {en: Keep the Front End pool in one location, ja: フロント エンド プールの 1 か所への配置}
  en: Let all servers of the pool run only on the hosts of one of the two locations. The pool stops when that location is lost.
  ja: プールのすべてのサーバーを、2 か所のうち一方のホストだけで稼働させる。その場所が被災すると、プールは停止する。
task.plan-skype-hosts:
  name: {en: Plan the hosts for Skype for Business, ja: Skype for Business 用のホストの計画}
  en: For Skype for Business Server 2019, plan one physical processor per virtual processor, 6 to 10 % more for the hypervisor, and fixed-size disks. Turn off hyper-threading on these hosts. Check the guest OS against the current system requirements.
  ja: Skype for Business Server 2019 では、仮想プロセッサと物理プロセッサの比率を 1 対 1 とし、ハイパーバイザー用に 6～10 % を加え、容量固定のディスクを使用する。これらのホストでは、ハイパースレッディングを無効にする。ゲスト OS は、最新のシステム要件で確認する。
finding.oracle-licences-across-hosts:
  name: {en: Oracle may require licences for every host, ja: 全ホスト分の Oracle ライセンスが必要になるおそれ}
  en: Oracle may count all cores of every host that can run the database or holds its replica. The order list has no Oracle licences.
  ja: データベースが稼働しうるホストと複製先のホストは、全コアがライセンスの対象になるおそれがある。調達品一覧に、Oracle のライセンスは含まれていない。
  remedy:
    en: Get the scope in writing from Oracle, or give the database separate hosts.
    ja: 対象範囲を Oracle に書面で確認するか、データベース専用のホストを用意する。
need.quorum-without-the-directory: {en: a quorum that needs no domain controller, ja: ドメイン コントローラーに依存しないクォーラム}
finding.witness-needs-controller:
  name: &witness-in-a-circle {en: The witness needs domain controllers in the cluster, ja: クラスター内のドメイン コントローラーに依存するクォーラム監視}
  en: After a shutdown, the file share witness cannot be reached until a domain controller runs, so half of the hosts may not suffice to start the cluster.
  ja: 全体の停止後は、ドメイン コントローラーが起動するまでファイル共有監視に接続できないため、半数のホストだけではクラスターを起動できないおそれがある。
  remedy:
    en: Use another kind of witness, or run a domain controller outside the cluster.
    ja: 別の種類のクォーラム監視を使用するか、クラスターの外でドメイン コントローラーを稼働させる。
finding.witness-needs-local-account:
  name: *witness-in-a-circle
  en: After a shutdown, the file share witness cannot be reached until a domain controller runs, so half of the hosts may not suffice to start the cluster.
  ja: 全体の停止後は、ドメイン コントローラーが起動するまでファイル共有監視に接続できないため、半数のホストだけではクラスターを起動できないおそれがある。
  remedy:
    en: Connect to the share with a local account (`Set-ClusterQuorum -Credential`) and a name that resolves without the domain's DNS, or run a domain controller outside the cluster.
    ja: ドメインの DNS なしで解決できる名前とローカル アカウント (`Set-ClusterQuorum -Credential`) で共有に接続するか、クラスターの外でドメイン コントローラーを稼働させる。
