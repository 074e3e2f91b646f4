"""Why: one subject at a time, its winner and rivals, and the rules that decided."""

from dataclasses import replace

import pytest

from documents.explanations.short_why import explain_decisions_briefly
from facts.sections.overrides import Override
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.methods.table import MethodTable
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.session import open_tab
from screens.session.design_edits import WHOLE, Place
from screens.session.tier_edits import with_untiered_workloads_in_middle_tier
from screens.why.ending import NOTES, REQUIREMENTS
from tests.support.designs.one_site import one_site
from tests.support.screens.screen_driver import (
    answer,
    design_of,
    example,
    look_at,
    markdown,
    opened,
    plain,
)

REFERENCE = "reference-design-2022"


def shown(at):
    return plain(markdown(at))


def test_the_most_urgent_system_comes_first_with_the_rule_against_a_restart():
    text = shown(opened("en", example(REFERENCE), answers=False))
    parts = [
        "## If a host fails, SQL-ERP relies on: Availability group",
        "the downtime is 2 to 6 min, and the RTO is 1 min.** You specified this choice.",
        "**RTO 1 min, no data loss**",
        ":green-badge[chosen]",
        ":red-badge[not enough]",
        "### The rules that decided",
        "If the RTO is less than 2 minutes",
        "records/host-cluster-restart-takes-minutes",
    ]
    assert sorted(parts, key=text.index) == parts


@pytest.mark.parametrize(
    ("screen", "place", "decision"),
    [
        ("why", Place("workload", ("MAIL",)), "pair/MAIL"),
        ("why", Place("site", ("Yokohama",)), "platform/Yokohama"),
        ("architecture", Place("site", ("Yokohama",)), ""),
    ],
)
def test_the_verb_names_the_same_rules(screen, place, decision):
    at = opened("en", example(REFERENCE), screen, answers=False)
    look_at(at, place)
    cards = [
        text.value
        for text in at.main.markdown
        if text.value.startswith(":small[") and "records/" in text.value
    ]
    told = explain_decisions_briefly(at.session_state["advice"], "en", decision).partition(
        "The rules that decided:"
    )[2]
    records = [
        line.partition("[")[2].partition("]")[0] for line in told.partition("\n\n")[0].splitlines()
    ]
    assert cards
    for card, record in zip(cards, filter(None, records), strict=True):
        assert f"records/{record}&" in card


def test_a_method_has_the_verdict_that_the_rationale_gives_it():
    at = opened("en", example(REFERENCE), answers=False)
    answer(at, "subject-workload-en", Place("workload", ("MAIL",)))
    assert ":orange-badge[at risk]" in markdown(at)  # a restart of 2 to 7 min, for a limit of 5
    assert "discouraged" not in markdown(at)


def test_only_the_open_table_is_worked_out(monkeypatch):
    tried, judged = set(), MethodTable.row_on_own_merits

    def noting(table, event, method):
        tried.add((table.name, event))
        return judged(table, event, method)

    monkeypatch.setattr(MethodTable, "row_on_own_merits", noting)
    opened("en", one_site(A={"tolerated.outage": 600}, B={"tolerated.outage": 3600}), answers=False)
    assert tried == {("A", "host-loss")}


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_beyond_twelve_subjects_a_list_replaces_the_pills(language):
    at = opened(language, one_site(**{f"W{number:02}": {} for number in range(11)}), answers=False)
    answer(at, f"subject-{language}", Place("workload", ("W07",)))
    assert any(line.startswith("## ") and "W07" in line for line in shown(at).splitlines())
    answer(at, f"subject-{language}", WHOLE)
    assert at.session_state["tab"] == open_tab.ARCHITECTURE
    assert "W07" not in str(at.query_params)


@pytest.mark.slow
def test_edit_leads_to_the_limit_of_the_system():
    at = opened("en", example(REFERENCE), answers=False)
    at.button(key="edit-requirement-host-loss").click().run()
    assert at.session_state["all-answers-open"]
    assert at.session_state["focus-workload"] == Place("workload", ("SQL-ERP",))


@pytest.mark.slow
def test_a_limit_that_nobody_has_confirmed_is_marked():
    design = with_untiered_workloads_in_middle_tier(one_site(), "en")
    (requirement,) = (line for line in shown(opened("en", design)).splitlines() if "**RTO " in line)
    assert "(assumed)" in requirement


