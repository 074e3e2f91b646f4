# Questions asked once for each workload.
- id: site
  states: workload
  kind: site
  required: true
  unknown: false
  label: {en: "Site", ja: "サイト"}
  title: {en: "At which site does this workload run?", ja: "どのサイトで稼働しますか"}
  help:
    en: "Choose the site where the workload normally runs."
    ja: "ワークロードが通常稼働するサイトを選択します。"
- id: product
  states: workload
  kind: word
  required: true
  # words come from facts/products.yaml
  label: {en: "Product", ja: "製品"}
  title: {en: "Which product is it?", ja: "製品は何ですか"}
  help:
    en: "The software that runs on the VMs. Each product has its own support conditions; another application is judged by its properties."
    ja: "仮想マシンで稼働するソフトウェアです。サポート条件は製品ごとに異なります。「その他のアプリケーション」は、その特性に基づいて判定します。"
- id: environment
  states: workload
  kind: word
  words:
    not-stated: {en: As for the design, ja: 設計全体と同じ}
    production: {en: Production, ja: 本番環境}
    test: {en: Development or test, ja: 開発・検証環境}
  default: not-stated
  label: {en: "Environment of the system", ja: "システムの環境"}
  title: {en: "Is this system used in production?", ja: "このシステムは本番環境で使用しますか"}
  help:
    en: "A system for development or test may use the Developer edition of SQL Server, or a guest cluster on one host. Its availability requirements are set separately."
    ja: "開発・検証用のシステムでは、SQL Server の Developer エディションや、ホスト 1 台でのゲスト クラスターを使用できます。可用性の要件は別に指定します。"
- id: guest_system
  states: workload
  kind: word
  change: release
  words:
    "2003": {en: Windows Server 2003 (R2), ja: Windows Server 2003 (R2)}
    ">=2008": {}
    2012-or-later: {en: Windows Server 2012 or later, ja: Windows Server 2012 以降}
    2016-or-later: {en: Windows Server 2016 or later, ja: Windows Server 2016 以降}
    2019-or-later: {en: Windows Server 2019 or later, ja: Windows Server 2019 以降}
    2022-or-later: {en: Windows Server 2022 or later, ja: Windows Server 2022 以降}
    linux: {en: Linux, ja: Linux}
    other: {en: Another system, ja: その他}
  default_from: host_release
  label: {en: "Guest OS", ja: "ゲスト OS"}
  title: {en: "Which operating system do the guests run?", ja: "ゲスト OS は何ですか"}
  help:
    en: "The operating system inside the VM. Guest clusters and Network Load Balancing are features of it."
    ja: "仮想マシン内の OS です。ゲスト クラスターやネットワーク負荷分散は、ゲスト OS の機能です。"
- id: product_release
  states: workload
  kind: word
  change: release
  words:
    "2005": {en: "2005", ja: "2005"}
    "2007": {en: "2007", ja: "2007"}
    "2008": {en: "2008", ja: "2008"}
    "2008R2": {en: 2008 R2, ja: 2008 R2}
    "2010": {en: "2010", ja: "2010"}
    "2012": {en: "2012", ja: "2012"}
    "2013": {en: "2013", ja: "2013"}
    "2014": {en: "2014", ja: "2014"}
    "2016": {en: "2016", ja: "2016"}
    "2017": {en: "2017", ja: "2017"}
    "2019": {en: "2019", ja: "2019"}
    "2022": {en: "2022", ja: "2022"}
    "2025": {en: 2025 or Subscription Edition, ja: 2025 または Subscription Edition}
  choices_for:
    product:
      sql-server: ["2005", "2008", "2008R2", "2012", "2014", "2016", "2017", "2019", "2022", "2025"]
      exchange: ["2007", "2010", "2013", "2016", "2019", "2025"]
      sharepoint: ["2007", "2010", "2013", "2016", "2019", "2025"]
      operations-manager: ["2012", "2016", "2019", "2022", "2025"]
  default: "2025"
  default_for:
    # the first that the product has: the release of its day, which runs on that guest OS
    guest_system:
      "2003": ["2005", "2007"]
      "2008": ["2008", "2007"]
      "2008R2": ["2008R2", "2010", "2012"]
      "2012": ["2012", "2013"]
      "2012R2": ["2014", "2013", "2016"]
      "2016": ["2016"]
      "2019": ["2019"]
      "2022": ["2022", "2019"]
      ">=2025": ["2025"]
      2012-or-later: ["2016"]
      2016-or-later: ["2022", "2019"]
      2019-or-later: ["2022", "2019"]
      2022-or-later: ["2022", "2019"]
  ask_when: {product: [sql-server, exchange, sharepoint, operations-manager]}
  label: {en: "Release of the product", ja: "製品のバージョン"}
  title: {en: "Which release of the product?", ja: "製品のバージョンはどれですか"}
  help:
    en: "The release of the product itself, not of Windows Server. Its high-availability features depend on the release."
    ja: "Windows Server ではなく、製品自体のバージョンです。使用できる高可用性機能は、バージョンによって異なります。"
