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
  en: "Connect every node to the LUNs or shares of its guest cluster. For iSCSI, use the addresses in the parameter sheet. Format new, empty LUNs from one node only. ({names})"
  ja: "各ノードを、そのゲスト クラスターの LUN または共有に接続します。iSCSI のアドレスは、パラメーターシートに従います。新規の空の LUN は、1 台のノードからだけフォーマットします。({names})"
manual.guest-cluster: {en: Create the guest clusters, ja: ゲスト クラスターの作成}
manual.guest-cluster.text:
  en: "Create each guest cluster or DAG that does not exist yet, with the name and addresses in the parameter sheet. The sheet also has those for its instance, listener or role. ({names})"
  ja: "未作成のゲスト クラスターまたは DAG を、パラメーターシートの名前と IP アドレスで作成します。インスタンス、リスナー、役割の名前と IP アドレスも、シートに従います。({names})"
