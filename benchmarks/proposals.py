"""Processor time and memory of ``propose``, start included: the least of two runs.

The estates leave storage, hosts and deployments open and have a distant recovery site.
"""

from __future__ import annotations

import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from benchmarks.figures import Figure
from cli.progress import QUIET_SECONDS
from facts.design_file import write
from tests.support.random_estates import random_estate

_ORDINARY = 300
_MEASURED_COMMAND = """
import time
from benchmarks.machine import peak_of_memory
from cli.main import program
assert program() in (0, 1)
print(time.process_time(), peak_of_memory() or 0)
"""


def figures() -> Iterator[Figure]:
    """An ordinary and a very large estate."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "design.yaml")
        for machines, target in ((_ORDINARY, 2), (15_000, 15)):
            file.write_text(write(random_estate(1, machines, "far-site")), encoding="utf-8")
            seconds, peak, progress = min(_run("propose", file) for _ in range(2))
            what = f"`propose`, {machines:,} VMs"
            yield Figure(what, seconds, " s", target, listed=True)
            yield Figure(f"{what}, memory", peak / 10**6 or None, " MB", 300)
            if seconds > QUIET_SECONDS:
                yield Figure(f"{what}, lines of progress", progress, "")


def _run(verb: str, file: Path) -> tuple[float, float, int]:
    command = [sys.executable, "-c", _MEASURED_COMMAND, verb, str(file)]
    run = subprocess.run(command, capture_output=True, check=True)
    seconds, peak = map(float, run.stdout.splitlines()[-1].split())
    return seconds, peak, len(run.stderr.splitlines())
