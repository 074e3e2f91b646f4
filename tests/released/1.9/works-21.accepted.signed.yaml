schema: 1
project: Works with an existing cluster and a small recovery site
as_of: 2027-01-03
decisions:
  missed-5656f056:
    answer: accepted
    subject: 'Not met for MES DB: RTO when a host fails'
    choice: accept
  missed-f0d320bd:
    answer: declined
    subject: 'At risk for WAN link from Plant to Store: bandwidth'
    choice: accept
sites:
- name: Plant
  host_release: 2022
  standing: yes
  host_count: 3
  host_memory: 192
  shared_storage: {iscsi: yes}
  host_cores: 24
- name: Store
  role: dr
  host_release: 2022
  standing: yes
  host_count: 1
  host_memory: 128
  host_cores: 16
links:
- between: [Plant, Store]
  replica_mbps: 30
workloads:
- name: AD
  site: Plant
  product: ad-domain-controller
  memory: 8
  survive: {site: yes}
  disaster: {loss: 1 h, outage: 1 h}
  processors: 2
  disk_gb: 80
- name: ERP DB
  site: Plant
  product: sql-server
  sql_edition: standard
  memory: 64
  survive: {site: yes}
  tolerated: {loss: 0, outage: 2 min}
  disaster: {loss: 5 min, outage: 1 h}
  processors: 8
  disk_gb: 900
- name: ERP
  site: Plant
  product: other
  instances: 2
  memory: 24
  survive: {site: yes}
  tolerated: {outage: 10 min}
  disaster: {loss: 15 min, outage: 2 h}
  processors: 4
  disk_gb: 150
  depends_on: ERP DB
- name: MES DB
  site: Plant
  product: sql-server
  memory: 48
  survive: {site: yes}
  tolerated: {loss: 0, outage: 1 min}
  disaster: {loss: 1 min, outage: 30 min}
  processors: 8
  disk_gb: 500
- name: MES
  site: Plant
  product: other
  memory: 16
  survive: {site: yes}
  tolerated: {outage: 3 min}
  disaster: {loss: 1 h, outage: 1 h}
  processors: 4
  disk_gb: 120
  depends_on: MES DB
- name: Files
  site: Plant
  product: file-server
  memory: 16
  survive: {site: yes}
  tolerated: {outage: 5 min}
  disaster: {loss: 15 min, outage: 4 h}
  processors: 4
  disk_gb: 5000
- name: Drawings
  site: Plant
  product: file-server
  memory: 16
  survive: {site: yes}
  tolerated: {outage: 30 min}
  disaster: {loss: 1 h, outage: 8 h}
  processors: 4
  disk_gb: 3000
- name: Portal
  site: Plant
  product: web-server
  memory: 8
  survive: {site: yes}
  tolerated: {outage: 1 min}
  disaster: {outage: 1 h}
  processors: 2
  disk_gb: 80
  depends_on: ERP DB
- name: Licences
  site: Plant
  product: other
  usb_device: yes
  memory: 4
  tolerated: {outage: 30 min}
  processors: 2
  disk_gb: 60
- name: Labels
  site: Plant
  product: other
  memory: 8
  tolerated: {outage: 2 min}
  processors: 2
  disk_gb: 80
- name: Quality
  site: Plant
  product: other
  memory: 16
  survive: {site: yes}
  tolerated: {outage: 1 h}
  disaster: {loss: 4 h, outage: 1 d}
  processors: 4
  disk_gb: 300
- name: Time clock
  site: Plant
  product: other
  memory: 4
  tolerated: {outage: 4 h}
  processors: 2
  disk_gb: 60
- name: Reports
  site: Plant
  product: other
  memory: 32
  tolerated: {outage: 8 h}
  processors: 4
  disk_gb: 400
  depends_on: ERP DB
- name: Tools
  site: Plant
  product: other
  instances: 6
  memory: 8
  processors: 2
  disk_gb: 100
- name: Small 15
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 15 h}
  processors: 1
  disk_gb: 25
- name: Small 16
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 16 h}
  processors: 1
  disk_gb: 26
- name: Small 17
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 17 h}
  processors: 1
  disk_gb: 27
- name: Small 18
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 18 h}
  processors: 1
  disk_gb: 28
- name: Small 19
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 19 h}
  processors: 1
  disk_gb: 29
- name: Small 20
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 20 h}
  processors: 1
  disk_gb: 30
