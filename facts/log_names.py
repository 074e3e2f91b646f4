"""The sites and workloads that the decision log names, and that the design does not have.

The log outlives a site that is deleted in the app, so saving lists such names under ``removed``.
Any other comes from an edit of the file, such as a renaming that has detached the decisions.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

import yaml

from facts.design import Design
from facts.files.strict_yaml import Node, StrictReader
from facts.problems import Problem
from facts.sections.chosen_answers import ChosenAnswer, read_names
from facts.sections.covered_rows import names_node
from facts.sections.log_words import read_fields

REMOVED_KEY = "removed"
Name = tuple[str, str]
"""The kind, "site" or "workload", and the name."""
_LISTS = {"sites": "site", "workloads": "workload"}
_KINDS_BY_KEY = {**_LISTS, "site": "site", "link": "site", "workload": "workload"}


def names_missing_from_design(design: Design) -> set[Name]:
    """Return the names that the rows are about or have set values for, and the design lacks.

    The settings of a declined fix do not count, as they may name a site that it would add.
    """
    log, replies = design.own_words.log, design.own_words.replies.values()
    subjects = [*(entry.about for entry in log), *replies]
    answers: list[ChosenAnswer] = [answer for entry in log for answer in entry.asks]
    answers += (answer for reply in replies for answer in (*reply.changes, *reply.held))
    names = {(_KINDS_BY_KEY[answer.entity], name) for answer in answers for name in answer.names}
    for key, kind in _LISTS.items():
        names.update((kind, name) for subject in subjects for name in getattr(subject, key))
        names.difference_update((kind, entity.name) for entity in getattr(design, key))
    return names


def removed_names_as_fields(names: Collection[Name]) -> dict[str, object]:
    """Return the keys and values with which a design file holds the names."""
    return {
        key: names_node(listed)
        for key, kind in _LISTS.items()
        if (listed := tuple(sorted(name for its_kind, name in names if its_kind == kind)))
    }


def warn_of_unknown_names(
    reader: StrictReader, design: Design, log: Node | None, removed: Node | None
) -> None:
    """Warn once in each row of every name that is neither in the design nor listed as removed."""
    fields, unknown = read_fields(reader, removed, [*_LISTS]), names_missing_from_design(design)
    for key, kind in _LISTS.items():
        unknown.difference_update((kind, name) for name in read_names(reader, fields.get(key)))
    if reader.problems or not unknown:
        return
    for row in reader.read_sequence(log):
        values = reader.read_mapping(row) or {}
        label = str(values.get("number", values["id"]).value)
        first_nodes = dict(reversed([*_names_below(row)]))
        for (kind, name), node in first_nodes.items():
            if (kind, name) in unknown:
                problem = Problem("log-site" if kind == "site" else "log-workload")
                reader.report_notice(problem, node, label)


def _names_below(node: Node, kind: str = "") -> Iterator[tuple[Name, Node]]:
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            yield from _names_below(value, _KINDS_BY_KEY.get(key.value.lower(), ""))
    elif isinstance(node, yaml.SequenceNode):
        for item in node.value:
            yield from _names_below(item, kind)
    elif kind:
        yield (kind, node.value), node
