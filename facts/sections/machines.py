"""Virtual machines of a workload, and the small table in which a design file keeps them.

For thousands of machines, a table takes a tenth of the space and time of YAML mappings.
"""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from operator import attrgetter

from facts.question_bank import by_id
from facts.scalars import ScalarProblem, as_yes_or_no, validated_name

COLUMNS = ("name", "processors", "memory_gb", "disk_gb")
DETAIL_COLUMNS = (
    "used_gb",
    "power",
    "cluster",
    "guest_system",
    "system",
    "obstacles",
    "host",
    "clustered",
    "doubts",
    "purpose",
    "group",
    "hypervisor",
    "load_percent",
    "load_kind",
    "iops",
    "iops_kind",
    "pair",
    "firmware",
    "apart",
    "together",
)
"""Columns that may follow, in any order; each is written only if some machine has a value."""
OBSTACLES = (
    "vsan",
    "snapshot",
    "raw-disk",
    "shared-disk",
    "ide-disk",
    "usb-device",
    "unsupported-guest",
)
"""What hinders the conversion of a machine to Hyper-V."""
FIGURES = ("processors", "memory", "disk")
"""The sizes of a machine that an import can mark as uncertain."""
DOUBTS = (*FIGURES, "product", "scope")
"""The product is uncertain if it was guessed from the name and affects the order list."""
MEASUREMENT_KINDS = ("percentile", "peak", "average", "moment")
"""How a measured figure sums up its period, the most useful kind first."""
BIOS, UEFI = "bios", "uefi"
RULE_COLUMNS = ("apart", "together")
"""Their cells hold names with semicolons between them."""
WORDS = {
    "power": ("off",),
    "obstacles": OBSTACLES,
    "clustered": ("no",),
    "doubts": DOUBTS,
    "hypervisor": ("other",),
    "load_kind": MEASUREMENT_KINDS,
    "iops_kind": MEASUREMENT_KINDS,
    "firmware": (BIOS, UEFI),
}
HEADING = ",".join(COLUMNS)
MAX_MACHINES = 20_000
"""The limit for all workloads of a design together."""
_EMPTY = frozenset((None, "", ()))
_TEXTS = ("cluster", "system", "host", "purpose", "group", "pair")
_WHOLE = re.compile(r"[0-9]{1,6}")
_PERCENT = re.compile(r"100(\.0{1,3})?|[0-9]{1,2}(\.[0-9]{1,3})?")
_AMOUNT = re.compile(r"[0-9]{1,9}(\.[0-9]{1,3})?")


@dataclass(frozen=True, slots=True)
class Machine:
    """One virtual machine. A figure is None where nobody has stated it.

    A GB is 2**30 bytes, as Hyper-V counts. ``disk_gb`` is the size of all its virtual disks, and
    ``used_gb`` is how much of that is in use. ``power`` is ``off`` or empty. ``cluster`` is where
    it runs today.

    ``system`` is its operating system as the inventory names it. ``guest_system`` is the question
    bank's word for that, which may be a range (``facts.releases.possible_releases``).

    ``host`` is the Hyper-V host that it was found on, and ``clustered`` is ``no`` if it is not a
    clustered role there. ``doubts`` name what may be wrong or incomplete.

    ``purpose`` is what the customer's list says it is for, and ``group`` is the customer's system
    that it is part of. ``hypervisor`` is ``other`` if it is known not to run on vSphere.

    ``load_percent`` is the measured use of its own processors, and ``iops`` the disk operations per
    second. The kind of each is one of MEASUREMENT_KINDS, or empty if it is not stated.

    Machines of a workload that have the same ``pair`` appear to share the load. ``apart`` and
    ``together`` name its anti-affinity and affinity rules, which hold within its ``cluster``.
    """

    name: str
    processors: int | None = None
    memory_gb: float | None = None
    disk_gb: float | None = None
    used_gb: float | None = None
    power: str = ""
    cluster: str = ""
    guest_system: str = ""
    system: str = ""
    obstacles: tuple[str, ...] = ()
    host: str = ""
    clustered: str = ""
    doubts: tuple[str, ...] = ()
    purpose: str = ""
    group: str = ""
    hypervisor: str = ""
    load_percent: float | None = None
    load_kind: str = ""
    iops: float | None = None
    iops_kind: str = ""
    pair: str = ""
    firmware: str = ""
    apart: tuple[str, ...] = ()
    together: tuple[str, ...] = ()

    @property
    def has_raw_disk(self) -> bool:
        """Whether it has a raw device mapping or a pass-through disk today."""
        return "raw-disk" in self.obstacles

    @property
    def may_run_on_vsphere(self) -> bool:
        """Whether it was found on no Hyper-V host, and is not known to run elsewhere."""
        return not (self.hypervisor or self.host)

    @property
    def measured_busy_cores(self) -> float:
        """The processors times their measured load; 0 if the machine is off or unmeasured."""
        if self.power:
            return 0
        processors, percent = self.processors or 0, self.load_percent or 0
        return processors * percent / 100


class MachineProblem(ScalarProblem):
    """An invalid line of the table; the heading is ``line`` 0."""

    def __init__(self, code: str, line: int, expected: str = "", found: str = "") -> None:
        """Store the line number and the offending text."""
        super().__init__(code, expected)
        self.line = line
        self.found = found


def table_columns_needed_for_machines(machines: Sequence[Machine]) -> tuple[str, ...]:
    """Return the fixed columns, and the detail columns for which some machine has a value."""
    filled = (name for name in DETAIL_COLUMNS if {*map(attrgetter(name), machines)} - _EMPTY)
    return (*COLUMNS, *filled)


