schema: 1
as_of: 2027-01-01
decisions:
  recovery-site-of-one-host-c3afb24f:
    answer: accepted
    subject: 'Hosts at the recovery site: Far'
    choice: one-host
  site-loss-a211fa6e:
    answer: accepted
    subject: 'Loss of the site: Main'
    choice: keep-local
  small-pool-f108417e:
    answer: accepted
    subject: 'Spare hosts: Main'
    choice: one-spare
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
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
- name: Key
  site: Main
  product: other
  memory: 8
  survive: {site: yes}
  tolerated: {outage: 15 min}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 2
  disk_gb: 100
- name: Apps
  site: Main
  product: other
  instances: 14
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
