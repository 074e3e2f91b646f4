"""What holds of every picture: nothing overlaps, everything adds up, failures are told truly."""

from collections import Counter
from dataclasses import replace
from itertools import combinations
from pathlib import Path
from xml.etree import ElementTree

import pytest

from diagrams.canvas import HEIGHT, WIDTH, Line, Rect, Shape, Text
from diagrams.dot import as_dot
from diagrams.picture.description import describe
from diagrams.picture.paging import Overview, Page
from diagrams.picture.picture import Picture
from diagrams.rendering import render
from facts.design import Design, Entity
from facts.design_file import load, parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Status
from knowledge.estate.blueprint.model import Event
from knowledge.estate.capacity.failures import FATES
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.estate.failures import outage_text
from tests.support.each import each
from tests.support.hostile_texts import HOSTILE_TEXTS
from tests.support.large_design import large_design
from tests.support.random_designs import random_design
from tests.support.scenario_files import AS_OF, advice_for, scenarios

EXAMPLES = sorted((Path(__file__).parents[2] / "examples").glob("*.yaml"))
PAGE = Rect(0, 0, WIDTH, HEIGHT)
INSIDE = (("witness", "site"), ("witness", "storage"))
SVG = "{http://www.w3.org/2000/svg}"


def assessed(text):
    loaded = parse(f"schema: 1\n{text}")
    assert loaded.design, loaded.problems
    return assessment_of(recommended(loaded.design, AS_OF))


def parts(canvas, kind):
    return [part for part in canvas.parts if part.kind == kind]


def words(canvas, kind=None):
    return [
        element.text + element.tail
        for part in canvas.parts
        if kind in (None, part.kind)
        for element in part.elements
        if isinstance(element, Text)
    ]


def overlap(first, second):
    across = min(first.right, second.right) - max(first.left, second.left)
    down = min(first.bottom, second.bottom) - max(first.top, second.top)
    return across > 0.5 and down > 0.5


def inside(inner, outer):
    return (
        inner.left >= outer.left - 1
        and inner.top >= outer.top - 1
        and inner.right <= outer.right + 1
        and inner.bottom <= outer.bottom + 1
    )


def outline(part):
    return next((it.rect for it in part.elements if isinstance(it, Shape)), None)


def check_geometry(canvas):
    elements = [element for part in canvas.parts for element in part.elements]
    texts = [element for element in elements if isinstance(element, Text)]
    assert min(text.size for text in texts) * 800 / WIDTH >= 11
    for element in elements:
        if isinstance(element, Line):
            assert all(inside(Rect(*point, 0, 0), PAGE) for point in element.points)
        else:
            assert element.rect.width > 0
            assert inside(element.rect, PAGE), element
    for first, second in combinations(texts, 2):
        assert not overlap(first.rect, second.rect), (first.text, second.text)
    frames = [outline(part) for part in parts(canvas, "site")]
    bands = [outline(part) for part in parts(canvas, "band") if part.count]
    lanes = [outline(part) for part in parts(canvas, "host")]
    for rects in (frames, bands, lanes):
        assert not any(overlap(*pair) for pair in combinations(rects, 2))
    assert all(any(inside(lane, frame) for frame in frames) for lane in lanes)
    for part in canvas.parts:
        own = [it.rect for it in part.elements if isinstance(it, Text)]
        if part.kind in ("site", "cluster", "storage", "host", "effect"):
            assert all(inside(rect, outline(part)) for rect in own), (part.kind, part.name)
        elif part.kind == "band":
            assert all(any(inside(rect, band) for band in bands) for rect in own), part.name
        elif part.kind in ("switch", "load-balancer") or (part.kind, part.name) in INSIDE:
            assert all(any(inside(rect, frame) for frame in frames) for rect in own), part.kind


def check_counts(picture, index, canvas):
    """Each cluster of a page has all its hosts, machines and witnesses there."""
    blueprint, page = picture.assessment.blueprint, picture.pages[index]
    names = [cluster.name for cluster in page.clusters]
    drawn = {kind: Counter() for kind in ("host", "band")}
    for kind, counter in drawn.items():
        for part in parts(canvas, kind):
            counter[part.name] += part.count
    witnesses = on_hosts = copies = 0
    left = {cluster.name for cluster in page.left}
    for name in names:
        cluster = blueprint.clusters[name]
        assert drawn["host"][name] == (cluster.hosts or 0)
        assert drawn["band"][name] == sum(vm.certain for vm in blueprint.machines_on(name)), name
        own = [it for workload in blueprint.parts.values() for it in workload if it.cluster == name]
        guests = [it.group.witness for it in own if it.group and it.group.witness]
        witnesses += bool(cluster.witness) + len(guests)
        on_hosts += sum(witness.location == "hosts" for witness in guests)
        copies += sum(
            vm.certain and vm.cluster in names and (vm.cluster in left) != (name in left)
            for workload in own
            for vm in workload.machines
        )
    assert sum(part.count for part in parts(canvas, "witness")) == witnesses, on_hosts
    assert sum(part.count for part in parts(canvas, "copy")) == copies


