# Moving machines between hosts: how many at once, by which transport, as whom, and without a cluster.
- name: Hosts of 2008 Second move one machine at a time, which still spares planned outages.
  covers: [one-live-migration-at-a-time-2008r2, live-migration-moves-without-outage]
  design: |
    sites:
      - name: Old
        host_release: 2008R2
        host_edition: enterprise
        host_count: 2
        shared_storage: {fc-san: yes}
    workloads:
      - {name: APP, site: Old, product: other, survive: {maintenance: yes}}
  expect:
    decisions: {platform of Old: host-cluster, host_layer of APP: restart-and-live-migration}
    findings: [one-live-migration-at-a-time of Old]
    severities: {one-live-migration-at-a-time of Old: info}
    absent_tasks:
      - set-simultaneous-migrations of Old
      - set-parallel-migrations of Old
      - keep-compression of Old

- name: The number of simultaneous moves is set by hand, on each host at first, later for the cluster, since pages differ.
  covers:
    - several-live-migrations-from-2012
    - number-of-live-migrations-is-a-host-setting
    - two-live-migrations-by-default
    - one-live-migration-by-default-2025
    - cluster-sets-the-number-of-live-migrations
  design: |
    sites:
      - {name: H2012, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: H2019, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: H2022, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: H2025, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: A, site: H2012, product: other}
      - {name: B, site: H2019, product: other}
      - {name: C, site: H2022, product: other}
      - {name: D, site: H2025, product: other}
  expect:
    tasks:
      - set-simultaneous-migrations of H2012
      - set-simultaneous-migrations of H2019
      - set-parallel-migrations of H2022
      - set-parallel-migrations of H2025
    absent_tasks:
      - set-parallel-migrations of H2019
      - set-simultaneous-migrations of H2022
      - set-simultaneous-migrations of H2025
    findings: [default-of-live-migrations of H2025]
    severities: {default-of-live-migrations of H2025: info}
    absent_findings: [default-of-live-migrations of H2022, one-live-migration-at-a-time of H2012]
    conflicts: [one-live-migration-by-default-2025 over two-live-migrations-by-default of H2025 by edition]
    absent_conflicts: [one-live-migration-by-default-2025 with two-live-migrations-by-default of H2019]

- name: Machines move over SMB where adapters have RDMA, and are compressed everywhere else.
  covers:
    - compression-without-rdma
    - smb-with-rdma
    - rdma-decides-the-transport
    - live-migration-limit-from-2022
    - live-migration-limit-by-hand
  design: |
    sites:
      - {name: Fast, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}, live_migration: {rdma: yes}}
      - {name: Faster, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, live_migration: {rdma: yes}}
      - {name: Plain, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Second, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: First, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: A, site: Fast, product: other}
      - {name: B, site: Faster, product: other}
      - {name: C, site: Plain, product: other}
      - {name: D, site: Second, product: other}
      - {name: E, site: First, product: other}
  expect:
    tasks:
      - move-over-smb of Fast
      - move-over-smb of Faster
      - limit-live-migration of Faster
      - limit-live-migration-by-hand of Fast
      - keep-compression of Plain
      - keep-compression of Second
    absent_tasks:
      - limit-live-migration of Fast
      - limit-live-migration-by-hand of Faster
      - keep-compression of Fast
      - move-over-smb of Plain
      - limit-live-migration of Plain
      - limit-live-migration-by-hand of Second
      - keep-compression of First

- name: On Storage Spaces Direct the network of the pool says how machines move.
  covers:
    - compression-without-rdma
    - smb-with-rdma
    - live-migration-limit-from-2022
    - live-migration-limit-by-hand
  design: |
    sites:
      - name: Rdma
        host_release: 2022
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
        s2d: {network: rdma-25}
      - name: Before
        host_release: 2019
        host_edition: datacenter
        host_count: 4
        shared_storage: {s2d: yes}
        s2d: {network: rdma-25}
      - name: Ten
        host_release: 2022
        host_edition: datacenter
        host_count: 2
        shared_storage: {s2d: yes}
        s2d: {network: from-10}
    workloads:
      - {name: A, site: Rdma, product: other}
      - {name: B, site: Ten, product: other}
      - {name: C, site: Before, product: other}
  expect:
    tasks: [move-over-smb of Rdma, limit-live-migration of Rdma, limit-live-migration-by-hand of Before, keep-compression of Ten]
    absent_tasks: [limit-live-migration of Ten, keep-compression of Rdma, move-over-smb of Ten]

