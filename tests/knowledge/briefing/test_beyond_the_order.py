"""What a design needs beyond its order list is decided, and totals and "All" leave nobody out."""

import pytest

from documents.report import report
from facts.design_file import parse
from knowledge.briefing.assumption_kinds import AssumedAnswer
from knowledge.briefing.assumptions import assumptions_for
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.emphasis.preparations import preparations_for
from knowledge.estate.assessment.backup_notes import backup_notes
from knowledge.estate.assessment.model import Measure
from knowledge.estate.licensing.applications import vms_needing_own_product_licence
from knowledge.fixes.for_check import taking_cures
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.search.proposals.variants import recommended
from knowledge.text.briefing.assumptions import assumption_text
from tests.support.finished_designs import finished
from tests.support.random_systems import AS_OF, random_advice
from tests.support.screens.screen_driver import markdown, opened, plain

MAIN = """
schema: 1
sites:
- {name: Main, host_release: 2025, host_count: 3, host_memory: 256, host_cores: 16,
   daily_change_percent: 5, shared_storage: {%(storage)s: yes}, %(site)s}
%(others)s
workloads:
- {name: Work, site: Main, processors: 4, memory: 16, disk_gb: %(disk)s, %(workload)s}
"""
ANNEX = """- {name: Annex, role: dr, host_release: 2025, host_count: 1}
links: [{between: [Main, Annex], replica_mbps: %s}]"""
COPIED = "survive: {site: yes}, disaster: {outage: 4 h, loss: 1 h}"


def design_text(**stated):
    parts = {"storage": "iscsi", "site": "", "others": "", "disk": 500}
    return MAIN % {**parts, "workload": "product: other", **stated}


def designed(**stated):
    loaded = parse(design_text(**stated))
    assert loaded.design, loaded.problems
    return loaded.design


def advised(**stated):
    return finished(design_text(**stated), AS_OF, propose=True)


def to_arrange(advice, kind):
    return [task for task in preparations_for(advice) if task.kind == kind]


def unlicensed(advice):
    return vms_needing_own_product_licence(briefing_of(advice).blueprint)


@pytest.mark.slow
@pytest.mark.parametrize(("disk", "sold"), [(700, 20), (3100, 100), (10000, 200)])
def test_the_bandwidth_that_a_cure_plans_is_a_sold_speed_and_a_condition(disk, sold):
    before = advised(others=ANNEX % 5, disk=disk, workload=f"product: other, {COPIED}")
    row = next(row for row in briefing_of(before).assessment.rows if row.link)
    after = taking_cures.advice_after_cure(before, [row], cure_for_row(before, row), "Recovery")
    condition = briefing_of(after).conditions[0]
    assert [(change.today, change.value) for change in condition.changes] == [(5, sold)]
    is_tight = f"{sold} Mbps leaves hardly any bandwidth to spare." in report(after, "en")
    assert is_tight == (disk == 10000)  # it needs 194 Mbps


@pytest.mark.parametrize("mbps", [1000, "not-stated"])
def test_an_ample_or_ordered_line_is_no_condition(mbps):
    advice = advised(others=ANNEX % mbps, workload=f"product: other, {COPIED}")
    assert not any(condition.changes for condition in briefing_of(advice).conditions)


def test_the_space_that_a_cure_states_for_an_existing_array_stays_a_decision():
    owned = "existing: {storage: yes}, volume_gb: %d"
    before = recommended(designed(site=owned % 100), AS_OF)
    row = next(row for row in briefing_of(before).assessment.rows if row.measure is Measure.DISK)
    after = taking_cures.advice_after_cure(before, [row], cure_for_row(before, row), "Recovery")
    assert [task.sites[0] for task in to_arrange(after, "owned-storage")] == ["Main"]
    assert not to_arrange(advised(site=owned % 9000), "owned-storage")


