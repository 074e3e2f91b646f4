"""Seeded properties over the whole question bank: nothing stated is lost, silence earns nothing."""

import random
from dataclasses import replace

import pytest

from facts.answers import GIVEN, NOT_ASKED
from facts.design import Design, Entity, Link
from facts.question_bank import NO_LIMIT, all_questions, by_id
from knowledge.briefing.assumptions import assumptions_for
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.estate.assessment.checks.stated import answers_judged_by
from knowledge.estate.blueprint.model import AnswerKey
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.search.changes import Point, design_with_changes
from tests.support.long_proofs import thinned
from tests.support.random_systems import AS_OF

SIZES = {"processors": 2, "memory": 8, "disk_gb": 100}
SYSTEMS = (
    {"product": "other"},
    {"product": "file-server"},
    {"product": "sql-server"},
    {"product": "sql-server", "deployment": "ag", "instances": 2},
    {"product": "exchange", "product_release": "2025", "deployment": "dag", "instances": 2},
    {"product": "web-server", "deployment": "farm", "wishes.guest_layer": "load-balancer"},
    {"product": "other", "instances": 3},
)
HOSTS = {"host_release": "2022", "host_cores": 32, "host_memory": 700, "volume_gb": 30000}
IN_OPERATION = {"standing": "yes", "wishes.network_pattern": "converged"}
REQUIREMENTS = [question for question in all_questions() if question.is_requirement]
SITE_FACTS = [
    question
    for question in by_id("site").values()
    if question.is_fact and question.kind in ("word", "count") and not question.required
    if question.states not in ("site", "workload")
]


