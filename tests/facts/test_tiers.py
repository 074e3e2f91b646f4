"""Tiers are stated once, count for each of their workloads, and survive every round trip."""

from dataclasses import replace

import pytest

from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from facts import tiers
from facts.design import Entity
from facts.design_file import IncrementalWriter, parse, write
from facts.inventory.customer_tiers import with_tiers_from_column
from facts.inventory.reading import read_text
from facts.inventory.to_design import to_design
from facts.inventory.updating import update_design_from_inventory
from facts.inventory.workloads import propose
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise
from knowledge.search.comparison.signing import signed

TEXT = """\
schema: 1
tiers:
- {name: Gold, tolerated: {loss: 0, outage: 10 s}}
- {name: Silver, tolerated: {outage: 4 h}}
sites: [{name: A, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}]
workloads:
- {name: ERP, site: A, product: other, tier: Gold}
- {name: Wiki, site: A, product: other, tier: Silver}
- {name: Git, site: A, product: other, tier: Silver}
- {name: Time, site: A, product: other, tier: Silver, tolerated: {outage: 1 h}}
"""
DESIGN = parse(TEXT).design


def outages(design):
    return [workload.answers["tolerated.outage"] for workload in design.workloads]


def test_a_tier_is_a_requirement_of_its_workloads():
    assert outages(DESIGN) == [10, 14400, 14400, 3600]
    rows = assessment_of(advise(DESIGN, "2026-12-25")).rows
    assert {row.workload for row in rows if row.status == "not-met"} == {"ERP"}


def test_the_file_states_an_objective_once():
    text = write(DESIGN)
    assert text.count("4 h") == 1
    assert parse(text).design == DESIGN
    assert IncrementalWriter().write(DESIGN) == text


@pytest.mark.parametrize(
    ("old", "new", "code"),
    [
        ("tier: Gold", "tier: Glod", "no-such-tier"),
        ("name: Silver", "name: gold", "duplicate-name"),
        ("name: Gold,", "name: Gold, memory: 8,", "unknown-key"),
    ],
)
def test_mistakes_are_refused(old, new, code):
    assert code in [problem.code for problem in parse(TEXT.replace(old, new)).problems]


def test_a_changed_tier_keeps_exceptions():
    changed = tiers.replace_tier_definition(
        DESIGN, DESIGN.tiers[1], Entity("Bronze", {"tolerated.outage": 60})
    )
    assert outages(tiers.reconcile_tiers_after_edit(DESIGN, changed)) == [10, 60, 60, 3600]
    assert parse(write(changed)).design == changed


def test_naming_another_tier_brings_its_objectives():
    erp, *others = DESIGN.workloads
    edited = replace(erp, answers={**erp.answers, "tier": "Silver"})
    after = tiers.reconcile_tiers_after_edit(DESIGN, replace(DESIGN, workloads=(edited, *others)))
    assert tiers.tier_objective_answers(after.workloads[0]) == {"tolerated.outage": 14400}


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ja"])
def test_tiers_survive_the_questionnaire(language):
    assert (
        read_questionnaire("q.xlsx", questionnaire_workbook(language, DESIGN), language).design
        == DESIGN
    )


def test_tiers_survive_a_newer_inventory():
    design = to_design(propose(read_text("VM,CPU,RAM\nSQL01,2,8\nPRINT01,2,8\n")), "en")
    design = tiers.assign_workloads_to_tier(
        replace(design, tiers=DESIGN.tiers), {"SQL01", "PRINT01"}, DESIGN.tiers[1]
    )
    newer = update_design_from_inventory(
        design, read_text("VM,CPU,RAM\nSQL01,2,16\nDC01,2,8\n"), "en"
    ).design
    assert newer.tiers == DESIGN.tiers
    assert [workload.name for workload in newer.workloads] == ["SQL01", "DC01"]
    assert outages(newer) == [14400, 14400]


def test_tiers_are_signed():
    design = parse(write(signed(advise(DESIGN, "2026-12-25"), "1.0", "2026-12-25"))).design
    assert design.tiers == parse(design.signed[0].design).design.tiers == DESIGN.tiers


def test_an_update_takes_the_tier_of_a_new_machine_from_the_list():
    def listed(*rows):
        lines = [f"{name},{name} system,Windows Server 2022,2,8,100,{tier}" for name, tier in rows]
        return read_text(
            "\n".join(["Name,Purpose,OS,vCPU,Memory (GB),Disk (GB),Importance", *lines])
        )

    first = [("ERP", "High"), ("MAIL", "Medium"), ("WIKI", "Medium"), ("LAB", "Low")]
    inventory = with_tiers_from_column(listed(*first), "importance")
    named = [Entity(name) for name, _ in inventory.tiers]
    design = to_design(propose(inventory), "en", tiers=named)
    later = listed(*first[:3], ("LAB", "High"), ("SHOP", "High"), ("TEST", "Low"))
    result = update_design_from_inventory(design, later, "en")
    found = {vm.name: own.answers["tier"] for own in result.design.workloads for vm in own.machines}
    assert (found["SHOP"], found["TEST"], found["LAB"]) == ("High", "Low", "Low")
    differing = [change.values for change in result.changes if change.kind == "differs"]
    assert differing == [(("tier", "Low", "High"),)]
