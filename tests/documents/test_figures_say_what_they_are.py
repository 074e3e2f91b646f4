"""Each figure and statement of the rationale says what it belongs to, and who said it."""

import json

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.estate.assessment.model import Status
from tests.support.outputs.rationale import chapter, findings, rows

SIZE = {"processors": 4, "memory": 16, "disk_gb": 200}
NEW = {"name": "Main", "host_release": 2025}
DR = {"name": "DR", "role": "dr", "host_release": 2025, "local_controller": "outside"}
EXISTING = {
    **NEW,
    "standing": "yes",
    "host_release": 2022,
    "host_count": 2,
    "host_cores": 16,
    "host_installed_memory": 128,
    "volume_gb": 2000,
    "shared_storage": {"iscsi": "yes"},
}
BACKUP = {"hours": 24, "kept_days": 30, "restore_mb_s": 200, "isolated": "yes"}
RESTORE = {"rto": "1 d", "rpo": "1 d", "back_to": "30 d"}


def system(name, product="other", **answers):
    return {"name": name, "site": "Main", "product": product, **SIZE, **answers}


def assessed(sites, *workloads):
    whole = {"schema": 1, "as_of": "2027-01-08", "sites": sites, "workloads": list(workloads)}
    return assess(parse(json.dumps(whole)).design)


def rationale(sites, *workloads):
    return report(assessed(sites, *workloads), "en")


@pytest.mark.slow
def test_the_time_of_a_restore_is_not_shown_as_that_of_hyper_v_replica():
    targets = {"tolerated": {"rto": "15 min", "rpo": 0}, "disaster": {"rto": "3 d", "rpo": "1 d"}}
    text = rationale(
        [NEW],
        system("App", disk_gb=3000, **targets),
        system("Files", "file-server", tolerated={"rto": "4 h"}),
    )
    (row,) = (row for row in rows(text, "Design", "Result") if "Replica" in row["Design"])
    (cell,) = (value for key, value in row.items() if key.startswith("Downtime"))
    assert cell.startswith("1 h (App: ")
    assert cell.endswith("by a restore from backup)")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("backup", "answers", "cause"),
    [
        ({"kept_days": 14}, {}, "retention is too short"),
        ({}, {"second_copy": {"data": "pass-through"}}, "no upper bound on data loss"),
    ],
)
def test_a_missed_cell_whose_figures_are_within_the_target_gives_the_cause(backup, answers, cause):
    site = EXISTING | {"backup": BACKUP | backup}
    text = rationale([site], system("App", restore=RESTORE, **answers))
    (row,) = (row for row in rows(text, "Failure", "Today") if row["Failure"] == "Data corruption")
    assert cause in row["Today"]


@pytest.mark.slow
@pytest.mark.parametrize("target", [{"rto": "3 d", "rpo": "1 d"}, {"rto": "3 d"}, {"rpo": "1 d"}])
def test_a_stated_target_is_no_assumption(target):
    text = rationale([NEW], system("App", disaster=target, tolerated={"rpo": "1 h"}))
    assumed = chapter(text, "Assumptions to confirm")
    assert "loss of the site" not in assumed
    assert "host fails" not in assumed
    assert "recover from a host failure" not in assumed


@pytest.mark.slow
def test_hosts_that_nobody_specified_are_not_called_specified():
    site = {**NEW, "host_release": "2008R2", "shared_storage": {"iscsi": "yes"}}
    text = rationale([site], system("DB", "sql-server", wishes={"guest_layer": "guest-cluster"}))
    assert "Without the recommended changes, the design has 2 standalone hosts" in text
    assert "As specified" not in text


@pytest.mark.release
@pytest.mark.parametrize(
    ("named", "own_target", "is_assumed", "is_asked"),
    [(False, False, True, True), (True, False, False, False), (False, True, True, False)],
)
def test_an_assumed_dependency_that_buys_a_replica_is_to_be_confirmed(
    named, own_target, is_assumed, is_asked
):
    target = {"disaster": {"rto": "4 h", "rpo": "1 h"}}
    own = target if own_target else {}
    text = rationale(
        [NEW, DR],
        system("ConfigMgr", "configuration-manager", **target)
        | ({"depends_on": "Site DB"} if named else {}),
        system("Site DB", "sql-server", **own),
        system("Warehouse", "sql-server", **own),
    )
    assumed = chapter(text, "Assumptions to confirm")
    assert ("ConfigMgr depends on Site DB and Warehouse." in assumed) == is_assumed
    request = "protection for Site DB and Warehouse, because we assume"
    assert (request in chapter(text, "Summary")) == is_asked
    assert ("we assume that" in chapter(text, "To buy")) == is_asked


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "vcpus", "limit"),
    [
        ("2008R2", 16, 4),
        ("2008R2", 4, None),
        ("2012", 65, 64),
        ("2012R2", 65, 64),
        ("2012R2", 64, None),
    ],
)
def test_old_hosts_limit_the_vcpus_of_a_vm(release, vcpus, limit):
    site = EXISTING | {"host_release": release, "host_cores": 64}
    result = assessed([site], system("App", processors=vcpus, guest_system="linux"))
    found = [row for row in result.assessment.rows if row.reason == "too-many-processors"]
    assert [(row.status, dict(row.values)["limit"]) for row in found] == (
        [(Status.NOT_MET, limit)] if limit else []
    )


@pytest.mark.slow
def test_a_switch_that_is_still_to_be_bought_is_not_called_existing():
    planned = {"switches": 2, "local_controller": "server"}
    site = EXISTING | {"switches": 1, "planned": planned}
    text = rationale([site], system("AD", "ad-domain-controller", instances=2))
    assumed = chapter(text, "Assumptions to confirm")
    assert "2 existing" not in assumed
    assert "Once the switch on the order list is installed" in assumed


@pytest.mark.slow
@pytest.mark.parametrize("witness", ["disk", "usb-share"])
def test_the_witness_does_not_change_the_advice_on_domain_controllers(witness):
    site = EXISTING | {"wishes": {"witness": witness}}
    text = rationale([site], system("AD", "ad-domain-controller", instances=2))
    (row,) = (row for row in findings(text) if "all domain controllers" in row["Issue"])
    assert row["Our recommendation"].startswith("Add a domain controller on a small server")


@pytest.mark.slow
def test_a_discouraged_replica_is_named_without_the_label_of_its_field():
    text = rationale([NEW], system("App", wishes={"second_copy": "hyper-v-replica"}))
    assert "against our advice: “Hyper-V Replica” for App." in text
