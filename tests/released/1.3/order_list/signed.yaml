schema: 1
project: Aoba Foods
as_of: 2026-12-28
sizing: {processors: measured, disks: used}
tiers:
- name: Gold
  survive: {site: yes}
  tolerated: {outage: 15 min}
  disaster: {loss: 15 min, outage: 4 h}
prices:
  switch/10g: 1250.50
sites:
- name: Main
  host_release: unknown
  growth_percent: 20
  adopted:
    host_release: 2025
    shared_storage: {s2d: yes}
- name: 工場
  host_release: 2025
  adopted:
    shared_storage: {s2d: yes}
links:
- between: [Main, 工場]
  replica_mbps: 500
workloads:
- name: Orders
  site: Main
  product: sql-server
  tier: Gold
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,purpose,group,hypervisor,load_percent,load_kind,iops,iops_kind
    ORD01,8,64,900,410.5,"Orders, invoices",Sales,other,37.5,percentile,1200,peak
- name: Line
  site: 工場
  product: file-server
  survive: {isolation: yes}
  machines: |
    name,processors,memory_gb,disk_gb
    LINE01,2,8,200
left_out: |
  name,processors,memory_gb,disk_gb,reason,site,workload,product,tier,remark,purpose
  FAX01,1,2,40,retired,Main,Fax,file-server,Gold,3月に廃止,Fax gateway
signed:
- name: 1.0
  date: 2026-12-28
  signer: Sato
  assessed: |
    overall: at-risk
    host-loss/survival//Line, 工場-1: met achieved=120..360
    isolation/survival//Line, 工場-1: at-risk achieved=0..inf
    host-loss/rto//Orders, Main-1: met required=900 achieved=120..360
    site-loss/rto//Orders, Main-1: met required=14400 achieved=900..3600
    site-loss/rpo//Orders, Main-1: met required=900 achieved=300..600
    normal-operation/memory//Main-1: met required=77 achieved=224..224
    host-loss/memory//Main-1: met required=77 achieved=112..112
    normal-operation/processors//Main-1: met required=10 achieved=61..61
    host-loss/processors//Main-1: met required=10 achieved=30..30
    normal-operation/disk//Main-1: met required=641 achieved=2682..2682
    normal-operation/memory//工場-1: met required=8 achieved=224..224
    host-loss/memory//工場-1: met required=8 achieved=112..112
    site-loss/memory//工場-1: met required=85 achieved=224..224
    normal-operation/processors//工場-1: met required=2 achieved=124..124
    host-loss/processors//工場-1: met required=2 achieved=62..62
    site-loss/processors//工場-1: met required=12 achieved=67..67
    normal-operation/disk//工場-1: met required=841 achieved=2682..2682
    normal-operation/bandwidth//Main-1, Main - 工場: met required=35 achieved=500..500
  ordered: |
    format: 1
    server//1x16c/128gb Main: 2
    drive/flash/1920gb Main: 8
    host-port/10g/ Main: 8
    switch/10g/ Main: 2
    switch-port/10g/ Main: 4
    witness/file-share/ Main: 1
    windows-licence/datacenter/ Main: 32
    sql-licence/standard/sa Main: 8
    server//1x16c/128gb 工場: 2
    drive/flash/1920gb 工場: 8
    host-port/10g/ 工場: 8
    switch/10g/ 工場: 2
    switch-port/10g/ 工場: 4
    witness/usb-share/ 工場: 1
    windows-licence/datacenter/ 工場: 32
  advised: |
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: s2d suitable
    pool_resiliency/site:Main: nested-two-way-mirror recommended
    witness/site:Main: file-share recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: refs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: storage-apart recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: broker suitable
    platform/site:工場: host-cluster recommended
    host_storage/site:工場: s2d suitable
    pool_resiliency/site:工場: nested-two-way-mirror recommended
    witness/site:工場: usb-share recommended
    machine_storage/site:工場: csv recommended
    csv_file_system/site:工場: refs recommended
    placement/site:工場: dynamic recommended
    disk_format/site:工場: vhdx recommended
    network_pattern/site:工場: storage-apart recommended
    network.iscsi-host/site:工場: nothing suitable
    network.iscsi-guest/site:工場: nothing suitable
    replica_broker/site:工場: broker suitable
    pair/workload:Line: nothing+restart-and-live-migration recommended
    second_copy/workload:Line: nothing suitable
    monitoring/workload:Line: heartbeat suitable
    pair/workload:Orders: nothing+restart-and-live-migration recommended
    second_copy/workload:Orders: hyper-v-replica recommended
    replica_interval/workload:Orders: 5-minutes suitable
    replica_authentication/workload:Orders: kerberos suitable
    monitoring/workload:Orders: heartbeat suitable
    device-must-sign/site:工場: warning
    replica-like-asynchronous-mirroring/workload:Orders: warning
    replication-in-the-clear/workload:Orders: warning
    two-nodes-shut-down/site:Main: warning
    two-nodes-shut-down/site:工場: warning
  design: |
    schema: 1
    project: Aoba Foods
    as_of: 2026-12-28
    sizing: {processors: measured, disks: used}
    tiers:
    - name: Gold
      survive: {site: yes}
      tolerated: {outage: 15 min}
      disaster: {loss: 15 min, outage: 4 h}
    prices:
      switch/10g: 1250.50
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 112
      shared_storage: {s2d: yes}
      s2d: {drives: 4, drive_gb: 1920}
      host_cores: 16
      growth_percent: 20
    - name: 工場
      host_release: 2025
      host_count: 2
      host_memory: 112
      shared_storage: {s2d: yes}
      witness: {share: device}
      s2d: {drives: 4, drive_gb: 1920}
      host_cores: 16
    links:
    - between: [Main, 工場]
      replica_mbps: 500
    workloads:
    - name: Orders
      site: Main
      product: sql-server
      tier: Gold
      second_copy: {site: 工場}
      machines: |
        name,processors,memory_gb,disk_gb,used_gb,purpose,group,hypervisor,load_percent,load_kind,iops,iops_kind
        ORD01,8,64,900,410.5,"Orders, invoices",Sales,other,37.5,percentile,1200,peak
    - name: Line
      site: 工場
      product: file-server
      survive: {isolation: yes}
      machines: |
        name,processors,memory_gb,disk_gb
        LINE01,2,8,200
    left_out: |
      name,processors,memory_gb,disk_gb,reason,site,workload,product,tier,remark,purpose
      FAX01,1,2,40,retired,Main,Fax,file-server,Gold,3月に廃止,Fax gateway
