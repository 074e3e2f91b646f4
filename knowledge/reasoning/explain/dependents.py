"""Which decisions depend on an answer, and on which answers a decision depends, transitively.

The advice lists only direct dependencies. Decisions about workloads depend on those about their
sites, which depend on all workloads there, so the full list would grow quadratically.
"""

from __future__ import annotations

from functools import cached_property

from knowledge.advice import Advice, Assumption, DecisionTaken, OpenPoint


class DecisionDependencies:
    """The shown decisions of one advice, with the site decisions that each rests on."""

    def __init__(self, advice: Advice) -> None:
        """Read the advice."""
        self._advice = advice
        self._shown = {decision.id: decision for decision in advice.decisions if decision.shown}
        self._next: dict[str, list[str]] = {}
        for decision in self._shown.values():
            for above in decision.rests_on:
                self._next.setdefault(above, []).append(decision.id)
        self._topics: dict[tuple[str, bool], frozenset[str]] = {}

    def topics_affected_by(self, point: OpenPoint | Assumption) -> frozenset[str]:
        """Return the topics of the decisions that an answer affects, directly or indirectly.

        For an unknown answer, only open decisions count.
        """
        open_only = isinstance(point, OpenPoint)
        beneath = (
            self._topics_of_dependent_decisions(decision, open_only) for decision in point.decisions
        )
        return frozenset(map(_topic_from_decision_id, point.decisions)).union(*beneath)

    def unknown_answers_behind(self, decision: DecisionTaken) -> list[OpenPoint]:
        """Return the unknown answers that a decision rests on, in the order of the advice."""
        result = {
            place
            for key in (decision.id, *self._all_prerequisite_decision_ids(decision))
            for place in self._open_question_positions_by_decision.get(key, ())
        }
        return [self._advice.open_questions[place] for place in sorted(result)]

    @cached_property
    def _open_question_positions_by_decision(self) -> dict[str, list[int]]:
        result: dict[str, list[int]] = {}
        for place, point in enumerate(self._advice.open_questions):
            for decision in point.decisions:
                result.setdefault(decision, []).append(place)
        return result

    def _all_prerequisite_decision_ids(self, decision: DecisionTaken) -> set[str]:
        result: set[str] = set()
        waiting = [*decision.rests_on]
        while waiting:
            key = waiting.pop()
            if key not in result:
                result.add(key)
                waiting += self._shown[key].rests_on
        return result

    def _topics_of_dependent_decisions(self, decision: str, open_only: bool) -> frozenset[str]:
        if (decision, open_only) not in self._topics:
            below = self._next.get(decision, [])
            direct = (
                _topic_from_decision_id(key)
                for key in below
                if not open_only or self._shown[key].is_open
            )
            further = (self._topics_of_dependent_decisions(key, open_only) for key in below)
            self._topics[decision, open_only] = frozenset(direct).union(*further)
        return self._topics[decision, open_only]


def _topic_from_decision_id(decision: str) -> str:
    return decision.partition("/")[0]
