# The topology picture. KEY.2 and KEY.3 are shorter forms of KEY; KEY.one is its form for a count of 1.
comma: {en: ", ", ja: "、"}
headline: {en: "{platform}; {protection}", ja: "{platform}、{protection}"}
headline.empty: {en: No workload yet, ja: ワークロードは未登録}
headline.cluster: {en: "A cluster of {count} hosts with {storage} runs {machines}", ja: "{count} ノードのクラスターと{storage}で{machines}を稼働"}
headline.cluster.2: {en: "{count} clustered hosts run {machines}", ja: "{count} ノードのクラスターで{machines}を稼働"}
headline.stretched: {en: "One cluster of {count} hosts in two buildings runs {machines}", ja: "2 棟にまたがる {count} ノードのクラスターで{machines}を稼働"}
headline.stretched.2: {en: "{count} hosts in two buildings run {machines}", ja: "2 棟のホスト {count} 台で{machines}を稼働"}
headline.standalone: {en: "{count} standalone hosts run {machines}", ja: "スタンドアロン ホスト {count} 台で{machines}を稼働"}
headline.standalone.one: {en: "One host runs {machines}", ja: "ホスト 1 台で{machines}を稼働"}
headline.uncounted: {en: "Hosts, still to be counted, run {machines}", ja: "{machines}を稼働 (ホストの台数は未定)"}
headline.clusters: {en: "{clusters} clusters with {count} hosts run {machines}", ja: "{clusters} クラスター、ホスト {count} 台で{machines}を稼働"}
headline.sites: {en: "{count} hosts at {sites} sites run {machines}", ja: "{sites} サイト、ホスト {count} 台で{machines}を稼働"}
headline.copies: {en: "{site} holds the copies", ja: "{site}に複製"}
headline.azure: {en: Azure holds the copies, ja: Azure に複製}
headline.off-site: {en: backups are kept off site, ja: バックアップは遠隔地に保管}
headline.in-site: {en: another host keeps a copy, ja: 別のホストに複製を保持}
headline.any-host: {en: any one host may fail, ja: ホスト 1 台の障害から自動復旧}
stamp.met: {en: Example placement, ja: 配置は例示}
stamp.unknown: {en: Not yet assessed, ja: 評価は未確定}
stamp.at-risk: {en: Requirements at risk, ja: 要件未達のおそれ}
stamp.not-met: {en: Requirements not met, ja: 要件未達}
page: {en: "{number} of {count}", ja: "{number} / {count}"}
page.overview: {en: All sites, ja: サイトの全体像}
page.continued: {en: "{name}, continued", ja: "{name} (続き)"}

