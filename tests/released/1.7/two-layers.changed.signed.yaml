schema: 1
as_of: 2027-01-01
decisions:
  combined-clustering-c7f843f8:
    answer: declined
    subject: 'A cluster on a cluster: Accounts'
    choice: hosts-only
    topic: combined-clustering
    workloads:
    - Accounts
    changes:
    - workload: Accounts
      question: deployment
      value: standalone
    - workload: Accounts
      question: wishes.guest_layer
      value: nothing
  site-loss-14154772:
    answer: declined
    subject: 'Loss of the site: Head office'
    choice: copy-backup
    topic: site-loss
    sites:
    - Head office
    workloads:
    - Accounts
    - Files
    changes:
    - site: Head office
      question: offsite.new_store
      value: second-site
sites:
- name: Head office
  host_release: 2025
  shared_storage: {iscsi: yes}
  offsite: {new_store: second-site}
workloads:
- name: Accounts
  site: Head office
  product: sql-server
  deployment: standalone
  memory: 32
  tolerated: {outage: 30 min}
  guest_storage: {iscsi: yes}
  wishes: {guest_layer: nothing}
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
    host-loss/rto//Accounts, Head office-1: met required=1800 achieved=120..360
    host-loss/rto//Files, Head office-1: met required=1800 achieved=120..360
    normal-operation/memory//Head office-1: met required=40 achieved=104..104
    host-loss/memory//Head office-1: met required=40 achieved=52..52
    normal-operation/processors//Head office-1: met required=6 achieved=124..124
    host-loss/processors//Head office-1: met required=6 achieved=62..62
  ordered: |
    format: 1
    server//1x16c/64gb Head office: 2
    storage-system/iscsi/ Head office: 1
    array-capacity/iscsi/ Head office: 3
    host-port/10g/ Head office: 8
    switch/10g/ Head office: 2
    switch-port/10g/ Head office: 12
    witness/disk/ Head office: 1
    backup-capacity// Head office: 2
    windows-licence/standard/ Head office: 32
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
    network.iscsi-guest/site:Head office: nothing suitable
    replica_broker/site:Head office: nothing suitable
    pair/workload:Accounts: nothing+restart-and-live-migration recommended
    second_copy/workload:Accounts: nothing suitable
    monitoring/workload:Accounts: heartbeat suitable
    pair/workload:Files: nothing+restart-and-live-migration recommended
    second_copy/workload:Files: nothing suitable
    monitoring/workload:Files: heartbeat suitable
    two-nodes-shut-down/site:Head office: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    decisions:
      combined-clustering-c7f843f8:
        answer: declined
        subject: 'A cluster on a cluster: Accounts'
        choice: hosts-only
        topic: combined-clustering
        workloads:
        - Accounts
        changes:
        - workload: Accounts
          question: deployment
          value: standalone
        - workload: Accounts
          question: wishes.guest_layer
          value: nothing
      site-loss-14154772:
        answer: declined
        subject: 'Loss of the site: Head office'
        choice: copy-backup
        topic: site-loss
        sites:
        - Head office
        workloads:
        - Accounts
        - Files
        changes:
        - site: Head office
          question: offsite.new_store
          value: second-site
    sites:
    - name: Head office
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {iscsi: yes}
      witness: {share: device}
      host_cores: 16
      offsite: {new_store: second-site}
    workloads:
    - name: Accounts
      site: Head office
      product: sql-server
      deployment: standalone
      memory: 32
      tolerated: {outage: 30 min}
      guest_storage: {iscsi: yes}
      wishes: {guest_layer: nothing}
      processors: 4
      disk_gb: 400
    - name: Files
      site: Head office
      product: file-server
      memory: 8
      tolerated: {outage: 30 min}
      processors: 2
      disk_gb: 900
