# Which witness a host cluster can have: a disk, Azure storage, a share on a server or on a small device.
- name: A SAN and the internet offer two good witnesses; the disk is taken unless the architect wishes for Azure.
  covers:
    - disk-witness-where-all-nodes-see-it
    - disk-witness-needs-a-disk-of-its-own
    - disk-only-is-a-single-point-of-failure
    - cloud-witness-with-internet-access
  design: |
    sites:
      - {name: A, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}, witness: {azure: yes}}
      - name: B
        host_release: 2022
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {azure: yes}
        wishes: {witness: cloud}
    workloads:
      - {name: ONE, site: A, product: other, survive: {host: yes}}
      - {name: TWO, site: B, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of A: disk, witness of B: cloud}
    verdicts:
      disk of witness of A: recommended
      cloud of witness of A: suitable
      disk of witness of B: recommended
      cloud of witness of B: suitable
    reasons:
      disk of witness of A: [disk-witness-where-all-nodes-see-it]
      cloud of witness of B: [cloud-witness-with-internet-access]
    tasks: [set-disk-witness of A, set-cloud-witness of B]
    absent_tasks: [set-cloud-witness of A, set-disk-witness of B]
    absent_findings: [cloud-witness-scenarios of B]

- name: A cloud witness for a large cluster on a SAN is not among the scenarios that Microsoft lists.
  covers: [cloud-witness-scenarios]
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_count: 8
        shared_storage: {fc-san: yes}
        witness: {azure: yes}
        wishes: {witness: cloud}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Main: cloud}
    findings: [cloud-witness-scenarios of Main]
    severities:
      cloud-witness-scenarios of Main: warning

- name: Two nodes with Storage Spaces Direct and the internet take a cloud witness, which holds no cluster database.
  covers: [cloud-witness-with-internet-access, cloud-witness-needs-https, only-the-disk-witness-holds-the-database]
  design: |
    sites:
      - name: Branch
        host_release: 2025
        host_edition: datacenter
        host_count: 2
        shared_storage: {s2d: yes}
        witness: {azure: yes, share: none}
    workloads:
      - {name: APP, site: Branch, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Branch: cloud}
    verdicts: {cloud of witness of Branch: recommended, disk of witness of Branch: not-supported}
    findings: [witness-holds-no-database of Branch]
    tasks: [set-cloud-witness of Branch]
    absent_findings: [cloud-witness-scenarios of Branch, two-nodes-without-witness of Branch, pool-of-two-nodes of Branch]
    severities:
      witness-holds-no-database of Branch: info

- name: Before 2016 there is no cloud witness, however good the way to Azure is.
  covers: [cloud-witness-from-2016]
  design: |
    sites:
      - name: Main
        host_release: 2012R2
        host_count: 2
        shared_storage: {smb3: yes}
        witness: {azure: yes}
        wishes: {witness: cloud}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Main: file-share}
    verdicts: {cloud of witness of Main: not-supported}

- name: Hosts on a file share have no disk for a witness, so without the internet a file share on another server serves.
  covers: [disk-witness-needs-a-disk-of-its-own, file-share-witness-beside-other-servers, share-of-a-witness]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {smb3: yes}, wishes: {witness: disk}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Main: file-share}
    verdicts: {disk of witness of Main: not-applicable, file-share of witness of Main: recommended}
    tasks: [set-file-share-witness of Main]
    absent_tasks: [use-a-local-account of Main]
    absent_findings: [device-must-sign of Main]

- name: A share on a virtual machine of the same cluster is no witness, and two nodes are left without one.
  covers: [share-not-on-the-same-cluster]
  design: |
    sites:
      - name: Branch
        host_release: 2019
        host_edition: datacenter
        host_count: 2
        shared_storage: {s2d: yes}
        witness: {share: same-cluster}
        wishes: {witness: file-share}
    workloads:
      - {name: APP, site: Branch, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Branch: none}
    verdicts: {file-share of witness of Branch: not-supported}
    findings: [two-nodes-without-witness of Branch, share-on-same-cluster of Branch]
    severities:
      share-on-same-cluster of Branch: warning

