"""The resources of a machine: what it is given, and what it was measured to use."""

from __future__ import annotations

from facts.value_class import value_class


@value_class
class Size:
    """The resources of a machine. A figure is None where nobody has stated or measured it.

    ``load`` is the physical cores that the machine needs by measurement, with the margin.
    ``stored`` is the GB planned for its dynamically expanding disks, where that is less than
    ``disk``.

    In a guest cluster, the ``disk`` of one node includes the ``shared`` disks of all nodes.
    ``direct`` GB of the shared disks are on an array that only guests use.
    """

    memory: float | None = None
    processors: int | None = None
    disk: float | None = None
    load: float | None = None
    stored: float | None = None
    iops: float | None = None
    iops_kind: str = ""
    shared: float = 0
    direct: float = 0
    used: float = 0
    """The GB in use on disks whose size is not known."""

    @property
    def least_disk_gb(self) -> float:
        """The GB of the machine's disks; without their size, the used space or 0."""
        return self.disk or self.used

    @property
    def own_disk_gb(self) -> float | None:
        """The GB of the machine's disks without those that a guest cluster shares."""
        return self.disk and self.disk - self.shared

    @property
    def gb_on_host_volumes(self) -> float:
        """The GB planned for the machine's disks on the hosts' volumes; 0 if unstated."""
        return (self.stored or self.disk or self.used) - self.direct
