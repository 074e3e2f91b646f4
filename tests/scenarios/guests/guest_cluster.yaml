# Failover clusters inside the guests.
- name: A cluster-aware application on two standalone hosts protects itself by a guest cluster, its nodes kept apart by hand.
  covers:
    - guest-cluster-protects-stateful
    - guest-nodes-on-different-hosts
    - guest-cluster-active-active-roles
    - guest-cluster-is-active-passive
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: yes
        survive: {guest-system: yes, service: yes, maintenance: yes}
        guest_storage: {iscsi: yes}
  expect:
    severities:
      several-nodes-may-serve of APP: info
    decisions:
      platform of Main: standalone
      pair of APP: guest-cluster+nothing
      guest_storage of APP: iscsi
    verdicts: {guest-cluster of guest_layer of APP: recommended}
    tasks: [place-machines-by-hand of APP]
    absent_tasks: [set-anti-affinity of APP]
    findings: [several-nodes-may-serve of APP]
    absent_findings: [one-node-serves of APP]
    conflicts:
      - guest-cluster-active-active-roles over guest-cluster-is-active-passive of APP by edition

- name: In guests of 2008 R2 a guest cluster is active-passive, whatever release the hosts run.
  covers: [guest-cluster-is-active-passive]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: yes
        guest_system: 2008R2
        guest_storage: {iscsi: yes}
  expect:
    severities:
      one-node-serves of APP: info
    decisions: {guest_layer of APP: guest-cluster}
    findings: [one-node-serves of APP]
    absent_findings: [several-nodes-may-serve of APP]
    absent_conflicts: [guest-cluster-active-active-roles with guest-cluster-is-active-passive of APP]

- name: Guests of Windows Server 2003 cannot be nodes of a guest cluster.
  covers: [guest-cluster-2003-not-supported]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, shared_storage: {iscsi: yes}}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: yes
        guest_system: 2003
        guest_storage: {iscsi: yes}
        wishes: {guest_layer: guest-cluster}
  expect:
    decisions: {platform of Main: host-cluster, guest_layer of APP: nothing}
    verdicts: {guest-cluster of guest_layer of APP: not-supported}

- name: A guest cluster is Windows failover clustering, so Linux guests are left to the host cluster.
  covers: [guest-cluster-is-windows-failover-clustering]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - name: DB
        site: Main
        product: other
        cluster_aware: yes
        guest_system: linux
        guest_storage: {iscsi: yes}
  expect:
    decisions: {platform of Main: host-cluster, pair of DB: nothing+restart-and-live-migration}
    verdicts: {guest-cluster of guest_layer of DB: not-applicable}

- name: One machine is no cluster.
  covers: [guest-cluster-protects-stateful]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: yes
        instances: 1
        guest_storage: {iscsi: yes}
  expect:
    decisions: {platform of Main: host-cluster, guest_layer of APP: nothing}
    verdicts: {guest-cluster of guest_layer of APP: not-supported}

- name: An application that is not cluster-aware is better protected as a machine than inside a guest cluster.
  covers: [guest-cluster-needs-aware-application, guest-cluster-needs-shared-storage]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, wishes: {guest_layer: guest-cluster}}
  expect:
    decisions: {guest_layer of APP: nothing}
    verdicts: {guest-cluster of guest_layer of APP: not-supported}
    reasons:
      guest-cluster of guest_layer of APP:
        [guest_cluster_suits_cluster_aware_applications_only, guest_cluster_has_no_storage_that_it_could_share]

- name: All nodes on one host are not supported in production.
  covers: [guest-nodes-on-different-hosts]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 1}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: yes
        survive: {host: no, service: yes}
        guest_storage: {iscsi: yes}
  expect:
    decisions: {guest_layer of APP: none}
    verdicts: {guest-cluster of guest_layer of APP: not-supported}

- name: For a test all nodes may run on one host, which then survives a failed service but no failed host.
  covers: [guest-cluster-protects-stateful]
  design: |
    environment: test
    sites:
      - {name: Lab, host_release: 2019, host_count: 1}
    workloads:
      - name: SERVICE
        site: Lab
        product: other
        cluster_aware: yes
        survive: {host: no, service: yes, guest-system: yes}
        guest_storage: {iscsi: yes}
      - name: HOST
        site: Lab
        product: other
        cluster_aware: yes
        second_copy: {other_host: no}
        guest_storage: {iscsi: yes}
  expect:
    decisions: {guest_layer of SERVICE: guest-cluster, second_copy of HOST: none}
    verdicts: {guest-cluster of guest_layer of SERVICE: recommended}

- name: On host clusters up to 2019 the nodes are kept apart by anti-affinity.
  covers: [anti-affinity-class-names, guest-nodes-on-different-hosts]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        deployment: fci
        guest_storage: {vhd-set: yes}
  expect:
    tasks: [set-anti-affinity of SQL]
    absent_tasks: [create-affinity-rule of SQL, place-machines-by-hand of SQL]

- name: On host clusters from 2022 on an affinity rule separates nodes that must never share a host.
  covers:
    - affinity-rules-from-2022
    - machines-join-an-affinity-rule
    - affinity-rule-is-enabled
    - guest-nodes-on-different-hosts
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        deployment: fci
        guest_storage: {vhd-set: yes}
        nodes_on_one_host: never
  expect:
    tasks: [set-anti-affinity of SQL, create-affinity-rule of SQL]
    absent_tasks: [enforce-anti-affinity of SQL, place-machines-by-hand of SQL]

- name: An older guest cluster notices a lost node after five seconds.
  covers: [guest-cluster-protects-stateful]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: yes
        guest_system: 2012R2
        tolerated: {outage: 9 s}
        guest_storage: {iscsi: yes}
  expect:
    decisions: {guest_layer of APP: guest-cluster}
    verdicts: {guest-cluster of guest_layer of APP: recommended}

- name: VMs that look like a pair are kept apart until they are said not to share the load.
  covers: [pairs-run-on-different-hosts]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Shop, host_release: 2025, host_count: 2}
    workloads:
      - {name: ERP, site: Main, product: other, instances: 2, shares_load: to-confirm}
      - {name: JOBS, site: Main, product: other, instances: 2, shares_load: no}
      - {name: TILL, site: Shop, product: other, instances: 2, shares_load: yes, survive: {host: no}}
  expect:
    tasks: [set-anti-affinity of ERP, place-machines-by-hand of TILL]
    absent_tasks: [set-anti-affinity of JOBS, place-machines-by-hand of JOBS, place-machines-by-hand of ERP]
