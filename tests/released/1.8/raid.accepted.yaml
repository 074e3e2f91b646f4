schema: 1
as_of: 2027-01-02
decisions:
  refused-dc6fe5fb:
    answer: declined
    subject: 'Unsupported configuration: Port'
    choice: accept
sites:
- name: Port
  host_release: 2025
  host_count: 3
  host_installed_memory: 256
  shared_storage: {s2d: yes}
  wishes: {host_storage: s2d}
  s2d: {attachment: raid}
  host_cores: 16
workloads:
- name: Directory
  site: Port
  product: ad-domain-controller
  deployment: multi-master
  instances: 2
  memory: 4
  processors: 2
  disk_gb: 80
- name: Gate
  site: Port
  product: other
  instances: 8
  memory: 16
  tolerated: {outage: 15 min}
  processors: 4
  disk_gb: 200
