"""Gives a workload other machines, and updates the answers that only repeat their values."""

from __future__ import annotations

from dataclasses import replace

from facts import tiers
from facts.design import Entity
from facts.inventory.changes import InventoryChange
from facts.inventory.to_design import workload_answers_implied_by_machines
from facts.sections.machines import Machine

_IMPORTED = {"site", "product", "guest_system", "product_release", "sql_edition"}
"""Answers that an import gives besides those that follow from the table of machines."""


def with_machines_replaced(workload: Entity, machines: tuple[Machine, ...]) -> Entity:
    """Return the workload with other machines, of which there must be at least one.

    Answers that were derived from the old machines are derived again from the new ones.
    """
    return replace_machines_or_drop_workload(workload, machines, [], needed=True)[0]


def replace_machines_or_drop_workload(
    old: Entity, machines: tuple[Machine, ...], changes: list[InventoryChange], *, needed: bool
) -> list[Entity]:
    """Return the workload with its new machines and updated derived answers, as a list of one.

    The list is empty if the workload is dropped. That happens when it has no machines left, is not
    ``needed``, and has no answers or overrides from the architect.
    """
    if machines == old.machines:
        return [old]
    product = str(old.answers.get("product"))
    before, after = (
        workload_answers_implied_by_machines(product, old.machines),
        workload_answers_implied_by_machines(product, machines),
    )
    if not machines:
        architect_answers = {
            key for key, value in old.answers.items() if before.get(key) != value
        } - _IMPORTED
        keep = bool(architect_answers - {tiers.QUESTION} or old.overrides or needed)
        changes.append(InventoryChange("emptied" if keep else "dropped", old.name))
        return [replace(old, machines=())] if keep else []
    answers = dict(old.answers)
    for key in {**before, **after}:
        given, new = answers.get(key), after.get(key)
        if new in (given, before.get(key)):
            continue
        follows = given in (None, before.get(key))
        if follows and new is None:
            del answers[key]
        elif follows and new is not None:
            answers[key] = new
        # sizes that follow are already listed machine by machine
        if key not in ("processors", "memory", "disk_gb") if follows else new is not None:
            kind = "followed" if follows else "differs"
            changes.append(InventoryChange(kind, key, old.name, ((key, given, new),)))
    return [replace(old, answers=answers, machines=machines)]
