"""Frames, switches, hosts, storage, witnesses and lines of a page."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from diagrams import icons
from diagrams.canvas import (
    CLEAR,
    EDGE,
    GROUND,
    INK,
    LANE,
    MUTED,
    NAVY,
    PATHS,
    RED,
    SIZE,
    STEEL,
    WHITE,
    Canvas,
    Point,
    Rect,
)
from diagrams.measure import wrapped
from diagrams.picture.effects import Incident
from diagrams.picture.layout import (
    ARRAY_WIDTH,
    BAR,
    FABRIC_WIDTH,
    HOSTS,
    PAD,
    RAILS,
    SWITCHES,
    UPLINK,
    WITNESS_WIDTH,
    Column,
    Frame,
    Layout,
)
from diagrams.picture.model import ARRAYS, Cluster, Texts, Topology, Witness
from diagrams.picture.paging import Page
from diagrams.picture.words import text, texts

_BEYOND_THE_LINE = ("azure", "third-place")
_LOST_GROUND, _LOST_LANE, _LOST_HOST = "#FFF6F0", "#F8DFD0", "#9AA5B1"
_PATH_OFFSETS = ((0, -9), (12, 9))
"""How far the rail of each path lies below the first, and beside the middle of a host."""


@dataclass(frozen=True)
class Scene:
    """A page being drawn, perhaps with a failure."""

    canvas: Canvas
    topology: Topology
    page: Page
    layout: Layout
    incident: Incident | None

    def texts(self, key: str, /, **values: object) -> Texts:
        """A text of the picture with its shorter forms."""
        return texts(key, self.topology.language, **values)

    def fails(self, what: str, frame: Frame) -> bool:
        """Whether something in a frame is what has failed, or is lost with the frame."""
        incident = self.incident
        if incident is None or frame.site.name != incident.failure.site:
            return False
        return (incident.id == what and not frame.location) or self.is_lost(frame)

    def is_lost(self, frame: Frame) -> bool:
        """Whether a whole frame is lost."""
        return bool(self.incident and self.incident.takes_frame(frame.site.name, frame.location))

    def witnesses(self, place: str, site: str = "") -> list[Witness]:
        """The witnesses of the page that stand in one kind of place."""
        names = [cluster.name for cluster in self.page.clusters if site in ("", cluster.site)]
        return [
            witness
            for name in names
            for witness in self.topology.witnesses(name)
            if witness.place == place
        ]

    def witness_fails(self, witnesses: Sequence[Witness]) -> bool:
        """Whether the failure is that of one of these."""
        if self.incident is None:
            return False
        if self.incident.id == "isolation":
            own = [
                lost for name in self.incident.failures for lost in self.topology.witnesses(name)
            ]
            return any(lost in own and lost.place in _BEYOND_THE_LINE for lost in witnesses)
        if self.incident.id != "witness":
            return False
        failed = self.topology.clusters[self.incident.failure.cluster].witness
        return any(witness is failed for witness in witnesses)


def draw_infrastructure(scene: Scene) -> None:
    """Everything but the bands."""
    frames = scene.layout.frames
    for frame in frames:
        _frame(scene, frame)
    _lines(scene)
    for frame in frames:
        _network(scene, frame, with_users=frame is frames[0])
        if frame.site.clusters[0].storage in ARRAYS:
            _array(scene, frame)
    for cluster in scene.page.clusters:
        _hosts(scene, cluster)
        if cluster.storage not in ARRAYS:
            _drives(scene, cluster)
    for frame in frames:
        _witnesses_at_site(scene, frame)
    if scene.layout.outside:
        _outside(scene, scene.layout.outside)


def _frame(scene: Scene, frame: Frame) -> None:
    canvas, rect, site, lost = scene.canvas, frame.rect, frame.site, scene.is_lost(frame)
    cut_off = scene.fails("isolation", frame)
    with canvas.part("site", site.name):
        canvas.box(rect, _LOST_GROUND if lost else GROUND, RED if lost else STEEL, 5 if lost else 2)
        left, y, end = rect.left + PAD, rect.top + 24, rect.right - PAD - 104 * lost
        end -= 140 * cut_off
        if site.stretched:
            building = site.buildings[frame.location]
            left += canvas.text((left, y), end - left, building, size=26, bold=True) + 14
            canvas.text((left, y + 1), end - left, site.name, MUTED, size=26, tail=site.role)
        else:
            canvas.text((left, y), end - left, site.name, size=26, bold=True, tail=site.role)
        if lost:
            canvas.box(Rect(rect.right - 108, rect.top + 9, 96, 32), RED)
            at = (rect.right - 60, rect.top + 25)
            canvas.text(at, 90, scene.texts("failure.lost"), WHITE, bold=True, align="centre")
        if cut_off:
            canvas.text((end + 40, y), 100, scene.texts("failure.line-down"), RED, bold=True)
    if cut_off:
        _cross(canvas, end + 20, y, 14)


def _rails(
    canvas: Canvas, y: float, columns: Sequence[Column], end: float, feeds: Sequence[list[Point]]
) -> None:
    """Every host has one cable to each path; ``feeds`` lead on from the rails."""
    for path, feed in reversed(list(enumerate(feeds))):
        (down, side), colour = _PATH_OFFSETS[path], PATHS[path]
        xs = [column.x + side for column in columns] + [feed[0][0]]
        canvas.line([(min(xs), y + down), (max(xs), y + down)], colour)
        canvas.line([(feed[0][0], y + down), *feed], colour)
        for x in xs[:-1]:
            canvas.line([(x, y + down), (x, end)], colour)
            canvas.disc((x, y + down), 9, colour)


def _switch_places(scene: Scene, frame: Frame) -> list[float]:
    """In the middle, unless users and a load balancer need the room."""
    rect = frame.rect
    before = 170 * (frame is scene.layout.frames[0] and rect.width > 420) + _balancer_room(frame)
    x = min(max(rect.centre[0] - 50, rect.left + before + 60), rect.right - 160)
    return [x, x + 100] if frame.site.paths > 1 else [x + 50]


def _balancer_room(frame: Frame) -> float:
    if not frame.site.load_balancer:
        return 0
    return 250 if frame.rect.width > 760 else 150 if frame.rect.width > 560 else 50


def _network(scene: Scene, frame: Frame, *, with_users: bool) -> None:
    canvas, rect, xs = scene.canvas, frame.rect, _switch_places(scene, frame)
    left = rect.left + PAD
    with canvas.part("cables"):
        canvas.line([(left + 66 if with_users else xs[0], UPLINK), (xs[-1], UPLINK)], STEEL)
        for x in xs:
            canvas.line([(x, UPLINK), (x, SWITCHES)], STEEL)
            canvas.disc((x, UPLINK), 9, STEEL)
        _rails(canvas, RAILS, frame.all_columns, HOSTS, [[(x, SWITCHES)] for x in xs])
    if with_users:
        with canvas.part("users"):
            icons.users(canvas, left + 36, UPLINK + 16)
            if rect.width > 420:
                left += canvas.text((left + 80, SWITCHES - 4), 90, scene.texts("users")) + 10
        left += 80
    if room := _balancer_room(frame):
        with canvas.part("load-balancer"):
            canvas.line([(left + 20, UPLINK), (left + 20, SWITCHES)], STEEL)
            icons.balancer(canvas, left + 20, SWITCHES - 2, 38)
            canvas.text((left + 44, SWITCHES - 2), room - 50, scene.texts("load-balancer"), MUTED)
    for path, x in enumerate(xs):
        with canvas.part("switch", frame.site.name, 1):
            icons.switch(canvas, x, SWITCHES, path)
        if scene.is_lost(frame) or (scene.fails("switch", frame) and not path):
            _cross(canvas, x + 14, SWITCHES, 13)
    left = xs[-1] + icons.SWITCH_WIDTH / 2 + 12
    if rect.right - left > 110:
        canvas.text((left, SWITCHES - 1), rect.right - left - 6, ("", *frame.site.switches), MUTED)


def _cross(canvas: Canvas, x: float, y: float, radius: float) -> None:
    with canvas.part("cross"):
        icons.cross(canvas, x, y, radius)


def _lines(scene: Scene) -> None:
    """What joins two locations, and two sites."""
    canvas, frames = scene.canvas, scene.layout.frames
    for first, second in pairwise(frames):
        ends = [(_switch_places(scene, frame)[0], UPLINK) for frame in (first, second)]
        x, room = (first.rect.right + second.rect.left) / 2, second.rect.left - first.rect.right
        if first.site is second.site:
            with canvas.part("line", first.site.name):
                canvas.line(ends, STEEL, 5)
                if room > 100:
                    at = (x, HOSTS + 24)
                    canvas.text(at, room - 8, first.site.mirrored, bold=True, align="centre")
            if scene.incident and scene.incident.id == "line":
                _cross(canvas, x, UPLINK, 18)
        elif line := scene.topology.lines.get(frozenset((first.site.name, second.site.name))):
            with canvas.part("line"):
                canvas.box(
                    Rect(x - room / 2 + 6, UPLINK, room - 12, scene.layout.floor - UPLINK),
                    "#F1F4F7",
                )
                canvas.line(ends, STEEL)
                icons.cloud(canvas, x, UPLINK - 8, 1.6)
                canvas.text((x, UPLINK + 2), 150, line.speed, size=26, bold=True, align="centre")
                lines = wrapped(line.note[0], room - 16, SIZE) if line.note else []
                for number, words in enumerate(lines[:3]):
                    at = (x, UPLINK + 62 + 28 * number)
                    canvas.text(at, room - 14, words, RED if line.short else MUTED, align="centre")


def _hosts(scene: Scene, cluster: Cluster) -> None:
    canvas, layout, incident = scene.canvas, scene.layout, scene.incident
    columns = layout.columns(cluster.name)
    lost = incident.lost_columns(cluster.name, columns) if incident else []
    for column in columns:
        x, count = column.x, len(column.hosts)
        width, fill = min(190, column.width - 30), _LOST_HOST if column in lost else NAVY
        name = column.hosts or scene.texts("hosts.unknown")
        with canvas.part("host", cluster.name, count):
            lane = Rect(x - column.width / 2 + 5, HOSTS, column.width - 10, layout.floor - HOSTS)
            canvas.box(lane, _LOST_LANE if column in lost else LANE)
            if count > 1:
                alone = count == len(cluster.hosts[column.location])
                name = scene.texts("hosts" if alone else "hosts.more", count=count)
                for step in (7, 0, -7):
                    icons.server(canvas, x + step * 0.6, HOSTS + 26 - step, width - 8, 28, fill)
            else:
                icons.server(canvas, x, HOSTS + 27, width, 38, fill)
            canvas.text((x, HOSTS + 60), column.width - 10, name, bold=True, align="centre")
        if column in lost:
            _cross(canvas, x, HOSTS + 27, 19)
    _bar(scene, cluster)


def _bar(scene: Scene, cluster: Cluster) -> None:
    """Name and size of a cluster; its votes after a failure, or what it is short of."""
    canvas, layout, incident = scene.canvas, scene.layout, scene.incident
    bar = layout.span(cluster.name, BAR, 57)
    if bar.width > 700:
        bar = layout.span(cluster.name, BAR + 7, 44)
    votes = (incident.votes(cluster.name) if incident else ()) or cluster.shortage
    fill, ink, plain = (NAVY, WHITE, LANE) if cluster.clustered else (WHITE, INK, MUTED)
    if cluster.shortage:
        fill, ink, plain = RED, WHITE, WHITE
    with canvas.part("cluster", cluster.name):
        canvas.box(bar, fill, RED if cluster.shortage else NAVY)
        room, left = bar.width - 20, bar.left + 12
        if bar.width > 700:
            y = bar.centre[1]
            room -= canvas.text((bar.right - 12, y), room / 2, votes, ink, bold=True, align="right")
            canvas.text(
                (left, y),
                room - 16,
                cluster.title,
                ink,
                bold=True,
                tail=cluster.size,
                tail_colour=plain,
            )
        elif any(votes or cluster.size):
            canvas.text((left, bar.top + 16), room, cluster.title, ink, bold=True)
            canvas.text((left, bar.top + 41), room, votes or cluster.size, plain)
        else:
            canvas.text((left, bar.centre[1]), room, cluster.title, ink, bold=True)


def _array(scene: Scene, frame: Frame) -> None:
    """The storage system of a site; without a copy, only its first location has one."""
    canvas, site, floor = scene.canvas, frame.site, scene.layout.floor
    cluster = site.clusters[0]
    is_single = site.stretched and site.mirrored == scene.texts("mirror.none")
    if is_single and frame.location:
        return
    columns = frame.all_columns
    if is_single:
        columns = [column for other in scene.layout.frames[:2] for column in other.all_columns]
    card, y = _array_card(scene, frame), floor + 98
    left, fabric = frame.rect.left + PAD, cluster.storage == "fc-san"
    ports = [(card.left + 12, y - 24), (card.left + 12, y + 24)]
    feeds = [[(card.left + 44, y - 24)], [(left + 4, y + 24), ports[1]]]
    if fabric:
        feeds = [[(left + 64, y - 24)], [(left + 2, y + 24), (left + 56, y + 24)]]
    with canvas.part("cables"):
        _rails(canvas, floor + 14, columns, floor, feeds[: site.storage_paths])
        for path, (_, height) in enumerate(ports * fabric):
            for port in ports:
                canvas.line([(left + 94, height), port], PATHS[path])
            with canvas.part("storage-switch", site.name, 1):
                icons.switch(canvas, left + 54, height, path)
    with canvas.part("storage", site.name):
        canvas.box(card, CLEAR, EDGE)
        icons.array(canvas, card.left + 44, y)
        x, room = card.left + 88, card.width - 94
        disks = [] if frame.location else scene.witnesses("storage", site.name)
        if frame.location and scene.layout.corridor:  # there is no room between the locations
            _two_lines(scene, (x, y), room, cluster.storage_title, site.mirrored)
        elif disks and room > 330:
            canvas.text((x, y - 26), room, cluster.storage_title, bold=True, tail=site.array)
        else:
            top = y - 36 + 10 * (not site.array) if disks else y - 14 * bool(site.array)
            canvas.text((x, top), room, cluster.storage_title, bold=True)
            canvas.text((x, top + 27), room, site.array, MUTED)
    _disk_witness(scene, disks, (x + 20, y + 27), room - 46)
    if scene.fails("storage", frame):
        _cross(canvas, card.left + 44, y, 26)
    elif scene.fails("disk", frame):
        _cross(canvas, card.left + 31, y - 24, 10)


def _array_card(scene: Scene, frame: Frame) -> Rect:
    fabric = frame.site.clusters[0].storage == "fc-san"
    left = frame.rect.left + PAD + (FABRIC_WIDTH if fabric else 18)
    share = WITNESS_WIDTH * bool(not frame.location and scene.witnesses("site", frame.site.name))
    room = frame.rect.right - PAD - left
    width = min(room - share, max(ARRAY_WIDTH, min(480, room - 1.7 * share)))
    return Rect(left, scene.layout.floor + 44, width, 108)


def _disk_witness(scene: Scene, witnesses: Sequence[Witness], at: Point, room: float) -> None:
    if not witnesses:
        return
    with scene.canvas.part("witness", "storage", len(witnesses)):
        icons.witness(scene.canvas, *at, "disk")
        words = scene.texts("witness.disk", count=len(witnesses))
        scene.canvas.text((at[0] + 32, at[1]), room - 6, (*words, f"× {len(witnesses)}"))
    if scene.witness_fails(witnesses):
        _cross(scene.canvas, *at, 16)


def _drives(scene: Scene, cluster: Cluster) -> None:
    """The drives in the hosts: one pool across them, or each host's own."""
    canvas, layout, incident = scene.canvas, scene.layout, scene.incident
    columns, pooled = layout.columns(cluster.name), cluster.storage == "s2d"
    rect = layout.span(cluster.name, layout.floor + 6, 76)
    with canvas.part("storage", cluster.name):
        canvas.box(rect, WHITE, NAVY if pooled else EDGE, 1.5)
        for column in columns * (cluster.storage != "none"):
            icons.drives(canvas, column.x, rect.top + 22)
        at = (rect.left + 12, rect.top + 56)
        canvas.text(
            at, rect.width - 20, cluster.storage_title, bold=True, tail=cluster.storage_note
        )
    if incident and cluster.name in incident.failures:
        for column in (
            incident.lost_columns(cluster.name, columns) or columns[: incident.id == "disk"]
        ):
            _cross(canvas, column.x, rect.top + 22, 13)


