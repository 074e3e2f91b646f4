"""What stands in a workbook, read by a library that is not the one that writes it."""

from __future__ import annotations

import io
from typing import Any

import python_calamine


def cells_of(content: bytes) -> dict[str, list[list[Any]]]:
    """The rows of each sheet by its name."""
    book = python_calamine.CalamineWorkbook.from_filelike(io.BytesIO(content))
    return {
        name: book.get_sheet_by_name(name).to_python(skip_empty_area=False)
        for name in book.sheet_names
    }
