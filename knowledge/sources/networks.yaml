# Sources on the networks of hosts.

- id: azure-local-host-networks
  title: Host network requirements for Azure Local
  url: https://learn.microsoft.com/azure/azure-local/concepts/host-network-requirements
  edition: "2025-08-25"
  read_on: 2026-12-25
  note: Written for Azure Local; the Windows Server page on creating a virtual switch refers to it for SET and RDMA.

- id: network-atc
  title: Deploy host networking with Network ATC
  url: https://learn.microsoft.com/windows-server/networking/network-atc/network-atc
  edition: "2025-07-18"
  read_on: 2026-11-22

- id: deploy-s2d
  title: Deploy Storage Spaces Direct on Windows Server
  url: https://learn.microsoft.com/windows-server/storage/storage-spaces/deploy-storage-spaces-direct
  edition: "2025-03-18"
  read_on: 2026-11-22

- id: bpa-more-than-one-adapter
  title: "Best Practices Analyzer for Hyper-V: More than one network adapter should be available"
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-analyzer/more-than-one-network-adapter-should-be-available
  edition: "2016-08-16"
  read_on: 2026-11-22

- id: live-migration-networks-2008r2
  title: "Hyper-V: Live Migration Network Configuration Guide"
  url: https://technet.microsoft.com/library/ff428137(WS.10).aspx
  edition: "2010"
  read_on: 2026-11-22
  note: The year is estimated from its content.

- id: jumbo-frames-live-migration
  title: Jumbo frame settings and slow or failing live migrations over SMB Direct
  publisher: Didier Van Hoye (Working Hard In IT)
  url: https://blog.workinghardinit.work/tag/jumbo-frames/
  edition: "2015"
  read_on: 2026-11-22
  note: Not by Microsoft; the year is estimated from its content.

- id: lbfo-switch-refused-2022
  title: Windows Server 2022 - multiple adapter team not working (issue 139)
  publisher: eryph project
  url: https://github.com/eryph-org/eryph/issues/139
  edition: "2024-02-12"
  read_on: 2026-11-22
  note: Not by Microsoft; it quotes messages of Windows Server 2022.

- id: lbfo-switch-refused-2025
  title: Windows Server 2025 - AllowNetLbfoTeams deprecated (issue 302)
  publisher: eryph project
  url: https://github.com/eryph-org/eryph/issues/302
  edition: "2025-01-16"
  read_on: 2026-11-22
  note: Not by Microsoft; it quotes messages of Windows Server 2025.

- id: azure-local-storage-converged
  title: Two-node storage switched, fully converged network reference pattern
  url: https://learn.microsoft.com/azure/azure-local/plan/two-node-switched-converged
  edition: "2024-03-14"
  read_on: 2026-12-19
  note: Written for Azure Local, formerly Azure Stack HCI.

- id: azure-local-network-design
  title: Network considerations for cloud deployments of Azure Local
  url: https://learn.microsoft.com/azure/azure-local/plan/cloud-deployment-network-considerations
  edition: "2026-06-10"
  read_on: 2026-12-22
  note: Written for Azure Local, formerly Azure Stack HCI.

- id: azure-local-san-networks
  title: Host network requirements for Azure Local disaggregated deployments
  url: https://learn.microsoft.com/azure/azure-local/concepts/host-network-requirements-disaggregated
  edition: "2026"
  read_on: 2026-12-19
  note: Written for Azure Local on a Fibre Channel SAN; the year is estimated from its content.

- id: set-vmnetworkadapterteammapping
  title: Set-VMNetworkAdapterTeamMapping
  url: https://learn.microsoft.com/powershell/module/hyper-v/set-vmnetworkadapterteammapping
  edition: "2025"
  read_on: 2026-12-19
  note: The year is that of the release whose module the page describes.

- id: azure-local-storage-switchless
  title: Two-node storage switchless, two switches network reference pattern
  url: https://learn.microsoft.com/azure/azure-local/plan/two-node-switchless-two-switches
  edition: "2026-04-05"
  read_on: 2026-12-22
  note: Written for Azure Local, formerly Azure Stack HCI.

- id: source-page
  title: Hyper-V 高可用性オプション
  publisher: マイクロソフト系技術情報 Wiki (Open棟梁 Project, OSSコンソーシアム .NET開発基盤部会)
  url: https://techinfoofmicrosofttech.osscons.jp/index.php?Hyper-V%20%E9%AB%98%E5%8F%AF%E7%94%A8%E6%80%A7%E3%82%AA%E3%83%97%E3%82%B7%E3%83%A7%E3%83%B3
  edition: "2012"
  read_on: 2026-11-22

- id: removed-and-deprecated-features
  title: Features removed or no longer developed in Windows Server
  url: https://learn.microsoft.com/windows-server/get-started/removed-deprecated-features-windows-server
  edition: "2025-09-24"
  read_on: 2026-12-22

- id: clustering-requirements
  title: Failover clustering hardware requirements and storage options
  url: https://learn.microsoft.com/windows-server/failover-clustering/clustering-requirements
  edition: "2025-07-18"
  read_on: 2026-12-22

