"""A row of the overview gives the figures of its dialog, and keeps its words and its state."""

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose
from knowledge.customer_decisions import listing
from knowledge.customer_decisions.log.replies import numbered_decisions, open_decisions
from knowledge.customer_decisions.summary.findings import findings_of
from knowledge.text.plan.decision_rows import row_cost
from knowledge.text.plan.row_options import row_reasons
from knowledge.text.plan.row_text import text_of_row
from knowledge.text.plan.rows import finding_rows
from tests.support.jobs.choosing import about, taken
from tests.support.jobs.findings import assert_findings_stay
from tests.support.jobs.plans import after_plan

pytestmark = pytest.mark.slow

NEW_SITES = """
schema: 1
as_of: 2027-01-08
sites:
- {name: Main, host_release: 2025, host_count: 2, host_installed_memory: 128,
   shared_storage: {s2d: yes}, host_roles: domain-controller, daily_change_percent: 3}
- {name: Far, role: dr, host_release: 2025}
links: [{between: [Main, Far], replica_mbps: 10}]
workloads:
- {name: Mail, site: Main, product: exchange, processors: 4, memory: MEMORY, disk_gb: 2000,
   survive: {site: yes}, tolerated: {outage: 30 min}, disaster: {outage: 8 h, loss: 1 h},
   wishes: {second_copy: hyper-v-replica}}
- {name: Apps, site: Main, product: other, instances: 3, processors: 2, memory: 32, disk_gb: 200,
   survive: {site: no}, tolerated: {outage: 30 min}}
"""
EXISTING_SITES = """
schema: 1
as_of: 2027-01-08
sites:
- {name: Main, standing: yes, host_release: 2022, host_count: 2, host_cores: 16,
   host_installed_memory: MEMORY, volume_gb: 9000, shared_storage: {fc-san: yes}}
- {name: Branch, role: dr, standing: yes, host_release: 2022, host_count: 1, host_cores: 16,
   host_edition: standard, host_installed_memory: 64, volume_gb: 9000}
links: [{between: [Main, Branch], replica_mbps: 500}]
workloads:
- {name: Domain, site: Main, product: ad-domain-controller, deployment: standalone, instances: 1,
   processors: 2, memory: 4, disk_gb: 80, survive: {site: no}, tolerated: {outage: 1 h}}
- {name: Apps, site: Main, product: other, instances: 2, processors: 4, memory: 32, disk_gb: 100,
   survive: {site: yes}, disaster: {loss: 30 min, outage: 4 h}, tolerated: {outage: 1 h},
   second_copy: {site: Branch}, wishes: {second_copy: hyper-v-replica}}
"""
STANDALONE_HOSTS = """
schema: 1
as_of: 2027-01-08
sites:
- {name: Main, host_release: 2025, host_count: 2, host_installed_memory: 256, growth_percent: 25,
   daily_change_percent: 3, shared_storage: {s2d: yes}, host_roles: domain-controller}
- {name: Far, role: dr, host_release: 2025}
links: [{between: [Main, Far], replica_mbps: 30}]
tiers:
- {name: Gold, survive: {site: yes}, tolerated: {outage: 2 min, loss: 0},
   disaster: {outage: 2 h, loss: 15 min}}
workloads:
- {name: Orders, site: Main, product: sql-server, sql_edition: standard, processors: 8, memory: 48,
   disk_gb: 700, tier: Gold, wishes: {guest_layer: nothing, second_copy: hyper-v-replica}}
- {name: Mail, site: Main, product: exchange, processors: 8, memory: 128, disk_gb: 2000,
   survive: {site: yes}, tolerated: {outage: 30 min}, disaster: {outage: 8 h, loss: 1 h},
   wishes: {second_copy: hyper-v-replica}}
- {name: Portal, site: Main, product: web-server, instances: 2, shares_load: yes, processors: 2,
   memory: 8, disk_gb: 100, tier: Gold, depends_on: Orders, wishes: {guest_layer: guest-nlb}}
"""
OLD_GUEST_CLUSTER = """
schema: 1
as_of: 2026-11-22
SHOWN
sites:
- {name: Main, standing: yes, host_release: 2008R2, host_count: 32, host_edition: enterprise,
   shared_storage: {fc-san: yes}, persistent_reservation: {fc-san: yes}}
workloads:
- {name: Orders, site: Main, product: other, guest_system: 2008R2, stateful: yes,
   cluster_aware: yes, survive: {host: yes, maintenance: yes}, tolerated: {outage: 10 min},
   guest_storage: {virtual-fibre-channel: yes}, wishes: {guest_layer: guest-cluster}}
"""


