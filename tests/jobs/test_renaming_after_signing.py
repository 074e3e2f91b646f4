"""A site or system that is renamed after signing remains the one that was signed."""

import random
from dataclasses import replace

import pytest

from facts.design import Entity
from facts.design_file import parse, write
from facts.versions.signed_versions import binding_signed_design, site_as_last_signed
from knowledge.search.proposals.decided.holding import decided_answers
from knowledge.search.proposals.signed_proposal import signed_entities
from screens.session.design_edits import Place, with_answers_at_place, with_site_or_workload_renamed
from screens.workloads.cells import NAME
from screens.workloads.rows import read, workload_table_rows
from tests.support.jobs.renaming import renamed_on_page
from tests.support.jobs.signing import APPS, signed_and_reopened
from tests.support.jobs.starts import stored_design
from tests.support.jobs.step_checks import assert_only_renamed, fresh_advice
from tests.support.long_proofs import thinned

MOST_ANSWERS = {
    "memory": 12,
    "processors": 2,
    "disk_gb": 80,
    "tolerated.loss": 5,
    "tolerated.outage": 60,
    "disaster.loss": 60,
    "disaster.outage": 240,
}


@pytest.fixture(scope="module")
def design():
    return signed_and_reopened(fresh_advice(stored_design("accepted-then-rename")))


def renamed(design, old, new, kind="workload"):
    return with_site_or_workload_renamed(design, Place(kind, (old,)), new)


def renamed_in_table(design, old, new):
    table = [
        replace(row, cells={**row.cells, NAME: new}) if row.origin == old else row
        for row in workload_table_rows(design, "en")
    ]
    return read(table, design, "en").design


def signed_names_by_present_name(design, kind="workload"):
    reopened = parse(write(design)).design
    pairs = signed_entities(reopened, binding_signed_design(reopened))
    return {pair.now.name: pair.was.name for pair in pairs if pair.kind == kind}


@pytest.mark.slow
def test_a_system_keeps_what_was_signed_however_many_answers_were_edited(design):
    edited = with_answers_at_place(design, APPS, MOST_ANSWERS)
    after = parse(write(renamed_on_page(edited, "machines", "Apps", "Tills"))).design
    held = decided_answers(edited)["workload", ("Apps",)]
    assert decided_answers(after)["workload", ("Tills",)] == held
    assert_only_renamed(edited, after)


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(8), 2))
def test_no_sequence_of_names_and_signatures_mixes_up_the_systems(design, seed):
    chance = random.Random(seed)
    signed_names = ["Stock DB", "Apps"]
    design = with_answers_at_place(design, APPS, MOST_ANSWERS)
    for step in range(12):
        names = [workload.name for workload in design.workloads]
        if step == 6:
            design, signed_names = signed_and_reopened(fresh_advice(design), "2.0"), names
        free = [name for name in ("Stock DB", "Apps", "no", "会計: 1") if name not in names]
        rename = chance.choice((renamed, renamed_in_table))
        design = rename(design, chance.choice(names), chance.choice(free))
        found = signed_names_by_present_name(design)
        assert [found.get(workload.name) for workload in design.workloads] == signed_names


def test_a_new_system_does_not_become_the_signed_one_by_taking_its_old_name(design):
    design = renamed(design, "Apps", "Tills")
    new = Entity("Apps", {"site": "Main", "product": "other"})
    design = replace(design, workloads=(*design.workloads, new))
    for own in (design, renamed(design, "Apps", "Shop")):
        assert signed_names_by_present_name(own) == {"Stock DB": "Stock DB", "Tills": "Apps"}


def test_sites_that_exchange_their_names_keep_their_own_signed_hosts(design):
    for old, new in (("Main", "Spare"), ("Depot", "Main"), ("Spare", "Depot")):
        design = renamed(design, old, new, "site")
    assert signed_names_by_present_name(design, "site") == {"Depot": "Main", "Main": "Depot"}
    assert site_as_last_signed(design, "Depot").answers["host_count"] == 3


@pytest.mark.slow
def test_an_unsigned_design_keeps_no_earlier_name(design):
    assert "Apps" not in write(renamed(replace(design, signed=()), "Apps", "Tills"))
