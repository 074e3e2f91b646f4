"""Made-up estates whose requirements can be met, with the whole architecture left open."""

from __future__ import annotations

import random

from facts.design import Design, Entity, Link
from facts.question_bank import Value
from facts.sections.machines import Machine

TOPOLOGIES = ("one-room", "two-rooms", "near-site", "far-site")
_SINGLE = ("sql-server", "ad-domain-controller", "exchange", "file-server")
_GROUP_SIZE = 250


def random_estate(seed: int, machines: int, topology: str) -> Design:
    """A few single servers with tight limits, and all other machines in groups."""
    source = random.Random(seed)
    main: dict[str, Value] = {"host_release": "2025", "growth_percent": source.choice((10, 30))}
    if topology == "two-rooms":
        main |= {"witness.two_places": "yes", "places.round_trip": "up-to-1"}
    sites, links = [Entity("Main", main)], []
    if topology.endswith("site"):
        sites.append(Entity("DR", {"role": "dr", "host_release": "2025"}))
        round_trip = "up-to-5" if topology == "near-site" else "more"
        links.append(Link(("Main", "DR"), {"round_trip": round_trip, "replica_mbps": 400_000}))
    groups = [(product, 1) for product in _SINGLE[: machines - 1]]
    left = machines - len(groups)
    groups += [("other", min(_GROUP_SIZE, left - done)) for done in range(0, left, _GROUP_SIZE)]
    workloads = (
        Entity(
            f"W{number}",
            _answers(source, product, topology),
            tuple(_machine(source, f"vm-{number}-{index}") for index in range(count)),
        )
        for number, (product, count) in enumerate(groups)
    )
    return Design(sites=tuple(sites), links=tuple(links), workloads=tuple(workloads))


def _answers(source: random.Random, product: str, topology: str) -> dict[str, Value]:
    answers: dict[str, Value] = {"site": "Main", "product": product, "guest_system": "2022"}
    if product == "exchange":
        answers["product_release"] = "2025"  # else its support is an open question
    critical = product in ("sql-server", "exchange")
    answers["tolerated.outage"] = source.choice((60, 300, 900)) if critical else 900
    if topology != "one-room":
        outage = source.choice((300, 14_400)) if critical and topology != "far-site" else 14_400
        answers |= {"survive.site": "yes", "disaster.outage": outage, "disaster.loss": 900}
    return answers


def _machine(source: random.Random, name: str) -> Machine:
    processors = source.choice((2, 2, 4, 4, 8))
    return Machine(
        name, processors, processors * source.choice((2, 4, 8)), source.choice((80, 200, 500))
    )
