"""The order in which tasks are carried out, from before ordering to daily operation."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import groupby

from knowledge.advice import FindingOrTask

PHASES = ("settle", "networks", "storage", "cluster", "machines", "copies", "tests", "operation")
_PREFIXES: tuple[tuple[str, str], ...] = (
    ("rehearse-", "tests"),
    ("validate-quorum", "tests"),
    ("suspend-bitlocker", "machines"),
    ("validate-guest-cluster", "machines"),
    ("keep-nodes-alike", "storage"),
    ("install-current-updates", "storage"),
    ("set-up-workgroup-nodes", "storage"),
    ("validate-cluster", "cluster"),
    ("define-", "cluster"),
    ("enable-s2d", "cluster"),
    ("create-s2d-volumes", "cluster"),
    ("leave-s2d-reserve", "cluster"),
    ("add-shared-volumes", "cluster"),
    ("install-vote-hotfix", "cluster"),
    ("install-campus-update", "cluster"),
    ("set-up-storage-replica", "cluster"),
    ("set-up-cluster-aware-updating", "operation"),
    ("set-up-generic-role", "machines"),
    ("set-up-own-copy", "copies"),
    ("set-up-extended-replication", "copies"),
    ("set-up-sofs", "storage"),
    ("set-up-mpio-in-guests", "machines"),
    ("set-up-smb-networks", "networks"),
    ("set-up-vendor-team", "networks"),
    ("set-up-dcb", "networks"),
    ("prepare-broker-account", "copies"),
    ("create-replica-broker", "copies"),
    ("create-vhd-set", "machines"),
    ("create-affinity-rule", "machines"),
    ("create-", "networks"),
    ("add-adapters", "networks"),
    ("converge-networks", "networks"),
    ("separate-", "networks"),
    ("set-bandwidth-weights", "networks"),
    ("set-vlans-on-switch", "networks"),
    ("set-up-host-mpio", "storage"),
    ("claim-iscsi-paths", "storage"),
    ("connect-iscsi-paths", "storage"),
    ("mask-luns", "storage"),
    ("zone-", "storage"),
    ("give-guest-cluster", "machines"),
    ("set-network-roles", "cluster"),
    ("set-replica-network-role", "copies"),
    ("set-csv-", "cluster"),
    ("set-disk-witness", "cluster"),
    ("set-cloud-witness", "cluster"),
    ("set-file-share-witness", "cluster"),
    ("use-a-local-account", "cluster"),
    ("balance-votes", "cluster"),
    ("spread-csv-owners", "cluster"),
    ("limit-live-migration", "cluster"),
    ("choose-live-migration-networks", "cluster"),
    ("exclude-migration-networks", "cluster"),
    ("set-simultaneous-migrations", "cluster"),
    ("set-parallel-migrations", "cluster"),
    ("move-over-smb", "cluster"),
    ("keep-compression", "cluster"),
    ("choose-migration-authentication", "cluster"),
    ("delegate-migrations", "cluster"),
    ("keep-smb-on-cluster-networks", "cluster"),
    ("disable-netft-filter", "cluster"),
    ("plan-access-between-clusters", "copies"),
    ("encrypt-the-copy", "copies"),
    ("encrypt-", "cluster"),
    ("set-load-balancing", "cluster"),
    ("set-dynamic-optimization", "cluster"),
    ("set-resiliency-period", "cluster"),
    ("shorten-resiliency-period", "cluster"),
    ("check-resiliency-level", "cluster"),
    ("exclude-machine-files-from-scanning", "cluster"),
    ("prepare-replica-server", "copies"),
    ("prepare-primary-to-receive", "copies"),
    ("open-replica-", "copies"),
    ("issue-replica-certificates", "copies"),
    ("let-replication-reach-nodes", "copies"),
    ("spare-replication-from-inspection", "copies"),
    ("isolate-replica-traffic", "copies"),
    ("plan-initial-replication", "copies"),
    ("choose-disks-to-replicate", "copies"),
    ("set-recovery-points", "copies"),
    ("set-automatic-resynchronization", "copies"),
    ("set-failover-addresses", "copies"),
    ("connect-replica-adapters", "copies"),
    ("replicate-vhd-set-through-wmi", "copies"),
    ("keep-write-order", "copies"),
    ("write-failover-runbook", "tests"),
    ("decide-when-failover-is-final", "tests"),
    ("plan-reverse-replication", "tests"),
    ("plan-full-copy-after-failover", "tests"),
    ("keep-old-primary-off", "tests"),
    ("check-controller-after-failover", "tests"),
    ("check-numa-spanning", "settle"),
    ("rolling-upgrade-", "settle"),
    ("new-cluster-", "settle"),
    ("watch-", "operation"),
    ("update-", "operation"),
    ("drain-", "operation"),
    ("empty-node-by-hand", "operation"),
    ("catch-delays", "operation"),
    ("repeat-settings", "operation"),
    ("resize-disks", "operation"),
    ("look-at-the-witness-again", "operation"),
    ("keep-updates-apart", "operation"),
    ("balance-by-hand", "operation"),
    ("plan-", "settle"),
    ("confirm-", "settle"),
    ("ask-", "settle"),
    ("check-sql-edition", "settle"),
    ("check-certified", "settle"),
    ("check-slat", "settle"),
    ("choose-", "settle"),
    ("find-", "settle"),
    ("size-csvs", "settle"),
    ("add-reserve", "settle"),
    ("evaluate-", "settle"),
    ("run-replica-capacity-planner", "settle"),
    ("measure-", "settle"),
)
"""Phases by how the ids of tasks begin, the first that fits; all others concern the machines."""


def phase_of_task(task: str) -> str:
    """Return the phase in which the task with this id is carried out."""
    return next((phase for start, phase in _PREFIXES if task.startswith(start)), "machines")


def tasks_by_phase_in_working_order(
    tasks: Iterable[FindingOrTask],
) -> dict[str, tuple[FindingOrTask, ...]]:
    """Return the tasks by phase; within a phase they follow the order of ``_PREFIXES``."""

    def key(task: FindingOrTask) -> tuple[int, int]:
        places = (
            place for place, (prefix, _) in enumerate(_PREFIXES) if task.id.startswith(prefix)
        )
        return PHASES.index(phase_of_task(task.id)), next(places, len(_PREFIXES))

    ordered = sorted(tasks, key=key)
    return {
        phase: tuple(group)
        for phase, group in groupby(ordered, key=lambda note: phase_of_task(note.id))
    }
