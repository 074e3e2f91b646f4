schema: 1
as_of: 2027-01-03
sites:
- name: Office
  standing: yes
  host_release: 2022
  host_count: 2
  host_cores: 16
  host_installed_memory: 192
  shared_storage: {s2d: yes}
  s2d: {drives: 6, drive_gb: 3840}
  witness: {azure: yes}
  wishes: {witness: nothing}
  machine_backup: checkpoints
workloads:
- {name: Cases, site: Office, product: other, processors: 4, memory: 16, disk_gb: 150}
