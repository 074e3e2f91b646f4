# VM replication by another vendor's product. Only Veeam's pages were read; what holds for the class is our judgement.
- id: vendor-replication-copies-machines
  en: >-
    Products of other vendors, such as Veeam, Zerto or NAKIVO, keep a replica of each VM on other
    hosts, which an operator starts with that product. They need no Hyper-V Replica Broker. They are
    judged only where the design specifies one.
  ja: Veeam、Zerto、NAKIVO などの他社製品は、仮想マシンごとの複製を別のホストに保持する。複製は、担当者がその製品で起動する。Hyper-V レプリカ ブローカーは不要である。設計で指定した場合にだけ判定する。
  sources: [{id: veeam-replication-chain, section: Replication Chain}]
  strength: optional
  certainty: judgement
  reasoning:
    en: Veeam describes this for its product. The figures that decide differ between products, so only the user can give them.
    ja: Veeam が自社製品について説明している内容である。判定に必要な数値は製品ごとに異なるため、利用者の指定による。
  checked: 2026-12-29

- id: vendor-replica-may-lose-two-intervals
  en: Replication by another vendor's product loses the data of one to two of its intervals, if each run ends within its interval.
  ja: 他社製品による複製では、毎回の転送が間隔内に完了する場合、間隔の 1～2 回分のデータが失われる。
  sources: [{id: veeam-replication-chain, section: Replication Chain}]
  strength: optional
  certainty: judgement
  reasoning:
    en: Each run makes one restore point. If the source is lost during a run, the point before it is the latest.
    ja: 復元ポイントは、実行のたびに 1 つ作成される。転送中に複製元が停止すると、その前の復元ポイントが最新となるためである。
  checked: 2026-12-29

- id: vendor-replication-is-the-vendors
  en: >-
    The vendor of a replication product sets its supported releases, licences, restore points and encryption. Its
    management server has to survive the loss of the source site.
  ja: 複製製品の対応バージョン、ライセンス、復元ポイント、暗号化は、ベンダーの定めによる。管理サーバーは、複製元のサイトが停止しても使用できる必要がある。
  sources: [{id: veeam-replication-chain, section: Replication Chain}]
  strength: recommended
  certainty: judgement
  reasoning:
    en: Veeam advises against starting replicas without its product, so a failover needs the server that manages them.
    ja: Veeam は、製品を介さずに複製を起動しないよう求めている。そのため、切り替えには管理サーバーが必要である。
  checked: 2026-12-29

- id: vendor-replication-leaves-out-disks
  en: >-
    Unless its vendor says otherwise, a replication product copies no VHD Set or shared VHDX, and no disk that a guest
    attaches itself or uses by pass-through.
  ja: ベンダーが対応を明示しない限り、複製製品は、VHD セット、共有 VHDX、ゲストが直接接続するディスク、パススルー ディスクを複製しない。
  sources: [{id: veeam-replica-limitations, section: Requirements and Limitations}]
  strength: discouraged
  certainty: judgement
  reasoning:
    en: Veeam excludes VMs with shared disks. A product that works on the hosts does not see the other disks.
    ja: Veeam は、共有ディスクを持つ仮想マシンを対象外としている。その他のディスクは、ホスト上で動作する製品からは認識できない。
  checked: 2026-12-29

- id: vendor-replica-has-the-limits-of-replica
  en: >-
    Where a product rules out or discourages Hyper-V Replica, replication of its VMs by another
    vendor is at risk too, until the product's vendor confirms it.
  ja: Hyper-V レプリカがサポートされない、または推奨されない製品では、他社製品で仮想マシンを複製する場合も、その製品のベンダーに確認するまでリスクが残る。
  sources: [{id: veeam-replication-chain, section: Replication Chain}]
  strength: discouraged
  certainty: judgement
  reasoning:
    en: Such a replica also takes each VM back to an earlier time of its own, without the product knowing.
    ja: 他社製品の複製でも、製品が関知しないまま、仮想マシンがそれぞれ別の過去の時点に戻るためである。
  checked: 2026-12-29
