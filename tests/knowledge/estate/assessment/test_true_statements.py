"""Verdicts, orders and sentences on databases and running clusters, each with a sound twin."""

from dataclasses import replace

import pytest

from documents.report import in_one, report
from facts.sections.prices import Kind
from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.reasoning.resolved_answers import resolved_answers_of
from tests.support.finished_designs import finished
from tests.support.screens.screen_driver import opened

HOSTS = {"host_release": 2022, "host_count": 4, "host_cores": 32, "host_memory": 460}
SITE = {"name": "Main", **HOSTS, "shared_storage": {"fc-san": "yes"}}
RUNNING = SITE | {
    "standing": "yes",
    "volume_gb": 40000,
    "switches": 2,
    "adapters_speed": "from-10",
    "wishes": {"witness": "file-share", "network_pattern": "converged"},
}
VM = {"site": "Main", "product": "other", "processors": 4, "memory": 16, "disk_gb": 200}
SQL = {"product": "sql-server", "product_release": 2022}


def advised(workloads, sites=(SITE,), **design):
    listed = [{"name": name, **VM, **answers} for name, answers in workloads.items()]
    design |= {"schema": 1, "sites": list(sites), "workloads": listed}
    return finished(design, "2026-12-31")


def misses(advice):
    return {(row.status, row.reason) for row in assessment_of(advice).rows if row.status != "met"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("product", "expected"),
    [
        ({"product": "sharepoint", "product_release": 2025}, {("not-met", "database-on-linux")}),
        ({"product": "configuration-manager"}, {("not-met", "database-on-linux")}),
        ({"product": "operations-manager"}, {("at-risk", "database-on-linux-unsure")}),
        ({"product": "other"}, set()),
    ],
)
def test_a_database_on_linux_is_checked_against_its_product(product, expected):
    app = product | {"depends_on": ["DB"]}
    assert misses(advised({"App": app, "DB": SQL | {"guest_system": "linux"}})) == expected
    assert not misses(advised({"App": app, "DB": SQL}))


@pytest.mark.parametrize(
    ("release", "expected"),
    [
        ({"product_release": 2025}, {("not-met", "edition-discontinued")}),
        ({"product_release": 2022}, set()),
        ({}, set()),
    ],
)
def test_only_a_stated_release_rules_out_the_web_edition(release, expected):
    server = {"product": "sql-server", "sql_edition": "web", **release}
    assert misses(advised({"DB": server}, [SITE | {"host_release": 2025}])) == expected


@pytest.mark.parametrize(
    ("answers", "release"),
    [
        ({}, "2022"),
        ({"guest_system": "linux"}, "2022"),
        ({"guest_system": 2019}, "2019"),
        ({"guest_system": 2019, "planned": {"guest_system": 2025}}, "2019"),
        ({"planned": {"sql_edition": "standard"}}, "2022"),  # no upgrade was planned
        ({"sql_edition": "standard"}, "2025"),
    ],
)
def test_the_assumed_release_has_the_stated_edition(answers, release):
    server = {"product": "sql-server", "sql_edition": "web", **answers}
    advice = advised({"DB": server}, [SITE | {"host_release": 2025}])
    answer = resolved_answers_of(advice).workloads["DB"]["product_release"]
    assert (answer.value, answer.status, answer.proposed) == (release, "assumed", False)


@pytest.mark.parametrize(
    ("edition", "expected"),
    [("express", {("not-met", "edition-without-groups")}), ("standard", set())],
)
def test_express_has_no_availability_group(edition, expected):
    assert misses(advised({"DB": SQL | {"deployment": "ag", "sql_edition": edition}})) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("witness", "is_assumed"), [({}, True), ({"witness": {"azure": "yes"}}, False)]
)
def test_azure_for_copies_is_not_called_unavailable(witness, is_assumed):
    text = in_one(advised({"App": {}}, [SITE | {"offsite": {"azure": "yes"}} | witness]), "en")
    assert ("No cloud witness is available" in text) == is_assumed


@pytest.mark.slow
def test_the_condition_beside_a_single_switch_is_about_the_hosts():
    site = RUNNING | {"switches": 1, "shared_storage": {"iscsi": "yes"}}
    text = report(advised({"App": {}}, [site]), "en")
    assert "provided that the network adapters of the hosts at Main are redundant" in text
    assert "adapters of the hosts" not in report(advised({"App": {}}, [RUNNING]), "en")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "cause"),
    [
        ({"shared_storage": {"s2d": "yes"}, "s2d": {"attachment": "raid"}}, "Each drive"),
        ({"host_trust": "workgroup"}, "Hyper-V VMs on a workgroup cluster"),
        ({"host_trust": "workgroup", "wishes": {}}, "Hyper-V VMs on a workgroup cluster"),
    ],
)
def test_a_refused_running_cluster_is_told_by_its_cause(fault, cause):
    advice = advised({"App": {}}, [RUNNING | fault])
    text = report(advice, "en")
    assert "**The existing platform does not meet all requirements, and No. 1" in text
    assert f"The hosts at Main cannot form a cluster. {cause}" in text.partition("\n## 2")[0]
    assert "a fallback, not what runs today: 4 standalone hosts" in text
    assert '["Fallback: standalone hosts' in text  # the label in the drawing
    assert "the replication of App" not in text


@pytest.mark.slow
@pytest.mark.parametrize("sound_sites", [0, 3])
def test_the_overview_marks_a_fallback_however_many_sites_it_draws(sound_sites):
    others = [RUNNING | {"name": f"Plant {n}", "host_count": 2 + n} for n in range(sound_sites)]
    advice = advised({"App": {}}, [RUNNING | {"host_trust": "workgroup"}, *others])
    at = opened("en", replace(advice.design, proposed={}), "overview", answers=False)
    assert at.session_state["picture-last"].words.count("Fallback: standalone hosts") == 1


