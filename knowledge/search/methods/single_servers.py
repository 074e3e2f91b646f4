"""Splits a workload of unrelated servers, so that each can get a partner of its own."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from itertools import count

from facts import dependencies
from facts.dependencies import join_depends_on_names, resolve_dependencies
from facts.design import Design, Entity, same_name
from facts.made_up_names import derived_name
from facts.pairs import SHARES_LOAD
from facts.scalars import MAX_NAME_LENGTH
from knowledge.search.changes import (
    with_edited_answers,
)


def split_into_single_servers(design: Design, workload: Entity) -> Iterator[Entity]:
    """Yield a workload for each VM, under a name that the design does not use yet."""
    of_several = ("instances", SHARES_LOAD)
    answers = {key: value for key, value in workload.answers.items() if key not in of_several}
    taken = {same_name(other.name) for other in design.workloads if other.name != workload.name}

    def server_named(name: str) -> Entity:
        former_name = workload.former_name if name == workload.name else ""
        role_name = name if workload.has_role_name else ""
        return replace(
            workload, name=name, answers=answers, former_name=former_name, role_name=role_name
        )

    for machine in workload.machines:
        name = next(_claim_unused_names(machine.name or workload.name, taken))
        yield replace(server_named(name), machines=(machine,)).named_by_advisor(name)
    if not workload.machines:
        names = _claim_unused_names(workload.name, taken)
        for _ in range(int(workload.answers["instances"])):
            yield server_named(next(names))


def _claim_unused_names(stem: str, taken: set[str]) -> Iterator[str]:
    """Yield unused names: the stem, then the stem with a number. Add each to ``taken``."""
    for number in count(1):
        suffix = f" {number}" if number > 1 else ""
        name = stem[: MAX_NAME_LENGTH - len(suffix)].strip() + suffix
        if same_name(name) not in taken:
            taken.add(same_name(name))
            yield derived_name(stem, name)


def with_workload_replaced(design: Design, name: str, parts: tuple[Entity, ...]) -> Design:
    """Return the design with ``parts`` in place of a workload, in dependencies on it too."""
    providers = resolve_dependencies(design.workloads)[0] if len(parts) > 1 else {}
    workloads: list[Entity] = []
    for workload in design.workloads:
        if workload.name == name:
            workloads += parts
        elif name in (needed := providers.get(workload.name, [])):
            names = [other for other in needed if other != name] + [part.name for part in parts]
            workloads.append(
                with_edited_answers(workload, {dependencies.QUESTION: join_depends_on_names(names)})
            )
        else:
            workloads.append(workload)
    return replace(design, workloads=tuple(workloads))
