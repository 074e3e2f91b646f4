"""The tables of the chapters on methods and settings in an English rationale, and their sources."""

from __future__ import annotations

import re

from knowledge.guidance import sources
from knowledge.text.catalogue import phrase
from tests.support.outputs.rationale import rows, tables

LOCAL = "Protection within the site"


def protection(text: str) -> list[dict[str, str]]:
    return rows(text, "VMs", LOCAL)


def settings(text: str, setting: str) -> list[dict[str, str]]:
    """The rows of one setting, by its key in the wording."""
    name = phrase(f"settings.name.{setting}", "en")
    return [row for row in rows(text, "Setting", "Value", "Why") if row["Setting"] == name]


def comparisons(text: str) -> list[dict[str, dict[str, str]]]:
    """Each table of methods, with its rows by method."""
    columns = ("outage", "loss", "support", "verdict")
    return [
        {method: dict(zip(columns, cells, strict=True)) for method, *cells in body}
        for head, *body in tables(text)
        if head[:3] == ["Method", "Downtime", "Data loss"]
    ]


def cited(text: str, part: str) -> set[str]:
    """The ids of the sources that a part of a document cites."""
    marks = re.findall(r"\[([\d, ]+)\\?\]", part)
    numbers = {number for mark in marks for number in mark.split(", ")}
    listed = re.findall(r"(?m)^\W*(\d+)\W+\[.*\]\((http\S+)\)", text)
    addresses = {
        address.replace("%28", "(").replace("%29", ")") for n, address in listed if n in numbers
    }
    return {name for name, source in sources().items() if source.url in addresses}
