"""What was measured of the machines of a design, and of the hosts that they leave."""

from __future__ import annotations

from dataclasses import dataclass

from facts.design import Design
from facts.sections.machines import MEASUREMENT_KINDS
from knowledge.estate.capacity.measured_use import planned_load
from knowledge.estate.planning.reader import number


@dataclass(frozen=True, slots=True)
class OldHosts:
    """The cores of the hosts that a site replaces, and how many of them were busy."""

    site: str
    cores: int
    busy_cores: int | None


@dataclass(frozen=True, slots=True)
class Measurements:
    """Sums over the listed machines; a ``measured_`` figure is over those with a measurement.

    ``load`` is ``busy_cores`` with their margins. An empty one of ``kinds`` is not stated.
    """

    processors: int
    measured_processors: int
    busy_cores: float
    load: float
    kinds: tuple[str, ...]
    disk_gb: float
    measured_disk_gb: float
    used_gb: float
    old_hosts: tuple[OldHosts, ...]

    def __bool__(self) -> bool:
        """Whether anything was measured, or is known of the old hosts."""
        return bool(self.measured_processors or self.used_gb or self.old_hosts)


def measurements_of(design: Design) -> Measurements:
    """The measurements in a design."""
    machines = [machine for workload in design.workloads for machine in workload.machines]
    loaded = [machine for machine in machines if machine.busy_cores]
    filled = [machine for machine in machines if machine.used_gb and machine.disk_gb]
    kinds = {machine.load_kind for machine in loaded}
    return Measurements(
        processors=sum(machine.processors or 0 for machine in machines),
        measured_processors=sum(machine.processors or 0 for machine in loaded),
        busy_cores=sum(machine.busy_cores for machine in loaded),
        load=sum(planned_load(machine) or 0 for machine in loaded),
        kinds=tuple(kind for kind in (*MEASUREMENT_KINDS, "") if kind in kinds),
        disk_gb=sum(machine.disk_gb or 0 for machine in machines),
        measured_disk_gb=sum(machine.disk_gb or 0 for machine in filled),
        used_gb=sum(machine.used_gb or 0 for machine in filled),
        old_hosts=tuple(
            OldHosts(site.name, cores, number(site.answers.get("old_hosts.busy_cores", "")))
            for site in design.sites
            if (cores := number(site.answers.get("old_hosts.cores", "")))
        ),
    )
