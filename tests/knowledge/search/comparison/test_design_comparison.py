"""Two results side by side: what is said to be the same is the same, and nothing else is."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from operator import attrgetter

import pytest

from knowledge.advice import Advice, FindingOrTask
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.search.comparison.advices import Comparison, cause_of_change, compare_advices
from knowledge.search.comparison.next_release import (
    design_with_older_hosts_upgraded,
    migration_to_release,
)
from tests.support.example_advice import changed, designed
from tests.support.random_designs import random_design

AS_OF = "2026-11-22"
_GRAVITY = ("critical", "warning", "info", "")
Told = Mapping[tuple[str, ...], object]


def told(advice: Advice, kind: str) -> Told:
    """What the advice says, read off it without the comparison."""
    if kind == "answers":
        found = resolved_answers_of(advice)
        entities = [("design", "", found.design)]
        entities += [("site", name, some) for name, some in found.sites.items()]
        entities += [("workload", name, some) for name, some in found.workloads.items()]
        return {
            (subject, name, key): one.value
            for subject, name, some in entities
            for key, one in some.items()
            if key != "as_of"
        }
    if kind == "choices":
        return {
            (one.subject, one.name, one.topic): (
                (one.chosen, one.provisional, one.fallback),
                [option.verdict for option in one.options if option.id in one.racing[:1]],
            )
            for one in advice.decisions
            if one.shown and one.in_force and one.topic not in ("guest_layer", "host_layer")
        }
    notes: dict[tuple[str, ...], list[FindingOrTask]] = {}
    for one in getattr(advice, kind):
        notes.setdefault((one.subject, one.name, one.id), []).append(one)
    return {
        key: min((_GRAVITY.index(one.severity), one.status == "open") for one in some)
        for key, some in notes.items()
    }


_ABOUT = {"answers": "question.id", "choices": "topic", "findings": "id", "tasks": "id"}


def differing(found: Comparison, kind: str) -> set[tuple[str, ...]]:
    """What a comparison lists, by whom it concerns and what it is about."""
    listed = getattr(found, kind) + (found.assumed if kind == "answers" else ())
    about = attrgetter(_ABOUT[kind])
    return {
        (one.subject, one.name, about(one.was if one.now is None else one.now))
        for one in listed
        if one.subject != "link"
    }


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(10))
def test_what_is_said_to_be_unchanged_is_the_same_in_both_and_the_other_way_round(
    seed: int,
) -> None:
    """Half of the pairs are strangers, half have an answer or two between them."""
    one = random_design(seed)
    other = random_design(seed + 100)
    if seed % 2:
        site = one.sites[0]
        other = replace(
            one, sites=(replace(site, answers={**site.answers, "host_count": 1}), *one.sites[1:])
        )
    before, after = advise(one, AS_OF), advise(other, AS_OF)
    found = compare_advices(before, after)
    passing = {*found.added, *found.removed}
    for kind in ("answers", "choices", "findings", "tasks"):
        was, now = (
            {key: value for key, value in told(end, kind).items() if key[:2] not in passing}
            for end in (before, after)
        )
        apart = {key for key in {*was, *now} if was.get(key, passing) != now.get(key, passing)}
        assert differing(found, kind) == apart, kind
        if kind != "answers":  # those on connections are counted too
            assert found.unchanged[kind] == len({*was, *now} - apart)


def test_a_design_is_like_itself() -> None:
    advice = advise(designed("reference-design-2022"), AS_OF)
    found = compare_advices(advice, advice)
    assert not found
    assert found.unchanged["choices"] > 50


def test_another_storage_is_told_with_its_reason_and_what_to_buy() -> None:
    design = designed("reference-design-2022")
    storage = {"shared_storage.fc-san": "no", "shared_storage.iscsi": "yes"}
    other = changed(design, site="Okayama", answers=storage)
    found = compare_advices(advise(design, AS_OF), advise(other, AS_OF))
    turned = {one.now.topic: one for one in found.choices if one.was and one.now}
    choice = turned["host_storage"]
    assert choice.was is not None
    assert choice.now is not None
    assert (choice.was.chosen, choice.now.chosen) == ("fc-san", "iscsi")
    why = cause_of_change(choice, found)
    assert why is not None
    assert (why.option, why.how, why.held) == ("fc-san", "against", True)
    bought = {change.was.kind: change for change in found.purchases if change.was}
    assert bought["hba-port"].now is None
    assert bought["storage-system"].now.of == "iscsi"
    assert bought["host-port"].was.count != bought["host-port"].now.count


def test_hosts_of_every_site_become_the_next_release_at_once() -> None:
    """From 2019 on, 2025 is two steps away; the DR site, still to be built, needs no way."""
    design = designed("reference-design-2022")
    for site, standing in (("Yokohama", "yes"), ("Okayama", "no")):
        design = changed(design, site=site, answers={"host_release": "2019", "standing": standing})
    after = design_with_older_hosts_upgraded(design, "2025")
    assert {one.answers["host_release"] for one in after.sites} == {"2025"}
    way = migration_to_release(advise(design, AS_OF), "2025")
    assert {one.name for one in (*way.findings, *way.tasks)} == {"Yokohama"}
    assert "rolling-upgrade-in-steps" in {one.id for one in way.findings}
    assert "rolling-upgrade-3-functional-level" in {one.id for one in way.tasks}


def test_hosts_of_a_later_release_stay_as_they_are() -> None:
    design = designed("reference-design-2022")
    assert design_with_older_hosts_upgraded(design, "2019") == design
    way = migration_to_release(advise(design, AS_OF), "2019")
    assert (way.findings, way.tasks) == ((), ())