def _witnesses_at_site(scene: Scene, frame: Frame) -> None:
    """Shares, and the disks that have no array to be drawn in."""
    if frame.location:
        return
    left, y = frame.rect.left + PAD, scene.layout.floor + 122
    places = {"site": "share", "storage": "disk"}
    if frame.site.clusters[0].storage in ARRAYS:
        left, y = _array_card(scene, frame).right + 6, scene.layout.floor + 98
        del places["storage"]
    groups = {place: here for place in places if (here := scene.witnesses(place, frame.site.name))}
    width = (frame.rect.right - left) / (len(groups) or 1)
    for place, witnesses in groups.items():
        name = scene.texts("witness.site")
        if place == "storage":
            name = (*scene.texts("witness.disk", count=len(witnesses)), name[-1])
        with scene.canvas.part("witness", place, len(witnesses)):
            icons.witness(scene.canvas, left + 30, y, places[place])
            _two_lines(scene, (left + 62, y), width - 68, name, _owners(scene, witnesses))
        if scene.witness_fails(witnesses) or scene.is_lost(frame):
            _cross(scene.canvas, left + 30, y, 17)
        left += width


def _two_lines(scene: Scene, at: Point, room: float, name: Texts, note: Texts) -> None:
    scene.canvas.text((at[0], at[1] - 13), room, name, bold=True)
    scene.canvas.text((at[0], at[1] + 13), room, note, MUTED)


