# Findings and tasks on releases, editions and upgrades of Windows Server.
# `{dates}` is how long the releases concerned are supported, `{path}` the releases on the way to the wished one.
finding.new-hosts-out-of-support:
  name: {en: New site on a release out of support, ja: サポートが終了したバージョンでの新規構築}
  en: "{dates} Do not base a new design on hosts without security updates."
  ja: "{dates}セキュリティ更新プログラムが提供されないバージョンのホストは、新規の設計に使用しない。"
  remedy:
    en: Use a supported release for this new site.
    ja: 新規構築には、サポート期間内のバージョンを使用する。
finding.new-hosts-near-end-of-support:
  name: {en: New site on a release near its end of support, ja: サポート終了が近いバージョンでの新規構築}
  en: "{dates} That is less than a year away."
  ja: "{dates}残りは 1 年未満である。"
  remedy:
    en: Do not use this release for new systems.
    ja: 新規構築には、このバージョンを使用しない。
finding.new-hosts-in-extended-support:
  name: {en: New site on a release in extended support, ja: 延長サポート中のバージョンでの新規構築}
  en: "{dates} There are only security updates now. A release in mainstream support is supported for longer."
  ja: "{dates}現在提供されているのは、セキュリティ更新プログラムだけである。メインストリーム サポート中のバージョンを選べば、残りのサポート期間が長くなる。"
finding.hosts-out-of-support:
  name: {en: Hosts out of support, ja: サポートが終了したホスト}
  en: "{dates} The hosts get no more security updates, and no target release has been chosen."
  ja: "{dates}ホストにはセキュリティ更新プログラムが提供されない。移行先のバージョンも決まっていない。"
  remedy:
    en: Plan the move to a supported release.
    ja: サポート期間内のバージョンへの移行を計画する。
finding.hosts-out-of-support-until-moved:
  name: {en: Hosts out of support until migration, ja: 移行まで更新プログラムが提供されないホスト}
  en: "{dates} The hosts get no security updates until they have been migrated to the later release."
  ja: "{dates}新しいバージョンへの移行が完了するまで、ホストにはセキュリティ更新プログラムが提供されない。"
  remedy:
    en: Migrate soon, and restrict network access to them until then.
    ja: 移行を急ぎ、それまではホストへのネットワーク アクセスを制限する。
finding.hosts-on-paid-updates:
  name: {en: Hosts depend on paid security updates, ja: 有償の更新プログラムが必要なホスト}
  en: "{dates} Security updates are available only for hosts with purchased ESU."
  ja: "{dates}セキュリティ更新プログラムは、ESU を購入したホストだけに提供される。"
  remedy:
    en: Upgrade the hosts, or buy ESU for all of them, which takes Software Assurance or a subscription.
    ja: ホストをアップグレードするか、全ホスト分の ESU を購入する (ソフトウェア アシュアランスまたはサブスクリプションが必要)。
finding.hosts-near-end-of-support:
  name: {en: Hosts near the end of support, ja: サポート終了が近いホスト}
  en: "{dates} That is less than a year away, and no target release has been chosen."
  ja: "{dates}残りは 1 年未満であるが、移行先のバージョンが決まっていない。"
  remedy:
    en: Plan the upgrade before security updates end.
    ja: セキュリティ更新プログラムの提供が終わる前に、アップグレードを計画する。
finding.host-support-runs:
  name: {en: Support period of the hosts, ja: ホストのサポート期間}
  en: "{dates}"
  ja: "{dates}"
finding.moved-to-a-release-that-ends:
  name: {en: Migration to a release near its end of support, ja: サポート終了が近いバージョンへの移行}
  en: "{dates} This release is too old as the final target."
  ja: "{dates}最終的な移行先としては古いバージョンである。"
  remedy:
    en: Continue to a later release.
    ja: さらに新しいバージョンへ移行する。
finding.guest-out-of-support:
  name: {en: Guest OS out of support, ja: サポートが終了したゲスト OS}
  en: "{dates} The guest OS gets no security updates, even if its host is supported."
  ja: "{dates}ホストがサポート期間内であっても、ゲスト OS にはセキュリティ更新プログラムが提供されない。"
  remedy:
    en: Upgrade it, and restrict network access to it until then.
    ja: ゲスト OS をアップグレードし、それまではネットワーク アクセスを制限する。
