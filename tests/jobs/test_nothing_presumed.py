"""A new design relies only on what it orders, what is specified, or what a condition names."""

import json

import pytest

from documents.bundle import bundle
from documents.handover.runbook.document import runbook
from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.failures.remaining_risks import NO_BACKUP, remaining_risks
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.failures.ways import Incident, Way
from knowledge.estate.blueprint.model import Event
from knowledge.estate.blueprint.parts import PartKind
from knowledge.plan.planning import plan_of
from knowledge.search.changes import Point, design_with_changes
from tests.support.jobs.choosing import taken
from tests.support.jobs.signing import signed_and_reopened
from tests.support.screens.screen_driver import opened

TWO_BUILDINGS = {"two_places": "yes", "azure": "yes"}
CAMPUS = {
    "host_count": 4,
    "shared_storage": {"s2d": "yes"},
    "witness": TWO_BUILDINGS,
    "places": {"round_trip": "up-to-1"},
}
AZURE = {"witness": {"azure": "yes"}, "offsite": {"azure": "yes"}}
DISASTER = {"disaster": {"outage": "8 h", "loss": "1 h"}, "tolerated": {"outage": "30 min"}}
RANSOMWARE = {"survive": {"corruption": "yes"}}
CONTROLLER = {"product": "ad-domain-controller"}


def site(name="Works", **answers):
    return {"name": name, "host_release": "2025", **answers}


def system(name="App", **answers):
    sizes = {"processors": 2, "memory": 8, "disk_gb": 200}
    return {"name": name, "site": "Works", "product": "other", **sizes, **answers}


def design_of(sites, workloads, links=()):
    content = {"schema": 1, "as_of": "2027-01-04", "sites": sites, "workloads": workloads}
    loaded = parse(json.dumps(content | {"links": [*links]}))
    assert loaded.design, loaded.problems
    return loaded.design


def briefing(design):
    return briefing_of(assess(design).advice)


def conditions(design):
    return [condition.kind for condition in briefing(design).conditions]


def labels(design, topic):
    decisions = assess(design).to_dict()["customer_decisions"]
    decision = next(decision for decision in decisions if decision["id"].startswith(topic))
    return [choice["label"] for choice in decision["choices"]]


def immutable_items(design):
    items = assess(design).assessment.order_items
    return [
        item.kind for item in items if {"isolated", "isolated.proposed"} & {*dict(item.details)}
    ]


def test_an_existing_immutable_repository_needs_no_purchase_and_no_condition():
    backup = {"isolated": "yes", "hours": 24, "kept_days": 30, "restore_mb_s": 200}
    answers = {"existing": {"backup": "yes"}, "offsite": {"backup": "yes", "new_store": "none"}}
    files = system(restore={"loss": "1 d", "outage": "8 h"})
    told = briefing(design_of([site(backup=backup, **answers)], [files]))
    assert told.overall_status == "met"
    assert not [item for item in told.assessment.order_items if "backup" in item.price_code]


def restored(disk_gb, outage):
    return system(
        guest_system="linux",
        disk_gb=disk_gb,
        disaster={"outage": outage, "loss": "2 d"},
        wishes={"second_copy": "backup-restore"},
        second_copy={"changed_gb": 80},
    )


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_restore_from_a_third_place_names_its_bandwidth(language):
    offsite = {"backup": "yes", "new_store": "third-place", "restore_mb_s": 200}
    design = design_of([site(offsite=offsite)], [restored(8000, "3 d")])
    verdict = next(
        line for line in report(assess(design), language).split("\n") if line[:2] == "**"
    )
    assert "1,600 Mbps" in verdict
    assert "1,600 Mbps" in labels(design, "restore-hosts")[0]


@pytest.mark.slow
def test_faster_ports_come_before_a_third_place_whose_fix_names_its_bandwidth():
    offsite = {"backup": "yes", "new_store": "second-site", "restore_mb_s": 1000}
    store = {"role": "dr", "standing": "yes", "host_count": 1, "adapters_speed": "below-10"}
    design = design_of(
        [site(offsite=offsite | {"lead_hours": 1, "backup_hours": 24}), site("Store", **store)],
        [restored(15000, "8 h")],
        [{"between": ["Works", "Store"], "replica_mbps": 200}],
    )
    first, second, _ = labels(design, "missed")
    assert "10 Gbps" in first
    assert "third location" in second
    assert "8,000 Mbps" in second


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "items", "expected"),
    [
        ({}, ["backup-capacity"], []),
        ({"backup": {"isolated": "yes"}}, ["backup-capacity"], []),
        ({"existing": {"backup": "yes"}}, ["backup-capacity"], []),
        ({"offsite": {"backup": "no"}}, [], ["isolated-backup"]),
        ({"offsite": {"backup": "no"}, "backup": {"isolated": "yes"}}, [], []),
        ({"existing": {"backup": "yes"}, "backup": {"isolated": "yes"}}, [], []),
    ],
)
def test_a_required_recovery_from_ransomware_gets_an_immutable_copy(answers, items, expected):
    design = design_of([site(**answers)], [system(**RANSOMWARE)])
    assert assess(design).assessment.status == "met"
    assert (immutable_items(design), conditions(design)) == (items, expected)


