# Designs as their makers published them: the answers of an architect who said little, and what the
# maker built. ``built`` holds only what the publication itself says; ``differs`` names the record by
# which something else is proposed.
- name: two hosts of a branch, cabled from host to host
  published:
    by: Microsoft
    title: Two-node storage switchless, two switches deployment network reference pattern
    url: https://learn.microsoft.com/azure/azure-local/plan/two-node-switchless-two-switches
  design:
    schema: 1
    sites: [{name: Branch, host_release: "2025", host_count: 2, witness: {azure: "yes"}}]
    workloads: [{name: Applications, site: Branch, product: other, guest_system: "2022"}]
  built: {platform: host-cluster, host_storage: s2d, witness: cloud, adapters: 4}
- name: campus cluster
  published:
    by: Microsoft
    title: Create a Storage Spaces Direct campus cluster
    url: https://learn.microsoft.com/windows-server/failover-clustering/create-storage-spaces-direct-campus-cluster
  design:
    schema: 1
    sites: [{name: Campus, host_release: "2025", witness: {two_places: "yes"}, places: {round_trip: up-to-1}}]
    workloads: [{name: Applications, site: Campus, product: other, guest_system: "2022"}]
  built: {platform: host-cluster, host_storage: s2d, hosts: 4}
- name: hosts on an ONTAP system
  published:
    by: NetApp
    title: Deploying Microsoft Hyper-V on NetApp Storage
    url: https://docs.netapp.com/us-en/netapp-solutions/hyperv/hyperv-deploy.html
  design:
    schema: 1
    # whoever builds by this guide has the storage system
    sites: [{name: Main, host_release: "2022", shared_storage: {iscsi: "yes"}}]
    workloads: [{name: Applications, site: Main, product: other, guest_system: "2022"}]
  built: {platform: host-cluster, host_storage: iscsi, hosts: 2, witness: disk}
- name: certified nodes with Storage Spaces Direct
  published:
    by: Lenovo
    title: Microsoft Storage Spaces Direct (S2D) Deployment Guide (LP0064), March 2023
    url: https://lenovopress.lenovo.com/lp0064
  design:
    schema: 1
    sites: [{name: Main, host_release: "2022", host_count: 3}]
    workloads: [{name: Applications, site: Main, product: other, guest_system: "2022"}]
  built: {platform: host-cluster, host_storage: s2d}
- name: blade servers on an iSCSI SAN
  published:
    by: Dell
    title: Reference Architecture for Active System 800 with Microsoft Hyper-V, 2013
    url: https://cupdf.com/document/reference-architecture-for-an-active-system-800-reference-architecture-for-active.html
  design:
    schema: 1
    sites: [{name: Main, host_release: "2012"}]
    workloads: [{name: Applications, site: Main, product: other, guest_system: "2012"}]
  built: {platform: host-cluster, host_storage: iscsi}
- name: large servers on a Fibre Channel SAN
  published:
    by: IBM
    title: IBM System x Solution for Microsoft Hyper-V on X6 Reference Architecture, February 2014
    url: https://vdocuments.site/ibm-system-x-solution-for-microsoft-hyper-v.html
  design:
    schema: 1
    sites: [{name: Main, host_release: "2012R2"}]
    workloads: [{name: Applications, site: Main, product: other, guest_system: "2012R2"}]
  built: {platform: host-cluster, host_storage: fc-san}
  differs: {host_storage: fewer-kinds-of-equipment-first}
- name: cluster in one enclosure for a small firm
  published:
    by: Fujitsu
    title: PRIMERGY CX420 S1, two nodes that share the disks of their enclosure
    url: https://weekly-geekly.imtqy.com/articles/177657/index.html
  design:
    schema: 1
    sites: [{name: Office, host_release: "2012"}]
    workloads: [{name: Files, site: Office, product: file-server, guest_system: "2012"}]
  built: {platform: host-cluster, host_storage: shared-sas, hosts: 2}
  differs: {host_storage: sas-storage-for-two-hosts}
