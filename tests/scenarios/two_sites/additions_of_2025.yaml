# What Windows Server 2025 adds to storage over two places.
- name: Storage Replica of 2025 offers compression and the enhanced log, and that of 2022 does not.
  covers: [storage-replica-of-2025-has-two-options]
  design: |
    sites:
      - {name: New, host_release: 2025, host_edition: datacenter, host_count: 4, shared_storage: {fc-san: yes},
         witness: {two_places: yes, azure: yes}, places: {replication: storage-replica, round_trip: up-to-1}}
      - {name: Old, host_release: 2022, host_edition: datacenter, host_count: 4, shared_storage: {fc-san: yes},
         witness: {two_places: yes, azure: yes}, places: {replication: storage-replica, round_trip: up-to-1}}
      - {name: Main, host_release: 2025, host_edition: datacenter, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, host_release: 2025, host_edition: datacenter, host_count: 3, role: dr, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP1, site: New, product: other, survive: {host: yes}}
      - {name: APP2, site: Old, product: other, survive: {host: yes}}
      - {name: APP3, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: storage-replica}}
  expect:
    tasks: [choose-storage-replica-options of New, choose-storage-replica-options of APP3]
    absent_tasks: [choose-storage-replica-options of Old]

- name: A campus cluster reads in its own room.
  covers: [campus-cluster-reads-the-nearest-copy]
  design: |
    sites:
      - {name: Campus, host_release: 2025, host_edition: datacenter, host_count: 4, shared_storage: {s2d: yes},
         witness: {two_places: yes, azure: yes}, places: {replication: none, round_trip: up-to-1}}
      - {name: Room, host_release: 2025, host_edition: datacenter, host_count: 4, shared_storage: {s2d: yes}}
    workloads:
      - {name: APP1, site: Campus, product: other, survive: {host: yes}}
      - {name: APP2, site: Room, product: other, survive: {host: yes}}
  expect:
    findings: [reads-stay-in-the-room of Campus]
    severities: {reads-stay-in-the-room of Campus: info}
    absent_findings: [reads-stay-in-the-room of Room]
