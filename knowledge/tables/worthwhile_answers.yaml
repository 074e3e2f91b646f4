# What an architect would change an answer to for the sake of an option: some words, or for numbers
# `more` or `less` than now, for releases `later`. Nobody makes a host a domain controller, or takes
# a storage system away, so that something else becomes possible. A question that is not named here
# may have any other answer. Words are tried in the order listed.
design:
  replication_encryption: ["no"]
  house_rules.combined_clustering: [allow]
site:
  host_release: later
  upgrade_to: later
  host_count: more
  host_installed_memory: more
  host_memory: more
  host_trust: [same-domain, trusted]
  host_processors: [same]
  host_partners: ["yes"]
  host_roles: [none]
  shared_storage.fc-san: ["yes"]
  shared_storage.iscsi: ["yes"]
  shared_storage.shared-sas: ["yes"]
  shared_storage.smb3: ["yes"]
  shared_storage.s2d: ["yes"]
  witness.two_places: ["yes"]
  places.replication: [array, array-asynchronous, storage-replica, storage-replica-asynchronous]
  shared_storage.virtual-san: []
  virtual_san.arbiter: [outside]
  places.arbiter: [third-place]
  places.round_trip: [up-to-1, up-to-5]
  places.replicated_tb: less
  host_edition: [datacenter]
  persistent_reservation.fc-san: ["yes"]
  persistent_reservation.iscsi: ["yes"]
  persistent_reservation.shared-sas: ["yes"]
  witness.azure: ["yes"]
  witness.share: [outside, device]
  vmm: ["yes"]
  stop_action: [save, shut-down]
  smb3.server: [sofs, nas]
  smb3.user_shares: ["no"]
  s2d.attachment: [pass-through]
  s2d.alike: ["yes"]
  s2d.media: [hdd-and-cache, all-flash]
  s2d.drives: more
  s2d.drive_gb: more
  s2d.network: [from-10, rdma-25]
  offsite.azure: ["yes"]
  offsite.backup: ["yes"]
  machine_backup: [from-host, in-guests]
  volumes.encryption: ["no"]
  adapters: more
  adapters_speed: [from-10, rdma]
link:
  connected: ["yes"]
  trust: [same-domain, trusted]
  round_trip: [up-to-5]
workload:
  guest_system: later
  product_release: later
  # whether an application replicates itself is not up to the architect
  deployment: [fci, ag, dag, clustered, scale-out, dhcp-failover, pool, farm, passive-server]
  directory.outside: ["yes"]
  directory.change_notification: ["yes"]
  instances: more
  memory: less
  survive.guest-system: ["no"]
  survive.service: ["no"]
  survive.host: ["no"]
  survive.site: ["no"]
  survive.isolation: ["no"]
  survive.maintenance: ["no"]
  monitoring.trust: [same-domain, trusted]
  monitoring.firewall: ["yes"]
  monitoring.recovery_options: ["yes"]
  tolerated.loss: more
  tolerated.outage: more
  disaster.loss: more
  disaster.outage: more
  second_copy.other_host: ["yes"]
  second_copy.data: [virtual-disks]
  second_copy.azure_disks: [within]
  second_copy.third_place: ["no"]
  guest_storage.iscsi: ["yes"]
  guest_storage.virtual-fibre-channel: ["yes"]
  guest_storage.smb3: ["yes"]
  guest_storage.shared-vhdx: ["yes"]
  guest_storage.vhd-set: ["yes"]
  guest_storage.s2d: ["yes"]
  nodes_on_one_host: [if-needed]
  shared_data_backup: [from-host, in-guests]
  farm.addresses: [static]
  farm.clustered: ["no"]
