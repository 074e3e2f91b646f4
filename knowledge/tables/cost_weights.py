"""The relative weights by which hosts, editions and whole order lists are compared.

They have no currency: the list price of a Datacenter core licence counts as 100.
"""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from functools import cache

from facts.sections.prices import Kind
from knowledge.guidance import figure, guidance

WEIGHTS = (
    "relative-weights-of-hosts",
    "relative-weights-of-storage",
    "relative-weights-of-networks",
    "relative-weights-of-azure",
)
OVERHEAD = "storage-is-bought-with-its-overhead"
LIST_PRICES = {Kind.WINDOWS_LICENCE: "windows-list-prices", Kind.SQL_LICENCE: "sql-list-prices"}
Amounts = Mapping[str, float]
"""What something consists of, by the names of the weights."""
_LEAST_CORES = "servers-are-licensed-by-core"
_GB_PER_TB = 1000


@cache
def weight_range(name: str) -> tuple[float, float]:
    """Return the lowest and the highest cost weight of one unit."""
    ranges = {key: value for record in WEIGHTS for key, value in guidance()[record].values.items()}
    low, high = str(ranges[name.replace("-", "_")]).split("-")
    return float(low), float(high)


def midpoint_weight(amounts: Amounts) -> float:
    """Return the total cost weight of some amounts, each at the middle of its range."""
    return sum(amount * sum(weight_range(name)) / 2 for name, amount in amounts.items())


def lowest_and_highest_weight(amounts: Amounts) -> tuple[float, float]:
    """Return the lowest and the highest total weight; amounts may be negative."""
    ends = [[amount * end for end in weight_range(name)] for name, amount in amounts.items()]
    return sum(map(min, ends)), sum(map(max, ends))


def usd_per_core_by_edition(kind: Kind) -> dict[str, Decimal]:
    """Return the list price in US dollars per core, by edition."""
    values = dict(guidance()[LIST_PRICES[kind]].values)
    cores = int(values.pop("cores"))
    return {edition: Decimal(price) / cores for edition, price in values.items()}


def core_licence_amounts(kind: Kind, edition: str) -> Amounts:
    """Return one core licence as a multiple of a Datacenter core licence, by list price."""
    unit = usd_per_core_by_edition(Kind.WINDOWS_LICENCE)["datacenter"]
    return {"licence": float(usd_per_core_by_edition(kind).get(edition, 0) / unit)}


def bare_server_amounts(cores: int, memory_gb: int) -> Amounts:
    """Return the amounts of a server without drives, ports and licences."""
    return {"server": 1, "core": cores, "memory-gb": memory_gb}


def raw_capacity_amounts(terabytes: float, *, hard_disks: bool) -> Amounts:
    """Return the amounts of raw capacity; hard disks come with their flash cache."""
    if hard_disks:
        return {"hdd-tb": terabytes, "flash-tb": terabytes * figure(OVERHEAD, "cache") / 100}
    return {"flash-tb": terabytes}


def capacity_drive_amounts(size_gb: int, *, hard_disk: bool) -> Amounts:
    """Return the amounts of one capacity drive and its bay."""
    return {"drive": 1, **raw_capacity_amounts(size_gb / _GB_PER_TB, hard_disks=hard_disk)}


def licensed_host_amounts(cores: int, memory_gb: int) -> Amounts:
    """Return the amounts of a host with its ports and Datacenter licences, to compare sizes.

    The cores are raised to the minimum that must be licensed.
    """
    cores = max(cores, figure(_LEAST_CORES, "cores"))
    ports = 2 * figure("house-size-of-a-host", "ports")  # in the host and in the switch
    return {**bare_server_amounts(cores, memory_gb), "port": ports, "licence": cores}


@cache
def host_weight(cores: int, memory_gb: int) -> float:
    """Return the cost weight of a host with ports and licences, at the middle of the ranges."""
    return midpoint_weight(licensed_host_amounts(cores, memory_gb))
