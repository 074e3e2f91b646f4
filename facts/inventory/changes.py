"""What an update reports about a design and a newer inventory."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from facts.design import Entity
from facts.question_bank import Value


@dataclass(frozen=True)
class InventoryChange:
    """One difference between the design and the inventory.

    ``kind`` is ``added``, ``removed``, ``resized``, ``changed``, ``measured`` or ``elsewhere`` for
    a machine of the workload ``owner``; ``followed`` or ``differs`` for the answer to the question
    ``name``; ``dropped`` or ``emptied`` for a workload; ``untouched`` for a site.

    ``replica-lost``, ``replica-new`` and ``replica-changed`` are also said of a machine. ``split``
    is said of a new workload whose machines come from ``owner``, and ``overridden`` of one whose
    override asks for a lost replica. ``unlisted`` is said of a cluster or host of the site
    ``owner``. ``hosts-kept`` and ``hosts-unlisted`` are said of a site whose hosts are listed only
    in part: the first keeps all of them as they were, the second those that are missing.

    ``values`` holds field, old value and new value.
    """

    kind: str
    name: str
    owner: str = ""
    values: tuple[tuple[str, object, object], ...] = ()


def with_missing_answers_filled(
    entity: Entity, stated: Mapping[str, Value], changes: list[InventoryChange]
) -> Entity:
    """Fill in missing answers. An answer that differs from the inventory stays and is reported."""
    answers = dict(entity.answers)
    for key, value in stated.items():
        if answers.get(key) != value:
            kind = "differs" if key in answers else "followed"
            changes.append(
                InventoryChange(kind, key, entity.name, ((key, answers.get(key), value),))
            )
            answers.setdefault(key, value)
    return replace(entity, answers=answers)
