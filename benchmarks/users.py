"""Twenty users of one process for each core behind Caddy.

In a round they click for 45 seconds (``harness/crowd.py``).
"""

from __future__ import annotations

import os
from collections.abc import Iterator

from benchmarks.figures import Figure, median_figure
from benchmarks.harness import crowd
from benchmarks.harness.clicks import percentile
from benchmarks.release import ROUNDS, Effort


def figures(effort: Effort) -> Iterator[Figure]:
    """The waits, and what the users cost our processes."""
    users, seconds = (2, crowd.EVERY_S) if effort.trial else (20, 45)
    rounds = [
        crowd.at_once(users, seconds, processes=os.cpu_count() or 1)
        for _ in range(effort.rounds or ROUNDS)
    ]
    for name, share in (("median", 50), ("95th percentile", 95)):
        waits = [percentile(found.times, share) / 1000 for found in rounds]
        yield median_figure(f"{users} users clicking every 5 s, {name}", waits)
    errors = sum(len(found.problems) for found in rounds)
    yield Figure("errors of the server", errors, most=0, listed=True)
    memory = max(found.for_each for found in rounds)
    yield Figure("memory of the server for each user", memory or None, " MB", listed=True)
