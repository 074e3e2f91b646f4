"""Carries a change of YAML data over to the text that somebody wrote, and leaves the rest as it is.

Three trees take part: the nodes of the text, and the data before and after the change, both in the
advisor's own spelling. Where those two agree, the text stays, be it ``8 TB`` or a comment.
"""

from __future__ import annotations

import re
from collections import defaultdict, deque
from collections.abc import Callable, Hashable, Iterator, Sequence
from typing import NamedTuple

import yaml

from facts.files.key_aliases import KEY_ALIASES
from facts.files.strict_yaml import Node
from facts.files.yaml_writing import serialize_yaml_node
from facts.scalars import to_half_width_stripped

_IDENTIFYING_KEYS = ("name", "number", "id", "between")
_COMMENT = re.compile(r"[ \t]*#.*")
_DASH = re.compile(r"^ *-", re.MULTILINE)
_COMMA = re.compile(r"(#.*)|,")
_BLOCK_STYLES = ("|", ">")


class _Member(NamedTuple):
    """A key with its value, or an item of a list, which has no key."""

    key: Node | None
    value: Node


class _Pairing(NamedTuple):
    """A member of the result, or one that goes. ``place`` is where the text has it, if it does."""

    place: int | None
    before: Node | None
    after: _Member | None


class _Span(NamedTuple):
    """The text of a member runs from ``start`` to ``end``. Its comments begin at ``lead``."""

    lead: int
    start: int
    end: int


def key_text(key: Node) -> str:
    """Return the key that a node means, however it is spelt."""
    text = to_half_width_stripped(key.value).lower()
    return KEY_ALIASES.get(text, text)


def text_with_change(
    text: str, written: Node, before: Node, after: Node, needs_escapes: Callable[[str], bool]
) -> str:
    """Return the text with the change from ``before`` to ``after``; ``written`` are its nodes.

    Lines must end in a line feed. A new value that ``needs_escapes`` is put in double quotes.
    """
    is_json = _is_flow(written)
    editor = _Editor(text, lambda value: is_json or needs_escapes(value))
    start = written.start_mark.index if is_json else written.value[0][0].start_mark.index
    edited, end = editor.edited(start, written, before, after)
    return text[:start] + edited + text[end:]


