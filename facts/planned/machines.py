"""Applies a workload's planned values to its listed VMs, which are listed as they are today."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from facts.design import Entity
from facts.planned.values import is_known_value, planned_values_by_question
from facts.question_bank import Value
from facts.releases import release_sort_key, releases_allowed_by_answer
from facts.sections.machines import Machine


class _Column(NamedTuple):
    """A column of the list, with the doubt and the cells that describe only today's value."""

    name: str
    doubt: str
    cleared: Mapping[str, Any]


_COLUMNS = {
    "processors": _Column("processors", "processors", {"load_percent": None, "load_kind": ""}),
    "memory": _Column("memory_gb", "memory", {}),
    "disk_gb": _Column("disk_gb", "disk", {"used_gb": None}),
    "guest_system": _Column("guest_system", "", {"system": ""}),
}


def machines_as_planned(workload: Entity) -> tuple[Machine, ...]:
    """Return the listed VMs with the sizes and the guest OS that are planned for the workload.

    The plan applies to each VM that has the value which it replaces. A plan that raises the value
    also lifts the other VMs below it. No other VM is made smaller or older.
    """
    machines = workload.machines
    for question, value in planned_values_by_question(workload).items():
        if column := _COLUMNS.get(question):
            today = workload.today[question]
            machines = tuple(_with_planned_cell(machines, column, today=today, planned=value))
    return machines


def _with_planned_cell(
    machines: Sequence[Machine], column: _Column, *, today: Value | None, planned: Value
) -> Iterator[Machine]:
    cells = [getattr(vm, column.name) for vm in machines]
    are_alike = len(set(cells)) == 1
    lowers = is_known_value(today) and _is_below(planned, today)
    for vm, cell in zip(machines, cells, strict=True):
        is_replaced = are_alike or not cell or cell == today
        if cell != planned and (is_replaced or (not lowers and _is_below(cell, planned))):
            doubts = tuple(doubt for doubt in vm.doubts if doubt != column.doubt)
            changes: dict[str, Any] = {column.name: planned, **column.cleared}
            yield replace(vm, doubts=doubts, **changes)
        else:
            yield vm


def _is_below(one: float | str | None, other: float | str | None) -> bool:
    """Return whether a size is smaller than another, or a release older."""
    if isinstance(one, (int, float)) and isinstance(other, (int, float)):
        return one < other
    releases, theirs = (releases_allowed_by_answer(str(word)) for word in (one, other))
    return bool(releases and theirs) and release_sort_key(releases[0]) < release_sort_key(theirs[0])
