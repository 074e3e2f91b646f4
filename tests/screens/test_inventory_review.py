"""What an architect says of listed machines, step by step."""

from __future__ import annotations

import tomllib
from dataclasses import replace

import pytest

from facts.design_file import parse
from facts.files.decoding import MAX_INPUT_BYTES
from facts.inventory.reading import read, read_text
from facts.sizing_basis import Basis
from knowledge.text.catalogue import phrase
from screens.inventory import upload
from screens.inventory.intake import Intake
from screens.inventory.review import (
    Review,
    machine_groups_by_product,
    machines_without_product,
    new_review,
    reviewed_design,
    with_product_accepted_or_rejected,
    with_product_assigned,
)
from screens.session.design_edits import Place, without_site_or_workload
from tests.support.inputs.hyper_v_exports import export, imported_text, primary, replica
from tests.support.paths import ROOT
from tests.support.screens.screen_driver import design_of, markdown, opened, plain

LISTED = """\
VM,Powerstate,CPUs,Memory
SQL01,poweredOn,4,8192
SQL02,poweredOff,4,8192
DC01,poweredOn,2,4096
APP01,poweredOn,2,4096
APP02,poweredOn,2,4096
"""
UNKNOWN = "".join(LISTED.splitlines(keepends=True)[::4])


def products(review: Review) -> dict[str, tuple[list[str], bool]]:
    machines = review.inventory.machines
    return {
        group.product: ([machines[place].name for place in group.places], group.ticked)
        for group in machine_groups_by_product(review)
    }


def made(review: Review) -> dict[object, set[str]]:
    groups: dict[object, set[str]] = {}
    for workload in reviewed_design(review, "en").workloads:
        groups.setdefault(workload.answers["product"], set()).update(
            machine.name for machine in workload.machines
        )
    return groups


def test_what_a_name_hints_at_is_proposed() -> None:
    review = new_review(read_text(LISTED))
    assert products(review) == {
        "ad-domain-controller": (["DC01"], True),
        "sql-server": (["SQL01", "SQL02"], True),
    }
    assert machines_without_product(review) == {"APP…": (3, 4)}
    assert made(review) == {
        "ad-domain-controller": {"DC01"},
        "sql-server": {"SQL01", "SQL02"},
        "other": {"APP01", "APP02"},
    }


def test_a_proposal_that_is_wrong_can_be_told_machine_by_machine() -> None:
    review = with_product_accepted_or_rejected(
        new_review(read_text(LISTED)), "sql-server", right=False
    )
    assert products(review)["sql-server"] == (["SQL01", "SQL02"], False)
    assert machines_without_product(review) == {"SQL…": (0, 1), "APP…": (3, 4)}
    assert made(review)["other"] == {"SQL01", "SQL02", "APP01", "APP02"}
    review = with_product_assigned(
        with_product_assigned(review, [0], "sql-server"), [1, 3], "exchange"
    )
    assert products(review) == {
        "ad-domain-controller": (["DC01"], True),
        "sql-server": (["SQL01"], True),
        "exchange": (["SQL02", "APP01"], True),
    }
    assert made(review) == {
        "ad-domain-controller": {"DC01"},
        "sql-server": {"SQL01"},
        "exchange": {"SQL02", "APP01"},
        "other": {"APP02"},
    }


def test_what_was_told_can_be_taken_back() -> None:
    review = with_product_assigned(new_review(read_text(LISTED)), [3, 4], "exchange")
    assert machines_without_product(review) == {}
    review = with_product_accepted_or_rejected(review, "exchange", right=False)
    assert machines_without_product(review) == {"APP…": (3, 4)}
    assert "exchange" not in products(review)


def test_machines_that_are_off_are_left_out_by_one_switch() -> None:
    review = replace(new_review(read_text(LISTED)), with_off=False)
    assert review.powered_off_count == 1
    assert products(review)["sql-server"] == (["SQL01"], True)
    assert made(review)["sql-server"] == {"SQL01"}


@pytest.mark.slow
@pytest.mark.parametrize(("listed", "known"), [(LISTED, True), (UNKNOWN, False)])
def test_the_page_proposes_products_where_some_are_known(listed: str, known: bool) -> None:
    at = opened("en")
    at.session_state["inventory"] = Intake([("", listed.encode())], new_review(read_text(listed)))
    at.run()
    assert not at.exception
    assert (phrase("screens.products.explained", "en") in markdown(at)) == known
    products = [box for box in at.checkbox if box.key != "inventory-health-check"]
    assert [box.value for box in products] == [True, True] * known


def test_the_server_lets_in_what_can_be_read() -> None:
    config = tomllib.loads((ROOT / ".streamlit" / "config.toml").read_text(encoding="utf-8"))
    assert config["server"]["maxUploadSize"] == upload.MAX_MB == MAX_INPUT_BYTES // 10**6


