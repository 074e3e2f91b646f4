"""The misses and refusals that a reply was given for, as they stood then."""

from __future__ import annotations

import re
from dataclasses import dataclass

import yaml

from facts.files.strict_yaml import Node, StrictReader
from facts.files.yaml_writing import make_plain_node, make_string_node
from facts.scalars import ScalarProblem, to_half_width_stripped

TEXT_KEYS = ("workload", "site", "cluster", "link", "event", "measure", "cause", "status")
FIGURE_KEYS = ("required", "achieved", "vms")
LOST_SITES_KEY, OPEN_KEY = "lost_sites", "open"


@dataclass(frozen=True, slots=True, kw_only=True)
class CoveredRow:
    """Who misses which requirement, why, and by how much. An unknown word only matches nothing.

    For a time, ``required`` is the limit and ``achieved`` the worst case, or None if there is no
    recovery. Otherwise they are demand and supply. ``vms`` counts the VMs that are hit.
    """

    workload: str = ""
    site: str = ""
    cluster: str = ""
    link: str = ""
    event: str = ""
    measure: str = ""
    cause: str = ""
    status: str = ""
    required: int | None = None
    achieved: int | None = None
    vms: int | None = None
    lost_sites: tuple[str, ...] = ()
    is_open: bool = False
    """Whether the row had the same cause, but was left to another decision."""


def covered_row_node(row: CoveredRow) -> Node:
    """Return a row as a design file holds it. A reply can have hundreds, so it is no block."""
    texts = {key: getattr(row, key) for key in (*TEXT_KEYS, *FIGURE_KEYS)}
    nodes = {
        key: make_string_node(str(text)) for key, text in texts.items() if text not in ("", None)
    }
    if row.is_open:
        nodes[OPEN_KEY] = make_plain_node("yes")
    if row.lost_sites:
        nodes[LOST_SITES_KEY] = names_node(row.lost_sites)
    pairs = [(make_string_node(key), node) for key, node in nodes.items()]
    return yaml.MappingNode("tag:yaml.org,2002:map", pairs, flow_style=True)


def names_node(names: tuple[str, ...]) -> Node:
    """Return names as a list in brackets."""
    nodes = [*map(make_string_node, names)]
    return yaml.SequenceNode("tag:yaml.org,2002:seq", nodes, flow_style=True)


def read_texts(reader: StrictReader, node: Node | None) -> tuple[str, ...]:
    """Return the texts of a list; anything else in it is reported to ``reader``."""
    return tuple(filter(None, map(reader.text, reader.read_sequence(node))))


def read_covered_row(reader: StrictReader, node: Node) -> CoveredRow:
    """Return the row that a node holds. Problems are reported to ``reader``."""
    fields = reader.read_mapping(node) or {}
    reader.report_unknown_keys(fields, [*TEXT_KEYS, *FIGURE_KEYS, LOST_SITES_KEY, OPEN_KEY])

    def text(key: str) -> str:
        return reader.text(fields[key]) or "" if key in fields else ""

    def figure(key: str) -> int | None:
        return reader.read_scalar_value(fields[key], _parse_figure, key) if key in fields else None

    return CoveredRow(
        workload=text("workload"),
        site=text("site"),
        cluster=text("cluster"),
        link=text("link"),
        event=text("event"),
        measure=text("measure"),
        cause=text("cause"),
        status=text("status"),
        required=figure("required"),
        achieved=figure("achieved"),
        vms=figure("vms"),
        lost_sites=read_texts(reader, fields.get(LOST_SITES_KEY)),
        is_open=reader.read_yes_or_no(fields, OPEN_KEY),
    )


def _parse_figure(text: str) -> int:
    if not re.fullmatch("-?[0-9]{1,30}", digits := to_half_width_stripped(text)):
        raise ScalarProblem("word", "0, 1, 2 …")
    return int(digits)
