"""Assumptions to check before signing: in brief for the body, by decision for the appendix."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from documents.explanations.checks import sensitivities, shared_answer, too_many
from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import bullets, escape, heading
from facts.answers import ASSUMED
from facts.question_bank import NO_LIMIT, Value, by_id
from knowledge.advice import DecisionTaken
from knowledge.decisions import DECISIONS, WISHES
from knowledge.estate.assessment.assumed_changes import guessed_lines
from knowledge.estate.blueprint.model import DAILY_CHANGE
from knowledge.estate.capacity.replica_changes import RANGE
from knowledge.guidance import guidance
from knowledge.search.what_if.sensitivity import Flip
from knowledge.text.catalogue import catalogue
from knowledge.text.grounds import is_proposed
from knowledge.text.search.changes import flip_words, outcome_words

MAX_ASSUMPTIONS = 10
MAX_AREAS = 2
_OBJECTIVES = {
    "survive.host": "pair",
    "survive.site": "second_copy",
    "tolerated.outage": "pair",
    "disaster.outage": "second_copy",
}
"""The main requirements, and the decision that each governs."""
_TYPICAL = "typical sizes"
_FIRST = (
    *_OBJECTIVES,
    _TYPICAL,
    DAILY_CHANGE,
    *("growth_percent", "tolerated", "disaster", "shared_storage", "witness", "round_trip"),
    *("survive", "host_trust", "connected", "trust", "standing", "host_processors"),
)
"""Questions, or families of them, that a customer can answer and should see first."""


class _Assumed(NamedTuple):
    """An assumed answer for some subjects, and the areas of the design that depend on it."""

    entity: str
    names: tuple[str, ...]
    question: str
    value: Value
    areas: Sequence[str]


def _rank(assumed: _Assumed) -> int:
    keys = (assumed.question, assumed.question.partition(".")[0])
    return next((_FIRST.index(key) for key in keys if key in _FIRST), len(_FIRST))


def _statement(context: Context, assumed: _Assumed) -> str:
    """A sentence where one is written for the answer or its family; else label and value."""
    if assumed.question == DAILY_CHANGE:
        return context.text("assessment.assumed-change.statement", **guidance()[RANGE].values)
    if assumed.question == _TYPICAL:
        return context.text("sizing.assumed-typical")
    value = "no-limit" if assumed.value == NO_LIMIT else assumed.value
    family = assumed.question.partition(".")[0]
    question = by_id(assumed.entity)[assumed.question]
    answer = context.answer(question, assumed.value)
    for key in (f"{assumed.question}.{value}", f"{family}.{value}", family):
        if f"rationale.assumed.{key}" in catalogue():
            return context.text(f"rationale.assumed.{key}", value=answer)
    return context.text("documents.checks.answer", what=context.question(question), value=answer)


def _sizing(context: Context) -> Iterator[_Assumed]:
    """Growth, daily change and prefilled sizes turn no decision, but size what is bought."""
    areas = [context.text("report.chapter.load")]
    sized = (
        workload
        for workload in context.workloads
        if any(vm.size.memory for vm in workload.machines)
    )
    for site in dict.fromkeys(workload.site for workload in sized):
        answer = context.answers.sites[site]["growth_percent"]
        if answer.status == ASSUMED:
            yield _Assumed("site", (site,), "growth_percent", answer.value, areas)
    lines = guessed_lines(context.blueprint, context.assessment.lines)
    for site in dict.fromkeys(line.source for line in lines):
        yield _Assumed("site", (site,), DAILY_CHANGE, NO_LIMIT, areas)
    if names := tuple(sorted(context.blueprint.terms.typical)):
        yield _Assumed("workload", names, _TYPICAL, NO_LIMIT, areas)


def _proposed_needs(context: Context) -> Iterator[_Assumed]:
    """A requirement that the design proposes is the customer's to confirm, unlike its equipment."""
    for name, answers in context.answers.workloads.items():
        for key, topic in _OBJECTIVES.items():
            if is_proposed(context.advice, "workload", name, key):
                yield _Assumed("workload", (name,), key, answers[key].value, context.areas([topic]))


