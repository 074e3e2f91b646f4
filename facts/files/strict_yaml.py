"""Strict YAML with positions: no aliases, tags, duplicate keys, deep nesting or huge files."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Any, NamedTuple, TypeVar

import yaml

from facts.files.decoding import UTF_8, decode_file_content
from facts.problems import Problem
from facts.scalars import (
    ScalarProblem,
    as_yes_or_no,
    closest_spelling_match,
    to_half_width_stripped,
    validated_name,
)

MAX_BYTES = 32_000_000
"""Room for 1,000 workloads and 20,000 machines with the longest names, and for signed versions."""
MAX_NODES = 250_000
LIBYAML_FROM = 200_000
"""The length from which the much faster libyaml parses, if PyYAML has it."""
_REPARSE_UP_TO = 1_500_000
"""The length up to which Python's parser rechecks a syntax error of libyaml."""
MAX_DEPTH = 40
MAX_PROBLEMS = 100
"""Problems reported for one file; further ones are only counted."""

Node = yaml.Node
_T = TypeVar("_T")
_PLAIN_TAGS = ("tag:yaml.org,2002:str", "tag:yaml.org,2002:map", "tag:yaml.org,2002:seq")
_OPENING = (yaml.MappingStartEvent, yaml.SequenceStartEvent)
_CLOSING = (yaml.MappingEndEvent, yaml.SequenceEndEvent)
LINE_BREAK = re.compile("\r\n|[\r\n\u0085\u2028\u2029]")
"""The line breaks of YAML 1.1."""
_FORBIDDEN = yaml.reader.Reader.NON_PRINTABLE
_KEY = re.compile(
    r"^[ \xa0\u3000-]*+(?:[\w.-]++[ \xa0\u3000]*+[:：][ \xa0\u3000]*+)?", re.MULTILINE
)
"""The indentation, key and colon before a value."""
_NO_INDENTATION = re.compile(r"^[\xa0\u3000]", re.MULTILINE)
"""A line that looks indented, but is not for YAML."""
_ASCII_FORMS = str.maketrans({"\xa0": " ", "\u3000": "  ", "：": ": "})
"""No-break spaces, full-width spaces (two columns wide) and full-width colons."""
_BINARY_NUL_RATIO = 4
"""If every fourth character is NUL, the file is binary or in another encoding."""


