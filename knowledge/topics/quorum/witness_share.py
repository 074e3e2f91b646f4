"""File share witnesses: where the share may be, which account it takes, and workgroups."""

from __future__ import annotations

from knowledge.decisions import About
from knowledge.rules import (
    NO,
    YES,
    Finding,
    FromRecord,
    ReleaseBefore,
    ReleaseFrom,
    Stage,
    in_stage,
    one_of,
    rule,
    unlike,
    when,
)
from knowledge.terms import DISCOURAGED, INAPPLICABLE, INFO, NOT_SUPPORTED, WARNING

_LOCAL_ACCOUNT_FROM = FromRecord("share-with-a-local-account-from-2019", "from_release")
_DYNAMIC_FROM = FromRecord("witness-always-from-2012r2", "from_release")
_WORKGROUP = one_of("workgroup")
_LACKING = {"host_cluster_chosen": YES, "witness_chosen": one_of("none", "nothing")}
_BESIDE_OTHER_SERVERS = {
    "witness_share": one_of("outside", "other-site"),
    "host_trust": unlike("workgroup"),
}


PLACE = (
    *in_stage(
        Stage.LAYOUT,
        rule(
            "file_share_witness_suits_other_servers",
            when(**_BESIDE_OTHER_SERVERS, host_release=ReleaseFrom(_DYNAMIC_FROM)),
            then=About("witness", "file-share").merit(),
            cites="file-share-witness-beside-other-servers",
        ),
        rule(
            "file_share_witness_suits_other_servers_of_even_nodes",
            when(**_BESIDE_OTHER_SERVERS, nodes_odd=NO, host_release=ReleaseBefore(_DYNAMIC_FROM)),
            then=About("witness", "file-share").merit(),
            cites="file-share-witness-beside-other-servers",
        ),
        rule(
            "file_share_witness_needs_a_server",
            when(witness_share=one_of("none", "device")),
            then=About("witness", "file-share").objection(INAPPLICABLE),
            cites="share-of-a-witness",
        ),
        rule(
            "file_share_witness_cannot_be_on_its_own_cluster",
            when(witness_share=one_of("same-cluster")),
            then=About("witness", "file-share").objection(NOT_SUPPORTED),
            cites="share-not-on-the-same-cluster",
        ),
        rule(
            "file_share_witness_cannot_be_on_dfs",
            when(witness_share=one_of("dfs")),
            then=About("witness", "file-share").objection(NOT_SUPPORTED),
            cites="share-not-on-dfs",
        ),
        rule(
            "file_share_witness_is_set_up",
            then=(
                About("witness", "file-share").task("set-file-share-witness"),
                About("witness", "usb-share").task("set-file-share-witness"),
            ),
            cites="share-of-a-witness",
        ),
    ),
    *in_stage(
        Stage.SETTLEMENT,
        *(
            rule(
                f"{name}_is_no_place_for_the_share",
                when(witness_share=one_of(place), **_LACKING),
                then=Finding(id=f"share-on-{place}", severity=WARNING),
                cites=record,
            )
            for name, place, record in (
                ("its_own_cluster", "same-cluster", "share-not-on-the-same-cluster"),
                ("dfs", "dfs", "share-not-on-dfs"),
            )
        ),
    ),
)

ACCOUNT = in_stage(
    Stage.LAYOUT,
    rule(
        "share_must_be_in_the_forest",
        when(host_trust=unlike("same-domain")),
        then=About("witness", "file-share").objection(NOT_SUPPORTED),
        cites="share-in-the-same-forest-before-2019",
    ),
    rule(
        "cluster_without_a_computer_object_uses_a_local_account",
        when(host_trust=unlike("same-domain"), host_release=ReleaseFrom(_LOCAL_ACCOUNT_FROM)),
        then=About("witness", "file-share").task("use-a-local-account"),
        cites="share-with-a-local-account-from-2019",
    ),
    rule(
        "device_share_needs_a_later_release",
        when(host_release=ReleaseBefore(_LOCAL_ACCOUNT_FROM)),
        then=About("witness", "usb-share").objection(NOT_SUPPORTED),
        cites="share-with-a-local-account-from-2019",
    ),
    rule(
        "device_share_needs_a_device",
        when(witness_share=unlike("device")),
        then=About("witness", "usb-share").objection(INAPPLICABLE),
        cites="share-with-a-local-account-from-2019",
    ),
    rule(
        "device_share_uses_a_local_account",
        then=About("witness", "usb-share").task("use-a-local-account"),
        cites="share-with-a-local-account-from-2019",
    ),
    rule(
        "device_must_sign_its_share",
        when(existing_witness_device=unlike("no")),  # a new one is ordered with signing
        then=About("witness", "usb-share").finding_if_taken("device-must-sign", WARNING),
        cites="smb-signing-required-from-2025",
    ),
)

WORKGROUP = in_stage(
    Stage.LAYOUT,
    rule(
        "workgroup_cluster_takes_no_file_share",
        when(host_trust=_WORKGROUP),
        then=About("witness", "file-share").objection(NOT_SUPPORTED),
        cites="no-share-for-a-workgroup-cluster",
    ),
    rule(
        "workgroup_cluster_has_its_kinds_of_witness",
        when(host_trust=_WORKGROUP, host_cluster_chosen=YES),
        then=Finding(id="workgroup-witness", severity=INFO),
        cites="witnesses-of-a-workgroup-cluster",
    ),
    rule(
        "workgroup_cluster_may_use_a_local_account",
        when(host_trust=_WORKGROUP),
        then=About("witness", "file-share").finding_if_taken("workgroup-file-share", WARNING),
        cites="local-account-share-for-a-workgroup-cluster",
    ),
    rule(
        "workgroup_cluster_prefers_another_witness",
        when(host_trust=_WORKGROUP),
        then=About("witness", "file-share").objection(DISCOURAGED),
        cites="other-witness-for-a-workgroup-cluster",
    ),
)

RULES = (*PLACE, *ACCOUNT, *WORKGROUP)
