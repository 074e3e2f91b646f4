"""The reasons of an overview row, in the sentences of the report."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice

from documents.chapters.choices import methods, protection, site_loss
from documents.chapters.configuration import platform
from documents.writing.context import Context
from documents.writing.plain_text import plain
from knowledge.advice import Advice
from knowledge.estate.blueprint.model import Event
from knowledge.guidance import sources
from knowledge.text.sentences import capitalised
from screens.streamlit_support.escape_markdown import escaped, link, prose, small
from screens.streamlit_support.language import current

MAX_PARAGRAPHS = 6


def of_site(advice: Advice, site: str, topics: Sequence[str]) -> str:
    """The reasons for some decisions about a site, as Markdown."""
    context = Context(advice, current())
    context.sites = (site,)
    rows = (row for topic in topics for row in platform.decided(context, topic))
    return _with_sources(context, ((f"{name}: {value}", why) for name, value, why in rows))


def of_workload(advice: Advice, name: str) -> str:
    """The reasons for the protection of one workload."""
    context = Context(advice, current())
    context.workloads = (workload,) = (context.blueprint.workloads[name],)
    copy = capitalised(protection.copy_kind(context, workload))
    parts = (
        ("local", Event.HOST, protection.local_label(context, workload), protection.reasons),
        ("remote", Event.SITE, copy, site_loss.section),
    )
    paragraphs = []
    for column, event, label, reasons in parts:
        texts = [*reasons(context)]
        if any(need.event is event for need in workload.requirements):
            limits = methods.limits_text(context, workload, event)
            texts.insert(0, context.text("why_design.required", limits=limits))
        title = context.text(f"why_design.column.{column}")
        paragraphs.append((f"{title}: {label}", context.sentences(texts)))
    return _with_sources(context, paragraphs)


def of_event(advice: Advice, event: Event) -> str:
    """How all workloads are protected against the loss of a host or of their site."""

    def write() -> str:
        context = Context(advice, current())
        blocks = site_loss.section(context) if event is Event.SITE else protection.reasons(context)
        return _with_sources(context, (("", line) for text in blocks for line in text.splitlines()))

    return advice.once(f"row reasons {event} {current()}", write)


def _with_sources(context: Context, paragraphs: Iterable[tuple[str, str]]) -> str:
    """Titles and texts, escaped again: Streamlit gives meaning to more characters than Markdown."""
    texts = [
        (f"**{escaped(plain(title))}**  \n" if title else "") + prose(plain(text))
        for title, text in islice(paragraphs, MAX_PARAGRAPHS)
    ]
    return "\n\n".join((*texts, "  \n".join(_footnotes(context))))


def _footnotes(context: Context) -> Iterator[str]:
    for name, number in context.citations.numbers.items():
        source = sources()[name]
        yield small(f"\\[{number}\\] {link(source.title, source.url)}")