- name: A share under DFS is no witness either, which does not matter where a disk serves.
  covers: [share-not-on-dfs]
  design: |
    sites:
      - name: Old
        host_release: 2012R2
        host_count: 4
        shared_storage: {smb3: yes}
        witness: {share: dfs}
      - name: San
        host_release: 2022
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {share: dfs}
    workloads:
      - {name: A, site: Old, product: other, survive: {host: yes}}
      - {name: B, site: San, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Old: nothing, witness of San: disk}
    verdicts: {file-share of witness of Old: not-supported, file-share of witness of San: not-supported}
    findings: [share-on-dfs of Old, few-nodes-without-witness of Old]
    absent_findings: [share-on-dfs of San]
    severities:
      share-on-dfs of Old: warning

- name: A router with a USB drive can be the witness of a branch office from 2019 on.
  covers: [share-with-a-local-account-from-2019, share-of-a-witness]
  design: |
    sites:
      - name: Branch
        host_release: 2019
        host_edition: datacenter
        host_count: 2
        shared_storage: {s2d: yes}
        witness: {share: device}
    workloads:
      - {name: APP, site: Branch, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Branch: usb-share}
    verdicts: {usb-share of witness of Branch: recommended, file-share of witness of Branch: not-applicable}
    tasks: [use-a-local-account of Branch, set-file-share-witness of Branch]
    absent_findings: [device-must-sign of Branch, two-nodes-without-witness of Branch]

- name: On 2016 the same router is of no use, and two nodes are left without a witness.
  covers: [share-with-a-local-account-from-2019, two-nodes-need-a-witness]
  design: |
    sites:
      - name: Branch
        host_release: 2016
        host_edition: datacenter
        host_count: 2
        shared_storage: {s2d: yes}
        witness: {share: device}
    workloads:
      - {name: APP, site: Branch, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Branch: none}
    verdicts: {usb-share of witness of Branch: not-supported}
    findings: [two-nodes-without-witness of Branch]

- name: On 2025 a device must be able to sign, or it drops out as a witness.
  covers: [smb-signing-required-from-2025]
  design: |
    sites:
      - name: Branch
        host_release: 2025
        host_edition: datacenter
        host_count: 2
        shared_storage: {s2d: yes}
        witness: {share: device}
        existing: {witness_device: yes}
    workloads:
      - {name: APP, site: Branch, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Branch: usb-share}
    findings: [device-must-sign of Branch]
    severities:
      device-must-sign of Branch: warning

- name: A cluster over two domains on 2016 has no computer object that a share would know; from 2019 on a local account helps.
  covers: [share-in-the-same-forest-before-2019, share-with-a-local-account-from-2019]
  design: |
    sites:
      - name: Old
        host_release: 2016
        host_edition: datacenter
        host_count: 2
        host_trust: trusted
        shared_storage: {s2d: yes}
      - name: New
        host_release: 2019
        host_edition: datacenter
        host_count: 2
        host_trust: trusted
        shared_storage: {s2d: yes}
    workloads:
      - {name: A, site: Old, product: other, survive: {host: yes}}
      - {name: B, site: New, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Old: none, witness of New: file-share}
    verdicts: {file-share of witness of Old: not-supported, file-share of witness of New: recommended}
    findings: [two-nodes-without-witness of Old]
    tasks: [use-a-local-account of New]

- name: In a workgroup cluster Microsoft's texts disagree on a file share; it is taken for want of anything else, to be confirmed.
  covers:
    - no-share-for-a-workgroup-cluster
    - witnesses-of-a-workgroup-cluster
    - local-account-share-for-a-workgroup-cluster
    - other-witness-for-a-workgroup-cluster
  design: |
    sites:
      - name: Main
        host_release: 2025
        host_edition: datacenter
        host_count: 2
        host_trust: workgroup
        shared_storage: {s2d: yes}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: yes}}
  expect:
    decisions: {platform of Main: host-cluster, witness of Main: file-share}
    verdicts: {file-share of witness of Main: discouraged}
    reasons: {file-share of witness of Main: [no-share-for-a-workgroup-cluster, other-witness-for-a-workgroup-cluster]}
    findings: [workgroup-file-share of Main, workgroup-witness of Main]
    tasks: [use-a-local-account of Main]
    conflicts:
      - witnesses-of-a-workgroup-cluster over no-share-for-a-workgroup-cluster of Main by edition
      - local-account-share-for-a-workgroup-cluster over no-share-for-a-workgroup-cluster of Main by edition
    severities:
      workgroup-file-share of Main: warning
      workgroup-witness of Main: info