- id: hyper-v-network-recommendations
  title: Network recommendations for a Hyper-V cluster
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/failover-cluster-network-recommendations
  edition: "2025-10-27"
  text_since: "2013"
  read_on: 2026-12-22
  note: The page of 2013 for Windows Server 2012, published again under a younger date.

- id: plan-hyper-v-networking
  title: Plan for Hyper-V networking in Windows Server
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/plan/plan-hyper-v-networking-in-windows-server
  edition: "2016-10-04"
  read_on: 2026-12-25

- id: teaming-guides-2012
  title: NIC Teaming User Guides for Windows Server 2012 Products Now Available in TechNet Gallery
  url: https://learn.microsoft.com/archive/blogs/wsnetdoc/nic-teaming-user-guides-for-windows-server-2012-products-now-available-in-technet-gallery
  edition: "2014"
  read_on: 2026-12-25
  note: The year is estimated from its content.

- id: protected-networks-blog
  title: Protected Networks in Windows Server 2012 R2
  publisher: Microsoft (Ben Armstrong's blog)
  url: https://blogs.msdn.microsoft.com/virtual_pc_guy/2014/03/11/protected-networks-in-windows-server-2012-r2/
  edition: "2014-03-11"
  read_on: 2026-12-25

- id: iscsi-connectivity-troubleshooting
  title: iSCSI storage connectivity troubleshooting guidance
  url: https://learn.microsoft.com/troubleshoot/windows-server/backup-and-storage/iscsi-storage-connectivity-troubleshooting
  edition: "2025-12-10"
  read_on: 2026-12-25

- id: requirements-2008r2
  title: Understanding Requirements for Failover Clusters
  url: https://go.microsoft.com/fwlink/p/?LinkId=204301
  edition: "2009"
  read_on: 2026-11-22
  note: Text for Windows Server 2008 R2, of which the part on network adapters was read; it bears no date, the year is that of the release.

- id: csv-preferred-network-2008r2
  title: Designating a Preferred Network for Cluster Shared Volumes Communication
  url: https://technet.microsoft.com/library/ff182335(WS.10).aspx
  edition: "2010-01-21"
  read_on: 2026-11-22

- id: networks-autometric
  title: "Network common properties: AutoMetric"
  url: https://learn.microsoft.com/previous-versions/windows/desktop/mscs/networks-autometric
  edition: "2018"
  read_on: 2026-11-22
  note: The page bears no date of its own.

- id: migration-network-order
  title: "Virtual Machine private properties: MigrationNetworkOrder"
  url: https://learn.microsoft.com/previous-versions/windows/desktop/mscs/virtual-machines-migrationnetworkorder
  edition: "2018"
  read_on: 2026-11-22
  note: The page bears no date of its own.

- id: live-migration-networks-2009
  title: Live Migration, Cluster Shared Volumes & Networks
  publisher: Microsoft (Giorgio Marchetti's blog)
  url: https://blogs.technet.microsoft.com/gmarchetti/2009/10/01/live-migration-cluster-shared-volumes-networks/
  edition: "2009-10-01"
  read_on: 2026-11-22
  note: The title is descriptive.

- id: smb-multichannel-cluster
  title: Simplified SMB Multichannel and Multi-NIC Cluster Networks
  url: https://learn.microsoft.com/windows-server/failover-clustering/smb-multichannel
  edition: "2025-01-24"
  read_on: 2026-12-22

- id: nic-teaming
  title: NIC Teaming
  url: https://learn.microsoft.com/windows-server/networking/technologies/nic-teaming/nic-teaming
  edition: "2018-09-10"
  read_on: 2026-11-22

- id: teaming-user-guide-2016
  title: User Guide for NIC Teaming (LBFO), with Switch Embedded Teaming
  url: https://gallery.technet.microsoft.com/Windows-Server-2016-839cb607
  edition: "2016-05-20"
  read_on: 2026-11-22
  note: A guide to the technical preview of Windows Server 2016, read as a copy; the gallery itself is closed.

- id: switch-embedded-teaming
  title: Remote Direct Memory Access (RDMA) and Switch Embedded Teaming (SET)
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v-virtual-switch/rdma-and-switch-embedded-teaming
  edition: "2016"
  read_on: 2026-11-22
  note: Text for Windows Server 2016; the page bears no date of its own, and Microsoft has withdrawn it since.

- id: convert-lbfo-to-set
  title: Convert-LBFO2SET
  url: https://github.com/microsoft/Convert-LBFO2SET
  edition: "2022-08-29"
  read_on: 2026-11-22
  note: The read-me of the tool; the date is that of its last release.

- id: hyper-v-vlans
  title: Configure virtual local area networks for Hyper-V
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/deploy/configure-virtual-local-area-networks-for-hyper-v
  edition: "2025-08-18"
  read_on: 2026-12-22

- id: teaming-support-policy
  title: Microsoft support policy for NIC Teaming with Hyper-V
  url: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/support-policy-nic-teaming
  edition: "2021-09-24"
  read_on: 2026-11-22
  note: KB 968703; it speaks of teaming by hardware vendors.

- id: bpa-reserve-external-network
  title: "Best Practices Analyzer for Hyper-V: Reserve one or more external virtual networks for exclusive use by virtual machines"
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-analyzer/reserve-one-or-more-external-virtual-networks-exclusive-for-virtual-machine
  edition: "2016-08-16"
  read_on: 2026-11-22

- id: bpa-one-team-interface
  title: "Best Practices Analyzer for Hyper-V: A team bound to a virtual switch should only have one exposed team interface"
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-analyzer/a-team-bound-to-a-virtual-switch-should-only-have-one-exposed-team-interface
  edition: "2016-08-16"
  read_on: 2026-11-22

- id: bpa-live-migration-speed
  title: "Best Practices Analyzer for Hyper-V: All networks for live migration traffic should have a link speed of at least 1 Gbps"
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-analyzer/all-networks-for-live-migration-traffic-should-have-a-link-speed-of-at-least-1-g
  edition: "2016-08-16"
  read_on: 2026-11-22

- id: iscsi-teaming-altaro
  title: Teaming and MPIO for Storage in Hyper-V 2012
  publisher: Altaro
  url: https://www.altaro.com/hyper-v/teaming-and-mpio-for-storage-in-hyper-v-2012/
  edition: "2013"
  read_on: 2026-11-22
  note: Not by Microsoft; the page bears no date, the year is estimated from its content.

- id: guest-mpio-jp
  title: 仮想マシンでの MPIO のサポートに関して
  publisher: Microsoft Japan Windows Technology Support Blog
  url: https://jpwinsup.github.io/blog/
  edition: "2023-05-25"
  read_on: 2026-11-22
  note: The article of 25 May 2023 on MPIO in virtual machines; the title is descriptive, the address is that of the blog.

- id: new-vmswitch
  title: New-VMSwitch
  url: https://learn.microsoft.com/powershell/module/hyper-v/new-vmswitch
  edition: "2016-12-20"
  read_on: 2026-11-22
  note: The parameters of Windows Server 2025 were read; the cmdlet is in the reference of Windows Server 2012 too.

- id: enable-msdsmautomaticclaim
  title: Enable-MSDSMAutomaticClaim
  url: https://learn.microsoft.com/powershell/module/mpio/enable-msdsmautomaticclaim
  edition: "2016-12-27"
  read_on: 2026-11-22
  note: The reference of Windows Server 2022 was read; the cmdlet is in that of Windows Server 2012 too.

- id: connect-iscsitarget
  title: Connect-IscsiTarget
  url: https://learn.microsoft.com/powershell/module/iscsi/connect-iscsitarget
  edition: "2016"
  read_on: 2026-11-22
  note: The parameters of Windows Server 2025 were read, without a date; the cmdlet is in the reference of Windows Server 2012 too.

- id: set-vmnetworkadapter
  title: Set-VMNetworkAdapter
  url: https://learn.microsoft.com/powershell/module/hyper-v/set-vmnetworkadapter
  edition: "2016-12-20"
  read_on: 2026-12-22
  covers: "2025"
  note: The reference of Windows Server 2025 was read.

- id: teaming-blog
  title: Teaming in Azure Stack HCI
  publisher: Microsoft (Networking blog)
  url: https://techcommunity.microsoft.com/t5/networking-blog/teaming-in-azure-stack-hci/ba-p/1070642
  edition: "2020"
  read_on: 2026-12-25
  note: Compares the two kinds of teaming of Windows Server. The opening was read, partly in a copy; the year is an estimate.

- id: set-vmswitchteam
  title: Set-VMSwitchTeam
  url: https://learn.microsoft.com/powershell/module/hyper-v/set-vmswitchteam
  edition: "2016-12-20"
  read_on: 2026-12-25
  note: The reference of Windows Server 2022 was read.

- id: mpio-path-troubleshooting
  title: Windows Server Multipath I/O (MPIO) troubleshooting guidance
  url: https://learn.microsoft.com/troubleshoot/windows-server/backup-and-storage/windows-server-mpio-troubleshooting
  edition: "2025-12-12"
  read_on: 2026-12-25

- id: mpio-support-2008
  title: Support for Multipath I/O
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2008-r2-and-2008/cc771719(v=ws.10)
  edition: "2008"
  read_on: 2026-12-25
  note: Bears no date; the year is that of the release.

- id: guest-mpio-pass-through
  title: Virtual machine LUNs disappear after you configure them as MPIO devices
  url: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/vm-dda-luns-disappear-after-mpio-config
  edition: "2022-03-04"
  read_on: 2026-12-25

- id: lbfo-vmq-event-106
  title: Event ID 106 when a Hyper-V virtual switch is bound to an LBFO team
  url: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/event-id-106-hyper-v-virtual-switch-bound-lbfo-team
  edition: "2021-09-24"
  read_on: 2026-12-25

- id: create-virtual-switch
  title: Create and configure a virtual switch with Hyper-V
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/get-started/create-a-virtual-switch-for-hyper-v-virtual-machines
  edition: "2025-01-29"
  read_on: 2026-12-25
