# Sources on products and roles inside virtual machines.

- id: exchange-2013-virtualization
  title: Exchange 2013 virtualization
  url: https://learn.microsoft.com/exchange/exchange-2013-virtualization-exchange-2013-help
  edition: "2020"
  read_on: 2026-11-23
  note: The text bears no date; the year is that of the copy.

- id: exchange-supportability-matrix
  title: Exchange Server supportability matrix
  url: https://learn.microsoft.com/exchange/plan-and-deploy/supportability-matrix
  edition: "2025-11-12"
  read_on: 2026-12-25
  note: Read in a copy of the manual's PDF export. Exchange 2010 and 2013 are listed only in earlier editions, one of which was read in Microsoft's repository.

- id: exchange-se-upgrade
  title: Japan Exchange & Outlook Support Blog (Exchange Server SE へのアップグレード)
  publisher: Microsoft Japan
  url: https://jpmessaging.github.io/blog/
  edition: "2025"
  read_on: 2026-11-23
  note: The address is that of the blog; the title is described, not quoted.

- id: sql-server-in-windows
  title: Version requirements for SQL Server in Windows operating system (KB 2681562)
  url: https://learn.microsoft.com/troubleshoot/sql/general/use-sql-server-in-windows
  edition: "2025-06-10"
  read_on: 2026-12-22

- id: sql-2016-requirements
  title: Hardware and software requirements for SQL Server 2016
  url: https://learn.microsoft.com/sql/sql-server/install/hardware-and-software-requirements-for-installing-sql-server-2016
  edition: "2026-07-20"
  read_on: 2026-11-23

- id: sql-2025-requirements
  title: Hardware and software requirements for SQL Server 2025
  url: https://learn.microsoft.com/sql/sql-server/install/hardware-and-software-requirements-for-installing-sql-server-2025
  edition: "2026-07-20"
  read_on: 2026-12-25

- id: sql-database-mirroring
  title: Database Mirroring (SQL Server)
  url: https://learn.microsoft.com/previous-versions/sql/sql-server-2012/ms189852(v=sql.110)
  edition: "2012"
  read_on: 2026-11-23
  note: Text for SQL Server 2012; the opening was read; the year is that of the release.

- id: sql-deprecated-2022
  title: Deprecated Database Engine features in SQL Server 2022
  url: https://learn.microsoft.com/sql/database-engine/deprecated-database-engine-features-in-sql-server-2022
  edition: "2024-07-09"
  read_on: 2026-11-23
  note: It says that what earlier releases deprecated stays deprecated; mirroring itself is named on the pages of those releases.

- id: sql-basic-groups
  title: Basic Always On availability groups for a single database
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/basic-availability-groups-always-on-availability-groups
  edition: "2018-02-01"
  read_on: 2026-11-23

- id: sql-editions-2022
  title: Editions and supported features of SQL Server 2022
  url: https://learn.microsoft.com/sql/sql-server/editions-and-components-of-sql-server-2022
  edition: "2022-12-01"
  read_on: 2026-11-23

- id: sql-editions-2025
  title: Editions and supported features of SQL Server 2025
  url: https://learn.microsoft.com/sql/sql-server/editions-and-components-of-sql-server-2025
  edition: "2025-11-19"
  read_on: 2026-11-23

- id: sql-read-scale
  title: Configure read-scale for an availability group
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/configure-read-scale-availability-groups
  edition: "2018-05-24"
  read_on: 2026-12-25

- id: sharepoint-high-availability
  title: Create a high availability architecture and strategy for SharePoint Server
  url: https://learn.microsoft.com/sharepoint/administration/plan-for-high-availability
  edition: "2018-02-16"
  read_on: 2026-12-25

- id: skype-virtualization
  title: Virtualization support for Skype for Business Server 2019
  url: https://learn.microsoft.com/skypeforbusiness/virtualization-guidance
  edition: "2020-06-04"
  read_on: 2026-12-25

