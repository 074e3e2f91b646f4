"""What holds of every picture: nothing overlaps, everything adds up, failures are told truly."""

import re
from collections import Counter
from itertools import combinations, pairwise

from diagrams.canvas import CLEAR, HEIGHT, RAIL, WIDTH, Rect, Shape, Stroke, Text
from diagrams.table_looks import colours_and_icon_of_method
from diagrams.topology.content.failures import failure_headline
from diagrams.topology.content.model import AZURE, OFF_SITE, VmState
from diagrams.topology.content.siblings import cards_without_repeated_site_details
from diagrams.topology.diagram import Diagram
from diagrams.topology.drawing.bands import ink_and_fill_of_band
from diagrams.topology.layout.slots import RIGHT, is_first_name_cut
from facts.design_file import parse
from facts.sections.prices import Kind
from knowledge.briefing.briefing import Briefing
from knowledge.briefing.outcomes.fates import FateKind
from knowledge.briefing.subjects.concerned import machines_of_rows
from knowledge.briefing.systems import LocalMethod, local_protection_method
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.failures.ways import Incident, Way
from knowledge.estate.assessment.model import Status, worst_status
from knowledge.estate.blueprint.model import Role
from knowledge.estate.blueprint.parts import PartKind
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.estate.machine_sets import system_names_largest_first
from tests.support.knowledge.scenario_files import AS_OF

PAGE = Rect(0, 0, WIDTH, HEIGHT)
BOXED = ("site", "place", "cluster", "storage", "band", "chip", "tag", "shared-disk")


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
    assert min(text.size for text in texts) * 880 / WIDTH >= 11
    for element in elements:
        if isinstance(element, Stroke):
            assert all(inside(Rect(*point, 0, 0), PAGE) for point in element.points)
        else:
            assert element.rect.width > 0
            assert inside(element.rect, PAGE), element
    for first, second in combinations(texts, 2):
        assert not overlap(first.rect, second.rect), (first.text, second.text)
    check_no_line_crosses_text(elements)
    keys = Counter(one.key for one in elements if not isinstance(one, Text))
    assert max(keys.values(), default=1) == 1
    ends = {end for one in elements if isinstance(one, Stroke) for end in one.ends or ()}
    assert ends <= {RAIL, *keys}
    frames, bands = outlines(canvas, "site", "place"), outlines(canvas, "band")
    solids = outlines(canvas, "band", "cluster", "storage")
    arrays = outlines(canvas, "guest-array", "storage", "band")
    for rects in (frames, solids, arrays, outlines(canvas, "chip", "tag", "mark", "shared-disk")):
        assert not any(overlap(*pair) for pair in combinations(rects, 2))
    assert all(any(inside(rect, frame) for frame in frames) for rect in solids)
    assert all(any(inside(chip, band) for band in bands) for chip in outlines(canvas, "chip"))
    for part in canvas.parts:
        rects = [one.rect for one in part.elements if isinstance(one, Text)]
        if part.kind in BOXED:
            assert all(inside(rect, outline(part)) for rect in rects), words_of(part)
        elif part.kind in ("note", "loss"):
            assert all(any(inside(rect, frame) for frame in frames) for rect in rects)
            assert not any(overlap(rect, solid) for rect in rects for solid in solids)


def check_no_line_crosses_text(elements):
    """A cable or arrow may pass behind a text only if a filled shape hides it there."""
    texts = [element for element in elements if isinstance(element, Text)]
    for number, line in enumerate(elements):
        if not (isinstance(line, Stroke) and line.ends):
            continue
        for (x1, y1), (x2, y2) in pairwise(line.points):
            stroke = Rect(min(x1, x2) - 1, min(y1, y2) - 1, abs(x1 - x2) + 2, abs(y1 - y2) + 2)
            for text in (text for text in texts if overlap(stroke, text.rect)):
                later = (shape for shape in elements[number:] if isinstance(shape, Shape))
                covers = [shape.rect for shape in later if shape.fill != CLEAR]
                left, right = max(stroke.left, text.rect.left), min(stroke.right, text.rect.right)
                y = max(stroke.top, text.rect.top)
                for x in (left, (left + right) / 2, right):
                    is_hidden = any(inside(Rect(x, y, 0, 0), cover) for cover in covers)
                    assert is_hidden, (text.text, text.tail, line.points)


