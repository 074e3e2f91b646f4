schema: 1
as_of: 2027-01-01
sites:
- name: Mill
  host_release: 2022
  standing: yes
  host_count: 2
  host_memory: 256
  shared_storage: {iscsi: yes}
  host_cores: 16
  existing: {servers: yes, storage: yes}
- name: Dock
  host_release: 2022
  standing: yes
  host_count: 2
  host_memory: 256
  shared_storage: {iscsi: yes}
  host_cores: 16
  existing: {servers: yes, storage: yes}
workloads:
- name: Stock
  site: Mill
  product: other
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
- name: Crane
  site: Dock
  product: other
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