- id: exchange-load-balancing
  title: Load balancing in Exchange Server
  url: https://learn.microsoft.com/exchange/architecture/client-access/load-balancing
  edition: "2018-06-08"
  read_on: 2026-12-26

- id: skype-front-end-pools
  title: Front End Pool high availability and management
  url: https://learn.microsoft.com/skypeforbusiness/plan-your-deployment/high-availability-and-disaster-recovery/high-availability
  edition: "2021"
  read_on: 2026-12-25
  note: The text bears no date; the year is that of the copy.

- id: skype-back-end-availability
  title: Back End Server high availability in Skype for Business Server
  url: https://learn.microsoft.com/skypeforbusiness/plan-your-deployment/high-availability-and-disaster-recovery/back-end-server
  edition: "2019"
  read_on: 2026-12-25
  note: The text bears no date; the year is that of the release it was last written for.

- id: lync-metropolitan-resiliency
  title: Lync Server 2013 compatibility with Lync Server 2010 metropolitan site resiliency
  url: https://technet.microsoft.com/library/JJ204715(v=OCS.15)
  edition: "2014-07-23"
  read_on: 2026-12-29

- id: skype-disaster-recovery
  title: Front End pool disaster recovery in Skype for Business Server
  url: https://learn.microsoft.com/skypeforbusiness/plan-your-deployment/high-availability-and-disaster-recovery/disaster-recovery
  edition: "2019"
  read_on: 2026-12-25
  note: The text bears no date; the year is that of the release it was written for.

- id: dynamics-ax-load-balancing
  title: Create a load balancing cluster (Microsoft Dynamics AX 2012)
  url: https://learn.microsoft.com/dynamicsax-2012/appuser-itpro/create-a-load-balancing-cluster
  edition: "2012"
  read_on: 2026-11-23
  note: Archived page; the opening was read; the year is that of the release.

- id: oracle-database-installation
  title: Oracle Database Installation Guide 19c for Microsoft Windows
  publisher: Oracle
  url: https://docs.oracle.com/en/database/oracle/oracle-database/19/ntdbi/
  edition: "2025-11-12"
  read_on: 2026-11-23

- id: scom-high-availability
  title: High Availability and Disaster Recovery (System Center Operations Manager)
  url: https://learn.microsoft.com/system-center/scom/plan-hadr-design
  edition: "2023-05-23"
  read_on: 2026-12-25

- id: vmm-high-availability
  title: Deploy VMM for high availability
  url: https://learn.microsoft.com/system-center/vmm/plan-ha-install
  edition: "2025-01-08"
  read_on: 2026-12-25

- id: vmm-highly-available-server
  title: Deploy a highly available VMM management server
  url: https://learn.microsoft.com/system-center/vmm/ha-server
  edition: "2017-11-07"
  read_on: 2026-12-25

- id: configmgr-site-server
  title: Site server high availability in Configuration Manager
  url: https://learn.microsoft.com/intune/configmgr/core/servers/deploy/configure/site-server-high-availability
  edition: "2022-04-11"
  read_on: 2026-12-25

- id: storage-replica-known-issues
  title: Known issues in Storage Replica
  url: https://learn.microsoft.com/windows-server/storage/storage-replica/storage-replica-known-issues
  edition: "2023-05-31"
  read_on: 2026-12-25

- id: generation-2-security
  title: Hyper-V Generation 2 Virtual Machine Security Features
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/generation-2-virtual-machine-security-features
  edition: "2025-07-01"
  read_on: 2026-12-22

- id: replica-for-domain-controllers
  title: Support for using Hyper-V Replica for virtualized domain controllers
  url: https://learn.microsoft.com/windows-server/identity/ad-ds/get-started/virtual-dc/support-for-using-hyper-v-replica-for-virtualized-domain-controllers
  edition: "2025-05-12"
  read_on: 2026-12-22

