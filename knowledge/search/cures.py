"""Finds the smallest change that cures a missed requirement, trying the cheapest ones first."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from heapq import heappop, heappush
from itertools import count
from math import inf
from operator import attrgetter

from knowledge.advice import Advice, Noted
from knowledge.estate.assessment.causes import Cause
from knowledge.estate.assessment.checks.denials import is_status_set_by_denial
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure, Row, Status
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.workloads import question_id_for_limit
from knowledge.search.candidate_backups import restore_limit_raised_until_met
from knowledge.search.candidate_changes import (
    Changes,
    achievable_limit,
    is_shortage,
)
from knowledge.search.candidate_methods import (
    MethodUse,
    methods_meeting_requirement,
    refused_methods_with_way_out,
)
from knowledge.search.change_builders import site_change
from knowledge.search.changes import Change, Point, design_with_changes, places_in_design
from knowledge.search.cluster_sample import advice_on_cluster_sample
from knowledge.search.cure_trials import Cure as Cure
from knowledge.search.cure_trials import (
    allowed_candidate_changes,
    can_try_on_one_workload,
    is_directory_rpo,
    is_sound_for_directory,
)
from knowledge.search.effort import METHOD, effort_of_changing
from knowledge.search.lasting_results import cached_across_keeping
from knowledge.search.proposals.variant_search import two_site_clusters_for_workload
from knowledge.search.proposals.variants import adopted, trial_with_proposals
from knowledge.search.trials import (
    MISSED,
    advice_after,
    design_reduced_to_workloads,
    is_small_design,
    trial_as_it_stands,
    worse_than,
)
from knowledge.search.weakening import (
    drops_a_requirement,
    requirement_key,
    sites_narrowed_to_building_loss,
)
from knowledge.terms import ReasonStatus, Severity

MAX_TRIALS, MAX_LARGE_TRIALS = 10, 3
"""The most trials for one row. The second applies to trials on much of a large design."""
_MAX_RIVALS = 2
_MAX_METHODS, _MAX_FURTHER_TRIALS = 3, 3
"""The most methods to confirm for one row, and the most further trials after each method."""
_ROW_KEY = attrgetter("key")


def cure_for_row(advice: Advice, row: Row) -> Cure | None:
    """Return the cure for a missed row, which every output shows; None if none is found."""
    usual = usual_cure_for_row(advice, row)
    if usual and is_directory_rpo(advice, row):
        find = partial(_cure_of_directory, advice, row, usual)
        return cached_across_keeping(advice, f"directory cure {row.key}", find)
    if row.event is not Event.MAINTENANCE or row.status not in MISSED:
        return usual
    lighter = cached_across_keeping(
        advice, f"second host {row.key}", partial(_cure_by_second_host, advice, row)
    )
    return lighter if lighter and (usual is None or lighter.effort < usual.effort) else usual


def _cure_of_directory(advice: Advice, row: Row, usual: Cure) -> Cure | None:
    """Return a cure that copies no domain controller. Sites are joined only for other systems."""
    is_sound = partial(is_sound_for_directory, advice, row)
    if usual.one_cluster:
        missed = (own for own in assessment_of(advice).rows if own.status in MISSED)
        stands = any(
            own.event is Event.SITE and not is_directory_rpo(advice, own) for own in missed
        )
    else:
        stands = is_sound(
            usual.method.advice if usual.method else advice_after(advice, usual.changes)
        )
    return usual if stands else _find_best_cure(advice, row, is_sound, may_join=False)


def _cure_by_second_host(advice: Advice, row: Row) -> Cure | None:
    """Return the cure that gives the VMs of a single host somewhere to move, without an array."""
    cluster = assessment_of(advice).blueprint.clusters[row.cluster]
    if cluster.hosts != 1 or not is_small_design(advice):
        return None
    added = site_change(cluster, "host_count", 2)
    start, goal = advice_after(advice, added.items()), _Goal(advice, row, _ROW_KEY)
    cure = _cure_with_remaining_changes(start, goal, confirm=False, trials=MAX_TRIALS)
    return cure and replace(cure, changes=tuple((added | dict(cure.changes)).items()))


def usual_cure_for_row(advice: Advice, row: Row) -> Cure | None:
    """Return the cure by which misses are grouped into decisions, and which so fixes their ids."""
    if row.status not in MISSED:
        return None
    return cached_across_keeping(advice, f"cure {row.key}", partial(_find_best_cure, advice, row))


def rival_cures(advice: Advice, rows: Sequence[Row]) -> Iterator[Cure]:
    """Yield a few changes of sites and links, besides the rows' own cures, that cure them all."""
    own = [dict(cure.changes) for row in rows if (cure := cure_for_row(advice, row))]
    candidates = {
        tuple(changes.items())
        for row in rows
        for changes in allowed_candidate_changes(advice, row)
        if all(point.entity != "workload" for point in changes)
        if not any(changes.keys() <= tried.keys() for tried in own)
    }
    goals, places = [_Goal(advice, row, _ROW_KEY) for row in rows], places_in_design(advice.design)

    def rank(changes: tuple[Change, ...]) -> tuple[object, ...]:
        what = [
            (at.question, str(value), [places["site", name] for name in at.names])
            for at, value in changes
        ]
        return Cure(changes).effort, what

    for changes in sorted(candidates, key=rank)[:_MAX_RIVALS]:
        trial = advice_after(advice, changes)
        if not any(goal.unmet_or_worsened_row(trial) for goal in goals):
            cure = goals[0].cure_from_trial(trial, changes)
            if cure.is_plain and goals[0].trial_keeps_method_and_requirements(trial):
                yield cure


