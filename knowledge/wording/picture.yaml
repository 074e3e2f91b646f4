# The topology picture. Each label has one wording; KEY.one is its form for a count of 1.
# KEY.vms counts the listed VMs, in a design whose inventory names no systems or splits one.
# Only {name} gives way where room is short. tests/diagrams/test_slots.py tries the rest.
comma: {en: ", ", ja: "、"}
names: {en: "{name}", ja: "{name}"}
names.tiers: {en: "{name} ({count} systems)", ja: "{name} ({count} 件)"}
names.in-tier: {en: "{title}: {name}", ja: "{title}: {name}"}
names.example: {en: "{name} etc.", ja: "{name} など"}
names.again: {en: "{name} (as above)", ja: "{name} (再掲)"}
names.same-vms: {en: "no further VMs", ja: "VM は上段に記載"}
names.part: {en: "Part of {name}", ja: "{name}の一部"}
names.part-of-tier: {en: "Some {name} VMs", ja: "「{name}」の一部"}
names.new-controller: {en: "New DC", ja: "新規の DC"}
method.only-affected: {en: "affects only {name}", ja: "該当は{name}のみ"}
names.for: {en: "for {name}", ja: "{name}用"}
plain: {en: "{text}", ja: "{text}"}
more: {en: "{names} +{count} more", ja: "{names} ほか {count} 件"}
page: {en: "page {number} of {count}", ja: "{number} / {count} ページ"}
page.continued: {en: "{name}, part {number}", ja: "{name} (その {number})"}
page.overview: {en: "All clusters", ja: "全クラスター"}
page.details.one: {en: "page {number}", ja: "p.{number}"}
page.details: {en: "from page {number}", ja: "p.{number} 以降"}
systems: {en: "{count} systems", ja: "{count} システム"}
systems.one: {en: "1 system", ja: "1 システム"}
systems.vms: {en: "{count} VMs", ja: "VM {count} 台"}
systems.vms.one: {en: "1 VM", ja: "VM 1 台"}
systems.with-added: {en: "{vms} plus {count} added", ja: "{vms}と追加の {count} 台"}
hosts: {en: "{count} hosts", ja: "ホスト {count} 台"}
hosts.one: {en: "1 host", ja: "ホスト 1 台"}
the-hosts: {en: "the hosts", ja: "ホスト"}
the-design: {en: "the design", ja: "設計全体"}

