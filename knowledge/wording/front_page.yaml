# Page one of the rationale. What stands in braces is filled in, as Markdown.
title.move: {en: "Moving {site} from vSphere to Hyper-V", ja: "{site}の vSphere から Hyper-V への移行 基本設計書"}
proposes: {en: "We propose {what}.", ja: "{what}を構成する。"}
proposes.release: {en: "We propose Hyper-V on {release}: {what}.", ja: "{what}を構成し、{release}の Hyper-V を使用する。"}
assesses: {en: "This document assesses the platform in operation: {what}.", ja: "本書は、稼働中の基盤 ({what}) を評価する。"}
assesses.release: {en: "This document assesses Hyper-V on {release} as it is in operation: {what}.", ja: "本書は、{release}で稼働中の Hyper-V 基盤 ({what}) を評価する。"}
at: {en: "{what} at {site}", ja: "{site}に{what}"}
at-each: {en: "{what} at each of {site}", ja: "{site}にそれぞれ{what}"}
next: {en: "{one}; {other}", ja: "{one}、{other}"}
and: {en: "{one}, and {other}", ja: "{one}、{other}"}
cluster: {en: "a cluster of {hosts} hosts on {storage}", ja: "ホスト {hosts} 台のクラスター ({storage})"}
clusters: {en: "{count} clusters ({hosts} hosts in all) on {storage}", ja: "クラスター {count} 組 (ホスト計 {hosts} 台、{storage})"}
buildings: {en: "one cluster of {hosts} hosts across {places} on {storage}", ja: "ホスト {hosts} 台を{places}に分けたクラスター ({storage})"}
stretched: {en: "one cluster of {hosts} hosts across two locations on {storage}", ja: "ホスト {hosts} 台を 2 か所に分けたクラスター ({storage})"}
cluster.uncounted: {en: "a cluster on {storage}", ja: "クラスター ({storage})"}
standalone: {en: "{hosts} standalone hosts", ja: "スタンドアロン ホスト {hosts} 台"}
standalone.uncounted: {en: standalone hosts, ja: スタンドアロン ホスト}
single: {en: one standalone host, ja: スタンドアロン ホスト 1 台}
storage.s2d: {en: Storage Spaces Direct, ja: 記憶域スペース ダイレクト}
storage.iscsi: {en: iSCSI storage, ja: iSCSI ストレージ}
storage.fc-san: {en: Fibre Channel storage, ja: FC ストレージ}
storage.shared-sas: {en: shared SAS storage, ja: 共有 SAS ストレージ}
storage.smb3: {en: SMB 3 storage, ja: SMB 3 ストレージ}
when.host-loss: {en: "If a host fails, {what}.", ja: "ホストが故障した場合、{what}。"}
when.site-loss: {en: "If a site is lost, {what}.", ja: "サイトが被災した場合、{what}。"}
when.location-loss: {en: "If one of the two locations is lost, {what}.", ja: "2 か所の一方が被災した場合、{what}。"}
such-as: {en: "{whom}, such as {systems}", ja: "{systems}など{whom}"}
in-guests: {en: "Redundant servers protect {what}.", ja: "{what}で保護する。"}
in-guests.one: {en: "{whom} ({method})", ja: "{whom}は{method}"}
others: {en: "the other {vms}", ja: "その他の{vms}"}
recovery.and: {en: "{one}; {other}", ja: "{one}、{other}"}
recovery.automatic: {en: "service resumes automatically for {whom}", ja: "{whom}は自動で復旧する"}
recovery.automatic.more: {en: "service resumes automatically for {whom}", ja: "{whom}は自動で復旧し"}
recovery.manual: {en: "an operator restores service for {whom}", ja: "{whom}は担当者の操作で復旧する"}
recovery.manual.more: {en: "an operator restores service for {whom}", ja: "{whom}は担当者の操作で復旧し"}
recovery.none: {en: "no recovery is assured for {whom}", ja: "{whom}は復旧を見込めない"}
conditional: {en: "For a disaster, that rests on {what} ({decisions}).", ja: "ただし、被災時の要件は、{what}が前提となる ({decisions})。"}
condition.second-array: {en: a second storage system, ja: 2 台目のストレージ装置の購入}
condition.mirror: {en: "the vendor's confirmation of the mirror", ja: 筐体間ミラーについてのベンダーの確認}
condition.third-place: {en: a witness at a third location, ja: 第 3 の拠点へのクォーラム監視の設置}

