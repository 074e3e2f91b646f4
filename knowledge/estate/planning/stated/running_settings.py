"""Finds the settings of running copies and volumes that a requirement takes for granted."""

from __future__ import annotations

from collections.abc import Iterator

from facts.kinds.copy_kinds import Keeps
from facts.question_bank import NO_LIMIT
from knowledge.advice import Advice
from knowledge.estate.blueprint.backup import LOG_INTERVAL
from knowledge.estate.blueprint.model import (
    CONTROLLER,
    HYPER_V_REPLICA,
    AnswerKey,
    Blueprint,
    Copy,
    Origin,
    Role,
    Workload,
)
from knowledge.estate.blueprint.statements import Statement
from knowledge.estate.planning.reader import stated_number_or_none
from knowledge.guidance import figure
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.tables.log_backups import longest_shipping_minutes, ships_logs
from knowledge.terms import Verdict

KIND_OF_COPY = "wishes.second_copy"
REPLICA_SETTINGS = ("wishes.replica_interval", "wishes.replica_authentication")
_SITE_LINK = "site-links-replicate-every-three-hours"
_ENCRYPTION = "replication_encryption"


def running_copy(blueprint: Blueprint, workload: Workload) -> Copy | None:
    """Return a workload's copy if it is made today. One that is still to be set up is a task."""
    copy, clusters = workload.copy, blueprint.clusters
    if not (copy and clusters[workload.cluster].existing and clusters[copy.target].existing):
        return None
    if not copy.is_on_another_cluster and blueprint.is_running_cluster_refused(workload.site):
        return None  # it only stands in for the cluster
    is_planned = AnswerKey("workload", workload.name, KIND_OF_COPY) in blueprint.planned
    return None if is_planned else copy


def presumed_copy_answers(blueprint: Blueprint, advice: Advice) -> Iterator[Statement]:
    """Yield the unstated kind of each running copy, and the unstated settings that it needs."""
    for name, workload in sorted(blueprint.workloads.items()):
        copy = running_copy(blueprint, workload)
        if copy and (minutes := _presumed_log_minutes(blueprint, advice, workload, copy)):
            yield Statement(AnswerKey("workload", name, LOG_INTERVAL), minutes)
        # A standby comes with a deployment, and a stretched cluster with the answers of its site.
        if not (copy and copy.kind_entry.keeps in (Keeps.MACHINES, Keeps.VOLUMES)):
            continue
        answers = resolved_answers_of(advice).workloads[name]
        overridden = {override.decision for override in blueprint.entities[name].overrides}
        for topic in ("second_copy", *_needed_replica_settings(advice, workload, copy)):
            question, built = f"wishes.{topic}", blueprint.choice(topic, name).option
            if built and answers[question].value != built and topic not in overridden:
                yield Statement(AnswerKey("workload", name, question), built)


def _needed_replica_settings(advice: Advice, workload: Workload, copy: Copy) -> Iterator[str]:
    """Yield the decisions in which a replica could run with an option that misses a requirement."""
    if copy.kind != HYPER_V_REPLICA:
        return
    weakest = {}
    longest = figure("replica-may-lose-two-intervals", "fifteen_minutes_twice_s")
    if _tolerated_loss_s(advice, workload, copy) < longest:
        weakest["replica_interval"] = "15-minutes"
    if resolved_answers_of(advice).design[_ENCRYPTION].value == "yes":
        weakest["replica_authentication"] = "kerberos"
    for topic, weak in weakest.items():
        options = advice.decision(topic, workload.name).options
        if any(own.id == weak and own.high is not Verdict.NOT_SUPPORTED for own in options):
            yield topic


def _presumed_log_minutes(
    blueprint: Blueprint, advice: Advice, workload: Workload, copy: Copy
) -> int | None:
    """Return the longest interval that an RPO allows running log shipping, if none is stated."""
    if copy.interval_s or not ships_logs(copy.kind, deployment=workload.deployment):
        return None
    answers = resolved_answers_of(advice).workloads[workload.name]
    is_planned = AnswerKey("workload", workload.name, "deployment") in blueprint.planned
    if is_planned or answers["deployment"].proposed:
        return None
    question = answers[LOG_INTERVAL].question
    minutes = longest_shipping_minutes(_tolerated_loss_s(advice, workload, copy))
    return minutes if question.least <= minutes < question.most else None


def _tolerated_loss_s(advice: Advice, workload: Workload, copy: Copy) -> int:
    """Return the tightest RPO of a workload and its dependants that a copy serves, or NO_LIMIT."""
    if not workload.stateful:
        return NO_LIMIT
    answers = resolved_answers_of(advice)
    served = ["disaster.loss"] if copy.is_on_another_cluster else []
    if workload.host_layer == workload.guest_layer == "nothing":
        served.append("tolerated.loss")  # the copy also stands in for a failed host
    limits = [answers.workloads[workload.name][question] for question in served]
    limits += (limit.answer for limit in answers.dependants_limits.get(workload.name, ()))
    seconds = (stated_number_or_none(own.value) for own in limits if own.question.id in served)
    return min((own for own in seconds if own is not None), default=NO_LIMIT)


def _needs_shortened_site_link(blueprint: Blueprint, workload: Workload, rpo: int | None) -> bool:
    """Tell whether controllers run at two sites today, and the default interval misses an RPO."""
    if workload.product != CONTROLLER or rpo is None or rpo >= figure(_SITE_LINK, "default_s"):
        return False
    if workload.notifies_other_sites:
        return False
    clusters = (
        blueprint.clusters[vm.cluster]
        for own in blueprint.workloads.values()
        if own.product == CONTROLLER
        for vm in own.machines_in_roles(Role.MEMBER, Role.STANDBY)
        if vm.origin is not Origin.PROPOSED
    )
    return {cluster.site for cluster in clusters if cluster.existing} > {workload.site}


def sites_presumed_to_meet(blueprint: Blueprint, requirement: Statement) -> Iterator[str]:
    """Yield the sites where a requirement needs a running setting that no question asks for."""
    key = requirement.key
    if key.question == "volumes.encryption":
        cluster = blueprint.clusters_at(key.name)[0]
        is_kept = cluster.existing and "storage" in blueprint.terms.for_site(key.name).owned
        if is_kept and not cluster.storage.file_server:
            yield key.name
    elif key.question == "second_copy.back_to":
        workload = blueprint.workloads[key.name]
        if (copy := running_copy(blueprint, workload)) and copy.history_hours:
            yield workload.site
    elif key.question == "disaster.loss":
        workload = blueprint.workloads[key.name]
        if _needs_shortened_site_link(
            blueprint, workload, stated_number_or_none(requirement.value)
        ):
            yield workload.site
    elif key.question == _ENCRYPTION:
        for _, workload in sorted(blueprint.workloads.items()):
            copy = running_copy(blueprint, workload)
            is_directory = copy and copy.is_by_application and workload.product == CONTROLLER
            if copy and copy.kind != HYPER_V_REPLICA and not is_directory:
                yield workload.site
