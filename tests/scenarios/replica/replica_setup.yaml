# Setting up Hyper-V Replica: what every replica asks for, releases of both ends, certificates, broker.
- name: Whoever replicates a machine prepares the receiving host, plans the first copy and watches what arrives.
  covers:
    - replica-server-names-its-primaries
    - replicas-land-on-one-volume
    - initial-replication-ways
    - page-file-disk-may-stay-out
    - replication-log-grows-beside-the-disk
    - replication-needs-bandwidth-for-the-changes
    - replication-health-is-watched
    - machine-settings-are-not-replicated
    - replicated-disks-are-resized-at-both-ends
    - recovery-points-cost-storage
    - application-consistent-points-by-vss
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of APP: hyper-v-replica}
    verdicts: {hyper-v-replica of second_copy of APP: recommended}
    tasks:
      - prepare-replica-server of APP
      - plan-initial-replication of APP
      - choose-disks-to-replicate of APP
      - plan-space-for-replication-logs of APP
      - measure-changes-to-replicate of APP
      - watch-replication-health of APP
      - repeat-settings-on-the-replica of APP
      - resize-disks-at-both-ends of APP
      - set-recovery-points of APP
    absent_tasks:
      - run-replica-capacity-planner of APP
      - keep-machine-version of APP
      - set-up-extended-replication of APP
    absent_findings:
      - replica-on-an-older-release of APP
      - replica-between-standalone-hosts of APP
      - recovery-points-as-undo-logs of APP
      - resizing-takes-a-resynchronization of APP

- name: Without a second copy nobody is told to prepare one.
  covers: [host-cluster-restarts-machines]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {platform of Main: host-cluster, second_copy of APP: nothing}
    absent_tasks:
      - plan-initial-replication of APP
      - prepare-replica-server of APP
      - watch-replication-health of APP
      - create-replica-broker of Main

- name: For hosts of 2012 and 2012 R2 there is a planner, and only on 2012 does a larger disk cost the recovery points.
  covers: [replica-capacity-planner-2012, resizing-on-2012-takes-a-resynchronization, replicated-disks-are-resized-at-both-ends]
  design: |
    sites:
      - {name: Old, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Old DR, role: dr, host_release: 2012, host_count: 1}
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2012R2, host_count: 1}
    workloads:
      - {name: OLD, site: Old, product: other, survive: {site: yes}, second_copy: {site: Old DR}}
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    severities: {resizing-takes-a-resynchronization of OLD: info}
    findings: [resizing-takes-a-resynchronization of OLD]
    absent_findings: [resizing-takes-a-resynchronization of APP]
    tasks:
      - run-replica-capacity-planner of OLD
      - run-replica-capacity-planner of APP
      - resize-disks-at-both-ends of APP
    absent_tasks: [resize-disks-at-both-ends of OLD]

- name: Between 2012 R2 and 2022 or later no machine runs at both ends, in either direction.
  covers: [no-machine-version-for-2012r2-and-2022]
  design: |
    sites:
      - {name: Old, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Mid, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: New, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: UP TO 2022, site: Old, product: other, survive: {site: yes}, second_copy: {site: Mid}}
      - {name: UP TO 2025, site: Old, product: other, survive: {site: yes}, second_copy: {site: New}}
      - {name: FROM 2022, site: Mid, product: other, survive: {site: yes}, second_copy: {site: Old}}
      - {name: FROM 2025, site: New, product: other, survive: {site: yes}, second_copy: {site: Old}}
  expect:
    decisions:
      second_copy of UP TO 2022: none
      second_copy of UP TO 2025: none
      second_copy of FROM 2022: none
      second_copy of FROM 2025: none
    verdicts:
      hyper-v-replica of second_copy of UP TO 2022: not-supported
      hyper-v-replica of second_copy of UP TO 2025: not-supported
      hyper-v-replica of second_copy of FROM 2022: not-supported
      hyper-v-replica of second_copy of FROM 2025: not-supported

