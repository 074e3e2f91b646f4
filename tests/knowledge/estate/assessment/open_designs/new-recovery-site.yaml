schema: 1
as_of: 2026-12-31
sites:
- {name: HQ, standing: yes, host_release: 2022, host_cores: 24, host_installed_memory: 256, host_count: 3, shared_storage: {fc-san: yes}, volume_gb: 9000, wishes: {witness: disk, network_pattern: converged}}
- {name: DR, role: dr, host_release: 2022}
links:
- {between: [HQ, DR], replica_mbps: 100}
workloads:
- {name: AD, site: HQ, product: ad-domain-controller, instances: 2, processors: 2, memory: 4, disk_gb: 80}
- {name: Apps, site: HQ, product: other, instances: 6, processors: 2, memory: 8, disk_gb: 100, disaster: {outage: 8 h, loss: 1 h}}
