"""The bands of a page with their machines, and the copies between them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import pairwise, zip_longest

from diagrams import icons
from diagrams.canvas import (
    AMBER,
    BLUE,
    GREEN,
    GREY,
    INK,
    MUTED,
    PINK,
    RED,
    SIZE,
    WHITE,
    Colours,
    Rect,
    fitting,
)
from diagrams.measure import width_of
from diagrams.picture.effects import Effect
from diagrams.picture.infrastructure import Scene
from diagrams.picture.layout import Column
from diagrams.picture.model import OFF, RUNNING, Member, Texts
from diagrams.picture.paging import Band
from knowledge.estate.blueprint.model import HYPER_V_REPLICA

_LOOKS: dict[str, tuple[Colours, str]] = {
    "database": (BLUE, "database"),
    "mail": (BLUE, "mail"),
    "directory": (BLUE, "directory"),
    "servers": (BLUE, "pair"),
    "nlb": (GREEN, "balancer"),
    "balanced": (GREEN, "balancer"),
    "guest-cluster": (AMBER, "pair"),
    "restart": (GREY, "restart"),
    "unprotected": (GREY, "machine"),
}
_WHOLE_BAND_METHODS = ("restart", "unprotected", "copied")
_COPIED = (PINK, "copy")
_CHIP_SHARE, _MAX_CHIP_WIDTH = 0.4, 200


@dataclass(frozen=True)
class _Chip:
    column: Column
    members: tuple[Member, ...]

    @property
    def width(self) -> float:
        return min(self.column.width - (22 if self.column.width <= 220 else 56), _MAX_CHIP_WIDTH)

    @property
    def state(self) -> str:
        states = [member.state for member in self.members]
        return RUNNING if RUNNING in states else states[0]


def draw_bands(scene: Scene) -> set[str]:
    """Draw them; returns what the legend has to explain."""
    shown: set[str] = set()
    for band in scene.page.bands:
        shown |= _band(scene, band)
    for row in range(scene.page.rows):
        senders = [band for band in scene.page.bands if band.row == row and band.sends]
        if senders:
            receivers = [band for band in scene.page.bands if band.row == row and band.received]
            shown |= _copies(scene, senders, receivers)
    return shown


def _look(band: Band) -> tuple[Colours, str]:
    services = band.services
    if band.named and services[0].is_group:
        return _LOOKS[services[0].kind]
    if band.sends or band.received or band.held:
        return _COPIED
    unprotected = all(service.kind == "unprotected" for service in services)
    return _LOOKS["unprotected" if unprotected else "restart"]


def _effect(scene: Scene, band: Band) -> Effect | None:
    if scene.incident is None or not band.services:
        return None
    names = (name for service in band.services for name in service.workloads)
    return scene.incident.effect(band.services[0].cluster, names)


def _band(scene: Scene, band: Band) -> set[str]:
    canvas, rect = scene.canvas, scene.layout.row(band.cluster, band.row)
    (colours, glyph), effect = _look(band), _effect(scene, band)
    chips = _chips(scene, band)
    title, note = _named(scene, band, bool(chips)) if band.named else _counted(scene, band)
    inset = 14 * _has_broker(scene, band)
    left, room, y = rect.left + 38 + inset, rect.width - 46 - 2 * inset, _lines(rect)[0]
    with canvas.part("band", band.cluster, band.machines):
        canvas.box(rect, colours[1], colours[0], 1.5)
        icons.glyph(canvas, left - 18, y, glyph, colours)
        marked = 0.0
        if effect and not band.received:
            marked = _pill(
                scene,
                effect,
                (rect.right - 6 - inset, y if chips else _lines(rect)[1]),
                room - min(width_of(title[-1], SIZE, bold=True) + 8, room / 2) * bool(chips),
            )
        if chips:
            canvas.text((left, y), room - marked, title, bold=True, tail=note)
        else:
            canvas.text((left, y), room, title, bold=True)
            room -= marked
            canvas.text(
                (left, _lines(rect)[1] - 1), room, fitting(note, room) if marked else note, MUTED
            )
        return _members(scene, band, chips, rect, effect)


def _lines(band: Rect) -> tuple[float, float]:
    """The heights of the two lines of a band."""
    return band.top + band.height * 0.26, band.top + band.height * 0.73


def _pill(scene: Scene, effect: Effect, right: tuple[float, float], room: float) -> float:
    """Draw the failure's effect at the right end of a band; returns its width."""
    words = fitting(effect.words, room - 18, bold=True) or effect.words[-1]
    width = min(width_of(words, SIZE, bold=True) + 18, room + 30)
    quiet = not (effect.recovers or effect.is_bad)
    with scene.canvas.part("effect", f"{effect.fate.what} {effect.status}"):
        rect = Rect(right[0] - width, right[1] - 14, width, 28)
        scene.canvas.box(
            rect, RED if effect.is_bad else WHITE if quiet else INK, MUTED if quiet else WHITE
        )
        scene.canvas.text(
            rect.centre, width - 8, words, INK if quiet else WHITE, bold=True, align="centre"
        )
    return width + 6


