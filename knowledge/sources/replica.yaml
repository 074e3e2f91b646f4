# Sources on Hyper-V Replica and other second copies.

- id: team-blog-test-failover
  title: "Types of failover operations in Hyper-V Replica, Part I: Test Failover"
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2012/20120725-types-of-failover-operations-in-hyper-v-replica-part-i-test-failover
  edition: "2012-07-25"
  read_on: 2026-11-23

- id: team-blog-replication-health
  title: Interpreting Replication Health, Part 1
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2012/20120615-interpreting-replication-health-part-1
  edition: "2012-06-15"
  read_on: 2026-11-23
  note: Written for the release candidate of Windows Server 2012; no younger text with these numbers was found.

- id: team-blog-address-injection
  title: Inject IP address into the Replica VM before it has failed over
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2012/20120528-inject-ip-address-into-the-vm-during-failover
  edition: "2012-05-28"
  read_on: 2026-11-23

- id: replica-planned-failover-jp
  title: Hyper-V レプリカ機能のフェールオーバーとレプリケーションの反転 (計画フェールオーバー編)
  publisher: Microsoft Japan Windows Technology Support Blog
  url: https://jpwinsup.github.io/blog/2017/02/24/Hyper-V/PlannedfailoverinHyper-VReplica/
  edition: "2017-02-24"
  read_on: 2026-11-23
  note: Only the opening was read.

- id: replica-unplanned-failover-jp
  title: Hyper-V レプリカ機能のフェールオーバーとレプリケーションの反転 (計画外フェールオーバー編)
  publisher: Microsoft Japan Windows Technology Support Blog
  url: https://jpwinsup.github.io/blog/2017/02/24/Hyper-V/UnplannedfailoverinHyper-VReplica
  edition: "2017-02-24"
  read_on: 2026-12-25
  note: Only the opening was read.

- id: learn-configure-replica
  title: Configure and implement Hyper-V Replica
  publisher: Microsoft (Microsoft Learn training)
  url: https://learn.microsoft.com/training/modules/implement-hyper-v-replica/4-configure-implement-hyper-v-replica
  edition: "2021"
  read_on: 2026-11-23
  note: The text bears no date of its own; the year is that of the module.

- id: replica-integration-services-rule
  title: "Best Practices Analyzer for Hyper-V: Integration services must be installed before primary or Replica virtual machines can use an alternate IP address after a failover"
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-analyzer/integration-services-must-be-installed-before-primary-or-replica-virtual-machine
  edition: "2016-08-16"
  read_on: 2026-12-25

- id: site-recovery-hyper-v-matrix
  title: Support matrix for disaster recovery of on-premises Hyper-V VMs to Azure
  url: https://learn.microsoft.com/azure/site-recovery/hyper-v-azure-support-matrix
  edition: "2026-05-05"
  read_on: 2026-12-25
  note: This edition and that of 2026-09-11 were read in forks of Microsoft's repository, and both allow data disks of 32 TB; the later one also allows 64 disks and hosts with Windows Server 2025. The newest edition read in the repository itself, of 2020, allows 16 data disks of 4 TB.

- id: site-recovery-hyper-v-questions
  title: Common questions - Hyper-V to Azure disaster recovery
  url: https://learn.microsoft.com/azure/site-recovery/hyper-v-azure-common-questions
  edition: "2024-12-27"
  read_on: 2026-11-23

- id: site-recovery-between-sites
  title: Deprecation of disaster recovery between customer-managed sites (with VMM) using Azure Site Recovery
  url: https://learn.microsoft.com/azure/site-recovery/site-to-site-deprecation
  edition: "2020-02-25"
  read_on: 2026-11-23

- id: availability-modes
  title: Availability modes for Always On availability groups
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/availability-modes-always-on-availability-groups
  edition: "2025"
  read_on: 2026-11-23
  note: The text names SQL Server 2025; the day of its edition was not noted.

