"""Shows required against achieved values, and a selected requirement's rules and cure."""

from __future__ import annotations

import secrets
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

import streamlit as st

from documents.writing.markdown import table
from facts.visible_text import spell_out_invisible_characters
from knowledge.briefing import checks
from knowledge.briefing.briefing import Briefing, briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.estate.assessment.model import Check
from knowledge.guidance import guidance
from knowledge.per_advice import cached_for
from knowledge.text.briefing.what_happens import status_label
from knowledge.text.estate.assessment import (
    COLUMNS,
    TableRow,
    achieved_value_text,
    measure_and_event_text,
    reasoning_step_text,
    required_value_text,
    required_versus_achieved_table,
    status_reason_with_remarks,
    subject_names_of_rows,
)
from knowledge.text.polite import to_polite_japanese
from screens.common.advice_index import Index
from screens.common.reasons import source_links_line
from screens.common.status import status_badge
from screens.common.summary_text import row_reason_markdown, unescaped_display_names
from screens.common.verdict_badge import badge
from screens.results import cure
from screens.session.design_edits import Place
from screens.session.selection import widget_key
from screens.streamlit_support.escape_markdown import (
    escaped,
    in_small_letters,
    prose,
    prose_keeping_code_spans,
)
from screens.streamlit_support.language import current_language, ui_text
from screens.streamlit_support.lazy_expander import show_lazy_expander
from screens.streamlit_support.session_cache import cached

MAX_LINES = 10
"""Rows of the table shown at once; the rest are in an expander."""


def show_requirements_table(index: Index, place: Place, rows: Sequence[Check]) -> None:
    """Show the rows of a subject, the worst first, and let the user select one for details."""
    briefing, language, about = briefing_of(index.advice), current_language(), frozenset(rows)
    lines = cached_for(
        show_requirements_table,
        index.advice,
        language,
        widget_key(place),
        work=lambda: _table_rows_worst_first(briefing, about),
    )
    with st.container(key="requirements", gap="small"):
        with st.container():
            _show_requirement_selector_and_details(
                index, place, _row_groups_worst_first(briefing, about)
            )
        st.markdown(_requirements_markdown_table(lines[:MAX_LINES]))
        if rest := lines[MAX_LINES:]:
            label = ui_text("screens.settle.more", count=len(rest))
            with show_lazy_expander(label, "requirements-more") as expander:
                if expander.open:
                    st.markdown(_requirements_markdown_table(rest))
        st.markdown(in_small_letters(prose(ui_text("assessment.ranges"))))


def _table_rows_worst_first(
    briefing: Briefing, included: frozenset[Check]
) -> list[tuple[DisplayStatus, TableRow]]:
    return [
        (standing, line)
        for standing, rows in checks.rows_ranked_by_status(briefing)
        for line in required_versus_achieved_table(
            [row for row in rows if row in included], briefing.blueprint, current_language()
        )
    ]


def _row_groups_worst_first(
    briefing: Briefing, included: frozenset[Check]
) -> list[tuple[Check, ...]]:
    groups = (
        tuple(row for row in rows if row in included)
        for rows in checks.row_groups_worst_first(briefing)
    )
    return list(filter(None, groups))


def _requirements_markdown_table(lines: Sequence[tuple[DisplayStatus, TableRow]]) -> str:
    head = [ui_text(f"assessment.column.{column}") for column in COLUMNS]
    cells = (
        [
            status_badge(standing) if column == "status" else prose(cell)
            for column, cell in zip(COLUMNS, line.cells, strict=True)
        ]
        for standing, line in lines
    )
    return table(head, cells)


def _show_requirement_selector_and_details(
    index: Index, place: Place, groups: Sequence[Sequence[Check]]
) -> None:
    briefing = briefing_of(index.advice)
    labels = _number_duplicate_labels(
        [_row_group_selector_label(briefing, group) for group in groups]
    )
    # A new widget for each advice: a choice that stayed would search for a cure on every answer.
    token = cached("requirement-token", (index, widget_key(place)), lambda: secrets.token_hex(4))
    chosen = st.selectbox(
        ui_text("screens.requirements.choose"),
        range(len(groups)),
        index=None,
        format_func=labels.__getitem__,
        placeholder=ui_text("screens.please-choose"),
        key=f"requirement-{token}-{current_language()}",
    )
    if chosen is not None:
        with st.container(border=True, key="requirement-detail"):
            st.markdown(_row_explanation_markdown(briefing, _merge_rows(groups[chosen])))
            cure.offer_step_of_plan(index.advice, groups[chosen][0], "cure-apply")
            cure.show_fields_of_assumed_figures(groups[chosen])


def _number_duplicate_labels(labels: Sequence[str]) -> list[str]:
    """Return the labels with equal ones numbered, as Streamlit identifies options by label."""
    counts, seen = Counter(labels), Counter[str]()
    result = []
    for label in labels:
        seen[label] += 1
        result.append(f"{label} ({seen[label]})" if counts[label] > 1 else label)
    return result


def _merge_rows(group: Sequence[Check]) -> Check:
    """Return the first row, with the machines and missing answers of all the rows."""
    machines = tuple(name for row in group for name in row.machines)
    missing = tuple(dict.fromkeys(key for row in group for key in row.missing))
    return replace(group[0], machines=machines, missing=missing)


def _row_group_selector_label(briefing: Briefing, group: Sequence[Check]) -> str:
    first, language = _merge_rows(group), current_language()
    names = subject_names_of_rows(group, briefing.blueprint, language, start=True)
    what = measure_and_event_text(first, language)
    if not first.chain:  # several checks share a measure
        reason = status_reason_with_remarks(
            first, language, naming=unescaped_display_names, blueprint=briefing.blueprint
        )
        what += f" – {to_polite_japanese(reason)}"
    status = status_label(checks.status_of_row(briefing, first), language)
    return spell_out_invisible_characters(f"[{status}] {names}: {what}")


def _row_explanation_markdown(briefing: Briefing, row: Check) -> str:
    language = current_language()
    figures = [required_value_text(row, language)]
    if row.required is not None or row.chain:
        figures.append(achieved_value_text(row, language))
    mark = status_badge(checks.status_of_row(briefing, row))
    parts = [f"{mark} **{escaped(' / '.join(figures))}**"]
    steps = []
    for step in row.chain:
        step_text = prose(reasoning_step_text(step, language))
        steps.append(f"1. {step_text} {_certainty_badge_and_sources(step.record)}")
    parts.append("\n".join(steps))
    if not checks.reason_repeats_a_step(row):
        parts.append(row_reason_markdown(row))
    for name in row.records:
        record_text = prose_keeping_code_spans(guidance()[name].text[language])
        parts.append(f"{record_text} {_certainty_badge_and_sources(name)}")
    return "\n\n".join(filter(None, parts))


def _certainty_badge_and_sources(record: str) -> str:
    """Return a record's certainty badge and its sources. Our own planning figures cite none."""
    certainty = guidance()[record].certainty
    mark = badge(ui_text(f"certainty.{certainty}"), "gray")
    return (
        mark
        if certainty == "judgement"
        else f"{mark} {in_small_letters(source_links_line(record))}"
    )
