"""The plan of a design with faults: as a table above the decisions, or else in one line."""

from __future__ import annotations

import streamlit as st

from documents.writing.markdown import table
from knowledge.advice import Advice
from knowledge.briefing.answers.opening import improvements_of
from knowledge.briefing.outcomes.misses import missed_rows_grouped_by_cure
from knowledge.briefing.plan.model import Plan
from knowledge.briefing.plan.planning import plan_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Row
from knowledge.text.plan.results import improvements_sentence, plan_outcome_sentence
from knowledge.text.search.plan import (
    PlanRow,
    improvement_rows,
    plan_rows,
)
from knowledge.text.sentences import join_sentences
from screens.common.knowledge_links import record_link
from screens.results import cure
from screens.results.change_dialog import show_offer_button
from screens.results.decision_offers import offer_for_plan, plan_rows_of
from screens.results.overview.decision_list import OPEN
from screens.streamlit_support.escape_markdown import prose
from screens.streamlit_support.language import current_language, ui_text

APPLY_ALL = "plan-apply"


def show_plan_table(advice: Advice) -> None:
    """Show the result after the plan, the button that applies it, and a row for each cause."""
    plan, language = _searched_plan(advice), current_language()
    if not (plan or improvements_of(advice)):
        return
    outcome = join_sentences(
        [plan_outcome_sentence(advice, language), improvements_sentence(advice, language)], language
    )
    rows = [*plan_rows(advice, language), *improvement_rows(advice, language)]
    with st.container(key="result-plan", border=True, gap="xsmall"):
        with st.container(horizontal=True, vertical_alignment="center"):
            st.markdown(f"**{prose(outcome)}**", width="stretch")
            cure.show_fields_of_assumed_figures(_worst_miss(advice) if plan else ())
            _show_apply_button(advice, plan, ui_text("screens.plan.apply"), APPLY_ALL)
        head = [ui_text(f"plan.column.{key}") for key in ("number", "problem", "change")]
        st.markdown(table(head, map(_cells, rows)))


def show_plan_line(advice: Advice) -> None:
    """Offer the plan beneath the verdict, with the figures that could make a change needless."""
    plan = _searched_plan(advice)
    worst = _worst_miss(advice)
    if not (worst or (plan and plan.steps)):  # what is only unknown has its own question
        return
    with st.container(horizontal=True, vertical_alignment="center"):
        if plan:
            st.markdown(_summary(advice, plan), width="stretch")
        cure.show_fields_of_assumed_figures(worst)
        label = ui_text("screens.decide.ways-out")
        st.button(label, key="ways-out", on_click=st.session_state.__setitem__, args=(OPEN, True))
        if plan and plan.steps:
            is_one = _count_changes(advice, plan) == 1
            label = ui_text("screens.offer.review" if is_one else "screens.plan.apply")
            _show_apply_button(advice, plan, label, "cure-apply")


def _worst_miss(advice: Advice) -> tuple[Row, ...]:
    return next(missed_rows_grouped_by_cure(assessment_of(advice)), ())


def _searched_plan(advice: Advice) -> Plan | None:
    with st.spinner(ui_text("screens.plan.searching")):
        plan = plan_of(advice)
        improvements_of(advice)  # their trials belong under the spinner too
        return plan


def _count_changes(advice: Advice, plan: Plan | None) -> int:
    return len(plan.steps if plan else ()) + len(improvements_of(advice))


def _summary(advice: Advice, plan: Plan) -> str:
    first = f"**{prose(plan_rows_of(advice, plan.steps or plan.decisions)[0].change)}**"
    if plan.steps and (count := _count_changes(advice, plan)) > 1:
        return ui_text("screens.plan.first-of", count=count, first=first)
    return first


def _show_apply_button(advice: Advice, plan: Plan | None, label: str, key: str) -> None:
    if _count_changes(advice, plan):
        steps = plan.steps if plan else ()
        rows = (row for step in steps for row in step.rows)
        kind = cure.button_type((step.best_fix for step in steps), rows)
        show_offer_button(label, key, offer_for_plan(advice, plan), type=kind)


def _cells(row: PlanRow) -> list[str]:
    source = ui_text("screens.decide.source")
    problem = " ".join(
        prose(own.text) + (f" ({record_link(own.record.id, source)})" if own.record else "")
        for own in row.causes
    )
    concession = f"**{prose(row.concession)}** " if row.concession else ""
    mark = f"*{prose(row.mark)}* " if row.mark else ""
    return [str(row.numbered.number), problem, mark + concession + prose(row.work)]
