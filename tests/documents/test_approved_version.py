"""An approved version prints the decisions as they were signed, and tells what is reassessed."""

import re
from collections import Counter
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from cli.main import main
from documents.chapters.changes import byline
from documents.chapters.summary.decision_tables import lapsed_answers_table
from documents.chapters.summary.plan import findings_in_summary
from documents.handover.decision_records import decision_record_files
from documents.summaries.comparison import changes_since_signing_markdown
from documents.writing.context import Context
from facts.design_file import load, parse, write
from facts.sections.own_words import Reply
from facts.sections.prices import Kind
from hyperv_ha_advisor import choose
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.approval.conclusions import has_any_change
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Status
from knowledge.search.comparison.names import Names
from knowledge.search.comparison.signing import changes_since_signing
from knowledge.search.proposals.variants import recommended
from screens.session.design_edits import Place, with_answers_at_place, with_site_or_workload_renamed
from screens.session.renamed_replies import own_words_after_renaming
from tests.support.outputs.rationale import findings

pytestmark = pytest.mark.slow

TESTS, DATE = Path(__file__).parents[1], "2026-12-31"
OF_1_6 = ("branches", "campus", "clusters", "office", "slow-link", "two-sites")
RAISED = "This was raised since the approval."
MISS = "missed-d81c8525"


def path_of(name):
    return TESTS / "released/1.6" / f"{name}.signed.yaml"


def reopened(design):
    return recommended(parse(write(design)).design, DATE)


@cache
def of_1_6(name):
    return reopened(load(path_of(name)).design)


@cache
def signed_again(name):
    return approved(of_1_6(name), "2.0", DATE)


def with_entries(design, field, entries):
    """The design as an advisor with other results would have signed it; None drops an entry."""
    signature = design.signed[-1]
    merged = dict(getattr(signature, field)) | entries
    kept = tuple(entry for entry in merged.items() if entry[1] is not None)
    return reopened(
        replace(design, signed=(*design.signed[:-1], replace(signature, **{field: kept})))
    )


def table(advice, language="en"):
    return "\n\n".join(findings_in_summary(Context(advice, language)))


def made(advice):
    return [row for row in findings(table(advice)) if not is_open(row)]


def left_open(advice):
    """The rows that were open at the approval."""
    return [
        row for row in findings(table(advice)) if is_open(row) and RAISED not in row["Decision"]
    ]


def is_open(row):
    return row["Decision"].startswith(("Open", "To confirm"))


def version(advice):
    return byline(Context(advice, "en"))


def compared(advice, language="en"):
    return changes_since_signing_markdown(changes_since_signing(advice, DATE), language)


def ordered_mbps(advice):
    return [item.count for item in assessment_of(advice).order_items if item.kind is Kind.LINE]


def renamed(design, kind, old, new):
    later = with_site_or_workload_renamed(design, Place(kind, (old,)), new)
    words = own_words_after_renaming(reopened(design), later, Names(design, later), "en")
    return reopened(replace(later, own_words=words))


@pytest.mark.parametrize("name", OF_1_6)
def test_every_answer_of_1_6_stays_decided_and_is_told_in_words(name):
    advice = of_1_6(name)
    english, japanese = table(advice), table(advice, "ja")
    # the signature has no open decisions, so any that are shown are said to be today's
    assert bool(left_open(advice)) == ("come from the present assessment" in table(advice))
    for key, reply in advice.design.own_words.replies.items():
        assert english.count(reply.remark) == japanese.count(reply.remark) == 1
        assert key[-8:] not in english + japanese
    assert not list(lapsed_answers_table(Context(advice, "en")))
    assert ("reassessed" if name == "clusters" else "1.0, approved") in version(advice)


def test_what_was_accepted_and_never_built_stays_agreed_and_names_the_row_that_asks_again():
    rows = {row["No."]: row for row in findings(table(of_1_6("two-sites")))}
    for advised, asked in (("fourth host", "three hosts"), ("certificates", "not encrypted")):
        (row,) = (row for row in made(of_1_6("two-sites")) if advised in row["Our recommendation"])
        assert row["Decision"].startswith("Agreed.")
        later = rows[re.search(r"Superseded by No\. (\d+)", row["Decision"])[1]]
        assert is_open(later)
        assert asked in later["Issue"]


def test_the_decision_records_agree_with_summary():
    files = decision_record_files(of_1_6("two-sites"), "en")
    records = [text.decode() for name, text in files.items() if name.startswith("customer/")]
    # Of five answers, one is built, two never were, and two questions are no longer asked.
    # The design orders no backup, which is a third open question.
    assert Counter(record.splitlines()[1].removeprefix("status: ") for record in records) == {
        "accepted": 1,
        "superseded": 2,
        "proposed": 3,
        "deprecated": 2,
    }


def test_a_draft_keeps_every_answer_in_its_row():
    design = load(path_of("two-sites")).design
    draft = reopened(with_answers_at_place(design, Place("workload", ("Apps",)), {"memory": 9}))
    assert "initial replication" in table(draft)
    for reply in design.own_words.replies.values():
        assert table(draft).count(reply.remark) == 1


