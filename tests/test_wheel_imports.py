"""The wheel has no import hook, so its build has to rewrite every import of one of our parts."""

import ast
import runpy
import sys
from types import SimpleNamespace

import pytest

from tests.support.paths import ROOT

CHECKOUT_ONLY = {path.name.removesuffix(".py") for path in ROOT.iterdir()} - {"hyperv_ha_advisor"}


@pytest.fixture
def build(monkeypatch):
    """What ``hatch_build.py`` defines. Hatchling itself is installed only during a build."""
    stub = SimpleNamespace(BuildHookInterface=object, MetadataHookInterface=object)
    for kind in ("builders.hooks", "metadata"):
        monkeypatch.setitem(sys.modules, f"hatchling.{kind}.plugin.interface", stub)
    return SimpleNamespace(**runpy.run_path(str(ROOT / "hatch_build.py")))


def unqualified_imports(source):
    return [name for name in imported_names(source) if name.partition(".")[0] in CHECKOUT_ONLY]


def imported_names(source):
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and not node.level:
            yield node.module
        elif isinstance(node, ast.Call):
            called = getattr(node.func, "attr", getattr(node.func, "id", ""))
            if called in ("import_module", "__import__", "run_module", "find_spec"):
                texts = (part for part in ast.walk(node) if isinstance(part, ast.Constant))
                yield from (str(text.value) for text in texts)


@pytest.mark.parametrize(
    "source",
    [
        "import facts.design",
        "import os, knowledge as rules",
        "if True: from facts import design",
        "x = 1; from facts.design import Design",
        "from facts.design \\\n    import Design",
        "from tools.docs import screenshots",
        "importlib.import_module('facts.design')",
        "import_module(f'knowledge.topics.{name}')",
        "__import__('screens')",
    ],
)
def test_an_import_that_the_build_cannot_rewrite_is_noticed(build, source):
    assert unqualified_imports(build.qualify(source))


@pytest.mark.slow
def test_the_wheel_has_no_import_hook_and_no_import_that_would_need_one(build):
    files = build.wheel_files(ROOT)
    sources = {name: content.decode() for name, content in files.items() if name.endswith(".py")}
    assert "facts/design.py" in sources
    assert "checkout.py" not in sources
    left = {name: unqualified_imports(source) for name, source in sources.items()}
    assert {name: imports for name, imports in left.items() if imports} == {}
