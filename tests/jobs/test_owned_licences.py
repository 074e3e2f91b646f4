"""Licences at an existing site follow from what it runs today, and signed ones stay as signed."""

import json
import random
from dataclasses import replace

import pytest

from facts.design_file import parse, write
from facts.sections.own_words import topic_of_id
from hyperv_ha_advisor import assess, load, report
from knowledge.customer_decisions.approval.approving import approved
from knowledge.estate.assessment.answered_conditions import asked_conditions
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.licence_conditions import ANSWER_IF_DENIED
from knowledge.search.changes import Point, design_with_changes
from knowledge.search.comparison.signing import changes_since_signing
from tests.support.designs.written_designs import after_choice
from tests.support.finished_designs import finished
from tests.support.jobs.choosing import taken
from tests.support.paths import ROOT

DATE = "2027-01-08"
STANDARD, DATACENTER = "windows-licence/standard", "windows-licence/datacenter"
SQL_STANDARD, ENTERPRISE = "sql-licence/standard/sa", "sql-licence/enterprise/sa"
SITE = {"name": "Main", "standing": "yes", "host_release": 2022, "host_count": 2, "host_cores": 16}
SITE |= {"host_installed_memory": 512, "volume_gb": 9000, "wishes": {"witness": "disk"}}
ON_ISCSI = {"shared_storage": {"iscsi": "yes"}}
TO_GROUP = {"deployment": "standalone", "planned": {"deployment": "ag", "instances": 2}}
GROUP = {"deployment": "ag", "instances": 2}


def system(name, product, **answers):
    sizes = {"processors": 4, "memory": 16, "disk_gb": 100}
    return {"name": name, "site": "Main", "product": product, **sizes, **answers}


def database(**answers):
    return system("DB", "sql-server", product_release=2019, **answers)


def apps(count, **answers):
    return system("App", "other", instances=count, **answers)


def content(*workloads, site=ON_ISCSI, **answers):
    return {"schema": 1, "as_of": DATE, "sites": [SITE | site], "workloads": workloads, **answers}


def design_of(*workloads, **options):
    return parse(json.dumps(content(*workloads, **options))).design


def licences(assessment):
    found = {}
    for item in assessment.order_items:
        if item.kind.endswith("-licence"):
            found[item.price_code] = found.get(item.price_code, 0) + item.count
    return found


def order_and_questions(*workloads, **options):
    advice = finished(content(*workloads, **options), DATE)
    assessment = assessment_of(advice)
    asked = asked_conditions(advice, assessment.rows, assessment.unchecked)
    condition_kinds = {question.condition.kind for question in asked}
    return licences(assessment), condition_kinds & ANSWER_IF_DENIED.keys()


@pytest.mark.parametrize(
    ("workloads", "site", "ordered", "asked"),
    [
        # A third VM needs a second set of Standard on both hosts.
        ([apps(2, planned={"instances": 3})], {}, {STANDARD: 2 * 16}, {"windows-standard"}),
        ([apps(2, planned={"instances": 3})], {"host_edition": "standard"}, {STANDARD: 32}, set()),
        ([apps(2, planned={"instances": 3})], {"host_edition": "datacenter"}, {}, set()),
        # One set covers the second VM, so the edition does not matter.
        ([apps(1, planned={"instances": 2})], {}, {}, set()),
        ([apps(20, planned={"instances": 21})], {}, {}, {"windows-datacenter"}),
        # One more set costs less than Datacenter, although seven sets would cost more.
        ([apps(10, planned={"instances": 13})], {}, {STANDARD: 2 * 32}, {"windows-standard"}),
        ([apps(3)], {}, {}, set()),
        ([apps(3)], {"planned": {"host_edition": "datacenter"}}, {DATACENTER: 32}, set()),
        ([apps(3)], {"planned": {"host_release": 2025}}, {STANDARD: 64}, {"no-windows-assurance"}),
    ],
)
def test_windows_licences_follow_from_the_edition_that_suits_today(workloads, site, ordered, asked):
    assert order_and_questions(*workloads, site=ON_ISCSI | site) == (ordered, asked)


@pytest.mark.slow
def test_a_controller_that_replaces_one_that_is_off_takes_no_further_licence():
    design = load(ROOT / "tests/support/designs/existing/controller-off.yaml")
    result = assess(after_choice(design, "missed", "cure"))

    assert "new-machine" in {item.kind for item in result.assessment.order_items}
    assert licences(result.assessment) == {}


def test_only_a_pool_that_runs_today_shows_that_the_hosts_have_datacenter():
    pool = {"shared_storage": {"s2d": "yes"}, "wishes": {"witness": "cloud"}}
    planned = {"planned": {"shared_storage": {"s2d": "yes"}}, "wishes": {"witness": "cloud"}}

    assert order_and_questions(apps(2, planned={"instances": 3}), site=pool) == ({}, set())
    assert order_and_questions(apps(2), site=planned) == ({DATACENTER: 32}, {"windows-standard"})


