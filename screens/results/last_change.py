"""The user's last change and its effects on the design that is built."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

import streamlit as st

from documents.writing.markdown import bullets
from facts.design import Design
from facts.question_bank import Value
from knowledge.advice import Advice
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.grouping import group_by_key
from knowledge.decisions import DECISIONS
from knowledge.estate.blueprint.model import Blueprint
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.comparison.advices import (
    changed_choices_and_unchanged_count,
    changed_purchases_and_unchanged_count,
    changed_unmet_checks,
)
from knowledge.search.comparison.changed_checks import sort_by_worst_new_status
from knowledge.search.comparison.edits import Edit, edits_between
from knowledge.search.comparison.names import Names
from knowledge.text.briefing.what_happens import status_label
from knowledge.text.catalogue import phrase
from knowledge.text.estate.assessment import measure_and_event_text, row_subject_name
from knowledge.text.estate.order import item_with_quantity_text
from knowledge.text.explanation import answer_text, decision_label, option_label
from screens.common.advice_index import Index
from screens.common.summary_text import (
    display_names,
    first_lines_with_overflow_note,
    short_escaped_name_list,
)
from screens.session import state
from screens.session.design_edits import unanswered_required_questions
from screens.streamlit_support.escape_markdown import escaped, in_small_letters
from screens.streamlit_support.language import current_language, ui_text
from screens.streamlit_support.lazy_expander import show_lazy_popover
from screens.streamlit_support.session_cache import cached

MAX_LINES = 12
UNDO_KEY = "applied-undo"


class _Change(NamedTuple):
    """What was changed and what followed, as lines of Markdown."""

    edits: Sequence[str] = ()
    effects: Sequence[str] = ()
    reach: Literal["other", "nothing", "verdict"] = "other"
    """Whether the change has turned the verdict on any requirement, or has had no effect at all."""


def show_last_change_button(index: Index) -> None:
    """Show a button that says how much the last change affected, and that opens its details."""
    change = _last_change(index)
    if change.edits:
        _show_change_details_popover(
            ui_text(f"screens.changes.line.{change.reach}"), "changes", index
        )


def show_offer_applied_notice(index: Index) -> None:
    """Show that an offer was applied, with a button that undoes it and one for its effects."""
    with st.container(key="applied", horizontal=True, vertical_alignment="center", gap="xsmall"):
        st.markdown(ui_text("screens.offer.applied"), width="content")
        label = ui_text("screens.inquiry.take-back")
        st.button(label, key=UNDO_KEY, icon=":material/undo:", type="tertiary", on_click=state.undo)
        _show_change_details_popover(ui_text("screens.versions.details"), "applied-changes", index)


def _show_change_details_popover(label: str, key: str, index: Index) -> None:
    with show_lazy_popover(label, key, type="tertiary") as opened:
        if opened.open:
            change = _last_change(index)
            st.markdown(
                _titled_bullet_list("changed", change.edits)
                + _titled_bullet_list("followed", change.effects)
            )


def _last_change(index: Index) -> _Change:
    before = state.design_and_advice_before_last_change()
    if before is None:
        return _Change()
    return cached(
        "last-change",
        (index, before, current_language()),
        lambda: _describe_change_since(index, *before),
    )


def _describe_change_since(index: Index, design: Design, advice: Advice) -> _Change:
    lines = list(_design_edit_lines(design, index.design))
    if index.subjects_without_recommendation or unanswered_required_questions(design):
        return _Change(lines)
    effects = list(_change_effect_lines(advice, index.advice))
    was, now = (
        status_label(briefing_of(compared).overall_status, current_language())
        for compared in (advice, index.advice)
    )
    verdicts = [ui_text("screens.changes.requirements", was=was, now=now)] if was != now else []
    verdicts += _changed_requirement_lines(advice, index.advice)
    if verdicts:
        return _Change(lines, [*verdicts, *effects], "verdict")
    if effects:
        return _Change(lines, effects)
    return _Change(lines, [ui_text("screens.changes.nothing")], "nothing")


def _titled_bullet_list(title: str, lines: Sequence[str]) -> str:
    shown = bullets(
        map(
            in_small_letters,
            first_lines_with_overflow_note(lines, MAX_LINES, "screens.changes.more"),
        )
    )
    return f"**{ui_text(f'screens.changes.{title}')}**\n\n{shown}\n\n" if lines else ""


def _design_edit_lines(before: Design, after: Design) -> Iterator[str]:
    """Yield a line for each group of equal edits between two designs.

    Edits of the cover texts are left out, because they do not affect the result.
    """
    groups = group_by_key(
        ((edit.kind, edit.question and edit.question.id, edit.was, edit.now), edit)
        for edit in edits_between(before, after)
        if not (edit.question and edit.question.entity == "design" and edit.question.kind == "text")
    )
    workloads = {workload.name for workload in after.workloads if workload.has_generated_name}
    for group in groups.values():
        edit = group[0]
        subjects = [member.name for member in group]
        of_workloads = edit.question and edit.question.entity == "workload"
        generated = of_workloads and all(name in workloads for name in subjects)
        names = (
            display_names(subjects)
            if generated
            else short_escaped_name_list(subjects) or ui_text("screens.whole")
        )
        what = escaped(edit.question.label[current_language()]) if edit.question else ""
        was, now = _edited_value_text(edit, edit.was), _edited_value_text(edit, edit.now)
        yield ui_text(f"screens.changes.{edit.kind}", what=what, names=names, was=was, now=now)


def _edited_value_text(edit: Edit, value: Value | None) -> str:
    if value is None:
        return ui_text("screens.no-answer")
    return escaped(
        answer_text(edit.question, value, current_language()) if edit.question else str(value)
    )


def _changed_requirement_lines(before: Advice, after: Advice) -> Iterator[str]:
    """Yield each status that differs, which an overall status that is bad already would hide."""
    language = current_language()
    changes = changed_unmet_checks(before, after, Names(before.design, after.design))
    alike: dict[tuple[str, ...], list[str]] = {}
    for change in sort_by_worst_new_status(changes):
        row = change.was_and_now_if_present[-1]
        statuses = (
            phrase(f"assessment.status.{end.status}", language) if end else "–"
            for end in (change.was, change.now)
        )
        name = row_subject_name(row, blueprint_of(after if change.now else before), language)
        alike.setdefault((measure_and_event_text(row, language), *statuses), []).append(name)
    for (what, was, now), names in alike.items():
        whom = short_escaped_name_list([*filter(None, names)]) or ui_text("screens.whole")
        yield ui_text("screens.changes.answer", what=escaped(what), names=whom, was=was, now=now)


def _change_effect_lines(before: Advice, after: Advice) -> Iterator[str]:
    """Yield the differences in clusters, built options and the order list."""
    names, language = Names(before.design, after.design), current_language()
    yield from _host_count_change_lines(blueprint_of(before), blueprint_of(after), names)
    yield from _built_option_change_lines(before, after, names)
    for purchase in changed_purchases_and_unchanged_count(before, after, names)[0]:
        was, now = (
            escaped(item_with_quantity_text(item, language)) if item else "–"
            for item in (purchase.was, purchase.now)
        )
        if was != now:
            yield ui_text("screens.changes.order", names=escaped(purchase.name), was=was, now=now)


def _host_count_change_lines(old: Blueprint, new: Blueprint, names: Names) -> Iterator[str]:
    for site in old.sites:
        if (name := names.later_name("site", site)) in new.sites:
            hosts = [
                [cluster.hosts or "?" for cluster in clusters]
                for clusters in (old.clusters_at(site), new.clusters_at(name))
            ]
            more = len(hosts[1]) - len(hosts[0])
            kind = "split" if more > 0 else "merged" if more < 0 else "hosts"
            was, now = (" + ".join(map(str, counts)) for counts in hosts)
            if was != now:
                yield ui_text(f"screens.changes.{kind}", names=escaped(name), was=was, now=now)


def _built_option_change_lines(before: Advice, after: Advice, names: Names) -> Iterator[str]:
    old, new, language = blueprint_of(before), blueprint_of(after), current_language()
    alike: dict[tuple[str, str, str], list[str]] = {}
    for change in changed_choices_and_unchanged_count(before, after, names)[0]:
        if change.was and change.now:
            topic = change.now.topic
            was = old.choice(topic, change.was.name).option or "none"
            now = new.choice(topic, change.name).option or "none"
            if was != now:
                alike.setdefault((topic, was, now), []).append(change.name)
    for (topic, *options), subjects in alike.items():
        was, now = (escaped(option_label(topic, option, language)) for option in options)
        what = escaped(decision_label(topic, language))
        yield ui_text(
            "screens.changes.answer",
            what=what,
            names=display_names(subjects, DECISIONS[topic].subject),
            was=was,
            now=now,
        )
