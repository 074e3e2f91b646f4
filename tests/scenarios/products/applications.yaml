# SharePoint, Skype for Business, Dynamics and the databases of other vendors.
- name: A Skype for Business pool on a host cluster is restarted there and never moved while it runs.
  covers:
    - skype-not-moved-while-running
    - skype-front-end-pool
    - skype-no-dynamic-memory
    - skype-takes-whole-processors
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - name: SFB
        site: Main
        product: skype-for-business
        deployment: pool
        instances: 3
        survive: {guest-system: yes, maintenance: yes}
        wishes: {host_layer: restart-and-live-migration}
      - {name: APP, site: Main, product: other}
  expect:
    decisions:
      guest_layer of SFB: application
      pair of SFB: application+restart-alone
    verdicts:
      restart-and-live-migration of host_layer of SFB: not-supported
      application of guest_layer of SFB: recommended
    severities: {no-quick-migration of SFB: info}
    findings: [no-quick-migration of SFB]
    tasks: [shut-down-before-moving of SFB, give-static-memory of SFB, plan-skype-hosts of SFB]
    absent_tasks: [plan-skype-hosts of APP, plan-vmm-library of SFB]

- name: A single Skype for Business server cannot be kept up through maintenance by moving it.
  covers: [skype-not-moved-while-running]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SFB, site: Main, product: skype-for-business, survive: {maintenance: yes}}
  expect:
    verdicts:
      restart-and-live-migration of host_layer of SFB: not-supported
      nothing+restart-only of pair of SFB: not-supported
    reasons: {nothing+restart-only of pair of SFB: [skype-not-moved-while-running]}

- name: A Front End pool of two servers is advised against; Skype for Business 2019 does not support it.
  covers: [skype-no-pool-of-two]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SFB, site: Main, product: skype-for-business, deployment: pool, instances: 2}
  expect:
    verdicts: {application of guest_layer of SFB: discouraged}
    severities: {pool-too-small of SFB: warning}

- name: A Front End pool does not span two locations.
  covers: [skype-pool-stays-in-one-place]
  design: |
    sites:
      - {name: Campus, host_release: 2022, host_count: 6, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: array}}
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WIDE, site: Campus, product: skype-for-business, deployment: pool, survive: {site: yes}}
      - {name: NEAR, site: Main, product: skype-for-business, deployment: pool}
  expect:
    verdicts: {stretched-cluster of second_copy of WIDE: not-supported, application of second_copy of WIDE: not-supported}
    tasks: [keep-pool-in-one-place of WIDE]
    absent_tasks: [keep-pool-in-one-place of NEAR]

- name: Paired pools carry Skype for Business to the other site, by hand and with minutes of loss; Replica is not supported.
  covers: [skype-pool-pairing, skype-machines-are-not-replicated]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 4, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2019, host_count: 4}
    workloads:
      - name: SFB
        site: Main
        product: skype-for-business
        deployment: pool
        survive: {site: yes}
        second_copy: {site: Sub}
        disaster: {loss: 5 min, outage: 1 h}
      - name: STRICT
        site: Main
        product: skype-for-business
        deployment: pool
        survive: {site: yes}
        second_copy: {site: Sub}
        disaster: {loss: 1 min, outage: 5 min}
  expect:
    decisions: {second_copy of SFB: application}
    verdicts:
      application of second_copy of SFB: recommended
      hyper-v-replica of second_copy of SFB: not-supported
      storage-replica of second_copy of SFB: not-supported
      application of second_copy of STRICT: insufficient

- name: A SharePoint farm is several servers on several hosts, and its SQL Server a workload of its own.
  covers: [sharepoint-farm, sharepoint-databases]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SP, site: Main, product: sharepoint, deployment: farm, survive: {guest-system: yes, service: yes}}
      - {name: DB, site: Main, product: sql-server, deployment: ag}
  expect:
    decisions: {guest_layer of SP: application}
    verdicts:
      application of guest_layer of SP: recommended
      guest-cluster of guest_layer of SP: not-applicable
    tasks: [plan-the-database of SP]
    absent_findings: [own-protection-unused of SP]

- name: A single Dynamics server leaves the farm unused; Replica is possible and to be confirmed.
  covers: [dynamics-several-servers, site-recovery-lists-the-product]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: AX, site: Main, product: dynamics, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of AX: hyper-v-replica}
    severities: {own-protection-unused of AX: warning, listed-by-site-recovery of AX: info}
    findings: [own-protection-unused of AX, listed-by-site-recovery of AX]
    tasks: [confirm-replica-support of AX]

- name: Dynamics spreads its users over several servers and keeps its data in SQL Server.
  covers: [dynamics-several-servers, dynamics-databases]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: AX, site: Main, product: dynamics, deployment: farm}
      - {name: CRM, site: Main, product: dynamics}
  expect:
    decisions: {guest_layer of AX: application}
    verdicts:
      application of guest_layer of CRM: not-applicable
    findings: [own-protection-unused of CRM]
    tasks: [plan-the-database of AX]

- name: For an Oracle database the vendor says what is supported, whatever the platform can do.
  covers: [oracle-certifies-hyper-v, oracle-decides-on-its-support]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - {name: ORA, site: Main, product: oracle-database, survive: {site: yes}, second_copy: {site: Sub}}
      - name: GUARD
        site: Main
        product: oracle-database
        deployment: vendor
        survive: {site: yes}
        second_copy: {site: Sub}
  expect:
    decisions: {second_copy of GUARD: application}
    severities: {vendor-decides-on-support of ORA: warning}
    findings: [vendor-decides-on-support of ORA, vendor-decides-on-support of GUARD]
    tasks: [check-certified-combinations of ORA]

- name: The databases of a Skype for Business pool are planned as a workload of their own.
  covers: [skype-back-end-databases]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SFB, site: Main, product: skype-for-business, deployment: pool, instances: 3}
      - {name: ALONE, site: Main, product: skype-for-business}
  expect:
    tasks: [plan-the-database of SFB]
    absent_tasks: [plan-the-database of ALONE]

- name: Oracle on a host cluster or with a replica may need licences for other hosts, and on one host alone it does not.
  covers: [oracle-licenses-whole-hosts, oracle-licenses-copies]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Branch, host_release: 2022, host_count: 1}
    workloads:
      - {name: CLUSTERED, site: Main, product: oracle-database}
      - {name: COPIED, site: Branch, product: oracle-database, survive: {host: no, site: yes}, second_copy: {site: Main}}
      - {name: ALONE, site: Branch, product: oracle-database, survive: {host: no}}
      - {name: APP, site: Main, product: other}
  expect:
    severities: {oracle-licences-across-hosts of CLUSTERED: warning}
    findings: [oracle-licences-across-hosts of CLUSTERED, oracle-licences-across-hosts of COPIED]
    absent_findings: [oracle-licences-across-hosts of ALONE, oracle-licences-across-hosts of APP]

- name: Oracle on volumes that Storage Replica copies may need licences at the other site too.
  covers: [oracle-licenses-copies]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 1}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: DB, site: Main, product: oracle-database, survive: {host: no, site: yes}, second_copy: {site: Sub}, wishes: {second_copy: storage-replica}}
  expect:
    decisions: {second_copy of DB: storage-replica}
    findings: [oracle-licences-across-hosts of DB]
