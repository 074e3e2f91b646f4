"""An update reports what has become of each replica, and the design counts on no lost one."""

from dataclasses import replace

import pytest

from documents.report import report
from facts.design import Entity
from facts.design_file import parse, write
from facts.planned.values import (
    answers_of_today,
    planned_values_by_question,
    with_planned_values_added,
)
from facts.sections.overrides import Override
from tests.support.finished_designs import finished
from tests.support.inputs.hyper_v_exports import (
    export,
    imported_text,
    primary,
    replica,
    update,
    vm,
    with_answers,
)

METHOD, INTERVAL, TARGET = "wishes.second_copy", "wishes.replica_interval", "second_copy.site"


def main(*machines):
    return export("HVCL", {"HV01": [vm("DC01"), *machines], "HV02": [vm("DC02")]})


def recovery(*machines, host="DR01"):
    return export("", {host: machines})


BEFORE = main(primary("SQL01"), primary("FS01")), recovery(replica("SQL01"), replica("FS01"))
LOST = main(vm("SQL01"), primary("FS01")), recovery(replica("FS01"))
GET_VM = b"""Name,ProcessorCount,MemoryStartup,ReplicationMode
DC01,2,8589934592,None
DC02,2,8589934592,None
SQL01,2,8589934592,None
FS01,2,8589934592,Primary
"""


def updated(text, *files):
    """The design and the summary of an update, which must find nothing to do a second time."""
    outcome = update(text, *files)
    assert update(outcome.design, *files).design == outcome.design
    return parse(outcome.design).design, outcome.summary


def replication(design):
    """The method, the site and the interval that each VM with any of them has today."""
    return {
        machine.name: values
        for workload in design.workloads
        for machine in workload.machines
        if any(values := tuple(map(answers_of_today(workload).get, (METHOD, TARGET, INTERVAL))))
    }


def with_workload(text, name, change):
    design = parse(text).design
    workloads = (change(each) if each.name == name else each for each in design.workloads)
    return write(replace(design, workloads=tuple(workloads)))


@pytest.mark.parametrize(
    "files",
    [
        pytest.param(LOST, id="both files"),
        pytest.param(LOST[:1], id="the main site alone"),
        pytest.param(LOST[1:], id="the recovery site alone"),
        pytest.param((LOST[0], BEFORE[1]), id="a stale replica remains"),
        pytest.param((BEFORE[0], LOST[1]), id="the replica was deleted"),
        pytest.param([("vms.csv", GET_VM)], id="Get-VM"),
    ],
)
def test_a_lost_replica_is_reported_and_no_longer_counted(files):
    before = parse(text := imported_text(*BEFORE)).design
    design, summary = updated(text, *files)
    assert replication(design)["SQL01"][0] == "nothing"
    assert design.workload("SQL01").answers["survive.site"] == "yes"
    assert design.sites == before.sites
    assert design.workload("FS01").answers == before.workload("FS01").answers
    assert "- No longer replicated: SQL01" in summary
    assert "VMs added: 0, removed: 0, resized: 0, otherwise changed: 1." in summary


def test_a_lost_replica_is_reported_in_japanese():
    summary = update(imported_text(*BEFORE), *LOST, language="ja").summary
    assert "- レプリカの消失: SQL01" in summary


def test_the_recovery_host_stays_at_its_site_when_the_last_replica_is_lost():
    text = imported_text(*BEFORE)
    design, _ = updated(text, main(vm("SQL01"), vm("FS01")), recovery())
    assert design.sites == parse(text).design.sites
    assert {method for method, *_ in replication(design).values()} == {"nothing"}


def test_a_list_without_the_column_changes_no_replica():
    text = imported_text(*BEFORE)
    rows = "".join(f"{name},2,8\n" for name in ("DC01", "DC02", "SQL01", "FS01"))
    assert update(text, ("list.csv", f"Name,vCPU,Memory (GB)\n{rows}".encode())).design == text


