schema: 1
sites:
  - {name: Main, host_release: 2025}
workloads:
  - {name: Directory, site: Main, product: ad-domain-controller, deployment: multi-master, instances: 2, processors: 2, memory: 4, disk_gb: 80}
  - {name: Control plane, site: Main, product: other, guest_system: linux, deployment: vendor, instances: 3, processors: 4, memory: 8, disk_gb: 100, tolerated: {outage: 2 min}}
  - {name: Workers, site: Main, product: other, guest_system: linux, stateful: no, shares_load: yes, instances: 6, processors: 8, memory: 32, disk_gb: 200}