- id: virtualized-domain-controllers
  title: Virtualizing domain controllers with Hyper-V
  url: https://learn.microsoft.com/windows-server/identity/ad-ds/get-started/virtual-dc/virtualized-domain-controllers-hyper-v
  edition: "2024-03-07"
  read_on: 2026-12-22
  covers: "2025"

- id: cluster-nodes-as-domain-controllers
  title: How to use Windows Server cluster nodes as domain controllers (KB 281662)
  url: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/use-cluster-nodes-as-domain-controllers
  edition: "2023-12-26"
  read_on: 2026-11-22

- id: domain-controller-node-jp
  title: Windows サポートチームのブログ、2023 年 10 月 23 日の記事 (クラスター ノードとドメイン コントローラーの兼用)
  publisher: 日本マイクロソフト Windows サポートチーム
  url: https://jpwinsup.github.io/blog/
  edition: "2023-10-23"
  read_on: 2026-11-22
  note: the address is that of the blog, the article is the one of this date; its title is described, not quoted

- id: sql-cluster-support-policy
  title: The Microsoft support policy for clustered configurations of SQL Server with Windows Server (KB 327518)
  url: https://learn.microsoft.com/troubleshoot/sql/database-engine/failover-clusters/support-policy-clustered-configurations
  edition: "2020-11-09"
  read_on: 2026-12-28
  covers: "2022"

- id: sql-virtualization-policy
  title: Support policy for Microsoft SQL Server products that are running in a hardware virtualization environment (KB 956893)
  url: https://learn.microsoft.com/troubleshoot/sql/database-engine/install/windows/support-policy-hardware-virtualization-product
  edition: "2023-07-24"
  read_on: 2026-12-25
  covers: "2025"
  note: It speaks of all releases of Windows Server that are still supported.

- id: exchange-virtualization
  title: Exchange Server virtualization
  url: https://learn.microsoft.com/exchange/plan-and-deploy/virtualization
  edition: "2025-04-30"
  read_on: 2026-12-25
  note: Read in a copy of the manual's PDF export, and in Microsoft's repository in the edition of 2020, which says the same. It applies to Exchange 2016, 2019 and Subscription Edition.

- id: site-recovery-workloads
  title: About disaster recovery for on-premises apps
  url: https://learn.microsoft.com/azure/site-recovery/site-recovery-workload
  edition: "2024-01-10"
  read_on: 2026-11-22

- id: scale-out-file-server
  title: Scale-Out File Server for application data overview
  url: https://learn.microsoft.com/windows-server/failover-clustering/sofs-overview
  edition: "2025-02-06"
  read_on: 2026-12-22

- id: migrate-cluster-roles-2012r2
  title: Migrate Cluster Roles to Windows Server 2012 R2
  url: https://technet.microsoft.com/library/dn530779.aspx
  edition: "2013"
  read_on: 2026-11-22
  note: text for Windows Server 2012 R2; the chapter on migration paths was read; the text bears no date, the year is that of the release

- id: sql-availability-group-overview
  title: What is an Always On availability group?
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/overview-of-always-on-availability-groups-sql-server
  edition: "2022-07-04"
  read_on: 2026-12-25

- id: learn-define-replica
  title: Define Hyper-V Replica
  publisher: Microsoft (Microsoft Learn training)
  url: https://learn.microsoft.com/training/modules/implement-hyper-v-replica/2-define-hyper-v-replica
  edition: "2022-07-29"
  read_on: 2026-12-25

- id: linux-best-practices
  title: Best Practices for running Linux on Hyper-V
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-for-running-linux-on-hyper-v
  edition: "2019-03-01"
  read_on: 2026-12-25

- id: sql-group-prerequisites
  title: Prerequisites, Restrictions, and Recommendations for Always On availability groups
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/prereqs-restrictions-recommendations-always-on-availability
  edition: "2020-07-22"
  read_on: 2026-12-25

- id: sql-fci-prerequisites
  title: Before Installing Failover Clustering
  url: https://learn.microsoft.com/sql/sql-server/failover-clusters/install/before-installing-failover-clustering
  edition: "2016-08-24"
  read_on: 2026-12-25

