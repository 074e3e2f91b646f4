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
