# Designs on either side of a condition that decides a verdict.
- name: Paired pools miss objectives below their own 5 minutes of loss and 15 of failover; other products are not bound by them.
  covers: [skype-pool-pairing]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 4, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2019, host_count: 4}
    workloads:
      - {name: QUICK, site: Main, product: skype-for-business, deployment: pool, survive: {site: yes}, disaster: {loss: 1 h, outage: 10 min}, second_copy: {site: Sub}}
      - {name: DB, site: Main, product: sql-server, deployment: ag, survive: {site: yes}, disaster: {loss: 1 min, outage: 1 h}, second_copy: {site: Sub}}
  expect:
    verdicts: {application of second_copy of QUICK: insufficient}
    reasons: {application of second_copy of QUICK: [paired_pool_is_switched_too_slowly]}
    not_applied: [skype-pool-pairing of DB]

- name: Products on a single server have no partner, and those that could have one are told so.
  covers: [one-server-has-no-partner, oracle-rac-is-certified-apart, skype-front-end-pool, scom-several-management-servers, dynamics-several-servers]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SFB, site: Main, product: skype-for-business, deployment: standalone, instances: 1}
      - {name: SCOM, site: Main, product: operations-manager, deployment: standalone}
      - {name: AX, site: Main, product: dynamics, deployment: standalone}
      - {name: SP, site: Main, product: sharepoint, deployment: standalone}
      - {name: ORA, site: Main, product: oracle-database, deployment: standalone}
      - {name: SHARE, site: Main, product: application-file-server, deployment: standalone}
  expect:
    verdicts:
      application of guest_layer of SFB: not-applicable
      application of guest_layer of SCOM: not-applicable
      application of guest_layer of AX: not-applicable
      guest-cluster of guest_layer of ORA: not-applicable
      guest-cluster of guest_layer of SHARE: not-applicable
    reasons:
      application of guest_layer of SFB: [skype-front-end-pool]
      application of guest_layer of AX: [dynamics-several-servers]
      guest-cluster of guest_layer of ORA: [oracle-rac-is-certified-apart]
      guest-cluster of guest_layer of SHARE: [one-server-has-no-partner]
    findings: [own-protection-unused of SFB, own-protection-unused of SCOM, own-protection-unused of SP]
    applied: [product_has_recommended_protection_of_its_own of SP]
    not_applied: [skype-no-pool-of-two of SFB]

- name: Products that Site Recovery lists are told so beside Hyper-V Replica, which is advised against for a farm.
  covers: [site-recovery-lists-the-product, replica-copies-each-machine-for-itself]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: RDS, site: Main, product: remote-desktop-session-host, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: AX, site: Main, product: dynamics, deployment: farm, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: FILES, site: Main, product: file-server, deployment: standalone, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: SCOM, site: Main, product: operations-manager, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    verdicts: {hyper-v-replica of second_copy of AX: discouraged}
    reasons: {hyper-v-replica of second_copy of AX: [replica-copies-each-machine-for-itself]}
    findings: [listed-by-site-recovery of RDS]
    applied:
      - product_is_listed_by_site_recovery of AX
      - product_is_listed_by_site_recovery of FILES
      - product_is_listed_by_site_recovery of SCOM

- name: A guest cluster is recommended for users' files, and not supported for SQL Server 2008 or 2025 on Windows Server 2016.
  covers: [users-files-on-general-use-cluster, sql-2008-not-on-windows-2016]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: FILES, site: Main, product: file-server, deployment: clustered, guest_storage: {iscsi: yes}}
      - {name: DB, site: Main, product: sql-server, product_release: 2008R2, guest_system: 2016, deployment: fci, guest_storage: {iscsi: yes}}
      - {name: NEW, site: Main, product: sql-server, product_release: 2025, guest_system: 2016, deployment: fci, guest_storage: {iscsi: yes}}
  expect:
    verdicts: {guest-cluster of guest_layer of DB: not-supported, guest-cluster of guest_layer of NEW: not-supported}
    reasons:
      guest-cluster of guest_layer of FILES: [product_recommends_guest_cluster, users-files-on-general-use-cluster]
      guest-cluster of guest_layer of DB: [product_says_not_supported_of_guest_cluster, sql-2008-not-on-windows-2016]
      guest-cluster of guest_layer of NEW: [product_says_not_supported_of_guest_cluster, sql-2025-needs-windows-2019]

