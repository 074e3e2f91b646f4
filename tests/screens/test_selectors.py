"""Styles and scripts select only what Streamlit or the screens can put on the page."""

import ast
import re
from importlib.metadata import version
from pathlib import Path

import pytest
import streamlit

ROOT = Path(__file__).parents[2]
SOURCES = {
    path: path.read_text(encoding="utf-8")
    for path in sorted((ROOT / "screens").rglob("*"))
    if path.suffix in (".css", ".js", ".py")
}
STREAMLIT_NAMES = re.compile(
    r"""(?<![\w-])(st[A-Z]\w+|gdg-[\w-]+)|\[(data-[a-z-]+)|data-testid\^?=["']?(\w+)"""
)


def streamlit_words():
    static = Path(streamlit.__file__).parent / "static"
    scripts = (path.read_text(encoding="utf-8") for path in static.rglob("*.js"))
    return {word for script in scripts for word in re.findall(r"[\w-]{5,}", script, re.ASCII)}


def unknown_names(text, words):
    """Classes, test ids and attributes that Streamlit's front end does not have."""
    for match in STREAMLIT_NAMES.finditer(text):
        name = match[match.lastindex]
        is_part = text[: match.end() - len(name)].rstrip("\"'").endswith(("^=", "*="))
        if name not in words and not (is_part and any(name in word for word in words)):
            yield name


def key_beginnings():
    """Each string of the screens as Streamlit turns it into a class, and whether more follows."""
    trees = (ast.parse(text) for path, text in SOURCES.items() if path.suffix == ".py")
    for node in (node for tree in trees for node in ast.walk(tree)):
        continues = isinstance(node, ast.JoinedStr)
        first = node.values[0] if continues and node.values else node
        if isinstance(first, ast.Constant) and isinstance(first.value, str):
            yield re.sub(r"[^\w-]", "-", first.value), continues


def unknown_keys(text, beginnings):
    for key in re.findall(r"st-key-([\w-]+)", text):
        if not any(
            key.rstrip("-") == start.rstrip("-") or (continues and key.startswith(start))
            for start, continues in beginnings
        ):
            yield key


@pytest.mark.release
def test_every_name_of_streamlit_exists_in_its_front_end():
    words = streamlit_words()
    planted = '.stMain [data-testid="stGone"], [data-baseweb], [data-testid^=stSide], .stSide'
    assert [*unknown_names(planted, words)] == ["stGone", "data-baseweb", "stSide"]
    assert [name for text in SOURCES.values() for name in unknown_names(text, words)] == []


@pytest.mark.slow
def test_every_key_is_given_by_a_screen():
    beginnings = set(key_beginnings())
    assert [*unknown_keys(".st-key-header .st-key-gone-away", beginnings)] == ["gone-away"]
    assert [key for text in SOURCES.values() for key in unknown_keys(text, beginnings)] == []


def test_the_package_asks_for_the_minor_release_that_is_tested():
    major, minor = map(int, version("streamlit").split(".")[:2])
    lines = (ROOT / "requirements.in").read_text(encoding="utf-8").splitlines()
    assert f"streamlit>={major}.{minor},<{major}.{minor + 1}" in lines
