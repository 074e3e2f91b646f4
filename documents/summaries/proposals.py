"""Writes the proposed variants as Markdown, with a table of only their differences."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from documents.chapters.sizing_table import sizing_comparison_blocks, sizing_table
from documents.summaries import cheaper_model
from documents.writing.markdown import bullets, escape, heading, join_blocks, table
from knowledge.briefing.ratings import variant_rating
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.host_counts import HostCount, host_count_alternatives
from knowledge.search.proposals.open_points import leaves_architecture_open
from knowledge.search.proposals.variants import Variant, default_number
from knowledge.text.catalogue import phrase
from knowledge.text.estate.verdict import discouraged_and_unfollowed_wishes_text
from knowledge.text.search.costs import host_count_table, host_count_table_title
from knowledge.text.search.proposals import (
    items_common_to_all_variants_text,
    recommendation_intro_text,
    variant_cards,
    variant_comparison_table,
    variant_cost_basis_text,
)
from knowledge.text.search.sizing_comparison import disk_overcommitment_risk_and_remedy
from knowledge.text.search.trade_offs import (
    longest_outage_texts,
    low_headroom_warning,
    missed_requirement_texts,
)


def proposals_markdown(variants: Sequence[Variant], language: str, *, adopted: int = 0) -> str:
    """Return a Markdown document with a card for each variant and a table that compares them.

    If there is nothing to choose from, the document says so instead. ``adopted`` is the number of
    the variant that the user took.
    """
    chosen = variants[(adopted or default_number(variants)) - 1]
    offer = cheaper_model.cheaper_hosts_section(chosen.advice, language)
    if len(variants) < 2 and not leaves_architecture_open(variants[0].design):
        settled = phrase("proposals.settled", language)
        return join_blocks([settled, *offer, *_sizing_comparison_section(variants[0], language)])
    parts = [
        heading(1, phrase("proposals.title", language)),
        recommendation_intro_text(variants, adopted, language),
    ]
    parts += _variant_card_blocks(variants, chosen, language)
    parts += offer
    counts = host_count_alternatives(chosen.advice)
    parts += _host_count_alternatives_section(counts, language)
    parts.append(
        escape(variant_cost_basis_text(variants, language, (count.cost for count in counts)))
    )
    if len(variants) > 1:
        parts += _variant_comparison_sections(variants, language)
    return join_blocks([*parts, *_sizing_comparison_section(chosen, language)])


def _host_count_alternatives_section(counts: Sequence[HostCount], language: str) -> list[str]:
    if len(counts) < 2:
        return []
    head, rows = host_count_table(counts, language)
    question = next(key for count in counts for key in count.answers)
    return [
        heading(2, escape(host_count_table_title(counts, language))),
        table([*map(escape, head)], [[*map(escape, row)] for row in rows]),
        phrase("cost.counts.how", language, key=question),
    ]


def _sizing_comparison_section(variant: Variant, language: str) -> list[str]:
    blocks = [*sizing_comparison_blocks(variant.advice, language)]
    risk = escape(disk_overcommitment_risk_and_remedy(variant.advice, language))
    return [heading(2, phrase("sizing.title", language)), *blocks, risk] if blocks else []


def _variant_card_blocks(
    variants: Sequence[Variant], chosen: Variant, language: str
) -> Iterator[str]:
    summaries = variant_cards(variants, language)
    wishes = discouraged_and_unfollowed_wishes_text(blueprint_of(variants[0].advice), language)
    yield from map(escape, (wishes, low_headroom_warning(variants[0], language)))
    for number, card in enumerate(summaries, 1):
        yield heading(
            2, escape(phrase("proposals.variant", language, number=number, name=card.name))
        )
        rating = variant_rating(variants[number - 1], chosen).rating
        lines = {
            "verdict": (phrase(f"verdict.{rating}", language),),
            "status": (card.status_text,),
            "short": tuple(missed_requirement_texts(variants[number - 1], language)),
            "builds": card.builds,
            "outage": tuple(longest_outage_texts(variants[number - 1], language)),
            "cost": (card.cost,) if card.cost else (),
            "takes": card.takes,
            "gains": card.gains,
            "saves": card.saves,
            "gives-up": card.gives_up,
        }
        yield bullets(
            f"**{phrase(f'proposals.row.{label}', language)}**: {escape(' / '.join(texts))}"
            for label, texts in lines.items()
            if texts
        )
        yield from sizing_table(assessment_of(variants[number - 1].advice), language)


def _variant_comparison_sections(variants: Sequence[Variant], language: str) -> list[str]:
    compared = variant_comparison_table(variants, language)
    rows = [
        [escape(label), *("<br>".join(map(escape, cell)) for cell in cells)]
        for label, cells in compared.rows
    ]
    parts = [
        heading(2, phrase("proposals.side-by-side", language)),
        table(["", *map(escape, compared.names)], rows),
        escape(items_common_to_all_variants_text(compared, language)),
        heading(2, phrase("proposals.reasons", language)),
    ]
    for name, reasons in zip(compared.names, compared.reasons, strict=True):
        parts += [heading(3, escape(name)), bullets(map(escape, reasons))]
    return parts
