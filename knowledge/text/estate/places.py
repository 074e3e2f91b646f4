"""The names of places for readers. Whoever shows them escapes them."""

from __future__ import annotations

from facts.visible_text import visible
from knowledge.estate.blueprint.model import Site
from knowledge.text.catalogue import phrase


def building_names(site: Site, language: str) -> tuple[str, ...]:
    """The two locations of a site, by number where the design gives no name."""
    return tuple(
        visible(name.strip()) or phrase("picture.building", language, number=number)
        for number, name in enumerate(site.buildings, 1)
    )
