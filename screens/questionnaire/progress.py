"""The progress of the questionnaire, and which question is worth answering next."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial

import streamlit as st
from streamlit.delta_generator import DeltaGenerator

from facts.answers import GIVEN, Answer, resolve
from facts.design import Design
from facts.question_bank import Question
from knowledge.reasoning.resolved_answers import Answers
from knowledge.search.what_if.open_questions import (
    OpenQuestions,
    UnansweredQuestion,
    are_open_questions_cached,
    find_open_questions,
)
from knowledge.search.what_if.question_ranking import (
    questions_in_previous_order,
    rank_questions_by_usefulness,
)
from screens.questionnaire import not_asked
from screens.questionnaire.goto_question import jump_to_question
from screens.session import open_tab, state
from screens.session.design_edits import (
    Place,
    is_blank_design,
    place_from_name_in_advice,
    unanswered_required_questions,
)
from screens.streamlit_support.escape_markdown import escaped, in_small_letters
from screens.streamlit_support.language import current_language, ui_text

_LAST = "jumped-to"
_OPEN, _RANKED, _STALE = "open-questions", "open-questions-ranked", "open-questions-to-rank"
_BUDGET = 100
"""How many sites and workloads are judged to rank the questions; a few tenths of a second."""
_REQUESTED = "next-question-sought"
_MAX_WORKLOADS = 50
"""With more workloads, the next question is found on demand: it would double a click's time."""


@dataclass(frozen=True)
class PendingQuestion:
    """An unanswered question and its place; ``kind`` is required, unknown or assumed."""

    kind: str
    place: Place
    question: Question


def show_answer_counts(answers: Answers) -> DeltaGenerator:
    """Show the counts of answers, and return the container for the next question."""
    design = state.design()
    absent = len(unanswered_required_questions(design))
    key = "screens.progress.required" if absent else "screens.progress.complete"
    text = f"**{ui_text(key, count=absent)}**"
    # before anything is answered nothing is judged, so that the first page is there at once
    if not is_blank_design(design):
        advice = state.current_advice()
        unknown = max(0, len(advice.open_questions) - absent)
        given, assumed = _count_given_answers(design, answers), len(advice.assumptions)
        rest = ui_text("screens.progress.rest", given=given, assumed=assumed, unknown=unknown)
        text += f"  \n{in_small_letters(rest)}"
    with st.container(gap="xsmall"):
        st.markdown(text)
        return st.container(gap="xsmall")


def request_jump_to_next_question() -> None:
    """Callback: ask the next run to find the next question and jump to it."""
    open_tab.set_answers_sidebar_shown()
    st.session_state[_REQUESTED] = True


def jump_to_next_question_if_requested(where: DeltaGenerator) -> None:
    """Carry out a ``request_jump_to_next_question``. Call this before any question is shown."""
    if st.session_state.pop(_REQUESTED, False):
        with where.spinner(ui_text("screens.progress.seeking")):
            upcoming = _next_question(_find_and_remember_open_questions())
        if upcoming is not None:
            _jump_to_pending_question(upcoming)


def show_next_and_needless_questions(where: DeltaGenerator) -> None:
    """Show the button to the next question, and the questions that need no answer.

    This is slow, so it is called after the rest of the page.
    """
    design = state.design()
    if len(design.workloads) > _MAX_WORKLOADS and not (
        unanswered_required_questions(design) or are_open_questions_cached(state.current_advice())
    ):
        _show_next_question_button(
            where, ui_text("screens.progress.seek"), request_jump_to_next_question
        )
        return
    questions = (
        None if unanswered_required_questions(design) else _find_and_remember_open_questions()
    )
    upcoming = _next_question(questions)
    if upcoming is not None:
        label = ui_text(
            f"screens.progress.next.{upcoming.kind}", question=_question_label_with_place(upcoming)
        )
        _show_next_question_button(where, label, partial(_jump_to_pending_question, upcoming))
    if questions is not None:
        with where:
            not_asked.show_questions_without_effect(questions)


