"""A decision is a choice between designs, and its reply holds while the design agrees with it."""

from dataclasses import replace
from pathlib import Path

import pytest

from cli.main import main
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose, load, report
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.change_preview import preview_change
from knowledge.customer_decisions.choosing import choices_as_proposed
from knowledge.customer_decisions.log.replies import open_decisions
from knowledge.estate.assessment.answered_conditions import SETTLED_BY_ORDERING, condition_topic
from knowledge.estate.assessment.condition_kinds import ConditionKind
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.fixes.problems import problems_of, problems_raised
from knowledge.plan.planning import plan_of
from knowledge.search.changes import changes_at_site, design_with_changes
from knowledge.search.comparison.signing import signed
from knowledge.search.proposals.variants import adopted
from knowledge.tables.choices import fixes_by_finding, trades_by_topic
from knowledge.tables.warnings import warning_entries_by_finding
from knowledge.text.briefing.change_preview import preview_lines_by_section_title
from knowledge.text.catalogue import wording_catalogue
from tests.support.designs.choice_designs import HOSTS, TWO_SITES, given
from tests.support.jobs.choosing import about, ordered, taken
from tests.support.jobs.plans import after_plan
from tests.support.jobs.renaming import renamed_on_page
from tests.support.jobs.starts import stored_design
from tests.support.outputs.rationale import chapter, explanations, findings

FOLDER = Path(__file__).parent
REFUSALS = FOLDER.parent / "support" / "designs" / "refusals"


def made(design):
    """The subject and the cell "Decision" of each decision that is made."""
    text = report(assess(design))
    return [
        (explanations(text)[int(row["No."])].subject, row["Decision"])
        for row in findings(text)
        if not row["Decision"].startswith(("Open", "To confirm"))
    ]


@pytest.mark.slow
def test_two_hosts_are_ordered_and_the_reply_outlives_its_cause():
    design = parse(TWO_SITES).design
    explained = explanations(report(assess(design))).values()
    ((advised, other),) = (entry.options for entry in explained if "York" in entry.subject)
    assert advised.startswith("Recommended: use one host.")
    assert other.startswith("Alternative: use a cluster of two")
    assert "The VMs could restart" in other
    assert "To buy: 1 server," in other
    after = taken(design, HOSTS, "two-hosts", remark="For months.")
    assert [ordered(own, "server", "York") for own in (design, after)] == [1, 2]
    remaining = chapter(report(assess(after)), "Risks that remain")
    assert "only one host" not in remaining
    assert "risks accepted" not in remaining
    renamed = renamed_on_page(after, "locations", "York", "Hull")
    reopened = parse(write(signed(assess(renamed).advice, "1.0", "2026-12-31"))).design
    assert made(reopened) == [
        (
            "Number of hosts at Hull",
            "Instead: Use a cluster of two hosts, with Storage Spaces Direct. “For months.” "
            "We have no objection.",
        )
    ]


@pytest.mark.slow
def test_a_reply_that_the_design_contradicts_is_open_again():
    design = parse(TWO_SITES).design
    edited = replace(design, own_words=taken(design, HOSTS, "two-hosts").own_words)
    assert about(edited, HOSTS).is_reopened
    assert HOSTS not in {
        own.decision.topic for own, _ in choices_as_proposed(assess(edited).advice)
    }


@pytest.mark.slow
def test_a_risk_that_is_kept_stands_as_accepted_and_nothing_else_changes():
    design = parse(TWO_SITES).design
    kept = taken(design, HOSTS, "one-host")
    assert replace(kept, own_words=design.own_words) == design
    text = report(assess(kept))
    (row,) = (row for row in findings(text) if "one host at York" in row["Issue"])
    assert row["Our recommendation"].startswith("Accept this risk")
    assert row["Decision"] == "Agreed"
    assert f"accepted under No. {row['No.']}" in chapter(text, "Risks that remain")


@pytest.mark.slow
def test_doing_without_the_backup_copy_is_one_decision_that_can_be_reversed():
    design = parse(TWO_SITES).design
    assert "Files would be lost for good" in str(explanations(report(assess(design))))
    without = taken(design, "site-loss", "keep-local")
    assert "site-loss" not in {own.decision.topic for own in open_decisions(assess(without).advice)}
    again = taken(without, "site-loss", "copy-backup")
    copies = [ordered(own, "backup-capacity", "York") > 0 for own in (design, without, again)]
    assert copies == [True, False, True]
    assert len(made(again)) == 1


@pytest.mark.slow
def test_a_limit_just_under_a_restart_is_a_trade():
    text = TWO_SITES.replace("product: other", "product: web-server").replace("15 min", "5 min")
    design = adopted(assess(parse(text).design).advice.design)
    relaxed = taken(design, "limit-under-restart", "allow-restart")
    assert [ordered(own, "load-balancer", "Leeds") > 0 for own in (design, relaxed)] == [
        True,
        False,
    ]
    assert assess(relaxed).status == "met"


@pytest.mark.slow
def test_wrong_ids_are_answered_with_the_valid_ones():
    design = parse(TWO_SITES).design
    with pytest.raises(ValueError, match=HOSTS):
        choose(design, "hosts", "two-hosts")
    with pytest.raises(ValueError, match="one-host, two-hosts"):
        taken(design, HOSTS, "three")


