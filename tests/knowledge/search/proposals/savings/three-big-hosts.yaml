schema: 1
as_of: 2026-12-31
sites:
  - {name: Main, host_release: 2025, growth_percent: 20}
workloads:
  - {name: Apps, site: Main, product: other, instances: 50, processors: 4, memory: 15, disk_gb: 250, tolerated: {outage: 15 min}}
  - {name: More, site: Main, product: other, instances: 46, processors: 4, memory: 15, disk_gb: 250, tolerated: {outage: 15 min}}
  - {name: Large, site: Main, product: other, instances: 1, processors: 8, memory: 64, disk_gb: 600, tolerated: {outage: 15 min}}
