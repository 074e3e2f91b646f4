# Domain controllers on the cluster that needs them, and the machine that manages it.
- name: On 2008 R2 a cluster that carries every domain controller cannot start after a power cut.
  covers: [cluster-start-needs-a-controller-before-2012, controller-outside-the-platform]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, host_trust: same-domain, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, deployment: multi-master, directory: {outside: no}, wishes: {host_layer: restart-and-live-migration}}
  expect:
    decisions: {host_layer of DC: restart-and-live-migration}
    findings: [no-start-without-controller of DC]
    tasks: [keep-a-controller-outside of DC]
    absent_findings: [all-controllers-inside of DC]
    severities:
      no-start-without-controller of DC: critical

- name: From 2012 on such a cluster starts, and is still advised against.
  covers:
    - cluster-starts-without-a-controller-from-2012
    - controller-outside-the-platform
    - cluster-without-a-controller-is-not-guaranteed
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, directory: {outside: no}}
  expect:
    decisions: {host_layer of DC: restart-and-live-migration}
    findings: [all-controllers-inside of DC]
    tasks: [keep-a-controller-outside of DC]
    absent_findings: [no-start-without-controller of DC, controller-in-a-circle of DC]
    severities:
      all-controllers-inside of DC: warning

- name: A controller in Azure takes that warning away, and declining one does not.
  covers: [controller-outside-the-platform]
  design: |
    sites:
      - {name: With, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {azure: yes, controller: yes}}
      - {name: Without, host_release: 2022, host_count: 3, host_trust: same-domain, shared_storage: {fc-san: yes}, offsite: {azure: yes, controller: no}}
    links:
      - {between: [With, Without], trust: untrusted}
    workloads:
      - {name: DC1, site: With, product: ad-domain-controller, directory: {outside: no}, wishes: {host_layer: restart-and-live-migration}}
      - {name: DC2, site: Without, product: ad-domain-controller, directory: {outside: no}, wishes: {host_layer: restart-and-live-migration}}
  expect:
    findings: [all-controllers-inside of DC2]
    absent_findings: [all-controllers-inside of DC1]
    severities:
      all-controllers-inside of DC2: warning

- name: A physical controller beside it takes the warning away in either release.
  covers: [dc-several-controllers]
  design: |
    sites:
      - {name: Old, host_release: 2008R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: New, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DC1, site: Old, product: ad-domain-controller, directory: {outside: yes}}
      - {name: DC2, site: New, product: ad-domain-controller, directory: {outside: yes}}
  expect:
    verdicts: {application of guest_layer of DC2: not-applicable}
    absent_findings: [no-start-without-controller of DC1, all-controllers-inside of DC2, single-domain-controller of DC2]
    absent_tasks: [keep-a-controller-outside of DC1, keep-a-controller-outside of DC2]

- name: Equal controllers that survive the loss of the site have one at the other site, which needs no cluster here.
  covers: [dc-several-controllers]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - {name: BOTH, site: Main, product: ad-domain-controller, deployment: multi-master, survive: {site: yes}, second_copy: {site: Sub}, wishes: {host_layer: restart-and-live-migration}}
      - {name: COPY, site: Main, product: ad-domain-controller, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions:
      second_copy of BOTH: application
      second_copy of COPY: hyper-v-replica
    reasons: {application of second_copy of BOTH: [dc-several-controllers]}
    findings: [all-controllers-inside of COPY]
    absent_findings: [all-controllers-inside of BOTH]

- name: Whether a controller runs elsewhere is not known, so nothing is said for sure.
  covers: [dc-several-controllers]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, directory: {outside: unknown}}
  expect:
    findings: [single-domain-controller of DC]
    open_questions: [directory.outside of DC]

- name: On 2012 R2 the only domain controllers on a file server can lose their own disks after ten hours.
  covers: [controller-on-file-server-2012r2]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, host_trust: same-domain, shared_storage: {smb3: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, directory: {outside: no}}
  expect:
    decisions: {host_storage of Main: smb3}
    findings: [controller-on-file-share of DC]
    tasks: [keep-a-controller-outside of DC]
    absent_findings: [controller-in-a-circle of DC, all-controllers-inside of DC]
    severities:
      controller-on-file-share of DC: critical

