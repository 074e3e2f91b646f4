# Machines that come from VMware vSphere.
- name: Machines that leave vSphere are converted by a tool without support, which nobody else is told.
  covers:
    - vm-conversion-copies-running-machines
    - vm-conversion-has-limits
    - conversion-is-tried-first
    - converted-machines-differ
    - vmm-converts-machines-that-are-off
    - vm-conversion-lacks-its-kit
    - vm-conversion-sets-no-vlan
    - converted-data-disks-start-offline
    - converters-copy-machines-that-are-off
    - partner-products-shorten-the-outage
    - backup-products-restore-to-hyper-v
    - downtime-of-a-move-is-estimated
    - obstacles-are-removed-before-conversion
  design: |
    sites:
      - name: Main
        host_release: 2025
        host_count: 3
        shared_storage: {fc-san: yes}
        networks: {guest-service: {vlan: yes}}
        vsphere: {leaving: yes}
      - {name: Branch, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: WEB, site: Branch, product: other}
  expect:
    tasks: [convert-from-vsphere of Main, plan-vmm-conversion of Main]
    findings: [conversion-is-a-preview of Main, conversion-lacks-a-part of Main, converted-machines-lack-their-vlan of Main]
    severities:
      conversion-is-a-preview of Main: warning
      conversion-lacks-a-part of Main: warning
      converted-machines-lack-their-vlan of Main: warning
    absent_tasks: [convert-from-vsphere of Branch]
    absent_findings: [conversion-is-a-preview of Branch, conversion-lacks-a-part of Branch]

- name: A customer who has chosen Windows Admin Center is warned about it, and is not told to set up VMM.
  covers: [vm-conversion-has-limits]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}, networks: {guest-service: {vlan: yes}}, vsphere: {leaving: yes, method: admin-center}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [conversion-is-a-preview of Main, conversion-lacks-a-part of Main, converted-machines-lack-their-vlan of Main]
    severities:
      conversion-is-a-preview of Main: warning
      conversion-lacks-a-part of Main: warning
      converted-machines-lack-their-vlan of Main: warning
    absent_tasks: [plan-vmm-conversion of Main]

- name: A customer who has chosen another method is told nothing about Microsoft's tools.
  covers: [partner-products-shorten-the-outage]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}, vsphere: {leaving: yes, method: replication}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [convert-from-vsphere of Main]
    absent_tasks: [plan-vmm-conversion of Main, plan-conversion-gateway of Main]
    absent_findings: [conversion-is-a-preview of Main, conversion-lacks-a-part of Main]

- name: BitLocker is suspended where VMs leave vSphere, even if nobody has stated a virtual TPM, and not where they stay.
  covers: [bitlocker-is-suspended-for-conversion]
  design: |
    sites:
      - {name: Main, host_release: 2025, vsphere: {leaving: yes, method: converter}}
      - {name: Plant, host_release: 2025, vsphere: {leaving: yes}}
      - {name: Branch, host_release: 2025}
    workloads:
      - {name: FINANCE, site: Main, product: other, virtual_tpm: yes}
      - {name: APP, site: Plant, product: other}
      - {name: DESKTOPS, site: Branch, product: other, virtual_tpm: yes}
  expect:
    tasks: [suspend-bitlocker of Main, suspend-bitlocker of Plant]
    absent_tasks: [suspend-bitlocker of Branch]
