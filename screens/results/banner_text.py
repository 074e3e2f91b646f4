"""The sentences of the overview's band: the result, and what the plan makes of it. Not escaped."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial
from itertools import islice

from knowledge.advice import Advice
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.outcomes.misses import is_memory_check_skipped
from knowledge.customer_decisions.log.as_found import has_agreed_fixes
from knowledge.customer_decisions.log.replies import has_reply_on_miss
from knowledge.customer_decisions.minutes.urgency import may_have_urgent_rows, urgent_numbers
from knowledge.customer_decisions.summary.findings import (
    accepted_risks,
    changes_without_row,
    objections_told_by_rows,
)
from knowledge.customer_decisions.summary.headline_rules import (
    RefusedRequest,
    refused_requests,
    standing_refusals,
)
from knowledge.customer_decisions.summary.opening import (
    decisions_on_built_guest_clusters,
    opposed_guest_cluster_decisions,
)
from knowledge.estate.blueprint.model import Blueprint
from knowledge.per_advice import per_advice
from knowledge.plan.causes import causes_of
from knowledge.plan.diagnosis import problem_of
from knowledge.plan.model import Plan
from knowledge.plan.planning import plan_with_accepted_misses
from knowledge.plan.result import conditions_besides_plan, leaves_only_accepted_misses
from knowledge.text.catalogue import key_for_count, phrase
from knowledge.text.estate.machine_sets import display_name_for_subjects, join_names_with_and
from knowledge.text.estate.refusal_grounds import SourcedText
from knowledge.text.estate.verdict import (
    design_status_sentences,
    discouraged_and_unfollowed_wish_sentences,
)
from knowledge.text.plan.headline_rules import refusal_sentences, replica_condition_sentences
from knowledge.text.plan.logged_rows import logged_words
from knowledge.text.plan.problems import problem_sentences
from knowledge.text.plan.result_paragraph import headline_on_miss, result_sentences
from knowledge.text.plan.results import improvements_sentence, numbers_text, plan_outcome_sentence

_GUEST_CLUSTER = "guest-cluster"
_MAX_ACCEPTED_NAMED = 2
_on_wishes = partial(discouraged_and_unfollowed_wish_sentences, with_reasons=False)


def depends_on_decisions(advice: Advice) -> bool:
    """Return whether the banner may say more once the plan and the decisions are worked out."""
    briefing = briefing_of(advice)
    blueprint = briefing.blueprint
    methods = (blueprint.choice("guest_layer", name).option for name in blueprint.workloads)
    return bool(
        briefing.misses
        or briefing.conditions
        or may_have_urgent_rows(advice)
        or has_reply_on_miss(advice)
        or _GUEST_CLUSTER in methods
    )


def sentences_before_plan(advice: Advice, language: str) -> list[SourcedText]:
    """Return the banner as far as it takes no search: the result and its most serious cause."""
    briefing = briefing_of(advice)
    refusals = standing_refusals(advice)
    if not briefing.misses:
        told = [
            *design_status_sentences(briefing, language),
            *_on_wishes(briefing.blueprint, language),
        ]
        return _with_statements(advice, told, refusals, [], language)
    headline = SourcedText(headline_on_miss(advice, language, searches=False))
    return _with_statements(
        advice, [headline, *_first_cause(advice, language)], refusals, [], language
    )


@per_advice()
def sentences_with_plan(advice: Advice, language: str) -> list[SourcedText]:
    """Return the result, the accepted risks, and the assessed result after the plan."""
    briefing, plan = briefing_of(advice), plan_with_accepted_misses(advice)
    if not briefing.misses:
        return _sentences_without_misses(advice, language)
    told = [SourcedText(headline_on_miss(advice, language))]
    refusals, layered = refused_requests(advice), _layered_against_advice(advice)
    if plan is None:
        return _with_statements(
            advice, told + _first_cause(advice, language), refusals, layered, language
        )
    if accepted_risks(advice) and not (plan.steps and _leaves_only_accepted(advice, plan)):
        told.append(SourcedText(_accepted_text(advice, "accepted", language)))
    if plan.steps:
        told.append(SourcedText(_outcome_sentence(advice, plan, language)))
    elif plan.decisions and all(row.only_with for row in plan.decisions):
        told.append(SourcedText(plan_outcome_sentence(advice, language)))
    elif plan.decisions:
        told += _first_cause(advice, language, plan)
    return _with_statements(advice, told, refusals, layered, language)


def _sentences_without_misses(advice: Advice, language: str) -> list[SourcedText]:
    """Return the opening of the summary, without the objections that a row of the table tells."""
    briefing = briefing_of(advice)
    result = [*result_sentences(advice, language), improvements_sentence(advice, language)]
    on_wishes = _on_wishes(briefing.blueprint, language, without=objections_told_by_rows(advice))
    in_wishes = _layered_on_request(briefing.blueprint)
    layered = [name for name in _layered_against_advice(advice) if name not in in_wishes]
    told = [*map(SourcedText, filter(None, result)), *on_wishes]
    return _with_statements(advice, told, refused_requests(advice), layered, language)


def _first_cause(advice: Advice, language: str, plan: Plan | None = None) -> list[SourcedText]:
    """Return one sentence on the first cause, or on the first that the plan leaves open."""
    briefing = briefing_of(advice)
    in_verdict = design_status_sentences(briefing, language)[1:2]
    causes = [row for row in plan.decisions if not row.only_with] if plan else causes_of(advice)
    if briefing.assessment.denied_conditions or not causes:
        return in_verdict
    problem = problem_of(advice, causes[:1], today=advice)
    return [*islice(problem_sentences(problem, language), 1)] or in_verdict


def _leaves_only_accepted(advice: Advice, plan: Plan) -> bool:
    return not plan.is_partial and leaves_only_accepted_misses(advice, plan)


def _accepted_text(advice: Advice, key: str, language: str) -> str:
    rows = accepted_risks(advice)
    named = (
        _phrase(
            "named",
            language,
            number=row.number,
            subject=logged_words(advice, row, language).question,
        )
        for row in rows
    )
    listed = (
        join_names_with_and(named, language)
        if len(rows) <= _MAX_ACCEPTED_NAMED
        else numbers_text([row.number for row in rows], language)
    )
    return _counted_phrase(key, len(rows), language, rows=listed)


def _outcome_sentence(advice: Advice, plan: Plan, language: str) -> str:
    changes = _changes_clause(advice, plan, language)
    limits = ".".join(_limits_of_outcome(advice, plan))
    limit = limits and _phrase(f"limit.{limits}", language)
    if accepted_risks(advice) and _leaves_only_accepted(advice, plan):
        risks = _accepted_text(advice, "risks", language)
        return _phrase("then.accepted", language, changes=changes, limit=limit, risks=risks)
    status = briefing_of(plan.after).assessment.status
    if plan.is_partial or not status.is_met:
        return _phrase(
            f"then.{'partial' if plan.is_partial else status}", language, changes=changes
        )
    is_short = briefing_of(advice).overall_status is DisplayStatus.NOT_MET and not plan.accepted
    key = "it-would" if is_short and not urgent_numbers(advice) else "met"
    return _phrase(f"then.{key}", language, changes=changes, limit=limit)


def _changes_clause(advice: Advice, plan: Plan, language: str) -> str:
    count, key = len(plan.steps), "with.more" if has_agreed_fixes(advice) else "with"
    changes = _counted_phrase(key, count, language)
    if not (relaxing := sum(step.best_fix.is_concession for step in plan.steps)):
        return changes
    key = "relaxing.only" if count == 1 else "relaxing"
    return _counted_phrase(key, relaxing, language, changes=changes)


def _limits_of_outcome(advice: Advice, plan: Plan) -> Iterator[str]:
    """Yield what a met result rests on, apart from the changes in the table."""
    conditions = conditions_besides_plan(advice, plan)
    if any(not condition.changes or changes_without_row(advice) for condition in conditions):
        yield "conditions"
    if is_memory_check_skipped(briefing_of(plan.after).assessment):
        yield "unsized"


def _with_statements(
    advice: Advice,
    told: list[SourcedText],
    refusals: Iterable[RefusedRequest],
    layered: list[str],
    language: str,
) -> list[SourcedText]:
    """Add the headline rules: on guest clusters, on Hyper-V Replica, and against two layers."""
    # Without its number, a refusal that is also the first cause is said once.
    refused = (replace(request, numbers=()) for request in refusals if request.is_headline_rule)
    told = [*told, *map(SourcedText, refusal_sentences(refused, language))]
    told += (SourcedText(each.text) for each in replica_condition_sentences(advice, language))
    if layered:
        whom = display_name_for_subjects(briefing_of(advice).blueprint, layered, language)
        told.append(SourcedText(_phrase("two-layers", language, whom=whom)))
    return list({sentence.text: sentence for sentence in told}.values())


def _layered_on_request(blueprint: Blueprint) -> list[str]:
    """Return the systems whose guest cluster on a host cluster is discouraged, and not our idea."""
    return [
        wish.name
        for wish in blueprint.discouraged_wishes
        if (wish.decision, wish.option) == ("guest_layer", _GUEST_CLUSTER)
        if wish not in blueprint.our_discouraged_wishes
        if any(
            vm.cluster in blueprint.clusters and blueprint.clusters[vm.cluster].clustered
            for vm in blueprint.workloads[wish.name].machines
        )
    ]


def _layered_against_advice(advice: Advice) -> list[str]:
    """Where a decision weighs the guest cluster, its advice counts, as in the summary."""
    weighed, opposed = (
        [name for numbered in decisions(advice) for name in numbered.decision.workloads]
        for decisions in (decisions_on_built_guest_clusters, opposed_guest_cluster_decisions)
    )
    requested = _layered_on_request(briefing_of(advice).blueprint)
    return [*(name for name in requested if name not in weighed), *opposed]


def _counted_phrase(key: str, count: int, language: str, /, **values: object) -> str:
    return phrase(key_for_count(f"screens.banner.{key}", count), language, count=count, **values)


def _phrase(key: str, language: str, /, **values: object) -> str:
    return phrase(f"screens.banner.{key}", language, **values)
