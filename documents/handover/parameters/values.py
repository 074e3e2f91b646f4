"""Converts the text of a cell in the parameter sheet to the value that the scripts take."""

from __future__ import annotations

import ipaddress
import re
import unicodedata

from documents.handover.questionnaire.values import to_number_in_unit_of_key
from facts.visible_text import normalise_for_comparison

PORTALS = ("iscsi-portal", "second-portal")
IN_MANAGEMENT = ("gateway", "cluster-address", "broker-address")
COMPUTER_NAMES = ("host-name", "cluster-name", "broker-name")
_SIZES = ("volume-size", "guest-size")
_RANGES = {
    "prefix": (1, 128),
    "vlan": (0, 4094),
    **dict.fromkeys(_SIZES, (1, 1_000_000)),
    "room": (1, 2),
}
_EXPECTED = {
    **dict.fromkeys(("address", "dns-servers", *PORTALS, *IN_MANAGEMENT), "address"),
    **dict.fromkeys(COMPUTER_NAMES, "name"),
    **dict.fromkeys(_RANGES, "number"),
    **dict.fromkeys(("guest-address", "guest-iscsi", "guest-portal"), "address"),
    "guest-name": "name",
    "name-pattern": "pattern",
    "subnet": "subnet",
    **dict.fromkeys(("domain", "dns-suffix"), "domain"),
    "organizational-unit": "unit",
    "replica-certificate": "thumbprint",
}
_EMPTY = {*"-‐–—―−ー", "--", "n/a", "none", "なし", "無し", "不要"}
_NO_VALUE = {"?", "tbd", "tbc", "未定", "不明", "確認中", "〃", "同上", "同左", "↑"}
_UNTAGGED = {"untagged", "native", "タグなし", "タグ無し"}
_YEN_AS_BACKSLASH = str.maketrans("¥￥", "\\\\")
"""Japanese Windows shows the backslash as a yen sign, and people type what they see."""
_FORMS = {
    "name": re.compile(r"(?!\d+$|-)[\w-]{1,15}(?<!-)", re.ASCII),
    "pattern": re.compile(r"(?=.{2,15}$)[\w-]*#+[\w-]*", re.ASCII),
    "domain": re.compile(r"[\w-]{1,63}(\.[\w-]{1,63})*", re.ASCII),
    "unit": re.compile(r"(OU=(\\.|[^,\\\n])+, ?)+DC=[\w-]+(, ?DC=[\w-]+)*", re.IGNORECASE),
}


def expected_value_format(kind: str) -> str:
    """Return the format that a cell of this kind must have, such as "address" or "text"."""
    return _EXPECTED.get(kind, "text")


def is_word_for_empty(text: str) -> bool:
    """Return whether a cell only says that it has no entry, such as "-" or "n/a"."""
    return normalise_for_comparison(text) in _EMPTY


def parse_parameter_value(kind: str, text: str) -> str | int:
    """Return the value in a cell's text; raise ValueError if the format is wrong for its kind."""
    narrow = unicodedata.normalize("NFKC", text)
    if normalise_for_comparison(text) in _NO_VALUE:
        raise ValueError(text)
    match expected := expected_value_format(kind):
        case "address":
            parts = re.split(r"[,;、\s]+", narrow) if kind == "dns-servers" else [narrow]
            return ",".join(str(ipaddress.ip_address(part)) for part in parts)
        case "subnet" if "/" in narrow:
            return str(ipaddress.ip_network(narrow))
        case "name" | "pattern" | "domain" if _FORMS[expected].fullmatch(narrow):
            return narrow
        case "unit" if _FORMS[expected].fullmatch(name := text.translate(_YEN_AS_BACKSLASH)):
            return name  # not narrowed: the name of a unit may have full-width letters
        case "number" if (
            _RANGES[kind][0] <= (number := _parse_number_for_kind(kind, narrow)) <= _RANGES[kind][1]
        ):
            return number
        case "thumbprint":
            # The certificate dialog of Windows copies it with spaces and a direction mark.
            digits = re.sub(r"[\s:\u200e]", "", narrow).upper()
            if re.fullmatch("[0-9A-F]+", digits):
                return digits
        case "text":
            is_path = kind in ("replica-folder", "witness", "guest-witness", "guest-disk")
            return text.translate(_YEN_AS_BACKSLASH) if is_path else text
    raise ValueError(text)


def _parse_number_for_kind(kind: str, text: str) -> int:
    if kind in _SIZES:
        return int(to_number_in_unit_of_key("size_gb", text))
    if kind == "vlan" and normalise_for_comparison(text) in _UNTAGGED:
        return 0
    if kind == "prefix" and text.startswith("255."):
        return ipaddress.ip_network(f"0.0.0.0/{text}").prefixlen
    return int(text.removeprefix("/"))
