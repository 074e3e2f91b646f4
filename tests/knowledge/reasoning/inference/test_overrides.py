"""Options taken whatever speaks against them: everything follows, and nothing is hushed up."""

from __future__ import annotations

from dataclasses import replace
from functools import cache

import pytest

from diagrams.views import cached_diagram_of_advice
from documents.report import in_one, report
from facts.design import Design
from facts.sections.overrides import Override
from knowledge.advice import Advice
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.rejected_options import why_option_lost
from knowledge.search.comparison.signing import signed
from knowledge.text.explanation import noted_text
from tests.support.example_advice import changed, designed
from tests.support.outputs.rationale import chapter, findings

AS_OF = "2026-12-01"
REFERENCE = designed("reference-design-2022")
FCI = designed("fci-on-vhd-set-2019")


def taken(
    design: Design, name: str, decision: str, option: str, until: str = "", **ground: str
) -> Design:
    """The design with one option of a site or workload taken by override."""
    override = Override(decision, option, "It is there", "K. Abe", until, **ground)
    sites, workloads = (
        tuple(replace(one, overrides=(override,)) if one.name == name else one for one in some)
        for some in (design.sites, design.workloads)
    )
    return replace(design, sites=sites, workloads=workloads)


def told(advice: Advice) -> dict[str, str]:
    """Findings about overrides, with their severities."""
    return {one.id: one.severity for one in advice.findings if one.override}


def test_what_rests_on_the_option_follows_and_no_verdict_changes() -> None:
    """Standalone hosts have no witness and restart nothing on another host."""
    before = advise(REFERENCE, AS_OF)
    after = advise(taken(REFERENCE, "Yokohama", "platform", "standalone"), AS_OF, before)
    platform = after.decision("platform", "Yokohama")
    assert platform.chosen == "standalone"
    assert platform.options == before.decision("platform", "Yokohama").options
    assert not after.decision("witness", "Yokohama").in_force
    assert after.decision("host_layer", "PRINT").chosen != "restart-and-live-migration"
    assert after.decision("platform", "Okayama") == before.decision("platform", "Okayama")
    why = why_option_lost(after, platform, "host-cluster")
    assert why is not None
    assert why.criterion == "overridden"


def test_what_is_not_supported_stays_so_and_bars_the_design() -> None:
    """From Windows Server 2012 on the print spooler is no cluster resource."""
    advice = advise(taken(FCI, "PRINT", "guest_layer", "guest-cluster"), AS_OF)
    layer = advice.decision("guest_layer", "PRINT")
    assert (layer.chosen, layer.option("guest-cluster").verdict) == (
        "guest-cluster",
        "not-supported",
    )
    assert advice.decision("pair", "PRINT").chosen.startswith("guest-cluster+")
    assert told(advice) == {"overridden": "critical"}
    assert assessment_of(fci_advice()).exit_status == 0
    assert assessment_of(advice).exit_status == 1


@cache
def fci_advice() -> Advice:
    return advise(FCI, AS_OF)


def test_what_is_merely_discouraged_is_a_warning_with_reason_and_name() -> None:
    """ReFS on a SAN sends all traffic of a CSV through one node."""
    advice = advise(taken(FCI, "Main", "csv_file_system", "refs"), AS_OF)
    (noted,) = [one for one in advice.findings if one.override]
    assert advice.decision("csv_file_system", "Main").option("refs").verdict == "discouraged"
    assert (noted.id, noted.severity) == ("overridden", "warning")
    assert assessment_of(advice).exit_status == 0
    text = noted_text(noted, "en", advice.reasons)
    assert "discouraged" in text
    assert "It is there (approved by K. Abe, until: no end date)" in text


@pytest.mark.parametrize(("until", "over"), [("2026-12-01", False), ("2026-11-30", True)])
def test_it_holds_on_its_last_day_and_is_to_be_renewed_after_it(until: str, over: bool) -> None:
    """The option stays in the design, which is built by then; nobody answers for it."""
    advice = advise(taken(FCI, "Main", "disk_format", "vhd", until), AS_OF)
    assert advice.decision("disk_format", "Main").chosen == "vhd"
    assert ("override-ran-out" in told(advice)) is over
    assert assessment_of(advice).exit_status == int(over)


def test_a_ground_that_has_changed_is_told() -> None:
    """Somebody noted that the option was suitable; today it is discouraged."""
    advice = advise(taken(FCI, "Main", "csv_file_system", "refs", verdict="suitable"), AS_OF)
    assert told(advice)["override-ground-changed"] == "warning"