def test_a_sound_running_cluster_is_told_as_it_runs():
    advice = advised({"App": {}}, [RUNNING])
    assert not misses(advice)
    assert "We assessed a cluster of 4 hosts" in report(advice, "en")


UPGRADED = SQL | {"product_release": 2019, "planned": {"product_release": 2025}}


def cores(advice, kind):
    return sum(item.count for item in assessment_of(advice).order_items if item.kind is kind)


@pytest.mark.parametrize("others", [{}, {"Other": SQL}])
@pytest.mark.parametrize(("assured", "ordered"), [("no", 4 * 32), ("yes", 0)])
def test_a_planned_sql_release_needs_licences_without_assurance(others, assured, ordered):
    advice = advised({"DB": UPGRADED, **others}, [RUNNING], software_assurance={"sql": assured})
    assert cores(advice, Kind.SQL_LICENCE) == ordered


@pytest.mark.slow
@pytest.mark.parametrize(("server", "is_said"), [(UPGRADED, True), (SQL, False)])
def test_assurance_that_spares_an_order_is_listed_as_assumed(server, is_said):
    text = report(advised({"DB": server}, [RUNNING]), "en")
    assert ("SQL Server is licensed with Software Assurance" in text) == is_said


@pytest.mark.parametrize(
    ("guest", "assured", "ordered"), [(2025, "no", 4 * 32), (2025, "yes", 0), (2022, "no", 0)]
)
def test_a_planned_guest_newer_than_the_hosts_needs_licences(guest, assured, ordered):
    app = {"guest_system": 2019, "planned": {"guest_system": guest}}
    advice = advised({"App": app}, [RUNNING], software_assurance={"windows": assured})
    assert cores(advice, Kind.WINDOWS_LICENCE) == ordered


@pytest.mark.slow
@pytest.mark.parametrize(
    ("workload", "said"),
    [
        (UPGRADED, "to “SQL Server 2025”"),
        (UPGRADED | {"product": "exchange"}, "to “Exchange Server Subscription Edition”"),
        (
            SQL | {"product_release": 2016, "guest_system": 2022},
            "from SQL Server 2016 to SQL Server 2025",
        ),
    ],
)
def test_a_release_is_named_as_its_product_does(workload, said):
    text = report(advised({"App": workload}, [RUNNING]), "en")
    assert said in text
    assert "or Subscription Edition" not in text


@pytest.mark.release
@pytest.mark.parametrize(
    ("product", "loss", "expected"),
    [
        ("configuration-manager", "1 h", {("at-risk", "database-asynchronous")}),
        ("configuration-manager", 0, set()),
        ("other", "1 h", set()),
    ],
)
def test_configuration_manager_needs_a_synchronous_replica(product, loss, expected):
    workloads = {
        "DB": SQL | {"deployment": "ag", "disaster": {"outage": "4 h", "loss": loss}},
        "App": {"product": product, "depends_on": ["DB"], "disaster": {"outage": "4 h"}},
    }
    copied = {"survive": {"site": "yes"}, "second_copy": {"site": "DR"}}
    workloads = {name: answers | copied for name, answers in workloads.items()}
    link = {"between": ["Main", "DR"]} | ({} if loss else {"round_trip": "up-to-5"})
    advice = advised(workloads, [SITE, SITE | {"name": "DR", "role": "dr"}], links=[link])
    assert misses(advice) == expected
    assert ("非同期レプリカへのフェールオーバー" in report(advice, "ja")) == bool(expected)


RECOVERY = RUNNING | {"name": "DR", "role": "dr", "local_controller": "outside"}
SHIPPED = SQL | {
    "deployment": "log-shipping",
    "survive": {"site": "yes"},
    "second_copy": {"site": "DR"},
    "disaster": {"loss": "1 h"},
}
FROM_A_GROUP = {
    "deployment": "ag",
    "guest_witness": "file-share",
    "wishes": {"second_copy": "log-shipping"},
}


def shipping(answers, recovery=RECOVERY):
    links = [{"between": ["Main", "DR"], "replica_mbps": 1000}]
    return advised({"DB": SHIPPED | answers}, [RUNNING, recovery], links=links)


@pytest.mark.parametrize("form", [{}, FROM_A_GROUP])
def test_the_schedule_of_running_log_shipping_is_a_condition_until_it_is_stated(form):
    (condition,) = briefing_of(shipping(form)).conditions
    (fact,) = condition.presumed
    assert (fact.key.question, fact.value) == ("backup.log_minutes", 30)  # twice in the hour
    for minutes, standing in ((30, "met"), (45, "at-risk"), (240, "not-met")):
        stated = shipping(form | {"backup": {"log_minutes": minutes}})
        assert briefing_of(stated).overall_status == standing


def test_a_schedule_that_is_new_or_serves_no_limit_is_no_condition():
    for advice in (
        shipping({"disaster": {"outage": "1 d"}}),
        shipping({"disaster": {"loss": "2 d"}}),  # even daily jobs would do
        shipping({}, RECOVERY | {"standing": "no"}),
    ):
        assert briefing_of(advice).overall_status == "met"


@pytest.mark.slow
def test_the_cure_of_slow_log_shipping_is_a_shorter_interval():
    advice = shipping({"backup": {"log_minutes": 240}})
    (row,) = (row for row in assessment_of(advice).rows if row.status != "met")
    ((point, value),) = cure_for_row(advice, row).changes
    assert (point.question, value) == ("backup.log_minutes", 30)
