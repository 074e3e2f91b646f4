"""When Hyper-V Replica can keep a second copy of a workload, and when it is recommended."""

from __future__ import annotations

from knowledge.decisions import HYPER_V_REPLICA, NEEDS_A_COPY, About
from knowledge.rules import (
    NO,
    YES,
    Below,
    FromRecord,
    ReleaseBefore,
    Stage,
    in_stage,
    one_of,
    rule,
    unlike,
    when,
)
from knowledge.tables.product_support import support_field_name
from knowledge.terms import DISCOURAGED, INAPPLICABLE, INSUFFICIENT, NOT_SUPPORTED, WARNING

_HOSTS = FromRecord("host-cluster-restarts-machines", "hosts")


POSSIBLE = (
    *(
        rule(
            f"replica_needs_a_later_release_at_{side}",
            when(**{field: ReleaseBefore(FromRecord("replica-from-2012", "from_release"))}),
            then=HYPER_V_REPLICA.objection(NOT_SUPPORTED),
            cites="replica-from-2012",
        )
        for side, field in (
            ("the_primary_site", "host_release"),
            ("the_replica_site", "target_host_release"),
        )
    ),
    rule(
        "replica_has_no_place_to_go",
        when(target_kind=one_of("none")),
        then=HYPER_V_REPLICA.objection(INAPPLICABLE),
        cites="replica-copies-to-another-host",
    ),
    rule(
        "replica_needs_another_host",
        when(target_kind=one_of("other-host"), host_count=Below(_HOSTS)),
        then=HYPER_V_REPLICA.objection(INAPPLICABLE),
        cites="replica-copies-to-another-host",
    ),
    rule(
        "replica_within_one_cluster_gains_nothing",
        when(target_kind=one_of("other-host"), host_cluster_chosen=YES),
        then=HYPER_V_REPLICA.objection(DISCOURAGED),
        cites="replica-within-one-cluster",
    ),
    rule(
        "replica_needs_a_connection",
        when(copy_connected=NO),
        then=HYPER_V_REPLICA.objection(NOT_SUPPORTED),
        cites="replica-runs-over-http",
    ),
    rule(
        "replica_has_no_frequency_that_loses_little_enough",
        when(replica_interval_best=one_of("insufficient")),
        then=HYPER_V_REPLICA.objection(INSUFFICIENT, "tolerated-loss"),
        cites="replica-loses-up-to-an-interval",
    ),
)

OF_GUEST_CLUSTERS = (
    rule(
        "replica_does_not_copy_storage_outside_virtual_disks",
        when(
            guest_layer_chosen=one_of("guest-cluster"),
            guest_storage_chosen=one_of("iscsi", "virtual-fibre-channel", "smb3"),
        ),
        then=HYPER_V_REPLICA.objection(INSUFFICIENT, "shared-data"),
        cites="replica-copies-virtual-disks-only",
    ),
    rule(
        "replica_does_not_copy_a_shared_vhdx",
        when(
            guest_layer_chosen=one_of("guest-cluster"), guest_storage_chosen=one_of("shared-vhdx")
        ),
        then=HYPER_V_REPLICA.objection(NOT_SUPPORTED),
        cites="shared-vhdx-not-replicable",
    ),
    rule(
        "replica_of_s2d_guests_is_not_described",
        when(guest_layer_chosen=one_of("guest-cluster"), guest_storage_chosen=one_of("s2d")),
        then=HYPER_V_REPLICA.objection(DISCOURAGED),
        cites="replica-of-s2d-guests-unstated",
    ),
    rule(
        "replica_of_a_shared_disk_needs_host_clusters_at_both_ends",
        when(
            guest_layer_chosen=one_of("guest-cluster"),
            guest_storage_chosen=one_of("vhd-set", "shared-vhdx"),
            target_host_cluster_chosen=NO,
        ),
        then=HYPER_V_REPLICA.objection(NOT_SUPPORTED),
        cites="vhd-set-replica-through-wmi",
    ),
    rule(
        "replica_of_a_shared_disk_is_set_up_through_wmi",
        when(
            guest_layer_chosen=one_of("guest-cluster"),
            guest_storage_chosen=one_of("vhd-set", "shared-vhdx"),
        ),
        then=HYPER_V_REPLICA.task("replicate-vhd-set-through-wmi"),
        cites="vhd-set-replica-through-wmi",
    ),
)

