"""An invented release of Windows Server is judged like the newest one, or a table is named."""

import json
import shutil
import subprocess
import sys

import pytest

from facts.releases import WINDOWS_SERVER
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow
NEWEST = WINDOWS_SERVER[-1]
INVENTED = str(int(NEWEST) + 3)
JUDGE = """
import json, sys
from facts.design_file import parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise

def judged(text):
    advice = advise(parse(text).design, "2026-12-22")
    return {
        "verdicts": {
            f"{decision.topic}/{decision.name}/{option.id}": option.verdict
            for decision in advice.decisions
            for option in decision.options
        },
        "tasks": sorted({task.id for task in advice.tasks}),
        "findings": sorted({finding.id for finding in advice.findings}),
        "rows": sorted({f"{row.status} {row.reason}" for row in assessment_of(advice).rows}),
    }

print(json.dumps([judged(text) for text in json.load(sys.stdin)]))
"""
DESIGN = """
schema: 1
sites:
  - {{name: Main, host_release: {primary}, host_count: 3, shared_storage: {{iscsi: yes}}{site}}}
  - {{name: Sub, host_release: {replica}, host_count: 1, role: dr}}
workloads:
  - name: APP
    site: Main
    product: other
    guest_system: {guest}
    survive: {{host: yes, site: yes}}
    second_copy: {{site: Sub}}
    wishes: {{second_copy: hyper-v-replica}}
"""
LIFECYCLE = f"""- release: "{INVENTED}"
  mainstream: "2032-11-13"
  extended: "2037-11-14"
  record: support-of-{NEWEST}
"""
UPGRADE = f'- {{release: "{NEWEST}", to: ["{INVENTED}"], record: in-place-paths}}\n'


def design(primary, replica=NEWEST, guest="2016", site=""):
    return DESIGN.format(primary=primary, replica=replica, guest=guest, site=site)


def append(path, text):
    path.write_text(path.read_text(encoding="utf-8") + text, encoding="utf-8")


def run(folder, designs):
    return subprocess.run(
        [sys.executable, "-c", JUDGE],
        input=json.dumps(designs),
        cwd=folder,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )


@pytest.fixture
def product(tmp_path, monkeypatch):
    """A copy of the product that knows the name of a further release, and nothing else of it."""
    for package in ("facts", "knowledge", "hyperv_ha_advisor"):
        shutil.copytree(ROOT / package, tmp_path / package)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    releases = tmp_path / "facts/releases.py"
    text = releases.read_text(encoding="utf-8")
    releases.write_text(text.replace('",\n)', f'", "{INVENTED}")', 1), encoding="utf-8")
    return tmp_path


def test_a_table_without_a_row_for_the_new_release_is_named(product):
    assert f"lifecycle.yaml has no row for {INVENTED}" in run(product, [design(INVENTED)]).stderr
    append(product / "knowledge/tables/lifecycle.yaml", LIFECYCLE)
    upgraded = design(NEWEST, site=f", standing: yes, upgrade_to: {INVENTED}")
    assert f"upgrade_paths.yaml has no row for {NEWEST}" in run(product, [upgraded]).stderr


@pytest.mark.release
def test_the_new_release_is_judged_like_the_newest(product):
    append(product / "knowledge/tables/lifecycle.yaml", LIFECYCLE)
    append(product / "knowledge/tables/upgrade_paths.yaml", UPGRADE)
    designs = [
        text
        for other in ("2012", "2012R2", "2016", "2019", "2022")
        for text in (design("NEW", replica=other), design(other, replica="NEW"))
    ]
    designs.append(design("2019", replica="2019", guest="NEW"))
    texts = [text.replace("NEW", release) for release in (NEWEST, INVENTED) for text in designs]
    done = run(product, texts)
    assert done.returncode == 0, done.stderr
    results = json.loads(done.stdout)
    newest, invented = results[: len(designs)], results[len(designs) :]
    assert invented == newest
    to_2012r2, to_2016 = invented[2], invented[4]
    assert to_2012r2["verdicts"]["second_copy/APP/hyper-v-replica"] == "not-supported"
    assert "keep-machine-version" in to_2016["tasks"]
