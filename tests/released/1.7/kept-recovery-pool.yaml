schema: 1
as_of: 2027-01-01
decisions:
  small-pool-5a70a9af:
    answer: accepted
    subject: 'Spare hosts: Far'
    choice: one-spare
sites:
- name: Main
  host_release: 2025
  shared_storage: {iscsi: yes}
- name: Far
  role: dr
  host_release: 2025
  host_count: 3
workloads:
- name: Apps
  site: Main
  product: other
  instances: 8
  memory: 8
  disaster: {outage: 4 h}
  processors: 2
  disk_gb: 100
