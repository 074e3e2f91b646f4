"""Saves a changed design into the file that it came from, as its owner wrote that file.

Comments, the layout, the spelling of untouched values, the encoding and the line ends all stay.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict, deque
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import cache

import yaml

from facts.advisor_version import VERSION_KEY
from facts.design import Design
from facts.design_file import design_as_yaml_node, parse, write
from facts.files.decoding import Decoded, decode_file_content
from facts.files.strict_yaml import Node, StrictReader
from facts.files.text_edit import key_text, text_with_change
from facts.migration.decisions import DECISIONS_KEY, SHOWN_KEY
from facts.sections.decision_log import LOG_KEY
from facts.sections.own_words import REASONS_KEY

_LINE_END = re.compile("\r\n|\r|\n")
_LINE = re.compile("[^\r\n]*(?:\r\n|\r|\n)|[^\r\n]+")
_FORMAT_KEYS = ("schema", DECISIONS_KEY, SHOWN_KEY, LOG_KEY, REASONS_KEY)


def updated_file(content: bytes, design: Design) -> bytes | None:
    """Return the file changed so that it holds the design; None if its layout prevents that."""
    if (old := parse(content).design) is None:
        return None
    decoded = decode_file_content(content)
    reader = StrictReader(_LINE_END.sub("\n", decoded.text).removesuffix("\n") + "\n")
    if reader.root is None:
        return None

    @cache
    def fits(sign: str) -> bool:
        return sign.encode(decoded.codec, "replace").decode(decoded.codec) == sign

    for before, after in _changes_to_try(reader.root, old, design):
        text = text_with_change(
            reader.source, reader.root, before, after, lambda value: not all(map(fits, {*value}))
        )
        updated = _encoded_like(content, decoded, reader.source, _with_escapes(text, fits))
        read = parse(updated).design
        if read is not None and _is_saved_as(read, design):
            return updated
    return None


def _changes_to_try(written: Node, old: Design, new: Design) -> Iterator[tuple[Node, Node]]:
    """Yield the data before and after the change, beginning with what keeps most of the text."""
    before, after = design_as_yaml_node(old), design_as_yaml_node(new)
    if replace(old, signed=new.signed, prices=new.prices) == new:
        # The file keeps its format, and what is new goes to its end.
        yield before, _with_keys_of(after, after, ("prices",))
        return
    is_converted = any(key_text(key) in (DECISIONS_KEY, SHOWN_KEY) for key, _ in written.value)
    before = _with_keys_of(written, before, _FORMAT_KEYS if is_converted else ("schema",))
    yield _with_keys_of(written, before, (VERSION_KEY,)), after
    # A file that names no release keeps the meanings of earlier ones, as for "12 months".
    yield before, after
    yield written, after


def _with_keys_of(source: Node, node: Node, keys: tuple[str, ...]) -> Node:
    """Return a mapping that ends with these keys, as far as the source has them."""
    pairs = [pair for pair in node.value if key_text(pair[0]) not in keys]
    pairs += (pair for pair in source.value if key_text(pair[0]) in keys)
    return yaml.MappingNode(node.tag, pairs)


def _is_saved_as(read: Design, design: Design) -> bool:
    """Compare the texts, since equal designs may differ in which of their names are made up."""
    text, wanted = write(read), write(design)
    return text == wanted or text == write(parse(wanted).design or design)


def _with_escapes(text: str, fits: Callable[[str], bool]) -> str:
    """Escape what the code page cannot hold. That is new text, and stands in double quotes."""
    unfit = (sign for sign in {*text} if not fits(sign))
    return text.translate({ord(sign): f"\\U{ord(sign):08X}" for sign in unfit})


def _encoded_like(content: bytes, decoded: Decoded, source: str, text: str) -> bytes:
    """Return the text as bytes, with the old bytes for each line of ``source`` that it still has.

    Those may have full-width colons, or one of the two codes that Shift_JIS has for some signs.
    """
    usual = Counter(_LINE_END.findall(decoded.text)).most_common(1)
    line_end = usual[0][0] if usual else "\n"
    old_lines, index = defaultdict[str, deque[bytes]](deque), len(decoded.mark)
    for line, original in zip(source.split("\n"), _LINE.findall(decoded.text), strict=False):
        start, index = index, index + len(original.encode(decoded.codec))
        missing_end = "" if original.endswith(("\r", "\n")) else line_end
        old_lines[line].append(content[start:index] + missing_end.encode(decoded.codec))
    return decoded.mark + b"".join(
        old_lines[line].popleft() if old_lines[line] else (line + line_end).encode(decoded.codec)
        for line in text.removesuffix("\n").split("\n")
    )
