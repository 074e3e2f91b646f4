"""A questionnaire that people have edited gives the right answers, or names the cells."""

import random
from dataclasses import replace
from functools import cache

import pytest

from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from facts.design_file import load, parse, write
from facts.sections.machines import Machine
from tests.support.inputs.edited_workbook import RELEASED, EditedWorkbook, Formatted, Formula
from tests.support.screens.screen_driver import opened

pytestmark = pytest.mark.slow


DESIGN = load(RELEASED / "two.yaml").design
ENGINEER = "Engineer - workloads"
both_formats = pytest.mark.parametrize("version", ["released", "current"])
calculated_or_not = pytest.mark.parametrize("calculated", [True, False])


@cache
def content(version, language):
    if version == "released":
        return (RELEASED / f"hearing.{language}.xlsx").read_bytes()
    return questionnaire_workbook(language, DESIGN)


def workbook(version="current", calculated=True):
    book = EditedWorkbook(content(version, "en"))
    for sheet in ("Engineer - sites", ENGINEER):
        names = book.sheets[sheet][3]
        names[5:] = [Formula(name if calculated else "") for name in names[5:]]
    book.put("Choices", "A1", Formula("Main"))
    return book


def read(book):
    result = read_questionnaire("h.xlsx", book.save(), "en")
    assert parse(write(result.design)).design == result.design
    return result.design, "\n".join(result.problems)


def unordered(design):
    by_name = {entity.name: entity for entity in (*design.sites, *design.workloads)}
    return design.answers, design.links, by_name


@both_formats
@pytest.mark.parametrize("written_in", ["en", "ja"])
def test_an_unedited_workbook_loads_whole(version, written_in):
    result = read_questionnaire("h.xlsx", content(version, written_in), "en")
    assert (result.design, result.problems) == (DESIGN, ())


@both_formats
@calculated_or_not
def test_an_inserted_system_takes_nobodys_answers(version, calculated):
    book = workbook(version, calculated)
    book.insert_column("Systems", 5)
    book.put("Systems", "F4", "ADDED")
    book.answer("site", "Main")
    book.answer("product", "Another application")
    design, messages = read(book)
    assert design.workloads[0].answers == {"site": "Main", "product": "other"}
    assert (design.workloads[1:], messages) == (DESIGN.workloads, "")


def test_renumbered_headings_without_names_are_not_trusted():
    book = workbook("released", calculated=False)
    book.insert_column("Systems", 5)
    book.put("Systems", "F4", "ADDED")
    book.sheets["Systems"][2][5:] = [f"System {number}" for number in range(1, 9)]
    design, messages = read(book)
    assert "memory" not in design.workload("ADDED").answers
    assert "unclear which location or system" in messages


@both_formats
def test_formulas_that_point_at_the_old_position_draw_a_message(version):
    book = workbook(version)
    book.sheets[ENGINEER][3][5:7] = [Formula("NEW"), Formula("OLD")]
    design, messages = read(book)
    assert "memory" not in design.workload("OLD").answers
    assert f"“{ENGINEER}”, cell F" in messages
    book.sheets[ENGINEER][3][5:7] = ["OLD", "NEW"]  # as the message asks
    assert read(book) == (DESIGN, "")


@both_formats
@pytest.mark.parametrize("result", ["#REF!", "", "OLD"])
def test_answers_of_a_deleted_system_are_reported(version, result):
    book = workbook(version)
    for row in book.sheets["Systems"]:
        del row[5]
    book.put(ENGINEER, "F4", Formula(result))
    design, messages = read(book)
    assert design.workloads == DESIGN.workloads[1:]
    assert f"“{ENGINEER}”, cell F" in messages


@calculated_or_not
def test_renamed_systems_and_locations_keep_what_refers_to_them(calculated):
    book = workbook(calculated=calculated)
    book.put("Systems", "G4", "ERP")
    book.put("Locations", "F4", "Tokyo")
    expected = parse(write(DESIGN).replace("Main", "Tokyo").replace("NEW\n", "ERP\n")).design
    assert read(book) == (expected, "")


@both_formats
@calculated_or_not
def test_rearranging_changes_nothing(version, calculated):
    for seed in range(5):
        book = workbook(version, calculated)
        book.rearrange(random.Random(seed))
        design, messages = read(book)
        assert (unordered(design), messages) == (unordered(DESIGN), ""), seed


@both_formats
def test_renamed_headings_give_the_same_design_or_a_message(version):
    for seed in range(15):
        chance = random.Random(seed)
        book = workbook(version, calculated=seed % 2)
        headings = chance.choice(list(book.sheets.values())[1:-1])[2]
        headings[chance.randrange(1, len(headings))] = "Renamed"
        book.rearrange(chance)
        design, messages = read(book)
        assert unordered(design) == unordered(DESIGN) or (version == "released" and messages), seed


@both_formats
def test_any_cell_filled_below_the_headings_is_used_or_named(version):
    chance = random.Random(1)
    for _ in range(25):
        book = workbook(version)
        sheet = chance.choice(list(book.sheets)[:-1])
        address = f"{chance.choice('FGHMP')}{chance.randint(5, 25)}"
        book.put(sheet, address, "ask Sato")
        design, messages = read(book)
        assert "ask Sato" in write(design) or address in messages, (sheet, address)


