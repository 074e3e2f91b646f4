"""The stated answers that a design has to meet."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from facts.answers import BLANKS, GIVEN, Answer
from facts.design import WHOLE_DESIGN
from facts.question_bank import UNKNOWN, Question, Value, by_id
from knowledge.advice import Advice
from knowledge.estate.blueprint.model import AnswerKey, Blueprint
from knowledge.estate.blueprint.statements import Statement
from knowledge.reasoning.resolved_answers import resolved_answers_of

_LOCAL_FAILURES = ("survive.host", "survive.guest-system", "survive.service")
_TOLERATED = ("tolerated.loss", "tolerated.outage")


def _answer_states_requirement(question: Question, value: Value) -> bool:
    """Return whether an answer asks the design for something."""
    if not question.is_requirement or value in ("no", UNKNOWN, *BLANKS):
        return False
    if question.kind == "count":
        return value != 0
    return value == "yes" or value != question.default


def _is_requirement_waived(question: Question, answers: Mapping[str, Answer]) -> bool:
    """Return whether a requirement is about an event that need not be survived."""
    if question.id in _TOLERATED:
        return all(answers[event].value == "no" for event in _LOCAL_FAILURES)
    events = (answers[other] for other in question.asked_by)
    return any(
        event.question.is_requirement and event.value == "no" and _is_given_or_preset(event)
        for event in events
    )


def _is_given_or_preset(answer: Answer) -> bool:
    return answer.status == GIVEN or answer.preset


def stated_requirements(blueprint: Blueprint, advice: Advice) -> Iterator[Statement]:
    """Yield what is required of the design, of each site with VMs, and of each workload."""
    design, answers = advice.design, resolved_answers_of(advice)
    # A proposed requirement is checked too, so that taking the proposal changes no row.
    general = {**design.answers, **design.proposed.get(WHOLE_DESIGN, {})}
    yield from _requirements_of_entity("design", "", general, answers.design)
    for site in blueprint.sites:
        if blueprint.machines_at(site):
            yield from _requirements_of_entity(
                "site", site, design.site(site).answers, answers.sites[site]
            )
    for name in sorted(blueprint.workloads):
        stated = design.workload(name).stated
        if waived := answers.particulars_of(name).waived_rpos:
            stated = {key: value for key, value in stated.items() if key not in waived}
        yield from _requirements_of_entity("workload", name, stated, answers.workloads[name])


def _requirements_of_entity(
    entity: str, name: str, stated: Mapping[str, Value], answers: Mapping[str, Answer]
) -> Iterator[Statement]:
    questions = by_id(entity)
    for key in sorted(stated):
        if _answer_states_requirement(questions[key], stated[key]) and not _is_requirement_waived(
            questions[key], answers
        ):
            yield Statement(AnswerKey(entity, name, key), stated[key])
