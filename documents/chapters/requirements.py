"""Required against achieved: the table, the cures and the effects of failures."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from documents.writing.context import Context
from documents.writing.markdown import escape, heading, prose
from knowledge.estate.assessment.model import Row, Status
from knowledge.estate.blueprint.model import Event
from knowledge.estate.capacity.failures import Failure
from knowledge.guidance import guidance
from knowledge.text.estate.assessment import (
    COLUMNS,
    TableRow,
    cure_groups,
    is_self_explaining,
    reason_text,
    requirement_text,
    subject_text,
    table_rows,
    unchecked_text,
)
from knowledge.text.estate.cures import cure_text
from knowledge.text.estate.failures import (
    assumed_texts,
    condition_words,
    failure_text,
    fates_alike,
    shortage_text,
)

MAX_ROWS = 20
MAX_EFFECTS = 10


def section(context: Context) -> Iterator[str]:
    """The table, and what was not checked."""
    assessment, language = context.assessment, context.language
    if not assessment.rows:
        yield context.text("rationale.no-rows")
        return
    head = context.columns(*COLUMNS, area="assessment")
    rows = [_cells(context, line) for line in table_rows(assessment, language, named=False)]
    yield from context.short_table(context.text("assessment.title"), head, rows, MAX_ROWS)
    unchecked = unchecked_text(assessment, language, context.whom)
    shortened = context.text("rationale.lists.where") if context.lists else ""
    yield context.sentences([unchecked, context.text("assessment.ranges"), shortened])


def cures(context: Context) -> Iterator[str]:
    """What to change, for each miss."""
    assessment, language = context.assessment, context.language
    cured: dict[str, list[Row]] = {}
    for group in cure_groups(assessment):
        if group[0].reason != "refused":  # listed above with its way out
            cured.setdefault(cure_text(context.advice, group[0], language), []).extend(group)
    for row in assessment.rows:
        if row.status is Status.UNKNOWN and (text := cure_text(context.advice, row, language)):
            cured.setdefault(text, []).append(row)
    for cure, rows in cured.items():
        yield _cure(context, rows, escape(cure))


def _cure(context: Context, rows: Sequence[Row], cure: str) -> str:
    blueprint, language = context.blueprint, context.language
    subjects = context.whom(subject_text(row, blueprint, language) for row in rows)
    if all(map(is_self_explaining, rows)):
        reasons = dict.fromkeys(reason_text(row, language, named=False) for row in rows)
        return f"**{subjects}**: {context.sentences([*map(escape, reasons), cure])}"
    # what is short in normal operation is short after a failure too
    always = {row.measure for row in rows if row.event is Event.NORMAL}
    shown = (row for row in rows if row.event is Event.NORMAL or row.measure not in always)
    what = context.series(dict.fromkeys(requirement_text(row, language) for row in shown))
    return f"**{subjects}** ({what}): {cure}"


def _cells(context: Context, line: TableRow) -> list[str]:
    *cells, status, reason = map(escape, line.cells)
    cells[0] = context.whom(line.subjects)
    if line.status is Status.MET:
        return [*cells, status, reason]
    # our own planning figures borrow no source
    records = (guidance()[name] for name in line.records)
    reason = context.cite(reason, *(cited for cited in records if cited.certainty != "judgement"))
    if line.machines:
        names = context.whom(line.machines, "machine")
        reason = context.sentences([reason, context.text("rationale.concerns", whom=names)])
    return [*cells, f"**{status}**", reason]


def effects(context: Context) -> Iterator[str]:
    """What each failure does to whom; failures that do the same share a row."""
    language = context.language
    alike: dict[tuple[str, str], list[str]] = {}
    presumed: dict[str, None] = {}
    for failure in context.assessment.failures:
        fates = context.for_each(fates_alike(failure.fates, language, context.whom))
        shortage = escape(shortage_text(failure, language))
        if effect := context.series([*fates, *([f"**{shortage}**"] if shortage else [])]):
            presumed |= dict.fromkeys(assumed_texts(failure, language))
            alike.setdefault((failure.label, effect), []).append(_failure(context, failure))
    if not alike:
        return
    title = context.text("report.summary.survives")
    yield heading(3, title)
    yield context.text("rationale.all-failures")
    rows = [
        [
            escape(site),
            context.series([first, *(name[:1].lower() + name[1:] for name in others)]),
            effect,
        ]
        for (site, effect), (first, *others) in alike.items()
    ]
    yield from context.short_table(
        title, context.columns("site", "failure", "effect"), rows, MAX_EFFECTS
    )
    if presumed:
        yield context.text("rationale.presumed", what=context.series(map(prose, presumed)))


def _failure(context: Context, failure: Failure) -> str:
    """What fails, with a doubt about the outcome; what is merely presumed follows the table."""
    name = prose(failure_text(failure, context.language))
    presumed = assumed_texts(failure, context.language)
    conditions = condition_words(failure, context.language)
    doubts = context.join(prose(text) for text in conditions if text not in presumed)
    return context.text("report.summary.provided", name=name, said=doubts) if doubts else name
