"""Files as our export script writes them, and the command line's import and update of files."""

import csv
import io
from dataclasses import replace

from documents.summaries.imported_inventory import ImportOptions, import_inventory_files
from facts.design_file import parse, write

_HOST = {"schema": "hv-inventory/2", "host_build": 20348, "host_cores": 24, "host_memory_gb": 256}
_VM = {
    "state": "Running",
    "processors": 2,
    "memory_gb": 8,
    "generation": 2,
    "guest_system": "Windows Server 2022 Standard",
    "disk_gb": 100,
    "replication_mode": "None",
}
_COLUMNS = (
    *("cluster", "cluster_storage", "host", *_HOST),
    *("name", "id", "clustered", *_VM, "replication_seconds"),
)


def vm(name, **cells):
    return _VM | {"name": name, "id": f"id-of-{name}"} | cells


def primary(name, seconds=300):
    return vm(name, replication_mode="Primary", replication_seconds=seconds)


def replica(name, seconds=300, mode="Replica"):
    return vm(name, state="Off", replication_mode=mode, replication_seconds=seconds)


def export(cluster, hosts, **host_cells):
    """The file of a cluster, or of a standalone host if ``cluster`` is empty; VMs are by host."""
    place = _HOST | {"cluster": cluster, "cluster_storage": cluster and "iscsi"} | host_cells
    rows = [
        place | {"host": host} | (machine and {"clustered": bool(cluster)} | machine)
        for host, machines in hosts.items()
        for machine in machines or [{}]
    ]
    return f"{cluster or next(iter(hosts))}.csv", csv_bytes(_COLUMNS, rows)


def csv_bytes(columns, rows):
    text = io.StringIO()
    table = csv.DictWriter(text, columns)
    table.writeheader()
    table.writerows(rows)
    return text.getvalue().encode()


def imported_text(*files):
    return import_inventory_files(files, "en").design


def update(text, *files, language="en"):
    """The outcome of ``import FILES --update``, with the new text and the summary."""
    options = ImportOptions(existing=(parse(text).design, text))
    return import_inventory_files(files, language, options)


def with_answers(text, name, answers):
    """The design with other answers for one workload; None removes an answer."""
    design = parse(text).design
    old = design.workload(name)
    merged = {key: value for key, value in (old.answers | answers).items() if value is not None}
    workloads = (
        replace(each, answers=merged) if each is old else each for each in design.workloads
    )
    return write(replace(design, workloads=tuple(workloads)))
