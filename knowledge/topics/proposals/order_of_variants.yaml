- id: requirements-before-effort
  en: >-
    Among several designs, the one that meets more of the requirements comes first, regardless of the effort to build
    and operate it.
  ja: 複数の設計案がある場合は、構築や運用の手間にかかわらず、要件をより多く満たす案を優先する。
  sources:
    - {id: failover-cluster-topologies, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft names recovery objectives, infrastructure and budget as criteria for choosing a topology, without
      ranking them. Requirements are what the customer has asked for, so effort and cost are compared only between
      designs that meet the same requirements.
    ja: Microsoft は、構成を選ぶ基準として復旧目標、設備、予算などを挙げているが、優先順位は示していない。要件は顧客が求める条件であるため、手間と費用は、満たす要件が同じ案の間でだけ比較する。
  checked: 2026-12-19

- id: restart-by-itself-before-by-hand
  en: >-
    A design in which VMs restart automatically after a host failure comes before one in which they
    do not. A site gives that up only if the restart costs over 20 % more, and if either all its
    systems fail over automatically or it is small and a manual failover meets its specified
    recovery targets.
  ja: ホストの障害後に仮想マシンが自動で再起動する案を、再起動しない案よりも優先する。ただし、すべてのシステムが自動で切り替わるサイトと、指定された復旧目標を手動フェールオーバーで満たせる小規模なサイトでは、自動再起動のための費用の増加が 20 % を超える場合に限り、再起動しない案を優先する。
  sources:
    - {id: replication-overview, section: Failover and recovery}
    - {id: hyper-v-network-recommendations, section: Cluster traffic}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Hosts fail at night too. Hyper-V Replica then waits for an operator, and changes since the last replication are
      lost. Where a partner takes over nobody waits, but the redundancy is gone until the host is back.
    ja: ホストの障害は夜間にも発生する。Hyper-V レプリカでは、担当者が操作するまで復旧せず、最後のレプリケーション以降の更新も失われる。残るサーバーが引き継ぐ構成では操作を待つ必要はないが、ホストが復旧するまで冗長性が低下する。
  values: {premium_percent: 20}
  checked: 2026-12-26

- id: recovery-site-is-sized-for-its-role
  en: >-
    A site that only keeps copies of up to 50 VMs gets 1 or 2 standalone hosts if they can run them all.
    A larger one gets a cluster.
  ja: 50 台までの仮想マシンの複製だけを置くサイトは、すべての複製を稼働できる場合、1 台または 2 台のスタンドアロン ホストで構成する。それより規模が大きい場合は、クラスターを構成する。
  sources:
    - {id: replication-overview, section: How Hyper-V Replica works}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Hyper-V Replica needs no cluster at the receiving end, and the loss of a host there stops no service. With more
      hosts, assigning each replica to one of them by hand becomes impractical.
    ja: Hyper-V レプリカの複製先にクラスターは必須ではなく、複製先のホストが故障してもサービスは停止しない。ただし、ホストが増えると、レプリカを手作業で各ホストに割り当てる運用は難しくなる。
  values: {hosts: 1, most_hosts: 2, machines: 50}
  checked: 2026-12-25

- id: branch-chooses-its-own-storage
  en: >-
    Beside a larger site, a small one that needs a cluster and has up to 20000 GB of disks gets Storage Spaces Direct
    where that is supported, whatever storage the larger one gets.
  ja: 大きなサイトと並ぶ小規模サイトにクラスターが必要な場合、ディスクの合計が 20000 GB 以下であれば、大きなサイトのストレージ方式によらず、サポートされる限り S2D を提案する。
  sources:
    - {id: s2d-overview, section: Deployment options}
  strength: recommended
  certainty: judgement
  reasoning:
    en: The drive bays of the smallest cluster hold that much, so a storage system would only add equipment.
    ja: この容量は最小構成のクラスターの内蔵ドライブに収まり、ストレージ装置を置いても機器が増えるだけである。
  values: {disk_gb: 20000}
  checked: 2026-12-25

- id: small-estate-starts-with-two-hosts
  en: >-
    For a site of up to 12 VMs with up to 256 GB of memory in all, Storage Spaces Direct is proposed from 2 hosts,
    with a witness.
  ja: サイトの仮想マシンが 12 台以下で、メモリの合計が 256 GB 以下の場合は、ホスト 2 台とクォーラム監視からなる S2D を最小構成として提案する。
  sources:
    - {id: s2d-overview, section: Deployment options}
  applies: {host: ">=2019"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      One ordinary server carries that load, and nested resiliency protects the data while the other is down. A third
      host with its licences would stand idle.
    ja: この規模の負荷は一般的なサーバー 1 台で処理でき、もう 1 台の停止中も入れ子の回復性でデータを保護できる。3 台目のホストとそのライセンスは過剰になる。
  values: {hosts: 2, machines: 12, memory_gb: 256}
  checked: 2026-12-25

- id: tiny-site-takes-an-ordinary-switch
  en: >-
    Standalone hosts for up to 6 VMs with 128 GB of memory and 4000 GB of disks in all get ports of
    1000 Mbps. They share one switch if every system may be down for 8 hours.
  ja: 仮想マシンが 6 台以下で、メモリの合計が 128 GB 以下、ディスクの合計が 4000 GB 以下のスタンドアロン ホストには、1000 Mbps のポートを提案する。すべてのシステムが 8 時間の停止を許容できる場合、スイッチは 1 台とする。
  sources:
    - {id: windows-server-minimum-hardware, section: Network}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Windows Server asks for gigabit Ethernet. These hosts have no storage traffic, and that much data is copied in a
      night. An ordinary switch can be replaced within a working day.
    ja: Windows Server の最小要件はギガビット イーサネットである。これらのホストにはストレージの通信がなく、この程度のデータは一晩でコピーできる。一般的なスイッチは 1 営業日以内に交換できる。
  values: {machines: 6, memory_gb: 128, disk_gb: 4000, mbps: 1000, outage_hours: 8}
  checked: 2026-12-28

- id: large-estate-keeps-two-spare-hosts
  en: >-
    A site with more than 1000 VMs, or more than 12000 GB of memory for them, gets 2 spare hosts in each
    cluster.
  ja: 仮想マシンが 1000 台を超えるサイト、またはそのメモリの合計が 12000 GB を超えるサイトでは、クラスターごとに予備のホストを 2 台確保する。
  sources:
    - {id: hyper-v-scalability, section: Failover Clusters and Hyper-V}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Patching that many hosts one by one occupies a single spare for a long time, and a failure meanwhile would leave
      many VMs without a host. The thresholds are ours.
    ja: 多数のホストを 1 台ずつ更新すると、予備の 1 台が長時間使用中になる。その間に障害が起きると、多くの仮想マシンが再起動できない。しきい値は本ツールの判断である。
  values: {machines: 1000, memory_gb: 12000, spare_hosts: 2}
  checked: 2026-12-28

- id: one-cluster-before-two
  en: >-
    One cluster with all hosts of a site comes before two smaller clusters.
  ja: 拠点の全ホストで 1 つのクラスターを構成する案を、2 つのクラスターに分ける案よりも優先する。
  sources:
    - {id: failover-cluster-topologies, section: Topology comparison}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      According to Microsoft, several clusters are more complex to deploy than one. Each cluster also needs its own
      spare host, and VMs cannot restart in the other cluster.
    ja: Microsoft によれば、複数のクラスターは、1 つのクラスターよりも展開が複雑である。また、クラスターごとに予備のホストが必要になり、仮想マシンはもう一方のクラスターでは再起動できない。
  checked: 2026-12-19

- id: fewer-kinds-of-equipment-first
  en: >-
    Where neither is clearly cheaper, the design with fewer types of equipment to buy and operate comes first, then the one
    with fewer hosts.
  ja: 費用に明確な差がない場合は、購入、運用する機器の種類が少ない案を優先する。それも同じ場合は、ホストの台数が少ない案を優先する。
  sources:
    - {id: failover-cluster-topologies, section: Understanding fault domains}
    - {id: s2d-overview, section: Deployment options}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      According to Microsoft, more fault domains mean more cost and complexity, and in small and medium environments
      hosts with their own storage save hardware. Each type of equipment also needs maintenance and updates. If there is
      already a storage array, enter it in the answers and it is used.
    ja: Microsoft によれば、障害ドメインが増えると費用と複雑さが増す。また、中小規模の環境では、ホストのドライブをストレージとして使用するとハードウェアの費用を抑えられる。機器の種類が増えると、保守と更新の手間も増える。既存のストレージ装置がある場合は、回答に含めると、それを使用する案になる。
  checked: 2026-12-26

- id: fewer-risks-first
  en: Among designs with the same equipment, the one with fewer warnings comes first.
  ja: 必要な機器が同じ場合は、警告の少ない案を優先する。
  sources:
    - {id: failover-cluster-topologies, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: A warning is a risk that has to be managed for as long as the design is in use.
    ja: 警告は、その設計で運用する間、管理し続ける必要のあるリスクである。
  checked: 2026-12-19

- id: s2d-is-run-by-the-team-of-the-hosts
  en: >-
    With Storage Spaces Direct the team that runs the hosts also runs the storage. It replaces drives and restarts hosts
    one at a time, after checking that the volumes are synchronized again.
  ja: S2D では、ホストの運用担当者がストレージも管理する。ドライブを交換するほか、ホストを再起動するときは、ボリュームの再同期の完了を確認しながら 1 台ずつ行う。
  sources:
    - {id: s2d-maintain-servers, section: Waiting for storage to resync}
  strength: optional
  certainty: implied
  checked: 2026-12-25

- id: san-is-run-beside-the-hosts
  en: >-
    A storage array has to be managed in addition to the hosts, with its own maintenance contract, updates, zoning or
    path configuration, and someone who knows the product.
  ja: ストレージ装置には、ホストとは別の運用が必要である。保守契約、ファームウェアの更新、ゾーニングやパスの設定があり、装置に詳しい担当者も必要になる。
  sources:
    - {id: clustering-requirements, section: Guidelines for deploying storage area networks with failover clusters}
  strength: optional
  certainty: implied
  checked: 2026-12-25

- id: replica-is-failed-over-by-hand
  en: >-
    Standalone hosts replicate their VMs to another host. After a failure an operator has to
    decide on the failover, start the replicas and later fail back.
  ja: スタンドアロン ホストでは、仮想マシンを別のホストにレプリケートする。障害時には、担当者がフェールオーバーを判断してレプリカを起動し、復旧後に切り戻す。
  sources:
    - {id: replication-overview, section: Failover and recovery}
  strength: optional
  certainty: implied
  checked: 2026-12-25

- id: servers-are-licensed-by-core
  en: >-
    From Windows Server 2016 on, servers are licensed by physical core, with at least 8 cores per processor and 16 cores
    per server.
  ja: Windows Server 2016 以降のライセンスは、物理コア数に基づく。最小は、プロセッサあたり 8 コア、サーバーあたり 16 コアである。
  sources:
    - {id: wiki-server-license, section: サーバ・ライセンス}
  applies: {host: ">=2016"}
  strength: required
  certainty: unconfirmed
  values: {cores: 16, cores_of_a_processor: 8}
  checked: 2026-12-25
