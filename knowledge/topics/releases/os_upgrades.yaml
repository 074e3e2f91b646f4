# Guidance on moving standing hosts to a later release: rolling upgrade, new cluster, upgrade in place.
- id: rolling-upgrade-from-2012r2
  en: >-
    A failover cluster on Windows Server 2012 R2 or later can be upgraded node by node (cluster OS rolling upgrade),
    without stopping its VMs and without building a new cluster. Clusters on earlier releases cannot.
  ja: Windows Server 2012 R2 以降のフェールオーバー クラスターは、ノードを 1 台ずつアップグレードできる (ローリング アップグレード)。Hyper-V の仮想マシンを停止する必要も、新しいクラスターを構築する必要もない。Windows Server 2012 以前のクラスターは対象外である。
  sources:
    - {id: rolling-upgrade, section: Requirements and limitations}
    - {id: rolling-upgrade-2017, section: Restrictions / Limitations}
  strength: required
  certainty: stated
  values: {from_release: "2012R2"}
  checked: 2026-12-25

- id: rolling-upgrade-one-release-at-a-time
  en: >-
    A rolling upgrade takes a cluster to the next release only. To go further, upgrade all nodes one release after
    another, or migrate to a new cluster.
  ja: ローリング アップグレードで移行できるのは、1 つ新しいバージョンまでである。さらに新しいバージョンにするには、全ノードのアップグレードを 1 バージョンずつ繰り返すか、新しいクラスターへ移行する。
  sources:
    - {id: rolling-upgrade, section: Requirements and limitations}
    - {id: plan-windows-server-upgrade, section: Windows Server upgrade methods}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: mixed-releases-within-4-weeks
  en: >-
    Run two releases in one cluster only during the upgrade, and finish within 4 weeks. During that time manage the
    cluster from a node with the newer release, and do not create or resize storage on such a node.
  ja: 1 つのクラスターにバージョンが混在する期間はアップグレード中だけとし、4 週間以内に完了する。その間、クラスターの管理は新しいバージョンのノードから行う。新しいバージョンのノードでは、ストレージの作成やサイズ変更を行わない。
  sources:
    - {id: rolling-upgrade, section: Requirements and limitations}
  strength: recommended
  certainty: stated
  values: {weeks: 4}
  checked: 2026-12-25

