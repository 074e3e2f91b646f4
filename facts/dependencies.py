"""The answer ``depends_on``: names of other workloads, separated by commas."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from facts.design import Design, Entity, same_name
from facts.environments import TESTING, environment_of
from facts.made_up_names import MadeUpName, in_language

QUESTION = "depends_on"
UNKNOWN_NAME, CYCLE = "no-such-workload", "dependency-cycle"
_ENTRY = re.compile(r'\s*"((?:[^"]|"")*)"\s*(?=[,、，]|$)|([^,、，]+)')


class BadDependency(NamedTuple):
    """An entry that names an unknown workload or closes a cycle, with the names involved."""

    workload: str
    code: str
    names: str


class Dependencies(NamedTuple):
    """The valid providers of each workload that names any, and the faulty entries."""

    providers: dict[str, list[str]]
    faults: list[BadDependency]


def split_depends_on_names(text: str) -> list[str]:
    """Return the names in a ``depends_on`` answer. A name with a comma is in double quotes."""
    names = (quoted.replace('""', '"') or bare.strip() for quoted, bare in _ENTRY.findall(text))
    return [name for name in names if name]


def join_depends_on_names(names: Iterable[str]) -> str:
    """Return the text that ``split_depends_on_names`` splits into these names."""
    return ", ".join(
        '"{}"'.format(name.replace('"', '""')) if re.search('[,、，"]', name) else name
        for name in names
    )


def depends_on_in_language(design: Design, text: str, language: str) -> str:
    """Return a ``depends_on`` answer with the made-up names in it as a reader sees them."""

    def shown(name: str) -> str:
        try:
            stored = design.workload(name).name
        except KeyError:
            return name
        return in_language(stored, language) if isinstance(stored, MadeUpName) else name

    names = split_depends_on_names(text)
    translated = list(map(shown, names))
    return text if translated == names else join_depends_on_names(translated)


def resolve_dependencies(workloads: Sequence[Entity]) -> Dependencies:
    """Return which workloads each workload depends on, and the faulty ``depends_on`` entries."""
    texts = {
        workload.name: str(workload.answers[QUESTION])
        for workload in workloads
        if QUESTION in workload.answers
    }
    known = {same_name(workload.name): workload.name for workload in workloads} if texts else {}
    graph: dict[str, list[str]] = {}
    faults = []
    for name, text in sorted(texts.items()):
        entries = [text] if same_name(text) in known else split_depends_on_names(text)
        keys = {same_name(entry): entry for entry in entries}
        graph[name] = sorted(known[key] for key in keys if key in known)
        faults += [BadDependency(name, UNKNOWN_NAME, keys[key]) for key in keys if key not in known]
    for cycle in list(_find_dependency_cycles(graph)):
        graph[cycle[-1]].remove(cycle[0])
        faults.append(BadDependency(cycle[-1], CYCLE, " → ".join([cycle[-1], *cycle])))
    return Dependencies(graph, faults)


def servers_assumed_as_dependencies(
    design: Design, workload: Entity, servers: Sequence[Entity]
) -> list[str]:
    """Return the names of the servers that a workload is assumed to use if it names none.

    Servers of its environment are preferred, and among these the ones at its site.
    """

    def is_test(entity: Entity) -> bool:
        return environment_of(design, entity) == TESTING

    alike = [server for server in servers if is_test(server) == is_test(workload)] or servers
    site = workload.answers.get("site")
    near = [server for server in alike if server.answers.get("site") == site] or alike
    return [server.name for server in near]


def with_transitive_dependencies(
    graph: Mapping[str, Sequence[str]], starts: Iterable[str]
) -> set[str]:
    """Return the names in ``starts`` and of all workloads they depend on, directly or not."""
    seen, pending = set(), list(starts)
    while pending:
        name = pending.pop()
        if name not in seen:
            seen.add(name)
            pending += graph.get(name, ())
    return seen


def _find_dependency_cycles(graph: Mapping[str, Sequence[str]]) -> Iterator[list[str]]:
    """Yield one cycle for each back edge of a depth-first search."""
    done: set[str] = set()
    for start, providers in graph.items():
        path = {} if start in done else {start: iter(providers)}
        while path:
            provider = next(path[next(reversed(path))], None)
            if provider is None:
                done.add(path.popitem()[0])
            elif provider in path:
                names = list(path)
                yield names[names.index(provider) :]
            elif provider not in done:
                path[provider] = iter(graph.get(provider, ()))
