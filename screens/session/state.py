"""The state of one browser session: the design, its undo history, and what is derived from it."""

from __future__ import annotations

import datetime
import secrets
from dataclasses import replace
from typing import NamedTuple

import streamlit as st

from facts import tiers
from facts.design import Design
from facts.name_marks import is_any_name_marked_otherwise, with_consistent_marks
from facts.versions.withdrawal import without_overtyped_choices
from knowledge.advice import Advice
from knowledge.customer_decisions.log.keeping import advice_with_title_block
from knowledge.incremental_cache import IncrementalCache
from knowledge.reasoning.resolved_answers import Answers, resolve_all_answers, resolved_answers_of
from knowledge.search.comparison.names import Names
from knowledge.search.proposals.variants import advice_on_stated_sites, recommended, stated_design
from screens.session import identities
from screens.session.design_edits import (
    blank_design,
    is_blank_design,
    with_missing_required_answers_filled,
)
from screens.session.tier_edits import adjust_tier_presets_to_changed_locations
from screens.streamlit_support import refused_entries
from screens.streamlit_support.language import current_language
from screens.streamlit_support.session_cache import cached, last_cached_value

_DESIGN, _ADVICE, _BEFORE = "design", "advice", "advice-before"
_ANSWERS, _PROPOSED = "answers", "proposed-answers"
_UNDO, _REDO, _PENDING = "undo", "redo", "pending-offer"
_APPLIED, _ORIGIN, _JUDGED = "applied", "advice-origin", "design-judged"
_SLOT, _CHANGED, _FORGOTTEN = "design-slot", "design-changed", "design-forgotten"
_MAX_UNDO_STEPS = 200
"""Designs share what did not change, so a step of the history costs little memory."""


class HistoryStep(NamedTuple):
    """A design that undo or redo returns to, with the identities that its entities had."""

    design: Design
    identities: identities.Identities


def design() -> Design:
    """Return the design as answered so far."""
    if _DESIGN not in st.session_state:
        st.session_state[_DESIGN] = blank_design(current_language())
    stored: Design = st.session_state[_DESIGN]
    return stored


def complete_design() -> Design:
    """Return the design as it can be judged and saved: no required answer is missing."""
    return with_missing_required_answers_filled(design())


def commit_edited_design(changed: Design) -> None:
    """Replace the design by an edited one; this can be undone.

    Unconfirmed tier presets are adjusted if the locations changed. A choice that is typed over
    is withdrawn.
    """
    changed = adjust_tier_presets_to_changed_locations(
        design(), tiers.reconcile_tiers_after_edit(design(), changed)
    )
    changed = without_overtyped_choices(design(), _with_replies_following_new_names(changed))
    _replace_design_with_undo_step(_with_row_of_confirmed_targets(changed))


def _with_row_of_confirmed_targets(changed: Design) -> Design:
    """Once the meeting has begun, the checklist keeps that row, wherever they are confirmed."""
    words = changed.own_words
    if not words.log or tiers.tiers_to_confirm(changed) or not tiers.tiers_to_confirm(design()):
        return changed
    # late: the start page must not wait for the briefing
    from knowledge.text.plan.minutes import words_with_targets_asked

    return replace(changed, own_words=words_with_targets_asked(words))


def _with_replies_following_new_names(changed: Design) -> Design:
    words = changed.own_words
    if not (words.replies or words.log) or not (names := Names(design(), changed)).renamed:
        return changed
    # late: the start page must not wait for the briefing
    from screens.session.renamed_replies import own_words_after_renaming

    complete = with_missing_required_answers_filled(changed)
    words = own_words_after_renaming(current_advice(), complete, names, current_language())
    return replace(changed, own_words=words)


def commit_without_adjusting_presets(proposed: Design) -> None:
    """Replace the design by one whose result the user has already seen; this can be undone.

    Tier presets are not adjusted, because that would change the result.
    """
    _replace_design_with_undo_step(tiers.reconcile_tiers_after_edit(design(), proposed))


