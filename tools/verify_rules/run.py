"""The whole verification of a rule base: structure, combinations tried, topics exhausted."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path

from facts.design import Design
from facts.design_file import load, parse
from facts.files.own_yaml import read_bundled_yaml
from tools.verify_rules.combinations import Rows, covering_rows
from tools.verify_rules.corpus_checks import (
    contradictions,
    gaps,
    never_fired,
    read_claims,
    redundant,
)
from tools.verify_rules.design_space import spaces
from tools.verify_rules.fault import Fault
from tools.verify_rules.reference_evaluator import differences, topics_and_stages
from tools.verify_rules.rule_base_snapshot import RuleBase, in_place, present, topics
from tools.verify_rules.run_combinations import Tried, tried
from tools.verify_rules.shrink import shrunk
from tools.verify_rules.static_checks import structural_faults

_ROOT = Path(__file__).resolve().parent.parent.parent
_ASKED = 500
"""Wide facts of each stage on which the reasoner is compared with direct evaluation."""
_ASKED_QUICKLY = 25
_SHARE = 40
"""Of so many rows one is tried for a quick look."""
_SHRUNK = 12
"""So many faults are shown by their smallest design."""
_UNREADABLE = ("orphaned", "unsound")


@dataclass(frozen=True)
class Verified:
    """The faults, and what was done to find them."""

    faults: tuple[Fault, ...]
    tried: Tried = field(default_factory=Tried)
    evaluated: int = 0
    """Combinations of what the rules of single topics read."""


def verified(
    base: RuleBase,
    *,
    topic: str = "",
    processes: int = 1,
    share: int = 0,
    files: Sequence[Rows] = (),
) -> Verified:
    """The faults of a rule base; with a topic a quick look at that topic, in seconds.

    Of ``share`` rows one is tried; 0 stands for all of them, or a few for a look at one topic. A
    share cannot say what never happens: whether a rule is dead, redundant or contradicted is then
    read off its conditions alone. Raises KeyError for an unknown topic.
    ``files`` are other rows than those of every two answers.
    Where something hangs in the air nothing is tried before that is mended.
    """
    share = share or (_SHARE if topic else 1)
    files = tuple(files) or tuple(map(covering_rows, spaces(present())))
    with in_place(base):
        faults = [*structural_faults(base)]
    if any(fault.kind in _UNREADABLE for fault in faults):
        # by such a rule base there may be no advice at all
        return Verified(tuple(faults))
    shown = [] if topic else designs_shown()
    designs = [
        *(rows.space.design(row) for rows in files for row in rows.rows[::share]),
        *shown,
    ]
    seen = tried(designs, base, processes)
    faults += seen.faults.values()
    faults += _over_all(base, seen, designs, quick=share > 1)
    exhausted = _exhausted(base, seen, designs, topic)
    different, _ = differences(base, _ASKED_QUICKLY if topic else _ASKED)
    faults += [*exhausted[0], *different]
    with in_place(base):
        faults = [shrunk(fault) for fault in faults[:_SHRUNK]] + faults[_SHRUNK:]
    return Verified(tuple(faults), seen, exhausted[1])


def _over_all(
    base: RuleBase, seen: Tried, designs: Sequence[Design], *, quick: bool
) -> list[Fault]:
    faults = [*gaps(read_claims(), seen)]
    faults += contradictions(base, seen, designs, all_tried=not quick)
    if not quick:
        faults += [*never_fired(base, seen), *redundant(base, seen, designs)]
    return faults


def _exhausted(
    base: RuleBase, seen: Tried, designs: Sequence[Design], only: str
) -> tuple[list[Fault], int]:
    """Every topic over all combinations of what it reads; rules of no topic count as one."""
    names = {
        topic: [item for item in items if item in base.by_name] for topic, items in topics().items()
    }
    named = {item for items in names.values() for item in items}
    names[""] = [rule.name for rule in base.rules if rule.name not in named]
    if only:
        names = {only: [*names[only], *names[""]]}
    faults, evaluated = [], 0
    for stage in topics_and_stages(base, names):
        found, count = stage.overlaps()
        evaluated += count
        for fault in found:
            place = seen.first_where(*fault.rules)
            faults.append(fault if place is None else replace(fault, design=designs[place]))
    return faults, evaluated


def designs_shown() -> list[Design]:
    """The designs of the scenarios and examples, where the project lies whole."""
    return [*_designs_shown()]


@cache
def _designs_shown() -> list[Design]:
    designs = []
    for path in sorted((_ROOT / "tests" / "scenarios").rglob("*.yaml")):
        scenarios: Collection[Mapping[str, str]] = read_bundled_yaml(path)
        designs += [parse("schema: 1\n" + scenario["design"]).design for scenario in scenarios]
    designs += [load(path).design for path in sorted((_ROOT / "examples").glob("*.yaml"))]
    return [design for design in designs if design is not None]
