"""The picture of one site, and the properties of all pictures over many designs."""

from dataclasses import replace
from pathlib import Path
from xml.etree import ElementTree

import pytest

from diagrams.dot import as_dot
from diagrams.picture.description import describe
from diagrams.picture.picture import Picture
from diagrams.rendering import render
from facts.design import Design, Entity
from facts.design_file import load
from facts.machines import Machine
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Status
from knowledge.estate.blueprint.model import Event
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import recommended
from knowledge.text.estate.failures import outage_text
from tests.support.each import each
from tests.support.hostile_texts import HOSTILE_TEXTS
from tests.support.large_design import large_design
from tests.support.picture_checks import (
    assessed,
    check,
    check_geometry,
    outline,
    overlap,
    parts,
    words,
    words_of,
)
from tests.support.random_designs import random_design
from tests.support.scenario_files import AS_OF, advice_for, scenarios

EXAMPLES = sorted((Path(__file__).parents[2] / "examples").glob("*.yaml"))
SVG = "{http://www.w3.org/2000/svg}"


@each("path", EXAMPLES, lambda path: path.stem)
def test_the_pictures_of_the_examples_are_sound(path):
    check(assessment_of(recommended(load(path).design, AS_OF)))


@each("seed", range(25))
def test_the_pictures_of_random_designs_are_sound(seed):
    check(assessment_of(advise(random_design(seed), AS_OF)), failures=2)


@each("scenario", scenarios()[::25], lambda scenario: scenario.name)
def test_the_pictures_of_some_scenarios_are_sound(scenario):
    check(assessment_of(advice_for(scenario.name)), failures=3)


@pytest.mark.slow
@each("scenario", scenarios(), lambda scenario: scenario.name)
def test_the_pictures_of_all_scenarios_are_sound(scenario):
    check(assessment_of(advice_for(scenario.name)), failures=3)


@pytest.mark.slow
def test_a_design_of_200_workloads_at_four_sites_stays_sound():
    check(assessment_of(advise(large_design(), AS_OF)))


SAN = "{name: Main, host_release: 2022, host_count: 3, shared_storage: {iscsi: yes}%s}"


def test_the_critical_workloads_are_named_and_the_others_counted():
    others = "".join(f"- {{name: A{n}, site: Main, product: other}}\n" for n in range(9))
    critical = "- {name: Zulu, site: Main, product: other, tolerated: {outage: 10 min}}\n"
    canvas = Picture(
        assessed(f"sites: [{SAN % ''}]\nworkloads:\n{others}{critical}"), "en"
    ).canvas()
    titles = words(canvas, "band")
    assert titles[0].startswith("Zulu")
    assert titles[-1].startswith("A3, A4, A5 and others")
    assert sum(chip.count for chip in parts(canvas, "chip") if chip.name == "running") == 10


def test_groups_that_find_no_row_continue_on_another_page():
    groups = "".join(
        f"- {{name: DB{n}, site: Main, product: sql-server, deployment: ag}}\n" for n in range(7)
    )
    picture = Picture(assessed(f"sites: [{SAN % ''}]\nworkloads:\n{groups}"), "en")
    assert len(picture.pages) == 2
    named = " ".join(word for index in (0, 1) for word in words(picture.canvas(index), "band"))
    assert all(f"DB{n}" in named for n in range(7))


@pytest.mark.parametrize(
    ("answers", "synchronous"),
    [
        ("deployment: ag", True),
        ("deployment: ag, survive: {site: yes}", True),
        ("deployment: ag, instances: 1, survive: {host: no, site: yes}", False),
        ("deployment: ag-asynchronous", False),
    ],
)
def test_an_availability_group_says_whether_its_local_replicas_are_synchronous(
    answers, synchronous
):
    sites = f"sites: [{SAN % ''}, {{name: Far, role: dr, host_release: 2022, host_count: 1}}]"
    workloads = f"workloads: [{{name: DB, site: Main, product: sql-server, {answers}}}]"
    picture = Picture(assessed(f"{sites}\n{workloads}"), "en")
    for text in (describe(picture), words(picture.canvas(), "band")[0]):
        assert "availability group" in text
        assert ("locally synchronous" in text) == synchronous


def test_only_what_the_blueprint_has_is_drawn():
    workload = "workloads: [{name: W, site: Main, product: other%s}]"
    plain = Picture(assessed(f"sites: [{SAN % ''}]\n{workload % ''}"), "en").canvas()
    assert [len(parts(plain, kind)) for kind in ("backup", "load-balancer", "switch")] == [0, 0, 2]
    site = SAN % (
        ", standing: yes, offsite: {backup: yes}, networks: {iscsi-host: {redundancy: single-nic}}"
    )
    farm = ", survive: {site: yes}, stateful: no, wishes: {guest_layer: load-balancer}"
    farm += "}, {name: Other, site: Main, product: other"
    picture = Picture(assessed(f"sites: [{site}]\n{workload % farm}"), "en")
    assert picture.topology.sites["Main"].storage_paths == 1
    other = picture.canvas()
    assert [len(parts(other, kind)) for kind in ("backup", "load-balancer", "switch")] == [1, 1, 2]


