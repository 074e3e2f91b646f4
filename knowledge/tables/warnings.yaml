# Every warning and critical finding, with what it can lead to and what it undermines. The order is our judgement,
# the gravest first. Where the customer can choose, choices.yaml has the choices.
# A warning with `nothing: setting` is no risk: it stands only in the notes for the engineer.
#
# A finding has one of three keys.
#
# undermines   effects on the rows of the assessment; of several on the same rows, the first that applies counts
#   status       the best that a concerned row can have
#   event, via   it lowers the recoveries from this event, or by these mechanisms (`Mechanism` in
#                estate/assessment/causes.py); without either it is a row on support
#   measures     outage (the default), data (also the data lost and how far back it goes), or retention alone
#   spares_dependants   those that need the workload are not lowered with it
#   wished       only where the option of this decision was asked for
#   asks         the question about the workload whose answer settles it
#   cure         the answers that remove it
#   reason       the row's reason, if not the finding's id; its words are `reason.` and `hint.` in wording/assessment.yaml
#   figures      values of the cited records that the reason names
#   fallback     the record with the time of a slower way that remains; a limit that allows for it is not lowered
# judged_by    the reason of the row that judges the same, from the played failures or the arithmetic
# nothing      why no row is lowered (`Harmless` in warnings.py)

# Data can be lost for good.
- consequence: data-loss
  findings:
    nothing-is-backed-up: {judged_by: no-backup}
    checkpoints-are-no-backup: {judged_by: checkpoints-only}
    server-backup-not-on-csv: {undermines: [{status: not-met, via: &restores [restore-clean-backup, restore-backup], measures: data, cure: {machine_backup: from-host}}]}
    shared-data-not-in-host-backup:
      undermines:
        - {status: at-risk, via: [restore-clean-backup], measures: data, reason: data-outside-backup, cure: {shared_data_backup: in-guests}}
        - {status: not-met, via: [restore-backup], measures: data, reason: outside-disks-not-copied, cure: {shared_data_backup: in-guests}}
    vhd-set-as-csv-not-in-host-backup: {undermines: [{status: not-met, via: *restores, measures: data, cure: {shared_data_backup: in-guests}}]}
    disks-not-in-host-backup:
      undermines:
        - {status: at-risk, via: [restore-clean-backup], measures: data, reason: data-outside-backup, cure: {machine_backup: in-guests}}
        - {status: not-met, via: [restore-backup], measures: data, reason: outside-disks-not-copied, cure: {machine_backup: in-guests}}
    outside-disks-not-copied: {undermines: [{status: not-met, via: [start-replica, manual-switch, start-in-azure], measures: data}]}
    shared-disks-not-copied: {undermines: [{status: not-met, via: [start-replica], measures: data}]}
    further-copies-unconfirmed: {undermines: [{status: at-risk, via: [start-replica]}]}
    virtual-san-may-split: {nothing: second-fault}
    raw-disks-not-copied: {undermines: [{status: at-risk, via: [start-replica, manual-switch, start-in-azure], measures: data, asks: second_copy.data}]}
    iscsi-disks-not-copied: {undermines: [{status: at-risk, event: site-loss, measures: data, asks: second_copy.data}]}
    iscsi-disks-not-in-host-backup:
      undermines:
        - {status: at-risk, via: [restore-clean-backup], measures: data, reason: data-outside-backup, cure: {machine_backup: in-guests}}
        - {status: at-risk, via: [restore-backup], measures: data, reason: iscsi-disks-not-copied, asks: second_copy.data}
    raw-disks-not-in-host-backup: {undermines: [{status: at-risk, via: *restores, measures: data, reason: data-outside-backup, cure: {machine_backup: in-guests}}]}
    controller-on-file-share: {nothing: refusal}
    share-on-dfs: {nothing: design-avoids-it}
    checkpoints-not-for-product: {nothing: refusal}
    no-checkpoints-of-controllers: {nothing: names-no-victim}
    old-controller-in-host-backup: {undermines: [{status: at-risk, via: *restores, measures: data, cure: {machine_backup: in-guests}}]}
    state-would-be-saved: {nothing: setting}
    lone-controller-replicated: {judged_by: copy-lags}
    sql-snapshots-need-vss: {judged_by: checkpoints-only}
    server-backup-not-for-databases: {undermines: [{status: at-risk, via: *restores, measures: data, cure: {machine_backup: from-host}}]}
    server-backup-crash-consistent: {nothing: names-no-victim}
    server-backup-not-on-a-share: {undermines: [{status: at-risk, via: *restores, measures: data, cure: {machine_backup: from-host}}]}
    linux-database-in-host-backup: {undermines: [{status: at-risk, via: *restores, measures: data, cure: {machine_backup: in-guests}}]}
    dfs-member-in-host-backup: {undermines: [{status: at-risk, via: *restores, measures: data, cure: {machine_backup: in-guests}}]}
    directory-backed-up-too-seldom:
      undermines: [{status: at-risk, via: *restores, measures: data, reason: backup-older-than-tombstone-lifetime, figures: [days]}]
    backup-older-than-tombstone-lifetime: {undermines: [{status: at-risk, via: *restores, measures: retention, spares_dependants: true, figures: [days]}]}
    no-locks-across-servers: {judged_by: takeover-forgoes-changes}
    third-place-loses-more: {nothing: second-fault}
    replication-is-asynchronous: {judged_by: copy-lags}