- id: functional-level-is-final
  en: >-
    The rolling upgrade can be reversed until the functional level of the cluster is raised. The level cannot be lowered
    again, and nodes with the earlier release can no longer join. All nodes must be up when it is raised.
  ja: クラスターの機能レベルを上げるまでは、ローリング アップグレードを元に戻せる。機能レベルは、一度上げると下げられず、以前のバージョンのノードも追加できなくなる。上げるときは、全ノードが稼働している必要がある。
  sources:
    - {id: rolling-upgrade, section: "Step 5: Update the cluster functional level and storage pool version"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: machine-version-is-raised-last
  en: >-
    VMs keep their configuration version when the hosts are upgraded. Raise it only after the functional
    level of the cluster, with the VM shut down. It cannot be lowered again, and the VM no longer runs on
    earlier releases.
  ja: ホストをアップグレードしても、仮想マシンの構成バージョンは変わらない。構成バージョンは、クラスターの機能レベルを上げた後に、仮想マシンを停止してから更新する。更新後は元に戻せず、以前のバージョンのホストでは稼働しない。
  sources:
    - {id: rolling-upgrade, section: "Step 6: Resume normal cluster operations and turn on new functionality"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: machine-version-8-before-2022
  en: >-
    VMs with a configuration version older than 8.0 (Windows Server 2016) do not run on Windows Server 2022
    or later. Raise the version first, whichever way the hosts are upgraded.
  ja: 構成バージョンが 8.0 (Windows Server 2016) より古い仮想マシンは、Windows Server 2022 以降のホストでは稼働しない。ホストの移行方法にかかわらず、事前に構成バージョンを更新する。
  sources:
    - {id: rolling-upgrade, section: Requirements and limitations}
    - {id: virtual-machine-versions, section: Supported virtual machine configuration versions}
  strength: required
  certainty: stated
  values: {machines_of: "2016", from_release: "2022"}
  checked: 2026-12-25

- id: updating-stops-during-rolling-upgrade
  en: >-
    Before a rolling upgrade check that all nodes are up, updated and backed up, and disable Cluster-Aware Updating
    (CAU), so that it does not pause nodes automatically. The cluster must be able to run with one node fewer.
  ja: ローリング アップグレードの前に、全ノードが稼働し、更新プログラムの適用とバックアップが済んでいることを確認する。クラスター対応更新 (CAU) は、ノードを自動で一時停止しないように無効にする。ノードが 1 台少ない状態でも稼働できる余裕が必要である。
  sources:
    - {id: rolling-upgrade, section: "Step 1: Prepare the cluster for the upgrade"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: nodes-may-be-upgraded-in-place
  en: >-
    In a rolling upgrade each node can be evicted and reinstalled, or upgraded in place after the warnings of setup have
    been resolved. Microsoft used to recommend only a clean installation.
  ja: ローリング アップグレードでは、各ノードをクラスターから削除して新規にインストールする方法と、インプレース アップグレードする方法を選べる。インプレース アップグレードでは、セットアップの警告をすべて解決してから進める。以前は、Microsoft は新規インストールだけを推奨していた。
  sources:
    - {id: rolling-upgrade, section: Frequently asked questions}
  strength: optional
  certainty: stated
  conflicts_with: [nodes-are-installed-anew]
  checked: 2026-12-25

- id: nodes-are-installed-anew
  en: >-
    In a rolling upgrade, format the system drive of each node and install the operating system anew. An in-place
    upgrade of a node is discouraged.
  ja: ローリング アップグレードでは、各ノードのシステム ドライブをフォーマットし、OS を新規にインストールすることを推奨する。ノードのインプレース アップグレードは推奨しない。
  sources:
    - {id: rolling-upgrade-2017, section: Restrictions / Limitations}
  strength: recommended
  certainty: stated
  conflicts_with: [nodes-may-be-upgraded-in-place]
  checked: 2026-12-25

- id: storage-pool-is-updated-last
  en: >-
    Update the version of a storage pool after the functional level of the cluster has been raised. The pool stays in
    use meanwhile. The update cannot be reversed.
  ja: 記憶域プールのバージョンは、クラスターの機能レベルを上げた後に更新する。更新中もプールを使用できる。更新後は元に戻せない。
  sources:
    - {id: rolling-upgrade, section: "Step 5: Update the cluster functional level and storage pool version"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: a-node-to-spare-during-rolling-upgrade
  en: >-
    A cluster with fewer than 3 hosts has no node to fail over to while one is being upgraded. Consider adding a node
    during the upgrade.
  ja: ホストが 3 台未満のクラスターでは、ノードのアップグレード中に、フェールオーバー先のノードがなくなる。その間だけノードを 1 台追加することを検討する。
  sources:
    - {id: rolling-upgrade, section: "Step 1: Prepare the cluster for the upgrade"}
  strength: recommended
  certainty: stated
  values: {hosts: 3}
  checked: 2026-12-25

- id: replication-outlives-rolling-upgrade
  en: Hyper-V Replica of the VMs in a cluster continues during and after a rolling upgrade.
  ja: Hyper-V レプリカによるクラスター上の仮想マシンのレプリケーションは、ローリング アップグレードの間もその後も継続する。
  sources:
    - {id: rolling-upgrade, section: Frequently asked questions}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: vmm-rolls-host-clusters
  en: >-
    If System Center Virtual Machine Manager (VMM) manages the cluster, do the rolling upgrade in VMM, not by hand.
  ja: クラスターを System Center Virtual Machine Manager (VMM) で管理している場合、ローリング アップグレードは手動ではなく VMM で行う。
  sources:
    - {id: rolling-upgrade, section: introduction}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: slat-from-2016
  en: >-
    From Windows Server 2016 on, Hyper-V requires processors with second-level address translation (SLAT). Check every
    host before upgrading.
  ja: Windows Server 2016 以降の Hyper-V は、第 2 レベルのアドレス変換 (SLAT) に対応したプロセッサでのみ動作する。アップグレードの前に、全ホストを確認する。
  sources:
    - {id: hyper-v-system-requirements, section: Introduction; General requirements}
    - {id: rolling-upgrade, section: Requirements and limitations}
  strength: required
  certainty: stated
  values: {from_release: "2016"}
  checked: 2026-12-25

- id: wide-machines-need-numa-spanning-from-2025
  en: >-
    From Windows Server 2025 on, a VM with more virtual processors than one NUMA node has logical processors needs NUMA
    spanning, which is on by default. Without it the VM cannot be started, restored or live-migrated there, although
    earlier releases ran it.
  ja: Windows Server 2025 以降では、仮想プロセッサの数が 1 つの NUMA ノードの論理プロセッサ数を超える仮想マシンに、NUMA スパニング (既定で有効) が必要である。無効にしていると、以前のバージョンでは稼働していた仮想マシンでも、起動、復元、ライブ マイグレーションができない。
  sources:
    - {id: numa-in-hyper-v, section: "NUMA spanning; How NUMA spanning behavior changed in Windows Server 2025"}
    - {id: configure-numa, section: "Determine the NUMA topology of a Hyper-V host; Configure NUMA spanning on a Hyper-V host"}
  strength: required
  certainty: stated
  values: {from_release: "2025"}
  checked: 2027-01-10

- id: lbfo-goes-before-2022
  en: >-
    Before a host is upgraded in place to Windows Server 2022 or later, remove any NIC team (LBFO) used by a virtual
    switch. After the upgrade, team the adapters with Switch Embedded Teaming (SET).
  ja: 仮想スイッチに NIC チーミング (LBFO) を使用しているホストを Windows Server 2022 以降にインプレース アップグレードする場合は、事前にチームを削除し、アップグレード後にスイッチ埋め込みチーミング (SET) で構成し直す。
  sources:
    - {id: rolling-upgrade, section: "Step 2: Transfer workloads off a node"}
    - {id: removed-and-deprecated-features, section: Features no longer in development - Windows Server 2022}
  strength: required
  certainty: stated
  values: {from_release: "2022"}
  checked: 2026-12-25

- id: s2d-upgrade-from-2016
  en: >-
    Upgrading a Storage Spaces Direct cluster from Windows Server 2016 has additional steps: put each server into
    storage maintenance mode and wait for the repair jobs afterwards. From 2019 on, the normal rolling upgrade applies.
  ja: Windows Server 2016 の S2D クラスターのアップグレードでは、追加の手順が必要である。サーバーごとに記憶域のメンテナンス モードに切り替え、アップグレード後に修復ジョブの完了を待つ。2019 以降からのアップグレードでは、通常のローリング アップグレードでよい。
  sources:
    - {id: upgrade-storage-spaces-direct, section: Prerequisites and limitations}
  applies: {host: "2016"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: cluster-roles-are-copied
  en: >-
    Clustered VMs on Windows Server 2008 R2 or 2012 can be migrated to a new cluster on 2012 with the
    Migrate a Cluster Wizard. No such path was found for releases after 2012 R2.
  ja: Windows Server 2008 R2 または 2012 のクラスター化された仮想マシンは、クラスターの移行ウィザードで、2012 の新しいクラスターへ移行できる。2012 R2 より新しいバージョンへの同様の移行方法は確認できていない。
  sources:
    - {id: cluster-migration-paths-2012, section: Migration paths for specific migrations}
  applies: {host: "<2012R2"}
  strength: optional
  certainty: implied
  checked: 2026-12-25

- id: cluster-roles-are-copied-to-2012r2
  en: >-
    To a new cluster on Windows Server 2012 R2, VMs are migrated with the Copy Cluster Roles wizard, which
    copies settings, not data.
  ja: Windows Server 2012 R2 の新しいクラスターへは、クラスターの役割をコピーするウィザードで仮想マシンを移行する。コピーされるのは設定だけで、データはコピーされない。
  sources:
    - {id: migrate-cluster-roles-2012r2, section: Migration paths}
  applies: {host: "<2012R2"}
  strength: optional
  certainty: implied
  checked: 2026-11-22

- id: in-place-paths
  en: >-
    A server outside a cluster can be upgraded in place from 2012 to 2012 R2 or 2016, from 2012 R2 to 2016, 2019 or 2025
    (not 2022), from 2016 to 2019, 2022 or 2025, from 2019 to 2022 or 2025, and from 2022 to 2025.
  ja: クラスターに属さないサーバーでインプレース アップグレードできる移行先は、2012 では 2012 R2 または 2016、2012 R2 では 2016、2019 または 2025 (2022 は不可)、2016 では 2019、2022 または 2025、2019 では 2022 または 2025、2022 では 2025 である。
  sources:
    - {id: plan-windows-server-upgrade, section: Supported in-place upgrade paths by version}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: in-place-upgrade-has-restrictions
  en: >-
    An in-place upgrade needs a licence and product key for the new release. It cannot change the language or switch
    between Server Core and Desktop Experience. NIC teaming must be disabled during the upgrade.
  ja: インプレース アップグレードには、新しいバージョンのライセンスとプロダクト キーが必要である。言語の変更や、Server Core とデスクトップ エクスペリエンスの切り替えはできない。アップグレード中は、NIC チーミングを無効にする。
  sources:
    - {id: plan-windows-server-upgrade, section: Factors for choosing an upgrade method; Upgrade restrictions for licensed versions of Windows Server}
  applies: {host: ">=2012"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: in-place-from-2008r2
  en: >-
    Windows Server 2008 R2 can be upgraded in place to 2012 or 2012 R2, but not directly to 2016 or later.
  ja: Windows Server 2008 R2 からのインプレース アップグレードは、2012 または 2012 R2 までである。2016 以降へは直接アップグレードできない。
  sources:
    - {id: extended-security-updates-overview, section: Upgrade on-premises}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: guest-cluster-on-vhdx-is-not-rolled
  en: >-
    A cluster whose shared storage is a virtual hard disk (VHDX) cannot be upgraded by a rolling upgrade. To move a
    guest cluster on a shared VHDX to a later release, build a new guest cluster.
  ja: 仮想ハード ディスク (VHDX) を共有ストレージとして使用するクラスターでは、ローリング アップグレードを行えない。共有 VHDX を使用するゲスト クラスターを新しいバージョンに移行するには、ゲスト クラスターを新規に構築する。
  sources:
    - {id: rolling-upgrade, section: introduction}
    - {id: rolling-upgrade-2017, section: introduction}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: move-between-releases-can-fail
  en: >-
    Live migration can fail between hosts that differ in updates, firmware or virtual switches. After a move to a newer
    release it may work in one direction only.
  ja: >-
    更新プログラム、ファームウェア、仮想スイッチが異なるホスト間では、ライブ マイグレーションが失敗することがある。新しいバージョンへの移動後は、逆方向に移動できないこともある。
  sources:
    - {id: live-migration-troubleshooting, section: VM configuration version mismatch; Common issues quick reference table}
  strength: recommended
  certainty: implied
  checked: 2026-12-26
