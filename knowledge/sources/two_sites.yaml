# Sources on clusters and storage replication across two locations.

- id: about-log-shipping
  title: About Log Shipping (SQL Server)
  url: https://learn.microsoft.com/sql/database-engine/log-shipping/about-log-shipping-sql-server
  edition: "2016-05-17"
  read_on: 2026-11-23

- id: fci-with-availability-groups
  title: Failover Clustering and Always On Availability Groups (SQL Server)
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/failover-clustering-and-always-on-availability-groups-sql-server
  edition: "2017-07-02"
  read_on: 2026-12-19

- id: latency-settings-2016
  title: What are the defaults for Windows Server 2016 Failover Clusters related to latency? (John Savill)
  publisher: Windows IT Pro
  url: http://windowsitpro.com/windows-server-2016/what-are-defaults-2016-latency-settings
  edition: "2017-03-01"
  read_on: 2026-12-22
  note: Not by Microsoft.

- id: campus-cluster
  title: Create a Storage Spaces Direct campus cluster
  url: https://learn.microsoft.com/windows-server/failover-clustering/create-storage-spaces-direct-campus-cluster
  edition: "2026-05-29"
  read_on: 2026-12-22

- id: stretch-cluster-shared-storage
  title: Stretch cluster replication using shared storage
  url: https://learn.microsoft.com/windows-server/storage/storage-replica/stretch-cluster-replication-using-shared-storage
  edition: "2025-04-16"
  read_on: 2026-11-22

- id: failover-cluster-topologies
  title: Failover Clustering topology overview
  url: https://learn.microsoft.com/windows-server/failover-clustering/topologies
  edition: "2026-02-24"
  read_on: 2026-12-22

- id: storage-replica-overview
  title: Storage Replica overview
  url: https://learn.microsoft.com/windows-server/storage/storage-replica/storage-replica-overview
  edition: "2019-04-26"
  read_on: 2026-11-22

- id: storage-replica-faq
  title: Frequently asked questions about Storage Replica
  url: https://learn.microsoft.com/windows-server/storage/storage-replica/storage-replica-frequently-asked-questions
  edition: "2020-04-15"
  read_on: 2026-12-22
  covers: "2025"

- id: stretched-clusters-azure-stack-hci
  title: Stretched clusters overview
  url: https://learn.microsoft.com/azure/azure-local/concepts/stretched-clusters
  edition: "2025-01-08"
  read_on: 2026-11-22
  note: A page on Azure Stack HCI, version 22H2.

- id: campus-cluster-blog
  title: Announcing support for S2D Campus Cluster on Windows Server 2025
  url: https://techcommunity.microsoft.com/blog/failoverclustering/announcing-support-for-s2d-campus-cluster-on-windows-server-2025/4477075
  edition: "2025"
  read_on: 2026-11-22
  note: Blog of the Failover Clustering team; the opening was read. It speaks of an update of December 2025.

- id: cluster-sets
  title: Deploy a cluster set for Windows Server Failover Clusters
  url: https://learn.microsoft.com/windows-server/failover-clustering/cluster-set
  edition: "2022-09-08"
  read_on: 2026-11-22

- id: cluster-to-cluster-replication
  title: Cluster-to-cluster storage replication
  url: https://learn.microsoft.com/windows-server/storage/storage-replica/cluster-to-cluster-storage-replication
  edition: "2025-02-18"
  read_on: 2026-12-25

- id: new-srpartnership
  title: New-SRPartnership
  url: https://learn.microsoft.com/powershell/module/storagereplica/new-srpartnership
  edition: "2025"
  read_on: 2026-12-26
  note: The page bears no date; the year is that of the release.

- id: storage-replica-enhanced-log
  title: Storage Replica Enhanced Log
  url: https://learn.microsoft.com/windows-server/storage/storage-replica/storage-replica-enhanced-log
  edition: "2023-06-23"
  read_on: 2026-12-26
  note: This edition is about Azure Stack HCI 23H2 and the preview of Windows Server 2025.

- id: rack-local-reads-blog
  title: Rack-Local Reads in Storage Spaces Direct Campus Cluster / Rack Aware Cluster
  url: https://techcommunity.microsoft.com/blog/failoverclustering/rack-local-reads-in-storage-spaces-direct-campus-cluster--rack-aware-cluster/4505381
  edition: "2026"
  read_on: 2026-12-26
  note: Blog of the Failover Clustering team; the opening was read.

- id: netapp-active-sync-hyper-v
  title: SnapMirror Active Sync with Microsoft Stretch Clusters
  publisher: NetApp
  url: https://github.com/NetAppDocs/netapp-solutions/blob/main/hyperv/hyperv-smas.adoc
  edition: "2024"
  read_on: 2026-12-29
  note: The page bears no date. It is written for ONTAP 9.15.1 and Windows Server 2022.

- id: netapp-active-sync-prerequisites
  title: Prerequisites for SnapMirror active sync
  publisher: NetApp
  url: https://docs.netapp.com/us-en/ontap/snapmirror-active-sync/prerequisites-reference.html
  edition: "2024"
  read_on: 2026-12-29
  note: Read in the repository NetAppDocs/ontap, as of October 2024.

- id: netapp-active-sync-failures
  title: SnapMirror active sync failure scenarios
  publisher: NetApp
  url: https://github.com/NetAppDocs/ontap-apps-dbs/blob/main/_include/smas-failure-scenarios.adoc
  edition: "2026"
  read_on: 2026-12-29
  note: The page bears no date; the year is that of the stored copy.
