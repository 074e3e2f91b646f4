"""The one list of what was not checked."""

from __future__ import annotations

from collections.abc import Iterator

from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import bullets, escape
from facts.prices import Kind
from facts.tiers import tier_of
from knowledge.estate.assessment.model import Measure, Unchecked
from knowledge.estate.planning.set_aside import SetAside, set_aside
from knowledge.text.sentences import capitalised
from knowledge.text.set_aside import lines_of

_CAPACITIES = (Kind.ARRAY_CAPACITY, Kind.HOST_CAPACITY)


def section(context: Context) -> Iterator[str]:
    """Checks that lacked figures, answers without effect, and what no design covers."""
    skipped = (own for own in context.assessment.unchecked if not _is_ordered(context, own))
    checks = grouped((own.check, own.subject) for own in skipped)
    lines = [_line(context, check, subjects) for check, subjects in checks.items()]
    ignored = [
        own for own in set_aside(context.advice.design, context.answers) if _is_own(context, own)
    ]
    lines += map(escape, lines_of(ignored, context.language, context.plain_names))
    manual = any(fate.needs_operator for own in context.assessment.failures for fate in own.fates)
    keys = ("times", *["operator"] * manual, "licences", "others")
    yield bullets([*lines, *(context.text(f"limits.{key}") for key in keys)])


def _line(context: Context, check: str, subjects: list[str]) -> str:
    what = capitalised(context.label(f"assessment.unchecked.{check}"))
    if set(subjects) == set(context.sites):
        return context.text("limits.unchecked.everywhere", what=what)
    return context.text("limits.unchecked", what=what, whom=context.whom(subjects))


def _is_ordered(context: Context, skipped: Unchecked) -> bool:
    """Storage that is ordered by the sum of the disks needs no check."""
    return skipped.check == Measure.DISK and any(
        item.site == skipped.subject and item.kind in _CAPACITIES and not item.at_least
        for item in context.assessment.order
    )


def _is_own(context: Context, ignored: SetAside) -> bool:
    """Whether somebody entered it for these machines, and it did not come with their tier."""
    design = context.advice.design
    if ignored.entity != "workload":
        return True
    tiers = (tier_of(design, design.workload(name)) for name in ignored.names)
    return any(not tier or tier.answers.get(ignored.question.id) != ignored.value for tier in tiers)
