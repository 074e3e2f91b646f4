# Questions asked once for each two sites between which machines may be copied.
- id: connected
  states: line
  kind: word
  change: purchase
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "yes"
  label: {en: "Connection between the hosts", ja: "ホスト間の通信"}
  title: {en: "Can the hosts of the two sites connect to each other over the network?", ja: "2 つのサイトのホスト同士は、ネットワークで通信できますか"}
  help:
    en: "Replication sends the changes of virtual disks from host to host."
    ja: "レプリケーションでは、仮想ハード ディスクの更新内容をホストからホストへ転送するため、ホスト間の通信経路が必要です。"
- id: trust
  states: directory
  kind: word
  change: settings
  words:
    same-domain: {en: Same domain, ja: 同じドメイン}
    trusted: {en: Domains that trust each other, ja: 信頼関係のある別ドメイン}
    untrusted: {en: Domains without a trust, ja: 信頼関係のない別ドメイン}
    workgroup: {en: Workgroup, ja: ワークグループ}
  default: same-domain
  label: {en: "Domains of the sites", ja: "サイト間のドメイン構成"}
  title: {en: "Are the hosts of the two sites in the same domain?", ja: "2 つのサイトのホストのドメイン構成はどれですか"}
  help:
    en: "Domains that trust each other accept each other's accounts; computers in a workgroup belong to no domain. This decides how Hyper-V Replica can authenticate."
    ja: "信頼関係のあるドメインでは、互いのアカウントを使用できます。ワークグループのコンピューターは、ドメインに参加していません。Hyper-V レプリカで使用できる認証方式は、ドメイン構成によって決まります。"
- id: round_trip
  states: line
  fixed: true
  kind: word
  change: purchase
  words:
    up-to-5: {en: Up to 5 ms, ja: 5 ミリ秒以下}
    more: {en: More than 5 ms, ja: 5 ミリ秒を超える}
  default: more
  ask_when: {connected: ["yes"]}
  label: {en: "Round-trip time between the sites", ja: "サイト間の往復遅延"}
  title: {en: "What is the round-trip time between the two sites?", ja: "2 つのサイト間の往復遅延はどのくらいですか"}
  help:
    en: "The round-trip time (RTT) is how long a packet takes there and back. Storage can be replicated synchronously, without data loss, only if this time is short."
    ja: "往復遅延 (RTT) は、パケットの往復に要する時間です。データ損失のない同期方式でストレージをレプリケートできるのは、往復遅延が短い場合だけです。"
