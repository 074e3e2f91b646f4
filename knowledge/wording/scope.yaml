# What a design covers of the machines that were found, and the table of all machines.
lead: {en: "**Scope.** {text}", ja: "**対象範囲**　{text}"}
partly: {en: "The inventory lists **{found}** virtual machines (VMs), of which the design takes **{n}**.", ja: "台帳の仮想マシン **{found} 台**のうち、**{n} 台**を対象とする。"}
stay: {en: "The other **{n}** are not moved: {reasons}.", ja: "**{n} 台**は移行しない ({reasons})。"}
stay.one: {en: "The remaining **one** is not moved: {reasons}.", ja: "**1 台**は移行しない ({reasons})。"}
ignored: {en: "{n} entries are left out: {reasons}.", ja: "{reasons}の計 {n} 台は、対象外とする。"}
ignored.one: {en: "One entry is left out: {name} ({reasons}).", ja: "{name} ({reasons}) の 1 台は、対象外とする。"}
listed: {en: "The design takes all **{n}** listed virtual machines (VMs).", ja: "一覧の仮想マシン **{n} 台**をすべて対象とする。"}
listed.one: &one {en: "The design is for **one** virtual machine (VM).", ja: "対象の仮想マシンは **1 台**である。"}
stated: {en: "The design is for **{n}** virtual machines (VMs).", ja: "対象の仮想マシンは **{n} 台**である。"}
stated.one: *one
added: {en: "The design adds {vms} for redundancy.", ja: "冗長化のため、{vms}を追加する。"}
desktops: {en: "This is a desktop estate: {count} VMs run a client release of Windows. They are sized like servers; the broker, its pools and images, and the licences for desktops are not designed here.", ja: "{count} 台がクライアント版の Windows であり、仮想デスクトップ (VDI) が中心の環境である。サイジングはサーバーと同じ方法で行っており、接続ブローカー、プール、マスター イメージ、デスクトップのライセンスは本設計に含まない。"}
about.systems: {en: "Numbers in parentheses {table} count VMs; the appendix lists each.", ja: "対象システムを表 {table} に示す。括弧内は台数であり、記載のないものは 1 台である。仮想マシンごとの内訳は付録に示す。"}
about.kinds: {en: "No purpose is recorded for the VMs, so the table {table} tells them by name or kind. The appendix lists each one.", ja: "用途が登録されていないため、名前または種類で表 {table} に示す。仮想マシンごとの内訳は付録に示す。"}
by-site: {en: "There are {what}.", ja: "サイト別では、{what}である。"}
about.unnamed: {en: "No purpose or importance is recorded for the VMs, so the table {table} groups them by operating system. The appendix lists each one.", ja: "用途と重要度が登録されていないため、OS で分類して表 {table} に示す。仮想マシンごとの内訳は付録に示す。"}
systems: {en: Systems, ja: 対象システム}
by-system: {en: Operating systems, ja: OS 別の台数とサポート状況}
no-tier: {en: No tier, ja: 区分なし}
each: {en: "{count} each", ja: "各 {count}"}
total: {en: Total, ja: 合計}
system.unlisted: {en: Other systems that Hyper-V does not list, ja: Hyper-V の対応一覧にないその他の OS}
system.other: {en: Other systems, ja: その他の OS}
system.unknown: {en: Not stated, ja: 記載なし}
unsupported: {en: Not supported, ja: サポート対象外}
unsupported.rest: {en: "on these hosts", ja: "移行先のホストでは使用できない"}
unchecked: {en: Not checked, ja: 未確認}
supported: {en: Supported, ja: サポート中}
supported.rest: {en: "until {date}", ja: "{date}まで"}
ending: {en: Ends, ja: 終了間近}
ending.rest: {en: "on {date}", ja: "{date}"}
ended: {en: Ended, ja: 終了}
ended.rest: {en: "on {date}", ja: "{date}"}
switched-off: {en: "The sizing includes {vms} now switched off.", ja: "停止中の{vms}も、サイジングに含めている。"}
unsized: {en: "Nothing is sized or ordered for what is left out.", ja: 対象外のものは、サイジングと調達に含めない。}
staying.names: {en: "Not moved: {names}.", ja: "移行しないのは、{names}である。"}
platform.names: {en: "Of the old platform itself, and not moved: {names}.", ja: "移行元基盤の管理用であり移行しないのは、{names}である。"}
added.names: {en: "Added for redundancy: {what}.", ja: "冗長化のために追加するのは、{what}である。"}
added.for: {en: "{vms} for {whom}", ja: "{whom}用の{vms}"}
added.at: {en: "{vms} for {whom} at {sites}", ja: "{sites}に置く{whom}用の{vms}"}
retiring.names: {en: "Marked for retirement: {names}.", ja: "廃止とされているのは、{names}である。"}
remark: {en: "{whom}, listed as “{remark}”", ja: "{whom} (備考「{remark}」)"}
staying.size: {en: "The {vms} that are not moved need {processors} vCPUs, {memory_gb} GB of memory and {disk_gb} GB of disk.", ja: "移行しない{vms}の合計は、{processors} vCPU、メモリ {memory_gb} GB、ディスク {disk_gb} GB である。"}
staying.size.one: {en: "It has {processors} vCPU, {memory_gb} GB of memory and {disk_gb} GB of disk.", ja: "割り当ては、{processors} vCPU、メモリ {memory_gb} GB、ディスク {disk_gb} GB である。"}
staying.platform: {en: "The present platform is needed for as long as any of them runs.", ja: これらが稼働している間は、現行の基盤を維持する必要がある。}
staying.platform.one: {en: "The present platform is needed for as long as it runs.", ja: この仮想マシンが稼働している間は、現行の基盤を維持する必要がある。}
staying.where: {en: "They run in {names}, whose hosts cannot be shut down before they have left.", ja: "これらが稼働している間は、現行の {names} のホストを停止できない。"}
staying.where.one: {en: "It runs in {names}, whose hosts cannot be shut down before it has left.", ja: "この仮想マシンが稼働している間は、現行の {names} のホストを停止できない。"}

appendix: {en: "Appendix: the VMs", ja: 付録　仮想マシン一覧}
listed-elsewhere: {en: "The Word edition of this document lists all {count} VMs.", ja: "全 {count} 台の一覧は、本書の Word 版に収めている。"}
column.tier: {en: Tier, ja: 重要度}
column.site: {en: Site, ja: サイト}
column.count: {en: VMs, ja: 台数}
column.systems: {en: Systems, ja: システム}
column.system: {en: Operating system, ja: OS}
column.moving: {en: In the design, ja: 対象}
column.staying: {en: Left out, ja: 対象外}
column.support: {en: Support, ja: サポート}
column.name: {en: VM, ja: 仮想マシン}
column.purpose: {en: Purpose, ja: 用途}
column.software: {en: Software, ja: OS、製品}
column.size: {en: vCPUs / memory / disk (GB), ja: vCPU / メモリ / ディスク (GB)}
column.source: {en: From, ja: 移行元}
column.target: {en: Runs on, ja: 配置先}
several: {en: "{name} × {count}", ja: "{name} × {count}"}
new.member: {en: new, ja: 新規}
new.standby: {en: new standby, ja: 新規の待機系}
new.witness: {en: new witness, ja: 新規のクォーラム監視用}
is-off: {en: "off", ja: 停止中}
replica: {en: "replica on {place}", ja: "複製先は{place}"}
stays: {en: Left out, ja: 対象外}
