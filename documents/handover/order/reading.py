"""Unit prices from an order workbook that somebody has filled in, in either language."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from decimal import Decimal

from documents.handover.workbooks.filled_workbook import (
    Sheet,
    UnreadableWorkbook,
    address,
    read_sheets,
)
from documents.writing.markdown import visible
from facts.design import Design
from facts.sections.prices import is_code, parse_price
from facts.visible_text import excerpt
from knowledge.text.catalogue import LANGUAGES, phrase

MAX_MESSAGES = 20


@dataclass
class Quote:
    """The prices of a workbook. With ``errors`` none is to be used; ``notices`` prevent nothing."""

    prices: dict[str, Decimal] = field(default_factory=dict)
    errors: list[str] = field(default_factory=list)
    notices: list[str] = field(default_factory=list)

    def applied_to(self, design: Design) -> Design:
        """The design with these prices; it keeps those that the workbook leaves empty."""
        return replace(design, prices={**design.prices, **self.prices})


def read_quote(name: str, content: bytes, language: str) -> Quote:
    """Read the prices by item code, wherever rows and columns have been moved."""
    try:
        sheets = read_sheets(name, content)
    except UnreadableWorkbook as error:
        return Quote(errors=[error.message(name, language)])
    lists = [(sheet, head) for sheet in sheets if (head := _head(sheet))]
    quote, places = Quote(), dict[str, str]()
    for place, code, text in (entry for sheet, head in lists for entry in _entries(sheet, *head)):
        if not is_code(code):
            quote.notices.append(phrase("order.read.code", language, place=place))
        elif (price := parse_price(text)) is None:
            quote.errors.append(
                phrase("order.read.price", language, place=place, found=excerpt(text))
            )
        elif quote.prices.setdefault(code, price) != price:
            other = places[code]
            quote.errors.append(
                phrase("order.read.conflict", language, place=place, code=code, other=other)
            )
        else:
            places.setdefault(code, place)
    if not (quote.prices or quote.errors):
        reason = phrase("order.read.empty" if lists else "order.read.no-list", language)
        quote.errors.append(f"{visible(name)}: {reason}")
    return Quote(quote.prices, quote.errors[:MAX_MESSAGES], quote.notices[:MAX_MESSAGES])


def _head(sheet: Sheet) -> tuple[int, int, int] | None:
    """The row of the headings and the columns of code and price; "Unit price (JPY)" counts."""
    headings = [
        tuple(phrase(f"order.column.{name}", language).casefold() for language in LANGUAGES)
        for name in ("code", "price")
    ]
    for row, cells in sheet.rows.items():
        codes, prices = (
            [column for column, text in cells.items() if text.strip().casefold().startswith(names)]
            for names in headings
        )
        if codes and prices:
            return row, codes[0], prices[0]
    return None


def _entries(sheet: Sheet, head: int, codes: int, prices: int) -> Iterator[tuple[str, str, str]]:
    for row in sheet.rows:
        if row > head and (text := sheet.text(row, prices)):
            yield address(sheet.name, (row, prices)), sheet.text(row, codes).strip(), text
