# Why a follow-up question matters, by its id, or by the part of its id before the dot.
follow-up.needed: {en: "Without this answer, the advisor cannot tell whether a requirement is met.", ja: この回答がないと、要件を満たすかどうかを判定できません。}

follow-up.why.replication_encryption: {en: Encrypted replication needs certificates on the hosts., ja: レプリケーションを暗号化するには、ホストに証明書が必要です。}
follow-up.why.house_rules: {en: Decides whether we advise against a cluster of VMs on top of the host cluster., ja: ホスト クラスター上にゲスト クラスターを構成する案を、推奨するかどうかが決まります。}

follow-up.why.daily_change_percent: {en: "Decides the bandwidth to the other site. If empty, a wide range is assumed.", ja: 別のサイトへの回線に必要な帯域幅が決まります。未回答の間は、幅のある仮定で計算します。}
follow-up.why.clusters.by_source: {en: Each cluster that stays separate needs spare hosts of its own., ja: クラスターを分けると、それぞれに予備ホストが必要です。}
follow-up.why.host_trust: {en: "Decides whether the hosts can form a cluster, and whether replication needs certificates.", ja: ホストでクラスターを構成できるか、レプリケーションに証明書が必要かが決まります。}
follow-up.why.host_processors: &processors {en: A running VM can move only to a host with a compatible processor., ja: 稼働中の仮想マシンは、プロセッサに互換性のあるホストにしか移動できません。}
follow-up.why.host_partners: *processors
follow-up.why.host_roles: {en: Other roles on a host may have to move into VMs., ja: ホストがほかの役割を兼ねている場合、その役割を仮想マシンに移す必要が生じることがあります。}
follow-up.why.virtual_san: {en: Decides whether the storage stays online when a host fails., ja: ホストの障害時に、ストレージを使い続けられるかどうかが決まります。}
follow-up.why.places: {en: Decides whether the VMs and their data survive the loss of one of the two locations., ja: 2 か所のうち一方が停止したときに、仮想マシンとデータを守れるかどうかが決まります。}
follow-up.why.persistent_reservation: {en: "Without this feature, a cluster cannot use the storage.", ja: この機能がないストレージは、クラスターでは使用できません。}
follow-up.why.witness.azure: {en: A cloud witness saves a server for the quorum witness., ja: クラウド監視を使えれば、クォーラム監視用のサーバーが不要です。}
follow-up.why.witness.share: {en: A witness can keep the cluster running when half of its hosts are lost., ja: クォーラム監視があれば、ホストの半数が停止してもクラスターの稼働を続けられます。}
follow-up.why.guests_use_iscsi: {en: "Such VMs need network ports of their own, and Hyper-V Replica does not copy those disks.", ja: 直接接続する場合は専用のネットワーク ポートが必要で、そのディスクは Hyper-V レプリカでは複製されません。}
follow-up.why.vmm: {en: Decides how the VMs are balanced between the hosts., ja: ホスト間で仮想マシンの負荷を分散する方法が決まります。}
follow-up.why.virtualization_mode: {en: This mode has requirements for the release and the networks of the hosts., ja: このモードを使うには、ホストのバージョンとネットワークに条件があります。}
follow-up.why.stop_action: {en: Saved VMs take as much extra disk space as they have memory., ja: 状態を保存する場合は、仮想マシンのメモリと同じ大きさのディスク容量が余分に必要です。}
follow-up.why.resiliency_period: {en: This wait adds to the downtime when a host stops responding., ja: ホストが応答しなくなったとき、この待ち時間の分だけ停止が長くなります。}
follow-up.why.smb3: {en: "The VMs stop if their file share does, so it has to suit them.", ja: ファイル共有が止まると仮想マシンも止まるため、用途に適したファイル サーバーが必要です。}
follow-up.why.s2d: {en: Storage Spaces Direct works only with suitable drives and a fast network., ja: 記憶域スペース ダイレクトには、条件に合うドライブと高速なネットワークが必要です。}
follow-up.why.machine_backup: &backup {en: "Decides what can be restored after data is damaged, and which disks the VMs can use.", ja: データの破損時に復元できる範囲と、仮想マシンで使えるディスクの種類が決まります。}
follow-up.why.volumes: {en: Decides how the volumes for the VMs are formatted and set up., ja: 仮想マシンを置くボリュームの形式と設定が決まります。}
follow-up.why.adapters: &ports {en: "Decides which networks can share a port, and whether the hosts need more ports.", ja: どのネットワークがポートを共用できるか、ポートの増設が必要かが決まります。}
follow-up.why.adapters_speed: *ports
follow-up.why.live_migration: {en: Decides how running VMs are copied to another host., ja: 稼働中の仮想マシンを別のホストに移すときの転送方式が決まります。}
follow-up.why.backup_over_management: {en: Backups can crowd out other traffic on that network., ja: バックアップの通信が、同じネットワークのほかの通信を圧迫することがあります。}
follow-up.why.networks: {en: The switch ports of the hosts have to carry these VLANs., ja: VLAN を使う場合は、ホストを接続するスイッチのポートにも設定が必要です。}
follow-up.why.vsphere: {en: "Decides the plan for the move, and how long each VM is down.", ja: 移行の計画と、各仮想マシンの停止時間が決まります。}

follow-up.why.connected: {en: "Without a connection, nothing can be replicated between these sites.", ja: 接続できない場合、このサイト間ではレプリケーションを行えません。}
follow-up.why.trust: {en: "Without a common or trusted domain, replication needs certificates.", ja: ドメインが異なり信頼関係もない場合は、レプリケーションに証明書が必要です。}
follow-up.why.round_trip: {en: Replication without data loss works only if this time is short., ja: データ損失のないレプリケーションは、この時間が短い場合にだけ使えます。}

