"""Single points of failure at an existing site are the last rows of the plan."""

from dataclasses import replace

import pytest

from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.log.keeping import (
    advice_with_own_words,
    advice_with_title_block,
)
from knowledge.customer_decisions.summary.opening import advice_after_all_changes, improvements_of
from knowledge.text.plan.minutes import design_with_plan
from tests.support.designs.existing_office import (
    NO_WITNESS,
    ON_S2D,
    ONE_PATH,
    ONE_SWITCH,
    SHORT,
    office,
)
from tests.support.jobs.plans import reopened
from tests.support.jobs.step_checks import assert_all_changes_delivered


def rows_of(design, key="improvements"):
    return (assess(design).to_dict()[key] or {"changes": []})["changes"]


def topics_of(rows):
    return [row["decision"].rpartition("-")[0] for row in rows]


def ordered(order, words):
    return sum(item["quantity"] for item in order if words in item["description"] + item["code"])


@pytest.mark.parametrize(
    ("design", "words", "quantity"),
    [
        (office(ONE_PATH), "second network port in each host for iSCSI", 3),
        (office(ONE_PATH, adapters=3), "network ports of each host from 3 to 4", 3),
        (office(ONE_PATH, adapters=8), "port", 0),
        (office(ONE_SWITCH), "Switches for the hosts from 1 to 2", 1),
        (office(NO_WITNESS), "Witness, small shared disk", 1),
        (office(NO_WITNESS, host_count=6, witness="{azure: yes}"), "Witness, small shared", 1),
        (office(NO_WITNESS, ON_S2D, witness="{azure: yes}"), "witness/cloud", 1),
        (office(NO_WITNESS, ON_S2D, witness="{azure: no}"), "Witness, file share", 1),
    ],
)
def test_a_single_point_is_a_row_without_a_plan_and_orders_its_part(design, words, quantity):
    data = assess(design).to_dict()
    assert (data["status"], data["plan"]) == ("met", None)
    assert len(data["improvements"]["changes"]) == 1
    assert ordered(data["order"], words) == 0
    assert ordered(data["improvements"]["order"], words) == quantity, data["improvements"]["order"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "design",
    [
        office(ONE_PATH, SHORT),
        office(ONE_PATH, ONE_SWITCH, NO_WITNESS, adapters=3),
        office(ONE_PATH, NO_WITNESS, SHORT),
    ],
)
def test_apply_all_records_each_row_and_gives_the_told_order(design):
    result = assess(design)
    told, applied = result.to_dict(), design_with_plan(result.advice)
    rows = [*rows_of(design, "plan"), *told["improvements"]["changes"]]
    assert [row["number"] for row in rows] == [*range(1, len(rows) + 1)]
    after = reopened(applied).to_dict()
    made = {entry["id"]: entry["choice"] for entry in after["customer_decisions"]}
    assert all(made[row["decision"]] == row["choice"] for row in rows)
    assert (after["status"], after["plan"], after["improvements"]) == ("met", None, None)
    assert after["order"] == told["improvements"]["order"]
    assert after["conditions"] == told["improvements"]["conditions"]
    assert_all_changes_delivered(advice_after_all_changes(result.advice), applied)


def test_a_share_for_two_buildings_says_that_it_needs_a_third_location():
    answers = {"host_release": 2025, "host_count": 4, "witness": "{two_places: yes, azure: no}"}
    (row,) = rows_of(office(NO_WITNESS, ON_S2D, answers))
    assert "file share witness" in row["change"]
    assert "third location" in row["change"]


def test_path_and_switch_share_one_row():
    (row,) = rows_of(office(ONE_PATH, ONE_SWITCH))
    assert "second switch" in row["change"]
    assert "MPIO" in row["change"]


@pytest.mark.slow
@pytest.mark.parametrize("choice", ["cure", "accept"])
def test_a_path_that_a_shortage_hides_has_the_id_that_it_has_with_enough_memory(choice):
    design = office(ONE_PATH, SHORT)
    (miss,), (path,) = rows_of(design, "plan"), rows_of(design)
    (with_room,) = rows_of(office(ONE_PATH, host_count=2))
    (later,) = rows_of(choose(design, miss["decision"], choice))
    assert path["decision"] == with_room["decision"] == later["decision"]


