# Storage Spaces Direct over two places: the campus cluster of Windows Server 2025, and what is none.
- name: Four hosts of 2025 in two rooms keep four copies of their data and survive the loss of a room.
  covers:
    - campus-cluster-from-2025
    - campus-cluster-survives-a-room
    - campus-cluster-has-two-racks
    - campus-volumes-keep-four-copies
    - one-place-of-two-is-survived
  design: |
    sites:
      - name: Campus
        host_release: 2025
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
        s2d: {network: rdma-25, drives: 4, drive_gb: 4000}
        witness: {two_places: yes, azure: yes}
        places: {round_trip: up-to-1}
    workloads:
      - {name: ERP, site: Campus, product: other, survive: {site: yes}, disaster: {loss: 0}}
  expect:
    decisions:
      host_storage of Campus: s2d
      pool_resiliency of Campus: four-copy-mirror
      second_copy of ERP: stretched-cluster
    verdicts:
      four-copy-mirror of pool_resiliency of Campus: recommended
      three-way-mirror of pool_resiliency of Campus: not-applicable
      stretched-cluster of second_copy of ERP: recommended
    tasks: [install-campus-update of Campus, define-rooms-as-racks of Campus]
    findings: [one-place-of-two of ERP]
    absent_findings: [rooms-too-far-apart of Campus, storage-in-one-place of Campus]
    absent_tasks: [set-up-storage-replica of Campus, define-places-as-sites of Campus]

- name: On 2022 one pool of Storage Spaces Direct cannot span two places, and nothing is left for a host cluster.
  covers: [campus-cluster-from-2025]
  design: |
    sites:
      - name: Campus
        host_release: 2022
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
        s2d: {network: rdma-25}
        witness: {two_places: yes}
        places: {round_trip: up-to-1}
        wishes: {host_storage: s2d}
    workloads:
      - {name: ERP, site: Campus, product: other, survive: {site: yes}}
  expect:
    decisions: {platform of Campus: none}
    verdicts:
      s2d of host_storage of Campus: not-supported
      four-copy-mirror of pool_resiliency of Campus: not-supported
      stretched-cluster of second_copy of ERP: not-applicable
    findings: [s2d-over-two-places of Campus]
    severities: {s2d-over-two-places of Campus: critical}
    absent_tasks: [install-campus-update of Campus]

- name: Two pools of Storage Spaces Direct joined by Storage Replica are no stretched cluster on 2022.
  covers: [s2d-not-in-a-stretched-cluster, topology-page-has-an-s2d-stretch-cluster]
  design: |
    sites:
      - name: Metro
        host_release: 2022
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica}
    workloads:
      - {name: ERP, site: Metro, product: other, survive: {site: yes}}
  expect:
    verdicts: {s2d of host_storage of Metro: not-supported}
    findings: [s2d-with-storage-replica of Metro]
    severities: {s2d-with-storage-replica of Metro: critical}
    conflicts:
      - s2d-not-in-a-stretched-cluster over topology-page-has-an-s2d-stretch-cluster of Metro by certainty

- name: Nor are they on 2025, where one pool over both rooms is the way.
  covers: [s2d-not-in-a-stretched-cluster]
  design: |
    sites:
      - name: Metro
        host_release: 2025
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica-asynchronous}
      - name: Campus
        host_release: 2025
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
        witness: {two_places: yes}
    workloads:
      - {name: ERP, site: Metro, product: other, survive: {site: yes}}
      - {name: CRM, site: Campus, product: other, survive: {site: yes}}
  expect:
    decisions: {platform of Metro: none, second_copy of CRM: stretched-cluster}
    verdicts: {s2d of host_storage of Metro: not-supported}
    findings: [s2d-with-storage-replica of Metro]
    absent_findings: [s2d-over-two-places of Metro, s2d-with-storage-replica of Campus]
    absent_conflicts:
      - s2d-not-in-a-stretched-cluster with topology-page-has-an-s2d-stretch-cluster of Campus

