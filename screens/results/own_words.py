"""The fields for the architect's own words: the background and the reasons for methods."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

import streamlit as st

from facts.design import Design
from facts.scalars import ScalarProblem
from facts.sections.own_words import (
    CustomerInput,
    Reply,
    normalize_background_text,
    normalize_remark_to_one_line,
    shorten_to_reply_subject,
)
from knowledge.advice import Advice
from knowledge.customer_decisions.log.keeping import advice_with_own_words
from knowledge.customer_decisions.log.method_reasons import (
    MethodChoice,
    explicit_method_choices,
)
from knowledge.customer_decisions.log.replies import unmatched_replies
from knowledge.estate.planning.build import blueprint_of
from knowledge.text.briefing.replies import method_choice_text, reply_subject, reply_text
from screens.session import state
from screens.session.design_edits import Place
from screens.session.selection import widget_key
from screens.streamlit_support.entry_field import show_entry_field
from screens.streamlit_support.escape_markdown import escaped, in_small_letters
from screens.streamlit_support.language import current_language, ui_text
from screens.streamlit_support.lazy_expander import show_lazy_expander

_BACKGROUND_HEIGHT = 110


def show_own_words_fields(advice: Advice) -> None:
    """Show the fields in an expander, below a warning if some answers no longer apply."""
    if earlier := unmatched_replies(advice):
        st.warning(ui_text("screens.words.earlier", count=len(earlier)), icon=":material/history:")
    st.markdown(in_small_letters(ui_text("screens.words.explained")))
    with show_lazy_expander(ui_text("screens.words.title"), "own-words") as box:
        if not box.open:
            return
        _show_background_field()
        for method in explicit_method_choices(advice):
            _show_method_reason_field(advice, method)
        _show_unmatched_replies(advice)


def design_with_method_reason(design: Design, advice: Advice, method: MethodChoice) -> Design:
    """Return the design with the reason for a method that the advice has chosen."""
    subject = shorten_to_reply_subject(
        method_choice_text(method, blueprint_of(advice), current_language())
    )
    words = design.own_words
    for method_id in method.reply_ids:
        words = words.with_reply(method_id, Reply(remark=method.reason, subject=subject))
    return replace(design, own_words=words)


def why_text_not_saved(problem: ScalarProblem) -> str:
    """Return why a typed text is not saved."""
    return ui_text(f"screens.entry.problem.{problem.code}", expected=problem.expected)


def _show_background_field() -> None:
    show_entry_field(
        widget=partial(st.text_area, height=_BACKGROUND_HEIGHT),
        label=ui_text("screens.words.background"),
        key="own-background",
        stored=state.design().own_words.background,
        save=lambda text: save_own_words(
            replace(state.design().own_words, background=normalize_background_text(text))
        ),
    )


def _show_method_reason_field(advice: Advice, method: MethodChoice) -> None:
    def save(typed: str) -> None:
        with_text = replace(method, reason=normalize_remark_to_one_line(typed))
        save_own_words(design_with_method_reason(state.design(), advice, with_text).own_words)

    what = escaped(method_choice_text(method, blueprint_of(advice), current_language()))
    owner = widget_key(Place("workload", method.workloads[:1]))
    show_entry_field(
        label=ui_text("screens.words.reason-for", choice=what),
        key=f"own-reason-{owner}\n{method.event}\n{method.method}",
        stored=method.reason,
        save=save,
    )


def _show_unmatched_replies(advice: Advice) -> None:
    alike: dict[Reply, list[str]] = {}
    for decision_id, reply in unmatched_replies(advice).items():
        subject = reply_subject(decision_id, reply, current_language())
        alike.setdefault(replace(reply, subject=subject), []).append(decision_id)
    if alike:
        st.markdown(f"**{ui_text('own_words.earlier')}**")
    for reply, ids in alike.items():
        text, button = st.columns([5, 1], vertical_alignment="center")
        text.markdown(
            f"{escaped(reply.subject)}  \n{escaped(reply_text(reply, current_language()))}"
        )
        label = ui_text("screens.words.delete")
        button.button(label, key=f"own-delete-{ids[0]}", on_click=_delete_replies, args=(ids,))


def _delete_replies(ids: Sequence[str]) -> None:
    words = state.design().own_words
    for decision_id in ids:
        words = words.with_reply(decision_id, Reply())
    save_own_words(words)


def save_own_words(words: CustomerInput) -> None:
    """Store words that change no result; this can be undone."""
    if advice := advice_with_own_words(state.current_advice(), words):
        state.expect(advice)
    state.commit_without_adjusting_presets(replace(state.design(), own_words=words))
    state.stop_comparing_with_previous_advice()  # the advice is the same
