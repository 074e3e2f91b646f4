"""The tests of rules, records and table, put to another rule base."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from types import ModuleType
from typing import Any

from tests.knowledge.topics import test_knowledge_base, test_rule_base
from tools.verify_rules.rule_base_snapshot import RuleBase

_MODULES = (test_knowledge_base, test_rule_base)
_ABOUT = ("record", "row", "rule")
"""What these tests are put to one by one."""


def objection_of_the_tests(base: RuleBase) -> str:
    """The name of the first test that fails; the rule base has to be the one in place.

    Only tests that are about each record, row or rule are asked: others compare the rule base
    with the files that it is made of, and a mutant has none.
    """
    subjects: dict[str, Sequence[Any]] = {
        "record": list(base.records.values()),
        "row": base.rows,
        "rule": base.rules,
    }
    for module in _MODULES:
        for test, about in _tests(module):
            for item in subjects[about]:
                try:
                    test(item)
                except Exception:  # noqa: BLE001 - a test may fail by any of them
                    return test.__name__.replace("_", " ")
    return ""


def _tests(module: ModuleType) -> Iterator[tuple[Callable[[Any], object], str]]:
    for name, test in vars(module).items():
        about = getattr(test, "about", "") if name.startswith("test_") else ""
        if about in _ABOUT:
            yield test, about