def refusal_postpones_cure_in_large_design(advice: Advice, row: Row) -> bool:
    """Tell whether a refusal must be resolved before a cure is searched for the row.

    Resolving the refusal changes the workload's protection. A small design is searched anyway.
    """
    if not row.chain or is_shortage(row) or is_small_design(advice):
        return False
    return row.workload in map(attrgetter("name"), assessment_of(advice).blueprint.obstacles)


def _find_best_cure(
    advice: Advice,
    row: Row,
    is_sound: Callable[[Advice], bool] = lambda _: True,
    *,
    may_join: bool = True,
) -> Cure | None:
    if refusal_postpones_cure_in_large_design(advice, row):
        return None
    cures = _cures_by_changing_answers(advice, row, is_sound)
    if is_status_set_by_denial(row):
        return next((cure for cure in cures if not cure.is_concession), None)
    smallest = min((cure.effort for cure in cures if not cure.is_concession), default=inf)
    if smallest > METHOD:
        cures += _cures_by_changing_method(
            methods_meeting_requirement(advice, row), row, smallest, is_sound
        )
    # Rebuilding sites, or providing for a refused method, comes last.
    if may_join and all(cure.is_concession for cure in cures):
        cures += _cures_by_joining_sites(advice, row)
    if all(cure.is_concession for cure in cures):
        cures += _cures_by_changing_method(
            refused_methods_with_way_out(advice, row), row, inf, is_sound
        )
    limit = achievable_limit(row)
    if all(cure.narrowed_sites for cure in cures) and limit and limit > (row.required or 0):
        return _cure_by_relaxing_limit(advice, row, limit)
    has_no_copy = limit is None and len(advice.design.sites) == 1
    return min(cures, key=partial(_cure_sort_key, has_no_copy=has_no_copy), default=None)


