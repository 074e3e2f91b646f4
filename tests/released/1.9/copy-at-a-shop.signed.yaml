schema: 1
as_of: 2027-01-03
sites:
- name: Main
  host_release: 2025
- name: Shop
  host_release: 2025
links:
- between: [Main, Shop]
workloads:
- name: Apps
  site: Main
  product: other
  instances: 50
  memory: 8
  survive: {site: no}
  tolerated: {outage: 30 min}
  restore: {loss: 1 d, outage: 3 d}
  processors: 2
  disk_gb: 400
- name: Tills
  site: Shop
  product: other
  memory: 8
  tolerated: {loss: 1 h, outage: 4 h}
  processors: 2
  disk_gb: 100
signed:
- name: 1.0
  date: 2027-01-03
  decided: |
    format: 1
    site-loss-a211fa6e site:Main workload:Apps: open
    small-pool-f108417e site:Main: open
  concluded: |
    status: met
    hosts Main: HV1
    hosts Shop: HV2
    vms Apps member Main-1: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31 32 33 34 35 36 37 38 39 40 41 42 43 44 45 46 47 48 49 50
    vms Tills member Shop-1: 1
    vms Tills replica Main-1: 1
  assessed: |
    overall: met
    host-loss/rto//Apps, Main-1: met required=1800 achieved=120..360
    host-loss/rto//Tills, Shop-1: met required=14400 achieved=900..3600
    host-loss/rpo//Tills, Shop-1: met required=3600 achieved=300..600
    normal-operation/memory//Main-1: met required=400 achieved=696..696
    host-loss/memory//Main-1: met required=400 achieved=464..464
    site-loss/memory//Main-1: met required=408 achieved=696..696
    normal-operation/processors//Main-1: met required=100 achieved=186..186
    host-loss/processors//Main-1: met required=100 achieved=124..124
    site-loss/processors//Main-1: met required=102 achieved=186..186
    normal-operation/disk//Main-1: met required=20100 achieved=32186..32186
    normal-operation/memory//Shop-1: met required=8 achieved=52..52
    normal-operation/processors//Shop-1: met required=2 achieved=62..62
    normal-operation/bandwidth//Main-1, Main - Shop: met required=63 achieved=100..100
    corruption/rto//Apps, Main-1: met required=259200 achieved=196126..198826
    corruption/rpo//Apps, Main-1: met required=86400 achieved=86400..86400
    corruption/isolated-backup//Apps, Main-1: met
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x16c/256gb Main: 3
    drive/flash/3840gb Main: 30
    host-port/10g/ Main: 12
    switch/10g/ Main: 2
    switch-port/10g/ Main: 14
    switch-port/1g/ Main: 1
    witness-nas// Main: 1
    witness/usb-share/ Main: 1
    line// Main: 100
    backup-store// Main: 56
    windows-licence/datacenter/ Main: 48
    server//1x16c/64gb Shop: 1
    host-capacity/local/ Shop: 1
    host-port/1g/ Shop: 2
    switch/1g/ Shop: 1
    switch-port/1g/ Shop: 4
    backup-capacity// Shop: 22
    windows-licence/standard/ Shop: 16
  proposed: |
    format: 1
    design:: replication_encryption
    site:Main: existing.witness_device host_cores host_count host_memory offsite.new_store s2d.drive_gb s2d.drives shared_storage.s2d witness.share
    site:Shop: adapters_speed host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    workload:Tills: second_copy.site
  advised: |
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: s2d suitable
    pool_resiliency/site:Main: three-way-mirror recommended
    witness/site:Main: usb-share recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: refs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: storage-apart recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: broker suitable
    platform/site:Shop: standalone suitable
    disk_format/site:Shop: vhdx recommended
    network_pattern/site:Shop: converged recommended
    network.iscsi-host/site:Shop: nothing suitable
    network.iscsi-guest/site:Shop: nothing suitable
    replica_broker/site:Shop: nothing suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: nothing suitable
    monitoring/workload:Apps: heartbeat suitable
    pair/workload:Tills: nothing+nothing suitable
    second_copy/workload:Tills: hyper-v-replica recommended
    replica_interval/workload:Tills: 5-minutes suitable
    replica_authentication/workload:Tills: certificate suitable
    host-failure-switched-by-hand/workload:Tills: warning
    small-pool/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-03
    replication_encryption: yes
    sites:
    - name: Main
      host_release: 2025
      host_count: 3
      host_memory: 232
      shared_storage: {s2d: yes}
      witness: {share: device}
      s2d: {drives: 10, drive_gb: 3840}
      host_cores: 16
      offsite: {new_store: second-site}
      existing: {witness_device: no}
    - name: Shop
      host_release: 2025
      host_count: 1
      host_memory: 52
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      adapters_speed: below-10
      host_cores: 16
    links:
    - between: [Main, Shop]
    workloads:
    - name: Apps
      site: Main
      product: other
      instances: 50
      memory: 8
      survive: {site: no}
      tolerated: {outage: 30 min}
      restore: {loss: 1 d, outage: 3 d}
      processors: 2
      disk_gb: 400
    - name: Tills
      site: Shop
      product: other
      memory: 8
      tolerated: {loss: 1 h, outage: 4 h}
      second_copy: {site: Main}
      processors: 2
      disk_gb: 100
