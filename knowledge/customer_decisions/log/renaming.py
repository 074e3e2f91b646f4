"""Finds the new id of each reply after sites or workloads were renamed; ids depend on names.

An id is a checksum of facts that include names, so renaming "Main" to "Tokyo" would detach what the
customer has decided there. The decisions of both designs are paired by topic and facts, with the
old names translated.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from facts.sections.covered_rows import CoveredRow
from facts.sections.decision_log import LogEntry
from facts.sections.own_words import AUTHOR_TOPIC, METHOD_TOPIC, CustomerInput, Reply, topic_of_id
from facts.versions.recorded_choices import reply_with_renamed_answers
from knowledge.advice import Advice
from knowledge.customer_decisions.asking.decisions import (
    customer_decisions_for,
    decisions_besides_misses,
)
from knowledge.customer_decisions.log.method_reasons import (
    method_choices_with_architect_reason,
    method_reply_id,
)
from knowledge.customer_decisions.log.raised import decisions_on_single_points
from knowledge.customer_decisions.log.warned import decisions_on_warnings
from knowledge.fixes.model import CustomerDecision
from knowledge.search.comparison.names import Names


def own_words_under_later_ids(before: Advice, after: Advice) -> CustomerInput:
    """Return the own words of the earlier design, with the ids and names of the later one."""
    words = before.design.own_words
    if not (words.replies or words.log):
        return words
    if not (names := Names(before.design, after.design)).renamed:
        return words
    words, new_ids = own_words_with_new_names(words, names), _new_reply_ids(before, after, names)
    # An id that another row has keeps its owner, or two rows would share one reply.
    used = {*words.replies, *(entry.id for entry in words.log)} - new_ids.keys()
    new_ids = {old: new for old, new in new_ids.items() if new not in used}
    return replace(
        words,
        replies={new_ids.get(key, key): reply for key, reply in words.replies.items()},
        log=tuple(replace(entry, id=new_ids.get(entry.id, entry.id)) for entry in words.log),
    )


def own_words_with_new_names(words: CustomerInput, names: Names) -> CustomerInput:
    """Return the own words, still under their old ids, with the new names in their replies."""

    def renamed(entry: LogEntry) -> LogEntry:
        about = entry.about._replace(
            sites=tuple(names.later_name("site", name) for name in entry.about.sites),
            workloads=tuple(names.later_name("workload", name) for name in entry.about.workloads),
        )
        asks = reply_with_renamed_answers(Reply(held=entry.asks), names.later_name).held
        return replace(entry, about=about, asks=asks)

    replies = _replies_with_new_names(words.replies, names)
    return replace(words, replies=replies, log=tuple(map(renamed, words.log)))


def _replies_with_new_names(replies: Mapping[str, Reply], names: Names) -> dict[str, Reply]:
    """Return the replies, still under their old ids, with the new names in them."""

    def renamed_row(row: CoveredRow) -> CoveredRow:
        return replace(
            row,
            workload=names.later_name("workload", row.workload),
            site=names.later_name("site", row.site),
            cluster=names.clusters.get(row.cluster, row.cluster),
            link=names.later_name("link", row.link),
            lost_sites=tuple(sorted(names.later_name("site", name) for name in row.lost_sites)),
        )

    return {
        key: replace(
            reply_with_renamed_answers(reply, names.later_name),
            covers=tuple(map(renamed_row, reply.covers)),
            covered_vms=tuple(names.machines.get(name, name) for name in reply.covered_vms),
            sites=tuple(names.later_name("site", name) for name in reply.sites),
            workloads=tuple(names.later_name("workload", name) for name in reply.workloads),
            in_azure=tuple((names.later_name("workload", name), n) for name, n in reply.in_azure),
        )
        for key, reply in replies.items()
    }


def _decisions_without_search(advice: Advice) -> tuple[CustomerDecision, ...]:
    return *decisions_besides_misses(advice), *decisions_on_single_points(advice)


def _all_decisions(advice: Advice) -> tuple[CustomerDecision, ...]:
    asked = (*customer_decisions_for(advice), *decisions_on_warnings(advice))
    return *asked, *_decisions_without_search(advice)


def _has_reply_that_takes_a_search(advice: Advice) -> bool:
    """Return whether a reply is known only by the id of a row that the plan has to be found for.

    An accepted miss says what it covers, and a fix what it changed.
    """
    known = {decision.id for decision in _decisions_without_search(advice)}
    return any(
        key not in known and topic_of_id(key) not in (METHOD_TOPIC, AUTHOR_TOPIC)
        for key, reply in advice.design.own_words.replies.items()
        if reply.is_decision and not (reply.covers or reply.has_changed_design)
    )


def _new_reply_ids(before: Advice, after: Advice, names: Names) -> dict[str, str]:
    """Return the new id of each decision and each reason for a method, by its old id.

    A decision that asks for something else by now has no new id.
    """
    new_names = {old: new for old, new in _old_and_new_names(names) if old != new}
    find = _all_decisions if _has_reply_that_takes_a_search(before) else _decisions_without_search
    # Both sides are translated, because a site and a workload may have the same name.
    old_ids, new_ids = (
        {
            _with_new_names((decision.topic, decision.facts), new_names): decision.id
            for decision in find(advice)
        }
        for advice in (before, after)
    )
    moved = {old_id: new_ids[subject] for subject, old_id in old_ids.items() if subject in new_ids}
    for choice in method_choices_with_architect_reason(before):
        for workload, old_id in zip(choice.workloads, choice.reply_ids, strict=True):
            new_name = names.later_name("workload", workload)
            moved[old_id] = method_reply_id(new_name, choice.event, choice.method)
    return moved


def _old_and_new_names(names: Names) -> Iterator[tuple[str, str]]:
    """Yield the changed names, and those of the links, clusters and VMs that are made from them."""
    yield from ((old, new) for (_, old), new in names.new_names.items())
    yield from names.clusters.items()
    yield from names.machines.items()


def _with_new_names(fact: object, new_names: Mapping[str, str]) -> object:
    """Return a fact with the new names. Its lists become sets, since they are sorted by name."""
    if isinstance(fact, tuple | list | set):
        return frozenset(_with_new_names(part, new_names) for part in fact)
    return new_names.get(fact, fact) if isinstance(fact, str) else fact
