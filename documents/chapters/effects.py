"""What the failures do that page one leaves out, and what qualifies the recovery from any."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from documents.chapters.page_one.requirements import entry_cell, standing_cell
from documents.writing.context import Context
from documents.writing.markdown import escape, prose
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.incidents import failure_assumptions, other_incidents, remarks_of
from knowledge.briefing.standing import Standing
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.text.briefing.what_happens import column_texts, entries, incident_text, notes
from knowledge.text.catalogue import listed

_FOR_ALL_SITES = {"adapters-on-two-switches": "effects.switches"}
"""The assumptions whose usual wording would not be true of every site."""


def section(context: Context) -> Iterator[str]:
    """Yield the table of the other incidents, then the remarks and assumptions on all."""
    yield from _incidents(context)
    yield from _remarks(context)
    yield _assumptions(context)


def _incidents(context: Context) -> Iterator[str]:
    groups, language = other_incidents(briefing_of(context.advice)), context.language
    rows = []
    for group in groups:
        label = _label(context, group.incidents)
        for cell, workloads in group.rows:
            figures = entries(cell, context.blueprint, language)
            cells = [entry_cell(context, entry) for entry in figures]
            whom = context.whom(workloads, start=True)
            is_required = cell.standing is not Standing.NOT_REQUIRED
            verdict = standing_cell(context, cell.standing) if is_required else "–"
            rows.append([label, whom, *cells, verdict])
            label = " "
    event, standing = context.columns("event", "status", area="front_page")
    head = [event, context.text("briefing.column.system"), *column_texts(language), standing]
    yield context.introduce("effects.about")
    yield from context.table(context.text("rationale.section.failures"), head, rows)
    yield context.sentences(notes((cell for group in groups for cell, _ in group.rows), language))


def _remarks(context: Context) -> Iterator[str]:
    rows = [
        [
            _label(context, remark.incidents),
            context.whom(remark.workloads, start=True),
            context.text(f"effects.remark.{remark.kind}", site=escape(remark.site)),
        ]
        for remark in remarks_of(briefing_of(context.advice))
    ]
    if rows:
        keys = ("front_page.column.event", "briefing.column.system", "effects.column.remark")
        head = [context.text(key) for key in keys]
        yield context.introduce("effects.remarks.about")
        yield from context.table(context.text("effects.remarks"), head, rows)


def _assumptions(context: Context) -> str:
    texts = [
        prose(context.text(_FOR_ALL_SITES.get(name, f"drill.assumed.{name}")))
        for name in failure_assumptions(briefing_of(context.advice))
    ]
    if not texts:
        return ""
    what = listed(texts, context.language, "effects.and", "effects.next")
    return context.text("effects.presumed", what=what)


def _label(context: Context, incidents: Sequence[Incident]) -> str:
    first, *others = (incident_text(incident, context.language) for incident in incidents)
    return context.series([first, *(label[0].lower() + label[1:] for label in others)])
