"""The steps around the passes over the hosts: preparing, ending, testing, and the VMs' version."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from documents.handover.build.entry import Entry
from documents.handover.build.values import ClusterValues
from documents.writing.markdown import bullets, join_blocks
from knowledge.advice import Noted
from knowledge.briefing.changes.upgrades import (
    OLD_VERSIONS,
    Round,
    workloads_copied_to_older_hosts,
)
from knowledge.estate.blueprint.model import Workload
from knowledge.guidance import guidance
from knowledge.text.releases import windows_release_name

PREPARING = ("roll-by-vmm", "check-slat", "plan-in-place-upgrade", "rolling-upgrade-1-prepare")
VERSION_TASK = "rolling-upgrade-5-machines"
TASKS = (
    *PREPARING,
    "new-cluster-1-build",
    "new-cluster-2-copy-roles",
    "upgrade-hosts-in-place",
    "rolling-upgrade-2-nodes",
    "install-nodes-anew",
    "rolling-upgrade-3-functional-level",
    "rolling-upgrade-4-storage-pool",
    VERSION_TASK,
)
"""The tasks of an upgrade, in working order."""


def functional_level_step(cluster: ClusterValues, upgrade: Round, *, is_last: bool) -> Entry:
    """Return the step that ends one round of a rolling upgrade."""
    context = cluster.context
    lines = [
        context.cited_full_record_text(guidance()["mixed-releases-within-4-weeks"]),
        context.escaped_phrase("task.rolling-upgrade-3-functional-level"),
    ]
    if cluster.storage == "s2d":
        lines.append(context.escaped_phrase("task.rolling-upgrade-4-storage-pool"))
    if is_last:
        lines.append(context.text("handover.upgrade.updating"))
    release = windows_release_name(upgrade.end, context.language)
    title = context.text("handover.upgrade.level", release=release)
    text = join_blocks([context.text("handover.upgrade.level.text"), bullets(lines)]).rstrip()
    return Entry(cluster, "cluster", title=title, text=text)


def trial_failover_steps(cluster: ClusterValues, upgraded: Mapping[str, str]) -> Iterator[Entry]:
    """Yield a test failover of the cluster's VMs, if they have replicas and an end is upgraded."""
    context = cluster.context
    workloads = [workload for workload in cluster.workloads if _is_touched(workload, upgraded)]
    if workloads:
        scripted = {workload.name for workload, _ in cluster.replication.copies}
        tested = dict.fromkeys(workload.name for workload in workloads)
        keys = ["text"]
        keys += ["hyper-v"] if tested.keys() & scripted else []
        keys += ["other"] if tested.keys() - scripted else []
        names = context.escape_and_join_names(tested)
        text = context.join_sentences(
            context.text(f"handover.upgrade.test.{key}", names=names) for key in keys
        )
        yield Entry(cluster, "tests", title=context.text("handover.upgrade.test"), text=text)


def version_step(
    cluster: ClusterValues,
    releases: Mapping[str, str],
    *,
    tasks: Sequence[Noted] = (),
    is_early: bool = False,
) -> Entry:
    """Return the step that raises the VMs' version, once the clusters have these ``releases``."""
    context = cluster.context
    names = dict.fromkeys(vm.workload for vm in cluster.running_machines)
    older = workloads_copied_to_older_hosts(cluster.blueprint, cluster.cluster, releases)
    kept = [
        name
        for name in names
        if name in older or (not is_early and cluster.has_task("keep-machine-version", name))
    ]
    key = "keep" if len(kept) == len(names) else "version"
    sentences = [context.text(f"handover.upgrade.{key}.text")]
    if key == "version":
        sentences[0] = context.with_citations(
            sentences[0], guidance()["machine-version-is-raised-last"]
        )
        if kept:
            exempt = context.escape_and_join_names(kept)
            sentences.append(context.text("handover.upgrade.version.except", names=exempt))
        if cluster.replication.sends_replicas:
            sentences.append(context.text("handover.upgrade.version.replicas"))
    if is_early:
        sentences.append(context.cited_full_record_text(guidance()[OLD_VERSIONS]))
    title, text = context.text(f"handover.upgrade.{key}"), context.join_sentences(sentences)
    return Entry(cluster, "machines", tasks=(*tasks,), title=title, text=text)


def _is_touched(workload: Workload, upgraded: Mapping[str, str]) -> bool:
    holders = {vm.cluster for vm in workload.machines if vm.is_replica}
    is_copied = holders or (workload.offsite and not workload.offsite.is_backup)
    return bool(is_copied) and not upgraded.keys().isdisjoint({workload.cluster, *holders})
