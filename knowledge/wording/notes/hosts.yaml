# Findings and tasks on hosts, their cluster, migration and maintenance.
finding.workgroup-cluster-possible:
  name: {en: Cluster of workgroup hosts, ja: ワークグループ ホストのクラスター}
  en: The hosts are in a workgroup. To form a cluster, every node needs a local account with the same name and password. Kerberos is not available.
  ja: ホストはワークグループに属している。クラスターを構成するには、全ノードに名前とパスワードが同じローカル アカウントを作成する必要がある。Kerberos 認証は使用できない。
finding.no-owner-node-needed:
  name: {en: VMs need not run on the owner node, ja: 所有者ノードへの固定が不要な配置}
  en: Every node can read and write a CSV at the same time, so VMs can be placed by load and maintenance.
  ja: どのノードも CSV を同時に読み書きできるため、仮想マシンの配置は、負荷と保守の都合で決められる。
finding.owner-node-spares-traffic:
  name: {en: Less traffic on the owner node, ja: 所有者ノードでの稼働による通信の削減}
  en: With few servers and Storage Spaces Direct, running a VM on the owner node of its CSV reduces traffic between the nodes. If measurements show a benefit, an affinity rule (`Add-ClusterSharedVolumeToAffinityRule`) keeps both together, but it restricts load balancing.
  ja: サーバーの台数が少ない S2D では、仮想マシンを CSV の所有者ノードで稼働させると、ノード間の通信が減る。測定して効果がある場合は、アフィニティ ルール (`Add-ClusterSharedVolumeToAffinityRule`) で仮想マシンと CSV を同じノードに配置できる。ただし、負荷分散は制限される。
finding.balancing-by-hand:
  name: {en: Load can stay uneven across the hosts, ja: ホスト間で負荷が偏ったままになるおそれ}
  en: "There is no automatic load balancing here: hosts before Windows Server 2016 do not have it, and VMM does not manage them. With dynamic placement, operators have to move VMs by hand."
  ja: この構成では、ホスト間の負荷は自動で分散されない。Windows Server 2016 より前のホストには負荷分散の機能がなく、VMM でも管理していないためである。動的配置では、運用担当者が手動で仮想マシンを移動する。
task.set-dynamic-optimization:
  name: {en: Set up dynamic optimization, ja: 動的最適化の設定}
  en: In the properties of the host group in VMM, enable dynamic optimization with automatic migration, at an aggressiveness that suits the load caused by the migrations.
  ja: VMM のホスト グループのプロパティで、動的最適化の自動移行を有効にする。積極性は、移動による負荷を考慮して設定する。
task.set-load-balancing:
  name: {en: Set the load balancing of the cluster, ja: クラスターの負荷分散の設定}
  en: "Check `(Get-Cluster).AutoBalancerMode` and set it explicitly: 2 balances every 30 minutes, 1 only when a node joins. Microsoft's page is inconsistent about the default. Test first how the moves affect systems that use much memory."
  ja: "`(Get-Cluster).AutoBalancerMode` の値を確認し、明示的に設定する。2 は 30 分ごとに、1 はノードの参加時だけに負荷を分散する。既定値について、Microsoft の文書の記述は一貫していない。メモリを多く使用するシステムへの影響を、事前に検証する。"
task.balance-by-hand:
  name: {en: Balance the VMs by hand, ja: 仮想マシンの手動での再配置}
  en: After maintenance and failovers, move VMs to hosts with free capacity with `Move-ClusterVirtualMachineRole`, and document who checks the load.
  ja: 保守やフェールオーバーの後は、`Move-ClusterVirtualMachineRole` で、余裕のあるホストに仮想マシンを移動する。負荷を確認する担当者を決めておく。
task.shut-down-before-moving:
  name: {en: Shut down the VM before moving it, ja: 移動前のシャットダウン}
  en: Before draining or maintaining a host, shut down this VM inside the guest, move it and start it again. Exclude it from automatic load balancing.
  ja: ホストのドレインやメンテナンスの前に、この仮想マシンのゲスト OS をシャットダウンし、移動してから起動する。自動負荷分散の対象からも除外する。
finding.too-many-nodes:
  name: {en: Too many hosts for one cluster, ja: 1 つのクラスターの上限を超えるホスト}
  en: The site has more than 16 hosts, the limit for a Windows Server 2008 R2 cluster.
  ja: ホストの台数が、Windows Server 2008 R2 のクラスターの上限である 16 ノードを超えている。
  remedy:
    en: Divide the hosts into clusters of at most 16.
    ja: ホストを、16 ノード以下の複数のクラスターに分ける。
finding.too-many-machines:
  name: {en: Too many VMs for one cluster, ja: 1 つのクラスターの上限を超える仮想マシン}
  en: At least {needed} VMs are planned here. These hosts support up to {limit}; in a cluster, one host counts as down.
  ja: このサイトで稼働する仮想マシンは{needed}台以上である。このホスト構成で稼働できるのは、{limit}台までである (クラスターではホスト 1 台の停止を見込む)。
  remedy:
    en: Add hosts or form several clusters.
    ja: ホストを追加するか、複数のクラスターに分ける。
finding.reserve-of-one-host:
  name: {en: Reserve for failed hosts, ja: ホスト障害に備える予備}
  en: With {hosts} hosts, keep the average load of each at or below {percent} %, so that the others can take over with {down} down.
  ja: ホスト{hosts}台の構成では、{down}台が停止しても残りのホストで仮想マシンを引き継げるよう、各ホストの平均使用率を{percent} % 以下に保つ。
finding.reserve-short:
  name: {en: Not enough memory for a failed host, ja: ホスト障害時のメモリ不足}
  en: With {down} of the hosts down, the VMs need {needed} GB of memory, but the other hosts have only {limit} GB.
  ja: ホスト{down}台の停止時に仮想マシンに必要なメモリは{needed} GB であるが、残りのホストで使用できるのは{limit} GB にとどまる。
  remedy:
    en: Add memory or a host; otherwise some VMs stay off.
    ja: 一部の仮想マシンを起動できないため、メモリまたはホストを追加する。
finding.reserve-suffices:
  name: {en: Enough memory for a failed host, ja: ホスト障害時のメモリの確保}
  en: With {down} of the hosts down, the VMs need {needed} GB of memory, and the other hosts have {limit} GB. Every VM fits on one of them, however they are distributed. Check processors and storage too.
  ja: ホスト{down}台の停止時に仮想マシンに必要なメモリは{needed} GB であり、残りのホストで{limit} GB を使用できる。どのように配置しても、すべての仮想マシンを起動できる。プロセッサとストレージの余裕は、別途確認する。
finding.reserve-scattered:
  name: {en: A large VM may not restart, ja: 大きな仮想マシンを再起動できないおそれ}
  en: With {down} of the hosts down, the VMs need {needed} GB of memory, and the other hosts have {limit} GB. The total is sufficient, but a large VM may not fit on any single host and stay off.
  ja: ホスト{down}台の停止時に仮想マシンに必要なメモリは{needed} GB であり、残りのホストで{limit} GB を使用できる。合計は足りるが、メモリの大きい仮想マシンは、1 台のホストに収まらず、停止したままになることがある。
  remedy:
    en: Add memory, or keep room for the largest VM on another host.
    ja: メモリを増設するか、最大の仮想マシンが収まる空きを別のホストに確保する。
finding.reserve-in-pieces:
  name: {en: Not all VMs of a failed host fit, ja: ホスト障害時に起動できない仮想マシン}
  en: With {down} of the hosts down, the VMs need {needed} GB of memory, and the other hosts have {limit} GB. The total is sufficient, but they do not all fit in any distribution, so at least one stays off.
  ja: ホスト{down}台の停止時に仮想マシンに必要なメモリは{needed} GB であり、残りのホストで{limit} GB を使用できる。合計は足りるが、どのように配置しても収まらず、少なくとも 1 台の仮想マシンが停止したままになる。
  remedy:
    en: Add memory or a host.
    ja: メモリまたはホストを追加する。
