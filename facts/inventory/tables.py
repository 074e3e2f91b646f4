"""Reads workbooks, delimited text, JSON and archives of them as rows of cells."""

from __future__ import annotations

import csv
import io
import json
import re
import zipfile
import zlib
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from functools import reduce
from itertools import chain, islice
from pathlib import PurePosixPath
from xml.etree import ElementTree

from facts.entered_text import entered_text_cache
from facts.files.decoding import LIST_ENCODINGS, MAX_INPUT_BYTES, UTF_8, decode_file_content
from facts.inventory.cell_formats import CellFormats, MarkedCell, archive_paths_by_sheet_name
from facts.problems import Problem

MAX_UNPACKED_BYTES = 600_000_000
_MAX_UNPACKED_LISTS = 2 * MAX_INPUT_BYTES
MAX_LINES = 200_000
"""The limit for one table: ten disks or partitions for each machine of the largest design."""
_MAX_TEXT_CELLS, _MAX_COLUMNS = 8_000_000, 2_500
"""The limits of cells in a text file and in one of its lines."""
MAX_FILES = 100
"""The limit for one archive; RVTools writes 27 files, one for each tab."""
Cell = str | float | int | bool | datetime | date | time | timedelta
DAMAGED = (
    zipfile.BadZipFile,
    zlib.error,
    ElementTree.ParseError,
    OSError,
    EOFError,
    RuntimeError,
    LookupError,
    ValueError,
)
"""What reading the parts of a damaged workbook raises."""
_ARCHIVE, _OLD_WORKBOOK = b"PK\x03\x04", b"\xd0\xcf\x11\xe0"
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_SUFFIXES = (".csv", ".txt", ".tsv", ".json", ".xlsx", ".xlsm", ".xlsb", ".xls", ".ods")
"""The files read from an archive; some only to tell the user how to convert them."""
MAX_CELLS = 26_000_000
"""The limit for the rectangle from A1 to the last filled row and column of a sheet."""
_CELL = rb"""<(?:\w+:)?c\s(?:[^>]*?\s)?r\s*=\s*["']([A-Za-z]+)([0-9]+)[^>]*(?<!/)>(?!\s*</)"""
_FAR_OUT = re.compile(
    rb"""r\s*=\s*["'](?:[A-Za-z]{3,}[0-9]|[J-Zj-z][A-Za-z][0-9]|[A-Za-z]{0,2}[0-9]{6})"""
)
"""A reference beyond column IZ or row 99,999: only then can a sheet exceed MAX_CELLS."""
_UNNUMBERED = rb"""row\s[^>]*?\br\s*=\s*["']()([0-9]+)[^>]*>\s*<(?:\w+:)?c\b(?![^>]*\sr\s*=)"""
"""A row whose cells have no references of their own."""
_FILLED_ROW = re.compile(rb"c></(?:\w+:)?row>")
_CHUNK_BYTES = 2**20
_FILLED_LINE = re.compile(rb"[^,;\t\r\n\0][^\r\n]*")
_JSON = re.compile(rb'(\xef\xbb\xbf|\xff\xfe|\xfe\xff)?\s*(\[\s*[{\]]|\{\s*")')
_MAX_WRAPPER_KEYS, _MAX_JSON_VALUES = 3, 1_000_000
_NESTED_SIZES = re.compile(r"v?cpus?|processors?|memory|ram|disks?|hardware", re.IGNORECASE)
_NAME_KEY = re.compile(
    r"(vm|machine|computer|host|server|display)?[ _-]?name|vm|名前|.*名", re.IGNORECASE
)
_SIZE_KEY = re.compile(r"cpu|processor|memory|\bram|メモリ", re.IGNORECASE)
_MAX_NESTING, _MAX_KEY = 4, 60
_HYPER_V_CODES = {
    "State": {2: "Running", 3: "Off", 6: "Saved", 9: "Paused"},
    "ReplicationMode": {
        0: "None",
        1: "Primary",
        2: "Replica",
        3: "TestReplica",
        4: "ExtendedReplica",
    },
}
"""``ConvertTo-Json`` writes the numbers of these enumerations."""
_SEPARATORS = ",;\t|"
_CONSOLE_TABLE = re.compile(r"^(?=.*Name\b)[^,;\t|\n]*\n *-{2,}(?: +-{2,})+ *\r?$", re.MULTILINE)
"""Headings that are underlined one by one, as PowerShell shows a table."""
_SAMPLE_BYTES = 20_000
RVTOOLS_TABS = {
    "vInfo",
    "vCPU",
    "vMemory",
    "vDisk",
    "vPartition",
    "vNetwork",
    "vUSB",
    "vCD",
    "vFloppy",
    "vSnapshot",
    "vTools",
    "vSource",
    "vRP",
    "vCluster",
    "vHost",
    "vHBA",
    "vNIC",
    "vSwitch",
    "vPort",
    "dvSwitch",
    "dvPort",
    "vSC_VMK",
    "vDatastore",
    "vMultiPath",
    "vLicense",
    "vFileInfo",
    "vHealth",
    "vMetaData",
}
_READ_TABS = {
    "vInfo",
    "vMemory",
    "vDisk",
    "vPartition",
    "vHost",
    "vCPU",
    "vSnapshot",
    "vDatastore",
    "vUSB",
}
"""The other tabs are large and hold nothing that is needed."""


