"""The author's findings are rows like ours, change no result, and are never lost."""

import io
import json
from dataclasses import replace
from functools import cache

import docx
import pptx
import pytest

from documents.handover.build.plan import build_plan_files
from documents.handover.decision_records import decision_record_files
from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from documents.handover.slides.deck import slide_deck_pptx
from documents.summaries.choices import choices_text
from facts.design_file import IncrementalWriter, parse, write
from facts.priority import Priority
from facts.sections.own_findings import words_with_finding, words_without_finding
from facts.sections.own_words import OwnFinding
from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.finding_choices import find_choice
from knowledge.customer_decisions.log.keeping import advice_with_own_words
from knowledge.customer_decisions.log.replies import listed_decisions
from knowledge.customer_decisions.own_findings import new_finding
from knowledge.text.briefing.replies import changed_background_and_replies
from knowledge.text.plan.minutes import design_with_choice
from knowledge.text.plan.renamed_log import log_with_new_names
from tests.support.inputs.edited_workbook import EditedWorkbook
from tests.support.jobs.work import advices_for
from tests.support.outputs.rationale import findings, shown_text

DESIGN = """\
schema: 2
as_of: 2026-12-30
sites:
- {name: Main, host_release: 2025, host_count: 2, host_cores: 16, host_memory: 128}
workloads:
- {name: ERP, site: Main, product: other, processors: 2, memory: 8, disk_gb: 100}
"""
ISSUE, ADVICE = "Both hosts at Main share one UPS.", "Buy a second UPS. Move one host to it."
MARKUP = '=SUM(A1) | **b** <img src=x> [a](http://x.test) `c` {0} $x$ & "q"'
UPS = OwnFinding("ups", ISSUE, ADVICE, Priority.ACT_NOW)


def edited(design, *added, without=""):
    words = words_without_finding(design.own_words, without)
    for finding in added:
        words = words_with_finding(words, finding)
    return parse(write(replace(design, own_words=words))).design


def with_findings(*added):
    return edited(parse(DESIGN).design, *added)


def own_rows(design):
    return [
        row for row in listed_decisions(assess(design).advice) if row.decision.topic == "author"
    ]


def after(design, *choices):
    for choice in choices:
        design = parse(write(choose(design, own_rows(design)[0].id, choice))).design
    return design


@cache
def agreed():
    return after(with_findings(UPS), "agree")


def last_row(design):
    return findings(report(assess(design)))[-1]


def cells_of_build_plan(design):
    document = docx.Document(
        io.BytesIO(build_plan_files(assess(design).advice, "en")["build-plan.docx"])
    )
    return [cell.text for table in document.tables for row in table.rows for cell in row.cells]


@pytest.mark.parametrize(
    ("entries", "code"),
    [
        ("[{issue: a, priority: plan}]", "missing"),
        ("[{id: a, issue: ' ', priority: plan}]", "missing"),
        ("[{id: a, issue: a}]", "missing"),
        ("[{id: a, issue: a, priority: note}]", "word"),
        ("[{id: a b, issue: a, priority: plan}]", "finding-id"),
        ("[{id: a, issue: a, priority: plan, advice: b}]", "unknown-key"),
        ('[{id: a, issue: "a\\0", priority: plan}]', "control-character"),
        (f"[{{id: a, issue: a, recommendation: {'x' * 1001}, priority: plan}}]", "too-long"),
        (
            "[{id: a, issue: a, priority: plan}, {id: a, issue: b, priority: plan}]",
            "duplicate-finding",
        ),
        (
            str([{"id": n, "issue": "a", "priority": "plan"} for n in range(101)]),
            "too-many-entries",
        ),
        ("{a: b}", "sequence"),
    ],
    ids=lambda value: value[:20],
)
def test_a_bad_finding_is_refused_with_its_line(entries, code):
    loaded = parse(f"{DESIGN}findings: {entries}\n")
    assert loaded.design is None
    assert [(problem.code, problem.line) for problem in loaded.problems] == [(code, 7)]


def test_the_file_and_the_draft_keep_every_character():
    added = OwnFinding("1", MARKUP, "no"), OwnFinding("2", "電源が 1 系統しかない。 # 要確認")
    design = with_findings(*added)
    assert design.own_words.findings == added
    assert IncrementalWriter().write(design) == write(design)


@pytest.mark.slow
def test_a_finding_takes_the_next_number_and_changes_no_result():
    plain = assess(parse(DESIGN).design).to_dict()
    ours = plain.pop("customer_decisions")
    for design in (
        with_findings(UPS),
        agreed(),
        after(agreed(), "done"),
        after(agreed(), "accept"),
    ):
        data = assess(design).to_dict()
        *others, own = data.pop("customer_decisions")
        assert (data, others) == (plain, ours)
        assert (own["number"], own["priority"]) == (len(ours) + 1, "act-now")


@pytest.mark.slow
def test_a_finding_is_agreed_done_declined_and_withdrawn():
    design, seen = with_findings(UPS), []
    for choice in ("agree", "done", "not-done", "accept", "withdraw"):
        design = after(design, choice)
        text = report(assess(design))
        seen.append((findings(text)[-1]["Decision"].strip("*"), "action now" in text))
    assert seen == [
        ("Agreed, not yet done", True),
        ("Done", False),
        ("Agreed, not yet done", True),
        ("Declined", True),
        ("Open", True),
    ]
    assert ADVICE in cells_of_build_plan(agreed())
    assert ADVICE not in cells_of_build_plan(after(agreed(), "done"))


