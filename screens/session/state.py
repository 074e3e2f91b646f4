"""The state of one browser session: the design, its undo history, and what is derived from it."""

from __future__ import annotations

import datetime
import secrets
from dataclasses import replace

import streamlit as st

from facts import tiers
from facts.design import Design
from knowledge.advice import Advice
from knowledge.incremental_cache import IncrementalCache
from knowledge.reasoning.resolved_answers import Answers, answers_of, resolve_all
from knowledge.search.proposals.variants import recommended
from screens.session.design_edits import blank, completed, is_blank
from screens.session.tier_edits import following_locations
from screens.streamlit_support.language import current
from screens.streamlit_support.session_cache import cached, last_cached

_DESIGN, _ADVICE, _BEFORE = "design", "advice", "advice-before"
_ANSWERS, _PROPOSED = "answers", "proposed-answers"
_UNDO, _REDO, _PENDING = "undo", "redo", "pending-offer"
_APPLIED, _ORIGIN, _JUDGED = "applied", "advice-origin", "design-judged"
_SLOT, _CHANGED, _FORGOTTEN = "design-slot", "design-changed", "design-forgotten"
_MAX_UNDO_STEPS = 200
"""Designs share what did not change, so a step of the history costs little memory."""


def design() -> Design:
    """The design as answered so far."""
    if _DESIGN not in st.session_state:
        st.session_state[_DESIGN] = blank(current())
    stored: Design = st.session_state[_DESIGN]
    return stored


def commit(changed: Design) -> None:
    """Replace the design by an edited one; this can be undone."""
    _replace_design(following_locations(design(), tiers.after_edit(design(), changed)))


def commit_as_judged(proposed: Design) -> None:
    """Replace the design by one whose result was shown beforehand, so no preset may move."""
    _replace_design(tiers.after_edit(design(), proposed))


def _replace_design(changed: Design) -> None:
    old = design()
    if changed == old:
        return
    _history(_UNDO).append(old)
    del _history(_UNDO)[:-_MAX_UNDO_STEPS]
    _history(_REDO).clear()
    _remember_judged()
    st.session_state[_DESIGN] = changed
    st.session_state[_CHANGED] = True


def _remember_judged() -> None:
    """The first steps judge nothing, so several edits there count as one change."""
    st.session_state[_BEFORE] = st.session_state.get(_JUDGED)


def apply(changed: Design) -> None:
    """Replace the design by an offered one, and remember that this was the last change."""
    commit_as_judged(changed)
    st.session_state[_APPLIED] = design()


def is_just_applied() -> bool:
    """Whether the design is still as the last offer left it."""
    return st.session_state.get(_APPLIED) is design()


def set_pending(offer: object) -> None:
    """Remember an offer that waits for the user's decision; None forgets it."""
    st.session_state[_PENDING] = (design(), offer)


def pending() -> object:
    """The offer that waits for a decision; None if the design has changed since it was made."""
    offered_for, offer = st.session_state.get(_PENDING, (None, None))
    return offer if offered_for is design() else None


def forget_last_change() -> None:
    """Stop comparing the current advice with the previous one."""
    st.session_state[_BEFORE] = None


def start(opened: Design, slot: str = "", *, new: bool = False) -> None:
    """Open another design, or a ``new`` one that counts as edited; this too can be undone.

    Its drafts go to ``slot`` or a new one. The previous design keeps its own slot, unless it was an
    unchanged example or file.
    """
    changed = is_edited()
    _replace_design(opened)
    st.session_state[_BEFORE] = st.session_state[_JUDGED] = None
    st.session_state[_CHANGED] = new
    if slot or changed:
        use_slot(slot)


def restore(kept: Design, slot: str = "") -> None:
    """Resume a design from a draft, without an undo step."""
    st.session_state[_DESIGN] = kept
    st.session_state[_CHANGED] = True
    use_slot(slot)


