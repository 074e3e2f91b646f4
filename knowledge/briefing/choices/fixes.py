"""Chooses the fixes that a refusal or a miss offers, the best one first."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import islice

from knowledge.advice import Advice
from knowledge.briefing.choices.concessions import fewer_recovered_systems, looser_limits
from knowledge.briefing.choices.joined_cures import joined_cures
from knowledge.briefing.choices.locality import sites_losing_existing_cluster
from knowledge.briefing.choices.needless_changes import without_needless_changes
from knowledge.briefing.choices.outcomes import advice_after_choice
from knowledge.briefing.choices.ways_out import (
    completed_way,
    is_tried_in_full,
    untried_ways_out,
    works_as_it_is,
)
from knowledge.briefing.decision_kinds import Choice, Missed, Refused, Remedy
from knowledge.estate.blueprint.model import Cluster
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.cure_trials import is_directory_rpo
from knowledge.search.cures import cure_for_row, rival_cures
from knowledge.search.fix_ranking import (
    flaws_of,
    orders_less,
    unweighed_purchases,
)
from knowledge.search.lasting_results import cached_across_keeping
from knowledge.search.proposals.as_built import have_same_blueprint
from knowledge.search.trials import is_small_design

_MAX_OFFERED, _MAX_STARTS = 2, 5
_UNPROTECTED = {
    ("deployment", "standalone"),
    *((f"wishes.{layer}", "nothing") for layer in ("guest_layer", "host_layer", "second_copy")),
}


def offered_fixes(advice: Advice, decision: Refused | Missed) -> list[Choice]:
    """Return up to two fixes. Each takes trials."""
    find = _fixes_of_refusal if isinstance(decision, Refused) else _fixes_of_miss
    return cached_across_keeping(advice, f"fixes of {decision.id}", partial(find, advice, decision))


def fixes_as_found(advice: Advice, decision: Refused | Missed) -> list[Choice]:
    """Return the fixes before they are shortened, compared and selected."""
    starts = [*looser_limits(decision), *untried_ways_out(advice, decision, by_name=True)]
    starts = [*joined_cures(advice, decision), *starts]
    ways = [way for start in starts if (way := completed_way(advice, decision, start))]
    return [*(ways if len(ways) > 1 else ()), *_fixes_that_copy_controllers(advice, decision)]


def _fixes_that_copy_controllers(advice: Advice, decision: Refused | Missed) -> Iterator[Choice]:
    """Yield the usual cures if we advise against one of them, which release 1.7 offered."""
    cured = [own for own in decision.remedies if own.cure and not own.cured_along]
    of_directory = (own for own in cured if is_directory_rpo(advice, own.rows[0]))
    if any(own.cure != cure_for_row(advice, own.rows[0]) for own in of_directory):
        yield Choice("", remedies=tuple(replace(own, is_usual=True) for own in cured))


def _fixes_of_refusal(advice: Advice, decision: Refused | Missed) -> list[Choice]:
    starts = joined_cures(advice, decision)
    if not any(start.is_concession for start in starts):
        starts += looser_limits(decision)
    return _best_ways_out(advice, decision, [*starts, *untried_ways_out(advice, decision)])


def _fixes_of_miss(advice: Advice, decision: Refused | Missed) -> list[Choice]:
    """Return the best fix, followed by a concession or else by the next best fix."""
    fixes, is_small = joined_cures(advice, decision), is_small_design(advice)
    concessions = [*looser_limits(decision)]
    if not fixes:
        fixes = _best_ways_out(advice, decision, untried_ways_out(advice, decision))[:1]
    elif is_small:
        fixes = [without_needless_changes(advice, decision, fix) for fix in fixes]
        fixes = _best_first(advice, [*fixes, *_rival_fixes(advice, decision)])
    if fixes and fixes[0].is_concession:
        return fixes[:1]
    if is_small and not concessions:
        concessions = _best_ways_out(advice, decision, [*fewer_recovered_systems(advice, decision)])
    others = (fix for fix in fixes[1:] if works_as_it_is(advice, decision, fix))
    return [*fixes[:1], *(concessions or islice(others, 1))]


def _rival_fixes(advice: Advice, decision: Refused | Missed) -> Iterator[Choice]:
    """Yield other changes of the sites that settle a miss. A larger change may cost less."""
    rows = tuple(row for remedy in decision.remedies for row in remedy.rows)
    for cure in rival_cures(advice, [remedy.rows[0] for remedy in decision.remedies]):
        fix = Choice("", remedies=(Remedy(rows, cure),))
        if works_as_it_is(advice, decision, fix):
            yield without_needless_changes(advice, decision, fix)


def _best_ways_out(
    advice: Advice, decision: Refused | Missed, starts: Sequence[Choice]
) -> list[Choice]:
    """Complete some first changes, and return the best ways that work."""
    starts = sorted(starts, key=lambda start: start.is_concession)
    if not is_tried_in_full(advice, decision):
        ways = (completed_way(advice, decision, start) for start in starts[:_MAX_OFFERED])
        return [*islice(filter(None, ways), 1)]
    found: list[Choice] = []
    for start in starts[:_MAX_STARTS]:
        if len(found) == _MAX_OFFERED:
            break
        if start.is_concession and any(_includes(start, other) for other in found):
            continue
        if way := completed_way(advice, decision, start):
            found = _best_first(advice, [*found, without_needless_changes(advice, decision, way)])
    return found


def _best_first(advice: Advice, fixes: Sequence[Choice]) -> list[Choice]:
    """Rank fixes, and drop those that add nothing to a better one. Equal ones keep their order."""
    ranked: list[Choice] = []
    for fix in fixes:
        beaten = (place for place, other in enumerate(ranked) if _is_better(advice, fix, other))
        ranked.insert(next(beaten, len(ranked)), fix)
    return [
        fix
        for place, fix in enumerate(ranked)
        if not any(_adds_nothing(advice, fix, better) for better in ranked[:place])
    ]


def _is_better(advice: Advice, fix: Choice, other: Choice) -> bool:
    def rank(own: Choice) -> tuple[object, ...]:
        # Nobody is advised to drop protection that they asked for just because that is cheaper.
        drops = any((point.question, value) in _UNPROTECTED for point, value in own.changes)
        after = advice_after_choice(advice, own)
        return (
            own.is_concession,
            bool(sites_losing_existing_cluster(advice, after)),
            flaws_of(after),
            drops,
        )

    if fix.is_concession and other.is_concession:
        return False  # the one that gives up more would always cost less
    if rank(fix) != rank(other):
        return rank(fix) < rank(other)
    return _is_known_to_cost_less(advice, fix, other)


def _is_known_to_cost_less(advice: Advice, fix: Choice, other: Choice) -> bool:
    """Compare the costs of two fixes. A purchase without a weight is never taken to be free."""
    first, second = advice_after_choice(advice, fix), advice_after_choice(advice, other)
    extras = unweighed_purchases(first, fix.changed_answers)
    other_extras = unweighed_purchases(second, other.changed_answers)
    if extras < other_extras:
        return not orders_less(second, first)
    return extras == other_extras and orders_less(first, second)


def _adds_nothing(advice: Advice, fix: Choice, better: Choice) -> bool:
    """Tell whether a fix includes a better one, or only words the same design differently."""
    if _includes(fix, better):
        return True
    return have_same_blueprint(*(advice_after_choice(advice, own) for own in (fix, better)))


def _includes(fix: Choice, other: Choice) -> bool:
    includes = fix.changed_answers.items() >= other.changed_answers.items()
    return includes and all(step.plain_changes for step in other.remedies)


def platforms_following_from(advice: Advice, fix: Choice) -> list[Cluster]:
    """Return the hosts that a fix clusters or leaves standalone, unless its changes say so."""
    changed = fix.changed_answers
    told = {
        at.label for at in changed if at.question.startswith(("shared_storage.", "wishes.platform"))
    }
    sites = {at.label for at in changed if at.entity == "site"} - told
    clusters = blueprint_of(advice).clusters.values()
    hosts = {own.site: own.hosts for own in clusters if own.site in sites and not own.clustered}
    if not (hosts and is_small_design(advice)):
        return []
    return [
        own
        for own in blueprint_of(advice_after_choice(advice, fix)).clusters.values()
        if own.site in hosts and (own.clustered or own.hosts != hosts[own.site])
    ]
