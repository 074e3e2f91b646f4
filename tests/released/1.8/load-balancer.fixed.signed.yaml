schema: 1
as_of: 2027-01-01
decisions:
  missed-4d147096:
    answer: accepted
    subject: 'At risk for MES: RTO when a host fails'
    choice: cure
    topic: missed
    replaced_choice: accept
    workloads:
    - MES
    changes:
    - site: Plant
      question: host_release
      value: 2025
      replaced: 2022
    - workload: MES
      question: instances
      value: 2
      replaced: 1
    - workload: MES
      question: wishes.guest_layer
      value: load-balancer
    held:
    - site: Plant
      question: wishes.platform
      value: host-cluster
sites:
- name: Plant
  host_release: 2022
  standing: yes
  host_count: 3
  host_memory: 256
  shared_storage: {iscsi: yes}
  host_cores: 16
  volume_gb: 8000
  planned:
    host_release: 2025
workloads:
- name: MES
  site: Plant
  product: other
  cluster_aware: no
  instances: 1
  memory: 32
  tolerated: {loss: 0, outage: 2 min}
  wishes: {guest_layer: load-balancer}
  processors: 8
  disk_gb: 400
  planned:
    instances: 2
signed:
- name: Version 1
  date: 2027-01-02
  signer: A. Customer
  decided: |
    format: 1
    missed-4d147096 workload:MES: made cure
    unstated-witness-8d30fb01 site:Plant: open
    unstated-networks-2543dee6 site:Plant: open
  concluded: |
    status: met-if
    condition planned Plant: assumed-9fcd8242
    condition networks Plant: assumed-4ab2260a
    hosts Plant: HV
    vms MES member Plant-1: 1 2
  assessed: |
    overall: met
    host-loss/rto//MES, Plant-1: met required=120 achieved=10..60
    host-loss/rpo//MES, Plant-1: met required=0 achieved=0..0
    normal-operation/memory//Plant-1: met required=64 achieved=768..768
    host-loss/memory//Plant-1: met required=64 achieved=512..512
    normal-operation/processors//Plant-1: met required=16 achieved=186..186
    host-loss/processors//Plant-1: met required=16 achieved=124..124
    normal-operation/disk//Plant-1: met required=800 achieved=8000..8000
  ordered: |
    format: 1
    load-balancer// Plant: 2
    upgrade//host-release Plant: 3
    new-machine// Plant: 1
    windows-licence/standard/ Plant: 48
  proposed: |
    format: 1
    site:Plant: wishes.platform
    workload:MES: stateful
  advised: |
    platform/site:Plant: host-cluster suitable
    host_storage/site:Plant: iscsi suitable
    witness/site:Plant: disk recommended
    machine_storage/site:Plant: csv recommended
    csv_file_system/site:Plant: ntfs recommended
    placement/site:Plant: dynamic recommended
    disk_format/site:Plant: vhdx recommended
    network_pattern/site:Plant: separate recommended
    network.guest-service/site:Plant: own-network recommended
    network_redundancy.guest-service/site:Plant: set recommended
    virtual_switch.guest-service/site:Plant: own-switch recommended
    network_role.guest-service/site:Plant: absent recommended
    network.management/site:Plant: own-network recommended
    network_redundancy.management/site:Plant: lbfo-team recommended
    virtual_switch.management/site:Plant: no-switch recommended
    network_role.management/site:Plant: 3 recommended
    network.csv/site:Plant: own-network recommended
    network_redundancy.csv/site:Plant: separate-segments recommended
    virtual_switch.csv/site:Plant: no-switch recommended
    network_role.csv/site:Plant: 1 recommended
    network.live-migration/site:Plant: own-network recommended
    network_redundancy.live-migration/site:Plant: separate-segments recommended
    virtual_switch.live-migration/site:Plant: no-switch recommended
    network_role.live-migration/site:Plant: 1 recommended
    network.iscsi-host/site:Plant: own-network recommended
    network_redundancy.iscsi-host/site:Plant: mpio recommended
    virtual_switch.iscsi-host/site:Plant: no-switch recommended
    network_role.iscsi-host/site:Plant: 0 recommended
    network.iscsi-guest/site:Plant: nothing suitable
    csv_metric/site:Plant: automatic recommended
    replica_broker/site:Plant: nothing suitable
    pair/workload:MES: load-balancer+restart-and-live-migration suitable
    second_copy/workload:MES: nothing suitable
    monitoring/workload:MES: heartbeat suitable
  design: |
    schema: 1
    as_of: 2027-01-01
    decisions:
      missed-4d147096:
        answer: accepted
        subject: 'At risk for MES: RTO when a host fails'
        choice: cure
        topic: missed
        replaced_choice: accept
        workloads:
        - MES
        changes:
        - site: Plant
          question: host_release
          value: 2025
          replaced: 2022
        - workload: MES
          question: instances
          value: 2
          replaced: 1
        - workload: MES
          question: wishes.guest_layer
          value: load-balancer
        held:
        - site: Plant
          question: wishes.platform
          value: host-cluster
    sites:
    - name: Plant
      host_release: 2022
      standing: yes
      host_count: 3
      host_memory: 256
      shared_storage: {iscsi: yes}
      wishes: {platform: host-cluster}
      host_cores: 16
      volume_gb: 8000
      planned:
        host_release: 2025
    workloads:
    - name: MES
      site: Plant
      product: other
      stateful: no
      cluster_aware: no
      instances: 1
      memory: 32
      tolerated: {loss: 0, outage: 2 min}
      wishes: {guest_layer: load-balancer}
      processors: 8
      disk_gb: 400
      planned:
        instances: 2
