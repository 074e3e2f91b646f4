"""The page says whether the requirements are met, why not, and what to change."""

from dataclasses import replace

import pytest

from facts.design_file import parse
from knowledge.text.briefing.risks import remaining_risk_titles
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.results import cure
from screens.results.overview.figures_form import SAVE
from screens.why.ending import REQUIREMENTS
from tests.support.designs.one_site import one_site
from tests.support.designs.stated_designs import advice_on
from tests.support.screens.screen_driver import (
    answer,
    apply_changes,
    asking,
    design_of,
    html_of,
    key,
    markdown,
    opened,
    options_in,
    plain,
    row_with,
    show_tab,
    take,
    text_in,
)

OPEN = """\
schema: 1
sites: [{name: Main, host_release: 2025}, {name: DR, role: dr, host_release: 2025}]
workloads:
- {name: APP, site: Main, product: other, memory: 8, processors: 8, survive: {site: yes}}
"""


def headline(at):
    return plain(at.main.markdown[1].value)


def choose_first(at):
    next(box for box in at.selectbox if str(box.key).startswith("requirement-")).set_value(0).run()
    assert not at.exception


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize(
    ("rto", "status", "colour"),
    [(10, "not-met", "red"), (300, "at-risk", "orange"), (3600, "met", "green")],
)
def test_a_restart_is_coloured_by_the_time_allowed(language, rto, status, colour):
    at = opened(language, one_site(APP={"tolerated.outage": rto}), "overview")
    mark = f":{colour}-badge[{phrase(f'assessment.status.{status}', language)}]"
    assert headline(at).startswith(mark)
    figure = f"<div class='{'' if status == 'met' else status}'><small>"
    assert figure + phrase("overview.figure.host", language) in html_of(at)
    at.session_state[REQUIREMENTS] = True
    show_tab(at, "architecture")
    assert f"| {mark} |" in markdown(at)


@pytest.mark.slow
def test_a_cure_is_applied_to_like_workloads_and_undone():
    design = one_site(A={"tolerated.outage": 300}, B={"tolerated.outage": 300})
    at = opened("en", design, "architecture", parts=[REQUIREMENTS])
    choose_first(at)
    assert any(line.startswith("1. ") and "](https://" in line for line in markdown(at).split("\n"))
    take(at, "cure-apply")
    assert headline(at).startswith(":green-badge[met]")
    at.button(key="applied-undo").click().run()
    assert design_of(at) == design


def test_the_table_seeks_a_cure_on_demand_only(monkeypatch):
    calls = []
    monkeypatch.setattr(cure, "decision_on_row", lambda *args: calls.append(args))
    at = opened("en", one_site(APP={"tolerated.outage": 300}), "architecture", parts=[REQUIREMENTS])
    assert not calls
    choose_first(at)
    answer(at, key("en", "host_count", "site", "Main"), "4")
    assert len(calls) == 1


@pytest.mark.slow
def test_two_nodes_without_a_witness_are_not_green():
    site = {
        "host_count": 2,
        "witness.share": "none",
        "shared_storage.fc-san": "no",
        "shared_storage.s2d": "yes",
    }
    at = opened("en", one_site(site), "overview")
    assert "green" not in headline(at)
    assert "<div class=''><small>A host fails" not in html_of(at)
    assert "A host fails" in text_in(at, "recommendation")


@pytest.mark.slow
def test_the_sidebar_shows_the_proposed_site():
    at = opened("en", parse(OPEN).design, unfold=True)
    assert (
        asking(at, key("en", "second_copy.site", "workload", "APP")).placeholder == "proposed: DR"
    )


@pytest.mark.slow
def test_a_proposal_is_shown_where_the_hosts_are_settled():
    at = opened("en", one_site({"host_release": "unknown"}))
    assert "proposed: Windows Server" in plain(
        asking(at, key("en", "host_release", "site", "Main")).label
    )


@pytest.mark.release
def test_a_shortage_after_taking_a_variant_is_told_in_the_banner():
    at = opened("en", parse(OPEN).design, "architecture", unfold=True)
    take(at, "take\n1")
    assert "may miss a requirement" not in headline(at)
    answer(at, key("en", "host_count", "site", "Main"), "2")
    answer(at, key("en", "host_cores", "site", "Main"), "16")
    app = design_of(at).workload("APP")
    grown = replace(app, answers={**app.answers, "instances": 40, "memory": 1})
    at.session_state["design"] = replace(design_of(at), workloads=(grown,))
    assert "may miss a requirement" in headline(at.run())
    assert "vCPUs, needs 320" in text_in(at, "decisions")


def stated(name):
    return replace(advice_on(name).design, proposed={})


@pytest.mark.slow
@pytest.mark.parametrize(("name", "standing"), [("2a", "met with conditions"), ("2c", "met")])
def test_one_cluster_and_the_nearest_change_are_applied_in_one_step(name, standing):
    at = opened("en", stated(name), "overview")
    apply_changes(at)
    assert f"-badge[{standing}] **" in headline(at)


@pytest.mark.slow
def test_the_overview_names_all_risks():
    at = opened("en", stated("7"), "overview")
    text = text_in(at, "order-and-risks").partition("Risks")[2].strip()
    assert text.startswith("No backup is included The storage system is a single point of failure")
    assert text == " ".join(remaining_risk_titles(at.session_state["advice"], "en"))
    assert "Oracle may require licences" in text
    assert "not encrypted" in text


@pytest.mark.slow
def test_the_overview_asks_which_machine_holds_iscsi_disks():
    at = opened("en", stated("3"), "overview")
    options_in(at, row_with(at, "unknown"))
    (field,) = (box for box in (*at.selectbox, *at.radio) if "second_copy.data" in str(box.key))
    field.set_value("virtual-disks")
    at.button(key=SAVE).click().run()
    assert headline(at).startswith(":green-badge[met]")