- name: Hosts without a cluster move machines for maintenance with their disks, and on 2025 by Kerberos alone.
  covers:
    - moves-without-a-cluster-from-2012
    - moves-between-hosts-of-trusting-domains
    - kerberos-or-credssp-for-moves
    - credential-guard-bars-credssp-2025
    - delegation-by-any-protocol
  design: |
    sites:
      - {name: H2019, host_release: 2019, host_count: 2}
      - {name: H2025, host_release: 2025, host_count: 2}
      - {name: Loose, host_release: 2025, host_count: 2, host_trust: workgroup}
      - {name: Single, host_release: 2025, host_count: 1}
      - {name: Old, host_release: 2008R2, host_count: 2}
    workloads:
      - {name: A, site: H2019, product: other}
      - {name: B, site: H2025, product: other}
      - {name: C, site: Loose, product: other}
      - {name: D, site: Single, product: other}
      - {name: E, site: Old, product: other}
  expect:
    decisions: {platform of H2019: standalone}
    findings:
      - moves-without-a-cluster of H2019
      - moves-without-a-cluster of H2025
      - no-moves-between-strangers of Loose
      - moves-need-delegation of H2025
    severities:
      moves-without-a-cluster of H2019: info
      moves-without-a-cluster of H2025: info
      no-moves-between-strangers of Loose: info
      moves-need-delegation of H2025: warning
    tasks: [choose-migration-authentication of H2019, delegate-migrations of H2025]
    absent_tasks:
      - delegate-migrations of H2019
      - choose-migration-authentication of H2025
      - delegate-migrations of Loose
      - delegate-migrations of Single
      - set-parallel-migrations of H2025
    absent_findings: [moves-need-delegation of H2019, moves-need-delegation of Loose, moves-without-a-cluster of Single, moves-without-a-cluster of Old, no-moves-between-strangers of H2025]

- name: Windows 11 machines start on another host only with the keys of their virtual TPM.
  covers: [virtual-tpm-keys-on-every-host]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: Desktops, site: Main, product: other, virtual_tpm: yes}
      - {name: ERP, site: Main, product: other, guest_system: 2022}
  expect:
    findings: [virtual-tpm-needs-keys of Desktops]
    severities: {virtual-tpm-needs-keys of Desktops: warning}
    absent_findings: [virtual-tpm-needs-keys of ERP]
    tasks: [share-virtual-tpm-keys of Desktops]
    absent_tasks: [share-virtual-tpm-keys of ERP]

- name: Live migration is enabled by hand on standalone hosts, not in a cluster.
  covers: [moves-are-enabled-on-each-host]
  design: |
    sites:
      - {name: Pair, host_release: 2022, host_count: 2, host_trust: same-domain, wishes: {platform: standalone}}
      - {name: Main, host_release: 2022, host_count: 3, host_trust: same-domain, shared_storage: {fc-san: yes}}
    workloads:
      - {name: TEST, site: Pair, product: other}
      - {name: APP, site: Main, product: other, survive: {host: yes}}
  expect:
    tasks: [enable-live-migration of Pair]
    absent_tasks: [enable-live-migration of Main]

- name: The parts for a shared GPU are checked where the release can share one.
  covers: [gpu-partitions-need-listed-parts]
  design: |
    sites:
      - {name: Before, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: From, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: OLD, site: Before, product: other, gpu: shared}
      - {name: CAD, site: From, product: other, gpu: shared}
      - {name: WEB, site: From, product: other}
  expect:
    tasks: [confirm-gpu-partitioning-parts of CAD]
    absent_tasks: [confirm-gpu-partitioning-parts of OLD, confirm-gpu-partitioning-parts of WEB]

- name: A whole GPU needs servers that can assign devices; a shared one does not.
  covers: [assigned-devices-need-server-hardware]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: CAD, site: Main, product: other, gpu: whole}
      - {name: VDI, site: Main, product: other, gpu: shared}
  expect:
    tasks: [confirm-device-assignment-parts of CAD]
    absent_tasks: [confirm-device-assignment-parts of VDI]

- name: A move with the disks serves maintenance between hosts that trust each other, and takes the keys of a virtual TPM.
  covers: [moves-without-a-cluster-from-2012, virtual-tpm-keys-on-every-host]
  design: |
    sites:
      - {name: Pair, host_release: 2022, host_count: 2}
      - {name: Loose, host_release: 2022, host_count: 2, host_trust: workgroup}
    workloads:
      - {name: MOVED, site: Pair, product: other, virtual_tpm: yes, survive: {host: no, maintenance: yes}}
      - {name: STOPPED, site: Loose, product: other, virtual_tpm: yes, survive: {host: no, maintenance: yes}}
  expect:
    decisions: {platform of Pair: standalone, host_layer of MOVED: nothing}
    verdicts: {nothing of host_layer of STOPPED: insufficient}
    tasks: [share-virtual-tpm-keys of MOVED]
    absent_tasks: [share-virtual-tpm-keys of STOPPED]
