schema: 1
as_of: 2027-01-03
sites:
- name: Works
  host_release: 2025
  host_count: 3
  shared_storage: {iscsi: yes}
- name: Reserve
  role: dr
  host_release: 2025
  host_count: 2
  shared_storage: {iscsi: yes}
  local_controller: outside
links:
- between: [Works, Reserve]
  round_trip: up-to-5
workloads:
- name: Ledger
  site: Works
  product: other
  memory: 64
  disaster: {loss: 0, outage: 2 h}
  processors: 8
  disk_gb: 2000
  second_copy: {changed_gb: 60}
signed:
- name: 1.0
  date: 2027-01-03
  decided: |
    format: 1
  concluded: |
    status: met
    hosts Works: HV
    hosts Reserve: DR
    vms Ledger member Works-1: 1
    vms Ledger replica Reserve-1: 1
  assessed: |
    overall: met
    host-loss/survival//Ledger, Works-1: met achieved=120..360
    site-loss/rto//Ledger, Works-1: met required=7200 achieved=900..3600
    site-loss/rpo//Ledger, Works-1: met required=0 achieved=0..0
    normal-operation/memory//Works-1: met required=64 achieved=336..336
    host-loss/memory//Works-1: met required=64 achieved=224..224
    normal-operation/processors//Works-1: met required=8 achieved=186..186
    host-loss/processors//Works-1: met required=8 achieved=124..124
    site-loss/memory//Reserve-1: met required=64 achieved=224..224
    site-loss/processors//Reserve-1: met required=8 achieved=124..124
    normal-operation/bandwidth//Works-1, Reserve - Works: met required=24 achieved=30..30
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x16c/128gb Works: 3
    storage-system/iscsi/ Works: 1
    array-capacity/iscsi/ Works: 4
    host-port/10g/ Works: 12
    switch/10g/ Works: 2
    switch-port/10g/ Works: 16
    witness/disk/ Works: 1
    line// Works: 30
    windows-licence/datacenter/ Works: 48
    server//1x16c/128gb Reserve: 2
    storage-system/iscsi/ Reserve: 1
    array-capacity/iscsi/ Reserve: 4
    host-port/10g/ Reserve: 8
    switch/10g/ Reserve: 2
    switch-port/10g/ Reserve: 12
    witness/disk/ Reserve: 1
    windows-licence/datacenter/ Reserve: 32
  proposed: |
    format: 1
    design:: replication_encryption
    site:Reserve: host_cores host_memory
    site:Works: host_cores host_memory
    workload:Ledger: second_copy.site survive.site
  advised: |
    platform/site:Reserve: host-cluster recommended
    host_storage/site:Reserve: iscsi suitable
    witness/site:Reserve: disk recommended
    machine_storage/site:Reserve: csv recommended
    csv_file_system/site:Reserve: ntfs recommended
    placement/site:Reserve: dynamic recommended
    disk_format/site:Reserve: vhdx recommended
    network_pattern/site:Reserve: converged recommended
    network.iscsi-host/site:Reserve: own-network recommended
    network_redundancy.iscsi-host/site:Reserve: mpio recommended
    virtual_switch.iscsi-host/site:Reserve: no-switch recommended
    network_role.iscsi-host/site:Reserve: 0 recommended
    network.iscsi-guest/site:Reserve: nothing suitable
    replica_broker/site:Reserve: nothing suitable
    platform/site:Works: host-cluster recommended
    host_storage/site:Works: iscsi suitable
    witness/site:Works: disk recommended
    machine_storage/site:Works: csv recommended
    csv_file_system/site:Works: ntfs recommended
    placement/site:Works: dynamic recommended
    disk_format/site:Works: vhdx recommended
    network_pattern/site:Works: converged recommended
    network.iscsi-host/site:Works: own-network recommended
    network_redundancy.iscsi-host/site:Works: mpio recommended
    virtual_switch.iscsi-host/site:Works: no-switch recommended
    network_role.iscsi-host/site:Works: 0 recommended
    network.iscsi-guest/site:Works: nothing suitable
    replica_broker/site:Works: nothing suitable
    pair/workload:Ledger: nothing+restart-and-live-migration recommended
    second_copy/workload:Ledger: storage-replica suitable
    monitoring/workload:Ledger: heartbeat suitable
    two-nodes-shut-down/site:Reserve: warning
  design: |
    schema: 1
    as_of: 2027-01-03
    replication_encryption: yes
    sites:
    - name: Works
      host_release: 2025
      host_count: 3
      host_memory: 112
      shared_storage: {iscsi: yes}
      host_cores: 16
    - name: Reserve
      role: dr
      host_release: 2025
      host_count: 2
      host_memory: 112
      shared_storage: {iscsi: yes}
      local_controller: outside
      host_cores: 16
    links:
    - between: [Works, Reserve]
      round_trip: up-to-5
    workloads:
    - name: Ledger
      site: Works
      product: other
      memory: 64
      survive: {site: yes}
      disaster: {loss: 0, outage: 2 h}
      second_copy: {site: Reserve, changed_gb: 60}
      processors: 8
      disk_gb: 2000
