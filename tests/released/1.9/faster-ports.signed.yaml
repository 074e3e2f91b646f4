schema: 1
as_of: 2027-01-03
decisions:
  missed-94d0b2f5:
    answer: accepted
    subject: 'At risk for Files: RTO after data corruption'
    choice: cure
    topic: missed
    replaced_choice: accept
    workloads:
    - Files
    changes:
    - site: Works
      question: adapters_speed
      value: from-10
      replaced: below-10
sites:
- name: Works
  host_release: 2022
  standing: yes
  host_count: 3
  host_installed_memory: 256
  shared_storage: {fc-san: yes}
  adapters_speed: below-10
  host_cores: 24
  volume_gb: 30000
  backup: {hours: 24, kept_days: 30, restore_mb_s: 600, isolated: yes}
  planned:
    adapters_speed: from-10
workloads:
- name: Files
  site: Works
  product: file-server
  memory: 32
  restore: {loss: 1 d, outage: 8 h}
  processors: 4
  disk_gb: 12000
signed:
- name: 1.0
  date: 2027-01-03
  decided: |
    format: 1
    missed-94d0b2f5 workload:Files: made cure
    site-loss-6e190b06 site:Works workload:Files: open
    unstated-witness-2c0c44af site:Works: open
    unstated-networks-b8488393 site:Works: open
  concluded: |
    status: met-if
    condition planned Works: assumed-e3b0c442
    condition networks Works: assumed-1f9d8574
    hosts Works: HV
    vms Files member Works-1: 1
  assessed: |
    overall: met
    host-loss/survival//Files, Works-1: met achieved=120..360
    normal-operation/memory//Works-1: met required=32 achieved=696..696
    host-loss/memory//Works-1: met required=32 achieved=464..464
    normal-operation/processors//Works-1: met required=4 achieved=282..282
    host-loss/processors//Works-1: met required=4 achieved=188..188
    normal-operation/disk//Works-1: met required=12000 achieved=30000..30000
    corruption/rto//Files, Works-1: met required=28800 achieved=22375..25075
    corruption/rpo//Files, Works-1: met required=86400 achieved=86400..86400
    corruption/isolated-backup//Files, Works-1: met
  ordered: |
    format: 1
    upgrade//adapters-speed Works: 3
  proposed: |
    format: 1
  advised: |
    platform/site:Works: host-cluster recommended
    host_storage/site:Works: fc-san suitable
    witness/site:Works: disk recommended
    machine_storage/site:Works: csv recommended
    csv_file_system/site:Works: ntfs recommended
    placement/site:Works: dynamic recommended
    disk_format/site:Works: vhdx recommended
    network_pattern/site:Works: converged recommended
    network.iscsi-host/site:Works: nothing suitable
    network.iscsi-guest/site:Works: nothing suitable
    replica_broker/site:Works: nothing suitable
    pair/workload:Files: nothing+restart-and-live-migration recommended
    second_copy/workload:Files: nothing suitable
    monitoring/workload:Files: heartbeat suitable
  design: |
    schema: 1
    as_of: 2027-01-03
    decisions:
      missed-94d0b2f5:
        answer: accepted
        subject: 'At risk for Files: RTO after data corruption'
        choice: cure
        topic: missed
        replaced_choice: accept
        workloads:
        - Files
        changes:
        - site: Works
          question: adapters_speed
          value: from-10
          replaced: below-10
    sites:
    - name: Works
      host_release: 2022
      standing: yes
      host_count: 3
      host_installed_memory: 256
      shared_storage: {fc-san: yes}
      adapters_speed: below-10
      host_cores: 24
      volume_gb: 30000
      backup: {hours: 24, kept_days: 30, restore_mb_s: 600, isolated: yes}
      planned:
        adapters_speed: from-10
    workloads:
    - name: Files
      site: Works
      product: file-server
      memory: 32
      restore: {loss: 1 d, outage: 8 h}
      processors: 4
      disk_gb: 12000
