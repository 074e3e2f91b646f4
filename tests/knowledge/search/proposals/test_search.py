"""The architecture that is proposed from requirements, and what it leaves of the user's choices."""

from dataclasses import replace

import pytest

from documents.summaries.proposals import proposals_markdown
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, report
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Role
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.search.proposals.variants import adopted, recommended, taken, variants
from knowledge.text.estate.assessment import status_reason_with_remarks
from knowledge.text.search.proposals import variant_cards, variant_comparison_table
from tests.support.designs.sized_designs import AS_OF, sized_design

OPEN = dict.fromkeys(("host_count", "host_memory", "volume_gb", "shared_storage"))
AD = {"product": "ad-domain-controller"}
SQL = {"product": "sql-server", "sql_edition": "standard"}
FAST = {"tolerated": {"outage": "1 min"}}
CRITICAL = {"loss": 0, "outage": "5 min"}


def surviving(**limits):
    return {"survive": {"site": "yes"}, "disaster": limits or None}


TWO_BUILDINGS = {
    "A": OPEN,
    "B": OPEN,
    "link": {"round_trip": "up-to-5", "replica_mbps": 10000},
    "AD": AD,
    "DB": SQL | surviving(**CRITICAL) | {"tolerated": CRITICAL},
    "APP": surviving(outage="4 h") | {"instances": 38},
}


def search(parts, changes=None):
    return variants(sized_design(parts, changes), AS_OF)


def best(parts, changes=None):
    return assessment_of(search(parts, changes)[0].advice)


def layout(assessment, name):
    workload = assessment.blueprint.workloads[name]
    return workload.deployment, *(
        len(workload.machines_in_roles(role)) for role in (Role.MEMBER, Role.STANDBY)
    )


def platforms(assessment):
    return [
        (cluster.hosts, cluster.clustered) for cluster in assessment.blueprint.clusters.values()
    ]


@pytest.mark.slow
def test_near_sites_get_a_basic_group_and_the_offer_that_their_line_allows():
    first, offer, _ = options = search(TWO_BUILDINGS)
    across, joined = assessment_of(first.advice), assessment_of(offer.advice)
    assert (across.status, layout(across, "DB")) == ("met", ("ag", 1, 1))
    assert layout(across, "AD") == ("multi-master", 1, 1)
    assert (offer.condition, joined.status) == ("one-stretched-cluster", "met")
    assert platforms(joined) == [(4, True)]
    assert (layout(joined, "DB"), layout(joined, "AD")) == (("ag", 2, 0), ("multi-master", 2, 0))
    assert not any("1 ms" in text for text in variant_cards(options, "en")[1].takes)
    saved = parse(write(adopted(offer.design))).design
    assert assess(saved, AS_OF).status == "met"


@pytest.mark.slow
def test_a_campus_is_offered_with_its_round_trip_where_the_storage_is_a_pool():
    pool = {"shared_storage": {"s2d": "yes"}}
    options = search(
        TWO_BUILDINGS, {"A": pool, "APP": surviving(**CRITICAL | {"outage": "10 min"})}
    )
    place = [variant.condition for variant in options].index("one-campus")
    assert "1 ms" in variant_cards(options, "en")[place].takes[0]
    assert (
        "only up to 5 ms"
        in dict(variant_comparison_table(options, "en").rows)["Reason for the rank"][place][0]
    )
    assert "One page of Microsoft" in variant_comparison_table(options, "en").reasons[place][0]


@pytest.mark.slow
def test_a_branch_gets_one_host_and_a_running_controller():
    result = best(
        {"A": OPEN | {"host_count": 2}, "B": OPEN, "AD": AD, "DB": SQL, "APP": {"instances": 6}}
    )
    assert (result.status, platforms(result)) == ("met", [(2, True), (1, False)])
    assert (layout(result, "AD"), layout(result, "DB")) == (
        ("multi-master", 1, 1),
        ("standalone", 1, 0),
    )


