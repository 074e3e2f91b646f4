"""The questions of step 4 that only an existing site gets. An empty answer means "not known"."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

import streamlit as st

from facts.answers import BLANKS
from facts.hosts import larger
from facts.question_bank import UNKNOWN, Value, by_id
from knowledge.text.explanation import answer_text
from screens.questionnaire import plans
from screens.questionnaire.question_labels import question_tooltip
from screens.questionnaire.widgets import question_widget_key
from screens.session import selection, state
from screens.session.design_edits import Place, planned_answers_at, todays_answers_at
from screens.session.existing_sites import (
    AZURE_CONNECTION,
    ISCSI_PATHS,
    ISCSI_STORAGE,
    WITNESS,
    is_existing_site,
    with_site_marked,
)
from screens.steps.fields import PLAIN, show_applicable_fields_in_grid, show_field_with_short_label
from screens.streamlit_support.controlled import (
    show_controlled_choice_widget,
    show_controlled_widget,
)
from screens.streamlit_support.language import current_language, ui_text

SWITCHES, BACKUP = "switches", "machine_backup"
_NOT_KNOWN = ""
_BUTTONS = partial(st.radio, horizontal=True)


def show_existing_site_checkbox(site: Place) -> None:
    """Ask whether the site exists, which decides what the other fields mean."""
    show_controlled_widget(
        st.checkbox,
        ui_text("screens.existing.site"),
        f"{selection.widget_key(site)}\nmain\nstanding\nticked",
        is_existing_site(state.design(), site),
        partial(_commit_site_mark, site),
        help=ui_text("screens.existing.site.how"),
    )


def _commit_site_mark(site: Place, is_existing: bool) -> None:
    if present := selection.resolve(state.design(), site):
        marked = with_site_marked(state.design(), present, is_existing=is_existing)
        state.commit_edited_design(marked)


def show_larger_hosts_fields(site: Place) -> None:
    """Ask whether some hosts exceed the smallest, and then for their number and size."""
    is_ticked = not todays_answers_at(state.design(), site).keys().isdisjoint(larger.LARGER_HOSTS)

    def commit(ticked: bool) -> None:
        edits = {larger.COUNT: 1} if ticked else dict.fromkeys(larger.LARGER_HOSTS)
        selection.commit_answer_edits(site, edits)

    show_controlled_widget(
        st.checkbox,
        ui_text("screens.existing.larger"),
        f"{selection.widget_key(site)}\nmain\n{larger.COUNT}\nticked",
        is_ticked,
        commit,
    )
    if is_ticked:
        sizes = (larger.CORES, larger.MEMORY)
        show_applicable_fields_in_grid(site, (*sizes, larger.COUNT), 2, PLAIN)


def show_iscsi_paths_field(site: Place) -> None:
    """Ask for the paths of hosts that use iSCSI, unless it shares another network."""
    answers = todays_answers_at(state.design(), site)
    if answers.get(ISCSI_STORAGE) == "yes" and answers.get("networks.iscsi-host.plan") != "nothing":
        labels = {
            word: ui_text(f"screens.existing.paths.{word}") for word in ("single-nic", "mpio")
        }
        _show_fact(_BUTTONS, site, ISCSI_PATHS, labels)


def show_switches_witness_and_backup_fields(site: Place) -> None:
    """Ask for the switches, the quorum witness and the backup."""
    answers = todays_answers_at(state.design(), site)
    if answers.get("existing.switches") != "no":
        labels = {count: ui_text(f"screens.existing.switches.{count}") for count in (1, 2)}
        _show_fact(_BUTTONS, site, SWITCHES, labels)
    witnesses = _option_labels(WITNESS)
    del witnesses["none"]  # the word for "not specified"; "no witness" is another one
    _show_fact(st.selectbox, site, WITNESS, witnesses)
    if AZURE_CONNECTION in answers:
        show_field_with_short_label(site, AZURE_CONNECTION, PLAIN)
    _show_fact(st.selectbox, site, BACKUP, _option_labels(BACKUP))


def _option_labels(question: str) -> dict[str, str]:
    words = by_id("site")[question].words
    return {word: label[current_language()] for word, label in words.items()}


def _show_fact(
    widget: Callable[..., Any],
    site: Place,
    question_id: str,
    labels: Mapping[Any, str],
) -> None:
    """Show today's answer among ``labels`` and "Not known", which removes the answer."""
    question, language = by_id("site")[question_id], current_language()
    given = todays_answers_at(state.design(), site).get(question_id, UNKNOWN)
    options = {**labels, _NOT_KNOWN: ui_text("screens.existing.not-known")}
    if given not in options and given in (UNKNOWN, question.default, *BLANKS):
        given = _NOT_KNOWN
    elif given not in options:  # a rarer answer from a file or from "All answers"
        options[given] = answer_text(question, given, language)

    def commit(chosen: Value) -> None:
        selection.commit_answer_edits(site, {question_id: chosen or None})

    key = question_widget_key(site, question, PLAIN.scope)
    show_controlled_choice_widget(
        widget,
        ui_text(f"screens.existing.label.{question_id}"),
        options,
        key,
        given,
        commit,
        help=_tooltip(question_id),
    )
    if question_id in planned_answers_at(state.design(), site):
        plans.show_planned_value_note(site, question, key)


def _tooltip(question_id: str) -> str:
    if question_id in (ISCSI_PATHS, WITNESS):  # the bank explains them as choices of a design
        return ui_text(f"screens.existing.how.{question_id}")
    return question_tooltip(current_language(), "site", question_id, True)
