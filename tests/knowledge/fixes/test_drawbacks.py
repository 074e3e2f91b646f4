"""A cure or fix is assessed before it is offered, and names what remains."""

import pytest

from facts.design_file import parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import recommended
from knowledge.search.trials import MISSED, advice_after, design_reduced_to_workloads
from knowledge.text.catalogue import phrase
from knowledge.text.explanation import noted_name
from knowledge.text.plan.fixes import cure_or_hint_text
from knowledge.text.plan.refusal_fixes import fixes_text
from knowledge.text.plan.refusals import worded_refusals
from tests.support.finished_designs import finished

AS_OF = "2026-12-25"
ISCSI = "host_count: 2, shared_storage: {iscsi: yes}"
SIZED = "product: other, processors: 1, memory: 16"
MANY_WORKLOADS = "".join(f"{SIZED}}}, {{name: W{n}, site: Main, " for n in range(21)) + SIZED


def advice_on(site, workload):
    text = f"""
    schema: 1
    sites: [{{name: Main, host_release: 2022, {site}}}]
    workloads: [{{name: App, site: Main, {workload}}}]
    """
    return finished(text, AS_OF, propose=True)


def warnings(advice):
    serious = (noted for noted in advice.findings if noted.severity != "info")
    return {noted_name(noted, "en") for noted in serious if noted.status == "firm"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "workload", "brings_risks"),
    [
        (ISCSI, "product: file-server, deployment: standalone, tolerated: {outage: 1 min}", True),
        (f"{ISCSI}, host_memory: 32", f"{SIZED}, instances: 3", False),
        (f"{ISCSI}, host_memory: 256", MANY_WORKLOADS, False),
    ],
)
def test_a_cure_meets_its_row_and_names_every_new_warning(site, workload, brings_risks):
    advice = advice_on(site, workload)
    row = next(row for row in assessment_of(advice).rows if row.status in MISSED)
    cured = advice_after(advice, cure_for_row(advice, row).changes)
    assert [own.status for own in assessment_of(cured).rows if own.key == row.key] == ["met"]
    new, text = warnings(cured) - warnings(advice), cure_or_hint_text(advice, row, "en")
    assert bool(new) == brings_risks == ("New risk" in text)
    # The plan has a sentence of its own for two layers of clusters.
    two_layers = phrase("finding.combined-clustering.name", "en")
    assert all(name in text for name in new - {two_layers})
    assert ("We discourage a guest cluster on a host cluster" in text) == (two_layers in new)


@pytest.mark.slow
def test_a_refusal_names_what_would_still_discourage_the_option():
    site = "host_count: 3, shared_storage: {s2d: yes}, wishes: {pool_resiliency: dual-parity}"
    advice = advice_on(site, "product: other")
    (refusal,) = worded_refusals(advice, "en")
    assert "at least 4 servers" in refusal.because
    assert "slow writes" in refusal.because
    first, _, second = fixes_text(advice, refusal, "en").lower().partition("alternative:")
    assert "three-way mirror" in first
    assert "4" in second


def many(site, *workloads):
    """A design that is too large to try changes on all of it."""
    fillers = [f"{SIZED}, tolerated: {{outage: {n + 1} h}}" for n in range(21)]
    entries = (f"{{name: W{n}, site: Main, {own}}}" for n, own in enumerate((*workloads, *fillers)))
    text = f"schema: 1\nsites: [{{name: Main, {site}}}]\nworkloads: [{', '.join(entries)}]"
    return recommended(parse(text).design, AS_OF)


@pytest.mark.slow
def test_guests_that_are_too_new_ask_for_one_release_of_their_hosts():
    guests = (f"{SIZED}, guest_system: {release}" for release in (2022, 2025))
    advice = many(f"host_release: 2016, {ISCSI}", *guests)
    rows = [row for row in assessment_of(advice).rows if row.reason == "guest-too-new"]
    cures = {
        row.workload: [value for _, value in cure_for_row(advice, row).changes] for row in rows
    }
    assert cures == {"W0": ["2022"], "W1": ["2022"]}


def test_no_release_is_offered_that_another_guest_of_a_large_design_is_too_old_for():
    guests = (f"{SIZED}, guest_system: {release}" for release in (2025, 2003))
    advice = many(f"host_release: 2012R2, {ISCSI}", *guests)
    row = next(row for row in assessment_of(advice).rows if row.reason == "guest-too-new")
    assert cure_for_row(advice, row) is None


@pytest.mark.slow
def test_a_refusal_has_the_same_reason_on_an_excerpt(monkeypatch):
    wish = f"{SIZED}, survive: {{site: yes}}, disaster: {{outage: 1 min}}"
    workload = f"{wish}, wishes: {{second_copy: backup-restore}}"
    on_excerpt = worded_refusals(many(f"host_release: 2022, {ISCSI}", workload), "en")
    monkeypatch.setattr("knowledge.search.trials.MAX_WHOLE_WORKLOADS", 50)
    whole = worded_refusals(many(f"host_release: 2022, {ISCSI}", workload), "en")
    assert [own.because for own in on_excerpt] == [own.because for own in whole] != []


@pytest.mark.slow
def test_an_excerpt_keeps_the_clusters_that_the_workloads_left_out_need():
    text = f"""
    schema: 1
    sites:
    - {{name: Main, host_release: 2022, {ISCSI}}}
    - {{name: Plant, host_release: 2022, {ISCSI}}}
    - {{name: Shop, host_release: 2022, host_count: 1}}
    workloads:
    - {{name: Test, site: Main, {SIZED}, survive: {{host: no, maintenance: no}}}}
    - {{name: App, site: Main, {SIZED}, survive: {{host: yes}}}}
    - {{name: Line, site: Plant, {SIZED}, survive: {{host: yes}}}}
    """
    part = advise(design_reduced_to_workloads(advise(parse(text).design, AS_OF), "Test"), AS_OF)
    blueprint = blueprint_of(part)
    assert [*blueprint.workloads] == ["Test"]
    assert {own.site for own in blueprint.clusters.values() if own.clustered} == {"Main", "Plant"}
