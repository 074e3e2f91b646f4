"""What has to be bought or made ready for a site, as far as the design says."""

from __future__ import annotations

from collections.abc import Iterator

from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import bullets, escape, heading, table
from facts.question_bank import NO_LIMIT
from knowledge.estate.blueprint.listed import lacks_sizes
from knowledge.guidance import guidance
from knowledge.text.estate.order import (
    UNCONFIRMED,
    Sentence,
    published_terms,
    site_orders,
    summary,
    total_text,
)
from knowledge.text.sentences import taken_apart

_ARITHMETIC = ("space", "pool", "switches", "line-suffices")
"""Notes on the order list that only the appendix prints."""


def chapter(context: Context) -> Iterator[str]:
    """A table for each site, with what is left out of it or still open."""
    assessment, language = context.assessment, context.language
    for order in site_orders(assessment, language):
        yield f"**{escape(order.site)}**"
        rows = [[escape(cell) for cell in row] for row in order.rows]
        if rows or not lacks_sizes(assessment.blueprint, order.site):  # else a note says why
            yield table(order.head, rows) if rows else context.text("order.nothing")
        steps = dict(order.explanations).get(context.text("order.hardware"), ())
        yield context.sentences(
            _cited(context, step) for step in steps if step.key not in _ARITHMETIC
        )
    yield escape(total_text(assessment.order, context.advice.design.prices, language))
    yield context.sentences(
        [context.text("rationale.licences"), escape(context.text("order.not-covered"))]
    )


def arithmetic(context: Context) -> Iterator[str]:
    """How the hardware and licences of each site are counted, and the terms behind that."""
    language = context.language
    orders = list(site_orders(context.assessment, language))
    for order in orders:
        if counts := bullets(
            f"**{escape(title)}**: {context.sentences(_cited(context, step) for step in steps)}"
            for title, steps in order.explanations
        ):
            yield from (heading(3, escape(order.site)), counts)
    if terms := published_terms(orders, language):
        yield heading(3, context.text("order.terms"))
        yield bullets(_term(context, record, text) for record, text in terms.items())
    yield escape(context.text("order.unconfirmed", mark=UNCONFIRMED))


def _term(context: Context, name: str, text: str) -> str:
    """An unconfirmed term has its footnote after the first sentence; the rest is from elsewhere."""
    record = guidance()[name]
    parts = taken_apart(text, context.language) if record.certainty == "unconfirmed" else [text]
    first, *rest = map(escape, parts)
    return context.sentences([context.cite(first, record), *rest])


def _cited(context: Context, sentence: Sentence) -> str:
    """A step of our arithmetic takes no footnote; a rule of thumb in it is marked as ours."""
    ours = [guidance()[name] for name in sentence.records if not guidance()[name].primary]
    return context.cite(escape(sentence.text), *ours)


def purchases(context: Context) -> Iterator[str]:
    """The main items of each site in one line, and network ports that existing hosts lack."""
    for site, items in grouped((item.site, item) for item in context.assessment.order).items():
        yield escape(f"{site}: {summary(items, context.language)}")
    for site in context.sites:
        answers = context.answers.sites[site]
        there, (least, most) = answers["adapters"].value, context.blueprint.sites[site].adapters
        if answers["standing"].value == "yes" and isinstance(there, int) and there != NO_LIMIT:
            needed = context.count_range(least, most)
            if there < least:
                yield context.text(
                    "report.buy.adapters", site=escape(site), there=there, adapters=needed
                )
