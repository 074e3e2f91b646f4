"""Finds the rows of the log that say two things, and reads them in the more cautious way.

A row states its decision three times: as an outcome, as a choice, and as an answer to our advice.
If an edit has changed only one of them, nobody may be said to have agreed, confirmed or finished.
"""

from __future__ import annotations

from dataclasses import fields, replace

from facts.sections.decision_log import OUTCOME_OF_CONDITION, DecisionOutcome, LogEntry
from facts.sections.own_words import ACCEPTED, DECLINED, Reply

_ACCEPT = "accept"
"""The choice that leaves a risk as it is."""
_LIVING_WITH_RISK = (DecisionOutcome.RISK_ACCEPTED, DecisionOutcome.REQUEST_KEPT)
_WITHOUT_WORK = (*_LIVING_WITH_RISK, DecisionOutcome.DECLINED, DecisionOutcome.ASSUMED)


def is_outcome_contradicted(entry: LogEntry, reply: Reply) -> bool:
    """Return whether the outcome of a row does not fit its choice or its answer."""
    if not entry.outcome:
        return False
    is_chosen = bool(reply.choice or (entry.superseded_by and not entry.is_reconstructed))
    return (is_chosen and _contradicts_choice(entry, reply)) or _contradicts_answer(entry, reply)


def _contradicts_choice(entry: LogEntry, reply: Reply) -> bool:
    if entry.choice in OUTCOME_OF_CONDITION or entry.outcome in OUTCOME_OF_CONDITION.values():
        return OUTCOME_OF_CONDITION.get(entry.choice) is not entry.outcome
    if entry.outcome in _LIVING_WITH_RISK:
        return entry.choice != _ACCEPT
    is_advised = (
        entry.choice == entry.recommended if entry.recommended else reply.answer != DECLINED
    )
    if entry.outcome is DecisionOutcome.AGREED:
        return not is_advised
    # What was once our advice is an alternative in a row that is worked out with today's.
    is_known = bool(entry.recommended or reply.answer) and not entry.is_reconstructed
    return is_known and is_advised and entry.choice != _ACCEPT


def _contradicts_answer(entry: LogEntry, reply: Reply) -> bool:
    """An option to which we have no objection is agreed or confirmed with the answer "declined"."""
    if entry.is_reconstructed:  # its answer was given to the advice of an earlier release
        return False
    is_followed = entry.agreement in ("", "followed")
    if entry.outcome in (DecisionOutcome.AGREED, DecisionOutcome.CONFIRMED):
        return reply.answer == DECLINED and is_followed
    return bool(reply.answer and entry.agreement) and (reply.answer == ACCEPTED) != is_followed


def is_done_without_work(entry: LogEntry, reply: Reply) -> bool:
    """Return whether a row is marked as done, although no work was agreed in it."""
    is_kept = entry.outcome in _WITHOUT_WORK or reply.choice == _ACCEPT
    return reply.is_done and (is_kept or not reply.is_decision)


def cautious_reading(entry: LogEntry, reply: Reply) -> tuple[LogEntry, Reply]:
    """Return a contradictory row as one that is neither agreed, confirmed nor done."""
    stated = {entry.outcome, OUTCOME_OF_CONDITION.get(entry.choice)}
    outcome, choice = entry.outcome, reply.choice
    if DecisionOutcome.DENIED in stated:
        outcome, choice = DecisionOutcome.DENIED, _choice_on_condition(choice, "deny")
    elif not stated.isdisjoint(OUTCOME_OF_CONDITION.values()):
        outcome, choice = DecisionOutcome.ASSUMED, _choice_on_condition(choice, "assume")
    if outcome is DecisionOutcome.AGREED or (choice and _is_on_other_row(outcome, choice)):
        has_other = any(said.instead for said in entry.words.values())
        outcome = DecisionOutcome.ALTERNATIVE if has_other else DecisionOutcome.DECLINED
    read = replace(reply, answer=reply.answer and DECLINED, choice=choice, is_done=False)
    return replace(entry, outcome=outcome, written_outcome=entry.outcome), overruling(reply, read)


def _choice_on_condition(written: str, cautious: str) -> str:
    return cautious if written in ("confirm", "assume") else written


def _is_on_other_row(outcome: DecisionOutcome | None, choice: str) -> bool:
    return outcome in OUTCOME_OF_CONDITION.values() and choice not in OUTCOME_OF_CONDITION


def overruling(written: Reply, read: Reply) -> Reply:
    """Return the reply as it is read, with what saving needs to write it as it was."""
    written, read = written.as_written, replace(read, overruled=())
    values = ((field.name, getattr(written, field.name)) for field in fields(Reply))
    differing = tuple((name, value) for name, value in values if value != getattr(read, name))
    return replace(read, overruled=differing)
