"""What an order list costs at the user's prices."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal

from facts.sections.prices import Kind, Prices, unit_price_for_code
from knowledge.estate.assessment.ordering.item import Item

NEEDS_PRICE = frozenset(
    {
        Kind.SERVER,
        Kind.SMALL_SERVER,
        Kind.DRIVE,
        Kind.HOST_CAPACITY,
        Kind.STORAGE_SYSTEM,
        Kind.SWITCH,
        Kind.BACKUP_CAPACITY,
        Kind.AZURE_INSTANCE,
        Kind.AZURE_CONTROLLER,
        Kind.WINDOWS_LICENCE,
        Kind.SQL_LICENCE,
        Kind.BACKUP_STORE,
    }
)
"""The kinds of item that need a price. Other unpriced items count as included or free."""


def item_cost(item: Item, prices: Prices) -> Decimal | None:
    """Return an item's quantity times its unit price; None if it has no price."""
    price = unit_price_for_code(item.price_code, prices)
    return None if price is None else price * item.count


def items_missing_required_price(order: Iterable[Item], prices: Prices) -> tuple[Item, ...]:
    """Return the items that need a price and have none, so that the list has no total."""
    return tuple(
        item for item in order if item.kind in NEEDS_PRICE and item_cost(item, prices) is None
    )


def cost_of_priced_items(order: Iterable[Item], prices: Prices) -> Decimal:
    """Return the total cost of the items that have a price."""
    return sum((item_cost(item, prices) or Decimal(0) for item in order), Decimal(0))


def total(order: Sequence[Item], prices: Prices) -> Decimal | None:
    """Return the cost of an order list, or None while prices are missing.

    A partial sum would make an incomplete list look cheap.
    """
    return (
        cost_of_priced_items(order, prices)
        if prices and not items_missing_required_price(order, prices)
        else None
    )


def items_to_buy(order: Iterable[Item], prices: Prices) -> list[Item]:
    """Return an order without the witness shares and LUNs, which are only configured.

    One that the user has given a price stays, so that the lines add up to the total.
    """
    return [
        item
        for item in order
        if item.kind is not Kind.WITNESS or item.of == "cloud" or item_cost(item, prices)
    ]
