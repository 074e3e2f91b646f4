"""A guest release given as a range: firm where all its releases agree, open where they differ."""

import pytest

from facts.design import Design, Entity
from facts.releases import RELEASE_RANGES
from knowledge.predicates import InRange
from knowledge.reasoning.advisor import advise
from knowledge.verdicts import FIRM


def advice_for(system, **more):
    answers = {"site": "Main", "product": "sql-server", "product_release": "2019", **more}
    site = Entity("Main", {"host_release": "2025", "host_count": 3, "shared_storage.iscsi": "yes"})
    workload = Entity("DB", {**answers, "guest_system": system})
    return advise(Design(sites=(site,), workloads=(workload,)), "2026-12-22")


def rules(advice, *, firm=False):
    return {reason.rule for reason in advice.reasons.values() if reason.status == FIRM or not firm}


@pytest.mark.parametrize(
    ("span", "sure", "possible"),
    [
        (">=2012", True, True),
        (">=2019", False, True),
        ("2022", False, True),
        ("<2016", False, False),
    ],
)
def test_conditions_on_a_range(span, sure, possible):
    test = InRange(span)
    assert (test.holds("2016-or-later"), test.possibly("2016-or-later")) == (sure, possible)


@pytest.mark.parametrize("deployment", ["standalone", "fci", "ag"])
@pytest.mark.parametrize("system", RELEASE_RANGES)
def test_a_range_is_sound_for_each_of_its_releases(system, deployment):
    ranged = advice_for(system, deployment=deployment)
    for release in RELEASE_RANGES[system]:
        exact = rules(advice_for(release, deployment=deployment))
        assert rules(ranged, firm=True) <= exact <= rules(ranged)


def test_no_alarm_about_releases_outside_the_range():
    alarms = {"guest_system_is_out_of_support", "product_does_not_run_on_the_guest_system"}
    assert alarms <= rules(advice_for("unknown"))
    assert not alarms & rules(advice_for("2016-or-later"))


def test_the_release_stays_an_open_question():
    assert [point.question for point in advice_for("2016-or-later").open_questions] == [
        "guest_system"
    ]
