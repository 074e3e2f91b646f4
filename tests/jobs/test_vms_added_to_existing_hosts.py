"""A VM or replica that a change adds to existing hosts is work to do, and may need licences."""

import random

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from tests.support.jobs.choosing import ordered
from tests.support.long_proofs import thinned
from tests.support.outputs.rationale import chapter

TWO_SITES = """
schema: 1
as_of: 2027-01-06
sites:
- {name: Main, standing: yes, host_release: 2022, host_count: 2, host_cores: 16,
   host_edition: EDITION, host_installed_memory: 512, volume_gb: 9000,
   shared_storage: {fc-san: yes}, existing: {windows_licences: OWNED}}
- {name: Branch, role: dr, standing: yes, host_release: 2022, host_count: 1, host_cores: 8,
   host_edition: EDITION, host_installed_memory: 256, volume_gb: 9000,
   existing: {windows_licences: OWNED}}
links: [{between: [Main, Branch], replica_mbps: 500}]
workloads:
- {name: Apps, site: Main, product: other, instances: APPS, processors: 2, memory: 8, disk_gb: 100,
   survive: {site: yes}, disaster: {loss: 30 min, outage: 4 h}, tolerated: {outage: 1 h},
   second_copy: {site: Branch}, wishes: {second_copy: hyper-v-replica}}
- {name: Domain, site: Main, product: ad-domain-controller, deployment: standalone, instances: 1,
   processors: 2, memory: 4, disk_gb: 80, survive: {site: no}, tolerated: {outage: 1 h}}
"""


def two_sites(apps=2, edition="standard", owned="not-stated"):
    text = TWO_SITES.replace("APPS", str(apps)).replace("OWNED", owned)
    return parse(text.replace("EDITION", edition) if edition else without_edition(text)).design


def without_edition(text):
    return text.replace("host_edition: EDITION, ", "")


def with_replica_of_controller(design):
    (change,) = assess(design).to_dict()["plan"]["changes"]
    return choose(design, change["decision"], change["choice"])


def licences(design, site):
    return ordered(design, "windows-licence", site)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("apps", "edition", "cores"),
    [
        (2, "standard", 16),  # a set covers two VMs, and a host needs at least 16 cores
        (3, "standard", 0),  # the second set still has room for one VM
        (2, "datacenter", 0),
        (2, "", 16),  # two VMs suggest Standard
    ],
)
def test_an_added_replica_gets_the_licences_that_its_host_lacks(apps, edition, cores):
    design = two_sites(apps, edition)
    assert licences(design, "Branch") == 0
    assert licences(with_replica_of_controller(design), "Branch") == cores


@pytest.mark.slow
def test_a_replica_that_we_recommend_is_not_presumed_to_run_today():
    design = two_sites()
    kinds = {each["kind"] for each in assess(design).to_dict()["plan"]["conditions"]}
    assert "planned" in kinds
    assert "replication" not in kinds
    assert "16 of Windows Server Standard" in chapter(report(assess(design)), "Summary")


def test_another_method_for_the_same_replicas_needs_no_licence():
    today = "wishes: {second_copy: hyper-v-replica}"
    planned = f"wishes: {{second_copy: vendor-replication}}, planned: {{{today}}}"
    text = TWO_SITES.replace("APPS", "4").replace("OWNED", "yes").replace("EDITION", "standard")
    assert licences(parse(text.replace(today, planned)).design, "Branch") == 0


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(3), 3))
def test_a_choice_orders_the_rise_in_the_licences_that_a_site_needs(seed):
    """A site that owns no licences shows how many it needs in all."""
    apps = random.Random(seed).randint(1, 7)
    owning, unlicensed = two_sites(apps), two_sites(apps, owned="no")
    rises = []
    for decision in assess(owning).to_dict()["customer_decisions"]:
        for choice in decision["choices"]:
            after, in_all = (
                choose(each, decision["id"], choice["id"]) for each in (owning, unlicensed)
            )
            for site in ("Main", "Branch"):
                rises.append(licences(in_all, site) - licences(unlicensed, site))
                assert licences(after, site) == max(0, rises[-1]), (decision["id"], choice["id"])
    assert any(rises)
