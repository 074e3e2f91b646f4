"""What holds for the assessment of any sized design."""

import json
import random
from collections import Counter
from dataclasses import replace
from functools import cache
from math import inf

import jsonschema
import pytest

from documents.schemas.assessment_json import assessment_json
from knowledge.estate.assessment.evaluate import assessment_of, evaluate
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.reasoning.advisor import advise
from knowledge.search.trials import advice_after
from knowledge.text.estate import assessment as words
from tests.support.designs.sized_designs import AS_OF, SITES, sized_design
from tests.support.knowledge.failure_simulation import Drill, parts, place
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow


SEEDS = (*range(60), 291)  # the last one stretches an FCI
SCHEMA = ROOT / "docs/schemas/assessment.schema.json"
KINDS = (
    {},
    {"product": "web-server", "deployment": "farm", "stateful": "no"},
    {"product": "exchange", "deployment": "dag"},
    {"product": "sql-server", "deployment": "fci", "guest_storage": {"vhd-set": "yes"}},
    *(
        {"product": "sql-server", "deployment": kind}
        for kind in ("ag", "ag", "ag-asynchronous", "log-shipping")
    ),
)
ANSWERS = {
    "A.host_count": (1, 2, 4),
    "A.host_memory": (8, 512),
    "A.growth_percent": (10, 300),
    "A.witness.share": ("outside", "same-cluster", "none"),
    "A.shared_storage.fc-san": ("yes", "no"),
    "B.volume_gb": (50, 20000),
    "link.round_trip": ("up-to-5", "more"),
    "link.connected": ("yes", "no"),
    "link.trust": ("same-domain", "workgroup"),
    "W0.instances": (1, 3, 16),
    "W0.memory": (4, 900),
    "W0.guest_witness": ("nothing", "machine", "third-place"),
    "W0.guest_system": ("2008", "2022"),
    "W0.second_copy.changed_gb": (1, 50000),
}


def random_parts(seed):
    pick = random.Random(seed).choice
    layout = pick(("one", "two", "two", "stretched"))
    site = {"host_count": pick((2, 3, 4, 4)), "host_memory": pick((128, 512, 512))}
    design = {"A": site}
    if layout == "stretched":
        site["witness"] = {"two_places": "yes"}
        site["places"] = {"replication": pick(("array", "array", "array-asynchronous", "none"))}
    else:
        site["shared_storage"] = {"fc-san": pick(("yes", "yes", "yes", "no"))}
        site["witness"] = {"share": pick(("outside", "outside", "none"))}
    if layout == "two":
        design["B"] = {"host_count": pick((1, 2)), "host_memory": pick((96, 512, 512))}
        design["link"] = {"round_trip": pick(("up-to-5", "more"))}
    sites = [name for name in SITES if name in design]
    for number in range(pick((0, 1, 2))):
        design[f"AD{number}"] = {
            "product": "ad-domain-controller",
            "site": pick(sites),
            "instances": pick((1, 2)),
        }
    for number in range(pick((1, 2, 3))):
        workload = design[f"W{number}"] = {
            **pick(KINDS),
            "instances": pick((2, 2, 3, 4)),
            "memory": pick((8, 16, 72)),
            "guest_witness": pick((None, None, "machine", "nothing", "third-place")),
            "depends_on": pick((None, f"W{number - 1}")) if number else None,
            "tolerated": {"outage": pick(("1 min", "10 min", "2 h", "any"))},
        }
        if layout != "one" and pick((True, True, False)):
            workload["survive"] = {"site": "yes"}
            workload["disaster"] = {
                "outage": pick(("1 min", "10 min", "2 h", "any")),
                "loss": pick((0, "1 h", "any")),
            }
            if layout == "two":
                workload["second_copy"] = {"site": "B", "instances": pick((1, 2))}
    return design


@cache
def advice_for(seed):
    return advise(sized_design(random_parts(seed)), AS_OF)


@pytest.mark.release
def test_the_simulation_never_contradicts_met():
    tally = Counter()
    for seed in SEEDS:
        assessment, rng = assessment_of(advice_for(seed)), random.Random(seed)
        blueprint = assessment.blueprint
        providers = {name: part.get("depends_on") for name, part in random_parts(seed).items()}
        placements = [place(blueprint, rng) for _ in range(3)]
        tally[assessment.status] += 1
        for row in assessment.rows:
            if row.measure not in ("survival", "rto"):
                continue
            # the loss of another site is no requirement, but the row has to name it as a risk
            assert blueprint.workloads[row.workload].site not in row.needed_sites
            outage = max(
                Drill(blueprint, hosts, row.event, *part).outage(row.workload, providers)
                for hosts in placements
                for part in parts(blueprint, row.event)
                if part[0].site not in row.needed_sites
            )
            holds = outage < inf and outage <= (row.required or inf)
            assert holds or row.status != "met", (seed, outage, row)
            tally[row.status, holds] += 1
    assert min(tally["met"], tally["not-met"]) >= 10, tally
    assert min(tally["met", True], tally["not-met", False]) >= 40, tally
    # nor does the assessment warn about everything
    assert tally["not-met", True] <= tally["not-met", False] / 5, tally