- id: log-shipping-with-availability-groups
  title: Prerequisites to convert log shipping to Always On availability groups
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/prereqs-migrating-log-shipping-to-always-on-availability-groups
  edition: "2016-05-17"
  read_on: 2026-12-25

- id: configure-log-shipping
  title: Configure Log Shipping (SQL Server)
  url: https://learn.microsoft.com/sql/database-engine/log-shipping/configure-log-shipping-sql-server
  edition: "2017-03-14"
  read_on: 2026-12-25

- id: dfs-replication-overview
  title: DFS Replication overview
  url: https://learn.microsoft.com/windows-server/storage/dfs-replication/dfsr-overview
  edition: "2019-03-08"
  read_on: 2026-12-25

- id: endoflife-sql-server
  title: Microsoft SQL Server - endoflife.date
  publisher: endoflife.date
  url: https://endoflife.date/mssqlserver
  edition: "2026-03-12"
  read_on: 2026-12-22
  note: A table of the dates on Microsoft's lifecycle pages, kept by volunteers; read in its repository.

- id: exchange-end-of-support-blog
  title: "T-1 month: Exchange Server 2016 and Exchange Server 2019 end of support"
  publisher: Microsoft (Exchange team blog)
  url: https://techcommunity.microsoft.com/blog/exchange/t-1-month-exchange-server-2016-and-exchange-server-2019-end-of-support/4453133
  edition: "2025-09-14"
  read_on: 2026-12-22

- id: sql-server-updates-by-arc
  title: SQL Server Extended Security Updates enabled by Azure Arc
  url: https://learn.microsoft.com/sql/sql-server/azure-arc/extended-security-updates
  edition: "2024-08-13"
  read_on: 2027-01-08

- id: sql-server-end-of-support
  title: SQL Server end of support options
  url: https://learn.microsoft.com/sql/sql-server/end-of-support/sql-server-end-of-support-overview
  edition: "2026-08-31"
  read_on: 2026-12-22
  note: It gives years, not days.

- id: lifecycle-sql-server-2005
  title: Microsoft SQL Server 2005 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/microsoft-sql-server-2005
  edition: "2020-09-01"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-sql-server-2008
  title: Microsoft SQL Server 2008 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/microsoft-sql-server-2008
  edition: "2021-08-31"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-sql-server-2008r2
  title: Microsoft SQL Server 2008 R2 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/microsoft-sql-server-2008-r2
  edition: "2021-08-31"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-sql-server-2012
  title: Microsoft SQL Server 2012 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/microsoft-sql-server-2012
  edition: "2021-11-03"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-sql-server-2014
  title: SQL Server 2014 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/sql-server-2014
  edition: "2020-09-01"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition. That edition has no Extended Security Updates yet; their last day comes from a third party's table of the page.

- id: lifecycle-sql-server-2016
  title: SQL Server 2016 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/sql-server-2016
  edition: "2021-09-15"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition. That edition has no Extended Security Updates yet; their last day comes from a third party's table of the page.

- id: lifecycle-sql-server-2017
  title: SQL Server 2017 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/sql-server-2017
  edition: "2020-09-10"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-sql-server-2019
  title: SQL Server 2019 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/sql-server-2019
  edition: "2022-02-16"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition. That edition still ended mainstream support on 14 January 2025; the later day comes from third parties' tables of the page.

