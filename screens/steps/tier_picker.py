"""Moving machines to another tier: a literal search, and a preview of the move."""

from __future__ import annotations

import math
import unicodedata
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

import streamlit as st

from facts import tiers
from facts.design import Design, Entity, same_name
from facts.design_builder import MAX_WORKLOADS
from facts.question_bank import NO_LIMIT
from facts.visible_text import spell_out_invisible_characters
from knowledge.briefing.grouping import group_by_key
from knowledge.text.sentences import comma_list
from screens.session import state
from screens.session.tier_edits import (
    Selection,
    can_split_workload_across_tiers,
    machine_count,
    move_selection_to_tier,
)
from screens.streamlit_support.escape_markdown import escaped, in_small_letters, shown_name
from screens.streamlit_support.language import current_language, ui_text

_SELECTED, _SEARCH, _MESSAGES = "tier-machines", "tier-search", "tier-messages"
_MAX_NAMES = 30


class SelectedMachines(NamedTuple):
    """A workload with the names and the number of its selected machines."""

    workload: Entity
    names: list[str]
    vm_count: int


def show_tier_picker(
    design: Design,
    identities: Sequence[str],
    move: Callable[[str], None],
    add_tier: Callable[[], None],
) -> None:
    """Show the search, a button for each tier, one that adds a tier, and what would move.

    ``move`` gets the one of the tiers' ``identities`` whose button is clicked.
    """
    options = _picker_options_by_label(design)
    labels = [label for label in st.session_state.get(_SELECTED, ()) if label in options]
    st.session_state[_SELECTED] = labels
    with st.container(horizontal=True, vertical_alignment="bottom", gap="xsmall"):
        st.multiselect(
            ui_text("screens.tier.choose"),
            list(options),
            key=_SELECTED,
            placeholder=ui_text("screens.tier.pick"),
            filter_mode="contains",
        )
        st.text_input(
            ui_text("screens.tier.search"),
            key=_SEARCH,
            width=190,
            on_change=_select_options_that_contain_text,
            args=(design,),
        )
        for identity, tier in zip(identities, design.tiers, strict=True):
            st.button(
                ui_text("screens.tier.move", tier=escaped(tier.name)),
                key=f"tier-move-{identity}",
                on_click=move,
                args=(identity,),
            )
        label = ui_text("screens.tier.add")
        st.button(label, key="tier-add", icon=":material/add:", type="tertiary", on_click=add_tier)
    if parts := _selected_machines_per_workload(design, [options[label] for label in labels]):
        lines = [_message_with_machine_count_and_names("screens.tier.will-move", parts)]
        lines += [
            ui_text("screens.tier.would-lose-site", tier=escaped(tier.name), count=count)
            for tier in design.tiers
            if (
                count := sum(
                    part.vm_count
                    for part in parts
                    if _would_lose_site_protection(part.workload, tier)
                )
            )
        ]
        st.markdown("  \n".join(map(in_small_letters, lines)))
    if messages := st.session_state.pop(_MESSAGES, ()):
        st.warning("\n\n".join(messages))


def queue_warning_of_lost_site_protection(workloads: Iterable[Entity], tier: Entity) -> None:
    """Queue a warning that names the workloads that no longer survive a disaster in this tier."""
    if lost := [
        _select_all_machines_of_workload(workload)
        for workload in workloads
        if _would_lose_site_protection(workload, tier)
    ]:
        st.session_state[_MESSAGES] = [
            _message_with_machine_count_and_names("screens.tier.lost-site", lost)
        ]


def _queue_warnings_of_weaker_protection(parts: Sequence[SelectedMachines], tier: Entity) -> None:
    """Queue warnings that name the machines that get less protection in this tier."""
    losses = {
        "screens.tier.lost-site": [
            part for part in parts if _would_lose_site_protection(part.workload, tier)
        ],
        "screens.tier.lost-isolation": [
            part
            for part in parts
            if _must_survive_site_isolation(part.workload)
            and not _must_survive_site_isolation(tier)
        ],
        "screens.tier.lost-restore": [
            part for part in parts if _would_lose_restore_requirement(part.workload, tier)
        ],
        "screens.tier.lost-host": [
            part for part in parts if _tier_has_looser_rpo_or_rto(part.workload, tier, "tolerated")
        ],
        "screens.tier.looser-site": [
            part
            for part in parts
            if _must_survive_site_loss(part.workload)
            and _must_survive_site_loss(tier)
            and _tier_has_looser_rpo_or_rto(part.workload, tier, "disaster")
        ],
    }
    st.session_state[_MESSAGES] = [
        _message_with_machine_count_and_names(key, lost) for key, lost in losses.items() if lost
    ]


def _select_all_machines_of_workload(workload: Entity) -> SelectedMachines:
    names = [machine.name for machine in workload.machines] or [workload.name]
    return SelectedMachines(workload, names, machine_count([workload]))


