schema: 1
as_of: 2026-12-30
sites:
  - {name: HQ, host_release: 2025, host_count: 3, host_cores: 32, host_memory: 384, shared_storage: {iscsi: yes}, offsite: {azure: yes, azure_mbps: 300}}
  - {name: DR, host_release: 2025, host_count: 2, host_cores: 32, host_memory: 384, role: dr}
links:
  - {between: [HQ, DR], replica_mbps: 500}
workloads:
  - {name: DC, site: HQ, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 80, deployment: multi-master, instances: 2}
  - {name: DB, site: HQ, product: sql-server, processors: 4, memory: 16, disk_gb: 200, disaster: {outage: 4 h, loss: 30 min}, wishes: {second_copy: hyper-v-replica}}
  - {name: App, site: HQ, product: other, processors: 4, memory: 16, disk_gb: 200, disaster: {outage: 4 h, loss: 30 min}, depends_on: [DB], wishes: {second_copy: azure-site-recovery}}
