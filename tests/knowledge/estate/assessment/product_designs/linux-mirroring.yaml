schema: 1
as_of: 2026-12-31
sites:
- {name: A, host_release: 2025}
workloads:
- {name: DB, site: A, product: sql-server, guest_system: linux, product_release: 2022, deployment: mirroring, instances: 2, processors: 4, memory: 32, disk_gb: 500, tolerated: {outage: 15 min}}
