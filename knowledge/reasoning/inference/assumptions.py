"""Unknown answers, and the defaults assumed for unanswered questions."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from facts.answers import ASSUMED, Answer, resolve
from facts.design import Design, Link, same_name
from facts.question_bank import UNKNOWN, Value
from facts.releases import RELEASE_RANGES
from facts.tiers import RESTORE_LIMITS
from knowledge.advice import Assumption, OpenPoint
from knowledge.decisions import WISHES
from knowledge.incremental_cache import IncrementalCache
from knowledge.reasoning.inference.dependencies import AffectedDecisions, AffectedDecisionsIndex
from knowledge.reasoning.resolved_answers import Answers, other_site_for_second_copy


class _Entity(NamedTuple):
    """One entity with its given and its resolved answers."""

    kind: str
    name: str
    answers: Mapping[str, Answer]
    given: Mapping[str, Value]


class UnknownAndAssumedAnswers:
    """Lists the unknown and the assumed answers of a design, entity by entity.

    ``bearings`` is called only if there is something to list, which is rare in trial designs.
    """

    def __init__(
        self,
        design: Design,
        answers: Answers,
        bearings: Callable[[], AffectedDecisionsIndex],
        cache: IncrementalCache,
    ) -> None:
        self._bearings = bearings
        self._entities = [
            cache.reuse_or_compute(
                ("unsaid", entity.kind, entity.name), (entity,), partial(_Listing, entity)
            )
            for entity in _entities_with_answers(design, answers)
        ]

    def unknown_answers(self) -> tuple[OpenPoint, ...]:
        """Return each answer that is ``unknown`` or a release range, with its open decisions."""
        listings = (
            listing.unknown_and_assumed_answers(self._bearings())
            for listing in self._entities
            if listing.unknown
        )
        points = [point for points, _ in listings for point in points]
        indirect = self._open_decisions_by_source() if points else {}
        return tuple(
            replace(point, decisions=tuple(dict.fromkeys((*point.decisions, *more))))
            if (more := indirect.get((point.entity, point.name, point.question)))
            else point
            for point in points
        )

    def _open_decisions_by_source(self) -> dict[tuple[str, str, str], list[str]]:
        """Return the open decisions that rest on implied answers, by what these follow from."""
        found: dict[tuple[str, str, str], list[str]] = {}
        for listing in self._entities:
            kind, name, answers, _ = listing.entity
            for question in listing.implied:
                decisions = _open_decisions_resting_on_question(
                    self._bearings().for_entity(kind, name), question
                )
                for source in answers[question].follows_from:
                    owner = (
                        (kind, name) if source in answers else ("site", str(answers["site"].value))
                    )
                    found.setdefault((*owner, source), []).extend(decisions)
        return found

    def assumptions(self) -> tuple[Assumption, ...]:
        """Return each default that was taken, with the shown decisions that rest on it."""
        listings = (
            listing.unknown_and_assumed_answers(self._bearings()) for listing in self._entities
        )
        return tuple(default for _, defaults in listings for default in defaults)


class _Listing:
    """An entity's unknown and assumed answers, cached while they affect the same decisions."""

    def __init__(self, entity: _Entity) -> None:
        self.entity = entity
        self.implied = [key for key, answer in entity.answers.items() if answer.follows_from]
        self._last: tuple[AffectedDecisions, list[OpenPoint], list[Assumption]] | None = None
        self.unknown = [
            question
            for question, answer in entity.answers.items()
            if entity.given.get(question) == UNKNOWN == answer.status
            or answer.value in RELEASE_RANGES
        ]

    def unknown_and_assumed_answers(
        self, bearings: AffectedDecisionsIndex
    ) -> tuple[list[OpenPoint], list[Assumption]]:
        entity, last = self.entity, self._last
        bearing = bearings.for_entity(entity.kind, entity.name)
        if last is None or last[0] != bearing:
            points = [
                OpenPoint(
                    key,
                    entity.kind,
                    entity.name,
                    _open_decisions_resting_on_question(bearing, key),
                )
                for key in self.unknown
            ]
            self._last = last = (bearing, points, _assumptions_of_entity(entity, bearing))
        return last[1:]


def _open_decisions_resting_on_question(
    bearing: AffectedDecisions, question: str
) -> tuple[str, ...]:
    dependents = bearing.decisions_resting_on(question)
    return tuple(dict.fromkeys(dependent.id for dependent in dependents if dependent.is_open))


def _assumptions_of_entity(entity: _Entity, bearing: AffectedDecisions) -> list[Assumption]:
    """Return an entity's defaults, except wishes, texts, dates and optional questions.

    A default that no reason rests on is listed too: another value might have given a reason.
    """
    return [
        Assumption(
            question,
            entity.kind,
            entity.name,
            answer.value,
            answer.set_aside,
            tuple([dependent.id for dependent in bearing.decisions_resting_on(question)]),
        )
        for question, answer in entity.answers.items()
        if answer.status == ASSUMED and answer.question.kind not in ("text", "date")
        if question not in WISHES and not answer.question.may_be_left_out
        if question not in RESTORE_LIMITS  # optional, like the requirement that they belong to
    ]


def _entities_with_answers(design: Design, answers: Answers) -> Iterator[_Entity]:
    """Yield every entity in order, including undeclared links that second copies use."""
    yield _Entity("design", "", answers.design, design.answers)
    for name, resolved in sorted(answers.sites.items()):
        yield _Entity("site", name, resolved, design.site(name).answers)
    for link in sorted(_declared_and_implied_links(design, answers), key=lambda link: link.name):
        yield _Entity("link", link.name, resolve("link", link.answers), link.answers)
    for name, resolved in sorted(answers.workloads.items()):
        yield _Entity("workload", name, resolved, design.workload(name).answers)


def _declared_and_implied_links(design: Design, answers: Answers) -> Collection[Link]:
    links = {frozenset(map(same_name, link.between)): link for link in design.links}
    ends = {
        (resolved["site"].value, other_site_for_second_copy(answers, name))
        for name, resolved in answers.workloads.items()
    }
    for site, target in sorted(ends):
        if target:
            link = design.link(str(site), target)
            links.setdefault(frozenset(map(same_name, link.between)), link)
    return links.values()
