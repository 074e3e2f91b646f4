"""The design rationale, the customer's appendices, and the notes for the engineer."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from string import ascii_uppercase

from documents.chapters import (
    assumptions,
    capacity,
    methods,
    platform,
    protection,
    purchase,
    requirements,
    risks,
    settings,
    stated,
    summary,
    upgrade,
    vsphere,
)
from documents.chapters.appendices import inputs, notes
from documents.chapters.appendices.cables import cables
from documents.chapters.appendices.machines import full_lists, machines
from documents.chapters.appendices.sources import source_list
from documents.chapters.figures import failure_figures, figure, view_figures
from documents.chapters.networks import networks
from documents.chapters.options import MAIN, alternatives, variants
from documents.chapters.topology import mermaid
from documents.writing.context import Context
from documents.writing.markdown import document, escape, heading, table
from knowledge.advice import Advice
from knowledge.decisions import DECISIONS
from knowledge.estate.assessment.of_advice import leaving
from knowledge.estate.blueprint.model import HYPER_V_REPLICA
from knowledge.search.comparison.signing import Since, since_signed
from knowledge.text.search.since_signed import draft_name, heading_words, in_brief

_NO_DRAWINGS: Mapping[str, str] = {}
MAX_DECISIONS = 9
_ROLES = ("author", "reviewer", "approver")
APPENDICES = ("machines", "answers", "details", "options", "cables", "sources")
"""Names of the appendices in their order."""
DRAWINGS = "drawings"
"""The last appendix, where there are pictures."""


def report(
    advice: Advice,
    language: str,
    *,
    drawings: Mapping[str, str] = _NO_DRAWINGS,
    enclosures: bool = False,
) -> str:
    """The advice as a Markdown document in ``ja`` or ``en``.

    ``drawings`` maps the name of a view to the relative address of its picture. The report shows
    ``physical``, or a Mermaid block without it; the appendices show the others.
    The report is self-contained; with ``enclosures`` it names the ``appendices`` that go with it.
    """
    return _report(Context(advice, language), drawings, enclosures=enclosures)


def appendices(
    advice: Advice, language: str, *, drawings: Mapping[str, str] = _NO_DRAWINGS
) -> dict[str, str]:
    """What the report leaves out, as Markdown documents by their names.

    Their sources continue the numbering of the report.
    ``drawings`` are as for ``report``, with addresses relative to the appendices.
    """
    context = Context(advice, language)
    _report(context, drawings)
    return _appendices(context, drawings)


def engineer_notes(advice: Advice, language: str) -> str:
    """Tasks with their commands, general notes and disputes between sources, as Markdown."""
    return _engineer_notes(Context(advice, language))


def in_one(advice: Advice, language: str) -> str:
    """The report, its appendices and the notes for the engineer, with one numbering of sources."""
    context = Context(advice, language)
    parts = [_report(context, _NO_DRAWINGS, enclosures=True)]
    parts += _appendices(context, _NO_DRAWINGS).values()
    return "\n".join([*parts, _engineer_notes(context)])


def _report(context: Context, drawings: Mapping[str, str], *, enclosures: bool = False) -> str:
    # A date pinned in the design may lie before its signatures.
    date = max([context.advice.as_of, *(version.date for version in context.advice.design.signed)])
    since = since_signed(context.advice, date)
    draft = draft_name(since, context.language) if since else ""
    # Chapters are generators, so that sources and figures are numbered in reading order.
    chapters: dict[str, Iterable[str]] = {
        "summary": summary.summary(context),
        "requirements": chain(requirements.section(context), requirements.effects(context)),
        "design": _design(context, drawings),
        "load": _load(context),
        "risks": _risks(context),
        **({"vsphere": vsphere.chapter(context, 6)} if leaving(context.advice) else {}),
        "continued": _continued(context),
        "revisions": chain(
            _revisions(context, since, date), [_enclosures(context, drawings)] if enclosures else ()
        ),
        "sources": source_list(context),
    }
    blocks = [heading(1, summary.title(context)), summary.title_block(context, draft)]
    if draft:
        blocks.append(escape(context.text("since_signed.unsigned", draft=draft)))
    filled = ((key, parts) for key, content in chapters.items() if (parts := list(content)))
    for number, (key, content) in enumerate(filled, 1):
        blocks += [heading(2, f"{number}. {context.text(f'report.chapter.{key}')}"), *content]
    return document(blocks)


def _sections(
    context: Context, sections: Mapping[str, Iterable[str]], chapter: int = 0
) -> Iterator[str]:
    """The sections that have content, by the keys of their titles; numbered within a chapter."""
    number = 0
    for key, content in sections.items():
        if blocks := list(filter(None, content)):
            number, title = number + 1, context.text(key)
            yield heading(3, f"{chapter}.{number} {title}") if chapter else heading(2, title)
            yield from blocks


def _design(context: Context, drawings: Mapping[str, str]) -> Iterator[str]:
    def limited(key: str, paragraphs: Iterable[str]) -> Iterator[str]:
        title = context.text(f"rationale.section.{key}")
        yield from context.shortened(title, list(paragraphs), MAX_DECISIONS, "\n\n".join)

    sections: dict[str, Iterable[str]] = {
        "topology": _topology(context, drawings),
        "platform": limited("platform", platform.decisions(context, platform.MAIN)),
        "networks": networks(context),
        "volumes": limited("volumes", settings.volumes(context)),
        "methods": methods.section(context),
        "local": limited("local", protection.within_site(context)),
        "guests": limited("guests", settings.guests(context)),
        "remote": limited("remote", protection.copies(context)),
        "replica": limited("replica", settings.replica(context)),
        "upgrade": upgrade.section(context),
        "variants": variants(context),
    }
    titled = {f"rationale.section.{key}": part for key, part in sections.items()}
    return _sections(context, titled, 3)


def _topology(context: Context, drawings: Mapping[str, str]) -> Iterator[str]:
    if "physical" in drawings:
        yield from figure(context, drawings, "physical")
    elif context.sites:
        yield mermaid(context.assessment, context.language)


def _load(context: Context) -> Iterator[str]:
    sections = {
        "report.load.hosts": capacity.hosts(context),
        "report.load.volumes": capacity.volumes(context),
        "report.load.copies": capacity.copies(context),
        "rationale.section.order": purchase.chapter(context),
    }
    return _sections(context, sections, 4)


def _risks(context: Context) -> Iterator[str]:
    sections = {
        "report.summary.risks": risks.section(context),
        "report.summary.assumptions": assumptions.in_brief(context),
        "rationale.section.stated": stated.section(context),
    }
    yield from _sections(context, sections, 5)
    yield context.text("report.summary.limits")
    yield from inputs.set_aside(context)


def _continued(context: Context) -> Iterator[str]:
    """What the chapters before had no room for, and the names that they leave out."""
    yield from context.overflow
    if context.lists:
        yield heading(3, context.text("rationale.lists"))
        yield from full_lists(context)


def _revisions(context: Context, since: Since | None, date: str) -> Iterator[str]:
    """What changed from one version to the next, and who approves it."""
    version = context.answers.design["version"].value
    columns = context.columns("version", "date", "name", "change")
    rows = [
        [escape(signature.name), signature.date, escape(signature.signer) or " ", " "]
        for signature in context.advice.design.signed
    ]
    if since and (draft := draft_name(since, context.language)):
        rows.append([escape(draft), date, " ", " "])
    elif since is None or not since.signature.assessed:
        rows.append([escape(str(version)) or " ", date, " ", " "])
    yield table(columns, [*rows, [" "] * len(columns)])
    if since is not None and (since or not since.signature.assessed):
        title, text = (words(since, context.language) for words in (heading_words, in_brief))
        yield context.sentences([f"**{escape(title)}**", escape(text)])
    columns = context.columns("role", "name", "date", "signature")
    yield table(columns, [[context.text(f"report.role.{role}"), " ", " ", " "] for role in _ROLES])


def _enclosures(context: Context, drawings: Mapping[str, str]) -> str:
    titles = (_appendix_title(context, name) for name in _appendix_names(drawings))
    return context.text("rationale.appendices", titles=context.series(titles))


def _appendices(context: Context, drawings: Mapping[str, str]) -> dict[str, str]:
    details = {
        "rationale.section.proposed": summary.proposed(context),
        "rationale.section.capacity": capacity.arithmetic(context),
        "rationale.section.counting": purchase.arithmetic(context),
        "report.load.failures": capacity.failures(context),
    }
    options = {
        "rationale.section.ways": summary.other_solutions(context),
        "rationale.section.alternatives": alternatives(context, MAIN),
    }
    advice = context.advice
    knowledge = context.text(
        "report.knowledge", version=advice.knowledge_version, hash=advice.knowledge_hash
    )
    contents: dict[str, Iterable[str]] = {
        "answers": inputs.answers(context),
        "details": _sections(context, details),
        "options": _sections(context, options),
        "cables": cables(context),
        "machines": machines(context),
        "sources": chain(source_list(context), [knowledge]),
        DRAWINGS: chain(
            view_figures(context, drawings, "physical", start=1),
            view_figures(context, drawings, "network"),
            figure(context, drawings, "replication") if _sends_copies(context) else (),
            failure_figures(context, drawings),
        ),
    }
    texts = {
        name: document([heading(1, _appendix_title(context, name)), *blocks])
        for name, blocks in contents.items()
    }
    return {name: texts[name] for name in _appendix_names(drawings)}


def _appendix_names(drawings: Mapping[str, str]) -> tuple[str, ...]:
    return (*APPENDICES, DRAWINGS) if "network" in drawings else APPENDICES


def _sends_copies(context: Context) -> bool:
    """Whether the replication view has any copy to stress."""
    copies = (workload.copy for workload in context.workloads)
    return any(copy and (copy.remote or copy.kind == HYPER_V_REPLICA) for copy in copies)


def _appendix_title(context: Context, name: str) -> str:
    letter = ascii_uppercase[(*APPENDICES, DRAWINGS).index(name)]
    return context.text(
        "report.appendix", letter=letter, name=context.text(f"report.appendix.{name}")
    )


def _engineer_notes(context: Context) -> str:
    others = [topic for topic in DECISIONS if topic not in (*MAIN, "pair", "guest_layer")]
    sections: dict[str, Iterable[str]] = {
        "report.appendix.tasks": notes.tasks(context),
        "report.appendix.findings": chain(notes.findings(context), capacity.disputes(context)),
        "report.answers.assumed": assumptions.in_full(context),
        "rationale.section.alternatives": alternatives(context, others),
        "rationale.lists": full_lists(context),
        "report.chapter.sources": source_list(context),
    }
    title = heading(1, context.text("rationale.engineer"))
    return document([title, *_sections(context, sections)])
