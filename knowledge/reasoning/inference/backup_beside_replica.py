"""A replica on another host for a host failure, and an off-site backup for the loss of the site.

A backup displaces nothing, so both are built. The replica is then the second copy, since its
settings, tasks and scripts follow that decision, and the backup stands beside it.
"""

from __future__ import annotations

from dataclasses import replace

from knowledge.decisions import BACKUP_RESTORE, HYPER_V_REPLICA, NEEDS_A_COPY
from knowledge.reasoning.engine.stage_runner import Findings
from knowledge.verdicts import Judgement, all_of, equals, is_taken, workable

FIELD = "backup_beside_replica"
_TOPIC, _REPLICA = "second_copy", HYPER_V_REPLICA.option
_READS = ("survive_site", "target_kind", "guest_layer_chosen", "offsite_backup")


def put_backup_beside_replica(workload: Findings) -> None:
    """Add whether a replica within the site could leave the loss of the site to the backup."""
    values, need = workload.fact.values, workload.settle(NEEDS_A_COPY)
    # the objections to the backup of a guest cluster come only in the next stage
    plain = equals(equals(values["guest_layer_chosen"], "guest-cluster"), "no")
    serves = workable(workload.weights(_TOPIC, BACKUP_RESTORE))
    outcome = all_of([str(need.value), equals(values["target_kind"], "other-host"), plain, serves])
    against = workload.opinions([(_TOPIC, BACKUP_RESTORE)])
    read = [fact.field for reason in against for fact in reason.facts]
    workload.fact.derive(FIELD, outcome, *dict.fromkeys((need.field, *_READS, *read)))


def with_replica(judged: Judgement, workload: Findings) -> Judgement:
    """The judgement of the second copy in which the backup brings the replica with it."""
    possible = workable(workload.weights(_TOPIC, _REPLICA))
    both = all_of([str(workload.fact.values[FIELD]), possible])
    race = [option for option in (judged.chosen, judged.provisional, *judged.contenders) if option]
    if both == "no" or BACKUP_RESTORE not in race:
        return judged
    if both == "yes":
        race[race.index(BACKUP_RESTORE)] = _REPLICA
    front, *rivals = dict.fromkeys((*race, _REPLICA))
    if rivals:
        return replace(judged, chosen="", provisional=front, contenders=tuple(rivals))
    return replace(judged, chosen=front, provisional="", contenders=())


def stands_beside(workload: Findings, topic: str, option: str) -> str:
    """``yes``, ``no`` or ``unknown``: whether an option is built beside the one that is taken."""
    if (topic, option) != (_TOPIC, BACKUP_RESTORE):
        return "no"
    judged, serves = workload.judgements[_TOPIC], str(workload.fact.values[FIELD])
    if judged.chosen and serves != "yes":
        return "no"  # a replica that is taken by an override earns no doubtful backup
    return all_of([serves, is_taken(judged, _REPLICA)])


def beside(subject: Findings, topic: str) -> str:
    """The option that is or may be built beside the one that is taken; empty for none."""
    return "" if stands_beside(subject, topic, BACKUP_RESTORE) == "no" else BACKUP_RESTORE