def _cures_by_changing_answers(
    advice: Advice, row: Row, is_sound: Callable[[Advice], bool]
) -> list[Cure]:
    """Return the cures that only change answers.

    To save time, the changes may be tried on only a part of a large design.
    """
    changes = next(allowed_candidate_changes(advice, row), None)
    if changes is None:
        return []
    start, trials = advice, MAX_LARGE_TRIALS
    if is_small_design(advice):
        trials = MAX_TRIALS
    elif can_try_on_one_workload(row, changes):
        start, trials = (
            trial_as_it_stands(design_reduced_to_workloads(advice, row.workload), advice),
            MAX_TRIALS,
        )
    elif row.workload and row.measure is Measure.SUPPORT:
        start = advice.once(
            f"sample of {row.cluster}",
            partial(
                advice_on_cluster_sample,
                advice,
                row.cluster,
                lambda missed: any(allowed_candidate_changes(advice, missed)),
            ),
        )
    goal = _Goal(start, row, _ROW_KEY, is_sound)
    cure = _search_least_effort_cure(start, goal, row, trials, confirm=is_small_design(advice))
    nearest = (
        goal.smallest_concession_from_failed_trials()
        if cure is None or cure.is_concession
        else None
    )
    return [found for found in (cure, nearest) if found]


def _cures_by_changing_method(
    uses: Sequence[MethodUse], target: Row, smallest: float, is_sound: Callable[[Advice], bool]
) -> Iterator[Cure]:
    """Yield ever smaller cures that use another method, each with the further changes it needs."""
    for use in uses[:_MAX_METHODS]:
        if use.effort >= smallest or not is_sound(use.advice):
            continue
        goal = _Goal(
            use.table.trial_base_advice,
            target,
            partial(_row_key_before_workload_split, use),
            use.is_used_in_advice,
        )
        found = _cure_with_remaining_changes(use.advice, goal, confirm=not use.table.on_excerpt)
        if found is None or use.changes_mention_new_site(found.changes):
            continue
        cure = replace(found, method=use)
        if cure.effort < smallest:
            smallest = smallest if cure.is_concession else cure.effort
            yield cure


def _row_key_before_workload_split(use: MethodUse, row: Row) -> Hashable:
    """Return a key that finds a row even if a method split its workload into single servers."""
    if row.workload and row.workload not in assessment_of(use.table.advice).blueprint.workloads:
        row = replace(row, workload=use.table.name)
    return (
        (row.workload, row.event, row.measure)
        if row.workload and row.event is not Event.NORMAL
        else row.key
    )


def _cure_with_remaining_changes(
    start: Advice, goal: _Goal, *, confirm: bool, trials: int = _MAX_FURTHER_TRIALS
) -> Cure | None:
    """Return a cure with the changes, if any, that a rebuilt design needs to reach the goal.

    Return None if no such changes are found.
    """
    if not goal.trial_keeps_method_and_requirements(start):
        return None
    missed_row = goal.unmet_or_worsened_row(start)
    if missed_row is None:
        reaches = next((row.achieved for row in goal.target_rows_in_trial(start)), None)
        return replace(goal.cure_from_trial(start, ()), reaches=reaches)
    if missed_row.status not in MISSED:
        return None
    return _search_least_effort_cure(start, goal, missed_row, trials, confirm=confirm)


def _cure_by_relaxing_limit(advice: Advice, row: Row, limit: int) -> Cure:
    """Return the cure that loosens the row's limit.

    For the looser limit the rules may choose another method, which has its own risks.
    """
    if (row.event, row.measure) == (Event.CORRUPTION, Measure.RTO):
        limit = restore_limit_raised_until_met(assessment_of(advice).blueprint, row.workload, limit)
    cure = Cure((_change_relaxing_limit(row, limit),), relaxes=True)
    if not is_small_design(advice):
        return cure
    goal = _Goal(advice, row, _ROW_KEY)
    return replace(
        cure, drawbacks=goal.new_warnings(_advice_with_new_proposals(advice, cure.changes, advice))
    )


def _advice_with_new_proposals(advice: Advice, changes: Iterable[Change], before: Advice) -> Advice:
    """Return the advice after the changes, with proposals made again.

    The changes may make room for a partner, which is then proposed.
    """
    return trial_with_proposals(design_with_changes(adopted(advice.design), changes), before)


