# Texts of what hosts, volumes and lines carry. They stand in tables, so the Japanese ones end in nouns.
processors-short: {en: "processors at {site} run short, so VMs may be slower", ja: "{site}のプロセッサが不足し、性能が低下するおそれがある"}
case.all-hosts: {en: "all hosts running", ja: "全ホストの稼働時"}
case.hosts-missing: {en: "{n} of {hosts} hosts down", ja: "ホスト {hosts} 台中 {n} 台の停止時"}
case.with-copies: {en: "{case} and the replicas started", ja: "{case}にレプリカも起動した状態"}

fit.any-order: {en: "enough, in any placement", ja: 仮想マシンの配置によらず十分}
fit.packed: {en: enough only if the VMs are well distributed, ja: 仮想マシンの配置を調整すれば十分}
fit.not-found: {en: probably not enough (no placement found), ja: 不足の可能性大 (収まる配置が見つからず)}
fit.no: {en: not enough, ja: 不足}
fit.not-stated: {en: not specified, ja: 未指定}
fit.between: {en: "{worst} at worst; {best} at best", ja: "最悪の場合は{worst}、最良の場合は{best}"}
at-site: {en: "memory at {site}: {fit}", ja: "{site}のメモリ: {fit}"}
range: {en: "{least} to {most}", ja: "{least}～{most}"}
more: {en: "{names} and {n} more", ja: "{names}、ほか {n} 件"}

bandwidth-assumed: {en: "{speed} (daily change assumed)", ja: "{speed} (変更率は仮定)"}
first-copy.by-disk: {en: "{time}; better use external media", ja: "{time} (外部メディアでの搬送を推奨)"}
assumed.changes-unknown: {en: "Where the daily change is not specified, {least} to {most} % of the disks is assumed.", ja: "変更量の指定がない仮想マシンは、1 日あたりディスクの {least}～{most} % と仮定する。"}
assumed.hours-unknown: {en: "Where the busy hours are not specified, all changes are assumed to occur within {hours} hours.", ja: "変更の時間帯の指定がない仮想マシンは、{hours} 時間に集中すると仮定する。"}
assumed.open-second_copy: {en: "Replicas that are not decided yet are counted.", ja: "採否が未定の複製も、計算に含める。"}

# What a page contributes to a method, by its record. Only these sentences take a footnote.
published.restart-needs-room-on-one-host: {en: "Virtual Machine Manager makes a similar check for the largest VM.", ja: "Virtual Machine Manager も、最大の仮想マシンについて同様の判定を行う。"}
published.exchange-takes-two-processors-a-core:
  en: "Exchange supports up to {per_core} virtual processors per physical core."
  ja: "Exchange がサポートする仮想プロセッサは、物理コア 1 個につき {per_core} 個までである。"
published.skype-takes-whole-processors:
  en: "Skype for Business supports {per_core} virtual processor per physical core."
  ja: "Skype for Business がサポートする仮想プロセッサは、物理コア 1 個につき {per_core} 個までである。"
published.line-with-thirty-percent-to-grow:
  en: "The deployment planner of Azure Site Recovery assumes {growth_percent} % growth by default."
  ja: "Azure Site Recovery の Deployment Planner は、既定で {growth_percent} % の増加を見込む。"
