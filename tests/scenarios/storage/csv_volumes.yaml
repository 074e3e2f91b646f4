# The volumes of a host cluster: file system, number, cache, what they ask of the nodes.
- name: A wish for ReFS on a SAN is followed, with the warning that every write is redirected.
  covers: [csv-file-systems, refs-on-san-is-redirected, refs-on-san-lacks-unmap, disk-is-added-then-made-a-csv]
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_count: 3
        shared_storage: {fc-san: yes}
        wishes: {csv_file_system: refs}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {csv_file_system of Main: refs}
    findings: [wish-discouraged of Main]
    verdicts:
      ntfs of csv_file_system of Main: recommended
      refs of csv_file_system of Main: discouraged
    reasons:
      refs of csv_file_system of Main:
        - refs-on-san-is-redirected
        - refs-on-san-lacks-unmap
    tasks: [add-shared-volumes of Main]

- name: Storage Spaces Direct takes ReFS for its CSVs.
  covers:
    - refs-suits-s2d
    - csv-takes-ntfs-or-refs
    - s2d-volume-number
    - s2d-volume-number-2016
    - csv-same-system-drive
    - s2d-volumes-are-made-in-one-step
  design: |
    sites:
      - name: Main
        host_release: 2019
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
      - name: Older
        host_release: 2016
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: ERP, site: Older, product: other}
  expect:
    decisions: {host_storage of Main: s2d, csv_file_system of Main: refs}
    verdicts:
      refs of csv_file_system of Main: recommended
      ntfs of csv_file_system of Main: suitable
    tasks: [create-s2d-volumes of Main, create-s2d-volumes-2016 of Older]
    absent_tasks: [create-s2d-volumes of Older, create-s2d-volumes-2016 of Main]

- name: On 2012 a CSV is NTFS, and the cache has to be switched on for each disk.
  covers: [refs-on-csv-from-2012r2, csv-cache-recommended, csv-cache-off-2012, csv-needs-ntlm]
  design: |
    sites:
      - name: Main
        host_release: 2012
        host_count: 2
        shared_storage: {iscsi: yes}
        wishes: {csv_file_system: refs}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {csv_file_system of Main: ntfs}
    verdicts: {refs of csv_file_system of Main: not-supported}
    reasons: {refs of csv_file_system of Main: [refs-on-csv-from-2012r2]}
    tasks: [set-csv-cache-2012 of Main]
    absent_tasks: [set-csv-cache of Main]
    findings: [csv-needs-ntlm of Main]
    absent_findings: [csv-cache-takes-memory of Main]
    severities:
      csv-needs-ntlm of Main: info

- name: On 2008 R2 there is neither ReFS nor a cache for CSVs.
  covers: [refs-on-csv-from-2012r2, csv-same-system-drive]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, shared_storage: {shared-sas: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {csv_file_system of Main: ntfs}
    verdicts: {refs of csv_file_system of Main: not-supported}
    tasks: [add-shared-volumes of Main]
    absent_tasks: [set-csv-cache of Main, set-csv-cache-2012 of Main]
    absent_findings: [csv-cache-takes-memory of Main]

- name: On 2012 R2 the cache is on and empty until it is given memory.
  covers: [csv-cache-empty-2012r2, csv-cache-recommended, csv-cache-is-not-for-heavy-writes]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [set-csv-cache of Main]
    absent_tasks: [set-csv-cache-2012 of Main]
    absent_findings: [csv-cache-takes-memory of Main]
    absent_conflicts: [csv-cache-on-from-2016 with csv-cache-off-2016 of Main]

- name: Two pages differ about the cache of 2016, and the younger one says that it is on.
  covers: [csv-cache-off-2016, csv-cache-on-from-2016, csv-needs-ntlm]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [csv-cache-takes-memory of Main, csv-needs-ntlm of Main]
    absent_tasks: [set-csv-cache of Main]
    conflicts: [csv-cache-on-from-2016 over csv-cache-off-2016 of Main by edition]
    severities:
      csv-cache-takes-memory of Main: info

- name: From 2019 on the cache takes memory without being asked, and CSV does without NTLM.
  covers: [csv-cache-on-from-2016]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [csv-cache-takes-memory of Main]
    absent_findings: [csv-needs-ntlm of Main]
    absent_conflicts: [csv-cache-on-from-2016 with csv-cache-off-2016 of Main]

- name: Machines on an SMB 3 share leave file system and cache to the file server.
  covers: [smb-share-in-place-of-csv]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 2, shared_storage: {smb3: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {machine_storage of Main: smb-share}
    verdicts: {csv of machine_storage of Main: not-applicable}
    findings: [csv-behind-the-share of Main]
    absent_findings: [csv-cache-takes-memory of Main, csv-needs-ntlm of Main]
    absent_tasks: [set-csv-cache of Main, size-csvs of Main]
    hidden: [csv_file_system of Main]

- name: Standalone hosts beside a SAN have no CSV to format.
  covers: [antivirus-exclusions]
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_count: 1
        shared_storage: {fc-san: yes}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: no}}
  expect:
    decisions: {platform of Main: standalone}
    hidden: [machine_storage of Main, csv_file_system of Main]
    tasks: [exclude-machine-files-from-scanning of Main]
    absent_tasks: [size-csvs of Main, choose-csv-backup of Main]
    absent_findings: [csv-cache-takes-memory of Main]

- name: While the release of the hosts is unknown, NTFS stands for a SAN and ReFS is open between its reasons.
  covers: [csv-file-systems]
  design: |
    sites:
      - {name: Main, host_release: unknown, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, guest_system: 2019}
  expect:
    decisions: {csv_file_system of Main: ntfs}
    verdicts: {ntfs of csv_file_system of Main: recommended}
    open_questions: [host_release of Main]

- name: A guest cluster on a host cluster of 2012 R2 can lose its traffic to a filter of the hosts.
  covers: [netft-filter-2012r2]
  design: |
    sites:
      - {name: Old, host_release: 2012R2, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: New, host_release: 2016, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: SQL
        site: Old
        product: sql-server
        product_release: 2016
        deployment: fci
        guest_storage: {iscsi: yes}
      - name: ERP
        site: New
        product: sql-server
        deployment: fci
        guest_storage: {iscsi: yes}
      - {name: APP, site: Old, product: other}
  expect:
    decisions: {guest_layer of SQL: guest-cluster, platform of Old: host-cluster}
    tasks: [disable-netft-filter of SQL]
    absent_tasks: [disable-netft-filter of ERP, disable-netft-filter of APP]
