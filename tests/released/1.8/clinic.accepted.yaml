schema: 1
project: Existing clinic, two standalone hosts, no second site
as_of: 2027-01-01
decisions:
  missed-3b3a7574:
    answer: declined
    subject: 'At risk for Clinic: disk space'
    choice: accept
  missed-5995a615:
    answer: declined
    subject: 'Not met for Billing, Images, Records and Records DB: RTO when a host fails; Not met for Print: continued service when a host fails'
    choice: accept
  missed-acea8fcc:
    answer: declined
    subject: 'Not met for Clinic: memory when a host fails'
    choice: accept
  refused-7076934f:
    answer: declined
    subject: 'Unsupported configuration: the 6 VMs other than Print'
    choice: accept
sites:
- name: Clinic
  host_release: 2022
  standing: yes
  host_count: 2
  host_memory: 96
  host_cores: 12
  volume_gb: 4000
workloads:
- name: AD
  site: Clinic
  product: ad-domain-controller
  instances: 2
  memory: 4
  survive: {site: yes}
  disaster: {loss: 1 d, outage: 4 h}
  processors: 2
  disk_gb: 80
- name: Records DB
  site: Clinic
  product: sql-server
  sql_edition: standard
  deployment: standalone
  memory: 48
  survive: {site: yes}
  tolerated: {loss: 0, outage: 15 min}
  disaster: {loss: 15 min, outage: 4 h}
  processors: 8
  disk_gb: 600
- name: Records
  site: Clinic
  product: other
  instances: 1
  memory: 16
  survive: {site: yes}
  tolerated: {outage: 15 min}
  disaster: {loss: 1 h, outage: 4 h}
  processors: 4
  disk_gb: 150
  depends_on: Records DB
- name: Images
  site: Clinic
  product: file-server
  deployment: standalone
  memory: 16
  survive: {site: yes}
  tolerated: {loss: 5 min, outage: 1 h}
  disaster: {loss: 4 h, outage: 8 h}
  processors: 4
  disk_gb: 2500
- name: Billing
  site: Clinic
  product: other
  instances: 1
  memory: 16
  survive: {site: yes}
  tolerated: {outage: 30 min}
  disaster: {loss: 1 d, outage: 1 d}
  processors: 4
  disk_gb: 200
- name: Print
  site: Clinic
  product: print-server
  memory: 4
  processors: 2
  disk_gb: 80
