# VM replication by another vendor. Model-labelled.
- name: Another vendor's replication is built only where it is stated, and needs no broker.
  covers: [vendor-replication-copies-machines, vendor-replication-is-the-vendors]
  design: |
    replication_encryption: yes
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
      - {name: Sub, host_release: 2025, host_count: 2, role: dr, shared_storage: {iscsi: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, interval: 1 h}, wishes: {second_copy: vendor-replication}}
      - {name: OLD, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, back_to: longer}, wishes: {second_copy: vendor-replication}}
      - {name: FAR, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, third_place: yes}, wishes: {second_copy: vendor-replication}}
      - {name: HERE, site: Main, product: other}
  expect:
    decisions: {second_copy of APP: vendor-replication, replica_broker of Main: nothing, replica_broker of Sub: nothing}
    verdicts: {vendor-replication of second_copy of HERE: not-applicable}
    tasks: [copy-by-another-vendor of APP, encrypt-the-copy of APP]
    severities: {further-copies-unconfirmed of OLD: warning, further-copies-unconfirmed of FAR: warning}
    absent_tasks: [create-replica-broker of Main]
    absent_findings: [further-copies-unconfirmed of APP]

- name: Another vendor's replication needs other hosts and a line to them.
  covers: [vendor-replication-copies-machines]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2}
      - {name: Sub, host_release: 2025, host_count: 1}
    links:
      - {between: [Main, Sub], connected: no}
    workloads:
      - {name: NEAR, site: Main, product: other, wishes: {second_copy: vendor-replication}}
      - {name: NOWHERE, site: Main, product: other, second_copy: {other_host: no}, wishes: {second_copy: vendor-replication}}
      - {name: SITE, site: Main, product: other, survive: {site: yes}, wishes: {second_copy: vendor-replication}}
      - {name: CUT, site: Main, product: other, second_copy: {site: Sub}, wishes: {second_copy: vendor-replication}}
      - {name: ALONE, site: Sub, product: other, wishes: {second_copy: vendor-replication}}
  expect:
    decisions: {second_copy of NEAR: vendor-replication}
    findings: [host-failure-switched-by-hand of NEAR]
    verdicts:
      vendor-replication of second_copy of NOWHERE: not-applicable
      vendor-replication of second_copy of SITE: insufficient
      vendor-replication of second_copy of CUT: not-applicable
      vendor-replication of second_copy of ALONE: not-applicable

- name: Another vendor's replication leaves out shared and directly attached disks.
  covers: [vendor-replication-leaves-out-disks]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
      - {name: Sub, host_release: 2025, host_count: 2, role: dr, shared_storage: {iscsi: yes}}
      - {name: Small, host_release: 2025, host_count: 1}
      - {name: Lab, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}, guests_use_iscsi: yes}
    workloads:
      - {name: SET, site: Main, product: file-server, deployment: clustered, guest_storage: {vhd-set: yes}, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: vendor-replication}}
      - {name: ABLE, site: Main, product: file-server, deployment: clustered, guest_storage: {vhd-set: yes}, survive: {site: yes}, second_copy: {site: Sub, shared_disks: yes}, wishes: {second_copy: vendor-replication}}
      - {name: LONE, site: Main, product: file-server, deployment: clustered, guest_storage: {vhd-set: yes}, survive: {site: yes}, second_copy: {site: Small, shared_disks: yes}, wishes: {second_copy: vendor-replication}}
      - {name: LUN, site: Main, product: file-server, deployment: clustered, guest_storage: {iscsi: yes}, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: vendor-replication}}
      - {name: RAW, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, data: pass-through}, wishes: {second_copy: vendor-replication}}
      - {name: MAYBE, site: Lab, product: other, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: vendor-replication}}
  expect:
    decisions: {second_copy of SET: vendor-replication}
    verdicts: {vendor-replication of second_copy of LONE: not-supported}
    severities: {shared-disks-not-copied of SET: warning}
    findings: [outside-disks-not-copied of LUN, outside-disks-not-copied of RAW, iscsi-disks-not-copied of MAYBE]
    absent_findings: [shared-disks-not-copied of ABLE]

- name: What a product says against Hyper-V Replica counts against another vendor's copy.
  covers: [vendor-replica-has-the-limits-of-replica]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {iscsi: yes}}
      - {name: Sub, host_release: 2022, host_count: 2, role: dr, shared_storage: {iscsi: yes}}
    workloads:
      - {name: MAIL, site: Main, product: exchange, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: vendor-replication}}
      - {name: AG, site: Main, product: sql-server, deployment: ag, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: vendor-replication}}
      - {name: DB, site: Main, product: sql-server, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: vendor-replication}}
      - {name: POOL, site: Main, product: file-server, deployment: clustered, guest_storage: {s2d: yes}, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: vendor-replication}}
  expect:
    severities: {product-rules-out-copied-machines of MAIL: warning, copied-machines-unconfirmed of AG: warning}
    findings: [copied-machines-unconfirmed of POOL]
    absent_findings: [copied-machines-unconfirmed of DB, product-rules-out-copied-machines of AG]

- name: A product that leaves out shared disks asks no cluster of its target, and may leave out raw disks too.
  covers: [vendor-replication-leaves-out-disks]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
      - {name: Small, host_release: 2025, host_count: 1}
    workloads:
      - {name: SET, site: Main, product: file-server, deployment: clustered, guest_storage: {vhd-set: yes}, survive: {site: yes}, second_copy: {site: Small, shared_disks: no}, wishes: {second_copy: vendor-replication}}
      - {name: RAW, site: Main, product: other, survive: {site: yes}, second_copy: {site: Small}, wishes: {second_copy: vendor-replication}, machines: "name,processors,memory_gb,disk_gb,obstacles\nVM1,2,16,100,raw-disk\n"}
  expect:
    decisions: {second_copy of RAW: vendor-replication}
    findings: [raw-disks-not-copied of RAW]
    not_applied: [vendor_replication_brings_a_shared_disk_to_hosts_without_a_cluster of SET]
