# Guidance on guest clusters: what they protect, which guests and which shared storage they take, and where their nodes run.
- id: guest-cluster-protects-stateful
  en: >-
    A guest cluster is a failover cluster of 2 or more VMs for a clustered application. It monitors the
    clustered role and moves it to another node when the role or its node fails and, if the nodes run on different
    hosts, even when a host fails.
  ja: >-
    ゲスト クラスターは、クラスター化したアプリケーションのために、2 台以上の仮想マシンで構成するフェールオーバー クラスターである。役割を監視し、役割またはそのノードに障害が発生すると、別のノードに役割を移す。ノードを別々のホストに置けば、ホストの障害にも対応できる。
  sources:
    - {id: using-guest-clustering, section: "introduction"}
    - {id: learn-select-ha-options, section: Guest clustering}
    - {id: source-page, section: ゲスト・クラスタ 概要}
  strength: recommended
  certainty: stated
  values: {machines: 2}
  seed: [S04]
  checked: 2026-12-25

- id: guest-cluster-is-active-passive
  en: >-
    A role of a guest cluster runs on one node, and another node takes it over if that node fails (active-passive).
  ja: >-
    ゲスト クラスターの役割は 1 つのノードで稼働し、そのノードに障害が発生すると、別のノードが引き継ぐ (Active-Passive 構成)。
  sources:
    - {id: using-guest-clustering, section: introduction}
    - {id: source-page, section: ゲスト・クラスタ 概要}
  strength: optional
  certainty: stated
  conflicts_with: [guest-cluster-active-active-roles]
  seed: [S04]
  checked: 2026-12-25

- id: guest-cluster-active-active-roles
  en: >-
    Not every role of a guest cluster is active-passive. From Windows Server 2012 on, a Scale-Out File Server provides
    its shares from all nodes at the same time.
  ja: >-
    ゲスト クラスターの役割がすべて Active-Passive とは限らない。Windows Server 2012 以降のスケールアウト ファイル サーバーは、すべてのノードから同時に共有を提供する。
  sources:
    - {id: scale-out-file-server, section: introduction}
  applies: {guest: ">=2012"}
  strength: optional
  certainty: stated
  conflicts_with: [guest-cluster-is-active-passive]
  checked: 2026-12-25

- id: guest-cluster-2003-not-supported
  en: >-
    The Microsoft Cluster Service (MSCS) of Windows Server 2003 or earlier is not supported inside VMs, so
    guests with these releases cannot be nodes of a guest cluster.
  ja: >-
    Windows Server 2003 以前の Microsoft Cluster Service (MSCS) は、仮想マシン内ではサポート対象外である。そのため、これらのバージョンのゲスト OS は、ゲスト
    クラスターのノードにできない。
  sources:
    - {id: guest-clustering-blog-2010, section: Windows NT Server 4.0 / Windows 2000 Server / Windows Server 2003}
    - {id: source-page, section: ゲスト・クラスタ サポート}
  applies: {guest: "<=2003"}
  strength: forbidden
  certainty: stated
  seed: [S05]
  checked: 2026-12-25

