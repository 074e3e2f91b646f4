"""Reads the machines of one table and marks the rows to exclude."""

from __future__ import annotations

import dataclasses
import math
import re
from collections import Counter
from dataclasses import replace

from facts.entered_text import entered_text_cache
from facts.inventory.cells.environments import is_for_test_or_development
from facts.inventory.cells.figures import GIB, UNITS
from facts.inventory.cells.guest_systems import guest_system, is_unsupported_on_hyper_v
from facts.inventory.cells.hypervisors import names_platform_other_than_vsphere
from facts.inventory.cells.quantities import expand_name_range_or_list, names_with_running_numbers
from facts.inventory.cells.scope_words import OUT_OF_SCOPE, RETIRED, retired_or_out_of_scope_reason
from facts.inventory.cells.system_names import customer_system_name_by_purpose
from facts.inventory.columns.heading_rows import has_numeric_cell
from facts.inventory.columns.meanings import normalized_heading_and_unit
from facts.inventory.model import ListedMachine, SharedDisk
from facts.inventory.namesakes import name_without_domain, with_owners_in_groups_if_names_clash
from facts.inventory.readers.description_cells import (
    joined_texts_about_software,
    read_customer_system_name,
    read_purpose,
    remark_explaining_exclusion,
    short_text_unless_placeholder,
    stated_product_and_evidence,
)
from facts.inventory.readers.disk_rows import (
    capacity,
    flag_if_guest_space_exceeds_disks,
    read_used_disk_gb,
    sum_of_stated_sizes,
)
from facts.inventory.readers.measurements import MeasuredRows
from facts.inventory.readers.memory_cells import read_memory
from facts.inventory.readers.placement_rules import read_placement_rules
from facts.inventory.readers.repeated_rows import RepeatedRows
from facts.inventory.readers.row_kinds import RowKinds
from facts.inventory.readers.rows import MAX_COUNT, Row, Rows
from facts.inventory.readers.stray_rows import is_shifted
from facts.inventory.readers.system_cells import operating_system_of_row, products_named_in_os_cells
from facts.scalars import MAX_NAME_LENGTH
from facts.sections.machines import BIOS, MAX_MACHINES, UEFI
from facts.visible_text import normalise_for_comparison

MAX_ROWS = 3 * MAX_MACHINES
"""The limit for machines and excluded rows together."""
_ON = re.compile(
    r"(power(ed)?|パワー|電源)?(on|オン)|running.*|started|paused|up|online|active|true|yes|1|[○〇]"
    r"|(実行|稼働|稼動|起動|運用|使用|利用)中?|.*予定|live|inuse|installed|operational|inservice|normal|正常|production|本番"
)
_OFF = re.compile(
    r"(power(ed)?|パワー|電源)?(off|オフ|断)(line|critical)?|suspended|saved|stopped|halted|shutoff|nonactive|(shut)?down"
    r"|retired|decomm?(issioned)?|inactive|deallocated|notrunning|nonoperational|false|no|0|×|サスペンド中?"
    r"|(停止|休止|廃止|廃棄|撤去|削除|シャットダウン)(中|済み?)?|保存完了|[未非]稼[働動]|未使用"
)
_POSSIBLE_TOTAL = re.compile(r"全? ?\d+ ?(台|件|vms?|servers?|machines?)|.*[^会設統時集]計|全体")
"""Labels that mark a total if the figures add up; 会計 (accounting) and its like are machines."""
_VSPHERE_HEADING = re.compile(r"vmware|vcenter|esx|^guestid$|provisioned ?space|srm placeholder")
_VSPHERE_VALUE = re.compile(r"vmware|vsphere|\besx|\.vmx\b|(or later|以降) \(")
_FIRMWARE = {
    **dict.fromkeys(("bios", "legacy", "legacy bios", "seabios", "1", "gen1", "第1世代"), BIOS),
    **dict.fromkeys(("efi", "uefi", "ovmf", "2", "gen2", "第2世代"), UEFI),
}
"""The spellings of a firmware, and of the generation of Hyper-V that has it."""
_SUMMED = {"processors": "processors", "memory": "memory_gb", "disk": "disk_gb"}
_MAX_TOTALS = 1000
"""Allowance for rows that look like machines until their figures show them to be totals."""
_MIN_SUMMED = 3
"""With this many machines, their sum is unlikely to equal the next machine's size by chance."""
_SECONDS_A_DAY = 86_400


