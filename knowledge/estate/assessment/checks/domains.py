"""Checks the products whose members at two sites must share a domain or a forest."""

from __future__ import annotations

from collections.abc import Iterator

from facts.question_bank import UNKNOWN
from facts.releases import is_release_in_range, releases_allowed_by_answer
from knowledge.estate.assessment.causes import Cause
from knowledge.estate.assessment.model import Measure, Row, Status
from knowledge.estate.blueprint.model import CONTROLLER, AnswerKey, Blueprint, Event, Link, Workload
from knowledge.guidance import guidance

_DAG = "dag-needs-matching-members"
_GROUP = "availability-group-without-a-common-domain"
_CONTROLLERS = "controllers-replicate-within-their-domain"
_FILES = "dfs-replication-needs-ntfs-and-one-forest"
OTHER_DOMAINS = ("trusted", "untrusted", "workgroup")


def cross_domain_copy_fault_rows(blueprint: Blueprint) -> Iterator[Row]:
    """Yield a row for each workload that copies itself to a site that may be in another domain."""
    for name, workload in sorted(blueprint.workloads.items()):
        copy, record = workload.copy, _domain_requirement_record(workload)
        link = blueprint.link_used_by_copy(copy) if copy and copy.is_by_application else None
        if not (copy and link and record):
            continue
        about = (name, copy.target, Event.NORMAL, Measure.SUPPORT)
        if link.trust == UNKNOWN:
            missing = (AnswerKey("link", link.name, "trust"),)
            yield Row(
                *about, Status.UNKNOWN, Cause.ANSWER_MISSING, missing=missing, records=(record,)
            )
        elif fault := _domain_fault_status_and_reason(workload, link, record):
            yield Row(*about, *fault, records=(record,))


def _domain_requirement_record(workload: Workload) -> str:
    """Return the id of the record on what a workload's members must share, or an empty string."""
    if workload.product == CONTROLLER:
        return _CONTROLLERS
    if (workload.product, workload.deployment) == ("file-server", "multi-master"):
        return _FILES
    kind = workload.group.kind if workload.group else ""
    return {"dag": _DAG, "ag": _GROUP, "fci": _GROUP}.get(kind, "")


def _domain_fault_status_and_reason(
    workload: Workload, link: Link, record: str
) -> tuple[Status, str] | None:
    if link.trust not in OTHER_DOMAINS:
        # guests can join a domain although their hosts do not, but no answer says so
        return (Status.AT_RISK, "domain-unconfirmed") if link.workgroup_hosts else None
    if record == _FILES:
        # domains that trust each other may or may not be one forest
        status = Status.AT_RISK if link.trust == "trusted" else Status.NOT_MET
        return status, "needs-one-forest"
    if record == _GROUP and _guest_may_support_domain_independent_group(workload):
        return Status.AT_RISK, "needs-domain-independent-group"
    return Status.NOT_MET, "needs-one-domain"


def _guest_may_support_domain_independent_group(workload: Workload) -> bool:
    first = guidance()[_GROUP].values["from_release"]
    releases = releases_allowed_by_answer(workload.guest_system)
    return not releases or any(is_release_in_range(release, f">={first}") for release in releases)