def outlines(canvas, *kinds):
    return [outline(part) for part in canvas.parts if part.kind in kinds]


def check_drawn(canvas, topology, page, wording):
    """The canvas has every statement of its page, uncut, and each on its own band."""
    check_geometry(canvas)
    check_rows_drawn(canvas, topology, page, wording)
    if page.sites:
        check_overview_drawn(canvas, topology, page)
    else:
        check_cards_drawn(canvas, topology, page, wording)


def check_overview_drawn(canvas, topology, page):
    """Each cluster stands in its site and names its page; what a site has is drawn once."""
    said, frames = "\n".join(words(canvas)), {}
    assert not any(overlap(*pair) for pair in combinations(outlines(canvas, "cluster-card"), 2))
    for placed in page.sites:
        site = topology.cards[placed.key]
        frames[site.link_end_name] = placed.rect
        wanted = [site.summary.totals, site.summary.replicas, site.loss_heading, *site.loss]
        wanted += [text for array in site.storage for text in (array.title, array.size)]
        assert [text for text in (*wanted, *(n.text for n in site.notes)) if text not in said] == []
        arrays = [part for part in parts(canvas, "storage") if part.name == "array"]
        assert sum(inside(outline(part), placed.rect) for part in arrays) == len(site.storage)
        assert sum(part.name == site.key for part in parts(canvas, "switch")) == site.paths
    assert len(parts(canvas, "loss")) == len(frames) == 2
    cabled = [
        line.ends[1]
        for part in parts(canvas, "storage-path")
        for line in part.elements
        if isinstance(line, Stroke)
    ]
    for placed in page.cards:
        card = topology.cards[placed.key]
        assert inside(placed.rect, frames[card.link_end_name])
        own = [part for part in canvas.parts if part.name == card.key]
        assert any(text.endswith(card.summary.page) for part in own for text in words_of(part))
        assert all(note.text in said for note in card.notes)
        assert (("card", card.key) in cabled) == bool(card.storage_on)
        if card.storage_pool_of_host_drives:
            assert card.storage_pool_of_host_drives.title in said
            check_storage_drawn(canvas, card, placed)


def check_cards_drawn(canvas, topology, page, wording):
    said = "\n".join(words(canvas))
    cards = cards_without_repeated_site_details(
        (topology.cards[placed.key] for placed in page.cards), wording
    )
    arrays = [
        (part, storage.size) for card in cards for storage in card.storage for part in storage.parts
    ]
    assert len(arrays) == len(set(arrays)) or len(cards) > 2, "the size of an array is told once"
    assert len(parts(canvas, "loss")) == len({card.link_end_name for card in cards if card.hosts})
    for card, placed in zip(cards, page.cards, strict=True):
        wanted = [card.platform, card.damage.votes or card.size, card.loss_heading, *card.loss]
        wanted += [note.text for note in card.notes]
        if not placed.frame.joins_storage:
            wanted += [text for storage in card.storage for text in (storage.title, storage.size)]
        assert [text for text in wanted if text not in said] == []
        assert (
            sum(one.count for one in parts(canvas, "host") if one.name == card.key)
            == card.host_count
        )
        check_storage_drawn(canvas, card, placed)
        check_outside_drawn(canvas, card, placed)
    switched = [
        topology.cards[key].link_end_name for key in {one.name for one in parts(canvas, "switch")}
    ]
    assert len(switched) == len(set(switched)), "a site has one set of switches"
    lined = [topology.cards[part.name].link_end_name for part in parts(canvas, "line")]
    assert len(lined) == len(set(lined)), "two sites have one line"
    if not page.cards[-1].frame.short:
        assert page.cards[-1].rect.bottom == page.cards[0].rect.bottom


