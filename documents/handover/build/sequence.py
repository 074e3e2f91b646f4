"""The one list of steps, scripted and manual, in working order across all clusters."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import replace

from documents.handover.build.cluster_tasks import tasks_done_at_cluster, workloads_exempt_from
from documents.handover.build.entry import PlanEntry
from documents.handover.build.existing.checks import CLUSTER_SLOTS, HOST_SLOTS, only_checks
from documents.handover.build.existing.order import is_made_in_operation, with_changes_first
from documents.handover.build.existing.planned import change_steps
from documents.handover.build.existing.replaced_hosts import replacement_steps
from documents.handover.build.manual_steps import manual_step_texts
from documents.handover.build.rehearsals import rehearsal_steps
from documents.handover.build.scope import Values
from documents.handover.build.steps import STEPS, BuildStep, applicable_scripted_steps
from documents.handover.build.values import STORAGE_REPLICA_FEATURES, ClusterValues
from documents.handover.installation.texts import installation_steps
from documents.handover.installation.work import has_no_standby_for_site_loss
from documents.writing.markdown import bullets, escape
from knowledge.advice import FindingOrTask
from knowledge.briefing.changes.hosts import is_in_operation
from knowledge.briefing.changes.workloads import gains_vms
from knowledge.briefing.grouping import group_by_key
from knowledge.estate.blueprint.model import Role
from knowledge.estate.capacity.measured_use import disk_gb_beyond_planned_space
from knowledge.reasoning.explain.working_order import tasks_by_phase_in_working_order

_STAGES = (
    ("settle",),
    (*HOST_SLOTS, *CLUSTER_SLOTS),
    ("failure-tests",),
    ("before-machines", "machines", "guests"),
    ("guest-disks", "guest-validation", "guest-cluster"),
    ("broker", "replica-firewall", "replica-server"),
    ("replication",),
    ("before-copies", "copies", "after-copies"),
    ("check",),
    ("tests",),
    ("retirement",),
    ("operation",),
)
"""Every cluster finishes a slot before any begins the next. In a slot, manual steps come first."""
_POSITIONS = {
    slot: (stage, index) for stage, slots in enumerate(_STAGES) for index, slot in enumerate(slots)
}
_PHASE_SLOTS = {
    "networks": "multipath",
    "storage": "multipath",
    "cluster": "migration",
    "machines": "guests",
}
_TASK_SLOTS = {
    "settle": ("separate-subnets", "separate-segments", "separate-storage-subnets"),
    "features": ("add-adapters",),
    "networks": (
        "separate-",
        "set-vlans-on-switch",
        "set-up-vendor-team",
        "keep-a-controller-outside",
    ),
    "validation": ("set-path-time-limits",),
    "witness": ("set-cloud-witness-by-identity",),
    "pool": ("define-",),
    "machines": ("suspend-bitlocker", "convert-from-vsphere"),
    "guest-validation": ("validate-guest-cluster",),
    "guest-cluster": (
        "give-guest-cluster-",
        "set-group-witness",
        "set-dag-witness",
        "loosen-guest-heartbeat",
        "prepare-availability-group",
        "set-up-generic-role",
        "set-up-group-over-two-sites",
        "set-automatic-failover",
        "set-synchronous-commit",
        "copy-sql-logins-and-jobs",
        "ship-logs-from-every-replica",
        "back-up-inside-guests",
        "back-up-sql-logs-inside",
        "check-exchange-backup",
        "prepare-vhd-set-backup",
    ),
    "broker": (
        "prepare-broker-account",
        "issue-replica-certificates",
        "let-replication-",
        "spare-replication-",
        "isolate-replica-",
        "set-replica-network-role",
    ),
    "before-copies": (
        "copy-by-azure-site-recovery",
        "copy-by-storage-replica",
        "plan-access-between-clusters",
        "encrypt-the-copy",
    ),
    "copies": ("copy-by-",),
}
"""Beginnings of the ids of tasks whose phase alone would put them too early or too late."""
_SCRIPTED = {task: step for step in STEPS for task in step.tasks}
_REST_SLOTS = {
    "map-storage-adapters": "accounts",
    "mask-luns": "multipath",
    "set-bandwidth-weights": "guests",
    "set-recovery-points": "copies",
}
"""Scripted tasks whose manual part is due at another time than the script."""
_COMPARED = ("machines", "added-machines", "stop-action")
"""Manual steps whose result the check script verifies."""


def all_steps_in_working_order(clusters: Mapping[ClusterValues, Values]) -> list[PlanEntry]:
    """Return all steps of all clusters in order. A task that no script covers is a manual step."""
    ranks = {cluster: rank for rank, cluster in enumerate(clusters)}

    def position(entry: PlanEntry) -> tuple[int, int, bool, int]:
        stage, index = _POSITIONS[entry.slot]
        return stage, index, entry.step is not None, ranks[entry.cluster]

    entries: list[PlanEntry] = []
    for cluster, values in clusters.items():
        entries += (_manual_step_entry(cluster, *step) for step in rehearsal_steps(cluster))
        entries += _planned_change_steps_of_new_site(cluster)
        steps = (
            *_manual_steps_from_blueprint(cluster, values),
            *_scripted_and_manual_steps_for_tasks(cluster, values, first=not ranks[cluster]),
        )
        entries += (
            entry if entry.is_installation else replace(entry, exists=only_checks(entry))
            for entry in steps
        )
    return with_changes_first(sorted(entries, key=position), [*clusters])


def _scripted_and_manual_steps_for_tasks(
    cluster: ClusterValues, values: Values, *, first: bool
) -> Iterator[PlanEntry]:
    cluster_tasks = list(tasks_done_at_cluster(cluster, first=first))
    roles = {vm.workload for vm in cluster.running_machines if cluster.is_cluster_role(vm)}
    scripted: dict[BuildStep, list[FindingOrTask]] = {
        step: [] for step in applicable_scripted_steps(values)
    }
    manual: dict[tuple[str, str, str], list[FindingOrTask]] = defaultdict(list)
    for phase, tasks in tasks_by_phase_in_working_order(cluster_tasks).items():
        for task in tasks:
            step = _SCRIPTED.get(task.id)
            if step and step in scripted and (step.id != "machines" or task.name in roles):
                if task.id in _REST_SLOTS:
                    rest = _manual_part_text(cluster, task)
                    manual[_REST_SLOTS[task.id], task.id, rest].append(task)
                else:
                    scripted[step].append(task)
            else:
                slot = _REST_SLOTS.get(task.id) or (
                    step.id if step else _sequence_slot_for_task(task.id, phase)
                )
                manual[slot, task.id, ""].append(task)
    for (slot, task_id, rest), alike in manual.items():
        exempt = workloads_exempt_from(cluster, task_id)
        yield PlanEntry(cluster, slot, tasks=tuple(alike), text=rest, exempt=exempt)
    for step, covered in scripted.items():
        yield PlanEntry(cluster, step.id, step, tuple(covered))


def _manual_part_text(cluster: ClusterValues, task: FindingOrTask) -> str:
    if task.id == "set-recovery-points":
        copy = cluster.blueprint.workloads[task.name].copy
        if not (copy and copy.history_hours):
            return cluster.context.text("handover.latest-point-only")
    return cluster.context.text(f"handover.rest.{task.id}")


def _sequence_slot_for_task(task: str, phase: str) -> str:
    default = _PHASE_SLOTS.get(phase, phase if phase in _POSITIONS else "guests")
    return next((slot for slot, starts in _TASK_SLOTS.items() if task.startswith(starts)), default)


def _manual_steps_from_blueprint(cluster: ClusterValues, values: Values) -> Iterator[PlanEntry]:
    yield from _storage_replica_steps(cluster)
    new_hosts = cluster.context.text("handover.build.new-hosts")
    yield _manual_step_entry(cluster, "windows", "features", hosts=new_hosts)
    if values["SinglePool"]:
        yield _manual_step_entry(cluster, "drives", "validation", hosts=new_hosts)
    yield from replacement_steps(cluster)
    machines = "added-machines" if cluster.cluster.existing else "machines"
    storage = "two-storages" if cluster.has_replicated_storage else "volumes"
    for name, slot, needed in (
        ("switches", "networks", True),
        ("switch-link", "networks", _has_two_switches(cluster)),
        ("dsm", "storage", cluster.storage == "fc-san" and not values["Multipath"]),
        (storage, "volumes", not values["Volumes"]),
        ("placement", "settle", bool(cluster.replication.fixed_hosts())),
        (machines, "machines", _has_vms_beside_those_of_old_hosts(cluster)),
        ("stop-action", "machines", bool(cluster.running_machines) and not values["SavesMemory"]),
    ):
        if needed:
            yield _manual_step_entry(cluster, name, slot)
    yield from _controller_and_installation_steps(cluster)
    yield from _guest_cluster_steps(cluster)
    yield from _guest_role_and_witness_steps(cluster)
    if excess := disk_gb_beyond_planned_space(cluster.blueprint.machines_on(cluster.cluster.name)):
        yield _manual_step_entry(cluster, "expanding-disks", "machines", excess=f"{excess:,}")
    yield from _steps_for_data_exceeding_one_volume(cluster, values)
    for text in manual_step_texts(cluster):
        yield PlanEntry(
            cluster, "after-copies", title=cluster.context.text("handover.manual"), text=text
        )


def _has_vms_beside_those_of_old_hosts(cluster: ClusterValues) -> bool:
    machines = cluster.running_machines
    is_migrating = cluster.blueprint.terms.for_site(cluster.site).migrating
    if cluster.cluster.has_replacement_hosts and not is_migrating:
        return any(vm.is_added_by_design for vm in machines)
    return bool(machines)


def _storage_replica_steps(cluster: ClusterValues) -> Iterator[PlanEntry]:
    if not cluster.log_volumes_gb:
        return
    if cluster.cluster.runs_today:
        # On existing hosts, the script for the features only checks.
        features = ", ".join(STORAGE_REPLICA_FEATURES)
        yield _manual_step_entry(cluster, "add-storage-replica", "features", features=features)
    yield _manual_step_entry(cluster, "log-volumes", "volumes")


def _has_two_switches(cluster: ClusterValues) -> bool:
    return len({port.switch for port in cluster.cluster.host.ports if port.switch}) > 1


def _controller_and_installation_steps(cluster: ClusterValues) -> Iterator[PlanEntry]:
    """Yield the steps for an added controller and, at a site's first cluster, its installation."""
    blueprint, name = cluster.blueprint, cluster.cluster.name
    at_home = (
        workload
        for workload in cluster.workloads
        if has_no_standby_for_site_loss(blueprint, workload)
    )
    if any(
        vm.cluster == name and vm.is_added_by_design for vm in blueprint.added_controllers
    ) or any(map(gains_vms, at_home)):
        yield _manual_step_entry(cluster, "added-controller", "guests")
    if name != blueprint.clusters_at(cluster.site)[0].name:
        return
    is_running = cluster.cluster.has_replacement_hosts or is_in_operation(
        blueprint, cluster.cluster
    )
    for step in installation_steps(cluster.context, cluster.site):
        exists = is_running and step.exists
        yield PlanEntry(
            cluster,
            step.slot,
            title=step.title_with_settings if exists else step.title,
            text=step.text,
            key=step.key,
            exists=exists,
            is_installation=True,
        )


