"""What release 2.0.0 (a77ed855) stored opens whole, with its decisions and its signed order.

That release wrote every file in the folder, and the rationale beside each design. ``results.json``
has the status, the order list and the rows that it gave for each design.
"""

import json
from pathlib import Path

import pytest

from facts.advisor_version import __version__
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, load
from knowledge.search.comparison.estate import order_list_for_signature
from knowledge.text.plan.row_sentences import plain_text
from knowledge.text.plan.row_text import rows_in_words
from screens.session import draft_format

RELEASED = Path(__file__).parent
RESULTS = json.loads((RELEASED / "results.json").read_text(encoding="utf-8"))


@pytest.mark.parametrize("stem", RESULTS)
def test_the_design_of_2_0_is_saved_as_it_was(stem):
    text = (RELEASED / f"{stem}.yaml").read_text(encoding="utf-8")
    loaded = parse(text)
    assert not loaded.problems
    assert not loaded.notices
    assert write(loaded.design) == text.replace("version: 2.0.0", f"version: {__version__}", 1)


def test_the_draft_of_2_0_opens_whole():
    draft = draft_format.read((RELEASED / "draft.json").read_text(encoding="utf-8"))
    assert not draft.problems
    assert draft.design == load(RELEASED / "office.half-decided.yaml")


@pytest.mark.sweep
@pytest.mark.parametrize("stem", [stem for stem in RESULTS if not stem.endswith(".open")])
def test_the_decisions_and_the_signed_order_of_2_0_hold(stem):
    stored, advice = RESULTS[stem], assess(load(RELEASED / f"{stem}.yaml")).advice
    language = stored["language"]
    decided = {
        text.row.id: {
            "number": text.row.number,
            "made": text.row.choice,
            "progress": text.row.progress,
            "outcome": text.outcome,
            "remark": text.row.reply.remark,
            "words": [text.heading, plain_text(text.issue, language), text.change],
        }
        for text in rows_in_words(advice, language)
        if text.row.is_made
    }
    assert decided == {key: row for key, row in stored["rows"].items() if row["made"]}
    if "signed" in stem:
        assert dict(order_list_for_signature(advice)) == stored["order"]
