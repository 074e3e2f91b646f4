# Each prerequisite of the hosts is a task where it applies, and nowhere else.
- name: A cluster in a domain has prerequisites that a lone workgroup host has not.
  covers:
    - hyper-v-needs-firmware-settings
    - cluster-needs-a-computer-object
    - prestaged-object-is-disabled
    - machines-need-the-service-logon-right
    - dynamic-mac-range-is-small
    - switches-match-on-all-hosts
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
      - {name: Lone, host_release: 2022, host_count: 1, host_trust: workgroup}
    workloads:
      - {name: APP1, site: Main, product: other, survive: {host: yes}}
      - {name: TEST, site: Lone, product: other}
  expect:
    tasks:
      - confirm-firmware-settings of Main
      - confirm-firmware-settings of Lone
      - plan-cluster-account of Main
      - confirm-host-policies of Main
      - plan-mac-ranges of Main
      - plan-switch-names of Main
    absent_tasks:
      - plan-cluster-account of Lone
      - confirm-host-policies of Lone
      - plan-switch-names of Lone
      - set-up-host-mpio of Lone

- name: Each kind of host storage brings its own prerequisites.
  covers:
    - fibre-channel-and-sas-use-mpio
    - array-is-compatible-with-the-release
    - s2d-drives-need-power-loss-protection
    - iscsi-adapters-are-identical
    - smb-failover-needs-continuous-availability
  design: |
    sites:
      - {name: Fibre, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
      - {name: Sas, host_release: 2022, host_count: 4, shared_storage: {shared-sas: yes}}
      - {name: Iscsi, host_release: 2022, host_count: 4, shared_storage: {iscsi: yes}}
      - {name: Pool, host_release: 2022, host_count: 4, shared_storage: {s2d: yes}}
      - {name: Share, host_release: 2022, host_count: 4, shared_storage: {smb3: yes}}
    workloads:
      - {name: APP1, site: Fibre, product: other, survive: {host: yes}}
      - {name: APP2, site: Sas, product: other, survive: {host: yes}}
      - {name: APP3, site: Iscsi, product: other, survive: {host: yes}}
      - {name: APP4, site: Pool, product: other, survive: {host: yes}}
      - {name: APP5, site: Share, product: other, survive: {host: yes}}
  expect:
    tasks:
      - set-up-host-mpio of Fibre
      - set-up-host-mpio of Sas
      - confirm-array-compatibility of Iscsi
      - confirm-iscsi-adapters of Iscsi
      - confirm-s2d-drives of Pool
      - confirm-continuous-availability of Share
    absent_tasks:
      - set-up-host-mpio of Pool
      - set-up-host-mpio of Iscsi
      - confirm-array-compatibility of Pool
      - confirm-iscsi-adapters of Fibre
      - confirm-s2d-drives of Fibre
      - confirm-continuous-availability of Fibre
      - confirm-storage-replica-prerequisites of Fibre

- name: The tools of a conversion are prepared only where machines leave vSphere.
  covers: [vm-conversion-needs-a-gateway, vm-conversion-needs-change-tracking, vmm-manages-the-source-first]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}, vsphere: {leaving: yes}}
      - {name: Branch, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: WEB, site: Branch, product: other}
  expect:
    tasks: [plan-conversion-gateway of Main, confirm-change-tracking of Main, plan-vmm-access-to-vsphere of Main]
    absent_tasks:
      - plan-conversion-gateway of Branch
      - confirm-change-tracking of Branch
      - plan-vmm-access-to-vsphere of Branch

- name: Validation and updating are prepared by storage, domain and release.
  covers: [spare-lun-serves-validation, nodes-share-an-update-source, self-updating-needs-a-computer-object]
  design: |
    sites:
      - {name: Fibre, host_release: 2022, host_count: 4, host_trust: same-domain, shared_storage: {fc-san: yes}}
      - {name: Pool, host_release: 2025, host_count: 4, host_trust: workgroup, shared_storage: {s2d: yes}}
      - {name: Old, host_release: 2008R2, host_count: 4, host_trust: same-domain, shared_storage: {iscsi: yes}}
    workloads:
      - {name: APP1, site: Fibre, product: other, survive: {host: yes}}
      - {name: APP2, site: Pool, product: other, survive: {host: yes}}
      - {name: APP3, site: Old, product: other, survive: {host: yes}}
  expect:
    tasks: [plan-lun-for-validation of Fibre, confirm-update-source of Fibre]
    absent_tasks:
      - plan-lun-for-validation of Pool
      - confirm-update-source of Pool
      - confirm-update-source of Old

