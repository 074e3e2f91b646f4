schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
  witness: {share: device}
  existing: {witness_device: no}
workloads:
- name: DB
  site: Main
  product: sql-server
  memory: 8
  tolerated: {outage: 2 min}
  processors: 2
  disk_gb: 100
signed:
- name: 1.0
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/rto//DB, Main-1: met required=120 achieved=10..60
    normal-operation/memory//Main-1: met required=16 achieved=104..104
    normal-operation/processors//Main-1: met required=4 achieved=124..124
  ordered: |
    format: 1
    server//1x16c/64gb Main: 2
    host-capacity/local/ Main: 1
    host-port/1g/ Main: 4
    switch/1g/ Main: 2
    switch-port/1g/ Main: 4
    small-server// Main: 1
    witness/file-share/ Main: 1
    new-machine// Main: 1
    windows-licence/standard/ Main: 48
    sql-licence/standard/sa Main: 4
  proposed: |
    format: 1
    site:Main: adapters_speed host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    workload:DB: deployment
  advised: |
    platform/site:Main: standalone suitable
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: converged recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: nothing suitable
    pair/workload:DB: application+nothing recommended
    second_copy/workload:DB: nothing suitable
    moves-need-delegation/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      witness: {share: device}
      adapters_speed: below-10
      host_cores: 16
      existing: {witness_device: no}
    workloads:
    - name: DB
      site: Main
      product: sql-server
      deployment: ag
      memory: 8
      tolerated: {outage: 2 min}
      processors: 2
      disk_gb: 100
