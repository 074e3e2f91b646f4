# Features that work alone, each beside the neighbour in which they do not conflict.
- name: Members of DFS Replication are backed up inside the guests and never started from a replica.
  covers: [dfs-members-are-backed-up-inside, dfs-members-are-never-rolled-back]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, machine_backup: from-host}
      - {name: Agents, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, machine_backup: in-guests}
      - {name: Sub, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, role: dr, wishes: {platform: host-cluster}}
    workloads:
      - {name: FILES, site: Main, product: file-server, deployment: multi-master, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: SAFE, site: Agents, product: file-server, deployment: multi-master, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: COPIED, site: Main, product: file-server, wishes: {second_copy: dfs-replication}, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: SINGLE, site: Main, product: file-server, wishes: {second_copy: hyper-v-replica}, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    verdicts: {hyper-v-replica of second_copy of FILES: not-supported}
    reasons: {hyper-v-replica of second_copy of FILES: [dfs-members-are-never-rolled-back]}
    decisions: {second_copy of SINGLE: hyper-v-replica}
    severities: {dfs-member-in-host-backup of FILES: warning}
    findings: [dfs-member-in-host-backup of FILES, dfs-member-in-host-backup of COPIED]
    absent_findings: [dfs-member-in-host-backup of SAFE, dfs-member-in-host-backup of SINGLE]

- name: A host-level backup restores neither DFS Replication nor a pool in the guests after the loss of the site.
  covers: [dfs-members-are-backed-up-inside, pool-of-guests-is-not-restored-from-the-host]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {backup: yes}, machine_backup: from-host}
      - {name: Agents, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {backup: yes}, machine_backup: in-guests}
    workloads:
      - {name: FILES, site: Main, product: file-server, deployment: multi-master, survive: {site: yes}}
      - {name: POOL, site: Main, product: sql-server, deployment: fci, guest_system: 2022, guest_storage: {s2d: yes}, survive: {site: yes}}
      - {name: SAFE, site: Agents, product: file-server, deployment: multi-master, survive: {site: yes}}
      - {name: SAVED, site: Agents, product: sql-server, deployment: fci, guest_system: 2022, guest_storage: {s2d: yes}, survive: {site: yes}}
  expect:
    verdicts: {backup-restore of second_copy of FILES: not-supported, backup-restore of second_copy of POOL: not-supported}
    reasons:
      backup-restore of second_copy of FILES: [dfs-members-are-backed-up-inside]
      backup-restore of second_copy of POOL: [pool-of-guests-is-not-restored-from-the-host]
    decisions: {second_copy of SAFE: backup-restore, second_copy of SAVED: backup-restore}

- name: A backup leaves the transaction log to log shipping.
  covers: [log-shipping-owns-the-log-backups]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, machine_backup: in-guests}
      - {name: Sub, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, role: dr, wishes: {platform: host-cluster}}
    workloads:
      - {name: STATED, site: Main, product: sql-server, deployment: log-shipping, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: WISHED, site: Main, product: sql-server, deployment: standalone, wishes: {second_copy: log-shipping}, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: GROUP, site: Main, product: sql-server, deployment: ag, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    severities: {backup-breaks-log-shipping of STATED: warning}
    findings: [backup-breaks-log-shipping of STATED, backup-breaks-log-shipping of WISHED]
    absent_findings: [backup-breaks-log-shipping of GROUP]

- name: Volumes under Storage Replica are backed up and deduplicated at the source.
  covers: [storage-replica-is-backed-up-at-the-source, storage-replica-is-deduplicated-at-the-source]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, volumes: {deduplication: vdi}}
      - {name: Agents, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, machine_backup: in-guests}
      - {name: Sub, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, role: dr, wishes: {platform: host-cluster}}
    workloads:
      - {name: APP, site: Main, product: other, wishes: {second_copy: storage-replica}, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: PLAIN, site: Agents, product: other, wishes: {second_copy: storage-replica}, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    tasks: [back-up-source-volumes of APP, deduplicate-source-volumes of APP]
    absent_tasks: [back-up-source-volumes of PLAIN, deduplicate-source-volumes of PLAIN]

- name: Storage Replica forms no new partnership between 2016 and 2019, but keeps one in operation.
  covers: [storage-replica-does-not-pair-2016-with-later]
  design: |
    sites:
      - {name: Old, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: New, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Running, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}, standing: yes}
      - {name: Sub, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}, role: dr, wishes: {platform: host-cluster}}
    workloads:
      - {name: UP, site: Old, product: other, wishes: {second_copy: storage-replica}, survive: {site: yes}, second_copy: {site: New}}
      - {name: DOWN, site: New, product: other, wishes: {second_copy: storage-replica}, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: SAME, site: Old, product: other, wishes: {second_copy: storage-replica}, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: KEPT, site: Running, product: other, wishes: {second_copy: storage-replica}, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    verdicts: {storage-replica of second_copy of UP: not-supported, storage-replica of second_copy of DOWN: not-supported}
    reasons: {storage-replica of second_copy of UP: [storage-replica-does-not-pair-2016-with-later]}
    decisions: {second_copy of SAME: storage-replica, second_copy of KEPT: storage-replica}

- name: A cluster stretched by Storage Replica has no disk witness, which an array may carry.
  covers: [no-disk-witness-on-storage-replica, storage-replica-is-backed-up-at-the-source]
  design: |
    sites:
      - {name: Metro, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: storage-replica}}
      - {name: Arrays, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: array}}
    workloads:
      - {name: A, site: Metro, product: other}
      - {name: B, site: Arrays, product: other}
  expect:
    verdicts: {disk of witness of Metro: not-supported, disk of witness of Arrays: discouraged}
    reasons: {disk of witness of Metro: [no-disk-witness-on-storage-replica]}
    tasks: [back-up-source-volumes of Metro]
    absent_tasks: [back-up-source-volumes of Arrays]