def design_from(text, memory_gb):
    return parse(text.replace("MEMORY", str(memory_gb))).design


def counts(change):
    return [
        sorted((item.site, item.kind, item.count) for item in items)
        for items in (change.added, change.saved)
    ]


@pytest.mark.parametrize(
    ("text", "memory_gb"),
    [(NEW_SITES, 32), (EXISTING_SITES, 256)],
    ids=["new", "existing"],
)
def test_the_cost_of_an_open_row_is_what_taking_it_does_to_the_order(text, memory_gb):
    design, compared = design_from(text, memory_gb), 0
    for _ in range(2):  # as it was found, and after the first row
        advice = assess(design).advice
        rows = [row for row in findings_of(advice) if row.numbered.is_open and row.change]
        for row in rows:
            shown = listing.order_change_of_finding(advice, row)
            if shown is None:
                assert row_cost(advice, row.numbered, "en").text == "depends on other rows"
            elif not all(item.change for item in shown.added) or shown.saved:
                after = assess(choose(design, row.numbered.id, "cure")).advice
                real = listing.order_change_to_show(advice, after)
                assert (counts(shown), shown.percent) == (counts(real), real.percent)
                compared += 1
        design = choose(design, rows[0].numbered.id, "cure")
    assert compared


def test_a_row_does_not_show_the_purchase_of_another_row_that_it_needs():
    advice = assess(design_from(EXISTING_SITES, 256)).advice
    costs = [row_cost(advice, row.numbered, "en").text for row in findings_of(advice)]
    assert costs[:2] == ["Memory for 1 host", "depends on other rows"]


def test_a_row_adds_the_present_figure_once_a_decision_has_changed_it():
    """On standalone hosts, a replica takes an hour. Once they are a cluster, a restart does."""
    needs_cluster = """
- {name: Stock, site: Main, product: other, processors: 2, memory: 8, disk_gb: 100,
   tolerated: {outage: 15 min}}
"""
    design = parse(STANDALONE_HOSTS + needs_cluster).design
    advice = assess(choose(design, open_decisions(assess(design).advice)[0].id, "cure")).advice
    *_, last = (row.numbered for row in finding_rows(advice, "en") if "Portal" in row.problem)
    found, *_, now = (part.text for part in row_reasons(text_of_row(advice, last, "en")))
    assert "Portal can be down for 1 h" in found
    assert now.startswith("With the decisions so far applied: When a host fails, Portal")
    assert "1 h" not in now


def test_a_fix_that_does_without_the_refused_cluster_stands_beside_the_missed_target():
    """An availability group needs no host cluster, so it does not answer the lack of one."""
    advice = assess(parse(STANDALONE_HOSTS).design).advice
    problems = [row.problem for row in finding_rows(advice, "en")]
    assert any("can be down for 1 h" in problem for problem in problems)
    assert not any("cannot form a cluster" in problem for problem in problems)


def test_unencrypted_replication_stays_decided_when_a_fix_replicates_another_system():
    topic = "replication-in-the-clear"
    design = taken(design_from(EXISTING_SITES, 256), topic, "unencrypted")
    kept, later = about(design, topic), after_plan(design).advice
    (row,) = (row for row in numbered_decisions(later) if row.decision.topic == topic)
    assert row.decision.workloads == ("Apps", "Domain")
    assert (row.is_made, row.number, row.id) == (True, kept.number, kept.id)


@pytest.mark.parametrize(
    "shown", ["", "shown: {refused-00000000: {number: 1, topic: guest_layer, workloads: [Orders]}}"]
)
def test_a_refused_guest_cluster_keeps_its_words_whatever_its_number(shown):
    design = parse(OLD_GUEST_CLUSTER.replace("SHOWN", shown)).design
    assert_findings_stay(assess(design).advice, after_plan(design).advice)
