"""Processor time of commands against the previous release, which is unpacked from git.

Both get the same files, written by the release, and run in turns so that they meet the same
noise. A figure is the ratio of their least times.
"""

from __future__ import annotations

import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from benchmarks.commands import REFERENCE, ROOT, seconds_of_one_run
from benchmarks.figures import Figure

BASELINE = "e39b669c"
MAX_RATIO = 1.25
_TURNS = 5
_WRITE_DESIGNS = """
from dataclasses import replace
from pathlib import Path
from benchmarks import branches, estates
from facts.design_file import write
from tests.support.large_design import large_design
from tests.support.random_estates import random_estate

urgent = branches.estate(50)
patient = tuple(
    replace(workload, answers=workload.answers | {"tolerated.outage": 4 * 3600})
    if "tolerated.outage" in workload.answers
    else workload
    for workload in urgent.workloads
)
for name, design in {
    "distinct": estates.distinct(200),
    "large": large_design(),
    "huge": random_estate(1, 15_000, "far-site"),
    "urgent-branches": urgent,
    "patient-branches": replace(urgent, workloads=patient),
}.items():
    Path("examples", f"{name}.yaml").write_text(write(design), encoding="utf-8")
"""
_COMMANDS = (
    ("reference design", REFERENCE.name, "methods check json report bundle hangs-on"),
    ("300 VMs", "sized-vmware-exit-2025.yaml", "propose assess report"),
    ("15,000 VMs", "huge.yaml", "propose"),
    ("200 distinct workloads", "distinct.yaml", "assess report"),
    ("50 branches with an RTO of 15 minutes", "urgent-branches.yaml", "assess"),
    ("50 branches with an RTO of 4 hours", "patient-branches.yaml", "assess"),
    ("example inventory", "vmware-inventory.csv", "import"),
)


def figures() -> Iterator[Figure]:
    """Yield the ratio for the main verbs on small, open and large designs."""
    with released_code() as released:
        for name, file, verbs in _COMMANDS:
            for verb in verbs.split():
                what = f"`{verb}`, {name} ÷ the time of release {BASELINE}"
                ratio = _ratio(verb, released / "examples" / file, released)
                yield Figure(what, ratio, " times", MAX_RATIO)


@contextmanager
def released_code() -> Iterator[Path]:
    """Unpack the release into a temporary folder, and let it add large designs to its examples."""
    with tempfile.TemporaryDirectory() as folder:
        released = _unpacked(Path(folder))
        subprocess.run([sys.executable, "-c", _WRITE_DESIGNS], cwd=released, check=True)
        yield released


def _unpacked(folder: Path) -> Path:
    archive = folder / "released.zip"
    subprocess.run(["git", "archive", "-o", str(archive), BASELINE], cwd=ROOT, check=True)
    shutil.unpack_archive(archive, folder / "released")
    return folder / "released"


def _ratio(verb: str, file: Path, released: Path) -> float:
    now, before = [], []
    for _ in range(_TURNS):
        now.append(seconds_of_one_run(verb, file, ROOT))
        before.append(seconds_of_one_run(verb, file, released))
    return min(now) / min(before)
