schema: 1
tiers:
- name: Critical
  survive: {site: no}
  tolerated: {loss: 0, outage: 15 min}
  disaster: {loss: 15 min, outage: 1 h}
- name: Standard
  survive: {site: no}
  tolerated: {loss: 15 min, outage: 4 h}
  disaster: {loss: 1 h, outage: 4 h}
- name: Low priority
  survive: {site: no}
  tolerated: {loss: 1 d, outage: 1 d}
  disaster: {loss: 1 d, outage: 3 d}
sites:
- name: Site 1
  host_release: unknown
  adopted:
    host_release: 2025
    shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
workloads:
- name: Domain controller
  role_name: Domain controller
  site: Site 1
  product: ad-domain-controller
  memory: 4
  tier: Standard
  processors: 2
  disk_gb: 80
  adopted:
    deployment: multi-master
- name: File server
  role_name: File server
  site: Site 1
  product: file-server
  memory: 8
  tier: Standard
  processors: 2
  disk_gb: 500
- name: SQL Server
  role_name: SQL Server
  site: Site 1
  product: sql-server
  memory: 32
  tier: Standard
  processors: 4
  disk_gb: 300
- name: Web server
  role_name: Web server
  site: Site 1
  product: web-server
  memory: 8
  tier: Low priority
  processors: 2
  disk_gb: 100
left_out: |
  name,processors,memory_gb,disk_gb,reason,site,tier
  FAX01,1,2,40,retired,Site 1,Standard
signed:
- name: 1.0
  date: 2026-12-28
  signer: Sato
  assessed: |
    overall: met
    host-loss/rto//Domain controller, Site 1-1: met required=14400 achieved=10..60
    host-loss/rpo//Domain controller, Site 1-1: met required=900 achieved=0..60
    host-loss/rto//File server, Site 1-1: met required=14400 achieved=900..3600
    host-loss/rpo//File server, Site 1-1: met required=900 achieved=300..600
    host-loss/rto//SQL Server, Site 1-1: met required=14400 achieved=900..3600
    host-loss/rpo//SQL Server, Site 1-1: met required=900 achieved=300..600
    host-loss/rto//Web server, Site 1-1: met required=86400 achieved=900..3600
    host-loss/rpo//Web server, Site 1-1: met required=86400 achieved=0..0
    normal-operation/memory//Site 1-1: met required=56 achieved=224..224
    host-loss/memory//Site 1-1: met required=56 achieved=112..112
    normal-operation/processors//Site 1-1: met required=12 achieved=124..124
    host-loss/processors//Site 1-1: met required=12 achieved=62..62
  ordered: |
    format: 1
    server//1x16c/128gb Site 1: 2
    host-capacity/local/ Site 1: 4
    host-port/10g/ Site 1: 4
    switch/10g/ Site 1: 2
    switch-port/10g/ Site 1: 4
    new-machine// Site 1: 1
    windows-licence/standard/ Site 1: 64
    sql-licence/standard/sa Site 1: 4
  advised: |
    platform/site:Site 1: standalone suitable
    disk_format/site:Site 1: vhdx recommended
    network_pattern/site:Site 1: converged recommended
    network.iscsi-host/site:Site 1: nothing suitable
    network.iscsi-guest/site:Site 1: nothing suitable
    replica_broker/site:Site 1: nothing suitable
    pair/workload:Domain controller: application+nothing recommended
    second_copy/workload:Domain controller: application recommended
    pair/workload:File server: nothing+nothing suitable
    second_copy/workload:File server: hyper-v-replica recommended
    replica_interval/workload:File server: 5-minutes suitable
    replica_authentication/workload:File server: kerberos suitable
    pair/workload:SQL Server: nothing+nothing suitable
    second_copy/workload:SQL Server: hyper-v-replica recommended
    replica_interval/workload:SQL Server: 5-minutes suitable
    replica_authentication/workload:SQL Server: kerberos suitable
    pair/workload:Web server: nothing+nothing suitable
    second_copy/workload:Web server: hyper-v-replica recommended
    replica_interval/workload:Web server: 5-minutes suitable
    replica_authentication/workload:Web server: kerberos suitable
    host-failure-switched-by-hand/workload:File server: warning
    host-failure-switched-by-hand/workload:SQL Server: warning
    host-failure-switched-by-hand/workload:Web server: warning
    moves-need-delegation/site:Site 1: warning
    replica-like-asynchronous-mirroring/workload:SQL Server: warning
  design: |
    schema: 1
    tiers:
    - name: Critical
      survive: {site: no}
      tolerated: {loss: 0, outage: 15 min}
      disaster: {loss: 15 min, outage: 1 h}
    - name: Standard
      survive: {site: no}
      tolerated: {loss: 15 min, outage: 4 h}
      disaster: {loss: 1 h, outage: 4 h}
    - name: Low priority
      survive: {site: no}
      tolerated: {loss: 1 d, outage: 1 d}
      disaster: {loss: 1 d, outage: 3 d}
    sites:
    - name: Site 1
      host_release: 2025
      host_count: 2
      host_memory: 112
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      witness: {share: device}
      host_cores: 16
    workloads:
    - name: Domain controller
      role_name: Domain controller
      site: Site 1
      product: ad-domain-controller
      deployment: multi-master
      memory: 4
      tier: Standard
      processors: 2
      disk_gb: 80
    - name: File server
      role_name: File server
      site: Site 1
      product: file-server
      memory: 8
      tier: Standard
      processors: 2
      disk_gb: 500
    - name: SQL Server
      role_name: SQL Server
      site: Site 1
      product: sql-server
      memory: 32
      tier: Standard
      processors: 4
      disk_gb: 300
    - name: Web server
      role_name: Web server
      site: Site 1
      product: web-server
      memory: 8
      tier: Low priority
      processors: 2
      disk_gb: 100
    left_out: |
      name,processors,memory_gb,disk_gb,reason,site,tier
      FAX01,1,2,40,retired,Site 1,Standard
