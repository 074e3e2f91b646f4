"""Machines that are added by role, and what follows a change of role; no Streamlit here."""

from __future__ import annotations

from dataclasses import replace

from facts import tiers
from facts.design import Design, Entity
from facts.products import product_of
from facts.question_bank import Value
from knowledge.tables.typical_sizes import QUESTIONS, TYPICAL
from knowledge.text.catalogue import first_phrase
from screens.session.design_edits import (
    Place,
    blank,
    is_placeholder,
    renamed,
    unused_name,
    with_answers,
    with_open_release,
    without,
)
from screens.session.tier_edits import with_initial_tiers

FARM = "farm"
_BALANCERS = ("guest-nlb", "load-balancer")


def with_role(design: Design, product: str, language: str, site: str = "") -> Design:
    """Add a workload with the name and typical size of a role, by default at the first site."""
    sites = tuple(map(with_open_release, design.sites or blank(language).sites))
    answers: dict[str, Value] = {"site": site or sites[0].name, "product": product}
    answers.update(zip(QUESTIONS, TYPICAL[product], strict=True))
    if tier := tiers.largest(design):
        answers[tiers.QUESTION] = tier.name
    for placeholder in filter(is_placeholder, design.workloads):
        design = without(design, Place("workload", (placeholder.name,)))
    name = unused_name(_role_name(product, language), design.workloads)
    added = Entity(name, answers, role_name=name, typical_size=True)
    extended = replace(design, sites=sites, workloads=(*design.workloads, added))
    if design.workloads:
        return tiers.expand(extended)
    return with_initial_tiers(extended, language)


def _role_name(product: str, language: str) -> str:
    """Return the name of a new workload: the product's, unless the wording has a shorter one."""
    return first_phrase([f"screens.role.{product}"], language) or product_of(product).name[language]


def with_product(design: Design, name: str, product: str, language: str) -> tuple[Design, str]:
    """Change a workload's product; a name and sizes that came with the old one follow.

    Returns the design and the workload's name in it.
    """
    old = str(design.workload(name).answers.get("product"))
    design = with_answers(design, Place("workload", (name,)), {"product": product})
    workload = design.workload(name)
    if workload.machines or old == product or not {old, product} <= TYPICAL.keys():
        return design, name
    sizes = zip(QUESTIONS, TYPICAL[old], TYPICAL[product], strict=True)
    untouched = {key: new for key, typical, new in sizes if workload.answers.get(key) == typical}
    resized = replace(workload, answers={**workload.answers, **untouched})
    new_name = name
    if workload.has_role_name:
        new_name = unused_name(_role_name(product, language), design.workloads)
        resized = replace(resized, role_name=new_name)
    workloads = (resized if other.name == name else other for other in design.workloads)
    design = replace(design, workloads=tuple(workloads))
    return renamed(design, Place("workload", (name,)), new_name), new_name


def may_share_load(workload: Entity) -> bool:
    """Whether a workload's servers could form a farm, or are stated to."""
    answers = workload.answers
    count = len(workload.machines) or answers.get("instances")
    several = isinstance(count, int) and count > 1
    possible = FARM in product_of(answers.get("product")).deployments
    return possible and (several or answers.get("deployment") == FARM)


def with_shared_load(design: Design, name: str, *, shared: bool) -> Design:
    """Say whether the servers of a workload form a farm; a preference against that is dropped."""
    edits: dict[str, Value | None] = {"deployment": FARM if shared else "standalone"}
    if (design.workload(name).answers.get("wishes.guest_layer") in _BALANCERS) != shared:
        edits["wishes.guest_layer"] = None
    return with_answers(design, Place("workload", (name,)), edits)