def test_a_cover_sheet_is_named_and_the_rest_is_read():
    book = workbook()
    book.sheets = {"Cover": [["", "Confidential"]], **book.sheets}
    design, messages = read(book)
    assert design == DESIGN
    assert "“Cover”, cell B1" in messages


@both_formats
def test_a_location_needs_only_a_name(version):
    book = workbook(version)
    book.put("Locations", "H4", "West")
    design, messages = read(book)
    assert (design.site("West").answers, messages) == ({"host_release": "unknown"}, "")


@pytest.mark.parametrize(
    ("key", "typed", "expected"),
    [
        ("growth_percent", "20%", 20),
        ("growth_percent", Formatted(0.2, "0%"), 20),
        ("growth_percent", Formatted(1, "0.0%"), 100),
        ("growth_percent", Formatted(20, '0"%"'), 20),
        ("tolerated.outage", "1.5 hours", 5400),
        ("tolerated.outage", "１時間以内", 3600),
        ("tolerated.outage", "1時間30分", 5400),
        ("tolerated.outage", Formatted(0.0625, "h:mm"), 5400),
        ("tolerated.outage", Formatted(2, "[h]:mm"), 172800),
        ("tolerated.outage", "約1時間", 3600),
        ("tolerated.outage", "4 hrs.", 14400),
        ("tolerated.outage", "30m", 1800),
        ("tolerated.loss", "ゼロ", 0),
        ("growth_percent", "0%", 0),
        ("memory", "32ギガ程度", 32),
        ("survive.host", "●", "yes"),
        ("survive.host", "Y", "yes"),
        ("survive.host", "○", "yes"),
        ("survive.host", False, "no"),
        ("memory", "３２ＧＢ", 32),
        ("memory", "8,192 MB", 8),
        ("disk_gb", "1.5TB", 1536),
        ("processors", "4コア", 4),
        ("host_count", "4台", 4),
        ("guest_system", "win2012 r2", "2012R2"),
        ("memory", "未定", "unknown"),
    ],
)
def test_answers_are_read_as_typed(key, typed, expected):
    book = workbook()
    book.answer(key, typed)
    design, messages = read(book)
    assert {**design.sites[0].answers, **design.workloads[0].answers}[key] == expected
    assert messages == ""


@pytest.mark.parametrize(
    ("key", "typed"),
    [
        *(("memory", value) for value in (Formula("#REF!"), Formula(), "4 cores", "1,5", "2.000")),
        *(("tolerated.outage", value) for value in (30, "1:30", "1-2 h", "1時間以上", "1,5 h")),
        ("survive.host", "x"),
    ],
)
def test_a_bad_cell_is_named_and_becomes_unknown(key, typed):
    book = workbook()
    sheet, address = book.answer(key, typed, column=6)
    design, messages = read(book)
    old, new = DESIGN.workloads
    assert design.workloads == (old, replace(new, answers={**new.answers, key: "unknown"}))
    assert f"“{sheet}”, cell {address}:" in messages


@pytest.mark.parametrize(("typed", "kept"), [("NEW、Nobody", "NEW"), ("OLD", None)])
def test_unknown_and_circular_dependencies_are_named(typed, kept):
    book = workbook()
    _, address = book.answer("depends_on", typed)
    design, messages = read(book)
    assert design.workload("OLD").answers.get("depends_on") == kept
    assert f"cell {address}:" in messages


def test_a_merged_answer_counts_for_each_system():
    book = workbook()
    sheet, address = book.answer("tolerated.outage", "5 min")
    book.merged.append((sheet, f"{address}:G{address[1:]}"))
    assert [system.answers["tolerated.outage"] for system in read(book)[0].workloads] == [300, 300]


def test_a_copied_sheet_with_another_answer_is_a_conflict():
    book = workbook()
    book.sheets["Copy"] = [list(row) for row in book.sheets[ENGINEER]]
    _, address = book.answer("memory", 8)
    design, messages = read(book)
    assert design.workload("OLD").answers["memory"] == "unknown"
    assert f"“Copy”, cell {address}" in messages


@both_formats
def test_servers_are_read_cell_by_cell(version):
    book = workbook(version)
    book.put("Servers", "E4", "32GB")
    book.put("Servers", "F4", "large")
    design, messages = read(book)
    assert design.workload("NEW").machines == (Machine("NEW1", 8, 32, None),)
    assert "“Servers”, cell F4:" in messages


def test_a_heading_with_another_unit_is_not_read_as_gigabytes():
    book = workbook()
    book.put("Servers", "E3", "Memory (MB)")
    design, messages = read(book)
    assert design.workload("NEW").machines[0].memory_gb is None
    assert "“Servers”, cell E4:" in messages


def test_a_copied_list_of_servers_is_not_counted_twice():
    book = workbook()
    book.sheets["Copy"] = book.sheets["Servers"]
    design, messages = read(book)
    assert design == DESIGN
    assert "“Copy”, cell B4" in messages


def test_the_page_lists_unused_cells_as_a_warning():
    book = workbook()
    _, address = book.answer("memory", "plenty")
    page = opened("en")
    page.session_state["loaded"] = read_questionnaire("h.xlsx", book.save(), "en")
    page.run()
    assert not page.error
    assert address in page.warning[0].value