def in_brief(context: Context) -> Iterator[str]:
    """The assumed answers as statements, the weightiest first, with what they decide."""
    untested = too_many(context.advice)
    assumed = [*_proposed_needs(context), *_sizing(context)]
    assumed += _far_reaching(context) if untested else _turning(context)
    if not assumed:
        yield context.text("documents.checks.none-assumed")
        return
    statements = grouped(
        (_statement(context, answer), answer) for answer in sorted(assumed, key=_rank)
    )
    rows = []
    # untested, the long tail is not worth an appendix
    for text, group in islice(statements.items(), MAX_ASSUMPTIONS if untested else None):
        names = sorted(name for answer in group for name in answer.names)
        areas = dict.fromkeys(area for answer in group for area in answer.areas[:MAX_AREAS])
        rows.append(
            [context.whom(names, group[0].entity), text, context.join([*areas][:MAX_AREAS])]
        )
    yield context.text("rationale.assumed.about")
    head = context.columns("whom", "assumption", "turns")
    title = context.text("report.summary.assumptions")
    yield from context.short_table(title, head, rows, MAX_ASSUMPTIONS)


def _turning(context: Context) -> Iterator[_Assumed]:
    """Each assumed answer that turns a decision by itself."""
    turning = grouped(
        (shared_answer(context.advice, flip.point), choice.decision.topic)
        for choice in sensitivities(context, assumed_only=True)
        for flip in choice.flips
    )
    for (entity, names, question), topics in turning.items():
        subjects = (" - ".join(names),) if entity == "link" else names
        name = "".join(subjects[:1])
        if not is_proposed(context.advice, entity, name, question):
            value = context.answers_of(entity, name)[question].value
            yield _Assumed(entity, subjects, question, value, context.areas(topics))


def _far_reaching(context: Context) -> Iterator[_Assumed]:
    """Where trying each would take too long: the objectives, and what decisions rest on."""
    for name, answers in context.answers.workloads.items():
        for key, topic in _OBJECTIVES.items():
            if answers[key].status == ASSUMED:
                yield _Assumed("workload", (name,), key, answers[key].value, context.areas([topic]))
    topics = {decision.id: decision.topic for decision in context.advice.decisions}
    for answer in sorted(context.advice.assumptions, key=lambda answer: -len(answer.decisions)):
        if answer.question in WISHES or answer.question in _OBJECTIVES or not answer.decisions:
            continue
        if not is_proposed(context.advice, answer.entity, answer.name, answer.question):
            touched = {topics[key] for key in answer.decisions}
            areas = context.areas(topic for topic in DECISIONS if topic in touched)
            yield _Assumed(answer.entity, (answer.name,), answer.question, answer.value, areas)


def in_full(context: Context) -> Iterator[str]:
    """Each decision with the assumed answers that turn it, and what would be chosen instead."""
    if too_many(context.advice):
        yield context.text("documents.checks.too-many")
        return
    yield context.text("documents.checks.about-all")
    subjects = grouped(
        ((decision.subject, names), _flips(context, decision, flips))
        for decision, names, flips in sensitivities(context, assumed_only=True)
        if flips
    )
    for (_, names), lines in subjects.items():
        yield heading(3, context.names(names))
        yield bullets(lines)


def _flips(context: Context, decision: DecisionTaken, flips: Sequence[Flip]) -> str:
    advice, language = context.advice, context.language
    what = context.layers_or_topic(decision.topic)
    option = escape(outcome_words(decision.topic, decision.outcome, language))
    lines = [escape(flip_words(flip, decision, advice, language, instead=False)) for flip in flips]
    return "\n  - ".join(
        [context.text("documents.checks.decision", what=what, option=option), *lines]
    )
