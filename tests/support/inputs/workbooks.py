"""Small Excel workbooks, written without any library that reads them again."""

import io
import zipfile
from collections.abc import Mapping, Sequence
from xml.sax.saxutils import escape

_SHEETS = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
_OFFICE = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
_PACKAGE = "http://schemas.openxmlformats.org/package/2006"


def workbook(tabs: Mapping[str, Sequence[Sequence[object]]]) -> bytes:
    """An XLSX file with these tabs; numbers are numbers, everything else is text."""
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive:
        sheets = relations = ""
        for number, (tab, rows) in enumerate(tabs.items(), 1):
            sheets += f'<sheet name="{escape(tab)}" sheetId="{number}" r:id="r{number}"/>'
            relations += (
                f'<Relationship Id="r{number}" Type="{_OFFICE}/worksheet" '
                f'Target="worksheets/sheet{number}.xml"/>'
            )
            lines = "".join(f"<row>{''.join(map(_cell, row))}</row>" for row in rows)
            archive.writestr(
                f"xl/worksheets/sheet{number}.xml",
                # Excel names the second namespace on every sheet
                f'<worksheet xmlns="{_SHEETS}" xmlns:r="{_OFFICE}">'
                f"<sheetData>{lines}</sheetData></worksheet>",
            )
        archive.writestr(
            "xl/workbook.xml",
            f'<workbook xmlns="{_SHEETS}" xmlns:r="{_OFFICE}"><sheets>{sheets}</sheets></workbook>',
        )
        archive.writestr("xl/_rels/workbook.xml.rels", _relations(relations))
        archive.writestr(
            "_rels/.rels",
            _relations(
                f'<Relationship Id="r1" Type="{_OFFICE}/officeDocument" Target="xl/workbook.xml"/>'
            ),
        )
        archive.writestr("[Content_Types].xml", f'<Types xmlns="{_PACKAGE}/content-types"/>')
    return file.getvalue()


def _relations(inner: str) -> str:
    return f'<Relationships xmlns="{_PACKAGE}/relationships">{inner}</Relationships>'


def _cell(value: object) -> str:
    if isinstance(value, (int, float)) and not isinstance(value, bool):
        return f"<c><v>{value}</v></c>"
    return f'<c t="inlineStr"><is><t>{escape(str(value))}</t></is></c>'


def wide_inventory(machines: int, *, measured: bool = False) -> bytes:
    """A list of so many machines with as many columns as RVTools writes, perhaps with its load."""
    more = [f"Attribute {number}" for number in range(86)]
    heading = ["VM", "Powerstate", "CPUs", "Memory", "Provisioned MiB", "VM UUID", "Host", *more]
    rows: list[list[object]] = [
        [f"M{number}", "poweredOn", 2, 8192, 102400, f"u{number}", "esx01", *more]
        for number in range(machines)
    ]
    tabs: dict[str, list[Sequence[object]]] = {"vInfo": [heading, *rows]}
    if measured:
        tabs["vCPU"] = [["VM", "CPUs", "Max", "Overall", "VM UUID", *more[:25]]]
        tabs["vCPU"] += [
            [row[0], 2, 5000, n % 997, row[5], *more[:25]] for n, row in enumerate(rows)
        ]
        tabs["vHost"] = [["Host", "# CPU", "# Cores", "CPU usage %"], ["esx01", 2, machines, 40]]
    return workbook(tabs)
