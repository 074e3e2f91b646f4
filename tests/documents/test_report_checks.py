"""What a report says of the answers that its choices hang on, and the commands that tell more."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import cache

import pytest

import advise as command_line
from documents.report import in_one
from facts.design_file import parse
from knowledge.advice import Advice
from knowledge.decisions import WISHES
from knowledge.reasoning.advisor import advise
from knowledge.search.what_if.analysis import what_if_searches_of
from tests.support.example_advice import AS_OF
from tests.support.finished_designs import finished
from tests.support.outputs.rationale import chapter, happens, rows
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow


FCI = ROOT / "examples" / "fci-on-vhd-set-2019.yaml"
SITE = (
    "schema: 1\nsites:\n"
    "  - {name: S, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}"
    "\nworkloads:\n"
)
PRINT = "  - {name: %s, site: S, product: print-server%s}\n"


def advised(workloads: str) -> Advice:
    text = FCI.read_text(encoding="utf-8") if workloads == "fci" else SITE + workloads
    return finished(text, AS_OF)


@cache
def told(workloads: str, language: str = "en") -> str:
    return in_one(advised(workloads), language)


def assumed(text: str) -> str:
    return chapter(text, "Assumptions to confirm")


def test_the_body_names_what_was_assumed_and_not_what_was_given() -> None:
    limit, site = "with no RTO", "need not survive the loss of the site"
    open_ended = assumed(told(PRINT % ("P", "")))
    assert (limit in open_ended, site in open_ended) == (True, True)
    stated = assumed(told(PRINT % ("P", ", tolerated: {outage: 1 h}, survive: {site: no}")))
    assert (limit in stated, site in stated) == (False, False)


def test_an_assumption_names_its_machines_unless_it_is_about_all() -> None:
    table = rows(told(PRINT % ("ONE", "") + PRINT % ("TWO", ", survive: {site: no}")), "We assume")
    for words, whom in (("the loss of the site.", "ONE"), ("RTO for a host failure.", "All")):
        assert [row["Applies to"] for row in table if words in row["We assume"]] == [whom]


@pytest.mark.release
def test_the_notes_have_every_assumption_that_a_search_finds_to_turn_a_choice() -> None:
    advice = advised("fci")
    listed = {row["Item"] for row in rows(told("fci"), "Item", "Assumption")}
    flips = (
        flip
        for own in what_if_searches_of(advice).decisive_assumptions_by_decision().values()
        for flip in own
    )
    turning = {
        flip.point.question_definition.label["en"]
        for flip in flips
        if flip.point.question not in WISHES
    }
    assert len(turning) > 5
    assert turning <= listed


def test_a_report_tries_no_assumption(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(
        "knowledge.search.what_if.analysis.Inquiries.decisive_assumptions_by_decision"
    )
    assert "Assumptions to confirm" in in_one(advised("fci"), "en")


@pytest.mark.release
def test_neither_order_nor_what_was_judged_before_changes_a_byte() -> None:
    design = advised("fci").design
    turned_round = replace(design, workloads=tuple(reversed(design.workloads)))
    before = advised(PRINT % ("P", ""))
    for language in ("ja", "en"):
        assert in_one(advise(turned_round, AS_OF), language) == told("fci", language)
        assert in_one(advise(design, AS_OF, before), language) == told("fci", language)


# --- the commands ---


def test_what_if_names_the_smallest_sets_and_what_they_take(
    capsys: pytest.CaptureFixture[str],
) -> None:
    asked = ["what-if", str(FCI), "--decision", "guest_storage/SQL", "--option", "iscsi"]
    assert command_line.main([*asked, "--lang", "en"]) == 0
    assert capsys.readouterr().out.splitlines() == [
        "# Storage of the guest cluster (SQL): in-guest iSCSI",
        "  Result at present: not applicable.",
        "  One way (combinations of up to 2 settings searched).",
        "  - Guest cluster: in-guest iSCSI (SQL): “Yes” instead of “No” (assumed) "
        "(requires other settings)",
    ]
    assert command_line.main([*asked, "--lang", "ja"]) == 0
    japanese = capsys.readouterr().out
    assert "(SQL): 「いいえ」 (仮定) を「はい」に変更 (設定の変更が必要)\n" in japanese


@pytest.mark.release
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
    assert "No change of settings would help (proven)." in capsys.readouterr().out
    command_line.main([*asked, "--lang", "ja"])
    assert "どの回答を変更しても採用不可 (確認済み)。" in capsys.readouterr().out


@pytest.mark.release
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


def test_the_summary_promises_no_restart_without_room():
    # 6 x 40 GB do not fit on the 2 x 100 GB that are left
    design = parse(
        "schema: 1\nsites: [{name: S, host_release: 2022, host_count: 3, host_memory: 100,"
        " shared_storage: {fc-san: yes}}]\n"
        "workloads: [{name: App, site: S, product: other, instances: 6, memory: 40}]"
    ).design
    text = in_one(advise(design, AS_OF), "en")
    assert (
        happens(text, "a host fails")["App"].way
        == "Not met: not all VMs can start, for lack of capacity"
    )
    assert "GB of memory and needs 240" in text  # six VMs of 40 GB
