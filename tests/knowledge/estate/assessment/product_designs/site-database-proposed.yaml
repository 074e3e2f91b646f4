schema: 1
as_of: 2026-12-31
sites:
  - {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
workloads:
  - {name: Directory, site: Main, product: ad-domain-controller, deployment: multi-master, instances: 2, processors: 2, memory: 4, disk_gb: 80}
  - {name: Site database, site: Main, product: sql-server, product_release: 2022, tolerated: {outage: 2 min}, processors: 4, memory: 32, disk_gb: 300}
  - {name: Site server, site: Main, product: configuration-manager, depends_on: [Site database], processors: 4, memory: 32, disk_gb: 300}
