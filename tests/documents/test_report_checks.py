"""What a report says of the answers that its choices hang on, and the commands that tell more."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import cache

import pytest

import advise as command_line
from documents.report import in_one
from documents.writing.markdown import escape
from facts.design import Design
from facts.design_file import load, parse
from knowledge.advice import Advice
from knowledge.reasoning.advisor import advise
from knowledge.search.what_if.analysis import inquiries
from knowledge.text.search.changes import flip_words
from tests.support.example_advice import AS_OF, ROOT

FCI = ROOT / "examples" / "fci-on-vhd-set-2019.yaml"
SITE = (
    "schema: 1\nsites:\n"
    "  - {name: S, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}"
    "\nworkloads:\n"
)
PRINT = "  - {name: %s, site: S, product: print-server%s}\n"


@cache
def designed(workloads: str) -> Design:
    design = (load(FCI) if workloads == "fci" else parse(SITE + workloads)).design
    assert design is not None
    return design


@cache
def advised(workloads: str) -> Advice:
    return advise(designed(workloads), AS_OF)


@cache
def told(workloads: str, language: str = "en") -> str:
    return in_one(advised(workloads), language)


def brief(text: str) -> str:
    """The section of the body."""
    return text.partition("### 5.2 Assumptions to confirm\n")[2].partition("\n## ")[0]


def full(text: str) -> str:
    """The appendix."""
    told = text.partition("\n## Assumptions that decisions depend on\n")[2]
    return told.partition("\n## ")[0]


def of_decision(text: str, title: str) -> list[str]:
    """The answers below a decision in the appendix."""
    found = re.search(rf"^- \*\*{re.escape(title)}\*\*\n((?:  - .*\n?)*)", full(text), re.MULTILINE)
    assert found is not None, title
    return [line.removeprefix("  - ") for line in found[1].splitlines()]


def test_the_body_names_what_was_assumed_and_would_change_a_choice() -> None:
    section = brief(told(PRINT % ("P", "")))
    rows = [line for line in section.splitlines() if line.startswith("| ")]
    assert rows[0] == "| Applies to | Assumption | What depends on it |"
    assert any("There is no limit on the outage when a host fails." in row for row in rows)
    # no second copy without a loss of the site to survive
    assert any(
        row.startswith("| P | Service need not survive the loss of the site.") for row in rows
    )
    # what was given is no assumption
    assert not any("Number of hosts" in row for row in rows)


def test_the_appendix_tells_each_decision_what_would_turn_it_and_to_what() -> None:
    text = told(PRINT % ("P", ""))
    copy = of_decision(text, "Replication to another host or site: no replication")
    assert any(one.startswith("Survives the loss of the site (P), assumed “No”: ") for one in copy)
    assert ", answered " not in full(text)
    assert "Format of virtual disks: " not in full(text)  # it hangs on what was given


def test_nothing_assumed_that_turns_a_choice_is_left_out() -> None:
    advice = advised("fci")
    lines = re.findall(r"^  - (.*)$", full(told("fci")), re.MULTILINE)
    expected = []
    for one, flips in inquiries(advice).assumed_flips().items():
        decision = next(each for each in advice.decisions if each.id == one)
        if decision.topic not in ("guest_layer", "host_layer"):  # told together, as the pair
            expected += [
                escape(flip_words(flip, decision, advice, "en", instead=False)) for flip in flips
            ]
    assert sorted(lines) == sorted(expected)
    assert len(lines) > 5


def test_workloads_alike_are_told_once() -> None:
    twins = told(PRINT % ("ONE", "") + PRINT % ("TWO", ""))
    assert "\n### ONE, TWO\n" in full(twins)
    assert "(ONE)" in full(twins)
    assert "(TWO)" not in full(twins)
    assert "| ONE, TWO | Service need not survive the loss of the site." in brief(twins)


def test_an_open_decision_hangs_on_the_open_questions_alone() -> None:
    advice = advised(PRINT % ("P", ", survive: {host: unknown}"))
    assert advice.decision("platform", "S").provisional
    assert "**Host configuration: " not in full(in_one(advice, "en"))


def test_neither_order_nor_what_was_judged_before_changes_a_byte() -> None:
    design = designed("fci")
    turned_round = replace(design, workloads=tuple(reversed(design.workloads)))
    before = advised(PRINT % ("P", ""))
    for language in ("ja", "en"):
        assert in_one(advise(turned_round, AS_OF), language) == told("fci", language)
        assert in_one(advise(design, AS_OF, before), language) == told("fci", language)


def test_too_many_assumptions_are_not_tried_and_the_report_says_so() -> None:
    outages = [f", tolerated: {{outage: {60 + number} min}}" for number in range(20)]
    text = told("".join(PRINT % (f"P{number}", one) for number, one in enumerate(outages)))
    assert "too many assumptions to test them one by one here" in full(text)
    assert "advise.py" not in brief(text)
    assert "| all workloads | Service need not survive the loss of the site. |" in brief(text)
    alike = told("".join(PRINT % (f"A{number}", "") for number in range(40)))
    assert "Service need not survive the loss of the site." in brief(alike)


# --- the commands ---


def test_what_if_names_the_smallest_sets_and_what_they_take(
    capsys: pytest.CaptureFixture[str],
) -> None:
    asked = ["what-if", str(FCI), "--decision", "guest_storage/SQL", "--option", "iscsi"]
    assert command_line.main([*asked, "--lang", "en"]) == 0
    assert capsys.readouterr().out.splitlines() == [
        "# Storage of the guest cluster (SQL): in-guest iSCSI",
        "  Verdict at present: not applicable.",
        "  One way (combinations of up to 2 answers searched).",
        "  - Guest cluster: in-guest iSCSI (SQL): “Yes” instead of “No” (assumed) "
        "(requires other settings)",
    ]
    assert command_line.main([*asked, "--lang", "ja"]) == 0
    japanese = capsys.readouterr().out
    assert "(SQL): 「いいえ」 (仮定) を「はい」に変更 (設定の変更が必要)\n" in japanese


def test_what_if_tells_every_option_that_is_not_suitable_yet(
    capsys: pytest.CaptureFixture[str],
) -> None:
    command_line.main(["what-if", str(FCI), "guest_storage/SQL", "--lang", "en"])
    titles = re.findall(r"^# .*: (.*)$", capsys.readouterr().out, re.MULTILINE)
    assert "shared VHDX" in titles
    assert "VHD Set" not in titles  # chosen
    command_line.main(["what-if", str(FCI), "platform/Main", "--option", "host-cluster"])
    assert len(capsys.readouterr().out.splitlines()) == 3  # nothing would have to change


def test_what_if_says_where_nothing_helps(
    capsys: pytest.CaptureFixture[str], tmp_path_factory: pytest.TempPathFactory
) -> None:
    path = tmp_path_factory.mktemp("design") / "dc.yaml"
    workload = "  - {name: DC, site: S, product: ad-domain-controller, deployment: multi-master}\n"
    path.write_text(SITE + workload, encoding="utf-8")
    # a domain controller is never a clustered role, and what the product is cannot be changed
    asked = ["what-if", str(path), "guest_layer/DC", "--option", "guest-cluster"]
    command_line.main([*asked, "--lang", "en"])
    assert "No change of answers would help (proven)." in capsys.readouterr().out
    command_line.main([*asked, "--lang", "ja"])
    assert "どの回答を変更しても採用不可 (確認済み)。" in capsys.readouterr().out


def test_hangs_on_begins_with_what_was_assumed(capsys: pytest.CaptureFixture[str]) -> None:
    assert command_line.main(["hangs-on", str(FCI), "--lang", "en"]) == 0
    out = capsys.readouterr().out
    assert re.findall(r"^# (.*)$", out, re.MULTILINE) == [
        "Assumed answers that would change the decision",
        "Other answers that would change the decision",
        "Decisions that no single answer would change",
    ]
    assumed, others = out.split("# Other answers")
    assert ", answered " not in assumed
    assert ", assumed " not in others
    assert (
        "\n  Host configuration (Main): host cluster\n"
        "    Number of hosts (Main), answered 3: with 1, " in others
    )


def test_hangs_on_one_decision(capsys: pytest.CaptureFixture[str]) -> None:
    assert command_line.main(["hangs-on", str(FCI), "disk_format/Main", "--lang", "en"]) == 0
    assert capsys.readouterr().out.splitlines() == [
        "# Assumed answers that would change the decision",
        "  Format of virtual disks (Main): VHDX",
        # a preference is built although VHD is discouraged
        "    Preferred format of virtual disks (Main), assumed “No preference”: with “VHD”, VHD",
        "",
        "# Other answers that would change the decision",
        "  Format of virtual disks (Main): VHDX",
        # VHDX came with 2012
        "    Release of the hosts (Main), answered “Windows Server 2019”: with “Windows Server "
        "2008 R2”, VHD",
    ]
