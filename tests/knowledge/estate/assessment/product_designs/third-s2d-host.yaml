schema: 1
as_of: 2026-12-31
sites:
  - {name: Main, standing: yes, host_release: 2022, host_count: 2, host_cores: 16, host_installed_memory: 256, s2d: {drives: 6, drive_gb: 3840}, wishes: {witness: file-share, network_pattern: storage-apart}, planned: {host_count: 3}}
workloads:
  - {name: Apps, site: Main, product: other, instances: 18, processors: 2, memory: 16, disk_gb: 300}
