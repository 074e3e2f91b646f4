schema: 1
sites:
  - {name: HQ, host_release: 2025, daily_change_percent: 1}
  - {name: DR, host_release: 2025, role: dr, host_count: 2, host_cores: 16, host_installed_memory: 256, wishes: {platform: standalone}, volume_gb: 20000, existing: {servers: yes}}
links:
  - {between: [HQ, DR], replica_mbps: 500}
workloads:
  - {name: Directory, site: HQ, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 80, instances: 2, deployment: multi-master}
  - {name: Files, site: HQ, product: file-server, processors: 4, memory: 16, disk_gb: 14000, disaster: {outage: 4 h, loss: 1 h}}