def _named(scene: Scene, band: Band, has_chips: bool) -> tuple[Texts, Texts]:
    service = band.services[0]
    if band.received:
        return service.title, () if has_chips else _counted(scene, band)[0]
    count = scene.texts("machines", count=len(service.members))
    parts: list[Texts] = [] if has_chips else [count]
    in_site = service.copy is not None and service.copy.cluster == service.cluster
    parts += [] if in_site and service.kind == "unprotected" else [service.method]
    if service.shared_disks:
        parts.append((service.shared_disks,))
    if service.copy and service.copy.place:
        parts.append(scene.texts(f"kept.{service.copy.place}"))
    elif service.copy and not band.sends:
        site = scene.topology.target_site(service)
        parts.append(scene.texts("copied-to", site=site) if site else service.copy.label)
        parts += [service.copy.detail] if in_site and service.copy.detail else []
        parts += [scene.texts(f"kept.{service.place}")] if service.backup else []
        if band.held and not has_chips:
            parts.append(scene.texts("rest.held", count=band.held))
    return service.title, (*_joined(scene, parts), *service.method[2:])


def _joined(scene: Scene, parts: Sequence[Texts]) -> Texts:
    """Alternatives that join the parts: long forms, short forms, then fewer parts."""
    comma = scene.texts("comma")[0]
    return tuple(
        comma.join(part[min(form, len(part) - 1)] for part in parts[:count])
        for count in range(len(parts), 0, -1)
        for form in (0, 1)
    )


def _counted(scene: Scene, band: Band) -> tuple[Texts, Texts]:
    services = band.services
    if band.received:
        members = [member for copy in band.copies for member in copy.members]
        if running := sum(member.state != OFF for member in members):
            return scene.texts("received.copies", count=len(members)), scene.texts(
                "received.mixed", count=running
            )
        return scene.texts("received.replicas", count=len(members)), scene.texts("received.off")
    total = band.machines - band.held
    if not total:
        return scene.texts("rest.held", count=band.held), ()
    counts = {
        "groups": sum(service.is_group for service in services),
        **{
            kind: sum(service.machines for service in services if service.kind == kind)
            for kind in ("unprotected", "restart")
        },
        "copied": sum(len(service.members) for service in services if service.copy),
        "held": band.held,
    }
    parts = [
        scene.texts(
            f"method.{key}" if count == total and key in _WHOLE_BAND_METHODS else f"rest.{key}",
            count=count,
        )
        for key, count in counts.items()
        if count
    ]
    own = (other for other in scene.page.bands if other.cluster == band.cluster)
    first = min(own, key=lambda other: other.row)
    return scene.texts("machines" if first is band else "machines.more", count=total), _joined(
        scene, parts
    )


def _chips(scene: Scene, band: Band) -> list[_Chip]:
    """The machines of a named band on their hosts; none where they are only counted."""
    service, columns = band.services[0] if band.named else None, scene.layout.columns(band.cluster)
    if service is None:
        return []
    copies = service.copy.members if service.copy else ()
    members = copies if band.received else service.members + (copies if band.held else ())
    if not service.is_group and len(service.members) > (1 if band.held else len(columns)):
        return []
    locations = [
        [column for column in columns if column.location == location for _ in column.hosts or [""]]
        for location in (0, 1)
    ]
    hosts = [column for pair in zip_longest(*locations) for column in pair if column]
    placed: dict[Column, list[Member]] = {}
    for number, member in enumerate(members):
        host = number if member.host is None else member.host
        placed.setdefault(hosts[host % len(hosts)], []).append(member)
    spare = [column for column in hosts if column not in placed]
    if service.kind == "restart" and len(members) == 1 and spare and not band.received:
        placed[spare[0]] = [replace(members[0], state=OFF)]  # where it would restart
    return [_Chip(column, tuple(placed[column])) for column in columns if column in placed]


def _labels(scene: Scene, chips: Sequence[_Chip]) -> list[Texts]:
    """Names only if all of them fit, so that no band mixes names and roles."""
    if any(chip.members[1:] for chip in chips):
        return [scene.texts("machines", count=len(chip.members))[1:] for chip in chips]
    labels = [chip.members[0].label for chip in chips]
    fit = all(fitting(label[:1], chip.width - 6) for chip, label in zip(chips, labels, strict=True))
    return [(*(label if fit else label[1:] or label), "VM") for label in labels]


