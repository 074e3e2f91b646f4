schema: 1
as_of: 2026-12-31
sites:
  - {name: Main, host_release: 2025}
  - {name: Recovery, role: dr, host_release: 2025}
links:
  - {between: [Main, Recovery]}
workloads:
  - {name: AD, site: Main, product: ad-domain-controller, instances: 2, processors: 2, memory: 4, disk_gb: 80, disaster: {outage: 4 h, loss: 15 min}}
  - {name: Mail, site: Main, product: exchange, processors: 12, memory: 128, disk_gb: 2000, tolerated: {outage: 5 min}, disaster: {outage: 4 h, loss: 15 min}}
  - {name: Apps, site: Main, product: other, instances: 60, processors: 4, memory: 16, disk_gb: 100, tolerated: {outage: 15 min}, disaster: {outage: 4 h, loss: 15 min}}
  - {name: More, site: Main, product: other, instances: 45, processors: 4, memory: 16, disk_gb: 100, tolerated: {outage: 15 min}, disaster: {outage: 4 h, loss: 15 min}}
