# Guidance on the size of new hosts and on dividing a site into clusters.
- id: host-keeps-memory-for-itself
  en: >-
    Keep 8 GB and 6 % of the installed memory for the host itself. The rest is for VMs. Storage Spaces Direct on hard
    disks takes another 4 GB for each TB of cache, which is planned at 10 % of their capacity.
  ja: 搭載メモリの 6 % に 8 GB を加えた容量をホスト自身のために確保し、残りを仮想マシンに割り当てる。HDD を使用する S2D では、キャッシュを HDD の容量の 10 % と見込み、その 1 TB あたり 4 GB をさらに確保する。
  sources:
    - {id: s2d-hardware, section: Memory}
    - {id: choose-drives, section: Cache}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Windows Server needs memory besides that of the VMs, and more with each VM. The amount is our
      allowance. The figures for the cache are Microsoft's.
    ja: 仮想マシンのメモリとは別に Windows Server 自身のメモリが必要で、その量は仮想マシンの数とともに増える。この値は本ツールの見込みであり、キャッシュに関する値は Microsoft が示すものである。
  values: {gb: 8, percent: 6, cache_percent: 10, gb_per_cache_tb: 4}
  checked: 2026-12-25

- id: site-is-divided-into-clusters
  en: >-
    Build clusters of up to 16 hosts, each with its own spare capacity. Keep a DMZ on separate hosts, and databases too
    where that saves licences or cores.
  ja: 1 クラスターのホストは 16 台までとし、クラスターごとに予備の容量を確保する。DMZ は別のホストに分ける。データベースも、ライセンスやコア数を減らせる場合は分ける。
  sources:
    - {id: s2d-hardware, section: Server requirements}
    - {id: hyper-v-scalability, section: Failover Clusters and Hyper-V}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft allows 64 nodes, and 16 with Storage Spaces Direct. A smaller cluster is patched sooner, and a fault of
      the cluster itself stops fewer VMs. The separation is our planning practice, not a support condition.
    ja: Microsoft が示す上限は 64 ノード (記憶域スペース ダイレクトでは 16 ノード) である。クラスターが小さいほど更新作業は短く、クラスター自体の障害で停止する仮想マシンも少ない。用途による分離は設計上の判断であり、サポートの条件ではない。
  values: {most_hosts: 16}
  checked: 2026-12-25

- id: no-cluster-for-one-passive-machine
  en: >-
    A single passive VM of Exchange or Skype for Business gets 1 standalone host of its own, unless it costs less
    to apply the product's limit on vCPUs per core to the cluster of the other VMs.
  ja: Exchange や Skype for Business の待機系の仮想マシンが 1 台だけの場合は、専用のスタンドアロン ホストに配置する。ただし、コアあたりの vCPU 数の制限をほかの仮想マシンのクラスター全体に適用するほうが安い場合を除く。
  sources:
    - {id: failover-cluster-topologies, section: Topology comparison}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      A further cluster has to be built, patched and monitored, and its spare host would protect a VM that is itself a
      spare.
    ja: クラスターを増やすと構築、更新、監視の手間が増え、しかもその予備のホストは待機系を保護するだけになる。
  values: {hosts: 1}
  checked: 2026-12-30

- id: test-systems-form-the-boundary
  en: >-
    Where a site needs several clusters anyway, its test systems get their own, unless that takes a further cluster or
    costs over 20 % more. Domain controllers are spread over the general clusters and those of the test systems.
  ja: 複数のクラスターが必要なサイトでは、検証用のシステムを専用のクラスターに分ける。ただし、クラスターの数が増える場合と、費用が 20 % を超えて増える場合を除く。ドメイン コントローラーは、汎用と検証用のクラスターに分散して配置する。
  sources:
    - {id: failover-cluster-topologies, section: Topology comparison}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Updates can then be tried on the test cluster first, and tests take no capacity from production. A fault of one
      cluster leaves a domain controller running. The threshold is ours.
    ja: 更新プログラムを先に検証用のクラスターで試すことができ、検証の負荷は本番環境に影響しない。1 つのクラスターに障害が起きても、ドメイン コントローラーが残る。しきい値は本ツールの判断である。
  values: {percent: 20}
  checked: 2026-12-30

- id: near-sites-form-one-cluster
  en: >-
    Two planned sites become one stretched cluster if only that meets the requirements. The round
    trip and a witness at a third location have to be specified, and a specified WAN link has at
    least 1000 Mbps.
  ja: 新設する 2 つのサイトは、ほかに要件を満たす構成がなければ、1 つのストレッチ クラスターに統合する。往復遅延と第 3 の拠点のクォーラム監視が回答されており、回線の帯域は、指定がある場合 1000 Mbps 以上であることを条件とする。
  sources:
    - {id: failover-cluster-topologies, section: Topology comparison}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Between separate clusters an operator has to fail over. Every write crosses the WAN link; its minimum is ours.
    ja: 別々のクラスターの間では、運用者による切り替えが必要になる。すべての書き込みが回線を通るため、本ツールの判断で帯域の下限を定める。
  values: {mbps: 1000}
  checked: 2026-12-30
