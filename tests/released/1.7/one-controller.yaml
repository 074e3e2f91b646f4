schema: 1
project: 税理士法人 サーバー更改
as_of: 2027-01-01
tiers:
- name: 業務
  tolerated: {outage: 30 min}
  survive: {corruption: yes}
  restore: {loss: 1 d, outage: 8 h, back_to: 30 d}
sites:
- name: 事務所
  host_release: 2025
  local_controller: listed
  growth_percent: 20
workloads:
- name: AD
  site: 事務所
  product: ad-domain-controller
  instances: 1
  memory: 4
  tier: 業務
  processors: 2
  disk_gb: 80
- name: 会計DB
  site: 事務所
  product: sql-server
  memory: 24
  tier: 業務
  processors: 4
  disk_gb: 300
- name: 会計AP
  site: 事務所
  product: other
  memory: 8
  tier: 業務
  processors: 4
  disk_gb: 100
  depends_on: 会計DB
- name: ファイル
  site: 事務所
  product: file-server
  memory: 8
  tier: 業務
  processors: 2
  disk_gb: 1500
- name: リモート接続
  site: 事務所
  product: remote-desktop-session-host
  memory: 24
  tier: 業務
  processors: 4
  disk_gb: 150
