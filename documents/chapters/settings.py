"""The settings that complete a design: volumes, guest clusters, monitoring, Hyper-V Replica.

A sentence appears only if the rules have concluded its task or finding, so it fits the release.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping

from documents.chapters import options, platform
from documents.writing.context import Context
from knowledge.advice import DecisionTaken
from knowledge.estate.blueprint.model import Role
from knowledge.guidance import guidance

VOLUMES = ("machine_storage", "pool_resiliency", "csv_file_system", "placement", "disk_format")
REPLICA = ("replica_interval", "replica_authentication", "replica_broker")

DETAILS = {
    "machine_storage": (
        ("add-shared-volumes", "one-csv-for-one-lun"),
        ("create-s2d-volumes", "s2d-volume-number"),
        ("create-s2d-volumes-2016", "s2d-volume-number-2016"),
        ("spread-csv-owners", "csv-owners-spread-from-2012r2"),
    ),
    "disk_format": (("fixed-vhd", "fixed-vhd-dynamic-vhdx"),),
    "space": (
        ("plan-space-for-memory-images", "memory-image-takes-disk-space"),
        ("plan-space-for-saved-states", "saved-state-takes-disk-space"),
        ("watch-free-space", "free-space-is-watched"),
    ),
    "networks": (
        ("set-up-host-mpio", "fibre-channel-and-sas-use-mpio"),
        ("set-csv-metric", "csv-metric-below-1000"),
    ),
    "guest_storage": (("keep-fibre-channel-path-check", "virtual-fibre-channel-needs-npiv"),),
    "apart": (
        ("set-anti-affinity", "anti-affinity-class-names"),
        ("enforce-anti-affinity", "enforced-anti-affinity-is-set-for-the-cluster"),
        ("create-affinity-rule", "affinity-rules-from-2022"),
    ),
    "monitoring": (
        ("check-heartbeat-monitoring", "heartbeat-monitoring-is-a-setting"),
        ("set-up-service-monitoring", "service-monitoring-needs-trust"),
        ("open-monitoring-firewall", "service-monitoring-needs-firewall"),
        ("set-service-recovery-options", "service-monitoring-needs-recovery-options"),
    ),
    "replica_authentication": (
        ("open-replica-http", "replica-runs-over-http"),
        ("issue-replica-certificates", "replica-certificate-requirements"),
        ("issue-replica-certificates", "replica-runs-over-http"),
    ),
    "replica_broker": (
        ("create-replica-broker", "replica-broker-per-clustered-site"),
        ("create-replica-broker", "replica-broker-needs-name-and-address"),
    ),
    "failover": (
        ("rehearse-planned-failover", "replica-planned-swaps-roles"),
        ("decide-when-failover-is-final", "replica-loses-up-to-an-interval"),
        ("plan-reverse-replication", "replica-reverses-after-unplanned"),
        ("rehearse-test-failover", "replica-drills-are-regular"),
    ),
}
"""By paragraph: a task or finding, and the record whose sentence ``detail.RECORD`` it calls for."""


def volumes(context: Context) -> Iterator[str]:
    """Where the machines are kept, in which format, and what takes space besides their disks."""
    yield from platform.paragraphs(context, VOLUMES, _reason)
    openings = {site: _without_memory_files(context, site) for site in context.sites}
    yield from _paragraphs(context, "space", "site", openings)


def guests(context: Context) -> Iterator[str]:
    """Shared disks of guest clusters, machines that are kept apart, and monitoring."""
    yield from platform.paragraphs(context, ("guest_storage",), _reason)
    openings = dict.fromkeys(_kept_apart(context), context.text("rationale.apart.why"))
    yield from _paragraphs(context, "apart", "workload", openings)
    yield from platform.paragraphs(context, ("monitoring",), _reason)


def replica(context: Context) -> Iterator[str]:
    """How Hyper-V Replica is set up and failed over; nothing where it is not used."""
    yield from platform.paragraphs(context, REPLICA, _reason)
    openings = {workload.name: "" for workload in context.workloads}
    yield from _paragraphs(context, "failover", "workload", openings)


def details(context: Context, paragraph: str, subject: str, name: str) -> Iterator[str]:
    """The sentences of a paragraph that hold for one site or workload, with their sources."""
    for note, key in DETAILS.get(paragraph, ()):
        if (subject, name, note) in context.firm_notes:
            record = guidance()[key]
            yield context.cite(context.text(f"rationale.detail.{key}", **record.values), record)


def _reason(context: Context, decision: DecisionTaken) -> str:
    if decision.chosen == "nothing":
        return ""
    why = options.why_taken(context, decision) or context.text("rationale.best-option")
    # Of these settings only the shared disks are a choice among real rivals.
    rival = options.runner_up_text(context, decision) if decision.topic == "guest_storage" else ""
    more = details(context, decision.topic, decision.subject, decision.name)
    return context.sentences([why, *more, rival])


def _paragraphs(
    context: Context, paragraph: str, subject: str, openings: Mapping[str, str]
) -> Iterator[str]:
    """Paragraphs that belong to no decision; ``openings`` has the first sentence by name."""
    alike: dict[str, list[str]] = {}
    for name, opening in openings.items():
        if text := context.sentences([opening, *details(context, paragraph, subject, name)]):
            alike.setdefault(text, []).append(name)
    for text, subjects in alike.items():
        whom = context.whom(subjects, subject)
        yield context.text(
            "rationale.decision", title=context.text(f"rationale.{paragraph}"), whom=whom, why=text
        )


def _without_memory_files(context: Context, site: str) -> str:
    """Early releases keep a memory file whatever the stop action is."""
    saved = any(cluster.storage.saves_memory for cluster in context.blueprint.clusters_at(site))
    if saved or ("site", site, "plan-space-for-memory-images") in context.firm_notes:
        return ""
    return context.text("rationale.space.not-saved")


def _kept_apart(context: Context) -> Iterator[str]:
    """Workloads with a machine whose partner runs on the same group of several hosts."""
    blueprint = context.blueprint
    partners = Counter(
        (vm.cluster, vm.apart)
        for workload in context.workloads
        for vm in workload.machines_as(Role.MEMBER, Role.STANDBY)
        if vm.apart and blueprint.clusters[vm.cluster].hosts != 1
    )
    for workload in context.workloads:
        if any(partners[vm.cluster, vm.apart] > 1 for vm in workload.machines):
            yield workload.name
