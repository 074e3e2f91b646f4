"""The picture of a design: its pages, drawn as they are or after a failure."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cached_property

from diagrams.canvas import Canvas
from diagrams.picture.content.bands import bands_and_arrows, drawn_classes
from diagrams.picture.content.cards import topology_of
from diagrams.picture.content.failures import damaged, failure_headline, fate_label
from diagrams.picture.content.headline import headline_of, headline_without_misses
from diagrams.picture.content.model import Headline, Topology
from diagrams.picture.content.stacks import stacked, stacks_of
from diagrams.picture.content.words import Label, Words
from diagrams.picture.drawing.page import (
    draw_aside,
    draw_footer,
    draw_headline,
    draw_page,
    fade_equipment,
)
from diagrams.picture.layout.free_rows import own_rows, spread, successors_of
from diagrams.picture.layout.page import Page
from diagrams.picture.layout.page_frames import PageFrames
from diagrams.picture.layout.paging import pages_of
from knowledge.briefing.briefing import Briefing
from knowledge.briefing.failures.played import Played, play
from knowledge.briefing.outcomes.fates import shared_fate
from knowledge.briefing.outcomes.recoveries import Recovery
from knowledge.estate.assessment.evaluate import Assessment
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.estate.capacity.failures import Failure
from knowledge.text.briefing.what_happens import incident_text
from knowledge.text.explanation import duration_text


@dataclass(frozen=True, slots=True)
class _Layout:
    unstacked: Topology
    topology: Topology
    pages: list[Page]


class Picture:
    """The pages of a design in one language; a design without sites has none.

    ``compact`` has a band for each class. ``topology`` is what the pages show: there, free rows go
    to single systems. ``unstacked`` is the same with a card for every cluster.
    """

    def __init__(self, result: Briefing | Assessment, language: str) -> None:
        self.briefing = result if isinstance(result, Briefing) else Briefing(result)
        self.assessment, self.language = self.briefing.assessment, language
        self.words = Words(self.briefing.blueprint, language)
        self.headline = headline_of(self.briefing, self.words)
        self._classes = drawn_classes(self.briefing)
        self._whole = topology_of(self.briefing, self._classes, self.words)
        self._stacks = stacks_of(self._whole)
        self.compact = stacked(self._whole, self._stacks, self.words)
        self._played: dict[tuple[str, str], Played] = {}

    @cached_property
    def _layout(self) -> _Layout:
        frames = PageFrames(self.compact.cards, self.words)
        compact = _Layout(self._whole, self.compact, pages_of(self.compact, frames))
        counts = own_rows(self._classes, self.compact, compact.pages, frames)
        if not counts:
            return compact
        classes = [
            divided
            for number, group in enumerate(self._classes)
            for divided in group.divided(counts[number])
        ]
        bands, arrows = bands_and_arrows(self.briefing, classes, self.words)
        whole = replace(self._whole, bands=bands, arrows=arrows)
        topology = stacked(whole, self._stacks, self.words)
        successors = successors_of(self._whole.bands, bands, counts)
        return _Layout(whole, topology, spread(compact.pages, successors, topology, frames))

    @property
    def unstacked(self) -> Topology:
        """What the pages show, with a card for every cluster."""
        return self._layout.unstacked

    @property
    def topology(self) -> Topology:
        """What the pages show."""
        return self._layout.topology

    @cached_property
    def pages(self) -> list[Page]:
        """The pages. The first one shows a system that the headline is about."""
        pages = list(self._layout.pages)
        if self.briefing.misses:
            name, bands = self.briefing.misses[0].rows[0].workload, self.topology.bands
            pages.sort(key=lambda page: all(name not in bands[key].workloads for key in page.bands))
        return pages

    @cached_property
    def twins(self) -> dict[str, str]:
        """The stacked sites that have the same hosts as an earlier one, with the name of that."""
        first: dict[object, str] = {}
        twins = {}
        for stack in self._stacks:
            for cluster in map(self.briefing.blueprint.clusters.__getitem__, stack):
                model = first.setdefault((stack[0], cluster.host), cluster.site)
                if model != cluster.site:
                    twins[cluster.site] = model
        return twins

    def title(self, index: int) -> str:
        """Return what a page shows, to choose it by."""
        *earlier, keys = ([card.key for card in page.cards] for page in self.pages[: index + 1])
        titles = (self.topology.cards[key].title for key in keys)
        name = " – ".join(title.naming(title.names[:1]) for title in titles)
        if keys in earlier:
            return self.words.text("page.continued", name=name, number=earlier.count(keys) + 1)
        return name

    def page_headline(self, index: int) -> Headline:
        """Return the headline of a page; a further page names only systems that it shows."""
        named = set(self.briefing.misses[0].workloads) if self.briefing.misses else set()
        if index and named:
            bands = (self.topology.bands[key] for key in self.pages[index].bands)
            if all(named.isdisjoint(band.workloads) for band in bands):
                return headline_without_misses(self.briefing, self.words)
        return self.headline

    def canvas(self, index: int = 0, *, stress_copies: bool = False) -> Canvas:
        """Draw a page; ``stress_copies`` fades the equipment."""
        canvas = Canvas()
        draw_headline(canvas, self.page_headline(index), self._number(index))
        if not self.pages:
            return canvas
        page = self.pages[index]
        draw_page(canvas, self.topology, page, self.words)
        has_buildings = self.topology.cards[page.cards[0].key].buildings
        incident = Incident.BUILDING if has_buildings else Incident.HOST
        if texts := self._aside(self.topology, page, self.briefing.recoveries(incident)):
            draw_aside(canvas, page, incident_text(incident, self.language), texts)
        standing = self.briefing.standing if self.briefing.systems else ""
        needed = {site for key in page.bands for site in self.topology.bands[key].needed_sites}
        draw_footer(canvas, standing, self.words.text("remark.placement"), self.words, needed)
        if stress_copies:
            fade_equipment(canvas)
        return canvas

    def after(self, failure: Failure) -> Canvas:
        """Draw the page on which a failure happens, with what becomes of each band."""
        index = self.page_of(failure)
        canvas, page, words = Canvas(), self.pages[index], self.words
        topology, played = self.topology_after(failure), self.played(failure)
        draw_headline(canvas, failure_headline(self.briefing, played, words), self._number(index))
        draw_page(canvas, topology, page, words)
        if texts := self._aside(topology, page, played.recoveries):
            draw_aside(canvas, page, words.text("aside.failure"), texts)
        acts = any(struck.acts for struck in played.clusters.values())
        draw_footer(canvas, "", words.text("remark.acts" if acts else "remark.worst-case"), words)
        return canvas

    def played(self, failure: Failure) -> Played:
        """Return what a failure does, worked out once."""
        key = failure.id, failure.cluster
        if key not in self._played:
            self._played[key] = play(self.briefing, failure)
        return self._played[key]

    def topology_after(self, failure: Failure) -> Topology:
        """Return what the pages say after a failure. The site that is hit replaces its stack."""
        topology = stacked(self.unstacked, self._stacks, self.words, alone=failure.cluster)
        return damaged(topology, self.briefing, self.played(failure), self.words)

    def page_of(self, failure: Failure) -> int:
        """Return the first page that has systems of the failing cluster, or else its card."""
        cluster, bands = failure.cluster, self.topology.bands
        key = next((stack[0] for stack in self._stacks if cluster in stack), cluster)
        return min(
            (all(bands[band].home != key for band in page.bands), index)
            for index, page in enumerate(self.pages)
            if any(card.key == key for card in page.cards)
        )[1]

    def _number(self, index: int) -> str:
        count = len(self.pages)
        return self.words.text("page", number=index + 1, count=count) if count > 1 else ""

    def _aside(
        self, topology: Topology, page: Page, recoveries: Mapping[str, Recovery]
    ) -> dict[int, tuple[Label, str]]:
        """Return the way and the time for each band, if the page has no partner in their place."""
        texts = {}
        for key in page.bands if len(page.cards) == 1 else ():
            found = [recoveries.get(name) for name in topology.bands[key].workloads]
            if any(found):
                fate, time = shared_fate(found), ""
                if fate and fate.outage:
                    time = self.words.text(
                        "aside.time", time=duration_text(fate.outage, self.language)
                    )
                texts[key] = fate_label(fate, self.words), time
        return texts
