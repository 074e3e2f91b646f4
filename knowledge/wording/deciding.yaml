# The customer's decisions, as plain text. A risk without an entry is worded by its name and its remedy.
numbers: {en: "decisions {numbers}", ja: "判断事項 No. {numbers}"}
numbers.one: {en: "decision {numbers}", ja: "判断事項 No. {numbers}"}
refused: {en: "{whom}: {what}.", ja: "{whom}: {what}。"}
refused.question: {en: "How should the design change for {whom}?", ja: "指定どおりに構成できない{whom}の見直し"}
way-out: {en: "{way}.", ja: "{way}。"}
way-out.or-relax: {en: "Otherwise relax the requirement to the expected figure.", ja: "いずれも難しい場合は、要件を設計上の見込みまで緩和する。"}
missed: {en: "Change the design, or accept that {misses}?", ja: "{misses}ことへの対応"}
missed.and: {en: "{one}, and that {other}", ja: "{one}こと、{other}"}
missed.not-met: {en: "{whom} will miss the requirement on {what}", ja: "{whom}の「{what}」が未達となる"}
missed.at-risk: {en: "{whom} may miss the requirement on {what}", ja: "{whom}の「{what}」が未達となるおそれがある"}
missed.unknown: {en: "the requirement on {what} cannot be judged for {whom}", ja: "{whom}の「{what}」を判定できない"}
missed.besides: {en: "As it stands, {misses}.", ja: "現状では、{misses}。"}
fault: {en: "Correct the design for {whom} before ordering?", ja: "{whom}の構成の是正"}
question.guest-support-ended: {en: "Accept {whom} without security updates?", ja: "ゲスト OS のサポートが終了した{whom}の扱い"}
question.guest-support-ended.advice: {en: "Only until the upgrade or retirement; restrict network access meanwhile.", ja: "更改または廃止する。それまでは、ネットワーク アクセスを制限する。"}
question.guest-too-old: &unsupported {en: "What becomes of {whom}, whose guest OS the hosts do not support?", ja: "ホストがサポートしないゲスト OS ({whom}) の扱い"}
question.guest-not-listed: *unsupported
staying: {en: "What becomes of the {vms} that stay?", ja: "移行しない{vms}の扱い"}
staying.named: {en: "What becomes of {names}, which will not move?", ja: "移行しない{names}の扱い"}
staying.advice: {en: "Set a date for the upgrade or retirement, and keep the present platform until then.", ja: "更改または廃止の時期を確定し、それまでは現行の基盤で稼働させる。"}
staying.advice.remark: {en: "Keep the present platform until the upgrade or retirement (the inventory says “{remark}”).", ja: "更改または廃止するまで、現行の基盤で稼働させる (台帳の備考: {remark})。"}
open.advice: {en: "Have this confirmed; until then the design is not final.", ja: "発注前に確認する。確認できるまで、設計は確定しない。"}
open.of: {en: "{who}: {what}", ja: "{what} ({who})"}
open.release: {en: "Ask the owners; an old release may be out of support.", ja: "システムの所管部署に確認する。古いバージョンは、サポートが終了しているおそれがある。"}
open.which-release: {en: "Which releases are in use for {what}?", ja: "{what}のバージョンの確認"}
open.product-on: {en: "{product} on {whom}", ja: "{whom}で使用する{product}"}
second-array: {en: "Buy a second storage system beside the existing one?", ja: 2 台目のストレージ装置の購入}
second-array.advice: {en: "Yes; the copy at the other location needs it.", ja: "もう一方の建物に複製を置くために必要であり、購入する。"}
second-array.instead: {en: "Yes; the copy at the other location needs it. Doing without it takes another design, in which recovery from a disaster is manual.", ja: "もう一方の建物に複製を置くために必要であり、購入する。購入しない場合は、被災時に手動で復旧する別の構成案に変更する。"}
mirror: {en: "Can the storage systems replicate and fail over as planned?", ja: 筐体間ミラー機能と切り替え方法}
mirror.owned: {en: "Can the existing storage system replicate to a second one?", ja: 既設ストレージでの筐体間ミラーの可否}
mirror.advice: {en: "Have the vendor confirm the models and the way of failover.", ja: 対応機種と切り替え方法をベンダーに確認する。}
third-place: {en: "Where will the quorum witness stand?", ja: クォーラム監視の設置場所}
third-place.advice: {en: "Choose a third location that each of the other two reaches by its own line.", ja: "2 つの建物のどちらからも別々の回線で接続できる、第 3 の拠点を選定する。"}
exists: {en: "Is this already in place: {what}?", ja: "{what}の有無"}
exists.advice: {en: "Confirm it, or add it to the order.", ja: 確認し、なければ調達品に加える。}
provide: {en: "Can you provide {what}?", ja: "{what}"}
provide.advice: {en: "Confirm it before ordering; the design depends on it.", ja: "本設計の前提であるため、発注前に確認する。"}
basic-group: {en: "Is SQL Server Standard enough?", ja: "SQL Server のエディション"}
basic-group.advice: {en: "Yes, unless several databases must fail over together. That takes Enterprise, because Standard allows one database per availability group.", ja: "データベースを個別に切り替えてよければ、Standard とする。Standard の可用性グループには 1 つのデータベースしか入らないため、複数をまとめて切り替える場合は Enterprise にする。"}
ending: {en: "What becomes of {whom} when support for {system} ends on {date}?", ja: "{whom}の{system} ({date}にサポート終了) の扱い"}
ending.advice: {en: "Upgrade before then, or buy Extended Security Updates.", ja: それまでに更改するか、拡張セキュリティ更新プログラム (ESU) を購入する。}
ending.counted: {en: "What becomes of the {whom} on {system}, whose support ends on {date}?", ja: "{system} ({date}にサポート終了) の{whom}の扱い"}
site-loss: {en: "Accept that there is no recovery site for {whom}?", ja: "{whom}のサイト被災への備え"}
site-loss.advice: {en: "Only if the business can wait for a rebuild. Otherwise add a recovery site or an off-site backup.", ja: "本設計では、被災すると再構築まで業務が停止する。許容できない場合は、復旧サイトまたは遠隔地バックアップを追加する。"}
site-loss.one: {en: "Accept that losing the site stops every VM?", ja: "サイトの被災への備え"}
site-loss.backup: {en: "Only if the business can wait for a restore. There is an off-site backup at {sites}; a faster recovery needs a recovery site.", ja: "{sites}には遠隔地バックアップがあるが、復元まで業務は停止する。許容できない場合は、復旧サイトを追加する。"}
risk: {en: "Accept the risk “{what}” for {whom}?", ja: "{whom}: {what}"}
risk.all-controllers-inside: {en: "Keep one domain controller outside the cluster?", ja: "クラスター外のドメイン コントローラーの設置"}
risk.all-controllers-inside.advice: {en: "Yes, so that people can sign in while the cluster is down. Its server is not on the order list.", ja: "クラスターの停止中も認証できるよう、1 台はクラスターの外に置く。そのためのサーバーは調達品に含まない。"}
risk.cluster-software-of-another-vendor: {en: "Does the vendor of the cluster software support {whom} in this design?", ja: "{whom}に対するクラスター ソフトウェアのサポートの可否"}
risk.combined-clustering: {en: "Accept two layers of clusters for {whom}?", ja: "{whom}でのクラスターの二層化の可否"}
risk.combined-clustering.advice: {en: "Yes, in return for the faster failover. Keep the nodes on different hosts, and update the two clusters at different times.", ja: "切り替えを速くするために受容する。ノードは別々のホストに置き、2 つのクラスターの更新は別々の時期に実施する。"}
risk.device-must-sign: {en: "Which NAS or router will hold the witness at {whom}?", ja: "{whom}のクォーラム監視を置く NAS またはルーターの選定"}
risk.device-must-sign.advice: {en: "Choose one that supports SMB signing, which the hosts require.", ja: ホストは SMB 署名を要求するため、これに対応した機器を選定する。}
risk.state-would-be-saved: {en: "Shut down {whom} when a host stops, instead of saving the state?", ja: "{whom}の自動停止アクション"}
risk.state-would-be-saved.advice: {en: "Yes; a saved state would resume with stale data. Set the automatic stop action to shut down.", ja: "保存された古い状態から再開しないよう、シャットダウンに設定する。"}
risk.disk-at-one-place: {en: "Replace the disk witness of {whom}?", ja: "{whom}のディスク監視の見直し"}
risk.disk-at-one-place.advice: {en: "Yes, by a file share at a third location or a cloud witness. The verdict assumes storage that is not writable at both locations, so the disk is lost with one of them.", ja: "第 3 の拠点のファイル共有か、クラウド監視に変更する。判定では、両方の場所から書き込めるストレージを想定していないため、ディスクは一方の場所とともに失われる。"}
risk.exchange-without-dag: {en: "Is one mail server enough for {whom}?", ja: "{whom}を Exchange サーバー 1 台で運用することの可否"}
risk.exchange-without-dag.advice: {en: "Only if mail may stop during updates and restarts. Otherwise add a second server in a database availability group (DAG).", ja: "更新や再起動の間、メールが停止する。許容できない場合は、2 台目を追加してデータベース可用性グループ (DAG) を構成する。"}
risk.guest-on-paid-updates: {en: "Buy Extended Security Updates for {whom}?", ja: "{whom}の拡張セキュリティ更新プログラム (ESU) の購入"}
risk.host-failure-switched-by-hand: {en: "Accept that after a host failure {whom} will be down until an operator starts the replica?", ja: "ホスト故障時に{whom}を手動で復旧することの可否"}
risk.host-failure-switched-by-hand.advice: {en: "Yes, if somebody is on call and has rehearsed it. Otherwise build a host cluster.", ja: "担当者の待機体制を整え、手順を訓練したうえで受容する。難しい場合は、ホスト クラスターにする。"}
risk.iscsi-disks-not-in-host-backup: {en: "How will the disks that guests attach by iSCSI at {whom} be backed up?", ja: "{whom}でゲスト OS が接続する iSCSI ディスクのバックアップ方法"}
risk.no-host-to-spare: {en: "Buy one more host to keep {whom} redundant while a host is down?", ja: "{whom}の冗長性を保つためのホストの追加"}
risk.no-host-to-spare.advice: {en: "Yes, if running without a standby during repairs and maintenance is not acceptable.", ja: ホストの修理中や保守中も冗長性が必要であれば、1 台追加する。}
risk.nothing-is-backed-up: {en: "How will {whom} be backed up?", ja: "{whom}のバックアップの方法"}
risk.one-place-of-two: {en: "Accept that a disaster at both locations stops everything?", ja: "2 つの建物の同時被災への備え"}
risk.one-place-of-two.advice: {en: "If not, add a copy at a distant site. Keep backups in any case.", ja: "両方が被災すると、全システムが停止する。バックアップを別途用意し、必要であれば遠隔地への複製を追加する。"}
risk.oracle-licences-across-hosts: {en: "Which hosts need Oracle licences for {whom}?", ja: "{whom}に必要な Oracle ライセンスの範囲"}
risk.oracle-licences-across-hosts+vendor-decides-on-support: {en: "Which licences does Oracle require for {whom}, and does it support this platform?", ja: "{whom}のライセンスとサポート"}
risk.oracle-licences-across-hosts+vendor-decides-on-support.advice: {en: "Have Oracle confirm both in writing before ordering.", ja: "必要なライセンスの範囲とサポートの可否を、発注前に Oracle に書面で確認する。"}
risk.processors-of-two-makers: {en: "Form one cluster per processor vendor at {whom}?", ja: "{whom}のクラスターの、プロセッサのメーカー別の分割"}
risk.processors-of-two-makers.advice: {en: "Yes, or use hosts of one vendor. There is no live migration between Intel and AMD: a VM has to be shut down to move between them.", ja: "Intel と AMD の間ではライブ マイグレーションができず、移動には仮想マシンの停止が必要である。クラスターをメーカーごとに分けるか、ホストのメーカーを統一する。"}
risk.product-near-end-of-support: {en: "When will {product} on {whom} be upgraded?", ja: "{whom}で使用する{product}の更改時期"}
risk.product-on-paid-updates: {en: "Buy Extended Security Updates for {product} on {whom}?", ja: "{whom}で使用する{product}の拡張セキュリティ更新プログラム (ESU) の購入"}
risk.product-out-of-support: {en: "Accept that {product} on {whom} gets no security updates?", ja: "{whom}で使用する{product}のサポート終了への対応"}
risk.read: {en: "Weigh it before signing.", ja: 内容を確認し、受容するかを判断する。}
risk.recovery-site-of-one-host: {en: "Is one host enough at the recovery site?", ja: "復旧先のホストの台数"}
risk.recovery-site-of-one-host.advice: {en: "Yes, unless the VMs must also survive a host failure after a disaster. Then build a cluster of two hosts there.", ja: "被災後にそのホストが故障すると、業務は再び停止する。これを許容できれば 1 台とし、できなければ 2 台のクラスターにする。"}
risk.replica-like-asynchronous-mirroring: {en: "Accept that the replicated systems lose their latest changes when the replicas are started?", ja: "レプリカへの切り替えで失われる直近の更新の扱い"}
risk.replica-like-asynchronous-mirroring.advice: {en: "Yes, if the changes can be entered again. Otherwise a database needs synchronous replication of its own, such as an availability group.", ja: "複製するすべてのシステムで、再入力の手順を決めて受容する。再入力できないデータベースは、製品の同期レプリケーション (可用性グループなど) を検討する。"}
risk.replication-in-the-clear: {en: "May the replicas be sent unencrypted?", ja: "複製の通信の暗号化"}
risk.single-domain-controller: {en: "Add a second domain controller?", ja: 2 台目のドメイン コントローラーの追加}
risk.single-domain-controller+lone-controller-replicated: {en: "Add a second domain controller?", ja: "2 台目のドメイン コントローラーの追加"}
risk.single-domain-controller+lone-controller-replicated.advice: {en: "Yes, at another site. It is available at once, and keeps the changes that the replica lacks.", ja: "認証を継続し、レプリカに届いていない変更も保持できるよう、別のサイトに追加する。"}
risk.small-pool: {en: "Buy a fourth host for {whom}?", ja: "{whom}への 4 台目のホストの追加"}
risk.small-pool.advice: {en: "Yes, if the VMs must survive a host failure during maintenance. With three hosts, that stops the cluster.", ja: "ホストが 3 台では、保守中にもう 1 台が故障するとクラスター全体が停止する。これを許容できない場合は追加する。"}
risk.vendor-decides-on-support: {en: "Does the vendor support {whom} on this platform?", ja: "{whom}に対するベンダーのサポートの可否"}
risk.wish-discouraged: {en: "Keep a preference that has a drawback ({whom})?", ja: "懸念点のある希望構成 ({whom}) の採否"}
move: {en: "Accept an outage of each VM for the move?", ja: 移行に伴う各仮想マシンの停止}
move.advice: {en: "Yes; agree the outage windows with the owners.", ja: 停止できる時間帯を、システムの所管部署と合意する。}
move.largest: {en: "Yes; agree the outage windows with the owners. The largest VM to convert holds {gb} GB, which takes about {time} to copy at {mbps} Mbps.", ja: "停止できる時間帯を、システムの所管部署と合意する。変換する最大の仮想マシン ({gb} GB) は、{mbps} Mbps ではコピーに{time}ほどかかる。"}
restore-hosts: {en: "Who supplies replacement hosts and storage after a disaster?", ja: "被災後の代替のホストとストレージの確保"}
restore-hosts.advice: {en: "Agree this with a supplier in advance; they are not on the order list.", ja: "調達品には含まないため、調達先と事前に取り決める。"}
restore-hosts.within: {en: "Agree this with a supplier in advance; they are not on the order list. The recovery time assumes that they are ready within {hours} h.", ja: "調達品には含まないため、調達先と事前に取り決める。復旧時間は、{hours} 時間以内に用意できることを前提とする。"}
backup: {en: "Will the off-site backup at {sites} cover the new hosts?", ja: "{sites}の遠隔地バックアップの、新しい基盤への対応"}
backup.advice: {en: "Confirm that it can back up Hyper-V. It is not on the order list.", ja: "Hyper-V の仮想マシンを取得できることを確認する。調達品には含まない。"}
release-assumed: {en: "Confirm the release first, since we have assumed it.", ja: "バージョンは仮定であるため、まず実際のバージョンを確認する。"}
full-line: {en: "Are {mbps} Mbps available for copies from {sources} to {target}?", ja: "{sources}から{target}への複製用の帯域幅 ({mbps} Mbps) の確保"}
full-line.advice: {en: "Confirm it, or order a line upgrade, which is not in the order list. The design leaves hardly any bandwidth to spare.", ja: "帯域幅にほとんど余裕がない。現在の回線で確保できることを確認し、不足する場合は増速する。増速は調達品一覧に含まれていない。"}
first-copy: {en: "Can the schedule allow for a long first copy from {sources} to {target}?", ja: "{sources}から{target}への初回の複製の日程"}
first-copy.advice: {en: "It takes up to {time} at {mbps} Mbps, and a VM has no copy until its data has arrived. If that is too long, use a faster line meanwhile.", ja: "{mbps} Mbps では最長で{time}かかり、完了するまで複製からは復旧できない。待てない場合は、その間だけ回線を増速する。"}
first-copy.carry: {en: "It takes up to {time} at {mbps} Mbps, and a VM has no copy until its data has arrived. If that is too long, carry it there on disks.", ja: "{mbps} Mbps では最長で{time}かかり、完了するまで複製からは復旧できない。待てない場合は、外部メディアで搬送する。"}
application-licences: {en: "Are more application licences needed for {whom}?", ja: "{whom}のアプリケーションの追加ライセンス"}
application-licences.advice: {en: "The design adds {vms} ({product}). The order list has no licences for the application; ask its vendor and buy what is missing.", ja: "本設計では{vms} ({product}) を追加する。アプリケーションのライセンスは調達品一覧に含まれていないため、ベンダーに確認し、不足分を購入する。"}
owned-storage: {en: "Does the existing storage system at {site} have enough space?", ja: "{site}の既設ストレージの空き容量"}
owned-storage.advice: {en: "Confirm that it can provide {tb} TB, or extend it.", ja: "{tb} TB を確保できることを確認する。不足する場合は増設する。"}
owned-storage.old: {en: "If the vSphere VMs are stored on it, they need room as well until the move is accepted.", ja: "移行元の仮想マシンもこの装置にある場合は、移行が完了するまで、その容量が別に必要である。"}
owned-storage.old.sized: {en: "If the vSphere VMs are stored on it, they need room as well (at least {gb} GB) until the move is accepted.", ja: "移行元の仮想マシンもこの装置にある場合は、移行が完了するまで、その容量 ({gb} GB 以上) が別に必要である。"}
each: {en: "{whom}: {what}", ja: "{whom}: {what}"}
witness: {en: "Is a quorum witness configured at {sites}?", ja: "{sites}のクォーラム監視の有無"}
witness.advice: {en: "Check the quorum settings. The verdict assumes the witness of this design; configure it if it is missing.", ja: "クォーラムの設定を確認する。判定は本設計のクォーラム監視を前提とするため、なければ構成する。"}
stops-others: {en: "Accept that losing {site} can also stop {whom} elsewhere?", ja: "{site}の被災に伴う、他サイトの{whom}の停止"}
stops-others.advice: {en: "If not, provide at another site what is needed from {site}.", ja: "許容できない場合は、{site}に依存している機能を別のサイトにも用意する。"}
stops-others.providers: {en: "The cause is the dependency on {providers}. If that is not acceptable, provide a server or a copy that can take over outside {site}.", ja: "原因は、{providers}への依存である。許容できない場合は、処理を引き継げるサーバーまたは複製を{site}以外に用意する。"}
none: {en: "Nothing has to be decided before ordering.", ja: "発注前に判断を要する事項はない。"}
