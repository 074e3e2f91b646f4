# Sources on the checks of the assessment.

- id: sql-editions-2019
  title: Editions and supported features of SQL Server 2019
  url: https://learn.microsoft.com/sql/sql-server/editions-and-components-of-sql-server-2019
  edition: "2022-12-01"
  read_on: 2026-11-23

- id: windows-guests
  title: Supported Windows guest operating systems for Hyper-V on Windows, Windows Server, and Azure Local
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/supported-windows-guest-operating-systems-for-hyper-v-on-windows
  edition: "2025-04-23"
  read_on: 2026-12-25

- id: manage-dags
  title: Manage database availability groups
  url: https://learn.microsoft.com/exchange/high-availability/manage-ha/manage-dags
  edition: "2020"
  read_on: 2026-12-25
  note: The copy that was read bears no date and covers Exchange 2016 and 2019; the year is an estimate.

- id: exchange-system-requirements
  title: Exchange Server system requirements
  url: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
  edition: "2020"
  read_on: 2026-12-25
  note: Read as an undated excerpt on Exchange 2019; the year is an estimate.

- id: exchange-dac-mode
  title: Datacenter Activation Coordination mode in Exchange Server
  url: https://learn.microsoft.com/exchange/high-availability/database-availability-groups/dac-mode
  edition: "2025-04-30"
  read_on: 2026-12-25

- id: exchange-restore-dag
  title: Restore-DatabaseAvailabilityGroup
  url: https://learn.microsoft.com/powershell/module/exchangepowershell/restore-databaseavailabilitygroup
  edition: "2020"
  read_on: 2026-12-25
  note: Read in an undated version on Exchange 2010 to 2019; the year is an estimate.

- id: processor-topology-error
  title: Hyper-V's message on the processor topology, quoted in Multipass issue 3352
  publisher: Canonical
  url: https://github.com/canonical/multipass/issues/3352
  edition: "2024-01-04"
  read_on: 2026-12-25

- id: domain-independent-availability-group
  title: Create a domain-independent availability group
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/domain-independent-availability-groups
  edition: "2024-04-25"
  read_on: 2026-12-25

- id: directory-partitions
  title: Naming Contexts and Directory Partitions
  url: https://learn.microsoft.com/windows/win32/ad/naming-contexts-and-partitions
  edition: "2018-05-31"
  read_on: 2026-12-25

- id: auto-database-mount-dial
  title: AutoDatabaseMountDial enumeration
  url: https://learn.microsoft.com/previous-versions/office/exchange-server-api/ff329088(v=exchg.150)
  edition: "2013"
  read_on: 2026-11-23
  note: Of Exchange 2013; the page bears no date of its own.

- id: site-recovery-sql
  title: Set up disaster recovery for SQL Server
  url: https://learn.microsoft.com/azure/site-recovery/site-recovery-sql
  edition: "2019-08-02"
  read_on: 2026-11-22

- id: sql-quorum-votes
  title: WSFC quorum modes and voting configuration (SQL Server)
  url: https://learn.microsoft.com/sql/sql-server/failover-clusters/windows/wsfc-quorum-modes-and-voting-configuration-sql-server
  edition: "2016-10-03"
  read_on: 2026-12-22

- id: site-link-interval
  title: Determining the Interval
  url: https://learn.microsoft.com/windows-server/identity/ad-ds/plan/determining-the-interval
  edition: "2021"
  read_on: 2026-12-31
  note: Text for Windows Server 2022; it bears no date, the year is that of the release.

- id: set-site-link
  title: Set-ADReplicationSiteLink
  url: https://learn.microsoft.com/powershell/module/activedirectory/set-adreplicationsitelink
  edition: "2016-12-27"
  read_on: 2027-01-01

- id: directory-notification-delay
  title: How to Modify the Default Intra-Site Domain Controller Replication Interval
  url: https://learn.microsoft.com/troubleshoot/windows-server/active-directory/modify-default-intra-site-dc-replication-interval
  edition: "2013"
  read_on: 2027-01-01
  note: Only the opening was read, in the text for Windows Server 2012 R2; it bears no date, the year is that of the release.

- id: regional-controller-placement
  title: Planning Regional Domain Controller Placement
  url: https://learn.microsoft.com/windows-server/identity/ad-ds/plan/planning-regional-domain-controller-placement
  edition: "2016-09-29"
  read_on: 2026-12-26

- id: azure-local-vm-resiliency
  title: Virtual machine resiliency for Azure Local
  url: https://learn.microsoft.com/azure/azure-local/manage/disaster-recovery-vm-resiliency
  edition: "2026-11-03"
  read_on: 2026-12-28

- id: ransomware-backup-plan
  title: Backup and restore plan to protect against ransomware
  url: https://learn.microsoft.com/azure/security/fundamentals/backup-plan-to-protect-against-ransomware
  edition: "2021-08-27"
  read_on: 2026-12-28

- id: reliability-targets
  title: Recommendations for defining reliability targets
  url: https://learn.microsoft.com/azure/well-architected/reliability/metrics
  edition: "2023-11-15"
  read_on: 2026-12-30
