"""A site that is cut off, each design beside its neighbour. Expectations are model-labelled."""

import pytest

from facts.design_file import parse, write
from hyperv_ha_advisor import assess
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Event
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.search.trials import advice_after
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.estate.assessment import status_reason_with_remarks
from knowledge.text.plan.fixes import cure_or_hint_text
from tests.support.designs.sized_designs import AS_OF, design_text, sized_design

DC = {"product": "ad-domain-controller", "instances": 2, "deployment": "multi-master"}
PLANT = {
    "C": {"host_count": 2},
    "DC": DC,
    "PDC": {"product": "ad-domain-controller", "site": "C"},
    "MES": {"site": "C", "survive": {"isolation": "yes"}},
}
NO_LOCAL_DC = {"PDC": None}
POOL = {"shared_storage": {"fc-san": None, "s2d": "yes"}, "volume_gb": None}
CLOUD = {"witness": {"azure": "yes"}, "wishes": {"witness": "cloud"}}
GROUP = {"product": "sql-server", "deployment": "ag", "sql_edition": "enterprise"}
ACROSS = {
    "instances": 1,
    "survive": {"site": "yes"},
    "second_copy": {"site": "A"},
    "guest_witness": "third-place",
}
NEAR = {"link": {"round_trip": "up-to-5"}}


def assessed(changes):
    return assess(sized_design(PLANT, changes), AS_OF)


def isolation_rows(assessment):
    return [row for row in assessment.rows if row.event is Event.ISOLATION]


def worst_row(assessment):
    return min(isolation_rows(assessment), key=lambda row: row.status.rank)