def check_rows_drawn(canvas, topology, page, wording):
    said, seen = "\n".join(words(canvas)), set()
    arrows = {int(part.name): part for part in parts(canvas, "copy")}
    assert arrows.keys() == {row.bands[1] for row in page.rows if len(row.bands) > 1}
    whole = page.band_outline_by_place_in_row()
    for row in page.rows:
        for key, place in zip(row.bands, row.rects, strict=True):
            band, rect = topology.bands[key], whole[place]
            assert inside(place, rect)
            if place.top > rect.top:  # a further arrow of a band that spans several rows
                continue
            marks = [part.name for part in parts(canvas, "mark") if inside(outline(part), rect)]
            assert marks == band.warning_mark_kinds
            (drawn,) = (part for part in parts(canvas, "band") if outline(part) == rect)
            line = band.only_affected or band.line
            is_long_name = not (band.fate or band.only_affected) and is_first_name_cut(
                band.names, RIGHT.band_text_width - 60
            )  # it may take the line of the method
            assert (
                words_of(drawn)[-1] == str(line)
                or "{name}" in phrase(line.key, "en")
                or is_long_name
            )
            chips = [part for part in parts(canvas, "chip") if inside(outline(part), rect)]
            if key in seen:  # the row of a further arrow does not count the VMs again
                assert not chips
                assert wording.text("names.same-vms") in said
                continue
            seen.add(key)
            is_counted = words_of(chips[0]) == [band.total.text]
            assert len(chips) == (len(band.members) or band.is_single_vm_tied_to_host) or is_counted
            if band.stays_in_one_building and not (band.kept or page.sites):
                sides = outlines(canvas, "building")
                used = {
                    n
                    for n, side in enumerate(sides)
                    for chip in chips
                    if overlap(outline(chip), side)
                }
                assert len(used) == 1
            assert all(caption in said for caption in band.disk_and_local_copy_captions)
        if len(row.bands) > 1:
            arrow, drawn = topology.arrows[row.bands[1]], arrows[row.bands[1]]
            assert words_of(drawn) == [arrow.method, arrow.interval]
            assert drawn.elements[0].ends == tuple(whole[place] for place in row.rects)
            assert row.bands == (arrow.source, arrow.target)


def check_storage_drawn(canvas, card, placed):
    """Only an array has a box and cables; a pool has drives in the lanes of its hosts."""
    here = [part for part in parts(canvas, "storage") if inside(outline(part), placed.rect)]
    drives = [outline(part) for part in parts(canvas, "local-disks") if part.name == card.key]
    if not card.storage_pool_of_host_drives:
        assert "pool" not in [part.name for part in here]
        return
    assert [part.name for part in here] == ["pool"]
    lanes = placed.frame.lanes
    assert len(drives) == min(len(lanes), card.storage_pool_of_host_drives.copies or len(lanes))
    assert {rect.centre[0] for rect in drives} <= {lane.centre_x for lane in lanes}
    assert sum(part.name == card.key for part in parts(canvas, "pool-arrow")) == len(drives) - 1
    cables = (line for part in parts(canvas, "storage-path") for line in part.elements)
    starts = (Rect(*line.points[0], 0, 0) for line in cables if isinstance(line, Stroke))
    assert not any(inside(start, placed.rect) for start in starts)


def check_outside_drawn(canvas, card, placed):
    """What stands in Azure or at a third place is in no frame, and has a line to its site."""
    lines = [part.elements[0] for part in parts(canvas, "outside-line") if part.name == card.key]
    far = [note for note in card.notes if any(not part.place.site for part in note.parts)]
    drawn = {part.elements[0].key: part for part in parts(canvas, "outside")}
    for note, line in zip(far, lines, strict=True):
        assert line.points[0][1] == placed.rect.bottom
        part = drawn[line.ends[1]]
        assert words_of(part)[0].startswith(note.text)
        for rect in (one.rect for one in part.elements if not isinstance(one, Stroke)):
            assert not any(overlap(rect, frame) for frame in outlines(canvas, "site", "place"))


