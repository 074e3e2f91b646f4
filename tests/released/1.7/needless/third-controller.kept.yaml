schema: 1
as_of: 2027-01-01
decisions:
  all-controllers-inside-90ca67d7:
    answer: accepted
    subject: 'A domain controller outside the cluster: Main'
    choice: small-server
  site-loss-37b1f467:
    answer: accepted
    subject: 'Loss of the site: Main'
    choice: keep-local
sites:
- name: Main
  host_release: 2025
workloads:
- name: AD
  site: Main
  product: ad-domain-controller
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
- name: Apps
  site: Main
  product: other
  instances: 4
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
