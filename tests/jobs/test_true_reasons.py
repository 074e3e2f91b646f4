"""The change dialog and the table of methods say what the resulting design is like."""

import pytest

from documents.report import report
from facts.design_file import parse
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.change_preview import preview_change
from knowledge.briefing.failures.remaining_risks import remaining_risks
from knowledge.briefing.failures.single_points import single_points_of_failure
from knowledge.briefing.ratings import Rating, method_rating
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.estate.blueprint.model import Event
from knowledge.search.methods.table import method_table
from knowledge.search.proposals.variants import proposal_of
from knowledge.text.briefing.change_preview import (
    lost_protection_texts,
)
from knowledge.text.plan.minutes import design_with_plan
from knowledge.text.search.methods import method_row_texts
from knowledge.text.sentences import first_sentence
from screens.session.design_edits import Place, with_answers_at_place
from tests.support.jobs.starts import stored_design
from tests.support.jobs.step_checks import assert_dialog_has_changed_risks, fresh_advice

pytestmark = pytest.mark.slow
MAIL = """
schema: 1
sites: [{name: Main, host_release: 2025}, {name: DR, role: dr, host_release: 2025}]
workloads:
- {name: Mail, site: Main, product: exchange, processors: 8, memory: 128, disk_gb: 900,
   tolerated: {outage: 4 h, loss: 15 min}, disaster: {outage: 4 h, loss: 1 h}}
- {name: Files, site: Main, product: file-server, processors: 2, memory: 8, disk_gb: 900,
   tolerated: {outage: 15 min}}
"""


def rows_of(design, workload):
    return {
        row.id: row
        for row in method_table(fresh_advice(design), workload, "New").ranked_methods(Event.HOST)
    }


def reason_in_closed_row(row):
    return first_sentence(method_row_texts(row, "en").reason, "en")


def test_a_method_that_lacks_room_says_so():
    # 148 GB of VMs and a second database server of 64 GB, on one host with 172 GB for VMs
    rows = rows_of(stored_design("follow-up-error"), "Orders DB")
    for method in ("application", "guest-cluster"):
        assert "lack room" in reason_in_closed_row(rows[method])


def test_a_discouraged_method_says_first_what_speaks_against_it():
    row = rows_of(parse(MAIL).design, "Mail")["host-cluster"]
    assert method_rating(row) is Rating.DISCOURAGED
    assert "would take over" in reason_in_closed_row(row)


@pytest.mark.parametrize("stem", ["accepted-then-rename", "signing-changes-rivals"])
def test_the_dialog_of_each_variant_has_its_risks_and_no_loss_of_nothing(stem):
    before = fresh_advice(stored_design(stem))
    for variant in proposal_of(before).variants[1:]:
        preview = preview_change(before, variant.advice)
        assert_dialog_has_changed_risks(preview)
        assert "“none”" not in " ".join(lost_protection_texts(preview, "en"))


def parts_at_risk(advice):
    return {point.part: point.sites for point in single_points_of_failure(advice)}


def test_the_dialog_of_a_memory_cure_does_not_blame_it_for_any_risk():
    design = stored_design("follow-up-error")
    short = with_answers_at_place(design, Place("site", ("Plant",)), {"host_installed_memory": 128})
    preview = preview_change(fresh_advice(short), fresh_advice(design))
    assert parts_at_risk(preview.before) == parts_at_risk(preview.after) != {}
    assert not any(line.is_worse for line in preview.risks)
    assert_dialog_has_changed_risks(preview)


def test_the_dialog_of_a_replica_does_not_blame_it_for_the_switch_that_was_there_before():
    text = """
    schema: 1
    sites:
    - {name: S, standing: yes, host_release: 2025, host_count: 2, switches: 1,
       wishes: {platform: standalone}}
    workloads:
    - {name: A, site: S, product: other, tolerated: {outage: 4 h}, wishes: {second_copy: %s}}
    """
    before, after = (
        fresh_advice(parse(text % copy).design) for copy in ("nothing", "hyper-v-replica")
    )
    assert Incident.SWITCH in parts_at_risk(after).keys() - parts_at_risk(before).keys()
    listed = (value.value for line in preview_change(before, after).risks for value in line.values)
    assert "single-switch" not in {risk.kind for risk in listed if risk}


