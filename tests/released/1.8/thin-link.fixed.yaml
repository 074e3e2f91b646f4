schema: 1
as_of: 2027-01-02
decisions:
  missed-8ac85622:
    answer: accepted
    subject: 'Not met for Assets: RPO when Studio is lost; Not met for WAN link from Studio to Colo: bandwidth'
    choice: cure
    topic: missed
    replaced_choice: accept
    sites:
    - Studio
    workloads:
    - Assets
    changes:
    - link:
      - Colo
      - Studio
      question: replica_mbps
      value: 200
      replaced: 10
sites:
- name: Studio
  host_release: 2025
- name: Colo
  role: dr
  host_release: 2025
links:
- between: [Studio, Colo]
  replica_mbps: 10
  planned:
    replica_mbps: 200
workloads:
- name: Directory
  site: Studio
  product: ad-domain-controller
  deployment: multi-master
  instances: 2
  memory: 4
  processors: 2
  disk_gb: 80
- name: Assets
  site: Studio
  product: file-server
  memory: 16
  disaster: {loss: 30 min, outage: 4 h}
  processors: 4
  disk_gb: 6000
  second_copy: {changed_gb: 400}
