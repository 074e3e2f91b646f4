"""Whether the vendor supports a method for a product and its releases, whatever a site has."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import partial

from facts.kinds.copy_kinds import copy_kinds_by_id
from facts.products import Trait, has_trait
from facts.question_bank import UNKNOWN, Value
from facts.releases import is_release, release_sort_key
from knowledge.decisions import SITE_RECOVERY, VENDOR_COPIES
from knowledge.guidance import guidance
from knowledge.rules import FromRecord, ReleaseBefore, applies_to
from knowledge.tables.cluster_software import (
    deployments_to_consider,
    uses_third_party_cluster_software,
)
from knowledge.tables.product_support import (
    MAY_USE_A_SHARE,
    SupportRow,
    possibly_matching_rows,
    whether_row_matches,
)

Facts = Mapping[str, Value]
DISKS = "disks."
"""Start of the conditions that name one kind of shared disk; any one of them will do."""
BY_EDITION = "not-in-this-edition"
BY_RELEASE = "depends-on-the-release"
VENDOR_CONFIRMS = "vendor-confirms"
NO_STATEMENT = "no-statement"
SINGLE_SERVERS = "single-servers"
UNREPLICATED = "unreplicated-volumes"
STATELESS = "stateless"
_FIELDS = ("product_release", "guest_system", "host_release", "host_edition", "sql_edition")
_NOT_WINDOWS = ("linux", "other")
_KINDS = "guest-storage-kinds-by-release"
_SHARING_GUESTS = FromRecord("shared-disk-guests-from-2012", "from_release")
_DISKS_FROM: Mapping[str, tuple[FromRecord | None, FromRecord | None]] = {
    "iscsi": (None, None),
    "virtual-fibre-channel": (
        FromRecord("guest-storage-virtual-fibre-channel", "from_release"),
        None,
    ),
    "smb3": (FromRecord(_KINDS, "smb3"), FromRecord(_KINDS, "smb3")),
    "shared-vhdx": (FromRecord(_KINDS, "shared_vhdx"), _SHARING_GUESTS),
    "vhd-set": (FromRecord(_KINDS, "vhd_set"), _SHARING_GUESTS),
    "s2d": (FromRecord(_KINDS, "s2d"), FromRecord(_KINDS, "s2d")),
}
"""The first release of the hosts and of the guests with each kind of shared disk."""
_FIRST_HOSTS = {key: kind.first_host_record for key, kind in copy_kinds_by_id().items()}
_OF_THE_PLATFORM = {
    **{key: kind.record for key, kind in copy_kinds_by_id().items()},
    "host-cluster": "host-cluster-fails-over-guests",
    "guest-cluster": "guest-cluster-needs-aware-application",
    "guest-nlb": "guest-nlb-balances-stateless",
    "load-balancer": "load-balancer-outside-the-guests",
}
"""The record that describes a method for any machine."""
_LIMITS_OF_THE_PLATFORM = {key: kind.support_limits for key, kind in copy_kinds_by_id().items()}
_LIMITS_OF_STANDBYS = ("configmgr-passive-server-prerequisites",)
_SHAREPOINT_IN_TWO_PLACES = (
    "sharepoint-volumes-are-not-replicated",
    "sharepoint-stretches-within-a-millisecond",
)
_SHARED_FILES = ("vhd-set", "shared-vhdx")
_OF_SQL_SERVER = ("application", "guest-cluster", "log-shipping")
_SQL_COPIES, _SQL_MEMBERS = "sql-express-keeps-no-copies", "sql-standard-has-two-members"
_NLB_DEPRECATED = "nlb-deprecated-2025"
_SQL_EDITIONS = ("sql-standard-has-basic-groups", "sql-basic-groups-not-before-2016")


class SupportLevel(StrEnum):
    """How far the vendor supports a method."""

    SUPPORTED = "supported"
    CONDITIONAL = "conditional"
    NOT_SUPPORTED = "not-supported"
    NOT_DOCUMENTED = "not-documented"


@dataclass(frozen=True)
class Support:
    """The vendor's statement: ``record`` is the record to cite, None if nothing was found.

    ``conditions`` are record ids or keys of this module. They also say in which form a method is
    supported, or why it is not.
    """

    level: SupportLevel
    record: str | None
    conditions: tuple[str, ...] = ()


_NOTHING_FOUND = Support(SupportLevel.NOT_DOCUMENTED, None)


def vendor_support(facts: Facts, method: str, *, remote: bool) -> Support:
    """Return the vendor's support for a method, for the product as a whole.

    ``remote`` is true if the method protects to a second site. A field that ``facts`` lacks counts
    as unknown.
    """
    facts = {**dict.fromkeys(_FIELDS, UNKNOWN), "deployment": UNKNOWN, **facts}
    first = _FIRST_HOSTS.get(method)
    if first and _is_release_before(facts["host_release"], FromRecord(first, "from_release")):
        return Support(SupportLevel.NOT_SUPPORTED, first, (first,))
    if method == "application" and uses_third_party_cluster_software(
        facts["product"], facts["deployment"]
    ):
        said = _support_from_table(facts, "own-copy" if remote else "application")
        return _limit_support_by_guest_system(facts, said or _NOTHING_FOUND)  # whatever the edition
    ships_logs = method == "log-shipping" or (remote and facts["deployment"] == "log-shipping")
    editions = ("express",) if ships_logs else ("express", "web")
    if method in _OF_SQL_SERVER and facts["sql_edition"] in editions:
        record = _SQL_COPIES if ships_logs else _SQL_MEMBERS
        return Support(SupportLevel.NOT_SUPPORTED, record, (BY_EDITION,))
    if method == "application":
        support = (
            _support_for_application_replication(facts)
            if remote
            else _support_for_application_availability(facts)
        )
        return _add_conditions_if_supported(
            support, *_records_that_may_apply(_LIMITS_OF_STANDBYS, {**facts, "deployment": UNKNOWN})
        )
    limits = _records_that_may_apply(_LIMITS_OF_THE_PLATFORM.get(method, ()), facts)
    if method == "hyper-v-replica" and facts.get("guest_storage_chosen") in _SHARED_FILES:
        limits += _records_that_may_apply(("vhd-set-replica-through-wmi",), facts)
    if method == "hyper-v-replica" and _target_hosts_are_older(facts):
        limits.append("replica-host-runs-the-machine-version")
    return _add_conditions_if_supported(_METHODS[method](facts), *limits)


def _target_hosts_are_older(facts: Facts) -> bool:
    source, target = str(facts["host_release"]), str(facts.get("target_host_release"))
    return (
        is_release(source)
        and is_release(target)
        and release_sort_key(target) < release_sort_key(source)
    )


def _is_release_before(release: Value, bound: FromRecord | None) -> bool:
    return bound is not None and ReleaseBefore(bound).resolved(guidance()).holds(release)


def _records_that_may_apply(records: Iterable[str], facts: Facts) -> list[str]:
    return [record for record in records if applies_to(guidance()[record], "own", facts) != "no"]


def _add_conditions_if_supported(support: Support, *conditions: str) -> Support:
    """Return the support made conditional on more conditions; unchanged if there is no support."""
    if not conditions or support.level not in (SupportLevel.SUPPORTED, SupportLevel.CONDITIONAL):
        return support
    merged = tuple(dict.fromkeys((*support.conditions, *conditions)))
    return Support(SupportLevel.CONDITIONAL, support.record, merged)


def _facts_per_deployment(facts: Facts) -> list[Facts]:
    """Return the workload's facts once per deployment of its product, the present one first."""
    names = deployments_to_consider(facts["product"], facts["deployment"]) or ["standalone"]
    ordered = sorted(names, key=lambda name: name != facts["deployment"])
    return [{**facts, "deployment": name} for name in ordered]


