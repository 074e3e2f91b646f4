"""A row whose words are reconstructed says nothing that its reply contradicts."""

from functools import cache
from pathlib import Path

import pytest

from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose, load
from knowledge.text.plan.row_sentences import plain_text
from knowledge.text.plan.row_text import rows_in_words

pytestmark = pytest.mark.slow


@cache
def decided_rows(name):
    rows = rows_in_words(assess(load(Path(__file__).parent / name)).advice, "en")
    return {text.row.entry.id: text for text in rows if text.row.is_made}


def test_nobody_has_declined_a_change_that_was_never_recommended():
    """That release found no fix for this miss, and advised accepting it."""
    row = decided_rows("1.9/works-21.accepted.signed.yaml")["missed-5656f056"]
    assert (row.standing, row.change) == ("Risk accepted", "")
    assert "MES DB" in plain_text(row.issue, "en")


def test_advice_that_we_have_given_up_is_neither_printed_as_ours_nor_declined():
    row = decided_rows("1.7/two-layers.kept.yaml")["combined-clustering-c7f843f8"]
    assert row.standing == "Instead"
    assert "host cluster alone" in row.change
    assert plain_text(row.notes, "en") == "This is what we recommended earlier."
    assert "hosts-only" in [text.choice.id for text in row.choices]


def test_we_do_not_object_to_an_alternative_that_we_recommend_today():
    row = decided_rows("1.7/unencrypted.changed.yaml")["replication-in-the-clear-af7672be"]
    assert (row.standing, row.agreement) == ("Instead", "acceptable")


def test_an_option_that_we_propose_by_ourselves_today_keeps_its_issue_and_is_agreed():
    design = parse(
        """
        schema: 1
        as_of: 2027-01-02
        decisions:
          all-controllers-inside-695c6a6f:
            answer: declined
            choice: small-server
            topic: all-controllers-inside
            sites: [Office]
            changes: [{site: Office, question: local_controller, value: server}]
        sites: [{name: Office, host_release: 2025, local_controller: server}]
        workloads:
        - {name: AD, site: Office, product: ad-domain-controller, instances: 2, memory: 4}
        - {name: App, site: Office, product: other, memory: 16, tolerated: {rto: 15 min}}
        """
    ).design
    [row] = [text for text in rows_in_words(assess(design).advice, "en") if text.row.is_made]
    assert row.standing == "Agreed"
    assert "nobody can sign in" in plain_text(row.issue, "en")


def test_an_answer_without_a_choice_is_about_our_advice_and_not_about_the_question():
    rows = decided_rows("1.6/signed.yaml")
    encrypt = rows["replication-in-the-clear-b0865a4e"]
    assert (encrypt.standing, encrypt.change) == ("Agreed", "Encrypt it with certificates.")
    one_host = rows["recovery-site-of-one-host-3f62031a"]
    assert (one_host.standing, one_host.change) == ("Declined", "Use one host.")
    assert rows["single-storage-14817fce"].change == "Accept the risk."


def test_nobody_is_said_to_have_agreed_to_leave_a_condition_open():
    row = decided_rows("1.6/signed.yaml")["unstated-controller-at-site-a9a49bc4"]
    assert (row.standing, plain_text(row.notes, "en")) == ("To confirm", "")


def test_a_question_that_we_have_dropped_is_not_put_down_to_a_change_of_the_design():
    row = decided_rows("1.6/two-sites.signed.yaml")["first-copy-179e8f4a"]
    assert row.ending == "This question is no longer asked."


@pytest.mark.parametrize("name", ["1.6/signed.yaml", "../jobs/designs/accepted-then-rename.yaml"])
def test_an_answer_without_a_choice_is_the_same_after_its_log_is_stored_and_reopened(name):
    design = load(Path(__file__).parent / name)
    assert any(reply.answer and not reply.choice for reply in design.own_words.replies.values())
    row = next(
        row for row in assess(design).to_dict()["customer_decisions"] if row["state"] == "open"
    )
    current = next(choice["id"] for choice in row["choices"] if not choice["asks"])
    decided = choose(design, row["id"], current)
    assert parse(write(decided)).design.own_words == decided.own_words
