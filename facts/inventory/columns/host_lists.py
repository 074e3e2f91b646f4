"""Tells a list of hosts from a list of virtual machines, which has much the same columns."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence, Set
from pathlib import PurePosixPath

from facts.inventory.columns.heading_fields import HOSTS, match_headings_to_fields
from facts.inventory.columns.heading_rows import has_figure
from facts.inventory.columns.meanings import MAX_HEADING, normalized_heading_and_unit
from facts.inventory.columns.name_columns import host_column_holds_guest_names
from facts.inventory.model import Column
from facts.inventory.tables import Cell, Table
from facts.visible_text import normalise_for_comparison

SURELY, PERHAPS = "surely", "perhaps"
_MACHINE_COLUMNS = {
    *("vm", "vmname", "machine", "仮想マシン名", "vm名", "vcpu", "vmid", "bootdisk", "scsi0"),
    *("virtualmachine", "仮想マシン", "vcpu数", "memorystartup", "dynamicmemoryenabled"),
}
_HOST_COLUMN = re.compile(
    r"(logical|physical)cpucount|logicalprocessorcount|nodeweight|cputotalmhz|esxi?version"
    r"|hypervversion|maximumvirtualmachinemigrations|(running|hosted)vms|(稼働|搭載|収容)(vm|仮想マシン)数"
)
"""Columns that only hosts have, in VMM, Hyper-V, failover clusters and PowerCLI."""
_HARDWARE_COLUMN = re.compile(r"#cpu|numcpucores|logicalprocessors")
_PHYSICAL_COLUMN = re.compile(r"physical(cores|cpus?|processors)|物理(cpu|コア|プロセッサ)数?")
_HOST_NAME_HEADINGS = {"host", "hostname", "name", "ホスト名"}
_PLATFORM = r"(sc)?vmm|esxi?|vmware|vsphere|hyper ?v|virtuali[sz]ation|physical|物理|仮想化(基盤)?"
_LIST = r" ?(list|inventory|一覧表?|構成|情報)?"
_HOSTS = r"(hosts?|ホスト)( ?servers?|サーバー?)?"
_PLATFORM_TITLE = re.compile(
    rf"(?!.*(\bvms?\b|machine|guest|マシン|ゲスト)).*?((({_PLATFORM}|仮想基盤|cluster) ?)+{_HOSTS}"
    r"|hypervisors?|cluster nodes|(hyper v|esxi?|仮想化基盤) ?(nodes|ノード))"
    rf"{_LIST}"
)
_PLAIN_TITLE = re.compile(rf"(\d+ |list of |current |existing |現行|既存)? ?{_HOSTS}{_LIST}")
"""Monitoring tools and Japanese ledgers call any server a host."""
_UNSURE_TITLE = re.compile(rf"(esxi?|host) performance|物理サーバー?{_LIST}")
_HYPERVISOR_NAME = re.compile(r"(?<![a-z])(esxi?|hv|hyper-?v)-?(host|node)?[-_]?\d+(\.|$)")


def evidence_of_hosts(
    table: Table,
    headings: Sequence[str],
    as_machines: Mapping[str, Column],
    below: Sequence[Sequence[Cell]],
) -> str:
    """Return whether a table SURELY or PERHAPS lists hosts; an empty text if nothing says so.

    ``as_machines`` are the columns that it would have as a list of machines.
    """
    names = {normalized_heading_and_unit(heading).name for heading in headings}
    name = match_headings_to_fields(HOSTS, headings).get("name")
    if name is None or _MACHINE_COLUMNS & names:
        return ""
    if any(map(_HOST_COLUMN.fullmatch, names)):
        return SURELY
    if "vcpus" in names and "#cpu" not in names:
        return ""
    if _are_rows_hosts(name, as_machines, below):
        return SURELY
    return _evidence_of_titles_and_headings(_titles(table), names, name, as_machines)


def _are_rows_hosts(
    name: Column, as_machines: Mapping[str, Column], below: Sequence[Sequence[Cell]]
) -> bool:
    """Return whether the sized rows are named like hypervisors, or are each a different host."""
    if as_machines.keys().isdisjoint(("processors", "sockets", "memory")):
        return False
    own_name, is_host_column = as_machines.get("name"), as_machines.get("host") == name
    if is_host_column and own_name:
        name = own_name  # the other column says where each of them runs
    rows = [row for row in below if name.place < len(row) and has_figure(row)]
    listed = [str(row[name.place]) for row in rows]
    if not listed:
        return False
    if all(_HYPERVISOR_NAME.search(text.lower()) for text in listed):
        return True
    is_each_once = is_host_column and not own_name and len({*listed}) == len(listed)
    return is_each_once and not host_column_holds_guest_names(name, rows)


def _evidence_of_titles_and_headings(
    titles: Sequence[str], names: Set[str], name: Column, as_machines: Mapping[str, Column]
) -> str:
    """Return SURELY, PERHAPS or an empty text, by what the table and its columns are called."""
    has_own_name, is_host_column = "name" in as_machines, as_machines.get("host") == name
    if any(map(_PLATFORM_TITLE.fullmatch, titles)):
        return "" if is_host_column and has_own_name else SURELY
    is_called_hosts = any(map(_PLAIN_TITLE.fullmatch, titles))
    is_hardware = any(map(_HARDWARE_COLUMN.fullmatch, names))
    if as_machines.keys().isdisjoint(("disk", "role")):  # which lists of VMs have
        if is_called_hosts:
            return SURELY
        if any(map(_PHYSICAL_COLUMN.fullmatch, names)):
            return PERHAPS
        is_hardware |= "sockets" in as_machines and "cores_per_socket" not in as_machines
    if is_hardware and is_host_column and not has_own_name:
        return SURELY
    # Lists of servers to be virtualised have these signs too.
    has_sign = is_hardware or is_called_hosts or any(map(_UNSURE_TITLE.fullmatch, titles))
    return PERHAPS if has_sign and _HOST_NAME_HEADINGS & names else ""


def _titles(table: Table) -> list[str]:
    """Return what a table is called: its title, and its sheet or file if it is alone there."""
    file = PurePosixPath(table.file).stem if table.separator else ""
    texts = (table.title, *(() if table.corner else (table.tab, file)))
    plain = (normalise_for_comparison(text[:MAX_HEADING]) for text in texts)
    return [re.sub(r"[\W_]+", " ", re.sub(r"(?<=.)\(.*", "", text)).strip() for text in plain]
