"""The estates that architects come with, as cases for the proposals."""

from typing import Any

import yaml

from facts.design import Design
from facts.design_file import parse
from tests.support.paths import ROOT

AS_OF = "2026-12-19"
CASES = yaml.safe_load(
    (ROOT / "tests/knowledge/search/proposals/cases.yaml").read_text(encoding="utf-8")
)


def design_of(raw: Any) -> Design:
    """A design as a case states it."""
    loaded = parse(yaml.safe_dump(raw, allow_unicode=True))
    assert loaded.design is not None, loaded.problems
    return loaded.design
