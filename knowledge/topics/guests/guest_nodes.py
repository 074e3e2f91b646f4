"""What guest cluster nodes need: spare hosts, votes, heartbeat limits, tests and updates."""

from __future__ import annotations

from knowledge.decisions import GUEST_CLUSTER, About, layer_pair_option
from knowledge.rules import (
    NO,
    YES,
    AtLeast,
    Below,
    Finding,
    FromRecord,
    Predicate,
    ReleaseBefore,
    Stage,
    in_stage,
    one_of,
    rule,
    unlike,
    when,
)
from knowledge.terms import INFO, WARNING

_AFFINITY_RULES = FromRecord("affinity-rules-from-2022", "from_release")
_UP_TO_2019: dict[str, Predicate] = {"host_release": ReleaseBefore(_AFFINITY_RULES)}
_NO_HOST_LEFT: dict[str, Predicate] = {"host_cluster_chosen": YES, "spare_host": NO}
_NEVER_ON_ONE_HOST: dict[str, Predicate] = {"nodes_on_one_host": one_of("never")}
_GROUPS_OF_NODES = (GUEST_CLUSTER, About("guest_layer", "application"))
_MOVED_ALIVE = layer_pair_option("guest-cluster", "restart-and-live-migration")


HOSTS_TO_SPARE = (
    rule(
        "guest_nodes_have_no_host_to_spare",
        when(**_NO_HOST_LEFT),
        then=GUEST_CLUSTER.finding_if_taken("no-host-to-spare", WARNING),
        cites="guest-nodes-plus-one-host",
    ),
    rule(
        "nodes_of_an_availability_group_have_no_host_to_spare",
        when(deployment=one_of("ag"), **_NO_HOST_LEFT),
        then=About("guest_layer", "application").finding_if_taken("no-host-to-spare", WARNING),
        cites="guest-nodes-plus-one-host",
    ),
    rule(
        "enforced_anti_affinity_leaves_a_guest_node_off",
        when(**_UP_TO_2019, **_NEVER_ON_ONE_HOST, **_NO_HOST_LEFT),
        then=tuple(group.finding_if_taken("node-stays-off", WARNING) for group in _GROUPS_OF_NODES),
        cites="enforced-anti-affinity-leaves-a-machine-off",
    ),
    rule(
        "affinity_rule_leaves_a_guest_node_off",
        when(**_NEVER_ON_ONE_HOST, **_NO_HOST_LEFT),
        then=tuple(group.finding_if_taken("node-stays-off", WARNING) for group in _GROUPS_OF_NODES),
        cites="affinity-rule-holds-always",
    ),
    rule(
        "affinity_rule_is_created_for_guest_nodes",
        when(host_cluster_chosen=YES, **_NEVER_ON_ONE_HOST),
        then=tuple(group.task("create-affinity-rule") for group in _GROUPS_OF_NODES),
        cites=(
            "affinity-rules-from-2022",
            "machines-join-an-affinity-rule",
            "affinity-rule-is-enabled",
        ),
    ),
    rule(
        "anti_affinity_is_enforced_for_guest_nodes",
        when(host_cluster_chosen=YES, spare_host=YES, **_UP_TO_2019, **_NEVER_ON_ONE_HOST),
        then=tuple(group.task("enforce-anti-affinity") for group in _GROUPS_OF_NODES),
        cites="enforced-anti-affinity-is-set-for-the-cluster",
    ),
)

_WITH_SHARED_DISKS = ("iscsi", "virtual-fibre-channel", "shared-vhdx", "vhd-set")
_WITHOUT_SHARED_DISKS = ("smb3", "s2d")

