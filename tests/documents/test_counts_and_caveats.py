"""Counts agree with the input, and what the order leaves out is said. Model-labelled."""

from pathlib import Path

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, load, report
from knowledge.text.plan.rows import plan_rows
from tests.support.designs.sized_designs import AS_OF
from tests.support.outputs.rationale import chapter, rows

HQ = "{name: HQ, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}"


def assessed(*workloads, dr=""):
    sites = f"{HQ}, {{name: DR, role: dr, host_release: 2025, {dr}}}" if dr else HQ
    systems = ", ".join(f"{{name: W{n}, site: HQ, {own}}}" for n, own in enumerate(workloads))
    links = "links: [{between: [HQ, DR]}]" if dr else ""
    loaded = parse(f"schema: 1\nsites: [{sites}]\nworkloads: [{systems}]\n{links}")
    assert loaded.design, loaded.problems
    return assess(loaded.design, AS_OF)


def test_a_guest_upgrade_does_not_look_free():
    (row,) = plan_rows(assessed("product: other, guest_system: 2003").advice, "en")
    assert row.work.count("The order excludes this work") == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pair", "dr"),
    [
        ("dhcp-server, deployment: dhcp-failover, disaster: {outage: 5 min}", "host_count: 1"),
        ("sql-server, deployment: log-shipping, wishes: {second_copy: log-shipping}", ""),
    ],
)
def test_both_stated_partners_are_in_scope_and_neither_is_added(pair, dr):
    text = report(
        assessed(f"instances: 2, product: {pair}", "product: other, instances: 5", dr=dr), "en"
    )
    assert "The platform runs 7 virtual machines" in text
    assert "we add" not in text.lower()
    assert ("for W0 at DR" in chapter(text, "Summary")) == bool(dr)


@pytest.mark.slow
@pytest.mark.parametrize(("outage", "is_assumed"), [("1 h", True), ("1 min", False)])
def test_load_balancing_is_either_designed_or_assumed(outage, is_assumed):
    farm = "product: web-server, instances: 2, shares_load: yes"
    text = report(assessed(f"{farm}, tolerated: {{outage: {outage}}}"), "en")
    assert ("Load balancing is provided outside" in text) == is_assumed


@pytest.mark.release
def test_a_recovery_cluster_beside_an_exchange_host_is_one_cluster_and_runs_vms():
    text = report(assess(load(Path(__file__).parent / "mail-at-two-sites.yaml"), AS_OF), "en")
    (host,) = [
        row
        for row in rows(text, "Cluster", "VMs")
        if "Exchange" in row["Cluster"] and "DR" in row["Cluster"]
    ]
    assert (host["Hosts"], host["VMs"]) == ("1", "0 + 1 new")
    assert "clusters on S2D (DR)" not in text
    assert "DR then uses" not in text
