"""Our recommendations, followed in any order, buy no network port that stays unused."""

import pytest

from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.log.replies import numbered_decisions
from knowledge.estate.assessment.findings import findings_of
from knowledge.search.changes import changes_at_site, design_with_changes
from tests.support.designs.existing_office import office
from tests.support.jobs.choosing import taken
from tests.support.jobs.plans import after_plan

SINGLE = "{plan: own-network, redundancy: single-nic}"
ALL = ["guest-service", "management", "csv", "live-migration"]


def site_with(kinds, ports, speed="from-10", **answers):
    networks = {"iscsi-host": "{plan: own-network, redundancy: mpio}"}
    networks |= dict.fromkeys(kinds, SINGLE)
    return office(
        networks="{" + ", ".join(f"{kind}: {how}" for kind, how in networks.items()) + "}",
        wishes="{witness: disk}",
        switches=1,
        adapters=ports,
        adapters_speed=speed,
        **answers,
    )


def with_fixes(design):
    rows = numbered_decisions(assess(design).advice)
    fix = next((row for row in rows if row.is_open and row.decision.topic == "missed"), None)
    return with_fixes(choose(design, fix.id, "cure")) if fix else design


def with_paths(design):
    return taken(design, "single-switch", "two-paths")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kinds", "ports", "speed"),
    [
        (["management"], 4, "from-10"),
        (["management"], 2, "from-10"),
        (["management", "iscsi-host"], 3, "from-10"),
        (["management", "iscsi-host"], 2, "from-10"),
        (["iscsi-host"], 2, "from-10"),
        (ALL, 4, "from-10"),
        ([*ALL, "iscsi-host"], 4, "from-10"),
        (["management"], 4, "below-10"),
        (ALL, 4, "below-10"),
    ],
)
def test_the_hosts_get_the_ports_that_the_final_design_uses(kinds, ports, speed):
    design = site_with(kinds, ports, speed)
    assert assess(design).assessment.blueprint.clusters_at("Office")[0].host.lacks_ports
    for result in (
        after_plan(design),
        assess(with_paths(with_fixes(design))),
        assess(with_fixes(with_paths(design))),
    ):
        blueprint = result.assessment.blueprint
        used = blueprint.sites["Office"].adapters[1]
        assert blueprint.sites["Office"].stated_adapters == max(ports, used + used % 2)
        built = blueprint.clusters_at("Office")[0].host.ports
        assert all(port.redundancy != "single-nic" for port in built)
        assert not blueprint.unfollowed
        assert "too-few-adapters" not in {finding.id for finding in findings_of(result.advice)}
        rows = numbered_decisions(result.advice)
        assert not [row for row in rows if "too-few-adapters" in row.decision.topic]


@pytest.mark.slow
def test_one_row_moves_the_network_and_the_other_only_adds_the_switch():
    design = site_with(["management"], 4)
    for state in (design, with_fixes(design), with_paths(design)):
        page = report(assess(state))
        assert "Move the traffic for management at Office onto the NIC team of the VMs." in page
        assert "Add a second switch at Office, and connect each host to both. |" in page
        assert "Add 2 ports" not in page
    assert "Each host needs 5 ports and has 4 (No. 1)." in report(assess(design))


def test_the_second_switch_does_not_carry_out_a_move_that_was_declined():
    design = taken(site_with(["management"], 4), "missed", "accept")
    answers = with_paths(design).sites[0].answers
    assert answers == {**design.sites[0].answers, "switches": 2}


@pytest.mark.slow
def test_the_second_paths_use_the_ports_that_are_on_order():
    planned = site_with(["management"], 4, planned="{adapters: 6}")
    agreed = with_fixes(site_with(["management"], 4, "below-10"))
    corrected = design_with_changes(
        agreed, changes_at_site("Office", {"adapters_speed": "from-10"})
    )
    for design in (planned, corrected):
        blueprint = assess(with_paths(design)).assessment.blueprint
        ports = blueprint.clusters_at("Office")[0].host.ports
        assert blueprint.sites["Office"].stated_adapters == 6
        assert [port.networks for port in ports] == [
            (kind,) for kind in ("guest-service", "management", "iscsi-host") for _ in range(2)
        ]
        assert not blueprint.unfollowed


@pytest.mark.slow
def test_a_fix_that_takes_more_ports_includes_them():
    """The VMs and management have two ports each, so iSCSI needs a fifth and a sixth."""
    own = "{plan: own-network}"
    design = office(
        networks=f"{{guest-service: {own}, management: {own}, iscsi-host: {{plan: nothing}}}}",
        wishes="{witness: disk}",
        adapters=4,
        adapters_speed="from-10",
    )
    result = assess(taken(design, "refused", "cure"))
    assert result.assessment.blueprint.sites["Office"].stated_adapters == 6
    assert result.assessment.status == "met"
