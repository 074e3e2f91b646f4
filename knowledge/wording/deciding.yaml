# The words around the customer's decisions, as plain text. Subjects and choices are in trades.yaml.
numbers: {en: "decisions {numbers}", ja: "判断事項 No. {numbers}"}
numbers.one: {en: "decision {numbers}", ja: "判断事項 No. {numbers}"}
way-out: {en: "{way}.", ja: "{way}。"}
missed.and: {en: "{one}, and {other}", ja: "{one}ほか、{other}"}
missed.not-met: {en: "{whom} will miss the requirement on {what}", ja: "{whom}の「{what}」が未達となる"}
missed.at-risk: {en: "{whom} may miss the requirement on {what}", ja: "{whom}の「{what}」が未達となるおそれがある"}
missed.unknown: {en: "{whom} cannot be judged against the requirement on {what}", ja: "{whom}の「{what}」を判定できない"}
open.of: {en: "{who}: {what}", ja: "{what} ({who})"}
mirror.advice: {en: "Have the vendor confirm the models and the way of failover.", ja: 対応機種と切り替え方法をベンダーに確認する。}
vendor-copy.advice: {en: "Have the vendor confirm the releases, the interval and the way of failover.", ja: 対応バージョン、複製の間隔、切り替え方法をベンダーに確認する。}
third-place.advice: {en: "Choose a third location that each of the other two reaches by its own line.", ja: "2 つの建物のどちらからも別々の回線で接続できる、第 3 の拠点を選定する。"}
restore-hosts.advice: {en: "Agree this with a supplier in advance; they are not on the order list.", ja: "調達品には含まないため、調達先と事前に取り決める。"}
restore-hosts.restore: {en: "They have to read the off-site backup at {mbps} Mbps.", ja: "代替のホストは、遠隔地バックアップを {mbps} Mbps で読み出せる必要がある。"}
restore-hosts.send: {en: "Sending the backups takes {mbps} Mbps. No WAN link is ordered for this.", ja: "バックアップの転送には {mbps} Mbps を使用する。これに必要な回線は調達品に含まない。"}
restore-hosts.within: {en: "Agree this with a supplier in advance; they are not on the order list. The recovery time assumes that they are ready within {hours} h.", ja: "調達品には含まないため、調達先と事前に取り決める。復旧時間は、{hours} 時間以内に用意できることを前提とする。"}
each: {en: "{whom}: {what}", ja: "{whom}: {what}"}
unstated.witness: {en: "Is a quorum witness configured at {sites}?", ja: "{sites}のクォーラム監視の有無"}
none: {en: "Nothing has to be decided before ordering.", ja: "発注前に判断を要する事項はない。"}
unstated.controller-at-site: {en: "Does a domain controller run at {sites}?", ja: "{sites}のドメイン コントローラーの有無"}
unstated.surviving-controller: {en: "Does a domain controller survive a disaster at {sites}?", ja: "{sites}の被災後に使用できるドメイン コントローラーの有無"}
unstated.database: {en: "Is the database of {whom} protected as well?", ja: "{whom}が使用するデータベースの保護"}
unstated.azure-line: {en: "Is there a line between Azure and {sites}?", ja: "{sites}と Azure を結ぶ回線の有無"}
unstated.servers: {en: "Are the existing servers at {sites} large enough?", ja: "{sites}の既設サーバーの仕様"}
unstated.storage: {en: "Is the existing storage at {sites} suitable?", ja: "{sites}の既設ストレージの仕様"}
unstated.round-trip: {en: "How long is the round trip between the buildings of {sites}?", ja: "{sites}の建物間の往復遅延"}
unstated.networks: {en: "Are the host adapters at {sites} redundant?", ja: "{sites}の既設ネットワークの冗長化"}
unstated.replication: {en: "Is replication in place for {whom}, as designed?", ja: "{whom}のレプリケーションの有無"}
controller-at-site.advice: {en: "One is needed there for {whom}, and this design lists none.", ja: "{whom}の稼働に必要であるが、本設計には含まれていない。"}
surviving-controller.advice: {en: "One is needed to recover {whom}, and this design lists none.", ja: "{whom}の復旧に必要であるが、本設計には含まれていない。"}
database.advice: {en: "This design lists none, so its outage and data loss are not counted.", ja: "本設計に含まれていないため、その停止時間とデータ損失は計上していない。"}
outside-data.advice: {en: "The order, the copies and the migration leave out {gb} GB of {machines}, perhaps on iSCSI or NFS. Say how it is attached, or add it to the disk size.", ja: "{machines}の {gb} GB は iSCSI や NFS の領域にある可能性があり、調達、複製、移行の対象に含めていない。接続方式を確認するか、ディスク容量に加える。"}
replication.advice: {en: "The verdict assumes the following. {presumed}.", ja: "判定は次の設定を前提とする。{presumed}。"}
settings.advice: {en: "The requirements need {settings}, and no answer says what is set today.", ja: "要件を満たすには{settings}が必要であるが、現在の設定は未確認である。"}
azure-line.advice: {en: "After a disaster, systems in Azure and systems there need each other, over a VPN or ExpressRoute.", ja: "被災後は、Azure 上のシステムと同サイトのシステムが、VPN または ExpressRoute で相互に通信する。"}
servers.advice: {en: "None is ordered, and the verdict assumes at least the following. {presumed}.", ja: "調達品には含まず、判定は次の値以上であることを前提とする。{presumed}。"}
storage.advice: {en: "None is ordered.", ja: "調達品には含まない。"}
witness.advice: {en: "The verdict assumes it; check the quorum settings.", ja: "判定の前提であるため、クォーラムの設定と照合する。"}
witness.optional: {en: "No required recovery depends on it, but it helps the cluster survive a second failure.", ja: "要件の達成には影響しないが、障害が重なったときにクラスターが停止しにくくなる。"}
networks.advice: {en: "They are not fully described; compare them, and correct any difference.", ja: "構成の一部が未確認のため、現状と照合し、相違があれば是正する。"}
missed: {en: "{misses}", ja: "{misses}ことへの対応"}
subject: {en: "{what}: {whom}", ja: "{what}: {whom}"}
or: {en: "Or: {choice}", ja: "または、{choice}"}
no-way: {en: "This remains until it is mended; we found no ready change of the design.", ja: "そのまま適用できる設計変更は見つからず、個別の対応が済むまで残る。"}
postponed: {en: "Change the design; how is still to be worked out, after the graver points.", ja: "設計を見直す。具体案は、より重大な事項の解決後に検討する。"}
concession: {en: "Agree on a lower requirement.", ja: "要件の緩和を合意する。"}
not-yet: {en: "The recommendation is not yet in the design.", ja: "推奨案は、まだ設計に反映していない。"}
in-design: {en: "In this design: {choice}", ja: "【本設計】{choice}"}
advice.followed: {en: "As recommended.", ja: "推奨どおり。"}
advice.acceptable: {en: "We have no objection to this choice.", ja: "この選択に支障はない。"}
advice.not-followed: {en: "We recommend: {choice}", ja: "推奨案: {choice}"}
advice.revised: {en: "We now recommend: {choice}", ja: "現在の推奨案: {choice}"}
reopened: {en: "This is open again, because the design contradicts the earlier answer.", ja: "以前の回答と設計が一致しないため、改めて判断を要する。"}
followed: {en: "The order list follows these recommendations.", ja: "調達品は、これらの推奨案に基づく。"}
still-open: {en: "Decisions that are still open: {count}. The signed document lists them as left open.", ja: "未決の判断事項が {count} 件あります。承認後の文書には、未決事項として記載されます。"}
open-line: {en: "No. {number}: {subject}", ja: "No. {number}: {subject}"}
open-line.reopened: {en: "No. {number}: {subject} (the design contradicts the earlier answer)", ja: "No. {number}: {subject} (以前の回答と設計が不一致)"}
main-risk: {en: "{what}: {whom}.", ja: "{what}: {whom}"}
main-risk.detailed: {en: "{what}: {whom}. {details}", ja: "{what}: {whom}。{details}"}
stops-others: {en: "Losing {site} can also stop {whom} elsewhere.", ja: "{site}が被災すると、他サイトの{whom}も停止するおそれがある。"}
stops-others.providers: {en: "Losing {site} can also stop {whom} elsewhere, through the dependency on {providers}.", ja: "{site}が被災すると、{providers}に依存する他サイトの{whom}も停止するおそれがある。"}
effect.adds: {en: "This adds {what}.", ja: "{what}が増える。"}
effect.saves: {en: "This saves {what}.", ja: "{what}が減る。"}
effect.exchanges: {en: "Other models are ordered: {what}.", ja: "仕様が変わる調達品: {what}。"}
effect.exchanged.server: {en: "servers with {cores} cores and {gb} GB", ja: "サーバー ({cores} コア、{gb} GB)"}
effect.exchanged.drive: {en: "{count} drives of {gb} GB", ja: "ドライブ ({gb} GB × {count} 台)"}
effect.exchanged.other: {en: "{name}", ja: "{name}"}
effect.platform: {en: "{site} then uses {what}.", ja: "{site}は{what}の構成に変わる。"}
cleared: {en: not specified, ja: 未指定}
recorded: {en: "These answers are recorded. {answers}.", ja: "次の回答を記録する。{answers}。"}
effect.other-order: {en: "Only details of the order list change.", ja: "調達品は、細部だけが変わる。"}
effect.same-order: {en: "The order list stays the same.", ja: "調達品は変わらない。"}
effect.recovery: {en: "{incident}: {way} ({whom}).", ja: "{incident}、{whom}は「{way}」となる。"}
effect.lost: {en: "{incident}, all data of {whom} is lost.", ja: "{incident}、{whom}の全データを失う。"}
effect.saved: {en: "{incident}, the data of {whom} can be restored.", ja: "{incident}も、{whom}のデータを復元できる。"}
effect.removes: {en: "Risk removed: {what}.", ja: "解消するリスク: {what}。"}
effect.brings: {en: "New risk: {what}.", ja: "新たなリスク: {what}。"}
effect.verdict: {en: "The verdict becomes “{standing}”.", ja: "判定は「{standing}」になる。"}
missed.besides: {en: "Then {misses}.", ja: "この場合、{misses}。"}
