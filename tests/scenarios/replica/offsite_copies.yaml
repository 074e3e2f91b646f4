- name: Azure Site Recovery takes plain machines that may lose seconds and wait for an operator.
  covers:
    - site-recovery-needs-azure
    - site-recovery-disk-limits
    - site-recovery-takes-virtual-disks
    - site-recovery-is-for-plain-machines
    - site-recovery-within-two-hours
    - site-recovery-loses-recent-changes
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {azure: yes}}
      - {name: Old, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}, offsite: {azure: yes}}
    workloads:
      - {name: PLAIN, site: Main, product: other, survive: {site: yes}, disaster: {loss: 15 min, outage: 4 h}}
      - {name: LOCAL, site: Main, product: other}
      - {name: ZERO, site: Main, product: other, survive: {site: yes}, disaster: {loss: 0}}
      - {name: QUICK, site: Main, product: other, survive: {site: yes}, disaster: {outage: 5 min}}
      - {name: FCI, site: Main, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}, survive: {site: yes}}
      - {name: DAG, site: Main, product: exchange, deployment: dag, survive: {site: yes}}
      - {name: MANY, site: Main, product: other, survive: {site: yes}, second_copy: {azure_disks: too-many}}
      - {name: LARGE, site: Main, product: other, survive: {site: yes}, second_copy: {azure_disks: too-large}}
      - {name: LOCKED, site: Main, product: other, survive: {site: yes}, second_copy: {azure_disks: encrypted}}
      - {name: RAW, site: Main, product: other, survive: {site: yes}, second_copy: {data: virtual-fibre-channel}}
      - {name: ARCHIVE, site: Main, product: other, survive: {site: yes}, second_copy: {back_to: longer}}
      - {name: DONGLE, site: Main, product: other, usb_device: yes, survive: {site: yes}}
      - {name: CAD, site: Main, product: other, gpu: whole, survive: {site: yes}}
      - {name: OLD, site: Old, product: other, survive: {site: yes}}
  expect:
    decisions: {second_copy of PLAIN: azure-site-recovery, second_copy of LOCAL: nothing}
    verdicts:
      azure-site-recovery of second_copy of PLAIN: suitable
      backup-restore of second_copy of PLAIN: not-applicable
      azure-site-recovery of second_copy of ZERO: insufficient
      azure-site-recovery of second_copy of QUICK: insufficient
      azure-site-recovery of second_copy of ARCHIVE: not-applicable
      azure-site-recovery of second_copy of FCI: not-supported
      azure-site-recovery of second_copy of MANY: not-supported
      azure-site-recovery of second_copy of LARGE: not-supported
      azure-site-recovery of second_copy of LOCKED: not-supported
      azure-site-recovery of second_copy of RAW: not-supported
      azure-site-recovery of second_copy of OLD: not-supported
      azure-site-recovery of second_copy of LOCAL: not-applicable
      azure-site-recovery of second_copy of DAG: not-applicable
      azure-site-recovery of second_copy of DONGLE: not-applicable
      azure-site-recovery of second_copy of CAD: not-applicable
    tasks: [copy-by-azure-site-recovery of PLAIN]

- name: An off-site backup brings back what it holds, for workloads that can wait.
  covers: [restore-needs-an-off-site-backup, restore-time-follows-size-and-throughput, restore-does-not-count-on-a-shared-vhdx]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {backup: yes}}
      - {name: Bare, host_release: 2022, host_count: 2, machine_backup: checkpoints, offsite: {backup: yes}}
    workloads:
      - {name: PLAIN, site: Main, product: other, survive: {site: yes}, disaster: {loss: 1 d, outage: 3 d}}
      - {name: LOCAL, site: Main, product: other}
      - {name: FRESH, site: Main, product: other, survive: {site: yes}, disaster: {loss: 15 min}}
      - {name: QUICK, site: Main, product: other, survive: {site: yes}, disaster: {outage: 5 min}}
      - {name: RAW, site: Main, product: other, survive: {site: yes}, second_copy: {data: iscsi}}
      - {name: BARE, site: Bare, product: other, survive: {site: yes}}
      - {name: ISCSI, site: Main, product: sql-server, deployment: fci, guest_storage: {iscsi: yes}, shared_data_backup: from-host, survive: {site: yes}}
      - {name: AGENT, site: Main, product: sql-server, deployment: fci, guest_storage: {iscsi: yes}, shared_data_backup: in-guests, survive: {site: yes}}
      - {name: UNSAVED, site: Main, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}, shared_data_backup: none, survive: {site: yes}}
      - {name: VHDX, site: Main, product: sql-server, deployment: fci, guest_storage: {shared-vhdx: yes}, shared_data_backup: from-host, survive: {site: yes}}
  expect:
    decisions: {second_copy of PLAIN: backup-restore, second_copy of AGENT: backup-restore}
    verdicts:
      backup-restore of second_copy of FRESH: insufficient
      backup-restore of second_copy of QUICK: insufficient
      backup-restore of second_copy of RAW: not-supported
      backup-restore of second_copy of ISCSI: not-supported
      backup-restore of second_copy of LOCAL: not-applicable
      backup-restore of second_copy of BARE: not-applicable
      backup-restore of second_copy of UNSAVED: not-applicable
      backup-restore of second_copy of VHDX: not-applicable
    tasks: [copy-by-backup-restore of PLAIN]

- name: A site that is named for the copy comes before Azure and the backup.
  covers: [named-site-before-off-site-copies]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {azure: yes, backup: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: NAMED, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: THIRD, site: Main, product: other, survive: {site: yes}, second_copy: {third_place: yes}}
  expect:
    decisions: {second_copy of NAMED: hyper-v-replica}
    verdicts:
      azure-site-recovery of second_copy of NAMED: discouraged
      azure-site-recovery of second_copy of THIRD: not-applicable
      backup-restore of second_copy of NAMED: discouraged
      backup-restore of second_copy of THIRD: not-applicable

- name: Without shared storage a replica covers the host and the backup the site.
  covers: [site-recovery-is-not-chained]
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_count: 2
        shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
        offsite: {azure: yes, backup: yes}
    workloads:
      - {name: PLAIN, site: Main, product: other, survive: {site: yes}}
      - {name: SOON, site: Main, product: other, survive: {site: yes}, tolerated: {outage: 10 min}}
      - {name: RECENT, site: Main, product: other, survive: {site: yes}, disaster: {loss: 15 min}}
  expect:
    decisions:
      second_copy of PLAIN: hyper-v-replica
      second_copy of SOON: hyper-v-replica
      second_copy of RECENT: azure-site-recovery
    verdicts:
      azure-site-recovery of second_copy of SOON: discouraged
      hyper-v-replica of second_copy of RECENT: insufficient
    tasks: [copy-by-backup-restore of PLAIN, copy-by-backup-restore of SOON]

- name: A controller with a peer elsewhere is restored only if that is preferred.
  covers: [site-loss-needs-a-copy-elsewhere]
  design: |
    sites:
      - {name: East, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, offsite: {backup: yes}}
      - {name: West, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, offsite: {backup: yes}}
    workloads:
      - {name: DC1, site: East, product: ad-domain-controller, survive: {site: yes}, wishes: {second_copy: backup-restore}}
      - {name: DC2, site: West, product: ad-domain-controller, survive: {site: yes}}
  expect:
    decisions: {second_copy of DC1: backup-restore, second_copy of DC2: nothing}
