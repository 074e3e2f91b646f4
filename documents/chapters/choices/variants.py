"""The designs that were compared, in one table."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from documents.chapters.options import verdict_cell
from documents.writing.context import Context
from documents.writing.markdown import escape
from facts.sections.prices import Kind
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.ratings import Rating, variant_rating
from knowledge.briefing.worst_cases import longest_outages_for_host_and_site_failure
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure, Row
from knowledge.estate.assessment.ordering.cost import RelativeCost
from knowledge.estate.blueprint.model import Event
from knowledge.search.proposals.open_points import leaves_architecture_open
from knowledge.search.proposals.ranking import reason_for_ranking_first
from knowledge.search.proposals.variants import Variant, numbered_variants_of
from knowledge.text.briefing.what_happens import outage_or_stays_down_text
from knowledge.text.catalogue import first_existing_phrase, join_with_catalogue_separators
from knowledge.text.estate.assessment import event_wording_key, measure_and_event_text
from knowledge.text.estate.machine_sets import join_names_with_and
from knowledge.text.search import trade_offs
from knowledge.text.search.costs import cost_ratio_text
from knowledge.text.search.proposals import (
    descriptive_variant_name,
    sites_that_distinguish_variants,
    variant_cost_basis_text,
)
from knowledge.text.sentences import capitalise_first_letter

_IN_OTHER_COLUMNS = ("hosts", "cores", "price")
_EVENTS = (Event.HOST, Event.SITE)
_MAY_CHANGE = "why_design.chosen.may-change"


def compared_variants_by_number(context: Context) -> Mapping[int, Variant]:
    """Return the document's own variant and then its rivals, by their numbers.

    The result is empty if there is no rival, or if the design is none of the proposed variants.
    """
    design = context.advice.design
    if not design.proposed and leaves_architecture_open(design):
        return {}  # it is judged as it stands, and is none of the proposals
    found = numbered_variants_of(context.advice)
    chosen, *rivals = found.values()
    return found if rivals and chosen.design == design else {}


def variant_comparison_section(context: Context) -> Iterator[str]:
    """Yield a table of what each variant requires, how it recovers, and why it is chosen or not."""
    numbered = compared_variants_by_number(context)
    chosen_number, *others = numbered
    rival_number = min(others, key=lambda number: bool(numbered[number].condition))
    chosen, variants = numbered[chosen_number], [numbered[number] for number in sorted(numbered)]
    sites = sites_that_distinguish_variants(variants, context.language)
    busy = {workload.site for workload in context.workloads}
    differences = context.display_names(sites, "site") if sites and not busy <= set(sites) else ""
    measured = sites if differences and busy & set(sites) else ()
    figures = _longest_outage_cells_by_event(context, variants, measured)
    yield context.join_sentences(
        [
            context.text_introducing_next_table("why_design.variants", count=len(variants)),
            differences and context.text("why_design.variants.only-at", sites=differences),
            *_notes_on_variant_table(context, has_outages=bool(figures)),
        ]
    )
    is_mixed = (
        len(
            {
                edition
                for variant in variants
                for edition in _windows_core_licences_by_edition(variant)
            }
        )
        > 1
    )
    rows = [
        [
            context.text(
                "why_design.variants.name",
                number=number,
                name=escape(descriptive_variant_name(variant, context.language, sites)),
            ),
            *_host_and_licence_count_cells(variant, with_editions=is_mixed),
            _verdict_cell_for_chosen_variant(context, chosen, numbered[rival_number], rival_number)
            if variant is chosen
            else _verdict_cell_for_rival_variant(context, chosen, variant, chosen_number),
        ]
        for number, variant in sorted(numbered.items())
    ]
    head = [
        *context.column_headings("design", "hosts", "licences", area="why_design"),
        *context.column_headings("verdict"),
    ]
    if figures:
        events = (event_wording_key(event, context.blueprint) for event in figures)
        after = context.join_with_strong_separator(
            context.text(f"why_design.after.{event}") for event in events
        )
        key = "why_design.column.outage-after.at" if measured else "why_design.column.outage-after"
        head.insert(-1, context.text(key, events=after, sites=differences))
        for place, row in enumerate(rows):
            row.insert(
                -1,
                capitalise_first_letter(
                    context.join_with_strong_separator(texts[place] for texts in figures.values())
                ),
            )
    yield from context.table_with_caption(
        context.text("rationale.section.variants"), head, rows, (1, 2)
    )
    if basis := variant_cost_basis_text([*numbered.values()], context.language):
        yield escape(basis) if chosen.design.prices else context.text("why_design.variants.costs")


def _notes_on_variant_table(context: Context, *, has_outages: bool) -> list[str]:
    storages = [cluster.storage for cluster in context.blueprint.clusters.values()]
    notes = {
        "s2d": any(storage.kind == "s2d" for storage in storages),
        "array": any(storage.array_kind and not storage.replication for storage in storages),
        "slowest": has_outages
        and len({workload.guest_layer for workload in context.workloads}) > 1,
    }
    return [context.text(f"why_design.variants.{kind}") for kind, holds in notes.items() if holds]


def _windows_core_licences_by_edition(variant: Variant) -> Counter[str]:
    cores = Counter[str]()
    for item in assessment_of(variant.advice).order_items:
        if item.kind is Kind.WINDOWS_LICENCE:
            cores[item.of.title()] += item.count
    return +cores


def _host_and_licence_count_cells(
    variant: Variant, *, with_editions: bool = False
) -> tuple[str, str]:
    clusters = assessment_of(variant.advice).blueprint.clusters.values()
    hosts, cores = (
        sum(cluster.hosts or 0 for cluster in clusters),
        _windows_core_licences_by_edition(variant),
    )
    figures = [f"{edition} {count:,}" for edition, count in sorted(cores.items())]
    licences = " + ".join(figures) if with_editions else f"{cores.total():,}"
    return f"{hosts:,}" if hosts else "–", licences if cores else "–"


def _longest_outage_cells_by_event(
    context: Context, variants: Sequence[Variant], sites: Sequence[str]
) -> dict[Event, list[str]]:
    """Return each variant's longest outage for the events in which the variants differ.

    If they differ in none, return it for the first event with a known outage.
    """
    longest = [
        longest_outages_for_host_and_site_failure(briefing_of(variant.advice), sites)
        for variant in variants
    ]
    known = {}
    for event in _EVENTS:
        cells = [outages.get(event) for outages in longest]
        if any(cell and cell.outage.worst is not None for cell in cells):
            known[event] = [
                outage_or_stays_down_text(cell, context.language) if cell else "–" for cell in cells
            ]
    differing = {event: texts for event, texts in known.items() if len(set(texts)) > 1}
    return differing or dict(list(known.items())[:1])


def _verdict_cell_for_chosen_variant(
    context: Context, chosen: Variant, rival: Variant, rival_number: int
) -> str:
    lead = (
        None
        if rival.condition
        else reason_for_ranking_first(chosen.ranking_measures, rival.ranking_measures)
    )
    if lead is None:
        return verdict_cell(context, Rating.CHOSEN)
    reason = context.text(f"why_design.chosen.{lead.measure}", number=rival_number)
    return verdict_cell(
        context, Rating.CHOSEN, reason, "" if lead.firm else context.text(_MAY_CHANGE)
    )


def _verdict_cell_for_rival_variant(
    context: Context, chosen: Variant, rival: Variant, chosen_number: int
) -> str:
    """Return a rival's verdict: what it misses, or else lacks or adds; then conditions and cost."""
    language = context.language
    verdict = variant_rating(rival, chosen)
    if verdict.missed:
        reason = _missed_requirements_clause(context, verdict.missed)
    elif verdict.by_hand:
        reason = context.text(
            "why_design.variants.manual.for", whom=context.display_names(verdict.by_hand)
        )
    elif verdict.rating is Rating.DISCOURAGED:
        reason = context.text("why_design.variants.manual")
    else:
        extra = [
            *trade_offs.extra_resources_and_price_texts(
                rival, chosen, language, without=_IN_OTHER_COLUMNS
            )
        ]
        what = escape(join_names_with_and(extra, language))
        reason = context.text("why_design.takes", what=what) if what else ""
    more = []
    if rival.condition:
        what = context.text(f"proposals.takes.{rival.condition}")
        keys = (f"why_design.variants.condition{suffix}" for suffix in (f".{rival.condition}", ""))
        more.append(first_existing_phrase(keys, language, what=what))
    if cost := rival.ranking_measures.cost_relative_to(chosen.ranking_measures):
        more.append(_relative_cost_sentence(context, cost, chosen_number))
    return verdict_cell(context, verdict.rating, reason, context.join_sentences(more))


