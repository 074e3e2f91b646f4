# The start page. What is filled in ({...}) is escaped before.
start-heading: {en: "From your VMs to a design you can order", ja: "要件の整理から、発注できる構成まで"}
welcome: {en: "Answer four short steps. You get the right high-availability method for each workload, the topology, an order list, and the reasons with their sources. Your answers stay on this computer.", ja: "4 つのステップに回答すると、ワークロードごとに適した高可用性方式、構成図、調達品目を、理由と出典を付けて提案します。回答が外部に送信されることはありません。"}
start-picture: {en: "Example of a result, the reference design: a host cluster at the main site and one at the recovery site, with their workloads, storage and the replication between them.", ja: "結果の例 (参考構成)。メイン サイトと災害対策サイトのホスト クラスター、ワークロード、ストレージ、サイト間の複製を示す構成図です。"}
start-collect: {en: Collect the facts from the customer first, ja: 先に顧客から情報を集める}
start-example: {en: Or open a complete example, ja: 完成したサンプルを開く}
