schema: 1
as_of: 2027-01-01
decisions:
  site-loss-ada67a3c:
    answer: declined
    remark: Agreed.
    subject: 'Loss of the site: Dock and Mill'
    choice: keep-local
  unanswered-8e8587d8:
    answer: declined
    remark: Agreed.
    subject: 'Dock and Mill: What is the total size of the volumes for VMs, in GB or with the unit TB?'
    choice: accept
  unstated-networks-290b1195:
    answer: declined
    remark: Agreed.
    subject: 'The existing networks: Dock and Mill'
    choice: assume
  unstated-witness-ed731200:
    answer: declined
    remark: Agreed.
    subject: 'Quorum witness: Dock and Mill'
    choice: assume
sites:
- name: Mill
  host_release: 2022
  standing: yes
  host_count: 2
  host_memory: 256
  shared_storage: {iscsi: yes}
  host_cores: 16
  existing: {servers: yes, storage: yes}
- name: Dock
  host_release: 2022
  standing: yes
  host_count: 2
  host_memory: 256
  shared_storage: {iscsi: yes}
  host_cores: 16
  existing: {servers: yes, storage: yes}
workloads:
- name: Stock
  site: Mill
  product: other
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
- name: Crane
  site: Dock
  product: other
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
