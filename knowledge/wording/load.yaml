# The section on capacity.
title: {en: Needed and available, ja: 必要量と使用可能量}
hosts.title: {en: Hosts and headroom, ja: ホストの構成と余裕}
about: {en: "The figures {table} are for the worst required case, with growth; disk space includes checkpoints, logs and free space. Use is rounded up; the resource in bold decides the size.", ja: "要件のうち最も厳しい条件での必要量と使用可能量を表 {table} に示す。必要量は計画上の増加分を含み、ディスク容量はチェックポイント、ログ、空き領域を含む。使用率は切り上げ、規模を決めるものを太字で示す。"}
column.cluster: {en: Where, ja: 対象}
column.resource: {en: Resource, ja: リソース}
column.needed: {en: Needed, ja: 必要量}
column.available: {en: Available, ja: 使用可能量}
column.use: {en: Use, ja: 使用率}
each: {en: "{whom} (each)", ja: "{whom} (それぞれ)"}
case.host: {en: one host down, ja: ホスト 1 台停止時}
case.hosts: {en: "{count} hosts down", ja: "ホスト {count} 台停止時"}
case.location: {en: one location lost, ja: 一方の被災時}
case.copies: {en: with the replicas started, ja: 複製の起動時}
ordered: {en: To be ordered, ja: 新規に調達}
not-stated: {en: "Existing; size not stated", ja: 既設 (容量は未提示)}
bandwidth: {en: Bandwidth, ja: 帯域幅}
hosts: {en: "{count} hosts, each with {size}.", ja: "ホストは {count} 台 (各{size}) である。"}
hosts.one: {en: "One host with {size}.", ja: "ホストは 1 台 ({size}) である。"}
basis: {en: "Planned for {basis}.", ja: "算定条件は、{basis}である。"}
basis.all: {en: "All are planned for {basis}.", ja: "算定条件は、いずれも{basis}である。"}
measured: {en: "Sizing by measured use instead of by allocation changes only the figures {table}.", ja: "算定の基準 (割り当て量、実測値) によって変わるのは、表 {table} の項目だけである。"}
measured.same: {en: "Sizing by measured use gives the same number of hosts and licences.", ja: 実測値で算定しても、ホストの台数とライセンスは変わらない。}
packing: {en: "Memory sets the size: its sum would fit on fewer hosts, but the single VMs do not.", ja: "メモリの合計はより少ないホストに収まるが、個々の仮想マシンを配置できないため、この台数とする。"}
measured.same.but-space: {en: "Sizing by measured use would need {used} TB instead of {allocated} TB, with the same hosts and licences.", ja: "実測値で算定すると、必要な容量は {allocated} TB から {used} TB になる。ホストの台数とライセンスは変わらない。"}
