# An availability group on Linux that has to be back within two minutes.
sites: [{name: Main, host_release: 2025}]
workloads:
  - name: DB
    site: Main
    product: sql-server
    guest_system: linux
    deployment: ag
    processors: 4
    memory: 16
    disk_gb: 200
    tolerated: {outage: 2 min, loss: 0}
