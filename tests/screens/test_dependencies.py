"""No edit of the workloads leaves a ``depends_on`` that the design loader refuses."""

import pytest

from facts.dependencies import resolve_dependencies
from facts.design_file import parse, recover_design_from_other_version, write
from screens.session.design_edits import (
    Place,
    problem_with_new_name,
    with_copies_of_workload,
    with_missing_required_answers_filled,
    with_site_or_workload_renamed,
    without_site_or_workload,
)
from screens.workloads.grid_state import new_sheet, sheet_with_grid_edits
from screens.workloads.paste_parser import read_text, workloads_as_csv
from tests.support.designs.one_site import one_site
from tests.support.screens.screen_driver import answer, design_of, key, opened

CHAIN = one_site(DB={}, APP={"depends_on": "db"}, WEB={"depends_on": "APP"}, LOG={})
GRAPH = {"APP": ["DB"], "WEB": ["APP"]}
DB = Place("workload", ("DB",))


def graph(design):
    loaded = parse(write(with_missing_required_answers_filled(design)))
    assert not loaded.problems
    return resolve_dependencies(loaded.design.workloads)[0]


def in_grid(design, edits):
    return sheet_with_grid_edits(new_sheet(design, "en"), edits).reading


@pytest.mark.parametrize("name", ["SQL", "WEB, LOG", '基幹、"DB"'])
def test_a_new_name_is_followed(name):
    assert problem_with_new_name(CHAIN, DB, name) is None
    for design in (
        with_site_or_workload_renamed(CHAIN, DB, name),
        in_grid(CHAIN, {0: {"name": name}}).design,
    ):
        assert graph(design) == {**GRAPH, "APP": [name]}


def test_names_are_swapped_but_not_shared():
    swapped = in_grid(CHAIN, {0: {"name": "WEB"}, 2: {"name": "DB"}})
    assert graph(swapped.design) == {"APP": ["WEB"], "DB": ["APP"]}
    assert problem_with_new_name(CHAIN, DB, "WEB").code == "duplicate-name"


def test_a_name_may_look_like_a_list():
    design = one_site(A={}, B={}, DB={"depends_on": "A, B"})
    assert graph(with_site_or_workload_renamed(design, DB, "A, B")) == {"A, B": ["A", "B"]}


def test_a_name_that_overfills_a_list_is_refused():
    names = ["DB", *(f"{number:097}" for number in range(40))]
    design = one_site(**{name: {} for name in names}, APP={"depends_on": ", ".join(names)})
    reading = in_grid(design, {0: {"name": "x" * 100}})
    assert (reading.design, len(reading.refused)) == (design, 1)
    assert problem_with_new_name(design, DB, "x" * 100).code == "too-long"


def test_removing_and_duplicating():
    emptied = dict.fromkeys(new_sheet(CHAIN, "en").table[0].cells)
    for design in (without_site_or_workload(CHAIN, DB), in_grid(CHAIN, {0: emptied}).design):
        assert graph(design) == {"WEB": ["APP"]}
    assert graph(with_copies_of_workload(CHAIN, "APP", 1)) == {**GRAPH, "APP 2": ["DB"]}


@pytest.mark.parametrize(
    ("lines", "codes", "changes"),
    [
        ("X,Y\nY,DB", [], {"X": ["Y"], "Y": ["DB"]}),
        ("DB,APP\nAPP,LOG", [], {"DB": ["APP"], "APP": ["LOG"]}),
        ("DB,WEB\nLOG,DB", ["dependency-cycle"], {"LOG": ["DB"]}),
        ("DB,DB", ["dependency-cycle"], {}),
        ("X,Y\nY,absent", ["no-such-workload"] * 2, {}),
        ("DB,APP\nAPP,absent", ["dependency-cycle", "no-such-workload"], {}),
    ],
)
def test_pasted_lines_are_taken_or_refused(lines, codes, changes):
    pasted = read_text(f"name,depends_on\n{lines}", CHAIN, "en")
    assert [problem.code for line in pasted.lines for problem in line.problems] == codes
    assert graph(pasted.design) == GRAPH | changes


def test_the_saved_table_is_read_back():
    assert graph(read_text(workloads_as_csv(CHAIN, "ja"), one_site(), "ja").design) == GRAPH


def test_a_draft_with_an_unknown_name_keeps_the_rest():
    text = write(one_site(DB={}, APP={"depends_on": "absent"}, WEB={"depends_on": "DB"}))
    assert graph(recover_design_from_other_version(text).design) == {"WEB": ["DB"]}


@pytest.mark.release
def test_the_sidebar_offers_no_cycle():
    at = opened("en", CHAIN, unfold=True)
    field = key("en", "depends_on", "workload", "DB")
    assert at.multiselect(key=field).options == ["LOG"]
    at.multiselect(key=field).select("LOG").run()
    assert graph(design_of(at)) == {**GRAPH, "DB": ["LOG"]}
    at.button(key="undo-button").click().run()
    assert at.multiselect(key=field).value == []


@pytest.mark.release
def test_bulk_edit_refuses_a_cycle_and_removes_references():
    at = opened("en", CHAIN, "workloads", details=True)
    at.multiselect(key="workload-several-which").set_value(["DB", "LOG"])
    answer(at, "workload-several-question-en", "depends_on")
    at.multiselect(key="workload-several-answer-depends_on-en").select("WEB").run()
    at.button(key="workload-several-set").click().run()
    assert "cycle" in at.warning[0].value
    assert graph(design_of(at)) == {**GRAPH, "LOG": ["WEB"]}
    at.button(key="workload-several-remove").click().run()
    assert graph(design_of(at)) == {"WEB": ["APP"]}


@pytest.mark.release
def test_the_questions_on_guest_groups_are_asked():
    group = {"product": "sql-server", "deployment": "ag", "survive.site": "yes"}
    at = opened("en", one_site(SQL=group), unfold=True)
    answer(at, key("en", "guest_witness", "workload", "SQL"), "cloud")
    answer(at, key("en", "second_copy.instances", "workload", "SQL"), "2")
    answers = design_of(at).workload("SQL").answers
    assert (answers["guest_witness"], answers["second_copy.instances"]) == ("cloud", 2)
