schema: 1
project: Aoba Clinic
as_of: 2026-12-28
tiers:
- name: Gold
  survive: {corruption: yes}
  restore: {loss: 1 d, outage: 8 h, back_to: 30 d}
  assumed:
    tolerated: {outage: 15 min}
sites:
- name: 本院
  host_release: 2025
  backup: {hours: 12, kept_days: 35, restore_mb_s: 200, isolated: yes}
workloads:
- name: Charts
  site: 本院
  product: sql-server
  memory: 32
  tier: Gold
  processors: 4
  disk_gb: 500
- name: Trial
  site: 本院
  product: other
  environment: test
  memory: 8
  survive: {corruption: no}
  processors: 2
  disk_gb: 100
signed:
- name: 1.0
  date: 2026-12-28
  signer: Sato
  assessed: |
    overall: met
    host-loss/rto//Charts, 本院-1: met required=900 achieved=120..360
    host-loss/survival//Trial, 本院-1: met achieved=120..360
    normal-operation/memory//本院-1: met required=40 achieved=104..104
    host-loss/memory//本院-1: met required=40 achieved=52..52
    normal-operation/processors//本院-1: met required=6 achieved=124..124
    host-loss/processors//本院-1: met required=6 achieved=62..62
    normal-operation/disk//本院-1: met required=600 achieved=1341..1341
    corruption/rto//Charts, 本院-1: met required=28800 achieved=3585..6285
    corruption/rpo//Charts, 本院-1: met required=86400 achieved=43200..43200
    corruption/retention//Charts, 本院-1: met required=2592000 achieved=3024000..3024000
    corruption/isolated-backup//Charts, 本院-1: met
  ordered: |
    format: 1
    server//1x16c/64gb 本院: 2
    drive/flash/960gb 本院: 8
    host-port/10g/ 本院: 8
    switch/10g/ 本院: 2
    switch-port/10g/ 本院: 4
    witness/usb-share/ 本院: 1
    windows-licence/datacenter/ 本院: 32
    sql-licence/standard/sa 本院: 4
  advised: |
    platform/site:本院: host-cluster recommended
    host_storage/site:本院: s2d suitable
    pool_resiliency/site:本院: nested-two-way-mirror recommended
    witness/site:本院: usb-share recommended
    machine_storage/site:本院: csv recommended
    csv_file_system/site:本院: refs recommended
    placement/site:本院: dynamic recommended
    disk_format/site:本院: vhdx recommended
    network_pattern/site:本院: storage-apart recommended
    network.iscsi-host/site:本院: nothing suitable
    network.iscsi-guest/site:本院: nothing suitable
    replica_broker/site:本院: nothing suitable
    pair/workload:Charts: nothing+restart-and-live-migration recommended
    second_copy/workload:Charts: nothing suitable
    monitoring/workload:Charts: heartbeat suitable
    pair/workload:Trial: nothing+restart-and-live-migration recommended
    second_copy/workload:Trial: nothing suitable
    monitoring/workload:Trial: heartbeat suitable
    device-must-sign/site:本院: warning
    two-nodes-shut-down/site:本院: warning
  design: |
    schema: 1
    project: Aoba Clinic
    as_of: 2026-12-28
    tiers:
    - name: Gold
      survive: {corruption: yes}
      restore: {loss: 1 d, outage: 8 h, back_to: 30 d}
      assumed:
        tolerated: {outage: 15 min}
    sites:
    - name: 本院
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {s2d: yes}
      witness: {share: device}
      s2d: {drives: 4, drive_gb: 960}
      host_cores: 16
      backup: {hours: 12, kept_days: 35, restore_mb_s: 200, isolated: yes}
    workloads:
    - name: Charts
      site: 本院
      product: sql-server
      memory: 32
      tier: Gold
      processors: 4
      disk_gb: 500
    - name: Trial
      site: 本院
      product: other
      environment: test
      memory: 8
      survive: {corruption: no}
      processors: 2
      disk_gb: 100
