schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
sites:
- name: Main
  host_release: 2025
- name: DR
  host_release: 2025
links:
- between: [Main, DR]
  replica_mbps: 200
workloads:
- name: Ledger
  site: Main
  product: sql-server
  sql_edition: standard
  memory: 32
  survive: {site: yes}
  disaster: {loss: 15 min, outage: 4 h}
  second_copy: {site: DR}
  wishes: {guest_layer: guest-cluster, second_copy: hyper-v-replica}
  processors: 4
  disk_gb: 400
- name: Directory
  site: Main
  product: ad-domain-controller
  memory: 4
  processors: 2
  disk_gb: 80
