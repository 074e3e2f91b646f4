"""Step 3: tiers with their RPO and RTO, and which machines belong to each."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

import streamlit as st

from facts import tiers
from facts.design import Design, Entity
from facts.problems import Problem
from facts.question_bank import NO_LIMIT, Value, by_id
from facts.scalars import validated_name
from knowledge.search.changes import with_edited_answers
from screens.common.summary_text import short_escaped_name_list
from screens.questionnaire.typed_answers import answer_as_field_text, show_answer_field
from screens.session import identities, state
from screens.session.design_edits import is_placeholder_workload, name_numbered_if_taken
from screens.session.tier_edits import (
    machine_count,
    with_default_tiers_if_none,
    with_untiered_workloads_in_middle_tier,
)
from screens.steps import backups, tier_picker
from screens.streamlit_support import refused_entries
from screens.streamlit_support.entry_field import messages_below, show_entry_field
from screens.streamlit_support.escape_markdown import in_small_letters
from screens.streamlit_support.language import current_language, ui_text

_CARDS_PER_ROW = 3
_CHECKBOXES = {
    tiers.SURVIVE_SITE: "screens.tier.site",
    tiers.SURVIVE_ISOLATION: "screens.tier.isolation",
    tiers.SURVIVE_CORRUPTION: "screens.tier.corruption",
}


def show_tiers_step() -> None:
    """Show a card for each tier, the backup questions, and the picker that moves machines."""
    design = _current_design_with_tiers()
    if not state.design().tiers:
        st.info(ui_text("screens.tier.not-applied"))
    else:
        st.empty()  # keeps the place: the browser rebuilds every widget that moves
    cards = list(_tiers_by_identity(design))
    for start in range(0, len(cards), _CARDS_PER_ROW):
        for identity, column in zip(cards[start:], st.columns(_CARDS_PER_ROW), strict=False):
            with column.container(border=True, gap="xsmall", height="stretch"):
                _show_tier_card(design, identity)
    if any(map(tiers.unconfirmed, design.tiers)):
        st.markdown(in_small_letters(ui_text("screens.tier.presets")))
    else:
        st.empty()
    with st.container():
        backups.show_backup_questions_if_restore_required(design)
    tier_picker.show_tier_picker(design, cards, _move_selected_machines, _add_copy_of_last_tier)
    if others := tiers.workloads_in_tier(design, None):
        st.markdown(
            in_small_letters(
                ui_text(
                    "screens.tier.none",
                    names=short_escaped_name_list([workload.name for workload in others]),
                )
            )
        )


def show_tier_rpo_and_rto_fields(identity: str, group: str) -> None:
    """Show a tier's RPO and RTO of one group: ``tolerated``, ``disaster`` or ``restore``."""
    if group == "disaster" and not _show_tier_checkbox(identity, tiers.SURVIVE_SITE):
        return
    with messages_below():
        cells = st.columns(2, gap="xsmall", vertical_alignment="bottom")
        for part, cell in zip(("loss", "outage"), cells, strict=True):
            with cell:
                _show_tier_duration_field(identity, f"{group}.{part}")


def _show_tier_duration_field(identity: str, question_id: str) -> None:
    """Show a target. A preset is only the placeholder, so that entering its value is an answer."""
    tier = _tiers_by_identity(_current_design_with_tiers())[identity]
    question = by_id("workload")[question_id]
    target = tier.answers.get(question.id, NO_LIMIT)
    is_preset = tier.is_assumed(question.id)
    label = ui_text(f"screens.tier.{question.id}")

    def save(entered: Value | None) -> Problem | None:
        if entered is None:
            return Problem("no-target")
        _commit_tier_answer(identity, question.id, entered)
        return None

    show_answer_field(
        question,
        f"{label} :gray-badge[{ui_text('screens.tier.assumed')}]" if is_preset else label,
        _tier_widget_key(identity, question.id),
        None if is_preset else target,
        save,
        offers_unknown=False,
        name=label,
        placeholder=answer_as_field_text(question, target) if is_preset else "",
    )


def _show_tier_checkbox(identity: str, question: str) -> bool:
    """Show a tier's checkbox for one question, and return whether it is ticked."""
    key = _tier_widget_key(identity, question)
    answers = _tiers_by_identity(_current_design_with_tiers())[identity].answers
    if question == tiers.SURVIVE_CORRUPTION:
        st.session_state[key] = tiers.may_require_restore(answers)
    else:
        st.session_state[key] = answers.get(question) == "yes"
    return st.checkbox(
        ui_text(_CHECKBOXES[question]),
        key=key,
        on_change=lambda: _commit_tier_answer(
            identity, question, "yes" if st.session_state[key] else "no"
        ),
        wrap=True,
    )


def _current_design_with_tiers() -> Design:
    """Return the current design, with the default tiers added if it has none.

    Added tiers are stored only when the user first edits a tier.
    """
    design = state.design()
    if design.tiers or all(map(is_placeholder_workload, design.workloads)):
        return with_default_tiers_if_none(design, current_language())
    return with_untiered_workloads_in_middle_tier(
        with_default_tiers_if_none(design, current_language()), current_language()
    )


