schema: 1
as_of: 2026-12-26
project: Measured
tiers:
  - {name: Critical, survive: {site: yes}, tolerated: {outage: 15 min}, disaster: {loss: 1 h, outage: 4 h}}
sites:
  - {name: Main, host_release: 2022, host_count: 3, host_cores: 16, host_memory: 256, shared_storage: {iscsi: yes}, daily_change_percent: 3}
  - {name: DR, role: dr, host_release: 2022, host_count: 2, host_cores: 16, host_memory: 256}
links:
  - {between: [Main, DR], replica_mbps: 100}
workloads:
  - {name: ERP, site: Main, product: other, memory: 16, processors: 4, disk_gb: 200, tier: Critical, measured: {host_seconds: 200, site_minutes: 40}}
  - {name: Files, site: Main, product: file-server, memory: 8, processors: 2, disk_gb: 900}
signed:
- name: 1.0
  date: 2026-12-26
  signer: Author
  assessed: |
    overall: met
    host-loss/rto//ERP, Main-1: met required=900 achieved=200..200
    site-loss/rto//ERP, Main-1: met required=14400 achieved=2400..2400
    site-loss/rpo//ERP, Main-1: met required=3600 achieved=300..600
    host-loss/survival//Files, Main-1: met achieved=120..360
    normal-operation/memory//Main-1: met required=24 achieved=768..768
    host-loss/memory//Main-1: met required=24 achieved=512..512
    normal-operation/processors//Main-1: met required=6 achieved=186..186
    host-loss/processors//Main-1: met required=6 achieved=124..124
    site-loss/memory//DR-1: met required=16 achieved=512..512
    site-loss/processors//DR-1: met required=4 achieved=124..124
    normal-operation/disk//DR-1: met required=200 achieved=1341..1341
    normal-operation/bandwidth//Main-1, DR - Main: met required=3 achieved=100..100
  advised: |
    platform/site:DR: host-cluster recommended
    host_storage/site:DR: s2d suitable
    pool_resiliency/site:DR: nested-two-way-mirror recommended
    witness/site:DR: file-share recommended
    machine_storage/site:DR: csv recommended
    csv_file_system/site:DR: refs recommended
    placement/site:DR: dynamic recommended
    disk_format/site:DR: vhdx recommended
    network_pattern/site:DR: storage-apart recommended
    network.iscsi-host/site:DR: nothing suitable
    network.iscsi-guest/site:DR: nothing suitable
    replica_broker/site:DR: broker suitable
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: iscsi suitable
    witness/site:Main: disk recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: ntfs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: converged recommended
    network.iscsi-host/site:Main: own-network recommended
    network_redundancy.iscsi-host/site:Main: mpio recommended
    virtual_switch.iscsi-host/site:Main: no-switch recommended
    network_role.iscsi-host/site:Main: 0 recommended
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: broker suitable
    pair/workload:ERP: nothing+restart-and-live-migration recommended
    second_copy/workload:ERP: hyper-v-replica recommended
    replica_interval/workload:ERP: 5-minutes suitable
    replica_authentication/workload:ERP: kerberos suitable
    monitoring/workload:ERP: heartbeat suitable
    pair/workload:Files: nothing+restart-and-live-migration recommended
    second_copy/workload:Files: nothing suitable
    monitoring/workload:Files: heartbeat suitable
    replication-in-the-clear/workload:ERP: warning
  design: |
    schema: 1
    project: Measured
    as_of: 2026-12-26
    tiers:
    - name: Critical
      survive: {site: yes}
      tolerated: {outage: 15 min}
      disaster: {loss: 1 h, outage: 4 h}
    sites:
    - name: Main
      host_release: 2022
      host_count: 3
      host_memory: 256
      shared_storage: {iscsi: yes}
      host_cores: 16
      daily_change_percent: 3
    - name: DR
      role: dr
      host_release: 2022
      host_count: 2
      host_memory: 256
      shared_storage: {s2d: yes}
      s2d: {drives: 4, drive_gb: 960}
      host_cores: 16
    links:
    - between: [Main, DR]
      replica_mbps: 100
    workloads:
    - name: ERP
      site: Main
      product: other
      memory: 16
      tier: Critical
      second_copy: {site: DR}
      processors: 4
      disk_gb: 200
      measured: {host_seconds: 200, site_minutes: 40}
    - name: Files
      site: Main
      product: file-server
      memory: 8
      processors: 2
      disk_gb: 900
