# The kinds of second copy, in the order that breaks ties: the simplest first. Every key is required.
#
# name      its answer to `wishes.second_copy`
# listed    its position among those answers
# keeps     what stands at the other end (`Keeps` in copy_kinds.py)
# lag       how far it is behind (`Lag`), with the record of that figure where one record gives it
# interval  the question that states its interval, or null
# traits    `CopyTrait` in copy_kinds.py
# record    the record that describes it
# support   rows: the option of tables/product_support.yaml that speaks of it, or null if code does;
#           from: the record of its first host release, or null; limits: records that are conditions of its support
application:
  name: {en: Replication by the application, ja: アプリケーション独自の複製}
  listed: 2
  keeps: standby
  lag: {by: product, record: null}
  interval: null
  traits: [by-application]
  record: own-replication-needs-second-server
  support: {rows: null, from: null, limits: []}
log-shipping:
  name: {en: Log shipping of SQL Server, ja: SQL Server のログ配布}
  listed: 3
  keeps: standby
  lag: {by: intervals, record: shipped-logs-lag-by-their-interval}
  interval: null  # that of the log backups
  traits: [started-by-hand]
  record: log-shipping-sends-backups
  support: {rows: null, from: null, limits: []}
dfs-replication:
  name: {en: DFS Replication, ja: DFS レプリケーション}
  listed: 4
  keeps: standby
  lag: {by: range, record: file-copies-lag-up-to-a-day}
  interval: null
  traits: []
  record: dfs-replication-keeps-copies
  support: {rows: null, from: null, limits: []}
hyper-v-replica:
  name: {en: Hyper-V Replica, ja: Hyper-V レプリカ}
  listed: 1
  keeps: machines
  lag: {by: intervals, record: replica-may-lose-two-intervals}
  interval: null  # a decision of its own
  traits: [started-by-hand, virtual-disks-only, logs-writes, recovery-points, extendable, scripted]
  record: replica-copies-to-another-host
  support: {rows: hyper-v-replica, from: replica-from-2012, limits: []}
storage-replica:
  name: {en: Storage Replica, ja: 記憶域レプリカ}
  listed: 5
  keeps: volumes
  lag: {by: range, record: continuous-copy-lags-minutes}
  interval: null
  traits: [started-by-hand, synchronous-nearby, virtual-disks-only, needs-datacenter]
  record: storage-replica-between-clusters
  support:
    rows: copied-volumes
    from: storage-replica-from-2016
    limits: [storage-replica-2016-datacenter, storage-replica-standard-from-2019]
array-replication:
  name: {en: Replication by the storage arrays, ja: 筐体間ミラー}
  listed: 6
  keeps: volumes
  lag: {by: range, record: continuous-copy-lags-minutes}
  interval: null
  traits: [started-by-hand, synchronous-nearby, needs-arrays]
  record: array-replication-is-the-vendors
  support: {rows: copied-volumes, from: null, limits: [array-replication-is-the-vendors]}
vendor-replication:
  name: {en: "VM replication by another vendor's product", ja: 他社製品による仮想マシンの複製}
  listed: 10
  keeps: machines
  lag: {by: intervals, record: vendor-replica-may-lose-two-intervals}
  interval: second_copy.interval
  traits: [started-by-hand, virtual-disks-only, other-vendor]
  record: vendor-replication-copies-machines
  support: {rows: copied-volumes, from: null, limits: [vendor-replication-is-the-vendors]}
stretched-cluster:
  name: {en: Stretched cluster, ja: ストレッチ クラスター}
  listed: 9
  keeps: cluster
  lag: {by: range, record: continuous-copy-lags-minutes}
  interval: null
  traits: []
  record: stretched-cluster-survives-a-place
  support: {rows: null, from: null, limits: []}
azure-site-recovery:
  name: {en: Azure Site Recovery, ja: Azure Site Recovery による複製}
  listed: 7
  keeps: off-site
  lag: {by: off-site, record: null}
  interval: null
  traits: [started-by-hand, virtual-disks-only, in-azure]
  record: site-recovery-to-azure
  support: {rows: null, from: site-recovery-needs-azure, limits: []}
backup-restore:
  name: {en: Restore from an off-site backup, ja: 遠隔地バックアップからの復元}
  listed: 8
  keeps: off-site
  lag: {by: off-site, record: null}
  interval: null
  traits: [started-by-hand, virtual-disks-only, backup]
  record: host-backup-of-csv
  support: {rows: null, from: null, limits: []}
