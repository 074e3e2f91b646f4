"""Parses the numbers of inventories: thousands separators, decimal commas and units."""

from __future__ import annotations

import math
import re
import unicodedata
from collections.abc import Iterable
from functools import lru_cache

from facts.scalars import narrow

MIB, GIB = 2**20, 2**30
UNITS = {
    **dict.fromkeys(("b", "byte", "bytes"), 1),
    **{
        prefix + ending: 1024**power
        for power, prefix in enumerate("kmgt", 1)
        for ending in ("", "b", "ib", "byte", "bytes", "バイト")
    },
    **{
        prefix + ending: 1024**power
        for power, prefix in enumerate(("メガ", "ギガ", "テラ"), 2)
        for ending in ("", "バイト")
    },
}
"""Bytes in a unit. Hypervisors mean powers of two, whichever name they write."""
NOTHING = {
    *"-‐–—―−ー?",
    "",
    "--",
    "tbd",
    "未定",
    "無し",
    "n/a",
    "na",
    "none",
    "null",
    "unknown",
    "不明",
    "なし",
}
_THOUSANDS = re.compile(r"[0-9]{1,3}([.,])(?:[0-9]{2,3}\1)*[0-9]{3}")
_BLANKS = re.compile(r"[\s'’%]+")
_NUMBER = re.compile(r"[0-9]+(\.[0-9]+)?")
_SCIENTIFIC = re.compile(r"[0-9][.,][0-9]{4,}[eE]\+?[0-9]{1,2}|[0-9]([.,][0-9]+)?[eE]\+?0?[0-3]")
"""As Excel saves 128 GB in bytes, 1.37439E+11; not 1.4E+11, which has lost too many digits."""
_UNIT = "|".join(sorted(UNITS, key=len, reverse=True))
_WITH_UNIT = re.compile(rf"(.*[0-9])\s*({_UNIT})")
_MAX_CELL = 300
_REMARK = re.compile(r"\([^0-9()]*\)|^(約|~|approx\.?)|\b(ssd|hdd|ram)\b|※.*")
_BREAKDOWN = re.compile(r"(?<=[0-9bgt]) ?\([^()]*[x×*+:][^()]*\)$")
"""A breakdown after an amount, as in 16GB (8GB x 2)."""
_DRIVE = re.compile(r"[,、/;+]?\s*(?<![a-z0-9])(?:(?:[c-z]|os|data) ?:\\?|[c-z] ?ドライブ ?:?)")
_PLUS = re.compile(r"[+\n、]|(?<=[bgt]) ?[,;]")
_TIMES = re.compile(r"(?:([0-9]{1,2}) ?[x×*] ?)?(.+?)(?: ?[x×*] ?([0-9]{1,2}) ?[本個台枚]?)?")
_SIZE_IN_TEXT = re.compile(
    r"(?<![0-9.,])([0-9]+(?:[.,][0-9]+)*) ?([mgt]i?b|(?<![a-z][0-9])[gt])(?![a-z])"
    r"(?: ?[x×*] ?([0-9]{1,2}))?"
)
_DISK_NUMBER = re.compile(
    r"(?:disk|hdd?|drive|vol(?:ume)?|scsi|ディスク|ドライブ) ?#?[0-9]{1,2}"
    r"(?= ?[:=(]| [0-9])|raid ?[0-9]+"
)
_NOT_A_SUM = re.compile(
    r"\b(use[ds]?|free|of|to|or|max\w*|min\w*|total|start\w*|dynamic|plan\w*|was|now|each)\b|[~〜→>]"
    r"|使用|利用|空き|残|最大|最小|計|起動|動的|予定|うち|内|各|から|または|拡張|変更"
)
"""Words by which the amounts of a cell may be parts, limits or alternatives of each other."""
_COUNTED = re.compile(r"(v?cpus?|v?cores?|sockets?|processors?|c|コア|ソケット|個|基|台|式)$")


class NumberError(ValueError):
    """The text is not a number."""


@lru_cache(4096)
def number(text: str, *, whole: bool) -> float | None:
    """Parse a number; None for a blank or a placeholder. Raises NumberError.

    With ``whole``, the column holds integers, so "1.024" is 1024.
    """
    plain = _BLANKS.sub("", narrow(text))
    if re.search(r"\d\s+(?!\d{3}(?!\d))\d", text):  # "8 16" is two numbers
        raise NumberError(text)
    if plain.lower() in NOTHING:
        return None
    if _SCIENTIFIC.fullmatch(plain):
        return float(plain.replace(",", "."))
    signs = [sign for sign in plain if sign in ",."]
    if len(set(signs)) == 2:
        decimal = signs[-1]
        other = "," if decimal == "." else "."
        plain = plain.replace(other, "").replace(decimal, ".")
        if signs.count(decimal) > 1:
            raise NumberError(text)
    elif _THOUSANDS.fullmatch(plain) and (len(signs) > 1 or (whole and plain[0] != "0")):
        plain = plain.replace(signs[0], "")
    else:
        plain = plain.replace(",", ".")
    if not _NUMBER.fullmatch(plain):
        raise NumberError(text)
    return float(plain)


