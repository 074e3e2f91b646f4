"""The bands of a page: their names, their machines and how their requirements stand."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from math import inf

from diagrams import icons
from diagrams.canvas import INK, MUTED, SIZE, STEEL, WHITE, Key, Rect, fitting
from diagrams.measure import width_of
from diagrams.picture import marks
from diagrams.picture.effects import Effect, is_elsewhere, starts
from diagrams.picture.headline import targets
from diagrams.picture.model import OFF, RUNNING, Member, Service, Texts, state_of, workloads_of
from diagrams.picture.placement import Chip, chips
from diagrams.picture.rows import Band
from diagrams.picture.scene import Scene
from diagrams.picture.verdicts import MISSED, Verdict
from knowledge.estate.assessment.model import Status
from knowledge.estate.blueprint.model import Event

_MAX_CHIP_WIDTH, _MAX_CHIP_HEIGHT = 210, 36


def draw_bands(scene: Scene) -> None:
    """Draw them all."""
    for band in scene.page.bands:
        rect, (colours, glyph) = scene.layout.row(band.cluster, band.row), look(band)
        effect = effect_on(scene, band)
        own = _own_chips(scene, band)
        if (own and all(chip.lost for chip in own)) or _is_lost(scene, band):
            colours = (STEEL, WHITE)
        with scene.canvas.part("band", band.cluster, band.machines, key=band_key(band)):
            scene.canvas.box(rect, colours[1], colours[0], 1.5)
            icons.glyph(scene.canvas, rect.left + 24, _lines(rect)[0], glyph, colours)
            if own:
                _own(scene, band, rect, own, effect)
            else:
                _received(scene, band, rect, effect)


def band_key(band: Band) -> Key:
    """What the box of a band is called on the canvas."""
    return "band", band.cluster, band.row


def look(band: Band) -> tuple[tuple[str, str], str]:
    """The colours and the glyph of a band."""
    if band.is_directory:
        return marks.LOOKS["directory"]
    return marks.look(
        band.services, copied=band.sends or band.received or bool(band.held or not band.services)
    )


def effect_on(scene: Scene, band: Band) -> Effect | None:
    """What a failure does to the services of a band; to received ones, at their home."""
    if scene.incident is None or not band.services or band.services[0].kind == "replica":
        return None
    effects = (
        scene.incident.effect(cluster, (name for it in band.services for name in it.workloads))
        for cluster in dict.fromkeys(service.cluster for service in band.services)
    )
    return next(filter(None, effects), None)


def _own_chips(scene: Scene, band: Band) -> list[Chip]:
    if band.received or not band.services:
        return []
    return chips(scene.topology, band, scene.layout.columns(band.cluster), scene.incident)


def _is_lost(scene: Scene, band: Band) -> bool:
    frames = [frame for frame in scene.layout.frames if band.cluster in frame.columns]
    return all(map(scene.is_lost, frames))


def _lines(band: Rect) -> tuple[float, float]:
    """The heights of the two lines of a band."""
    return band.top + band.height * 0.275, band.top + band.height * 0.73


def _chip_height(band: Rect) -> float:
    return min(band.height * 0.4, _MAX_CHIP_HEIGHT)


def _own_verdict(scene: Scene, band: Band, effect: Effect | None) -> Verdict | None:
    """A missed requirement; else that on the building or the host. Receivers tell of the site."""
    if scene.incident:
        return None if not effect or (band.sends and is_elsewhere(effect.fate)) else effect.verdict
    if band.services[0].kind == "replica":
        return None
    names = workloads_of(band.services)
    missed = [
        row
        for row in scene.verdicts.rows(names)
        if row.status in MISSED and not (band.sends and row.event is Event.SITE)
    ]
    if missed:
        return scene.verdicts.of(missed, with_event=True, among=names)
    # on the right, a time for its own site would be read as one for the site on the left
    is_right = any(cluster.name == band.cluster for cluster in scene.page.right)
    verdict = None if band.sends or is_right else scene.verdicts.of_all(names, Event.SITE)
    verdict = verdict or scene.verdicts.of_all(names, Event.HOST)
    # where times for a host stand among those for a site, each must keep its event
    return verdict.naming_event() if verdict and scene.page.right else verdict


def _own(scene: Scene, band: Band, rect: Rect, own: Sequence[Chip], effect: Effect | None) -> None:
    """The name and the status above the machines on their hosts."""
    canvas, y = scene.canvas, _lines(rect)[0]
    title, note = _title(scene, band), _note(scene, band)
    room = rect.width - 56
    if verdict := _own_verdict(scene, band, effect):
        is_timed = effect and not effect.besides and inf not in (effect.fate.outage or (inf,))
        if effect and is_timed and all(chip.lost for chip in own):
            time = verdict.achieved[-1]
            parts = (part for service in band.services for part in service.parts)
            places = targets(scene.topology.blueprint, parts, scene.topology.language)
            backs = (scene.texts("back-at", target=place, time=time)[0] for place in places)
            forms = (*backs, time)
            if band.services[0].kind == "directory" and not is_elsewhere(effect.fate):
                forms = scene.texts("fate.peers", time=time)
            verdict = replace(verdict, achieved=forms)
        name = width_of(title[0], SIZE, bold=True) + 12
        method = width_of(fitting(note, room * 0.4), SIZE) + 12
        short = width_of(fitting(note, 60), SIZE) + 14 * bool(fitting(note, 60))  # such as DAG
        wanted = max(room - name - method, min(room - name - short, 300), min(room * 0.4, 270))
        beside = room - min(width_of(form, SIZE, bold=True) for form in title) - 12
        if verdict.mark == Status.MET and marks.MARK_WIDTH <= beside < wanted:
            wanted = beside  # a whole name matters more than a figure that is met
        if effect:
            least = width_of(verdict.achieved[-1], SIZE, bold=True) + 46
            wanted = max(room - name, min(room * 0.5, 330), min(least, room))
        # beside what survives its site, a bare tick would say so of these machines too
        is_bare = (
            verdict.mark == Status.MET and marks.pill_width(verdict, wanted) <= marks.MARK_WIDTH
        )
        if not (is_bare and scene.page.right and not band.copies and not band.is_directory):
            scene.shown.add(verdict.mark)
            what = effect.fate.what if effect else ""
            room -= marks.pill(canvas, verdict, (rect.right - 8, y), wanted, what) + 6
    canvas.text((rect.left + 44, y), room, title, bold=True, tail=note, on=band_key(band))
    _machines(scene, band, rect, own)


def _title(scene: Scene, band: Band) -> Texts:
    """The rest of a cluster is not named like one of its other bands."""
    title = scene.topology.names(band.services)
    others = (it for it in scene.page.bands if it.cluster == band.cluster and it is not band)
    names = [it.services[0].title for it in others if it.named and it.received == band.received]
    if band.named or all(title[-1] != it[-1] for it in names):
        return title
    free = (form for form in title if not any(form in it for it in names))
    return (*free, *scene.texts("rest.others"))


def _note(scene: Scene, band: Band) -> Texts:
    """How the machines are protected, and where they are copied unless an arrow shows it."""
    services, first = band.services, band.services[0]
    if _is_lost(scene, band):
        return ()
    parts = _methods(scene, band)
    local = any(service.local_copies for service in services)
    copied = [service for service in services if service.outward]
    if copied and len(copied) < len(services):
        parts.append(scene.texts("rest.copied", count=sum(len(it.members) for it in copied)))
    elif copied and not band.sends:
        parts.insert(0, _kept(scene, copied))
    elif (
        not copied and scene.page.right and first.parts and not local and first.kind != "directory"
    ):
        on_site = any(map(scene.topology.is_copied_on_site, services))
        parts.insert(0, scene.texts("not-copied" + ".remotely" * on_site))
    if band.kept:
        parts.insert(0, scene.texts("rest.also-held", count=len(band.kept_copies)))
    comma = scene.texts("comma")[0]
    return tuple(
        comma.join(part[min(form, len(part) - 1)] for part in parts[:count])
        for count in range(len(parts), 0, -1)
        for form in (0, 1, 2)
    )


def _methods(scene: Scene, band: Band) -> list[Texts]:
    """How the machines are protected on their own cluster."""
    services, first, parts = band.services, band.services[0], list[Texts]()
    only_restart = all(service.kind == "restart" for service in services)
    if only_restart and scene.topology.clusters[band.cluster].one_way:
        parts.append(scene.texts("method.one-way"))
    elif len({service.method for service in services}) == 1:
        parts += [first.method] * (not (first.local_copies and first.kind == "unprotected"))
    elif groups := sum(service.is_group for service in services):
        counted = scene.texts("rest.groups", count=groups)
        methods = dict.fromkeys(service.method[-1] for service in services if service.method)
        listed = scene.texts("comma")[0].join(methods)
        parts.append((listed, counted[-1]) if groups == len(services) else counted)
    if len(services) == 1 and first.shared_disks:
        parts.append((first.shared_disks,))
    if local := next((it.copy for it in services if it.local_copies), None):
        parts += [local.label, *[local.detail] * bool(local.detail)]
        parts += [scene.texts("copy.by-hand")] * (state_of(local.members) == OFF)
    return parts


def _kept(scene: Scene, services: Sequence[Service]) -> Texts:
    names = {service.outward.target for service in services if service.outward}
    site = scene.topology.site_of(min(names))
    if len(names) > 1:
        return scene.texts("method.copied")
    if site.place:
        return scene.texts(f"kept.{site.place}")
    is_home = site is scene.topology.site_of(services[0].cluster)
    return scene.texts("copied-to", site=min(names) if is_home else site.name)


def _counted(scene: Scene, members: Sequence[Member]) -> Texts:
    off = sum(member.state == OFF for member in members)
    if off == len(members):
        return (*scene.texts("received.replicas", count=off), str(off))
    running = scene.texts("machines", count=len(members) - off)
    if not off:
        return running
    copies = scene.texts("received.replicas", count=off)[0]
    return (f"{running[1]} + {copies}", f"{len(members) - off} + {off}")


def _is_of_groups(band: Band) -> bool:
    return len(band.services) > 1 and all(service.is_group for service in band.services)


def _labels(scene: Scene, band: Band, own: Sequence[Chip], width: float) -> list[Texts]:
    """Names only if all of them fit, so that no band mixes names, roles and counts."""
    names = [scene.texts("comma")[0].join(it.label[0] for it in chip.members[:3]) for chip in own]
    is_few = not band.services[1:] and all(len(chip.members) < 3 for chip in own)
    if is_few and all(fitting([name], width - 18) for name in names):
        return [(name,) for name in names]
    if _is_of_groups(band):
        systems = [min(chip.systems) for chip in own]
        if not any(chip.members[1:] for chip in own) and len({*systems}) > 1:
            return [(*name, *it.members[0].label) for name, it in zip(systems, own, strict=True)]
    if band.services[1:] or any(chip.members[1:] for chip in own):
        labels = [_counted(scene, chip.members) for chip in own]
    else:
        labels = [(*chip.members[0].label, "VM") for chip in own]
    room = width - 18
    fit = all(fitting(label[:1], room) for label in labels)
    return [label if fit else label[1:] for label in labels]


def _machines(scene: Scene, band: Band, rect: Rect, own: Sequence[Chip]) -> None:
    canvas, service, ink = scene.canvas, band.services[0], look(band)[0][0]
    pitch = min(chip.column.width for chip in own)
    linked = band.named and bool(own[1:]) and (service.is_group or own[-1].state == OFF)
    gap = 56 if pitch > 220 else 44 if pitch > 150 and (linked or scene.incident) else 30
    gap = 16 if _is_of_groups(band) and not scene.incident else gap  # room for their names
    width, height, y = min(pitch - gap, _MAX_CHIP_WIDTH), _chip_height(rect), _lines(rect)[1]
    boxes = []
    for chip, label in zip(own, _labels(scene, band, own, width), strict=True):
        x = min(max(chip.column.x - width / 2, rect.left + 6), rect.right - 6 - width)
        box = Rect(x, y - height / 2, width, height)
        state = "lost" if chip.lost else "took-over" if chip.took_over else chip.state
        with canvas.part("chip", state, len(chip.members)):
            boxes.append(
                (chip, box, marks.chip(canvas, box, label, ink, chip.state, lost=chip.lost))
            )
        scene.shown.add("lost" if chip.lost else chip.state)
    for (first, left, start), (second, right, end) in pairwise(boxes):
        way, ends = [(left.right + 3, y), (right.left - 3, y)], (start, end)
        room = right.left - left.right
        # the machines of a group restart beside a partner, which takes nothing over
        takers = (first, second) if band.named and service.is_group else own
        if first.lost != second.lost and any(chip.took_over for chip in takers):
            order = 1 if first.lost else -1
            scene.shown.add("takeover")
            with canvas.part("takeover"):
                ends = (start, end) if first.lost else (end, start)
                canvas.line(
                    way[::order], INK, 6 if room > 40 else 4, min(1.5, room / 30), ends=ends
                )
        elif not first.lost and not second.lost and room > 30:
            _link(scene, band, (first, second), way, ends)
    if service.witness and service.witness.place == "hosts" and band.named:
        with canvas.part("witness", "hosts", 1):
            icons.vote(canvas, rect.right - 4, y, 26)
    if band.named and service.is_group and own[1:] and not any(it.members[1:] for it in own):
        scene.shown.add("apart")
    hosts = sum(map(len, scene.topology.clusters[band.cluster].hosts))
    if any(it.is_group and len(it.members) > hosts for it in band.services):
        scene.shown.add("together")


def _link(
    scene: Scene,
    band: Band,
    pair: tuple[Chip, Chip],
    way: list[tuple[float, float]],
    ends: tuple[Key, Key],
) -> None:
    """What flows between two neighbours: data from a primary, or the use of shared disks."""
    canvas, service, ink = scene.canvas, band.services[0], look(band)[0][0]
    states = [chip.state for chip in pair]
    middle = ((way[0][0] + way[1][0]) / 2, way[0][1])
    is_group = band.named and service.is_group
    if is_group and service.shared_disks:
        canvas.line(way, ink, 3, ends=ends)
        canvas.shape(middle, (22, 26), WHITE, ink, 2, "cylinder")
    elif RUNNING in states and OFF in states and scene.topology.clusters[band.cluster].one_way:
        scene.shown.add("copy")
        canvas.line(way, ink, 3, 1, 7, ends=ends)
    elif RUNNING in states and OFF in states and not band.held:
        canvas.line(way, ink, 1.5, ends=ends)  # a restart copies nothing
        canvas.disc(middle, 26, look(band)[0][1])
        icons.glyph(canvas, *middle, "restart", look(band)[0])
    elif RUNNING in states and (OFF in states or (is_group and service.replicates)):
        solid = _is_synchronous(service)
        scene.shown.add("sync" if solid else "copy")
        if states[0] != RUNNING:
            way, ends = way[::-1], (ends[1], ends[0])
        canvas.line(way, ink, 3, 1, 0 if solid else 7, ends=ends)
        if states[0] == states[1]:
            canvas.line([(way[0][0] + 15, way[0][1]), way[0]], ink, 3, 1)


def _is_synchronous(service: Service) -> bool:
    if service.copy and service.local_copies:
        return service.copy.synchronous
    return service.kind == "database" and service.parts[0].deployment in ("ag", "mirroring")


def _received(scene: Scene, band: Band, rect: Rect, effect: Effect | None) -> None:
    """Copies: their name, and below it their count and what they achieve if their site is lost."""
    canvas, topology, (top, y) = scene.canvas, scene.topology, _lines(rect)
    members = [member for copy in band.copies for member in copy.members] or band.kept_copies
    started = bool(effect and is_elsewhere(effect.fate) and starts(effect.fate))
    if band.received:
        title, verdict = _title(scene, band), _received_verdict(scene, band, effect)
        label = _received_label(scene, band, members, started=started)
    else:
        title, verdict = (
            scene.texts("directory") if band.is_directory else _sources(scene, band),
            None,
        )
        is_alike = len({member.state for member in members}) == 1
        label = scene.texts("received.copies", count=len(members))
        label = label if is_alike else _counted(scene, members)
        if band.is_directory:
            label = scene.texts("controllers", count=len(members))
    onward = {it.relay.copy.cluster for it in band.services if it.relay and it.relay.copy}
    note = scene.texts("sent-on", site=topology.site_of(min(onward)).name) if onward else ()
    state, room = RUNNING if started else state_of(members), rect.width - 24
    is_narrow, count = False, (*label, str(len(members)))
    beside_name = fitting(count, rect.width - 84 - width_of(title[0], SIZE, bold=True))
    if verdict and verdict.bare:  # among the times for a host, one for the site keeps its event
        named = verdict.naming_event()
        is_narrow = marks.pill_width(named, room - 130) <= marks.MARK_WIDTH
        verdict = named if marks.pill_width(named, room) > marks.MARK_WIDTH else verdict
    if verdict and beside_name and not note:
        is_narrow |= marks.names_limit(verdict, room) > marks.names_limit(verdict, room - 130)
    needed = marks.pill_width(verdict, room - 130) if verdict else 0
    width = min(
        max(width_of(fitting(label, room - needed - 36), SIZE) + 36, 120), room - needed - 8
    )
    height = _chip_height(rect)
    box = Rect(rect.left + 12, y - height / 2, width, height)
    if is_narrow:  # the count moves up beside the name
        label = (beside_name or count[-1],)
        width = width_of(label[0], SIZE) + 20
        box = Rect(rect.right - 8 - width, top - height / 2, width, height)
    canvas.text(
        (rect.left + 44, top), rect.width - 56 - width * is_narrow, title, bold=True, tail=note
    )
    lost = _is_lost(scene, band)
    with canvas.part("chip", "lost" if lost else "took-over" if started else state, band.machines):
        marks.chip(canvas, box, label, look(band)[0][0], state, lost=lost)
    scene.shown.add("lost" if lost else state)
    if verdict:
        scene.shown.add(verdict.mark)
        what = effect.fate.what if effect else ""
        marks.pill(canvas, verdict, (rect.right - 8, y), room - (width + 4) * (not is_narrow), what)
    elif state == OFF and not lost:
        room -= width + 12
        canvas.text((box.right + 12, y), room, fitting(scene.texts("received.off"), room), MUTED)


def _received_verdict(scene: Scene, band: Band, effect: Effect | None) -> Verdict | None:
    if scene.incident:
        return effect.verdict if effect and is_elsewhere(effect.fate) else None
    names = workloads_of(filter(scene.topology.recovers_by_copy, band.services))
    rows = scene.verdicts.rows(names, Event.SITE)
    return scene.verdicts.of(rows, with_event=True, among=names)


def _received_label(scene: Scene, band: Band, members: Sequence[Member], *, started: bool) -> Texts:
    count = len(members)
    if all(member.state == OFF for member in members):
        key = "backups" if band.copies[0].place == "off-site" else "replicas"
        key = "machines" if started else f"received.{key}"
        return (*scene.texts(key, count=count), *scene.texts("machines", count=count)[1:])
    if count == 1:
        return (members[0].promoted if started else ()) or members[0].label
    return _counted(scene, members)


def _sources(scene: Scene, band: Band) -> Texts:
    """For copies whose originals are on no band of this page."""
    names = dict.fromkeys(it.parts[0].site for it in band.kept)
    listed = scene.texts("received.of", sites=scene.texts("comma")[0].join(names))
    counted = scene.texts("received.of", sites=scene.texts("sites", count=len(names))[0])
    return (listed[0], *counted[len(names) == 1 :])