@pytest.mark.slow
def test_a_barred_method_is_overridden_from_its_row_and_the_exception_ended_there():
    design = one_site(MAIL={"product": "exchange"})
    at = opened("en", design, answers=False)
    at.button(key="method-open\nMAIL\nhost-loss\nguest-cluster").click().run()
    key = "override\nguest_layer/workload:MAIL\nguest-cluster\nhost-loss"
    at.button(key=key).click().run()
    at.text_input(key="override-reason").set_value("Agreed with the vendor")
    at.text_input(key="override-decided_by").set_value("Sato")
    at.button(key="offer-apply").click().run()
    (override,) = design_of(at).workload("MAIL").overrides
    assert (override.decision, override.option) == ("guest_layer", "guest-cluster")
    assert phrase("deciding_rules.origin.overridden", "en") in shown(at)
    at.button(key=f"{key}\nend").click().run()
    at.button(key="offer-apply").click().run()
    assert not design_of(at).workload("MAIL").overrides


@pytest.mark.slow
def test_an_exception_that_contradicts_the_deployment_is_named_and_can_be_withdrawn():
    design = one_site(DB={"product": "sql-server", "deployment": "standalone"})
    exception = Override("guest_layer", "application", "Agreed", "Sato")
    workloads = tuple(replace(workload, overrides=(exception,)) for workload in design.workloads)
    at = opened("en", replace(design, workloads=workloads), answers=False)
    at.button(key="method-open\nDB\nhost-loss\napplication").click().run()
    assert phrase("screens.override.unapplied", "en") in shown(at)
    at.button(key="override\nguest_layer/workload:DB\napplication\nhost-loss\nend").click().run()
    at.button(key="offer-apply").click().run()
    assert not design_of(at).workload("DB").overrides


@pytest.mark.release
def test_an_exception_for_the_host_cluster_takes_the_partner_away_and_adds_no_server():
    at = opened("en", example(REFERENCE), answers=False)
    look_at(at, Place("workload", ("SQL-ERP",)))
    at.button(key="method-open\nSQL-ERP\nhost-loss\nhost-cluster").click().run()
    at.button(
        key="override\npair/workload:SQL-ERP\nnothing+restart-and-live-migration\nhost-loss"
    ).click().run()
    at.text_input(key="override-reason").set_value("Budget")
    at.text_input(key="override-decided_by").set_value("Sato")
    at.button(key="offer-apply").click().run()
    (override,) = design_of(at).workload("SQL-ERP").overrides
    assert (override.reason, override.decided_by) == ("Budget", "Sato")
    advice = recommended(design_of(at), "2026-11-22")
    blueprint = blueprint_of(advice)
    machines = blueprint.workloads["SQL-ERP"].machines
    assert [blueprint.clusters[vm.cluster].site for vm in machines] == ["Yokohama", "Okayama"]
    assert "override-ground-changed" not in {finding.id for finding in advice.findings}


@pytest.mark.slow
def test_a_subject_ends_with_its_requirements_and_notes_and_no_others():
    at = opened("en", example(REFERENCE), answers=False, parts=[REQUIREMENTS, NOTES])
    warning = "Data can be lost while synchronous commit is interrupted"  # of the database
    look_at(at, Place("workload", ("PRINT",)))
    assert "| PRINT |" in shown(at)
    assert "SQL-ERP" not in shown(at)
    assert not any(warning in part.label for part in at.main.expander)
    look_at(at, Place("workload", ("SQL-ERP",)))
    assert "| SQL-ERP |" in shown(at)
    assert any(warning in part.label for part in at.main.expander)


def test_a_miss_shows_while_its_part_is_closed():
    design = one_site({"host_memory": 64, "host_count": 2}, APP={"memory": 100})
    at = opened("en", design, answers=False)
    assert at.main.markdown[1].value.startswith(":red-badge[not met]")
    labels = [part.label for part in at.main.expander]
    assert ":red-badge[not met] **Required and achieved**" in labels


def test_the_overview_says_what_was_not_checked():
    assert "Not checked" in shown(opened("en", one_site(), "overview", answers=False))


@pytest.mark.slow
def test_the_first_step_is_edited_as_a_table_and_back():
    at = opened("en", example("two-workgroup-hosts-2022"), "machines", answers=False)
    assert not at.dataframe
    at.toggle(key="as-table").set_value(True).run()
    assert at.dataframe
    at.toggle(key="as-table").set_value(False).run()
    assert not at.dataframe
    assert not at.exception


def test_both_protections_are_named_above_the_first_table():
    at = opened("en", example(REFERENCE), answers=False)
    parts = [
        "If a host fails, SQL-ERP relies on",
        "If its site is lost, SQL-ERP relies on",
        "Methods against a host failure",
    ]
    assert sorted(parts, key=shown(at).index) == parts
