# What it takes to get deleted, corrupted or encrypted data back.

- id: destroyed-data-needs-a-backup
  en: Redundancy does not help against deleted or corrupted data. Returning to an earlier state takes a backup.
  ja: データの削除や破損は、冗長化では防げないため、以前の状態に戻すにはバックアップが必要である。
  sources:
    - {id: azure-local-vm-resiliency, section: "Introduction; Backup frequency, retention, and restoration testing"}
  strength: required
  certainty: stated
  checked: 2026-12-28

- id: recovery-points-are-no-backup
  en: The recovery points of Hyper-V Replica are not counted as a backup.
  ja: Hyper-V レプリカの回復ポイントは、バックアップの代わりにはならない。
  sources:
    - {id: azure-local-vm-resiliency, section: Introduction; Use Hyper-V Replica for continuous replication of business-critical VMs}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: They can undo damage that is noticed within hours, but they are soon overwritten and stay within reach of an attacker.
    ja: 数時間以内に発見した破損には使えるが、短時間で上書きされ、攻撃者からもアクセスできるためである。
  checked: 2026-12-28

- id: backup-interval-follows-the-rpo
  en: The interval between backups has to fit the RPO.
  ja: バックアップの間隔は、RPO に合わせる必要がある。
  sources:
    - {id: azure-local-vm-resiliency, section: "Backup frequency, retention, and restoration testing"}
  strength: required
  certainty: stated
  checked: 2026-12-28

- id: backups-outlast-unnoticed-damage
  en: Ransomware can encrypt data unnoticed and so spoil the recent backups. A backup from before the damage must still exist.
  ja: ランサムウェアによる暗号化は気付かないうちに進み、直近のバックアップにも及ぶことがある。破損する前の世代を保持しておく必要がある。
  sources:
    - {id: ransomware-backup-plan, section: "What is ransomware?; Steps to take during an attack"}
  strength: required
  certainty: implied
  checked: 2026-12-28

- id: one-backup-is-out-of-reach
  en: Attackers go for the backups too, so one copy belongs out of their reach, for example offline or on immutable storage.
  ja: バックアップも攻撃の対象となるため、コピーの 1 つは、オフラインや変更不可のストレージなど、攻撃者の手が届かない場所に配置する。
  sources:
    - {id: ransomware-backup-plan, section: Steps to take before an attack}
  strength: recommended
  certainty: stated
  checked: 2026-12-28

- id: destroyed-data-is-restored-in-order
  en: >-
    Domain controllers are restored first, then the systems with the shortest RTO, each after what it depends on.
    Finding the damage and cleaning up after an attack take further time.
  ja: >-
    復元は、ドメイン コントローラー、RTO の短いシステムの順とし、依存先を優先する。破損の発見や、攻撃を受けた後の調査と駆除には、別に時間が必要である。
  sources:
    - {id: ransomware-backup-plan, section: Determine what is most important to you; Steps to take during an attack}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft puts identity systems first. An attack can hit all systems at once, so those of a site share its throughput.
    ja: Microsoft は ID 基盤を最優先としている。攻撃は全システムに同時に及ぶことがあるため、スループットはサイト内で共有するものとする。
  checked: 2026-12-28

