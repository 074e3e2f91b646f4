schema: 1
project: Works
as_of: 2026-12-30
sites:
- name: 本社
  host_release: 2025
  host_count: 2
  shared_storage: {virtual-san: yes}
  virtual_san: {arbiter: outside, memory: 16}
  local_controller: outside
  daily_change_percent: 2
- name: Far
  role: dr
  host_release: 2025
  local_controller: outside
links:
- between: [本社, Far]
  round_trip: more
  replica_mbps: 120
workloads:
- name: Apps
  site: 本社
  product: other
  instances: 3
  memory: 8
  survive: {site: yes}
  disaster: {loss: 4 h, outage: 4 h}
  restore: {loss: 1 d, outage: 8 h, back_to: 30 d}
  wishes: {second_copy: vendor-replication}
  second_copy: {interval: 1 h}
  processors: 2
  disk_gb: 100
- name: Portal
  site: 本社
  product: other
  instances: 2
  memory: 4
  shares_load: yes
  processors: 2
  disk_gb: 60
- name: Web
  site: 本社
  product: other
  machines: |
    name,processors,memory_gb,disk_gb,pair
    web01,2,4,60,web
    web02,2,4,60,web
    batch,2,4,60,
signed:
- name: 1.0
  date: 2026-12-30
  signer: A. Example
  assessed: |
    overall: met
    host-loss/survival//Apps, 本社-1: met achieved=120..360
    site-loss/rto//Apps, 本社-1: met required=14400 achieved=900..3600
    site-loss/rpo//Apps, 本社-1: met required=14400 achieved=3600..7200
    host-loss/survival//Portal, 本社-1: met achieved=120..360
    host-loss/survival//Web, 本社-1: met achieved=120..360
    normal-operation/memory//本社-1: met required=44 achieved=192..192
    host-loss/memory//本社-1: met required=44 achieved=96..96
    normal-operation/processors//本社-1: met required=16 achieved=124..124
    host-loss/processors//本社-1: met required=16 achieved=62..62
    site-loss/memory//Far-1: met required=24 achieved=112..112
    site-loss/processors//Far-1: met required=6 achieved=62..62
    normal-operation/bandwidth//本社-1, Far - 本社: met required=3 achieved=120..120
    corruption/rto//Apps, 本社-1: met required=28800 achieved=7343..10043
    corruption/rpo//Apps, 本社-1: met required=86400 achieved=86400..86400
    corruption/retention//Apps, 本社-1: met required=2592000 achieved=2592000..2592000
    corruption/isolated-backup//Apps, 本社-1: met
  ordered: |
    format: 1
    server//1x16c/128gb 本社: 2
    host-capacity/virtual-san/ 本社: 2
    storage-software// 本社: 2
    replication-software// 本社: 3
    host-port/10g/ 本社: 8
    host-port// 本社: 4
    switch/10g/ 本社: 2
    switch-port/10g/ 本社: 8
    switch-port/1g/ 本社: 2
    witness/disk/ 本社: 1
    arbiter// 本社: 1
    backup-store// 本社: 2
    windows-licence/standard/ 本社: 128
    server//1x16c/128gb Far: 1
    host-capacity/local/ Far: 1
    host-port/10g/ Far: 2
    switch/10g/ Far: 1
    switch-port/10g/ Far: 2
    windows-licence/standard/ Far: 32
  advised: |
    platform/site:Far: standalone suitable
    disk_format/site:Far: vhdx recommended
    network_pattern/site:Far: converged recommended
    network.iscsi-host/site:Far: nothing suitable
    network.iscsi-guest/site:Far: nothing suitable
    replica_broker/site:Far: nothing suitable
    platform/site:本社: host-cluster recommended
    host_storage/site:本社: virtual-san suitable
    witness/site:本社: disk recommended
    machine_storage/site:本社: csv recommended
    csv_file_system/site:本社: ntfs recommended
    placement/site:本社: dynamic recommended
    disk_format/site:本社: vhdx recommended
    network_pattern/site:本社: converged recommended
    network.iscsi-host/site:本社: own-network recommended
    network_redundancy.iscsi-host/site:本社: mpio recommended
    virtual_switch.iscsi-host/site:本社: no-switch recommended
    network_role.iscsi-host/site:本社: 0 recommended
    network.iscsi-guest/site:本社: nothing suitable
    replica_broker/site:本社: nothing suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: vendor-replication suitable
    monitoring/workload:Apps: heartbeat suitable
    pair/workload:Portal: nothing+restart-and-live-migration recommended
    second_copy/workload:Portal: nothing suitable
    monitoring/workload:Portal: heartbeat suitable
    pair/workload:Web: nothing+restart-and-live-migration recommended
    second_copy/workload:Web: nothing suitable
    monitoring/workload:Web: heartbeat suitable
    recovery-site-of-one-host/workload:Apps: warning
    two-nodes-shut-down/site:本社: warning
  design: |
    schema: 1
    project: Works
    as_of: 2026-12-30
    sites:
    - name: 本社
      host_release: 2025
      host_count: 2
      host_memory: 112
      shared_storage: {virtual-san: yes}
      virtual_san: {arbiter: outside, memory: 16}
      local_controller: outside
      host_cores: 16
      daily_change_percent: 2
    - name: Far
      role: dr
      host_release: 2025
      host_count: 1
      host_memory: 112
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      local_controller: outside
      host_cores: 16
    links:
    - between: [本社, Far]
      round_trip: more
      replica_mbps: 120
    workloads:
    - name: Apps
      site: 本社
      product: other
      instances: 3
      memory: 8
      survive: {site: yes}
      disaster: {loss: 4 h, outage: 4 h}
      second_copy: {site: Far, interval: 1 h}
      restore: {loss: 1 d, outage: 8 h, back_to: 30 d}
      wishes: {second_copy: vendor-replication}
      processors: 2
      disk_gb: 100
    - name: Portal
      site: 本社
      product: other
      instances: 2
      memory: 4
      shares_load: yes
      processors: 2
      disk_gb: 60
    - name: Web
      site: 本社
      product: other
      machines: |
        name,processors,memory_gb,disk_gb,pair
        web01,2,4,60,web
        web02,2,4,60,web
        batch,2,4,60,
