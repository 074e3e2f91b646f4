schema: 1
as_of: 2027-01-03
sites:
- name: Works
  host_release: 2025
- name: Reserve
  role: dr
  host_release: 2025
links:
- between: [Works, Reserve]
  replica_mbps: 100
workloads:
- name: AD
  site: Works
  product: ad-domain-controller
  deployment: multi-master
  instances: 2
  memory: 8
  disaster: {outage: 4 h}
  processors: 2
  disk_gb: 100
- name: ERP
  site: Works
  product: other
  memory: 32
  disaster: {loss: 15 min, outage: 4 h}
  processors: 4
  disk_gb: 300
- name: Lab AD
  site: Reserve
  product: ad-domain-controller
  environment: test
  memory: 4
  processors: 2
  disk_gb: 60
signed:
- name: 1.0
  date: 2027-01-03
  decided: |
    format: 1
    recovery-site-of-one-host-fe07cf4d site:Reserve: open
  concluded: |
    status: met
    hosts Works: HV
    hosts Reserve: DR
    vms AD member Works-1: 1 2
    vms 'Lab AD' member Reserve-1: 1
    vms ERP member Works-1: 1
    vms ERP replica Reserve-1: 1
  assessed: |
    overall: met
    host-loss/survival//AD, Works-1: met achieved=10..60
    site-loss/rto//AD, Works-1: met required=14400 achieved=10..60
    host-loss/survival//ERP, Works-1: met achieved=120..360
    site-loss/rto//ERP, Works-1: met required=14400 achieved=900..3600
    site-loss/rpo//ERP, Works-1: met required=900 achieved=300..600
    host-loss/survival//Lab AD, Reserve-1: met achieved=10..60
    normal-operation/memory//Works-1: met required=48 achieved=224..224
    host-loss/memory//Works-1: met required=48 achieved=112..112
    normal-operation/processors//Works-1: met required=8 achieved=124..124
    host-loss/processors//Works-1: met required=8 achieved=62..62
    normal-operation/disk//Works-1: met required=500 achieved=1341..1341
    normal-operation/memory//Reserve-1: met required=4 achieved=52..52
    site-loss/memory//Reserve-1: met required=36 achieved=52..52
    normal-operation/processors//Reserve-1: met required=2 achieved=62..62
    site-loss/processors//Reserve-1: met required=6 achieved=62..62
    normal-operation/bandwidth//Works-1, Reserve - Works: met required=9 achieved=100..100
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x16c/128gb Works: 2
    drive/flash/960gb Works: 8
    host-port/10g/ Works: 8
    switch/10g/ Works: 2
    switch-port/10g/ Works: 4
    switch-port/1g/ Works: 1
    witness-nas// Works: 1
    witness/usb-share/ Works: 1
    windows-licence/datacenter/ Works: 32
    server//1x16c/64gb Reserve: 1
    host-capacity/local/ Reserve: 1
    host-port/1g/ Reserve: 2
    switch/1g/ Reserve: 1
    switch-port/1g/ Reserve: 2
    windows-licence/standard/ Reserve: 16
  proposed: |
    format: 1
    design:: replication_encryption
    site:Reserve: adapters_speed host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    site:Works: existing.witness_device host_cores host_count host_memory s2d.drive_gb s2d.drives shared_storage.s2d witness.share
    workload:AD: survive.site
    workload:ERP: second_copy.site survive.site
  advised: |
    platform/site:Reserve: standalone suitable
    disk_format/site:Reserve: vhdx recommended
    network_pattern/site:Reserve: converged recommended
    network.iscsi-host/site:Reserve: nothing suitable
    network.iscsi-guest/site:Reserve: nothing suitable
    replica_broker/site:Reserve: nothing suitable
    platform/site:Works: host-cluster recommended
    host_storage/site:Works: s2d suitable
    pool_resiliency/site:Works: nested-two-way-mirror recommended
    witness/site:Works: usb-share recommended
    machine_storage/site:Works: csv recommended
    csv_file_system/site:Works: refs recommended
    placement/site:Works: dynamic recommended
    disk_format/site:Works: vhdx recommended
    network_pattern/site:Works: storage-apart recommended
    network.iscsi-host/site:Works: nothing suitable
    network.iscsi-guest/site:Works: nothing suitable
    replica_broker/site:Works: broker suitable
    pair/workload:AD: application+restart-and-live-migration recommended
    second_copy/workload:AD: nothing suitable
    monitoring/workload:AD: heartbeat suitable
    pair/workload:ERP: nothing+restart-and-live-migration recommended
    second_copy/workload:ERP: hyper-v-replica recommended
    replica_interval/workload:ERP: 5-minutes suitable
    replica_authentication/workload:ERP: certificate suitable
    monitoring/workload:ERP: heartbeat suitable
    pair/workload:Lab AD: nothing+nothing suitable
    second_copy/workload:Lab AD: nothing suitable
    recovery-site-of-one-host/workload:ERP: warning
    two-nodes-shut-down/site:Works: warning
  design: |
    schema: 1
    as_of: 2027-01-03
    replication_encryption: yes
    sites:
    - name: Works
      host_release: 2025
      host_count: 2
      host_memory: 112
      shared_storage: {s2d: yes}
      witness: {share: device}
      s2d: {drives: 4, drive_gb: 960}
      host_cores: 16
      existing: {witness_device: no}
    - name: Reserve
      role: dr
      host_release: 2025
      host_count: 1
      host_memory: 52
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      adapters_speed: below-10
      host_cores: 16
    links:
    - between: [Works, Reserve]
      replica_mbps: 100
    workloads:
    - name: AD
      site: Works
      product: ad-domain-controller
      deployment: multi-master
      instances: 2
      memory: 8
      survive: {site: yes}
      disaster: {outage: 4 h}
      processors: 2
      disk_gb: 100
    - name: ERP
      site: Works
      product: other
      memory: 32
      survive: {site: yes}
      disaster: {loss: 15 min, outage: 4 h}
      second_copy: {site: Reserve}
      processors: 4
      disk_gb: 300
    - name: Lab AD
      site: Reserve
      product: ad-domain-controller
      environment: test
      memory: 4
      processors: 2
      disk_gb: 60
