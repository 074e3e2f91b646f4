# The sites are too far apart for synchronous replication, and the hosts are short of memory.
schema: 1
as_of: 2027-01-02
sites:
  - {name: "*Main*", host_release: 2025, host_count: 2, host_installed_memory: 64}
  - {name: Far, role: dr, host_release: 2025}
links:
  - {between: ["*Main*", Far], round_trip: more}
workloads:
  - {name: Files, site: "*Main*", product: file-server, processors: 4, memory: 80, disk_gb: 200, disaster: {outage: 4 h, loss: 0}}