def open_questions_most_useful_first() -> Iterator[PendingQuestion]:
    """Yield the open questions, starting with those whose answers would change the most."""
    st.session_state[_STALE] = True
    for unanswered in _ranked_questions(_find_and_remember_open_questions()):
        if waiting := next_question_to_ask(state.current_advice().design, [unanswered]):
            yield waiting


def _show_next_question_button(
    where: DeltaGenerator, label: str, on_click: Callable[[], None]
) -> None:
    arrow = ":material/arrow_forward:"
    where.button(label, key="next-open", on_click=on_click, icon=arrow, width="stretch")


def _next_question(questions: OpenQuestions | None) -> PendingQuestion | None:
    return next_question_to_ask(
        state.design(), _ranked_questions(questions), st.session_state.get(_LAST)
    )


def _find_and_remember_open_questions() -> OpenQuestions:
    questions = find_open_questions(state.current_advice(), st.session_state.get(_OPEN))
    st.session_state[_OPEN] = questions
    return questions


def _ranked_questions(questions: OpenQuestions | None) -> Sequence[UnansweredQuestion]:
    """Return the open questions, the most useful first.

    Ranking takes many trial runs, so it is redone only after a jump, while the user reads, or when
    the sites change. After an answer the other questions keep their order.
    """
    if questions is None:
        return ()
    sites = frozenset(site.name for site in questions.opened.design.sites)
    ranked_sites, known = st.session_state.get(_RANKED, (None, ()))
    if ranked_sites != sites or st.session_state.pop(_STALE, False):
        known = rank_questions_by_usefulness(questions, _BUDGET)
        st.session_state[_RANKED] = (sites, known)
    return questions_in_previous_order(questions, known)


def _question_label_with_place(waiting: PendingQuestion) -> str:
    title = escaped(waiting.question.label[current_language()])
    if not waiting.place.names:
        return title
    names = " - ".join(escaped(name) for name in waiting.place.names)
    return ui_text("screens.progress.question", title=title, place=names)


def _jump_to_pending_question(waiting: PendingQuestion) -> None:
    """Callback: jump to a question, and remember it as the last one visited."""
    st.session_state[_LAST] = waiting
    st.session_state[_STALE] = True
    jump_to_question(waiting.place, waiting.question.id)


def next_question_to_ask(
    design: Design, worth_asking: Sequence[UnansweredQuestion], last: PendingQuestion | None = None
) -> PendingQuestion | None:
    """Return the next missing required question or, if none is missing, the next worth asking.

    It is the question after ``last``, so that the user can skip one. Return None if no answer would
    change the recommendation.
    """
    required = unanswered_required_questions(design)
    asked = required or [
        (
            place_from_name_in_advice(design, entry.point.entity, entry.point.label),
            entry.point.question_definition,
        )
        for entry in worth_asking
    ]
    if not asked:
        return None
    places = [(place, question.id) for place, question in asked]
    previous = last and (last.place, last.question.id)
    position = (places.index(previous) + 1) % len(asked) if previous in places else 0
    if required:
        return PendingQuestion("required", *asked[position])
    return PendingQuestion(worth_asking[position].status, *asked[position])


def _count_given_answers(design: Design, answers: Answers) -> int:
    """Count the answers given, without the title block and the automatic choice of a site."""
    entities = [
        (design.answers, answers.design),
        *((site.answers, answers.sites[site.name]) for site in design.sites),
        *((workload.answers, answers.workloads[workload.name]) for workload in design.workloads),
        *((link.answers, resolve("link", link.answers)) for link in design.links),
    ]
    total = sum(
        _is_given_and_not_text_or_date(resolved[question])
        for given, resolved in entities
        for question in given
    )
    return total - (len(design.workloads) if len(design.sites) == 1 else 0)


def _is_given_and_not_text_or_date(answer: Answer) -> bool:
    return answer.status == GIVEN and answer.question.kind not in ("text", "date")
