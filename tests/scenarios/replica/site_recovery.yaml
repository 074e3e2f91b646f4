# Azure in place of a second site.
- name: Where the site has to be survived and there is no second one, Azure is named as a way out and its limits with it.
  covers: [site-recovery-to-azure, site-recovery-limits, site-loss-needs-a-copy-elsewhere]
  design: |
    sites:
      - {name: Only, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Other, role: dr, host_release: 2025, host_count: 1}
    workloads:
      - {name: ALONE, site: Only, product: other, survive: {site: yes}}
      - {name: COPIED, site: Only, product: other, survive: {site: yes}, second_copy: {site: Other}}
      - {name: LOCAL, site: Only, product: other}
  expect:
    decisions: {second_copy of ALONE: none, second_copy of COPIED: hyper-v-replica}
    verdicts:
      nothing of second_copy of ALONE: insufficient
      hyper-v-replica of second_copy of ALONE: insufficient
    reasons:
      nothing of second_copy of ALONE: [site-loss-needs-a-copy-elsewhere]
      hyper-v-replica of second_copy of ALONE: [site-loss-needs-a-copy-elsewhere]
    severities:
      azure-as-the-second-site of ALONE: info
    findings: [azure-as-the-second-site of ALONE]
    absent_findings:
      - azure-as-the-second-site of COPIED
      - azure-as-the-second-site of LOCAL
    not_applied:
      - replica_copies_a_machine_for_the_site of ALONE
      - replica_covers_the_site_beside_a_host_cluster of ALONE

- name: Hosts of 2012 are too old for Azure Site Recovery.
  covers: [site-recovery-to-azure]
  design: |
    sites:
      - {name: Only, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Later, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: EARLY, site: Only, product: other, survive: {site: yes}}
      - {name: LATER, site: Later, product: other, survive: {site: yes}}
  expect:
    findings: [azure-as-the-second-site of LATER]
    absent_findings: [azure-as-the-second-site of EARLY]

- name: The shared disks of a guest cluster stay outside Azure Site Recovery.
  covers: [site-recovery-limits]
  design: |
    house_rules: {combined_clustering: allow}
    sites:
      - {name: Only, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: FCI
        site: Only
        product: sql-server
        deployment: fci
        survive: {site: yes}
        guest_storage: {vhd-set: yes}
  expect:
    decisions: {guest_layer of FCI: guest-cluster}
    severities:
      azure-not-for-guest-clusters of FCI: info
    findings: [azure-not-for-guest-clusters of FCI]
    absent_findings: [azure-as-the-second-site of FCI]

- name: VMM between two sites once meant Azure Site Recovery, which no longer takes that on.
  covers: [site-recovery-between-sites-ended]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, vmm: yes, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2019, host_count: 1}
      - {name: Apart, host_release: 2019, host_count: 2, vmm: yes, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: LOCAL, site: Apart, product: other}
  expect:
    severities:
      no-site-recovery-between-sites of Main: info
    findings: [no-site-recovery-between-sites of Main]
    absent_findings:
      - no-site-recovery-between-sites of Sub
      - no-site-recovery-between-sites of Apart

- name: DHCP follows its tier neither into Azure nor into its RPO.
  covers: [azure-assigns-addresses, leases-are-no-business-data]
  design: |
    tiers:
      - {name: All, survive: {site: yes}, disaster: {loss: 4 h}}
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {azure: yes}}
    workloads:
      - {name: DHCP, site: Main, product: dhcp-server, tier: All}
      - {name: OWN, site: Main, product: dhcp-server, tier: All, disaster: {loss: 1 h}}
  expect:
    findings: [dhcp-left-to-azure of DHCP, leases-not-counted of DHCP, dhcp-in-azure of OWN]
    severities: {dhcp-left-to-azure of DHCP: info, leases-not-counted of DHCP: info}
    absent_findings: [dhcp-in-azure of DHCP, dhcp-left-to-azure of OWN, leases-not-counted of OWN]

- name: Azure supports neither NLB nor DHCP, and Exchange sends its mail through a relay there.
  covers: [azure-does-not-support-nlb, azure-does-not-support-dhcp, exchange-in-azure-sends-through-a-relay]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {azure: yes}}
    workloads:
      - {name: WEB, site: Main, product: web-server, deployment: farm, instances: 2, survive: {site: yes}, wishes: {guest_layer: guest-nlb}}
      - {name: DHCP, site: Main, product: dhcp-server, deployment: standalone, survive: {site: yes}}
      - {name: LOCAL, site: Main, product: dhcp-server, deployment: standalone}
      - {name: MAIL, site: Main, product: exchange, deployment: standalone, survive: {site: yes}}
      - {name: APP, site: Main, product: other, survive: {site: yes}}
  expect:
    tasks: [replace-nlb-in-azure of WEB, plan-mail-relay-in-azure of MAIL]
    findings: [dhcp-in-azure of DHCP]
    absent_tasks: [replace-nlb-in-azure of APP, plan-mail-relay-in-azure of APP]
    absent_findings: [dhcp-in-azure of LOCAL, dhcp-in-azure of APP]
    severities: {dhcp-in-azure of DHCP: warning}
