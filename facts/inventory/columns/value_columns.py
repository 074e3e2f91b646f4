"""Columns that are recognised by their values, and questions about those that may matter."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence

from facts.inventory import products
from facts.inventory.columns.meanings import meaning, named
from facts.inventory.hypervisors import is_hardware_maker, is_platform_name
from facts.inventory.records import Column, ColumnQuestion
from facts.inventory.scope_words import is_refusal, is_yes_or_no, names_a_move, stated_reason
from facts.inventory.tables import Cell
from facts.scalars import MAX_NAME_LENGTH

_MAX_VALUES = 20
"""A column of categories has no more distinct values."""
_MAX_TEXTS = 200
_OF_THE_FUTURE = re.compile("target|destination|new|tobe|future|planned|移行[先後]|新|次期|更改後")
_OF_SOMETHING_ELSE = re.compile(
    "backup|monitor|licen|warranty|support|contract|agent|tools|snapshot|patch|virus|^os|^dr|replica"
    "|domain|dns|owner|team|folder|path|network|datastore|pool"
    "|バックアップ|監視|ライセンス|保守|サポート|契約|パッチ|ウイルス|ドメイン|担当|部署"
)
_OF_SCOPE = re.compile("migrat|scope|move|keep|移行|更改|移設|継続|リプレ")
_OF_KIND = re.compile("(server|vm)(type|category)|サーバー?(種別|区分|分類)")
_Rows = Sequence[Sequence[Cell]]


def columns_by_values(
    free: Mapping[int, str], rows: _Rows, known: Mapping[str, Column]
) -> dict[str, Column]:
    """The columns of the platform, scope, life cycle and description that no heading names."""
    tests: dict[str, Callable[[str, set[str]], bool]] = {
        "hypervisor": _names_platforms,
        "scope": _names_moves,
        "lifecycle": _names_retired,
    }
    if known.keys().isdisjoint(("role", "description")):
        tests["description"] = _names_products
    columns: dict[str, Column] = {}
    for place, name, values in _filled(free, rows):
        for field, test in tests.items():
            if field not in known and field not in columns and test(name, values):
                columns[field] = Column(place, free[place])
                break
    return columns


def scope_questions(free: Mapping[int, str], rows: _Rows) -> Iterator[ColumnQuestion]:
    """Ask about an unread column of yes and no whose heading speaks of the migration."""
    likely = {place: text for place, text in free.items() if _OF_SCOPE.search(named(text)[0])}
    for place, _, values in _filled(likely, rows):
        refusals = {*filter(is_refusal, values)}
        if refusals and 2 * sum(map(is_yes_or_no, values)) > len(values):
            cells = ((index, row[place]) for index, row in enumerate(rows) if place < len(row))
            refused = frozenset(index for index, cell in cells if str(cell) in refusals)
            yield ColumnQuestion("scope", place, rows=refused)


def may_hold_remarks(heading: str) -> bool:
    """Whether a column may speak of the machine itself, not of its backup or its disks."""
    return not (_OF_SOMETHING_ELSE.search(named(heading)[0]) or meaning(heading).resource)


def _filled(free: Mapping[int, str], rows: _Rows) -> Iterator[tuple[int, str, set[str]]]:
    for place, heading in free.items():
        if heading and may_hold_remarks(heading):
            cells = {row[place] for row in rows if place < len(row)} - {""}
            if cells and len(cells) <= _MAX_TEXTS:
                yield place, named(heading)[0], {*map(str, cells)}


def _names_platforms(name: str, values: set[str]) -> bool:
    if len(values) > _MAX_VALUES or _OF_THE_FUTURE.search(name) or _OF_SCOPE.search(name):
        return False
    others = [cell[:MAX_NAME_LENGTH] for cell in values if not is_hardware_maker(cell)]
    return 0 < len(others) <= 2 * sum(map(is_platform_name, others))


def _names_moves(_: str, values: set[str]) -> bool:
    return any(map(names_a_move, values))


def _names_retired(_: str, values: set[str]) -> bool:
    return len(values) <= _MAX_VALUES and any(map(stated_reason, values))


def _names_products(name: str, values: set[str]) -> bool:
    """Two different products are no chance, nor is one under a heading such as "Server type"."""
    texts = (cell[:MAX_NAME_LENGTH] for cell in values if not re.fullmatch(r"[\w.-]+\d", cell))
    return len({products.by_role(text)[0] for text in texts} - {""}) > (not _OF_KIND.search(name))
