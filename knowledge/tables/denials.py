"""What each finding that denies support or a recovery does to the assessment."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from facts.once import Once
from knowledge.guidance import read_list

_TABLE = Path(__file__).parent / "denials.yaml"


@dataclass(frozen=True, slots=True)
class Effect:
    """An entry of ``denials.yaml``, whose head explains the keys."""

    finding: str
    status: str
    event: str = ""
    via: tuple[str, ...] = ()
    standing: bool = False
    wished: str = ""
    loses_data: bool = False
    asks: str = ""

    @property
    def on_recovery(self) -> bool:
        """Whether it lowers recoveries; otherwise it makes a row on support."""
        return bool(self.event or self.via)


@Once
def effects() -> dict[str, list[Effect]]:
    """The entries of each finding, in the order of the table."""
    by_finding: dict[str, list[Effect]] = {}
    for raw in read_list(_TABLE):
        effect = Effect(**{**raw, "via": tuple(raw.get("via", ()))})
        by_finding.setdefault(effect.finding, []).append(effect)
    return by_finding
