# Guidance on the nodes of a guest cluster: hosts to spare, votes, heartbeat, validation, updates, generic roles.
- id: guest-nodes-plus-one-host
  en: >-
    Microsoft's example runs a guest cluster of 2 nodes on 3 hosts, so that the node of a failed host restarts on a host
    of its own and can take over again. For guest clusters in general this means 1 host more than nodes.
  ja: >-
    Microsoft の構成例では、2 ノードのゲスト クラスターを 3 台のホストで稼働させる。障害が発生したホストのノードが別のホストで再起動し、再び役割を引き継げるようにするためである。ほかのゲスト クラスターでも、ホストはノード数より 1 台多く必要になる。
  sources:
    - {id: using-guest-clustering, section: Deploy a guest cluster on a physical host cluster}
    - {id: sql-cluster-anti-affinity, section: Virtualize Linux-based Pacemaker clusters for SQL Server}
  strength: recommended
  certainty: implied
  values: {hosts: 3}
  checked: 2026-12-25

- id: enforced-anti-affinity-is-set-for-the-cluster
  en: >-
    `ClusterEnforcedAntiAffinity` is a property of the host cluster and applies to all `AntiAffinityClassNames` in it.
    VMs already on the same node when it is set stay there until they are taken offline and brought online
    again.
  ja: '`ClusterEnforcedAntiAffinity` はホスト クラスターのプロパティであり、クラスター内のすべての `AntiAffinityClassNames` に適用される。設定時に同じノードで稼働している仮想マシンは、いったんオフラインにして再びオンラインにするまで、別のノードに移動しない。'
  sources:
    - {id: cluster-affinity, section: "I need more; Additional comments"}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: affinity-rule-holds-always
  en: >-
    VMs with a DifferentNode affinity rule always run on different nodes, except when moved or started with
    `-IgnoreAffinityRule`. If no other node is free, expect a VM to stay off.
  ja: DifferentNode のアフィニティ ルールを設定した仮想マシンは、`-IgnoreAffinityRule` を指定して移動または起動した場合を除き、常に別々のノードで稼働する。そのため、空いているノードがない場合、仮想マシンは停止したままになると考えられる。
  sources:
    - {id: vm-affinity-rules, section: "Anti-affinity rule examples; Start-ClusterGroup"}
  applies: {host: ">=2022"}
  strength: optional
  certainty: implied
  checked: 2026-12-25

- id: guest-cluster-has-its-own-quorum
  en: >-
    Like every failover cluster, a guest cluster has its own quorum, so the witness of the host cluster does not count
    for it. With 2 nodes it needs a witness: a disk, a file share or the cloud. With three or four nodes a witness is
    strongly recommended.
  ja: >-
    ゲスト クラスターにも独自のクォーラムがあり、ホスト クラスターのクォーラム監視は利用できない。2 ノードでは、クォーラム監視 (ディスク監視、ファイル共有監視、クラウド監視のいずれか) が必須である。3 ノードと 4 ノードでも、構成することが強く推奨される。
  sources:
    - {id: understanding-quorum-2024, section: Cluster quorum recommendations; Quorum witness types}
    - {id: deploy-quorum-witness, section: Introduction}
    - {id: quorum-guide-2008, section: Requirements and recommendations for quorum configurations}
    - {id: whats-new-failover-clustering, section: Cloud Witness}
  applies: {guest: ">=2008"}
  strength: required
  certainty: implied
  values: {machines: 2}
  checked: 2026-12-25

- id: guest-witness-is-always-configured
  en: >-
    From Windows Server 2012 R2 on, Microsoft recommends a witness for every cluster. It is set with
    `Set-ClusterQuorum`. A disk witness is a shared disk of more than 512 MB that is used for nothing else.
  ja: >-
    Windows Server 2012 R2 以降では、クォーラム監視を常に構成することが推奨される。設定には `Set-ClusterQuorum` を使用する。ディスク監視には、ほかの用途に使用しない、512 MB を超える共有ディスクを使用する。
  sources:
    - {id: deploy-quorum-witness, section: introduction; Prerequisites}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: guest-witness-breaks-a-tie
  en: >-
    A cluster with an even number of voting nodes should have a witness.
  ja: >-
    投票権のあるノードが偶数のクラスターには、クォーラム監視を構成する。
  sources:
    - {id: what-is-quorum-witness, section: File share witness}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: no-disk-witness-with-s2d-in-guests
  en: >-
    A guest cluster with Storage Spaces Direct cannot use a disk witness; use a file share or cloud witness. The same
    applies if the data is on an SMB 3 share, because the nodes then share no disk.
  ja: 記憶域スペース ダイレクト (S2D) を使用するゲスト クラスターでは、ディスク監視を使用できない。ファイル共有監視またはクラウド監視を使用する。データを SMB 3 共有に置く場合も、ノード間の共有ディスクがないため同様である。
  sources:
    - {id: understanding-quorum-2024, section: Quorum witness types}
    - {id: s2d-in-virtual-machines, section: Requirements}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: guest-witness-apart-from-the-nodes
  en: >-
    Do not place the file share witness of a guest cluster on the hosts that run its nodes.
  ja: ゲスト クラスターのファイル共有監視の共有は、ノードが稼働するホストには置かない。
  sources:
    - {id: understanding-quorum-2018, section: Quorum overview}
  reasoning:
    en: >-
      If the witness and one of 2 nodes are on the same host, its failure takes 2 of the 3 votes, and the remaining node
      stops too. No page was found that says this of guest clusters.
    ja: 2 ノードの一方とクォーラム監視が同じホストにあると、そのホストの障害で 3 票のうち 2 票が失われ、残りのノードも停止する。ゲスト クラスターについてこの点を明記した文書は見つかっていない。
  strength: recommended
  certainty: judgement
  checked: 2026-11-23