@pytest.mark.slow
def test_an_unstated_round_trip_is_a_condition_that_each_answer_settles():
    declined = given("campus-round-trip")
    design = replace(declined, own_words=replace(declined.own_words, replies={}))
    (condition,) = assess(design).to_dict()["conditions"]
    assert "1 ms" in condition["text"]
    assert assess(declined).status == "not-met"
    confirmed, denied = (taken(design, "unstated-round-trip", own) for own in ("confirm", "deny"))
    assert briefing_of(assess(confirmed).advice).overall_status == "met"
    clusters = assess(denied).assessment.blueprint.clusters.values()
    assert not any(cluster.is_campus_cluster for cluster in clusters)
    preview = preview_change(assess(design).advice, assess(denied).advice)
    (mirror,) = preview.mirrors
    assert mirror.values[-1].is_changed
    assert "Storage replication between" in str(preview_lines_by_section_title(preview, "en"))


@pytest.mark.slow
def test_a_witness_that_was_declined_carries_no_verdict():
    result = assess(given("declined-condition"))
    assert (result.status, result.exit_status) == ("not-met", 1)
    assert "met with conditions" not in chapter(report(result), "What happens in a failure")
    assert "relies on a witness at a third location" in result.to_dict()["summary"]
    lost = briefing_of(result.advice).recoveries_by_workload(Incident.BUILDING).values()
    assert {recovery.cell.way.recovers for recovery in lost} == {False}
    assert about(result.advice.design, "third-place").is_reopened
    assert "第 3 の拠点は用意できない。" in report(result, "ja")


@pytest.mark.slow
def test_a_denial_holds_for_a_system_that_is_added_later():
    denied = taken(stored_design("accepted-then-rename"), "unstated-controller-at-site", "deny")
    added = replace(denied.workloads[0], name="Second DB")
    assert assess(replace(denied, workloads=(*denied.workloads, added))).status == "not-met"
    stated = design_with_changes(denied, changes_at_site("Depot", {"local_controller": "outside"}))
    assert assess(stated).status == "met"
    (row,) = (row for row in findings(report(assess(stated))) if "Does not hold" in row["Decision"])
    assert "No longer applies" in row["Decision"]


@pytest.mark.slow
def test_answers_of_1_6_hold_reopen_or_lapse():
    design = stored_design("accepted-then-rename")
    assert about(design, HOSTS).is_made
    assert about(design, "small-pool").is_reopened  # a fourth host was accepted, and is not there
    text = report(assess(design))
    (reopened,) = (row for row in findings(text) if "three hosts" in row["Issue"])
    assert reopened["Decision"] == "Open. An earlier decision no longer fits the design."
    (lapsed,) = (row for row in findings(text) if "lose their latest changes" in row["Issue"])
    assert lapsed["Decision"] == "Agreed. This question is no longer asked."


@pytest.mark.slow
@pytest.mark.parametrize("stem", ["way-out-to-an-ended-release", "way-out-fails"])
def test_each_way_out_leads_to_a_design_that_is_met(stem):
    design = given(stem)
    result = assess(design)
    first_problems = problems_raised(result.advice, plan_of(result.advice).decisions[0])
    assert first_problems
    listed = result.to_dict()["customer_decisions"]
    faults = [own for own in listed if own["id"].startswith(("refused", "missed"))]
    ways = [(own["id"], way) for own in faults for way in own["choices"] if not way["current"]]
    assert (
        "hosts at Depot from Windows Server 2008 R2 to 2025" if "ended" in stem else "asynchronous"
    ) in str([way["label"] for _, way in ways])
    for decision_id, way in ways:
        chosen = choose(design, decision_id, way["id"])
        after = assess(chosen)
        if decision_id != faults[-1]["id"]:
            # These designs have two causes. The first fix has to remove its own, by itself.
            assert len(plan_of(after.advice).decisions) == len(faults) - 1
            assert not problems_of(after.advice) & first_problems
            after = after_plan(chosen)
        assert after.status == "met"
        assert not [noted.id for noted in after.advice.findings if noted.id.endswith("of-support")]


def test_a_single_path_to_the_storage_is_one_decision_that_offers_mpio():
    design = load(REFUSALS / "iscsi-without-mpio.yaml")
    topics = [own.decision.topic for own in open_decisions(assess(design).advice)]
    assert topics == ["single-switch", "site-loss"]
    answers = taken(design, "single-switch", "two-paths").sites[0].answers
    assert answers["networks.iscsi-host.redundancy"] == "mpio"


@pytest.mark.slow
def test_signing_lists_what_is_open_and_then_signs(tmp_path, capsys):
    path = tmp_path / "design.yaml"
    path.write_text(TWO_SITES, encoding="utf-8")
    assert main(["sign", str(path), "--name", "1.0", "--lang", "en"]) == 0
    assert "No. 2: Number of hosts at York" in capsys.readouterr().err
    assert load(path).signed


@pytest.mark.slow
def test_every_topic_and_choice_has_its_words():
    words = wording_catalogue()
    for topic, entry in trades_by_topic().items():
        assert f"trades.{topic}" in words
        assert all({f"trades.{topic}.{own}", f"trades.{own}"} & {*words} for own in entry.choices)
        assert set(entry.settles) <= warning_entries_by_finding().keys()
    for topic in map(condition_topic, set(ConditionKind) - {ConditionKind.PLANNED}):
        other = ".add" if topic in map(condition_topic, SETTLED_BY_ORDERING) else ".deny"
        assert {f"trades.{topic}{part}" for part in ("", ".fact", other)} <= words.keys()
    assert fixes_by_finding().keys() <= warning_entries_by_finding().keys()
