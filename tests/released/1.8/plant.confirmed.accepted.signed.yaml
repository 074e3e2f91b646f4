schema: 1
as_of: 2027-01-01
decisions:
  missed-4d147096:
    answer: declined
    subject: 'At risk for MES: RTO when a host fails'
    choice: accept
  unstated-networks-2543dee6:
    answer: accepted
    subject: 'The existing networks: Plant'
    choice: confirm
    topic: unstated-networks
    replaced_choice: assume
    sites:
    - Plant
    changes:
    - site: Plant
      question: networks.csv.redundancy
      value: separate-segments
    - site: Plant
      question: networks.guest-service.redundancy
      value: set
    - site: Plant
      question: networks.iscsi-host.redundancy
      value: mpio
    - site: Plant
      question: networks.live-migration.redundancy
      value: separate-segments
    - site: Plant
      question: networks.management.redundancy
      value: lbfo-team
  unstated-witness-8d30fb01:
    answer: accepted
    subject: 'Quorum witness: Plant'
    choice: confirm
    topic: unstated-witness
    replaced_choice: assume
    sites:
    - Plant
    changes:
    - site: Plant
      question: wishes.witness
      value: disk
sites:
- name: Plant
  host_release: 2022
  standing: yes
  host_count: 3
  host_memory: 256
  shared_storage: {iscsi: yes}
  wishes: {witness: disk}
  networks:
    guest-service: {redundancy: set}
    management: {redundancy: lbfo-team}
    csv: {redundancy: separate-segments}
    live-migration: {redundancy: separate-segments}
    iscsi-host: {redundancy: mpio}
  host_cores: 16
  volume_gb: 8000
workloads:
- name: MES
  site: Plant
  product: other
  cluster_aware: no
  instances: 1
  memory: 32
  tolerated: {loss: 0, outage: 2 min}
  processors: 8
  disk_gb: 400
signed:
- name: Version 1
  date: 2027-01-02
  signer: A. Customer
  decided: |
    format: 1
    missed-4d147096 workload:MES: made accept
    site-loss-9fcd8242 site:Plant workload:MES: open
    unstated-witness-8d30fb01 site:Plant: made confirm
    unstated-networks-2543dee6 site:Plant: made confirm
  concluded: |
    status: at-risk
    hosts Plant: HV
    vms MES member Plant-1: 1
  assessed: |
    overall: at-risk
    host-loss/rto//MES, Plant-1: at-risk required=120 achieved=120..360
    host-loss/rpo//MES, Plant-1: met required=0 achieved=0..0
    normal-operation/memory//Plant-1: met required=32 achieved=768..768
    host-loss/memory//Plant-1: met required=32 achieved=512..512
    normal-operation/processors//Plant-1: met required=8 achieved=186..186
    host-loss/processors//Plant-1: met required=8 achieved=124..124
    normal-operation/disk//Plant-1: met required=400 achieved=8000..8000
  ordered: |
    format: 1
  proposed: |
    format: 1
  advised: |
    platform/site:Plant: host-cluster recommended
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
    pair/workload:MES: nothing+restart-and-live-migration recommended
    second_copy/workload:MES: nothing suitable
    monitoring/workload:MES: heartbeat suitable
    isolation-delays-failover/workload:MES: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    decisions:
      missed-4d147096:
        answer: declined
        subject: 'At risk for MES: RTO when a host fails'
        choice: accept
      unstated-networks-2543dee6:
        answer: accepted
        subject: 'The existing networks: Plant'
        choice: confirm
        topic: unstated-networks
        replaced_choice: assume
        sites:
        - Plant
        changes:
        - site: Plant
          question: networks.csv.redundancy
          value: separate-segments
        - site: Plant
          question: networks.guest-service.redundancy
          value: set
        - site: Plant
          question: networks.iscsi-host.redundancy
          value: mpio
        - site: Plant
          question: networks.live-migration.redundancy
          value: separate-segments
        - site: Plant
          question: networks.management.redundancy
          value: lbfo-team
      unstated-witness-8d30fb01:
        answer: accepted
        subject: 'Quorum witness: Plant'
        choice: confirm
        topic: unstated-witness
        replaced_choice: assume
        sites:
        - Plant
        changes:
        - site: Plant
          question: wishes.witness
          value: disk
    sites:
    - name: Plant
      host_release: 2022
      standing: yes
      host_count: 3
      host_memory: 256
      shared_storage: {iscsi: yes}
      wishes: {witness: disk}
      networks:
        guest-service: {redundancy: set}
        management: {redundancy: lbfo-team}
        csv: {redundancy: separate-segments}
        live-migration: {redundancy: separate-segments}
        iscsi-host: {redundancy: mpio}
      host_cores: 16
      volume_gb: 8000
    workloads:
    - name: MES
      site: Plant
      product: other
      cluster_aware: no
      instances: 1
      memory: 32
      tolerated: {loss: 0, outage: 2 min}
      processors: 8
      disk_gb: 400
