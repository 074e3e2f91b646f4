schema: 1
as_of: 2027-01-01
decisions:
  combined-clustering-c7f843f8:
    answer: accepted
    remark: Agreed.
    subject: 'A cluster on a cluster: Accounts'
    choice: two-layers
  site-loss-14154772:
    answer: accepted
    remark: Agreed.
    subject: 'Loss of the site: Head office'
    choice: keep-local
sites:
- name: Head office
  host_release: 2025
  shared_storage: {iscsi: yes}
workloads:
- name: Accounts
  site: Head office
  product: sql-server
  deployment: fci
  instances: 2
  memory: 32
  tolerated: {outage: 30 min}
  guest_storage: {iscsi: yes}
  processors: 4
  disk_gb: 400
- name: Files
  site: Head office
  product: file-server
  memory: 8
  tolerated: {outage: 30 min}
  processors: 2
  disk_gb: 900
