# The result screen.
row.storage: {en: Storage, ja: ストレージ}
row.cluster: {en: Cluster, ja: クラスター}
row.protection: {en: Protection, ja: システムの保護}
row.host: {en: A host fails, ja: ホスト障害時}
row.site: {en: A site is lost, ja: サイト被災時}
row.building: {en: A building is lost, ja: 1 棟の被災時}
row.load: {en: Load, ja: 負荷}
row.order: {en: To order, ja: 調達品}
row.order.before-fixes: {en: Nothing so far. Fixes count once they are applied., ja: 現時点ではなし (対策分は適用後に計上)}
row.risks: {en: "Risks ({count})", ja: "リスク ({count} 件)"}
row.more: {en: "{count} more", ja: "ほか {count} 件"}
row.usable: {en: "{size} TB usable", ja: "実効容量{size} TB"}
row.clusters: {en: "{count} clusters of {hosts} hosts", ja: "クラスター{count}個 (ホスト{hosts}台)"}
row.unobserved: {en: "{what} (recommended, not observed)", ja: "{what} (推奨構成、現状は未確認)"}
row.method.controllers: {en: Several domain controllers, ja: 複数台の DC で冗長化}
row.method.availability-group: {en: Availability group, ja: 可用性グループ}
row.method.dag: {en: Database availability group, ja: データベース可用性グループ}
row.method.several-servers: {en: Several servers, ja: 複数サーバーで冗長化}
row.method.guest-cluster: {en: Guest cluster, ja: ゲスト クラスター}
row.method.nlb: {en: Guest NLB, ja: ゲスト NLB}
row.method.load-balancer: {en: Load balancer, ja: ロード バランサー}
row.method.host-cluster: {en: Host cluster, ja: ホスト クラスター}
row.method.none: {en: Not clustered, ja: クラスター化なし}
row.outage: {en: "outage {time}", ja: "復旧時間 {time}"}
row.loss: {en: "data lost {time}", ja: "データ損失 {time}"}
row.server: {en: "{servers} ({cores} cores, {memory} GB)", ja: "{servers} ({cores} コア、{memory} GB)"}
row.licences: {en: "Core licences: {licences}", ja: "コア ライセンス: {licences}"}
load.memory: {en: Memory, ja: メモリ}
load.processors: {en: Processors, ja: プロセッサ}
load.disk: {en: Disk, ja: ディスク}
load.with-free-space: {en: with free space, ja: 空き領域を含む}
load.unknown: {en: No figures to compare, ja: 比較する数値なし}
download.rationale: {en: Download the rationale (Markdown), ja: 基本設計書をダウンロード (Markdown)}
condition.confirm: {en: "Yes, confirm", ja: 確認済みにする}
condition.confirm.what: {en: "Record the following as confirmed. {presumed}.", ja: "次の内容を、確認済みの回答として記録します。{presumed}。"}
condition.add.ad-domain-controller: {en: Add a domain controller, ja: ドメイン コントローラーを追加}
condition.add.sql-server: {en: Add SQL Server, ja: SQL Server を追加}
source.short: {en: "(source)", ja: "(出典)"}
