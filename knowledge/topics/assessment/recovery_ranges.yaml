# The ranges that recovery objectives are held against. Microsoft publishes no upper ends; these are planning figures.
- id: guest-failover-within-a-minute
  en: >-
    Plan 10 seconds to 1 minute for another running VM to take over automatically.
  ja: 稼働中の別の仮想マシンへの自動切り替えには、10 秒～1 分を見込む。
  sources:
    - {id: site-recovery-sql, section: Combining BCDR technologies with Site Recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Detecting the failure takes about the lower figure; starting the role and reconnecting take the rest. A database
      with long transactions to redo takes longer, so measure it in the acceptance test.
    ja: 下限は障害の検出にかかる時間であり、これに役割の起動と再接続の時間が加わる。再実行するトランザクションが多いデータベースではさらに長くなるため、受け入れ試験で実測する。
  values: {shortest_s: 10, longest_s: 60}
  checked: 2026-12-25
- id: restart-within-five-minutes
  en: >-
    Plan 2 to 5 minutes for a restart that does not wait for an isolated host.
  ja: ホストの分離状態を待たない再起動には、2～5 分を見込む。
  sources:
    - {id: replication-overview, section: Failover and recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The time covers detection, booting the guest and starting its services. No official figure was found.
    ja: 障害の検出、ゲスト OS の起動、サービスの開始を合わせた時間である。公式の数値は確認できていない。
  values: {shortest_s: 120, longest_s: 300}
  checked: 2026-12-25
- id: guest-cluster-waits-for-its-volume
  en: >-
    Where a stretched cluster has to switch its storage to the other location, allow up to 4 minutes more for the
    failover of a guest cluster with shared disks.
  ja: ストレッチ クラスターでストレージをもう一方の場所に切り替える場合、共有ディスクを使うゲスト クラスターのフェールオーバーには、さらに最大 4 分を見込む。
  sources:
    - {id: stretch-cluster-shared-storage, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Only one location can write to the shared disks, so the remaining node waits until the copy is online. No official
      figure was found; the total is that of a restart. Measure it in the acceptance test.
    ja: 共有ディスクに書き込めるのは一方の場所だけであるため、残ったノードは複製先がオンラインになるまで待機する。公式の数値は確認できていないため、合計で再起動と同じ時間を見込む。受け入れ試験で実測する。
  values: {wait_s: 240}
  checked: 2027-01-02
- id: guest-cluster-waits-for-its-shared-file
  en: >-
    Where a stretched cluster has to switch its storage to the other location, allow up to 10 minutes more for the
    failover of a guest cluster on a VHD Set or shared VHDX.
  ja: ストレッチ クラスターでストレージをもう一方の場所に切り替える場合、VHD セットまたは共有 VHDX を使うゲスト クラスターのフェールオーバーには、さらに最大 10 分を見込む。
  sources:
    - {id: storage-resiliency-blog, section: Shared VHDX}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft says that Hyper-V detaches a shared virtual disk that it cannot reach, and looks for it again every 10
      minutes. We assume that the switch can cause this on all nodes. Measure it in the acceptance test.
    ja: Microsoft によると、Hyper-V はアクセスできなくなった共有仮想ディスクを切り離し、10 分ごとに再接続を試みる。ストレージの切り替え中は、すべてのノードでこれが起こり得ると想定する。受け入れ試験で実測する。
  values: {wait_s: 600}
  checked: 2027-01-02
- id: manual-failover-within-an-hour
  en: >-
    Plan 15 to 60 minutes for a failover that an operator has to start.
  ja: 担当者の操作による切り替えには、15～60 分を見込む。
  sources:
    - {id: replication-overview, section: Failover and recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      This presumes an operator on call and a rehearsed procedure, scripted where there are many VMs. Without
      them it takes hours.
    ja: 担当者が常時対応でき、手順を訓練済みで、台数が多い場合はスクリプト化してあることが前提である。そうでなければ数時間かかる。
  values: {shortest_s: 900, longest_s: 3600}
  checked: 2026-12-25
- id: database-recovery-grows-with-memory
  en: >-
    Where a database starts anew, after a restart or in a failover cluster instance, allow 40 seconds more for each
    64 GB of memory beyond the first 64 GB.
  ja: 再起動やフェールオーバー クラスター インスタンスの切り替えでデータベースを起動し直す場合は、メモリが 64 GB を超える分について、64 GB ごとに 40 秒を加える。
  sources:
    - {id: sql-failover-cluster-instances, section: Predictable Failover Time}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft says that many changed pages in memory can make a failover long and unpredictable. The rate is ours, and
      is applied to Oracle and Exchange too. Indirect checkpoints shorten the time.
    ja: Microsoft は、メモリ上に未書き込みのページが多いと、切り替え時間が長く予測しにくくなると説明している。加算する時間は独自の目安であり、Oracle と Exchange にも当てはめる。間接チェックポイントを使用すると短縮できる。
  values: {included: 64, step: 64, step_s: 40}
  checked: 2026-12-25
- id: unknown-product-takes-over-within-two-minutes
  en: >-
    Plan 10 seconds to 2 minutes for the automatic failover of another vendor's stateful product.
  ja: データを保持する他社製品の自動切り替えには、10 秒～2 分を見込む。
  sources:
    - {id: site-recovery-sql, section: Combining BCDR technologies with Site Recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Nothing is known here of how it detects a failure and recovers its data, so only a measurement confirms a minute.
    ja: 障害の検出方法とデータの復旧方法が不明なため、1 分以内に切り替わるかどうかは実測でしか確認できない。
  values: {shortest_s: 10, longest_s: 120}
  checked: 2026-12-25
- id: many-machines-restart-in-waves
  en: >-
    Where a host runs more than 50 VMs, allow 1 minute more for the restart of each further 25.
  ja: ホスト 1 台の仮想マシンが 50 台を超える場合は、再起動の時間に 25 台ごとに 1 分を加える。
  sources:
    - {id: replication-overview, section: Failover and recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      VMs that boot together compete for storage and processors. No official figure was found.
    ja: 同時に起動する仮想マシンは、ストレージとプロセッサを奪い合う。公式の数値は確認できていない。
  values: {included: 50, step: 25, step_s: 60}
  checked: 2026-12-25
- id: manual-failover-grows-with-the-machines
  en: >-
    Where an operator fails over more than 50 VMs, allow 5 minutes more for each further 50.
  ja: 担当者が切り替える仮想マシンが 50 台を超える場合は、50 台ごとに 5 分を加える。
  sources:
    - {id: replication-overview, section: Failover and recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Even a script starts and checks VMs in batches. Those with the shortest RTO go first. No official figure was
      found.
    ja: スクリプトを使用しても、起動と確認は何回かに分けて行う。RTO の短いものから切り替えるものとする。公式の数値は確認できていない。
  values: {included: 50, step: 50, step_s: 300}
  checked: 2026-12-25
- id: manual-failover-grows-with-the-layers
  en: >-
    Where an operator starts more than 3 layers of dependent workloads, allow 10 minutes more for every 1 layer
    beyond those.
  ja: 依存関係が 3 階層を超えるワークロードを担当者が切り替える場合は、1 階層ごとに 10 分を加える。
  sources:
    - {id: replication-overview, section: Failover and recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Each layer has to be running and checked before the next is started. No official figure was found.
    ja: 各階層の起動と動作確認が終わるまで、次の階層を起動できない。公式の数値は確認できていない。
  values: {included: 3, step: 1, step_s: 600}
  checked: 2026-12-25
- id: measured-time-replaces-the-range
  en: >-
    An outage measured in a failover test replaces the planning range of that workload.
  ja: 切り替え試験で実測した停止時間がある場合は、そのワークロードの計画用の目安に代えて実測値を使用する。
  sources:
    - {id: replication-overview, section: Failover and recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      It holds only for the configuration and load that were tested. Measure again when either changes.
    ja: 実測値は、試験時の構成と負荷でのみ有効である。どちらかが変わったら測定し直す。
  checked: 2026-12-25
- id: continuous-copy-lags-minutes
  en: >-
    Plan for a continuous asynchronous copy to be 5 seconds to 5 minutes behind while the WAN link keeps up.
  ja: 常時転送する非同期の複製には、回線の帯域幅が足りている場合で 5 秒～5 分の遅れを見込む。
  sources:
    - {id: storage-replica-overview, section: Asynchronous replication}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      No product guarantees a bound. The range allows for bursts of writes; a calculated backlog of
      the WAN link is added. Monitor the lag.
    ja: 遅れの上限を保証する製品はない。この範囲は書き込みの一時的な集中を見込んだもので、回線の滞留は別に計算して加える。運用では遅れを監視する。
  values: {shortest_s: 5, longest_s: 300}
  checked: 2026-12-25
- id: site-links-replicate-every-three-hours
  en: Active Directory replicates over a site link every 180 minutes, unless that is shortened, at best to 15 minutes.
  ja: Active Directory のサイト間の複製間隔は既定で 180 分であり、15 分まで短縮できる。
  sources:
    - {id: site-link-interval, section: Determining the Interval}
  strength: optional
  certainty: stated
  values: {default_s: 10800, shortest_s: 900}
  checked: 2026-12-31

- id: notified-directory-lags-up-to-a-minute
  en: With change notification on the site link, plan for Active Directory at the other site to be 15 seconds to 1 minute behind.
  ja: サイト リンクの変更通知を有効にした場合、ほかのサイトの Active Directory には 15 秒～1 分の遅れを見込む。
  sources:
    - {id: directory-notification-delay, section: More information}
    - {id: set-site-link, section: Example 4}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      A domain controller notifies its first partner after 15 seconds, and each further one 3 seconds later. Microsoft
      guarantees no bound; ours allows for a change that passes through other domain controllers.
    ja: ドメイン コントローラーは、最初のパートナーに 15 秒後、以降のパートナーに 3 秒間隔で通知する。Microsoft は上限を保証しておらず、本書の上限は、ほかのドメイン コントローラーを経由する時間を見込んだものである。
  values: {shortest_s: 15, longest_s: 60}
  checked: 2027-01-01
- id: scheduled-copy-lags-a-quarter-hour
  en: >-
    Plan for Active Directory at another site to be up to one interval of the site link behind: 1 to 15 minutes at the
    shortest interval, which we choose for a new site link.
  ja: ほかのサイトの Active Directory には、最大でサイト リンクのレプリケーション間隔と同じ遅れを見込む。新規のサイト リンクは最短の間隔とし、1～15 分の遅れを見込む。
  sources:
    - {id: site-link-interval, section: Determining the Interval}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft prefers low latency, at the cost of more WAN traffic. The range presumes a direct site link whose
      schedule allows replication all day.
    ja: Microsoft は、回線の通信量は増えるものの、遅れは小さい方が望ましいとしている。この範囲は、サイト間を直接結ぶサイト リンクで、終日レプリケーションを許可することが前提である。
  values: {shortest_s: 60, longest_s: 900}
  checked: 2027-01-01
- id: shipped-logs-lag-by-their-interval
  en: Plan for log shipping to lose one to two intervals of the log backups.
  ja: ログ配布では、ログ バックアップの間隔と同じ長さから、その倍までのデータ損失を見込む。
  sources:
    - {id: about-log-shipping, section: Log Shipping Overview}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      One job backs up the log and another copies the backup, so a change may wait an interval for each.
    ja: ログのバックアップとコピーは別々のジョブで行うため、更新はそれぞれの次回の実行を待つことがある。
  checked: 2026-12-31
- id: file-copies-lag-up-to-a-day
  en: >-
    Plan for DFS Replication to be 60 minutes to a day (1,440 minutes) behind.
  ja: DFS レプリケーションには、60 分から 1 日 (1,440 分) の遅れを見込む。
  sources:
    - {id: storage-replica-overview, section: Why use Storage Replica}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      A file is copied only after it is closed, and users keep files open for a working day.
    ja: ファイルは閉じられてから複製されるが、利用者は終日ファイルを開いたままにすることがある。
  values: {shortest_s: 3600, longest_s: 86400}
  checked: 2026-12-25
- id: local-copy-lags-up-to-a-minute
  en: >-
    Unless a product commits synchronously, plan for its replicas within a site to be up to 1 minute behind.
  ja: 同期コミットを行わない製品では、サイト内の複製に最大 1 分の遅れを見込む。
  sources:
    - {id: auto-database-mount-dial, section: AutoDatabaseMountDial}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Often nothing is lost, but the last changes may not have been sent. For other vendors, confirm it with their
      documentation.
    ja: データを失わないことも多いが、直前の更新は未転送の場合がある。他社製品については、その製品の資料で確認する。
  values: {longest_s: 60}
  checked: 2026-12-25
- id: workload-waits-for-its-providers
  en: >-
    A workload is back no sooner than the directory, the database and the other workloads that it needs.
  ja: ワークロードは、依存するディレクトリ、データベース、ほかのワークロードより先には復旧しない。
  sources:
    - {id: exchange-system-requirements, section: Active Directory site}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Cached credentials and open sessions may bridge a short gap, but new sign-ins and connections fail. All
      workloads are taken to recover at the same time.
    ja: キャッシュされた資格情報や既存のセッションで短時間は動作しても、新しいサインインや接続は失敗する。各ワークロードの復旧は並行して進むものとする。
  checked: 2026-12-25
- id: objective-holds-for-the-whole-range
  en: >-
    A recovery objective is met only if the worst expected case meets it, whichever host or location fails.
  ja: 復旧目標は、どのホストや設置場所が停止しても、想定する最悪のケースで達成できる場合に限り満たすと判定する。
  sources:
    - {id: replication-overview, section: Failover and recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Nobody chooses which part fails, or when.
    ja: どの機器がいつ故障するかは選べないためである。
  checked: 2026-12-25
- id: asynchronous-volumes-need-an-operator
  en: >-
    Plan a manual failover where a stretched cluster replicates its volumes asynchronously.
  ja: ストレッチ クラスターのボリュームを非同期で複製する場合は、手動での切り替えを見込む。
  sources:
    - {id: stretched-clusters-azure-stack-hci, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft states this for Storage Replica on Azure Stack HCI. It is applied to Windows Server and to arrays too,
      because somebody has to accept the loss of data. No page confirms that a running VM can move to a lagging copy,
      so maintenance of a building's only host counts as an outage.
    ja: Microsoft は Azure Stack HCI の記憶域レプリカについてこう説明している。データ損失を受け入れる判断が必要になるため、Windows Server や筐体間ミラーにも当てはめる。稼働中の VM を遅れのある複製先へ移動できるとする資料は見つからないため、その建物で唯一のホストの保守は停止を伴うものとして扱う。
  checked: 2026-12-25