def test_only_the_vm_that_lost_its_replica_leaves_the_protection_of_its_workload():
    names = ("APP01", "APP02", "APP03")
    text = imported_text(main(*map(primary, names), vm("WEB")), recovery(*map(replica, names)))
    group = "APP01 … APP03"
    text = with_answers(
        with_answers(text, group, {"disaster.loss": 900}), "WEB", {"depends_on": group}
    )
    text = with_workload(
        text, group, lambda it: with_planned_values_added(it, {INTERVAL: "30-seconds"})
    )
    design, summary = updated(
        text,
        main(primary("APP01"), vm("APP02"), primary("APP03"), vm("WEB")),
        recovery(replica("APP01"), replica("APP03")),
    )
    methods = {name: values[0] for name, values in replication(design).items()}
    assert methods == {"APP01": "hyper-v-replica", "APP02": "nothing", "APP03": "hyper-v-replica"}
    assert design.workload("APP02").answers["disaster.loss"] == 900
    assert planned_values_by_question(design.workload("APP02")) == {INTERVAL: "30-seconds"}
    assert design.workload("WEB").answers["depends_on"] == f"{group}, APP02"
    assert [line for line in summary if "No longer" in line] == ["- No longer replicated: APP02"]


def test_vms_that_work_together_stay_together_and_need_all_their_replicas():
    text = imported_text(
        main(primary("WEB01"), primary("WEB02")), recovery(replica("WEB01"), replica("WEB02"))
    )
    text = with_answers(text, "WEB01 + WEB02", {"shares_load": "yes", "deployment": "farm"})
    design, summary = updated(text, main(primary("WEB01"), vm("WEB02")), recovery(replica("WEB01")))
    farm = design.workload("WEB01 + WEB02")
    assert (len(farm.machines), farm.answers[METHOD]) == (2, "nothing")
    assert "- No longer replicated: WEB02 (WEB01 + WEB02)" in summary


def test_a_new_vm_without_a_replica_does_not_inherit_one():
    text = imported_text(main(primary("APP01")), recovery(replica("APP01")))
    design, summary = updated(text, main(primary("APP01"), vm("APP02")))
    assert replication(design).get("APP02", ("nothing",))[0] == "nothing"
    assert not any("No longer" in line or "any more" in line for line in summary)


@pytest.mark.parametrize("first", [LOST, (main(vm("SQL01"), vm("FS01")),)])
def test_a_vm_that_became_replicated_is_counted_as_in_a_fresh_import(first):
    design, summary = updated(imported_text(*first), *BEFORE)
    fresh = parse(imported_text(*BEFORE)).design
    assert replication(design) == replication(fresh)
    assert [site.answers for site in design.sites] == [site.answers for site in fresh.sites]
    assert any(line.startswith("- Now replicated: SQL01") for line in summary)


def test_a_replica_that_is_set_up_again_is_counted_again():
    text = imported_text(*BEFORE)
    assert updated(update(text, *LOST).design, *BEFORE)[0] == parse(text).design


def test_a_replica_that_moved_is_counted_at_its_new_site():
    files = BEFORE[0], recovery(replica("FS01")), recovery(replica("SQL01"), host="DR02")
    design, summary = updated(imported_text(*BEFORE), *files)
    assert replication(design)["SQL01"] == ("hyper-v-replica", "DR02", "5-minutes")
    assert [site.answers["host_count"] for site in design.sites] == [2, 1, 1]
    assert "- Replication changed: SQL01: Replica site DR01 → DR02" in summary


def test_an_unknown_host_in_place_of_the_recovery_host_is_pointed_out():
    files = BEFORE[0], recovery(replica("SQL01"), replica("FS01"), host="DR02")
    _, summary = updated(imported_text(*BEFORE), *files)
    assert any(line.endswith("at the site shown: DR02 → DR01") for line in summary)


