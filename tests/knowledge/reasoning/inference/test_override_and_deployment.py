"""An override and a deployment never give a mixture: one of the two is built, and it is told."""

from __future__ import annotations

from dataclasses import replace

import pytest

from facts.design import Design, Entity
from facts.products import products_by_id
from facts.sections.overrides import Override
from knowledge.decisions import DECISIONS
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Role
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.search.methods.by_exception import design_overridden_to_option
from knowledge.search.proposals.taking import adopted
from knowledge.search.proposals.variants import recommended
from tests.support.long_proofs import thinned

AS_OF = "2026-12-25"
REFUSED = "override-against-deployment"
HOSTS = {"host_release": "2025", "host_count": 3, "shared_storage.iscsi": "yes"}
SIZE = {"site": "A", "memory": 8, "processors": 4, "disk_gb": 100}
SITES = (Entity("A", HOSTS), Entity("B", {"role": "dr", **HOSTS}))
DIRECTORY = Entity("DC", {**SIZE, "product": "ad-domain-controller", "deployment": "multi-master"})


def system(product, deployment=None, *override, name="DB", **answers):
    stated = {"deployment": deployment} if deployment else {}
    overrides = (Override(*override, "Agreed", "K. Abe"),) if override else ()
    return Entity(name, {**SIZE, "product": product, **stated, **answers}, overrides=overrides)


def design_of(*systems):
    return Design(answers={}, sites=SITES, links=(), workloads=(DIRECTORY, *systems))


def built(advice, name="DB"):
    workload = blueprint_of(advice).workloads[name]
    copy = workload.copy and workload.copy.kind
    return workload.deployment, workload.guest_layer, len(workload.machines), copy


def refused(advice):
    return {finding.name for finding in advice.findings if finding.id == REFUSED}


@pytest.mark.parametrize(
    ("deployment", "override", "expected"),
    [
        ("ag", ("guest_layer", "nothing"), ("ag", "application", 2, None)),
        ("ag", ("pair", "guest-cluster+nothing"), ("ag", "application", 2, None)),
        ("standalone", ("guest_layer", "application"), ("standalone", "nothing", 1, None)),
        ("standalone", ("second_copy", "application"), ("standalone", "nothing", 1, None)),
    ],
)
def test_the_deployment_is_built_and_the_design_is_not_met(deployment, override, expected):
    advice = advise(design_of(system("sql-server", deployment, *override)), AS_OF)
    assert built(advice) == expected
    assert refused(advice) == {"DB"}
    assert assessment_of(advice).status == "not-met"


@pytest.mark.slow
def test_an_open_deployment_follows_the_override():
    answers = {"survive.site": "yes", "second_copy.site": "B"}
    database = system("sql-server", None, "second_copy", "application", **answers)
    advice = recommended(design_of(database), AS_OF)
    assert built(advice) == ("ag", "application", 2, "application")
    assert not refused(advice)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("database", "option", "expected"),
    [
        (system("sql-server", "ag", instances=2), "nothing", ("standalone", "nothing", 1)),
        (system("sql-server", **{"tolerated.outage": 60}), "nothing", ("standalone", "nothing", 1)),
        (system("sql-server", "ag"), "guest-cluster", ("fci", "guest-cluster", 2)),
        (system("sql-server", "standalone", instances=1), "application", ("ag", "application", 2)),
    ],
)
def test_an_offered_override_takes_a_stated_or_adopted_deployment_back(database, option, expected):
    design = replace(adopted(recommended(design_of(database), AS_OF).design), proposed={})
    advice = recommended(design, AS_OF)
    assert built(advice)[1] != option
    offered = design_overridden_to_option(
        design, advice, advice.decision("guest_layer", "DB"), option
    )
    after = recommended(offered, AS_OF)
    assert (
        *built(after)[:2],
        len(blueprint_of(after).workloads["DB"].machines_in_roles(Role.MEMBER)),
    ) == expected
    assert [finding.id for finding in after.findings if finding.override] == ["overridden"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "product", thinned([key for key in products_by_id() if products_by_id()[key].deployments], 4)
)
def test_no_deployment_is_mixed_with_any_override(product):
    """What each deployment builds without an override is the measure."""
    deployments = products_by_id()[product].deployments
    copied = {"second_copy.site": "B", "survive.site": "yes"}
    plain = [system(product, word, name=word, **copied) for word in deployments]
    cases = {
        f"{word} {topic} {option}": (word, topic, option)
        for word in deployments
        for topic in ("guest_layer", "host_layer", "pair", "second_copy")
        for option in DECISIONS[topic].options
    }
    overridden = [system(product, *case, name=name, **copied) for name, case in cases.items()]
    advice = advise(design_of(*plain, *overridden), AS_OF)
    layers = {word: built(advice, word)[1] for word in deployments}
    barring = {finding.name for finding in advice.findings if finding.severity == "critical"}
    not_applied = refused(advice)
    for name, (word, topic, option) in cases.items():
        layer = built(advice, name)[1]
        if name in not_applied:
            assert built(advice, name) == built(advice, word), name
            assert advice.decision(topic, word).option(option).verdict == "not-applicable", name
            continue
        assert advice.decision(topic, name).chosen == option, name
        if {layer, layers[word]} <= {"guest-nlb", "load-balancer"} or layer == layers[word]:
            continue
        # only a deployment without partners takes a layer, and only one that no deployment has
        assert layers[word] == "nothing" or layer == "application" not in layers.values(), name
        assert layer not in layers.values(), name
        assert name in barring, name
