schema: 1
as_of: 2026-12-31
tiers:
- {name: 標準, tolerated: {outage: 30 min}, restore: {loss: 1 d, outage: 1 d, back_to: 1年}}
sites:
- {name: 本社, host_release: 2025}
workloads:
- {name: 認証, site: 本社, product: ad-domain-controller, instances: 2, processors: 2, memory: 4, disk_gb: 80, tier: 標準}
- {name: 共有, site: 本社, product: file-server, processors: 4, memory: 32, disk_gb: 500, tier: 標準}
