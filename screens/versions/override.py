"""Overriding a decision: choosing an option despite its objections."""

from __future__ import annotations

from dataclasses import replace

import streamlit as st

from facts.answer_text import read_scalar
from facts.design import Design, Entity
from facts.question_bank import by_id
from facts.scalars import MAX_TEXT_LENGTH, ScalarProblem
from facts.sections.overrides import Override
from knowledge.advice import DecisionTaken, Option
from knowledge.reasoning.decisive import ground
from knowledge.reasoning.explain.overridden import override_of
from knowledge.text.explanation import override_words
from screens.session import state
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current, ui_text
from screens.streamlit_support.lazy_expander import close, popover

_FIELDS = ("reason", "decided_by", "until")


def offer(decision: DecisionTaken, option: Option) -> None:
    """Show the button that overrides with this option, or the active override and its removal."""
    override = override_of(state.advice(), decision)
    if override is not None and option.id == decision.chosen:
        words = override_words(override, current())
        parts = {name: escaped(words[name]) for name in ("reason", "by", "until")}
        st.markdown(ui_text("report.reason.overridden", **parts))
        st.button(
            ui_text("screens.override.end"),
            key=f"{_key(decision, option)}\nend",
            on_click=_on_remove,
            args=(replace(decision, topic=override.decision),),
        )
    elif option.id != decision.chosen:
        _show_form(decision, option)


def _show_form(decision: DecisionTaken, option: Option) -> None:
    key = _key(decision, option)
    opened = popover(ui_text("screens.override.take"), key, icon=":material/gavel:")
    if opened.open:
        with opened:
            st.markdown(ui_text("screens.override.explained"))
            for field in _FIELDS:
                label = ui_text(f"screens.override.{field}")
                st.text_input(label, key=f"{key}\n{field}", max_chars=MAX_TEXT_LENGTH)
            if st.session_state.get(f"{key}\nwrong"):
                st.error(ui_text("screens.override.wrong"))
            take = ui_text("screens.override.take-now")
            st.button(
                take,
                key=f"{key}\nnow",
                on_click=_on_submit,
                args=(decision, option),
                type="primary",
            )


def _key(decision: DecisionTaken, option: Option) -> str:
    return f"override\n{decision.id}\n{option.id}"


def _on_submit(decision: DecisionTaken, option: Option) -> None:
    """Put the override into the design, with the objections known at this moment."""
    key = _key(decision, option)
    reason, by, until = (
        str(st.session_state.get(f"{key}\n{field}", "")).strip() for field in _FIELDS
    )
    try:
        expiry = str(read_scalar(by_id("design")["as_of"], until))
    except ScalarProblem:
        expiry, reason = "", ""
    st.session_state[f"{key}\nwrong"] = not (reason and by)
    if reason and by:
        grounds = ground(option, state.advice().reasons)
        override = Override(decision.topic, option.id, reason, by, expiry, *grounds)
        state.commit(with_override(state.design(), decision, override))
        close(key)


def _on_remove(decision: DecisionTaken) -> None:
    state.commit(with_override(state.design(), decision, None))


def with_override(design: Design, decision: DecisionTaken, override: Override | None) -> Design:
    """The design with a decision's override replaced, or removed if it is None."""

    def updated(entity: Entity) -> Entity:
        if entity.name != decision.name:
            return entity
        kept = [other for other in entity.overrides if other.decision != decision.topic]
        return replace(entity, overrides=(*kept, *([override] if override else [])))

    if decision.subject == "site":
        return replace(design, sites=tuple(map(updated, design.sites)))
    return replace(design, workloads=tuple(map(updated, design.workloads)))
