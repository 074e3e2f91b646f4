"""The plan as one value, which every output tells."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from knowledge.advice import Advice
from knowledge.briefing.decision_kinds import Missed, Refused


@dataclass(frozen=True)
class Plan:
    """The causes of a design's faults, each with its fix, and the design ``after`` all of them.

    The ``decisions`` are in the order of the work. ``accepted`` are the misses that the customer
    lives with, which the plan leaves alone.
    """

    decisions: tuple[Refused | Missed, ...]
    after: Advice
    accepted: tuple[Refused | Missed, ...]
    ids_by_earlier_id: Mapping[str, tuple[str, ...]]
    """The decisions that now stand for a stored id under which nothing was decided."""

    @property
    def steps(self) -> tuple[Refused | Missed, ...]:
        """The decisions that have a recommended fix."""
        return tuple(own for own in self.decisions if own.has_recommended_fix)

    @property
    def is_partial(self) -> bool:
        """Whether the design is too large for all its fixes to be searched at once."""
        return any(own.is_postponed for own in self.decisions)
