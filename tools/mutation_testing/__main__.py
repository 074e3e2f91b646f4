"""Breaks the rule base on purpose and tells who notices: ``python -m tools.mutation_testing``.

Mutants are made mechanically from all rules, records and rows of the support table, and some of
each topic and kind are drawn. The command fails for a survivor that is not known: one that bears
on a verdict needs a reason in ``survivors.yaml``, any other a line in ``baseline.txt``.

A rule base that already has a structural fault is rejected, since that would catch every mutant.
"""

from __future__ import annotations

import argparse
import sys
from collections import Counter
from collections.abc import Sequence

from tools.mutation_testing.judging import judged
from tools.mutation_testing.mutant import SEED
from tools.mutation_testing.selection import drawn, every
from tools.mutation_testing.survivors import new_survivors, survivors, write_baseline

PROCESSES = 2


def main(arguments: Sequence[str] | None = None) -> int:
    """Judge; returns the exit code."""
    parser = argparse.ArgumentParser(prog="python -m tools.mutation_testing", description=__doc__)
    scope = parser.add_mutually_exclusive_group()
    scope.add_argument(
        "--only", nargs="+", help="judge the mutants whose id has one of these texts"
    )
    scope.add_argument("--accept", action="store_true", help="write baseline.txt from this run")
    parser.add_argument("--seed", default=SEED, help="draw other mutants")
    parser.add_argument("--thorough", action="store_true", help="try survivors on all combinations")
    parser.add_argument("--processes", type=int, default=PROCESSES, help="processes at once")
    options = parser.parse_args(arguments)
    mutants = drawn(every(), options.seed)
    if options.only:
        mutants = [mutant for mutant in mutants if any(text in mutant.id for text in options.only)]
    outcomes = judged(mutants, options.processes, thorough=options.thorough)
    alive = survivors(mutants, outcomes)
    if options.accept:
        write_baseline(alive)
    new = new_survivors(alive)
    for mutant in new:
        print(f"new survivor: {mutant.id}")
    print(dict(Counter(outcome.by for outcome in outcomes.values())))
    print(f"{len(mutants)} mutants, {len(alive)} survivors, {len(new)} of them new")
    return 1 if new else 0


if __name__ == "__main__":
    sys.exit(main())
