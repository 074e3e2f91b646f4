schema: 1
project: College health check
as_of: 2027-01-02
decisions:
  missed-1a9b1045:
    answer: accepted
    subject: 'Not met for Home drives, Moodle, Student DB and Student portal: backup retention after data corruption'
    choice: cure
    topic: missed
    replaced_choice: accept
    workloads:
    - Home drives
    - Moodle
    - Student DB
    - Student portal
    changes:
    - site: Campus
      question: backup.kept_days
      value: 30
      replaced: 14
  missed-2e24a8c5:
    answer: declined
    subject: 'Not met for Campus: disk space'
    choice: accept
  missed-5c6d5629:
    answer: declined
    subject: 'At risk for Door access: RTO when a host fails'
    choice: accept
  missed-d3237b3d:
    answer: declined
    subject: 'At risk for Home drives, Moodle, Student DB and Student portal: an isolated backup after data corruption'
    choice: accept
tiers:
- name: Records
  tolerated: {outage: 15 min}
  restore: {loss: 1 d, outage: 1 d, back_to: 30 d}
sites:
- name: Campus
  host_release: 2019
  standing: yes
  host_count: 4
  host_installed_memory: 256
  shared_storage: {s2d: yes}
  wishes: {witness: nothing, network_pattern: converged}
  s2d: {drives: 4, drive_gb: 1920}
  adapters: 4
  adapters_speed: from-10
  switches: 2
  host_cores: 20
  backup: {hours: 24, kept_days: 14, restore_mb_s: 300, isolated: no}
  planned:
    backup: {kept_days: 30}
workloads:
- name: AD
  site: Campus
  product: ad-domain-controller
  deployment: multi-master
  instances: 2
  memory: 8
  processors: 2
  disk_gb: 100
- name: Student DB
  site: Campus
  product: sql-server
  sql_edition: standard
  memory: 64
  tier: Records
  processors: 8
  disk_gb: 900
- name: Student portal
  site: Campus
  product: web-server
  memory: 16
  tier: Records
  processors: 4
  disk_gb: 150
  depends_on: Student DB
- name: Moodle
  site: Campus
  product: other
  guest_system: linux
  memory: 32
  tier: Records
  processors: 8
  disk_gb: 1800
- name: Home drives
  site: Campus
  product: file-server
  memory: 16
  tier: Records
  processors: 4
  disk_gb: 5000
- name: Library
  site: Campus
  product: other
  memory: 8
  processors: 2
  disk_gb: 200
- name: Door access
  site: Campus
  product: other
  memory: 8
  tolerated: {outage: 5 min}
  processors: 2
  disk_gb: 100
- name: Print
  site: Campus
  product: print-server
  memory: 8
  processors: 2
  disk_gb: 100
- name: Timetable
  site: Campus
  product: other
  memory: 8
  processors: 2
  disk_gb: 100
- name: Imaging
  site: Campus
  product: other
  memory: 16
  processors: 4
  disk_gb: 900
