# Sources on guest clusters, load balancing, monitoring and devices of guests.

- id: vm-affinity-rules
  title: Create machine and site affinity rules for VMs
  url: https://learn.microsoft.com/azure/azure-local/manage/vm-affinity
  edition: "2025-10-10"
  read_on: 2026-12-22
  note: Text for Azure Local, formerly Azure Stack HCI; the cmdlets are those of Windows Server 2022.

- id: bpa-fewer-fibre-channel-paths
  title: "Best Practices Analyzer for Hyper-V: Avoid enabling virtual machines configured with virtual Fibre Channel adapters to allow live migrations when there are fewer paths to Fibre Channel logical units (LUNs) on the destination than on the source"
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-analyzer/avoid-enabling-virtual-machines-configured-with-virtual-fibre-channel-adapters
  edition: "2016-08-16"
  read_on: 2026-12-25
  note: Text of a rule of the Best Practices Analyzer for Windows Server 2016.

- id: generic-services-and-applications
  title: Understanding Generic Services and Applications that Can Be Configured in a Failover Cluster
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2008-r2-and-2008/cc753938(v=ws.10)
  edition: "2008"
  read_on: 2026-11-23
  note: Help of Windows Server 2008; only the opening was read, and it bears no date of its own.

- id: generic-application-resource-2003
  title: Generic Application resource type
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2003/cc782775(v=ws.10)
  edition: "2003"
  read_on: 2026-12-25
  note: Text of Windows Server 2003, without a date of its own.

- id: add-clustergenericscriptrole
  title: Add-ClusterGenericScriptRole
  url: https://learn.microsoft.com/powershell/module/failoverclusters/add-clustergenericscriptrole
  edition: "2025"
  read_on: 2026-11-23

- id: planning-disks-2008r2
  title: Planning for Disks and Storage
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2008-r2-and-2008/dd183729(v=ws.10)
  edition: "2009"
  read_on: 2026-11-23
  note: Text for Windows Server 2008 and 2008 R2, without a date of its own; the sentence on exclusive access was read in a quotation.

- id: learn-select-ha-options
  title: "Microsoft Learn training: Select high-availability options for Hyper-V"
  url: https://learn.microsoft.com/training/modules/implement-high-availability-of-windows-server-vms/2-select-high-availability-options-hyper-v
  edition: "2021-10-20"
  read_on: 2026-11-22

- id: learn-nlb-for-vms
  title: "Microsoft Learn training: Consider network load balancing for Hyper-V VMs"
  url: https://learn.microsoft.com/training/modules/implement-high-availability-of-windows-server-vms/3-consider-network-load-balancing-hyper-v-vms
  edition: "2021-02-02"
  read_on: 2026-11-22

- id: learn-shared-vhds-and-vhd-sets
  title: "Microsoft Learn training: Define shared VHDs and VHD Sets"
  url: https://learn.microsoft.com/training/modules/configure-manage-hyper-v-virtual-machines/7-define-shared-vhds-vhd-sets
  edition: "2021-01-26"
  read_on: 2026-11-22

- id: using-guest-clustering
  title: Using Guest Clustering for High Availability
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2012-r2-and-2012/dn440540(v=ws.11)
  edition: "2013"
  read_on: 2026-12-25
  note: Text for Windows Server 2012 and 2012 R2; it bears no date, the year is that of the release.

- id: create-vhd-set
  title: Create Hyper-V VHD Set files
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/manage/create-vhdset-file
  edition: "2017-01-26"
  read_on: 2026-12-22
  covers: "2025"

- id: whats-new-hyper-v-2016
  title: What's new in Hyper-V on Windows Server
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/what-s-new-in-hyper-v-on-windows
  edition: "2017-09-21"
  read_on: 2026-11-22

- id: vhd-sharing-overview
  title: Virtual Hard Disk Sharing Overview
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2012-r2-and-2012/dn281956(v=ws.11)
  edition: "2013"
  read_on: 2026-11-22
  note: text for Windows Server 2012 R2; the text bears no date, the year is that of the release

- id: set-vmharddiskdrive
  title: Set-VMHardDiskDrive
  url: https://learn.microsoft.com/powershell/module/hyper-v/set-vmharddiskdrive
  edition: "2016-12-20"
  read_on: 2026-12-22
  covers: "2025"
  note: The reference of Windows Server 2025 was read.

