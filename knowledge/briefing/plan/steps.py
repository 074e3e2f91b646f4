"""Finds the steps of the plan: take the first recommended fix, assess again, and repeat."""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterable, Sequence
from dataclasses import replace

from knowledge.advice import Advice
from knowledge.briefing.choices.fixes import offered_fixes, tried_fix
from knowledge.briefing.choices.needed_steps import (
    advice_after_fixes,
    problems_covered,
    settles_as_tried,
)
from knowledge.briefing.decision_kinds import Choice, Missed, Refused
from knowledge.briefing.grouping import group_by_key
from knowledge.briefing.plan.causes import causes_of, missed_requirements_key, with_remedies
from knowledge.briefing.plan.open_faults import OpenFaults
from knowledge.search.closest_figures import is_beyond_every_method
from knowledge.search.trials import MAX_WHOLE_WORKLOADS

BUDGET = 2000
"""The work for the plan of a large design, in workloads judged. It is charged in advance, so that
the result depends on neither a clock nor a cache."""
_WHOLE_TRIALS_FOR_STEP, _EXCERPTS_FOR_MISS, _EXCERPTS_FOR_REFUSAL = 4, 3, 45


class StepSearch:
    """Works through the causes of a design. ``state`` is the design after the ``found`` ones."""

    def __init__(
        self, advice: Advice, accepted_ids: Collection[str], accepted: Iterable[Refused | Missed]
    ) -> None:
        self.state = advice
        self.found: list[Refused | Missed] = []
        self.accepted: list[Refused | Missed] = []
        self._advice, self._accepted_ids, self._faults = advice, accepted_ids, OpenFaults(advice)
        self._left_alone: set[Hashable] = set()
        self._settled: set[Hashable] = set()
        self._searched: dict[str, Refused | Missed] = {}
        self._budget = BUDGET
        for decision in accepted:
            self._faults.withhold(decision)
            self._accept(decision)

    def run(self) -> None:
        """Take all fixes, then the concessions, and last list what is left without a fix."""
        waiting = set[Hashable]().union(
            *map(self._problems_of, filter(self._is_out_of_reach, causes_of(self.state)))
        )
        while cause := self._next_cause(waiting):
            if cause.has_recommended_fix and not cause.best_fix.is_concession:
                self._take(cause)
            else:
                waiting |= self._problems_of(cause)
        waiting = set()
        while cause := self._next_cause(waiting):
            if cause.has_recommended_fix:
                self._take(self._with_like_concessions(cause))
            else:
                waiting |= self._problems_of(cause)
        left = map(self._with_fixes, causes_of(self.state, without=self._left_alone))
        for first, *others in group_by_key((self._kind_of_rest(own), own) for own in left).values():
            remedies = [remedy for own in (first, *others) for remedy in own.remedies]
            self._take(with_remedies(self.state, first, remedies))

    def _is_out_of_reach(self, cause: Refused | Missed) -> bool:
        is_blocked = isinstance(cause, Refused) and not cause.is_for_missed_target
        return not is_blocked and any(
            is_beyond_every_method(self.state, row) for row in cause.rows_to_cure
        )

    def _kind_of_rest(self, cause: Refused | Missed) -> Hashable:
        return cause.id if cause.fixes else (cause.is_postponed, missed_requirements_key(cause))

    def _next_cause(self, waiting: set[Hashable]) -> Refused | Missed | None:
        causes = causes_of(self.state, without=self._left_alone | waiting)
        affordable = next(filter(self._is_affordable, causes), None)
        return affordable and self._with_fixes(affordable)

    def _problems_of(self, cause: Refused | Missed) -> frozenset[Hashable]:
        return problems_covered(self.state, cause)

    def _cost_of(self, cause: Refused | Missed) -> int:
        workloads = len(self._advice.design.workloads)
        if workloads <= MAX_WHOLE_WORKLOADS or cause.id in self._searched:
            return 0
        groups = (own for own in cause.remedies if not own.cured_along)
        excerpts = _EXCERPTS_FOR_MISS * sum(own.rows[0].status.is_known for own in groups)
        if isinstance(cause, Refused):
            unlike = {self.state.alike("workload", name)[0] for name in cause.workloads}
            excerpts += _EXCERPTS_FOR_REFUSAL * (len(unlike) + len(cause.sites))
        return excerpts and _WHOLE_TRIALS_FOR_STEP * workloads + excerpts * MAX_WHOLE_WORKLOADS

    def _is_affordable(self, cause: Refused | Missed) -> bool:
        return not self._searched or self._cost_of(cause) <= max(self._budget, 0)

    def _with_fixes(self, cause: Refused | Missed, state: Advice | None = None) -> Refused | Missed:
        """Return a cause with its fixes. One that has waited unchanged is not searched again."""
        state = state or self.state
        if not self._is_affordable(cause):
            return replace(cause, is_postponed=True, raised_in=state)
        self._budget -= self._cost_of(cause)
        if (known := self._searched.get(cause.id)) is None:
            fixes = offered_fixes(state, cause)
        elif not known.has_recommended_fix:
            fixes = known.fixes or ()
        else:
            after = advice_after_fixes(state, [known.best_fix])
            if after and settles_as_tried(known.best_fix, state, after):
                fixes = tried_fix(known.best_fix, cause, state, after), *(known.fixes or ())[1:]
            else:
                fixes = offered_fixes(state, cause)
        # A fix that only undoes what an earlier step has undone would never end the search.
        fixes = tuple(
            own for own in fixes if not (own.tried and own.tried.settled <= self._settled)
        )
        cause = replace(cause, fixes=fixes, raised_in=state)
        self._searched[cause.id] = cause
        return cause

    def _with_like_concessions(self, first: Refused | Missed) -> Refused | Missed:
        """Return one cause for all systems that have to relax the same target."""
        alike, after, key = [first], first.best_fix.trial.after, missed_requirements_key(first)
        while first.best_fix.is_concession and isinstance(first, Missed):
            seen = self._left_alone.union(*map(self._problems_of, alike))
            causes = (
                own for own in causes_of(after, without=seen) if missed_requirements_key(own) == key
            )
            cause = next((self._with_fixes(own, after) for own in causes), None)
            if not (cause and cause.has_recommended_fix and cause.best_fix.is_concession):
                break
            alike.append(cause)
            after = cause.best_fix.trial.after
        return first if len(alike) == 1 else self._one_cause_for_all(alike)

    def _one_cause_for_all(self, alike: Sequence[Refused | Missed]) -> Refused | Missed:
        """Join causes whose fixes were found one after the other."""
        first, after = alike[0], alike[-1].best_fix.trial.after
        whole = with_remedies(
            self.state, first, [remedy for own in alike for remedy in own.remedies]
        )
        fixes = [tried_fix(_joined([own.best_fix for own in alike]), whole, self.state, after)]
        seconds = [[fix for fix in own.fixes or () if fix.tried][-1] for own in alike]
        differ = any(second is not own.best_fix for second, own in zip(seconds, alike, strict=True))
        if differ and (other := advice_after_fixes(self.state, seconds)):
            fixes.append(tried_fix(_joined(seconds), whole, self.state, other))
        complete = (own for own in fixes if own.trial.settled >= fixes[0].trial.settled)
        return replace(whole, fixes=tuple(complete))

    def _take(self, cause: Refused | Missed) -> None:
        decision = self._faults.take(cause)
        if decision.id in self._accepted_ids:
            self._accept(decision)
            return
        self.found.append(cause)
        if cause.has_recommended_fix:
            self._settled |= cause.best_fix.trial.settled
            self.state = cause.best_fix.trial.after

    def _accept(self, decision: Refused | Missed) -> None:
        self.accepted.append(decision)
        self._left_alone.update(*map(self._problems_of, (decision, *decision.settles)))


def _joined(fixes: Sequence[Choice]) -> Choice:
    return Choice(
        "",
        remedies=tuple(remedy for fix in fixes for remedy in fix.remedies),
        changes=tuple(change for fix in fixes for change in fix.changes),
        narrowed_sites=tuple(site for fix in fixes for site in fix.narrowed_sites),
    )
