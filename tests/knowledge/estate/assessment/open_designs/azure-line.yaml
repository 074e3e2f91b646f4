schema: 1
as_of: 2026-12-31
sites:
- {name: 本社, host_release: 2025, offsite: {azure: yes}}
workloads:
- {name: 認証, site: 本社, product: ad-domain-controller, instances: 2, processors: 2, memory: 4, disk_gb: 80}
- {name: 業務, site: 本社, product: other, instances: 5, processors: 2, memory: 8, disk_gb: 100, disaster: {outage: 8 h, loss: 1 h}}
