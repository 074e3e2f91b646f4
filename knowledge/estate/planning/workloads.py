"""Builds a workload with its protection, its copy and its requirements."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from facts.kinds.copy_kinds import CopyTrait, Keeps, Lag, copy_kind_has_trait, copy_kinds_by_id
from facts.question_bank import UNKNOWN, Value, field_of
from facts.releases import releases_in
from knowledge.advice import Advice
from knowledge.decisions import MOVE_WITH_DISKS, OFFSITE
from knowledge.estate.blueprint.backup import LOG_INTERVAL, MINUTE_S
from knowledge.estate.blueprint.model import (
    CHANGE_RATE,
    CONTROLLER,
    HYPER_V_REPLICA,
    BlueprintVm,
    Cluster,
    Copy,
    Event,
    Location,
    Origin,
    Requirement,
    Role,
    WanLink,
    Workload,
)
from knowledge.estate.blueprint.workload import ARRAY_OF_DISKS
from knowledge.estate.planning.backup import corruption_requirement_if_any
from knowledge.estate.planning.guest_groups import build_guest_group
from knowledge.estate.planning.machines import (
    build_member_machines,
    build_witness_machine,
    members_with_copy_machines,
)
from knowledge.estate.planning.offsite import build_offsite_copy, daily_change_percent
from knowledge.estate.planning.reader import Reader
from knowledge.estate.planning.synchronous_copies import is_synchronous_nearby
from knowledge.guidance import figure, guidance
from knowledge.reasoning.explain.missing_conclusions import facts_of_site_or_profile
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.tables.log_backups import ships_logs
from knowledge.tables.recovery_classes import RecoveryClass, possible_recovery_classes_by_case

CHANGE_NOTIFICATION = "directory.change_notification"
SURVIVE = {
    Event.HOST: "host",
    Event.GUEST: "guest-system",
    Event.SERVICE: "service",
    Event.MAINTENANCE: "maintenance",
    Event.SITE: "site",
    Event.ISOLATION: "isolation",
}
"""The name of each event in the questions and the rules."""
MEASURED = {Event.HOST: "measured.host_seconds", Event.SITE: "measured.site_minutes"}
_UNIT_S = {Event.HOST: 1, Event.SITE: 60}
_INTERVALS = {"30-seconds": "thirty_seconds_s", "15-minutes": "fifteen_minutes_s"}
_HISTORY_HOURS = {"up-to-15": 15, "up-to-24": 24, UNKNOWN: 24}
_ALWAYS_ACTIVE = ("multi-master", "dhcp-failover")


def question_id_for_limit(event: Event, measure: str) -> str:
    """Return the id of the question that states the ``rto`` or ``rpo`` for an event."""
    scope = {Event.SITE: "disaster", Event.CORRUPTION: "restore"}.get(event, "tolerated")
    return f"{scope}.{'outage' if measure == 'rto' else 'loss'}"


def build_workload(
    advice: Advice, name: str, cluster: Cluster, target: str, link: WanLink | None
) -> Workload:
    """Build a workload on a cluster; a second copy would go to ``target``, over ``link``."""
    reader = Reader(advice, "workload", name, resolved_answers_of(advice).workloads[name])
    known = facts_of_site_or_profile(advice, "workload", name)
    facts = {field: fact.value for field, fact in known.items()}
    members = build_member_machines(reader, cluster)
    copy = _build_second_copy_on_own_hosts(reader, cluster, target, link)
    host_layer = reader.built_option("host_layer")
    if _has_unclustered_vm_on_existing_hosts(cluster, members):
        host_layer = "nothing"
    if copy and copy.kind_entry.keeps is Keeps.MACHINES and any(vm.unclustered for vm in members):
        if reader.answer_value("wishes.second_copy") == copy.kind:
            members = [replace(vm, unclustered=False) for vm in members]  # its replica protects it
        elif not copy.is_on_another_cluster:
            copy = None  # a local replica would be a cure; it does not exist today
    machines = members_with_copy_machines(reader, cluster, members, copy) if copy else members
    members = [vm for vm in machines if vm.role is Role.MEMBER]
    standbys = sum(vm.role is Role.STANDBY for vm in machines)
    stopped = sum(vm.role is Role.STANDBY and vm.is_stopped_partner for vm in machines)
    group = build_guest_group(reader, cluster, members, copy, standbys - stopped)
    if group and group.witness and group.witness.location is Location.HOSTS:
        machines.append(build_witness_machine(members[0], len(members) + standbys + 1))
    requirements = (*_survival_requirements(reader), *corruption_requirement_if_any(reader))
    guests_cover = _events_covered_by_layer(reader.built_option("guest_layer"), facts)
    hosts_cover = _events_covered_by_layer(host_layer, facts)
    if not cluster.clustered:
        # where a partner takes over, no disks have to be copied
        hosts_cover |= _events_covered_by_layer(MOVE_WITH_DISKS, facts) - guests_cover
    return Workload(
        name=name,
        site=cluster.site,
        cluster=cluster.name,
        product=reader.answer_noting_if_unknown("product"),
        edition=str(reader.answer_value("sql_edition")),
        deployment=reader.answer_noting_if_unknown("deployment"),
        guest_system=str(reader.answer_value("guest_system")),
        gpu=str(reader.answer_value("gpu")),
        stateful=facts["stateful"] != "no",
        disks_bar_azure=facts["second_copy_azure_disks"] in ("encrypted", "too-many", "too-large"),
        needs_database=facts["product_database"] == "supported",
        stays_in_one_place=facts["product_stretched_cluster"] == "not-supported",
        outside_controller=reader.answer_noting_if_unknown("directory.outside") == "yes",
        guest_layer=reader.built_option("guest_layer"),
        host_layer=host_layer,
        guests_cover=guests_cover,
        hosts_cover=hosts_cover,
        recovery=_recovery_classes_by_topic(reader, facts),
        machines=tuple(machines),
        group=group,
        copy=copy,
        offsite=build_offsite_copy(reader, cluster.site),
        requirements=requirements,
        measured=_measured_recovery_seconds(reader),
        origins=reader.origins,
        undecided=tuple(reader.undecided),
        unknown=tuple(reader.unknown),
        direct_storage=_guest_attached_storage_kind(reader),
        data_disks=str(reader.answers["second_copy.data"].value),
        notifies_other_sites=reader.answers[CHANGE_NOTIFICATION].value == "yes",
        usb_device=reader.answers["usb_device"].value == "yes",
        is_left_to_azure=facts["left_to_azure"] == "yes",
        machine_version=_version_for_older_hosts(facts, machines),
    )


def _version_for_older_hosts(facts: Mapping[str, Value], machines: Sequence[BlueprintVm]) -> str:
    """Return the latest configuration version of the replica hosts, if new VMs would exceed it."""
    if not any(vm.is_replica for vm in machines):
        return ""
    latest = guidance()["replica-host-runs-the-machine-version"].values
    release, theirs = str(facts["host_release"]), str(facts["target_host_release"])
    version = latest.get(f"latest_on_{theirs.lower()}")
    is_needed = version and facts["vms_may_exist"] == "no" and release in releases_in(f">{theirs}")
    return f"{version}.0" if is_needed else ""


def _has_unclustered_vm_on_existing_hosts(cluster: Cluster, members: list[BlueprintVm]) -> bool:
    """Return whether a VM runs on existing hosts without being a clustered role."""
    return not cluster.is_specified_as_new and (
        not cluster.clustered or any(vm.unclustered for vm in members)
    )


def _measured_recovery_seconds(reader: Reader) -> dict[Event, int]:
    """Return the recovery times that were measured, by event."""
    return {
        event: time * _UNIT_S[event]
        for event, question in MEASURED.items()
        if (time := reader.stated_number(question))
    }


def _guest_attached_storage_kind(reader: Reader) -> str:
    """Return the kind of array that holds a guest cluster's shared disks or one VM's data."""
    if reader.built_option("guest_layer") == "guest-cluster":
        return ARRAY_OF_DISKS.get(reader.built_option("guest_storage"), "")
    return ARRAY_OF_DISKS.get(str(reader.answers["second_copy.data"].value), "")


def _events_covered_by_layer(layer: str, facts: Mapping[str, Value]) -> frozenset[Event]:
    return frozenset(
        event
        for event, failure in SURVIVE.items()
        if facts.get(field_of(f"{layer}.covers.{failure}"), "no") != "no"
    )


def _recovery_classes_by_topic(
    reader: Reader, facts: Mapping[str, Value]
) -> dict[str, tuple[RecoveryClass, ...]]:
    """Return the possible classes of recovery after a failure for each built protection option."""
    return {
        topic: possible_recovery_classes_by_case(topic, reader.built_option(topic), facts).get(
            "failure", ()
        )
        for topic in ("guest_layer", "host_layer", "second_copy", "replica_interval")
    }


def _build_second_copy_on_own_hosts(
    reader: Reader, cluster: Cluster, target: str, link: WanLink | None
) -> Copy | None:
    """Return the second copy on the design's hosts; None for no copy or an off-site copy."""
    kind = reader.built_option("second_copy")
    if kind in ("nothing", *OFFSITE):
        return None
    deployment = (
        reader.answer_value("deployment")
        if copy_kind_has_trait(kind, CopyTrait.BY_APPLICATION)
        else ""
    )
    near = link is None or link.low_latency
    can_wait = is_synchronous_nearby(kind, deployment, reader.answer_value("product"))
    if link and can_wait:
        reader.unknown.update(dict.fromkeys(link.unknown))
    synchronous = near and can_wait
    automatic = deployment in (*_ALWAYS_ACTIVE, "dag") or (deployment == "ag" and near)
    automatic |= bool(deployment) and reader.answer_value("product") == CONTROLLER
    automatic |= deployment == "clustered" and reader.answer_value("product") == "dhcp-server"
    if copy_kinds_by_id()[kind].keeps is Keeps.CLUSTER:
        target = cluster.name
        automatic = synchronous = not cluster.storage.is_replicated_asynchronously
    history = _HISTORY_HOURS.get(str(reader.answer_value("second_copy.back_to")), 0)
    return Copy(
        kind=kind,
        source=cluster.name,
        target=target,
        synchronous=synchronous,
        automatic=automatic,
        interval_s=_copy_interval_seconds(reader, kind),
        changed_gb=reader.stated_figure(CHANGE_RATE),
        busy_hours=reader.stated_number("second_copy.busy_hours"),
        history_hours=history if copy_kind_has_trait(kind, CopyTrait.RECOVERY_POINTS) else 0,
        certain="second_copy" not in reader.undecided,
        changed_percent=daily_change_percent(reader, cluster.site),
        # a clustered role is one partner of its copy, which stands outside the cluster
        joins_group=deployment not in ("", "clustered"),
    )


