"""What a choice does to the verdict, the order list and the failures, in unescaped text."""

from __future__ import annotations

from collections.abc import Iterator

from knowledge.advice import Advice
from knowledge.briefing.choices.outcomes import ChoiceEffect
from knowledge.estate.assessment.ordering.item import Item
from knowledge.estate.planning.build import blueprint_of
from knowledge.text.briefing.risks import remaining_risk_title
from knowledge.text.briefing.what_happens import (
    append_outage_to_recovery_way,
    incident_heading,
    way_outage_and_loss_entries,
)
from knowledge.text.catalogue import phrase
from knowledge.text.estate.machine_sets import display_name_for_subjects, join_names_with_and
from knowledge.text.estate.order import (
    MINOR_KINDS,
    item_description_parts,
    main_items_summed_by_kind,
    short_item_text,
)
from knowledge.text.sentences import comma_list, join_phrases_for_table_cell


def effect_sentences(before: Advice, effect: ChoiceEffect, language: str) -> Iterator[str]:
    """Yield the changes of the order list, then of recoveries and risks, then of the verdict."""
    order = {
        key: [
            short_item_text(item, language)
            for item in main_items_summed_by_kind(items)
            if item.kind not in MINOR_KINDS
        ]
        for key, items in (("adds", effect.added), ("saves", effect.saved))
    }
    for key, texts in order.items():
        if texts:
            yield phrase(
                f"deciding.effect.{key}", language, what=join_names_with_and(texts, language)
            )
    if exchanged := dict.fromkeys(_exchange_text(item, language) for item in effect.exchanged):
        yield phrase(
            "deciding.effect.exchanges",
            language,
            what=join_phrases_for_table_cell(exchanged, language),
        )
    elif not any(order.values()):
        key = "other-order" if effect.changes_order else "same-order"
        yield phrase(f"deciding.effect.{key}", language)
    blueprint = blueprint_of(effect.after)
    for site in effect.rebuilt_sites:
        cluster = blueprint.clusters_at(site)[0]
        key = f"storage.{cluster.storage.kind}" if cluster.clustered else "standalone.uncounted"
        yield phrase(
            "deciding.effect.platform",
            language,
            site=site,
            what=phrase(f"front_page.{key}", language),
        )
    for changed in effect.recoveries:
        kind = "saved" if changed.only_saves_data else "recovery"
        way, _, _ = way_outage_and_loss_entries(changed.cell, blueprint, language)
        yield phrase(
            "deciding.effect.lost" if changed.cell.loses_all_data else f"deciding.effect.{kind}",
            language,
            incident=incident_heading(changed.incident, language),
            whom=display_name_for_subjects(blueprint, changed.workloads, language),
            way=append_outage_to_recovery_way(way.text, changed.cell, language),
        )
    for key, advice, risks in (
        ("removes", before, effect.removed_risks),
        ("brings", effect.after, effect.new_risks),
    ):
        if titles := dict.fromkeys(remaining_risk_title(advice, risk, language) for risk in risks):
            what = join_phrases_for_table_cell(titles, language)
            yield phrase(f"deciding.effect.{key}", language, what=what)
    if effect.standing:
        standing = phrase(f"briefing.standing.{effect.standing}", language)
        yield phrase("deciding.effect.verdict", language, standing=standing)


def _exchange_text(item: Item, language: str) -> str:
    kind = item.kind if item.size_gb else "other"
    name = comma_list(item_description_parts(item, language)[:2], language)
    return phrase(
        f"deciding.effect.exchanged.{kind}",
        language,
        name=name,
        count=item.count,
        cores=item.cores,
        gb=f"{item.size_gb:,}",
    )
