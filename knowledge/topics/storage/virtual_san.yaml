# Other vendors' virtual SANs. Only the openings of the vendors' pages were read.
- id: virtual-san-on-two-or-three-hosts
  en: >-
    A virtual SAN, such as StarWind Virtual SAN, StorMagic SvSAN or DataCore SANsymphony, mirrors the local disks of
    the hosts and needs no storage system. Each copy takes a host of its own. It is judged on at most 3 hosts in one
    location.
  ja: StarWind Virtual SAN、StorMagic SvSAN、DataCore SANsymphony などの仮想 SAN は、ホストの内蔵ディスクをミラーするため、ストレージ装置が不要である。コピーごとに別のホストが必要である。判定の対象は、1 か所に置いた 3 台までのホストである。
  sources: [{id: stormagic-svsan-faq, section: General questions}]
  strength: optional
  certainty: judgement
  reasoning:
    en: The vendors' designs that we found are for such small clusters. No limit on latency or on larger layouts was confirmed.
    ja: 確認できたベンダーの構成例は、この規模のクラスターである。遅延の上限や、より大きな構成については確認できていない。
  values: {most_hosts: 3}
  checked: 2026-12-29

- id: virtual-san-is-the-vendors
  en: >-
    The vendor of a virtual SAN sets its supported releases and hardware, its links for mirroring, the processors and
    memory of its appliance on each host, and its licences.
  ja: 仮想 SAN の対応バージョンとハードウェア、ミラー用の回線、各ホストのアプライアンスに必要なプロセッサとメモリ、ライセンスは、ベンダーの定めによる。
  sources: [{id: stormagic-svsan-faq, section: General questions}]
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft does not document these products, and they differ.
    ja: Microsoft の資料には記載がなく、製品ごとに異なるためである。
  checked: 2026-12-29

- id: virtual-san-needs-its-arbiter-outside
  en: >-
    A virtual SAN with two copies needs its arbiter outside the hosts that hold them. Otherwise one host takes a copy
    and the arbiter with it, and the volumes stop although the cluster has its majority.
  ja: コピー数が 2 の仮想 SAN では、アービターを、コピーを保持するホストの外部に置く。同じホストに置くと、そのホストの障害でコピーとアービターを同時に失い、クラスターがクォーラムを維持していてもボリュームが停止する。
  sources: [{id: stormagic-witness, section: The StorMagic SvSAN Witness}]
  strength: recommended
  certainty: judgement
  reasoning:
    en: StorMagic keeps its arbiter apart from the nodes. One vote of three is no majority.
    ja: StorMagic は、アービターをノードとは別に置くとしている。3 票のうち 1 票では、過半数にならないためである。
  checked: 2026-12-29

- id: virtual-san-without-arbiter-may-split
  en: >-
    With heartbeat links in place of an arbiter, a virtual SAN goes on with one host. If all links between the hosts
    fail at once, both may go on writing, and the copies diverge.
  ja: アービターの代わりにハートビートを使用する仮想 SAN は、ホスト 1 台でも稼働を継続する。ホスト間のすべての回線が同時に切れると、両方のホストが書き込みを続け、コピーの内容が食い違うおそれがある。
  sources: [{id: starwind-heartbeat, section: Heartbeat Failover Strategy}]
  strength: discouraged
  certainty: implied
  checked: 2026-12-29
