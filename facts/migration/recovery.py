"""Recovers a design file that another version of the advisor wrote.

Answers that the question bank no longer accepts are dropped, and new required questions are set to
unknown. A file with any other fault is not recovered.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Protocol

import yaml

from facts import dependencies
from facts.design import Design
from facts.files.strict_yaml import StrictReader, line_and_column_of_mark
from facts.files.yaml_writing import make_string_node
from facts.problems import Problem
from facts.question_bank import UNKNOWN, questions

_MAX_ROUNDS = 10
"""Each round repairs every fault of the kinds just reported, and there are few kinds."""
_LISTS = {"sites": "site", "links": "link", "workloads": "workload"}
_ESSENTIAL_KEYS = ("schema", "name", "between", *_LISTS)
"""Keys whose value cannot be left out."""

Path = tuple[str, ...]
Unanswered = tuple[str, ...]
"""The kind of entity, its name if it has one, and the question that was set to unknown."""


@dataclass(frozen=True)
class Salvaged:
    """The recovered design, the original problems, and the questions set to unknown."""

    design: Design
    problems: tuple[Problem, ...]
    unanswered: tuple[Unanswered, ...]


class _Parsed(Protocol):
    @property
    def design(self) -> Design | None: ...
    @property
    def problems(self) -> tuple[Problem, ...]: ...


def recovered(text: str, parse: Callable[[str], _Parsed]) -> Salvaged | None:
    """Recover the design in a file that another version of the advisor wrote.

    Return None if that fails, or if neither sites nor workloads remain.
    """
    loaded = parse(text)
    problems = loaded.problems
    unanswered: list[Unanswered] = []
    for _ in range(_MAX_ROUNDS):
        if loaded.design is not None:
            has_content = loaded.design.sites or loaded.design.workloads
            return Salvaged(loaded.design, problems, tuple(unanswered)) if has_content else None
        root = StrictReader(text).root
        if not isinstance(root, yaml.MappingNode):
            return None
        cut = _remove_faulty_yaml_entries(root, loaded.problems)
        incomplete = any(problem.code == "missing" for problem in loaded.problems)
        added = [*_fill_in_missing_required_answers(root)] if incomplete else []
        if not cut and not added:
            return None
        unanswered += added
        text = yaml.serialize(
            root, Dumper=yaml.BaseDumper, allow_unicode=True, width=10**6, line_break="\n"
        )
        loaded = parse(text)
    return None


def _remove_faulty_yaml_entries(root: yaml.MappingNode, problems: tuple[Problem, ...]) -> bool:
    """Remove the entries that have a problem, and equal entries elsewhere.

    Return whether there were any. If there are dependency cycles, only the entries that close them
    are removed.
    """
    places = {(problem.line, problem.column) for problem in problems if problem.code != "missing"}
    # The same answer may close a cycle for one workload and be valid for another.
    if cycles := {
        (problem.line, problem.column) for problem in problems if problem.code == dependencies.CYCLE
    }:
        for _, node in _entity_nodes_with_kind(root):
            node.value = [
                (key, value)
                for key, value in node.value
                if line_and_column_of_mark(value.start_mark) not in cycles
            ]
        return True
    mappings = [*_walk_mappings_with_paths(root)]
    faults = {
        _entry_path_and_scalar_value(path, key, value)
        for path, node in mappings
        for key, value in node.value
        if key.value not in _ESSENTIAL_KEYS
        and not places.isdisjoint(
            (line_and_column_of_mark(key.start_mark), line_and_column_of_mark(value.start_mark))
        )
    }
    for path, node in mappings:
        node.value = [
            entry
            for entry in node.value
            if _entry_path_and_scalar_value(path, *entry) not in faults
        ]
    return bool(faults)


def _entry_path_and_scalar_value(
    path: Path, key: yaml.Node, value: yaml.Node
) -> tuple[Path, str | None]:
    """Return an entry's path and value, by which the same fault is recognised elsewhere."""
    return (*path, str(key.value)), value.value if isinstance(value, yaml.ScalarNode) else None


def _walk_mappings_with_paths(
    node: yaml.Node, path: Path = ()
) -> Iterator[tuple[Path, yaml.MappingNode]]:
    """Yield every YAML mapping with the path to it. A path omits the positions in lists."""
    if isinstance(node, yaml.SequenceNode):
        for child in node.value:
            yield from _walk_mappings_with_paths(child, path)
    elif isinstance(node, yaml.MappingNode):
        yield path, node
        for key, value in node.value:
            yield from _walk_mappings_with_paths(value, (*path, str(key.value)))


def _fill_in_missing_required_answers(root: yaml.MappingNode) -> Iterator[Unanswered]:
    """Enter "unknown" for each required question without an answer, and yield that question.

    A question that may not be unknown gets the name of the first site. No required question is
    nested.
    """
    sites = (
        _scalar_text_under_key(node, "name")
        for kind, node in _entity_nodes_with_kind(root)
        if kind == "site"
    )
    site = next(filter(None, sites), "")
    for kind, node in _entity_nodes_with_kind(root):
        name = _scalar_text_under_key(node, "name")
        for question in questions(kind):
            if question.required and _scalar_text_under_key(node, question.id) is None:
                answer = UNKNOWN if question.may_be_unknown else site
                node.value.append((make_string_node(question.id), make_string_node(answer)))
                yield (kind, *([name] if name else []), question.id)


def _entity_nodes_with_kind(root: yaml.MappingNode) -> Iterator[tuple[str, yaml.MappingNode]]:
    """Yield the YAML nodes of the design and of its sites, links and workloads, with their kind."""
    yield "design", root
    for key, value in root.value:
        if key.value in _LISTS and isinstance(value, yaml.SequenceNode):
            for child in value.value:
                if isinstance(child, yaml.MappingNode):
                    yield _LISTS[key.value], child


def _scalar_text_under_key(node: yaml.MappingNode, name: str) -> str | None:
    """Return the text under a key; empty if it is not a scalar, None if the key is missing."""
    for key, value in node.value:
        if key.value == name:
            return str(value.value) if isinstance(value, yaml.ScalarNode) else ""
    return None
