"""The one place that asks what is there already, and so need not be ordered."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

import streamlit as st

from facts.answers import NOT_ASKED
from facts.question_bank import Question, by_id
from knowledge.estate.assessment.ordering.doubts import licences_in_use
from knowledge.estate.planning.build import blueprint_of
from screens.common.summary_text import name_list
from screens.questionnaire.questionnaire import answers_for
from screens.questionnaire.widgets import key_of
from screens.session import selection, state
from screens.session.design_edits import WHOLE, Place, answers_at, with_answers
from screens.streamlit_support.controlled import choice
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current, ui_text

QUESTIONS = ("standing", "existing.", "software_assurance.")
"""How the ids of its questions begin."""
_COLUMNS = 4
_InUse = Sequence[tuple[str, str]]
"""Each site with a licence under which servers already run."""


def show(site: Place) -> None:
    """Show a yes and a no for each question; pressing the chosen one again takes it back."""
    asked = [
        (place, question)
        for place in (site, WHOLE)
        for question in by_id(place.entity).values()
        if question.id.startswith(QUESTIONS) and answers_for(place)[question.id].status != NOT_ASKED
    ]
    in_use = licences_in_use(blueprint_of(state.advice()))
    for start in range(0, len(asked), _COLUMNS):
        cells = st.columns(_COLUMNS, vertical_alignment="bottom")
        for (place, question), cell in zip(asked[start:], cells, strict=False):
            with cell:
                _show_question(place, question, in_use)


def _show_question(place: Place, question: Question, in_use: _InUse) -> None:
    language, places = current(), _places_sharing_answer(place, question, in_use)
    labels = {word: question.words[word][language] for word in ("yes", "no")}
    given = answers_at(state.design(), place).get(question.id)
    label = escaped(question.label[language])
    if len(places) > 1:
        names = name_list([other.names[0] for other in places])
        label = ui_text("screens.fixed.at-sites", what=label, names=names)
    choice(
        st.segmented_control,
        label,
        labels,
        key_of(place, question, "main"),
        given if given in labels else None,
        partial(_answer, places, question.id),
        help=f"{escaped(question.title[language])}\n\n{escaped(question.help[language])}",
    )


def _places_sharing_answer(place: Place, question: Question, in_use: _InUse) -> Sequence[Place]:
    """One answer on a licence serves the sites at which it is in use, unless they differ."""
    sites = [Place("site", (site,)) for site, key in in_use if f"existing.{key}" == question.id]
    answers = {answers_at(state.design(), site).get(question.id) for site in sites}
    return sites if place in sites and len(answers) == 1 else [place]


def _answer(places: Sequence[Place], question: str, word: str | None) -> None:
    design = state.design()
    for place in places:
        if present := selection.resolve(design, place):
            design = with_answers(design, present, {question: word})
    state.commit(design)
