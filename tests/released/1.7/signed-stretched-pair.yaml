schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
  shared_storage: {fc-san: yes}
  witness: {two_places: yes, azure: yes}
  places: {replication: storage-replica, round_trip: up-to-1}
workloads:
- name: Apps
  site: Main
  product: other
  instances: 4
  memory: 8
  tolerated: {outage: 30 min}
  disaster: {loss: 0, outage: 1 h}
  processors: 2
  disk_gb: 100
signed:
- name: 1.0
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/rto//Apps, Main-1: met required=1800 achieved=120..360
    site-loss/rto//Apps, Main-1: met required=3600 achieved=120..360
    site-loss/rpo//Apps, Main-1: met required=0 achieved=0..0
    normal-operation/memory//Main-1: met required=32 achieved=104..104
    host-loss/memory//Main-1: met required=32 achieved=52..52
    site-loss/memory//Main-1: met required=32 achieved=52..52
    normal-operation/processors//Main-1: met required=8 achieved=124..124
    host-loss/processors//Main-1: met required=8 achieved=62..62
    site-loss/processors//Main-1: met required=8 achieved=62..62
  ordered: |
    format: 1
    server//1x16c/64gb Main: 2
    storage-system/fc-san/ Main: 2
    array-capacity/fc-san/ Main: 2
    host-port/10g/ Main: 4
    hba-port/fc/ Main: 4
    switch/10g/ Main: 4
    switch/fc/ Main: 4
    switch-port/10g/ Main: 4
    switch-port/fc/ Main: 12
    witness/cloud/ Main: 1
    campus-link// Main: 1
    windows-licence/datacenter/ Main: 32
  proposed: |
    format: 1
    site:Main: host_cores host_count host_memory
    workload:Apps: survive.site
  advised: |
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: fc-san suitable
    witness/site:Main: cloud recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: ntfs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: converged recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: nothing suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: stretched-cluster recommended
    monitoring/workload:Apps: heartbeat suitable
    one-place-of-two/workload:Apps: warning
    two-nodes-shut-down/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {fc-san: yes}
      witness: {two_places: yes, azure: yes}
      places: {replication: storage-replica, round_trip: up-to-1}
      host_cores: 16
    workloads:
    - name: Apps
      site: Main
      product: other
      instances: 4
      memory: 8
      survive: {site: yes}
      tolerated: {outage: 30 min}
      disaster: {loss: 0, outage: 1 h}
      processors: 2
      disk_gb: 100
