"""What stands below the bands: storage and its mirror, witnesses, and places outside the sites."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from math import inf

from diagrams import icons
from diagrams.canvas import (
    EDGE,
    GROUND,
    MUTED,
    NAVY,
    PATHS,
    PINK,
    RAIL,
    RED,
    STEEL,
    WHITE,
    Key,
    Rect,
    fitting,
)
from diagrams.picture import marks
from diagrams.picture.floor import FloorItem, floor_items, usb_item, witness_item
from diagrams.picture.infrastructure import rails
from diagrams.picture.layout import ARRAY_WIDTH, FABRIC_WIDTH, PAD, WITNESS_WIDTH, Frame
from diagrams.picture.model import ARRAYS, Cluster, Site, Texts, has_peers_elsewhere, workloads_of
from diagrams.picture.paging import outside_backups, outside_witnesses
from diagrams.picture.scene import Scene
from diagrams.picture.services import every
from diagrams.picture.verdicts import longest, time_text
from knowledge.estate.assessment.model import Measure
from knowledge.estate.blueprint.model import Event
from knowledge.estate.blueprint.parts import Part, PartKind
from knowledge.estate.capacity.failures import SITE_LOSSES
from knowledge.text.estate.systems import system_names

_CLUSTERED_SERVERS = ("sofs", "sofs-on-the-hosts", "general-use")
_MAX_ITEM, _MAX_CARD, _BACKUP_ARROW, _PATHS_WIDTH = 470, 520, 200, 76
_SHARED_ITEM, _MIN_BACKUP, _BESIDE = 430, 320, 30
_SINGLE, _OVER_ETHERNET = "single", ("iscsi", "smb3")


def draw_storage(scene: Scene) -> list[tuple[Rect, Key]]:
    """Everything below the bands; returns the storage of the frames, from left to right."""
    stores = {frame.key: _floor(scene, frame) for frame in scene.layout.frames}
    for first, second in pairwise(scene.layout.frames):
        left, right = stores[first.key], stores[second.key]
        if first.site is second.site and left and right:
            _mirror(scene, first, left, right)
    if scene.layout.outside:
        _outside(scene, scene.layout.outside)
    return [*filter(None, stores.values())]


def _floor(scene: Scene, frame: Frame) -> tuple[Rect, Key] | None:
    """The floor of a frame; returns the storage of its hosts, if it has any."""
    items, floor = floor_items(scene.topology, frame.clusters, frame.location), scene.layout.floor
    left, room = frame.rect.left + PAD, frame.rect.width - 2 * PAD
    if frame.site.place:
        language, home = scene.topology.language, scene.layout.frames[0].site
        if witnesses := scene.witnesses(frame.site.place):
            items.append(witness_item(witnesses, "cloud", language))
        if frame.site.place == "off-site":
            items += [usb_item(part, language) for part in home.outside(PartKind.USB_SERVER)]
        _items(scene, frame, items, left, room, (floor + frame.rect.bottom) / 2)
        return None
    if frame.clusters[0].storage not in ARRAYS:
        _items(scene, frame, items, left, room, floor + 117)
        return [_drives(scene, frame, cluster) for cluster in frame.clusters][-1]
    least = ARRAY_WIDTH + FABRIC_WIDTH * (frame.clusters[0].storage == "fc-san")
    spare = room - least - WITNESS_WIDTH * len(items)
    taken = WITNESS_WIDTH * len(items) + (spare / 2 if spare < 0 else max(0, spare - 110))
    taken = max(0, min(taken, 1.4 * WITNESS_WIDTH * len(items)))
    # the arrays of a mirror face each other
    items_first = frame.faces > 0
    area = Rect(left + taken * items_first, floor + 40, room - taken, 100)
    if not frame.faces:
        area = Rect(left, area.top, min(area.width, _MAX_CARD + least - ARRAY_WIDTH), area.height)
        taken = room - area.width
    _items(scene, frame, items, left if items_first else area.right + 4, taken, area.centre[1])
    return _array(scene, frame, area)


def _array(scene: Scene, frame: Frame, area: Rect) -> tuple[Rect, Key] | None:
    """The storage system of a frame's hosts, with the paths to it."""
    canvas, site, cluster = scene.canvas, frame.site, frame.clusters[0]
    arrays = [part for part in site.parts(PartKind.ARRAY, frame.location) if part.clusters]
    fabrics = [it for it in site.parts(PartKind.STORAGE_SWITCH, frame.location) if it.clusters]
    way, outer = (-1, area.right) if frame.faces < 0 else (1, area.left)
    inset, y = FABRIC_WIDTH if fabrics else _PATHS_WIDTH, area.centre[1]
    card = Rect(area.left + inset * (way > 0), area.top, area.width - inset, area.height)
    key, icon = ("array", frame.key), outer + way * (inset + 44)
    frames = [it for it in scene.layout.frames if it.site is site]
    is_alone = sum(part.kind is PartKind.ARRAY and bool(part.clusters) for part in site.equipment)
    if arrays or fabrics:
        _paths(scene, frame, frames if is_alone == 1 and arrays else [frame], area, fabrics)
    if not arrays:
        return None
    with canvas.part("storage", site.name, key=key):
        canvas.box(card, WHITE, EDGE)
        if cluster.file_server == _SINGLE:
            icons.server(canvas, icon, y, 70, 44)
        else:
            clustered = cluster.file_server in _CLUSTERED_SERVERS
            (icons.file_servers if clustered else icons.array)(canvas, icon, y)
        x, room = card.left + (88 if way > 0 else 12), card.width - 98
        disks = [] if frame.location else scene.witnesses("storage", frame)
        licences = site.parts(PartKind.REPLICATION_LICENCE, frame.location)
        tagged = scene.tags_equipment
        behind = bool(site.parts(PartKind.FILE_SERVER, frame.location))
        size, indent = _size_behind_file_servers(scene, site) if behind else site.array, 46 * behind
        lines = 1 + bool(size or (tagged and disks)) + bool(disks or tagged)
        top = y - 15 * (lines - 1)
        warning = scene.texts("single-point") * (cluster.file_server == _SINGLE)
        title, width = cluster.storage_title, room - 30 * bool(licences)
        canvas.text((x, top), width, title, bold=True, tail=warning, tail_colour=RED)
        if behind:
            icons.small_array(canvas, x + 19, top + 29, 0.7)
        width = room - indent - 92 * bool(tagged and disks)
        sized = indent + canvas.text((x + indent, top + 29), width, size, MUTED)
    bottom = top + 30 * (lines - 1)
    at = (x + sized + 8 * bool(sized), top + 29) if disks else (x, bottom)
    scene.tag(at, x + room - at[0], arrays[0].state)
    if licences:
        scene.shown.add("licence")
        with canvas.part("replication-licence", site.name):
            icons.licence(canvas, x + room - 14, top)
    if disks:
        with canvas.part("witness", "storage", len(disks)):
            icons.vote(canvas, x + 14, bottom, 26)
            words = scene.texts("witness.disk", count=len(disks))
            canvas.text((x + 34, bottom), room - 34, (*words, f"× {len(disks)}"))
        if scene.witness_fails(disks) or scene.is_lost(frame) or scene.fails("storage", frame):
            marks.cross(canvas, x + 14, bottom, 13)
    if scene.is_lost(frame) or scene.fails("storage", frame):
        marks.cross(canvas, icon, y, 26, "storage")
    elif scene.fails("disk", frame):
        marks.cross(canvas, icon - 13, y - 24, 10)
    return card, key


