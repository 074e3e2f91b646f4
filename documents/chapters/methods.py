"""The methods that could protect a workload, side by side."""

from __future__ import annotations

from collections.abc import Iterator

from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, prose, table
from knowledge.estate.blueprint.model import Event
from knowledge.search.proposals.methods import MAIN_COPIES, Method, MethodTable, alike, method_table
from knowledge.text.search.method_remedies import remedy_text
from knowledge.text.search.methods import (
    COLUMNS,
    MethodText,
    caveats,
    event_title,
    method_text,
    monitoring_note,
    not_applicable_text,
)
from knowledge.text.sentences import series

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

    ``for_print`` keeps to the main copies. Methods that cannot be built are listed below their
    table, where a long reason has the width of the page.
    """
    listed: set[str] = set()
    for event, wanted in ((Event.HOST, ()), (Event.SITE, MAIN_COPIES if for_print else ())):
        title = event_title(methods, event, context.language)
        shown = methods.methods(event, wanted)
        built = [_row(context, methods, method) for method in shown if method.workload]
        head = [title, *context.columns(*COLUMNS, area="methods")]
        yield table(head, built) if built else f"*{title}*"
        lines = [
            _refusal(context, methods, method, listed)
            for method in shown
            if not (method.workload or method.cannot_apply)
        ]
        folded = [method for method in shown if method.cannot_apply]
        lines += [escape(not_applicable_text(folded, context.language))] if folded else []
        if lines:
            yield bullets(lines)


def _row(context: Context, methods: MethodTable, method: Method) -> list[str]:
    words = method_text(method, context.language)
    label = prose(words.label)
    if method.chosen:
        label = f"**{label}** ({context.text('methods.chosen')})"
    loss, inside = (
        text and context.text(f"methods.figures.{key}", text=text)
        for key, text in (("loss", words.loss), ("inside", words.inside))
    )
    figures = (words.outage, escape(words.wait), loss, inside)
    return [
        label,
        _support(context, words),
        _fitness(context, methods, method, words),
        series(filter(None, figures), context.language),
        escape(words.adds) or "–",
    ]


def _refusal(context: Context, methods: MethodTable, method: Method, listed: set[str]) -> str:
    """A line on a method that cannot be built; one that is ``listed`` already is not repeated."""
    words = method_text(method, context.language)
    parts = [_fitness(context, methods, method, words)]
    if not words.support_decides:
        parts.append(_titled(context, "support", _support(context, words)))
    text = context.sentences(parts)
    if (line := words.label + text) in listed:
        text = context.text("methods.as-above", verdict=words.verdict)
    listed.add(line)
    return context.text("methods.cell", title=prose(words.label), text=text)


def _support(context: Context, words: MethodText) -> str:
    return context.cite(escape(words.support), *filter(None, [words.support_record]))


def _fitness(context: Context, methods: MethodTable, method: Method, words: MethodText) -> str:
    text = remedy_text(methods, method, context.language, brief=True)
    remedy = _titled(context, "remedy", escape(text))
    reason = context.sentences([context.cite(escape(words.reason), *words.records), remedy])
    return context.text("methods.verdict", verdict=words.verdict, reason=reason)


def _titled(context: Context, column: str, text: str) -> str:
    title = context.text(f"methods.column.{column}")
    return text and context.text("methods.cell", title=title, text=text)
