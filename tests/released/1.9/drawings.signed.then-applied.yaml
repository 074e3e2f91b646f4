schema: 1
as_of: 2027-01-03
decisions:
  missed-0a151ed0:
    answer: accepted
    choice: concede
    topic: missed
    replaced_choice: accept
    workloads:
    - Drawings
    changes:
    - workload: Drawings
      question: deployment
      value: clustered
    - workload: Drawings
      question: disaster.loss
      value: 1 min
      replaced: 0
    - workload: Drawings
      question: guest_storage.vhd-set
      value: yes
    - workload: Drawings
      question: wishes.second_copy
      value: hyper-v-replica
    side_changes:
    - site: Plant
      question: shared_storage.s2d
      value: yes
      kind: adopted
    - site: Colo
      question: shared_storage.fc-san
      value: no
      kind: adopted
    - site: Colo
      question: shared_storage.iscsi
      value: no
      kind: adopted
    - site: Colo
      question: shared_storage.s2d
      value: yes
      kind: adopted
    - site: Colo
      question: shared_storage.shared-sas
      value: no
      kind: adopted
    - site: Colo
      question: shared_storage.smb3
      value: no
      kind: adopted
    - workload: Drawings
      question: survive.site
      value: yes
      kind: adopted
    - site: Colo
      question: shared_storage.s2d
      value: yes
      replaced: no
      kind: proposed
    - workload: Drawings
      question: deployment
      replaced: clustered
      kind: proposed
    - workload: Drawings
      question: guest_storage.vhd-set
      replaced: yes
      kind: proposed
sites:
- name: Plant
  host_release: 2025
  adopted:
    shared_storage: {s2d: yes}
- name: Colo
  role: dr
  host_release: 2025
  adopted:
    shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: yes}
links:
- between: [Plant, Colo]
  round_trip: more
  replica_mbps: 200
workloads:
- name: Drawings
  site: Plant
  product: file-server
  deployment: clustered
  memory: 8
  tolerated: {outage: 5 min}
  disaster: {loss: 1 min, outage: 8 h}
  guest_storage: {vhd-set: yes}
  wishes: {second_copy: hyper-v-replica}
  processors: 2
  disk_gb: 600
  adopted:
    survive: {site: yes}
signed:
- name: 1.0
  date: 2027-01-03
  signer: A. Mori
  decided: |
    format: 1
    missed-0a151ed0 workload:Drawings: open
    recovery-site-of-one-host-5b50bb9b site:Colo: open
    unstated-controller-at-site-e8eec5b6 site:Colo workload:Drawings: open
  concluded: |
    status: not-met
    condition controller-at-site Colo: assumed-bb6dc5ce
    hosts Plant: HV
    hosts Colo: DR
    vms Drawings member Plant-1: 1 2
    vms Drawings standby Colo-1: 3
  assessed: |
    overall: not-met
    host-loss/rto//Drawings, Plant-1: met required=300 achieved=10..60
    site-loss/rto//Drawings, Plant-1: met required=28800 achieved=900..3600
    site-loss/rpo//Drawings, Plant-1: not-met required=0 achieved=3600..86400
    normal-operation/memory//Plant-1: met required=16 achieved=104..104
    host-loss/memory//Plant-1: met required=16 achieved=52..52
    normal-operation/processors//Plant-1: met required=4 achieved=124..124
    host-loss/processors//Plant-1: met required=4 achieved=62..62
    normal-operation/disk//Plant-1: met required=728 achieved=1341..1341
    normal-operation/memory//Colo-1: met required=8 achieved=52..52
    normal-operation/processors//Colo-1: met required=2 achieved=62..62
    normal-operation/bandwidth//Plant-1, Colo - Plant: met required=18 achieved=200..200
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x16c/64gb Plant: 2
    drive/flash/960gb Plant: 8
    host-port/10g/ Plant: 8
    switch/10g/ Plant: 2
    switch-port/10g/ Plant: 4
    switch-port/1g/ Plant: 1
    witness-nas// Plant: 1
    witness/usb-share/ Plant: 1
    witness/disk/ Plant: 1
    new-machine// Plant: 1
    windows-licence/datacenter/ Plant: 32
    server//1x16c/64gb Colo: 1
    host-capacity/local/ Colo: 2
    host-port/1g/ Colo: 2
    switch/1g/ Colo: 1
    switch-port/1g/ Colo: 2
    new-machine// Colo: 1
    windows-licence/standard/ Colo: 16
  proposed: |
    format: 1
    design:: replication_encryption
    site:Colo: adapters_speed host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    site:Plant: existing.witness_device host_cores host_count host_memory s2d.drive_gb s2d.drives shared_storage.s2d witness.share
    workload:Drawings: deployment guest_storage.vhd-set second_copy.site survive.site
  advised: |
    platform/site:Colo: standalone suitable
    disk_format/site:Colo: vhdx recommended
    network_pattern/site:Colo: converged recommended
    network.iscsi-host/site:Colo: nothing suitable
    network.iscsi-guest/site:Colo: nothing suitable
    replica_broker/site:Colo: nothing suitable
    platform/site:Plant: host-cluster recommended
    host_storage/site:Plant: s2d suitable
    pool_resiliency/site:Plant: nested-two-way-mirror recommended
    witness/site:Plant: usb-share recommended
    machine_storage/site:Plant: csv recommended
    csv_file_system/site:Plant: refs recommended
    placement/site:Plant: dynamic recommended
    disk_format/site:Plant: vhdx recommended
    network_pattern/site:Plant: storage-apart recommended
    network.iscsi-host/site:Plant: nothing suitable
    network.iscsi-guest/site:Plant: nothing suitable
    replica_broker/site:Plant: nothing suitable
    pair/workload:Drawings: guest-cluster+restart-and-live-migration discouraged
    guest_storage/workload:Drawings: vhd-set recommended
    second_copy/workload:Drawings: application suitable
    monitoring/workload:Drawings: heartbeat suitable
    combined-clustering/workload:Drawings: warning
    no-host-to-spare/workload:Drawings: warning
    recovery-site-of-one-host/workload:Drawings: warning
    two-nodes-shut-down/site:Plant: warning
  design: |
    schema: 1
    as_of: 2027-01-03
    replication_encryption: yes
    sites:
    - name: Plant
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {s2d: yes}
      witness: {share: device}
      s2d: {drives: 4, drive_gb: 960}
      host_cores: 16
      existing: {witness_device: no}
    - name: Colo
      role: dr
      host_release: 2025
      host_count: 1
      host_memory: 52
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      adapters_speed: below-10
      host_cores: 16
    links:
    - between: [Plant, Colo]
      round_trip: more
      replica_mbps: 200
    workloads:
    - name: Drawings
      site: Plant
      product: file-server
      deployment: clustered
      memory: 8
      survive: {site: yes}
      tolerated: {outage: 5 min}
      disaster: {loss: 0, outage: 8 h}
      second_copy: {site: Colo}
      guest_storage: {vhd-set: yes}
      processors: 2
      disk_gb: 600
