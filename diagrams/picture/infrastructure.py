"""The frames of a page with their switches and hosts, the users, and the lines between frames."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from diagrams import icons
from diagrams.canvas import (
    CLEAR,
    GROUND,
    INK,
    LANE,
    MUTED,
    NAVY,
    PATHS,
    RAIL,
    RED,
    SIZE,
    STEEL,
    WHITE,
    Canvas,
    Key,
    Point,
    Rect,
    fitting,
)
from diagrams.measure import width_of, wrapped
from diagrams.picture import marks
from diagrams.picture.effects import Incident
from diagrams.picture.layout import BAR, HOSTS, PAD, RAILS, SWITCHES, UPLINK, Column, Frame
from diagrams.picture.model import Cluster, Line, Texts
from diagrams.picture.scene import Scene
from knowledge.estate.blueprint.parts import Ownership, PartKind
from knowledge.estate.capacity.failures import DOWN

CORRIDOR_FILL = "#F1F4F7"
_LOST_GROUND, _LOST_LANE, _IDLE_HOST = "#FFF6F0", "#F8DFD0", "#9AA5B1"
_PATH_OFFSETS = ((0, -9), (12, 9))
"""How far the rail of each path lies below the first, and beside the middle of a host."""
_USERS, _CLOUD = "users", 226
_WIDE_BAR = 700


def draw_infrastructure(scene: Scene) -> None:
    """Everything above the bands."""
    frames = scene.layout.frames
    for frame in frames:
        _frame(scene, frame)
    for first, second in pairwise(frames):
        (_link if first.site is second.site else _line)(scene, first, second)
    _users(scene)
    for frame in frames:
        (_place if frame.site.place else _network)(scene, frame)
    for cluster in scene.page.clusters:
        if cluster.name in scene.topology.clusters:
            _hosts(scene, cluster)
        _bar(scene, cluster)


def host_key(column: Column, cluster: str) -> Key:
    """What the lane of a column is called on the canvas."""
    return "host", cluster, column.location, column.hosts[:1]


def _frame(scene: Scene, frame: Frame) -> None:
    canvas, rect, site, lost = scene.canvas, frame.rect, frame.site, scene.is_lost(frame)
    stamp = "lost" if lost else "cut-off" if scene.fails("isolation", frame) else ""
    stamp = stamp or "gives-way" * (not _is_served(scene, frame))
    words = scene.texts(f"failure.{stamp}")
    taken = width_of(words[0], SIZE, bold=True) + 28 if stamp else 0
    with canvas.part("place" if site.place else "site", site.name, key=frame.key):
        canvas.box(rect, _LOST_GROUND if lost else GROUND, RED if lost else STEEL, 5 if lost else 2)
        at, room = (rect.left + PAD, rect.top + 25), rect.width - 2 * PAD - taken
        name, tail = (site.name,), site.role
        if site.stretched:
            both = f"{site.name}{scene.texts('comma')[0]}{site.release}"
            name = (site.buildings[frame.location],)
            tail = (*[both] * bool(site.release), site.name)
        size = 26 if fitting(name, room, 26, bold=True) else SIZE
        if site.stretched and not fitting([f"{name[0]}   {site.name}"], room, size, bold=True):
            size = SIZE
        canvas.text(at, room, name, size=size, bold=True, tail=tail)
        if stamp:
            badge = Rect(rect.right - 10 - taken, rect.top + 9, taken, 32)
            key = canvas.box(badge, RED)
            canvas.text(badge.centre, taken, words, WHITE, bold=True, align="centre", on=key)


def rails(
    canvas: Canvas,
    y: float,
    frames: Sequence[Frame],
    end: float,
    feeds: Sequence[tuple[list[Point], Key]],
) -> None:
    """Every host has one cable to each path; ``feeds`` lead on from the rails to a shape."""
    hosts = [
        (column.x, host_key(column, name))
        for frame in frames
        for name, columns in frame.columns.items()
        for column in columns
    ]
    for path, (feed, target) in reversed(list(enumerate(feeds))):
        (down, side), colour = _PATH_OFFSETS[path], PATHS[path]
        xs = [x + side for x, _ in hosts] + [feed[0][0]]
        canvas.line([(min(xs), y + down), (max(xs), y + down)], colour, ends=(RAIL, RAIL))
        canvas.line([(feed[0][0], y + down), *feed], colour, ends=(RAIL, target))
        for x, key in hosts:
            canvas.line([(x + side, y + down), (x + side, end)], colour, ends=(RAIL, key))
            canvas.disc((x + side, y + down), 9, colour)


def _users_frame(scene: Scene) -> Frame | None:
    """The users stand between the frames, unless there is only one or theirs is cut off."""
    frames = scene.layout.frames
    cut_off = (frame for frame in frames if scene.fails("isolation", frame))
    return next((it for it in cut_off if not it.site.stretched), None if frames[1:] else frames[0])


def _lead(scene: Scene, frame: Frame) -> tuple[float, float]:
    """The room of the users and of the load balancer, before the switches."""
    users = 0 if _users_frame(scene) is not frame else 170 if frame.rect.width > 560 else 80
    if not frame.site.parts(PartKind.LOAD_BALANCER, frame.location):
        return users, 0
    return users, max(50, min(330, frame.rect.width - users - 330))


def _switch_places(scene: Scene, frame: Frame) -> list[float]:
    """In the middle, unless users and a load balancer need the room."""
    rect = frame.rect
    if frame.site.place:
        return [rect.left + 76]
    x = min(max(rect.centre[0] - 50, rect.left + sum(_lead(scene, frame)) + 60), rect.right - 160)
    return [x, x + 100] if frame.site.paths > 1 else [x + 50]


def _is_served(scene: Scene, frame: Frame) -> bool:
    """Whether the users are served from a frame, as far as its hosts and its line decide."""
    incident = scene.incident
    if incident is None or scene.is_lost(frame):
        return incident is None
    failure = incident.failures.get(frame.clusters[0].name)
    if (
        frame.site.stretched
        and failure
        and failure.goes_on == "no"
        and all(it.what == DOWN for it in failure.fates)
    ):
        return False
    return incident.id != "line" or incident.stopped_location(frame.clusters[0]) != frame.location


def _users(scene: Scene) -> None:
    """The users with their way to each frame; a lost way is crossed out."""
    canvas, frames, inside = scene.canvas, scene.layout.frames, _users_frame(scene)
    # a backup serves nobody until it is restored
    restored = scene.fails("site", frames[0])
    # the way to the site that takes over leads through no lost building
    beside = frames[-2:] if all(map(scene.is_lost, frames[:2])) else frames[:2]
    x = inside.rect.left + PAD + 36 if inside else (beside[0].rect.right + beside[1].rect.left) / 2
    reached = (
        [inside] if inside else [it for it in frames if restored or it.site.place != "off-site"]
    )
    if scene.incident and scene.incident.id == "isolation":
        reached = [frame for frame in reached if frame.site.name == scene.incident.failure.site]
    for frame in reached:
        left = frame.rect.left + PAD + _lead(scene, frame)[0] + 20
        xs = [*_switch_places(scene, frame), *[left] * bool(_lead(scene, frame)[1])]
        way = 1 if max(xs) > x else -1
        ends = [(x + 40 * way, UPLINK), (max(xs) if way > 0 else min(xs), UPLINK)]
        with canvas.part("access", frame.site.name, int(_is_served(scene, frame))):
            canvas.line(ends, STEEL, ends=(_USERS, RAIL))
    with canvas.part("users", key=_USERS):
        icons.users(canvas, x, UPLINK + (16 if inside else 6))
        if inside is None:
            canvas.text((x, UPLINK - 40), 88, scene.texts("users"), align="centre")
        elif inside.rect.width > 560:
            canvas.text((x + 44, SWITCHES - 4), 90, scene.texts("users"))
    if inside is None and len({_is_served(scene, frame) for frame in beside}) > 1:
        for frame, edge in zip(beside, (beside[0].rect.right, beside[1].rect.left), strict=True):
            way = 1 if edge > x else -1
            if scene.is_lost(frame):
                marks.cross(canvas, edge - way * min(30, abs(edge - x) - 48), UPLINK, 11, "access")
            elif _is_served(scene, frame) and frame in reached and abs(edge - x) > 70:
                with canvas.part("takeover", "users"):
                    points = [(x + 42 * way, UPLINK), (edge, UPLINK)]
                    canvas.line(points, INK, 6, 1.4, ends=(_USERS, frame.key))


def _network(scene: Scene, frame: Frame) -> None:
    canvas, rect, xs = scene.canvas, frame.rect, _switch_places(scene, frame)
    keys: list[Key] = [("switch", frame.key, path) for path in range(len(xs))]
    with canvas.part("cables"):
        if xs[1:]:
            canvas.line([(xs[0], UPLINK), (xs[-1], UPLINK)], STEEL, ends=(RAIL, RAIL))
        for x, key in zip(xs, keys, strict=True):
            canvas.line([(x, UPLINK), (x, SWITCHES)], STEEL, ends=(RAIL, key))
            canvas.disc((x, UPLINK), 9, STEEL)
        feeds: list[tuple[list[Point], Key]] = [
            ([(x, SWITCHES)], key) for x, key in zip(xs, keys, strict=True)
        ]
        rails(canvas, RAILS, [frame], HOSTS, feeds)
    users, room = _lead(scene, frame)
    for part in frame.site.parts(PartKind.LOAD_BALANCER, frame.location):
        x, key = rect.left + PAD + users + 20, ("balancer", frame.key)
        with canvas.part("cables"):
            way = [(xs[0], UPLINK), (x, UPLINK), (x, SWITCHES)]
            canvas.line(way, STEEL, ends=(RAIL, key))
        with canvas.part("load-balancer", frame.site.name, part.count, key=key):
            icons.balancer(canvas, x, SWITCHES - 2, 38)
            words = scene.texts("load-balancers", count=part.count)
            room -= 54 + 90 * (scene.tags_equipment and room > 240)
            width = canvas.text((x + 24, SWITCHES - 2), room, fitting(words, room), MUTED)
        scene.tag((x + 30 + width, SWITCHES - 2), xs[0] - 76 - x - width, part.state)
        if scene.is_lost(frame):
            marks.cross(canvas, x, SWITCHES - 2, 13, "load-balancer")
    for path, (x, key) in enumerate(zip(xs, keys, strict=True)):
        with canvas.part("switch", frame.site.name, 1, key=key):
            icons.switch(canvas, x, SWITCHES, path)
        if scene.is_lost(frame) or (scene.fails("switch", frame) and not path):
            marks.cross(canvas, x + 14, SWITCHES, 13)
    left = xs[-1] + icons.SWITCH_WIDTH / 2 + 12
    room = rect.right - left - 10
    state = Ownership.OWNED if frame.site.owns_switches else Ownership.NEW
    tagged = marks.tag_width(scene.texts(f"tag.{state}")[-1:], room) * scene.tags_equipment
    words = (fitting(frame.site.switches, room - tagged - 8 * bool(tagged)),)
    width = canvas.text((left, SWITCHES - 1), room, words, MUTED, on=key)
    if tagged:
        scene.tag((left + width + 8 * bool(width), SWITCHES - 1), tagged + 1, state)
    scene.shown.update(["paths"] * (len(xs) > 1))


def _place(scene: Scene, frame: Frame) -> None:
    """Azure or the off-site backup: an icon stands for the hosts."""
    canvas, site, name = scene.canvas, frame.site, frame.clusters[0].name
    lane = scene.layout.span(name, HOSTS, scene.layout.floor - HOSTS, 5)
    (x,), y, home = _switch_places(scene, frame), HOSTS + 38, scene.layout.frames[0].site
    with canvas.part("azure" if site.place == "azure" else "backup", home.name, key=("lane", name)):
        canvas.box(lane, LANE)
        if site.place == "azure" or scene.fails("site", scene.layout.frames[0]):
            canvas.line([(x, UPLINK), (x, HOSTS)], STEEL, ends=(RAIL, ("lane", name)))
        if site.place == "azure":
            icons.cloud(canvas, x, y - 2, 0.8, NAVY)
        else:
            icons.backup(canvas, x, y + 2)
        hosts, note = (scene.texts(f"place.{site.place}.{key}") for key in ("hosts", "note"))
        marks.two_lines(canvas, (x + 56, y), lane.right - x - 64, hosts, note)
    for part in home.outside(PartKind.LOAD_BALANCER) * (site.place == "azure"):
        with canvas.part("load-balancer", home.name, part.count):
            icons.balancer(canvas, x, SWITCHES + 8, 38)
            words = scene.texts("load-balancers", count=part.count)
            canvas.text((x + 28, SWITCHES + 8), 220, words, MUTED)


def _link(scene: Scene, first: Frame, second: Frame) -> None:
    """Both paths run on from one building into the other."""
    canvas, site = scene.canvas, first.site
    x, room = (first.rect.right + second.rect.left) / 2, second.rect.left - first.rect.right - 12
    ends = first.all_columns[-1].x, second.all_columns[0].x
    with canvas.part("line", site.name):
        for path in range(site.paths):
            down, side = _PATH_OFFSETS[path]
            way = [(end + side, RAILS + down) for end in ends]
            canvas.line(way, PATHS[path], ends=(RAIL, RAIL))
        if room > 150:
            y = HOSTS + (22 if site.round_trip else 34)
            canvas.text((x, y), room, scene.texts("link"), bold=True, align="centre")
            canvas.text((x, y + 28), room, site.round_trip, MUTED, align="centre")
    if scene.incident and scene.incident.id == "line" and scene.fails("line", first):
        marks.cross(canvas, x, RAILS + 4, 16, "line")


def _line(scene: Scene, first: Frame, second: Frame) -> None:
    """The lane of the copies between two sites, below their line."""
    canvas, corridor = scene.canvas, scene.layout.corridor
    assert corridor is not None
    if (line := scene.topology.line(first.site, second.site)) is None:
        return
    lane = Rect(corridor.left + 6, _CLOUD, corridor.width - 12, scene.layout.floor - _CLOUD)
    with canvas.part("line", first.site.name):
        canvas.box(lane, CORRIDOR_FILL)
        draw_line(
            canvas, line, corridor, _CLOUD, (first.key, second.key), 2 + (scene.layout.pitch > 80)
        )
    if scene.incident and scene.incident.id == "isolation":
        for x in (corridor.left + 14, corridor.right - 14):
            marks.cross(canvas, x, _CLOUD, 12, "line")


def draw_lost_line(scene: Scene, rect: Rect) -> None:
    """Beside a site that is alone on its page: its line, and the sites beyond."""
    canvas, topology, (frame,) = scene.canvas, scene.topology, scene.layout.frames
    lines = {
        name: line
        for name, site in topology.sites.items()
        if (line := topology.line(frame.site, site))
    }
    names = [*lines] or [name for name in topology.sites if name != frame.site.name]
    line = next(iter(lines.values())) if len(lines) == 1 else Line(scene.texts("line")[0], ())
    gap = Rect(frame.rect.right, rect.top, 216, rect.height)
    beyond = Rect(gap.right, rect.top, rect.right - gap.right, 2 * (_CLOUD - rect.top))
    title = (*names[:1] * (not names[1:]), *scene.texts("beyond-line" + ".outside" * (not names)))
    with canvas.part("beyond", key="beyond"):
        canvas.box(beyond, GROUND, STEEL, 2)
        x, room = beyond.centre[0], beyond.width - 2 * PAD
        forms = (wrapped(form, room / 1.1, SIZE) for form in title)
        words = next((it for it in forms if len(it) <= 2), title[-1:])
        for number, part in enumerate(words):
            y = _CLOUD + 28 * number - 14 * (len(words) - 1)
            canvas.text((x, y), room, part, bold=True, align="centre")
    with canvas.part("line", frame.site.name):
        draw_line(canvas, replace(line, note=()), gap, _CLOUD, (frame.key, "beyond"))
    for x in (gap.left + 14, gap.right - 14):
        marks.cross(canvas, x, _CLOUD, 12, "line")


def draw_line(
    canvas: Canvas, line: Line, gap: Rect, y: float, ends: tuple[Key, Key], most: int = 2
) -> None:
    """A cloud across a gap with the speed of a line, and in ``most`` lines what the copies need."""
    x = gap.centre[0]
    key = canvas.line([(gap.left, y), (gap.right, y)], STEEL, ends=ends)
    icons.cloud(canvas, x, y - 8, 1.5)
    size = 26 if fitting([line.speed], 136, 26, bold=True) else SIZE
    cloud = canvas.shape((x, y + 2), (144, 30), CLEAR)
    canvas.text((x, y + 2), 144, line.speed, size=size, bold=True, align="centre", on=cloud)
    forms = (wrapped(form, gap.width - 20, SIZE) for form in line.note)
    for number, words in enumerate(next((it for it in forms if len(it) <= most), line.note[-1:])):
        at, colour = (x, y + 52 + 26 * number), RED if line.short else MUTED
        canvas.text(at, gap.width - 18, words, colour, align="centre", on=key)


def _hosts(scene: Scene, cluster: Cluster) -> None:
    canvas, layout, incident = scene.canvas, scene.layout, scene.incident
    lost = incident.lost_hosts(cluster) if incident else set()
    drained = incident.drained_host(cluster) if incident else ""
    for column in layout.columns(cluster.name):
        x, count = column.x, len(column.hosts)
        is_lost = bool(column.hosts) and lost.issuperset(column.hosts)
        idle = is_lost or column.hosts == (drained,)
        width, fill = min(190, column.width - 30), _IDLE_HOST if idle else NAVY
        name = column.hosts or scene.texts("hosts.unknown")
        if count > 1:
            alone = count == len(cluster.hosts[column.location])
            name = scene.texts("hosts" if alone else "hosts.more", count=count)
        if drained in column.hosts:
            name = scene.texts("hosts.one-drained" if count > 1 else "hosts.drained", count=count)
            name = (*[f"{drained} {name[0]}"] * (count == 1), *name)
        with canvas.part("host", cluster.name, count, key=host_key(column, cluster.name)):
            lane = Rect(x - column.width / 2 + 5, HOSTS, column.width - 10, layout.floor - HOSTS)
            if idle and not is_lost:
                canvas.box(lane, WHITE, STEEL, dashed=True)
            else:
                canvas.box(lane, _LOST_LANE if is_lost else LANE)
            for step in (7, 0, -7) * (count > 1):
                icons.server(canvas, x + step * 0.6, HOSTS + 26 - step, width - 8, 28, fill)
            if count <= 1:
                icons.server(canvas, x, HOSTS + 27, width, 38, fill)
            canvas.text((x, HOSTS + 60), column.width - 20, name, bold=True, align="centre")
        if not lost.isdisjoint(column.hosts):
            marks.cross(canvas, x, HOSTS + 27, 19, "host")


def _building_lost(scene: Scene, cluster: Cluster) -> Texts:
    """What two buildings achieve, where the bands tell of the other site instead."""
    assessment = scene.verdicts.assessment
    if scene.incident or not (cluster.hosts[1:] and scene.page.right):
        return ()
    for failure in assessment.failures:
        if failure.cluster == cluster.name and failure.id in ("place", "larger-place"):
            effects = Incident(assessment, failure, scene.topology.language).summary()
            return tuple(scene.texts("building-lost", effect=effect)[0] for effect in effects)
    return ()


def _bar(scene: Scene, cluster: Cluster) -> None:
    """Name and size of a cluster; its votes after a failure, or what it is short of."""
    canvas, layout, incident = scene.canvas, scene.layout, scene.incident
    bar = layout.span(cluster.name, BAR, 58)
    if wide := bar.width > _WIDE_BAR:
        bar = layout.span(cluster.name, BAR + 7, 44)
    lacks = incident.shortage(cluster.name) if incident and cluster.hosts[0] else ()
    votes = lacks or (incident.votes(cluster.name) if incident else ())
    is_short = bool(lacks or (cluster.shortage and not votes))
    votes = votes or cluster.shortage or _building_lost(scene, cluster)
    fill, ink, plain = (NAVY, WHITE, LANE) if cluster.clustered else (WHITE, INK, MUTED)
    if is_short:
        fill, ink, plain = RED, WHITE, WHITE
    hosts = sum(map(len, cluster.hosts))
    state = Ownership.OWNED if cluster.owned_hosts else Ownership.NEW
    owned = scene.texts(f"tag.{state}") * (scene.tags_equipment and bool(hosts) and not incident)
    if owned and 0 < cluster.owned_hosts < hosts:
        owned = scene.texts("tag.partly", count=cluster.owned_hosts)
    tagged = marks.tag_width(owned, max(bar.width / 5, min(120, bar.width - 200)))
    y = bar.centre[1] if wide or not any(votes or cluster.size) else bar.top + 17
    with canvas.part("cluster", cluster.name):
        canvas.box(bar, fill, RED if is_short else NAVY)
        room, left = bar.width - 24 - tagged, bar.left + 12
        if wide:
            at = (left + room - 8 * bool(tagged), y)
            room -= 16 + canvas.text(at, room / 2, votes, ink, bold=True, align="right")
        else:
            canvas.text((left, bar.top + 42), bar.width - 24, votes or cluster.size, plain)
        size = cluster.size * wide
        # the name of the cluster is shortened before its size is
        spare = room - width_of(size[0], SIZE) - 14 if size else room
        title = fitting(cluster.title, spare, bold=True) or cluster.title
        canvas.text((left, y), room, title, ink, bold=True, tail=size, tail_colour=plain)
    marks.tag(canvas, (bar.right - 8 - tagged, y), tagged + 1, owned, state)
