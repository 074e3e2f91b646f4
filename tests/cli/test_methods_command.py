"""The command ``methods``, and its agreement with the report."""

import json
from pathlib import Path

import pytest

from knowledge.text.catalogue import phrase

DESIGN = """\
schema: 1
sites: [{name: A, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}]
workloads:
- {name: Mail, site: A, product: exchange}
- {name: "<b>x|[y](z)", site: A, product: sql-server}
"""
KEYS = {"method", "event", "verdict", "chosen", "outage", "loss", "new_machines", "reason"}
KEYS |= {"support", "conditions", "remedy"}


@pytest.fixture
def methods(run):
    Path("m.yaml").write_text(DESIGN, encoding="utf-8")
    return lambda options="": run(f"methods m.yaml {options}")


@pytest.mark.slow
def test_json_has_the_documented_keys_for_the_workload_asked_for(methods):
    status, output, _ = methods("--workload Mail --json")
    (workload,) = json.loads(output)["workloads"]
    rows = {(row["event"], row["method"]): row for row in workload["methods"]}
    assert (status, workload["names"]) == (0, ["Mail"])
    assert all(set(row) >= KEYS for row in rows.values())
    assert [key for key, row in rows.items() if row["chosen"]] == [("host-loss", "host-cluster")]
    assert rows["host-loss", "application"]["new_machines"] == 1
    assert rows["site-loss", "hyper-v-replica"]["verdict"] == "not-supported"


@pytest.mark.release
def test_json_states_support_apart_from_the_verdict(methods):
    (mail, sql) = sorted(
        json.loads(methods("--json")[1])["workloads"], key=lambda table: table["names"] != ["Mail"]
    )
    # A start by hand is a drawback beside a cluster, but misses no stated limit.
    verdicts = {"host-loss": "discouraged", "site-loss": "suitable"}
    for row in sql["methods"]:
        if row["method"] == "hyper-v-replica":
            assert row["support"] == "conditional"
            assert "write order" in " ".join(row["conditions"])
            assert row["verdict"] == verdicts.pop(row["event"])
            assert row["remedy"] is None
    assert not verdicts
    refused = [row for row in mail["methods"] if row["method"] == "hyper-v-replica"]
    assert {row["verdict"] for row in refused} == {"not-supported"}
    assert all(row["remedy"] for row in refused)


def test_an_unknown_workload_is_refused_with_the_nearest_name(methods):
    status, output, errors = methods("--workload Mial")
    assert (status, output) == (2, "")
    assert "Mail" in errors


@pytest.mark.release
@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_tables_say_what_is_not_needed_and_names_stay_text(methods, language):
    _, output, _ = methods(f"--lang {language}")
    assert output.count(f"| {phrase('methods.event.host-loss', language)} |") == 2
    assert phrase("methods.need.already-met", language) in output
    assert "<b>" not in output.replace("\\<", "")
    assert "[y](z)" not in output


@pytest.mark.slow
def test_why_says_that_the_deployment_is_open(run):
    assert phrase("methods.open-deployment", "en") in run("why d.yaml guest_layer/APP --full")[1]
