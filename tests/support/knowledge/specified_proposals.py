"""Open estates, and what writing one of their proposed values into them changes."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Iterator

from facts.design import Design, Entity, Link
from facts.question_bank import Value, by_id
from knowledge.advice import Advice
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.changes import Change, Point, design_with_changes
from knowledge.search.proposals.variants import recommended

SHAPES = ("one-site", "recovery-site", "near-sites", "branch", "two-buildings")
_PRODUCTS = ("sql-server", "file-server", "web-server")
_PREMISES = ({}, {}, {"shared_storage.s2d": "no"}, {"growth_percent": 30})
_MINUTE, _HOUR = 60, 3600


def open_estate(seed: int) -> Design:
    """A few workloads with limits, at new sites whose platform is open."""
    source, shape = random.Random(seed), SHAPES[seed % len(SHAPES)]
    limits: dict[str, Value] = {"tolerated.outage": source.choice((900, 1800, 8 * _HOUR))}
    sites, links = [Entity("Main")], []
    if shape == "near-sites":
        sites = [Entity("Main", {"witness.azure": "yes"}), Entity("Second", {"role": "dr"})]
        links = [Link(("Main", "Second"), {"round_trip": "up-to-5"})]
        limits |= {"disaster.outage": 15 * _MINUTE, "disaster.loss": 0}
    elif shape == "two-buildings":
        sites = [Entity("Main", {"witness.two_places": "yes", "places.round_trip": "up-to-1"})]
        limits |= {"disaster.outage": _HOUR, "disaster.loss": 0}
    elif shape != "one-site":
        sites.append(Entity("Second", {"role": "dr"} if shape == "recovery-site" else {}))
        links = [Link(("Main", "Second"), {"round_trip": "more", "replica_mbps": 10_000})]
    if shape == "recovery-site":
        limits |= {"disaster.outage": 8 * _HOUR, "disaster.loss": _HOUR}

    def workload(name: str, product: str, memory: int, more: dict[str, Value]) -> Entity:
        sizes = {"processors": max(2, memory // 8), "memory": memory, "disk_gb": 10 * memory}
        return Entity(name, {"site": "Main", "product": product, **sizes, **limits, **more})

    tight: dict[str, Value] = source.choice(({}, {"tolerated.outage": _MINUTE}))
    workloads = [
        workload("AD", "ad-domain-controller", 4, source.choice(({}, {"instances": 2}))),
        workload("Core", source.choice(_PRODUCTS), source.choice((16, 64)), tight),
        workload(
            "Apps", "other", source.choice((8, 32)), {"instances": source.choice((2, 2, 20, 70))}
        ),
    ]
    if shape == "branch":
        outage = source.choice((15 * _MINUTE, 8 * _HOUR))
        workloads.append(
            workload("Shop", "other", 8, {"site": "Second", "tolerated.outage": outage})
        )
    sites[0] = Entity("Main", {**sites[0].answers, **source.choice(_PREMISES)})
    return Design(sites=tuple(sites), links=tuple(links), workloads=tuple(workloads))


def proposed_values(design: Design, advice: Advice) -> Iterator[Change]:
    """Each proposed answer, and each chosen option as a preference."""
    joined = [site.name for site in design.sites] if design.sites != advice.design.sites else []
    for point, value in (*_proposed_answers(advice), *_chosen_options(advice)):
        if not joined or point.entity != "site":
            yield point, value
        elif not point.question.startswith(("places.", "clusters.")):  # asked of one site only
            share = int(value) // 2 if point.question == "host_count" else value
            yield from ((Point("site", (name,), point.question), share) for name in joined)


def _proposed_answers(advice: Advice) -> Iterator[Change]:
    for owner, answers in advice.design.proposed.items():
        entity, _, name = owner.partition(":")
        for question, value in answers.items():
            yield Point(entity, (name,) if name else (), question), value


def _chosen_options(advice: Advice) -> Iterator[Change]:
    for decision in advice.decisions:
        wish = by_id(decision.subject).get(f"wishes.{decision.topic}")
        if wish and decision.leading != "none" and decision.leading in wish.words:
            yield Point(decision.subject, (decision.name,), wish.id), decision.leading


def status_and_hardware(advice: Advice) -> Counter[tuple[str, ...]]:
    """The status, the hosts of each cluster and the order list."""
    result = assessment_of(advice)
    found: Counter[tuple[str, ...]] = Counter([("status", str(result.status))])
    for cluster in result.blueprint.clusters.values():
        found[cluster.site, "hosts", cluster.storage.kind] += cluster.hosts or 0
    for item in result.order_items:
        found[item.site, item.price_code] += item.count
    return found


def differences_when_specified(
    design: Design, advice: Advice, change: Change
) -> dict[tuple[str, ...], tuple[int, int]]:
    """What differs, with its count before and after, once the design has one more answer."""
    specified = recommended(design_with_changes(design, [change]), advice.as_of, advice)
    before, after = status_and_hardware(advice), status_and_hardware(specified)
    if change[0].question == "witness.share":  # a specified device counts as owned
        site = change[0].label
        for counts, own in ((before, advice), (after, specified)):
            counts.pop((site, "witness-nas"), 0)
            # At a third location it takes no port of the site's switches.
            counts[site, "switch-port/1g"] -= sum(
                (part.kind, part.state, part.place.site) == ("witness-nas", "new", site)
                for part in assessment_of(own).blueprint.parts_used_by_site(site)
            )
    return {key: (before[key], after[key]) for key in before | after if before[key] != after[key]}