class StrictReader:
    """Reads one YAML text as nodes; every fault becomes a Problem instead of an exception."""

    def __init__(self, content: bytes | str) -> None:
        """Check and compose the text; ``root`` is None when that was not possible."""
        self.problems: list[Problem] = []
        self.notices: list[Problem] = []
        self.left_out = 0
        self.root: Node | None = None
        self.source = ""
        """The text in which the marks of the nodes count."""
        self._keys: dict[int, Node] = {}
        text = self._decode_or_report_problem(content)
        if text is not None:
            self._parse_into_root_node(text)
            # YAML treats these characters as letters. Replace them only if they break the
            # structure.
            if any(chr(sign) in text for sign in _ASCII_FORMS) and (
                not isinstance(self.root, yaml.MappingNode) or _NO_INDENTATION.search(text)
            ):
                plain = _KEY.sub(lambda match: match[0].translate(_ASCII_FORMS), text)
                if plain != text:
                    self.problems = []
                    self._parse_into_root_node(plain)

    @property
    def is_problem_limit_reached(self) -> bool:
        """Whether the limit of reported problems is reached."""
        return len(self.problems) >= MAX_PROBLEMS

    def report_problem(
        self,
        code: str,
        node: Node | None,
        expected: str = "",
        found: str | None = None,
        path: str = "",
        nearest: str = "",
        below: int = 0,
    ) -> None:
        """Note a problem at a node (at the start of the file when there is none).

        ``found`` defaults to the node's text. ``below`` is the offset in lines from the start of
        the node.
        """
        line, column = line_and_column_of_mark(node.start_mark if node else None)
        line, column = (line + below, 1) if below else (line, column)
        shown = node_text_for_message(node) if found is None else found
        self._add_problem_within_limit(
            Problem(
                code=code,
                line=line,
                column=column,
                expected=expected,
                found=shown,
                path=path,
                nearest=nearest,
            )
        )

    def report_notice(self, notice: Problem, node: Node, path: str) -> None:
        """Note how the value of a node was read. The file stays usable."""
        line, column = line_and_column_of_mark(node.start_mark)
        found = node_text_for_message(node)
        self.notices.append(replace(notice, line=line, column=column, found=found, path=path))

    def report_unknown_keys(self, entries: Mapping[str, Node], allowed: Sequence[str]) -> None:
        """Report each key of a mapping that is not allowed."""
        for key, node in entries.items():
            if key not in allowed:
                self.report_unknown_key(node, key, allowed)

    def report_unknown_key(
        self, node: Node, key: str, options: Sequence[str], deeper: str = ""
    ) -> None:
        """Report an unknown key and suggest the closest valid one.

        ``deeper`` is the full path of a nested key of the same name, if there is one.
        """
        # The path that all options share would make any key look like the shortest of them.
        group = key[: key.rfind(".") + 1]
        shared = group if all(option.startswith(group) for option in options) else ""
        names = [option.removeprefix(shared) for option in options]
        typed = key.removeprefix(shared)
        close = "" if self.is_problem_limit_reached else closest_spelling_match(typed, names)
        expected = shared + close if close else deeper or ", ".join(options)
        self.report_problem("unknown-key", self._keys.get(id(node), node), expected, key)

    def read_mapping(self, node: Node) -> dict[str, Node] | None:
        """Return the entries of a mapping node by their keys in lower case.

        For any other node, report a problem and return None.
        """
        if not isinstance(node, yaml.MappingNode):
            self.report_problem("mapping", node)
            return None
        entries: dict[str, Node] = {}
        for key_node, value in node.value:
            text = self.text(key_node)
            if text is None:
                continue
            key = to_half_width_stripped(text).lower()
            if key in entries:
                self.report_problem("duplicate-key", key_node)
            entries.setdefault(key, value)
            self._keys[id(value)] = key_node
        return entries

    def read_sequence(self, node: Node | None, limit: int = MAX_NODES) -> list[Node]:
        """Return the entries of a sequence node, up to ``limit``; further ones are a problem.

        An absent node gives an empty list. So does a node of another kind, which is reported.
        """
        if node is None:
            return []
        if not isinstance(node, yaml.SequenceNode):
            self.report_problem("sequence", node)
            return []
        if len(node.value) > limit:
            self.report_problem("too-many-entries", node, str(limit), str(len(node.value)))
        return list(node.value[:limit])

    def text(self, node: Node) -> str | None:
        """Return the text of a scalar node; for any other, report a problem and return None."""
        if not isinstance(node, yaml.ScalarNode):
            self.report_problem("scalar", node)
            return None
        return str(node.value)

    def read_scalar_value(self, node: Node, read: Callable[[str], _T], path: str = "") -> _T | None:
        """Return a scalar converted by ``read``; if it is invalid, report it and return None."""
        text = self.text(node)
        try:
            return None if text is None else read(text)
        except ScalarProblem as problem:
            self.report_problem(
                problem.code, node, problem.expected, path=path, nearest=problem.nearest
            )
            return None

    def read_yes_or_no(
        self, fields: Mapping[str, Node], key: str, *, default: bool = False
    ) -> bool:
        """Return the yes or no under a key, or the default if the key is absent or empty."""
        if key not in fields or not (text := self.text(fields[key])):
            return default
        if not (word := as_yes_or_no(text)):
            self.report_problem("word", fields[key], expected="yes, no", path=key)
        return word == "yes"

    def name(self, node: Node) -> str | None:
        """Return the text of a node if it is a valid name; else report it and return None.

        A valid name is not blank, not too long, and has no control characters.
        """
        return self.read_scalar_value(node, validated_name)

    def read_mapping_of_scalars(
        self, node: Node, readers: Mapping[str, Callable[[str], Any]], required: Collection[str]
    ) -> dict[str, Any] | None:
        """Return the valid values of a mapping, each converted by the reader for its key.

        Return None if a required value is missing or invalid. All faults are reported.
        """
        entries = self.read_mapping(node) or {}
        self.report_unknown_keys(entries, [*readers])
        values = {}
        for key, read in readers.items():
            entry = entries.get(key)
            if key in required and not (isinstance(entry, yaml.ScalarNode) and entry.value.strip()):
                self.report_problem("missing", node, expected=key, found="")
            if (
                entry is not None
                and (value := self.read_scalar_value(entry, read, key)) is not None
            ):
                values[key] = value
        return values if all(key in values for key in required) else None

    def _parse_into_root_node(self, text: str) -> None:
        self.source = text
        events = self._parse_into_events(text) if self._check_all_characters_allowed(text) else []
        if events:
            self.root = _Composer(_with_nulls_emptied(events)).get_single_node()
            if self.root is None:
                self.report_problem("empty", None)

    def _add_problem_within_limit(self, problem: Problem) -> None:
        if self.is_problem_limit_reached:
            self.left_out += 1
        else:
            self.problems.append(problem)

    def _decode_or_report_problem(self, content: bytes | str) -> str | None:
        if len(content) > MAX_BYTES:
            self.report_problem("too-large", None, expected=f"{MAX_BYTES:,}")
            return None
        if isinstance(content, str):
            return content.removeprefix("\ufeff")
        try:
            result = decode_file_content(content)
        except UnicodeDecodeError as error:
            line, column = line_and_column_after(
                error.object[: error.start].decode(error.encoding, "replace")
            )
            wrong = f"0x{error.object[error.start]:02X}"
            self._add_problem_within_limit(Problem("encoding", line, column, UTF_8, wrong))
            return None
        if result.code_page:
            first = next(place for place, sign in enumerate(result.text) if not sign.isascii())
            place = line_and_column_after(result.text[:first])
            self.notices.append(Problem("encoding-guessed", *place, UTF_8, result.code_page))
        return result.text

    def _check_all_characters_allowed(self, text: str) -> bool:
        """Return whether YAML allows every character, and report the first forbidden one."""
        match = _FORBIDDEN.search(text)
        if match is None:
            return True
        line, column = line_and_column_after(text[: match.start()])
        if text.count("\0") * _BINARY_NUL_RATIO > len(text):
            self._add_problem_within_limit(Problem("encoding", line, column, "UTF-8", "NUL"))
        else:
            self._add_problem_within_limit(
                Problem("forbidden-character", line, column, "", match[0])
            )
        return False

    def _parse_into_events(self, text: str) -> list[yaml.Event]:
        """Parse into events without recursion; empty if there is a problem."""
        if len(text) >= LIBYAML_FROM and hasattr(yaml, "CBaseLoader"):
            try:
                return self._collect_events_if_all_allowed(yaml.parse(text, yaml.CBaseLoader))
            except (yaml.YAMLError, ValueError) as error:
                place = getattr(error, "problem_mark", None)
                if place and len(text) > _REPARSE_UP_TO:
                    self._report_syntax_error(text, place)
                    return []
        loader = yaml.BaseLoader(text)
        try:
            return self._collect_events_if_all_allowed(iter(loader.get_event, None))
        except yaml.MarkedYAMLError as error:
            mark = error.problem_mark or error.context_mark or loader.get_mark()
        except (yaml.YAMLError, ValueError, OverflowError, RecursionError):
            # Raised by escapes beyond Unicode and by version numbers with thousands of digits.
            mark = loader.get_mark()
        finally:
            loader.dispose()
        self._report_syntax_error(text, mark)
        return []

    def _report_syntax_error(self, text: str, mark: yaml.Mark) -> None:
        rest, place = text[mark.index :], line_and_column_of_mark(mark)
        if rest.startswith("\t"):
            self._add_problem_within_limit(Problem("tab", *place))
        elif rest.strip("\0 \r\n"):
            rest_of_line = LINE_BREAK.split(rest, maxsplit=1)[0]
            self._add_problem_within_limit(Problem("syntax", *place, found=rest_of_line or "''"))
        else:
            self._add_problem_within_limit(Problem("syntax-end", *place))

    def _collect_events_if_all_allowed(self, source: Iterable[yaml.Event]) -> list[yaml.Event]:
        """Return the events as a list; if one is forbidden, report it and return an empty list."""
        events: list[yaml.Event] = []
        depth = nodes = documents = 0
        for event in source:
            depth += isinstance(event, _OPENING)
            depth -= isinstance(event, _CLOSING)
            nodes += isinstance(event, (*_OPENING, yaml.ScalarEvent))
            documents += isinstance(event, yaml.DocumentStartEvent)
            code, expected, found = _fault_of_forbidden_event(event, depth, nodes, documents)
            if code:
                self._add_problem_within_limit(
                    Problem(code, *line_and_column_of_mark(event.start_mark), expected, found)
                )
                return []
            events.append(event)
        return events