- id: new-backup-store-follows-the-limits
  en: >-
    A new backup repository is sized from the recovery targets. It takes a backup at least every 24 hours, and restores 25 % faster than needed, in steps of 10 MB/s and at 50 MB/s or more.
  ja: >-
    新規のバックアップ保存先の仕様は、目標値から決める。バックアップの間隔は 24 時間以内とし、復元速度は必要な値に 25% を加えて 10 MB/s 単位に切り上げ、50 MB/s 以上とする。
  sources:
    - {id: ransomware-backup-plan, section: "Steps to take before an attack"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft asks for regular backups and recovery objectives, and gives no figures. A restore rarely reaches the rated throughput.
    ja: Microsoft は定期的なバックアップと復旧目標の設定を求めているが、数値は示していない。復元では公称の速度が出ないことが多いためである。
  values: {longest_hours: 24, margin_percent: 25, step_mb_s: 10, least_mb_s: 50}
  checked: 2026-12-29

- id: new-off-site-backup-follows-the-targets
  en: >-
    A new off-site backup is sent at intervals of half its RPO, which leaves the other half for the transfer. Half of the RTO is allowed for replacement hosts, if that is 24 hours or more. Unless it is preferred, it is not relied on for an RPO below 8 hours.
  ja: >-
    新設する遠隔地バックアップは RPO の半分の間隔で転送し、残りの半分を転送時間に充てる。RTO の半分が 24 時間以上であれば、その時間を代替のホストの準備に充てる。希望がない限り、8 時間未満の RPO には使用しない。
  sources:
    - {id: redundancy-replication-backup, section: Backup vs. replication}
  strength: recommended
  certainty: judgement
  reasoning:
    en: A copy protects only once it has arrived. Servers come within a day only under a contract, so a shorter wait has to be specified.
    ja: コピーは、転送が完了して初めて復旧に使用できる。サーバーを 1 日以内に用意するには事前の契約が必要であるため、それより短い時間は指定された場合にだけ使用する。
  values: {least_lead_hours: 24, least_loss_hours: 8}
  checked: 2027-01-01

- id: backup-store-ports-follow-its-throughput
  en: >-
    A backup repository gets 2 ports, of 1 Gbps up to 100 MB/s, of 10 Gbps up to 1000 MB/s, and of 25 Gbps beyond, for the restore or the daily backups. A faster restore has to be shown by a test, and traffic beyond the ports of the hosts is not counted on.
  ja: >-
    バックアップ保存先のポートは 2 個とし、100 MB/s までは 1 Gbps、1000 MB/s までは 10 Gbps、それを超える場合は 25 Gbps とする。速度は、復元と日々のバックアップのうち大きい方で決める。これより速い復元は試験で確認する必要があり、ホストのポートの速度を超える転送は見込まない。
  sources:
    - {id: ransomware-backup-plan, section: "Steps to take before an attack"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: A port carries about four fifths of its nominal speed. At the highest rates, disks and software set the limit.
    ja: ポートの実効速度は、公称値の 8 割程度である。高速になるほど、ディスクとソフトウェアの性能が上限となる。
  values: {ports: 2, ordinary_gbps: 1, ordinary_mb_s: 100, fast_gbps: 10, fast_mb_s: 1000, fastest_gbps: 25}
  checked: 2026-12-29

- id: backup-store-size
  en: >-
    A backup repository holds 225 % of the data for one full backup and its merging, and the changes of the days kept and of 7 more. The sum is compressed 2 to 1, and 20 % stay free.
  ja: >-
    バックアップ保存先には、フル バックアップ 1 世代とその統合用にデータ量の 225%、および保持日数に 7 日を加えた期間の変更量を見込む。合計は 2 分の 1 に圧縮されるものとし、20% の空きを確保する。
  sources:
    - {id: veeam-repository-storage, section: "Estimating repository capacity"}
    - {id: veeam-repository-sizing, section: "Estimating Repository Capacity"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: The room for merging and the compression are one vendor's typical figures. We add that a week of backups expires as a whole, and the free space. Weekly full backups have to share their blocks.
    ja: 統合用の領域と圧縮率は、あるベンダーが示す目安である。1 週間分がまとめて期限切れになる分と空き容量は、独自に加えた。週次のフル バックアップは、ブロックを共有することが前提である。
  values: {full_percent: 225, chain_days: 7, compression: 2, free_percent: 20}
  checked: 2026-12-29

- id: backup-store-daily-change
  en: >-
    Unless it is measured, a backup repository is sized for a daily change of 5 %, and of 10 % for databases.
  ja: >-
    実測値がない場合、バックアップ保存先の容量は、1 日の変更量を 5%、データベースでは 10% として見積もる。
  sources:
    - {id: veeam-repository-storage, section: "Estimating repository capacity"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: These are the upper ends of one vendor's typical figures. A busy database changes far more.
    ja: あるベンダーが示す目安のうち、大きい側の値である。更新の多いデータベースでは、これより大幅に多い。
  values: {percent: 5, database_percent: 10}
  checked: 2026-12-29

- id: backup-store-thins-out-old-backups
  en: >-
    Daily backups are kept for up to 35 days, and for 30 if nothing is required. Beyond that, a full backup is kept for each month of the first year, and one for each year.
  ja: >-
    日次のバックアップは最長 35 日、指定がない場合は 30 日保持する。それ以前の分は、1 年目は月ごと、以降は年ごとのフル バックアップを保持する。
  sources:
    - {id: veeam-repository-storage, section: "Estimating repository capacity"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Old states are rarely needed to the day, and daily backups for years would multiply the repository's size.
    ja: 古い時点を日単位で必要とすることは少なく、日次の世代を何年も保持すると容量が大きく増えるためである。
  values: {usual_days: 30, daily_days: 35}
  checked: 2026-12-29

- id: backup-store-is-lost-with-its-site
  en: >-
    A backup at the site is lost with the site, so one copy belongs elsewhere.
  ja: >-
    サイト内のバックアップはサイトとともに失われるため、コピーの 1 つは別の場所に保管する。
  sources:
    - {id: ransomware-backup-plan, section: "Steps to take before an attack"}
  strength: recommended
  certainty: implied
  checked: 2026-12-29

- id: log-backups-shorten-the-loss
  en: >-
    With log backups, a database loses only what was written since the last of them. We plan them every 15 minutes, and no more often than every 5.
  ja: >-
    ログ バックアップを取得すると、データベースの損失は最後のログ バックアップ以降の更新だけになる。間隔は 15 分を標準とし、最短で 5 分とする。
  sources:
    - {id: sql-transaction-log-backups, section: "Introduction; Recommendations"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: The source is about SQL Server. Other databases with a log work alike.
    ja: 出典は SQL Server のものであるが、ログを持つほかのデータベースも仕組みは同じである。
  values: {usual_minutes: 15, shortest_minutes: 5}
  checked: 2026-12-29

- id: sql-log-backups-need-a-recovery-model
  en: >-
    Log backups of SQL Server need the full or the bulk-logged recovery model. We plan them every 15 minutes, or as often as every 5 for a shorter RPO.
  ja: >-
    SQL Server のログ バックアップには、完全復旧モデルまたは一括ログ復旧モデルが必要である。間隔は 15 分を標準とし、RPO が短い場合は 5 分まで短縮する。
  sources:
    - {id: sql-transaction-log-backups, section: "Introduction; Recommendations"}
  applies: {product: {sql-server: any}}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft says that a quarter to half an hour may be enough, and names no shortest interval.
    ja: Microsoft は 15 ～ 30 分間隔で足りる場合があるとしているが、最短の間隔は示していない。
  values: {usual_minutes: 15, shortest_minutes: 5}
  checked: 2026-12-29

- id: oracle-log-backups-need-archivelog
  en: >-
    Oracle Database keeps its redo logs for a backup only in ARCHIVELOG mode. As a fix we propose 15 minutes, and at least 5.
  ja: >-
    Oracle Database の REDO ログをバックアップするには、ARCHIVELOG モードが必要である。対策として示す間隔は 15 分を標準とし、最短で 5 分とする。
  sources:
    - {id: oracle-backup-glossary, section: "archived redo log; ARCHIVELOG mode"}
  applies: {product: {oracle-database: any}}
  strength: recommended
  certainty: judgement
  reasoning:
    en: The mode is Oracle's statement. The intervals are those that we plan for SQL Server.
    ja: モードについては Oracle の記載による。間隔は、SQL Server と同じ値とした。
  values: {usual_minutes: 15, shortest_minutes: 5}
  checked: 2026-12-29

- id: exchange-logs-are-backed-up-less-often
  en: >-
    The logs of Exchange are counted on every 16 minutes at the most often. As a fix we propose 30 minutes.
  ja: >-
    Exchange のログ バックアップの間隔は、最短で 16 分とする。対策として示す間隔は、30 分を標準とする。
  sources:
    - {id: dpm-exchange-backup, section: "Prerequisites and limitations"}
  applies: {product: {exchange: any}}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft asks for more than a quarter of an hour with its own backup product. That circular logging has to be off is not confirmed by this page.
    ja: Microsoft は、自社のバックアップ製品で 15 分を超える間隔を求めている。循環ログの無効化が必要な点は、このページでは確認できていない。
  values: {usual_minutes: 30, shortest_minutes: 16}
  checked: 2026-12-29

- id: log-replay-lengthens-a-restore
  en: >-
    After a restore, a database applies the logs of up to one interval between backups, at 50 MB/s.
  ja: >-
    データベースは、復元後に最大でバックアップ 1 間隔分のログを適用する。その速度は 50 MB/s とする。
  sources:
    - {id: sql-transaction-log-backups, section: "Introduction; Recommendations"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft says that many log backups lengthen a restore, and gives no rate.
    ja: Microsoft は、ログ バックアップの数が多いと復元に時間がかかるとしているが、速度は示していない。
  values: {mb_s: 50}
  checked: 2026-12-29

- id: lost-host-is-replaced-and-restored
  en: >-
    The VMs of a lost standalone host are back once a replacement is ready and their backups are restored to it. They lose one interval between backups. One host is offered where every RTO is at least 24 hours.
  ja: >-
    故障したスタンドアロン ホストの仮想マシンは、代替のホストを用意し、バックアップを復元すると再開できる。バックアップ 1 間隔分のデータを失う。ホスト 1 台の構成は、すべての RTO が 24 時間以上の場合に提示する。
  sources:
    - {id: ransomware-backup-plan, section: "Steps to take before an attack"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft asks for a tested recovery from nothing. Only the user can say how soon a host is ready.
    ja: Microsoft は、何もない状態からの復旧を試験するよう求めている。ホストの準備にかかる時間は、利用者の回答による。
  values: {outage_hours: 24}
  checked: 2026-12-29
