"""Asks once, for all sites, whether the licences of servers that already run are kept."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

import streamlit as st

from facts.question_bank import by_id
from knowledge.estate.assessment.ordering.doubts import LICENCES, licences_in_use
from knowledge.estate.planning.build import blueprint_of
from screens.session import selection, state
from screens.session.design_edits import Place, with_answers
from screens.streamlit_support.controlled import choice
from screens.streamlit_support.language import current

_OPEN = "not-stated"


def show() -> None:
    """Show the question for each product in use, unless the sites have different answers."""
    in_use = licences_in_use(blueprint_of(state.advice()))
    for key in LICENCES:
        question = by_id("site")[f"existing.{key}"]
        sites = [site for site in state.design().sites if (site.name, key) in in_use]
        answers = {site.answers.get(question.id, _OPEN) for site in sites}
        if len(answers) != 1:
            continue
        choice(
            st.radio,
            question.title[current()],
            {word: texts[current()] for word, texts in question.words.items()},
            f"owned-{key}-{current()}",
            answers.pop(),
            partial(_answer, [site.name for site in sites], question.id),
            horizontal=True,
            help=question.help[current()],
        )


def _answer(sites: Sequence[str], question: str, word: str) -> None:
    design = state.design()
    for site in sites:
        if place := selection.resolve(design, Place("site", (site,))):
            design = with_answers(design, place, {question: None if word == _OPEN else word})
    state.commit(design)
