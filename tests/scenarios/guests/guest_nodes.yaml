# Nodes of a guest cluster: hosts to spare, votes, patience, tests, updates and generic roles.
- name: Two nodes on two hosts leave no host to spare, and enforced anti-affinity would leave one of them off.
  covers: [guest-nodes-plus-one-host, enforced-anti-affinity-leaves-a-machine-off]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        deployment: fci
        instances: 2
        nodes_on_one_host: never
        guest_storage: {vhd-set: yes}
  expect:
    severities:
      no-host-to-spare of SQL: warning
      node-stays-off of SQL: warning
    decisions: {guest_layer of SQL: guest-cluster}
    findings: [no-host-to-spare of SQL, node-stays-off of SQL]
    absent_findings: [keep-anti-affinity-soft of SQL]
    tasks: [set-anti-affinity of SQL]
    absent_tasks: [enforce-anti-affinity of SQL]

- name: A third host lets two nodes be kept apart always, and anti-affinity is enforced for the whole cluster.
  covers: [enforced-anti-affinity-is-set-for-the-cluster]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        product_release: 2016
        deployment: fci
        nodes_on_one_host: never
        guest_storage: {vhd-set: yes}
  expect:
    decisions: {guest_layer of SQL: guest-cluster}
    tasks: [set-anti-affinity of SQL, enforce-anti-affinity of SQL]
    absent_findings: [no-host-to-spare of SQL, node-stays-off of SQL]

- name: Three nodes on three hosts are as tight as two on two, though they may share a host if need be.
  covers: [guest-nodes-plus-one-host, enforced-anti-affinity-leaves-a-machine-off]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        deployment: fci
        instances: 3
        guest_storage: {vhd-set: yes}
  expect:
    findings: [no-host-to-spare of SQL, keep-anti-affinity-soft of SQL]
    absent_findings: [node-stays-off of SQL]
    absent_tasks: [enforce-anti-affinity of SQL]

- name: On two hosts of 2022 only nodes that must never share a host get an affinity rule, which leaves one off.
  covers: [affinity-rule-holds-always, guest-nodes-plus-one-host]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - name: LENIENT
        site: Main
        product: sql-server
        deployment: fci
        guest_storage: {vhd-set: yes}
      - name: STRICT
        site: Main
        product: sql-server
        deployment: fci
        nodes_on_one_host: never
        guest_storage: {vhd-set: yes}
  expect:
    tasks: [set-anti-affinity of LENIENT, create-affinity-rule of STRICT]
    absent_tasks: [create-affinity-rule of LENIENT]
    findings: [node-stays-off of STRICT, no-host-to-spare of STRICT]
    absent_findings: [node-stays-off of LENIENT, keep-anti-affinity-soft of LENIENT]

- name: Two replicas of an availability group on two clustered hosts have no host to spare either.
  covers: [guest-nodes-plus-one-host]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SQL, site: Main, product: sql-server, deployment: ag}
      - {name: PRINT, site: Main, product: print-server}
  expect:
    decisions: {pair of SQL: application+restart-and-live-migration}
    findings: [no-host-to-spare of SQL]
    absent_findings: [no-host-to-spare of PRINT]

- name: The witness of the host cluster is no vote in the guests, which take a disk of their own or a share elsewhere.
  covers:
    - guest-cluster-has-its-own-quorum
    - guest-witness-is-always-configured
    - guest-witness-breaks-a-tie
    - no-disk-witness-with-s2d-in-guests
    - guest-witness-apart-from-the-nodes
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 2}
    workloads:
      - {name: DISK, site: Main, product: other, cluster_aware: yes, guest_storage: {iscsi: yes}}
      - {name: SHARE, site: Main, product: other, cluster_aware: yes, guest_storage: {smb3: yes}}
      - {name: POOL, site: Main, product: other, cluster_aware: yes, instances: 2, guest_storage: {s2d: yes}}
  expect:
    tasks:
      - give-guest-cluster-a-witness of DISK
      - give-guest-cluster-a-share-or-cloud-witness of SHARE
      - give-guest-cluster-a-share-or-cloud-witness of POOL
    absent_tasks:
      - give-guest-cluster-a-share-or-cloud-witness of DISK
      - give-guest-cluster-a-witness of SHARE
      - give-guest-cluster-a-witness of POOL

