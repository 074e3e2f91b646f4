schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
workloads:
- name: DB
  site: Main
  product: sql-server
  memory: 8
  tolerated: {outage: 2 min}
  processors: 2
  disk_gb: 100
