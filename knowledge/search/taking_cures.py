"""Applies a cure, and finds which other misses it removes and which protection is lost by it."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial

from facts.design import Design
from knowledge.advice import Advice
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Row
from knowledge.search.candidate_methods import TRIAL_SITE
from knowledge.search.changes import Change, design_with_changes
from knowledge.search.comparison.protection import Loss, lost_protection
from knowledge.search.cures import Cure, cure_for_row
from knowledge.search.fix_ranking import orders_less
from knowledge.search.kept_facts import advice_with_owned_changes_as_plans
from knowledge.search.lasting_results import cached_across_keeping, has_inherited_results
from knowledge.search.proposals.variants import adopted, trial_with_proposals
from knowledge.search.shared_causes import extend_cure_to_same_cause
from knowledge.search.trials import MISSED, advice_after, is_small_design
from knowledge.search.weakening import requirement_key


def advice_after_cure(advice: Advice, rows: Sequence[Row], cure: Cure, new_site: str) -> Advice:
    """Return the advice after the cure of the rows is applied to all systems with the same cause.

    A recovery site that the cure adds is called ``new_site``. A change to something that the
    customer owns becomes a planned value.
    """
    changes = extend_cure_to_same_cause(advice, rows, cure).changes
    return advice_with_owned_changes_as_plans(
        advice, _apply_cure(advice, rows, cure, changes, new_site)
    )


def advice_after_curing_changes(advice: Advice, changes: Sequence[Change]) -> Advice:
    """Return the advice after exactly these changes. Those to something owned become plans."""
    after = _advice_after_changes_adopting_if_unmet(advice, changes)
    return advice_with_owned_changes_as_plans(advice, after)


def rows_still_missed(advice: Advice, rows: Sequence[Row]) -> tuple[Row, ...]:
    """Return the missed rows of a changed design that correspond to some earlier rows."""
    missed = {row.key: row for row in assessment_of(advice).rows if row.status in MISSED}
    return tuple(missed[row.key] for row in rows if row.key in missed)


def rows_cured_by(
    advice: Advice, rows: Sequence[Row], cure: Cure, among: Collection[Row]
) -> set[Row]:
    """Return the missed rows of ``among`` that the cure of ``rows`` also cures.

    In a large design, a cure that changes a workload is not tried, unless it joins two sites. The
    rows are then found by comparing their own cures with this cure.
    """
    covered, changes = extend_cure_to_same_cause(advice, rows, cure)
    if is_small_design(advice) or cure.one_cluster:
        after = assessment_of(_apply_cure(advice, rows, cure, changes, TRIAL_SITE))
    elif cure.changes_no_workload:
        after = assessment_of(advice_after(advice, changes))
    else:
        return set(covered).intersection(among) | _rows_whose_cure_is_included(
            advice, covered, cure, among
        )
    missed = [row for row in after.rows if row.status in MISSED]
    keys, kinds = {row.key for row in missed}, {requirement_key(row) for row in missed}
    clusters, workloads = after.blueprint.clusters, {"", *after.blueprint.workloads}
    cured_workloads = {row.workload for row in rows}
    return {
        row
        for row in among
        if row.workload in workloads or row.workload in cured_workloads
        if row.key not in keys
        if (row.cluster in clusters and not row.chain) or requirement_key(row) not in kinds
    }


def _rows_whose_cure_is_included(
    advice: Advice, covered: Sequence[Row], cure: Cure, among: Collection[Row]
) -> set[Row]:
    """Return further rows of the covered workloads whose own cure is a part of the given cure."""
    names = {row.workload for row in covered}
    requirements = {
        (row.event, row.measure, row.reason, row.required)
        for row in among
        if row.workload == covered[0].workload and _is_part_of_cure(cure_for_row(advice, row), cure)
    }
    return {
        row
        for row in among
        if row.workload in names
        if (row.event, row.measure, row.reason, row.required) in requirements
    }


def _is_part_of_cure(part: Cure | None, whole: Cure) -> bool:
    if part is None or part.one_cluster:
        return False
    part_method, whole_method = (
        use and (use.table.name, use.row.id) for use in (part.method, whole.method)
    )
    return part_method in (None, whole_method) and set(part.changes) <= set(whole.changes)


def protection_lost_by_cure(advice: Advice, row: Row, cure: Cure) -> tuple[Loss, ...]:
    """Return the protection that systems lose by a cure.

    For a large design, a cure that changes a workload is not tried, and the result is empty.
    """
    if not (is_small_design(advice) or cure.changes_no_workload):
        return ()
    if not (is_small_design(advice) or cure.one_cluster):
        find = partial(_protection_lost_in_large_design, advice, cure.changes)
        return cached_across_keeping(advice, f"lost by {cure.changes}", find)
    if cure.method and not cure.changes:
        return lost_protection(advice, cure.method.advice)
    return lost_protection(advice, _apply_cure(advice, [row], cure, cure.changes, TRIAL_SITE))


def _apply_cure(
    advice: Advice, rows: Sequence[Row], cure: Cure, changes: Sequence[Change], new_site: str
) -> Advice:
    if cure.one_cluster:
        design = cure.one_cluster.design
    elif use := cure.method:
        names = list(dict.fromkeys(row.workload for row in rows))
        design = use.design(new_site, names[1:] if names[0] == use.table.name else [])
        if changes:  # they were tried on the variant that the method leads to
            design = adopted(design)
    else:
        return _advice_after_changes_adopting_if_unmet(advice, changes)
    # The cure may have been found before the latest remarks and kept choices.
    design = (
        replace(design, own_words=advice.design.own_words)
        if has_inherited_results(advice)
        else design
    )
    return _recommend_after_changes(design, changes, advice)


def _protection_lost_in_large_design(advice: Advice, changes: Sequence[Change]) -> tuple[Loss, ...]:
    """Return the protection that the changes take from the systems of a large design.

    While other misses remain, the proposals stay fixed, so the trial of the cure can be reused.
    """
    trial = advice_after(advice, changes)
    after = (
        _advice_after_changes_adopting_if_unmet(advice, changes)
        if assessment_of(trial).status.is_met
        else trial
    )
    return lost_protection(advice, after)


def _advice_after_changes_adopting_if_unmet(advice: Advice, changes: Sequence[Change]) -> Advice:
    """Return the advice after a cure that only changes answers.

    The cure was tried with the proposals fixed. They stay open if every requirement is met that
    way, unless that buys a cluster where standalone hosts suffice.
    """

    after = _recommend_after_changes(advice.design, changes, advice)
    if any(advice.design.proposed.values()) and (
        not assessment_of(after).status.is_met or _buys_needless_cluster(advice, changes, after)
    ):
        return _recommend_after_changes(adopted(advice.design), changes, advice)
    return after


def _buys_needless_cluster(advice: Advice, changes: Sequence[Change], after: Advice) -> bool:
    def count_clusters(own: Advice) -> int:
        return sum(cluster.clustered for cluster in assessment_of(own).blueprint.clusters.values())

    if count_clusters(after) <= count_clusters(advice):
        return False
    tried = advice_after(advice, changes)
    is_met = assessment_of(tried).status.is_met
    return is_met and count_clusters(tried) < count_clusters(after) and orders_less(tried, after)


def _recommend_after_changes(design: Design, changes: Sequence[Change], before: Advice) -> Advice:
    return trial_with_proposals(design_with_changes(design, changes), before)