- name: Guests of 2012 R2 on a host cluster need a longer heartbeat, or live migration fails their roles over.
  covers: [guest-heartbeat-loosened-before-2016]
  design: |
    house_rules: {combined_clustering: allow}
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
    workloads:
      - name: PATIENT
        site: Main
        product: sql-server
        product_release: 2014
        deployment: fci
        guest_system: 2012R2
        tolerated: {outage: 20 s}
        guest_storage: {vhd-set: yes}
      - name: HURRIED
        site: Main
        product: sql-server
        product_release: 2014
        deployment: fci
        guest_system: 2012R2
        tolerated: {outage: 19 s}
        guest_storage: {vhd-set: yes}
      - name: YOUNGER
        site: Main
        product: sql-server
        deployment: fci
        guest_system: 2016
        guest_storage: {vhd-set: yes}
  expect:
    severities:
      heartbeat-against-live-migration of HURRIED: warning
    decisions: {pair of PATIENT: guest-cluster+restart-and-live-migration}
    tasks: [loosen-guest-heartbeat of PATIENT]
    findings: [heartbeat-against-live-migration of HURRIED]
    absent_tasks: [loosen-guest-heartbeat of HURRIED, loosen-guest-heartbeat of YOUNGER]
    absent_findings: [heartbeat-against-live-migration of PATIENT, heartbeat-against-live-migration of YOUNGER]

- name: The nodes of an instance may be live migrated, are validated, and are not updated together with the hosts.
  covers:
    - sql-nodes-may-be-live-migrated
    - guest-cluster-passes-validation
    - guest-cluster-is-validated-after-changes
    - guest-nodes-are-updated-by-cau
    - guest-nodes-take-no-other-updates
    - updates-of-both-layers-apart
  design: |
    house_rules: {combined_clustering: allow}
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SQL, site: Main, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}}
  expect:
    severities:
      nodes-may-be-live-migrated of SQL: info
    decisions: {pair of SQL: guest-cluster+restart-and-live-migration}
    findings: [nodes-may-be-live-migrated of SQL]
    tasks: [validate-guest-cluster of SQL, update-guest-nodes-in-turn of SQL, keep-updates-apart of SQL]

- name: Guests of 2008 R2 on standalone hosts are validated too, but know no Cluster-Aware Updating.
  covers: [guest-cluster-passes-validation]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2}
    workloads:
      - {name: APP, site: Main, product: other, cluster_aware: yes, guest_storage: {iscsi: yes}}
  expect:
    decisions: {guest_layer of APP: guest-cluster}
    tasks: [validate-guest-cluster of APP]
    absent_tasks: [update-guest-nodes-in-turn of APP, keep-updates-apart of APP]

- name: An application that could run as a generic role is left to the host cluster where there can be one.
  covers: [host-cluster-for-unaware-applications, guest-cluster-needs-aware-application]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, cluster_aware: generic, guest_storage: {iscsi: yes}}
  expect:
    decisions: {platform of Main: host-cluster, pair of APP: nothing+restart-and-live-migration}
    verdicts: {guest-cluster of guest_layer of APP: discouraged}
    absent_tasks: [set-up-generic-role of APP]