- id: guest-cluster-is-windows-failover-clustering
  en: >-
    A guest cluster uses Windows Server failover clustering (WSFC) inside the VMs, so every node needs
    Windows Server 2008 or later. For Linux and other guests, use the cluster software of that platform.
  ja: >-
    ゲスト クラスターは、仮想マシン内で構成する Windows Server フェールオーバー クラスター (WSFC) であり、全ノードに Windows Server 2008 以降が必要である。Linux などのゲスト OS
    では、その OS 用のクラスター ソフトウェアを使用する。
  sources:
    - {id: guest-clustering-blog-2010, section: Windows Server 2008 / Windows Server 2008 R2}
    - {id: learn-select-ha-options, section: Guest clustering}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: guest-cluster-needs-aware-application
  en: >-
    A guest cluster is for cluster-aware applications. Others can at best run as a generic service, script or
    application role. Protect their VMs with a host cluster instead.
  ja: >-
    ゲスト クラスターは、クラスターに対応したアプリケーション向けである。対応していないアプリケーションは、汎用サービス、汎用スクリプト、汎用アプリケーションの役割として構成できる場合もあるが、ホスト
    クラスターで仮想マシンごと保護することを推奨する。
  sources:
    - {id: learn-select-ha-options, section: "Guest clustering; Host clustering"}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: guest-nodes-on-different-hosts
  en: >-
    Run the nodes of a guest cluster on different hosts, which takes at least 2 hosts. Otherwise the failure of one host
    stops every node.
  ja: >-
    ゲスト クラスターのノードは異なるホストで稼働させるため、2 台以上のホストが必要である。すべてのノードが同じホストにあると、その障害でクラスター全体が停止する。
  sources:
    - {id: using-guest-clustering, section: Place the virtual machines on different physical hosts}
    - {id: learn-select-ha-options, section: Guest clustering}
    - {id: cluster-affinity, section: AntiAffinityClassnames}
    - {id: source-page, section: ゲスト・クラスタ 考慮点}
  strength: required
  certainty: stated
  values: {hosts: 2}
  seed: [S09]
  checked: 2026-12-25

- id: anti-affinity-class-names
  en: >-
    Set the same `AntiAffinityClassNames` value on the VMs of a guest cluster, or on others that can
    replace each other. The host cluster then tries to run them on different nodes. If no other node is available, they
    may still run on the same one (soft rule).
  ja: >-
    ゲスト クラスターのノードなど、互いに代替する仮想マシンに、同じ `AntiAffinityClassNames` の値を設定する。ホスト
    クラスターは、これらを可能な限り別々のノードで稼働させる。ただし、ほかに使用できるノードがない場合は、同じノードで稼働することもある。
  sources:
    - {id: cluster-affinity, section: AntiAffinityClassnames}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: pairs-run-on-different-hosts
  en: >-
    Run VMs that may share the load on different hosts, so that the failure of one host does not stop them together.
  ja: >-
    負荷を分担している可能性がある仮想マシンは、1 台のホストの障害で同時に停止しないように、異なるホストで稼働させる。
  sources:
    - {id: cluster-affinity, section: AntiAffinityClassnames}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Separating unrelated VMs does little harm, whereas a pair on one host loses its redundancy.
    ja: 無関係な仮想マシンを分けても支障は小さいが、ペアが同じホストにあると冗長性が失われるためである。
  checked: 2026-12-29

- id: affinity-rules-from-2022
  en: >-
    On host clusters with Windows Server 2022 or later, an affinity rule of the type DifferentNode, created with
    `New-ClusterAffinityRule`, separates VMs that must never run on the same node.
  ja: >-
    Windows Server 2022 以降のホスト クラスターでは、同じノードでの稼働を禁止する仮想マシンを、`New-ClusterAffinityRule` で作成する
    DifferentNode のアフィニティ ルールで分離する。
  sources:
    - {id: new-clusteraffinityrule, section: RuleType}
  applies: {host: ">=2022"}
  strength: recommended
  certainty: implied
  values: {from_release: "2022"}
  checked: 2026-12-25

- id: machines-join-an-affinity-rule
  en: >-
    `Add-ClusterGroupToAffinityRule` adds clustered VMs to an affinity rule.
  ja: >-
    クラスター化した仮想マシンは、`Add-ClusterGroupToAffinityRule` でアフィニティ ルールに追加する。
  sources:
    - {id: add-clustergrouptoaffinityrule, section: Description}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: affinity-rule-is-enabled
  en: >-
    `Set-ClusterAffinityRule` enables or disables an affinity rule.
  ja: >-
    アフィニティ ルールの有効と無効は、`Set-ClusterAffinityRule` で切り替える。
  sources:
    - {id: set-clusteraffinityrule, section: Description}
  strength: required
  certainty: stated
  checked: 2026-12-25