class _Editor:
    """Rebuilds the collections of one text from the pieces that stay and the ones that are new."""

    def __init__(self, text: str, needs_quotes: Callable[[str], bool]) -> None:
        self.text, self.needs_quotes = text, needs_quotes

    def edited(self, start: int, written: Node, before: Node, after: Node) -> tuple[str, int]:
        """Return the new text of a collection from ``start`` on, and where the old one ends."""
        members = _members(written)
        pair = _paired_keys if isinstance(written, yaml.MappingNode) else _paired_items
        pairings = pair(members, _members(before), _members(after))
        if _is_flow(written):
            return self._in_brackets(written, members, pairings), written.end_mark.index
        return self._in_lines(start, members, pairings)

    def _in_lines(
        self, start: int, members: Sequence[_Member], pairings: Sequence[_Pairing]
    ) -> tuple[str, int]:
        spans, end = list[_Span](), start
        for key, value in members:
            dash = None if key else _DASH.search(self.text, end)
            first = dash.end() - 1 if dash else (key or value).start_mark.index
            spans.append(_Span(end, first, end := self._end_of_line(self._end_of(value))))
        indent = " " * (spans[0].start - self.text.rfind("\n", 0, spans[0].start) - 1)
        pieces = []
        for place, before, after in pairings:
            if place is None:
                pieces.append(indent + self._as_lines(after, indent))
                continue
            member, span = members[place], spans[place]
            pieces.append(self.text[span.lead : span.start].rstrip(" "))
            body = self._kept_or_edited(member, span, before, after)
            if body is None:
                comments = self._comments(member, span)
                inline = comments.pop(self._end_of_line(span.start), "") if after else ""
                pieces += (f"{indent}{comment.lstrip()}\n" for comment in comments.values())
                lines = self._as_lines(after and _Member(member.key, after.value), indent)
                body = lines.replace("\n", f"{inline}\n", 1)
            pieces.append(body and indent + body)
        joined = "".join(pieces)
        return (joined.removeprefix(indent) if start == spans[0].start else joined), end

    def _in_brackets(
        self, written: Node, members: Sequence[_Member], pairings: Sequence[_Pairing]
    ) -> str:
        opening, closing = written.start_mark.index + 1, written.end_mark.index
        spans, end = list[_Span](), opening
        for key, value in members:
            spans.append(_Span(end, (key or value).start_mark.index, end := value.end_mark.index))
        pieces, waiting = list[str](), ""
        for place, before, after in pairings:
            lead, body, key = " ", None, after and after.key
            if place is not None:
                member, span = members[place], spans[place]
                lead = _COMMA.sub(r"\1", self.text[span.lead : span.start])
                body, key = self._kept_or_edited(member, span, before, after), member.key
                if body is None:
                    waiting += f"{lead.rstrip()}\n" if "#" in lead else ""
                    waiting += "".join(f"{c}\n" for c in self._comments(member, span).values())
                    lead = " " if "#" in lead else lead
            if body is None and after:
                body = self._as_flow(_Member(key, after.value))
            if body is not None:
                if waiting:
                    lead, waiting = waiting + " " * (written.start_mark.column + 1) + lead, ""
                if "\n" not in lead:
                    first_lead = self.text[opening : spans[0].start] if spans else ""
                    first_gap = " " if first_lead == " " else ""
                    lead = (lead or " ") if pieces else first_gap
                pieces.append(lead + body)
        waiting += " " * (written.start_mark.column + 1) if waiting else ""
        return self.text[opening - 1] + ",".join(pieces) + waiting + self.text[end:closing]

    def _kept_or_edited(
        self, member: _Member, span: _Span, before: Node | None, after: _Member | None
    ) -> str | None:
        """Return the text of a member, or None if it goes or has to be written anew."""
        key, written = member
        if _data(before) == _data(after and after.value):
            return self.text[span.start : span.end]
        if not (before and after and type(written) is type(before) is type(after.value)):
            return None
        if isinstance(written, yaml.ScalarNode):
            return None
        start = written.start_mark.index
        if key and not _is_flow(written):
            start = self._end_of_line(key.end_mark.index)
        edited, end = self.edited(start, written, before, after.value)
        return self.text[span.start : start] + edited + self.text[end : span.end]

    def _end_of(self, node: Node) -> int:
        """The end mark of a block lies after the comments and blank lines that follow it."""
        while not (isinstance(node, yaml.ScalarNode) or _is_flow(node)):
            node = _members(node)[-1].value
        start: int = node.start_mark.index
        return start + len(self.text[start : node.end_mark.index].rstrip(" \n"))

    def _end_of_line(self, index: int) -> int:
        return self.text.find("\n", index) + 1 or len(self.text)

    def _comments(self, member: _Member, span: _Span) -> dict[int, str]:
        """Return the comments within a member, by the ends of their lines."""
        gaps, index = [], span.start
        for scalar in _scalars(member):
            start = scalar.start_mark.index
            is_block = scalar.style in _BLOCK_STYLES
            gaps.append((index, self._end_of_line(start) if is_block else start))
            index = scalar.end_mark.index
        found = (_COMMENT.finditer(self.text, *gap) for gap in (*gaps, (index, span.end)))
        return {match.end() + 1: match[0] for matches in found for match in matches}

    def _as_lines(self, member: _Member | None, indent: str) -> str:
        if member is None:
            return ""
        text = serialize_yaml_node(self._styled(_alone(member), flow=False))
        return re.sub(r"\n(?=.)", f"\n{indent}", text.removesuffix("...\n"))

    def _as_flow(self, member: _Member) -> str:
        return serialize_yaml_node(self._styled(_alone(member), flow=True)).strip()[1:-1]

    def _styled(self, node: Node, *, flow: bool) -> Node:
        """Return a copy in which only a block of text takes more than one line."""
        if isinstance(node, yaml.ScalarNode):
            is_broken = "\n" in node.value and node.style not in _BLOCK_STYLES
            style = '"' if is_broken or self.needs_quotes(node.value) else node.style
            return yaml.ScalarNode(node.tag, node.value, style=style)
        flow = flow or _is_flow(node)
        if isinstance(node, yaml.SequenceNode):
            items = [self._styled(item, flow=flow) for item in node.value]
            return yaml.SequenceNode(node.tag, items, flow_style=flow)
        pairs = [tuple(self._styled(part, flow=flow) for part in pair) for pair in node.value]
        return yaml.MappingNode(node.tag, pairs, flow_style=flow)