follow-up.why.product: {en: Each product supports different ways of protecting it., ja: サポートされる保護方式は、製品ごとに異なります。}
follow-up.why.guest_system: {en: "Decides whether the hosts support these VMs, and whether the VMs can form a cluster.", ja: ホストがこの仮想マシンをサポートするか、仮想マシンどうしでクラスターを構成できるかが決まります。}
follow-up.why.product_release: {en: An older release may lack ways of protecting it or be out of support., ja: 古いバージョンでは、使えない保護方式があったり、サポートが終了していたりします。}
follow-up.why.sql_edition: {en: Decides which protection the database can have and which licences you buy., ja: データベースの保護方式と、購入するライセンスが決まります。}
follow-up.why.deployment: {en: "Servers that take over from each other recover faster, but need more VMs.", ja: 複数のサーバーで処理を引き継ぐ構成は、復旧が速い一方で、必要な仮想マシンが増えます。}
follow-up.why.directory.outside: {en: "After a complete shutdown, the cluster may need a domain controller outside it to start.", ja: 全停止の後にクラスターを起動するには、クラスターの外のドメイン コントローラーが必要になることがあります。}
follow-up.why.directory.change_notification: {en: Decides how many recent changes to accounts are lost with a site., ja: サイトの停止時に、アカウントの直近の変更がどれだけ失われるかが決まります。}
follow-up.why.stateful: {en: "If it is stateless, a second VM behind a load balancer can take over.", ja: データを保持しないサーバーなら、負荷分散で 2 台目の仮想マシンに処理を引き継げます。}
follow-up.why.cluster_aware: {en: Decides whether a second VM can take over the application., ja: 2 台目の仮想マシンにアプリケーションを引き継げるかどうかが決まります。}
follow-up.why.usb_device: {en: The VM must still reach the device after it has moved to another host., ja: 仮想マシンが別のホストに移った後も、そのデバイスを使える構成が必要です。}
follow-up.why.gpu: {en: A VM with a GPU cannot always restart on another host., ja: GPU を使う仮想マシンは、別のホストで再起動できない場合があります。}
follow-up.why.virtual_tpm: {en: Such a VM starts only on hosts that have its keys., ja: 仮想 TPM のある仮想マシンは、その鍵を持つホストでしか起動できません。}
follow-up.why.survive.guest-system: {en: "If so, a hung VM has to be noticed and restarted, or another VM has to take over.", ja: 備える場合は、応答しない仮想マシンを検知して再起動するか、別の仮想マシンに引き継ぐ仕組みが必要です。}
follow-up.why.survive.host: {en: "If so, another host needs room to run it. If not, it may stay down until its host is repaired.", ja: 備える場合は、別のホストに空き容量が必要です。備えない場合は、ホストの修理まで停止することがあります。}
follow-up.why.monitoring: {en: Decides whether the host cluster can notice that a service in the VM has stopped., ja: 仮想マシン内のサービスの停止を、ホスト クラスターで検知できるかどうかが決まります。}
follow-up.why.second_copy.other_host: {en: "Without a cluster, only a replica lets the VM start on another host.", ja: クラスターがない場合、別のホストで仮想マシンを起動するにはレプリカが必要です。}
follow-up.why.second_copy.site: {en: "That site needs hosts, disk space and a fast enough link for the replica.", ja: 複製先のサイトには、レプリカ用のホストとディスク容量、十分な帯域幅の回線が必要です。}
follow-up.why.second_copy.data: {en: Hyper-V Replica copies only virtual hard disks. Data on other disks needs another method., ja: Hyper-V レプリカが複製するのは仮想ハード ディスクだけです。ほかのディスクのデータには、別の方式が必要です。}
follow-up.why.second_copy.back_to: {en: Earlier recovery points take more disk space at the other site., ja: 過去の回復ポイントを残すほど、複製先で必要なディスク容量が増えます。}
follow-up.why.second_copy.third_place: {en: A further replica needs hosts and a link at a third site., ja: レプリカを追加するには、3 つ目のサイトにもホストと回線が必要です。}
follow-up.why.second_copy.azure_disks: &copied {en: "If not, this method cannot replicate the system.", ja: 条件を満たさない場合、この方式ではシステムを複製できません。}
follow-up.why.second_copy.shared_disks: *copied
follow-up.why.backup.method: *backup
follow-up.why.backup.server: {en: A lost backup server has to be rebuilt before anything can be restored., ja: バックアップ サーバーも失われると、その再構築が終わるまで復元を始められません。}
follow-up.why.shared_data_backup: *backup
follow-up.why.fibre_channel_paths: {en: Decides whether these VMs can move to another host while they run., ja: この仮想マシンを、稼働したまま別のホストに移動できるかどうかが決まります。}
follow-up.why.nodes_on_one_host: {en: Keeping the nodes apart at all times can take one more host., ja: ノードを常に別々のホストに置くには、ホストがもう 1 台必要になることがあります。}
follow-up.why.shares_load: {en: VMs that share the load are kept on different hosts., ja: 負荷を分担する仮想マシンは、別々のホストに配置します。}
follow-up.why.farm: {en: "Decides whether Windows can balance the load itself, or a separate load balancer is needed.", ja: Windows の機能で負荷を分散できるか、別途ロード バランサーが必要かが決まります。}
