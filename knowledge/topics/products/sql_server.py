"""What SQL Server requires with Hyper-V Replica and in each of its deployments.

The support table says what is supported for each deployment.
"""

from __future__ import annotations

from knowledge.decisions import COPY_LOSSES, About
from knowledge.rules import (
    YES,
    AtLeast,
    Below,
    Finding,
    FromRecord,
    Stage,
    Task,
    in_stage,
    one_of,
    rule,
    unlike,
    when,
)
from knowledge.terms import INSUFFICIENT, WARNING

WITH_REPLICA = in_stage(
    Stage.COPIES,
    rule(
        "sql_server_with_replica_needs_configuration",
        when(product=one_of("sql-server")),
        then=About("second_copy", "hyper-v-replica").finding_if_taken(
            "sql-replica-needs-configuration"
        ),
        cites=("sql-replica-needs-configuration", "sql-write-order-flag"),
    ),
    rule(
        "sql_server_needs_write_order_kept",
        when(product=one_of("sql-server")),
        then=About("second_copy", "hyper-v-replica").task("keep-write-order"),
        cites="sql-write-order-flag",
    ),
    rule(
        "sql_server_has_its_write_order_kept",
        when(product=one_of("sql-server")),
        then=About("second_copy", "hyper-v-replica").finding_if_taken("write-order-always-kept"),
        cites="sql-write-order-always-on",
    ),
)

_ASYNCHRONOUS = "ag-asynchronous-commit-can-lose"
DEPLOYMENTS = (
    *in_stage(
        Stage.OPTIONS,
        rule(
            "database_mirroring_is_deprecated",
            then=Finding(id="mirroring-deprecated", severity=WARNING),
            cites="sql-mirroring-deprecated",
        ),
        rule(
            "availability_group_is_set_to_fail_over_by_itself",
            # If no data may be lost, the task on synchronous commit already covers this.
            when(
                survive_any_failure=YES,
                tolerated_loss=AtLeast(FromRecord(_ASYNCHRONOUS, "shortest_loss_s")),
            ),
            then=About("guest_layer", "application").task("set-automatic-failover"),
            cites=("sql-synchronous-group", _ASYNCHRONOUS),
        ),
        rule(
            "availability_group_is_updated_without_automatic_failover",
            then=About("guest_layer", "application").task("update-availability-replicas"),
            cites="sql-group-is-updated-without-automatic-failover",
        ),
        *(
            rule(
                f"edition_of_sql_server_allows_{what}",
                when(sql_edition=unlike("enterprise")),
                then=Task(id=task),
                cites=record,
            )
            for what, task, record in (
                ("the_group", "check-sql-edition", "sql-standard-has-basic-groups"),
                ("an_early_group", "check-sql-edition", "sql-basic-groups-not-before-2016"),
                ("the_nodes", "check-sql-edition-for-nodes", "sql-standard-has-two-nodes"),
            )
        ),
        rule(
            "sql_server_is_saved_through_vss",
            when(machine_backup=one_of("checkpoints")),
            then=Finding(id="sql-snapshots-need-vss", severity=WARNING),
            cites="sql-snapshots-need-vss",
        ),
    ),
    *in_stage(
        Stage.COPIES,
        *(
            rule(
                f"copies_of_the_databases_lag_too_far_for_the_{purpose}",
                when(*need, **{loss: Below(FromRecord("sql-copies-lag", "shortest_loss_s"))}),
                then=About("second_copy", "application").objection(
                    INSUFFICIENT, loss.replace("_", "-")
                ),
                cites="sql-copies-lag",
            )
            for purpose, need, loss in COPY_LOSSES
        ),
        rule(
            "group_over_two_sites_has_addresses_and_votes",
            when(survive_site=YES, target_kind=one_of("other-site")),
            then=About("second_copy", "application").task("set-up-group-over-two-sites"),
            cites=(
                "sql-listener-in-every-subnet",
                "sql-no-votes-at-the-second-site",
                "sql-witness-stays-with-the-first-site",
            ),
        ),
        rule(
            "copy_of_an_fci_is_an_availability_replica",
            then=About("second_copy", "application").finding_if_taken(
                "fci-copied-by-availability-group"
            ),
            cites="fci-can-hold-an-availability-replica",
        ),
    ),
)

RULES = (*WITH_REPLICA, *DEPLOYMENTS)
