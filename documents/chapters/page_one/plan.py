"""The plan on page one, and the section with its alternatives and all unmet requirements."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from documents.chapters.changes import decisions_as_signed
from documents.chapters.page_one.decision_tables import options_of_plan_table
from documents.chapters.page_one.requirements import missed_requirements_table
from documents.chapters.page_one.titles import titled_table
from documents.writing.context import Context
from documents.writing.markdown import escape
from documents.writing.outline import Section
from knowledge.briefing.answers.opening import decisions_of_plan
from knowledge.briefing.plan.model import is_folded
from knowledge.briefing.plan.planning import plan_of
from knowledge.text.estate.refusal_grounds import SourcedText
from knowledge.text.search.plan import PlanRow, improvement_rows, plan_rows, replaced_order_sentence


def recommended_changes_table(context: Context) -> Iterator[str]:
    """Yield a row for each cause with its change, and say where the alternatives are."""
    plan = plan_of(context.advice)
    improvements = [
        [
            str(row.numbered.number),
            sentences_with_footnotes(context, row.causes),
            f"*{escape(row.mark)}* {escape(row.work)}",
        ]
        for row in improvement_rows(context.advice, context.language)
    ]
    if not (rows := [*_rows_with_postponed_ones_folded(context), *improvements]):
        return
    head = context.column_headings("number", "problem", "change", area="plan")
    yield from titled_table(context, "plan.title", head, rows)
    notes = [context.text("plan.not-ordered")] if improvements or (plan and plan.steps) else []
    notes.append(escape(replaced_order_sentence(context.advice, context.language)))
    if plan and decisions_as_signed(context) is None:
        notes.append(context.text("plan.alternatives", number=context.section_number(SECTION.key)))
    yield context.join_sentences(notes)


def _rows_with_postponed_ones_folded(context: Context) -> Iterator[list[str]]:
    folded = _folded_rows(context)
    for row in plan_rows(context.advice, context.language):
        change = [row.concession and f"**{escape(row.concession)}**", escape(row.work)]
        if not (folded and is_folded(row.numbered.decision)):
            problem = sentences_with_footnotes(context, row.causes)
            yield [str(row.numbered.number), problem, context.join_sentences(change)]
        elif row is folded[0]:
            section = context.section_number(SECTION.key)
            yield [
                f"{row.numbered.number}–{folded[-1].numbered.number}",
                context.text("plan.postponed.folded", count=len(folded), number=section),
                context.join_sentences(change),
            ]


def _folded_rows(context: Context) -> list[PlanRow]:
    """Return the postponed causes that share one row on page one. A single one keeps its own."""
    rows = plan_rows(context.advice, context.language)
    folded = [row for row in rows if is_folded(row.numbered.decision)]
    return folded if len(folded) > 1 else []


def sentences_with_footnotes(context: Context, parts: Iterable[SourcedText]) -> str:
    """Join sentences and add their footnotes. A record without a primary source gets none."""
    return context.join_sentences(
        context.with_citations(escape(text), record) if record and record.primary else escape(text)
        for text, record in parts
    )


def _misses_and_alternatives(context: Context) -> Iterator[str]:
    yield from missed_requirements_table(context, with_heading=False)
    yield from options_of_plan_table(context)
    if folded := _folded_rows(context):
        head = context.column_headings("number", "problem", area="plan")
        rows = [
            [str(row.numbered.number), sentences_with_footnotes(context, row.causes)]
            for row in folded
        ]
        yield from titled_table(context, "plan.postponed.title", head, rows, level=4)


SECTION = Section(
    "fixes", _misses_and_alternatives, lambda context: decisions_of_plan(context.advice)
)