- id: sql_edition
  states: licences
  kind: word
  words:
    not-stated: {en: Not specified, ja: 未指定}
    enterprise: {en: Enterprise, ja: Enterprise}
    standard: {en: Standard, ja: Standard}
    web: {en: Web, ja: Web}
    express: {en: Express, ja: Express}
    developer: {en: Developer, ja: Developer}
  default: not-stated
  ask_when: {product: [sql-server]}
  label: {en: "Edition of SQL Server", ja: "SQL Server のエディション"}
  title: {en: "Which edition of SQL Server?", ja: "SQL Server のエディションはどれですか"}
  help:
    en: "The licensed edition of SQL Server. Its high-availability features and its licences depend on the edition."
    ja: "ライセンスを保有する SQL Server のエディションです。使用できる高可用性機能と必要なライセンスは、エディションによって異なります。"
- id: deployment
  states: workload
  kind: word
  propose: true
  change: purchase
  words:
    standalone: {en: Standalone, ja: スタンドアロン}
    fci: {en: Failover cluster instance (FCI), ja: フェールオーバー クラスター インスタンス (FCI)}
    ag: {en: Availability group (AG), ja: 可用性グループ (AG)}
    ag-asynchronous: {en: Asynchronous availability group, ja: 非同期の可用性グループ}
    ag-read-scale: {en: Read-scale availability group, ja: 読み取りスケールの可用性グループ}
    mirroring: {en: Database mirroring, ja: データベース ミラーリング}
    log-shipping: {en: Log shipping, ja: ログ配布}
    replication: {en: SQL Server replication, ja: SQL Server レプリケーション}
    dag: {en: Database availability group (DAG), ja: データベース可用性グループ (DAG)}
    multi-master: {en: Several equal servers that replicate, ja: 相互に複製する複数サーバー (マルチマスター)}
    clustered: {en: Failover cluster of the guests, ja: ゲストのフェールオーバー クラスター}
    scale-out: {en: Scale-Out File Server (SOFS), ja: スケールアウト ファイル サーバー (SOFS)}
    dhcp-failover: {en: DHCP failover, ja: DHCP フェールオーバー}
    pool: {en: Several servers that share the work, ja: 処理を分担する複数サーバー}
    farm: {en: Several servers behind a load balancer (farm), ja: 負荷分散される複数サーバー (ファーム)}
    passive-server: {en: With a server in passive mode, ja: パッシブ モードのサーバーを追加}
    vendor: {en: Another vendor's cluster software or high availability, ja: 他社製のクラスター ソフトウェアまたは高可用性機能}
  formerly: {vendor: [The vendor's own high availability, ベンダー独自の高可用性機能]}
  # choices_for and ask_when come from facts/products.yaml
  synonyms: [[farm, pool], [fci, clustered]]
  default: standalone
  label: {en: "Deployment", ja: "導入構成"}
  title: {en: "How is it deployed?", ja: "どのような構成で導入しますか"}
  help:
    en: "Whether the product runs on one server or on several that work together. A deployment with its own failover needs no other protection inside the guests."
    ja: "製品を 1 台のサーバーで稼働させるか、複数のサーバーで冗長化するかを選択します。独自の切り替え機能を持つ構成では、ゲスト レベルの保護もその機能で行います。"
- id: directory.outside
  states: directory
  kind: word
  change: purchase
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  ask_when: {product: [ad-domain-controller]}
  label: {en: "Another domain controller outside", ja: "クラスター外のドメイン コントローラー"}
  title: {en: "Is there another domain controller that does not depend on a host cluster of this site?", ja: "このサイトのホスト クラスターに依存しない、別のドメイン コントローラーがありますか"}
  help:
    en: "This can be a physical server, a VM at another site, or one on a local disk outside the cluster. After a complete shutdown, hosts and storage may need a domain controller to start."
    ja: "物理サーバー、別のサイトの仮想マシン、クラスター外のローカル ディスク上の仮想マシンが該当します。全停止後、ホストやストレージの起動にドメイン コントローラーが必要になる場合があります。"
- id: directory.change_notification
  states: directory
  kind: word
  unknown: false
  change: settings
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  ask_when: {product: [ad-domain-controller]}
  label: {en: "Change notification between sites", ja: "サイト間の変更通知"}
  title: {en: "Is change notification enabled on the Active Directory site links?", ja: "Active Directory のサイト リンクで変更通知を有効にしますか"}
  help:
    en: "Changes then reach the domain controllers of other sites without waiting for the replication interval. An RPO under 15 minutes needs it."
    ja: "有効にすると、レプリケーション間隔を待たずに、変更がほかのサイトのドメイン コントローラーに届きます。RPO が 15 分未満の場合に必要です。"
- id: stateful
  states: workload
  fixed: true
  kind: word
  words: {"yes": {en: "Stateful", ja: ステートフル}, "no": {en: "Stateless", ja: ステートレス}}
  default: "yes"
  default_for: {product: {web-server: ["no"]}}
  ask_when: {product: [other, web-server]}
  label: {en: "State", ja: "状態の保持"}
  title: {en: "Does the server keep data or sessions of its own?", ja: "サーバー自身がデータやセッションを保持しますか"}
  help:
    en: "A stateful server keeps data or sessions that are lost if it fails; a stateless one keeps none. Stateless servers can be load-balanced; stateful ones need a failover cluster or replication."
    ja: "データやセッションを自身で保持するサーバーをステートフル、保持しないサーバーをステートレスと呼びます。ステートレスなサーバーは負荷分散で冗長化できますが、ステートフルなサーバーにはフェールオーバー クラスターまたはレプリケーションが必要です。"
- id: cluster_aware
  states: workload
  fixed: true
  kind: word
  words:
    "yes": {en: "Yes", ja: はい}
    "no": {en: "No", ja: いいえ}
    generic: {en: "As a generic role only", ja: 汎用の役割でのみ対応}
  default: "no"
  ask_when: {product: [other], stateful: ["yes"]}
  label: {en: "Cluster-aware", ja: "クラスター対応"}
  title: {en: "Is the application cluster-aware?", ja: "アプリケーションはクラスターに対応していますか"}
  help:
    en: "A cluster-aware application has its own cluster role or resource. Others may run as a generic service, script or application role, if their data location can be chosen and their clients reconnect automatically."
    ja: "クラスター対応のアプリケーションには、クラスターの役割またはリソースが用意されています。用意されていなくても、データの保存場所を指定でき、クライアントが自動的に再接続するアプリケーションは、汎用サービス、汎用スクリプト、汎用アプリケーションの役割として構成できる場合があります。"
- id: usb_device
  states: workload
  kind: word
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  ask_when: {product: [other]}
  counts_unasked: true
  label: {en: "USB device needed", ja: "USB デバイスの使用"}
  title: {en: "Does the application need a USB device, such as a licence dongle?", ja: "ライセンス用ドングルなどの USB デバイスを使用しますか"}
  help:
    en: "This is about USB devices that must be connected even while nobody is signed in, such as a licence dongle. vSphere can pass such a device through from the host."
    ja: "ライセンス用ドングルのように、誰もサインインしていないときにも接続が必要な USB デバイスが対象です。vSphere では、ホストの USB デバイスを仮想マシンにパススルーできます。"
- id: gpu
  states: workload
  kind: word
  rare: true
  words:
    none: {en: None, ja: なし}
    shared: {en: A shared GPU, ja: GPU を共有}
    whole: {en: A whole GPU, ja: GPU を専有}
  default: none
  ask_when: {product: [other, remote-desktop-session-host]}
  counts_unasked: true
  label: {en: "GPU", ja: "GPU の使用"}
  title: {en: "Do its VMs use a GPU of the host?", ja: "仮想マシンでホストの GPU を使用しますか"}
  help:
    en: "CAD, virtual desktops and AI may need a graphics processor (GPU). The release of the hosts decides whether such a VM can restart on another host or be live-migrated."
    ja: "CAD、仮想デスクトップ、AI などの用途で必要になることがあります。別のホストでの再起動や、稼働したままの移動ができるかどうかは、ホストのバージョンによって異なります。"
- id: virtual_tpm
  states: workload
  kind: word
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  label: {en: "Virtual TPM", ja: "仮想 TPM"}
  title: {en: "Do its VMs have a virtual TPM?", ja: "仮想マシンで仮想 TPM を使用しますか"}
  help:
    en: "Windows 11 and BitLocker in the guest need it. The VM then starts only on hosts with its keys."
    ja: "Windows 11 や、ゲスト内の BitLocker で必要です。仮想マシンは、その鍵を保持するホストでのみ起動します。"
- id: instances
  states: workload
  kind: count
  change: settings
  least: 1
  most: 64
  words: {as-needed: {en: As many as the design needs, ja: 設計に必要な台数}}
  default: as-needed
  label: {en: "Maximum number of VMs", ja: "仮想マシンの最大台数"}
  title: {en: "How many VMs can this workload use?", ja: "このワークロードには、仮想マシンを何台まで使用できますか"}
  help:
    en: "The VMs that run the workload together. A cluster or farm needs at least two."
    ja: "1 つのワークロードを構成する仮想マシンの台数です。クラスターや負荷分散には、2 台以上が必要です。"
- id: memory
  states: workload
  kind: count
  unit: GiB
  change: settings
  least: 1
  most: 245760
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Memory of each VM (GB)", ja: "仮想マシン 1 台のメモリ (GB)"}
  title: {en: "How much memory does each VM have, in GB?", ja: "仮想マシン 1 台のメモリは何 GB ですか"}
  help:
    en: "Compared with the memory of the hosts, it shows whether the other hosts can run all VMs when one fails. With dynamic memory, enter the maximum."
    ja: "ホストのメモリと比べて、1 台のホストが停止しても残りのホストで全仮想マシンを稼働できるかを確認します。動的メモリの場合は、最大値を入力します。"
