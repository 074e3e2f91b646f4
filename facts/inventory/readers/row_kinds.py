"""Detects rows that are not virtual machines: totals, examples, labels and physical servers."""

from __future__ import annotations

import re
from collections.abc import Iterator

from facts.inventory.cells import products
from facts.inventory.cells.figures import NOTHING
from facts.inventory.cells.guest_systems import (
    guest_system,
    is_ambiguous_windows_number,
    is_unrecognised_os,
)
from facts.inventory.cells.hypervisors import names_public_cloud, names_server_manufacturer
from facts.inventory.cells.scope_words import (
    IN_SCOPE,
    is_tick_or_yes,
    mentions_retirement,
    migration_scope_stated_by_cell,
    retired_or_out_of_scope_reason,
)
from facts.inventory.columns.meanings import normalized_heading_and_unit
from facts.inventory.columns.value_columns import distinct_filled_cells_by_column
from facts.inventory.readers.rows import Row, Rows
from facts.scalars import MAX_NAME_LENGTH, MAX_TEXT_LENGTH
from facts.sections.machines import FIGURES
from facts.visible_text import normalise_for_comparison

DESCRIBING = (*FIGURES, "sockets", "system", "system_else", "power")
_TOTAL_WORD = (
    r"(grand ?|sub[ -]?)?totals?|sum|総? ?[合総小累] ?計|計|総[数量]|(サブ)?トータル|average|平均"
)
_TOTAL = re.compile(rf"\W*({_TOTAL_WORD})\W*")
_LABELLED_TOTAL = re.compile(
    rf"(.*[\s(【\[])?({_TOTAL_WORD})([\s:()】\]].*|\d+台)?|.*[合総小]計(値|台数|[\W\d].*)?"
)
_ROW_COUNT = re.compile(r"(全? ?\d+ ?(台|件|vms?|servers?|machines?)?|-)?")
_EXAMPLE = re.compile(r"\W*((記入|記載|入力)?例|e\.g\.|example|sample|サンプル)\W*\d?\W*")
_EXAMPLE_NAME = re.compile(r"\W*((記入|記載|入力)?例 ?[):】]|e\.g\.).*")
_HOST = re.compile(
    r"(物理|physical)?((hyper-?v|hv|esxi?|vmware|vsphere|kvm|proxmox|vm|仮想化?(基盤)?|virtuali[sz]ation)"
    r"(cluster|クラスター?)?(host|ホスト|node|ノード)|hyper-?v(server|サーバー?)?|hypervisor|esxi"
    r"|ハイパーバイザー?|host|ホスト)(server|サーバー?|機|os|用)?#?\d*(号機)?"
)
_PLATFORM = re.compile(r"仮想化?基盤(server|サーバー?|機|os|用)?#?\d*(号機)?")
"""The platform as a whole, which has management VMs as well as hosts."""
_HOST_HINT = re.compile(
    r"仮想化?(基盤)?サーバ|(ホスト|ノード|号機|host|node|hyper-?v|esxi?)[#\d]*$"
)
_HOST_SYSTEM = re.compile(r"hyper-v server|azure (stack hci|local)|proxmox ve|xenserver|xcp-ng")
_PHYSICAL = re.compile(
    r"(物理|physical|baremetal|ベアメタル|実機)(server|machine|サーバー?|マシン|機)?|p"
)
_VIRTUAL = re.compile(r"(仮想|virtual|guest|ゲスト)(server|machine|サーバー?|マシン|機|os)?|vm?")
_KIND_HEADING = re.compile(
    r"(server|machine|device|asset)?(type|kind|class|category)|physical(or)?virtual|pv"
    r"|.*(区分|種別|形態|分類)|物理仮想|仮想物理"
)
_YES_NO_HEADING = re.compile(r"(?:is)?(?:(virtual|vm|仮想化?)|physical|物理)")
_MAKER_HEADING = re.compile("manufacturer|vendor|make|メーカー?|製造元|ベンダー?")
_COPY = re.compile(
    r"(?<![a-z])(replica|template|te?mpl|tpl|golden|gold|clone)(?![a-z])|テンプレート"
)
_NO = {"no", "n", "false", "0", "×", "いいえ"}
_PURPOSES = ("role", "role_else", "description", "group", "software", "notes")
_MAX_KINDS = 12
"""The limit of distinct values in a column that gives the kind of server."""


