"""How machines get from VMware vSphere to Hyper-V."""

from __future__ import annotations

from knowledge.rules import YES, Finding, Stage, Task, in_stage, one_of, rule, when
from knowledge.terms import WARNING

_MAY_USE_ADMIN_CENTER = one_of("not-stated", "admin-center")

RULES = in_stage(
    Stage.LAYOUT,
    rule(
        "bitlocker_is_suspended_for_the_conversion",
        # Not only with a stated virtual TPM: that answer is "no" unless somebody has checked.
        when(vsphere_leaving=YES),
        then=Task(id="suspend-bitlocker"),
        cites="bitlocker-is-suspended-for-conversion",
    ),
    rule(
        "machines_are_converted_from_vsphere",
        when(vsphere_leaving=YES),
        then=Task(id="convert-from-vsphere"),
        cites=(
            "vm-conversion-copies-running-machines",
            "vm-conversion-has-limits",
            "converted-machines-differ",
            "vmm-converts-machines-that-are-off",
            "converters-copy-machines-that-are-off",
            "partner-products-shorten-the-outage",
            "backup-products-restore-to-hyper-v",
            "downtime-of-a-move-is-estimated",
            "obstacles-are-removed-before-conversion",
            "conversion-is-tried-first",
        ),
    ),
    rule(
        "conversion_from_vsphere_is_a_preview",
        when(vsphere_leaving=YES, vsphere_method=_MAY_USE_ADMIN_CENTER),
        then=Finding(id="conversion-is-a-preview", severity=WARNING),
        cites=(
            "vm-conversion-has-limits",
            "vmm-converts-machines-that-are-off",
            "conversion-is-tried-first",
        ),
    ),
    rule(
        "conversion_from_vsphere_lacks_a_part",
        when(vsphere_leaving=YES, vsphere_method=_MAY_USE_ADMIN_CENTER),
        then=Finding(id="conversion-lacks-a-part", severity=WARNING),
        cites=("vm-conversion-lacks-its-kit", "vmm-converts-machines-that-are-off"),
    ),
    rule(
        "converted_machines_get_their_vlan_by_hand",
        when(
            vsphere_leaving=YES,
            vsphere_method=_MAY_USE_ADMIN_CENTER,
            networks_guest_service_vlan=YES,
        ),
        then=Finding(id="converted-machines-lack-their-vlan", severity=WARNING),
        cites="vm-conversion-sets-no-vlan",
    ),
)
