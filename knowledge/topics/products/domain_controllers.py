"""Domain controllers that run on the cluster that needs them, and managing without VMM."""

from __future__ import annotations

from knowledge.decisions import About
from knowledge.rules import (
    NO,
    YES,
    Finding,
    FromRecord,
    Need,
    Predicate,
    ReleaseBefore,
    ReleaseFrom,
    Stage,
    Task,
    in_stage,
    one_of,
    rule,
    unlike,
    when,
)
from knowledge.terms import CRITICAL, DISCOURAGED, INFO, WARNING

_CONTROLLER: dict[str, Predicate] = {"product": one_of("ad-domain-controller")}
_ALL_INSIDE: dict[str, Predicate] = {
    **_CONTROLLER,
    "host_cluster_chosen": YES,
    "host_trust": unlike("workgroup"),
    "controller_outside": NO,
}
"""Conditions that all controllers of the cluster's domain run on its nodes, clustered or not."""
_SAFE_FROM = FromRecord("checkpoints-roll-the-directory-back-before-2012", "from_release")

START = in_stage(
    Stage.COPIES,
    rule(
        "cluster_and_its_controllers_cannot_start",
        when(**_ALL_INSIDE),
        then=(
            Finding(id="no-start-without-controller", severity=CRITICAL),
            Task(id="keep-a-controller-outside"),
        ),
        cites=("cluster-start-needs-a-controller-before-2012", "controller-outside-the-platform"),
    ),
    rule(
        "cluster_starts_without_its_controllers",
        when(**_ALL_INSIDE, host_storage_chosen=unlike("smb3"), offsite_controller=unlike("yes")),
        then=(
            Finding(id="all-controllers-inside", severity=WARNING),
            Task(id="keep-a-controller-outside"),
        ),
        cites=(
            "cluster-starts-without-a-controller-from-2012",
            "controller-outside-the-platform",
            "cluster-without-a-controller-is-not-guaranteed",
        ),
    ),
    rule(
        "controller_on_a_file_server_loses_its_disk",
        when(**_ALL_INSIDE, host_storage_chosen=one_of("smb3")),
        then=(
            Finding(id="controller-on-file-share", severity=CRITICAL),
            Task(id="keep-a-controller-outside"),
        ),
        cites=("controller-on-file-server-2012r2", "controller-outside-the-platform"),
    ),
    rule(
        "controller_on_a_file_share_depends_on_itself",
        when(**_ALL_INSIDE, host_storage_chosen=one_of("smb3"), host_release=unlike("2012R2")),
        then=(
            Finding(id="controller-in-a-circle", severity=WARNING),
            Task(id="keep-a-controller-outside"),
        ),
        cites=("controller-on-file-share-in-a-circle", "controller-outside-the-platform"),
    ),
)

_SHARE_NEEDS_DIRECTORY = "share-witness-needs-the-directory"
_LOCAL_ACCOUNT_FROM = FromRecord(_SHARE_NEEDS_DIRECTORY, "from_release")
_OWN_VOTE = Need(what="quorum-without-the-directory")

WITNESS = (
    *in_stage(
        Stage.COPIES,
        rule(
            "cluster_of_all_controllers_needs_a_quorum_without_them",
            when(**_ALL_INSIDE),
            then=_OWN_VOTE,
            cites="cluster-without-a-controller-is-not-guaranteed",
        ),
    ),
    *in_stage(
        Stage.SETTLEMENT,
        *(
            rule(
                f"share_of_the_witness_waits_for_the_controllers_{name}",
                # with an odd number of hosts the witness has no vote to lose
                when(
                    _OWN_VOTE, witness_chosen=one_of("file-share"), nodes_odd=NO, host_release=hosts
                ),
                then=Finding(id=finding, severity=WARNING),
                cites=_SHARE_NEEDS_DIRECTORY,
            )
            for name, hosts, finding in (
                ("before_2019", ReleaseBefore(_LOCAL_ACCOUNT_FROM), "witness-needs-controller"),
                ("from_2019", ReleaseFrom(_LOCAL_ACCOUNT_FROM), "witness-needs-local-account"),
            )
        ),
    ),
)

IN_MACHINES = in_stage(
    Stage.OPTIONS,
    rule(
        "controllers_on_cluster_nodes_are_clustered_roles",
        when(**_ALL_INSIDE),
        then=About("host_layer", "nothing").objection(DISCOURAGED),
        cites="unclustered-controllers-depend-on-the-nodes",
    ),
    rule(
        "controller_does_not_take_its_time_from_the_host",
        when(**_CONTROLLER),
        then=Task(id="take-controller-time-from-domain"),
        cites=("controller-time-from-the-domain", "forest-root-needs-a-source-clock"),
    ),
    rule(
        "controller_may_be_left_to_choose_its_clock",
        when(**_CONTROLLER),
        then=Finding(id="controller-chooses-its-clock", severity=INFO),
        cites="guest-chooses-its-clock-from-2016",
    ),
    rule(
        "controller_keeps_its_database_apart_and_is_backed_up_inside",
        when(**_CONTROLLER),
        then=Task(id="set-up-virtual-controller"),
        cites=("directory-database-on-scsi-disk", "controllers-are-backed-up-inside"),
    ),
    rule(
        "site_links_notify_of_changes",
        when(**_CONTROLLER, directory_change_notification=YES),
        then=Task(id="enable-change-notification"),
        cites="site-links-can-notify-of-changes",
    ),
    *(
        rule(
            f"checkpoints_roll_a_controller_back_in_{where}",
            when(**_CONTROLLER, **{field: ReleaseBefore(_SAFE_FROM)}),
            then=Finding(id="no-checkpoints-of-controllers", severity=WARNING),
            cites="checkpoints-roll-the-directory-back-before-2012",
        )
        for where, field in (("an_old_guest", "guest_system"), ("an_old_host", "host_release"))
    ),
)

MANAGEMENT = in_stage(
    Stage.LAYOUT,
    rule(
        "cluster_is_managed_without_vmm_too",
        when(vmm=YES, host_cluster_chosen=YES),
        then=Task(id="manage-without-vmm"),
        cites="cluster-runs-without-vmm",
    ),
)

RULES = (*START, *WITNESS, *IN_MACHINES, *MANAGEMENT)
