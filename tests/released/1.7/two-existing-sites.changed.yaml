schema: 1
as_of: 2027-01-01
decisions:
  site-loss-ada67a3c:
    answer: accepted
    subject: 'Loss of the site: Dock and Mill'
    choice: copy-backup
    topic: site-loss
    sites:
    - Dock
    - Mill
    workloads:
    - Crane
    - Stock
    changes:
    - site: Mill
      question: offsite.new_store
      value: second-site
    - site: Dock
      question: offsite.new_store
      value: second-site
  unstated-networks-290b1195:
    answer: declined
    subject: 'The existing networks: Dock and Mill'
    choice: deny
    topic: unstated-networks
    sites:
    - Dock
    - Mill
    changes:
    - site: Mill
      question: networks.csv.redundancy
      value: single-nic
    - site: Mill
      question: networks.guest-service.redundancy
      value: single-nic
    - site: Mill
      question: networks.iscsi-host.redundancy
      value: single-nic
    - site: Mill
      question: networks.live-migration.redundancy
      value: single-nic
    - site: Mill
      question: networks.management.redundancy
      value: single-nic
    - site: Dock
      question: networks.csv.redundancy
      value: single-nic
    - site: Dock
      question: networks.guest-service.redundancy
      value: single-nic
    - site: Dock
      question: networks.iscsi-host.redundancy
      value: single-nic
    - site: Dock
      question: networks.live-migration.redundancy
      value: single-nic
    - site: Dock
      question: networks.management.redundancy
      value: single-nic
  unstated-witness-ed731200:
    answer: declined
    subject: 'Quorum witness: Dock and Mill'
    choice: deny
    topic: unstated-witness
    sites:
    - Dock
    - Mill
    changes:
    - site: Mill
      question: wishes.witness
      value: nothing
    - site: Dock
      question: wishes.witness
      value: nothing
sites:
- name: Mill
  host_release: 2022
  standing: yes
  host_count: 2
  host_memory: 256
  shared_storage: {iscsi: yes}
  wishes: {witness: nothing}
  networks:
    guest-service: {redundancy: single-nic}
    management: {redundancy: single-nic}
    csv: {redundancy: single-nic}
    live-migration: {redundancy: single-nic}
    iscsi-host: {redundancy: single-nic}
  host_cores: 16
  offsite: {new_store: second-site}
  existing: {servers: yes, storage: yes}
- name: Dock
  host_release: 2022
  standing: yes
  host_count: 2
  host_memory: 256
  shared_storage: {iscsi: yes}
  wishes: {witness: nothing}
  networks:
    guest-service: {redundancy: single-nic}
    management: {redundancy: single-nic}
    csv: {redundancy: single-nic}
    live-migration: {redundancy: single-nic}
    iscsi-host: {redundancy: single-nic}
  host_cores: 16
  offsite: {new_store: second-site}
  existing: {servers: yes, storage: yes}
workloads:
- name: Stock
  site: Mill
  product: other
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
- name: Crane
  site: Dock
  product: other
  memory: 8
  tolerated: {outage: 15 min}
  processors: 2
  disk_gb: 100
