"""Finds where the machines of a newer inventory belong in an existing design."""

from __future__ import annotations

from collections import Counter, defaultdict, deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from facts import tiers
from facts.design import Design, Entity, same_name
from facts.inventory.cells.products import CONTROLLER
from facts.inventory.lookalikes import name_without_series_number
from facts.inventory.model import ListedMachine
from facts.inventory.workloads import OTHER, mandatory_grouping_key
from facts.question_bank import UNKNOWN, Value
from facts.sections.machines import Machine

_Traits = tuple[object, ...]
Slot = tuple[int, int]
"""Positions of a workload in the design and of a machine in that workload."""


def site_name_of_workload(workload: Entity) -> str:
    """Return the name of a workload's site; empty if none is given."""
    return str(workload.answers.get("site", ""))


def match_listed_machines_to_design(
    workloads: Sequence[Entity],
    listed: Sequence[ListedMachine],
    sites: Mapping[str, str] | None = None,
) -> tuple[dict[Slot, ListedMachine], list[ListedMachine]]:
    """Return the listed machine for each matched machine of the design, and the new machines.

    Machines are matched by name. Those with the same name are first told apart by site, cluster and
    size. ``sites`` has the design's site for each site of the inventory, if that is known yet.
    """
    sites = sites or {}
    known = {
        (index, place): _matching_keys_strictest_first(machine, site_name_of_workload(workload))
        for index, workload in enumerate(workloads)
        for place, machine in enumerate(workload.machines)
    }
    waiting = {
        index: _matching_keys_strictest_first(vm.as_design_machine, sites.get(vm.site, vm.site))
        for index, vm in enumerate(listed)
    }
    matches = {}
    for level in range(len(next(iter(known.values()), ()))):
        slots: defaultdict[object, deque[Slot]] = defaultdict(deque)
        for slot, keys in known.items():
            slots[keys[level]].append(slot)
        for index, keys in [*waiting.items()]:
            if candidates := slots.get(keys[level]):
                slot = candidates.popleft()
                matches[slot] = listed[index]
                del known[slot], waiting[index]
    return matches, [listed[index] for index in waiting]


def _matching_keys_strictest_first(machine: Machine, site: str) -> tuple[object, ...]:
    machine = replace(machine, pair="") if machine.pair else machine  # no list states it
    name, site, cluster = same_name(machine.name), same_name(site), machine.cluster
    return (site, machine), (name, site, cluster), (name, site), machine, (name, cluster), name


class _Targets(NamedTuple):
    """The tier of a workload, and the recovery targets in which it departs from that tier."""

    tier: str
    own: frozenset[tuple[str, Value]] = frozenset()


def _targets_of(workload: Entity) -> _Targets:
    tier = str(workload.answers.get(tiers.QUESTION, ""))
    stated = workload.stated.items()
    return _Targets(tier, frozenset(item for item in stated if item[0] in tiers.OBJECTIVES))


class _UsualTargets:
    """Finds the targets that most machines like a new one have."""

    def __init__(
        self, design: Design, sites: Mapping[str, str], matches: Mapping[Slot, ListedMachine]
    ) -> None:
        self._sites = sites
        self._ranks = {tier.name: rank for rank, tier in enumerate(design.tiers)}
        self._votes: defaultdict[_Traits, Counter[_Targets]] = defaultdict(Counter)
        for index, workload in enumerate(design.workloads):
            targets = _targets_of(workload)
            self._votes[()][targets] += len(workload.machines) or 1
            for place in range(len(workload.machines)):
                if machine := matches.get((index, place)):
                    for traits, _ in self._likenesses(machine):
                        self._votes[traits][targets] += 1

    def _likenesses(self, vm: ListedMachine) -> Iterator[tuple[_Traits, int]]:
        """Yield what makes machines alike, the closest first, with the votes that it takes.

        A single machine that only runs the same product may well be an exception.
        """
        place = (self._sites[vm.site], vm.for_test, vm.tier)
        if vm.group:
            yield (*place, "system and product", vm.group, vm.product), 1
            yield (*place, "system", vm.group), 1
        yield (*place, "series", name_without_series_number(vm.name)), 1
        if vm.product:
            yield (*place, "product", vm.product), 2
        yield place, 2

    def targets_for(self, machine: ListedMachine) -> _Targets:
        """Return the commonest targets; in a tie those of most machines, then the highest tier."""
        everywhere = self._votes[()]
        for traits, least in (*self._likenesses(machine), ((), 1)):
            votes = self._votes[traits]
            if max(votes.values(), default=0) >= least:
                return max(
                    votes,
                    key=lambda each: (
                        votes[each],
                        everywhere[each],
                        not each.own,
                        -self._ranks.get(each.tier, len(self._ranks)),
                    ),
                )
        return _Targets("")


