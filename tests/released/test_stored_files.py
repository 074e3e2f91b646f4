"""The files of every release open whole, with their decisions and their signed orders.

The release that a folder is named after wrote its files. ``decisions.json`` or ``results.json``
has the rows that it gave for each design: the choice that was ``made``, and, as far as that release
knew them, the ``number``, the keys of the ``rows`` of a fault, the ``changes`` of a fix, the
``remark`` and the ``words``. Beside each design of 2.0 is its rationale.
"""

import json
import re
from dataclasses import replace

import pytest

from documents.handover.parameters.reading import read_parameter_sheet
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from facts.advisor_version import __version__
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, load
from knowledge.customer_decisions.finding_choices import find_choice
from knowledge.customer_decisions.log.replies import numbered_decisions, unmatched_replies
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.fixes.model import ACCEPT
from knowledge.search.comparison.estate import order_list_for_signature
from knowledge.search.comparison.signing import changes_since_signing
from knowledge.search.proposals.signed_proposal import signed_proposal
from knowledge.text.briefing.replies import changed_background_and_replies
from knowledge.text.plan.minutes import words_with_rows_logged
from knowledge.text.plan.row_sentences import plain_text
from knowledge.text.plan.row_text import rows_in_words
from tests.support.outputs.stored_keys import value_keys
from tests.support.paths import ROOT
from tests.support.released_files import assert_saved_whole, settings_in_force
from tests.support.screens.screen_driver import intact_draft

RELEASED = ROOT / "tests/released"
DESIGNS = sorted(path.relative_to(RELEASED).as_posix()[:-5] for path in RELEASED.rglob("*.yaml"))


def stored(name):
    return (RELEASED / name).read_text(encoding="utf-8")


def by_design(file, releases):
    return {
        f"{release}/{stem}": content
        for release in releases
        for stem, content in json.loads(stored(f"{release}/{file}")).items()
    }


DECISIONS = by_design("decisions.json", ("1.7", "1.8", "1.9", "1.10", "1.11"))
RESULTS = by_design("results.json", ("1.12", "2.0"))
SIGNED = [
    name
    for name in DESIGNS
    if "signed" in name and not re.search("then-(applied|finished)", name)  # edited since
]
CONVERTED = {"1.3/imported", "1.11/reused-unequal.applied.signed"}
"""Opening converts these, which `test_system_naming.py` and `test_corrected_results.py` check."""
CORRECTED_COUNTS = {
    "1.8/dhcp-in-azure.signed": {"azure-instance// Main": "8"},  # two controllers and six others
    "1.11/two-sizes-two-buildings.applied.signed": {"upgrade//host-installed-memory Plant": "2"},
    # The decided memory was never ordered. One of the three hosts has more already.
    "1.11/reused-unequal.applied.signed": {"upgrade//host-installed-memory Works": "2"},
}
"""The signed quantities that were wrong, by design: the right quantity of each order line."""
MISSING_LICENCES = {
    "1.11/two-sizes-standalone.signed": 16 * 2 + 32 * 5 - 144,
    # Today's four VMs take two sets on each host. The added DAG member makes that three.
    "1.11/exchange-replica.applied.signed": 2 * 24 * 3 - 2 * 16 * 2 - 48,
    "1.11/reused-unequal.signed": 16 + 16 + 32 - 48,
    "1.11/reused-unequal.applied.signed": 16 + 16 + 32 - 48,
}
"""The core licences that an order of 1.11 lacks, by design. The order itself stays."""
OUTCOMES_OF_1_12 = {
    **dict.fromkeys(["Agreed, not yet done", "決定 (未実施)", "Agreed", "Done"], "agreed"),
    **dict.fromkeys(["Declined", "見送り"], "declined"),
    "Confirmed": "confirmed",
    "Does not hold": "denied",
}
"""What the first words of the column "Decision" meant."""
STILL_ORDERED = {("1.12/exchange.declined", 1): "request-kept"}
"""The DAG that replaces the refused replica is on the order list, which "Declined" would hide."""
PROGRESS_OF_1_12 = {"Agreed, not yet done": "planned", "決定 (未実施)": "planned", "Done": "done"}


@pytest.mark.parametrize("name", DESIGNS)
def test_a_design_is_saved_whole(name):
    text = stored(f"{name}.yaml")
    loaded = parse(text)
    assert not loaded.problems
    assert parse(write(loaded.design)).design == loaded.design
    if name.startswith("2."):
        assert not loaded.notices
        assert write(loaded.design) == re.sub(
            "(?m)^(advisor_version: ).*", rf"\g<1>{__version__}", text
        )
    elif name not in CONVERTED:
        # The other files were partly written by hand, so saving lays them out anew.
        is_laid_out = name in (*DECISIONS, *RESULTS, "1.4/signed", "1.5/signed", "1.6/signed")
        assert_saved_whole(text, line_by_line=is_laid_out)


