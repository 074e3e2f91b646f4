"""The things that the diagram shows, in one language."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import TypeVar

from diagrams.topology.content.words import ListWording
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.outcomes.classes import CopyRoute
from knowledge.briefing.outcomes.fates import SharedFate
from knowledge.briefing.systems import LocalMethod
from knowledge.estate.blueprint.model import BlueprintVm
from knowledge.estate.blueprint.parts import Area, Ownership, Part

AZURE, OFF_SITE = "/azure", "/off-site"
"""The keys of the two cards that have no hosts. Any other card has the name of its cluster."""
NEEDS_SITE, LOST = "needs-site", "lost"
"""The kinds of mark that are not a status."""
_Value = TypeVar("_Value")


def value_if_all_equal_else(values: Iterable[_Value], otherwise: _Value) -> _Value:
    """Return the value that all ``values`` have, or ``otherwise`` if they differ."""
    first, *others = values
    return first if all(other == first for other in others) else otherwise


class VmState(StrEnum):
    """What a VM is doing."""

    ACTIVE = "active"
    STANDBY = "standby"
    OFF = "off"
    LOST = "lost"


@dataclass(frozen=True, slots=True)
class Chip:
    """A small box that stands for one VM of a group, or for a number of VMs."""

    text: str
    state: VmState


@dataclass(frozen=True, slots=True)
class Band:
    """A row on a card: a class of systems on its cluster or, with a ``route``, its copies
    elsewhere.

    ``members`` has a chip for each VM of a single group, and ``total`` counts the VMs. ``local`` is
    a copy within the cluster, whose replicas ``kept`` counts.
    """

    key: int
    card: str
    home: str
    workloads: tuple[str, ...]
    machines: tuple[BlueprintVm, ...]
    names: ListWording
    line: ListWording
    method: LocalMethod
    total: Chip
    members: tuple[Chip, ...] = ()
    standing: DisplayStatus = DisplayStatus.MET
    needed_sites: tuple[str, ...] = ()
    route: CopyRoute | None = None
    is_copied: bool = False
    shared_disk: str = ""
    disk_is_lost: bool = False
    stays_in_one_building: bool = False
    local: CopyRoute | None = None
    local_text: str = ""
    local_interrupted: bool = False
    kept: Chip | None = None
    fate: SharedFate | None = None
    """What the simulated failure does to all its systems."""
    class_number: int | None = None
    """The place of its class among those that are drawn; None if it stands for no single class."""
    only_affected: ListWording | None = None
    """Names the VMs that have its ``standing``, if the others are better off."""
    rank: int = 0
    """The briefing's rank of its class; the most critical has the lowest."""
    is_repeat: bool = False
    """Whether it is drawn a second time, without its VMs, only as the start of a further arrow."""

    @property
    def is_single_vm_tied_to_host(self) -> bool:
        """Whether it is a single VM that cannot leave its host."""
        return self.method is LocalMethod.NONE and len(self.machines) == 1 and not self.route

    @property
    def disk_and_local_copy_captions(self) -> list[str]:
        """The texts below the band's VMs, which name its shared disk and its local copy."""
        return [text for text in (self.shared_disk, self.local_text) if text]

    @property
    def warning_mark_kinds(self) -> list[str]:
        """The band's marks: a status that needs attention, and a dependency on another site."""
        marks: list[str] = [self.standing] if self.standing.needs_attention else []
        return [*marks, NEEDS_SITE] if self.needed_sites else marks


@dataclass(frozen=True, slots=True)
class Arrow:
    """A copy from one band to another. ``source`` and ``target`` are the keys of the bands."""

    source: int
    target: int
    method: str
    interval: str
    synchronous: bool
    mutual: bool
    interrupted: bool = False


@dataclass(frozen=True, slots=True)
class OwnershipTag:
    """A label that says whether equipment is owned or new."""

    text: str
    state: Ownership


@dataclass(frozen=True, slots=True)
class CardNote:
    """A line of text on a card about equipment or a warning. ``kind`` chooses its icon."""

    kind: str
    text: str
    names: ListWording
    tag: OwnershipTag | None = None
    parts: tuple[Part, ...] = field(default=(), compare=False)
    is_of_site: bool = False
    """Whether several clusters of a site may have this note and mean the same thing."""
    is_lost: bool = field(default=False, compare=False)

    @property
    def equipment_area(self) -> Area:
        """Where the note's equipment is: at the site, in Azure or at a third place."""
        return self.parts[0].place.area if self.parts else Area.SITE

    @property
    def text_before_names(self) -> str:
        """The note's text, with a colon if names follow."""
        return f"{self.text}:" if self.names.names else self.text


@dataclass(frozen=True, slots=True)
class DrawnStorage:
    """The array of one building, or the drives in the hosts, which have no ``paths``."""

    title: str
    size: str
    paths: int
    tag: OwnershipTag | None
    parts: tuple[Part, ...] = field(default=(), compare=False)
    is_local: bool = False
    """Whether each host has disks for itself alone."""
    copies: int = 0
    """How many hosts hold the data of a virtual SAN; 0 if all hosts have a share in it."""
    usable_size: str = ""
    """``size`` with the remark that it is the usable capacity; empty if it is something else."""

    @property
    def size_texts(self) -> tuple[str, ...]:
        """The wordings of the size, the longest first."""
        return (self.usable_size, self.size) if self.usable_size else (self.size,)

    @property
    def is_pool(self) -> bool:
        """Whether the hosts share their own drives."""
        return not (self.paths or self.is_local)


