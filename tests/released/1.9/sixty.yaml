schema: 1
project: Existing factory with a small DR room
as_of: 2027-01-03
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
- name: App0
  site: Plant
  product: other
  instances: 1
  memory: 4
  tier: Silver
  processors: 2
  disk_gb: 80
- name: App1
  site: Plant
  product: other
  instances: 1
  memory: 6
  tier: Bronze
  processors: 2
  disk_gb: 90
- name: App2
  site: Plant
  product: file-server
  instances: 1
  memory: 8
  tier: Gold
  processors: 2
  disk_gb: 100
- name: App3
  site: Plant
  product: sql-server
  instances: 1
  memory: 10
  tier: Silver
  processors: 2
  disk_gb: 110
- name: App4
  site: Plant
  product: other
  instances: 1
  memory: 12
  tier: Bronze
  processors: 2
  disk_gb: 120
- name: App5
  site: Plant
  product: other
  instances: 1
  memory: 14
  tier: Silver
  processors: 2
  disk_gb: 130
- name: App6
  site: Plant
  product: file-server
  instances: 1
  memory: 16
  tier: Bronze
  processors: 2
  disk_gb: 140
- name: App7
  site: Plant
  product: sql-server
  instances: 1
  memory: 4
  tier: Gold
  processors: 2
  disk_gb: 150
- name: App8
  site: Plant
  product: other
  instances: 1
  memory: 6
  tier: Silver
  processors: 2
  disk_gb: 160
- name: App9
  site: Plant
  product: other
  instances: 1
  memory: 8
  tier: Bronze
  processors: 2
  disk_gb: 170
- name: App10
  site: Plant
  product: file-server
  instances: 1
  memory: 10
  tier: Silver
  processors: 2
  disk_gb: 180
- name: App11
  site: Plant
  product: sql-server
  instances: 1
  memory: 12
  tier: Bronze
  processors: 2
  disk_gb: 190
- name: App12
  site: Plant
  product: other
  instances: 1
  memory: 14
  tier: Gold
  processors: 2
  disk_gb: 200
- name: App13
  site: Plant
  product: other
  instances: 1
  memory: 16
  tier: Silver
  processors: 2
  disk_gb: 210
- name: App14
  site: Plant
  product: file-server
  instances: 1
  memory: 4
  tier: Bronze
  processors: 2
  disk_gb: 220
- name: App15
  site: Plant
  product: sql-server
  instances: 1
  memory: 6
  tier: Silver
  processors: 2
  disk_gb: 230
- name: App16
  site: Plant
  product: other
  instances: 1
  memory: 8
  tier: Bronze
  processors: 2
  disk_gb: 240
- name: App17
  site: Plant
  product: other
  instances: 1
  memory: 10
  tier: Gold
  processors: 2
  disk_gb: 250
- name: App18
  site: Plant
  product: file-server
  instances: 1
  memory: 12
  tier: Silver
  processors: 2
  disk_gb: 260
- name: App19
  site: Plant
  product: sql-server
  instances: 1
  memory: 14
  tier: Bronze
  processors: 2
  disk_gb: 270
- name: App20
  site: Plant
  product: other
  instances: 1
  memory: 16
  tier: Silver
  processors: 2
  disk_gb: 280
- name: App21
  site: Plant
  product: other
  instances: 1
  memory: 4
  tier: Bronze
  processors: 2
  disk_gb: 290
- name: App22
  site: Plant
  product: file-server
  instances: 1
  memory: 6
  tier: Gold
  processors: 2
  disk_gb: 300
- name: App23
  site: Plant
  product: sql-server
  instances: 1
  memory: 8
  tier: Silver
  processors: 2
  disk_gb: 310
- name: App24
  site: Plant
  product: other
  instances: 1
  memory: 10
  tier: Bronze
  processors: 2
  disk_gb: 320
- name: App25
  site: Plant
  product: other
  instances: 1
  memory: 12
  tier: Silver
  processors: 2
  disk_gb: 330
