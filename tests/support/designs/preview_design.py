"""A design of two sites whose changes are previewed."""

TWO_SITES = """
schema: 1
sites:
  - {name: A, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
  - {name: B, host_release: 2025, host_count: 1, role: dr}
workloads:
  - {name: DB, site: A, product: sql-server, disk_gb: 100, deployment: ag}
  - {name: APP, site: A, product: other, disk_gb: 100, survive: {site: yes},
     disaster: {outage: 4 h, loss: 2 min}}
"""
