# How machines are backed up, what that leaves out, and what checkpoints are good for.
- name: A backup product on the hosts has to know CSV, and from 2016 on it can follow changes.
  covers: [host-backup-of-csv, change-tracking-from-2016]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Old, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: WEB, site: Old, product: other}
  expect:
    tasks: [choose-csv-backup of Main, choose-csv-backup of Old]
    findings: [backup-with-change-tracking of Main]
    absent_findings:
      - backup-with-change-tracking of Old
      - backup-redirects-csv of Old
      - nothing-is-backed-up of Main
    severities:
      backup-with-change-tracking of Main: info

- name: On 2008 R2 the CSV is redirected while it is backed up.
  covers: [csv-backup-redirects-2008r2, host-backup-of-csv, redirected-backups-are-kept-short]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, shared_storage: {iscsi: yes}}
      - name: Inside
        host_release: 2008R2
        host_edition: enterprise
        host_count: 2
        shared_storage: {iscsi: yes}
        machine_backup: in-guests
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: WEB, site: Inside, product: other}
  expect:
    findings: [backup-redirects-csv of Main]
    tasks: [choose-csv-backup of Main]
    absent_findings: [backup-redirects-csv of Inside]
    absent_tasks: [choose-csv-backup of Inside]
    severities:
      backup-redirects-csv of Main: warning

- name: Windows Server Backup saves machines on a CSV like after a power failure.
  covers: [server-backup-crash-consistent, applications-need-consistent-backups]
  design: |
    sites:
      - name: Main
        host_release: 2019
        host_count: 2
        shared_storage: {fc-san: yes}
        machine_backup: server-backup
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [server-backup-crash-consistent of Main]
    absent_findings: [server-backup-not-on-csv of Main, backup-with-change-tracking of Main]
    tasks: [replace-server-backup of Main]
    absent_tasks: [choose-csv-backup of Main]
    severities:
      server-backup-crash-consistent of Main: warning

- name: On 2012 R2 Windows Server Backup does not support VMs on a CSV.
  covers: [server-backup-crash-consistent, server-backup-not-on-csv]
  design: |
    sites:
      - name: Main
        host_release: 2012R2
        host_count: 2
        shared_storage: {fc-san: yes}
        machine_backup: server-backup
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [server-backup-crash-consistent of Main, server-backup-not-on-csv of Main]
    tasks: [replace-server-backup of Main]
    severities: {server-backup-not-on-csv of Main: critical}

- name: On a standalone host Windows Server Backup has no CSV to stumble over.
  covers: [antivirus-exclusions]
  design: |
    sites:
      - {name: Branch, host_release: 2022, host_count: 1, machine_backup: server-backup}
    workloads:
      - {name: APP, site: Branch, product: other, survive: {host: no}}
  expect:
    tasks: [exclude-machine-files-from-scanning of Branch]
    absent_findings: [server-backup-crash-consistent of Branch]
    absent_tasks: [replace-server-backup of Branch]

- name: Machines on an SMB 3 share are saved consistently only if the file server takes part.
  covers: [vss-on-file-server]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {smb3: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [set-up-vss-for-shares of Main]
    absent_tasks: [choose-csv-backup of Main]

- name: Checkpoints alone are no backup, however highly available the machines are.
  covers: [checkpoints-are-no-backup, backup-is-kept-apart-and-tested]
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_count: 2
        shared_storage: {fc-san: yes}
        machine_backup: checkpoints
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [checkpoints-are-no-backup of Main]
    absent_findings: [nothing-is-backed-up of Main]
    tasks: [plan-backup of Main]
    severities:
      checkpoints-are-no-backup of Main: critical

- name: A cluster with a replica and without backup loses what somebody deletes.
  covers: [high-availability-is-no-backup]
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_count: 2
        shared_storage: {fc-san: yes}
        machine_backup: none
      - {name: Far, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Far}}
  expect:
    decisions: {second_copy of APP: hyper-v-replica}
    findings: [nothing-is-backed-up of Main]
    absent_findings: [checkpoints-are-no-backup of Main, nothing-is-backed-up of Far]
    tasks: [plan-backup of Main]
    severities:
      nothing-is-backed-up of Main: warning

- name: While nobody knows how machines are backed up, nothing firm is said of it.
  covers: [production-checkpoints-from-2016, merging-a-checkpoint-needs-space, checkpoint-type-can-bar-standard-ones]
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_count: 2
        shared_storage: {fc-san: yes}
        machine_backup: unknown
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [use-production-checkpoints of Main]
    open_questions: [machine_backup of Main]

