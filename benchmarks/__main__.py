"""Measures, and writes docs/figures.md: ``python -m benchmarks [PART ...]``.

Parts: branches, commands, engine, inference, inquiry, large-inputs, methods, pictures, proposals,
release, sizing, users, browser, changes, lookup and release-clicks (these four need Chromium); all
without a name, which takes about 40 minutes.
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
    "users": browser.user_figures,
    "browser": browser.figures,
    "changes": changes.figures,
    "lookup": lookup.figures,
    "release-clicks": release_clicks.figures,
}


def main(names: list[str]) -> int:
    """Measure the parts named, or all; returns the exit status."""
    unknown = [name for name in names if name not in PARTS]
    if unknown:
        print(f"No part {', '.join(unknown)}: there are {', '.join(PARTS)}.", file=sys.stderr)
        return 2
    if len(names) != 1:
        # a process for each part, since children report their parent's memory as their own peak
        for name in names or PARTS:
            subprocess.run([sys.executable, "-m", "benchmarks", name], check=True)
        return 0
    listed = []
    for figure in PARTS[names[0]]():
        print(names[0], *figure.cells(), sep=" | ", flush=True)
        if figure.listed:
            listed.append(figure)
    if listed:
        put(names[0], listed)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
