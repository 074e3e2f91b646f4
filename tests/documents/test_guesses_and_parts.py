"""A guess is listed as an assumption, and what holds for some VMs of a system names those."""

import random
import re
from dataclasses import replace

import pytest

from diagrams.topology.diagram import Diagram
from documents.report import appendices, report
from facts.design import SIZES, Design, Entity
from facts.design_file import parse, write
from facts.sections.machines import Machine
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.subjects.concerned import (
    machines_of_rows,
    machines_with_finding,
    machines_without_disk_size,
)
from knowledge.briefing.subjects.separation import vms_kept_apart
from knowledge.estate.blueprint.machine_set import machine_set_from_vms
from knowledge.reasoning.advisor import advise
from knowledge.tables.typical_sizes import size_questions_still_at_preset
from screens.session.design_edits import Place, blank_design, with_answers_at_place
from screens.session.role_edits import with_new_workload_for_product
from tests.support.outputs.design_chapters import settings
from tests.support.outputs.diagram_checks import check
from tests.support.outputs.rationale import chapter, findings, rows, shown_text

AS_OF = "2026-12-30"
SITE = {"host_release": "2025", "host_count": 3, "shared_storage.iscsi": "yes"}
UNSUPPORTED = {"guest_system": "other", "obstacles": frozenset({"unsupported-guest"})}
RAW = {"obstacles": frozenset({"raw-disk"})}


def vm(name, **fields):
    return replace(Machine(name, 2, 4, 80, guest_system="2022"), **fields)


def advised(*machines, site=None, **answers):
    answers = {"site": "S", "product": "other", "guest_system": "2022", **answers}
    workloads = (Entity("Servers", answers, machines),)
    return advise(Design(sites=(Entity("S", SITE | (site or {})),), workloads=workloads), AS_OF)


def assumed(text, words):
    """The sentences with these words among the assumptions to confirm."""
    listed = shown_text(chapter(text, "Assumptions to confirm"))
    return [own for own in re.split(r"(?<=\.)\s", listed) if words in own]


@pytest.mark.slow
def test_like_named_vms_are_an_assumption_until_they_are_confirmed():
    machines = vm("web1", pair="web"), vm("web2", pair="web"), vm("batch")
    guessed = report(advised(*machines, shares_load="to-confirm"), "en")
    assert settings(guessed, "anti-affinity") == settings(guessed, "apart") == []
    assert assumed(guessed, "may share the load")
    assert assumed(guessed, "No failover is assumed (applies to web1 and web2).")
    confirmed = report(advised(*machines, shares_load="yes"), "en")
    (row,) = settings(confirmed, "anti-affinity")
    assert row["Value"].startswith("web1 and web2: servers on different hosts")
    assert assumed(confirmed, "may share the load") == []


@pytest.mark.slow
def test_more_partners_than_hosts_are_not_said_to_be_on_different_hosts():
    machines = (vm(f"web{number}", pair="web") for number in range(4))
    (row,) = settings(report(advised(*machines, shares_load="yes"), "en"), "anti-affinity")
    assert row["Value"].startswith("Servers spread over the hosts")


@pytest.mark.slow
@pytest.mark.parametrize(("stated", "count"), [({}, 1), ({"stateful": "no"}, 0)])
def test_keeping_no_data_is_an_assumption_unless_it_is_stated(stated, count):
    text = report(advised(vm("portal"), product="web-server", **stated), "en")
    assert len(assumed(text, "are stateless")) == count


@pytest.mark.slow
def test_correcting_one_size_leaves_the_others_typical():
    place = Place("workload", ("File server",))
    design = with_new_workload_for_product(blank_design("en"), "file-server", "en")
    assert size_questions_still_at_preset(design.workloads[0]) == SIZES
    design = parse(write(with_answers_at_place(design, place, {"disk_gb": 6000}))).design
    text = report(advise(replace(design, sites=(Entity("Site 1", SITE),)), AS_OF), "en")
    assert assumed(text, "The sizing uses typical values for the vCPUs and memory.")
    assert "6,000 (typical: vCPUs and memory)" in chapter(text, "Appendix: VMs")
    memory = design.workloads[0].answers["memory"]
    assert (
        size_questions_still_at_preset(
            with_answers_at_place(design, place, {"memory": memory}).workloads[0]
        )
        == ()
    )