@pytest.mark.parametrize(
    ("answers", "ordered", "asked"),
    [
        # The readable secondary needs Enterprise on both VMs, and today's VM has Standard.
        (TO_GROUP | {"readable_secondaries": 1}, {ENTERPRISE: 16}, {"sql-standard"}),
        (
            TO_GROUP | {"readable_secondaries": 1, "sql_edition": "enterprise"},
            {ENTERPRISE: 8},
            set(),
        ),
        (TO_GROUP, {}, set()),
        (GROUP | {"readable_secondaries": 1}, {}, set()),
        (GROUP | {"planned": {"instances": 3}}, {ENTERPRISE: 16}, {"sql-standard"}),
        ({"planned": {"processors": 12}}, {SQL_STANDARD: 4}, {"sql-standard"}),
        ({"planned": {"memory": 200}}, {ENTERPRISE: 8}, {"sql-standard"}),
        ({"memory": 200, "planned": {"memory": 64}}, {}, set()),
        ({"memory": 200, "planned": {"processors": 12}}, {ENTERPRISE: 4}, {"sql-enterprise"}),
        (
            {"sql_edition": "express", "planned": {"sql_edition": "standard"}},
            {SQL_STANDARD: 8},
            set(),
        ),
    ],
)
def test_sql_licences_follow_from_the_deployment_and_size_of_today(answers, ordered, asked):
    site = ON_ISCSI | {"host_edition": "datacenter"}
    server = database(**{"processors": 8} | answers)

    found = order_and_questions(server, site=site, software_assurance={"sql": "yes"})
    assert found == (ordered, asked)


def test_software_assurance_is_asked_only_if_it_changes_the_order():
    assert order_and_questions(database(**GROUP)) == ({}, set())
    assert order_and_questions(database(**TO_GROUP)) == ({}, {"sql-assurance"})


@pytest.mark.parametrize("seed", range(8))
def test_an_edition_is_asked_exactly_if_stating_it_could_change_the_order(seed):
    rng = random.Random(seed)
    today, hosts = rng.randint(1, 24), rng.choice((2, 3))
    workload = apps(today, planned={"instances": today + rng.choice((1, 1, 2))})
    site = ON_ISCSI | {"host_count": hosts}
    ordered, asked = order_and_questions(workload, site=site)
    stated = {
        f"windows-{edition}": order_and_questions(workload, site=site | {"host_edition": edition})[
            0
        ]
        for edition in ("standard", "datacenter")
    }

    assert bool(asked) == (stated["windows-standard"] != stated["windows-datacenter"])
    assert all(stated[presumed] == ordered for presumed in asked)


@pytest.mark.slow
def test_confirming_keeps_the_order_and_denying_corrects_it():
    added = design_of(apps(1), database(**TO_GROUP))
    readable = design_of(database(**TO_GROUP, processors=8, readable_secondaries=1))
    for design, topic, if_denied in (
        (added, "unstated-windows-standard", {}),
        (added, "unstated-sql-assurance", {STANDARD: 32, "sql-licence/standard": 8}),
        (readable, "unstated-sql-standard", {ENTERPRISE: 8}),
    ):
        result = assess(design)
        confirmed, denied = (assess(taken(design, topic, each)) for each in ("confirm", "deny"))

        assert licences(confirmed.assessment) == licences(result.assessment)
        assert licences(denied.assessment) == if_denied
        assert confirmed.status == denied.status == result.status
        for later in (confirmed, denied):
            rows = later.to_dict()["customer_decisions"]
            assert [bool(row["choice"]) for row in rows if topic_of_id(row["id"]) == topic] == [
                True
            ]
            assert report(later, "ja")


def conditions(result):
    return [condition["kind"] for condition in result.to_dict()["conditions"]]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stem", "signed", "needed", "missing"),
    [
        ("added-vm", {}, {STANDARD: 32}, "32 core licences of Windows Server Standard"),
        ("sql-edition", {ENTERPRISE: 8}, {ENTERPRISE: 16}, "8 core licences of SQL Server"),
        ("outside-controller.agreed", {}, {STANDARD: 16}, "1 small server"),
    ],
)
def test_a_signed_order_stays_and_its_shortfall_is_an_open_row(stem, signed, needed, missing):
    design = load(ROOT / f"tests/released/1.12/{stem}.signed.yaml")
    result, completed = assess(design), assess(taken(design, "unstated-shortfall", "add"))
    text = report(result, "en")

    assert licences(result.assessment) == signed
    assert "shortfall" in conditions(result)
    assert "reassessed since its approval" in text
    assert f"The signed order for Main lacks {missing}" in text
    assert licences(completed.assessment) == needed
    assert "shortfall" not in conditions(completed)


def signed_with(design, **counts):
    """Return a design whose signature has other quantities, as an earlier count might have had."""
    version = approved(assess(design).advice, "1.0", DATE)
    entries = dict(version.signed[-1].ordered)
    entries.pop(f"{STANDARD}/ Main")
    entries |= {f"windows-licence/{edition}/ Main": str(n) for edition, n in counts.items()}
    signature = replace(version.signed[-1], ordered=tuple(entries.items()))
    return parse(write(replace(version, signed=(signature,)))).design


@pytest.mark.slow
def test_signed_licences_stay_until_an_edit_changes_how_many_are_needed():
    design = design_of(apps(2, planned={"instances": 3}))
    short, ample = signed_with(design, standard=16), signed_with(design, datacenter=32)
    larger, more = (
        design_with_changes(short, [(Point("workload", ("App",), question), value)])
        for question, value in (("memory", 24), ("instances", 5))
    )

    assert licences(assess(ample).assessment) == {DATACENTER: 32}
    assert "shortfall" not in conditions(assess(ample))
    assert licences(assess(larger).assessment) == {STANDARD: 16}
    assert "shortfall" in conditions(assess(larger))
    assert licences(assess(more).assessment) == {STANDARD: 64}
    assert "shortfall" not in conditions(assess(more))


@pytest.mark.slow
def test_signing_again_keeps_the_shortfall_open_but_is_no_reassessment():
    short = signed_with(design_of(apps(2, planned={"instances": 3})), standard=16)
    again = assess(parse(write(approved(assess(short).advice, "1.1", DATE))).design)

    assert changes_since_signing(assess(short).advice, DATE).reordered
    assert not changes_since_signing(again.advice, DATE)
    assert licences(again.assessment) == {STANDARD: 16}
    assert "shortfall" in conditions(again)
