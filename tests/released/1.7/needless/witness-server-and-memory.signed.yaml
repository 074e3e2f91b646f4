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
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
- name: Key
  site: Main
  product: other
  memory: 8
  survive: {site: yes}
  tolerated: {outage: 15 min}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
- name: Apps
  site: Main
  product: other
  instances: 14
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
signed:
- name: 1
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/survival//AD, Main-1: met achieved=10..60
    site-loss/rto//AD, Main-1: met required=28800 achieved=10..60
    site-loss/rpo//AD, Main-1: met required=3600 achieved=60..900
    host-loss/rto//Apps, Main-1: met required=900 achieved=120..360
    host-loss/rto//Key, Main-1: met required=900 achieved=120..360
    site-loss/rto//Key, Main-1: met required=28800 achieved=900..3600
    site-loss/rpo//Key, Main-1: met required=3600 achieved=300..600
    normal-operation/memory//Main-1: met required=128 achieved=336..336
    host-loss/memory//Main-1: met required=128 achieved=224..224
    normal-operation/processors//Main-1: met required=32 achieved=186..186
    host-loss/processors//Main-1: met required=32 achieved=124..124
    normal-operation/disk//Main-1: met required=1600 achieved=2682..2682
    normal-operation/memory//Far-1: met required=8 achieved=112..112
    site-loss/memory//Far-1: met required=16 achieved=112..112
    normal-operation/processors//Far-1: met required=2 achieved=62..62
    site-loss/processors//Far-1: met required=4 achieved=62..62
    normal-operation/bandwidth//Main-1, Far - Main: met required=8 achieved=500..500
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x16c/128gb Main: 3
    drive/flash/960gb Main: 12
    host-port/10g/ Main: 12
    switch/10g/ Main: 2
    switch-port/10g/ Main: 12
    small-server// Main: 1
    witness/file-share/ Main: 1
    windows-licence/datacenter/ Main: 48
    windows-licence/standard/ Main: 16
    server//1x16c/128gb Far: 1
    host-capacity/local/ Far: 1
    host-port/1g/ Far: 2
    switch/1g/ Far: 1
    switch-port/1g/ Far: 2
    new-machine// Far: 1
    windows-licence/standard/ Far: 16
  proposed: |
    format: 1
    design:: replication_encryption
    site:Far: adapters_speed host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    site:Main: existing.witness_device host_cores host_count host_memory s2d.drive_gb s2d.drives shared_storage.s2d
    workload:AD: deployment instances second_copy.site
    workload:Key: second_copy.site
  advised: |
    platform/site:Far: standalone suitable
    disk_format/site:Far: vhdx recommended
    network_pattern/site:Far: converged recommended
    network.iscsi-host/site:Far: nothing suitable
    network.iscsi-guest/site:Far: nothing suitable
    replica_broker/site:Far: nothing suitable
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: s2d suitable
    pool_resiliency/site:Main: three-way-mirror recommended
    witness/site:Main: file-share recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: refs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: storage-apart recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: broker suitable
    pair/workload:AD: application+restart-and-live-migration recommended
    second_copy/workload:AD: application recommended
    monitoring/workload:AD: heartbeat suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: nothing suitable
    monitoring/workload:Apps: heartbeat suitable
    pair/workload:Key: nothing+restart-and-live-migration recommended
    second_copy/workload:Key: hyper-v-replica recommended
    replica_interval/workload:Key: 5-minutes suitable
    replica_authentication/workload:Key: certificate suitable
    monitoring/workload:Key: heartbeat suitable
    recovery-site-of-one-host/workload:AD: warning
    recovery-site-of-one-host/workload:Key: warning
    small-pool/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    replication_encryption: yes
    sites:
    - name: Main
      host_release: 2025
      host_count: 3
      host_memory: 112
      shared_storage: {s2d: yes}
      s2d: {drives: 4, drive_gb: 960}
      host_cores: 16
      existing: {witness_device: no}
    - name: Far
      role: dr
      host_release: 2025
      host_count: 1
      host_memory: 112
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
      disaster: {loss: 1 h, outage: 8 h}
      second_copy: {site: Far}
      processors: 2
      disk_gb: 100
    - name: Key
      site: Main
      product: other
      memory: 8
      survive: {site: yes}
      tolerated: {outage: 15 min}
      disaster: {loss: 1 h, outage: 8 h}
      second_copy: {site: Far}
      processors: 2
      disk_gb: 100
    - name: Apps
      site: Main
      product: other
      instances: 14
      memory: 8
      tolerated: {outage: 15 min}
      processors: 2
      disk_gb: 100
