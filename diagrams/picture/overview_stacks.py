"""What a stack of sites may say: nothing that reads as true of all and holds only for some."""

from __future__ import annotations

from collections.abc import Sequence

from diagrams.picture.model import Service, Site, Texts, Topology
from diagrams.picture.words import texts
from facts.twin_names import plain_name
from knowledge.estate.blueprint.model import Role
from knowledge.text.estate.systems import kind_name, system_of


def band_title(topology: Topology, sites: Sequence[Site], services: Sequence[Service]) -> Texts:
    """The systems that every site has, or that one named site has; else an example."""
    language, own = topology.language, dict[str, list[Service]]()
    for service in services:
        own.setdefault(topology.site_of(service.cluster).name, []).append(service)
    if not sites[1:]:
        return topology.names(services)
    if len(own) == 1:
        forms = topology.names(services)
        return tuple(texts("only-at", language, site=min(own), what=it)[0] for it in forms)
    kind = kind_name([part for service in services for part in service.parts], language)
    if len(own) < len(sites):
        return texts("at-some", language, count=len(own), what=kind)
    systems = {_systems(topology, it, plain=True) for it in own.values()}
    originals = (it for it in own.values() if {_systems(topology, it, plain=False)} == systems)
    original = next(originals, None)
    is_named = original and "" not in min(systems)
    if original and is_named:
        return topology.names(original)
    example = min(_systems(topology, own[sites[0].name], plain=False), default="")
    return (*texts("for-example", language, what=example) * bool(example), kind)


def shortage_of(sites: Sequence[Site], language: str) -> Texts:
    """What a cluster lacks, under the name of its site unless all lack the same."""
    own = {it.name: next((c.shortage for c in it.clusters if c.shortage), ()) for it in sites}
    name = max(own, key=lambda name: bool(own[name]))
    if len({*own.values()}) == 1:
        return own[name]
    return tuple(texts("at-site", language, site=name, what=form)[0] for form in own[name])


def _systems(topology: Topology, services: Sequence[Service], *, plain: bool) -> frozenset[str]:
    """``plain`` names are those that a copied site shares with its original."""
    blueprint = topology.blueprint
    return frozenset(
        plain_name(
            system_of(blueprint, part, vm), blueprint.entities[part.name].named_after * plain
        )
        for service in services
        for part in service.parts
        for vm in part.machines_as(Role.MEMBER)
    )
