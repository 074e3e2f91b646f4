schema: 1
as_of: 2027-01-02
decisions:
  missed-0b253e31:
    remark: Ask the board in March.
    subject: 'Not met for Apps: RTO when a host fails; Not met for Mill: memory when a host fails'
sites:
- name: Mill
  host_release: 2025
  host_count: 2
  host_installed_memory: 1024
  shared_storage: {iscsi: yes}
  host_cores: 16
workloads:
- name: AD
  site: Mill
  product: ad-domain-controller
  deployment: multi-master
  instances: 2
  memory: 4
  processors: 2
  disk_gb: 80
- name: Apps
  site: Mill
  product: other
  instances: 28
  memory: 64
  tolerated: {outage: 15 min}
  processors: 4
  disk_gb: 200
