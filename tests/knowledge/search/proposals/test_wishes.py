"""A possible wish is built with its drawback named; one that breaks something is not met."""

import pytest

from hyperv_ha_advisor import assess, report
from knowledge.guidance import guidance
from knowledge.text.estate.verdict import design_verdict_with_sources
from knowledge.text.explanation import noted_text
from tests.support.designs.sized_designs import AS_OF, sized_design
from tests.support.outputs.rationale import chapter

SQL = {"product": "sql-server"}
FAST = {"tolerated": {"outage": "1 min"}}
NLB = {"product": "web-server", "instances": 2, "wishes": {"guest_layer": "guest-nlb"}}
SEPARATE = {"network_pattern": "separate"}


def assessed(parts):
    return assess(sized_design(parts), AS_OF)


def built(result, topic, name):
    return result.assessment.blueprint.choice(topic, name).option


def deployment(result, name):
    return result.assessment.blueprint.workloads[name].deployment


def warned_of(result):
    """The records that warnings cite."""
    return [
        record
        for finding in result.advice.findings
        if finding.severity == "warning"
        for key in finding.reasons
        for record in result.advice.reasons[key].guidance
    ]


def test_web_servers_that_prefer_nlb_become_a_farm_on_hosts_to_be_proposed():
    site = {
        **dict.fromkeys(("host_count", "host_memory", "volume_gb")),
        "host_release": "unknown",
        "shared_storage": {"fc-san": "no", "iscsi": "yes"},
        "existing": {"storage": "yes"},
    }
    result = assessed({"A": site, "WEB": NLB})
    assert (deployment(result, "WEB"), built(result, "guest_layer", "WEB")) == ("farm", "guest-nlb")
    assert result.exit_status == 0
    assert "nlb-deprecated-2025" in warned_of(result)


@pytest.mark.parametrize(
    ("release", "array", "disks"),
    [
        ("2008R2", "iscsi", "iscsi"),
        ("2012", "fc-san", "virtual-fibre-channel"),
        ("2019", "fc-san", "vhd-set"),
        ("2025", "fc-san", "vhd-set"),
    ],
)
def test_sql_server_that_prefers_a_guest_cluster_becomes_an_fci(release, array, disks):
    site = {"host_release": release, "shared_storage": {"fc-san": "no", array: "yes"}}
    # no new site may be built on the old releases, and APP needs the host cluster
    site["standing"] = "yes" if release < "2019" else "no"
    wish = {"wishes": {"guest_layer": "guest-cluster"}}
    result = assessed({"A": site, "APP": {}, "DB": SQL | wish})
    assert (deployment(result, "DB"), built(result, "guest_storage", "DB")) == ("fci", disks)
    decision = result.advice.decision("guest_layer", "DB")
    assert decision.chosen == "guest-cluster"
    assert decision.option("guest-cluster").verdict == "discouraged"
    assert result.exit_status == 0
    assert warned_of(result).count("combined-clustering-discouraged") == 1
    assert "against our advice: “guest cluster”" in design_verdict_with_sources(
        result.assessment, "en"
    )


def test_virtual_fibre_channel_is_not_proposed_before_2012():
    wish = {"wishes": {"guest_layer": "guest-cluster"}}
    result = assessed({"A": {"host_release": "2008R2"}, "DB": SQL | wish})
    proposed = result.advice.design.proposed["workload:DB"]
    assert "guest_storage.virtual-fibre-channel" not in proposed
    assert proposed["deployment"] == "fci"


def test_exchange_that_prefers_its_own_protection_becomes_a_dag():
    mail = {"product": "exchange", "wishes": {"guest_layer": "application"}}
    result = assessed({"MAIL": mail})
    assert deployment(result, "MAIL") == "dag"
    assert (built(result, "guest_layer", "MAIL"), result.exit_status) == ("application", 0)


@pytest.mark.slow
def test_a_suitable_wish_is_built_and_the_better_option_named():
    app = {
        "disaster": {"loss": "15 min", "outage": "4 h"},
        "second_copy": {"site": "B", "changed_gb": 10},
        "wishes": {"second_copy": "array-replication"},
    }
    result = assessed({"B": {}, "APP": app})
    assert (built(result, "second_copy", "APP"), result.status) == ("array-replication", "met")
    assert "“Hyper-V Replica”" in chapter(report(result), "Backup and loss of the site")
    assert "against our advice" not in report(result)


