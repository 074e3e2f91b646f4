"""The settings that we build as specified but advise against. Finding them takes no search.

The rules have already rated every option of a topic, so our advice is the best of the others. There
is no row if each of those would protect less, or if another row is about the same cause.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from typing import NamedTuple

from facts.planned.values import can_have_planned_value
from facts.priority import Priority, most_urgent
from knowledge.advice import Advice, DecisionTaken, Fact, Option, Reason
from knowledge.briefing.grouping import group_by_key
from knowledge.customer_decisions.kinds import Trade
from knowledge.decisions import DECISIONS, OFFSITE, VENDOR_COPIES
from knowledge.estate.blueprint.model import AnswerKey
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes.candidates.second_paths import best_redundancy, ports_for_second_paths
from knowledge.fixes.model import (
    ACCEPT,
    AGREE,
    CustomerChoice,
    CustomerDecision,
    DesignProblem,
    Refused,
)
from knowledge.plan.model import Plan
from knowledge.reasoning.decisive import strongest_cited_record
from knowledge.reasoning.explain.unfollowed import RequestedOption
from knowledge.reasoning.inference.drawbacks import WISH_DISCOURAGED
from knowledge.search.changes import Edit, Point
from knowledge.search.declared_changes import is_stated
from knowledge.tables.warnings import warning_entries_by_finding
from knowledge.terms import Verdict
from knowledge.verdicts import FIRM

TOPIC, FOLLOW = "discouraged", "follow"

_WEAKER = (
    *("nothing", "standalone", "single-nic", "two-way-mirror", "heartbeat"),
    *("restart-only", "restart-alone", *OFFSITE, *VENDOR_COPIES),
)
"""Options that protect less than their rivals, or that we never propose."""
_METHODS = ("platform", "host_storage", "guest_layer", "host_layer", "second_copy")
"""Topics whose options have many warnings, most of which have nothing to do with an objection."""
_PRIORITIES = (
    ("network_role.iscsi-guest=0", Priority.NOTE),
    ("network_role.iscsi-*", Priority.PLAN),
    ("network_redundancy.iscsi-*", Priority.PLAN),
    ("network_redundancy.live-migration=lbfo-team", Priority.IMPROVE),
    ("network_redundancy.live-migration=*", Priority.NOTE),
    ("network.iscsi-*", Priority.IMPROVE),
    ("network.*", Priority.NOTE),
    ("witness=*", Priority.PLAN),
    ("pool_resiliency=*-parity", Priority.NOTE),
    *((f"{topic}=*", Priority.NOTE) for topic in (*_METHODS, "placement", "csv_metric")),
    ("*", Priority.IMPROVE),
)
"""For ``topic=option`` at an existing site; the first match counts. A note gets no row there."""


class Objection(NamedTuple):
    """What we advise against, the record that says why, and the option that we advise."""

    topic: str
    option: str
    advised: str
    record: str
    is_present: bool
    """Whether it describes what runs today, as opposed to a request."""


@dataclass(frozen=True, kw_only=True)
class Discouraged(Trade):
    """The choice between our advice and a setting that some sites or systems have."""

    objection: Objection
    reason_id: str


def decisions_on_discouraged_settings(
    advice: Advice, plan: Plan | None, others: Sequence[CustomerDecision]
) -> Iterator[Discouraged]:
    """Yield a decision for each objection that neither the plan nor another decision settles."""
    blueprint = blueprint_of(advice)
    left = blueprint_of(plan.unmarked.after if plan else advice).discouraged_wishes
    found = []
    for wish in blueprint.discouraged_wishes:
        if wish in blueprint.our_discouraged_wishes:
            continue
        topic, option = wish.decision, wish.option
        decision = advice.decision(topic, wish.name)
        reason, advised = (
            _firm_objection(advice, decision.option(option)),
            _advised_option(advice, decision),
        )
        if not (reason and advised and is_stated(advice, _point_of(decision))):
            continue
        warnings = _warnings_on_same_cause(advice, decision, reason)
        if wish in left and not _is_covered(decision, warnings, others):
            record = strongest_cited_record(reason).id
            objection = Objection(topic, option, advised, record, _runs_today(advice, decision))
            found.append((objection, (decision, reason, warnings)))
    for objection, alike in group_by_key(found).items():
        decisions, reasons, warned = zip(*alike, strict=True)
        row = _decision_on(advice, objection, decisions, reasons[0], frozenset().union(*warned))
        if row.priority is not Priority.NOTE:
            yield row


def offers_to_change(decision: CustomerDecision, wish: RequestedOption) -> bool:
    """Return whether a trade has an option that replaces a discouraged one."""
    if isinstance(decision, Discouraged):
        names = decision.sites or decision.workloads
        return decision.objection.topic == wish.decision and wish.name in names
    asked = DECISIONS[wish.decision]
    point = Point(asked.subject, (wish.name,), asked.wish)
    choices = decision.alternatives if isinstance(decision, Trade) else ()
    return any(point in choice.changed_answers for choice in choices)


def _decision_on(
    advice: Advice,
    objection: Objection,
    decisions: Sequence[DecisionTaken],
    reason: Reason,
    warnings: frozenset[str],
) -> Discouraged:
    names = tuple(decision.name for decision in decisions)
    is_site = decisions[0].subject == "site"
    follow = CustomerChoice(AGREE, is_recommended=True, is_acceptable=True)
    # What runs today stays in the design. If it cannot have a planned value, the change is a task.
    if not objection.is_present or can_have_planned_value(
        _point_of(decisions[0]).question_definition
    ):
        edits = (edit for each in decisions for edit in _edits(advice, each, objection.advised))
        follow = replace(follow, id=FOLLOW, changes=tuple(edits))
    return Discouraged(
        choices=(CustomerChoice(ACCEPT, is_current=True), follow),
        objection=objection,
        reason_id=reason.id,
        topic=TOPIC,
        facts=(objection.topic, objection.option, *names),
        sites=names if is_site else (),
        workloads=() if is_site else names,
        findings=warnings,
        priority=_priority(objection, warnings) if objection.is_present else None,
    )


def _point_of(decision: DecisionTaken) -> Point:
    return Point(decision.subject, (decision.name,), DECISIONS[decision.topic].wish)


def _edits(advice: Advice, decision: DecisionTaken, advised: str) -> list[Edit]:
    edits: list[Edit] = [(_point_of(decision), advised)]
    if DECISIONS[decision.topic].family in ("network", "network_redundancy", "network_pattern"):
        edits += ports_for_second_paths(advice, decision.name, edits)
    return edits


def _firm_objection(advice: Advice, option: Option) -> Reason | None:
    """Return an objection that rests on no default, other than that of a release."""
    reasons = (advice.reasons[key] for key in option.objections)
    return next(
        (
            reason
            for reason in reasons
            if reason.status == FIRM and reason.level is Verdict.DISCOURAGED
            if not any(map(_is_default, reason.facts))
        ),
        None,
    )


def _is_default(fact: Fact) -> bool:
    return fact.value == "not-stated" or (fact.origin == "assumed" and "release" not in fact.field)


def _advised_option(advice: Advice, decision: DecisionTaken) -> str:
    """Return the best other option that protects as well. Another method has to be recommended."""
    is_method = decision.topic in _METHODS
    sound = (Verdict.RECOMMENDED,) if is_method else (Verdict.RECOMMENDED, Verdict.SUITABLE)
    options = [option for option in decision.options if option.id not in _WEAKER]
    ranked = [each.id for verdict in sound for each in options if each.low is verdict]
    if DECISIONS[decision.topic].family == "network_redundancy":
        best = best_redundancy(advice, decision.topic, decision.name)
        ranked.sort(key=lambda option: option != best)
    return next(iter(ranked), "")


def _warnings_on_same_cause(advice: Advice, decision: DecisionTaken, reason: Reason) -> set[str]:
    record = strongest_cited_record(reason).id
    setting = None if decision.topic in _METHODS else (decision.topic, decision.wish)
    return {
        note.id
        for note in advice.findings
        if (note.subject, note.name) == (decision.subject, decision.name)
        if note.id != WISH_DISCOURAGED and note.id in warning_entries_by_finding()
        if (note.decision, note.option) == setting
        or any(record in advice.reasons[key].guidance for key in note.reasons)
    }


def _is_covered(
    decision: DecisionTaken, warnings: set[str], others: Iterable[CustomerDecision]
) -> bool:
    """Return whether another row has one of the warnings, or offers to change the same setting."""
    wish = RequestedOption(decision.name, decision.topic, decision.wish)
    for other in others:
        is_changed = offers_to_change(other, wish)
        if isinstance(other, DesignProblem) and other.has_recommended_fix:
            is_changed = _point_of(decision) in other.best_fix.changed_answers
        is_about_it = decision.name in (*other.sites, *other.workloads)
        is_refused = isinstance(other, Refused) and decision.topic in dict(other.obstacles)
        if is_changed or (is_about_it and (is_refused or warnings & other.findings)):
            return True
    return False


def _runs_today(advice: Advice, decision: DecisionTaken) -> bool:
    blueprint, name = blueprint_of(advice), decision.name
    site = name if decision.subject == "site" else blueprint.workloads[name].site
    wish = DECISIONS[decision.topic].wish
    is_planned = AnswerKey(decision.subject, name, wish) in blueprint.planned
    return not is_planned and all(cluster.runs_today for cluster in blueprint.clusters_at(site))


def _priority(objection: Objection, warnings: Iterable[str]) -> Priority:
    setting = f"{objection.topic}={objection.option}"
    own = next(priority for pattern, priority in _PRIORITIES if fnmatchcase(setting, pattern))
    if own is Priority.NOTE:  # its warnings have their own remedies
        return own
    return most_urgent([own, *(warning_entries_by_finding()[each].priority for each in warnings)])