@dataclass(frozen=True)
class Table:
    """Rows of cells, and the line of the file that holds each row, counted from 1.

    ``tab`` is the sheet of a workbook, or the tab of RVTools that a file is named after. ``merged``
    holds the first and last cell of each merged range, as row and column from 0. If rows and
    columns were swapped, ``turned`` holds the original line of each column. ``struck`` holds the
    line, and the column from 0, of each cell that is struck through. ``title`` is the text above
    the headings. ``corner`` is the first cell, such as A7, if the sheet has several tables.
    """

    file: str
    tab: str
    rows: Sequence[Sequence[Cell]]
    lines: Sequence[int]
    merged: Sequence[tuple[tuple[int, int], tuple[int, int]]] = ()
    hidden: bool = False
    separator: str = ""
    turned: Sequence[int] = ()
    struck: frozenset[tuple[int, int]] = frozenset()
    title: str = ""
    corner: str = ""

    @property
    def file_and_sheet_name(self) -> str:
        """The table's name in messages: the file, the sheet of a workbook, and its corner."""
        name = f"{self.file}, {self.tab}" if self.tab and not self.separator else self.file
        return f"{name} ({self.corner})".lstrip() if self.corner else name


class Unreadable(Exception):
    """A file that cannot be read as a table; the attributes are those of a ``Problem``."""

    def __init__(self, code: str, expected: str = "", found: str = "", line: int = 1) -> None:
        super().__init__(code)
        self.code, self.expected, self.found, self.line = code, expected, found, line


def read_tables_and_problems(
    name: str, content: bytes, *, inside: bool = False, encoding: str = "", language: str = "en"
) -> Iterator[Table | Problem]:
    """Yield the tables of a file, and its problems and warnings.

    ``inside`` says that the file comes from an archive. It may then be a workbook, which is an
    archive too, but no other archive.
    """
    try:
        if content.startswith(_ARCHIVE):
            archive = _open_archive_within_size_limit(content)
            names = {*archive.namelist()}
            if "xl/workbook.xml" in names:
                marked = _check_sheet_sizes_and_find_marked_cells(archive)
                yield from _read_workbook_sheets(name, content, marked)
            elif inside or {"[Content_Types].xml", "mimetype"} & names:
                raise Unreadable("inventory-format")
            else:
                yield from _read_tables_in_archive(archive, encoding, language)
        elif content.startswith(_OLD_WORKBOOK):
            raise Unreadable("inventory-protected" if _ENCRYPTED in content else "inventory-format")
        elif content.strip():
            yield from _read_json_or_csv_file(name, content, encoding, language)
        elif _rvtools_tab_in_file_name(name) in ("", "vInfo"):  # another tab may well have no rows
            raise Unreadable("inventory-empty")
    except Unreadable as error:
        yield Problem(error.code, error.line, 1, error.expected, error.found, path=name)


def is_inventory_file_name(name: str) -> bool:
    """Return whether a file in an archive or folder should be read, judging by its name.

    The file needs the suffix of a table format. Hidden files and lock files are skipped.
    """
    return not name.startswith((".", "~$")) and PurePosixPath(name).suffix.lower() in _SUFFIXES


def _open_archive_within_size_limit(content: bytes) -> zipfile.ZipFile:
    try:
        archive = zipfile.ZipFile(io.BytesIO(content))
    except (zipfile.BadZipFile, ValueError, NotImplementedError):
        raise Unreadable("inventory-broken") from None
    if sum(entry.file_size for entry in archive.infolist()) > MAX_UNPACKED_BYTES:
        raise Unreadable("inventory-too-large", f"{MAX_UNPACKED_BYTES // 10**6} MB")
    return archive


