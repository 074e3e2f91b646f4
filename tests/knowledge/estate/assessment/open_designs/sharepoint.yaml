schema: 1
as_of: 2026-12-31
sites:
- {name: HQ, host_release: 2022}
workloads:
- {name: AD, site: HQ, product: ad-domain-controller, instances: 2, processors: 2, memory: 4, disk_gb: 80}
- {name: SQL, site: HQ, product: sql-server, processors: 4, memory: 32, disk_gb: 500}
- {name: Portal, site: HQ, product: sharepoint, processors: 4, memory: 32, disk_gb: 500, tolerated: {outage: 30 min}, restore: {loss: 1 d, outage: 1 d}}
