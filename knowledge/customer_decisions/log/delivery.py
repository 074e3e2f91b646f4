"""The figures that equipment has once it is delivered.

We size what is still to be bought, but assess what exists only by its specified figures. Finished
work therefore has to enter what was ordered, or its result would become unknown.
"""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction
from math import ceil

from facts.files.disk_space import decimal_terabytes_to_whole_gb
from facts.planned.values import is_known_value
from facts.question_bank import Value
from facts.sections.chosen_answers import ChosenAnswer
from facts.sections.prices import Kind
from facts.versions.recorded_choices import Owner, differing_answers, owners_by_address
from knowledge.advice import Advice
from knowledge.briefing.briefing import briefing_of
from knowledge.decisions import DECISIONS
from knowledge.estate.assessment.condition_kinds import ConditionKind
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.ordering.hardware import usable_space_to_order
from knowledge.estate.assessment.ordering.item import Item
from knowledge.estate.blueprint import backup as keys
from knowledge.estate.blueprint.model import Blueprint
from knowledge.estate.planning.build import blueprint_of
from knowledge.estate.planning.offsite import BANDWIDTH
from knowledge.fixes.candidates.second_paths import plan_point
from knowledge.reasoning.explain.shared_ports import OWN, shared_port_groups
from knowledge.search.proposals.decided.holding import proposals_of
from knowledge.search.proposals.variants import stated_design
from knowledge.tables.storage_space import TB

_Figure = tuple[Owner, str, Value | None]
_ON_WHAT_IS_BUILT = (
    ConditionKind.SERVERS,
    ConditionKind.STORAGE,
    ConditionKind.NETWORKS,
    ConditionKind.WITNESS,
    ConditionKind.REPLICATION,
    ConditionKind.STANDBY,
)


def figures_delivered(ordered: Advice, delivered: Advice) -> Iterator[ChosenAnswer]:
    """Yield the figures of what has left the order between two states, unless they are entered."""
    still_ordered = {_identity(item) for item in assessment_of(delivered).order_items}
    figures = [*_ended_proposals(ordered, delivered), *_facts_built(ordered, delivered)]
    for item in assessment_of(ordered).order_items:
        if _identity(item) not in still_ordered:
            figures += _figures_of_item(ordered, item)
    owners = owners_by_address(stated_design(delivered))
    for address, question, value in dict.fromkeys(figures):
        entered = owners[address].answers.get(question) if address in owners else None
        if value and not is_known_value(entered):
            yield from differing_answers(address, {question: entered}, {question: value})


def networks_replaced(ordered: Advice, delivered: Advice) -> Iterator[ChosenAnswer]:
    """Yield the new description of the networks that finished work has moved or removed.

    The old one would pass for a wish that was not followed.
    """
    layouts: dict[str, dict[str, Value | None]] = {}
    for wish in blueprint_of(delivered).unfollowed:
        asked = DECISIONS[wish.decision]
        if wish.is_about_networks and wish not in blueprint_of(ordered).unfollowed:
            layout = layouts.setdefault(wish.name, {})
            layout[asked.wish] = "nothing" if asked.family == "network" else None
    for site, layout in layouts.items():
        # These plans keep the agreed layout. Stating its pattern would also confirm its redundancy.
        for group in shared_port_groups(ordered, site):
            layout.update((plan_point(site, kind).question, "nothing") for kind in group.kinds)
            if group.switch == "no-switch":
                layout[plan_point(site, group.kinds[0]).question] = OWN
        entered = stated_design(delivered).site(site).answers
        yield from differing_answers(
            ("site", (site,)), {key: entered.get(key) for key in layout}, layout
        )


def _facts_built(ordered: Advice, delivered: Advice) -> Iterator[_Figure]:
    """Yield what we presume only since it was built to our design. Nobody has to confirm that."""
    earlier = {(address, question) for address, question, _ in _presumed_facts(ordered)}
    return (fact for fact in _presumed_facts(delivered) if fact[:2] not in earlier)


def _presumed_facts(advice: Advice) -> Iterator[_Figure]:
    for condition in briefing_of(advice).conditions:
        for fact in condition.presumed if condition.kind in _ON_WHAT_IS_BUILT else ():
            yield (fact.key.entity, (fact.key.name,)), fact.key.question, fact.value


def _identity(item: Item) -> tuple[str, Kind, object]:
    return item.site, item.kind, dict(item.details).get("to")


def _ended_proposals(ordered: Advice, delivered: Advice) -> Iterator[_Figure]:
    """Yield what we propose only for new systems, such as the encryption of their replication."""
    for address in owners_by_address(ordered.design):
        kept = proposals_of(delivered.design, address)
        for question, value in proposals_of(ordered.design, address).items():
            if question not in kept:
                yield address, question, value


def _figures_of_item(advice: Advice, item: Item) -> Iterator[_Figure]:
    blueprint, site = blueprint_of(advice), ("site", (item.site,))
    clusters = blueprint.clusters_at(item.site)
    match item.kind:
        case Kind.LINE if (target := dict(item.details).get("to")) in blueprint.sites:
            yield ("link", tuple(sorted((item.site, str(target))))), "replica_mbps", item.count
        case Kind.LINE:
            yield site, BANDWIDTH, item.count
        case Kind.HOST_CAPACITY | Kind.ARRAY_CAPACITY if _is_all_space_for_vms(blueprint, item):
            # The count of the item may include mirrored copies, and the disks of guests.
            capacities = assessment_of(advice).capacities
            spaces = (
                usable_space_to_order(blueprint, one, capacities[one.name]) for one in clusters
            )
            terabytes = Fraction(ceil(sum(space.size for space in spaces) / TB))
            yield site, "volume_gb", decimal_terabytes_to_whole_gb(terabytes)
        case Kind.WINDOWS_LICENCE if {each.host.edition for each in clusters} == {item.of}:
            yield site, "host_edition", item.of
        case Kind.WITNESS if "for-hosts" in dict(item.details):
            kinds = {each.witness.kind for each in clusters if each.witness}
            yield site, "wishes.witness", kinds.pop() if len(kinds) == 1 else None
        case Kind.BACKUP_STORE:
            yield from _figures_of_backup(advice, item.site)


def _is_all_space_for_vms(blueprint: Blueprint, item: Item) -> bool:
    """The disks of an added host say nothing of the others, and a pool is sized by its drives."""
    is_added = "storage" in blueprint.terms.for_site(item.site).owned
    return not (is_added or item.of == "s2d" or item.at_least or "for-guests" in dict(item.details))


def _figures_of_backup(advice: Advice, site: str) -> Iterator[_Figure]:
    backup = blueprint_of(advice).sites[site].backup
    kept_s = max([backup.kept_s or 0, *backup.kept_longer_s.values()])  # a site has one retention
    values: dict[str, Value | None] = {
        keys.INTERVAL: (backup.interval_s or 0) // keys.HOUR_S,
        keys.RETENTION: kept_s // keys.DAY_S,
        keys.RESTORE_RATE: backup.restore_mb_s,
        keys.ISOLATED: "yes" if backup.is_isolated else None,
    }
    yield from ((("site", (site,)), key, values[key]) for key in values if key in backup.proposed)
    for name, logs in backup.logs.items():
        if logs.is_proposed and logs.interval_s:
            yield ("workload", (name,)), keys.LOG_INTERVAL, logs.interval_s // keys.MINUTE_S
