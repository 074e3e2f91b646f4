"""A kind of second copy or of host storage is one entry, and has no defaults."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest

from facts.kinds.copy_kinds import copy_kinds_by_id, parse_copy_kinds
from facts.kinds.storage_kinds import parse_storage_kinds
from knowledge.guidance import figure
from tests.support.invented_kinds import COPY, ENTRIES, STORAGE

TABLES = [
    (parse_copy_kinds, ENTRIES["copy_kinds.yaml"][COPY]),
    (parse_storage_kinds, ENTRIES["storage_kinds.yaml"][STORAGE]),
]
MAY_NAME_A_COPY = {
    "declare the names, or the columns and support of each kind": [
        "knowledge/briefing/protection.py",
        "knowledge/decisions.py",
        "knowledge/estate/blueprint/model.py",
        "knowledge/reference/overviews.py",
        "knowledge/tables/method_support.py",
        "knowledge/tables/product_support.py",
    ],
    "Hyper-V Replica's broker, settings, scripts, licence, risks and backup beside it": [
        "diagrams/topology/content/cards.py",
        "documents/chapters/configuration/settings.py",
        "documents/handover/build/replication.py",
        "documents/report.py",
        "knowledge/briefing/subjects/additions.py",
        "knowledge/estate/assessment/checks/required_features.py",
        "knowledge/estate/assessment/risks.py",
        "knowledge/estate/licensing/windows.py",
        "knowledge/estate/planning/offsite.py",
        "knowledge/estate/planning/stated/running_settings.py",
        "knowledge/estate/planning/stated/workload_facts.py",
        "knowledge/estate/planning/workloads.py",
        "knowledge/reasoning/inference/backup_beside_replica.py",
        "knowledge/reasoning/inference/stages.py",
    ],
    "the commands that fail over to each kind": [
        "documents/handover/runbook/document.py",
        "documents/handover/runbook/procedures.py",
        "documents/handover/runbook/routes.py",
    ],
    "DFS Replication, whose members are backed up inside the guests": [
        "knowledge/estate/blueprint/workload.py",
    ],
    "log shipping, which is SQL Server's own": [
        "facts/answers.py",
        "knowledge/estate/assessment/backup_notes.py",
        "knowledge/estate/assessment/checks/databases.py",
        "knowledge/tables/log_backups.py",
    ],
    "state, propose or try one kind": [
        "facts/inventory/replica_updates.py",
        "facts/inventory/replicas.py",
        "knowledge/customer_decisions/asking/denied_parts.py",
        "knowledge/fixes/for_problem/unjudged_restores.py",
        "knowledge/fixes/candidates/changes.py",
        "knowledge/fixes/for_check/candidate_methods.py",
        "knowledge/fixes/for_check/closest_figures.py",
        "knowledge/search/methods/designs.py",
        "knowledge/search/methods/kept_proposals.py",
        "knowledge/search/methods/other_event.py",
        "knowledge/search/methods/rows.py",
        "knowledge/search/methods/table.py",
        "knowledge/search/proposals/answers/azure_instead.py",
        "knowledge/search/proposals/answers/controllers.py",
        "knowledge/search/proposals/answers/offsite_backup.py",
        "knowledge/search/proposals/answers/protection.py",
        "knowledge/search/proposals/answers/tiny_sites.py",
        "knowledge/search/proposals/near_sites.py",
        "knowledge/search/proposals/offers.py",
        "knowledge/search/proposals/restores.py",
        "knowledge/search/proposals/variant_search.py",
        "screens/steps/other_vendors.py",
        "screens/steps/wish_pickers.py",
    ],
    "have a sentence about one kind": [
        "documents/chapters/choices/methods.py",
        "documents/chapters/choices/protection.py",
        "documents/chapters/choices/site_loss.py",
        "knowledge/briefing/alternatives.py",
        "knowledge/plan/barriers.py",
        "knowledge/plan/model.py",
        "knowledge/fixes/net_fix.py",
        "knowledge/text/plan/fixes.py",
        "knowledge/search/proposals/as_built.py",
        "knowledge/text/search/method_reasons.py",
        "knowledge/text/search/proposals.py",
        "documents/chapters/choices/method_cells.py",
        "documents/chapters/choices/method_support.py",
        "documents/chapters/summary/platform.py",
        "knowledge/briefing/assumption_topics.py",
        "knowledge/briefing/changes/replacement.py",
        "knowledge/customer_decisions/summary/headline_rules.py",
        "knowledge/text/plan/explanations.py",
        "knowledge/text/plan/guest_cluster_trade.py",
    ],
    "the same word as a deployment, or as an answer to places.replication": [
        "diagrams/network_model.py",
        "knowledge/fixes/for_problem/obstacle_fixes.py",
        "knowledge/estate/assessment/checks/support.py",
        "knowledge/estate/blueprint/platform.py",
        "knowledge/estate/licensing/sql.py",
        "knowledge/reasoning/resolved_answers.py",
        "knowledge/fixes/fixed_facts.py",
        "knowledge/fixes/for_method.py",
        "knowledge/search/proposals/answers/standby_farms.py",
        "knowledge/search/proposals/regrouping.py",
        "knowledge/tables/design_patterns.py",
    ],
}


@pytest.mark.parametrize(("parse", "entry"), TABLES)
def test_every_key_is_required(parse, entry):
    assert list(parse({"new": entry})) == ["new"]
    for missing in entry:
        with pytest.raises(ValueError, match=f"kind new: missing {missing}"):
            parse({"new": {key: value for key, value in entry.items() if key != missing}})


def test_a_lag_without_its_record_is_refused():
    entry = ENTRIES["copy_kinds.yaml"][COPY] | {"lag": {"by": "range", "record": None}}
    with pytest.raises(ValueError, match="kind new: a lag has a record"):
        parse_copy_kinds({"new": entry})


@pytest.mark.parametrize(
    ("keeps", "traits"),
    [("off-site", []), ("off-site", ["backup", "in-azure"]), ("machines", ["backup"])],
)
def test_only_an_off_site_copy_is_a_backup_or_in_azure(keeps, traits):
    entry = ENTRIES["copy_kinds.yaml"][COPY] | {"keeps": keeps, "traits": traits}
    with pytest.raises(ValueError, match="kind new: an off-site copy is either"):
        parse_copy_kinds({"new": entry})


@pytest.mark.slow
def test_code_names_a_kind_of_copy_only_for_what_is_its_own():
    """Ask for a trait instead, or enter the file above with its reason."""
    ids = [
        kind for kind in copy_kinds_by_id() if kind != "application"
    ]  # also a layer in the guests
    constants = [kind.upper().replace("-", "_") for kind in ids] + ["SITE_RECOVERY"]
    names = re.compile(
        rf'"({"|".join(ids)})"|\b({"|".join(constants)})\b|\.kind [!=]= "application"'
    )
    root = Path(__file__).parents[1]
    found = {
        path.relative_to(root).as_posix()
        for package in ("cli", "diagrams", "documents", "facts", "knowledge", "screens")
        for path in (root / package).rglob("*.py")
        if "topics" not in path.parts[len(root.parts) :]
        if names.search(path.read_text(encoding="utf-8"))
    }
    assert found == {path for paths in MAY_NAME_A_COPY.values() for path in paths}


@pytest.mark.slow
def test_invented_kinds_pass_through_every_output_with_their_own_figures():
    command = [sys.executable, "-m", "tests.support.invented_kinds"]
    run = subprocess.run(command, cwd=Path(__file__).parents[1], capture_output=True, check=False)
    assert run.returncode == 0, run.stderr.decode(errors="replace")
    outputs = json.loads(run.stdout)
    lag = [figure("file-copies-lag-up-to-a-day", key) for key in ("shortest_s", "longest_s")]
    assert outputs["losses"] == [["not-met", lag]]
    for name in ("report", "japanese", "picture"):
        assert "Acme Courier" in outputs[name], name
        assert "Acme Shelf" in outputs[name], name
    assert "Acme Courier" in outputs["methods"]
    assert f'"{COPY}"' in outputs["assessment"]
    expected = {f"storage-system/{STORAGE}", "hba-port/sas", "replication-software"}
    assert expected <= set(outputs["order"])