- id: virtual-fibre-channel
  title: Hyper-V Virtual Fibre Channel
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/plan/virtual-fibre-channel-for-hyper-v
  edition: "2024-04-12"
  read_on: 2026-12-22
  covers: "2025"

- id: virtual-fibre-channel-2012
  title: Hyper-V Virtual Fibre Channel Overview (Windows Server 2012)
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2012-r2-and-2012/hh831413(v=ws.11)
  edition: "2014"
  read_on: 2026-11-23
  note: Read in a copy of the documentation sources; the text bears no date, the year is that of the products it names.

- id: virtual-san-blog-jp
  title: Hyper-V 環境にて仮想 SAN を利用する場合の設計の留意点
  publisher: 日本マイクロソフト Windows サポートチーム
  url: https://jpwinsup.github.io/blog/2019/03/01/Hyper-V/vSAN
  edition: "2019-03-01"
  read_on: 2026-11-22

- id: cluster-affinity
  title: Cluster affinity
  url: https://learn.microsoft.com/windows-server/failover-clustering/cluster-affinity
  edition: "2021-10-20"
  read_on: 2026-11-22

- id: new-clusteraffinityrule
  title: New-ClusterAffinityRule
  url: https://learn.microsoft.com/powershell/module/failoverclusters/new-clusteraffinityrule
  edition: "2023-07-27"
  read_on: 2026-11-22
  covers: "2025"
  note: present in the module reference for Windows Server 2022 and 2025, absent from the one for 2019

- id: s2d-in-virtual-machines
  title: Using Storage Spaces Direct in guest virtual machine clusters
  url: https://learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-direct-in-vm
  edition: "2024-11-25"
  read_on: 2026-12-22

- id: guest-clustering-blog-2010
  title: Virtualization - guest failover clustering with Hyper-V
  publisher: Microsoft (TechNet blog)
  url: http://blogs.technet.com/b/schadinio/archive/2010/08/02/virtualization-guest-failover-clustering-with-hyper-v.aspx
  edition: "2010-08-02"
  read_on: 2026-11-22
  note: only an excerpt was read

- id: network-load-balancing
  title: Network Load Balancing
  url: https://learn.microsoft.com/windows-server/networking/technologies/network-load-balancing
  edition: "2018-09-13"
  read_on: 2026-11-22

- id: sql-cluster-anti-affinity
  title: Pacemaker for availability groups and failover cluster instances on Linux
  url: https://learn.microsoft.com/sql/linux/sql-server-linux-pacemaker-basics
  edition: "2022-12-29"
  read_on: 2026-11-22
  note: written for Linux; it states that the same rules hold for virtual machines with Windows

- id: sql-linux-availability-groups
  title: High availability and data protection for availability group configurations
  url: https://learn.microsoft.com/sql/linux/sql-server-linux-availability-group-ha
  edition: "2024-07-15"
  read_on: 2026-12-30

- id: sql-linux-group-failover
  title: Operate HA availability group for SQL Server on Linux
  url: https://learn.microsoft.com/sql/linux/sql-server-linux-availability-group-failover-ha
  edition: "2017-07-20"
  read_on: 2026-12-31

- id: quick-migration-2008r2
  title: "Virtual Machine <Resource Name> Properties: Settings Tab"
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2008-R2-and-2008/dd834728(v=ws.11)
  edition: "2009"
  read_on: 2026-12-25
  note: Help of Windows Server 2008 R2; the page bears no date of its own.

- id: cluster-vm-monitoring
  title: Add-ClusterVMMonitoredItem
  url: https://learn.microsoft.com/powershell/module/failoverclusters/add-clustervmmonitoreditem
  edition: "2022-11-22"
  read_on: 2026-12-22
  covers: "2025"
  note: The reference of Windows Server 2025 was read.

- id: vm-monitoring-2012
  title: "Introducing Windows Server 2012: Continuous availability, Virtual machine monitoring"
  publisher: Microsoft Press (book, read in a mirror)
  url: https://guides.wmlcloud.com/technology/windows-server-2012---continuous-availability-(part-4)---failover-clustering-enhancements---virtual-machine-monitoring-.aspx
  edition: "2012"
  read_on: 2026-12-25
  note: An excerpt of Microsoft Press's book, read in a mirror that is not Microsoft's. No manual page with these conditions was found.

