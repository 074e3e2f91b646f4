"""What holds of every picture: nothing overlaps, everything adds up, failures are told truly."""

from collections import Counter
from itertools import combinations
from math import inf

from diagrams.canvas import HEIGHT, RAIL, WIDTH, Line, Rect, Shape, Text
from diagrams.picture.paging import Page
from diagrams.picture.picture import Picture
from facts.design_file import parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import CONTROLLER
from knowledge.estate.blueprint.parts import ALTERNATE, PartKind
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES
from tests.support.scenario_files import AS_OF

PAGE = Rect(0, 0, WIDTH, HEIGHT)
INSIDE = (("witness", "site"), ("witness", "storage"))
BOXED = ("site", "place", "cluster", "storage", "host", "status", "chip", "tag", "backup")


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


def words_of(part):
    return [it.text + it.tail for it in part.elements if isinstance(it, Text)]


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
    keys = Counter(it.key for it in elements if not isinstance(it, Text))
    assert max(keys.values()) == 1
    ends = {end for it in elements if isinstance(it, Line) for end in it.ends or ()}
    assert ends <= {RAIL, *keys}
    for part in parts(canvas, "copy") + parts(canvas, "mirror") + parts(canvas, "backup-copy"):
        arrow = next(it for it in part.elements if isinstance(it, Line) and it.arrow)
        assert arrow.ends
        assert any(text.owner == arrow.key for text in texts)
    small = [outline(part) for kind in ("chip", "status", "tag") for part in parts(canvas, kind)]
    assert not any(overlap(*pair) for pair in combinations(small, 2))
    frames = [outline(part) for part in parts(canvas, "site") + parts(canvas, "place")]
    bands = [outline(part) for part in parts(canvas, "band") if part.count]
    lanes = [outline(part) for part in parts(canvas, "host")]
    for rects in (frames, bands, lanes):
        assert not any(overlap(*pair) for pair in combinations(rects, 2))
    assert all(any(inside(lane, frame) for frame in frames) for lane in lanes)
    for part in canvas.parts:
        own = [it.rect for it in part.elements if isinstance(it, Text)]
        if part.kind in BOXED:
            box = outline(part)
            padded = Rect(box.left + 4, box.top + 2, box.width - 8, box.height - 4)
            assert all(inside(rect, padded) for rect in own), (part.kind, words_of(part))
        elif part.kind == "band":
            assert all(any(inside(rect, band) for band in bands) for rect in own) or not part.count
        elif part.kind in ("switch", "load-balancer") or (part.kind, part.name) in INSIDE:
            assert all(any(inside(rect, frame) for frame in frames) for rect in own), part.kind


def check_counts(picture, index, canvas):
    """Each cluster of a page has all its hosts, machines and witnesses there."""
    blueprint, page = picture.assessment.blueprint, picture.pages[index]
    names = [cluster.name for cluster in page.clusters if cluster.name in blueprint.clusters]
    drawn = {kind: Counter() for kind in ("host", "band")}
    for kind, counter in drawn.items():
        for part in parts(canvas, kind):
            counter[part.name] += part.count
    witnesses = 0
    for name in names:
        cluster = blueprint.clusters[name]
        assert drawn["host"][name] == (cluster.hosts or 0)
        assert drawn["band"][name] == sum(vm.certain for vm in blueprint.machines_on(name)), name
        own = [it for workload in blueprint.parts.values() for it in workload if it.cluster == name]
        guests = [it.group.witness for it in own if it.group and it.group.witness]
        witnesses += bool(cluster.witness) + len(guests)
    sites = {blueprint.clusters[name].site for name in names}
    witnesses += sum(
        it.of == ALTERNATE and it.place.site in sites for it in blueprint.infrastructure
    )
    assert sum(part.count for part in parts(canvas, "witness")) == witnesses
    received = sum(band.machines for band in page.bands if band.received)
    assert sum(part.count for part in parts(canvas, "copy")) == received


def check_parts(picture, canvases):
    """Every part of the blueprint is drawn, and every copy that leaves a site has an arrow."""
    blueprint = picture.assessment.blueprint
    pages = [
        pair for pair in zip(picture.pages, canvases, strict=True) if isinstance(pair[0], Page)
    ]
    for part in blueprint.infrastructure:
        site = part.place.site or part.site
        shown = [it for page, it in pages if site in {cluster.site for cluster in page.clusters}]
        shown += canvases * (part.kind is PartKind.LINE and part.of == "directory")  # an overview
        of_hosts = part.kind in (PartKind.ARRAY, PartKind.FILE_SERVER) and part.clusters
        kind = "storage" if of_hosts else part.kind
        assert any(parts(canvas, kind) for canvas in shown), part
    arrows = set()
    for page, _ in pages:
        for band in (band for band in page.bands if band.received):
            target = picture.topology.site_of(band.cluster)
            arrows |= {
                (name, target.place or target.name) for it in band.services for name in it.workloads
            }
    for name, workload in blueprint.workloads.items():
        sites = {blueprint.clusters[vm.cluster].site for vm in workload.machines if vm.certain}
        assert {(name, site) for site in sites - {workload.site}} <= arrows
        assert not workload.offsite or {(name, "azure"), (name, "off-site")} & arrows


def check_failure(picture, failure):
    canvas, page = picture.after(failure), picture.pages[picture.page_of(failure)]
    check_geometry(canvas)
    unmoved = picture.canvas(picture.page_of(failure))
    for kind in ("site", "host", "cluster"):
        assert [*map(outline, parts(canvas, kind))] == [*map(outline, parts(unmoved, kind))]
    fates = {name: fate.what for fate in failure.fates for name in fate.workloads}
    for band, drawn in zip(
        page.bands, (it for it in parts(canvas, "band") if it.count), strict=True
    ):
        own = {fates.get(name) for service in band.services for name in service.workloads}
        if band.cluster != failure.cluster or band.received or len(own) != 1 or own == {None}:
            continue
        row = outline(drawn)
        in_row = [
            it for it in canvas.parts if outline(it) and row.top <= outline(it).top < row.bottom
        ]
        said = {it.name.split()[-1] for it in in_row if it.kind == "status"}
        assert own <= said, (failure.id, own, said)
        chips = {it.name for it in in_row if it.kind == "chip"}
        # a controller's partner may run at another site, or outside the design
        is_controller = all(it.product == CONTROLLER for it in band.services[0].parts)
        lacks_room = any(it.outage == (inf, inf) and it.what in own for it in failure.fates)
        if (own == {"restarts"} and not lacks_room) or (own == {"switches"} and not is_controller):
            assert chips - {"lost"}, (failure.id, "nothing is left to take over")
            assert any(access.count for access in parts(canvas, "access")), failure.id
    if failure.id not in ("domain-controller", "isolation"):
        assert parts(canvas, "cross"), failure.id


def check(assessment, *, failures=1):
    for language in LANGUAGES:
        picture = Picture(assessment, language)
        shown = {
            it.name for page in picture.pages if isinstance(page, Page) for it in page.clusters
        }
        assert shown - {*picture.topology.places} == set(assessment.blueprint.clusters)
        canvases = [picture.canvas(index) for index in range(len(picture.pages))]
        check_parts(picture, canvases)
        for index, (page, canvas) in enumerate(zip(picture.pages, canvases, strict=True)):
            check_geometry(canvas)
            if isinstance(page, Page):
                check_counts(picture, index, canvas)
        for failure in assessment.failures[LANGUAGES.index(language) :: 2 * failures]:
            check_failure(picture, failure)
        for failure in assessment.maintenance[LANGUAGES.index(language) :: 2]:
            check_geometry(picture.after(failure))