def estate(seed, most):
    """Return a sound design of 1 to ``most`` systems; odd seeds are in operation."""
    source = random.Random(seed)
    owned = IN_OPERATION if seed % 2 else {}
    main = HOSTS | owned | {"host_count": 4, "shared_storage.iscsi": "yes"}
    main |= {"adapters_speed": "from-10", "wishes.witness": "disk"}
    main |= {"networks.iscsi-host.redundancy": "mpio"}
    recovery = HOSTS | owned | {"role": "dr", "host_count": 1}
    copied = {"survive.site": "yes", "second_copy.site": "B", "second_copy.changed_gb": 2}
    controllers = {"product": "ad-domain-controller", "deployment": "multi-master", "instances": 2}
    controllers |= {"second_copy.instances": 1}  # else the remote one is only a condition
    workloads = [Entity("Logon", {"site": "A", **SIZES, **controllers, **copied})]
    for number in range(source.randint(1, most)):
        system = SYSTEMS[seed // 2 % len(SYSTEMS)] if number == 0 else source.choice(SYSTEMS)
        answers = {"site": "A", **SIZES, **system, "tolerated.outage": 3600}
        if "deployment" not in system:
            answers |= copied | {"wishes.second_copy": "hyper-v-replica"}
        workloads.append(Entity(f"System {number}", answers))
    return Design(
        sites=(Entity("A", main), Entity("B", recovery)),
        links=(Link(("A", "B"), {"replica_mbps": 1000}),),
        workloads=tuple(workloads),
    )


def stating(advice, key, value):
    point = Point(key.entity, (key.name,) if key.name else (), key.question)
    return advise(design_with_changes(advice.design, [(point, value)]), AS_OF, advice)


def demands(question, source):
    if question.kind == "duration":
        return [source.choice((900, 86400))]
    if question.kind == "count":
        return [max(1, question.least)]
    return [
        word for word in question.words if word not in ("no", "not-stated", question.default)
    ] or ["yes"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "seed",
    thinned(
        [0, 7, *(pytest.param(seed, marks=pytest.mark.slow) for seed in (1, 4, 6, 8, 11, 12))], 4
    ),
)
def test_a_plain_verdict_has_a_met_row_for_each_stated_requirement(seed):
    sound, source = (
        advise(estate(seed, most=19 if seed % 4 == 0 and seed else 2), AS_OF),
        random.Random(seed),
    )
    assert briefing_of(sound).overall_status is DisplayStatus.MET
    plain = 0
    for question in REQUIREMENTS:
        name = {"design": "", "site": "A", "workload": "System 0"}[question.entity]
        key = AnswerKey(question.entity, name, question.id)
        for value in demands(question, source):
            briefing = briefing_of(stating(sound, key, value))
            if briefing.overall_status is DisplayStatus.MET:
                plain += 1
                rows, blueprint = briefing.assessment.rows, briefing.blueprint
                assert any(key in answers_judged_by(row, blueprint) for row in rows), (key, value)
    assert plain >= len(REQUIREMENTS) // 3  # hedging everything would pass the rest


def values_of(question):
    if question.kind == "count":
        return [max(1, question.least)]
    return [word for word in question.words if word not in (question.default, "not-stated")]


def is_held(advice, question, value):
    """Whether a fact is what the blueprint was built from, or is about a part that is absent."""
    briefing = briefing_of(advice)
    if question.id.startswith("networks.") and question.id.endswith(".redundancy"):
        ports = briefing.blueprint.clusters_at("A")[0].host.ports
        kind = question.id.split(".")[1]
        return all(port.redundancy == value for port in ports if kind in port.networks)
    answer = resolved_answers_of(advice).sites["A"][question.id]
    return (answer.status, answer.value) == (GIVEN, value) or not any(
        resolved_answers_of(advice).sites["A"][other].proposed for other in question.asked_by
    )


@pytest.mark.release
@pytest.mark.parametrize("is_pattern_stated", [True, False])
def test_each_fact_of_a_site_in_operation_is_held_and_its_absence_is_named(is_pattern_stated):
    sound = advise(estate(1, most=2), AS_OF)
    if not is_pattern_stated:
        sound = stating(sound, AnswerKey("site", "A", "wishes.network_pattern"), None)
    missed = 0
    for question in SITE_FACTS:
        key = AnswerKey("site", "A", question.id)
        for value in values_of(question):
            stated = stating(sound, key, value)
            status = briefing_of(stated).assessment.status
            assert not status.is_met or is_held(stated, question, value), (key, value)
            if status.is_not_met_or_at_risk:
                missed += 1
                assert is_named_once_removed(stating(stated, key, None), key), (key, value)
    assert missed >= 20


def is_named_once_removed(advice, key):
    """Whether a reader learns what a met verdict takes for granted in place of a fact."""
    briefing, question = briefing_of(advice), by_id("site")[key.question]
    if not briefing.assessment.status.is_met:
        return True
    if key in {fact.key for own in briefing.conditions for fact in own.presumed}:
        return True
    if question.id in {getattr(own.statement, "question", "") for own in assumptions_for(advice)}:
        return True
    if question.id.endswith(".redundancy"):
        ports = briefing.blueprint.clusters_at("A")[0].host.ports
        has_network = any(question.id.split(".")[1] in port.networks for port in ports)
        return not has_network or "wishes.network_pattern" in advice.design.site("A").answers
    # Silence claims nothing where the question then does not arise, or its default is "none".
    is_asked = resolved_answers_of(advice).sites["A"][question.id].status != NOT_ASKED
    return not is_asked or question.default in ("no", "none", "not-stated", NO_LIMIT)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
@pytest.mark.parametrize("provider", ["ad-domain-controller", "sql-server"])
def test_leaving_out_a_provider_that_misses_earns_a_condition(seed, provider):
    design = estate(seed, most=4)
    lost = {"site": "A", **SIZES, "product": provider, "survive.site": "no"}
    portal = {"site": "A", **SIZES, "product": "sharepoint", "survive.site": "yes"}
    portal |= {"second_copy.site": "B", "wishes.second_copy": "hyper-v-replica"}
    others = [own for own in design.workloads if own.answers["product"] != provider]
    silent = replace(design, workloads=(*others, Entity("Portal", portal)))
    stated = replace(silent, workloads=(*silent.workloads, Entity("Provider", lost)))
    assert briefing_of(advise(stated, AS_OF)).overall_status is DisplayStatus.NOT_MET
    conditions = briefing_of(advise(silent, AS_OF)).conditions
    assert any(own.unlisted_product == provider and "Portal" in own.workloads for own in conditions)
