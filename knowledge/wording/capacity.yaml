# Texts of what hosts, volumes and lines carry. They stand in tables, so the Japanese ones end in nouns.
case.all-hosts: {en: all hosts running, ja: 全ホスト稼働}
case.hosts-missing: {en: "{n} of {hosts} hosts down", ja: "ホスト {hosts} 台中 {n} 台停止"}
case.with-copies: {en: "{case}, with the virtual machines of the other site", ja: "{case}、別サイトの仮想マシンも稼働"}

fit.any-order: {en: "enough, in any placement", ja: 仮想マシンの配置によらず十分}
fit.packed: {en: enough only if the virtual machines are well distributed, ja: 仮想マシンの配置を調整すれば十分}
fit.not-found: {en: probably not enough (no placement found), ja: 不足の可能性大 (収まる配置が見つからず)}
fit.no: {en: not enough, ja: 不足}
fit.not-stated: {en: not stated, ja: 記入なし}
fit.between: {en: "{worst} at worst; {best} at best", ja: "最悪の場合は{worst}、最良の場合は{best}"}
amounts: {en: "{needed} GB needed, {offered} GB available", ja: "必要 {needed} GB、使用可能 {offered} GB"}
needed-alone: {en: "{needed} GB needed", ja: "必要 {needed} GB"}
at-site: {en: "memory at {site}: {fit}", ja: "{site}のメモリ: {fit}"}
range: {en: "{least} to {most}", ja: "{least}～{most}"}
at-risk: {en: "may find no host with enough memory: {names}", ja: "再起動先のホストが見つからない可能性: {names}"}
together: {en: "anti-affinity may have to give way if the hosts are filled unevenly: {names}", ja: "空きメモリの偏りによっては、アンチアフィニティを守れない可能性: {names}"}
left-off: {en: "a member stays off until its host is back, and is not counted: {names}", ja: "ホストの復旧まで停止したままとなるメンバー (集計の対象外): {names}"}
more: {en: "{names} and {n} more", ja: "{names}、ほか {n} 件"}
would-do: {en: "add hosts of this size ({hosts}), or raise the memory for virtual machines on each host to {memory} GB", ja: "同じ容量のホストを {hosts} 台追加、または各ホストの仮想マシン用メモリを {memory} GB に増設"}
memory-would-do: {en: "raise the memory for virtual machines on each host to {memory} GB", ja: "各ホストの仮想マシン用メモリを {memory} GB に増設"}
higher-is-sure: {en: "{told}; the lower figure is enough only if the virtual machines are distributed suitably over the hosts", ja: "{told} (下限の場合は仮想マシンの配置の調整が必要)"}

enough.yes: {en: enough, ja: 十分}
enough.no: {en: not enough, ja: 不足}
enough.unknown: {en: perhaps not enough, ja: 不足の可能性}
enough.not-stated: {en: not stated, ja: 記入なし}
processors: {en: "{suffice}: {needed} virtual processors, up to {offered} with {per_core} per core", ja: "{suffice}: 仮想プロセッサ {needed} 個、上限 {offered} 個 (1 コアあたり {per_core} 個)"}
disks-left-out: {en: "{text} (without {names}, whose disks are not stated)", ja: "{text} (ディスク容量が未記入の{names}を除く)"}
pace.without-growth: {en: "the bandwidth is enough today, but not with growth", ja: 現状の帯域幅は足りるが、増加分の余裕なし}
size: {en: "{tib} TiB ({tb} TB)", ja: "{tib} TiB ({tb} TB)"}

pace.keeps-up: {en: the bandwidth is enough, ja: 帯域幅は十分}
pace.behind-in-peaks: {en: "replication lags by up to {backlog} GB in busy hours and catches up {behind} after they end", ja: "変更の多い時間帯に未転送分が最大 {backlog} GB 発生、終了から{behind}後に解消"}
pace.does-not-keep-up: {en: the bandwidth is not enough, ja: 帯域幅が不足}
pace.between: {en: "at best: {best}; at worst: {worst}", ja: "最良の場合: {best}、最悪の場合: {worst}"}
line-needed: {en: "{amount} needed, including growth", ja: "必要な帯域幅{amount} (増加分を含む)"}
bandwidth-assumed: {en: "{least} to {most} Mbps (daily change assumed)", ja: "{least}～{most} Mbps (変更率は仮定)"}
line-carries: {en: "up to {carries} GB a day can be sent", ja: "転送可能な量は 1 日最大 {carries} GB"}
first-copy.by-line: {en: "initial replication over the network: {time}", ja: "初期レプリケーション: 回線経由で{time}"}
first-copy.by-disk: {en: "initial replication on external media; over the network it takes {time}", ja: "初期レプリケーション: 外部メディアで搬送 (回線経由では{time})"}
assumed.changes-unknown: {en: "the daily changes are not stated, so {least} to {most} % of the disks is assumed", ja: "変更量は記入がないため、1 日あたりディスクの {least}～{most} % と仮定"}
assumed.hours-unknown: {en: "their hours are not stated, so both an even spread and a peak of {hours} hours are checked", ja: "変更の時間帯は記入がないため、終日均等の場合と {hours} 時間に集中する場合を仮定"}
assumed.open-second_copy: {en: "copies that are not decided yet are counted", ja: 採否が未定の複製も計算に含む}