@dataclasses.dataclass
class SheetSoFar:
    """What the tables of a sheet hand on to the next: their sums, and the last number given."""

    sums: Counter[str] = dataclasses.field(default_factory=Counter)
    numbered: int = 0


class MachineRows:
    """Reads a list of machines from top to bottom."""

    def __init__(self, rows: Rows, sheet: SheetSoFar) -> None:
        self._sheet = sheet
        self.rows = rows
        self.columns = rows.layout.columns
        self.machines: list[ListedMachine] = []
        self._sums: Counter[str] = Counter()
        self._sums_at_subtotal: Counter[str] = Counter()
        self.kinds = RowKinds(rows)
        self._summed: dict[tuple[str, str], set[tuple[str, float]]] = {}
        """The field and value of each figure so far, by owner and name."""
        self._quantities: dict[int, int] = {}
        """The number of machines, by line, where a row stands for several."""
        self._further_machines = 0
        self.measured = MeasuredRows(rows)
        below = rows.table.lines[rows.layout.row + 1 :]
        for question in rows.layout.questions:
            for index in question.rows:
                rows.mark_figures_doubtful(below[index], *question.figures_affected_by_answer)
        headings = [heading.lower() for heading in rows.layout.headings]
        self._vsphere = rows.from_rvtools or any(map(_VSPHERE_HEADING.search, headings))
        self._has_powerstate = "powerstate" in headings
        self._hyper_v = "memorystartup" in headings
        self._owner_fields = [field for field in ("owner", "owner_else") if field in self.columns]
        if "group" in self.columns and normalized_heading_and_unit(
            self.columns["group"].heading
        ).name.startswith("vapp"):
            self._owner_fields.append("group")

    def has_too_many_machines(self) -> bool:
        """Return whether the names alone show too many machines, before any figure is read."""
        rows, names = self.rows, set[str]()
        if len(rows.table.rows) <= MAX_MACHINES or rows.layout.numbered:
            return False
        heading = " ".join(self.columns["name"].heading.split())
        for _, row in rows:
            name = self._name_in(row)
            is_label = name in ("", heading) or _POSSIBLE_TOTAL.fullmatch(name.lower())
            if not (is_label or self._reason_to_exclude(row, name)):
                names.add(normalise_for_comparison(name_without_domain(name)))
            if len(names) > MAX_MACHINES:
                return True
        return False

    def _name_in(self, row: Row) -> str:
        return self.rows.text(row, "name")[:MAX_NAME_LENGTH].strip()

    def _reason_to_exclude(self, row: Row, name: str) -> str:
        has_power = _parse_power_state(self.rows.text(row, "power")) is not None
        return self.kinds.reason_to_exclude_row(row, name, has_power=has_power)

    def read(self) -> list[ListedMachine]:
        """Return the machines of the table, including the excluded rows with their reasons."""
        rows = self.rows
        heading = " ".join(self.columns["name"].heading.split())
        names: set[str | int] = set()
        for line, row in rows:
            name = self._name_in(row)
            if not name and (
                is_row_from_export_script(rows, row) or not self._has_values_other_than_units(row)
            ):
                continue
            if is_shifted(row, rows.layout):  # reported as a stray row
                continue
            if name and name == heading and not has_numeric_cell([rows.text(row, "processors")]):
                self._report_if_repeated_headings_differ(line, row)
                continue
            if rows.layout.headings and any(row[len(rows.layout.headings) :]):
                rows.report("inventory-extra-cells", line, "name", name)
                rows.mark_figures_doubtful(line)
            reason = self._reason_to_exclude(row, name)
            with rows.suppressing_reports(reason in ("total", "bare", "host", "physical")):
                machine = self._read_machine_from_row(line, row, name, reason)
                if not reason and (line, self.columns["name"].place) in rows.table.struck:
                    rows.report("inventory-struck", line, "name", name)
                if reason not in ("total", "bare", "example", "unnamed"):
                    self._record_quantity_of_row(line, row, name)
            self._add_row_as_total_or_machine(machine)
            names.update(() if reason else (name or line,))
            if (
                len(self.machines) + self._further_machines > MAX_ROWS
                or len(names) > MAX_MACHINES + _MAX_TOTALS
            ):
                break
        self._sheet.sums.update(self._sums)
        members = [
            member
            for machine in self.machines
            for member in self._expand_row_into_machines(machine)
        ]
        self.machines = RepeatedRows(rows).merge_rows_of_same_machine(members)
        return [
            *map(
                self._with_row_and_table_doubts,
                with_owners_in_groups_if_names_clash(
                    self._machines_with_groups_derived_from_purposes()
                ),
            )
        ]

    def _machines_with_groups_derived_from_purposes(self) -> list[ListedMachine]:
        """Return the machines; if none has a group, derive the groups from their purposes."""
        if "role" not in self.columns or any(machine.group for machine in self.machines):
            return self.machines
        names = customer_system_name_by_purpose(machine.purpose for machine in self.machines)
        return [replace(vm, group=names[vm.purpose], group_derived=True) for vm in self.machines]

    def _with_row_and_table_doubts(self, machine: ListedMachine) -> ListedMachine:
        doubts = self.rows.doubts[0].union(self.rows.doubts.get(machine.line, ()))
        return replace(machine, doubts=frozenset(doubts)) if doubts else machine

    def _record_quantity_of_row(self, line: int, row: Row, name: str) -> None:
        """Note a row that stands for several machines, by its quantity or by its names."""
        rows = self.rows
        stated = rows.read_count(line, row, "quantity")
        spelled = len(expand_name_range_or_list(name, stated))
        unreadable = stated is None and short_text_unless_placeholder(rows.text(row, "quantity"))
        if unreadable or (stated and spelled not in (1, stated)):
            rows.mark_figures_doubtful(line)
        quantity = min(max(stated or 1, spelled), MAX_ROWS + 1)
        if quantity > 1:
            self._quantities[line] = quantity
            self._further_machines += quantity - 1
            if quantity != stated:
                rows.report("inventory-quantity", line, "name", name)

    def _expand_row_into_machines(self, machine: ListedMachine) -> list[ListedMachine]:
        """Return the machines that a row stands for, each with the row's size."""
        quantity = self._quantities.get(machine.line)
        if not quantity or machine.left_out == "total":
            return [machine]
        names = expand_name_range_or_list(machine.name, quantity)
        names = (
            names if len(names) == quantity else names_with_running_numbers(machine.name, quantity)
        )
        return [replace(machine, name=name, member=index) for index, name in enumerate(names)]

    def _add_row_as_further_disk(self, index: int, row: ListedMachine) -> None:
        owner = self.machines[index]
        self.rows.report("inventory-further-disk", row.line, "name", owner.name)
        self.rows.doubts[owner.line] |= self.rows.doubts.get(row.line, set())
        self.machines[index] = replace(
            owner,
            disk_gb=sum_of_stated_sizes(owner.disk_gb, row.disk_gb),
            used_gb=sum_of_stated_sizes(owner.used_gb, row.used_gb),
            datastores=(*owner.datastores, *row.datastores),
        )

    def _report_if_repeated_headings_differ(self, line: int, row: Row) -> None:
        for field, column in self.columns.items():
            text = self.rows.text(row, field)
            if field in _SUMMED and normalise_for_comparison(text) not in normalise_for_comparison(
                column.heading
            ):
                self.rows.report("inventory-other-headings", line, column, text)
                self.rows.mark_figures_doubtful(0, field)

    def _has_values_other_than_units(self, row: Row) -> bool:
        """Whether a row describes a machine by more than the units below the headings."""
        units = (
            normalise_for_comparison(self.rows.text(row, field)).strip("()[]") for field in _SUMMED
        )
        return self.kinds.has_size_system_or_power(row) and UNITS.keys().isdisjoint(units)

    def _add_row_as_total_or_machine(self, machine: ListedMachine) -> None:
        """Take in a row, either as a total of the rows above or as a machine."""
        reason = machine.left_out
        figures = {key: value for key, name in _SUMMED.items() if (value := getattr(machine, name))}
        may_sum = reason == "total" or not (machine.system or machine.on is not None)
        differing = [
            key
            for key in figures
            if not (may_sum and self._equals_sum_of_rows_above(key, figures[key]))
        ]
        is_sum = bool(figures and machine.name) and not differing
        unlabelled = reason == "unnamed" or _POSSIBLE_TOTAL.fullmatch(machine.name.lower())
        if reason == "total" or (is_sum and unlabelled and len(self.machines) > 1):
            self._add_total_row_and_report_differences(machine, figures, differing)
            return
        if is_sum and len(figures) > 1 and len(self._summed) >= _MIN_SUMMED:
            self.rows.report("inventory-like-total", machine.line, "name", machine.name)
            self.rows.mark_figures_doubtful(machine.line)
        self._add_to_sums(machine, figures)
        self._add_as_machine_or_further_disk(machine, figures)

    def _add_total_row_and_report_differences(
        self, machine: ListedMachine, figures: dict[str, float], differing: list[str]
    ) -> None:
        """Keep a row of totals, and report its figures that differ from the sums so far."""
        if self._sums and not re.search("average|平均", machine.name.lower()):
            for field in differing:
                column = self.columns.get(field) or self.rows.layout.disks[0]
                both = f"{figures[field]:,.0f} / {self._sums[field]:,.0f}"
                self.rows.report("inventory-total", machine.line, column, both)
                self.rows.mark_figures_doubtful(0, field)
        self._sums_at_subtotal = self._sums.copy()
        self.machines.append(replace(machine, left_out="total"))

    def _add_to_sums(self, machine: ListedMachine, figures: dict[str, float]) -> None:
        """Add the figures of a row to the sums that later totals are compared with."""
        quantity = self._quantities.get(machine.line, 1)
        figures = {field: value * quantity for field, value in figures.items()}
        if machine.left_out != "example":
            self._sums.update(figures)
        if machine.left_out in ("host", "physical"):
            self._sums.update({f"host {field}": value for field, value in figures.items()})
        summed = self._summed.setdefault((machine.owner, machine.name), set())
        for field, value in figures.items():
            if machine.name and (field, value) in summed:
                self._sums.update({f"repeated {field}": value})
            summed.add((field, value))

    def _add_as_machine_or_further_disk(
        self, machine: ListedMachine, figures: dict[str, float]
    ) -> None:
        """List a row as a machine, or as a further disk of the machine above it."""
        reason = machine.left_out
        nameless = reason == "unnamed" or (self.rows.layout.numbered and not reason)
        if nameless and {*figures} == {"disk"} and not machine.system and self.machines:
            self._add_row_as_further_disk(len(self.machines) - 1, machine)
        elif self.rows.layout.numbered and not reason:
            self._sheet.numbered += 1
            self.machines.append(replace(machine, name=f"VM{self._sheet.numbered:03}"))
        else:
            self.machines.append(machine)

    def _equals_sum_of_rows_above(self, field: str, value: float) -> bool:
        """Return whether a figure is the sum of all rows above, or of those since a subtotal.

        The sum may leave out the hosts or the repeated rows, and may include earlier tables.
        """
        sums = [self._sums, self._sums - self._sums_at_subtotal, self._sums + self._sheet.sums]
        totals = (
            part[field] - less
            for part in sums
            for less in (0, part[f"host {field}"], part[f"repeated {field}"])
        )
        return any(math.isclose(value, total, rel_tol=0.005) for total in totals)

    def _read_machine_from_row(self, line: int, row: Row, name: str, reason: str) -> ListedMachine:
        rows = self.rows
        system = operating_system_of_row(rows, row, name)
        software = products_named_in_os_cells(rows, row, name)
        product, because = stated_product_and_evidence(
            rows, row, name, guest_system(system), software
        )
        memory, rules = read_memory(rows, line, row), read_placement_rules(rows, row)
        disk_gb, with_overhead = capacity(rows, line, row)
        elsewhere = names_platform_other_than_vsphere(rows.text(row, "hypervisor"))
        other_hypervisor = self._hyper_v or elsewhere or self.kinds.is_physical(row)
        obstacles = {
            "snapshot": rows.is_yes_or_positive_count(row, "snapshots"),
            "raw-disk": rows.is_yes_or_positive_count(row, "raw"),
            "unsupported-guest": is_unsupported_on_hyper_v(system),
        }
        return ListedMachine(
            name=name or f"#{line}",
            id=rows.text(row, "id"),
            on=self._read_power_state(line, row),
            processors=self._read_processor_count(line, row) or None,
            memory_gb=memory.gb,
            disk_gb=disk_gb,
            used_gb=read_used_disk_gb(rows, line, row, disk_gb),
            guest_system=guest_system(system),
            system=system[:MAX_NAME_LENGTH].strip(),
            host=rows.text(row, "host"),
            cluster=short_text_unless_placeholder(rows.text(row, "cluster")),
            site=short_text_unless_placeholder(rows.text(row, "site")),
            product=product,
            because=because,
            apart=rules.apart,
            together=rules.together,
            firmware=_FIRMWARE.get(normalise_for_comparison(rows.text(row, "firmware")), ""),
            shared_disks=self._read_shared_disks(row, name),
            description=joined_texts_about_software(rows, row, software),
            center=rows.text(row, "center"),
            vsphere=not other_hypervisor and self._shows_signs_of_vsphere(row, system),
            other_hypervisor=other_hypervisor,
            load=self.measured.read_processor_load(line, row),
            iops=self.measured.read_total_iops(line, row),
            guest_sees_more=flag_if_guest_space_exceeds_disks(rows, line, row, disk_gb),
            datastores=(
                *datastore_in_path(rows.text(row, "path")),
                *rows.items(row, "datastore"),
            ),
            obstacles=frozenset(word for word, present in obstacles.items() if present),
            dynamic_memory=memory.dynamic,
            disk_with_overhead=with_overhead,
            changed_gb=self._replicated_gb_per_day(line, row),
            owner=self._read_owner(row),
            group=read_customer_system_name(rows, row),
            purpose=read_purpose(rows, row),
            has_notes=bool(short_text_unless_placeholder(rows.text(row, "notes"))),
            importance=short_text_unless_placeholder(rows.text(row, "importance")),
            environment=short_text_unless_placeholder(rows.text(row, "environment")),
            for_test=is_for_test_or_development(
                short_text_unless_placeholder(rows.text(row, "environment")),
                read_purpose(rows, row),
            ),
            unclustered=rows.text(row, "clustered").lower() in ("false", "no"),
            replication_mode=rows.text(row, "replica").lower(),
            replica_seconds=rows.read_count(line, row, "replication_seconds"),
            left_out=reason,
            perhaps_out=self.kinds.possible_reason_not_to_migrate(row, name, system),
            remark=remark_explaining_exclusion(rows, row)
            if reason in (RETIRED, OUT_OF_SCOPE)
            else "",
            table=rows.table.file_and_sheet_name,
            line=line,
        )

    def _read_owner(self, row: Row) -> str:
        texts = (
            short_text_unless_placeholder(self.rows.text(row, field))
            for field in self._owner_fields
        )
        return " ".join(filter(None, texts))

    def _read_power_state(self, line: int, row: Row) -> bool | None:
        text = self.rows.text(row, "power")
        on = _parse_power_state(text)
        if (
            on is None
            and short_text_unless_placeholder(text)
            and not retired_or_out_of_scope_reason(text)
        ):
            self.rows.report("inventory-power", line, "power", text)
        return on

    def _read_processor_count(self, line: int, row: Row) -> int | None:
        rows = self.rows
        if count := rows.read_count(line, row, "processors") or rows.read_count(line, row, "cores"):
            return count
        sockets = rows.read_count(line, row, "sockets") or 0
        per_socket = self.columns.get("cores_per_socket")
        if per_socket and per_socket.heading == "cores":  # Proxmox leaves out a single socket
            sockets = sockets or 1
        cores_per_socket = rows.read_count(line, row, "cores_per_socket") or 0
        threads = rows.read_count(line, row, "threads") or 1
        return min(MAX_COUNT, sockets * cores_per_socket * threads)

    def _shows_signs_of_vsphere(self, row: Row, system: str) -> bool:
        text = self.rows.text
        hypervisor = text(row, "hypervisor").lower()
        return bool(
            self._vsphere
            or (self._has_powerstate and text(row, "power").lower().startswith("powered"))
            or _VSPHERE_VALUE.search(
                f"{hypervisor} {system} {text(row, 'host')} {text(row, 'path')}".lower()
            )
            or re.fullmatch(r"(VirtualMachine-)?vm-[1-9][0-9]*", text(row, "id"))
        )

    def _read_shared_disks(self, row: Row, name: str) -> tuple[SharedDisk, ...]:
        """Return the disks shared with other machines, by path if the row gives the paths."""
        text = self.rows.text(row, "shared_disks")
        if self.rows.is_yes_or_positive_count(row, "shared_disks"):
            return (SharedDisk(name),)
        if text.lower() in ("0", "no", "false") or not short_text_unless_placeholder(text):
            return ()
        sizes, files = (
            map(float, re.findall(r"[0-9]{1,9}(?:\.[0-9]+)?", self.rows.text(row, field)))
            for field in ("shared_sizes", "shared_files")
        )
        return tuple(
            SharedDisk(path.strip(), next(sizes, 0), next(files, 0)) for path in text.split("|")
        )

    def _replicated_gb_per_day(self, line: int, row: Row) -> float | None:
        """Return the GB changed a day, from the average size of a replication and its interval."""
        size = self.rows.text(row, "replicated")[:18]
        seconds = self.rows.read_count(line, row, "replication_seconds")
        return int(size) / GIB * _SECONDS_A_DAY / seconds if size.isdecimal() and seconds else None


def is_row_from_export_script(rows: Rows, row: Row) -> bool:
    """Whether our script for Hyper-V hosts wrote the row."""
    return rows.text(row, "schema").startswith("hv-inventory/")


def datastore_in_path(path: str) -> tuple[str, ...]:
    """Return the datastore in a path such as ``[store1] APP01/APP01.vmx``; empty if it has none."""
    return (path[1:].partition("]")[0],) if path.startswith("[") else ()


@entered_text_cache
def _parse_power_state(text: str) -> bool | None:
    """Return True for a machine that is on, False for off, and None if the text is unclear."""
    plain = re.sub(r"[ ._-]|\(.*", "", normalise_for_comparison(text))
    return True if _ON.fullmatch(plain) else False if _OFF.fullmatch(plain) else None