finding.place-without-room:
  name: {en: One location cannot run the VMs of both, ja: 一方の場所が停止したときの容量不足}
  en: If one of the two locations fails, the VMs that must keep running do not fit on the hosts of the other, in any distribution.
  ja: 2 か所の一方が停止すると、稼働を継続する必要のある仮想マシンは、どのように配置しても、もう一方の場所のホストに収まらない。
  remedy:
    en: Add memory or hosts in both locations, or decide which VMs may stay off.
    ja: 両方の場所でメモリかホストを追加するか、停止してよい仮想マシンを決める。
finding.replicas-without-room:
  name: {en: Not enough memory for the replicas, ja: レプリカを起動するメモリの不足}
  en: If the replicas are started here, they and the VMs of this site need at least {needed} GB of memory. The hosts have {limit} GB, and they do not fit in any distribution.
  ja: このサイトでレプリカを起動すると、このサイトの仮想マシンと合わせて{needed} GB 以上のメモリが必要になる。全ホストで使用できるメモリは{limit} GB であり、どのように配置しても収まらない。
  remedy:
    en: Add memory or hosts at this site, or start fewer VMs in a disaster.
    ja: このサイトにメモリかホストを追加するか、災害時に起動する仮想マシンを減らす。
finding.machine-larger-than-a-host:
  name: {en: VM too large for a host, ja: ホストに収まらない仮想マシン}
  en: A VM of this system needs {needed} GB of memory, but a host has only {limit} GB. It cannot run on any host.
  ja: このシステムの仮想マシン 1 台には{needed} GB のメモリが必要であるが、ホスト 1 台で使用できるのは{limit} GB である。この仮想マシンは、どのホストでも稼働できない。
  remedy:
    en: Use hosts with more memory, or make the VM smaller.
    ja: ホストのメモリを増やすか、仮想マシンを小さくする。
finding.machine-beyond-the-release:
  name: {en: More memory than the release allows, ja: バージョンの上限を超える仮想マシンのメモリ}
  en: A VM of this system needs {needed} GB of memory, more than a VM can have on this release of the hosts.
  ja: このシステムの仮想マシン 1 台には{needed} GB のメモリが必要であるが、このバージョンのホストで割り当てられる上限を超えている。
  remedy:
    en: Choose a later release, or distribute the system over smaller VMs.
    ja: より新しいバージョンを選択するか、システムを複数の仮想マシンに分ける。
finding.machine-of-generation-2:
  name: {en: Too much memory for generation 1, ja: 第 1 世代の上限を超えるメモリ}
  en: A VM of this system needs {needed} GB of memory.
  ja: このシステムの仮想マシン 1 台には{needed} GB のメモリが必要である。
  remedy:
    en: Create it as generation 2; generation 1 supports up to 1 TB.
    ja: 第 1 世代の上限は 1 TB であるため、第 2 世代の仮想マシンとして作成する。
task.add-reserve:
  name: {en: Provide a reserve for failed hosts, ja: ホスト障害に備える予備の確保}
  en: Add a host or memory. Or decide which VMs may stay off while a host is down.
  ja: ホストまたはメモリを追加する。または、ホストの停止中に停止してもよい仮想マシンを決める。
finding.processors-of-two-makers:
  name: {en: No live migration between Intel and AMD, ja: Intel と AMD の間でライブ マイグレーション不可}
  en: Running VMs can be moved only between hosts with processors of the same vendor. Between Intel and AMD, neither live nor quick migration works; a VM has to be shut down and restarted.
  ja: 稼働中の仮想マシンを移動できるのは、プロセッサのメーカーが同じホストの間だけである。Intel と AMD の間では、ライブ マイグレーションもクイック マイグレーションも使用できず、シャットダウンして起動し直す必要がある。
  remedy:
    en: Form one cluster per vendor.
    ja: クラスターは、メーカーごとに分ける。
finding.roles-beside-hyper-v:
  name: {en: Other roles can disrupt the hosts, ja: ほかの役割がホストの稼働に影響するおそれ}
  en: "The hosts have other roles besides Hyper-V."
  ja: "ホストに、Hyper-V 以外の役割がある。"
  remedy:
    en: Move them to VMs or other servers, so that updates and failures do not affect each other.
    ja: 更新や障害が互いに影響しないよう、仮想マシンまたは別のサーバーに移す。
finding.multi-domain-cluster:
  name: {en: Nodes in different domains, ja: 異なるドメインに参加したノード}
  en: The hosts belong to different domains. To form a cluster, every node needs a local account with the same name and password. The cluster name is registered only in DNS.
  ja: ホストが異なるドメインに参加している。クラスターを構成するには、全ノードに名前とパスワードが同じローカル アカウントを作成する必要がある。クラスター名は DNS にだけ登録される。
finding.live-migration-between-domains:
  name: {en: Live migration between domains may fail, ja: ドメイン間のライブ マイグレーションが失敗するおそれ}
  en: Live migration between hosts in different domains is reported as not supported (to be confirmed).
  ja: 異なるドメインに参加したホスト間のライブ マイグレーションは、サポートされないという情報がある (要確認)。
  remedy:
    en: Test it before relying on it for maintenance, or put all hosts in one domain.
    ja: メンテナンスに使用する前に検証するか、ホストを同じドメインに参加させる。
finding.hosts-outside-a-domain:
  name: {en: Hosts outside a domain, ja: ドメインに参加していないホスト}
  en: The hosts are in a workgroup, so accounts, security and auditing cannot be managed centrally. Microsoft recommends joining hosts to a domain after checking the security implications for their systems.
  ja: ホストがワークグループに属しているため、アカウント、セキュリティ、監査を一元管理できない。Microsoft は、システムへのセキュリティ上の影響を確認したうえで、ホストをドメインに参加させることを推奨している。
finding.workgroup-cluster-roles:
  name: {en: Some roles are unsupported in a workgroup cluster, ja: ワークグループ クラスターでサポートされない役割}
  en: This cluster cannot use Kerberos.
  ja: このクラスターでは、Kerberos 認証を使用できない。
  remedy:
    en: Use it for VMs; file servers and SQL Server failover cluster instances are not supported as its roles.
    ja: 仮想マシンに使用し、ファイル サーバーや SQL Server の FCI の役割は構成しない (サポート対象外)。
task.share-virtual-tpm-keys:
  name: {en: Install the virtual TPM keys on every host, ja: 仮想 TPM の鍵の全ホストへのインポート}
  en: If VMs have a virtual TPM (Windows 11, BitLocker in the guest), export both certificates of the `UntrustedGuardian` with their private keys, import them on every host, including those at the replica site, and keep a copy outside the hosts. Without them a VM does not start after a failover. Import them before creating such a VM on a host; afterwards a guardian of that name exists already.
  ja: 仮想 TPM を使用する仮想マシン (Windows 11、ゲスト OS の BitLocker など) がある場合、`UntrustedGuardian` の 2 つの証明書を秘密キー付きでエクスポートし、レプリカ サイトを含む全ホストにインポートする。コピーをホスト以外の場所にも保管する。証明書のないホストでは、フェールオーバー後に仮想マシンが起動しない。インポートは、そのホストで仮想 TPM 付きの仮想マシンを作成する前に行う。作成後は、同名のガーディアンがすでに存在するためである。
finding.virtual-tpm-needs-keys:
  name: {en: VMs with a virtual TPM may not fail over, ja: 仮想 TPM 付きの仮想マシンがフェールオーバーできないおそれ}
  en: A VM with a virtual TPM can be neither restarted on nor live-migrated to a host that lacks its certificates.
  ja: 仮想 TPM の証明書がないホストでは、その仮想マシンの再起動もライブ マイグレーションもできない。
  remedy:
    en: Import the certificates of the virtual TPM on every host, and test a move to each of them.
    ja: 仮想 TPM の証明書を全ホストにインポートし、各ホストへ移動できることを確認する。
