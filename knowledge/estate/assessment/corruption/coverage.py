"""Whether the backup holds all the data of a workload."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from facts.question_bank import UNKNOWN
from knowledge.estate.blueprint.backup import METHOD, SHARED_METHOD
from knowledge.estate.blueprint.model import AnswerKey, Blueprint, Workload
from knowledge.estate.planning.iscsi_disks import holds_iscsi_disks

DATA_OUTSIDE = "data_outside"
_ABSENT = {"none": "no_backup", "checkpoints": "checkpoints_only"}
_DISKS = "second_copy.data"


@dataclass(frozen=True, slots=True)
class Coverage:
    """What a backup leaves out of a workload, and the answers that would tell."""

    gaps: Mapping[AnswerKey, str]
    """Each method of backup that falls short, with the fact that the rules read."""
    missing: tuple[AnswerKey, ...]

    @property
    def has_backup(self) -> bool:
        """Whether there is anything to restore."""
        return all(gap == DATA_OUTSIDE for gap in self.gaps.values())


def coverages(blueprint: Blueprint) -> dict[str, Coverage]:
    """Return the coverage of every workload."""
    workloads = blueprint.workloads
    # Where guests use iSCSI and no workload says that it does, any that keeps data may.
    suspected = {name for name, site in blueprint.sites.items() if site.backup.guests_use_iscsi}
    suspected -= {
        workloads[name].site for name in workloads if holds_iscsi_disks(blueprint.entities[name])
    }
    return {
        name: _coverage(
            blueprint, workload, is_suspected=workload.stateful and workload.site in suspected
        )
        for name, workload in workloads.items()
    }


def _coverage(blueprint: Blueprint, workload: Workload, *, is_suspected: bool) -> Coverage:
    entity, method = blueprint.entities[workload.name], blueprint.sites[workload.site].backup.method
    if _DISKS in entity.answers:
        is_outside = entity.answers[_DISKS] not in ("virtual-disks", UNKNOWN)
    else:
        is_outside = is_suspected or any("raw-disk" in vm.obstacles for vm in entity.machines)
    parts = [(AnswerKey("site", workload.site, METHOD), method, is_outside)]
    has_method = SHARED_METHOD in entity.answers or method not in (*_ABSENT, UNKNOWN)
    if workload.guest_layer == "guest-cluster" and has_method:
        storage = blueprint.choice("guest_storage", workload.name).option
        shared = str(entity.answers.get(SHARED_METHOD, method))
        parts.append(
            (AnswerKey("workload", workload.name, SHARED_METHOD), shared, storage != "vhd-set")
        )
    gaps, missing = {}, list(_open_answers(blueprint, workload))
    for key, how, is_hidden_from_host in parts:
        if how == UNKNOWN:
            missing.append(key)
        elif how in _ABSENT:
            gaps[key] = _ABSENT[how]
        elif is_hidden_from_host and how != "in-guests":
            gaps[key] = DATA_OUTSIDE
    return Coverage(gaps, tuple(missing))


def _open_answers(blueprint: Blueprint, workload: Workload) -> Iterator[AnswerKey]:
    """Yield the unknown answers that decide what data a workload has and needs."""
    answers = blueprint.entities[workload.name].answers
    for question in ("product", "deployment", _DISKS):
        if answers.get(question) == UNKNOWN:
            yield AnswerKey("workload", workload.name, question)
    yield from (key for key in workload.unknown if key.question in ("connected", "trust"))
    if {"guest_layer", "guest_storage"}.intersection(workload.undecided):
        yield from blueprint.unknown_near(workload.name, {workload.site})