- name: Small 21
  site: Plant
  product: other
  memory: 1
  tolerated: {outage: 21 h}
  processors: 1
  disk_gb: 31
signed:
- name: 1.0
  date: 2027-01-03
  decided: |
    format: 1
    missed-73bd3b24 site:Plant workload:ERP 'workload:ERP DB' workload:MES workload:Reports: open
    missed-cd95b5d5 site:Store workload:AD 'workload:ERP DB' workload:MES workload:ERP workload:Drawings workload:Files 'workload:MES DB' workload:Portal workload:Quality: open
    missed-0f3bd968 workload:MES workload:Files: open
    missed-6911495e workload:Portal: open
    missed-cec0b798 workload:ERP: open
    missed-79187d1c 'workload:ERP DB': open
    missed-87a70bdd workload:Labels: open
    missed-d1e3aad9 'workload:MES DB': open
    missed-3380fffe site:Plant: open
    missed-f0d320bd site:Plant: made accept
    missed-5656f056 'workload:MES DB': made accept
    unanswered-fd1f3451: open
    site-loss-336aedb4 site:Plant workload:Labels workload:Licences 'workload:Time clock' workload:Reports 'workload:Small 15' 'workload:Small 16' 'workload:Small 17' 'workload:Small 18' 'workload:Small 19' 'workload:Small 20' 'workload:Small 21' workload:Tools: open
    replication-in-the-clear-40750ad2 workload:AD workload:Drawings workload:ERP 'workload:ERP DB' workload:Files workload:MES 'workload:MES DB' workload:Portal workload:Quality: open
    recovery-site-of-one-host-dbc2f08a site:Store: open
    unstated-witness-8d30fb01 site:Plant: open
    unstated-networks-2543dee6 site:Plant: open
    unstated-networks-f84d5b05 site:Store: open
    unstated-replication-29eb6e81 site:Plant workload:AD workload:Drawings workload:ERP 'workload:ERP DB' workload:Files workload:MES 'workload:MES DB' workload:Portal workload:Quality: open
  concluded: |
    status: not-met
    condition networks Plant: assumed-4ab2260a
    condition networks Store: assumed-08cae734
    condition replication Plant: assumed-9278b0aa
    hosts Plant: HV
    hosts Store: DR
    vms AD member Plant-1: 1
    vms AD replica Store-1: 1
    vms Drawings member Plant-1: 1
    vms Drawings replica Store-1: 1
    vms 'ERP DB' member Plant-1: 1
    vms 'ERP DB' replica Store-1: 1
    vms Files member Plant-1: 1
    vms Files replica Store-1: 1
    vms Labels member Plant-1: 1
    vms Licences member Plant-1: 1
    vms 'MES DB' member Plant-1: 1
    vms 'MES DB' replica Store-1: 1
    vms Quality member Plant-1: 1
    vms Quality replica Store-1: 1
    vms 'Small 15' member Plant-1: 1
    vms 'Small 16' member Plant-1: 1
    vms 'Small 17' member Plant-1: 1
    vms 'Small 18' member Plant-1: 1
    vms 'Small 19' member Plant-1: 1
    vms 'Small 20' member Plant-1: 1
    vms 'Small 21' member Plant-1: 1
    vms 'Time clock' member Plant-1: 1
    vms Tools member Plant-1: 1 2 3 4 5 6
    vms ERP member Plant-1: 1 2
    vms ERP replica Store-1: 1 2
    vms Portal member Plant-1: 1
    vms Portal replica Store-1: 1
    vms Reports member Plant-1: 1
    vms MES member Plant-1: 1
    vms MES replica Store-1: 1
  assessed: |
    overall: not-met
    host-loss/survival//AD, Plant-1: met achieved=120..360
    site-loss/rto//AD, Plant-1: not-met required=3600
    site-loss/rpo//AD, Plant-1: at-risk required=3600 achieved=300..inf
    host-loss/rto//Drawings, Plant-1: met required=1800 achieved=120..360
    site-loss/rto//Drawings, Plant-1: not-met required=28800
    site-loss/rpo//Drawings, Plant-1: at-risk required=3600 achieved=300..inf
    host-loss/rto//ERP, Plant-1: at-risk required=600 achieved=120..inf
    site-loss/rto//ERP, Plant-1: not-met required=7200
    site-loss/rpo//ERP, Plant-1: at-risk required=900 achieved=300..inf
    host-loss/rto//ERP DB, Plant-1: at-risk required=120 achieved=120..inf
    host-loss/rpo//ERP DB, Plant-1: met required=0 achieved=0..0
    site-loss/rto//ERP DB, Plant-1: not-met required=3600
    site-loss/rpo//ERP DB, Plant-1: at-risk required=300 achieved=30..inf
    host-loss/rto//Files, Plant-1: at-risk required=300 achieved=120..360
    site-loss/rto//Files, Plant-1: not-met required=14400
    site-loss/rpo//Files, Plant-1: at-risk required=900 achieved=300..inf
    host-loss/rto//Labels, Plant-1: at-risk required=120 achieved=120..360
    host-loss/rto//Licences, Plant-1: met required=1800 achieved=120..360
    host-loss/rto//MES, Plant-1: at-risk required=180 achieved=120..inf
    site-loss/rto//MES, Plant-1: not-met required=3600
    site-loss/rpo//MES, Plant-1: at-risk required=3600 achieved=300..inf
    host-loss/rto//MES DB, Plant-1: not-met required=60 achieved=120..inf
    host-loss/rpo//MES DB, Plant-1: met required=0 achieved=0..0
    site-loss/rto//MES DB, Plant-1: not-met required=1800
    site-loss/rpo//MES DB, Plant-1: at-risk required=60 achieved=30..inf
    host-loss/rto//Portal, Plant-1: not-met required=60 achieved=120..inf
    site-loss/rto//Portal, Plant-1: not-met required=3600
    host-loss/rto//Quality, Plant-1: met required=3600 achieved=120..360
    site-loss/rto//Quality, Plant-1: not-met required=86400
    site-loss/rpo//Quality, Plant-1: at-risk required=14400 achieved=300..inf
    host-loss/rto//Reports, Plant-1: at-risk required=28800 achieved=120..inf
    host-loss/rto//Small 15, Plant-1: met required=54000 achieved=120..360
    host-loss/rto//Small 16, Plant-1: met required=57600 achieved=120..360
    host-loss/rto//Small 17, Plant-1: met required=61200 achieved=120..360
    host-loss/rto//Small 18, Plant-1: met required=64800 achieved=120..360
    host-loss/rto//Small 19, Plant-1: met required=68400 achieved=120..360
    host-loss/rto//Small 20, Plant-1: met required=72000 achieved=120..360
    host-loss/rto//Small 21, Plant-1: met required=75600 achieved=120..360
    host-loss/rto//Time clock, Plant-1: met required=14400 achieved=120..360
    host-loss/survival//Tools, Plant-1: met achieved=120..360
    normal-operation/memory//Plant-1: met required=343 achieved=576..576
    host-loss/memory//Plant-1: at-risk required=343 achieved=384..384
    normal-operation/processors//Plant-1: met required=73 achieved=282..282
    host-loss/processors//Plant-1: met required=73 achieved=188..188
    normal-operation/disk//Plant-1: unknown required=11676
    site-loss/memory//Store-1: not-met required=240 achieved=128..128
    site-loss/processors//Store-1: met required=44 achieved=62..62
    normal-operation/disk//Store-1: unknown required=10280
    normal-operation/bandwidth//Plant-1, Plant - Store: at-risk required=307 achieved=30..30
  ordered: |
    format: 1
  proposed: |
    format: 1
    site:Store: shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    workload:AD: second_copy.site
    workload:Drawings: second_copy.site
    workload:ERP: second_copy.site
    workload:ERP DB: second_copy.site
    workload:Files: second_copy.site
    workload:MES: second_copy.site
    workload:MES DB: second_copy.site
    workload:Portal: second_copy.site
    workload:Quality: second_copy.site
  advised: |
    platform/site:Plant: host-cluster recommended
    host_storage/site:Plant: iscsi suitable
    witness/site:Plant: disk recommended
    machine_storage/site:Plant: csv recommended
    csv_file_system/site:Plant: ntfs recommended
    placement/site:Plant: dynamic recommended
    disk_format/site:Plant: vhdx recommended
    network_pattern/site:Plant: separate recommended
    network.guest-service/site:Plant: own-network recommended
    network_redundancy.guest-service/site:Plant: set recommended
    virtual_switch.guest-service/site:Plant: own-switch recommended
    network_role.guest-service/site:Plant: absent recommended
    network.management/site:Plant: own-network recommended
    network_redundancy.management/site:Plant: lbfo-team recommended
    virtual_switch.management/site:Plant: no-switch recommended
    network_role.management/site:Plant: 3 recommended
    network.csv/site:Plant: own-network recommended
    network_redundancy.csv/site:Plant: separate-segments recommended
    virtual_switch.csv/site:Plant: no-switch recommended
    network_role.csv/site:Plant: 1 recommended
    network.live-migration/site:Plant: own-network recommended
    network_redundancy.live-migration/site:Plant: separate-segments recommended
    virtual_switch.live-migration/site:Plant: no-switch recommended
    network_role.live-migration/site:Plant: 1 recommended
    network.iscsi-host/site:Plant: own-network recommended
    network_redundancy.iscsi-host/site:Plant: mpio recommended
    virtual_switch.iscsi-host/site:Plant: no-switch recommended
    network_role.iscsi-host/site:Plant: 0 recommended
    network.iscsi-guest/site:Plant: nothing suitable
    csv_metric/site:Plant: automatic recommended
    replica_broker/site:Plant: broker suitable
    platform/site:Store: standalone suitable
    disk_format/site:Store: vhdx recommended
    network_pattern/site:Store: converged recommended
    network.iscsi-host/site:Store: nothing suitable
    network.iscsi-guest/site:Store: nothing suitable
    replica_broker/site:Store: nothing suitable
    pair/workload:AD: nothing+restart-and-live-migration recommended
    second_copy/workload:AD: hyper-v-replica recommended
    replica_interval/workload:AD: 5-minutes suitable
    replica_authentication/workload:AD: kerberos suitable
    monitoring/workload:AD: heartbeat suitable
    pair/workload:Drawings: nothing+restart-and-live-migration recommended
    second_copy/workload:Drawings: hyper-v-replica recommended
    replica_interval/workload:Drawings: 5-minutes suitable
    replica_authentication/workload:Drawings: kerberos suitable
    monitoring/workload:Drawings: heartbeat suitable
    pair/workload:ERP: nothing+restart-and-live-migration recommended
    second_copy/workload:ERP: hyper-v-replica recommended
    replica_interval/workload:ERP: 5-minutes suitable
    replica_authentication/workload:ERP: kerberos suitable
    monitoring/workload:ERP: heartbeat suitable
    pair/workload:ERP DB: nothing+restart-and-live-migration recommended
    second_copy/workload:ERP DB: hyper-v-replica recommended
    replica_interval/workload:ERP DB: 30-seconds recommended
    replica_authentication/workload:ERP DB: kerberos suitable
    monitoring/workload:ERP DB: heartbeat suitable
    pair/workload:Files: nothing+restart-and-live-migration recommended
    second_copy/workload:Files: hyper-v-replica recommended
    replica_interval/workload:Files: 5-minutes suitable
    replica_authentication/workload:Files: kerberos suitable
    monitoring/workload:Files: heartbeat suitable
    pair/workload:Labels: nothing+restart-and-live-migration recommended
    second_copy/workload:Labels: nothing suitable
    monitoring/workload:Labels: heartbeat suitable
    pair/workload:Licences: nothing+restart-and-live-migration recommended
    second_copy/workload:Licences: nothing suitable
    monitoring/workload:Licences: heartbeat suitable
    pair/workload:MES: nothing+restart-and-live-migration recommended
    second_copy/workload:MES: hyper-v-replica recommended
    replica_interval/workload:MES: 5-minutes suitable
    replica_authentication/workload:MES: kerberos suitable
    monitoring/workload:MES: heartbeat suitable
    pair/workload:MES DB: nothing+restart-and-live-migration discouraged
    second_copy/workload:MES DB: hyper-v-replica recommended
    replica_interval/workload:MES DB: 30-seconds recommended
    replica_authentication/workload:MES DB: kerberos suitable
    monitoring/workload:MES DB: heartbeat suitable
    pair/workload:Portal: nothing+restart-and-live-migration discouraged
    second_copy/workload:Portal: hyper-v-replica recommended
    replica_interval/workload:Portal: 5-minutes suitable
    replica_authentication/workload:Portal: kerberos suitable
    monitoring/workload:Portal: heartbeat suitable
    pair/workload:Quality: nothing+restart-and-live-migration recommended
    second_copy/workload:Quality: hyper-v-replica recommended
    replica_interval/workload:Quality: 5-minutes suitable
    replica_authentication/workload:Quality: kerberos suitable
    monitoring/workload:Quality: heartbeat suitable
    pair/workload:Reports: nothing+restart-and-live-migration recommended
    second_copy/workload:Reports: nothing suitable
    monitoring/workload:Reports: heartbeat suitable
    pair/workload:Small 15: nothing+restart-and-live-migration recommended
    second_copy/workload:Small 15: nothing suitable
    monitoring/workload:Small 15: heartbeat suitable
    pair/workload:Small 16: nothing+restart-and-live-migration recommended
    second_copy/workload:Small 16: nothing suitable
    monitoring/workload:Small 16: heartbeat suitable
    pair/workload:Small 17: nothing+restart-and-live-migration recommended
    second_copy/workload:Small 17: nothing suitable
    monitoring/workload:Small 17: heartbeat suitable
    pair/workload:Small 18: nothing+restart-and-live-migration recommended
    second_copy/workload:Small 18: nothing suitable
    monitoring/workload:Small 18: heartbeat suitable
    pair/workload:Small 19: nothing+restart-and-live-migration recommended
    second_copy/workload:Small 19: nothing suitable
    monitoring/workload:Small 19: heartbeat suitable
    pair/workload:Small 20: nothing+restart-and-live-migration recommended
    second_copy/workload:Small 20: nothing suitable
    monitoring/workload:Small 20: heartbeat suitable
    pair/workload:Small 21: nothing+restart-and-live-migration recommended
    second_copy/workload:Small 21: nothing suitable
    monitoring/workload:Small 21: heartbeat suitable
    pair/workload:Time clock: nothing+restart-and-live-migration recommended
    second_copy/workload:Time clock: nothing suitable
    monitoring/workload:Time clock: heartbeat suitable
    pair/workload:Tools: nothing+restart-and-live-migration recommended
    second_copy/workload:Tools: nothing suitable
    monitoring/workload:Tools: heartbeat suitable
    all-controllers-inside/workload:AD: warning
    isolation-delays-failover/workload:ERP DB: warning
    isolation-delays-failover/workload:Labels: warning
    isolation-delays-failover/workload:MES: warning
    isolation-delays-failover/workload:MES DB: warning
    isolation-delays-failover/workload:Portal: warning
    lone-controller-replicated/workload:AD: warning
    recovery-site-of-one-host/workload:AD: warning
    recovery-site-of-one-host/workload:Drawings: warning
    recovery-site-of-one-host/workload:ERP: warning
    recovery-site-of-one-host/workload:ERP DB: warning
    recovery-site-of-one-host/workload:Files: warning
    recovery-site-of-one-host/workload:MES: warning
    recovery-site-of-one-host/workload:MES DB: warning
    recovery-site-of-one-host/workload:Portal: warning
    recovery-site-of-one-host/workload:Quality: warning
    replica-like-asynchronous-mirroring/workload:ERP DB: warning
    replica-like-asynchronous-mirroring/workload:MES DB: warning
    replication-in-the-clear/workload:AD: warning
    replication-in-the-clear/workload:Drawings: warning
    replication-in-the-clear/workload:ERP: warning
    replication-in-the-clear/workload:ERP DB: warning
    replication-in-the-clear/workload:Files: warning
    replication-in-the-clear/workload:MES: warning
    replication-in-the-clear/workload:MES DB: warning
    replication-in-the-clear/workload:Portal: warning
    replication-in-the-clear/workload:Quality: warning
    single-domain-controller/workload:AD: warning
    usb-device-not-passed-through/workload:Licences: warning
  design: |
    schema: 1
    project: Works with an existing cluster and a small recovery site
    as_of: 2027-01-03
    decisions:
      missed-5656f056:
        answer: accepted
        subject: 'Not met for MES DB: RTO when a host fails'
        choice: accept
      missed-f0d320bd:
        answer: declined
        subject: 'At risk for WAN link from Plant to Store: bandwidth'
        choice: accept
    sites:
    - name: Plant
      host_release: 2022
      standing: yes
      host_count: 3
      host_memory: 192
      shared_storage: {iscsi: yes}
      host_cores: 24
    - name: Store
      role: dr
      host_release: 2022
      standing: yes
      host_count: 1
      host_memory: 128
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      host_cores: 16
    links:
    - between: [Plant, Store]
      replica_mbps: 30
    workloads:
    - name: AD
      site: Plant
      product: ad-domain-controller
      memory: 8
      survive: {site: yes}
      disaster: {loss: 1 h, outage: 1 h}
      second_copy: {site: Store}
      processors: 2
      disk_gb: 80
    - name: ERP DB
      site: Plant
      product: sql-server
      sql_edition: standard
      memory: 64
      survive: {site: yes}
      tolerated: {loss: 0, outage: 2 min}
      disaster: {loss: 5 min, outage: 1 h}
      second_copy: {site: Store}
      processors: 8
      disk_gb: 900
    - name: ERP
      site: Plant
      product: other
      instances: 2
      memory: 24
      survive: {site: yes}
      tolerated: {outage: 10 min}
      disaster: {loss: 15 min, outage: 2 h}
      second_copy: {site: Store}
      processors: 4
      disk_gb: 150
      depends_on: ERP DB
    - name: MES DB
      site: Plant
      product: sql-server
      memory: 48
      survive: {site: yes}
      tolerated: {loss: 0, outage: 1 min}
      disaster: {loss: 1 min, outage: 30 min}
      second_copy: {site: Store}
      processors: 8
      disk_gb: 500
    - name: MES
      site: Plant
      product: other
      memory: 16
      survive: {site: yes}
      tolerated: {outage: 3 min}
      disaster: {loss: 1 h, outage: 1 h}
      second_copy: {site: Store}
      processors: 4
      disk_gb: 120
      depends_on: MES DB
    - name: Files
      site: Plant
      product: file-server
      memory: 16
      survive: {site: yes}
      tolerated: {outage: 5 min}
      disaster: {loss: 15 min, outage: 4 h}
      second_copy: {site: Store}
      processors: 4
      disk_gb: 5000
    - name: Drawings
      site: Plant
      product: file-server
      memory: 16
      survive: {site: yes}
      tolerated: {outage: 30 min}
      disaster: {loss: 1 h, outage: 8 h}
      second_copy: {site: Store}
      processors: 4
      disk_gb: 3000
    - name: Portal
      site: Plant
      product: web-server
      memory: 8
      survive: {site: yes}
      tolerated: {outage: 1 min}
      disaster: {outage: 1 h}
      second_copy: {site: Store}
      processors: 2
      disk_gb: 80
      depends_on: ERP DB
    - name: Licences
      site: Plant
      product: other
      usb_device: yes
      memory: 4
      tolerated: {outage: 30 min}
      processors: 2
      disk_gb: 60
    - name: Labels
      site: Plant
      product: other
      memory: 8
      tolerated: {outage: 2 min}
      processors: 2
      disk_gb: 80
    - name: Quality
      site: Plant
      product: other
      memory: 16
      survive: {site: yes}
      tolerated: {outage: 1 h}
      disaster: {loss: 4 h, outage: 1 d}
      second_copy: {site: Store}
      processors: 4
      disk_gb: 300
    - name: Time clock
      site: Plant
      product: other
      memory: 4
      tolerated: {outage: 4 h}
      processors: 2
      disk_gb: 60
    - name: Reports
      site: Plant
      product: other
      memory: 32
      tolerated: {outage: 8 h}
      processors: 4
      disk_gb: 400
      depends_on: ERP DB
    - name: Tools
      site: Plant
      product: other
      instances: 6
      memory: 8
      processors: 2
      disk_gb: 100
    - name: Small 15
      site: Plant
      product: other
      memory: 1
      tolerated: {outage: 15 h}
      processors: 1
      disk_gb: 25
    - name: Small 16
      site: Plant
      product: other
      memory: 1
      tolerated: {outage: 16 h}
      processors: 1
      disk_gb: 26
    - name: Small 17
      site: Plant
      product: other
      memory: 1
      tolerated: {outage: 17 h}
      processors: 1
      disk_gb: 27
    - name: Small 18
      site: Plant
      product: other
      memory: 1
      tolerated: {outage: 18 h}
      processors: 1
      disk_gb: 28
    - name: Small 19
      site: Plant
      product: other
      memory: 1
      tolerated: {outage: 19 h}
      processors: 1
      disk_gb: 29
    - name: Small 20
      site: Plant
      product: other
      memory: 1
      tolerated: {outage: 20 h}
      processors: 1
      disk_gb: 30
    - name: Small 21
      site: Plant
      product: other
      memory: 1
      tolerated: {outage: 21 h}
      processors: 1
      disk_gb: 31
