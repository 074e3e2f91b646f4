schema: 1
sites:
- {name: Main, host_release: 2025, host_count: 3, host_memory: 256, shared_storage: {iscsi: yes}}
workloads:
- name: App
  site: Main
  product: other
  machines: |
    name,processors,memory_gb,disk_gb
    A1,2,8,100
    A2,2,8,100
signed:
- name: v1
  date: 2026-11-22
  advised: |
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: iscsi suitable
    witness/site:Main: disk recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: ntfs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: converged recommended
    network.iscsi-host/site:Main: own-network recommended
    network_redundancy.iscsi-host/site:Main: mpio recommended
    virtual_switch.iscsi-host/site:Main: no-switch recommended
    network_role.iscsi-host/site:Main: 0 recommended
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: nothing suitable
    pair/workload:App: nothing+restart-and-live-migration recommended
    second_copy/workload:App: nothing suitable
    monitoring/workload:App: heartbeat suitable
  design: |
    schema: 1
    sites:
    - name: Main
      host_release: 2025
      host_count: 3
      host_memory: 256
      shared_storage: {iscsi: yes}
      host_cores: 8
    workloads:
    - name: App
      site: Main
      product: other
