"""The decisions on what cannot be built as stated, and on requirements that are missed."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping, Sequence

from knowledge.advice import Advice
from knowledge.briefing.decision_kinds import Decision, Missed, Refused, Remedy
from knowledge.briefing.grouping import grouped
from knowledge.briefing.outcomes.misses import cure_groups, distinct_misses, is_self_explaining
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import TIMES, Row, Status
from knowledge.estate.assessment.risks import restated_by
from knowledge.estate.blueprint.model import Event
from knowledge.reasoning.explain.obstacles import obstacles
from knowledge.search.cures import cure_of, waits_for_refusal

_Barred = frozenset[tuple[str, str]]
"""Topics with their refused options: no option where all are, and no topic for a finding."""
_CLOSEST = "best-reachable"
"""The finding that says what is built in place of something refused."""


def miss_decisions(advice: Advice) -> list[Decision]:
    """Return the refusals, and then the misses in the order of the briefing."""
    barred = _barred(advice)
    of_refusals: dict[_Barred, list[Remedy]] = {}
    others = []
    for remedy in _remedies(advice):
        parts = grouped((_refusal_behind(row, barred), row) for row in remedy.rows)
        for refusal, rows in parts.items():
            part = Remedy(tuple(rows), cure_of(advice, rows[0]))
            if refusal:
                of_refusals.setdefault(refusal, []).append(part)
            else:
                others.append(part)
    decisions: list[Decision] = [
        _refused(refusal, names, of_refusals.get(refusal, []))
        for refusal, names in grouped((what, name) for name, what in barred.items()).items()
    ]
    for causes in grouped((_matter(cause), cause) for cause in _by_cause(others)).values():
        remedies = [remedy for cause in causes for remedy in cause]
        decisions.append(_missed(advice, remedies))
    return decisions


def _barred(advice: Advice) -> Mapping[str, _Barred]:
    topics = {decision.id: decision.topic for decision in advice.decisions}
    by_name = grouped(
        (obstacle.name, (topics.get(obstacle.decision, ""), obstacle.option))
        for obstacle in obstacles(advice)
    )
    return {name: frozenset(what) for name, what in by_name.items()}


def _refusal_behind(row: Row, barred: Mapping[str, _Barred]) -> _Barred | None:
    """Return what is refused to a workload, if no method is acceptable for the row's event."""
    refusal = barred.get(row.workload, frozenset())
    topic = "second_copy" if row.event is Event.SITE else "pair"
    return refusal if row.measure in TIMES and (topic, "") in refusal else None


def _refused(refusal: _Barred, names: Sequence[str], remedies: Sequence[Remedy]) -> Refused:
    findings = frozenset({_CLOSEST, *(option for topic, option in refusal if not topic)})
    cures = [remedy.cure for remedy in remedies]
    only_relaxes = all(cure and cure.concedes and not cure.reaches for cure in cures)
    return Refused(
        tuple(names),
        tuple(remedies),
        is_out_of_reach=bool(cures) and only_relaxes,
        is_one_matter=len(refusal) == 1,
        findings=findings,
    )


def _remedies(advice: Advice) -> Iterator[Remedy]:
    misses = distinct_misses(assessment_of(advice))
    curable = {row for row in misses if not row.is_refusal}
    for group in cure_groups(assessment_of(advice)):
        rows = tuple(row for row in group if row in curable and not waits_for_refusal(advice, row))
        if rows:
            yield Remedy(rows, cure_of(advice, rows[0]))
    for row in misses:
        if row.status is Status.UNKNOWN and row.doubt:
            yield Remedy((row,), None)


def _by_cause(remedies: Sequence[Remedy]) -> list[list[Remedy]]:
    """Group the remedies under the smallest cure that is a part of theirs."""
    steps = [_steps(remedy) for remedy in remedies]
    smallest_first = sorted(dict.fromkeys(steps), key=len)
    causes = (next(part for part in smallest_first if part <= whole) for whole in steps)
    return list(grouped(zip(causes, remedies, strict=True)).values())


def _steps(remedy: Remedy) -> frozenset[Hashable]:
    """Return what a cure changes; without a cure, the reason stands for the cause."""
    cure = remedy.cure
    if cure is None:
        return frozenset({remedy.rows[0].reason})
    steps: set[Hashable] = set(cure.changes)
    if cure.method:
        steps.add((cure.method.table.name, cure.method.row.id))
    if cure.one_cluster:
        steps.add(cure.one_cluster.sites)
    return frozenset(steps)


def _matter(remedies: Sequence[Remedy]) -> frozenset[Hashable]:
    """Return what is equal for systems that miss the same, whatever cures each of them."""
    return frozenset(_requirement(remedy.rows[0]) for remedy in remedies)


def _requirement(row: Row) -> Hashable:
    if row.measure in TIMES:
        return row.event, row.measure, row.status, row.required
    if row.workload:
        return row.event, row.measure, row.status, row.reason
    return row


def _missed(advice: Advice, remedies: Sequence[Remedy]) -> Missed:
    rows = [row for remedy in remedies for row in remedy.rows]
    always = {(row.cluster, row.measure) for row in rows if row.event is Event.NORMAL}

    def follows(row: Row) -> bool:
        return row.event is not Event.NORMAL and (row.cluster, row.measure) in always

    reasons = tuple(dict.fromkeys(row.reason for row in rows))
    return Missed(
        tuple(remedies),
        tuple(remedy for remedy in remedies if not follows(remedy.rows[0])),
        faults=reasons if all(map(is_self_explaining, rows)) else (),
        findings=restated_by(advice, rows),
    )
