# What a replica keeps: data in virtual disks, recovery points, a copy at a third place.
- name: Data on disks that are no virtual hard disks never reaches the replica.
  covers: [replica-copies-virtual-disks-only]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: PASS, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, data: pass-through}}
      - {name: VFC, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, data: virtual-fibre-channel}}
      - {name: ISCSI, site: Main, product: print-server, survive: {site: yes}, second_copy: {site: Sub, data: iscsi}}
      - {name: VHDX, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    severities: {outside-disks-not-copied of PASS: warning}
    decisions:
      second_copy of PASS: none
      second_copy of VFC: none
      second_copy of ISCSI: none
      second_copy of VHDX: hyper-v-replica
    verdicts:
      hyper-v-replica of second_copy of PASS: insufficient
      hyper-v-replica of second_copy of VFC: insufficient
      hyper-v-replica of second_copy of ISCSI: insufficient
    reasons: {hyper-v-replica of second_copy of PASS: [replica-copies-virtual-disks-only]}

- name: Nobody knows where the machine keeps its data, so Replica may miss it.
  covers: [replica-copies-virtual-disks-only]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, data: unknown}}
  expect:
    decisions: {second_copy of APP: unknown}
    verdicts: {hyper-v-replica of second_copy of APP: insufficient..recommended}

- name: From 2012 R2 on a replica goes back 24 hours, at the price of what changes meanwhile.
  covers: [recovery-points-from-2012r2, recovery-points-are-undo-logs-from-2012r2]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2012R2, host_count: 1}
    workloads:
      - {name: DAY, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, back_to: up-to-24}}
      - {name: WEEK, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, back_to: longer}}
  expect:
    severities: {recovery-points-as-undo-logs of DAY: info}
    decisions: {second_copy of DAY: hyper-v-replica, second_copy of WEEK: none}
    verdicts: {hyper-v-replica of second_copy of WEEK: insufficient}
    findings: [recovery-points-as-undo-logs of DAY]
    absent_findings: [recovery-points-as-snapshots of DAY]

- name: On 2012 a replica goes back 15 hours at most, and each recovery point is a costly snapshot.
  covers: [recovery-points-of-2012, recovery-points-are-snapshots-on-2012]
  design: |
    sites:
      - {name: Old, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Old DR, role: dr, host_release: 2012, host_count: 1}
    workloads:
      - {name: HALF, site: Old, product: other, survive: {site: yes}, second_copy: {site: Old DR, back_to: up-to-15}}
      - {name: DAY, site: Old, product: other, survive: {site: yes}, second_copy: {site: Old DR, back_to: up-to-24}}
  expect:
    severities: {recovery-points-as-snapshots of HALF: warning}
    decisions: {second_copy of HALF: hyper-v-replica, second_copy of DAY: none}
    verdicts: {hyper-v-replica of second_copy of DAY: insufficient}
    reasons: {hyper-v-replica of second_copy of DAY: [recovery-points-of-2012]}
    findings: [recovery-points-as-snapshots of HALF]
    absent_findings: [recovery-points-as-undo-logs of HALF]

- name: A host of 2012 at either end holds the replica to 15 hours.
  covers: [recovery-points-of-2012]
  design: |
    sites:
      - {name: New, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Old, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: TO OLD, site: New, product: other, survive: {site: yes}, second_copy: {site: Old, back_to: up-to-24}}
      - {name: TO NEW, site: Old, product: other, survive: {site: yes}, second_copy: {site: New, back_to: up-to-24}}
  expect:
    verdicts:
      hyper-v-replica of second_copy of TO OLD: insufficient
      hyper-v-replica of second_copy of TO NEW: insufficient

- name: A Linux guest goes back to a consistent file system from 2012 R2 on, never to a consistent application.
  covers: [linux-points-from-2012r2]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2016, host_count: 1}
      - {name: Old, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Old DR, role: dr, host_release: 2012, host_count: 1}
    workloads:
      - {name: TUX, site: Main, product: other, guest_system: linux, survive: {site: yes}, second_copy: {site: Sub, back_to: up-to-15}}
      - {name: LATEST, site: Main, product: other, guest_system: linux, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: OLD TUX, site: Old, product: other, guest_system: linux, survive: {site: yes}, second_copy: {site: Old DR, back_to: up-to-15}}
  expect:
    severities:
      linux-points-of-the-file-system of TUX: info
      linux-points-without-consistency of OLD TUX: warning
    findings: [linux-points-of-the-file-system of TUX, linux-points-without-consistency of OLD TUX]
    absent_findings: [linux-points-of-the-file-system of LATEST, linux-points-without-consistency of TUX]

