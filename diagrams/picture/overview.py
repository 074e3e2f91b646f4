"""The overview: sites as cards, ordered along their copies."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace

from diagrams import icons
from diagrams.canvas import (
    BLUE,
    EDGE,
    GROUND,
    INK,
    LANE,
    MUTED,
    NAVY,
    PALE,
    PINK,
    RED,
    SIZE,
    STEEL,
    WHITE,
    Canvas,
    Key,
    Rect,
    fitting,
)
from diagrams.measure import width_of, wrapped
from diagrams.picture import marks
from diagrams.picture.copies import copy_words
from diagrams.picture.infrastructure import CORRIDOR_FILL, draw_line
from diagrams.picture.model import (
    OFF,
    RUNNING,
    Line,
    Member,
    Texts,
    Topology,
    state_of,
    workloads_of,
)
from diagrams.picture.overview_cards import Card, Flow
from diagrams.picture.overview_layout import (
    GAP,
    NOTE_INDENT,
    TALL_HEAD,
    OverviewLayout,
    overview_layout,
)
from diagrams.picture.overview_notes import HEADING_LINE, PILL_LINE, Note, merged, notes_of
from diagrams.picture.overview_plan import AMONG, DIRECTORY, OWN, RECEIVED, Cell, Overview
from diagrams.picture.overview_stacks import band_title, shortage_of
from diagrams.picture.verdicts import EXEMPT, MISSED, Verdict, Verdicts
from diagrams.picture.words import texts
from knowledge.estate.blueprint.model import Event
from knowledge.estate.blueprint.parts import PartKind

_MAX_HOSTS, _TWO_LINES, _ARRAY = 4, 104, "array"


def draw_overview(
    canvas: Canvas, topology: Topology, verdicts: Verdicts, page: Overview
) -> set[str]:
    """Draw it; returns what the legend has to explain."""
    notes, shown = notes_of(topology, verdicts, page), set[str]()
    layout = overview_layout(page, notes)
    if len(layout.notes) < len(notes):
        fewer = merged(notes, page.cards, topology.language)
        brief = [
            replace(note, heading=note.heading[-1:]) if note not in notes else note
            for note in fewer
        ]
        layout = max(
            (overview_layout(page, it) for it in (fewer, brief)), key=lambda it: len(it.notes)
        )
    for number, block in enumerate(page.blocks):
        drawing = _Drawing(canvas, topology, verdicts, page, layout, number)
        for card, _, _ in block.sides:
            drawing.lane(card)
        for card, _, first in block.places:
            drawing.card(card, first)
        for cell in block.cells:
            drawing.band(cell)
        drawing.arrows()
        shown |= drawing.shown
    for note, rect in layout.notes:
        _note(canvas, note, rect)
        shown.update(verdict.mark for verdict in note.verdicts)
    return shown


def _note(canvas: Canvas, note: Note, rect: Rect) -> None:
    left, room = rect.left + NOTE_INDENT, rect.width - NOTE_INDENT
    lines = note.lines(room)
    with canvas.part("note", note.cards[0].sites[0].name):
        canvas.line([(rect.left + 2, rect.top), (rect.left + 2, rect.bottom)], EDGE, 4)
        for number, line in enumerate(lines):
            canvas.text((left, rect.top + 14 + HEADING_LINE * number), room, line, bold=True)
    for number, verdict in enumerate(note.verdicts):
        y = rect.top + HEADING_LINE * len(lines) + PILL_LINE * (number + 0.5)
        marks.pill(canvas, verdict, (left + marks.pill_width(verdict, room), y), room)


def _span(numbers: Iterable[int]) -> int | str:
    """The figure that all sites of a stack share, or the range of theirs."""
    least, *_, most = sorted([*numbers] * 2)
    return least if least == most else f"{least:,}–{most:,}"


class _Drawing:
    """One block."""

    def __init__(
        self,
        canvas: Canvas,
        topology: Topology,
        verdicts: Verdicts,
        page: Overview,
        layout: OverviewLayout,
        number: int,
    ) -> None:
        self.canvas, self.topology, self.verdicts = canvas, topology, verdicts
        self.layout, self.number, self.block = layout, number, page.blocks[number]
        self.language, self.shown, self.compact = topology.language, set[str](), page.grid.compact
        self.rects = {card: layout.rects[number, card] for card, _, _ in self.block.places}
        self.earlier = {card for block in page.blocks[:number] for card, _, _ in block.places}
        self.cells = [cell for block in page.blocks for cell in block.cells]

    def texts(self, key: str, /, **values: object) -> Texts:
        return texts(key, self.language, **values)

    def key(self, card: Card, row: int | str | None = None) -> Key:
        return "card", self.number, [*self.rects].index(card), row

    def row(self, card: Card, row: int) -> Rect:
        return self.layout.row(self.rects[card], row)

    def array(self, card: Card) -> Rect:
        """The place of its storage."""
        rect = self.rects[card]
        return Rect(rect.left + 12, rect.bottom - self.layout.foot - 3, rect.width - 24, 31)

    def gap(self, card: Card) -> Rect:
        """Between a card and the hub."""
        own, hub = self.rects[card], self.rects[self.block.hub]
        return Rect(min(own.right, hub.right), own.top, GAP, own.height)

    def name(self, card: Card) -> str:
        count = len(card.sites)
        return self.texts("sites", count=count)[0] if count > 1 else card.sites[0].name

    def lane(self, card: Card) -> None:
        hub, gap = self.block.hub, self.gap(card)
        rows = [flow.row for flow in self.block.flows if card in (flow.source, flow.target)]
        lines = [self.topology.line(site, other) for site in card.sites for other in hub.sites]
        if not rows and not any(lines):
            return
        top = gap.top + (44 if self.compact else 56)
        height = self.row(card, max(rows)).bottom + 4 - top if rows else 1
        if card in self.block.by_arrays:
            height = self.array(card).bottom + 20 - top
        with self.canvas.part("line", self.name(card)):
            self.canvas.box(Rect(gap.left + 6, top, GAP - 12, height), CORRIDOR_FILL)
            if not (known := [line for line in lines if line]):
                return
            sites = max(len(card.sites), len(hub.sites))
            line = self._common_line(known, sites) if sites > 1 else known[0]
            ends = self.key(card), self.key(hub)
            if not self.compact:
                draw_line(self.canvas, line, gap, top, ends)
                return
            key = self.canvas.line([(gap.left, top), (gap.right, top)], STEEL, ends=ends)
            at, ink = (gap.centre[0], top - 18), RED if line.short else INK
            self.canvas.text(at, GAP - 24, line.speed, ink, bold=True, align="centre", on=key)

    def _common_line(self, lines: Sequence[Line], sites: int) -> Line:
        short = any(line.short for line in lines)
        if len(lines) < sites:
            name = self.texts("lines", count=len(lines))[0]
            return Line(name, self.texts("lines.some"), short=short)
        if len({line.speed for line in lines}) == 1:
            return replace(lines[0], note=self.texts("each-line"), short=short)
        name = self.texts("lines", count=len(lines))[0]
        return Line(name, self.texts("lines.differ"), short=short)

    def card(self, card: Card, first: int) -> None:
        canvas, rect, site = self.canvas, self.rects[card], card.sites[0]
        left, room, foot = rect.left + 14, rect.width - 28, self.layout.foot
        hosts = [sum(len(it) for c in own.clusters for it in c.hosts) for own in card.sites]
        for step in ((6, 3) if self.compact else (10, 5)) * bool(card.sites[1:]):
            self.shown.add("stack")
            shifted = replace(rect, left=rect.left + step, top=rect.top + step)
            canvas.box(shifted, GROUND, STEEL, 1.5)
        kind, count = "place" if site.place else "site", sum(hosts) * (card not in self.earlier)
        with canvas.part(kind, self.name(card), count, key=self.key(card)):
            canvas.box(rect, GROUND, STEEL)
            self._no_others(card, first)
            if self.compact:
                tail = self._site_names(card) or site.role
                tail = self.texts("as-above") if card in self.earlier else tail
                canvas.text((left, rect.top + 18), room, self.name(card), bold=True, tail=tail)
                self._bar(card, Rect(left - 2, rect.top + 35, room + 4, 28), hosts)
                return
            self._heading(card, left, rect.top + 24, room)
            self._hosts(card, Rect(left, rect.top + 72, room, 56), hosts)
            top = 118 if self.layout.head == TALL_HEAD else 114
            bar = Rect(left - 2, rect.top + top, room + 4, self.layout.head - 8 - top)
            self._bar(card, bar, hosts)
            if site.place:
                note = self.texts(f"place.{site.place}.note")
                canvas.text((left, rect.bottom - foot / 2), room, note, MUTED)
            else:
                self._foot(card, left, rect.bottom - foot + 13, room)

    def _no_others(self, card: Card, first: int) -> None:
        """Empty rows above or below the bands say so, unless the card goes on in another block."""
        own, layout, rect = (
            [it for it in self.cells if it.card is card],
            self.layout,
            self.rects[card],
        )
        taken = self.block.rows(card)
        if len(own) > len(taken) or card.sites[0].place:
            return
        end = first + round((rect.height - layout.head - layout.foot) / layout.pitch)
        if free := range(max(taken, default=first - 1) + 1, end) or range(first, min(taken)):
            box = self.row(card, free[0])
            box = replace(box, height=self.row(card, free[-1]).bottom - box.top)
            key = self.canvas.box(box, GROUND, EDGE, 1.5)
            words = self.texts("no-other-machines" if own else "no-machines")
            self.canvas.text(box.centre, box.width - 16, words, MUTED, align="centre", on=key)

    def _site_names(self, card: Card) -> Texts:
        """The sites of a stack."""
        names, comma = [site.name for site in card.sites], self.texts("comma")[0]
        fewer = range(min(len(names) - 1, 6), 0, -1)
        others = (self.texts("sites.and-others", names=comma.join(names[:n]))[0] for n in fewer)
        return (comma.join(names), *others) if names[1:] else ()

    def _heading(self, card: Card, x: float, y: float, room: float) -> None:
        canvas, site, name = self.canvas, card.sites[0], self.name(card)
        below: Texts = (site.release,)
        tail = site.role[1:] or site.role * bool(site.place)
        if card.sites[1:]:
            below, tail = self._site_names(card), self.texts("each-site")
        tail = self.texts("as-above") if card in self.earlier else tail
        size = 26 if fitting([name], room, 26, bold=True) else SIZE
        if not fitting([name], room, size, bold=True):
            name, *rest = wrapped(name, room * 0.9, SIZE)
            canvas.text((x, y + 27), room, " ".join(rest), bold=True)
        else:
            if tail and not fitting([f"{name}  {tail[-1]}"], room, size, bold=True):
                below = (*site.role, *below) if not card.sites[1:] else below
            canvas.text((x, y + 29), room, below, MUTED)
        canvas.text((x, y), room, name, size=size, bold=True, tail=tail)

    def _hosts(self, card: Card, rect: Rect, hosts: Sequence[int]) -> None:
        canvas, site = self.canvas, card.sites[0]
        count = max(1, min(*hosts, _MAX_HOSTS))
        for number in range(count):
            width = rect.width / count
            lane = Rect(rect.left + number * width + 2, rect.top, width - 4, rect.height)
            canvas.box(lane, LANE)
            x, y = lane.centre[0], rect.top + 21
            if site.place:
                words = self.texts(f"place.{site.place}.hosts")
                canvas.text((lane.left + 70, y), lane.width - 78, words, bold=True)
                if site.place == "azure":
                    icons.cloud(canvas, lane.left + 36, y - 2, 0.45, NAVY)
            elif number == count - 1 and max(hosts) > count:
                for step in (4, -4):
                    icons.server(canvas, x + step, y - step, min(width - 22, 100), 22)
            else:
                icons.server(canvas, x, y, min(width - 14, 110), 28)

    def _bar(self, card: Card, bar: Rect, hosts: Sequence[int]) -> None:
        canvas, site = self.canvas, card.sites[0]
        clusters = [cluster for own in card.sites for cluster in own.clusters]
        title = clusters[0].title
        if len({cluster.title for cluster in clusters}) > 1 or site.clusters[1:]:
            title = self.texts("hosts", count=_span(hosts))
        if not card.sites[1:] and site.clusters[1:]:
            title = self.texts("clusters", clusters=len(clusters), count=hosts[0])
        shortage = shortage_of(card.sites, self.language)
        fill, ink = (NAVY, WHITE) if any(it.clustered for it in clusters) else (WHITE, INK)
        fill, ink = (RED, WHITE) if shortage else (fill, ink)
        sizes = {cluster.size for cluster in clusters}
        size = sizes.pop() if len(sizes) == 1 else ()
        below = size * (self.layout.head == TALL_HEAD)
        key = canvas.box(bar, fill, RED if shortage else NAVY)
        at, room = (bar.left + 12, bar.centre[1] - 14 * any(below)), bar.width - 24
        canvas.text((at[0], at[1] + 28), room, below, ink, on=key)
        tail = () if any(below) else size
        canvas.text(at, room, shortage or title, ink, bold=True, tail=tail, tail_colour=ink, on=key)

    def _foot(self, card: Card, x: float, y: float, room: float) -> None:
        """The storage, and below it the witness and the backup."""
        canvas, site = self.canvas, card.sites[0]
        clusters = [cluster for own in card.sites for cluster in own.clusters]
        kinds = dict.fromkeys(cluster.storage_title for cluster in clusters)
        comma = self.texts("comma")[0]
        title = (*(comma.join(kind[form] for kind in kinds) for form in (0, -1)),)
        if len({frozenset(it.storage_title for it in own.clusters) for own in card.sites}) > 1:
            title = self.texts("storage.mixed")
        sizes = {own.array or own.clusters[0].storage_note[1:] for own in card.sites}
        size = sizes.pop() if len(sizes) == 1 and (site.array or not site.clusters[1:]) else ()
        if card in self.block.by_arrays or (card is self.block.hub and self.block.by_arrays):
            canvas.box(self.array(card), WHITE, PINK[0], 1.5, key=self.key(card, _ARRAY))
            x, room = x + 6, room - 12
        if size and not fitting([f"{title[0]}  {size[-1]}"], room - 48, bold=True):
            title = title[-1:]
        for across in (9, 29):
            canvas.shape((x + across, y), (17, 23), PALE, NAVY, 1.5, "cylinder")
        canvas.text(
            (x + 48, y), room - 48, (*title, *self.texts("storage.mixed")), bold=True, tail=size
        )
        places = {cluster.witness and cluster.witness.place for cluster in clusters}
        words: Texts = ()
        if len(places) == 1 and (place := places.pop()):
            words = self.texts(
                "witness.disk" if place == "storage" else f"witness.{place}", count=1
            )
            icons.vote(canvas, x + 19, y + 30, 26)
        if all(own.outside(PartKind.BACKUP) for own in card.sites):
            backup = self.texts("place.off-site")[0]
            words = (*(form + comma + backup for form in words), *words, backup)
        canvas.text((x + 48, y + 30), room - 48, words)

    def band(self, cell: Cell) -> None:
        canvas, rect = self.canvas, self.row(cell.card, cell.row)
        note: Texts = ()
        if cell.kind == DIRECTORY:
            (colours, glyph), title = marks.LOOKS["directory"], self.texts("directory")
            label, state = self.texts("controllers", count=_span(cell.card.controllers)), RUNNING
            # a card repeats this band for the cards further down
            first = next(it for it in self.cells if (it.card, it.kind) == (cell.card, DIRECTORY))
            count = sum(cell.card.controllers) * (cell is first)
            note = () if count else self.texts("as-above")
        else:
            colours, glyph = marks.look(cell.services, copied=cell.sends or cell.kind != OWN)
            sites = cell.card.sites if cell.kind == OWN else ()
            title = band_title(self.topology, sites, cell.services)
            label, state, count = self._machines(cell)
            homes = {self.topology.clusters[service.cluster].site for service in cell.services}
            if cell.kind == RECEIVED and len(homes) > 1:
                title = self.texts("received.of", sites=self.texts("sites", count=len(homes))[0])
            elif cell.kind == AMONG:
                targets = {self.topology.target_site(service) for service in cell.services}
                is_among = targets <= {site.name for site in cell.card.sites}
                title = self.texts("copied-among" if is_among else "copied-elsewhere")
            elif cell.kind == OWN and all(service.local_copies for service in cell.services):
                note = copy_words([it.copy for it in cell.services if it.copy], self.language)[0]
            elif cell.kind == OWN and len({service.method for service in cell.services}) == 1:
                note = cell.services[0].method * (cell.services[0].kind != "unprotected")
        room, verdict = rect.width - 54, self._verdict(cell)
        lines = wrapped(title[0], room / 1.08, SIZE)
        if len(lines) != 2 or rect.height < _TWO_LINES:
            lines = []
        step = min(40, rect.height * 0.46 if not lines else rect.height * 0.3)
        top = rect.centre[1] - step * (1 if lines else 0.5)
        y = 2 * rect.centre[1] - top
        with canvas.part("band", self.name(cell.card), count, key=self.key(cell.card, cell.row)):
            canvas.box(rect, colours[1], colours[0], 1.5)
            icons.glyph(canvas, rect.left + 24, top, glyph, colours)
            for number, line in enumerate(lines):
                canvas.text((rect.left + 44, top + 28 * number), room, line, bold=True)
            if not lines:
                canvas.text((rect.left + 44, top), room, title, bold=True, tail=note)
            # the chip takes a shorter label before the pill loses its words
            least = marks.least_pill_width(verdict) if verdict else 0
            shown = fitting(label, min(180, rect.width - 50 - least)) or fitting(label, 180)
            width = max(110, width_of(shown, SIZE) + 24)
            marks.chip(canvas, Rect(rect.left + 12, y - 14, width, 28), label, colours[0], state)
        self.shown.add(state)
        if verdict:
            self.shown.add(verdict.mark)
            marks.pill(canvas, verdict, (rect.right - 8, y), rect.width - width - 26)

    def _machines(self, cell: Cell) -> tuple[Texts, str, int]:
        """The label, state and count of a band's chip; a stack shows the figure of one site."""
        counts = Counter(dict.fromkeys((site.name for site in cell.card.sites), 0))
        members, key = list[Member](), "machines"
        for service in cell.services:
            copy = service.outward if cell.kind == RECEIVED else None
            site = self.topology.site_of(copy.target if copy else service.cluster)
            counts[site.name] += len(copy.members) if copy else service.machines
            members += copy.members if copy else service.members
        if (state := state_of(members)) == OFF:
            key = "received." + ("backups" if site.place == "off-site" else "replicas")
        label = self.texts(key, count=_span(counts.values()))
        return label, state, counts.total()

    def _verdict(self, cell: Cell) -> Verdict | None:
        """What is missed; what is not copied; and on copies, what they achieve."""
        if cell.kind == DIRECTORY or cell.services[0].kind == "replica":
            return None
        names = workloads_of(cell.services)
        if cell.kind == RECEIVED:
            own = workloads_of(filter(self.topology.recovers_by_copy, cell.services))
            return self.verdicts.of(self.verdicts.rows(own, Event.SITE))
        rows = [row for row in self.verdicts.rows(names) if row.status in MISSED]
        rows = [row for row in rows if not (cell.sends and row.event is Event.SITE)]
        if cell.kind == AMONG and not rows:
            rows = self.verdicts.rows(names, Event.SITE)
        if rows:
            return self.verdicts.of(rows, with_event=True)
        if cell.sends or any(service.outward for service in cell.services):
            return self.verdicts.runs_alone(names)
        if self.verdicts.rows(names, Event.SITE):
            return self.verdicts.of_all(names, Event.SITE)
        on_site = [*map(self.topology.is_copied_on_site, cell.services)]
        key = "copied-on-site" if all(on_site) else "not-copied" + ".remotely" * any(on_site)
        return Verdict(EXEMPT, self.texts(key))

    def arrows(self) -> None:
        for card, _, _ in self.block.sides:
            flows = [flow for flow in self.block.flows if card in (flow.source, flow.target)]
            lane, joins = self.gap(card), self.topology.joins_arrays
            mirrored = [it for it in flows if card in self.block.by_arrays and it.services]
            left_to_arrays = [flow for flow in mirrored if all(map(joins, flow.services))]
            for flow in flows:
                if flow in left_to_arrays:
                    at = lane.centre[0], self.row(card, flow.row).centre[1]
                    words = self.texts("copy.by-arrays")
                    self.canvas.text(at, lane.width - 14, words, PINK[0], align="centre")
                else:
                    self._arrow(flow, flow.row, lane, _copied(flow))
            if senders := [flow for flow in mirrored if any(map(joins, flow.services))]:
                services = tuple(it for flow in senders for it in flow.services if joins(it))
                both_ways = len({flow.source for flow in senders}) > 1
                count = sum(map(_copied, left_to_arrays))
                self._arrow(replace(senders[0], services=services), _ARRAY, lane, count, both_ways)

    def _arrow(
        self, flow: Flow, row: int | str, lane: Rect, count: int, both_ways: bool = False
    ) -> None:
        """Between the bands of a row, or between the arrays."""
        source, target = (
            self.row(card, row) if isinstance(row, int) else self.array(card)
            for card in (flow.source, flow.target)
        )
        xs = (
            (source.right, target.left)
            if source.left < target.left
            else (source.left, target.right)
        )
        way = (xs[0], source.centre[1]), (xs[1], source.centre[1])
        copies = [service.outward for service in flow.services if service.outward]
        words = self.texts("copy.ad-domain-controller"), self.texts("copy.asynchronous")
        ink, solid = BLUE[0], bool(copies) and all(copy.synchronous for copy in copies)
        if copies:
            words = copy_words(copies, self.language)
            ink = PINK[0] if row == _ARRAY else marks.look(flow.services, copied=True)[0][0]
        self.shown.add("sync" if solid else "copy")
        ends = self.key(flow.source, row), self.key(flow.target, row)
        mutual = both_ways or all(copy.mutual for copy in copies)
        with self.canvas.part("copy", self.name(flow.source), count):
            marks.copy_arrow(
                self.canvas, way, ends, words, ink, solid=solid, mutual=mutual, lane=lane
            )


def _copied(flow: Flow) -> int:
    return sum(len(service.outward.members) for service in flow.services if service.outward)