def _missed_requirements_clause(context: Context, rows: Sequence[Row]) -> str:
    """Return the missed outage and loss limits in plain words, for the first event with any.

    If any other kind of requirement is missed, all requirements are listed by name instead.
    """
    if not all(row.measure in (Measure.RTO, Measure.RPO) and row.event in _EVENTS for row in rows):
        names = dict.fromkeys(measure_and_event_text(row, context.language) for row in rows)
        return context.text(
            f"why_design.misses.{rows[0].status}", what=context.escape_and_join_names(names)
        )
    event = min((row.event for row in rows), key=_EVENTS.index)
    limits = sorted({row.measure for row in rows if row.event is event}, reverse=True)
    texts = (context.text(f"why_design.{limit}.{rows[0].status}") for limit in limits)
    what = join_with_catalogue_separators(texts, context.language, "why_design.clauses")
    after = context.text(f"why_design.after.{event_wording_key(event, context.blueprint)}")
    return context.text("why_design.misses.after", what=what, event=after)


def _relative_cost_sentence(context: Context, cost: RelativeCost, chosen_number: int) -> str:
    times = f"{cost.ratio or 0:.1f}"
    if times == "1.0":
        how = {-1: "little-less", 0: "same", 1: "little-more"}[cost.sign]
        return context.text(f"why_design.variants.cost.{how}", number=chosen_number)
    if times == "0.0":
        ratio = cost_ratio_text(cost, context.text("cost.recommended"), context.language)
        return context.text("why_design.variants.cost.other", ratio=ratio)
    return context.text("why_design.variants.cost", times=times, number=chosen_number)
