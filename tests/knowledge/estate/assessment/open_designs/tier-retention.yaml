schema: 1
as_of: 2026-12-31
sites:
  - {name: Main, host_release: 2025}
workloads:
  - {name: AD, site: Main, product: ad-domain-controller, instances: 2, processors: 2, memory: 4, disk_gb: 80, tier: All}
  - {name: Apps, site: Main, product: other, instances: 3, processors: 2, memory: 8, disk_gb: 100, tier: All}
tiers:
  - {name: All, tolerated: {outage: 15 min}, restore: {loss: 1 d, outage: 24 h, back_to: 1 year}}