def _support_from_table_row(row: SupportRow) -> Support:
    record = guidance()[row.record]
    if record.certainty in ("judgement", "unconfirmed"):
        level = SupportLevel.NOT_DOCUMENTED
    elif row.says == "not-supported":
        level = SupportLevel.NOT_SUPPORTED
    elif row.says == "not-applicable":
        # a load balancer that the vendor recommends, though only beside another method
        beside = row.option == "load-balancer" and record.strength == "recommended"
        level = SupportLevel.CONDITIONAL if beside else SupportLevel.NOT_DOCUMENTED
    elif row.says == "discouraged" or record.strength == "required" or row.option == "host-backup":
        level = SupportLevel.CONDITIONAL
    else:
        level = SupportLevel.SUPPORTED
    return Support(level, row.record, (row.record,))


def _support_from_table(facts: Facts, option: str) -> Support | None:
    """Return the support table's statement on an option in one deployment; None if it has none."""
    candidates = possibly_matching_rows(option, facts, guidance())
    if not candidates:
        return None
    statements = [_support_from_table_row(row) for row in candidates]
    certain = whether_row_matches(candidates[-1], facts, guidance()) == "yes"
    if certain and len({statement.level for statement in statements}) == 1:
        return statements[-1]
    return Support(SupportLevel.CONDITIONAL, statements[-1].record, (BY_RELEASE,))


