# The questions. What is filled in ({...}) is escaped before.
all-of.site: {en: Sites, ja: サイト}
links: {en: Connections between sites, ja: サイト間接続}
choose.site: {en: Answer for site, ja: 回答するサイト}
choose.workload: {en: Answer for workload, ja: 回答するワークロード}
choose.link: {en: Answer for connection, ja: 回答するサイト間接続}
all-of.workload: {en: Workloads, ja: ワークロード}
whole: {en: Whole design, ja: 設計全体}
title-block: {en: Title block of the rationale, ja: 基本設計書の表紙}
environment: {en: Environment and policies, ja: 環境と設計方針}
name-of.site: {en: Name of the site, ja: サイト名}
name-of.workload: {en: Name of the workload, ja: ワークロード名}
add.site: {en: Add a site, ja: サイトを追加}
add.workload: {en: Add a workload, ja: ワークロードを追加}
copy: {en: Duplicate, ja: 複製して追加}
copies: {en: Several duplicates, ja: まとめて追加}
copies.count: {en: Number of duplicates, ja: 同じ内容で追加する件数}
copies.add: {en: Add, ja: 追加する}
not-asked: {en: "Not asked ({count})", ja: "質問対象外 ({count} 件)"}
remove: {en: Remove, ja: 削除}
site-in-use: {en: "These workloads run here: {workloads}. Move them to another site first.", ja: "このサイトで稼働するワークロードがあります ({workloads})。先に別のサイトへ変更してください。"}
answered: {en: "{given} of {count} answered", ja: "{count} 問中 {given} 問に回答"}
group.hosts: {en: Site and hosts, ja: サイトとホスト}
group.capacity: {en: Capacity and clusters, ja: 容量とクラスターの分け方}
group.witness: {en: Witness and hosts in two locations, ja: クォーラム監視とホストの分散設置}
group.backup: {en: Backup and off-site recovery, ja: バックアップとサイト外での復旧}
group.existing: {en: Existing equipment and licences, ja: 既存の機器とライセンス}
group.link: {en: Details of the connection, ja: 接続の詳細}
group.system: {en: Product and VMs, ja: 製品と仮想マシン}
group.survive: {en: "Failures to survive, RPO and RTO", ja: 備える障害と RPO、RTO}
group.restore: {en: Restores and backup, ja: データの復元とバックアップ}
group.guest_cluster: {en: Guest cluster, ja: ゲスト クラスター}
group.shared_storage: {en: Shared storage, ja: 共有ストレージ}
group.second_copy: {en: Replication to another host or site, ja: 別ホストや別サイトへの複製}
group.wishes: {en: Preferences, ja: 希望}
group.offsite: {en: Recovery without a second site, ja: 2 つ目のサイトを使用しない災害対策}
group.layout: {en: Storage and placement of the VMs, ja: 仮想マシンの保存先と配置}
group.monitoring: {en: Monitoring of the VM, ja: 仮想マシンの監視}
group.networks: {en: Existing or planned networks, ja: 既存または計画中のネットワーク}
network.redundancy: {en: Redundancy, ja: 冗長化}
network.role: {en: Cluster role, ja: クラスターでの役割}
network.metric: {en: Metric, ja: メトリック}
network.vlan: {en: VLANs of the VMs, ja: 仮想マシンの VLAN}
required: {en: required, ja: 必須}
left-to-propose: {en: "Proposed if left empty", ja: 空欄の場合は提案します}
please-choose: {en: Please choose, ja: 選択してください}
do-not-know: {en: "don't know", ja: わからない}
space-example: {en: "such as 40 TB or 800 GB", ja: "例: 40 TB、800 GB"}
assumed: {en: "assumed: {value}", ja: "仮定: {value}"}
unknown: {en: unknown, ja: 不明}
set-aside: {en: "Your earlier answer \"{answer}\" does not fit the others. It is kept but not used.", ja: "以前の回答「{answer}」は、ほかの回答と合わないため判定に使用していません。回答は保持しています。"}
proposed-value: {en: "proposed: {value}", ja: "提案: {value}"}
providers.none: {en: None, ja: なし}
providers.help:
  en: The workload cannot recover before those chosen here. Workloads that depend on this one are not offered. Windows guests always depend on the domain controllers.
  ja: 選択したワークロードが復旧するまで、このワークロードも復旧しないものとして判定します。このワークロードに依存しているものは選択できません。Windows のゲストは、常にドメイン コントローラーに依存するものとします。
planned.value: {en: "Planned: {value}. The design is assessed with this value.", ja: "変更後の値: {value} (この値で判定します)"}
planned.title: {en: Planned changes, ja: 計画した変更}
planned.drop: {en: Drop the change, ja: 変更を取り消す}