- id: lifecycle-exchange-2007
  title: Exchange Server 2007 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/exchange-server-2007
  edition: "2020-07-28"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-exchange-2010
  title: Exchange Server 2010 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/exchange-server-2010
  edition: "2020-08-19"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-exchange-2013
  title: Exchange Server 2013 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/exchange-server-2013
  edition: "2021-03-30"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-exchange-2016
  title: Exchange Server 2016 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/exchange-server-2016
  edition: "2021-02-09"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-exchange-2019
  title: Exchange Server 2019 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/exchange-server-2019
  edition: "2021-12-10"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-sharepoint-2007
  title: Microsoft Office SharePoint Server 2007 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/microsoft-office-sharepoint-server-2007
  edition: "2020-07-28"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-sharepoint-2010
  title: Microsoft SharePoint Server 2010 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/microsoft-sharepoint-server-2010
  edition: "2020-09-01"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-sharepoint-2013
  title: SharePoint Server 2013 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/sharepoint-server-2013
  edition: "2020-09-02"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-sharepoint-2016
  title: SharePoint Server 2016 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/sharepoint-server-2016
  edition: "2020-09-01"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: lifecycle-sharepoint-2019
  title: SharePoint Server 2019 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/sharepoint-server-2019
  edition: "2020-09-01"
  read_on: 2026-12-25
  note: The data file of the page was read, in its Russian edition.

- id: sql-business-continuity
  title: Business continuity and database recovery - SQL Server
  url: https://learn.microsoft.com/sql/database-engine/sql-server-business-continuity-dr
  edition: "2017-09-14"
  read_on: 2026-12-25

- id: sql-distributed-transactions
  title: Configure distributed transactions for an Always On availability group
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/configure-availability-group-for-distributed-transactions
  edition: "2019-02-06"
  read_on: 2026-12-26

- id: exchange-dags
  title: Database availability groups
  url: https://learn.microsoft.com/exchange/high-availability/database-availability-groups/database-availability-groups
  edition: "2018-07-09"
  read_on: 2026-12-25

- id: exchange-plan-ha
  title: Plan for high availability and site resilience
  url: https://learn.microsoft.com/exchange/high-availability/plan-ha
  edition: "2018-07-09"
  read_on: 2026-12-25

- id: clustering-and-directory-blog
  title: Failover Clustering and Active Directory Integration
  url: https://learn.microsoft.com/archive/blogs/supportingwindows/failover-clustering-and-active-directory-integration
  edition: "2014-03-24"
  read_on: 2026-11-22

- id: cluster-without-directory-2012
  title: "Windows Server 2012 Failover Cluster: Enhanced Integration with Active Directory"
  url: https://learn.microsoft.com/archive/blogs/wincat/windows-server-2012-failover-cluster-enhanced-integration-with-active-directory-ad
  edition: "2012-08-29"
  read_on: 2026-11-22

- id: controllers-stopped-jp
  title: DC 停止時の WSFC への影響について
  publisher: Microsoft Japan Windows Technology Support
  url: https://jpwinsup.github.io/blog/2012/02/29/FailoverClustering/WSFCDuringDCMaintenance/
  edition: "2012-05-27"
  read_on: 2026-11-22

- id: controller-disk-on-sofs
  title: Loss of access and possible Stop error when you put the VHD of a domain controller VM on a scale-out file server in Windows Server 2012 R2 (KB4075002)
  url: https://support.microsoft.com/help/4075002/loss-of-access-and-possible-stop-error-when-you-access-the-vhd-file-of
  edition: "2018"
  read_on: 2026-12-25
  note: Bears no date in the copy read; the year follows from its number.

- id: time-accuracy-2016
  title: Time Accuracy Improvements for Windows Server 2016
  url: https://learn.microsoft.com/windows-server/networking/windows-time-service/windows-server-2016-improvements
  edition: "2018-10-17"
  read_on: 2026-12-22
  covers: "2025"

- id: sql-listener
  title: Create or configure an availability group listener
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/create-or-configure-an-availability-group-listener-sql-server
  edition: "2016-05-17"
  read_on: 2026-12-22

- id: dhcp-failover
  title: DHCP failover overview
  url: https://learn.microsoft.com/windows-server/networking/technologies/dhcp/dhcp-failover
  edition: "2025-03-11"
  read_on: 2026-11-23

