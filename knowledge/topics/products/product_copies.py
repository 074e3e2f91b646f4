"""Products that exclude copies of their volumes, Site Recovery, or backups from the hosts."""

from __future__ import annotations

from knowledge.decisions import (
    BACKUP_RESTORE,
    BY_ARRAYS,
    BY_STORAGE_REPLICA,
    SITE_RECOVERY,
    VOLUME_COPIES,
    About,
)
from knowledge.rules import (
    YES,
    Conclusion,
    Draft,
    FieldRecord,
    Finding,
    Predicate,
    Stage,
    Tag,
    in_stage,
    one_of,
    rule,
    when,
)
from knowledge.tables.product_support import field_of, record_field_of
from knowledge.terms import NOT_SUPPORTED, WARNING

_FROM_THE_HOSTS = one_of("from-host", "server-backup")
_ON_REPLICATED_VOLUMES = {
    "host_cluster_chosen": YES,
    "witness_two_places": YES,
    "places_replication": one_of(*BY_ARRAYS, *BY_STORAGE_REPLICA),
}


def _excluded(option: str, *then: Conclusion, **given: Predicate) -> Draft:
    return rule(
        f"product_says_not_supported_of_{option}".replace("-", "_"),
        when(**{field_of(option): one_of(NOT_SUPPORTED)}, **given),
        then=then,
        cites=FieldRecord(record_field_of(option)),
        tag=Tag.PRODUCT,
    )


def _refused(copy: str) -> Conclusion:
    return About("second_copy", copy).objection(NOT_SUPPORTED)


BACKUP = in_stage(
    Stage.OPTIONS,
    _excluded(
        "host-backup",
        _refused(BACKUP_RESTORE),
        Finding(id="host-backup-not-for-product", severity=WARNING),
        machine_backup=_FROM_THE_HOSTS,
    ),
)
COPIES = in_stage(
    Stage.COPIES,
    _excluded("copied-volumes", *map(_refused, VOLUME_COPIES)),
    _excluded("site-recovery", _refused(SITE_RECOVERY)),
    rule(
        "site_recovery_is_the_exception_for_sharepoint",
        when(offsite_azure=YES),
        then=About("second_copy", SITE_RECOVERY).task("replicate-the-whole-farm"),
        cites="sharepoint-goes-to-azure",
    ),
    rule(
        "copied_volumes_keep_the_write_order_of_the_product",
        when(**{field_of("copied-volumes"): one_of("supported")}),
        then=tuple(
            About("second_copy", copy).task("keep-order-across-volumes") for copy in VOLUME_COPIES
        ),
        cites=FieldRecord(record_field_of("copied-volumes")),
    ),
    rule(
        "backup_from_the_hosts_has_to_know_the_product",
        when(**{field_of("host-backup"): one_of("supported")}, machine_backup=_FROM_THE_HOSTS),
        then=About("second_copy", BACKUP_RESTORE).task("confirm-backup-of-product"),
        cites=FieldRecord(record_field_of("host-backup")),
    ),
    rule(
        "stretched_cluster_replicates_the_disks_of_sharepoint",
        when(**_ON_REPLICATED_VOLUMES),
        then=Finding(id="sharepoint-on-replicated-volumes", severity=WARNING),
        cites="sharepoint-volumes-are-not-replicated",
    ),
    rule(
        "stretched_cluster_replicates_the_disks_of_exchange",
        # a DAG keeps its own copies, and does not rely on those of the volumes
        when(**_ON_REPLICATED_VOLUMES, deployment=one_of("standalone")),
        then=Finding(id="exchange-on-replicated-volumes", severity=WARNING),
        cites="exchange-is-not-copied-by-volume",
    ),
    rule(
        "dag_is_kept_off_the_replicated_volumes",
        when(**_ON_REPLICATED_VOLUMES, deployment=one_of("dag")),
        then=Finding(id="dag-on-replicated-volumes", severity=WARNING),
        cites="exchange-is-not-copied-by-volume",
    ),
    rule(
        "sharepoint_spans_two_places_only_nearby",
        then=About("second_copy", "stretched-cluster").task("confirm-farm-latency"),
        cites="sharepoint-stretches-within-a-millisecond",
    ),
    rule(
        "standby_farm_is_fed_by_sql_server",
        then=About("second_copy", "application").task("set-up-standby-farm"),
        cites="sharepoint-standby-farm",
    ),
)

RULES = (*BACKUP, *COPIES)