- name: A workgroup cluster on a SAN takes the disk that every text allows; a share is discouraged.
  covers: [disk-witness-where-all-nodes-see-it, other-witness-for-a-workgroup-cluster]
  design: |
    sites:
      - name: Main
        host_release: 2025
        host_count: 2
        host_trust: workgroup
        shared_storage: {fc-san: yes}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Main: disk}
    verdicts: {disk of witness of Main: recommended, file-share of witness of Main: discouraged}
    findings: [workgroup-witness of Main]
    absent_findings: [workgroup-file-share of Main]

- name: A cluster of one domain is not concerned by what the pages say of workgroups.
  covers: [file-share-witness-beside-other-servers]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_edition: datacenter, host_count: 2, shared_storage: {s2d: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Main: file-share}
    verdicts: {file-share of witness of Main: recommended}
    absent_findings: [workgroup-witness of Main, workgroup-file-share of Main]
    absent_conflicts:
      - witnesses-of-a-workgroup-cluster with no-share-for-a-workgroup-cluster of Main
      - local-account-share-for-a-workgroup-cluster with no-share-for-a-workgroup-cluster of Main

- name: Not knowing whether Azure can be reached leaves the cloud open beside a file share that would do.
  covers: [cloud-witness-needs-https]
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_edition: datacenter
        host_count: 2
        shared_storage: {s2d: yes}
        witness: {azure: unknown}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: yes}}
  expect:
    decisions: {witness of Main: unknown}
    provisional: {witness of Main: file-share}
    verdicts: {cloud of witness of Main: not-applicable..recommended}
    open_questions: [witness.azure of Main]

- name: Where access keys are forbidden, a cloud witness needs hosts of 2025.
  covers: [cloud-witness-by-key-before-2025, cloud-witness-by-identity-from-2025]
  design: |
    sites:
      - {name: Before, host_release: 2022, host_count: 2, shared_storage: {smb3: yes}, witness: {azure: keyless}}
      - {name: From, host_release: 2025, host_count: 2, shared_storage: {smb3: yes}, witness: {azure: keyless}}
    workloads:
      - {name: A, site: Before, product: other}
      - {name: B, site: From, product: other}
  expect:
    decisions: {witness of Before: file-share, witness of From: cloud}
    verdicts: {cloud of witness of Before: not-supported}
    tasks: [set-cloud-witness-by-identity of From]
    absent_tasks: [set-cloud-witness of From]

- name: Up to 2012 a witness is set with the older parameters.
  covers: [witness-parameters-before-2012r2]
  design: |
    sites:
      - {name: Disk, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}, wishes: {witness: disk}}
      - {name: Share, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}, wishes: {witness: file-share}}
      - {name: Later, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}, wishes: {witness: disk}}
    workloads:
      - {name: APP1, site: Disk, product: other, survive: {host: yes}}
      - {name: APP2, site: Share, product: other, survive: {host: yes}}
      - {name: APP3, site: Later, product: other, survive: {host: yes}}
  expect:
    tasks: [set-disk-witness-by-older-name of Disk, set-file-share-witness-by-older-name of Share, set-disk-witness of Later]
    absent_tasks: [set-disk-witness-by-older-name of Later, set-file-share-witness-by-older-name of Disk]

- name: Two hosts that have to run on with the line down keep their witness at the site; three need not.
  covers: [isolated-site-keeps-only-its-own-votes]
  design: |
    sites:
      - {name: Two, host_release: 2025, host_edition: datacenter, host_count: 2, shared_storage: {s2d: yes}, witness: {azure: yes}}
      - {name: Three, host_release: 2025, host_edition: datacenter, host_count: 3, shared_storage: {s2d: yes}, witness: {azure: yes}}
      - {name: Far, host_release: 2025, host_edition: datacenter, host_count: 2, shared_storage: {s2d: yes}, witness: {share: other-site}}
    workloads:
      - {name: ONE, site: Two, product: other, survive: {isolation: yes}}
      - {name: TWO, site: Three, product: other, survive: {isolation: yes}}
      - {name: THREE, site: Far, product: other, survive: {isolation: yes}}
  expect:
    decisions: {witness of Two: file-share, witness of Three: cloud, witness of Far: file-share}
    verdicts:
      cloud of witness of Two: discouraged
      file-share of witness of Far: discouraged
    tasks: [keep-the-witness-at-the-site of Two]
    absent_tasks: [keep-the-witness-at-the-site of Far]
