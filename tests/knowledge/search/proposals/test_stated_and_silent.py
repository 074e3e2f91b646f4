"""A default written out changes nothing, and a stated answer implies what it presupposes."""

import json
import random
from dataclasses import replace

import pytest

from facts.answers import gates
from facts.design_file import parse
from facts.question_bank import by_id, questions
from hyperv_ha_advisor import assess
from knowledge.estate.planning.set_aside import ignored_answers_of_design
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.resolved_answers import resolved_answers_of
from tests.support.designs.sized_designs import AS_OF, merged

APP = {"product": "other", "memory": 16, "processors": 2, "disk_gb": 100}
SQL = {**APP, "product": "sql-server", "sql_edition": "enterprise"}
LISTED = {"product": "other", "machines": "name,processors,memory_gb,disk_gb\na,2,8,90\nb,2,8,90\n"}
ISCSI = {"host_count": 3, "shared_storage": {"iscsi": "yes"}}


def design(site, *workloads, recovery_site=False):
    sites = [{"name": "A", "host_release": 2025, **site}]
    sites += [{"name": "B", "host_release": 2025, "role": "dr"}] * recovery_site
    listed = [{"name": f"W{n}", "site": "A", **answers} for n, answers in enumerate(workloads)]
    loaded = parse(json.dumps({"schema": 1, "sites": sites, "workloads": listed}))
    assert loaded.design is not None, loaded.problems
    return loaded.design


def outcome(design):
    assessment = assess(design, AS_OF).assessment
    rows = {(row.key, row.status, row.required, row.achieved) for row in assessment.rows}
    return rows, assessment.order_items


def written_out(kind, entity, share, source):
    defaults = {
        question.id: question.default
        for question in questions(kind)
        if question.default not in (None, "") and not (question.is_open or question.default_for)
        if source.random() < share
    }
    return replace(entity, answers={**defaults, **entity.answers})


@pytest.mark.slow
@pytest.mark.parametrize(
    "silent",
    [
        design({}, APP, LISTED),
        design({}, {**APP, "survive": {"host": "no"}}),
        design(
            {"shared_storage": {"s2d": "yes"}},
            {**APP, "product": "ad-domain-controller"},
            {**SQL, "tolerated": {"outage": "1 min"}},
            recovery_site=True,
        ),
    ],
    ids=["small", "one-host", "two-sites"],
)
def test_writing_out_defaults_changes_no_proposal(silent):
    expected, source = outcome(silent), random.Random(0)
    for share in (1, 0.5):
        sites = tuple(written_out("site", site, share, source) for site in silent.sites)
        workloads = tuple(written_out("workload", it, share, source) for it in silent.workloads)
        assert outcome(replace(silent, sites=sites, workloads=workloads)) == expected


def test_a_stated_server_for_the_witness_replaces_the_device_and_nothing_else():
    rows, order = outcome(design({}, APP))
    same_rows, other_order = outcome(design({"witness": {"share": "outside"}}, APP))
    assert by_id("site")["witness.share"].is_open
    assert same_rows == rows
    (nas,) = (item for item in order if item.kind == "witness-nas")
    (port,) = (
        item for item in order if (item.kind, item.of, item.count) == ("switch-port", "1g", 1)
    )
    order = [item for item in order if item not in (nas, port)]
    changed = [(old.of, new.of) for old, new in zip(order, other_order, strict=True) if old != new]
    assert changed == [("usb-share", "file-share")]


@pytest.mark.slow
@pytest.mark.parametrize("question", gates())
def test_a_detail_implies_its_gate_and_its_default_does_not(question):
    asks, (gate, word) = by_id("site")[question], gates()[question]
    other = next(word for word in (*asks.words, 4) if word not in (asks.default, "not-stated"))
    base = design(ISCSI if "iscsi" not in gate else {"host_count": 3}, APP)

    def value_of_gate(answers):
        site = replace(base.sites[0], answers={**base.sites[0].answers, **answers})
        return (
            resolved_answers_of(advise(replace(base, sites=(site,)), AS_OF)).sites["A"][gate].value
        )

    default = by_id("site")[gate].default
    assert value_of_gate({question: other}) == word
    assert value_of_gate({question: asks.default}) == value_of_gate({}) != word
    assert value_of_gate({question: other, gate: default}) == value_of_gate({gate: default}) != word


@pytest.mark.parametrize(
    ("detail", "gate"),
    [
        ({"s2d": {"media": "hdd-and-cache"}}, {"shared_storage": {"s2d": "yes"}}),
        ({"smb3": {"user_shares": "yes"}}, {"shared_storage": {"smb3": "yes"}}),
        ({"places": {"replication": "array"}}, {"witness": {"two_places": "yes"}}),
        ({**ISCSI, "host_release": 2022, "upgrade_to": 2025}, {"standing": "yes"}),
    ],
)
def test_proposals_build_on_an_implied_gate(detail, gate):
    implied = outcome(design(detail, APP))
    assert implied == outcome(design(merged(detail, gate), APP))


@pytest.mark.parametrize(
    ("answers", "deployment"),
    [
        ({**SQL, "guest_storage": {"iscsi": "yes"}}, "fci"),
        ({**SQL, "guest_storage": {"iscsi": "no"}}, "standalone"),
        ({**SQL, "guest_storage": {"iscsi": "yes"}, "deployment": "ag"}, "ag"),
        ({**SQL, "readable_secondaries": 1}, "ag"),
        ({**SQL, "readable_secondaries": "not-stated"}, "standalone"),
        ({**APP, "product": "file-server", "guest_storage": {"vhd-set": "yes"}}, "clustered"),
        ({**APP, "product": "web-server", "farm": {"mode": "multicast"}}, "farm"),
        ({**APP, "product": "web-server", "farm": {"mode": "unicast"}}, "standalone"),
    ],
)
def test_a_detail_implies_the_deployment_that_it_belongs_to(answers, deployment):
    result = assess(design(ISCSI, answers), AS_OF)
    assert result.assessment.blueprint.workloads["W0"].deployment == deployment
    if deployment != "standalone" and "deployment" not in answers:
        assert not ignored_answers_of_design(result.advice.design)


@pytest.mark.parametrize(("back_to", "required"), [("up-to-15", True), ("latest", False)])
def test_recovery_points_ask_for_a_copy(back_to, required):
    app = {**APP, "second_copy": {"back_to": back_to}}
    rows = assess(design(ISCSI, app), AS_OF).assessment.rows
    assert any(row.event == "site-loss" for row in rows) == required