finding.guest-on-paid-updates:
  name: {en: Guest OS depends on paid security updates, ja: 有償の更新プログラムが必要なゲスト OS}
  en: "{dates} Security updates are available only for guests with purchased ESU."
  ja: "{dates}セキュリティ更新プログラムは、ESU を購入したゲスト OS だけに提供される。"
  remedy:
    en: Upgrade it, or buy ESU until then, which takes Software Assurance or a subscription.
    ja: ゲスト OS をアップグレードするか、それまでの間 ESU を購入する (ソフトウェア アシュアランスまたはサブスクリプションが必要)。
finding.guest-near-end-of-support:
  name: {en: Guest OS near the end of support, ja: サポート終了が近いゲスト OS}
  en: "{dates} Plan to upgrade the guest OS to a later release."
  ja: "{dates}ゲスト OS を新しいバージョンへ移行する計画を立てる。"
finding.standard-edition-clusters:
  name: {en: Failover clustering in the Standard edition, ja: Standard エディションでのフェールオーバー クラスタリング}
  en: From Windows Server 2012 on the Standard edition includes failover clustering, so it can be used for a host cluster.
  ja: Windows Server 2012 以降の Standard エディションには、フェールオーバー クラスタリングが含まれる。そのため、Standard エディションでもホスト クラスターを構成できる。
finding.rolling-upgrade-possible:
  name: {en: Rolling upgrade is possible, ja: ローリング アップグレードが可能}
  en: "The host cluster can be upgraded node by node to the next release: {path}. The VMs keep running as long as live migration between the two releases works. Once the functional level is raised, there is no way back."
  ja: "ホスト クラスターは、ノードを 1 台ずつ次のバージョンへアップグレードできる ({path})。バージョン間のライブ マイグレーションが成功する限り、仮想マシンは停止しない。機能レベルを上げた後は、元に戻せない。"
finding.rolling-upgrade-in-steps:
  name: {en: No direct upgrade to the target release, ja: 目標のバージョンへ直接アップグレードできないクラスター}
  en: "A rolling upgrade goes one release at a time: {path}. At each step, upgrade all nodes and raise the functional level."
  ja: ローリング アップグレードは、1 バージョンずつ行う。経路は {path} である。各段階で、全ノードをアップグレードし、機能レベルを上げる。
  remedy:
    en: Alternatively, build a new cluster and migrate the VMs.
    ja: または、新しいクラスターを構築して仮想マシンを移行する。
finding.no-rolling-upgrade:
  name: {en: No rolling upgrade from this release, ja: ローリング アップグレードできないバージョン}
  en: Clusters before Windows Server 2012 R2 cannot be upgraded node by node.
  ja: Windows Server 2012 R2 より前のクラスターは、ノードを 1 台ずつアップグレードできない。
  remedy:
    en: Build a new cluster in addition to the old one and migrate the VMs. Plan for an outage.
    ja: 新しいクラスターを別に構築し、仮想マシンを移行する。移行時の停止時間を見込んでおく。
finding.in-place-upgrade-possible:
  name: {en: In-place upgrade is possible, ja: インプレース アップグレードが可能}
  en: "The standalone hosts can be upgraded in place. Their VMs are down during the upgrade unless you move them to another host first."
  ja: "スタンドアロン ホストは、インプレース アップグレードできる。アップグレード中は、仮想マシンが停止する。停止を避けるには、事前に別のホストへ移動する。"
finding.no-in-place-upgrade:
  name: {en: No in-place upgrade to this release, ja: インプレース アップグレードできないバージョン}
  en: An in-place upgrade from the current release of the hosts to the target release is not supported.
  ja: 現在のバージョンから移行先のバージョンへのインプレース アップグレードはサポートされない。
  remedy:
    en: Upgrade through a release in between, or reinstall the hosts and migrate the VMs.
    ja: 間のバージョンを経由するか、ホストを新規にインストールして仮想マシンを移行する。
finding.move-between-releases-can-fail:
  name: {en: A move between releases can fail, ja: バージョン間の移動は失敗することがある}
  en: A live migration between releases can fail. Update all hosts first, try it with a test VM, and agree on a window in which VMs may be shut down and moved.
  ja: バージョンの異なるホスト間のライブ マイグレーションは、失敗することがある。事前に全ホストを更新して試験用の仮想マシンで確認し、停止して移動する場合に備えて作業時間帯を確保する。
