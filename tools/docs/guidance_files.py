"""The pages of all guidance under ``docs/guidance``, with the scenarios of the tests."""

from __future__ import annotations

from knowledge.text.catalogue import LANGUAGES
from tests.support.knowledge.scenario_files import Scenario, scenarios
from tools.docs.guidance_pages import guidance_pages

_SCENARIOS = "../../tests/scenarios"


def pages() -> dict[str, str]:
    """The pages by their paths below ``docs``."""
    shown = {
        record: (one.name, f"{_SCENARIOS}/{one.file}.yaml") for record, one in covering().items()
    }
    return {
        f"guidance/{name}": text
        for language in LANGUAGES
        for name, text in guidance_pages(language, shown).items()
    }


def covering() -> dict[str, Scenario]:
    """For each record the scenario that covers it and the fewest others; of equals the first."""
    found: dict[str, Scenario] = {}
    for one in sorted(scenarios(), key=lambda one: len(one.covers)):
        for record in one.covers:
            found.setdefault(record, one)
    return found
