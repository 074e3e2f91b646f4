# SQL Server by its deployment.
- name: A standalone instance is restarted by the host cluster and may be replicated, once configured.
  covers:
    - sql-standalone-has-no-switch
    - sql-replica-needs-configuration
    - sql-write-order-flag
    - sql-write-order-always-on
    - replica-resembles-mirroring
    - mirroring-analogy-asynchronous-only
    - sql-own-copies
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2019, host_count: 1}
    workloads:
      - {name: SQL, site: Main, product: sql-server, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    severities:
      sql-replica-needs-configuration of SQL: info
      replica-like-mirroring of SQL: info
      replica-like-asynchronous-mirroring of SQL: warning
    decisions:
      pair of SQL: nothing+restart-and-live-migration
      second_copy of SQL: hyper-v-replica
    verdicts:
      nothing+restart-and-live-migration of pair of SQL: recommended
      guest-cluster of guest_layer of SQL: not-applicable
      application of guest_layer of SQL: not-applicable
      application of second_copy of SQL: not-applicable
    findings:
      - sql-replica-needs-configuration of SQL
      - replica-like-mirroring of SQL
      - replica-like-asynchronous-mirroring of SQL
    absent_findings: [write-order-always-kept of SQL]
    tasks: [keep-write-order of SQL]
    conflicts: [sql-write-order-flag over sql-write-order-always-on of SQL by edition]
    absent_conflicts: [sql-replica-needs-configuration with sql-replica-standalone-only of SQL]

- name: On 2012 nobody claims that the write order is kept without being told to, so the flag is set.
  covers: [sql-write-order-flag]
  design: |
    sites:
      - {name: Main, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2012, host_count: 1}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        product_release: 2012
        survive: {site: yes}
        second_copy: {site: Sub}
  expect:
    tasks: [keep-write-order of SQL]
    absent_conflicts: [sql-write-order-flag with sql-write-order-always-on of SQL]

- name: A failover cluster instance must not be replicated by Hyper-V Replica, and keeps its copy by an availability group.
  covers:
    - sql-replica-standalone-only
    - sql-replica-needs-configuration
    - sql-failover-cluster-instance
    - fci-can-hold-an-availability-replica
    - own-copy-is-rehearsed
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2}
      - {name: Sub, role: dr, host_release: 2019, host_count: 2}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        deployment: fci
        survive: {site: yes}
        second_copy: {site: Sub}
        guest_storage: {iscsi: yes}
        wishes: {second_copy: hyper-v-replica}
  expect:
    decisions: {guest_layer of SQL: guest-cluster, second_copy of SQL: application}
    verdicts:
      guest-cluster of guest_layer of SQL: recommended
      nothing of guest_layer of SQL: not-applicable
      hyper-v-replica of second_copy of SQL: not-supported
      application of second_copy of SQL: suitable
    tasks:
      - set-up-own-copy of SQL
      - prepare-availability-group of SQL
      - copy-sql-logins-and-jobs of SQL
      - set-up-group-over-two-sites of SQL
    conflicts: [sql-replica-standalone-only over sql-replica-needs-configuration of SQL by edition]

- name: An availability group keeps its own copy at the other site and must not be replicated on top.
  covers: [sql-availability-group, sql-replica-standalone-only]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        deployment: ag
        survive: {guest-system: yes, service: yes, site: yes, maintenance: yes}
        second_copy: {site: Sub}
  expect:
    decisions:
      platform of Main: standalone
      guest_layer of SQL: application
      second_copy of SQL: application
    verdicts:
      application of guest_layer of SQL: recommended
      guest-cluster of guest_layer of SQL: not-applicable
      application of second_copy of SQL: suitable
      hyper-v-replica of second_copy of SQL: not-supported

