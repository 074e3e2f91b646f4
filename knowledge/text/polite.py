"""Our sentences in the voice of the screens, from the stored form of their last word."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path

from facts.files.own_yaml import read_own

_FILE = Path(__file__).parents[1] / "tables" / "polite_forms.yaml"
STOP = r"(?=(?: \((?:[^()]|\([^()]*\))*\)| \[[\d, ]+\])*。)"
"""The end of a sentence, perhaps with remarks in parentheses or footnotes before its full stop."""
_BUT = "(?=が、)"
"""The end of a clause that takes the form of its sentence."""


@cache
def _forms() -> tuple[Mapping[str, str], re.Pattern[str]]:
    forms: Mapping[str, str] = read_own(_FILE)
    return forms, re.compile(f"「[^「」]*」|(?:{'|'.join(forms)})(?:{STOP}|{_BUT})")


def polite(text: str) -> str:
    """A text of ours in です・ます. What is quoted, or has no stored form, stays as it is."""
    if "。" not in text:
        return text
    forms, endings = _forms()
    return endings.sub(lambda match: forms.get(match[0], match[0]), text)
