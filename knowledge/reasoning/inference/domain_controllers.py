"""Counts the domain controllers of the whole design for the facts of each controller."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from facts.answers import Answer
from facts.environments import ENVIRONMENT, TESTING
from facts.products import CONTROLLER
from facts.question_bank import NO_LIMIT, NOT_APPLICABLE, NOT_STATED, UNKNOWN, Value
from knowledge.reasoning.resolved_answers import Answers
from knowledge.reasoning.subject_facts import WideFact
from knowledge.verdicts import three_valued_and, three_valued_equals, three_valued_or

LOCAL_CONTROLLER = "local_controller"
"""The question about a site's domain controller that is not one of its workloads."""
ON_SERVER = "server"
BESIDE_HOSTS = ("outside", ON_SERVER)
"""Its answers for a controller that does not run on the hosts: an owned one, and a new one."""
COUNTED_FROM: Mapping[str, tuple[str, ...]] = {
    "domain_controllers": (
        "product",
        "instances",
        "deployment",
        "directory.outside",
        "survive.site",
        "second_copy.site",
    ),
    "controller_at_another_site": ("product", "deployment", "survive.site", "second_copy.site"),
    "neighbour_has_partner": ("product", "deployment", "survive.site", "second_copy.site"),
    "neighbour_has_one_outside": ("product", "directory.outside"),
    "controllers_share_a_site": ("product", "instances", "deployment"),
}
"""The questions about every controller of a design from which each field is counted."""
_NEED_A_LINK = ("controller_at_another_site", "neighbour_has_partner")
_SEVERAL = 2
"""Controllers of a deployment of several that states no number."""


class Peers(NamedTuple):
    """The number of controllers in a design, and where they stand as one workload sees them.

    A neighbour is a controller of another workload at the same site. Its partner at another site
    counts only for a workload that names no site for a copy of its own.
    """

    total: Value
    elsewhere: Value
    several_here: Value
    beside_hosts: Value
    has_neighbour: Value
    neighbour_has_partner: Value
    neighbour_has_one_outside: Value


_NO_CONTROLLER = Peers._make(NOT_APPLICABLE for _ in Peers._fields)


def set_domain_controller_fields(fact: WideFact, name: str, design: Answers) -> None:
    """Set how many controllers the design has, and whether others are here or elsewhere.

    The fields do not apply to other products, so those do not depend on the controllers.
    """
    subject = design.workloads[name]
    peers, count = domain_controller_count_and_spread(name, design), "instances"
    if subject["instances"].value == 1 and peers.has_neighbour in ("yes", UNKNOWN):
        # The controllers of a site are each other's partners, whichever workload lists them.
        count = "workload_instances"
        fact.set_from_fact(replace(fact.origins["instances"], field=count))
        together = _SEVERAL if peers.has_neighbour == "yes" else UNKNOWN
        fact.derive("instances", together, "controllers_share_a_site")
    fact.derive("domain_controllers", peers.total, "product", count, "deployment")
    fact.derive("controller_at_another_site", peers.elsewhere, "product")
    fact.derive("controller_beside_hosts", peers.beside_hosts, "product")
    fact.derive("controllers_share_a_site", peers.several_here, "product", count, "deployment")
    fact.derive("neighbour_has_partner", peers.neighbour_has_partner, "product")
    fact.derive("neighbour_has_one_outside", peers.neighbour_has_one_outside, "product")
    wish, served = subject["wishes.second_copy"], peers.neighbour_has_partner
    if wish.value == "application" and served in ("yes", UNKNOWN):
        # The neighbour's partner is the copy that is wished for.
        left = "none" if served == "yes" else UNKNOWN
        fact.derive(wish.question.field, left, "neighbour_has_partner")


def unknown_answers_behind_controller_field(
    field: str, design: Answers
) -> Iterator[tuple[str, str]]:
    """Yield the entity and question of each unknown answer that a field is counted from."""
    for question in COUNTED_FROM.get(field, ()):
        for name, answers in design.workloads.items():
            may_be_one = answers["product"].value in (CONTROLLER, UNKNOWN)
            if may_be_one and answers[question].value == UNKNOWN:
                yield f"workload:{name}", question
    for link in design.links if field in _NEED_A_LINK else ():
        if link.answers.get("connected") == UNKNOWN:
            yield f"link:{link.name}", "connected"
    if field in COUNTED_FROM:
        yield from _unknown_answers_on_who_is_served(design)


