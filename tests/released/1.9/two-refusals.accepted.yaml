schema: 1
as_of: 2027-01-03
decisions:
  refused-bc03e507:
    answer: declined
    subject: 'Unsupported configuration: Office'
    choice: accept
sites:
- name: Office
  host_release: 2022
  standing: yes
  host_count: 2
  host_installed_memory: 192
  shared_storage: {s2d: yes}
  witness: {azure: yes}
  wishes: {witness: nothing}
  s2d: {drives: 6, drive_gb: 3840}
  machine_backup: checkpoints
  host_cores: 16
workloads:
- name: Cases
  site: Office
  product: other
  memory: 16
  processors: 4
  disk_gb: 150