def test_a_failure_shows_times_votes_and_the_requirement_that_it_misses():
    assessment = assessed(
        f"sites: [{SAN % ''}]\nworkloads:\n"
        "- {name: DB, site: Main, product: sql-server, deployment: fci}\n"
        "- {name: APP, site: Main, product: other, tolerated: {outage: 30 s}}"
    )
    failure = next(failure for failure in assessment.failures if failure.id == "host")
    canvas = Picture(assessment, "en").after(failure)
    marks = [words_of(part)[0] for part in parts(canvas, "status") if part.name != "exempt"]
    assert all(any(outage_text(fate, "en") in mark for mark in marks) for fate in failure.fates)
    missed = {
        it.workload
        for it in assessment.rows
        if it.event is Event.HOST and it.status is Status.NOT_MET
    }
    assert missed == {"APP"}
    statuses = [part.name for part in parts(canvas, "status")]
    assert statuses[:2] == ["met switches", "not-met restarts"]
    assert marks[1].endswith("required 30 s")
    assert "keeps quorum: 2 of 3 votes" in words(canvas, "cluster")
    assert len(parts(canvas, "takeover")) == 2
    assert "guest cluster, VHD Set" in " ".join(words(canvas, "band"))


def test_the_headline_promises_nothing_that_the_assessment_denies():
    def headline(limit):
        workloads = f"workloads: [{{name: W, site: Main, product: other, tolerated: {limit}}}]"
        return Picture(assessed(f"sites: [{SAN % ''}]\n{workloads}"), "en").topology.headline[0]

    assert headline("{outage: 1 h}").startswith("Any one host may fail")
    assert (
        headline("{outage: 30 s}")
        == "Not met: if a host fails, W takes up to 6 min (required 30 s)"
    )


@each("name", HOSTILE_TEXTS[::3], ascii)
def test_hostile_names_stay_text(name):
    site = Entity(name, {"host_release": "2022", "host_count": 2, "shared_storage.iscsi": "yes"})
    workload = replace(site, answers={"site": name, "product": "other"})
    assessment = assessment_of(advise(Design(sites=(site,), workloads=(workload,)), AS_OF))
    canvas = Picture(assessment, "en").canvas()
    check_geometry(canvas)
    svg = ElementTree.fromstring(render(as_dot(canvas), "svg"))
    tags = {element.tag.removeprefix(SVG) for element in svg.iter()}
    assert tags <= {"svg", "g", "title", "polygon", "polyline", "path", "ellipse", "text"}
    drawn = "".join("".join(element.itertext()) for element in svg.iter(f"{SVG}text"))
    assert "".join(drawn.split()) == "".join("".join(words(canvas)).split())


def test_what_is_still_open_is_drawn_as_open():
    site = Entity("Main", {"host_release": "2022", "shared_storage.iscsi": "unknown"})
    design = Design(sites=(site,), workloads=(Entity("W", {"site": "Main", "product": "other"}),))
    canvas = Picture(assessment_of(advise(design, AS_OF)), "en").canvas()
    assert "still to be counted" in words(canvas, "title")[-1]
    assert "still open" in words(canvas, "cluster")[0]


def test_a_shortage_is_marked_on_its_cluster():
    def bar(memory):
        workloads = (
            f"workloads: [{{name: W, site: Main, product: other, instances: 6, memory: {memory}}}]"
        )
        assessment = assessed(f"sites: [{SAN % ', host_memory: 100'}]\n{workloads}")
        return words(Picture(assessment, "en").canvas(), "cluster")

    assert "host lost: VMs need 240 GB RAM, 200 GB is left" in bar(40)  # 6 x 40 on 2 x 100
    assert not any("needs" in text for text in bar(20))


@pytest.mark.parametrize("azure", ["no", "yes"])
def test_the_disk_witness_of_guests_stands_clear_of_the_drives_and_names_its_owner(azure):
    picture = Picture(
        assessed(
            "sites:\n- {name: A, host_release: 2025, host_count: 3, shared_storage: {s2d: yes},"
            f" witness: {{azure: {azure}}}}}\n"
            "- {name: B, host_release: 2025, host_count: 3, role: dr}\nworkloads:\n"
            "- {name: MES, site: A, product: sql-server, deployment: fci, survive: {site: yes}}"
        ),
        "en",
    )
    canvas = picture.canvas(0)
    (disk,) = (part for part in parts(canvas, "witness") if part.name == "storage")
    assert {"Disk witness", "for MES"} <= set(words(canvas, "witness"))
    assert not any(overlap(outline(disk), outline(pool)) for pool in parts(canvas, "storage"))