class RowKinds:
    """Classifies the rows of one table, by their own cells and by the other rows."""

    def __init__(self, rows: Rows) -> None:
        self.rows = rows
        self._kinds = dict(self._columns_stating_physical_or_virtual())
        self.places = self._kinds.keys()
        """The columns that say whether a server is physical."""
        pairs = ((rows.text(row, "host"), rows.text(row, "name")) for _, row in rows)
        self._hosts = {
            host_name_without_domain(host)
            for host, name in pairs
            if host_name_without_domain(host) != host_name_without_domain(name)
        } - {""}
        self._ticks_only = not any(is_tick_or_yes(rows.text(row, "scope")) for _, row in rows)
        self._purposes = [field for field in _PURPOSES if field in rows.layout.columns]
        self._hinting = dict(self._unread_columns_mentioning_retirement())
        # a list of physical servers alone is one of servers to be virtualised
        self._has_virtual = bool(self._kinds) and any(
            self._stated_server_kind(row) in ("", "virtual") and self.has_size_system_or_power(row)
            for _, row in rows
            if self._reason_if_labelled_total_or_example(row, rows.text(row, "name"), "") != "total"
        )

    def has_size_system_or_power(self, row: Row) -> bool:
        """Return whether a row states a size, an operating system or a power state."""
        return any(self.rows.text(row, field) for field in DESCRIBING) or any(
            row[disk.place] != "" for disk in self.rows.layout.disks
        )

    def reason_to_exclude_row(self, row: Row, name: str, *, has_power: bool) -> str:
        """Return why a row is excluded, as one of ``model.LEFT_OUT``; empty for a machine."""
        rows = self.rows
        system = rows.text(row, "system") or rows.text(row, "system_else")
        if reason := self._reason_if_labelled_total_or_example(
            row, name, system, has_power=has_power
        ):
            return reason
        kind, known = (
            self._stated_server_kind(row),
            has_power or guest_system(system) not in ("", "other"),
        )
        reasons = {
            "unnamed": not (name or rows.layout.numbered),
            "hidden": rows.table.hidden,
            "template": rows.is_yes_or_positive_count(row, "template"),
            "placeholder": rows.is_yes_or_positive_count(row, "placeholder"),
            "replica": rows.text(row, "replica").lower().endswith("replica"),
            "bare": not known and self._is_text_row_without_sizes(row, name),
            "host": kind == "host"
            or (kind != "virtual" and self._is_virtualisation_host_row(row, name, system)),
            "physical": kind == "physical"
            and self._has_virtual
            and not self._is_expressly_in_migration_scope(row),
            "controller": rows.is_yes_or_positive_count(row, "controller_vm"),
        }
        reason = next((reason for reason, applies in reasons.items() if applies), "")
        return (
            reason
            or self._old_platform_vm_kind(row, name, system)
            or self._stated_retired_or_out_of_scope_reason(row)
        )

    def _old_platform_vm_kind(self, row: Row, name: str, system: str) -> str:
        return (
            products.old_platform_vm_kind_by_name(name, system)
            or products.old_platform_vm_kind_by_purpose(
                [self.rows.text(row, field) for field in self._purposes]
            )
            or ("" if name.isascii() else products.old_platform_vm_kind_by_purpose([name]))
        )

    def is_physical(self, row: Row) -> bool:
        """Whether a row is marked as a physical server."""
        return self._stated_server_kind(row) == "physical"

    def possible_reason_not_to_migrate(self, row: Row, name: str, system: str) -> str:
        """Return why a machine may not have to be migrated, as in ``ListedMachine.perhaps_out``."""
        rows, scope = self.rows, self._read_scope_column(row)
        fields = (*self._purposes, "power", "lifecycle")
        text = "; ".join(rows.text(row, field) for field in fields)[:MAX_TEXT_LENGTH]
        ends = rows.text(row, "end_date") not in NOTHING or mentions_retirement(f"{name}; {text}")
        ends = ends or any(
            at < len(row) and row[at] in hints for at, hints in self._hinting.items()
        )
        if scope not in (None, IN_SCOPE) or (
            ends and not self._is_expressly_in_migration_scope(row)
        ):
            return "scope"
        places = (rows.text(row, field) for field in ("hypervisor", "site", "environment"))
        if any(map(names_public_cloud, places)) and not self._is_expressly_in_migration_scope(row):
            return "cloud"
        if _COPY.search(name.lower()):
            return "copy"
        return (
            "platform" if products.may_be_old_platform_appliance(f"{name}; {text}", system) else ""
        )

    def _unread_columns_mentioning_retirement(self) -> Iterator[tuple[int, set[str]]]:
        """Yield each unread column that mentions retiring a machine, with the cells that do."""
        rows = [row for _, row in self.rows]
        for place, cells in distinct_filled_cells_by_column(
            rows, self.rows.unread_remark_column_indexes
        ).items():
            texts = (cell for cell in cells if isinstance(cell, str))
            if hints := {text for text in texts if mentions_retirement(text[:MAX_TEXT_LENGTH])}:
                yield place, hints

    def _read_scope_column(self, row: Row) -> str | None:
        """Return what the scope column says of a row; None if the table has no such column."""
        column = self.rows.layout.columns.get("scope")
        text = self.rows.text(row, "scope")
        return (
            migration_scope_stated_by_cell(column.heading, text, ticks_only=self._ticks_only)
            if column
            else None
        )

    def _is_expressly_in_migration_scope(self, row: Row) -> bool:
        column = self.rows.layout.columns.get("scope")
        if (
            column is None
            or migration_scope_stated_by_cell(column.heading, "yes", ticks_only=False) != IN_SCOPE
        ):
            return False
        return self._read_scope_column(row) == IN_SCOPE

    def _stated_retired_or_out_of_scope_reason(self, row: Row) -> str:
        """Return ``retired`` or ``out-of-scope`` if the list says so; else an empty text."""
        if self._is_expressly_in_migration_scope(row):
            return ""
        fields = ("lifecycle", "power", "environment", "notes")
        stated = [retired_or_out_of_scope_reason(self.rows.text(row, field)) for field in fields]
        stated += [
            self._read_scope_column(row) or "",
            "out-of-scope" if self.rows.text(row, "quantity") == "0" else "",
        ]
        return next((reason for reason in stated if reason not in ("", IN_SCOPE)), "")

    def _reason_if_labelled_total_or_example(
        self, row: Row, name: str, system: str, *, has_power: bool = False
    ) -> str:
        if _TOTAL.fullmatch(
            normalise_for_comparison(system)
        ):  # the label stands next to the figures
            return "total"
        if not (
            guest_system(system)
            or is_unrecognised_os(system)
            or is_ambiguous_windows_number(system)
            or has_power
        ):
            label = normalise_for_comparison(name)
            if any(
                map(is_label_of_total, map(str, row) if _ROW_COUNT.fullmatch(label) else [name])
            ):
                return "total"
        if guest_system(system) in ("", "other") and _TOTAL.fullmatch(name.lower()):
            return "total"
        first = (
            normalise_for_comparison(str(row[0])[:20])
            if self.rows.layout.columns["name"].place
            else ""
        )
        return (
            "example"
            if _EXAMPLE_NAME.fullmatch(normalise_for_comparison(name)) or _EXAMPLE.fullmatch(first)
            else ""
        )

    def _is_text_row_without_sizes(self, row: Row, name: str) -> bool:
        """Return whether a row is only text: it has just a name, or words in its size columns.

        Placeholders such as "TBD" do not count as words.
        """
        rows = self.rows
        if not self.has_size_system_or_power(row):
            return not rows.layout.columns.keys().isdisjoint(DESCRIBING)
        texts = [rows.text(row, field) for field in FIGURES]
        texts += [str(row[disk.place]) for disk in rows.layout.disks]
        if any(re.match(r"\W*(約|[c-z]:|approx)?\W*\d", text.lower()) for text in texts):
            return False
        words = any(normalise_for_comparison(text) not in NOTHING for text in texts)
        return words or normalise_for_comparison(name) in NOTHING

    def _is_virtualisation_host_row(self, row: Row, name: str, system: str) -> bool:
        if host_name_without_domain(name) in self._hosts or _HOST_SYSTEM.search(system.lower()):
            return True
        texts = [
            _folded_without_spaces_and_remark(text) if (text := self.rows.text(row, field)) else ""
            for field in ("role", "group", "description", "notes")
        ]
        if any(map(_HOST.fullmatch, texts)):
            return True
        if not any(map(_PLATFORM.fullmatch, texts)):
            return False
        role = texts[0]
        has_other_role = bool(role) and not (_PLATFORM.fullmatch(role) or _HOST_HINT.search(role))
        return "esx" in system.lower() or not (
            has_other_role or self._old_platform_vm_kind(row, name, system)
        )

    def _stated_server_kind(self, row: Row) -> str:
        """Return ``virtual``, ``host`` or ``physical`` if a column says so; else an empty text."""
        kinds = {
            values.get(str(row[place]), "")
            for place, values in self._kinds.items()
            if place < len(row)
        }
        return next((kind for kind in ("virtual", "host", "physical") if kind in kinds), "")

    def _columns_stating_physical_or_virtual(self) -> Iterator[tuple[int, dict[str, str]]]:
        """Yield each column that says whether a server is physical, with the kind of each cell."""
        layout = self.rows.layout
        read = {column.place: field for field, column in layout.columns.items()}
        for place, heading in enumerate(() if self.rows.from_rvtools else layout.headings):
            if read.get(place) not in (None, "hypervisor", "environment", "lifecycle"):
                continue
            name, cells = (
                normalized_heading_and_unit(heading).name,
                self._distinct_values_if_few(place),
            )
            if kinds := _server_kind_by_yes_no_answer(name, cells):
                yield place, kinds
                continue
            kinds = {cell: _server_kind_named_by_cell(cell) for cell in cells}
            if read.get(place) == "hypervisor" and _MAKER_HEADING.search(name):
                kinds |= dict.fromkeys(filter(names_server_manufacturer, cells), "physical")
            if place in read:  # "Hyper-V" there is what a machine runs on
                kinds = {cell: kind for cell, kind in kinds.items() if kind != "host"}
            elif "virtual" not in kinds.values() and not _KIND_HEADING.fullmatch(name):
                continue
            if {"host", "physical"} & {*kinds.values()}:
                yield place, kinds

    def _distinct_values_if_few(self, place: int) -> set[str]:
        values: set[str] = set()
        for _, row in self.rows:
            values.add(str(row[place]) if place < len(row) else "")
            if len(values) > _MAX_KINDS:
                return set()
        return values