# One failure stops a service, or it does not start again.
- consequence: outage
  findings:
    best-reachable: {nothing: refusal}
    refused-for-a-cluster: {nothing: refusal}
    single-file-server: {nothing: no-requirement}
    two-nodes-without-witness: {nothing: refusal}
    group-on-linux: {undermines: [{status: at-risk, via: [takeover, copy-takeover], fallback: manual-failover-within-an-hour}]}
    one-adapter-alone: {undermines: [{status: not-met}]}
    no-start-without-controller: {nothing: refusal}
    controllers-on-encrypted-csv: {nothing: refusal}
    controller-in-a-circle: {undermines: [{status: at-risk}]}
    share-on-same-cluster: {nothing: design-avoids-it}
    storage-in-one-place: {judged_by: nothing-takes-over}
    disk-at-one-place: {judged_by: cluster-stops}
    arrays-wait-for-an-operator: {judged_by: force-array}
    arbiter-beside-a-copy: {judged_by: nothing-takes-over}
    arbiter-in-second-building: {undermines: [{status: at-risk, event: site-loss, via: [restart, takeover, copy-takeover, other-controller], cure: {places.arbiter: third-place}}]}
    active-arrays-unconfirmed: {undermines: [{status: at-risk, event: site-loss, via: [restart, takeover, copy-takeover, other-controller]}, {status: at-risk}]}
    more-hosts-in-one-place: {judged_by: cluster-stops}
    reserve-short: {judged_by: memory-short}
    reserve-in-pieces: {judged_by: memory-in-pieces}
    place-without-room: {judged_by: memory-short}
    replicas-without-room: {judged_by: memory-short}
    machine-larger-than-a-host: {judged_by: machine-too-large}
    machine-beyond-the-release: {judged_by: too-much-memory}
    exchange-without-dag: {judged_by: restart}
    single-domain-controller: {judged_by: restart}
    one-machine-of-several: {undermines: [{status: at-risk}]}
    own-protection-unused: {judged_by: restart}
    too-few-adapters:
      undermines:
        - {status: not-met, wished: network_pattern}
        - {status: at-risk}
    s2d-takes-few-machines: {undermines: [{status: not-met}]}
    datacenter-edition-instead: {nothing: design-avoids-it}
    host-failure-switched-by-hand: {judged_by: start-replica}
    shared-gpu-in-a-cluster: {nothing: provision}
    virtual-tpm-needs-keys: {nothing: setting}
    reserve-scattered: {judged_by: memory-in-pieces}
    replica-on-an-older-release: {undermines: [{status: at-risk, via: [start-replica, manual-switch, restore-backup]}]}
    replica-broker-without-a-domain: {undermines: [{status: at-risk, via: [start-replica]}]}
    exchange-logs-pile-up: {nothing: setting}
    csv-waits-for-controller: {nothing: second-fault}
    device-must-sign: {nothing: provision}
    usb-device-not-passed-through: {nothing: provision}
    machine-of-generation-2: {nothing: setting}
    do-not-force-lbfo: {nothing: setting}
    lbfo-is-blocked: {nothing: setting}

# A payment that the order list does not show.
- consequence: cost
  findings:
    oracle-licences-across-hosts: {nothing: no-requirement}
    hosts-on-paid-updates: {nothing: no-requirement}
    guest-on-paid-updates: {nothing: no-requirement}
    product-on-paid-updates: {nothing: no-requirement}

