"""The result screen lists the decisions of the summary."""

import re
from dataclasses import replace

import pytest

from documents.report import report
from facts.design_file import parse
from knowledge.estate.planning.build import blueprint_of
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.plan.row_text import rows_in_words
from knowledge.text.polite import to_polite_japanese
from tests.support.designs.stated_designs import advice_on
from tests.support.jobs.choosing import released
from tests.support.outputs.rationale import shown_text
from tests.support.paths import ROOT
from tests.support.screens.screen_driver import (
    apply_changes,
    blue_buttons,
    confirm_if_asked,
    decide,
    design_of,
    example,
    markdown,
    opened,
    options_in,
    review,
    row_lines,
    row_with,
    show_tab,
    text_in,
)

DESIGN = """
schema: 1
sites:
- {name: "*Plant*", host_release: 2025, host_count: 6, host_cores: 32, host_memory: 512,
   host_processors: other-makers, shared_storage: {iscsi: yes}}
workloads: [{name: Orders, site: "*Plant*", product: other, processors: 4, memory: 16, disk_gb: 90}]
"""


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_screen_and_the_rationale_have_the_same_numbered_decisions(language):
    at = opened(language, parse(DESIGN).design, "overview", answers=False)
    lines = [*row_lines(at).values()]
    entries = rows_in_words(at.session_state["advice"], language)
    printed = shown_text(report(at.session_state["advice"], language))
    assert "*Plant*" in " ".join(part.text for entry in entries for part in entry.issue)
    for row, line, entry in zip(row_lines(at), lines, entries, strict=True):
        assert line.startswith(f"{entry.numbers[0]} {entry.heading}")
        assert entry.heading in printed
        options_in(at, row)
        assert "*Plant*" not in markdown(at)
        assert to_polite_japanese(entry.issue[0].text) in text_in(at, "row-body")
        for _, option in entry.explained_options:
            assert option.title.rstrip(".。") in text_in(at, "row-body")


def test_undo_takes_back_a_choice_with_its_reply_and_one_row_is_not_kept_in_bulk():
    design = parse(DESIGN.replace("disk_gb: 90", "disk_gb: 90, tolerated: {outage: 200 s}")).design
    at = opened("en", design, "overview", answers=False)
    assert "0 of 3 decided" in text_in(at, "decisions-head")
    decide(at, row_with(at, "Processors"), "one-vendor")
    assert design_of(at).sites[0].answers["host_processors"] == "same"
    assert "1 of 3 decided" in text_in(at, "decisions-head")
    assert design_of(at.button(key="undo-button").click().run()) == design
    # of the three, the design follows our advice only on the off-site backup
    assert "keep-all" not in [button.key for button in at.button]
    options_in(at, row_with(at, "Processors"))
    assert row_lines(at)[row_with(at, "Off-site")].endswith("in this design")


@pytest.mark.slow
def test_keeping_all_keeps_only_what_follows_our_advice():
    at = opened("en", released("unencrypted"), "overview", answers=False)
    kept = design_of(at.button(key="keep-all").click().run()).own_words.replies
    assert {reply.choice for reply in kept.values()} == {"copy-backup", "one-host"}


@pytest.fixture
def health_check():
    return opened("en", example("health-check-2022"), "overview", answers=False)


@pytest.mark.slow
def test_a_health_check_shows_each_fault_with_its_figures_advice_and_cost(health_check):
    assert [" ".join(text.split()) for text in row_lines(health_check).values()][:4] == [
        "1 Memory at Depot Act now 224 GB left for VMs, 272 GB needed Advice: "
        "Increase the memory of each of the 3 hosts from 128 to 192 GB Memory for 3 hosts",
        "2 Memory at Colo Plan 82 GB left for VMs, 144 GB needed Advice: "
        "Increase the memory of the host from 96 to 192 GB Memory for 1 host",
        "3 Bandwidth from Depot to Colo Plan has 10 Mbps, needs 61 Mbps "
        "Advice: Upgrade the link to 100 Mbps A faster WAN link",
        "4 Network ports at Depot Plan has 4, needs 6 "
        "Advice: Add 2 ports to each of the 3 hosts Adapters for 3 hosts",
    ]
    assert row_with(health_check, "Encryption of the replication")


