schema: 1
as_of: 2027-01-02
sites:
  - {name: Campus, host_release: 2022, host_edition: datacenter, host_count: 4, shared_storage: {iscsi: yes}, witness: {two_places: yes, azure: yes}, places: {replication: storage-replica, round_trip: up-to-5}}
workloads:
  - {name: AD, site: Campus, product: ad-domain-controller, memory: 4, processors: 4, disk_gb: 80}
  - {name: Apps, site: Campus, product: other, memory: 16, processors: 4, disk_gb: 300, tolerated: {outage: 15 min}}
