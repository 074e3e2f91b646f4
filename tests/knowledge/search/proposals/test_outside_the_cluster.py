"""Encryption, a controller outside the cluster and a witness device are built, not just advised."""

from dataclasses import replace

import pytest

from diagrams.views import cached_diagram_of_advice
from documents.handover.build.plan import build_plan_files
from documents.report import report
from facts.design import Design, Entity
from hyperv_ha_advisor import load
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.ordering.cost import compare_order_costs
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.comparison.signing import changes_since_signing, signed
from knowledge.search.proposals.signed_proposal import signed_proposal
from knowledge.search.proposals.variants import adopted, recommended, taken
from knowledge.text.estate.order import item_description
from tests.support.paths import ROOT

AS_OF = "2026-12-31"
INSIDE, CLEAR = "all-controllers-inside", "replication-in-the-clear"
DISASTER = {"survive.site": "yes", "disaster.outage": 4 * 3600, "disaster.loss": 900}
S2D = {"shared_storage.s2d": "yes"}
SHARED = ("small-server", "controller-and-shares", "new")


def firm(*, apps=14, main=(), second=None, ad=(), app=(), general=()):
    sites = [Entity("Main", {"host_release": "2025", **dict(main)})]
    if second is not None:
        sites.append(Entity("Recovery", {"host_release": "2025", "role": "dr", **second}))
    common = {"site": "Main", "processors": 2}
    directory = {"product": "ad-domain-controller", "instances": 2, "memory": 4, "disk_gb": 80}
    others = {"product": "other", "instances": apps, "memory": 8, "disk_gb": 100}
    workloads = (
        Entity("AD", common | directory | dict(ad)),
        Entity("Apps", common | others | {"tolerated.outage": 900} | dict(app)),
    )
    design = Design(answers=dict(general), sites=tuple(sites), workloads=workloads)
    return recommended(design, AS_OF)


def devices(advice):
    parts = blueprint_of(advice).infrastructure
    kinds = ("small-server", "witness-nas")
    return [(part.kind, part.of, part.state) for part in parts if part.kind in kinds]


def ordered(advice, kind):
    return [item for item in assessment_of(advice).order_items if item.kind == kind]


def findings(advice):
    return {finding.id for finding in advice.findings}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("general", "way"), [({}, "certificate"), ({"replication_encryption": "no"}, "kerberos")]
)
def test_copies_between_sites_are_encrypted_unless_refused(general, way):
    advice = firm(apps=2, second={}, ad=DISASTER, app=DISASTER, general=general)
    assert blueprint_of(advice).choice("replica_authentication", "Apps").option == way
    assert (CLEAR in findings(advice)) == bool(general)
    assert assessment_of(advice).status == "met"


def test_a_preference_for_kerberos_is_followed():
    advice = firm(second={}, app=DISASTER | {"wishes.replica_authentication": "kerberos"})
    assert blueprint_of(advice).choice("replica_authentication", "Apps").option == "kerberos"
    assert assessment_of(advice).status == "met"


def test_sites_in_operation_stay_as_they_are():
    running = S2D | {"standing": "yes", "host_count": 4}
    advice = firm(main=running, second=running, app=DISASTER)
    assert findings(advice) >= {CLEAR}
    assert not devices(advice)
    assert not blueprint_of(advice).added_controllers


@pytest.mark.release
def test_one_licensed_server_holds_the_controller_and_the_witness():
    advice = firm()
    assert devices(advice) == [SHARED]
    assert INSIDE not in findings(advice)
    licences = ordered(advice, "windows-licence")
    assert [item.count for item in licences if item.of == "standard"] == [16]
    assert "1 small server" in report(advice, "en")
    assert "小型サーバー" in report(advice, "ja")


@pytest.mark.parametrize(
    ("answers", "expected", "warns"),
    [
        ({"local_controller": "outside"}, [("controller-and-shares", "owned")], False),
        ({"local_controller": "listed", "wishes.witness": "file-share"}, [("shares", "new")], True),
        ({"local_controller": "listed", "witness.azure": "yes"}, [], True),
        ({"existing.witness_device": "yes"}, [("shares", "owned"), ("controller", "new")], False),
        ({"witness.share": "outside"}, [("shares", "owned"), ("controller", "new")], False),
    ],
)
def test_one_answer_owns_or_refuses_a_server(answers, expected, warns):
    advice = firm(main=S2D | answers)
    assert [device[1:] for device in devices(advice)] == expected
    assert len(ordered(advice, "small-server")) == sum(state == "new" for _, state in expected)
    assert (INSIDE in findings(advice)) == warns