task.hotpatch-the-guest:
  name: {en: Reduce restarts for guest updates, ja: ゲスト OS の更新に伴う再起動の削減}
  en: "Restarts for guest updates interrupt the service. Connect the VM to Azure Arc and enable hotpatch: security updates then normally need one restart in three months. This takes generation 2, Secure Boot and virtualization-based security (VBS)."
  ja: ゲスト OS の更新に伴う再起動では、サービスが停止する。仮想マシンを Azure Arc に接続してホットパッチを有効にすると、セキュリティ更新プログラムによる再起動は通常 3 か月に 1 回で済む。第 2 世代の仮想マシン、セキュア ブート、仮想化ベースのセキュリティ (VBS) が必要である。
task.validate-cluster:
  name: {en: Validate the cluster, ja: クラスターの検証}
  en: Check that all hardware is certified for the release. Run all tests of `Test-Cluster` before creating the cluster and after each change of hardware, drivers or storage, and keep the report.
  ja: すべてのハードウェアが、使用する Windows Server のバージョンの認定を受けていることを確認する。クラスターの作成前と、ハードウェア、ドライバー、ストレージの変更後に `Test-Cluster` の全テストを実行し、レポートを保管する。
task.keep-nodes-alike:
  name: {en: Use identical nodes, ja: ノードの構成の統一}
  en: Use matching servers, with the same release and updates, storage adapters, drivers and firmware on every node.
  ja: ノードには同じ構成のサーバーを使用する。Windows Server のバージョン、更新プログラム、ストレージ用アダプター、ドライバー、ファームウェアを、全ノードでそろえる。
task.mask-luns:
  name: {en: Restrict the LUNs to this cluster, ja: LUN へのアクセス制限}
  en: Use LUN masking or zoning to present the LUNs only to the nodes of this cluster. Initialise them as basic disks before the cluster is validated.
  ja: LUN マスキングまたはゾーニングにより、このクラスターのノードからだけ LUN にアクセスできるようにする。ディスクは、クラスターを検証する前にベーシック ディスクとして初期化する。
task.set-processor-compatibility:
  name: {en: Enable processor compatibility mode, ja: プロセッサ互換モードの設定}
  en: While each VM is off, set `Set-VMProcessor -CompatibilityForMigrationEnabled $true`, so that it can be live-migrated between processors of different generations. Test the effect on performance. Do not rely on the mode alone; test live migration in both directions.
  ja: 世代の異なるプロセッサ間でライブ マイグレーションできるように、各仮想マシンの停止中に `Set-VMProcessor -CompatibilityForMigrationEnabled $true` を設定する。性能への影響を検証する。設定だけで判断せず、双方向のライブ マイグレーションも検証する。
task.set-dynamic-compatibility:
  name: {en: Enable dynamic processor compatibility mode, ja: 動的プロセッサ互換モードの設定}
  en: Set `Set-VMProcessor -CompatibilityForMigrationEnabled $true -CompatibilityForMigrationMode CommonClusterFeatureSet` for each VM while it is off. It needs configuration version 10.0 or later.
  ja: 各仮想マシンの停止中に、`Set-VMProcessor -CompatibilityForMigrationEnabled $true -CompatibilityForMigrationMode CommonClusterFeatureSet` を設定する。仮想マシンの構成バージョンは、10.0 以降である必要がある。
task.set-up-workgroup-nodes:
  name: {en: Prepare the workgroup hosts, ja: ワークグループのホストの準備}
  en: Rename hosts that have been in a domain. Create the same local administrator with the same password on every host; unless it is the built-in one, set `LocalAccountTokenFilterPolicy` to 1. Set a common primary DNS suffix and trusted hosts, and create the cluster with `New-Cluster -AdministrativeAccessPoint DNS`. Live migration uses certificates of the cluster; test it.
  ja: ドメインに参加していたホストは、名前を変更する。全ホストに、名前とパスワードが同じローカル管理者を作成し、組み込みの管理者でなければ `LocalAccountTokenFilterPolicy` を 1 にする。共通のプライマリ DNS サフィックスと信頼されたホスト (TrustedHosts) を設定し、`New-Cluster -AdministrativeAccessPoint DNS` でクラスターを作成する。ライブ マイグレーションの認証にはクラスターの証明書が使用されるため、動作を確認する。
task.suspend-bitlocker:
  name: {en: Suspend BitLocker before converting a VM, ja: 変換前の BitLocker の中断}
  en: If a guest uses BitLocker (`Get-BitLockerVolume`), keep the recovery password of each volume outside the VM, because its virtual TPM does not move with it. Before the last copy, run `Suspend-BitLocker -MountPoint "C:" -RebootCount 0`. Give the converted VM a virtual TPM, start it and run `Resume-BitLocker`. The original VM stays unprotected until it is deleted or BitLocker is resumed there too.
  ja: ゲスト OS で BitLocker を使用している場合 (`Get-BitLockerVolume` で確認)、仮想 TPM は移行されないため、各ボリュームの回復パスワードを仮想マシンの外に保管する。最後のコピーの前に `Suspend-BitLocker -MountPoint "C:" -RebootCount 0` を実行する。変換後の仮想マシンで仮想 TPM を有効にして起動し、`Resume-BitLocker` を実行する。移行元の仮想マシンは、削除するか BitLocker を再開するまで保護されない。
task.convert-from-vsphere:
  name: {en: Convert the VMs from vSphere, ja: vSphere からの仮想マシンの変換}
  en: Convert no VM with raw or shared disks or an unsupported guest OS. Move disks off vSAN, delete snapshots, install the Hyper-V drivers on Linux, and note IP addresses, VLANs and serial numbers. Move the VMs by the method and in the waves that the rationale gives. Switch over in a maintenance window, then remove any remaining VMware Tools and set memory and disk types as designed. Start with the less important VMs.
  ja: RAW ディスクや共有ディスクを持つ仮想マシンと、サポート対象外のゲスト OS は変換しない。ディスクを vSAN の外に移動してスナップショットを削除し、Linux には Hyper-V 用ドライバーをインストールする。IP アドレス、VLAN、シリアル番号を記録する。基本設計書に示す方式と段階に従って移行し、メンテナンス時間帯に切り替える。その後、VMware Tools が残っていれば削除し、メモリとディスクの種類を設計に合わせる。影響の小さい仮想マシンから始める。
finding.conversion-is-a-preview:
  name: {en: VM Conversion is an unsupported preview, ja: サポートのないプレビュー版の VM Conversion}
  en: This matters only if VM Conversion is used. Microsoft does not guarantee support for it, and a migration may stop when the browser session ends.
  ja: VM Conversion を使用する場合に該当する。Microsoft のサポートは保証されず、ブラウザーのセッションが切れると移行が停止することがある。
  remedy:
    en: Plan groups of {machines} VMs and have someone watch them. Test it with every type of VM before fixing dates, and prepare a second method, such as Virtual Machine Manager or restoring a backup, which takes a longer outage.
    ja: 担当者が監視できるよう、{machines}台ずつ移行する計画とする。移行日を確定する前に、すべての種類の仮想マシンで試行する。停止時間は長くなるが、VMM による変換やバックアップからの復元など、別の方法も用意しておく。
finding.conversion-lacks-a-part:
  name: {en: VM Conversion needs a kit that may not be available, ja: VM Conversion に必要な VDDK の入手制限}
  en: VM Conversion needs VMware's disk development kit (VDDK), whose public download is reported to have ended. In September 2026 Microsoft answered in its feedback tracker that it has no alternative yet, and advised against the tool until further notice.
  ja: VM Conversion に必要な VDDK は、一般向けのダウンロード提供が終了したと報告されている。Microsoft は 2026 年 9 月、フィードバック サイトで、代替手段はまだなく、続報があるまで使用を控えるよう回答した。
  remedy:
    en: Convert with Virtual Machine Manager instead. This is possible only while the VMs are off, so plan a longer outage.
    ja: 代わりに VMM で変換する。停止中の仮想マシンしか変換できないため、停止時間を長めに計画する。
