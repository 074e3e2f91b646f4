"""What each warning or critical finding can lead to, and what it does to the assessment."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path
from typing import Any

from facts.once import Once
from knowledge.guidance import read_list

_TABLE = Path(__file__).parent / "warnings.yaml"


class Consequence(StrEnum):
    """The gravest first; the table explains them."""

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
    def takes_a_decision(self) -> bool:
        """Whether the customer has to decide on such a risk; the others are left to engineers."""
        lesser = (Consequence.WEAKER_RECOVERY, Consequence.PERFORMANCE, Consequence.OPERATION)
        return self not in lesser


class Harmless(StrEnum):
    """Why a finding lowers no row."""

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
    """Which rows of a recovery an effect lowers."""

    OUTAGE = "outage"
    DATA = "data"
    RETENTION = "retention"


@dataclass(frozen=True, slots=True)
class Effect:
    """One way in which a finding lowers rows; the head of the table explains the keys."""

    finding: str
    status: str
    reason: str
    event: str = ""
    via: tuple[str, ...] = ()
    measures: Measures = Measures.OUTAGE
    spares_dependants: bool = False
    wished: str = ""
    asks: str = ""
    cure: tuple[tuple[str, str], ...] = ()
    figures: tuple[str, ...] = ()

    @property
    def on_recovery(self) -> bool:
        """Whether it lowers recoveries; otherwise it makes a row on support."""
        return bool(self.event or self.via)

    @property
    def loses_data(self) -> bool:
        """Whether the recovery brings back no data, or may not."""
        return self.measures is Measures.DATA


@dataclass(frozen=True, slots=True)
class Declaration:
    """The entry of a finding. It has effects, is judged by another row, or is harmless."""

    consequence: Consequence
    effects: tuple[Effect, ...]
    judged_by: str
    harmless: Harmless | None

    @property
    def is_removed_by_setting(self) -> bool:
        """Whether it is the engineer's task, and no risk to the customer."""
        return self.harmless is Harmless.SETTING


@Once
def declarations() -> dict[str, Declaration]:
    """The entry of each finding, in the order of the table."""
    return {
        finding: _declaration(finding, Consequence(group["consequence"]), raw)
        for group in read_list(_TABLE)
        for finding, raw in group["findings"].items()
    }


@Once
def consequences() -> dict[str, Consequence]:
    """The consequence of each finding, in the order of the table."""
    return {finding: entry.consequence for finding, entry in declarations().items()}


@Once
def effects() -> dict[str, tuple[Effect, ...]]:
    """The effects of each finding that undermines something."""
    return {finding: entry.effects for finding, entry in declarations().items() if entry.effects}


def _declaration(finding: str, consequence: Consequence, raw: Mapping[str, Any]) -> Declaration:
    if [*raw] not in (["undermines"], ["judged_by"], ["nothing"]):
        raise ValueError(f"{finding} needs exactly one of undermines, judged_by and nothing")
    return Declaration(
        consequence,
        tuple(_effect(finding, effect) for effect in raw.get("undermines", ())),
        raw.get("judged_by", ""),
        Harmless(raw["nothing"]) if "nothing" in raw else None,
    )


def _effect(finding: str, raw: Mapping[str, Any]) -> Effect:
    typed = {
        "reason": raw.get("reason", finding),
        "via": tuple(raw.get("via", ())),
        "measures": Measures(raw.get("measures", Measures.OUTAGE)),
        "cure": tuple(raw.get("cure", {}).items()),
        "figures": tuple(raw.get("figures", ())),
    }
    return Effect(finding, **{**raw, **typed})
