"""The verdict is about the design that was stated: each flawed design beside a sound twin."""

import json

import pytest

from documents.report import report
from documents.schemas.assessment_json import assessment_json
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.estate.planning.set_aside import ignored_answers_of_advice
from tests.support.designs.stated_designs import advice_on
from tests.support.outputs.plain_texts import design_status_text

CONTROLLER = (
    "- {name: DC, site: A, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 80,"
    " survive: {site: yes}}\n"
)
DESCRIBED = "standing: yes, wishes: {network_pattern: converged, witness: disk}"
NETWORKS = "adapters_speed: from-10, networks: {iscsi-host: {redundancy: mpio}}"
DESCRIBED_SITES = {
    "standing: yes, host_count: 3": f"{DESCRIBED}, {NETWORKS}, host_count: 3",
    "standing: yes, host_count: 1": (
        "standing: yes, wishes: {network_pattern: converged}, host_count: 1"
    ),
}
BY_REPLICA = "wishes: {second_copy: hyper-v-replica}"


def standing(advice):
    return briefing_of(advice).overall_status


def misses(advice):
    rows = briefing_of(advice).assessment.rows
    return {(row.workload, row.measure, row.status) for row in rows if row.status != "met"}


def conditions(advice):
    return {(own.kind, *own.sites) for own in briefing_of(advice).conditions}


def tasks(advice):
    return {task.id for task in advice.tasks}


def test_bitlocker_on_a_share_is_not_known():
    assert misses(advice_on("bitlocker-on-smb")) == {("", "encrypted-volumes", "unknown")}


@pytest.mark.parametrize(
    ("storage", "limit", "task"),
    [
        ("shared_storage: {iscsi: yes}", "tolerated: {outage: 15 min}", "encrypt-csvs"),
        ("host_count: 1", "survive: {host: no}", "encrypt-local-volumes"),
    ],
)
def test_bitlocker_on_the_hosts_is_met_by_a_task(storage, limit, task):
    changes = {"shared_storage: {smb3: yes}": storage, "tolerated: {outage: 15 min}": limit}
    advice = advice_on("bitlocker-on-smb", changes)
    assert standing(advice) is DisplayStatus.MET
    assert task in tasks(advice)


def test_a_daily_job_in_operation_loses_one_to_two_days():
    advice = advice_on("daily-job")
    assert misses(advice) == {("App", "rpo", "not-met")}
    assert briefing_of(advice).blueprint.workloads["App"].copy.interval_s == 24 * 3600


def test_a_described_estate_with_hyper_v_replica_is_plainly_met():
    changes = DESCRIBED_SITES | {
        "interval: 24 h, changed_gb: 5}": f"changed_gb: 5}}, {BY_REPLICA}",
        "survive: {site: yes}": f"survive: {{site: yes}}, {BY_REPLICA}",
    }
    assert standing(advice_on("daily-job", changes)) is DisplayStatus.MET


def test_what_an_estate_in_operation_leaves_unsaid_is_a_condition():
    advice = advice_on("daily-job", {"interval: 24 h, ": ""})
    assert standing(advice) is DisplayStatus.MET_IF
    # Its hosts keep a majority without a witness.
    assert conditions(advice) == {("networks", "A", "B"), ("replication", "A")}


def test_owned_storage_is_judged_and_no_drives_are_ordered():
    advice = advice_on("owned-storage")
    assert misses(advice) == {("", "disk", "not-met")}
    assert "drive" not in {item.kind for item in briefing_of(advice).assessment.order_items}


@pytest.mark.parametrize(
    ("stated", "expected"),
    [
        ("volume_gb: 12000, shared_storage: {iscsi: yes}", set()),
        ("volume_gb: 12000", {("storage", "A")}),
        ("shared_storage: {iscsi: yes}", {("storage", "A")}),
    ],
)
def test_owned_storage_is_plainly_met_once_its_kind_and_size_are_stated(stated, expected):
    advice = advice_on("owned-storage", {"volume_gb: 2000": stated})
    assert not misses(advice)
    assert conditions(advice) == expected


@pytest.mark.parametrize(
    ("deployment", "wanted", "is_met"),
    [("fci", 1, False), ("ag, instances: 2", 3, False), ("ag, instances: 2", 1, True)],
)
def test_readable_secondaries_are_counted(deployment, wanted, is_met):
    changes = {"fci": deployment, "readable_secondaries: 1": f"readable_secondaries: {wanted}"}
    advice = advice_on("readable-secondary", changes)
    assert misses(advice) == (set() if is_met else {("DB", "readable-secondaries", "not-met")})
    assert (standing(advice) is DisplayStatus.MET) == is_met


