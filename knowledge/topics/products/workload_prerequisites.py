"""Tasks for the published prerequisites of guests, their products and their copies."""

from __future__ import annotations

from knowledge.decisions import GUEST_CLUSTER, RESTARTING, About
from knowledge.rules import Stage, Task, in_stage, one_of, rule, when

_GROUPS = ("ag", "ag-asynchronous")

RULES = in_stage(
    Stage.COPIES,
    rule(
        "storage_replica_between_sites_has_prerequisites",
        then=About("second_copy", "storage-replica").task("confirm-storage-replica-prerequisites"),
        cites="storage-replica-needs-ports-and-matching-disks",
    ),
    rule(
        "storage_replica_volumes_are_resized_with_care",
        then=About("second_copy", "storage-replica").task("plan-storage-replica-volumes"),
        cites="storage-replica-volumes-are-resized-with-care",
    ),
    rule(
        "linux_disks_take_small_blocks",
        when(guest_system=one_of("linux")),
        then=Task(id="set-linux-block-size"),
        cites="linux-disks-take-small-blocks",
    ),
    rule(
        "linux_needs_static_mac_addresses",
        when(guest_system=one_of("linux")),
        then=tuple(
            About("host_layer", layer).task("set-static-mac-addresses") for layer in RESTARTING
        ),
        cites="linux-needs-static-mac-addresses",
    ),
    rule(
        "linux_needs_its_secure_boot_template",
        when(guest_system=one_of("linux")),
        then=Task(id="set-linux-boot-template"),
        cites="linux-needs-its-secure-boot-template",
    ),
    rule(
        "virtual_fibre_channel_needs_npiv",
        then=About("guest_storage", "virtual-fibre-channel").task("confirm-npiv"),
        cites="virtual-fibre-channel-needs-npiv",
    ),
    rule(
        "vhd_set_is_tested_before_production",
        then=About("guest_storage", "vhd-set").task("rehearse-vhd-set-load"),
        cites="vhd-set-is-tested-before-production",
    ),
    rule(
        "availability_group_needs_matching_instances",
        when(deployment=one_of(*_GROUPS)),
        then=Task(id="prepare-availability-group"),
        cites="availability-group-needs-matching-instances",
    ),
    rule(
        "sql_copies_omit_logins_and_jobs",
        when(deployment=one_of(*_GROUPS)),
        then=Task(id="copy-sql-logins-and-jobs"),
        cites="sql-copies-omit-logins-and-jobs",
    ),
    rule(
        "replica_of_an_fci_needs_a_matching_instance",
        then=tuple(
            About("second_copy", "application").task(task)
            for task in ("prepare-availability-group", "copy-sql-logins-and-jobs")
        ),
        cites=(
            "fci-can-hold-an-availability-replica",
            "availability-group-needs-matching-instances",
            "sql-copies-omit-logins-and-jobs",
        ),
    ),
    rule(
        "fci_needs_matching_nodes",
        when(deployment=one_of("fci")),
        then=GUEST_CLUSTER.task("prepare-fci-nodes"),
        cites="fci-needs-matching-nodes",
    ),
    rule(
        "sql_setup_needs_a_right_on_the_share",
        when(deployment=one_of("fci")),
        then=About("guest_storage", "smb3").task("grant-sql-setup-right"),
        cites="sql-setup-needs-a-right-on-the-share",
    ),
    rule(
        "dag_needs_matching_members",
        when(deployment=one_of("dag")),
        then=Task(id="confirm-dag-prerequisites"),
        cites="dag-needs-matching-members",
    ),
    rule(
        "dfs_replication_needs_ntfs_and_one_forest",
        then=About("second_copy", "dfs-replication").task("confirm-dfs-prerequisites"),
        cites=("dfs-replication-needs-ntfs-and-one-forest", "dfs-replication-leaves-files-out"),
    ),
    rule(
        "deployed_dfs_replication_has_prerequisites",
        when(product=one_of("file-server"), deployment=one_of("multi-master")),
        then=Task(id="confirm-dfs-prerequisites"),
        cites=("dfs-replication-needs-ntfs-and-one-forest", "dfs-replication-leaves-files-out"),
    ),
    rule(
        "clustered_file_server_is_copied_by_dfs_replication",
        when(product=one_of("file-server"), deployment=one_of("clustered")),
        then=About("second_copy", "application").task("confirm-dfs-prerequisites"),
        cites=("dfs-replication-needs-ntfs-and-one-forest", "dfs-replication-leaves-files-out"),
    ),
    rule(
        "dhcp_clients_reach_both_partners",
        when(deployment=one_of("dhcp-failover")),
        then=Task(id="relay-to-both-dhcp-servers"),
        cites=("dhcp-clients-reach-both-partners", "dhcp-partners-keep-time-and-addresses"),
    ),
    rule(
        "dhcp_clients_reach_the_cluster_and_its_partner",
        when(product=one_of("dhcp-server"), deployment=one_of("clustered")),
        then=About("second_copy", "application").task("relay-to-both-dhcp-servers"),
        cites=("dhcp-clients-reach-both-partners", "dhcp-partners-keep-time-and-addresses"),
    ),
    rule(
        "linux_needs_integration_services",
        when(guest_system=one_of("linux")),
        then=Task(id="confirm-linux-distribution"),
        cites="linux-needs-integration-services",
    ),
    rule(
        "linux_takes_one_clock",
        when(guest_system=one_of("linux")),
        then=Task(id="give-linux-one-clock"),
        cites="linux-takes-one-clock",
    ),
    rule(
        "availability_group_is_managed_in_sql_server",
        when(deployment=one_of(*_GROUPS)),
        then=Task(id="watch-availability-group"),
        cites=("availability-group-is-managed-in-sql-server", "secondary-replica-is-no-backup"),
    ),
    rule(
        "applications_fit_the_availability_group",
        when(deployment=one_of(*_GROUPS)),
        then=Task(id="confirm-group-applications"),
        cites="applications-fit-the-availability-group",
    ),
    rule(
        "older_sql_server_needs_a_service_pack",
        when(product=one_of("sql-server")),
        then=Task(id="confirm-sql-service-pack"),
        cites="older-sql-server-needs-a-service-pack",
    ),
    rule(
        "fci_setup_needs_dns_and_plain_disks",
        when(deployment=one_of("fci")),
        then=GUEST_CLUSTER.task("confirm-fci-prerequisites"),
        cites="fci-setup-needs-dns-and-plain-disks",
    ),
    rule(
        "dag_networks_are_kept_apart",
        when(deployment=one_of("dag")),
        then=Task(id="prepare-dag"),
        cites=("dag-networks-are-kept-apart", "dag-has-one-version-and-its-own-cluster"),
    ),
    rule(
        "exchange_data_takes_its_own_disks",
        when(product=one_of("exchange")),
        then=Task(id="plan-exchange-disks"),
        cites="exchange-data-takes-its-own-disks",
    ),
    rule(
        "host_of_a_controller_is_as_sensitive",
        when(product=one_of("ad-domain-controller")),
        then=Task(id="plan-access-to-controllers"),
        cites="host-of-a-controller-is-as-sensitive",
    ),
    rule(
        "controller_is_not_copied_or_left_off",
        when(product=one_of("ad-domain-controller")),
        then=Task(id="keep-controllers-consistent"),
        cites="controller-is-not-copied-or-left-off",
    ),
)
