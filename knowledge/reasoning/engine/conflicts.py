"""Conflicts between records: whether a conclusion stays firm, becomes open or is overruled."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass

from facts.question_bank import UNKNOWN, Value
from facts.releases import RELEASE_RANGES, WINDOWS_SERVER, within
from knowledge.guidance import Guidance, outranks
from knowledge.rules import FieldRecord, Rule, applies_to, range_conditions
from knowledge.terms import ReasonStatus
from knowledge.verdicts import FIRM, OPEN, OVERRULED

_HOUSE_RULE = "house_rules_"
_OVERRULED_BY = {"yes": OVERRULED, UNKNOWN: OPEN}
"""Status left by a record that outranks, by whether it applies."""


@dataclass(frozen=True, slots=True)
class Disagreement:
    """A disagreement met while a conclusion was weighed; ``winner`` is empty if undecided."""

    winner: str
    loser: str
    decided_by: str
    status: ReasonStatus


@dataclass(frozen=True, slots=True, eq=False)
class Weighed:
    """The records behind a conclusion, and the status that disagreeing records leave to it."""

    records: tuple[str, ...]
    status: ReasonStatus
    disagreements: tuple[Disagreement, ...]
    unknown_fields: tuple[str, ...]
    """The fields without a value that would decide between the records."""


class Citations:
    """The records that one rule cites, weighed once for each set of the few values that matter.

    Those are releases, products and house rules, never a customer's names.
    """

    def __init__(self, rule: Rule, guidance: Mapping[str, Guidance]) -> None:
        self._rule, self._guidance = rule, guidance
        self._naming = [cited.field for cited in rule.cites if isinstance(cited, FieldRecord)]
        self._fields: dict[tuple[Value, ...], list[str]] = {}
        self._weighed: dict[tuple[Value | None, ...], Weighed] = {}
        self.undisputed: Weighed | None = None
        """The only result, where no field has a say."""

    def weigh(self, facts: Mapping[str, Value]) -> Weighed:
        """What the records leave of the rule's conclusions about one subject."""
        rule, named = self._rule, tuple(map(facts.__getitem__, self._naming))
        if named not in self._fields:
            cited = (*rule.records, *_alternatives(named))
            self._fields[named] = disputed_fields(cited, rule.host_of, self._guidance)
        fields = self._fields[named]
        key = (*named, *map(facts.get, fields))
        if key not in self._weighed:
            alternatives = _alternatives(named)
            self._weighed[key] = Weighed(
                tuple(sorted({*rule.records, *alternatives})),
                *weigh(rule.records, alternatives, rule.host_of, facts, self._guidance),
                tuple(name for name in fields if facts.get(name) in (UNKNOWN, *RELEASE_RANGES)),
            )
        if not key:
            self.undisputed = self._weighed[key]
        return self._weighed[key]

    def forget(self) -> None:
        """Forget what was weighed."""
        self._weighed.clear()
        self.undisputed = None


def _alternatives(named: Iterable[Value]) -> list[str]:
    """The records cited through fields; several if an unknown answer leaves that open."""
    return sorted({record for value in named for record in str(value).split(",")} - {""})


def disputed_fields(
    cited: Iterable[str], host_of: str, guidance: Mapping[str, Guidance]
) -> list[str]:
    """The fields that ``weigh`` reads: ranges of the opposing records, and house rules."""
    fields: set[str] = set()
    for record in (guidance[key] for key in cited):
        for other in (guidance[key] for key in record.conflicts_with):
            fields |= {name for name, _ in range_conditions(other, host_of)}
            fields |= {_HOUSE_RULE + rule for rule in (*record.house_rule, *other.house_rule)}
    return sorted(fields)


def weigh(
    cited: Collection[str],
    alternatives: Collection[str],
    host_of: str,
    facts: Mapping[str, Value],
    guidance: Mapping[str, Guidance],
) -> tuple[ReasonStatus, tuple[Disagreement, ...]]:
    """Status that disagreeing records leave to a conclusion, and the disagreements themselves.

    ``firm`` if nothing speaks against the records cited, ``overruled`` if a record that surely
    applies decides against one of them, ``open`` if one may, or if the matter is undecided.
    Of ``alternatives`` one holds, and an unknown answer says which: all of them have to be
    overruled before the conclusion is.
    """
    fields = disputed_fields((*cited, *alternatives), host_of, guidance)
    house_rules = {
        name.removeprefix(_HOUSE_RULE): str(facts[name])
        for name in fields
        if name.startswith(_HOUSE_RULE) and name in facts
    }
    met: list[Disagreement] = []

    def statuses(records: Iterable[str]) -> set[ReasonStatus]:
        result = set()
        for record in records:
            disagreements = list(_against(guidance[record], host_of, facts, guidance, house_rules))
            met.extend(disagreement for disagreement, _ in disagreements)
            result.add(_worst({status for _, status in disagreements}))
        return result

    status = _worst(statuses(cited))
    left = statuses(alternatives)
    if len(left) > 1:
        return _worst({status, OPEN}), tuple(met)
    return _worst({status, *left}), tuple(met)


def _against(
    record: Guidance,
    host_of: str,
    facts: Mapping[str, Value],
    guidance: Mapping[str, Guidance],
    house_rules: Mapping[str, str],
) -> Iterator[tuple[Disagreement, ReasonStatus]]:
    """Each record that disagrees and may apply, and the status that it alone would leave."""
    for other in (guidance[key] for key in record.conflicts_with):
        applies = applies_to(other, host_of, facts)
        if applies == "no" or not ranges_meet(record, other):
            continue
        certainty = FIRM if applies == "yes" else OPEN
        decidable = not _hangs_on_unknown(record, other, house_rules)
        if decidable and (favour := outranks(record, other, house_rules)):
            yield Disagreement(record.id, other.id, favour, certainty), FIRM
        elif decidable and (against := outranks(other, record, house_rules)):
            yield Disagreement(other.id, record.id, against, certainty), _OVERRULED_BY[applies]
        else:
            first, second = sorted((record.id, other.id))
            yield Disagreement("", f"{first},{second}", "", certainty), OPEN


def _hangs_on_unknown(record: Guidance, other: Guidance, house_rules: Mapping[str, str]) -> bool:
    """Whether a house rule that backs one of the two records is unknown.

    That happens only in what-if trials, never in a design file.
    """
    return any(house_rules.get(rule) == UNKNOWN for rule in (*record.house_rule, *other.house_rule))


def ranges_meet(record: Guidance, other: Guidance) -> bool:
    """Whether some release is in the ranges of both; records that never meet cannot disagree."""
    return all(
        any(
            within(release, record.applies[key]) and within(release, other.applies[key])
            for release in WINDOWS_SERVER
        )
        for key in ("host", "guest")
        if key in record.applies and key in other.applies
    )


def _worst(statuses: set[ReasonStatus]) -> ReasonStatus:
    return next((status for status in (OVERRULED, OPEN) if status in statuses), FIRM)


def combined(held_surely: bool, status: ReasonStatus) -> ReasonStatus:
    """The status of a conclusion, given how its rule fired and what ``weigh`` has left of it."""
    return OPEN if status == FIRM and not held_surely else status
