schema: 1
as_of: 2027-01-02
sites:
  - {name: Tokyo, host_release: 2025}
  - {name: Fukuoka, host_release: 2025, role: dr}
links:
  - {between: [Tokyo, Fukuoka]}
workloads:
  - {name: Directory, site: Tokyo, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 80, instances: 2, deployment: multi-master}
  - {name: Ledger, site: Tokyo, product: sql-server, processors: 8, memory: 64, disk_gb: 600, disaster: {outage: 1 h, loss: 0}}