headline.empty: {en: "No workload yet", ja: "ワークロードは未登録"}
headline.uncounted: {en: "Hosts, still to be counted, run {systems}", ja: "{systems}を稼働 (ホストの台数は未定)"}
headline.site: {en: "{name} runs {systems} on {hosts}", ja: "{name}は{hosts}で{systems}を稼働"}
headline.buildings: {en: "{name} runs {systems} on {hosts} in two buildings", ja: "{name}は 2 棟の{hosts}で{systems}を稼働"}
headline.azure: {en: "{name} runs {systems} on {hosts}, with Azure as its recovery site", ja: "{name}は{hosts}で{systems}を稼働し、Azure を災害対策に利用"}
headline.backup: {en: "{name} runs {systems} on {hosts}, with an off-site backup", ja: "{name}は{hosts}で{systems}を稼働し、遠隔地にバックアップを保管"}
headline.sites: {en: "{hosts} at {count} sites run {systems}", ja: "{count} サイトの{hosts}で{systems}を稼働"}
headline.copies: {en: "{hosts} at {count} sites run {systems}, with replicas at {name}", ja: "{count} サイトの{hosts}で{systems}を稼働し、{name}にレプリカを保持"}
# A page that shows only a part of the design.
headline.some-sites: {en: "{number} of {count} sites: {name}", ja: "全 {count} サイトのうち {number} サイト: {name}"}
headline.some-clusters: {en: "{number} of {count} clusters: {name}", ja: "全 {count} クラスターのうち {number} クラスター: {name}"}
headline.totals: {en: "(whole design: {name})", ja: "(設計全体: {name})"}
headline.continued: {en: "(some on other pages)", ja: "(一部は別ページ)"}
headline.refused: {en: "{status}: {name} cannot use {what}", ja: "{status}: {name}では{what}を使用できない"}
headline.source: {en: "Source: {title}", ja: "出典: {title}"}
headline.miss.refused: {en: "{status} for {name}: {what}", ja: "{status}: {what} ({name})"}
headline.miss.normal-operation: {en: "{status}: {what} of {name}", ja: "{status}: {name}の{what}"}
headline.miss.host-loss: {en: "{status}: {what} of {name} if a host fails", ja: "{status}: ホスト障害時における{name}の{what}"}
headline.miss.guest-failure: {en: "{status}: {what} of {name} if a guest OS fails", ja: "{status}: ゲスト OS 障害時における{name}の{what}"}
headline.miss.service-failure: {en: "{status}: {what} of {name} if the service fails", ja: "{status}: サービス障害時における{name}の{what}"}
headline.miss.maintenance: {en: "{status}: {what} of {name} during host maintenance", ja: "{status}: ホスト保守時における{name}の{what}"}
headline.miss.site-loss: {en: "{status}: {what} of {name} if a site is lost", ja: "{status}: サイト被災時における{name}の{what}"}
headline.miss.building: {en: "{status}: {what} of {name} if a building is lost", ja: "{status}: 建物の被災時における{name}の{what}"}
headline.miss.site-and-host: {en: "{status}: {what} of {name} if hosts fail after a site is lost", ja: "{status}: 被災後のホスト障害時における{name}の{what}"}
headline.miss.isolation: {en: "{status}: {what} of {name} if the site is cut off", ja: "{status}: 回線断時における{name}の{what}"}
headline.miss.corruption: {en: "{status}: {what} of {name} if data is corrupted", ja: "{status}: データ破損時における{name}の{what}"}
headline.figures: {en: "(up to {time}, target {limit})", ja: "(最大 {time}、目標 {limit})"}
measure.retention: {en: "backup retention", ja: "バックアップ保持期間"}
measure.isolated-backup: {en: "backup isolation", ja: "バックアップの隔離"}
measure.third-copy: {en: "extended replica", ja: "第 3 拠点への複製"}
measure.recovery-points: {en: "recovery points", ja: "過去時点への復元"}
measure.nodes-apart: {en: "nodes apart", ja: "ノードの分離"}
measure.readable-secondaries: {en: "readable replicas", ja: "読み取り用の複製"}
measure.encrypted-volumes: {en: "volume encryption", ja: "ボリューム暗号化"}
measure.encrypted-replication: {en: "replica encryption", ja: "複製の暗号化"}
measure.free-space: {en: "free space", ja: "空き容量"}
measure.stated-answer: {en: "a given answer", ja: "回答内容の反映"}
measure.survival: {en: "continued service", ja: "業務継続"}
measure.rto: {en: "RTO", ja: "RTO"}
measure.rpo: {en: "RPO", ja: "RPO"}
measure.quorum: {en: "quorum", ja: "クォーラム"}
measure.memory: {en: "memory", ja: "メモリ容量"}
measure.processors: {en: "processors", ja: "プロセッサ数"}
measure.disk: {en: "disk space", ja: "ディスク容量"}
measure.bandwidth: {en: "bandwidth", ja: "帯域幅"}
measure.support: {en: "support status", ja: "サポート状況"}
measure.configuration: {en: "configuration", ja: "構成"}

