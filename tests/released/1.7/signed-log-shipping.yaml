schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
- name: Far
  role: dr
  host_release: 2025
workloads:
- name: DB
  site: Main
  product: sql-server
  memory: 32
  tolerated: {outage: 2 min}
  disaster: {loss: 1 h, outage: 4 h}
  restore: {loss: 1 d, outage: 1 d}
  processors: 4
  disk_gb: 2000
signed:
- name: 1.0
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/rto//DB, Main-1: met required=120 achieved=10..60
    site-loss/rto//DB, Main-1: met required=14400 achieved=900..3600
    site-loss/rpo//DB, Main-1: met required=3600 achieved=60..900
    normal-operation/memory//Main-1: met required=64 achieved=104..104
    normal-operation/processors//Main-1: met required=8 achieved=124..124
    normal-operation/memory//Far-1: met required=32 achieved=52..52
    normal-operation/processors//Far-1: met required=4 achieved=62..62
    normal-operation/bandwidth//Main-1, Far - Main: met required=78 achieved=78..78
    corruption/rto//DB, Main-1: met required=86400 achieved=43850..46550
    corruption/rpo//DB, Main-1: met required=86400 achieved=86400..86400
    corruption/isolated-backup//DB, Main-1: met
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x16c/64gb Main: 2
    host-capacity/local/ Main: 7
    host-port/10g/ Main: 4
    switch/10g/ Main: 2
    switch-port/10g/ Main: 4
    switch-port/1g/ Main: 2
    small-server// Main: 1
    witness/file-share/ Main: 1
    line// Main: 91
    backup-store// Main: 8
    new-machine// Main: 1
    windows-licence/standard/ Main: 48
    sql-licence/standard/sa Main: 4
    server//1x16c/64gb Far: 1
    host-capacity/local/ Far: 4
    host-port/10g/ Far: 2
    switch/10g/ Far: 1
    switch-port/10g/ Far: 2
    backup-capacity// Far: 3
    new-machine// Far: 1
    windows-licence/standard/ Far: 16
  proposed: |
    format: 1
    design:: replication_encryption
    site:Far: host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    site:Main: existing.witness_device host_cores host_count host_memory offsite.new_store shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    workload:DB: deployment second_copy.site sql_edition survive.site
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
    pair/workload:DB: application+nothing recommended
    second_copy/workload:DB: log-shipping suitable
    backup-breaks-log-shipping/workload:DB: warning
    moves-need-delegation/site:Main: warning
    recovery-site-of-one-host/workload:DB: warning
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
      host_cores: 16
      offsite: {new_store: second-site}
      existing: {witness_device: no}
    - name: Far
      role: dr
      host_release: 2025
      host_count: 1
      host_memory: 52
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      host_cores: 16
    workloads:
    - name: DB
      site: Main
      product: sql-server
      sql_edition: standard
      deployment: ag
      memory: 32
      survive: {site: yes}
      tolerated: {outage: 2 min}
      disaster: {loss: 1 h, outage: 4 h}
      second_copy: {site: Far}
      restore: {loss: 1 d, outage: 1 d}
      processors: 4
      disk_gb: 2000
