"""The one list of rows: what the design raises now, and what the log says was decided.

An open row comes from the search. A decided row comes from its entry and its reply, so no later
search can change its number or its subject, or make it vanish.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain

from facts.sections.decision_log import LogEntry
from facts.sections.own_words import ACCEPTED, CustomerInput, Reply, topic_of_id
from facts.versions.recorded_choices import values_still_set
from knowledge.advice import Advice
from knowledge.customer_decisions.asking.decisions import customer_decisions_for
from knowledge.customer_decisions.kinds import Trade
from knowledge.customer_decisions.log.method_reasons import method_choices_with_architect_reason
from knowledge.customer_decisions.log.numbers import (
    entries_by_id,
    ids_in_listing_order,
    subject_of,
    unused_numbers,
)
from knowledge.customer_decisions.log.progress import (
    Progress,
    ids_of_replacing_choices,
    is_answered,
    is_lasting_denial,
    progress_of_reply,
)
from knowledge.customer_decisions.log.raised import decisions_by_reply_id, is_as_chosen
from knowledge.customer_decisions.log.unlisted_remarks import entries_for_unlisted_remarks
from knowledge.customer_decisions.log.warned import decisions_on_warnings
from knowledge.customer_decisions.own_findings import decisions_on_own_findings
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes.model import CURED_TOPICS, CustomerChoice, CustomerDecision
from knowledge.per_advice import per_advice
from knowledge.search.changes import Point

_NO_REPLY = Reply()


@dataclass(frozen=True, slots=True)
class NumberedDecision:
    """A row with its entry in the log, and its reply, which may be blank.

    ``id`` is the handle for a choice. The reply is stored under the id of the entry.
    """

    number: int
    id: str
    decision: CustomerDecision
    reply: Reply
    entry: LogEntry
    progress: Progress = Progress.OPEN
    superseded_by: int = 0
    is_reopened: bool = False
    """Whether this row is open because an earlier decision no longer fits the design."""
    is_asked_for: bool = False

    @property
    def is_open(self) -> bool:
        """Whether the customer has still to decide."""
        return self.progress is Progress.OPEN

    @property
    def is_made(self) -> bool:
        """Whether the customer has decided, whatever has become of that."""
        return self.reply.is_decision or bool(self.entry.superseded_by)

    @property
    def is_taken(self) -> bool:
        """Whether the decision has changed the design, and still holds."""
        return self.progress.holds and self.reply.has_changed_design

    @property
    def is_kept(self) -> bool:
        """Whether the decision is to leave the design as it is, and still holds."""
        return self.progress.holds and not self.reply.has_changed_design

    @property
    def choice(self) -> str:
        """The id of what was chosen; empty if nothing was."""
        if not self.is_made:
            return ""
        return self.reply.choice or self.entry.choice or self.decision.current

    def asked_for(self) -> NumberedDecision:
        """Return the decision as one whose choices are searched, whatever the budget."""
        return replace(self, decision=replace(self.decision, is_postponed=False), is_asked_for=True)


@per_advice()
def listed_decisions(advice: Advice) -> tuple[NumberedDecision, ...]:
    """Return every row that has or had a number, in the order of the numbers."""
    words = advice.design.own_words
    asked = (*customer_decisions_for(advice), *decisions_on_warnings(advice))
    raised = decisions_by_reply_id(advice, asked)
    raised |= {decision.id: decision for decision in decisions_on_own_findings(words)}
    decided = _decided_rows(advice, raised)
    open_rows = [*_open_rows(advice, raised, decided)]
    rows = _with_numbers(advice, [*open_rows, *decided.values()])
    taken = {row.number for row in rows}
    rows += (_row_from_entry(advice, each) for each in words.log if each.number not in {0, *taken})
    rows.sort(key=lambda row: row.number)
    return tuple(_with_successors(words, rows))


@per_advice()
def numbered_decisions(advice: Advice) -> tuple[NumberedDecision, ...]:
    """Return the rows that describe the design: the open ones, and the decisions that hold."""
    return tuple(row for row in listed_decisions(advice) if row.is_open or row.progress.holds)


def open_decisions(advice: Advice) -> list[NumberedDecision]:
    """Return the decisions that the customer has still to make."""
    return [row for row in listed_decisions(advice) if row.is_open]


def has_reply_on_miss(advice: Advice) -> bool:
    """Return whether any reply is about a miss or a refusal."""
    return any(topic_of_id(key) in CURED_TOPICS for key in advice.design.own_words.replies)


def _decided_rows(
    advice: Advice, raised: Mapping[str, CustomerDecision]
) -> dict[str, NumberedDecision]:
    words, rows = advice.design.own_words, {}
    logged = {entry.id: entry for entry in words.log}
    for key, reply in sorted(words.replies.items()):
        if not reply.is_decision:
            continue
        is_chosen = key in raised and is_as_chosen(raised[key], reply)
        decision = raised[key] if is_chosen else _recorded_decision(advice, key, reply)
        entry = logged.get(key) or LogEntry(0, key, subject_of(raised.get(key, decision)))
        progress = progress_of_reply(advice, decision, reply, is_as_chosen=is_chosen)
        if key in raised and not is_chosen and not _is_work_in_force(reply, progress):
            progress = Progress.LAPSED
        if key not in raised and progress is Progress.IN_EFFECT and is_lasting_denial(reply):
            progress = Progress.LAPSED if _is_asked_again(decision, raised.values()) else progress
        if progress is Progress.LAPSED and is_answered(advice.design, entry.asks):
            progress = Progress.LAPSED if reply.has_changed_design else Progress.ANSWERED
        rows[key] = NumberedDecision(entry.number, key, decision, reply, entry, progress)
    return rows


def _is_asked_again(denied: CustomerDecision, raised: Iterable[CustomerDecision]) -> bool:
    """Return whether the same condition is raised with another figure, at all of its sites."""
    asked = {site for other in raised if other.topic == denied.topic for site in other.sites}
    return bool(denied.sites) and asked.issuperset(denied.sites)


def _is_work_in_force(reply: Reply, progress: Progress) -> bool:
    """A fix can leave part of its problem, and finished work can be described in another way."""
    is_fix = reply.topic in CURED_TOPICS and bool(reply.changes)
    return progress in (Progress.DONE, Progress.SUPERSEDED) or (is_fix and progress.holds)


def _open_rows(
    advice: Advice, raised: Mapping[str, CustomerDecision], decided: Mapping[str, NumberedDecision]
) -> Iterator[NumberedDecision]:
    words = advice.design.own_words
    done = [row.entry.about for row in decided.values() if row.progress is Progress.DONE]
    unsettled = {
        key: decision
        for key, decision in raised.items()
        if not (key in decided and decided[key].decision is decision)
        if not (_is_in_order(decision) and any(map(subject_of(decision).overlaps, done)))
    }
    free = (each for each in words.log if each.id not in decided and not each.superseded_by)
    entries = entries_by_id(unsettled, [*free, *entries_for_unlisted_remarks(advice, raised)])
    for key, decision in unsettled.items():
        entry = entries.get(key) or LogEntry(0, "" if key in decided else key, subject_of(decision))
        reply = words.replies.get(entry.id, _NO_REPLY)
        yield NumberedDecision(entry.number, key, decision, reply, entry)


def _is_in_order(decision: CustomerDecision) -> bool:
    """Finished work raises its trade again, but now as something that the site has."""
    choices = decision.choices if isinstance(decision, Trade) else ()
    return any(each.is_current and (each.is_recommended or each.is_acceptable) for each in choices)


def _with_numbers(advice: Advice, rows: Sequence[NumberedDecision]) -> list[NumberedDecision]:
    """Number the rows that the log lacks. Those that no longer describe the design come last."""
    current = {row.id: row for row in reversed(rows) if row.is_open or row.progress.holds}
    order = ids_in_listing_order(
        advice, {row.id: row.decision for row in rows if current.get(row.id) is row}
    )
    ranked = [*(current[key] for key in order), *(r for r in rows if current.get(r.id) is not r)]
    numbers = unused_numbers(advice.design.own_words.log)
    return [row if row.number else replace(row, number=next(numbers)) for row in ranked]


def _row_from_entry(advice: Advice, entry: LogEntry) -> NumberedDecision:
    """Return a row that neither the search nor a reply has."""
    reply = advice.design.own_words.replies.get(entry.id, _NO_REPLY)
    decision = _recorded_decision(advice, entry.id, Reply(choice=entry.choice))
    progress = Progress.ANSWERED if is_answered(advice.design, entry.asks) else Progress.GONE
    if entry.superseded_by:
        progress = Progress.SUPERSEDED
    return NumberedDecision(
        entry.number, entry.id, decision, reply, entry, progress, entry.superseded_by
    )


def _with_successors(
    words: CustomerInput, rows: Sequence[NumberedDecision]
) -> Iterator[NumberedDecision]:
    """Say which row took over from each decision that has ended. An open row keeps a shared id."""
    open_ids = {row.id for row in rows if row.is_open}
    successors = {row.number: _successor(words, row, rows) for row in rows}
    for row in rows:
        if row.is_open:
            yield replace(row, is_reopened=row.number in successors.values())
            continue
        later = successors[row.number]
        is_outgrown = later and not row.reply.has_changed_design
        yield replace(
            row,
            id=f"{topic_of_id(row.id)}-no{row.number}" if row.id in open_ids else row.id,
            progress=Progress.SUPERSEDED if is_outgrown else row.progress,
            superseded_by=later if is_outgrown or row.progress is Progress.SUPERSEDED else 0,
        )


def _successor(
    words: CustomerInput, row: NumberedDecision, rows: Sequence[NumberedDecision]
) -> int:
    if row.progress is Progress.SUPERSEDED:
        ids = ids_of_replacing_choices(words, row.reply)
        later = (other.number for other in rows if other.is_made and other.entry.id in ids)
        is_listed = any(other.number == row.superseded_by != row.number for other in rows)
        return row.superseded_by if is_listed else min(later, default=0)
    if row.progress is not Progress.LAPSED:
        return 0
    others = [other for other in rows if other.is_open or other.progress.holds]
    same_id = (other for other in others if other.id == row.id)
    alike = (
        other
        for other in others
        if other.number > row.number or is_lasting_denial(row.reply)
        if other.entry.about.overlaps(row.entry.about)
    )
    return next((other.number for other in chain(same_id, alike)), 0)


def _recorded_decision(advice: Advice, key: str, reply: Reply) -> Trade:
    """Return what a reply says about a decision that the design does not raise."""
    blueprint = blueprint_of(advice)
    taken = CustomerChoice(
        reply.choice,
        is_current=True,
        is_recommended=reply.answer == ACCEPTED,
        changes=tuple(
            (Point(answer.entity, answer.names, answer.question), value)
            for answer, value in values_still_set(advice.design, reply).items()
        ),
    )
    return Trade(
        (taken,),
        topic=reply.topic or topic_of_id(key),
        sites=tuple(name for name in reply.sites if name in blueprint.sites),
        workloads=tuple(name for name in reply.workloads if name in blueprint.workloads),
    )


def unmatched_replies(advice: Advice) -> Mapping[str, Reply]:
    """Return the remarks whose row has gone, and the reasons whose method has, by their ids."""
    replies = advice.design.own_words.replies
    if not replies:
        return {}
    matched = {
        row.entry.id for row in listed_decisions(advice) if row.progress is not Progress.GONE
    }
    matched.update(
        reply_id
        for choice in method_choices_with_architect_reason(advice)
        for reply_id in choice.reply_ids
    )
    return {key: replies[key] for key in sorted(replies.keys() - matched) if replies[key].remark}