- name: A replica on an older release needs machines of an older version, which running ones may not have.
  covers: [replica-host-runs-the-machine-version]
  design: |
    sites:
      - {name: S12R2, role: dr, standing: yes, host_release: 2012R2, host_count: 1}
      - {name: S16, standing: yes, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: S19, standing: yes, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: S22, standing: yes, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: S25, standing: yes, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: A, site: S16, product: other, survive: {site: yes}, second_copy: {site: S12R2}}
      - {name: B, site: S19, product: other, survive: {site: yes}, second_copy: {site: S16}}
      - {name: C, site: S22, product: other, survive: {site: yes}, second_copy: {site: S19}}
      - {name: D, site: S25, product: other, survive: {site: yes}, second_copy: {site: S22}}
      - {name: E, site: S25, product: other, survive: {site: yes}, second_copy: {site: S16}}
      - {name: F, site: S19, product: other, survive: {site: yes}, second_copy: {site: S12R2}}
  expect:
    severities: {replica-on-an-older-release of A: warning}
    decisions:
      second_copy of A: hyper-v-replica
      second_copy of B: hyper-v-replica
      second_copy of C: hyper-v-replica
      second_copy of D: hyper-v-replica
      second_copy of E: hyper-v-replica
      second_copy of F: hyper-v-replica
    findings:
      - replica-on-an-older-release of A
      - replica-on-an-older-release of B
      - replica-on-an-older-release of C
      - replica-on-an-older-release of D
      - replica-on-an-older-release of E
      - replica-on-an-older-release of F
    tasks: [keep-machine-version of A, keep-machine-version of D, keep-machine-version of F]

- name: A backup that is restored on hosts of an older release needs their configuration version too.
  covers: [replica-host-runs-the-machine-version]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}, offsite: {backup: yes}}
      - {name: DR, role: dr, host_release: 2016, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: DR}, wishes: {second_copy: backup-restore}}
  expect:
    decisions: {second_copy of APP: backup-restore}
    tasks: [keep-machine-version of APP]

- name: On a younger release the replica starts, and the way back stays open while nobody raises the version.
  covers: [replica-host-runs-the-machine-version]
  design: |
    sites:
      - {name: S12R2, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: S16, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: S19, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: S22, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: S25, role: dr, host_release: 2025, host_count: 1}
    workloads:
      - {name: A, site: S12R2, product: other, survive: {site: yes}, second_copy: {site: S16}}
      - {name: B, site: S16, product: other, survive: {site: yes}, second_copy: {site: S19}}
      - {name: C, site: S19, product: other, survive: {site: yes}, second_copy: {site: S22}}
      - {name: D, site: S22, product: other, survive: {site: yes}, second_copy: {site: S25}}
      - {name: E, site: S12R2, product: other, survive: {site: yes}, second_copy: {site: S19}}
  expect:
    verdicts:
      hyper-v-replica of second_copy of A: recommended
      hyper-v-replica of second_copy of D: recommended
    tasks:
      - keep-machine-version of A
      - keep-machine-version of B
      - keep-machine-version of C
      - keep-machine-version of D
      - keep-machine-version of E
    absent_findings: [replica-on-an-older-release of A, replica-on-an-older-release of D]

- name: From 2012 replication is described to 2012 R2 only, and nothing is said on other releases beside 2012.
  covers: [replica-from-2012-to-2012r2, replica-with-2012-unstated]
  design: |
    sites:
      - {name: S12, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: S12R2, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: S19, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: UP, site: S12, product: other, survive: {site: yes}, second_copy: {site: S12R2}}
      - {name: DOWN, site: S12R2, product: other, survive: {site: yes}, second_copy: {site: S12}}
      - {name: FAR UP, site: S12, product: other, survive: {site: yes}, second_copy: {site: S19}}
      - {name: FAR DOWN, site: S19, product: other, survive: {site: yes}, second_copy: {site: S12}}
  expect:
    severities: {replica-from-2012-to-2012r2 of UP: info}
    verdicts:
      hyper-v-replica of second_copy of UP: recommended
      hyper-v-replica of second_copy of DOWN: discouraged
      hyper-v-replica of second_copy of FAR UP: discouraged
      hyper-v-replica of second_copy of FAR DOWN: discouraged
    findings: [replica-from-2012-to-2012r2 of UP]
    absent_findings: [replica-from-2012-to-2012r2 of DOWN, replica-from-2012-to-2012r2 of FAR UP]

