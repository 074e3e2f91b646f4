schema: 1
as_of: 2027-01-01
decisions:
  site-loss-a211fa6e:
    answer: declined
    remark: Agreed.
    subject: 'Loss of the site: Town hall'
    choice: keep-local
  unstated-networks-27e34608:
    answer: declined
    remark: Agreed.
    subject: 'The existing networks: Town hall'
    choice: assume
  unstated-witness-c1cf6806:
    answer: declined
    remark: Agreed.
    subject: 'Quorum witness: Town hall'
    choice: assume
sites:
- name: Town hall
  host_release: 2016
  standing: yes
  host_count: 3
  host_installed_memory: 256
  shared_storage: {fc-san: yes}
  host_cores: 16
  volume_gb: 8000
workloads:
- name: Apps
  site: Town hall
  product: other
  guest_system: 2019
  instances: 10
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 120
signed:
- name: 1.0
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/rto//Apps, Town hall-1: met required=900 achieved=120..360
    normal-operation/memory//Town hall-1: met required=80 achieved=696..696
    host-loss/memory//Town hall-1: met required=80 achieved=464..464
    normal-operation/processors//Town hall-1: met required=20 achieved=186..186
    host-loss/processors//Town hall-1: met required=20 achieved=124..124
    normal-operation/disk//Town hall-1: met required=1200 achieved=8000..8000
  ordered: |
    format: 1
  proposed: |
    format: 1
  advised: |
    platform/site:Town hall: host-cluster recommended
    host_storage/site:Town hall: fc-san suitable
    witness/site:Town hall: disk recommended
    machine_storage/site:Town hall: csv recommended
    csv_file_system/site:Town hall: ntfs recommended
    placement/site:Town hall: dynamic recommended
    disk_format/site:Town hall: vhdx recommended
    network_pattern/site:Town hall: separate recommended
    network.guest-service/site:Town hall: own-network recommended
    network_redundancy.guest-service/site:Town hall: set recommended
    virtual_switch.guest-service/site:Town hall: own-switch recommended
    network_role.guest-service/site:Town hall: absent recommended
    network.management/site:Town hall: own-network recommended
    network_redundancy.management/site:Town hall: lbfo-team recommended
    virtual_switch.management/site:Town hall: no-switch recommended
    network_role.management/site:Town hall: 3 recommended
    network.csv/site:Town hall: own-network recommended
    network_redundancy.csv/site:Town hall: separate-segments recommended
    virtual_switch.csv/site:Town hall: no-switch recommended
    network_role.csv/site:Town hall: 1 recommended
    network.live-migration/site:Town hall: own-network recommended
    network_redundancy.live-migration/site:Town hall: separate-segments recommended
    virtual_switch.live-migration/site:Town hall: no-switch recommended
    network_role.live-migration/site:Town hall: 1 recommended
    network.iscsi-host/site:Town hall: nothing suitable
    network.iscsi-guest/site:Town hall: nothing suitable
    csv_metric/site:Town hall: automatic recommended
    replica_broker/site:Town hall: nothing suitable
    pair/workload:Apps: nothing+restart-and-live-migration recommended
    second_copy/workload:Apps: nothing suitable
    monitoring/workload:Apps: heartbeat suitable
    hosts-near-end-of-support/site:Town hall: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    decisions:
      site-loss-a211fa6e:
        answer: declined
        remark: Agreed.
        subject: 'Loss of the site: Town hall'
        choice: keep-local
      unstated-networks-27e34608:
        answer: declined
        remark: Agreed.
        subject: 'The existing networks: Town hall'
        choice: assume
      unstated-witness-c1cf6806:
        answer: declined
        remark: Agreed.
        subject: 'Quorum witness: Town hall'
        choice: assume
    sites:
    - name: Town hall
      host_release: 2016
      standing: yes
      host_count: 3
      host_installed_memory: 256
      shared_storage: {fc-san: yes}
      host_cores: 16
      volume_gb: 8000
    workloads:
    - name: Apps
      site: Town hall
      product: other
      guest_system: 2019
      instances: 10
      memory: 8
      tolerated: {outage: 15 min}
      processors: 2
      disk_gb: 120
