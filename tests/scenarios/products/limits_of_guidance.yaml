# Guidance holds for the product, release and deployment that its record names, and for no other.

- name: A load balancer alone protects no SharePoint or Dynamics server.
  covers: [balancer-stands-before-the-farm]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SP, site: Main, product: sharepoint, deployment: standalone}
      - {name: CRM, site: Main, product: dynamics, deployment: standalone}
  expect:
    verdicts:
      load-balancer of guest_layer of SP: not-applicable
      load-balancer of guest_layer of CRM: not-applicable
    reasons:
      load-balancer of guest_layer of SP: [balancer-stands-before-the-farm]
      load-balancer of guest_layer of CRM: [balancer-stands-before-the-farm]

- name: Skype for Business and Operations Manager have no clustered role.
  covers: [product-has-no-clustered-role]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SKYPE, site: Main, product: skype-for-business}
      - {name: SCOM, site: Main, product: operations-manager}
  expect:
    reasons:
      guest-cluster of guest_layer of SKYPE: [product-has-no-clustered-role]
      guest-cluster of guest_layer of SCOM: [product-has-no-clustered-role]

- name: NLB is ruled out by a DAG, not by Exchange itself.
  covers: [exchange-no-nlb-in-a-dag]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DAG, site: Main, product: exchange, deployment: dag}
      - {name: SINGLE, site: Main, product: exchange, deployment: standalone}
  expect:
    reasons: {guest-nlb of guest_layer of DAG: [exchange-no-nlb-in-a-dag]}
    not_applied: [exchange-no-nlb-in-a-dag of SINGLE]

- name: SharePoint gets static memory and no Hyper-V replica from release 2013 on.
  covers: [sharepoint-no-dynamic-memory, sharepoint-machines-are-not-replicated]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: SP, site: Main, product: sharepoint, product_release: 2013, guest_system: 2012R2, deployment: farm, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    tasks: [give-static-memory of SP]
    verdicts: {hyper-v-replica of second_copy of SP: not-supported}
    reasons: {hyper-v-replica of second_copy of SP: [sharepoint-machines-are-not-replicated]}

- name: A member of DFS Replication gets no Hyper-V replica.
  covers: [dfs-member-is-not-replicated]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: FS, site: Main, product: file-server, deployment: multi-master, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    verdicts: {hyper-v-replica of second_copy of FS: not-supported}
    reasons: {hyper-v-replica of second_copy of FS: [dfs-member-is-not-replicated]}

- name: A domain controller on Windows Server 2012 is not refused replicated volumes for its age.
  covers: [old-controller-is-not-copied-by-volume]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: OLD, site: Main, product: ad-domain-controller, guest_system: 2008R2, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: NEW, site: Main, product: ad-domain-controller, guest_system: 2012, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    reasons: {storage-replica of second_copy of OLD: [old-controller-is-not-copied-by-volume]}
    not_applied: [old-controller-is-not-copied-by-volume of NEW]

- name: Azure Site Recovery may copy a DNS server and a standalone SQL Server.
  covers: [site-loss-needs-a-copy-elsewhere]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {azure: yes}}
    workloads:
      - {name: DNS, site: Main, product: dns-server, deployment: standalone, survive: {site: yes}, wishes: {second_copy: azure-site-recovery}}
      - {name: SQL, site: Main, product: sql-server, deployment: standalone, survive: {site: yes}, wishes: {second_copy: azure-site-recovery}}
  expect:
    decisions: {second_copy of DNS: azure-site-recovery, second_copy of SQL: azure-site-recovery}

- name: A DAG is warned of wherever its volumes are replicated, and only there.
  covers: [exchange-is-not-copied-by-volume]
  design: |
    sites:
      - {name: Mirrored, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: storage-replica-asynchronous}}
      - {name: Plain, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes}, places: {replication: none}}
    workloads:
      - {name: COPIED, site: Mirrored, product: exchange, deployment: dag}
      - {name: SINGLE, site: Plain, product: exchange, deployment: dag}
  expect:
    findings: [dag-on-replicated-volumes of COPIED]
    absent_findings: [dag-on-replicated-volumes of SINGLE]

- name: Required encryption is turned on for replication by the arrays too.
  covers: [other-copies-are-encrypted-separately]
  design: |
    replication_encryption: yes
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: array-replication}}
  expect:
    decisions: {second_copy of APP: array-replication}
    tasks: [encrypt-the-copy of APP]

- name: DFS Replication is set up for the file server that uses it, not for one with a replica.
  covers: [other-copies-are-watched-and-rehearsed]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: DFS, site: Main, product: file-server, deployment: standalone, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: dfs-replication}}
      - {name: FS, site: Main, product: file-server, deployment: standalone, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: hyper-v-replica}}
  expect:
    tasks: [copy-by-dfs-replication of DFS]
    absent_tasks: [copy-by-dfs-replication of FS]

- name: Without a host cluster the members of a DAG are kept apart by hand.
  covers: [exchange-dag]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, wishes: {platform: standalone}}
    workloads:
      - {name: MAIL, site: Main, product: exchange, deployment: dag}
  expect:
    decisions: {platform of Main: standalone, guest_layer of MAIL: application}
    tasks: [place-machines-by-hand of MAIL]

- name: A witness share on a device stays at the site that has to run on alone.
  covers: [isolated-site-keeps-only-its-own-votes]
  design: |
    sites:
      - {name: Shop, host_release: 2025, host_edition: datacenter, host_count: 2, shared_storage: {s2d: yes}, witness: {share: device}, wishes: {witness: usb-share}}
    workloads:
      - {name: TILL, site: Shop, product: other, survive: {isolation: yes}}
  expect:
    decisions: {witness of Shop: usb-share}
    tasks: [keep-the-witness-at-the-site of Shop]

- name: Only a group ships logs from every replica, and only a DHCP cluster is one partner.
  covers: [availability-group-can-ship-logs]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 1}
    workloads:
      - {name: AG, site: Main, product: sql-server, deployment: ag, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: log-shipping}}
      - {name: SQL, site: Main, product: sql-server, deployment: standalone, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: log-shipping}}
      - {name: DHCP, site: Main, product: dhcp-server, deployment: dhcp-failover, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of SQL: log-shipping, second_copy of DHCP: application}
    tasks: [ship-logs-from-every-replica of AG]
    absent_tasks: [ship-logs-from-every-replica of SQL]
    not_applied: [dhcp_failover_is_set_up_with_the_cluster of DHCP]
