"""What both products share: packs of cores, and the prices by which editions are compared."""

from __future__ import annotations

from decimal import Decimal
from math import ceil

from facts.sections.prices import Kind, Prices
from knowledge.guidance import figure
from knowledge.tables.cost_weights import list_prices

PACKS = "core-licences-come-in-packs"


def in_packs(cores: int) -> int:
    """Cores rounded up to whole packs."""
    pack = figure(PACKS, "cores")
    return ceil(cores / pack) * pack


def edition_prices(kind: Kind, prices: Prices, *, assurance: bool) -> dict[str, Decimal]:
    """The user's prices per core if every edition has one, else the list prices."""
    listed = list_prices(kind)
    own = {}
    for edition in listed:
        plain = prices.get(f"{kind}/{edition}")
        price = prices.get(f"{kind}/{edition}/sa", plain) if assurance else plain
        if price is None:
            return listed
        own[edition] = price
    return own
