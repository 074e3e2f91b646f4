"""When Azure Site Recovery or a restore from an off-site backup covers the loss of a site."""

from __future__ import annotations

from knowledge.decisions import BACKUP_RESTORE, SITE_RECOVERY, About
from knowledge.rules import (
    NO,
    YES,
    Below,
    Draft,
    FromRecord,
    Predicate,
    ReleaseBefore,
    Stage,
    field_of,
    in_stage,
    one_of,
    rule,
    unlike,
    when,
)
from knowledge.terms import DISCOURAGED, INAPPLICABLE, INSUFFICIENT, NOT_SUPPORTED, Verdict

_AVAILABLE = {SITE_RECOVERY: "offsite_azure", BACKUP_RESTORE: "offsite_backup"}
_PURPOSE = {
    SITE_RECOVERY: "site-recovery-needs-azure",
    BACKUP_RESTORE: "restore-needs-an-off-site-backup",
}
_TIMES = {
    SITE_RECOVERY: "site-recovery-within-two-hours",
    BACKUP_RESTORE: "restore-time-follows-size-and-throughput",
}
_LOSSES = {**_TIMES, SITE_RECOVERY: "site-recovery-loses-recent-changes"}
_WHY_SLOW = {**_PURPOSE, SITE_RECOVERY: "site-recovery-to-azure"}
"""By option, the published record on its delay.

The figures that a tolerated limit is compared with are our own.
"""
_STEPS = {SITE_RECOVERY: ("site-recovery-registers-every-node",), BACKUP_RESTORE: ()}
_LIMITS, _DISKS = "site-recovery-limits", "site-recovery-disk-limits"
_PLAIN, _NAMED = "site-recovery-is-for-plain-machines", "named-site-before-off-site-copies"
_BY_HAND = "replica-switch-by-hand-takes-time"
_OUTSIDE = one_of("pass-through", "virtual-fibre-channel", "iscsi")
_NO_BACKUP = one_of("checkpoints", "none")


def _objection_rule_if_option_available(
    option: str,
    name: str,
    record: str | tuple[str, ...],
    level: Verdict,
    misses: str = "",
    /,
    **condition: Predicate,
) -> Draft:
    """Return a rule that objects to an available off-site option under ``condition``.

    ``condition`` may override the test for availability.
    """
    return rule(
        f"{field_of(option)}_{name}",
        when(**{_AVAILABLE[option]: YES, **condition}),
        then=About("second_copy", option).objection(level, misses),
        cites=record,
    )


def _rules_common_to_offsite_options(option: str) -> tuple[Draft, ...]:
    purpose, times, loss = _PURPOSE[option], _TIMES[option], _LOSSES[option]
    return (
        _objection_rule_if_option_available(
            option, "is_not_available", purpose, INAPPLICABLE, **{_AVAILABLE[option]: NO}
        ),
        _objection_rule_if_option_available(
            option, "is_for_the_loss_of_a_site", purpose, INAPPLICABLE, survive_site=NO
        ),
        _objection_rule_if_option_available(
            option,
            "comes_after_a_named_site",
            _NAMED,
            DISCOURAGED,
            target_kind=one_of("other-site"),
        ),
        _objection_rule_if_option_available(
            option, "reaches_no_third_place", _NAMED, INAPPLICABLE, second_copy_third_place=YES
        ),
        _objection_rule_if_option_available(
            option,
            "takes_longer_than_tolerated",
            (times, _WHY_SLOW[option]),
            INSUFFICIENT,
            "disaster-outage",
            disaster_outage=Below(FromRecord(times, "shortest_s")),
        ),
        _objection_rule_if_option_available(
            option,
            "loses_more_than_tolerated",
            (loss, _WHY_SLOW[option]),
            INSUFFICIENT,
            "disaster-loss",
            disaster_loss=Below(FromRecord(loss, "shortest_loss_s")),
            stateful=YES,
        ),
        rule(
            f"{field_of(option)}_is_set_up",
            when(**{_AVAILABLE[option]: YES}),
            then=About("second_copy", option).task(f"copy-by-{option}"),
            cites=(purpose, times, *_STEPS[option]),
        ),
    )


