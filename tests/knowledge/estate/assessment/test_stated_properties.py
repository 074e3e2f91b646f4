"""Seeded properties: a trivial workload disturbs nothing, and no stated answer goes unheard."""

from dataclasses import replace

import pytest

from documents.report import appendices, report
from documents.writing.markdown import escape
from facts.answers import GIVEN
from facts.design import Entity
from knowledge.decisions import DECISIONS
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.risks import risks_of
from knowledge.estate.blueprint.model import Event
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import (
    Point,
    answer_owners,
    design_with_changes,
    resolved_answers_of_owner,
)
from knowledge.search.methods.designs import chosen_method
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import first_existing_phrase
from knowledge.text.explanation import answer_text
from tests.support.designs.stated_designs import AS_OF
from tests.support.outputs.rationale import tables
from tests.support.random_designs import random_design
from tests.support.random_estates import TOPOLOGIES, random_estate

DESCRIPTIVE = ("site", "product", "role", "tier", "guest_system", "instances", "product_release")
SHOWN_AS = {
    "adapters": "has {}",
    "disk_gb": " / {:,} |",
    "memory": " / {:,} / ",
    "old_hosts.cores": "{:,} in the old hosts",
    "processors": "| {:,} / ",
    "vsphere.leaving": "The move from vSphere",
    "witness.two_places": "across two locations",
}
TOPICS = {decision.wish: topic for topic, decision in DECISIONS.items()}


def with_trivial_workload(design):
    """A small server beside the first workload, which has to survive nothing."""
    home = design.workloads[0].answers["site"]
    needs = {"survive.host": "no", "survive.site": "no", "memory": 1, "processors": 1, "disk_gb": 1}
    trivial = Entity("Trivial", {"site": home, "product": "other", **needs})
    return replace(design, workloads=(*design.workloads, trivial))


def methods(advice):
    return {
        (name, event): chosen_method(workload, event)
        for name, workload in assessment_of(advice).blueprint.workloads.items()
        for event in (Event.HOST, Event.SITE)
        if name != "Trivial"
    }


def check_undisturbed(before, after):
    assert methods(after) == methods(before)
    risks, later = (
        [(risk.severity, risk.findings[0].id) for risk in risks_of(advice)]
        for advice in (before, after)
    )
    assert [risk for risk in later if risk in risks] == risks


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_a_trivial_workload_hides_no_risk_and_changes_no_method(seed):
    design = random_design(seed, workloads=2)
    before = advise(design, AS_OF)
    check_undisturbed(before, advise(with_trivial_workload(design), AS_OF, before))


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "topology"), [*enumerate(TOPOLOGIES)])
def test_nor_does_it_where_the_architecture_is_proposed(seed, topology):
    design = random_estate(seed, 6, topology)
    before = recommended(design, AS_OF)
    check_undisturbed(before, recommended(with_trivial_workload(design), AS_OF, before))


def result(advice):
    assessment = assessment_of(advice)
    choices = [(decision.id, decision.outcome) for decision in advice.decisions if decision.shown]
    blueprint = assessment.blueprint
    refused = blueprint.unfollowed, blueprint.obstacles
    return assessment.rows, assessment.order_items, assessment.unchecked, choices, refused


def written(design, entity, names):
    """The answers in the file, without those that they imply."""
    return getattr(design, entity)(*names).answers


def is_named(advice, text, point, value):
    """Whether the report lists the answer, or shows what it asks for as built or required."""
    assessment = assessment_of(advice)
    label = first_existing_phrase([f"rationale.question.{point.question}"], "en")
    label = label or escape(point.question_definition.label["en"])
    blueprint = assessment.blueprint
    if (
        f"{label} | {escape(answer_text(point.question_definition, value, 'en'))}".lower()
        in text.lower()
    ):
        return True
    if point.question.startswith("networks."):  # a table of their own has a row for each network
        own = (line for line in text.splitlines() if line.startswith(f"{point.label} | "))
        return any(answer_text(point.question_definition, value, "en") in line for line in own)
    if topic := TOPICS.get(point.question):
        decision = advice.decision(topic, point.label)
        return decision.chosen == value or not decision.in_force
    if point.question.startswith("shared_storage."):
        built = {cluster.storage.kind for cluster in blueprint.clusters_at(point.label)}
        return point.question.removeprefix("shared_storage.") in built
    if point.question == "second_copy.site":
        copy = blueprint.workloads[point.label].copy
        return copy and blueprint.clusters[copy.target].site == value
    if point.question in SHOWN_AS:
        return SHOWN_AS[point.question].format(value) in text
    return any((row.workload, row.required) == (point.label, value) for row in assessment.rows)


@pytest.mark.release
@pytest.mark.parametrize("seed", [1, 10])
def test_every_stated_answer_changes_the_result_or_is_in_the_document(seed):
    advice = advise(random_design(seed, workloads=2), AS_OF)
    listed = (row for table in tables(appendices(advice, "en")["answers"]) for row in table)
    text = "\n".join([report(advice, "en"), *(" | ".join(map(escape, row)) for row in listed)])
    unheard = []
    for entity, names in answer_owners(advice.design):
        for key, answer in resolved_answers_of_owner(advice, entity, names).items():
            point, question = Point(entity, names, key), answer.question
            exempt = key in DESCRIPTIVE or question.kind in ("text", "date")
            is_implied = entity != "design" and key not in written(advice.design, entity, names)
            if is_implied or answer.status != GIVEN or answer.value == question.default or exempt:
                continue
            if not is_named(advice, text, point, answer.value):
                without = advise(design_with_changes(advice.design, [(point, None)]), AS_OF, advice)
                unheard += [point] if result(without) == result(advice) else []
    assert not unheard
