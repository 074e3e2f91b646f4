# Each prerequisite of a workload is a task where it applies, and nowhere else.
- name: Linux needs static MAC addresses on a host cluster, and its boot template anywhere.
  covers:
    - linux-needs-static-mac-addresses
    - linux-needs-its-secure-boot-template
    - linux-disks-take-small-blocks
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
      - {name: Lone, host_release: 2022, host_count: 1}
    workloads:
      - {name: ORA, site: Main, product: oracle-database, guest_system: linux, survive: {host: yes}}
      - {name: TEST, site: Lone, product: other, guest_system: linux}
      - {name: APP1, site: Main, product: other, survive: {host: yes}}
  expect:
    tasks:
      - set-static-mac-addresses of ORA
      - set-linux-boot-template of TEST
      - set-linux-block-size of TEST
    absent_tasks:
      - set-static-mac-addresses of TEST
      - set-static-mac-addresses of APP1
      - set-linux-boot-template of APP1
      - set-linux-block-size of APP1

- name: The prerequisites of a failover cluster instance follow its shared storage.
  covers:
    - virtual-fibre-channel-needs-npiv
    - fci-needs-matching-nodes
    - vhd-set-is-tested-before-production
    - sql-setup-needs-a-right-on-the-share
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: FC, site: Main, product: sql-server, deployment: fci, guest_storage: {virtual-fibre-channel: yes}}
      - {name: SET, site: Main, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}}
      - {name: SMB, site: Main, product: sql-server, deployment: fci, guest_storage: {smb3: yes}}
  expect:
    tasks:
      - confirm-npiv of FC
      - prepare-fci-nodes of FC
      - rehearse-vhd-set-load of SET
      - grant-sql-setup-right of SMB
    absent_tasks:
      - confirm-npiv of SET
      - grant-sql-setup-right of FC
      - copy-sql-logins-and-jobs of FC

- name: Products that replicate their own data have prerequisites by deployment.
  covers:
    - dag-coordinates-activation
    - dag-switchover-needs-a-witness
    - availability-group-needs-matching-instances
    - sql-copies-omit-logins-and-jobs
    - log-shipping-needs-a-logged-database
    - dag-needs-matching-members
    - dfs-replication-needs-ntfs-and-one-forest
    - dfs-replication-leaves-files-out
    - dhcp-clients-reach-both-partners
    - dhcp-partners-keep-time-and-addresses
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: AG, site: Main, product: sql-server, deployment: ag}
      - {name: LOGS, site: Main, product: sql-server, deployment: log-shipping}
      - {name: SQL, site: Main, product: sql-server, deployment: standalone}
      - {name: MAIL, site: Main, product: exchange, deployment: dag}
      - {name: FILES, site: Main, product: file-server, deployment: multi-master}
      - {name: DHCP, site: Main, product: dhcp-server, deployment: dhcp-failover}
  expect:
    tasks:
      - prepare-availability-group of AG
      - copy-sql-logins-and-jobs of AG
      - prepare-log-shipping of LOGS
      - set-dag-witness of MAIL
      - confirm-dag-prerequisites of MAIL
      - confirm-dfs-prerequisites of FILES
      - relay-to-both-dhcp-servers of DHCP
    absent_tasks:
      - prepare-availability-group of SQL
      - copy-sql-logins-and-jobs of SQL
      - prepare-log-shipping of AG

- name: A second copy brings the prerequisites of its method.
  covers:
    - log-shipping-needs-a-logged-database
    - sql-copies-omit-logins-and-jobs
    - dfs-replication-needs-ntfs-and-one-forest
    - storage-replica-needs-ports-and-matching-disks
    - storage-replica-volumes-are-resized-with-care
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    links:
      - {between: [Main, Sub], round_trip: up-to-5}
    workloads:
      - {name: SQL, site: Main, product: sql-server, deployment: fci, guest_storage: {iscsi: yes}, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: log-shipping}}
      - {name: FILES, site: Main, product: file-server, deployment: clustered, guest_storage: {iscsi: yes}, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}, disaster: {loss: 0 s}}
  expect:
    tasks:
      - prepare-log-shipping of SQL
      - copy-sql-logins-and-jobs of SQL
      - confirm-dfs-prerequisites of FILES
      - confirm-storage-replica-prerequisites of APP
      - plan-storage-replica-volumes of APP
    absent_tasks:
      - prepare-log-shipping of APP
      - confirm-storage-replica-prerequisites of SQL
      - plan-storage-replica-volumes of SQL

