schema: 1
as_of: 2027-01-02
decisions:
  refused-41bcd40c:
    answer: accepted
    subject: 'Unsupported configuration: Clinic'
    choice: cure
    topic: refused
    replaced_choice: accept
    sites:
    - Clinic
    changes:
    - site: Clinic
      question: wishes.witness
      value: file-share
      replaced: nothing
sites:
- name: Clinic
  host_release: 2025
  host_count: 2
  host_installed_memory: 256
  shared_storage: {s2d: yes}
  wishes: {witness: file-share}
  host_cores: 16
workloads:
- name: Directory
  site: Clinic
  product: ad-domain-controller
  deployment: multi-master
  instances: 2
  memory: 4
  processors: 2
  disk_gb: 80
- name: Charts
  site: Clinic
  product: other
  memory: 32
  tolerated: {outage: 15 min}
  processors: 4
  disk_gb: 500
