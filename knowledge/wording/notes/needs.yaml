# What rules conclude is needed, as noun phrases: "... is needed", "...が必要である".
need.host-cluster: {en: a host cluster, ja: ホスト クラスター}
need.host-cluster-too: {en: a host cluster as a further layer, ja: 追加の保護としてのホスト クラスター}
need.copy-on-another-host: {en: a replica on another host, ja: 別ホストへの複製}
need.guest-cluster: {en: a guest cluster, ja: ゲスト クラスター}
need.shared-storage: {en: shared storage for the guest cluster, ja: ゲスト クラスター用の共有ストレージ}
need.path-to-shared-storage: {en: a path from every guest node to the shared storage, ja: 各ゲスト ノードから共有ストレージへの経路}
need.guest-iscsi-network: {en: an iSCSI network for the guests, ja: ゲスト OS 用の iSCSI ネットワーク}
need.replica-broker: {en: a Hyper-V Replica Broker, ja: Hyper-V レプリカ ブローカー}
need.two-cluster-layers: {en: operation of clusters in both hosts and guests, ja: ホストとゲストの両方でのクラスターの運用}
need.local-quorum: {en: a majority of votes within the site, ja: サイト内だけで過半数となる票の構成}
