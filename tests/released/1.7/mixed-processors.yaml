schema: 1
project: Secondary school
as_of: 2027-01-01
tiers:
- name: Teaching
  tolerated: {outage: 30 min}
  survive: {corruption: yes}
  restore: {loss: 1 d, outage: 8 h, back_to: 30 d}
- name: Other
  tolerated: {outage: 8 h}
  survive: {corruption: yes}
  restore: {loss: 1 d, outage: 2 d, back_to: 30 d}
sites:
- name: School
  host_release: 2025
  host_count: 4
  host_processors: other-makers
  growth_percent: 20
workloads:
- name: AD
  site: School
  product: ad-domain-controller
  instances: 2
  memory: 4
  tier: Teaching
  processors: 2
  disk_gb: 80
- name: Pupil records
  site: School
  product: sql-server
  memory: 24
  tier: Teaching
  processors: 4
  disk_gb: 250
- name: Home folders
  site: School
  product: file-server
  memory: 12
  tier: Teaching
  processors: 4
  disk_gb: 5000
- name: Print
  site: School
  product: print-server
  memory: 4
  tier: Other
  processors: 2
  disk_gb: 80
- name: Learning platform
  site: School
  product: other
  guest_system: linux
  instances: 2
  memory: 8
  tier: Teaching
  processors: 2
  disk_gb: 200
- name: Services
  site: School
  product: other
  instances: 8
  memory: 6
  tier: Other
  processors: 2
  disk_gb: 100
