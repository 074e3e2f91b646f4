"""A log that was edited into a contradiction opens whole, with a warning, and never as agreed."""

from dataclasses import replace

import pytest
import yaml

from facts.design_file import IncrementalWriter, parse, write
from facts.design_file_update import updated_file
from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.log.replies import listed_decisions
from knowledge.text.explanation import problem_text
from knowledge.text.plan.minutes import words_with_rows_logged
from screens.session.branch_edits import without_site_and_its_workloads
from screens.session.design_edits import Place, without_site_or_workload
from tests.support.paths import ROOT

LOGGED = """\
schema: 2
as_of: 2027-01-10
sites:
- {name: Main, host_release: 2025}
workloads:
- {name: App, site: Main, product: other}
log:
- number: 1
  id: missed-1
  about: {matter: memory, sites: [Main], workloads: [App]}
  outcome: agreed
  choice: cure
  recommended: cure
  advice: followed
  answer: accepted
  finding: yes
  done: yes
  remark: In March
  changes: [{site: Main, question: host_count, value: 3}]
  words: {en: {heading: Memory, issue: [Short.]}, ja: {heading: メモリ, issue: [不足。]}}
- number: 2
  id: site-loss-2
  about: {matter: site-loss}
  outcome: declined
  choice: keep-local
  recommended: backup
  advice: not-followed
  answer: declined
- number: 3
  id: unstated-networks-3
  about: {matter: unstated-networks}
  outcome: denied
  choice: deny
  recommended: confirm
  advice: acceptable
  answer: declined
"""
OFFICE = ROOT / "tests/released/2.0/office.half-decided.yaml"


def opened(old, new, code, line):
    """Return the own words of the edited file, which must have this one warning."""
    assert old in LOGGED
    loaded = parse(text := LOGGED.replace(old, new, 1))
    (notice,) = loaded.notices
    assert notice.code == code
    assert line in text.split("\n")[notice.line - 1]
    assert all(notice.path in problem_text(notice, each) for each in ("en", "ja"))
    assert parse(write(loaded.design)).design == loaded.design
    return loaded.design.own_words


def log_in(text):
    return yaml.safe_load(text)["log"]


def assert_saved_as_written(old, new):
    text = LOGGED.replace(old, new, 1)
    assert log_in(write(parse(text).design)) == log_in(text)


def test_a_sound_log_has_no_warning():
    assert parse(LOGGED).notices == ()


@pytest.mark.parametrize(
    ("old", "new", "number", "outcome", "choice"),
    [
        ("outcome: declined", "outcome: agreed", 2, "declined", "keep-local"),
        ("outcome: declined", "outcome: confirmed", 2, "declined", "keep-local"),
        ("outcome: agreed", "outcome: declined", 1, "declined", "cure"),
        ("outcome: agreed", "outcome: risk-accepted", 1, "risk-accepted", "cure"),
        ("choice: cure", "choice: accept", 1, "declined", "accept"),
        ("choice: keep-local", "choice: backup", 2, "declined", "backup"),
        ("answer: accepted", "answer: declined", 1, "declined", "cure"),
        ("answer: declined", "answer: accepted", 2, "declined", "keep-local"),
        ("outcome: denied", "outcome: confirmed", 3, "denied", "deny"),
        ("outcome: denied", "outcome: agreed", 3, "denied", "deny"),
        ("choice: deny", "choice: confirm", 3, "denied", "deny"),
        ("denied\n  choice: deny", "assumed\n  choice: confirm", 3, "assumed", "assume"),
    ],
)
def test_an_outcome_against_its_choice_or_answer_is_read_cautiously(
    old, new, number, outcome, choice
):
    words = opened(old, new, "log-outcome", "outcome:")
    entry = words.log[number - 1]
    reply = words.replies[entry.id]
    assert (entry.outcome, reply.choice) == (outcome, choice)
    assert (reply.answer, reply.is_done) == ("declined", False)
    assert_saved_as_written(old, new)


def test_declined_work_is_not_done():
    edit = "choice: keep-local", "choice: keep-local\n  done: yes"
    assert not opened(*edit, "log-done", "done:").replies["site-loss-2"].is_done
    assert_saved_as_written(*edit)


@pytest.mark.parametrize(
    ("successor", "code", "holds"),
    [(1, "log-successor", True), (99, "log-successor", True), (2, "log-superseded", False)],
)
def test_a_wrong_successor_loses_nothing_of_its_row(successor, code, holds):
    edit = "choice: cure", f"choice: cure\n  superseded_by: {successor}"
    assert opened(*edit, code, "superseded_by:").replies["missed-1"].is_decision == holds
    assert_saved_as_written(*edit)


