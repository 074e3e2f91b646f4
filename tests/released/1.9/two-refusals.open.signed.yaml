schema: 1
as_of: 2027-01-03
sites:
- name: Office
  host_release: 2022
  standing: yes
  host_count: 2
  host_installed_memory: 192
  shared_storage: {s2d: yes}
  witness: {azure: yes}
  wishes: {witness: nothing}
  s2d: {drives: 6, drive_gb: 3840}
  machine_backup: checkpoints
  host_cores: 16
workloads:
- name: Cases
  site: Office
  product: other
  memory: 16
  processors: 4
  disk_gb: 150
signed:
- name: v1
  date: 2027-01-03
  decided: |
    format: 1
    refused-bc03e507 site:Office: open
    unstated-networks-d88376f1 site:Office: open
  concluded: |
    status: not-met
    condition networks Office: assumed-0bdcaa68
    hosts Office: HV
    vms Cases member Office-1: 1
  assessed: |
    overall: not-met
    host-loss/survival//Cases, Office-1: not-met
    normal-operation/memory//Office-1: met required=16 achieved=344..344
    host-loss/memory//Office-1: met required=16 achieved=172..172
    normal-operation/processors//Office-1: met required=4 achieved=124..124
    host-loss/processors//Office-1: met required=4 achieved=62..62
    normal-operation/disk//Office-1: met required=150 achieved=8940..8940
    normal-operation/configuration/refused/Office-1: not-met
  ordered: |
    format: 1
  proposed: |
    format: 1
  advised: |
    platform/site:Office: host-cluster recommended
    host_storage/site:Office: s2d suitable
    pool_resiliency/site:Office: nested-two-way-mirror recommended
    witness/site:Office: cloud recommended
    machine_storage/site:Office: csv recommended
    csv_file_system/site:Office: refs recommended
    placement/site:Office: dynamic recommended
    disk_format/site:Office: vhdx recommended
    network_pattern/site:Office: storage-apart recommended
    network.iscsi-host/site:Office: nothing suitable
    network.iscsi-guest/site:Office: nothing suitable
    replica_broker/site:Office: nothing suitable
    pair/workload:Cases: nothing+restart-and-live-migration recommended
    second_copy/workload:Cases: nothing suitable
    monitoring/workload:Cases: heartbeat suitable
    checkpoints-are-no-backup/site:Office: critical
  design: |
    schema: 1
    as_of: 2027-01-03
    sites:
    - name: Office
      host_release: 2022
      standing: yes
      host_count: 2
      host_installed_memory: 192
      shared_storage: {s2d: yes}
      witness: {azure: yes}
      wishes: {witness: nothing}
      s2d: {drives: 6, drive_gb: 3840}
      machine_backup: checkpoints
      host_cores: 16
    workloads:
    - name: Cases
      site: Office
      product: other
      memory: 16
      processors: 4
      disk_gb: 150
