"""Makes a design count on the replicas that a newer inventory shows, and on no others.

At a site in operation, the answers on Hyper-V Replica are assessed as facts. So the inventory
corrects them, whoever gave them. Targets, plans and other methods of replication stay.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from facts.answers import BLANKS, described_job
from facts.dependencies import QUESTION as DEPENDS_ON
from facts.dependencies import join_depends_on_names, resolve_dependencies
from facts.design import Design, Entity, same_name
from facts.existing import is_existing_site
from facts.inventory.changes import InventoryChange
from facts.inventory.coverage import Coverage
from facts.inventory.lookalikes import with_pairs_marked_again
from facts.inventory.matching import match_listed_machines_to_design, site_name_of_workload
from facts.inventory.model import Inventory, ListedMachine
from facts.inventory.replicas import (
    HYPER_V_REPLICA,
    INTERVAL,
    INTERVALS,
    METHOD,
    NO_REPLICA,
    TARGET,
    Replica,
    common_replica,
    listed_interval,
    listed_replica,
    replica_answers,
)
from facts.inventory.site_matching import machines_with_sites
from facts.inventory.workload_names import name_for_split_machines
from facts.inventory.workload_updates import with_machines_replaced
from facts.pairs import SHARES_LOAD
from facts.products import CONTROLLER
from facts.question_bank import UNKNOWN, Value
from facts.sections.machines import Machine
from facts.tiers import SURVIVE_SITE

_Answers = Mapping[str, Value]
_NOTHING = "nothing"
_OPEN = (None, "none", UNKNOWN, *BLANKS)
_SECONDS = {word: seconds for seconds, word in INTERVALS.items()}


class _Evidence:
    """What the files show of the replicas of a design's machines."""

    def __init__(
        self, design: Design, inventory: Inventory, sites: Mapping[str, str], coverage: Coverage
    ) -> None:
        self._sites = sites
        self._kept_at: dict[str, set[str]] = {
            site.name: set()
            for site in design.sites
            if site.name in coverage.hosts and coverage.has_whole_export_of(site)
        }
        for vm in (*inventory.excluded, *inventory.machines):
            if vm.replication_mode.endswith("replica") and sites.get(vm.site) in self._kept_at:
                self._kept_at[sites[vm.site]].add(same_name(vm.name))
        known = {same_name(vm.name) for vm, _ in machines_with_sites(design)}
        self._with_strangers = {site for site, names in self._kept_at.items() if names - known}

    def replica_of(
        self, machine: Machine, listed: ListedMachine | None, home: str, counted: Replica
    ) -> Replica:
        """Return a machine's replica; that is ``counted`` unless the files show otherwise."""
        if listed and listed.replication_mode == "none":
            return NO_REPLICA
        if listed and listed.replica_site is not None:
            replica = listed_replica(listed, self._sites)
            is_at_home = self._sites.get(listed.site) == home
            return (
                replica._replace(seconds=replica.seconds or counted.seconds)
                if is_at_home
                else counted
            )
        if counted.site != home and self._is_missing_at(counted.site, machine, listed):
            return NO_REPLICA
        if listed and listed.replicating and counted.site:
            return Replica(counted.site, listed_interval(listed) or counted.seconds)
        return counted

    def _is_missing_at(self, site: str, machine: Machine, listed: ListedMachine | None) -> bool:
        """Without the original's id, a replica under an unknown name may be that of the machine."""
        if site not in self._kept_at or same_name(machine.name) in self._kept_at[site]:
            return False
        return bool(listed and listed.on_hyper_v and listed.id) or site not in self._with_strangers


def with_replicas_updated(
    design: Design,
    inventory: Inventory,
    sites: Mapping[str, str],
    coverage: Coverage,
    changes: list[InventoryChange],
) -> Design:
    """Return the design with the replicas of the inventory, and add what differs to ``changes``.

    Independent machines whose replicas now differ are split into workloads with the same settings.
    """
    evidence = _Evidence(design, inventory, sites, coverage)
    matches, _ = match_listed_machines_to_design(design.workloads, inventory.machines, sites)
    running = {site.name for site in design.sites if is_existing_site(site.answers)}
    taken = {same_name(workload.name) for workload in design.workloads}
    controller_sites = set(map(site_name_of_workload, filter(_is_controller, design.workloads)))
    added = {change.name for change in changes if change.kind == "added"}
    found: list[InventoryChange] = []
    parts = {}
    for index, workload in enumerate(design.workloads):
        home, parts[workload.name] = site_name_of_workload(workload), [workload]
        if home not in running or not workload.machines:
            continue
        counted = _counted_replica(design, workload, running)
        replicas = [
            evidence.replica_of(vm, matches.get((index, position)), home, counted or NO_REPLICA)
            for position, vm in enumerate(workload.machines)
        ]
        if counted is None:
            found += _conflicts_with_other_replication(workload, common_replica(replicas))
        else:
            # controllers replicate among themselves, so that "no replication" would be false
            has_peer = _is_controller(workload) and controller_sites - {home}
            without: _Answers = {METHOD: "none", TARGET: "none"} if has_peer else {METHOD: _NOTHING}
            parts[workload.name] = [
                *_parts_by_replica(workload, replicas, counted, without, taken, found)
            ]
        found += filter(None, map(_override_without_replica, parts[workload.name]))
    # a new machine had no replica to lose, whatever workload it has joined
    changes += (it for it in found if not (it.kind.startswith("replica-") and it.name in added))
    return replace(design, workloads=tuple(_with_dependencies_on_all_parts(design, parts)))


