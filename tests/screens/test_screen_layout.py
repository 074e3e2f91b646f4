"""The advice on a site: a line for each decision of detail, its options one click away."""

from __future__ import annotations

from dataclasses import replace

import pytest
from streamlit.testing.v1 import AppTest

from facts.design import Design
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.explanation import decision_label, option_label
from knowledge.text.polite import to_polite_japanese
from screens.session.design_edits import Place
from tests.support.screens.screen_driver import example, look_at, opened, plain

SITE = Place("site", ("Main",))
PLAN: dict[str, str | int] = {
    "adapters": 12,
    "wishes.network_pattern": "separate",
    "networks.guest-service.plan": "own-network",
    "networks.guest-service.redundancy": "mpio",
    "networks.csv.plan": "own-network",
    "networks.csv.role": "0",
    "networks.csv.metric": "by-hand",
    "wishes.witness": "cloud",
    "witness.azure": "no",
}
"""The metric is possible though discouraged; redundancy, role and witness cannot be had."""


def planned() -> Design:
    design = example("fci-on-vhd-set-2019")
    site = design.sites[0]
    return replace(design, sites=(replace(site, answers={**site.answers, **PLAN}),))


def looking_at_the_site(language: str, design: Design) -> AppTest:
    at = opened(language, design, details=True)
    look_at(at, SITE)
    return at


def line_of(at: AppTest, topic: str, language: str):
    title = f"**{decision_label(topic, language)}**"
    (expander,) = [expander for expander in at.main.expander if title in plain(expander.label)]
    return expander


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_what_is_not_taken_as_planned_is_marked_and_explained(language: str) -> None:
    design = planned()
    advice = advise(design, "2026-11-22")
    at = looking_at_the_site(language, design)
    for topic, lost, mark in (
        ("network_redundancy.guest-service", "mpio", "plan-lost"),
        ("network_role.csv", "0", "plan-lost"),
    ):
        decision, line = advice.decision(topic, "Main"), line_of(at, topic, language)
        built, planned_option = (
            option_label(topic, name, language) for name in (decision.chosen, lost)
        )
        badge = f":orange-badge[{phrase(f'screens.{mark}', language)}]"
        assert plain(line.label).endswith(f": {built} {badge} {planned_option}")
        shown = plain("\n".join(element.value for element in line.markdown))
        for key in decision.option(lost).objections:
            for record in advice.reasons[key].guidance:
                assert to_polite_japanese(guidance()[record].text[language]) in shown
    assert phrase("verdict.discouraged", language) in line_of(at, "csv_metric", language).label


def test_a_site_of_twenty_and_more_decisions_lists_the_options_of_three():
    at = opened("en", planned())
    look_at(at, SITE)
    headings = [plain(text.value) for text in at.main.markdown if text.value.startswith("### ")]
    assert headings == [
        "### Host configuration",
        "### Storage of the host cluster",
        "### Quorum witness",
        "### The rules that decided",
        "### Load of Main",
    ]
    assert any("cloud witness (preference)" in plain(part.label) for part in at.main.expander)
    (further,) = (part.label for part in at.main.expander if "Further decisions" in part.label)
    assert ":orange-badge[plan not adopted]" in further
