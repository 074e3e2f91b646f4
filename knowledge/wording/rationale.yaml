# The reasoning of the report. What stands in braces is filled in, as Markdown.
section.topology: {en: Topology, ja: 全体構成}
section.platform: {en: "Cluster and storage", ja: "クラスターとストレージ"}
section.networks: {en: "Networks", ja: "ネットワーク"}
section.volumes: {en: Volumes and virtual disks, ja: ボリュームと仮想ハード ディスク}
section.guests: {en: "Shared disks, placement and monitoring of the guests", ja: ゲストの共有ディスク、配置、監視}
section.replica: {en: Hyper-V Replica, ja: Hyper-V レプリカ}
section.methods: {en: "How the VMs are protected", ja: "仮想マシンの保護方式"}
section.local: {en: Protection within the site, ja: サイト内の障害への対策}
section.remote: {en: Copies and the loss of a site, ja: 複製と災害対策}
section.combining: {en: A guest cluster on top of the host cluster, ja: ホスト クラスターとゲスト クラスターの併用}
section.site-loss: {en: Loss of the site, ja: サイトの被災への備え}
section.site-methods: {en: Methods compared for the loss of the site, ja: サイト被災時の保護方式の比較}
section.waves: {en: Details of the move, ja: 移行の詳細}
section.variants: {en: "Designs compared", ja: "構成案の比較"}
section.order: {en: Order list, ja: 調達品}
section.alternatives: {en: Options not taken, ja: 採用しなかった選択肢}
section.ways: {en: Other solutions for what cannot be built, ja: 構成できない項目に対するその他の対応案}
section.proposed: {en: "Proposed because not specified", ja: "指定がないため提案した項目"}
section.counting: {en: "How the order list is counted", ja: "調達数量の算定根拠"}
section.scope: {en: What the design covers, ja: 対象システム}
section.refused: {en: What cannot be built as stated, ja: 指定どおりに構成できない項目}
section.unchecked: {en: Not checked, ja: 未確認の事項}
section.changes: {en: What changed since the signed version, ja: 承認済みの版からの変更点}
section.failures: {en: What each failure does, ja: 障害時の動作}
section.capacity: {en: Capacity, ja: サイジング}
section.risks: {en: Risks that remain, ja: 残存リスク}
section.assumptions: {en: Assumptions to confirm, ja: 前提条件}
section.arithmetic: {en: "How the capacity is calculated", ja: "容量の算定根拠"}
engineer: {en: Notes for the engineer, ja: 構築担当者向けの補足資料}

whom.rest: {en: "the other {count} VMs", ja: "その他の {count} 台"}
lists: {en: Names in full, ja: 省略した名前の一覧}
lists.where: {en: "Shortened lists of names stand in full under “Lists and continued tables”.", ja: "省略した名前は、「一覧と表の続き」の章にすべて示す。"}
list: {en: "**{label}**: {names}", ja: "**{label}**: {names}"}
unsupported: {en: Machines whose support is missing or unconfirmed, ja: サポート対象外またはサポート状況が未確認の仮想マシン}
continued: {en: "These are {shown} of {count} entries; the others follow under “Lists and continued tables”.", ja: "全 {count} 件のうち {shown} 件を示した。残りは「一覧と表の続き」の章に示す。"}
continuation: {en: "{title} (continued)", ja: "{title} (続き)"}
role.member: {en: in service, ja: 稼働系}
role.standby: {en: running standby, ja: 待機系 (常時起動)}
role.witness: {en: witness, ja: クォーラム監視用}
role.new: {en: "{role}, new", ja: "{role}、新規"}

stretched: {en: The hosts stand in two locations., ja: ホストは 2 か所に分けて設置する。}
campus: {en: campus cluster, ja: キャンパス クラスター}
decide.answer: {en: "**Answer**: {what}", ja: "**要回答**: {what}"}
decide.proposed: {en: "**Confirm what is proposed** where nothing was specified: {what} (chapters 3 and 4).", ja: "**提案内容の確認**: {what}は、指定がないため本書で提案した (3 章、4 章)。"}
decide.provide: {en: "**Provide or confirm**: {what}.", ja: "**前提条件の確認**: {what}。"}
decide.replica-building: {en: "**Consider** Hyper-V Replica to the second building instead. It needs no mirrored storage and is failed over by hand; that design {status}.", ja: "**代替案の検討**: 2 つ目の建物に Hyper-V レプリカを置く案もある (判定: {status})。ストレージの同期は不要だが、切り替えは手動になる。"}
decide.risks: {en: "**Accept or remove the {count} risks** of chapter 5, beginning with {what}.", ja: "**リスクの受容または対策**: {what}など {count} 件 (5 章)。"}
decide.approve: {en: "**Approve** the order list (chapter 4) and the assumptions (chapter 5).", ja: "**承認**: 調達品 (4 章) と仮定 (5 章)。"}
decide.risk: {en: "**Accept or remove the risk** {what} (chapter 5).", ja: "**リスクの受容または対策**: {what}(5 章)。"}
decide.few-risks: {en: "**Accept or remove the {count} risks** of chapter 5: {what}.", ja: "**リスクの受容または対策**: {what}の {count} 件 (5 章)。"}
section.stated: {en: Further stated answers, ja: そのほかの指定条件}
section.upgrade: {en: Upgrade of the hosts, ja: ホストのアップグレード}
upgrade: {en: "from {start} to {end}.", ja: "{start}から{end}に移行する。"}
no-sizes: {en: "No sizes of machines are given, so the capacity is not calculated.", ja: 仮想マシンのサイズが提示されていないため、容量は算定していない。}
no-rows: {en: No requirement is stated that could be checked., ja: 判定の対象となる要件は提示されていない。}
all-failures: {en: "The table includes failures that no requirement covers.", ja: 要件の対象としていない障害も含めて示す。}