def test_owned_servers_of_unstated_size_are_a_condition():
    advice = advice_on("owned-servers")
    assert standing(advice) is DisplayStatus.MET_IF
    (condition,) = briefing_of(advice).conditions
    presumed = {fact.key.question: fact.value for fact in condition.presumed}
    assert presumed.keys() == {"host_cores", "host_memory"}
    assert presumed["host_memory"] >= 10 * 48  # one of two hosts carries everything


@pytest.mark.parametrize(
    ("memory", "expected"), [(720, DisplayStatus.MET), (256, DisplayStatus.NOT_MET)]
)
def test_owned_servers_of_a_stated_size_are_judged(memory, expected):
    sized = f"host_count: 2, host_cores: 24, host_memory: {memory}"
    assert standing(advice_on("owned-servers", {"host_count: 2": sized})) is expected


@pytest.mark.slow
def test_sharepoint_depends_on_a_database_until_one_is_listed():
    assert conditions(advice_on("sharepoint-without")) == {("database", "A")}
    database = "- {name: DB, site: A, product: sql-server, processors: 4, memory: 32, disk_gb: 300}"
    twin = advice_on("sharepoint-without", {"workloads:": f"workloads:\n{database}"})
    assert standing(twin) is DisplayStatus.MET


def test_one_adapter_in_operation_is_lost_with_its_switch():
    advice = advice_on("existing-one-adapter")
    briefing = briefing_of(advice)
    assert not briefing.blueprint.unfollowed
    assert not briefing.recoveries_by_workload(Incident.SWITCH)["Apps"].cell.way.recovers
    assert sum(1 for _ in briefing.blueprint.clusters_at("Office")[0].host.ports) <= 4


def test_a_team_in_operation_outlives_a_switch():
    described = "wishes: {network_pattern: storage-apart, witness: file-share}"
    changes = {"single-nic": "set", "standing: yes": f"standing: yes, {described}"}
    briefing = briefing_of(advice_on("existing-one-adapter", changes))
    assert briefing.overall_status is DisplayStatus.MET
    assert briefing.recoveries_by_workload(Incident.SWITCH)["Apps"].cell.way.recovers


def test_an_unsupported_team_in_operation_is_not_replaced():
    advice = advice_on("existing-one-adapter", {"single-nic": "lbfo-team"})
    assert standing(advice) is DisplayStatus.NOT_MET


NO_WISH = {", wishes: {second_copy: storage-replica}": ""}


@pytest.mark.parametrize(
    "product", ["file-server, deployment: clustered", "sql-server, deployment: ag-asynchronous"]
)
def test_a_third_copy_is_never_left_unused(product):
    advice = advice_on("third-copy", NO_WISH | {"file-server": product})
    assert standing(advice) is DisplayStatus.NOT_MET
    assert not [
        answer for answer in ignored_answers_of_advice(advice) if answer.question.is_requirement
    ]


def test_a_third_copy_by_extended_replication_is_plainly_met():
    assert standing(advice_on("third-copy", NO_WISH)) is DisplayStatus.MET


def test_a_controller_at_the_lost_site_does_not_serve_the_recovery():
    assert conditions(advice_on("controller-lost")) == {("controller-at-site", "B")}
    recovery = briefing_of(advice_on("controller-lost")).recoveries_by_workload(Incident.SITE)[
        "Files"
    ]
    assert recovery.cell.standing is DisplayStatus.MET_IF
    at_both = {"role: dr,": "role: dr, local_controller: outside,"}
    assert standing(advice_on("controller-lost", at_both)) is DisplayStatus.MET


def test_listed_controllers_get_a_partner_at_the_recovery_site():
    advice = advice_on("controller-lost", {"workloads:\n": f"workloads:\n  {CONTROLLER}"})
    assert standing(advice) is DisplayStatus.MET
    assert briefing_of(advice).blueprint.has_controller_for_domain("B", "A")


def test_linux_guests_need_no_controller():
    linux = {"product: file-server": "product: other, guest_system: linux"}
    assert standing(advice_on("controller-lost", linux)) is DisplayStatus.MET


