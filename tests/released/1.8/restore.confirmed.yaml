schema: 1
as_of: 2027-01-02
decisions:
  restore-hosts-cc3d8d51:
    answer: accepted
    subject: 'Replacement hosts after a disaster: HQ'
    choice: confirm
    topic: restore-hosts
    replaced_choice: assume
    sites:
    - HQ
tiers:
- name: A
  disaster: {loss: 1 d, outage: 2 d}
  restore: {loss: 1 d, outage: 2 d}
sites:
- name: HQ
  host_release: 2025
workloads:
- name: Directory
  site: HQ
  product: ad-domain-controller
  deployment: multi-master
  instances: 2
  memory: 4
  tier: A
  processors: 2
  disk_gb: 80
- name: Files
  site: HQ
  product: file-server
  memory: 16
  tier: A
  processors: 4
  disk_gb: 2000
- name: Apps
  site: HQ
  product: other
  instances: 4
  memory: 16
  tier: A
  processors: 4
  disk_gb: 150