- id: dhcp-failover-mode
  title: DHCP_FAILOVER_MODE enumeration
  url: https://learn.microsoft.com/windows/win32/api/dhcpsapi/ne-dhcpsapi-dhcp_failover_mode
  edition: "2018"
  read_on: 2026-11-23
  note: Names Windows Server 2012 as the oldest release and bears no date of its own.

- id: dhcp-split-scopes
  title: "Design Option 1: Split Scopes"
  url: https://technet.microsoft.com/library/dd296651(v=ws.10).aspx
  edition: "2008"
  read_on: 2026-11-23
  note: Text for Windows Server 2008; it bears no date, the year is that of the release.

- id: dns-beside-ad-ds
  title: Integrating AD DS into an Existing DNS Infrastructure
  url: https://learn.microsoft.com/windows-server/identity/ad-ds/plan/integrating-ad-ds-into-an-existing-dns-infrastructure
  edition: "2025-05-12"
  read_on: 2026-12-25

- id: directory-integrated-dns
  title: Explain directory-integrated Domain Name System
  url: https://learn.microsoft.com/training/modules/understand-active-directory-domain-name-system/5-explain-directory-integrated-domain-name-system
  edition: "2026"
  read_on: 2026-11-23
  note: The opening with the comparison of the ways to store zones was read; it bears no date.

- id: rds-roles
  title: Remote Desktop Services roles
  url: https://learn.microsoft.com/windows-server/remote/remote-desktop-services/rds-roles
  edition: "2024-07-03"
  read_on: 2026-12-22
  covers: "2025"

- id: rd-broker-high-availability
  title: Configure RD Connection Broker for High Availability
  url: https://learn.microsoft.com/windows-server/remote/remote-desktop-services/rds-connection-broker-cluster
  edition: "2025-07-02"
  read_on: 2026-12-22

- id: rd-broker-high-availability-jp
  title: RD 接続ブローカー高可用性環境の標準的な構築手順について
  publisher: Microsoft Japan Windows Technology Support Blog
  url: https://jpwinsup.github.io/blog/2024/04/08/RemoteDesktopService/RDS/rdcbha-config
  edition: "2024-04-08"
  read_on: 2026-11-23
  note: The opening with the preparations was read.

- id: rd-broker-cluster-2008r2
  title: Windows Server 2008 R2 Highly Available (Clustered) Remote Desktop Connection Broker
  publisher: Microsoft (TechNet blog)
  url: https://blogs.technet.microsoft.com/mghazai/2010/05/12/windows-server-2008-r2-highly-available-clustered-remote-desktop-connection-broker/
  edition: "2010-05-12"
  read_on: 2026-11-23
  note: Only an excerpt was read.

- id: message-queuing-resource
  title: Message Queuing (cluster resource type)
  url: https://learn.microsoft.com/previous-versions/windows/desktop/mscs/message-queuing
  edition: "2018"
  read_on: 2026-11-23
  note: The text bears no date of its own.

- id: dfs-replication-faq
  title: "DFS Replication: Frequently Asked Questions (FAQ)"
  url: https://learn.microsoft.com/windows-server/storage/dfs-replication/dfsr-faq
  edition: "2019-04-30"
  read_on: 2026-12-25

- id: replicated-user-data
  title: Microsoft's Support Statement Around Replicated User Profile Data
  publisher: Microsoft (Ask the Directory Services Team)
  url: https://learn.microsoft.com/archive/blogs/askds/microsofts-support-statement-around-replicated-user-profile-data
  edition: "2010-09-01"
  read_on: 2026-11-23
  note: Only the opening was read.

- id: controllers-in-virtual-hosting
  title: Things to consider when you host Active Directory domain controllers in virtual hosting environments (KB 888794)
  url: https://learn.microsoft.com/troubleshoot/windows-server/active-directory/ad-dc-in-virtual-hosting-environment
  edition: "2026-02-12"
  read_on: 2026-12-25