decided: {en: "{what}: {option}", ja: "{what}: {option}"}
decision: {en: "**{title}** ({whom}). {why}", ja: "**{title}** (対象: {whom})。{why}"}
runner-up: {en: "The alternative, “{option}”, was not taken. {why}", ja: "代替案の「{option}」は採用しない。{why}"}
slow-restart: {en: "A restart alone ({span}) can take too long.", ja: "再起動 ({span}) だけでは間に合わないおそれがある。"}
runner-up.enterprise: {en: "An availability group of all these servers would need the Enterprise edition, because Standard allows only two replicas.", ja: "すべてのサーバーで可用性グループを構成する案は、Standard ではレプリカが 2 つまでのため、Enterprise エディションが必要になる。"}
source.choice: {en: "Microsoft's advice on this choice is in {marks}.", ja: "選定の指針は出典 {marks}を参照。"}
source.basis: {en: "(based on {marks})", ja: "(根拠: {marks})"}
source.inferred: {en: "(inferred from {marks})", ja: "(出典 {marks}からの推定)"}
source.unconfirmed: {en: "(to be confirmed; see {marks})", ja: "(要確認。参考: {marks})"}
as-wished: {en: "This follows the stated preference.", ja: "提示された希望に従う。"}
displaced: {en: "“{option}” was asked for, but is not taken. {why}", ja: "希望のあった「{option}」は採用しない。{why}"}
without-effect: {en: "Asked for, but without effect in this design: {items}.", ja: "希望または計画のうち、本設計では該当しないもの: {items}。"}
no-option.missed: {en: "No option meets every requirement; the closest one misses: {missed}.", ja: "すべての要件を満たす選択肢がないため、次善の構成とする (満たさない要件: {missed})。"}
if-open: {en: Whether this applies depends on an open question., ja: 該当するかどうかは、未回答の質問による。}
no-guest-storage: {en: No storage that these guests could share has been named., ja: ゲスト間で共有できるストレージが提示されていない。}
outdone: {en: "It would work, but “{chosen}” suits this design better. {why}", ja: "採用は可能だが、本設計には「{chosen}」のほうが適する。{why}"}
lacks: {en: "It would work, but without this advantage.", ja: "使用はできるが、この利点がない。"}
tie: {en: "It would work too, but no requirement calls for it.", ja: "採用は可能だが、これを必要とする要件がない。"}
only-option: {en: "No other option applies to this design.", ja: "本設計に適用できる選択肢は、ほかにない。"}
open: {en: "This is likely, but not final.", ja: "この見込みであるが、確定していない。"}
open.between: {en: "This is not decided yet; the other possibility is “{rivals}”.", ja: "未確定であり、「{rivals}」になる可能性もある。"}
no-option: {en: "No option meets the requirements.", ja: "要件を満たす選択肢がない。"}
no-option.closest: {en: "No option meets the requirements, so this is only the closest one.", ja: "要件を満たす選択肢がないため、次善の構成としている。"}
same-drawback: {en: "It has the same drawback.", ja: "この案にも、同じ留意点がある。"}
best-option: {en: "It fits this design better than the other options.", ja: "ほかの選択肢よりも、本設計の条件に合う。"}
closest: {en: "{option} (closest option)", ja: "{option} (次善の案)"}
despite.specified: {en: "{option} (discouraged, but built as specified)", ja: "{option} (推奨しないが、指定に従い採用)"}
despite.found: {en: "{option} (as in operation; see chapter 3)", ja: "{option} (稼働中の構成。3 章を参照)"}
despite.slow-restart: {en: "{option} (chosen because a restart alone can take too long; chapter 3 names the drawback)", ja: "{option} (再起動だけでは間に合わないおそれがあるため採用。留意点は 3 章)"}
despite.best: {en: "{option} (chosen because no other option is rated better; chapter 3 names the drawback)", ja: "{option} (これより評価の高い案がないため採用。留意点は 3 章)"}
unanswered: {en: not possible as assumed, ja: 仮定した条件では採用不可}
variants: {en: "This document describes “{name}” (assessment: {status}). Compared with it, the other designs differ as follows.", ja: "本書では「{name}」(判定: {status}) を採用した。ほかの構成案との違いは次のとおりである。"}
variant.lacks: {en: "It would give up {what}.", ja: "この案は、{what}の点で劣る。"}
variant.costs: {en: "It would additionally need {what}.", ja: "この案では、{what}が追加で必要になる。"}
variant.saves: {en: "In return it would save {what}.", ja: "その代わりに、{what}を削減できる。"}