- name: Where the hosts also have an array, a pool that cannot span both rooms is set aside and fails nothing.
  covers: [s2d-not-in-a-stretched-cluster]
  design: |
    sites:
      - name: Old
        host_release: 2022
        host_edition: datacenter
        host_count: 3
        shared_storage: {s2d: yes, iscsi: yes}
        s2d: {media: hdd-and-cache}
        witness: {two_places: yes}
        places: {replication: storage-replica}
      - name: Large
        host_release: 2025
        host_edition: datacenter
        host_count: 12
        shared_storage: {s2d: yes, iscsi: yes}
        witness: {two_places: yes}
        places: {replication: array}
      - name: Fibre
        host_release: 2025
        host_edition: datacenter
        host_count: 3
        shared_storage: {s2d: yes, fc-san: yes}
        witness: {two_places: yes}
        places: {replication: array}
    workloads:
      - {name: ERP, site: Old, product: other}
      - {name: CRM, site: Large, product: other}
      - {name: WEB, site: Fibre, product: other}
  expect:
    decisions: {host_storage of Old: iscsi, host_storage of Large: iscsi, host_storage of Fibre: fc-san}
    verdicts: {s2d of host_storage of Old: not-supported, s2d of host_storage of Large: not-supported}
    absent_findings:
      - s2d-over-two-places of Old
      - s2d-with-storage-replica of Old
      - s2d-stretch-described of Old
      - campus-with-hard-disks of Old
      - campus-with-odd-hosts of Old
      - campus-with-odd-hosts of Fibre
      - campus-with-too-many-hosts of Large
      - replication-without-arrays of Large

- name: Storage Replica stretches neither a pool nor a virtual SAN, and an array beside them is taken instead.
  covers: [s2d-not-in-a-stretched-cluster, virtual-san-is-one-set-of-disks]
  design: |
    sites:
      - {name: Metro, host_release: 2025, host_edition: datacenter, host_count: 4,
         shared_storage: {s2d: yes, virtual-san: yes},
         witness: {two_places: yes}, places: {replication: storage-replica}}
      - {name: Virtual, host_release: 2025, host_edition: datacenter, host_count: 2,
         shared_storage: {virtual-san: yes},
         witness: {two_places: yes}, places: {replication: storage-replica-asynchronous}}
      - {name: Fibre, host_release: 2025, host_edition: datacenter, host_count: 4,
         shared_storage: {s2d: yes, virtual-san: yes, fc-san: yes},
         witness: {two_places: yes}, places: {replication: storage-replica}}
      - {name: Mirror, host_release: 2025, host_edition: datacenter, host_count: 2,
         shared_storage: {virtual-san: yes}, witness: {two_places: yes}, places: {replication: none}}
    workloads:
      - {name: ERP, site: Metro, product: other}
      - {name: CRM, site: Virtual, product: other}
      - {name: WEB, site: Fibre, product: other}
      - {name: Mail, site: Mirror, product: other}
  expect:
    decisions: {host_storage of Fibre: fc-san, host_storage of Mirror: virtual-san}
    verdicts:
      virtual-san of host_storage of Virtual: not-supported
      virtual-san of host_storage of Fibre: not-supported
    findings:
      - s2d-with-storage-replica of Metro
      - virtual-san-with-storage-replica of Metro
      - virtual-san-with-storage-replica of Virtual
    severities: {s2d-with-storage-replica of Metro: critical, virtual-san-with-storage-replica of Virtual: critical}
    absent_findings:
      - s2d-with-storage-replica of Fibre
      - virtual-san-with-storage-replica of Fibre
      - virtual-san-with-storage-replica of Mirror

- name: Hard disks, or three hosts over two rooms, make no campus cluster.
  covers: [campus-cluster-takes-flash, campus-cluster-has-as-many-hosts-in-each-room]
  design: |
    sites:
      - name: Disks
        host_release: 2025
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
        s2d: {media: hdd-and-cache}
        witness: {two_places: yes}
      - name: Odd
        host_release: 2025
        host_edition: datacenter
        host_count: 3
        shared_storage: {s2d: yes}
        witness: {two_places: yes}
      - name: One
        host_release: 2025
        host_edition: datacenter
        host_count: 3
        shared_storage: {s2d: yes}
        s2d: {media: hdd-and-cache}
    workloads:
      - {name: ERP, site: Disks, product: other}
      - {name: CRM, site: Odd, product: other}
      - {name: WEB, site: One, product: other}
  expect:
    decisions: {platform of Disks: none, platform of Odd: none, host_storage of One: s2d}
    verdicts:
      s2d of host_storage of Disks: not-supported
      s2d of host_storage of Odd: not-supported
      four-copy-mirror of pool_resiliency of One: not-applicable
    findings: [campus-with-hard-disks of Disks, campus-with-odd-hosts of Odd]
    severities:
      campus-with-hard-disks of Disks: critical
      campus-with-odd-hosts of Odd: critical