- name: Before 2016 production does without checkpoints, a test environment may take them.
  covers: [standard-checkpoints-for-tests, checkpoints-fill-the-volume]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [avoid-checkpoints of Main]
    absent_tasks: [use-production-checkpoints of Main]

- name: From 2016 on production takes production checkpoints.
  covers: [production-checkpoints-from-2016, checkpoints-fill-the-volume]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [use-production-checkpoints of Main]
    absent_tasks: [avoid-checkpoints of Main]

- name: In a test environment nobody is told to do without checkpoints.
  covers: [antivirus-exclusions]
  design: |
    environment: test
    sites:
      - {name: Lab, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Lab, product: other}
  expect:
    tasks: [exclude-machine-files-from-scanning of Lab]
    absent_tasks: [avoid-checkpoints of Lab, use-production-checkpoints of Lab]

- name: Backup from the hosts saves no shared VHDX, on 2012 R2 and after.
  covers: [guest-storage-shared-vhdx, no-checkpoints-of-shared-disks]
  design: |
    sites:
      - {name: Old, host_release: 2012R2, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: New, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: SQL
        site: Old
        product: sql-server
        product_release: 2014
        deployment: fci
        guest_storage: {shared-vhdx: yes}
      - name: ERP
        site: New
        product: sql-server
        deployment: fci
        guest_storage: {shared-vhdx: yes}
  expect:
    decisions: {guest_storage of SQL: shared-vhdx, guest_storage of ERP: shared-vhdx}
    findings: [shared-data-not-in-host-backup of SQL, shared-data-not-in-host-backup of ERP]
    tasks: [back-up-inside-guests of SQL, back-up-inside-guests of ERP]
    severities:
      shared-data-not-in-host-backup of SQL: warning

- name: A shared VHDX that is backed up inside the guests needs nothing of the hosts.
  covers: [guest-storage-shared-vhdx]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        deployment: fci
        guest_storage: {shared-vhdx: yes}
        shared_data_backup: in-guests
  expect:
    decisions: {guest_storage of SQL: shared-vhdx}
    findings: [shared-vhdx-limits of SQL]
    absent_findings: [shared-data-not-in-host-backup of SQL]
    absent_tasks: [back-up-inside-guests of SQL]

- name: A VHD Set can be backed up from the hosts on conditions, which a shared VHDX beside it cannot.
  covers: [vhd-set-backup-conditions, guest-storage-vhd-set]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: SQL
        site: Main
        product: sql-server
        deployment: fci
        guest_storage: {shared-vhdx: yes, vhd-set: yes}
  expect:
    decisions: {guest_storage of SQL: vhd-set}
    tasks: [prepare-vhd-set-backup of SQL]
    absent_findings: [shared-data-not-in-host-backup of SQL]
    absent_tasks: [back-up-inside-guests of SQL]

- name: What guests reach by themselves is not in a backup from the hosts.
  covers: [host-backup-sees-virtual-disks-only, guest-storage-s2d]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: A-ISCSI, site: Main, product: sql-server, deployment: fci, guest_storage: {iscsi: yes}}
      - {name: B-FC, site: Main, product: sql-server, deployment: fci, guest_storage: {virtual-fibre-channel: yes}}
      - {name: C-SMB, site: Main, product: sql-server, deployment: fci, guest_storage: {smb3: yes}}
      - {name: D-S2D, site: Main, product: sql-server, deployment: fci, guest_storage: {s2d: yes}}
      - name: E-INSIDE
        site: Main
        product: sql-server
        deployment: fci
        guest_storage: {iscsi: yes}
        shared_data_backup: in-guests
      - {name: F-ALONE, site: Main, product: sql-server}
  expect:
    findings:
      - shared-data-not-in-host-backup of A-ISCSI
      - shared-data-not-in-host-backup of B-FC
      - shared-data-not-in-host-backup of C-SMB
      - shared-data-not-in-host-backup of D-S2D
    tasks: [back-up-inside-guests of A-ISCSI]
    absent_findings:
      - shared-data-not-in-host-backup of E-INSIDE
      - shared-data-not-in-host-backup of F-ALONE

- name: The backup of the site is that of the shared data unless something else is said.
  covers: [host-backup-sees-virtual-disks-only]
  design: |
    sites:
      - name: Main
        host_release: 2019
        host_count: 3
        shared_storage: {fc-san: yes}
        machine_backup: in-guests
    workloads:
      - {name: SQL, site: Main, product: sql-server, deployment: fci, guest_storage: {iscsi: yes}}
      - name: ERP
        site: Main
        product: sql-server
        deployment: fci
        guest_storage: {iscsi: yes}
        shared_data_backup: from-host
  expect:
    findings: [shared-data-not-in-host-backup of ERP]
    absent_findings: [shared-data-not-in-host-backup of SQL]