def is_edited() -> bool:
    """Whether the design has been worked on, and not merely opened."""
    return bool(st.session_state.get(_CHANGED))


def forget() -> None:
    """Start with a blank design and forget all earlier ones; the browser then clears its drafts."""
    derived = (_ADVICE, _ORIGIN, _JUDGED, _BEFORE, _ANSWERS, _PROPOSED)
    for key in (_UNDO, _REDO, *derived, _CHANGED, _SLOT, _APPLIED, _PENDING):
        st.session_state.pop(key, None)
    st.session_state[_DESIGN] = blank(current())
    st.session_state[_FORGOTTEN] = secrets.token_hex(8)


def forgotten() -> str:
    """A token for the last time that everything was cleared; empty if it never was."""
    return str(st.session_state.get(_FORGOTTEN, ""))


def slot() -> str:
    """The browser's draft slot of the current design."""
    if _SLOT not in st.session_state:
        use_slot()
    return str(st.session_state[_SLOT])


def use_slot(name: str = "") -> None:
    """Store drafts in this slot from now on, or in a new one."""
    st.session_state[_SLOT] = name or secrets.token_hex(8)


def can_undo() -> bool:
    """Whether there is a change to undo."""
    return bool(_history(_UNDO))


def can_redo() -> bool:
    """Whether there is an undone change to redo."""
    return bool(_history(_REDO))


def undo() -> None:
    """Undo the last change."""
    _move_in_history(_UNDO, _REDO)


def redo() -> None:
    """Redo the change that was undone last."""
    _move_in_history(_REDO, _UNDO)


def _move_in_history(source: str, target: str) -> None:
    if _history(source):
        _history(target).append(design())
        _remember_judged()
        st.session_state[_DESIGN] = _history(source).pop()
        st.session_state[_CHANGED] = True


def _history(key: str) -> list[Design]:
    designs: list[Design] = st.session_state.setdefault(key, [])
    return designs


def answers() -> Answers:
    """The resolved answers of the design; after an edit only the changed places are resolved."""

    def resolve() -> tuple[Answers, IncrementalCache]:
        last = last_cached(_ANSWERS)
        cache = IncrementalCache(last and last[1])
        resolved = resolve_all(design(), cache)
        cache.end()
        return resolved, cache

    return cached(_ANSWERS, (design(),), resolve)[0]


def advice() -> Advice:
    """The advice on the design, or on its best variant while storage or hosts are undecided.

    Missing required answers count as unknown. It is cached in this session only, until the design
    or the date changes.
    """
    complete = completed(design())
    as_of = str(complete.answers.get("as_of") or datetime.date.today().isoformat())
    kept: Advice | None = st.session_state.get(_ADVICE)
    # A variant may divide a site, so its design need not be the one that was asked about.
    advised, origin = st.session_state.get(_ORIGIN, (None, None))
    if kept is not None and kept is not advised:
        origin = replace(kept.design, proposed={})
    if kept is None or (origin, kept.as_of) != (complete, as_of):
        kept = recommended(complete, as_of, kept)
        st.session_state[_ADVICE] = kept
        st.session_state[_ORIGIN] = (kept, complete)
    st.session_state[_JUDGED] = (design(), kept)
    return kept


def expect(coming: Advice) -> None:
    """Hand in what ``recommended`` gave for a design that is about to be committed."""
    st.session_state[_ADVICE] = coming


def proposed_answers() -> Answers | None:
    """The answers including the best variant's proposals; None if nothing is proposed."""

    def resolve() -> Answers | None:
        proposing = not is_blank(design()) and any(advice().design.proposed.values())
        return answers_of(advice()) if proposing else None

    return cached(_PROPOSED, (design(),), resolve)


def before() -> tuple[Design, Advice] | None:
    """The design and its advice before the last change; None after another design was opened."""
    judged: tuple[Design, Advice] | None = st.session_state.get(_BEFORE)
    return judged
