"""What setting up Hyper-V Replica takes: hosts, releases, certificates, the first copy."""

from __future__ import annotations

from collections.abc import Iterator

from facts.releases import releases_in
from knowledge.decisions import BACKUP_RESTORE, HYPER_V_REPLICA, WHOLE_MACHINES, About
from knowledge.rules import NO, YES, Predicate, Stage, in_stage, one_of, rule, unlike, when
from knowledge.terms import DISCOURAGED, NOT_SUPPORTED, WARNING

_FROM_2016, _FROM_2022 = releases_in(">=2016"), releases_in(">=2022")
_APART = {"2012R2": _FROM_2022} | dict.fromkeys(_FROM_2022, ("2012R2",))
"""By release of the primary, the replica releases with which it shares no VM version."""
_FAR_OLDER = ((("2012R2", *_FROM_2016), ("2012",)), (_FROM_2022, ("2012R2",)))
"""Pairs of primary releases and older replica releases with no known common VM version."""


def _releases_sharing_a_vm_version(comparison: str) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield each release with the older (``<``) or newer (``>``) ones that share a VM version."""
    releases = releases_in(">=2012R2")
    for primary in releases:
        replicas = tuple(
            replica
            for replica in releases_in(f"{comparison}{primary}")
            if replica in releases and replica not in _APART.get(primary, ())
        )
        if replicas:
            yield primary, replicas


_COPIES_OF_MACHINES = tuple(About("second_copy", option) for option in WHOLE_MACHINES)
"""Second copies that are whole machines, which have to run at the other end."""
_RUN_ELSEWHERE = (*_COPIES_OF_MACHINES, About("second_copy", BACKUP_RESTORE))
_MAY_NOT_START = tuple(
    copy.finding_if_taken("replica-on-an-older-release", WARNING) for copy in _RUN_ELSEWHERE
)
_KEEP_VERSION = tuple(copy.task("keep-machine-version") for copy in _RUN_ELSEWHERE)


def _conditions_for_primary_and_replica_releases(
    primary: tuple[str, ...], replica: tuple[str, ...]
) -> dict[str, Predicate]:
    return {"host_release": one_of(*primary), "target_host_release": one_of(*replica)}


RELEASES = in_stage(
    Stage.COPIES,
    *(
        rule(
            f"no_machine_runs_on_{primary.lower()}_and_the_release_of_the_replica",
            when(**_conditions_for_primary_and_replica_releases((primary,), others)),
            then=tuple(copy.objection(NOT_SUPPORTED) for copy in _COPIES_OF_MACHINES),
            cites="no-machine-version-for-2012r2-and-2022",
        )
        for primary, others in _APART.items()
    ),
    *(
        rule(
            f"replica_of_{primary}_machines_lies_on_an_older_release",
            when(
                vms_may_exist=YES,
                **_conditions_for_primary_and_replica_releases((primary,), others),
            ),
            then=_MAY_NOT_START,
            cites="replica-host-runs-the-machine-version",
        )
        for primary, others in _releases_sharing_a_vm_version("<")
    ),
    *(
        rule(
            f"machines_on_{primary}_take_the_version_of_the_older_release",
            when(**_conditions_for_primary_and_replica_releases((primary,), others)),
            then=_KEEP_VERSION,
            cites="replica-host-runs-the-machine-version",
        )
        for primary, others in _releases_sharing_a_vm_version("<")
    ),
    *(
        rule(
            f"copy_of_newer_machines_lies_on_{targets[0].lower()}",
            when(**_conditions_for_primary_and_replica_releases(primaries, targets)),
            then=_MAY_NOT_START,
            cites="replica-host-runs-the-machine-version",
        )
        for primaries, targets in _FAR_OLDER
    ),
    *(
        rule(
            f"way_back_to_{primary.lower()}_takes_the_older_version",
            when(**_conditions_for_primary_and_replica_releases((primary,), others)),
            then=HYPER_V_REPLICA.task("keep-machine-version"),
            cites="replica-host-runs-the-machine-version",
        )
        for primary, others in _releases_sharing_a_vm_version(">")
    ),
    rule(
        "upgrade_leaves_the_replica_on_an_older_release",
        when(upgrade_outruns_target=YES),
        then=(*_MAY_NOT_START, *_KEEP_VERSION),
        cites="replica-host-runs-the-machine-version",
    ),
    rule(
        "replica_of_2012_can_lie_on_2012r2",
        when(**_conditions_for_primary_and_replica_releases(("2012",), ("2012R2",))),
        then=HYPER_V_REPLICA.finding_if_taken("replica-from-2012-to-2012r2"),
        cites="replica-from-2012-to-2012r2",
    ),
    *(
        rule(
            f"replica_between_2012_and_a_later_release_is_not_described_{way}",
            when(**ends),
            then=tuple(copy.objection(DISCOURAGED) for copy in _COPIES_OF_MACHINES),
            cites="replica-with-2012-unstated",
        )
        for way, ends in (
            (
                "to_2012",
                _conditions_for_primary_and_replica_releases(("2012R2", *_FROM_2016), ("2012",)),
            ),
            ("from_2012", _conditions_for_primary_and_replica_releases(("2012",), _FROM_2016)),
        )
    ),
)

HOSTS = in_stage(
    Stage.COPIES,
    rule(
        "replica_between_standalone_hosts_gives_no_high_availability",
        when(
            environment=one_of("production"),
            target_kind=one_of("other-site"),
            host_cluster_chosen=NO,
            target_host_cluster_chosen=NO,
        ),
        then=HYPER_V_REPLICA.finding_if_taken("replica-between-standalone-hosts"),
        cites="replica-between-standalone-hosts",
    ),
    rule(
        "replica_needs_accounts_at_both_sides",
        then=HYPER_V_REPLICA.task("plan-replica-accounts"),
        cites=(
            "replica-setup-needs-administrators",
            "failover-needs-hyper-v-administrators",
            "planned-failover-needs-remote-wmi",
        ),
    ),
    rule(
        "replica_server_is_prepared",
        then=HYPER_V_REPLICA.task("prepare-replica-server"),
        cites=(
            "replica-server-names-its-primaries",
            "replicas-land-on-one-volume",
            "replica-host-is-enabled",
            "replica-cluster-is-enabled",
        ),
    ),
)

CERTIFICATES = in_stage(
    Stage.OPTIONS,
    rule(
        "https_inspection_has_to_spare_replication",
        then=About("replica_authentication", "certificate").task(
            "spare-replication-from-inspection"
        ),
        cites="https-inspection-breaks-replication",
    ),
    rule(
        "revocation_lists_must_be_reached",
        then=About("replica_authentication", "certificate").task("confirm-revocation-lists"),
        cites="replica-checks-certificate-revocation",
    ),
    rule(
        "replication_between_sites_travels_in_the_clear",
        when(target_kind=one_of("other-site")),
        then=About("replica_authentication", "kerberos").finding_if_taken(
            "replication-in-the-clear", WARNING
        ),
        cites="certificates-recommended-for-replication",
    ),
)

_ALWAYS = (
    ("initial_replication_is_planned", "plan-initial-replication", ("initial-replication-ways",)),
    ("page_file_disk_is_left_out", "choose-disks-to-replicate", ("page-file-disk-may-stay-out",)),
    (
        "replication_logs_need_space",
        "plan-space-for-replication-logs",
        (
            "replication-log-grows-beside-the-disk",
            "replication-logs-share-the-volume",
            "replication-needs-alerts",
        ),
    ),
    (
        "replication_needs_bandwidth",
        "measure-changes-to-replicate",
        ("replication-needs-bandwidth-for-the-changes",),
    ),
    (
        "replication_is_watched",
        "watch-replication-health",
        (
            "replication-health-is-watched",
            "replica-health-shows-delays",
            "replication-needs-alerts",
        ),
    ),
    (
        "settings_of_the_replica_follow_by_hand",
        "repeat-settings-on-the-replica",
        ("machine-settings-are-not-replicated",),
    ),
    (
        "capacity_planner_measures_machines",
        "run-replica-capacity-planner",
        ("replica-capacity-planner-2012",),
    ),
    (
        "disks_of_the_replica_are_resized_too",
        "resize-disks-at-both-ends",
        ("replicated-disks-are-resized-at-both-ends",),
    ),
)
"""Rule name, task and records. The release ranges of the records decide when a rule applies."""

COURSE = in_stage(
    Stage.COPIES,
    *(
        rule(name, then=HYPER_V_REPLICA.task(task), cites=records)
        for name, task, records in _ALWAYS
    ),
    rule(
        "disks_of_other_applications_keep_their_write_order",
        when(product=unlike("sql-server")),
        then=HYPER_V_REPLICA.task("keep-write-order-across-disks"),
        cites="disks-of-an-application-keep-their-write-order",
    ),
    rule(
        "resizing_a_replicated_disk_is_costly_on_2012",
        then=HYPER_V_REPLICA.finding_if_taken("resizing-takes-a-resynchronization"),
        cites="resizing-on-2012-takes-a-resynchronization",
    ),
)

RULES = (*RELEASES, *HOSTS, *CERTIFICATES, *COURSE)
