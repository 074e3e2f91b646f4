"""Page one: the main risks, the decisions made and the open ones. Also the lapsed answers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from documents.chapters.changes import decisions_as_signed
from documents.chapters.decisions import (
    choice_markdown,
    decided_choice_and_advice,
    section_with_details,
)
from documents.chapters.page_one.titles import heading_or_bold_title, titled_table
from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, prose
from knowledge.briefing.answers.agreement import follows_advice
from knowledge.briefing.answers.page_one_risks import (
    ENDING_SUPPORT,
    NO_SPARE_HOST,
    risks_for_page_one,
    sites_that_stop_others,
)
from knowledge.briefing.answers.replies import unmatched_replies
from knowledge.briefing.approval.signed_decisions import (
    DecisionState,
    SignedDecision,
    state_of_decision,
)
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.decision_kinds import Trade
from knowledge.briefing.emphasis.preparations import ending_guest_support
from knowledge.briefing.failures.remaining_risks import RemainingRisk
from knowledge.briefing.grouping import group_by_key
from knowledge.estate.assessment.risks import Risk
from knowledge.text.briefing.preparations import preparation_text
from knowledge.text.briefing.replies import reply_answer_label, reply_subject
from knowledge.text.briefing.risks import (
    end_of_support_texts,
    remaining_risk_subjects,
    remaining_risk_title,
    shared_remedy_sentences,
)
from knowledge.text.briefing.signed_decisions import signed_outcome, signed_subject
from knowledge.text.search.customer_decisions import DecisionText, customer_decision_texts

_BLANK = "–"
_MADE, _LEFT_OPEN = "own_words.made", "own_words.left-open"


class _Row(NamedTuple):
    """A decision in a table. One that is no longer raised has no number."""

    number: int | None
    cells: Sequence[str]
    remark: str


def main_risks_list(context: Context) -> Iterator[str]:
    """Yield the names of the grave risks that no decision is about."""
    advice, language = context.advice, context.language
    lines = [_main_risk_text(context, risk) for risk in risks_for_page_one(advice)]
    lines += (
        escape(preparation_text(context.blueprint, ending, language))
        for ending in ending_guest_support(advice)
    )
    lines += (
        context.text(
            "deciding.stops-others.providers" if needed.providers else "deciding.stops-others",
            site=escape(needed.site),
            whom=context.display_names(needed.workloads),
            providers=context.display_names(needed.providers),
        )
        for needed in sites_that_stop_others(advice)
    )
    if lines:
        yield heading_or_bold_title(context, "front_page.risks")
        yield bullets(lines)


def _main_risk_text(context: Context, risk: RemainingRisk) -> str:
    advice, language = context.advice, context.language
    details: list[str] = []
    if isinstance(risk.cause, Risk) and risk.kind in ENDING_SUPPORT:
        details += end_of_support_texts(advice, [risk.cause], language)
    elif isinstance(risk.cause, Risk) and risk.kind == NO_SPARE_HOST:
        details += shared_remedy_sentences(advice, risk.cause, language)
    text = context.text(
        "deciding.main-risk.detailed" if details else "deciding.main-risk",
        what=prose(remaining_risk_title(advice, risk, language)),
        whom=escape(remaining_risk_subjects(advice, risk, language)),
        details=context.join_sentences(map(prose, details)),
    )
    return context.with_section_reference(text, "risks")


def customer_decision_tables(context: Context) -> Iterator[str]:
    """Yield the tables of the decisions made and of the open ones; if signed, as they were then."""
    texts = customer_decision_texts(context.advice, context.language)
    as_signed = decisions_as_signed(context)
    signed = {own.id: own for own in as_signed or ()}
    is_recorded = as_signed is not None and bool(context.advice.design.signed[-1].decided)
    still_open = "approval.raised-since" if is_recorded else "front_page.decisions"
    is_followed = all(
        follows_advice(text.numbered, [own.choice for own in text.choices]) for text in texts
    )
    by_state = group_by_key(
        (state_of_decision(text.numbered, signed.get(text.numbered.id)), text) for text in texts
    )
    for state, title in zip(DecisionState, (_MADE, _LEFT_OPEN, still_open), strict=True):
        listed = by_state.get(state, [])
        if rows := [*_table_rows(context, state, listed, signed, marks_design=not is_followed)]:
            yield from _table(context, title, rows)
    has_open = bool(by_state.keys() - {DecisionState.MADE})
    if has_open and is_followed:
        yield context.text("deciding.followed")
    is_older_signature = as_signed is not None and not is_recorded
    if is_older_signature and (has_open or briefing_of(context.advice).conditions):
        yield context.text("approval.not-recorded")


def _table_rows(
    context: Context,
    state: DecisionState,
    texts: Sequence[DecisionText],
    signed: Mapping[str, SignedDecision],
    *,
    marks_design: bool,
) -> Iterator[_Row]:
    """Yield the rows of today's decisions, and then of those that only the signature has."""
    for text in texts:
        if state is DecisionState.MADE:
            cells = _made_decision_cells(context, text, signed.get(text.numbered.id))
        else:
            cells = _open_decision_cells(context, text, marks_design=marks_design)
        yield _Row(text.numbered.number, cells, text.numbered.reply.remark)
    for own in signed.values():
        if own.today is None and state is state_of_decision(None, own):
            yield _row_no_longer_raised(context, own)


