"""Seeded sheets with several tables, each with the machines and hosts that were put into it."""

import csv
import io
import random
from dataclasses import dataclass, field

from tests.support.inputs.workbooks import workbook

HEADINGS = {
    "en": {
        "name": ("Name", "VM", "Server Name", "VM Name"),
        "processors": ("vCPU", "CPUs", "Cores"),
        "memory": ("Memory", "RAM"),
        "disk": ("Disk", "Storage"),
        "system": ("OS", "Guest OS"),
        "notes": ("Notes",),
    },
    "ja": {
        "name": ("サーバー名", "仮想マシン名", "ホスト名"),
        "processors": ("vCPU", "CPU数", "コア数"),
        "memory": ("メモリ", "メモリ容量"),
        "disk": ("ディスク", "ディスク容量"),
        "system": ("OS", "ゲストOS"),
        "notes": ("備考",),
    },
}
TITLES = {
    "en": ("London", "Branch office", "Production"),
    "ja": ("■東京本社", "【大阪支社】", "福岡"),
}
TOTALS = {"en": "Total", "ja": "合計"}
HOST_TABLES = {
    "en": (
        ("", ["ComputerName", "LogicalCPUCount", "TotalMemory (GB)"]),
        ("Hyper-V hosts", ["Name", "Cores", "Memory (GB)"]),
    ),
    "ja": (("■物理ホスト一覧", ["ホスト名", "コア数", "メモリ(GB)"]),),
}


@dataclass
class Sheet:
    """Cells by row and column from 0, and what a reader should find in them."""

    cells: dict = field(default_factory=dict)
    machines: dict = field(default_factory=dict)
    """The line, processors, memory and disk space of each machine, by name."""
    strays: dict = field(default_factory=dict)
    """The line of each machine whose headings nobody could understand, by name."""
    hosts: set = field(default_factory=set)

    def put(self, top, left, rows):
        for row, cells in enumerate(rows, top):
            self.cells |= {(row, place): cell for place, cell in enumerate(cells, left)}
        return top + len(rows), left + max(map(len, rows))

    def file(self, form):
        height, width = (max(place[axis] for place in self.cells) + 1 for axis in (0, 1))
        rows = [[self.cells.get((row, at), "") for at in range(width)] for row in range(height)]
        if form == "xlsx":
            return "list.xlsx", workbook({"Sheet1": rows})
        text = io.StringIO()
        csv.writer(text).writerows(rows)
        return "list.csv", text.getvalue().encode()


def random_sheet(seed, language):
    """Return two to four bands of tables, some of them with a second table beside the first."""
    chance, sheet = random.Random(seed), Sheet()
    top = chance.choice((0, 0, 2, 35))
    for band in range(chance.randint(2, 4)):
        kind = chance.choice(("machines",) * 4 + ("hosts", "strays")) if band else "machines"
        left = chance.choice((0, 0, 1, 3))
        if kind == "machines":
            bottom, right = _put_machines(sheet, chance, language, top, left)
            if chance.random() < 0.3:
                beside = top + chance.choice((0, 0, 1, 2)), right + chance.randint(1, 2)
                bottom = max(bottom, _put_machines(sheet, chance, language, *beside)[0])
        elif kind == "hosts":
            bottom = _put_hosts(sheet, chance, language, top, left)
        else:
            bottom = _put_strays(sheet, top + 1, left)
        top = bottom + chance.choice((0, 1, 1, 3))
    return sheet


def _put_machines(sheet, chance, language, top, left):
    fields = ["name", "processors", "memory", "disk"]
    fields += chance.sample(("system", "notes"), chance.randint(0, 2))
    if chance.random() < 0.5:
        chance.shuffle(fields)
    unit, factor = chance.choice((("GB", 1), ("GB", 1), ("MB", 1024)))
    headings = {name: chance.choice(HEADINGS[language][name]) for name in fields}
    headings["memory"] += f" ({unit})"
    headings["disk"] += " (GB)"
    rows = [[chance.choice(TITLES[language])]] if chance.random() < 0.5 else []
    rows.append([headings[name] for name in fields])
    sums = {"processors": 0, "memory": 0, "disk": 0}
    for _ in range(chance.choice((1, 2, 3, 5, 33))):
        if chance.random() < 0.05:
            rows.append([""])
        name = f"{chance.choice(('APP', 'sql', 'web-'))}{len(sheet.machines) + 1:02}"
        sizes = chance.choice((1, 2, 4, 8)), chance.choice((2, 8, 16, 64)), chance.randint(40, 900)
        sheet.machines[name] = (top + len(rows) + 1, *sizes)
        values = {"processors": sizes[0], "memory": sizes[1] * factor, "disk": sizes[2]}
        sums = {size: sums[size] + values[size] for size in sums}
        values |= {
            "name": name,
            "system": chance.choice(("Windows Server 2022", "Ubuntu 22.04", "")),
            "notes": chance.choice(("", "Core", "Server", "メモリ増設")),
        }
        rows.append([values[name] for name in fields])
    if chance.random() < 0.3:
        rows.append([{"name": TOTALS[language], **sums}.get(name, "") for name in fields])
    return sheet.put(top, left, rows)


def _put_hosts(sheet, chance, language, top, left):
    title, headings = chance.choice(HOST_TABLES[language])
    names = [f"metal{len(sheet.hosts) + number}" for number in (1, 2)]
    sheet.hosts.update(names)
    return sheet.put(top, left, [[title], headings, *([name, 32, 512] for name in names)])[0]


def _put_strays(sheet, top, left):
    names = [f"alt{len(sheet.strays) + number}" for number in (1, 2)]
    sheet.strays |= {name: line for line, name in enumerate(names, top + 2)}
    rows = [
        ["Rechner", "Kerne", "Speicher (MB)", "Platte"],
        *([name, 2, 4096, 80] for name in names),
    ]
    return sheet.put(top, left, rows)[0]