- name: Two standalone hosts replicate to each other, which covers a disaster and is no high availability.
  covers: [replica-between-standalone-hosts]
  design: |
    sites:
      - {name: Branch, host_release: 2022, host_count: 1}
      - {name: Centre, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Branch, product: other, survive: {site: yes}, second_copy: {site: Centre}}
  expect:
    severities: {replica-between-standalone-hosts of APP: info}
    decisions: {second_copy of APP: hyper-v-replica}
    findings: [replica-between-standalone-hosts of APP]

- name: In a test environment two standalone hosts are nobody's concern.
  covers: [replica-copies-to-another-host]
  design: |
    environment: test
    sites:
      - {name: Branch, host_release: 2022, host_count: 1}
      - {name: Centre, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Branch, product: other, survive: {site: yes}, second_copy: {site: Centre}}
  expect:
    decisions: {second_copy of APP: hyper-v-replica}
    absent_findings: [replica-between-standalone-hosts of APP]

- name: Where nobody asks for encryption, the report says what travels between the sites in the clear.
  covers: [certificates-recommended-for-replication]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
      - {name: Branch, host_release: 2022, host_count: 2}
    workloads:
      - {name: FAR, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: NEAR, site: Branch, product: other}
  expect:
    severities: {replication-in-the-clear of FAR: warning}
    decisions: {replica_authentication of FAR: kerberos, second_copy of NEAR: hyper-v-replica}
    findings: [replication-in-the-clear of FAR]
    absent_findings: [replication-in-the-clear of NEAR]

- name: With certificates nothing travels in the clear, and no proxy may look into it.
  covers: [replica-certificate-requirements, https-inspection-breaks-replication]
  design: |
    replication_encryption: yes
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {replica_authentication of APP: certificate}
    tasks: [issue-replica-certificates of APP, spare-replication-from-inspection of APP]
    absent_findings: [replication-in-the-clear of APP]

- name: A broker needs a name and an address, and the other end has to reach every node behind it.
  covers: [replica-broker-needs-name-and-address, replica-broker-names-the-node]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2019, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {replica_broker of Main: broker, replica_broker of Sub: nothing}
    tasks: [create-replica-broker of Main, let-replication-reach-nodes of Main]
    absent_tasks: [create-replica-broker of Sub, let-replication-reach-nodes of Sub]
    absent_findings: [replica-broker-without-a-domain of Main]

- name: Nothing is published on a broker for a cluster of workgroup hosts, so Replica from there is advised against.
  covers: [replica-broker-without-a-domain-unstated]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2, host_trust: workgroup, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2025, host_count: 1, host_trust: workgroup}
    links:
      - {between: [Main, Sub], trust: workgroup}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    severities: {replica-broker-without-a-domain of Main: warning}
    decisions: {platform of Main: host-cluster, second_copy of APP: hyper-v-replica, replica_authentication of APP: certificate}
    verdicts: {hyper-v-replica of second_copy of APP: discouraged}
    findings: [replica-broker-without-a-domain of Main]

- name: With the release of the other end unknown, Replica stays open between not supported and recommended.
  covers: [no-machine-version-for-2012r2-and-2022]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: unknown, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of APP: unknown}
    verdicts: {hyper-v-replica of second_copy of APP: not-supported..recommended}

- name: Older hosts may not start a VM that is restored to them.
  covers: [replica-host-runs-the-machine-version]
  design: |
    sites:
      - {name: S25, standing: yes, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}, offsite: {backup: yes}}
      - {name: S22, standing: yes, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, offsite: {backup: yes}}
      - {name: S12R2, role: dr, standing: yes, host_release: 2012R2, host_count: 1}
    workloads:
      - {name: RESTORED, site: S25, product: other, survive: {site: yes}, second_copy: {site: S22}, disaster: {loss: 1 d, outage: 3 d}, wishes: {second_copy: backup-restore}}
      - {name: FAR, site: S22, product: other, survive: {site: yes}, second_copy: {site: S12R2}, disaster: {loss: 1 d, outage: 3 d}, wishes: {second_copy: backup-restore}}
  expect:
    decisions: {second_copy of RESTORED: backup-restore, second_copy of FAR: backup-restore}
    findings: [replica-on-an-older-release of RESTORED, replica-on-an-older-release of FAR]
