"""What the workloads of a design take: how many machines each has, where, and of what size."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial

from facts.question_bank import NO_LIMIT, NOT_APPLICABLE, UNKNOWN, Value, by_id
from knowledge.advice import Advice
from knowledge.advisor import once_about
from knowledge.inference.subject_builder import answers_of, other_site

_FEWEST_TOGETHER = 2
"""Machines of a workload that protects itself, where their number is left to the design."""


@dataclass(frozen=True, slots=True)
class Size:
    """What a machine takes; None where nobody has stated it. Memory and disks in GB of 2**30."""

    memory: float | None = None
    processors: int | None = None
    disk: float | None = None


@dataclass(frozen=True, slots=True)
class Load:
    """The machines of a workload at a site, ``least`` to ``most`` of them, each of one size.

    ``apart`` are machines that belong on different hosts. ``copied`` ones are started only when
    their own site is lost. ``machine`` is the name of a single one that an inventory lists.
    """

    workload: str
    least: int
    most: int
    size: Size
    product: str = ""
    apart: bool = False
    copied: bool = False
    machine: str = ""


def taken(advice: Advice, topic: str, name: str) -> tuple[str, ...]:
    """The option taken, or those in the race, the foremost first.

    Where none is acceptable it is the one that comes closest; empty for a decision that does not
    arise.
    """
    decision = advice.decision(topic, name)
    if not decision.in_force:
        return ()
    return decision.racing or ((decision.fallback,) if decision.fallback else ())


def outcome(advice: Advice, topic: str, name: str, option: str) -> str:
    """Whether an option is taken: yes, no, or unknown while it is in the race."""
    options = taken(advice, topic, name)
    if option not in options:
        return "no"
    return "yes" if len(options) == 1 and not advice.decision(topic, name).provisional else UNKNOWN


def number(value: Value) -> int | None:
    """A number that was stated."""
    return value if isinstance(value, int) and value != NO_LIMIT else None


def machine_count(instances: Value, alone: str) -> tuple[int, int]:
    """Machines of a workload, at least and at most.

    Where the design is to say how many, protection by more than one machine takes two; ``alone``
    says whether the workload does without: yes, no or unknown.
    """
    if instances == UNKNOWN:
        return 1, by_id("workload")["instances"].most
    if isinstance(instances, int) and instances != NO_LIMIT:
        return instances, instances
    return (_FEWEST_TOGETHER if alone == "no" else 1), (1 if alone == "yes" else _FEWEST_TOGETHER)


def loads_at(advice: Advice, site: str) -> tuple[Load, ...]:
    """What runs at a site, and what is started there when another site is lost."""
    return tuple(advice.once("loads", partial(_loads_by_site, advice)).get(site, ()))


def _loads_by_site(advice: Advice) -> Mapping[str, list[Load]]:
    found: dict[str, list[Load]] = {}
    for names in advice.profiles:
        for name in names:
            for site, loads in once_about(
                advice, name, "loads", partial(_placed, advice, name)
            ).items():
                found.setdefault(site, []).extend(loads)
    return found


def _placed(advice: Advice, name: str) -> Mapping[str, list[Load]]:
    """The machines of a workload by their site."""
    answers = answers_of(advice)
    found = {str(answers.workloads[name]["site"].value): [*_loads(advice, name)]}
    if other := other_site(answers, name):
        found[other] = [*_copies(advice, name)]
    return found


def _loads(advice: Advice, name: str) -> Iterator[Load]:
    own = answers_of(advice).workloads[name]
    alone = outcome(advice, "guest_layer", name, "nothing")
    least, most = machine_count(own["instances"].value, alone)
    product = own["product"].value
    named = str(product) if product not in (UNKNOWN, NOT_APPLICABLE) else ""
    usual = Size(*[number(own[one].value) for one in ("memory", "processors", "disk_gb")])
    together = Load(name, least, most, usual, named, apart=alone == "no")
    listed = advice.design.workload(name).machines
    if not listed:
        yield together
    for one in listed:
        size = Size(
            usual.memory if one.memory_gb is None else one.memory_gb,
            usual.processors if one.processors is None else one.processors,
            usual.disk if one.disk_gb is None else one.disk_gb,
        )
        yield replace(together, least=1, most=1, size=size, machine=one.name)


def _copies(advice: Advice, name: str) -> Iterator[Load]:
    """Replicas start as they are; a product that copies its data itself runs a machine there."""
    replica = outcome(advice, "second_copy", name, "hyper-v-replica")
    own = outcome(advice, "second_copy", name, "application")
    loads = list(_loads(advice, name))
    if replica != "no":
        for load in loads:
            yield replace(load, least=load.least if replica == "yes" else 0, copied=True)
    if own != "no":
        largest = max(loads, key=lambda one: one.size.memory or 0)
        yield replace(largest, least=int(own == "yes"), most=1, apart=False, machine="")