def _with_nulls_emptied(events: list[yaml.Event]) -> list[yaml.Event]:
    """YAML libraries write an empty value as ``null``. It stays a word where it names something."""
    nulls = [
        (getattr(before, "value", ""), event)
        for before, event in pairwise(events)
        if isinstance(event, yaml.ScalarEvent) and event.value == "null" and not event.style
    ]
    if all(key != "name" for key, _ in nulls):
        for _, event in nulls:
            event.value = ""
    return events


class _Composer(yaml.composer.Composer, yaml.resolver.BaseResolver):
    """Composes nodes from parsed events, to avoid parsing the text a second time."""

    def __init__(self, events: Iterable[yaml.Event]) -> None:
        yaml.composer.Composer.__init__(self)
        yaml.resolver.BaseResolver.__init__(self)
        self._events = deque(events)

    def check_event(self, *kinds: type[yaml.Event]) -> bool:
        return bool(self._events) and isinstance(self._events[0], kinds)

    def peek_event(self) -> yaml.Event:
        return self._events[0]

    def get_event(self) -> yaml.Event:
        return self._events.popleft()


class _Fault(NamedTuple):
    """The code of a problem, with the expected and the found text."""

    code: str = ""
    expected: str = ""
    found: str = ""


def _fault_of_forbidden_event(event: yaml.Event, depth: int, nodes: int, documents: int) -> _Fault:
    """Return why a parser event is forbidden; all texts are empty if the event is allowed."""
    anchor, tag = getattr(event, "anchor", None), getattr(event, "tag", None)
    if anchor is not None:
        sign = "*" if isinstance(event, yaml.AliasEvent) else "&"
        return _Fault("alias", found=f"{sign}{anchor}")
    if tag is not None and tag not in _PLAIN_TAGS:
        return _Fault("tag", found=tag.replace("tag:yaml.org,2002:", "!!"))
    if depth > MAX_DEPTH:
        return _Fault("too-deep", expected=str(MAX_DEPTH), found=str(depth))
    if nodes > MAX_NODES:
        return _Fault("too-many-nodes", expected=f"{MAX_NODES:,}")
    return _Fault("several-documents", found="---") if documents > 1 else _Fault()


def node_text_for_message(node: Node | None) -> str:
    """Return the text of a node for a message; a mapping is ``{...}`` and a list ``[...]``."""
    if isinstance(node, yaml.MappingNode):
        return "{...}"
    if isinstance(node, yaml.SequenceNode):
        return "[...]"
    return str(node.value) or "''" if node is not None else ""


def line_and_column_of_mark(mark: Any) -> tuple[int, int]:
    """Return the line and column, from 1, of a mark of either parser; (1, 1) without a mark."""
    return (mark.line + 1, mark.column + 1) if mark else (1, 1)


def line_and_column_after(before: str) -> tuple[int, int]:
    """Return the line and column, both from 1, of the character that follows a text."""
    lines = LINE_BREAK.split(before)
    return len(lines), len(lines[-1]) + 1
