"""The page with all sites as cards."""

from __future__ import annotations

from diagrams import icons
from diagrams.canvas import GROUND, MUTED, PINK, STEEL, WIDTH, Canvas, Rect
from diagrams.picture.layout import MARGIN, TOP
from diagrams.picture.model import Site, Texts, Topology
from diagrams.picture.paging import Overview
from diagrams.picture.words import text, texts

_CARD, _HUB, _HEIGHT, _MAX_PITCH, _GAP = 400, 340, 780, 300, 12


def draw_overview(canvas: Canvas, topology: Topology, page: Overview) -> None:
    """The hub in the middle, and an arrow for the copies between it and each site around it."""
    half = (len(page.around) + 1) // 2
    pitch = min(_MAX_PITCH, _HEIGHT / max(half, 1))
    top = TOP + 10 + (_HEIGHT - pitch * max(half, 1)) / 2
    hub = Rect((WIDTH - _HUB) / 2, top, _HUB, pitch * max(half, 1) - _GAP)
    _card(canvas, topology, topology.sites[page.hub], hub, page.hub)
    for place, name in enumerate(page.around):
        side, row = divmod(place, half)
        left = WIDTH - MARGIN - _CARD if side else MARGIN
        card = Rect(left, top + row * pitch, _CARD, pitch - _GAP)
        _card(canvas, topology, topology.sites[name], card, page.hub)
        ends = (card.left, hub.right) if side else (card.right, hub.left)
        _route(canvas, topology, (name, page.hub), ends, card.centre[1])


def _card(canvas: Canvas, topology: Topology, site: Site, rect: Rect, hub: str) -> None:
    language, names = topology.language, {cluster.name for cluster in site.clusters}
    hosts = sum(len(location) for cluster in site.clusters for location in cluster.hosts)
    machines = sum(service.machines for service in topology.services_at(site.name))
    copies = (service.copy for service in topology.services if service.copy)
    held = sum(len(copy.members) for copy in copies if copy.cluster in names)
    comma = text("comma", language)
    counts = [
        texts(key, language, count=n)
        for key, n in (("machines", machines), ("rest.held", held))
        if n
    ]
    lines: list[Texts] = [
        site.clusters[0].title
        if len(names) == 1
        else texts("clusters", language, clusters=len(names), count=hosts),
        site.clusters[0].storage_title,
        tuple(comma.join(count[form] for count in counts) for form in (0, 1)),
    ]
    if others := [name for name in topology.copies_from(site.name) if name != hub != site.name]:
        lines.append(texts("copied-to", language, site=comma.join(others)))
    with canvas.part("site", site.name, hosts):
        canvas.box(rect, GROUND, STEEL)
        left, room = rect.left + 16, rect.width - 28
        canvas.text((left, rect.top + 26), room, site.name, size=26, bold=True, tail=site.role)
        tall = rect.height > 240
        y = rect.centre[1] + 20 if tall else rect.top + 66
        for column in range(min(hosts, 3) * tall):
            icons.server(canvas, left + 50 + 104 * column, y - 56, 96, 38)
        for number, line in enumerate(lines):
            canvas.text((left, y + 30 * number), room, line, MUTED)


def _route(
    canvas: Canvas, topology: Topology, sites: tuple[str, str], ends: tuple[float, float], y: float
) -> None:
    sent = [topology.copies_from(source)[target] for source, target in (sites, sites[::-1])]
    if not any(sent):
        return
    middle, room = sum(ends) / 2, abs(ends[0] - ends[1]) - 10
    with canvas.part("copy", sites[0], sum(sent)):
        for count, (start, end) in zip(sent, (ends, ends[::-1]), strict=True):
            if count:
                canvas.line([(middle if all(sent) else start, y), (end, y)], PINK[0], 4, 1.4, 13)
        words = texts("received.copies", topology.language, count=sum(sent))
        canvas.text((middle, y - 20), room, words, PINK[0], bold=True, align="centre")
        if line := topology.lines.get(frozenset(sites)):
            words = (line.speed,) if line.stated else line.note
            canvas.text((middle, y + 20), room, words, MUTED, align="centre")
