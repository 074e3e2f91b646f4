# Hyper-V Replica: where it can go, what it protects, what it cannot copy, how it is run.
- name: In the reference design a host cluster with the primaries at the main site meets a host cluster with the replicas at the DR site.
  covers:
    - replica-reference-design
    - replica-with-host-cluster
    - replica-copies-to-another-host
    - replica-broker-per-clustered-site
    - replica-is-started-by-hand
    - replica-planned-swaps-roles
    - failover-needs-a-runbook
  design: |
    sites:
      - {name: Main, role: main, host_release: 2012, host_count: 3, shared_storage: {fc-san: yes}}
      - name: Sub
        role: dr
        host_release: 2012
        host_count: 2
        shared_storage: {iscsi: yes}
        wishes: {platform: host-cluster}
    workloads:
      - name: APP
        site: Main
        product: other
        survive: {site: yes, maintenance: yes}
        disaster: {loss: 5 min, outage: 1 h}
        second_copy: {site: Sub}
  expect:
    decisions:
      platform of Main: host-cluster
      platform of Sub: host-cluster
      pair of APP: nothing+restart-and-live-migration
      second_copy of APP: hyper-v-replica
      replica_broker of Main: broker
      replica_broker of Sub: broker
    verdicts:
      hyper-v-replica of second_copy of APP: recommended
      nothing of second_copy of APP: insufficient
      nothing of replica_broker of Sub: not-supported
    reasons:
      hyper-v-replica of second_copy of APP:
        [replica-reference-design, replica-with-host-cluster, replica-copies-to-another-host]
    tasks:
      - create-replica-broker of Main
      - create-replica-broker of Sub
      - write-failover-runbook of APP
      - rehearse-planned-failover of APP
    absent_findings: [replica-one-side-clustered of APP]

- name: The site of the replica may do without a host cluster and then needs no broker.
  covers: [replica-one-side-clustered, replica-broker-per-clustered-site]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2019, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    severities:
      replica-one-side-clustered of APP: info
    decisions:
      second_copy of APP: hyper-v-replica
      replica_broker of Main: broker
      replica_broker of Sub: nothing
    verdicts: {broker of replica_broker of Sub: not-applicable}
    findings: [replica-one-side-clustered of APP]

- name: The site of the primary may do without a host cluster as well.
  covers: [replica-one-side-clustered]
  design: |
    sites:
      - {name: Branch, host_release: 2019, host_count: 1}
      - name: Centre
        role: dr
        host_release: 2019
        host_count: 2
        shared_storage: {fc-san: yes}
        wishes: {platform: host-cluster}
    workloads:
      - {name: APP, site: Branch, product: other, survive: {site: yes}, second_copy: {site: Centre}}
  expect:
    decisions:
      platform of Branch: standalone
      second_copy of APP: hyper-v-replica
      replica_broker of Branch: nothing
      replica_broker of Centre: broker
    findings: [replica-one-side-clustered of APP, host-failure-switched-by-hand of APP]

- name: Hyper-V Replica came with 2012, so neither end may be older.
  covers: [replica-from-2012]
  design: |
    sites:
      - {name: Old, host_release: 2008R2, host_edition: enterprise, host_count: 2}
      - {name: New, host_release: 2012, host_count: 2}
    workloads:
      - {name: FROM OLD, site: Old, product: other, survive: {site: yes}, second_copy: {site: New}}
      - {name: TO OLD, site: New, product: other, survive: {site: yes}, second_copy: {site: Old}}
  expect:
    decisions: {second_copy of FROM OLD: none, second_copy of TO OLD: none}
    verdicts:
      hyper-v-replica of second_copy of FROM OLD: not-supported
      hyper-v-replica of second_copy of TO OLD: not-supported

- name: Today Replica counts as a layer of its own beside a web farm, though the page would have one of three chosen.
  covers: [replica-is-disaster-recovery, one-of-three-guest-options]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2}
      - {name: Sub, role: dr, host_release: 2019, host_count: 1}
    workloads:
      - name: WEB
        site: Main
        product: other
        stateful: no
        survive: {site: yes}
        second_copy: {site: Sub}
  expect:
    severities:
      replica-is-disaster-recovery of WEB: info
    decisions: {guest_layer of WEB: guest-nlb, second_copy of WEB: hyper-v-replica}
    verdicts: {hyper-v-replica of second_copy of WEB: recommended}
    reasons: {hyper-v-replica of second_copy of WEB: [page_takes_one_of_three_guest_options]}
    findings: [replica-is-disaster-recovery of WEB]
    conflicts: [replica-is-disaster-recovery over one-of-three-guest-options of WEB by edition]

