"""The infrastructure parts that a recovery relies on, besides hosts and machines."""

from __future__ import annotations

from enum import StrEnum

from facts.kinds.storage_kinds import StorageTrait, storage_kind_ids_with_trait
from facts.value_class import value_class

ARRAYS = storage_kind_ids_with_trait(StorageTrait.ARRAY)
"""The kinds of storage that are a device apart from the hosts."""
BLOCK_STORAGE = "block"
"""The type of an array whose connection to its file server is left to the supplier."""
BUILDINGS = (1, 2)
ALTERNATE = "alternate-share"
"""The type of the witness that a DAG uses only after a switchover."""


class PartKind(StrEnum):
    """What a part is."""

    ARRAY = "array"
    STORAGE_SWITCH = "storage-switch"
    STORAGE_SOFTWARE = "storage-software"
    FILE_SERVER = "file-server"
    REPLICATION_LICENCE = "replication-licence"
    REPLICATION_SOFTWARE = "replication-software"
    LOAD_BALANCER = "load-balancer"
    GPU = "gpu"
    USB_SERVER = "usb-server"
    WITNESS = "witness"
    ARBITER = "arbiter"
    LINE = "line"
    BACKUP = "backup"
    BACKUP_STORE = "backup-store"
    AZURE = "azure"
    SMALL_SERVER = "small-server"
    WITNESS_NAS = "witness-nas"
    AZURE_CONTROLLER = "azure-controller"


class Duty(StrEnum):
    """What a small server beside the hosts is for: a domain controller, witness shares, or both."""

    CONTROLLER = "controller"
    WITNESS = "shares"
    BOTH = "controller-and-shares"
    BOTH_IN_VMS = "controller-and-shares-in-vms"


class Ownership(StrEnum):
    """Whether a part is owned, new or unknown; the order list names, orders or asks about it."""

    OWNED = "owned"
    NEW = "new"
    UNKNOWN = "unknown"


class Area(StrEnum):
    """A site of the design, a third place that is none of them, or Azure."""

    SITE = "site"
    THIRD = "third-place"
    AZURE = "azure"


@value_class
class PartLocation:
    """Where a part is located. ``building`` is one of ``BUILDINGS`` at a site with two, else 0."""

    area: Area
    site: str = ""
    building: int = 0


THIRD_PLACE, AZURE = PartLocation(Area.THIRD), PartLocation(Area.AZURE)


def place_of_site(site: str) -> PartLocation:
    """Return the place that means a whole site, which is where links to other places end."""
    return PartLocation(Area.SITE, site)


@value_class
class Part:
    """``count`` identical devices or services in one place, on the order list of ``site``.

    ``of`` is the type of an array, witness or GPU. A link leads from ``place`` to the place ``to``.
    If a link carries no copy, ``of`` is its purpose: ``directory``, ``dependency`` or ``witness``.
    Of a small server, it is the ``Duty``.

    ``clusters`` are the clusters whose hosts use the part, and ``workloads`` the workloads whose
    guests or copies use it. ``ports`` is the number of ports in use on a set of switches, or the
    number that an array takes. A backup is at most ``interval_s`` old.
    """

    kind: PartKind
    site: str
    place: PartLocation
    state: Ownership
    of: str = ""
    count: int = 1
    clusters: tuple[str, ...] = ()
    workloads: tuple[str, ...] = ()
    to: PartLocation | None = None
    ports: int = 0
    interval_s: int | None = None
    file_server_nodes: int = 0
    """The number of Windows servers that share out an array's disks; 0 if it has none."""
    new_vms: tuple[int, ...] = ()
    """Of Site Recovery, the number of VMs in each of the ``workloads`` that it has yet to cover."""

    @property
    def device_type(self) -> str:
        """The type as a supplier sells it: behind a file server an array offers only disks."""
        return BLOCK_STORAGE if self.file_server_nodes else self.of
