# Sources on releases, editions and upgrades of Windows Server.

- id: editions-comparison
  title: Comparison of Windows Server editions
  url: https://learn.microsoft.com/windows-server/get-started/editions-comparison
  edition: "2025-05-01"
  read_on: 2026-12-25
  covers: "2025"
  note: The tables of Windows Server 2022 and 2025 were read.

- id: lifecycle-windows-server-2003
  title: Windows Server 2003 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/windows-server-2003-
  edition: "2020-09-01"
  read_on: 2026-12-25
  note: The data file of the page was read, in its German edition.

- id: lifecycle-windows-server-2008
  title: Windows Server 2008 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/windows-server-2008
  edition: "2021-08-31"
  read_on: 2026-12-25
  note: The data file of the page was read, in its German edition.

- id: lifecycle-windows-server-2008-r2
  title: Windows Server 2008 R2 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/windows-server-2008-r2
  edition: "2021-08-31"
  read_on: 2026-12-25
  note: The data file of the page was read, in its German edition.

- id: lifecycle-windows-server-2012
  title: Windows Server 2012 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/windows-server-2012
  edition: "2024-02-15"
  read_on: 2026-12-25
  note: The data file of the page was read; it was archived on that day.

- id: lifecycle-windows-server-2012-r2
  title: Windows Server 2012 R2 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/windows-server-2012-r2
  edition: "2024-02-15"
  read_on: 2026-12-25
  note: The data file of the page was read; it was archived on that day.

- id: lifecycle-windows-server-2016
  title: Windows Server 2016 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/windows-server-2016
  edition: "2024-02-15"
  read_on: 2026-12-25
  note: The data file of the page was read; it was archived on that day.

- id: lifecycle-windows-server-2019
  title: Windows Server 2019 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/windows-server-2019
  edition: "2024-02-15"
  read_on: 2026-12-25
  note: The data file of the page was read; it was archived on that day.

- id: lifecycle-windows-server-2022
  title: Windows Server 2022 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/windows-server-2022
  edition: "2024-02-15"
  read_on: 2026-12-25
  note: The data file of the page was read; it was archived on that day.

- id: lifecycle-windows-server-2025
  title: Windows Server 2025 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/windows-server-2025
  edition: "2026-07-20"
  read_on: 2026-11-22
  note: The page itself was not read. A data file of July 2025 made from it and a report of July 2026 that quotes it agree.

- id: windows-server-release-information
  title: Windows Server release information
  url: https://learn.microsoft.com/windows/release-health/windows-server-release-info
  edition: "2024-11-01"
  read_on: 2026-11-22
  note: The page itself was not read, but tables of others that were taken from it when the release came out.

- id: extended-security-updates-overview
  title: Extended Security Updates for Windows Server overview
  url: https://learn.microsoft.com/windows-server/get-started/extended-security-updates-overview
  edition: "2023-08-03"
  read_on: 2026-12-25

- id: extended-security-updates-by-arc
  title: Prepare to deliver Extended Security Updates for Windows Server
  url: https://learn.microsoft.com/azure/azure-arc/servers/prepare-extended-security-updates
  edition: "2026-07-16"
  read_on: 2026-11-22

- id: fixed-lifecycle-policy
  title: Fixed Lifecycle Policy
  url: https://learn.microsoft.com/lifecycle/policies/fixed
  edition: "2023-10-10"
  read_on: 2026-11-22
  note: As summarised on Microsoft's page on removed features and by resellers; the page itself was not read.

- id: plan-windows-server-upgrade
  title: Plan your Windows Server upgrade path
  url: https://learn.microsoft.com/windows-server/get-started/install-upgrade-migrate
  edition: "2026-04-14"
  read_on: 2026-12-25

- id: rolling-upgrade
  title: Upgrade a Windows Server failover cluster with a cluster OS rolling upgrade
  url: https://learn.microsoft.com/windows-server/failover-clustering/cluster-operating-system-rolling-upgrade
  edition: "2025-03-19"
  read_on: 2026-12-25

- id: rolling-upgrade-2017
  title: Cluster operating system rolling upgrade
  url: https://learn.microsoft.com/windows-server/failover-clustering/cluster-operating-system-rolling-upgrade
  edition: "2017-10-17"
  read_on: 2026-11-22
  note: The text of October 2017 on Windows Server 2016; the page has been rewritten since.

- id: upgrade-storage-spaces-direct
  title: Upgrade a Storage Spaces Direct cluster
  url: https://learn.microsoft.com/windows-server/storage/storage-spaces/upgrade-storage-spaces-direct
  edition: "2025-06-27"
  read_on: 2026-11-22

- id: cluster-migration-paths-2012
  title: Migration Paths for Migrating to a Failover Cluster Running Windows Server 2012
  url: https://technet.microsoft.com/library/dn486833(v=ws.11).aspx
  edition: "2012"
  read_on: 2026-11-22
  note: The text bears no date, the year is that of the release.

- id: failover-clusters-2008r2
  title: Overview of Failover Clusters
  url: https://technet.microsoft.com/library/cc730692.aspx
  edition: "2009"
  read_on: 2026-11-22
  note: The text for Windows Server 2008 R2 bears no date, the year is that of the release.

- id: locks-and-limits
  title: Comparison of locks and limits in Windows Server
  url: https://learn.microsoft.com/windows-server/get-started/locks-limits
  edition: "2024-10-25"
  read_on: 2026-12-25

- id: numa-in-hyper-v
  title: NUMA in Hyper-V
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/manage/non-uniform-memory-access
  edition: "2026-07-03"
  read_on: 2027-01-10

- id: configure-numa
  title: Configure NUMA in Hyper-V
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/manage/configure-non-uniform-memory-access
  edition: "2026-07-03"
  read_on: 2027-01-10
