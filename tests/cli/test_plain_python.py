"""A Python without the packages hands a command to the project's environment, or says why not."""

import os
import subprocess
import sys
import venv
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]


def run_without_packages(environment, folder, *arguments):
    return subprocess.run(
        [sys.executable, "-E", "-S", str(ROOT / "advise.py"), *arguments],
        env={**os.environ, "ADVISOR_VENV": str(environment)},
        cwd=folder,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )


@pytest.mark.slow
@pytest.mark.skipif(sys.prefix == sys.base_prefix, reason="needs a virtual environment")
def test_the_environment_gets_arguments_and_folder_and_returns_the_status(tmp_path):
    written = run_without_packages(sys.prefix, tmp_path, "schema", "-o", "設計 schema.json")
    assert written.returncode == 0, written.stderr
    assert "workloads" in (tmp_path / "設計 schema.json").read_text("utf-8")
    refused = run_without_packages(sys.prefix, tmp_path, "check", "absent.yaml")
    assert refused.returncode == 2
    assert "absent.yaml" in refused.stderr


@pytest.mark.slow
@pytest.mark.parametrize("state", ["absent", "empty"])
def test_one_line_says_what_to_do_without_a_complete_environment(state, tmp_path):
    if state == "empty":
        venv.create(tmp_path / "environment", symlinks=os.name != "nt")
    result = run_without_packages(tmp_path / "environment", tmp_path, "examples")
    assert (result.returncode, result.stdout) == (2, "")
    (line,) = result.stderr.splitlines()
    assert "python start.py" in line
