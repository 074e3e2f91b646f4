schema: 1
project: Works
customer: 山田製作所
author: Architect
reviewer: Lead
as_of: 2026-12-31
background: |-
  The lease of the hosts ends in March.
  受注システムは止められない。
decisions:
  provision-376a05aa:
    remark: Ask purchasing.
    subject: Can you provide SQL Server Enterprise for more than two replicas?
  recovery-site-of-one-host-3f62031a:
    answer: declined
    remark: A second host follows next year.
    subject: Is one host enough at the recovery site?
  replication-in-the-clear-b0865a4e:
    answer: accepted
    subject: May the replicas be sent unencrypted?
  single-storage-14817fce:
    answer: accepted
    remark: 保守契約あり
    subject: Accept the outage if the storage system at 本社 fails?
  unstated-controller-at-site-a9a49bc4:
    answer: accepted
    remark: DC03 runs there.
    subject: Does a domain controller run at Far?
sites:
- name: 本社
  host_release: 2025
  host_count: 3
  host_installed_memory: 256
  shared_storage: {iscsi: yes}
  host_cores: 16
  volume_gb: 37252
  daily_change_percent: 2
  planned:
    host_installed_memory: 512
- name: Far
  role: dr
  host_release: 2025
links:
- between: [本社, Far]
  round_trip: more
  replica_mbps: 20
  planned:
    replica_mbps: 200
workloads:
- name: Apps
  site: 本社
  product: other
  instances: 3
  memory: 8
  disaster: {loss: 15 min, outage: 4 h}
  restore: {loss: 1 d, outage: 8 h, back_to: 365 d}
  processors: 2
  disk_gb: 100
- name: Orders
  site: 本社
  product: sql-server
  memory: 32
  tolerated: {loss: 0, outage: 1 min}
  disaster: {loss: 15 min, outage: 4 h}
  processors: 4
  disk_gb: 1024
- name: Files
  site: 本社
  product: file-server
  memory: 8
  processors: 2
  disk_gb: 2000
