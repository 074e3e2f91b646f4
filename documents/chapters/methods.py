"""The methods that could protect a workload, side by side."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field

from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, prose, table
from knowledge.estate.blueprint.model import Event
from knowledge.search.proposals.methods import MAIN_COPIES, Method, MethodTable, alike, method_table
from knowledge.tables.method_support import VENDOR_CONFIRMS, SupportLevel
from knowledge.text.search.method_remedies import remedy_text
from knowledge.text.search.methods import (
    COLUMNS,
    MethodText,
    caveats,
    event_title,
    method_text,
    not_applicable_text,
)
from knowledge.text.sentences import series

MAX_TABLES = 3


def section(context: Context) -> Iterator[str]:
    """The tables of the most critical workloads, one of a product before a second."""
    groups, language = alike(context.advice), context.language
    firsts = {context.blueprint.workloads[names[0]].product: names for names in reversed(groups)}
    leading = sorted(groups, key=lambda names: names not in firsts.values())[:MAX_TABLES]
    # no vendor has said anything of an unnamed application, so its table is the first to go
    named = [names for names in leading if context.blueprint.workloads[names[0]].product != "other"]
    leading = named if len(named) == MAX_TABLES - 1 == len(leading) - 1 else leading
    notes: list[str] = []
    writer = TableWriter(context, for_print=True)
    for names in leading:
        methods = method_table(context.advice, names[0], context.text("methods.new-site"))
        yield f"**{context.whom(names)}**"
        yield from writer.tables(methods)
        notes += caveats(methods, language)
    if len(groups) > len(leading):
        notes.append(context.text("methods.only-critical", shown=len(leading), count=len(groups)))
    if groups:
        yield context.sentences([context.text("methods.lead"), *dict.fromkeys(notes)])


@dataclass
class TableWriter:
    """Writes tables of methods; what it has said of a method once, it refers to.

    ``for_print`` keeps to the main copies, and leaves failures in the guest to their own section.
    """

    context: Context
    for_print: bool = False
    _told: set[object] = field(default_factory=set)

    def tables(self, methods: MethodTable) -> Iterator[str]:
        """A table for the failure of a host, and one for the loss of the site.

        Methods that cannot be built are listed below, where a reason has the width of the page.
        """
        context = self.context
        for event, wanted in ((Event.HOST, ()), (Event.SITE, MAIN_COPIES * self.for_print)):
            title = event_title(methods, event, context.language)
            shown = methods.methods(event, wanted)
            built = [self._row(methods, method) for method in shown if method.workload]
            head = [title, *context.columns(*COLUMNS, area="methods")]
            yield table(head, built) if built else f"*{title}*"
            lines = [
                self._refusal(methods, method)
                for method in shown
                if not (method.workload or method.cannot_apply)
            ]
            folded = [method for method in shown if method.cannot_apply]
            if text := not_applicable_text(folded, context.language, hint=not self.for_print):
                lines.append(escape(text))
            if lines:
                yield bullets(lines)

    def _is_new(self, statement: object) -> bool:
        new = statement not in self._told
        self._told.add(statement)
        return new

    def _row(self, methods: MethodTable, method: Method) -> list[str]:
        context = self.context
        views = not (self.for_print and method.combines_clusters) or self._is_new("views")
        words = method_text(method, context.language, views=views)
        label = prose(words.label)
        if method.chosen:
            label = f"**{label}** ({context.text('methods.chosen')})"
        loss, inside = (
            text and context.text(f"methods.figures.{key}", text=text)
            for key, text in (("loss", words.loss), ("inside", words.inside))
        )
        figures = (words.outage, escape(words.wait), loss, "" if self.for_print else inside)
        return [
            label,
            self._support(methods, method, words),
            self._fitness(methods, method, words),
            series(filter(None, figures), context.language),
            escape(words.adds) or "–",
        ]

    def _refusal(self, methods: MethodTable, method: Method) -> str:
        context = self.context
        words = method_text(method, context.language)
        if self._is_new((methods.name, method.id, words.reason)):
            parts = [self._fitness(methods, method, words)]
            if not words.support_decides:
                parts.append(self._titled("support", self._support(methods, method, words)))
            text = context.sentences(parts)
        else:
            text = context.text("methods.as-for-the-host", verdict=words.verdict)
        return context.text("methods.cell", title=prose(words.label), text=text)

    def _support(self, methods: MethodTable, method: Method, words: MethodText) -> str:
        support = method.support
        shared = support.conditions == (VENDOR_CONFIRMS,)
        repeated = not self._is_new((methods.name, shared or method.id, support.conditions))
        if self.for_print and repeated and support.level is SupportLevel.CONDITIONAL:
            keys = (
                f"support.level.{support.level}",
                "methods.support.vendor" if shared else "methods.support.as-for-the-host",
            )
            return self.context.sentences(map(self.context.text, keys))
        return self.context.cite(escape(words.support), *filter(None, [words.support_record]))

    def _fitness(self, methods: MethodTable, method: Method, words: MethodText) -> str:
        context = self.context
        remedy = escape(remedy_text(methods, method, context.language, brief=True))
        reason = context.cite(escape(words.reason), *words.records)
        reason = context.sentences([reason, self._titled("remedy", remedy)])
        return context.text("methods.verdict", verdict=words.verdict, reason=reason)

    def _titled(self, column: str, text: str) -> str:
        title = self.context.text(f"methods.column.{column}")
        return text and self.context.text("methods.cell", title=title, text=text)
