"""Gives each site, workload and tier an identity that no edit changes, for the keys of its widgets.

The browser rebuilds a widget whose key changes, and what is being typed into it is lost. So an
identity stays through every renaming, and never passes to anything else: not to a later entity of
the same name, nor to one in another design. It reads like the entity's first name, or a tier's
first position, so that a key is easy to recognise. It is never saved.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import chain, count

import streamlit as st

from facts.design import Design, Entity
from screens.session.design_edits import is_blank_design, is_placeholder_workload

Identities = Mapping[tuple[str, str], str]
"""The identity of each entity of a design, by its kind and its present name."""
_KEY = "identities"


@dataclass
class _Register:
    """The identities of the latest design, with those that are spent and who last had each name."""

    design: Design = field(default_factory=Design)
    identities: Identities = field(default_factory=dict)
    spent: set[tuple[str, str]] = field(default_factory=set)
    last_bearers: dict[tuple[str, str], str] = field(default_factory=dict)


def _register() -> _Register:
    if _KEY not in st.session_state:
        st.session_state[_KEY] = _Register()
    register: _Register = st.session_state[_KEY]
    return register


def of(design: Design) -> Identities:
    """Return the identities in the open design. If it was edited, they follow that edit."""
    register = _register()
    if design is not register.design:
        assign(design, _kept_through_edit(register.design, design, register.identities))
    return register.identities


def assign(design: Design, known: Identities) -> None:
    """Take a design as the open one. Whatever has no ``known`` identity gets a new one."""
    register = _register()
    identities: dict[tuple[str, str], str] = {}
    taken = register.spent | {(kind, identity) for (kind, _), identity in known.items()}
    for kind, entities in _entities_by_kind(design).items():
        for position, entity in enumerate(entities):
            identity = known.get((kind, entity.name))
            if identity is None:
                first = str(position) if kind == "tier" else entity.name
                numbered = (f"{first} #{number}" for number in count(2))
                identity = next(one for one in chain([first], numbered) if (kind, one) not in taken)
                taken.add((kind, identity))
            identities[kind, entity.name] = identity
    if identities != register.identities:  # otherwise the steps of the history share them
        register.identities = identities
    register.design = design
    register.last_bearers |= identities
    if not is_blank_design(design):
        register.spent |= {(kind, identity) for (kind, _), identity in identities.items()}


def last_bearer_of_name(kind: str, name: str) -> str | None:
    """Return the identity of the entity that has this name, or had it last."""
    return _register().last_bearers.get((kind, name))


def forget_all() -> None:
    """Forget every identity and former name."""
    st.session_state.pop(_KEY, None)


def _entities_by_kind(design: Design) -> dict[str, Sequence[Entity]]:
    return {"site": design.sites, "workload": design.workloads, "tier": design.tiers}


def _kept_through_edit(before: Design, after: Design, identities: Identities) -> Identities:
    """Return the identities under the later names. A new name in an old one's place is a renaming.

    Its answers may change too, as when a VM takes the name and the sizes of its new role.
    """
    kept: dict[tuple[str, str], str] = {}
    for kind, were in _entities_by_kind(before).items():
        are = _entities_by_kind(after)[kind]
        old_names, new_names = ({entity.name for entity in each} for each in (were, are))
        kept |= {(kind, name): identities[kind, name] for name in old_names & new_names}
        for old, new in zip(were, are, strict=True) if len(were) == len(are) else ():
            if old.name in new_names or new.name in old_names:
                continue
            # The first real VM replaces the placeholder of a blank design.
            if not is_placeholder_workload(old) or old.answers == new.answers:
                kept[kind, new.name] = identities[kind, old.name]
    if not before.tiers:  # the default tiers are on the screen before an edit stores them
        kept |= {("tier", tier.name): str(position) for position, tier in enumerate(after.tiers)}
    return kept
