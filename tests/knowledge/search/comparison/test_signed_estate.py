"""Signatures and comparisons cover machines and the assessment."""

import random
from collections import Counter
from dataclasses import replace

import pytest

from documents.report import in_one, report
from documents.summaries import comparison
from facts.design_file import parse, write
from facts.sections.machines import Machine
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise
from knowledge.search.comparison.advices import compare_advices
from knowledge.search.comparison.signing import changes_since_signing, signed
from knowledge.search.proposals.variants import recommended
from tests.support.paths import ROOT
from tests.support.random_designs import random_design

DATE = "2026-11-22"
RELEASED = parse((ROOT / "tests/released/1.1/signed.yaml").read_bytes()).design
DESIGN = replace(RELEASED, signed=())


def with_machines(design, *machines):
    first, *others = design.workloads
    return replace(design, workloads=(replace(first, machines=machines), *others))


def grown(design):
    return with_machines(design, Machine("A1", 2, 8, 100), Machine("A2", 2, 900, 100))


def sign(design):
    return parse(write(signed(recommended(design, DATE), "1.0", DATE, "Architect"))).design


def changes(design):
    return comparison.changes_since_signing_markdown(
        changes_since_signing(recommended(design, DATE), DATE), "en"
    )


def test_grown_machine_and_its_verdict_are_reported():
    assert "Nothing has changed" in changes(sign(DESIGN))
    files = comparison.comparison_markdown(
        advise(DESIGN, DATE), advise(grown(DESIGN), DATE), ("a", "b"), "en"
    )
    for text in (files, changes(grown(sign(DESIGN)))):
        assert "900 GB memory" in text
        assert "| not met |" in text
        assert "Nothing has changed" not in text
        assert "do not differ" not in text


@pytest.mark.slow
def test_older_signature_says_what_it_did_not_record():
    (site,) = RELEASED.sites
    same = replace(RELEASED, sites=(replace(site, answers={**site.answers, "host_cores": 8}),))
    for text in (changes(grown(same)), report(recommended(same, DATE), "en")):
        assert "recorded answers and decisions are the same" in text
        assert "did not record the VMs or the assessment" in text
        assert "Nothing has changed" not in text


def test_hosts_that_are_now_proposed_differently_are_reported():
    text = changes(RELEASED)
    assert "1 × 8 cores" in text
    assert "1 × 16 cores" in text
    assert "## Due to a different proposal" in text
    assert "Answers" not in text


def test_an_edit_is_listed_apart_from_the_proposals():
    (site,) = RELEASED.sites
    edited = replace(site, answers={**site.answers, "growth_percent": 10})
    text = changes(replace(RELEASED, sites=(edited,)))
    answers, proposals = text.partition("### Answers")[2].split("### ")[:2]
    assert "Growth" in answers
    assert "Physical cores" in proposals
    assert "## Changes to the design" in text


def test_result_that_differs_from_the_signed_one_is_newer_knowledge():
    (version,) = sign(grown(DESIGN)).signed
    version = replace(version, assessed=(("overall", "met"), *version.assessed[1:]))
    assert "| Overall result | met | not met |" in changes(
        replace(grown(DESIGN), signed=(version,))
    )


def test_fewer_hosts_need_fewer_switch_ports():
    four, two = (
        advise(parse(write(DESIGN).replace("host_count: 3", f"host_count: {count}")).design, DATE)
        for count in (4, 2)
    )
    fewer = Counter()
    for item in compare_advices(four, two).purchases:
        fewer[item.was.kind] += item.was.count - item.now.count
    # two hosts with two ports for the converged switch and two for iSCSI
    assert (fewer["server"], fewer["switch-port"]) == (2, 8)


@pytest.mark.slow
def test_largest_inventory_with_ten_signatures_is_readable():
    system = "Microsoft Windows Server 2022 (64-bit)"
    machines = (Machine(f"server-{n}", 2, 8, 100, 50, system=system) for n in range(20_000))
    unsized = parse(write(DESIGN).replace("host_memory: 256", "")).design
    design = signed(advise(with_machines(unsized, *machines), DATE), "1.0", DATE)
    assert len(parse(write(replace(design, signed=design.signed * 10))).design.signed) == 10


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(10))
def test_different_assessments_are_reported(seed):
    design = random_design(seed, workloads=2)
    sizes = random.Random(seed).sample([None, 4, 64, 900, 90_000], 2)
    before, after = (advise(with_machines(design, Machine("M", 2, gb, 100)), DATE) for gb in sizes)
    text = comparison.comparison_markdown(before, after, ("a", "b"), "en")
    differ = assessment_of(before).rows != assessment_of(after).rows
    assert ("Required and achieved" in text) == differ
    assert "do not differ" not in text
    assert not compare_advices(before, before)


@pytest.mark.slow
def test_exception_on_changed_ground_asks_for_new_approval():
    text = """schema: 1
sites:
- name: Main
  host_release: 2025
  host_count: 4
  shared_storage: {s2d: yes}
  overrides: [{decision: pool_resiliency, option: three-way-mirror, reason: r, decided_by: d}]
workloads: [{name: App, site: Main, product: other, stateful: yes}]
"""
    smaller = parse(text.replace("host_count: 4", "host_count: 2")).design
    design = replace(smaller, signed=sign(parse(text).design).signed)
    document = in_one(advise(design, DATE), "en")
    assert "New critical findings: " in changes(design)
    assert "**Critical**" in document
    assert "its result was “recommended”" in document
