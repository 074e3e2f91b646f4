schema: 1
as_of: 2026-12-30
sites:
  - {name: A, host_release: 2022, shared_storage: {iscsi: yes}, local_controller: outside}
  - {name: B, role: dr, host_release: 2022, shared_storage: {iscsi: yes}, local_controller: outside}
  - {name: C, role: dr, host_release: 2022, shared_storage: {iscsi: yes}, local_controller: outside}
links:
  - {between: [A, B], replica_mbps: 1000}
  - {between: [B, C], replica_mbps: 1000}
  - {between: [A, C], replica_mbps: 1000}
workloads:
  - {name: Files, site: A, product: file-server, processors: 4, memory: 16, disk_gb: 4000, survive: {site: yes}, second_copy: {site: B, third_place: yes}, wishes: {second_copy: storage-replica}}
