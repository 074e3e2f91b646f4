"""The key ``planned``: what a fact is to become, beside the value that it has today."""

import json
from dataclasses import replace

import jsonschema
import pytest
import yaml

from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from documents.schemas.design_schema import design_schema_json
from facts.design_file import IncrementalWriter, parse, write
from facts.inventory.reading import read_text
from facts.inventory.updating import update_design_from_inventory
from facts.planned.values import answers_of_today, planned_values_by_question
from facts.versions.signed_versions import design_stored_in_signature
from knowledge.search.comparison.edits import edits_between
from knowledge.search.comparison.signing import changes_since_signing, signed
from knowledge.search.proposals.variants import recommended
from knowledge.text.explanation import problem_text
from knowledge.text.search.comparison import difference_tables
from screens.session.branch_edits import with_copies_of_site
from screens.session.design_edits import (
    Place,
    with_answers_at_place,
    with_site_or_workload_renamed,
    without_planned_change,
    without_site_or_workload,
)
from screens.session.draft_format import design_as_draft_text
from tests.support.jobs.cures import AS_OF
from tests.support.released_files import with_version
from tests.support.screens.screen_driver import intact_draft

TEXT = """schema: 1
sites:
- name: A
  host_release: 2025
  standing: yes
  host_memory: 200
  planned:
    host_memory: 256
    resiliency_period: 10-seconds
- name: B
  role: dr
  host_release: 2025
- name: C
  role: dr
  host_release: 2025
links:
- between: [A, B]
  replica_mbps: 50
  planned:
    replica_mbps: 120
workloads:
- name: DB
  site: A
  product: sql-server
  sql_edition: standard
  second_copy: {site: C}
  planned:
    sql_edition: enterprise
    second_copy: {site: B}
"""
DESIGN = parse(TEXT).design
LINE = Place("link", ("A", "B"))


def line_of(design, *ends):
    link = design.link(*(ends or LINE.names))
    return answers_of_today(link).get("replica_mbps"), planned_values_by_question(link).get(
        "replica_mbps"
    )


def test_the_planned_value_is_judged_and_todays_is_written_back():
    assert DESIGN.link("A", "B").answers["replica_mbps"] == 120
    assert line_of(DESIGN) == (50, 120)
    assert write(DESIGN) == IncrementalWriter().write(DESIGN) == with_version(TEXT)


def test_the_schema_takes_planned_facts_and_no_planned_requirement():
    validator = jsonschema.Draft202012Validator(json.loads(design_schema_json()))
    assert validator.is_valid(yaml.load(TEXT, yaml.BaseLoader))
    relaxed = TEXT.replace("sql_edition: enterprise", "disaster: {loss: 1 h}")
    assert not validator.is_valid(yaml.load(relaxed, yaml.BaseLoader))


@pytest.mark.parametrize(
    ("old", "new", "code"),
    [
        ("sql_edition: enterprise", "disaster: {loss: 1 h}", "cannot-be-planned"),
        ("sql_edition: enterprise", "product: exchange", "cannot-be-planned"),
        ("host_memory: 256", "existing: {servers: no}", "cannot-be-planned"),
        ("replica_mbps: 120", "replica_mbps: unknown", "planned-without-value"),
        ("replica_mbps: 120", "replica_mbps: not-stated", "planned-without-value"),
        ("replica_mbps: 120", "mbps: 120", "unknown-key"),
        ("{site: B}", "{site: A}", "copy-at-own-site"),
        ("{site: B}", "{site: D}", "no-such-site"),
    ],
)
def test_what_cannot_be_planned_is_refused_with_its_cause(old, new, code):
    (problem,) = parse(TEXT.replace(old, new)).problems
    assert problem.code == code
    assert problem_text(problem, "en") != problem_text(problem, "ja")


def test_a_plan_that_holds_today_is_no_plan():
    assert line_of(parse(TEXT.replace("replica_mbps: 50", "replica_mbps: 120")).design) == (
        120,
        None,
    )