finding.mixed-releases-for-weeks:
  name: {en: Two releases for up to four weeks, ja: バージョンの混在は 4 週間以内}
  en: During the upgrade the cluster can run two releases, but finish within four weeks. Until then manage it from a node with the newer release, and do not change the storage.
  ja: アップグレード中のクラスターでは 2 つのバージョンが混在できるが、4 週間以内に完了する。その間は新しいバージョンのノードからクラスターを管理し、ストレージの構成を変更しない。
finding.no-node-to-spare:
  name: {en: No spare node during the upgrade, ja: アップグレード中の予備ノードの不足}
  en: While one of the two nodes is being upgraded, the other has no node to fail over to.
  ja: 2 ノードの一方をアップグレードしている間は、フェールオーバー先のノードがない。
  remedy:
    en: Add a node during the upgrade, or accept the risk.
    ja: その間だけノードを 1 台追加するか、リスクを受容する。
finding.replication-outlives-upgrade:
  name: {en: Replication continues during the upgrade, ja: アップグレード中のレプリケーションの継続}
  en: Hyper-V Replica continues while the cluster is upgraded node by node.
  ja: ノードを 1 台ずつアップグレードする間も、Hyper-V レプリカによるレプリケーションは継続する。
finding.s2d-of-2016-has-own-steps:
  name: {en: The usual upgrade steps are not enough for S2D on 2016, ja: 通常の手順ではアップグレードできない 2016 の S2D}
  en: Before upgrading a server, put it into storage maintenance mode (`Enable-StorageMaintenanceMode`). Afterwards end that mode (`Disable-StorageMaintenanceMode`) and wait for the repair jobs (`Get-StorageJob`, `Get-VirtualDisk`). Alternatively, migrate to a new cluster.
  ja: 各サーバーを、アップグレードの前に記憶域のメンテナンス モードに切り替える (`Enable-StorageMaintenanceMode`)。アップグレード後はこのモードを解除し (`Disable-StorageMaintenanceMode`)、修復ジョブの完了を確認する (`Get-StorageJob`、`Get-VirtualDisk`)。新しいクラスターに移行する方法もある。
finding.machine-version-before-2022:
  name: {en: Configuration version too old for 2022, ja: 2022 以降で起動しない古い構成バージョン}
  en: The VMs on these hosts have a configuration version below 8.0 and will not start on Windows Server 2022 or later.
  ja: このホストの仮想マシンは、構成バージョンが 8.0 より古いため、Windows Server 2022 以降では起動しない。
  remedy:
    en: Raise the version while they run on 2016 or 2019 hosts; each needs a short outage.
    ja: 途中の 2016 または 2019 のホストで、構成バージョンを更新する。仮想マシンごとに短時間の停止が必要である。
finding.lbfo-before-2022:
  name: {en: NIC teaming (LBFO) not usable from 2022 on, ja: 2022 以降で使用できない NIC チーミング}
  en: From Windows Server 2022 on a virtual switch cannot use an LBFO team.
  ja: Windows Server 2022 以降では、仮想スイッチに LBFO のチームを使用できない。
  remedy:
    en: Remove the team on each host before its upgrade, and create the virtual switch with SET afterwards (`New-VMSwitch`).
    ja: 各ホストをアップグレードする前にチームを削除し、アップグレード後に SET で仮想スイッチを作成する (`New-VMSwitch`)。
finding.guest-cluster-is-not-rolled:
  name: {en: No rolling upgrade for this guest cluster, ja: ローリング アップグレードできないゲスト クラスター}
  en: The guest OS needs a later release, but a guest cluster on a shared VHDX cannot be upgraded node by node.
  ja: ゲスト OS を新しいバージョンにする必要があるが、共有 VHDX のゲスト クラスターでは、ローリング アップグレードを行えない。
  remedy:
    en: Plan to build a new guest cluster.
    ja: ゲスト クラスターを新規に構築する計画を立てる。
task.plan-move-to-a-supported-release:
  name: {en: Plan the migration to a supported release, ja: サポート期間内のバージョンへの移行計画}
  en: Choose the release to migrate the hosts to, preferably the latest, and plan budget, date and method. Answer “Target release” to see the steps.
  ja: ホストの移行先のバージョンを決め、予算、時期、方法を計画する。最新のバージョンが望ましい。「移行先のバージョン」に回答すると、手順が表示される。
