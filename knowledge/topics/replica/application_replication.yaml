# Guidance on what a product's own copies lose: availability groups, log shipping, replication, DAG.
- id: ag-synchronous-commit-loses-nothing
  en: >-
    An availability group fails over automatically without data loss only between synchronized replicas set to
    synchronous commit with automatic failover. Each commit then waits for the other replica.
  ja: 可用性グループがデータを失わずに自動でフェールオーバーするのは、同期コミットと自動フェールオーバーを設定したレプリカ同士が同期済みの場合だけである。この設定では、コミットのたびにセカンダリへの書き込みの完了を待つ。
  sources:
    - {id: availability-modes, section: Synchronous-commit mode with automatic failover}
  applies: {product: {sql-server: ">=2012"}, deployment: [ag]}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: ag-asynchronous-commit-can-lose
  en: >-
    With asynchronous commit a secondary replica can lag behind by any amount, and only a forced manual failover is
    possible. Data loss can therefore not be ruled out; at least 1 second is assumed.
  ja: 非同期コミットでは、セカンダリ レプリカの遅延に上限がなく、フェールオーバーは手動による強制フェールオーバーだけである。データ損失がないとはいえないため、1 秒以上とみなす。
  sources:
    - {id: availability-modes, section: Asynchronous-commit availability mode}
  applies: {product: {sql-server: ">=2012"}, deployment: [ag]}
  strength: optional
  certainty: implied
  values: {shortest_loss_s: 1}
  checked: 2026-12-25

- id: ag-synchronous-commit-can-lapse
  en: >-
    If a synchronous secondary does not respond within the session timeout, it is disconnected and the primary commits
    alone. If the primary then fails, data committed in the meantime can be lost.
  ja: 同期コミットのセカンダリがセッション タイムアウトまでに応答しないと、切断され、プライマリは単独でコミットを続ける。その間にプライマリに障害が発生すると、単独でコミットしたデータが失われるおそれがある。
  sources:
    - {id: availability-modes, section: Synchronous-commit timeout}
  applies: {product: {sql-server: ">=2012"}, deployment: [ag]}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: ag-session-times-out
  en: >-
    By default, a replica of an availability group considers a connection failed after 10 seconds without a response.
  ja: 可用性グループのレプリカは、既定では、10 秒間応答がないと接続に障害が発生したとみなす。
  sources:
    - {id: ag-session-timeout, section: introduction}
  applies: {product: {sql-server: ">=2012"}, deployment: [ag]}
  strength: optional
  certainty: stated
  values: {session_timeout_s: 10}
  checked: 2026-12-25

- id: ag-commits-can-demand-a-secondary
  en: >-
    From SQL Server 2017 on, `REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT` sets how many synchronous secondaries must
    confirm each commit. With 1 or more the primary never commits alone, and the databases stop if no secondary is
    available. The default is 0.
  ja: SQL Server 2017 以降では、コミットに必要な同期セカンダリの数を `REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT` で指定できる。1 以上にすると、プライマリは単独ではコミットせず、セカンダリがない間はデータベースを更新できない。既定値は 0 である。
  sources:
    - {id: alter-availability-group, section: REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT}
  applies: {product: {sql-server: ">=2017"}, deployment: [ag]}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: sql-shipped-logs-come-late
  en: >-
    Log shipping sends log backups at intervals, and failover is manual. If the server fails,
    changes after the last backup received are lost, so a data loss of at least 1 second is assumed.
  ja: ログ配布は、ログ バックアップを一定間隔で送信する方式であり、切り替えは手動で行う。サーバーに障害が発生すると、最後に受信したバックアップより後の更新が失われるため、データ損失は 1 秒以上とみなす。
  sources:
    - {id: about-log-shipping, section: Log Shipping Overview}
  applies: {product: {sql-server: any}, deployment: [log-shipping]}
  strength: optional
  certainty: implied
  values: {shortest_loss_s: 1}
  checked: 2026-12-25

- id: dag-may-lose-logs
  en: >-
    A DAG copies logs after they have been written. With `AutoDatabaseMountDial` set to GoodAvailability a copy is
    mounted with up to 6 logs missing, with BestAvailability up to 12, with Lossless only when complete. Except with
    Lossless, a loss of at least 1 second is assumed.
  ja: DAG は、書き込みが済んだログをコピーする。`AutoDatabaseMountDial` が GoodAvailability の場合は 6 個まで、BestAvailability の場合は 12 個までログが欠けていても、自動でマウントする。Lossless の場合は、すべてそろうまでマウントしない。Lossless 以外では、データ損失を 1 秒以上とみなす。
  sources:
    - {id: manage-dags, section: Automatic database mount dial}
    - {id: auto-database-mount-dial, section: Members}
  applies: {product: {exchange: ">=2010"}, deployment: [dag]}
  strength: optional
  certainty: implied
  values: {shortest_loss_s: 1}
  checked: 2026-12-25