- name: Twelve hosts are too many for a campus cluster, and three copies cannot be divided between two rooms.
  covers:
    - campus-cluster-has-as-many-hosts-in-each-room
    - campus-volumes-have-two-or-four-copies
    - two-copies-of-a-campus-cluster
  design: |
    sites:
      - name: Large
        host_release: 2025
        host_edition: datacenter
        host_count: 12
        shared_storage: {s2d: yes}
        witness: {two_places: yes}
      - name: Three
        host_release: 2025
        host_edition: datacenter
        host_count: 10
        shared_storage: {s2d: yes}
        witness: {two_places: yes}
        wishes: {pool_resiliency: three-way-mirror}
      - name: Two
        host_release: 2025
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
        witness: {two_places: yes}
        wishes: {pool_resiliency: two-way-mirror}
    workloads:
      - {name: ERP, site: Large, product: other}
      - {name: CRM, site: Three, product: other}
      - {name: WEB, site: Two, product: other}
  expect:
    decisions:
      platform of Large: none
      pool_resiliency of Three: four-copy-mirror
      pool_resiliency of Two: two-way-mirror
    verdicts:
      s2d of host_storage of Large: not-supported
      three-way-mirror of pool_resiliency of Three: not-applicable
      two-way-mirror of pool_resiliency of Two: discouraged
    findings: [campus-with-too-many-hosts of Large]
    severities: {campus-with-too-many-hosts of Large: critical}

- name: One host in each of two rooms keeps four copies by a nested mirror, and should be no further than 1 ms away.
  covers: [campus-cluster-within-1-ms, nested-resiliency-2019-two-servers, two-hosts-in-each-place]
  design: |
    sites:
      - name: Rooms
        host_release: 2025
        host_edition: datacenter
        host_count: 2
        shared_storage: {s2d: yes}
        witness: {two_places: yes, azure: yes}
    workloads:
      - {name: ERP, site: Rooms, product: other, survive: {site: yes}}
  expect:
    decisions: {pool_resiliency of Rooms: nested-two-way-mirror, second_copy of ERP: stretched-cluster}
    verdicts: {four-copy-mirror of pool_resiliency of Rooms: not-applicable}
    findings: [rooms-too-far-apart of Rooms, one-host-in-a-place of Rooms]
    severities: {rooms-too-far-apart of Rooms: warning}

- name: Hosts beyond the size of a pool are divided, and joined by a cluster set only on 2019.
  covers: [cluster-sets-join-clusters, cluster-sets-deprecated-2025, cluster-sets-have-no-future]
  design: |
    sites:
      - {name: Older, host_release: 2019, host_edition: datacenter, host_count: 20, shared_storage: {s2d: yes}}
      - {name: Newer, host_release: 2025, host_edition: datacenter, host_count: 20, shared_storage: {s2d: yes}}
      - {name: Between, host_release: 2022, host_edition: datacenter, host_count: 20, shared_storage: {s2d: yes}}
      - {name: Fits, host_release: 2022, host_edition: datacenter, host_count: 16, shared_storage: {s2d: yes}}
    workloads:
      - {name: ERP, site: Older, product: other}
      - {name: CRM, site: Newer, product: other}
      - {name: WEB, site: Fits, product: other}
  expect:
    findings: [cluster-set of Older, no-cluster-set of Newer]
    severities:
      cluster-set of Older: info
      no-cluster-set of Newer: info
    absent_findings: [cluster-set of Newer, no-cluster-set of Older, cluster-set of Between, cluster-set of Fits]