def _read_tables_in_archive(
    archive: zipfile.ZipFile, encoding: str, language: str
) -> Iterator[Table | Problem]:
    files = [entry for entry in archive.infolist() if not entry.is_dir()]
    if len(files) > MAX_FILES:
        raise Unreadable("inventory-too-many-files", str(MAX_FILES), str(len(files)))
    unpacked = 0
    for file in files:
        name = PurePosixPath(file.filename).name
        if not is_inventory_file_name(name):
            continue
        if _rvtools_tab_in_file_name(name) in RVTOOLS_TABS - _READ_TABS:
            yield Table(name, _rvtools_tab_in_file_name(name), (), (), separator=",")
            continue
        unpacked += file.file_size
        if file.file_size > MAX_INPUT_BYTES or unpacked > _MAX_UNPACKED_LISTS:
            raise Unreadable("inventory-too-large", f"{MAX_INPUT_BYTES // 10**6} MB")
        try:
            content = archive.read(file)
        except (zipfile.BadZipFile, zlib.error, OSError, EOFError, NotImplementedError):
            yield Problem("inventory-broken", path=name)
        except RuntimeError:
            # it asks for a password
            yield Problem("inventory-protected", path=name)
        else:
            yield from read_tables_and_problems(
                name, content, inside=True, encoding=encoding, language=language
            )


def _check_sheet_sizes_and_find_marked_cells(
    archive: zipfile.ZipFile,
) -> dict[str, list[MarkedCell]]:
    """Return the cells that show a unit, an error or strikethrough, by the name of their sheet.

    Refuses a sheet with too many rows. Also refuses one with a very distant cell, because calamine
    allocates every cell up to it.
    """
    marked = {}
    try:
        formats = CellFormats(archive)
        for path in archive.namelist():
            if path.startswith("xl/worksheets/") and path.endswith(".xml"):
                _refuse_sheet_with_too_many_rows(archive, path)
                sheet = archive.read(path)
                if _FAR_OUT.search(sheet):
                    _refuse_sheet_with_too_large_area(sheet)
                if cells := [*formats.cells_with_unit_error_or_strikethrough(sheet)]:
                    marked[path] = cells
        paths = archive_paths_by_sheet_name(archive) if marked else {}
    except DAMAGED:
        raise Unreadable("inventory-broken") from None
    return {name: marked[path] for name, path in paths.items() if path in marked}


def _refuse_sheet_with_too_many_rows(archive: zipfile.ZipFile, path: str) -> None:
    """Refuse a sheet of too many filled rows before it is in memory."""
    rows = 0
    with archive.open(path) as stream:
        while chunk := stream.read(_CHUNK_BYTES):
            rows += len(_FILLED_ROW.findall(chunk))
            if rows > MAX_LINES:
                raise Unreadable("inventory-too-many-lines", f"{MAX_LINES:,}")


def _apply_shown_texts_and_find_struck_cells(
    rows: list[list[Cell]], cells: Sequence[MarkedCell]
) -> frozenset[tuple[int, int]]:
    """Put the texts that cells show into the rows; return line and column of each struck cell."""
    struck = set()
    for cell in cells:
        place = column_number(cell.letters) - 1
        if cell.text and 0 < cell.line <= len(rows) and place < len(rows[cell.line - 1]):
            rows[cell.line - 1][place] = cell.text
        if cell.struck:
            struck.add((cell.line, place))
    return frozenset(struck)


def _refuse_sheet_with_too_large_area(sheet: bytes) -> None:
    height = width = 1
    for cell in chain(re.finditer(_CELL, sheet), re.finditer(_UNNUMBERED, sheet)):
        letters, digits = cell[1][:9].decode() or "IZ", cell[2][:12].decode()
        height, width = max(height, int(digits)), max(width, column_number(letters))
        if height * width > MAX_CELLS:
            raise Unreadable("inventory-far-out", f"{MAX_CELLS:,}", letters + digits)


@entered_text_cache
def column_number(letters: str) -> int:
    """Return the number of a spreadsheet column: 1 for A, 27 for AA."""
    return reduce(lambda number, letter: number * 26 + ord(letter) - 64, letters.upper(), 0)


