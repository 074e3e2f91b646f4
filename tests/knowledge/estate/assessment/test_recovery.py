"""Recovery times, lost sites and assumed changes; each design beside one of the opposite verdict.

Model-labelled.
"""

import random
from itertools import pairwise
from pathlib import Path

import pytest

from hyperv_ha_advisor import assess, report
from knowledge.text.catalogue import phrase
from knowledge.text.estate import assessment as words
from knowledge.text.estate import order
from knowledge.text.estate.verdict import design_verdict_with_sources
from tests.support.designs.design_files import SIZE, assess_file, rows_of
from tests.support.designs.sized_designs import AS_OF, merged, sized_design
from tests.support.long_proofs import thinned
from tests.support.outputs.rationale import chapter

DESIGNS = Path(__file__).with_name("recovery_designs")
MAIN = "メイン サイト"
LAYERS = ("DB", "A1", "A2", "A3", "A4", "A5", "A6")
CONTROLLERS = {"product": "ad-domain-controller", "deployment": "multi-master", "instances": 2}


def judged(name, changes=None):
    return assess_file(name, changes, folder="recovery_designs")


def each_layer(answers):
    return dict.fromkeys(LAYERS, answers)


AG = {"deployment": "ag", "instances": 2, "sql_edition": "enterprise"}
FEW = {name: {"instances": 4} for name in LAYERS[1:]}
FLAT = {name: {"depends_on": "DB"} for name in LAYERS[1:]}
HOSTS = {"site": "A", "product": "remote-desktop-session-host", "deployment": "pool", **SIZE}
HOSTS |= {"instances": 2, "tolerated": {"outage": "1 min"}}
NO_STORAGE = dict.fromkeys(("fc-san", "iscsi", "shared-sas", "smb3", "s2d"), "no")
RUNNING = {"standing": "yes", "host_count": 3, "shared_storage": {"fc-san": "yes"}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "changes", "status"),
    [
        ("large-fci", {}, "at-risk"),
        ("large-fci", {"DB": {"tolerated": {"outage": "10 min"}}}, "met"),
        ("large-fci", {"DB": {"tolerated": {"outage": "5 min"}}}, "at-risk"),
        ("large-fci", {"DB": {"tolerated": {"outage": "5 min"}, "memory": 64}}, "met"),
        ("large-fci", {"DB": {**AG, "guest_storage": None}}, "met"),
        ("large-fci", {"DB": {"measured": {"host_seconds": 50}}}, "met"),
        ("large-fci", {"DB": {"measured": {"host_seconds": 70}}}, "not-met"),
        ("many-replicas", {}, "at-risk"),
        ("many-replicas", {"T": {"disaster": {"outage": "4 h"}}}, "met"),
        ("many-replicas", FEW, "at-risk"),
        ("many-replicas", FLAT, "at-risk"),
        ("many-replicas", merged(FEW, FLAT), "met"),
        ("many-replicas", each_layer({"measured": {"site_minutes": 55}}), "met"),
        ("many-replicas", {"A6": {"measured": {"site_minutes": 55}}}, "at-risk"),
        ("many-replicas", {"DB": {"measured": {"site_minutes": 65}}}, "not-met"),
        ("broker-database", {}, "not-met"),
        ("broker-database", {"SQL": AG}, "met"),
        ("broker-database", {"BROKER": {"tolerated": None}, "RDS": HOSTS}, "not-met"),
        ("broker-database", {"SQL": AG, "RDS": HOSTS}, "met"),
        ("unasked-replicas", {}, "met"),
        ("unasked-replicas", {"Bronze": {"survive": {"site": "yes"}}}, "not-met"),
        ("branch-to-head-office", {}, "met"),
        ("branch-to-head-office", {"AD": {"site": "Branch", "survive": {"site": "no"}}}, "not-met"),
        ("two-controllers", {}, "met"),
        ("two-controllers", {"A": {"shared_storage": NO_STORAGE}}, "at-risk"),
        ("line-to-order", {}, "met"),
        ("line-to-order", {"link": {"replica_mbps": 2}}, "not-met"),
        ("line-to-order", {"link": {"replica_mbps": "unknown"}}, "unknown"),
    ],
)
def test_the_verdict(name, changes, status):
    result = judged(name, changes)
    missed = [row for row in result.assessment.rows if row.status != "met"]
    assert result.status == status, missed[:3]


