# Guidance on hosts and storage that are still to be bought: their number, size and surroundings.
- id: new-hosts-keep-a-reserve
  en: >-
    Where no growth is specified, proposed hosts and storage keep 10 % of their memory, processors
    and space free in the worst case that is required of them.
  ja: 増加率の指定がない場合、提案するホストとストレージは、要件上の最も厳しい状況でも、メモリ、プロセッサ、容量の 10 % が空くように選定する。
  sources:
    - {id: netapp-hyper-v, section: Right sizing the storage}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Hosts that are full on the first day lose their failover capacity with the next VM that is added.
    ja: 導入時点で余裕のないホストは、仮想マシンを 1 台追加しただけで、フェールオーバーに必要な容量が不足する。
  values: {percent: 10}
  checked: 2026-12-25

- id: house-size-of-a-host
  en: >-
    Choose the size and number of hosts together, so that all VMs run without the spare hosts. Of the
    catalogue's configurations take the one of the lowest relative cost, with 4 network ports and the Datacenter
    edition for each host, and then the cheapest set of drives. At a close call, 4 hosts with S2D come before 3.
  ja: 予備のホストを除いても全仮想マシンを稼働できるように、ホストの構成と台数を同時に決める。カタログの構成のうち、各ホストのネットワーク ポート 4 個と Datacenter エディションを含めた相対的な費用が最小のものを選び、次に、最も安いドライブの構成を選ぶ。S2D では、費用が僅差であれば 3 台よりも 4 台を優先する。
  sources:
    - {id: netapp-hyper-v, section: Right sizing the storage}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The weights are ours and are not prices. Cores are licensed, and each server takes ports, power and space, so
      neither many small hosts nor a very large spare one is economical.
    ja: 費用の重みは本ツールの判断であり、価格ではない。コアにはライセンスが、サーバーにはポート、電源、設置場所が必要なため、小さなホストを多数並べる構成も、予備機が過大になる構成も不経済である。
  values: {ports: 4}
  checked: 2026-12-26

- id: four-hosts-at-equal-licences
  en: With S2D, 4 hosts come before 3 if they take the same licences and cost at most 10 % more.
  ja: S2D では、ライセンス数が同じで、費用の増加が 10 % 以内であれば、ホスト 3 台よりも 4 台を優先する。
  sources:
    - {id: understanding-quorum-2024, section: Pool quorum overview}
  strength: recommended
  certainty: judgement
  reasoning:
    en: The pool then outlasts a second failed host, although not every VM has room. The threshold is ours.
    ja: 2 台目のホストが停止しても、プールは停止しない。ただし、すべての仮想マシンを稼働させる容量は残らない。しきい値は本ツールの判断である。
  values: {percent: 10}
  checked: 2026-12-30

- id: sas-storage-for-two-hosts
  en: >-
    A storage array can be connected to 2 hosts directly over SAS, without a storage network or switches.
  ja: ホストが 2 台の場合、ストレージ装置を SAS で直接接続できる。ストレージ用のネットワークもスイッチも不要である。
  sources:
    - {id: dell-md-series-hyper-v, section: Planning the SAS Direct-Attached Installation}
    - {id: clustering-requirements, section: Device controllers and other adapters for storage}
  strength: optional
  certainty: judgement
  reasoning:
    en: >-
      Some arrays have SAS ports for four or more hosts. But with three or more, further growth is likely, and a storage
      network accepts new hosts without new cables to each controller.
    ja: SAS ポートで 4 台以上のホストを接続できる装置もある。ただし、3 台以上の構成では増設も考えられるため、コントローラーの配線を変えずにホストを追加できるストレージ ネットワークを提案する。
  values: {most_hosts: 2}
  checked: 2026-12-19

- id: two-hosts-alone-have-no-other-server
  en: >-
    If the 2 hosts are the only servers, there is no other server for a file share witness. Without Azure, use a router
    or NAS with a USB drive.
  ja: サーバーがホスト 2 台だけの拠点には、ファイル共有監視の共有を置けるサーバーがほかにない。Azure を使用できない場合は、USB ドライブを接続したルーター、または NAS を使用する。
  sources:
    - {id: whats-new-failover-clustering-2019, section: USB witness}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      If the design has only one site with two hosts, no other server for the share has been entered. If there is a
      server elsewhere, enter it in the answers and it is used.
    ja: 1 つの拠点にホストが 2 台だけの設計では、ほかに共有を置ける場所が回答されていない。別の場所にサーバーがある場合は、それを回答すると、その共有を使用する案になる。
  values: {hosts: 2}
  checked: 2026-12-19