- id: alter-availability-group
  title: ALTER AVAILABILITY GROUP (Transact-SQL)
  url: https://learn.microsoft.com/sql/t-sql/statements/alter-availability-group-transact-sql
  edition: "2017"
  read_on: 2026-11-23
  note: Only the section cited was read, in an edition that introduces SQL Server 2017; its day was not noted.

- id: msvm-replicationsettingdata
  title: Msvm_ReplicationSettingData class
  url: https://learn.microsoft.com/windows/win32/hyperv_v2/msvm-replicationsettingdata
  edition: "2018-05-31"
  read_on: 2026-11-22

- id: learn-plan-replica
  title: Plan for Hyper-V Replica
  publisher: Microsoft (Microsoft Learn training)
  url: https://learn.microsoft.com/training/modules/implement-hyper-v-replica/3-plan-for-hyper-v-replica
  edition: "2021-10-20"
  read_on: 2026-12-25

- id: replication-overview
  title: Hyper-V Replica overview
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/replication-overview
  edition: "2025-11-10"
  read_on: 2026-11-22

- id: fail-over-virtual-machine
  title: Fail over a replicated virtual machine with Hyper-V Replica
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/replication-failover
  edition: "2026-04-28"
  read_on: 2026-11-22

- id: replica-on-failover-cluster
  title: Enable Hyper-V Replica on a failover cluster
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/configure-replication-failover-cluster
  edition: "2026-04-28"
  read_on: 2026-11-22

- id: set-up-replica
  title: Set up Hyper-V Replica
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/manage/set-up-hyper-v-replica
  edition: "2025-01-16"
  read_on: 2026-11-22

- id: replica-trusted-domains-jp
  title: Hyper-V マネージャーで信頼関係のあるドメインへの Hyper-V レプリカの構築に失敗する事象 (0x80090303)
  publisher: Microsoft Japan Windows Technology Support Blog
  url: https://jpwinsup.github.io/blog/2025/11/04/Hyper-V/ConfigurationAndManagement/Fail-hyperv-replica-cross-domain-setup/
  edition: "2025-11-04"
  read_on: 2026-12-25
  note: The title is descriptive.

- id: team-blog-planned-failover
  title: "Types of failover operations in Hyper-V Replica, Part II: Planned Failover"
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2012/20120731-types-of-failover-operations-in-hyper-v-replica-part-ii-planned-failover
  edition: "2012-07-31"
  read_on: 2026-11-22

- id: team-blog-unplanned-failover
  title: "Types of failover operations in Hyper-V Replica, Part III: Unplanned Failover"
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2012/20120808-types-of-failover-operations-in-hyper-v-replica-part-iii-unplanned-failover
  edition: "2012-08-08"
  read_on: 2026-11-22

- id: team-blog-2012r2
  title: What's new in Hyper-V Replica in Windows Server 2012 R2
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2013/20131022-whats-new-in-hyper-v-replica-in-windows-server-2012-r2
  edition: "2013-10-22"
  read_on: 2026-11-22

- id: team-blog-broker
  title: Why is the "Hyper-V Replica Broker" required?
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2012/20120327-why-is-the-hyper-v-replica-broker-required
  edition: "2012-03-27"
  read_on: 2026-11-22

- id: team-blog-initial-replication
  title: Using an existing VM for initial replication in Hyper-V Replica
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2013/20130827-using-an-existing-vm-for-initial-replication-in-hyper-v-replica
  edition: "2013-08-27"
  read_on: 2026-11-22

- id: msvm-collectionreplicationservice
  title: Msvm_CollectionReplicationService class
  url: https://learn.microsoft.com/previous-versions/windows/desktop/clushyperv/msvm-collectionreplicationservice
  edition: "2018"
  read_on: 2026-11-22

- id: tune-heartbeat-thresholds
  title: "IaaS with SQL Server: Tuning Failover Cluster Network Thresholds"
  url: https://learn.microsoft.com/windows-server/troubleshoot/iaas-sql-failover-cluster
  edition: "2021-11-03"
  read_on: 2026-12-25

