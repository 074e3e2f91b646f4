"""The architect's words stand in every output as text, change no status, and are never lost."""

import io
import json
import random
from dataclasses import replace
from functools import cache, partial

import docx
import pytest

from documents.handover.decision_records import decision_record_files
from documents.handover.word.rationale import rationale_docx
from documents.report import report
from documents.schemas.assessment_json import assessment_json
from facts.design_file import parse, write
from facts.inventory.reading import read_text
from facts.inventory.updating import update_design_from_inventory
from facts.sections.own_words import CustomerInput, Reply
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.log.method_reasons import method_reply_id
from knowledge.customer_decisions.log.replies import numbered_decisions, unmatched_replies
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Event
from knowledge.search.comparison.signing import changes_since_signing, signed
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES
from tests.support.designs.authored_design import DESIGN
from tests.support.each import each
from tests.support.finished_designs import finished
from tests.support.outputs.rationale import chapter, findings, happens, shown_text, tables
from tests.support.random_systems import random_systems

AS_OF = "2026-12-30"
MARKUP = '=SUM(A1) | **b** <img src=x> [a](http://x.test) `c` {0} $x$ & "q"'


advice_on = partial(finished, as_of=AS_OF, propose=True)


def id_about(advice, words):
    listed = json.loads(assessment_json(advice, "en"))["customer_decisions"]
    (found,) = (decision["id"] for decision in listed if words in decision["question"])
    return found


@cache
def answered(remark="We patch on Sundays.", background="The lease ends.\nThe board agrees."):
    advice = advice_on(DESIGN)
    replies = {
        id_about(advice, "Spare hosts"): Reply(answer="declined", remark=remark),
        id_about(advice, "Off-site backup"): Reply(answer="accepted", subject="The site"),
        method_reply_id("DB", Event.HOST, "application"): Reply(remark=f"Why: {remark}"),
    }
    return replace(parse(DESIGN).design, own_words=CustomerInput(background, replies))


def decided(text):
    cells = (row["Decision"] for row in findings(text))
    return [cell for cell in cells if not cell.startswith(("Open", "To confirm"))]


@pytest.mark.slow
def test_summary_has_the_background_first_and_the_decisions_last():
    summary = chapter(report(recommended(answered(), AS_OF), "en"), "1. Summary")
    parts = ["The lease ends.\n\nThe board", "**This design", "```mermaid", "| Failure |"]
    parts += ["### To buy", "### Decisions"]
    places = [summary.index(part) for part in parts]
    assert places == sorted(places)
    backup, spare = decided(summary)
    assert {own.loss for own in happens(summary, "its site is lost").values()} == {"All data"}
    assert (backup, spare) == ("Agreed", "Declined. “We patch on Sundays.”")
    # These replies name no choice, so each answers what we recommended when they were written.
    advised = {row["Decision"]: row["Our recommendation"] for row in findings(summary)}
    assert (advised[backup], advised[spare]) == ("No recovery site.", "Buy a fourth host.")


@pytest.mark.slow
def test_an_approved_version_is_a_record_with_the_names_and_dates_that_are_known():
    design = approved(recommended(answered(), AS_OF), "1.0", AS_OF, "C. Kato")
    text = report(recommended(design, "2026-12-31"), "en")
    assert len(decided(text)) == 2 < len(findings(text))
    assert "raised since the approval" not in text
    assert "Revision history" not in text
    assert tables(chapter(text, "Approval"))[0][1:] == [
        ["Author", "A. Sato", AS_OF, ""],
        ["Reviewer", "B. Ito", "", ""],
        ["Approver", "C. Kato", AS_OF, ""],
    ]


@pytest.mark.slow
@pytest.mark.parametrize("edited", [answered("We patch at night."), answered(background="New.")])
def test_words_that_are_changed_after_the_signature_are_not_approved(edited):
    signatures = signed(recommended(answered(), AS_OF), "1.0", AS_OF, "C. Kato").signed
    advice = recommended(replace(edited, signed=signatures), AS_OF)
    text = report(advice, "en")
    assert changes_since_signing(advice, AS_OF)
    assert "not yet approved" in text.splitlines()[2]
    assert "C. Kato" not in chapter(text, "Approval")
    assert "Background and decisions" in chapter(text, "What changed since version 1.0")


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_words_stay_text_in_markdown_word_and_the_records(language):
    advice = recommended(answered(MARKUP, f"# Aim {MARKUP}"), AS_OF)
    word = docx.Document(io.BytesIO(rationale_docx(advice, language, drawings={})))
    records = b"\n".join(decision_record_files(advice, language).values()).decode()
    for text in (
        shown_text(report(advice, language)),
        shown_text(records),
        "".join(word.element.body.xpath(".//w:t/text()")),
    ):
        assert f"# Aim {MARKUP}" in text
        assert f"Why: {MARKUP}" in text
        assert text.count(MARKUP) == 3


