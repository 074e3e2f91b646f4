"""Why an option was taken in this design, and why the others lost."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from documents.writing.context import Context
from documents.writing.markdown import escape, sparse_table, table
from knowledge.advice import DecisionTaken, Option, Reason
from knowledge.decisions import DECISIONS, network_of
from knowledge.reasoning.decisive import decisive
from knowledge.reasoning.explain.obstacles import may_be_in_force
from knowledge.reasoning.explain.overridden import override_of
from knowledge.reasoning.explain.rejected_options import lost
from knowledge.search.proposals.variants import Variant, variants_of
from knowledge.terms import Verdict
from knowledge.text.catalogue import catalogue, first_phrase
from knowledge.text.explanation import fact_value, override_words
from knowledge.text.grounds import (
    facts_sentence,
    is_proposed,
    no_guest_storage_named,
    with_proposals,
)
from knowledge.text.search.costs import cost_text
from knowledge.text.search.method_reasons import COMBINING, combining_text
from knowledge.text.search.proposals import cards, cost_basis_text
from knowledge.text.search.refusals import gravest
from knowledge.verdicts import FIRM, VERDICTS

MAIN = tuple(
    topic for topic in DECISIONS if topic not in ("pair", "guest_layer") and not network_of(topic)
)
"""Decisions whose alternatives the customer's appendix lists."""
_IDLE = Verdict.NOT_APPLICABLE
_DESCRIBED = ("guest_layer", "host_layer", "second_copy", "host_storage", "witness")
"""Decisions whose paragraphs describe the chosen option instead of giving its merit."""
_REQUIRED = ("survive_", "needs_")


def why_taken(context: Context, decision: DecisionTaken) -> str:
    """What speaks for the chosen option, and against it if anything does."""
    if override_of(context.advice, decision):
        return reservation(context, decision)
    return context.sentences([merit(context, decision), reservation(context, decision)])


def merit(context: Context, decision: DecisionTaken) -> str:
    """The fact and the guidance in favour of the chosen option; empty without any."""
    reason = best_merit(context, decision)
    if reason is not None:
        return _merit_text(context, reason)
    wish = context.text("rationale.as-wished") if decision.option(decision.chosen).wished else ""
    return context.sentences(
        [wish, _written(context, f"default.{decision.topic}.{decision.chosen}")]
    )


def _merit_text(context: Context, reason: Reason) -> str:
    return _written_for(context, reason, f"merit.{reason.rule}") or context.sentences(
        [_facts(context, reason), context.quote(decisive(reason))]
    )


def _written(context: Context, *keys: str, **values: str) -> str:
    """The reason that ``choices.yaml`` has for the first of some cases; empty if it has none."""
    return first_phrase((f"choices.{key}" for key in keys), context.language, **values)


def _written_for(context: Context, reason: Reason, *keys: str) -> str:
    """The text for a firm reason, with the facts that its rule read and with its source."""
    if reason.status != FIRM or not any(f"choices.{key}" in catalogue() for key in keys):
        return ""
    facts = {fact.field: escape(fact_value(fact, context.language)) for fact in reason.facts}
    return context.cite(_written(context, *keys, **facts), decisive(reason))


def best_merit(context: Context, decision: DecisionTaken) -> Reason | None:
    """The first firm reason in favour of the chosen option."""
    merits = spoken_for(context.reasons(decision.option(decision.chosen).merits))
    return next((reason for reason in merits if reason.status == FIRM), None)


def _facts(context: Context, reason: Reason) -> str:
    return escape(facts_sentence(with_proposals(context.advice, reason), context.language))


def reservation(context: Context, decision: DecisionTaken) -> str:
    """The exception under which an option is chosen, and the objection that is accepted."""
    if not decision.chosen:
        return ""
    parts = []
    if override := override_of(context.advice, decision):
        words = override_words(override, context.language)
        values = {name: escape(words[name]) for name in ("reason", "by", "until")}
        parts.append(context.text("report.reason.overridden", **values))
    if worst := gravest(context.advice, decision.option(decision.chosen)):
        parts.append(context.text("report.reason.against", said=objection(context, worst)))
    return context.sentences(parts)


def spoken_for(merits: Iterable[Reason]) -> list[Reason]:
    """Merits in the order of the decisions they are about."""
    topics = list(DECISIONS)
    return sorted(merits, key=lambda reason: topics.index(reason.slots["decision"]))


def objection(context: Context, reason: Reason) -> str:
    """The fact of this design, then what follows from it."""
    facts, record = _facts(context, reason), decisive(reason).id
    # a frequent objection has one sentence for both the fact and its consequence
    cases = (reason.rule, f"{record}.{reason.slots['option']}", record)
    if no_guest_storage_named(context.advice, reason):
        parts = [context.text("rationale.no-guest-storage")]
    elif record in COMBINING:
        views, records = combining_text(context.advice, context.language)
        parts = [context.cite(views, *records)]
    elif text := _written_for(context, reason, *(f"objection.{case}" for case in cases)):
        parts = [text]
    elif facts and reason.slots["level"] == _IDLE:
        parts = [facts]
    elif reason.slots["level"] == Verdict.INSUFFICIENT and reason.slots.get("misses"):
        # that the failure has to be survived is what the sentence says anyway
        others = tuple(fact for fact in reason.facts if not fact.field.startswith(_REQUIRED))
        missed = _written(context, f"misses.{reason.slots['misses']}")
        parts = [_facts(context, replace(reason, facts=others)), missed]
    else:
        parts = [facts, context.because(reason)]
    return context.sentences(
        [*parts, "" if reason.status == FIRM else context.text("rationale.if-open")]
    )