def is_unclear(text: str) -> bool:
    """Whether the separator could mark thousands or decimals, as in "1,024"."""
    plain = _BLANKS.sub("", narrow(text))
    return plain[:1] != "0" and _THOUSANDS.fullmatch(plain) is not None and _signs(plain) == 1


def sign_of_thousands(texts: Iterable[str], separator: str = "") -> str:
    """The thousands separator of a column that may hold fractions; empty if it is unclear.

    Other cells decide: "8,5" has a decimal comma, and among integers "1,024" is an integer.
    Otherwise the file's ``separator`` decides: if it is a comma, the decimal sign is a point.
    """
    unclear, whole = "", False
    for text in texts:
        plain = _BLANKS.sub("", narrow(text))
        whole = whole or plain.isdecimal()
        if is_unclear(plain):
            unclear = "," if "," in plain else "."
        elif _signs(plain):
            last = max(",.", key=plain.rfind)
            thousands = plain.count(last) > 1
            return last if thousands else "," if last == "." else "."
    if separator == ",":
        return ","
    return unclear if whole and (unclear == ".") == (separator == ";") else ""


def _signs(plain: str) -> int:
    return plain.count(",") + plain.count(".")


def split_unit(text: str) -> tuple[str, int | None]:
    """A text without the unit behind it, and the bytes in that unit: ``8 GB``, ``65,536 MB``."""
    match = _WITH_UNIT.fullmatch(text.strip().lower())
    return (match[1], UNITS[match[2]]) if match else (text, None)


@lru_cache(4096)
def terms(cell: str) -> tuple[tuple[str, int | None, int], ...]:
    """The amounts that a cell adds up, as in ``C:100GB D:2TB x 2``: number, unit and factor."""
    if cell.isdecimal() or len(cell) > _MAX_CELL or "e+" in cell.lower():
        return ((cell, None, 1),)
    if "size=" in cell or "media=cdrom" in cell:
        size = None if "media=cdrom" in cell else re.search(r"size=([0-9.]+[KMGT]?)", cell)
        return ((*split_unit(size[1]), 1),) if size else (("-", None, 1),)
    parts = _PLUS.split(_DRIVE.sub("+", _BREAKDOWN.sub("", _plain(cell))))
    amounts = [
        (*split_unit(match[2]), int(match[1] or 1) * int(match[3] or 1))
        for part in parts
        if (match := _TIMES.fullmatch(part.strip()))
    ]
    if any(re.search(r"[^\W\d]", text) for text, _, _ in amounts):
        amounts = _within_text(_plain(cell)) or amounts
    # "100+200GB" names its unit once, while the unit of "500+1TB" is that of the column
    last = GIB if amounts and amounts[-1][1] == GIB else None
    return tuple((text, unit or last, times) for text, unit, times in amounts) or ((cell, None, 1),)


def _within_text(text: str) -> list[tuple[str, int | None, int]]:
    """The amounts in "Hard disk 1: 100 GB, data 2 TB"; none if they may not add up."""
    text = _DISK_NUMBER.sub("disk ", text)
    first, *between = _SIZE_IN_TEXT.sub("\0", text).split("\0")
    words = (first, *between)
    if _NOT_A_SUM.search(" ".join(words)) or any(re.search(r"\d", word) for word in words):
        return []
    if not all(re.search(r"[^\W\d]|[,;+、]", word) for word in between[:-1]):
        return []
    return [
        (digits, UNITS[unit], int(times or 1))
        for digits, unit, times in _SIZE_IN_TEXT.findall(text)
    ]


@lru_cache(4096)
def count(cell: str) -> int | None:
    """A number of processors, as in ``8 vCPU`` or ``2 sockets x 4 cores``; raises NumberError."""
    # "4 (2 x 2)" explains its number
    plain = re.sub(r"(?<=.)\([^()]*[x×*][^()]*\)$", "", _plain(cell[:_MAX_CELL]))
    if plain in NOTHING:
        return None
    plain = re.sub(r"^1 ?(cpu|socket|ソケット)[ /,、]*(?=\d+ ?(cores?|コア)$)", "", plain)
    texts = (_COUNTED.sub("", part.strip()) for part in re.split("[x×*]", plain))
    factors = [number(text, whole=False) for text in texts]
    if "%" in plain or not all(factor is not None and factor.is_integer() for factor in factors):
        raise NumberError(cell)
    return math.prod(int(factor or 0) for factor in factors)


def _plain(cell: str) -> str:
    return _REMARK.sub("", unicodedata.normalize("NFKC", cell).lower()).strip()