finding.converted-machines-lack-their-vlan:
  name: {en: Converted VMs start without their VLAN, ja: 変換時に引き継がれない VLAN の設定}
  en: Users report that VM Conversion connects a VM to a virtual switch but sets no VLAN.
  ja: 利用者の報告によれば、VM Conversion は仮想マシンを仮想スイッチに接続するが、VLAN は設定しない。
  remedy:
    en: Note the VLAN of each port group beforehand, and set it on the network adapter (`Set-VMNetworkAdapterVlan`) before the VM goes into service.
    ja: ポート グループごとの VLAN を事前に記録し、運用を開始する前に仮想 NIC に設定する (`Set-VMNetworkAdapterVlan`)。
finding.virtualization-mode-conditions:
  name: {en: Conditions of the virtualization mode, ja: 仮想化モードの管理対象と上限}
  en: The virtualization mode of Windows Admin Center manages up to {hosts} hosts and {machines} VMs. It supports the Standard and Datacenter editions. Install it on a separate server.
  ja: Windows Admin Center の仮想化モードでは、最大{hosts}台のホストと{machines}台の仮想マシンを管理できる。Standard と Datacenter の両エディションに対応する。管理対象のホストとは別のサーバーにインストールする。
finding.virtualization-mode-not-before-2022:
  name: {en: The virtualization mode cannot manage hosts before Windows Server 2022, ja: 仮想化モードで管理できないバージョン}
  en: The virtualization mode of Windows Admin Center supports Windows Server 2022 or later.
  ja: Windows Admin Center の仮想化モードは、Windows Server 2022 以降に対応する。
  remedy:
    en: Manage these hosts with Failover Cluster Manager, Virtual Machine Manager or the normal mode of Windows Admin Center, or choose a later release.
    ja: このサイトのホストは、フェールオーバー クラスター マネージャー、VMM、または通常モードの Windows Admin Center で管理するか、新しいバージョンに移行する。
finding.virtualization-mode-2022:
  name: {en: The virtualization mode cannot manage hosts without the March 2026 update, ja: 更新プログラムが未適用のホストは仮想化モードで管理不可}
  en: Install the March 2026 cumulative update or later on every host before you add it to the virtualization mode of Windows Admin Center.
  ja: Windows Admin Center の仮想化モードに追加する前に、全ホストに 2026 年 3 月以降の累積更新プログラムをインストールする。
finding.virtualization-mode-needs-network-atc:
  name: {en: The virtualization mode cannot manage a cluster without Network ATC, ja: Network ATC のないクラスターは仮想化モードで管理不可}
  en: The virtualization mode of Windows Admin Center can manage this cluster only if its networks for management and VMs are configured with Network ATC. That needs identical network adapters on every node and no manually created virtual switch. SAN storage needs no such network.
  ja: Windows Admin Center の仮想化モードでこのクラスターを管理するには、管理用と仮想マシン用のネットワークを Network ATC で構成する必要がある。全ノードの NIC を同一にし、仮想スイッチを手動で作成しない。SAN のストレージ用ネットワークは対象外である。
  remedy:
    en: Plan the networks with Network ATC, or use another management tool.
    ja: Network ATC を前提にネットワークを計画するか、別の管理ツールを使用する。
finding.virtualization-mode-in-one-domain:
  name: {en: The virtualization mode cannot manage hosts outside its domain, ja: 仮想化モードで管理できないドメインのホスト}
  en: "The virtualization mode of Windows Admin Center manages only hosts in the domain of its own server."
  ja: "Windows Admin Center の仮想化モードで管理できるのは、そのサーバーと同じドメインのホストだけである。"
  remedy:
    en: Join the hosts to that domain, or run another such server in theirs.
    ja: ホストを同じドメインに参加させるか、ホストのドメインにも仮想化モードのサーバーを用意する。
task.limit-live-migration:
  name: {en: Limit live migration over SMB, ja: SMB によるライブ マイグレーションの帯域幅制限}
  en: Install the feature FS-SMBBW on every node. By default it limits live migration over SMB to 25 percent of the bandwidth of a node. To change this, set the cluster property `SMBBandwidthLimitFactor` (2500 means 25 percent). Windows Server 2022 needs the September 2022 update.
  ja: 全ノードに FS-SMBBW 機能をインストールする。SMB によるライブ マイグレーションは、既定でノードの帯域幅の 25 % に制限される。割合は、クラスターのプロパティ `SMBBandwidthLimitFactor` で変更できる (2500 が 25 % を表す)。Windows Server 2022 では、2022 年 9 月の更新プログラムが必要である。
task.limit-live-migration-by-hand:
  name: {en: Limit live migration over SMB, ja: SMB によるライブ マイグレーションの帯域幅制限}
  en: Install FS-SMBBW on every node and set a limit with `Set-SmbBandwidthLimit -Category LiveMigration`, so that enough bandwidth remains for other traffic. The unit is bytes per second, not bits.
  ja: 全ノードに FS-SMBBW をインストールし、`Set-SmbBandwidthLimit -Category LiveMigration` で上限を設定して、ほかの通信の帯域幅を確保する。値の単位は、ビットではなくバイト/秒である。
task.confirm-firmware-settings:
  name: {en: Check the firmware settings of the hosts, ja: ホストのファームウェア設定の確認}
  en: Turn on Intel VT or AMD-V, and the XD or NX bit, in the firmware of every host. Hyper-V does not run without them.
  ja: 全ホストのファームウェアで、Intel VT または AMD-V と、XD ビットまたは NX ビットを有効にする。無効のままでは Hyper-V が動作しない。