@pytest.mark.slow
def test_raw_disks_and_missing_sizes_are_told_of_the_vms_that_have_them():
    advice = advised(vm("alpha"), vm("archive", **RAW), vm("bravo", disk_gb=None))
    text = report(advice, "en")
    (risk,) = (row for row in rows(text, "Risk") if row["Risk"].startswith("Raw disks"))
    assert risk["What can happen"].endswith("This applies to archive.")
    assert f"{risk['Risk']}: archive" in chapter(text, "Main risks")
    assert "For archive, a backup from the hosts may leave out data on shared or directly" in text
    assert "No disk size is specified for bravo." in text


@pytest.mark.slow
def test_the_miss_of_one_vm_is_told_of_it_alone():
    advice = advised(vm("buyer"), vm("clerk"), vm("till", **UNSUPPORTED))
    text = report(advice, "en")
    (problem,) = (row["Issue"] for row in findings(text) if "guest OS" in row["Issue"])
    assert re.findall("buyer|clerk|till|Servers", problem) == ["till"]
    assert "Not met, affects only till" in text
    picture = Diagram(briefing_of(advice), "en")
    (band,) = picture.topology.bands.values()
    assert band.only_affected.names == ("till",)
    assert picture.headline.label.names == ("till",)
    check(briefing_of(advice).assessment)


def names_in(blueprint, concerned):
    whole = (vm.name for name in concerned.workloads for vm in blueprint.workloads[name].machines)
    return {*whole, *concerned.machines}


@pytest.mark.parametrize("seed", range(8))
def test_each_statement_means_exactly_the_vms_of_which_it_is_true(seed):
    source = random.Random(seed)
    traits = {"old": UNSUPPORTED, "raw": RAW, "unsized": {"disk_gb": None}, "pair": {"pair": "p"}}
    drawn = source.choices([*traits, "plain"], k=source.randint(0, 6))
    kinds = source.sample([*traits, "pair", *drawn], k=5 + len(drawn))
    machines = [vm(f"{kind}{n}", **traits.get(kind, {})) for n, kind in enumerate(kinds)]
    briefing = briefing_of(advised(*machines, shares_load="to-confirm"))
    blueprint = briefing.blueprint
    expected = {
        kind: {f"{kind}{n}" for n, own in enumerate(kinds) if own == kind} for kind in traits
    }
    found = {
        "old": machines_of_rows(blueprint, briefing.misses[0].rows),
        "raw": machines_with_finding(blueprint, ["Servers"], "raw-disks-not-in-host-backup"),
        "unsized": machines_without_disk_size(blueprint, ["Servers"]),
        "pair": machine_set_from_vms(blueprint, vms_kept_apart(blueprint).lookalikes),
    }
    assert {kind: names_in(blueprint, own) for kind, own in found.items()} == expected
    (group,) = briefing.groups_of_similar_systems
    assert set(group.traits.only_affected) == expected["old"]


@pytest.mark.slow
def test_space_that_is_typed_in_tb_is_shown_in_the_same_tb():
    advice = advised(vm("alpha"))
    text = write(advice.design).replace("host_count: 3", "host_count: 3\n  volume_gb: 40 TB")
    advice = advise(parse(text).design, AS_OF)
    text = report(advice, "en")
    (disk,) = (row for row in rows(text, "Resource") if row["Resource"] == "Disk space")
    assert disk["Available"] == "40.0 TB"
    assert "40.0 TB" in chapter(text, "1. Summary")
    assert "drive makers" not in text
    assert "| 40 TB |" in appendices(advice, "en")["answers"]


@pytest.mark.slow
def test_an_unsupported_guest_is_to_be_replaced_and_does_not_count_as_unchecked():
    others = (vm(name, guest_system="other") for name in ("a", "b"))
    text = report(advised(*others, vm("xp", **UNSUPPORTED), guest_system="other"), "en")
    assert "supports 2 VMs whose" in text
    assert "Upgrade, retire or leave out" in text