def _paired_keys(
    written: Sequence[_Member], before: Sequence[_Member], after: Sequence[_Member]
) -> list[_Pairing]:
    """The keys of the text keep their order. A new one goes before the key that follows it."""
    was, now, places = (
        {key_text(key): (place, value) for place, (key, value) in enumerate(members) if key}
        for members in (before, after, written)
    )
    added, waiting = dict[str, list[_Pairing]](), list[_Pairing]()
    for name, (place, value) in now.items():
        if name in places:
            added[name], waiting = waiting, []
        elif name not in was or _data(was[name][1]) != _data(value):
            waiting.append(_Pairing(None, None, after[place]))
    pairings = list[_Pairing]()
    for name, (place, value) in places.items():
        member = after[now[name][0]] if name in now else None
        # What the advisor does not write, such as a target that repeats its tier, is only here.
        old = was[name][1] if name in was else member and value
        pairings += (*added.get(name, ()), _Pairing(place, old, member))
    return pairings + waiting


def _paired_items(
    written: Sequence[_Member], before: Sequence[_Member], after: Sequence[_Member]
) -> list[_Pairing]:
    """The items take the new order. The comments of one that goes stay before the next one."""
    olds = [member.value for member in (before if len(before) == len(written) else written)]
    by_identity = {_identity(old): old for old in olds}
    identities = [_identity(member.value) for member in written]
    if len(by_identity) == len(olds) and by_identity.keys() == set(identities):
        olds = [by_identity[identity] for identity in identities]
    free: defaultdict[Hashable, deque[int]] = defaultdict(deque)
    for place, old in enumerate(olds):
        free[_identity(old)].append(place)
    queues = (free[_identity(member.value)] for member in after)
    places = [queue.popleft() if queue else None for queue in queues]
    gone = deque(sorted(place for queue in free.values() for place in queue))
    pairings = []
    for kept, member in zip(places, after, strict=True):
        while gone and kept is not None and gone[0] < kept:
            pairings.append(_Pairing(gone[0], olds[gone.popleft()], None))
        pairings.append(_Pairing(kept, None if kept is None else olds[kept], member))
    return pairings + [_Pairing(place, olds[place], None) for place in gone]


def _identity(item: Node) -> Hashable:
    values = {key_text(key): value for key, value in _members(item) if key}
    return _data(next((values[key] for key in _IDENTIFYING_KEYS if key in values), item))


def _data(node: Node | None) -> Hashable:
    """Return what a node says, without its layout or the order of its keys."""
    if isinstance(node, yaml.MappingNode):
        return frozenset((key_text(key), _data(value)) for key, value in node.value)
    if isinstance(node, yaml.SequenceNode):
        return tuple(map(_data, node.value))
    return node and str(node.value)


def _members(node: Node) -> list[_Member]:
    if isinstance(node, yaml.MappingNode):
        return [_Member(*pair) for pair in node.value]
    is_list = isinstance(node, yaml.SequenceNode)
    return [_Member(None, item) for item in node.value] if is_list else []


def _alone(member: _Member) -> Node:
    if member.key is None:
        return yaml.SequenceNode("tag:yaml.org,2002:seq", [member.value])
    return yaml.MappingNode("tag:yaml.org,2002:map", [member])


def _scalars(member: _Member) -> Iterator[yaml.ScalarNode]:
    yield from (node for node in member if isinstance(node, yaml.ScalarNode))
    for inner in _members(member.value):
        yield from _scalars(inner)


def _is_flow(node: Node) -> bool:
    return bool(getattr(node, "flow_style", False))
