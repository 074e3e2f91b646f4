"""The fields of a row that asks for figures. Nothing reaches the design before Save."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import streamlit as st

from facts.design import Design
from facts.design_file import Problem
from facts.hosts.larger import problem_if_larger_hosts_contradict
from facts.hosts.memory import problem_if_vm_memory_exceeds_host
from facts.question_bank import Value
from facts.scalars import ScalarProblem
from knowledge.customer_decisions.listing import answers_to_enter
from knowledge.customer_decisions.log.replies import NumberedDecision
from knowledge.fixes.model import CustomerChoice
from knowledge.search.changes import Point
from knowledge.text.plan.minutes import words_with_rows_logged
from screens.questionnaire.question_labels import question_tooltip
from screens.questionnaire.questionnaire import resolved_answers_at_place
from screens.questionnaire.typed_answers import KINDS, parse_typed_answer, show_answer_field
from screens.questionnaire.widgets import option_label_formatter
from screens.results.overview import moving_on
from screens.session import selection, state
from screens.session.design_edits import Place, with_todays_answers_changed
from screens.streamlit_support import refused_entries
from screens.streamlit_support.entry_field import messages_below, problem_message
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current_language, ui_text

SAVE, _ERROR = "save-figures", "figures-error"
_MAX_FIELDS = 6
"""The row asks for the others once these are saved."""


def show_figures_form(numbered: NumberedDecision, choice: CustomerChoice, *, is_blue: bool) -> None:
    """Show a field for each answer that a choice asks for, and the button that saves them all."""
    points = [point for point in answers_to_enter(choice) if _exists(point)][:_MAX_FIELDS]
    with (
        messages_below(),
        st.container(key="row-fields", horizontal=True, vertical_alignment="bottom"),
    ):
        for point in points:
            _show_field(point)
        st.button(
            ui_text("screens.decide.save"),
            key=SAVE,
            type="primary" if is_blue else "secondary",
            on_click=_save,
            args=(numbered, points),
        )
    if error := st.session_state.pop(_ERROR, ""):
        st.error(error)


def _exists(point: Point) -> bool:
    place = Place(point.entity, point.names)
    return selection.resolve(state.design(), place) == place


def _key(point: Point) -> str:
    place = selection.widget_key(Place(point.entity, point.names))
    return "\n".join(("figure", place, point.question, current_language()))


def _label(point: Point) -> str:
    what = point.question_definition.label[current_language()]
    return ui_text("screens.decide.field", what=what, whom=point.label) if point.label else what


def _show_field(point: Point) -> None:
    question, label, key = point.question_definition, escaped(_label(point)), _key(point)
    tooltip = question_tooltip(current_language(), question.entity, question.id, True)
    if options := _options(point):
        st.selectbox(
            label,
            options,
            index=None,
            format_func=option_label_formatter(question),
            placeholder=ui_text("screens.please-choose"),
            key=key,
            help=tooltip,
        )
    else:
        show_answer_field(question, label, key, None, _wait_for_save, help=tooltip)


def _wait_for_save(entered: Value | None) -> Problem | None:
    return None if entered is None else refused_entries.UNSAVED


def _options(point: Point) -> Sequence[str]:
    question = point.question_definition
    if question.kind not in ("site", "word"):
        return ()
    answers = resolved_answers_at_place(Place(point.entity, point.names), advised=False)
    if question.kind == "word":
        return question.choices({other: answers[other].value for other in question.choices_for})
    home = answers["site"].value if question.words else None
    return [*question.words, *(site.name for site in state.design().sites if site.name != home)]


def _save(numbered: NumberedDecision, points: Sequence[Point]) -> None:
    """Callback: put all entries into the design as one edit, or none if one is refused."""
    entries: dict[Point, Value] = {}
    for point in filter(_exists, points):
        try:
            answer = _entered_answer(point)
        except ScalarProblem:
            return  # its field says why
        if answer is not None:
            entries[point] = answer
    advice, design = state.current_advice(), state.design()
    changed = with_todays_answers_changed(design, entries.items())
    if not entries:
        st.session_state[_ERROR] = ui_text("screens.decide.nothing-entered")
    elif problem := _contradiction(changed, [*entries]):
        st.session_state[_ERROR] = problem_message(escaped(problem.path), problem)
    else:
        for point in points:
            refused_entries.set_entry(_key(point), None)
        words = words_with_rows_logged(advice)
        state.commit_edited_design(replace(changed, own_words=words))
        moving_on.open_row_again_or_next(advice, numbered)


def _entered_answer(point: Point) -> Value | None:
    question, text = point.question_definition, st.session_state.get(_key(point))
    if question.kind not in KINDS:
        return text or None
    return parse_typed_answer(question, text or "")


def _contradiction(design: Design, points: Sequence[Point]) -> Problem | None:
    for point in (point for point in points if point.entity == "site"):
        site = design.site(point.label)
        problem = problem_if_vm_memory_exceeds_host(site)
        if problem := problem or problem_if_larger_hosts_contradict(site):
            return replace(problem, path=point.label)
    return None
