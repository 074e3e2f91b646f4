schema: 1
as_of: 2027-01-03
sites:
- name: Main
  host_release: 2025
  growth_percent: 20
workloads:
- name: Apps A
  site: Main
  product: other
  instances: 64
  memory: 32
  tolerated: {outage: 30 min}
  processors: 8
  disk_gb: 150
- name: Apps B
  site: Main
  product: other
  instances: 64
  memory: 32
  tolerated: {outage: 30 min}
  processors: 8
  disk_gb: 150
signed:
- name: 1.0
  date: 2027-01-03
  decided: |
    format: 1
    site-loss-d802e13a site:Main 'workload:Apps A' 'workload:Apps B': open
  concluded: |
    status: met
    hosts Main: HV
    vms 'Apps A' member Main-1: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31 32 33 34 35 36 37 38 39 40 41 42 43 44 45 46 47 48 49 50 51 52 53 54 55 56 57 58 59 60 61 62 63 64
    vms 'Apps B' member Main-1: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31 32 33 34 35 36 37 38 39 40 41 42 43 44 45 46 47 48 49 50 51 52 53 54 55 56 57 58 59 60 61 62 63 64
  assessed: |
    overall: met
    host-loss/rto//Apps A, Main-1: met required=1800 achieved=120..360
    host-loss/rto//Apps B, Main-1: met required=1800 achieved=120..360
    normal-operation/memory//Main-1: met required=4916 achieved=8610..8610
    host-loss/memory//Main-1: met required=4916 achieved=7175..7175
    normal-operation/processors//Main-1: met required=1229 achieved=1524..1524
    host-loss/processors//Main-1: met required=1229 achieved=1270..1270
    normal-operation/disk//Main-1: met required=23040 achieved=38146..38146
  ordered: |
    format: 1
    server//2x32c/1536gb Main: 6
    drive/flash/3840gb Main: 36
    host-port/10g/ Main: 12
    host-port/25g-rdma/ Main: 12
    switch/25g/ Main: 2
    switch-port/10g/ Main: 12
    switch-port/25g/ Main: 12
    switch-port/1g/ Main: 1
    witness-nas// Main: 1
    witness/usb-share/ Main: 1
    backup-capacity// Main: 25
    windows-licence/datacenter/ Main: 384
  proposed: |
    format: 1
    site:Main: existing.witness_device host_cores host_count host_memory offsite.new_store s2d.drive_gb s2d.drives s2d.network shared_storage.s2d witness.share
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
    replica_broker/site:Main: nothing suitable
    pair/workload:Apps A: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps A: nothing suitable
    monitoring/workload:Apps A: heartbeat suitable
    pair/workload:Apps B: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps B: nothing suitable
    monitoring/workload:Apps B: heartbeat suitable
  design: |
    schema: 1
    as_of: 2027-01-03
    sites:
    - name: Main
      host_release: 2025
      host_count: 6
      host_memory: 1435
      shared_storage: {s2d: yes}
      witness: {share: device}
      s2d: {drives: 6, drive_gb: 3840, network: rdma-25}
      host_cores: 64
      growth_percent: 20
      offsite: {new_store: third-place}
      existing: {witness_device: no}
    workloads:
    - name: Apps A
      site: Main
      product: other
      instances: 64
      memory: 32
      tolerated: {outage: 30 min}
      processors: 8
      disk_gb: 150
    - name: Apps B
      site: Main
      product: other
      instances: 64
      memory: 32
      tolerated: {outage: 30 min}
      processors: 8
      disk_gb: 150
