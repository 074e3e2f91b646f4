"""``--matcher rete`` and ``ADVISOR_MATCHER``: experta's own network gives the same bytes."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from knowledge.reasoning.engine.mask_matcher import MaskMatcher

ROOT = Path(__file__).parents[2]
WITH_UNKNOWNS = """\
schema: 1
sites:
- {name: A, host_release: 2022, host_count: 3, shared_storage: {iscsi: unknown}}
- {name: B, host_release: unknown, host_count: 1, role: dr}
workloads:
- {name: DB, site: A, product: sql-server, deployment: fci, guest_system: unknown}
- {name: APP, site: A, product: other, survive: {site: yes}, second_copy: {site: B}}
"""
WITHOUT_MASKS = """\
from knowledge.reasoning.engine.mask_matcher import MaskMatcher
from knowledge.reasoning.advisor import advise
from facts.design_file import parse

MaskMatcher.changes = None
print(advise(parse({design!r}).design, "2026-12-29").decision("second_copy", "APP").topic)
"""


@pytest.mark.release
@pytest.mark.parametrize("line", ["report d.yaml", "json unknown.yaml"])
def test_the_output_is_the_same_without_any_mask_matcher(run, monkeypatch, line):
    Path("unknown.yaml").write_text(WITH_UNKNOWNS, encoding="utf-8")
    line += " --as-of 2026-12-29"
    usual = run(line)
    assert usual[1]
    with monkeypatch.context() as patch:
        patch.setattr(MaskMatcher, "changes", None)
        assert run(f"{line} --matcher rete") == usual
    assert run(f"{line} --matcher masks") == usual


@pytest.mark.release
def test_the_setting_of_the_app_chooses_the_network():
    program = WITHOUT_MASKS.format(design=WITH_UNKNOWNS)
    environment = {**os.environ, "ADVISOR_MATCHER": "rete"}
    finished = subprocess.run(
        [sys.executable, "-c", program], cwd=ROOT, env=environment, capture_output=True, check=True
    )
    assert finished.stdout.strip() == b"second_copy"


def test_an_unknown_matcher_is_refused(run, monkeypatch):
    assert run("report d.yaml --matcher treat")[0] == 2
    monkeypatch.setenv("ADVISOR_MATCHER", "treat")
    assert run("report d.yaml") == (
        2,
        "",
        "ADVISOR_MATCHER: expected masks or rete, found 'treat'\n",
    )