def check_completeness(picture):
    """Every VM is in one band of its cluster, and every band, arrow and part is on a page."""
    blueprint, whole, shown = (
        picture.assessment.blueprint,
        picture.topology_with_card_per_cluster,
        picture.topology,
    )
    for name, cluster in blueprint.clusters.items():
        planned = [
            vm for vm in blueprint.machines_on(name) if vm.certain and vm.role is not Role.WITNESS
        ]
        assert Counter(vm for band in whole.bands_on_card(name) for vm in band.machines) == Counter(
            planned
        )
        assert whole.cards[name].host_count == (cluster.hosts or 0)
        assert (
            bool(whole.cards[name].storage_pool_of_host_drives) == cluster.storage.is_hyperconverged
        )
    before, after = (
        Counter(vm for band in one.bands.values() for vm in band.machines) for one in (whole, shown)
    )
    assert before == after
    rows = Counter(row.bands for page in picture.detail_pages for row in page.rows)
    assert set(rows.values()) <= {1}
    assert {key for bands in rows for key in bands} == shown.bands.keys()
    assert {bands[1] for bands in rows if len(bands) > 1} == shown.arrows.keys()
    assert {card.key for page in picture.detail_pages for card in page.cards} == shown.cards.keys()
    things = [thing for card in whole.cards.values() for thing in (*card.notes, *card.storage)]
    noted = {part for thing in things for part in thing.parts}
    for part in set(blueprint.infrastructure) - noted:
        if part.kind is PartKind.LINE:
            # a line to a third place or to Azure is told by what it leads to
            assert not part.to.site or frozenset((part.place.site, part.to.site)) in whole.links
        else:
            place = {PartKind.BACKUP: OFF_SITE, PartKind.AZURE: AZURE}[part.kind]
            assert set(part.workloads) <= {
                name for band in whole.bands_on_card(place) for name in band.workloads
            }


def check_overview(picture):
    """The first page of two sites has every cluster, VM and miss, and says only what holds."""
    blueprint, page, details = picture.assessment.blueprint, picture.pages[0], picture.topology
    if len(blueprint.sites) == 2:
        assert {card.key for card in page.cards} >= blueprint.clusters.keys()
    if not page.sites:
        return
    overview = picture.topology_shown_on_page(0)
    assert sorted(page.band_keys) == sorted(overview.bands)
    for name in blueprint.clusters:
        card, bands = overview.cards[name], overview.bands_on_card(name)
        number = int(re.search(r"\d+", card.summary.page)[0])
        assert name in [placed.key for placed in picture.detail_pages[number - 2].cards]
        if overview.bands:
            shown = Counter(vm for band in bands for vm in band.machines)
            has_copies = any(band.route for band in overview.bands.values())
            wanted = (band for band in details.bands_on_card(name) if has_copies or not band.route)
            assert shown == Counter(vm for band in wanted for vm in band.machines)
        noted = {(note.kind, system) for note in card.notes for system in note.names.names}
        for band in details.bands_on_card(name):
            if band.standing.needs_attention and not band.route:
                marked = (one for one in bands if one.standing is band.standing)
                assert any(band.machines[0] in one.machines for one in marked) or any(
                    kind == band.standing for kind, _ in noted
                )
    check_merged_bands(overview, details)


def check_merged_bands(overview, details):
    """A band of the overview and its arrow say what all their parts say, or that it differs."""
    for key, band in overview.bands.items():
        merged = [
            one
            for one in details.bands_on_card(band.card)
            if one.machines and one.machines[0] in band.machines
        ]
        assert band.line.key.endswith("various") or {one.line for one in merged} == {band.line}
        assert all(set(band.warning_mark_kinds) <= set(one.warning_mark_kinds) for one in merged)
        is_lost = all(one.total.state is VmState.LOST for one in merged)
        assert (band.total.state is VmState.LOST) == is_lost
        if band.route:
            methods = {details.arrows[one.key].method for one in merged}
            assert (overview.arrows[key].method in methods) == (len(methods) == 1)
            assert overview.bands[overview.arrows[key].source].workloads == band.workloads


