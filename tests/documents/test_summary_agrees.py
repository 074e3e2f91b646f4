"""What Markdown and Word show of failures and misses holds in the assessment, for every system."""

import io
import re
from copy import deepcopy
from functools import cache

import docx
import pytest
from docx.oxml.ns import qn

from documents.chapters import effects
from documents.chapters.summary import summary
from documents.handover.word import layout, styles
from documents.handover.word.document import WordDocument
from documents.writing.context import Context
from documents.writing.markdown import join_blocks
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.incidents import (
    incidents_outside_main_table,
    only_repeats_host_failure,
    with_shared_rows_told_once,
)
from knowledge.customer_decisions.summary.opening import decisions_of_plan, improvements_of
from knowledge.estate.assessment.model import TIMES
from knowledge.fixes.model import DesignProblem
from knowledge.text.briefing.what_happens import incident_heading, status_label
from knowledge.text.catalogue import phrase
from knowledge.text.estate.assessment import (
    required_value_text,
    subject_names_of_rows,
)
from knowledge.text.estate.machine_sets import name_for_vms_of_workloads
from tests.support.long_proofs import thinned
from tests.support.outputs.failure_table import check_cells, check_table_of_rationale
from tests.support.outputs.rationale import tables
from tests.support.random_systems import random_advice

pytestmark = pytest.mark.slow


DESIGNS = [(0, 6), (1, 20), (2, 16), (3, 1), (4, 4), (5, 7)]
"""The seed and the number of systems, for each arrangement of sites."""
THREE_INCIDENTS = (5, 7)
MISSED = (DisplayStatus.NOT_MET, DisplayStatus.AT_RISK, DisplayStatus.UNKNOWN)


@cache
def blocks(design, language):
    context = Context(random_advice(*design), language)
    return [
        *filter(None, summary.summary_blocks(context)),
        *filter(None, effects.failure_effects_for_engineer(context)),
    ]


@cache
def word(design, language):
    made = WordDocument("", "2026-12-28")
    made.add_blocks(blocks(design, language))
    return docx.Document(io.BytesIO(made.to_docx_bytes()))


def text_in(element):
    return "".join(text.text or "" for text in element.iter(qn("w:t")))


@cache
def rendered(design, language, form):
    """Return the first paragraph and the tables as a reader sees them."""
    if form == "markdown":
        text = join_blocks(blocks(design, language))
        return text.partition("\n")[0], tables(text)
    made, found = word(design, language), []
    for table in made.tables:
        lines = []
        for row in table._tbl.tr_lst:
            first, *others = map(text_in, row.tc_lst)
            lines.append([first or lines[-1][0], *others])
        found.append(lines)
    return made.paragraphs[0].text, found


def table_with(found, key, position, language):
    heading = phrase(key, language)
    return next((table for table in found if heading in table[0][position : position + 1]), [[]])


def marked(texts, language):
    """Return the worst miss that some cells are marked with, or "met"."""
    for standing in MISSED:
        mark = phrase("effects.mark", language, standing=status_label(standing, language))
        if any(text.endswith(mark) for text in texts):
            return standing.value
    return "met"


def target_of(row, language):
    if row.required is None:
        return phrase("failure_table.must-recover", language)
    return required_value_text(row, language)


def check_recoveries(design, found, language):
    briefing = briefing_of(advice := random_advice(*design))
    blueprint, assessment = briefing.blueprint, briefing.assessment

    def status_in(text):
        return marked([text], language)

    _, *lines = table_with(found, "briefing.column.failure", 0, language)
    check_table_of_rationale(Context(advice, language), lines)
    told = {(name, kind.event) for kind in briefing.main_incidents for name in blueprint.workloads}
    _, *lines = table_with(found, "briefing.column.system", 1, language)
    every = incidents_outside_main_table(briefing)
    groups = [group for group in every if not only_repeats_host_failure(briefing, group)]
    rows = [
        (group, names) for group in with_shared_rows_told_once(groups) for _, names in group.rows
    ]
    for line, (group, names) in zip(lines, rows, strict=True):
        workloads = (blueprint.workloads[name] for name in names)
        assert line[1] == name_for_vms_of_workloads(
            blueprint, workloads, language, start=True, brief=True
        )
        for incident in group.incidents:
            assert incident_heading(incident, language).lower() in line[0].lower()
            effects = (
                own
                for own in assessment.effects.effects_of_incident(incident)
                if own.workload in names
            )
            check_cells(line[2:5], list(effects), blueprint, language, status_in)
            told.update((name, incident.event) for name in names)
    timed = (row for row in assessment.rows if row.workload and row.measure in TIMES)
    assert told >= {(row.workload, row.event) for row in timed}


