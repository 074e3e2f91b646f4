schema: 1
sites:
  - {name: HQ, host_release: 2025, host_count: 2, host_cores: 32, host_installed_memory: 512, shared_storage: {s2d: yes}, witness: {share: device}, existing: {witness_device: yes}, local_controller: listed}
workloads:
  - {name: Directory, site: HQ, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 80, instances: 2, deployment: multi-master}
  - {name: Mail, site: HQ, product: exchange, processors: 8, memory: 128, disk_gb: 1000, deployment: dag, instances: 2, tolerated: {outage: 2 min}}