@pytest.mark.slow
def test_no_immutable_copy_is_ordered_without_a_requirement_or_twice():
    assert not immutable_items(design_of([site()], [system()]))
    limited = design_of([site()], [system(restore={"outage": "1 d"})])
    assert immutable_items(limited) == ["backup-store"]


@pytest.mark.slow
def test_a_denied_immutable_copy_is_a_miss_whose_fix_is_ordered_or_a_condition():
    design = design_of([site(offsite={"backup": "no"})], [system(**RANSOMWARE)])
    assert not conditions(taken(design, "unstated-isolated-backup", "confirm"))
    assert assess(taken(design, "unstated-isolated-backup", "deny")).assessment.status != "met"
    exposed = design_of([site(backup={"isolated": "no"})], [system(**RANSOMWARE)])
    assert assess(exposed).assessment.status == "at-risk"
    assert immutable_items(taken(exposed, "missed", "cure")) == ["backup-capacity"]
    local = design_with_changes(exposed, [(Point("site", ("Works",), "offsite.backup"), "no")])
    assert conditions(taken(local, "missed", "cure")) == ["isolated-backup"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("at_site", "of_system", "is_lacking"),
    [
        ({}, {}, True),
        ({"existing": {"backup": "yes"}}, {}, False),
        ({"backup": {"hours": 24}}, {}, False),
        ({}, {"restore": {"outage": "1 d"}}, False),
        ({}, {"environment": "test"}, False),
    ],
)
def test_replicas_hide_no_missing_backup(at_site, of_system, is_lacking):
    result = assess(design_of([site(**AZURE, **at_site)], [system(**DISASTER, **of_system)]))
    assert (NO_BACKUP in {risk.kind for risk in remaining_risks(result.advice)}) == is_lacking
    text = report(result, appendices=True)
    assert ("restore from backup (none is included)" in text) == is_lacking


def stretched(hosts, places, **of_system):
    answers = {"host_count": hosts, "shared_storage": {"iscsi": "yes"}, "witness": TWO_BUILDINGS}
    limits = {"outage": "15 min", "loss": "0"}
    return design_of([site(**answers, places=places)], [system(tolerated=limits, **of_system)])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hosts", "places", "loses"),
    [
        (2, {"replication": "storage-replica-asynchronous"}, True),
        (3, {"replication": "array-asynchronous"}, True),
        (4, {"replication": "storage-replica-asynchronous"}, False),
        (2, {"replication": "storage-replica"}, False),
        (2, {"replication": "none"}, False),
        (2, {"replication": "array-active", "arbiter": "first"}, False),
    ],
)
def test_a_restart_over_an_asynchronous_copy_loses_data(hosts, places, loses):
    cell = briefing(stretched(hosts, places)).recoveries_by_workload(Incident.HOST)["App"].cell
    expected = (Way.MANUAL_RESTART, 300, "not-met") if loses else (Way.RESTART, 0, "met")
    assert (cell.way, cell.loss.worst, cell.standing) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hosts", "replication", "of_system", "status"),
    [
        (2, "storage-replica-asynchronous", {}, "not-met"),
        (3, "array-asynchronous", {}, "not-met"),
        (2, "array-asynchronous", {"product": "sql-server", "deployment": "fci"}, "not-met"),
        (2, "array-asynchronous", {"product": "sql-server", "deployment": "ag"}, "met"),
        (4, "storage-replica-asynchronous", {}, "met"),
        (2, "storage-replica", {}, "met"),
    ],
)
def test_a_running_vm_does_not_move_to_a_lagging_copy(hosts, replication, of_system, status):
    places, required = {"replication": replication}, {"maintenance": "yes"}
    result = assess(stretched(hosts, places, survive=required, **of_system))
    rows = assessment_of(result.advice).rows
    assert {row.status for row in rows if row.event is Event.MAINTENANCE and row.workload} == {
        status
    }
    if status == "not-met":
        assert assessment_of(plan_of(result.advice).after).status == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    "answers",
    [
        {"product": "sql-server", "second_copy": {"data": "iscsi"}},
        {"product": "sql-server", "deployment": "fci", "second_copy": {"data": "iscsi"}},
        {"guest_system": "linux", "second_copy": {"data": "virtual-fibre-channel"}},
        {"guest_system": "linux", "second_copy": {"data": "pass-through"}},
    ],
)
def test_data_on_an_own_lun_stays_in_its_building_until_a_fix_moves_it(answers):
    uses_iscsi = "yes" if answers["second_copy"]["data"] == "iscsi" else "no"
    database = system(**answers, disaster={"outage": "30 min", "loss": "0"})
    design = design_of([site(**CAMPUS, guests_use_iscsi=uses_iscsi)], [database])
    assert assess(design).assessment.status == "not-met"
    assert "into virtual hard disks" in labels(design, "missed")[0]
    fixed = assess(taken(design, "missed", "cure")).assessment
    assert fixed.status == "met"
    assert PartKind.ARRAY not in {part.kind for part in fixed.blueprint.infrastructure}
    is_clustered = fixed.blueprint.workloads["App"].guest_layer == "guest-cluster"
    assert is_clustered == ("deployment" in answers)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("others", "keeps_array"),
    [
        ([{}], False),
        ([{"product": "sql-server", "disaster": {"outage": "1 h", "loss": "0"}}], False),
        ([{}, {"second_copy": {}}], False),
        ([{}, {"disaster": {}, "survive": {"site": "no"}}], True),
    ],
)
def test_the_array_goes_with_the_last_data_on_it(others, keeps_array):
    on_lun = {"second_copy": {"data": "iscsi"}, "disaster": {"outage": "30 min", "loss": "0"}}
    systems = [system(f"App {n}", **on_lun | answers) for n, answers in enumerate([{}, *others])]
    design = design_of([site(**CAMPUS, guests_use_iscsi="yes")], systems)
    fixed = assess(taken(design, "missed", "cure")).assessment
    assert fixed.status == "met"
    assert (PartKind.ARRAY in {part.kind for part in fixed.blueprint.infrastructure}) == keeps_array


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sites", "answers", "is_condition"),
    [
        ([site(), site("Reserve", role="dr")], DISASTER, True),
        ([site(**CAMPUS)], DISASTER, True),
        ([site()], {"disaster": {"outage": "7 d"}}, True),
        ([site()], {"tolerated": {"outage": "15 min"}}, False),
        ([site(**CAMPUS)], {"survive": {"site": "no"}}, False),
    ],
)
def test_a_second_usb_key_is_a_condition_of_a_recovery_elsewhere(sites, answers, is_condition):
    design = design_of(sites, [system(usb_device="yes", **answers)])
    assert ("usb-key" in conditions(design)) == is_condition


