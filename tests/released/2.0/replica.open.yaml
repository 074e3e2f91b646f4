schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
sites:
- name: 本社
  host_release: 2022
  standing: yes
  host_count: 2
  host_installed_memory: 192
  shared_storage: {iscsi: yes}
  wishes: {witness: disk}
  machine_backup: from-host
  host_cores: 16
  volume_gb: 6000
- name: 物流センター
  host_release: 2019
  standing: yes
  host_count: 1
  host_installed_memory: 48
  host_cores: 8
links:
- between: [本社, 物流センター]
  replica_mbps: 20
workloads:
- name: 販売管理
  site: 本社
  product: sql-server
  sql_edition: standard
  memory: 64
  survive: {site: yes}
  disaster: {loss: 15 min, outage: 30 min}
  second_copy: {site: 物流センター}
  wishes: {second_copy: hyper-v-replica}
  processors: 8
  disk_gb: 800
- name: 認証
  site: 本社
  product: ad-domain-controller
  memory: 4
  processors: 2
  disk_gb: 80
