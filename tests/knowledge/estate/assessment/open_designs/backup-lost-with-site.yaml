schema: 1
as_of: 2026-12-31
sites:
  - {name: Main, host_release: 2025}
  - {name: Recovery, role: dr, host_release: 2025}
links:
  - {between: [Main, Recovery]}
workloads:
  - {name: AD, site: Main, product: ad-domain-controller, instances: 2, processors: 2, memory: 4, disk_gb: 80, disaster: {outage: 4 h, loss: 15 min}}
  - {name: Apps, site: Main, product: other, instances: 2, processors: 2, memory: 8, disk_gb: 100, tolerated: {outage: 15 min}, disaster: {outage: 4 h, loss: 15 min}}
  - {name: Files, site: Main, product: file-server, processors: 2, memory: 8, disk_gb: 2000, restore: {loss: 1 d, outage: 48 h, back_to: 30 d}}