role.main: {en: main site, ja: メイン サイト}
role.dr: {en: recovery site, ja: 災害対策サイト}
building: {en: "Building {number}", ja: "建物 {number}"}
users: {en: Users, ja: 利用者}
load-balancer: {en: Load balancer, ja: ロード バランサー}
load-balancer.2: {en: Balancer, ja: 負荷分散}
switches: {en: "{count} switches", ja: "スイッチ {count} 系統"}
switches.one: {en: one switch, ja: スイッチ 1 系統}
line: {en: Line, ja: 回線}
line.none: {en: No line, ja: 回線なし}
line.needed: {en: "needs {speed}", ja: "{speed} が必要"}
line.guessed: {en: "assumed: up to {speed}", ja: "仮定値で最大 {speed}"}
line.guessed.2: {en: "≤ {speed}?", ja: "仮定 ～{speed}"}
hosts: {en: "{count} hosts", ja: "ホスト {count} 台"}
hosts.one: {en: 1 host, ja: ホスト 1 台}
hosts.more: {en: "{count} more", ja: "ほか {count} 台"}
hosts.unknown: {en: Hosts, ja: ホスト}
clusters: {en: "{clusters} clusters, {count} hosts", ja: "{clusters} クラスター、ホスト {count} 台"}
cluster.failover: {en: "Failover cluster, {count} hosts", ja: "{count} ノード クラスター"}
cluster.failover.2: {en: "Cluster, {count} hosts", ja: "{count} ノード"}
cluster.stretched: {en: "One failover cluster, {count} hosts", ja: "2 棟で 1 クラスター ({count} ノード)"}
cluster.stretched.2: {en: "One cluster, {count} hosts", ja: "{count} ノード クラスター"}
cluster.named: {en: "{name} cluster, {count} hosts", ja: "{name}クラスター、{count} 台"}
cluster.named.2: {en: "{name}, {count} hosts", ja: "{name}、{count} 台"}
cluster.named.3: {en: "…{end}, {count} hosts", ja: "…{end}、{count} 台"}
cluster.named.one: {en: "{name}, 1 host", ja: "{name}、1 台"}
cluster.named.2.one: {en: "{name}, 1 host", ja: "{name}、1 台"}
cluster.named.3.one: {en: "…{end}, 1 host", ja: "…{end}、1 台"}
cluster.standalone: {en: "{count} standalone hosts", ja: "スタンドアロン {count} 台"}
cluster.standalone.one: {en: Standalone host, ja: スタンドアロン}
cluster.open: {en: "{title} (still open)", ja: "{title} (未確定)"}
cluster.uncounted: {en: Failover cluster, ja: フェールオーバー クラスター}
cluster.uncounted.2: {en: Cluster, ja: クラスター}
cluster.uncounted-standalone: {en: Standalone hosts, ja: スタンドアロン}
cores: {en: "{count} cores", ja: "{count} コア"}
each: {en: "each {size}", ja: "各 {size}"}
needs: {en: "needs {size}", ja: "必要容量 {size}"}
needs.2: {en: "≥ {size}", ja: "{size} 以上"}
storage.fc-san: {en: Fibre Channel storage, ja: FC ストレージ}
storage.fc-san.2: {en: FC array, ja: FC-SAN}
storage.iscsi: {en: iSCSI storage, ja: iSCSI ストレージ}
storage.iscsi.2: {en: iSCSI array, ja: iSCSI}
storage.shared-sas: {en: SAS storage, ja: 共有 SAS}
storage.smb3: {en: SMB file server, ja: SMB ファイル共有}
storage.smb3.2: {en: SMB share, ja: SMB 共有}
storage.s2d: {en: Storage Spaces Direct, ja: 記憶域スペース ダイレクト}
storage.s2d.2: {en: S2D, ja: S2D}
storage.local: {en: Local disks, ja: 内蔵ディスク}
storage.none: {en: No shared storage, ja: 共有ストレージなし}
mirror.s2d: {en: mirrors the pool, ja: プールをミラー}
mirror.storage-replica: {en: Storage Replica, ja: 記憶域レプリカ}
mirror.array: {en: arrays mirror, ja: 筐体間ミラー}
mirror.asynchronous: {en: asynchronous copy, ja: 非同期の複製}
mirror.asynchronous.2: {en: async copy, ja: 非同期}
mirror.none: {en: no copy, ja: 複製なし}
witness.disk: {en: "{count} disk witnesses", ja: "ディスク監視 × {count}"}
witness.disk.one: {en: Disk witness, ja: ディスク監視}
witness.site: {en: File share witness, ja: ファイル共有監視}
witness.site.2: {en: Witness, ja: クォーラム監視}
witness.third-place: {en: "Third place: file share witness", ja: "第 3 の拠点: ファイル共有監視"}
witness.third-place.2: {en: "Third place: witness", ja: "第 3 の拠点: クォーラム監視"}
witness.azure: {en: "Azure: cloud witness", ja: "Azure: クラウド監視"}
witness.hosts: {en: witness machine, ja: クォーラム監視用の仮想マシン}
witness.for: {en: "for {names}", ja: "{names}用"}
witness.for-count: {en: "for {count} clusters", ja: "{count} クラスター用"}
witness.for-count.one: {en: for 1 cluster, ja: 1 クラスター用}
witness.the-hosts: {en: the hosts, ja: ホスト}
place.azure: {en: Azure Site Recovery, ja: Azure Site Recovery}
place.off-site: {en: Off-site backup, ja: 遠隔地バックアップ}
place.for: {en: "for {machines}", ja: "{machines}分"}

