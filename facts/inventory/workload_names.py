"""Names proposed workloads, using the customer's own names where the list has them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence

from facts.design import same_name
from facts.generated_names import UNNAMED
from facts.inventory.lookalikes import name_without_series_number
from facts.inventory.workloads import OTHER, ProposedWorkload
from facts.question_bank import by_id
from facts.scalars import MAX_NAME_LENGTH
from facts.sections.machines import Machine

_MAX_NAMED, _MAX_JOINED_NAMES = 2, 40
_OFF = {"en": "switched off", "ja": "停止中"}


def unique_workload_names(
    proposals: Sequence[ProposedWorkload],
    sites: Mapping[str, str],
    existing: Iterable[str],
    language: str,
) -> list[str]:
    """Return a name for each proposal that no other proposal and no ``existing`` workload has."""
    machines = [machine for proposal in proposals for machine in proposal.machines]
    places = {(sites[vm.site], vm.cluster) for vm in machines}
    varying = [
        field
        for field in ("environment", "importance")
        if len({getattr(machine, field) for machine in machines}) > 1
    ]
    if len(places) > len({site for site, _ in places}):
        varying.append("cluster")
    several_sites = len({*sites.values()}) > 1
    group_names, taken = (
        _names_from_customer_groups(proposals, sites, language),
        {*map(same_name, existing)},
    )
    names = []
    for index, proposal in enumerate(proposals):
        details = (
            *map(proposal.value_shared_by_all_machines, varying),
            sites[proposal.site] if several_sites else "",
        )
        names.append(
            _reserve_unique_name(
                group_names.get(index)
                or _name_from_machines_or_product(proposal, details, language),
                taken,
            )
        )
    return names


def name_for_split_machines(machines: Sequence[Machine], taken: set[str]) -> str:
    """Return a free name for machines that leave their workload, and add it to ``taken``."""
    first, *others = (machine.name for machine in machines)
    name = f"{first} (+{len(others)})" if len(others) > 1 else " + ".join((first, *others))
    return _reserve_unique_name(name[:MAX_NAME_LENGTH].strip(), taken)


def _names_from_customer_groups(
    proposals: Sequence[ProposedWorkload], sites: Mapping[str, str], language: str
) -> dict[int, str]:
    """Return a name for each proposal whose machines share a group, by the proposal's index.

    Each name gets just enough detail to tell the workloads of one group apart.
    """
    products = by_id("workload")["product"].words
    groups = {
        index: group
        for index, proposal in enumerate(proposals)
        if (group := proposal.value_shared_by_all_machines("group"))
    }
    facets = {
        index: (
            products[proposal.product][language] if proposal.product not in ("", OTHER) else "",
            *map(proposal.value_shared_by_all_machines, ("environment", "importance")),
            sites[proposal.site],
            _common_guest_system_label(proposal, language),
            _label_if_all_switched_off(proposal, language),
            *map(proposal.value_shared_by_all_machines, ("product_release", "cluster")),
            proposal.machines[0].name,
        )
        for index, proposal in enumerate(proposals)
        if index in groups
    }
    details: dict[int, tuple[str, ...]] = dict.fromkeys(groups, ())
    for position in range(len(next(iter(facets.values()), ()))):
        values: dict[object, set[str]] = {}
        for index, group in groups.items():
            values.setdefault((group, details[index]), set()).add(facets[index][position])
        for index, group in groups.items():
            if len(values[group, details[index]]) > 1:
                details[index] += (facets[index][position],)
    return {
        index: _title_with_details_in_brackets(group, details[index], language)
        for index, group in groups.items()
    }


def _name_from_machines_or_product(
    proposal: ProposedWorkload, places: Sequence[str], language: str
) -> str:
    """Return a name made of the machines' names if they are few or a numbered series.

    Otherwise the name says what the machines have in common.
    """
    names = sorted(
        (machine.name for machine in proposal.machines), key=lambda name: (len(name), name)
    )
    if len(names) <= _MAX_NAMED:
        return " + ".join(names)
    if _is_consecutively_numbered_series(names):
        return f"{names[0]} … {names[-1]}"
    if len(joined := " + ".join(names)) <= _MAX_JOINED_NAMES:
        return joined
    bank = by_id("workload")
    product = bank["product"].words.get(proposal.product, UNNAMED)[language]
    title = (
        product,
        proposal.value_shared_by_all_machines("product_release"),
        proposal.value_shared_by_all_machines("sql_edition").title(),
    )
    details = (
        _common_guest_system_label(proposal, language),
        *places,
        _label_if_all_switched_off(proposal, language),
    )
    return _title_with_details_in_brackets(" ".join(filter(None, title)), details, language)


def _common_guest_system_label(proposal: ProposedWorkload, language: str) -> str:
    words = by_id("workload")["guest_system"].words
    return words.get(proposal.value_shared_by_all_machines("guest_system"), {}).get(language, "")


def _label_if_all_switched_off(proposal: ProposedWorkload, language: str) -> str:
    return _OFF[language] if all(machine.on is False for machine in proposal.machines) else ""


def _title_with_details_in_brackets(title: str, details: Iterable[str], language: str) -> str:
    text = {"en": ", ", "ja": "、"}[language].join(filter(None, details))
    return f"{title} ({text})" if text else title


def _is_consecutively_numbered_series(names: Sequence[str]) -> bool:
    numbers = {int(digits) for name in names for digits in re.findall("[0-9]+", name)[-1:]}
    unbroken = len(numbers) == len(names) and max(numbers) - min(numbers) < len(names)
    return unbroken and len({*map(name_without_series_number, names)}) == 1


def _reserve_unique_name(name: str, taken: set[str]) -> str:
    """Return the name, numbered if another workload has it, and add the result to ``taken``."""
    number, candidate = 1, name[:MAX_NAME_LENGTH]
    while same_name(candidate) in taken:
        number += 1
        candidate = f"{name[: MAX_NAME_LENGTH - 7]} ({number})"
    taken.add(same_name(candidate))
    return candidate
