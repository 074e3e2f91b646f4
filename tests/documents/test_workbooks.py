"""Workbooks, read by a library that is not the one that writes them."""

from __future__ import annotations

import io
import re
import zipfile

import pytest

from documents.handover.parameters.sheet import parameter_sheet_xlsx
from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.values import to_design_file_spelling
from documents.handover.questionnaire.words import choice_values_by_label
from documents.handover.questionnaire.workbook import questionnaire_workbook
from documents.summaries.imported_inventory import import_inventory_files
from documents.writing.markdown import visible_single_line
from facts.design_file import parse
from facts.question_bank import all_questions
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.designs.odd_names import with_names
from tests.support.example_advice import AS_OF, advised, designed
from tests.support.inputs.hostile_texts import HOSTILE_TEXTS
from tests.support.outputs.workbook_cells import cells_of
from tests.support.random_designs import random_design

FORMULAS = ("=1+1", "+SUM(A1)", "-2", "@now", '=HYPERLINK("http://example.com")')
REFERENCE = "reference-design-2022"


def edited(content: bytes, before: str, after: str) -> bytes:
    """The workbook after somebody has written something else into a cell."""
    target = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(content)) as old, zipfile.ZipFile(target, "w") as new:
        for name in old.namelist():
            text = old.read(name).decode("utf-8")
            if name == "xl/sharedStrings.xml":
                assert f">{before}<" in text
                text = text.replace(f">{before}<", f">{after}<")
            new.writestr(name, text)
    return target.getvalue()


@pytest.mark.slow
def test_a_hearing_sheet_gives_the_design_that_it_was_made_of():
    batches = [HOSTILE_TEXTS[start : start + 9] for start in range(0, len(HOSTILE_TEXTS) - 1, 9)]
    designs = [random_design(seed) for seed in range(25)]
    designs += [with_names(names) for names in (FORMULAS, *batches) if len(names) > 1]
    lost = []
    for turn, design in enumerate(designs):
        language = LANGUAGES[turn % 2]
        found = read_questionnaire("h.xlsx", questionnaire_workbook(language, design), language)
        if found is None or found.design != design or found.problems:
            lost.append((turn, found.problems if found else "no hearing sheet"))
    assert lost == []


def test_words_of_a_question_mean_one_thing_in_all_languages():
    wrong = []
    for question in all_questions():
        both: dict[str, str] = {}
        for language in LANGUAGES:
            for said, key in choice_values_by_label(question, language).items():
                if both.setdefault(said, key) != key:
                    wrong.append((question.id, said))
    assert wrong == []


def test_words_of_earlier_sheets_are_still_read():
    earlier = [
        (question, key, said)
        for question in all_questions()
        for key, texts in question.formerly.items()
        for said in texts
    ]
    assert earlier
    assert [one for one in earlier if to_design_file_spelling(one[0], one[2]) != one[1]] == []


def test_what_is_wrong_in_a_hearing_sheet_is_told_with_its_cell():
    content = questionnaire_workbook("en", designed("two-workgroup-hosts-2022"))
    place = next(
        (sheet, row, column)
        for sheet, rows in cells_of(content).items()
        for row, line in enumerate(rows, 1)
        for column, cell in enumerate(line)
        if cell == "5 min" and sheet != "Choices"
    )
    found = read_questionnaire("h.xlsx", edited(content, "5 min", "5 blinks"), "en")
    assert found is not None
    assert found.design is not None
    sheet, row, column = place
    assert [f"sheet “{sheet}”, cell {chr(65 + column)}{row}:" in one for one in found.problems] == [
        True
    ]


def test_a_name_changed_on_the_sheet_of_systems_is_changed_everywhere():
    content = edited(questionnaire_workbook("en", designed(REFERENCE)), "APP-MES", "APP-NEW")
    found = import_inventory_files([("h.xlsx", content)], "en")
    assert found.design is not None, found.summary
    read = parse(found.design).design
    assert read is not None
    assert [one.name for one in read.workloads if one.name.startswith("APP")] == ["APP-NEW"]


def test_other_workbooks_are_inventories():
    assert (
        read_questionnaire("h.xlsx", parameter_sheet_xlsx(advised(REFERENCE), "en"), "en") is None
    )


@pytest.mark.slow
def test_a_parameter_sheet_says_what_is_decided_and_marks_what_is_not():
    for language in LANGUAGES:
        content = parameter_sheet_xlsx(advised(REFERENCE), language)
        assert content == parameter_sheet_xlsx(advised(REFERENCE), language)
        sheets = cells_of(content)
        settings = sheets[phrase("handover.sheet.settings", language)]
        witness = [row[2] for row in settings if row[1] == phrase("decision.witness", language)]
        assert witness == [phrase("option.witness.disk", language)] * 2
        hosts = sheets[phrase("handover.sheet.hosts", language)][2:]
        missing = phrase("handover.to-fill-in", language)
        assert [row[:3] for row in hosts] == [
            [site, f"{host}-{number:02}", missing]
            for site, host, count in (("Yokohama", "HV", 4), ("Okayama", "DR", 3))
            for number in range(1, count + 1)
        ]
        ports = sheets[phrase("handover.sheet.ports", language)][2:]
        assert len(ports) == 4 * 12 + 3 * 8
        # each network of a host leads to two switches
        leads = {(*row[:2], row[4]): set() for row in ports}
        for row in ports:
            leads[*row[:2], row[4]].add(row[8])
        assert {len(switches) for switches in leads.values()} == {2}


def test_names_are_no_formulas_and_no_links():
    design = with_names(FORMULAS)
    sheets = parameter_sheet_xlsx(advise(design, AS_OF), "ja")
    with zipfile.ZipFile(io.BytesIO(sheets)) as archive:
        parts = {name: archive.read(name).decode("utf-8") for name in archive.namelist()}
    assert not [name for name, text in parts.items() if re.search("<f>|<hyperlink", text)]
    said = {cell for rows in cells_of(sheets).values() for row in rows for cell in row}
    assert {visible_single_line(one) for one in FORMULAS} <= said


@pytest.mark.slow
def test_answers_of_the_hearing_sheet_are_chosen_from_lists():
    content = questionnaire_workbook("en", designed(REFERENCE))
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        sheets = [archive.read(one) for one in archive.namelist() if "worksheets/sheet" in one]
    lists = sum(one.count(b'<dataValidation type="list"') for one in sheets)
    asked = [one for one in all_questions() if one.kind in ("word", "duration")]
    assert lists >= len(asked) / 2
