"""The cure for a missed requirement: searched, offered, applied in one step and undone."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

import streamlit as st
from streamlit.delta_generator import DeltaGenerator

from facts.design import Design, Entity
from facts.inventory.scope import leave_out
from facts.question_bank import by_id
from facts.sections.left_out import UNSUPPORTED
from knowledge.advice import Advice
from knowledge.briefing import checks
from knowledge.briefing.briefing import Briefing, briefing_of
from knowledge.briefing.outcomes.misses import cure_groups
from knowledge.briefing.standing import Standing
from knowledge.estate.assessment.checks.denials import is_denied
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Row
from knowledge.estate.blueprint.model import DAILY_CHANGE
from knowledge.search.cures import Cure, cure_of
from knowledge.search.proposals.variants import adopted, recommended
from knowledge.text.estate.cures import cure_text
from screens.common.advice_index import Index
from screens.common.status import standing_badge
from screens.common.summary_text import (
    place_title,
    plain_whom,
    reason,
    whom,
    workload_title,
)
from screens.questionnaire.widgets import Style
from screens.results.apply_changes import apply_proposal, show_undo_notice
from screens.session import selection, state
from screens.session.design_edits import (
    Place,
    answered,
    completed,
    named_place,
    places_of,
)
from screens.steps.fields import field, short_field
from screens.streamlit_support.escape_markdown import escaped, prose, small
from screens.streamlit_support.language import current, ui_text

_UNDO = "cure-undo"
_MISSING_FIELD, _FIELD_WIDTH = Style(scope="missing", label="collapsed"), 260
_CHANGE_FIELD = Style(scope="cure", advised=False)


@dataclass(frozen=True)
class AppliedCure:
    """The requirement rows that the last change was meant to cure."""

    rows: Sequence[Row]


def show(index: Index, rows: Sequence[Row]) -> None:
    """Search for the cure of a group of rows, which runs several trial designs, and offer it."""
    if not rows[0].status.is_missed:
        return
    with st.spinner(ui_text("screens.requirements.searching")):
        cure = cure_of(index.advice, rows[0])
    text = f"**{prose(cure_text(index.advice, rows[0], current(), plain_whom))}**"
    if rows[0].workload and not (cure and cure.is_shared):
        text = f"{whom([row.workload for row in rows], start=True)} – {text}"
    if cure and any(index.advice.design.proposed.values()):
        text += " " + small(ui_text("screens.requirements.takes-variant"))
    st.markdown(text, width="stretch")
    if site := rows[0].assumed_change_at:
        with st.container(width=_FIELD_WIDTH):
            short_field(Place("site", (site,)), DAILY_CHANGE, _CHANGE_FIELD)
    for key in rows[0].missing if is_denied(rows[0]) else ():
        with st.container(width=_FIELD_WIDTH):
            short_field(Place(key.entity, (key.name,)), key.question, _CHANGE_FIELD)
    if cure:
        show_button(index, rows, cure, "cure-apply")


def show_button(index: Index, rows: Sequence[Row], cure: Cure, key: str) -> None:
    """Show the button that applies a cure to the workloads of some rows."""
    only_concedes = cure.concedes and not cure.reaches
    st.button(
        ui_text(f"screens.requirements.{'concede' if only_concedes else 'apply'}"),
        key=key,
        type="secondary" if cure.concedes or rows[0].assumed_change_at else "primary",
        on_click=_on_apply,
        args=(index, rows, cure),
    )


def offer_for_worst(index: Index, where: DeltaGenerator) -> None:
    """Offer the cure for the requirement that is missed worst, if any is."""
    assessment = assessment_of(index.advice)
    if rows := next(cure_groups(assessment), None):
        with where.container(horizontal=True, vertical_alignment="center"):
            if not _offer_to_leave_out(index):
                show(index, rows)


def offer_beside_refusal(index: Index, where: DeltaGenerator) -> None:
    """Offer a cure that rebuilds the design, which the way out of a refusal cannot find."""
    rows = checks.first_beside_refusal(briefing_of(index.advice))
    cure = cure_of(index.advice, rows[0]) if rows else None
    if rows and cure and (cure.method or cure.one_cluster) and not cure.concedes:
        with where.container(horizontal=True, vertical_alignment="center"):
            show(index, rows)


def _offer_to_leave_out(index: Index) -> bool:
    """Offer to drop the machines whose guest OS no design can run; returns whether it did."""
    rows = checks.unrunnable_guests(briefing_of(index.advice))
    machines: dict[str, set[str]] = {}
    for row in rows:  # a workload has a row for each reason, and for each cluster that may run it
        machines.setdefault(row.workload, set()).update(row.machines)
    remaining = leave_out(index.design, machines, UNSUPPORTED)
    if not rows or remaining is None or not remaining.workloads:
        return False
    listed = sorted(name for owner, own in machines.items() for name in own or {owner})
    names = whom(listed, "machine")
    st.markdown(ui_text("screens.requirements.unsupported", names=names), width="stretch")
    st.button(
        ui_text("screens.requirements.leave-out"),
        key="cure-leave-out",
        on_click=apply_proposal,
        args=(index, remaining, AppliedCure(rows), _UNDO),
    )
    return True


def ask_what_is_missing(index: Index) -> None:
    """If only a missing answer keeps the status unknown, show its field."""
    briefing = briefing_of(index.advice)
    if briefing.standing is not Standing.UNKNOWN:
        return
    if doubted := checks.first_doubt(briefing):
        _offer_to_confirm(*doubted)
        return
    keys = (key for row in checks.missed_checks(briefing) for key in row.missing)
    for key in keys:
        place = named_place(index.advice.design, key.entity, key.name)
        if selection.resolve(index.design, place) == place:
            title = escaped(by_id(key.entity)[key.question].title[current()])
            text = ui_text("screens.requirements.missing", name=place_title(place), question=title)
            with st.container(key="result-question", horizontal=True, vertical_alignment="center"):
                st.markdown(text, width="content")
                with st.container(width=_FIELD_WIDTH):
                    field(place, key.question, title, _MISSING_FIELD)
            return


def _offer_to_confirm(row: Row, doubt: str) -> None:
    with st.container(horizontal=True, vertical_alignment="center"):
        text = reason(row)
        st.markdown(
            f"**{workload_title(row.workload)}**: {text}" if row.workload else text, width="stretch"
        )
        st.button(
            ui_text("screens.requirements.confirm"),
            key="cure-confirm",
            on_click=_on_confirm,
            args=(row, doubt),
        )


def _on_confirm(row: Row, doubt: str) -> None:
    design = state.design()

    def confirmed(workload: Entity) -> Entity:
        if row.workload not in ("", workload.name):
            return workload
        machines = (
            replace(vm, doubts=tuple(word for word in vm.doubts if word != doubt))
            for vm in workload.machines
        )
        return replace(workload, machines=tuple(machines))

    state.commit(replace(design, workloads=tuple(map(confirmed, design.workloads))))


def _on_apply(index: Index, rows: Sequence[Row], cure: Cure) -> None:
    advice = index.advice
    design = _cured(index.design, rows, cure)
    if cure.one_cluster:
        design = _cured(cure.one_cluster.design, rows, cure)
    elif use := cure.method:
        names = list(dict.fromkeys(row.workload for row in rows))
        alike = names[1:] if names[0] == use.table.name else []
        taken = use.design(ui_text("methods.new-site"), alike)
        # Further changes were tried on the variant that the method leads to.
        design = _cured(adopted(taken) if cure.changes else replace(taken, proposed={}), rows, cure)
    elif design is None or (any(advice.design.proposed.values()) and not _is_met(design, advice)):
        # The cure was tried on this variant; a new proposal would miss a requirement.
        design = _cured(adopted(advice.design), rows, cure)
    if design is not None:
        apply_proposal(index, design, AppliedCure(rows), _UNDO)


def _cured(design: Design, rows: Sequence[Row], cure: Cure) -> Design | None:
    """The design with the cure's answers; None if it lacks a site or workload that they name."""
    for point, value in cure.changes:
        own = (point.entity, point.label) == ("workload", rows[0].workload)
        places = {frozenset(place.names): place for place in places_of(design, point.entity)}
        for names in [(row.workload,) for row in rows] if own else [point.names]:
            if frozenset(names) not in places:
                return None
            design = answered(design, places[frozenset(names)], point.asks, value)
    return design


def _is_met(design: Design, before: Advice) -> bool:
    state.expect(after := recommended(completed(design), before.as_of, before))
    return assessment_of(after).status.is_met


def show_applied(briefing: Briefing) -> None:
    """Show the requirement's status before and after its cure, until the next edit."""
    applied = state.applied()
    if not isinstance(applied, AppliedCure):
        return
    before = standing_badge(Standing(applied.rows[0].status))
    after = standing_badge(checks.standing_now(briefing, applied.rows))
    show_undo_notice(ui_text("screens.requirements.applied", before=before, after=after), _UNDO)
