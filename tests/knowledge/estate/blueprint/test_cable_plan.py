"""Every cable of the hosts: where it leads, what it carries, and that there are as many as said."""

from __future__ import annotations

import pytest

from facts.design import Design, Entity
from facts.existing import is_existing_site
from knowledge.advice import Advice
from knowledge.estate.blueprint.cable_plan import plan_host_ports
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise, facts_of
from knowledge.text.estate.cables import CableRow, cable_row
from tests.support.knowledge.cables import cable_plan
from tests.support.random_designs import random_design

AS_OF = "2026-12-19"


def cable_rows_for_site(advice: Advice, site: str, language: str) -> tuple[CableRow, ...]:
    """Return the cables of a site, host by host; none while the number of hosts is unknown."""
    blueprint = blueprint_of(advice)
    return tuple(
        cable_row(cable, blueprint.sites[site], language, on_s2d=cluster.storage.kind == "s2d")
        for cluster in blueprint.clusters_at(site)
        for cable in cluster.cables
    )


def _site(**answers: str | int) -> Design:
    named = {key.replace("__", "."): value for key, value in answers.items()}
    return Design(
        sites=(Entity("Main", named),),
        workloads=(Entity("App", {"site": "Main", "product": "other"}),),
    )


def test_storage_ports_of_two_hosts_meet_each_other() -> None:
    two = _site(
        host_release="2025", host_count=2, shared_storage__s2d="yes", s2d__network="rdma-25"
    )
    rows = cable_rows_for_site(advise(two, AS_OF), "Main", "en")
    assert [(one.host, one.port, one.speed, one.other_end, one.vlan) for one in rows[:4]] == [
        ("HV-01", "1", "10 Gbps", "Switch A", "trunk"),
        ("HV-01", "2", "10 Gbps", "Switch B", "trunk"),
        ("HV-01", "3", "25 Gbps with RDMA", "HV-02", "711"),
        ("HV-01", "4", "25 Gbps with RDMA", "HV-02", "712"),
    ]
    ends = {(one.host, one.port): (one.other_end, one.switch_port) for one in rows}
    for end, other in ends.items():
        if other in ends:
            assert ends[other] == end


def test_iscsi_has_two_ports_of_its_own_beside_the_switch() -> None:
    found = plan_host_ports(
        advise(_site(host_release="2022", host_count=3, shared_storage__iscsi="yes"), AS_OF), "Main"
    )
    assert [(one.networks[0], one.switch) for one in found] == [
        ("guest-service", 1),
        ("guest-service", 2),
        ("iscsi-host", 1),
        ("iscsi-host", 2),
    ]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(20))
def test_there_are_as_many_cables_as_adapters_are_needed(seed: int) -> None:
    advice = advise(random_design(seed), AS_OF)
    for site in advice.design.sites:
        facts = facts_of(advice, "site", site.name)
        needed = facts["adapters_needed"].value
        hosts = {one.host for one in cable_plan(advice, site.name)}
        # a site in operation has the ports that it describes, whatever is recommended
        if isinstance(needed, int) and not is_existing_site(site.answers):
            needed -= facts["adapters_for_storage"].value  # these ports have no numbers
            assert len(plan_host_ports(advice, site.name)) == needed
            assert len(cable_plan(advice, site.name)) == needed * len(hosts)


def test_cables_name_the_storage_that_is_built_while_its_choice_is_open():
    site = {"host_release": "2022", "host_count": 3, "shared_storage.s2d": "yes"}
    site |= {"s2d.attachment": "unknown", "adapters": 6, "wishes.network_pattern": "converged"}
    workload = Entity("APP", {"site": "Main", "product": "other"})
    advice = advise(Design(sites=(Entity("Main", site),), workloads=(workload,)), AS_OF)
    assert advice.decision("host_storage", "Main").provisional == "s2d"
    assert any(row.use.startswith("S2D") for row in cable_rows_for_site(advice, "Main", "en"))