def is_label_of_total(text: str) -> bool:
    """Return whether a text labels a row of sums, as "Total" and "東京小計" do."""
    return _LABELLED_TOTAL.fullmatch(normalise_for_comparison(text)[:MAX_NAME_LENGTH]) is not None


def _server_kind_named_by_cell(cell: str) -> str:
    text = _folded_without_spaces_and_remark(cell)
    if _VIRTUAL.fullmatch(text):
        return "virtual"
    if (_HOST.fullmatch(text) or _PLATFORM.fullmatch(text)) and not re.fullmatch(
        "hyper-?v|esxi", text
    ):
        return "host"
    return "physical" if _PHYSICAL.fullmatch(text) else ""


def _folded_without_spaces_and_remark(text: str) -> str:
    return re.sub(r"[\s_]|\(.*", "", normalise_for_comparison(text[:MAX_NAME_LENGTH]))


def host_name_without_domain(name: str) -> str:
    """Return a host name in lower case and without its domain; an IP address stays whole."""
    return name.casefold() if name[:1].isdecimal() else name.partition(".")[0].casefold()


def _server_kind_by_yes_no_answer(heading: str, cells: set[str]) -> dict[str, str]:
    """Return the kind that each answer means, if the heading asks "virtual?" or "physical?"."""
    question = _YES_NO_HEADING.fullmatch(heading)
    if not question:
        return {}
    yes, no = ("virtual", "physical") if question[1] else ("physical", "virtual")
    answers = {
        cell
        for cell in cells
        if not _server_kind_named_by_cell(cell) and normalise_for_comparison(cell) not in NOTHING
    }
    return {cell: no if normalise_for_comparison(cell) in _NO else yes for cell in answers}
