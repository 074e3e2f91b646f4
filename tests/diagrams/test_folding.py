"""What the diagram says where systems, hosts and branches have too little room."""

from functools import cache

import pytest

from diagrams.topology.content.merged_bands import band_groupings_from_fine_to_coarse
from diagrams.topology.diagram import Diagram
from knowledge.briefing.systems import replication_partner
from tests.support.designs.pictured_designs import REPLICA, SIZE
from tests.support.outputs.diagram_checks import assessed, check, check_geometry, words

HOSTS = "host_release: 2025, host_cores: 32, host_memory: 400, shared_storage: {iscsi: yes}"
AD = f"{{name: Logon, site: Works, product: ad-domain-controller, instances: 2, {SIZE}}}"


@cache
def tiered():
    """Nine systems for eight rows, on twelve hosts for eight lanes."""
    systems = "".join(
        f"- {{name: {tier} application of the sales and marketing unit {number}, tier: {tier},"
        f" site: Works, product: other, {SIZE}}}\n"
        for tier, count in (("Bronze", 3), ("Gold", 5))
        for number in range(count)
    )
    text = f"""
sites: [{{name: Works, host_count: 12, {HOSTS}}}]
tiers: [{{name: Gold, tolerated: {{outage: 1 h}}}}, {{name: Bronze, tolerated: {{outage: 8 h}}}}]
workloads:
- {AD}
{systems}"""
    return Diagram(assessed(text), "en")


def test_a_folded_row_is_named_by_its_tier():
    """One of the three Bronze systems has a row of its own."""
    assert "Some Bronze VMs (2 systems)" in words(tiered().canvas(), "band")


def test_the_lowest_tier_is_folded_first_and_controllers_stay_apart():
    topology = tiered().topology
    systems_per_row = [
        sorted(sum(len(topology.bands[key].workloads) for key in row) for row in grouping.rows)
        for grouping in band_groupings_from_fine_to_coarse(
            topology, has_copies=True, keep_marks=True
        )
    ]
    assert systems_per_row[1:] == [[1, 1, 1, 1, 1, 1, 3], [1, 3, 5], [1, 8]]


def test_the_hosts_without_a_lane_read_as_further_ones():
    assert words(tiered().canvas(), "host")[-2:] == ["HV-07", "+5 more"]


def test_branches_tell_their_switches_and_directory_and_are_numbered_after_the_main_site():
    assessment = assessed(f"""
sites:
- {{name: Quay, host_count: 2, {HOSTS}, local_controller: add, wishes: {{platform: host-cluster}}}}
- {{name: Works, host_count: 3, {HOSTS}}}
- {{name: Depot, host_count: 1, host_release: 2025, local_controller: add}}
links: [{{between: [Works, Quay], replica_mbps: 50}}, {{between: [Works, Depot], replica_mbps: 50}}]
workloads: [{AD}]
""")
    sites = assessment.blueprint.sites
    hosts = [sites[name].host_name(1) for name in ("Works", "Quay", "Depot")]
    assert hosts == ["HV1-01", "HV2-01", "HV3-01"]
    canvas = Diagram(assessment, "en").canvas()
    assert words(canvas, "band").count("Logon") == 3
    assert "Logon (as above)" not in words(canvas, "band")
    assert words(canvas, "copy") == ["AD replication", "asynchronous"] * 2
    assert "Quay\u20022 switches" in words(canvas, "site")
    assert any(text.endswith("one switch") for text in words(canvas, "cluster"))


def test_folded_rows_of_one_tier_each_name_their_largest_system():
    systems = "".join(
        f"- {{name: {name}, tier: Standard, site: Works, product: other, {SIZE}, {answers},"
        f" instances: {3 if name == largest else 1}}}\n"
        for largest, answers in (("WMS", REPLICA), ("Web", "survive: {site: no}"))
        for name in (*(f"Add-on {number} of the {largest} team" for number in range(10)), largest)
    )
    assessment = assessed(f"""
sites: [{{name: Works, host_count: 3, {HOSTS}}}, {{name: Quay, role: dr, host_count: 2, {HOSTS}}}]
tiers: [{{name: Standard, tolerated: {{outage: 8 h}}}}]
workloads:
{systems}""")
    for language, more in (("en", "etc."), ("ja", "など")):
        names = words(Diagram(assessment, language).canvas(), "band")
        folded = {name for name in names if "Standard" in name}
        assert folded == {f"Standard: WMS {more}", f"Standard: Web {more}"}


def test_equal_branches_share_one_arrow_which_stops_with_the_main_site():
    branch = "host_count: 1, host_release: 2025, local_controller: add"
    assessment = assessed(f"""
sites:
- {{name: Works, host_count: 3, {HOSTS}}}
- {{name: Quay, {branch}}}
- {{name: Depot, {branch}}}
links: [{{between: [Works, Quay], replica_mbps: 50}}, {{between: [Works, Depot], replica_mbps: 50}}]
workloads: [{AD}]
""")
    picture = Diagram(assessment, "en")
    (loss,) = (
        one for one in assessment.platform_failures if (one.id, one.site) == ("site", "Works")
    )
    (arrow,) = picture.detail_topology_after_failure(loss).arrows.values()
    assert arrow.interrupted
    check(assessment, failures=4)


def test_the_arrow_to_an_added_controller_begins_at_the_same_site_under_any_name():
    for first, second in (("Alpha", "Zulu"), ("Zulu", "Alpha")):
        controller = f"product: ad-domain-controller, instances: 2, {SIZE}"
        blueprint = assessed(f"""
sites:
- {{name: {first}, host_count: 3, {HOSTS}}}
- {{name: {second}, host_count: 3, {HOSTS}}}
- {{name: Quay, host_count: 1, host_release: 2025, local_controller: add}}
links:
- {{between: [{first}, Quay], replica_mbps: 50}}
- {{between: [{second}, Quay], replica_mbps: 50}}
workloads:
- {{name: Logon, site: {first}, {controller}}}
- {{name: Directory, site: {second}, {controller}}}
""").blueprint
        (added,) = blueprint.added_controllers
        assert blueprint.clusters[replication_partner(blueprint, added).cluster].site == first


@pytest.mark.slow
def test_the_arrow_to_an_added_controller_fits_on_a_full_page():
    """The cards of the two plants fill the height; the upper one has to begin at the top."""
    restore = "restore: {loss: 1 d, outage: 8 h, back_to: 30 d}"
    system = f"product: other, {SIZE}, tolerated: {{outage: 30 min}}, {restore}"
    plant = "host_release: 2025"
    assessment = assessed(f"""
sites:
- {{name: Works, host_release: 2025}}
- {{name: Depot, {plant}, local_controller: add}}
- {{name: Quay, {plant}, local_controller: add}}
links: [{{between: [Works, Quay], replica_mbps: 50}}, {{between: [Works, Depot], replica_mbps: 50}}]
workloads:
- {AD}
- {{name: Sales, site: Works, {system}, {REPLICA}, second_copy: {{site: Quay}}}}
- {{name: Gates, site: Depot, {system}, survive: {{isolation: yes}}}}
- {{name: Cranes, site: Quay, {system}, survive: {{isolation: yes}}}}
""")
    picture = Diagram(assessment, "en")
    assert len(picture.pages) == 1
    assert words(picture.canvas(), "copy").count("AD replication") == 2
    check_geometry(picture.canvas())
