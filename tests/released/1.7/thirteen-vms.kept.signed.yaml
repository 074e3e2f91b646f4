schema: 1
as_of: 2027-01-01
decisions:
  all-controllers-inside-0876c18b:
    answer: accepted
    remark: Agreed.
    subject: 'A domain controller outside the cluster: Main'
    choice: small-server
  site-loss-e100eae2:
    answer: accepted
    remark: Agreed.
    subject: 'Loss of the site: Main'
    choice: keep-local
  small-pool-f108417e:
    answer: accepted
    remark: Agreed.
    subject: 'Spare hosts: Main'
    choice: one-spare
sites:
- name: Main
  host_release: 2025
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
    normal-operation/memory//Main-1: met required=104 achieved=336..336
    host-loss/memory//Main-1: met required=104 achieved=224..224
    normal-operation/processors//Main-1: met required=28 achieved=186..186
    host-loss/processors//Main-1: met required=28 achieved=124..124
    normal-operation/disk//Main-1: met required=2860 achieved=5364..5364
  ordered: |
    format: 1
    server//1x16c/128gb Main: 3
    drive/flash/1920gb Main: 12
    host-port/10g/ Main: 12
    switch/10g/ Main: 2
    switch-port/10g/ Main: 12
    small-server// Main: 1
    witness/file-share/ Main: 1
    windows-licence/datacenter/ Main: 48
    windows-licence/standard/ Main: 16
    sql-licence/standard/sa Main: 4
  proposed: |
    format: 1
    site:Main: host_cores host_count host_memory local_controller s2d.drive_gb s2d.drives shared_storage.s2d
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
    small-pool/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    decisions:
      all-controllers-inside-0876c18b:
        answer: accepted
        remark: Agreed.
        subject: 'A domain controller outside the cluster: Main'
        choice: small-server
      site-loss-e100eae2:
        answer: accepted
        remark: Agreed.
        subject: 'Loss of the site: Main'
        choice: keep-local
      small-pool-f108417e:
        answer: accepted
        remark: Agreed.
        subject: 'Spare hosts: Main'
        choice: one-spare
    sites:
    - name: Main
      host_release: 2025
      host_count: 3
      host_memory: 112
      shared_storage: {s2d: yes}
      local_controller: server
      s2d: {drives: 4, drive_gb: 1920}
      host_cores: 16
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
