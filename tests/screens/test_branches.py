"""Branches are added, multiplied and removed; the search finds the question on lines."""

import pytest

from facts.design_builder import MAX_SITES
from facts.design_file import parse, write
from facts.question_bank import by_id
from facts.visible_text import normalise_for_comparison
from screens.questionnaire.questionnaire import _question_contains_all_terms
from screens.session.branch_edits import (
    max_further_copies_of_site,
    with_copies_of_site,
    with_empty_branch_added,
    without_site_and_its_workloads,
)
from screens.session.design_edits import Place, with_site_or_workload_renamed

DESIGN = parse(
    """
schema: 1
sites:
  - {name: HQ, host_release: 2025}
  - {name: Plant 1, host_release: 2025, host_count: 2}
links:
  - {between: [HQ, Plant 1], replica_mbps: 100}
workloads:
  - {name: ERP, site: HQ, product: other}
  - name: DB
    site: Plant 1
    product: sql-server
    machines: |
      name,processors,memory_gb,disk_gb
      MESSQL,4,32,300
  - {name: MES, site: Plant 1, product: other, depends_on: [DB, ERP], survive: {isolation: yes}}
"""
).design


def test_twins_have_their_own_machines_lines_and_dependencies():
    design = parse(write(with_copies_of_site(DESIGN, "Plant 1", 2))).design
    assert [site.name for site in design.sites] == ["HQ", "Plant 1", "Plant 2", "Plant 3"]
    assert design.site("Plant 3").answers["host_count"] == 2
    assert design.link("HQ", "Plant 3").answers == {"replica_mbps": 100}
    assert design.workload("DB (Plant 3)").machines[0].name == "MESSQL (Plant 3)"
    assert design.workload("MES (Plant 3)").answers == {
        **DESIGN.workload("MES").answers,
        "site": "Plant 3",
        "depends_on": "DB (Plant 3), ERP",
    }


def test_the_names_of_a_saved_twin_follow_its_site():
    design = with_copies_of_site(DESIGN, "Plant 1", 1)
    for old, new in (("Plant 2", "Hull"), ("Hull", "2024")):
        design = with_site_or_workload_renamed(
            parse(write(design)).design, Place("site", (old,)), new
        )
    assert [it.name for it in design.workloads_at("2024")] == ["DB (2024)", "MES (2024)"]
    assert design.workload("DB (2024)").machines[0].name == "MESSQL (2024)"
    assert design.workload("MES (2024)").answers["depends_on"] == "DB (2024), ERP"


def test_typed_names_stay_when_a_site_is_renamed():
    design = with_copies_of_site(DESIGN, "Plant 1", 1)
    for old, new in (("ERP", "ERP (Plant 2)"), ("MES (Plant 2)", "DB (Hull)")):
        design = with_site_or_workload_renamed(design, Place("workload", (old,)), new)
    names = [
        it.name
        for it in with_site_or_workload_renamed(
            design, Place("site", ("Plant 2",)), "Hull"
        ).workloads
    ]
    assert names == ["ERP (Plant 2)", "DB", "MES", "2 DB (Hull)", "DB (Hull)"]


@pytest.mark.slow
def test_twins_stop_at_the_limit_of_sites():
    design = with_copies_of_site(DESIGN, "Plant 1", 1000)
    assert (len(design.sites), max_further_copies_of_site(design, "Plant 1")) == (MAX_SITES, 0)
    assert parse(write(design)).design is not None


def test_removing_a_branch_takes_its_machines_and_lines_only():
    assert (
        without_site_and_its_workloads(with_copies_of_site(DESIGN, "Plant 1", 1), "Plant 2")
        == DESIGN
    )
    assert (
        without_site_and_its_workloads(with_empty_branch_added(DESIGN, "en"), "Branch 1") == DESIGN
    )


@pytest.mark.parametrize(
    "word",
    ["WAN", "line", "offline", "isolated", "cut off", "回線", "回線断", "孤立", "オフライン"],
)
def test_the_search_finds_the_requirement(word):
    assert _question_contains_all_terms(
        by_id("workload")["survive.isolation"], {}, normalise_for_comparison(word).split()
    )
