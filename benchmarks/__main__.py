"""Measures, and writes docs/figures.md: ``python -m benchmarks [PART ...]``.

Parts: branches, commands, engine, inference, inquiry, large-inputs, methods, pictures, proposals,
release, sizing, browser, changes, lookup and release-clicks (these four need Chromium); all without
a name.
"""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Callable, Iterable, Mapping

from benchmarks import (
    branches,
    browser,
    changes,
    commands,
    engine,
    inference,
    inquiry,
    large_inputs,
    lookup,
    methods,
    pictures,
    proposals,
    release,
    release_clicks,
    sizing,
)
from benchmarks.figures import Figure, put

PARTS: Mapping[str, Callable[[], Iterable[Figure]]] = {
    "branches": branches.figures,
    "commands": commands.figures,
    "engine": engine.figures,
    "inference": inference.figures,
    "inquiry": inquiry.figures,
    "large-inputs": large_inputs.figures,
    "methods": methods.figures,
    "pictures": pictures.figures,
    "proposals": proposals.figures,
    "release": release.figures,
    "sizing": sizing.figures,
    "browser": browser.figures,
    "changes": changes.figures,
    "lookup": lookup.figures,
    "release-clicks": release_clicks.figures,
}


def main(names: list[str]) -> int:
    """Measure the parts named, or all; returns the exit status."""
    unknown = [one for one in names if one not in PARTS]
    if unknown:
        print(f"No part {', '.join(unknown)}: there are {', '.join(PARTS)}.", file=sys.stderr)
        return 2
    if len(names) != 1:
        # a process for each part, since children report their parent's memory as their own peak
        for name in names or PARTS:
            subprocess.run([sys.executable, "-m", "benchmarks", name], check=True)
        return 0
    figures = [*PARTS[names[0]]()]
    put(names[0], [figure for figure in figures if figure.listed or figure.most is not None])
    for figure in figures:
        print(names[0], *figure.cells(), sep=" | ", flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
