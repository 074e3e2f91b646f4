"""The result of reading an inventory: machines, hosts, excluded rows and problems."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from facts.problems import Problem
from facts.scalars import MAX_NAME_LENGTH
from facts.sections.machines import DOUBTS, FIGURES, MEASUREMENT_KINDS, OBSTACLES, Machine

LEFT_OUT = (
    "template",
    "placeholder",
    "platform",
    "controller",
    "clone",
    "host",
    "physical",
    "retired",
    "out-of-scope",
    "replica",
    "duplicate",
    "unnamed",
    "total",
    "example",
    "bare",
    "hidden",
    "off",
    "unsupported",
    "chosen",
)
"""The reasons for excluding a row from the import."""
LOSING_ROWS = {
    f"inventory-{cause}"
    for cause in (
        "empty",
        "broken",
        "format",
        "far-out",
        "protected",
        "too-large",
        "too-many-files",
        "too-many-lines",
        "too-many-cells",
        "too-many-columns",
        "json",
        "no-table",
        "no-reader",
        "encoding",
        "quotation",
        "joined-lines",
        "unreachable",
        "stray-row",
    )
}
"""Problems because of which machines may be missing."""
BY_MAXIMUM, WITHOUT_MAXIMUM = "by-maximum", "without-maximum"
FIRMWARE, RULES = "firmware", "rules"
Origin = tuple[str, int, int]


@dataclass(frozen=True)
class Column:
    """A column's index, its heading, and the bytes in its unit if it has one.

    For cells of the form "used / capacity", ``half`` selects the side: 0 or 1.
    """

    place: int
    heading: str = ""
    unit: int | None = None
    half: int | None = None


@dataclass(frozen=True, slots=True)
class ColumnQuestion:
    """A question to the user: does the column at ``place`` hold the field ``figure``?

    Until the user answers, the column is read only if ``taken`` is set. ``otherwise`` is the field
    that the column holds if the answer is no. ``rows`` are the rows whose figure the answer would
    change, counted from the first row below the headings.

    ``count`` is a neighbouring column that counts disks, so this column may be the size of each
    disk. With ``instead``, the column can only replace the one that is read, not add to it.
    ``planned`` marks a size after the migration. ``boot_only`` marks a column that holds the first
    disk while no other column holds the rest.
    """

    figure: str
    place: int
    taken: bool = False
    count: int | None = None
    instead: bool = field(default=False, compare=False)
    rows: frozenset[int] = field(default=frozenset(), compare=False, repr=False)
    otherwise: str = ""
    planned: bool = False
    boot_only: bool = False

    @property
    def figures_affected_by_answer(self) -> tuple[str, ...]:
        """The sizes that the answer may change."""
        figure = "processors" if self.figure == "cores_per_socket" else self.figure
        return (figure,) if figure in FIGURES else FIGURES


@dataclass(frozen=True, slots=True)
class SizeQuestion:
    """A column whose sizes are unlikely in the ``unit`` that they were read in.

    The user confirms them, or chooses the ``likely_unit`` if there is one. Counts have no unit.
    """

    figure: str
    place: int
    unit: str
    likely_unit: str


class Measured(NamedTuple):
    """A measured figure; ``kind`` is one of MEASUREMENT_KINDS, or empty."""

    value: float
    kind: str = ""


def preferred_measurement(*figures: Measured | None) -> Measured | None:
    """Return the measurement of the most informative kind, and the highest of that kind.

    The kinds rank as in MEASUREMENT_KINDS; an unstated kind comes just before the last.
    """
    order = (*MEASUREMENT_KINDS[:-1], "", MEASUREMENT_KINDS[-1])
    known = filter(None, figures)
    return min(known, key=lambda figure: (order.index(figure.kind), -figure.value), default=None)


@dataclass(frozen=True, slots=True)
class SharedDisk:
    """A disk that several machines use; its sizes are 0 where the inventory does not state them."""

    path: str
    size_gb: float = 0
    used_gb: float = 0


@dataclass(frozen=True, slots=True)
class ListedMachine:
    """A virtual machine as an inventory lists it. None and empty texts mean "not stated".

    ``guest_system`` is a word of the question bank. ``because`` quotes the evidence for
    ``product``. ``description`` joins the file's texts about its software. ``left_out`` is one of
    LEFT_OUT, or empty if the machine is imported.
    """

    name: str
    id: str = ""
    on: bool | None = None
    processors: int | None = None
    memory_gb: float | None = None
    disk_gb: float | None = None
    used_gb: float | None = None
    guest_system: str = ""
    system: str = ""
    host: str = ""
    cluster: str = ""
    site: str = ""
    product: str = ""
    because: str = ""
    apart: tuple[str, ...] = ()
    together: tuple[str, ...] = ()
    firmware: str = ""
    shared_disks: tuple[SharedDisk, ...] = ()
    description: str = ""
    guessed: bool = False
    """Whether ``product`` rests on the name alone."""
    product_release: str = ""
    sql_edition: str = ""
    center: str = ""
    vsphere: bool = False
    other_hypervisor: bool = False
    load: Measured | None = None
    """The percentage of the machine's processors that is busy."""
    load_of_hosts: bool = False
    """Whether ``load`` is the machine's share of the load that its hosts report."""
    iops: Measured | None = None
    guest_sees_more: bool = False
    """Whether the guest reports more disk space than its virtual disks hold."""
    datastores: tuple[str, ...] = ()
    obstacles: frozenset[str] = frozenset()
    dynamic_memory: str = ""
    """BY_MAXIMUM if ``memory_gb`` is the maximum of dynamic memory, or WITHOUT_MAXIMUM."""
    disk_with_overhead: bool = False
    """Whether ``disk_gb`` is vSphere's provisioned space, with swap files and snapshots."""
    has_notes: bool = False
    changed_gb: float | None = None
    site_assumed: bool = False
    left_out: str = ""
    taken_back: bool = False
    perhaps_out: str = ""
    """``scope``, ``cloud``, ``copy`` or ``platform`` if the machine may not have to be sized."""
    remark: str = ""
    """What the list says about the machine staying where it is or being retired."""
    group: str = ""
    """The customer's name for the system or application that it is part of."""
    group_derived: bool = False
    """Whether ``group`` is taken from ``purpose``."""
    purpose: str = ""
    importance: str = ""
    environment: str = ""
    for_test: bool = False
    """Whether its environment or purpose says that it serves only test or development."""
    tier: str = ""
    on_hyper_v: bool = False
    """Whether ``host`` is a Hyper-V host of the inventory, which stays in operation."""
    unclustered: bool = False
    replication_mode: str = ""
    """Its part in Hyper-V Replica in lower case, such as ``none``, ``primary`` or ``replica``."""
    replica_site: str | None = None
    """Where its replica is, if the inventory lists that."""
    replica_host: str = ""
    replica_seconds: int | None = None
    guest_cluster: str = ""
    """What the nodes of a guest cluster have in common: the first disk that they share."""
    doubts: frozenset[str] = field(default=frozenset(), compare=False)
    table: str = field(default="", compare=False)
    line: int = field(default=0, compare=False)
    member: int = field(default=0, compare=False)
    """The machine's position within its row, if the row stands for several machines."""
    owner: str = ""
    """The tenant, customer, vApp or resource group within which its name is unique."""

    @property
    def origin(self) -> Origin:
        """The table and the line that list the machine, and its position within that line."""
        return self.table, self.line, self.member

    @property
    def replicating(self) -> bool:
        """Whether Hyper-V Replica sends the machine to another host."""
        return self.replication_mode == "primary"

    @property
    def shared_disk_paths(self) -> tuple[str, ...]:
        """The paths of the disks that the machine shares with others."""
        return tuple(disk.path for disk in self.shared_disks)

    @property
    def is_scope_undecided(self) -> bool:
        """Whether the machine may be out of scope or in a cloud, and nobody has settled that."""
        return self.perhaps_out in ("scope", "cloud") and not (self.taken_back or self.left_out)

    def passes_power_filter(self, with_off: bool) -> bool:
        """Return false only for a machine that is off, when such machines are not imported.

        A machine that the user has taken back in always passes.
        """
        return with_off or self.on is not False or self.taken_back

    @property
    def as_design_machine(self) -> Machine:
        """The machine as the design file stores it."""
        load, iops = (self.load, self.iops) if self.on is not False else (None, None)
        doubts = self.doubts | {"scope"} if self.is_scope_undecided else self.doubts
        return Machine(
            self.name,
            self.processors,
            self.memory_gb,
            self.disk_gb,
            self.used_gb,
            power="off" if self.on is False else "",
            cluster=self.cluster,
            guest_system=self.guest_system,
            system=self.system,
            obstacles=tuple(word for word in OBSTACLES if word in self.obstacles),
            host=self.host[:MAX_NAME_LENGTH].strip() if self.on_hyper_v else "",
            clustered="no" if self.on_hyper_v and self.unclustered else "",
            doubts=tuple(word for word in DOUBTS if word in doubts),
            purpose=self.purpose,
            group=self.group,
            hypervisor="other" if self.other_hypervisor else "",
            load_percent=load.value if load else None,
            load_kind=load.kind if load else "",
            iops=iops.value if iops else None,
            iops_kind=iops.kind if iops else "",
            firmware=self.firmware,
            apart=self.apart,
            together=self.together,
        )


