"""Every test is run by `.ci/run` or by `.ci/full`, and by one of them only."""

import json
import os
import re
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest

from tools.lock_requirements import MINORS

ROOT = Path(__file__).parents[1]
SCRIPT = """
set -eu -o pipefail
source .ci/common
python() { :; }
parts=(bad good)
in_background=aside
part_good() { :; }
part_bad() { false; echo went on; }
part_aside() { sleep 0.1; part_bad; }
main "$@"
"""


def text_of(script):
    return (ROOT / ".ci" / script).read_text(encoding="utf-8")


@pytest.mark.parametrize("script", ["run", "full"])
def test_a_script_runs_all_its_parts_by_default(script):
    listed = re.search(r"(?m)^parts=\((.*)\)", text_of(script))[1].split()
    assert listed == re.findall(r"(?m)^part_(\w+)\(\)", text_of(script))


def test_every_run_tests_the_newest_python_and_the_full_run_those_in_between():
    for script, minors in (("run", MINORS[-1:]), ("full", MINORS[1:-1])):
        assert re.findall(r"test_on_python 3\.(\d+)", text_of(script)) == [*map(str, minors)]


def test_npm_installs_only_locked_packages_and_from_any_registry():
    scripts = "".join(map(text_of, ("common", "run", "full", "wine")))
    assert re.findall(r"(?m)^[^#\n]*\bnpm (ci|install)\b", scripts) == ["ci"]
    packages = json.loads(text_of("mermaid/package-lock.json"))["packages"]
    manifest = json.loads(text_of("mermaid/package.json"))
    assert packages.pop("")["dependencies"] == manifest["dependencies"]
    for name, package in packages.items():
        assert "integrity" in package, name
        assert "resolved" not in package, name


@pytest.mark.skipif(sys.platform != "linux", reason="the scripts are for Linux")
@pytest.mark.parametrize(
    ("asked", "status", "results"),
    [
        ([], 1, {"install": "ok", "bad": "FAILED", "good": "ok"}),
        (["good"], 0, {"install": "ok", "good": "ok"}),
        (["aside", "good"], 1, {"install": "ok", "aside": "FAILED", "good": "ok"}),
        (["good", "misspelt"], 2, {}),
    ],
)
def test_each_part_is_timed_and_any_failure_fails_the_script(asked, status, results, tmp_path):
    command = ["bash", "-c", SCRIPT, "run", *asked]
    times = tmp_path / "times.txt"  # not the file of a benchmark that is timing this test
    times.touch()
    environment = os.environ | {"ADVISOR_CI_TIMES": str(times)}
    done = subprocess.run(
        command, cwd=ROOT, env=environment, capture_output=True, encoding="utf-8", check=False
    )
    assert sorted(times.read_text(encoding="utf-8").split()[::2]) == sorted(results)
    assert done.returncode == status
    assert dict(re.findall(r"-- (\w+) +\d+ s +(\w+)", done.stdout)) == results
    assert "went on" not in done.stdout


def selections_of(script):
    """The marks and the folder of each call of pytest in a script."""
    calls = re.findall(r'run_tests\w* -m ("[^"]*"|\w+)(.*)', text_of(script))
    return {
        (marks.strip('"'), (re.findall(r"(?<!--ignore) (tests/\S+)", rest) or ["tests"])[0])
        for marks, rest in calls
    }


def test_every_folder_is_run_with_and_without_the_mark_for_releases():
    options = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    apart = options["tool"]["pytest"]["ini_options"]["norecursedirs"]
    folders = {"tests"} | {
        path.parent.relative_to(ROOT).as_posix()
        for path in ROOT.glob("tests/**/test_*.py")
        if path.parent.name in apart
    }
    selected = selections_of("run") | selections_of("full")
    for folder in folders:
        marks = {marks for marks, where in selected if where == folder}
        assert marks in ({""}, {"release", "not release"}), folder
    ignored = re.findall(r"--ignore (\S+)", text_of("full"))
    assert {("release", file) for file in ignored} <= selected


@pytest.mark.parametrize("name", ["nothing_is_lost", "privacy", "keyboard", "other_version"])
def test_ci_runs_each_promise_of_the_browser_at_least_once(name):
    text = (ROOT / f"tests/browser/test_{name}.py").read_text(encoding="utf-8")
    assert not re.search(r"(?m)^(@|pytestmark = .*)pytest.mark.release", text)