- name: Where no copy is taken, the page's choice of one out of three is nobody's concern and the younger text never loses to it.
  covers: [guest-nlb-balances-stateless]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2}
    workloads:
      - {name: APP, site: Main, product: other, stateful: no, second_copy: {other_host: no}}
  expect:
    decisions: {guest_layer of APP: guest-nlb, second_copy of APP: nothing}
    absent_conflicts:
      - replica-is-disaster-recovery with one-of-three-guest-options of APP
      - replica-unplanned-discards-primary with replica-reverses-after-unplanned of APP

- name: After a failover the page discards the primary, and the younger text reverses replication instead.
  covers: [replica-reverses-after-unplanned, replica-unplanned-discards-primary]
  design: |
    sites:
      - {name: Main, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2012, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    tasks: [plan-reverse-replication of APP]
    absent_tasks: [plan-full-copy-after-failover of APP]
    conflicts:
      - replica-reverses-after-unplanned over replica-unplanned-discards-primary of APP by edition

- name: A copy within the site does not survive the site.
  covers: [site-loss-needs-a-copy-elsewhere]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}}
      - {name: DC, site: Main, product: ad-domain-controller, deployment: multi-master, survive: {site: yes}}
  expect:
    decisions: {second_copy of APP: none, second_copy of DC: none}
    verdicts:
      hyper-v-replica of second_copy of APP: insufficient
      application of second_copy of DC: insufficient
    reasons:
      hyper-v-replica of second_copy of APP: [site-loss-needs-a-copy-elsewhere]
      application of second_copy of DC: [site-loss-needs-a-copy-elsewhere]
    not_applied:
      - replica_copies_a_machine_for_the_site of APP
      - replica_covers_the_site_beside_a_host_cluster of APP

- name: A copy needs somewhere to go.
  covers: [replica-copies-to-another-host]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
    workloads:
      - {name: APP, site: Main, product: other, second_copy: {other_host: no}}
  expect:
    decisions: {second_copy of APP: none}
    verdicts: {hyper-v-replica of second_copy of APP: not-applicable}

- name: On hosts of one cluster a wished copy is built, with the warning that it gains nothing over the cluster.
  covers: [replica-within-one-cluster]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, wishes: {second_copy: hyper-v-replica}}
  expect:
    decisions: {second_copy of APP: hyper-v-replica}
    findings: [wish-discouraged of APP]
    verdicts: {hyper-v-replica of second_copy of APP: discouraged}

- name: With backup from the hosts it is the running machine that is saved, not its replica.
  covers: [replicas-are-saved-crash-consistent]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, machine_backup: from-host}
      - {name: Inside, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, machine_backup: in-guests}
      - {name: DR, role: dr, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: ERP, site: Main, product: other, survive: {site: yes}, second_copy: {site: DR}}
      - {name: CRM, site: Inside, product: other, survive: {site: yes}, second_copy: {site: DR}}
  expect:
    decisions: {second_copy of ERP: hyper-v-replica}
    findings: [back-up-the-running-machine of ERP]
    severities: {back-up-the-running-machine of ERP: info}
    absent_findings: [back-up-the-running-machine of CRM]

- name: A recovery site of one host is a risk for whatever is recovered there, and a cluster there is none.
  covers: [one-recovery-host-has-no-reserve]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: One, role: dr, host_release: 2025, host_count: 1}
      - {name: Two, role: dr, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}, wishes: {platform: host-cluster}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: One}}
      - {name: DB, site: Main, product: sql-server, deployment: ag, survive: {site: yes}, second_copy: {site: One}}
      - {name: SAFE, site: Main, product: other, survive: {site: yes}, second_copy: {site: Two}}
      - {name: LOCAL, site: Main, product: other}
  expect:
    severities: {recovery-site-of-one-host of APP: warning}
    findings: [recovery-site-of-one-host of APP, recovery-site-of-one-host of DB]
    absent_findings: [recovery-site-of-one-host of SAFE, recovery-site-of-one-host of LOCAL]

- name: One host that receives volumes by Storage Replica has no reserve either, and without a recovery site the question does not arise.
  covers: [one-recovery-host-has-no-reserve]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 1}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: no, site: yes}, second_copy: {site: Sub}, wishes: {second_copy: storage-replica}}
      - {name: LOCAL, site: Main, product: other, survive: {host: no, site: yes}, second_copy: {other_host: yes}}
  expect:
    decisions: {second_copy of APP: storage-replica}
    findings: [recovery-site-of-one-host of APP]
    not_applied: [one-recovery-host-has-no-reserve of LOCAL]

- name: One host that receives volumes from an array has no reserve either.
  covers: [one-recovery-host-has-no-reserve]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: array-replication}}
  expect:
    decisions: {second_copy of APP: array-replication}
    findings: [recovery-site-of-one-host of APP]