@pytest.mark.slow
def test_adding_and_deciding_start_no_search_beside_an_accepted_miss():
    short = parse(DESIGN.replace("memory: 8,", "memory: 200,")).design
    advice = assess(choose(short, listed_decisions(assess(short).advice)[0].id, "accept")).advice

    def add_and_decide():
        state = advice_with_own_words(advice, words_with_finding(advice.design.own_words, UPS))
        for choice in ("agree", "done", "not-done", "accept", "withdraw"):
            design = design_with_choice(
                state, *find_choice(state, listed_decisions(state)[-1].id, choice)
            )
            state = advice_with_own_words(state, design.own_words)
        assert listed_decisions(state)[-1].is_open

    choices_text(advice, "en")
    edits = 7  # the change of mind withdraws first; each edit only reads the design once
    assert advices_for(add_and_decide) <= edits


@pytest.mark.slow
def test_an_edit_or_a_removal_leaves_the_words_that_the_customer_read():
    read = last_row(agreed())
    reworded = edited(agreed(), replace(UPS, recommendation="Buy a generator."))
    row = last_row(reworded)
    assert row | {"Decision": ""} == read | {"Decision": ""}
    assert "does not cover that edit" in row["Decision"]
    assert "“Buy a generator.”" in row["Decision"]
    again = last_row(after(reworded, "withdraw"))
    assert (again["No."], again["Our recommendation"]) == (read["No."], "Buy a generator.")
    removed = edited(agreed(), without="ups")
    row = last_row(removed)
    assert row | {"Decision": ""} == read | {"Decision": ""}
    assert "removed this finding" in row["Decision"]
    assert ADVICE not in cells_of_build_plan(removed)


@pytest.mark.slow
def test_a_new_finding_inherits_nothing_from_a_removed_one():
    design = after(with_findings(replace(UPS, id="1")), "agree", "withdraw")
    (number,) = (row.number for row in own_rows(design))
    design = edited(design, without="1")
    design = edited(design, replace(new_finding(design.own_words), issue="The rack is full."))
    assert [row.number for row in own_rows(design) if row.is_open] == [number + 1]


@pytest.mark.slow
def test_renaming_leaves_the_text_as_it_was_typed():
    log = agreed().own_words.log
    assert log_with_new_names(log, {"Main": "Leeds"}, ["ERP"])[-1] == log[-1]


@pytest.mark.slow
def test_a_signed_version_is_compared_with_the_present_findings():
    signed = approved(assess(agreed()).advice, "1.0", "2026-12-30", "C. Kato")
    assert last_row(signed) == last_row(agreed())
    later = edited(signed, OwnFinding("rack", "The rack is full."), replace(UPS, issue="No UPS."))
    changes = changed_background_and_replies(assess(signed).advice, assess(later).advice, "en")
    assert [(change.was, change.now) for change in changes] == [
        (ISSUE, "No UPS."),
        ("", "The rack is full. Priority: Plan"),
    ]
    assert "The rack is full" in report(assess(later)).partition("What changed since")[2]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "mark"), [("en", "Author's finding"), ("ja", "設計者による指摘")]
)
def test_the_text_stays_text_and_is_marked_in_every_output(language, mark):
    design = after(with_findings(OwnFinding("1", f"A{MARKUP}", f"B{MARKUP}")), "agree")
    result = assess(design)
    records = decision_record_files(result.advice, language)
    (record,) = (text.decode() for name, text in records.items() if "author" in name)
    slides = pptx.Presentation(io.BytesIO(slide_deck_pptx(result.advice, language))).slides
    tables = (shape.table for slide in slides for shape in slide.shapes if shape.has_table)
    markdown = report(result, language), record
    assert not any("<img" in text.replace("\\<", "") for text in markdown)
    for text in (
        *map(shown_text, markdown),
        " ".join(cell.text for table in tables for cell in table.iter_cells()),
        choices_text(result.advice, language),
        json.dumps(result.to_dict(language), ensure_ascii=False).replace('\\"', '"'),
    ):
        assert all(part in text for part in (mark, f"A{MARKUP}", f"B{MARKUP}"))


@pytest.mark.slow
def test_the_questionnaire_carries_the_findings_and_reports_what_it_cannot_read():
    design = with_findings(UPS, OwnFinding("007", MARKUP, "", Priority.IMPROVE))
    content = questionnaire_workbook("ja", design)
    read = read_questionnaire("q.xlsx", content, "en")
    assert (read.design.own_words.findings, read.problems) == (design.own_words.findings, ())
    book = EditedWorkbook(content)
    typed = {"B6": "ups", "C6": "The rack is full.", "E6": "soon", "D7": "Tidy up."}
    for address, text in typed.items():
        book.put("設計者による指摘", address, text)
    read = read_questionnaire("q.xlsx", book.save(), "en")
    assert read.design.own_words.findings[2:] == (OwnFinding("1", "The rack is full."),)
    assert ["Choose from" in line for line in read.problems] == [True, False]


@pytest.mark.slow
def test_the_longest_finding_fits_its_slide():
    advice = assess(with_findings(OwnFinding("1", "電" * 1000, "源" * 1000))).advice
    deck = pptx.Presentation(io.BytesIO(slide_deck_pptx(advice, "ja")))
    tables = [shape for slide in deck.slides for shape in slide.shapes if shape.has_table]
    assert max(shape.top + shape.height for shape in tables) <= deck.slide_height
