# File servers behind SMB 3 shares for virtual machines.
- name: Virtual machines lie well on a Scale-Out File Server, and users are to have another one.
  covers: [sofs-for-machines, sofs-not-for-user-files, sofs-role-is-added-by-a-cmdlet]
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_count: 3
        shared_storage: {smb3: yes}
        smb3: {server: sofs, user_shares: yes}
      - name: Pure
        host_release: 2022
        host_count: 3
        shared_storage: {smb3: yes}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: ERP, site: Pure, product: other}
  expect:
    decisions: {host_storage of Main: smb3, host_storage of Pure: smb3}
    verdicts: {smb3 of host_storage of Main: suitable}
    findings: [sofs-not-for-users of Main]
    absent_findings: [sofs-not-for-users of Pure]
    tasks: [set-up-sofs of Main, set-up-sofs of Pure]
    severities:
      sofs-not-for-users of Main: warning

- name: A file server for general use is discouraged for machines and gives way to a SAN.
  covers: [general-use-file-server-not-for-machines]
  design: |
    sites:
      - name: Main
        host_release: 2019
        host_count: 2
        shared_storage: {smb3: yes}
        smb3: {server: general-use}
      - name: Both
        host_release: 2019
        host_count: 2
        shared_storage: {smb3: yes, iscsi: yes}
        smb3: {server: general-use}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: ERP, site: Both, product: other}
  expect:
    decisions: {host_storage of Main: smb3, host_storage of Both: iscsi}
    verdicts: {smb3 of host_storage of Main: discouraged}
    absent_tasks: [set-up-sofs of Main]

- name: One file server alone would stop all machines, and a storage system is reached by SMB and not by NFS.
  covers: [one-file-server-stops-all, nfs-not-for-machines]
  design: |
    sites:
      - name: Single
        host_release: 2022
        host_count: 2
        shared_storage: {smb3: yes}
        smb3: {server: single}
      - name: Filer
        host_release: 2022
        host_count: 2
        shared_storage: {smb3: yes}
        smb3: {server: nas}
    workloads:
      - {name: APP, site: Single, product: other}
      - {name: ERP, site: Filer, product: other}
  expect:
    verdicts:
      smb3 of host_storage of Single: discouraged
      smb3 of host_storage of Filer: suitable
    findings: [nas-by-smb-alone of Filer, single-file-server of Single]
    severities:
      nas-by-smb-alone of Filer: info
      single-file-server of Single: warning

- name: Before 2019 hosts cannot use a share of their own cluster, and afterwards they need none.
  covers: [sofs-apart-before-2019, smb-loopback-from-2019]
  design: |
    sites:
      - name: Old
        host_release: 2016
        host_count: 2
        shared_storage: {smb3: yes}
        smb3: {server: sofs-on-the-hosts}
      - name: New
        host_release: 2019
        host_count: 2
        shared_storage: {smb3: yes}
        smb3: {server: sofs-on-the-hosts}
    workloads:
      - {name: APP, site: Old, product: other}
      - {name: ERP, site: New, product: other}
  expect:
    decisions: {platform of Old: none, host_storage of New: smb3}
    verdicts: {smb3 of host_storage of Old: not-supported}
    findings: [sofs-on-the-same-hosts of New]
    severities:
      sofs-on-the-same-hosts of New: warning

- name: Pools on shared SAS are no longer developed since 2019.
  covers: [spaces-on-shared-sas-deprecated]
  design: |
    sites:
      - {name: Old, host_release: 2016, host_count: 2, shared_storage: {shared-sas: yes}}
      - {name: New, host_release: 2019, host_count: 2, shared_storage: {shared-sas: yes}}
      - {name: Other, host_release: 2022, host_count: 2, shared_storage: {shared-sas: yes, fc-san: yes}, wishes: {host_storage: fc-san}}
    workloads:
      - {name: APP, site: Old, product: other}
      - {name: ERP, site: New, product: other}
      - {name: WEB, site: Other, product: other}
  expect:
    decisions: {host_storage of Old: shared-sas, host_storage of New: shared-sas, host_storage of Other: fc-san}
    findings: [spaces-on-shared-sas of New]
    absent_findings: [spaces-on-shared-sas of Old, spaces-on-shared-sas of Other]
    severities:
      spaces-on-shared-sas of New: warning