def test_a_branch_beside_a_stated_cluster_gets_one_host():
    assert platforms(best({"B": OPEN, "APP": {}})) == [(3, True), (1, False)]


@pytest.mark.parametrize(("machines", "hosts"), [(4, 2), (20, 3)])
def test_a_small_estate_gets_two_hosts(machines, hosts):
    result = best({"A": OPEN, "APP": {"instances": machines}})
    assert (result.status, platforms(result)) == ("met", [(hosts, True)])


@pytest.mark.slow
@pytest.mark.parametrize(("machines", "memory"), [(60, 4), (40, 400)])
def test_a_large_recovery_site_is_a_cluster(machines, memory):
    result = best({"A": OPEN, "B": OPEN, "APP": {"instances": machines, "memory": memory}})
    assert all(clustered for _, clustered in platforms(result))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("workload", "deployment", "status"),
    [
        (SQL | FAST, "ag", "met"),
        (SQL | {"tolerated": {"outage": "10 min"}}, "standalone", "met"),
        (SQL | FAST | {"wishes": {"guest_layer": "guest-cluster"}}, "fci", "met"),
        (FAST | {"product": "exchange"}, "dag", "met"),
        (FAST | {"product": "file-server"}, "clustered", "met"),
        (SQL | FAST | {"deployment": "standalone"}, "standalone", "not-met"),
        (SQL | FAST | {"sql_edition": "express"}, "standalone", "not-met"),
        (
            SQL | FAST | {"machines": "name,processors,memory_gb,disk_gb\nHR,2,8,90\nERP,2,8,90\n"},
            "standalone",
            "not-met",
        ),
        (FAST, "standalone", "not-met"),
    ],
)
def test_a_deployment_is_proposed_only_where_needed_and_possible(workload, deployment, status):
    result = best({"A": OPEN, "W": workload})
    assert (layout(result, "W")[0], result.status) == (deployment, status)


def test_a_site_in_operation_gets_a_deployment_only_on_request():
    running = {"A": {"standing": "yes"}, "DB": SQL | FAST}
    assert best(running).status == "not-met"
    assert best(running, {"DB": {"deployment": "propose"}}).status == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("limits", "condition"),
    [
        ({"loss": "1 d", "outage": "36 h"}, "backup-restore"),
        ({"loss": "15 min", "outage": "4 h"}, "azure-site-recovery"),
        ({"loss": 0, "outage": "10 min"}, "second-building"),
    ],
)
def test_a_second_place_is_offered_and_never_assumed(limits, condition):
    options = search({"A": OPEN, "APP": surviving(**limits)})
    statuses = [(item.condition, assessment_of(item.advice).status) for item in options]
    assert (statuses[0], statuses[-1]) == ((condition, "met"), ("", "not-met"))
    assert "Until you choose it" in proposals_markdown(options, "en")
    assert variant_cards(options, "ja")[0].takes
    as_answered = replace(options[-1].design, proposed={})
    assert assessment_of(recommended(as_answered, AS_OF)).status == "not-met"


def test_a_stated_platform_is_cured_by_an_off_site_copy():
    advice = recommended(sized_design({"APP": surviving(outage="4 h")}), AS_OF)
    row = next(row for row in assessment_of(advice).rows if row.event == "site-loss")
    assert [key.question for key, _ in cure_for_row(advice, row).changes] == ["offsite.azure"]


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_report_names_both_off_site_copies(language):
    restored = surviving() | {"wishes": {"second_copy": "backup-restore"}}
    design = sized_design(
        {
            "A": {"offsite": {"azure": "yes", "backup": "yes", "azure_mbps": 100}},
            "APP": surviving(),
            "OLD": restored,
        }
    )
    text = report(assess(design, AS_OF), language)
    assert "Azure" in text
    assert {"en": "off-site backup", "ja": "遠隔地バックアップ"}[language] in text