- id: gpu-partitioning
  title: Partition and share GPUs with virtual machines on Hyper-V
  publisher: Microsoft
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/gpu-partitioning
  edition: "2024-10-25"
  read_on: 2026-12-22
  covers: "2025"

- id: gpus-with-clustered-machines
  title: Use GPUs with Clustered VMs through Direct Device Assignment
  publisher: Microsoft (Windows OS Platform Blog)
  url: https://techcommunity.microsoft.com/t5/windows-os-platform-blog/use-gpus-with-clustered-vms-through-direct-device-assignment/ba-p/4172009
  edition: "2024-06"
  read_on: 2026-12-22
  covers: "2025"
  note: The beginning of the text was read.

- id: plan-device-assignment
  title: Plan for Deploying Devices using Discrete Device Assignment
  publisher: Microsoft
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/plan/plan-for-deploying-devices-using-discrete-device-assignment
  edition: "2019-08-21"
  read_on: 2026-12-25

- id: nlb-operation-modes
  title: Configure network infrastructure to support the NLB operation mode
  url: https://learn.microsoft.com/troubleshoot/windows-server/networking/configure-network-to-support-nlb-operation-mode
  edition: "2023-02-02"
  read_on: 2026-11-23

- id: nlb-on-virtual-machines
  title: Deploying Network Load Balancing (NLB) and Virtual Machines on Windows Server 2008 R2
  publisher: Microsoft (Failover Clustering blog)
  url: https://techcommunity.microsoft.com/blog/failoverclustering/deploying-network-load-balancing-nlb-and-virtual-machines-on-windows-server-2008/371631
  edition: "2010-07-01"
  read_on: 2026-11-23
  note: Only its opening was read.

- id: nlb-does-not-detect-problems
  title: The load balancing service does not detect program or service problems
  url: http://support.microsoft.com/?kbid=234151
  edition: "2007-12-05"
  read_on: 2026-11-23
  note: Text for Windows NT to Windows Server 2003.

- id: nlb-questions-2003
  title: Network Load Balancing and other clustering technologies (frequently asked questions)
  url: https://technet.microsoft.com/library/cc776332(WS.10)
  edition: "2005"
  read_on: 2026-11-22
  note: Text for Windows Server 2003 with SP1.

- id: how-nlb-works-2003
  title: How Network Load Balancing works
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2003/cc738894(v=ws.10)
  edition: "2005"
  read_on: 2026-11-23
  note: Text for Windows Server 2003; only its opening was read.

- id: add-nlbclusterportrule
  title: Add-NlbClusterPortRule
  url: https://learn.microsoft.com/powershell/module/networkloadbalancingclusters/add-nlbclusterportrule
  edition: "2016-12-27"
  read_on: 2026-12-25

- id: nlb-after-live-migration
  title: Windows NLB Nodes Misconfigured after Simultaneous Live Migration on Windows Server 2012 (R2)
  publisher: Didier Van Hoye (Working Hard In IT)
  url: https://blog.workinghardinit.work/2014/03/24/windows-nlb-nodes-misconfigured-after-simultaneous-live-migration-on-windows-server-2012-r2/
  edition: "2014-03-24"
  read_on: 2026-11-23

- id: software-load-balancing
  title: What is Software Load Balancer (SLB) for SDN?
  url: https://learn.microsoft.com/azure/azure-local/concepts/software-load-balancer
  edition: "2024-10-25"
  read_on: 2026-12-25
  note: Applies to Windows Server 2016 to 2022 as well as to Azure Local.

- id: iis-hardware-load-balancer
  title: Achieving High Availability and Scalability - ARR and Hardware Load Balancer
  url: https://learn.microsoft.com/iis/extensions/configuring-application-request-routing-arr/achieving-high-availability-and-scalability-arr-and-hardware-load-balancer
  edition: "2008-11-13"
  read_on: 2027-01-02
  note: For IIS 7.0 and later. Its example is an F5 appliance in front of IIS servers that route requests.

- id: iis-http-load-balancing
  title: HTTP Load Balancing using Application Request Routing
  url: https://learn.microsoft.com/iis/extensions/configuring-application-request-routing-arr/http-load-balancing-using-application-request-routing
  edition: "2008-07-02"
  read_on: 2027-01-02
  note: For IIS 7.0 and later.

- id: usb-in-virtual-machines
  title: YubiKey USB device doesn't appear in a Hyper-V virtual machine
  url: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/usb-device-hyper-v-virtual-machine
  edition: "2025-08-18"
  read_on: 2026-12-25