@pytest.mark.parametrize(
    ("decision", "option"),
    [("disk_fromat", "vhd"), ("disk_format", "vhdz"), ("pair", "nothing+nothing")],
)
def test_an_override_of_something_unknown_bars_the_design(decision: str, option: str) -> None:
    """A word that is no decision or option, or a decision about workloads at a site."""
    advice = advise(taken(FCI, "Main", decision, option), AS_OF)
    assert told(advice) == {"override-unknown": "critical"}
    assert advice.decisions == fci_advice().decisions
    (noted,) = [one for one in advice.findings if one.override]
    expected = {"disk_fromat": "disk_format", "disk_format": "vhdx, vhd", "pair": "pair (workload)"}
    assert f"Expected: {expected[decision]}." in noted_text(noted, "en", advice.reasons)


def test_an_override_of_what_does_not_arise_is_told() -> None:
    """Standalone hosts have no witness."""
    design = changed(FCI, site="Main", answers={"host_count": 1})
    advice = advise(taken(design, "Main", "witness", "disk"), AS_OF)
    assert told(advice) == {"override-without-effect": "warning"}


def test_what_was_signed_is_the_ground_where_nobody_noted_one() -> None:
    """ReFS was judged discouraged when this was signed; suppose that it had been suitable."""
    design = taken(FCI, "Main", "csv_file_system", "refs")
    with_it = signed(advise(design, AS_OF), "1.0", AS_OF)
    assert told(advise(with_it, AS_OF)) == {"overridden": "warning"}
    (version,) = with_it.signed
    key = "csv_file_system/site:Main"
    advised = tuple((one, "refs suitable" if one == key else said) for one, said in version.advised)
    changed_since = replace(with_it, signed=(replace(version, advised=advised),))
    assert "override-ground-changed" in told(advise(changed_since, AS_OF))


@pytest.mark.slow
def test_a_ground_noted_by_hand_may_hold_any_words() -> None:
    advice = advise(taken(FCI, "Main", "csv_file_system", "refs", verdict="<b>poor"), AS_OF)
    assert "its result was “&lt;b&gt;poor”" in in_one(advice, "en")


def test_a_workload_with_an_override_is_no_longer_like_its_twin() -> None:
    design = changed(FCI, workload="PRINT", answers={"survive.host": "yes"})
    twin = replace(design.workload("PRINT"), name="PRINT-2")
    both = replace(design, workloads=(*design.workloads, twin))
    assert ("PRINT", "PRINT-2") in advise(both, AS_OF).profiles
    advice = advise(taken(both, "PRINT", "monitoring", "heartbeat-and-services"), AS_OF)
    assert ("PRINT",) in advice.profiles
    assert advice.decision("monitoring", "PRINT").chosen == "heartbeat-and-services"
    assert advice.decision("monitoring", "PRINT-2").chosen == "heartbeat"


def test_the_drawing_follows_it() -> None:
    before, after = (
        sum(
            len(note.names.names)
            for note in cached_diagram_of_advice(advise(design, AS_OF), "en")
            .topology.cards["Main-1"]
            .notes
            if "witness" in note.kind
        )
        for design in (FCI, taken(FCI, "Main", "witness", "nothing"))
    )
    assert (before, after) == (2, 1)  # that of the guest cluster stays


@pytest.mark.release
def test_the_report_says_who_took_it_and_what_speaks_against_it() -> None:
    """The summary names it, and the table of findings has the whole reason."""
    told = report(advise(taken(FCI, "PRINT", "guest_layer", "guest-cluster"), AS_OF), "en")
    summary, rest = chapter(told, "1. Summary"), chapter(told, "Why this design")
    assert "approved as an exception: PRINT" in summary
    assert "It is there (approved by K. Abe" in findings(told)[0]["Issue"]
    assert "Approved exception: It is there" in rest
    assert "the print spooler can no longer be a clustered resource" in rest


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "decision", "option"),
    [("Okayama", "host_storage", "s2d"), ("PRINT", "host_layer", "nothing")],
)
def test_after_a_click_the_advice_is_the_one_on_what_is_there_now(
    name: str, decision: str, option: str
) -> None:
    """Given, with another last day that has passed, and taken back."""
    before = advise(REFERENCE, AS_OF)
    for design in (
        taken(REFERENCE, name, decision, option),
        taken(REFERENCE, name, decision, option, "2026-01-31"),
        REFERENCE,
    ):
        before = advise(design, AS_OF, before)
        assert before == advise(design, AS_OF)