@pytest.mark.slow
def test_all_servers_of_a_new_exchange_system_are_named_as_unlicensed():
    advice = advised(others=ANNEX % 1000, workload=f"product: exchange, {COPIED}")
    # The group gets a second member at the main site and one at the other.
    assert [vm.workload for vm in unlicensed(advice)] == ["Work"] * 3
    text = report(advice, "en")
    assert "Exchange licences" in text.split("To be quoted: ")[1].splitlines()[0]
    assert text.count("| Exchange licences | For 3 VMs and their users (CALs)") == 1


@pytest.mark.parametrize(
    "workload",
    [
        "exchange, deployment: dag, instances: 2, survive: {site: no}",
        "ad-domain-controller",
        "other",
    ],
)
def test_existing_servers_windows_roles_and_replicas_raise_no_application_licence(workload):
    advice = advised(site="standing: yes", others=ANNEX % 1000, workload=f"product: {workload}")
    assert not unlicensed(advice)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("product", "is_added"), [("exchange, deployment: dag", True), ("other", False)]
)
def test_a_repository_says_that_it_has_no_room_for_added_vms(product, is_added):
    limits = "tolerated: {outage: 30 min}, restore: {rto: 1 d, rpo: 1 d}, survive: {site: no}"
    blueprint = briefing_of(advised(workload=f"product: {product}, {limits}")).blueprint
    assert len(blueprint.machines_at("Main")) == 1 + is_added
    notes = {note.key: dict(note.values) for note in backup_notes(blueprint, "Main")}
    assert notes.get("backup.added-vms") == ({"names": "Work"} if is_added else None)


def test_what_s2d_assumes_is_not_said_of_a_standalone_host():
    for others, is_general in (("", True), (ANNEX % 1000, False)):
        assumptions = assumptions_for(advised(storage="s2d", others=others))
        (edition,) = (
            a for a in assumptions if a.statement == AssumedAnswer("host_edition", "datacenter")
        )
        assert (edition.names, edition.is_general) == (("Main",), is_general)


@pytest.mark.slow
def test_an_off_site_backup_is_not_called_a_second_site():
    advice = advised(
        site="offsite: {backup: yes}", workload="product: other, second_copy: {back_to: longer}"
    )
    (assumed,) = (
        a for a in assumptions_for(advice) if a.statement == AssumedAnswer("survive.site", "yes")
    )
    blueprint = briefing_of(advice).blueprint
    assert "second" not in assumption_text(blueprint, assumed, "en")
    assert "拠点" not in assumption_text(blueprint, assumed, "ja")


@pytest.mark.slow
def test_the_screen_counts_the_controller_that_is_added_at_a_plant():
    design = designed(
        others="- {name: Plant, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes},"
        " host_memory: 128}",
        workload="product: ad-domain-controller, instances: 2, survive: {site: no}}\n"
        "- {name: Line, site: Plant, product: other, memory: 4, processors: 2, disk_gb: 50,"
        " survive: {site: no, isolation: yes}",
    )
    assert "4 VMs on host clusters" in plain(markdown(opened("en", design, "architecture")))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_totals_assumptions_and_licences_leave_nobody_out(seed):
    advice = random_advice(seed)
    briefing = briefing_of(advice)
    blueprint = briefing.blueprint
    placed = [vm for site in blueprint.sites for vm in blueprint.machines_at(site)]
    running = sum(vm.certain and not vm.is_replica for vm in placed)
    assert sum(system.running_vm_count for system in briefing.systems) == running
    for assumed in assumptions_for(advice):
        if assumed.entity == "site":
            assert assumed.is_general == (set(assumed.names) == set(blueprint.sites))
    is_new = {site: not blueprint.clusters_at(site)[0].existing for site in blueprint.sites}
    needing = sum(
        system.running_vm_count
        if is_new[blueprint.workloads[system.workload].site]
        else system.added
        for system in briefing.systems
        if blueprint.workloads[system.workload].product in ("exchange", "other")
    )
    assert len(unlicensed(advice)) == needing