def _size_behind_file_servers(scene: Scene, site: Site) -> Texts:
    sized = (it for size in site.array for it in scene.texts("behind-file-servers", size=size))
    return (*sized, *site.array, *scene.texts("behind-file-servers.unsized"))


def _paths(
    scene: Scene, frame: Frame, served: Sequence[Frame], area: Rect, fabrics: Sequence[Part]
) -> None:
    """Each path reaches both controllers, over a fabric or the Ethernet switch of its letter."""
    canvas, y, floor = scene.canvas, area.centre[1], scene.layout.floor
    way, outer = (-1, area.right) if frame.faces < 0 else (1, area.left)
    has_array = any(part.clusters for part in frame.site.parts(PartKind.ARRAY, frame.location))
    x, port = (
        outer + way * step for step in ((54, FABRIC_WIDTH) if fabrics else (24, _PATHS_WIDTH))
    )
    is_single = frame.clusters[0].file_server == _SINGLE
    switched = not fabrics and frame.clusters[0].storage in _OVER_ETHERNET
    keys = [("fabric", frame.key, path) if fabrics or switched else RAIL for path in (0, 1)]
    feeds = [([(x, y - 24)], keys[0]), ([(outer + way * 2, y + 24), (x, y + 24)], keys[1])]
    feeds = feeds[: frame.site.storage_paths]
    with canvas.part("cables"):
        rails(canvas, floor + 12, [frame] if fabrics else served, floor, feeds)
        for path, (feed, key) in enumerate(feeds):
            start = (x + way * (40 if fabrics else 14 * switched), feed[-1][1])
            # without a switch, a path ends at one controller
            ports = (-24, 24) if fabrics or switched or not feeds[1:] else (48 * path - 24,)
            for down in ((20 * path - 10,) if is_single else ports) * has_array:
                ends = (key, ("array", frame.key))
                canvas.line([start, (port, y + down)], PATHS[path], ends=ends)
            if fabrics and served[1:]:  # on to the fabric of the other building
                ends_x = served[0].all_columns[-1].x, served[1].all_columns[0].x
                points = [(end, floor + 12 + 12 * path) for end in ends_x]
                canvas.line(points, PATHS[path], ends=(RAIL, RAIL))
    for path, (feed, key) in enumerate(feeds * bool(fabrics)):
        with canvas.part("storage-switch", frame.site.name, fabrics[0].count // 2, key=key):
            icons.switch(canvas, *feed[-1], path)
        if scene.is_lost(frame):
            marks.cross(canvas, feed[-1][0] + 14, feed[-1][1], 13)
    for path, (feed, key) in enumerate(feeds * switched):
        scene.shown.add("via")
        with canvas.part("storage-path", frame.site.name, key=key):
            icons.switch_letter(canvas, *feed[-1], path)
        if scene.fails("switch", frame) and not path:
            marks.cross(canvas, *feed[-1], 13)


def _drives(scene: Scene, frame: Frame, cluster: Cluster) -> tuple[Rect, Key]:
    """The drives in the hosts: one pool across them, or each host's own."""
    canvas, incident, columns = scene.canvas, scene.incident, frame.columns[cluster.name]
    left = columns[0].x - columns[0].width / 2 + 2
    rect = Rect(left, scene.layout.floor + 6, sum(column.width for column in columns) - 4, 78)
    key = ("drives", cluster.name, frame.location)
    with canvas.part("storage", cluster.name, key=key):
        canvas.box(rect, WHITE, NAVY if cluster.storage == "s2d" else EDGE, 1.5)
        for column in columns * (cluster.storage != "none"):
            icons.drives(canvas, column.x, rect.top + 23)
        at, note = (rect.left + 12, rect.top + 57), cluster.storage_note
        if (
            frame.location
            and not scene.topology.blueprint.clusters[cluster.name].storage.replication
        ):
            note = scene.texts("same-pool")
        title = cluster.storage_title
        if note and not fitting([f"{title[0]}  {note[-1]}"], rect.width - 24, bold=True):
            title = title[-1:]
        canvas.text(at, rect.width - 24, title, bold=True, tail=note)
    lost = incident.lost_hosts(cluster) if incident else set()
    fails = incident and cluster.name in incident.failures and scene.fails("disk", frame)
    for column in columns:
        if not lost.isdisjoint(column.hosts) or (fails and column is columns[0]):
            marks.cross(canvas, column.x, rect.top + 23, 13)
    return rect, key


def _mirror(scene: Scene, frame: Frame, left: tuple[Rect, Key], right: tuple[Rect, Key]) -> None:
    """The arrow between the storage of two buildings."""
    site, y = frame.site, left[0].centre[1]
    if site.mirrored == scene.texts("mirror.none"):
        return
    way, ends = ((left[0].right, y), (right[0].left, y)), (left[1], right[1])
    detail = scene.texts("copy.synchronous" if site.synchronous else "copy.asynchronous")
    name, storage = site.mirrored, scene.topology.blueprint.clusters[site.clusters[0].name].storage
    if right[0].left - left[0].right <= 200:
        name = scene.texts("mirror.short")
        if storage.replication.startswith(
            "storage-replica"
        ):  # the arrow tells if it is synchronous
            name, detail = (
                scene.texts(f"mirror.storage-replica.{it}") for it in ("above", "below")
            )
    ink, solid, incident = PINK[0], site.synchronous, scene.incident
    is_broken = scene.fails("line", frame) or scene.fails("storage", frame)
    if is_broken or (incident and any(incident.takes_frame(site.name, it) for it in (0, 1))):
        ink, detail = MUTED, scene.texts("copy.interrupted")
        name = name if name == site.mirrored else scene.texts("mirror.short")
    scene.shown.add("sync" if solid else "copy")
    with scene.canvas.part("mirror", site.name):
        marks.copy_arrow(scene.canvas, way, ends, (name, detail), ink, solid=solid, mutual=solid)
    names = workloads_of(scene.topology.services_at(site.name))
    rows = [row for row in scene.verdicts.rows(names, Event.SITE) if row.one_location]
    is_told = not solid and (incident is None or incident.id in SITE_LOSSES)
    if is_told and (verdict := scene.verdicts.loss(rows)):
        room = right[0].left - left[0].right - 16
        scene.shown.add(verdict.mark)
        end = (left[0].right + right[0].left + marks.pill_width(verdict, room)) / 2
        marks.pill(scene.canvas, verdict, (end, y + 49), room)


def _items(
    scene: Scene, frame: Frame, items: Sequence[FloorItem], left: float, room: float, y: float
) -> None:
    for number, item in enumerate(items):
        width = room / len(items)
        name = item.witnesses[0].place if item.witnesses else frame.site.name
        with scene.canvas.part(item.kind, name, item.count):
            _item(scene, item, left + width * number + 28, y, width - 64)
        if scene.witness_fails(item.witnesses) or scene.is_lost(frame):
            marks.cross(scene.canvas, left + width * number + 28, y, 17)


def _item(scene: Scene, item: FloorItem, x: float, y: float, room: float) -> None:
    canvas, note = scene.canvas, item.note
    if item.kind is PartKind.WITNESS:
        icons.witness(canvas, x, y, item.icon)
    elif item.icon == "gpu":
        icons.gpu(canvas, x, y)
    elif item.icon == "usb":
        icons.usb_server(canvas, x, y)
    elif item.icon == "switch":
        canvas.shape((x, y), (46, 24), WHITE, NAVY, 3)
        canvas.line([(x - 14, y), (x + 16, y)], NAVY, 2, 0.7)
    else:
        icons.small_array(canvas, x, y)
    if item.state and scene.tags_equipment:
        state = scene.texts(f"tag.{item.state}")
        note = (scene.texts("comma")[0].join((note[0], state[0])), *state)
    marks.two_lines(canvas, (x + 32, y), room, item.name, note)


def _outside(scene: Scene, strip: Rect) -> None:
    """Witnesses and backups outside the sites, each joined to the frames that use it."""
    topology, frames = scene.topology, scene.layout.frames
    places = outside_witnesses(topology, scene.page.clusters)
    backups = outside_backups(topology, scene.page.clusters)
    count, arrows = len(places) + len(backups), _BACKUP_ARROW * len(backups)
    users = {place: [it for it in frames if scene.witnesses(place, it)] for place in places}
    beside = len(places) == 1 and users[min(places)][0].site.stretched
    margin = 12 + 2 * _BESIDE * beside
    spare = 60 * (strip.left < frames[0].rect.right)
    width = min(_MAX_ITEM, (strip.width - arrows - spare) / count - margin)
    width = min(width, _SHARED_ITEM) if beside and backups else width
    wanted: list[tuple[float, float]] = []
    for own in users.values():
        middle = (own[0].rect.left + own[-1].rect.right) / 2
        if own[0].site.stretched:
            middle = (own[0].rect.right + own[1].rect.left) / 2
        wanted.append((middle - (width + margin) / 2, width + margin))
    wanted += (_backup_place(frames, part, width, alone=count == 1) for part in backups)
    lefts = _side_by_side(wanted, strip)
    for (place, witnesses), left in zip(places.items(), lefts, strict=False):
        rect, key = Rect(left + margin / 2, strip.top, width, strip.height), ("outside", place)
        ways = [(frame, _way_down(frame, rect, beside=beside)) for frame in users[place]]
        with scene.canvas.part("line", place):
            for frame, way in ways:
                scene.canvas.line(way, STEEL, ends=(frame.key, key))
        with scene.canvas.part("witness", place, len(witnesses), key=key):
            scene.canvas.box(rect, GROUND, STEEL)
            item = witness_item(witnesses, witnesses[0].kind, topology.language)
            _item(scene, item, rect.left + 40, rect.centre[1], width - 82)
        for frame, way in ways:
            if frame.site.stretched and scene.is_lost(frame):
                marks.cross(scene.canvas, *way[1], 11, "witness-line")
        if scene.witness_fails(witnesses):
            marks.cross(scene.canvas, rect.left + 40, rect.centre[1], 17)
    for number, part in enumerate(backups, len(places)):
        box = wanted[number][1] - _BACKUP_ARROW
        _backup(scene, part, Rect(lefts[number] + _BACKUP_ARROW, strip.top, box, strip.height))


def _backup_place(
    frames: Sequence[Frame], part: Part, most: float, *, alone: bool
) -> tuple[float, float]:
    """The left edge and the width of a backup with its arrow, below a frame of its site."""
    frame = [frame for frame in frames if frame.site.name == part.site][-1]
    rect = frame.rect
    width = _BACKUP_ARROW + min(most, max(_MIN_BACKUP, rect.width - _BACKUP_ARROW - 130))
    if alone:
        return max(rect.left + 32, rect.centre[0] - width / 2), width
    is_first = frame is frames[0] and frames[1:]
    return rect.left + 32 if is_first else max(rect.left + 32, rect.right - width), width


def _side_by_side(wanted: Sequence[tuple[float, float]], strip: Rect) -> list[float]:
    """The left edges of some items, each as near to the one it wants as the others allow."""
    order = sorted(range(len(wanted)), key=lambda it: wanted[it][0] + wanted[it][1] / 2)
    lefts, limit = [left for left, _ in wanted], strip.right
    for item in reversed(order):
        limit = lefts[item] = min(lefts[item], limit - wanted[item][1])
    limit = strip.left
    for item in order:
        lefts[item] = max(lefts[item], limit)
        limit = lefts[item] + wanted[item][1]
    return lefts


def _way_down(frame: Frame, rect: Rect, *, beside: bool = False) -> list[tuple[float, float]]:
    """From the bottom of a frame to the top of a box, straight if they overlap; or to its side."""
    if rect.top < frame.rect.bottom:
        return [(frame.rect.right, rect.centre[1]), (rect.left, rect.centre[1])]
    if beside and frame.site.stretched:
        edge, way = (rect.right, 1) if frame.location else (rect.left, -1)
        if frame.rect.left + 40 < (x := edge + way * _BESIDE) < frame.rect.right - 40:
            return [(x, frame.rect.bottom), (x, rect.centre[1]), (edge, rect.centre[1])]
    start = min(max(rect.centre[0], frame.rect.left + 40), frame.rect.right - 40)
    end = min(max(start, rect.left + 20), rect.right - 20)
    turn = [(start, rect.top - 7), (end, rect.top - 7)] * (start != end)
    return [(start, frame.rect.bottom), *turn, (end, rect.top)]


def _backup(scene: Scene, part: Part, rect: Rect) -> None:
    canvas, key, y = scene.canvas, ("backup", part.site), rect.centre[1]
    x = rect.left - _BACKUP_ARROW + 8
    own = [frame for frame in scene.layout.frames if frame.site.name == part.site]
    frame = min(own, key=lambda frame: abs(frame.rect.centre[0] - x))
    with canvas.part("backup", part.site, key=key):
        canvas.box(rect, GROUND, STEEL)
        icons.backup(canvas, rect.left + 40, y)
        note, blueprint = scene.texts("place.off-site.unrated"), scene.topology.blueprint
        kept = (blueprint.workloads[name] for name in part.workloads)
        if restored := [it for it in kept if not has_peers_elsewhere(blueprint, it)]:
            names = system_names(blueprint, restored, scene.topology.language)
            note = tuple(scene.texts("place.off-site.restores", names=it)[0] for it in names)
            assessment = scene.verdicts.assessment
            rows = (assessment.recovery(it.name, Event.SITE, Measure.RPO) for it in restored)
            if 0 < (loss := max(map(longest, rows))) < inf:
                time = time_text(loss, scene.topology.language)
                note = (*scene.texts("place.off-site.loses", what=note[0], time=time), *note)
        item_name = scene.texts("place.off-site")
        marks.two_lines(canvas, (rect.left + 76, y), rect.width - 86, item_name, note)
    scene.shown.add("copy")
    ink, detail = PINK[0], every(part.interval_s, scene.topology.language)
    if scene.is_lost(frame) or any(scene.fails("isolation", it) for it in own):
        ink, detail = MUTED, scene.texts("copy.interrupted")
    with canvas.part("backup-copy", part.site):
        down = _way_down(frame, Rect(x - 20, rect.top, 40, rect.height))
        canvas.line([*down[:-1], (x, y)], ink, 4, ends=(frame.key, RAIL))
        words = scene.texts("copy.backup-restore"), detail
        way = (x, y), (rect.left, y)
        marks.copy_arrow(canvas, way, (RAIL, key), words, ink, solid=False)