task.plan-cluster-account:
  name: {en: Prepare the cluster's account in Active Directory, ja: クラスター用の Active Directory アカウントの準備}
  en: Obtain a domain account that is an administrator of every node. Let it create computer objects in the organizational unit of the nodes, or have a domain administrator prestage the cluster name object. Set the nodes to the time zone of their local domain controller. A prestaged object must be disabled, with full control for that account.
  ja: 全ノードの管理者権限を持つドメイン アカウントを用意する。ノードが属する OU でのコンピューター オブジェクトの作成権限を与えるか、ドメイン管理者にクラスター名オブジェクトの事前作成を依頼する。ノードのタイム ゾーンは、拠点のドメイン コントローラーに合わせる。オブジェクトを事前設定する場合は、無効にしたうえで、作業用のアカウントにフル コントロールを付与する。
task.confirm-host-policies:
  name: {en: Check the group policies of the hosts, ja: ホストに適用されるグループ ポリシーの確認}
  en: Create an organizational unit for the hosts, and enter it in the parameter sheet. If a policy sets "Log on as a service", include `NT Virtual Machine\Virtual Machines`; otherwise starts and live migrations can fail with error 0x80070569.
  ja: ホスト専用の OU を作成し、パラメーターシートに記入する。ポリシーで「サービスとしてログオン」を設定する場合は、`NT Virtual Machine\Virtual Machines` を含める。含めないと、起動やライブ マイグレーションがエラー 0x80070569 で失敗することがある。
task.plan-mac-ranges:
  name: {en: Plan the MAC address ranges, ja: MAC アドレスの範囲の計画}
  en: Give each host its own range of dynamic MAC addresses. Widen it if the host may run more than 256 virtual network adapters after a failover. Keep static addresses outside these ranges.
  ja: 動的 MAC アドレスの範囲は、ホスト間で重複させない。フェールオーバー後の仮想 NIC が 256 個を超える可能性があれば、範囲を広げる。静的アドレスは、これらの範囲の外から割り当てる。
task.plan-switch-names:
  name: {en: Use the same virtual switch names on all hosts, ja: 仮想スイッチ名の統一}
  en: Give each virtual switch the same name, type and teaming on every host. A VM cannot move to a host that lacks its switch.
  ja: 仮想スイッチの名前、種類、チーミングの構成を全ホストでそろえる。同じ仮想スイッチがないホストには、仮想マシンを移動できない。
task.confirm-array-compatibility:
  name: {en: Confirm that the storage array is compatible, ja: ストレージ装置の互換性の確認}
  en: Before ordering, have the vendor confirm the array, adapters, drivers, firmware and multipath software for failover clusters on this release. This applies to an existing array too.
  ja: 発注前に、ストレージ装置、アダプター、ドライバー、ファームウェア、マルチパス ソフトウェアが、このバージョンのフェールオーバー クラスターに対応していることをベンダーに確認する。既存の装置を流用する場合も同様である。
task.set-up-host-mpio:
  name: {en: Set up multipath I/O on the hosts, ja: ホストのマルチパス I/O の構成}
  en: Connect each host to the array over two independent paths. Install Multipath I/O (MPIO) and the device-specific module (DSM) that the vendor specifies, in the same version on every host.
  ja: 各ホストを、独立した 2 つの経路でストレージ装置に接続する。マルチパス I/O (MPIO) と、ベンダーが指定するデバイス固有モジュール (DSM) を、全ホストに同じバージョンでインストールする。
task.confirm-s2d-drives:
  name: {en: Check the drives for S2D before ordering, ja: S2D 用ドライブの発注前の確認}
  en: Order solid-state drives with power-loss protection, attached directly or through an adapter in pass-through mode, and a separate boot drive. Any cache drives should endure 3 drive writes or 4 TB per day. Use the NVMe driver of Windows.
  ja: SSD は電源喪失保護付きとし、直接またはパススルー モードのアダプターで接続する。ブート ドライブは別に用意する。キャッシュ ドライブを使う場合は、3 DWPD 以上または 1 日 4 TB 以上の耐久性のものを選ぶ。NVMe には Windows 標準のドライバーを使用する。
task.confirm-continuous-availability:
  name: {en: Confirm transparent failover of the SMB share, ja: SMB 共有の透過フェールオーバーの確認}
  en: Check that the share for the VMs is continuously available and served by at least two nodes. For a NAS, ask the vendor whether it supports SMB Transparent Failover.
  ja: 仮想マシンを置く共有が 2 ノード以上で提供され、継続的可用性が有効であることを確認する。NAS の場合は、SMB 透過フェールオーバーへの対応をベンダーに確認する。
task.plan-vmm-conversion:
  name: {en: Plan the steps before a conversion with VMM, ja: VMM で変換する前の作業の計画}
  en: If Virtual Machine Manager converts a VM, remove VMware Tools first. In Windows guests, also run `Set-StorageSetting -NewDiskPolicy OnlineAll` beforehand; otherwise the data disks start offline.
  ja: VMM で変換する場合は、先に VMware Tools を削除する。Windows ゲストでは、事前に `Set-StorageSetting -NewDiskPolicy OnlineAll` も実行する。実行しないと、変換後のデータ ディスクがオフラインになる。
task.confirm-iscsi-adapters:
  name: {en: Order identical adapters for iSCSI, ja: iSCSI 用 NIC の統一}
  en: Use the same adapter model for iSCSI in every host, and keep other traffic off these adapters.
  ja: iSCSI 用の NIC は全ホストで同じ機種とし、ほかの通信には使用しない。
finding.isolation-delays-failover:
  name: {en: Failover delayed by the resiliency period, ja: 回復性の期間によるフェールオーバーの遅れ}
  en: A host that loses contact is isolated first, and by default its VMs wait up to 240 seconds before they fail over. This is longer than the RTO, and the start of the guest OS takes additional time.
  ja: 通信が途絶えたホストはまず「分離」の状態になり、仮想マシンは既定で最大 240 秒待ってからフェールオーバーする。この待ち時間だけで RTO を超え、さらにゲスト OS の起動時間がかかる。
  remedy:
    en: Shorten the resiliency period.
    ja: 回復性の期間を短縮する。
finding.brief-faults-cause-restarts:
  name: {en: Brief network faults can restart VMs, ja: 一時的なネットワーク障害による仮想マシンの再起動}
  en: With the short resiliency period, a brief network fault can restart the VMs of a healthy host. The planned outage also has little margin for a guest that starts slowly.
  ja: 回復性の期間が短いため、一時的なネットワーク障害でも、正常なホストの仮想マシンが再起動することがある。また、ゲストの起動が遅いと、想定した停止時間を超えることがある。
  remedy:
    en: Measure the outage in a failure drill.
    ja: 障害試験で停止時間を実測する。
finding.isolated-machine-pauses:
  name: {en: VMs on an isolated host are paused, ja: 分離されたホスト上の仮想マシンの一時停止}
  en: This VM is on block storage. It is paused while its host is isolated, so the service is not available during this time.
  ja: この仮想マシンは、ブロック ストレージ上にある。ホストが「分離」の状態にある間は一時停止し、サービスを利用できない。
finding.isolated-machine-runs-on:
  name: {en: VMs on an isolated host keep running, ja: 分離されたホスト上の仮想マシンの稼働継続}
  en: This VM is on an SMB 3 share and keeps running while its host is isolated. The service is down during the wait only if the host itself has failed.
  ja: この仮想マシンは SMB 3 共有上にあり、ホストが「分離」の状態にある間も稼働を続ける。この間にサービスが停止するのは、ホスト自体が停止した場合だけである。
finding.lost-storage-holds-the-machine:
  name: {en: VM waits for lost storage, ja: ストレージ切断時の仮想マシンの待機}
  en: If a host loses access to the storage of the VM, the VM is paused and by default waits 30 minutes before it is powered off. This is longer than the RTO.
  ja: ホストがストレージに接続できなくなると、仮想マシンは一時停止し、既定では 30 分待ってから電源がオフになる。これは RTO より長い。
task.shorten-resiliency-period:
  name: {en: Shorten the resiliency period, ja: 回復性の期間の短縮}
  en: Set `(Get-ClusterGroup).ResiliencyPeriod` of the VM, or `(Get-Cluster).ResiliencyDefaultPeriod` for all, to less than the RTO minus the start time of the guest, in seconds. With a short period, brief network faults can also cause failovers.
  ja: 仮想マシンの `(Get-ClusterGroup).ResiliencyPeriod`、またはクラスター全体の `(Get-Cluster).ResiliencyDefaultPeriod` を、RTO からゲスト OS の起動時間を引いた秒数より短く設定する。短くすると、一時的なネットワーク障害でもフェールオーバーすることがある。
task.set-resiliency-period:
  name: {en: Set the resiliency period, ja: 回復性の期間の設定}
  en: Set `(Get-Cluster).ResiliencyDefaultPeriod` to {period_s}. The planned outages depend on it.
  ja: '`(Get-Cluster).ResiliencyDefaultPeriod` を {period_s} に設定する。想定した停止時間は、この設定を前提とする。'
task.check-resiliency-level:
  name: {en: Check the resiliency level, ja: 回復性レベルの確認}
  en: Check `(Get-Cluster).ResiliencyLevel` (default to be confirmed). In a failure drill, switch off a host and measure the time until the failover.
  ja: '`(Get-Cluster).ResiliencyLevel` の値を確認する (既定値は要確認)。障害試験でホストの電源を切り、フェールオーバーまでの時間を測定する。'
task.set-storage-timeout:
  name: {en: Set how long a VM waits for its storage, ja: ストレージの復旧を待つ時間の設定}
  en: With `Set-VM`, set `-AutomaticCriticalErrorActionTimeout` to a number of minutes that fits the RTO.
  ja: '`Set-VM` の `-AutomaticCriticalErrorActionTimeout` に、RTO に応じた分数を設定する。'
task.watch-for-quarantined-nodes:
  name: {en: Monitor for quarantined nodes, ja: 検疫されたノードの監視}
  en: Monitor the System log for event 1672 of FailoverClustering, which reports a quarantined node. After fixing the cause, bring the node back with `Start-ClusterNode -ClearQuarantine`.
  ja: ノードの検疫を示す FailoverClustering のイベント 1672 を、システム ログで監視する。原因を解消した後、`Start-ClusterNode -ClearQuarantine` でノードを復帰させる。
finding.no-low-priority:
  name: {en: Do not use low priority for this VM, ja: 優先度「低」の回避}
  en: When a host is drained, VMs of low priority may be moved by quick migration, with a short interruption. Keep this one at Medium or High.
  ja: 優先度「低」の仮想マシンは、ホストのドレイン時にクイック マイグレーションで移動し、短時間停止することがある。この仮想マシンの優先度は「中」または「高」とする。
task.give-high-priority:
  name: {en: Set the priority High, ja: 優先度「高」の設定}
  en: Set `(Get-ClusterGroup).Priority` of the VMs to 3000 (High), so that they start before others.
  ja: 仮想マシンの `(Get-ClusterGroup).Priority` を 3000 (高) に設定し、ほかの仮想マシンより先に起動させる。
task.start-controllers-first:
  name: {en: Start the domain controllers first, ja: ドメイン コントローラーを先に起動する設定}
  en: Create a set of the domain controllers with `New-ClusterGroupSet`, and make the other sets depend on it with `Add-ClusterGroupSetDependency`. With `Set-ClusterGroupSet`, set a delay longer than the default of 20 seconds.
  ja: '`New-ClusterGroupSet` でドメイン コントローラーのセットを作成し、`Add-ClusterGroupSetDependency` で、ほかのセットをこのセットに依存させる。次のセットを起動するまでの時間は、`Set-ClusterGroupSet` で既定の 20 秒より長く設定する。'
finding.csv-owner-restarted:
  name: {en: Restart of the owner node of a CSV, ja: CSV の所有者ノードの再起動}
  en: On Windows Server 2019, restarting the owner node of a CSV without draining it first may cause VMs on that CSV to restart.
  ja: Windows Server 2019 では、CSV の所有者ノードをドレインせずに再起動すると、その CSV 上の仮想マシンが再起動することがある。
finding.two-nodes-shut-down:
  name: {en: Shutting down one node can stop the cluster, ja: "1 ノードのシャットダウンでクラスターが停止するおそれ"}
  en: On Windows Server 2025 with two nodes, shutting down one node can stop the whole cluster.
  ja: Windows Server 2025 の 2 ノード構成では、一方のノードをシャットダウンすると、クラスター全体が停止することがある。
  remedy:
    en: Make sure that both hosts have KB5087539 (May 2026) or a later update, and drain a node before shutting it down.
    ja: 両方のホストに KB5087539 (2026 年 5 月) 以降の更新プログラムを適用する。ノードは、ドレインしてからシャットダウンする。
finding.no-cluster-aware-updating:
  name: {en: No Cluster-Aware Updating (CAU), ja: クラスター対応更新 (CAU) の対象外}
  en: Cluster-Aware Updating needs all nodes in one domain.
  ja: クラスター対応更新 (CAU) には、全ノードが同じドメインに参加している必要がある。
  remedy:
    en: Update these hosts node by node with another method.
    ja: このサイトのホストは、別の方法で 1 台ずつ更新する。
task.empty-node-by-hand:
  name: {en: Move VMs by hand before maintenance, ja: メンテナンス前の仮想マシンの手動移動}
  en: Pause the node with `Suspend-ClusterNode` and move each VM with `Move-ClusterVirtualMachineRole` before you shut down or update the node. Document the steps in the operating manual.
  ja: '`Suspend-ClusterNode` でノードを一時停止し、`Move-ClusterVirtualMachineRole` で仮想マシンを 1 台ずつ移動してから、ノードを停止または更新する。手順を運用手順書に記載する。'
task.drain-before-maintenance:
  name: {en: Drain a node before maintenance, ja: メンテナンス前のドレイン}
  en: Run `Suspend-ClusterNode -Drain -Wait` before shutting down or restarting a node, and `Resume-ClusterNode -Failback Immediate` afterwards. From 2012 R2 on a shutdown also drains the node, but do not rely on that alone.
  ja: ノードを停止または再起動する前に `Suspend-ClusterNode -Drain -Wait` を、作業後に `Resume-ClusterNode -Failback Immediate` を実行する。2012 R2 以降ではシャットダウン時にも自動でドレインされるが、それだけに頼らない。
task.set-up-cluster-aware-updating:
  name: {en: Set up Cluster-Aware Updating (CAU), ja: クラスター対応更新 (CAU) の構成}
  en: Check the prerequisites with `Test-CauSetup`, set up self-updating with `Add-CauClusterRole -EnableFirewallRules`, and disable automatic updates and scheduled updates from other systems on the nodes.
  ja: '`Test-CauSetup` で前提条件を確認し、`Add-CauClusterRole -EnableFirewallRules` で自己更新を構成する。ノードの自動更新と、ほかのシステムによる定期的な更新は無効にする。'
task.update-node-by-node:
  name: {en: Update node by node, ja: ノードごとの更新}
  en: Plan who drains, updates, restarts and resumes each node, one node at a time.
  ja: ノードを 1 台ずつドレイン、更新、再起動、再開する手順と担当者を決める。
finding.keep-anti-affinity-soft:
  name: {en: Do not enforce anti-affinity without a spare host, ja: 予備ホストがない場合のアンチアフィニティ}
  en: Do not enable `ClusterEnforcedAntiAffinity`. The number of hosts does not exceed the number of VMs, so one of them would stay off while a host is down.
  ja: '`ClusterEnforcedAntiAffinity` は有効にしない。ホストの台数が仮想マシンの台数以下であるため、ホストの停止中、仮想マシンの 1 台が停止したままになる。'
task.define-fault-domains:
  name: {en: Define racks before S2D is enabled, ja: S2D を有効にする前の障害ドメインの定義}
  en: If the hosts are in several racks or chassis, define these with `New-ClusterFaultDomain` and `Set-ClusterFaultDomain` before enabling Storage Spaces Direct.
  ja: ホストを複数のラックまたはシャーシに設置する場合は、S2D を有効にする前に `New-ClusterFaultDomain` と `Set-ClusterFaultDomain` で障害ドメインを定義する。
finding.one-live-migration-at-a-time:
  name: {en: One live migration at a time, ja: ライブ マイグレーションは同時に 1 件まで}
  en: On this release, two hosts can live-migrate only one VM between them at a time. Draining a host for maintenance takes the sum of all migrations; plan the maintenance window for it.
  ja: このバージョンでは、2 台のホストの間で同時にライブ マイグレーションできる仮想マシンは 1 台だけである。ホストのドレインには、すべての仮想マシンの移動時間の合計がかかるため、これを考慮してメンテナンス時間を計画する。
finding.default-of-live-migrations:
  name: {en: Default number of simultaneous live migrations, ja: 同時ライブ マイグレーション数の既定値}
  en: Microsoft's pages give both 1 and 2 as the default. Set the number explicitly.
  ja: 既定値は、Microsoft の文書によって 1 と 2 に分かれている。明示的に設定する。
finding.moves-without-a-cluster:
  name: {en: Planned migration without a cluster, ja: クラスターを使用しない計画的な移動}
  en: For maintenance, running VMs can be moved to another of these hosts together with their disks. This takes as long as copying the disks and does not help when a host fails.
  ja: メンテナンスの前に、稼働中の仮想マシンをディスクごと別のホストへ移動できる。ディスクをコピーする時間がかかる。また、ホストの障害時には使用できない。
finding.no-moves-between-strangers:
  name: {en: No live migration between these hosts, ja: ライブ マイグレーションができないホスト}
  en: These hosts are not in the same domain or in domains that trust each other. Without a cluster, running VMs cannot be moved between them.
  ja: ホストが、同じドメインにも、信頼関係のあるドメインにも参加していない。クラスターを構成しない限り、稼働中の仮想マシンを別のホストに移動できない。
task.set-simultaneous-migrations:
  name: {en: Set the number of simultaneous live migrations, ja: 同時ライブ マイグレーション数の設定}
  en: Set the same number on every host with `Set-VMHost -MaximumVirtualMachineMigrations`. Determine it by a test on the actual network.
  ja: "`Set-VMHost -MaximumVirtualMachineMigrations` で、全ホストに同じ値を設定する。値は、実際のネットワークでテストして決める。"
task.set-parallel-migrations:
  name: {en: Set the number of simultaneous live migrations for the cluster, ja: クラスターの同時ライブ マイグレーション数の設定}
  en: Set `(Get-Cluster).MaximumParallelMigrations`, which overrides `Set-VMHost`. Determine the number by a test on the actual network.
  ja: '`(Get-Cluster).MaximumParallelMigrations` を設定する。この値は `Set-VMHost` の設定よりも優先される。値は、実際のネットワークでテストして決める。'
task.move-over-smb:
  name: {en: Live migration over SMB, ja: SMB によるライブ マイグレーション}
  en: Set `Set-VMHost -VirtualMachineMigrationPerformanceOption SMB` on every host, and limit the bandwidth so that enough remains for storage and cluster traffic.
  ja: 全ホストで `Set-VMHost -VirtualMachineMigrationPerformanceOption SMB` を設定する。ストレージとクラスターの通信に影響しないよう、帯域幅を制限する。
task.keep-compression:
  name: {en: Live migration with compression, ja: 圧縮によるライブ マイグレーション}
  en: On every host, keep the performance option of live migration (`Set-VMHost -VirtualMachineMigrationPerformanceOption`) at its default, Compression.
  ja: 全ホストで、ライブ マイグレーションのパフォーマンス オプション (`Set-VMHost -VirtualMachineMigrationPerformanceOption`) を、既定の [圧縮] のままにする。
task.choose-migration-authentication:
  name: {en: Choose the authentication for live migration, ja: ライブ マイグレーションの認証方式の選択}
  en: Set up Kerberos constrained delegation for the hosts (cifs and Microsoft Virtual System Migration Service), or sign in to the source host and move VMs with CredSSP.
  ja: ホストに Kerberos の制約付き委任 (cifs と Microsoft Virtual System Migration Service) を構成する。構成しない場合は、移動元のホストにサインインし、CredSSP で移動する。
finding.moves-need-delegation:
  name: {en: Live migration fails without Kerberos delegation, ja: Kerberos の委任がないと失敗するライブ マイグレーション}
  en: On Windows Server 2025, Credential Guard is on by default and can block live migration with CredSSP.
  ja: Windows Server 2025 では Credential Guard が既定で有効であり、CredSSP によるライブ マイグレーションを使用できないことがある。
  remedy:
    en: Trust each host for delegation to the others, with any authentication protocol, not with Kerberos only.
    ja: 各ホストに Kerberos の制約付き委任を構成し、[Kerberos のみを使う] ではなく [任意の認証プロトコルを使う] を選択する。
task.delegate-migrations:
  name: {en: Set up Kerberos for live migration, ja: ライブ マイグレーション用の Kerberos の構成}
  en: Set up constrained delegation for the hosts (cifs and Microsoft Virtual System Migration Service, any authentication protocol) and `Set-VMHost -VirtualMachineMigrationAuthenticationType Kerberos`. CredSSP does not work where Credential Guard is enabled.
  ja: ホストに Kerberos の制約付き委任 (cifs と Microsoft Virtual System Migration Service、任意の認証プロトコル) を構成し、`Set-VMHost -VirtualMachineMigrationAuthenticationType Kerberos` を設定する。Credential Guard が有効な環境では、CredSSP を使用できない。
task.plan-conversion-gateway:
  name: {en: Prepare the gateway for VM Conversion, ja: VM Conversion 用ゲートウェイの準備}
  en: If VM Conversion is used, provide a gateway with Windows Admin Center 2410 (build 2.4.12.10) or later. Install PowerCLI, the Visual C++ 2013 and 2015 runtimes and VDDK 8.0.3 on it; no other version of the VDDK is supported.
  ja: VM Conversion を使用する場合は、Windows Admin Center 2410 (ビルド 2.4.12.10) 以降のゲートウェイを用意し、PowerCLI、Visual C++ 2013 と 2015 のランタイム、VDDK 8.0.3 をインストールする。ほかのバージョンの VDDK はサポートされない。
task.confirm-change-tracking:
  name: {en: Check the VMs for VM Conversion, ja: VM Conversion の対象仮想マシンの確認}
  en: If VM Conversion is used, check that Changed Block Tracking is on for each VM and disk, and that no disk is independent or a physical-mode RDM. To keep static IP addresses, provide guest credentials, or run the script that Microsoft supplies in the guest between synchronization and migration.
  ja: VM Conversion を使用する場合は、各仮想マシンと各ディスクで変更ブロックの追跡 (CBT) が有効であり、独立型ディスクと物理互換モードの RDM がないことを確認する。静的 IP アドレスを引き継ぐには、ゲスト OS の資格情報を指定するか、同期の完了後、移行の前に、Microsoft が提供するスクリプトをゲスト OS で実行する。
task.plan-vmm-access-to-vsphere:
  name: {en: Connect Virtual Machine Manager to vSphere, ja: VMM への vSphere 環境の追加}
  en: If Virtual Machine Manager converts VMs, check that it supports the versions of vCenter and ESXi, open the ports it needs, and add vCenter and the source hosts with administrator accounts. Run at most ten conversions at once between two hosts. After converting a BIOS VM with more than four disks, check that all are attached.
  ja: VMM で変換する場合は、vCenter と ESXi のバージョンがサポート対象であることを確認し、必要なポートを開いて、管理者アカウントで vCenter と移行元のホストを追加する。同じホスト間で同時に実行する変換は 10 件までとする。ディスクが 5 台以上ある BIOS の仮想マシンは、変換後にすべてのディスクが接続されていることを確認する。
task.plan-lun-for-validation:
  name: {en: Keep a LUN for validation, ja: 検証用 LUN の確保}
  en: Keep a small LUN that no clustered role uses. The storage tests can then be repeated after a change of firmware or drivers without taking VMs offline.
  ja: クラスターの役割が使用しない小さな LUN を確保しておく。ファームウェアやドライバーの変更後に、仮想マシンを停止せずにストレージの検証テストを再実行できる。
task.confirm-update-source:
  name: {en: Check the prerequisites of Cluster-Aware Updating, ja: クラスター対応更新の前提条件の確認}
  en: For Cluster-Aware Updating, give all nodes the same update source and, behind a proxy, WinHTTP proxy settings. Install the Failover Clustering Tools on every node, and check that no group policy blocks the firewall rule group "Remote Shutdown". If the cluster may not create computer objects, prestage one for the self-updating role.
  ja: クラスター対応更新 (CAU) のために、更新プログラムの取得元を全ノードでそろえ、プロキシを経由する場合は WinHTTP のプロキシを設定する。全ノードにフェールオーバー クラスタリング ツールをインストールし、ファイアウォールの規則グループ [リモート シャットダウン] がグループ ポリシーで妨げられないことを確認する。クラスターにコンピューター オブジェクトの作成権限がない場合は、自己更新の役割用に事前設定する。
task.confirm-windows-11-on-mixed-processors:
  name: {en: Check Windows 11 against processor compatibility, ja: Windows 11 とプロセッサ互換モードの確認}
  en: "If a VM runs Windows 11, leave processor compatibility mode off for it: the mode hides instructions that it needs to boot (POPCNT, SSE4.2). It can then be live-migrated only between hosts with the same processor features. A Windows Server 2025 cluster avoids this with dynamic processor compatibility."
  ja: Windows 11 の仮想マシンがある場合、その仮想マシンではプロセッサ互換モードを無効のままにする。起動に必要な命令 (POPCNT、SSE4.2) を使用できなくなるためである。この場合、ライブ マイグレーションは、プロセッサの機能が同じホストの間に限られる。Windows Server 2025 のクラスターでは、動的なプロセッサ互換モードでこの制約を回避できる。
task.confirm-optimization-over-two-places:
  name: {en: Leave dynamic optimization off, ja: 動的最適化の無効化の確認}
  en: "Leave VMM's dynamic optimization off for this cluster: it is not supported for stretched and site-aware clusters, and ignores the fault domains of the sites."
  ja: このクラスターでは、VMM の動的最適化を有効にしない。ストレッチ クラスターとサイト認識クラスターではサポートされず、サイトの障害ドメインも考慮されない。
task.enable-live-migration:
  name: {en: Enable live migration on the hosts, ja: ホストでのライブ マイグレーションの有効化}
  en: Run `Enable-VMMigration` on every host. The traffic is not encrypted, so restrict it to a private network or VLAN with `Set-VMMigrationNetwork`.
  ja: 全ホストで `Enable-VMMigration` を実行する。通信は暗号化されないため、`Set-VMMigrationNetwork` で専用のネットワークまたは VLAN に限定する。
task.confirm-gpu-partitioning-parts:
  name: {en: Check the parts for GPU partitioning, ja: GPU パーティション分割の対応状況の確認}
  en: Before ordering, check the GPU and the guest OS against Microsoft's lists for GPU partitioning, and the processors for IOMMU DMA bit tracking, which live migration needs. Such VMs migrate over TCP/IP with compression, so allow for more time and processor load.
  ja: 発注の前に、GPU とゲスト OS が Microsoft の GPU パーティション分割の対応一覧にあることと、プロセッサがライブ マイグレーションに必要な IOMMU の DMA ビット追跡に対応していることを確認する。この仮想マシンの移動には TCP/IP と圧縮が使用されるため、所要時間とプロセッサの負荷の増加を見込む。
task.set-priority-of-dispensable-machines:
  name: {en: Keep dispensable VMs from starting, ja: 停止してよい仮想マシンの自動起動の抑止}
  en: If some VMs are to stay off while a host is down, set their `Priority` to 0, so that the cluster does not start them automatically.
  ja: ホストの停止中に停止したままにする仮想マシンがある場合は、その `Priority` を 0 に設定し、自動では起動しないようにする。
task.confirm-device-assignment-parts:
  name: {en: Check the servers for assigning a whole GPU, ja: GPU の専有に必要なサーバー要件の確認}
  en: Confirm with the vendor that the servers support native PCI Express control and Access Control Services (ACS), which assigning a whole GPU needs. Plan static memory for the VM, and enough MMIO space for the GPU (`Set-VM -HighMemoryMappedIoSpace`).
  ja: GPU の専有に必要なネイティブ PCI Express 制御と Access Control Services (ACS) にサーバーが対応していることを、ベンダーに確認する。仮想マシンには静的メモリを割り当て、GPU に必要な MMIO 領域を確保する (`Set-VM -HighMemoryMappedIoSpace`)。
finding.short-interruption-evicts-hosts:
  name: {en: A short interruption of the link can cause a failover, ja: 回線の瞬断によるフェールオーバー}
  en: On this release, about {missed} seconds without the link can remove the hosts of one location from the cluster and restart their VMs.
  ja: このバージョンでは、回線が{missed}秒ほど途絶えるだけで、一方の場所のホストがクラスターから除外され、仮想マシンが再起動されることがある。
  remedy:
    en: Check the heartbeat thresholds and raise them.
    ja: ハートビートのしきい値を確認し、引き上げる。
task.check-heartbeat-thresholds:
  name: {en: Check the heartbeat thresholds of the host cluster, ja: ホスト クラスターのハートビートのしきい値の確認}
  en: Read `SameSubnetThreshold` and `CrossSubnetThreshold` with `Get-Cluster`. If they are {missed} and short interruptions remove nodes (event 1135), raise them towards {same_subnet} and {cross_subnet}, the defaults of later releases. Failed hosts are then detected later, and a faulty network still has to be repaired.
  ja: "`Get-Cluster` で `SameSubnetThreshold` と `CrossSubnetThreshold` を確認する。値が{missed}で、瞬断のたびにノードが除外される場合 (イベント 1135) は、新しいバージョンの既定値である{same_subnet}と{cross_subnet}を目安に引き上げる。その分、ホストの停止の検出は遅くなる。ネットワーク自体の不具合は、別途解消する。"
task.check-live-migration:
  name: {en: Check that every VM can move to every host, ja: 全ホストへのライブ マイグレーションの確認}
  en: Run `Compare-VM` against the other hosts. After event 21502, check the names of the virtual switches, the possible owners (`Get-ClusterOwnerNode`), attached ISO files and the TCP ports 6600 and 3343. If equal processors are reported as incompatible, align firmware settings and updates.
  ja: ほかのホストに対して `Compare-VM` を実行する。イベント 21502 が記録される場合は、仮想スイッチの名前、実行可能な所有者 (`Get-ClusterOwnerNode`)、接続中の ISO ファイル、TCP ポート 6600 と 3343 を確認する。同じプロセッサで非互換と表示される場合は、ファームウェアの設定と更新をそろえる。
task.check-csv-interruptions:
  name: {en: Look for interruptions of the CSVs, ja: CSV へのアクセス中断の確認}
  en: Search the System log for event 5120. Unless its status is c0130021, check the network, the storage paths, drivers, firmware and updates, and whether backups ran at that time.
  ja: システム ログでイベント 5120 を検索する。状態が c0130021 以外の場合は、ネットワーク、ストレージのパス、ドライバー、ファームウェア、更新の適用状況と、同じ時刻のバックアップの有無を確認する。
task.check-vmq-for-live-migration:
  name: {en: Check VMQ before live migration, ja: ライブ マイグレーションに備えた VMQ の確認}
  en: If VMs in a VLAN lose their connections while they move, disable VMQ on the adapters of the hosts, or give each adapter its own processors (`*RssBaseProcNumber`, `*MaxRssProcessors`).
  ja: VLAN を使用する仮想マシンの接続が移行中に切れる場合は、ホストのアダプターで VMQ を無効にするか、アダプターごとに別のプロセッサを割り当てる (`*RssBaseProcNumber`、`*MaxRssProcessors`)。
task.install-current-updates:
  name: {en: Bring the hosts to the current update, ja: ホストへの最新の更新プログラムの適用}
  en: Before the cluster is validated, install the current Windows updates on every host and restart it. Check with `Get-HotFix` that all hosts have the same ones.
  ja: クラスターを検証する前に、全ホストに Windows の最新の更新プログラムを適用して再起動する。適用状況が全ホストで同じであることを、`Get-HotFix` で確認する。
task.confirm-host-sids:
  name: {en: Clone hosts only with Sysprep, ja: ホストの複製時の Sysprep の実行}
  en: Install each host from media, or from an image generalised with Sysprep. Hosts with the same SID cannot authenticate to each other (LsaSrv event 6167) and have to be rebuilt.
  ja: 各ホストは、インストール メディアか、Sysprep で一般化したイメージから構築する。SID が同じホストの間では認証に失敗し (LsaSrv のイベント 6167)、再構築が必要になる。
task.confirm-guest-sids:
  name: {en: Clone VMs only with Sysprep, ja: 仮想マシンの複製時の Sysprep の実行}
  en: Generalise the template with Sysprep, and check that migrated VMs have different SIDs. Members with the same SID cannot authenticate to each other and have to be rebuilt.
  ja: テンプレートは Sysprep で一般化する。移行する仮想マシンは、SID が重複していないことを確認する。SID が同じメンバーの間では認証に失敗し、再構築が必要になる。
task.confirm-secure-boot-certificates:
  name: {en: Check the Secure Boot certificates, ja: セキュア ブート証明書の確認}
  en: Check that hosts, generation 2 VMs and templates with Secure Boot have the certificates of 2023, as those of 2011 began to expire in June 2026. Windows Server does not get them by itself; servers certified for Windows Server 2025 have them already.
  ja: 2011 年版の証明書は 2026 年 6 月から順次有効期限を迎えたため、セキュア ブートを使用するホスト、第 2 世代の仮想マシン、テンプレートに、2023 年版の証明書があることを確認する。Windows Server には自動では配布されない。Windows Server 2025 の認定サーバーには格納済みである。
task.prepare-broker-account:
  name: {en: Let the cluster create the broker's computer object, ja: ブローカーのコンピューター オブジェクトの準備}
  en: The cluster's own account creates this object, even if a domain administrator adds the broker. Give that account the right "Create Computer objects" in the cluster's organizational unit, or prestage the broker there with full control for it. In the default container Computers neither is normally needed.
  ja: ドメイン管理者がブローカーを追加する場合も、このオブジェクトはクラスター自身のアカウントが作成する。クラスターが属する OU で、このアカウントに [コンピューター オブジェクトの作成] の権限を与える。または、同じ OU にブローカーのオブジェクトを事前に作成し、フル コントロールを与える。既定の Computers コンテナーでは、通常どちらも不要である。
