schema: 1
project: Existing factory with a small DR room
as_of: 2027-01-03
decisions:
  missed-2b1177d6:
    answer: declined
    subject: 'At risk for WAN link from Plant to Depot: bandwidth'
    choice: accept
  missed-94bc6a14:
    answer: declined
    subject: 'Not met for Plant: memory when a host fails'
    choice: accept
tiers:
- name: Gold
  survive: {site: yes}
  tolerated: {loss: 0, outage: 2 min}
  disaster: {loss: 5 min, outage: 1 h}
- name: Silver
  survive: {site: yes}
  tolerated: {outage: 15 min}
  disaster: {loss: 15 min, outage: 4 h}
- name: Bronze
  survive: {site: no}
  tolerated: {outage: 4 h}
sites:
- name: Plant
  host_release: 2022
  standing: yes
  host_count: 3
  host_memory: 128
  shared_storage: {iscsi: yes}
  host_cores: 16
  volume_gb: 8000
- name: Depot
  role: dr
  host_release: 2022
  standing: yes
  host_count: 1
  host_memory: 96
  host_cores: 12
  volume_gb: 4000
links:
- between: [Plant, Depot]
  replica_mbps: 20
workloads:
- name: AD
  site: Plant
  product: ad-domain-controller
  instances: 2
  memory: 8
  tier: Silver
  processors: 2
  disk_gb: 100
- name: ERP DB
  site: Plant
  product: sql-server
  sql_edition: standard
  deployment: standalone
  memory: 64
  tier: Gold
  processors: 8
  disk_gb: 1000
- name: ERP App
  site: Plant
  product: other
  instances: 2
  memory: 24
  tier: Silver
  processors: 4
  disk_gb: 200
  depends_on: ERP DB
- name: Files
  site: Plant
  product: file-server
  deployment: standalone
  memory: 16
  tier: Silver
  processors: 4
  disk_gb: 3000
- name: MES
  site: Plant
  product: other
  instances: 1
  memory: 32
  tier: Gold
  processors: 8
  disk_gb: 400
- name: Print
  site: Plant
  product: print-server
  memory: 4
  tier: Bronze
  processors: 2
  disk_gb: 100
- name: Intranet
  site: Plant
  product: other
  stateful: no
  instances: 2
  memory: 8
  tier: Silver
  processors: 2
  disk_gb: 100
- name: Tools
  site: Plant
  product: other
  instances: 10
  memory: 12
  tier: Bronze
  processors: 2
  disk_gb: 120
