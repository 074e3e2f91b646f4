# What the hosts of a site offer besides memory, and how much the machines grow. None of it has to be stated.
- id: host_cores
  states: servers
  kind: count
  least: 1
  most: 2048
  words: &not_stated {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Physical cores of a host", ja: "ホスト 1 台の物理コア数"}
  title: {en: "How many physical processor cores does each host have?", ja: "各ホストの物理プロセッサ コアは何個ですか"}
  help:
    en: "Count the cores, not the threads, of all processors of a host; if the hosts differ, of the smallest. Compared with the virtual processors, they show whether the other hosts can run all VMs when one fails."
    ja: "ホストの全プロセッサの合計を、スレッドではなくコアの数で入力します。ホストによって異なる場合は、最小の値を入力します。仮想プロセッサ数と比べて、1 台のホストが停止しても残りのホストで全仮想マシンを稼働できるかを確認します。"
- id: volume_gb
  states: storage
  kind: count
  unit: GB
  least: 1
  most: 999999
  words: *not_stated
  default: not-stated
  ask_when: {shared_storage.s2d: ["no"]}
  counts_if_owned: existing.storage
  label: {en: "Disk space for VMs", ja: "仮想マシン用のディスク容量"}
  title: {en: "What is the total size of the volumes for VMs, in GB or with the unit TB?", ja: "仮想マシンを置くボリュームの容量は、合計で何 GB (単位を付ければ TB も可) ですか"}
  help:
    en: "Enter TB as on a data sheet, such as 40 TB, or the GB that Windows shows. It is compared with the space for virtual disks, checkpoints and the logs of Hyper-V Replica. For Storage Spaces Direct (S2D), it is calculated from the drives, unless you specify smaller volumes of an existing pool."
    ja: "カタログに記載の TB (例: 40 TB)、または Windows に表示される GB で入力します。仮想マシンのディスク、チェックポイント、Hyper-V レプリカのログに必要な容量と比べます。記憶域スペース ダイレクト (S2D) の場合は、ドライブの容量から計算します。既設のプールでボリュームの容量を記入した場合は、小さいほうを使用します。"
- id: volume_reserve_percent
  states: requirement
  kind: count
  least: 0
  most: 90
  unknown: false
  words: *not_stated
  default: not-stated
  label: {en: "Share of the volumes kept free (%)", ja: "ボリュームに確保する空き領域 (%)"}
  title: {en: "What percentage of the volumes is kept free for checkpoints, logs and emergencies?", ja: "チェックポイントやログ、不測の事態に備えて、ボリュームの何 % を空けておきますか"}
  help:
    en: "Enter your own standard if you have one. If empty, the reserve is worked out from the data that changes per day."
    ja: "自社の基準がある場合に入力します。空欄の場合は、1 日のデータ変更量から必要な空き領域を計算します。"
- id: growth_percent
  states: requirement
  kind: count
  least: 0
  most: 1000
  words: *not_stated
  default: not-stated
  label: {en: "Growth until the hosts are replaced (%)", ja: "ホストの更改までの増加率 (%)"}
  title: {en: "By what percentage will the VMs have grown by the time the hosts are replaced?", ja: "ホストを更改するまでに、仮想マシンのリソース使用量は何 % 増える見込みですか"}
  help:
    en: "This growth is added to memory, processors and disks. 10 % a year adds up to 61 % in five years. If empty, proposed hosts and drives keep a small reserve; 0 drops it."
    ja: "メモリ、プロセッサ、ディスクの必要量に、この増加分を加えて計算します。年 10 % の増加は、5 年で 61 % になります。空欄の場合、提案するホストとドライブには一定の予備を確保します。0 を入力すると、予備は確保しません。"
- id: daily_change_percent
  states: workload
  kind: count
  least: 1
  least_fraction: 0.1
  most: 100
  unknown: false
  words: *not_stated
  default: not-stated
  label: {en: "Data changed per day (%)", ja: "1 日のデータ変更率 (%)"}
  title: {en: "What percentage of the disk space of the VMs changes per day?", ja: "仮想マシンのディスク容量のうち、1 日に変更されるのは何 % ですか"}
  help:
    en: "It decides the bandwidth that replication to another site needs. The size of a daily incremental backup is a lower bound. A figure in GB for a workload takes precedence. If empty, a range is used."
    ja: "別のサイトへの複製に必要な帯域幅が決まります。日次の増分バックアップのサイズが、下限の目安になります。ワークロードに GB 単位の変更量を入力した場合は、そちらを優先します。空欄の場合は、一般的な範囲を仮定して計算します。"
- id: host_sockets
  states: servers
  kind: count
  least: 1
  most: 16
  words: *not_stated
  default: not-stated
  label: {en: "Processors (sockets) of a host", ja: "ホスト 1 台のプロセッサ (ソケット) 数"}
  title: {en: "How many physical processors does each host have?", ja: "各ホストの物理プロセッサは何個ですか"}
  help:
    en: "If empty, new hosts have as many as the model that is chosen from the catalogue."
    ja: "空欄の場合、新規に購入するホストは、カタログから選定したモデルのソケット数になります。"
- id: spare_hosts
  states: requirement
  kind: count
  least: 1
  most: 2
  words: *not_stated
  default: not-stated
  label: {en: "Spare hosts in each cluster", ja: "クラスターごとの予備ホスト数"}
  title: {en: "How many hosts of a cluster may be down while all VMs run?", ja: "クラスター内のホストが何台停止しても、全仮想マシンを稼働できるようにしますか"}
  help:
    en: "1 is N+1. 2 is N+2: a host may fail while another is in maintenance. If empty, 1; for a very large site, 2 are proposed. A number that you enter also holds while the replicas of a lost site run here."
    ja: "1 は N+1 構成です。2 は N+2 構成で、1 台の保守中にもう 1 台が故障しても稼働を続けられます。空欄の場合は 1 とし、非常に大規模なサイトには 2 を提案します。入力した台数は、被災したサイトのレプリカを起動した後も確保します。"
- id: vcpu_per_core
  states: preference
  kind: count
  least: 1
  most: 32
  words: *not_stated
  default: not-stated
  label: {en: "Virtual processors per core", ja: "物理コアあたりの仮想プロセッサ数"}
  title: {en: "How many virtual processors may share one physical core?", ja: "物理コア 1 個に、仮想プロセッサを何個まで割り当てますか"}
  help:
    en: "If empty, 4, or up to 8 where the measured load is chosen as the basis. A cluster that runs Exchange Server is held to 2 at most."
    ja: "空欄の場合は 4 個 (実測の負荷で算定する場合は最大 8 個) です。Exchange Server が稼働するクラスターでは、2 個が上限です。"
- id: old_hosts.cores
  states: site
  kind: count
  least: 1
  most: 999999
  unknown: false
  words: *not_stated
  default: not-stated
  label: {en: "Cores of the hosts that are replaced", ja: "移行元ホストの合計コア数"}
  title: {en: "How many physical cores do the hosts that are replaced have together?", ja: "移行元のホストの物理コアは、合計で何個ですか"}
  help:
    en: "An inventory with hosts answers this. It is shown beside the new hosts, and gives reused vSphere hosts their cores."
    ja: "ホストの情報を含む一覧を取り込むと、自動で入力されます。新しいホストとの比較に表示します。vSphere ホストを再利用する場合は、1 台あたりのコア数をこの値から求めます。"
- id: old_hosts.busy_cores
  states: site
  kind: count
  least: 1
  most: 999999
  unknown: false
  words: *not_stated
  default: not-stated
  label: {en: "Busy cores of the hosts that are replaced", ja: "移行元ホストの使用中コア数"}
  title: {en: "How many of the cores of the hosts that are replaced were measured as busy?", ja: "移行元のホストのコアのうち、実測で使用されていたのは何個分ですか"}
  help:
    en: "Their cores times their processor load. It is shown beside the new hosts; the size follows the load of the VMs."
    ja: "コア数にプロセッサ使用率を掛けた値です。新しいホストとの比較に表示します。サイジングには、仮想マシンごとの負荷を使用します。"
- id: old_hosts.listed
  states: site
  kind: text
  label: {en: "Hosts in the inventory", ja: "インベントリのホスト"}
  title: {en: "Which hosts does the inventory list, and with which cores and installed memory?", ja: "インベントリに記載されているホストの台数、コア数、搭載メモリはどのようになっていますか"}
  help:
    en: "An import answers this, as in `Prod: 3 hosts, 32 cores, 384 GB; Prod: 1, 24 cores, 256 GB`. Reused vSphere hosts have these sizes, and the largest are used first."
    ja: "一覧を取り込むと、自動で入力されます (例: `Prod: 3 台, 32 コア, 384 GB; Prod: 1 台, 24 コア, 256 GB`)。vSphere ホストを再利用する場合は、仕様が上のホストから順に使用します。"
- id: clusters.max_hosts
  states: preference
  kind: count
  least: 2
  most: 64
  words: *not_stated
  default: not-stated
  label: {en: "Maximum hosts per cluster", ja: "1 クラスターの最大ホスト数"}
  title: {en: "Above how many hosts is a cluster split?", ja: "ホストが何台を超えたらクラスターを分割しますか"}
  former_names: ["Most hosts in one cluster"]
  help:
    en: "If empty, proposed clusters have up to 16 hosts, and a number of hosts that you specify is one cluster. Raise it to merge clusters, lower it to split them."
    ja: "空欄の場合、提案するクラスターは 16 台までとし、ホスト数を指定したサイトは 1 クラスターとします。クラスターを統合するには大きく、分割するには小さくします。"
- id: clusters.by_source
  states: preference
  kind: word
  unknown: false
  words:
    not-stated: {en: Not specified, ja: 未指定}
    boundaries: {en: Keep security and database clusters apart, ja: セキュリティ用とデータベース用のみ分ける}
    all: {en: Keep all apart, ja: すべて分ける}
    merge: {en: Merge all, ja: すべて統合する}
  default: not-stated
  label: {en: "Clusters of the inventory", ja: "移行元クラスターの扱い"}
  title: {en: "Which of the clusters in the imported inventory stay separate?", ja: "取り込んだ一覧にあるクラスターのうち、どれを分けたままにしますか"}
  help:
    en: "If empty and the number of hosts is proposed, those whose names suggest a security or licence boundary, such as DMZ or Oracle, stay separate."
    ja: "空欄でホスト数も未指定の場合は、DMZ や Oracle など、名前からセキュリティやライセンスの境界と考えられるクラスターを分けたままにします。"
- id: clusters.databases
  states: preference
  kind: word
  unknown: false
  words:
    not-stated: {en: Not specified, ja: 未指定}
    separate: {en: A dedicated cluster, ja: 専用クラスターに配置する}
    shared: {en: With the other VMs, ja: ほかの仮想マシンと同居させる}
  formerly: {shared: [With the other machines]}
  default: not-stated
  label: {en: "Cluster for SQL Server", ja: "SQL Server のクラスター"}
  title: {en: "Does SQL Server get a cluster of its own?", ja: "SQL Server に専用のクラスターを用意しますか"}
  help:
    en: "If empty and the number of hosts is proposed, the Enterprise edition gets one where that saves core licences."
    ja: "空欄でホスト数も未指定の場合は、コア ライセンスを減らせるときに、Enterprise エディション用の専用クラスターを提案します。"
- id: clusters.plan
  states: preference
  kind: text
  label: {en: "Clusters and their hosts", ja: "クラスターとホストの内訳"}
  title: {en: "Which clusters does the site have, and with how many hosts?", ja: "サイトには、どのクラスターをホスト何台で構成しますか"}
  help:
    en: "For example `general: 8; general: 8; DMZ: 3, 16 cores, 200 GB`. Clusters of one name share their VMs. What is left out is proposed."
    ja: "例: `general: 8; general: 8; DMZ: 3, 16 cores, 200 GB`。同じ名前のクラスターには、仮想マシンを分散して配置します。省略した値は提案します。"
