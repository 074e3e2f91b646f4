# Arrays that are writable at both locations. Model-labelled.
- name: Only an arbiter at a third place lets active arrays take over and keep a witness disk.
  covers: [active-arrays-need-an-arbiter, array-without-its-arbiter-waits, preferred-array-goes-on-alone, witness-disk-on-active-arrays]
  design: |
    sites:
      - {name: Third, host_release: 2025, host_count: 4, shared_storage: {iscsi: yes}, witness: {two_places: yes}, places: {replication: array-active, arbiter: third-place}, wishes: {witness: disk}}
      - {name: First, host_release: 2025, host_count: 4, shared_storage: {iscsi: yes}, witness: {two_places: yes}, places: {replication: array-active, arbiter: first}, wishes: {witness: disk}}
      - {name: Second, host_release: 2025, host_count: 4, shared_storage: {iscsi: yes}, witness: {two_places: yes}, places: {replication: array-active, arbiter: second}}
    workloads:
      - {name: A, site: Third, product: other}
      - {name: B, site: First, product: other}
      - {name: C, site: Second, product: other}
  expect:
    decisions: {witness of Third: disk}
    verdicts: {disk of witness of First: discouraged}
    tasks: [set-up-active-arrays of Third, ask-the-storage-vendor of Third]
    findings: [disk-at-one-place of First, arrays-wait-for-an-operator of First]
    severities: {arrays-wait-for-an-operator of First: warning, arbiter-in-second-building of Second: warning}
    absent_findings: [disk-at-one-place of Third, arrays-wait-for-an-operator of Third, arrays-wait-for-an-operator of Second]

- name: Active arrays are confirmed for Fibre Channel and iSCSI only, and a virtual SAN has none.
  covers: [active-arrays-serve-fc-and-iscsi]
  design: |
    sites:
      - {name: Sas, host_release: 2025, host_count: 4, shared_storage: {shared-sas: yes}, witness: {two_places: yes}, places: {replication: array-active, arbiter: third-place}}
      - {name: Share, host_release: 2025, host_count: 4, shared_storage: {smb3: yes}, witness: {two_places: yes}, places: {replication: array-active, arbiter: third-place}}
      - {name: Fibre, host_release: 2025, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: array-active, arbiter: third-place}}
      - {name: Virtual, host_release: 2025, host_count: 4, shared_storage: {virtual-san: yes}, witness: {two_places: yes}, places: {replication: array-active, arbiter: third-place}}
    workloads:
      - {name: A, site: Sas, product: other}
      - {name: B, site: Share, product: other}
      - {name: C, site: Fibre, product: other}
      - {name: D, site: Virtual, product: other}
  expect:
    findings: [active-arrays-unconfirmed of Sas]
    severities: {active-arrays-unconfirmed of Sas: warning, active-arrays-unconfirmed of Share: warning}
    absent_findings: [active-arrays-unconfirmed of Fibre, active-arrays-unconfirmed of Virtual]
    tasks: [set-up-active-arrays of Share]
    absent_tasks: [set-up-active-arrays of Virtual]

- name: Arrays replicate neither a pool nor a virtual SAN, and an array beside the pool is taken instead.
  covers: [array-replication-needs-arrays]
  design: |
    sites:
      - {name: Pool, host_release: 2025, host_edition: datacenter, host_count: 4, shared_storage: {s2d: yes},
         witness: {two_places: yes}, places: {replication: array}}
      - {name: Virtual, host_release: 2025, host_count: 2, shared_storage: {virtual-san: yes},
         witness: {two_places: yes}, places: {replication: array-active}}
      - {name: Both, host_release: 2025, host_edition: datacenter, host_count: 4, shared_storage: {s2d: yes, iscsi: yes},
         witness: {two_places: yes}, places: {replication: array}}
    workloads:
      - {name: ERP, site: Pool, product: other, survive: {site: yes}}
      - {name: Mail, site: Virtual, product: other, survive: {site: yes}}
      - {name: CRM, site: Both, product: other, survive: {site: yes}}
  expect:
    decisions: {host_storage of Both: iscsi}
    verdicts: {s2d of host_storage of Pool: not-supported, virtual-san of host_storage of Virtual: not-supported}
    findings: [replication-without-arrays of Pool, replication-without-arrays of Virtual]
    severities: {replication-without-arrays of Pool: critical}
    absent_findings: [replication-without-arrays of Both]
