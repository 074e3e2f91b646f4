"""A page being drawn, perhaps with a failure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property

from diagrams.canvas import Canvas, Point
from diagrams.picture import marks
from diagrams.picture.effects import Incident
from diagrams.picture.layout import Frame, Layout
from diagrams.picture.model import PLACES, Texts, Topology, Witness
from diagrams.picture.paging import Page
from diagrams.picture.verdicts import Verdicts
from diagrams.picture.words import texts
from knowledge.estate.blueprint.parts import Ownership, PartKind


@dataclass(frozen=True)
class Scene:
    """``shown`` collects what the legend has to explain."""

    canvas: Canvas
    topology: Topology
    verdicts: Verdicts
    page: Page
    layout: Layout
    incident: Incident | None
    shown: set[str] = field(default_factory=set)

    def texts(self, key: str, /, **values: object) -> Texts:
        """A text of the picture with its shorter forms."""
        return texts(key, self.topology.language, **values)

    def fails(self, what: str, frame: Frame) -> bool:
        """Whether the failure is of this kind and happens in a frame."""
        incident = self.incident
        if incident is None or incident.id != what or frame.location:
            return False
        return any(cluster.name in incident.failures for cluster in frame.clusters)

    def is_lost(self, frame: Frame) -> bool:
        """Whether a whole frame is lost."""
        if self.incident is None or frame.site.place:
            return False
        return self.incident.takes_frame(frame.site.name, frame.location)

    def witnesses(self, place: str, frame: Frame | None = None) -> list[Witness]:
        """The witnesses of the page, or of one frame, that stand in one kind of place."""
        clusters = frame.clusters if frame else self.page.clusters
        return [
            witness
            for cluster in clusters
            if cluster.name in self.topology.clusters
            for witness in self.topology.witnesses(cluster.name)
            if witness.place == place
        ]

    def witness_fails(self, witnesses: Sequence[Witness]) -> bool:
        """Whether one of these has failed, or is out of reach."""
        incident, failed = self.incident, []
        if incident and incident.id == "isolation":
            own = (it for name in incident.failures for it in self.topology.witnesses(name))
            failed = [witness for witness in own if witness.place in PLACES]
        elif incident and incident.id == "witness":
            failed = [*filter(None, [self.topology.clusters[incident.failure.cluster].witness])]
        return any(witness is lost for witness in witnesses for lost in failed)

    @cached_property
    def tags_equipment(self) -> bool:
        """Where nothing is owned, tags would only repeat that everything is new."""
        parts = (part for frame in self.layout.frames for part in frame.site.equipment)
        if any(frame.site.owns_switches for frame in self.layout.frames):
            return True
        return any(cluster.owned_hosts for cluster in self.page.clusters) or any(
            part.state is Ownership.OWNED and part.kind is not PartKind.LINE for part in parts
        )

    def tag(self, left: Point, room: float, state: Ownership) -> float:
        """Tag a piece of equipment as owned or new; returns the width of the tag."""
        if not self.tags_equipment:
            return 0
        return marks.tag(self.canvas, left, room, self.texts(f"tag.{state}"), state)