@pytest.mark.parametrize("form", ["markdown", "word"])
@pytest.mark.parametrize("language", ["en", "ja"])
@pytest.mark.parametrize("design", thinned(DESIGNS, 3), ids=str)
class TestAgreement:
    @pytest.mark.release
    def test_every_system_is_in_one_row_that_holds_for_it(self, design, language, form):
        check_recoveries(design, rendered(design, language, form)[1], language)

    def test_summary_has_every_miss_and_the_plan_cures_the_first(self, design, language, form):
        advice = random_advice(*design)
        briefing, (opening, found) = briefing_of(advice), rendered(design, language, form)
        says_met = re.match(
            r"\**(This design meets all|本設計は、[^。]*すべての要件を満たす)", opening
        )
        assert bool(says_met) == (not briefing.misses)
        _, *issues = table_with(found, "findings.column.recommendation", 2, language)
        _, *failures = table_with(found, "briefing.column.failure", 0, language)
        for row in (row for miss in briefing.misses for row in miss.rows):
            if row.measure not in TIMES:
                assert any(f"{row.required:,}" in issue for _, issue, *_ in issues)
                continue
            name = subject_names_of_rows([row], briefing.blueprint, language)
            mark = status_label(DisplayStatus(row.status), language)
            assert any(
                name in systems
                and target_of(row, language) in " ".join(target.split())
                and recovery.lower().startswith(mark)
                for _, systems, target, recovery, *_ in failures
            )
        planned = [own.decision for own in decisions_of_plan(advice)]
        assert len(issues) >= len(planned) + len(improvements_of(advice))
        for miss in briefing.misses[:1]:
            faults = (own for own in planned if isinstance(own, DesignProblem))
            assert any(miss.rows[0] in one.rows for own in faults for one in (own, *own.settles))


@pytest.mark.parametrize("form", ["markdown", "word"])
@pytest.mark.parametrize(
    ("key", "position", "true", "false"),
    [
        ("briefing.column.failure", 0, r"^RTO\s\d+\smin", "RTO 1 s"),
        ("briefing.column.failure", 0, r"^(Automatic.* within )\d+ min", r"\g<1>1 s"),
        ("briefing.column.failure", 0, r"^(Manual.* up to )10 min(.*tions.)$", r"\g<1>1 s"),
        ("briefing.column.failure", 0, r"^Automatic", "At risk: automatic"),
        ("briefing.column.failure", 0, r"^At risk: ", ""),
        ("briefing.column.failure", 0, "^Automatic", "Manual"),
        ("briefing.column.system", 1, r"^\d+ min", "1 s"),
        ("briefing.column.system", 1, r"^0.*", "0 (7 min)"),
        ("briefing.column.system", 1, r"^0.*", r"\g<0> – at risk"),
        ("briefing.column.system", 1, "^automatic", "manual"),
    ],
)
def test_one_falsified_cell_is_noticed(form, key, position, true, false):
    found = deepcopy(rendered(DESIGNS[0], "en", form)[1])
    line, column = next(
        (line, column)
        for line in table_with(found, key, position, "en")
        for column, text in enumerate(line)
        if re.match(true, text) and (position or column < 4)  # not in a later state
    )
    line[column] = re.sub(true, false, line[column])
    with pytest.raises(AssertionError):
        check_recoveries(DESIGNS[0], found, "en")


@pytest.mark.parametrize("language", ["en", "ja"])
def test_three_incidents_fit_the_width_of_a4_without_dividing_a_word(language):
    table = word(THREE_INCIDENTS, language).tables[1]  # after the findings
    widths = [column.width.pt for column in table.columns]
    assert len(widths) == 5
    assert sum(widths) <= 499  # 210 mm less two margins of 17 mm
    size = styles.LOOKS[styles.TABLE_TEXT].size
    for row in table._tbl.tr_lst:
        for cell, width in zip(row.tc_lst, widths, strict=False):
            for text in re.findall(r"[!-~]+", text_in(cell)):
                assert layout.estimate_text_width(text, size) <= width - 10, text
