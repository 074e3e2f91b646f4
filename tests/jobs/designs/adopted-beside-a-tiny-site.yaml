# No listed variant has the adopted release, so the design is searched with its decided answers.
schema: 1
as_of: 2027-01-01
sites:
- {name: Main, host_release: unknown, adopted: {host_release: 2022}}
- {name: Depot, role: dr, host_release: unknown}
workloads:
- name: Files
  site: Main
  product: file-server
  processors: 2
  memory: 8
  disk_gb: 300
  survive: {site: yes}
  tolerated: {loss: 4 h, outage: 15 min}
  disaster: {loss: 1 h, outage: 4 h}
