"""How long each way to recover takes and how much data it loses, in seconds."""

from __future__ import annotations

from math import ceil

from facts.kinds.copy_kinds import Lag
from facts.products import Trait, has_trait, product_of
from knowledge.estate.assessment.causes import BY_COPY, BY_HOST_CLUSTER, Mechanism
from knowledge.estate.assessment.checks.offsite import OFFSITE_WAYS
from knowledge.estate.assessment.failures.recovery_work import Work
from knowledge.estate.assessment.failures.situation import IN_GUEST, PLACES
from knowledge.estate.blueprint.model import (
    CONTROLLER,
    Cluster,
    Copy,
    Event,
    Origin,
    Workload,
)
from knowledge.estate.capacity.failures import SITE_LOSSES, Failure, Span
from knowledge.estate.capacity.replica_line import backlog
from knowledge.estate.capacity.replication import Replication
from knowledge.guidance import figure

TAKEOVER = "guest-failover-within-a-minute"
_RESTART = "restart-within-five-minutes"
_MANUAL = "manual-failover-within-an-hour"
_STREAM = "continuous-copy-lags-minutes"
_SCHEDULE = "scheduled-copy-lags-a-quarter-hour"
_FILES = "file-copies-lag-up-to-a-day"
_LOCAL = "local-copy-lags-up-to-a-minute"
_UNPUBLISHED = "unknown-product-takes-over-within-two-minutes"
_MEMORY = "database-recovery-grows-with-memory"
_MANY_RESTARTS = "many-machines-restart-in-waves"
_MANY_STARTS = "manual-failover-grows-with-the-machines"
_LAYERS = "manual-failover-grows-with-the-layers"
MEASURED = "measured-time-replaces-the-range"

_AUTOMATIC = (Mechanism.OTHER_CONTROLLER, Mechanism.TAKEOVER, Mechanism.COPY_TAKEOVER)
_TESTED = {"host": Event.HOST, **dict.fromkeys(SITE_LOSSES, Event.SITE)}
_NONE: Span = (0, 0)


def outage(
    mechanism: Mechanism | None, workload: Workload, failure: Failure, work: Work
) -> tuple[Span, str]:
    """The time until a workload serves again, and the record that it rests on."""
    if mechanism in (None, Mechanism.MOVE):
        return _NONE, ""
    if mechanism in _AUTOMATIC:
        return _takeover(mechanism, workload)
    machines = 0 if failure.id in IN_GUEST else work.on_a_host
    if mechanism is Mechanism.RESTART:
        return restart_outage(workload, host_down="host-down" in failure.causes, among=machines)
    if "host-down" in failure.causes and failure.id not in PLACES:
        return _scaled(_span(_MANUAL), _MANY_STARTS, machines)
    queued = _scaled(_span(_MANUAL), _MANY_STARTS, work.in_queue)
    return _scaled(queued, _LAYERS, work.layers)


def quickest_manual_plan() -> int:
    """Return the least upper end of any planning range in which an operator has to act."""
    return min(figure(record, "longest_s") for record in (_MANUAL, *OFFSITE_WAYS.values()))


def manual_outage() -> tuple[Span, str]:
    """The time until an operator has switched one machine over, and its record."""
    return _span(_MANUAL)


def replica_times(workload: Workload, copy: Copy) -> tuple[Span, Span]:
    """The outage and the loss of data of one machine that is started from its replica."""
    return _span(_MANUAL)[0], _lag(workload, copy)[0]


def restart_outage(workload: Workload, *, host_down: bool, among: int = 0) -> tuple[Span, str]:
    """The time of a restart by the host cluster ``among`` so many machines, and its record."""
    restart = _span(_RESTART)
    for row in workload.recovery["host_layer"] if host_down else ():
        numbers = dict(row.numbers)
        if "wait" in numbers:
            restart = (numbers["time"], numbers["time"] + numbers["wait"]), row.records[0]
            break
    return _scaled(_with_database_recovery(restart, workload), _MANY_RESTARTS, among)


def measured(
    mechanism: Mechanism | None,
    workload: Workload,
    cluster: Cluster,
    failure: Failure,
    planned: Span,
) -> int | None:
    """The outage that a test of this failure has shown, if it holds for this way to recover."""
    if mechanism in (None, Mechanism.MOVE, Mechanism.FORCED_QUORUM, Mechanism.FORCED_HOSTS):
        return None
    if mechanism is Mechanism.RESTORE_TO_NEW_HOST:
        return None  # no test shows when the replacement arrives
    seconds = workload.measured.get(_TESTED.get(failure.id, Event.NORMAL))
    # a proposal was not what was tested, so a slower method must not pass by that figure
    origins = (cluster.origins.get("host_count"), workload.origins.get("deployment"))
    untested = Origin.PROPOSED in origins and (seconds or 0) < planned[0]
    return None if untested else seconds