def check_claims(picture):
    """What a band, its marks and its arrow say holds for each of its systems."""
    assessment, topology = picture.assessment, picture.topology
    blueprint, systems = (
        assessment.blueprint,
        {one.workload: one for one in picture.briefing.systems},
    )
    for band in topology.bands.values():
        assert len(band.members) * len(topology.cards[band.card].sites) in (0, len(band.machines))
        for name in band.workloads:
            workload, route = blueprint.workloads[name], band.route or band.local
            assert workload.site in topology.cards[band.home].sites
            assert band.method in {
                local_protection_method(blueprint, part)
                for part in blueprint.workloads_split_by_cluster[name]
            }
            if (
                workload.deployment in ("ag", "dag")
                and len(workload.members_and_standbys_in_group) > 1
            ):
                assert (
                    band.method in (LocalMethod.AVAILABILITY_GROUP, LocalMethod.DAG)
                    or not workload.group
                )
            names = {vm.name for vm in band.machines}
            rows = (row for row in assessment.rows if row.workload == name)
            status = worst_status(
                row.status for row in rows if not row.machines or names & {*row.machines}
            )
            is_third = band.route and band.route.extends
            assert band.standing.removesuffix("-if") == ("met" if is_third else status)
            assert band.needed_sites == (() if band.route else systems[name].needed_sites)
            if workload.deployment == "vendor":
                assert [chip.text for chip in band.members].count(
                    picture.words.text("state.active")
                ) <= 1
            if not band.route and len(blueprint.workloads_split_by_cluster[name]) == 1:
                system = systems[name]
                colours, _ = colours_and_icon_of_method(
                    system.method, is_replicated=system.is_replicated
                )
                assert ink_and_fill_of_band(band) == colours
            if route:
                copy = workload.copy if route.target else workload.offsite
                interval = workload.extension.interval_s if is_third else copy.interval_s
                if route.is_backup:  # its own interval is the age
                    interval = copy.sent_every_s or interval
                assert (route.kind, route.interval_s) == (copy.kind, interval or 0)
                assert route.synchronous == bool(route.target and copy.synchronous)
                assert name in {vm.workload for vm in band.machines}
            if band.line.key.startswith("briefing.way"):
                recovery = picture.briefing.recoveries_by_workload(Incident.SITE)[name]
                assert band.line.key == f"briefing.way.{recovery.own_way}"
                assert recovery.cell.way.recovers
    for card in topology.cards.values():
        for site in card.sites:
            assert card.stops_others == any(site in one.needed_sites for one in systems.values())
    check_switch_speeds(picture)
    if assessment.status is Status.MET:
        assert picture.headline.mark == ""
    else:
        assert picture.headline.mark == assessment.status
        concerned = machines_of_rows(blueprint, picture.briefing.misses[0].rows)
        first = [
            *system_names_largest_first(blueprint, concerned.workloads, picture.language),
            *concerned.machines,
        ]
        assert all(name in str(picture.headline.label) for name in first)


def check_switch_speeds(picture):
    """The switches of a site have one speed, which is that of the order list."""
    speeds = {}
    for card in picture.topology_with_card_per_cluster.cards.values():
        assert speeds.setdefault(card.link_end_name, card.speed) == card.speed
    for item in picture.assessment.order_items:
        if item.kind is Kind.SWITCH and item.of != "fc":
            assert speeds[item.site] == item.of.replace("g", " GbE")


def check_site_loss(picture, failure, topology, canvas):
    """The footer counts as the headline does, and nothing at the site looks healthy."""
    headline = str(
        failure_headline(
            picture.briefing, picture.cached_failure_simulation(failure), picture.words
        ).label
    )
    elsewhere = picture.briefing.site_losses[failure.site].interrupted_elsewhere
    for card in (card for card in topology.cards.values() if failure.site in card.sites):
        assert headline.endswith(
            ": " + picture.words.join_non_empty_with_commas(card.loss[: -1 if elsewhere else None])
        )
        for note in (note for note in card.notes if note.parts):
            is_there = all(part.place.site == failure.site for part in note.parts)
            assert note.is_lost == (is_there and note.kind != PartKind.REPLICATION_LICENCE)
        assert all(
            band.disk_is_lost for band in topology.bands_on_card(card.key) if band.shared_disk
        )
    assert "storage" in [cross.name for cross in parts(canvas, "cross")]


def check_failure_pages(picture, failure, before):
    """Nothing moves, and each system that a failure interrupts has a band on one of its pages."""
    fixed, shown = ("site", "place", "host", "cluster", "band", "storage"), set()
    for index in picture.pages_of(failure):
        canvas, page = picture.draw_page_after_failure(failure, index), picture.pages[index]
        topology = picture.topology_shown_on_page(index, failure)
        check_drawn(canvas, topology, page, picture.words)
        assert outlines(canvas, *fixed) == outlines(before[index], *fixed)
        if page.sites:
            check_merged_bands(topology, picture.detail_topology_after_failure(failure))
        bands = (topology.bands[key] for key in page.band_keys)
        shown.update(name for band in bands if not band.route for name in band.workloads)
    recoveries = picture.cached_failure_simulation(failure).recoveries.items()
    assert {name for name, one in recoveries if one.cell.way is not Way.UNAFFECTED} <= shown


