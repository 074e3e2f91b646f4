"""Azure in place of a second site: what Azure Site Recovery offers, and what it leaves out."""

from __future__ import annotations

from knowledge.decisions import SITE_RECOVERY, About
from knowledge.rules import NO, YES, Finding, Predicate, Stage, in_stage, one_of, rule, unlike, when
from knowledge.terms import INFO, WARNING

_NO_SECOND_SITE: dict[str, Predicate] = {
    "survive_site": YES,
    "offsite_azure": unlike("yes"),
    "offsite_backup": unlike("yes"),
    "target_kind": one_of("other-host", "none"),
    "witness_two_places": unlike("yes"),
}
_WANTS_BOTH: dict[str, dict[str, Predicate]] = {
    "wished": {"wishes_second_copy": one_of("hyper-v-replica"), "backup_beside_replica": NO},
    "extended": {"second_copy_third_place": YES},
}
"""The ways in which a design asks for a replica within the site and for a copy beyond it."""
_AZURE = About("second_copy", SITE_RECOVERY)

ROLES = in_stage(
    Stage.COPIES,
    rule(
        "nlb_gives_way_to_a_load_balancer_in_azure",
        when(offsite_azure=YES, guest_layer_chosen=one_of("guest-nlb")),
        then=_AZURE.task("replace-nlb-in-azure"),
        cites="azure-does-not-support-nlb",
    ),
    rule(
        "dhcp_does_not_serve_from_azure",
        when(offsite_azure=YES),
        then=_AZURE.finding_if_taken("dhcp-in-azure", WARNING),
        cites="azure-does-not-support-dhcp",
    ),
    rule(
        "dhcp_is_left_out_of_site_recovery",
        when(left_to_azure=YES),
        then=Finding(id="dhcp-left-to-azure", severity=INFO),
        cites=("azure-does-not-support-dhcp", "azure-assigns-addresses"),
    ),
    rule(
        "leases_do_not_count_against_a_tier",
        when(tier_rpo_waived=YES),
        then=Finding(id="leases-not-counted", severity=INFO),
        cites="leases-are-no-business-data",
    ),
    rule(
        "exchange_in_azure_needs_a_relay",
        when(offsite_azure=YES),
        then=_AZURE.task("plan-mail-relay-in-azure"),
        cites="exchange-in-azure-sends-through-a-relay",
    ),
)

RULES = (
    *ROLES,
    *in_stage(
        Stage.COPIES,
        rule(
            "azure_can_stand_in_for_a_second_site",
            when(guest_layer_chosen=unlike("guest-cluster"), **_NO_SECOND_SITE),
            then=Finding(id="azure-as-the-second-site", severity=INFO),
            cites=("site-recovery-to-azure", "site-recovery-limits"),
        ),
        rule(
            "site_recovery_leaves_out_shared_disks",
            when(guest_layer_chosen=one_of("guest-cluster"), **_NO_SECOND_SITE),
            then=Finding(id="azure-not-for-guest-clusters", severity=INFO),
            cites="site-recovery-limits",
        ),
        *(
            rule(
                f"site_recovery_is_not_added_to_the_{how}_replica",
                when(
                    offsite_azure=YES, survive_site=YES, target_kind=one_of("other-host"), **given
                ),
                then=Finding(id="azure-does-not-extend-a-replica", severity=WARNING),
                cites="site-recovery-is-not-chained",
            )
            for how, given in _WANTS_BOTH.items()
        ),
    ),
    *in_stage(
        Stage.SETTLEMENT,
        rule(
            "site_recovery_no_longer_joins_two_sites",
            when(vmm=YES, takes_part_in_replication=YES),
            then=Finding(id="no-site-recovery-between-sites", severity=INFO),
            cites="site-recovery-between-sites-ended",
        ),
    ),
)
