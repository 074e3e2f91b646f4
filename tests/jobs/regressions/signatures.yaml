# Model-labelled. CONTRIBUTING.md describes the format.

a copy that becomes synchronous after signing gets the link that its writes need:
  # The replication between domain controllers is not synchronous, so it holds no slow link.
  design: |
    schema: 1
    as_of: 2027-01-08
    sites: [{name: Main, host_release: 2025}, {name: Far, role: dr, host_release: 2025}]
    links: [{between: [Main, Far], connected: yes, round_trip: up-to-5}]
    workloads:
    - {name: Orders, site: Main, product: sql-server, deployment: fci, processors: 2, memory: 8,
       disk_gb: 90, survive: {host: no}, guest_storage: {virtual-fibre-channel: yes}}
    - {name: Domain, site: Main, product: ad-domain-controller, processors: 2, memory: 8, disk_gb: 90}
  steps:
  - expect: {order: {line at Main: 1000}}
  - choose: {row: combined-clustering, option: hosts-only}
  - expect: {order: {line at Main: 10}}
  - sign: "1.0"
  - choose: {row: combined-clustering, option: two-layers}
  - expect: {order: {line at Main: 1000}}
