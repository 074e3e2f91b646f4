"""The methods that could protect a workload, side by side."""

from __future__ import annotations

from collections.abc import Iterator

from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, prose, table
from knowledge.estate.blueprint.model import Event
from knowledge.search.proposals.methods import MAIN_COPIES, Method, MethodTable, alike, method_table
from knowledge.text.search.methods import (
    caveats,
    columns,
    event_title,
    method_text,
    monitoring_note,
)

MAX_TABLES = 3


def section(context: Context) -> Iterator[str]:
    """The tables of the most critical workloads, one of a product before a second."""
    groups, language = alike(context.advice), context.language
    firsts = {context.blueprint.workloads[names[0]].product: names for names in reversed(groups)}
    leading = sorted(groups, key=lambda names: names not in firsts.values())[:MAX_TABLES]
    notes: list[str] = []
    monitoring = []
    for names in leading:
        methods = method_table(context.advice, names[0], context.text("methods.new-site"))
        yield f"**{context.whom(names)}**"
        yield from tables(context, methods, for_print=True)
        notes += caveats(methods, language)
        monitoring.append(monitoring_note(methods, language))
    if groups[MAX_TABLES:]:
        notes.append(context.text("methods.only-critical", shown=len(leading), count=len(groups)))
    if groups:
        # the tables say where it covers less
        note, records = max(monitoring, key=lambda pair: len(pair[1]))
        cited = context.cite(note, *records) if note else ""
        yield context.sentences([context.text("methods.lead"), cited, *dict.fromkeys(notes)])


def tables(context: Context, methods: MethodTable, *, for_print: bool = False) -> Iterator[str]:
    """A table for the failure of a host, and one for the loss of the site.

    ``for_print`` keeps to the main copies, and lists methods without figures below their table,
    where a long reason has the width of the page.
    """
    for event, wanted in ((Event.HOST, ()), (Event.SITE, MAIN_COPIES if for_print else ())):
        head = [event_title(methods, event, context.language)]
        head += context.columns(*columns(event), area="methods")
        rows: dict[tuple[str, ...], list[str]] = {}
        listed: dict[tuple[str, str], list[str]] = {}
        shown = methods.methods(event, wanted)
        has_figures = any(method.workload for method in shown)
        for method in shown:
            label, *cells = _row(context, method)
            if for_print and has_figures and method.workload is None:
                listed.setdefault((cells[0], cells[-1]), []).append(label)
            else:
                rows.setdefault(tuple(cells), []).append(label)
        yield table(head, [[context.join(labels), *cells] for cells, labels in rows.items()])
        if listed:
            yield bullets(
                f"{context.join(labels)} (**{verdict}**): {why}"
                for (verdict, why), labels in listed.items()
            )


def _row(context: Context, method: Method) -> list[str]:
    words = method_text(method, context.language)
    label, why = prose(words.label), escape(words.reason)
    if method.chosen:
        label = f"**{label}** ({context.text('methods.chosen')})"
    cells = {
        "verdict": words.verdict,
        "outage": words.outage,
        "loss": words.loss,
        "inside": words.inside,
        "adds": escape(words.adds),
        "why": context.cite(why, words.record) if words.record else why,
    }
    return [label, *(cells[column] or "–" for column in columns(method.event))]
