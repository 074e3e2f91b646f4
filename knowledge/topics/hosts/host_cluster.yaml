# Guidance on the host cluster: detection, restart, migration, node identity, combination with the guest level.
- id: host-failure-is-watched
  en: >-
    The cluster monitors its hosts and detects failures that affect their VMs. A node that stops sending
    heartbeats is considered down.
  ja: フェールオーバー クラスターは、ホストを監視し、仮想マシンに影響する障害を検出する。ハートビートが途絶えたノードは、停止したとみなされる。
  sources:
    - {id: failover-clustering-overview, section: Introduction; Proactive monitoring and management}
    - {id: hyper-v-network-recommendations, section: Cluster traffic}
    - {id: source-page, section: 概要}
  strength: optional
  certainty: stated
  seed: [S01]
  checked: 2026-12-25

- id: host-cluster-restarts-machines
  en: >-
    When a host fails, only a cluster of at least 2 hosts restarts its VMs automatically on another host.
    The guest has to boot, so the outage is never zero; at least 1 second is assumed.
  ja: ホストの障害時に、仮想マシンを別のホストで自動的に再起動できるのは、2 台以上のホストで構成したクラスターだけである。ゲスト OS の起動時間がかかるため、停止時間はゼロにならず、1 秒以上とみなす。
  sources:
    - {id: failover-clustering-overview, section: Introduction; Use cases}
    - {id: hyper-v-network-recommendations, section: Cluster traffic}
    - {id: source-page, section: 概要}
    - {id: replication-overview, section: Hyper-V Replica overview}
  strength: optional
  certainty: stated
  values: {hosts: 2, shortest_outage_s: 1}
  seed: [S02, S27]
  checked: 2026-12-25

- id: host-cluster-restart-takes-minutes
  en: >-
    Detecting the failure and booting the guest usually take minutes. If the RTO is less than 2
    minutes, do not rely on a restart by the host cluster.
  ja: 障害の検出とゲスト OS の起動には、通常、数分かかる。RTO が 2 分未満の場合、ホスト クラスターによる再起動だけに頼る設計は推奨しない。
  sources:
    - {id: source-page, section: "概要"}
    - {id: replication-overview, section: Hyper-V Replica overview}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: >-
      No Microsoft text was found that says how long the restart takes. 2 minutes is our rule of thumb for detection,
      start of the VM, guest boot and start of the services. Measure it in a failure drill.
    ja: 再起動の所要時間を示す Microsoft の文書は見つかっていない。2 分は、障害の検出、仮想マシンとゲスト OS の起動、サービスの開始を合わせた経験値である。障害試験で実測する。
  values: {usual_outage_s: 120}
  seed: [S02]
  checked: 2026-11-22

- id: host-cluster-fails-over-guests
  en: >-
    In a host cluster, VMs automatically fail over to another node when their node fails. It is a failover
    cluster of Hyper-V hosts whose roles are VMs.
  ja: ホスト クラスターでは、ノードに障害が発生すると、仮想マシンが自動的に別のノードへフェールオーバーする。Hyper-V ホストで構成し、仮想マシンを役割とするフェールオーバー クラスターである。
  sources:
    - {id: failover-clustering-overview, section: Introduction; Use cases}
    - {id: hyper-v-network-recommendations, section: Cluster traffic}
    - {id: source-page, section: ホスト・クラスタ 概要}
  strength: recommended
  certainty: stated
  seed: [S27]
  checked: 2026-12-25

- id: shared-storage-is-clustered
  en: >-
    In a host cluster, VMs restart after a host failure and can be moved before maintenance. This is worth
    having wherever hosts share storage, even if they only run products with their own replication or only receive
    replicas.
  ja: >-
    ホスト クラスターでは、ホストの障害時に仮想マシンが自動で再起動し、メンテナンス前には別のホストに移動できる。共有ストレージがあれば、製品がデータを自身で複製する場合や、レプリカを受け取るだけのホストでも、クラスターにする価値がある。
  sources:
    - {id: learn-select-ha-options, section: Host clustering}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Storage is the most expensive part of a cluster, and here it exists already. On standalone hosts it could not be
      shared, and a product with its own replication would have one copy fewer until the failed host is repaired.
    ja: クラスターで最も費用のかかるストレージは、すでにある。スタンドアロン ホストのままでは、ストレージを共有できない。また、データを自身で複製する製品も、ホストが復旧するまで、複製が 1 つ少ない状態で稼働することになる。
  checked: 2026-12-22

- id: host-cluster-for-unaware-applications
  en: >-
    To protect an application that is not cluster-aware, make its VM a role of a host cluster. Neither the
    guest nor the application needs to support clustering.
  ja: クラスターに対応していないアプリケーションは、その仮想マシンをホスト クラスターの役割にして保護する。ゲスト OS もアプリケーションも、クラスターに対応している必要はない。
  sources:
    - {id: learn-select-ha-options, section: Host clustering}
  strength: recommended
  certainty: stated
  checked: 2026-11-22