def _most_favourable_support(statements: Iterable[Support | None]) -> Support | None:
    """Return the first of the most favourable statements."""
    known = (statement for statement in statements if statement)
    return min(known, key=lambda statement: list(SupportLevel).index(statement.level), default=None)


def _deployments_providing_guest_layer(facts: Facts, layer: str) -> list[Facts]:
    """Return the facts of each deployment with a guest layer; only the present one if it fits."""
    found = [
        deployed
        for deployed in _facts_per_deployment(facts)
        if any(
            row.says == layer
            for row in possibly_matching_rows("settled-layer", deployed, guidance())
        )
    ]
    return [deployed for deployed in found if deployed == facts] or found


def _default_support_without_table_row(facts: Facts, method: str) -> Support:
    """Return the support for a product that has no row on the method in the table."""
    record = _OF_THE_PLATFORM[method]
    if has_trait(facts["product"], Trait.THIRD_PARTY):
        return Support(SupportLevel.CONDITIONAL, record, (VENDOR_CONFIRMS,))
    # What Windows Server supports for any VM holds for its roles; a controller has stricter terms.
    is_controller = facts["product"] == "ad-domain-controller"
    is_plain_role = has_trait(facts["product"], Trait.WINDOWS_ROLE) and not is_controller
    if is_plain_role or method == "host-cluster":
        return Support(SupportLevel.SUPPORTED, record)
    return Support(SupportLevel.NOT_DOCUMENTED, record, (NO_STATEMENT,))


def _support_for_whole_vm_method(method: str, options: tuple[str, ...], facts: Facts) -> Support:
    """Return the support for a method that works on whole VMs, below the product.

    It is 'not supported' if all deployments exclude the method, and conditional if only some do.
    """
    said = [
        next(filter(None, (_support_from_table(deployed, option) for option in options)), None)
        for deployed in _facts_per_deployment(facts)
    ]
    refusals = [entry for entry in said if entry and entry.level is SupportLevel.NOT_SUPPORTED]
    if len(refusals) == len(said):
        return refusals[0]
    allowed = [entry for entry in said if entry not in refusals]
    support = allowed[0] or _default_support_without_table_row(facts, method)
    return _add_conditions_if_supported(
        support, *(key for refusal in refusals for key in refusal.conditions)
    )


def _support_for_vendor_replication(method: str, facts: Facts) -> Support:
    """Return 'conditional', or 'not supported' if the guest product forbids replicating its VM."""
    kind = copy_kinds_by_id()[method]
    said = _support_for_whole_vm_method(method, (str(kind.support_rows),), facts)
    if said.level is SupportLevel.NOT_SUPPORTED:
        return said
    return Support(SupportLevel.CONDITIONAL, kind.record)


def _support_for_backup(facts: Facts) -> Support:
    """Return the support for backup; a ban on host backups only makes it conditional.

    Other kinds of backup remain possible in that case.
    """
    support = _support_from_table(facts, "host-backup") or _default_support_without_table_row(
        facts, "backup-restore"
    )
    if support.level is SupportLevel.NOT_SUPPORTED:
        return replace(support, level=SupportLevel.CONDITIONAL)
    return support


def _support_for_azure_site_recovery(facts: Facts) -> Support:
    alone = {**facts, "deployment": "standalone"}
    tested = _support_for_whole_vm_method(
        SITE_RECOVERY, ("site-recovery", "replica-statement"), alone
    )
    in_groups = has_trait(facts["product"], Trait.AVAILABILITY_GROUPS)
    return _add_conditions_if_supported(tested, SINGLE_SERVERS) if in_groups else tested


def _support_for_host_cluster(facts: Facts) -> Support:
    options = ("host-cluster", "live-migration", "saved-state")
    said = [entry for option in options if (entry := _support_from_table(facts, option))]
    if limits := [entry for entry in said if entry.level is not SupportLevel.SUPPORTED]:
        conditions = (key for limit in limits for key in limit.conditions)
        return _add_conditions_if_supported(
            Support(SupportLevel.SUPPORTED, limits[0].record), *conditions
        )
    return said[0] if said else _default_support_without_table_row(facts, "host-cluster")