- id: same-subnet-threshold
  title: "Cluster common properties: SameSubnetThreshold"
  url: https://learn.microsoft.com/previous-versions/windows/desktop/mscs/clusters-samesubnetthreshold
  edition: "2012"
  read_on: 2026-12-25
  note: Default 5; its companion page SameSubnetDelay gives 1000 ms. Names Windows Server 2012 as the oldest release and bears no date of its own.

- id: savill-2016
  title: Mastering Windows Server 2016 Hyper-V (John Savill)
  publisher: Wiley (Sybex)
  url: https://www.perlego.com/book/991382/mastering-windows-server-2016-hyperv-pdf
  edition: "2017"
  read_on: 2026-11-22
  note: A book, ISBN 978-1-119-28618-9, not by Microsoft; single pages were read.

- id: redundancy-replication-backup
  title: What are redundancy, replication, and backup?
  url: https://learn.microsoft.com/azure/reliability/concept-redundancy-replication-backup
  edition: "2025-02-26"
  read_on: 2026-12-25

- id: replica-poster-reference
  title: "Poster Companion Reference: Hyper-V Replica"
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2012-r2-and-2012/dn641212(v=ws.11)
  edition: "2012"
  read_on: 2026-12-25
  note: The opening was read. It bears no date; the year is that of the release.

- id: replicate-virtual-machine
  title: Replicate a virtual machine with Hyper-V Replica
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/replication-virtual-machines
  edition: "2026-04-28"
  read_on: 2026-12-22

- id: virtual-machine-versions
  title: Upgrade virtual machine version in Hyper-V on Windows or Windows Server
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/deploy/upgrade-virtual-machine-version-in-hyper-v-on-windows-or-windows-server
  edition: "2025-01-20"
  read_on: 2026-11-23
  note: Tells which configuration versions run on which hosts; it does not speak of Hyper-V Replica.

- id: deploy-replica-2012
  title: Deploy Hyper-V Replica
  url: https://learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2012-r2-and-2012/jj134207(v=ws.11)
  edition: "2013"
  read_on: 2026-11-23
  note: On Windows Server 2012 and 2012 R2; the opening was read. The page bears no date of its own.

- id: enable-vmreplication-2012
  title: Enable-VMReplication (Windows Server 2012)
  url: https://learn.microsoft.com/powershell/module/hyper-v/enable-vmreplication?view=winserver2012-ps
  edition: "2012"
  read_on: 2026-12-25
  note: The reference of Windows Server 2012 was read.

- id: bpa-replica-certificates
  title: "Best Practices Analyzer for Hyper-V: Certificate-based authentication is recommended for replication"
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-analyzer/certificate-based-authentication-is-recommended-for-replication
  edition: "2016-08-16"
  read_on: 2026-11-23

- id: bpa-replica-primary-servers
  title: "Best Practices Analyzer for Hyper-V: Replica servers should be configured to identify specific primary servers authorized to send replication traffic"
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-analyzer/replica-servers-should-be-configured-to-identify-specific-primary-servers
  edition: "2016-08-16"
  read_on: 2026-11-23

- id: bpa-replica-vss
  title: "Best Practices Analyzer for Hyper-V: Configure guest operating systems for VSS-based backups to enable application-consistent snapshots for Hyper-V Replica"
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-analyzer/configure-guest-operating-systems-for-vss-based-backups-for-app-consistent
  edition: "2016-08-16"
  read_on: 2026-11-23

- id: team-blog-replica-certificates
  title: "Hyper-V Replica: Prerequisites for certificate based deployments"
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2012/20120313-hyper-v-replica-prerequisites-for-certificate-based-deployments
  edition: "2012-03-13"
  read_on: 2026-11-23

- id: team-blog-replica-proxies
  title: Hyper-V Replica Certificate based authentication and Proxy servers
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2014/20140217-hyper-v-replica-certificate-based-authentication-and-proxy-servers
  edition: "2014-02-17"
  read_on: 2026-11-23

- id: team-blog-replica-nat
  title: Replica Clusters behind a NAT
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2013/20131010-replica-clusters-behind-a-nat
  edition: "2013-10-10"
  read_on: 2026-11-23

