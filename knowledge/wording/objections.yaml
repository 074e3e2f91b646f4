# Why an option is refused, by rule or by record, where the record only describes the option.
product-has-no-clustered-role:
  en: We know of no published way to run this product in a guest cluster.
  ja: この製品をゲスト クラスターで稼働させる方法は、公開情報で確認できていない。
stateless_servers_need_no_guest_cluster:
  en: A guest cluster protects a stateful application; these servers are stateless.
  ja: ゲスト クラスターはデータを持つアプリケーション向けの方式であり、ステートレスなサーバーには適さない。
nlb_does_not_suit_stateful_services: &stateless
  en: Load balancing is for stateless servers.
  ja: 負荷分散は、ステートレスなサービス向けの方式である。
load_balancer_does_not_serve_stateful_services: *stateless
log_shipping_is_for_sql_server: {en: Log shipping is a feature of SQL Server., ja: ログ配布は SQL Server の機能である。}
dfs_replication_is_for_file_servers: {en: DFS Replication is for file servers., ja: DFS レプリケーションはファイル サーバー向けの機能である。}
array_replication_needs_arrays_at_both_ends:
  en: It needs storage arrays of the same kind at both sites, and this design has no such pair.
  ja: 両方のサイトに同じ種類のストレージ装置が必要だが、この設計ではそろっていない。
azure_site_recovery_needs_a_later_release:
  en: Azure Site Recovery needs hosts of a later release.
  ja: Azure Site Recovery を使用するには、より新しいバージョンのホストが必要である。
host_cluster_needs_another_host: &one-host
  en: "It needs a second host, and this site has only one."
  ja: ホストが 2 台以上必要だが、このサイトには 1 台しかない。
replica_needs_another_host: *one-host
no_own_replication_is_described: &none-stated
  en: No replication of its own is known for the application as it is deployed.
  ja: この構成では、アプリケーション独自のレプリケーション機能を確認できていない。
no_own_copy_is_described: *none-stated
stretched_cluster_needs_a_host_cluster:
  en: These hosts form no cluster that could be stretched.
  ja: ホストがクラスターを構成していないため、2 か所にまたがる構成にはできない。
stretched_cluster_makes_no_copy_at_the_named_site:
  en: A replica at another site is required, and this cluster is lost with its two locations.
  ja: 別のサイトへの複製が必要であるが、このクラスターは 2 か所が同時に被災すると停止する。
stretched_cluster_needs_two_places:
  en: "It needs hosts and storage in two locations, and this cluster is in one."
  ja: ホストとストレージを 2 か所に置く必要があるが、このクラスターは 1 か所にある。
log_shipping_comes_after_copies_of_the_deployment: &copies-itself
  en: This deployment already has its own replication.
  ja: この構成には、レプリケーション機能が既に備わっている。
dfs_replication_comes_after_copies_of_the_deployment: *copies-itself
azure_site_recovery_takes_longer_than_tolerated: &too-slow
  en: Even at best it exceeds the RTO.
  ja: 最短の場合でも、RTO を超える。
backup_restore_takes_longer_than_tolerated: *too-slow
azure_site_recovery_loses_more_than_tolerated: &too-old
  en: Even at best it exceeds the RPO.
  ja: 最良の場合でも、RPO を超える。
backup_restore_loses_more_than_tolerated: *too-old
azure_site_recovery_is_not_available: {en: This site may not use Azure., ja: このサイトでは Azure を利用できない。}
backup_restore_is_not_available: {en: No off-site backup is specified for this site., ja: このサイトには遠隔地バックアップの指定がない。}
nlb_needs_two_machines: &one-machine
  en: "It needs two servers, and this system is limited to one."
  ja: サーバーが 2 台以上必要だが、このシステムは 1 台に限られている。
load_balancer_does_not_serve_one_machine: *one-machine
guest_cluster_needs_two_machines: *one-machine
guest_cluster_on_one_host_is_for_tests: *one-host
guest_cluster_suits_cluster_aware_applications_only:
  en: The application is not known to be cluster-aware, so the cluster could only run it as a generic service.
  ja: アプリケーションのクラスター対応を確認できていないため、汎用サービスとしてしかクラスター化できない。
