"""More workloads like one: their names, their limits, one step to undo, where the page goes."""

from __future__ import annotations

from dataclasses import replace

import pytest

from facts.design import Design, Entity
from facts.design_builder import MAX_WORKLOADS
from facts.design_file import parse, write
from facts.scalars import MAX_NAME_LENGTH
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.questionnaire import duplicate_workload
from screens.session.design_edits import Place, next_free_numbered_names, with_copies_of_workload
from screens.streamlit_support.page_script import css_class_of_widget
from tests.support.screens.screen_driver import design_of, example, opened
from tests.support.screens.widget_keys import key_of_place

SQL = Place("workload", ("SQL",))


@pytest.mark.parametrize(
    ("name", "taken", "names"),
    [
        ("SQL-01", (), ["SQL-02", "SQL-03"]),
        ("SQL-01", ("sql-02",), ["SQL-03", "SQL-04"]),
        ("SQL-09", (), ["SQL-10", "SQL-11"]),
        ("SQL-99", (), ["SQL-100", "SQL-101"]),
        ("SQL", (), ["SQL 2", "SQL 3"]),
        ("ワークロード 1", (), ["ワークロード 2", "ワークロード 3"]),
        ("web1.example.com", (), ["web1.example.com 2", "web1.example.com 3"]),
        ("2", (), ["3", "4"]),
    ],
)
def test_names_go_on_counting(name: str, taken: tuple[str, ...], names: list[str]) -> None:
    assert next_free_numbered_names(name, 2, taken) == names


def test_the_longest_name_gives_way_to_its_number() -> None:
    for name in ("x" * MAX_NAME_LENGTH, "x" * (MAX_NAME_LENGTH - 1) + "9", "9" * MAX_NAME_LENGTH):
        (following, *others) = next_free_numbered_names(name, 12, (name,))
        assert len({name, following, *others}) == 13
        assert max(map(len, (following, *others))) <= MAX_NAME_LENGTH


def test_copies_stand_behind_what_they_are_copies_of() -> None:
    design = with_copies_of_workload(example("fci-on-vhd-set-2019"), "SQL", 2)
    assert [workload.name for workload in design.workloads] == ["SQL", "SQL 2", "SQL 3", "PRINT"]
    assert len({tuple(entity.answers.items()) for entity in design.workloads[:3]}) == 1
    assert parse(write(design)).design == design


def test_no_more_copies_are_made_than_a_file_may_hold() -> None:
    few = example("fci-on-vhd-set-2019")
    full = with_copies_of_workload(few, "SQL", 10 * MAX_WORKLOADS)
    assert len(full.workloads) == MAX_WORKLOADS
    assert with_copies_of_workload(full, "SQL", 1) == full
    assert with_copies_of_workload(few, "SQL", 0) == few


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_dozen_is_one_step_and_the_page_goes_to_the_first(language: str) -> None:
    before = example("fci-on-vhd-set-2019")
    at = opened(language, before)
    at.session_state[f"{key_of_place(SQL)}\ncopies"] = True
    at.run()
    (field,) = (field for field in at.text_input if field.key.endswith("how-many"))
    assert field.label == phrase("screens.copies.count", language)
    assert field.value == "12"
    field.set_value("3").run()
    at.button(key=f"{key_of_place(SQL)}\nadd-copies").click().run()
    assert not at.exception
    names = [workload.name for workload in design_of(at).workloads]
    assert names == ["SQL", "SQL 2", "SQL 3", "SQL 4", "PRINT"]
    assert at.text_input(key="workload\nSQL 2\nname").value == "SQL 2"
    assert at.session_state["undo"][-1].design == before


@pytest.mark.slow
def test_another_one_comes_into_sight() -> None:
    at = opened("en", example("fci-on-vhd-set-2019"))
    at.button(key=f"{key_of_place(SQL)}\ncopy").click().run()
    assert at.text_input(key="workload\nSQL 2\nname").value == "SQL 2"


@pytest.mark.slow
def test_nothing_is_offered_that_a_design_has_no_room_for(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(duplicate_workload, "MAX_WORKLOADS", 10)
    site = Entity("Main", {"host_release": "2022", "host_count": 2})
    alike = {"site": "Main", "product": "print-server"}
    workloads = tuple(Entity(f"P{number}", alike) for number in range(9))
    design = Design(sites=(site,), workloads=workloads)
    at = opened("en", design)
    key = "workload\nP0\ncopy"
    assert not at.button(key=key).disabled
    at = opened("en", replace(design, workloads=(*workloads, Entity("P", alike))))
    assert at.button(key=key).disabled


def test_a_key_is_found_by_its_class() -> None:
    assert (
        css_class_of_widget("site\nSite 1\nhost_release\nen")
        == "st-key-site-Site-1-host_release-en"
    )
    assert css_class_of_widget("site\n東京 a\nname") == "st-key-site----a-name"