REQUIREMENTS = (
    rule(
        "without_a_copy_the_site_is_lost",
        when(survive_site=YES, controller_at_another_site=unlike("yes")),
        then=About("second_copy", "nothing").objection(INSUFFICIENT, "site"),
        cites="site-loss-needs-a-copy-elsewhere",
    ),
    # With none of these targets, the controllers elsewhere take over. The assessment checks that.
    *(
        rule(
            f"controller_with_a_peer_elsewhere_is_still_copied_to_{where}",
            when(survive_site=YES, controller_at_another_site=YES, **provided),
            then=About("second_copy", "nothing").objection(INSUFFICIENT, "site"),
            cites="site-loss-needs-a-copy-elsewhere",
        )
        for where, provided in (
            ("a_named_site", {"target_kind": one_of("other-site")}),
            ("a_second_location", {"witness_two_places": YES, "neighbour_has_partner": NO}),
            (
                "an_off_site_backup",
                {
                    "offsite_backup": YES,
                    "neighbour_has_partner": NO,
                    "wishes_second_copy": one_of("backup-restore"),
                },
            ),
            ("azure", {"offsite_azure": YES, "neighbour_has_partner": NO}),
        )
    ),
    rule(
        "without_a_copy_the_host_failure_stays_uncovered",
        when(NEEDS_A_COPY, controller_at_another_site=unlike("yes"), new_host_in_time=NO),
        then=About("second_copy", "nothing").objection(INSUFFICIENT, "host"),
        cites=("host-failure-is-watched", "replica-copies-to-another-host"),
    ),
    rule(
        "hyper_v_replica_within_the_site_does_not_survive_it",
        when(survive_site=YES, target_kind=one_of("other-host", "none"), backup_beside_replica=NO),
        then=HYPER_V_REPLICA.objection(INSUFFICIENT, "site"),
        cites="site-loss-needs-a-copy-elsewhere",
    ),
)

# A product that copies its own data keeps that data consistent, so Replica earns no merit for it.
_NO_COPY_OF_ITS_OWN = {
    support_field_name("own-copy"): unlike("recommended", "supported", "discouraged")
}

MERITS = (
    *(
        rule(
            f"replica_copies_a_machine_for_the_{purpose}",
            when(*conditions, **_NO_COPY_OF_ITS_OWN),
            then=HYPER_V_REPLICA.merit(),
            cites="replica-copies-to-another-host",
        )
        for purpose, conditions in (
            ("site", when(survive_site=YES, target_kind=one_of("other-site"))),
            ("host", when(NEEDS_A_COPY)),
        )
    ),
    rule(
        "replica_covers_the_site_beside_a_host_cluster",
        when(
            survive_site=YES,
            target_kind=one_of("other-site"),
            host_cluster_chosen=YES,
            **_NO_COPY_OF_ITS_OWN,
        ),
        then=HYPER_V_REPLICA.merit(),
        cites="replica-with-host-cluster",
    ),
    rule(
        "replica_between_two_clustered_sites_is_the_reference_design",
        when(
            survive_site=YES,
            role=one_of("main"),
            target_role=one_of("dr"),
            host_cluster_chosen=YES,
            target_host_cluster_chosen=YES,
            **_NO_COPY_OF_ITS_OWN,
        ),
        then=HYPER_V_REPLICA.merit(),
        cites="replica-reference-design",
    ),
)

BESIDE_THE_GUEST_LAYER = (
    rule(
        "page_takes_one_of_three_guest_options",
        when(guest_layer_chosen=one_of("guest-cluster", "guest-nlb")),
        then=HYPER_V_REPLICA.objection(DISCOURAGED),
        cites="one-of-three-guest-options",
    ),
    rule(
        "replica_is_a_layer_of_its_own",
        when(target_kind=unlike("none")),
        then=HYPER_V_REPLICA.finding_if_taken("replica-is-disaster-recovery"),
        cites="replica-is-disaster-recovery",
    ),
    *(
        rule(
            f"replica_works_with_only_{which}_clustered",
            when(
                target_kind=one_of("other-site"),
                host_cluster_chosen=primary,
                target_host_cluster_chosen=target,
            ),
            then=HYPER_V_REPLICA.finding_if_taken("replica-one-side-clustered"),
            cites="replica-one-side-clustered",
        )
        for which, primary, target in (("the_primary_site", YES, NO), ("the_replica_site", NO, YES))
    ),
    rule(
        "replica_works_like_database_mirroring",
        when(product=one_of("sql-server")),
        then=HYPER_V_REPLICA.finding_if_taken("replica-like-mirroring"),
        cites="replica-resembles-mirroring",
    ),
    rule(
        "replica_works_like_asynchronous_mirroring_only",
        when(product=one_of("sql-server")),
        then=HYPER_V_REPLICA.finding_if_taken("replica-like-asynchronous-mirroring", WARNING),
        cites="mirroring-analogy-asynchronous-only",
    ),
)

RULES = in_stage(
    Stage.COPIES, *POSSIBLE, *OF_GUEST_CLUSTERS, *REQUIREMENTS, *MERITS, *BESIDE_THE_GUEST_LAYER
)
