"""Groups workloads that are described alike into profiles, each of which is judged once."""

from __future__ import annotations

from collections.abc import Hashable, Iterable
from functools import partial

from facts.design import Design
from knowledge.incremental_cache import IncrementalCache
from knowledge.reasoning.engine.stage_runner import Findings, findings_cache_key
from knowledge.reasoning.inference.subject_builder import (
    build_workload_wide_fact,
    workload_fact_cache_inputs,
)
from knowledge.reasoning.resolved_answers import Answers, other_site_for_second_copy
from knowledge.reasoning.subject_facts import WideFact


def initial_findings_per_workload_profile(
    design: Design, answers: Answers, cache: IncrementalCache
) -> list[Findings]:
    """Return one ``Findings`` for each profile of alike workloads, in the order of names.

    Workloads are alike if they have the same site, target and overrides, and every field has the
    same value and origin. An unchanged profile comes with its previous findings.
    """
    members: dict[Hashable, list[str]] = {}
    facts: dict[str, WideFact] = {}
    seen: dict[str, tuple[object, ...]] = {}

    def profile_key(name: str) -> Hashable:
        facts[name] = build_workload_wide_fact(name, design, answers)
        # a frozenset remembers its hash, a tuple of hundreds of values does not
        return frozenset(
            {(_profile_key_of_wide_fact(facts[name], answers), design.workload(name).overrides)}
        )

    for names in _workload_groups_with_same_answers(design, answers):
        given = seen[names[0]] = workload_fact_cache_inputs(names[0], design, answers)
        key = cache.reuse_or_compute(("described", names[0]), given, partial(profile_key, names[0]))
        members.setdefault(key, []).extend(names)
    result = []
    for first, *others in sorted(members.values()):
        everyone = (first, *sorted(others))
        given = (everyone, *seen[first])
        findings: Findings | None = cache.earlier_result(
            findings_cache_key("workload", first), given
        )
        if findings is None:
            fact = facts.get(first) or build_workload_wide_fact(first, design, answers)
            findings = Findings(fact, everyone, given)
        result.append(findings)
    return result


def _workload_groups_with_same_answers(design: Design, answers: Answers) -> Iterable[list[str]]:
    """Return the names of workloads that share answers, overrides and hosts, in name order."""
    names: dict[Hashable, list[str]] = {}
    for name in sorted(answers.workloads):
        key = (
            id(answers.workloads[name]),
            design.workload(name).overrides,
            answers.hosts.get(name),
            name in answers.copied_to_single_host,
            answers.unstated_disks.get(name),
            answers.particulars.get(name),
            _dependants_with_tighter_limits(answers, name),
        )
        names.setdefault(key, []).append(name)
    return names.values()


def _profile_key_of_wide_fact(fact: WideFact, answers: Answers) -> Hashable:
    resolved = answers.workloads[fact.name]
    origins = tuple([source.origin for source in fact.origins.values()])
    sites = resolved["site"].value, other_site_for_second_copy(answers, fact.name)
    return (
        *sites,
        _dependants_with_tighter_limits(answers, fact.name),
        *fact.values.values(),
        *origins,
    )


def _dependants_with_tighter_limits(answers: Answers, name: str) -> tuple[tuple[str, str], ...]:
    """Return each dependant whose limit the workload has to meet, with the limit's question."""
    limits = answers.dependants_limits.get(name, ())
    return tuple((dependant, answer.question.id) for dependant, answer in limits)