@dataclass(frozen=True, slots=True)
class ListedHost:
    """A host as an inventory lists it; ``release`` is a Windows Server release or empty.

    ``vsphere`` hosts run VMware ESXi. ``memory_gb`` is installed memory. ``storage`` is what the
    cluster keeps its machines on, in the words of ``shared_storage``. ``virtual_processors`` are
    those of all machines that run on the host, whether the inventory lists them or not.
    """

    name: str
    cluster: str = ""
    site: str = ""
    cores: int | None = None
    memory_gb: float | None = None
    release: str = ""
    vsphere: bool = False
    hyper_v: bool = False
    storage: tuple[str, ...] = ()
    load: Measured | None = None
    virtual_processors: int | None = None
    site_inferred: bool = False
    """Whether ``site`` is inferred from the replication, and so depends on the other files."""
    site_guessed: bool = False
    """Whether an update has put the host at a site of the design that does not name it."""
    table: str = field(default="", compare=False)
    line: int = field(default=0, compare=False)

    @property
    def busy_cores(self) -> float:
        """The cores that were measured as busy; 0 without a measurement."""
        return (self.cores or 0) * self.load.value / 100 if self.load else 0

    @property
    def is_existing_hyper_v_host(self) -> bool:
        """Whether the host already runs Hyper-V, so that the design keeps it."""
        return bool(self.release) or self.hyper_v


