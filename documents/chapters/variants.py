"""The designs that were compared, in one table."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from math import inf

from documents.chapters.options import verdict_cell
from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import escape
from facts.prices import Kind
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Row, Status
from knowledge.estate.blueprint.model import Event
from knowledge.search.proposals.open_points import leaves_architecture_open
from knowledge.search.proposals.ranking import CLOSE_CALLS, manual_workloads, standing
from knowledge.search.proposals.variants import Variant, variants_of
from knowledge.text.estate.assessment import event_key, requirement_text, span_text
from knowledge.text.fields import in_words
from knowledge.text.search import trade_offs
from knowledge.text.search.costs import ratio_text
from knowledge.text.search.proposals import cost_basis_text, name_of
from knowledge.text.sentences import capitalised

_IN_OTHER_COLUMNS = ("hosts", "cores", "price")


def compared(context: Context) -> Sequence[Variant]:
    """The design of the document, then its rivals; none if it has none."""
    design = context.advice.design
    if not design.proposed and leaves_architecture_open(design):
        return ()  # it is judged as it stands, and is none of the proposals
    found = variants_of(context.advice)
    if found[0].design != design:
        return ()
    # a rival that would read like an earlier one gets no row
    alike = grouped(
        ((name_of(variant, context.language), *_quantities(variant)), variant)
        for variant in sorted(found, key=lambda variant: bool(variant.condition))
    )
    return [first for first, *_ in alike.values()] if len(alike) > 1 else ()


def section(context: Context) -> Iterator[str]:
    """What each design takes, how it recovers, and why it is chosen or not."""
    variants = compared(context)
    chosen, *others = variants
    outages = [trade_offs.longest_outages(variant) for variant in variants]
    events = [event for event in (Event.HOST, Event.SITE) if any(event in own for own in outages)]
    figures = {event: [_outage(context, own.get(event)) for own in outages] for event in events}
    events = [event for event in events if len(set(figures[event])) > 1] or events[:1]
    storages = [cluster.storage for cluster in context.blueprint.clusters.values()]
    kinds = ["s2d"] * any(own.kind == "s2d" for own in storages)
    kinds += ["array"] * any(own.array and not own.replication for own in storages)
    kinds += ["slowest"] * (len({own.guest_layer for own in context.workloads}) > 1)
    yield context.sentences(
        [
            context.introduce("why_design.variants", count=len(variants)),
            *(context.text(f"why_design.variants.{kind}") for kind in kinds),
        ]
    )
    verdicts = [_chosen(context, chosen, others), *(_rival(context, chosen, v) for v in others)]
    is_mixed = len({edition for variant in variants for edition in _licences(variant)}) > 1
    rows = [
        [
            escape(name_of(variant, context.language)),
            *_quantities(variant, with_editions=is_mixed),
            context.series(figures[event][place] for event in events) or "–",
            verdicts[place],
        ]
        for place, variant in enumerate(variants)
    ]
    after = context.series(
        context.text(f"why_design.after.{event_key(event, context.blueprint)}") for event in events
    )
    head = [
        *context.columns("design", "hosts", "licences", area="why_design"),
        context.text("why_design.column.outage-after", events=after),
        *context.columns("verdict"),
    ]
    yield from context.table(context.text("rationale.section.variants"), head, rows, (1, 2))
    if basis := cost_basis_text(variants, context.language):
        yield escape(basis) if chosen.design.prices else context.text("why_design.variants.costs")


def _licences(variant: Variant) -> Counter[str]:
    """The core licences of Windows Server by edition."""
    cores = Counter[str]()
    for item in assessment_of(variant.advice).order:
        cores[item.of.title()] += item.count * (item.kind is Kind.WINDOWS_LICENCE)
    return +cores


def _quantities(variant: Variant, *, with_editions: bool = False) -> tuple[str, str]:
    clusters = assessment_of(variant.advice).blueprint.clusters.values()
    hosts, cores = sum(cluster.hosts or 0 for cluster in clusters), _licences(variant)
    figures = [f"{count:,} {edition}" for edition, count in sorted(cores.items())]
    licences = " + ".join(figures) if with_editions else f"{cores.total():,}"
    return f"{hosts:,}" if hosts else "–", licences if cores else "–"


def _outage(context: Context, row: Row | None) -> str:
    if row is None or row.status is Status.UNKNOWN:
        return "–"
    if row.achieved is None or row.achieved[0] == inf:
        return capitalised(context.text("methods.outage.unbounded"))
    return span_text(row.achieved, context.language)


def _chosen(context: Context, chosen: Variant, others: Sequence[Variant]) -> str:
    rival = others[0]
    lead = None if rival.condition else standing(chosen.measures, rival.measures)
    if lead is None:
        return verdict_cell(context, "chosen")
    reason = context.text(f"proposals.why.{lead.measure}")
    if not lead.firm:
        reason = context.text("proposals.why.open", reason=reason)
    cost = rival.measures.cost_against(chosen.measures)
    close = cost and not cost.sign and any(lead.measure == own.measure for own in CLOSE_CALLS)
    more = context.text("why_design.variants.close", reason=reason) if close else reason
    offers = (other.measures.cost_against(chosen.measures) for other in others if other.condition)
    if lead.measure == "cost" and any(offer and offer.sign < 0 for offer in offers):
        more = context.text("why_design.variants.cheaper-if", reason=more)
    return verdict_cell(context, "chosen", more=more)


def _rival(context: Context, chosen: Variant, rival: Variant) -> str:
    """What it misses, else what it lacks or adds; then its cost and its conditions."""
    language = context.language
    missed = trade_offs.worse_rows(rival, chosen)
    refused = [row for row in missed if row.status is Status.NOT_MET]
    if missed:
        verdict = "insufficient" if refused else "at-risk"
        names = dict.fromkeys(requirement_text(row, language) for row in refused or missed)
        reason = context.text(f"why_design.misses.{verdict}", what=context.names(names))
    elif rival.measures["by_hand"] > chosen.measures["by_hand"] or (
        manual_workloads(rival.advice) - manual_workloads(chosen.advice)
    ):
        verdict, reason = "discouraged", context.text("why_design.variants.manual")
    else:
        extra = [*trade_offs.extra_cost(rival, chosen, language, without=_IN_OTHER_COLUMNS)]
        what = extra and escape(in_words(extra, language, "and"))
        verdict, reason = "possible", context.text("why_design.takes", what=what) if what else ""
    more = []
    if cost := rival.measures.cost_against(chosen.measures):
        ratio = ratio_text(cost, context.text("cost.recommended"), language)
        more.append(context.text("why_design.variants.cost", ratio=ratio))
    if rival.condition:
        condition = context.text(f"proposals.takes.{rival.condition}")
        more.append(context.text("why_design.variants.condition", what=condition))
    return verdict_cell(context, verdict, reason, context.sentences(more))
