schema: 1
as_of: 2027-01-01
decisions:
  combined-clustering-c7f843f8:
    answer: accepted
    remark: Agreed.
    subject: 'A cluster on a cluster: Accounts'
    choice: two-layers
  site-loss-14154772:
    answer: accepted
    remark: Agreed.
    subject: 'Loss of the site: Head office'
    choice: keep-local
sites:
- name: Head office
  host_release: 2025
  shared_storage: {iscsi: yes}
workloads:
- name: Accounts
  site: Head office
  product: sql-server
  deployment: fci
  instances: 2
  memory: 32
  tolerated: {outage: 30 min}
  guest_storage: {iscsi: yes}
  processors: 4
  disk_gb: 400
- name: Files
  site: Head office
  product: file-server
  memory: 8
  tolerated: {outage: 30 min}
  processors: 2
  disk_gb: 900
signed:
- name: 1.0
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/rto//Accounts, Head office-1: met required=1800 achieved=10..60
    host-loss/rto//Files, Head office-1: met required=1800 achieved=120..360
    normal-operation/memory//Head office-1: met required=72 achieved=224..224
    host-loss/memory//Head office-1: met required=72 achieved=112..112
    normal-operation/processors//Head office-1: met required=10 achieved=124..124
    host-loss/processors//Head office-1: met required=10 achieved=62..62
  ordered: |
    format: 1
    server//1x16c/128gb Head office: 2
    storage-system/iscsi/ Head office: 1
    array-capacity/iscsi/ Head office: 3
    host-port/10g/ Head office: 12
    switch/10g/ Head office: 2
    switch-port/10g/ Head office: 16
    witness/disk/ Head office: 2
    windows-licence/standard/ Head office: 64
    sql-licence/standard/sa Head office: 4
  proposed: |
    format: 1
    site:Head office: host_cores host_count host_memory witness.share
  advised: |
    platform/site:Head office: host-cluster recommended
    host_storage/site:Head office: iscsi suitable
    witness/site:Head office: disk recommended
    machine_storage/site:Head office: csv recommended
    csv_file_system/site:Head office: ntfs recommended
    placement/site:Head office: dynamic recommended
    disk_format/site:Head office: vhdx recommended
    network_pattern/site:Head office: converged recommended
    network.iscsi-host/site:Head office: own-network recommended
    network_redundancy.iscsi-host/site:Head office: mpio recommended
    virtual_switch.iscsi-host/site:Head office: no-switch recommended
    network_role.iscsi-host/site:Head office: 0 recommended
    network.iscsi-guest/site:Head office: own-network recommended
    network_redundancy.iscsi-guest/site:Head office: mpio recommended
    virtual_switch.iscsi-guest/site:Head office: own-switch recommended
    network_role.iscsi-guest/site:Head office: absent recommended
    replica_broker/site:Head office: nothing suitable
    pair/workload:Accounts: guest-cluster+restart-and-live-migration discouraged
    guest_storage/workload:Accounts: iscsi suitable
    second_copy/workload:Accounts: nothing suitable
    monitoring/workload:Accounts: heartbeat suitable
    pair/workload:Files: nothing+restart-and-live-migration recommended
    second_copy/workload:Files: nothing suitable
    monitoring/workload:Files: heartbeat suitable
    combined-clustering/workload:Accounts: warning
    no-host-to-spare/workload:Accounts: warning
    shared-data-not-in-host-backup/workload:Accounts: warning
    two-nodes-shut-down/site:Head office: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    decisions:
      combined-clustering-c7f843f8:
        answer: accepted
        remark: Agreed.
        subject: 'A cluster on a cluster: Accounts'
        choice: two-layers
      site-loss-14154772:
        answer: accepted
        remark: Agreed.
        subject: 'Loss of the site: Head office'
        choice: keep-local
    sites:
    - name: Head office
      host_release: 2025
      host_count: 2
      host_memory: 112
      shared_storage: {iscsi: yes}
      witness: {share: device}
      host_cores: 16
    workloads:
    - name: Accounts
      site: Head office
      product: sql-server
      deployment: fci
      instances: 2
      memory: 32
      tolerated: {outage: 30 min}
      guest_storage: {iscsi: yes}
      processors: 4
      disk_gb: 400
    - name: Files
      site: Head office
      product: file-server
      memory: 8
      tolerated: {outage: 30 min}
      processors: 2
      disk_gb: 900