- name: Backup stops replication on 2012, and on 2012 R2 recovery points only look like failed backups.
  covers: [backup-locks-the-replica-on-2012, recovery-points-log-backup-errors]
  design: |
    sites:
      - {name: Old, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: OldSub, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}, role: dr, wishes: {platform: host-cluster}}
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}, role: dr, wishes: {platform: host-cluster}}
    workloads:
      - {name: APP, site: Old, product: other, survive: {site: yes}, second_copy: {site: OldSub}}
      - {name: DB, site: Main, product: sql-server, deployment: standalone, guest_system: 2012R2, wishes: {second_copy: hyper-v-replica}, survive: {site: yes}, second_copy: {site: Sub, back_to: up-to-15}}
  expect:
    severities: {backup-stops-replication of OldSub: warning, recovery-points-log-backup-errors of DB: info}
    findings: [backup-stops-replication of OldSub, recovery-points-log-backup-errors of DB]
    absent_findings: [backup-stops-replication of Sub]

- name: Disks that the array copies are still missing from a host-level backup.
  covers: [pass-through-disks-are-backed-up-inside]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Agents, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, machine_backup: in-guests}
      - {name: Sub, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, role: dr, wishes: {platform: host-cluster}}
    workloads:
      - {name: RAW, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, data: pass-through}}
      - {name: SAFE, site: Agents, product: other, survive: {site: yes}, second_copy: {site: Sub, data: pass-through}}
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    severities: {disks-not-in-host-backup of RAW: warning}
    findings: [disks-not-in-host-backup of RAW]
    absent_findings: [disks-not-in-host-backup of SAFE, disks-not-in-host-backup of APP]

- name: The replica of a machine with a virtual TPM needs its keys on standalone hosts too.
  covers: [virtual-tpm-keys-on-every-host]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 1}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, virtual_tpm: yes, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: ALONE, site: Main, product: other, virtual_tpm: yes, survive: {host: no}}
  expect:
    findings: [virtual-tpm-needs-keys of APP]
    tasks: [share-virtual-tpm-keys of APP]
    absent_findings: [virtual-tpm-needs-keys of ALONE]

- name: Hosts in a workgroup cannot keep their machines on an SMB share.
  covers: [shares-admit-hosts-by-domain-account]
  design: |
    sites:
      - {name: Group, host_release: 2025, host_count: 2, host_trust: workgroup, shared_storage: {smb3: yes, iscsi: yes}}
      - {name: Domain, host_release: 2025, host_count: 2, shared_storage: {smb3: yes}}
    workloads:
      - {name: A, site: Group, product: other}
      - {name: B, site: Domain, product: other}
  expect:
    verdicts: {smb3 of host_storage of Group: not-supported}
    reasons: {smb3 of host_storage of Group: [shares-admit-hosts-by-domain-account]}
    decisions: {host_storage of Domain: smb3}

- name: Before 2022, encrypted CSVs that hold all domain controllers cannot be unlocked after a shutdown.
  covers: [bitlocker-protector-in-ad]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}, volumes: {encryption: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, deployment: multi-master, wishes: {host_layer: restart-and-live-migration}, directory: {outside: no}}
  expect:
    severities: {controllers-on-encrypted-csv of DC: critical}
    findings: [controllers-on-encrypted-csv of DC]

- name: A domain controller outside the cluster unlocks its encrypted CSVs.
  covers: [bitlocker-protector-in-ad]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}, volumes: {encryption: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, deployment: multi-master, wishes: {host_layer: restart-and-live-migration}, directory: {outside: yes}}
  expect:
    findings: [csv-waits-for-controller of Main]
    absent_findings: [controllers-on-encrypted-csv of DC]

