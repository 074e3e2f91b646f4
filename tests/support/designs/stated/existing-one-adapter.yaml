schema: 1
as_of: 2026-12-30
sites:
  - {name: Office, host_release: 2022, standing: yes, host_count: 3, host_cores: 16, host_memory: 110, local_controller: outside, adapters_speed: from-10, shared_storage: {s2d: yes}, s2d: {drives: 4, drive_gb: 1920}, adapters: 4, networks: {guest-service: {redundancy: single-nic}, csv: {plan: own-network, redundancy: separate-segments}}}
workloads:
  - {name: Apps, site: Office, product: other, instances: 4, processors: 2, memory: 8, disk_gb: 100, tolerated: {outage: 15 min}}
