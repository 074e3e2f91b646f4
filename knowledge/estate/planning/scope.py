"""What a design covers of the machines that were found."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from facts.design import Design
from facts.inventory.cells.guest_systems import is_desktop
from facts.sections.left_out import REASONS


@dataclass(frozen=True, slots=True)
class Scope:
    """``planned`` counts the listed machines in workloads, ``desktops`` those with Windows clients.

    ``left_out`` names the other machines by reason.
    """

    planned: int
    desktops: int
    left_out: Mapping[str, tuple[str, ...]]

    @property
    def staying(self) -> int:
        """How many machines are left out."""
        return sum(map(len, self.left_out.values()))

    @property
    def found(self) -> int:
        """How many machines are listed at all."""
        return self.planned + self.staying


def scope_of(design: Design) -> Scope:
    """The scope of a design."""
    machines = [machine for workload in design.workloads for machine in workload.machines]
    left_out = {
        reason: names
        for reason in REASONS
        if (names := tuple(own.machine.name for own in design.left_out if own.reason == reason))
    }
    return Scope(len(machines), sum(is_desktop(vm.system) for vm in machines), left_out)


def is_desktop_estate(desktops: int, machines: int) -> bool:
    """Whether most of some machines are desktops, and more than a stray one."""
    return desktops > 1 and 2 * desktops > machines
