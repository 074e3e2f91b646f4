# Page one of the rationale. What stands in braces is filled in, as Markdown.
title.move: {en: "Moving {site} from vSphere to Hyper-V", ja: "{site}の vSphere から Hyper-V への移行 基本設計書"}
proposes: {en: "We propose {what}.", ja: "{what}を構成する。"}
assesses: {en: "This document assesses the platform in operation: {what}.", ja: "本書は、稼働中の基盤 ({what}) を評価する。"}
assesses.instead: {en: "The cluster in operation at {sites} is not supported as stated. The results therefore describe a fallback, not what runs today: {what}.", ja: "{sites}で稼働中のクラスターは、回答どおりの構成ではサポート対象外である。このため本書は、現状ではなく代替構成 ({what}) を評価する。"}
release: {en: "Hyper-V runs on {release}.", ja: "ホストには{release}の Hyper-V を使用する。"}
at: {en: "{what} at {site}", ja: "{site}に{what}"}
at-each: {en: "{what} at each of {site}", ja: "{site}にそれぞれ{what}"}
next: {en: "{one}; {other}", ja: "{one}、{other}"}
and: {en: "{one}, and {other}", ja: "{one}、{other}"}
and.many: {en: "{one}; and {other}", ja: "{one}、{other}"}
cluster: {en: "a cluster of {hosts} hosts on {storage}", ja: "ホスト {hosts} 台のクラスター ({storage})"}
clusters: {en: "{count} clusters on {storage} with a total of {hosts} hosts", ja: "クラスター {count} 組 (ホスト計 {hosts} 台、{storage})"}
buildings: {en: "one cluster of {hosts} hosts across {places} on {storage}", ja: "{places}にまたがる、ホスト {hosts} 台のクラスター ({storage})"}
buildings.halved: {en: "one cluster on {storage}, with {half} hosts in each of {places}", ja: "{places}にホストを {half} 台ずつ設置し、1 つのクラスター ({storage})"}
stretched: {en: "one cluster of {hosts} hosts across two locations on {storage}", ja: "ホスト {hosts} 台のクラスター ({storage}、2 つの建物に分散)"}
cluster.uncounted: {en: "a cluster on {storage}", ja: "クラスター ({storage})"}
standalone: {en: "{hosts} standalone hosts", ja: "スタンドアロン ホスト {hosts} 台"}
standalone.uncounted: {en: standalone hosts, ja: スタンドアロン ホスト}
single: {en: one standalone host, ja: スタンドアロン ホスト 1 台}
storage.s2d: {en: Storage Spaces Direct, ja: 記憶域スペース ダイレクト}
storage.iscsi: {en: iSCSI storage, ja: iSCSI ストレージ}
storage.fc-san: {en: Fibre Channel storage, ja: FC ストレージ}
storage.shared-sas: {en: shared SAS storage, ja: 共有 SAS ストレージ}
storage.virtual-san: {en: "a virtual SAN", ja: "仮想 SAN"}
storage.smb3: {en: SMB 3 storage, ja: SMB 3 ストレージ}
in-guests: {en: "For {whom}, we add redundancy inside the guests ({method}).", ja: "{whom}は、{method}で冗長化する。"}
copies: {en: "Copies from {sources} are kept at {target}.", ja: "{sources}の複製は、{target}に置く。"}
copies.many: {en: "Copies are kept at several sites.", ja: "複製は、複数のサイトに分けて置く。"}

column.event: {en: Event, ja: 事象}
column.whom: {en: VMs, ja: 対象}
column.required: {en: Requirement, ja: 要件}
column.expected: {en: Expected, ja: 設計上の見込み}
column.status: {en: Status, ja: 判定}
because: {en: "{what}. {why}", ja: "{what}。{why}"}
kept: {en: "{what} kept", ja: "保持期間は{what}"}
available: {en: "{what} available", ja: "使用可能量は{what}"}

buy: {en: To buy, ja: 調達品}
buy.typical: {en: "The sizes for {whom} are typical values (marked in the appendix); confirm them before ordering.", ja: "{whom}のサイズ (付録の一覧を参照) は、一般的な目安の値である。発注前に実際の値を確認する。"}
buy.units: {en: "The storage was stated as {gb} GB, which is {tb} TB as drive makers count.", ja: "提示されたストレージ容量 {gb} GB は、ドライブの表記 (10 進) では {tb} TB に相当する。"}
buy.units.at: {en: "The storage at {site} was stated as {gb} GB, which is {tb} TB as drive makers count.", ja: "{site}について提示されたストレージ容量 {gb} GB は、ドライブの表記 (10 進) では {tb} TB に相当する。"}
buy.units.owned: {en: "{site} keeps its existing storage of {gb} GB ({tb} TB as drive makers count).", ja: "{site}では、既存のストレージ ({gb} GB、ドライブの表記では {tb} TB) を使用する。"}
buy.items: {en: "{what}.", ja: "{what}。"}
buy.unsized: {en: "The sizes of the VMs are not stated, so servers and storage cannot be specified yet.", ja: "仮想マシンのサイズが未提示のため、サーバーとストレージの仕様は未確定である。"}
buy.provisional: {en: "The number of hosts and their licences are provisional until the memory of every VM is known.", ja: "ホストの台数とライセンス数は、すべての仮想マシンのメモリ容量が分かるまでの暫定値である。"}
buy.fewer: {en: "If the VMs need at most {gb} GB in all, {hosts} hosts may do.", ja: "メモリの合計が {gb} GB 以下であれば、ホスト {hosts} 台で構成できる見込みである。"}
buy.fewer.at: {en: "At {sites}, {hosts} hosts may do if the VMs of the site need at most {gb} GB in all.", ja: "{sites}は、サイトのメモリの合計が {gb} GB 以下であれば、ホスト {hosts} 台で構成できる見込みである。"}

decisions: {en: Decisions before ordering, ja: 発注前に判断を要する事項}
column.our-advice: {en: Our advice, ja: 本書の見解}
column.decided: {en: Decided, ja: 決定内容}
risks: {en: Main risks, ja: 主なリスク}
column.refused: {en: What, ja: 項目}
column.because: {en: Why not, ja: 理由}
at-standby: {en: "{what} at the recovery site {site}", ja: "復旧先の{site}に{what}"}
