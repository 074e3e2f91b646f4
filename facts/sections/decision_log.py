"""The minutes of the meeting: one entry for each number that was ever listed.

An entry says what the customer read and what came of it. What a choice did to the design is in the
``Reply`` with the same id, which is the only part that the rules read.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import NamedTuple

from facts.files.strict_yaml import Node, StrictReader
from facts.priority import Priority
from facts.scalars import ScalarProblem, to_half_width_stripped
from facts.sections.chosen_answers import (
    ChosenAnswer,
    chosen_answer_fields,
    read_chosen_answer,
    read_names,
)
from facts.sections.covered_rows import names_node
from facts.sections.log_words import (
    RowWords,
    read_fields,
    read_row_words,
    read_text,
    row_words_fields,
)

LOG_KEY = "log"
LANGUAGES_OF_LOG = ("en", "ja")
AGREEMENTS = ("followed", "acceptable", "not-followed")
ENTRY_KEYS = (
    *("number", "id", "about", "outcome", "recommended", "advice", "finding", "superseded_by"),
    *("offered", "asks", "priority", "reconstructed", "words"),
)


class DecisionOutcome(StrEnum):
    """What the customer decided."""

    AGREED = "agreed"
    ALTERNATIVE = "alternative"
    DECLINED = "declined"
    RISK_ACCEPTED = "risk-accepted"
    """The customer lives with a miss for which we had no change to recommend."""
    REQUEST_KEPT = "request-kept"
    """The customer keeps a request that we refuse."""
    CONFIRMED = "confirmed"
    DENIED = "denied"
    ASSUMED = "assumed"


OUTCOME_OF_CONDITION = {
    "confirm": DecisionOutcome.CONFIRMED,
    "deny": DecisionOutcome.DENIED,
    "keep-denied": DecisionOutcome.DENIED,
    "assume": DecisionOutcome.ASSUMED,
}
"""What each choice in a row about a condition comes to."""


class RowSubject(NamedTuple):
    """What a row is about, without any figure: the kind of problem, and where it occurs."""

    matter: str = ""
    sites: tuple[str, ...] = ()
    workloads: tuple[str, ...] = ()

    def overlaps(self, other: RowSubject) -> bool:
        """Return whether both have the same kind of problem, and a site or system in common."""
        names, other_names = ({*(each.workloads or each.sites)} for each in (self, other))
        return self.matter == other.matter and (names == other_names or bool(names & other_names))


@dataclass(frozen=True, slots=True)
class LogEntry:
    """One row. An open one only keeps its number, and its heading in case the problem goes away.

    The row that asks for the recovery targets is the only one without a number.
    """

    number: int
    id: str
    about: RowSubject
    outcome: DecisionOutcome | None = None
    choice: str = ""
    recommended: str = ""
    agreement: str = ""
    """How the choice related to our advice."""
    is_finding: bool = False
    """Whether the row is about something that is wrong, and not about a preference."""
    superseded_by: int = 0
    """The row that took over when the problem outgrew this decision."""
    offered: Mapping[str, str] = field(default_factory=dict)
    """A checksum of the settings of each fix that was offered, by the id of its option."""
    asks: tuple[ChosenAnswer, ...] = ()
    """The questions that the row asks the customer to answer."""
    is_reconstructed: bool = False
    """Whether the words were worked out after the decision, so that nobody may have read them."""
    words: Mapping[str, RowWords] = field(default_factory=dict)
    priority: Priority | None = None
    written_outcome: DecisionOutcome | None = None
    """What the file says instead of ``outcome``, against the rest of the row. Saving keeps it."""


def log_entry_fields(entry: LogEntry) -> dict[str, object]:
    """Return the keys and values with which a design file holds an entry."""
    matter, sites, workloads = entry.about
    return {
        "number": entry.number,
        "id": entry.id,
        "about": {"matter": matter, "sites": sites and names_node(sites)}
        | {"workloads": workloads and names_node(workloads)},
        "outcome": entry.written_outcome or entry.outcome,
        "choice": entry.choice,
        "recommended": entry.recommended,
        "advice": entry.agreement,
        "finding": entry.is_finding,
        "priority": entry.priority,
        "superseded_by": entry.superseded_by,
        "offered": dict(entry.offered),
        "asks": [*map(chosen_answer_fields, entry.asks)],
        "reconstructed": entry.is_reconstructed,
        "words": {language: row_words_fields(said) for language, said in entry.words.items()},
    }


def read_log_entry(reader: StrictReader, fields: Mapping[str, Node]) -> LogEntry:
    """Return the entry that some fields hold. Problems are reported to ``reader``."""

    def text(key: str) -> str:
        return read_text(reader, fields, key)

    def word(key: str, allowed: Sequence[str]) -> str:
        if (found := text(key)) and found not in allowed:
            reader.report_problem("word", fields[key], expected=", ".join(allowed), path=key)
            return ""
        return found

    outcome, priority = word("outcome", [*DecisionOutcome]), word("priority", [*Priority])
    about = read_fields(reader, fields.get("about"), RowSubject._fields)
    offered = reader.read_mapping(fields["offered"]) if "offered" in fields else None
    asks = (read_chosen_answer(reader, node) for node in reader.read_sequence(fields.get("asks")))
    return LogEntry(
        number=read_positive_number(reader, fields, "number"),
        id=text("id"),
        about=RowSubject(
            read_text(reader, about, "matter"),
            read_names(reader, about.get("sites")),
            read_names(reader, about.get("workloads")),
        ),
        outcome=DecisionOutcome(outcome) if outcome else None,
        choice=text("choice") if outcome else "",
        recommended=text("recommended"),
        agreement=word("advice", AGREEMENTS),
        is_finding=reader.read_yes_or_no(fields, "finding"),
        superseded_by=read_positive_number(reader, fields, "superseded_by"),
        offered={key: read_text(reader, offered or {}, key) for key in offered or ()},
        asks=tuple(filter(None, asks)),
        is_reconstructed=reader.read_yes_or_no(fields, "reconstructed"),
        words=_read_words(reader, fields.get("words")),
        priority=Priority(priority) if priority else None,
    )


def _read_words(reader: StrictReader, node: Node | None) -> dict[str, RowWords]:
    """A language without words borrows the other's. Without any, they are worked out later."""
    languages = read_fields(reader, node, LANGUAGES_OF_LOG) if node and node.value else {}
    read = {key: read_row_words(reader, said) for key, said in languages.items() if said.value}
    stated = [said for said in read.values() if said != RowWords()]
    if not stated:
        return {}
    return {key: read[key] if read.get(key) in stated else stated[0] for key in LANGUAGES_OF_LOG}


def read_positive_number(
    reader: StrictReader, fields: Mapping[str, Node], key: str, examples: str = "1, 2, 3 …"
) -> int:
    """Return the number under a key; 0 if it is absent, or has been reported as invalid."""

    def parse(text: str) -> int:
        if not re.fullmatch("[1-9][0-9]{0,14}", digits := to_half_width_stripped(text)):
            raise ScalarProblem("word", examples)
        return int(digits)

    return (reader.read_scalar_value(fields[key], parse, key) or 0) if key in fields else 0