- id: understanding-quorum-2018
  title: Understanding Quorum in Storage Spaces Direct
  url: https://learn.microsoft.com/windows-server/storage/storage-spaces/understand-quorum
  edition: "2018-02-23"
  read_on: 2026-11-22
  note: An older edition of the page "Understanding cluster and pool quorum".

- id: checkheartbeat-property
  title: CheckHeartbeat, a property of clustered virtual machines
  url: https://learn.microsoft.com/previous-versions/windows/desktop/mscs/virtual-machines-checkheartbeat
  edition: "2009"
  read_on: 2026-11-22
  note: Bears no date of its own; names Windows Server 2008 R2 as the oldest release.

- id: heartbeat-blog-2011
  title: What does "Enable heartbeat monitoring for the virtual machine" do?
  url: https://blogs.msdn.microsoft.com/robertvi/2011/01/11/what-does-enable-heartbeat-monitoring-for-the-virtual-machine-do/
  edition: "2011-01-11"
  read_on: 2026-11-22

- id: deploy-shared-virtual-disk
  title: Deploy a Guest Cluster Using a Shared Virtual Hard Disk
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2012-r2-and-2012/dn265980(v=ws.11)
  edition: "2013"
  read_on: 2026-12-25
  note: Text for Windows Server 2012 R2; it bears no date, the year is that of the release.

- id: add-vmharddiskdrive
  title: Add-VMHardDiskDrive
  url: https://learn.microsoft.com/powershell/module/hyper-v/add-vmharddiskdrive
  edition: "2016-12-20"
  read_on: 2026-12-25

- id: add-clustergrouptoaffinityrule
  title: Add-ClusterGroupToAffinityRule
  url: https://learn.microsoft.com/powershell/module/failoverclusters/add-clustergrouptoaffinityrule
  edition: "2021-08-31"
  read_on: 2026-12-25

- id: set-clusteraffinityrule
  title: Set-ClusterAffinityRule
  url: https://learn.microsoft.com/powershell/module/failoverclusters/set-clusteraffinityrule
  edition: "2021-08-31"
  read_on: 2026-12-25

- id: stop-nlbclusternode
  title: Stop-NlbClusterNode
  url: https://learn.microsoft.com/powershell/module/networkloadbalancingclusters/stop-nlbclusternode
  edition: "2016-12-27"
  read_on: 2026-12-25

- id: set-nlbclusterportrule
  title: Set-NlbClusterPortRule
  url: https://learn.microsoft.com/powershell/module/networkloadbalancingclusters/set-nlbclusterportrule
  edition: "2016-12-27"
  read_on: 2026-12-25

- id: cluster-vm-monitoring-2012
  title: Add-ClusterVMMonitoredItem (Windows Server 2012)
  url: https://learn.microsoft.com/powershell/module/failoverclusters/add-clustervmmonitoreditem?view=winserver2012-ps
  edition: "2012"
  read_on: 2026-12-25
  note: The oldest reference that has the cmdlet; it bears no date, the year is that of the release.

- id: gpus-in-clustered-machines
  title: Use GPUs with Discrete Device Assignment in clustered VMs
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/deploy/use-gpu-with-clustered-vm
  edition: "2026-01-30"
  read_on: 2026-12-25
  note: Read in a stored copy of the page.

- id: generic-roles-2012r2
  title: Configuring Generic Applications, Scripts, and Services
  url: https://learn.microsoft.com/previous-versions/orphan-topics/ws.11/dn268451(v=ws.11)
  edition: "2013-06-24"
  read_on: 2026-12-25

- id: failover-clusters-module
  title: FailoverClusters Module
  url: https://learn.microsoft.com/powershell/module/failoverclusters/
  edition: "2016-12-20"
  read_on: 2026-12-25

- id: guest-nodes-cannot-join
  title: Guest Cluster nodes in Hyper-V may not be able to create or join
  url: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/guest-cluster-nodes-in-hyper-v-not-create-or-join
  edition: "2020-09-10"
  read_on: 2026-12-26

- id: add-cluster-file-server-role
  title: Add-ClusterFileServerRole
  url: https://learn.microsoft.com/powershell/module/failoverclusters/add-clusterfileserverrole
  edition: "2022-11-22"
  read_on: 2026-12-28
