"""The rows by which a platform or a method is chosen: as if specified hardware were large enough.

With two hosts that lack memory, a cluster restarts nothing, and standalone hosts would seem no
worse. The plan would then have to buy its way back to the cluster. So the architecture is chosen
without that shortage, and the plan mends it afterwards.
"""

from __future__ import annotations

from collections.abc import Sequence

from facts.cluster_plan import QUESTION as CLUSTER_PLAN
from facts.hosts.memory import MEMORY_QUESTIONS
from facts.planned.values import is_known_value
from knowledge.advice import Advice
from knowledge.estate.assessment.evaluate import assessment_of, recovery_rows_given_room
from knowledge.estate.assessment.model import Measure, Row
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.candidate_changes import is_shortage
from knowledge.search.trials import MISSED

_SIZES = (
    *MEMORY_QUESTIONS,
    *("host_count", "host_cores", "volume_gb", "s2d.drives", "s2d.drive_gb", CLUSTER_PLAN),
)


def rows_given_room(advice: Advice) -> Sequence[Row]:
    """Return the rows of the assessment without the shortages of specified hosts and links."""
    return advice.once("rows given room", lambda: _rows_given_room(advice))


def _rows_given_room(advice: Advice) -> Sequence[Row]:
    assessment, specified = assessment_of(advice), _clusters_with_specified_sizes(advice)
    short = {row for row in assessment.rows if row.status in MISSED and is_shortage(row)}
    mendable = {
        row
        for row in short
        if not row.workload and (row.cluster in specified or row.measure is Measure.BANDWIDTH)
    }
    if not mendable:
        return assessment.rows
    roomy = (
        {_requirement(row): row for row in recovery_rows_given_room(assessment, specified)}
        if any(row.workload for row in short)
        else {}
    )
    return [
        roomy.get(_requirement(row), row) if row in short else row
        for row in assessment.rows
        if row not in mendable
    ]


def _requirement(row: Row) -> tuple[str, ...]:
    return row.workload, row.event, row.measure


def _clusters_with_specified_sizes(advice: Advice) -> frozenset[str]:
    """A shortage of hardware that we size ourselves shows that the platform cannot be built."""
    sites = {
        site.name
        for site in advice.design.sites
        if any(is_known_value(site.answers.get(question)) for question in _SIZES)
    }
    clusters = blueprint_of(advice).clusters.values()
    return frozenset(cluster.name for cluster in clusters if cluster.site in sites)
