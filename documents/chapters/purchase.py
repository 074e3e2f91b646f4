"""What has to be bought or made ready, as far as the design says."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import bullets, escape, heading
from facts.prices import Kind, price_of
from facts.question_bank import NO_LIMIT
from knowledge.estate.assessment.order_item import Item, summed
from knowledge.estate.assessment.prices import amount
from knowledge.guidance import guidance
from knowledge.tables.storage_space import GIB, TB
from knowledge.text.estate.order import (
    UNCONFIRMED,
    Sentence,
    SiteOrder,
    counted,
    money,
    published_terms,
    quantity,
    site_orders,
    summary,
    total_text,
)
from knowledge.text.estate.order_lines import Line, lines_of
from knowledge.text.sentences import taken_apart

_ELSEWHERE = ("space", "pool", "switches", "line-suffices", "reserve", "typical", "balancer")
"""Notes on the order list that other sections or the appendix tell."""
_SHARES = ("file-share", "usb-share", "third-place")
_MAX_COLUMNS = 2


def paragraph(context: Context) -> str:
    """The main items in one sentence, and network ports that existing hosts lack."""
    order, language = context.assessment.order, context.language
    if not context.workloads:
        return ""
    # the scope tells the machines that are added, which nobody buys
    what = escape(summary((item for item in order if item.kind is not Kind.NEW_MACHINE), language))
    if count := sum(it.count for it in order if it.kind is Kind.WITNESS and it.of in _SHARES):
        key = "front_page.buy.witnesses" + ".one" * (count == 1)
        what = context.join((what, context.text(key, count=count)))
    texts = [context.see(context.text("front_page.buy.items", what=what), "order")]
    texts.append(escape(total_text(order, context.advice.design.prices, language)))
    if typical := context.blueprint.terms.typical:
        texts.append(context.text("front_page.buy.typical", whom=context.whom(typical)))
    for site in context.sites:
        answers = context.answers.sites[site]
        there, (least, most) = answers["adapters"].value, context.blueprint.sites[site].adapters
        stated = answers["standing"].value == "yes" and isinstance(there, int) and there != NO_LIMIT
        if stated and int(there) < least:
            needed = context.count_range(least, most)
            texts.append(
                context.text("report.buy.adapters", site=escape(site), there=there, adapters=needed)
            )
    return context.text("front_page.buy", text=context.sentences([*texts, _units(context)]))


def _units(context: Context) -> str:
    """Space that was stated in GB appears as a larger number of TB, which looks like an error."""
    stated = (context.given("site", site).get("volume_gb") for site in context.sites)
    gb = max((size for size in stated if isinstance(size, int) and size != NO_LIMIT), default=0)
    tb = gb * GIB / TB
    return context.text("front_page.buy.units", gb=f"{gb:,}", tb=f"{tb:,.1f}") if tb >= 1 else ""


def section(context: Context) -> Iterator[str]:
    """One table for all sites, with what is owned, open or left out."""
    order, prices = context.assessment.order, context.advice.design.prices
    lines = lines_of(context.blueprint, order, context.language)
    alike = grouped(((line.name, line.specification), line) for line in lines)
    sites = [site for site in context.sites if any(item.site == site for item in order)]
    by_site = len(sites) == _MAX_COLUMNS and not prices
    head = context.columns("item", "specification", area="order")
    head += map(escape, sites) if by_site else ()
    head += context.columns("quantity", *["price", "amount"] * bool(prices), area="order")
    rows = [
        [*map(escape, names), *_counts(context, own, sites if by_site else ())]
        for names, own in alike.items()
    ]
    if len(sites) > 1 and not by_site:
        for row, own in zip(rows, alike.values(), strict=True):
            row[1] = context.series(filter(None, (row[1], _distribution(context, own))))
    if rows:
        cells = ([cell or "–" for cell in row] for row in rows)
        title = context.text("order.title")
        yield from context.table(title, head, cells, numeric=range(2, len(head)))
    yield escape(total_text(order, prices, context.language))
    notes = list(_notes(context))
    yield bullets(notes) if notes[1:] else "".join(notes)
    if not (rows or notes):
        yield context.text("front_page.buy.items", what=context.text("order.nothing"))
    yield escape(context.text("order.not-covered"))


def _total(lines: Sequence[Line]) -> Item:
    first = lines[0].item
    return summed(replace(line.item, site="", details=first.details) for line in lines)[0]


def _counts(context: Context, lines: Sequence[Line], sites: Sequence[str]) -> list[str]:
    language, prices, total = context.language, context.advice.design.prices, _total(lines)
    at = grouped((line.item.site, line) for line in lines)
    cells = [quantity(_total(at[site]), language) if site in at else "" for site in sites]
    cells.append(counted(total, language))
    if prices:
        cells += [money(price_of(total.code, prices)), money(amount(total, prices))]
    return [*map(escape, cells)]


def _distribution(context: Context, lines: Sequence[Line]) -> str:
    """How many go where; sites that get the same are named together."""
    at = grouped((line.item.site, line) for line in lines)
    if len(at) == 1:
        return context.text("order.only-at", site=context.names(at))
    alike = grouped((counted(_total(own), context.language), site) for site, own in at.items())
    return context.series(
        context.text(
            "order.at-each" if sites[1:] else "order.at-site",
            quantity=escape(count),
            site=context.whom(sites, "site"),
        )
        for count, sites in alike.items()
    )


def _orders(context: Context) -> list[SiteOrder]:
    return list(site_orders(context.assessment, context.language))


def _notes(context: Context) -> Iterator[str]:
    hardware = context.text("order.hardware")
    steps = (
        (step, order.site)
        for order in _orders(context)
        for step in dict(order.explanations).get(hardware, ())
        if step.key not in _ELSEWHERE
    )
    for step, sites in grouped(steps).items():
        text = _cited(context, step)
        whom = context.whom(sites, "site")
        yield context.text("rationale.each", whom=whom, what=text) if context.sites[1:] else text


def arithmetic(context: Context) -> Iterator[str]:
    """How the hardware and licences of each site are counted, and the terms behind that."""
    orders = _orders(context)
    for explanations, sites in grouped((own.explanations, own.site) for own in orders).items():
        if counts := bullets(
            f"**{escape(title)}**: {context.sentences(_cited(context, step) for step in steps)}"
            for title, steps in explanations
        ):
            yield from (heading(3, context.whom(sites, "site")), counts)
    if terms := published_terms(orders, context.language):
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
