# Operating settings are named where their symptom can occur, and nowhere else.
- name: Heartbeat thresholds matter for an old cluster that is stretched or in operation.
  covers: [old-hosts-miss-few-heartbeats]
  design: |
    sites:
      - {name: Old, host_release: 2012, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: array}}
      - {name: New, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: array}}
      - {name: Running, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}, standing: yes}
      - {name: Planned, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}, standing: no}
    workloads:
      - {name: APP1, site: Old, product: other}
      - {name: APP2, site: New, product: other}
      - {name: APP3, site: Running, product: other}
      - {name: APP4, site: Planned, product: other}
  expect:
    severities: {short-interruption-evicts-hosts of Old: warning}
    findings: [short-interruption-evicts-hosts of Old]
    tasks: [check-heartbeat-thresholds of Old, check-heartbeat-thresholds of Running]
    absent_findings: [short-interruption-evicts-hosts of New, short-interruption-evicts-hosts of Running]
    absent_tasks: [check-heartbeat-thresholds of New, check-heartbeat-thresholds of Planned]

- name: A cluster in operation is checked for failing moves and interrupted CSVs, a planned one is not.
  covers: [live-migration-fails-by-the-machine, live-migration-fails-by-the-host, event-5120-reports-an-interrupted-csv]
  design: |
    sites:
      - {name: Running, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}, standing: yes}
      - {name: Planned, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP1, site: Running, product: other}
      - {name: APP2, site: Planned, product: other}
  expect:
    tasks: [check-live-migration of Running, check-csv-interruptions of Running]
    absent_tasks: [check-live-migration of Planned, check-csv-interruptions of Planned]

- name: VMQ drops the VLANs of moving machines on 2008 R2 only.
  covers: [vmq-drops-vlans-on-2008r2]
  design: |
    sites:
      - {name: Old, host_release: 2008R2, host_count: 2, shared_storage: {fc-san: yes}, networks: {guest-service: {vlan: yes}}}
      - {name: New, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}, networks: {guest-service: {vlan: yes}}}
    workloads:
      - {name: APP1, site: Old, product: other}
      - {name: APP2, site: New, product: other}
  expect:
    tasks: [check-vmq-for-live-migration of Old]
    absent_tasks: [check-vmq-for-live-migration of New]

- name: The cluster of an availability group on an old guest OS has to outlast a live migration too.
  covers: [guest-heartbeat-loosened-before-2016]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: OLD, site: Main, product: sql-server, deployment: ag, wishes: {host_layer: restart-and-live-migration}, guest_system: 2012R2}
      - {name: NEW, site: Main, product: sql-server, deployment: ag, wishes: {host_layer: restart-and-live-migration}, guest_system: 2019}
  expect:
    tasks: [loosen-guest-heartbeat of OLD]
    absent_tasks: [loosen-guest-heartbeat of NEW]

- name: The performance filter of 2012 hosts keeps the nodes of a guest cluster apart.
  covers: [netft-filter-2012]
  design: |
    sites:
      - {name: Old, host_release: 2012, host_count: 3, wishes: {platform: host-cluster}, shared_storage: {fc-san: yes}}
      - {name: New, host_release: 2016, host_count: 3, wishes: {platform: host-cluster}, shared_storage: {fc-san: yes}}
    workloads:
      - {name: A, site: Old, product: other, cluster_aware: yes, guest_system: 2012, wishes: {guest_layer: guest-cluster}, guest_storage: {iscsi: yes}}
      - {name: B, site: New, product: other, cluster_aware: yes, guest_system: 2012, wishes: {guest_layer: guest-cluster}, guest_storage: {iscsi: yes}}
  expect:
    tasks: [disable-netft-filter of A]
    absent_tasks: [disable-netft-filter of B]