_UNSUPPORTED: tuple[tuple[str, str, str, Predicate], ...] = (
    (
        "needs_a_later_release",
        _PURPOSE[SITE_RECOVERY],
        "host_release",
        ReleaseBefore(FromRecord(_PURPOSE[SITE_RECOVERY], "from_release")),
    ),
    ("takes_no_shared_disks", _LIMITS, "guest_layer_chosen", one_of("guest-cluster")),
    ("takes_no_encrypted_disks", _LIMITS, "second_copy_azure_disks", one_of("encrypted")),
    ("limits_the_disks", _DISKS, "second_copy_azure_disks", one_of("too-many", "too-large")),
    ("takes_virtual_disks_only", "site-recovery-takes-virtual-disks", "second_copy_data", _OUTSIDE),
)
_NOT_PLAIN = {
    "deployment": one_of("ag", "ag-asynchronous", "ag-read-scale", "mirroring", "dag"),
    "usb_device": YES,
    "gpu": one_of("shared", "whole"),
}
AZURE = (
    *_rules_common_to_offsite_options(SITE_RECOVERY),
    *(
        _objection_rule_if_option_available(
            SITE_RECOVERY, name, record, NOT_SUPPORTED, **{field: predicate}
        )
        for name, record, field, predicate in _UNSUPPORTED
    ),
    *(
        _objection_rule_if_option_available(
            SITE_RECOVERY, f"does_not_suit_the_{field}", _PLAIN, INAPPLICABLE, **{field: predicate}
        )
        for field, predicate in _NOT_PLAIN.items()
    ),
    _objection_rule_if_option_available(
        SITE_RECOVERY,
        "is_not_installed_on_a_controller",
        "site-recovery-provider-not-on-a-controller",
        NOT_SUPPORTED,
        host_roles=one_of("domain-controller"),
        vmm=unlike("yes"),
    ),
    _objection_rule_if_option_available(
        SITE_RECOVERY,
        "is_no_archive",
        "high-availability-is-no-backup",
        INAPPLICABLE,
        second_copy_back_to=one_of("longer"),
    ),
    _objection_rule_if_option_available(
        SITE_RECOVERY,
        "is_no_faster_than_a_replica_for_the_host",
        (_TIMES[SITE_RECOVERY], _BY_HAND, "site-recovery-is-not-chained"),
        DISCOURAGED,
        "tolerated-outage",
        backup_beside_replica=YES,
        tolerated_outage=Below(FromRecord(_BY_HAND, "usual_outage_s")),
    ),
)
BACKUP = (
    *_rules_common_to_offsite_options(BACKUP_RESTORE),
    *(
        _objection_rule_if_option_available(
            BACKUP_RESTORE,
            f"has_no_{field}",
            _PURPOSE[BACKUP_RESTORE],
            INAPPLICABLE,
            **{field: _NO_BACKUP},
        )
        for field in ("machine_backup", "shared_data_backup")
    ),
)

PREREQUISITES = (
    rule(
        "site_recovery_limits_are_confirmed",
        when(offsite_azure=YES),
        then=About("second_copy", SITE_RECOVERY).task("confirm-site-recovery-limits"),
        cites=(
            "site-recovery-has-further-limits",
            "site-recovery-has-newer-limits",
            "site-recovery-limits-the-churn",
        ),
    ),
    rule(
        "site_recovery_needs_access",
        when(offsite_azure=YES),
        then=About("second_copy", SITE_RECOVERY).task("plan-site-recovery-access"),
        cites="site-recovery-needs-access",
    ),
    rule(
        "site_recovery_with_vmm_needs_a_cloud",
        when(offsite_azure=YES, vmm=YES),
        then=About("second_copy", SITE_RECOVERY).task("plan-site-recovery-cloud"),
        cites="site-recovery-needs-a-vmm-cloud",
    ),
    rule(
        "restore_needs_fitting_hosts",
        when(offsite_backup=YES),
        then=About("second_copy", BACKUP_RESTORE).task("plan-hosts-for-restore"),
        cites=("restore-needs-hosts-of-the-same-version", "restored-machines-need-their-network"),
    ),
)

RULES = (
    # a replica within the site counts on the backup, so that is judged first
    *in_stage(Stage.OPTIONS, *BACKUP),
    *in_stage(Stage.COPIES, *AZURE, *PREREQUISITES),
)