- name: Without storage for a host cluster a generic role is the way left, and it does not see a service that hangs.
  covers:
    - generic-roles-see-little
    - generic-roles-ask-three-things
    - generic-roles-are-added-by-cmdlet
    - generic-role-is-tried-out
    - guest-cluster-needs-aware-application
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: generic
        survive: {service: yes}
        guest_storage: {iscsi: yes}
      - name: CALM
        site: Main
        product: other
        cluster_aware: generic
        guest_storage: {iscsi: yes}
  expect:
    severities:
      generic-role-sees-little of APP: warning
    decisions: {platform of Main: standalone, guest_layer of APP: guest-cluster}
    verdicts: {guest-cluster of guest_layer of APP: discouraged}
    findings: [generic-role-sees-little of APP]
    tasks: [set-up-generic-role of APP, set-up-generic-role of CALM]
    absent_findings: [generic-role-sees-little of CALM]

- name: A print server of 2016 cannot be clustered inside guests, as a spooler or as a machine.
  covers: [machine-role-not-in-a-guest-cluster]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: PRINT, site: Main, product: print-server, wishes: {guest_layer: guest-cluster}}
  expect:
    severities:
      no-machines-in-a-guest-cluster of PRINT: info
    decisions: {platform of Main: host-cluster, pair of PRINT: nothing+restart-and-live-migration}
    verdicts: {guest-cluster of guest_layer of PRINT: not-supported}
    findings: [no-machines-in-a-guest-cluster of PRINT]

- name: A guest of Windows Server 2003 gets neither a node of a guest cluster nor the tasks of one.
  covers: [guest-cluster-2003-not-supported]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 3, shared_storage: {iscsi: yes}}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        product_release: 2005
        deployment: fci
        guest_system: 2003
        guest_storage: {iscsi: yes}
  expect:
    decisions: {guest_layer of SQL: none}
    verdicts: {guest-cluster of guest_layer of SQL: not-supported}
    absent_tasks: [validate-guest-cluster of SQL]

- name: The heartbeat thresholds of a Scale-Out File Server are not raised for live migration.
  covers: [guest-heartbeat-loosened-before-2016]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - name: SOFS
        site: Main
        product: application-file-server
        deployment: scale-out
        guest_system: 2012R2
        tolerated: {outage: 5 min}
        guest_storage: {shared-vhdx: yes}
      - name: FILES
        site: Main
        product: file-server
        deployment: clustered
        guest_system: 2012R2
        tolerated: {outage: 5 min}
        guest_storage: {shared-vhdx: yes}
  expect:
    decisions:
      pair of SOFS: guest-cluster+restart-and-live-migration
      pair of FILES: guest-cluster+restart-and-live-migration
    tasks: [loosen-guest-heartbeat of FILES]
    absent_tasks: [loosen-guest-heartbeat of SOFS]

- name: On two hosts, anti-affinity stays soft for an availability group unless its nodes must never share a host.
  covers: [enforced-anti-affinity-leaves-a-machine-off]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SOFT, site: Main, product: sql-server, deployment: ag}
      - {name: STRICT, site: Main, product: sql-server, deployment: ag, nodes_on_one_host: never}
  expect:
    findings: [keep-anti-affinity-soft of SOFT]
    absent_findings: [keep-anti-affinity-soft of STRICT]

- name: A guest node is paused while it is updated, an availability group stops failing over, and a single VM needs neither.
  covers: [guest-node-is-paused-for-updates, sql-group-is-updated-without-automatic-failover]
  design: |
    house_rules: {combined_clustering: allow}
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: FCI, site: Main, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}}
      - {name: FILES, site: Main, product: file-server, deployment: clustered, guest_storage: {vhd-set: yes}}
      - {name: AG, site: Main, product: sql-server, product_release: 2022, deployment: ag}
      - {name: LINUX, site: Main, product: sql-server, product_release: 2022, deployment: ag, guest_system: linux}
      - {name: ONE, site: Main, product: sql-server, deployment: standalone}
  expect:
    tasks: [drain-guest-node of FCI, drain-guest-node of FILES, update-availability-replicas of AG]
    absent_tasks:
      - drain-guest-node of AG
      - drain-guest-node of ONE
      - update-availability-replicas of FCI
      - update-availability-replicas of LINUX
      - update-availability-replicas of ONE
