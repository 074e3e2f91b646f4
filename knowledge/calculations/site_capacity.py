"""Whether the hosts of a site carry its machines while some are missing, and those of a lost site.

What is not stated is left out of the sums and named beside the result, so that "does not fit" is
certain and "fits" holds for what is stated.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction

from facts.question_bank import UNKNOWN
from knowledge.advice import Advice
from knowledge.advisor import facts_of
from knowledge.calculations import packing
from knowledge.calculations.estate import Load, loads_at, number, outcome
from knowledge.calculations.replica_changes import sent_of
from knowledge.calculations.storage_space import GB, GIB, VolumeSpace
from knowledge.guidance import guidance
from knowledge.inference.subject_builder import answers_of

NOT_STATED = "not-stated"
_ONE_HOST = "restart-needs-room-on-one-host"
_PER_CORE = "four-processors-a-core"
_EXCHANGE = "exchange-takes-two-processors-a-core"
_FREE_SPACE = "csv-capacity-sum"
_LOGS = "replication-log-grows-beside-the-disk"
RECORDS = (_ONE_HOST, _PER_CORE, _EXCHANGE, _FREE_SPACE, _LOGS)
"""Records that the results rest on."""

_MB = 1024
"""In a GB of memory; machines are packed by whole MB."""
_PERCENT = 100

Interval = tuple[int, int]


@dataclass(frozen=True, slots=True)
class Memory:
    """Memory in GB: what machines need, at least and at most, and what the hosts left offer.

    ``worst`` and ``best`` are of ``packing.FITS``, or both ``not-stated``. ``at_risk`` are the
    machines that may find no room, or their workloads where they have no names. ``hosts`` are to be
    added, or each host needs ``per_host``, so that everything fits: the first number is enough if
    the machines are distributed well, the second however they are spread.
    """

    worst: str
    best: str
    needed: Interval
    offered: int | None
    per_host: Interval
    hosts: Interval | None = None
    at_risk: tuple[str, ...] = ()
    together: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Processors:
    """Virtual processors: what machines have, and what the cores of the hosts left bear."""

    needed: Interval
    offered: int | None
    per_core: int

    @property
    def suffice(self) -> str:
        """Whether they do: yes, no, unknown or not-stated."""
        if self.offered is None or not self.needed[1]:
            return NOT_STATED
        if self.needed[0] > self.offered:
            return "no"
        return "yes" if self.needed[1] <= self.offered else UNKNOWN


@dataclass(frozen=True, slots=True)
class Case:
    """Some hosts of a site are missing; perhaps machines of another site run there too."""

    missing: int
    with_copies: bool
    memory: Memory
    processors: Processors


@dataclass(frozen=True, slots=True)
class Space:
    """Bytes that machines and replicas take of the volumes of a site, and what these hold."""

    needed: VolumeSpace
    offered: int | None

    @property
    def suffices(self) -> str:
        """Whether it does: yes, no, unknown (full only at the worst) or not-stated."""
        if self.offered is None or not self.needed.disks:
            return NOT_STATED
        if self.needed.least > self.offered:
            return "no"
        return "yes" if self.needed.most <= self.offered else UNKNOWN


@dataclass(frozen=True, slots=True)
class SiteCapacity:
    """What a site carries. ``left_out`` names workloads whose memory nobody has stated.

    ``in_a_place`` is how many hosts are lost with the larger one of two places; 0 without places.
    """

    site: str
    hosts: int | None
    in_a_place: int
    cases: tuple[Case, ...]
    space: Space
    left_out: tuple[str, ...]
    growth_percent: int
    records: tuple[str, ...]

    def case(self, missing: int, *, with_copies: bool = False) -> Case | None:
        """The case of so many missing hosts, if it was worked out."""
        wanted = (missing, with_copies)
        return next((one for one in self.cases if (one.missing, one.with_copies) == wanted), None)


def site_capacity(advice: Advice, site: str) -> SiteCapacity:
    """What the hosts and volumes of a site carry, in every case that can be planned for."""
    answers = answers_of(advice).sites[site]
    hosts = number(answers["host_count"].value)
    growth = number(answers["growth_percent"].value) or 0
    loads = list(loads_at(advice, site))
    hosting = _Hosting(
        hosts or 0,
        number(answers["host_memory"].value),
        number(answers["host_cores"].value),
        Fraction(_PERCENT + growth, _PERCENT),
    )
    at_home = [one for one in loads if not one.copied]
    place = _in_a_place(advice, site, hosts)
    missing = _missing(advice, site, hosts, place) if at_home else []
    cases = [hosting.case(at_home, one) for one in missing]
    if len(at_home) < len(loads):
        cases += [hosting.case(loads, one) for one in (0, 1) if one < (hosts or 0)]
    return SiteCapacity(
        site,
        hosts,
        place,
        tuple(cases),
        Space(_needed(advice, site, loads, hosting.growth), _offered(advice, site)),
        tuple(sorted({one.workload for one in loads if one.size.memory is None})),
        growth,
        tuple(one for one in RECORDS if one != _EXCHANGE or _runs_exchange(loads)),
    )


@dataclass(frozen=True, slots=True)
class HostSize:
    """Memory for machines in GB, and physical cores; 0 where nothing is stated that takes them."""

    memory: int
    cores: int


def host_size_needed(
    advice: Advice, site: str, hosts: int, *, with_copies: bool = False
) -> HostSize:
    """What each of some hosts takes to carry all machines of a site however they are spread."""
    growth = number(answers_of(advice).sites[site]["growth_percent"].value) or 0
    hosting = _Hosting(hosts, None, None, Fraction(_PERCENT + growth, _PERCENT))
    every = loads_at(advice, site)
    loads = [one for one in every if with_copies or not one.copied]
    case = hosting.case(loads, 0)
    processors = case.processors
    cores = 0
    if processors.needed[1]:
        each = -(-processors.needed[1] // hosts) + _value(_PER_CORE, "for_the_host")
        cores = -(-each // processors.per_core)
    return HostSize(case.memory.per_host[1], cores)


def _in_a_place(advice: Advice, site: str, hosts: int | None) -> int:
    two = answers_of(advice).sites[site]["witness.two_places"].value == "yes"
    clustered = outcome(advice, "platform", site, "host-cluster") != "no"
    return hosts - hosts // 2 if hosts and two and clustered else 0


def _missing(advice: Advice, site: str, hosts: int | None, in_a_place: int) -> list[int]:
    """Numbers of hosts that may be missing; machines of a host that stands alone stay there."""
    if hosts is None:
        return []
    clustered = outcome(advice, "platform", site, "host-cluster") != "no"
    usual = range(min(hosts, 3) if clustered else 1)
    places = {in_a_place, hosts - in_a_place} if in_a_place else set()
    return sorted({*usual, *places} - {hosts})


@dataclass(frozen=True, slots=True)
class _Hosting:
    hosts: int
    memory: int | None
    cores: int | None
    growth: Fraction

    def case(self, loads: Sequence[Load], missing: int) -> Case:
        left = self.hosts - missing
        copied = any(one.copied for one in loads)
        return Case(missing, copied, self._memory(loads, left), self._processors(loads, left))

    def _memory(self, loads: Sequence[Load], left: int) -> Memory:
        fewest = [*self._machines(loads, most=False)]
        machines = [*self._machines(loads, most=True)]
        needed = (_gigabytes(fewest), _gigabytes(machines))
        sure = -(-packing.room_needed(machines, left) // _MB)
        if self.memory is None or not machines:
            return Memory(NOT_STATED, NOT_STATED, needed, None, (sure, sure))
        room = self.memory * _MB
        worst = packing.fit(machines, left, room)
        best = worst if fewest == machines else packing.fit(fewest, left, room)
        each, more = (sure, sure), None
        if worst.verdict != packing.ANY_ORDER:
            each = (-(-packing.packed_room(machines, left) // _MB), sure)
            more = _hosts_more(machines, room, left)
        return Memory(
            worst.verdict,
            best.verdict,
            needed,
            left * self.memory,
            each,
            more,
            tuple(dict.fromkeys(one.name for one in worst.at_risk)),
            worst.together,
        )

    def _machines(self, loads: Iterable[Load], *, most: bool) -> Iterator[packing.Machine]:
        sizes: dict[float, int] = {}  # thousands of machines have few sizes
        for one in loads:
            memory = one.size.memory
            if memory is not None:
                if memory not in sizes:
                    sizes[memory] = int(-(-round(memory * _MB) * self.growth // 1))
                group = one.workload if one.apart else ""
                machine = packing.Machine(sizes[memory], group, one.machine or one.workload)
                yield from [machine] * (one.most if most else one.least)

    def _processors(self, loads: Sequence[Load], left: int) -> Processors:
        per_core = _value(_EXCHANGE if _runs_exchange(loads) else _PER_CORE, "per_core")
        stated = [(one, one.size.processors) for one in loads if one.size.processors]
        least = sum(one.least * each for one, each in stated)
        most = sum(one.most * each for one, each in stated)
        offered = None
        if self.cores is not None:
            offered = left * (self.cores * per_core - _value(_PER_CORE, "for_the_host"))
        return Processors((_up(least * self.growth), _up(most * self.growth)), offered, per_core)


def _hosts_more(machines: Sequence[packing.Machine], room: int, left: int) -> Interval | None:
    """Hosts to be added to those left: with a good distribution, and to be sure."""
    packed, sure = packing.packed_hosts(machines, room, left), packing.hosts_needed(machines, room)
    return None if packed is None or sure is None else (packed - left, sure - left)


def _runs_exchange(loads: Iterable[Load]) -> bool:
    return any(one.product == "exchange" for one in loads)


def _gigabytes(machines: Iterable[packing.Machine]) -> int:
    return -(-sum(one.size for one in machines) // _MB)


def _up(amount: Fraction) -> int:
    return int(-(-amount // 1))


def _value(record: str, key: str) -> int:
    return int(guidance()[record].values[key])


def _needed(advice: Advice, site: str, loads: Sequence[Load], growth: Fraction) -> VolumeSpace:
    """What fills the volumes: the parts that the record on their size counts."""
    saving = answers_of(advice).sites[site]["stop_action"].value == "save"
    disks = [
        (one, _up(round(one.size.disk * GIB) * growth))
        for one in loads
        if one.size.disk is not None
    ]
    images = [one.most * one.size.memory for one in loads if one.size.memory is not None]
    sent = sum(
        one.most * size
        for one, size in disks
        if not one.copied
        and outcome(advice, "second_copy", one.workload, "hyper-v-replica") != "no"
    )
    return VolumeSpace(
        disks=sum(one.most * size for one, size in disks),
        images=round(sum(images) * GIB) if saving else 0,
        merging=max((size for _, size in disks), default=0),
        logs=sent * _value(_LOGS, "percent") // _PERCENT,
        points=sum(sent_of(advice, site, one).points[1] for one in loads if one.copied),
        free_percent=_value(_FREE_SPACE, "percent"),
    )


def _offered(advice: Advice, site: str) -> int | None:
    stated = number(answers_of(advice).sites[site]["volume_gb"].value)
    if stated is not None:
        return stated * GIB
    pool = number(facts_of(advice, "site", site)["s2d_usable_gb"].value)
    return None if pool is None else pool * GB
