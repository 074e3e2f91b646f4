"""The picture of a design: its pages, drawn as they are or after a failure."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property

from diagrams.canvas import (
    EDGE,
    MUTED,
    RED,
    WIDTH,
    Canvas,
    Rect,
    Shape,
    fitting,
)
from diagrams.measure import in_two_lines, wrapped
from diagrams.picture import marks
from diagrams.picture.bands import draw_bands
from diagrams.picture.copies import draw_copies
from diagrams.picture.effects import Incident
from diagrams.picture.headline import headline
from diagrams.picture.infrastructure import draw_infrastructure, draw_lost_line
from diagrams.picture.layout import MARGIN, layout
from diagrams.picture.legend import draw_legend
from diagrams.picture.model import Texts
from diagrams.picture.overview import draw_overview
from diagrams.picture.overview_cards import Stacking, stacks
from diagrams.picture.paging import Overview, Page, pages
from diagrams.picture.scene import Scene
from diagrams.picture.storage import draw_storage
from diagrams.picture.topology import topology
from diagrams.picture.verdicts import LOST, MISSED, Verdict, Verdicts
from diagrams.picture.words import text, texts
from facts.visible_text import visible
from knowledge.estate.assessment.evaluate import Assessment
from knowledge.estate.assessment.model import Measure
from knowledge.estate.assessment.required_failures import is_about
from knowledge.estate.capacity.failures import Failure
from knowledge.text.estate.places import cluster_name
from knowledge.text.sentences import capitalised

_SIDE_NOTE_FAILURES = ("host", "switch", "storage", "site")
_STAMP_WIDTH = 560
_PLACES = {"start-in-azure": "/azure", "restore-backup": "/off-site"}


class Picture:
    """The pages of an assessed design in one language; a design without sites has none."""

    def __init__(self, assessment: Assessment, language: str) -> None:
        self.assessment, self.language = assessment, language
        self.topology = topology(assessment, language)
        self.pages = pages(self.topology)
        self._verdicts = Verdicts(assessment, language)

    def title(self, index: int) -> str:
        """What a page shows, to choose it by."""
        page = self.pages[index]
        if isinstance(page, Overview):
            return text("page.overview", self.language)
        names = [page.left[0].site, *(cluster.site for cluster in page.right[:1])]
        if len(page.left) < len(self.topology.sites[names[0]].clusters):
            blueprint = self.assessment.blueprint
            own = (cluster_name(blueprint, cluster.name, self.language) for cluster in page.left)
            names[0] = text("comma", self.language).join(own)
        name = " – ".join(names)
        return text("page.continued", self.language, name=name) if page.continued else name

    def headline(self, index: int) -> Texts:
        """Of three or more sites, a page with clusters speaks of the site on its left."""
        page = self.pages[index] if self.pages else None
        if isinstance(page, Page) and index and page.right and page.right[0].name == "/off-site":
            kept = (it for band in page.bands if band.received for it in band.services)
            if restored := [*filter(self.topology.recovers_by_copy, kept)]:
                return tuple(
                    text("headline.restore", self.language, site=page.left[0].site, name=name)
                    for name in self.topology.names(restored)
                )
        if isinstance(page, Page) and len(self.topology.sites) > 2:
            own = [it for band in page.bands if band.sends for it in band.services]
            if own and all(service.kind == "replica" for service in own):
                ends = {"source": page.left[0].site, "target": page.right[0].site}
                return texts("headline.relay", self.language, **ends)
            site, workloads = page.left[0].site, self.assessment.blueprint.workloads.values()
            keeps = not own and any(band.kept for band in page.bands)
            if keeps and all(workload.site != site for workload in workloads):
                return texts("headline.keeps", self.language, site=site)
            return headline(self.assessment, self.language, site)
        return self.topology.headline

    @cached_property
    def twins(self) -> dict[str, str]:
        """Of three or more sites, those that are built like an earlier one, and its name."""
        alike = stacks(self.topology, Stacking.EQUIPMENT) if len(self.topology.sites) > 2 else []
        return {site.name: first.name for first, *others in alike for site in others}

    def canvas(self, index: int = 0, *, stress_copies: bool = False) -> Canvas:
        """A page; ``stress_copies`` fades everything unrelated to copies."""
        canvas = self._draw(index, None)
        if stress_copies:
            _fade(canvas)
        return canvas

    def after(self, failure: Failure) -> Canvas:
        """The page on which a failure happens, with what becomes of everything."""
        return self._draw(self.page_of(failure), Incident(self.assessment, failure, self.language))

    def page_of(self, failure: Failure) -> int:
        """The first page that has the cluster of a failure, if possible beside its recovery."""
        sites = {fate.site for fate in failure.fates} - {""}
        places = {_PLACES.get(fate.from_image) for fate in failure.fates}
        ranks = [
            (
                all(cluster.name != failure.cluster for cluster in page.left),
                not any(it.site in sites or it.name in places for it in page.right),
                index,
            )
            for index, page in enumerate(self.pages)
            if isinstance(page, Page)
            and any(cluster.name == failure.cluster for cluster in page.clusters)
        ]
        return min(ranks)[2]

    def _draw(self, index: int, incident: Incident | None) -> Canvas:
        canvas = Canvas()
        self._heading(canvas, index, incident)
        page = self.pages[index] if self.pages else None
        if isinstance(page, Overview):
            draw_legend(
                canvas, self.language, draw_overview(canvas, self.topology, self._verdicts, page)
            )
        elif page:
            cut_off = bool(incident and incident.id == "isolation")
            places = layout(self.topology, page, cut_off=cut_off)
            scene = Scene(canvas, self.topology, self._verdicts, page, places, incident)
            draw_infrastructure(scene)
            stores = draw_storage(scene)
            draw_bands(scene)
            if places.corridor:
                draw_copies(scene, places.corridor, stores)
            if places.aside and cut_off:
                draw_lost_line(scene, places.aside)
            elif places.aside:
                self._aside(scene, places.aside)
            shown = scene.shown
            note = (
                texts("legend.apart", self.language)
                if "apart" in shown and "together" not in shown
                else ()
            )
            if incident:
                shown = shown.union([LOST] * (not incident.is_planned)) - {"paths", "via"}
                note = incident.acts()
            draw_legend(canvas, self.language, shown, note, note_first=bool(incident))
        return canvas

    def _heading(self, canvas: Canvas, index: int, incident: Incident | None) -> None:
        stamp = self.topology.stamp
        if (
            incident
            and self.topology.missed
            and all(it.status not in MISSED for it in incident.rows)
        ):
            stamp = text(f"stamp.{self.assessment.status}.other", self.language)
        if incident and incident.moves_machines:
            worst = text("stamp.worst-case", self.language)
            is_plain = stamp == text("stamp.met", self.language)
            both = (
                worst if is_plain else text("stamp.both", self.language, first=stamp, second=worst)
            )
            stamp = fitting([both], _STAMP_WIDTH) or stamp
        if self.pages[1:] and not incident:
            stamp += text("comma", self.language)
            stamp += text("page", self.language, number=index + 1, count=len(self.pages))
        with canvas.part("title"):
            colour = RED if self.topology.missed else MUTED
            taken = canvas.text((WIDTH - MARGIN, 36), _STAMP_WIDTH, stamp, colour, align="right")
            # measured as it is shown, with hidden characters spelt out
            title = tuple(map(visible, incident.title() if incident else self.headline(index)))
            room = WIDTH - 2 * MARGIN - taken - 24
            # the last form drops the exceptions, which matter more than a large headline
            wanted = (title if self.topology.missed or incident else title[:-1])[:2] or title
            sizes = (
                it for form in wanted for it in (26, 24) if fitting([form], room, it, bold=True)
            )
            size = 30 if fitting(title[:1], room, 30, bold=True) else next(sizes, 0)
            pairs = (in_two_lines(form, room, 24) for form in title[:3] * (not size))
            if lines := next(filter(None, pairs), []):
                for y, line in zip((19, 47), lines, strict=True):
                    canvas.text((MARGIN, y), room, line, size=24, bold=True)
            else:
                canvas.text((MARGIN, 32), room, title, size=size or 26, bold=True)

    def _aside(self, scene: Scene, rect: Rect) -> None:
        """Notes on the main failures with their requirements; the one shown is highlighted."""
        canvas, top = scene.canvas, rect.top + 8
        failures = [
            failure
            for kind in _SIDE_NOTE_FAILURES
            for failure in self.assessment.failures
            if (failure.cluster, failure.id) == (scene.page.left[0].name, kind)
        ]
        for failure in failures:
            forms = Incident(self.assessment, failure, self.language).summary()
            texts_in_lines = [wrapped(capitalised(form), rect.width - 20, 24) for form in forms]
            lines = next((it for it in texts_in_lines if len(it) <= 3), texts_in_lines[-1][:3])
            pills = self._note_verdicts(failure)
            height = 34 + 31 * len(lines) + 36 * len(pills)
            if top + height > rect.bottom:
                return
            with canvas.part("note", failure.id):
                shown = scene.incident and scene.incident.id == failure.id
                canvas.line(
                    [(rect.left, top), (rect.left, top + height)], RED if shown else EDGE, 4
                )
                heading, room = texts(f"if.{failure.id}", self.language), rect.width - 18
                canvas.text((rect.left + 18, top + 14), room, heading, size=26, bold=True)
                for number, line in enumerate(lines):
                    canvas.text(
                        (rect.left + 18, top + 50 + 31 * number), room, line, MUTED, size=24
                    )
            for number, verdict in enumerate(reversed(pills)):
                scene.shown.add(verdict.mark)
                right = rect.left + 16 + marks.pill_width(verdict, room)
                marks.pill(canvas, verdict, (right, top + height - 15 - 36 * number), room)
            top += max(height + 22, min(150, rect.height / len(failures)))

    def _note_verdicts(self, failure: Failure) -> list[Verdict]:
        """What is missed, and the limit on lost data if all have one; the bands tell the rest."""
        names = [name for fate in failure.fates for name in fate.workloads]
        rows = [row for row in self._verdicts.rows(names) if is_about(row, failure)]
        if not rows and failure.id == "site":
            verdict = self._verdicts.exempt(texts("verdict.not-required", self.language))
            return [replace(verdict, required=())]
        if missed := [row for row in rows if row.status in MISSED]:
            return [*filter(None, [self._verdicts.of(missed)])]
        limited = {row.workload for row in rows if row.measure is Measure.RPO}
        return [*filter(None, [self._verdicts.loss(rows)])] * limited.issuperset(names)


def _fade(canvas: Canvas) -> None:
    """Pale the cables and equipment; no text loses its contrast."""
    for part in canvas.parts:
        if part.kind in ("cables", "access", "users", "switch", "host", "storage", "witness"):
            part.elements = [
                replace(element, fill=_paler(element.fill), stroke=_paler(element.stroke))
                if isinstance(element, Shape)
                else replace(
                    element, colour=MUTED if hasattr(element, "text") else _paler(element.colour)
                )
                for element in part.elements
            ]


def _paler(colour: str) -> str:
    if not colour.startswith("#"):
        return colour
    channels = (int(colour[place : place + 2], 16) for place in (1, 3, 5))
    return "#" + "".join(f"{(channel + 2 * 255) // 3:02X}" for channel in channels)
