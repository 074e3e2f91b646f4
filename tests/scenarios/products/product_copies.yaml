# Copies, backups and load balancing that products exclude. Expectations follow the vendors' pages; model-labelled.
- name: SharePoint gets a standby farm; its machines and volumes are not replicated.
  covers: [sharepoint-machines-are-not-replicated, sharepoint-volumes-are-not-replicated, sharepoint-standby-farm, sharepoint-no-checkpoints, sharepoint-no-dynamic-memory]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SP, site: Main, product: sharepoint, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: OLD, site: Main, product: sharepoint, product_release: 2010, guest_system: 2012, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of SP: application}
    verdicts:
      hyper-v-replica of second_copy of SP: not-supported
      storage-replica of second_copy of SP: not-supported
      array-replication of second_copy of SP: not-supported
    tasks: [set-up-standby-farm of SP, disable-checkpoints of SP, give-static-memory of SP]
    not_applied: [sharepoint-machines-are-not-replicated of OLD]

- name: SharePoint goes to Azure, and is not restored from backups of its running machines.
  covers: [sharepoint-is-not-backed-up-while-running, sharepoint-goes-to-azure]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, offsite: {azure: yes, backup: yes}}
    workloads:
      - {name: SP, site: Main, product: sharepoint, survive: {site: yes}}
  expect:
    decisions: {second_copy of SP: azure-site-recovery}
    verdicts: {backup-restore of second_copy of SP: not-supported}
    tasks: [replicate-the-whole-farm of SP]
    severities: {host-backup-not-for-product of SP: warning}

- name: SharePoint can be restored from a backup made inside the guests.
  covers: [restore-needs-an-off-site-backup]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, offsite: {backup: yes}, machine_backup: in-guests}
    workloads:
      - {name: SP, site: Main, product: sharepoint, survive: {site: yes}}
  expect:
    decisions: {second_copy of SP: backup-restore}
    tasks: [copy-by-backup-restore of SP]
    absent_findings: [host-backup-not-for-product of SP]

- name: A stretched cluster replicates the disks of SharePoint, and has to be near.
  covers: [sharepoint-volumes-are-not-replicated, sharepoint-stretches-within-a-millisecond]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: array}}
    workloads:
      - {name: SP, site: Main, product: sharepoint, survive: {site: yes}, wishes: {second_copy: stretched-cluster}}
      - {name: APP, site: Main, product: other, survive: {site: yes}}
  expect:
    severities: {sharepoint-on-replicated-volumes of SP: warning}
    findings: [sharepoint-on-replicated-volumes of SP]
    tasks: [confirm-farm-latency of SP]
    absent_findings: [sharepoint-on-replicated-volumes of APP]

- name: Exchange on the replicated volumes of a stretched cluster is warned of.
  covers: [exchange-is-not-copied-by-volume]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: array}}
      - {name: Other, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: MAIL, site: Main, product: exchange}
      - {name: DAG, site: Main, product: exchange, deployment: dag}
      - {name: POST, site: Other, product: exchange}
  expect:
    findings: [exchange-on-replicated-volumes of MAIL, dag-on-replicated-volumes of DAG]
    severities: {exchange-on-replicated-volumes of MAIL: warning, dag-on-replicated-volumes of DAG: warning}
    absent_findings: [exchange-on-replicated-volumes of POST]

- name: Backups from the hosts have to know Exchange, SQL Server and domain controllers.
  covers: [exchange-backup-is-exchange-aware, sql-snapshots-need-vss, controllers-are-backed-up-inside]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, offsite: {backup: yes}}
    workloads:
      - {name: MAIL, site: Main, product: exchange, survive: {site: yes}}
      - {name: SQL, site: Main, product: sql-server, survive: {site: yes}}
      - {name: DC, site: Main, product: ad-domain-controller, survive: {site: yes}}
      - {name: APP, site: Main, product: other, survive: {site: yes}}
  expect:
    tasks: [confirm-backup-of-product of MAIL, confirm-backup-of-product of SQL, confirm-backup-of-product of DC]
    absent_tasks: [confirm-backup-of-product of APP]

- name: Replicated volumes keep the order of writes for SQL Server.
  covers: [sql-storage-keeps-the-write-order]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SQL, site: Main, product: sql-server, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: array-replication}}
  expect:
    tasks: [keep-order-across-volumes of SQL]

- name: Operations Manager is neither saved nor given checkpoints.
  covers: [scom-no-saved-state, scom-no-checkpoints]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SCOM, site: Main, product: operations-manager}
  expect:
    verdicts: {restart-only of host_layer of SCOM: not-supported}
    tasks: [disable-checkpoints of SCOM, shut-down-with-the-host of SCOM]

- name: A member of DFS Replication is not returned to an earlier state; a plain file server may be.
  covers: [dfs-member-is-not-replicated, dfs-member-no-checkpoints]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {azure: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DFS, site: Main, product: file-server, deployment: multi-master, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: FILES, site: Main, product: file-server, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of FILES: hyper-v-replica}
    verdicts:
      hyper-v-replica of second_copy of DFS: not-supported
      azure-site-recovery of second_copy of DFS: not-supported
    tasks: [disable-checkpoints of DFS]

- name: Oracle's own high availability is Data Guard.
  covers: [oracle-data-guard, oracle-data-guard-can-lose-nothing]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: ORA, site: Main, product: oracle-database, deployment: vendor}
      - {name: ONE, site: Main, product: oracle-database}
  expect:
    decisions: {guest_layer of ORA: application}
    tasks: [set-up-data-guard of ORA]
    absent_tasks: [set-up-data-guard of ONE]

- name: Each product has its own reason against load balancing as a method.
  covers: [exchange-balancer-directs-clients, exchange-no-nlb-in-a-dag, clients-find-a-controller-themselves, skype-pool-is-balanced, balancer-stands-before-the-farm, load-balancer-copies-no-data, product-has-no-clustered-role]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: MAIL, site: Main, product: exchange, deployment: dag}
      - {name: DC, site: Main, product: ad-domain-controller, instances: 1}
      - {name: SFB, site: Main, product: skype-for-business}
      - {name: RDSH, site: Main, product: remote-desktop-session-host, deployment: pool}
      - {name: SQL, site: Main, product: sql-server, instances: 1}
  expect:
    verdicts: {guest-cluster of guest_layer of RDSH: not-applicable}
    reasons:
      load-balancer of guest_layer of MAIL: [exchange-balancer-directs-clients]
      guest-nlb of guest_layer of MAIL: [exchange-no-nlb-in-a-dag]
      load-balancer of guest_layer of DC: [clients-find-a-controller-themselves]
      load-balancer of guest_layer of SFB: [skype-pool-is-balanced]
      load-balancer of guest_layer of RDSH: [balancer-stands-before-the-farm]
      guest-cluster of guest_layer of RDSH: [product-has-no-clustered-role]
      load-balancer of guest_layer of SQL: [load-balancer-copies-no-data]
    not_applied: [guest-nlb-stateless-only of MAIL, load_balancer_does_not_serve_one_machine of DC, load_balancer_does_not_serve_one_machine of SQL]
