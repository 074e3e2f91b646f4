# Exchange Server, alone and in a DAG.
- name: A standalone Exchange server is not replicated by Hyper-V Replica, and is told what Site Recovery lists.
  covers: [exchange-replica-not-supported, exchange-listed-for-replica, exchange-dag]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2019, host_count: 1}
    workloads:
      - {name: MAIL, site: Main, product: exchange, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    severities:
      exchange-without-dag of MAIL: warning
      exchange-listed-for-replica of MAIL: info
    decisions:
      pair of MAIL: nothing+restart-and-live-migration
      second_copy of MAIL: none
    verdicts:
      hyper-v-replica of second_copy of MAIL: not-supported
      application of second_copy of MAIL: not-applicable
    findings: [exchange-without-dag of MAIL, exchange-listed-for-replica of MAIL]

- name: Wishing for Replica with Exchange does not make it supported and is a question to product support.
  covers: [exchange-replica-not-supported, exchange-no-shared-disk-cluster]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2}
    workloads:
      - {name: MAIL, site: Main, product: exchange, wishes: {second_copy: hyper-v-replica}}
  expect:
    verdicts:
      hyper-v-replica of second_copy of MAIL: not-supported
      guest-cluster of guest_layer of MAIL: not-supported

- name: A DAG is Exchange's own way to stay up, within the site and at the other one.
  covers: [exchange-dag, exchange-no-shared-disk-cluster]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2}
      - {name: Sub, role: dr, host_release: 2019, host_count: 2}
    workloads:
      - name: MAIL
        site: Main
        product: exchange
        deployment: dag
        survive: {guest-system: yes, service: yes, site: yes}
        second_copy: {site: Sub}
        wishes: {guest_layer: guest-cluster}
  expect:
    decisions:
      platform of Main: standalone
      guest_layer of MAIL: application
      second_copy of MAIL: application
    verdicts:
      application of guest_layer of MAIL: recommended
      application of second_copy of MAIL: recommended
      guest-cluster of guest_layer of MAIL: not-applicable
      hyper-v-replica of second_copy of MAIL: not-supported
    reasons: {guest-cluster of guest_layer of MAIL: [exchange-no-shared-disk-cluster]}
    absent_findings: [exchange-without-dag of MAIL]

- name: Exchange 2007 has no DAG.
  covers: [exchange-dag-not-before-2010]
  design: |
    sites:
      - {name: Main, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: MAIL, site: Main, product: exchange, product_release: 2007, deployment: dag}
  expect:
    decisions: {guest_layer of MAIL: none}
    verdicts:
      application of guest_layer of MAIL: not-supported
      application of second_copy of MAIL: not-supported

- name: Members of a DAG on a single host fall together with it.
  covers: [own-replication-needs-second-server]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 1}
    workloads:
      - {name: MAIL, site: Main, product: exchange, deployment: dag}
  expect:
    decisions: {second_copy of MAIL: none}
    verdicts: {application of second_copy of MAIL: not-applicable}

- name: Other products than Exchange meet no word on Exchange and Replica.
  covers: [replica-copies-to-another-host]
  design: |
    sites:
      - {name: Branch, host_release: 2019, host_count: 2}
    workloads:
      - {name: APP, site: Branch, product: other}
  expect:
    decisions: {second_copy of APP: hyper-v-replica}
    absent_findings: [exchange-listed-for-replica of APP]

- name: A member of a DAG is never replicated by Hyper-V as well, even where it is wished.
  covers: [exchange-replica-not-supported, exchange-dag]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - name: MAIL
        site: Main
        product: exchange
        deployment: dag
        guest_system: 2019
        survive: {site: yes}
        second_copy: {site: Sub}
        wishes: {second_copy: hyper-v-replica}
  expect:
    decisions: {second_copy of MAIL: application}
    verdicts: {hyper-v-replica of second_copy of MAIL: not-supported}
    absent_findings: [exchange-listed-for-replica of MAIL]

- name: Exchange data on an SMB share takes fixed disks; on a SAN the type is free.
  covers: [exchange-on-smb-takes-fixed-disks]
  design: |
    sites:
      - {name: Share, host_release: 2019, host_count: 2, shared_storage: {smb3: yes}}
      - {name: San, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: MAIL, site: Share, product: exchange, deployment: dag}
      - {name: POST, site: San, product: exchange, deployment: dag}
      - {name: SQL, site: Share, product: sql-server}
  expect:
    severities: {exchange-on-a-file-share of MAIL: warning}
    findings: [exchange-on-a-file-share of MAIL]
    tasks: [fixed-disks-for-exchange of MAIL]
    absent_findings: [exchange-on-a-file-share of POST, exchange-on-a-file-share of SQL]

- name: What Site Recovery lists is of no concern to an Exchange server that need not survive its site.
  covers: [exchange-dag]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: MAIL, site: Main, product: exchange, deployment: standalone, survive: {site: no}}
  expect:
    findings: [exchange-without-dag of MAIL]
    absent_findings: [exchange-listed-for-replica of MAIL]