def check_failure(picture, failure):
    canvas, page = picture.after(failure), picture.pages[picture.page_of(failure)]
    check_geometry(canvas)
    unmoved = picture.canvas(picture.page_of(failure))
    for kind in ("site", "host", "cluster"):
        assert [*map(outline, parts(canvas, kind))] == [*map(outline, parts(unmoved, kind))]
    marks = Counter(part.name.split()[0] for part in parts(canvas, "effect"))
    fates = {name: fate for fate in failure.fates for name in fate.workloads}
    for band in page.bands:
        if band.cluster == failure.cluster and band.services and not band.received:
            own = [fates[name] for service in band.services for name in service.workloads]
            gravest = max(own, key=lambda fate: FATES.index(fate.what))
            assert marks[gravest.what], (failure.id, gravest.what)
            marks[gravest.what] -= 1
    if failure.id != "domain-controller":
        assert parts(canvas, "cross"), failure.id


def check(assessment, *, failures=1):
    for language in LANGUAGES:
        picture = Picture(assessment, language)
        shown = {
            it.name for page in picture.pages if isinstance(page, Page) for it in page.clusters
        }
        assert shown == set(assessment.blueprint.clusters)
        for index, page in enumerate(picture.pages):
            canvas = picture.canvas(index)
            check_geometry(canvas)
            if isinstance(page, Page):
                check_counts(picture, index, canvas)
        for failure in assessment.failures[LANGUAGES.index(language) :: 2 * failures]:
            check_failure(picture, failure)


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


def branches(count):
    sites = "".join(
        f"- {{name: S{number}, host_release: 2025, host_count: 2, shared_storage: {{s2d: yes}}}}\n"
        for number in range(count)
    )
    workloads = "".join(
        f"- {{name: W{number}, site: S{number}, product: other, survive: {{site: yes}},"
        " second_copy: {site: S0}}\n"
        for number in range(1, count)
    )
    return assessed(f"sites:\n{sites}workloads:\n{workloads}")


def test_from_three_sites_on_overviews_come_first_and_show_every_site():
    assert not any(isinstance(page, Overview) for page in Picture(branches(2), "en").pages)
    picture = Picture(branches(12), "en")
    overviews = [index for index, page in enumerate(picture.pages) if isinstance(page, Overview)]
    assert overviews == [0, 1]
    cards = {part.name for index in overviews for part in parts(picture.canvas(index), "site")}
    assert cards == {f"S{number}" for number in range(12)}
    assert (
        sum(part.count for index in overviews for part in parts(picture.canvas(index), "copy"))
        == 11
    )
    check_geometry(picture.canvas(0))


SAN = "{name: Main, host_release: 2022, host_count: 3, shared_storage: {iscsi: yes}%s}"


def test_the_critical_workloads_are_named_and_the_others_counted():
    others = "".join(f"- {{name: A{n}, site: Main, product: other}}\n" for n in range(9))
    critical = "- {name: Zulu, site: Main, product: other, tolerated: {outage: 10 min}}\n"
    canvas = Picture(
        assessed(f"sites: [{SAN % ''}]\nworkloads:\n{others}{critical}"), "en"
    ).canvas()
    titles = words(canvas, "band")
    assert titles[0].startswith("Zulu")
    assert "+ 6 machines" in titles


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
    assert [len(parts(plain, kind)) for kind in ("offsite", "load-balancer", "switch")] == [0, 0, 2]
    site = SAN % (
        ", standing: yes, offsite: {backup: yes}, networks: {iscsi-host: {redundancy: single-nic}}"
    )
    farm = ", survive: {site: yes}, stateful: no, wishes: {guest_layer: load-balancer}"
    farm += "}, {name: Other, site: Main, product: other"
    picture = Picture(assessed(f"sites: [{site}]\n{workload % farm}"), "en")
    assert picture.topology.sites["Main"].storage_paths == 1
    other = picture.canvas()
    assert [len(parts(other, kind)) for kind in ("offsite", "load-balancer", "switch")] == [1, 1, 2]


def test_a_failure_shows_times_votes_and_the_requirement_that_it_misses():
    assessment = assessed(
        f"sites: [{SAN % ''}]\nworkloads:\n"
        "- {name: DB, site: Main, product: sql-server, deployment: fci}\n"
        "- {name: APP, site: Main, product: other, tolerated: {outage: 30 s}}"
    )
    failure = next(failure for failure in assessment.failures if failure.id == "host")
    canvas = Picture(assessment, "en").after(failure)
    marks = words(canvas, "effect")
    assert all(any(outage_text(fate, "en") in mark for mark in marks) for fate in failure.fates)
    missed = {
        it.workload
        for it in assessment.rows
        if it.event is Event.HOST and it.status is Status.NOT_MET
    }
    assert missed == {"APP"}
    assert [mark.startswith("NOT MET") for mark in marks] == [False, True]
    assert "keeps quorum: 2 of 3 votes" in words(canvas, "cluster")
    assert len(parts(canvas, "takeover")) == 2
    assert "guest cluster, VHD Set" in words(canvas, "band")[0]


def test_the_headline_promises_nothing_that_the_assessment_denies():
    def headline(limit):
        workloads = f"workloads: [{{name: W, site: Main, product: other, tolerated: {limit}}}]"
        return Picture(assessed(f"sites: [{SAN % ''}]\n{workloads}"), "en").topology.headline[0]

    assert "any one host may fail" in headline("{outage: 1 h}")
    assert "may fail" not in headline("{outage: 30 s}")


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

    assert "NOT MET: memory" in bar(40)  # 240 GB on the two hosts that are left
    assert not any("MET" in text for text in bar(20))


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
