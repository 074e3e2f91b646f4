"""What each warning or critical finding can lead to; risks are ranked by it."""

from __future__ import annotations

from enum import StrEnum
from pathlib import Path

from facts.once import Once
from knowledge.guidance import read_list

_TABLE = Path(__file__).parent / "risk_consequences.yaml"


class Consequence(StrEnum):
    """The gravest first; the head of the table explains them."""

    DATA_LOSS = "data-loss"
    OUTAGE = "outage"
    COST = "cost"
    SUPPORT = "support"
    WEAKER_RECOVERY = "weaker-recovery"
    SECURITY = "security"
    PERFORMANCE = "performance"
    OPERATION = "operation"


@Once
def consequences() -> dict[str, Consequence]:
    """The consequence of each finding, in the order of the table."""
    return {
        finding: Consequence(raw["consequence"])
        for raw in read_list(_TABLE)
        for finding in raw["findings"]
    }