# A vendor may refuse support, now or soon.
- consequence: support
  findings:
    dhcp-in-azure: {undermines: [{status: at-risk, via: [start-in-azure]}]}
    new-hosts-out-of-support: {nothing: refusal}
    hosts-out-of-support: {nothing: refusal}
    hosts-out-of-support-until-moved: {undermines: [{status: at-risk}]}
    product-out-of-support: {nothing: refusal}
    guest-out-of-support: {judged_by: guest-support-ended}
    product-not-on-this-system: {nothing: refusal}
    too-many-nodes: {nothing: refusal}
    too-many-machines: {judged_by: too-many-machines}
    divide-into-two-clusters: {nothing: design-avoids-it}
    no-shared-gpu-before-2025: {nothing: refusal}
    gpu-needs-datacenter: {undermines: [{status: not-met, cure: {host_edition: datacenter}}]}
    guest-not-listed-for-shared-gpu: {undermines: [{status: at-risk}]}
    guest-s2d-needs-datacenter: {undermines: [{status: at-risk, cure: {host_edition: datacenter}}]}
    storage-replica-missing: {undermines: [&no_mirror {status: not-met, event: site-loss, via: [restart, switch-volumes], measures: data, reason: mirror-is-refused}]}
    storage-replica-needs-datacenter: {undermines: [*no_mirror]}
    storage-replica-too-small: {undermines: [*no_mirror]}
    storage-replica-without-a-domain: {undermines: [*no_mirror]}
    places-too-far-apart: {undermines: [*no_mirror]}
    s2d-over-two-places: {nothing: refusal}
    s2d-with-storage-replica: {nothing: refusal}
    replication-without-arrays: {nothing: refusal}
    virtual-san-with-storage-replica: {nothing: refusal}
    campus-with-hard-disks: {nothing: refusal}
    campus-with-odd-hosts: {nothing: refusal}
    campus-with-too-many-hosts: {nothing: refusal}
    dedup-not-on-csv: {nothing: refusal}
    dedup-not-for-servers: {nothing: refusal}
    csv-not-encryptable: {nothing: refusal}
    pool-too-small: {undermines: [{status: not-met}]}
    vhd-set-in-older-guests: {undermines: [{status: at-risk}]}
    vendor-decides-on-support: {nothing: provision}
    cluster-software-of-another-vendor: {nothing: provision}
    sharepoint-on-replicated-volumes: {undermines: [{status: at-risk}]}
    dag-on-replicated-volumes: {nothing: provision}
    exchange-on-replicated-volumes: {undermines: [{status: at-risk}]}
    product-rules-out-copied-machines: {undermines: [{status: not-met, via: [start-replica]}]}
    copied-machines-unconfirmed: {undermines: [{status: at-risk, via: [start-replica]}]}
    virtual-san-beyond-what-is-known: {undermines: [{status: at-risk}]}
    more-copies-than-hosts: {undermines: [{status: not-met, cure: {virtual_san.copies: "2"}}]}
    azure-does-not-extend-a-replica: {nothing: design-avoids-it}
    host-backup-not-for-product: {undermines: [{status: at-risk, via: *restores, measures: data, cure: {machine_backup: in-guests}}]}
    exchange-on-a-file-share: {nothing: setting}
    workgroup-cluster-roles: {nothing: design-avoids-it}
    workgroup-file-share: {nothing: provision}
    cloud-witness-scenarios: {undermines: [{status: at-risk}]}
    dedup-on-remote-storage: {undermines: [{status: at-risk}]}
    s2d-beside-a-san: {nothing: setting}
    no-team-of-virtual-adapters: {nothing: setting}
    new-hosts-near-end-of-support: {nothing: no-requirement}
    hosts-near-end-of-support: {nothing: no-requirement}
    moved-to-a-release-that-ends: {nothing: no-requirement}
    product-near-end-of-support: {nothing: no-requirement}
    mirroring-deprecated: {nothing: no-requirement}
    spaces-on-shared-sas: {nothing: no-requirement}
    overridden: {nothing: built-as-asked}
    override-ran-out: {nothing: no-requirement}
    override-ground-changed: {nothing: no-requirement}

# Maintenance or an upgrade stops VMs.
- consequence: planned-outage
  findings:
    processors-of-two-makers: {judged_by: nothing-takes-over}
    no-live-migration-with-alua: {undermines: [{status: at-risk, via: [move]}]}
    live-migration-between-domains: {undermines: [{status: at-risk, via: [move]}]}
    no-rolling-upgrade: {nothing: no-requirement}

# A weakness that only other equipment or another method removes.
- consequence: design
  findings:
    wish-discouraged: {nothing: built-as-asked}
    combined-clustering: {nothing: no-requirement}
    all-controllers-inside: {nothing: second-fault}
    one-place-of-two: {nothing: second-fault}
    small-pool: {nothing: second-fault}
    recovery-site-of-one-host: {nothing: second-fault}
    no-host-to-spare: {nothing: second-fault}
    brief-faults-cause-restarts: {nothing: no-requirement}
    replica-like-asynchronous-mirroring: {judged_by: copy-lags}
    sofs-on-the-same-hosts: {nothing: no-requirement}
    roles-beside-hyper-v: {nothing: no-requirement}