@pytest.mark.release
@pytest.mark.parametrize(
    ("language", "words", "in_summary"),
    [
        ("en", "a domain controller at", "provided that a domain controller runs at DR and Main"),
        (
            "ja",
            "でのドメイン コントローラーの稼働",
            "DR と Main でドメイン コントローラーが稼働していることを条件に",
        ),
    ],
)
def test_exchange_needs_a_controller_at_each_of_its_sites(language, words, in_summary):
    advice = advice_on("exchange-at-recovery-site")
    assert conditions(advice) == {("controller-at-site", "DR", "Main")}
    assert words in design_status_text(briefing_of(advice), language)
    assert in_summary in report(advice, language).split("\n## 2")[0]
    (published,) = json.loads(assessment_json(advice, language))["conditions"]
    assert {fact["question"] for fact in published["presumed"]} == {"local_controller"}


@pytest.mark.slow
def test_exchange_beside_listed_controllers_is_plainly_met():
    listed = "workloads:\n" + CONTROLLER.replace("site: A", "site: Main")
    assert (
        standing(advice_on("exchange-at-recovery-site", {"workloads:\n": listed}))
        is DisplayStatus.MET
    )


@pytest.mark.slow
def test_a_web_server_that_keeps_data_gets_no_farm():
    advice = advice_on("stateful-web")
    assert misses(advice) == {("Web", "rto", "not-met")}
    assert standing(advice_on("stateful-web", {"stateful: yes, ": ""})) is DisplayStatus.MET


@pytest.mark.parametrize(
    ("beside", "task"),
    [
        ("", "place-machines-by-hand"),
        # A VM that must restart by itself brings a host cluster, which can hold a rule.
        (
            "- {site: A, name: App, product: other, processors: 2, memory: 8, disk_gb: 80,"
            " tolerated: {outage: 1 h}}\n",
            "create-affinity-rule",
        ),
    ],
)
def test_nodes_of_an_availability_group_are_kept_apart_by_a_task(beside, task):
    changes = {"fci": "ag", "readable_secondaries: 1": "nodes_on_one_host: never"}
    advice = advice_on("readable-secondary", {**changes, "workloads:\n": f"workloads:\n{beside}"})
    assert standing(advice) is DisplayStatus.MET
    assert task in tasks(advice)


def test_a_requirement_that_nothing_judges_is_unknown_and_named():
    several = {"instances: 10": "instances: 10, nodes_on_one_host: never"}
    advice = advice_on("owned-servers", several)
    assert misses(advice) == {("App", "stated-answer", "unknown")}
    assert "Two nodes on one host" in design_status_text(briefing_of(advice), "en")


@pytest.mark.slow
def test_a_line_from_azure_to_the_providers_is_a_condition_until_it_is_stated():
    assert conditions(advice_on("providers-beside-azure")) == {("azure-line", "DR")}
    connected = {"role: dr": "role: dr, offsite: {azure: yes}"}
    assert standing(advice_on("providers-beside-azure", connected)) is DisplayStatus.MET


def test_the_off_site_backup_of_a_site_in_operation_holds_its_controllers_too():
    assert not misses(advice_on("off-site-backup-in-operation"))
    waived = {"instances: 2": "instances: 2, survive: {site: no}"}
    assert standing(advice_on("off-site-backup-in-operation", waived)) is DisplayStatus.NOT_MET


def test_a_gpu_is_ordered_for_a_replica_on_hosts_in_operation():
    changes = {"interval: 24 h, ": "", "product: other": "product: other, gpu: whole"}
    order = briefing_of(advice_on("daily-job", changes)).assessment.order_items
    assert {item.site for item in order if item.kind == "gpu"} == {"B"}


@pytest.mark.slow
@pytest.mark.parametrize(("role", "is_met"), [("main", True), ("dr", False)])
def test_two_buildings_stand_for_the_site_beside_a_branch_but_not_beside_a_recovery_site(
    role, is_met
):
    campus = "shared_storage: {s2d: yes}, host_count: 4, witness: {two_places: yes, azure: yes}}"
    changes = {
        "volumes: {encryption: yes}, shared_storage: {smb3: yes}}": (
            f"{campus}\n- {{name: B, role: {role}, host_release: 2025, host_count: 1}}"
        ),
        "tolerated:": "survive: {site: yes}, wishes: {second_copy: stretched-cluster}, tolerated:",
    }
    assert (not misses(advice_on("bitlocker-on-smb", changes))) == is_met
