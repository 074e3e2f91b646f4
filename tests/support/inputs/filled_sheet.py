"""Designs of each kind of storage, and parameter sheets filled in for them."""

import io
import itertools
import json
import zipfile
from collections import defaultdict
from collections.abc import Callable
from functools import cache
from xml.etree import ElementTree

from documents.handover.parameters.reading import read_parameter_sheet
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from documents.handover.workbooks.spreadsheet import KEYS
from facts.design_file import parse
from knowledge.reasoning.advisor import advise

_MAIN = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
Filler = Callable[[tuple[str, ...]], str]
_SAN = "host_release: 2022, adapters_speed: from-10, stop_action: shut-down, "
_FC = _SAN + "host_count: 2, shared_storage: {fc-san: yes}, "
_S2D = (
    "host_release: 2025, host_edition: datacenter, adapters: 4, adapters_speed: rdma, "
    "shared_storage: {s2d: yes}, s2d: {drives: 8, drive_gb: 3840, network: rdma-25}, "
)
_COPY = ", survive: {site: yes}, disaster: {loss: 15 min, outage: 4 h}, "
DESIGNS = {
    "iscsi": (
        [
            _SAN + "host_count: 3, adapters: 4, host_cores: 32, host_memory: 200, "
            "volume_gb: 3000, shared_storage: {iscsi: yes}"
        ],
        "",
    ),
    "s2d": ([_S2D + "host_count: 2"], ""),
    "replica": (
        [_FC + "adapters: 2", _FC.replace("from-10", "below-10") + "adapters: 8, role: dr"],
        _COPY + "second_copy: {site: DR, back_to: up-to-15}",
    ),
    "campus": (
        [
            _S2D + "host_count: 4, witness: {two_places: yes, azure: yes}, "
            "places: {replication: none, round_trip: up-to-1}"
        ],
        "",
    ),
    "workgroup": ([_S2D + "host_count: 2, host_trust: workgroup, witness: {share: device}"], ""),
    "standalone": (
        [_SAN + "host_count: 2, host_trust: workgroup"],
        ", tolerated: {loss: 15 min, outage: 4 h}",
    ),
}
"""The answers of each site, and more answers of the workload APP."""


@cache
def design_advice(name, *replacements):
    sites, more = DESIGNS[name]
    size = "site: Main, guest_system: 2022, memory: 8, processors: 2, disk_gb: 100"
    lines = [
        "schema: 1",
        "replication_encryption: yes",
        "sites:",
        *(f"- {{name: {site}, {text}}}" for site, text in zip(("Main", "DR"), sites, strict=False)),
        "workloads:",
        f"- {{name: APP, product: other, instances: 1, {size}{more}}}",
        f"- {{name: AD, product: ad-domain-controller, instances: 3, {size}}}",
    ]
    text = "\n".join(lines)
    for old, new in replacements:
        text = text.replace(old, new)
    return advise(parse(text).design, "2026-11-22")


def filled(sheet: bytes, fill: Filler) -> bytes:
    """The workbook after somebody has written into every cell that has a key."""
    target = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(sheet)) as old, zipfile.ZipFile(target, "w") as new:
        strings = [
            "".join(one.itertext())
            for one in ElementTree.fromstring(old.read("xl/sharedStrings.xml"))
        ]
        for name in old.namelist():
            content = old.read(name)
            if name.startswith("xl/worksheets/"):
                content = _written(content, strings, fill)
            new.writestr(name, content)
    return target.getvalue()


def _written(sheet: bytes, strings: list[str], fill: Filler) -> bytes:
    tree = ElementTree.fromstring(sheet)
    rows = [[*row] for row in tree.iter(f"{_MAIN}row")]

    def said(cell: ElementTree.Element) -> str:
        value = cell.findtext(f"{_MAIN}v", "")
        return strings[int(value)] if cell.get("t") == "s" else value

    head = next(([said(cell) for cell in row] for row in rows if KEYS in map(said, row)), None)
    if head is None:
        return sheet
    for row in rows:
        keys = said(row[-1]) if len(row) == len(head) else ""
        if not keys.startswith("{"):
            continue
        for label, key in json.loads(keys).items():
            cell = row[head.index(label)]
            for part in [*cell]:
                cell.remove(part)
            cell.set("t", "inlineStr")
            inline = ElementTree.SubElement(cell, f"{_MAIN}is")
            ElementTree.SubElement(inline, f"{_MAIN}t").text = fill(tuple(key))
    return ElementTree.tostring(tree)


def usual(changes=None) -> Filler:
    """The least that somebody has to write. ``changes`` are by key without cluster, or by kind."""
    clusters = defaultdict(itertools.count(1).__next__)
    segments = defaultdict(list)
    luns = itertools.count(1)
    networks = {"management": 10, "csv": 20, "live-migration": 30, "iscsi-host": 40}

    def fill(key):
        cluster, kind, place = clusters[key[0]], key[1], key[2:]
        if kind == "subnet":
            segments[key[:3]].append(key)
            text = f"10.{cluster}.{networks[place[0]] + len(segments[key[:3]])}.0/24"
        elif kind.endswith("-address") and not segments[key[0], "subnet", "management"]:
            text = f"10.{cluster}.11.{10 if kind == 'cluster-address' else 9}"
        elif kind == "vlan":
            text = str(networks.get(place[0], 50))
        elif kind == "volume-disk":
            text = f"lun{next(luns)}"
        else:
            text = {
                "name-pattern": f"C{cluster}-##",
                "domain": "example.test",
                "organizational-unit": "OU=Hosts,DC=example,DC=test",
                "dns-suffix": "example.test",
                "dns-servers": "10.0.0.53, 10.0.0.54",
                "adapter": f"NIC{key[-1]}",
                "team-interface": f"Team {key[-1]}",
                "witness": f"witness{cluster}",
                "iscsi-target": "iqn.2026-01.test.example:array",
                "iscsi-portal": f"10.{cluster}.4{key[-1]}.200",
                "second-portal": f"10.{cluster}.4{key[-1]}.201",
                "chap-user": "hosts",
                "mpio-vendor": "VENDOR",
                "mpio-product": "ARRAY",
                "replica-folder": "C:\\ClusterStorage\\Volume1",
                "replica-certificate": f"AB{cluster}" + "".join(place),
                "machine": "".join(place),
            }.get(kind, "")
        return (changes or {}).get(key[1:], (changes or {}).get(kind, text))

    return fill


def read_filled(advice, changes=None):
    content = filled(parameter_sheet_xlsx(advice, "en"), usual(changes))
    return read_parameter_sheet("p.xlsx", content, "en", advice)
