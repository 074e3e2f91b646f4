schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
findings:
- id: ups
  issue: Both hosts are fed by the same UPS.
  recommendation: Install a second UPS.
  priority: act-now
tiers:
- name: Critical
  assumed:
    survive: {site: no}
    tolerated: {loss: 0, outage: 15 min}
    disaster: {loss: 15 min, outage: 1 h}
- name: Standard
  assumed:
    survive: {site: no}
    tolerated: {loss: 15 min, outage: 4 h}
    disaster: {loss: 1 h, outage: 4 h}
- name: Low priority
  assumed:
    survive: {site: no}
    tolerated: {loss: 1 d, outage: 1 d}
    disaster: {loss: 1 d, outage: 3 d}
sites:
- name: Site 1
  host_release: 2022
  standing: yes
  host_count: 2
  host_installed_memory: 64
  shared_storage: {fc-san: no, iscsi: yes, shared-sas: no, smb3: no, s2d: no}
  wishes: {witness: nothing}
  machine_backup: from-host
  switches: 1
  networks:
    iscsi-host: {redundancy: single-nic}
  host_cores: 16
  volume_gb: 3725
workloads:
- name: Domain controller
  role_name: Domain controller
  site: Site 1
  product: ad-domain-controller
  memory: 4
  tier: Standard
  processors: 2
  disk_gb: 80
- name: File server
  role_name: File server
  site: Site 1
  product: file-server
  memory: 16
  tier: Standard
  processors: 2
  disk_gb: 500
- name: SQL Server
  role_name: SQL Server
  site: Site 1
  product: sql-server
  sql_edition: standard
  memory: 64
  tier: Standard
  processors: 4
  disk_gb: 300
- name: Web server
  role_name: Web server
  site: Site 1
  product: web-server
  memory: 8
  tier: Standard
  processors: 2
  disk_gb: 100