signed:
- name: 1.0
  date: 2026-12-31
  signer: Architect
  assessed: |
    overall: met
    host-loss/survival//Apps, 本社-1: met achieved=120..360
    site-loss/rto//Apps, 本社-1: met required=14400 achieved=900..3600
    site-loss/rpo//Apps, 本社-1: met required=900 achieved=300..600
    host-loss/survival//Files, 本社-1: met achieved=120..360
    host-loss/rto//Orders, 本社-1: met required=60 achieved=10..60
    host-loss/rpo//Orders, 本社-1: met required=0 achieved=0..0
    site-loss/rto//Orders, 本社-1: met required=14400 achieved=900..3600
    site-loss/rpo//Orders, 本社-1: met required=900 achieved=0..300
    normal-operation/memory//本社-1: met required=96 achieved=1419..1419
    host-loss/memory//本社-1: met required=96 achieved=946..946
    normal-operation/processors//本社-1: met required=16 achieved=186..186
    host-loss/processors//本社-1: met required=16 achieved=124..124
    normal-operation/disk//本社-1: met required=4348 achieved=37252..37252
    normal-operation/memory//Far-1: met required=32 achieved=112..112
    site-loss/memory//Far-1: met required=56 achieved=112..112
    normal-operation/processors//Far-1: met required=4 achieved=62..62
    site-loss/processors//Far-1: met required=10 achieved=62..62
    normal-operation/bandwidth//本社-1, Far - 本社: met required=11 achieved=200..200
    corruption/rto//Apps, 本社-1: met required=28800 achieved=7343..10043
    corruption/rpo//Apps, 本社-1: met required=86400 achieved=86400..86400
    corruption/retention//Apps, 本社-1: met required=31536000 achieved=31536000..31536000
    corruption/isolated-backup//Apps, 本社-1: met
  ordered: |
    format: 1
    server//1x16c/512gb 本社: 3
    storage-system/iscsi/ 本社: 1
    array-capacity/iscsi/ 本社: 40
    host-port/10g/ 本社: 12
    switch/10g/ 本社: 2
    switch-port/10g/ 本社: 16
    switch-port/1g/ 本社: 2
    witness/disk/ 本社: 1
    witness/file-share/ 本社: 1
    line// 本社: 200
    backup-store// 本社: 10
    upgrade//host-installed-memory 本社: 3
    new-machine// 本社: 1
    windows-licence/standard/ 本社: 144
    sql-licence/enterprise/sa 本社: 4
    server//1x16c/128gb Far: 1
    host-capacity/local/ Far: 3
    host-port/1g/ Far: 2
    switch/1g/ Far: 1
    switch-port/1g/ Far: 2
    new-machine// Far: 1
    windows-licence/standard/ Far: 32
  advised: |
    platform/site:Far: standalone suitable
    disk_format/site:Far: vhdx recommended
    network_pattern/site:Far: converged recommended
    network.iscsi-host/site:Far: nothing suitable
    network.iscsi-guest/site:Far: nothing suitable
    replica_broker/site:Far: nothing suitable
    platform/site:本社: host-cluster recommended
    host_storage/site:本社: iscsi suitable
    witness/site:本社: disk recommended
    machine_storage/site:本社: csv recommended
    csv_file_system/site:本社: ntfs recommended
    placement/site:本社: dynamic recommended
    disk_format/site:本社: vhdx recommended
    network_pattern/site:本社: converged recommended
    network.iscsi-host/site:本社: own-network recommended
    network_redundancy.iscsi-host/site:本社: mpio recommended
    virtual_switch.iscsi-host/site:本社: no-switch recommended
    network_role.iscsi-host/site:本社: 0 recommended
    network.iscsi-guest/site:本社: nothing suitable
    replica_broker/site:本社: broker suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: hyper-v-replica recommended
    replica_interval/workload:Apps: 5-minutes suitable
    replica_authentication/workload:Apps: kerberos suitable
    monitoring/workload:Apps: heartbeat suitable
    pair/workload:Files: nothing+restart-and-live-migration recommended
    second_copy/workload:Files: nothing suitable
    monitoring/workload:Files: heartbeat suitable
    pair/workload:Orders: application+restart-and-live-migration recommended
    second_copy/workload:Orders: application suitable
    monitoring/workload:Orders: heartbeat suitable
    recovery-site-of-one-host/workload:Apps: warning
    recovery-site-of-one-host/workload:Orders: warning
    replication-in-the-clear/workload:Apps: warning
    synchronous-commit-can-lapse/workload:Orders: warning
  design: |
    schema: 1
    project: Works
    customer: 山田製作所
    author: Architect
    reviewer: Lead
    as_of: 2026-12-31
    background: |-
      The lease of the hosts ends in March.
      受注システムは止められない。
    decisions:
      provision-376a05aa:
        remark: Ask purchasing.
        subject: Can you provide SQL Server Enterprise for more than two replicas?
      recovery-site-of-one-host-3f62031a:
        answer: declined
        remark: A second host follows next year.
        subject: Is one host enough at the recovery site?
      replication-in-the-clear-b0865a4e:
        answer: accepted
        subject: May the replicas be sent unencrypted?
      single-storage-14817fce:
        answer: accepted
        remark: 保守契約あり
        subject: Accept the outage if the storage system at 本社 fails?
      unstated-controller-at-site-a9a49bc4:
        answer: accepted
        remark: DC03 runs there.
        subject: Does a domain controller run at Far?
    sites:
    - name: 本社
      host_release: 2025
      host_count: 3
      host_installed_memory: 256
      shared_storage: {iscsi: yes}
      host_cores: 16
      volume_gb: 37252
      daily_change_percent: 2
      planned:
        host_installed_memory: 512
    - name: Far
      role: dr
      host_release: 2025
      host_count: 1
      host_memory: 112
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      adapters_speed: below-10
      host_cores: 16
    links:
    - between: [本社, Far]
      round_trip: more
      replica_mbps: 20
      planned:
        replica_mbps: 200
    workloads:
    - name: Apps
      site: 本社
      product: other
      instances: 3
      memory: 8
      survive: {site: yes}
      disaster: {loss: 15 min, outage: 4 h}
      second_copy: {site: Far}
      restore: {loss: 1 d, outage: 8 h, back_to: 365 d}
      processors: 2
      disk_gb: 100
    - name: Orders
      site: 本社
      product: sql-server
      deployment: ag
      memory: 32
      survive: {site: yes}
      tolerated: {loss: 0, outage: 1 min}
      disaster: {loss: 15 min, outage: 4 h}
      second_copy: {site: Far}
      processors: 4
      disk_gb: 1024
    - name: Files
      site: 本社
      product: file-server
      memory: 8
      processors: 2
      disk_gb: 2000