@pytest.mark.parametrize(
    ("site", "switches", "fate"),
    [
        ("host_count: 1", 1, "cut-off"),
        ("host_count: 3, shared_storage: {iscsi: yes}", 2, "unaffected"),
        ("host_count: 3, host_trust: unknown", 2, "unaffected"),
    ],
)
def test_the_switches_drawn_agree_with_what_their_failure_does(site, switches, fate):
    assessment = assessed(
        f"sites: [{{name: Main, host_release: 2025, {site}}}]\n"
        "workloads: [{name: W, site: Main, product: other}]"
    )
    assert len(parts(Picture(assessment, "en").canvas(), "switch")) == switches
    (failure,) = (failure for failure in assessment.failures if failure.id == "switch")
    assert [outcome.what for outcome in failure.fates] == [fate]


def test_iscsi_passes_the_switches_that_carry_everything_else():
    workloads = "workloads: [{name: W, site: Main, product: other}]"
    canvas = Picture(assessed(f"sites: [{SAN % ''}]\n{workloads}"), "en").canvas()
    assert words(canvas, "storage-path") == ["A", "B"]
    assert len(parts(canvas, "switch")) == 2


def test_unnamed_machines_of_one_kind_share_a_band_whatever_their_status():
    site = Entity("Main", {"host_release": "2025", "host_count": 3, "shared_storage.iscsi": "yes"})
    workloads = tuple(
        Entity(
            "",
            {"site": "Main", "product": "other", "guest_system": system},
            tuple(Machine(f"{system}-{number}") for number in range(3)),
        ).named_by_advisor(f"Machines ({system})")
        for system in ("2003", "2022")
    )
    picture = Picture(assessment_of(advise(Design({}, (site,), (), workloads), AS_OF)), "en")
    (title,) = words(picture.canvas(), "band")
    assert title.startswith("General servers")
    assert words(picture.canvas(), "status")[0].startswith("3 not supported")


def test_a_machine_that_restarts_without_a_requirement_is_not_called_unprotected():
    workloads = (
        "workloads: [{name: Apps, site: Main, product: other, instances: 2},"
        " {name: Licence, site: Main, product: other, survive: {host: no}}]"
    )
    headline = Picture(assessed(f"sites: [{SAN % ''}]\n{workloads}"), "en").headline(0)[0]
    assert headline.startswith("Any one host may fail: every service is back within 6 min")
    assert "not protected" not in headline


@pytest.mark.parametrize(("members", "apart"), [(3, True), (4, False)])
def test_members_are_said_to_stay_apart_only_if_every_group_can(members, apart):
    workloads = (
        "workloads: [{name: Post, site: Main, product: exchange, deployment: dag},"
        f" {{name: Mail, site: Main, product: exchange, deployment: dag, instances: {members}}}]"
    )
    canvas = Picture(assessed(f"sites: [{SAN % ''}]\n{workloads}"), "en").canvas()
    assert any(text.startswith("Members") for text in words(canvas, "legend")) == apart


def test_a_farm_that_waits_for_the_only_controller_says_so():
    assessment = assessed(
        f"sites: [{SAN % ''}]\nworkloads:\n"
        "- {name: DC, site: Main, product: ad-domain-controller, instances: 1}\n"
        "- {name: Web, site: Main, product: web-server, instances: 2, stateful: no,"
        " deployment: farm, wishes: {guest_layer: guest-nlb}}"
    )
    failure = next(failure for failure in assessment.failures if failure.id == "host")
    canvas = Picture(assessment, "en").after(failure)
    assert "waits for DC, 2 to 6 min" in words(canvas, "status")


def test_bands_have_distinct_names_without_the_only_tier():
    kinds = [("other", 40), ("sql-server", 9), ("file-server", 8), ("exchange", 7)]
    kinds += [("ad-domain-controller", 2), ("web-server", 3), ("other", 2), ("other", 1)]
    workloads = "".join(
        f"- {{name: W{n}, generated_name: W{n}, site: Main, product: {product}, instances: {count},"
        " tier: Standard}\n"
        for n, (product, count) in enumerate(kinds)
    )
    design = f"tiers: [{{name: Standard}}]\nsites: [{SAN % ''}]\nworkloads:\n{workloads}"
    texts = words(Picture(assessed(design), "en").canvas(), "band")
    assert sum("General servers" in text for text in texts) == 1
    assert not any("Standard" in text for text in texts)