def cut_off(**answers):
    line = system(survive={"isolation": "yes"}, tolerated={"outage": "15 min"})
    return design_of([site(local_controller="add", host_count=2, **answers)], [line])


def test_a_requested_controller_is_added_although_none_is_listed():
    told = briefing(cut_off())
    assert told.overall_status == "met"
    assert sorted(vm.size.memory for vm in told.blueprint.machines_at("Works")) == [4, 8]


@pytest.mark.slow
def test_the_added_controller_needs_room_and_is_told():
    assert assess(cut_off(host_memory=10)).assessment.status == "not-met"
    assert "we add a domain controller" in report(assess(cut_off()))


@pytest.mark.slow
def test_the_added_controller_outlasts_signing_and_reaches_every_output():
    advice = assess(cut_off()).advice
    design = signed_and_reopened(advice)
    assert briefing(design).overall_status == "met"
    assert assess(design).assessment.order_items == assess(cut_off()).assessment.order_items
    assert bundle(assess(design).advice, "ja")
    for tab in ("overview", "why"):
        assert not opened("en", design, tab, details=True).exception


def with_single_controller(at_site=(), of_controller=(), of_system=()):
    directory = system("Directory", **CONTROLLER, **DISASTER | dict(of_controller))
    return design_of(
        [site(**AZURE, **dict(at_site))], [directory, system(**DISASTER | dict(of_system))]
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "on_site"),
    [
        ({}, 1),
        ({"of_controller": {"instances": 1}}, 1),
        ({"of_controller": {"tolerated": {"outage": "1 min"}}}, 2),
        ({"of_system": {"survive": {"isolation": "yes"}}}, 2),
        ({"at_site": {"volumes": {"encryption": "yes"}}}, 2),
    ],
)
def test_the_controller_in_azure_is_the_partner_of_a_single_one(answers, on_site):
    result = assess(with_single_controller(**answers))
    blueprint = result.assessment.blueprint
    assert PartKind.AZURE_CONTROLLER in {part.kind for part in blueprint.infrastructure}
    beside_hosts = blueprint.sites["Works"].outside_controller
    assert len(blueprint.controllers_of_site_domain("Works")) + beside_hosts == on_site
    risks = {risk.kind for risk in remaining_risks(result.advice)}
    assert "single-domain-controller" not in risks


@pytest.mark.slow
def test_the_runbook_uses_the_controller_that_runs_in_azure():
    text = runbook(assess(with_single_controller()).advice, "en")
    assert "The domain controller in Azure is already running" in text
    assert "fail over the replicated ones" not in text


@pytest.mark.slow
@pytest.mark.parametrize("hub", ["Zurich", "Aarau"])
def test_only_links_of_the_design_are_named(hub):
    on_its_own = {"survive": {"isolation": "yes"}}
    design = design_of(
        [site(hub), site("North"), site("South")],
        [
            system("Directory", site=hub, instances=2, **CONTROLLER),
            system("Line", site="North", **on_its_own),
            system("Press", site="South", **on_its_own),
            system("Orders", site="South", depends_on=["Line"]),
        ],
        [{"between": [hub, "North"]}, {"between": [hub, "South"]}],
    )
    assessment = assess(design).assessment
    lines = (part for part in assessment.blueprint.infrastructure if part.to and part.to.site)
    assert {frozenset((line.site, line.to.site)) for line in lines} == {
        frozenset((hub, "North")),
        frozenset((hub, "South")),
    }
    assert assessment.status == "met"