def _read_workbook_sheets(
    name: str, content: bytes, marked: Mapping[str, list[MarkedCell]]
) -> Iterator[Table]:
    try:
        import python_calamine  # native code: if it is blocked, text files still work
    except (ImportError, OSError) as error:
        raise Unreadable("inventory-no-reader", found=str(error)) from None
    try:
        workbook = python_calamine.CalamineWorkbook.from_filelike(io.BytesIO(content))
        skipped = RVTOOLS_TABS - _READ_TABS
        for tab in workbook.sheets_metadata:
            if tab.name in skipped:
                yield Table(name, tab.name, (), ())
            elif tab.typ == python_calamine.SheetTypeEnum.WorkSheet:
                sheet = workbook.get_sheet_by_name(tab.name)
                rows = sheet.to_python(skip_empty_area=False)
                if tab.name == "vInfo" and rows and {"CPUs", "Memory", "Host"} <= {*rows[0]}:
                    skipped |= {"vMemory"}  # it would only repeat it
                merged = sheet.merged_cell_ranges or ()
                hidden = tab.visible != python_calamine.SheetVisibleEnum.Visible
                struck = _apply_shown_texts_and_find_struck_cells(rows, marked.get(tab.name, ()))
                lines = range(1, len(rows) + 1)
                yield Table(name, tab.name, rows, lines, merged, hidden, struck=struck)
    except python_calamine.PasswordError:
        raise Unreadable("inventory-protected") from None
    except (python_calamine.CalamineError, OSError, ValueError):
        raise Unreadable("inventory-broken") from None


def _rvtools_tab_in_file_name(name: str) -> str:
    """Return the RVTools tab that a file is named after, as in ``RVTools_tabvInfo.csv``, if any."""
    tab = PurePosixPath(name).stem.rpartition("tab")[2]
    return tab if tab in RVTOOLS_TABS else ""


def _read_json_or_csv_file(
    name: str, content: bytes, encoding: str, language: str
) -> Iterator[Table | Problem]:
    is_json = _JSON.match(content[:_SAMPLE_BYTES].replace(b"\0", b"")) is not None
    if not is_json and next(islice(_FILLED_LINE.finditer(content), MAX_LINES, None), None):
        raise Unreadable("inventory-too-many-lines", f"{MAX_LINES:,}")
    if not is_json and max(map(content.count, _SEPARATORS.encode())) > _MAX_TEXT_CELLS:
        raise Unreadable("inventory-too-many-cells", f"{_MAX_TEXT_CELLS:,}")
    try:
        result = decode_file_content(content, (encoding,) if encoding else LIST_ENCODINGS[language])
    except UnicodeDecodeError as error:
        byte, line = f"0x{error.object[error.start]:02X}", content.count(b"\n", 0, error.start) + 1
        if b"\0" in content[:_SAMPLE_BYTES] and not encoding:
            raise Unreadable("inventory-no-table", found=byte) from None
        raise Unreadable("inventory-encoding", encoding or UTF_8, byte, line) from None
    if "\0" in result.text[:_SAMPLE_BYTES]:
        raise Unreadable("inventory-no-table", found="NUL")
    if result.code_page:
        example = _first_cell_beyond_ascii(result.text)
        yield Problem("inventory-encoding-guessed", 1, 1, example, result.code_page, path=name)
    text = result.text.lstrip("\ufeff").rstrip("\x1a")
    if _CONSOLE_TABLE.search(text[:_SAMPLE_BYTES]):
        raise Unreadable("inventory-console-table")
    yield from [_read_json_table(name, text)] if is_json else _read_csv_table(name, text)


def _first_cell_beyond_ascii(text: str) -> str:
    cells = (match[0] for match in re.finditer(r'[^,;\t"\r\n]{1,40}', text))
    return next((cell.strip() for cell in cells if not cell.isascii()), "")


def _read_json_table(name: str, text: str) -> Table:
    """Read JSON as ``ConvertTo-Json`` writes it: a row per object, a column per plain value."""
    if text.count("{") + text.count("[") + text.count(",") > _MAX_JSON_VALUES:
        raise Unreadable("inventory-too-many-cells", f"{_MAX_JSON_VALUES:,}")
    try:
        data = json.loads(text)
    except (ValueError, RecursionError) as error:
        raise Unreadable("inventory-json", line=getattr(error, "lineno", 1)) from None
    if isinstance(data, dict):
        data = _wrapped_list_of_machines(data) or [data]
    objects = [_with_nested_sizes_flattened(entry) for entry in data if isinstance(entry, dict)]
    plain = (str, int, float)
    keys = [*{key: 0 for entry in objects for key in entry if isinstance(entry[key], plain)}]
    if len(objects) > MAX_LINES:
        raise Unreadable("inventory-too-many-lines", f"{MAX_LINES:,}")
    if len(keys) > _MAX_COLUMNS:
        raise Unreadable("inventory-too-many-columns", f"{_MAX_COLUMNS:,}", f"{len(keys):,}")
    if len(keys) * len(objects) > _MAX_TEXT_CELLS:
        raise Unreadable("inventory-too-many-cells", f"{_MAX_TEXT_CELLS:,}")
    rows = [[_json_value_as_cell_text(key, entry.get(key)) for key in keys] for entry in objects]
    return Table(name, "", [keys, *rows], range(1, len(rows) + 2), separator=",")


