# Guest clusters in the parameter sheet and the build plan.
guest.cluster: {en: guest cluster, ja: ゲスト クラスター}
guest.instance: {en: SQL Server instance, ja: SQL Server インスタンス}
guest.listener: {en: listener, ja: リスナー}
guest.dag: {en: DAG, ja: DAG}
guest.role: {en: clustered role, ja: クラスター化された役割}
guest.item.name: {en: "{name}: network name of the {what}", ja: "{name}: {what}のネットワーク名"}
guest.item.address: {en: "{name}: IP address of the {what} at {site}", ja: "{name}: {what}の IP アドレス ({site})"}
guest.item.dag-address: {en: "{name}: IP address of the {what} at {site} (if it has one)", ja: "{name}: {what}の IP アドレス ({site}、割り当てる場合)"}
guest.item.file-share: {en: "{name}: path of the file share witness", ja: "{name}: ファイル共有監視のパス"}
guest.item.cloud: {en: "{name}: storage account of the cloud witness", ja: "{name}: クラウド監視のストレージ アカウント"}
guest.item.target: {en: "{name}: iSCSI name (IQN) of the storage", ja: "{name}: ストレージの iSCSI 名 (IQN)"}
guest.item.portal: {en: "{name}: IP address of the storage on path {path}", ja: "{name}: ストレージの IP アドレス (パス {path})"}
guest.item.iscsi: {en: "{name}: iSCSI address of node {node} on path {path}", ja: "{name}: ノード {node} の iSCSI 用 IP アドレス (パス {path})"}
guest.disk.data: {en: "Shared data of {name}", ja: "{name}の共有データ"}
guest.disk.witness: {en: "Disk witness of {name}", ja: "{name}のディスク監視"}

manual.guest-luns: {en: Storage for the guest clusters, ja: ゲスト クラスター用ストレージの確保}
manual.guest-luns.text:
  en: "Create these LUNs or shares before the volumes of the hosts. Give only the nodes of each guest cluster access to them, and do not make them CSVs of the hosts. The data may be divided among several, such as for databases and logs.{disks}"
  ja: "ホストのボリュームより先に、次の LUN または共有を作成します。アクセスは各ゲスト クラスターのノードだけに許可し、ホストの CSV には追加しません。共有データは、データベース用とログ用などに分割できます。{disks}"
manual.guest-disks: {en: Connect the guest clusters to their storage, ja: ゲスト クラスターのストレージへの接続}
manual.guest-disks.text:
  en: "Connect every node to the LUNs or shares of its guest cluster, except a standby with its own copy of the data. For iSCSI, use the addresses in the parameter sheet. Format new, empty LUNs from one node only. ({names})"
  ja: "各ノードを、そのゲスト クラスターの LUN または共有に接続します (データの複製を持つ待機系は除く)。iSCSI のアドレスは、パラメーターシートに従います。新規の空の LUN は、1 台のノードからだけフォーマットします。({names})"
manual.guest-cluster: {en: Create the guest clusters, ja: ゲスト クラスターの作成}
manual.guest-cluster.text:
  en: "Create each guest cluster or DAG that does not exist yet, with the name and addresses in the parameter sheet. The sheet also has those for its instance, listener or role. ({names})"
  ja: "未作成のゲスト クラスターまたは DAG を、パラメーターシートの名前と IP アドレスで作成します。インスタンス、リスナー、役割の名前と IP アドレスも、シートに従います。({names})"
guest.item.alternate: {en: "{name}: server and directory of the alternate witness at {site}", ja: "{name}: 代替ミラーリング監視のサーバーとディレクトリ ({site})"}
manual.guest-instance: {en: "Install the failover cluster instance", ja: "フェールオーバー クラスター インスタンスのインストール"}
manual.guest-instance.text: {en: "Unless the instance exists, run SQL Server Setup as a new failover cluster installation on one node. Use the shared disks, name and address of the parameter sheet. With Setup, add the other nodes that have these disks, then move the databases in and test a failover. ({names})", ja: "インスタンスが未作成の場合は、1 台のノードで SQL Server フェールオーバー クラスターの新規インストールを実行します。共有ディスク、名前、IP アドレスは、パラメーターシートに従います。共有ディスクに接続した残りのノードをセットアップで追加し、データベースを移行して、フェールオーバーを確認します。({names})"}
manual.standalone-instance:
  en: "Install SQL Server on the standby"
  ja: "待機系への SQL Server のインストール"
manual.standalone-instance.text:
  en: "Unless it exists, install a standalone instance on the standby's own disks. The standby is a node of the guest cluster, but never add it to the failover cluster instance. ({names})"
  ja: "未導入の場合は、待機系の専用ディスクにスタンドアロン インスタンスをインストールします。待機系はゲスト クラスターのノードにしますが、フェールオーバー クラスター インスタンスには追加しないでください。({names})"
manual.guest-file-server: {en: "Create the file server role", ja: "ファイル サーバーの役割の作成"}
manual.guest-file-server.text: {en: "Unless the role exists, install File Server on every node and add the role in Failover Cluster Manager. Use the shared disks, name and address of the parameter sheet. Create the shares, move the files in and test a failover. ({names})", ja: "役割が未作成の場合は、全ノードにファイル サーバーをインストールし、フェールオーバー クラスター マネージャーで役割を追加します。共有ディスク、名前、IP アドレスは、パラメーターシートに従います。共有を作成してファイルを移行し、フェールオーバーを確認します。({names})"}
manual.alternate-witness: {en: "Set the alternate witness of the DAG", ja: "DAG の代替ミラーリング監視サーバーの設定"}
manual.alternate-witness.text: {en: "A site failover requires an alternate witness at {site}. Add Exchange Trusted Subsystem to the local administrators of that server. Run `Set-DatabaseAvailabilityGroup` with `-AlternateWitnessServer` and `-AlternateWitnessDirectory` as in the parameter sheet. ({names})", ja: "切り替えには、{site}の代替ミラーリング監視サーバーが必須です。そのローカル管理者に Exchange Trusted Subsystem を追加します。パラメーターシートに従い、`Set-DatabaseAvailabilityGroup` で `-AlternateWitnessServer` と `-AlternateWitnessDirectory` を設定します。({names})"}
