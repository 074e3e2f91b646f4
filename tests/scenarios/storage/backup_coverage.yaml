# What a backup cannot hold, whatever its figures.
- name: A backup of the directory is useless beyond the tombstone lifetime.
  covers: [directory-backups-expire]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: OLD, site: Main, product: ad-domain-controller, restore: {back_to: 181 d}}
      - {name: NEW, site: Main, product: ad-domain-controller, restore: {back_to: 180 d}}
      - {name: ANY, site: Main, product: ad-domain-controller}
      - {name: APP, site: Main, product: other, restore: {back_to: 365 d}}
  expect:
    findings: [backup-older-than-tombstone-lifetime of OLD]
    severities: {backup-older-than-tombstone-lifetime of OLD: warning}
    absent_findings:
      - backup-older-than-tombstone-lifetime of NEW
      - backup-older-than-tombstone-lifetime of ANY
      - backup-older-than-tombstone-lifetime of APP

- name: Windows Server Backup keeps no history on a share, and takes no snapshot of one.
  covers: [server-backup-overwrites-on-a-share, server-backup-not-on-a-share]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2, shared_storage: {smb3: yes}, machine_backup: server-backup}
      - {name: Sub, host_release: 2025, host_count: 2, shared_storage: {smb3: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: WEB, site: Sub, product: other}
  expect:
    findings: [server-backup-keeps-no-history of Main, server-backup-not-on-a-share of Main]
    severities: {server-backup-keeps-no-history of Main: warning, server-backup-not-on-a-share of Main: warning}
    absent_findings:
      - server-backup-keeps-no-history of Sub
      - server-backup-not-on-a-share of Sub
      - server-backup-not-for-databases of APP

- name: A GPU is shared only with guests from Windows Server 2019 on.
  covers: [gpu-partitions-not-in-older-guests]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: OLD, site: Main, product: other, gpu: shared, guest_system: 2016}
      - {name: NEW, site: Main, product: other, gpu: shared, guest_system: 2019}
  expect:
    findings: [guest-not-listed-for-shared-gpu of OLD]
    severities: {guest-not-listed-for-shared-gpu of OLD: warning}
    absent_findings: [guest-not-listed-for-shared-gpu of NEW]

- name: Standard hosts carry neither a clustered GPU nor S2D in guests.
  covers: [shared-gpu-in-a-cluster, whole-gpu-restarts-from-2025, s2d-datacenter-only]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, host_edition: standard, shared_storage: {fc-san: yes}}
      - {name: Sub, host_release: 2025, host_count: 3, host_edition: datacenter, shared_storage: {fc-san: yes}}
      - {name: Solo, host_release: 2025, host_count: 1, host_edition: standard}
    workloads:
      - {name: CAD, site: Main, product: other, gpu: shared}
      - {name: ML, site: Main, product: other, gpu: whole}
      - {name: POOL, site: Main, product: other, cluster_aware: yes, guest_storage: {s2d: yes}, wishes: {guest_layer: guest-cluster}}
      - {name: PLAIN, site: Main, product: other}
      - {name: CAD2, site: Sub, product: other, gpu: shared}
      - {name: ML2, site: Sub, product: other, gpu: whole}
      - {name: POOL2, site: Sub, product: other, cluster_aware: yes, guest_storage: {s2d: yes}, wishes: {guest_layer: guest-cluster}}
      - {name: CAD3, site: Solo, product: other, gpu: shared, survive: {host: no}}
      - {name: ML3, site: Solo, product: other, gpu: whole, survive: {host: no}}
  expect:
    findings: [gpu-needs-datacenter of CAD, gpu-needs-datacenter of ML, guest-s2d-needs-datacenter of POOL]
    severities: {gpu-needs-datacenter of CAD: warning, gpu-needs-datacenter of ML: warning, guest-s2d-needs-datacenter of POOL: warning}
    absent_findings:
      - gpu-needs-datacenter of PLAIN
      - gpu-needs-datacenter of CAD2
      - gpu-needs-datacenter of ML2
      - gpu-needs-datacenter of CAD3
      - gpu-needs-datacenter of ML3
      - guest-s2d-needs-datacenter of POOL2