requirements: {en: Requirements, ja: 要件の達成状況}
column.event: {en: Event, ja: 事象}
column.whom: {en: VMs, ja: 対象}
column.required: {en: Requirement, ja: 要件}
column.expected: {en: Expected, ja: 設計上の見込み}
column.status: {en: Status, ja: 判定}
event.host-loss: {en: A host fails, ja: ホストの故障}
event.guest-failure: {en: A guest OS hangs, ja: ゲスト OS の応答停止}
event.service-failure: {en: A service stops, ja: サービスの停止}
event.maintenance: {en: Host maintenance, ja: ホストの計画保守}
event.location-loss: {en: One location is lost, ja: 一方の設置場所の被災}
event.site-loss: {en: Their site is lost, ja: サイトの被災}
event.site-loss.one: {en: The site is lost, ja: サイトの被災}
event.isolation: {en: Their site is cut off, ja: 回線障害によるサイトの孤立}
required.guest-failure: {en: As for a host failure, ja: ホストの故障時と同じ}
required.service-failure: {en: As for a host failure, ja: ホストの故障時と同じ}
required.maintenance: {en: Continued service, ja: 業務を継続}
survive: {en: "recover, with no time limit", ja: 復旧すること (時間の指定なし)}
survive.isolation: {en: keep running, ja: 稼働を継続}
rto: {en: "back within {time}", ja: "{time}以内に復旧"}
rto.none: {en: no outage, ja: 無停止}
rpo: {en: "lose at most {time}", ja: "損失{time}以内"}
rpo.none: {en: lose no data, ja: 損失なし}
outage: {en: "back in {span}", ja: "{span}で復旧"}
loss: {en: "loses {span}", ja: "損失{span}"}
loss.none: {en: no data lost, ja: 損失なし}
by-hand: {en: "{what} (manual)", ja: "{what} (手動)"}
because: {en: "{what}. {why}", ja: "{what}。{why}"}
available: {en: "{what} available", ja: "使用可能量は{what}"}
not-known: {en: not known, ja: 不明}
none: {en: None, ja: なし}
rebuilt: {en: Down until rebuilt or restored, ja: 再構築または復元まで停止}
not-required: {en: Not required, ja: 対象外}
met-if: {en: Met with conditions, ja: 条件付き達成}

buy: {en: "**To buy.** {text}", ja: "**調達品**　{text}"}
buy.typical: {en: "For {whom}, the sizes equal the typical starting values; confirm them before ordering.", ja: "{whom}のサイズは目安の初期値と同じであり、発注前に確認する。"}
buy.units: {en: "The stated storage holds {gb} GB, which drive makers count as {tb} TB.", ja: "提示された容量 {gb} GB (2 進) は、ドライブの表記 (10 進) では {tb} TB である。"}
buy.items: {en: "{what}.", ja: "{what}。"}

