"""The warning that a wish or plan is built although it is discouraged."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from knowledge.advice import Noted, Reason
from knowledge.decisions import Decision, decisions_of
from knowledge.reasoning.engine.stage_runner import Findings, in_force
from knowledge.reasoning.inference.layer_verdicts import PARTNER, best_pair
from knowledge.reasoning.inference.subject_builder import wish_for
from knowledge.terms import DISCOURAGED, SERIOUS, Severity
from knowledge.verdicts import FIRM, OPEN, OVERRULED, all_of, is_taken, workable

WISH_DISCOURAGED = "wish-discouraged"


def drawbacks(subject: Findings, notes: Iterable[Noted]) -> Iterator[Noted]:
    """A finding for each such option, unless one of the ``notes`` warns of the same already."""
    warned = {
        record
        for note in notes
        if note.severity in SERIOUS and note.status == FIRM
        for key in note.reasons
        for record in subject.claims[key].records
    }
    for decision in decisions_of(subject.fact.kind):
        wish = wish_for(subject.fact, decision.topic)
        built = _is_built(subject, decision, wish) if wish else "no"
        if built == "no":
            continue
        unreported = [
            reason
            for reason in _objections(subject, decision.topic, wish)
            if reason.guidance[0] not in warned
        ]
        if unreported:
            deciding = min(unreported, key=lambda reason: (reason.status != FIRM, reason.id))
            firm = built == "yes" and deciding.status == FIRM
            yield Noted(
                id=WISH_DISCOURAGED,
                subject=subject.fact.kind,
                name=subject.fact.name,
                severity=Severity.WARNING,
                status=FIRM if firm else OPEN,
                decision=decision.topic,
                option=wish,
                reasons=(deciding.id,),
            )


def _is_built(subject: Findings, decision: Decision, option: str) -> str:
    """``yes``, ``no`` or ``unknown``. What is unacceptable has findings of its own."""
    judgement = subject.judgements[decision.topic]
    if judgement.outcome == "none":
        return "no"
    possible = workable(subject.weights(decision.topic, option))
    return all_of([possible, is_taken(judgement, option), in_force(subject, decision)])


def _objections(subject: Findings, topic: str, option: str) -> list[Reason]:
    """Those that discourage an option, or the pair of layers that it is built in."""
    concerned = [(topic, option)]
    if topic in PARTNER:
        concerned.append(("pair", best_pair(topic, option, subject.judgements["pair"])))
    return [
        reason
        for reason in subject.opinions(concerned)
        if reason.slots.get("level") == DISCOURAGED and reason.status != OVERRULED
    ]