failure.host: {en: "If a host fails at {name}: {results}", ja: "{name}のホスト障害時: {results}"}
failure.host-in-maintenance: {en: "If a second host stops at {name}: {results}", ja: "{name}の保守中のホスト障害時: {results}"}
failure.maintenance: {en: "If a host is drained at {name}: {results}", ja: "{name}のホスト保守時: {results}"}
failure.site: {en: "If {name} is lost: {results}", ja: "{name}の被災時: {results}"}
failure.place-and-host: {en: "If {name} is lost, then a host: {results}", ja: "{name}の被災後のホスト障害時: {results}"}
failure.line: {en: "If the link fails within {name}: {results}", ja: "{name}の建物間の回線断時: {results}"}
failure.witness: {en: "If the witness of {name} fails: {results}", ja: "{name}のクォーラム監視の障害時: {results}"}
failure.switch: {en: "If a switch fails at {name}: {results}", ja: "{name}のスイッチ障害時: {results}"}
failure.disk: {en: "If a disk fails at {name}: {results}", ja: "{name}のディスク故障時: {results}"}
failure.storage: {en: "If the storage fails at {name}: {results}", ja: "{name}のストレージ障害時: {results}"}
failure.storage-of-one-place: {en: "If one storage fails at {name}: {results}", ja: "{name}の一方のストレージの障害時: {results}"}
failure.domain-controller: {en: "If a DC fails at {name}: {results}", ja: "{name}の DC 1 台の障害時: {results}"}
failure.corruption: {en: "If data at {name} is corrupted: {results}", ja: "{name}のデータ破損時: {results}"}
failure.isolation: {en: "If {name} is cut off: {results}", ja: "{name}の回線断時: {results}"}
loss.site: {en: "If this site is lost", ja: "このサイトの被災時"}
loss.buildings: {en: "If both buildings are lost", ja: "2 棟とも被災した場合"}
loss.clusters: {en: "If the whole site ({count} clusters) is lost", ja: "サイト全体 ({count} クラスター) の被災時"}
loss.stack: {en: "If one of these {count} sites is lost", ja: "{count} サイトのうち 1 つの被災時"}
result.none: {en: "no system stops", ja: "停止するシステムなし"}
result.recovers: {en: "{count} systems recover", ja: "{count} システムが復旧"}
result.recovers.one: {en: "1 system recovers", ja: "1 システムが復旧"}
result.in-doubt: {en: "{count} in doubt", ja: "{count} システムは不確実"}
result.in-doubt.one: {en: "1 in doubt", ja: "1 システムは不確実"}
result.no-room: {en: "{count} systems lack room", ja: "{count} システムは容量不足"}
result.no-room.one: {en: "1 system lacks room", ja: "1 システムは容量不足"}
result.at-most: {en: "up to {count} systems stay down", ja: "最大 {count} システムが停止"}
result.at-most.one: {en: "1 system may stay down", ja: "最大 1 システムが停止"}
result.awaits-restore: {en: "{count} systems need a restore", ja: "{count} システムは要復元"}
result.awaits-restore.one: {en: "1 system needs a restore", ja: "1 システムは要復元"}
result.awaits-restore.vms: {en: "{count} VMs need a restore", ja: "VM {count} 台は要復元"}
result.awaits-restore.vms.one: {en: "1 VM needs a restore", ja: "VM 1 台は要復元"}
result.down: {en: "{count} systems stay down", ja: "{count} システムは停止"}
result.down.one: {en: "1 system stays down", ja: "1 システムは停止"}
result.elsewhere: {en: "{count} at other sites included", ja: "他サイトの {count} システムを含む"}
result.elsewhere.one: {en: "1 at another site included", ja: "他サイトの 1 システムを含む"}
result.recovers.vms: {en: "{count} VMs recover", ja: "VM {count} 台が復旧"}
result.recovers.vms.one: {en: "1 VM recovers", ja: "VM 1 台が復旧"}
result.in-doubt.vms: {en: "{count} VMs in doubt", ja: "VM {count} 台は不確実"}
result.in-doubt.vms.one: {en: "1 VM in doubt", ja: "VM 1 台は不確実"}
result.no-room.vms: {en: "up to {count} VMs lack room", ja: "VM 最大 {count} 台は容量不足"}
result.no-room.vms.one: {en: "1 VM may lack room", ja: "VM 最大 1 台は容量不足"}
result.at-most.vms: {en: "up to {count} VMs stay down", ja: "VM 最大 {count} 台が停止"}
result.at-most.vms.one: {en: "1 VM may stay down", ja: "VM 最大 1 台が停止"}
result.down.vms: {en: "{count} VMs stay down", ja: "VM {count} 台は停止"}
result.down.vms.one: {en: "1 VM stays down", ja: "VM 1 台は停止"}
result.elsewhere.vms: {en: "{count} at other sites included", ja: "他サイトの {count} 台を含む"}
result.elsewhere.vms.one: {en: "1 at another site included", ja: "他サイトの 1 台を含む"}
votes.yes: {en: "keeps quorum: {left} of {before} votes", ja: "クォーラム維持 ({before} 票中 {left} 票)"}
votes.no: {en: "loses quorum: {left} of {before} votes", ja: "クォーラム喪失 ({before} 票中 {left} 票)"}
votes.depends: {en: "may lose quorum", ja: "クォーラム喪失のおそれ"}
aside.failure: {en: "In this failure", ja: "この障害での動作"}
aside.time: {en: "down up to {time}", ja: "停止は最大 {time}"}

