schema: 1
as_of: 2027-01-01
decisions:
  all-controllers-inside-0876c18b:
    answer: declined
    subject: 'A domain controller outside the cluster: Main'
    choice: inside
    topic: all-controllers-inside
    sites:
    - Main
    changes:
    - site: Main
      question: local_controller
      value: listed
  site-loss-e100eae2:
    answer: declined
    subject: 'Loss of the site: Main'
    choice: copy-backup
    topic: site-loss
    sites:
    - Main
    workloads:
    - Directory
    - Applications
    - Database
    - Files
    changes:
    - site: Main
      question: offsite.new_store
      value: second-site
  small-pool-f108417e:
    answer: declined
    subject: 'Spare hosts: Main'
    choice: two-spares
    topic: small-pool
    sites:
    - Main
    changes:
    - site: Main
      question: spare_hosts
      value: 2
sites:
- name: Main
  host_release: 2025
  local_controller: listed
  spare_hosts: 2
  offsite: {new_store: second-site}
workloads:
- name: Directory
  site: Main
  product: ad-domain-controller
  instances: 2
  memory: 4
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 80
- name: Files
  site: Main
  product: file-server
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 1500
- name: Database
  site: Main
  product: sql-server
  sql_edition: standard
  memory: 16
  tolerated: {outage: 15 min}
  processors: 4
  disk_gb: 300
- name: Applications
  site: Main
  product: other
  instances: 9
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
signed:
- name: 1.0
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/rto//Applications, Main-1: met required=900 achieved=120..360
    host-loss/rto//Database, Main-1: met required=900 achieved=120..360
    host-loss/rto//Directory, Main-1: met required=900 achieved=10..60
    host-loss/rto//Files, Main-1: met required=900 achieved=120..360
    normal-operation/memory//Main-1: met required=104 achieved=448..448
    host-loss/memory//Main-1: met required=104 achieved=224..224
    normal-operation/processors//Main-1: met required=28 achieved=248..248
    host-loss/processors//Main-1: met required=28 achieved=124..124
    normal-operation/disk//Main-1: met required=2860 achieved=7152..7152
  ordered: |
    format: 1
    server//1x16c/128gb Main: 4
    drive/flash/1920gb Main: 16
    host-port/10g/ Main: 8
    host-port/25g-rdma/ Main: 8
    switch/25g/ Main: 2
    switch-port/10g/ Main: 8
    switch-port/25g/ Main: 8
    small-server// Main: 1
    witness/file-share/ Main: 1
    backup-capacity// Main: 4
    windows-licence/datacenter/ Main: 64
    windows-licence/standard/ Main: 16
    sql-licence/standard/sa Main: 4
  proposed: |
    format: 1
    site:Main: existing.witness_device host_cores host_count host_memory s2d.drive_gb s2d.drives s2d.network shared_storage.s2d
    workload:Directory: deployment
  advised: |
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: s2d suitable
    pool_resiliency/site:Main: three-way-mirror recommended
    witness/site:Main: file-share recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: refs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: storage-apart recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: nothing suitable
    pair/workload:Applications: nothing+restart-and-live-migration recommended
    second_copy/workload:Applications: nothing suitable
    monitoring/workload:Applications: heartbeat suitable
    pair/workload:Database: nothing+restart-and-live-migration recommended
    second_copy/workload:Database: nothing suitable
    monitoring/workload:Database: heartbeat suitable
    pair/workload:Directory: application+restart-and-live-migration recommended
    second_copy/workload:Directory: application recommended
    monitoring/workload:Directory: heartbeat suitable
    pair/workload:Files: nothing+restart-and-live-migration recommended
    second_copy/workload:Files: nothing suitable
    monitoring/workload:Files: heartbeat suitable
    all-controllers-inside/workload:Directory: warning
    witness-needs-local-account/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    decisions:
      all-controllers-inside-0876c18b:
        answer: declined
        subject: 'A domain controller outside the cluster: Main'
        choice: inside
        topic: all-controllers-inside
        sites:
        - Main
        changes:
        - site: Main
          question: local_controller
          value: listed
      site-loss-e100eae2:
        answer: declined
        subject: 'Loss of the site: Main'
        choice: copy-backup
        topic: site-loss
        sites:
        - Main
        workloads:
        - Directory
        - Applications
        - Database
        - Files
        changes:
        - site: Main
          question: offsite.new_store
          value: second-site
      small-pool-f108417e:
        answer: declined
        subject: 'Spare hosts: Main'
        choice: two-spares
        topic: small-pool
        sites:
        - Main
        changes:
        - site: Main
          question: spare_hosts
          value: 2
    sites:
    - name: Main
      host_release: 2025
      host_count: 4
      host_memory: 112
      shared_storage: {s2d: yes}
      local_controller: listed
      s2d: {drives: 4, drive_gb: 1920, network: rdma-25}
      host_cores: 16
      spare_hosts: 2
      offsite: {new_store: second-site}
      existing: {witness_device: no}
    workloads:
    - name: Directory
      site: Main
      product: ad-domain-controller
      deployment: multi-master
      instances: 2
      memory: 4
      tolerated: {outage: 15 min}
      processors: 2
      disk_gb: 80
    - name: Files
      site: Main
      product: file-server
      memory: 8
      tolerated: {outage: 15 min}
      processors: 2
      disk_gb: 1500
    - name: Database
      site: Main
      product: sql-server
      sql_edition: standard
      memory: 16
      tolerated: {outage: 15 min}
      processors: 4
      disk_gb: 300
    - name: Applications
      site: Main
      product: other
      instances: 9
      memory: 8
      tolerated: {outage: 15 min}
      processors: 2
      disk_gb: 100
