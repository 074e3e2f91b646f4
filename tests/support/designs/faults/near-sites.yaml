schema: 1
as_of: 2027-01-02
sites:
  - {name: Mill, standing: yes, host_release: 2025, host_count: 2, host_cores: 16, host_memory: 192, shared_storage: {iscsi: yes}}
  - {name: Annex, role: dr, standing: yes, host_release: 2025, host_count: 2, host_cores: 16, host_memory: 96, shared_storage: {iscsi: yes}}
links:
  - {between: [Mill, Annex], replica_mbps: 5, round_trip: up-to-5}
workloads:
  - {name: AD, site: Mill, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 80, instances: 2, deployment: multi-master}
  - {name: Apps, site: Mill, product: other, processors: 2, memory: 16, disk_gb: 200, instances: 10, tolerated: {outage: 15 min}, survive: {site: yes}, disaster: {loss: 0, outage: 10 min}}