- id: guest-heartbeat-loosened-before-2016
  en: >-
    In guests before Windows Server 2016, a node is considered down after 5 seconds, but a live migration can interrupt
    it for longer. Raise `SameSubnetThreshold` and `CrossSubnetThreshold` to up to 20, close to the TCP timeout. Do not
    raise them for a Scale-Out File Server, whose SMB sessions have to recover in time.
  ja: >-
    2016 より前のゲスト OS では、5 秒間応答がないとノードの停止とみなされるが、ライブ マイグレーションの中断はこれを超えることがある。`SameSubnetThreshold` と `CrossSubnetThreshold` を、TCP のタイムアウトに近い 20 まで引き上げる。スケールアウト ファイル サーバーでは、SMB セッションの回復が遅れるため、引き上げない。
  sources:
    - {id: using-guest-clustering, section: Protect against short-term network interruptions}
    - {id: same-subnet-threshold, section: SameSubnetThreshold}
  applies: {guest: "<2016"}
  strength: recommended
  certainty: implied
  values: {default_s: 5, loosened_s: 20}
  checked: 2026-12-25

- id: guest-cluster-passes-validation
  en: >-
    A guest cluster is subject to the same support requirements as a cluster of physical servers: it must pass all
    validation tests.
  ja: >-
    ゲスト クラスターのサポート要件は、物理サーバーのクラスターと同じであり、すべての検証テストに合格する必要がある。
  sources:
    - {id: using-guest-clustering, section: Support requirements}
    - {id: failover-cluster-support-policy, section: Introduction and Validation tests}
    - {id: guest-clustering-blog-2010, section: Windows Server 2008 / Windows Server 2008 R2}
    - {id: sql-virtualization-policy, section: Restrictions and Limitations}
    - {id: create-failover-cluster, section: Validate the configuration}
  applies: {guest: ">=2008"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: guest-cluster-is-validated-after-changes
  en: >-
    Run `Test-Cluster` before a cluster is created, and again after a major change such as a new node, other storage or
    another network adapter.
  ja: >-
    `Test-Cluster` は、クラスターの作成前と、ノードの追加、ストレージやネットワーク アダプターの変更などの大きな変更の後に実行する。
  sources:
    - {id: failover-cluster-support-policy, section: Introduction; Changes in Windows Server 2012 or Windows Server 2012 R2}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: guest-nodes-are-updated-by-cau
  en: >-
    From Windows Server 2012 on, Cluster-Aware Updating (CAU) can automate the updates of the nodes of a guest cluster.
    The clustered roles run on another node while one is updated.
  ja: >-
    Windows Server 2012 以降では、クラスター対応更新 (CAU) で、ゲスト クラスターのノードの更新を自動化できる。更新中のノードの役割は、別のノードで稼働する。
  sources:
    - {id: using-guest-clustering, section: introduction}
    - {id: cluster-aware-updating, section: introduction}
  applies: {guest: ">=2012"}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: guest-node-is-paused-for-updates
  en: >-
    Pause a node of a guest cluster and move its roles to another node before updating it, and resume it afterwards.
    Cluster-Aware Updating does this by itself. Moving a role can interrupt its clients briefly.
  ja: >-
    ゲスト クラスターのノードは、一時停止して役割を別のノードに移してから更新し、更新後に再開する。クラスター対応更新 (CAU) は、この操作を自動で行う。役割の移動時には、クライアントの接続が一時的に切れることがある。
  sources:
    - {id: suspend-clusternode, section: Description}
    - {id: cluster-aware-updating, section: Feature description}
  applies: {guest: ">=2012"}
  strength: recommended
  certainty: implied
  checked: 2027-01-10

- id: guest-nodes-take-no-other-updates
  en: >-
    Cluster-Aware Updating needs a firewall rule for restarts, which `Add-CauClusterRole -EnableFirewallRules` enables.
    Other automatic updates of the nodes can interrupt the service, so turn them off.
  ja: >-
    クラスター対応更新 (CAU) には再起動用のファイアウォール規則が必要であり、`Add-CauClusterRole -EnableFirewallRules` で有効にできる。ほかの方法でノードを自動更新するとサービスが中断するおそれがあるため、無効にする。
  sources:
    - {id: cluster-aware-updating-requirements, section: Enable a firewall rule to allow automatic restarts; Recommendations for applying Microsoft updates}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: updates-of-both-layers-apart
  en: >-
    Update the hosts and the nodes of a guest cluster at different times.
  ja: ホストの更新とゲスト クラスターのノードの更新は、時間帯を分けて実施する。
  sources:
    - {id: using-guest-clustering, section: introduction}
  reasoning:
    en: >-
      Each process takes out one node at a time and does not know about the other. If they run together, one guest node
      may restart while the host of the other is being drained, and the service has no standby node.
    ja: ホストとゲスト クラスターの更新は、それぞれノードを 1 台ずつ停止するが、互いに連携しない。同時に実施すると、一方のゲスト ノードの再起動と、もう一方のノードがあるホストのドレインが重なり、待機ノードがなくなるおそれがある。
  strength: recommended
  certainty: judgement
  checked: 2026-11-23

- id: generic-roles-see-little
  en: >-
    A generic application or service role only checks whether the process is running. If it hangs, it still counts as
    online and is neither restarted nor failed over. A generic script can check more, depending on the script.
  ja: 汎用アプリケーションと汎用サービスの役割は、プロセスが稼働しているかどうかだけを確認する。アプリケーションが応答しなくなってもオンラインとみなされ、再起動もフェールオーバーも行われない。汎用スクリプトでは、スクリプトの内容に応じて、より詳しく確認できる。
  sources:
    - {id: generic-roles-2012r2, section: table of roles}
    - {id: generic-services-and-applications, section: Generic Application}
    - {id: add-clustergenericscriptrole, section: Description}
  strength: optional
  certainty: implied
  checked: 2026-12-25

- id: generic-roles-ask-three-things
  en: >-
    To run as a generic role, an application must have a configurable data location, use TCP/IP with its clients, and
    have clients that reconnect after an interruption. It is installed on a cluster disk, or under the same path on
    every node.
  ja: >-
    汎用の役割として稼働させるアプリケーションは、データの保存場所を指定でき、クライアントと TCP/IP で通信し、クライアントが切断後に再接続できる必要がある。クラスター ディスクにインストールするか、全ノードの同じパスにインストールする。
  sources:
    - {id: generic-application-resource-2003, section: When to use the Generic Application resource type}
    - {id: generic-services-and-applications, section: Basic requirements for a service or application in a failover cluster environment}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: generic-roles-are-added-by-cmdlet
  en: >-
    `Add-ClusterGenericServiceRole`, `Add-ClusterGenericApplicationRole` and `Add-ClusterGenericScriptRole` make a
    service, an application or an application controlled by a script a clustered role.
  ja: >-
    `Add-ClusterGenericServiceRole`、`Add-ClusterGenericApplicationRole`、`Add-ClusterGenericScriptRole` は、それぞれサービス、アプリケーション、スクリプトで制御するアプリケーションを、クラスターの役割にする。
  sources:
    - {id: failover-clusters-module, section: FailoverClusters Cmdlets}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: generic-role-is-tried-out
  en: >-
    Test a failover of a generic role, and ask the vendor of the application whether it is supported.
  ja: >-
    汎用の役割では、フェールオーバーをテストし、サポートの可否をアプリケーションのベンダーに確認する。
  sources:
    - {id: generic-roles-2012r2, section: introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The application was not designed for a cluster, so only a test shows whether it survives a failover, and only its
      vendor can promise support.
    ja: >-
      クラスター用に設計されていないアプリケーションでは、フェールオーバーできるかどうかはテストでしか分からず、サポートの可否もベンダーにしか判断できないためである。
  checked: 2026-12-25

- id: machine-role-not-in-a-guest-cluster
  en: >-
    According to the guide for Windows Server 2012 R2, a guest cluster cannot have VMs as clustered roles.
    To protect a workload as a whole VM, use a cluster of physical hosts. Nested virtualization, available
    from 2016 on, is not considered here.
  ja: Windows Server 2012 R2 の移行ガイドによれば、ゲスト クラスターでは、仮想マシンをクラスターの役割にできない。仮想マシン単位で保護するには、物理ホストのクラスターを使用する。2016 以降の入れ子になった仮想化は、判定の対象としていない。
  sources:
    - {id: migrate-cluster-roles-2012r2, section: Shared VHDX guest clusters}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: sql-nodes-may-be-live-migrated
  en: >-
    Live migration on Hyper-V is supported for SQL Server. No statement excludes failover cluster instances (FCI), so
    they are assumed to be included.
  ja: >-
    SQL Server の仮想マシンでは、Hyper-V のライブ マイグレーションがサポートされる。フェールオーバー クラスター インスタンス (FCI) を除外する記述はないため、対象に含まれるとみなす。
  sources:
    - {id: sql-virtualization-policy, section: "Frequently asked questions, Q5"}
  applies: {host: ">=2008R2", product: {sql-server: ">=2008"}}
  strength: optional
  certainty: implied
  checked: 2026-12-25