- name: Windows Server Backup of a CSV harms what may hold a database, and nothing else.
  covers: [server-backup-crash-consistent, applications-need-consistent-backups]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}, machine_backup: server-backup}
    workloads:
      - {name: DB, site: Main, product: sql-server}
      - {name: FCI, site: Main, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}}
      - {name: SAVED, site: Main, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}, shared_data_backup: in-guests}
      - {name: FILES, site: Main, product: file-server}
      - {name: WEB, site: Main, product: other, stateful: no}
  expect:
    findings: [server-backup-not-for-databases of DB, server-backup-not-for-databases of FCI]
    severities: {server-backup-not-for-databases of DB: warning, server-backup-not-for-databases of FCI: warning}
    absent_findings: [server-backup-not-for-databases of SAVED, server-backup-not-for-databases of FILES, server-backup-not-for-databases of WEB]

- name: A Scale-Out File Server on a VHD Set is backed up inside the guests.
  covers: [vhd-set-backup-conditions]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SOFS, site: Main, product: application-file-server, deployment: scale-out, guest_storage: {vhd-set: yes}}
      - {name: SAVED, site: Main, product: application-file-server, deployment: scale-out, guest_storage: {vhd-set: yes}, shared_data_backup: in-guests}
      - {name: FILES, site: Main, product: file-server, deployment: clustered, guest_storage: {vhd-set: yes}}
  expect:
    findings: [vhd-set-as-csv-not-in-host-backup of SOFS]
    severities: {vhd-set-as-csv-not-in-host-backup of SOFS: warning}
    absent_findings: [vhd-set-as-csv-not-in-host-backup of SAVED, vhd-set-as-csv-not-in-host-backup of FILES]
    tasks: [back-up-inside-guests of SOFS, prepare-vhd-set-backup of FILES]
    absent_tasks: [prepare-vhd-set-backup of SOFS]

- name: Disks that nobody claims, and raw disks of an inventory, may be missing from backup and copy.
  covers: [host-backup-sees-virtual-disks-only, replica-copies-virtual-disks-only]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}, guests_use_iscsi: yes}
      - {name: Sub, role: dr, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: SAID, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, data: virtual-disks}}
      - {name: WEB, site: Main, product: other, stateful: no}
      - {name: FORCED, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub, data: pass-through}}
      - {name: RAW, site: Sub, product: other, machines: "name,processors,memory_gb,disk_gb,obstacles\nVM1,2,16,100,raw-disk\n"}
  expect:
    findings: [iscsi-disks-not-in-host-backup of APP, iscsi-disks-not-copied of APP]
    severities:
      iscsi-disks-not-in-host-backup of APP: warning
      iscsi-disks-not-copied of APP: warning
      raw-disks-not-in-host-backup of RAW: warning
    absent_findings:
      - iscsi-disks-not-in-host-backup of SAID
      - iscsi-disks-not-copied of SAID
      - iscsi-disks-not-in-host-backup of WEB
      - iscsi-disks-not-in-host-backup of RAW
      - raw-disks-not-in-host-backup of APP

- name: An old domain controller is not restored from a backup of its disk.
  covers: [checkpoints-roll-the-directory-back-before-2012]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 1}
      - {name: Old, host_release: 2008R2, host_count: 1}
      - {name: Saved, host_release: 2008R2, host_count: 1, machine_backup: in-guests}
    workloads:
      - {name: DC1, site: Main, product: ad-domain-controller, guest_system: 2008R2, survive: {host: no}}
      - {name: DC2, site: Old, product: ad-domain-controller, guest_system: 2012, survive: {host: no}}
      - {name: DC3, site: Main, product: ad-domain-controller, guest_system: 2012, survive: {host: no}}
      - {name: DC4, site: Saved, product: ad-domain-controller, survive: {host: no}}
  expect:
    findings: [old-controller-in-host-backup of DC1, old-controller-in-host-backup of DC2]
    severities: {old-controller-in-host-backup of DC1: warning, old-controller-in-host-backup of DC2: warning}
    absent_findings: [old-controller-in-host-backup of DC3, old-controller-in-host-backup of DC4]

