# Hosts out of service: draining, shutting down, updating; and what keeps machines and copies apart.
- name: On 2008 R2 somebody moves the machines by hand before a host is shut down, and CAU is not there.
  covers:
    - maintenance-by-hand-before-2012
    - node-is-paused-by-command
    - machine-is-moved-by-command
    - no-cluster-aware-updating-before-2012
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {platform of Main: host-cluster}
    tasks: [empty-node-by-hand of Main]
    absent_tasks: [drain-before-maintenance of Main, set-up-cluster-aware-updating of Main]

- name: From 2012 on nodes are drained, and the cluster can update itself node by node.
  covers:
    - nodes-are-drained-from-2012
    - drained-machines-are-brought-back
    - cluster-aware-updating-from-2012
    - one-way-of-updating-nodes
  design: |
    sites:
      - {name: Main, host_release: 2012, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [drain-before-maintenance of Main, set-up-cluster-aware-updating of Main]
    absent_tasks: [empty-node-by-hand of Main, update-node-by-node of Main]
    absent_findings: [no-cluster-aware-updating of Main, csv-owner-restarted of Main]

- name: From 2012 R2 on a shutdown drains the host too, which is no reason to leave the drain out.
  covers: [shutdown-drains-from-2012r2, nodes-are-drained-from-2012]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 3, shared_storage: {smb3: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [drain-before-maintenance of Main]

- name: On 2019 machines may restart when the owner node of their CSV is restarted without a drain.
  covers: [restart-of-csv-owner-2019]
  design: |
    sites:
      - {name: San, host_release: 2019, host_count: 3, shared_storage: {iscsi: yes}}
      - {name: Share, host_release: 2019, host_count: 3, shared_storage: {smb3: yes}}
      - {name: Next, host_release: 2022, host_count: 3, shared_storage: {iscsi: yes}}
    workloads:
      - {name: ONE, site: San, product: other}
      - {name: TWO, site: Share, product: other}
      - {name: THREE, site: Next, product: other}
  expect:
    findings: [csv-owner-restarted of San]
    absent_findings: [csv-owner-restarted of Share, csv-owner-restarted of Next]
    severities:
      csv-owner-restarted of San: info

- name: On 2025 shutting down one of two nodes can stop the cluster, of three nodes it is not known to.
  covers: [shutdown-of-one-of-two-nodes-2025]
  design: |
    sites:
      - {name: Two, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Three, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: ONE, site: Two, product: other}
      - {name: OTHER, site: Three, product: other}
  expect:
    findings: [two-nodes-shut-down of Two]
    absent_findings: [two-nodes-shut-down of Three]
    severities:
      two-nodes-shut-down of Two: warning

- name: One host on 2025 is no cluster, so no second node can be stopped by its shutdown.
  covers: [host-cluster-restarts-machines]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: no}}
  expect:
    decisions: {platform of Main: standalone}
    reasons: {host-cluster of platform of Main: [host-cluster-restarts-machines]}
    absent_findings: [two-nodes-shut-down of Main]
    absent_tasks: [drain-before-maintenance of Main, set-up-cluster-aware-updating of Main]

- name: Nodes in a workgroup of 2025 form a cluster that Cluster-Aware Updating does not serve.
  covers: [cluster-aware-updating-needs-one-domain]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, host_trust: workgroup, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {platform of Main: host-cluster}
    findings: [no-cluster-aware-updating of Main]
    tasks: [update-node-by-node of Main]
    absent_tasks: [set-up-cluster-aware-updating of Main]
    severities:
      no-cluster-aware-updating of Main: warning

- name: With Storage Spaces Direct updates wait for the storage, and racks are made known before it is enabled.
  covers: [updates-wait-for-storage-spaces-direct, fault-domains-before-storage-spaces-direct]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, host_edition: datacenter, shared_storage: {s2d: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {host_storage of Main: s2d}
    tasks: [set-up-cluster-aware-updating of Main, define-fault-domains of Main]

- name: On two hosts of 2019 anti-affinity is left soft, or one machine stays off while a host is down.
  covers: [enforced-anti-affinity-leaves-a-machine-off, anti-affinity-class-names]
  design: |
    house_rules: {combined_clustering: allow}
    sites:
      - {name: Two, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
      - {name: Three, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
    workloads:
      - {name: SQL1, site: Two, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}}
      - {name: DC1, site: Two, product: ad-domain-controller, deployment: multi-master, directory: {outside: yes}}
      - {name: WEB1, site: Two, product: other, stateful: no, wishes: {guest_layer: guest-nlb}}
      - {name: SQL2, site: Three, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}}
  expect:
    decisions:
      guest_layer of SQL1: guest-cluster
      guest_layer of DC1: application
      guest_layer of WEB1: guest-nlb
    findings:
      - keep-anti-affinity-soft of SQL1
      - keep-anti-affinity-soft of DC1
      - keep-anti-affinity-soft of WEB1
    tasks: [set-anti-affinity of SQL1]
    absent_findings: [keep-anti-affinity-soft of SQL2]
    severities:
      keep-anti-affinity-soft of SQL1: info

- name: A single machine that must outlast maintenance still restarts for its own updates, less often with hotpatch.
  covers: [hotpatch-saves-restarts-2025, hotpatch-needs-generation-2]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: New, site: Main, product: other, guest_system: 2025, survive: {maintenance: yes}}
      - {name: Old, site: Main, product: other, guest_system: 2022, survive: {maintenance: yes}}
      - {name: Stops, site: Main, product: other, guest_system: 2025}
  expect:
    tasks: [hotpatch-the-guest of New]
    absent_tasks: [hotpatch-the-guest of Old, hotpatch-the-guest of Stops]

- name: Servers behind a load balancer on two hosts keep the soft rule of their class name.
  covers: [enforced-anti-affinity-leaves-a-machine-off, anti-affinity-class-names]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, wishes: {guest_layer: load-balancer}}
  expect:
    findings: [keep-anti-affinity-soft of WEB]