@pytest.mark.parametrize("count", [1, 2])
def test_another_interval_is_taken_even_from_the_main_site_alone(count):
    files = main(primary("SQL01", 900), primary("FS01")), BEFORE[1]
    design, summary = updated(imported_text(*BEFORE), *files[:count])
    assert replication(design)["SQL01"] == ("hyper-v-replica", "DR01", "15-minutes")
    assert "- Replication changed: SQL01: Interval (seconds) 300 → 900" in summary


def test_an_extended_replica_is_not_taken_for_the_first():
    third = recovery(replica("SQL01", 900, "ExtendedReplica"), host="ZZ03")
    design = parse(imported_text(third, *BEFORE)).design
    assert replication(design)["SQL01"] == ("hyper-v-replica", "DR01", "5-minutes")


def test_another_method_that_the_user_stated_stays_and_a_conflict_is_reported():
    text = with_answers(imported_text(*BEFORE), "SQL01", {METHOD: "vendor-replication"})
    assert update(text, *LOST).design == text
    outcome = update(text, *BEFORE)
    assert outcome.design == text
    assert any(line.startswith("- Value kept, please check: SQL01") for line in outcome.summary)


def test_a_replica_that_is_only_presumed_ends_when_the_export_shows_none():
    text = with_answers(imported_text(*LOST), "SQL01", {"survive.site": "yes", TARGET: "DR01"})
    assert replication(updated(text, *LOST)[0])["SQL01"][0] == "nothing"


def test_a_wish_for_a_replica_at_a_site_that_is_still_to_be_built_stays():
    design = parse(imported_text(*LOST)).design
    new_site = Entity("Osaka", {"host_release": "2025"})
    text = write(replace(design, sites=(*design.sites, new_site)))
    text = with_answers(text, "SQL01", {METHOD: "hyper-v-replica", TARGET: "Osaka"})
    assert update(text, *LOST).design == text


def test_a_planned_replica_stays_planned_until_an_export_shows_it():
    lost = update(imported_text(*BEFORE), *LOST).design
    plan = {METHOD: "hyper-v-replica"}
    text = with_workload(lost, "SQL01", lambda it: with_planned_values_added(it, plan))
    assert update(text, *LOST).design == text
    done = updated(text, *BEFORE)[0].workload("SQL01")
    assert (done.answers[METHOD], planned_values_by_question(done)) == ("hyper-v-replica", {})


def test_an_override_that_still_asks_for_a_lost_replica_is_pointed_out():
    override = Override("second_copy", "hyper-v-replica", "Agreed", "Sato")
    text = with_workload(
        imported_text(*BEFORE), "SQL01", lambda it: replace(it, overrides=(override,))
    )
    assert any("override still counts" in line for line in update(text, *LOST).summary)


def test_domain_controllers_with_a_partner_at_the_other_site_are_not_called_unreplicated():
    def files(state, replicas):
        home = export("HVCL", {"HV01": [state("DC01"), primary("FS01")], "HV02": [state("DC02")]})
        return home, recovery(vm("DC03"), *map(replica, ("FS01", *replicas)))

    design, _ = updated(imported_text(*files(primary, ("DC01", "DC02"))), *files(vm, ()))
    assert replication(design)["DC01"] == ("none", "none", "none")


@pytest.mark.slow
def test_the_rationale_promises_no_failover_to_a_lost_replica():
    def files(sql, *replicas):
        hosts = {
            "HV01": [vm("DC01"), sql],
            "HV02": [vm("DC02"), primary("APP01")],
            "HV03": [primary("FS01"), vm("PRINT01")],
        }
        return export("HVCL", hosts), recovery(
            *map(replica, (*replicas, "APP01", "FS01")), vm("DC03")
        )

    text = update(imported_text(*files(primary("SQL01"), "SQL01")), *files(vm("SQL01"))).design
    rationale = report(finished(text, "2027-01-10", propose=True), "en")
    assert "| **Act now** | When HVCL is lost, SQL01 would stay down." in rationale
    assert "| SQL01 | Must recover | **Not met**: all data is lost |" in rationale
    assert "replicates 2 of them to DR01" in rationale