def _unknown_answers_on_who_is_served(design: Answers) -> Iterator[tuple[str, str]]:
    for name, answers in design.workloads.items():
        if answers["product"].value not in (CONTROLLER, UNKNOWN):
            continue
        if answers[ENVIRONMENT].value == UNKNOWN:
            yield f"workload:{name}", ENVIRONMENT
        elif _is_for_tests(answers, design) == UNKNOWN:
            yield "design:", ENVIRONMENT
    for link in design.links:
        if link.answers.get("trust") == UNKNOWN:
            yield f"link:{link.name}", "trust"


def domain_controller_count_and_spread(workload: str, design: Answers) -> Peers:
    """Return what the design's controllers mean for a workload, if it may be one itself."""
    subject = design.workloads[workload]
    product, site = subject["product"].value, str(subject["site"].value)
    if product not in (CONTROLLER, UNKNOWN):
        return _NO_CONTROLLER
    peers = [*_controllers_that_may_stand_in(workload, design)]
    every = [_with_running_vms_only(workload, design), *peers]
    further = {
        name: shares_domain
        for name in _sites_with_unlisted_controller(design, every)
        if (shares_domain := _share_a_domain(design, site, name)) != "no"
    }
    number = _total_controller_count(every, unlisted=[*further.values()])
    there = [
        "yes" if answers["product"].value == CONTROLLER else UNKNOWN
        for answers in every
        if answers["site"].value != site
    ]
    there += [shares_domain for name, shares_domain in further.items() if name != site]
    neighbours = [answers for answers in peers if answers["site"].value == site]
    partnered = three_valued_or([_has_remote_partner(answers, design) for answers in neighbours])
    served = three_valued_and([partnered, _has_no_copy_site(subject)])
    off_hosts = site in further and design.sites[site][LOCAL_CONTROLLER].value in BESIDE_HOSTS
    found = (
        three_valued_or([*there, served]),
        _whether_site_has_several_controllers(site, every),
        "yes" if off_hosts else "no",
        three_valued_or(
            [three_valued_equals(other["product"].value, CONTROLLER) for other in neighbours]
        ),
        served,
        three_valued_or([*map(_has_controller_outside, neighbours)]),
    )
    # none of it holds for a workload that may turn out to be no controller
    return Peers(
        number, *(UNKNOWN if (product, fact) == (UNKNOWN, "yes") else fact for fact in found)
    )


def _controllers_that_may_stand_in(
    workload: str, design: Answers
) -> Iterator[Mapping[str, Answer]]:
    """Yield the answers of the other controllers. One that is in doubt has an unknown product."""
    served = design.workloads[workload]
    for name, answers in design.workloads.items():
        if name == workload or answers["product"].value not in (CONTROLLER, UNKNOWN):
            continue
        counts = three_valued_and(
            [
                "no" if design.particulars_of(name).running_controllers == 0 else "yes",
                _share_a_domain(design, str(served["site"].value), str(answers["site"].value)),
                _suits_environment(answers, served, design),
            ]
        )
        if counts == UNKNOWN:
            yield {**answers, "product": replace(answers["product"], value=UNKNOWN)}
        elif counts == "yes":
            yield _with_running_vms_only(name, design)


def _with_running_vms_only(workload: str, design: Answers) -> Mapping[str, Answer]:
    answers = design.workloads[workload]
    running, count = design.particulars_of(workload).running_controllers, answers["instances"]
    if running and isinstance(count.value, int) and count.value > running:
        return {**answers, "instances": replace(count, value=running)}
    return answers


def _share_a_domain(design: Answers, site: str, other: str) -> str:
    links = (link for link in design.links if {site, other} == {*link.between})
    trust = next((link.answers.get("trust") for link in links), None)
    return three_valued_equals(trust or "same-domain", "same-domain")