- name: On later releases the same circle is to be expected.
  covers: [controller-on-file-share-in-a-circle]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {smb3: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller}
  expect:
    findings: [controller-in-a-circle of DC]
    tasks: [keep-a-controller-outside of DC]
    absent_findings: [controller-on-file-share of DC, all-controllers-inside of DC]
    severities:
      controller-in-a-circle of DC: warning

- name: With another controller elsewhere the hosts can always open the share.
  covers: [dc-several-controllers]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {smb3: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, directory: {outside: yes}}
  expect:
    verdicts: {application of guest_layer of DC: not-applicable}
    absent_findings: [controller-on-file-share of DC, single-domain-controller of DC]
    absent_tasks: [keep-a-controller-outside of DC]

- name: Domain controllers that are no roles of the cluster do not wait for it.
  covers: [dc-several-controllers]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, deployment: multi-master, wishes: {host_layer: nothing}}
  expect:
    decisions: {platform of Main: standalone, host_layer of DC: nothing}
    reasons: {application of guest_layer of DC: [dc-several-controllers]}
    absent_findings: [all-controllers-inside of DC]
    absent_tasks: [start-controllers-first of DC]

- name: Hosts in a workgroup need no domain controller to start.
  covers: [machines-have-a-priority-from-2012]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2, host_trust: workgroup, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller}
  expect:
    decisions: {platform of Main: host-cluster}
    tasks: [give-high-priority of DC]
    absent_findings: [all-controllers-inside of DC]

- name: One page wants the host's time kept from domain controllers, another lets guests of 2016 and later choose.
  covers:
    - controller-time-from-the-domain
    - forest-root-needs-a-source-clock
    - guest-chooses-its-clock-from-2016
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, guest_system: 2022}
  expect:
    tasks: [take-controller-time-from-domain of DC]
    conflicts: [controller-time-from-the-domain over guest-chooses-its-clock-from-2016 of DC by edition]
    absent_findings: [controller-chooses-its-clock of DC]

- name: For guests of 2012 R2 both pages agree.
  covers: [controller-time-from-the-domain]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, guest_system: 2012R2}
  expect:
    tasks: [take-controller-time-from-domain of DC]
    absent_conflicts: [controller-time-from-the-domain with guest-chooses-its-clock-from-2016 of DC]

- name: A virtual domain controller has a disk of its own for the directory and is backed up inside.
  covers: [directory-database-on-scsi-disk, controllers-are-backed-up-inside]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 1}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, survive: {host: no}}
  expect:
    decisions: {platform of Main: standalone}
    tasks: [set-up-virtual-controller of DC]
    absent_findings: [no-checkpoints-of-controllers of DC, all-controllers-inside of DC]

- name: Change notification between sites is a task for the engineer.
  covers: [site-links-can-notify-of-changes]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 1}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, survive: {host: no}, directory: {change_notification: yes}}
  expect:
    decisions: {platform of Main: standalone}
    tasks: [enable-change-notification of DC]

- name: A checkpoint rolls the directory back where either host or guest is older than 2012.
  covers: [checkpoints-roll-the-directory-back-before-2012]
  design: |
    sites:
      - {name: Old, host_release: 2008R2, host_count: 1}
      - {name: New, host_release: 2012, host_count: 1}
    workloads:
      - {name: DC1, site: Old, product: ad-domain-controller, guest_system: 2012, survive: {host: no}}
      - {name: DC2, site: New, product: ad-domain-controller, guest_system: 2008R2, survive: {host: no}}
      - {name: DC3, site: New, product: ad-domain-controller, guest_system: 2012, survive: {host: no}}
  expect:
    findings: [no-checkpoints-of-controllers of DC1, no-checkpoints-of-controllers of DC2]
    absent_findings: [no-checkpoints-of-controllers of DC3]
    severities:
      no-checkpoints-of-controllers of DC1: warning

- name: A cluster under VMM has to be managed while VMM itself is down.
  covers: [cluster-runs-without-vmm]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, vmm: yes}
      - {name: Alone, host_release: 2022, host_count: 1, vmm: yes}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: ONE, site: Alone, product: other, survive: {host: no}}
  expect:
    tasks: [manage-without-vmm of Main]
    absent_tasks: [manage-without-vmm of Alone]

- name: Two controllers on one host cluster of 2019 are kept on different hosts, so that the directory outlives a host.
  covers: [dc-several-controllers, anti-affinity-class-names]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DC, site: Main, product: ad-domain-controller, deployment: standalone, instances: 2}
  expect:
    tasks: [set-anti-affinity of DC]
