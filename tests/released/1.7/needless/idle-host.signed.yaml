schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
- name: Far
  role: dr
  host_release: 2025
links:
- between: [Main, Far]
  replica_mbps: 500
workloads:
- name: AD
  site: Main
  product: ad-domain-controller
  memory: 8
  survive: {site: yes}
  tolerated: {outage: 8 h}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
- name: Apps
  site: Main
  product: other
  instances: 3
  memory: 8
  survive: {site: yes}
  tolerated: {outage: 8 h}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
signed:
- name: 1
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/rto//AD, Main-1: met required=28800 achieved=10..60
    site-loss/rto//AD, Main-1: met required=28800 achieved=10..60
    site-loss/rpo//AD, Main-1: met required=3600 achieved=60..900
    host-loss/rto//Apps, Main-1: met required=28800 achieved=900..3600
    site-loss/rto//Apps, Main-1: met required=28800 achieved=900..3600
    site-loss/rpo//Apps, Main-1: met required=3600 achieved=300..600
    normal-operation/memory//Main-1: met required=32 achieved=104..104
    normal-operation/processors//Main-1: met required=8 achieved=124..124
    normal-operation/memory//Far-1: met required=8 achieved=52..52
    site-loss/memory//Far-1: met required=32 achieved=52..52
    normal-operation/processors//Far-1: met required=2 achieved=62..62
    site-loss/processors//Far-1: met required=8 achieved=62..62
    normal-operation/bandwidth//Main-1, Far - Main: met required=16 achieved=500..500
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x16c/64gb Main: 2
    host-capacity/local/ Main: 1
    host-port/1g/ Main: 4
    switch/1g/ Main: 1
    switch-port/1g/ Main: 4
    windows-licence/standard/ Main: 32
    server//1x16c/64gb Far: 1
    host-capacity/local/ Far: 1
    host-port/1g/ Far: 2
    switch/1g/ Far: 1
    switch-port/1g/ Far: 2
    new-machine// Far: 1
    windows-licence/standard/ Far: 32
  proposed: |
    format: 1
    design:: replication_encryption
    site:Far: adapters_speed host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    site:Main: adapters_speed host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3 switches
    workload:AD: deployment instances second_copy.site
    workload:Apps: second_copy.site
  advised: |
    platform/site:Far: standalone suitable
    disk_format/site:Far: vhdx recommended
    network_pattern/site:Far: converged recommended
    network.iscsi-host/site:Far: nothing suitable
    network.iscsi-guest/site:Far: nothing suitable
    replica_broker/site:Far: nothing suitable
    platform/site:Main: standalone suitable
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: converged recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: nothing suitable
    pair/workload:AD: application+nothing recommended
    second_copy/workload:AD: application recommended
    pair/workload:Apps: nothing+nothing suitable
    second_copy/workload:Apps: hyper-v-replica recommended
    replica_interval/workload:Apps: 5-minutes suitable
    replica_authentication/workload:Apps: certificate suitable
    host-failure-switched-by-hand/workload:Apps: warning
    moves-need-delegation/site:Main: warning
    recovery-site-of-one-host/workload:AD: warning
    recovery-site-of-one-host/workload:Apps: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    replication_encryption: yes
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      adapters_speed: below-10
      switches: 1
      host_cores: 16
    - name: Far
      role: dr
      host_release: 2025
      host_count: 1
      host_memory: 52
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      adapters_speed: below-10
      host_cores: 16
    links:
    - between: [Main, Far]
      replica_mbps: 500
    workloads:
    - name: AD
      site: Main
      product: ad-domain-controller
      deployment: multi-master
      instances: 1
      memory: 8
      survive: {site: yes}
      tolerated: {outage: 8 h}
      disaster: {loss: 1 h, outage: 8 h}
      second_copy: {site: Far}
      processors: 2
      disk_gb: 100
    - name: Apps
      site: Main
      product: other
      instances: 3
      memory: 8
      survive: {site: yes}
      tolerated: {outage: 8 h}
      disaster: {loss: 1 h, outage: 8 h}
      second_copy: {site: Far}
      processors: 2
      disk_gb: 100