def test_the_draft_keeps_both_values():
    assert intact_draft(design_as_draft_text(DESIGN)) == DESIGN


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_questionnaire_keeps_both_values(language):
    result = read_questionnaire("h.xlsx", questionnaire_workbook(language, DESIGN), language)
    assert not result.problems
    assert result.design == DESIGN


def test_renaming_a_site_keeps_the_plans_that_name_it():
    design = with_site_or_workload_renamed(
        with_site_or_workload_renamed(DESIGN, Place("site", ("B",)), "Far"),
        Place("site", ("C",)),
        "Old",
    )
    assert write(design) == with_version(TEXT).replace(": B", ": Far").replace(
        "A, B", "A, Far"
    ).replace(": C", ": Old")


@pytest.mark.parametrize(("site", "left"), [("B", ("C", None)), ("C", (None, "B"))])
def test_removing_a_site_removes_only_the_value_that_names_it(site, left):
    database = parse(
        write(without_site_or_workload(DESIGN, Place("site", (site,))))
    ).design.workload("DB")
    values = answers_of_today(database), planned_values_by_question(database)
    assert tuple(own.get("second_copy.site") for own in values) == left


def test_a_copied_site_has_the_plans_of_its_line():
    assert line_of(with_copies_of_site(DESIGN, "B", 1), "A", "B 2") == (50, 120)


@pytest.mark.parametrize(
    ("typed", "expected"),
    [(60, (60, 120)), (120, (120, None)), (200, (200, 120)), (None, (None, None))],
)
def test_typing_edits_todays_value_and_a_plan_without_a_reply_stays_until_it_is_equal(
    typed, expected
):
    assert line_of(with_answers_at_place(DESIGN, LINE, {"replica_mbps": typed})) == expected


def test_an_edit_of_another_answer_keeps_every_plan():
    edited = with_answers_at_place(DESIGN, LINE, {"round_trip": "more"})
    assert write(edited) == with_version(TEXT).replace(
        "  replica_mbps: 50", "  round_trip: more\n  replica_mbps: 50"
    )


def test_dropping_a_plan_brings_back_todays_value():
    dropped = without_planned_change(DESIGN, LINE, "replica_mbps")
    assert line_of(dropped) == (50, None)
    assert [(edit.kind, edit.was, edit.now) for edit in edits_between(DESIGN, dropped)] == [
        ("planned", 120, None)
    ]


@pytest.mark.slow
def test_a_signature_holds_the_plans_and_a_finished_one_is_a_difference():
    design = signed(recommended(DESIGN, AS_OF), "1.0", AS_OF)
    assert line_of(design_stored_in_signature(design.signed[0])) == (50, 120)
    assert not changes_since_signing(recommended(design, AS_OF), AS_OF)
    done = with_answers_at_place(design, Place("site", ("A",)), {"resiliency_period": "10-seconds"})
    since = changes_since_signing(recommended(done, AS_OF), AS_OF)
    assert [table.title for table in difference_tables(since.answers, ("was", "now"), "en")] == [
        "Planned changes"
    ]


LISTED = """schema: 1
sites:
- {name: A, host_release: 2025}
workloads:
- name: App
  site: A
  product: other
  guest_system: 2016
  planned: {guest_system: 2022}
  machines: |
    name,processors,memory_gb,disk_gb,guest_system
    app01,2,8,100,2016
"""


@pytest.mark.parametrize(("found", "plans"), [("2016", {"guest_system": "2022"}), ("2022", {})])
def test_an_update_of_the_inventory_keeps_a_plan_until_it_is_carried_out(found, plans):
    inventory = read_text(
        f"Name,CPUs,Memory (GB),Disk (GB),OS\napp01,2,16,100,Windows Server {found}\n"
    )
    updated = update_design_from_inventory(parse(LISTED).design, inventory, "en").design
    workload = parse(write(replace(updated, proposed={}))).design.workload("App")
    assert workload.machines[0].memory_gb == 16
    assert (answers_of_today(workload)["guest_system"], planned_values_by_question(workload)) == (
        found,
        plans,
    )