@pytest.mark.parametrize("storage", ["iscsi", "fc-san"])
@pytest.mark.parametrize("fault", [{"host_installed_memory": 96}, {"wishes.witness": "nothing"}])
def test_a_cluster_that_survives_no_host_failure_keeps_its_other_single_points(storage, fault):
    sound = parse(f"""
    schema: 1
    sites:
    - {{name: S, standing: yes, host_release: 2025, host_count: 2, host_installed_memory: 256,
       switches: 1, shared_storage: {{{storage}: yes}}, wishes: {{witness: disk}}}}
    workloads:
    - {{name: A, site: S, product: other, memory: 64, tolerated: {{outage: 15 min}}}}
    - {{name: B, site: S, product: other, memory: 64, tolerated: {{outage: 15 min}}}}
    """).design
    faulty = fresh_advice(with_answers_at_place(sound, Place("site", ("S",)), fault))
    after_host = briefing_of(faulty).recoveries_by_workload(Incident.HOST).values()
    assert not any(recovery.is_sure_to_recover for recovery in after_host)
    expected = {Incident.STORAGE: ("S",), Incident.SWITCH: ("S",)}
    assert parts_at_risk(faulty) == parts_at_risk(fresh_advice(sound)) == expected


@pytest.mark.parametrize("deployment", ["fci", "ag"])
def test_the_quorum_of_a_guest_cluster_names_its_member_at_the_other_site(deployment):
    design = parse(f"""
    schema: 1
    sites:
    - {{name: Main, host_release: 2025, host_count: 3, shared_storage: {{iscsi: yes}}}}
    - {{name: DR, role: dr, host_release: 2025}}
    workloads:
    - {{name: DB, site: Main, product: sql-server, sql_edition: enterprise, instances: 2,
       deployment: {deployment}, disaster: {{outage: 2 h, loss: 5 min}},
       wishes: {{second_copy: application}}}}
    """).design
    text = report(fresh_advice(design), "en")
    (row,) = (line for line in text.splitlines() if "Quorum of DB" in line)
    assert "| 2 nodes and " in row
    assert "1 more node at DR, without a vote" in row


@pytest.mark.parametrize("sizes", ["", ", memory: 4", ", processors: 8, memory: 64, disk_gb: 900"])
def test_a_guest_cluster_goes_with_its_second_node_and_is_not_refused_for_lack_of_it(sizes):
    text = """
    schema: 1
    sites:
    - {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: no, s2d: yes}}
    - {name: DR, role: dr, host_release: 2025}
    workloads:
    - {name: Files, site: Main, product: file-server, deployment: clustered, instances: 2,
       guest_storage: {iscsi: no}, wishes: {guest_layer: guest-cluster},
       disaster: {outage: 4 h, loss: 15 min}%s}
    """
    applied = fresh_advice(design_with_plan(fresh_advice(parse(text % sizes).design)))
    assert len(briefing_of(applied).blueprint.workloads["Files"].stated_members) == 1
    text = report(applied, "en")
    assert "Its guest cluster rules out Hyper-V Replica here" in text
    assert "is not taken" not in text


def test_a_risk_that_leaves_only_the_site_is_not_told_as_gone():
    text = """
    schema: 1
    sites:
    - {name: S, host_release: 2025, host_count: 3, host_roles: domain-controller,
       shared_storage: {iscsi: yes}, offsite: {azure: no, backup: no}, witness: {two_places: no}}
    workloads:
    - {name: A, site: S, product: other, tolerated: {loss: 0 s}, survive: {site: yes}}
    """
    before, after = (
        fresh_advice(parse(own).design)
        for own in (text, text.replace("host_roles: domain-controller,", ""))
    )
    subjects = [
        {risk.subject for risk in remaining_risks(own) if risk.kind == "best-reachable"}
        for own in (before, after)
    ]
    assert subjects == [{"site", "workload"}, {"workload"}]
    assert_dialog_has_changed_risks(preview_change(before, after))