def _planned_change_steps_of_new_site(cluster: ClusterValues) -> Iterator[PlanEntry]:
    """Yield a new site's planned changes as early steps, but only for its first cluster."""
    blueprint = cluster.blueprint
    if cluster.cluster.name == blueprint.clusters_at(cluster.site)[0].name:
        changes = (
            change
            for change in blueprint.planned.values()
            if change.sites[0] == cluster.site and not is_made_in_operation(blueprint, change)
        )
        yield from change_steps(cluster, changes, is_running=False)


def _steps_for_data_exceeding_one_volume(
    cluster: ClusterValues, values: Values
) -> Iterator[PlanEntry]:
    """Yield a manual step if the largest VM, or all Hyper-V replicas together, exceed a volume."""
    volume_gb = cluster.largest_volume_gb_if_several(values["Volumes"])
    by_script = {workload.name for workload, _ in cluster.replication.copies}
    disks = [
        (vm.size.gb_on_host_volumes, vm.role is Role.REPLICA and vm.workload in by_script)
        for vm in cluster.blueprint.machines_on(cluster.cluster.name)
    ]
    for name, slot, needed_gb in (
        ("large-machine", "settle", max((size for size, _ in disks), default=0)),
        ("replica-volumes", "replica-server", sum(size for size, copied in disks if copied)),
    ):
        if volume_gb and needed_gb > volume_gb:
            needed = f"{math.ceil(needed_gb):,}"
            yield _manual_step_entry(cluster, name, slot, needed=needed, volume=f"{volume_gb:,}")


