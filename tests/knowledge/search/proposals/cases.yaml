# What is proposed for the estates that architects come with: ``variants`` in their order, what is
# assumed of a site in the first one, and what is decided there. ``by`` names the records that say so;
# where these are judgements, so is the order.
- name: three new hosts without storage
  by: [fewer-kinds-of-equipment-first, restart-by-itself-before-by-hand, three-way-mirror-needs-three-servers]
  design:
    schema: 1
    sites: [{name: Main, host_release: "2025", host_count: 3}]
    workloads: [{name: Applications, site: Main, product: other, guest_system: "2022"}]
  variants: [s2d, iscsi, standalone]
  first: {shared_storage.s2d: "yes"}
- name: three answers
  by: [fewer-kinds-of-equipment-first, restart-by-itself-before-by-hand, three-way-mirror-needs-three-servers]
  design:
    schema: 1
    sites: [{name: Main, host_release: "2025"}]
    workloads: [{name: Applications, site: Main, product: other, guest_system: "2022"}]
  variants: [s2d, iscsi, standalone]
  first: {shared_storage.s2d: "yes", host_count: 3}
- name: the same where the release is not known either
  by: [latest-release-is-recommended]
  design:
    schema: 1
    sites: [{name: Main, host_release: unknown}]
    workloads: [{name: Applications, site: Main, product: other, guest_system: "2022"}]
  variants: [s2d, iscsi, standalone]
  first: {host_release: "2025", shared_storage.s2d: "yes", host_count: 3}
- name: 38 machines and a second building that may be used
  by: [campus-volumes-keep-four-copies, fewer-kinds-of-equipment-first, house-size-of-a-host]
  design: &buildings
    schema: 1
    sites: [{name: Main, host_release: "2025", witness: {two_places: unknown}, places: {round_trip: up-to-1}}]
    workloads:
      - {name: Domain, site: Main, product: ad-domain-controller, guest_system: "2022", instances: 2, memory: 8}
      - {name: Databases, site: Main, product: sql-server, guest_system: "2022", instances: 4, memory: 64}
      - {name: Files, site: Main, product: file-server, guest_system: "2022", instances: 2, memory: 16}
      - {name: Applications, site: Main, product: other, guest_system: "2022", instances: 30, memory: 16}
  variants: [s2d, iscsi, campus]
  # 784 GB; each of the two hosts that are left takes half of it, and room for the largest machine
  first: {shared_storage.s2d: "yes", s2d.network: rdma-25, host_count: 3, witness.two_places: "no", host_memory: 473}  # 94 % of 512, less 8
- name: the same over both buildings
  by: [campus-volumes-keep-four-copies, s2d-rdma-from-4-servers, fewer-kinds-of-equipment-first]
  design:
    <<: *buildings
    sites: [{name: Main, host_release: "2025", witness: {two_places: "yes"}, places: {round_trip: up-to-1}}]
  variants: [campus, stretched-replica]
  first: {shared_storage.s2d: "yes", s2d.network: rdma-25, host_count: 4, host_memory: 473}  # 94 % of 512, less 8
- name: both buildings before the campus cluster existed
  by: [campus-cluster-from-2025, two-hosts-in-each-place]
  design:
    schema: 1
    sites: [{name: Main, host_release: "2022", witness: {two_places: "yes"}}]
    workloads: [{name: Applications, site: Main, product: other, guest_system: "2022"}]
  variants: [stretched-replica]
  first: {shared_storage.iscsi: "yes", places.replication: storage-replica, host_count: 4}
- name: branch of two hosts with Azure
  by: [fewer-kinds-of-equipment-first, restart-by-itself-before-by-hand]
  design:
    schema: 1
    sites: [{name: Branch, host_release: "2025", host_count: 2, witness: {azure: "yes"}}]
    workloads: [{name: Files, site: Branch, product: file-server, guest_system: "2022"}]
  variants: [s2d, iscsi, standalone]
  first: {shared_storage.s2d: "yes"}
  decisions: {witness: cloud}
