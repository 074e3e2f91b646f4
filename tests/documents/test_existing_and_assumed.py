"""The opening tells what exists and what is added, and costly assumptions are listed."""

import random
import re
from itertools import takewhile
from math import ceil

import pytest

from documents.chapters.summary.summary import summary_blocks
from documents.report import engineer_notes, in_one, report
from documents.writing.context import Context
from facts.sections.prices import Kind
from knowledge.briefing.assumption_kinds import Premise
from knowledge.briefing.assumptions import assumptions_for
from knowledge.briefing.subjects.additions import additions_to_existing_hosts
from knowledge.briefing.subjects.premises import sql_cores_without_assurance
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.estate.assessment.utilisation import percent_used_before_growth
from knowledge.estate.planning.build import blueprint_of
from knowledge.text.estate.machine_sets import system_names_with_vm_counts
from tests.support.finished_designs import finished
from tests.support.outputs.rationale import chapter, order, rows

HOSTS = "host_release: 2022, host_cores: 16, host_memory: 200"
DESIGN = """
schema: 1
{design}
sites:
- {{name: Hull, {hosts}, host_count: 3, shared_storage: {{iscsi: yes}}, {site}}}
- {{name: York, role: dr, {hosts}, host_count: 1, {recovery}}}
links: [{{between: [Hull, York], replica_mbps: 500}}]
workloads:
- {{name: Books, site: Hull, processors: 4, memory: 20, disk_gb: 100, {workload}}}
"""
REPLICA = "survive: {site: yes}, wishes: {second_copy: hyper-v-replica}"
SQL = "product: sql-server, product_release: 2019, sql_edition: standard"
EXISTING = "standing: yes"


def advised(workload=f"product: other, instances: 2, {REPLICA}", **parts):
    parts = {"design": "", "site": "", "recovery": "", **parts}
    text = DESIGN.format(hosts=HOSTS, workload=workload, **parts)
    return finished(text, "2026-12-28", propose=True)


def opening(advice):
    blocks = filter(None, summary_blocks(Context(advice, "en")))
    return "\n".join(takewhile(lambda block: not block.startswith(("#", "```")), blocks))


def assumed(advice):
    return {own.statement for own in assumptions_for(advice) if own.is_for_customer}


@pytest.mark.slow
def test_an_existing_cluster_stays_and_gets_replication():
    text = chapter(report(advised(site=EXISTING), "en"), "1. Summary")
    assert "existing platform stays: a cluster of 3 hosts" in text
    assert "We add one standalone host at the recovery site, York." in text
    assert "runs 2 virtual machines" in text
    assert "If Hull is lost, its one system can be recovered at York." in text
    assert all(task in text for task in ("Set up replication", "Broker role", "certificates"))
    assert "whether the network adapters of the hosts at Hull are redundant" in text


@pytest.mark.parametrize(("state", "verb"), [("", "We propose"), (EXISTING, "We assessed")])
def test_nothing_is_added_where_all_is_new_or_all_exists(state, verb):
    advice = advised(site=state, recovery=state)
    assert verb in opening(advice)
    assert not any(additions_to_existing_hosts(blueprint_of(advice)))


@pytest.mark.release
def test_a_refusal_opens_the_rationale_with_its_fix_and_without_its_reason():
    text = opening(advised(f"product: exchange, product_release: 2019, {REPLICA}"))
    assert text.startswith("**This design does not meet all requirements.**")
    assert re.search(r"(?m)^Books cannot use Hyper-V Replica \(No\. [12]\)\.", text)
    assert "With recommendations 1 and 2" in text  # support for its release has ended too
    assert "Microsoft" not in text


@pytest.mark.parametrize(("rto", "is_opposed"), [("30 min", True), ("1 min", False)])
def test_we_advise_against_a_guest_cluster_unless_it_is_needed(rto, is_opposed):
    wish = f"wishes: {{guest_layer: guest-cluster}}, tolerated: {{outage: {rto}}}"
    text = opening(advised(f"{SQL}, {wish}, survive: {{site: no}}"))
    assert ("as requested; we advise against it (No." in text) == is_opposed
    assert "2012" not in text


def test_assurance_on_existing_licences_is_listed_with_what_it_saves():
    advice = advised(f"{SQL}, {REPLICA}", site=EXISTING)
    assert Premise.EXISTING_ASSURANCE in assumed(advice)
    cores = sql_cores_without_assurance(blueprint_of(advice))
    assert cores.ordered == {"standard": 4}, "the vCPUs of the replica"
    assert cores.owned == {"standard": 3 * 4}, "the VM on each host that may run it"
    answered = advised(f"{SQL}, {REPLICA}", site=EXISTING, design="software_assurance: {sql: yes}")
    assert Premise.EXISTING_ASSURANCE not in assumed(answered)


@pytest.mark.parametrize("count", [1, 2])
def test_several_domain_controllers_are_assumed_to_serve_one_domain(count):
    advice = advised(f"product: ad-domain-controller, instances: {count}")
    assert (Premise.ONE_DOMAIN in assumed(advice)) == (count > 1)


@pytest.mark.parametrize("kind", ["cloud", "disk"])
def test_a_cloud_witness_needs_a_path_and_every_design_a_ups(kind):
    found = assumed(advised(site=f"witness: {{azure: yes}}, wishes: {{witness: {kind}}}"))
    assert (Premise.WITNESS_PATH in found) == (kind == "cloud")
    assert Premise.UPS in found


@pytest.mark.parametrize("seed", range(3))
def test_use_today_does_not_depend_on_growth(seed):
    draw = random.Random(seed)
    count, growth = draw.randint(2, 9), draw.randint(5, 80)
    advice = advised(f"product: other, instances: {count}", site=f"growth_percent: {growth}")
    today = percent_used_before_growth(assessment_of(advice))
    (cluster,) = blueprint_of(advice).clusters_at("Hull")
    assert today[cluster.name, Measure.MEMORY] == ceil(100 * count * 20 / (2 * 200))


@pytest.mark.slow
def test_a_witness_disk_is_configured_and_not_bought():
    advice = advised(site="wishes: {witness: disk}")
    text = in_one(advice, "en")
    assert "LUN" not in str(order(text))
    assert "LUN" in str(rows(text, "To configure"))
    assert any(item.kind is Kind.WITNESS for item in assessment_of(advice).order_items)


@pytest.mark.parametrize(
    ("names", "end"), [("ABCDEFGH", "G, H"), ("ABCDEFGHIJ", "H and more (10 systems)")]
)
def test_a_cell_lists_at_most_eight_names(names, end):
    assert system_names_with_vm_counts(names, "en").endswith(end)


@pytest.mark.slow
@pytest.mark.parametrize(("count", "fits_on_one"), [(2, True), (15, False)])
def test_a_host_failure_during_maintenance_has_rows_only_if_it_is_worse(count, fits_on_one):
    site = "wishes: {witness: disk}"
    text = engineer_notes(advised(f"product: other, instances: {count}", site=site), "en")
    assert ("has the same effect while another host" in text) == fits_on_one
