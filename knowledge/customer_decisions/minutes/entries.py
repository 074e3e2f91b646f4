"""The entries of the log, before they are put into words."""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from dataclasses import replace

from facts.sections.chosen_answers import ChosenAnswer
from facts.sections.decision_log import OUTCOME_OF_CONDITION, DecisionOutcome, LogEntry
from facts.sections.own_words import ACCEPTED, CustomerInput, Reply, id_from_topic_and_facts
from knowledge.advice import Advice
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.customer_decisions.kinds import Conditional, Unanswered
from knowledge.customer_decisions.log.agreement import Agreement, advised_choice, agreement_of
from knowledge.customer_decisions.log.numbers import CONDITION_TOPICS, subject_of
from knowledge.customer_decisions.log.progress import is_lasting_denial, keeps_risk
from knowledge.customer_decisions.log.replies import NumberedDecision
from knowledge.customer_decisions.summary.findings import PlanFinding, findings_of
from knowledge.customer_decisions.summary.priorities import priority_of_decision
from knowledge.estate.assessment.answered_conditions import ADD, DENY
from knowledge.fixes.model import (
    ACCEPT,
    CURED_TOPICS,
    CustomerChoice,
    CustomerDecision,
    DesignProblem,
)
from knowledge.tables.choices import trades_by_topic


def is_on_condition(decision: CustomerDecision) -> bool:
    """Return whether a decision is on a condition, even one that only its reply keeps."""
    return isinstance(decision, Conditional) or decision.topic in CONDITION_TOPICS


def open_entry(advice: Advice, row: NumberedDecision) -> LogEntry:
    """Return the entry that keeps the number of an open row."""
    is_asking = isinstance(row.decision, Unanswered | Conditional)
    choices = choices_of(advice, row.decision) if is_asking else ()
    points = (point for choice in choices for point in choice.asks)
    asks = (ChosenAnswer(point.entity, point.names, point.question, "") for point in points)
    return LogEntry(row.number, row.id, subject_of(row.decision), asks=tuple(asks))


def decided_entry(advice: Advice, row: NumberedDecision, choice: CustomerChoice) -> LogEntry:
    """Return the entry of an open row once a choice is made in it."""
    choices = choices_of(advice, row.decision)
    findings = (each for each in findings_of(advice) if each.numbered.number == row.number)
    finding = next(findings, None)
    advised = advised_choice(choices)
    return replace(
        open_entry(advice, row),
        outcome=_outcome(row.decision, finding, choice, advised),
        choice=choice.id,
        recommended=advised.id,
        agreement=agreement_of(choice).value,
        is_finding=finding is not None or row.decision.is_always_a_finding,
        priority=priority_of_decision(advice, row.decision),
        offered={each.id: checksum_of_settings(each) for each in choices if each.fix},
    )


def _outcome(
    decision: CustomerDecision,
    finding: PlanFinding | None,
    choice: CustomerChoice,
    advised: CustomerChoice,
) -> DecisionOutcome:
    if is_on_condition(decision) and choice.id in OUTCOME_OF_CONDITION:
        return OUTCOME_OF_CONDITION[choice.id]
    if isinstance(decision, DesignProblem | Unanswered) and choice.is_current:
        if finding and finding.is_built:
            return DecisionOutcome.REQUEST_KEPT
        return (
            DecisionOutcome.DECLINED
            if finding and finding.change
            else DecisionOutcome.RISK_ACCEPTED
        )
    if choice.id == advised.id:
        return DecisionOutcome.AGREED
    is_opposed = agreement_of(choice) is Agreement.NOT_FOLLOWED
    return (
        DecisionOutcome.DECLINED
        if is_opposed and keeps_risk(decision, choice.id)
        else DecisionOutcome.ALTERNATIVE
    )


def entry_from_reply(row: NumberedDecision) -> LogEntry:
    """Return as much of an entry as its reply says, where the row cannot be found again."""
    is_agreed, choice = row.reply.answer == ACCEPTED, row.reply.choice
    if is_on_condition(row.decision) and choice != ADD:
        by_answer = DecisionOutcome.CONFIRMED if is_agreed else DecisionOutcome.DENIED
        outcome = OUTCOME_OF_CONDITION.get(choice, by_answer)
    elif is_agreed:
        outcome = DecisionOutcome.RISK_ACCEPTED if choice == ACCEPT else DecisionOutcome.AGREED
    else:
        is_kept = not choice or keeps_risk(row.decision, choice)
        outcome = DecisionOutcome.DECLINED if is_kept else DecisionOutcome.ALTERNATIVE
    trade = trades_by_topic().get(row.decision.topic)
    unopposed = (*trade.acceptable, trade.recommend.choice) if trade else ()
    is_acceptable = choice in (DENY, ADD, *unopposed)
    taken = CustomerChoice(choice, is_recommended=is_agreed, is_acceptable=is_acceptable)
    return replace(
        row.entry,
        number=row.number,
        outcome=outcome,
        choice=choice or ACCEPT,
        recommended=choice if is_agreed else "",
        agreement=agreement_of(taken).value,
        is_finding=row.decision.topic in CURED_TOPICS,
    )


def checksum_of_settings(choice: CustomerChoice) -> str:
    """Return what identifies a fix. Its id is only a rank, and its sites may be renamed."""
    settings = (
        (point.question, "" if point.question_definition.kind == "site" else value)
        for point, value in choice.changed_answers.items()
    )
    return id_from_topic_and_facts("", settings).removeprefix("-")


def words_with_entries(
    words: CustomerInput, rows: Sequence[NumberedDecision], entries: Mapping[int, LogEntry]
) -> CustomerInput:
    """Return the words with an entry for each row, and each reply under the id of its row.

    ``entries`` has the new ones by their numbers. Those that it decides go to the end of the log.
    """
    logged = {entry.number: entry for entry in words.log}
    stored = {row.number: (logged.get(row.number) or row.entry).id for row in rows}
    replies = {key: reply for key, reply in words.replies.items() if key not in stored.values()}
    decided_now = [row.number for row in rows if row.is_open and entries[row.number].outcome]
    log = {**logged}
    for row in rows:
        entry, reply = (
            replace(entries[row.number], id=row.id),
            words.replies.get(stored[row.number]),
        )
        if _is_outgrown(row, decided_now) and not entry.superseded_by:
            entry = replace(entry, superseded_by=row.superseded_by)
            reply = Reply(remark=row.reply.remark)
        log[row.number] = entry
        if reply and not reply.is_blank:
            replies[row.id] = reply
    earlier = [entry for entry in log.values() if entry.outcome and entry.number not in decided_now]
    undecided = (log[number] for number in sorted(log) if not log[number].outcome)
    later = (log[number] for number in entries if number in decided_now)
    return replace(words, replies=replies, log=(*undecided, *earlier, *later))


def _is_outgrown(row: NumberedDecision, decided_now: Container[int]) -> bool:
    """Return whether no rule may read a reply again. A kept option holds until the next choice."""
    if not row.superseded_by or row.reply.has_changed_design:
        return False
    if is_lasting_denial(row.reply):  # it holds again if the design returns to its figure
        return False
    return row.decision.topic in CURED_TOPICS or row.superseded_by in decided_now