VOTES = (
    *(
        rule(
            f"guest_cluster_on_{kind.replace('-', '_')}_gets_a_witness",
            when(**{f"guest_storage_{kind.replace('-', '_')}": YES}),
            then=About("guest_storage", kind).task("give-guest-cluster-a-witness"),
            cites=(
                "guest-cluster-has-its-own-quorum",
                "guest-witness-is-always-configured",
                "guest-witness-breaks-a-tie",
            ),
        )
        for kind in _WITH_SHARED_DISKS
    ),
    *(
        rule(
            f"guest_cluster_on_{kind}_gets_a_witness_without_a_disk",
            when(**{f"guest_storage_{kind}": YES}),
            then=About("guest_storage", kind).task("give-guest-cluster-a-share-or-cloud-witness"),
            cites=(
                "guest-cluster-has-its-own-quorum",
                "guest-witness-is-always-configured",
                "no-disk-witness-with-s2d-in-guests",
                "guest-witness-apart-from-the-nodes",
            ),
        )
        for kind in _WITHOUT_SHARED_DISKS
    ),
)

_PATIENCE = FromRecord("guest-heartbeat-loosened-before-2016", "loosened_s")
_MAY_WAIT: dict[str, Predicate] = {"host_cluster_chosen": YES, "deployment": unlike("scale-out")}

MOVES = (
    rule(
        "guest_heartbeat_is_loosened_for_live_migration",
        when(**_MAY_WAIT, tolerated_outage=AtLeast(_PATIENCE)),
        then=About("pair", _MOVED_ALIVE).task("loosen-guest-heartbeat"),
        cites="guest-heartbeat-loosened-before-2016",
    ),
    rule(
        "tolerated_outage_leaves_no_room_for_a_looser_heartbeat",
        when(**_MAY_WAIT, tolerated_outage=Below(_PATIENCE)),
        then=About("pair", _MOVED_ALIVE).finding_if_taken(
            "heartbeat-against-live-migration", WARNING
        ),
        cites="guest-heartbeat-loosened-before-2016",
    ),
    rule(
        "sql_server_nodes_may_be_moved_alive",
        when(host_cluster_chosen=YES),
        then=About("pair", _MOVED_ALIVE).finding_if_taken("nodes-may-be-live-migrated"),
        cites="sql-nodes-may-be-live-migrated",
    ),
)

UPKEEP = (
    rule(
        "guest_cluster_is_validated",
        then=GUEST_CLUSTER.task("validate-guest-cluster"),
        cites=("guest-cluster-passes-validation", "guest-cluster-is-validated-after-changes"),
    ),
    rule(
        "guest_nodes_are_updated_one_by_one",
        then=GUEST_CLUSTER.task("update-guest-nodes-in-turn"),
        cites=("guest-nodes-are-updated-by-cau", "guest-nodes-take-no-other-updates"),
    ),
    rule(
        "guest_node_is_paused_while_it_is_updated",
        then=GUEST_CLUSTER.task("drain-guest-node"),
        cites="guest-node-is-paused-for-updates",
    ),
    rule(
        "updates_of_hosts_and_guest_nodes_are_kept_apart",
        when(host_cluster_chosen=YES),
        then=GUEST_CLUSTER.task("keep-updates-apart"),
        cites="updates-of-both-layers-apart",
    ),
)

ROLES = (
    rule(
        "generic_role_misses_a_service_that_hangs",
        when(cluster_aware=one_of("generic"), survive_service=YES),
        then=GUEST_CLUSTER.finding_if_taken("generic-role-sees-little", WARNING),
        cites="generic-roles-see-little",
    ),
    rule(
        "generic_role_is_tried_out",
        when(cluster_aware=one_of("generic")),
        then=GUEST_CLUSTER.task("set-up-generic-role"),
        cites=(
            "generic-roles-ask-three-things",
            "generic-roles-are-added-by-cmdlet",
            "generic-role-is-tried-out",
        ),
    ),
    rule(
        "print_server_cannot_be_a_machine_of_a_guest_cluster",
        when(wishes_guest_layer=one_of("guest-cluster")),
        then=Finding(id="no-machines-in-a-guest-cluster", severity=INFO),
        cites=("machine-role-not-in-a-guest-cluster", "print-spooler-not-clustered-from-2012"),
    ),
)

RULES = in_stage(Stage.OPTIONS, *HOSTS_TO_SPARE, *VOTES, *MOVES, *UPKEEP, *ROLES)
