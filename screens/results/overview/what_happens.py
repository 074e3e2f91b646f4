"""The table of what happens, as HTML. All texts are escaped here."""

from __future__ import annotations

from collections.abc import Iterator
from html import escape
from itertools import groupby

import streamlit as st

from diagrams.table_looks import looks_of
from facts.visible_text import visible
from knowledge.advice import Advice
from knowledge.briefing.briefing import Briefing, briefing_of
from knowledge.briefing.standing import Standing
from knowledge.text.briefing.what_happens import (
    Entry,
    column_texts,
    incident_text,
    notes,
    standing_text,
)
from knowledge.text.briefing.worded_table import SIGNS, WordedRow, legend, worded_rows
from knowledge.text.catalogue import phrase
from knowledge.text.estate.assessment import unchecked_text
from screens.common.summary_text import plain_whom
from screens.streamlit_support.escape_markdown import prose, small
from screens.streamlit_support.language import current


def show(advice: Advice) -> None:
    """Show the table, if the design has a system, and what was not checked."""
    briefing, language = briefing_of(advice), current()
    if briefing.systems:
        html = advice.once(f"what happens {language}", lambda: table_html(briefing, language))
        st.container(key="what-happens").html(html)
    if unchecked := unchecked_text(briefing.assessment, language, plain_whom):
        st.container(key="not-checked").markdown(small(prose(unchecked)))


def table_html(briefing: Briefing, language: str) -> str:
    """Return the table with its heading, its legend and its notes."""
    rows = worded_rows(briefing.table, briefing.blueprint, language)
    title = _text(phrase("briefing.title", language))
    bodies = "".join(
        f"<tbody><tr><th scope='rowgroup' colspan='{len(rows[0].entries)}'>{_text(section)}</th>"
        f"</tr>{''.join(_row(row, language) for row in members)}</tbody>"
        for section, members in groupby(rows, lambda row: row.section)
    )
    signs = "".join(
        f"<span><i class='sign {standing}' aria-hidden='true'>{SIGNS[standing]}</i> {word}</span>"
        for standing, word in legend(rows, language).items()
    )
    remarks = " ".join(notes((cell for row in rows for cell in row.source.cells), language))
    return (
        f"<div class='what-happens'><h2>{title}</h2>"
        f"<div role='region' aria-label='{title}' tabindex='0'>"
        f"<table aria-label='{title}'>{_head(briefing, language)}{bodies}</table></div>"
        f"<p>{signs}<span>{_text(remarks)}</span></p></div>"
    )


def _head(briefing: Briefing, language: str) -> str:
    incidents = briefing.table.incidents
    groups = "<colgroup span='3'></colgroup>" * len(incidents)
    system = _text(phrase("briefing.column.system", language))
    upper = "".join(
        f"<th scope='colgroup' colspan='3'><div>{_text(incident_text(kind, language))}</div></th>"
        for kind in incidents
    )
    lower = "".join(f"<th scope='col'>{_text(text)}</th>" for text in column_texts(language))
    return (
        f"<colgroup></colgroup>{groups}<thead><tr><th scope='col' rowspan='2'>{system}</th>"
        f"{upper}</tr><tr>{lower * len(incidents)}</tr></thead>"
    )


def _row(row: WordedRow, language: str) -> str:
    (ink, _), icon = looks_of(row.source.method, is_replicated=row.source.is_replicated)
    method = _text(phrase(f"screens.row.method.{row.source.method}", language))
    return (
        f"<tr><th scope='row'><div class='{icon}' style='--ink:{ink}'>"
        f"<span><b>{_text(row.name.text)}</b> <small>{method}</small></span>"
        f"{_sign(row.name.standing, language)}</div></th>{''.join(_cells(row, language))}</tr>"
    )


def _cells(row: WordedRow, language: str) -> Iterator[str]:
    for cell, (way, outage, loss) in zip(row.source.cells, row.cells, strict=True):
        state = "stopped" if cell and cell.way.stays_down else ""
        for kind, entry in (("way", way), ("figure", outage), ("figure", loss)):
            yield f"<td class='{kind} {state}'>{_entry(entry, language)}</td>"


def _entry(entry: Entry, language: str) -> str:
    text = f"<span>{_sign(entry.standing, language)}<b>{_text(entry.text)}</b></span>"
    return f"<div class='{entry.standing}'>{text} <small>{_text(entry.limit)}</small></div>"


def _sign(standing: Standing, language: str) -> str:
    if not standing.is_exception:
        return ""
    word = _text(standing_text(standing, language))
    named = f"role='img' aria-label='{word}' title='{word}'"
    return f"<i class='sign {standing}' {named}>{SIGNS[standing]}</i>"


def _text(text: str) -> str:
    return escape(visible(text))
