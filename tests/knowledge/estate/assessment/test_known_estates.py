"""Twenty estates, half of them sound, whose status was written down before any run."""

from pathlib import Path

import yaml

from facts.design_file import parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.proposals.variants import recommended
from tests.support.each import each

ESTATES = yaml.safe_load(Path(__file__).with_name("known_estates.yaml").read_text(encoding="utf-8"))


@each("estate", ESTATES, lambda estate: estate["name"])
def test_the_status_is_the_expected_one(estate):
    design = parse(f"schema: 1\n{estate['design']}").design
    assert assessment_of(recommended(design, "2026-12-26")).status == estate["status"]
