"""After the four steps: the few open questions that change the design most."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from itertools import islice

import streamlit as st

from facts.answers import NOT_ASKED
from facts.design import Design
from facts.question_bank import by_id
from facts.tiers import OBJECTIVES
from knowledge.briefing import gaps
from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import DAILY_CHANGE
from knowledge.search.changes import with_edited_answers
from knowledge.search.methods.questions import NEEDS, SHARED_DISKS
from knowledge.search.proposals.open_points import STORAGE, TWO_PLACES, may_be_new_site
from knowledge.search.what_if.settled_questions import is_answered_by_design
from knowledge.text.catalogue import first_existing_phrase
from screens.common.summary_text import place_title
from screens.questionnaire.progress import PendingQuestion, open_questions_most_useful_first
from screens.questionnaire.questionnaire import resolved_answers_at_place
from screens.session import ownership_edits, selection, state
from screens.session.design_edits import (
    Place,
    place_from_name_in_advice,
    todays_answers_at,
    unanswered_required_questions,
    with_one_answer,
)
from screens.steps import method_questions
from screens.steps.existing import BACKUP, SWITCHES
from screens.steps.fields import show_question_field
from screens.steps.fixed import DISKS, HOSTS, RESERVES
from screens.streamlit_support.escape_markdown import escaped, in_small_letters, prose
from screens.streamlit_support.language import current_language, ui_text

MAX_QUESTIONS = 3
_KEY, _PURCHASE = "follow-up-questions", "purchase"
_ASKED_BEFORE = (
    *OBJECTIVES,
    *HOSTS,
    STORAGE,
    TWO_PLACES,
    "offsite.",
    "role",
    "instances",
    "standing",
    *RESERVES,
    *DISKS,
    *ownership_edits.QUESTIONS,
)
_SAFE_BY_DEFAULT = ("environment",)
"""Production is assumed, and step 1 asks where an edition suggests a test system."""
_ASKED_OF_EXISTING_SITES = (SWITCHES, BACKUP)
_OF_METHODS = (*NEEDS, *SHARED_DISKS)
NEVER_RANKED = _ASKED_BEFORE + _OF_METHODS + _SAFE_BY_DEFAULT
"""The beginnings of the questions that are asked here only if a check or the order needs them."""
_HARDWARE = ("s2d.", "smb3.", "persistent_reservation.", "places.", "host_processors", "adapters")
"""Asked only of existing hosts; for new ones the design specifies it."""


def show_follow_up_questions() -> None:
    """Show the follow-up questions. Answering one does not bring up another."""
    design = state.design()
    with st.container():
        method_questions.show_method_deciding_questions()
    asked_about, questions = st.session_state.get(_KEY, (None, []))
    if asked_about != _design_without_follow_up_answers(design, questions):
        with st.spinner(ui_text("screens.progress.seeking")):
            questions = list(
                islice(
                    _first_per_question_at_existing_places(
                        _candidate_questions_by_priority(design)
                    ),
                    MAX_QUESTIONS,
                )
            )
        st.session_state[_KEY] = (_design_without_follow_up_answers(design, questions), questions)
    if not questions:
        st.markdown(ui_text("screens.settle.nothing"))
    for pending in questions:
        about, answer = st.container(border=True).columns([2, 3], vertical_alignment="center")
        why = prose(why_question_matters(pending.question.id, current_language()))
        heading = place_title(pending.place)
        about.markdown(f"**{heading}**  \n{in_small_letters(why)}")
        with answer:
            title = escaped(pending.question.title[current_language()])
            show_question_field(pending.place, pending.question.id, title)


def why_question_matters(question: str, language: str) -> str:
    """Return what depends on an answer. A question without a reason of its own holds up a check."""
    keys = (f"why.{question}", f"why.{question.partition('.')[0]}", "needed")
    return first_existing_phrase((f"screens.follow-up.{key}" for key in keys), language)


def _design_without_follow_up_answers(design: Design, questions: list[PendingQuestion]) -> Design:
    """Return the design without the answers given in this step, to detect other changes."""
    for pending in questions:
        if selection.resolve(design, pending.place) == pending.place:
            design = with_one_answer(design, pending.place, pending.question, None)
    unanswered = dict.fromkeys(_OF_METHODS)
    workloads = tuple(with_edited_answers(workload, unanswered) for workload in design.workloads)
    return replace(design, workloads=workloads)


def _candidate_questions_by_priority(design: Design) -> Iterator[PendingQuestion]:
    """Yield open questions, the most important first.

    First come those that the result needs, then those that change the order list, then those that
    influence the most decisions.
    """
    yield from (
        PendingQuestion("required", *entry) for entry in unanswered_required_questions(design)
    )
    briefing = briefing_of(state.current_advice())
    for name in gaps.sites_whose_status_depends_on_assumed_change(briefing):
        yield PendingQuestion(_PURCHASE, Place("site", (name,)), by_id("site")[DAILY_CHANGE])
    for key in gaps.answers_missing_for_checks(briefing, MAX_QUESTIONS):
        place = place_from_name_in_advice(state.current_advice().design, key.entity, key.name)
        yield PendingQuestion("unknown", place, by_id(key.entity)[key.question])
    for place, question in _questions_affecting_order_list(design):
        asked = resolved_answers_at_place(place)[question].status != NOT_ASKED
        if asked and question not in todays_answers_at(design, place) and _is_open(place, question):
            yield PendingQuestion(_PURCHASE, place, by_id(place.entity)[question])
    new_sites = {(site.name,) for site in design.sites if may_be_new_site(site)}
    for pending in open_questions_most_useful_first():
        is_new = pending.place.names in new_sites
        skipped = _HARDWARE if is_new else _ASKED_OF_EXISTING_SITES
        question = pending.question.id
        if not question.startswith(skipped + NEVER_RANKED) and _is_open(pending.place, question):
            yield pending


def _is_open(place: Place, question: str) -> bool:
    return not is_answered_by_design(state.current_advice(), place.answer_address(question))


def _questions_affecting_order_list(design: Design) -> Iterator[tuple[Place, str]]:
    """Yield the questions that change the hosts or licences to buy.

    A ranking by the number of affected decisions would overlook them.
    """
    for name in gaps.sites_with_order_or_miss_from_assumed_change(
        briefing_of(state.current_advice())
    ):
        yield Place("site", (name,)), DAILY_CHANGE
    databases = [
        workload for workload in design.workloads if workload.answers.get("product") == "sql-server"
    ]
    yield from ((Place("workload", (database.name,)), "sql_edition") for database in databases)
    sources: dict[str, set[str]] = {}
    for workload in design.workloads:
        clusters = sources.setdefault(str(workload.answers.get("site")), set())
        clusters.update(vm.cluster for vm in workload.machines if vm.cluster)
    for site in filter(may_be_new_site, design.sites):
        if len(sources.get(site.name, ())) > 1:
            yield Place("site", (site.name,)), "clusters.by_source"
    for cluster in assessment_of(state.current_advice()).blueprint.clusters.values():
        if cluster.witness and cluster.witness.kind == "file-share":
            yield Place("site", (cluster.site,)), "witness.azure"


def _first_per_question_at_existing_places(
    candidates: Iterator[PendingQuestion],
) -> Iterator[PendingQuestion]:
    seen = set()
    for candidate in candidates:
        if (
            candidate.question.id not in seen
            and selection.resolve(state.design(), candidate.place) == candidate.place
        ):
            seen.add(candidate.question.id)
            yield candidate