def check_failure(picture, failure, before):
    """The fate on a band is that of each of its systems."""
    check_failure_pages(picture, failure, before)
    canvas, topology = (
        picture.draw_page_after_failure(failure),
        picture.detail_topology_after_failure(failure),
    )
    played = picture.cached_failure_simulation(failure)
    outcomes = picture.assessment.effects.effects_of_failure_at_site(failure.site, failure.id)
    if played.is_of_one_cluster:
        outcomes = picture.assessment.effects.effects_of_failure_in_cluster(failure)
        for other in played.clusters.values():  # a lost building takes their hosts too
            hosted = {part.name for part in picture.briefing.blueprint.workloads_on(other.cluster)}
            found = picture.assessment.effects.effects_of_failure_in_cluster(other)
            outcomes += [effect for effect in found if effect.workload in hosted]
    effects, recoveries = {effect.workload: effect for effect in outcomes}, played.recoveries
    if failure.id in ("host", "host-in-maintenance"):
        assert sum(len(card.damage.lost) for card in topology.cards.values()) == 1
    for band in topology.bands.values():
        found = [effects.get(name) for name in band.workloads]
        card = topology.cards[band.card]
        if band.local and card.damage.lost:
            assert band.local_text.endswith(picture.words.text("copy.interrupted"))
        if band.fate and band.fate.way is Way.NO_ROOM:
            assert (band.total.state is VmState.LOST) == (
                len(card.damage.stopped) == card.host_count
            )
        if band.fate:
            for effect in found:
                check_fate(band, effect, recoveries[effect.workload])
        elif band.route:
            assert band.total.state in (
                VmState.LOST,
                picture.topology.bands[band.key].total.state,
            ) or band.line.key.endswith("various")
        elif any(found):
            assert band.line.key.endswith("various")
            assert len({recoveries[one.workload].cell if one else None for one in found}) > 1
        elif band.workloads:
            is_judged = failure.id != "isolation" or not band.line.key.endswith("not-judged")
            assert band.line.key == "briefing.way.unaffected" or not is_judged
    for key, arrow in topology.arrows.items():
        source = topology.bands[arrow.source]
        if topology.bands[key].fate and topology.cards[source.card].damage.failure:
            assert (source.total.state, arrow.interrupted) == (VmState.LOST, True), (
                "runs at one end"
            )
    if failure.id == "site":
        check_site_loss(picture, failure, topology, canvas)
    if failure.id in ("host", "site", "place", "storage"):
        assert parts(canvas, "cross"), failure.id


def check_fate(band, effect, recovery):
    fate = band.fate
    is_down = effect.way.stays_down and effect.way is not Way.NO_ROOM
    assert (fate.result is FateKind.DOWN) == is_down
    if effect.own_way.is_manual and effect.way.recovers:
        assert fate.way is effect.own_way
    assert fate.way in (effect.way, effect.own_way) or (
        fate.way is Way.DOWN and effect.way.stays_down
    )
    assert band.warning_mark_kinds == [
        one for one in [recovery.cell.standing] if one.needs_attention
    ]
    assert fate.outage is None or effect.outage[1] <= fate.outage
    if is_down:
        assert band.total.state is VmState.LOST


def check(assessment, *, failures=1):
    """Check all pages in both languages, and every so many failures in one of them."""
    briefing = Briefing(assessment)
    for turn, language in enumerate(LANGUAGES):
        picture = Diagram(briefing, language)
        check_completeness(picture)
        check_claims(picture)
        if picture.pages:
            check_overview(picture)
        canvases = [picture.canvas(index) for index in range(len(picture.pages))]
        for index, page in enumerate(picture.pages):
            check_drawn(canvases[index], picture.topology_shown_on_page(index), page, picture.words)
        for failure in (*assessment.platform_failures, *assessment.maintenance)[
            turn :: 2 * failures
        ]:
            check_failure(picture, failure, canvases)
