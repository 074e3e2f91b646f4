# How the hosts of a standing site come to a later release, and where there is no way.
- name: From 2012 R2 to 2016 the nodes are upgraded one by one, which leaves two hosts without a spare.
  covers:
    - rolling-upgrade-from-2012r2
    - mixed-releases-within-4-weeks
    - functional-level-is-final
    - machine-version-is-raised-last
    - updating-stops-during-rolling-upgrade
    - nodes-may-be-upgraded-in-place
    - nodes-are-installed-anew
    - a-node-to-spare-during-rolling-upgrade
    - slat-from-2016
    - support-near-its-end
  design: |
    as_of: 2026-11-22
    sites:
      - {name: Main, standing: yes, host_release: 2012R2, upgrade_to: 2016, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {platform of Main: host-cluster}
    findings:
      - rolling-upgrade-possible of Main
      - mixed-releases-for-weeks of Main
      - no-node-to-spare of Main
      - moved-to-a-release-that-ends of Main
    tasks:
      - rolling-upgrade-1-prepare of Main
      - rolling-upgrade-2-nodes of Main
      - rolling-upgrade-3-functional-level of Main
      - rolling-upgrade-5-machines of Main
      - check-slat of Main
    absent_findings: [rolling-upgrade-in-steps of Main, machine-version-before-2022 of Main]
    absent_tasks: [rolling-upgrade-4-storage-pool of Main, install-nodes-anew of Main, new-cluster-1-build of Main]
    conflicts: [nodes-may-be-upgraded-in-place over nodes-are-installed-anew of Main by edition]
    severities:
      mixed-releases-for-weeks of Main: info
      moved-to-a-release-that-ends of Main: warning
      no-node-to-spare of Main: warning
      rolling-upgrade-possible of Main: info

- name: From 2012 R2 to 2025 no rolling upgrade leads in one step, and old machines stop at 2022.
  covers: [rolling-upgrade-one-release-at-a-time, machine-version-8-before-2022, slat-from-2016, no-updates-after-support]
  design: |
    as_of: 2026-11-22
    sites:
      - {name: Main, standing: yes, host_release: 2012R2, upgrade_to: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings:
      - rolling-upgrade-in-steps of Main
      - machine-version-before-2022 of Main
      - hosts-out-of-support-until-moved of Main
    tasks: [rolling-upgrade-3-functional-level of Main, check-slat of Main]
    absent_findings: [rolling-upgrade-possible of Main, no-node-to-spare of Main, no-rolling-upgrade of Main, moved-to-a-release-that-ends of Main]
    severities:
      machine-version-before-2022 of Main: warning
      rolling-upgrade-in-steps of Main: warning

- name: From 2022 to 2025 one step is enough, and VMM takes it.
  covers: [rolling-upgrade-from-2012r2, vmm-rolls-host-clusters]
  design: |
    sites:
      - {name: Main, standing: yes, host_release: 2022, upgrade_to: 2025, host_count: 4, vmm: yes, shared_storage: {iscsi: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [rolling-upgrade-possible of Main]
    tasks: [roll-by-vmm of Main, rolling-upgrade-3-functional-level of Main]
    absent_findings: [rolling-upgrade-in-steps of Main, machine-version-before-2022 of Main]
    absent_tasks: [check-slat of Main]

- name: From 2016 to 2022 the way leads over 2019, and machines of 2016 need not be raised for it.
  covers: [rolling-upgrade-one-release-at-a-time]
  design: |
    sites:
      - {name: Main, standing: yes, host_release: 2016, upgrade_to: 2022, host_count: 4, shared_storage: {iscsi: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [rolling-upgrade-in-steps of Main]
    absent_findings: [machine-version-before-2022 of Main, rolling-upgrade-possible of Main]
    absent_tasks: [check-slat of Main, roll-by-vmm of Main]

- name: Storage Spaces Direct of 2016 is upgraded by steps of its own, and its pool at the end.
  covers: [s2d-upgrade-from-2016, storage-pool-is-updated-last]
  design: |
    sites:
      - {name: Main, standing: yes, host_release: 2016, host_edition: datacenter, upgrade_to: 2019, host_count: 4, shared_storage: {s2d: yes}}
      - {name: Later, standing: yes, host_release: 2019, host_edition: datacenter, upgrade_to: 2022, host_count: 4, shared_storage: {s2d: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: APP2, site: Later, product: other}
  expect:
    decisions: {host_storage of Main: s2d, host_storage of Later: s2d}
    findings: [s2d-of-2016-has-own-steps of Main, rolling-upgrade-possible of Main, rolling-upgrade-possible of Later]
    tasks: [rolling-upgrade-4-storage-pool of Main, rolling-upgrade-4-storage-pool of Later]
    absent_findings: [s2d-of-2016-has-own-steps of Later]
    severities:
      s2d-of-2016-has-own-steps of Main: warning

- name: A cluster of 2008 R2 gets a new cluster beside it, and its machines by the wizard.
  covers: [rolling-upgrade-from-2012r2, cluster-roles-are-copied, cluster-roles-are-copied-to-2012r2]
  design: |
    sites:
      - name: Main
        standing: yes
        host_release: 2008R2
        host_edition: enterprise
        upgrade_to: 2012R2
        host_count: 2
        shared_storage: {fc-san: yes}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {platform of Main: host-cluster}
    findings: [no-rolling-upgrade of Main, moved-to-a-release-that-ends of Main]
    tasks: [new-cluster-1-build of Main, new-cluster-2-copy-roles of Main]
    absent_findings: [rolling-upgrade-in-steps of Main, no-node-to-spare of Main]
    absent_tasks: [rolling-upgrade-2-nodes of Main]
    severities:
      no-rolling-upgrade of Main: warning

- name: From 2012 to 2012 R2 is only one release, and still no rolling upgrade.
  covers: [rolling-upgrade-from-2012r2, cluster-roles-are-copied]
  design: |
    sites:
      - {name: Main, standing: yes, host_release: 2012, upgrade_to: 2012R2, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [no-rolling-upgrade of Main]
    tasks: [new-cluster-1-build of Main, new-cluster-2-copy-roles of Main]
    absent_findings: [rolling-upgrade-possible of Main]
    absent_tasks: [rolling-upgrade-1-prepare of Main]
    absent_conflicts: [nodes-may-be-upgraded-in-place with nodes-are-installed-anew of Main]

- name: A standalone host of 2012 R2 comes in place to 2025, but not to 2022.
  covers: [in-place-paths, in-place-upgrade-has-restrictions]
  design: |
    sites:
      - {name: Far, standing: yes, host_release: 2012R2, upgrade_to: 2025, host_count: 1}
      - {name: Near, standing: yes, host_release: 2012R2, upgrade_to: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Far, product: other}
      - {name: APP2, site: Near, product: other}
  expect:
    decisions: {platform of Far: standalone, platform of Near: standalone}
    findings: [in-place-upgrade-possible of Far, no-in-place-upgrade of Near, machine-version-before-2022 of Far]
    tasks: [upgrade-hosts-in-place of Far, plan-in-place-upgrade of Far]
    absent_findings: [no-in-place-upgrade of Far, in-place-upgrade-possible of Near, rolling-upgrade-in-steps of Far]
    absent_tasks: [upgrade-hosts-in-place of Near, plan-in-place-upgrade of Near, rolling-upgrade-1-prepare of Far]
    severities:
      in-place-upgrade-possible of Far: info
      no-in-place-upgrade of Near: warning

- name: A standalone host of 2008 R2 comes in place to 2012 R2 at most.
  covers: [in-place-from-2008r2, support-of-2012r2]
  design: |
    sites:
      - {name: One, standing: yes, host_release: 2008R2, upgrade_to: 2012R2, host_count: 1}
      - {name: Two, standing: yes, host_release: 2008R2, upgrade_to: 2016, host_count: 1}
    workloads:
      - {name: APP, site: One, product: other}
      - {name: APP2, site: Two, product: other}
  expect:
    findings: [in-place-upgrade-possible of One, no-in-place-upgrade of Two, moved-to-a-release-that-ends of One]
    absent_findings: [no-in-place-upgrade of One, no-rolling-upgrade of One]

- name: Teams below virtual switches have to go before 2022, on the networks of guests and before that release only.
  covers: [lbfo-goes-before-2022]
  design: |
    sites:
      - name: Main
        standing: yes
        host_release: 2019
        upgrade_to: 2022
        host_count: 4
        shared_storage: {fc-san: yes}
        networks: {guest-service: {plan: own-network, redundancy: lbfo-team}}
      - name: Storage
        standing: yes
        host_release: 2012R2
        upgrade_to: 2022
        host_count: 4
        shared_storage: {iscsi: yes}
        guests_use_iscsi: yes
        networks: {iscsi-guest: {plan: own-network, redundancy: lbfo-team}}
      - name: Short
        standing: yes
        host_release: 2016
        upgrade_to: 2019
        host_count: 4
        shared_storage: {fc-san: yes}
        networks: {guest-service: {plan: own-network, redundancy: lbfo-team}}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: APP2, site: Storage, product: other}
      - {name: APP3, site: Short, product: other}
  expect:
    findings: [lbfo-before-2022 of Main, lbfo-before-2022 of Storage]
    absent_findings: [lbfo-before-2022 of Short]
    severities:
      lbfo-before-2022 of Main: warning

- name: Replication to another site goes on while the cluster is upgraded.
  covers: [replication-outlives-rolling-upgrade]
  design: |
    sites:
      - {name: Main, standing: yes, host_release: 2019, upgrade_to: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: DR, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: yes, site: yes}, second_copy: {site: DR}}
  expect:
    decisions: {second_copy of APP: hyper-v-replica}
    findings: [replication-outlives-upgrade of Main]
    absent_findings: [replication-outlives-upgrade of DR]
    severities:
      replication-outlives-upgrade of Main: info

- name: A guest cluster on a shared VHDX cannot be rolled when its guest system has to be renewed.
  covers: [guest-cluster-on-vhdx-is-not-rolled, support-of-2012r2]
  design: |
    as_of: 2026-11-22
    house_rules: {combined_clustering: allow}
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: OLD
        site: Main
        product: other
        cluster_aware: yes
        guest_system: 2012R2
        guest_storage: {shared-vhdx: yes}
        wishes: {guest_layer: guest-cluster}
      - name: NEW
        site: Main
        product: other
        cluster_aware: yes
        guest_system: 2022
        guest_storage: {shared-vhdx: yes}
        wishes: {guest_layer: guest-cluster}
  expect:
    decisions: {guest_storage of OLD: shared-vhdx, guest_storage of NEW: shared-vhdx}
    findings: [guest-cluster-is-not-rolled of OLD, guest-out-of-support of OLD]
    absent_findings: [guest-cluster-is-not-rolled of NEW]
    severities:
      guest-cluster-is-not-rolled of OLD: warning

- name: A site that is only being planned is not upgraded, whatever somebody answered before.
  covers: [support-of-2022, extended-support-is-for-security]
  design: |
    as_of: 2026-11-22
    sites:
      - {name: Main, standing: no, host_release: 2022, upgrade_to: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [new-hosts-in-extended-support of Main]
    absent_findings: [rolling-upgrade-possible of Main, mixed-releases-for-weeks of Main]
    absent_tasks: [rolling-upgrade-1-prepare of Main]

- name: A standing site without a move and with years to go is left in peace.
  covers: [support-of-2022]
  design: |
    as_of: 2026-11-22
    sites:
      - {name: Main, standing: yes, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [host-support-runs of Main]
    absent_findings: [rolling-upgrade-possible of Main, hosts-near-end-of-support of Main, moved-to-a-release-that-ends of Main]
    absent_tasks: [plan-move-to-a-supported-release of Main, rolling-upgrade-1-prepare of Main]

- name: Whoever does not know whether a site stands is told of both cases, and of nothing for sure.
  covers: [support-of-2022]
  design: |
    as_of: 2026-11-22
    sites:
      - {name: Main, standing: unknown, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {platform of Main: host-cluster}
    findings: [host-support-runs of Main, new-hosts-in-extended-support of Main]
    open_questions: [standing of Main]

- name: An upgrade is not promised without the caveat that a move can fail.
  covers: [move-between-releases-can-fail]
  design: |
    sites:
      - {name: Main, host_release: 2022, standing: yes, upgrade_to: 2025, host_count: 3, shared_storage: {iscsi: yes}}
      - {name: Other, host_release: 2022, standing: yes, host_count: 3, shared_storage: {iscsi: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [move-between-releases-can-fail of Main]
    severities: {move-between-releases-can-fail of Main: info}
    absent_findings: [move-between-releases-can-fail of Other]

- name: An upgrade of the main site alone leaves the replicas on hosts of an older release.
  covers: [replica-host-runs-the-machine-version]
  design: |
    as_of: 2026-11-22
    sites:
      - {name: Main, standing: yes, host_release: 2022, upgrade_to: 2025, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: DR, role: dr, standing: yes, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: DR}}
  expect:
    decisions: {second_copy of APP: hyper-v-replica}
    findings: [replica-on-an-older-release of APP]
    tasks: [keep-machine-version of APP]
    severities: {replica-on-an-older-release of APP: warning}

- name: NUMA spanning is checked wherever hosts are upgraded to 2025, and nowhere else.
  covers: [wide-machines-need-numa-spanning-from-2025]
  design: |
    sites:
      - {name: Main, standing: yes, host_release: 2022, upgrade_to: 2025, host_count: 3, shared_storage: {iscsi: yes}}
      - {name: Lone, standing: yes, host_release: 2019, upgrade_to: 2025, host_count: 1}
      - {name: Older, standing: yes, host_release: 2019, upgrade_to: 2022, host_count: 1}
      - {name: New, standing: no, host_release: 2025, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: SHOP, site: Lone, product: other, survive: {host: no}}
      - {name: TILL, site: Older, product: other, survive: {host: no}}
      - {name: WEB, site: New, product: other, survive: {host: no}}
  expect:
    tasks: [check-numa-spanning of Main, check-numa-spanning of Lone]
    absent_tasks: [check-numa-spanning of Older, check-numa-spanning of New]
