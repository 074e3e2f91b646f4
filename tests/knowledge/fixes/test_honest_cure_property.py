"""Over random designs, planned and in operation: a cure is honest."""

import random
from functools import lru_cache

import pytest
import yaml

from facts.design import Design, Entity, Link
from facts.design_file import write
from facts.question_bank import by_id
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.display_status import DisplayStatus
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.estate.blueprint.model import Event
from knowledge.text.estate.planned_changes import from_to_text, planned_change_instruction
from knowledge.text.plan.minutes import design_with_choice
from knowledge.text.sentences import without_full_stop
from tests.support.jobs.cures import (
    advice_on,
    build_steps,
    cures_of_plan,
    decisions_on_rows,
    saved_after,
)
from tests.support.long_proofs import thinned

pytestmark = pytest.mark.slow

MINUTE, HOUR = 60, 3600
PRODUCTS = ("other", "other", "file-server", "sql-server", "exchange", "oracle-database")
QUICK, ALL = 12, 32


def random_site(source, *, in_operation, hosts):
    answers = {"host_release": "2025", "local_controller": "outside", "daily_change_percent": 5}
    if in_operation or source.random() < 0.4:
        answers |= {
            "host_count": hosts,
            "host_cores": source.choice((8, 32, 32)),
            "host_memory": source.choice((48, 256, 512)),
            "volume_gb": source.choice((1500, 40_000, 40_000)),
            "shared_storage.iscsi": "yes" if hosts > 1 else "no",
        }
    return answers | ({"standing": "yes"} if in_operation else {})


def random_workload(source, *, has_other_site):
    product = source.choice(PRODUCTS)
    answers = {
        "site": "Main",
        "product": product,
        "processors": source.choice((2, 4)),
        "memory": source.choice((8, 16, 32)),
        "disk_gb": source.choice((100, 400, 1000)),
        "tolerated.outage": source.choice((MINUTE, 5 * MINUTE, HOUR, HOUR)),
    }
    if product == "sql-server":
        answers["sql_edition"] = "standard"
    if product != "other" and product != "oracle-database" and source.random() < 0.4:
        answers |= {"deployment": "standalone", "instances": 1}
    if source.random() < (0.8 if has_other_site else 0.2):
        answers["survive.site"] = "yes"
        answers["disaster.loss"] = source.choice((0, 5 * MINUTE, HOUR, HOUR))
        answers["disaster.outage"] = source.choice((10 * MINUTE, 4 * HOUR, 4 * HOUR))
        if has_other_site and source.random() < 0.25:
            answers |= {"wishes.second_copy": "vendor-replication", "second_copy.interval": HOUR}
        elif source.random() < 0.15:
            answers["second_copy.back_to"] = "up-to-15"
    if source.random() < 0.2:
        answers |= {"restore.loss": 12 * HOUR, "restore.back_to": 30 * 24 * HOUR}
    return answers


def random_design(seed):
    """Every other design is in operation; most have a few systems, some up to 20."""
    source, in_operation = random.Random(seed), bool(seed % 2)
    main = random_site(source, in_operation=in_operation, hosts=source.choice((2, 3)))
    if in_operation:
        main |= {"backup.hours": 24, "backup.kept_days": 14, "backup.restore_mb_s": 500}
    sites, links = [Entity("Main", main)], []
    if has_other_site := source.random() < 0.8:
        far = random_site(source, in_operation=in_operation and source.random() < 0.5, hosts=1)
        sites.append(Entity("Far", far | {"role": "dr"}))
        line = {"round_trip": source.choice(("more", "more", "up-to-5"))}
        links.append(Link(("Main", "Far"), line | {"replica_mbps": source.choice((5, 50, 2000))}))
    count = source.choice((1, 2, 3, 4)) if seed < QUICK or seed % 8 else source.choice((9, 20))
    workloads = (
        Entity(f"W{number}", random_workload(source, has_other_site=has_other_site))
        for number in range(count)
    )
    return Design(sites=tuple(sites), links=tuple(links), workloads=tuple(workloads))


@lru_cache(QUICK)
def advice_for(seed):
    return advice_on(write(random_design(seed)))


def flattened(fields, prefix=""):
    for key, value in fields.items():
        if isinstance(value, dict):
            yield from flattened(value, f"{prefix}{key}.")
        else:
            yield prefix + key, value


def entries(text):
    """The keys and values of each site, link and workload, as the file has them."""
    data = yaml.load(text, yaml.BaseLoader)
    return {
        (kind, entry.get("name") or frozenset(entry["between"])): dict(flattened(entry))
        for kind in ("site", "link", "workload")
        for entry in data.get(f"{kind}s", ())
    }


