"""The keys of JSON results and parameter sheets, which later releases have to keep."""

from documents.handover.parameters.layout import KeyedTable
from documents.handover.workbooks.filled_workbook import read_sheets


def paths(data, above=""):
    if isinstance(data, dict):
        for key, value in data.items():
            yield f"{above}.{key}"
            yield from paths(value, f"{above}.{key}")
    elif isinstance(data, list):
        for value in data:
            yield from paths(value, f"{above}[]")


def value_keys(content):
    tables = map(KeyedTable, read_sheets("parameters.xlsx", content))
    return {key for table in tables for row in table.keys.values() for key in row.values()}