- id: team-blog-replica-upgrade
  title: Upgrading to Windows Server 2012 R2 with Hyper-V Replica
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2013/20131202-upgrading-to-windows-server-2012-r2-with-hyper-v-replica
  edition: "2013-12-02"
  read_on: 2026-11-23

- id: altaro-planning-replica
  title: Planning for Hyper-V Replica (Eric Siron)
  publisher: Altaro
  url: https://www.altaro.com/hyper-v/planning-hyper-v-replica/
  edition: "2016"
  read_on: 2026-11-23
  note: A blog of a vendor of backup software, not by Microsoft; the opening was read. No date was seen; it speaks of Windows Server 2016 as the latest release.

- id: team-blog-replica-capacity
  title: "Update: Capacity Planner for Hyper-V Replica"
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2014/20140121-update-capacity-planner-for-hyper-v-replica
  edition: "2014-01-21"
  read_on: 2026-12-25

- id: team-blog-replica-log-files
  title: "Hyper-V Replica debugging: Why are very large log files generated?"
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2014/20140202-hyper-v-replica-debugging-why-are-very-large-log-files-generated
  edition: "2014-02-02"
  read_on: 2026-11-23

- id: team-blog-resynchronization
  title: Resynchronization of virtual machines in Hyper-V Replica
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2013/20130510-resynchronization-of-virtual-machines-in-hyper-v-replica
  edition: "2013-05-10"
  read_on: 2026-11-23

- id: team-blog-online-resize
  title: Online resize of virtual disks attached to replicating virtual machines
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2013/20131114-online-resize-of-virtual-disks-attached-to-replicating-virtual-machines
  edition: "2013-11-14"
  read_on: 2026-11-23

- id: team-blog-excluding-disks
  title: Excluding virtual disks in Hyper-V Replica
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2014/20140511-excluding-virtual-disks-in-hyper-v-replica
  edition: "2014-05-11"
  read_on: 2026-11-23

- id: team-blog-recovery-history
  title: Improvements in recovery history
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2014/20140127-improvements-in-recovery-history
  edition: "2014-01-27"
  read_on: 2026-11-23

- id: team-blog-extended-replication
  title: "Hyper-V Replica: Extend Replication"
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2013/20131209-hyper-v-replica-extend-replication
  edition: "2013-12-09"
  read_on: 2026-11-23

- id: team-blog-replica-deduplication
  title: Using data deduplication with Hyper-V Replica for storage savings
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2013/20131223-using-data-deduplication-with-hyper-v-replica-for-storage-savings
  edition: "2013-12-23"
  read_on: 2026-11-23

- id: team-blog-replica-backup
  title: Backup of a Replica VM
  publisher: Microsoft (Virtualization team blog)
  url: https://learn.microsoft.com/virtualization/community/team-blog/2014/20140424-backup-of-a-replica-vm
  edition: "2014-04-24"
  read_on: 2026-12-22

- id: replica-on-single-host
  title: Enable Hyper-V Replica on a single host
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/configure-replication-single-host
  edition: "2025-11-10"
  read_on: 2026-12-25

- id: replica-troubleshooting
  title: Hyper-V Replica troubleshooting guide
  url: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/hyper-v-replica-troubleshooting-guide
  edition: "2025-08-08"
  read_on: 2026-12-25

- id: replica-registry-settings
  title: Feature and performance optimization of Hyper-V Replica (HVR)
  url: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/feature-performance-optimization-hyper-v-replica
  edition: "2020-09-21"
  read_on: 2026-12-25
  note: Written for Windows Server 2012 and 2012 R2.

- id: replica-suspended-at-shutdown
  title: Hyper-V replication is suspended at system shutdown
  url: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/hyper-v-replication-suspended-system-shutdown
  edition: "2022-08-01"
  read_on: 2026-12-25

- id: replica-settings-cmdlet
  title: Set-VMReplication
  url: https://learn.microsoft.com/powershell/module/hyper-v/set-vmreplication
  edition: "2016"
  read_on: 2026-12-25
  note: The parameters of Windows Server 2022 were read; the year is an estimate.

