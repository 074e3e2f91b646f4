schema: 1
as_of: 2027-01-01
sites:
- name: Town hall
  host_release: 2016
  standing: yes
  host_count: 3
  host_installed_memory: 256
  shared_storage: {fc-san: yes}
  host_cores: 16
  volume_gb: 8000
workloads:
- name: Apps
  site: Town hall
  product: other
  guest_system: 2019
  instances: 10
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 120