- id: live-migration-moves-without-outage
  en: >-
    Live migration moves a running VM to another host without an outage that users notice. It serves
    planned work, such as emptying a host before it is upgraded or retired.
  ja: ライブ マイグレーションにより、利用者が気付くような停止なしに、稼働中の仮想マシンを別のホストへ移動できる。ホストのアップグレードや撤去の前の退避など、計画的な作業に使用する。
  sources:
    - {id: live-migration-overview, section: Introduction}
    - {id: hyper-v-network-recommendations, section: Live migration traffic}
    - {id: source-page, section: ホスト・クラスタ 概要}
    - {id: learn-select-ha-options, section: Host clustering}
  applies: {host: ">=2008R2"}
  strength: recommended
  certainty: stated
  seed: [S28]
  checked: 2026-12-25

- id: quick-migration-interrupts
  en: >-
    Quick migration saves the state of a VM and restores it on another host. During a quick migration the
    VM is stopped: the outage is short but never zero; at least 1 second is assumed.
  ja: クイック マイグレーションは、仮想マシンの状態を保存し、別のホストで復元する。クイック マイグレーション中は仮想マシンが停止するため、停止時間は短いがゼロにはならず、1 秒以上とみなす。
  sources:
    - {id: move-clustered-virtual-machine, section: Description; MigrationType}
    - {id: source-page, section: ホスト・クラスタ 概要}
    - {id: quick-migration-2008r2, section: "Settings tab: Save"}
  strength: optional
  certainty: implied
  values: {shortest_outage_s: 1}
  seed: [S29]
  checked: 2026-12-25

- id: host-cluster-one-domain
  en: >-
    Up to Windows Server 2012 R2, all nodes of a failover cluster must belong to the same Active Directory domain.
  ja: Windows Server 2012 R2 以前のフェールオーバー クラスターでは、すべてのノードが同じ Active Directory ドメインに参加している必要がある。
  sources:
    - {id: whats-new-failover-clustering, section: Workgroup and multi-domain clusters}
    - {id: create-failover-cluster, section: Verify the prerequisites}
  applies: {host: "<2016"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: workgroup-cluster-for-machines-2025
  en: >-
    Hyper-V VMs on a workgroup cluster are supported only from Windows Server 2025 on.
  ja: ワークグループ クラスター上の Hyper-V 仮想マシンは、Windows Server 2025 以降でのみサポートされる。
  sources:
    - {id: create-workgroup-cluster-later, section: Cluster workloads}
    - {id: workgroup-cluster-policy-jp, section: "変更内容"}
  applies: {host: "2016..2022"}
  strength: forbidden
  certainty: stated
  conflicts_with: [workgroup-cluster-since-2016]
  checked: 2026-12-25

- id: workgroup-cluster-since-2016
  en: >-
    Workgroup clusters, whose nodes belong to no domain, have been available since Windows Server 2016. An older version
    of Microsoft's page names Hyper-V VMs as a supported workload there. Live migration on them is
    available only from Windows Server 2025 on.
  ja: ドメインに参加していないノードで構成するワークグループ クラスターは、Windows Server 2016 から使用できる。Microsoft の文書の旧版では、Hyper-V 仮想マシンもサポート対象のワークロードとされていた。ライブ マイグレーションは、Windows Server 2025 以降で使用できる。
  sources:
    - {id: create-workgroup-cluster, section: Introduction; Cluster workloads}
    - {id: whats-new-failover-clustering, section: Workgroup and multi-domain clusters}
    - {id: live-migration-workgroup-cluster, section: Introduction; Consider options for authentication and performance}
  applies: {host: ">=2016"}
  strength: optional
  certainty: stated
  conflicts_with: [workgroup-cluster-for-machines-2025]
  checked: 2026-12-25

- id: layers-combine
  en: >-
    Options at host level and guest level can be combined. A host cluster with guest NLB in its VMs, or
    with Hyper-V Replica to another site, is a normal design. A guest cluster on a host cluster is assessed separately.
  ja: ホスト レベルとゲスト レベルの選択肢は併用できる。ホスト クラスター上でゲスト NLB を構成したり、別サイトへの Hyper-V レプリカを併用したりするのは、一般的な構成である。ゲスト クラスターとの併用は、別に検討する。
  sources:
    - {id: learn-select-ha-options, section: Host clustering; Guest clustering}
    - {id: source-page, section: "ホスト・クラスタ 考慮点"}
    - {id: set-up-replica, section: Hyper-V hosts}
    - {id: replication-overview, section: Hyper-V Replica overview}
  strength: optional
  certainty: implied
  seed: [S31]
  checked: 2026-12-25
