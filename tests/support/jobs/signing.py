"""Signs a design and opens the saved file; the places that tests then edit."""

from dataclasses import replace

from facts.design_file import parse, write
from hyperv_ha_advisor import assess
from knowledge.customer_decisions.approval.approving import approved
from knowledge.search.comparison.signing import signed
from knowledge.search.proposals.signed_proposal import signed_proposal
from knowledge.search.proposals.variants import taken
from screens.session.design_edits import Place

MAIN, APPS = Place("site", ("Main",)), Place("workload", ("Apps",))
PROPOSED_SINCE_1_7 = {
    *("replication_encryption", "existing.witness_device", "offsite.new_store", "offsite.new_line"),
    *("sql_edition", "backup.method", "shared_data_backup", "restore.back_to"),
    "offsite.controller",
}


def signed_and_reopened(advice, name="1.0"):
    return parse(write(signed(advice, name, advice.as_of))).design


def signed_copy(design):
    return parse(write(approved(assess(design).advice, "1.0", "2027-01-01"))).design


def signed_with_first_workload_only(design):
    signed = signed_copy(replace(design, workloads=design.workloads[:1]))
    return replace(signed, workloads=(*signed.workloads, *design.workloads[1:]))


def as_signed_by_1_6(design):
    """That release recorded no proposals, and its users had to state the newer ones themselves."""
    newer = {
        entity: {key: answers[key] for key in answers.keys() & PROPOSED_SINCE_1_7}
        for entity, answers in signed_proposal(design).items()
    }
    design = taken(replace(design, proposed=newer))
    return replace(
        design, signed=tuple(replace(one, proposed=(), advisor_version="") for one in design.signed)
    )