def _cure_sort_key(cure: Cure, *, has_no_copy: bool) -> tuple[bool, bool, float]:
    """Return a key that puts full cures first, then the cures that loosen a limit.

    Cures that survive only the loss of one building come last. With ``has_no_copy`` they come
    before looser limits, because no copy at another site is given up.
    """
    size = cure.reaches[1] if cure.relaxes and cure.reaches else cure.effort
    return cure.is_concession, cure.relaxes if has_no_copy else bool(cure.narrowed_sites), size


def _change_relaxing_limit(row: Row, limit: int) -> Change:
    return Point("workload", (row.workload,), question_id_for_limit(row.event, row.measure)), limit


def _cures_by_joining_sites(advice: Advice, target: Row) -> Iterator[Cure]:
    if target.event is not Event.SITE or not target.workload:
        return
    for joined in two_site_clusters_for_workload(advice, target.workload):
        goal = _Goal(advice, target, requirement_key, joined=joined.sites)
        trial = joined.variant.advice
        if cure := _cure_with_remaining_changes(
            trial, goal, confirm=False
        ) or goal.cure_with_looser_limit_from_trial(trial, ()):
            yield replace(cure, one_cluster=joined)


def _search_least_effort_cure(
    advice: Advice, goal: _Goal, target: Row, trials: int, *, confirm: bool
) -> Cure | None:
    """Return the cure of least effort that reaches the goal; None if none is found.

    Failed trials are added to ``goal.failures``. With ``confirm``, changes that pass are tried
    again with everything that is proposed after them.

    A cure that survives only the loss of one building, not of the site, is returned only if no
    other cure passes.
    """
    queue: list[tuple[int, int, Changes]] = []
    serial, seen, narrowing = count(), {target}, None

    def queue_candidates(state: Advice, row: Row, made: Changes) -> None:
        for more in allowed_candidate_changes(state, row):
            changes = made | more
            heappush(queue, (effort_of_changing(changes), next(serial), changes))

    queue_candidates(advice, target, {})
    for _ in range(trials):
        if not queue:
            break
        changes = heappop(queue)[2]
        trial = advice_after(advice, changes.items())
        missed_row = goal.unmet_or_worsened_row(trial)
        if missed_row is None and confirm:
            trial = _advice_with_new_proposals(advice, changes.items(), trial)
            missed_row = goal.unmet_or_worsened_row(trial)
        if not goal.trial_keeps_method_and_requirements(trial):
            continue
        if missed_row is None:
            cure = goal.cure_from_trial(trial, tuple(changes.items()))
            if not cure.is_concession:
                return cure
            narrowing = narrowing or cure
            continue
        goal.failures.append((trial, tuple(changes.items())))
        if missed_row not in seen and missed_row.status in MISSED:
            seen.add(missed_row)
            queue_candidates(trial, missed_row, changes)
    return narrowing


def firm_warnings(advice: Advice) -> Iterator[Noted]:
    """Yield the findings more severe than a note that no unknown answer puts in doubt."""
    for noted in advice.findings:
        if noted.severity != Severity.INFO and noted.status == ReasonStatus.FIRM:
            yield noted


def _ids_of_firm_warnings(advice: Advice) -> frozenset[str]:
    return frozenset(noted.id for noted in firm_warnings(advice))


def _make_worse_row_test(advice: Advice, key: Callable[[Row], Hashable]) -> Callable[[Row], bool]:
    """Return a function that tells whether a row is worse than it is in the advice.

    For the usual key, all missed rows of a design share one function, so that the cost stays
    linear.
    """
    comparison = partial(worse_than, assessment_of(advice).rows, key)
    return advice.once("worse rows", comparison) if key is _ROW_KEY else comparison()


