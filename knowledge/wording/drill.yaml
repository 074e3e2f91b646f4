# Texts of the failure drill. They stand in tables, so the Japanese ones end in nouns.
failure.host: {en: A host fails, ja: ホスト 1 台の障害}
failure.host-in-maintenance: {en: "A host fails while another one is in maintenance", ja: "保守中における別のホストの障害"}
failure.maintenance: {en: A host is in maintenance, ja: ホスト 1 台の保守}
failure.place: {en: "One of the two locations is lost", ja: "一方の建物の被災"}
failure.place-and-host: {en: "One of the two locations is lost, then a host in the other", ja: "一方の建物の被災後、もう一方のホスト 1 台の障害"}
failure.larger-place: {en: The location with more hosts is lost, ja: ホストが多い場所の停止}
failure.smaller-place: {en: The location with fewer hosts is lost, ja: ホストが少ない場所の停止}
failure.line: {en: "The connection between the two locations fails", ja: "建物間の回線断"}
failure.witness: {en: The quorum witness fails, ja: クォーラム監視の障害}
failure.switch: {en: A network switch fails, ja: ネットワーク スイッチ 1 台の障害}
failure.disk: {en: A disk fails, ja: ディスク 1 台の故障}
failure.storage: {en: The shared storage fails, ja: 共有ストレージの障害}
failure.storage-of-one-place: {en: "The storage of one location fails", ja: "一方の建物のストレージの障害"}
failure.domain-controller: {en: A domain controller fails, ja: ドメイン コントローラー 1 台の障害}
failure.isolation: {en: The site is cut off, ja: 回線障害によるサイトの孤立}
failure.corruption: {en: Data corruption, ja: データ破損}
failure.site: {en: The whole site is lost, ja: サイト全体の停止}

at-site: {en: "{fate} (at {site})", ja: "{fate} ({site})"}

votes.yes: {en: "the cluster continues: {left} of {before} votes left, {needed} needed", ja: "クラスターは稼働継続 ({before} 票中 {left} 票が残存、必要数 {needed} 票)"}
votes.depends: {en: "the cluster stops if the failure takes the deciding vote, and continues otherwise", ja: "決め手となる票を持つ側の障害ではクラスターが停止、それ以外は稼働継続"}
votes.no: {en: "the cluster stops: {left} of {before} votes left, {needed} needed", ja: "クラスターは停止 ({before} 票中 {left} 票が残存、必要数 {needed} 票)"}
votes.none: {en: "the cluster stops, because no vote is left", ja: "票が残らないため、クラスターは停止"}
votes.between: {en: "{least} or {most}", ja: "{least} または {most}"}
pool.yes: {en: the S2D pool stays online, ja: S2D のプールはオンラインを維持}
pool.depends: {en: the S2D pool stays online if the cluster continues, ja: クラスターの稼働継続時は、S2D のプールもオンラインを維持}
pool.no: {en: "every VM stops, because the S2D pool goes offline", ja: "S2D のプールがオフラインになり、全仮想マシンが停止"}
pool.disputed: {en: "whether the S2D pool stays online is unconfirmed and has to be tested", ja: "S2D のプールがオンラインを維持するかは未確認 (試験が必要)"}
doubted: {en: "another Microsoft page says otherwise: {text}", ja: "Microsoft の別の文書に異なる記述あり: {text}"}

act.nobody: {en: none, ja: 対応不要}
act.restore-backup: {en: provide hosts and restore the off-site backup, ja: ホストの用意と遠隔地バックアップからの復元}
act.restore-to-new-host: {en: "provide a replacement host and restore the backup", ja: "代替ホストの用意とバックアップからの復元"}
act.start-in-azure: {en: fail over to Azure, ja: Azure へのフェールオーバー}
act.start-copies: {en: fail over to the replicas, ja: レプリカへのフェールオーバー}
act.force-array: {en: force the other storage system online, ja: もう一方のストレージ装置の強制オンライン}
act.check-own-copies: {en: fail over to the standby servers, ja: 待機サーバーへのフェールオーバー}
act.force-guest-quorum: {en: force quorum in the clusters of the guests, ja: ゲストのクラスターでのクォーラムの強制}
act.repair: {en: "repair the failed part, or restore from backup", ja: 障害箇所の復旧またはバックアップからの復元}
act.restore-data: {en: restore the last clean backup, ja: 最後の正常なバックアップからの復元}
act.rebuild: {en: rebuild what has no backup, ja: バックアップのないシステムの再構築}
act.restore-line: {en: restore the WAN link, ja: 回線の復旧}
act.end-maintenance: {en: take the host out of maintenance, ja: 保守中のホストの復帰}
act.choose-machines: {en: decide which VMs stay off, ja: 停止しておく仮想マシンの選定}
act.restore-pool: {en: bring hosts back until the pool has enough drives, ja: ホストの復旧 (プールに必要なドライブがそろうまで)}
act.force-quorum: {en: force the cluster to start, ja: クラスターの強制起動}

# What the fates take for granted, as conditions: the Japanese ones end in こと.
disputed: {en: "the S2D pool stays online, which has to be tested before go-live", ja: "S2D のプールが停止しないこと (本番稼働前の試験で確認する)"}
depends: {en: the failure hits the side that the cluster cannot do without, ja: クラスターの継続に必要な側が停止すること}
assumed.adapters-on-two-switches: {en: each host is connected to two switches, ja: 各ホストの NIC を 2 台のスイッチに分けて接続すること}
assumed.disks-are-redundant: {en: the disks are redundant, ja: ディスクが冗長化されていること}
assumed.storage-takes-over: {en: the storage in the other location takes over, ja: もう一方の場所のストレージが引き継ぐこと}
assumed.paths-to-both-arrays: {en: every host has paths to both storage systems, ja: 全ホストに両方のストレージ装置へのパスがあること}
assumed.hosts-halved: {en: "the hosts are divided as evenly as possible between the two locations", ja: "ホストを 2 つの建物にできるだけ均等に配置すること"}
assumed.members-in-both-places: {en: "the VMs of each service are divided between the two locations", ja: "冗長化したサーバーを 2 つの建物に分けて配置すること"}
assumed.disk-witness-in-one-place: {en: the witness disk is in the lost location, ja: ディスク監視が停止した側にあること}
assumed.witness-in-third-place: {en: "the witness is in a third location", ja: "クォーラム監視を第 3 の拠点に置くこと"}
assumed.witness-at-the-site: {en: "the witness share is at the site of its cluster", ja: クォーラム監視の共有をクラスターと同じサイトに置くこと}
assumed.storage-in-one-place: {en: the storage is in the lost location, ja: ストレージが停止した側にあること}
assumed.open-platform: {en: the current first choice for the host configuration is adopted, ja: ホストの構成が現時点の第一候補のとおりに決まること}
assumed.open-witness: {en: the current first choice for the witness is adopted, ja: クォーラム監視が現時点の第一候補のとおりに決まること}
assumed.open-host_storage: {en: the current first choice for the storage is adopted, ja: ストレージが現時点の第一候補のとおりに決まること}
act.repair.site: {en: "rebuild the site, then restore from backup", ja: サイトの再構築とバックアップからの復元}
