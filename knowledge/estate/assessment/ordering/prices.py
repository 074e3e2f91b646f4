"""What an order list costs at the user's prices."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal

from facts.sections.prices import Kind, Prices, price_of
from knowledge.estate.assessment.ordering.item import Item

NEEDS_PRICE = frozenset(
    {
        *(Kind.SERVER, Kind.DRIVE, Kind.HOST_CAPACITY, Kind.STORAGE_SYSTEM, Kind.SWITCH),
        *(Kind.BACKUP_CAPACITY, Kind.AZURE_INSTANCE, Kind.WINDOWS_LICENCE, Kind.SQL_LICENCE),
        Kind.BACKUP_STORE,
    }
)
"""Without a price, an item of any other kind counts as included in these or as free."""


def amount(item: Item, prices: Prices) -> Decimal | None:
    """Quantity times unit price; None without a price."""
    price = price_of(item.code, prices)
    return None if price is None else price * item.count


def unpriced(order: Iterable[Item], prices: Prices) -> tuple[Item, ...]:
    """The items that keep a list from having a total."""
    return tuple(
        item for item in order if item.kind in NEEDS_PRICE and amount(item, prices) is None
    )


def subtotal(order: Iterable[Item], prices: Prices) -> Decimal:
    """The sum of the items that have a price."""
    return sum((amount(item, prices) or Decimal(0) for item in order), Decimal(0))


def total(order: Sequence[Item], prices: Prices) -> Decimal | None:
    """The cost of a list; None while prices are missing, so that a gap never looks cheap."""
    return subtotal(order, prices) if prices and not unpriced(order, prices) else None
