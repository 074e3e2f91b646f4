"""Choosing a variant gives one result on every route, and what is adopted forbids nothing."""

import json
from dataclasses import replace

import pytest

import hyperv_ha_advisor as advisor
from advise import main
from facts.adoption import effective_adopted_answers_by_entity, without_adopted_or_proposed_answers
from facts.design_file import load, parse, write
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import Point, answer_at, changes_at_site, design_with_changes
from knowledge.search.comparison.signing import signed, variant_number_with_signed_platform
from knowledge.search.proposals.variants import propose, recommended
from knowledge.tables.worthwhile_answers import is_stated_as_unavailable
from tests.support.paths import ROOT
from tests.support.random_estates import TOPOLOGIES, random_estate

AS_OF = "2026-12-25"
FIRM = ROOT / "examples/sized-small-firm-2025.yaml"
SMALL = """
schema: 1
sites: [{name: HQ, host_release: 2025}]
workloads: [{name: App, site: HQ, product: other, memory: 8, processors: 2, disk_gb: 200}]
"""


def storage(advice):
    return next(iter(blueprint_of(advice).clusters.values())).storage.kind


@pytest.fixture(scope="module")
def standalone():
    proposal = propose(parse(SMALL).design, AS_OF)
    return proposal.choose([v.pattern for v in proposal.variants].index("standalone") + 1)


@pytest.mark.release
@pytest.mark.parametrize("seed", range(len(TOPOLOGIES)))
def test_a_chosen_variant_is_the_one_that_was_shown(seed):
    proposal = propose(random_estate(seed, 9, list(TOPOLOGIES)[seed]), AS_OF)
    for number, variant in enumerate(proposal.variants, 1):
        saved = parse(write(proposal.choose(number).given)).design
        shown, kept = assessment_of(variant.advice), assessment_of(recommended(saved, AS_OF))
        assert (kept.rows, kept.order_items) == (shown.rows, shown.order_items)


@pytest.mark.release
def test_command_python_and_saved_choice_agree(capsys):
    design = load(FIRM).design
    main(["assess", str(FIRM), "--variant", "3", "--as-of", AS_OF, "--lang", "en"])
    by_command = json.loads(capsys.readouterr().out)
    in_python = advisor.assess(design, AS_OF, variant=3)
    saved = advisor.assess(parse(write(propose(design, AS_OF).choose(3).given)).design, AS_OF)
    assert by_command == in_python.to_dict() == saved.to_dict()
    assert advisor.report(in_python) == advisor.report(saved)


def test_adopted_answers_stay_apart_and_forbid_nothing(standalone):
    assert without_adopted_or_proposed_answers(standalone.given) == parse(SMALL).design
    assert "adopted:" in write(standalone.given)
    iscsi = Point("site", ("HQ",), "shared_storage.iscsi")
    for advice in (standalone.advice, advise(standalone.given, AS_OF)):
        assert answer_at(advice, iscsi).value == "no"
        assert not is_stated_as_unavailable(answer_at(advice, iscsi))


@pytest.mark.parametrize(
    ("answers", "kind"),
    [({"shared_storage.fc-san": "yes"}, "fc-san"), ({"wishes.platform": "host-cluster"}, "s2d")],
)
def test_a_later_answer_comes_before_what_was_adopted(standalone, answers, kind):
    assert (
        storage(
            recommended(
                design_with_changes(standalone.given, changes_at_site("HQ", answers)), AS_OF
            )
        )
        == kind
    )


def test_another_variant_can_be_chosen_afterwards(standalone):
    assert storage(standalone.choose(1).advice) == "s2d"


def test_adopted_answers_that_no_variant_has_are_built():
    design = parse(SMALL.replace("2025}", "2025, adopted: {shared_storage: {fc-san: yes}}}")).design
    proposal = propose(design, AS_OF)
    assert storage(proposal.advice) == "fc-san"
    assert replace(proposal.advice.design, proposed={}) == design
    assert effective_adopted_answers_by_entity(design) == {
        "site:HQ": {"shared_storage.fc-san": "yes"}
    }


def test_only_answers_of_a_variant_can_be_adopted():
    loaded = parse(SMALL.replace("2025}", "2025, adopted: {host_count: 3}}"))
    assert [problem.code for problem in loaded.problems] == ["unknown-key"]


@pytest.mark.slow
def test_a_signed_variant_is_found_again_when_another_is_recommended():
    patient = parse(SMALL.replace("200}", "200, tolerated: {outage: 4 h}}")).design
    proposal = propose(patient, AS_OF)
    number = [variant.pattern for variant in proposal.variants].index("s2d") + 1
    signatures = signed(proposal.variants[number - 1].advice, "1.0", AS_OF).signed
    later = propose(replace(patient, signed=signatures), AS_OF)
    assert proposal.chosen != later.chosen == variant_number_with_signed_platform(later) == number
    assert storage(advise(parse(signatures[0].design).design, AS_OF)) == "s2d"