role.main: {en: "main site", ja: "メイン サイト"}
role.dr: {en: "recovery site", ja: "災害対策サイト"}
place.azure: {en: "Azure", ja: "Azure"}
place.azure.role: {en: "VMs are created at failover", ja: "切り替え時に VM を作成"}
place.off-site: {en: "Off-site backup", ja: "遠隔地バックアップ"}
place.off-site.role: {en: "hosts are provided after the loss", ja: "ホストは被災後に用意"}
building: {en: "Building {number}", ja: "建物 {number}"}
in-each-building: {en: "in each building", ja: "各建物に設置"}
users: {en: "Users", ja: "利用者"}
broker: {en: "Replica Broker", ja: "レプリカ ブローカー"}
switches: {en: "{count} switches", ja: "スイッチ {count} 系統"}
switches.one: {en: "one switch", ja: "スイッチ 1 系統"}
paths: {en: "{count} paths to it", ja: "経路 {count} 本"}
paths.one: {en: "one path to it", ja: "経路 1 本"}
lane.hosts: {en: "{count} hosts", ja: "{count} 台"}
more-hosts: {en: "+{count} more", ja: "他 {count} 台"}
lane.drained: {en: "drained", ja: "保守中"}
lane.one-drained: {en: "1 idle", ja: "1 台保守"}
platform.cluster: {en: "Failover cluster, {count} hosts", ja: "{count} ノード クラスター"}
platform.stretched: {en: "Cluster, {count} hosts", ja: "{count} ノード クラスター"}
platform.cluster.one: {en: "Failover cluster, 1 host", ja: "1 ノード クラスター"}
platform.cluster.uncounted: {en: "Failover cluster", ja: "フェールオーバー クラスター"}
platform.standalone: {en: "{count} standalone hosts", ja: "スタンドアロン {count} 台"}
platform.fallback: {en: "Fallback: standalone hosts", ja: "代替構成: スタンドアロン"}
platform.standalone.one: {en: "Standalone host", ja: "スタンドアロン 1 台"}
platform.standalone.uncounted: {en: "Standalone hosts", ja: "スタンドアロン"}
cores: {en: "{count} cores", ja: "{count} コア"}
cores.one: {en: "1 core", ja: "1 コア"}
each: {en: "each {size}", ja: "各 {size}"}
at-least: {en: "each at least {size}", ja: "最小 {size}"}
of-size: {en: "{count} × ({size})", ja: "{count} 台 ({size})"}
sizes.various: {en: "sizes differ", ja: "規模はサイト別"}
line: {en: "WAN", ja: "回線"}
line.local: {en: "LAN", ja: "LAN"}
line.shared: {en: "shared", ja: "共用"}
line.none: {en: "No link", ja: "回線なし"}
line.various: {en: "WAN", ja: "各回線"}
tag.owned: {en: "Existing", ja: "既設"}
tag.planned: {en: "Change planned", ja: "既設・変更予定"}
tag.new: {en: "New", ja: "新規"}
tag.unobserved: {en: "Not observed", ja: "現状は未確認"}
tag.unknown: {en: "Existing?", ja: "有無未確認"}
storage.fc-san: {en: "FC storage", ja: "FC ストレージ"}
storage.iscsi: {en: "iSCSI storage", ja: "iSCSI ストレージ"}
storage.shared-sas: {en: "SAS storage", ja: "SAS ストレージ"}
storage.virtual-san: {en: "Virtual SAN", ja: "仮想 SAN"}
storage.smb3: {en: "SMB 3 storage", ja: "SMB ストレージ"}
storage.s2d: {en: "S2D pool", ja: "S2D プール"}
storage.local: {en: "Local disks", ja: "内蔵ディスク"}
storage.none: {en: "No shared storage", ja: "共有ストレージなし"}
space.needed: {en: "needs {size}", ja: "必要容量 {size}"}
space.usable: {en: "{size} usable", ja: "{size} (実効)"}
space.same-device: {en: "the same device", ja: "同一の装置を共用"}
space.offline: {en: "pool offline", ja: "プールが停止"}
space.in-doubt: {en: "may go offline", ja: "停止のおそれ"}
mirror.s2d: {en: "Mirrored pool", ja: "プールをミラー"}
mirror.storage-replica: {en: "Storage Replica", ja: "記憶域レプリカ"}
mirror.array: {en: "Array mirror", ja: "筐体間ミラー"}
mirror.array-active: {en: "Active-active", ja: "両系アクティブ"}