# Recovery is slower, or fails only with a second or a rare fault.
- consequence: weaker-recovery
  findings:
    backup-server-on-protected-hosts: {undermines: [{status: at-risk, via: *restores, cure: {backup.server: "no"}}]}
    vendor-pair-needs-the-switch: {nothing: provision}
    witness-needs-controller: {nothing: second-fault}
    witness-needs-local-account: {nothing: setting}
    few-nodes-without-witness: {nothing: second-fault}
    cluster-traffic-shares-a-network: {nothing: second-fault}
    no-address-injection: {nothing: setting}
    farm-over-two-places: {nothing: provision}
    dag-partner-at-other-site: {judged_by: copy-lags}
    two-way-mirror-survives-one-failure: {nothing: second-fault}
    two-nodes-shut-down: {nothing: setting}
    node-stays-off: {nothing: second-fault}
    isolation-delays-failover: {judged_by: restart}
    short-interruption-evicts-hosts: {nothing: setting}
    heartbeat-against-live-migration: {nothing: setting}
    generic-role-sees-little: {undermines: [{status: at-risk, event: service-failure}]}
    nlb-does-not-see-the-service: {judged_by: restart}
    farm-too-large-for-nlb: {undermines: [{status: at-risk}]}
    service-monitoring-of-old-guest: {judged_by: goes-unnoticed}
    service-unwatched-an-old-host: {judged_by: nothing-takes-over}
    service-unwatched-no-trust: {judged_by: nothing-takes-over}
    service-unwatched-a-closed-firewall: {judged_by: nothing-takes-over}
    service-unwatched-fixed-recovery-options: {judged_by: nothing-takes-over}
    synchronous-commit-can-lapse: {nothing: second-fault}
    dag-may-lose-logs: {nothing: setting}
    linux-points-without-consistency: {nothing: no-requirement}
    server-backup-keeps-no-history: {undermines: [{status: at-risk, via: *restores, measures: retention, cure: {machine_backup: from-host}}]}
    host-crash-stops-replication: {nothing: second-fault}
    backup-stops-replication: {nothing: setting}
    backup-breaks-log-shipping: {nothing: setting}
    third-place-before-reversal: {nothing: second-fault}
    split-scopes-run-short: {nothing: setting}
    vmm-on-its-own-cluster: {nothing: second-fault}
    no-node-to-spare: {nothing: second-fault}

# Data can be read by others.
- consequence: security
  findings:
    replication-in-the-clear: {nothing: no-requirement}
    copy-may-be-in-the-clear: {nothing: no-requirement}

# Services slow down.
- consequence: performance
  findings:
    s2d-without-rdma: {nothing: no-requirement}
    no-team-of-storage-ports: {nothing: setting}
    rooms-too-far-apart: {judged_by: campus-too-far}
    live-migration-shares-a-network: {nothing: setting}
    backup-over-management: {nothing: no-requirement}
    metric-set-by-hand: {nothing: setting}
    backup-redirects-csv: {nothing: no-requirement}
    dedup-to-be-evaluated: {nothing: no-requirement}
    sofs-not-for-users: {nothing: no-requirement}
    file-server-over-two-places: {nothing: no-requirement}
    recovery-points-as-snapshots: {nothing: no-requirement}
    balancing-by-hand: {nothing: no-requirement}

# More work.
- consequence: operation
  findings:
    moves-need-delegation: {nothing: setting}
    no-in-place-upgrade: {nothing: no-requirement}
    rolling-upgrade-in-steps: {nothing: no-requirement}
    s2d-of-2016-has-own-steps: {nothing: setting}
    machine-version-before-2022: {nothing: setting}
    lbfo-before-2022: {nothing: setting}
    guest-cluster-is-not-rolled: {nothing: no-requirement}
    set-in-place-of-lbfo: {nothing: setting}
    no-cluster-aware-updating: {nothing: no-requirement}
    mixed-network-plan: {nothing: design-avoids-it}
    converted-machines-lack-their-vlan: {nothing: setting}
    conversion-is-a-preview: {nothing: no-requirement}
    conversion-lacks-a-part: {nothing: no-requirement}
    virtualization-mode-not-before-2022: {nothing: refusal}
    virtualization-mode-2022: {nothing: setting}
    virtualization-mode-needs-network-atc: {nothing: provision}
    virtualization-mode-in-one-domain: {nothing: provision}
    override-without-effect: {nothing: design-avoids-it}
    override-against-deployment: {nothing: refusal}
    override-unknown: {nothing: design-avoids-it}
