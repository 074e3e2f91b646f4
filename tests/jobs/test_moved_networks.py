"""A second path may move an existing network onto shared ports, which is no rejected wish."""

import pytest

from hyperv_ha_advisor import assess, report
from knowledge.estate.assessment.findings import findings_of
from tests.support.designs.existing_office import ON_S2D, office
from tests.support.jobs.choosing import listed, taken

SINGLE = "{plan: own-network, redundancy: single-nic}"
OF_VMS = "the traffic for management then has no ports of its own, and shares the NIC team"
OF_CLUSTER = "live migration then has no ports of its own, and shares those of the cluster network"


def site_with(*kinds, **answers):
    networks = "".join(f"{kind}: {SINGLE}, " for kind in kinds)
    return office(
        networks=f"{{{networks}iscsi-host: {{plan: own-network, redundancy: mpio}}}}",
        wishes="{witness: disk}",
        **({"switches": 1, "adapters": 6, "adapters_speed": "from-10"} | answers),
    )


def assert_no_rejected_wish(design):
    result = assess(design)
    assert not result.assessment.blueprint.unfollowed
    assert "not followed" not in report(result)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kinds", "told"),
    [
        (["management"], [OF_VMS]),
        (["guest-service", "management", "csv", "live-migration"], [OF_VMS, OF_CLUSTER]),
    ],
)
def test_the_row_tells_the_move_and_no_wish_is_left_over(kinds, told):
    design = site_with(*kinds)
    page = report(assess(design))
    assert all(sentence in page for sentence in told)
    assert "Recommended: use two paths over two switches (SET" in page
    assert "No dedicated network)" not in page
    agreed = taken(design, "single-switch", "two-paths")
    assert_no_rejected_wish(agreed)
    assert_no_rejected_wish(taken(agreed, "single-switch", "done"))
    assert taken(agreed, "single-switch", "withdraw").sites == design.sites


@pytest.mark.slow
def test_networks_that_keep_their_ports_are_not_said_to_move():
    design = site_with("guest-service", "management", "csv", "live-migration", adapters=10)
    assert "no ports of its own" not in report(assess(design))


@pytest.mark.slow
def test_a_change_that_the_user_has_planned_replaces_the_network_too():
    assert_no_rejected_wish(
        site_with("management", planned="{networks: {management: {redundancy: set}}}")
    )


def test_a_planned_network_that_is_not_built_is_still_reported():
    design = office(
        adapters=4,
        adapters_speed="from-10",
        planned="{networks: {management: {plan: own-network}}}",
    )
    assert "Preferred or planned, but not followed" in report(assess(design))
    (wish,) = assess(design).assessment.blueprint.unfollowed
    assert (wish.decision, wish.option) == ("network.management", "own-network")


@pytest.mark.slow
@pytest.mark.parametrize(("ports", "are_enough"), [(6, True), (8, True), (4, False)])
def test_an_existing_management_network_keeps_its_own_ports(ports, are_enough):
    """Two ports each for management, the VMs and iSCSI make six."""
    design = office(
        networks="{management: {plan: own-network}, iscsi-host: {redundancy: mpio}}",
        wishes="{witness: disk}",
        adapters=ports,
        adapters_speed="from-10",
    )
    blueprint = assess(design).assessment.blueprint
    host = blueprint.clusters_at("Office")[0].host
    assert {port.networks for port in host.ports if "management" in port.networks} == {
        ("management",)
    }
    assert host.lacks_ports != are_enough
    assert not blueprint.unfollowed


@pytest.mark.slow
@pytest.mark.parametrize("ports", [6, None])
@pytest.mark.parametrize("kind", ["management", "guest-service", "csv", "live-migration"])
def test_an_existing_network_is_never_called_a_preference(kind, ports):
    def site(wishes):
        networks = f"{kind}: {{plan: own-network, redundancy: set}}"
        return office(
            networks=f"{{{networks}, iscsi-host: {{redundancy: mpio}}}}",
            wishes=wishes,
            adapters=ports,
            adapters_speed="from-10",
        )

    page = report(assess(site("{witness: disk}")))
    assert "not followed" not in page
    assert "We have assessed the networks on shared ports, although" in page
    apart = assess(site("{witness: disk, network_pattern: separate}")).assessment.blueprint
    assert (kind,) in {port.networks for port in apart.clusters_at("Office")[0].host.ports}
    assert not apart.unfollowed


OLD_HOSTS = {
    "host_release": "2012 R2",
    "adapters": 10,
    "networks": "{live-migration: {plan: own-network}, iscsi-host: {redundancy: mpio}}",
}
SHARED_ISCSI = {
    "adapters": 4,
    "networks": "{guest-service: {plan: own-network}, management: {plan: own-network},"
    " iscsi-host: {plan: nothing}}",
}
SLOW_POOL = ON_S2D | {
    "adapters": 6,
    "s2d": "{drives: 4, drive_gb: 3840, network: below-10}",
    "networks": "{management: {plan: own-network}}",
    "wishes": "{witness: file-share}",
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "topic"), [(OLD_HOSTS, "missed"), (SHARED_ISCSI, "refused"), (SLOW_POOL, "refused")]
)
def test_other_work_that_moves_a_network_leaves_no_wish_once_it_is_done(answers, topic):
    design = office({"wishes": "{witness: disk}", "adapters_speed": "from-10"}, answers)
    agreed = taken(design, topic, "cure")
    done = taken(agreed, topic, "done")
    assert_no_rejected_wish(done)
    assert "mixed-network-plan" not in {each.id for each in findings_of(assess(done).advice)}
    was, now = (assess(each).assessment.blueprint.clusters_at("Office") for each in (agreed, done))
    assert now[0].host.ports == was[0].host.ports
    assert listed(done, "unstated-networks"), "the work does not confirm the redundancy"
    assert taken(done, topic, "not-done").sites == agreed.sites