def test_a_tighter_limit_never_improves_a_status():
    worsened = 0
    for seed in SEEDS[:20]:
        blueprint, ranks = assessment_of(advice_for(seed)).blueprint, {}
        for limit in (7200, 1800, 300, 30, 0):
            workloads = {
                name: replace(
                    item,
                    requirements=tuple(
                        replace(need, rto=limit, rpo=limit) for need in item.requirements
                    ),
                )
                for name, item in blueprint.workloads.items()
            }
            for row in evaluate(replace(blueprint, workloads=workloads)).rows:
                before = ranks.get(row.key, row.status.rank)
                assert row.status.rank <= before, (seed, row)
                worsened += row.status.rank < before
                ranks[row.key] = row.status.rank
    assert worsened >= 40


def sound_parts(kind):
    """Two sites with a controller each, and a workload that has to survive either."""
    controller = {"product": "ad-domain-controller", "instances": 1}
    workload = {
        **kind,
        "survive": {"site": "yes"},
        "second_copy": {"site": "B"},
        "tolerated": {"outage": "10 min"},
        "disaster": {"outage": "2 h", "loss": "1 h"},
    }
    return {"B": {}, "AD0": controller, "AD1": {**controller, "site": "B"}, "W0": workload}


def answered(design, path, value):
    for key in reversed(path.split(".")):
        value = {key: value}
    return sized_design(design, value)


@pytest.mark.parametrize("kind", [KINDS[0], KINDS[4]], ids=["replica", "availability-group"])
def test_met_with_an_unknown_answer_holds_for_its_values(kind):
    design = sound_parts(kind)
    sound = advise(sized_design(design), AS_OF)
    assert assessment_of(sound).status == "met"
    for path, values in ANSWERS.items():
        status = assessment_of(advise(answered(design, path, "unknown"), AS_OF, sound)).status
        assert status != "not-met", path  # one of the values is met
        for value in values if status == "met" else ():
            known = advise(answered(design, path, value), AS_OF, sound)
            assert assessment_of(known).status == "met", (path, value)


def test_the_assessment_after_a_click_is_a_fresh_one():
    changed = 0
    for seed, path in enumerate(ANSWERS):
        before = assessment_of(advice_for(seed))
        design = answered(random_parts(seed), path, random.Random(seed).choice(ANSWERS[path]))
        after = assessment_of(advise(design, AS_OF, advice_for(seed)))
        assert after == assessment_of(advise(design, AS_OF)), (seed, path)
        changed += after.rows != before.rows
    assert changed >= 4


@pytest.mark.release
def test_a_cure_meets_its_row():
    cured = 0
    for seed in SEEDS[:12]:
        advice = advice_for(seed)
        for row in [row for row in assessment_of(advice).rows if row.status != "met"][:2]:
            if cure := cure_for_row(advice, row):
                start = cure.one_cluster.variant.advice if cure.one_cluster else advice
                if cure.method:
                    start = cure.method.advice
                after = advice_after(start, cure.changes)
                left = {new.status for new in assessment_of(after).rows if new.key == row.key}
                assert left <= {"met"}, (seed, row.key, cure)
                cured += 1
    assert cured >= 8


@pytest.mark.parametrize("language", ["en", "ja"])
def test_every_row_is_worded(language):
    for seed in SEEDS:
        assessment = assessment_of(advice_for(seed))
        assert words.required_versus_achieved_table(assessment.rows, assessment.blueprint, language)
        for row in assessment.rows:
            steps = (words.reasoning_step_text(step, language) for step in row.chain)
            for text in (words.status_reason_with_remarks(row, language), *steps):
                assert "{" not in text
                assert text.endswith("。" if language == "ja" else "."), text


@pytest.mark.release
def test_the_json_fits_its_schema():
    validator = jsonschema.Draft202012Validator(json.loads(SCHEMA.read_text(encoding="utf-8")))
    for seed in SEEDS[:4]:
        data = json.loads(assessment_json(advice_for(seed), "ja"))
        assert not list(validator.iter_errors(data)), seed