- name: A backup server among the VMs is a risk to the restores of its own site.
  covers: [backup-server-is-rebuilt-first]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
      - {name: Sub, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
    workloads:
      - {name: Backup, site: Main, product: other, backup: {server: yes}}
      - {name: APP, site: Sub, product: other}
  expect:
    findings: [backup-server-on-protected-hosts of Main]
    severities: {backup-server-on-protected-hosts of Main: warning}
    absent_findings: [backup-server-on-protected-hosts of Sub]

- name: A database on Linux, a directory backed up too seldom and a raw disk in a replica are warned of.
  covers: [host-backup-of-linux-is-file-consistent, directory-backups-expire, replica-copies-virtual-disks-only]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}, backup: {hours: 4321}}
      - {name: Sub, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}, backup: {hours: 4320}, guests_use_iscsi: yes}
    workloads:
      - {name: ORA, site: Main, product: oracle-database, guest_system: linux}
      - {name: WIN, site: Main, product: oracle-database}
      - {name: WEB, site: Main, product: other, guest_system: linux}
      - {name: DC1, site: Main, product: ad-domain-controller}
      - {name: DC2, site: Sub, product: ad-domain-controller}
      - {name: RAW, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}, machines: "name,processors,memory_gb,disk_gb,obstacles\nVM1,2,16,100,raw-disk\n"}
  expect:
    findings: [linux-database-in-host-backup of ORA, directory-backed-up-too-seldom of DC1, raw-disks-not-copied of RAW]
    severities: {linux-database-in-host-backup of ORA: warning, directory-backed-up-too-seldom of DC1: warning, raw-disks-not-copied of RAW: warning}
    absent_findings:
      - linux-database-in-host-backup of WIN
      - linux-database-in-host-backup of WEB
      - directory-backed-up-too-seldom of DC2
      - directory-backed-up-too-seldom of WEB
      - iscsi-disks-not-in-host-backup of DC2

- name: What holds for a shared VHDX on 2012 R2 is not said of later hosts, which have a reason of their own.
  covers: [guest-storage-shared-vhdx]
  design: |
    sites:
      - {name: Old, host_release: 2012R2, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: New, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: OLD, site: Old, product: file-server, deployment: clustered, guest_storage: {shared-vhdx: yes}, shared_data_backup: from-host}
      - {name: NEW, site: New, product: file-server, deployment: clustered, guest_storage: {shared-vhdx: yes}, shared_data_backup: from-host}
  expect:
    findings: [shared-data-not-in-host-backup of OLD, shared-data-not-in-host-backup of NEW]
    not_applied: [shared_vhdx_of_2012_r2_is_not_backed_up_from_the_host of NEW]

- name: Site Recovery may miss iSCSI disks only where guests use iSCSI.
  covers: [site-recovery-takes-virtual-disks]
  design: |
    sites:
      - {name: Lab, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, guests_use_iscsi: yes, offsite: {azure: yes}}
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, guests_use_iscsi: no, offsite: {azure: yes}}
    workloads:
      - {name: MAYBE, site: Lab, product: other, survive: {site: yes}, wishes: {second_copy: azure-site-recovery}}
      - {name: PLAIN, site: Main, product: other, survive: {site: yes}, wishes: {second_copy: azure-site-recovery}}
  expect:
    decisions: {second_copy of MAYBE: azure-site-recovery, second_copy of PLAIN: azure-site-recovery}
    findings: [iscsi-disks-not-copied of MAYBE]
    absent_findings: [iscsi-disks-not-copied of PLAIN]
