"""The commands and Python examples in the README and the manual run as they are written."""

import re
import shlex
import shutil
from pathlib import Path

import pytest

from advise import main
from tests.support.inputs.edited_workbook import EditedWorkbook

pytestmark = pytest.mark.slow


ROOT = Path(__file__).parents[1]
OWN_DESIGN = ROOT / "examples" / "planned-networks-2022.yaml"
"""Stands in for the reader's ``design.yaml``."""
BLOCK = re.compile(r"^ *```(\w*)\n(.*?)^ *```", re.MULTILINE | re.DOTALL)
COMMAND = re.compile(r"^ *(?:\S*python\S* advise\.py|hyperv-ha-advisor) (.+)", re.MULTILINE)


def examples_in(page):
    """In order, the arguments of each command and the text of each program."""
    for language, text in BLOCK.findall(page.read_text("utf-8")):
        if language != "python":
            yield from (shlex.split(line, comments=True) for line in COMMAND.findall(text))
        elif "import " in text:  # without imports it is an excerpt of the source
            yield text


PAGES = [
    page for page in (ROOT / "README.md", *sorted(ROOT.glob("docs/*.md"))) if any(examples_in(page))
]


def fill_in_a_price(path):
    book = EditedWorkbook(path.read_bytes())
    book.put(next(iter(book.sheets)), "E4", 1000)
    path.write_bytes(book.save())


def test_the_readme_has_commands():
    assert "import" in {example[0] for example in examples_in(ROOT / "README.md")}


@pytest.mark.slow
def test_the_readme_quotes_the_rationale_of_its_example(tmp_path, monkeypatch):
    shutil.copytree(ROOT / "examples", tmp_path / "examples")
    monkeypatch.chdir(tmp_path)
    for example in examples_in(ROOT / "README.md"):
        if example[0] in ("import", "report"):
            main(example)
    lines = (ROOT / "README.md").read_text(encoding="utf-8").splitlines()
    (quotation,) = (line.removeprefix("> ") for line in lines if line.startswith("> "))
    assert quotation in Path("rationale.md").read_text(encoding="utf-8")


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_the_examples_of_a_page_run_in_order(page, tmp_path, monkeypatch, capsys):
    shutil.copytree(ROOT / "examples", tmp_path / "examples")
    if page.name != "README.md":
        shutil.copy(OWN_DESIGN, tmp_path / "design.yaml")
    monkeypatch.chdir(tmp_path)
    namespace = {}
    for example in examples_in(page):
        if isinstance(example, str):
            exec(compile(example, page.name, "exec"), namespace)
            continue
        if example[0] == "prices":
            fill_in_a_price(Path(example[2]))
        status, (output, errors) = main(example), capsys.readouterr()
        # 1 is a verdict on the design, which may change with the calendar
        assert status in (0, 1), (example, errors)
        if "-o" in example:
            assert Path(example[example.index("-o") + 1]).stat().st_size
        else:
            assert output or errors
