- id: relative-cost-of-an-order-list
  en: >-
    Without prices, order lists are compared by relative weights, each a range. One design is cheaper than another only
    if it is so at every point of these ranges. Otherwise the call is close.
  ja: 単価が入力されていない場合は、品目ごとに幅を持たせた相対的な重みで調達品を比較する。幅の中のどの値でも安くなる場合に限り、その案のほうが安いと判断する。それ以外は僅差として扱う。
  sources:
    - {id: failover-cluster-topologies, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft names the budget as a criterion and publishes no figures for hardware. Only a quotation settles a close
      call.
    ja: Microsoft は予算を選定基準に挙げているが、ハードウェアの金額は示していない。僅差の場合は見積もりで確認する必要がある。
  checked: 2026-12-26

- id: relative-weights-of-hosts
  en: >-
    A server weighs 1700-2700, a core 20-40, a GB of memory 2-4, a GPU 1000-4000, and a Datacenter core licence 85-110.
    A small server beside the hosts weighs 500-900 in all, and a NAS for a witness 50-150.
  ja: 重みは、サーバー 1700-2700、1 コア 20-40、メモリ 1 GB 2-4、GPU 1000-4000、Datacenter の 1 コア分のライセンス 85-110 とする。ホスト以外の小型サーバーは一式で 500-900、クォーラム監視用の NAS は 50-150 とする。
  sources:
    - {id: failover-cluster-topologies, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The weights are ours and are not prices: the list price of one Datacenter core licence counts as 100, and other
      licences follow their list prices. A server includes its space, power and support.
    ja: この重みは本ツールの判断であり、価格ではない。Datacenter の 1 コア分のライセンスの定価を 100 とし、他のライセンスは定価に比例させている。サーバーには設置場所、電源、保守を含める。
  values:
    server: 1700-2700
    core: 20-40
    memory_gb: 2-4
    gpu: 1000-4000
    licence: 85-110
    small_server: 500-900
    witness_nas: 50-150
  checked: 2026-12-26

- id: relative-weights-of-storage
  en: >-
    A drive weighs 50-95, plus 50-95 for each TB of flash or 7-13 for each TB of hard disk. An array weighs 4300-7500,
    or 2800-4700 with SAS, plus its drives and 20-80 for each usable TB of flash or 5-20 of hard disks. Its replication
    licence weighs 1000-3000.
  ja: ドライブの重みは、1 台 50-95 に、フラッシュは 1 TB あたり 50-95、HDD は 7-13 を加える。ストレージ装置は 4300-7500 (SAS 接続は 2800-4700) に、ドライブの分と、実効容量 1 TB あたり 20-80 (HDD は 5-20) を加える。レプリケーション ライセンスは 1000-3000 とする。
  sources:
    - {id: failover-cluster-topologies, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The unit is that of the hosts. Capacity in an array costs more than the same drives in a server, by a margin that
      differs widely between makers.
    ja: 単位はホストの重みと同じである。ストレージ装置の容量は、同じドライブをサーバーに内蔵する場合よりも割高であり、その差はメーカーによって大きく異なる。
  values:
    drive: 50-95
    flash_tb: 50-95
    hdd_tb: 7-13
    array: 4300-7500
    sas_array: 2800-4700
    array_flash_tb: 20-80
    array_hdd_tb: 5-20
    replication_licence: 1000-3000
  checked: 2026-12-26

- id: relative-weights-of-networks
  en: >-
    Weights: switch 900-2200, port 25-60; FC switch 1500-3000, HBA port 120-240; load balancer
    1000-3500; witness 30-250; USB device server 50-300; Mbps of WAN 10-50; link between buildings
    1500-6000; TB of backup 25-70.
  ja: スイッチ 900-2200、ポート 25-60、FC スイッチ 1500-3000、HBA ポート 120-240、ロード バランサー 1000-3500、クォーラム監視 30-250、USB サーバー 50-300、回線 1 Mbps 10-50、建物間の回線 1500-6000、バックアップ 1 TB 25-70 とする。
  sources:
    - {id: failover-cluster-topologies, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The unit is that of the hosts. WAN links are paid by the month, and count for five years.
    ja: 単位はホストの重みと同じである。月額で支払う回線は、5 年分とする。
  values:
    switch: 900-2200
    port: 25-60
    fc_switch: 1500-3000
    fc_port: 120-240
    load_balancer: 1000-3500
    witness: 30-250
    usb_server: 50-300
    line_mbps: 10-50
    campus_link: 1500-6000
    backup_tb: 25-70
  checked: 2026-12-26

- id: relative-weights-of-azure
  en: "Weights in Azure: VM 300-420, TB 400-900, domain controller with its VPN 1500-3500."
  ja: Azure は、仮想マシン 1 台 300-420、1 TB 400-900、ドメイン コントローラー (VPN を含む) 1500-3500 とする。
  sources:
    - {id: failover-cluster-topologies, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: The unit is that of the hosts. Azure is paid by the month, and counts for five years.
    ja: 単位はホストの重みと同じである。月額で支払う Azure は、5 年分とする。
  values:
    azure_instance: 300-420
    azure_controller: 1500-3500
    azure_tb: 400-900
  checked: 2026-12-26

- id: storage-is-bought-with-its-overhead
  en: >-
    For comparing cost, a usable TB takes 130 % in drives behind RAID and 350 % in a mirrored pool. Hard disks get
    10 % of their capacity as flash cache.
  ja: 費用の比較では、実効容量 1 TB に必要なドライブの容量を、RAID では 130 %、ミラーの記憶域プールでは 350 % とする。HDD には、容量の 10 % のフラッシュ キャッシュを加える。
  sources:
    - {id: choose-drives, section: Cache}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft suggests that share of cache as a start. The rest stands for double parity with a spare drive, and for three copies with room for repairs.
    ja: キャッシュの割合は Microsoft が示す目安である。その他の値は、予備ドライブ付きの二重パリティと、修復用の領域を含む 3 方向ミラーを想定している。
  values: {raid: 130, pool: 350, cache: 10}
  checked: 2026-12-26

- id: bulk-data-goes-on-hard-disks
  en: >-
    A site with 20000 GB of disks or more gets hard disks behind a flash cache if 70 % of that is bulk data: that of file
    servers, and of other VMs with 200 GB of disk or more for each GB of memory, except databases. The other VMs get flash.
    A pool with a database stays on flash.
  ja: ディスクの合計が 20000 GB 以上で、その 70 % 以上が大容量データであるサイトには、フラッシュ キャッシュ付きの HDD を使用する。大容量データとは、ファイル サーバーと、メモリ 1 GB あたり 200 GB 以上のディスクを持つ仮想マシン (データベースを除く) のデータである。残りはフラッシュとする。データベースを置く記憶域プールは、全体をフラッシュとする。
  sources:
    - {id: choose-drives, section: Option 2 – Balancing performance and capacity; Option 3 – Maximizing capacity}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft advises hard disks with a cache where workloads need much capacity. The thresholds are ours. The volumes
      stay mirrored, because parity is advised only for data that is seldom written.
    ja: Microsoft は、大容量を必要とするワークロードには、キャッシュ付きの HDD を勧めている。しきい値は本ツールの判断である。パリティが勧められるのは書き込みの少ないデータに限られるため、ボリュームはミラーのままとする。
  values: {disk_gb: 20000, percent: 70, disk_per_memory: 200}
  checked: 2026-12-26

- id: recovery-site-takes-the-same-models
  en: >-
    A site that keeps the replicas of a main site gets the same host and drive models, unless its
    hosts would then cost over 20 % more. Their memory is sized for that site's own load.
  ja: 複製先のサイトのホストとドライブは、メイン サイトと同じモデルにする。ただし、ホストの費用が 20 % を超えて増える場合を除く。メモリは、そのサイトの負荷に合わせた容量にする。
  sources:
    - {id: replication-overview, section: How Hyper-V Replica works}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Replica does not need equal hardware, but one model means one set of spare parts, firmware and procedures.
    ja: レプリカに同一のハードウェアは必要ないが、モデルをそろえると、保守部品、ファームウェア、手順を共通にできる。
  values: {percent: 20}
  checked: 2026-12-26
