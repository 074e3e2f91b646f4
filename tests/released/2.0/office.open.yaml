schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
findings:
- id: ups
  issue: Both hosts are fed by the same UPS.
  recommendation: Install a second UPS.
  priority: act-now
tiers:
- name: Critical
  assumed:
    survive: {site: no}
    tolerated: {loss: 0, outage: 15 min}
    disaster: {loss: 15 min, outage: 1 h}
- name: Standard
  assumed:
    survive: {site: no}
    tolerated: {loss: 15 min, outage: 4 h}
    disaster: {loss: 1 h, outage: 4 h}
- name: Low priority
  assumed:
    survive: {site: no}
    tolerated: {loss: 1 d, outage: 1 d}
    disaster: {loss: 1 d, outage: 3 d}
sites:
- name: Site 1
  host_release: 2022
  standing: yes
  host_count: 2
  host_installed_memory: 64
  shared_storage: {fc-san: no, iscsi: yes, shared-sas: no, smb3: no, s2d: no}
  wishes: {witness: nothing}
  machine_backup: from-host
  switches: 1
  networks:
    iscsi-host: {redundancy: single-nic}
  host_cores: 16
  volume_gb: 3725
workloads:
- name: Domain controller
  role_name: Domain controller
  site: Site 1
  product: ad-domain-controller
  memory: 4
  tier: Standard
  processors: 2
  disk_gb: 80
- name: File server
  role_name: File server
  site: Site 1
  product: file-server
  memory: 16
  tier: Standard
  processors: 2
  disk_gb: 500
- name: SQL Server
  role_name: SQL Server
  site: Site 1
  product: sql-server
  sql_edition: standard
  memory: 64
  tier: Standard
  processors: 4
  disk_gb: 300
- name: Web server
  role_name: Web server
  site: Site 1
  product: web-server
  memory: 8
  tier: Standard
  processors: 2
  disk_gb: 100
