"""The resources of a machine: what it is given, and what it was measured to use."""

from __future__ import annotations

from facts.value_class import value_class


@value_class
class Size:
    """A figure is None where nobody has stated or measured it.

    ``load`` is the physical cores that it needs by measurement, with the margin. ``stored`` is the
    GB planned for its dynamically expanding disks, where that is less than ``disk``.
    One node of a guest cluster carries the ``shared`` disks of all in its ``disk``; ``direct`` GB
    of them lie on an array that only guests use.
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

    @property
    def on_volume(self) -> float:
        """The GB that its disks are planned to take on the hosts' volumes; 0 if unstated."""
        return (self.stored or self.disk or 0) - self.direct