@pytest.mark.slow
def test_one_button_is_blue_and_the_next_row_opens_after_a_decision(health_check):
    at = health_check
    first, second, *_ = row_lines(at)
    assert blue_buttons(at) == ["plan-apply"]
    options_in(at, first)
    assert blue_buttons(at) == ["decide"]
    assert blue_buttons(review(at, first)) == ["offer-apply"]
    confirm_if_asked(at)
    assert [radio.key for radio in at.radio] == [f"option-{second}-en"]
    at.button(key=f"row-{second}").click().run()
    assert blue_buttons(apply_changes(at)) == ["download-rationale"]


@pytest.mark.slow
def test_a_confirmation_is_not_preselected_and_takes_no_dialog(health_check):
    at = apply_changes(health_check)
    row = row_with(at, "Network adapters at Colo")
    assert options_in(at, row).value is None
    assert at.button(key="decide").disabled
    review(at, row, "confirm")
    assert design_of(at).own_words.replies[row].choice == "confirm"


@pytest.mark.slow
def test_a_remark_that_arrives_with_the_click_is_recorded_with_the_choice(health_check):
    at = health_check
    row = row_with(at, "Memory at Depot")
    options_in(at, row)
    at.text_input(key=f"own-remark-{row}").set_value("Quoted in May.")
    reply = design_of(decide(at, row)).own_words.replies[row]
    assert (reply.choice, reply.remark) == ("cure", "Quoted in May.")


@pytest.mark.slow
def test_a_replacement_that_was_not_agreed_says_that_it_is_still_ordered():
    text = (ROOT / "tests/support/designs/declined/kept-exchange-request.yaml").read_text("utf-8")
    at = opened("en", parse(text).design, "overview", answers=False)
    row = row_with(at, "Not agreed: ")
    assert "It is still in the design and on the order list." in row_lines(at)[row]
    assert "cannot use Hyper-V Replica" in text_in(at, "recommendation")
    options_in(at, row)
    at.button(key="decision-withdraw").click().run()
    (label,) = options_in(at, row).options
    assert "Withdraw the request" in label
    assert "snapshot" in text_in(at, "row-body")


def small_firm():
    at = opened("en", tab="overview", answers=False)
    roles = ("ad-domain-controller", "file-server", "sql-server", "web-server")
    for name in ("start-steps", *(f"add-role-{role}" for role in roles)):
        at.button(key=name).click().run()
    show_tab(at, "overview")
    return at


@pytest.mark.slow
def test_unconfirmed_targets_are_the_first_row_and_say_what_confirming_changes():
    at = small_firm()
    assert next(iter(row_lines(at).values())).startswith("Recovery targets")
    assert options_in(at, "targets").value is None
    told = text_in(at, "row-body")
    assert "Downtime (RTO) 4 h" in told
    assert "standalone hosts would do" in told
    review(at, "targets", "confirm")
    assert re.search(r"−\d+ %", told.replace("\xa0", " "))[0] in text_in(at, "offer-figures")
    assert row_lines(confirm_if_asked(at))["targets"].split() == ["Recovery", "targets", "Answered"]
    assert not any(
        one.clustered for one in blueprint_of(at.session_state["advice"]).clusters.values()
    )
    at.button(key="undo-button").click().run()
    assert review(at, "targets", "change").session_state["tab"] == "needs"


@pytest.mark.slow
def test_a_planned_change_that_no_decision_tells_is_a_note_and_no_row():
    design = replace(advice_on("planned-installed-memory").design, proposed={})
    at = opened("en", design, "overview", answers=False)
    assert "planned" not in row_lines(at)
    assert "The result depends on" in text_in(at, "decision-notes")