@pytest.mark.slow
def test_a_hidden_path_can_be_taken_alone_and_taken_back():
    design = office(ONE_PATH, SHORT)
    (path,) = rows_of(design)
    taken = choose(design, path["decision"], path["choice"])
    assert (topics_of(rows_of(taken, "plan")), rows_of(taken)) == (["missed"], [])
    assert choose(taken, path["decision"], "one-path").sites == design.sites


@pytest.mark.slow
def test_a_declined_row_is_left_alone_also_after_the_plan():
    design = office(ONE_PATH, NO_WITNESS, host_installed_memory=40)
    path, witness = rows_of(design)
    declined = choose(design, path["decision"], "one-path")
    assert [row["decision"] for row in rows_of(declined)] == [witness["decision"]]
    after = reopened(design_with_plan(assess(declined).advice))
    assert after.advice.design.site("Office").answers["networks.iscsi-host.redundancy"] == (
        "single-nic"
    )
    assert after.to_dict()["improvements"] is None


def test_a_witness_that_the_cluster_needs_stays_a_required_fix():
    data = assess(office(NO_WITNESS, host_count=2)).to_dict()
    assert ordered(data["plan"]["order"], "Witness") == 1
    assert data["improvements"] is None
    assert not [entry for entry in data["customer_decisions"] if "no-witness" in entry["id"]]


@pytest.mark.parametrize(
    "design",
    [
        office(),
        office(switches=None, wishes=None, networks=None),
        office(ONE_PATH, ONE_SWITCH, NO_WITNESS, standing="no"),
    ],
)
def test_no_row_unless_the_user_has_said_so_of_an_existing_site(design):
    assert assess(design).to_dict()["improvements"] is None


@pytest.mark.slow
def test_denying_the_presumed_witness_leads_to_the_row():
    design = office(wishes="{network_pattern: converged}")
    asked = (entry["id"] for entry in assess(design).to_dict()["customer_decisions"])
    denied = choose(design, next(key for key in asked if "unstated-witness" in key), "deny")
    assert topics_of(rows_of(denied)) == ["no-witness"]
    after = reopened(design_with_plan(assess(denied).advice)).to_dict()
    assert ordered(after["order"], "Witness") == 1
    assert not any(entry["reopened"] for entry in after["customer_decisions"])


@pytest.mark.slow
def test_a_title_keeps_the_rows_and_a_kept_choice_does_not():
    design = office(ONE_PATH, SHORT)
    advice = assess(design).advice
    (row,) = improvements_of(advice)
    titled = replace(design, answers={**design.answers, "project": "Health check"})
    heir = advice_with_title_block(advice, titled)
    assert improvements_of(heir)[0] is row
    assert design_with_plan(heir) == design_with_plan(assess(titled).advice)
    words = choose(design, row.decision_id, "one-path").own_words
    assert improvements_of(advice_with_own_words(advice, words)) == ()


@pytest.mark.slow
def test_signing_changes_no_row():
    design = office(ONE_PATH, NO_WITNESS, host_installed_memory=40)
    advice = assess(design).advice
    assert rows_of(approved(advice, "9.0", advice.as_of)) == rows_of(design)


@pytest.mark.slow
@pytest.mark.parametrize(("language", "mark"), [("en", "| Plan |"), ("ja", "| 計画対応 |")])
@pytest.mark.parametrize("faults", [[ONE_PATH], [ONE_PATH, SHORT]])
def test_summary_marks_the_last_row_and_tells_it_once(faults, language, mark):
    page = report(assess(office(*faults)), language).partition("\n## 2")[0]
    rows = [line for line in page.splitlines() if line.startswith(("| 1 |", "| 2 |"))]
    assert [mark in row for row in rows] == [False] * (len(faults) - 1) + [True]
    assert page.count("MPIO") == 1


@pytest.mark.slow
def test_a_shortage_at_one_of_two_sites_hides_neither_path():
    design = office(ONE_PATH, SHORT)
    other = office(ONE_SWITCH)
    apps = other.workloads[0]
    design = replace(
        design,
        sites=(*design.sites, replace(other.sites[0], name="Depot")),
        workloads=(
            *design.workloads,
            replace(apps, name="Stock", answers={**apps.answers, "site": "Depot"}),
        ),
    )
    result = assess(design)
    after = reopened(design_with_plan(result.advice))
    assert after.advice.design.site("Depot").answers["switches"] == 2
    assert after.advice.design.site("Office").answers["networks.iscsi-host.redundancy"] == "mpio"
    assert after.to_dict()["order"] == result.to_dict()["improvements"]["order"]
    assert not after.to_dict()["unmatched_answers"]
