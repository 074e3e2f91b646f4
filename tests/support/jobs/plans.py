"""Designs with faults, and applying their plans as a user does."""

import random
from dataclasses import replace
from decimal import Decimal
from functools import lru_cache

from facts.design import Entity
from facts.design_file import parse, write
from hyperv_ha_advisor import assess
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.customer_decisions.finding_choices import find_choice
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.plan.planning import plan_of
from knowledge.text.plan.minutes import design_with_plan
from tests.support.paths import ROOT

FAULTS = ROOT / "tests/support/designs/faults"
EXAMPLES = ROOT / "examples"
HEALTH_CHECK = "health-check-2022"


def faulty(stem, *replacements):
    """A stored design, with some of its words replaced."""
    folder = EXAMPLES if stem == HEALTH_CHECK else FAULTS
    text = (folder / f"{stem}.yaml").read_text(encoding="utf-8")
    for old, new in replacements:
        assert old in text, old
        text = text.replace(old, new)
    return parse(text).design


@lru_cache(maxsize=4)
def advice_on_faulty(stem):
    return assess(faulty(stem)).advice


def edited(design, old, new):
    text = write(design)
    assert old in text
    return parse(text.replace(old, new)).design


def reopened(design):
    return assess(parse(write(design)).design)


def after_plan(design):
    """The result of the file that is saved after Apply all."""
    return reopened(design_with_plan(assess(design).advice))


def with_small_systems(design, total):
    """The design with unrelated systems of one small VM each, up to a number of systems."""
    answers = {"site": design.workloads[0].answers["site"], "product": "other", "memory": 1}
    answers |= {"processors": 1, "disk_gb": 25}
    answers |= dict.fromkeys(("survive.host", "survive.site", "survive.maintenance"), "no")
    numbers = range(len(design.workloads), total)
    more = (Entity(f"Small {number}", answers) for number in numbers)
    return replace(design, workloads=(*design.workloads, *more))


def with_odd_prices(design, *advices):
    """Make all that is ordered so dear that a free search would avoid it."""
    items = (item for advice in advices for item in assessment_of(advice).order_items)
    return replace(design, prices={item.price_code: Decimal(10**6) for item in items})


def first_fix(advice):
    step = plan_of(advice).steps[0]
    return find_choice(advice, step.id, choices_of(advice, step)[0].id)


def with_drawn_faults(seed):
    """The health check with other sizes and targets. Depot is always short of memory."""
    draw = random.Random(seed)
    return faulty(
        HEALTH_CHECK,
        ("host_count: 3", f"host_count: {draw.choice([2, 3])}"),
        ("volume_gb: 8000", f"volume_gb: {draw.choice([2000, 8000])}"),
        ("replica_mbps: 10", f"replica_mbps: {draw.choice([5, 500])}"),
        ("adapters: 4", f"adapters: {draw.choice([4, 8])}"),
        ("outage: 15 min", f"outage: {draw.choice([2, 5, 15])} min"),
        ("loss: 1 h", f"loss: {draw.choice([0, '5 min', '1 h'])}"),
    )
