schema: 1
as_of: 2026-12-31
sites:
  - {name: Main, host_release: 2025}
  - {name: Recovery, role: dr, host_release: 2025}
links:
  - {between: [Main, Recovery]}
workloads:
  - {name: AD, site: Main, product: ad-domain-controller, instances: 2, processors: 2, memory: 4, disk_gb: 80, disaster: {outage: 4 h, loss: 15 min}}
  - {name: DB, site: Main, product: sql-server, processors: 4, memory: 32, disk_gb: 300, tolerated: {outage: 5 min}, disaster: {outage: 4 h, loss: 15 min}}