def test_the_records_have_the_status_of_the_answer():
    advice = recommended(answered(), AS_OF)
    records = decision_record_files(advice, "en")
    for subject, status in (("Spare hosts", "rejected"), ("Off-site backup", "accepted")):
        record = records[f"customer/{id_about(advice, subject)}.md"].decode()
        assert record.startswith(f"---\nstatus: {status}\n")


@pytest.mark.slow
def test_an_answer_survives_unrelated_edits_but_never_moves_to_another_question():
    other = "- {name: Wiki, site: Main, product: other, processors: 1, memory: 2, disk_gb: 10}\n"
    edited = parse(DESIGN.replace("A. Sato", "D. Mori") + other).design
    advice = recommended(replace(edited, own_words=answered().own_words), AS_OF)
    text = report(advice, "en")
    spare, earlier = sorted(decided(text), key=lambda cell: "Sundays" not in cell)
    assert "We patch on Sundays." in spare
    # nobody has accepted the loss of the site for the new system
    (backup,) = (row for row in findings(text) if "A backup kept at Main" in row["Issue"])
    assert backup["Decision"].startswith("Open")
    assert earlier.startswith("Agreed. ")
    assert "No longer applies" in earlier


@pytest.mark.slow
def test_an_accepted_miss_is_not_accepted_for_another_limit():
    strict, stricter = (advice_on(DESIGN.replace("1 h", limit)) for limit in ("90 s", "30 s"))
    assert id_about(strict, "fails: ERP") != id_about(stricter, "fails: ERP")


def test_the_words_survive_an_update_of_the_inventory():
    inventory = read_text("VM,CPUs,Memory (GB),Disk (GB)\nweb01,2,8,100\n")
    assert (
        update_design_from_inventory(answered(), inventory, "en").design.own_words
        == answered().own_words
    )


@pytest.mark.parametrize(
    ("text", "code"),
    [
        (f"background: {'x' * 4001}", "too-long"),
        (f"decisions: {{a: {{remark: {'x' * 1001}}}}}", "too-long"),
        ("decisions: {a: {answer: maybe}}", "word"),
        ("decisions: {a: {anser: accepted}}", "unknown-key"),
        ("decisions: [a]", "mapping"),
    ],
    ids=range(5),
)
def test_a_file_with_bad_words_is_refused_by_name(text, code):
    assert [problem.code for problem in parse(f"schema: 1\n{text}\n").problems] == [code]


def test_a_folded_or_windows_background_is_read_by_its_paragraphs():
    loaded = parse("schema: 1\r\nbackground: >\r\n  One\r\n  line.\r\n\r\n  二行目。\r\n")
    assert loaded.design.own_words.background == "One line.\n二行目。"


@pytest.mark.release
@each("seed", range(4))
def test_words_change_no_status_and_survive_saving_and_signing(seed):
    source, design = random.Random(seed), random_systems(seed, 1 + 2 * seed)
    before = recommended(design, AS_OF)
    ids = [decision.id for decision in numbered_decisions(before)]
    assert len(set(ids)) == len(ids) > 0
    replies = {
        own.id: Reply(source.choice(("accepted", "declined")), MARKUP, choice=own.decision.current)
        for own in numbered_decisions(before)
    }
    words = CustomerInput(f"{MARKUP}\n- 背景: 😀 #1", replies)
    after = recommended(replace(design, own_words=words), AS_OF, before)
    assert assessment_of(after).rows == assessment_of(before).rows
    assert assessment_of(after).order_items == assessment_of(before).order_items
    reopened = recommended(parse(write(signed(after, "1.0", AS_OF))).design, AS_OF)
    assert reopened.design.own_words == words
    assert not unmatched_replies(reopened)
    assert not changes_since_signing(reopened, AS_OF)
