"""The table that says which systems a finding concerns, and which rows report the same."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path

from facts.once import Once
from knowledge.guidance import read_list

_TABLE = Path(__file__).parent / "risk_traits.yaml"


class Reach(StrEnum):
    """The systems or VMs that a finding applies to."""

    SUBJECT = "subject"
    SITE = "site"
    REPLICATED = "replicated"
    RAW_DISKS = "raw-disks"


@dataclass(frozen=True, slots=True)
class RiskTraits:
    """What is special about one finding. The head of ``risk_traits.yaml`` explains the fields."""

    concerns: Reach = Reach.SUBJECT
    restates: tuple[str, ...] = ()
    step: str = ""
    played: str = ""


@Once
def risk_traits_by_finding() -> dict[str, RiskTraits]:
    """Return the entries of the table by finding id."""
    return {
        raw["finding"]: RiskTraits(
            concerns=Reach(raw.get("concerns", Reach.SUBJECT)),
            restates=tuple(raw.get("restates", ())),
            step=raw.get("step", ""),
            played=raw.get("played", ""),
        )
        for raw in read_list(_TABLE)
    }


def risk_traits_or_default(finding: str) -> RiskTraits:
    """Return the traits of a finding, or the default traits if the table does not list it."""
    return risk_traits_by_finding().get(finding, RiskTraits())
