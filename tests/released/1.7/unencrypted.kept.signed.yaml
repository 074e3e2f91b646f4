schema: 1
project: Joinery with a warehouse
as_of: 2027-01-01
replication_encryption: no
decisions:
  recovery-site-of-one-host-c6c8fa6a:
    answer: accepted
    remark: Agreed.
    subject: 'Hosts at the recovery site: Warehouse'
    choice: one-host
  replication-in-the-clear-af7672be:
    answer: accepted
    remark: Agreed.
    subject: 'Encryption of the replication: ERP and ERP DB'
    choice: unencrypted
  site-loss-b1875313:
    answer: accepted
    remark: Agreed.
    subject: 'Loss of the site: Works'
    choice: copy-backup
tiers:
- name: Core
  survive: {site: yes, corruption: yes}
  tolerated: {outage: 15 min}
  disaster: {loss: 15 min, outage: 4 h}
  restore: {loss: 1 d, outage: 8 h, back_to: 30 d}
- name: Rest
  tolerated: {outage: 4 h}
  survive: {corruption: yes}
  restore: {loss: 1 d, outage: 1 d, back_to: 30 d}
sites:
- name: Works
  host_release: 2025
  growth_percent: 20
- name: Warehouse
  role: dr
  host_release: 2025
links:
- between: [Works, Warehouse]
  replica_mbps: 100
workloads:
- name: AD
  site: Works
  product: ad-domain-controller
  instances: 2
  memory: 4
  tier: Core
  processors: 2
  disk_gb: 80
- name: ERP DB
  site: Works
  product: sql-server
  memory: 32
  tier: Core
  processors: 4
  disk_gb: 400
- name: ERP
  site: Works
  product: other
  memory: 16
  tier: Core
  processors: 4
  disk_gb: 120
  depends_on: ERP DB
- name: Drawings
  site: Works
  product: file-server
  memory: 8
  tier: Rest
  processors: 2
  disk_gb: 2500
- name: Print
  site: Works
  product: print-server
  memory: 4
  tier: Rest
  processors: 2
  disk_gb: 80
- name: Tools
  site: Works
  product: other
  instances: 5
  memory: 6
  tier: Rest
  processors: 2
  disk_gb: 100
