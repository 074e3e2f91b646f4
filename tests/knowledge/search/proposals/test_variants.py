"""What is proposed: for the estates that architects come with, and beside published designs."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from facts.design import Design
from facts.design_file import write
from knowledge.advice import Advice
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise, facts_of
from knowledge.reference.applied_records import non_rule_use_by_record
from knowledge.search.proposals.answers.outside_cluster import without_outside_devices
from knowledge.search.proposals.variants import Variant, recommended, taken, variants
from knowledge.text.search.proposals import variant_comparison_table
from tests.support.designs.proposal_cases import AS_OF, CASES, design_of
from tests.support.each import each

PUBLISHED = yaml.safe_load(
    Path(__file__).with_name("published_designs.yaml").read_text(encoding="utf-8")
)


@pytest.mark.release
@each("case", CASES, ids=lambda one: one["name"])
def test_variants_and_their_order(case: Any) -> None:
    assert set(case["by"]) <= set(guidance())
    design = design_of(case["design"])
    found = variants(design, AS_OF)
    assert [one.pattern for one in found] == case["variants"]
    best = found[0].advice
    site = design.sites[0].name
    if "first" in case:
        platform = without_outside_devices(best.design.proposed.get(f"site:{site}", {}))
        platform.pop("offsite.new_store", None)
        assert platform == case["first"]
    for decision, chosen in case.get("decisions", {}).items():
        topic, _, name = decision.partition(" of ")
        assert best.decision(topic, name or site).chosen == chosen


def _built(advice: Advice) -> dict[str, object]:
    site = advice.design.sites[0].name
    facts = facts_of(advice, "site", site)
    topics = ("platform", "host_storage", "witness")
    return {one: advice.decision(one, site).chosen for one in topics} | {
        "hosts": facts["host_count"].value,
        "adapters": facts["adapters_needed"].value,
    }


@pytest.mark.slow
def test_published_designs_come_out_as_they_were_built() -> None:
    """All but two at the most, and what differs rests on a record that is applied."""
    alike = 0
    for one in PUBLISHED:
        built = _built(recommended(design_of(one["design"]), AS_OF))
        differs = {key for key, value in one["built"].items() if built[key] != value}
        alike += not differs
        assert differs == set(one.get("differs", {})), one["name"]
        for record in one.get("differs", {}).values():
            assert record in non_rule_use_by_record(), record
    assert alike >= 5


def _first(name: str) -> tuple[Design, tuple[Variant, ...]]:
    design = design_of(next(one["design"] for one in CASES if one["name"] == name))
    return design, variants(design, AS_OF)


def _judged(advice: Advice) -> object:
    return (
        [
            (one.id, one.outcome, [(option.id, option.verdict) for option in one.options])
            for one in advice.decisions
        ],
        [(one.id, one.name, one.severity) for one in advice.findings],
        [(one.id, one.name) for one in advice.tasks],
    )


@pytest.mark.release
@each("case", CASES, ids=lambda one: one["name"])
def test_a_variant_that_is_taken_is_judged_the_same(case: Any) -> None:
    design = design_of(case["design"])
    for one in variants(design, AS_OF):
        settled = taken(one.design)
        assert settled.proposed == {}
        (again,) = variants(settled, AS_OF)
        assert _judged(again.advice) == _judged(one.advice), one.pattern


def test_what_is_proposed_is_no_answer_until_it_is_taken() -> None:
    design, found = _first("three answers")
    assert "shared_storage" not in write(found[1].design)
    assert taken(found[1].design).sites[0].answers["shared_storage.iscsi"] == "yes"
    assert "shared_storage.iscsi" not in design.sites[0].answers


def test_few_designs_are_judged_for_three_answers(monkeypatch: pytest.MonkeyPatch) -> None:
    """What takes time is the advice: one for each variant, and one more to size the hosts."""
    judged: list[Design] = []

    def counted(design: Design, as_of: str, *earlier: Advice) -> Advice:
        judged.append(design)
        return advise(design, as_of, *earlier)

    monkeypatch.setattr("knowledge.search.proposals.advice_pool.advise", counted)
    _, found = _first("three answers")
    assert len(judged) <= len(found) + 2


@pytest.mark.slow
def test_only_differences_are_compared_in_a_few_words() -> None:
    _, found = _first("38 machines and a second building that may be used")
    for language in ("en", "ja"):
        told = variant_comparison_table(found, language)
        assert len(told.names) == len(told.reasons) == len(found)
        for _, cells in told.rows:
            assert len(set(cells)) > 1
            assert all(len(line) < 110 for cell in cells for line in cell)
    rows = dict(variant_comparison_table(found, "en").rows)
    down, san, campus = (cell[0] for cell in rows["One of the two locations is lost"])
    assert (down, san) == ("stays down", "stays down")
    assert campus.startswith("automatic restart")
    # the controller on the small server keeps the directory up
    assert rows["The shared storage fails"][1] == (
        "stays down (Applications, Databases and Files)",
    )
