"""Compares what the advisor writes with a file of schema 1, which may not name its release."""

import re

import yaml

from facts.advisor_version import __version__
from facts.design_file import parse, write
from facts.versions.recorded_choices import values_still_set
from knowledge.search.changes import Point

_LOG_KEYS = re.compile(r"^(?:decisions|shown|log|reasons):\n(?:[ -].*\n)*", re.MULTILINE)


def with_version(text: str) -> str:
    """The text of a design file as this version saves it, if nothing else has to change."""
    return text.replace("schema: 1\n", f"schema: 2\nadvisor_version: {__version__}\n", 1)


def assert_saved_whole(text: str, *, line_by_line: bool = True) -> None:
    """Saving moves each reply and each number to the log, and leaves every other line as it is."""
    loaded = parse(text)
    assert not loaded.problems
    saved = write(loaded.design)
    was, now = (_LOG_KEYS.sub("", each) for each in (with_version(text), saved))
    assert yaml.load(now, yaml.BaseLoader) == yaml.load(was, yaml.BaseLoader)
    assert now == was or not line_by_line
    assert parse(saved).design == loaded.design

    old, new = _log_keys_in(text), _log_keys_in(saved)
    logged = {entry["id"]: entry for entry in new.get("log", ())} | new.get("reasons", {})
    assert logged.keys() == {*old.get("decisions", ()), *old.get("shown", ())}
    for key, reply in old.get("decisions", {}).items():
        assert {field: logged[key].get(field) for field in reply} == reply
    for key, row in old.get("shown", {}).items():
        assert logged[key]["number"] == row["number"]


def _log_keys_in(text):
    return yaml.load("".join(_LOG_KEYS.findall(text)), yaml.BaseLoader) or {}


def settings_in_force(advice, row):
    """The settings of a decided row that the design still has, as ``decisions.json`` lists them."""
    return sorted(
        [each.entity, Point(each.entity, each.names, each.question).label, each.question, value]
        for each, value in values_still_set(advice.design, row.reply).items()
    )
