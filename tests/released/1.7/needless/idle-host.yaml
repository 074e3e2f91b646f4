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
  memory: 8
  survive: {site: yes}
  tolerated: {outage: 8 h}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
- name: Apps
  site: Main
  product: other
  instances: 3
  memory: 8
  survive: {site: yes}
  tolerated: {outage: 8 h}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