- id: sql-failover-cluster-instances
  title: Always On Failover Cluster Instances (SQL Server)
  url: https://learn.microsoft.com/sql/sql-server/failover-clusters/windows/always-on-failover-cluster-instances-sql-server
  edition: "2017-01-18"
  read_on: 2026-12-25

- id: exchange-2010-high-availability
  title: New High Availability and Site Resilience Functionality (Exchange 2010)
  url: https://learn.microsoft.com/previous-versions/office/exchange-server-2010/dd335211(v=exchg.141)
  edition: "2011"
  read_on: 2026-12-25
  note: Text for Exchange 2010 SP2; its opening was read, and the year is that of the service pack.

- id: product-end-of-support
  title: Overview - Product End of Support & Retirements
  url: https://learn.microsoft.com/lifecycle/overview/product-end-of-support-overview
  edition: "2026"
  read_on: 2026-12-25
  note: The copy bears no date; the year is that of reading.

- id: supported-linux-guests
  title: Supported Linux and FreeBSD virtual machines for Hyper-V on Windows Server and Windows
  url: https://learn.microsoft.com/windows-server/virtualization/hyper-v/supported-linux-and-freebsd-virtual-machines-for-hyper-v-on-windows
  edition: "2024-10-25"
  read_on: 2026-12-25

- id: lifecycle-sql-server-2022
  title: SQL Server 2022 - Microsoft Lifecycle
  url: https://learn.microsoft.com/lifecycle/products/sql-server-2022
  edition: "2022"
  read_on: 2026-12-25
  note: Read in a mirror that bears no date and leaves out the days; these come from third parties' tables of the page.

- id: sql-on-smb
  title: Install SQL Server with SMB fileshare storage
  url: https://learn.microsoft.com/sql/database-engine/install-windows/install-sql-server-with-smb-fileshare-as-a-storage-option
  edition: "2017-09-05"
  read_on: 2026-12-25

- id: dhcp-failover-requirements
  title: DHCP Failover Requirements
  url: https://technet.microsoft.com/library/dn338982.aspx
  edition: "2013"
  read_on: 2026-12-25
  note: Only the beginning was read. The copy bears no date; it covers Windows Server 2012 and 2012 R2.

- id: sql-read-scale-overview
  title: Read-scale availability groups
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/read-scale-availability-groups
  edition: "2017-10-24"
  read_on: 2026-12-25

- id: sql-2017-requirements
  title: Hardware and software requirements for SQL Server 2017
  url: https://learn.microsoft.com/sql/sql-server/install/hardware-and-software-requirements-for-installing-sql-server-2017
  edition: "2026-07-20"
  read_on: 2026-12-25
  note: It covers SQL Server 2016 too.

- id: oracle-partitioning-policy
  title: Oracle Partitioning Policy
  publisher: Oracle
  url: https://www.oracle.com/assets/partitioning-070609.pdf
  edition: "2017"
  read_on: 2026-12-26
  note: Only the beginning was read, in an undated copy outside Oracle's site; the year is that which commentators give.

- id: oracle-soft-partitioning
  title: "Oracle Partitioning Policy Cost Impact: Real-World Scenarios"
  publisher: Redress Compliance
  url: https://www.redresscompliance.com/oracle-partitioning-policy-cost-impact-real-world-scenarios-of-soft-vs-hard-partitioning.html
  edition: "2026"
  read_on: 2026-12-26
  note: A licensing consultancy, not Oracle. Read as an undated excerpt; the year is an estimate.

- id: oracle-data-recovery-licensing
  title: Licensing Data Recovery Environments (summary of the Oracle paper)
  publisher: akoft.com
  url: https://akoft.com/2020/10/07/licensing-data-recovery-environments/
  edition: "2020-10-07"
  read_on: 2026-12-26
  note: Not by Oracle. It agrees with the beginning of Oracle's paper, which was read in a copy.

- id: upgrade-availability-replicas
  title: Upgrade availability group replicas
  url: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/upgrading-always-on-availability-group-replica-instances
  edition: "2018-01-10"
  read_on: 2027-01-10