def machine_field_as_cell_text(machine: Machine, column: str) -> str:
    """Return one field of a machine as the text of a table cell."""
    value = getattr(machine, column)
    if isinstance(value, (int, float)):
        return f"{value:.12g}"
    between = "; " if column in RULE_COLUMNS else " "
    return between.join(value) if isinstance(value, tuple) else value or ""


def machines_as_csv(machines: Sequence[Machine]) -> str:
    """Return the machines as CSV text, which ``parse_machines_csv`` reads."""
    columns = table_columns_needed_for_machines(machines)
    return csv_text_with_heading(
        columns, ([machine_field_as_cell_text(vm, column) for column in columns] for vm in machines)
    )


def csv_text_with_heading(columns: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Return CSV text that has the column names in its first line, followed by the rows."""
    text = io.StringIO()
    table = csv.writer(text, lineterminator="\n")
    table.writerow(columns)
    table.writerows(rows)
    return text.getvalue()


def parse_machines_csv(text: str) -> tuple[Machine, ...]:
    """Return the machines of a CSV text. Raise MachineProblem at the first invalid line."""
    return tuple(
        machine_from_cells(cells, line)
        for line, cells in numbered_rows_of_machine_csv(text, DETAIL_COLUMNS)
    )


def numbered_rows_of_machine_csv(
    text: str, optional: Collection[str]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the line number of each row, with its cells by column name.

    The heading must begin with COLUMNS, and ``optional`` columns may follow. A wrong heading or
    number of cells raises MachineProblem.
    """
    lines = text.split("\n")
    columns = tuple(lines[0].replace(" ", "").split(","))
    details = columns[len(COLUMNS) :]
    if columns[: len(COLUMNS)] != COLUMNS or len({*details} & {*optional}) < len(details):
        raise MachineProblem("machines-heading", 0, HEADING, lines[0])
    table = csv.reader(lines[1:])
    try:
        for cells in filter(None, table):
            # a line added by hand may omit the details
            if len(cells) not in (len(COLUMNS), len(columns)):
                raise csv.Error("wrong number of cells")
            yield table.line_num, dict(zip(columns, cells, strict=False))
    except csv.Error:
        line = table.line_num
        raise MachineProblem("machines-cells", line, ",".join(columns), lines[line]) from None


def machine_from_cells(cells: Mapping[str, str], line: int = 0) -> Machine:
    """Return the machine of one table row. Raise MachineProblem if it is invalid."""
    details = {column: cells.get(column, "").strip() for column in DETAIL_COLUMNS}
    for text in (cells["name"], *filter(None, map(details.get, _TEXTS))):
        validated_name_cell(text, line)
    processors = _parse_optional_number_cell(cells.get("processors", ""), _WHOLE, line)
    return Machine(
        name=cells["name"],
        processors=None if processors is None else int(processors),
        memory_gb=_parse_optional_number_cell(cells.get("memory_gb", ""), _AMOUNT, line),
        disk_gb=_parse_optional_number_cell(cells.get("disk_gb", ""), _AMOUNT, line),
        used_gb=_parse_optional_number_cell(details["used_gb"], _AMOUNT, line),
        power=validated_word_cell(details["power"], WORDS["power"], line),
        cluster=details["cluster"],
        guest_system=validated_word_cell(
            details["guest_system"], by_id("workload")["guest_system"].words, line
        ),
        system=details["system"],
        obstacles=tuple(
            validated_word_cell(word, OBSTACLES, line) for word in details["obstacles"].split()
        ),
        host=details["host"],
        clustered=_parse_clustered_cell(details["clustered"], line),
        doubts=tuple(validated_word_cell(word, DOUBTS, line) for word in details["doubts"].split()),
        purpose=details["purpose"],
        group=details["group"],
        hypervisor=validated_word_cell(details["hypervisor"], WORDS["hypervisor"], line),
        load_percent=_parse_optional_number_cell(details["load_percent"], _PERCENT, line),
        load_kind=validated_word_cell(details["load_kind"], MEASUREMENT_KINDS, line),
        iops=_parse_optional_number_cell(details["iops"], _AMOUNT, line),
        iops_kind=validated_word_cell(details["iops_kind"], MEASUREMENT_KINDS, line),
        pair=details["pair"],
        firmware=validated_word_cell(details["firmware"], WORDS["firmware"], line),
        apart=_parse_rule_names(details["apart"], line),
        together=_parse_rule_names(details["together"], line),
    )


def _parse_clustered_cell(text: str, line: int) -> str:
    """Only a no is stored, since a VM on a cluster is taken to be one of its roles."""
    word = validated_word_cell(as_yes_or_no(text) or text, ("yes", "no"), line)
    return "no" if word == "no" else ""


def _parse_rule_names(text: str, line: int) -> tuple[str, ...]:
    names = filter(None, map(str.strip, text.split(";")))
    return tuple(validated_name_cell(name, line) for name in names)


def validated_name_cell(text: str, line: int) -> str:
    """Return the name in a cell. Raise MachineProblem if it is not a valid name."""
    try:
        return validated_name(text)
    except ScalarProblem as problem:
        raise MachineProblem(problem.code, line, problem.expected, text) from None


def validated_word_cell(text: str, allowed: Collection[str], line: int) -> str:
    """Return a cell's text if it is empty or an allowed word. Otherwise raise MachineProblem."""
    if text and text not in allowed:
        raise MachineProblem("machines-word", line, ", ".join(allowed), text)
    return text


def _parse_optional_number_cell(text: str, form: re.Pattern[str], line: int) -> float | None:
    text = text.strip()
    if not text:
        return None
    if not form.fullmatch(text):
        raise MachineProblem("machines-figure", line, HEADING, text)
    return float(text)