def _picker_options_by_label(design: Design) -> dict[str, Selection]:
    """Return the workloads, then the machines that can move alone, each under a unique label."""
    choices: list[tuple[str, Selection]] = []
    for workload in design.workloads:
        name, machines = workload.name, [machine.name for machine in workload.machines]
        if not can_split_workload_across_tiers(workload):
            unnamed = ", ".join(machine for machine in machines if machine not in name)
            choices.append((f"{name} ({unnamed})" if unnamed else name, (name, None)))
        # A search for TEST must not find all six machines of "TEST01 (+5)".
        elif not any(name.startswith((f"{machine} +", f"{machine} (+")) for machine in machines):
            choices.append((name, (name, None)))
    for workload in filter(can_split_workload_across_tiers, design.workloads):
        choices += [(vm.name, (workload.name, index)) for index, vm in enumerate(workload.machines)]
    options: dict[str, Selection] = {}
    for name, (owner, index) in choices:
        # The browser's filter ignores case, but not the width of characters.
        label = spell_out_invisible_characters(unicodedata.normalize("NFKC", shown_name(name)))
        while label in options:
            label += f" ({spell_out_invisible_characters(owner)}, {(index or 0) + 1})"
        options[label] = (owner, index)
    return options


def _select_options_that_contain_text(design: Design) -> None:
    """Callback: add the option with the typed name to the selection, or all that contain it."""
    options, entry = _picker_options_by_label(design), st.session_state[_SEARCH]
    if not (text := same_name(entry).strip()):
        return
    if (
        matches := [entry]
        if entry in options
        else [one for one in options if text in same_name(one)]
    ):
        st.session_state[_SELECTED] = list(dict.fromkeys((*st.session_state[_SELECTED], *matches)))
        st.session_state[_SEARCH] = ""
    else:
        st.session_state[_MESSAGES] = [ui_text("screens.tier.no-match", text=escaped(entry))]


def _selected_machines_per_workload(
    design: Design, selected: Iterable[Selection]
) -> list[SelectedMachines]:
    indexes = group_by_key(selected)
    parts = []
    for workload in design.workloads:
        chosen = set(indexes.get(workload.name, ()))
        if None in chosen:
            parts.append(_select_all_machines_of_workload(workload))
        elif chosen:
            names = [vm.name for index, vm in enumerate(workload.machines) if index in chosen]
            parts.append(SelectedMachines(workload, names, len(names)))
    return parts


def move_selected_machines_to_tier(design: Design, tier: Entity) -> None:
    """Move the machines that are selected in the picker."""
    options = _picker_options_by_label(design)
    selected = [options[label] for label in st.session_state[_SELECTED] if label in options]
    if not selected:  # a disabled button would miss the click that ends the typing of a name
        st.session_state.setdefault(_MESSAGES, [ui_text("screens.tier.none-chosen")])
        return
    try:
        state.commit_edited_design(move_selection_to_tier(design, selected, tier))
    except ValueError:
        st.session_state[_MESSAGES] = [ui_text("screens.tier.too-many", limit=f"{MAX_WORKLOADS:,}")]
    else:
        st.session_state[_SELECTED] = []
        _queue_warnings_of_weaker_protection(
            _selected_machines_per_workload(design, selected), tier
        )


def _message_with_machine_count_and_names(key: str, parts: Sequence[SelectedMachines]) -> str:
    names = [name for part in parts for name in part.names]
    shown = [escaped(name) for name in names[:_MAX_NAMES]]
    if len(names) > _MAX_NAMES:
        shown.append("…")
    count = sum(part.vm_count for part in parts)
    return ui_text(key, count=f"{count:,}", names=comma_list(shown, current_language()))


def _must_survive_site_loss(entity: Entity) -> bool:
    return entity.answers.get(tiers.SURVIVE_SITE) == "yes"


def _must_survive_site_isolation(entity: Entity) -> bool:
    return entity.answers.get(tiers.SURVIVE_ISOLATION) == "yes"


def _would_lose_site_protection(workload: Entity, tier: Entity) -> bool:
    return _must_survive_site_loss(workload) and not _must_survive_site_loss(tier)


def _would_lose_restore_requirement(workload: Entity, tier: Entity) -> bool:
    return tiers.may_require_restore(workload.answers) and not tiers.may_require_restore(
        tier.answers
    )


def _tier_has_looser_rpo_or_rto(workload: Entity, tier: Entity, group: str) -> bool:
    def limit(entity: Entity, part: str) -> float:
        value = entity.answers.get(f"{group}.{part}", NO_LIMIT)
        return value if isinstance(value, (int, float)) and value != NO_LIMIT else math.inf

    return any(limit(tier, part) > limit(workload, part) for part in ("loss", "outage"))
