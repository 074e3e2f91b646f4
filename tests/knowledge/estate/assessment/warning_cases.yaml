# A design for each effect of knowledge/tables/warnings.yaml, and for each finding that another row judges.
# Model-labelled. A design lists its differences from tests/support/designs/sized_designs.py.
#   row   the workload (- for none), event, measure and status of the row that the finding concerns
#   twin  the smallest change after which that row is met, or gone
parts:
  - &backed_up {backup: {hours: 24, kept_days: 400, restore_mb_s: 200, isolated: yes}}
  - &off_site {offsite: {backup: yes, backup_hours: 24, restore_mb_s: 200, lead_hours: 8}}
  - &restored {restore: {loss: 1 d, outage: 8 h}}
  - &by_backup {survive: {site: yes}, disaster: {loss: 2 d, outage: 2 d}, wishes: {second_copy: backup-restore}}
  - &replicated {survive: {site: yes}, disaster: {loss: 15 min, outage: 4 h}, second_copy: {site: B, changed_gb: 5}, wishes: {second_copy: hyper-v-replica}}
  - &by_vendor {survive: {site: yes}, disaster: {loss: 1 h, outage: 4 h}, second_copy: &vendor_copy {site: B, changed_gb: 5, interval: 15 min}, wishes: {second_copy: vendor-replication}}
  - &virtual_san {host_count: 2, shared_storage: {fc-san: null, virtual-san: yes}, virtual_san: {memory: 8, arbiter: outside}}
  - &in_guests {A: {machine_backup: in-guests}}
  - &by_product {A: {machine_backup: from-host}}
  - &iscsi {shared_storage: {fc-san: null, iscsi: yes}}
  - &smb3 {shared_storage: {fc-san: null, smb3: yes}}
  - &file_cluster {product: file-server, deployment: clustered, instances: 2}
  - &controllers {product: ad-domain-controller, instances: 2}
  - &guest_s2d {cluster_aware: yes, guest_storage: {s2d: yes}, survive: {guest-system: yes}}
  - &farm {stateful: no, instances: 2, wishes: {guest_layer: guest-nlb}}
  - &stretched {host_count: 4, witness: {two_places: yes, azure: yes}, places: {replication: array}}
  - &mirrored {<<: *stretched, host_edition: datacenter, places: {replication: storage-replica}}
  - &campus {host_count: 4, volume_gb: null, shared_storage: {fc-san: null, s2d: yes}, witness: {two_places: yes, azure: yes}, places: {round_trip: up-to-1}}
  - &survives_site {survive: {site: yes}}
  - &watched {survive: {service: yes}}

