"""The result of taking a cure, and the protection that it costs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from facts.design import Design
from knowledge.advice import Advice
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Row
from knowledge.search.changes import Change, changed
from knowledge.search.comparison.protection import Loss, lost_protection
from knowledge.search.cures import Cure, trial_of
from knowledge.search.proposals.variants import adopted, recommended
from knowledge.search.trials import is_small


def cured(advice: Advice, rows: Sequence[Row], cure: Cure, new_site: str) -> Advice:
    """Return the advice once a cure is applied to the workloads of some rows.

    A recovery site that the cure adds is called ``new_site``.
    """
    changes = _changes_for_all(rows, cure)
    if cure.one_cluster:
        design = cure.one_cluster.design
    elif use := cure.method:
        names = list(dict.fromkeys(row.workload for row in rows))
        design = use.design(new_site, names[1:] if names[0] == use.table.name else [])
        if changes:  # they were tried on the variant that the method leads to
            design = adopted(design)
    else:
        return _with_answers(advice, changes)
    return _advice_after(design, changes, advice)


def side_effects(advice: Advice, row: Row, cure: Cure) -> tuple[Loss, ...]:
    """Return the protection that systems lose by a cure.

    In a large design, only a cure that all workloads share is tried on the whole.
    """
    if not (is_small(advice) or cure.is_shared):
        return ()
    if not (is_small(advice) or cure.one_cluster):
        find = partial(_side_effects_in_large_design, advice, cure.changes)
        return advice.once(f"lost by {cure.changes}", find)
    if cure.method and not cure.changes:
        return lost_protection(advice, cure.method.advice)
    return lost_protection(advice, cured(advice, [row], cure, "Recovery site"))


def _side_effects_in_large_design(advice: Advice, changes: Sequence[Change]) -> tuple[Loss, ...]:
    """While other misses remain, the proposals stay fixed, so the cure's own trial tells."""
    trial = trial_of(advice, dict(changes))
    after = _with_answers(advice, changes) if assessment_of(trial).status.is_met else trial
    return lost_protection(advice, after)


def _changes_for_all(rows: Sequence[Row], cure: Cure) -> tuple[Change, ...]:
    changes: list[Change] = []
    for point, value in cure.changes:
        if (point.entity, point.label) == ("workload", rows[0].workload):
            changes += ((replace(point, names=(row.workload,)), value) for row in rows)
        else:
            changes.append((point, value))
    return tuple(changes)


def _with_answers(advice: Advice, changes: Sequence[Change]) -> Advice:
    """Proposals stay open if all is met without them; the cure was tried with them fixed."""

    def take() -> Advice:
        after = _advice_after(advice.design, changes, advice)
        if any(advice.design.proposed.values()) and not assessment_of(after).status.is_met:
            return _advice_after(adopted(advice.design), changes, advice)
        return after

    return advice.once(f"cured by {changes}", take)


def _advice_after(design: Design, changes: Sequence[Change], before: Advice) -> Advice:
    return recommended(changed(design, changes), before.as_of, before)