def owned_facts(text):
    """Yield the stated facts of each line, replication job, and all that is in operation."""
    found = entries(text)
    for (kind, name), fields in found.items():
        site = found["site", fields["site"]] if kind == "workload" else fields
        for key, value in fields.items():
            exists = kind == "link" or key == "second_copy.interval" or "standing" in site
            if exists and key in by_id(kind) and by_id(kind)[key].is_fact:
                yield kind, name, key, value


def requirements(advice):
    rows = (row for row in assessment_of(advice).rows if row.workload and row.stated)
    return {
        (row.workload, row.event, row.measure): row
        for row in rows
        if row.event is not Event.NORMAL and row.measure is not Measure.QUORUM
    }


def unmet_answers(advice):
    rows = assessment_of(advice).rows
    return {key for row in rows if not (row.status.is_met or row.missing) for key in row.answers}


def assert_requirements_stay(before, after, joined):
    later = requirements(after)
    for key, row in requirements(before).items():
        assert later[key].required == row.required, key
        # the building of a joined site is the site that it was
        assert joined or later[key].one_location <= row.one_location, key
    assert unmet_answers(after) <= unmet_answers(before)


def assert_facts_stay(text, saved):
    later = entries(saved)
    for kind, name, key, value in owned_facts(text):
        assert later[kind, name].get(key) == value, (name, key)


def assert_plans_are_carried_out(after, saved):
    planned = [key for own in entries(saved).values() for key in own if key.startswith("planned.")]
    changes = assessment_of(after).blueprint.planned.values()
    built = [f"planned.{change.key.question}" for change in changes]
    # New volumes follow from added hosts, so the file need not plan them.
    implied = {"planned.wishes.pool_resiliency"}.difference(planned)
    assert sorted(planned) == sorted(key for key in built if key not in implied)
    steps = build_steps(after) if changes else ""
    assert not changes or briefing_of(after).overall_status is not DisplayStatus.MET
    ordered = {item.change for item in assessment_of(after).order_items}
    for change in changes:
        instruction = planned_change_instruction([change], assessment_of(after).blueprint, "en")
        said = (from_to_text(change, "en"), without_full_stop(instruction))
        assert change in ordered or any(text in steps for text in said), change


def after_choosing(advice, step):
    """The advice once a step is chosen, which takes the steps that it builds on."""
    numbered = next(listed for listed in numbered_decisions(advice) if listed.id == step.id)
    return advice_on(write(design_with_choice(advice, numbered, choices_of(advice, step)[0])))


def missed_in(advice):
    rows = assessment_of(advice).rows
    return {identity(row) for row in rows if row.status.is_not_met_or_at_risk}


def identity(row):
    return (row.workload, row.event, row.measure) if row.workload else row.key


@pytest.mark.parametrize(
    "seed",
    thinned(
        [pytest.param(seed, marks=[pytest.mark.release] * (seed >= QUICK)) for seed in range(ALL)],
        12,
    ),
)
def test_a_cure_is_honest(seed):
    text, advice = write(random_design(seed)), advice_for(seed)
    decisions, cures = decisions_on_rows(advice), cures_of_plan(advice)
    for place, step in enumerate(decisions):
        if not step.fixes or (fix := step.best_fix) not in cures or fix.is_concession:
            continue
        saved = saved_after(advice, fix)
        after, joined = advice_on(saved), next(iter(fix.joins), None)
        assert_requirements_stay(advice, after, joined)
        assert_plans_are_carried_out(after, saved)
        if joined:
            continue  # the second site and its line are now part of the first
        assert_facts_stay(text, saved)
        missed = missed_in(after_choosing(advice, step))
        assert missed.isdisjoint(map(identity, fix.rows))
        for later in decisions[place + 1 :]:
            # A later step may also be for a miss that only a step between them raises.
            searched = later.best_fix.rows if later.has_recommended_fix else ()
            rows = {*map(identity, searched or later.rows)} & missed_in(advice)
            assert not rows or missed & rows, rows


def test_the_designs_have_cures_of_every_kind():
    cures = [fix for seed in range(QUICK) for fix in cures_of_plan(advice_for(seed))]
    entities = {point.entity for fix in cures for point in fix.found_by_cures}
    assert entities == {"site", "link", "workload"}
    assert any(fix.methods for fix in cures)
    assert any(fix.is_concession for fix in cures)
