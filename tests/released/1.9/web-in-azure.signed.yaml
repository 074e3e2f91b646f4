schema: 1
as_of: 2027-01-03
sites:
- name: Main
  host_release: 2025
  witness: {azure: yes}
  offsite: {azure: yes}
workloads:
- name: DB
  site: Main
  product: sql-server
  memory: 64
  tolerated: {loss: 0, outage: 2 min}
  disaster: {loss: 1 d, outage: 3 d}
  processors: 8
  disk_gb: 500
- name: Web
  site: Main
  product: web-server
  stateful: no
  memory: 8
  tolerated: {outage: 2 min}
  disaster: {loss: 1 d, outage: 3 d}
  processors: 4
  disk_gb: 80
  depends_on: DB
- name: Apps
  site: Main
  product: other
  instances: 2
  memory: 8
  tolerated: {outage: 15 min}
  disaster: {loss: 1 h, outage: 4 h}
  processors: 2
  disk_gb: 150
signed:
- name: 1.0
  date: 2027-01-03
  decided: |
    format: 1
    limit-under-restart-3d963b43 workload:DB workload:Web: open
    basic-group-e3b0c442 workload:DB: open
    restore-hosts-f123a0ad site:Main: open
    unstated-surviving-controller-92f42a9f site:Main workload:Apps workload:DB workload:Web: open
  concluded: |
    status: met-if
    condition restore-hosts Main: assumed-e3b0c442
    condition surviving-controller Main: assumed-0c36866e
    hosts Main: HV
    vms Apps member Main-1: 1 2
    vms DB member Main-1: 1 2
    vms Web member Main-1: 1 2
  assessed: |
    overall: met
    host-loss/rto//Apps, Main-1: met required=900 achieved=120..360
    site-loss/rto//Apps, Main-1: met required=14400 achieved=900..7200
    site-loss/rpo//Apps, Main-1: met required=3600 achieved=300..600
    host-loss/rto//DB, Main-1: met required=120 achieved=10..60
    host-loss/rpo//DB, Main-1: met required=0 achieved=0..0
    site-loss/rto//DB, Main-1: met required=259200 achieved=151975..154675
    site-loss/rpo//DB, Main-1: met required=86400 achieved=86400..86400
    host-loss/rto//Web, Main-1: met required=120 achieved=10..60
    site-loss/rto//Web, Main-1: met required=259200 achieved=151975..154675
    site-loss/rpo//Web, Main-1: met required=86400 achieved=86400..86400
    normal-operation/memory//Main-1: met required=160 achieved=464..464
    host-loss/memory//Main-1: met required=160 achieved=232..232
    normal-operation/processors//Main-1: met required=28 achieved=124..124
    host-loss/processors//Main-1: met required=28 achieved=62..62
    normal-operation/disk//Main-1: met required=1460 achieved=2682..2682
    normal-operation/bandwidth//Main-1: met required=14 achieved=20..20
  ordered: |
    format: 1
    server//1x16c/256gb Main: 2
    drive/flash/1920gb Main: 8
    host-port/10g/ Main: 8
    switch/10g/ Main: 2
    switch-port/10g/ Main: 8
    load-balancer// Main: 2
    load-balancer/azure/ Main: 1
    witness/cloud/ Main: 2
    line// Main: 20
    backup-capacity// Main: 1
    azure-instance// Main: 4
    azure-capacity// Main: 1
    new-machine// Main: 2
    windows-licence/datacenter/ Main: 32
    sql-licence/standard/sa Main: 8
  proposed: |
    format: 1
    site:Main: host_cores host_count host_memory offsite.backup offsite.new_line offsite.new_store s2d.drive_gb s2d.drives shared_storage.s2d
    workload:Apps: survive.site
    workload:DB: deployment survive.site
    workload:Web: deployment survive.site
  advised: |
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: s2d suitable
    pool_resiliency/site:Main: nested-two-way-mirror recommended
    witness/site:Main: cloud recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: refs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: storage-apart recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: nothing suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: azure-site-recovery suitable
    monitoring/workload:Apps: heartbeat suitable
    pair/workload:DB: application+restart-and-live-migration recommended
    second_copy/workload:DB: backup-restore suitable
    monitoring/workload:DB: heartbeat suitable
    pair/workload:Web: load-balancer+restart-and-live-migration recommended
    second_copy/workload:Web: azure-site-recovery suitable
    monitoring/workload:Web: heartbeat suitable
    no-host-to-spare/workload:DB: warning
    synchronous-commit-can-lapse/workload:DB: warning
    two-nodes-shut-down/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-03
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 232
      shared_storage: {s2d: yes}
      witness: {azure: yes}
      s2d: {drives: 4, drive_gb: 1920}
      host_cores: 16
      offsite: {azure: yes, backup: yes, new_store: third-place, new_line: yes}
    workloads:
    - name: DB
      site: Main
      product: sql-server
      deployment: ag
      memory: 64
      survive: {site: yes}
      tolerated: {loss: 0, outage: 2 min}
      disaster: {loss: 1 d, outage: 3 d}
      processors: 8
      disk_gb: 500
    - name: Web
      site: Main
      product: web-server
      deployment: farm
      stateful: no
      memory: 8
      survive: {site: yes}
      tolerated: {outage: 2 min}
      disaster: {loss: 1 d, outage: 3 d}
      processors: 4
      disk_gb: 80
      depends_on: DB
    - name: Apps
      site: Main
      product: other
      instances: 2
      memory: 8
      survive: {site: yes}
      tolerated: {outage: 15 min}
      disaster: {loss: 1 h, outage: 4 h}
      processors: 2
      disk_gb: 150
