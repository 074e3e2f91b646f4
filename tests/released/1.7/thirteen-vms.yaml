schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
workloads:
- name: Directory
  site: Main
  product: ad-domain-controller
  instances: 2
  memory: 4
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 80
- name: Files
  site: Main
  product: file-server
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 1500
- name: Database
  site: Main
  product: sql-server
  sql_edition: standard
  memory: 16
  tolerated: {outage: 15 min}
  processors: 4
  disk_gb: 300
- name: Applications
  site: Main
  product: other
  instances: 9
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
