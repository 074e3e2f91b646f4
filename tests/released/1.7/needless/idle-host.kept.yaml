schema: 1
as_of: 2027-01-01
decisions:
  recovery-site-of-one-host-100be739:
    answer: accepted
    subject: 'Hosts at the recovery site: Far'
    choice: one-host
  single-switch-77a6b86a:
    answer: accepted
    subject: 'Network paths: Main'
    choice: one-path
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
  memory: 8
  survive: {site: yes}
  tolerated: {outage: 8 h}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
- name: Apps
  site: Main
  product: other
  instances: 3
  memory: 8
  survive: {site: yes}
  tolerated: {outage: 8 h}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
