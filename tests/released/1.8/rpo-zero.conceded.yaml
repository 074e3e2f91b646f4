schema: 1
as_of: 2027-01-02
decisions:
  missed-5ce4a2d2:
    answer: accepted
    subject: 'Not met for Shares: RPO when Main is lost'
    choice: concede
    topic: missed
    replaced_choice: accept
    workloads:
    - Shares
    changes:
    - workload: Shares
      question: disaster.loss
      value: 1 d
      replaced: 0
    side_changes:
    - workload: Shares
      question: deployment
      replaced: clustered
      kind: proposed
    - workload: Shares
      question: guest_storage.vhd-set
      replaced: yes
      kind: proposed
sites:
- name: Main
  host_release: 2025
- name: DR
  role: dr
  host_release: 2025
links:
- between: [Main, DR]
  round_trip: more
workloads:
- name: Shares
  site: Main
  product: file-server
  memory: 16
  tolerated: {outage: 15 min}
  disaster: {loss: 1 d, outage: 2 h}
  processors: 4
  disk_gb: 1000
- name: App
  site: Main
  product: other
  memory: 16
  tolerated: {outage: 15 min}
  processors: 4
  disk_gb: 200