def _tiers_by_identity(design: Design) -> dict[str, Entity]:
    """Return the tiers. A default tier that is not stored yet is known by its position."""
    stored = identities.of(state.design())
    return {
        stored.get(("tier", tier.name), str(position)): tier
        for position, tier in enumerate(design.tiers)
    }


def _tier_widget_key(identity: str, question: str) -> str:
    return f"{_tier_key_prefix(identity)}{question}\n{current_language()}"


def _tier_key_prefix(identity: str) -> str:
    return f"tier\n{identity}\n"


def _show_tier_card(design: Design, identity: str) -> None:
    tier = _tiers_by_identity(design)[identity]
    show_entry_field(
        ui_text("screens.tier.label"),
        _tier_widget_key(identity, "name"),
        tier.name,
        partial(_rename_tier, identity),
        label_visibility="collapsed",
    )
    st.markdown(in_small_letters(f"**{ui_text('overview.figure.host')}**"))
    show_tier_rpo_and_rto_fields(identity, "tolerated")
    with st.container(gap="xsmall"):  # so that its checkbox does not move what follows
        show_tier_rpo_and_rto_fields(identity, "disaster")
    working = [site for site in design.sites if site.answers.get("role") != "dr"]
    if len(working) > 1 or tiers.SURVIVE_ISOLATION in tier.answers:
        _show_tier_checkbox(identity, tiers.SURVIVE_ISOLATION)
    if _show_tier_checkbox(identity, tiers.SURVIVE_CORRUPTION):
        show_tier_rpo_and_rto_fields(identity, "restore")
        _show_tier_duration_field(identity, "restore.back_to")
    members = tiers.workloads_in_tier(design, tier)
    names = [
        name for member in members for name in [vm.name for vm in member.machines] or [member.name]
    ]
    count = ui_text("screens.tier.count", count=f"{machine_count(members):,}")
    color, note = (
        ("blue", short_escaped_name_list(names))
        if names
        else ("orange", ui_text("screens.tier.empty"))
    )
    st.markdown(f":{color}-badge[{count}] {in_small_letters(note)}")
    if exceptions := [
        member.name for member in members if tiers.tier_objective_answers(member) != tier.answers
    ]:
        st.markdown(
            in_small_letters(
                ui_text("screens.tier.exceptions", names=short_escaped_name_list(exceptions))
            )
        )
    if members and tiers.unconfirmed(tier):
        st.button(
            ui_text("screens.tier.confirm"),
            key=f"tier-confirm-{identity}",
            on_click=_confirm_assumed_tier_objectives,
            args=(identity,),
        )
    if not members and len(design.tiers) > _CARDS_PER_ROW:
        st.button(
            ui_text("screens.remove"),
            key=f"tier-remove-{identity}",
            type="tertiary",
            on_click=_remove_tier,
            args=(identity,),
        )


def _commit_tier_answer(identity: str, question: str, value: Value) -> None:
    design = _current_design_with_tiers()
    if (tier := _tiers_by_identity(design).get(identity)) is None:
        return
    changed = with_edited_answers(tier, {question: value})
    state.commit_edited_design(tiers.replace_tier_definition(design, tier, changed))
    if question == tiers.SURVIVE_SITE:
        tier_picker.queue_warning_of_lost_site_protection(
            tiers.workloads_in_tier(design, tier), changed
        )


def _confirm_assumed_tier_objectives(identity: str) -> None:
    if refused_entries.exist(_tier_key_prefix(identity)):
        return  # the preset would be confirmed in place of what was typed
    design = _current_design_with_tiers()
    if tier := _tiers_by_identity(design).get(identity):
        state.commit_edited_design(tiers.with_presets_confirmed(design, [tier]))


def _rename_tier(identity: str, text: str) -> Problem | None:
    # Unlike other edits of a tier, a new name gives no workload the limits of a tier.
    design = with_default_tiers_if_none(state.design(), current_language())
    tier, name = _tiers_by_identity(design).get(identity), validated_name(text.strip())
    if tier is None:
        return None
    if (other := design.tier(name)) and other != tier:
        return Problem("duplicate-name", expected=other.name, found=name)
    state.commit_edited_design(
        tiers.replace_tier_definition(design, tier, replace(tier, name=name))
    )
    return None


def _add_copy_of_last_tier() -> None:
    design = _current_design_with_tiers()
    last = design.tiers[-1]
    added = Entity(
        name_numbered_if_taken(last.name, design.tiers), last.answers, assumed=last.answers
    )
    state.commit_edited_design(replace(design, tiers=(*design.tiers, added)))


def _move_selected_machines(identity: str) -> None:
    """Callback: start from the present design, since a target may have been typed just before."""
    design = _current_design_with_tiers()
    if tier := _tiers_by_identity(design).get(identity):
        tier_picker.move_selected_machines_to_tier(design, tier)


def _remove_tier(identity: str) -> None:
    refused_entries.discard(_tier_key_prefix(identity))
    design = _current_design_with_tiers()
    tier = _tiers_by_identity(design).get(identity)
    state.commit_edited_design(
        replace(design, tiers=tuple(other for other in design.tiers if other != tier))
    )