# What the reader came for, in one line for each site: the verdict, and what it rests on.
load.line-open: {en: not calculated, ja: 未計算}
replica-space: {en: "{here} of free space for logs; {there} at the other site", ja: "ログ用の空き容量 {here}、複製先の容量 {there}"}
changes: {en: "{gigabytes} GB a day", ja: "1 日 {gigabytes} GB"}

# How the numbers come about. The placeholders are numbers of records.
formula.memory:
  en: "Memory (our method): the memory of all virtual machines, plus any planned growth, is compared with that of the remaining hosts. Each virtual machine must also find one host with enough free memory, in any restart order."
  ja: "メモリ (本書の算定方法): 全仮想マシンのメモリ (増加の計画があれば加算) を、残るホストの仮想マシン用メモリと比較。さらに、再起動の順序によらず、各仮想マシンが 1 台のホストの空きメモリに収まることを確認。"
formula.processors:
  en: "Processors (our method): all virtual processors, plus any planned growth, are compared with the physical cores of the remaining hosts: {four_processors_a_core_per_core} per core unless stated (at most {exchange_takes_two_processors_a_core_per_core} with Exchange), less {four_processors_a_core_for_the_host} for each host itself."
  ja: "プロセッサ (本書の算定方法): 全仮想プロセッサ数 (増加の計画があれば加算) を、残るホストの物理コア 1 個につき {four_processors_a_core_per_core} 個 (指定がある場合はその値、Exchange の稼働時は最大 {exchange_takes_two_processors_a_core_per_core} 個) から、ホスト自身の {four_processors_a_core_for_the_host} 個を引いた数と比較。"
formula.space:
  en: "Disk space (our method): all disks at their maximum size, saved memory, the recovery points kept here, the changes of {csv_capacity_sum_days} days for merging the largest checkpoint and again for the logs of Hyper-V Replica (at most {replication_log_grows_beside_the_disk_percent} % of the disks), and {csv_capacity_sum_percent} % free space. Unstated changes are assumed at the upper end of their range; a stated reserve replaces checkpoint, logs and free space. Windows counts in TiB, drive manufacturers in TB."
  ja: "ボリューム (本書の算定方法): 全ディスクの最大サイズ、状態を保存するメモリ、保持する回復ポイント、最大のチェックポイントの結合用と Hyper-V レプリカのログ用 (上限はディスクの {replication_log_grows_beside_the_disk_percent} %) に各 {csv_capacity_sum_days} 日分の変更量、空き領域 {csv_capacity_sum_percent} % を加算。変更量の指定がなければ想定範囲の上限を仮定し、空き領域の指定があればチェックポイント、ログ、空き領域をその値で置換。TiB は Windows、TB はドライブの製造元の数え方。"
formula.line:
  en: "Bandwidth (our method): enough to send the changes of a day within the hours in which they occur, plus the planned growth, but at least {line_with_thirty_percent_to_grow_growth_percent} %. The time for the initial replication is the size of the disks divided by the bandwidth; beyond {first_copy_within_a_week_longest_days} days, use external media. The compression of Hyper-V Replica is not included: measure what it saves."
  ja: "帯域幅 (本書の算定方法): 1 日の変更量を変更のある時間帯に転送できる帯域幅に、計画の増加率 (最低 {line_with_thirty_percent_to_grow_growth_percent} %) を加算。初期レプリケーションはディスクの合計サイズを帯域幅で割った時間で、{first_copy_within_a_week_longest_days} 日を超える場合は外部メディアでの搬送を推奨。Hyper-V レプリカの圧縮による削減は含めず (実測が必要)。"

# What a page contributes to a formula, by its record. Only these sentences take a footnote.
published.restart-needs-room-on-one-host:
  en: "The overcommit check of Virtual Machine Manager also requires room for the largest virtual machine on a single host."
  ja: "Virtual Machine Manager のオーバーコミットの判定も、最大の仮想マシンが 1 台のホストに収まることを条件とする。"
published.exchange-takes-two-processors-a-core:
  en: "Exchange supports up to {per_core} virtual processors per physical core."
  ja: "Exchange がサポートする仮想プロセッサは、物理コア 1 個につき {per_core} 個までである。"
published.replication-log-grows-beside-the-disk:
  en: "Hyper-V Replica needs resynchronization once its logs exceed {percent} % of the size of the disks."
  ja: "Hyper-V レプリカは、ログがディスクの容量の {percent} % を超えると、再同期が必要になる。"
published.line-with-thirty-percent-to-grow:
  en: "The deployment planner of Azure Site Recovery assumes {growth_percent} % growth by default."
  ja: "Azure Site Recovery の Deployment Planner は、既定で {growth_percent} % の増加を見込む。"