platform.single: {en: "The site has one host. A cluster would need a second one and shared storage.", ja: このサイトのホストは 1 台である。クラスターを構成するには、2 台目のホストと共有ストレージが必要になる。}
platform.needed: {en: "The requirement to survive a host failure covers {whom}, so the hosts form a cluster that restarts the machines.", ja: "{whom}はホストの障害後も稼働を続ける必要があるため、仮想マシンを自動で再起動できるクラスターを構成する。"}
platform.copies-only: {en: "The site has no workloads of its own, so none requires an automatic restart there. The alternative, a cluster, would add shared storage to buy and operate.", ja: "このサイトを本番とするワークロードはなく、自動再起動の要件もない。クラスターにすると共有ストレージの調達と運用が増えるため、採用しない。"}
platform.recovery: {en: "After a disaster these hosts run the production machines, so they too form a cluster. With standalone hosts, each replica would be tied to one host and stop with it.", ja: "被災後はこのサイトで本番の仮想マシンを稼働させるため、同様にクラスターを構成する。スタンドアロン ホストでは、レプリカが特定のホストに固定され、そのホストの障害で停止する。"}
storage.proposed: {en: "No storage was specified, so this one is proposed.", ja: ストレージの指定がないため、この方式を提案する。}
storage.stated: {en: "This storage is specified for these hosts.", ja: "このホストのストレージとして指定されている。"}
storage.s2d: {en: "It pools the drives of the hosts, so the cluster needs no storage system.", ja: ホストの内蔵ドライブを束ねて使用するため、ストレージ装置は不要である。}
storage.iscsi: {en: "The hosts reach the volumes over Ethernet, so they need no Fibre Channel equipment for them.", ja: ボリュームにはイーサネットで接続するため、FC の機器は不要である。}
storage.fc-san: {en: "The hosts reach the volumes over Fibre Channel, which takes none of their network ports.", ja: ボリュームには FC で接続するため、ホストの NIC を消費しない。}
storage.shared-sas: {en: "The hosts are cabled to it directly, so they need no storage network.", ja: ホストと直結するため、ストレージ用のネットワークは不要である。}
storage.smb3: {en: "The hosts keep the machines on a file share, so they have no LUNs to manage.", ja: 仮想マシンをファイル共有に置くため、ホストでの LUN の管理は不要である。}

application.ag: {en: availability group, ja: 可用性グループ}
application.ag-asynchronous: {en: availability group with asynchronous commit, ja: 非同期コミットの可用性グループ}
application.ag-read-scale: {en: read-scale availability group, ja: 読み取りスケール可用性グループ}
application.mirroring: {en: database mirroring, ja: データベース ミラーリング}
application.dag: {en: database availability group (DAG), ja: データベース可用性グループ (DAG)}
application.dhcp-failover: {en: DHCP failover, ja: DHCP フェールオーバー}
application.farm: {en: server farm, ja: サーバー ファーム}
application.pool: {en: server pool, ja: サーバー プール}
application.ad-domain-controller: {en: several domain controllers, ja: ドメイン コントローラーの複数台構成}
application.file-server: {en: file servers with DFS Replication, ja: DFS レプリケーションによる複数台構成}
application.oracle-database: {en: Oracle Data Guard, ja: Oracle Data Guard}
application.dns-server: {en: several DNS servers, ja: DNS サーバーの複数台構成}
guest-cluster.fci: {en: failover cluster instance in a guest cluster, ja: ゲスト クラスター上のフェールオーバー クラスター インスタンス}
with-storage: {en: "{what} on {storage}", ja: "{what} ({storage})"}
guest.application: {en: "Another server of the same service is already running and can take over.", ja: 同じサービスのサーバーを複数稼働させ、障害時は残るサーバーが引き継ぐ。}
guest.application.ag: {en: "A second SQL Server keeps a copy of the databases in an availability group and can take over.", ja: "可用性グループで別の SQL Server にデータベースを複製しておき、障害時はそのサーバーが引き継ぐ。"}
guest.application.dag: {en: "Another Exchange server keeps copies of the mailbox databases and can take over.", ja: "DAG で別の Exchange サーバーにメールボックス データベースを複製しておき、障害時はそのサーバーが引き継ぐ。"}
guest.application.ad-domain-controller: {en: "At least two domain controllers run on different hosts, so one failure does not stop them all.", ja: "ドメイン コントローラーを別々のホストで 2 台以上稼働させ、1 件の障害ですべてが停止しないようにする。"}
guest.guest-cluster: {en: Another node is already running and takes over the application., ja: 障害時は、稼働中の別のノードがアプリケーションを引き継ぐ。}
guest.guest-nlb: {en: Network Load Balancing sends the requests to the servers that remain., ja: 障害時は、ネットワーク負荷分散 (NLB) が残るサーバーに要求を振り分ける。}
guest.load-balancer: {en: The load balancer sends the requests to the servers that remain., ja: 障害時は、ロード バランサーが残るサーバーに要求を振り分ける。}
added: {en: "The design adds {count} virtual machines for this.", ja: "このために仮想マシンを {count} 台追加する。"}
added.one: {en: "The design adds one virtual machine for this.", ja: "このために仮想マシンを 1 台追加する。"}
copy.at: {en: "{what}, at {site}", ja: "{site}に{what}"}
copy.extended: {en: "{what}, extended to {site}", ja: "{what} (さらに{site}へ拡張レプリケーション)"}
copy.with-backup: {en: "{what}, and an off-site backup", ja: "{what}、および遠隔地バックアップ"}
copy.interval: {en: "{what} every {time}", ja: "{what} ({time}間隔)"}
copy.synchronous: {en: "{what}, synchronous", ja: "{what} (同期)"}
copy.asynchronous: {en: "{what}, asynchronous", ja: "{what} (非同期)"}
copy.peers.name: {en: domain controllers at other sites, ja: 他サイトのドメイン コントローラーで代替}
copy.peers: {en: "No copy is needed, because controllers of the same domain run at another site and hold the same directory.", ja: 同じドメインのコントローラーが別のサイトでも稼働し、同じディレクトリを保持するため、複製は不要である。}
controllers-added: {en: "One controller is added at each site that would otherwise have none while its line is down ({sites}).", ja: "回線の障害中にドメイン コントローラーを利用できなくなるサイト ({sites}) には、1 台ずつ追加する。"}
copy.nothing: {en: "No copy of these machines is kept elsewhere, so once destroyed they have to be rebuilt or restored from a backup.", ja: 複製は行わないため、仮想マシンが失われた場合は、再構築またはバックアップからの復元が必要になる。}
copy.application: {en: A running server receives the changes and can take over., ja: 複製先でもサーバーを稼働させて変更を反映し、引き継ぎに備える。}
copy.application-in-one-place: {en: "The servers of the service keep its data in step. All of them are at this site, so they do not protect against its loss.", ja: "サービスのサーバー同士でデータを複製する。ただし、すべてこのサイトにあるため、サイトの被災への備えにはならない。"}
copy.application.ad-domain-controller: {en: "A domain controller also runs in a second place, so one disaster does not stop the whole directory.", ja: "別の場所でもドメイン コントローラーを稼働させ、ディレクトリ全体が同時に停止しないようにする。"}
copy.application.sql-server: {en: "A SQL Server there keeps a copy of the databases and can take over.", ja: "複製先の SQL Server にデータベースを複製しておき、被災時はそのサーバーに切り替える。"}
copy.application.exchange: {en: "An Exchange server there keeps copies of the mailbox databases and can take over.", ja: "複製先の Exchange サーバーにメールボックス データベースを複製しておき、被災時はそのサーバーに切り替える。"}
copy.hyper-v-replica: {en: "The whole machines are copied to another host, where an operator starts them.", ja: 仮想マシン全体を別のホストに複製し、障害時は担当者が起動する。}
copy.log-shipping: {en: "A second SQL Server restores the logs, and an operator puts it into service.", ja: 2 台目の SQL Server にログを適用しておき、障害時は担当者が切り替える。}
copy.dfs-replication: {en: A second file server receives the files; the latest changes may be missing., ja: 2 台目のファイル サーバーにファイルを複製する。直前の変更は複製されていないことがある。}
copy.storage-replica: {en: "The hosts copy the volumes, and an operator starts the machines from the copy.", ja: ホストがボリュームを複製し、障害時は担当者が複製先で仮想マシンを起動する。}
copy.array-replication: {en: "The arrays copy the volumes, and an operator starts the machines from the copy.", ja: ストレージ装置がボリュームを複製し、障害時は担当者が複製先で仮想マシンを起動する。}
copy.stretched-cluster: {en: "The cluster spans both locations, so the machines can run in the one that remains.", ja: クラスターを 2 か所にまたがって構成し、被災していない側で仮想マシンを稼働させる。}
copy.stretched-cluster.members: {en: "The servers of the service are divided between the locations, so no further copy is needed.", ja: "サービスのサーバーを 2 か所に分けて配置するため、これ以外の複製は不要である。"}
copy.azure-site-recovery: {en: "The machines are copied to Azure, where an operator starts them.", ja: 仮想マシンを Azure に複製し、被災時は担当者が切り替える。}
copy.backup-restore: {en: The machines are restored from an off-site backup to replacement hosts., ja: 被災後は、遠隔地バックアップから代替のホストに仮想マシンを復元する。}

