schema: 1
project: Campus with two server rooms
as_of: 2026-12-25
tiers:
- name: Continuous
  survive: {site: yes}
  tolerated: {loss: 0, outage: 5 min}
  disaster: {loss: 0, outage: 5 min}
- name: Critical
  survive: {site: yes}
  tolerated: {outage: 15 min}
  disaster: {outage: 15 min}
- name: Standard
  survive: {site: yes}
  disaster: {outage: 4 h}
sites:
- name: Campus
  host_release: 2016
  witness: {two_places: yes, azure: yes}
  places: {round_trip: up-to-1}
  host_cores: 2
  growth_percent: 20
  spare_hosts: 1
workloads:
- name: Directory
  site: Campus
  product: dynamics
  memory: 8
  tier: Standard
  processors: 4
  disk_gb: 100
- name: Records DB
  site: Campus
  product: sql-server
  sql_edition: standard
  memory: 64
  tier: Continuous
  processors: 8
  disk_gb: 1000
- name: Records
  site: Campus
  product: other
  instances: 4
  memory: 16
  tier: Critical
  processors: 4
  disk_gb: 150
  depends_on: Records DB
- name: Files
  site: Campus
  product: file-server
  instances: 2
  memory: 16
  tier: Standard
  processors: 4
  disk_gb: 4000
- name: Departments
  site: Campus
  product: other
  instances: 32
  memory: 12
  tier: Standard
  processors: 4
  disk_gb: 150
- name: SQL Server
  role_name: SQL Server
  site: Campus
  product: sql-server
  memory: 32
  tier: Standard
  processors: 4
  disk_gb: 300