- name: Replicas with recovery points do not belong on deduplicated volumes.
  covers: [deduplication-slows-recovery-points]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - name: Sub
        role: dr
        host_release: 2012R2
        host_count: 2
        shared_storage: {fc-san: yes}
        volumes: {deduplication: servers}
        wishes: {platform: host-cluster}
      - name: Other
        host_release: 2012R2
        host_count: 2
        shared_storage: {fc-san: yes}
        volumes: {deduplication: servers}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, back_to: up-to-24}}
      - {name: LOCAL, site: Other, product: other}
  expect:
    severities: {replicas-on-deduplicated-volumes of Sub: info}
    findings: [replicas-on-deduplicated-volumes of Sub]
    absent_findings: [replicas-on-deduplicated-volumes of Main, replicas-on-deduplicated-volumes of Other]

- name: A third place is reached from the replica site, at five minutes at best and without application-consistent points.
  covers:
    - extended-replication-from-2012r2
    - extended-replication-is-slower
    - extended-replica-has-no-application-consistency
    - third-place-before-reversal
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2016, host_count: 1}
    workloads:
      - name: HOUR
        site: Main
        product: other
        survive: {site: yes}
        disaster: {loss: 1 h}
        second_copy: {site: Sub, third_place: yes}
      - name: MINUTE
        site: Main
        product: other
        survive: {site: yes}
        disaster: {loss: 1 min}
        second_copy: {site: Sub, third_place: yes}
  expect:
    severities:
      third-place-lags-behind of HOUR: info
      third-place-loses-more of MINUTE: warning
      third-place-before-reversal of HOUR: warning
    decisions:
      second_copy of HOUR: hyper-v-replica
      second_copy of MINUTE: hyper-v-replica
      replica_interval of MINUTE: 30-seconds
    findings:
      - third-place-lags-behind of HOUR
      - third-place-before-reversal of HOUR
      - third-place-loses-more of MINUTE
    absent_findings: [third-place-loses-more of HOUR]
    tasks: [set-up-extended-replication of HOUR, set-up-extended-replication of MINUTE]

- name: On 2012 no copy goes on to a third place, whichever end is that old.
  covers: [extended-replication-from-2012r2]
  design: |
    sites:
      - {name: Old, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Old DR, role: dr, host_release: 2012, host_count: 1}
      - {name: New, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: BOTH, site: Old, product: other, survive: {site: yes}, second_copy: {site: Old DR, third_place: yes}}
      - {name: FROM OLD, site: Old, product: other, survive: {site: yes}, second_copy: {site: New, third_place: yes}}
      - {name: TO OLD, site: New, product: other, survive: {site: yes}, second_copy: {site: Old, third_place: yes}}
  expect:
    decisions: {second_copy of BOTH: none, second_copy of FROM OLD: none, second_copy of TO OLD: none}
    verdicts:
      hyper-v-replica of second_copy of BOTH: insufficient
      hyper-v-replica of second_copy of FROM OLD: insufficient
      hyper-v-replica of second_copy of TO OLD: insufficient

- name: Only a site that may use Azure is told that Site Recovery cannot be the third copy.
  covers: [site-recovery-is-not-chained]
  design: |
    sites:
      - {name: Cloud, host_release: 2022, host_count: 2, offsite: {azure: yes}}
      - {name: Closed, host_release: 2022, host_count: 2, offsite: {azure: no}}
    workloads:
      - {name: APP, site: Cloud, product: other, survive: {site: yes}, second_copy: {site: none, third_place: yes}}
      - {name: ERP, site: Closed, product: other, survive: {site: yes}, second_copy: {site: none, third_place: yes}}
  expect:
    findings: [azure-does-not-extend-a-replica of APP]
    absent_findings: [azure-does-not-extend-a-replica of ERP]
