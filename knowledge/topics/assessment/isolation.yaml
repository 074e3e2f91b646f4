# What a site needs in order to keep running while its lines are down.

- id: isolated-site-needs-a-controller
  en: >-
    A location whose users have to sign in while the WAN link is down needs a domain controller of its own.
  ja: >-
    WAN 回線の停止中もサインインが必要な拠点には、その拠点にドメイン コントローラーを配置する。
  sources:
    - {id: regional-controller-placement, section: WAN link availability}
  strength: recommended
  certainty: stated
  checked: 2026-12-26

- id: isolated-site-keeps-only-its-own-votes
  en: >-
    A site that is cut off keeps only the votes located there. A cloud witness or a share at another
    site is lost with the WAN link, and a cluster of two nodes may then stop when one of them fails.
  ja: >-
    孤立したサイトに残るのは、サイト内の票だけである。クラウド監視や別のサイトの共有は回線とともに使えなくなるため、2 ノードのクラスターは、さらに 1 台が故障すると停止するおそれがある。
  sources:
    - {id: understanding-quorum-2024, section: How cluster quorum works}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: A vote counts only while the nodes can reach it, and a WAN link can be down for days.
    ja: 票はノードから到達できる間だけ有効であり、回線の障害は数日続くこともあるためである。
  checked: 2026-12-26

- id: isolated-site-runs-on-what-it-has
  en: >-
    While a site is cut off, its VMs keep running, but whatever runs only at another site is out of reach.
  ja: >-
    サイトの孤立中も、そのサイトの仮想マシンは稼働を続ける。ただし、別のサイトでしか稼働していないシステムは利用できない。
  sources:
    - {id: regional-controller-placement, section: WAN link availability}
  strength: recommended
  certainty: judgement
  reasoning:
    en: What the page says of domain controllers holds for every service that is reached over the WAN link.
    ja: ドメイン コントローラーについての記述は、回線を経由して利用するすべてのサービスに当てはまるためである。
  checked: 2026-12-26
