schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
  standing: yes
  host_count: 3
  host_memory: 128
  shared_storage: {iscsi: yes}
  host_cores: 16
  offsite: {backup_hours: 24, restore_mb_s: 200, lead_hours: 24}
workloads:
- name: Archive
  site: Main
  product: other
  guest_system: linux
  memory: 8
  disaster: {outage: 6 d}
  processors: 2
  disk_gb: 9313
signed:
- name: 1.0
  date: 2027-01-01
  assessed: |
    overall: unknown
    host-loss/survival//Archive, Main-1: met achieved=120..360
    site-loss/rto//Archive, Main-1: met required=518400 achieved=137299..139999
    normal-operation/memory//Main-1: met required=8 achieved=384..384
    host-loss/memory//Main-1: met required=8 achieved=256..256
    normal-operation/processors//Main-1: met required=2 achieved=186..186
    host-loss/processors//Main-1: met required=2 achieved=124..124
    normal-operation/disk//Main-1: unknown required=9313
  ordered: |
    format: 1
    backup-capacity// Main: 10
  proposed: |
    format: 1
    workload:Archive: survive.site
  advised: |
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: iscsi suitable
    witness/site:Main: disk recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: ntfs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: separate recommended
    network.guest-service/site:Main: own-network recommended
    network_redundancy.guest-service/site:Main: set recommended
    virtual_switch.guest-service/site:Main: own-switch recommended
    network_role.guest-service/site:Main: absent recommended
    network.management/site:Main: own-network recommended
    network_redundancy.management/site:Main: lbfo-team recommended
    virtual_switch.management/site:Main: no-switch recommended
    network_role.management/site:Main: 3 recommended
    network.csv/site:Main: own-network recommended
    network_redundancy.csv/site:Main: separate-segments recommended
    virtual_switch.csv/site:Main: no-switch recommended
    network_role.csv/site:Main: 1 recommended
    network.live-migration/site:Main: own-network recommended
    network_redundancy.live-migration/site:Main: separate-segments recommended
    virtual_switch.live-migration/site:Main: no-switch recommended
    network_role.live-migration/site:Main: 1 recommended
    network.iscsi-host/site:Main: own-network recommended
    network_redundancy.iscsi-host/site:Main: mpio recommended
    virtual_switch.iscsi-host/site:Main: no-switch recommended
    network_role.iscsi-host/site:Main: 0 recommended
    network.iscsi-guest/site:Main: nothing suitable
    csv_metric/site:Main: automatic recommended
    replica_broker/site:Main: nothing suitable
    pair/workload:Archive: nothing+restart-and-live-migration recommended
    second_copy/workload:Archive: backup-restore suitable
    monitoring/workload:Archive: heartbeat suitable
  design: |
    schema: 1
    as_of: 2027-01-01
    sites:
    - name: Main
      host_release: 2025
      standing: yes
      host_count: 3
      host_memory: 128
      shared_storage: {iscsi: yes}
      host_cores: 16
      offsite: {backup_hours: 24, restore_mb_s: 200, lead_hours: 24}
    workloads:
    - name: Archive
      site: Main
      product: other
      guest_system: linux
      memory: 8
      survive: {site: yes}
      disaster: {outage: 6 d}
      processors: 2
      disk_gb: 9313
