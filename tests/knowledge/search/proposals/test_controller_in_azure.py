"""With Site Recovery, a domain of several controllers gets one that keeps running in Azure."""

import pytest

from documents.handover.installation.texts import installation_steps, installation_tests
from documents.handover.installation.work import work_at_site
from documents.writing.context import Context
from tests.support.designs.written_designs import (
    after_choice,
    conditions,
    decision_on,
    ordered,
    result_of,
    signed,
    summary_chapter,
)

SIZE = "processors: 2, memory: 8, disk_gb: 100"
LIMITS = "tolerated: {outage: 15 min}, disaster: {loss: 1 h, outage: 4 h}"
OUTSIDE, CONDITION = "all-controllers-inside", "unstated-azure-controller"
RUNNING = """standing: yes, host_count: 3, host_cores: 16, host_memory: 128, volume_gb: 8000,
     shared_storage: {fc-san: yes}, wishes: {network_pattern: converged, witness: disk},
     adapters_speed: from-10"""


def main(site="", *, release=2025, azure="", directory="instances: 2", apps=""):
    return f"""
sites:
  - {{name: Main, host_release: {release}, offsite: {{azure: yes, {azure}}}, {site}}}
workloads:
  - {{name: AD, site: Main, product: ad-domain-controller, {SIZE}, {LIMITS}, {directory}}}
  - {{name: Apps, site: Main, product: other, instances: 4, {SIZE}, {LIMITS}, {apps}}}
"""


def controllers_bought(result):
    return {"azure-controller", "small-server"}.intersection(ordered(result))


@pytest.mark.release
@pytest.mark.parametrize("directory", ["instances: 2", ""])
def test_it_replaces_the_condition_and_the_small_server(directory):
    result = result_of(main(directory=directory))
    assert (result.status, conditions(result)) == ("met", [])
    assert controllers_bought(result) == {"azure-controller"}
    assert "1 domain controller in Azure with its VPN" in summary_chapter(result)
    assert ordered(result_of(signed(result))) == ordered(result)


@pytest.mark.parametrize(
    "design",
    [
        main(apps="survive: {isolation: yes}"),
        main("shared_storage: {smb3: yes}"),
        main("volumes: {encryption: yes}"),
        main("shared_storage: {s2d: yes}, wishes: {witness: file-share}"),
    ],
    ids=["cut off", "on a share", "encrypted volumes", "witness on a server"],
)
def test_the_small_server_stays_where_the_site_needs_it(design):
    result = result_of(design)
    assert controllers_bought(result) == {"azure-controller", "small-server"}
    assert "azure-controller" not in conditions(result)


def test_the_only_controller_of_a_domain_needs_none():
    result = result_of(main("host_count: 1", directory="instances: 1"))
    assert (controllers_bought(result), "azure-controller" in conditions(result)) == (set(), False)


@pytest.mark.release
def test_the_small_server_stays_an_option_with_a_way_back():
    offered = decision_on(result_of(main()), OUTSIDE)["choices"]
    assert [entry["id"] for entry in offered if entry["recommended"]] == ["azure"]
    with_server = after_choice(main(), OUTSIDE, "small-server")
    assert controllers_bought(result_of(with_server)) == {"azure-controller", "small-server"}
    for design in (with_server, main()):
        result = result_of(after_choice(design, OUTSIDE, "azure"))
        assert ordered(result) == ordered(result_of(main()))
        assert decision_on(result, OUTSIDE)["answer"] == "accepted"


@pytest.mark.slow
@pytest.mark.parametrize(
    "design", [main(RUNNING, azure="azure_mbps: 100"), main(azure="controller: no")]
)
def test_where_it_is_not_proposed_it_is_a_choice_of_the_condition(design):
    before, after = result_of(design), result_of(after_choice(design, CONDITION, "add"))
    assert ("azure-controller" in conditions(before), ordered(before).get("azure-controller")) == (
        True,
        None,
    )
    assert ("azure-controller" in conditions(after), ordered(after)["azure-controller"]) == (
        False,
        1,
    )
    assert after.status == "met"


def test_it_has_parameters_a_build_step_and_a_test():
    context, title = Context(result_of(main()).advice, "en"), "Domain controller in Azure"
    (work,) = (entry for entry in work_at_site(context, "Main") if entry.title == title)
    assert {"private-address", "vpn-ends"} <= dict(work.settings).keys()
    (step,) = (step.text for step in installation_steps(context, "Main") if step.title == title)
    (test,) = (how for name, how, _ in installation_tests(context, "Main") if name == title)
    assert ("site-to-site VPN" in step, "repadmin" in test) == (True, True)