- name: Mirroring, log shipping and replication keep copies of their own, do not switch by themselves and rule out Replica.
  covers: [sql-standalone-has-no-switch, sql-replica-standalone-only]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2019, host_count: 1}
    workloads:
      - {name: MIRROR, site: Main, product: sql-server, deployment: mirroring, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: LOGS, site: Main, product: sql-server, deployment: log-shipping, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: REPL, site: Main, product: sql-server, deployment: replication, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions:
      pair of MIRROR: nothing+restart-and-live-migration
      pair of LOGS: nothing+restart-and-live-migration
      pair of REPL: nothing+restart-and-live-migration
      second_copy of MIRROR: application
      second_copy of LOGS: application
      second_copy of REPL: application
    verdicts:
      application of guest_layer of MIRROR: not-applicable
      hyper-v-replica of second_copy of MIRROR: not-supported
      hyper-v-replica of second_copy of LOGS: not-supported
      hyper-v-replica of second_copy of REPL: not-supported

- name: An instance of SQL Server 2005 is not covered by support as a guest cluster.
  covers: [sql-fci-not-before-2008]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        product_release: 2005
        deployment: fci
        guest_storage: {iscsi: yes}
  expect:
    decisions: {guest_layer of SQL: none}
    verdicts: {guest-cluster of guest_layer of SQL: not-supported}

- name: SQL Server 2008 has no availability groups.
  covers: [sql-availability-group-not-before-2012]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SQL, site: Main, product: sql-server, product_release: 2008, deployment: ag}
  expect:
    decisions: {guest_layer of SQL: none}
    verdicts:
      application of guest_layer of SQL: not-supported
      application of second_copy of SQL: not-supported

- name: Database mirroring on SQL Server 2022 still runs and is no base for a new design.
  covers: [sql-mirroring-deprecated]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        product_release: 2022
        deployment: mirroring
        survive: {site: yes}
        second_copy: {site: Sub}
      - {name: OLD, site: Main, product: sql-server, product_release: 2008R2, guest_system: 2012R2, deployment: mirroring}
  expect:
    decisions: {second_copy of SQL: application}
    verdicts:
      application of second_copy of SQL: discouraged
      hyper-v-replica of second_copy of SQL: not-supported
    severities: {mirroring-deprecated of SQL: warning}
    findings: [mirroring-deprecated of SQL]
    absent_findings: [mirroring-deprecated of OLD]

- name: A synchronous availability group with Replica wished on top keeps its own copy and is set to fail over by itself.
  covers: [sql-synchronous-group, sql-availability-group, sql-replica-standalone-only]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        product_release: 2022
        deployment: ag
        survive: {guest-system: yes, site: yes}
        second_copy: {site: Sub}
        wishes: {second_copy: hyper-v-replica}
  expect:
    decisions: {guest_layer of SQL: application, second_copy of SQL: application}
    verdicts:
      hyper-v-replica of second_copy of SQL: not-supported
      application of second_copy of SQL: suitable
    tasks: [set-automatic-failover of SQL]

- name: What the Standard edition allows is checked, by release, before a group or an instance is designed on it.
  covers: [sql-standard-has-basic-groups, sql-basic-groups-not-before-2016, sql-standard-has-two-nodes]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: GROUP, site: Main, product: sql-server, product_release: 2022, deployment: ag}
      - {name: OLD, site: Main, product: sql-server, guest_system: 2012R2, product_release: 2014, deployment: ag}
      - {name: FCI, site: Main, product: sql-server, product_release: 2019, deployment: fci, guest_storage: {iscsi: yes}}
      - {name: ALONE, site: Main, product: sql-server, product_release: 2022}
  expect:
    decisions:
      guest_layer of GROUP: application
      guest_layer of OLD: application
      guest_layer of FCI: guest-cluster
      guest_layer of ALONE: nothing
    tasks: [check-sql-edition of GROUP, check-sql-edition of OLD, check-sql-edition-for-nodes of FCI]
    absent_tasks: [check-sql-edition of ALONE, check-sql-edition of FCI, check-sql-edition-for-nodes of GROUP]