def _suits_environment(
    controller: Mapping[str, Answer], served: Mapping[str, Answer], design: Answers
) -> str:
    """Return whether a controller is in production, or the workload is for tests as well."""
    if controller[ENVIRONMENT].value == served[ENVIRONMENT].value == NOT_STATED:
        return "yes"
    in_production = three_valued_equals(_is_for_tests(controller, design), "no")
    return three_valued_or([in_production, _is_for_tests(served, design)])


def _is_for_tests(workload: Mapping[str, Answer], design: Answers) -> str:
    stated = workload[ENVIRONMENT].value
    environment = design.design[ENVIRONMENT].value if stated == NOT_STATED else stated
    return three_valued_equals(environment, TESTING)


def _has_remote_partner(workload: Mapping[str, Answer], design: Answers) -> str:
    """Return whether a workload is a controller with a running partner at another site."""
    needed = {"product": CONTROLLER, "deployment": "multi-master", "survive.site": "yes"}
    tests = [three_valued_equals(workload[key].value, value) for key, value in needed.items()]
    has_site = {"yes": "no", "no": "yes"}.get(_has_no_copy_site(workload), UNKNOWN)
    ends = {workload["site"].value, workload["second_copy.site"].value}
    links = (link for link in design.links if ends.issuperset(link.between))
    connected = (str(link.answers.get("connected", "yes")) for link in links)
    return three_valued_and([*tests, has_site, *connected])


def _has_controller_outside(workload: Mapping[str, Answer]) -> str:
    needed = {"product": CONTROLLER, "directory.outside": "yes"}
    return three_valued_and(
        [three_valued_equals(workload[key].value, value) for key, value in needed.items()]
    )


def _has_no_copy_site(workload: Mapping[str, Answer]) -> str:
    return three_valued_equals(workload["second_copy.site"].value, "none")


def _sites_with_unlisted_controller(
    design: Answers, controllers: Sequence[Mapping[str, Answer]]
) -> list[str]:
    """Name the sites with a controller that is outside the design or is to be added."""
    served = {answers["site"].value for answers in controllers}
    return [
        name
        for name, answers in design.sites.items()
        if (local := answers[LOCAL_CONTROLLER].value) in BESIDE_HOSTS
        or (local == "add" and name not in served)
    ]


def _whether_site_has_several_controllers(
    site: str, controllers: Sequence[Mapping[str, Answer]]
) -> Value:
    """Return ``yes``, ``no`` or ``unknown``."""
    here = [
        _controller_count_at_own_site(answers)
        for answers in controllers
        if answers["site"].value == site
    ]
    if sum(count for count in here if isinstance(count, int)) >= _SEVERAL:
        return "yes"
    return UNKNOWN if UNKNOWN in here else "no"


def _controller_count_at_own_site(workload: Mapping[str, Answer]) -> Value:
    machines, deployment = workload["instances"].value, workload["deployment"].value
    if UNKNOWN in (workload["product"].value, deployment, machines):
        return UNKNOWN
    if machines == NO_LIMIT:
        return _SEVERAL if deployment == "multi-master" else 1
    return machines


def _total_controller_count(
    listed: Sequence[Mapping[str, Answer]], *, unlisted: Sequence[str]
) -> Value:
    numbers = [_controller_count_including_remote(answers) for answers in listed]
    numbers += (1 if counts == "yes" else UNKNOWN for counts in unlisted)
    known = sum(count for count in numbers if isinstance(count, int))
    # unknown answers can only raise the count
    return UNKNOWN if UNKNOWN in numbers and known < _SEVERAL else known


def _controller_count_including_remote(workload: Mapping[str, Answer]) -> Value:
    """Return how many controllers a workload represents, including any stated to be elsewhere."""
    outside, deployment = workload["directory.outside"].value, workload["deployment"].value
    machines = _controller_count_at_own_site(workload)
    if UNKNOWN in (outside, machines):
        return UNKNOWN
    copy = (workload["survive.site"].value, workload["second_copy.site"].value)
    remote = deployment == "multi-master" and copy[0] != "no" and copy[1] != "none"
    if remote and machines == 1:
        return UNKNOWN if UNKNOWN in copy else _SEVERAL + (outside == "yes")
    return int(machines) + (outside == "yes")