def _members(
    scene: Scene, band: Band, chips: Sequence[_Chip], rect: Rect, effect: Effect | None
) -> set[str]:
    if not chips:
        return set()
    canvas, incident, service = scene.canvas, scene.incident, band.services[0]
    ink, y = _look(band)[0][0], _lines(rect)[1]
    columns = scene.layout.columns(band.cluster)
    stopped = incident.stops(band.cluster, columns) if incident else []
    if (
        incident
        and incident.id == "domain-controller"
        and effect
        and effect.fate.what != "unaffected"
    ):
        stopped = [chips[0].column] if not band.received and service.kind == "directory" else []
    lost = [chip for chip in chips if chip.column in stopped]
    here = bool(effect and effect.recovers and bool(effect.fate.site) == band.received)
    left = [chip for chip in chips if chip not in lost]
    takes_over = next((chip for chip in left if chip.state != RUNNING), next(iter(left), None))
    takes_over = takes_over if here and (lost or band.received) else None
    height = rect.height * _CHIP_SHARE
    for chip, label in zip(chips, _labels(scene, chips), strict=True):
        state = RUNNING if chip is takes_over or (here and band.received) else chip.state
        colour = RED if chip in lost else ink
        filled = state == RUNNING and chip not in lost
        box = Rect(chip.column.x - chip.width / 2, y - height / 2, chip.width, height)
        canvas.box(box, colour if filled else WHITE, colour, dashed=state == OFF or chip in lost)
        canvas.text(box.centre, chip.width - 6, label, WHITE if filled else colour, align="centre")
        if chip in lost:
            icons.cross(canvas, box.left - 1, y, 8)
    _between(scene, band, chips, y, lost, takes_over)
    if service.witness and service.witness.place == "hosts" and not band.received:
        with canvas.part("witness", "hosts", 1):
            icons.vote(canvas, rect.right - 8, y, 28)
    return {chip.state for chip in chips} | ({"apart"} if service.is_group and chips[1:] else set())


def _between(
    scene: Scene,
    band: Band,
    chips: Sequence[_Chip],
    y: float,
    lost: Sequence[_Chip],
    takes_over: _Chip | None,
) -> None:
    """Draw the links between neighbouring machines, or the takeover after a failure."""
    canvas, service, ink = scene.canvas, band.services[0], _look(band)[0][0]
    is_linked = not band.received and (service.is_group or chips[-1].state == OFF)
    for first, second in pairwise(chips):
        start = (first.column.x + first.width / 2 + 4, y)
        end = (second.column.x - second.width / 2 - 4, y)
        middle, room = ((start[0] + end[0]) / 2, y), end[0] - start[0]
        if (first in lost) != (second in lost):
            if takes_over and room > 12:
                with canvas.part("takeover"):
                    canvas.line(
                        (start, end) if first in lost else (end, start), INK, 6, min(1.5, room / 24)
                    )
        elif room > 30 and first not in lost and is_linked:
            for tip in (start, end) if second.state == RUNNING else (end,):
                canvas.line((middle if second.state == RUNNING else start, tip), ink, 3, 1)
            if room > 90 and service.shared_disks:
                canvas.shape(middle, (24, 28), WHITE, ink, 2, "cylinder")
            elif room > 90 and service.kind == "nlb":
                icons.balancer(canvas, *middle, 31)


def _has_broker(scene: Scene, band: Band) -> bool:
    if not (band.sends or band.received) or not scene.topology.clusters[band.cluster].broker:
        return False
    return any(copy.kind == HYPER_V_REPLICA for copy in band.copies)


def _copies(scene: Scene, senders: Sequence[Band], receivers: Sequence[Band]) -> set[str]:
    """One arrow across the line, between the nearest bands of a row."""
    canvas, layout, corridor = scene.canvas, scene.layout, scene.layout.corridor
    assert corridor is not None
    middle = corridor.centre[0]

    def edge(bands: Sequence[Band]) -> tuple[float, Band]:
        rects = ((layout.row(band.cluster, band.row), band) for band in bands)
        edges = ((rect.right if rect.left < middle else rect.left, band) for rect, band in rects)
        return min(edges, key=lambda candidate: abs(candidate[0] - middle))

    (start, sender), (end, receiver) = edge(senders), edge(receivers)
    y, way = layout.row(sender.cluster, sender.row).centre[1], 1 if start < end else -1
    copies = [copy for band in receivers for copy in band.copies]
    labels, details = {copy.label for copy in copies}, {copy.detail for copy in copies}
    label = copies[0].label if len(labels) == 1 else scene.texts("copy.several")
    detail = copies[0].detail if len(details) == len(labels) == 1 else ()
    detail = scene.texts("copy.ways", count=len(labels)) if len(labels) > 1 else detail
    effect, ink = _effect(scene, receiver), _look(receiver)[0][0]
    taken_over = bool(effect and effect.recovers and effect.fate.site)
    brokers = [x for x, band in ((start, sender), (end, receiver)) if _has_broker(scene, band)]
    with canvas.part("copy", sender.cluster, sum(len(copy.members) for copy in copies)):
        canvas.shape((middle, y), (corridor.width - 18, 62), WHITE, form="rounded")
        points = [(start, y), (end - way * 20 * (end in brokers), y)]
        solid = taken_over or all(copy.synchronous for copy in copies)
        canvas.line(
            points, INK if taken_over else ink, 6 if taken_over else 4, 1.4, 0 if solid else 13
        )
        if all(copy.mutual for copy in copies) and not taken_over:
            canvas.line([(start + way * 30, y), (start, y)], ink, 4, 1.4)
        canvas.text((middle, y - 17), corridor.width - 10, label, ink, bold=True, align="centre")
        canvas.text((middle, y + 17), corridor.width - 10, detail, ink, align="centre")
        for x in brokers:
            icons.broker(canvas, x, y)
    return {"copy", *["broker"] * bool(brokers)}
