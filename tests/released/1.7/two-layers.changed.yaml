schema: 1
as_of: 2027-01-01
decisions:
  combined-clustering-c7f843f8:
    answer: declined
    subject: 'A cluster on a cluster: Accounts'
    choice: hosts-only
    topic: combined-clustering
    workloads:
    - Accounts
    changes:
    - workload: Accounts
      question: deployment
      value: standalone
    - workload: Accounts
      question: wishes.guest_layer
      value: nothing
  site-loss-14154772:
    answer: declined
    subject: 'Loss of the site: Head office'
    choice: copy-backup
    topic: site-loss
    sites:
    - Head office
    workloads:
    - Accounts
    - Files
    changes:
    - site: Head office
      question: offsite.new_store
      value: second-site
sites:
- name: Head office
  host_release: 2025
  shared_storage: {iscsi: yes}
  offsite: {new_store: second-site}
workloads:
- name: Accounts
  site: Head office
  product: sql-server
  deployment: standalone
  memory: 32
  tolerated: {outage: 30 min}
  guest_storage: {iscsi: yes}
  wishes: {guest_layer: nothing}
  processors: 4
  disk_gb: 400
- name: Files
  site: Head office
  product: file-server
  memory: 8
  tolerated: {outage: 30 min}
  processors: 2
  disk_gb: 900
