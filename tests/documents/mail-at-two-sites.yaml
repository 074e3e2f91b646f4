schema: 1
sites:
- name: HQ
  host_release: 2025
  daily_change_percent: 2
  growth_percent: 20
- name: DR
  host_release: 2025
  role: dr
tiers:
- name: A
  tolerated:
    outage: 2 min
    loss: 5 min
  survive:
    site: true
  disaster:
    outage: 2 h
    loss: 15 min
- name: B
  tolerated:
    outage: 30 min
    loss: '0'
  survive:
    site: true
  disaster:
    outage: 8 h
    loss: 1 h
- name: C
  tolerated:
    outage: 4 h
    loss: '0'
  survive:
    site: false
workloads:
- name: AD
  product: ad-domain-controller
  instances: 2
  processors: 2
  memory: 8
  disk_gb: 80
  tier: B
  site: HQ
- name: Mail
  product: exchange
  processors: 8
  memory: 128
  disk_gb: 2000
  tier: A
  site: HQ
- name: DB
  product: sql-server
  processors: 8
  memory: 96
  disk_gb: 1000
  tier: A
  sql_edition: enterprise
  site: HQ
- name: Web
  product: web-server
  instances: 4
  processors: 4
  memory: 8
  disk_gb: 80
  tier: A
  shares_load: true
  depends_on:
  - DB
  site: HQ
- name: Files
  product: file-server
  instances: 2
  processors: 4
  memory: 16
  disk_gb: 4000
  tier: B
  site: HQ
- name: Apps
  product: other
  instances: 50
  processors: 2
  memory: 12
  disk_gb: 150
  tier: B
  site: HQ
- name: Dev
  product: other
  instances: 30
  processors: 2
  memory: 8
  disk_gb: 100
  tier: C
  environment: test
  site: HQ
links:
- between:
  - HQ
  - DR
  replica_mbps: 1000
