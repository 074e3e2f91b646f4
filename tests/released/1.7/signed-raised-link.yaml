schema: 1
as_of: 2027-01-01
sites:
- name: Main
  host_release: 2025
- name: Far
  host_release: 2025
links:
- between: [Main, Far]
  replica_mbps: 30
workloads:
- name: Archive
  site: Main
  product: other
  guest_system: linux
  memory: 8
  restore: {loss: 1 d, outage: 2 d}
  processors: 2
  disk_gb: 9313
- name: Shop
  site: Main
  product: other
  guest_system: linux
  memory: 8
  disaster: {loss: 1 h, outage: 4 h}
  second_copy: {site: Far}
  processors: 2
  disk_gb: 500
signed:
- name: 1.0
  date: 2027-01-01
  assessed: |
    overall: met
    host-loss/survival//Archive, Main-1: met achieved=120..360
    host-loss/survival//Shop, Main-1: met achieved=120..360
    site-loss/rto//Shop, Main-1: met required=14400 achieved=900..3600
    site-loss/rpo//Shop, Main-1: met required=3600 achieved=300..600
    site-loss/memory//Far-1: met required=8 achieved=52..52
    site-loss/processors//Far-1: met required=2 achieved=62..62
    normal-operation/memory//Main-1: met required=16 achieved=104..104
    host-loss/memory//Main-1: met required=16 achieved=52..52
    normal-operation/processors//Main-1: met required=4 achieved=124..124
    host-loss/processors//Main-1: met required=4 achieved=62..62
    normal-operation/disk//Main-1: met required=9813 achieved=17881..17881
    normal-operation/bandwidth//Main-1, Far - Main: met required=20 achieved=30..30
    corruption/rto//Archive, Main-1: met required=172800 achieved=125897..128597
    corruption/rpo//Archive, Main-1: met required=86400 achieved=86400..86400
    corruption/isolated-backup//Archive, Main-1: met
    normal-operation/encrypted-replication//: met
  ordered: |
    format: 1
    server//1x16c/64gb Far: 1
    host-capacity/local/ Far: 1
    host-port/1g/ Far: 2
    switch/1g/ Far: 1
    switch-port/1g/ Far: 2
    backup-capacity// Far: 11
    windows-licence/standard/ Far: 16
    server//1x16c/64gb Main: 2
    drive/flash/7680gb Main: 12
    host-port/10g/ Main: 8
    switch/10g/ Main: 2
    switch-port/10g/ Main: 4
    switch-port/1g/ Main: 2
    small-server// Main: 1
    witness/file-share/ Main: 1
    line// Main: 51
    backup-store// Main: 28
    windows-licence/datacenter/ Main: 32
    windows-licence/standard/ Main: 16
  proposed: |
    format: 1
    design:: replication_encryption
    site:Far: adapters_speed host_cores host_count host_memory shared_storage.fc-san shared_storage.iscsi shared_storage.s2d shared_storage.shared-sas shared_storage.smb3
    site:Main: existing.witness_device host_cores host_count host_memory offsite.new_store s2d.drive_gb s2d.drives shared_storage.s2d
    workload:Shop: survive.site
  advised: |
    platform/site:Far: standalone suitable
    disk_format/site:Far: vhdx recommended
    network_pattern/site:Far: converged recommended
    network.iscsi-host/site:Far: nothing suitable
    network.iscsi-guest/site:Far: nothing suitable
    replica_broker/site:Far: nothing suitable
    platform/site:Main: host-cluster recommended
    host_storage/site:Main: s2d suitable
    pool_resiliency/site:Main: nested-two-way-mirror recommended
    witness/site:Main: file-share recommended
    machine_storage/site:Main: csv recommended
    csv_file_system/site:Main: refs recommended
    placement/site:Main: dynamic recommended
    disk_format/site:Main: vhdx recommended
    network_pattern/site:Main: storage-apart recommended
    network.iscsi-host/site:Main: nothing suitable
    network.iscsi-guest/site:Main: nothing suitable
    replica_broker/site:Main: broker suitable
    pair/workload:Archive: nothing+restart-and-live-migration recommended
    second_copy/workload:Archive: nothing suitable
    monitoring/workload:Archive: heartbeat suitable
    pair/workload:Shop: nothing+restart-and-live-migration recommended
    second_copy/workload:Shop: hyper-v-replica recommended
    replica_interval/workload:Shop: 5-minutes suitable
    replica_authentication/workload:Shop: certificate suitable
    monitoring/workload:Shop: heartbeat suitable
    recovery-site-of-one-host/workload:Shop: warning
    two-nodes-shut-down/site:Main: warning
  design: |
    schema: 1
    as_of: 2027-01-01
    replication_encryption: yes
    sites:
    - name: Main
      host_release: 2025
      host_count: 2
      host_memory: 52
      shared_storage: {s2d: yes}
      s2d: {drives: 6, drive_gb: 7680}
      host_cores: 16
      offsite: {new_store: second-site}
      existing: {witness_device: no}
    - name: Far
      host_release: 2025
      host_count: 1
      host_memory: 52
      shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}
      adapters_speed: below-10
      host_cores: 16
    links:
    - between: [Main, Far]
      replica_mbps: 30
    workloads:
    - name: Archive
      site: Main
      product: other
      guest_system: linux
      memory: 8
      restore: {loss: 1 d, outage: 2 d}
      processors: 2
      disk_gb: 9313
    - name: Shop
      site: Main
      product: other
      guest_system: linux
      memory: 8
      survive: {site: yes}
      disaster: {loss: 1 h, outage: 4 h}
      second_copy: {site: Far}
      processors: 2
      disk_gb: 500
