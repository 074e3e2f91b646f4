"""Unit prices that the user supplies, by the code of an item such as ``drive/flash/3840gb``."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping
from decimal import Decimal
from enum import StrEnum

from facts.files.strict_yaml import Node, StrictReader
from facts.scalars import closest_spelling_match

Prices = Mapping[str, Decimal]


class Kind(StrEnum):
    """The kinds of order item, in list order. An item's code begins with its kind."""

    SERVER = "server"
    GPU = "gpu"
    DRIVE = "drive"
    CACHE_DRIVE = "cache-drive"
    HOST_CAPACITY = "host-capacity"
    STORAGE_SOFTWARE = "storage-software"
    STORAGE_SYSTEM = "storage-system"
    FILE_SERVER = "file-server"
    ARRAY_CAPACITY = "array-capacity"
    REPLICATION_LICENCE = "replication-licence"
    REPLICATION_SOFTWARE = "replication-software"
    HOST_PORT = "host-port"
    HBA_PORT = "hba-port"
    SWITCH = "switch"
    SWITCH_PORT = "switch-port"
    LOAD_BALANCER = "load-balancer"
    USB_SERVER = "usb-server"
    SMALL_SERVER = "small-server"
    WITNESS_NAS = "witness-nas"
    WITNESS = "witness"
    ARBITER = "arbiter"
    LINE = "line"
    CAMPUS_LINK = "campus-link"
    BACKUP_STORE = "backup-store"
    BACKUP_CAPACITY = "backup-capacity"
    AZURE_INSTANCE = "azure-instance"
    AZURE_CAPACITY = "azure-capacity"
    AZURE_CONTROLLER = "azure-controller"
    UPGRADE = "upgrade"
    NEW_MACHINE = "new-machine"
    WINDOWS_LICENCE = "windows-licence"
    SQL_LICENCE = "sql-licence"


CODE_PATTERN = f"^({'|'.join(Kind)})(/[a-z0-9-]{{1,40}}){{0,4}}$"
_NUMBER = re.compile(r"([0-9]{1,12}|[1-9][0-9]{0,2}(,[0-9]{3}){1,3})(\.[0-9]{1,20})?")


def is_item_code(text: str) -> bool:
    """Whether a text has the form of an item's code."""
    return re.fullmatch(CODE_PATTERN, text) is not None


def parse_price(text: str) -> Decimal | None:
    """Return the amount of a price such as ``1,176.50`` or ``¥98,000``, or None if invalid."""
    digits = unicodedata.normalize("NFKC", text).strip().strip("$¥€£円 ")
    return Decimal(digits.replace(",", "")) if _NUMBER.fullmatch(digits) else None


def longest_code_prefix_with_price(code: str, prices: Prices) -> str:
    """Return the code, or its longest prefix, that has a price; empty if there is none.

    For example, a price for ``server`` applies to every server.
    """
    while code and code not in prices:
        code = code.rpartition("/")[0]
    return code


def unit_price_for_code(code: str, prices: Prices) -> Decimal | None:
    """Return the price of an item's code, or else that of its longest prefix with a price."""
    return prices.get(longest_code_prefix_with_price(code, prices))


def read_prices(reader: StrictReader, node: Node | None) -> dict[str, Decimal]:
    """Return the ``prices`` section of a design file. Problems are reported to ``reader``."""
    prices = {}
    entries = None if node is None else reader.read_mapping(node)
    for code, value in (entries or {}).items():
        if not is_item_code(code):
            kinds = [kind.value for kind in Kind]
            close = (
                ""
                if reader.is_problem_limit_reached
                else closest_spelling_match(code.partition("/")[0], kinds)
            )
            reader.report_problem("price-code", value, close or Kind.SERVER.value, code)
        elif (text := reader.text(value)) is not None:
            if (price := parse_price(text)) is None:
                reader.report_problem("price", value, path=f"prices.{code}")
            else:
                prices[code] = price
    return prices
