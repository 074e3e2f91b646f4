"""How the hosts of an existing site are upgraded to a later release, step by step."""

from __future__ import annotations

from knowledge.decisions import About
from knowledge.rules import (
    NO,
    YES,
    Below,
    FieldRecord,
    Finding,
    FromRecord,
    Predicate,
    ReleaseBefore,
    ReleaseFrom,
    Stage,
    Task,
    in_stage,
    one_of,
    rule,
    when,
)
from knowledge.terms import INFO, WARNING

_MOVES = one_of("next", "further")
_ROLLING = "rolling-upgrade-from-2012r2"
_NUMA = "wide-machines-need-numa-spanning-from-2025"
_FROM = FromRecord(_ROLLING, "from_release")
_CAN_ROLL: dict[str, Predicate] = {
    "present_host_release": ReleaseFrom(_FROM),
    "host_cluster_chosen": YES,
}
"""Conditions for a host cluster whose release allows upgrading the nodes one by one."""
_TO: dict[str, Predicate] = {"upgrade_host_release": ReleaseFrom(_FROM)}
"""A condition on the target release, so that the explanation of the upgrade names it."""
_ROLLS: dict[str, Predicate] = {**_CAN_ROLL, "upgrade_step": _MOVES}

WAYS = in_stage(
    Stage.SETTLEMENT,
    rule(
        "host_cluster_is_rolled_to_the_next_release",
        when(**_CAN_ROLL, **_TO, upgrade_step=one_of("next")),
        then=Finding(id="rolling-upgrade-possible", severity=INFO),
        cites=_ROLLING,
    ),
    rule(
        "host_cluster_is_rolled_release_by_release",
        when(**_CAN_ROLL, **_TO, upgrade_step=one_of("further")),
        then=Finding(id="rolling-upgrade-in-steps", severity=WARNING),
        cites=(_ROLLING, "rolling-upgrade-one-release-at-a-time"),
    ),
    rule(
        "old_host_cluster_is_not_rolled",
        when(
            present_host_release=ReleaseBefore(_FROM), host_cluster_chosen=YES, upgrade_step=_MOVES
        ),
        then=(Finding(id="no-rolling-upgrade", severity=WARNING), Task(id="new-cluster-1-build")),
        cites=_ROLLING,
    ),
    rule(
        "roles_of_an_old_host_cluster_are_copied",
        when(host_cluster_chosen=YES, upgrade_step=_MOVES),
        then=Task(id="new-cluster-2-copy-roles"),
        cites=("cluster-roles-are-copied", "cluster-roles-are-copied-to-2012r2"),
        host_of="present",
    ),
    rule(
        "in_place_upgrade_has_restrictions",
        when(host_cluster_chosen=NO, in_place_path=YES),
        then=Task(id="plan-in-place-upgrade"),
        cites="in-place-upgrade-has-restrictions",
        host_of="present",
    ),
    *(
        rule(
            f"standalone_hosts_are_{way}upgraded_in_place",
            when(host_cluster_chosen=NO, in_place_path=path),
            then=then,
            cites=FieldRecord("in_place_path_record"),
        )
        for way, path, then in (
            (
                "",
                YES,
                (
                    Finding(id="in-place-upgrade-possible", severity=INFO),
                    Task(id="upgrade-hosts-in-place"),
                ),
            ),
            ("not_", NO, (Finding(id="no-in-place-upgrade", severity=WARNING),)),
        )
    ),
)

STEPS = in_stage(
    Stage.SETTLEMENT,
    *(
        rule(
            f"rolling_upgrade_takes_{task.replace('-', '_')}",
            when(**_ROLLS),
            then=Task(id=f"rolling-upgrade-{task}"),
            cites=(_ROLLING, record),
        )
        for task, record in (
            ("1-prepare", "updating-stops-during-rolling-upgrade"),
            ("3-functional-level", "functional-level-is-final"),
            ("5-machines", "machine-version-is-raised-last"),
        )
    ),
    rule(
        "rolling_upgrade_takes_2_nodes",
        when(**_ROLLS),
        then=Task(id="rolling-upgrade-2-nodes"),
        cites=(_ROLLING, "nodes-may-be-upgraded-in-place"),
    ),
    rule(
        "nodes_are_installed_anew",
        when(**_ROLLS),
        then=Task(id="install-nodes-anew"),
        cites=(_ROLLING, "nodes-are-installed-anew"),
    ),
    rule(
        "rolling_upgrade_takes_4_storage_pool",
        when(**_ROLLS, host_storage_chosen=one_of("s2d")),
        then=Task(id="rolling-upgrade-4-storage-pool"),
        cites=(_ROLLING, "storage-pool-is-updated-last"),
    ),
    rule(
        "machine_manager_rolls_the_cluster",
        when(**_ROLLS, vmm=YES),
        then=Task(id="roll-by-vmm"),
        cites=(_ROLLING, "vmm-rolls-host-clusters"),
    ),
)