def _support_for_stretched_cluster(facts: Facts) -> Support:
    """Return the support for a host cluster in two places, whose volumes may be replicated."""
    support = _support_from_table(facts, "stretched-cluster") or _support_for_host_cluster(facts)
    if support.level is SupportLevel.SUPPORTED:
        support = Support(support.level, "stretched-cluster-survives-a-place")
    if limits := _records_that_may_apply(_SHAREPOINT_IN_TWO_PLACES, facts):
        return Support(SupportLevel.CONDITIONAL, limits[0], (UNREPLICATED, *limits[1:]))
    if facts["product"] == "exchange":
        return _add_conditions_if_supported(support, UNREPLICATED)
    return support


def _add_sql_edition_conditions(facts: Facts, support: Support) -> Support:
    if facts["sql_edition"] in ("enterprise", "developer"):
        return support
    return _add_conditions_if_supported(
        support, *_records_that_may_apply(_SQL_EDITIONS, {**facts, "deployment": "ag"})
    )


def _support_for_application_availability(facts: Facts) -> Support:
    deployments = _deployments_providing_guest_layer(facts, "application")
    best = _most_favourable_support(
        _support_from_table(deployed, "application") for deployed in deployments
    )
    if facts["product"] == "configuration-manager":
        return _support_for_application_replication(
            facts
        )  # its passive server may stand at either site
    return _add_sql_edition_conditions(facts, best) if best else _NOTHING_FOUND


def _support_for_application_replication(facts: Facts) -> Support:
    keeping = [
        deployed
        for deployed in _facts_per_deployment(facts)
        if any(
            row.says != "not-applicable"
            for row in possibly_matching_rows("own-copy", deployed, guidance())
        )
    ]
    # a deployment that is made for the copy speaks for the product, not one that also allows it
    present = [deployed for deployed in keeping if deployed == facts]
    plain = [deployed for deployed in keeping if deployed["deployment"] not in ("fci", "clustered")]
    best = _most_favourable_support(
        _support_from_table(deployed, "own-copy") for deployed in present or plain
    )
    if best and facts["deployment"] == "ag":
        best = _add_sql_edition_conditions(facts, best)
    return _limit_support_by_guest_system(facts, best) if best else _NOTHING_FOUND


def _limit_support_by_guest_system(facts: Facts, support: Support) -> Support:
    """Return 'not supported' if the product is not supported on the guest system.

    Otherwise return the support with any conditions of the guest system added.
    """
    system = _support_from_table(facts, "guest-system")
    if system and system.level is SupportLevel.NOT_SUPPORTED:
        return system
    return _add_conditions_if_supported(support, *system.conditions) if system else support


def _support_for_guest_cluster(facts: Facts) -> Support:
    old = "guest-cluster-2003-not-supported"
    if applies_to(guidance()[old], "own", facts) == "yes":
        return Support(SupportLevel.NOT_SUPPORTED, old, (old,))
    support = _support_for_windows_guest_cluster(facts)
    if facts["guest_system"] in _NOT_WINDOWS and support.level is not SupportLevel.NOT_SUPPORTED:
        return _undocumented_on_non_windows_guests("guest-cluster-is-windows-failover-clustering")
    return support


def _support_for_windows_guest_cluster(facts: Facts) -> Support:
    if clustered := _deployments_providing_guest_layer(facts, "guest-cluster"):
        support = _most_favourable_support(
            _support_from_table(deployed, "guest-cluster") for deployed in clustered
        )
    elif facts["product"] == "other":
        support = _default_support_without_table_row(facts, "guest-cluster")
    else:
        return _guest_cluster_support_without_cluster_deployment(facts)
    return _add_conditions_if_supported(support or _NOTHING_FOUND, *_shared_disk_conditions(facts))


def _guest_cluster_support_without_cluster_deployment(facts: Facts) -> Support:
    """Return the guest cluster support of a product that has no deployment on shared disks."""
    said = _support_from_table(facts, "guest-cluster")
    if said and said.level is not SupportLevel.NOT_DOCUMENTED:
        return said
    for deployed in _facts_per_deployment(facts):
        if deployed["deployment"] == "clustered":  # its nodes share no disk
            return _support_from_table(deployed, "application") or _NOTHING_FOUND
    if aware := _support_from_table(facts, "cluster-aware"):
        return _add_conditions_if_supported(aware, *_shared_disk_conditions(facts))
    return said if said and has_trait(facts["product"], Trait.THIRD_PARTY) else _NOTHING_FOUND