- name: Parity cannot be spread over two rooms, and is too slow for machines on 2016 as later.
  covers: [campus-volumes-have-two-or-four-copies, parity-for-cold-data]
  design: |
    sites:
      - {name: Campus, host_release: 2025, host_count: 8, shared_storage: {s2d: yes}, witness: {two_places: yes}, wishes: {platform: host-cluster}}
      - {name: Old, host_release: 2016, host_count: 4, shared_storage: {s2d: yes}, wishes: {platform: host-cluster}}
    workloads:
      - {name: A, site: Campus, product: other}
      - {name: B, site: Old, product: other}
  expect:
    verdicts:
      dual-parity of pool_resiliency of Campus: not-applicable
      dual-parity of pool_resiliency of Old: discouraged
    reasons:
      dual-parity of pool_resiliency of Campus: [campus-volumes-have-two-or-four-copies]
      dual-parity of pool_resiliency of Old: [parity-for-cold-data]

- name: Storage Replica between standalone hosts joins like with like, and hosts without S2D need no Datacenter for it.
  covers: [host-networks-without-switch]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 1, host_edition: standard, shared_storage: {s2d: no}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
      - {name: Other, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, wishes: {network_pattern: separate}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: WEB, site: Other, product: other}
  expect:
    not_applied: [storage_replica_does_not_join_a_cluster_with_single_hosts of APP, s2d-datacenter-only of Main]
    reasons: {no-switch of virtual_switch.csv of Other: [host-networks-without-switch]}

- name: A guest cluster on a VHD Set needs a host cluster even where no failure has to be survived.
  covers: [vhd-set-needs-host-cluster]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DB, site: Main, product: sql-server, deployment: fci, survive: {host: no}, guest_storage: {vhd-set: yes}}
  expect:
    decisions: {platform of Main: host-cluster}
    verdicts: {standalone of platform of Main: insufficient}
    reasons: {standalone of platform of Main: [standalone_hosts_leave_a_need_unmet]}

- name: Without a host cluster nothing is said of live migration over ALUA, nor of the networks of S2D.
  covers: [host-cluster-fails-over-guests]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {s2d: yes}, wishes: {platform: standalone}}
    workloads:
      - {name: DB, site: Main, product: sql-server, deployment: fci, fibre_channel_paths: alua, guest_storage: {virtual-fibre-channel: yes}}
  expect:
    decisions: {platform of Main: standalone}
    reasons: {restart-only of host_layer of DB: [host-cluster-fails-over-guests]}
    not_applied: [live_migration_of_nodes_by_alua_is_not_supported of DB, s2d-on-a-set-switch of Main]

- name: Guidance for 2012 and later says nothing of a cluster of 2008 R2.
  covers: [csv-is-the-premise]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_count: 2, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
    workloads:
      - {name: DB, site: Main, product: sql-server, guest_system: 2008R2, deployment: fci, fibre_channel_paths: alua, guest_storage: {virtual-fibre-channel: yes}}
  expect:
    reasons: {csv of machine_storage of Main: [csv-is-the-premise]}
    not_applied:
      - two-nodes-need-a-witness of Main
      - not-converged-below-10-gbps of Main
      - no-live-migration-with-alua-in-guests of DB

- name: Hosts of 2012 R2 have no S2D, so the speed of its network is no objection.
  covers: [host-cluster-fails-over-guests]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 3, shared_storage: {s2d: yes, fc-san: yes}, s2d: {network: below-10}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    verdicts: {s2d of host_storage of Main: not-supported}
    reasons: {host-cluster of platform of Main: [host-cluster-fails-over-guests]}
    not_applied: [s2d-needs-10-gbps of Main]

- name: A balanced farm on two hosts stays up through maintenance, and no restart is without an outage.
  covers: [host-cluster-restarts-machines]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, instances: 2, survive: {maintenance: yes}}
      - {name: APP, site: Main, product: other, instances: 1, tolerated: {outage: 0}}
  expect:
    applied: [load_balancer_covers_maintenance of WEB]
    reasons: {nothing+restart-alone of pair of APP: [restart_alone_takes_longer_than_tolerated_after_a_host_failure]}

- name: A guest in a workgroup cannot have its service watched, whichever way the hosts restart it.
  covers: [service-monitoring-needs-trust]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, instances: 1, survive: {service: yes}, monitoring: {trust: workgroup}}
  expect:
    reasons: {application+restart-alone of pair of APP: [service-monitoring-needs-trust]}

- name: Where hosts of two makers cannot move a machine, the length of a quick migration is beside the point.
  covers: [no-moves-between-makers]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, host_processors: other-makers, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, instances: 1, survive: {maintenance: yes}}
  expect:
    reasons: {restart-only of host_layer of APP: [no-moves-between-makers]}
    not_applied: [application_with_restart_only_does_not_cover_maintenance of APP]

- name: Without shared disks nothing speaks for a disk witness.
  covers: [host-cluster-fails-over-guests]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {smb3: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    reasons: {host-cluster of platform of Main: [host-cluster-fails-over-guests]}
    not_applied: [disk_witness_suits_shared_disks of Main]