- name: A standalone instance is restarted by the host cluster, and is told of the availability group where there is one.
  covers: [sql-availability-group]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: NEW, site: Main, product: sql-server, product_release: 2019}
      - {name: OLD, site: Main, product: sql-server, guest_system: 2008R2, product_release: 2008R2}
      - {name: GROUP, site: Main, product: sql-server, product_release: 2019, deployment: ag}
  expect:
    decisions: {pair of NEW: nothing+restart-and-live-migration}
    findings: [another-deployment of NEW]
    severities: {another-deployment of NEW: info}
    absent_findings: [another-deployment of OLD, another-deployment of GROUP]

- name: An asynchronous availability group does not switch by itself and is no copy without loss.
  covers: [sql-asynchronous-group, sql-copies-lag]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        product_release: 2022
        deployment: ag-asynchronous
        survive: {site: yes}
        second_copy: {site: Sub}
        disaster: {loss: 0}
      - name: LAX
        site: Main
        product: sql-server
        product_release: 2022
        deployment: ag-asynchronous
        survive: {site: yes}
        second_copy: {site: Sub}
        disaster: {loss: 1 min}
  expect:
    decisions:
      pair of SQL: nothing+restart-and-live-migration
      second_copy of SQL: none
      second_copy of LAX: application
    verdicts:
      application of guest_layer of SQL: not-applicable
      application of second_copy of SQL: insufficient
      hyper-v-replica of second_copy of SQL: not-supported
      application of second_copy of LAX: suitable

- name: A copy on another host that lags does not cover a host failure without loss.
  covers: [sql-copies-lag]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
    workloads:
      - {name: SQL, site: Main, product: sql-server, product_release: 2022, deployment: log-shipping, tolerated: {loss: 0}}
  expect:
    decisions: {second_copy of SQL: none}
    verdicts: {application of second_copy of SQL: insufficient}

- name: A read-scale availability group is for readers, not for high availability, and came with 2017.
  covers: [sql-read-scale-group, sql-read-scale-not-before-2017]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2019, host_count: 2}
    workloads:
      - name: NEW
        site: Main
        product: sql-server
        product_release: 2019
        deployment: ag-read-scale
        survive: {guest-system: yes, site: yes}
        second_copy: {site: Sub}
      - name: OLD
        site: Main
        product: sql-server
        product_release: 2016
        deployment: ag-read-scale
        survive: {site: yes}
        second_copy: {site: Sub}
  expect:
    decisions: {second_copy of NEW: application}
    verdicts:
      application of guest_layer of NEW: not-applicable
      hyper-v-replica of second_copy of NEW: not-supported
      application of second_copy of OLD: not-supported

- name: SQL Server 2008 has no asynchronous availability groups either.
  covers: [sql-availability-group-not-before-2012]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SQL, site: Main, product: sql-server, product_release: 2008, deployment: ag-asynchronous}
  expect:
    verdicts:
      application of guest_layer of SQL: not-supported
      application of second_copy of SQL: not-supported

- name: An availability group over two sites needs a listener in each subnet and votes at the first site.
  covers:
    - sql-listener-in-every-subnet
    - sql-no-votes-at-the-second-site
    - sql-witness-stays-with-the-first-site
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Far, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: ERP, site: Main, product: sql-server, product_release: 2022, guest_system: 2022, deployment: ag, survive: {site: yes}, second_copy: {site: Far}}
      - {name: CRM, site: Main, product: sql-server, product_release: 2022, guest_system: 2022, deployment: ag}
  expect:
    decisions: {second_copy of ERP: application}
    tasks: [set-up-group-over-two-sites of ERP]
    absent_tasks: [set-up-group-over-two-sites of CRM]

- name: A failover cluster instance can be on a share only from SQL Server 2012 on.
  covers: [sql-fci-on-smb-not-before-2012]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: OLD, site: Main, product: sql-server, product_release: 2008R2, deployment: fci, guest_storage: {smb3: yes, iscsi: yes}}
      - {name: NEW, site: Main, product: sql-server, product_release: 2012, deployment: fci, guest_storage: {smb3: yes}}
  expect:
    decisions: {guest_storage of OLD: iscsi, guest_storage of NEW: smb3}
    verdicts:
      smb3 of guest_storage of OLD: not-supported