- name: App26
  site: Plant
  product: file-server
  instances: 1
  memory: 14
  tier: Bronze
  processors: 2
  disk_gb: 340
- name: App27
  site: Plant
  product: sql-server
  instances: 1
  memory: 16
  tier: Gold
  processors: 2
  disk_gb: 350
- name: App28
  site: Plant
  product: other
  instances: 1
  memory: 4
  tier: Silver
  processors: 2
  disk_gb: 360
- name: App29
  site: Plant
  product: other
  instances: 1
  memory: 6
  tier: Bronze
  processors: 2
  disk_gb: 370
- name: App30
  site: Plant
  product: file-server
  instances: 1
  memory: 8
  tier: Silver
  processors: 2
  disk_gb: 380
- name: App31
  site: Plant
  product: sql-server
  instances: 1
  memory: 10
  tier: Bronze
  processors: 2
  disk_gb: 390
- name: App32
  site: Plant
  product: other
  instances: 1
  memory: 12
  tier: Gold
  processors: 2
  disk_gb: 400
- name: App33
  site: Plant
  product: other
  instances: 1
  memory: 14
  tier: Silver
  processors: 2
  disk_gb: 410
- name: App34
  site: Plant
  product: file-server
  instances: 1
  memory: 16
  tier: Bronze
  processors: 2
  disk_gb: 420
- name: App35
  site: Plant
  product: sql-server
  instances: 1
  memory: 4
  tier: Silver
  processors: 2
  disk_gb: 430
- name: App36
  site: Plant
  product: other
  instances: 1
  memory: 6
  tier: Bronze
  processors: 2
  disk_gb: 440
- name: App37
  site: Plant
  product: other
  instances: 1
  memory: 8
  tier: Gold
  processors: 2
  disk_gb: 450
- name: App38
  site: Plant
  product: file-server
  instances: 1
  memory: 10
  tier: Silver
  processors: 2
  disk_gb: 460
- name: App39
  site: Plant
  product: sql-server
  instances: 1
  memory: 12
  tier: Bronze
  processors: 2
  disk_gb: 470
- name: App40
  site: Plant
  product: other
  instances: 1
  memory: 14
  tier: Silver
  processors: 2
  disk_gb: 480
- name: App41
  site: Plant
  product: other
  instances: 1
  memory: 16
  tier: Bronze
  processors: 2
  disk_gb: 490
- name: App42
  site: Plant
  product: file-server
  instances: 1
  memory: 4
  tier: Gold
  processors: 2
  disk_gb: 500
- name: App43
  site: Plant
  product: sql-server
  instances: 1
  memory: 6
  tier: Silver
  processors: 2
  disk_gb: 510
- name: App44
  site: Plant
  product: other
  instances: 1
  memory: 8
  tier: Bronze
  processors: 2
  disk_gb: 520
- name: App45
  site: Plant
  product: other
  instances: 1
  memory: 10
  tier: Silver
  processors: 2
  disk_gb: 530
- name: App46
  site: Plant
  product: file-server
  instances: 1
  memory: 12
  tier: Bronze
  processors: 2
  disk_gb: 540
- name: App47
  site: Plant
  product: sql-server
  instances: 1
  memory: 14
  tier: Gold
  processors: 2
  disk_gb: 550
- name: App48
  site: Plant
  product: other
  instances: 1
  memory: 16
  tier: Silver
  processors: 2
  disk_gb: 560
- name: App49
  site: Plant
  product: other
  instances: 1
  memory: 4
  tier: Bronze
  processors: 2
  disk_gb: 570
- name: App50
  site: Plant
  product: file-server
  instances: 1
  memory: 6
  tier: Silver
  processors: 2
  disk_gb: 580
- name: App51
  site: Plant
  product: sql-server
  instances: 1
  memory: 8
  tier: Bronze
  processors: 2
  disk_gb: 590
