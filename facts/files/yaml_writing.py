"""Turns values into YAML text that keeps its meaning when a YAML library loads and saves it."""

from __future__ import annotations

import re
from typing import Any

import yaml

from facts.files.strict_yaml import MAX_BYTES, Node

_TEXT_TAG = "tag:yaml.org,2002:str"
_RESOLVER: Any = yaml.resolver.Resolver()
_PLAIN_INTEGER = re.compile("0|[1-9][0-9]{0,17}")
_FAST_DUMPER: type[Any] = getattr(yaml, "CBaseDumper", yaml.BaseDumper)
_ESCAPED_BY_LIBYAML = re.compile("[\x85\U00010000-\U0010ffff]")


def make_string_node(text: str, *, style: str | None = None) -> Node:
    """Return a node that writes this text, in quotes if a YAML library would alter it.

    Without them, a site called ``no`` would come back as ``false``, and version 3.10 as 3.1.
    """
    # The C emitter refuses subclasses, such as the enum of verdicts or a made-up name.
    text = str.__str__(str(text))
    return yaml.ScalarNode(_TEXT_TAG, text, style=style or (None if _survives(text) else "'"))


def make_plain_node(text: str) -> Node:
    """Return a node without quotes, for a yes, a no or a number, whose spelling does not matter."""
    return yaml.ScalarNode(_TEXT_TAG, str.__str__(text))


def _survives(text: str) -> bool:
    if _PLAIN_INTEGER.fullmatch(text):
        return True
    if _RESOLVER.resolve(yaml.ScalarNode, text, (True, False)) == _TEXT_TAG:
        return True
    try:
        value = yaml.safe_load(text)
    except (yaml.YAMLError, ValueError):  # such as the date 2027-02-30
        return False
    return value is not None and yaml.safe_dump(value).partition("\n")[0] == text


def to_yaml_node(data: object, *, flow: bool = False) -> Node:
    """Return texts, lists and dictionaries as nodes, without the keys that are empty or False."""
    if isinstance(data, dict):
        pairs = [
            (make_string_node(key), to_yaml_node(value)) for key, value in data.items() if value
        ]
        return yaml.MappingNode("tag:yaml.org,2002:map", pairs, flow_style=flow)
    if isinstance(data, list):
        return yaml.SequenceNode(
            "tag:yaml.org,2002:seq", [*map(to_yaml_node, data)], flow_style=flow
        )
    if data is True:
        return make_plain_node("yes")
    return data if isinstance(data, Node) else make_string_node(str(data))


def serialize_yaml_node(node: Node) -> str:
    """Return the node as YAML text, using libyaml if it is installed and gives the same text.

    libyaml is five times as fast, but it escapes emoji and U+0085, which Python's emitter does not.
    """
    dumper = yaml.BaseDumper if _has_characters_libyaml_escapes(node) else _FAST_DUMPER
    text: str = yaml.serialize(
        node, Dumper=dumper, allow_unicode=True, width=MAX_BYTES, line_break="\n"
    )
    return text


def _has_characters_libyaml_escapes(node: Node) -> bool:
    if isinstance(node, yaml.ScalarNode):
        return _ESCAPED_BY_LIBYAML.search(node.value) is not None
    if isinstance(node, yaml.MappingNode):
        return any(_has_characters_libyaml_escapes(value) for _, value in node.value)
    return any(map(_has_characters_libyaml_escapes, node.value))