@dataclass(frozen=True, slots=True)
class TablePreview:
    """The headings and first rows of a table, from which a user assigns its columns.

    ``read`` takes the answer as ``{table.key: {field: column}}``, columns counted from 0.
    ``disks`` are the columns of single disks, ``ignored`` the filled ones that are not read.
    """

    key: str
    columns: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    proposed: Mapping[str, int]
    file: str = ""
    sheet: str = ""
    disks: tuple[int, ...] = ()
    ignored: tuple[int, ...] = ()
    questions: tuple[ColumnQuestion, ...] = ()
    more_iops: tuple[int, ...] = ()
    """The columns that are added to that of the IOPS."""
    unlikely: tuple[SizeQuestion, ...] = ()
    derived: Mapping[str, tuple[int, ...]] = field(default_factory=dict)
    """For each field without a column of its own, the columns from which it is read."""
    notes: int | None = None
    """The column of notes, which the design keeps only if the user makes it the purpose."""
    corner: str = ""
    """The first cell, such as A7, if the sheet has several tables."""
    turned: bool = False
    """Whether the sheet has a column for each machine, so that its lines are columns."""


@dataclass(frozen=True)
class Inventory:
    """All machines and hosts of some files, in their order.

    ``excluded`` are the rows that are not imported. ``lists`` are the tables read as machines,
    ``unread`` the other sheets of those files, and ``unknown`` the tables of files without a
    recognised list. ``checked`` names the obstacles that the files can reveal, and ``load``,
    ``iops``, ``firmware`` and ``rules`` if they hold these. The ``path`` of a problem names its
    file, the rest of which is still read.
    """

    machines: tuple[ListedMachine, ...] = ()
    hosts: tuple[ListedHost, ...] = ()
    excluded: tuple[ListedMachine, ...] = ()
    problems: tuple[Problem, ...] = ()
    unknown: tuple[TablePreview, ...] = ()
    lists: tuple[TablePreview, ...] = ()
    unread: tuple[TablePreview, ...] = ()
    checked: frozenset[str] = frozenset()
    tiers: tuple[tuple[str, int], ...] = ()
    """The tiers that the machines name, each with its level: 0 is the highest, 2 the lowest."""

    @property
    def has_doubtful_encoding(self) -> bool:
        """Whether a file could not be decoded, or was read in a code page that nobody chose."""
        return any(problem.code.startswith("inventory-encoding") for problem in self.problems)

    @property
    def may_lack_machines(self) -> bool:
        """Whether machines may be missing because something could not be read."""
        return bool(self.unknown) or any(problem.code in LOSING_ROWS for problem in self.problems)

    @property
    def excluded_names_by_reason(self) -> Mapping[str, tuple[str, ...]]:
        """The names of the excluded rows, by reason."""
        return {
            reason: names
            for reason in LEFT_OUT
            if (names := tuple(vm.name for vm in self.excluded if vm.left_out == reason))
        }