note.memory: {en: "{size} GB for VMs per host", ja: "VM 用メモリ 各 {size} GB"}
note.memory.two: {en: "{size} or {larger} GB for VMs per host", ja: "VM 用メモリ 各 {size} または {larger} GB"}
note.memory.at-least: {en: "At least {size} GB for VMs per host", ja: "VM 用メモリ 各 {size} GB 以上"}
note.shared-array: {en: "{count} clusters share the storage", ja: "ストレージは {count} クラスター共用"}
note.shared-switches: {en: "{count} clusters share the switches", ja: "スイッチは {count} クラスター共用"}
note.switches: {en: "Switches", ja: "スイッチ"}
note.spare: {en: "{count} spare hosts (N+{count})", ja: "予備ホスト {count} 台 (N+{count})"}
note.witness: {en: "File share witness", ja: "ファイル共有監視"}
note.witness.disk: {en: "Disk witness", ja: "ディスク監視"}
note.witness.alternate-share: {en: "Alternate witness", ja: "代替クォーラム監視"}
note.witness.vm: {en: "Witness VM", ja: "クォーラム監視用 VM"}
note.witness.azure: {en: "Cloud witness in Azure", ja: "Azure のクラウド監視"}
note.witness.third-place: {en: "Witness at a third site", ja: "第 3 の拠点のファイル共有監視"}
note.load-balancer: {en: "{count} load balancers", ja: "ロード バランサー {count} 台"}
note.load-balancer.one: {en: "Load balancer", ja: "ロード バランサー 1 台"}
note.load-balancer.azure: {en: "{count} load balancers in Azure", ja: "Azure のロード バランサー {count} 台"}
note.load-balancer.azure.one: {en: "Load balancer in Azure", ja: "Azure のロード バランサー 1 台"}
note.azure-controller.azure: {en: "Domain controller in Azure", ja: "Azure 上の DC"}
note.gpu: {en: "{count} GPUs", ja: "GPU {count} 基"}
note.gpu.one: {en: "1 GPU", ja: "GPU 1 基"}
note.storage-switch: {en: "{count} FC switches", ja: "FC スイッチ {count} 台"}
note.storage-switch.one: {en: "1 FC switch", ja: "FC スイッチ 1 台"}
note.small-server.controller: {en: "Domain controller server", ja: "クラスター外の DC サーバー"}
note.outside-controller: {en: "Existing domain controller", ja: "既設の DC (本設計の対象外)"}
note.small-server.shares: {en: "Witness server", ja: "クォーラム監視用サーバー"}
note.small-server.controller-and-shares: {en: "Server for DC and witness", ja: "DC 兼クォーラム監視用サーバー"}
note.small-server.controller-and-shares-in-vms: {en: "Server for DC and witness VMs", ja: "DC 兼クォーラム監視用サーバー"}
note.small-server.third-place: {en: "Witness server at a third site", ja: "第 3 の拠点のファイル共有監視 (サーバー)"}
note.witness-nas: {en: "Witness NAS or router", ja: "クォーラム監視用の NAS など"}
note.witness-nas.third-place: {en: "Witness NAS at a third site", ja: "第 3 の拠点のファイル共有監視 (NAS)"}
note.usb-server: {en: "{count} USB device servers", ja: "USB デバイス サーバー {count} 台"}
note.usb-server.one: {en: "USB device server", ja: "USB デバイス サーバー 1 台"}
note.usb-server.third-place: {en: "{count} USB device servers off site", ja: "遠隔地の USB デバイス サーバー {count} 台"}
note.usb-server.third-place.one: {en: "USB device server off site", ja: "遠隔地の USB デバイス サーバー 1 台"}
note.array.fc-san: {en: "FC storage for guests", ja: "ゲスト用 FC ストレージ"}
note.array.iscsi: {en: "iSCSI storage for guests", ja: "ゲスト用 iSCSI ストレージ"}
note.array.shared-sas: {en: "SAS storage for guests", ja: "ゲスト用 SAS ストレージ"}
note.array.smb3: {en: "SMB 3 share for guests", ja: "ゲスト用 SMB 3 ファイル共有"}
note.file-server.sofs: {en: "Scale-Out File Server, {count} nodes", ja: "スケールアウト ファイル サーバー {count} ノード"}
note.file-server.general-use: {en: "File server cluster, {count} nodes", ja: "ファイル サーバー クラスター {count} ノード"}
note.file-server.single: {en: "File server without a spare", ja: "単体のファイル サーバー (予備なし)"}
note.replication-licence: {en: "Replication licence", ja: "複製ライセンス"}
note.arbiter: {en: "Storage arbiter", ja: "ストレージのアービター"}
note.storage-software: {en: "Virtual SAN software", ja: "仮想 SAN ソフトウェア"}
note.arbiter.third-place: {en: "Storage arbiter at a third site", ja: "第 3 の拠点のアービター"}
note.replication-software: {en: "Replication software", ja: "複製ソフトウェア"}
note.backup.third-place: {en: "Off-site backup", ja: "遠隔地バックアップ"}
note.backup: {en: "Backup copy at another site", ja: "別サイトへのバックアップのコピー"}
note.backup.held: {en: "Holds the backups of", ja: "バックアップの受け入れ元"}
note.backup-store: {en: "Backup repository", ja: "バックアップ保存先"}
note.backup-store.sized: {en: "Backup repository, {size}", ja: "バックアップ保存先 {size}"}
note.line: {en: "Building link", ja: "建物間の回線"}
note.line.up-to-1: {en: "Building link, round trip ≤ 1 ms", ja: "建物間の回線 (往復 1 ms 以下)"}
note.line.up-to-5: {en: "Building link, round trip ≤ 5 ms", ja: "建物間の回線 (往復 5 ms 以下)"}
note.line.more: {en: "Building link, round trip > 5 ms", ja: "建物間の回線 (往復 5 ms 超)"}
note.sent-on: {en: "Extended replica", ja: "拡張レプリカの保管先"}
note.overleaf: {en: "More on other pages", ja: "続きは別ページ"}
note.open: {en: "Choices still open", ja: "構成は未確定"}
note.condition.planned: {en: "Planned change", ja: "変更予定"}
note.changes: {en: "Changes are planned", ja: "変更予定あり"}
note.signed-upgrade: {en: "Approved upgrade", ja: "承認済みの増速"}
note.link-speed: {en: "WAN link {before} → {number} Mbps", ja: "回線 {before} → {number} Mbps"}
note.link-speed.new: {en: "WAN link → {number} Mbps", ja: "回線 → {number} Mbps"}
note.condition.second-array: {en: "Condition: a second storage system", ja: "条件: 2 台目のストレージ装置"}
note.condition.mirror: {en: "Condition: mirror support", ja: "条件: ミラーのサポート確認"}
note.condition.vendor-copy: {en: "Condition: vendor's support", ja: "条件: 複製製品のサポート確認"}
note.condition.third-place: {en: "Condition: a place for the witness", ja: "条件: クォーラム監視用の第 3 拠点"}
note.condition.controller-at-site: {en: "Condition: a domain controller", ja: "条件: ドメイン コントローラー"}
note.condition.surviving-controller: {en: "Condition: a DC survives", ja: "条件: 被災後も使える DC"}
note.condition.database: {en: "Condition: an unlisted database", ja: "条件: 対象外の DB の保護"}
note.condition.outside-data: {en: "Condition: storage for outside data", ja: "条件: 仮想ディスク外のデータの格納先"}
note.condition.outside-protection: {en: "Condition: outside data is protected", ja: "条件: 仮想ディスク外のデータの保護"}
note.condition.settings: {en: "Condition: required settings", ja: "条件: 必要な設定の有効化"}
note.condition.azure-controller: {en: "Condition: Azure reaches a DC", ja: "条件: Azure から使える DC"}
note.condition.dhcp: {en: "Condition: DHCP outside Azure", ja: "条件: Azure 以外の DHCP"}
note.condition.azure-line: {en: "Condition: a WAN link to Azure", ja: "条件: Azure への回線"}
note.condition.servers: {en: "Condition: size of the servers", ja: "条件: 既設サーバーの仕様"}
note.condition.storage: {en: "Condition: suitable storage", ja: "条件: 既設ストレージの仕様"}
note.condition.witness: {en: "Condition: a witness", ja: "条件: クォーラム監視の構成"}
note.condition.round-trip: {en: "Condition: a short round trip", ja: "条件: 建物間の往復遅延"}
note.condition.networks: {en: "Condition: redundant adapters", ja: "条件: NIC の冗長化"}
note.condition.switch-speed: {en: "Condition: fast switches", ja: "条件: スイッチの速度"}
note.condition.shortfall: {en: "Condition: a further order", ja: "条件: 不足分の追加調達"}
note.condition.peak-writes: {en: "Condition: link carries the peak", ja: "条件: ピーク時の帯域幅"}
note.condition.compatibility-mode: {en: "Condition: compatibility mode is on", ja: "条件: プロセッサ互換モード"}
note.condition.standby: {en: "Condition: the standby runs", ja: "条件: 復旧先の仮想マシンの稼働"}
note.condition.added-vms: {en: "Condition: further VMs are built", ja: "条件: 仮想マシンの追加"}
note.condition.common-domain: {en: "Condition: the VMs join the domain", ja: "条件: ドメインへの参加"}
note.condition.paid-updates: {en: "Condition: paid updates (ESU)", ja: "条件: ESU の購入"}
note.condition.replication: {en: "Condition: replication is set up", ja: "条件: レプリケーションの構成"}
note.condition.restore-hosts: {en: "Condition: replacement hosts", ja: "条件: 代替ホストの確保"}
note.condition.usb-key: {en: "Condition: a second USB key", ja: "条件: 予備の USB ドングル"}
note.condition.isolated-backup: {en: "Condition: an immutable backup", ja: "条件: 変更不可のバックアップ"}

