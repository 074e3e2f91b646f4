schema: 1
as_of: 2026-12-31
sites:
  - {name: Main, host_release: 2025, witness: {azure: yes}}
  - {name: Recovery, role: dr, host_release: 2025, witness: {azure: yes}}
links:
  - {between: [Main, Recovery], round_trip: up-to-5, replica_mbps: 10000}
workloads:
  - {name: AD, site: Main, product: ad-domain-controller, instances: 2, processors: 2, memory: 4, disk_gb: 80, disaster: {outage: 4 h, loss: 15 min}}
  - {name: Apps, site: Main, product: other, instances: 20, processors: 4, memory: 16, disk_gb: 100, tolerated: {outage: 15 min}, disaster: {outage: 30 min, loss: 0}}
