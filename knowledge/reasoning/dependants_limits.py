"""Finds the RPO that a workload must meet because other workloads keep their data on it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from graphlib import TopologicalSorter
from typing import NamedTuple

from facts.answers import Answer
from facts.dependencies import (
    resolve_dependencies,
    servers_assumed_as_dependencies,
    with_transitive_dependencies,
)
from facts.design import Design
from facts.products import Trait, has_trait
from facts.question_bank import NO_LIMIT, UNKNOWN
from knowledge.tables.product_support import needs_database

LOSS_FIELDS = {
    "disaster.loss": "dependant_disaster_loss",
    "tolerated.loss": "dependant_tolerated_loss",
}
"""For each question on the loss of data, the field that holds the answer of a dependant."""
_SQL_SERVER = "sql-server"
_Resolved = Mapping[str, Mapping[str, Answer]]


class DependantLimit(NamedTuple):
    """The data loss that a dependent workload tolerates; it may depend directly or indirectly."""

    dependant: str
    answer: Answer


def tighter_loss_limits_from_dependants(
    design: Design, answers: _Resolved
) -> dict[str, tuple[DependantLimit, ...]]:
    """Return each provider's tightest data loss limits from dependants, if below its own."""
    listed, _ = resolve_dependencies(design.workloads)
    holders = _data_providers_by_workload(design, answers, listed)
    dependants_first = [*TopologicalSorter(holders).static_order()][::-1]
    limits: dict[str, tuple[DependantLimit, ...]] = {}
    for question in LOSS_FIELDS:
        passed_on: dict[str, list[DependantLimit]] = {}
        for name in dependants_first:
            own = DependantLimit(name, answers[name][question])
            inherited = sorted(passed_on.get(name, ()), key=lambda limit: limit.dependant)
            tightest = min((own, *inherited), key=_limit_seconds)
            if own.answer.value == UNKNOWN and inherited:  # it may turn out to be the looser one
                tightest = min(inherited, key=_limit_seconds)
            if tightest is not own:
                limits[name] = (*limits.get(name, ()), tightest)
            product = answers[name]["product"]
            for provider in holders.get(name, ()):
                passed = [*filter(_is_finite_or_unknown_limit, (own, tightest))]
                if product.value == UNKNOWN and provider not in listed.get(name, ()):
                    # only the product can tell whether the limit reaches this database
                    its_own = _limit_seconds(DependantLimit(provider, answers[provider][question]))
                    matters = _limit_seconds(tightest) < its_own
                    undecided = replace(product, question=own.answer.question)
                    passed = [DependantLimit(name, undecided)] if matters else []
                passed_on.setdefault(provider, []).extend(passed)
    return limits


def _limit_seconds(limit: DependantLimit) -> int:
    """Return the seconds of a limit; -1 if it is unknown, since it may be tighter than any."""
    value = limit.answer.value
    return value if isinstance(value, int) else -1 if value == UNKNOWN else NO_LIMIT


def _is_finite_or_unknown_limit(limit: DependantLimit) -> bool:
    return _limit_seconds(limit) < NO_LIMIT


def _data_providers_by_workload(
    design: Design, answers: _Resolved, listed: Mapping[str, Sequence[str]]
) -> dict[str, list[str]]:
    """Return the providers that may keep each workload's data.

    These are the named providers except infrastructure. A workload that may need a database but
    names none also gets the likely SQL Server.
    """
    products = {name: resolved["product"].value for name, resolved in answers.items()}
    holders = {
        name: [other for other in providers if not has_trait(products[other], Trait.INFRASTRUCTURE)]
        for name, providers in listed.items()
    }
    servers = [workload for workload in design.workloads if products[workload.name] == _SQL_SERVER]
    below = with_transitive_dependencies(listed, (server.name for server in servers))
    for name, resolved in answers.items() if servers else ():
        is_named = any(products[provider] == _SQL_SERVER for provider in listed.get(name, ()))
        product = products[name]
        may_need = product == UNKNOWN or needs_database(product, resolved["deployment"].value)
        if may_need and not (is_named or name in below):
            assumed = servers_assumed_as_dependencies(design, design.workload(name), servers)
            holders[name] = [*holders.get(name, ()), *assumed]
    return holders
