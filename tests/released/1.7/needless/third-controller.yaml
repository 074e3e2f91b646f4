schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
workloads:
- name: AD
  site: Main
  product: ad-domain-controller
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
- name: Apps
  site: Main
  product: other
  instances: 4
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
