"""Displays users' text safely, with invisible and direction-changing characters spelt out.

Such characters are accepted, because names pasted from mails and spreadsheets often contain them
and users could not find them. Spelling them out makes "SQL" look different from "SQL" with a
zero-width space, and keeps direction marks from affecting the surrounding text. Right-to-left
letters are unchanged.
"""

from __future__ import annotations

import re
import unicodedata

MAX_EXCERPT_LENGTH = 60
_PLAIN = re.compile(
    "[ -~\u00a1-\u00ac\u00ae-\u00ff\u2010-\u2027\u2190-\u22ff\u25a0-\u25ff\u2713-\u2718"
    "\u3001-\u3020\u3041-\u3096\u30a1-\u30ff\u4e00-\u9fff\uff01-\uff9f]*"
)
"""Ordinary English and Japanese text with its punctuation and signs; it needs no further checks."""
_SPACES = "\t\n\r\v\f\u0085\u2028\u2029"
_JOINERS = "\u200c\u200d"
_BLANKS = re.compile(
    "[\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2065\u2800\u3164\ufdd0-\ufdef\uffa0"
    "\ufff0-\ufff8\U000e0000-\U000e00ff\U000e01f0-\U000e0fff]"
)
"""Characters that render as nothing or as a blank, without being spaces.

They include the code points that Unicode reserves as ignorable: unassigned, yet already invisible.
"""
_HIDDEN = ("Cc", "Cf", "Cs")
_VIRAMA = 9
_MAX_MARKS = 6
"""Combining marks per letter. No language needs more, and a tall stack covers other lines."""
_EMOJI = ("So", "Sk")
_SELECTOR = "\ufe0f"


def display_form_per_character(text: str) -> list[str]:
    """Return the display form of each character: itself, a space, or its code point."""
    if _PLAIN.fullmatch(text):
        return list(text)
    result = []
    marks = _MAX_MARKS  # a mark at the start has nothing to stand on
    for place, character in enumerate(text):
        sign = _display_form_of_character(
            text[place - 1 : place], character, text[place + 1 : place + 2]
        )
        if unicodedata.category(character) in ("Mn", "Me"):
            marks += 1
        else:
            marks = _MAX_MARKS if sign == " " else 0
        result.append(sign if marks <= _MAX_MARKS else _code_point_label(character))
    return result


def spell_out_invisible_characters(text: str) -> str:
    """Return the text with invisible and direction characters spelt out, as in ``[U+202E]``."""
    return text if _PLAIN.fullmatch(text) else "".join(display_form_per_character(text))


def excerpt_for_message(text: str) -> str:
    """Return the start of a text for a one-line message, with invisible characters spelt out."""
    pieces = display_form_per_character(text[: MAX_EXCERPT_LENGTH + 1])
    if sum(map(len, pieces)) <= MAX_EXCERPT_LENGTH:
        return "".join(pieces)
    kept = ""
    for sign in pieces:
        if len(kept) + len(sign) >= MAX_EXCERPT_LENGTH:
            break
        kept += sign
    return f"{kept}…"


def normalise_for_comparison(text: str) -> str:
    """Return a comparison key that ignores character width, case and spacing."""
    return " ".join(
        unicodedata.normalize("NFKC", spell_out_invisible_characters(text)).casefold().split()
    )


def text_width_in_columns(text: str) -> int:
    """Return the width of a text in half-width characters; Japanese characters take two."""
    if text.isascii():
        return len(text)
    from wcwidth import width  # its tables take 40 ms to load, which most commands can spare

    return width(text, control_codes="ignore")


def _display_form_of_character(before: str, character: str, after: str) -> str:
    if character in _SPACES:
        return " "
    if character in _JOINERS:
        keep = _is_valid_joiner(before, after)
    else:
        keep = unicodedata.category(character) not in _HIDDEN and not _renders_as_nothing(character)
    return character if keep else _code_point_label(character)


def _code_point_label(character: str) -> str:
    return f"[U+{ord(character):04X}]"


def _renders_as_nothing(character: str) -> bool:
    ends_a_plane = ord(character) & 0xFFFE == 0xFFFE
    return ends_a_plane or _BLANKS.match(character) is not None


def _is_valid_joiner(before: str, after: str) -> bool:
    """Return whether a joiner belongs to the spelling: Indian scripts, Arabic letters, emoji.

    Anywhere else it would be invisible. Registrars of domain names make the same distinction.
    """
    if not before or not after or after in _JOINERS or after.isspace():
        return False
    emoji = before == _SELECTOR or unicodedata.category(before) in _EMOJI
    arabic = unicodedata.bidirectional(before) == "AL"
    return emoji or arabic or unicodedata.combining(before) == _VIRAMA
