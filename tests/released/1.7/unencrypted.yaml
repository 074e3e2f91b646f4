schema: 1
project: Joinery with a warehouse
as_of: 2027-01-01
replication_encryption: no
tiers:
- name: Core
  survive: {site: yes, corruption: yes}
  tolerated: {outage: 15 min}
  disaster: {loss: 15 min, outage: 4 h}
  restore: {loss: 1 d, outage: 8 h, back_to: 30 d}
- name: Rest
  tolerated: {outage: 4 h}
  survive: {corruption: yes}
  restore: {loss: 1 d, outage: 1 d, back_to: 30 d}
sites:
- name: Works
  host_release: 2025
  growth_percent: 20
- name: Warehouse
  role: dr
  host_release: 2025
links:
- between: [Works, Warehouse]
  replica_mbps: 100
workloads:
- name: AD
  site: Works
  product: ad-domain-controller
  instances: 2
  memory: 4
  tier: Core
  processors: 2
  disk_gb: 80
- name: ERP DB
  site: Works
  product: sql-server
  memory: 32
  tier: Core
  processors: 4
  disk_gb: 400
- name: ERP
  site: Works
  product: other
  memory: 16
  tier: Core
  processors: 4
  disk_gb: 120
  depends_on: ERP DB
- name: Drawings
  site: Works
  product: file-server
  memory: 8
  tier: Rest
  processors: 2
  disk_gb: 2500
- name: Print
  site: Works
  product: print-server
  memory: 4
  tier: Rest
  processors: 2
  disk_gb: 80
- name: Tools
  site: Works
  product: other
  instances: 5
  memory: 6
  tier: Rest
  processors: 2
  disk_gb: 100