when.host-loss: {en: When a host fails, ja: ホストの障害時}
when.guest-failure: {en: When a guest OS fails, ja: ゲスト OS の障害時}
when.service-failure: {en: When the application fails, ja: アプリケーションの障害時}
when.maintenance: {en: During host maintenance, ja: ホストの保守時}
when.site-loss: {en: When the site is lost, ja: サイトの被災時}
when.location-loss: {en: "When one of the two locations is lost", ja: "2 か所の一方の被災時"}
required: {en: "{when}, service must {outage}.", ja: "{when}には、{outage}必要がある。"}
required.with-loss: {en: "{when}, service must {outage}, {loss}.", ja: "{when}には、{loss}、{outage}必要がある。"}
required.nothing: {en: No failure within the site has to be survived., ja: サイト内の障害に対する要件はない。}
required.no-site: {en: No requirement is stated for the loss of the site., ja: サイトの被災に対する要件は提示されていない。}
required.copy-for-host: {en: "No cluster restarts these machines, so a copy has to cover the failure of their host.", ja: "クラスターによる再起動がないため、ホストの障害には複製で備える。"}
rto: {en: "be back within {time}", ja: "{time}以内にサービスを再開する"}
rto.any: {en: "be restored", ja: "サービスを再開する"}
rto.none: {en: continue without interruption, ja: サービスを無停止で継続する}
rpo: {en: "losing at most {time} of data", ja: "データ損失を{time}以内に抑え"}
rpo.none: {en: losing no data, ja: データを失うことなく}
strictest: {en: the strictest limits in this group, ja: 対象のうち最も厳しい値}
not-stated: {en: assumed, ja: 仮定}
achieved.not-met: {en: "The requirement is **not met** for {whom}; see chapter 2.", ja: "{whom}の要件は**未達**である (2 章)。"}
achieved.at-risk: {en: "The requirement is **at risk** for {whom}; see chapter 2.", ja: "{whom}の要件は**未達のおそれ**がある (2 章)。"}
achieved.unknown: {en: "The result is not known yet for {whom}; see chapter 2.", ja: "{whom}については、現時点では判定できない (2 章)。"}

