schema: 1
as_of: 2027-01-02
tiers:
- name: All
  tolerated: {outage: 30 min}
  disaster: {loss: 4 h, outage: 1 d}
sites:
- name: Main
  host_release: 2025
  witness: {azure: yes}
  offsite: {azure: yes}
workloads:
- name: DCs
  site: Main
  product: ad-domain-controller
  instances: 2
  memory: 4
  tier: All
  processors: 2
  disk_gb: 80
- name: DHCP
  site: Main
  product: dhcp-server
  memory: 4
  tier: All
  processors: 2
  disk_gb: 60
- name: Apps
  site: Main
  product: other
  instances: 6
  memory: 8
  tier: All
  processors: 2
  disk_gb: 150
signed:
- name: Version 1
  date: 2027-01-02
  decided: |
    format: 1
    missed-02a8cf31 workload:DHCP: open
    all-controllers-inside-eb83384f site:Main: open
  concluded: |
    status: at-risk
    hosts Main: HV
    vms DCs member Main-1: 1 2
    vms Apps member Main-1: 1 2 3 4 5 6
    vms DHCP member Main-1: 1
  assessed: |
    overall: at-risk
    host-loss/rto//Apps, Main-1: met required=1800 achieved=120..360
    site-loss/rto//Apps, Main-1: met required=86400 achieved=900..7200
    site-loss/rpo//Apps, Main-1: met required=14400 achieved=300..600
    host-loss/rto//DCs, Main-1: met required=1800 achieved=10..60
    site-loss/rto//DCs, Main-1: met required=86400 achieved=900..7200
    site-loss/rpo//DCs, Main-1: met required=14400 achieved=300..600
    host-loss/rto//DHCP, Main-1: met required=1800 achieved=120..360
    site-loss/rto//DHCP, Main-1: at-risk required=86400 achieved=900..7200
    site-loss/rpo//DHCP, Main-1: met required=14400 achieved=300..600
    normal-operation/memory//Main-1: met required=60 achieved=224..224
    host-loss/memory//Main-1: met required=60 achieved=112..112
    normal-operation/processors//Main-1: met required=18 achieved=124..124
    host-loss/processors//Main-1: met required=18 achieved=62..62
    normal-operation/disk//Main-1: met required=1120 achieved=2682..2682
    normal-operation/bandwidth//Main-1: met required=44 achieved=50..50
  ordered: |
    format: 1
    server//1x16c/128gb Main: 2
    drive/flash/1920gb Main: 8
    host-port/10g/ Main: 8
    switch/10g/ Main: 2
    switch-port/10g/ Main: 4
    switch-port/1g/ Main: 2
    small-server// Main: 1
    witness/cloud/ Main: 1
    line// Main: 50
    azure-instance// Main: 9
    azure-capacity// Main: 2
    windows-licence/datacenter/ Main: 32
    windows-licence/standard/ Main: 16
  proposed: |
    format: 1
    site:Main: host_cores host_count host_memory local_controller offsite.new_line s2d.drive_gb s2d.drives shared_storage.s2d
    workload:Apps: survive.site
    workload:DCs: deployment survive.site
    workload:DHCP: survive.site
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
    pair/workload:DCs: application+restart-and-live-migration recommended
    second_copy/workload:DCs: azure-site-recovery suitable
    monitoring/workload:DCs: heartbeat suitable
    pair/workload:DHCP: nothing+restart-and-live-migration recommended
    second_copy/workload:DHCP: azure-site-recovery suitable
    monitoring/workload:DHCP: heartbeat suitable
    dhcp-in-azure/workload:DHCP: warning
    two-nodes-shut-down/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-02
    tiers:
    - name: All
      tolerated: {outage: 30 min}
      disaster: {loss: 4 h, outage: 1 d}
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 112
      shared_storage: {s2d: yes}
      witness: {azure: yes}
      local_controller: server
      s2d: {drives: 4, drive_gb: 1920}
      host_cores: 16
      offsite: {azure: yes, new_line: yes}
    workloads:
    - name: DCs
      site: Main
      product: ad-domain-controller
      deployment: multi-master
      instances: 2
      memory: 4
      survive: {site: yes}
      tier: All
      processors: 2
      disk_gb: 80
    - name: DHCP
      site: Main
      product: dhcp-server
      memory: 4
      survive: {site: yes}
      tier: All
      processors: 2
      disk_gb: 60
    - name: Apps
      site: Main
      product: other
      instances: 6
      memory: 8
      survive: {site: yes}
      tier: All
      processors: 2
      disk_gb: 150