task.rolling-upgrade-1-prepare:
  name: {en: "Rolling upgrade, step 1: prepare", ja: "ローリング アップグレード 1: 準備"}
  en: Check that all nodes are up (`Get-ClusterNode`), updated and backed up including the system state, and that the cluster can run with one node fewer. Disable Cluster-Aware Updating (`Get-CauRun`, `Disable-CauClusterRole`).
  ja: 全ノードが稼働し (`Get-ClusterNode`)、更新プログラムの適用と、システム状態を含むバックアップが済んでいることを確認する。ノードが 1 台少ない状態で稼働できることも確認する。クラスター対応更新を無効にする (`Get-CauRun`、`Disable-CauClusterRole`)。
task.rolling-upgrade-2-nodes:
  name: {en: "Rolling upgrade, step 2: node by node", ja: "ローリング アップグレード 2: ノードのアップグレード"}
  en: Upgrade one node at a time. Drain it (`Suspend-ClusterNode -Drain`), then either upgrade it in place and resume it (`Resume-ClusterNode`), or evict it (`Remove-ClusterNode`), reinstall it and add it from a node with the newer release (`Add-ClusterNode`). Test live migration in both directions before continuing. A reinstalled node needs the same virtual switches as the others and, with Storage Spaces Direct, its old computer name.
  ja: ノードを 1 台ずつアップグレードする。ドレイン (`Suspend-ClusterNode -Drain`) した後、インプレース アップグレードして再開する (`Resume-ClusterNode`)。または、クラスターから削除 (`Remove-ClusterNode`) して新規にインストールし、新しいバージョンのノードから追加する (`Add-ClusterNode`)。次のノードに進む前に、両方向のライブ マイグレーションを確認する。新規にインストールしたノードには、ほかのノードと同じ仮想スイッチを作成する。S2D では、以前と同じコンピューター名を使用する。
task.rolling-upgrade-3-functional-level:
  name: {en: "Rolling upgrade, step 3: functional level", ja: "ローリング アップグレード 3: 機能レベルの更新"}
  en: When all nodes are up and tests have passed, raise the functional level (`Update-ClusterFunctionalLevel`). After this you cannot go back to the earlier release. To go to an even later release, start the next upgrade only now.
  ja: 全ノードが稼働し、動作確認が済んだら、機能レベルを上げる (`Update-ClusterFunctionalLevel`)。その後は、以前のバージョンに戻せない。さらに新しいバージョンへ移行する場合は、この手順が完了してから、次のアップグレードを始める。
task.rolling-upgrade-4-storage-pool:
  name: {en: "Rolling upgrade, step 4: storage pool", ja: "ローリング アップグレード 4: 記憶域プールの更新"}
  en: Update the version of the storage pool (`Update-StoragePool`). The pool stays in use; the update cannot be undone.
  ja: 記憶域プールのバージョンを更新する (`Update-StoragePool`)。更新中もプールを使用できる。更新後は元に戻せない。
task.rolling-upgrade-5-machines:
  name: {en: "Rolling upgrade, step 5: VMs", ja: "ローリング アップグレード 5: 仮想マシンの構成バージョンの更新"}
  en: Re-enable Cluster-Aware Updating (`Enable-CauClusterRole`) and backup. In a maintenance window, shut down each VM and raise its configuration version (`Get-VMHostSupportedVersion`, `Update-VMVersion`). This cannot be undone, so first upgrade any hosts with its replica.
  ja: クラスター対応更新 (`Enable-CauClusterRole`) とバックアップを再開する。メンテナンス時間帯に仮想マシンを停止し、構成バージョンを更新する (`Get-VMHostSupportedVersion`、`Update-VMVersion`)。更新後は元に戻せないため、レプリカがある場合は、先にそのホストをアップグレードする。
task.install-nodes-anew:
  name: {en: Reinstall the nodes, ja: ノードの新規インストール}
  en: Format the system drive of each node and reinstall it (`Remove-ClusterNode`, `Add-ClusterNode`).
  ja: 各ノードのシステム ドライブをフォーマットし、新規にインストールする (`Remove-ClusterNode`、`Add-ClusterNode`)。
task.roll-by-vmm:
  name: {en: Rolling upgrade with VMM, ja: VMM によるローリング アップグレード}
  en: These hosts are managed by VMM. First upgrade VMM to a version that supports the new release, then upgrade the cluster from VMM. The manual steps show what VMM does.
  ja: ホストは VMM で管理されている。先に VMM を、移行先のバージョンに対応したものにアップグレードし、その後、VMM からクラスターをアップグレードする。手動の手順は、VMM の処理内容の参考とする。