def _replace_design_with_undo_step(changed: Design) -> None:
    old, changed = design(), with_consistent_marks(changed)
    if changed == old and not is_any_name_marked_otherwise(old, changed):
        return
    _undo_or_redo_stack(_UNDO).append(HistoryStep(old, identities.of(old)))
    del _undo_or_redo_stack(_UNDO)[:-_MAX_UNDO_STEPS]
    _undo_or_redo_stack(_REDO).clear()
    _keep_last_advice_for_comparison()
    st.session_state[_DESIGN] = changed
    st.session_state[_CHANGED] = True


def _keep_last_advice_for_comparison() -> None:
    """Keep the design that was last advised on, to compare the next advice with.

    The first steps of the questionnaire compute no advice, so several edits there count as one
    change.
    """
    st.session_state[_BEFORE] = st.session_state.get(_JUDGED)


def apply_offered_design(changed: Design) -> None:
    """Replace the design by an offered one, and remember that this was the last change."""
    commit_without_adjusting_presets(changed)
    st.session_state[_APPLIED] = design()


def is_unchanged_since_offer_applied() -> bool:
    """Return whether the design is still as the last applied offer left it."""
    return st.session_state.get(_APPLIED) is design()


def set_pending_offer(offer: object) -> None:
    """Remember an offer that waits for the user's decision; None forgets it."""
    st.session_state[_PENDING] = (design(), offer)


def pending_offer() -> object:
    """Return the offer that waits for a decision; None if the design has changed since."""
    offered_for, offer = st.session_state.get(_PENDING, (None, None))
    return offer if offered_for is design() else None


def stop_comparing_with_previous_advice() -> None:
    """Stop comparing the current advice with the previous one."""
    st.session_state[_BEFORE] = None


def switch_to_design(opened: Design, slot: str = "", *, new: bool = False) -> None:
    """Open another design; this can be undone. A ``new`` design counts as edited.

    Its drafts go to ``slot``, if given. Otherwise they go to a new slot, so that the previous
    design keeps its draft. The slot of an unchanged example or file is reused.
    """
    changed, before = is_design_edited(), design()
    refused_entries.discard()
    _replace_design_with_undo_step(opened)
    if design() is not before:
        identities.assign(design(), {})
    st.session_state[_BEFORE] = st.session_state[_JUDGED] = None
    st.session_state[_CHANGED] = new
    if slot or changed:
        set_draft_slot(slot)


def restore_design_from_draft(kept: Design, slot: str, on_page: identities.Identities) -> None:
    """Resume a design from a draft, without an undo step.

    ``on_page`` are the identities in the fields of a page that has outlived its server.
    """
    st.session_state[_DESIGN] = kept
    identities.assign(kept, on_page)
    st.session_state[_CHANGED] = True
    set_draft_slot(slot)


def is_design_edited() -> bool:
    """Return whether the design has been worked on, and not merely opened."""
    return bool(st.session_state.get(_CHANGED))


def clear_design_and_history() -> None:
    """Start with a blank design and forget all earlier ones; the browser then clears its drafts."""
    refused_entries.discard()
    identities.forget_all()
    derived = (_ADVICE, _ORIGIN, _JUDGED, _BEFORE, _ANSWERS, _PROPOSED)
    for key in (_UNDO, _REDO, *derived, _CHANGED, _SLOT, _APPLIED, _PENDING):
        st.session_state.pop(key, None)
    st.session_state[_DESIGN] = blank_design(current_language())
    st.session_state[_FORGOTTEN] = secrets.token_hex(8)


def last_clearing_token() -> str:
    """Return a token that identifies the last time everything was cleared; empty if never."""
    return str(st.session_state.get(_FORGOTTEN, ""))


