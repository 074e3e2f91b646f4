schema: 1
as_of: 2027-01-01
sites:
- name: Plant
  host_release: 2025
  host_count: 3
  shared_storage: {s2d: yes}
  spare_hosts: 2
workloads:
- name: Apps
  site: Plant
  product: other
