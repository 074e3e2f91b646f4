"""Splits a column such as "4 vCPU / 16 GB / 200 GB" into one for each size."""

from __future__ import annotations

import re
from dataclasses import replace

from facts.inventory.tables import Cell, Table
from facts.visible_text import folded

_AMOUNT = r"[0-9][0-9.,]{0,12} ?[mgt]i?b?(?![a-z])(?: ?[x×*] ?[0-9]{1,2})?"
_UNIT = r"(?:v?cpus?|v?cores?|コア|c(?![a-z:]))"
_LABEL = r"(?:ram|mem(?:ory)?|メモリー?)"
_PROCESSORS = (
    re.compile(rf"(?<![0-9a-z.:=])([0-9]{{1,3}}) ?{_UNIT}(?! ?[:=x×] ?[0-9])"),
    re.compile(r"(?:v?cpus?|コア)数? ?[:=x×]? ?([0-9]{1,3})(?![0-9.]| ?[mgt]i?b)"),
)
"""With the word behind the number, and before it; memory is likely to be written the same way."""
_MEMORY = (
    re.compile(rf"({_AMOUNT}) ?{_LABEL}(?! ?[:=])"),
    re.compile(rf"{_LABEL} ?[:=]? ?({_AMOUNT})"),
)
_SAMPLE_ROWS, _MAX_COLUMNS, _MAX_CELL = 50, 60, 200


def with_split_sizes(table: Table, heading_row: int) -> Table | None:
    """The table with memory and disks in new columns; None if no column holds several sizes."""
    rows = table.rows
    width = max(map(len, rows), default=0)
    sample = rows[heading_row + 1 : heading_row + 1 + _SAMPLE_ROWS]
    for place in range(min(width, _MAX_COLUMNS) if heading_row >= 0 else 0):
        cells = [row[place] for row in sample if place < len(row) and row[place] != ""]
        if 2 * sum(all(_sizes(cell)[:2]) for cell in cells) > len(cells):
            padded = [[*row, *[""] * (width - len(row))] for row in rows]
            for row in padded[heading_row + 1 :]:
                row[place], *amounts = _sizes(row[place])
                row.extend(amounts)
            has_disks = any(row[-1] for row in padded[heading_row + 1 :])
            padded[heading_row][place] = "vCPU"
            padded[heading_row] += ("Memory", "Disk" if has_disks else "")
            return replace(table, rows=padded)
    return None


def _sizes(cell: Cell) -> tuple[str, str, str]:
    """Processors, memory and disks; a cell that is not understood is passed on, to be reported."""
    text = re.sub(r"(?<=[a-z]),", " ", folded(str(cell)[:_MAX_CELL]))
    for style, pattern in enumerate(_PROCESSORS):
        if processors := pattern.search(text):
            rest = f"{text[: processors.start()]} / {text[processors.end() :]}"
            labelled = _MEMORY[style].search(rest) or _MEMORY[1 - style].search(rest)
            if memory := labelled or re.search(f"({_AMOUNT})", rest):
                rest = f"{rest[: memory.start()]} / {rest[memory.end() :]}"
                disks = re.findall(_AMOUNT, re.sub(r"\([^()]*\)", "", rest))
                return processors[1], memory[1], "+".join(disks)
    return str(cell), "", ""
