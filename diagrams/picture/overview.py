"""A page of the overview: sites as cards, ordered along their copies."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from math import inf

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
    RED,
    SIZE,
    STEEL,
    WHITE,
    WIDTH,
    Canvas,
    Rect,
    fitting,
)
from diagrams.measure import width_of, wrapped
from diagrams.picture import marks
from diagrams.picture.copies import copy_words
from diagrams.picture.headline import targets
from diagrams.picture.infrastructure import CORRIDOR_FILL, draw_line
from diagrams.picture.layout import MARGIN, TOP
from diagrams.picture.model import OFF, RUNNING, Line, Texts, Topology, state_of, workloads_of
from diagrams.picture.overview_plan import DIRECTORY, LEFT, OWN, RECEIVED, Card, Cell, Overview
from diagrams.picture.verdicts import EXEMPT, MISSED, TIMED, Verdict, Verdicts, longest
from diagrams.picture.words import texts
from knowledge.estate.assessment.model import Measure, Status
from knowledge.estate.blueprint.model import Event
from knowledge.estate.blueprint.parts import PartKind

_GAP, _HEAD, _FOOT, _BOTTOM = 204, 156, 66, 850
_CARD = (WIDTH - 2 * MARGIN - 2 * _GAP) / 3
_PITCH, _MAX_PITCH, _ROOM_FOR_ROWS = 80, 132, 336
_WIDE_CARD = 476
_FEW_ROWS, _SIZE_LINE = 4, 36
_MAX_HOSTS, _NOTE_LINE = 4, 34


def draw_overview(
    canvas: Canvas, topology: Topology, verdicts: Verdicts, page: Overview
) -> set[str]:
    """Draw it; returns what the legend has to explain."""
    drawing = _Drawing(canvas, topology, verdicts, page)
    for card, _, _ in page.sides:
        drawing.lane(card)
    for card in page.cards:
        drawing.card(card)
    for cell in page.cells:
        drawing.band(cell)
    drawing.arrows()
    drawing.notes()
    return drawing.shown


def _span(numbers: Iterable[int]) -> int | str:
    """The figure that all sites of a stack share, or the range of theirs."""
    least, *_, most = sorted([*numbers] * 2)
    return least if least == most else f"{least:,}–{most:,}"


class _Drawing:
    def __init__(
        self, canvas: Canvas, topology: Topology, verdicts: Verdicts, page: Overview
    ) -> None:
        self.canvas, self.topology, self.verdicts, self.page = canvas, topology, verdicts, page
        self.language, self.shown = topology.language, set[str]()
        starts = {page.hub: (0, 0), **{card: (side, row) for card, side, row in page.sides}}
        ends = {card: max(page.rows(card), default=row) + 1 for card, (_, row) in starts.items()}
        rows, self.head = max(ends.values()), _HEAD
        if rows <= _FEW_ROWS:  # the cards are equally high and tell more, above the outcomes
            ends, self.head = dict.fromkeys(ends, rows), _HEAD + _SIZE_LINE
        # two columns are wider and may take the whole height, as the outcomes stand beside them
        is_full = len({side for side, _ in starts.values()}) == 3
        self.width = _CARD if is_full else _WIDE_CARD
        room = _ROOM_FOR_ROWS if is_full else _BOTTOM - TOP - self.head - _FOOT
        self.pitch = min(_MAX_PITCH, max(_PITCH, room / rows))
        shift = any(side == LEFT for side, _ in starts.values())
        self.rects = {}
        for card, (side, row) in starts.items():
            left, top = MARGIN + (side + shift) * (self.width + _GAP), TOP + row * self.pitch
            height = self.head + (ends[card] - row) * self.pitch + _FOOT
            self.rects[card] = Rect(left, top, self.width, height)

    def texts(self, key: str, /, **values: object) -> Texts:
        return texts(key, self.language, **values)

    def key(self, card: Card, row: int | None = None) -> object:
        return "card", self.page.cards.index(card), row

    def row(self, card: Card, row: int) -> Rect:
        top = TOP + self.head + row * self.pitch
        return Rect(self.rects[card].left + 12, top, self.width - 24, self.pitch - 8)

    def gap(self, card: Card) -> Rect:
        """Between a card and the hub."""
        own, hub = self.rects[card], self.rects[self.page.hub]
        return Rect(min(own.right, hub.right), own.top, _GAP, own.height)

    def name(self, card: Card) -> str:
        count = len(card.sites)
        return self.texts("sites", count=count)[0] if count > 1 else card.sites[0].name

    def lane(self, card: Card) -> None:
        hub, gap = self.page.hub, self.gap(card)
        rows = [flow.row for flow in self.page.flows if card in (flow.source, flow.target)]
        lines = [self.topology.line(site, other) for site in card.sites for other in hub.sites]
        if not rows and not any(lines):
            return
        top = gap.top + 56
        lane = Rect(
            gap.left + 6, top, _GAP - 12, self.row(card, max(rows)).bottom + 4 - top if rows else 1
        )
        with self.canvas.part("line", self.name(card)):
            self.canvas.box(lane, CORRIDOR_FILL)
            if known := [line for line in lines if line]:
                line = self._common_line(known) if known[1:] else known[0]
                draw_line(self.canvas, line, gap, top, (self.key(card), self.key(hub)))

    def _common_line(self, lines: Sequence[Line]) -> Line:
        short = any(line.short for line in lines)
        if len({line.speed for line in lines}) == 1:
            return replace(lines[0], note=self.texts("each-line"), short=short)
        name = self.texts("lines", count=len(lines))[0]
        return Line(name, self.texts("lines.differ"), short=short)

    def card(self, card: Card) -> None:
        canvas, rect, site = self.canvas, self.rects[card], card.sites[0]
        left, room = rect.left + 14, rect.width - 28
        hosts = [sum(len(it) for c in own.clusters for it in c.hosts) for own in card.sites]
        for step in (10, 5) * bool(card.sites[1:]):
            self.shown.add("stack")
            canvas.box(
                replace(rect, left=rect.left + step, top=rect.top + step), GROUND, STEEL, 1.5
            )
        kind = "place" if site.place else "site"
        with canvas.part(kind, self.name(card), sum(hosts), key=self.key(card)):
            canvas.box(rect, GROUND, STEEL)
            self._heading(card, left, rect.top + 24, room)
            self._hosts(card, Rect(left, rect.top + 72, room, self.head - 80), hosts)
            if not site.place:
                self._foot(card, left, rect.bottom - _FOOT + 13, room)
            elif site.place == "azure":
                note = self.texts("place.azure.note")
                canvas.text((left, rect.bottom - _FOOT / 2), room, note, MUTED)

    def _heading(self, card: Card, x: float, y: float, room: float) -> None:
        canvas, site, name = self.canvas, card.sites[0], self.name(card)
        below: Texts = (site.release,)
        tail = site.role[1:] or site.role * bool(site.place)
        if card.sites[1:]:
            names, comma = [it.name for it in card.sites], self.texts("comma")[0]
            fewer = range(min(len(names) - 1, 6), 0, -1)
            others = (self.texts("sites.and-others", names=comma.join(names[:n])) for n in fewer)
            below, tail = (
                (comma.join(names), *(form[0] for form in others)),
                self.texts("each-site"),
            )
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
        clusters = [cluster for own in card.sites for cluster in own.clusters]
        count = max(1, min(*hosts, _MAX_HOSTS))
        for number in range(count):
            width = rect.width / count
            lane = Rect(rect.left + number * width + 2, rect.top, width - 4, 56)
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
        title = clusters[0].title
        if len({cluster.title for cluster in clusters}) > 1 or site.clusters[1:]:
            title = self.texts("hosts", count=_span(hosts))
        if not card.sites[1:] and site.clusters[1:]:
            title = self.texts("clusters", clusters=len(clusters), count=hosts[0])
        shortage = next((cluster.shortage for cluster in clusters if cluster.shortage), ())
        fill, ink = (NAVY, WHITE) if any(it.clustered for it in clusters) else (WHITE, INK)
        fill, ink = (RED, WHITE) if shortage else (fill, ink)
        tall = rect.height > _HEAD - 80
        bar = Rect(
            rect.left - 2, rect.top + 42 + 4 * tall, rect.width + 4, rect.height - 42 - 4 * tall
        )
        sizes = {cluster.size for cluster in clusters}
        size = sizes.pop() if tall and len(sizes) == 1 else ()
        key = canvas.box(bar, fill, RED if shortage else NAVY)
        at, room = (bar.left + 12, bar.centre[1] - 14 * any(size)), bar.width - 24
        canvas.text((at[0], at[1] + 28), room, size, ink, on=key)
        canvas.text(at, room, shortage or title, ink, bold=True, on=key)

    def _foot(self, card: Card, x: float, y: float, room: float) -> None:
        """The storage, and below it the witness and the backup."""
        canvas, site = self.canvas, card.sites[0]
        clusters = [cluster for own in card.sites for cluster in own.clusters]
        kinds = dict.fromkeys(cluster.storage_title for cluster in clusters)
        comma = self.texts("comma")[0]
        title = (*(comma.join(kind[form] for kind in kinds) for form in (0, -1)),)
        sizes = {own.array or own.clusters[0].storage_note[1:] for own in card.sites}
        size = sizes.pop() if len(sizes) == 1 and (site.array or not site.clusters[1:]) else ()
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
        top, y = rect.top + rect.height * 0.28, rect.top + rect.height * 0.72
        if cell.kind == DIRECTORY:
            (colours, glyph), title = marks.LOOKS["directory"], self.texts("directory")
            label, state = self.texts("controllers", count=_span(cell.card.controllers)), RUNNING
            # the hub repeats its band for the cards further down
            same = (
                it.row for it in self.page.cells if (it.card, it.kind) == (cell.card, DIRECTORY)
            )
            count = sum(cell.card.controllers) * (cell.row == min(same))
            note = () if count else self.texts("as-above")
        else:
            colours, glyph = marks.look(cell.services, copied=cell.sends or cell.kind == RECEIVED)
            title, note = self.topology.names(cell.services), ()
            label, state, count = self._machines(cell)
            if cell.source and cell.source.sites[1:]:
                title = self.texts("received.of", sites=self.name(cell.source))
        with canvas.part("band", self.name(cell.card), count, key=self.key(cell.card, cell.row)):
            canvas.box(rect, colours[1], colours[0], 1.5)
            icons.glyph(canvas, rect.left + 24, top, glyph, colours)
            canvas.text((rect.left + 44, top), rect.width - 54, title, bold=True, tail=note)
            width = max(110, width_of(fitting(label, 180), SIZE) + 24)
            marks.chip(canvas, Rect(rect.left + 12, y - 14, width, 28), label, colours[0], state)
        self.shown.add(state)
        if verdict := self._verdict(cell):
            self.shown.add(verdict.mark)
            marks.pill(canvas, verdict, (rect.right - 8, y), rect.width - width - 26)

    def _machines(self, cell: Cell) -> tuple[Texts, str, int]:
        """The label, state and count of a band's chip; a stack shows the figure of one site."""
        if cell.kind == OWN and cell.services[0].kind != "replica":
            counts = Counter(dict.fromkeys((site.name for site in cell.card.sites), 0))
            for service in cell.services:
                counts[self.topology.clusters[service.cluster].site] += service.machines
            return self.texts("machines", count=_span(counts.values())), RUNNING, counts.total()
        copies = [service.outward for service in cell.services if service.outward]
        members = [member for copy in copies for member in copy.members]
        key = "received.backups" if copies[0].place == "off-site" else "received.replicas"
        state = state_of(members)
        return (
            self.texts(key if state == OFF else "machines", count=len(members)),
            state,
            len(members),
        )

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
        if rows or cell.sends or any(service.outward for service in cell.services):
            return self.verdicts.of(rows, with_event=True)
        if self.verdicts.rows(names, Event.SITE):
            return self.verdicts.of_all(names, Event.SITE)
        return Verdict(EXEMPT, self.texts("not-copied"))

    def arrows(self) -> None:
        for flow in self.page.flows:
            source, target = self.row(flow.source, flow.row), self.row(flow.target, flow.row)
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
                ink = marks.look(flow.services, copied=True)[0][0]
            self.shown.add("sync" if solid else "copy")
            ends = self.key(flow.source, flow.row), self.key(flow.target, flow.row)
            lane = self.gap(flow.target if flow.source is self.page.hub else flow.source)
            count, mutual = sum(len(it.members) for it in copies), all(it.mutual for it in copies)
            with self.canvas.part("copy", self.name(flow.source), count):
                marks.copy_arrow(
                    self.canvas, way, ends, words, ink, solid=solid, mutual=mutual, lane=lane
                )

    def notes(self) -> None:
        """The outcomes stand in the room below the cards, the missed ones first."""
        lefts = [MARGIN, MARGIN + self.width + _GAP, WIDTH - MARGIN - _CARD]
        tops = {
            left: max(
                (it.bottom for it in self.rects.values() if abs(it.left - left) < 1),
                default=TOP - 20,
            )
            + 20
            for left in lefts
        }
        outcomes = sorted(self._outcomes(), key=lambda it: it[2][0].mark not in MISSED)
        for card, heading, lines in outcomes:
            words = wrapped(heading[0], (_CARD - 16) / 1.08, SIZE)
            words[1:] = filter(None, [" ".join(words[1:])])
            height = 28 * len(words) + _NOTE_LINE * len(lines) + 4
            fits = [left for left in lefts if tops[left] + height <= _BOTTOM + 4]
            if not fits:
                continue
            own = self.rects[card].left if self.width == _CARD else lefts[-1]
            left = min(fits, key=lambda left: (abs(left - own) > 1, tops[left]))
            top, tops[left] = tops[left], tops[left] + height + 16
            with self.canvas.part("note", self.name(card)):
                self.canvas.line([(left + 2, top), (left + 2, top + height)], EDGE, 4)
                for number, line in enumerate(words):
                    at = (left + 16, top + 14 + 28 * number)
                    self.canvas.text(at, _CARD - 16, line, bold=True)
            top += 28 * len(words) - 30
            for number, verdict in enumerate(lines, 1):
                self.shown.add(verdict.mark)
                right = left + 14 + marks.pill_width(verdict, _CARD - 14)
                marks.pill(
                    self.canvas, verdict, (right, top + 15 + _NOTE_LINE * number), _CARD - 14
                )

    def _outcomes(self) -> Iterator[tuple[Card, Texts, list[Verdict]]]:
        """For each card the loss of a site, then of its line, then of a host."""
        kinds = (
            (Event.SITE, "if.named-site", "if.one-of"),
            (Event.ISOLATION, "if.named-line", "if.one-line"),
            (Event.HOST, "if.named-host", "if.one-host"),
        )
        for event, single, stacked in kinds:
            for card in self.page.cards:
                names = {site.name for site in card.sites}
                own = [it for it in self.topology.blueprint.workloads.values() if it.site in names]
                rows = self.verdicts.rows((workload.name for workload in own), event)
                if (verdict := self.verdicts.of(rows)) is None:
                    continue
                heading = self.texts(
                    stacked if card.sites[1:] else single, site=self.name(card), count=len(names)
                )
                backs: Texts = ()
                if all(0 < longest(row) < inf for row in rows if row.measure in TIMED):
                    backs = self.texts("back-in", time=verdict.achieved[0])
                if event is Event.SITE and all(row.one_location for row in rows):
                    heading = self.texts("if.named-building", site=self.name(card))
                elif event is Event.SITE and backs:
                    required = {row.workload for row in rows}
                    covered = (workload for workload in own if workload.name in required)
                    places = targets(self.topology.blueprint, covered, self.language)
                    time = verdict.achieved[0]
                    backs = (*self.texts("back-at", target=places[0], time=time), *backs)
                if verdict.mark == Status.MET:
                    verdict = replace(verdict, achieved=(*backs, *verdict.achieved))
                loss = self.verdicts.loss(rows)
                limited = {row.workload for row in rows if row.measure is Measure.RPO}
                is_common = limited.issuperset(row.workload for row in rows)
                told = [loss] if loss and (is_common or loss.mark in MISSED) else []
                yield card, heading, [verdict, *told]
