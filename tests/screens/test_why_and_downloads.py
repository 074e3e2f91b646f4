"""The screens show chains with one verdict, one notice of change, and the Markdown first."""

import pytest

from documents.illustrated import rationale_with_embedded_pictures
from facts.design_file import parse
from knowledge.search.changes import changes_at_site, design_with_changes
from knowledge.search.comparison.signing import signed
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import phrase
from screens.why.ending import DECISIONS
from tests.support.designs.head_office import APP, CLUSTER, design_with
from tests.support.designs.sized_designs import AS_OF
from tests.support.screens.screen_driver import (
    last_change_lines,
    markdown,
    opened,
    plain,
    show_tab,
    take,
)


@pytest.mark.slow
def test_a_method_opens_to_its_chain_of_rules_and_draws_it():
    at = opened("en", design_with(APP), "why", answers=False)
    assert not at.image
    at.button(key="method-open\nAPP\nhost-loss\nhost-cluster").click().run()
    assert "?screen=knowledge/records/machine-stops-with-its-platform" in markdown(at)
    assert "Host cluster: chosen" in plain(markdown(at))
    assert len(at.image) == 1


@pytest.mark.slow
def test_a_further_decision_does_not_discourage_a_restore_that_meets_the_limits():
    backup = "offsite: {backup: yes, backup_hours: 24, lead_hours: 4, restore_mb_s: 200}"
    needs = ", disk_gb: 100, survive: {site: yes}, disaster: {outage: 72 h, loss: 48 h}}"
    design = design_with(APP.replace("}", needs), hosts=f"{CLUSTER}, {backup}")
    at = opened("en", design, "why", answers=False, parts=[DECISIONS])
    labels = [plain(part.label) for part in at.expander]
    (restore,) = (label for label in labels if ": restore from an off-site backup" in label)
    assert restore.startswith(":green-badge[chosen]")


@pytest.mark.slow
def test_a_replica_that_is_not_supported_is_not_shown_as_met():
    design = parse("""
schema: 1
sites: [{name: A, host_release: 2025}, {name: B, role: dr, host_release: 2025}]
links: [{between: [A, B], replica_mbps: 1000}]
workloads:
- {name: Mail, site: A, product: exchange, memory: 64, disaster: {loss: 1 h, outage: 4 h},
   survive: {site: yes},
   overrides: [{decision: second_copy, option: hyper-v-replica, reason: Cost, decided_by: Abe}]}
""").design
    lines = markdown(opened("en", design, "why", answers=False)).split("\n")
    (headline,) = (line for line in lines if line.startswith("### If its site is lost"))
    assert "red-badge" in headline
    assert "green" not in headline


def test_one_notice_of_change_is_shown_at_a_time():
    def notices():
        keys = {button.key for button in at.button}
        shown = {
            "last": bool(last_change_lines(at)),
            "signed": "since-signed-details" in keys,
            "applied": "applied-undo" in keys,
        }
        return [name for name in shown if shown[name]]

    database = "{name: DB, site: HQ, product: sql-server}"
    design = signed(recommended(design_with(database), AS_OF), "1.0", AS_OF)
    at = opened("en", design, "why", answers=False)
    take(at, "method-use\nDB\nhost-loss\napplication")
    assert notices() == ["applied"]
    at.session_state["applied-changes"] = True
    assert "Protection within the site" in plain(markdown(at.run()))
    show_tab(at, "overview")
    assert notices() == ["applied"]
    at.button(key="applied-undo").click().run()
    at.session_state["design"] = design_with_changes(
        design, changes_at_site("HQ", {"host_count": 5})
    )
    at.run()
    assert notices() == ["signed"]
    show_tab(at, "order")
    assert notices() == ["last"]


@pytest.mark.release
def test_the_markdown_comes_first_and_names_the_file_with_all_parts(monkeypatch):
    buttons = {}
    monkeypatch.setattr(
        "streamlit.download_button", lambda label, data, **_: buttons.update({label: data})
    )
    at = opened("en", design_with(APP), "hand-over", answers=False, details=True)
    first, named = next(iter(buttons)), phrase("screens.download.whole", "en")
    short, whole = buttons[first]().decode(), buttons[named]().decode()
    assert short == rationale_with_embedded_pictures(at.session_state["advice"], "en").text
    for heading in ("\n# Appendix A", "\n# Appendix F", "\n# Notes for the engineer"):
        assert heading in whole
        assert heading not in short
