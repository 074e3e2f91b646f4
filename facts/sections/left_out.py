"""Machines that a design knows and does not plan for, and their table in the design file."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from facts.question_bank import by_id
from facts.sections.machines import (
    COLUMNS,
    DETAIL_COLUMNS,
    Machine,
    csv_text_with_heading,
    machine_field_as_cell_text,
    machine_from_cells,
    numbered_rows_of_machine_csv,
    table_columns_needed_for_machines,
    validated_name_cell,
    validated_word_cell,
)

CHOSEN, UNSUPPORTED, OFF = "chosen", "unsupported", "off"
REASONS = (
    CHOSEN,
    UNSUPPORTED,
    OFF,
    "retired",
    "out-of-scope",
    "physical",
    "template",
    "placeholder",
    "platform",
    "controller",
    "clone",
)
"""Why a machine is left out: by the architect's decision, or for what it is."""
STILL_RUNNING = (CHOSEN, UNSUPPORTED, "out-of-scope")
"""The reasons for which a left-out server stays in use, so that it needs another platform."""
OWN_COLUMNS = ("reason", "site", "workload", "product", "tier", "remark")


@dataclass(frozen=True, slots=True)
class LeftOut:
    """A machine that is left out of the sizing, with the data needed to include it again.

    ``reason`` is one of REASONS. Its ``site``, ``workload`` and ``tier`` need not exist in the
    design. ``remark`` is what the customer's list says about keeping or retiring the machine.
    """

    machine: Machine
    reason: str
    site: str = ""
    workload: str = ""
    product: str = ""
    tier: str = ""
    remark: str = ""

    @property
    def needs_platform(self) -> bool:
        """Whether the machine goes on running outside the design."""
        return self.reason in STILL_RUNNING and self.machine.power != "off"


def left_out_machines_as_csv(entries: Sequence[LeftOut]) -> str:
    """Return the left-out machines as CSV text, which ``parse_left_out_machines_csv`` reads."""
    details = table_columns_needed_for_machines([entry.machine for entry in entries])[
        len(COLUMNS) :
    ]
    filled_own_columns = [
        name for name in OWN_COLUMNS if any(getattr(entry, name) for entry in entries)
    ]
    columns = (*COLUMNS, *filled_own_columns, *details)
    rows = (
        [
            getattr(entry, name)
            if name in filled_own_columns
            else machine_field_as_cell_text(entry.machine, name)
            for name in columns
        ]
        for entry in entries
    )
    return csv_text_with_heading(columns, rows)


def parse_left_out_machines_csv(text: str) -> tuple[LeftOut, ...]:
    """Return the left-out machines of a CSV text. Raise MachineProblem at an invalid line."""
    rows = numbered_rows_of_machine_csv(text, (*OWN_COLUMNS, *DETAIL_COLUMNS))
    return tuple(left_out_machine_from_cells(cells, line) for line, cells in rows)


def left_out_machine_from_cells(cells: Mapping[str, str], line: int = 0) -> LeftOut:
    """Return the left-out machine of one table row. Raise MachineProblem if it is invalid."""
    site, workload, tier, remark = (
        validated_name_cell(text, line) if (text := cells.get(name, "")).strip() else ""
        for name in ("site", "workload", "tier", "remark")
    )
    products = by_id("workload")["product"].words
    return LeftOut(
        machine=machine_from_cells(cells, line),
        reason=validated_word_cell(cells.get("reason", "").strip(), REASONS, line) or CHOSEN,
        site=site,
        workload=workload,
        product=validated_word_cell(cells.get("product", "").strip(), products, line),
        tier=tier,
        remark=remark,
    )
