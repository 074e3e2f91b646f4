"""The body of a row that is decided or answered: what it said, and the ways to change that."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

import streamlit as st

from facts.sections.own_words import normalize_remark_to_one_line
from knowledge.advice import Advice
from knowledge.customer_decisions.kinds import Work
from knowledge.customer_decisions.listing import needs_review
from knowledge.customer_decisions.log.keeping import (
    advice_with_own_words,
    advice_with_work_marked,
)
from knowledge.customer_decisions.log.progress import answers_given
from knowledge.customer_decisions.log.replies import NumberedDecision, listed_decisions
from knowledge.customer_decisions.minutes.options import ABOUT_ENTRY, DONE, NOT_DONE
from knowledge.fixes.model import CustomerChoice
from knowledge.search.proposals.variants import stated_design
from knowledge.text.plan.customer_decisions import ChoiceText
from knowledge.text.plan.minutes import OptionGone, outcome_of_choice, step_after_withdrawal
from knowledge.text.plan.row_options import row_options
from knowledge.text.plan.row_sentences import sentences
from knowledge.text.plan.row_text import RowText, text_of_row
from knowledge.text.sentences import join_sentences, split_into_sentences, without_full_stop
from screens.common.verdict_badge import badge
from screens.questionnaire.goto_question import jump_to_question
from screens.results.change_dialog import open_offer_dialog
from screens.results.decision_offers import offer_for_choice
from screens.results.overview import moving_on, rows
from screens.results.overview.options import (
    row_prose,
    show_reasons,
    show_remark_entry,
    show_remark_field,
)
from screens.session import state
from screens.session.design_edits import Place
from screens.streamlit_support.escape_markdown import escaped, in_small_letters
from screens.streamlit_support.language import current_language, ui_text

_GONE, _NEW_REMARK = "option-gone", "remark-for-other-option"


def show_closed_row(advice: Advice, row: NumberedDecision) -> None:
    """Show the row as the log has it. This assesses nothing."""
    language = current_language()
    text = text_of_row(advice, row, language)
    if not row.is_made:
        _show_way_to_answer(advice, row)
        return
    show_reasons(text, sentences(*text.issue, *text.notes))
    key = f"option-{row.id}-{language}-made"
    options = {each.choice.id: each for each in text.choices if each.choice.id not in ABOUT_ENTRY}
    selected = st.radio(
        escaped(text.question),
        list(options),
        index=[*options].index(text.current.choice.id),
        format_func={name: _label(text, option) for name, option in options.items()}.__getitem__,
        captions=[row_prose(text, _details(text, option)) for option in options.values()],
        key=key,
        label_visibility="collapsed",
        width="stretch",
    )
    is_other = selected != text.current.choice.id
    if st.session_state.pop(_GONE, None) == row.id:
        st.warning(ui_text("screens.decide.option-gone"))
    with st.container(key="row-buttons", horizontal=True, gap="xsmall"):
        if is_other:  # the remark belongs to the decision that is being withdrawn
            _show_new_remark_field(row)
            is_work = isinstance(row.decision, Work)
            decide = partial(_change_work if is_work else _change, row.id, key)
            rows.show_decide_button(decide, obstacle="", has_review=not is_work)
            return
        show_remark_field(row)
        for choice in (each.choice for each in text.choices if each.choice.id in ABOUT_ENTRY):
            st.button(
                ui_text(f"screens.decide.{choice.id}"),
                key=f"decision-{choice.id}",
                on_click=_record,
                args=(row.id, choice),
            )
    if text.is_authors and row.progress.holds:
        st.markdown(in_small_letters(ui_text("screens.finding.decided")))


def _show_way_to_answer(advice: Advice, row: NumberedDecision) -> None:
    for point in [*answers_given(advice.design, row.entry.asks)][:1]:
        st.button(
            ui_text("screens.decide.change-answer"),
            key="decision-answer",
            on_click=jump_to_question,
            args=(Place(point.entity, point.names), point.question),
        )


def _details(text: RowText, option: ChoiceText) -> str:
    """Return the further steps of an option, and what it leads to."""
    language = text.language
    whole = text.words.instead if option is text.current else ""
    if text.is_advised(option) and text.row.entry.is_finding:
        whole = text.change
    steps = [step for step in split_into_sentences(whole, language)[1:] if step not in option.label]
    return join_sentences(
        dict.fromkeys([*steps, *split_into_sentences(option.effect, language)]), language
    )


def _label(text: RowText, option: ChoiceText) -> str:
    label = row_prose(text, without_full_stop(option.label))
    if text.is_advised(option):
        label += " " + badge(ui_text("screens.decide.recommended"), "primary")
    if option is text.current:
        label += " " + badge(ui_text("screens.decide.chosen"), "gray")
    return f"**{label}**"


def _show_new_remark_field(row: NumberedDecision) -> None:
    remarks: dict[str, str] = st.session_state.setdefault(_NEW_REMARK, {})
    key = moving_on.row_key(row.id)

    def keep(typed: str) -> None:
        remarks[row.id] = normalize_remark_to_one_line(typed)

    show_remark_entry(row.number, f"own-remark-{key}-new", remarks.get(row.id, ""), keep)


def _present_row(row_id: str) -> NumberedDecision | None:
    """A remark may have arrived together with the click."""
    listed = listed_decisions(state.current_advice())
    return next((row for row in listed if row.id == row_id and row.is_made), None)


def _record(row_id: str, choice: CustomerChoice, remark: str = "") -> None:
    """Callback: withdraw a decision, or say whether its work is done. The row stays open."""
    if row := _present_row(row_id):
        advice = state.current_advice()
        outcome = outcome_of_choice(advice, row, choice, remark=remark)
        if isinstance(row.decision, Work) and not isinstance(outcome, Advice):
            outcome = advice_with_own_words(advice, outcome.own_words) or outcome
        if choice.id in (DONE, NOT_DONE) and not isinstance(outcome, Advice):
            outcome = advice_with_work_marked(advice, outcome)
        if isinstance(outcome, Advice):
            state.expect(outcome)
            outcome = stated_design(outcome)
        state.apply_offered_design(outcome)


def _change_work(row_id: str, key: str) -> None:
    """Callback: take the other option of work that changes no setting, which needs no review."""
    remark = st.session_state.get(_NEW_REMARK, {}).pop(row_id, "")
    _record(row_id, CustomerChoice(st.session_state.pop(key)), remark)


def _change(row_id: str, key: str) -> None:
    """Callback: offer another option in place of the one that was chosen."""
    if (row := _present_row(row_id)) is None:
        return
    advice, language = state.current_advice(), current_language()
    try:
        before, (fresh, choice) = step_after_withdrawal(advice, row, st.session_state[key])
    except OptionGone:
        st.session_state[_GONE] = row_id
        return
    options = row_options(text_of_row(before, fresh, language))
    label = next((each.change for each in options if each.choice.id == choice.id), "")
    remarks = st.session_state.get(_NEW_REMARK, {})

    def move_on() -> None:
        remarks.pop(row_id, None)
        st.session_state.pop(key, None)
        moving_on.open_next_row(advice, [row])

    offer = replace(
        offer_for_choice(before, fresh, choice, label, remarks.get(row_id, "")),
        then=move_on,
        needs_review=lambda preview: bool(choice.fix) or needs_review(before, choice, preview),
    )
    open_offer_dialog(offer, rows.DECIDE, state.design())