cases:
  # Backups
  - finding: backup-server-on-protected-hosts
    design: {A: *backed_up, APP: *restored, BK: {backup: {server: yes}}}
    row: APP corruption rto at-risk
    twin: {BK: {backup: {server: no}}}
  - finding: server-backup-not-on-csv
    design: {A: {<<: *backed_up, host_release: 2012R2, machine_backup: server-backup}, APP: {<<: *restored, product: file-server}}
    row: APP corruption rto not-met
    twin: *by_product
  - finding: server-backup-not-for-databases
    design: {A: {<<: *backed_up, machine_backup: server-backup}, DB: {<<: *restored, product: sql-server}}
    row: DB corruption rto at-risk
    twin: {DB: {product: file-server}}
  - finding: server-backup-not-for-databases
    design: {A: {<<: *off_site, machine_backup: server-backup}, APP: *by_backup}
    row: APP site-loss rpo at-risk
    twin: *by_product
  - finding: server-backup-not-on-a-share
    design: {A: {<<: [*backed_up, *smb3], machine_backup: server-backup}, APP: {<<: *restored, product: file-server}}
    row: APP corruption rto at-risk
    twin: *by_product
  - finding: server-backup-keeps-no-history
    design: {A: {<<: *backed_up, machine_backup: server-backup}, FS: {product: file-server, restore: {back_to: 30 d}}}
    row: FS corruption retention at-risk
    twin: *by_product
  - finding: shared-data-not-in-host-backup
    design: {A: *backed_up, FS: {<<: [*file_cluster, *restored], guest_storage: {iscsi: yes}}}
    row: FS corruption rpo at-risk
    twin: {FS: {shared_data_backup: in-guests}}
  - finding: shared-data-not-in-host-backup
    effect: 1
    design:
      A: *off_site
      FS: {<<: [*file_cluster, *by_backup], guest_storage: {iscsi: yes}, overrides: &backup_anyway [{decision: second_copy, option: backup-restore, reason: Cost, decided_by: Sato}]}
    row: FS site-loss rto not-met
    twin: {FS: {shared_data_backup: in-guests}}
  - finding: vhd-set-as-csv-not-in-host-backup
    design: {A: *backed_up, FS: {<<: *restored, product: application-file-server, deployment: scale-out, instances: 2, guest_storage: {vhd-set: yes}}}
    row: FS corruption rto not-met
    twin: {FS: {shared_data_backup: in-guests}}
  - finding: disks-not-in-host-backup
    design: {A: *backed_up, APP: {<<: *restored, second_copy: {data: pass-through}}}
    row: APP corruption rto at-risk
    twin: *in_guests
  - finding: disks-not-in-host-backup
    effect: 1
    design: {A: *off_site, APP: {<<: *by_backup, second_copy: {data: iscsi}, overrides: *backup_anyway}}
    row: APP site-loss rto not-met
    twin: *in_guests
  - finding: iscsi-disks-not-in-host-backup
    design: {A: {<<: *backed_up, guests_use_iscsi: yes}, APP: *restored}
    row: APP corruption rto at-risk
    twin: {APP: {second_copy: {data: virtual-disks}}}
  - finding: iscsi-disks-not-in-host-backup
    effect: 1
    design: {A: {<<: *off_site, guests_use_iscsi: yes}, APP: *by_backup}
    row: APP site-loss rto at-risk
    twin: *in_guests
  - finding: raw-disks-not-in-host-backup
    design: {A: *backed_up, APP: {<<: *restored, memory: null, disk_gb: null, machines: "name,processors,memory_gb,disk_gb,obstacles\nVM1,2,16,100,raw-disk\n"}}
    row: APP corruption rto at-risk
    twin: *in_guests
  - finding: old-controller-in-host-backup
    design: {A: *backed_up, DC: {<<: [*controllers, *restored], guest_system: 2008R2}}
    row: DC corruption rto at-risk
    twin: *in_guests
  - finding: dfs-member-in-host-backup
    design: {A: *backed_up, FS: {<<: *restored, product: file-server, deployment: multi-master, instances: 2}}
    row: FS corruption rpo at-risk
    twin: *in_guests
  - finding: backup-older-than-tombstone-lifetime
    design: {A: *backed_up, DC: {<<: *controllers, restore: {back_to: 181 d}}}
    row: DC corruption retention at-risk
    twin: {DC: {restore: {back_to: 180 d}}}
  - finding: directory-backed-up-too-seldom
    design: {A: {backup: {hours: 4400, kept_days: 400, restore_mb_s: 200, isolated: yes}}, DC: {<<: *controllers, restore: {outage: 8 h}}}
    row: DC corruption rto at-risk
    twin: {A: {backup: {hours: 4320}}}
  - finding: group-on-linux
    design: {DB: {product: sql-server, deployment: ag, instances: 3, sql_edition: enterprise, guest_system: linux, tolerated: {outage: 2 min}}}
    row: DB host-loss rto at-risk
    twin: {DB: {guest_system: 2025}}
  - finding: linux-database-in-host-backup
    design: {A: *backed_up, DB: {<<: *restored, product: oracle-database, guest_system: linux}}
    row: DB corruption rto at-risk
    twin: *in_guests
  - finding: shared-data-not-in-host-backup
    design: {A: *backed_up, FS: {<<: [*file_cluster, *restored], guest_system: 2012R2, guest_storage: {vhd-set: yes}}}
    row: FS corruption rto at-risk
    twin: {FS: {guest_system: 2016}}
  - finding: host-backup-not-for-product
    design: {A: *backed_up, DB: {product: sql-server}, WEB: {<<: *restored, product: sharepoint}}
    row: WEB corruption rto at-risk
    twin: *in_guests

  # Copies
  - finding: raw-disks-not-copied
    design: {B: {}, APP: {<<: *replicated, memory: null, disk_gb: null, machines: "name,processors,memory_gb,disk_gb,obstacles\nVM1,2,16,100,raw-disk\n"}}
    row: APP site-loss rpo at-risk
    twin: {APP: {second_copy: {data: virtual-disks}}}
  - finding: replica-on-an-older-release
    design: {A: {<<: *off_site, standing: yes}, B: {standing: yes, host_release: 2019}, APP: {<<: *by_backup, guest_system: 2019, second_copy: {site: B}}}
    row: APP site-loss rto at-risk
    twin: {B: {host_release: 2025}}
  - finding: outside-disks-not-copied
    design:
      B: {}
      APP: {<<: *replicated, second_copy: {site: B, changed_gb: 5, data: pass-through}, overrides: [{decision: second_copy, option: hyper-v-replica, reason: Cost, decided_by: Sato}]}
    row: APP site-loss rpo not-met
    twin: {APP: {second_copy: {data: virtual-disks}}}
  - finding: iscsi-disks-not-copied
    design: {A: {guests_use_iscsi: yes}, B: {}, APP: *replicated}
    row: APP site-loss rpo at-risk
    twin: {APP: {second_copy: {data: virtual-disks}}}
  - finding: replica-on-an-older-release
    design: {A: {standing: yes}, B: {standing: yes, host_release: 2019}, APP: {<<: *replicated, guest_system: 2019}}
    row: APP site-loss rto at-risk
    twin: {B: {host_release: 2025}}
  - finding: replica-broker-without-a-domain
    design: {B: {host_trust: workgroup}, APP: *replicated}
    row: APP site-loss rto at-risk
    twin: {B: {host_trust: same-domain}}

  # Mirrors between two locations
  - {finding: storage-replica-missing, design: {A: {<<: *mirrored, host_release: 2012R2}, APP: *survives_site}, row: APP site-loss survival not-met, twin: {A: {host_release: 2025}}}
  - {finding: storage-replica-needs-datacenter, design: {A: {<<: *mirrored, host_release: 2016, host_edition: standard}, APP: *survives_site}, row: APP site-loss survival not-met, twin: {A: {host_edition: datacenter}}}
  - {finding: storage-replica-too-small, design: {A: {<<: *mirrored, host_edition: standard, places: {replication: storage-replica, replicated_tb: 5}}, APP: *survives_site}, row: APP site-loss survival not-met, twin: {A: {host_edition: datacenter}}}
  - {finding: storage-replica-without-a-domain, design: {A: {<<: *mirrored, host_trust: workgroup}, APP: *survives_site}, row: APP site-loss survival not-met, twin: {A: {host_trust: same-domain}}}
  - {finding: places-too-far-apart, design: {A: {<<: *mirrored, places: {replication: storage-replica, round_trip: more}}, APP: *survives_site}, row: APP site-loss survival not-met, twin: {A: {places: {round_trip: up-to-5}}}}

  # Maintenance and failed services
  - finding: live-migration-between-domains
    design: {A: {host_trust: trusted}, APP: {survive: {maintenance: yes}}}
    row: APP maintenance survival at-risk
    twin: {A: {host_trust: same-domain}}
  - finding: no-live-migration-with-alua
    design:
      DB: {product: sql-server, deployment: fci, wishes: {host_layer: restart-and-live-migration}, guest_storage: {virtual-fibre-channel: yes}, survive: {maintenance: yes}}
    row: DB maintenance survival at-risk
    twin: {DB: {fibre_channel_paths: equal}}
  - finding: generic-role-sees-little
    design: {APP: {<<: *guest_s2d, cluster_aware: generic, survive: {service: yes}, wishes: {guest_layer: guest-cluster}}}
    row: APP service-failure survival at-risk
    twin: {APP: {cluster_aware: yes}}

  # Support
  - {finding: one-adapter-alone, design: {A: {<<: *iscsi, standing: yes, adapters: 1}, APP: {}}, row: "- normal-operation support not-met", twin: {A: {adapters: 10}}}
  - {finding: too-few-adapters, design: {A: {<<: *iscsi, adapters: 4, wishes: {network_pattern: separate}}, APP: {}}, row: "- normal-operation support not-met", twin: {A: {wishes: null}}}
  - {finding: too-few-adapters, effect: 1, design: {A: {<<: *iscsi, adapters: 2}, APP: {}}, row: "- normal-operation support at-risk", twin: {A: {adapters: 4}}}
  - {finding: controller-in-a-circle, design: {A: *smb3, DC: *controllers}, row: DC normal-operation support at-risk, twin: {DC: {directory: {outside: yes}}}}
  - {finding: one-machine-of-several, design: {DB: {product: sql-server, deployment: ag, instances: 1}}, row: DB normal-operation support at-risk, twin: {DB: {instances: 2}}}
  - {finding: s2d-takes-few-machines, design: {A: {host_count: 6}, APP: {<<: *guest_s2d, instances: 5}}, row: APP normal-operation support not-met, twin: {APP: {instances: 3}}}
  - {finding: guest-s2d-needs-datacenter, design: {A: {host_edition: standard}, APP: *guest_s2d}, row: APP normal-operation support at-risk, twin: {A: {host_edition: datacenter}}}
  - {finding: gpu-needs-datacenter, design: {A: {host_edition: standard}, APP: {gpu: whole}}, row: APP normal-operation support not-met, twin: {A: {host_edition: datacenter}}}
  - {finding: gpu-needs-datacenter, design: {A: {host_edition: standard}, APP: {gpu: shared}}, row: APP normal-operation support not-met, twin: {A: {host_edition: null}}}
  - {finding: guest-not-listed-for-shared-gpu, design: {APP: {gpu: shared, guest_system: 2016}}, row: APP normal-operation support at-risk, twin: {APP: {guest_system: 2019}}}
  - finding: vhd-set-in-older-guests
    design: {FS: {<<: *file_cluster, guest_system: 2012R2, guest_storage: {vhd-set: yes}}}
    row: FS normal-operation support at-risk
    twin: {FS: {guest_system: 2022}}
  - finding: pool-too-small
    design: {SFB: {product: skype-for-business, deployment: pool, guest_system: 2019, instances: 2}}
    row: SFB normal-operation support not-met
    twin: {SFB: {instances: 3}}
  - {finding: farm-too-large-for-nlb, design: {WEB: {<<: *farm, instances: 33}}, row: WEB normal-operation support at-risk, twin: {WEB: {instances: 32}}}
  - finding: hosts-out-of-support-until-moved
    design: {A: {standing: yes, host_release: 2012, upgrade_to: 2025}, APP: {}}
    row: "- normal-operation support at-risk"
    twin: {A: {host_release: 2022}}
  - finding: cloud-witness-scenarios
    design: {A: {host_count: 6, witness: {azure: yes}, wishes: {witness: cloud}}, APP: {}}
    row: "- normal-operation support at-risk"
    twin: {A: {wishes: {witness: disk}}}
  - finding: dedup-on-remote-storage
    design: {A: {standing: yes, host_release: 2012R2, volumes: {deduplication: vdi}}, APP: {}}
    row: "- normal-operation support at-risk"
    twin: {A: {host_release: 2022}}
  - {finding: exchange-on-replicated-volumes, design: {A: *stretched, MAIL: {product: exchange}}, row: MAIL normal-operation support at-risk, twin: {A: {witness: null, places: null}}}
  - finding: sharepoint-on-replicated-volumes
    design: {A: *stretched, DB: {product: sql-server}, WEB: {product: sharepoint}}
    row: WEB normal-operation support at-risk
    twin: {A: {witness: null, places: null}}

  # Judged by another row
  - {finding: nothing-is-backed-up, design: {A: {<<: *backed_up, machine_backup: none}, APP: *restored}, row: APP corruption rto not-met, twin: *by_product}
  - {finding: checkpoints-are-no-backup, design: {A: {<<: *backed_up, machine_backup: checkpoints}, APP: *restored}, row: APP corruption rto not-met, twin: *by_product}
  - {finding: sql-snapshots-need-vss, design: {A: {<<: *backed_up, machine_backup: checkpoints}, DB: {<<: *restored, product: sql-server}}, row: DB corruption rpo not-met, twin: *by_product}
  - finding: lone-controller-replicated
    design: {B: {}, DC: {<<: *replicated, product: ad-domain-controller, instances: 1, disaster: {loss: 40 s}}}
    row: DC site-loss rpo at-risk
  - finding: replica-like-asynchronous-mirroring
    design: {B: {}, DB: {<<: *replicated, product: sql-server, disaster: {loss: 40 s}}}
    row: DB site-loss rpo at-risk
  - finding: no-locks-across-servers
    design: {FS: {product: file-server, deployment: multi-master, instances: 2, tolerated: {loss: 0}}}
    row: FS host-loss rpo not-met
  - finding: replication-is-asynchronous
    design: {A: {<<: *stretched, places: {replication: array-asynchronous}}, APP: {<<: *survives_site, disaster: {loss: 0}}}
    row: APP site-loss rpo not-met
    twin: {A: {places: {replication: array}}}
  - finding: dag-partner-at-other-site
    design: {B: {}, MAIL: {product: exchange, deployment: dag, instances: 1, tolerated: {loss: 0}, second_copy: {site: B, changed_gb: 5}, <<: *survives_site}}
    row: MAIL host-loss rpo not-met
  - finding: storage-in-one-place
    design: {A: {<<: *stretched, places: {replication: none}}, APP: *survives_site}
    row: APP site-loss survival not-met
    twin: {A: {places: {replication: array}}}
  - finding: disk-at-one-place
    design: {A: {<<: *stretched, wishes: {witness: disk}}, APP: *survives_site}
    row: APP site-loss quorum at-risk
    twin: {A: {wishes: null}}
  - {finding: more-hosts-in-one-place, design: {A: {<<: *stretched, host_count: 5}, APP: *survives_site}, row: APP site-loss quorum at-risk, twin: {A: {host_count: 4}}}
  - {finding: reserve-short, design: {APP: {instances: 40, memory: 32}}, row: "- host-loss memory not-met", twin: {APP: {memory: 16}}}
  - {finding: reserve-in-pieces, design: {APP: {instances: 3, memory: 300}}, row: "- host-loss memory not-met", twin: {A: {host_count: 4}}}
  - {finding: reserve-scattered, design: {APP: {instances: 40}, BIG: {memory: 300}}, row: "- host-loss memory at-risk", twin: {A: {host_count: 5}}}
  - {finding: place-without-room, design: {A: *stretched, APP: {<<: *survives_site, instances: 40, memory: 32}}, row: "- site-loss memory not-met", twin: {APP: {memory: 16}}}
  - {finding: replicas-without-room, design: {B: {host_memory: 32}, APP: {<<: *replicated, instances: 10}}, row: "- site-loss memory not-met", twin: {B: {host_memory: 512}}}
  - {finding: machine-larger-than-a-host, design: {APP: {memory: 600}}, row: APP normal-operation support not-met, twin: {APP: {memory: 400}}}
  - {finding: machine-beyond-the-release, design: {A: {host_release: 2019, host_memory: 20000}, APP: {memory: 13000}}, row: APP normal-operation support not-met, twin: {APP: {memory: 12000}}}
  - {finding: too-many-machines, design: {A: {host_count: 2, host_release: 2008R2}, W1: &many {instances: 64, memory: 1}, W2: *many, W3: *many, W4: *many, W5: *many, W6: *many, W7: *many}, row: "- normal-operation support not-met"}
  - {finding: exchange-without-dag, design: {MAIL: {product: exchange, deployment: standalone, tolerated: {outage: 5 min}}}, row: MAIL host-loss rto at-risk}
  - {finding: single-domain-controller, design: {DC: {product: ad-domain-controller, instances: 1, tolerated: {outage: 5 min}}}, row: DC host-loss rto at-risk, twin: {DC: {instances: 2}}}
  - {finding: own-protection-unused, design: {SCOM: {product: operations-manager, deployment: standalone, instances: 1, tolerated: {outage: 5 min}}}, row: SCOM host-loss rto at-risk}
  - {finding: isolation-delays-failover, design: {APP: {tolerated: {outage: 200 s}}}, row: APP host-loss rto at-risk, twin: {APP: {tolerated: {outage: 15 min}}}}
  - {finding: host-failure-switched-by-hand, design: {A: {shared_storage: null}, APP: {tolerated: {outage: 30 min}}}, row: APP host-loss rto at-risk, twin: {A: {shared_storage: {fc-san: yes}}}}
  - {finding: guest-out-of-support, design: {APP: {guest_system: 2012R2}}, row: APP normal-operation support at-risk, twin: {APP: {guest_system: 2022}}}
  - finding: processors-of-two-makers
    design: {A: {host_processors: other-makers}, APP: {survive: {maintenance: yes}}}
    row: APP maintenance survival not-met
    twin: {A: {host_processors: same}}
  - finding: rooms-too-far-apart
    design: {A: {<<: *campus, places: {round_trip: more}}, APP: {}}
    row: "- normal-operation support not-met"
    twin: {A: {places: {round_trip: up-to-1}}}
  - {finding: nlb-does-not-see-the-service, design: {WEB: {<<: [*farm, *watched], tolerated: {outage: 1 min}}}, row: WEB service-failure rto not-met}
  - {finding: service-unwatched-an-old-host, design: {A: {host_release: 2008R2}, APP: *watched}, row: APP service-failure survival not-met, twin: {A: {host_release: 2025}}}
  - {finding: service-unwatched-no-trust, design: {APP: {<<: *watched, monitoring: {trust: untrusted}}}, row: APP service-failure survival not-met, twin: {APP: {monitoring: null}}}
  - {finding: service-unwatched-a-closed-firewall, design: {APP: {<<: *watched, monitoring: {firewall: no}}}, row: APP service-failure survival not-met, twin: {APP: {monitoring: null}}}
  - {finding: service-unwatched-fixed-recovery-options, design: {APP: {<<: *watched, monitoring: {recovery_options: no}}}, row: APP service-failure survival not-met, twin: {APP: {monitoring: null}}}
  - finding: service-monitoring-of-old-guest
    design: {APP: {<<: *watched, guest_system: linux, wishes: {monitoring: heartbeat-and-services}}}
    row: APP service-failure survival at-risk
    twin: {APP: {guest_system: 2025}}

  # Other vendors
  - finding: shared-disks-not-copied
    design: {B: {}, APP: {<<: [*by_vendor, *file_cluster], guest_storage: {vhd-set: yes}}}
    row: APP site-loss rpo not-met
    twin: {APP: {second_copy: {<<: *vendor_copy, shared_disks: yes}}}
  - finding: dhcp-in-azure
    design: {A: {offsite: {azure: yes, azure_mbps: 200}}, APP: {<<: *survives_site, product: dhcp-server, disaster: {outage: 4 h}}}
    row: APP site-loss rto at-risk
    twin: {APP: {product: dns-server}}
  - finding: further-copies-unconfirmed
    design: {B: {}, APP: {<<: *by_vendor, second_copy: {<<: *vendor_copy, back_to: longer}}}
    row: APP site-loss rto at-risk
    twin: {APP: {second_copy: {<<: *vendor_copy, back_to: latest}}}
  - finding: product-rules-out-copied-machines
    design: {B: {}, APP: {<<: *by_vendor, product: exchange, deployment: standalone}}
    row: APP site-loss rto not-met
    twin: {APP: {product: file-server}}
  - finding: copied-machines-unconfirmed
    design: {B: {}, APP: {<<: *by_vendor, product: sql-server, deployment: ag}}
    row: APP site-loss rto at-risk
    twin: {APP: {deployment: standalone}}
  - finding: arrays-wait-for-an-operator
    design: {A: {<<: *stretched, places: {replication: array-active, arbiter: first}}, APP: {<<: *survives_site, disaster: {outage: 10 min}}}
    row: APP site-loss rto not-met
    twin: {A: {places: {arbiter: third-place}}}
  - finding: arbiter-in-second-building
    design: {A: {<<: *stretched, places: {replication: array-active, arbiter: second}}, APP: *survives_site}
    row: APP site-loss survival at-risk
    twin: {A: {places: {arbiter: third-place}}}
  - finding: active-arrays-unconfirmed
    design: &on_sas {A: {<<: *stretched, shared_storage: {fc-san: null, shared-sas: yes}, places: {replication: array-active, arbiter: third-place}}, APP: *survives_site}
    row: APP site-loss survival at-risk
    twin: &on_fc {A: {shared_storage: {shared-sas: no, fc-san: yes}}}
  - finding: active-arrays-unconfirmed
    effect: 1
    design: *on_sas
    row: "- normal-operation support at-risk"
    twin: *on_fc
  - finding: arbiter-beside-a-copy
    design: {A: {<<: *virtual_san, virtual_san: {memory: 8, arbiter: same-cluster}}, APP: {}}
    row: APP host-loss survival not-met
    twin: {A: {virtual_san: {arbiter: outside}}}
  - finding: virtual-san-beyond-what-is-known
    design: {A: {<<: *virtual_san, host_count: 4}, APP: {}}
    row: "- normal-operation support at-risk"
    twin: {A: {host_count: 3}}
  - finding: more-copies-than-hosts
    design: {A: {<<: *virtual_san, virtual_san: {memory: 8, arbiter: outside, copies: 3}}, APP: {}}
    row: "- normal-operation support not-met"
    twin: {A: {host_count: 3}}
