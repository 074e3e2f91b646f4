schema: 1
project: Works with an existing cluster and a small recovery site
as_of: 2027-01-03
sites:
- name: Plant
  host_release: 2022
  standing: yes
  host_count: 3
  host_memory: 192
  shared_storage: {iscsi: yes}
  host_cores: 24
- name: Store
  role: dr
  host_release: 2022
  standing: yes
  host_count: 1
  host_memory: 128
  host_cores: 16
links:
- between: [Plant, Store]
  replica_mbps: 30
workloads:
- name: AD
  site: Plant
  product: ad-domain-controller
  memory: 8
  survive: {site: yes}
  disaster: {loss: 1 h, outage: 1 h}
  processors: 2
  disk_gb: 80
- name: ERP DB
  site: Plant
  product: sql-server
  sql_edition: standard
  memory: 64
  survive: {site: yes}
  tolerated: {loss: 0, outage: 2 min}
  disaster: {loss: 5 min, outage: 1 h}
  processors: 8
  disk_gb: 900
- name: ERP
  site: Plant
  product: other
  instances: 2
  memory: 24
  survive: {site: yes}
  tolerated: {outage: 10 min}
  disaster: {loss: 15 min, outage: 2 h}
  processors: 4
  disk_gb: 150
  depends_on: ERP DB
- name: MES DB
  site: Plant
  product: sql-server
  memory: 48
  survive: {site: yes}
  tolerated: {loss: 0, outage: 1 min}
  disaster: {loss: 1 min, outage: 30 min}
  processors: 8
  disk_gb: 500
- name: MES
  site: Plant
  product: other
  memory: 16
  survive: {site: yes}
  tolerated: {outage: 3 min}
  disaster: {loss: 1 h, outage: 1 h}
  processors: 4
  disk_gb: 120
  depends_on: MES DB
- name: Files
  site: Plant
  product: file-server
  memory: 16
  survive: {site: yes}
  tolerated: {outage: 5 min}
  disaster: {loss: 15 min, outage: 4 h}
  processors: 4
  disk_gb: 5000
- name: Drawings
  site: Plant
  product: file-server
  memory: 16
  survive: {site: yes}
  tolerated: {outage: 30 min}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 4
  disk_gb: 3000
- name: Portal
  site: Plant
  product: web-server
  memory: 8
  survive: {site: yes}
  tolerated: {outage: 1 min}
  disaster: {outage: 1 h}
  processors: 2
  disk_gb: 80
  depends_on: ERP DB
- name: Licences
  site: Plant
  product: other
  usb_device: yes
  memory: 4
  tolerated: {outage: 30 min}
  processors: 2
  disk_gb: 60
- name: Labels
  site: Plant
  product: other
  memory: 8
  tolerated: {outage: 2 min}
  processors: 2
  disk_gb: 80
- name: Quality
  site: Plant
  product: other
  memory: 16
  survive: {site: yes}
  tolerated: {outage: 1 h}
  disaster: {loss: 4 h, outage: 1 d}
  processors: 4
  disk_gb: 300
- name: Time clock
  site: Plant
  product: other
  memory: 4
  tolerated: {outage: 4 h}
  processors: 2
  disk_gb: 60
- name: Reports
  site: Plant
  product: other
  memory: 32
  tolerated: {outage: 8 h}
  processors: 4
  disk_gb: 400
  depends_on: ERP DB
- name: Tools
  site: Plant
  product: other
  instances: 6
  memory: 8
  processors: 2
  disk_gb: 100
- name: Small 15
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 15 h}
  processors: 1
  disk_gb: 25
- name: Small 16
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 16 h}
  processors: 1
  disk_gb: 26
- name: Small 17
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 17 h}
  processors: 1
  disk_gb: 27
- name: Small 18
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 18 h}
  processors: 1
  disk_gb: 28
- name: Small 19
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 19 h}
  processors: 1
  disk_gb: 29
- name: Small 20
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 20 h}
  processors: 1
  disk_gb: 30
- name: Small 21
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 21 h}
  processors: 1
  disk_gb: 31
