# Guidance on recovery objectives: how fast each option notices a failure and switches, and what it loses.
- id: guest-cluster-detection-2016
  en: >-
    By default, a cluster on Windows Server 2016 moves the roles of a node only after 10 seconds without a heartbeat on
    the same subnet. A failover after a node failure takes at least 10 seconds. Later releases are assumed to be no
    faster.
  ja: >-
    Windows Server 2016 のクラスターは、既定で、同じサブネットのノードからのハートビートが 10 秒間途絶えてから役割を移動する。ノードの障害によるフェールオーバーには、10 秒以上かかる。以降のバージョンも、これより速くはないものとする。
  sources:
    - {id: tune-heartbeat-thresholds, section: Cause}
  applies: {guest: ">=2016"}
  strength: optional
  certainty: implied
  values: {shortest_outage_s: 10}
  checked: 2026-12-25

- id: guest-cluster-detection-before-2016
  en: >-
    By default, a node of a cluster on Windows Server 2012 R2 or earlier is considered down after 5 seconds without a
    heartbeat on the same subnet, and only then are its roles moved. A failover after a node failure takes at least 5
    seconds.
  ja: Windows Server 2012 R2 以前のクラスターでは、既定で、同じサブネットのノードからのハートビートが 5 秒間途絶えると停止とみなし、それから役割を移動する。ノードの障害によるフェールオーバーには、5 秒以上かかる。
  sources:
    - {id: using-guest-clustering, section: Protect against short-term network interruptions}
    - {id: same-subnet-threshold, section: SameSubnetThreshold}
    - {id: tune-heartbeat-thresholds, section: Symptom}
  applies: {guest: "<2016"}
  strength: optional
  certainty: implied
  values: {shortest_outage_s: 5}
  checked: 2026-12-25

- id: nlb-redistributes-in-ten-seconds
  en: >-
    When a host of an NLB cluster fails, the remaining hosts detect it and redistribute its load within 10 seconds. No
    shorter time is documented, so plan for 10 seconds.
  ja: NLB クラスターのホストに障害が発生すると、残りのホストがこれを検出し、10 秒以内に負荷を再分散する。これより短い時間は文書に示されていないため、停止時間を 10 秒と見込む。
  sources:
    - {id: network-load-balancing, section: High availability}
  strength: optional
  certainty: stated
  values: {shortest_outage_s: 10}
  checked: 2026-12-25

- id: own-replication-switch-takes-seconds
  en: >-
    Automatic failover with an application's own synchronous replication (availability group, DAG)
    is reported to take seconds to tens of seconds; no official figure was found. If the RTO is less
    than 10 seconds, do not rely on it alone.
  ja: アプリケーション自身の同期レプリケーション (可用性グループ、DAG) による自動フェールオーバーには、数秒から数十秒かかるとされるが、公式の値は見つかっていない。RTO が 10 秒未満の場合、アプリケーション自身の自動フェールオーバーだけに頼る設計は推奨しない。
  sources:
    - {id: sql-business-continuity, section: Always On Availability Groups}
  strength: discouraged
  certainty: unconfirmed
  values: {usual_outage_s: 10}
  checked: 2026-12-25

- id: site-loss-needs-a-copy-elsewhere
  en: >-
    When a site is lost, its hosts, its storage and all copies kept there are lost too. A system
    survives the loss of its site only if there is a copy of the VM or of its data at another
    location, where it can be put into service.
  ja: サイト全体が被災すると、そこにあるホスト、ストレージ、複製はすべて使用できなくなる。サイト全体の停止後もシステムの稼働を継続するには、仮想マシンまたはデータの複製を別の場所に保持し、そこで稼働できるようにしておく必要がある。
  sources:
    - {id: replication-overview, section: Hyper-V Replica overview}
    - {id: failover-cluster-topologies, section: Stretched clusters}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: replica-may-lose-two-intervals
  en: >-
    Plan for the loss of two intervals: 1 minute with an interval of 30 seconds, 10 minutes with 5
    minutes, 30 minutes with 15 minutes. If the RPO equals the interval, there is no margin.
  ja: データ損失は、レプリケーション間隔の 2 回分を見込む。30 秒間隔では 1 分、5 分間隔では 10 分、15 分間隔では 30 分である。RPO がレプリケーション間隔と等しい場合は、余裕がない。
  sources:
    - {id: replication-overview, section: How Hyper-V Replica works}
    - {id: site-recovery-hyper-v-questions, section: "What's the replication process?"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft gives one interval as the possible loss. But while the changes of one interval are being transferred and
      applied, those of the next accumulate, and a failure at that time loses both. A field report of 2012 says the
      same. This is a rule of thumb, so it does not rule out any option.
    ja: Microsoft は、起こりうるデータ損失を間隔 1 回分としている。しかし、1 回分の変更を転送、適用している間に次の変更が蓄積されるため、その間に障害が発生すると両方が失われる。2012 年の事例報告にも同じ記述がある。経験値であるため、これを理由に選択肢を除外することはない。
  values:
    thirty_seconds_s: 30
    thirty_seconds_twice_s: 60
    five_minutes_s: 300
    five_minutes_twice_s: 600
    fifteen_minutes_s: 900
    fifteen_minutes_twice_s: 1800
  checked: 2026-11-23

- id: restart-loses-what-was-in-memory
  en: >-
    A restart on another host, or a failover between nodes on shared disks, loses no data already
    written to disk. Data only in memory or not yet committed is lost, so an RPO of less than 1
    second is met only for written data.
  ja: 別のホストでの再起動や、共有ディスクを使用するノード間のフェールオーバーでは、ディスクに書き込み済みのデータは失われない。メモリ上のデータや未コミットの処理は失われるため、1 秒未満の RPO を満たすのは、書き込み済みのデータだけである。
  sources:
    - {id: replication-overview, section: Hyper-V Replica overview}
    - {id: site-recovery-sql, section: Combining BCDR technologies with Site Recovery}
  strength: optional
  certainty: implied
  values: {shortest_loss_s: 1}
  checked: 2026-12-25