method.controllers: {en: "redundant DCs", ja: "複数の DC で冗長化"}
method.availability-group: {en: "SQL availability group", ja: "SQL 可用性グループ"}
method.dag: {en: "Exchange DAG", ja: "Exchange DAG"}
method.several-servers: {en: "several servers", ja: "複数台構成"}
method.guest-cluster: {en: "guest cluster", ja: "ゲスト クラスター"}
method.guest-clusters: {en: "separate guest clusters", ja: "個別のゲスト クラスター"}
method.nlb: {en: "NLB farm", ja: "NLB で負荷分散"}
method.load-balancer: {en: "behind a load balancer", ja: "ロード バランサーで分散"}
method.host-cluster: {en: "restarts on another host", ja: "別のホストで再起動"}
method.none: {en: "tied to one host", ja: "1 台のホストに固定"}
method.added: {en: "added DC, AD replication", ja: "追加の DC (AD の複製あり)"}
method.copy: {en: "a replica is kept here", ja: "レプリカを保持"}
method.backup: {en: "a backup is kept here", ja: "バックアップを保持"}
method.third-copy: {en: "3rd replica, not assessed", ja: "第 3 の複製 (評価対象外)"}
method.copy-damaged: {en: "replica is damaged too", ja: "レプリカも破損"}
method.copy-lost: {en: "replica not available", ja: "レプリカは利用不可"}
method.backup-lost: {en: "backup not available", ja: "バックアップは利用不可"}
method.not-judged: {en: "not assessed for this failure", ja: "この障害では評価対象外"}
method.various: {en: "differs by system", ja: "システムごとに異なる"}
method.in-doubt: {en: "may stay down", ja: "停止のおそれ"}
disk.iscsi: {en: "shared disk: iSCSI", ja: "共有ディスク: iSCSI"}
disk.virtual-fibre-channel: {en: "shared disk: virtual FC", ja: "共有ディスク: 仮想 FC"}
disk.smb3: {en: "shared storage: SMB 3", ja: "共有ストレージ: SMB 3"}
disk.shared-vhdx: {en: "shared disk: VHDX", ja: "共有ディスク: VHDX"}
disk.vhd-set: {en: "shared disk: VHD Set", ja: "共有ディスク: VHD セット"}
disk.s2d: {en: "S2D inside the guests", ja: "ゲスト内の S2D"}
state.active: {en: "active", ja: "稼働"}
state.node: {en: "node", ja: "ノード"}
state.standby: {en: "standby", ja: "待機"}
vms: {en: "{count} VMs", ja: "VM {count} 台"}
vms.one: {en: "1 VM", ja: "VM 1 台"}
vms.off: {en: "{count} VMs, off", ja: "{count} 台 (停止中)"}
vms.off.one: {en: "1 VM, off", ja: "1 台 (停止中)"}
vms.copies: {en: "{count} replicas", ja: "レプリカ {count} 台"}
vms.replicas: {en: "{count} replicas", ja: "レプリカ {count} 台"}
vms.replicas.one: {en: "1 replica", ja: "レプリカ 1 台"}
data: {en: "data of {count} VMs", ja: "VM {count} 台分のデータ"}
data.one: {en: "data of 1 VM", ja: "VM 1 台分のデータ"}
vms.each: {en: "{vms} each", ja: "各{vms}"}
copy.hyper-v-replica: {en: "Hyper-V Replica", ja: "Hyper-V レプリカ"}
copy.application: {en: "App replication", ja: "製品の複製機能"}
copy.sql-server: {en: "SQL Server", ja: "SQL Server"}
copy.exchange: {en: "Exchange", ja: "Exchange"}
copy.ad-domain-controller: {en: "AD replication", ja: "AD の複製"}
copy.web-server: {en: "Same content", ja: "同一コンテンツ"}
copy.log-shipping: {en: "Log shipping", ja: "ログ配布"}
copy.dfs-replication: {en: "DFS Replication", ja: "DFS の複製"}
copy.storage-replica: {en: "Storage Replica", ja: "記憶域レプリカ"}
copy.array-replication: {en: "Array replication", ja: "筐体間ミラー"}
copy.vendor-replication: {en: "Vendor's replica", ja: "他社製品で複製"}
copy.backup-restore: {en: "Backup", ja: "バックアップ"}
copy.azure-site-recovery: {en: "Site Recovery", ja: "Site Recovery"}
copy.extended: {en: "Extended replica", ja: "拡張レプリカ"}
copy.various: {en: "Several methods", ja: "複数の方式"}
copy.interval.various: {en: "differs by system", ja: "システム別"}
copy.interval: {en: "every {time}", ja: "{time}間隔"}
copy.interval.open: {en: "no interval given", ja: "間隔は未指定"}
copy.deployed: {en: "at both ends", ja: "両方に配置"}
copy.hours: {en: "every {count} h", ja: "{count} 時間ごと"}
copy.synchronous: {en: "synchronous", ja: "同期"}
copy.asynchronous: {en: "asynchronous", ja: "非同期"}
copy.interrupted: {en: "interrupted", ja: "中断"}

mark.met: {en: "No unmet requirement", ja: "未達の要件なし"}
mark.met-if: {en: "Met with conditions", ja: "条件付き達成"}
mark.not-met: {en: "Not met", ja: "要件未達"}
mark.at-risk: {en: "At risk", ja: "リスクあり"}
mark.unknown: {en: "Unknown", ja: "判定不可"}
mark.needs-site: {en: "Needs another site", ja: "他サイトに依存"}
mark.needs-site.named: {en: "Needs {name}", ja: "{name}に依存"}
mark.lost: {en: "Down or unusable", ja: "停止または利用不可"}
remark.placement: {en: "Example placement. RTO and RPO: see the table", ja: "配置は例示。復旧時間と要件は別表を参照"}
remark.worst-case: {en: "Worst case for each system", ja: "システムごとに最悪の場合を表示"}
remark.acts: {en: "Worst case for each system. An operator has to act", ja: "システムごとに最悪の場合。担当者の対応が必要"}