def _counted_replica(design: Design, workload: Entity, running: set[str]) -> Replica | None:
    """Return the replica that the assessment counts on, stated or presumed.

    Return None if the workload has another method, or wants a replica at a site yet to be built.
    """
    answers, home = workload.answers, site_name_of_workload(workload)
    method, target = answers.get(METHOD), answers.get(TARGET)
    site = home if target in _OPEN else str(target)
    if method == _NOTHING:
        return NO_REPLICA
    if method not in (*_OPEN, HYPER_V_REPLICA) or described_job(design, workload):
        return None
    if site not in running:
        return None
    is_presumed = site != home and _is_standalone(workload)
    if method == HYPER_V_REPLICA or is_presumed:
        return Replica(site, _SECONDS.get(str(answers.get(INTERVAL)), 0))
    return NO_REPLICA


def _is_controller(workload: Entity) -> bool:
    return workload.answers.get("product") == CONTROLLER


def _is_standalone(workload: Entity) -> bool:
    """Return whether the machines of a workload have no means of their own to take over."""
    answers = workload.answers
    return (
        answers.get("deployment") in (*_OPEN, "standalone")
        and not _is_controller(workload)
        and answers.get("wishes.guest_layer") in (*_OPEN, _NOTHING)
    )


def _conflicts_with_other_replication(
    workload: Entity, replica: Replica
) -> Iterator[InventoryChange]:
    stated = replica_answers(replica, site_name_of_workload(workload))
    for key in (METHOD, TARGET):
        if key in stated and stated[key] != (given := workload.answers.get(key)):
            yield InventoryChange("differs", key, workload.name, ((key, given, stated[key]),))


def _override_without_replica(workload: Entity) -> InventoryChange | None:
    is_forced = any(override.option == HYPER_V_REPLICA for override in workload.overrides)
    is_lost = workload.answers.get(METHOD) == _NOTHING
    return InventoryChange("overridden", workload.name) if is_forced and is_lost else None


def _parts_by_replica(
    workload: Entity,
    replicas: Sequence[Replica],
    counted: Replica,
    without: _Answers,
    taken: set[str],
    changes: list[InventoryChange],
) -> Iterator[Entity]:
    """Yield the workload with its new replica, and then the workloads that are split from it.

    ``without`` are the answers of a part that has lost its replica.
    """
    is_divisible = _is_standalone(workload) and workload.answers.get(SHARES_LOAD) != "yes"
    common = common_replica(replicas)
    groups: defaultdict[Replica, list[tuple[Machine, Replica]]] = defaultdict(list)
    for machine, replica in zip(workload.machines, replicas, strict=True):
        groups[replica if is_divisible else common].append((machine, replica))
    ranked = sorted(groups, key=lambda replica: (replica != counted, -len(groups[replica])))
    for replica in ranked:
        part, machines = workload, [machine for machine, _ in groups[replica]]
        if len(groups) > 1:
            part = with_machines_replaced(workload, with_pairs_marked_again(workload, machines))
        if replica != ranked[0]:
            name = name_for_split_machines(machines, taken)
            part = replace(part, former_name="").named_by_advisor(name)
            changes.append(InventoryChange("split", name, workload.name))
        if replica != counted:
            changes += (
                _replica_change(machine, part, counted, own)
                for machine, own in groups[replica]
                if own != counted
            )
            part = _with_replica(part, replica, without, changes)
        yield part


def _replica_change(
    machine: Machine, workload: Entity, old: Replica, new: Replica
) -> InventoryChange:
    if new == NO_REPLICA:
        return InventoryChange("replica-lost", machine.name, workload.name)
    kind = "replica-changed" if old.site else "replica-new"
    values = (
        ("replica_site", old.site, new.site),
        ("replica_seconds", old.seconds or None, new.seconds or None),
    )
    differing = tuple(value for value in values if value[1] != value[2])
    return InventoryChange(kind, machine.name, workload.name, differing)


def _with_replica(
    workload: Entity, replica: Replica, without: _Answers, changes: list[InventoryChange]
) -> Entity:
    """Return the workload with the answers that describe a replica, or the lack of one.

    A lost replica is stated, because an open answer would be presumed again. Its site and the need
    to survive a disaster stay, so that the assessment reports the gap and offers to close it.
    """
    answers, home = workload.answers, site_name_of_workload(workload)
    stated = replica_answers(replica, home) or dict(without)
    if SURVIVE_SITE in answers:
        stated.pop(SURVIVE_SITE, None)
    if replica == NO_REPLICA and INTERVAL in answers:
        stated[INTERVAL] = "none"  # clearing it would end a planned interval as if it were done
    if replica.site == home and TARGET in answers:
        stated[TARGET] = "none"
    changes += (
        InventoryChange("followed", key, workload.name, ((key, answers.get(key), value),))
        for key, value in stated.items()
        if answers.get(key) != value
    )
    return replace(workload, answers={**answers, **stated})


def _with_dependencies_on_all_parts(
    design: Design, parts: Mapping[str, Sequence[Entity]]
) -> Iterator[Entity]:
    """Yield the parts of each workload. What needed a workload needs all of its parts."""
    providers = resolve_dependencies(design.workloads).providers
    for name, own in parts.items():
        needed = [part.name for provider in providers.get(name, ()) for part in parts[provider]]
        if len(needed) > len(providers.get(name, ())):
            answer = {DEPENDS_ON: join_depends_on_names(needed)}
            yield from (replace(part, answers={**part.answers, **answer}) for part in own)
        else:
            yield from own
