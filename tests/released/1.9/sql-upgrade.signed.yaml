schema: 1
as_of: 2027-01-03
decisions:
  refused-d2689991:
    answer: accepted
    subject: 'Unsupported configuration: Payroll DB'
    choice: cure
    topic: refused
    replaced_choice: accept
    workloads:
    - Payroll DB
    changes:
    - workload: Payroll DB
      question: guest_system
      value: 2022
      replaced: 2016
    - workload: Payroll DB
      question: product_release
      value: 2025
      replaced: 2012
sites:
- name: Hub
  host_release: 2022
  standing: yes
  host_count: 3
  host_installed_memory: 128
  shared_storage: {fc-san: yes}
  wishes: {witness: disk}
  host_cores: 16
  volume_gb: 4000
workloads:
- name: Payroll DB
  site: Hub
  product: sql-server
  guest_system: 2016
  product_release: 2012
  sql_edition: standard
  memory: 24
  tolerated: {outage: 1 h}
  processors: 4
  disk_gb: 300
  planned:
    guest_system: 2022
    product_release: 2025
signed:
- name: v1
  date: 2027-01-03
  decided: |
    format: 1
    refused-d2689991 'workload:Payroll DB': made cure
    site-loss-3170aff9 site:Hub 'workload:Payroll DB': open
    unstated-networks-f9094aaa site:Hub: open
  concluded: |
    status: met-if
    condition planned Hub: assumed-3170aff9
    condition networks Hub: assumed-7b508e61
    hosts Hub: HV
    vms 'Payroll DB' member Hub-1: 1
  assessed: |
    overall: met
    host-loss/rto//Payroll DB, Hub-1: met required=3600 achieved=120..360
    normal-operation/memory//Hub-1: met required=24 achieved=336..336
    host-loss/memory//Hub-1: met required=24 achieved=224..224
    normal-operation/processors//Hub-1: met required=4 achieved=186..186
    host-loss/processors//Hub-1: met required=4 achieved=124..124
    normal-operation/disk//Hub-1: met required=300 achieved=4000..4000
  ordered: |
    format: 1
  proposed: |
    format: 1
  advised: |
    platform/site:Hub: host-cluster recommended
    host_storage/site:Hub: fc-san suitable
    witness/site:Hub: disk recommended
    machine_storage/site:Hub: csv recommended
    csv_file_system/site:Hub: ntfs recommended
    placement/site:Hub: dynamic recommended
    disk_format/site:Hub: vhdx recommended
    network_pattern/site:Hub: separate recommended
    network.guest-service/site:Hub: own-network recommended
    network_redundancy.guest-service/site:Hub: set recommended
    virtual_switch.guest-service/site:Hub: own-switch recommended
    network_role.guest-service/site:Hub: absent recommended
    network.management/site:Hub: own-network recommended
    network_redundancy.management/site:Hub: lbfo-team recommended
    virtual_switch.management/site:Hub: no-switch recommended
    network_role.management/site:Hub: 3 recommended
    network.csv/site:Hub: own-network recommended
    network_redundancy.csv/site:Hub: separate-segments recommended
    virtual_switch.csv/site:Hub: no-switch recommended
    network_role.csv/site:Hub: 1 recommended
    network.live-migration/site:Hub: own-network recommended
    network_redundancy.live-migration/site:Hub: separate-segments recommended
    virtual_switch.live-migration/site:Hub: no-switch recommended
    network_role.live-migration/site:Hub: 1 recommended
    network.iscsi-host/site:Hub: nothing suitable
    network.iscsi-guest/site:Hub: nothing suitable
    csv_metric/site:Hub: automatic recommended
    replica_broker/site:Hub: nothing suitable
    pair/workload:Payroll DB: nothing+restart-and-live-migration recommended
    second_copy/workload:Payroll DB: nothing suitable
    monitoring/workload:Payroll DB: heartbeat suitable
  design: |
    schema: 1
    as_of: 2027-01-03
    decisions:
      refused-d2689991:
        answer: accepted
        subject: 'Unsupported configuration: Payroll DB'
        choice: cure
        topic: refused
        replaced_choice: accept
        workloads:
        - Payroll DB
        changes:
        - workload: Payroll DB
          question: guest_system
          value: 2022
          replaced: 2016
        - workload: Payroll DB
          question: product_release
          value: 2025
          replaced: 2012
    sites:
    - name: Hub
      host_release: 2022
      standing: yes
      host_count: 3
      host_installed_memory: 128
      shared_storage: {fc-san: yes}
      wishes: {witness: disk}
      host_cores: 16
      volume_gb: 4000
    workloads:
    - name: Payroll DB
      site: Hub
      product: sql-server
      guest_system: 2016
      product_release: 2012
      sql_edition: standard
      memory: 24
      tolerated: {outage: 1 h}
      processors: 4
      disk_gb: 300
      planned:
        guest_system: 2022
        product_release: 2025
