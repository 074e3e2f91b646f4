"""Reads the decision log, with the architect's other words, and warns of faults in its rows.

People edit the log by hand. A faulty row is no reason to refuse the design, and none of it is lost.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import count

from facts.files.strict_yaml import Node, StrictReader
from facts.problems import Problem
from facts.scalars import ScalarProblem, to_half_width_stripped
from facts.sections.decision_log import (
    ENTRY_KEYS,
    LOG_KEY,
    LogEntry,
    read_log_entry,
)
from facts.sections.log_contradictions import (
    cautious_reading,
    is_done_without_work,
    is_outcome_contradicted,
    overruling,
)
from facts.sections.log_words import read_fields
from facts.sections.own_words import (
    ANSWER_ONLY,
    BACKGROUND_KEY,
    MAX_REPLIES,
    REASONS_KEY,
    RELEASED_KEY,
    REPLY_KEYS,
    CustomerInput,
    Reply,
    normalize_background_text,
    pop_entries,
    read_reply,
)
from facts.sections.signatures import MAX_SIGNATURES


@dataclass
class _Row:
    """A row of the log as far as it has been checked, and the nodes that it was read from."""

    reader: StrictReader
    fields: Mapping[str, Node]
    entry: LogEntry
    reply: Reply

    def warn(self, code: str, key: str, read_as: object = "") -> None:
        """Note a fault at the value of a key."""
        label = str(self.entry.number or self.entry.id)
        self.reader.report_notice(Problem(code, expected=str(read_as)), self.fields[key], label)


def pop_own_words(reader: StrictReader, top: dict[str, Node]) -> CustomerInput:
    """Remove the background, the log and the reasons from a file's top-level keys, and return them.

    Problems are reported to ``reader``.
    """
    words = _read_log(reader, top.pop(LOG_KEY, None))
    reasons = {
        key: read_reply(reader, read_fields(reader, node, REPLY_KEYS))
        for key, node in pop_entries(reader, top, REASONS_KEY).items()
    }
    replies = {**reasons, **words.replies}
    background, released = "", 0
    if (node := top.pop(BACKGROUND_KEY, None)) is not None:
        background = reader.read_scalar_value(node, normalize_background_text, BACKGROUND_KEY) or ""
    if (node := top.pop(RELEASED_KEY, None)) is not None:
        released = reader.read_scalar_value(node, _parse_version_number, RELEASED_KEY) or 0
    replies = {key: reply for key, reply in replies.items() if not reply.is_blank}
    return CustomerInput(background=background, replies=replies, released=released, log=words.log)


def _read_log(reader: StrictReader, items: Node | None) -> CustomerInput:
    """A reply that has never been listed has neither a number nor a subject, and so no entry."""
    rows = [*_read_rows(reader, items)]
    _renumber_repeats(rows)
    successors = _possible_successors(rows)
    for row in rows:
        if row.entry.superseded_by:
            _check_succession(row, has_successor=row.entry.superseded_by in successors)
        _check_decision(row)
        if "words" in row.fields and _lacks_words(row.entry):
            row.warn("log-words", "words")
    return CustomerInput(
        replies={row.entry.id: row.reply for row in rows},
        log=tuple(row.entry for row in rows if row.entry.number or row.entry.about.matter),
    )


def _read_rows(reader: StrictReader, items: Node | None) -> Iterator[_Row]:
    ids = set()
    for node in reader.read_sequence(items, MAX_REPLIES):
        fields = read_fields(reader, node, (*ENTRY_KEYS, *REPLY_KEYS, ANSWER_ONLY))
        entry, reply = read_log_entry(reader, fields), read_reply(reader, fields)
        if reader.read_yes_or_no(fields, ANSWER_ONLY):
            reply = replace(reply, choice="")
        needed = ("id", "number", "choice") if entry.outcome else ("id",)
        if missing := [key for key in needed if key not in fields]:
            reader.report_problem("missing", node, expected=", ".join(missing), found="")
        elif entry.id in ids:
            reader.report_problem("duplicate-row", fields["id"])
        else:
            ids.add(entry.id)
            yield _Row(reader, fields, entry, reply)


def _renumber_repeats(rows: Sequence[_Row]) -> None:
    """A decided row keeps its number before an open one, because the customer has read it."""
    used = {number for row in rows for number in (row.entry.number, row.entry.superseded_by)}
    free, seen = (number for number in count(1) if number not in used), set()
    for row in sorted(rows, key=lambda row: not row.entry.outcome):
        if row.entry.number and row.entry.number in seen:
            row.warn("log-number", "number", number := next(free))
            row.entry = replace(row.entry, number=number)
        seen.add(row.entry.number)


def _possible_successors(rows: Sequence[_Row]) -> set[int]:
    """Return the numbers of the log, without those of rows that supersede each other in a ring."""
    successors = {row.entry.number: row.entry.superseded_by for row in rows if row.entry.number}
    numbers, walks = set(successors), dict[int, int]()
    for start in successors:
        number = start
        while number in successors and number not in walks:
            walks[number], number = start, successors[number]
        while walks.get(number) == start and number in numbers:
            numbers.remove(number)
            number = successors[number]
    return numbers


def _check_succession(row: _Row, *, has_successor: bool) -> None:
    """A superseded row has no reply but its remark. One that has more was edited."""
    remark = Reply(remark=row.reply.remark)
    is_bare = replace(row.reply, choice="") == remark
    if not has_successor:
        row.warn("log-successor", "superseded_by")
    elif not is_bare:
        row.warn("log-superseded", "superseded_by")
        row.reply = overruling(row.reply, remark)
    if is_bare:
        row.reply = remark


def _check_decision(row: _Row) -> None:
    if is_outcome_contradicted(row.entry, row.reply):
        row.entry, row.reply = cautious_reading(row.entry, row.reply)
        row.warn("log-outcome", "outcome", row.entry.outcome)
    elif is_done_without_work(row.entry, row.reply):
        row.reply = overruling(row.reply, replace(row.reply, is_done=False))
        row.warn("log-done", "done")


def _lacks_words(entry: LogEntry) -> bool:
    if not entry.words or entry.words["en"] is entry.words["ja"]:  # one has borrowed the other's
        return True
    is_finding = entry.outcome and entry.is_finding
    return any(
        not said.heading.strip() or (is_finding and not any(part.text for part in said.issue))
        for said in entry.words.values()
    )


def _parse_version_number(text: str) -> int:
    if to_half_width_stripped(text) not in map(str, range(1, MAX_SIGNATURES + 1)):
        raise ScalarProblem("word", f"1 … {MAX_SIGNATURES}")
    return int(text)
