"""Processor time and peak memory of `report` on two designs with many faults. Needs Linux.

The *office* is an existing cluster with eight causes. The *retailer* asks for an RTO and RPO of 0.
Each runs in turns with the reference design.
"""

from __future__ import annotations

import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from benchmarks.commands import REFERENCE, ROOT
from benchmarks.figures import Figure
from benchmarks.harness.turns import in_turns
from benchmarks.release import WITH_PEAK_OF_MEMORY

_FAULTS = ROOT / "tests" / "support" / "designs" / "faults"


def figures() -> Iterator[Figure]:
    """The time of each design as a multiple of the reference design's, and its memory."""
    for name in ("office", "retailer"):
        with tempfile.TemporaryDirectory() as folder:
            command = [sys.executable, "-c", WITH_PEAK_OF_MEMORY, "report"]
            files = (_FAULTS / f"{name}.yaml", REFERENCE)
            faulty, reference = in_turns(
                *(
                    ([*command, str(file), "-o", str(Path(folder) / f"{file.stem}.md")], ROOT)
                    for file in files
                )
            )
        what = f"`report`, the {name} with many faults"
        yield Figure(
            f"{what} ÷ the reference design",
            faulty.seconds / reference.seconds,
            " times",
            5,
            listed=True,
        )
        yield Figure(
            f"memory of {what}", int(faulty.output.split()[-1]) / 1024, " MB", 500, listed=True
        )
