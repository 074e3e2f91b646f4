# Guidance on a host cluster in two places: what it survives, and what it takes beside replicated storage.
- id: stretched-cluster-survives-a-place
  en: >-
    A cluster restarts the VMs of a lost location automatically only if it is stretched, with hosts and
    storage in both locations.
  ja: >-
    停止した場所の仮想マシンをクラスターが自動的に再起動できるのは、ホストとストレージを 2 か所に配置したストレッチ クラスターの場合だけである。
  sources:
    - {id: failover-cluster-topologies, section: Stretch cluster}
    - {id: storage-replica-faq, section: Should I use a stretch cluster or cluster-to-cluster replication}
  strength: recommended
  certainty: implied
  checked: 2026-12-25

- id: one-place-of-two-is-survived
  en: >-
    A cluster in two locations survives the loss of one of them. It does not survive events that hit
    both, such as a flood, an earthquake or an error that is replicated. For these you need a
    replica further away and a backup.
  ja: 2 か所にまたがるクラスターは、一方の場所の停止に耐えられる。水害や地震で両方の場所が停止する場合や、誤操作の結果がレプリケートされる場合には対応できない。そのためには、さらに離れた場所への複製とバックアップが必要である。
  sources:
    - {id: failover-cluster-topologies, section: Understanding fault domains}
  strength: optional
  certainty: judgement
  reasoning:
    en: >-
      The Microsoft page says for each topology which fault domain it can lose. That one event can hit both locations,
      and that replication also copies errors, is our conclusion.
    ja: Microsoft の文書は、構成ごとに、どの障害ドメインの停止に耐えられるかを示している。両方の場所が同時に被災する場合と、誤操作がレプリケートされる場合の扱いは、本書の判断である。
  checked: 2026-11-22

- id: storage-stands-in-both-places
  en: >-
    Each location of a stretched cluster needs its own storage, with replication between the two. If all storage is in
    one location, losing that location stops the whole cluster, wherever the hosts are.
  ja: ストレッチ クラスターでは、それぞれの場所にストレージを用意し、相互にレプリケートする必要がある。ストレージが一方の場所だけにあると、その場所が停止したときに、もう一方の場所にホストがあってもクラスター全体が停止する。
  sources:
    - {id: failover-cluster-topologies, section: Stretch cluster}
    - {id: storage-replica-overview, section: Supported configurations}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: places-are-sites-of-the-cluster
  en: >-
    From Windows Server 2016 on, define the two locations as sites in the cluster, a kind of fault domain. Make the one
    that is to own the source storage and the VMs the preferred site.
  ja: Windows Server 2016 以降では、2 か所をそれぞれサイト (障害ドメインの一種) としてクラスターに定義する。複製元のストレージと仮想マシンを置く側を、優先サイトに指定する。
  sources:
    - {id: stretch-cluster-shared-storage, section: Configure a Hyper-V Failover Cluster or File Server cluster}
    - {id: fault-domains, section: Benefits}
  applies: {host: ">=2016"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: two-hosts-in-each-place
  en: >-
    A stretched cluster can have one host in each location, but then every host failure moves the VMs to
    the other location. With two hosts in each location, 4 in all, they can fail over within the location.
  ja: ストレッチ クラスターは、それぞれの場所にホストが 1 台ずつでも構成できる。ただし、ホストに障害が発生するたびに、仮想マシンがもう一方の場所へフェールオーバーする。場所ごとに 2 台、計 4 台以上あれば、同じ場所のホストにフェールオーバーできる。
  sources:
    - {id: stretch-cluster-shared-storage, section: Introduction}
  strength: recommended
  certainty: implied
  values: {hosts: 4}
  checked: 2026-12-25

- id: addresses-in-both-places
  en: >-
    If the two locations have different subnets, a VM needs an IP address that works in the other location
    after a failover: through DHCP, a script, or network devices that hide the change. Unlike Hyper-V Replica, a
    stretched cluster does not set one.
  ja: 2 か所のサブネットが異なる場合、フェールオーバー後の仮想マシンには、移動先で通信できる IP アドレスが必要である。DHCP、スクリプト、またはアドレスの違いを吸収するネットワーク機器で対応する。Hyper-V レプリカとは異なり、ストレッチ クラスターには IP アドレスを切り替える機能がない。
  sources:
    - {id: stretched-clusters-azure-stack-hci, section: Guest IP failover considerations}
  strength: recommended
  certainty: implied
  checked: 2026-12-25

- id: own-copies-in-both-places
  en: >-
    A product that replicates its own data survives the loss of a location if it has servers in both locations and the
    remaining servers have a majority of the votes. If the product uses a witness, put it in a third location.
  ja: 自身でデータを複製する製品は、2 か所にサーバーを配置し、残ったサーバーが過半数の票を持つようにすれば、一方の場所の停止に耐えられる。クォーラム監視を使用する製品では、3 番目の場所にクォーラム監視を置く。
  sources:
    - {id: failover-cluster-topologies, section: Multi-cluster topology}
    - {id: fault-domains, section: Benefits}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft lists replication by the application between sites as one of the topologies and says that copies belong
      in different fault domains. That this also works within one host cluster in two locations is our conclusion.
    ja: Microsoft の文書は、アプリケーションによるサイト間のレプリケーションを構成の 1 つに挙げ、コピーを別々の障害ドメインに置くよう求めている。2 か所にまたがる 1 つのホスト クラスターでも同じ構成が可能であるとするのは、本書の判断である。
  checked: 2026-11-22

- id: lost-place-is-noticed-in-20-seconds
  en: >-
    From Windows Server 2016 on, a node in another subnet or another site counts as down after 20 seconds without a
    heartbeat, one in the same subnet after 10. `CrossSubnetThreshold` and `CrossSiteThreshold` change that.
  ja: Windows Server 2016 以降では、別のサブネットまたは別のサイトのノードからのハートビートが 20 秒間途絶えると停止とみなす。同じサブネットでは 10 秒である。`CrossSubnetThreshold` と `CrossSiteThreshold` で変更できる。
  sources:
    - {id: latency-settings-2016, section: Answer}
    - {id: tune-heartbeat-thresholds, section: Cause}
  applies: {host: ">=2016"}
  strength: optional
  certainty: unconfirmed
  values: {seconds: 20}
  checked: 2026-12-25
