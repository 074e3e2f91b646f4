"""Which file servers carry virtual machines over SMB 3, and what they are not for."""

from __future__ import annotations

from knowledge.decisions import About
from knowledge.rules import YES, Finding, Stage, in_stage, one_of, rule, when
from knowledge.terms import DISCOURAGED, NOT_SUPPORTED, WARNING

_SCALED_OUT = ("sofs", "sofs-on-the-hosts")


_SMB3 = About("host_storage", "smb3")

SERVERS = (
    *in_stage(
        Stage.GROUND_SITE,
        rule(
            "file_server_for_general_use_is_not_for_machines",
            when(smb3_server=one_of("general-use")),
            then=_SMB3.objection(DISCOURAGED),
            cites="general-use-file-server-not-for-machines",
        ),
        rule(
            "single_file_server_stops_all_machines",
            when(smb3_server=one_of("single")),
            then=_SMB3.objection(DISCOURAGED),
            cites="one-file-server-stops-all",
        ),
        rule(
            "scale_out_file_server_stands_apart_before_2019",
            when(smb3_server=one_of("sofs-on-the-hosts")),
            then=_SMB3.objection(NOT_SUPPORTED),
            cites="sofs-apart-before-2019",
        ),
    ),
    *in_stage(
        Stage.LAYOUT,
        rule(
            "single_file_server_is_a_single_point_of_failure",
            when(smb3_server=one_of("single")),
            then=_SMB3.finding_if_taken("single-file-server", WARNING),
            cites="one-file-server-stops-all",
        ),
        rule(
            "scale_out_file_server_on_the_hosts_is_a_detour",
            when(smb3_server=one_of("sofs-on-the-hosts")),
            then=_SMB3.finding_if_taken("sofs-on-the-same-hosts", WARNING),
            cites="smb-loopback-from-2019",
        ),
        rule(
            "scale_out_file_server_is_set_up",
            when(smb3_server=one_of(*_SCALED_OUT)),
            then=_SMB3.task("set-up-sofs"),
            cites=("sofs-for-machines", "sofs-role-is-added-by-a-cmdlet"),
        ),
        rule(
            "scale_out_file_server_needs_accounts",
            when(smb3_server=one_of(*_SCALED_OUT)),
            then=_SMB3.task("plan-sofs-accounts"),
            cites="sofs-needs-accounts-and-delegation",
        ),
        rule(
            "storage_system_is_reached_by_smb_alone",
            when(smb3_server=one_of("nas")),
            then=_SMB3.finding_if_taken("nas-by-smb-alone"),
            cites="nfs-not-for-machines",
        ),
    ),
)

USES = in_stage(
    Stage.LAYOUT,
    rule(
        "user_files_do_not_belong_on_a_scale_out_file_server",
        when(smb3_user_shares=YES),
        then=Finding(id="sofs-not-for-users", severity=WARNING),
        cites="sofs-not-for-user-files",
    ),
    rule(
        "spaces_on_shared_sas_have_no_future",
        then=About("host_storage", "shared-sas").finding_if_taken("spaces-on-shared-sas", WARNING),
        cites="spaces-on-shared-sas-deprecated",
    ),
)

RULES = (*SERVERS, *USES)
