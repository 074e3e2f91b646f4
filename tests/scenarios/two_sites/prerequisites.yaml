# What a campus cluster and Storage Replica ask for beyond the choice itself.
- name: A campus cluster has its own equipment and volumes, a pool in one room does not.
  covers: [campus-cluster-has-no-cache, four-copies-are-asked-for-by-name]
  design: |
    sites:
      - name: Campus
        host_release: 2025
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
        witness: {two_places: yes, azure: yes}
        places: {round_trip: up-to-1}
      - {name: Room, host_release: 2025, host_edition: datacenter, host_count: 4, shared_storage: {s2d: yes}}
    workloads:
      - {name: ERP, site: Campus, product: other, survive: {site: yes}}
      - {name: APP, site: Room, product: other, survive: {host: yes}}
  expect:
    tasks: [confirm-campus-equipment of Campus, create-s2d-volumes-with-four-copies of Campus]
    absent_tasks: [confirm-campus-equipment of Room, create-s2d-volumes-with-four-copies of Room]

- name: The known issues of Storage Replica reach a stretched cluster, those of 2016 only on 2016.
  covers:
    - storage-replica-has-known-limits
    - stretched-cluster-needs-disks-and-addresses
    - asynchronous-disks-of-2016-move-by-a-cmdlet
  design: |
    sites:
      - name: Old
        host_release: 2016
        host_edition: datacenter
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes, azure: yes}
        places: {replication: storage-replica-asynchronous, round_trip: up-to-5}
      - name: New
        host_release: 2019
        host_edition: datacenter
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes, azure: yes}
        places: {replication: storage-replica-asynchronous, round_trip: up-to-5}
      - name: Near
        host_release: 2016
        host_edition: datacenter
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes, azure: yes}
        places: {replication: storage-replica, round_trip: up-to-5}
      - name: Arrays
        host_release: 2016
        host_edition: datacenter
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes, azure: yes}
        places: {replication: array, round_trip: up-to-5}
    workloads:
      - {name: APP1, site: Old, product: other, survive: {host: yes}}
      - {name: APP2, site: New, product: other, survive: {host: yes}}
      - {name: APP3, site: Near, product: other, survive: {host: yes}}
      - {name: APP4, site: Arrays, product: other, survive: {host: yes}}
  expect:
    tasks:
      - confirm-storage-replica-limits of Near
      - plan-storage-replica-volumes of Near
      - define-stretched-cluster-resources of New
      - rehearse-reversing-the-partnership of Old
    absent_tasks:
      - confirm-storage-replica-limits of Arrays
      - plan-storage-replica-volumes of Arrays
      - define-stretched-cluster-resources of Arrays
      - rehearse-reversing-the-partnership of New
      - rehearse-reversing-the-partnership of Near

- name: Clusters that replicate volumes grant each other access, and cache drives slow the replication.
  covers: [clusters-grant-each-other-access, s2d-cache-slows-storage-replica, other-copies-are-watched-and-rehearsed]
  design: |
    sites:
      - {name: Hybrid, host_release: 2022, host_edition: datacenter, host_count: 4, shared_storage: {s2d: yes}, s2d: {media: hdd-and-cache}}
      - {name: Fibre, host_release: 2022, host_edition: datacenter, host_count: 4, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_edition: datacenter, host_count: 4, shared_storage: {s2d: yes}}
    links:
      - {between: [Hybrid, Sub], round_trip: up-to-5}
      - {between: [Fibre, Sub], round_trip: up-to-5}
    workloads:
      - {name: APP, site: Hybrid, product: other, survive: {site: yes}, second_copy: {site: Sub}, disaster: {loss: 0 s}}
      - {name: ERP, site: Fibre, product: other, survive: {site: yes}, second_copy: {site: Sub}, disaster: {loss: 0 s}}
      - {name: WEB, site: Hybrid, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of APP: storage-replica, second_copy of ERP: storage-replica}
    tasks:
      - confirm-storage-replica-limits of ERP
      - plan-access-between-clusters of ERP
      - copy-by-storage-replica of ERP
      - confirm-latency-with-s2d-cache of APP
    absent_tasks:
      - confirm-storage-replica-limits of WEB
      - plan-access-between-clusters of WEB
      - confirm-latency-with-s2d-cache of ERP
      - confirm-latency-with-s2d-cache of WEB

- name: Disks and addresses are prepared for a cluster stretched by Storage Replica on 2016, and 2012 R2 has no such cluster.
  covers: [stretched-cluster-needs-disks-and-addresses]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: storage-replica}}
      - {name: Old, host_release: 2012R2, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: storage-replica}}
    workloads:
      - {name: APP1, site: Main, product: other}
      - {name: APP2, site: Old, product: other}
  expect:
    tasks: [define-stretched-cluster-resources of Main]
    absent_tasks: [define-stretched-cluster-resources of Old]