def test_rows_cannot_supersede_each_other():
    rows = (f"- {{id: a{n}, number: {n}, superseded_by: {m}}}\n" for n, m in ((4, 5), (5, 4)))
    assert [notice.code for notice in parse(LOGGED + "".join(rows)).notices] == [
        "log-successor"
    ] * 2


def test_a_repeated_number_gives_way_and_both_rows_stay():
    words = opened("number: 3", "number: 1", "log-number", "number: 1")
    assert words == parse(LOGGED).design.own_words


def test_a_repeated_id_is_refused_because_nothing_tells_which_row_holds():
    (problem,) = parse(LOGGED.replace("id: site-loss-2", "id: missed-1")).problems
    assert (problem.code, problem.line) == ("duplicate-row", 22)


@pytest.mark.parametrize(
    ("words", "heading"),
    [
        ("", None),
        ("{}", None),
        ("{en: {}, ja: {}}", None),
        ("{en: {heading: ''}, ja: {heading: メモリ, issue: [不足。]}}", "メモリ"),
        ("{ja: {heading: メモリ, issue: [不足。]}}", "メモリ"),
        ("{en: {heading: Memory}, ja: {heading: メモリ}}", "Memory"),
    ],
)
def test_missing_words_are_told(words, heading):
    old = LOGGED.partition("words: ")[2].partition("\n")[0]
    entry = opened(old, words, "log-words", "words:").log[0]
    assert (entry.words["en"].heading if entry.words else None) == heading


@pytest.mark.parametrize(
    ("old", "new", "code"),
    [
        ("sites: [Main]", "sites: [Leeds]", "log-site"),
        ("workloads: [App]", "workloads: [App, ERP]", "log-workload"),
        ("[{site: Main", "[{site: App", "log-site"),
        (
            "[{site: Main, question: host_count",
            "[{link: [Main, DR], question: replica_mbps",
            "log-site",
        ),
    ],
)
def test_an_unknown_name_is_told(old, new, code):
    assert len(opened(old, new, code, new).log) == 3


def test_a_site_that_was_renamed_in_an_editor_is_told_until_the_log_follows():
    renamed = LOGGED.replace("Main", "Leeds", 2)
    design = parse(renamed).design
    edited = updated_file(renamed.encode(), replace(design, answers={"project": "P"}))
    for content in (renamed, edited):
        assert [(each.code, each.found) for each in parse(content).notices] == [
            ("log-site", "Main")
        ]


@pytest.mark.slow
@pytest.mark.parametrize(
    "stem", ["office.finished", "replica.half-decided", "new-sites.half-decided"]
)
def test_what_is_deleted_in_the_app_gives_no_warning(stem):
    content = OFFICE.with_name(f"{stem}.yaml").read_bytes()
    design = parse(content).design
    for site in design.sites:
        left = without_site_and_its_workloads(design, site.name)
        assert IncrementalWriter().write(left) == write(left)
        for saved in (write(left), updated_file(content, left)):
            assert (parse(saved).design, parse(saved).notices) == (left, ())
    for workload in design.workloads:
        loaded = parse(write(without_site_or_workload(design, Place("workload", (workload.name,)))))
        assert (loaded.design.own_words, loaded.notices) == (design.own_words, ())


@pytest.mark.slow
def test_the_rationale_and_the_next_choice_follow_the_cautious_reading():
    data = yaml.safe_load(OFFICE.read_bytes())
    declined = next(row for row in data["log"] if row.get("outcome") == "declined")
    truth = report(assess(parse(yaml.safe_dump(data)).design))
    declined["outcome"] = "agreed"
    assert report(assess(parse(yaml.safe_dump(data)).design)) == truth

    data["log"].append({"id": "missed-0", "number": 40, "superseded_by": 99})
    design = parse(yaml.safe_dump(data)).design
    result = assess(design)
    assert "No. 99" not in report(result).replace("\xa0", " ")
    row = next(row for row in listed_decisions(result.advice) if row.is_open)
    assert declined in log_in(write(choose(design, row.id, row.decision.current)))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["1.7/two-layers.changed.yaml", "1.10/interval.denied.yaml"])
def test_a_log_that_is_worked_out_for_an_old_file_gives_no_warning(name):
    """Our advice has changed since, so what is agreed today may have been declined then."""
    content = (ROOT / "tests/released" / name).read_bytes()
    design = parse(content).design
    logged = replace(design, own_words=words_with_rows_logged(assess(design).advice))
    loaded = parse(updated_file(content, logged))
    assert (loaded.design, loaded.notices) == (logged, ())
