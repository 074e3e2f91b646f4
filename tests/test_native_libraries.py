"""A native library that does not load disables its own feature, with a message."""

import os
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

from tests.support.inputs.edited_workbook import RELEASED

ROOT = Path(__file__).parents[1]
DESIGN = "examples/two-workgroup-hosts-2022.yaml"
EVERY_TAB = """
from screens.session.open_tab import GRID
from screens.tabs import _SCREENS
from tests.support.screens.screen_driver import example, opened
opened("en")
for tab in (GRID, *_SCREENS):
    page = opened("en", example("two-workgroup-hosts-2022"), tab)
    print(*(warning.value for warning in page.warning))
"""


@pytest.fixture
def python(tmp_path):
    """Runs Python where these libraries fail as they do with a missing DLL, and dot is absent."""

    def run(libraries, *arguments):
        for library in libraries.split():
            (tmp_path / f"{library}.py").write_bytes(b"raise ImportError('DLL load failed')")
        environment = {"PYTHONPATH": str(tmp_path), "PATH": "", "PYTHONUTF8": "1"}
        return subprocess.run(
            [sys.executable, *map(str, arguments)],
            cwd=ROOT,
            env=os.environ | environment,
            capture_output=True,
            encoding="utf-8",
            check=False,
        )

    return run


@pytest.mark.release
def test_the_bundle_holds_what_can_still_be_made(python, tmp_path):
    bundle = tmp_path / "bundle.zip"
    arguments = ["advise.py", "bundle", DESIGN, "--lang=en", "-o", bundle]
    errors = python("python_calamine pygraphviz lxml", *arguments).stderr
    assert "Word documents cannot be written" in errors
    assert "The Markdown rationale has a Mermaid block instead" in errors
    with zipfile.ZipFile(bundle) as archive:
        names = set(archive.namelist())
        assert b"```mermaid" in archive.read("design.md")
    assert {
        "design.md",
        "hearing-sheet.xlsx",
        "build-plan/build-plan.md",
        "slides-notice.txt",
    } <= names


@pytest.mark.slow
@pytest.mark.parametrize(
    ("library", "arguments"),
    [
        ("lxml", ["word", DESIGN]),
        ("PIL", ["slides", DESIGN]),
        ("python_calamine", ["import", RELEASED / "hearing.en.xlsx"]),
    ],
)
def test_a_verb_that_needs_the_library_says_so(python, tmp_path, library, arguments):
    result = python(library, "advise.py", *arguments, "-o", tmp_path / "out")
    assert result.returncode == 2
    assert "DLL load failed" in result.stderr


@pytest.mark.release
def test_every_screen_still_opens(python):
    result = python("python_calamine pygraphviz lxml numpy pandas pyarrow PIL", "-c", EVERY_TAB)
    assert result.returncode == 0, result.stderr
    assert "Word documents cannot be written" in result.stdout
    assert "This table cannot be shown" in result.stdout