def draft_slot_name() -> str:
    """Return the name of the slot in which the browser stores the current design's draft."""
    if _SLOT not in st.session_state:
        set_draft_slot()
    return str(st.session_state[_SLOT])


def set_draft_slot(name: str = "") -> None:
    """Store drafts in the named slot from now on, or in a new slot if no name is given."""
    st.session_state[_SLOT] = name or secrets.token_hex(8)


def can_undo() -> bool:
    """Return whether there is a change to undo."""
    return bool(_undo_or_redo_stack(_UNDO))


def can_redo() -> bool:
    """Return whether there is an undone change to redo."""
    return bool(_undo_or_redo_stack(_REDO))


def undo() -> None:
    """Undo the last change."""
    _move_in_history(_UNDO, _REDO)


def redo() -> None:
    """Redo the change that was undone last."""
    _move_in_history(_REDO, _UNDO)


def _move_in_history(source: str, target: str) -> None:
    if _undo_or_redo_stack(source):
        _undo_or_redo_stack(target).append(HistoryStep(design(), identities.of(design())))
        _keep_last_advice_for_comparison()
        step = _undo_or_redo_stack(source).pop()
        st.session_state[_DESIGN] = step.design
        identities.assign(*step)
        st.session_state[_CHANGED] = True


def _undo_or_redo_stack(key: str) -> list[HistoryStep]:
    steps: list[HistoryStep] = st.session_state.setdefault(key, [])
    return steps


def resolved_answers() -> Answers:
    """Return the design's resolved answers. After an edit, only changed places are resolved."""

    def resolve() -> tuple[Answers, IncrementalCache]:
        last = last_cached_value(_ANSWERS)
        cache = IncrementalCache(last and last[1])
        resolved = resolve_all_answers(design(), cache)
        cache.end_pass()
        return resolved, cache

    return cached(_ANSWERS, (design(),), resolve)[0]


def current_advice() -> Advice:
    """Return the advice on the design, or on its best variant if storage or hosts are open.

    Missing required answers count as unknown. The advice is cached in this session only, until the
    design or the date changes.
    """
    complete = complete_design()
    as_of = str(complete.answers.get("as_of") or datetime.date.today().isoformat())
    kept: Advice | None = st.session_state.get(_ADVICE)
    if kept is not None and is_any_name_marked_otherwise(kept.design, complete):
        kept = None  # its results hold the name with the other mark
    # A variant may divide a site, so its design need not be the one that was asked about.
    advised, origin = st.session_state.get(_ORIGIN, (None, None))
    if kept is not None and kept is not advised:
        origin = stated_design(kept)
    if kept is None or (origin, kept.as_of) != (complete, as_of):
        retitled = kept and kept.as_of == as_of and advice_with_title_block(kept, complete)
        kept = retitled or recommended(complete, as_of, kept)
        st.session_state[_ADVICE] = kept
        st.session_state[_ORIGIN] = (kept, complete)
    st.session_state[_JUDGED] = (design(), kept)
    return kept


def advice_for_questions() -> Advice:
    """Return the advice with every site of the design, even if the proposal joins two of them."""
    return advice_on_stated_sites(current_advice())


def expect(coming: Advice) -> None:
    """Cache the advice of a design that is about to be committed, to avoid computing it again.

    ``coming`` must be what ``recommended`` returned for that design.
    """
    st.session_state[_ADVICE] = coming


def answers_with_proposals() -> Answers | None:
    """Return the answers including the best variant's proposals; None if nothing is proposed."""

    def resolve() -> Answers | None:
        proposing = not is_blank_design(design()) and any(current_advice().design.proposed.values())
        return resolved_answers_of(advice_for_questions()) if proposing else None

    return cached(_PROPOSED, (design(),), resolve)


def design_and_advice_before_last_change() -> tuple[Design, Advice] | None:
    """Return the design and its advice before the last change; None after opening a design."""
    judged: tuple[Design, Advice] | None = st.session_state.get(_BEFORE)
    return judged