- name: Linux is looked up in the list of distributions, and takes one clock on hosts that offer theirs.
  covers: [linux-needs-integration-services, linux-takes-one-clock]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
      - {name: Old, host_release: 2012R2, host_count: 2}
    workloads:
      - {name: NEW, site: Main, product: other, guest_system: linux}
      - {name: OLD, site: Old, product: other, guest_system: linux}
      - {name: WINDOWS, site: Main, product: other}
  expect:
    tasks: [confirm-linux-distribution of NEW, confirm-linux-distribution of OLD, give-linux-one-clock of NEW]
    absent_tasks: [give-linux-one-clock of OLD, confirm-linux-distribution of WINDOWS, give-linux-one-clock of WINDOWS]

- name: An availability group is operated from SQL Server, and a failover cluster instance needs dynamic DNS.
  covers:
    - availability-group-is-managed-in-sql-server
    - secondary-replica-is-no-backup
    - applications-fit-the-availability-group
    - fci-setup-needs-dns-and-plain-disks
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: GROUP, site: Main, product: sql-server, deployment: ag}
      - {name: FCI, site: Main, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}}
  expect:
    tasks: [watch-availability-group of GROUP, confirm-group-applications of GROUP, confirm-fci-prerequisites of FCI]
    absent_tasks: [watch-availability-group of FCI, confirm-group-applications of FCI, confirm-fci-prerequisites of GROUP]

- name: Every Exchange server has its disks planned, and only a DAG its networks.
  covers:
    - dag-networks-are-kept-apart
    - dag-has-one-version-and-its-own-cluster
    - exchange-data-takes-its-own-disks
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DAG, site: Main, product: exchange, deployment: dag, product_release: 2019, guest_system: 2019}
      - {name: ALONE, site: Main, product: exchange, product_release: 2019, guest_system: 2019}
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [prepare-dag of DAG, plan-exchange-disks of DAG, plan-exchange-disks of ALONE]
    absent_tasks: [prepare-dag of ALONE, plan-exchange-disks of APP]

- name: The hosts and disks of domain controllers are guarded, and their machines are not copied.
  covers: [host-of-a-controller-is-as-sensitive, controller-is-not-copied-or-left-off]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
    workloads:
      - {name: AD, site: Main, product: ad-domain-controller}
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [plan-access-to-controllers of AD, keep-controllers-consistent of AD]
    absent_tasks: [plan-access-to-controllers of APP, keep-controllers-consistent of APP]

- name: SQL Server 2016 needs a service pack on Windows Server 2019, and SQL Server 2019 does not.
  covers: [older-sql-server-needs-a-service-pack]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
    workloads:
      - {name: OLD, site: Main, product: sql-server, product_release: 2016, guest_system: 2019}
      - {name: NEW, site: Main, product: sql-server, product_release: 2019, guest_system: 2019}
  expect:
    tasks: [confirm-sql-service-pack of OLD]
    absent_tasks: [confirm-sql-service-pack of NEW]

- name: The prerequisites of SQL Server Setup do not concern the guest cluster of another application.
  covers: [fci-setup-needs-dns-and-plain-disks]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: FCI, site: Main, product: sql-server, deployment: fci, guest_storage: {vhd-set: yes}}
      - {name: APP, site: Main, product: other, cluster_aware: yes, guest_storage: {vhd-set: yes}, wishes: {guest_layer: guest-cluster}}
  expect:
    decisions: {guest_layer of APP: guest-cluster}
    tasks: [confirm-fci-prerequisites of FCI]
    absent_tasks: [confirm-fci-prerequisites of APP]
