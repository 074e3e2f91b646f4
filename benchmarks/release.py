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
from pathlib import Path

from benchmarks.commands import REFERENCE, ROOT, seconds_of_one_run
from benchmarks.figures import Figure

_BASELINE = "9efec59"
_TURNS = 5
_MAX_RATIO, _MAX_METHODS_RATIO = 1.25, 2 / 3
_WRITE_200 = """
import pathlib, sys
from benchmarks.estates import distinct
from facts.design_file import write
pathlib.Path(sys.argv[1]).write_text(write(distinct(200)), encoding="utf-8")
"""


def figures() -> Iterator[Figure]:
    """Yield the ratio for the main verbs on small, open and large designs."""
    with tempfile.TemporaryDirectory() as folder:
        released, large = _released_code(Path(folder)), Path(folder) / "design.yaml"
        subprocess.run([sys.executable, "-c", _WRITE_200, str(large)], cwd=released, check=True)
        examples = released / "examples"
        for name, file, verbs in (
            ("reference design", examples / REFERENCE.name, "methods check json report bundle"),
            ("300 VMs", examples / "sized-vmware-exit-2025.yaml", "propose assess report"),
            ("200 distinct workloads", large, "assess report"),
            ("example inventory", examples / "vmware-inventory.csv", "import"),
        ):
            for verb in verbs.split():
                what = f"`{verb}`, {name} ÷ the time of release {_BASELINE}"
                most = _MAX_METHODS_RATIO if verb == "methods" else _MAX_RATIO
                yield Figure(what, _ratio(verb, file, released), " times", most)


def _released_code(folder: Path) -> Path:
    archive = folder / "released.zip"
    subprocess.run(["git", "archive", "-o", str(archive), _BASELINE], cwd=ROOT, check=True)
    shutil.unpack_archive(archive, folder / "released")
    return folder / "released"


def _ratio(verb: str, file: Path, released: Path) -> float:
    now, before = [], []
    for _ in range(_TURNS):
        now.append(seconds_of_one_run(verb, file, ROOT))
        before.append(seconds_of_one_run(verb, file, released))
    return min(now) / min(before)
