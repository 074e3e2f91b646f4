"""The architect's choice between what machines are given and what they use."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from facts.design import Design
from facts.question_bank import by_id

_ANSWERS = (("sizing.processors", "measured"), ("sizing.disks", "used"))


class Basis(NamedTuple):
    """Whether cores may be saved by the measured load, and volumes by the used space."""

    load: bool = False
    used: bool = False


def basis_of(design: Design) -> Basis:
    """What a design is sized by."""
    return Basis(*(design.answers.get(question) == word for question, word in _ANSWERS))


def possible_basis(design: Design) -> Basis:
    """What its machines have figures to size by."""
    machines = [machine for workload in design.workloads for machine in workload.machines]
    return Basis(
        any(machine.busy_cores for machine in machines),
        any(machine.used_gb and machine.disk_gb for machine in machines),
    )


def with_basis(design: Design, basis: Basis) -> Design:
    """The design sized by another basis, without the proposals made for the old one."""
    answers = dict(design.answers)
    for (question, word), chosen in zip(_ANSWERS, basis, strict=True):
        answers.pop(question, None)
        answers |= {question: word} if chosen else {}
    ordered = {key: answers[key] for key in by_id("design") if key in answers}
    return replace(design, answers=ordered, proposed={})