- name: A backup from the hosts leaves the logs of SQL Server, and applications on Linux, to the guests.
  covers: [vss-takes-no-log-backups-of-sql-server, exchange-needs-an-aware-backup, host-backup-of-linux-is-file-consistent]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, machine_backup: from-host}
      - {name: Inside, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, machine_backup: in-guests}
      - {name: Bare, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, machine_backup: none}
    workloads:
      - {name: SQL, site: Main, product: sql-server}
      - {name: SHIPS, site: Main, product: sql-server, deployment: log-shipping}
      - {name: MAIL, site: Main, product: exchange}
      - {name: PG, site: Main, product: other, guest_system: linux}
      - {name: PROXY, site: Main, product: other, guest_system: linux, stateful: no}
      - {name: SQL2, site: Inside, product: sql-server}
      - {name: MAIL2, site: Inside, product: exchange}
      - {name: MAIL3, site: Bare, product: exchange}
  expect:
    tasks: [back-up-sql-logs-inside of SQL, check-exchange-backup of MAIL, back-up-linux-applications-inside of PG]
    absent_tasks:
      - back-up-sql-logs-inside of SHIPS
      - back-up-sql-logs-inside of SQL2
      - back-up-sql-logs-inside of MAIL
      - check-exchange-backup of MAIL2
      - back-up-linux-applications-inside of PROXY
      - back-up-linux-applications-inside of SQL
    severities: {exchange-logs-pile-up of MAIL3: warning}
    findings: [exchange-logs-pile-up of MAIL3]
    absent_findings: [exchange-logs-pile-up of MAIL, exchange-logs-pile-up of MAIL2]

- name: On 2016, a file share witness cannot help a cluster that holds all domain controllers to start.
  covers: [share-witness-needs-the-directory]
  design: |
    sites:
      - {name: Main, shared_storage: {s2d: yes}, host_release: 2016, host_count: 4}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, wishes: {host_layer: restart-and-live-migration}, directory: {outside: no}}
  expect:
    severities: {witness-needs-controller of Main: warning}
    findings: [witness-needs-controller of Main]

- name: From 2019 on, a local account frees the witness from the domain controllers in the cluster.
  covers: [share-witness-needs-the-directory]
  design: |
    sites:
      - {name: Main, shared_storage: {s2d: yes}, host_release: 2019, host_count: 4}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, wishes: {host_layer: restart-and-live-migration}, directory: {outside: no}}
  expect:
    severities: {witness-needs-local-account of Main: warning}
    findings: [witness-needs-local-account of Main]

- name: With a domain controller outside the cluster, the file share witness can be reached.
  covers: [share-of-a-witness]
  design: |
    sites:
      - {name: Main, shared_storage: {s2d: yes}, host_release: 2019, host_count: 4}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, wishes: {host_layer: restart-and-live-migration}, directory: {outside: yes}}
  expect:
    tasks: [set-file-share-witness of Main]
    absent_findings: [witness-needs-local-account of Main]

- name: A witness on a device needs no domain controller.
  covers: [share-of-a-witness]
  design: |
    sites:
      - {name: Main, shared_storage: {s2d: yes}, host_release: 2019, host_count: 4, witness: {share: device}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, wishes: {host_layer: restart-and-live-migration}, directory: {outside: no}}
  expect:
    tasks: [set-file-share-witness of Main]
    absent_findings: [witness-needs-local-account of Main]

- name: Three hosts start without the vote of their file share witness.
  covers: [share-of-a-witness]
  design: |
    sites:
      - {name: Main, shared_storage: {s2d: yes}, host_release: 2019, host_count: 3}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, wishes: {host_layer: restart-and-live-migration}, directory: {outside: no}}
  expect:
    tasks: [set-file-share-witness of Main]
    absent_findings: [witness-needs-local-account of Main]

- name: A machine with a virtual TPM that is restored at another site needs its keys there.
  covers: [virtual-tpm-keys-on-every-host]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 1, offsite: {backup: yes}}
    workloads:
      - {name: APP, site: Main, product: other, virtual_tpm: yes, survive: {host: no, site: yes}}
  expect:
    decisions: {second_copy of APP: backup-restore}
    findings: [virtual-tpm-needs-keys of APP]
    tasks: [share-virtual-tpm-keys of APP]

- name: Deduplicating at the source of Storage Replica is a matter for 2016, and not yet for 2012 R2.
  covers: [storage-replica-is-deduplicated-at-the-source]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}, volumes: {deduplication: vdi}}
      - {name: Old, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}, volumes: {deduplication: vdi}}
      - {name: Sub, role: dr, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: storage-replica}}
      - {name: EARLY, site: Old, product: other, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: storage-replica}}
  expect:
    tasks: [deduplicate-source-volumes of APP]
    not_applied: [storage-replica-is-deduplicated-at-the-source of EARLY]
