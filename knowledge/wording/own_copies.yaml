# What an application's own copy is called, by product and deployment (knowledge/text/estate/protection.py).
sql-server: {en: an availability replica or log shipping, ja: 可用性レプリカまたはログ配布}
sql-server.fci: {en: "an availability replica on a standalone instance, with manual failover", ja: スタンドアロン インスタンス上の可用性レプリカ (手動フェールオーバー)}
sql-server.ag: {en: an availability replica, ja: 可用性レプリカ}
sql-server.ag-asynchronous: {en: an availability replica with asynchronous commit, ja: 非同期コミットの可用性レプリカ}
sql-server.ag-read-scale: {en: an availability replica, ja: 可用性レプリカ}
sql-server.mirroring: {en: database mirroring, ja: データベース ミラーリング}
sql-server.log-shipping: {en: log shipping, ja: ログ配布}
sql-server.replication: {en: SQL Server replication, ja: SQL Server のレプリケーション}
exchange: {en: a member of the database availability group (DAG), ja: データベース可用性グループ (DAG) のメンバー}
ad-domain-controller: {en: another domain controller, ja: 別のドメイン コントローラー}
dns-server: {en: an additional DNS server, ja: 追加の DNS サーバー}
dhcp-server: {en: the partner in DHCP failover, ja: DHCP フェールオーバーのパートナー}
file-server: {en: DFS Replication, ja: DFS レプリケーション}
skype-for-business: {en: a paired pool, ja: ペアのプール}
sharepoint: {en: a standby farm fed by SQL Server, ja: SQL Server の機能で同期するスタンバイ ファーム}
oracle-database: {en: a Data Guard standby, ja: Data Guard のスタンバイ}
web-server: {en: standby web servers, ja: 待機用の Web サーバー}
configuration-manager: {en: a site server in passive mode, ja: パッシブ モードのサイト サーバー}
other: {en: replication feature of the product, ja: 製品のレプリケーション機能}
