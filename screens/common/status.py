"""The status of the whole design, and of workloads after a failure, in words and colours."""

from __future__ import annotations

from collections.abc import Iterator
from math import inf

from knowledge.estate.assessment.evaluate import Assessment
from knowledge.estate.assessment.model import Measure, Status, worst
from knowledge.estate.capacity.failures import (
    BY_HAND,
    CUT_OFF,
    DOWN,
    EVENTS,
    OPEN,
    OWN_COPY,
    Failure,
    Fate,
)
from knowledge.search.trials import MISSED
from knowledge.text.estate.assessment import (
    achieved_text,
    required_text,
    row_event_text,
    subject_text,
)
from knowledge.text.estate.failures import shortage_text
from knowledge.text.estate.verdict import verdict_text
from knowledge.text.polite import polite
from knowledge.text.sentences import first_sentence
from screens.common.verdict_badge import badge
from screens.streamlit_support.escape_markdown import escaped, small
from screens.streamlit_support.language import current, ui_text

COLOURS = {
    Status.NOT_MET: "red",
    Status.AT_RISK: "orange",
    Status.UNKNOWN: "violet",
    Status.MET: "green",
}
MAX_SHORTAGES = 2
_RESOURCES = (Measure.MEMORY, Measure.PROCESSORS, Measure.DISK, Measure.BANDWIDTH)
_FATE_COLOURS = {
    BY_HAND: "orange",
    OWN_COPY: "orange",
    OPEN: "violet",
    CUT_OFF: "red",
    DOWN: "gray",
}


def status_badge(status: Status) -> str:
    """A status as a coloured badge."""
    return badge(ui_text(f"assessment.status.{status}"), COLOURS[status])


def verdict(assessment: Assessment) -> str:
    """The report's first sentence and the worst shortages, as Markdown."""
    text = polite(verdict_text(assessment, current()))
    headline = first_sentence(text, current())
    rest = small(escaped(text.removeprefix(headline))) if text != headline else ""
    lines = [f"{status_badge(assessment.status)} **{escaped(headline)}** {rest}".rstrip()]
    shortages: dict[tuple[str, Measure], str] = {}
    for row in sorted(assessment.rows, key=lambda row: row.status.rank):
        if row.status in MISSED and row.measure in _RESOURCES and row.achieved and not row.workload:
            subject = subject_text(row, assessment.blueprint, current())
            text = ui_text(
                "screens.requirements.shortage",
                subject=escaped(subject),
                event=row_event_text(row, assessment.blueprint, current()),
                required=required_text(row, current()),
                achieved=achieved_text(row, current()),
            )
            shortages.setdefault(
                (subject, row.measure), f"{status_badge(row.status)} {small(text)}"
            )
    lines += list(shortages.values())[:MAX_SHORTAGES]
    if len(shortages) > MAX_SHORTAGES:
        lines[-1] += " " + small(
            ui_text("screens.settle.more", count=len(shortages) - MAX_SHORTAGES)
        )
    return "  \n".join(lines)


def coloured_fates(
    assessment: Assessment, failure: Failure
) -> Iterator[tuple[str, Fate, str, str]]:
    """Each workload with its fate, a colour for it, and a badge if a requirement is missed."""
    statuses: dict[str, list[Status]] = {}
    for row in assessment.rows:
        if row.event is EVENTS.get(failure.id) and row.cluster == failure.cluster:
            statuses.setdefault(row.workload, []).append(row.status)
    # the room of a lost site does not matter to its own workloads
    crowded = failure.id == "host" and worst(statuses.get("", ())) in MISSED
    doubtful = crowded or failure.goes_on == "depends" or bool(shortage_text(failure, current()))
    for fate in failure.fates:
        may_stay_down = fate.outage is not None and fate.outage[1] == inf
        colour = _FATE_COLOURS.get(fate.what, "orange" if doubtful or may_stay_down else "green")
        for name in fate.workloads:
            status = worst(statuses.get(name, ()))
            if status is Status.MET:
                yield name, fate, colour, ""
            else:
                yield name, fate, COLOURS[status], f" {status_badge(status)}"
