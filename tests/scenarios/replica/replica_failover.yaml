# Failing over by Hyper-V Replica and back: what is rehearsed, what is final, what stops replication.
- name: Whoever replicates to another site rehearses, watches, and knows what is final and what is not.
  covers:
    - replica-test-failover-beside-production
    - replica-drills-are-regular
    - replica-planned-failover-prerequisites
    - replica-planned-failover-in-steps
    - replica-unplanned-failover-can-be-cancelled
    - replica-failover-asks-the-primary
    - old-primary-may-start-again
    - replica-health-shows-delays
    - reversal-is-often-forgotten
    - replica-adapters-start-disconnected
    - replica-fails-over-each-machine
    - names-follow-the-failover
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of APP: hyper-v-replica}
    tasks:
      - write-failover-runbook of APP
      - rehearse-test-failover of APP
      - rehearse-planned-failover of APP
      - prepare-primary-to-receive of APP
      - decide-when-failover-is-final of APP
      - keep-old-primary-off of APP
      - catch-delays-and-forgotten-reversals of APP
      - plan-reverse-replication of APP
      - connect-replica-adapters of APP
      - plan-names-after-failover of APP
    absent_findings:
      - test-machine-beside-replica of APP
      - planned-failover-is-an-outage of APP
      - normal-health-allows-delay of APP
      - host-crash-stops-replication of APP

- name: On a replica cluster the machine of a test failover must not part from its replica.
  covers: [replica-test-machine-stays-with-replica]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
      - name: Sub
        role: dr
        host_release: 2019
        host_count: 2
        shared_storage: {iscsi: yes}
        wishes: {platform: host-cluster}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {platform of Sub: host-cluster, second_copy of APP: hyper-v-replica}
    severities:
      test-machine-beside-replica of APP: info
    findings: [test-machine-beside-replica of APP]

- name: Replica as the only means leaves planned maintenance uncovered, for a planned failover stops the machine.
  covers: [replica-planned-failover-is-an-outage]
  design: |
    sites:
      - {name: Branch, host_release: 2022, host_count: 1}
      - {name: Centre, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - name: APP
        site: Branch
        product: other
        survive: {host: no, maintenance: yes, site: yes}
        second_copy: {site: Centre}
  expect:
    decisions: {pair of APP: none, second_copy of APP: hyper-v-replica}
    verdicts: {nothing+nothing of pair of APP: insufficient}
    severities:
      planned-failover-is-an-outage of APP: info
    findings: [planned-failover-is-an-outage of APP]

- name: Five minutes of loss are not proven by normal health, which allows for an hour; four hours are.
  covers: [replica-health-shows-delays]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
      - {name: Branch, host_release: 2022, host_count: 2}
    workloads:
      - {name: SHORT, site: Main, product: other, survive: {site: yes}, disaster: {loss: 10 min}, second_copy: {site: Sub}}
      - {name: LONG, site: Main, product: other, survive: {site: yes}, disaster: {loss: 4 h}, second_copy: {site: Sub}}
      - {name: BRANCH, site: Branch, product: other, tolerated: {loss: 10 min}}
      - {name: WEB, site: Branch, product: other, stateful: no, instances: 1, tolerated: {loss: 10 min}}
  expect:
    decisions:
      second_copy of WEB: hyper-v-replica
      second_copy of SHORT: hyper-v-replica
      second_copy of LONG: hyper-v-replica
      second_copy of BRANCH: hyper-v-replica
    severities:
      normal-health-allows-delay of SHORT: info
    findings: [normal-health-allows-delay of SHORT, normal-health-allows-delay of BRANCH]
    absent_findings: [normal-health-allows-delay of LONG, normal-health-allows-delay of WEB]
    absent_tasks: [keep-old-primary-off of BRANCH, plan-names-after-failover of BRANCH]

- name: On 2012 R2 the crash that the host cluster heals stops the replication to the other site.
  covers: [replica-resynchronizes-after-a-host-crash, replica-resynchronization-conditions]
  design: |
    sites:
      - {name: Old, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: New, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2016, host_count: 1}
    workloads:
      - {name: OLD, site: Old, product: other, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: NEW, site: New, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    severities:
      host-crash-stops-replication of OLD: warning
    findings: [host-crash-stops-replication of OLD]
    absent_findings: [host-crash-stops-replication of NEW]

- name: Two texts by Microsoft differ on whether resynchronization starts by itself, so it is set and not trusted.
  covers:
    - replica-resynchronization-off-by-default
    - replica-resynchronization-scheduled-by-default
    - replica-resynchronization-conditions
    - replica-resynchronization-costs
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2025, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    tasks: [set-automatic-resynchronization of APP]
    absent_findings: [resynchronization-in-off-peak-hours of APP]
    conflicts:
      - replica-resynchronization-off-by-default over replica-resynchronization-scheduled-by-default of APP by edition

- name: Without a copy by Replica nobody is bothered with failovers and resynchronization.
  covers: [site-loss-needs-a-copy-elsewhere]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2008R2, host_edition: enterprise, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of APP: none}
    verdicts:
      nothing of second_copy of APP: insufficient
      hyper-v-replica of second_copy of APP: not-supported
    reasons: {nothing of second_copy of APP: [site-loss-needs-a-copy-elsewhere]}
    absent_tasks: [rehearse-test-failover of APP, set-automatic-resynchronization of APP]
    absent_conflicts:
      - replica-resynchronization-off-by-default with replica-resynchronization-scheduled-by-default of APP