def assign_new_machines_to_workloads(
    design: Design,
    added: Sequence[ListedMachine],
    sites: Mapping[str, str],
    matches: Mapping[Slot, ListedMachine],
) -> tuple[dict[int, list[ListedMachine]], list[ListedMachine]]:
    """Return the new machines by the index of the workload they join, and those that fit none.

    The latter get the tier that most machines like them have, unless the list gives them one.
    """
    homes = _workload_indexes_by_joining_traits(design)
    usual = _UsualTargets(design, sites, matches)
    structures: defaultdict[int, set[tuple[str, ...]]] = defaultdict(set)
    for (index, _), machine in matches.items():
        structures[index].add(mandatory_grouping_key(machine)[2:])
        if machine.group:
            homes[*mandatory_grouping_key(machine), machine.guest_system][index] = None
    joining: dict[int, list[ListedMachine]] = {}
    remaining: list[ListedMachine] = []
    positions = {workload.name: index for index, workload in enumerate(design.workloads)}
    former = {
        same_name(omitted.machine.name): positions[omitted.workload]
        for omitted in design.left_out
        if omitted.workload in positions
    }
    for machine in added:
        site = sites[machine.site]
        keys: list[_Traits] = [(same_name(machine.name),), (site, machine.product)]
        for cluster in (machine.cluster, ""):
            kind = (site, cluster, machine.as_design_machine.power, machine.guest_system or UNKNOWN)
            keys.append((*kind, "series", name_without_series_number(machine.name)))
            keys.append((*kind, "product", machine.product or OTHER))
        keys.append((*mandatory_grouping_key(machine), machine.guest_system))
        # it joins no other system of the customer's, and no machines that are protected otherwise
        structure = mandatory_grouping_key(machine)[2:]
        indices = (index for key in keys for index in homes.get(key, ()))
        targets = usual.targets_for(machine)
        candidates = (index for index in indices if structure in structures.get(index, {structure}))
        fitting = (
            index
            for index in candidates
            if _does_product_agree_with_workload(machine, design.workloads[index])
            and _may_join(machine, design.workloads[index], targets)
        )
        home = former.get(same_name(machine.name), next(fitting, None))
        if home is None:
            remaining.append(replace(machine, tier=machine.tier or targets.tier))
        else:
            joining.setdefault(home, []).append(machine)
    return joining, remaining


def _may_join(machine: ListedMachine, workload: Entity, targets: _Targets) -> bool:
    """Return whether a workload is no exception, or is the only place for a machine."""
    is_only_place = machine.product == CONTROLLER or machine.guest_cluster or not workload.machines
    return bool(is_only_place) or _targets_of(workload) == targets


def _workload_indexes_by_joining_traits(design: Design) -> defaultdict[_Traits, dict[int, None]]:
    """Index the workloads by the traits with which a new machine may join them."""
    homes: defaultdict[_Traits, dict[int, None]] = defaultdict(dict)
    for index, workload in enumerate(design.workloads):
        site, answers = site_name_of_workload(workload), workload.answers
        product = answers.get("product")
        if not workload.machines:
            homes[(same_name(workload.name),)][index] = None
        elif product == CONTROLLER:
            homes[site, product][index] = None
        series = {name_without_series_number(machine.name) for machine in workload.machines}
        for vm in workload.machines:
            system = vm.guest_system or answers.get("guest_system")
            kind = (site, vm.cluster, vm.power, system)
            homes[*kind, "series", name_without_series_number(vm.name)][index] = None
            if len(series) > 1:
                homes[*kind, "product", product][index] = None
    return homes


def _does_product_agree_with_workload(machine: ListedMachine, workload: Entity) -> bool:
    """Return whether a machine's stated product, release and edition agree with a workload's.

    A product that was guessed from the name does not count. A workload without machines accepts any
    machine.
    """
    stated = {
        "product": "" if machine.guessed else machine.product,
        "product_release": machine.product_release,
        "sql_edition": machine.sql_edition,
    }
    agrees = all(workload.answers.get(key) == value for key, value in stated.items() if value)
    return agrees or not workload.machines