risk.none: {en: No risk was found beyond the effects of failures., ja: 障害時の影響のほかに、特記するリスクはない。}
risk.waiting: {en: "The risks at {sites} cannot be listed in full until the release and number of the hosts are known.", ja: "{sites}のリスクは、ホストのバージョンと台数が決まるまで確定できない。"}
risk.unconfirmed: {en: "{what} (to be confirmed)", ja: "{what} (要確認)"}
risk.possible: {en: "to be checked for {whom}", ja: "{whom}は該当するか要確認"}
risk.for: {en: "For {names} – {said}", ja: "{names}: {said}"}
risk.cases: {en: "The details for each follow under “Lists and continued tables”.", ja: "対象ごとの詳細は「一覧と表の続き」の章に示す。"}
concerns: {en: "This concerns {whom}.", ja: "該当するのは{whom}である。"}
not-required: {en: "{what} (not required)", ja: "{what} (要件外の参考値)"}
licences: {en: "Have the reseller confirm the licence terms before ordering.", ja: "ライセンス条件は、発注前に販売店に確認する。"}
to-order: {en: "**To order** – {what}", ja: "**調達品** – {what}"}
each: {en: "{whom}: {what}", ja: "{whom}: {what}"}
presumed: {en: "These effects presume the following: {what}.", ja: "上表の前提条件: {what}。"}
outage.host-loss: {en: "**Outage when a host fails** – {what}", ja: "**ホスト障害時の停止時間** – {what}"}
networks.separate: {en: "Each kind of traffic has ports of its own, so none can crowd out another.", ja: "通信の種類ごとに専用のポートを設け、互いに帯域を奪い合わないようにする。"}
networks.partly-separate: {en: "Networks are kept apart as planned. Without ports of its own, and so competing with other traffic: {kinds}.", ja: "ネットワークは計画どおり分離する。ただし、{kinds}には専用のポートがなく、ほかの通信と帯域を共用する。"}
networks.converged: {en: "Management, the machines, the cluster and live migration share one team of ports, which saves adapters and switch ports.", ja: "管理、仮想マシン、クラスター、ライブ マイグレーションの通信は 1 つのチームを共用し、NIC とスイッチのポートを節約する。"}
networks.storage-apart: {en: "Management and the machines share one team of ports. Cluster traffic and live migration use other ports, so they do not compete with the machines.", ja: "管理と仮想マシンの通信は、1 つのチームを共用する。クラスターとライブ マイグレーションの通信には別のポートを使用し、仮想マシンの通信と競合させない。"}
networks.s2d: {en: "S2D runs on the same ports as the cluster traffic.", ja: "S2D の通信には、クラスターの通信と同じポートを使用する。"}
networks.iscsi: {en: "iSCSI has ports of its own.", ja: "iSCSI には、専用のポートを使用する。"}
outage.location-loss: {en: "**Outage when one of the two locations is lost** – {what}", ja: "**2 か所のうち一方が被災したときの停止時間** – {what}"}
outage.site-loss: {en: "**Outage when a site or location is lost** – {what}", ja: "**サイト被災時の停止時間** – {what}"}
outage.isolation: {en: "**Outage while the site is cut off** – {what}", ja: "**回線障害 (サイトの孤立) 時の停止時間** – {what}"}
outage.unknown: {en: "not known yet", ja: "未確定"}
outage.unbounded: {en: "no known limit", ja: "上限は不明"}
outage.not-required: {en: "no requirement", ja: "要件なし"}
proposed.instances: {en: "Virtual machines at this site", ja: "このサイトの仮想マシンの台数"}
proposed.hosts: {en: "the hosts", ja: "ホストの構成"}
proposed.storage: {en: "the storage", ja: "ストレージ"}
proposed.witness: {en: "the witness", ja: "クォーラム監視"}
proposed.redundancy: {en: "redundant servers", ja: "サーバーの冗長化"}
proposed.needs: {en: "what has to survive the loss of the site", ja: "災害対策の対象"}
proposed.copies: {en: "where copies go", ja: "複製先"}
proposed.other: {en: "further settings", ja: "その他の設定"}
witness.need: {en: "When failures leave the hosts evenly split, a witness casts the deciding vote.", ja: "障害でホストの票が同数に分かれても稼働を続けられるよう、クォーラム監視に決め手の 1 票を持たせる。"}
witness.need.two: {en: "One of two hosts is no majority, so the survivor needs the vote of a witness.", ja: "ホストが 2 台のため、残る 1 台が過半数を得るには、クォーラム監視の 1 票が必要である。"}
witness.need.stretched: {en: "When one location is lost or cut off, a witness decides which one continues.", ja: "一方の場所が停止または孤立したときに、稼働を続ける側をクォーラム監視で決める。"}
witness.disk: {en: "The hosts already share storage, so a small disk there needs no further equipment.", ja: "ホストは共有ストレージに接続しているため、小さなディスクを 1 つ用意すれば、機器の追加は不要である。"}
witness.cloud: {en: "The hosts can reach Azure, so the witness needs no equipment and does not fail with the site.", ja: "ホストから Azure に接続できるため、クラウド監視であれば、機器を追加せずにサイトの外に票を置ける。"}
witness.file-share: {en: "A small share on another server is enough for this.", ja: "別のサーバーに小さな共有フォルダーを用意すれば足りる。"}
witness.usb-share: {en: "A share on a NAS or router provides it without a further server.", ja: "NAS やルーターの共有を使用すれば、サーバーの追加は不要である。"}
witness.at-the-site: {en: "The share has to stand at the site itself, which must keep running while its line is down.", ja: "回線の障害中も稼働を続ける必要があるため、共有はそのサイト内に置く。"}
buildings: {en: "The hosts stand in {first} and {second}.", ja: "ホストは{first}と{second}に分けて設置する。"}
witness.no-azure: {en: "A cloud witness would need a connection to Azure, which this design does not count on.", ja: "クラウド監視には Azure への接続が必要であるが、本設計では前提としていない。"}
members: {en: "There are {votes} members at this site.", ja: "メンバーは、このサイトに {votes} 台配置する。"}
members.two-sites: {en: "The members are divided between the sites ({votes} here, {remote} there).", ja: "メンバーは、このサイトに {votes} 台、別のサイトに {remote} 台配置する。"}
members.witness: {en: "Their witness is {place}.", ja: "クォーラム監視には{place}を使用する。"}
members.alone: {en: "They have no witness.", ja: "クォーラム監視は置かない。"}
load.case: {en: "Memory ({case}): {fit}.", ja: "{case}の場合のメモリ: {fit}。"}
load.left-out: {en: "No memory is stated for {whom}, so the real use is higher.", ja: "{whom}はメモリの記入がないため、実際の使用率はこれより高くなる。"}
load.basis: {en: "The use includes any planned growth and, for disk space, the reserves below. Chapter 2 compares demand and supply.", ja: "使用率には、算定条件の増加率と、ディスクの予備領域を含む。必要量と供給量の比較は 2 章に示す。"}
load.no-hosts: {en: "The size of the hosts is not stated, so their use is not calculated.", ja: "ホストのサイズが提示されていないため、使用率は算定していない。"}
space.size: {en: "{gb} GB ({tb} TB)", ja: "{gb} GB ({tb} TB)"}
space.at-least: {en: "at least {size}", ja: "{size}以上"}
space.drives: {en: "{count} drives, {raw} TB raw, {resiliency}", ja: "{count} 台、物理容量 {raw} TB、{resiliency}"}
space.left-out: {en: "No disk size is stated for {whom}.", ja: "{whom}は、ディスク容量の記入がないため含まない。"}
space.units: {en: "The figures include any planned growth. GB are counted as Windows does, TB as drive manufacturers do.", ja: "増加の計画がある場合は、その分を含む。GB は Windows の表示 (2 進)、TB はドライブの製造元の表記 (10 進) による。"}
assumed.about: {en: "Nobody has stated the following, so it is assumed. Please confirm it before ordering.", ja: "次の事項は提示がないため仮定した。発注前に確認が必要である。"}
assumed.survive.host.yes: {en: "Service has to be restored automatically when a host fails.", ja: "ホストの障害時には、自動で復旧する必要がある。"}
assumed.survive.site.no: {en: "Service need not survive the loss of the site.", ja: "サイトの被災時の業務継続は求めない。"}
assumed.survive.site.yes: {en: "Service has to survive the loss of the site, because the design has a second place for it.", ja: "複製先にできる拠点があるため、災害対策の対象に含める。"}
assumed.survive.no: {en: "Failures inside a guest, or maintenance, need no protection beyond the stated requirements.", ja: "ゲスト内の障害や保守に対しては、提示された要件以上の対策を求めない。"}
assumed.tolerated.outage.no-limit: {en: "There is no limit on the outage when a host fails.", ja: "ホスト障害時の停止時間に、上限の指定はない。"}
assumed.tolerated.loss.no-limit: {en: "There is no limit on the data lost when a host fails.", ja: "ホスト障害時のデータ損失に、上限の指定はない。"}
assumed.disaster.outage.no-limit: {en: "There is no limit on the outage after a disaster.", ja: "被災時の停止時間に、上限の指定はない。"}
assumed.disaster.loss.no-limit: {en: "There is no limit on the data lost in a disaster.", ja: "被災時のデータ損失に、上限の指定はない。"}
assumed.shared_storage.no: {en: "The hosts have no shared storage besides what this design names.", ja: "本書に記載したもののほかに、ホストが使用できる共有ストレージはない。"}
assumed.guest_storage.no: {en: "The guests have no shared disks besides what this design names.", ja: "本書に記載したもののほかに、ゲスト間で共有できるディスクはない。"}
assumed.witness.azure.no: {en: "The hosts cannot or may not connect to Azure.", ja: "ホストから Azure には接続しない。"}
assumed.witness.two_places.no: {en: "All hosts of the site stand in one location.", ja: "サイトのホストは、すべて 1 か所に設置する。"}
assumed.witness.share.outside: {en: "A server outside the cluster can hold the share of the witness.", ja: "クォーラム監視用の共有を置けるサーバーが、クラスターの外にある。"}
assumed.round_trip.more: {en: "The round trip between the sites takes more than 5 ms.", ja: "サイト間の往復遅延は 5 ms を超える。"}
assumed.connected.yes: {en: "The hosts of both sites can reach each other.", ja: "両サイトのホストは、相互に通信できる。"}
assumed.trust.same-domain: {en: "The hosts of both sites belong to one domain.", ja: "両サイトのホストは、同じドメインに参加する。"}
assumed.host_trust.same-domain: {en: "All hosts belong to one domain.", ja: "すべてのホストは、同じドメインに参加する。"}
assumed.host_processors.same: {en: "All hosts have processors of one vendor and generation.", ja: "ホストのプロセッサは、メーカーも世代も同じである。"}
assumed.standing.no: {en: "The hosts are built anew.", ja: "ホストは新規に構築する。"}
assumed.adapters.no-limit: {en: "Each host can get as many network ports as it needs.", ja: "各ホストには、必要な数の NIC ポートを搭載できる。"}
assumed.guests_use_iscsi.no: {en: "No guest connects to iSCSI storage itself.", ja: "ゲスト OS から iSCSI ストレージに直接は接続しない。"}
assumed.deployment.standalone: {en: "The product's own clustering or replication is not in use.", ja: "製品独自のクラスターや複製の機能は使用していない。"}
assumed.instances.no-limit: {en: "Further virtual machines may be added.", ja: "必要であれば、仮想マシンを追加できる。"}
assumed.cluster_aware.no: {en: "The application has no support for failover clustering.", ja: "アプリケーションは、フェールオーバー クラスターに対応していない。"}
assumed.stateful.yes: {en: "The application keeps data of its own, so its servers are not interchangeable.", ja: "アプリケーションはサーバー内にデータを保持するため、負荷分散だけでは代替できない。"}
assumed.offsite.no: {en: "No off-site service or backup is available besides what this design names.", ja: "本書に記載したもののほかに、クラウドや遠隔地バックアップは使用しない。"}
assumed.vmm.no: {en: "Virtual Machine Manager does not manage the hosts.", ja: "ホストの管理に VMM は使用しない。"}
assumed.environment.production: {en: "This is a production environment.", ja: "本番環境である。"}
assumed.growth_percent.no-limit: {en: "The load will not grow.", ja: "負荷は将来も増加しない。"}
assumed.host_roles.none: {en: "The hosts run no role besides Hyper-V.", ja: "ホストには、Hyper-V 以外の役割を持たせない。"}
assumed.s2d: {en: "The hosts suit S2D: identical solid-state drives, attached directly, and links of at least 10 Gbps.", ja: "ホストは S2D の条件 (同一構成の SSD を直接接続、ホスト間は 10 Gbps 以上) を満たす。"}
assumed.host_edition.datacenter: {en: "The hosts run the Datacenter edition.", ja: "ホストには Datacenter エディションを使用する。"}
assumed.places.replication.none: {en: "No storage system replicates between the two locations.", ja: "2 か所の間で、ストレージ装置による複製は行わない。"}
assumed.persistent_reservation.yes: {en: "The storage supports the persistent reservations that a cluster needs.", ja: "ストレージは、クラスターに必要な永続的予約に対応している。"}
assumed.gpu.none: {en: "No virtual machine uses a GPU.", ja: "仮想マシンは GPU を使用しない。"}
assumed.second_copy.other_host.yes: {en: "Another host of the site may hold a copy.", ja: "同じサイトの別のホストに複製を置いてもよい。"}
assumed.second_copy.back_to.latest: {en: "The copy need only hold the latest state, not earlier recovery points.", ja: "複製は最新の状態だけを保持すればよく、過去の時点に戻す必要はない。"}
assumed.second_copy.data.virtual-disks: {en: "All data of the machines is on virtual hard disks.", ja: "仮想マシンのデータは、すべて仮想ハード ディスクに置く。"}
assumed.second_copy.third_place.no: {en: "No copy is needed at a third site.", ja: "3 つ目の拠点への複製は求めない。"}
assumed.replication_encryption.no: {en: "The replication traffic need not be encrypted.", ja: "レプリケーションの通信の暗号化は求めない。"}
assumed.guest_system: {en: "The guests run {value}.", ja: "ゲスト OS は{value}である。"}
assumed.product_release: {en: "The release of the product is {value}.", ja: "製品のバージョンは{value}である。"}
assumed.monitoring.trust.same-domain: {en: "Guests and hosts belong to one domain.", ja: "ゲストとホストは、同じドメインに参加する。"}
assumed.monitoring.firewall.yes: {en: "The firewall of the guests lets the cluster watch their services.", ja: "ゲストのファイアウォールは、クラスターからのサービス監視を許可する。"}
assumed.monitoring.recovery_options.yes: {en: "The recovery options of the services leave the last restart to the cluster.", ja: "サービスの回復オプションは、最後の再起動をクラスターに任せる設定にする。"}
covered-by-copy: {en: "The second copy, described below, covers this case.", ja: "この障害には、後述の複製で対応する。"}
appendices: {en: "These appendices belong to the document. {titles}. Appendix C shows how the capacity and the order list are calculated.", ja: "本書には、次の付録がある。{titles}。容量と調達数量の算定根拠は、付録 C に示す。"}

