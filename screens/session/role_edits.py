"""Adds workloads by role (product), changes their role, and records load sharing.

This module does not use Streamlit.
"""

from __future__ import annotations

from dataclasses import replace

from facts import tiers
from facts.design import Design, Entity
from facts.made_up_names import made_up_workload_name
from facts.pairs import SHARES_LOAD, SHARING_DEPLOYMENTS, is_single_pair_or_has_no_pairs
from facts.products import product_named_by_answer
from facts.question_bank import PROPOSE, Value
from knowledge.tables.typical_sizes import QUESTIONS, TYPICAL, size_questions_still_at_preset
from screens.session.design_edits import (
    Place,
    blank_design,
    is_placeholder_workload,
    name_numbered_if_taken,
    with_answers_at_place,
    with_host_release_unknown_if_unanswered,
    with_site_or_workload_renamed,
    without_site_or_workload,
)
from screens.session.tier_edits import with_untiered_workloads_in_middle_tier

FARM, STANDALONE, STATELESS, STATEFUL = "farm", "standalone", "stateless", "stateful"
_BALANCERS = ("guest-nlb", "load-balancer")


def with_new_workload_for_product(
    design: Design, product: str, language: str, site: str = ""
) -> Design:
    """Return the design with a new workload that has a product's name and typical size.

    The workload runs at the first site by default. It replaces the placeholder workload of a blank
    design.
    """
    sites = tuple(
        map(with_host_release_unknown_if_unanswered, design.sites or blank_design(language).sites)
    )
    answers: dict[str, Value] = {"site": site or sites[0].name, "product": product}
    answers.update(zip(QUESTIONS, TYPICAL[product], strict=True))
    if tier := tiers.tier_with_most_vms(design):
        answers[tiers.QUESTION] = tier.name
    for placeholder in filter(is_placeholder_workload, design.workloads):
        design = without_site_or_workload(design, Place("workload", (placeholder.name,)))
    name = name_numbered_if_taken(made_up_workload_name(product, language), design.workloads)
    added = Entity(name, answers, role_name=name, typical_size=True)
    extended = replace(design, sites=sites, workloads=(*design.workloads, added))
    if design.workloads:
        return tiers.copy_tier_objectives_to_workloads(extended)
    return with_untiered_workloads_in_middle_tier(extended, language)


def with_workload_product_changed(
    design: Design, name: str, product: str, language: str
) -> tuple[Design, str]:
    """Return the design with a workload's product changed, and the workload's new name.

    A name and sizes that came with the old product become those of the new product. What the user
    typed or confirmed stays.
    """
    old = str(design.workload(name).answers.get("product"))
    presets = size_questions_still_at_preset(design.workload(name))
    design = with_answers_at_place(design, Place("workload", (name,)), {"product": product})
    workload = design.workload(name)
    if workload.machines or old == product or not {old, product} <= TYPICAL.keys():
        return design, name
    sizes = {
        key: new for key, new in zip(QUESTIONS, TYPICAL[product], strict=True) if key in presets
    }
    resized = replace(workload, answers={**workload.answers, **sizes}, typical_size=bool(presets))
    # A preset is known by its value, so a typed size that the new role shares would pass for one.
    if not set(presets).issuperset(size_questions_still_at_preset(resized)):
        resized = resized.confirming(QUESTIONS)
    new_name = name
    if workload.has_role_name:
        new_name = name_numbered_if_taken(
            made_up_workload_name(product, language), design.workloads
        )
        resized = replace(resized, role_name=new_name)
    workloads = (resized if other.name == name else other for other in design.workloads)
    design = replace(design, workloads=tuple(workloads))
    return with_site_or_workload_renamed(design, Place("workload", (name,)), new_name), new_name


def servers_may_share_load(workload: Entity) -> bool:
    """Return whether the workload's servers look like a pair, could be a farm, or are a farm."""
    answers = workload.answers
    count = len(workload.machines) or answers.get("instances")
    several = isinstance(count, int) and count > 1
    if several and SHARES_LOAD in answers:  # another deployment says how they work together
        return answers.get("deployment", STANDALONE) in (STANDALONE, PROPOSE, *SHARING_DEPLOYMENTS)
    possible = FARM in product_named_by_answer(answers.get("product")).deployments
    return possible and (several or answers.get("deployment") == FARM)


def is_load_sharing_asked_for_all_servers(workload: Entity) -> bool:
    """Return whether load sharing is asked of all servers of a workload, not only of its pairs."""
    return (
        is_single_pair_or_has_no_pairs(workload)
        or FARM in product_named_by_answer(workload.answers.get("product")).deployments
    )


def load_sharing_choices(workload: Entity) -> tuple[str, ...]:
    """Return the answers to offer for the question on load sharing.

    For a pair of an unlisted product, they also ask whether it keeps data, which only the user
    knows.
    """
    if _is_other_product_with_one_pair_at_most(workload):
        return STATELESS, STATEFUL, STANDALONE
    return FARM, STANDALONE


def current_load_sharing_choice(workload: Entity) -> str | None:
    """Return the entry of ``load_sharing_choices`` that matches the workload's answers, or None."""
    answers = workload.answers
    if _is_other_product_with_one_pair_at_most(workload) and answers.get("stateful") == "no":
        return STATELESS
    if answers.get("deployment") in SHARING_DEPLOYMENTS:
        return FARM
    if answers.get(SHARES_LOAD) == "yes":
        return STATEFUL if _is_other_product_with_one_pair_at_most(workload) else FARM
    is_standalone = SHARES_LOAD not in answers and answers.get("deployment") == STANDALONE
    return STANDALONE if is_standalone or answers.get(SHARES_LOAD) == "no" else None


def with_load_sharing_answered(
    design: Design, name: str, *, shared: bool, stateless: bool = False
) -> Design:
    """Return the design with the answer on whether a workload's servers share the load.

    A preference that contradicts the answer is dropped. If the workload has other machines besides
    its pairs, the only effect is that each pair is kept on different hosts.
    """
    workload = design.workload(name)
    edits = _answer_edits_for_load_sharing(workload, shared=shared, stateless=stateless)
    is_balanced = edits.get("stateful") == "no" or edits.get("deployment") in SHARING_DEPLOYMENTS
    if edits and (workload.answers.get("wishes.guest_layer") in _BALANCERS) != is_balanced:
        edits["wishes.guest_layer"] = None
    if SHARES_LOAD in workload.answers:
        edits[SHARES_LOAD] = "yes" if shared else "no"
    return with_answers_at_place(design, Place("workload", (name,)), edits)


def _answer_edits_for_load_sharing(
    workload: Entity, *, shared: bool, stateless: bool
) -> dict[str, Value | None]:
    """Return the changes of answers that let one server take over from another, or end that."""
    if _is_other_product_with_one_pair_at_most(workload):
        return {"stateful": "no" if stateless else None}
    deployments = product_named_by_answer(workload.answers.get("product")).deployments
    sharing = next((word for word in SHARING_DEPLOYMENTS if word in deployments), None)
    if sharing is None or (shared and not is_load_sharing_asked_for_all_servers(workload)):
        return {}
    return {"deployment": sharing if shared else STANDALONE}


def _is_other_product_with_one_pair_at_most(workload: Entity) -> bool:
    """Return whether the product is "other" and the machines form one pair, or no pair at all.

    For such a workload, whether it keeps data decides if one server can take over.
    """
    return workload.answers.get("product") == "other" and is_single_pair_or_has_no_pairs(workload)
