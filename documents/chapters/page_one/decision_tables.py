"""Page one: the main risks, the decisions made and the open ones. Also the lapsed answers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from documents.chapters.changes import is_approved
from documents.chapters.decisions import (
    choice_markdown,
    decided_choice_and_advice,
    section_with_details,
)
from documents.chapters.page_one.titles import heading_or_bold_title, titled_table
from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, prose
from knowledge.briefing.answers.page_one_risks import (
    ENDING_SUPPORT,
    NO_SPARE_HOST,
    risks_for_page_one,
    sites_that_stop_others,
)
from knowledge.briefing.answers.replies import unmatched_replies
from knowledge.briefing.decision_kinds import Trade
from knowledge.briefing.emphasis.preparations import ending_guest_support
from knowledge.briefing.failures.remaining_risks import RemainingRisk
from knowledge.estate.assessment.risks import Risk
from knowledge.text.briefing.preparations import preparation_text
from knowledge.text.briefing.replies import reply_answer_label
from knowledge.text.briefing.risks import (
    end_of_support_texts,
    remaining_risk_subjects,
    remaining_risk_title,
    shared_remedy_sentences,
)
from knowledge.text.search.customer_decisions import DecisionText, customer_decision_texts

_BLANK = "–"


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
    """Yield the tables of the decisions made and of the open ones, if there are any."""
    texts = customer_decision_texts(context.advice, context.language)
    if made := [text for text in texts if text.numbered.is_made]:
        cells = [
            [escape(text.question), *decided_choice_and_advice(context, text)] for text in made
        ]
        yield from _table(context, "own_words.made", ["decided", "our-advice"], made, cells)
    if undecided := [text for text in texts if not text.numbered.is_made]:
        title = "own_words.left-open" if is_approved(context) else "front_page.decisions"
        is_followed = all(text.choices[0].choice.is_current for text in undecided) and all(
            text.agreement.is_in_order for text in made
        )
        cells = [
            _open_decision_cells(context, text, marks_design=not is_followed) for text in undecided
        ]
        yield from _table(context, title, ["advice", "alternative"], undecided, cells)
        if is_followed:
            yield context.text("deciding.followed")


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


def _table(
    context: Context,
    title: str,
    columns: Sequence[str],
    texts: Sequence[DecisionText],
    cells: Sequence[Sequence[str]],
) -> Iterator[str]:
    """Yield a table of decisions with their numbers, and with their remarks if there are any."""
    head = [*context.column_headings("number", "question", *columns, area="front_page")]
    rows = [[str(text.numbered.number), *own] for text, own in zip(texts, cells, strict=True)]
    if any(text.numbered.reply.remark for text in texts):
        head.append(context.text("own_words.column.remark"))
        for row, text in zip(rows, texts, strict=True):
            row.append(escape(text.numbered.reply.remark) or _BLANK)
    return titled_table(context, title, head, rows)


def lapsed_answers_table(context: Context) -> Iterator[str]:
    """Yield, for an appendix, the stored answers that belong to no decision of this design."""
    rows = [
        (
            escape(reply.subject or decision_id),
            reply_answer_label(reply, context.language) if reply.answer else _BLANK,
            escape(reply.remark) or _BLANK,
        )
        for decision_id, reply in unmatched_replies(context.advice).items()
    ]
    if rows:
        head = context.column_headings("subject", "answer", "remark", area="own_words")
        yield context.text("own_words.earlier.note")
        title = context.text("own_words.earlier")
        yield from context.table_with_caption(title, head, list(dict.fromkeys(rows)))