@pytest.mark.slow
@pytest.mark.parametrize(
    ("main", "second", "added", "has_server"),
    [
        ({}, {}, ["Recovery"], False),
        ({"local_controller": "listed"}, {}, [], False),
        ({}, {"host_memory": 128}, ["Recovery"], False),
        ({}, {"host_memory": 128, "host_count": 1}, [], True),
    ],
)
def test_a_second_site_with_room_gets_the_controller(main, second, added, has_server):
    linux = DISASTER | {"guest_system": "linux"}  # needs no controller after a disaster
    advice = firm(main=S2D | main, second=second, app=linux)
    blueprint = blueprint_of(advice)
    assert [blueprint.clusters[vm.cluster].site for vm in blueprint.added_controllers] == added
    assert (SHARED in devices(advice)) == has_server
    assert assessment_of(advice).status == "met"


@pytest.mark.parametrize("speaker", ["ad", "app"])
@pytest.mark.parametrize(("outside", "warns"), [("yes", False), ("no", True)])
def test_a_controller_outside_counts_for_all_controllers_of_its_site(speaker, outside, warns):
    answers = {"ad": {}, "app": {"product": "ad-domain-controller"}}
    answers[speaker]["directory.outside"] = outside
    advice = firm(apps=2, main=S2D, **answers)
    assert (INSIDE in findings(advice)) == warns


def test_the_witness_of_a_dag_is_not_on_the_controller_itself():
    dag = {"product": "exchange", "deployment": "dag"}
    assert devices(firm(apps=2, main=S2D, app=dag)) == [
        ("small-server", "controller-and-shares-in-vms", "new")
    ]


def test_five_vms_get_a_small_design():
    advice, without = firm(apps=3), firm(apps=3, main={"local_controller": "listed"})
    assert [item.count for item in ordered(advice, "server")] == [2]
    assert devices(advice) == [SHARED]
    (nas,) = ordered(without, "witness-nas")
    assert "SMB signing" in item_description(nas, "en")
    orders = (assessment_of(one).order_items for one in (advice, without))
    assert 1 < compare_order_costs(*orders, prices={}).ratio < 1.15


def test_a_single_array_is_ordered_with_power_supplies_and_support():
    (array,) = ordered(firm(main={"shared_storage.iscsi": "yes"}), "storage-system")
    assert "redundant power supplies, support contract" in item_description(array, "en")


def test_the_campus_with_a_cloud_witness_orders_a_server_for_the_controller():
    design = load(ROOT / "examples/sized-campus-2025.yaml")
    advice = recommended(design, AS_OF)
    assert devices(advice) == [("small-server", "controller", "new")]
    assert INSIDE not in findings(advice)
    assert assessment_of(advice).status == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    "answers",
    [
        {},
        {"apps": 3, "main": {"local_controller": "listed"}},
        {"second": {}, "app": DISASTER | {"guest_system": "linux"}},
    ],
)
def test_taking_adopting_and_signing_keep_the_result(answers):
    advice = firm(**answers)
    before, approved = assessment_of(advice), signed(advice, "1", AS_OF)
    assert signed_proposal(approved) == advice.design.proposed
    assert not changes_since_signing(recommended(approved, AS_OF), AS_OF)
    assert signed_proposal(replace(approved, answers={"replication_encryption": "no"})) is None
    for design in (taken(advice.design), adopted(advice.design), approved):
        after = assessment_of(recommended(design, AS_OF))
        assert after.order_items == before.order_items
        assert [row.status for row in after.rows] == [row.status for row in before.rows]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "step"),
    [
        ({}, "Server for a domain controller and the witness"),
        ({"apps": 3, "main": {"local_controller": "listed"}}, "NAS for the witness"),
        (
            {"main": S2D, "second": {}, "app": DISASTER | {"guest_system": "linux"}},
            "Added domain controller",
        ),
        ({"main": {"witness.two_places": "yes"}, "app": DISASTER}, "NAS for the witness"),
        (
            {
                "main": {"witness.two_places": "yes", "wishes.witness": "file-share"},
                "app": DISASTER,
            },
            "Server for the witness",
        ),
    ],
)
def test_each_device_is_drawn_and_has_a_step_in_the_build_plan(answers, step):
    advice = firm(**answers)
    assert any(step.encode() in file for file in build_plan_files(advice, "en").values())
    cards = cached_diagram_of_advice(advice, "ja").topology.cards.values()
    parts = (part for card in cards for note in card.notes for part in note.parts)
    assert {(part.kind, part.of, part.state) for part in parts} >= set(devices(advice)) != set()
