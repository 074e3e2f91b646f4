"""The sizes with which a machine of a role starts, until somebody enters its real ones.

They are our judgement for a small or medium estate, not a vendor's sizing.
"""

from __future__ import annotations

from facts.design import SIZES, Entity
from facts.products import products

QUESTIONS = SIZES
TYPICAL = {key: product.size for key, product in products().items()}
COMMON = ("ad-domain-controller", "file-server", "sql-server", "exchange", "web-server", "other")
"""The products that have a button of their own, in the order of the buttons."""


def has_typical_size(workload: Entity) -> bool:
    """Return whether a workload still has the sizes that came with a role.

    The sizes are compared too, since they may have been edited in the design file. Those of an
    application server stay behind if its product is changed among the other answers.
    """
    sizes = tuple(workload.answers.get(question) for question in QUESTIONS)
    own = TYPICAL.get(str(workload.answers.get("product")), TYPICAL["other"])
    is_left_over = sizes == TYPICAL["other"] != tuple(map(max, own, TYPICAL["other"]))
    return workload.typical_size and not workload.machines and (sizes == own or is_left_over)
