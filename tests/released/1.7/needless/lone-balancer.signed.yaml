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
  instances: 2
  memory: 8
  survive: {site: yes}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
- name: Mail
  site: Main
  product: exchange
  deployment: dag
  instances: 2
  memory: 8
  survive: {site: yes}
  disaster: {loss: 1 h, outage: 8 h}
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
    host-loss/survival//Mail, Main-1: met achieved=10..60
    site-loss/rto//Mail, Main-1: met required=28800 achieved=900..3600
    site-loss/rpo//Mail, Main-1: met required=3600 achieved=5..300
    normal-operation/memory//Main-1: met required=32 achieved=104..104
    host-loss/memory//Main-1: met required=32 achieved=52..52
    normal-operation/processors//Main-1: met required=8 achieved=60..60
    host-loss/processors//Main-1: met required=8 achieved=30..30
    normal-operation/disk//Main-1: met required=400 achieved=1341..1341
    normal-operation/memory//Far-1: met required=16 achieved=52..52
    normal-operation/processors//Far-1: met required=4 achieved=30..30
    normal-operation/bandwidth//Main-1, Far - Main: met required=8 achieved=500..500
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x16c/64gb Main: 2
    drive/flash/960gb Main: 8
    host-port/10g/ Main: 8
    switch/10g/ Main: 2
    switch-port/10g/ Main: 4
    load-balancer// Main: 2
    small-server// Main: 1
    witness/file-share/ Main: 2
    windows-licence/datacenter/ Main: 32
    windows-licence/standard/ Main: 16
    server//1x16c/64gb Far: 1
    host-capacity/local/ Far: 1
    host-port/1g/ Far: 2
    switch/1g/ Far: 1
    switch-port/1g/ Far: 2
    load-balancer// Far: 1
    small-server// Far: 1
    witness/alternate-share/ Far: 1
    new-machine// Far: 2
    windows-licence/standard/ Far: 32
  proposed: |
    format: 1
    design:: replication_encryption
    site:Far: adapters_speed existing.witness_device host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    site:Main: existing.witness_device host_cores host_count host_memory s2d.drive_gb s2d.drives shared_storage.s2d
    workload:AD: deployment second_copy.site
    workload:Mail: second_copy.site
  advised: |
    platform/site:Far: standalone suitable
    disk_format/site:Far: vhdx recommended
    network_pattern/site:Far: converged recommended
    network.iscsi-host/site:Far: nothing suitable
    network.iscsi-guest/site:Far: nothing suitable
    replica_broker/site:Far: nothing suitable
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
    pair/workload:Mail: application+restart-and-live-migration recommended
    second_copy/workload:Mail: application recommended
    monitoring/workload:Mail: heartbeat suitable
    recovery-site-of-one-host/workload:AD: warning
    recovery-site-of-one-host/workload:Mail: warning
    state-would-be-saved/workload:Mail: warning
    two-nodes-shut-down/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    replication_encryption: yes
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {s2d: yes}
      s2d: {drives: 4, drive_gb: 960}
      host_cores: 16
      existing: {witness_device: no}
    - name: Far
      role: dr
      host_release: 2025
      host_count: 1
      host_memory: 52
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      adapters_speed: below-10
      host_cores: 16
      existing: {witness_device: no}
    links:
    - between: [Main, Far]
      replica_mbps: 500
    workloads:
    - name: AD
      site: Main
      product: ad-domain-controller
      deployment: multi-master
      instances: 2
      memory: 8
      survive: {site: yes}
      disaster: {loss: 1 h, outage: 8 h}
      second_copy: {site: Far}
      processors: 2
      disk_gb: 100
    - name: Mail
      site: Main
      product: exchange
      deployment: dag
      instances: 2
      memory: 8
      survive: {site: yes}
      disaster: {loss: 1 h, outage: 8 h}
      second_copy: {site: Far}
      processors: 2
      disk_gb: 100
