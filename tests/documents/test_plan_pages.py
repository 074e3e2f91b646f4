"""The summary and the JSON of a design with faults tell one plan."""

import json
import re
from functools import cache
from pathlib import Path

import jsonschema
import pytest

from hyperv_ha_advisor import assess, choose, load, report
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.customer_decisions.summary.findings import findings_of
from knowledge.reasoning import advisor
from knowledge.text.plan.results import plan_outcome_sentence
from knowledge.text.plan.rows import plan_rows
from tests.support.outputs import rationale

HERE = Path(__file__).parent


@cache
def design(name):
    return load(HERE / "plan_designs" / f"{name}.yaml")


@cache
def assessed(name):
    return assess(design(name))


@cache
def summary_chapter(name):
    return rationale.chapter(report(assessed(name), "en"), "Summary")


def changes(name):
    """The rows that are findings. They come first; the others are trades and conditions."""
    return rationale.findings(summary_chapter(name))[: len(findings_of(assessed(name).advice))]


def opening(name):
    return summary_chapter(name).partition("\n#")[0].partition("```")[0]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "statement"),
    [
        ("no-shared-storage", "Orders cannot run as a guest cluster"),
        ("exchange-replica", "Mail cannot use Hyper-V Replica"),
        ("two-layers", "we advise against it (No. 1)"),
    ],
)
def test_the_opening_says_what_cannot_or_should_not_be_built(name, statement):
    assert statement in opening(name)


@pytest.mark.slow
def test_a_design_that_is_met_has_no_plan():
    assert "advise against" not in opening("two-layers-needed")
    assert "Findings" not in summary_chapter("two-layers-needed")
    assert assessed("two-layers-needed").to_dict()["plan"] is None


def test_a_system_that_stays_down_is_not_promised_a_restore():
    text = summary_chapter("two-layers")
    assert rationale.happens(text, "its site is lost")["Accounts"].way == "Stays down"
    backup = rationale.explanations(report(assessed("two-layers"), "en"))[2]
    assert "off site. Files can then be restored" in backup.options[0]


@pytest.mark.slow
def test_each_cause_has_one_row_with_its_final_figure():
    rows = changes("depot")
    assert rows[0]["Issue"] == "When a host fails, Depot has 224 GB of memory and needs 272 GB."
    figures = ["from 128 to 192 GB.", "from 96 to 192 GB.", "to 100 Mbps.", "Add 2 ports"]
    for row, figure in zip(rows, figures, strict=True):
        assert figure in row["Our recommendation"]
    assert "With recommendations 1 to 4" in opening("depot")
    assert re.search("provided that the network adapters .* are redundant", opening("depot"))


def test_summary_compares_results_and_leaves_the_details_to_chapter_two():
    text = summary_chapter("depot")
    first = rationale.rows(text, "Today", "With No. 1 to 4")[0]
    assert first["Today"] == "Not met: not all VMs can start, for lack of capacity"
    assert first["With No. 1 to 4"] == "Automatic restart within 6 min; no data loss"
    assert text.count("To buy") == text.count("To buy, if the open recommendations are") == 1
    whole = report(assessed("depot"), "en")
    assert "Other requirements that are missed" not in whole  # the numbers have them all
    assert len(changes("depot")) == 4
    for number in range(1, 5):
        assert rationale.explanations(whole)[number].options[0].startswith("Recommended: ")


def test_a_missing_answer_has_a_row_and_nothing_is_promised():
    rows = changes("exchange-replica")
    assert rows[-1]["Our recommendation"] == "Find this out, so that it can be assessed."
    assert "cannot be judged" in opening("exchange-replica")


@pytest.mark.slow
def test_a_concession_names_its_reason_and_its_method():
    (row,) = changes("no-data-loss")
    assert "within about 5 ms [1]" in row["Issue"]
    assert "from 0 to 1 min, and use Hyper-V Replica every 30 s" in row["Our recommendation"]
    assert "relaxes a recovery target" in opening("no-data-loss")


@pytest.mark.slow
def test_a_presumed_fact_is_an_if_and_then_a_condition_but_no_purchase():
    decision = assessed("no-data-loss").to_dict()["customer_decisions"][0]
    (fix,) = (own for own in decision["choices"] if own["label"].startswith("If the round trip"))
    after = assess(choose(design("no-data-loss"), decision["id"], fix["id"])).to_dict()
    assert "confirmed that the round trip" in after["summary"]
    assert all(item["kind"] != "upgrade" for item in after["order"])


@pytest.mark.slow
def test_the_usual_design_is_named_where_it_is_not_modelled():
    (row,) = changes("sql-and-azure")
    assert "replica on an Azure VM, which we do not assess [1]" in row["Issue"]


@pytest.mark.slow
def test_an_accepted_miss_is_not_called_met():
    ports = assessed("depot").to_dict()["plan"]["changes"][-1]["decision"]
    after = assess(choose(design("depot"), ports, "accept"))
    assert "accepted would stay unmet" in plan_outcome_sentence(after.advice, "en")


@pytest.mark.slow
def test_the_json_tells_what_its_choices_deliver():
    data = assessed("no-shared-storage").to_dict()
    schema = HERE.parents[1] / "docs" / "schemas" / "assessment.schema.json"
    jsonschema.validate(data, json.loads(schema.read_text("utf-8")))
    (change,) = data["plan"]["changes"]
    chosen = choose(design("no-shared-storage"), change["decision"], change["choice"])
    after = assess(chosen).to_dict()
    for key in ("status", "conditions", "order"):
        assert data["plan"][key] == after[key]


@pytest.mark.slow
def test_wording_the_plan_judges_no_design(monkeypatch):
    advice = assess(design("no-shared-storage")).advice
    numbered_decisions(advice)
    monkeypatch.setattr(advisor, "infer", None)
    assert plan_rows(advice, "ja")
    assert plan_outcome_sentence(advice, "ja")
