"""Over random designs: a variant is the same on every route, and a cure keeps its promise."""

import json
import random

import pytest

import hyperv_ha_advisor as advisor
from advise import main
from cli.judging import today
from facts.design_file import parse, write
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.search.changes import Point, changes_at_site, design_with_changes
from knowledge.search.proposals.variants import adopted, propose, recommended, taken
from knowledge.search.trials import MISSED
from knowledge.text.explanation import noted_name
from knowledge.text.plan.fixes import cure_or_hint_text
from tests.support.designs.sized_designs import AS_OF
from tests.support.long_proofs import thinned
from tests.support.random_estates import TOPOLOGIES, random_estate
from tests.support.screens.screen_driver import design_of, opened, take

pytestmark = pytest.mark.slow


MAX_ROWS = 4


def seeds(quick, total):
    return [
        pytest.param(seed, marks=[pytest.mark.release] * (seed >= quick)) for seed in range(total)
    ]


def estate(seed):
    machines = random.Random(seed).choice((2, 5, 9, 30))
    return random_estate(seed, machines, TOPOLOGIES[seed % len(TOPOLOGIES)])


@pytest.mark.release
@pytest.mark.parametrize("seed", seeds(2, 6))
def test_command_python_and_screen_agree_on_every_variant(seed, tmp_path, capsys):
    design = random_estate(seed, 2 + seed, TOPOLOGIES[seed % len(TOPOLOGIES)])
    path, as_of = tmp_path / "design.yaml", today()
    path.write_text(write(design), encoding="utf-8")
    for number, variant in enumerate(propose(design, as_of).variants, 1):
        main(["assess", str(path), "--variant", str(number), "--as-of", as_of, "--lang", "en"])
        by_command = json.loads(capsys.readouterr().out)
        at = opened("en", design, "architecture")
        take(at, f"take\n{number}")
        on_screen = advisor.assess(design_of(at), as_of)
        in_python = advisor.assess(design, as_of, variant=number)
        assert by_command == in_python.to_dict() == on_screen.to_dict()
        assert in_python.assessment.rows == assessment_of(variant.advice).rows


def falling_short(seed):
    """An estate with too little memory, and one workload whose limit may be out of reach."""
    source, design = random.Random(seed), estate(seed)
    workload = (source.choice(design.workloads).name,)
    changes = [
        *changes_at_site("Main", {"host_count": 2, "host_memory": source.choice((8, 16))}),
        (Point("workload", workload, "tolerated.outage"), source.choice((30, 60, 300))),
    ]
    return parse(write(design_with_changes(design, changes))).design


def warnings(advice):
    serious = (noted for noted in advice.findings if noted.severity != "info")
    return {noted_name(noted, "en") for noted in serious if noted.status == "firm"}


def cures_taken(design, seed):
    """For some missed rows: the cure's text, whether the row is still missed, the new warnings."""
    advice = recommended(design, AS_OF)
    missed = [row for row in assessment_of(advice).rows if row.status in MISSED]
    results = []
    for row in random.Random(seed).sample(missed, min(MAX_ROWS, len(missed))):
        if cure := cure_for_row(advice, row):
            base = cure.one_cluster.design if cure.one_cluster else adopted(advice.design)
            if cure.method:
                base = adopted(cure.method.design("Recovery"))
            cured = recommended(design_with_changes(base, cure.changes), AS_OF)
            rows = (own for own in assessment_of(cured).rows if own.key == row.key)
            still_missed = any(own.status in MISSED for own in rows)
            new = warnings(cured) - warnings(advice)
            results.append((cure_or_hint_text(advice, row, "en"), still_missed, new))
    assert results
    return results


@pytest.mark.parametrize("seed", thinned(seeds(3, 24), 3))
def test_a_cure_of_a_stated_design_meets_its_row_and_raises_no_unnamed_warning(seed):
    design = taken(recommended(falling_short(seed), AS_OF).design)
    for text, still_missed, new in cures_taken(design, seed):
        assert not still_missed, text
        assert not [name for name in new if name not in text], text


@pytest.mark.release
@pytest.mark.parametrize("seed", seeds(2, 12))
def test_a_cure_of_a_proposed_design_meets_its_row(seed):
    for text, still_missed, _ in cures_taken(falling_short(seed), seed):
        assert not still_missed, text