@dataclass(frozen=True, slots=True)
class Mirror:
    """The mirroring that keeps the storage of two buildings in step."""

    method: str
    mode: str
    synchronous: bool
    interrupted: bool = False


@dataclass(frozen=True, slots=True)
class Damage:
    """What a failure does to a card. Hosts are counted from 0 through both buildings."""

    failure: str = ""
    lost: frozenset[int] = frozenset()
    stopped: frozenset[int] = frozenset()
    """The hosts that run no VM any more, whether or not they are lost."""
    drained: int | None = None
    votes: str = ""
    pool_is_offline: bool = False


@dataclass(frozen=True, slots=True)
class Summary:
    """What the overview says of a site, or of a cluster within its frame."""

    name: ListWording
    totals: str
    """Its hosts and its running VMs."""
    replicas: str
    page: str = ""
    """Where a cluster is shown in detail."""


@dataclass(frozen=True, slots=True)
class Card:
    """A box of the diagram: a cluster, the equal clusters of several ``sites``, or a hostless
    place.

    On the overview, the frame of a site is a card too.
    """

    key: str
    sites: tuple[str, ...]
    title: ListWording
    role: str = ""
    release: str = ""
    hosts: tuple[tuple[str, ...], ...] = ()
    """The names of the hosts in each building."""
    buildings: tuple[str, ...] = ()
    platform: str = ""
    size: str = ""
    clustered: bool = False
    broker: bool = False
    paths: int = 0
    speed: str = ""
    storage: tuple[DrawnStorage, ...] = ()
    mirror: Mirror | None = None
    notes: tuple[CardNote, ...] = ()
    loss_heading: str = ""
    loss: tuple[str, ...] = ()
    stops_others: bool = False
    damage: Damage = Damage()
    storage_on: str = ""
    """The key of an earlier card of its page that shows the same array."""
    summary: Summary | None = None

    @property
    def host_count(self) -> int:
        """The number of hosts of the cluster; 0 while that number is open."""
        return sum(map(len, self.hosts))

    @property
    def are_all_hosts_stopped(self) -> bool:
        """Whether none of the card's hosts runs a VM any more."""
        return len(self.damage.stopped) >= (self.host_count or 1)

    @property
    def only_stopped_building_index(self) -> int | None:
        """The building, counted from 0, whose hosts have stopped while the other one goes on."""
        hosts, middle = range(self.host_count), len(self.hosts[0]) if self.hosts else 0
        stopped = [
            self.damage.stopped.issuperset(side) for side in (hosts[:middle], hosts[middle:])
        ]
        return stopped.index(True) if self.buildings and stopped.count(True) == 1 else None

    @property
    def has_shared_storage(self) -> bool:
        """Whether the hosts use one array or pool, instead of each using its own disks."""
        return not any(storage.is_local for storage in self.storage)

    @property
    def notes_on_off_site_equipment(self) -> list[CardNote]:
        """The notes on equipment that stands in Azure or at a third place."""
        return [note for note in self.notes if note.equipment_area is not Area.SITE]

    @property
    def storage_pool_of_host_drives(self) -> DrawnStorage | None:
        """The storage that the hosts form from their own drives, or None."""
        return next((storage for storage in self.storage if storage.is_pool), None)

    @property
    def link_end_name(self) -> str:
        """The card's name in the keys of ``Topology.links``: its first site, or else its key."""
        return self.sites[0] if self.sites else self.key


@dataclass(frozen=True, slots=True)
class DrawnLink:
    """The link between two sites, from a site to Azure, or between the clusters of a site."""

    speed: str
    standing: DisplayStatus = DisplayStatus.MET
    remark: str = ""
    """A remark that the link serves several clusters of a site."""


@dataclass(frozen=True, slots=True)
class PageHeadline:
    """The statement above a page. It has a ``mark`` if it reports a problem."""

    label: ListWording
    mark: str = ""
    detail: str = ""
    """The figures behind a problem, which are left out where they have no room."""
    rule: tuple[str, ...] = ()
    """The rule that is broken, for a second line: in full, and then in fewer words."""
    source: str = ""
    """The page that states the rule."""


@dataclass(frozen=True)
class Topology:
    """All cards, bands, arrows and links. An arrow has the key of the band that receives it."""

    cards: Mapping[str, Card]
    bands: Mapping[int, Band]
    arrows: Mapping[int, Arrow]
    links: Mapping[frozenset[str], DrawnLink]

    def link_between_cards(self, first: str, second: str) -> DrawnLink | None:
        """Return the link between the cards with these keys, or None."""
        return self.links.get(
            frozenset((self.cards[first].link_end_name, self.cards[second].link_end_name))
        )

    def links_from_hub_by_partner_card(
        self, hub: str, partners: Iterable[str]
    ) -> dict[str, DrawnLink]:
        """Return the links from the card ``hub``, by the key of the partner card.

        If another site has several partner cards, only the first one gets the link.
        """
        links: dict[str, DrawnLink] = {}
        reached: set[str] = set()
        for key in partners:
            end = self.cards[key].link_end_name
            if (link := self.link_between_cards(hub, key)) and end not in reached:
                links[key] = link
            if end != self.cards[hub].link_end_name:
                reached.add(end)
        return links

    def bands_on_card(self, card: str) -> list[Band]:
        """Return the bands of a card, with the copies that it receives."""
        return [band for band in self.bands.values() if band.card == card]