- id: new-vmreplicationauthorizationentry
  title: New-VMReplicationAuthorizationEntry
  url: https://learn.microsoft.com/powershell/module/hyper-v/new-vmreplicationauthorizationentry
  edition: "2016-12-20"
  read_on: 2026-12-25
  note: The reference of Windows Server 2022 was read.

- id: stop-vmfailover
  title: Stop-VMFailover
  url: https://learn.microsoft.com/powershell/module/hyper-v/stop-vmfailover
  edition: "2016-12-20"
  read_on: 2026-12-25
  note: The reference of Windows Server 2022 was read.

- id: ag-session-timeout
  title: Modify the session-timeout period for an availability group replica
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/change-the-session-timeout-period-for-an-availability-replica-sql-server
  edition: "2016-05-17"
  read_on: 2026-12-25

- id: site-recovery-prepare-hyper-v
  title: Prepare on-premises Hyper-V servers for disaster recovery to Azure
  url: https://learn.microsoft.com/azure/site-recovery/hyper-v-prepare-on-premises-tutorial
  edition: "2024-05-23"
  read_on: 2026-12-25

- id: restored-machines-do-not-start
  title: Restored Hyper-V virtual machines won't start
  url: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/restored-hyper-v-virtual-machines-not-start
  edition: "2020-12-07"
  read_on: 2026-12-25

- id: replica-during-backup
  title: Event IDs 19050, 32022, 32032, 32056, 32315, 32546 and 33680 are logged when Hyper-V replication is in progress
  url: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/event-19050-32022-32032-32056-32315-32546-33680
  edition: "2021-09-24"
  read_on: 2026-12-26

- id: replica-logs-backup-errors
  title: Events 18210, 3041, and 1 are logged when Hyper-V Replica is configured
  url: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/events-18210-3041-and-1-hyper-v-replica
  edition: "2023-12-26"
  read_on: 2026-12-26

- id: site-recovery-active-directory
  title: Set up disaster recovery for Active Directory and DNS
  url: https://learn.microsoft.com/azure/site-recovery/site-recovery-active-directory
  edition: "2020-04-01"
  read_on: 2026-12-28

- id: site-recovery-provider-error
  title: AzureSiteRecoveryProvider.exe Error
  publisher: MicrosoftDocs/azure-docs on GitHub
  url: https://github.com/MicrosoftDocs/azure-docs/issues/42969
  edition: "2019-11-16"
  read_on: 2026-12-28
  note: A user's report that quotes the message of Microsoft's installer. The support matrix does not name this limit.

- id: veeam-replication-chain
  title: Replication Chain (Veeam Backup & Replication, User Guide for Microsoft Hyper-V)
  publisher: Veeam
  url: https://helpcenter.veeam.com/docs/backup/hyperv/replication_chain.html
  edition: "2023-06-08"
  read_on: 2026-12-29

- id: veeam-replica-limitations
  title: Requirements and Limitations (Veeam Backup & Replication, User Guide for Microsoft Hyper-V)
  publisher: Veeam
  url: https://helpcenter.veeam.com/docs/backup/hyperv/replica_limitations.html
  edition: "2023"
  read_on: 2026-12-29
  note: The stored copy bears no date; the year is that of the guide's page on the replication chain.

- id: azure-server-software-support
  title: Microsoft server software support for Azure virtual machines
  url: https://learn.microsoft.com/troubleshoot/azure/virtual-machines/windows/server-software-support
  edition: "2023-04-03"
  read_on: 2026-12-30

- id: dhcp-server-in-azure
  title: Deploy a DHCP server in Azure on a virtual machine
  url: https://learn.microsoft.com/azure/virtual-network/how-to-dhcp-azure
  edition: "2024-02-28"
  read_on: 2026-12-30

- id: azure-private-addresses
  title: Private IP addresses
  url: https://learn.microsoft.com/azure/virtual-network/ip-services/private-ip-addresses
  edition: "2020-05-28"
  read_on: 2027-01-02
