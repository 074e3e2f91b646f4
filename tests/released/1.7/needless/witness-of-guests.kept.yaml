schema: 1
as_of: 2027-01-01
decisions:
  basic-group-e3b0c442:
    answer: accepted
    subject: 'Edition of SQL Server: DB'
    choice: standard
  site-loss-d9093e1e:
    answer: accepted
    subject: 'Loss of the site: Main'
    choice: keep-local
sites:
- name: Main
  host_release: 2025
workloads:
- name: DB
  site: Main
  product: sql-server
  memory: 8
  tolerated: {outage: 2 min}
  processors: 2
  disk_gb: 100