- name: branch of two hosts without Azure
  by: [two-hosts-alone-have-no-other-server, share-with-a-local-account-from-2019]
  design:
    schema: 1
    sites: [{name: Branch, host_release: "2025", host_count: 2, witness: {azure: "no"}}]
    workloads: [{name: Files, site: Branch, product: file-server, guest_system: "2022"}]
  variants: [s2d, iscsi, standalone]
  first: {shared_storage.s2d: "yes"}
  decisions: {witness: usb-share}
- name: twenty hosts
  by: [s2d-at-most-16-servers, one-cluster-before-two]
  design:
    schema: 1
    sites: [{name: Main, host_release: "2025", host_count: 20}]
    workloads:
      - {name: Applications, site: Main, product: other, guest_system: "2022", instances: 60}
      - {name: Databases, site: Main, product: sql-server, guest_system: "2022", instances: 10}
  variants: [iscsi, two-s2d-clusters, standalone]
  first: {shared_storage.iscsi: "yes"}
- name: hosts with a SAN are clustered on it
  by: [host-cluster-restarts-machines]
  design:
    schema: 1
    sites: [{name: Main, host_release: "2022", host_count: 4, shared_storage: {fc-san: "yes"}}]
    workloads: [{name: Mail, site: Main, product: exchange, product_release: "2019", guest_system: "2022"}]
  variants: [""]
  first: {}
  decisions: {platform: host-cluster}
- name: two standalone hosts of a small firm
  by: [requirements-before-effort, fewer-kinds-of-equipment-first]
  design:
    schema: 1
    sites: [{name: Office, host_release: "2025", host_count: 2, wishes: {platform: standalone}}]
    workloads: [{name: Files, site: Office, product: file-server, guest_system: "2025"}]
  variants: [standalone, s2d, iscsi]
  decisions: {platform: standalone}
- name: new hosts in place of those of 2012 R2
  by: [latest-release-is-recommended, fewer-kinds-of-equipment-first, three-way-mirror-needs-three-servers]
  design:
    schema: 1
    sites: [{name: Main, host_release: unknown, host_count: 3}]
    workloads:
      - {name: Applications, site: Main, product: other, guest_system: "2012R2", instances: 20, memory: 8}
      - {name: Files, site: Main, product: file-server, guest_system: "2012R2", memory: 16}
  variants: [s2d, iscsi, standalone]
  # 176 GB on the two hosts that are left
  first: {host_release: "2025", shared_storage.s2d: "yes", host_memory: 112}  # 94 % of 128, less 8
- name: hosts of 2012 R2 that stay
  by: [latest-release-is-recommended, restart-by-itself-before-by-hand]
  design:
    schema: 1
    sites: [{name: Main, host_release: "2012R2", host_count: 3, standing: "yes"}]
    workloads: [{name: Applications, site: Main, product: other, guest_system: "2016"}]
  variants: [iscsi, standalone]
  first: {upgrade_to: "2025", shared_storage.iscsi: "yes"}
- name: an SQL Server failover cluster instance on a SAN, nothing said of its disks
  by: [shared-storage-is-clustered, vhd-set-needs-host-cluster, combined-clustering-discouraged]
  design:
    schema: 1
    sites: [{name: Main, host_release: "2022", host_count: 3, shared_storage: {fc-san: "yes"}}]
    workloads: [{name: Data, site: Main, product: sql-server, deployment: fci, instances: 2, guest_system: "2022"}]
  variants: [""]
  decisions: {platform: host-cluster, guest_layer of Data: guest-cluster, guest_storage of Data: vhd-set}
- name: copies at the one site that is there for them
  by: [shared-storage-is-clustered]
  design:
    schema: 1
    sites:
      - {name: Main, host_release: "2022", host_count: 3, shared_storage: {fc-san: "yes"}}
      - {name: Copies, role: dr, host_release: "2022", host_count: 2, shared_storage: {fc-san: "yes"}}
    workloads: [{name: Applications, site: Main, product: other, guest_system: "2022"}]
  variants: [""]
  decisions: {second_copy of Applications: hyper-v-replica, platform of Copies: host-cluster}