def _copy_interval_seconds(reader: Reader, kind: str) -> int:
    """Return the interval of a copy; 0 if the copy has none or none is stated."""
    if kind == HYPER_V_REPLICA:
        key = _INTERVALS.get(reader.built_option("replica_interval"), "five_minutes_s")
        return figure("replica-loses-up-to-an-interval", key)
    if ships_logs(kind, deployment=str(reader.answer_value("deployment"))):
        reader.answer_noting_if_unknown(LOG_INTERVAL)
        return (reader.stated_number(LOG_INTERVAL) or 0) * MINUTE_S
    entry = copy_kinds_by_id()[kind]
    if entry.lag is not Lag.INTERVALS:
        return 0
    if entry.interval_question is None:
        raise ValueError(f"no question states the interval of {kind}")
    return reader.stated_number(entry.interval_question) or 0


def _survival_requirements(reader: Reader) -> Iterator[Requirement]:
    waived = resolved_answers_of(reader.advice).particulars_of(reader.name).waived_rpos
    for event, failure in SURVIVE.items():
        asked = f"survive.{failure}"
        if reader.answer_value(asked) == "no":
            continue
        timed = () if event in (Event.MAINTENANCE, Event.ISOLATION) else ("rto", "rpo")
        limits = {measure: question_id_for_limit(event, measure) for measure in timed}
        limits = {measure: key for measure, key in limits.items() if key not in waived}
        unknown = [key for key in (asked, *limits.values()) if reader.answer_value(key) == UNKNOWN]
        yield Requirement(
            event,
            reader.origins.get(asked, Origin.GIVEN),
            unknown=tuple(map(reader.answer_key, unknown)),
            **{measure: reader.stated_number(question) for measure, question in limits.items()},
        )
