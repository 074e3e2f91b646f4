"""What each warning or critical finding can lead to, and what it does to the assessment."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path
from typing import Any

from facts.once import Once
from facts.priority import Priority
from knowledge.guidance import read_list

_TABLE = Path(__file__).parent / "warnings.yaml"


class Consequence(StrEnum):
    """What a finding can lead to, the most serious first. ``warnings.yaml`` explains each."""

    DATA_LOSS = "data-loss"
    OUTAGE = "outage"
    COST = "cost"
    SUPPORT = "support"
    PLANNED_OUTAGE = "planned-outage"
    DESIGN = "design"
    WEAKER_RECOVERY = "weaker-recovery"
    SECURITY = "security"
    PERFORMANCE = "performance"
    OPERATION = "operation"

    @property
    def needs_customer_decision(self) -> bool:
        """Whether the customer has to weigh a risk of this kind. Engineers handle the rest."""
        lesser = (Consequence.WEAKER_RECOVERY, Consequence.PERFORMANCE, Consequence.OPERATION)
        return self not in lesser


class Harmless(StrEnum):
    """The reason why a finding does not lower the status of any row."""

    SETTING = "setting"
    """A setting, an update or a step of the build removes it."""
    PROVISION = "provision"
    """It names something to buy or to have confirmed, about which no answer says anything."""
    DESIGN_AVOIDS_IT = "design-avoids-it"
    """The design is built without what it warns of."""
    SECOND_FAULT = "second-fault"
    """It takes a second failure, and requirements are about one."""
    NO_REQUIREMENT = "no-requirement"
    """No requirement that can be stated is about it."""
    BUILT_AS_ASKED = "built-as-asked"
    """The option that was asked for is built, and its failures are played like any other's."""
    NAMES_NO_VICTIM = "names-no-victim"
    """It is general; another finding is concluded for each workload that it harms."""
    REFUSAL = "refusal"
    """The design is refused, which is a row of its own."""


class Measures(StrEnum):
    """The rows of a recovery whose status an effect lowers."""

    OUTAGE = "outage"
    DATA = "data"
    RETENTION = "retention"


@dataclass(frozen=True, slots=True)
class Effect:
    """One way in which a finding lowers the status of rows.

    The head of ``warnings.yaml`` explains the fields.
    """

    finding: str
    status: str
    reason: str
    event: str = ""
    via: tuple[str, ...] = ()
    measures: Measures = Measures.OUTAGE
    spares_dependants: bool = False
    wished: str = ""
    asks: str = ""
    cure: tuple[tuple[str, str | float], ...] = ()
    figures: tuple[str, ...] = ()
    fallback: str = ""

    @property
    def affects_recovery(self) -> bool:
        """Whether the effect lowers the rows of recoveries. If not, it creates a row on support."""
        return bool(self.event or self.via)

    @property
    def loses_data(self) -> bool:
        """Whether the recovery fails, or may fail, to bring back the data."""
        return self.measures is Measures.DATA


@dataclass(frozen=True, slots=True)
class Declaration:
    """The table entry of a finding, which has effects, is judged by another row, or is harmless."""

    consequence: Consequence
    priority: Priority
    effects: tuple[Effect, ...]
    judged_by: str
    harmless: Harmless | None
    setting: tuple[tuple[str, str], ...] = ()
    cause: str = ""

    @property
    def is_removed_by_setting(self) -> bool:
        """Whether the finding is only a task for the engineer, and no risk to the customer."""
        return self.harmless is Harmless.SETTING


@Once
def warning_entries_by_finding() -> dict[str, Declaration]:
    """Return the entry of each finding, in the order of the table."""
    return {
        finding: _parse_declaration(finding, Consequence(group["consequence"]), raw)
        for group in read_list(_TABLE)
        for finding, raw in group["findings"].items()
    }


@Once
def consequences_by_finding() -> dict[str, Consequence]:
    """Return the consequence of each finding, in the order of the table."""
    return {finding: entry.consequence for finding, entry in warning_entries_by_finding().items()}


@Once
def row_effects_by_finding() -> dict[str, tuple[Effect, ...]]:
    """Return the effects of each finding that lowers the status of some row."""
    return {
        finding: entry.effects
        for finding, entry in warning_entries_by_finding().items()
        if entry.effects
    }


def _parse_declaration(
    finding: str, consequence: Consequence, raw: Mapping[str, Any]
) -> Declaration:
    if "priority" not in raw:
        raise ValueError(f"{finding} needs a priority")
    if [*raw.keys() - {"priority", "setting", "cause"}] not in (
        ["undermines"],
        ["judged_by"],
        ["nothing"],
    ):
        raise ValueError(f"{finding} needs exactly one of undermines, judged_by and nothing")
    return Declaration(
        consequence,
        Priority(raw["priority"]),
        tuple(_parse_effect(finding, effect) for effect in raw.get("undermines", ())),
        raw.get("judged_by", ""),
        Harmless(raw["nothing"]) if "nothing" in raw else None,
        tuple(raw.get("setting", {}).items()),
        raw.get("cause", finding),
    )


def _parse_effect(finding: str, raw: Mapping[str, Any]) -> Effect:
    typed = {
        "reason": raw.get("reason", finding),
        "via": tuple(raw.get("via", ())),
        "measures": Measures(raw.get("measures", Measures.OUTAGE)),
        "cure": tuple(raw.get("cure", {}).items()),
        "figures": tuple(raw.get("figures", ())),
    }
    return Effect(finding, **{**raw, **typed})
