schema: 1
as_of: 2026-12-31
sites:
- {name: A, host_release: 2022, host_count: 2, existing: {storage: yes}, volume_gb: 4000, shared_storage: {iscsi: yes}, persistent_reservation: {iscsi: no}}
workloads:
- {name: App, site: A, product: other, processors: 4, memory: 32, disk_gb: 500, wishes: {guest_layer: guest-cluster}, tolerated: {outage: 10 min}}