def test_a_farm_of_session_hosts_is_their_pool():
    hosts = {"product": "remote-desktop-session-host", "deployment": "farm", "instances": 8}
    result = assessed({"RDS": hosts | {"tolerated": {"outage": "5 min"}}})
    assert (deployment(result, "RDS"), result.status) == ("pool", "met")


@pytest.mark.parametrize(
    ("site", "stated", "expected"),
    [
        ({}, {}, ("ag", "met")),
        ({"standing": "yes"}, {}, ("standalone", "not-met")),
        ({}, {"deployment": "standalone"}, ("standalone", "not-met")),
    ],
)
def test_stated_hosts_get_an_availability_group_only_if_planned_and_open(site, stated, expected):
    result = assessed({"A": site, "DB": SQL | FAST | stated})
    assert (deployment(result, "DB"), result.status) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "sentence"),
    [("en", "against our advice"), ("ja", "を採用するが、本書では推奨しない")],
)
def test_the_drawback_follows_the_status_and_stands_among_the_risks(language, sentence):
    result = assessed({"A": {"wishes": {"placement": "pinned"}}, "APP": {}})
    assert result.status == "met"
    assert sentence in design_verdict_with_sources(result.assessment, language)
    (finding,) = (item for item in result.advice.findings if item.id == "wish-discouraged")
    drawback = guidance()["pinning-works-against-balancing"].text[language].rstrip(".。")
    assert drawback in noted_text(finding, language, result.advice.reasons)
    rows = (line for line in report(result, language).splitlines() if line.startswith("|"))
    assert any(drawback in row for row in rows)


TWO_PLACES = {"host_count": 4, "witness": {"two_places": "yes"}}
S2D = {"shared_storage": {"fc-san": "no", "s2d": "yes"}, "host_edition": "datacenter"}
ISCSI = {"shared_storage": {"fc-san": "no", "iscsi": "yes"}}


@pytest.mark.parametrize(
    "site",
    [
        {"networks": {"management": {"plan": "own-network", "role": 0}}, "wishes": SEPARATE},
        {"networks": {"management": {"plan": "own-network", "role": 1}}, "wishes": SEPARATE},
        {"networks": {"csv": {"plan": "own-network", "role": 0}}, "wishes": SEPARATE},
        {"networks": {"guest-service": {"plan": "nothing"}}, "wishes": SEPARATE},
        {"networks": {"management": {"plan": "nothing"}}, "wishes": SEPARATE},
        ISCSI | {"networks": {"iscsi-host": {"plan": "nothing"}}},
        {"host_count": 2, "wishes": {"witness": "nothing"}},
    ],
)
def test_a_plan_that_breaks_the_cluster_is_not_met(site):
    result = assessed({"A": site, "APP": {}})
    assert (result.status, result.exit_status) == ("not-met", 1)


@pytest.mark.parametrize(
    ("site", "wishes"),
    [
        ({"places": {"replication": "array"}}, {"witness": "disk"}),
        ({"places": {"replication": "array"}}, {"witness": "nothing"}),
        (S2D, {"pool_resiliency": "two-way-mirror"}),
    ],
)
def test_a_wish_that_may_fail_with_a_location_takes_met_away(site, wishes):
    app = {"APP": {"survive": {"site": "yes"}}}
    assert assessed({"A": TWO_PLACES | site, **app}).status == "met"
    result = assessed({"A": TWO_PLACES | site | {"wishes": wishes}, **app})
    assert result.status in ("at-risk", "not-met")


def test_iscsi_paths_without_mpio_do_not_survive_a_switch():
    plan = {"iscsi-host": {"plan": "own-network", "redundancy": "separate-segments"}}
    result = assessed({"A": ISCSI | {"networks": plan}, "APP": {}})
    (failure,) = (item for item in result.assessment.platform_failures if item.id == "switch")
    assert failure.goes_on == "no"
