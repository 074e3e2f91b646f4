# Guidance on the pattern of the networks: a network of its own for each kind of traffic, or ports that several share.
- id: separate-networks
  en: >-
    Isolating each kind of traffic on its own network keeps performance steady and improves security: a live migration,
    for example, cannot crowd out other traffic.
  ja: >-
    通信の種類ごとにネットワークを分けると、ライブ マイグレーションなどがほかの通信を圧迫せず、性能が安定し、セキュリティも向上する。
  sources:
    - {id: hyper-v-network-recommendations, section: How to isolate the network traffic on a Hyper-V cluster}
    - {id: live-migration-networks-2008r2, section: Network configuration}
    - {id: source-page, section: ネットワーク種別の比較}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: workable-network-plan-is-kept
  en: >-
    Networks that are planned on ports of their own stay apart if the hosts have those ports; a shared switch would
    join them.
  ja: 専用のポートで計画したネットワークは、ホストに必要なポートがあれば計画どおり分離し、共用の仮想スイッチにはまとめない。
  sources:
    - {id: hyper-v-network-recommendations, section: How to isolate the network traffic on a Hyper-V cluster}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft describes both separate and converged networks, so neither is a reason to replace a plan that works.
    ja: Microsoft は、ネットワークを分離する構成と統合する構成の両方を説明している。成立する計画を置き換える理由はない。
  checked: 2026-12-26

- id: networks-in-operation-are-judged-as-found
  en: >-
    The networks of existing hosts are judged as they are described, and not as they would best be built.
  ja: 稼働中のホストのネットワークは、推奨構成に置き換えず、現状の構成のまま判定する。
  sources:
    - {id: hyper-v-network-recommendations, section: How to isolate the network traffic on a Hyper-V cluster}
  strength: recommended
  certainty: judgement
  reasoning:
    en: A team that does not exist protects nothing, so a result that counts on it would be false.
    ja: 存在しないチーミングは障害対策にならず、それを前提とした判定は誤りになる。
  checked: 2026-12-30

- id: networks-short-of-adapters
  en: >-
    If a host has fewer than two adapters for each network, some networks depend on a single adapter or share adapters
    with others. A shared virtual switch needs two adapters, and so does each iSCSI network.
  ja: ネットワークごとに NIC を 2 ポート確保できないと、1 ポートに依存するネットワークや、ポートを共用するネットワークが生じる。共用の仮想スイッチにも、iSCSI 用の各ネットワークにも、それぞれ 2 ポートが必要である。
  sources:
    - {id: clustering-requirements, section: Network adapters and cables}
    - {id: hyper-v-network-recommendations, section: How to isolate the network traffic on a Hyper-V cluster}
  strength: discouraged
  certainty: implied
  checked: 2026-12-25

- id: converged-networking-needs-2012
  en: >-
    A converged network, which routes several kinds of traffic through one virtual switch, needs Windows Server 2012 or
    later.
  ja: 複数の種類の通信を 1 つの仮想スイッチに集約するコンバージド ネットワークには、Windows Server 2012 以降が必要である。
  sources:
    - {id: plan-hyper-v-networking, section: Hyper-V networking and related technologies}
    - {id: teaming-user-guide-2016, section: NIC Teaming}
    - {id: hyper-v-network-recommendations, section: Example of converged networking}
  strength: required
  certainty: implied
  values: {from_release: "2012"}
  checked: 2026-12-25

- id: converged-from-10-gbps
  en: >-
    Adapters of 10 Gbps or more are suitable for sharing among several kinds of traffic. Microsoft's example of a
    converged network has two 10 Gbps adapters in one virtual switch.
  ja: 10 Gbps 以上の NIC は、複数の種類の通信で共用できる。Microsoft のコンバージド ネットワークの例では、1 つの仮想スイッチに 10 Gbps の NIC を 2 枚割り当てている。
  sources:
    - {id: hyper-v-network-recommendations, section: Example of converged networking}
    - {id: azure-local-host-networks, section: Traffic bandwidth allocation}
  applies: {host: ">=2012"}
  strength: recommended
  certainty: implied
  checked: 2026-12-25