decisions: {en: Decisions before ordering, ja: 発注前に判断を要する事項}
column.number: {en: No., ja: No.}
column.question: {en: Question, ja: 事項}
column.advice: {en: Recommendation, ja: 推奨する対応}
column.section: {en: Section, ja: 参照}
numbers: {en: "decisions {numbers}", ja: "判断事項 No. {numbers}"}
numbers.one: {en: "decision {numbers}", ja: "判断事項 No. {numbers}"}
refused: {en: "{whom}: {what}.", ja: "{whom}: {what}。"}
column.refused: {en: What, ja: 項目}
column.because: {en: Why not, ja: 理由}
way-out: {en: "{way}.", ja: "{way}。"}
missed: {en: "Change the design, or accept this miss for {whom}: {what}?", ja: "{whom}の「{what}」の未達"}
at-risk: {en: "Change the design, or accept this risk for {whom}: {what}?", ja: "{whom}の「{what}」が未達となるおそれ"}
fault: {en: "{why} What is to be done for {whom}?", ja: "{whom}への対応。{why}"}
question.guest-support-ended: {en: "Accept {whom} without security updates?", ja: "サポートが終了したゲスト OS ({whom}) の扱い"}
question.guest-too-old: &unsupported {en: "What becomes of {whom}? The hosts do not support this guest OS.", ja: "ホストがサポートしないゲスト OS ({whom}) の扱い"}
question.guest-not-listed: *unsupported
staying: {en: "What becomes of the {vms} left out of the move?", ja: "移行しない{vms}の扱い"}
staying.named: {en: "What becomes of {names}, left out of the move?", ja: "移行しない{names}の扱い"}
staying.advice: {en: "Keep the present platform until the upgrade or retirement.", ja: "更改または廃止するまで、現行の基盤で稼働させる。"}
open.advice: {en: "Have this confirmed; until then the design is not final.", ja: "発注前に確認する。確認できるまで、設計は確定しない。"}
open.release: {en: "Have the owners state it; an old release may be out of support.", ja: "システムの所管部署に確認する。古いバージョンは、サポートが終了しているおそれがある。"}
second-array: {en: "Buy a second storage system beside the existing one?", ja: 2 台目のストレージ装置の購入}
second-array.advice: {en: "Yes; the copy at the other location needs it.", ja: 購入する。}
second-array.instead: {en: "Without it, recovery from a disaster is manual.", ja: 購入しない場合、被災時は手動復旧となる。}
mirror: {en: "Can the storage systems replicate and fail over as planned?", ja: 筐体間ミラー機能と切り替え方法}
mirror.owned: {en: "Can the existing storage system replicate to a second one?", ja: 既設ストレージでの筐体間ミラーの可否}
mirror.advice: {en: "Have the vendor confirm the models and the way of failover.", ja: 対応機種と切り替え方法をベンダーに確認する。}
third-place: {en: "Where will the quorum witness stand?", ja: クォーラム監視の設置場所}
third-place.advice: {en: "Choose a third location that each of the other two reaches by its own line.", ja: 両方から別々の回線で届く、第 3 の拠点を選定する。}
exists: {en: "Does this exist already: {what}?", ja: "{what}の有無"}
exists.advice: {en: "Confirm it, or add it to the order.", ja: 確認し、なければ調達品に加える。}
provide: {en: "Can this be provided: {what}?", ja: "{what}の確認"}
provide.advice: {en: "Confirm it; the design rests on it.", ja: 満たせることを発注前に確認する。}
basic-group: {en: "May the databases of one SQL Server fail over one by one?", ja: SQL Server のデータベースを個別に切り替えることの可否}
basic-group.advice: {en: "Standard allows one database in each availability group. If several must fail over together, license Enterprise.", ja: Standard では、可用性グループ 1 つにつきデータベースは 1 つに限られる。複数をまとめて切り替える場合は、Enterprise にする。}
ending: {en: "Support for {system} ends on {date}. What becomes of these guests ({whom})?", ja: "{date}にサポートが終了する{system} ({whom}) の扱い"}
ending.advice: {en: "Upgrade before then, or buy Extended Security Updates.", ja: それまでに更改するか、有償のセキュリティ更新プログラム (ESU) を購入する。}
site-loss: {en: "Accept that losing a site stops all its VMs?", ja: "サイトの被災時に、そのサイトの全仮想マシンが停止することの受容"}
site-loss.advice: {en: "If not, add copies at another site or off site to the design.", ja: "受容できない場合は、復旧サイトまたは遠隔地の複製を設計に加える。"}
risk: {en: "{what}: accept this for {whom}?", ja: "{whom}: {what}"}
risks: {en: "{what}: accept these for {whom}?", ja: "{whom}: {what}"}
risk.host-failure-switched-by-hand: {en: "Accept an outage of {whom} after a host failure, until an operator starts the replica?", ja: "ホストの故障時に、{whom}を担当者の操作で復旧することの可否"}
risk.small-pool: {en: "Buy a fourth host for {whom}?", ja: "{whom}への 4 台目のホストの追加"}
risk.no-host-to-spare: {en: "Buy a further host, so that {whom} stays redundant while one is down?", ja: "{whom}の冗長性を保つための、ホストの追加"}
risk.recovery-site-of-one-host: {en: "Is one host enough to run {whom} after a disaster?", ja: "被災後に{whom}をホスト 1 台で稼働させることの可否"}
risk.device-must-sign: {en: "Which NAS or router will hold the witness ({whom})?", ja: "クォーラム監視を置く NAS またはルーターの選定 ({whom})"}
risk.all-controllers-inside: {en: "May every domain controller run on the cluster?", ja: すべてのドメイン コントローラーをクラスター上に置くことの可否}
risk.replication-in-the-clear: {en: "May the copies of {whom} cross the line unencrypted?", ja: "{whom}の複製を暗号化せずに送ることの可否"}
risk.replica-like-asynchronous-mirroring: {en: "Accept that starting the replica loses the latest transactions ({whom})?", ja: "レプリカへの切り替え時に、直近のトランザクションを失うことの可否 ({whom})"}
risk.product-on-paid-updates: {en: "Buy Extended Security Updates for {product} on {whom}?", ja: "{product} ({whom}) の有償セキュリティ更新プログラム (ESU) の購入"}
risk.read: {en: "Weigh it before signing.", ja: 内容を確認し、受容するかを判断する。}
move: {en: "Accept an outage of each VM for the move?", ja: 移行に伴う各仮想マシンの停止}
move.advice: {en: "Yes; agree the outage windows with the owners.", ja: 停止できる時間帯を、システムの所管部署と合意する。}
open.which-release: {en: "Which releases of {product} are in use ({whom})?", ja: "{product} ({whom}) のバージョンの確認"}
risk.one-place-of-two: {en: "Accept that a disaster at both locations stops everything?", ja: 2 か所の同時被災への備え}
risk.oracle-licences-across-hosts: {en: "Which hosts have to be licensed for Oracle ({whom})?", ja: "Oracle ({whom}) のライセンスの対象範囲"}
risk.vendor-decides-on-support: {en: "Does the vendor support {whom} on this platform?", ja: "{whom}に対するベンダーのサポートの可否"}
risk.nothing-is-backed-up: {en: "How will the VMs be backed up ({whom})?", ja: "バックアップの方法 ({whom})"}
risk.single-domain-controller: {en: "Add a second domain controller?", ja: 2 台目のドメイン コントローラーの追加}
risk.product-out-of-support: {en: "Accept {product} without security updates ({whom})?", ja: "サポートが終了した{product} ({whom}) の扱い"}
risk.product-near-end-of-support: {en: "When will {product} be upgraded ({whom})?", ja: "サポートの終了が近い{product} ({whom}) の更改時期"}
risk.guest-on-paid-updates: {en: "Buy Extended Security Updates for {whom}?", ja: "{whom}の有償セキュリティ更新プログラム (ESU) の購入"}
risk.combined-clustering: {en: "Accept two layers of clusters for {whom}?", ja: "{whom}でのクラスターの二層化の可否"}
risk.wish-discouraged: {en: "Keep a preference that has a drawback ({whom})?", ja: "懸念点のある希望構成 ({whom}) の採否"}
risk.small-pool.advice: {en: "Yes, if it must survive a failure during maintenance: with three hosts, that stops all its VMs.", ja: 保守中の故障でも停止できない場合は追加する。3 台では、その場合に全仮想マシンが停止する。}
risk.no-host-to-spare.advice: {en: "Yes, if running without a standby during repairs and maintenance is not acceptable.", ja: ホストの修理中や保守中も冗長性が必要であれば、1 台追加する。}
risk.recovery-site-of-one-host.advice: {en: "Yes, if a further outage before the main site is back can be accepted. Otherwise build a cluster of two hosts there.", ja: メイン サイトの復旧までの間に、そのホストの故障や更新で停止してもよければ 1 台でよい。許容できなければ、ホスト 2 台のクラスターにする。}
risk.device-must-sign.advice: {en: "Choose one that supports SMB signing, which the hosts require.", ja: ホストは SMB 署名を要求するため、これに対応した機器を選定する。}
risk.all-controllers-inside.advice: {en: "Better not: run one outside it, so that people can sign in while the cluster is down.", ja: クラスターの停止中も認証できるよう、1 台はクラスターの外で稼働させる。}
risk.replica-like-asynchronous-mirroring.advice: {en: "Yes, if they can be entered again. Otherwise use an availability group with synchronous commit.", ja: 再入力できる場合は、その手順を決めて受容する。できない場合は、同期コミットの可用性グループを使用する。}
risk.one-place-of-two.advice: {en: "If not, add a copy at a distant site. Keep backups in any case.", ja: 受容できない場合は、遠隔地の複製を加える。バックアップはいずれの場合も用意する。}
risk.combined-clustering.advice: {en: "Only where a requirement calls for it. Then keep the nodes on different hosts and update the two clusters at different times.", ja: 要件上必要な場合に限る。その場合はノードを別々のホストに置き、2 つのクラスターの更新は別々の時期に実施する。}
buy.witnesses: {en: "{count} file shares as witnesses", ja: "クォーラム監視用のファイル共有 {count} 式"}
buy.witnesses.one: {en: a file share as witness, ja: クォーラム監視用のファイル共有 1 式}
site-loss.one: {en: "Accept that losing the site stops every VM?", ja: サイトの被災による全停止の受容}
