"""The cure of each missed requirement in JSON works, and rows of one cause share its search."""

from unittest.mock import patch

import pytest

from documents.schemas import cure_json
from facts.design_file import parse
from hyperv_ha_advisor import assess
from knowledge.search.changes import Point, design_with_changes

pytestmark = pytest.mark.slow

# Two hosts of 64 GB cannot restart 100 GB of VMs on one. The systems differ, so each is a group.
SHORT_OF_MEMORY = parse("""
schema: 2
as_of: 2026-12-31
sites: [{name: Main, host_release: 2025, host_count: 2, host_installed_memory: 64,
         shared_storage: {iscsi: yes}}]
workloads:
- {name: Files, site: Main, product: file-server, memory: 32, tolerated: {outage: 1 h}}
- {name: Shop, site: Main, product: web-server, memory: 32, tolerated: {outage: 2 h}}
- {name: Ledger, site: Main, product: other, memory: 36, tolerated: {outage: 4 h}}
""").design


def restarts(design):
    rows = assess(design).to_dict()["requirements"]
    return {
        row["workload"]: row
        for row in rows
        if (row["event"], row["measure"]) == ("host-loss", "rto")
    }


@pytest.mark.parametrize("has_step", [True, False])
def test_the_changes_of_a_cure_meet_its_requirement(has_step):
    alone = cure_json.is_cured_by_its_step_alone if has_step else lambda *_: False
    with (
        patch.object(cure_json, "is_cured_by_its_step_alone", alone),
        patch.object(cure_json, "cure_for_row", wraps=cure_json.cure_for_row) as search,
    ):
        missed = {name: row for name, row in restarts(SHORT_OF_MEMORY).items() if row["cure"]}
    assert len(missed) > 1
    searched = {call.args[1].workload for call in search.call_args_list} - {""}
    assert len(searched) == (0 if has_step else 1)
    for name, row in missed.items():
        changes = [
            (Point(change["entity"], (change["name"],), change["question"]), change["value"])
            for change in row["cure"]["changes"]
        ]
        assert restarts(design_with_changes(SHORT_OF_MEMORY, changes))[name]["status"] == "met"
