"""Carries the comments of a design file over to the text of a changed design."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

import yaml

from facts.files.key_aliases import KEY_ALIASES

_Path = tuple[str, ...]
_LOADER = getattr(yaml, "CBaseLoader", yaml.BaseLoader)


class _Comment(NamedTuple):
    """A comment and the path of its key; ``inline`` if it follows the key on the same line."""

    path: _Path
    text: str
    inline: bool


def with_comments_of_old_text(old: str, new: str) -> str:
    """Return the new YAML text with the comments of the old one.

    Each comment goes to its key. If that key is gone, it goes to the nearest parent that still
    exists.
    """
    if "#" not in old:
        return new
    targets: dict[_Path, int] = {}
    for path, node in _scalar_nodes_with_paths(yaml.compose(new, _LOADER), ()):
        for length in range(len(path) + 1):
            targets.setdefault(path[:length], node.start_mark.line)
    lines = new.split("\n")
    above = defaultdict(list)
    for path, comment, inline in _comments_with_their_keys(old.replace("\r\n", "\n")):
        nearest = next(path[:end] for end in range(len(path), -1, -1) if path[:end] in targets)
        number = targets[nearest]
        line = lines[number]
        if inline and nearest == path and "'" not in line:  # a quoted text may go on below
            lines[number] = f"{line}  {comment}"
        else:
            above[number].append(" " * (len(line) - len(line.lstrip())) + comment)
    return "\n".join(text for number, line in enumerate(lines) for text in (*above[number], line))


def _comments_with_their_keys(text: str) -> Iterator[_Comment]:
    """Yield each comment of a YAML text with the path of the key that it belongs to."""
    lines = text.split("\n")
    paths: dict[int, _Path] = {}
    ends: dict[int, int] = {}
    try:
        scalars = [*_scalar_nodes_with_paths(yaml.compose(text, _LOADER), ())]
    except yaml.YAMLError:  # typed with full-width signs, which only our own loader takes
        scalars = []
    for path, node in scalars:
        first, last = node.start_mark.line, node.end_mark.line
        paths.setdefault(first, path)
        inside = range(first + (node.style in ("|", ">")), min(last, len(lines)))
        ends |= {number: len(lines[number]) for number in inside}
        ends[last] = node.end_mark.column
    waiting: list[str] = []
    for number, line in enumerate(lines):
        _, sign, comment = line[ends.get(number, 0) :].partition("#")
        if number in paths:
            yield from (_Comment(paths[number], earlier, inline=False) for earlier in waiting)
            waiting = []
            if sign:
                yield _Comment(paths[number], sign + comment, inline=True)
        elif sign:
            waiting.append(sign + comment)
    yield from (_Comment((), comment, inline=False) for comment in waiting)


def _scalar_nodes_with_paths(
    node: yaml.Node | None, path: _Path
) -> Iterator[tuple[_Path, yaml.ScalarNode]]:
    """Yield every key and scalar value below a node, each with its path.

    In a path, a list entry goes by its ``name``, or by its index if it has no name.
    """
    if isinstance(node, yaml.ScalarNode):
        yield path, node
    elif isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            keys = [KEY_ALIASES.get(name.lower(), name) for name in str(key.value).split(".")]
            for part in (key, value):
                yield from _scalar_nodes_with_paths(part, (*path, *keys))
    elif node is not None:
        for index, child in enumerate(node.value):
            pairs = child.value if isinstance(child, yaml.MappingNode) else ()
            name = next((value.value for key, value in pairs if key.value == "name"), index)
            yield from _scalar_nodes_with_paths(child, (*path, str(name)))