def test_nothing_is_claimed_about_conditions_that_were_not_recorded():
    advice = of_1_6("campus")
    assert "does not record conditions" in compared(advice)
    assert "does not record conditions" in table(advice)


@pytest.mark.parametrize(
    "path", sorted(TESTS.glob("released/1.7/*.signed.yaml")), ids=lambda path: path.stem
)
def test_a_signature_of_1_7_has_nothing_left_open(path):
    design = load(path).design
    advice = reopened(design)
    assert made(advice)
    assert bool(left_open(advice)) == ("come from the present assessment" in table(advice))


def test_a_move_that_the_rows_of_an_old_signature_show_is_named():
    assert "| Placement (AD) | Cluster 1 | Cluster 2 |" in compared(of_1_6("clusters"))


def test_the_accepted_link_stays_ordered_but_is_not_credited():
    design = load(path_of("slow-link")).design
    for advice in (
        of_1_6("slow-link"),
        reopened(signed_again("slow-link")),
        renamed(design, "site", "Main", "Leeds"),
    ):
        assert ordered_mbps(advice) == [80]
        assert assessment_of(advice).status is Status.NOT_MET


def test_the_accepted_link_is_ordered_once_and_only_while_it_is_wanted():
    design = load(path_of("slow-link")).design
    declined = replace(design, own_words=design.own_words.with_reply(MISS, Reply("declined")))
    faster = with_answers_at_place(design, Place("link", ("DR", "Main")), {"replica_mbps": 500})
    assert ordered_mbps(reopened(choose(design, MISS, "cure"))) == [80]
    assert ordered_mbps(reopened(declined)) == ordered_mbps(reopened(faster)) == []


@pytest.mark.parametrize("name", OF_1_6)
def test_a_new_signature_is_approved_after_saving(name):
    advice = reopened(signed_again(name))
    assert "2.0, approved" in version(advice)
    assert "Nothing has changed since then." in compared(advice)
    assert RAISED not in table(advice)


def test_a_renamed_site_is_an_edit_and_no_reassessment():
    after = renamed(signed_again("two-sites"), "site", "Leeds", "Zoë's: 東 1")
    assert "Draft after version 2.0" in version(after)
    assert "newer" not in compared(after)
    assert "3.0, approved" in version(reopened(approved(after, "3.0", DATE)))


def test_a_renamed_workload_changes_neither_approval_nor_decisions():
    design = signed_again("two-sites")
    after = renamed(design, "workload", "Apps", "Zoë's: 東 1")
    was, now = (
        (len(made(advice)), len(left_open(advice)), table(advice).count("\n"))
        for advice in (reopened(design), after)
    )
    assert "2.0, approved" in version(after)
    assert now == was
    assert "3.0, approved" in version(reopened(approved(after, "3.0", DATE)))


@pytest.mark.parametrize(
    ("name", "entries", "told"),
    [
        ("campus", {"status": "met"}, "| met | met with conditions |"),
        ("campus", {"condition round-trip '本社'": None}, "buildings” (本社) | – | Applies |"),
        ("campus", {"condition round-trip '本社'": "assumed-0"}, "other systems or values"),
        ("office", {"condition witness HQ": "assumed-0"}, "witness” (HQ) | Applies | – |"),
        ("branches", {"hosts Tokyo": "HV3"}, "(Tokyo) | HV3 | HV1 |"),
        ("two-sites", {"vms Apps member York-1": "1 2"}, "(2 VMs of Apps) | York | Leeds |"),
    ],
)
def test_another_status_condition_or_placement_is_a_reassessment(name, entries, told):
    advice = with_entries(signed_again(name), "concluded", entries)
    assert "reassessed" in version(advice)
    assert has_any_change(changes_since_signing(advice, DATE))
    assert told in compared(advice)
    assert "再判定" in compared(advice, "ja")
    assert left_open(advice)


def test_a_changed_status_counts_beside_a_worse_one_in_the_same_failure():
    entries = {"site-loss/rto//Apps, Main-1": "at-risk required=14400 achieved=900..20000"}
    assert "reassessed" in version(with_entries(signed_again("slow-link"), "assessed", entries))


@pytest.mark.parametrize("field", ["decided", "concluded"])
def test_a_damaged_entry_is_passed_over(field):
    advice = with_entries(signed_again("office"), field, {"vms 'Apps": "open", "hosts": "x"})
    assert "2.0, approved" in version(advice)
    assert table(advice) == table(reopened(signed_again("office")))


def test_the_command_records_the_decisions_and_the_status(tmp_path):
    target = tmp_path / "signed.yaml"
    main(["sign", str(path_of("campus")), "--name", "2.0", "--date", DATE, "-o", str(target)])
    signature = load(target).design.signed[-1]
    assert ("status", "met-if") in signature.concluded
    assert [key.split()[0] for key, _ in signature.decided[1:]] == [
        own.id for own in numbered_decisions(of_1_6("campus"))
    ]
