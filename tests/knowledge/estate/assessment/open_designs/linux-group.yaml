schema: 1
as_of: 2026-12-31
sites:
- {name: DC1, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
workloads:
- {name: AD, site: DC1, product: ad-domain-controller, instances: 2, processors: 2, memory: 4, disk_gb: 80}
- {name: DB, site: DC1, product: sql-server, guest_system: linux, sql_edition: enterprise, deployment: ag, processors: 4, memory: 32, disk_gb: 500, tolerated: {outage: 4 h}}
- {name: App, site: DC1, product: other, processors: 2, memory: 8, disk_gb: 100}
