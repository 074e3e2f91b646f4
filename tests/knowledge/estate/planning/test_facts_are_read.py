"""Seeded property: a fact that leaves a design plainly met was read, or is named as not used."""

from dataclasses import replace
from functools import cache
from random import Random

import pytest

from documents.report import in_one
from facts.answers import BLANKS, GIVEN
from facts.design_file import parse
from facts.question_bank import UNKNOWN, all_questions
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.estate.planning.build import blueprint_of
from knowledge.estate.planning.set_aside import ignored_answers_of_advice
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.question_effects import effects_of_question
from knowledge.search.changes import Point, answer_at, design_with_changes
from knowledge.search.proposals.variants import recommended
from tests.support.inputs.allowed_values import allowed

AS_OF = "2026-12-31"
HOSTS = "host_release: 2022, host_cores: 24, host_installed_memory: 256"
RUNNING = "standing: yes, wishes: {network_pattern: converged, witness: file-share}"
ARRAY = "shared_storage: {fc-san: yes}, volume_gb: 9000, adapters_speed: from-10"
POOL = "shared_storage: {s2d: yes}, s2d: {drives: 4, drive_gb: 3840}"
REPLICATED = "wishes: {second_copy: hyper-v-replica}, disaster: {outage: 4 h, loss: 1 h}"
SMALL = "processors: 1, memory: 2, disk_gb: 40"
BASES = (
    (f"{RUNNING}, {ARRAY}", f"product: other, {REPLICATED}"),
    (f"{RUNNING}, {POOL}", "product: sql-server, survive: {site: no}"),
    (POOL, f"product: file-server, {REPLICATED}, restore: {{loss: 1 d, outage: 1 d}}"),
    (ARRAY, "product: sql-server, deployment: ag, survive: {site: no}"),
)
NAMING = {"as_of": "2027-01-15", "depends_on": "Base", "tier": "Gold"}
"""Values for the texts that have to name something; any other text is free."""
SUBJECTS = {"design": (), "site": ("Main",), "link": ("DR", "Main"), "workload": ("App",)}


@cache
def sound_advice(site, workload):
    text = f"""
schema: 1
sites:
- {{name: Main, {HOSTS}, host_count: 3, {site}}}
- {{name: DR, role: dr, {HOSTS}, host_count: 1, local_controller: outside}}
links: [{{between: [Main, DR], replica_mbps: 200}}]
tiers: [{{name: Gold}}]
workloads:
- {{name: App, site: Main, processors: 4, memory: 32, disk_gb: 500, {workload}}}
- {{name: Base, site: Main, product: other, survive: {{site: no}}, {SMALL}}}
"""
    return recommended(parse(text).design, AS_OF)


def other_values(advice, point):
    question = point.question_definition
    idle = (answer_at(advice, point).value, UNKNOWN, *BLANKS)
    values = allowed(question) or [NAMING.get(question.id, f"Quillon {point.question}")]
    others = [value for value in values if value not in idle]
    return [value for value in others if value != question.default] or others


def changed_facts(advice, source):
    """Yield another value for each fact of the question bank, whether or not it is asked."""
    for question in all_questions():
        # the hosts of an inventory count only where they are reused, which none of BASES does
        if question.is_fact and question.id != "old_hosts.listed":
            point = Point(question.entity, SUBJECTS[question.entity], question.id)
            yield point, source.choice(other_values(advice, point))


def changed(advice, point, value):
    return advise(design_with_changes(advice.design, [(point, value)]), AS_OF, advice)


def is_plainly_met(advice):
    return briefing_of(advice).overall_status is DisplayStatus.MET


def is_read(before, after, point):
    """Whether the fact reaches a rule, or the blueprint that the checks judge."""
    if answer_at(after, point).status == GIVEN and effects_of_question(point.question_definition):
        return True
    old, new = (replace(blueprint_of(advice), entities={}) for advice in (before, after))
    return old != new


def is_named_as_unused(advice, point):
    return any(
        own.question is point.question_definition for own in ignored_answers_of_advice(advice)
    )


def confirms_what_is_built(before, point, value):
    """Whether an answer to an optional question only says what was presumed without it.

    Then every other answer is read. Nor need a part be named as unused if nobody has it.
    """
    question = point.question_definition
    if question.kind != "word" or not question.may_be_left_out:
        return False
    others = [changed(before, point, own) for own in other_values(before, point) if own != value]
    return bool(others) and all(
        is_read(before, other, point) or (value == "no" and is_named_as_unused(other, point))
        for other in others
    )


def is_told(text, point, value):
    """Whether the rationale tells a fact that only describes: a name, the date or the old hosts."""
    if point.question == "old_hosts.cores":
        return f"{value:,} in the old hosts" in text
    if point.question == "as_of":
        return "15 January 2027" in text
    is_name = point.question_definition.kind == "text" and point.question != "depends_on"
    return is_name and value in text


@pytest.mark.release
@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(seed, marks=pytest.mark.release) for seed in range(1, 8))]
)
def test_no_fact_is_passed_over(seed):
    before = sound_advice(*BASES[seed % len(BASES)])
    assert is_plainly_met(before)
    unread = []
    for point, value in changed_facts(before, Random(seed)):
        after = changed(before, point, value)
        is_heard = (
            is_read(before, after, point)
            or is_named_as_unused(after, point)
            or confirms_what_is_built(before, point, value)
        )
        if not is_heard and is_plainly_met(after):
            unread.append((point, value))
    text = in_one(advise(design_with_changes(before.design, unread), AS_OF, before), "en")
    assert not [(own.question, value) for own, value in unread if not is_told(text, own, value)]


@pytest.mark.parametrize("base", BASES)
@pytest.mark.parametrize("part", ["guest_storage", "witness_device", "backup"])
def test_an_owned_part_is_named_as_unused_only_if_owning_it_changes_nothing(base, part):
    before, point = sound_advice(*base), Point("site", ("Main",), f"existing.{part}")
    owned, new = (changed(before, point, value) for value in ("yes", "no"))
    first, second = (replace(blueprint_of(advice), entities={}) for advice in (new, owned))
    assert is_named_as_unused(owned, point) == (first == second)
