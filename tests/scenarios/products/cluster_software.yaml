- name: Another vendor's cluster software protects the products that are stated to have it.
  covers: [sql-on-other-cluster-software, cluster-software-is-the-vendors]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2, wishes: {platform: standalone}}
    workloads:
      - {name: SQL, site: Main, product: sql-server, deployment: vendor}
      - {name: FILES, site: Main, product: file-server, deployment: vendor}
      - {name: GROUP, site: Main, product: sql-server, deployment: ag}
      - {name: GUARD, site: Main, product: oracle-database, deployment: vendor}
  expect:
    decisions: {guest_layer of SQL: application, guest_layer of FILES: application}
    applied: [sql-on-other-cluster-software of SQL]
    findings: [cluster-software-of-another-vendor of SQL, cluster-software-of-another-vendor of FILES]
    absent_findings: [cluster-software-of-another-vendor of GROUP, cluster-software-of-another-vendor of GUARD]
    severities: {cluster-software-of-another-vendor of SQL: warning}

- name: Cluster software is the one method in the guests and keeps the copy, so that a replica of its members is discouraged.
  covers: [cluster-software-is-the-vendors, replica-copies-each-machine-for-itself]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2025, host_count: 2}
    workloads:
      - {name: SQL, site: Main, product: sql-server, deployment: vendor, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: FILES, site: Main, product: file-server, deployment: vendor, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: DATA, site: Main, product: application-file-server, deployment: vendor, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: WEB, site: Main, product: web-server, deployment: vendor, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: DHCP, site: Main, product: dhcp-server, deployment: vendor, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions:
      guest_layer of SQL: application
      second_copy of SQL: application
      guest_layer of FILES: application
      second_copy of FILES: application
      guest_layer of DATA: application
      second_copy of DATA: application
      guest_layer of WEB: application
      second_copy of WEB: application
      guest_layer of DHCP: application
      second_copy of DHCP: application
    verdicts:
      nothing of guest_layer of SQL: not-applicable
      hyper-v-replica of second_copy of SQL: discouraged
      nothing of guest_layer of FILES: not-applicable
      hyper-v-replica of second_copy of FILES: discouraged
      nothing of guest_layer of DATA: not-applicable
      hyper-v-replica of second_copy of DATA: discouraged
      nothing of guest_layer of WEB: not-applicable
      hyper-v-replica of second_copy of WEB: discouraged
      nothing of guest_layer of DHCP: not-applicable
      hyper-v-replica of second_copy of DHCP: discouraged
    reasons:
      hyper-v-replica of second_copy of SQL: [replica-copies-each-machine-for-itself]
      hyper-v-replica of second_copy of FILES: [replica-copies-each-machine-for-itself]
      hyper-v-replica of second_copy of DATA: [replica-copies-each-machine-for-itself]
      hyper-v-replica of second_copy of WEB: [replica-copies-each-machine-for-itself]
      hyper-v-replica of second_copy of DHCP: [replica-copies-each-machine-for-itself]
    findings:
      - cluster-software-of-another-vendor of SQL
      - cluster-software-of-another-vendor of FILES
      - cluster-software-of-another-vendor of DATA
      - cluster-software-of-another-vendor of WEB
      - cluster-software-of-another-vendor of DHCP

- name: Cluster software does not make SQL Server supported on a guest OS that is too old or too new for it.
  covers: [sql-2016-not-on-windows-2022, sql-2019-needs-windows-2016, sql-2025-needs-windows-2019]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: OLD, site: Main, product: sql-server, deployment: vendor, product_release: 2016, guest_system: 2022}
      - {name: NEW, site: Main, product: sql-server, deployment: vendor, product_release: 2019, guest_system: 2012R2}
      - {name: NEWEST, site: Main, product: sql-server, deployment: vendor, product_release: 2025, guest_system: 2016}
      - {name: FITS, site: Main, product: sql-server, deployment: vendor, product_release: 2019, guest_system: 2019}
  expect:
    decisions: {guest_layer of FITS: application}
    verdicts:
      application of guest_layer of OLD: not-supported
      application of guest_layer of NEW: not-supported
      application of guest_layer of NEWEST: not-supported