CAUTIONS = in_stage(
    Stage.SETTLEMENT,
    rule(
        "move_between_releases_can_fail",
        when(upgrade_step=_MOVES),
        then=Finding(id="move-between-releases-can-fail", severity=INFO),
        cites="move-between-releases-can-fail",
    ),
    rule(
        "mixed_releases_are_for_weeks",
        when(**_ROLLS),
        then=Finding(id="mixed-releases-for-weeks", severity=INFO),
        cites=(_ROLLING, "mixed-releases-within-4-weeks"),
    ),
    rule(
        "few_nodes_leave_none_to_spare",
        when(
            **_ROLLS,
            host_count=Below(FromRecord("a-node-to-spare-during-rolling-upgrade", "hosts")),
        ),
        then=Finding(id="no-node-to-spare", severity=WARNING),
        cites=(_ROLLING, "a-node-to-spare-during-rolling-upgrade"),
    ),
    rule(
        "replication_outlives_the_rolling_upgrade",
        when(**_ROLLS, takes_part_in_replication=YES),
        then=Finding(id="replication-outlives-upgrade", severity=INFO),
        cites=(_ROLLING, "replication-outlives-rolling-upgrade"),
    ),
    rule(
        "storage_spaces_direct_of_2016_has_steps_of_its_own",
        when(host_cluster_chosen=YES, upgrade_step=_MOVES, host_storage_chosen=one_of("s2d")),
        then=Finding(id="s2d-of-2016-has-own-steps", severity=WARNING),
        cites="s2d-upgrade-from-2016",
        host_of="present",
    ),
)

ON_THE_WAY = (
    *in_stage(
        Stage.SETTLEMENT,
        rule(
            "processors_need_slat_from_2016",
            when(
                present_host_release=ReleaseBefore(FromRecord("slat-from-2016", "from_release")),
                upgrade_host_release=ReleaseFrom(FromRecord("slat-from-2016", "from_release")),
            ),
            then=Task(id="check-slat"),
            cites="slat-from-2016",
        ),
        rule(
            "wide_machines_need_numa_spanning_from_2025",
            when(
                present_host_release=ReleaseBefore(FromRecord(_NUMA, "from_release")),
                upgrade_host_release=ReleaseFrom(FromRecord(_NUMA, "from_release")),
            ),
            then=Task(id="check-numa-spanning"),
            cites=_NUMA,
        ),
        rule(
            "old_machine_versions_do_not_run_from_2022",
            when(
                present_host_release=ReleaseBefore(
                    FromRecord("machine-version-8-before-2022", "machines_of")
                ),
                upgrade_host_release=ReleaseFrom(
                    FromRecord("machine-version-8-before-2022", "from_release")
                ),
            ),
            then=Finding(id="machine-version-before-2022", severity=WARNING),
            cites="machine-version-8-before-2022",
        ),
        *(
            rule(
                f"team_below_the_switch_goes_before_2022{where}",
                when(
                    **{f"networks_{network}_redundancy": one_of("lbfo-team")},
                    present_host_release=ReleaseBefore(
                        FromRecord("lbfo-goes-before-2022", "from_release")
                    ),
                    upgrade_host_release=ReleaseFrom(
                        FromRecord("lbfo-goes-before-2022", "from_release")
                    ),
                ),
                then=Finding(id="lbfo-before-2022", severity=WARNING),
                cites="lbfo-goes-before-2022",
            )
            for network, where in (("guest_service", ""), ("iscsi_guest", "_for_iscsi"))
        ),
    ),
    *in_stage(
        Stage.COPIES,
        rule(
            "guest_cluster_on_shared_disks_is_not_rolled",
            when(
                guest_support=one_of("ending", "esu", "ended"),
                guest_storage_chosen=one_of("shared-vhdx"),
            ),
            then=About("guest_layer", "guest-cluster").finding_if_taken(
                "guest-cluster-is-not-rolled", WARNING
            ),
            cites="guest-cluster-on-vhdx-is-not-rolled",
        ),
    ),
)

RULES = (*WAYS, *STEPS, *CAUTIONS, *ON_THE_WAY)
