# An existing estate with four faults: memory at both sites, a slow WAN link and too few ports.
schema: 1
as_of: 2027-01-02
project: Food wholesaler health check
sites:
  - {name: Depot, standing: yes, host_release: 2022, host_count: 3, host_cores: 24, host_installed_memory: 128, volume_gb: 12000, shared_storage: {iscsi: yes}, wishes: {witness: disk, network_pattern: storage-apart}, adapters: 4, adapters_speed: from-10, switches: 2, daily_change_percent: 4, offsite: {backup: yes}}
  - {name: Colo, role: dr, standing: yes, host_release: 2022, host_count: 1, host_cores: 16, host_installed_memory: 96, volume_gb: 8000, local_controller: outside}
links:
  - {between: [Depot, Colo], replica_mbps: 10}
tiers:
  - {name: Core, tolerated: {outage: 15 min}, disaster: {outage: 4 h, loss: 1 h}}
workloads:
  - {name: AD, site: Depot, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 80, deployment: multi-master, instances: 2}
  - {name: ERP DB, site: Depot, product: sql-server, processors: 8, memory: 64, disk_gb: 900, tier: Core, second_copy: {site: Colo}, wishes: {second_copy: hyper-v-replica}, sql_edition: standard}
  - {name: ERP App, site: Depot, product: other, processors: 4, memory: 32, disk_gb: 200, tier: Core, second_copy: {site: Colo}, wishes: {second_copy: hyper-v-replica}, depends_on: ERP DB}
  - {name: Warehouse, site: Depot, product: other, processors: 4, memory: 32, disk_gb: 300, tier: Core, second_copy: {site: Colo}, wishes: {second_copy: hyper-v-replica}}
  - {name: Files, site: Depot, product: file-server, processors: 4, memory: 16, disk_gb: 2500, tier: Core, second_copy: {site: Colo}, wishes: {second_copy: hyper-v-replica}}
  - {name: Reporting, site: Depot, product: other, processors: 8, memory: 64, disk_gb: 600}
  - {name: Terminal, site: Depot, product: other, processors: 8, memory: 48, disk_gb: 200}
  - {name: Print, site: Depot, product: print-server, processors: 2, memory: 8, disk_gb: 100}
