# Sources on what hosts, pools and lines carry.

- id: vmm-overcommit
  title: Details of the cluster overcommit algorithm in System Center 2012 R2 Virtual Machine Manager
  url: https://learn.microsoft.com/troubleshoot/system-center/vmm/cluster-overcommit-algorithm-details
  edition: "2020-04-29"
  read_on: 2026-12-19

- id: site-recovery-performance-test
  title: Test results for Hyper-V replication between sites with Azure Site Recovery
  url: https://learn.microsoft.com/azure/site-recovery/site-recovery-performance-and-scaling-testing-on-premises-to-on-premises
  edition: "2018-02-07"
  read_on: 2026-12-19
  note: Read in a stored copy of the documentation, which no longer holds the page.

- id: site-recovery-deployment-planner
  title: Analyze the Azure Site Recovery Deployment Planner report (Hyper-V)
  url: https://learn.microsoft.com/azure/site-recovery/hyper-v-deployment-planner-analyze-report
  edition: "2026-01-12"
  read_on: 2026-12-19

- id: azure-migrate-assessments
  title: About assessments in Azure Migrate
  url: https://learn.microsoft.com/azure/migrate/concepts-assessment-calculation
  edition: "2020-01-06"
  read_on: 2026-12-26