def _owners(scene: Scene, witnesses: Sequence[Witness]) -> Texts:
    language = scene.topology.language
    names = (
        text("witness.the-hosts", language) if witness.of_hosts else witness.owner
        for witness in witnesses
    )
    named = scene.texts("witness.for", names=text("comma", language).join(dict.fromkeys(names)))
    counted = scene.texts("witness.for-count", count=len(witnesses))
    return (*named, *counted, f"× {len(witnesses)}")


def _outside(scene: Scene, strip: Rect) -> None:
    """Third places, Azure and off-site backups, each joined to the frames that use it."""
    canvas, places = scene.canvas, list(_outside_places(scene))
    width = min(470, (strip.width - 12 * (len(places) - 1)) / len(places))
    used = [
        frame
        for frame in scene.layout.frames
        if any(frame.site.name in entry[-1] for entry in places)
    ]
    middle = (used[0].rect.left + used[-1].rect.right) / 2
    total = len(places) * (width + 12) - 12
    left = min(max(strip.left, middle - total / 2), strip.right - total)
    for place, witnesses, machines, sites in places:
        rect = Rect(left, strip.top, width, strip.height)
        x, y = rect.left + 38, rect.centre[1]
        with canvas.part("witness" if witnesses else "offsite", place, len(witnesses) or machines):
            for frame in (frame for frame in used if frame.site.name in sites):
                start = min(max(rect.centre[0], frame.rect.left + 40), frame.rect.right - 40)
                turn = strip.top - 9
                way = [(start, frame.rect.bottom), (start, turn), (rect.centre[0], turn)]
                canvas.line([*way, (rect.centre[0], rect.top)], STEEL)
            canvas.box(rect, GROUND, STEEL)
            if witnesses:
                icons.witness(canvas, x, y, witnesses[0].kind)
                name, note = scene.texts(f"witness.{place}"), _owners(scene, witnesses)
            else:
                if place == "azure":
                    icons.cloud(canvas, x, y - 3, 0.5, NAVY)
                else:
                    icons.backup(canvas, x, y)
                count = scene.texts("machines", count=machines)[0]
                name, note = scene.texts(f"place.{place}"), scene.texts("place.for", machines=count)
            _two_lines(scene, (x + 38, y), width - 82, name, note)
        if scene.witness_fails(witnesses):
            _cross(canvas, x, y, 17)
        left += width + 12


def _outside_places(scene: Scene) -> Iterator[tuple[str, list[Witness], int, set[str]]]:
    """Each place with its witnesses or the machines copied to it, and the sites that use it."""
    sites = {cluster.name: cluster.site for cluster in scene.page.clusters}
    for place in ("third-place", "azure"):
        if witnesses := scene.witnesses(place):
            users = {site for site in sites.values() if scene.witnesses(place, site)}
            yield place, witnesses, 0, users
    for place in ("azure", "off-site"):
        services = scene.topology.services_on(sites)
        copied = [service for service in services if service.place == place]
        if copied:
            machines = sum(len(service.members) for service in copied)
            yield place, [], machines, {sites[service.cluster] for service in copied}
