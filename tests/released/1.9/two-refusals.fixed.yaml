schema: 1
as_of: 2027-01-03
decisions:
  refused-bc03e507:
    answer: accepted
    subject: 'Unsupported configuration: Office'
    choice: cure
    topic: refused
    replaced_choice: accept
    sites:
    - Office
    changes:
    - site: Office
      question: machine_backup
      value: from-host
      replaced: checkpoints
    - site: Office
      question: wishes.witness
      value: cloud
      replaced: nothing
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
  planned:
    wishes: {witness: cloud}
    machine_backup: from-host
workloads:
- name: Cases
  site: Office
  product: other
  memory: 16
  processors: 4
  disk_gb: 150