CASES = {
    "own controller": ({}, "met runs-alone"),
    "controller at the head office": (
        NO_LOCAL_DC | {"C": {"standing": "yes"}},
        "not-met directory-is-cut-off",
    ),
    "no controller wanted": (
        NO_LOCAL_DC | {"C": {"local_controller": "listed"}},
        "not-met directory-is-cut-off",
    ),
    "Linux needs none": (
        NO_LOCAL_DC | {"C": {"local_controller": "listed"}, "MES": {"guest_system": "linux"}},
        "met runs-alone",
    ),
    "physical controller": (NO_LOCAL_DC | {"C": {"local_controller": "outside"}}, "met runs-alone"),
    "no controller anywhere": (NO_LOCAL_DC | {"DC": None}, "at-risk directory-unplaced"),
    "only a physical one": (
        NO_LOCAL_DC | {"DC": None, "C": {"local_controller": "outside"}},
        "met runs-alone",
    ),
    "database at the head office": (
        {"ERP": {"product": "sql-server"}, "MES": {"depends_on": ["ERP"]}},
        "not-met provider-is-cut-off",
    ),
    "database at the plant": (
        {"ERP": {"product": "sql-server", "site": "C"}, "MES": {"depends_on": ["ERP"]}},
        "met runs-alone",
    ),
    "provider of a provider": (
        {"ERP": {}, "HUB": {"site": "C", "depends_on": ["ERP"]}, "MES": {"depends_on": ["HUB"]}},
        "not-met provider-is-down",
    ),
    "two hosts, cloud witness": ({"C": CLOUD}, "at-risk host-witness-is-cut-off"),
    "three hosts, cloud witness": ({"C": CLOUD | {"host_count": 3}}, "met runs-alone"),
    "cloud witness, host loss accepted": (
        {"C": CLOUD, "MES": {"survive": {"host": "no"}}},
        "met runs-alone",
    ),
    "share at the head office": (
        {"C": POOL | {"witness": {"share": "other-site"}}},
        "at-risk host-witness-is-cut-off",
    ),
    "cloud is the only witness": (
        {"C": POOL | {"witness": {"azure": "yes", "share": "none"}}},
        "at-risk host-witness-is-cut-off",
    ),
    "cloud is possible but not taken": (
        {"C": POOL | {"witness": {"azure": "yes"}}, "MES": GROUP},
        "met runs-alone",
    ),
    "group with a cloud witness": (
        {"C": {"witness": {"azure": "yes"}}, "MES": GROUP | {"guest_witness": "cloud"}},
        "at-risk guest-votes-are-cut-off",
    ),
    "group that the other site wins": (NEAR | {"MES": GROUP | ACROSS}, "not-met quorum-is-cut-off"),
    "group that stays at the plant": (
        NEAR | {"MES": GROUP | ACROSS | {"guest_witness": "file-share"}},
        "met runs-alone",
    ),
    "not known whether required": (
        {"MES": {"survive": {"isolation": "unknown"}}},
        "unknown answer-missing",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize(("changes", "expected"), CASES.values(), ids=CASES)
def test_verdict_and_reason(changes, expected):
    result = assessed(changes)
    row = worst_row(result.assessment)
    assert f"{row.status} {row.reason}" == expected
    for language in LANGUAGES:
        assert status_reason_with_remarks(row, language)


@pytest.mark.parametrize(
    ("case", "words"),
    [
        ("controller at the head office", "Add a domain controller at C"),
        ("two hosts, cloud witness", "witness"),
        ("share at the head office", "witness"),
        ("group with a cloud witness", "a witness share at its site"),
        ("group that the other site wins", "a witness share at its site"),
    ],
)
def test_the_cure_names_what_is_missing_and_meets_the_requirement(case, words):
    result = assessed(CASES[case][0])
    row = worst_row(result.assessment)
    assert words in cure_or_hint_text(result.advice, row, "en")
    cured = advice_after(result.advice, cure_for_row(result.advice, row).changes)
    assert worst_row(assessment_of(cured)).status == "met"


def test_a_planned_site_gets_one_controller_which_is_sized_and_ordered():
    result = assessed(NO_LOCAL_DC)
    assert result.status == "met"
    on_hosts = result.assessment.blueprint.machines_at("C")
    assert sorted((vm.workload, vm.is_added_by_design) for vm in on_hosts) == [
        ("DC", True),
        ("MES", False),
    ]
    ordered = [item for item in result.assessment.order_items if ("workload", "DC") in item.details]
    assert [item.site for item in ordered] == ["C"]
    fates = {
        failure.id: fate.what
        for failure in result.assessment.platform_failures
        for fate in failure.fates
        if failure.site == "C" and "DC" in fate.workloads
    }
    assert (fates["isolation"], fates["site"]) == ("unaffected", "switches")


def test_the_added_controller_is_the_partner_of_a_lone_one():
    result = assessed(NO_LOCAL_DC | {"DC": {"instances": None, "deployment": None}})
    blueprint = result.assessment.blueprint
    sites = [
        blueprint.clusters[vm.cluster].site for vm in blueprint.controllers_of_site_domain("A")
    ]
    assert sites == ["A", "C"]
    assert "single-domain-controller" not in {finding.id for finding in result.advice.findings}


def test_without_the_requirement_the_failure_is_shown_and_nothing_is_added():
    result = assessed(NO_LOCAL_DC | {"MES": {"survive": {"isolation": None}}})
    assert (result.status, isolation_rows(result.assessment)) == ("met", [])
    cut_off = {
        item.site: item for item in result.assessment.platform_failures if item.id == "isolation"
    }
    assert {site: item.worst_fate for site, item in cut_off.items()} == {
        "A": "unaffected",
        "C": "down",
    }
    assert cut_off["C"].acts == ("restore-line",)


@pytest.mark.slow
def test_a_tier_can_require_it():
    text = design_text(PLANT, {"MES": {"survive": {"isolation": None}, "tier": "Line"}})
    tiers = '"tiers": [{"name": "Line", "survive": {"isolation": "yes"}}], "sites"'
    design = parse(write(parse(text.replace('"sites"', tiers, 1)).design)).design
    rows = assess(design, AS_OF).to_dict()["requirements"]
    assert [row["workload"] for row in rows if row["event"] == "isolation"] == ["MES"]