machines: {en: "{count} machines", ja: "仮想マシン {count} 台"}
machines.one: {en: 1 machine, ja: 仮想マシン 1 台}
machines.2: {en: "{count} VMs", ja: "{count} 台"}
machines.2.one: {en: 1 VM, ja: 1 台}
machines.3: {en: "× {count}", ja: "× {count}"}
machines.more: {en: "+ {count} machines", ja: "ほか {count} 台"}
machines.more.one: {en: + 1 machine, ja: ほか 1 台}
and-more: {en: "{name} and {count} more", ja: "{name} ほか {count} 台"}
directory: {en: Active Directory, ja: Active Directory}
directory.2: {en: AD, ja: AD}
method.directory: {en: "{count} domain controllers", ja: "ドメイン コントローラー {count} 台"}
method.directory.one: {en: 1 domain controller, ja: ドメイン コントローラー 1 台}
method.directory.2: {en: "{count} DCs", ja: "DC {count} 台"}
method.directory.2.one: {en: 1 DC, ja: DC 1 台}
method.ag: {en: availability group, ja: 可用性グループ}
method.ag.2: {en: AG, ja: AG}
method.ag-synchronous: {en: "availability group, locally synchronous", ja: 可用性グループ (サイト内は同期)}
method.ag-synchronous.2: {en: "AG, local sync", ja: AG (サイト内同期)}
method.ag-synchronous.3: {en: AG, ja: AG}
method.ag-asynchronous: {en: asynchronous availability group, ja: 非同期の可用性グループ}
method.ag-asynchronous.2: {en: AG, ja: AG}
method.dhcp-failover: {en: DHCP failover, ja: DHCP フェールオーバー}
method.database: {en: standby server, ja: 待機サーバー}
method.servers: {en: several servers, ja: 複数台構成}
method.mail: {en: database availability group, ja: データベース可用性グループ}
method.mail.2: {en: DAG, ja: DAG}
method.guest-cluster: {en: guest cluster, ja: ゲスト クラスター}
method.guest-cluster.2: {en: cluster, ja: クラスター}
method.nlb: {en: "NLB farm, one address", ja: NLB で負荷分散}
method.nlb.2: {en: NLB, ja: NLB}
method.balanced: {en: behind the load balancer, ja: ロード バランサーで負荷分散}
method.balanced.2: {en: load-balanced, ja: 負荷分散}
method.restart: {en: restart on another host, ja: 別のホストで再起動}
method.restart.2: {en: restart, ja: 再起動}
method.unprotected: {en: no restart on another host, ja: 別のホストでの再起動なし}
method.unprotected.2: {en: no restart, ja: 再起動なし}
rest.groups: {en: "{count} groups of servers", ja: "冗長構成 {count} 組"}
rest.groups.one: {en: 1 group of servers, ja: 冗長構成 1 組}
rest.groups.2: {en: "{count} groups", ja: "冗長 {count} 組"}
rest.groups.2.one: {en: 1 group, ja: 冗長 1 組}
rest.restart: {en: "{count} restart on another host", ja: "{count} 台は別のホストで再起動"}
rest.restart.one: {en: 1 restarts on another host, ja: 1 台は別のホストで再起動}
rest.restart.2: {en: "{count} restart", ja: "再起動 {count} 台"}
rest.restart.2.one: {en: 1 restarts, ja: 再起動 1 台}
rest.unprotected: {en: "{count} without restart", ja: "{count} 台は再起動なし"}
rest.copied: {en: "{count} also copied", ja: "{count} 台は複製あり"}
rest.copied.2: {en: "{count} copied", ja: "複製 {count} 台"}
rest.held: {en: "{count} copies kept here", ja: "複製 {count} 台を保持"}
rest.held.one: {en: 1 copy kept here, ja: 複製 1 台を保持}
rest.held.2: {en: "{count} copies", ja: "複製 {count} 台"}
rest.held.2.one: {en: 1 copy, ja: 複製 1 台}
received.replicas: {en: "{count} replicas", ja: "レプリカ {count} 台"}
received.replicas.one: {en: 1 replica, ja: レプリカ 1 台}
received.copies: {en: "{count} copies", ja: "複製 {count} 台"}
received.copies.one: {en: 1 copy, ja: 複製 1 台}
received.off: {en: off until started by hand, ja: 停止中、障害時に手動で起動}
received.off.2: {en: off until needed, ja: 通常は停止}
received.mixed: {en: "{count} of them running", ja: "うち {count} 台は稼働中"}
method.copied: {en: all copied, ja: すべて複製}
kept.azure: {en: copied to Azure, ja: Azure へ複製}
kept.off-site: {en: backed up off site, ja: 遠隔地にバックアップ}
copied-to: {en: "copied to {site}", ja: "{site}へ複製"}
member.machine: {en: "VM {number}", ja: "VM {number}"}
member.controller: {en: "DC {number}", ja: "DC {number}"}
member.replica: {en: replica, ja: レプリカ}
member.database.running: {en: primary, ja: プライマリ}
member.database.running.2: {en: active, ja: 稼働}
member.database.standby: {en: secondary, ja: セカンダリ}
member.database.standby.2: {en: standby, ja: 待機}
member.guest-cluster.running: {en: active, ja: 稼働}
member.guest-cluster.standby: {en: passive, ja: 待機}
copy.hyper-v-replica: {en: Hyper-V Replica, ja: Hyper-V レプリカ}
copy.hyper-v-replica.2: {en: Replica, ja: レプリカ}
copy.application: {en: Own replication, ja: 製品の複製機能}
copy.sql-server: {en: SQL Server, ja: SQL Server}
copy.exchange: {en: Exchange, ja: Exchange}
copy.ad-domain-controller: {en: AD replication, ja: AD の複製}
copy.web-server: {en: Same content, ja: 同一コンテンツ}
copy.log-shipping: {en: Log shipping, ja: ログ配布}
copy.dfs-replication: {en: DFS Replication, ja: DFS の複製}
copy.storage-replica: {en: Storage Replica, ja: 記憶域レプリカ}
copy.array-replication: {en: Array replication, ja: 筐体間の複製}
copy.array-replication.2: {en: Arrays, ja: 筐体間}
copy.azure-site-recovery: {en: Azure Site Recovery, ja: Azure Site Recovery}
copy.backup-restore: {en: Backup, ja: バックアップ}
copy.several: {en: Copies, ja: 複製}
copy.ways: {en: "in {count} ways", ja: "{count} 方式"}
copy.interval: {en: "every {time}", ja: "{time}間隔"}
copy.synchronous: {en: synchronous, ja: 同期}
copy.asynchronous: {en: asynchronous, ja: 非同期}

