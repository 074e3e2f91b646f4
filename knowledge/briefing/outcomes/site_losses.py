"""What the loss of one site means, for its own systems and for those of other sites."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from math import inf

from knowledge.briefing.outcomes.recoveries import Recovery
from knowledge.estate.assessment.failures.ways import Incident


@dataclass(frozen=True, slots=True)
class SiteLoss:
    """The workloads of a lost site by their fate, and those of other sites that it can stop."""

    site: str
    recovering: tuple[str, ...]
    in_doubt: tuple[str, ...]
    down: tuple[str, ...]
    stopped_elsewhere: tuple[str, ...]


def site_loss_of(site: str, recoveries: Iterable[Recovery]) -> SiteLoss:
    """Sort the recoveries after the loss of a site by their fate."""
    recovering, in_doubt, down, elsewhere = [], [], [], []
    for recovery in recoveries:
        if recovery.incident is Incident.OTHER_SITE:
            if recovery.cell.outage.worst == inf:
                elsewhere.append(recovery.workload)
        elif recovery.is_sure:
            recovering.append(recovery.workload)
        elif recovery.cell.way.stays_down:
            down.append(recovery.workload)
        else:
            in_doubt.append(recovery.workload)
    return SiteLoss(site, tuple(recovering), tuple(in_doubt), tuple(down), tuple(elsewhere))