def _takeover(mechanism: Mechanism | None, workload: Workload) -> tuple[Span, str]:
    for row in workload.recovery["guest_layer"] if mechanism is Mechanism.TAKEOVER else ():
        if row.outage == "within":
            return (dict(row.numbers)["time"],) * 2, row.records[0]
    if (
        has_trait(workload.product, Trait.TRANSACTION_LOG)
        and workload.guest_layer == "guest-cluster"
    ):
        return _with_database_recovery(_span(TAKEOVER), workload)
    if workload.has_cluster_software:
        return _with_database_recovery(_span(_UNPUBLISHED), workload)
    unpublished = workload.stateful and has_trait(workload.product, Trait.THIRD_PARTY)
    return _span(_UNPUBLISHED if unpublished else TAKEOVER)


def _with_database_recovery(time: tuple[Span, str], workload: Workload) -> tuple[Span, str]:
    if not has_trait(workload.product, Trait.TRANSACTION_LOG):
        return time
    memory = max(vm.size.memory or 0 for vm in workload.machines)
    return _scaled(time, _MEMORY, memory)


def _scaled(time: tuple[Span, str], record: str, amount: float) -> tuple[Span, str]:
    """A range whose upper end grows with each step of an amount beyond what it includes."""
    steps = ceil((amount - figure(record, "included")) / figure(record, "step"))
    (low, high), _ = time
    return ((low, high + steps * figure(record, "step_s")), record) if steps > 0 else time


def loss(
    mechanism: Mechanism | None,
    workload: Workload,
    cluster: Cluster,
    failure: Failure,
    line: Replication | None,
    *,
    peer_on_site: bool = False,
) -> tuple[Span, str]:
    """The age of the written data that is lost, and the record that it rests on.

    ``peer_on_site`` says that a controller is left at the site of one that is lost.
    """
    if not workload.stateful or mechanism in (None, Mechanism.MOVE):
        return _NONE, ""
    if failure.id == Event.MAINTENANCE:
        return _NONE, ""  # a VM that is shut down in order keeps its disks
    if mechanism in BY_COPY and workload.copy:
        return _loss_of_copy(workload, workload.copy, line)
    if mechanism is Mechanism.OTHER_CONTROLLER:
        return _between_members(workload) if peer_on_site else _span(_SCHEDULE)
    if mechanism not in BY_HOST_CLUSTER and workload.guest_layer == "application":
        return _between_members(workload)
    if failure.id in (*PLACES, "storage") and cluster.storage.asynchronous:
        return _span(_STREAM)
    return _NONE, "restart-loses-what-was-in-memory"


def _between_members(workload: Workload) -> tuple[Span, str]:
    if workload.deployment == "ag":
        return _NONE, "ag-synchronous-commit-loses-nothing"
    if record := product_of(workload.product).synchronous_standby:
        return _NONE, record
    if workload.deployment in ("farm", "pool", "clustered"):
        return _NONE, ""  # their data is in a database
    if workload.product == "file-server" and not workload.has_cluster_software:
        return _span(_FILES)
    return (0, figure(_LOCAL, "longest_s")), _LOCAL


def _loss_of_copy(workload: Workload, copy: Copy, line: Replication | None) -> tuple[Span, str]:
    (low, high), record = _lag(workload, copy)
    least, most = (backlog(pace) for pace in ((line.best, line.worst) if line else (None, None)))
    # Synchronous commit is possible at any distance, but may be too slow to use.
    commits = workload.deployment == "ag" or bool(product_of(workload.product).synchronous_standby)
    may_wait = copy.synchronous or (copy.is_by_application and commits)
    low = 0 if may_wait and not least else low + least
    high = 0 if copy.synchronous and not most else high + most
    return (low, high), record if high else ""


def _lag(workload: Workload, copy: Copy) -> tuple[Span, str]:
    """How far an asynchronous copy is behind on a line that keeps up."""
    kind = copy.entry
    if kind.lag is Lag.PRODUCT:
        return _span(_lag_of_product(workload))
    if kind.lag_record is None:
        raise ValueError(f"a copy by {copy.kind} has no lag on hosts of the design")
    if kind.lag is Lag.INTERVALS:
        return (copy.interval_s, 2 * copy.interval_s), kind.lag_record
    return _span(kind.lag_record)


def _lag_of_product(workload: Workload) -> str:
    """The record on how far the copy that a product keeps itself is behind."""
    if workload.has_cluster_software:
        return _STREAM
    if workload.product == "file-server":
        return _FILES
    scheduled = workload.deployment == "log-shipping" or workload.product == CONTROLLER
    return _SCHEDULE if scheduled else _STREAM


def _span(record: str) -> tuple[Span, str]:
    return (figure(record, "shortest_s"), figure(record, "longest_s")), record
