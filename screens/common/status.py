"""The standing of the whole design and of its parts, in words and colours."""

from __future__ import annotations

from knowledge.briefing.briefing import Briefing
from knowledge.briefing.checks import shortages
from knowledge.briefing.standing import Standing
from knowledge.estate.assessment.model import Row
from knowledge.estate.blueprint.model import Blueprint
from knowledge.text.briefing.what_happens import standing_text
from knowledge.text.estate.assessment import (
    achieved_text,
    required_text,
    row_event_text,
    subject_text,
)
from knowledge.text.estate.verdict import verdict_text
from knowledge.text.polite import polite
from knowledge.text.sentences import first_sentence
from screens.common.summary_text import truncated
from screens.common.verdict_badge import badge
from screens.streamlit_support.escape_markdown import escaped, small
from screens.streamlit_support.language import current, ui_text

_COLOURS = {
    Standing.NOT_MET: "red",
    Standing.AT_RISK: "orange",
    Standing.UNKNOWN: "violet",
    Standing.MET_IF: "orange",
    Standing.MET: "green",
    Standing.NOT_REQUIRED: "gray",
}
MAX_SHORTAGES = 2


def standing_badge(standing: Standing) -> str:
    """Return a standing as a coloured badge."""
    return badge(standing_text(standing, current()), _COLOURS[standing])


def verdict(briefing: Briefing) -> str:
    """Return the report's verdict and the worst shortages, as Markdown."""
    text = polite(verdict_text(briefing.assessment, current()))
    headline = first_sentence(text, current())
    parts = [standing_badge(briefing.standing), f"**{escaped(headline)}**"]
    short = (_shortage(row, briefing.blueprint) for row in shortages(briefing))
    rest = [escaped(text.removeprefix(headline))]
    rest += truncated(short, MAX_SHORTAGES, "screens.settle.more")
    return " ".join([*parts, *map(small, filter(None, rest))])


def verdict_line(briefing: Briefing) -> str:
    """Return the standing and the first sentence of the verdict, as Markdown."""
    headline = first_sentence(polite(verdict_text(briefing.assessment, current())), current())
    return f"{standing_badge(briefing.standing)} {escaped(headline)}"


def _shortage(row: Row, blueprint: Blueprint) -> str:
    return ui_text(
        "screens.requirements.shortage",
        subject=escaped(subject_text(row, blueprint, current())),
        event=row_event_text(row, blueprint, current()),
        required=required_text(row, current()),
        achieved=achieved_text(row, current()),
    )
