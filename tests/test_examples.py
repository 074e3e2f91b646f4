"""The same design gives the same bytes, whoever runs it and in whatever order it is written."""

import json
import os
import random
import subprocess
import sys
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from advise import main
from diagrams.rendering import can_render_japanese_in_png
from facts.design import Design
from facts.design_file import parse, write
from knowledge.text.catalogue import LANGUAGES
from tests.support.long_proofs import FULL, thinned
from tests.support.outputs.rationale import findings
from tools.docs import drawing_digests
from tools.docs.__main__ import stale, texts
from tools.docs.published_examples import HALF_DECIDED, SIGNED, published_designs

ROOT = Path(__file__).parent.parent
EXAMPLES = sorted((ROOT / "examples").glob("*.yaml"))
UNSIZED = [path for path in EXAMPLES if not path.name.startswith("sized-")]
HASH_SEEDS = (0, 1, 42, 1000, 4294967295) if FULL else (42,)
SHUFFLES = 3 if FULL else 1
ESTATE = """
schema: 1
as_of: 2026-11-22
sites:
  - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
  - {name: DR, role: dr, host_release: unknown, host_count: 2}
  - {name: Depot, host_release: 2019, host_count: 1}
workloads:
  - {name: DB, site: Main, product: sql-server, deployment: ag, survive: {service: yes}}
  - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: DR}}
  - {name: WEB, site: Main, product: other, stateful: no, cluster_aware: unknown}
  - {name: WEB2, site: Main, product: other, stateful: no, cluster_aware: unknown}
  - {name: FILE, site: Depot, product: other, survive: {host: unknown}}
"""


IN_ANOTHER_PROCESS = """
import json, sys
from pathlib import Path
from facts.design_file import load
from tools.docs.__main__ import texts
print(json.dumps({name: texts("name", load(Path(name)).design) for name in sys.argv[1:]}))
"""


@cache
def _design(text: str) -> Design:
    loaded = parse(text)
    assert loaded.design is not None, loaded.problems
    return loaded.design


@cache
def _told(text: str) -> dict[str, str]:
    return texts("name", _design(text))


@pytest.mark.release
def test_what_is_committed_is_what_the_program_says() -> None:
    assert stale() == [], "python start.py refresh"
    assert {path.name for path in (ROOT / "docs" / "examples").iterdir()} == {
        f"{name}.report.{language}.{ending}"
        for name in (SIGNED, HALF_DECIDED)
        for language in LANGUAGES
        for ending in ("md", "physical.png")
    }


def test_the_published_examples_are_a_signed_design_and_a_half_decided_health_check() -> None:
    signed, health_check = (
        (ROOT / "docs" / "examples" / f"{name}.report.en.md").read_text(encoding="utf-8")
        for name in (SIGNED, HALF_DECIDED)
    )
    assert "Version 1.0, approved" in signed
    assert {row["Decision"] for row in findings(signed)} == {"Agreed"}
    assert {"Agreed, not yet done", "Open"} <= {row["Decision"] for row in findings(health_check)}


@pytest.mark.parametrize("language", LANGUAGES if can_render_japanese_in_png() else ["en"])
def test_the_samples_are_what_the_command_of_the_readme_writes(
    language: str, tmp_path: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    name = f"{SIGNED}.report.{language}"
    design, output = tmp_path_factory.mktemp("signed") / "design.yaml", tmp_path / f"{name}.md"
    design.write_text(write(published_designs()[SIGNED]), encoding="utf-8")
    main(["report", str(design), "--lang", language, "-o", str(output)])
    samples = ROOT / "docs" / "examples"
    assert {path.name for path in tmp_path.iterdir()} == {
        path.name for path in samples.glob(f"{name}.*")
    }
    assert output.read_bytes() == (samples / output.name).read_bytes(), "python start.py refresh"


@pytest.mark.slow
def test_no_drawing_changes_unnoticed() -> None:
    known = drawing_digests.FILE.read_text(encoding="utf-8")
    assert drawing_digests.digests() == known, "look at them, then: python start.py refresh"


@pytest.mark.release
@pytest.mark.parametrize("seed", HASH_SEEDS)
def test_the_bytes_are_the_same_in_every_process(seed: int) -> None:
    """With other seeds of hashes, and where the console speaks Japanese of old."""
    paths = EXAMPLES if FULL else EXAMPLES[:2]
    told = subprocess.run(
        [sys.executable, "-c", IN_ANOTHER_PROCESS, *map(str, paths)],
        stdout=subprocess.PIPE,
        check=True,
        cwd=ROOT,
        env={**os.environ, "PYTHONHASHSEED": str(seed), "PYTHONIOENCODING": "cp932"},
    )
    found = json.loads(told.stdout)
    for path in paths:
        here = _told(path.read_text(encoding="utf-8"))
        assert [*found[str(path)].values()] == [*here.values()], path.stem


@pytest.mark.release
def test_the_command_line_says_the_same_on_a_console_of_old() -> None:
    told = subprocess.run(
        [sys.executable, str(ROOT / "advise.py"), "json", str(EXAMPLES[0])],
        capture_output=True,
        check=False,
        env={**os.environ, "PYTHONHASHSEED": "7", "PYTHONIOENCODING": "cp932"},
    )
    said = _told(EXAMPLES[0].read_text(encoding="utf-8"))["name.advice.json"]
    assert told.stdout == said.encode("utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(SHUFFLES))
@pytest.mark.parametrize(
    "path", EXAMPLES if FULL else thinned(UNSIZED, 2), ids=lambda path: path.stem
)
def test_the_order_of_sites_and_workloads_does_not_matter(path: Path, seed: int) -> None:
    text = path.read_text(encoding="utf-8")
    assert texts("name", in_another_order(_design(text), seed)) == _told(text)


@pytest.mark.release
@pytest.mark.parametrize("seed", range(SHUFFLES))
def test_nor_does_it_with_answers_unknown(seed: int) -> None:
    """What the searches find in any order is tested with the examples."""
    design = _design(ESTATE)
    assert texts("name", in_another_order(design, seed)) == texts("name", design)


def in_another_order(design: Design, seed: int) -> Design:
    shuffled = random.Random(seed)
    sites, workloads = list(design.sites), list(design.workloads)
    shuffled.shuffle(sites)
    shuffled.shuffle(workloads)
    return replace(design, sites=tuple(sites), workloads=tuple(workloads))