- name: Windows 11 conflicts with processor compatibility on 2022, not in a cluster of 2025 or on equal hosts.
  covers: [windows-11-needs-newer-instructions]
  design: |
    sites:
      - {name: Mixed, host_release: 2022, host_count: 3, host_processors: other-generations, shared_storage: {fc-san: yes}}
      - {name: Later, host_release: 2025, host_count: 3, host_processors: other-generations, shared_storage: {fc-san: yes}}
      - {name: Equal, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP1, site: Mixed, product: other, survive: {host: yes}}
      - {name: APP2, site: Later, product: other, survive: {host: yes}}
      - {name: APP3, site: Equal, product: other, survive: {host: yes}}
  expect:
    tasks: [confirm-windows-11-on-mixed-processors of Mixed]
    absent_tasks: [confirm-windows-11-on-mixed-processors of Later, confirm-windows-11-on-mixed-processors of Equal]

- name: Dynamic optimization is questioned for a cluster in two locations.
  covers: [dynamic-optimization-ignores-sites]
  design: |
    sites:
      - {name: Rooms, host_release: 2022, host_count: 4, vmm: yes, shared_storage: {fc-san: yes}, witness: {two_places: yes}}
      - {name: Room, host_release: 2022, host_count: 4, vmm: yes, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP1, site: Rooms, product: other, survive: {host: yes}}
      - {name: APP2, site: Room, product: other, survive: {host: yes}}
  expect:
    tasks: [confirm-optimization-over-two-places of Rooms, set-dynamic-optimization of Room]
    absent_tasks: [confirm-optimization-over-two-places of Room]

- name: A cluster of 2012 can update itself already, and needs a computer object for that.
  covers: [self-updating-needs-a-computer-object]
  design: |
    sites:
      - {name: Main, host_release: 2012, host_count: 2, host_trust: same-domain, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [confirm-update-source of Main]

- name: New hosts are updated and their LUNs initialised before they form a cluster.
  covers: [new-nodes-get-the-current-update, luns-are-initialised-before-validation]
  design: |
    sites:
      - {name: New, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Running, host_release: 2025, host_count: 3, standing: yes, shared_storage: {fc-san: yes}}
      - {name: Share, host_release: 2025, host_count: 3, shared_storage: {smb3: yes}}
    workloads:
      - {name: APP1, site: New, product: other, survive: {host: yes}}
      - {name: APP2, site: Running, product: other, survive: {host: yes}}
      - {name: APP3, site: Share, product: other, survive: {host: yes}}
  expect:
    tasks: [install-current-updates of New, install-current-updates of Share, mask-luns of New]
    absent_tasks: [install-current-updates of Running]
    applied: [luns-are-initialised-before-validation of New]
    not_applied: [luns-are-initialised-before-validation of Share]

- name: Clones need Sysprep from 2025 on, and Secure Boot needs new certificates wherever it exists.
  covers: [cloned-hosts-cannot-authenticate, cloned-guests-cannot-authenticate, secure-boot-certificates-of-2011-expired]
  design: |
    sites:
      - {name: New, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Older, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Oldest, host_release: 2008R2, host_count: 1, standing: yes}
    workloads:
      - {name: SQL1, site: Older, product: sql-server, deployment: ag, guest_system: 2025}
      - {name: SQL2, site: New, product: sql-server, deployment: ag, guest_system: 2022}
      - {name: APP, site: New, product: other, guest_system: 2025}
  expect:
    tasks:
      - confirm-host-sids of New
      - confirm-guest-sids of SQL1
      - confirm-secure-boot-certificates of New
      - confirm-secure-boot-certificates of Older
    absent_tasks:
      - confirm-host-sids of Older
      - confirm-guest-sids of SQL2
      - confirm-guest-sids of APP
      - confirm-secure-boot-certificates of Oldest

- name: A cluster with a broker needs the right to create its object, and reversing names server and certificate.
  covers: [cluster-creates-the-objects-of-its-roles, reversing-names-server-and-certificate]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
      - {name: Sub, host_release: 2025, host_count: 1, role: dr}
      - {name: Apart, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: LOCAL, site: Apart, product: other, survive: {host: yes}}
  expect:
    tasks: [prepare-broker-account of Main, plan-reverse-replication of APP]
    absent_tasks: [prepare-broker-account of Sub, prepare-broker-account of Apart]
    applied: [reversing-names-server-and-certificate of APP]
