schema: 1
tiers:
- name: Standard
  survive: {site: yes}
  tolerated: {loss: 0, outage: 15 min}
  disaster: {loss: 1 h, outage: 4 h}
sites:
- name: Main
  host_release: 2022
  standing: yes
  host_count: 3
  host_installed_memory: 256
  shared_storage: {fc-san: yes, iscsi: no, shared-sas: no, smb3: no, s2d: no}
  host_cores: 24
  volume_gb: 14000
  daily_change_percent: 3
- name: Recovery
  role: dr
  host_release: unknown
  local_controller: add
links:
- between: [Main, Recovery]
  replica_mbps: 100
workloads:
- name: DC
  site: Main
  product: ad-domain-controller
  instances: 2
  memory: 4
  tier: Standard
  processors: 2
  disk_gb: 80
- name: Apps
  site: Main
  product: other
  instances: 25
  memory: 8
  tier: Standard
  processors: 2
  disk_gb: 100
signed:
- name: Version 1
  date: 2027-01-02
  decided: |
    format: 1
    recovery-site-of-one-host-41eb1857 site:Recovery: open
    unstated-witness-9db116d8 site:Main: open
    unstated-networks-32ef4338 site:Main: open
  concluded: |
    status: met-if
    condition networks Main: assumed-7b508e61
    hosts Main: HV
    hosts Recovery: DR
    vms DC member Main-1: 1 2
    vms DC replica Recovery-1: 1 2
    vms Apps member Main-1: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25
    vms Apps replica Recovery-1: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25
  assessed: |
    overall: met
    host-loss/rto//Apps, Main-1: met required=900 achieved=120..360
    host-loss/rpo//Apps, Main-1: met required=0 achieved=0..0
    site-loss/rto//Apps, Main-1: met required=14400 achieved=900..3600
    site-loss/rpo//Apps, Main-1: met required=3600 achieved=300..600
    host-loss/rto//DC, Main-1: met required=900 achieved=10..60
    host-loss/rpo//DC, Main-1: met required=0 achieved=0..0
    site-loss/rto//DC, Main-1: met required=14400 achieved=10..60
    site-loss/rpo//DC, Main-1: met required=3600 achieved=300..600
    normal-operation/memory//Main-1: met required=208 achieved=696..696
    host-loss/memory//Main-1: met required=208 achieved=464..464
    normal-operation/processors//Main-1: met required=54 achieved=282..282
    host-loss/processors//Main-1: met required=54 achieved=188..188
    normal-operation/disk//Main-1: met required=2660 achieved=14000..14000
    normal-operation/memory//Recovery-1: met required=4 achieved=352..352
    site-loss/memory//Recovery-1: met required=212 achieved=352..352
    normal-operation/processors//Recovery-1: met required=2 achieved=94..94
    site-loss/processors//Recovery-1: met required=56 achieved=94..94
    normal-operation/bandwidth//Main-1, Main - Recovery: met required=31 achieved=100..100
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x24c/384gb Recovery: 1
    host-capacity/local/ Recovery: 5
    host-port/10g/ Recovery: 2
    switch/10g/ Recovery: 1
    switch-port/10g/ Recovery: 2
    new-machine// Recovery: 1
    windows-licence/datacenter/ Recovery: 24
  proposed: |
    format: 1
    design:: replication_encryption
    site:Recovery: host_cores host_count host_memory host_release shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    workload:Apps: second_copy.site
    workload:DC: second_copy.site
  advised: |
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: fc-san suitable
    witness/site:Main: disk recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: ntfs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: separate recommended
    network.guest-service/site:Main: own-network recommended
    network_redundancy.guest-service/site:Main: set recommended
    virtual_switch.guest-service/site:Main: own-switch recommended
    network_role.guest-service/site:Main: absent recommended
    network.management/site:Main: own-network recommended
    network_redundancy.management/site:Main: lbfo-team recommended
    virtual_switch.management/site:Main: no-switch recommended
    network_role.management/site:Main: 3 recommended
    network.csv/site:Main: own-network recommended
    network_redundancy.csv/site:Main: separate-segments recommended
    virtual_switch.csv/site:Main: no-switch recommended
    network_role.csv/site:Main: 1 recommended
    network.live-migration/site:Main: own-network recommended
    network_redundancy.live-migration/site:Main: separate-segments recommended
    virtual_switch.live-migration/site:Main: no-switch recommended
    network_role.live-migration/site:Main: 1 recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    csv_metric/site:Main: automatic recommended
    replica_broker/site:Main: broker suitable
    platform/site:Recovery: standalone suitable
    disk_format/site:Recovery: vhdx recommended
    network_pattern/site:Recovery: converged recommended
    network.iscsi-host/site:Recovery: nothing suitable
    network.iscsi-guest/site:Recovery: nothing suitable
    replica_broker/site:Recovery: nothing suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: hyper-v-replica recommended
    replica_interval/workload:Apps: 5-minutes suitable
    replica_authentication/workload:Apps: certificate suitable
    monitoring/workload:Apps: heartbeat suitable
    pair/workload:DC: nothing+restart-and-live-migration recommended
    second_copy/workload:DC: hyper-v-replica recommended
    replica_interval/workload:DC: 5-minutes suitable
    replica_authentication/workload:DC: certificate suitable
    monitoring/workload:DC: heartbeat suitable
    recovery-site-of-one-host/workload:Apps: warning
    recovery-site-of-one-host/workload:DC: warning
  design: |
    schema: 1
    replication_encryption: yes
    tiers:
    - name: Standard
      survive: {site: yes}
      tolerated: {loss: 0, outage: 15 min}
      disaster: {loss: 1 h, outage: 4 h}
    sites:
    - name: Main
      host_release: 2022
      standing: yes
      host_count: 3
      host_installed_memory: 256
      shared_storage: {fc-san: yes, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      host_cores: 24
      volume_gb: 14000
      daily_change_percent: 3
    - name: Recovery
      role: dr
      host_release: 2025
      host_count: 1
      host_memory: 352
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      local_controller: add
      host_cores: 24
    links:
    - between: [Main, Recovery]
      replica_mbps: 100
    workloads:
    - name: DC
      site: Main
      product: ad-domain-controller
      instances: 2
      memory: 4
      tier: Standard
      second_copy: {site: Recovery}
      processors: 2
      disk_gb: 80
    - name: Apps
      site: Main
      product: other
      instances: 25
      memory: 8
      tier: Standard
      second_copy: {site: Recovery}
      processors: 2
      disk_gb: 100