# Paragraphs on settings; `detail.RECORD` says no more than that record, whose values it may use.
space: {en: "Free space on the volumes", ja: "ボリュームの空き領域"}
apart: {en: "Machines kept apart", ja: "仮想マシンの分散配置"}
apart.why: {en: "The machines of one service belong on different hosts, so that one host failure does not stop them all.", ja: "1 台のホストの障害ですべてが停止しないよう、同じサービスの仮想マシンは別々のホストに分散する。"}
failover: {en: "Planned and unplanned failover", ja: "計画フェールオーバーと計画外フェールオーバー"}
detail.one-csv-for-one-lun: {en: "Create at least one CSV for each host, for example one on each LUN.", ja: "CSV はホスト 1 台につき 1 つ以上作成する (1 つの LUN に 1 つの CSV など)。"}
detail.s2d-volume-number: {en: "Make the number of volumes a multiple of the number of hosts, each of at most {terabytes} TB.", ja: "ボリュームの数はホスト台数の倍数とし、1 個あたり {terabytes} TB 以下とする。"}
detail.s2d-volume-number-2016: {en: "Make the number of volumes a multiple of the number of hosts, each of at most {terabytes} TB.", ja: "ボリュームの数はホスト台数の倍数とし、1 個あたり {terabytes} TB 以下とする。"}
detail.csv-owners-spread-from-2012r2: {en: "On this release, the ownership of the CSVs has to be spread over the hosts by hand.", ja: "このバージョンでは、CSV の所有者ノードを手動で分散させる。"}
detail.fixed-vhd-dynamic-vhdx: {en: "Give the VHD files a fixed size.", ja: "VHD は容量固定で作成する。"}
detail.memory-image-takes-disk-space: {en: "Besides the virtual disks, leave room for the memory file (.BIN) of each machine.", ja: "仮想ハード ディスクのほかに、各仮想マシンのメモリ ファイル (.BIN) の容量を確保する。"}
detail.saved-state-takes-disk-space: {en: "Besides the virtual disks, leave room for the memory files of machines that are saved when their host stops.", ja: "仮想ハード ディスクのほかに、ホストの停止時に状態を保存する仮想マシンのメモリ ファイルの容量を確保する。"}
detail.free-space-is-watched: {en: "Monitor the free space, because a full volume affects every machine on it.", ja: "空き領域がなくなると、そのボリュームのすべての仮想マシンに影響するため、残量を監視する。"}
detail.fibre-channel-and-sas-use-mpio: {en: "Make the paths to the storage redundant with multipath I/O (MPIO).", ja: "ストレージへの経路は、マルチパス I/O (MPIO) で冗長化する。"}
detail.csv-metric-below-1000: {en: "Give the CSV network the lowest metric, so that the cluster prefers it.", ja: "CSV の通信に優先して使用されるよう、CSV 用ネットワークのメトリックを最小に設定する。"}
detail.virtual-fibre-channel-needs-npiv: {en: "The adapters and the SAN have to support NPIV.", ja: "HBA と SAN の両方が NPIV に対応している必要がある。"}
detail.anti-affinity-class-names: {en: "Set anti-affinity, so that the cluster separates them where it can.", ja: "アンチアフィニティを設定し、クラスターが可能な限り別々のホストで稼働させるようにする。"}
detail.enforced-anti-affinity-is-set-for-the-cluster: {en: "Enforce it; that setting holds for the whole cluster.", ja: "アンチアフィニティは強制する。この設定はクラスター全体に適用される。"}
detail.affinity-rules-from-2022: {en: "As they must never share a host, also create an affinity rule.", ja: "同じホストでの稼働を禁止するため、アフィニティ ルールも作成する。"}
detail.heartbeat-monitoring-is-a-setting: {en: "Heartbeat monitoring has to be enabled for each machine and needs the integration service in the guest.", ja: "ハートビートの監視は仮想マシンごとに有効にし、ゲスト OS で統合サービスを稼働させる。"}
detail.service-monitoring-needs-trust: {en: "To watch services, guests and hosts must be in one domain or in domains that trust each other.", ja: "サービスの監視には、ゲストとホストが同じドメインか、信頼関係のあるドメインに参加している必要がある。"}
detail.service-monitoring-needs-firewall: {en: "The firewall of the guest must allow Virtual Machine Monitoring.", ja: "ゲストのファイアウォールでは、仮想マシンの監視 (Virtual Machine Monitoring) を許可する。"}
detail.service-monitoring-needs-recovery-options: {en: "The recovery options of each service must include “Take No Action” and must not restart the computer.", ja: "サービスの回復オプションには「何もしない」を含め、「コンピューターを再起動する」は使用しない。"}
detail.replica-runs-over-http: {en: "The receiving hosts have to accept this traffic, by default on port {http_port} for HTTP or {https_port} for HTTPS.", ja: "受信側のホストでは、この通信の受信を許可する (既定のポートは HTTP が {http_port}、HTTPS が {https_port})。"}
detail.replica-certificate-requirements: {en: "Each sending and receiving host needs one issued to its full name, and in a cluster also one for the broker.", ja: "送信側と受信側の各ホストに、その FQDN の証明書が必要である。クラスターでは、ブローカーの証明書も必要になる。"}
detail.replica-broker-needs-name-and-address: {en: "The broker needs a name, an IP address and a computer object in Active Directory.", ja: "ブローカーには、名前、IP アドレス、Active Directory のコンピューター オブジェクトを用意する。"}
detail.replica-planned-swaps-roles: {en: "A planned failover shuts the machine down and sends its last changes, so no data is lost; primary and replica can then swap roles.", ja: "計画フェールオーバーでは、仮想マシンを停止して残りの変更を転送するため、データは失われず、プライマリとレプリカの役割を入れ替えられる。"}
detail.replica-loses-up-to-an-interval: {en: "An unplanned failover loses the changes since the last completed transfer.", ja: "計画外フェールオーバーでは、最後に完了した転送より後の更新が失われる。"}
detail.replica-reverses-after-unplanned: {en: "The machine then has no replica until an operator reverses the replication.", ja: "その後は、担当者がレプリケーションを反転するまで、複製のない状態が続く。"}
detail.replica-drills-are-regular: {en: "Run a test failover every month and a planned one every six months.", ja: "テスト フェールオーバーは毎月、計画フェールオーバーは 6 か月ごとに実施する。"}
space.not-saved: {en: "The machines are not saved when their host stops, so no room is set aside for memory files.", ja: "ホストの停止時に仮想マシンの状態は保存しないため、メモリ ファイルの容量は見込まない。"}
detail.replica-broker-per-clustered-site: {en: "A cluster receives replication only through its broker, also when failing back.", ja: "クラスターがレプリケーションを受信するには、フェールバックの場合も含めてブローカーが必要である。"}
