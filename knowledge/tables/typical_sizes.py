"""The sizes that a VM of each role starts with, until somebody enters the real sizes.

They are our judgement for a small or medium estate, not a vendor's sizing.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from facts.design import SIZES, Entity
from facts.products import products_by_id
from facts.question_bank import Value

QUESTIONS = SIZES
TYPICAL = {key: product.size for key, product in products_by_id().items()}
COMMON = ("ad-domain-controller", "file-server", "sql-server", "exchange", "web-server", "other")
"""The products that have a button of their own, in the order of the buttons."""


def size_questions_still_at_preset(workload: Entity) -> tuple[str, ...]:
    """Return the size questions whose answers are still the presets of the workload's role.

    The values are compared too, because they may have been edited in the design file. The presets
    of an application server remain presets if its product is changed later, like any other answer.
    """
    if not workload.typical_size or workload.machines:
        return ()
    sizes = tuple(workload.answers.get(question) for question in QUESTIONS)
    product_sizes = TYPICAL.get(str(workload.answers.get("product")), TYPICAL["other"])
    if sizes == TYPICAL["other"] != tuple(map(max, product_sizes, TYPICAL["other"])):
        return QUESTIONS
    return tuple(
        key
        for key, size, usual in zip(QUESTIONS, sizes, product_sizes, strict=True)
        if size == usual
    )


def with_edited_questions_confirmed(workload: Entity, edits: Mapping[str, Value | None]) -> Entity:
    """Return the workload with the edited questions no longer marked as presets.

    Its answers do not change. If one size is corrected, the other sizes remain presets. If a preset
    value is entered, all sizes count as confirmed.
    """
    if workload.typical_size:
        entered = {key: value for key, value in edits.items() if value is not None}
        kept = {key: value for key, value in workload.answers.items() if key not in edits}
        typical = size_questions_still_at_preset(replace(workload, answers=kept | entered))
        if typical and edits.keys().isdisjoint(typical):
            return workload.confirming(edits.keys() - set(QUESTIONS))
    return workload.confirming(edits)