def test_an_unknown_second_building_is_used_but_not_counted_as_met():
    result = best({"A": OPEN | {"witness": {"two_places": "unknown"}}, "APP": surviving()})
    assert (result.blueprint.clusters_at("A")[0].stretched, result.status) == (True, "unknown")


@pytest.mark.slow
@pytest.mark.parametrize("limit", [None, {"outage": "5 min"}])
@pytest.mark.parametrize(
    "answer",
    [
        {"guest_system": "2016-or-later"},
        {"guest_system": "unknown"},
        {"deployment": "unknown"},
        {"product": "unknown"},
        {"product": "other", "second_copy": {"other_host": "unknown"}},
    ],
)
def test_an_unknown_answer_keeps_the_cluster(answer, limit):
    options = search({"A": OPEN, "W": {"product": "sql-server", "tolerated": limit} | answer})
    assert options[0].pattern == "s2d"


@pytest.mark.parametrize(
    ("decision", "option"), [("host_storage", "iscsi"), ("witness", "file-share")]
)
def test_an_expired_override_is_not_escaped(decision, option):
    override = {
        "decision": decision,
        "option": option,
        "reason": "paid",
        "decided_by": "Owner",
        "until": "2026-01-01",
    }
    advice = search({"A": OPEN | {"overrides": [override]}, "APP": {}})[0].advice
    assert (advice.decision(decision, "A").chosen, assessment_of(advice).exit_status) == (option, 1)


@pytest.mark.slow
@pytest.mark.parametrize("storage", ["fc-san", "smb3", "shared-sas"])
def test_preferred_storage_is_proposed(storage):
    result = best({"A": OPEN | {"wishes": {"host_storage": storage}}, "APP": {}})
    assert (result.blueprint.clusters_at("A")[0].storage.kind, result.status) == (storage, "met")


def test_no_proposal_defeats_a_preferred_witness():
    site = {
        "host_count": 2,
        "shared_storage": {"fc-san": "no", "smb3": "yes"},
        "wishes": {"witness": "file-share"},
    }
    result = best({"A": site, "APP": {}})
    assert (result.blueprint.clusters_at("A")[0].witness.kind, result.status) == (
        "file-share",
        "met",
    )


def test_a_network_plan_that_gives_way_is_named_with_the_verdict():
    plan = {kind: {"plan": "own-network", "redundancy": "set"} for kind in ("management", "csv")}
    data = assess(
        sized_design({"A": {"adapters": 8, "networks": plan}, "APP": {}}), AS_OF
    ).to_dict()
    assert [item["decision"] for item in data["not_followed"]] == [
        "network.csv",
        "network.management",
    ]
    assert "not followed" in data["summary"]


@pytest.mark.slow
def test_sizes_follow_the_load_until_they_are_fixed():
    variant = search({"A": OPEN, "APP": {"instances": 4}})[1]
    grown = sized_design({"APP": {"instances": 60, "memory": 64}}).workloads
    (live,) = variants(replace(adopted(variant.design), workloads=grown), AS_OF)
    assert (live.pattern, assessment_of(live.advice).status) == (variant.pattern, "met")
    assert assess(replace(taken(variant.design), workloads=grown), AS_OF).status == "not-met"


def test_cards_say_what_is_saved_and_given_up():
    first, array, standalone = variant_cards(search({"A": OPEN, "APP": {}}), "en")
    assert first.saves == first.gives_up == ()
    assert "data drives in the hosts" in array.saves
    assert "storage system" in array.gives_up[-1]
    assert "automatic restart after a host failure" in standalone.gives_up


def test_the_copy_of_an_fci_is_named():
    result = best({"B": {}, "DB": {"product": "sql-server", "deployment": "fci"} | surviving()})
    row = next(row for row in result.rows if (row.workload, row.event) == ("DB", "site-loss"))
    assert "availability replica on a standalone instance" in status_reason_with_remarks(row, "en")
