"""Where the frames, hosts and rows of a page stand."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise

from diagrams.canvas import WIDTH, Rect
from diagrams.picture.floor import floor_items
from diagrams.picture.model import ARRAYS, Cluster, Site, Topology
from diagrams.picture.paging import MAX_ROWS, Page, outside_witnesses
from knowledge.estate.blueprint.parts import PartKind

MARGIN, PAD = 16, 16
TOP, UPLINK, SWITCHES, RAILS, HOSTS, BAR, ROWS = 66, 124, 152, 178, 202, 276, 338
"""Heights that are the same on every page."""
BAND, LEGEND = 68, 876
ARRAY_WIDTH, FABRIC_WIDTH, WITNESS_WIDTH = 330, 116, 220
_PITCH, _STORAGE, _DRIVES, _OUTSIDE = 72, 150, 96, 68
_CORRIDOR, _ASIDE, _BETWEEN_CLUSTERS = 216, 440, 14
_BETWEEN_BUILDINGS, _WIDE_GAP, _RECEIVER_WIDTH = 92, 260, 470
_MIN_SITE_WIDTH, _MAX_BAND_HEIGHT = 400, 108
_COLUMN_LIMITS = (
    (8, 4, 170),
    (6, 4, 170),
    (5, 3, 170),
    (4, 3, 130),
    (3, 3, 130),
    (3, 2, 112),
    (2, 2, 112),
    (2, 1, 112),
)
"""Columns of a cluster on the left and on the right, and the width that each needs."""


@dataclass(frozen=True)
class Column:
    """One host, or a stack that stands for all further ones of a location."""

    x: float
    width: float
    hosts: tuple[str, ...]
    location: int


@dataclass(frozen=True)
class Frame:
    """A site, or one of its two locations, with the columns of each of its clusters.

    Its array ``faces`` the one that it mirrors: 1 to the right, -1 to the left, else 0.
    """

    site: Site
    location: int
    rect: Rect
    columns: dict[str, list[Column]]
    clusters: tuple[Cluster, ...]
    faces: int = 0

    @property
    def key(self) -> tuple[object, ...]:
        """What its shape is called on the canvas."""
        return "frame", self.clusters[0].name, self.location

    @property
    def all_columns(self) -> list[Column]:
        """The columns of all its clusters."""
        return [column for columns in self.columns.values() for column in columns]


@dataclass(frozen=True)
class Layout:
    """``floor`` is where the rows end. ``corridor`` lies between two sites; a single site leaves
    an ``aside`` for what failures do; ``outside`` is the strip for places outside the sites.
    """

    frames: tuple[Frame, ...]
    floor: float
    pitch: float
    corridor: Rect | None
    aside: Rect | None
    outside: Rect | None
    joins_arrays: bool = False
    """Whether the arrays of the two sites replicate across the corridor."""

    def columns(self, cluster: str) -> list[Column]:
        """The columns of a cluster, in both locations."""
        return [column for frame in self.frames for column in frame.columns.get(cluster, ())]

    def span(self, cluster: str, top: float, height: float, inset: float = 2) -> Rect:
        """A rectangle across all hosts of a cluster."""
        first, *_, last = self.columns(cluster) * 2
        left = first.x - first.width / 2 + inset
        return Rect(left, top, last.x + last.width / 2 - inset - left, height)

    def row(self, cluster: str, row: int) -> Rect:
        """The place of a band."""
        inset = 12 if self.columns(cluster)[0].width > 220 else 7
        height = min(max(BAND, self.pitch * 0.86), _MAX_BAND_HEIGHT)
        return self.span(cluster, ROWS + (row + 0.5) * self.pitch - height / 2 - 2, height, inset)


def layout(topology: Topology, page: Page, *, cut_off: bool = False) -> Layout:
    """Share the width among the frames by their columns; ``cut_off`` keeps room for a line."""
    sides = [(topology.site_of(side[0].name), side) for side in (page.left, page.right) if side]
    places = [
        (site, location, clusters, side)
        for side, (site, clusters) in enumerate(sides)
        for location in range(1 + site.stretched)
    ]
    between = _BETWEEN_BUILDINGS if page.right else _WIDE_GAP
    gaps = [between if a[3] == b[3] else _CORRIDOR for a, b in pairwise(places)]
    runs = any(service.workloads for band in page.bands for service in band.services)
    aside = _ASIDE if len(places) == 1 and (cut_off or (runs and len(page.left) == 1)) else 0
    room = WIDTH - 2 * MARGIN - sum(gaps) - aside
    floors = [
        max(
            _floor_width(topology, clusters, location),
            _RECEIVER_WIDTH * (side and not site.stretched),
        )
        for site, location, clusters, side in places
    ]
    for *limits, width in _COLUMN_LIMITS:
        stacks = [
            {cluster.name: _stacked(cluster.hosts[location], limits[side]) for cluster in clusters}
            for _, location, clusters, side in places
        ]
        counts = [sum(map(len, stack.values())) for stack in stacks]
        needs = [
            max(count * width + _margins(len(stack)), floor)
            for count, stack, floor in zip(counts, stacks, floors, strict=True)
        ]
        if sum(needs) <= max(room, sum(floors)):
            break
    widths = _shared(room, needs, counts)
    floor = ROWS + page.rows * _PITCH + 1
    bottom, left, frames = floor + _STORAGE, float(MARGIN), []
    if all(_has_drives_only(topology, place[2], place[1]) for place in places):
        floor = bottom - _DRIVES
    joined = any(
        topology.joins_arrays(it) for band in page.bands if band.received for it in band.services
    ) and all(any(it.clusters for it in site.parts(PartKind.ARRAY)) for site, _ in sides)
    for (site, location, clusters, side), stack, wide, gap in zip(
        places, stacks, widths, [*gaps, 0], strict=True
    ):
        rect = Rect(left, TOP, wide, bottom - TOP)
        faces = 1 - 2 * location if site.stretched else (1 - 2 * side) * joined
        columns = _columns(rect, stack, location)
        frames.append(Frame(site, location, rect, columns, clusters, faces))
        left += wide + gap
    notes = Rect(left + 24, TOP, aside - 24, bottom - TOP) if aside else None
    outside = None
    if page.rows < MAX_ROWS:
        outside = Rect(MARGIN, bottom + 14, WIDTH - 2 * MARGIN, _OUTSIDE - 4)
    elif notes and outside_witnesses(topology, page.clusters):
        outside = Rect(notes.left, bottom - _OUTSIDE + 4, notes.width, _OUTSIDE - 4)
        notes = Rect(notes.left, TOP, notes.width, notes.height - _OUTSIDE)
    used = max((band.row + 1 for band in page.bands), default=1)
    return Layout(
        tuple(frames),
        floor,
        (floor - ROWS - 1) / used,
        Rect(frames[sides[0][0].stretched].rect.right, TOP, _CORRIDOR, bottom - TOP)
        if page.right
        else None,
        notes,
        outside,
        joined,
    )


def _stacked(hosts: tuple[str, ...], limit: int) -> list[tuple[str, ...]]:
    """The hosts of each column; an unknown number of hosts is one column without any."""
    if len(hosts) <= limit:
        return [(host,) for host in hosts] or [()]
    return [*((host,) for host in hosts[: limit - 1]), hosts[limit - 1 :]]


def _has_drives_only(topology: Topology, clusters: Sequence[Cluster], location: int) -> bool:
    """Whether nothing stands below the hosts but their drives."""
    return clusters[0].storage not in ARRAYS and not floor_items(topology, clusters, location)


def _margins(clusters: int) -> float:
    return 2 * PAD + _BETWEEN_CLUSTERS * (clusters - 1)


def _floor_width(topology: Topology, clusters: Sequence[Cluster], location: int) -> float:
    """What the storage and the other things on the floor need side by side."""
    storage = clusters[0].storage
    width = 2 * PAD + WITNESS_WIDTH * len(floor_items(topology, clusters, location))
    if storage not in ARRAYS:
        return max(width, _MIN_SITE_WIDTH)
    return width + ARRAY_WIDTH + FABRIC_WIDTH * (storage == "fc-san")


def _shared(room: float, needs: Sequence[float], counts: Sequence[int]) -> list[float]:
    """What is left over goes first to the frames whose columns are narrowest."""
    if sum(needs) >= room:
        return [need * room / sum(needs) for need in needs]
    widths, step = list(needs), (room - sum(needs)) / 16
    for _ in range(16):
        narrowest = min(range(len(widths)), key=lambda index: widths[index] / (counts[index] + 0.5))
        widths[narrowest] += step
    return widths


def _columns(
    frame: Rect, stacks: dict[str, list[tuple[str, ...]]], location: int
) -> dict[str, list[Column]]:
    # a cluster of one column is given the room of two, for its name
    shares = {name: max(len(stack), min(2, len(stacks))) for name, stack in stacks.items()}
    unit = (frame.width - _margins(len(stacks))) / sum(shares.values())
    left, columns = frame.left + PAD, {}
    for name, stack in stacks.items():
        width = unit * shares[name] / len(stack)
        columns[name] = [
            Column(left + width * (place + 0.5), width, hosts, location)
            for place, hosts in enumerate(stack)
        ]
        left += unit * shares[name] + _BETWEEN_CLUSTERS
    return columns