task.check-numa-spanning:
  name: {en: Check NUMA spanning before the upgrade, ja: アップグレード前の NUMA スパニングの確認}
  en: Check on every host whether NUMA spanning is on (`NumaSpanningEnabled` of `Get-VMHost`). Where it is off, look for VMs with more virtual processors than one NUMA node has logical processors (`Get-VMHostNumaNode`). From Windows Server 2025 on, they neither start on such a host nor live-migrate to it. Give them fewer processors, or turn spanning on while no VM runs on the host (`Set-VMHost -NumaSpanningEnabled $true`) and restart it.
  ja: 全ホストで、NUMA スパニングが有効かどうかを確認する (`Get-VMHost` の `NumaSpanningEnabled`)。無効のホストがあれば、仮想プロセッサの数が 1 つの NUMA ノードの論理プロセッサ数 (`Get-VMHostNumaNode`) を超える仮想マシンを特定する。Windows Server 2025 以降では、該当する仮想マシンはそのホストで起動できず、ライブ マイグレーションもできない。仮想プロセッサを減らすか、ホストで仮想マシンが稼働していない状態でスパニングを有効にし (`Set-VMHost -NumaSpanningEnabled $true`)、ホストを再起動する。
task.check-slat:
  name: {en: Check the processors for SLAT, ja: プロセッサの SLAT 対応の確認}
  en: Check for every host that its processors support SLAT and that the server vendor supports the new release. Without SLAT, Hyper-V on Windows Server 2016 or later does not run.
  ja: 全ホストで、プロセッサが SLAT に対応し、サーバーのメーカーが移行先のバージョンをサポートしていることを確認する。SLAT に対応していないと、Windows Server 2016 以降の Hyper-V は動作しない。
task.new-cluster-1-build:
  name: {en: "New cluster, step 1: build", ja: "新しいクラスター 1: 構築"}
  en: Build a new host cluster with the target release in addition to the old one, and validate it including storage and networks (`Test-Cluster`, `New-Cluster`).
  ja: 現在のクラスターとは別に、移行先のバージョンのホスト クラスターを構築し、ストレージとネットワークを含めて検証する (`Test-Cluster`、`New-Cluster`)。
task.new-cluster-2-copy-roles:
  name: {en: "New cluster, step 2: migrate the VMs", ja: "新しいクラスター 2: 仮想マシンの移行"}
  en: "Migrate the VMs with their storage: to 2012 with the Migrate a Cluster Wizard, to 2012 R2 with the Copy Cluster Roles wizard. Shut them down first, and never connect a disk to both clusters at the same time. For later releases, test the method beforehand (to be confirmed)."
  ja: 仮想マシンをストレージとともに移行する。2012 へはクラスターの移行ウィザードを、2012 R2 へはクラスターの役割をコピーするウィザードを使用する。移行中は仮想マシンを停止し、同じディスクを両方のクラスターに同時に接続しない。それより新しいバージョンへの移行では、事前に方法を検証する (要確認)。
task.upgrade-hosts-in-place:
  name: {en: Upgrade the hosts in place, ja: ホストのインプレース アップグレード}
  en: Back up the hosts and their VMs, move the VMs to another host or shut them down, and run setup. Then check virtual switches and drivers. Raise the configuration version of the VMs last, once any hosts with their replicas are upgraded too; it cannot be lowered again.
  ja: ホストと仮想マシンをバックアップし、仮想マシンを別のホストに移動するか停止してから、セットアップを実行する。その後、仮想スイッチとドライバーを確認する。仮想マシンの構成バージョンは元に戻せないため、レプリカ側のホストもアップグレードしてから、最後に更新する。
task.plan-in-place-upgrade:
  name: {en: Prepare the in-place upgrade, ja: インプレース アップグレードの準備}
  en: Obtain licences and product keys for the new release, and media in the same language. Keep the installation option (Server Core or Desktop Experience). If the hosts use NIC teaming, disable it before the upgrade.
  ja: 新しいバージョンのライセンスとプロダクト キー、および同じ言語のメディアを用意する。インストール オプション (Server Core またはデスクトップ エクスペリエンス) は変更しない。NIC チーミングを使用している場合は、アップグレードの前に無効にする。