restart_and_live_migration_needs_a_host_cluster: &no-cluster
  en: Only a host cluster restarts VMs, and these hosts form none.
  ja: 仮想マシンを自動で再起動できるのはホスト クラスターだけだが、これらのホストはクラスターを構成していない。
restart_only_needs_a_host_cluster: *no-cluster
restart_alone_needs_a_host_cluster: *no-cluster
replica_has_no_place_to_go:
  en: No other host or site may hold the replica.
  ja: レプリカを置けるホストやサイトがない。
log_shipping_goes_to_another_site: &no-site
  en: "It replicates to another site, and none is named."
  ja: 別のサイトに複製する方式だが、複製先のサイトが指定されていない。
dfs_replication_goes_to_another_site: *no-site
storage_replica_goes_to_another_site: *no-site
array_replication_goes_to_another_site: *no-site
log_shipping_needs_a_connection: &no-line
  en: "It needs a WAN link between the sites, and there is none."
  ja: サイト間の回線が必要だが、回線がない。
dfs_replication_needs_a_connection: *no-line
storage_replica_needs_a_connection: *no-line
array_replication_needs_a_connection: *no-line
own_copy_has_no_connection: *no-line
storage_replica_leaves_out_data_beside_the_volumes: &beside
  en: "It replicates the volumes of the hosts, and the guests keep data on storage outside them."
  ja: 複製の対象はホストのボリュームだが、ゲストはその外部のストレージにデータを置いている。
storage_replica_leaves_out_what_guests_share_elsewhere: *beside
backup_restore_leaves_out_data_beside_the_disks: &not-backed-up
  en: A backup from the hosts leaves out the data that the guests keep outside their virtual disks.
  ja: ゲストが仮想ディスクの外部に置いたデータは、ホストからのバックアップに含まれない。
backup_restore_leaves_out_what_guests_share: *not-backed-up
backup_restore_has_no_machine_backup: &no-backup
  en: No backup is planned from which it could be restored.
  ja: 復元に使用できるバックアップが計画されていない。
backup_restore_has_no_shared_data_backup: *no-backup
azure_site_recovery_does_not_suit_the_deployment:
  en: "Members of an availability group, a mirrored pair or a DAG replicate their data themselves, and are not replicated by Azure Site Recovery."
  ja: 可用性グループ、ミラーリング、DAG のメンバーは自身でデータを複製するため、Azure Site Recovery の対象としない。
azure_site_recovery_does_not_suit_the_usb_device:
  en: The USB device of its host would be missing in Azure.
  ja: ホストに接続した USB デバイスは、Azure では使用できない。
azure_site_recovery_does_not_suit_the_gpu:
  en: The GPU of its host would be missing in Azure.
  ja: ホストの GPU は、Azure には引き継げない。
azure_site_recovery_reaches_no_third_place: &no-third
  en: "A replica at a third site is required, which this method does not make."
  ja: 3 か所目への複製が必要だが、この方式では作成できない。
backup_restore_reaches_no_third_place: *no-third
storage_replica_reaches_no_third_place: *no-third
array_replication_reaches_no_third_place: *no-third
storage_replica_keeps_no_earlier_states: &no-history
  en: Earlier recovery points are required, and this method keeps only the latest state.
  ja: 過去の復旧ポイントが必要だが、この方式は最新の状態しか保持しない。
array_replication_keeps_no_earlier_states: *no-history
basic_group_has_no_third_replica_at_the_other_site:
  en: SQL Server Standard allows two replicas, and both are at this site. Use log shipping, or the Enterprise edition.
  ja: SQL Server Standard のレプリカは 2 台までで、どちらもこのサイトにある。ログ配布を併用するか、Enterprise エディションにする。
group_of_one_server_has_its_partner_at_the_other_site:
  en: With one server at this site, the server at the other site is its availability replica.
  ja: このサイトのサーバーは 1 台のため、複製先のサーバーは可用性レプリカとして構成する。
guest_cluster_has_no_storage_that_it_could_share:
  en: The nodes of a guest cluster need shared storage, and none is available to them.
  ja: ゲスト クラスターには全ノードで共有するストレージが必要であるが、どの方式も使用できない。
