"""The tables of the parameter sheet for devices other than hosts, and for backups and copies."""

from __future__ import annotations

from collections.abc import Iterator

from documents.handover.installation.work import work_at_site
from documents.handover.workbooks.spreadsheet import INPUT, MISSING, Book, Cell, cell_for_user_text
from documents.writing.context import Context
from knowledge.estate.assessment.ordering.installation import STORAGE, Device, new_devices_at
from knowledge.text.estate.cables import device_port_ends, device_port_speed, new_part_title
from knowledge.text.sentences import comma_list

_AS_BUILT = {"built": 22, "checked-by": 12, "date": 11}
_DEVICE_COLUMNS = {"site": 16, "device": 36, "device-port": 22, "item": 30, "value": 30}
_JOB_COLUMNS = {"site": 16, "job": 34, "whom": 28, "item": 34, "value": 30}
_CERTIFICATES = "issue-replica-certificates"
_NOTHING = "—"
_Row = tuple[str, ...]
"""The texts of a row; an empty one is to be filled in."""


def add_installation_sheets(book: Book, context: Context) -> None:
    """Add each of the two tables that has any row."""
    fill, room = Cell(context.text("handover.to-fill-in"), MISSING), [Cell("", INPUT)]
    for name, widths, rows in (
        ("devices", _DEVICE_COLUMNS, _device_rows(context)),
        ("jobs", _JOB_COLUMNS, _job_rows(context)),
    ):
        columns = [
            (context.text(f"handover.column.{key}"), width)
            for key, width in (widths | _AS_BUILT).items()
        ]
        if cells := [
            [cell_for_user_text(text) if text else fill for text in row] + room * len(_AS_BUILT)
            for row in rows
        ]:
            book.add_table_sheet(context.text(f"installation.sheet.{name}"), columns, cells)


def _device_rows(context: Context) -> Iterator[_Row]:
    for site in context.sites:
        for device in new_devices_at(context.blueprint, site):
            title, count = (
                new_part_title(context.blueprint, device.part, context.language),
                device.part.count,
            )
            for number in range(1, count + 1):
                name = f"{title} {number}" if count > 1 else title
                yield from ((site, name, *row, "") for row in _inputs_of_device(context, device))


def _inputs_of_device(context: Context, device: Device) -> Iterator[tuple[str, str]]:
    """Yield the port and the label of each value that one device needs."""
    text, ports = context.text, device.ports
    for key in ("name", "address"):
        yield _NOTHING, text(f"installation.setting.{key}")
    speed = device_port_speed(ports, context.language)
    for number, end in enumerate(device_port_ends(device, context.language), 1):
        port = f"{number} ({speed})" if speed else str(number)
        yield port, text("installation.setting.cable", end=end)
        if (ports.network, ports.leads_to) == (STORAGE, "switch"):
            yield port, text("installation.setting.path-address")


def _job_rows(context: Context) -> Iterator[_Row]:
    text = context.text
    for site in context.sites:
        for work, names in work_at_site(context, site).items():
            whom = comma_list(names, context.language) or _NOTHING
            for key, value in work.settings:
                yield site, work.title, whom, text(f"installation.setting.{key}"), value
    if any(task.id == _CERTIFICATES for task in context.advice.tasks):
        title = text("installation.certificates")
        for key in ("issuer", "expiry"):
            yield _NOTHING, title, _NOTHING, text(f"installation.setting.{key}"), ""