signed:
- name: 1.0
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/rto//AD, Works-1: met required=900 achieved=10..60
    site-loss/rto//AD, Works-1: met required=14400 achieved=10..60
    site-loss/rpo//AD, Works-1: met required=900 achieved=60..900
    host-loss/rto//Drawings, Works-1: met required=14400 achieved=120..360
    host-loss/rto//ERP, Works-1: met required=900 achieved=120..360
    site-loss/rto//ERP, Works-1: met required=14400 achieved=900..3600
    site-loss/rpo//ERP, Works-1: met required=900 achieved=300..600
    host-loss/rto//ERP DB, Works-1: met required=900 achieved=120..360
    site-loss/rto//ERP DB, Works-1: met required=14400 achieved=900..3600
    site-loss/rpo//ERP DB, Works-1: met required=900 achieved=300..600
    host-loss/rto//Print, Works-1: met required=14400 achieved=120..360
    host-loss/rto//Tools, Works-1: met required=14400 achieved=120..360
    normal-operation/memory//Works-1: met required=118 achieved=344..344
    host-loss/memory//Works-1: met required=118 achieved=172..172
    normal-operation/processors//Works-1: met required=32 achieved=124..124
    host-loss/processors//Works-1: met required=32 achieved=62..62
    normal-operation/disk//Works-1: met required=4512 achieved=8940..8940
    normal-operation/memory//Warehouse-1: met required=5 achieved=172..172
    site-loss/memory//Warehouse-1: met required=63 achieved=172..172
    normal-operation/processors//Warehouse-1: met required=3 achieved=62..62
    site-loss/processors//Warehouse-1: met required=12 achieved=62..62
    normal-operation/bandwidth//Works-1, Warehouse - Works: met required=24 achieved=100..100
    corruption/rto//AD, Works-1: met required=28800 achieved=3048..6177
    corruption/rpo//AD, Works-1: met required=86400 achieved=86400..86400
    corruption/retention//AD, Works-1: met required=2592000 achieved=2592000..2592000
    corruption/isolated-backup//AD, Works-1: met
    corruption/rto//Drawings, Works-1: met required=86400 achieved=51366..64160
    corruption/rpo//Drawings, Works-1: met required=86400 achieved=86400..86400
    corruption/retention//Drawings, Works-1: met required=2592000 achieved=2592000..2592000
    corruption/isolated-backup//Drawings, Works-1: met
    corruption/rto//ERP, Works-1: met required=28800 achieved=10027..14553
    corruption/rpo//ERP, Works-1: met required=86400 achieved=86400..86400
    corruption/retention//ERP, Works-1: met required=2592000 achieved=2592000..2592000
    corruption/isolated-backup//ERP, Works-1: met
    corruption/rto//ERP DB, Works-1: met required=28800 achieved=8417..12620
    corruption/rpo//ERP DB, Works-1: met required=86400 achieved=86400..86400
    corruption/retention//ERP DB, Works-1: met required=2592000 achieved=2592000..2592000
    corruption/isolated-backup//ERP DB, Works-1: met
    corruption/rto//Print, Works-1: met required=86400 achieved=51366..64160
    corruption/rpo//Print, Works-1: met required=86400 achieved=86400..86400
    corruption/retention//Print, Works-1: met required=2592000 achieved=2592000..2592000
    corruption/isolated-backup//Print, Works-1: met
    corruption/rto//Tools, Works-1: met required=86400 achieved=51366..64160
    corruption/rpo//Tools, Works-1: met required=86400 achieved=86400..86400
    corruption/retention//Tools, Works-1: met required=2592000 achieved=2592000..2592000
    corruption/isolated-backup//Tools, Works-1: met
  ordered: |
    format: 1
    server//1x16c/192gb Works: 2
    drive/flash/3840gb Works: 12
    host-port/10g/ Works: 8
    switch/10g/ Works: 2
    switch-port/10g/ Works: 4
    switch-port/1g/ Works: 2
    small-server// Works: 1
    witness/file-share/ Works: 1
    backup-store// Works: 14
    windows-licence/datacenter/ Works: 32
    windows-licence/standard/ Works: 16
    sql-licence/standard/sa Works: 4
    server//1x16c/192gb Warehouse: 1
    host-capacity/local/ Warehouse: 2
    host-port/1g/ Warehouse: 2
    switch/1g/ Warehouse: 1
    switch-port/1g/ Warehouse: 2
    backup-capacity// Warehouse: 5
    new-machine// Warehouse: 1
    windows-licence/standard/ Warehouse: 32
  proposed: |
    format: 1
    site:Warehouse: adapters_speed host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    site:Works: existing.witness_device host_cores host_count host_memory offsite.new_store s2d.drive_gb s2d.drives shared_storage.s2d
    workload:AD: deployment second_copy.site
    workload:ERP: second_copy.site
    workload:ERP DB: second_copy.site
  advised: |
    platform/site:Warehouse: standalone suitable
    disk_format/site:Warehouse: vhdx recommended
    network_pattern/site:Warehouse: converged recommended
    network.iscsi-host/site:Warehouse: nothing suitable
    network.iscsi-guest/site:Warehouse: nothing suitable
    replica_broker/site:Warehouse: nothing suitable
    platform/site:Works: host-cluster recommended
    host_storage/site:Works: s2d suitable
    pool_resiliency/site:Works: nested-two-way-mirror recommended
    witness/site:Works: file-share recommended
    machine_storage/site:Works: csv recommended
    csv_file_system/site:Works: refs recommended
    placement/site:Works: dynamic recommended
    disk_format/site:Works: vhdx recommended
    network_pattern/site:Works: storage-apart recommended
    network.iscsi-host/site:Works: nothing suitable
    network.iscsi-guest/site:Works: nothing suitable
    replica_broker/site:Works: broker suitable
    pair/workload:AD: application+restart-and-live-migration recommended
    second_copy/workload:AD: application recommended
    monitoring/workload:AD: heartbeat suitable
    pair/workload:Drawings: nothing+restart-and-live-migration recommended
    second_copy/workload:Drawings: nothing suitable
    monitoring/workload:Drawings: heartbeat suitable
    pair/workload:ERP: nothing+restart-and-live-migration recommended
    second_copy/workload:ERP: hyper-v-replica recommended
    replica_interval/workload:ERP: 5-minutes suitable
    replica_authentication/workload:ERP: kerberos suitable
    monitoring/workload:ERP: heartbeat suitable
    pair/workload:ERP DB: nothing+restart-and-live-migration recommended
    second_copy/workload:ERP DB: hyper-v-replica recommended
    replica_interval/workload:ERP DB: 5-minutes suitable
    replica_authentication/workload:ERP DB: kerberos suitable
    monitoring/workload:ERP DB: heartbeat suitable
    pair/workload:Print: nothing+restart-and-live-migration recommended
    second_copy/workload:Print: nothing suitable
    monitoring/workload:Print: heartbeat suitable
    pair/workload:Tools: nothing+restart-and-live-migration recommended
    second_copy/workload:Tools: nothing suitable
    monitoring/workload:Tools: heartbeat suitable
    recovery-site-of-one-host/workload:AD: warning
    recovery-site-of-one-host/workload:ERP: warning
    recovery-site-of-one-host/workload:ERP DB: warning
    replica-like-asynchronous-mirroring/workload:ERP DB: warning
    replication-in-the-clear/workload:ERP: warning
    replication-in-the-clear/workload:ERP DB: warning
    two-nodes-shut-down/site:Works: warning
  design: |
    schema: 1
    project: Joinery with a warehouse
    as_of: 2027-01-01
    replication_encryption: no
    decisions:
      recovery-site-of-one-host-c6c8fa6a:
        answer: accepted
        remark: Agreed.
        subject: 'Hosts at the recovery site: Warehouse'
        choice: one-host
      replication-in-the-clear-af7672be:
        answer: accepted
        remark: Agreed.
        subject: 'Encryption of the replication: ERP and ERP DB'
        choice: unencrypted
      site-loss-b1875313:
        answer: accepted
        remark: Agreed.
        subject: 'Loss of the site: Works'
        choice: copy-backup
    tiers:
    - name: Core
      survive: {site: yes, corruption: yes}
      tolerated: {outage: 15 min}
      disaster: {loss: 15 min, outage: 4 h}
      restore: {loss: 1 d, outage: 8 h, back_to: 30 d}
    - name: Rest
      tolerated: {outage: 4 h}
      survive: {corruption: yes}
      restore: {loss: 1 d, outage: 1 d, back_to: 30 d}
    sites:
    - name: Works
      host_release: 2025
      host_count: 2
      host_memory: 172
      shared_storage: {s2d: yes}
      s2d: {drives: 6, drive_gb: 3840}
      host_cores: 16
      growth_percent: 20
      offsite: {new_store: second-site}
      existing: {witness_device: no}
    - name: Warehouse
      role: dr
      host_release: 2025
      host_count: 1
      host_memory: 172
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      adapters_speed: below-10
      host_cores: 16
    links:
    - between: [Works, Warehouse]
      replica_mbps: 100
    workloads:
    - name: AD
      site: Works
      product: ad-domain-controller
      deployment: multi-master
      instances: 2
      memory: 4
      tier: Core
      second_copy: {site: Warehouse}
      processors: 2
      disk_gb: 80
    - name: ERP DB
      site: Works
      product: sql-server
      memory: 32
      tier: Core
      second_copy: {site: Warehouse}
      processors: 4
      disk_gb: 400
    - name: ERP
      site: Works
      product: other
      memory: 16
      tier: Core
      second_copy: {site: Warehouse}
      processors: 4
      disk_gb: 120
      depends_on: ERP DB
    - name: Drawings
      site: Works
      product: file-server
      memory: 8
      tier: Rest
      processors: 2
      disk_gb: 2500
    - name: Print
      site: Works
      product: print-server
      memory: 4
      tier: Rest
      processors: 2
      disk_gb: 80
    - name: Tools
      site: Works
      product: other
      instances: 5
      memory: 6
      tier: Rest
      processors: 2
      disk_gb: 100
