schema: 1
as_of: 2027-01-01
decisions:
  recovery-site-of-one-host-57de0395:
    answer: accepted
    subject: 'Hosts at the recovery site: Far'
    choice: one-host
sites:
- name: Main
  host_release: 2025
- name: Far
  role: dr
  host_release: 2025
links:
- between: [Main, Far]
  replica_mbps: 500
workloads:
- name: AD
  site: Main
  product: ad-domain-controller
  instances: 2
  memory: 8
  survive: {site: yes}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
- name: Mail
  site: Main
  product: exchange
  deployment: dag
  instances: 2
  memory: 8
  survive: {site: yes}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
