"""Domain controllers are counted over their whole domain. Expectations are model-labelled."""

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess
from tests.support.designs.sized_designs import AS_OF, sized_design

DC = {"product": "ad-domain-controller"}
DISASTER = {"disaster": {"outage": "4 h"}}


def controllers(parts):
    """The status, and the site of each running controller: in lower case for a small server."""
    result = assess(sized_design(parts), AS_OF)
    blueprint = result.assessment.blueprint
    machines = [vm for workload in blueprint.workloads.values() for vm in workload.machines]
    assert not any(vm.is_replica for vm in machines)
    sites = [blueprint.clusters[vm.cluster].site for vm in machines]
    servers = (part for part in blueprint.infrastructure if part.kind == "small-server")
    sites += (part.site.lower() for part in servers if part.of != "shares")
    return result.status, "".join(sorted(sites))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("parts", "sites"),
    [
        ({"DC": DC}, "Aa"),
        ({"DC": DC, "A": {"local_controller": "listed"}}, "AA"),
        ({"DC": DC | DISASTER, "B": {}}, "AB"),
        ({"DC": DC, "DC2": DC}, "AAa"),
        ({"DC": DC | {"directory": {"outside": "yes"}}}, "A"),
        ({"DC": DC, "C": {}, "DC2": DC | {"site": "C"}}, "AC"),
        ({"DC": DC, "C": {}, "DC2": DC | {"site": "C"}, "link": {"trust": "untrusted"}}, "ACac"),
        (
            {"DC": DC | DISASTER | {"instances": 2}, "C": {}, "DC2": DC | DISASTER | {"site": "C"}},
            "AAC",
        ),
        ({"DC": DC | DISASTER, "B": {}, "DC2": DC | {"site": "B"}}, "AB"),
    ],
)
def test_a_partner_is_added_only_where_the_domain_has_none(parts, sites):
    assert controllers(parts) == ("met", sites)


@pytest.mark.parametrize(
    "parts",
    [
        {"DC": DC | {"deployment": "standalone"}, "A": {"local_controller": "listed"}},
        {"DC": DC | {"instances": 1}, "A": {"local_controller": "listed"}},
        {"DC": DC, "A": {"standing": "yes"}},
    ],
)
def test_a_stated_or_running_single_controller_stays_and_is_warned_of(parts):
    assert controllers(parts)[1] == "A"
    findings = assess(sized_design(parts), AS_OF).advice.findings
    assert "single-domain-controller" in {finding.id for finding in findings}


@pytest.mark.parametrize("count", [2, 3])
def test_controllers_that_are_counted_together_replicate_the_directory(count):
    limits = "tolerated: {loss: 15 min, outage: 4 h}"
    design = parse(f"""
    schema: 1
    sites: [{{name: A, host_release: unknown}}]
    workloads: [{{name: DC, site: A, product: {DC["product"]}, instances: {count}, {limits}}}]
    """).design
    workload = assess(design, AS_OF).assessment.blueprint.workloads["DC"]
    assert workload.deployment == "multi-master"
    assert [vm.is_replica for vm in workload.machines] == [False] * count
