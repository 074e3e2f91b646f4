"""The rationale tells what exists as a fact, and keeps a request that we declined."""

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, report
from knowledge.estate.planning.build import blueprint_of
from tests.support.jobs.plans import after_plan
from tests.support.jobs.signing import signed_and_reopened
from tests.support.outputs.rationale import findings
from tests.support.screens.screen_driver import plain

EXISTING = """
schema: 1
as_of: 2027-01-02
sites:
- {name: Main, standing: %s, host_release: 2022, host_count: %s, host_cores: 16,
   host_installed_memory: 256, %s}
workloads:
- {name: App, site: Main, product: other, memory: 8, processors: 2, disk_gb: 100}
"""
ISCSI = "volume_gb: 4000, shared_storage: {iscsi: yes}"
UNKNOWN_STORAGE = (
    "shared_storage: {fc-san: unknown, iscsi: unknown, shared-sas: unknown, smb3: unknown,"
    " s2d: unknown}"
)
REQUEST = """
schema: 1
as_of: 2027-01-02
tiers:
- {name: All, tolerated: {outage: 4 h}%s}
sites:
- {name: Main, host_release: 2025}
%s
workloads:
- {name: Mail, site: Main, product: exchange, memory: 128, disk_gb: 300, tier: All, wishes: {%s}}
"""
ONE_SITE = ("", "")
TWO_SITES = (", disaster: {outage: 1 d, loss: 1 h}", "- {name: Far, role: dr, host_release: 2025}")
FOUND = "(existing)"


def setting(result, name):
    lines = plain(report(result, "en")).replace("*", "").splitlines()
    return next(line for line in lines if line.startswith(f"| {name} |"))


def existing(answers, hosts=3, standing="yes"):
    return parse(EXISTING % (standing, hosts, answers)).design


@pytest.mark.slow
@pytest.mark.parametrize("witness", ["nothing", "disk"])
@pytest.mark.parametrize(("standing", "is_fact"), [("yes", True), ("no", False)])
def test_witness_and_storage_are_facts_only_at_an_existing_site(witness, standing, is_fact):
    result = assess(existing(f"{ISCSI}, wishes: {{witness: {witness}}}", standing=standing))
    for name in ("Quorum witness", "Shared storage"):
        assert (FOUND in setting(result, name)) is is_fact
        assert not (is_fact and "was asked for" in setting(result, name))


@pytest.mark.release
def test_a_witness_that_is_unknown_or_still_to_be_added_is_not_called_existing():
    unknown = setting(assess(existing(ISCSI)), "Quorum witness")
    assert "the existing one is not specified" in unknown
    added = setting(
        after_plan(existing(ISCSI + ", wishes: {witness: nothing}", 2)), "Quorum witness"
    )
    assert "Disk witness" in added
    assert FOUND not in unknown + added.partition("→")[2]


@pytest.mark.release
def test_an_existing_witness_that_cannot_be_is_not_called_a_preference():
    text = plain(
        report(assess(existing("shared_storage: {s2d: yes}, wishes: {witness: disk}")), "en")
    )
    assert "The existing configuration was given as “disk witness”" in text
    assert "preferred option" not in text
    assert "The requested" not in text


@pytest.mark.parametrize(
    ("more", "is_owned"),
    [("", True), (", volume_gb: 4000", True), (", existing: {storage: no}", False)],
)
def test_storage_of_unknown_kind_is_not_bought_again(more, is_owned):
    advice = assess(existing(UNKNOWN_STORAGE + more)).advice
    assert ("storage" in blueprint_of(advice).terms.for_site("Main").owned) is is_owned


@pytest.mark.release
@pytest.mark.parametrize(
    ("sites", "wish", "name"),
    [
        (TWO_SITES, "second_copy: hyper-v-replica", "Hyper-V Replica"),
        pytest.param(
            ONE_SITE, "second_copy: hyper-v-replica", "Hyper-V Replica", marks=pytest.mark.slow
        ),
        pytest.param(
            ONE_SITE, "guest_layer: guest-cluster", "guest cluster", marks=pytest.mark.slow
        ),
    ],
)
def test_a_declined_request_keeps_its_reason_after_the_fix_and_the_signature(sites, wish, name):
    def declined(result):
        text = report(result, "en")
        issues = [row["Issue"] for row in findings(text) if f"{name} was requested" in row["Issue"]]
        lines = [line for line in plain(text).splitlines() if f"The requested “{name}”" in line]
        return [line.partition("[")[0] for line in (*issues, *lines)]

    design = parse(REQUEST % (*sites, wish)).design
    signed = assess(signed_and_reopened(after_plan(design).advice))
    assert len(declined(signed)) == 1
    assert declined(signed) == declined(assess(design))
    assert declined(assess(parse(REQUEST % (*sites, "")).design)) == []
