schema: 1
as_of: 2026-12-31
sites:
  - {name: Main, host_release: 2025, host_count: 4, shared_storage: {s2d: yes}, s2d: {media: hdd-and-cache}}
workloads:
  - {name: Files, site: Main, product: other, instances: 20, processors: 4, memory: 32, disk_gb: 12000}