def runner_up(context: Context, decision: DecisionTaken) -> Option | None:
    """The best applicable option that was not taken: a wish first, and doing nothing last."""
    taken = context.built(decision).option
    others = [
        option
        for option in decision.options
        if option.id not in (taken, decision.beside) and (option.wished or option.verdict != _IDLE)
    ]
    return max(
        others,
        key=lambda option: (
            option.wished,
            option.id != "nothing",
            VERDICTS.index(option.high),
            len(option.merits),
        ),
        default=None,
    )


def runner_up_text(context: Context, decision: DecisionTaken) -> str:
    """The runner-up and why it lost; empty without one."""
    option = runner_up(context, decision)
    if option is None:
        return ""
    label = context.option(decision.topic, option.id)
    return context.text(
        "rationale.runner-up", option=label, why=why_second(context, decision, option)
    )


def why_second(context: Context, decision: DecisionTaken, option: Option) -> str:
    """Why an option lost, without repeating what was said of the chosen one."""
    why = why_not(context, decision, option)
    if not decision.chosen:
        return why
    worst = (gravest(context.advice, rival) for rival in (option, decision.option(decision.chosen)))
    theirs, ours = (reason and decisive(reason).id for reason in worst)
    if theirs and theirs == ours:
        return context.text("rationale.same-drawback")
    has_merit_text = decision.topic not in _DESCRIBED and not override_of(context.advice, decision)
    if (
        has_merit_text
        and not theirs
        and best_merit(context, decision)
        and merit(context, decision) in why
    ):
        return context.text("rationale.lacks")
    return why


def why_not(context: Context, decision: DecisionTaken, option: Option) -> str:
    """The deciding objection to an option, or what put another before it."""
    if worst := gravest(context.advice, option):
        return objection(context, worst)
    defeat = lost(context.advice, decision, option.id)
    if defeat is None or not defeat.to or defeat.criterion == "open":
        return context.text("report.reason.open")
    winner = context.option(decision.topic, defeat.to)
    if defeat.criterion == "overridden":
        return context.text("report.reason.other-overridden", chosen=winner)
    if defeat.criterion == "wished" and is_proposed(
        context.advice, decision.subject, decision.name, DECISIONS[decision.topic].wish
    ):
        return context.text("report.reason.proposed", chosen=winner)
    if defeat.criterion in ("wished", "planned"):
        return context.text("report.reason.wish", chosen=winner)
    key = f"drawback.{decision.topic}.{option.id}"
    if drawback := _written(context, f"{key}.{defeat.to}", key):
        return drawback
    shared = {reason.guidance for reason in context.reasons(option.merits)}
    for reason in spoken_for(context.reasons(decision.option(defeat.to).merits)):
        if reason.guidance not in shared:
            return context.text(
                "rationale.outdone", chosen=winner, why=_merit_text(context, reason)
            )
    return context.text("rationale.tie")


def variants(context: Context) -> Iterator[str]:
    """What each other design would gain and give up, where several were compared."""
    compared = variants_of(context.advice)
    if len(compared) < 2:
        return
    first, *others = cards(compared, context.language)
    yield context.text(
        "rationale.variants", name=escape(first.name), status=escape(first.status_text)
    )
    head = ("builds", "status", "cost", "gains", "saves", "gives-up", "takes")
    rows = [
        [(card.name,), (card.status_text,), cost, card.gains, card.saves, card.gives_up, card.takes]
        for card, cost in zip(others, _costs(context, compared), strict=True)
    ]
    yield sparse_table(
        [context.label(f"proposals.row.{key}") for key in head],
        [[escape(context.series(cell)) or "–" for cell in row] for row in rows],
    )
    yield escape(cost_basis_text(compared, context.language))


def _costs(context: Context, compared: Sequence[Variant]) -> Iterator[tuple[str, ...]]:
    for other in compared[1:]:
        cost = other.measures.cost_against(compared[0].measures)
        name = context.label("cost.recommended")
        yield (cost_text(cost, name, context.language),) if cost else ()


def alternatives(context: Context, topics: Collection[str]) -> Iterator[str]:
    """The options not taken; of those that do not apply, only what was wished for or planned."""
    concerned: dict[str, dict[tuple[str, str, str], list[str]]] = {}
    for decision, names in context.decided:
        if decision.topic not in topics or not may_be_in_force(context.advice, decision):
            continue
        for option in decision.options:
            if option.id not in (decision.chosen, decision.beside) and (
                option.wished or option.verdict != _IDLE
            ):
                why = why_not(context, decision, option)
                key = (_named(context, decision, option), context.verdict(option), why)
                concerned.setdefault(decision.topic, {}).setdefault(key, []).extend(names)
    rows = [
        [context.topic(topic), label, context.whom(whom, definition.subject), verdict, why]
        for topic, definition in DECISIONS.items()
        for (label, verdict, why), whom in concerned.get(topic, {}).items()
    ]
    head = context.columns("item", "option", "whom", "verdict", "why-not")
    yield table(head, rows) if rows else context.text("report.alternatives.none")


def _named(context: Context, decision: DecisionTaken, option: Option) -> str:
    label = context.option_in(decision, option.id)
    if not option.wished:
        return label
    return context.text(
        "report.planned" if DECISIONS[decision.topic].planned else "report.wished", option=label
    )