def _guest_cluster_steps(cluster: ClusterValues) -> Iterator[PlanEntry]:
    context = cluster.context
    attaching = [
        guest_cluster
        for guest_cluster in cluster.guest_clusters
        if guest_cluster.disks and guest_cluster.workload.direct_storage
    ]
    if disks := [
        context.text(f"handover.guest.disk.{use}", name=escape(guests.name))
        + (f": {gb:,} GB" if gb else "")
        for guests in attaching
        for use, gb in guests.disks.items()
    ]:
        yield _manual_step_entry(cluster, "guest-luns", "multipath", disks=f"\n\n{bullets(disks)}")
    for step, concerned in (("guest-disks", attaching), ("guest-cluster", cluster.guest_clusters)):
        if concerned:
            names = context.escape_and_join_names([guests.name for guests in concerned])
            yield _manual_step_entry(cluster, step, step, names=names)


def _guest_role_and_witness_steps(cluster: ClusterValues) -> Iterator[PlanEntry]:
    steps = group_by_key(
        (
            (
                "alternate-witness" if guest_cluster.alternate_site else guest_cluster.role_step(),
                guest_cluster.alternate_site,
            ),
            guest_cluster.name,
        )
        for guest_cluster in cluster.guest_clusters
    )
    for (step, site), workloads in steps.items():
        if step:
            names = cluster.context.escape_and_join_names(workloads)
            yield _manual_step_entry(cluster, step, "guest-cluster", names=names, site=escape(site))
    if replicated := [
        guest_cluster.name
        for guest_cluster in cluster.guest_clusters
        if guest_cluster.has_standalone_replica
    ]:
        names = cluster.context.escape_and_join_names(replicated)
        yield _manual_step_entry(cluster, "standalone-instance", "guest-cluster", names=names)


def _manual_step_entry(cluster: ClusterValues, name: str, slot: str, **values: str) -> PlanEntry:
    key = f"handover.manual.{name}"
    title, text = cluster.context.text(key), cluster.context.text(f"{key}.text", **values)
    return PlanEntry(cluster, slot, title=title, text=text, compared=name in _COMPARED, key=name)