def test_a_crowded_host_restarts_more_slowly():
    def status(machines):
        app = {"instances": 60, "memory": 2, "disk_gb": 10, "tolerated": {"outage": "6 min"}}
        parts = {f"APP{number}": app for number in range(machines // 60)}
        return assess(sized_design(parts), AS_OF).status

    assert (status(120), status(240)) == ("met", "at-risk")


def test_urgent_machines_do_not_queue_behind_the_others():
    relaxed = {name: {"disaster": {"outage": "8 h"}} for name in LAYERS[1:]}
    assert judged("many-replicas", relaxed).status == "met"


def test_a_measured_time_does_not_revive_what_has_no_copy():
    app = {"survive": {"site": "yes"}, "measured": {"site_minutes": 5}}
    assert assess(sized_design({"APP": app}), AS_OF).status == "not-met"


@pytest.mark.slow
def test_providers_follow_to_the_recovery_site_of_a_stated_design():
    changes = {
        "ERP": {"depends_on": "RDS"},
        "RDS": {**HOSTS, "site": "P", "tolerated": {}},
        "BROKER": {"site": "P", "product": "remote-desktop-broker", "deployment": "pool", **SIZE},
        "SQL": {"site": "P", "product": "sql-server", **SIZE},
        "AD": {"site": "P", **CONTROLLERS, **SIZE},
    }
    result = judged("unasked-replicas", changes)
    workloads = result.assessment.blueprint.workloads
    assert [name for name, workload in workloads.items() if not workload.copy] == ["Rest"]
    assert result.status == "met"
    changes["SQL"]["survive"] = {"site": "no"}
    assert judged("unasked-replicas", changes).status == "not-met"


def test_a_row_names_the_lost_site_and_the_site_that_it_also_needs():
    assessment = judged("branch-to-head-office").assessment
    lines = words.required_versus_achieved_table(assessment.rows, assessment.blueprint, "en")
    table = {line.cells[:2]: line.cells[-1] for line in lines}
    assert "it also stops if HQ is lost" in table["Files", "Branch is lost"]
    lost = {row.lost_sites for row in assessment.rows if row.event == "site-loss"}
    assert lost == {("Branch",)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "ordered"),
    [
        ({}, True),
        ({"link": {"replica_mbps": "unknown"}}, False),
        ({"HQ": RUNNING, "DR": RUNNING}, False),
    ],
)
def test_a_line_is_ordered_or_missing_but_never_both(changes, ordered):
    assessment = judged("line-to-order", changes).assessment
    missing = {key.question for row in assessment.rows for key in row.missing}
    assert any(item.kind == "line" for item in assessment.order_items) == ordered
    assert ("replica_mbps" in missing) != ordered


@pytest.mark.release
@pytest.mark.parametrize("language", ["en", "ja"])
def test_an_assumed_change_is_a_marked_range_wherever_the_bandwidth_shows(language):
    result = judged("hospital")
    assessment, line = result.assessment, rows_of(result, "normal-operation", "bandwidth")[""]
    span, assumption = {"en": ("75 to 749", "1 to 10 %"), "ja": ("75～749", "1～10 %")}[language]
    assert (line.status, line.is_at_risk_from_assumed_daily_change) == ("at-risk", True)
    assert assumption in design_verdict_with_sources(assessment, language)
    # The stated line is ordered anew only when its cure is taken.
    assert "Mbps" not in order.order_summary_line(assessment.order_items, language)
    text = report(result, language)
    assert span in text
    assert assumption in chapter(text, phrase("rationale.section.assumptions", language))
    marks = (span, phrase("assessment.cure.state-change", language, site=MAIN))
    bare = [row for row in text.split("\n") if "749" in row and not any(m in row for m in marks)]
    assert not bare


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "changes", "status"),
    [
        ("hospital", {MAIN: {"daily_change_percent": 2}}, "met"),
        ("hospital", {MAIN: {"daily_change_percent": 10}}, "not-met"),
        ("hospital-changes-in-gb", {}, "met"),
        ("hospital-changes-in-gb", {MAIN: {"daily_change_percent": 10}}, "met"),
    ],
)
def test_a_stated_change_settles_the_line(name, changes, status):
    result = judged(name, changes)
    assert rows_of(result, "normal-operation", "bandwidth")[""].status == status
    assert not any(row.assumed_change_at for row in result.assessment.rows)


GROUPS = (
    {"product": "ad-domain-controller", "deployment": "multi-master"},
    {"product": "web-server", "deployment": "farm", "stateful": "no"},
    {"product": "sql-server", "deployment": "ag", "sql_edition": "enterprise"},
    {"product": "sql-server", "deployment": "fci", "guest_storage": {"vhd-set": "yes"}},
    {"product": "remote-desktop-session-host", "deployment": "pool"},
    {"product": "file-server", "deployment": "multi-master"},
    {"product": "exchange", "deployment": "dag", "product_release": 2019},
)
FORGONE = "takeover-forgoes-changes"


@pytest.mark.parametrize(
    ("group", "site", "status", "reason"),
    [
        (GROUPS[0], {}, "met", "changes-arrive-later"),
        (GROUPS[5], {}, "not-met", FORGONE),
        (GROUPS[5], {"shared_storage": NO_STORAGE}, "not-met", "copy-lags"),
        (GROUPS[6], {}, "at-risk", FORGONE),
        (GROUPS[6], {"shared_storage": NO_STORAGE}, "at-risk", "copy-lags"),
        (GROUPS[2], {}, "met", "nothing-lost"),
    ],
)
def test_what_a_lagging_partner_loses_when_a_host_fails(group, site, status, reason):
    design = sized_design({"A": site, "GROUP": {**group, "instances": 2, "tolerated": {"loss": 0}}})
    row = rows_of(assess(design, AS_OF), "host-loss", "rpo")["GROUP"]
    assert (row.status, row.reason) == (status, reason)


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(28), 2))
def test_a_redundant_member_with_room_worsens_no_row_unless_the_row_says_why(seed):
    pick = random.Random(seed).choice

    def limits():
        return {"loss": pick((0, 0, "5 min", "1 h")), "outage": pick(("1 min", "10 min", "2 h"))}

    group = {**GROUPS[seed % len(GROUPS)], "memory": pick((8, 96)), "tolerated": limits()}
    group["survive"] = {"guest-system": pick(("yes", "no"))}
    parts = {"A": {"host_count": 4}, "APP": {"depends_on": "GROUP", "tolerated": limits()}}
    if pick((True, False)):
        parts["B"] = {}
        group |= {"disaster": limits(), "second_copy": {"site": "B", "changed_gb": 1}}

    def ranks(members):
        design = sized_design({**parts, "GROUP": {**group, "instances": members}})
        rows = assess(design, AS_OF).assessment.rows
        # databases and files that go on from a lagging copy cannot merge the last changes
        excused = FORGONE if group["product"] in ("exchange", "file-server") else ""
        return {row.key: row.status.rank for row in rows if row.reason != excused}

    for before, after in pairwise(map(ranks, (1, 2, 3))):
        assert not [key for key in before if after.get(key, before[key]) < before[key]]
