schema: 1
as_of: 2027-01-02
decisions:
  missed-b62c63bf:
    answer: declined
    subject: 'Not met for Apps: RTO when a host fails; Not met for Mill: memory when a host fails'
    choice: accept
sites:
- name: Mill
  host_release: 2025
  host_count: 2
  host_installed_memory: 384
  shared_storage: {iscsi: yes}
  host_cores: 32
workloads:
- name: Directory
  site: Mill
  product: ad-domain-controller
  deployment: multi-master
  instances: 2
  memory: 4
  processors: 2
  disk_gb: 80
- name: Apps
  site: Mill
  product: other
  instances: 13
  memory: 32
  tolerated: {outage: 15 min}
  processors: 4
  disk_gb: 200
signed:
- name: Version 1
  date: 2027-01-02
  signer: A. Customer
  decided: |
    format: 1
    missed-b62c63bf site:Mill workload:Apps: made accept
    site-loss-942a54f0 site:Mill workload:Apps workload:Directory: open
    all-controllers-inside-0876c18b site:Mill: open
  concluded: |
    status: not-met
    hosts Mill: HV
    vms Directory member Mill-1: 1 2
    vms Apps member Mill-1: 1 2 3 4 5 6 7 8 9 10 11 12 13
  assessed: |
    overall: not-met
    host-loss/rto//Apps, Mill-1: not-met required=900
    host-loss/survival//Directory, Mill-1: met achieved=10..60
    normal-operation/memory//Mill-1: met required=424 achieved=704..704
    host-loss/memory//Mill-1: not-met required=424 achieved=352..352
    normal-operation/processors//Mill-1: met required=56 achieved=252..252
    host-loss/processors//Mill-1: met required=56 achieved=126..126
  ordered: |
    format: 1
    server//1x32c/384gb Mill: 2
    storage-system/iscsi/ Mill: 1
    array-capacity/iscsi/ Mill: 5
    host-port/25g/ Mill: 8
    switch/25g/ Mill: 2
    switch-port/25g/ Mill: 12
    switch-port/1g/ Mill: 2
    small-server// Mill: 1
    witness/disk/ Mill: 1
    backup-capacity// Mill: 3
    windows-licence/datacenter/ Mill: 64
    windows-licence/standard/ Mill: 16
  proposed: |
    format: 1
    site:Mill: adapters_speed local_controller offsite.new_store
  advised: |
    platform/site:Mill: host-cluster recommended
    host_storage/site:Mill: iscsi suitable
    witness/site:Mill: disk recommended
    machine_storage/site:Mill: csv recommended
    csv_file_system/site:Mill: ntfs recommended
    placement/site:Mill: dynamic recommended
    disk_format/site:Mill: vhdx recommended
    network_pattern/site:Mill: converged recommended
    network.iscsi-host/site:Mill: own-network recommended
    network_redundancy.iscsi-host/site:Mill: mpio recommended
    virtual_switch.iscsi-host/site:Mill: no-switch recommended
    network_role.iscsi-host/site:Mill: 0 recommended
    network.iscsi-guest/site:Mill: nothing suitable
    replica_broker/site:Mill: nothing suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: nothing suitable
    monitoring/workload:Apps: heartbeat suitable
    pair/workload:Directory: application+restart-and-live-migration recommended
    second_copy/workload:Directory: application recommended
    monitoring/workload:Directory: heartbeat suitable
    two-nodes-shut-down/site:Mill: warning
  design: |
    schema: 1
    as_of: 2027-01-02
    decisions:
      missed-b62c63bf:
        answer: declined
        subject: 'Not met for Apps: RTO when a host fails; Not met for Mill: memory when a host fails'
        choice: accept
    sites:
    - name: Mill
      host_release: 2025
      host_count: 2
      host_installed_memory: 384
      shared_storage: {iscsi: yes}
      local_controller: server
      adapters_speed: from-25
      host_cores: 32
      offsite: {new_store: third-place}
    workloads:
    - name: Directory
      site: Mill
      product: ad-domain-controller
      deployment: multi-master
      instances: 2
      memory: 4
      processors: 2
      disk_gb: 80
    - name: Apps
      site: Mill
      product: other
      instances: 13
      memory: 32
      tolerated: {outage: 15 min}
      processors: 4
      disk_gb: 200