- id: not-converged-below-10-gbps
  en: >-
    Do not share adapters of less than 10 Gbps or of unknown speed: one live migration can use the whole bandwidth of a
    slow adapter.
  ja: 10 Gbps 未満の NIC や、速度が不明な NIC の共用は推奨しない。低速な NIC では、1 回のライブ マイグレーションが帯域幅を使い切ることがある。
  sources:
    - {id: hyper-v-network-recommendations, section: Example of converged networking}
    - {id: hyper-v-network-recommendations, section: Live migration traffic}
  applies: {host: ">=2012"}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: >-
      No Microsoft page forbids slower adapters, but all its examples use 10 Gbps or more. A single connection uses only
      one adapter of a team, and 10 percent of 1 Gbps is little for the heartbeat and CSV.
    ja: 10 Gbps 未満の NIC の共用を禁止する文書はないが、Microsoft の例はすべて 10 Gbps 以上である。チーミングしても、1 つの接続が使用できるのは NIC 1 枚分の帯域幅である。1 Gbps の 10 % では、ハートビートと CSV の通信に不足するおそれがある。
  checked: 2026-11-22

- id: rdma-not-under-the-switch-before-2016
  en: >-
    Before Windows Server 2016, adapters assigned to a virtual switch cannot use RDMA. A converged network therefore has
    no RDMA there.
  ja: Windows Server 2016 より前のバージョンでは、仮想スイッチに割り当てた NIC で RDMA を使用できない。そのため、コンバージド ネットワークでは RDMA を使用できない。
  sources:
    - {id: plan-hyper-v-networking, section: Hyper-V networking and related technologies}
    - {id: switch-embedded-teaming, section: Configuring RDMA Interfaces with Hyper-V}
  applies: {host: "2012..2012R2"}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: s2d-on-a-set-switch
  en: >-
    For Storage Spaces Direct Microsoft recommends Switch Embedded Teaming (SET). All traffic, including RDMA, uses the
    same ports, so fewer ports are needed.
  ja: Microsoft は、記憶域スペース ダイレクトにスイッチ埋め込みチーミング (SET) を推奨している。RDMA を含むすべての通信が同じポートを使用するため、必要な NIC が少なくなる。
  sources:
    - {id: deploy-s2d, section: "Step 2: Configure the network"}
  applies: {host: ">=2016"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: storage-ports-beside-the-switch
  en: >-
    On ports of their own, storage, cluster and live migration traffic do not compete with management and VMs, which
    share two teamed ports.
  ja: ストレージ、クラスター、ライブ マイグレーションの通信に専用のポートを割り当てると、チーミングした 2 ポートを共用する管理用や仮想マシンの通信と競合しない。
  sources:
    - {id: hyper-v-network-recommendations, section: How to isolate the network traffic on a Hyper-V cluster}
    - {id: network-atc, section: Storage-only intent; Compute and management intent}
    - {id: azure-local-network-design, section: "Network intent: Group management and compute traffic"}
    - {id: azure-local-san-networks, section: Network traffic types}
  applies: {host: ">=2016"}
  strength: recommended
  certainty: implied
  checked: 2027-01-02

- id: management-and-machines-on-set
  en: >-
    Management and VMs can share one SET switch with two ports.
  ja: 管理と仮想マシンの通信は、2 ポートの SET スイッチを共用できる。
  sources:
    - {id: network-atc, section: Example intents; Compute and management intent}
  applies: {host: ">=2016"}
  strength: recommended
  certainty: implied
  checked: 2027-01-02

- id: host-can-share-the-switch
  en: >-
    The management OS of a host can share the adapters of an external virtual switch with the VMs.
  ja: ホストの管理 OS は、外部仮想スイッチの NIC を仮想マシンと共用できる。
  sources:
    - {id: create-virtual-switch, section: Management Operating System sharing}
  applies: {host: ">=2016"}
  strength: recommended
  certainty: implied
  checked: 2026-12-25
