"""The steps of the plan that lead to the acceptance tests and to the runbook."""

from __future__ import annotations

from collections.abc import Iterator

from documents.handover.build.scope import ClusterScope
from knowledge.briefing.failures.operations import window_for_stopping

QUOTED_TASKS = (
    "check-controller-after-failover",
    "plan-full-copy-after-failover",
    "rehearse-reversing-the-partnership",
)
"""Tasks whose own text stands in the runbook's chapter on failover."""
RUNBOOK_TASKS = (
    "write-failover-runbook",
    "decide-when-failover-is-final",
    "rehearse-planned-failover",
    "plan-reverse-replication",
    "keep-old-primary-off",
    "catch-delays-and-forgotten-reversals",
    "rehearse-forced-start",
    *QUOTED_TASKS,
)
"""Tasks that the runbook covers, so that they are no steps of the plan."""


def rehearsal_steps(scope: ClusterScope) -> Iterator[tuple[str, str]]:
    """Yield the wording key and the slot of each step, at the first cluster of a site."""
    if not scope.cluster.position:
        yield window_for_stopping(scope.blueprint, scope.site), "failure-tests"
        if scope.site == scope.context.sites[0]:
            yield "runbook", "tests"
