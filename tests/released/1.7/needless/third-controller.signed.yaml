schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
workloads:
- name: AD
  site: Main
  product: ad-domain-controller
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
- name: Apps
  site: Main
  product: other
  instances: 4
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
signed:
- name: 1
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/rto//AD, Main-1: met required=900 achieved=10..60
    host-loss/rto//Apps, Main-1: met required=900 achieved=120..360
    normal-operation/memory//Main-1: met required=48 achieved=224..224
    host-loss/memory//Main-1: met required=48 achieved=112..112
    normal-operation/processors//Main-1: met required=12 achieved=124..124
    host-loss/processors//Main-1: met required=12 achieved=62..62
    normal-operation/disk//Main-1: met required=600 achieved=1341..1341
  ordered: |
    format: 1
    server//1x16c/128gb Main: 2
    drive/flash/960gb Main: 8
    host-port/10g/ Main: 8
    switch/10g/ Main: 2
    switch-port/10g/ Main: 4
    small-server// Main: 1
    witness/file-share/ Main: 1
    new-machine// Main: 1
    windows-licence/datacenter/ Main: 32
    windows-licence/standard/ Main: 16
  proposed: |
    format: 1
    site:Main: host_cores host_count host_memory local_controller s2d.drive_gb s2d.drives shared_storage.s2d
    workload:AD: deployment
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
    second_copy/workload:AD: application recommended
    monitoring/workload:AD: heartbeat suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: nothing suitable
    monitoring/workload:Apps: heartbeat suitable
    two-nodes-shut-down/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 112
      shared_storage: {s2d: yes}
      local_controller: server
      s2d: {drives: 4, drive_gb: 960}
      host_cores: 16
    workloads:
    - name: AD
      site: Main
      product: ad-domain-controller
      deployment: multi-master
      memory: 8
      tolerated: {outage: 15 min}
      processors: 2
      disk_gb: 100
    - name: Apps
      site: Main
      product: other
      instances: 4
      memory: 8
      tolerated: {outage: 15 min}
      processors: 2
      disk_gb: 100