def _made_decision_cells(
    context: Context, text: DecisionText, signed: SignedDecision | None
) -> list[str]:
    if signed is None or signed.stands_as_signed:
        return [escape(text.question), *decided_choice_and_advice(context, text)]
    agreement = signed.agreement_with(own.choice for own in text.choices)
    advice = context.text(f"deciding.advice.{agreement}", choice=escape(text.choices[0].label))
    return [escape(text.question), escape(signed_outcome(signed, context.language)), advice]


def _row_no_longer_raised(context: Context, signed: SignedDecision) -> _Row:
    subject = escape(signed_subject(signed, context.language))
    outcome = (
        escape(signed_outcome(signed, context.language))
        if signed.is_made
        else context.text("approval.no-longer-raised")
    )
    return _Row(None, [subject, outcome, _BLANK], signed.reply.remark)


def _open_decision_cells(context: Context, text: DecisionText, *, marks_design: bool) -> list[str]:
    section = section_with_details(text.numbered.decision)
    subject = context.with_section_reference(escape(text.question), section)
    marks_design &= isinstance(text.numbered.decision, Trade)
    first, *others = (
        choice_markdown(context, choice, marks_design=marks_design) for choice in text.choices
    )
    others[1:] = (context.text("deciding.or", choice=other) for other in others[1:])
    return [
        subject,
        context.join_sentences([first, escape(text.caveat)]),
        context.join_sentences(others) or _BLANK,
    ]


def _table(context: Context, title: str, decisions: Sequence[_Row]) -> Iterator[str]:
    """Yield a table of decisions with their numbers, and with their remarks if there are any."""
    columns = ("decided", "our-advice") if title == _MADE else ("advice", "alternative")
    head = [*context.column_headings("number", "question", *columns, area="front_page")]
    rows = [[str(own.number or _BLANK), *own.cells] for own in decisions]
    if any(own.remark for own in decisions):
        head.append(context.text("own_words.column.remark"))
        for row, own in zip(rows, decisions, strict=True):
            row.append(escape(own.remark) or _BLANK)
    return titled_table(context, title, head, rows)


def lapsed_answers_table(context: Context) -> Iterator[str]:
    """Yield, for an appendix, the stored answers that belong to no decision of this design."""
    on_page_one = {own.id for own in decisions_as_signed(context) or ()}
    rows = [
        (
            escape(reply_subject(decision_id, reply, context.language)),
            reply_answer_label(reply, context.language) if reply.answer else _BLANK,
            escape(reply.remark) or _BLANK,
        )
        for decision_id, reply in unmatched_replies(context.advice).items()
        if decision_id not in on_page_one
    ]
    if rows:
        head = context.column_headings("subject", "answer", "remark", area="own_words")
        yield context.text("own_words.earlier.note")
        title = context.text("own_words.earlier")
        yield from context.table_with_caption(title, head, list(dict.fromkeys(rows)))
