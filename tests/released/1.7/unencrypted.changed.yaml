schema: 1
project: Joinery with a warehouse
as_of: 2027-01-01
replication_encryption: yes
decisions:
  recovery-site-of-one-host-c6c8fa6a:
    answer: declined
    subject: 'Hosts at the recovery site: Warehouse'
    choice: two-hosts
    topic: recovery-site-of-one-host
    sites:
    - Warehouse
    changes:
    - site: Warehouse
      question: host_count
      value: 2
    - site: Warehouse
      question: wishes.platform
      value: host-cluster
  replication-in-the-clear-af7672be:
    answer: declined
    subject: 'Encryption of the replication: ERP and ERP DB'
    choice: encrypt
    topic: replication-in-the-clear
    workloads:
    - ERP
    - ERP DB
    changes:
    - question: replication_encryption
      value: yes
  site-loss-b1875313:
    answer: declined
    subject: 'Loss of the site: Works'
    choice: keep-local
    topic: site-loss
    sites:
    - Works
    workloads:
    - Drawings
    - Print
    - Tools
    changes:
    - site: Works
      question: offsite.backup
      value: no
tiers:
- name: Core
  survive: {site: yes, corruption: yes}
  tolerated: {outage: 15 min}
  disaster: {loss: 15 min, outage: 4 h}
  restore: {loss: 1 d, outage: 8 h, back_to: 30 d}
- name: Rest
  tolerated: {outage: 4 h}
  survive: {corruption: yes}
  restore: {loss: 1 d, outage: 1 d, back_to: 30 d}
sites:
- name: Works
  host_release: 2025
  growth_percent: 20
  offsite: {backup: no}
- name: Warehouse
  role: dr
  host_release: 2025
  host_count: 2
  wishes: {platform: host-cluster}
links:
- between: [Works, Warehouse]
  replica_mbps: 100
workloads:
- name: AD
  site: Works
  product: ad-domain-controller
  instances: 2
  memory: 4
  tier: Core
  processors: 2
  disk_gb: 80
- name: ERP DB
  site: Works
  product: sql-server
  memory: 32
  tier: Core
  processors: 4
  disk_gb: 400
- name: ERP
  site: Works
  product: other
  memory: 16
  tier: Core
  processors: 4
  disk_gb: 120
  depends_on: ERP DB
- name: Drawings
  site: Works
  product: file-server
  memory: 8
  tier: Rest
  processors: 2
  disk_gb: 2500
- name: Print
  site: Works
  product: print-server
  memory: 4
  tier: Rest
  processors: 2
  disk_gb: 80
- name: Tools
  site: Works
  product: other
  instances: 5
  memory: 6
  tier: Rest
  processors: 2
  disk_gb: 100
