schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
  host_count: 1
- name: DR
  role: dr
  host_release: 2025
links:
- between: [Main, DR]
  replica_mbps: 100
workloads:
- name: Key
  site: Main
  product: other
  instances: 2
  memory: 8
  survive: {site: yes}
  disaster: {loss: 1 h, outage: 4 h}
  processors: 2
  disk_gb: 100
- name: Rest
  site: Main
  product: other
  instances: 18
  memory: 8
  survive: {host: no}
  processors: 2
  disk_gb: 100
