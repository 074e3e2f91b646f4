# Prerequisites of Hyper-V Replica, Azure Site Recovery and a restore, and the pages behind the steps of their tasks.
- name: A replica needs accounts at both sides and a tested connection, and a workload without one needs neither.
  covers:
    - replica-setup-needs-administrators
    - failover-needs-hyper-v-administrators
    - planned-failover-needs-remote-wmi
    - replica-connection-is-tested
    - replication-is-addressed-to-the-broker
    - replica-broker-needs-its-spns
    - replica-broker-hands-its-settings-on
    - replica-host-is-enabled
    - replica-cluster-is-enabled
    - replication-logs-share-the-volume
    - replication-needs-alerts
    - test-failover-has-its-own-switch
    - failover-is-cancelled-by-cmdlet
    - replica-takes-the-vlan-of-its-site
    - recovery-points-are-set-by-cmdlet
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: LOCAL, site: Main, product: other}
  expect:
    tasks:
      - plan-replica-accounts of APP
      - open-replica-http of APP
      - create-replica-broker of Main
      - prepare-primary-to-receive of APP
      - prepare-replica-server of APP
      - plan-space-for-replication-logs of APP
      - rehearse-test-failover of APP
      - decide-when-failover-is-final of APP
      - connect-replica-adapters of APP
      - set-recovery-points of APP
    absent_tasks:
      - plan-replica-accounts of LOCAL
      - confirm-revocation-lists of APP
      - watch-suspended-replication of APP

- name: Certificates need their revocation list, and a shutdown suspends replication on 2012 R2.
  covers: [replica-checks-certificate-revocation, shutdown-suspends-replication]
  design: |
    replication_encryption: yes
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2012R2, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    tasks: [confirm-revocation-lists of APP, watch-suspended-replication of APP]

- name: The write order is asked of every application, and SQL Server has a task of its own for it.
  covers: [disks-of-an-application-keep-their-write-order]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: SQL, site: Main, product: sql-server, deployment: standalone, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    tasks: [keep-write-order-across-disks of APP, keep-write-order of SQL]
    absent_tasks: [keep-write-order-across-disks of SQL]

- name: Azure Site Recovery and a restore each bring their own prerequisites.
  covers:
    - site-recovery-has-further-limits
    - site-recovery-has-newer-limits
    - site-recovery-limits-the-churn
    - site-recovery-needs-access
    - site-recovery-registers-every-node
    - site-recovery-needs-a-vmm-cloud
    - restore-needs-hosts-of-the-same-version
    - restored-machines-need-their-network
  design: |
    sites:
      - {name: Plain, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {azure: yes}}
      - {name: Managed, host_release: 2022, host_count: 3, vmm: yes, shared_storage: {fc-san: yes}, offsite: {azure: yes}}
      - {name: Saved, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {backup: yes}}
    workloads:
      - {name: A, site: Plain, product: other, survive: {site: yes}, disaster: {loss: 15 min, outage: 4 h}}
      - {name: B, site: Managed, product: other, survive: {site: yes}, disaster: {loss: 15 min, outage: 4 h}}
      - {name: C, site: Saved, product: other, survive: {site: yes}, disaster: {loss: 1 d, outage: 3 d}}
  expect:
    tasks:
      - confirm-site-recovery-limits of A
      - plan-site-recovery-access of A
      - copy-by-azure-site-recovery of A
      - plan-site-recovery-cloud of B
      - plan-hosts-for-restore of C
    absent_tasks:
      - plan-site-recovery-cloud of A
      - plan-hosts-for-restore of A
      - confirm-site-recovery-limits of C
      - plan-site-recovery-access of C

- name: Shutting down a replica server of 2012 R2 can suspend replication, even if the primary is younger.
  covers: [shutdown-suspends-replication]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 1}
      - {name: Sub, role: dr, host_release: 2012R2, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: no, site: yes}, second_copy: {site: Sub}, wishes: {second_copy: hyper-v-replica}}
  expect:
    decisions: {second_copy of APP: hyper-v-replica}
    tasks: [watch-suspended-replication of APP]
