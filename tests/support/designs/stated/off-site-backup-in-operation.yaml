schema: 1
as_of: 2026-12-30
sites:
  - {name: HQ, host_release: 2025, host_count: 3, host_cores: 32, host_memory: 384, standing: yes, volume_gb: 20000, wishes: {witness: file-share, network_pattern: converged}, adapters_speed: from-10, shared_storage: {fc-san: yes}, backup: {hours: 24, kept_days: 30, restore_mb_s: 300, isolated: yes}, offsite: {backup: yes, backup_hours: 24, restore_mb_s: 300, lead_hours: 8}}
workloads:
  - {name: DC, site: HQ, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 80, deployment: multi-master, instances: 2}
  - {name: App, site: HQ, product: other, processors: 4, memory: 16, disk_gb: 200, disaster: {outage: 3 d, loss: 2 d}}