def _shared_disk_conditions(facts: Facts) -> list[str]:
    return [DISKS + kind for kind in shared_disk_kinds_for_workload(facts)]


def shared_disk_kinds_for_workload(facts: Facts) -> list[str]:
    """Return the kinds of shared storage that a product can use on its hosts and guests."""
    host, guest = facts["host_release"], facts["guest_system"]
    kinds = [
        kind
        for kind in shared_disk_kinds_for_host_release(str(host))
        if not _is_release_before(guest, _DISKS_FROM[kind][1])
    ]
    channel = partial(FromRecord, "virtual-fibre-channel-guests")
    refused = set()
    if _is_release_before(guest, channel("guest_release")) and not _is_release_before(
        host, channel("host_release")
    ):
        refused.add("virtual-fibre-channel")
    too_old = _records_that_may_apply(
        ("sql-fci-on-smb-not-before-2012",), {**facts, "deployment": "fci"}
    )
    if too_old or facts["product"] not in MAY_USE_A_SHARE:
        refused.add("smb3")
    return [kind for kind in kinds if kind not in refused]


def shared_disk_kinds_for_host_release(host_release: str) -> list[str]:
    """Return the kinds of shared storage that hosts of a release can give a guest cluster.

    Shared VHDX is left out where VHD Set is available.
    """
    kinds = [
        kind
        for kind, (first, _) in _DISKS_FROM.items()
        if not _is_release_before(host_release, first)
    ]
    return [kind for kind in kinds if kind != "shared-vhdx" or "vhd-set" not in kinds]


def oldest_guest_release_for_storage(kind: str, host_release: str) -> str:
    """Return the oldest guest that surely can use a kind of shared storage; empty if any can."""
    channel = partial(FromRecord, "virtual-fibre-channel-guests")
    first = FromRecord(_KINDS, "vhd_set") if kind == "vhd-set" else _DISKS_FROM[kind][1]
    if kind == "virtual-fibre-channel" and not _is_release_before(
        host_release, channel("host_release")
    ):
        first = channel("guest_release")
    return str(first.value_in_record(guidance())) if first else ""


def _undocumented_on_non_windows_guests(record: str) -> Support:
    return Support(SupportLevel.NOT_DOCUMENTED, record, (record,))


def _support_for_load_balancing(method: str, facts: Facts) -> Support:
    if method == "guest-nlb" and facts["guest_system"] in _NOT_WINDOWS:
        return _undocumented_on_non_windows_guests("guest-nlb-is-windows")
    if facts["product"] == "other" or _deployments_providing_guest_layer(facts, "guest-nlb"):
        support = _add_conditions_if_supported(
            _default_support_without_table_row(facts, method), STATELESS
        )
    else:
        support = _support_from_table(facts, "load-balancer") or _NOTHING_FOUND
    if method != "guest-nlb":
        return support
    if facts["product"] == "skype-for-business":  # its page names other kinds only
        return replace(support, level=SupportLevel.NOT_DOCUMENTED)
    limits = ["exchange-no-nlb-in-a-dag"] if facts["product"] == "exchange" else []
    if applies_to(guidance()[_NLB_DEPRECATED], "own", facts) == "yes":
        limits.append(_NLB_DEPRECATED)
    return _add_conditions_if_supported(support, *limits)


def _support_for_single_product_method(product: str, record: str, facts: Facts) -> Support:
    if facts["product"] != product:
        return _NOTHING_FOUND
    return Support(SupportLevel.SUPPORTED, record)


_METHODS: Mapping[str, Callable[[Facts], Support]] = {
    "host-cluster": _support_for_host_cluster,
    "stretched-cluster": _support_for_stretched_cluster,
    **{
        method: partial(_support_for_load_balancing, method)
        for method in ("guest-nlb", "load-balancer")
    },
    **{
        key: partial(_support_for_whole_vm_method, key, (kind.support_rows,))
        for key, kind in copy_kinds_by_id().items()
        if kind.support_rows
    },
    **{method: partial(_support_for_vendor_replication, method) for method in VENDOR_COPIES},
    SITE_RECOVERY: _support_for_azure_site_recovery,
    "backup-restore": _support_for_backup,
    "guest-cluster": _support_for_guest_cluster,
    "log-shipping": partial(
        _support_for_single_product_method, "sql-server", "log-shipping-sends-backups"
    ),
    "dfs-replication": partial(
        _support_for_single_product_method, "file-server", "dfs-replication-keeps-copies"
    ),
}