def _wrapped_list_of_machines(outer: Mapping[str, object]) -> list[object]:
    """Return the one list of objects that stands beside heading fields, such as a date.

    Return an empty list if the outer object is itself a machine, which lists its disks or adapters.
    """
    lists = [
        (key, value)
        for key, value in outer.items()
        if value and isinstance(value, list) and isinstance(value[0], dict)
    ]
    if len(lists) != 1 or _NESTED_SIZES.fullmatch(lists[0][0]):
        return []
    entries = lists[0][1]
    is_named = any(map(_NAME_KEY.fullmatch, outer))
    has_sized_entries = any(map(_SIZE_KEY.search, entries[0]))
    return entries if has_sized_entries or not is_named or len(outer) <= _MAX_WRAPPER_KEYS else []


def _with_nested_sizes_flattened(entry: dict[str, object]) -> dict[str, object]:
    """Add the values within processors, memory and disks under headings such as "cpu count"."""
    flat = dict(entry)
    for key, value in entry.items():
        if _NESTED_SIZES.fullmatch(key):
            flat.update(_nested_values_with_paths(key, value, _MAX_NESTING))
    return flat


def _nested_values_with_paths(path: str, value: object, depth: int) -> Iterator[tuple[str, object]]:
    if isinstance(value, dict) and all(key.isdecimal() for key in value):
        value = list(value.values())  # Devices are keyed by their ids.
    if isinstance(value, list):
        value = {str(number): item for number, item in enumerate(value, 1)}
    if not isinstance(value, dict):
        yield path, value
    elif depth:
        for key, inner in value.items():
            yield from _nested_values_with_paths(f"{path} {key[:_MAX_KEY]}", inner, depth - 1)


def _json_value_as_cell_text(key: str, value: object) -> str:
    if isinstance(value, int) and not isinstance(value, bool) and key in _HYPER_V_CODES:
        return _HYPER_V_CODES[key].get(value, str(value))
    return str(value) if isinstance(value, (str, int, float)) else ""


def _read_csv_table(name: str, text: str) -> Iterator[Table | Problem]:
    separator = _detect_csv_separator(text)
    # the added empty line comes back as an empty row unless an open quotation swallows it
    source = chain(io.StringIO(text, newline=""), ["\n"])
    reader = csv.reader(source, delimiter=separator, skipinitialspace=True)
    rows, lines, line = [], [], 1
    row: list[str] = []
    try:
        for row in reader:
            if len(row) > _MAX_COLUMNS:
                counts = f"{_MAX_COLUMNS:,}", f"{len(row):,}"
                raise Unreadable("inventory-too-many-columns", *counts, line)
            if any(row) and not _is_type_or_separator_directive(row):
                rows.append(row)
                lines.append(line)
                if reader.line_num > line and any(
                    _has_cell_swallowed_rows(cell, separator) for cell in row
                ):
                    yield Problem("inventory-joined-lines", line, 1, path=name)
            line = reader.line_num + 1
    except csv.Error:
        raise Unreadable("inventory-quotation", line=line) from None
    if rows and rows[-1] is row:
        rows.pop()
        yield Problem("inventory-quotation", lines.pop(), 1, path=name)
    yield Table(name, _rvtools_tab_in_file_name(name), rows, lines, separator=separator)


def _has_cell_swallowed_rows(cell: str, separator: str) -> bool:
    """Return whether a cell runs from a stray quotation mark to another one in a later row.

    Ditto marks cause this, for example.
    """
    return cell.startswith((separator, "\r", "\n")) and cell.endswith(separator) and "\n" in cell


def _is_type_or_separator_directive(row: Sequence[str]) -> bool:
    """Return whether a row is the line that PowerShell or Excel writes above the headings."""
    return row[0].startswith(("#TYPE ", "sep="))


def _detect_csv_separator(text: str) -> str:
    """Return the separator that divides most of the first lines into the same number of cells."""
    head = re.sub(r'"[^"]*"', "", text[:_SAMPLE_BYTES])
    divided = (line for line in head.splitlines() if any(sign in line for sign in _SEPARATORS))
    lines = [line for line in divided if not line.startswith("#TYPE ")][:20]

    def consistent_separator_count(sign: str) -> int:
        counts = Counter(line.count(sign) for line in lines)
        return max((count * times for count, times in counts.items()), default=0)

    return max(_SEPARATORS, key=consistent_separator_count)
