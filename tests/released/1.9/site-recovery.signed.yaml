schema: 1
as_of: 2027-01-03
sites:
- name: Main
  host_release: 2025
  offsite: {azure: yes}
workloads:
- name: AD
  site: Main
  product: ad-domain-controller
  instances: 2
  memory: 4
  tolerated: {outage: 15 min}
  disaster: {loss: 1 h, outage: 4 h}
  processors: 2
  disk_gb: 80
- name: Apps
  site: Main
  product: other
  instances: 4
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
    all-controllers-inside-90ca67d7 site:Main: open
    unstated-azure-controller-bf80e626 site:Main workload:AD: open
  concluded: |
    status: met-if
    condition azure-controller Main: assumed-fdccdeed
    hosts Main: HV
    vms AD member Main-1: 1 2
    vms Apps member Main-1: 1 2 3 4
  assessed: |
    overall: met
    host-loss/rto//AD, Main-1: met required=900 achieved=10..60
    site-loss/rto//AD, Main-1: met required=14400 achieved=900..7200
    site-loss/rpo//AD, Main-1: met required=3600 achieved=300..600
    host-loss/rto//Apps, Main-1: met required=900 achieved=120..360
    site-loss/rto//Apps, Main-1: met required=14400 achieved=900..7200
    site-loss/rpo//Apps, Main-1: met required=3600 achieved=300..600
    normal-operation/memory//Main-1: met required=40 achieved=104..104
    host-loss/memory//Main-1: met required=40 achieved=52..52
    normal-operation/processors//Main-1: met required=12 achieved=124..124
    host-loss/processors//Main-1: met required=12 achieved=62..62
    normal-operation/disk//Main-1: met required=760 achieved=1341..1341
    normal-operation/bandwidth//Main-1: met required=23 achieved=30..30
  ordered: |
    format: 1
    server//1x16c/64gb Main: 2
    drive/flash/960gb Main: 8
    host-port/10g/ Main: 8
    switch/10g/ Main: 2
    switch-port/10g/ Main: 4
    switch-port/1g/ Main: 2
    small-server// Main: 1
    witness/file-share/ Main: 1
    line// Main: 30
    azure-instance// Main: 6
    azure-capacity// Main: 1
    windows-licence/datacenter/ Main: 32
    windows-licence/standard/ Main: 16
  proposed: |
    format: 1
    site:Main: host_cores host_count host_memory local_controller offsite.new_line s2d.drive_gb s2d.drives shared_storage.s2d
    workload:AD: deployment survive.site
    workload:Apps: survive.site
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
    replica_broker/site:Main: nothing suitable
    pair/workload:AD: application+restart-and-live-migration recommended
    second_copy/workload:AD: azure-site-recovery suitable
    monitoring/workload:AD: heartbeat suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: azure-site-recovery suitable
    monitoring/workload:Apps: heartbeat suitable
    two-nodes-shut-down/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-03
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {s2d: yes}
      local_controller: server
      s2d: {drives: 4, drive_gb: 960}
      host_cores: 16
      offsite: {azure: yes, new_line: yes}
    workloads:
    - name: AD
      site: Main
      product: ad-domain-controller
      deployment: multi-master
      instances: 2
      memory: 4
      survive: {site: yes}
      tolerated: {outage: 15 min}
      disaster: {loss: 1 h, outage: 4 h}
      processors: 2
      disk_gb: 80
    - name: Apps
      site: Main
      product: other
      instances: 4
      memory: 8
      survive: {site: yes}
      tolerated: {outage: 15 min}
      disaster: {loss: 1 h, outage: 4 h}
      processors: 2
      disk_gb: 150
