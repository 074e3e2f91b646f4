# Guidance on how much data changes, and on the line that Hyper-V Replica needs for it.
- id: three-percent-change-in-a-day
  en: >-
    In a Microsoft test, Hyper-V Replica transferred 275 Mbps on average for 470 VMs with 96.83 TB of
    disks. That is about 3 % of the disk size per day, after compression.
  ja: Microsoft のテストでは、仮想マシン 470 台 (ディスク合計 96.83 TB) の Hyper-V レプリカの転送量は、平均 275 Mbps であった。圧縮後で、1 日あたりディスク容量の約 3 % に相当する。
  sources:
    - {id: site-recovery-performance-test, section: Effect on network utilization; VM configuration}
  strength: optional
  certainty: implied
  values: {percent: 3}
  checked: 2026-12-19

- id: changes-lie-between-one-and-ten-percent
  en: >-
    Until the changes have been measured, plan for 1 to 10 % of the disk size per day. File servers are near the lower
    end, databases near the upper end or above.
  ja: 変更量を測定していない場合は、1 日あたりディスク容量の 1～10 % と見積もる。ファイル サーバーは下限に近く、データベースは上限に近いか、それを超えることもある。
  sources:
    - {id: site-recovery-performance-test, section: Effect on network utilization; VM configuration}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The only published figure is 3 %, for simulated workloads. The range is from about a third of it to about three
      times as much. Measure the actual value with `Measure-VMReplication` or the write counters of the virtual disks.
    ja: 公開されている値は、シミュレーションによる 3 % だけである。その約 3 分の 1 から約 3 倍までを範囲とした。実際の値は、`Measure-VMReplication` または仮想ディスクの書き込みカウンターで測定する。
  values: {least_percent: 1, most_percent: 10}
  checked: 2026-12-19

- id: changes-come-in-working-hours
  en: >-
    If it is not known when data changes, plan for everything from an even flow to all changes within 8 hours.
  ja: データが変更される時間帯が不明な場合は、1 日を通して均等に変更される場合から、8 時間に集中する場合までの範囲で見積もる。
  sources:
    - {id: site-recovery-deployment-planner, section: Required network bandwidth}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The Azure Site Recovery planner sizes the link according to measured peaks. Without measurements, the peak is
      assumed to be the working day. Backups and database maintenance can cause shorter and higher peaks.
    ja: Azure Site Recovery のプランナーは、実測したピークから必要な帯域幅を算出する。測定値がない場合は、業務時間帯をピークとみなす。バックアップやデータベースの保守では、さらに短時間に集中することがある。
  values: {busy_hours: 8}
  checked: 2026-12-19

- id: line-with-thirty-percent-to-grow
  en: >-
    Microsoft's planner for Hyper-V replication to Azure adds 30 % for growth to the measured value.
  ja: Hyper-V から Azure へのレプリケーション用の Microsoft のプランナーは、測定値に増加分として 30 % を加算する。
  sources:
    - {id: site-recovery-deployment-planner, section: Growth factor and percentile values used}
  strength: recommended
  certainty: stated
  values: {growth_percent: 30}
  checked: 2026-12-25

- id: links-are-sold-in-steps
  en: >-
    A new or raised WAN link is ordered at the next usual speed: 10, 20, 30, 50, 100, 200, 300, 500, 1000, 2000, 3000, 5000 or 10000 Mbps, and in multiples of the last above that.
  ja: 新設または増速する回線は、一般的な品目 (10、20、30、50、100、200、300、500、1000、2000、3000、5000、10000 Mbps、それ以上は最大の品目の倍数) に切り上げて調達する。
  sources:
    - {id: site-recovery-deployment-planner, section: Growth factor and percentile values used}
  strength: recommended
  certainty: judgement
  reasoning:
    en: The planner gives only the bandwidth that is needed. Carriers sell fixed speeds, and their steps differ, so ask for a quotation.
    ja: プランナーが示すのは必要な帯域幅だけである。回線は決まった品目で提供され、品目は事業者ごとに異なるため、見積もりで確認する。
  values: {step_1_mbps: 10, step_2_mbps: 20, step_3_mbps: 30, step_4_mbps: 50, step_5_mbps: 100, step_6_mbps: 200, step_7_mbps: 300, step_8_mbps: 500, step_9_mbps: 1000, step_10_mbps: 2000, step_11_mbps: 3000, step_12_mbps: 5000, step_13_mbps: 10000}
  checked: 2027-01-01

- id: synchronous-link-carries-the-peak-writes
  en: >-
    With synchronous replication each write waits for the link, which therefore has to carry the peak writes and not
    only the changes of a day. A new link gets at least 1000 Mbps.
  ja: 同期レプリケーションでは、書き込みのたびに相手側の応答を待つ。そのため、回線には 1 日の変更量だけでなく、ピーク時の書き込みを転送できる帯域幅が必要である。新設する回線は 1000 Mbps 以上とする。
  sources:
    - {id: cluster-to-cluster-replication, section: Prerequisites}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft asks for enough bandwidth for the write load, and gives no figure. The least speed is ours, and holds for
      every synchronous method. Only a measurement under load, such as `Test-SRTopology`, shows whether it is enough.
    ja: Microsoft は、書き込みの負荷に見合う帯域幅を求めているが、数値は示していない。下限の値は本ツールの判断であり、同期方式のすべてに適用する。足りるかどうかは、`Test-SRTopology` などで負荷をかけて実測しなければわからない。
  values: {least_mbps: 1000}
  checked: 2027-01-03

- id: first-copy-within-a-week
  en: >-
    If the initial replication would take more than 7 days over the link, transport it on external media.
  ja: 初期レプリケーションの転送に 7 日を超える時間がかかる場合は、外部メディアで搬送する。
  sources:
    - {id: site-recovery-deployment-planner, section: Recommendation for successful initial replication}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      During the transfer changes accumulate and have to be sent afterwards, and there is no replica yet. Transport on a
      disk takes a day or two.
    ja: 転送中も変更が蓄積され、後から送る必要がある。また、完了するまで仮想マシンのレプリカは存在しない。外部メディアで搬送すれば、1～2 日で済む。
  values: {longest_days: 7}
  checked: 2026-12-19