class _Goal:
    """The aim of a search: one row must be met while no other row gets worse.

    ``key`` identifies the same row in another design. ``is_built`` tells whether a trial has the
    method that is tried. ``joined`` are the sites that become one. ``failures`` are the trials that
    did not reach the goal.
    """

    def __init__(
        self,
        advice: Advice,
        target: Row,
        key: Callable[[Row], Hashable],
        is_built: Callable[[Advice], bool] = lambda _: True,
        joined: Collection[str] = (),
    ) -> None:
        self._target, self._key, self._is_built = target, key, is_built
        self._before, self._joined = assessment_of(advice), joined
        self.failures: list[tuple[Advice, tuple[Change, ...]]] = []
        self._is_worse = _make_worse_row_test(advice, key)
        self._known = advice.once("firm warnings", partial(_ids_of_firm_warnings, advice))

    def trial_keeps_method_and_requirements(self, trial: Advice) -> bool:
        """Tell whether a trial uses the method that is tried and still judges every requirement."""
        return self._is_built(trial) and not drops_a_requirement(self._before, assessment_of(trial))

    def cure_from_trial(self, trial: Advice, changes: tuple[Change, ...]) -> Cure:
        """Return the cure for a trial that reaches the goal."""
        return Cure(
            changes,
            drawbacks=self.new_warnings(trial),
            narrowed_sites=self._sites_narrowed_to_building_loss(trial),
        )

    def _sites_narrowed_to_building_loss(self, trial: Advice) -> tuple[str, ...]:
        return sites_narrowed_to_building_loss(self._before, assessment_of(trial), self._joined)

    def new_warnings(self, trial: Advice) -> tuple[Noted, ...]:
        """Return the warnings of a trial that the design did not have before, one of each kind."""
        new = {noted.id: noted for noted in firm_warnings(trial) if noted.id not in self._known}
        return tuple(new.values())

    def target_rows_in_trial(self, trial: Advice) -> list[Row]:
        """Return the rows of a trial that correspond to the target row."""
        wanted, measure = self._key(self._target), self._target.measure
        rows = assessment_of(trial).rows
        return [row for row in rows if row.measure is measure and self._key(row) == wanted]

    def unmet_or_worsened_row(self, trial: Advice) -> Row | None:
        """Return the target row if it is still not met, else a row that got worse, else None."""
        for row in self.target_rows_in_trial(trial):
            if row.status is not Status.MET and row.reason != Cause.FIGURE_MISSING:
                return row
        rows = assessment_of(trial).rows
        return next((row for row in rows if row.status in MISSED and self._is_worse(row)), None)

    def smallest_concession_from_failed_trials(self) -> Cure | None:
        """Return the cure made from the failed trial that needs the smallest concession, if any."""
        failures = sorted(
            self.failures, key=lambda failure: self._worst_target_seconds_in_trial(failure[0])
        )
        cures = (
            self.cure_with_looser_limit_from_trial(trial, changes) for trial, changes in failures
        )
        return next(filter(None, cures), None)

    def _worst_target_seconds_in_trial(self, trial: Advice) -> float:
        achieved = next((row.achieved for row in self.target_rows_in_trial(trial)), None)
        return achieved[1] if achieved else inf

    def cure_with_looser_limit_from_trial(
        self, trial: Advice, changes: tuple[Change, ...]
    ) -> Cure | None:
        """Return a cure of the changes plus the looser limit that they meet.

        Return None unless that limit is shorter than the limit that is met at present.
        """
        if not self.trial_keeps_method_and_requirements(
            trial
        ) or self._sites_narrowed_to_building_loss(trial):
            return None
        for row in self.target_rows_in_trial(trial)[:1]:
            limit = achievable_limit(row)
            if limit and (row.required or 0) < limit < (achievable_limit(self._target) or inf):
                relaxed = _change_relaxing_limit(row, limit)
                if self.unmet_or_worsened_row(advice_after(trial, [relaxed])) is None:
                    return Cure(
                        (*changes, relaxed),
                        relaxes=True,
                        reaches=row.achieved,
                        drawbacks=self.new_warnings(trial),
                    )
        return None