@pytest.mark.slow
def test_a_search_finds_machines_by_purpose_to_correct_or_leave_out() -> None:
    listed = (
        "Name,Purpose,vCPU,Memory (GB)\nSQL01,Payroll DB,4,8\nX1,payroll batch,2,4\nX2,Fax,2,4\n"
    )
    at = opened("en")
    at.session_state["inventory"] = Intake([("", listed.encode())], new_review(read_text(listed)))
    at.run().text_input(key="inventory-search").set_value("PAYROLL").run()
    assert "Search results (2)" in markdown(at)
    at.button(key="inventory-all").click().run().button(key="inventory-leave-out").click().run()
    design = reviewed_design(at.session_state["inventory"].review, "en")
    assert [entry.machine.name for entry in design.left_out] == ["SQL01", "X1"]

    at = opened("en", design, "machines", answers=False)
    at.session_state["machines-left-out"] = True
    at.run().selectbox(key="scope-bring-back").set_value(("chosen", "SQL01"))
    at.session_state["machines-left-out"] = True
    design = at.run().session_state["design"]
    assert [entry.machine.name for entry in design.left_out] == ["X1"]
    assert design.workload("Payroll").answers["product"] == "sql-server"


@pytest.mark.slow
def test_one_click_takes_the_other_sizing() -> None:
    listed = (ROOT / "tests" / "facts" / "inventories" / "idle.csv").read_text(encoding="utf-8")
    at = opened("en", reviewed_design(new_review(read_text(listed)), "en"), "order", answers=False)
    assert "As allocated (this design)" in markdown(at).replace("\\", "")
    at.radio(key="sizing-basis-en").set_value(Basis(load=True)).run()
    assert "sizing.processors" not in at.session_state["design"].answers
    at.button(key="offer-apply").click().run()
    assert "Measured load (this design)" in markdown(at).replace("\\", "")
    assert at.session_state["design"].answers["sizing.processors"] == "measured"


def test_the_machines_of_a_removed_workload_stay_known() -> None:
    design = reviewed_design(new_review(read_text(LISTED)), "en")
    smaller = without_site_or_workload(design, Place("workload", ("APP01 + APP02",)))
    assert [(entry.machine.name, entry.reason) for entry in smaller.left_out] == [
        ("APP01", "chosen"),
        ("APP02", "chosen"),
    ]


ANNOTATED = """\
VM,CPUs,Memory,Boot disk (GB),OS according to the configuration file,Annotation
lab1,2,8192,60,Ubuntu Linux (64-bit),Payroll
lab-db,4,8192,80,Ubuntu Linux (64-bit),Timetable
nmr,2,4096,40,Ubuntu Linux (64-bit),Retired NMR data server
"""


def importing(listed: str):
    at = opened("en")
    at.session_state["inventory"] = Intake([("", listed.encode())], new_review(read_text(listed)))
    return at.run()


def click(at, key: str) -> Review:
    (button,) = (button for button in at.button if button.label == phrase(key, "en"))
    button.click().run()
    assert not at.exception
    return at.session_state["inventory"].review


@pytest.mark.slow
def test_advice_on_the_import_is_taken_with_one_click() -> None:
    at = importing(ANNOTATED)
    assert not click(at, "screens.question.migrate").inventory.machines[2].is_scope_undecided
    machines = click(at, "screens.question.no-data-disks").inventory.machines
    assert [(vm.disk_gb, set(vm.doubts)) for vm in machines[:2]] == [(60, set()), (80, set())]
    machines = click(at, "screens.question.use-notes").inventory.machines
    assert [vm.purpose for vm in machines[:2]] == ["Payroll", "Timetable"]
    assert "Notes are not kept" not in markdown(at)

    review = click(importing(ANNOTATED), "screens.products.leave-out")
    assert [vm.name for vm in review.inventory.excluded] == ["nmr"]


def test_a_column_that_was_read_is_not_called_missing() -> None:
    at = importing(ANNOTATED)
    at.selectbox(key="inventory-table").set_value("").run()
    fields = ("system", "disk", "site")
    assert [at.selectbox(key=f"inventory-column\n\n{field}").placeholder for field in fields] == [
        "read from 5: OS according to the conf",
        "read from 4: Boot disk (GB)",
        "not in the table",
    ]


def test_an_update_is_shown_before_it_changes_the_design() -> None:
    design = reviewed_design(new_review(read_text(UNKNOWN)), "en")
    listed = f"{UNKNOWN}APP02,poweredOn,2,4096\n"
    at = opened("en", design, "knowledge", answers=False)
    review = new_review(read_text(listed))
    at.session_state["inventory"] = Intake([("", listed.encode())], review, updating=True)
    at.run()
    assert "added: 1" in plain(markdown(at))
    assert design_of(at) is design
    at.button(key="inventory-apply").click().run()
    assert not at.exception
    names = [vm.name for workload in design_of(at).workloads for vm in workload.machines]
    assert sorted(names) == ["APP01", "APP02"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "words"), [("en", "No longer replicated"), ("ja", "レプリカの消失")]
)
def test_the_preview_of_an_update_names_a_lost_replica(language: str, words: str) -> None:
    before = export("CL", {"HV01": [primary("SQL01")]}), export("", {"DR01": [replica("SQL01")]})
    files = [
        export("CL", {"HV01": [primary("SQL01") | {"replication_mode": "None"}]}),
        export("", {"DR01": []}),
    ]
    at = opened(language, parse(imported_text(*before)).design, "knowledge", answers=False)
    at.session_state["inventory"] = Intake(files, new_review(read(files)), updating=True)
    at.run()
    assert [*at.table[0].value.iloc[0]][:2] == [words, "SQL01"]
    assert any("SQL01" in warning.value for warning in at.warning)
