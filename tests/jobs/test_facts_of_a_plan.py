"""What a plan says of today's design, of its purchases and of its result is true."""

import re
from fractions import Fraction

import pytest

from diagrams.views import cached_diagram_of_advice
from facts.design_file import parse
from facts.files.disk_space import decimal_terabytes_to_whole_gb, terabytes_if_round_figure
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, report
from knowledge.customer_decisions.summary.opening import advice_after_all_changes
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Event
from knowledge.estate.blueprint.parts import Ownership, PartKind
from knowledge.text.estate.lost_protection import protection_method_label
from knowledge.text.plan.row_text import decisions_in_words
from knowledge.text.plan.rows import finding_rows
from tests.support.jobs.plans import HEALTH_CHECK, after_plan, faulty
from tests.support.jobs.signing import signed_and_reopened
from tests.support.jobs.step_checks import assert_same_plan

pytestmark = pytest.mark.slow

EXISTING = "standing: yes, host_cores: 32, host_installed_memory: 256"
ON_ARRAY = f"{EXISTING}, shared_storage: {{fc-san: yes}}"
STANDALONE = f"{EXISTING}, host_count: 2, volume_gb: 6000, host_roles: domain-controller"
RESTARTS = "tolerated: {outage: 15 min}"


def design_of(site, workload):
    return parse(f"""
        schema: 1
        as_of: 2027-01-03
        sites: [{{name: Mill, host_release: 2025, {site}}}]
        workloads:
        - {{name: Orders, site: Mill, processors: 2, memory: 16, disk_gb: 300, {workload}}}
    """).design


def test_tenths_of_a_terabyte_print_as_they_are_typed():
    for typed in (f"{tenths / 10:g}" for tenths in range(10, 3000)):
        gb = decimal_terabytes_to_whole_gb(Fraction(typed))
        assert f"{terabytes_if_round_figure(gb)}" == typed
    site = f"{ON_ARRAY}, host_count: 3, volume_gb: 1.2 TB"
    (row,) = finding_rows(assess(design_of(site, "product: other, instances: 8")).advice, "en")
    assert "has 1.2 TB" in row.problem
    assert "from 1.2 TB to" in row.change


@pytest.mark.parametrize(
    ("answers", "note"),
    [
        ("sql_edition: standard, wishes: {second_copy: storage-replica}", "describe a fallback"),
        ("sql_edition: express, deployment: ag", "need a higher edition"),
    ],
)
def test_a_recovery_that_the_specified_design_lacks_is_marked_until_it_is_mended(answers, note):
    design = design_of(STANDALONE, f"product: sql-server, tolerated: {{outage: 2 h}}, {answers}")
    summary_chapter = re.split(r"\n## ", report(assess(design), "en"))[1]
    assert f"The results for Orders {note}" in summary_chapter
    assert "The results for Orders" not in report(after_plan(design), "en")


def test_a_copy_that_an_existing_site_lacks_has_no_fallback():
    answers = "sql_edition: standard, wishes: {second_copy: nothing}"
    design = design_of(STANDALONE, f"product: sql-server, tolerated: {{outage: 2 h}}, {answers}")
    summary_chapter = re.split(r"\n## ", report(assess(design), "en"))[1]
    assert "**Not met**: stays down" in summary_chapter
    assert "describe a fallback" not in summary_chapter


def test_a_second_switch_is_not_bought_beside_two_faster_ones():
    site = f"{EXISTING}, host_count: 4, shared_storage: {{s2d: yes}}, switches: 1, "
    site += "adapters_speed: below-10, s2d: {drives: 4, drive_gb: 1920, network: below-10}"
    result = after_plan(design_of(site, f"product: other, {RESTARTS}"))
    assert result.advice.design.site("Mill").answers["switches"] == 2
    items = result.assessment.order_items
    assert (
        sum(item.count for item in items if item.kind is Kind.SWITCH or item.model == "switches")
        == 2
    )


@pytest.mark.parametrize("place", ["none", "same-cluster", "dfs"])
def test_a_fix_orders_the_witness_device_that_the_customer_does_not_have(place):
    site = f"host_count: 4, witness: {{two_places: yes, azure: no, share: {place}}}, "
    site += "places: {round_trip: up-to-1}"
    design = design_of(site, "product: other, survive: {site: yes}, disaster: {outage: 15 min}")
    parts = after_plan(design).assessment.blueprint.parts_used_by_site("Mill")
    devices = (PartKind.SMALL_SERVER, PartKind.WITNESS_NAS)
    assert {part.state for part in parts if part.kind in devices} == {Ownership.NEW}


@pytest.mark.parametrize(
    "site",
    [
        "host_count: 1, shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no}",
        "host_count: 4, host_installed_memory: 128, shared_storage: {s2d: yes}",
    ],
)
def test_hosts_that_a_signed_plan_enlarges_get_the_ports_that_the_draft_told(site):
    draft = assess(design_of(site, f"product: other, instances: 60, {RESTARTS}")).advice
    items = assessment_of(advice_after_all_changes(draft)).order_items
    assert (Kind.HOST_PORT, "25g") in {(item.kind, item.of) for item in items}
    assert_same_plan(draft, assess(signed_and_reopened(draft)).advice, "signing")


def test_making_the_change_is_no_condition_of_its_own_result():
    advice = assess(faulty(HEALTH_CHECK, ("standing: yes, ", ""), ("adapters: 4, ", ""))).advice
    texts = decisions_in_words(advice, "en")
    results = " ".join(choice.consequence for text in texts for choice in text.choices)
    assert "All requirements are then met." in results
    assert "then met with conditions" not in results


def test_the_upgrade_of_an_old_guest_comes_before_that_of_its_product():
    old = "product: sql-server, product_release: 2014, guest_system: 2012R2, sql_edition: standard"
    (row,) = finding_rows(assess(design_of("host_count: 3", old)).advice, "en")
    assert "the guest OS of Orders" in row.problem
    assert row.change.index("guest OS") < row.change.index("SQL Server 2014")


def test_a_missing_witness_and_two_controllers_are_called_what_they_are():
    site = f"{ON_ARRAY}, host_count: 2, volume_gb: 6000, wishes: {{witness: nothing}}"
    result = assess(design_of(site, "product: ad-domain-controller, instances: 2"))
    heading = cached_diagram_of_advice(result.advice, "en").headline.label
    assert str(heading) == "Not met for Mill: no witness"
    blueprint = result.assessment.blueprint
    label = protection_method_label(blueprint, blueprint.workloads["Orders"], Event.HOST, "en")
    assert label == "several domain controllers"


def test_a_shortage_is_mended_while_the_memory_of_another_site_is_unknown():
    site = "standing: yes, host_release: 2022, host_count: 1, local_controller: outside"
    system = "product: other, memory: 64, disk_gb: 100, disaster: {outage: 4 h, loss: 1 h}"
    design = parse(f"""
        schema: 1
        sites:
        - {{name: Mill, {site}, host_installed_memory: unknown}}
        - {{name: Colo, {site}, host_installed_memory: 96}}
        workloads:
        - {{name: Orders, site: Mill, second_copy: {{site: Colo}}, {system}}}
        - {{name: Stock, site: Colo, second_copy: {{site: Mill}}, {system}}}
    """).design
    rows = finding_rows(assess(design).advice, "en")
    assert any(row.change.startswith("Increase the memory of the host at Colo") for row in rows)