legend.running: {en: running, ja: 稼働}
legend.standby: {en: standby, ja: 待機}
legend.off: {en: starts after a failure, ja: 障害時に起動}
legend.paths: {en: paths A and B, ja: 冗長経路 A、B}
legend.copy: {en: copy, ja: 複製}
legend.broker: {en: Replica Broker, ja: レプリカ ブローカー}
legend.lost: {en: lost, ja: 停止}
legend.takeover: {en: takeover, ja: 引き継ぎ}
legend.apart: {en: Members of a group stay on different hosts, ja: 冗長構成の仮想マシンは別々のホストに配置}
legend.apart.2: {en: Members stay apart, ja: 別々のホストに配置}
legend.acts: {en: "To do: {acts}", ja: "必要な対応: {acts}"}
legend.acts.2: {en: An operator has to act, ja: 担当者の対応が必要}
legend.nobody: {en: Nobody has to act, ja: 担当者の対応は不要}

if.host: {en: If a host fails, ja: ホスト障害時}
if.switch: {en: If a switch fails, ja: スイッチ障害時}
if.storage: {en: If the storage fails, ja: ストレージ障害時}
if.site: {en: If the site is lost, ja: サイト被災時}
failure: {en: "{what}: {effect}", ja: "{what}: {effect}"}
failure.at: {en: "{what} ({place})", ja: "{what} ({place})"}
failure.line-down: {en: No WAN, ja: 回線断}
failure.lost: {en: LOST, ja: 停止}
effect.unaffected: {en: nothing stops, ja: 停止なし}
effect.back: {en: "back within {time}", ja: "{time}以内に復旧"}
effect.by-hand: {en: "back within {time}, by hand", ja: "手動で{time}以内に復旧"}
effect.unbounded: {en: recovery is not certain, ja: 復旧は保証されない}
effect.down: {en: "{machines} down until repaired", ja: "{machines}が復旧まで停止"}
effect.cut-off: {en: the machines cannot be reached, ja: 仮想マシンに接続できない}
effect.open: {en: depends on open questions, ja: 未回答の質問による}
effect.loss: {en: "up to {time} of data lost", ja: "データ損失は最大{time}"}
effect.no-loss: {en: no data lost, ja: データ損失なし}
effect.depends: {en: "at worst, {effect}", ja: "最悪の場合は{effect}"}
fate.unaffected: {en: keeps running, ja: 影響なし}
fate.switches: {en: "takes over in {time}", ja: "{time}で引き継ぎ"}
fate.restarts: {en: "restarts in {time}", ja: "{time}で再起動"}
fate.own-copy: {en: "manual failover, {time}", ja: "手動切り替え {time}"}
fate.by-hand: {en: "started by hand, {time}", ja: "手動起動 {time}"}
fate.within: {en: "≤ {time}", ja: "～{time}"}
fate.open: {en: still open, ja: 未確定}
fate.cut-off: {en: not reachable, ja: 接続不可}
fate.down: {en: down until repaired, ja: 復旧まで停止}
fate.down.2: {en: down, ja: 停止}
fate.uncertain: {en: may stay down, ja: 復旧しないおそれ}
fate.worst: {en: "at worst: {fate}", ja: "最悪で{fate}"}
fate.not-met: {en: "NOT MET: {fate}", ja: "要件未達: {fate}"}
fate.not-met.2: {en: NOT MET, ja: 要件未達}
fate.at-risk: {en: "AT RISK: {fate}", ja: "未達のおそれ: {fate}"}
fate.at-risk.2: {en: AT RISK, ja: 未達のおそれ}
votes.yes: {en: "keeps quorum: {left} of {before} votes", ja: "クォーラム維持 ({before} 票中 {left} 票)"}
votes.yes.2: {en: "{left} of {before} votes", ja: "{before} 票中 {left} 票"}
votes.no: {en: "loses quorum: {left} of {before} votes", ja: "クォーラム喪失 ({before} 票中 {left} 票)"}
votes.no.2: {en: loses quorum, ja: クォーラム喪失}
votes.depends: {en: may lose quorum, ja: クォーラム喪失のおそれ}