@pytest.mark.parametrize(
    "name",
    [
        *("1.3/order_list/signed", "1.4/signed", "1.5/signed", "1.6/signed"),
        *("1.12/office.half-decided", "2.0/office.half-decided"),
    ],
)
def test_a_draft_holds_its_design(name):
    folder = name.rpartition("/")[0]
    assert intact_draft(stored(f"{folder}/draft.json")) == load(RELEASED / f"{name}.yaml")


@pytest.mark.slow
@pytest.mark.parametrize("release", ["1.4", "1.5", "1.6"])
def test_a_parameter_sheet_keeps_its_cells(release):
    design = load(RELEASED / release / "signed.yaml")
    advice = assess(design, design.signed[-1].date).advice
    for language in ("en", "ja"):
        content = (RELEASED / release / f"parameters.{language}.xlsx").read_bytes()
        assert value_keys(content) <= value_keys(parameter_sheet_xlsx(advice, language))
        assert read_parameter_sheet("parameters.xlsx", content, "en", advice).problems == ()


@pytest.mark.slow
@pytest.mark.parametrize("name", sorted({*DECISIONS, *RESULTS, *SIGNED}))
def test_the_decisions_and_the_signed_order_hold(name):
    design = load(RELEASED / f"{name}.yaml")
    advice = assess(design, design.signed[-1].date if design.signed else None).advice
    if name in DECISIONS:
        assert_same_choices(advice, DECISIONS[name], name)
    elif name in RESULTS and name.startswith("1.12/"):
        assert_same_outcomes_and_figures(advice, RESULTS[name]["rows"], name)
    elif name in RESULTS:
        assert_same_words(advice, RESULTS[name])
    if name in SIGNED:
        assert_not_edited(advice, name)
        assert_signed_order(advice, name)


def assert_same_choices(advice, rows, name):
    made = {row.id: row for row in numbered_decisions(advice) if row.is_made}
    assert made.keys() == {key for key, was in rows.items() if was["made"]}
    assert name.startswith("1.7/") or not unmatched_replies(advice)
    for key, row in made.items():
        was = rows[key]
        assert row.number == was.get("number", row.number)
        if name.startswith(("1.7/", "1.8/")):
            assert row.decision.current == was["made"]
        if was["made"] == ACCEPT and "rows" in was:
            assert sorted(list(check.key) for check in row.decision.rows) == was["rows"]
        if "changes" in was and name.startswith(("1.8/", "1.9/")):
            taken, choice = find_choice(advice, key, was["made"])
            assert choice.is_current
            assert settings_in_force(advice, taken) == sorted(was["changes"])


def figures(text):
    return sorted(re.findall(r"\d+", re.sub(r"\[\d+\]", "", text)))


def assert_same_outcomes_and_figures(advice, rows, name):
    """That release stored no words, so its rows are worded again."""
    decided = {row["number"]: row for row in rows.values() if row["made"]}
    if not decided:
        return
    texts = {text.row.number: text for text in rows_in_words(advice, "en") if text.row.is_made}
    assert {number for number, text in texts.items() if text.row.progress.holds} == decided.keys()
    for number, was in decided.items():
        text, (issue, advised, decision) = texts[number], was["words"]
        assert (text.row.choice, text.row.reply.remark) == (was["made"], was.get("remark", ""))
        standing = next(word for word in OUTCOMES_OF_1_12 if decision.startswith(word))
        assert text.outcome == STILL_ORDERED.get((name, number), OUTCOMES_OF_1_12[standing])
        assert text.row.progress == PROGRESS_OF_1_12.get(standing, text.row.progress)
        assert figures(plain_text(text.issue, "en")) == figures(issue)
        assert figures(text.change) == figures(advised)


def assert_same_words(advice, result):
    language = result["language"]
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
    assert decided == {key: row for key, row in result["rows"].items() if row["made"]}
    if advice.design.signed:
        assert dict(order_list_for_signature(advice)) == result["order"]


def assert_not_edited(advice, name):
    design, date = load(RELEASED / f"{name}.yaml"), advice.as_of
    assert not changes_since_signing(advice, date).answers.answers
    if design.signed[-1].assessed:  # no other signature can show that the design is unchanged
        assert signed_proposal(design) == advice.design.proposed
    if name.startswith("1.12/"):  # nor does it look edited once its log is stored
        saved = parse(write(replace(design, own_words=words_with_rows_logged(advice)))).design
        later = assess(saved, date).advice
        assert saved.signed == design.signed
        assert dict(order_list_for_signature(later)) == dict(order_list_for_signature(advice))
        assert not changes_since_signing(advice, date).answers
        assert not changes_since_signing(later, date).answers
        assert not [*changed_background_and_replies(advice, later, "en")]


def assert_signed_order(advice, name):
    signed = dict(advice.design.signed[-1].ordered)
    if name in DECISIONS or name in RESULTS or name.startswith("1.8/"):
        assert dict(order_list_for_signature(advice)) == signed | CORRECTED_COUNTS.get(name, {})
    if name.startswith("1.11/"):
        missing = (item for short in assessment_of(advice).shortfalls for item in short.missing)
        assert sum(item.count for item in missing) == MISSING_LICENCES.get(name, 0)
