# Sources on equipment and licences.

- id: sql-arc-licensing
  title: "Manage licensing and billing of SQL Server enabled by Azure Arc"
  url: https://learn.microsoft.com/sql/sql-server/azure-arc/manage-license-billing
  edition: "2024-03-31"
  read_on: 2026-12-25

- id: automatic-vm-activation
  title: "Automatic Virtual Machine Activation in Windows Server"
  url: https://learn.microsoft.com/windows-server/get-started/automatic-vm-activation
  edition: "2023-09-19"
  read_on: 2026-12-25

- id: windows-2016-licensing
  title: "Microsoft Windows Server 2016 Licensing Requirements"
  publisher: Blue Solutions
  url: http://support.bluesolutions.co.uk/customer/en/portal/articles/2859135-microsoft-windows-server-2016-licensing-requirements
  edition: "2017-08-15"
  read_on: 2026-12-25
  note: Only the beginning was read.

- id: virtual-licensing-revisited
  title: "Microsoft Server Licensing in a Virtual Environment Revisited"
  publisher: Altaro
  url: https://www.altaro.com/hyper-v/microsoft-server-licensing-virtual-environment-revisited/
  edition: "2015"
  read_on: 2026-12-25
  note: Only the beginning was read; the year is estimated.

- id: windows-per-vm-licensing
  title: "Microsoft Windows Server per VM licensing"
  publisher: Quexcel
  url: https://www.quexcel.com/knowledge-base/knowledge-base/microsoft-windows-server-per-vm-licensing/
  edition: "2022"
  read_on: 2026-12-25
  note: Only the beginning was read; the year is estimated.

- id: disaster-recovery-rights
  title: "Microsoft Licensing Primer"
  publisher: Republic of IT (forum)
  url: https://republicofit.com/post/126657
  edition: "2015"
  read_on: 2026-12-25
  note: Only the beginning was read; the year is estimated.

- id: windows-licensing-guide
  title: "Windows Server 2025 Licensing: CAL, Per-Core, Datacenter Guide"
  publisher: LicenseDay
  url: https://licenseday.com/windows-server-2025-licensing-cal-per-core-datacenter-guide/
  edition: "2025"
  read_on: 2026-12-25
  note: Only the beginning was read; the year is estimated.

- id: windows-2025-price-rise
  title: "Licensing blog: virtualization"
  publisher: Licensing School
  url: https://www.licensingschool.co.uk/licensing-blog/tag/virtualization
  edition: "2025"
  read_on: 2026-12-25
  note: Only the beginning was read; the year is estimated.

- id: sql-2022-licensing
  title: "SQL Server 2022 Licensing: Strategic Guide for ITAM Professionals"
  publisher: Redress Compliance
  url: https://redresscompliance.com/sql-server-2022-licensing-article.html
  edition: "2026"
  read_on: 2026-12-25
  note: Only the beginning was read.

- id: sql-2022-licensing-guide
  title: "SQL Server 2022 licensing. Decided before you install"
  publisher: Redress Compliance
  url: https://redresscompliance.com/sql-server-2022-licensing-a-comprehensive-guide
  edition: "2026"
  read_on: 2026-12-25
  note: Only the beginning was read.

- id: sql-licence-mobility
  title: "License mobility and true-up strategy for SQL Server in virtualized environments"
  publisher: Redress Compliance
  url: https://redresscompliance.com/license-mobility-and-true-up-strategy-for-sql-server-in-virtualized-environments
  edition: "2025"
  read_on: 2026-12-25
  note: Only the beginning was read; the year is estimated.

- id: sql-failover-rights
  title: "Take notice of Microsoft's SQL Server changed fail-over rights"
  publisher: Noventiq
  url: https://knowledgebase.noventiq.co.uk/take-notice-of-microsofts-sql-server-changed-fail-over-rights
  edition: "2019-11"
  read_on: 2026-12-25
  note: Only the beginning was read.

- id: sql-assurance-benefits
  title: Which benefits are included with Software Assurance for Microsoft SQL Server 2016?
  publisher: License Library
  url: https://license-library.de/en/use-cases/which-benefits-are-included-with-software-assurance-for-microsoft-sql-server-2016/
  edition: "2017-08"
  read_on: 2026-12-29
  note: The date is that of the Product Terms that it summarises.

- id: sql-free-passive-replicas
  title: Business continuity and HADR for SQL Server on Azure VMs
  url: https://learn.microsoft.com/azure/azure-sql/virtual-machines/windows/business-continuity-high-availability-disaster-recovery-hadr-overview
  edition: "2025-09-17"
  read_on: 2027-01-02
  note: The sections that were read also cover a primary server on premises.

- id: sql-know-your-limits
  title: "SQL Server 2016 SP1: Know your limits"
  url: https://blogs.msdn.microsoft.com/sql_server_team/sql-server-2016-sp1-know-your-limits/
  edition: "2016"
  read_on: 2026-12-25
  note: Read as an undated excerpt; the year is that of the service pack.

- id: sql-editions-2014
  title: Features Supported by the Editions of SQL Server 2014
  url: https://github.com/MicrosoftDocs/sql-docs/blob/030aebcb4c7af202a607e8fcec75175759a857c5/docs/2014/getting-started/features-supported-by-the-editions-of-sql-server-2014.md
  edition: "2017-05-24"
  read_on: 2026-12-25

- id: sql-standard-memory-2012
  title: Changes to Max Memory
  publisher: SQL Solutions Group
  url: https://sqlsolutionsgroup.com/max-memory
  edition: "2014"
  read_on: 2026-12-25
  note: Read as an undated excerpt; the year is an estimate.

- id: sql-compute-capacity
  title: Compute capacity limits by edition of SQL Server
  url: https://learn.microsoft.com/sql/sql-server/compute-capacity-limits-by-edition-of-sql-server
  edition: "2026-08-13"
  read_on: 2026-12-25

- id: windows-2025-plans
  title: Microsoft Windows Server plans and pricing
  publisher: API Evangelist
  url: https://github.com/api-evangelist/microsoft-windows-server/blob/main/plans/microsoft-windows-server-plans-pricing.yml
  edition: "2026-05-05"
  read_on: 2026-12-25
  note: A generated summary that names Microsoft's pricing page as its source; only the beginning was read.
