"""Questions that people asked in public: the answer stands where a reader looks first.

What ``told`` may say, always of something in the report's summary and with whom it is about:

* ``finding id of Main``: a warning or worse that is sure, named among the residual risks
* ``refused cloud of witness of Main``: a wish or a plan that is refused, with its reason
* ``built kerberos of replica_authentication of APP``: an option that is chosen
* ``network csv of Main``, ``no-network iscsi-host of Main``: a network that the hosts have or not
"""

from __future__ import annotations

import pytest

from documents.report import engineer_notes, in_one
from knowledge.advice import Advice
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.obstacles import obstacles_to_design
from knowledge.reasoning.explain.shared_ports import (
    OWN,
    networks_that_may_have_own_ports,
    shared_ports_by_network_kind,
)
from knowledge.tables.warnings import warning_entries_by_finding
from knowledge.text.catalogue import first_existing_phrase
from knowledge.text.explanation import noted_name, option_label
from knowledge.text.setups import setup_text
from knowledge.verdicts import FIRM
from tests.support.each import each
from tests.support.knowledge.scenario_files import PublicQuestion, public_questions

EACH = each("question", public_questions(), ids=lambda one: one.name)
AS_OF = "2026-12-22"
IN_THE_MOVE = {
    "conversion-is-a-preview": "preview",
    "conversion-lacks-a-part": "Microsoft advised against evaluating it",
    "converted-machines-lack-their-vlan": "set the VLAN",
}
IN_A_REFUSAL = {"s2d-with-storage-replica": "two pools of Storage Spaces Direct is not supported"}
UNANSWERED = 1
"""So many of the answers may be missing there."""


def network_kinds_certainly_present(advice: Advice, site: str) -> set[str]:
    """Return the kinds of networks that a site surely has, on shared or dedicated ports."""
    shared = {
        kind
        for kind, group in shared_ports_by_network_kind(advice, site).items()
        if kind not in group.open
    }
    return shared | {
        kind
        for kind in networks_that_may_have_own_ports(advice, site)
        if advice.decision(f"network.{kind}", site).chosen == OWN
    }


def _summary(advice: Advice) -> str:
    """The numbered chapters, in lower case."""
    text = in_one(advice, "en")
    return text.partition("## Approval")[0].lower()


def _told(advice: Advice, kind: str, what: str, name: str) -> str:
    """The words by which the summary tells it; empty where the advice does not hold it."""
    if (kind, what) == ("finding", "wish-discouraged"):  # its row gives the reason for each
        found = (one for one in advice.findings if (one.id, one.name) == (what, name))
        return next((setup_text(one.decision, one.option, "en") for one in found), "")
    if kind == "finding":
        return next(
            (
                (IN_THE_MOVE | IN_A_REFUSAL).get(what) or noted_name(one, "en")
                for one in advice.findings
                if (one.id, one.name, one.status) == (what, name, FIRM) and one.severity != "info"
            ),
            "",
        )
    if kind in ("network", "no-network"):
        there = what in network_kinds_certainly_present(advice, name)
        return (
            first_existing_phrase((f"settings.network.{what}", f"network.short.{what}"), "en")
            * there
        )
    option, topic = what.split(" of ")
    if kind == "refused":
        held = any(
            (one.decision.partition("/")[0], one.option, one.name) == (topic, option, name)
            for one in obstacles_to_design(advice)
        )
    else:
        held = advice.decision(topic, name).chosen == option
    return option_label(topic, option, "en") if held else ""


@EACH
def test_a_question_has_its_date_its_address_and_a_design(question: PublicQuestion) -> None:
    assert "2024-12" <= question.asked[:7] <= "2026-12"
    assert question.at.startswith("https://")
    assert question.held_against.startswith("https://")
    assert question.question
    assert question.answer
    assert question.told
    assert question.design.workloads


def _is_the_engineers(finding: str) -> bool:
    declared = warning_entries_by_finding().get(finding)
    return bool(declared and declared.is_removed_by_setting) and finding not in IN_THE_MOVE


def _missing(question: PublicQuestion) -> list[str]:
    """What should be told of a question and is not."""
    advice = advise(question.design, AS_OF)
    summary, missing = _summary(advice), []
    for line in question.told:
        kind, rest = line.split(" ", 1)
        what, name = rest.rsplit(" of ", 1)
        words = _told(advice, kind, what, name)
        if kind == "no-network":
            stands = not words and "| storage" in summary
        elif kind == "finding" and _is_the_engineers(what):
            stands = bool(words) and words in engineer_notes(advice, "en")
        else:
            stands = bool(words) and words.lower() in summary
        if not stands:
            missing.append(line)
    return missing


@pytest.mark.slow
def test_the_answers_stand_in_the_summary() -> None:
    missing = {one.name: found for one in public_questions() if (found := _missing(one))}
    assert len(missing) <= UNANSWERED, missing