signed:
- name: 1.0
  date: 2027-01-10
  signer: Lead architect
  advisor_version: 2.0.0
  decided: |
    format: 1
    refused-3cb08877 'site:Site 1': open
    missed-7bc9df2f 'site:Site 1' 'workload:SQL Server' 'workload:Domain controller' 'workload:File server' 'workload:Web server': open
    single-switch-1c15aea4 'site:Site 1' 'workload:Domain controller' 'workload:File server' 'workload:SQL Server' 'workload:Web server': open
    site-loss-27fcd719 'site:Site 1' 'workload:Domain controller' 'workload:File server' 'workload:SQL Server': open
    single-domain-controller-eee8be5e 'workload:Domain controller': open
    unstated-networks-fb570539 'site:Site 1': open
    author-ac61ff39: open
  concluded: |
    status: not-met
    existing-vms: assumed
    condition networks 'Site 1': assumed-7b508e61
    hosts 'Site 1': HV
    vms 'Domain controller' member 'Site 1-1': 1
    vms 'File server' member 'Site 1-1': 1
    vms 'SQL Server' member 'Site 1-1': 1
    vms 'Web server' member 'Site 1-1': 1
  assessed: |
    overall: not-met
    host-loss/rto//Domain controller, Site 1-1: not-met required=14400
    host-loss/rpo//Domain controller, Site 1-1: met required=900 achieved=0..0
    host-loss/rto//File server, Site 1-1: not-met required=14400
    host-loss/rpo//File server, Site 1-1: met required=900 achieved=0..0
    host-loss/rto//SQL Server, Site 1-1: not-met required=14400
    host-loss/rpo//SQL Server, Site 1-1: met required=900 achieved=0..0
    host-loss/rto//Web server, Site 1-1: not-met required=14400
    host-loss/rpo//Web server, Site 1-1: met required=900 achieved=0..0
    normal-operation/memory//Site 1-1: not-met required=92 achieved=104..104
    host-loss/memory//Site 1-1: not-met required=92 achieved=52..52
    normal-operation/processors//Site 1-1: met required=10 achieved=124..124
    host-loss/processors//Site 1-1: met required=10 achieved=62..62
    normal-operation/disk//Site 1-1: met required=980 achieved=3725..3725
    normal-operation/support/machine-too-large/SQL Server, Site 1-1: not-met
    normal-operation/configuration/refused/Site 1-1: not-met
  ordered: |
    format: 1
  proposed: |
    format: 1
    site:Site 1: witness.share
  advised: |
    platform/site:Site 1: host-cluster recommended
    host_storage/site:Site 1: iscsi suitable
    witness/site:Site 1: disk recommended
    machine_storage/site:Site 1: csv recommended
    csv_file_system/site:Site 1: ntfs recommended
    placement/site:Site 1: dynamic recommended
    disk_format/site:Site 1: vhdx recommended
    network_pattern/site:Site 1: separate recommended
    network.guest-service/site:Site 1: own-network recommended
    network_redundancy.guest-service/site:Site 1: set recommended
    virtual_switch.guest-service/site:Site 1: own-switch recommended
    network_role.guest-service/site:Site 1: absent recommended
    network.management/site:Site 1: own-network recommended
    network_redundancy.management/site:Site 1: lbfo-team recommended
    virtual_switch.management/site:Site 1: no-switch recommended
    network_role.management/site:Site 1: 3 recommended
    network.csv/site:Site 1: own-network recommended
    network_redundancy.csv/site:Site 1: separate-segments recommended
    virtual_switch.csv/site:Site 1: no-switch recommended
    network_role.csv/site:Site 1: 1 recommended
    network.live-migration/site:Site 1: own-network recommended
    network_redundancy.live-migration/site:Site 1: separate-segments recommended
    virtual_switch.live-migration/site:Site 1: no-switch recommended
    network_role.live-migration/site:Site 1: 1 recommended
    network.iscsi-host/site:Site 1: own-network recommended
    network_redundancy.iscsi-host/site:Site 1: single-nic discouraged
    virtual_switch.iscsi-host/site:Site 1: no-switch recommended
    network_role.iscsi-host/site:Site 1: 0 recommended
    network.iscsi-guest/site:Site 1: nothing suitable
    csv_metric/site:Site 1: automatic recommended
    replica_broker/site:Site 1: nothing suitable
    pair/workload:Domain controller: nothing+restart-and-live-migration recommended
    second_copy/workload:Domain controller: nothing suitable
    monitoring/workload:Domain controller: heartbeat suitable
    pair/workload:File server: nothing+restart-and-live-migration recommended
    second_copy/workload:File server: nothing suitable
    monitoring/workload:File server: heartbeat suitable
    pair/workload:SQL Server: nothing+restart-and-live-migration recommended
    second_copy/workload:SQL Server: nothing suitable
    monitoring/workload:SQL Server: heartbeat suitable
    pair/workload:Web server: nothing+restart-and-live-migration recommended
    second_copy/workload:Web server: nothing suitable
    monitoring/workload:Web server: heartbeat suitable
    all-controllers-inside/workload:Domain controller: warning
    single-domain-controller/workload:Domain controller: warning
    wish-discouraged/site:Site 1: warning
  design: |
    schema: 2
    advisor_version: 2.0.0
    as_of: 2027-01-10
    findings:
    - id: ups
      issue: Both hosts are fed by the same UPS.
      recommendation: Install a second UPS.
      priority: act-now
    tiers:
    - name: Critical
      assumed:
        survive: {site: no}
        tolerated: {loss: 0, outage: 15 min}
        disaster: {loss: 15 min, outage: 1 h}
    - name: Standard
      assumed:
        survive: {site: no}
        tolerated: {loss: 15 min, outage: 4 h}
        disaster: {loss: 1 h, outage: 4 h}
    - name: Low priority
      assumed:
        survive: {site: no}
        tolerated: {loss: 1 d, outage: 1 d}
        disaster: {loss: 1 d, outage: 3 d}
    sites:
    - name: Site 1
      host_release: 2022
      standing: yes
      host_count: 2
      host_installed_memory: 64
      shared_storage: {fc-san: no, iscsi: yes, shared-sas: no, smb3: no, s2d: no}
      witness: {share: device}
      wishes: {witness: nothing}
      machine_backup: from-host
      switches: 1
      networks:
        iscsi-host: {redundancy: single-nic}
      host_cores: 16
      volume_gb: 3725
    workloads:
    - name: Domain controller
      role_name: Domain controller
      site: Site 1
      product: ad-domain-controller
      memory: 4
      tier: Standard
      processors: 2
      disk_gb: 80
    - name: File server
      role_name: File server
      site: Site 1
      product: file-server
      memory: 16
      tier: Standard
      processors: 2
      disk_gb: 500
    - name: SQL Server
      role_name: SQL Server
      site: Site 1
      product: sql-server
      sql_edition: standard
      memory: 64
      tier: Standard
      processors: 4
      disk_gb: 300
    - name: Web server
      role_name: Web server
      site: Site 1
      product: web-server
      memory: 8
      tier: Standard
      processors: 2
      disk_gb: 100
