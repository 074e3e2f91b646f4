"""A design with an author and a reviewer, to which tests add the user's own words."""

DESIGN = """\
schema: 1
author: A. Sato
reviewer: B. Ito
sites:
- {name: Main, host_release: 2025, host_count: 3, host_cores: 32, host_memory: 256,
   shared_storage: {s2d: yes}, local_controller: outside}
workloads:
- {name: DB, site: Main, product: sql-server, deployment: ag, processors: 4, memory: 32,
   disk_gb: 200, tolerated: {outage: 10 min}}
- {name: ERP, site: Main, product: other, processors: 2, memory: 8, disk_gb: 100,
   guest_system: 2016, tolerated: {outage: 1 h}}
- {name: Mail, site: Main, product: exchange, deployment: standalone, processors: 4, memory: 32,
   disk_gb: 200}
"""
