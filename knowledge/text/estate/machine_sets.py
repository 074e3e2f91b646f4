"""Names a set of machines in a sentence or a cell: exactly, and with a count if it is no list.

The names are those of ``systems.py``, put in as they were typed: whoever shows them escapes them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence

from facts.question_bank import by_id
from facts.tiers import QUESTION as TIER
from knowledge.estate.blueprint.model import Blueprint, Machine, Role, Workload
from knowledge.text.catalogue import phrase
from knowledge.text.estate.systems import kind_name, listed_machine, system_of
from knowledge.text.sentences import comma_list

_FEW, _SEVERAL, _MAX_EXCEPTIONS = 4, 12, 2


def vm_count(count: int, language: str) -> str:
    """A number of virtual machines with its unit."""
    key = "machine_sets.count.one" if count == 1 else "machine_sets.count"
    return phrase(key, language, count=f"{count:,}")


def own_machines(workload: Workload) -> Sequence[Machine]:
    """The members that the customer has or has asked for, without those that the design adds."""
    members = workload.machines_as(Role.MEMBER)
    return [vm for vm in members if not vm.new] or members[:1]


def tier_name(blueprint: Blueprint, workload: Workload) -> str:
    """The tier of a workload; empty if it has none."""
    return str(blueprint.entities[workload.name].answers.get(TIER, ""))


def machines_name(blueprint: Blueprint, workloads: Iterable[Workload], language: str) -> str:
    """A few systems by name; else what only these machines share; else their number."""
    chosen = {workload.name: workload for workload in workloads}
    own = [chosen[name] for name in sorted(chosen)]
    others = [other for name, other in blueprint.workloads.items() if name not in chosen]
    count = sum(len(own_machines(workload)) for workload in own)
    vms = vm_count(count, language)
    names = _names(blueprint, own, others)
    if names and len(names) <= (_FEW if others else _MAX_EXCEPTIONS):
        return comma_list(names, language)
    if not others:
        return phrase("machine_sets.all", language, vms=vms) if count > 1 else vms
    for key, name in _shared(blueprint, own, others, language):
        return phrase(f"machine_sets.{key}", language, name=name, vms=vms)
    if 0 < len(exceptions := _names(blueprint, others, own)) <= _MAX_EXCEPTIONS:
        name = comma_list(exceptions, language)
        return phrase("machine_sets.except", language, name=name, vms=vms)
    if names and len(names) <= _SEVERAL:
        return comma_list(names, language)
    tiers = {tier_name(blueprint, workload) for workload in own}
    if len(tiers) == 1 and (tier := tiers.pop()):
        return phrase("machine_sets.in-tier", language, name=tier, vms=vms)
    return vms


def systems_text(systems: Iterable[str], language: str) -> str:
    """The systems of some machines, each once, with its number of machines if that is not one."""
    counts = Counter(systems)
    return comma_list(
        (
            phrase("documents.join.of", language, what=name, who=count) if count > 1 else name
            for name, count in counts.items()
        ),
        language,
    )


def releases_text(systems: Iterable[str], language: str) -> str:
    """Releases of Windows Server, as the question bank writes them, from the first to the last."""
    words = by_id("workload")["guest_system"].words
    present = set(systems)
    names = [text[language] for system, text in words.items() if system in present]
    if len(names) < 2:
        return "".join(names)
    last = [system for system in words if system in present][-1]
    return phrase("machine_sets.range", language, first=names[0], last=last.replace("R2", " R2"))


def _names(
    blueprint: Blueprint, workloads: Sequence[Workload], others: Sequence[Workload]
) -> list[str]:
    """The shortest names that mean only these machines; none if too many have no system."""
    pairs = [(workload, vm) for workload in workloads for vm in own_machines(workload)]
    systems = [system_of(blueprint, workload, vm) for workload, vm in pairs]
    if systems.count("") > _FEW:
        return []
    rest = [(other, vm) for other in others for vm in own_machines(other)]
    taken = {system_of(blueprint, other, vm) for other, vm in rest}
    taken |= {own.purpose for other, vm in rest if (own := listed_machine(blueprint, other, vm))}
    names = []
    for (workload, vm), system in zip(pairs, systems, strict=True):
        listed = listed_machine(blueprint, workload, vm)
        forms = (system, listed.purpose if listed else "")
        name = next((form for form in forms if form and form not in taken), "")
        names.append(name or vm.name or workload.name)
    return list(dict.fromkeys(names))


def _shared(
    blueprint: Blueprint, own: Sequence[Workload], others: Sequence[Workload], language: str
) -> Iterator[tuple[str, str]]:
    """What these workloads have and no other has, as the key of its wording and its name."""

    def only_theirs(attribute: Callable[[Workload], str]) -> list[str]:
        values = dict.fromkeys(map(attribute, own))
        exclusive = "" not in values and values.keys().isdisjoint(map(attribute, others))
        return list(values) if exclusive else []

    if tiers := only_theirs(lambda workload: tier_name(blueprint, workload)):
        between = phrase("machine_sets.between-tiers", language)
        ranked = sorted(tiers, key=lambda tier: _urgency(blueprint, own, tier))
        yield "tiers" if tiers[1:] else "tier", between.join(ranked)
    if len(only_theirs(lambda workload: workload.product)) == 1 and own[0].product != "other":
        yield "product", kind_name(own, language)
    if 0 < len(sites := only_theirs(lambda workload: workload.site)) <= _FEW:
        yield "site", comma_list(sites, language)
    homes = {vm.cluster for workload in own for vm in own_machines(workload)}
    if len(homes) == 1 and not any(
        vm.cluster in homes for other in others for vm in own_machines(other)
    ):
        yield "cluster", blueprint.clusters[homes.pop()].label
    systems = only_theirs(lambda workload: workload.guest_system)
    releases = [word for word in by_id("workload")["guest_system"].words if word[:1].isdigit()]
    if systems == ["linux"]:
        yield "system", releases_text(systems, language)
    elif systems and set(systems) <= set(releases):
        places = [releases.index(system) for system in systems]
        between_them = releases[min(places) : max(places) + 1]
        if not any(other.guest_system in between_them for other in others):
            yield "system", releases_text(systems, language)


def _urgency(blueprint: Blueprint, workloads: Sequence[Workload], tier: str) -> tuple[float, str]:
    limits = (
        requirement.rto
        for workload in workloads
        if tier_name(blueprint, workload) == tier
        for requirement in workload.requirements
    )
    return min((limit for limit in limits if limit is not None), default=float("inf")), tier
