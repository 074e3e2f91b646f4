schema: 1
as_of: 2027-01-02
tiers:
- name: All
  tolerated: {outage: 15 min}
  disaster: {loss: 30 min, outage: 4 h}
sites:
- name: East
  host_release: 2025
  offsite: {backup: yes}
- name: West
  host_release: 2025
links:
- between: [East, West]
  replica_mbps: 200
workloads:
- name: DCs
  site: East
  product: ad-domain-controller
  instances: 2
  memory: 4
  tier: All
  processors: 2
  disk_gb: 80
- name: ERP
  site: East
  product: other
  instances: 3
  memory: 16
  tier: All
  processors: 4
  disk_gb: 300
- name: Plant
  site: West
  product: other
  instances: 3
  memory: 8
  tolerated: {outage: 30 min}
  processors: 2
  disk_gb: 200
signed:
- name: Version 1
  date: 2027-01-02
  decided: |
    format: 1
    refused-60f738f6 workload:DCs workload:ERP: open
    unanswered-a7e469e9: open
    unanswered-99715b7e: open
    site-loss-bff6d39b site:West workload:Plant: open
    restore-hosts-81684776 site:East: open
  concluded: |
    status: not-met
    condition restore-hosts East: assumed-e3b0c442
    hosts East: HV1
    hosts West: HV2
    vms DCs member East-1: 1 2
    vms ERP member East-1: 1 2 3
    vms Plant member West-1: 1 2 3
  assessed: |
    overall: not-met
    host-loss/rto//DCs, East-1: met required=900 achieved=10..60
    site-loss/rto//DCs, East-1: unknown required=14400
    site-loss/rpo//DCs, East-1: met required=1800 achieved=60..900
    host-loss/rto//ERP, East-1: met required=900 achieved=120..360
    site-loss/rto//ERP, East-1: unknown required=14400
    site-loss/rpo//ERP, East-1: not-met required=1800 achieved=7200..7200
    host-loss/rto//Plant, West-1: met required=1800 achieved=120..360
    normal-operation/memory//East-1: met required=56 achieved=224..224
    host-loss/memory//East-1: met required=56 achieved=112..112
    normal-operation/processors//East-1: met required=16 achieved=124..124
    host-loss/processors//East-1: met required=16 achieved=62..62
    normal-operation/disk//East-1: met required=1060 achieved=2682..2682
    normal-operation/memory//West-1: met required=28 achieved=104..104
    host-loss/memory//West-1: met required=28 achieved=52..52
    normal-operation/processors//West-1: met required=8 achieved=124..124
    host-loss/processors//West-1: met required=8 achieved=62..62
    normal-operation/disk//West-1: met required=680 achieved=1341..1341
    normal-operation/bandwidth//West-1, East - West: met required=2 achieved=200..200
    normal-operation/bandwidth//East-1, East - West: met required=10 achieved=200..200
    normal-operation/configuration/refused/DCs, East-1: not-met
    normal-operation/configuration/refused/ERP, East-1: not-met
  ordered: |
    format: 1
    server//1x16c/128gb East: 2
    drive/flash/1920gb East: 8
    host-port/10g/ East: 8
    switch/10g/ East: 2
    switch-port/10g/ East: 6
    switch-port/1g/ East: 1
    witness-nas// East: 1
    witness/usb-share/ East: 1
    backup-capacity// East: 1
    windows-licence/datacenter/ East: 32
    server//1x16c/64gb West: 2
    drive/flash/960gb West: 8
    host-port/10g/ West: 8
    switch/10g/ West: 2
    switch-port/10g/ West: 6
    switch-port/1g/ West: 1
    witness-nas// West: 1
    witness/usb-share/ West: 1
    backup-capacity// West: 2
    new-machine// West: 1
    windows-licence/datacenter/ West: 32
  proposed: |
    format: 1
    site:East: existing.witness_device host_cores host_count host_memory offsite.new_store s2d.drive_gb s2d.drives shared_storage.s2d witness.share
    site:West: existing.witness_device host_cores host_count host_memory local_controller offsite.new_store s2d.drive_gb s2d.drives shared_storage.s2d witness.share
    workload:DCs: deployment survive.site
    workload:ERP: survive.site
  advised: |
    platform/site:East: host-cluster recommended
    host_storage/site:East: s2d suitable
    pool_resiliency/site:East: nested-two-way-mirror recommended
    witness/site:East: usb-share recommended
    machine_storage/site:East: csv recommended
    csv_file_system/site:East: refs recommended
    placement/site:East: dynamic recommended
    disk_format/site:East: vhdx recommended
    network_pattern/site:East: storage-apart recommended
    network.iscsi-host/site:East: nothing suitable
    network.iscsi-guest/site:East: nothing suitable
    replica_broker/site:East: nothing suitable
    platform/site:West: host-cluster recommended
    host_storage/site:West: s2d suitable
    pool_resiliency/site:West: nested-two-way-mirror recommended
    witness/site:West: usb-share recommended
    machine_storage/site:West: csv recommended
    csv_file_system/site:West: refs recommended
    placement/site:West: dynamic recommended
    disk_format/site:West: vhdx recommended
    network_pattern/site:West: storage-apart recommended
    network.iscsi-host/site:West: nothing suitable
    network.iscsi-guest/site:West: nothing suitable
    replica_broker/site:West: nothing suitable
    pair/workload:DCs: application+restart-and-live-migration recommended
    second_copy/workload:DCs: none backup-restore
    monitoring/workload:DCs: heartbeat suitable
    pair/workload:ERP: nothing+restart-and-live-migration recommended
    second_copy/workload:ERP: none backup-restore
    monitoring/workload:ERP: heartbeat suitable
    pair/workload:Plant: nothing+restart-and-live-migration recommended
    second_copy/workload:Plant: nothing suitable
    monitoring/workload:Plant: heartbeat suitable
    best-reachable/workload:DCs: warning
    best-reachable/workload:ERP: warning
    two-nodes-shut-down/site:East: warning
    two-nodes-shut-down/site:West: warning
  design: |
    schema: 1
    as_of: 2027-01-02
    tiers:
    - name: All
      tolerated: {outage: 15 min}
      disaster: {loss: 30 min, outage: 4 h}
    sites:
    - name: East
      host_release: 2025
      host_count: 2
      host_memory: 112
      shared_storage: {s2d: yes}
      witness: {share: device}
      s2d: {drives: 4, drive_gb: 1920}
      host_cores: 16
      offsite: {backup: yes, new_store: second-site}
      existing: {witness_device: no}
    - name: West
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {s2d: yes}
      witness: {share: device}
      local_controller: add
      s2d: {drives: 4, drive_gb: 960}
      host_cores: 16
      offsite: {new_store: second-site}
      existing: {witness_device: no}
    links:
    - between: [East, West]
      replica_mbps: 200
    workloads:
    - name: DCs
      site: East
      product: ad-domain-controller
      deployment: multi-master
      instances: 2
      memory: 4
      survive: {site: yes}
      tier: All
      processors: 2
      disk_gb: 80
    - name: ERP
      site: East
      product: other
      instances: 3
      memory: 16
      survive: {site: yes}
      tier: All
      processors: 4
      disk_gb: 300
    - name: Plant
      site: West
      product: other
      instances: 3
      memory: 8
      tolerated: {outage: 30 min}
      processors: 2
      disk_gb: 200
