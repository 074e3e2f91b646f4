schema: 1
as_of: 2026-12-25
sites:
  - {name: A, host_release: 2022, host_count: 3, host_cores: 32, host_memory: 400, shared_storage: {iscsi: yes}, local_controller: outside}
  - {name: B, role: dr, host_release: 2022, host_count: 1, host_cores: 32, host_memory: 400}
links: [{between: [A, B], replica_mbps: 200}]
workloads:
  - {name: Files, site: A, product: file-server, processors: 4, memory: 16, disk_gb: 1000, disaster: {outage: 4 h, loss: 30 min}, second_copy: {changed_gb: 10}}
