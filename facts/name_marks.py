"""Keeps track of which names of a design are made up, through its file and its edits."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import TypeVar, cast

from facts.design import Design, Entity
from facts.made_up_names import (
    FIRST_SITE_NAMES,
    SITE_KINDS,
    TIER_KINDS,
    MadeUpName,
    has_translation,
    kind_of_name,
    spellings,
)
from facts.twin_names import name_with_site_suffix, name_without_site_suffix

_T = TypeVar("_T")

_REFERENCES = {"site": "sites", "second_copy.site": "sites", "tier": "tiers"}
_TYPED = "none"
"""What a file stores for a typed name that would be taken for a made-up one."""


def with_names_marked_as_stored(design: Design, stored: Mapping[tuple[str, str], str]) -> Design:
    """Return a design that was just read, with its made-up names marked.

    ``stored`` has what the file says of a name, by "sites" or "tiers" and the name. Where it says
    nothing, as in workbooks and earlier releases, the name is judged by its look.
    """
    guessed = _names_that_look_made_up(design)

    def marked(group: str, name: str) -> str:
        mark = stored.get((group, name), name if (group, name) in guessed else _TYPED)
        return MadeUpName(name) if mark == name and kind_of_name(name) else name

    return with_consistent_marks(_with_marks(design, marked))


def marks_to_store(design: Design) -> dict[tuple[str, str], str]:
    """Return what a file must say of the names whose look would mislead its reader."""
    guessed = _names_that_look_made_up(design)
    return {
        (group, entity.name): entity.name if isinstance(entity.name, MadeUpName) else _TYPED
        for group, entity in _sites_and_tiers(design)
        if isinstance(entity.name, MadeUpName) != ((group, entity.name) in guessed)
    }


def with_consistent_marks(design: Design) -> Design:
    """Return the design with each reference to a site or tier marked as that name is.

    A made-up name loses its mark if its translation is the name of another site or tier. The
    name of a workload is made up as long as it is the one that came with its role.
    """
    names = {(group, entity.name): entity.name for group, entity in _sites_and_tiers(design)}
    for (group, _), name in names.items():
        others = (other for kind, other in names if kind == group and other != name)
        if isinstance(name, MadeUpName) and any(spellings(name) & spellings(x) for x in others):
            names[group, name] = str.__str__(name)
    design = _with_marks(design, lambda group, name: names.get((group, name), name))
    return _with_role_names_marked(design)


def _with_role_names_marked(design: Design) -> Design:
    sites = {site.name: site.name for site in design.sites}
    names = {workload.name: _marked_name(workload, sites) for workload in design.workloads}
    bearers = Counter(spelling for name in names.values() for spelling in spellings(name))

    def marked(workload: Entity) -> Entity:
        name = names[workload.name]
        if any(bearers[spelling] > 1 for spelling in spellings(name)):
            name = str.__str__(name)
        is_same = type(name) is type(workload.name) and spellings(name) == spellings(workload.name)
        return workload if is_same else replace(workload, name=name)

    return _changed(design, workloads=_each(design.workloads, marked))


def _marked_name(workload: Entity, sites: Mapping[str, str]) -> str:
    name, site = str.__str__(workload.name), workload.named_after
    role = name_without_site_suffix(name, site)
    if not (workload.has_role_name and has_translation(role)):
        return name
    if role == name:
        return MadeUpName(name)
    return name_with_site_suffix(MadeUpName(role), sites.get(site, site))


def is_any_name_marked_otherwise(one: Design, other: Design) -> bool:
    """Return whether a name is made up in one design and typed in the other, which == ignores."""
    was, now = (
        {
            (group, entity.name): type(entity.name)
            for group in ("sites", "tiers", "workloads")
            for entity in getattr(design, group)
        }
        for design in (one, other)
    )
    return any(was.get(key, kind) is not kind for key, kind in now.items())


def _sites_and_tiers(design: Design) -> list[tuple[str, Entity]]:
    return [(group, entity) for group in ("sites", "tiers") for entity in getattr(design, group)]


def _names_that_look_made_up(design: Design) -> set[tuple[str, str]]:
    """People also write "Standard" or "DR site", so those count only beside the app's presets."""
    tiers = {tier.name: kind_of_name(tier.name) for tier in design.tiers}
    has_all = set(tiers.values()).issuperset(TIER_KINDS)
    presets = {
        ("tiers", tier.name)
        for tier in design.tiers
        if tiers[tier.name] in TIER_KINDS and (has_all or tier.assumed)
    }
    kinds = SITE_KINDS if presets else ()
    return presets | {
        ("sites", site.name)
        for site in design.sites
        if kind_of_name(site.name) in kinds or site.name in FIRST_SITE_NAMES
    }


def _with_marks(design: Design, marked: Callable[[str, str], str]) -> Design:
    """Return the design with its names and references as ``marked`` returns them.

    What needs no change stays the same object, because the screens cache by identity.
    """

    def name(group: str, old: _T) -> _T:
        new = marked(group, old) if isinstance(old, str) else old
        return old if type(new) is type(old) else cast("_T", new)

    def references(answers: Mapping[str, _T]) -> Mapping[str, _T]:
        new = {key: name(_REFERENCES[key], answers[key]) for key in _REFERENCES if key in answers}
        return answers if all(new[key] is answers[key] for key in new) else {**answers, **new}

    def sites(names: tuple[str, ...]) -> Sequence[str]:
        return _each(names, lambda old: name("sites", old))

    return _changed(
        design,
        sites=_each(design.sites, lambda site: _changed(site, name=name("sites", site.name))),
        tiers=_each(design.tiers, lambda tier: _changed(tier, name=name("tiers", tier.name))),
        links=_each(design.links, lambda link: _changed(link, between=sites(link.between))),
        workloads=_each(
            design.workloads,
            lambda workload: _changed(
                workload,
                answers=references(workload.answers),
                adopted=references(workload.adopted),
                today=references(workload.today),
            ),
        ),
        left_out=_each(
            design.left_out,
            lambda vm: _changed(vm, site=name("sites", vm.site), tier=name("tiers", vm.tier)),
        ),
    )


def _each(items: Iterable[_T], change: Callable[[_T], _T]) -> tuple[_T, ...]:
    old = tuple(items)
    new = tuple(map(change, old))
    return old if all(one is other for one, other in zip(old, new, strict=True)) else new


def _changed(value: _T, **fields: object) -> _T:
    if all(getattr(value, field) is new for field, new in fields.items()):
        return value
    return replace(value, **fields)  # type: ignore[type-var]
