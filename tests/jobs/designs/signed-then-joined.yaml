schema: 1
project: Small firm with a branch
as_of: 2026-12-25
tiers:
- name: Critical
  survive: {site: yes}
  tolerated: {outage: 15 min}
  disaster: {loss: 15 min, outage: 4 h}
- name: Accounts
  survive: {site: yes}
  disaster: {loss: 1 h, outage: 0}
sites:
- name: Office
  host_release: 2025
  host_count: 2
  growth_percent: 20
  adopted:
    shared_storage: {iscsi: yes}
- name: Branch
  role: dr
  host_release: 2025
  host_count: 2
  wishes: {platform: host-cluster}
  spare_hosts: 1
  adopted:
    shared_storage: {iscsi: yes}
links:
- between: [Office, Branch]
  replica_mbps: 100
workloads:
- name: Directory
  site: Office
  product: ad-domain-controller
  memory: 4
  tier: Accounts
  processors: 2
  disk_gb: 80
  second_copy: {changed_gb: 1}
  adopted:
    deployment: multi-master
    instances: 1
- name: Files
  site: Office
  product: file-server
  memory: 8
  tier: Accounts
  processors: 2
  disk_gb: 2000
  second_copy: {changed_gb: 20}
- name: Accounts
  site: Office
  product: sql-server
  sql_edition: standard
  memory: 32
  tier: Critical
  processors: 8
  disk_gb: 300
  second_copy: {changed_gb: 10}
- name: Applications
  site: Office
  product: other
  instances: 5
  memory: 8
  tier: Accounts
  processors: 2
  disk_gb: 100
  second_copy: {changed_gb: 3}

