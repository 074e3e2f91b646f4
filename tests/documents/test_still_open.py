"""``ask`` tells what is still open by what it is worth, and why the rest need not be asked."""

from __future__ import annotations

import re

import pytest

import advise as command_line
from documents.explanations.still_open import open_questions_report
from facts.design import Design
from facts.design_file import parse
from knowledge.advice import Advice
from knowledge.reasoning.advisor import advise
from knowledge.search.what_if.open_questions import find_open_questions
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.example_advice import designed
from tests.support.paths import ROOT

AS_OF = "2026-11-22"


def sections(told: str) -> dict[str, str]:
    """What stands under each heading, by the heading."""
    return {part.partition("\n")[0]: part.partition("\n")[2] for part in told.split("## ")[1:]}


def counted(advice: Advice, language: str) -> str:
    """How many questions need no answer, each counted once for whoever it would be asked about."""
    found = find_open_questions(advice)
    count = sum(len(one.alike) for one in found.needless)
    assert 0 < count < found.total_question_count
    return phrase(
        "documents.ask.not-asked-about", language, count=count, total=found.total_question_count
    )


@pytest.mark.release
def test_each_question_says_where_it_stands_and_what_hangs_on_it() -> None:
    text = """
schema: 1
sites: [{name: S, host_release: unknown, host_count: 2}]
workloads: [{name: W, site: S, product: print-server}]
"""
    design = parse(text).design
    assert design is not None
    told = sections(open_questions_report(advise(design, AS_OF), "en"))["Questions to answer"]
    release = "**Which Windows Server release do the hosts run?** (S) At present: unknown."
    line = next(one for one in told.splitlines() if release in one)
    assert " Affects: " in line
    assert "Protection within the site (W)" in line
    assert re.search(
        r"An answer settles [\d.]+ of \d+ decisions and rules out [\d.]+ options on average\.", line
    )
    survive = "**Must the system survive the failure of a host?** (W) At present: Yes (assumed)."
    assert survive in told
    # the bare number stands before each line, so that "the third" can be spoken of
    assert [one.partition(".")[0] for one in told.strip().splitlines()[2:5]] == ["1", "2", "3"]


@pytest.mark.slow
def test_what_no_answer_would_change_is_named_with_its_reason() -> None:
    """Two workgroup hosts can be no cluster; they have no quorum to keep when cut off."""
    advice = advise(designed("two-workgroup-hosts-2022"), AS_OF)
    told = sections(open_questions_report(advice, "en"))
    question = "**Must the system survive the loss of the site?** (LOGISTICS) At present: No "
    assert question in told["Questions to answer"]
    needless = told["Questions that need no answer"]
    assert counted(advice, "en").partition(",")[0] in needless
    (line,) = (line for line in needless.splitlines() if "WAN link failure (LOGISTICS)" in line)
    assert line.startswith("- No answer would change: ")
    assert "Quorum witness" in line
    # VMM decides whether Site Recovery can protect a host that is a domain controller.
    assert "(VMM)" in told["Questions to answer"]
    later = told["Questions that depend on other answers"]
    assert (
        "- **How long may the system be down after the site is lost?** (LOGISTICS) "
        "Because “Survives the loss of the site” is assumed to be “No”." in later
    )
    excluded = told["Questions ruled out by other answers"]
    assert (
        "- Because “Shared FC-SAN” is “No” (Branch). "
        "Questions: Persistent reservations of the FC-SAN." in excluded
    )


@pytest.mark.parametrize("language", LANGUAGES)
def test_it_says_when_nothing_more_needs_to_be_asked(language: str) -> None:
    advice = advise(designed("planned-networks-2022"), AS_OF)
    told = open_questions_report(advice, language)
    assert phrase("documents.ask.over", language) in told
    assert phrase("documents.ask.worth", language) not in told
    assert counted(advice, language).replace(" ", "") in told.replace(" ", "")


def test_a_design_without_sites_and_workloads_has_nothing_to_choose() -> None:
    told = open_questions_report(advise(Design(), AS_OF), "ja")
    assert phrase("documents.ask.over", "ja") in told
    assert "環境" in told


@pytest.mark.release
@pytest.mark.parametrize("example", ["guest-cluster-wish-2008r2", "fci-on-vhd-set-2019"])
def test_asking_is_no_judgement(example: str, capsys: pytest.CaptureFixture[str]) -> None:
    """Also where a wish cannot be met, which the report ends with 1 for."""
    for language in LANGUAGES:
        file = str(ROOT / "examples" / f"{example}.yaml")
        assert command_line.main(["ask", file, "--lang", language]) == 0
        assert phrase("documents.ask.title", language) in capsys.readouterr().out
